//! What students do beyond scaling and updating a healthy nginx. Each seed draws its own subset.

use super::{SeedRun, settled};
use api::{LocalNodeState, Node, NodeRole};
use scenarios::seeded::Draws;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Topic {
    BadImages,
    FailingTasks,
    UnhealthyTasks,
    Constraints,
    Jobs,
    UpdateSettings,
    Overlays,
    Secrets,
    Membership,
    NewCluster,
}

impl Topic {
    const ALL: [Self; 10] = [
        Self::BadImages,
        Self::FailingTasks,
        Self::UnhealthyTasks,
        Self::Constraints,
        Self::Jobs,
        Self::UpdateSettings,
        Self::Overlays,
        Self::Secrets,
        Self::Membership,
        Self::NewCluster,
    ];

    /// The topics of a seed. A few topics meet each other more often than all of them would.
    pub(super) fn of_seed(seed: u64) -> Vec<Self> {
        let mut draws = Draws(!seed);
        Self::ALL.into_iter().filter(|_| draws.below(3) == 0).collect()
    }
}

/// A constraint, and a test for it that shares no code with the scheduler.
pub(super) struct Constraint {
    pub(super) text: &'static str,
    pub(super) accepts: fn(&Node) -> bool,
}

pub(super) const CONSTRAINTS: [Constraint; 3] = [
    Constraint { text: "node.role==worker", accepts: |node| node.role == NodeRole::Worker },
    Constraint { text: "node.role==manager", accepts: |node| node.role == NodeRole::Manager },
    Constraint {
        text: "node.labels.zone==a",
        accepts: |node| node.spec.annotations.labels.get("zone").is_some_and(|zone| zone == "a"),
    },
];

const UPDATE_SETTINGS: [&str; 7] = [
    "--update-order start-first",
    "--update-order stop-first --update-parallelism 0",
    "--update-delay 3s",
    "--update-delay 2s --update-parallelism 2 --update-order start-first",
    "--update-failure-action rollback",
    "--update-failure-action rollback --rollback-order start-first",
    "--update-failure-action continue --update-max-failure-ratio 0.5",
];
const RESTART_POLICIES: [&str; 3] = [
    "--restart-condition any",
    "--restart-condition none",
    "--restart-condition on-failure --restart-max-attempts 2 --restart-delay 1s",
];
const FAILING_COMMAND: &str = "sh -c 'sleep 2; exit 3'";
const FAILING_PROBE: &str = "--health-cmd false --health-interval 2s --health-retries 1";

impl SeedRun {
    /// One of the seed's topics, half of the time.
    fn topic(&mut self) -> Option<Topic> {
        if self.topics.is_empty() || self.draws.below(2) == 0 {
            return None;
        }
        Some(*self.draws.pick(&self.topics))
    }

