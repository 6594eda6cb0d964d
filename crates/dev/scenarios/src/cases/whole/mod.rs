//! Cases that need machines, raft and daemons, played through the requests a client would send.
//!
//! | area | what is played here |
//! |---|---|
//! | `quorum` | elections, proposals, members that stop, return, leave and join |
//! | `daemon-messages` | what a daemon answers in a given situation |

mod daemon;
mod quorum;
mod world;

use crate::cases::{Player, text};
use serde_json::Value;

/// Sets a case up.
pub(crate) fn player(case: &Value) -> Result<Box<dyn Player>, String> {
    let given = case.get("given").unwrap_or(&Value::Null);
    if text(case, "area") == "daemon-messages" {
        daemon::Play::new(given).map(|play| Box::new(play) as Box<dyn Player>)
    } else {
        quorum::Play::new(given).map(|play| Box::new(play) as Box<dyn Player>)
    }
}

fn number(value: &Value, key: &str) -> Option<u32> {
    value.get(key).and_then(Value::as_u64).and_then(|number| u32::try_from(number).ok())
}

fn strings(value: &Value, key: &str) -> Vec<String> {
    let list = value.get(key).and_then(Value::as_array).map_or(&[][..], Vec::as_slice);
    list.iter().filter_map(Value::as_str).map(str::to_owned).collect()
}
