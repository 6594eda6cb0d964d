//! Variants in which the values are right, but stand in the wrong option or have no effect.

use super::super::line::{commands, docker_words, flag_name, has_value, split_document, values};
use super::super::{command, leader};
use super::{Change, Deriver};
use crate::draft::changes::fills_nodes;
use crate::validation::typed;
use docker::{GivenFlag, LineParts};
use lesson::checks::condition::Kind;
use lesson::checks::facts::facts;
use lesson::script::transcript::Entry;

/// Flags of a service that students take for each other.
const SIBLINGS: [(&str, &str); 13] = [
    ("env", "label"),
    ("env-add", "label-add"),
    ("constraint", "label"),
    ("limit-cpu", "reserve-cpu"),
    ("limit-memory", "reserve-memory"),
    ("reserve-cpu", "limit-cpu"),
    ("reserve-memory", "limit-memory"),
    ("update-delay", "rollback-delay"),
    ("update-order", "rollback-order"),
    ("update-parallelism", "rollback-parallelism"),
    ("update-monitor", "rollback-monitor"),
    ("replicas", "replicas-max-per-node"),
    ("secret", "config"),
];

/// Keys of a stack file that students take for each other.
const SIBLING_KEYS: [(&str, &str); 3] =
    [("limits", "reservations"), ("reservations", "limits"), ("update_config", "rollback_config")];

impl Deriver<'_> {
    pub(super) fn mix_up(&mut self, entry: &Entry) {
        let Some((machine, line)) = command(entry) else { return };
        let mut lines = self.in_flags(line);
        lines.extend(self.in_file(line));
        for (change, line) in lines {
            let entries = self.with_line(entry, machine, &line);
            self.add(change, entry, entries);
        }
        self.touch_protected_services(entry);
    }

    fn in_flags(&self, line: &str) -> Vec<(Change, String)> {
        let mut found = Vec::new();
        for simple in commands(line) {
            let parts = docker::parts(&simple.words);
            let Some(parts) = parts.filter(|parts| parts.command.starts_with("service ")) else {
                continue;
            };
            for at in 0..parts.flags.len() {
                for (change, long, value) in self.instead_of_flag(&parts, &parts.flags[at], line) {
                    let mut other = parts.clone();
                    other.flags[at] =
                        GivenFlag { long, short: None, was_short: false, value: Some(value) };
                    found.push((change, simple.replaced(line, &docker_words(&other))));
                }
            }
        }
        found
    }

    /// The flags, with their values, that a student may type in the place of this one.
    fn instead_of_flag(
        &self,
        parts: &LineParts,
        flag: &GivenFlag,
        line: &str,
    ) -> Vec<(Change, &'static str, String)> {
        let Some(value) = &flag.value else { return Vec::new() };
        let mut found = Vec::new();
        if let Some(word) = self.named_in_probe(value).filter(|_| flag.long == "health-cmd") {
            found.push((Change::IdleProbe(word), flag.long, "true".to_owned()));
        }
        if !values(value).all(|part| self.text.names(part, line)) {
            return found;
        }
        if let Some((_, sibling)) = SIBLINGS.iter().find(|(own, _)| *own == flag.long) {
            let change = Change::Sibling { old: flag_name(flag), new: format!("--{sibling}") };
            found.push((change, *sibling, value.clone()));
        }
        if (parts.command, flag.long) == ("service create", "replicas") && self.fills_nodes(value) {
            found.push((Change::Global { replicas: value.clone() }, "mode", "global".to_owned()));
        }
        found
    }

    fn in_file(&self, line: &str) -> Vec<(Change, String)> {
        let (head, document) = split_document(line);
        let rows = Vec::from_iter(document.lines());
        let mut found = Vec::new();
        for (at, row) in rows.iter().enumerate() {
            let Some((key, value)) = row.trim().split_once(':') else { continue };
            let below = rows.get(at + 1).copied().unwrap_or_default();
            let changed = self.instead_of_row(key, value.trim(), below, line);
            let is_new = || !self.was_written(&format!("{row}\n{below}\n"));
            let Some((change, new)) = changed.filter(|_| is_new()) else { continue };
            let new = row.replacen(row.trim(), &new, 1);
            let changed = [&[head], &rows[..at], &[new.as_str()], &rows[at + 1..]].concat();
            found.push((change, changed.join("\n")));
        }
        found
    }

    /// Whether the lesson's files or earlier solutions have these rows, so that they are not asked
    /// for now.
    fn was_written(&self, rows: &str) -> bool {
        let lesson = self.player.lesson();
        let earlier = lesson.steps.iter().take(self.player.current());
        let entries = earlier.flat_map(|step| &step.solutions).flat_map(|way| &way.entries);
        let files = lesson.files.iter().map(|(.., content)| content.as_str());
        entries.filter_map(command).map(|(_, line)| line).chain(files).any(|it| it.contains(rows))
    }

    /// `below` is the next row, whose value says whether the text asks for a section.
    fn instead_of_row(
        &self,
        key: &str,
        value: &str,
        below: &str,
        line: &str,
    ) -> Option<(Change, String)> {
        if key == "test" {
            return Some((Change::IdleProbe(self.named_in_probe(value)?), "test: \"true\"".into()));
        }
        if key == "replicas" && self.text.names(value, line) && self.fills_nodes(value) {
            return Some((Change::Global { replicas: value.to_owned() }, "mode: global".into()));
        }
        let (_, sibling) = SIBLING_KEYS.iter().find(|(own, _)| *own == key)?;
        let change = Change::Sibling { old: key.to_owned(), new: (*sibling).to_owned() };
        self.text.names(values(below).last()?, line).then(|| (change, format!("{sibling}:")))
    }

    /// The program of a health check, if the text asks for it.
    fn named_in_probe(&self, probe: &str) -> Option<String> {
        let program = values(probe).find(|word| !word.starts_with("CMD"))?;
        (program != "true" && self.text.has(program)).then(|| program.to_owned())
    }

    fn fills_nodes(&self, replicas: &str) -> bool {
        replicas.parse().is_ok_and(|count| fills_nodes(count, &self.solved.run.workbench))
    }

    fn touch_protected_services(&mut self, entry: &Entry) {
        for service in facts(Kind::Service, self.workbench).unwrap_or_default() {
            let name = service.name;
            let mut lines = self.solution.iter().filter_map(command);
            let is_changed =
                lines.any(|(_, line)| has_value(line, &name) && has_value(line, "update"));
            if self.text.protects(&name) && !is_changed {
                let update = format!("docker service update -d --env-add CHANGED=1 {name}");
                let entries = [vec![typed(leader(self.workbench), &update)], self.solution.clone()];
                self.add(Change::Touched(name), entry, entries.concat());
            }
        }
    }
}
