//! `docker swarm unlock`: unlock swarm.
//!
//! Docker: `cli/command/swarm/unlock.go`.

use crate::prelude::*;
use crate::wording::swarm as wording;
use api::LocalNodeState;

pub(crate) const COMMAND: Command =
    Command { path: "swarm unlock", short: "Unlock swarm", start, ..COMMAND_DEFAULTS };

fn start(cx: &mut Cx<'_>, _: &Parsed) -> Flow {
    match objects::info(cx)?.swarm.local_node_state {
        LocalNodeState::Inactive => return fail(wording::no_swarm_to_unlock(cx.release())),
        LocalNodeState::Locked => {}
        LocalNodeState::Pending | LocalNodeState::Active | LocalNodeState::Error => {
            return fail(wording::sentence(cx.release(), "Error: swarm is not locked"));
        }
    }
    let terminal = cx.env.stdin_tty;
    if terminal {
        cx.out(wording::unlock_prompt(cx.release()));
    }
    let key = cx.stdin_line(false)?;
    if terminal {
        cx.out("\n");
    }
    cx.ask(Request::SwarmUnlock { key: key.trim().to_owned() })?;
    Ok(())
}
