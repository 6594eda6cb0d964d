//! Changes of services, and what became of their tasks.

use super::Weight::{self, Detail, Main, Optional};
use super::{Findings, Pair, SOON, Statement, Topic, only_in};
use crate::draft::write::{around, value};
use lesson::checks::columns::{NO_NODES, node_list};
use lesson::checks::condition::Kind;
use lesson::checks::facts::{Fact, facts};
use lesson::checks::flags::Setting;
use locale::{Language, Text, say, text};
use std::collections::BTreeSet;
use terminal::Workbench;

/// The columns that list what a service uses, each with the words for one member.
const LISTS: [(&str, Text); 5] = [
    ("env", text!("draft.used.env")),
    ("secret", text!("draft.used.secret")),
    ("config", text!("draft.used.config")),
    ("network", text!("draft.used.network")),
    ("mount", text!("draft.used.mount")),
];

/// The states in which a task stays without running, the most telling first.
const STOPPED: [&str; 4] = ["Rejected", "Failed", "Pending", "Complete"];

/// The number of replicas that a service asks for.
pub(crate) const REPLICAS: &str = ".Spec.Mode.Replicated.Replicas";

/// The constraints that admit the same nodes.
pub(crate) const SAME_ROLE: [[&str; 2]; 2] =
    [["node.role==worker", "node.role!=manager"], ["node.role==manager", "node.role!=worker"]];

/// A service that is being compared.
pub(super) struct Service<'a> {
    pub(super) pair: Pair<'a>,
    /// Its name or its variable in a condition.
    pub(super) name: String,
    /// The words with which a sentence about it begins.
    pub(super) subject: String,
    /// The weight of its columns. Those of a stack's service stand in the stack's file too.
    weight: Weight,
}

