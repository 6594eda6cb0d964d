//! Finds the id that each node drew when it entered a swarm, in later tables of nodes.

use super::elections::rows;
use crate::replay::recording::{Recording, Step};

/// The recorded nodes: host name, time of entering the swarm, and id. Each host's newest node is
/// first.
pub(crate) struct Nodes(Vec<(String, u64, Option<String>)>);

impl Nodes {
    pub(crate) fn new(recording: &Recording) -> Self {
        let mut steps: Vec<&Step> = recording.commands().into_iter().map(|(_, s)| s).collect();
        steps.sort_by_key(|step| step.t);
        let mut nodes = Vec::new();
        for host in recording.topology.iter().map(|host| &host.node) {
            let mut left = first_shown(&steps, host);
            let own = || steps.iter().filter(|step| step.node == *host);
            let entries = own().rev().filter(|step| Self::enters(step)).map(|step| step.t);
            // The set-up may have made a node before the first command.
            for t in entries.chain([0]) {
                let mut new: Vec<_> = left.iter().filter(|(at, _)| *at >= t).collect();
                if new.len() > 1 {
                    // Among several candidates, the host's own outputs name the right one.
                    new.retain(|(_, id)| own().any(|step| step.t >= t && step.screen.contains(id)));
                }
                let id = new.first().filter(|_| new.len() == 1).map(|(_, id)| id.clone());
                left.retain(|(at, other)| id.as_ref().map_or(*at < t, |id| id != other));
                nodes.push((host.clone(), t, id));
            }
        }
        Self(nodes)
    }

    /// Whether a command made a new node.
    pub(crate) fn enters(step: &Step) -> bool {
        step.screen.contains("This node joined a swarm")
            || (step.screen.contains("Swarm initialized") && !step.cmd.contains("--force-new"))
    }

    pub(crate) fn knows(&self, id: &str) -> bool {
        self.0.iter().any(|(.., known)| known.as_deref() == Some(id))
    }

    /// The id of the node that a host becomes at `t`, if the recording tells it.
    pub(crate) fn id(&self, host: &str, t: u64) -> Option<&str> {
        self.0.iter().find(|(own, at, _)| own == host && *at == t)?.2.as_deref()
    }
}

/// The ids of a host's nodes, each after the time at which a table first showed it.
fn first_shown(steps: &[&Step], host: &str) -> Vec<(u64, String)> {
    let mut shown: Vec<(u64, String)> = Vec::new();
    for step in steps {
        for row in rows(&step.screen) {
            if row.host == host && row.id.len() == 25 && shown.iter().all(|(_, id)| *id != row.id) {
                shown.push((step.t, row.id));
            }
        }
    }
    shown
}
