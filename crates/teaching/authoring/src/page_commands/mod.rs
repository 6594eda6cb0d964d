//! Translates a command of a course page for this lab, whose machines, addresses, tokens, ids and
//! generated names differ from the author's. The importer and the embedded lab both use it.

pub(crate) mod inputs;
mod objects;
pub(crate) mod programs;
mod swarm;
pub(crate) mod words;

use api::NodeRole;
use lab::MachineView;
use lesson::checks::condition::Kind;
use lesson::checks::facts::facts;
use serde::Deserialize;
use std::collections::BTreeMap;
use terminal::sh::quote;
use terminal::{Workbench, absolute};
use words::{docker, is_address};

/// A command as a course page has it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(default)]
pub struct Quoted {
    /// The host in its prompt; empty without one.
    pub machine: String,
    /// The lines to type.
    pub run: String,
    /// The output that the page shows.
    pub shows: String,
    /// The text of the comments above it and beside it, a line each.
    pub comments: String,
    /// The page's prose holds that output too.
    pub is_output_in_prose: bool,
    /// The compose file that the page shows for it.
    pub compose: String,
    /// Table rows further up in the page: a learner may skip the commands that print them.
    pub above: String,
}

impl Quoted {
    /// Whether the page shows that the command is refused.
    pub(crate) fn fails(&self) -> bool {
        let signs =
            ["error", "docker: ", "curl: (", "invalid ", "unknown ", "no such ", "\"docker"];
        self.shows.lines().take(3).any(|line| {
            let line = line.trim().to_ascii_lowercase();
            signs.iter().any(|sign| line.starts_with(sign))
        })
    }

    /// Whether the command is meant for a machine, and not for a shell inside of a container.
    #[must_use]
    pub fn needs_host(&self) -> bool {
        docker(&self.run).is_some() || !(self.machine.is_empty() || words::is_id(&self.machine))
    }
}

/// A line to type: its machine and its text.
pub type Typed = (String, String);

/// Maps the author's hosts, addresses and ids to ours, learning them command by command.
#[derive(Clone, Debug, Default)]
pub struct Translator {
    /// The author's host names, in small letters, with our machine for each.
    hosts: BTreeMap<String, String>,
    /// The author's addresses with ours.
    addresses: BTreeMap<String, String>,
    /// The author's ids and drawn names with the ids of our objects.
    objects: BTreeMap<String, String>,
    /// The lines of all outputs that the page has shown.
    shown: Vec<String>,
    /// Words of commands that create something: a name among them was not drawn.
    given: Vec<String>,
    /// The compose files that were written, by name.
    written: BTreeMap<String, String>,
    /// The last `join-token` asked for a manager's token.
    manager_next: bool,
    /// The page has commands of its own to join and to leave.
    joins: bool,
    /// The prose says that the next command fails, so nothing may prepare or correct it.
    expects_failure: bool,
}

impl Translator {
    /// The lines that do here what `quoted` did for its author. The last one is the command itself;
    /// those before it prepare what the page takes for granted. `open` is the machine for a command
    /// that names none.
    pub fn translate(&mut self, quoted: &Quoted, open: &str, workbench: &Workbench) -> Vec<Typed> {
        self.show(&quoted.above);
        let mut quoted = quoted.clone();
        if let Some((host, run)) = words::remote(&quoted.run).filter(|(_, run)| !run.is_empty()) {
            (quoted.machine, quoted.run) = (host, run);
        }
        let mut machine = self.place(&quoted, open, workbench);
        let mut lines = Vec::new();
        // the text of a here-document stays as it is
        let (head, body) = quoted.run.split_at(quoted.run.find("<<").unwrap_or(quoted.run.len()));
        let text = match docker(head) {
            Some(("swarm", "init")) => self.init(&quoted, &machine, workbench, &mut lines),
            Some(("swarm", "join")) => self.join(&quoted, &mut machine, workbench, &mut lines),
            Some(_) | None => {
                let head = &words::named(head);
                self.note(head);
                let origin = machine.clone();
                let text =
                    self.with_objects(head, self.is_refused(&quoted), &mut machine, workbench);
                let text = self.with_hosts(&text, &machine, workbench) + body;
                lines.extend(transfers(&text, &origin, &machine, workbench));
                lines.extend(self.missing_nodes(&text, &quoted.shows, workbench));
                lines.extend(self.compose(&quoted, &machine, workbench));
                text
            }
        };
        self.read(&quoted.shows, &machine, workbench);
        self.expects_failure = false;
        lines.push((machine, text));
        lines
    }