impl Findings<'_> {
    pub(super) fn services(&mut self) {
        for pair in self.paired(Kind::Service).pairs {
            let service = Service {
                name: self.names.service_name(&pair.new.id),
                subject: self.subject(&pair.new),
                weight: if pair.new.is_from_file() { Detail } else { Main },
                pair,
            };
            let first = self.found.len();
            self.image_and_mode(&service);
            self.ports(&service);
            self.constraints(&service);
            self.lists(&service);
            self.settings(&service);
            let is_reconfigured = self.found.len() > first;
            self.forced(&service);
            self.update(&service, first);
            self.tasks(&service, is_reconfigured);
            self.placement(&service);
            self.direction(&service);
            self.identity(&service);
        }
        for fact in self.paired(Kind::Service).gone {
            let condition = format!("service {} count == 0", self.names.service_name(&fact.id));
            self.add(Main, condition, say!("draft.gone", subject = self.subject(&fact)));
        }
    }

    fn subject(&self, service: &Fact<'_>) -> String {
        if self.names.is_drawn(&service.id) {
            return say!("draft.the.unnamed-service");
        }
        say!("draft.the.service", name = service.name)
    }

    fn image_and_mode(&mut self, service: &Service<'_>) {
        let Service { pair, name, subject, weight } = service;
        if pair.old.is_none() {
            self.add(Optional, format!("service {name} exists"), say!("draft.exists", subject));
        }
        if let Some(image) = pair.changed("image", "") {
            // A teacher who gives a new service no tag leaves it to the student.
            let condition = match image.strip_suffix(":latest").filter(|_| pair.old.is_none()) {
                Some(repository) => format!("service {name} image ~ \"{repository}:*\""),
                None => format!("service {name} image == {}", value(&image)),
            };
            let image = image.trim_end_matches(":latest");
            self.add(*weight, condition, say!("draft.image", subject, image));
        }
        // The default mode needs a check only where a global service would pass for it.
        let count = pair.new.swarm_service().map_or(0, |view| view.desired);
        let default = if count > 1 && fills_nodes(count, self.after) { "" } else { "replicated" };
        if let Some(mode) = pair.changed("mode", default) {
            let condition = format!("service {name} mode == {}", value(&mode));
            self.add(*weight, condition, say!("draft.service.mode", subject, mode));
        }
    }

    fn ports(&mut self, service: &Service<'_>) {
        let Service { pair, name, subject, weight } = service;
        let Some(now) = pair.changed("ports", "") else { return };
        let was = pair.was("ports").unwrap_or_default();
        for port in only_in(&now, &was) {
            let condition =
                format!("service {name} ports ~ {}", around(port.trim_start_matches('*')));
            self.add(*weight, condition, say!("draft.port", subject, port = as_published(port)));
        }
        // A student may publish the new port beside the old one.
        let weight = if only_in(&now, &was).is_empty() { *weight } else { Optional };
        for port in only_in(&was, &now) {
            let sentence = say!("draft.service.no-port", subject, port = as_published(port));
            self.add(weight, format!("service {name} ports == {}", value(&now)), sentence);
        }
    }

    fn constraints(&mut self, service: &Service<'_>) {
        let Service { pair, name, subject, weight } = service;
        let is_constraint = |setting: &&Setting| setting.option == "constraint";
        let first = self.found.len();
        for Setting { value: rule, .. } in pair.added().into_iter().filter(is_constraint) {
            let condition = has_constraint(name, rule);
            self.add(*weight, condition, say!("draft.service.constraint", subject, rule));
        }
        for Setting { value: rule, .. } in pair.removed().into_iter().filter(is_constraint) {
            let glob = around(rule);
            let condition = format!("service[name == {name}, constraint ~ {glob}] count == 0");
            self.add(*weight, condition, say!("draft.service.no-constraint", subject, rule));
        }
        self.set_topic(first, &Topic::Setting(name.clone()));
    }

    fn lists(&mut self, service: &Service<'_>) {
        let Service { pair, name, subject, weight } = service;
        for (column, words) in LISTS {
            let Some(now) = pair.changed(column, "") else { continue };
            let was = pair.was(column).unwrap_or_default();
            for member in only_in(&now, &was) {
                if column == "network" && member.ends_with("_default") {
                    continue;
                }
                let thing = words.fill(Language::reader(), &[("name", &member)]);
                let condition = format!("service {name} {column} == {}", value(member));
                self.add(*weight, condition, say!("draft.uses", subject, thing));
                self.target(service, member, &thing);
            }
            for member in only_in(&was, &now) {
                let thing = words.fill(Language::reader(), &[("name", &member)]);
                let condition = format!("service {name} {column} != {}", value(member));
                self.add(*weight, condition, say!("draft.uses-no-more", subject, thing));
            }
        }
    }

    /// Where a config or a secret is mounted, unless that is Docker's default.
    fn target(&mut self, service: &Service<'_>, file: &str, thing: &str) {
        let Service { pair, name, subject, weight } = service;
        let column = format!("target.{file}");
        let is_chosen = |path: &String| {
            ["/", "/run/secrets/"].iter().all(|it| path.strip_prefix(it) != Some(file))
        };
        if let Some(path) = pair.new.field(&column).filter(is_chosen) {
            let condition = format!("service {name} {column} == {}", value(&path));
            self.add(*weight, condition, say!("draft.service.target", subject, thing, path));
        }
    }

    /// A recreated service has had no update. So a completed update is a goal only if no other
    /// statement tells what it has brought. The service's statements begin at `first`.
    fn update(&mut self, service: &Service<'_>, first: usize) {
        let is_told = self.found.len() > first;
        let Service { pair, name, subject, .. } = service;
        if pair.old.is_none() || pair.changed(".UpdateStatus", "").is_none() {
            return;
        }
        let Some(state) = pair.new.field("update") else { return };
        let sentence = match state.as_str() {
            "completed" => say!("draft.service.updated", subject),
            "rollback_completed" => say!("draft.service.rolled-back", subject),
            "paused" | "rollback_paused" => say!("draft.service.paused", subject),
            _ => return,
        };
        let condition = format!("service {name} update == {state}");
        // If a student repeats an update, the previous spec has the new image too, so a rollback
        // keeps that image.
        let image = pair.changed("image", "").filter(|_| state.ends_with("completed"));
        let rule = image.as_ref().filter(|_| state == "rollback_completed").map(|image| {
            let message = say!("draft.service.rolled-back.rule", image);
            let rollback = format!("service {name} update ~ \"rollback*\"");
            format!("when {rollback} and service {name} image != {} -> {message}", value(image))
        });
        let is_means = image.is_some() || is_told && state == "completed";
        if let Some(image) = image {
            // After an update that failed at once, the remaining tasks have the old image anyway.
            let old = tasks_with(&pair.new, self.before, "current", "running");
            if old.iter().any(|task| task.field("image").as_ref() != Some(&image)) {
                self.found.push(Statement { rule, ..runs_image(name, subject, &image) });
            } else if let Some(statement) = self.found.get_mut(first) {
                statement.rule = rule;
            }
        }
        self.add(if is_means { Optional } else { Detail }, format!("{SOON} {condition}"), sentence);
        if state == "rollback_completed" && pair.changed("image", "").is_none() {
            self.undone_update(service);
        }
    }

    /// A plain rollback ends in the same state as an update that was taken back. But it leads to an
    /// older version, and no task fails on the way.
    fn undone_update(&mut self, service: &Service<'_>) {
        let Service { pair, name, subject, .. } = service;
        let ends = ["rejected", "failed"];
        let count = |workbench, end| tasks_with(&pair.new, workbench, "current", end).len();
        if ends.iter().any(|end| count(self.after, end) > count(self.before, end)) {
            let condition = ends.map(|end| self.one_more_task(service, end)).join(" or ");
            let sentence = say!("draft.service.failed-update", subject);
            self.add(Detail, format!("{SOON} {condition}"), sentence);
        } else if let Some(image) = pair.new.field("image") {
            let condition = format!("service {name} image == {}", value(&image));
            self.add(Detail, condition, say!("draft.image", subject, image));
        }
    }

    fn tasks(&mut self, service: &Service<'_>, is_reconfigured: bool) {
        let Service { pair, name, subject, .. } = service;
        let Some(view) = pair.new.swarm_service() else { return };
        let is_failing = keeps_failing(&pair.new, self.after);
        if is_failing && keeps_failing(&pair.new, self.before) {
            return;
        }
        let count = view.desired;
        let is_replicated = pair.new.field("mode").as_deref() == Some("replicated");
        let vacated = self.vacated_nodes(&pair.new);
        if is_replicated && !vacated.is_empty() && view.running >= count {
            return self.moved_tasks(service, &vacated, count);
        }
        let was_short = was_short(pair);
        if is_replicated && pair.changed(".Spec.Mode", "").is_none() {
            self.new_hosts(service, is_reconfigured || was_short);
        }
        let has_stopped_tasks = self.stopped_tasks(service, is_failing || view.running < count);
        let has_converged = view.running == count && !is_failing;
        if has_converged && (has_stopped_tasks || pair.changed("replicas", "").is_some()) {
            self.converged(service, count, was_short);
        } else if is_replicated && pair.changed(".Spec.Mode", "").is_some() {
            let condition = format!("service {name} {REPLICAS} == {count}");
            self.add(Detail, condition, say!("draft.service.replicas", subject, count));
        }
    }

    fn converged(&mut self, service: &Service<'_>, count: u64, was_short: bool) {
        let Service { pair, name, subject, .. } = service;
        // `replicas` also counts the tasks that a student may have on a node that is down.
        let nodes = facts(Kind::Node, self.after).unwrap_or_default();
        let is_any_down = nodes.iter().any(|node| node.field("status").as_deref() == Some("Down"));
        let column = if is_any_down { "running" } else { "replicas" };
        // A line that held before the step would be listed as done from its start.
        let quiet = if pair.changed(column, "").is_none() { "quiet " } else { "" };
        let condition = format!("{quiet}{SOON} service {name} {column} == {count}/{count}");
        let sentence = say!("draft.service.converged", subject, count);
        let topic = was_short.then(|| Topic::Recovery(name.clone()));
        self.found.push(Statement { topic, ..Statement::new(Main, condition, sentence) });
    }

    /// Where a service runs, if its constraints leave nothing to chance: it has come to run on
    /// every node that they admit and that takes tasks.
    fn placement(&mut self, service: &Service<'_>) {
        let Service { pair, name, subject, .. } = service;
        let Some(now) = pair.changed("nodes", NO_NODES) else { return };
        let is_constrained = pair.new.field("constraint").is_some_and(|it| !it.is_empty());
        let fits = pair.new.field("fits").unwrap_or_default();
        let mut open = facts(Kind::Node, self.after).unwrap_or_default();
        open.retain(|node| {
            fits.split(',').any(|name| name == node.name)
                && node.field("availability").as_deref() != Some("Drain")
                && node.field("status").as_deref() != Some("Down")
        });
        if !is_constrained || now != node_list(open.iter().map(|node| node.name.as_str())) {
            return;
        }
        let nodes = now.replace(',', ", ");
        let sentence = match now.as_str() {
            NO_NODES => say!("draft.service.nowhere", subject),
            _ => say!("draft.service.nodes", subject, nodes),
        };
        // A service that lacked tasks may be repaired on other nodes too.
        let weight = if was_short(pair) { Optional } else { Main };
        self.add(weight, format!("{SOON} service {name} nodes == {nodes}"), sentence);
    }

    /// Scaling, for a text that leaves the number to the student.
    fn direction(&mut self, service: &Service<'_>) {
        let Service { pair, name, subject, .. } = service;
        let counts = [pair.was(REPLICAS), pair.changed(REPLICAS, "")];
        let [Some(old), Some(new)] = counts.map(|count| count?.parse::<u64>().ok()) else { return };
        let (sign, sentence) = match new > old {
            true => (">", say!("draft.service.more", subject)),
            false => ("<", say!("draft.service.fewer", subject)),
        };
        self.add(Optional, format!("service {name} {REPLICAS} {sign} {old}"), sentence);
    }

    /// Chance decides which nodes get tasks, unless the service has come to run on all of them.
    fn new_hosts(&mut self, service: &Service<'_>, is_by_product: bool) {
        let Service { pair, name, subject, .. } = service;
        let now = hosts(&pair.new, self.after);
        let nodes = facts(Kind::Node, self.after).unwrap_or_default();
        let weight = if now.len() == nodes.len() && !is_by_product { Detail } else { Optional };
        for node in now.difference(&hosts(&pair.new, self.before)) {
            let tasks = format!("service == {name}, node == {node}, desired == running");
            let sentence = say!("draft.service.host", subject, node);
            let condition = format!("{SOON} task[{tasks}] current == running");
            self.add_about(Topic::Spread(name.clone()), weight, condition, sentence);
        }
    }

    /// The nodes that had a task of a service, and are now drained or down.
    fn vacated_nodes(&self, service: &Fact<'_>) -> Vec<String> {
        let hosts = hosts(service, self.before);
        let mut nodes = facts(Kind::Node, self.after).unwrap_or_default();
        nodes.retain(|node| {
            node.field("availability").as_deref() == Some("Drain")
                || node.field("status").as_deref() == Some("Down")
        });
        nodes.into_iter().map(|node| node.name).filter(|name| hosts.contains(name)).collect()
    }

    /// The column `replicas` would not do here: it goes on counting the tasks of a node that is
    /// being drained.
    fn moved_tasks(&mut self, service: &Service<'_>, vacated: &[String], count: u64) {
        let Service { name, subject, .. } = service;
        let elsewhere = String::from_iter(vacated.iter().map(|node| format!("node != {node}, ")));
        let tasks = format!("service == {name}, {elsewhere}desired == running, current == running");
        let sentence = say!("draft.service.moved", subject, count, nodes = vacated.join(", "));
        // A careful student adds spare replicas first, unless the step asks for their number.
        let sign = if service.pair.changed(".Spec.Mode", "").is_some() { "==" } else { ">=" };
        let condition = format!("{SOON} task[{tasks}] count {sign} {count}");
        self.add_about(Topic::Vacated(vacated.to_vec()), Detail, condition, sentence);
    }

    /// Tells of tasks that have newly come to a stop, and whether there are any.
    fn stopped_tasks(&mut self, service: &Service<'_>, is_short: bool) -> bool {
        let Service { pair, subject, .. } = service;
        // A service that was just made or changed, and runs, may have stumbled by chance.
        if !is_short && pair.changed(".Version.Index", "").is_some() {
            return false;
        }
        for state in STOPPED {
            let current = state.to_lowercase();
            let had = tasks_with(&pair.new, self.before, "current", &current).len();
            if tasks_with(&pair.new, self.after, "current", &current).len() <= had {
                continue;
            }
            let condition = format!("{SOON} {}", self.one_more_task(service, &current));
            let weight = if is_short { Main } else { Optional };
            self.add(weight, condition, say!("draft.service.task", subject, state));
            if !is_short {
                self.lost_task(service);
            }
            return true;
        }
        false
    }

    /// A killed container fails, and a stopped one may complete. What becomes of the tasks of a
    /// machine that returns depends on how it went away.
    fn lost_task(&mut self, service: &Service<'_>) {
        if self.found.iter().any(|own| matches!(own.topic, Some(Topic::Switch { .. }))) {
            return;
        }
        let ends = ["failed", "complete"].map(|current| self.one_more_task(service, current));
        let sentence = say!("draft.service.lost-task", subject = service.subject);
        self.add(Detail, format!("{SOON} {}", ends.join(" or ")), sentence);
    }

    fn one_more_task(&self, service: &Service<'_>, current: &str) -> String {
        let tasks = format!("task[service == {}, current == {current}]", service.name);
        match tasks_with(&service.pair.new, self.before, "current", current).len() {
            0 => format!("{tasks} exists"),
            had => format!("{tasks} count > {had}"),
        }
    }

    fn identity(&mut self, service: &Service<'_>) {
        let Service { pair, name, subject, .. } = service;
        let change = pair.changed(".Spec", "").or_else(|| pair.changed(".UpdateStatus", ""));
        if pair.old.is_some() && change.is_some() {
            let condition = format!("never service {name} id changed");
            self.add(Optional, condition, say!("draft.service.kept", subject));
        }
    }
}

