//! What the client words otherwise in 20.10 and in 29, side by side.
//!
//! A command asks here for its sentence, so that the command itself is written once.

pub(crate) mod compose;
pub(crate) mod help;
pub(crate) mod local;
pub(crate) mod swarm;
pub(crate) mod system;
pub(crate) mod usage;
