//! Checks: the claims that a lesson can make, the facts that they speak of, and their judgement.

pub mod capture;
pub mod claim;
pub mod columns;
mod during;
pub mod errors;
pub mod eval;
pub mod facts;
pub mod notes;
pub mod subject;
pub(crate) mod trial;
pub mod world;
