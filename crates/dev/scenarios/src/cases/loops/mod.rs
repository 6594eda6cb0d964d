//! Cases that a leader's loops show alone.
//!
//! | area | what runs |
//! |---|---|
//! | `constraint-parse`, `constraint-match` | the constraint language |
//! | `schedule` | the scheduler alone |
//! | `orchestrator` | orchestrators, reaper, enforcer; the case moves tasks and nodes |
//! | `api` | the control API over a store |
//! | `quorum` | who may be removed; the rest is raft's |
//! | `node-status` | the dispatcher |

mod api_calls;
mod build;
mod constraint;
mod node_status;
mod orchestrator;
mod quorum;
mod schedule;
mod world;

use crate::cases::{Player, text};
use serde_json::Value;

/// Sets a case up; `None`: it needs a whole lab.
pub(crate) fn player(case: &Value) -> Option<Result<Box<dyn Player>, String>> {
    let given = case.get("given").unwrap_or(&Value::Null);
    Some(Ok(match text(case, "area").as_str() {
        "constraint-parse" | "constraint-match" => Box::new(constraint::Play::new(given)),
        "schedule" => Box::new(schedule::Play::new(given)),
        "orchestrator" => Box::new(orchestrator::Play::new(given)),
        "api" => Box::new(api_calls::Play::new(given)),
        "quorum" if quorum::can_play(case) => Box::new(quorum::Play::new(given)),
        "node-status" => Box::new(node_status::Play::new(given)),
        _ => return None,
    }))
}
