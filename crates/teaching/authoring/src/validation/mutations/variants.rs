//! Derives from a solution the ways in which one thing is different that the step's text names.

mod mixups;

use super::super::{Solved, typed, unseen};
use super::line::{
    commands, docker_words, flag_name, has_value, split_document, values, with_value,
};
use super::named::Text;
use super::{command, is_of_cluster, leader, verb, with_commands};
use lesson::Step;
use lesson::checks::condition::Kind;
use lesson::checks::facts::facts;
use lesson::player::Player;
use lesson::script::transcript::{Action, Entry, Verb};
use std::collections::BTreeSet;
use terminal::Workbench;

/// The time that Docker needs to remove a service, or to start one.
const PAUSE: Verb = Verb::Wait { ms: 20_000 };

/// Objects whose names a solution only refers to. Another name there just makes a command fail.
const NAMED: [Kind; 7] = [
    Kind::Service,
    Kind::Container,
    Kind::Network,
    Kind::Volume,
    Kind::Secret,
    Kind::Config,
    Kind::Stack,
];

/// What a variant does otherwise than the solution.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Change {
    /// An image, a number, a name or a word.
    Value { old: String, new: String },
    /// The commands are typed on another machine.
    Terminal { old: String, new: String },
    /// A flag, or a key of a file, is left out.
    Dropped(String),
    /// A flag is taken for a similar one.
    Sibling { old: String, new: String },
    /// The service is global, and has one task for each node in place of its replicas.
    Global { replicas: String },
    /// The health check is `true`, and lacks this word of the solution's.
    IdleProbe(String),
    /// A service is updated, although the text says to leave it alone.
    Touched(String),
    /// A service or a stack is removed and made anew. The service is one that then has a new id.
    Anew { name: String, service: String },
    /// The stack is changed, and its file is not.
    ByCommand { stack: String, machine: String, path: String },
}

impl Change {
    /// The word with which an author allows the change in a `free` line.
    pub(super) fn word(&self) -> &str {
        match self {
            Self::Value { old, .. } | Self::Terminal { old, .. } | Self::Sibling { old, .. } => old,
            Self::Dropped(word)
            | Self::IdleProbe(word)
            | Self::Touched(word)
            | Self::Global { replicas: word }
            | Self::Anew { name: word, .. } => word,
            Self::ByCommand { path, .. } => file_name(path),
        }
    }
}

/// A solution with one change.
pub(in crate::validation) struct Variant {
    pub(super) change: Change,
    /// The entry of the solution at which it is reported.
    pub(super) entry: Entry,
    pub(in crate::validation) entries: Vec<Entry>,
}

/// Derives the variants of one solution.
struct Deriver<'a> {
    workbench: &'a Workbench,
    player: &'a Player,
    solved: &'a Solved<'a>,
    solution: Vec<Entry>,
    text: Text,
    found: Vec<Variant>,
}

/// The variants of a solution, but for those that the step declares free.
pub(in crate::validation) fn of(
    step: &Step,
    workbench: &Workbench,
    player: &Player,
    solved: &Solved<'_>,
) -> Vec<Variant> {
    let text = Text::of(step, &|text| solved.run.player.fill(text, workbench));
    let solution = solved.way.entries.iter().map(unseen).collect();
    let mut deriver = Deriver { workbench, player, solved, solution, text, found: Vec::new() };
    let changes = solved.run.seen.changes.iter().filter_map(|at| solved.way.entries.get(*at));
    changes.clone().for_each(|entry| deriver.derive(entry));
    if !player.lesson().is_mystery {
        changes.for_each(|entry| deriver.mix_up(entry));
    }
    let mut changes = BTreeSet::new();
    let is_free = |change: &Change| step.check.free.iter().any(|word| word == change.word());
    let mut found = deriver.found;
    found.retain(|variant| !is_free(&variant.change) && changes.insert(variant.change.clone()));
    found
}

