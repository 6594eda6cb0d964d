//! Reads the tables and keys of the data servers that run in a lab.

use api::{ContainerId, Timestamp};
use lab::{Lab, Wanted};

/// What the servers in some containers hold under a name; none if no server has it. With
/// `used_since`, only the databases count that another container has used since then.
pub(super) fn held(
    lab: &Lab,
    counts: &dyn Fn(ContainerId) -> bool,
    name: &str,
    used_since: Option<Timestamp>,
) -> Option<String> {
    let wanted = Wanted { name, now: lab.now(), used_since };
    let found = lab.nodes().flat_map(|node| {
        let containers = node.engine().container_ids().filter(|id| counts(*id));
        containers.filter_map(move |id| node.engine().data(id, wanted))
    });
    found.reduce(|all, more| all + "\n" + &more)
}