    /// The commands that make what the seed's services refer to.
    pub(super) fn topic_setup(&self) -> Vec<&'static str> {
        let setup = |topic: &Topic| {
            let lines = [
                (Topic::Overlays, "docker network create -d overlay net"),
                (Topic::Secrets, "echo one | docker secret create key -"),
            ];
            lines.into_iter().find_map(|(own, line)| (own == *topic).then_some(line))
        };
        self.topics.iter().filter_map(setup).collect()
    }

    /// What follows the name of a new service.
    pub(super) fn topic_options(&mut self, service: &str) -> Option<String> {
        let topic = self.topic()?;
        let replicas = format!("--replicas {}", 1 + self.draws.below(5));
        let mode = if self.draws.below(5) == 0 { "--mode global" } else { &replicas };
        let restart = self.draws.pick(&RESTART_POLICIES);
        self.note_breakage(topic, service);
        Some(match topic {
            Topic::BadImages => format!("{mode} {restart} nginx:nope"),
            Topic::FailingTasks => format!("{mode} {restart} nginx:1.25 {FAILING_COMMAND}"),
            Topic::UnhealthyTasks => format!("{mode} {restart} {FAILING_PROBE} nginx:1.25"),
            Topic::Constraints if self.draws.below(3) == 0 => {
                format!("{replicas} --replicas-max-per-node 1 nginx:1.25")
            }
            Topic::Constraints => {
                format!("{mode} --constraint {} nginx:1.25", self.draws.pick(&CONSTRAINTS).text)
            }
            Topic::Jobs if self.draws.below(3) == 0 => {
                "--mode global-job nginx:1.25 sleep 2".to_owned()
            }
            Topic::Jobs => {
                format!("--mode replicated-job {replicas} --max-concurrent 2 nginx:1.25 sleep 2")
            }
            Topic::UpdateSettings => {
                format!("{mode} {} nginx:1.25", self.draws.pick(&UPDATE_SETTINGS))
            }
            Topic::Overlays => format!("{mode} --network net nginx:1.25"),
            Topic::Secrets => format!("{mode} --secret key nginx:1.25"),
            Topic::Membership | Topic::NewCluster => return None,
        })
    }

    /// A machine, and a command for it.
    pub(super) fn topic_command(&mut self) -> Option<(String, String)> {
        let topic = self.topic()?;
        let managers = settled::managers(&self.workbench);
        let machine = self.machine();
        let manager = if managers.is_empty() { &machine } else { self.draws.pick(&managers) };
        let service = self.service();
        let update = |options: &str| format!("docker service update -d {options} {service}");
        let adds = self.draws.below(3) > 0;
        let change = if adds { "add" } else { "rm" };
        self.note_breakage(topic, &service);
        let line = match topic {
            Topic::BadImages => update("--image nginx:nope"),
            Topic::FailingTasks => update(&format!("--args \"{FAILING_COMMAND}\"")),
            Topic::UnhealthyTasks => update(FAILING_PROBE),
            Topic::Constraints if self.draws.below(2) == 0 => {
                let label = if adds { "zone=a" } else { "zone" };
                format!("docker node update --label-{change} {label} {machine}")
            }
            Topic::Constraints => {
                update(&format!("--constraint-{change} {}", self.draws.pick(&CONSTRAINTS).text))
            }
            Topic::Jobs => self.create(" -d"),
            Topic::UpdateSettings => {
                update(&format!("--force {}", self.draws.pick(&UPDATE_SETTINGS)))
            }
            Topic::Overlays => update(&format!("--network-{change} net")),
            Topic::Secrets => update(&format!("--secret-{change} key")),
            Topic::Membership => return self.membership_command(manager.clone(), machine),
            Topic::NewCluster => {
                self.may_be_forked = true;
                self.force_new_cluster(manager)
            }
        };
        Some((manager.clone(), line))
    }

    fn membership_command(&mut self, manager: String, machine: String) -> Option<(String, String)> {
        let machines = &self.workbench.view().machines;
        if let Some(outsider) = machines.iter().find(|it| it.swarm == LocalNodeState::Inactive) {
            let role = *self.draws.pick(&[NodeRole::Worker, NodeRole::Manager]);
            return Some((outsider.name.clone(), self.join(&manager, role)?));
        }
        Some(match self.draws.below(4) {
            0 => (manager, format!("docker node rm -f {machine}")),
            1 => (machine, "docker swarm leave --force".to_owned()),
            _ => (machine, "docker swarm leave".to_owned()),
        })
    }

    fn note_breakage(&mut self, topic: Topic, service: &str) {
        if matches!(topic, Topic::BadImages | Topic::FailingTasks | Topic::UnhealthyTasks) {
            self.broken.insert(service.to_owned());
        }
    }

    pub(super) fn address(&self, machine: &str) -> String {
        let found = self.workbench.view().machines.iter().find(|it| it.name == machine);
        found.map(|it| it.ip.clone()).unwrap_or_default()
    }

    pub(super) fn force_new_cluster(&self, manager: &str) -> String {
        format!("docker swarm init --force-new-cluster --advertise-addr {}", self.address(manager))
    }

    pub(super) fn join(&self, manager: &str, role: NodeRole) -> Option<String> {
        let cluster = self.workbench.view().swarm.as_ref()?.cluster.as_ref()?;
        let token = match role {
            NodeRole::Manager => &cluster.manager_token,
            NodeRole::Worker => &cluster.worker_token,
        };
        Some(format!("docker swarm join --token {token} {}:2377", self.address(manager)))
    }
}