fn was_short(pair: &Pair<'_>) -> bool {
    pair.old.as_ref().and_then(Fact::swarm_service).is_some_and(|old| old.running < old.desired)
}

/// The words of a check line for the tasks that serve a service now.
pub(crate) fn running_tasks(service: &str) -> String {
    format!("task[service == {service}, desired == running, current == running]")
}

/// The statement that all tasks run an image. It holds for an updated or a recreated service.
pub(crate) fn runs_image(service: &str, subject: &str, image: &str) -> Statement {
    let condition = format!("{SOON} every {} image == {}", running_tasks(service), value(image));
    let image = image.trim_end_matches(":latest");
    Statement::new(Detail, condition, say!("draft.service.runs-image", subject, image))
}

pub(crate) fn has_constraint(service: &str, rule: &str) -> String {
    let rule = rule.replace(' ', "");
    let same = SAME_ROLE.iter().find(|rules| rules.contains(&rule.as_str()));
    let rules = same.map_or_else(|| vec![rule.as_str()], |rules| rules.to_vec());
    let globs = rules.into_iter().map(around);
    Vec::from_iter(globs.map(|glob| format!("service {service} constraint ~ {glob}"))).join(" or ")
}

/// The nodes on which a service is meant to run.
fn hosts(service: &Fact<'_>, workbench: &Workbench) -> BTreeSet<String> {
    let tasks = tasks_with(service, workbench, "desired", "running");
    tasks.iter().filter_map(|task| task.field("node")).collect()
}

