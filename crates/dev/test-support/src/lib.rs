//! What all tests share: the choice of the cases to play, and a random generator.

pub mod dice;
pub mod sweep;
