//! What the coach can say to a learner. The player decides when to say it.

pub(crate) mod absent;
pub mod common;
pub(crate) mod contrast;
pub(crate) mod difference;
pub mod explain;
pub(crate) mod failure;
pub mod file_error;
pub(crate) mod misread;
pub mod slip;
pub(crate) mod source;
pub mod waiting;
pub(crate) mod why;