/// Whether a service's tasks fail again and again. They then come and go without anybody's doing.
fn keeps_failing(service: &Fact<'_>, workbench: &Workbench) -> bool {
    let [failed, rejected] =
        ["failed", "rejected"].map(|state| tasks_with(service, workbench, "current", state));
    failed.len() + rejected.len() > 1 && !workbench.lab().quiet()
}

/// The tasks of a service that have a value in a column.
fn tasks_with<'d>(
    service: &Fact<'_>,
    workbench: &'d Workbench,
    column: &str,
    wanted: &str,
) -> Vec<Fact<'d>> {
    let mut tasks = facts(Kind::Task, workbench).unwrap_or_default();
    tasks.retain(|task| {
        task.field("service").as_ref() == Some(&service.name)
            && task.field(column).as_deref() == Some(wanted)
    });
    tasks
}

/// A port of Docker's tables as `--publish` takes it.
pub(super) fn as_published(port: &str) -> String {
    let numbers = port.rsplit(':').next().unwrap_or(port);
    numbers.trim_end_matches("/tcp").replace("->", ":")
}

/// Whether a global service would have this many tasks on all nodes, or on the workers.
pub(crate) fn fills_nodes(count: u64, workbench: &Workbench) -> bool {
    let nodes = facts(Kind::Node, workbench).unwrap_or_default();
    let workers = nodes.iter().filter(|node| node.field("role").as_deref() == Some("worker"));
    [nodes.len() as u64, workers.count() as u64].contains(&count)
}
