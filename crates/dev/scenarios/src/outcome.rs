//! What two equal runs have in common, even if one of them was watched or typed differently.

use api::Timestamp;
use lab::{Lab, TraceLine};
use manager::Store;
use sim::Trace;

/// A lab's clock, its trace, and the stores of all its managers.
#[derive(Debug, PartialEq)]
pub struct Outcome<'l> {
    now: Timestamp,
    trace: &'l Trace<TraceLine>,
    stores: Vec<&'l Store>,
}

impl<'l> Outcome<'l> {
    /// The outcome so far.
    pub fn of(lab: &'l Lab) -> Self {
        let stores = lab.nodes().filter_map(|node| Some(&node.manager()?.store)).collect();
        Self { now: lab.now(), trace: lab.trace(), stores }
    }
}
