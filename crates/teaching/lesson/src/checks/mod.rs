//! Checks: the conditions that a lesson can make, the facts that they speak of, and their
//! judgement.

mod after;
pub mod capture;
pub mod columns;
mod command_effect;
pub mod comparison;
pub mod condition;
mod databases;
pub(crate) mod drill;
mod during;
pub mod environment;
pub mod errors;
pub mod eval;
mod exposure;
pub mod facts;
pub mod flags;
pub(crate) mod hashed_answer;
pub mod notes;
pub mod reference;
pub(crate) mod safety;
pub(crate) mod shown;
pub(crate) mod stack_file;
pub mod subject;
pub(crate) mod trial;
mod typed_value;
pub(crate) mod visit;