impl Deriver<'_> {
    fn derive(&mut self, entry: &Entry) {
        let Some((machine, line)) = command(entry) else { return };
        self.by_command(entry, machine, line);
        // A mystery's text does not say how the fix is to be made.
        if self.player.lesson().is_mystery {
            return;
        }
        self.other_images(entry, line);
        self.other_values(entry, line);
        self.other_terminal(entry, machine, line);
        self.dropped_flags(entry, machine, line);
        self.dropped_keys(entry, machine, line);
        self.made_anew(entry, line);
    }

    fn add(&mut self, change: Change, entry: &Entry, entries: Vec<Entry>) {
        self.found.push(Variant { change, entry: entry.clone(), entries });
    }

    fn replace_value(&mut self, entry: &Entry, old: &str, new: &str) {
        let entries = with_commands(&self.solution, &|_, line| with_value(line, old, new));
        self.add(Change::Value { old: old.to_owned(), new: new.to_owned() }, entry, entries);
    }

    /// The solution with another line in an entry's place.
    fn with_line(&self, entry: &Entry, machine: &str, line: &str) -> Vec<Entry> {
        let replaced =
            |own: &Entry| if own.place == entry.place { typed(machine, line) } else { own.clone() };
        self.solution.iter().map(replaced).collect()
    }

    /// The images that the solution leaves in use, as a line writes them.
    fn images(&self, line: &str) -> BTreeSet<String> {
        let users =
            [Kind::Service, Kind::Container].map(|kind| facts(kind, &self.solved.run.workbench));
        let images = users.iter().flatten().flatten().filter_map(|user| user.field("image"));
        let written = images.map(|image| match has_value(line, &image) {
            true => image,
            false => image.trim_end_matches(":latest").to_owned(),
        });
        written
            .filter(|image| has_value(line, image) && !line.contains(&format!("{image}:")))
            .collect()
    }

    fn other_images(&mut self, entry: &Entry, line: &str) {
        for image in self.images(line) {
            let (repository, tag) = image.rsplit_once(':').unwrap_or((&image, ""));
            if self.text.names(repository, line) {
                self.replace_value(entry, &image, other_image(repository));
            }
            if let Some(other) = other_tag(tag).filter(|_| self.text.names(tag, line)) {
                self.replace_value(entry, &image, &format!("{repository}:{other}"));
            }
        }
    }

    fn other_values(&mut self, entry: &Entry, line: &str) {
        let mut fixed = self.images(line);
        fixed.extend(fixed.clone().iter().flat_map(|image| values(image)).map(str::to_owned));
        fixed.extend(
            NAMED
                .iter()
                .flat_map(|kind| facts(*kind, self.workbench))
                .flatten()
                .map(|fact| fact.name),
        );
        fixed.extend(["for", "until", "while", "done"].map(str::to_owned));
        for simple in commands(line) {
            let words = Vec::from_iter(simple.words.iter().map(String::as_str));
            let is_docker = simple.program() == "docker";
            let name = docker::command_name(&words[1..]).filter(|_| is_docker).unwrap_or("");
            fixed.extend(name.split(' ').chain([simple.program()]).map(str::to_owned));
        }
        for value in values(line) {
            let is_reference = line.contains(&format!("{{{value}"));
            if !value.starts_with('-')
                && !is_reference
                && !fixed.contains(value)
                && self.text.names(value, line)
            {
                // One more than a minimum is no mistake.
                let step = if self.text.is_minimum(value) { -1 } else { 1 };
                let other = self.other_machine(value).or_else(|| other_number(value, step));
                self.replace_value(entry, value, &other.unwrap_or_else(|| misspelt(value)));
            }
        }
    }

    /// A machine that is as like this one as may be, and that the solution leaves alone.
    fn other_machine(&self, name: &str) -> Option<String> {
        let own = self.workbench.view().machine(name)?;
        let is_used = |name: &str| {
            let mut typed = self.solution.iter().filter_map(command);
            typed.any(|(machine, line)| machine == name || has_value(line, name))
        };
        let others = self.workbench.view().machines.iter().filter(|other| other.name != name);
        let nearest = others.min_by_key(|other| {
            (other.powered != own.powered, other.role != own.role, is_used(&other.name))
        })?;
        Some(nearest.name.clone())
    }

    fn other_terminal(&mut self, entry: &Entry, old: &str, line: &str) {
        let is_fault = commands(line).iter().any(|simple| terminal::is_fault(&simple.words));
        if is_fault || is_of_cluster(line) || !self.text.has(old) {
            return;
        }
        let Some(new) = self.other_machine(old) else { return };
        let mut entries = self.solution.clone();
        for entry in &mut entries {
            if let Action::Command { machine, text } = &mut entry.action
                && machine == old
                && !is_of_cluster(text)
            {
                machine.clone_from(&new);
            }
        }
        self.add(Change::Terminal { old: old.to_owned(), new }, entry, entries);
    }

    fn dropped_flags(&mut self, entry: &Entry, machine: &str, line: &str) {
        for simple in commands(line) {
            for (flag, value, words) in without_each_flag(&simple.words) {
                let is_named = self.text.has(&flag)
                    || !value.is_empty() && values(&value).all(|part| self.text.names(part, line));
                if is_named {
                    let entries = self.with_line(entry, machine, &simple.replaced(line, &words));
                    self.add(Change::Dropped(flag), entry, entries);
                }
            }
        }
    }

    fn dropped_keys(&mut self, entry: &Entry, machine: &str, line: &str) {
        let (head, document) = split_document(line);
        let rows = Vec::from_iter(document.lines());
        for (at, row) in rows.iter().enumerate() {
            let Some((key, value)) = row.trim().split_once(':') else { continue };
            let value = value.trim_matches([' ', '"', '[', ']']);
            let is_key = values(key).eq([key]);
            if !is_key || !self.text.names(key, line) && !self.text.names(value, line) {
                continue;
            }
            let inner = rows[at + 1..].iter().take_while(|below| indent(below) > indent(row));
            let rest = [&[head], &rows[..at], &rows[at + 1 + inner.count()..]].concat();
            let entries = self.with_line(entry, machine, &rest.join("\n"));
            self.add(Change::Dropped(key.to_owned()), entry, entries);
        }
    }

    /// The commands of the setup and of the earlier solutions that made and changed a service.
    fn history_of(&self, service: &str) -> Vec<Entry> {
        let lesson = self.player.lesson();
        let earlier = lesson.steps.iter().take(self.player.current());
        let past =
            [&lesson.setup].into_iter().chain(earlier.filter_map(|step| step.solutions.first()));
        let mut history = Vec::new();
        for (_, line) in past.flat_map(|way| &way.entries).filter_map(command) {
            for simple in
                commands(line).iter().filter(|simple| has_value(&simple.words.join(" "), service))
            {
                let name = docker::parts(&simple.words).map_or("", |parts| parts.command);
                if matches!(name, "service create" | "service update" | "service scale") {
                    let again =
                        [&simple.words[..3], &["-d".to_owned()], &simple.words[3..]].concat();
                    history.push(typed(leader(self.workbench), &again.join(" ")));
                }
            }
        }
        history
    }

    fn made_anew(&mut self, entry: &Entry, line: &str) {
        let services = facts(Kind::Service, self.workbench).unwrap_or_default();
        for parts in commands(line).iter().filter_map(|simple| docker::parts(&simple.words)) {
            let Some(name) = parts.args.first().and_then(|word| word.split('=').next()) else {
                continue;
            };
            let (noun, history, service) = match parts.command {
                "service update" | "service scale" | "service rollback" => {
                    ("service", self.history_of(name), services.iter().find(|own| own.name == name))
                }
                "stack deploy" => {
                    let prefix = format!("{name}_");
                    ("stack", Vec::new(), services.iter().find(|own| own.name.starts_with(&prefix)))
                }
                _ => continue,
            };
            let Some(service) = service.filter(|_| self.text.has(name)) else { continue };
            let removal = typed(leader(self.workbench), &format!("docker {noun} rm {name}"));
            let pause = vec![verb(PAUSE)];
            let entries =
                [vec![removal], pause.clone(), history, pause, self.solution.clone()].concat();
            let change = Change::Anew { name: name.to_owned(), service: service.name.clone() };
            self.add(change, entry, entries);
        }
    }

    /// A file of a machine that has this name, and that the solution has edited.
    fn edited_file(&self, machine: &str, name: &str) -> Option<String> {
        let [before, after] = [self.workbench, &self.solved.run.workbench].map(|workbench| {
            workbench.lab().machine(machine).and_then(|machine| workbench.lab().files(machine))
        });
        let (before, after) = before.zip(after)?;
        let paths = before.walk("/root").into_iter().map(|(below, _)| format!("/root{below}"));
        paths
            .filter(|path| file_name(path) == name)
            .find(|path| before.read(path).ok() != after.read(path).ok())
    }

    /// Every change that a file can make can be made by command too. A copy of the file stands for
    /// those commands, after a deploy of the untouched file.
    fn by_command(&mut self, entry: &Entry, machine: &str, line: &str) {
        for parts in commands(line).iter().filter_map(|simple| docker::parts(&simple.words)) {
            let file = parts.flags.iter().find(|flag| flag.long == "compose-file");
            let Some(name) = file.and_then(|flag| flag.value.as_deref()).map(file_name) else {
                continue;
            };
            let Some((path, stack)) = self.edited_file(machine, name).zip(parts.args.first())
            else {
                continue;
            };
            let copy = format!("copy-{name}");
            let begin = format!(
                "docker stack deploy -c {path} {stack}; cp {path} {}",
                with_value(&path, name, &copy)
            );
            let mut entries = vec![typed(machine, &begin)];
            entries.extend(with_commands(&self.solution, &|_, line| with_value(line, name, &copy)));
            self.add(
                Change::ByCommand { stack: stack.clone(), machine: machine.to_owned(), path },
                entry,
                entries,
            );
        }
    }
}

