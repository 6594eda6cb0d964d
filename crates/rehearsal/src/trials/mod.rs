//! Deploys the stacks in a lab, and tries each fault on a copy. It observes, and does not judge.

pub(crate) mod baseline;
mod budget;
pub(crate) mod control;
pub(crate) mod deploy;
pub(crate) mod edited;
pub(crate) mod fault;
pub(crate) mod placement;
pub(crate) mod proxy;
pub(crate) mod testbed;
pub mod traffic;
pub(crate) mod trial;