    /// The same translator, for a next command that is meant to fail.
    pub(crate) fn expecting_failure(&self) -> Self {
        Self { expects_failure: true, ..self.clone() }
    }

    fn is_refused(&self, quoted: &Quoted) -> bool {
        self.expects_failure || quoted.fails()
    }

    /// Learns the rows of an output whose command does not run here.
    pub(crate) fn show(&mut self, output: &str) {
        self.shown.extend(output.lines().map(str::to_owned));
    }

    /// The author's host names that are known so far.
    pub(crate) fn hosts(&self) -> impl Iterator<Item = &String> {
        self.hosts.keys()
    }

    /// The command has ended with `screen`: an id that both outputs print alone is one object.
    pub fn ended(&mut self, quoted: &Quoted, screen: &str) {
        let id = |text: &str| text.lines().map(str::trim).find(|l| words::is_id(l)).map(Into::into);
        if matches!(docker(&quoted.run), Some((_, "create" | "run"))) {
            self.objects.extend(id(&quoted.shows).zip(id(screen)));
        }
    }

    fn note(&mut self, command: &str) {
        match docker(command) {
            Some((_, "create" | "run")) => {
                self.given.extend(command.split([' ', '=', '\n']).map(str::to_owned));
            }
            Some(("swarm", "join-token")) => {
                self.manager_next = words::split(command).contains(&"manager")
            }
            Some(("swarm", "leave")) => self.joins = true,
            Some(_) | None => {}
        }
    }

    fn read(&mut self, shows: &str, machine: &str, workbench: &Workbench) {
        self.show(shows);
        let theirs = shows.split_whitespace().find_map(|word| word.strip_suffix(":2377"));
        if let Some((theirs, ours)) = theirs.zip(workbench.view().machine(machine)) {
            self.addresses.entry(theirs.to_owned()).or_insert_with(|| ours.ip.clone());
        }
    }

    /// The machine of the prompt; without one, a manager for what only managers do.
    pub(crate) fn place(&mut self, quoted: &Quoted, open: &str, workbench: &Workbench) -> String {
        let manages = words::needs_manager(&quoted.run) && !self.is_refused(quoted);
        let host = quoted.machine.to_ascii_lowercase();
        let foreign = manages && !host.is_empty() && workbench.view().machine(&host).is_none();
        // a new host that does a manager's work is a manager
        if let Some(manager) = manager(workbench).filter(|_| foreign && !host.contains("work")) {
            self.hosts.entry(host).or_insert_with(|| manager.name.clone());
        }
        if let Some(machine) = self.host(&quoted.machine, workbench) {
            return machine;
        }
        let able = workbench.view().machine(open).is_none_or(|m| m.role == Some(NodeRole::Manager));
        let other = manager(workbench).filter(|_| manages && !able);
        other.map_or(open, |machine| &machine.name).to_owned()
    }

    /// Our machine for a host of the author: the one of its name, of its number, or a free one.
    pub(crate) fn host(&mut self, name: &str, workbench: &Workbench) -> Option<String> {
        // `node01.example.org` is the host `node01`.
        let name = name.split('.').next().filter(|_| !is_address(name)).unwrap_or(name);
        let name = name.to_ascii_lowercase();
        if name.is_empty() || words::is_id(&name) {
            return None;
        }
        if let Some(known) = self.hosts.get(&name) {
            return Some(known.clone());
        }
        let view = workbench.view();
        let free = |machine: &&support::Rc<lab::MachineView>| {
            !self.hosts.values().any(|it| *it == machine.name)
        };
        let same = view.machines.iter().find(|machine| machine.name == name);
        let ours = same
            .or_else(|| view.numbered_like(&name).filter(free))
            .or_else(|| view.machines_like(&name).iter().find(free));
        let ours = ours?.name.clone();
        self.hosts.insert(name, ours.clone());
        Some(ours)
    }

