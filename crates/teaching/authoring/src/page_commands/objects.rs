//! Finds our object for an id, a drawn name or a placeholder in a command of the page.

use super::programs::commands;
use super::words::{is_drawn, is_id, is_placeholder, noun_and_verb, operands, replace};
use super::{Translator, manager};
use lesson::checks::condition::Kind;
use lesson::checks::facts::{Fact, facts};
use terminal::{Workbench, command_line};

/// Words by which a placeholder such as `<manager-id>` asks for a manager.
const MANAGERS: [&str; 3] = ["manager", "master", "gerente"];

/// The kinds that the operands of a command may be of.
fn kinds(noun: &str, verb: &str) -> &'static [Kind] {
    match (noun, verb) {
        (_, "create" | "run" | "ls" | "list" | "prune") => &[],
        ("service", "logs") => &[Kind::Service, Kind::Task],
        ("service", _) => &[Kind::Service],
        ("node", _) => &[Kind::Node],
        ("network", "connect" | "disconnect") => &[Kind::Network, Kind::Container],
        ("network", _) => &[Kind::Network],
        ("secret", _) => &[Kind::Secret],
        ("config", _) => &[Kind::Config],
        ("", "inspect") => &[Kind::Container, Kind::Task, Kind::Service, Kind::Network, Kind::Node],
        ("container", _)
        | ("", "rm" | "stop" | "kill" | "start" | "restart" | "logs" | "exec" | "top" | "port")
        | ("", "pause" | "unpause" | "stats" | "attach" | "cp" | "rename" | "update" | "wait") => {
            &[Kind::Container]
        }
        _ => &[],
    }
}

impl Translator {
    /// The commands of a line with our objects. A container takes the line to its own machine.
    pub(super) fn with_objects(
        &mut self,
        line: &str,
        fails: bool,
        machine: &mut String,
        workbench: &Workbench,
    ) -> String {
        let mut edits = Vec::new();
        for command in commands(line).iter().filter(|command| !command.is_nested) {
            let Some((noun, verb)) = noun_and_verb(command, line) else { continue };
            let all = kinds(noun, verb).iter().filter_map(|kind| facts(*kind, workbench));
            let all: Vec<Fact<'_>> = all.flatten().collect();
            let written = command.written(line);
            // The program of an `exec` may name a container too.
            let kept = |word: &&str| {
                if verb == "exec" { with_tasks(word, &all) } else { (*word).to_owned() }
            };
            let mut words = Vec::from_iter(written.iter().map(kept));
            for (index, word) in operands(&written, verb) {
                if all.is_empty() || all.iter().any(|f| f.name == word || f.id.starts_with(word)) {
                    continue;
                }
                let ours = match noun {
                    "node" => self.node(word, fails, &all, workbench),
                    _ => self.object(word, fails, &all, machine),
                };
                if let Some(ours) = ours {
                    words[index] = written[index].replacen(word, &ours, 1);
                }
            }
            edits.extend(command.spans.iter().cloned().zip(words));
        }
        command_line::edited(line, edits)
    }

    /// The words of the last table row in which the page showed `word`.
    fn row(&self, word: &str) -> Vec<String> {
        let rows = self.shown.iter().rev().map(|line| line.split_whitespace().collect::<Vec<_>>());
        let mut rows = rows.filter(|row| row.len() > 2 && row.first().is_some_and(|id| is_id(id)));
        let row = rows.find(|row| row.iter().any(|cell| same(cell, word)));
        row.into_iter().flatten().map(str::to_owned).collect()
    }

