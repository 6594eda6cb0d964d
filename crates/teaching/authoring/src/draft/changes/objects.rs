//! Changes of stacks, networks, secrets, configs, volumes, images and plain containers.

use super::Weight::{Detail, Main};
use super::services::as_published;
use super::{Findings, Pair, only_in};
use crate::draft::write::{around, selector, short_line, value};
use lesson::checks::condition::Kind;
use lesson::checks::facts::{Fact, facts};
use locale::{Language, Text, say, text};
use terminal::Workbench;

/// The kinds that are known by a name, each with the words for one object.
const NAMED: [(Kind, Text); 5] = [
    (Kind::Network, text!("draft.the.network")),
    (Kind::Secret, text!("draft.the.secret")),
    (Kind::Config, text!("draft.the.config")),
    (Kind::Volume, text!("draft.the.volume")),
    (Kind::Stack, text!("draft.the.stack")),
];

impl Findings<'_> {
    pub(super) fn named_objects(&mut self) {
        for (kind, words) in NAMED {
            for pair in self.paired(kind).pairs {
                let subject = words.fill(Language::reader(), &[("name", &pair.new.name)]);
                if let Some(count) = pair.changed("services", "") {
                    let condition = format!("{} services == {count}", selector(&pair.new));
                    self.add(Main, condition, say!("draft.stack.services", subject, count));
                } else if pair.old.is_none() && is_own(&pair.new, self.after) {
                    self.new_object(&pair.new, &subject);
                }
            }
            for fact in self.paired(kind).gone {
                if is_own(&fact, self.before) {
                    let subject = words.fill(Language::reader(), &[("name", &fact.name)]);
                    let condition = format!("{} count == 0", selector(&fact));
                    self.add(Main, condition, say!("draft.gone", subject));
                }
            }
        }
    }

    fn new_object(&mut self, fact: &Fact<'_>, subject: &str) {
        // The scheduler chooses the machines on which a service's volume appears.
        let name = format!("{} {}", fact.kind.word(), value(&fact.name));
        let is_known =
            facts(fact.kind, self.before).iter().flatten().any(|old| old.name == fact.name);
        match fact.field("driver").filter(|_| fact.kind == Kind::Network) {
            _ if is_known => {}
            Some(driver) => {
                let condition = format!("{name} driver == {}", value(&driver));
                self.add(Main, condition, say!("draft.driver", subject, driver));
            }
            None => self.add(Main, format!("{name} exists"), say!("draft.exists", subject)),
        }
        if let Some(text) = fact.field("content").as_deref().and_then(short_line) {
            let condition = format!("{name} content ~ {}", around(text));
            self.add(Detail, condition, say!("draft.holds", subject, text));
        }
        if !is_known && fact.kind == Kind::Network {
            self.network_options(fact, &name, subject);
        }
    }

    fn network_options(&mut self, network: &Fact<'_>, name: &str, subject: &str) {
        for (column, option) in [("attachable", "--attachable"), ("encrypted", "--opt encrypted")] {
            if network.field(column).as_deref() == Some("yes") {
                let condition = format!("{name} {column} == yes");
                self.add(Detail, condition, say!("draft.option", subject, option));
            }
        }
        // Docker chooses a subnet for a network that has none.
        if let Some(subnet) = network.field("subnet").filter(|it| self.names.is_typed(it)) {
            let (condition, option) =
                (format!("{name} subnet == {subnet}"), format!("--subnet {subnet}"));
            self.add(Detail, condition, say!("draft.option", subject, option));
        }
    }

    pub(super) fn containers(&mut self) {
        for container in self.paired(Kind::Container).pairs {
            if !container.new.is_made_by_hand() {
                continue;
            }
            if self.names.is_typed(&container.new.name) {
                self.named_container(&container);
            } else if container.changed("state", "").is_some() {
                self.unnamed_containers(&container.new);
            }
        }
        for container in self.paired(Kind::Container).gone {
            if !container.is_made_by_hand() {
                continue;
            }
            if self.names.is_typed(&container.name) {
                let sentence = say!("draft.gone", subject = container_subject(&container));
                self.add(Main, format!("{} count == 0", selector(&container)), sentence);
            } else {
                self.unnamed_containers(&container);
            }
        }
    }

    fn named_container(&mut self, container: &Pair<'_>) {
        let name = selector(&container.new);
        let subject = container_subject(&container.new);
        if let Some(state) = container.changed("state", "") {
            let sentence = say!("draft.container.state", subject, state);
            self.add(Main, format!("{name} state == {state}"), sentence);
        }
        if let Some(image) = container.changed("image", "") {
            let image = image.trim_end_matches(":latest");
            let condition = format!("{name} image ~ {}", value(&format!("{image}*")));
            self.add(Main, condition, say!("draft.image", subject, image));
        }
        let ports = container.changed("ports", "").unwrap_or_default();
        for port in ports.split(", ").filter_map(|port| port.strip_prefix("0.0.0.0")) {
            let sentence = say!("draft.port", subject, port = as_published(port));
            self.add(Detail, format!("{name} ports ~ {}", around(port)), sentence);
        }
        if let Some(policy) = container.changed("restart", "no") {
            let sentence = say!("draft.option", subject, option = format!("--restart={policy}"));
            self.add(Detail, format!("{name} restart == {}", value(&policy)), sentence);
        }
        self.container_lists(container, &subject);
    }

    /// An image brings variables and volumes of its own, so only those that were typed count.
    fn container_lists(&mut self, container: &Pair<'_>, subject: &str) {
        let lists = [
            ("networks", text!("draft.used.network")),
            ("mount", text!("draft.used.mount")),
            ("env", text!("draft.used.env")),
        ];
        for (column, words) in lists {
            let now = container.new.field(column).unwrap_or_default();
            for member in only_in(&now, &container.was(column).unwrap_or_default()) {
                if self.names.is_typed(member) {
                    let condition =
                        format!("{} {column} == {}", selector(&container.new), value(member));
                    let thing = words.fill(Language::reader(), &[("name", &member)]);
                    self.add(Detail, condition, say!("draft.uses", subject, thing));
                }
            }
        }
    }

    /// Containers with drawn names are counted by machine, image and state.
    fn unnamed_containers(&mut self, example: &Fact<'_>) {
        let columns = ["node", "image", "state"];
        let mut alike = facts(Kind::Container, self.after).unwrap_or_default();
        alike.retain(|other| columns.iter().all(|name| other.field(name) == example.field(name)));
        let [node, image, state] = columns.map(|name| example.field(name).unwrap_or_default());
        let count = alike.len();
        let chosen = format!("node == {node}, image == {}, state == {state}", value(&image));
        // Each attempt of a student may leave one more container that has ended.
        let sign = if count > 0 && state == "exited" { ">=" } else { "==" };
        let sentence = say!("draft.container.count", node, count, image, state);
        self.add(Main, format!("container[{chosen}] count {sign} {count}"), sentence);
    }

    /// Docker pulls what a container needs by itself, so beside other changes only a build counts.
    pub(super) fn images(&mut self) {
        let has_other_changes = !self.found.is_empty();
        let known = facts(Kind::Image, self.before).unwrap_or_default();
        for Pair { old, new } in self.paired(Kind::Image).pairs {
            let name = &new.name;
            if old.is_some() || !self.names.is_typed(name.trim_end_matches(":latest")) {
                continue;
            }
            let is_built = new.field("built").as_deref() == Some("yes");
            if is_built && known.iter().all(|image| image.name != *name) {
                let condition = format!("image {} built == yes", value(name));
                self.add(Detail, condition, say!("draft.built", name));
            } else if !has_other_changes {
                let node = new.field("node").unwrap_or_default();
                let condition = format!("{} exists", selector(&new));
                self.add(Detail, condition, say!("draft.machine.image", node, name));
            }
        }
    }
}

/// Whether a person has made an object by itself, and not as a part of a swarm or a stack.
fn is_own(fact: &Fact<'_>, workbench: &Workbench) -> bool {
    let stacks = facts(Kind::Stack, workbench).unwrap_or_default();
    fact.is_made_by_hand()
        && !fact.name.ends_with("_default")
        && stacks.iter().all(|stack| !fact.name.starts_with(&format!("{}_", stack.name)))
}

fn container_subject(container: &Fact<'_>) -> String {
    let node = container.field("node").unwrap_or_default();
    say!("draft.the.container", name = container.name, node)
}