    /// Replaces addresses, and host names where a machine is meant: `ubuntu` is an image too.
    fn with_hosts(&self, text: &str, machine: &str, workbench: &Workbench) -> String {
        let commands = programs::commands(text);
        let program = commands.first().map_or("", |command| command.program());
        let asks = matches!(program, "curl" | "wget");
        let reaches = asks || matches!(program, "ping" | "ssh" | "nc");
        words::replace(text, &mut |before, word| {
            let ours = workbench.view().machines.iter().any(|m| m.ip == word || m.name == word);
            if ours || before.is_empty() {
                return None;
            }
            if asks
                && before.ends_with([' ', '/'])
                && word.split(['_', '-']).any(|part| part == "IP")
            {
                return workbench.view().machine(machine).map(|m| m.ip.clone());
            }
            if is_address(word) {
                let here =
                    workbench.view().machine(machine).filter(|_| asks && words::is_lan(word));
                return self.addresses.get(word).or(here.map(|m| &m.ip)).cloned();
            }
            let key = before.trim_end_matches([' ', '=', '!']);
            let meant = reaches || key.ends_with("node.hostname") || before.ends_with("node=");
            self.hosts.get(&word.to_ascii_lowercase()).filter(|_| meant).cloned()
        })
    }

    /// Writes the page's compose file, unless the machine has one that somebody else wrote.
    fn compose(&mut self, quoted: &Quoted, machine: &str, workbench: &Workbench) -> Option<Typed> {
        let name = &words::compose_file(&quoted.run).filter(|_| !quoted.compose.is_empty())?;
        let end = format!("/{}", name.trim_start_matches(['.', '/', '~']));
        let files = facts(Kind::File, workbench)?;
        let there = files.iter().any(|f| f.id.starts_with(machine) && f.name.ends_with(&end));
        if there && self.written.get(name).is_none_or(|text| *text == quoted.compose) {
            return None;
        }
        self.written.insert(name.to_owned(), quoted.compose.clone());
        Some((machine.to_owned(), words::writing(name, &quoted.compose)))
    }
}

/// The commands that copy a line's files to the machine to which the line has moved.
fn transfers(line: &str, from: &str, to: &str, workbench: &Workbench) -> Vec<Typed> {
    let mut lines = Vec::new();
    let (Some(here), there) =
        (workbench.directory(from), workbench.directory(to).unwrap_or("/root"))
    else {
        return lines;
    };
    for input in inputs::inputs(line).into_iter().filter(|_| from != to) {
        let target = absolute(there, &input.path);
        // Each machine keeps its own `/etc/hosts` and the like.
        let is_own = input.path.starts_with('/') && has_file(workbench, to, &target);
        if is_own || !has_file(workbench, from, &absolute(here, &input.path)) {
            continue;
        }
        let folder = absolute(&target, "..");
        if !has_file(workbench, to, &folder) {
            lines.push((from.to_owned(), format!("ssh {to} mkdir -p {}", quote(&folder))));
        }
        let source = quote(input.path.trim_end_matches("/.").trim_end_matches('/'));
        lines.push((from.to_owned(), format!("scp -r {source} {to}:{}", quote(&folder))));
    }
    lines
}

/// Whether a machine has a file or a folder at this absolute path.
pub(crate) fn has_file(workbench: &Workbench, machine: &str, path: &str) -> bool {
    let disk = workbench.lab().machine(machine).and_then(|machine| workbench.lab().files(machine));
    disk.is_some_and(|disk| disk.exists(path))
}

fn manager(workbench: &Workbench) -> Option<&MachineView> {
    let mut all = workbench.view().machines.iter().map(AsRef::<MachineView>::as_ref);
    all.find(|m| m.role == Some(NodeRole::Manager) && m.powered && m.daemon)
}
