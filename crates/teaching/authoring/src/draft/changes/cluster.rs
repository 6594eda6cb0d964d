//! Changes of the machines, of their nodes, and of the swarm as a whole.

use super::Weight::{Detail, Main, Optional};
use super::{Findings, Pair, SOON, Topic};
use crate::draft::write::value;
use lesson::checks::condition::Kind;
use lesson::checks::facts::facts;
use lesson::checks::flags::Setting;
use locale::{Language, Text, say, text};
use terminal::Workbench;

/// The term of raft in which the founder of a swarm leads it.
const FIRST_TERM: u64 = 2;

/// A column with few values.
struct Column {
    name: &'static str,
    /// Each value with its sentence. A new object has the first one, which is then no news.
    values: &'static [(&'static str, Text)],
    /// The swarm sets it by itself, after a while.
    is_slow: bool,
}

const OF_MACHINES: [Column; 4] = [
    Column {
        name: "power",
        values: &[("on", text!("draft.machine.on")), ("off", text!("draft.machine.off"))],
        is_slow: false,
    },
    Column {
        name: "cable",
        values: &[("in", text!("draft.machine.plugged")), ("cut", text!("draft.machine.cut"))],
        is_slow: false,
    },
    Column {
        name: "firewall",
        values: &[("off", text!("draft.machine.no-ufw")), ("on", text!("draft.machine.ufw"))],
        is_slow: false,
    },
    Column {
        name: "docker",
        values: &[
            ("running", text!("draft.machine.docker")),
            ("stopped", text!("draft.machine.no-docker")),
        ],
        is_slow: false,
    },
];

const MEMBERSHIP: Column = Column {
    name: "swarm",
    values: &[
        ("inactive", text!("draft.machine.outside")),
        ("active", text!("draft.machine.inside")),
        ("locked", text!("draft.machine.locked")),
    ],
    is_slow: false,
};

const OF_NODES: [Column; 3] = [
    Column {
        name: "role",
        values: &[("worker", text!("draft.node.worker")), ("manager", text!("draft.node.manager"))],
        is_slow: false,
    },
    Column {
        name: "availability",
        values: &[
            ("Active", text!("draft.node.active")),
            ("Pause", text!("draft.node.pause")),
            ("Drain", text!("draft.node.drain")),
        ],
        is_slow: false,
    },
    Column {
        name: "status",
        values: &[("Ready", text!("draft.node.ready")), ("Down", text!("draft.node.down"))],
        is_slow: true,
    },
];

/// Columns of the swarm whose values are drawn, so that only their change can be asked for.
const DRAWN: [(&str, Text); 4] = [
    ("worker-token", text!("draft.swarm.worker-token")),
    ("manager-token", text!("draft.swarm.manager-token")),
    ("unlock-key", text!("draft.swarm.unlock-key")),
    ("ca", text!("draft.swarm.ca")),
];

