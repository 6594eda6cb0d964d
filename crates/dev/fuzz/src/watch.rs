//! Checks [`lab::invariants`] after each event, also across changes of the leader.
//!
//! The view's store may fall back to an older one when the freshest manager dies; what is older
//! than what was seen is not looked at, for it was looked at when it was new.

use api::TaskId;
use lab::{SwarmView, View, invariants};
use std::collections::BTreeSet;
use support::Rc;

#[derive(Default)]
pub(super) struct Watch {
    seen: Option<Rc<SwarmView>>,
    tasks: BTreeSet<TaskId>,
}

impl Watch {
    /// How many tasks there were so far.
    pub(super) fn tasks(&self) -> u64 {
        u64::try_from(self.tasks.len()).unwrap_or(u64::MAX)
    }

    /// The next store may be that of another history.
    pub(super) fn forget_history(&mut self) {
        self.seen = None;
    }

    pub(super) fn look(&mut self, view: &View) -> Result<(), String> {
        let Some(swarm) = &view.swarm else { return Ok(()) };
        if let Some(seen) = &self.seen {
            if swarm.store_index <= seen.store_index {
                return Ok(());
            }
            invariants::check(seen, swarm)?;
        }
        self.tasks.extend(swarm.tasks.iter().map(|task| task.id));
        self.seen = Some(Rc::clone(swarm));
        Ok(())
    }
}