/// For each flag of a command: its name, its value, and the command's words without it.
fn without_each_flag(words: &[String]) -> Vec<(String, String, Vec<String>)> {
    let mut all = Vec::new();
    let Some(parts) = docker::parts(words) else {
        for (at, flag) in words.iter().enumerate().filter(|(_, word)| word.starts_with('-')) {
            all.push((flag.clone(), String::new(), [&words[..at], &words[at + 1..]].concat()));
        }
        return all;
    };
    for at in 0..parts.flags.len() {
        let mut fewer = parts.clone();
        let flag = fewer.flags.remove(at);
        all.push((flag_name(&flag), flag.value.unwrap_or_default(), docker_words(&fewer)));
    }
    all
}

fn file_name(path: &str) -> &str {
    path.rsplit('/').next().unwrap_or(path)
}

fn indent(row: &str) -> usize {
    row.len() - row.trim_start().len()
}

/// An image that can mostly stand in for this one.
fn other_image(repository: &str) -> &'static str {
    match repository {
        "alpine" | "ubuntu" | "debian" => "busybox",
        "busybox" => "alpine",
        "redis" => "valkey/valkey",
        "mysql" => "mariadb",
        "nginx" => "httpd",
        _ => "nginx",
    }
}

/// The version before a tag's last number, or the one after a first version.
fn other_tag(tag: &str) -> Option<String> {
    let end = tag.rfind(|sign: char| sign.is_ascii_digit())? + 1;
    let stem = tag[..end].trim_end_matches(|sign: char| sign.is_ascii_digit());
    let number: u32 = tag[stem.len()..end].parse().ok()?;
    let other = if number > 1 { number - 1 } else { number + 1 };
    Some(format!("{stem}{other}{}", &tag[end..]))
}

/// The number that is so much larger, with the same unit.
pub(super) fn other_number(value: &str, step: i64) -> Option<String> {
    let unit = value.trim_start_matches(|sign: char| sign.is_ascii_digit());
    let number: u32 = value.strip_suffix(unit)?.parse().ok()?;
    unit.chars().all(char::is_alphabetic).then(|| format!("{}{unit}", i64::from(number) + step))
}

/// A word with another last letter.
fn misspelt(word: &str) -> String {
    let mut other = word.to_owned();
    let last = if other.pop() == Some('x') { 'y' } else { 'x' };
    other.push(last);
    other
}
