//! The last calls of a demoted leader (SwarmKit `manager/manager.go`, `Stop`).
//!
//! A call that comes during the handover looks for a leader through a raft that has stopped. The
//! manager waits for that call, and then closes its connections.

use crate::calls::About;
use crate::{Node, NodeContext, SwarmStep, Timer};
use api::{ApiError, Code, Timestamp};

/// A real handover writes to several disks, so the next command of a line still meets the manager.
const HANDOVER_US: u64 = 100_000;
/// How long a manager waits for its calls.
const STOP_US: u64 = 8_000_000;

impl Node {
    /// Whether this node led a moment ago, has left raft, and still takes calls.
    pub(crate) fn hands_over(&self, cx: &dyn NodeContext) -> bool {
        let since = self.swarm.as_ref().and_then(|swarm| swarm.handed_over);
        since.is_some_and(|since| cx.now().since_us(since) < HANDOVER_US)
            && self.manager().is_some_and(|manager| manager.removed)
    }

    /// Leaves a call open until the manager stops.
    pub(crate) fn hold_call(&mut self, cx: &mut dyn NodeContext) {
        if let Some(swarm) = self.swarm.as_mut().filter(|swarm| swarm.stops_at.is_none()) {
            swarm.stops_at = Some(Timestamp(cx.now().0 + STOP_US));
            self.after(cx, STOP_US, Timer::Swarm(SwarmStep::ManagerStops));
        }
    }

    /// Ends the calls that were held.
    pub(super) fn manager_stops(&mut self, cx: &mut dyn NodeContext) {
        let now = cx.now();
        if self.swarm.as_mut().and_then(|swarm| swarm.stops_at.take_if(|at| *at <= now)).is_none() {
            return;
        }
        let held = self.questions.iter().filter(|(_, question)| {
            matches!(question.about, About::Control(..)) && question.asked.is_none()
        });
        for rpc in held.map(|(rpc, _)| *rpc).collect::<Vec<_>>() {
            let closed = ApiError::rpc(Code::Unavailable, "transport is closing");
            self.control_answer(cx, rpc, Err(closed));
        }
    }
}