    fn node(
        &mut self,
        word: &str,
        fails: bool,
        all: &[Fact<'_>],
        workbench: &Workbench,
    ) -> Option<String> {
        if let Some(host) = self.row(word).iter().skip(1).find(|cell| *cell != "*") {
            return self.host(host, workbench);
        }
        if word == "self" || fails {
            return self.hosts.get(&word.to_ascii_lowercase()).cloned();
        }
        let small = word.to_ascii_lowercase();
        if is_placeholder(word) && MANAGERS.iter().any(|role| small.contains(role)) {
            return manager(workbench).map(|machine| machine.name.clone());
        }
        if is_id(word) || is_placeholder(word) {
            return all.iter().max_by_key(|node| node.order()).map(|node| node.name.clone());
        }
        self.host(word, workbench)
    }

    fn object(
        &mut self,
        word: &str,
        fails: bool,
        all: &[Fact<'_>],
        machine: &mut String,
    ) -> Option<String> {
        let row = self.row(word);
        let key = row.first().map_or(word, String::as_str);
        let known = self.objects.iter().find(|(theirs, _)| same(theirs, key)).map(|(_, id)| id);
        let found = match known.map(|id| (id, all.iter().find(|fact| fact.id == *id))) {
            Some((_, Some(found))) => found,
            // a second click on `rm` must not remove another object
            Some((id, None)) if !is_placeholder(word) => return id.get(..12).map(Into::into),
            _ if fails && row.is_empty() => return None,
            _ => self.likeliest(word, &row, all, machine)?,
        };
        self.objects.insert(key.to_owned(), found.id.clone());
        if let Some(node) = found.field("node").filter(|_| found.kind == Kind::Container) {
            *machine = node;
        }
        if word.contains(['_', '.']) && found.kind != Kind::Task {
            return Some(found.name.clone());
        }
        found.id.get(..12).map(Into::into)
    }

    /// The object with the row's name, else with its image, else the newest one.
    fn likeliest<'f, 'd>(
        &self,
        word: &str,
        row: &[String],
        all: &'f [Fact<'d>],
        machine: &str,
    ) -> Option<&'f Fact<'d>> {
        let drawn = |name: &str| is_drawn(name) && !self.given.iter().any(|given| given == name);
        let of_task = word.split('.').count() == 3;
        let listed = row.first().is_some_and(|id| same(id, word));
        if !(listed || of_task || drawn(word) || is_short_id(word) || is_placeholder(word)) {
            return None;
        }
        let cells = || row.iter().map(String::as_str).chain([word]);
        let named = |fact: &Fact<'_>, parts| {
            cells().any(|cell| cell.split('.').take(parts).eq(fact.name.split('.').take(parts)))
        };
        let image = |fact: &Fact<'_>| {
            let image = fact.field("image").unwrap_or_default();
            cells().any(|cell| cell.split(':').next() == image.split(':').next())
        };
        let stacked = |fact: &Fact<'_>| {
            let labels = fact.swarm_service().map(|view| &view.service.spec.annotations.labels);
            labels.is_some_and(|labels| labels.contains_key("com.docker.stack.namespace"))
        };
        let possible = all.iter().filter(|fact| {
            (!drawn(word) || drawn(&fact.name) && !stacked(fact))
                && (row.is_empty() || named(fact, 1) || image(fact))
        });
        possible.max_by_key(|fact| {
            let free = !self.objects.values().any(|id| *id == fact.id);
            let runs = fact.field("state").is_none_or(|state| state == "running");
            let here = fact.field("node").is_none_or(|node| node == machine);
            let exact = cells().any(|cell| cell == fact.name);
            let alike = drawn(&fact.name) == cells().any(drawn);
            // a page that shows no row speaks of the container that the learner ran
            let own = !fact.name.contains('.');
            let like = (exact, named(fact, 2), named(fact, 1), alike && !row.is_empty());
            (like, free, runs, own, here, fact.order())
        })
    }
}

/// A text with our containers for the author's task names, such as `web.2.ID` in a `ping`.
fn with_tasks(text: &str, containers: &[Fact<'_>]) -> String {
    replace(text, &mut |_, word| {
        let (task, _) = word.rsplit_once('.').filter(|(_, id)| is_id(id))?;
        let same = |fact: &&Fact<'_>| fact.name.rsplit_once('.').is_some_and(|it| it.0 == task);
        containers.iter().filter(same).max_by_key(|fact| fact.order()).map(|it| it.name.clone())
    })
}

/// Whether two words are equal, or one is the beginning of the other's id.
fn same(a: &str, b: &str) -> bool {
    a == b || is_id(a) && a.starts_with(b) || is_id(b) && b.starts_with(a)
}

/// `9q3` and `e71` are ids; `web2` is a name.
fn is_short_id(word: &str) -> bool {
    let figure = |c: char| c.is_ascii_digit();
    let plain = word.len() >= 3 && word.chars().all(|c| c.is_ascii_lowercase() || figure(c));
    let hex = word.chars().all(|c| c.is_ascii_hexdigit()) && word.matches(figure).count() > 1;
    is_id(word) || plain && (hex || word.trim_end_matches(figure).contains(figure))
}
