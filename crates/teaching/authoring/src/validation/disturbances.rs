//! Faults that can happen in any step. No attempt in a lesson breaks a line that only guards
//! something, so the solution is also played after each of these.

use super::typed;
use lesson::checks::condition::Kind;
use lesson::checks::facts::{Fact, facts};
use lesson::script::transcript::{Action, Entry, Verb};
use terminal::Workbench;

/// For each volume with a name, the command that removes it and the containers that use it.
pub(super) fn volume_removals(workbench: &Workbench) -> Vec<Entry> {
    let removal = |volume: Fact<'_>| {
        let name = &volume.name;
        let line =
            format!("docker rm -f $(docker ps -aq -f volume={name}); docker volume rm {name}");
        Some(typed(&volume.field("node")?, &line))
    };
    let volumes = facts(Kind::Volume, workbench).unwrap_or_default().into_iter();
    volumes.filter(|it| it.is_made_by_hand()).filter_map(removal).collect()
}

/// Things done to what is there now, each by itself.
pub(super) fn mishaps(workbench: &Workbench) -> Vec<Entry> {
    let machines = &workbench.view().machines;
    let leader = workbench.view().swarm.as_ref().and_then(|swarm| swarm.leader);
    let leader = machines.iter().find(|m| Some(m.machine) == leader).map(|m| m.name.as_str());
    let mut all = volume_removals(workbench);
    if let Some(leader) = leader {
        for service in facts(Kind::Service, workbench).unwrap_or_default() {
            let name = &service.name;
            let ports = service.field("ports").unwrap_or_default();
            let port = ports.split_once("->").and_then(|(_, port)| port.split_once('/'));
            all.extend([
                typed(leader, &format!("docker service scale -d {name}=0")),
                typed(leader, &format!("docker service scale -d {name}=7")),
                typed(leader, &format!("docker service rm {name}")),
            ]);
            all.extend(port.map(|(port, _)| {
                typed(leader, &format!("docker service update -d --publish-rm {port} {name}"))
            }));
        }
    }
    for machine in machines {
        let (name, address) = (&machine.name, &machine.ip);
        let verb = |verb| Entry { action: Action::Verb(verb), ..typed(name, "") };
        if !machine.powered {
            all.push(verb(Verb::PowerOn(name.clone())));
            continue;
        }
        // out of its swarm, or into one of its own
        all.push(match machine.node_id {
            Some(_) => typed(name, "docker swarm leave --force"),
            None => typed(name, &format!("docker swarm init --advertise-addr {address}")),
        });
        all.extend([verb(Verb::PowerOff(name.clone())), verb(Verb::Cut(name.clone()))]);
    }
    all
}