impl Findings<'_> {
    pub(super) fn machines(&mut self) {
        for machine in self.paired(Kind::Machine).pairs {
            let name = &machine.new.name;
            if machine.old.is_none() {
                self.add(Main, format!("machine {name} exists"), say!("draft.machine.new", name));
            }
            // Docker comes and goes with the power.
            let is_switched = machine.changed("power", "on").is_some();
            for column in OF_MACHINES.iter().filter(|own| !is_switched || own.name != "docker") {
                self.column(&machine, column);
            }
            let is_locked = machine.new.field("swarm").as_deref() == Some("locked");
            if is_locked || machine.changed("docker", "running").is_none() {
                self.column(&machine, &MEMBERSHIP);
            }
            if let Some(ports) = machine.changed("closed", "none") {
                let sentence = match ports.as_str() {
                    "none" => say!("draft.machine.open", name),
                    _ => say!("draft.machine.closed", name, ports),
                };
                self.add(Main, format!("machine {name} closed == {}", value(&ports)), sentence);
            }
        }
    }

    pub(super) fn nodes(&mut self) {
        let nodes = self.paired(Kind::Node).pairs;
        for node in &nodes {
            for column in &OF_NODES {
                self.column(node, column);
            }
            self.node_labels(node);
        }
        for node in self.paired(Kind::Node).gone {
            let name = node.name;
            self.add(Main, format!("node {name} count == 0"), say!("draft.node.gone", name));
        }
        self.node_counts(&nodes);
    }

    fn column(&mut self, object: &Pair<'_>, column: &Column) {
        let (usual, _) = column.values[0];
        let Some(now) = object.changed(column.name, usual) else { return };
        let Some((_, sentence)) = column.values.iter().find(|(known, _)| *known == now) else {
            return;
        };
        let name = &object.new.name;
        let kind = object.new.kind.word();
        let condition = format!("{kind} {name} {} == {}", column.name, now.to_lowercase());
        let condition = if column.is_slow { format!("{SOON} {condition}") } else { condition };
        let sentence = sentence.fill(Language::reader(), &[("name", name)]);
        match self.topic_of(name, column) {
            Some(topic) => self.add_about(topic, Main, condition, sentence),
            None => self.add(Main, condition, sentence),
        }
    }

    fn topic_of(&self, machine: &str, column: &Column) -> Option<Topic> {
        let is_manager = [self.before, self.after].iter().any(|workbench| {
            workbench
                .view()
                .machine(machine)
                .is_some_and(|own| own.role == Some(api::NodeRole::Manager))
        });
        let machine = machine.to_owned();
        match column.name {
            "power" | "cable" | "docker" => Some(Topic::Switch { machine, is_manager }),
            "status" => Some(Topic::Presence { machine, is_manager }),
            _ => None,
        }
    }

    fn node_labels(&mut self, node: &Pair<'_>) {
        let name = &node.new.name;
        for (key, text) in node.added().into_iter().filter_map(Setting::as_label) {
            let condition = format!("node {name} label.{key} == {}", value(text));
            self.add_about(
                Topic::Label,
                Detail,
                condition,
                say!("draft.node.label", name, key, text),
            );
        }
        let keys = node.removed().into_iter().filter_map(|setting| setting.key.as_ref());
        for key in keys.filter(|key| node.new.field(&format!("label.{key}")).is_none()) {
            let condition = format!("node[name == {name}, label.{key} ~ \"*\"] count == 0");
            self.add_about(Topic::Label, Detail, condition, say!("draft.node.no-label", name, key));
        }
    }

    /// A count leaves the choice of the machines to the student.
    fn node_counts(&mut self, nodes: &[Pair<'_>]) {
        let old = facts(Kind::Node, self.before).unwrap_or_default();
        let weight = if old.len() < nodes.len() { Main } else { Optional };
        let roles =
            [("manager", text!("draft.swarm.managers")), ("worker", text!("draft.swarm.workers"))];
        for (role, sentence) in roles {
            let wanted = Some(role.to_owned());
            let count = nodes.iter().filter(|node| node.new.field("role") == wanted).count();
            if count != old.iter().filter(|node| node.field("role") == wanted).count() {
                let sentence = sentence.fill(Language::reader(), &[("count", &count)]);
                let condition = format!("node[role == {role}] count == {count}");
                self.add_about(Topic::NodeCount, weight, condition, sentence);
            }
        }
    }

    pub(super) fn swarm(&mut self) {
        let Some(swarm) = self.paired(Kind::Swarm).pairs.pop().filter(|swarm| swarm.old.is_some())
        else {
            return;
        };
        if let Some(quorum) = swarm.changed("quorum", "ok") {
            let sentence = match quorum.as_str() {
                "ok" => say!("draft.swarm.quorum"),
                _ => say!("draft.swarm.no-quorum"),
            };
            let condition = format!("{SOON} swarm quorum == {quorum}");
            self.add_about(Topic::Quorum, Detail, condition, sentence);
        } else if swarm.changed("leader", "").is_some_and(|leader| !leader.is_empty()) {
            self.election(&swarm);
        }
        self.returned_managers();
        for (column, sentence) in DRAWN {
            if swarm.changed(column, "").is_some() {
                self.add(Detail, format!("swarm {column} changed"), sentence.to_string());
            }
        }
    }

    fn election(&mut self, swarm: &Pair<'_>) {
        let Some(former) = swarm.was("leader") else { return };
        let sentence = say!("draft.swarm.leader");
        if founding_leader(self.before).is_some() {
            return self.add(Detail, other_leader(Some(&former)), sentence);
        }
        // The second condition is for a student whose election has ended before the step began.
        let condition =
            format!("{} or node {former} manager-status == unreachable", other_leader(None));
        self.add_about(Topic::Reelection(former), Detail, condition, sentence);
    }

    /// A student may have other managers to bring back than the teacher had.
    fn returned_managers(&mut self) {
        let Some(old) = &self.before.view().swarm else { return };
        let Some(new) = &self.after.view().swarm else { return };
        let count = new.alive;
        if old.members == new.members && count > old.alive.max(new.quorum) {
            let condition = format!("{SOON} swarm reachable >= {count}");
            self.add(Detail, condition, say!("draft.swarm.reachable", count));
        }
    }
}

/// The leader of a swarm that has had no election. It is the same for every student.
pub(crate) fn founding_leader(workbench: &Workbench) -> Option<String> {
    workbench.view().swarm.as_ref().filter(|swarm| swarm.term <= FIRST_TERM)?;
    facts(Kind::Swarm, workbench)?.first()?.field("leader")
}

/// The condition of an election. Only without a known leader does it ask for a change during its
/// step.
pub(crate) fn other_leader(former: Option<&str>) -> String {
    match former {
        Some(former) => format!("{SOON} swarm leader != {former}"),
        None => format!("{SOON} swarm leader changed"),
    }
}
