//! One run of a package manager: its words, its output, and the list of what is installed.
//!
//! The list is a file of the container, so builds and commits keep it. A line holds a package's
//! name, the package that pulled it in (or `-`), and its files.

use super::table::{self, Family, Package};
use crate::Step;
use crate::program::write;
use api::{Complaint, Timestamp};
use os::FileTree;
use os::files::{Entry, Node};
use os::getopt::Args;

/// Words of one command. Each is looked for in the whole table.
pub(super) const MAX_WORDS: usize = 500;

/// The reason why a run ends early.
pub(super) enum Stop {
    Status(i32),
    /// It has asked a question. With the answer it runs again from its start.
    Asks,
}

pub(super) type Done = Result<(), Stop>;

/// A package in the list.
#[derive(Clone, Default)]
pub(super) struct Installed {
    pub(super) name: String,
    /// The package that pulled it in; empty if a person asked for it.
    pub(super) by: String,
    files: Vec<String>,
}

pub(super) struct Job<'a> {
    pub(super) program: &'a str,
    pub(super) family: Family,
    pub(super) files: &'a mut FileTree,
    pub(super) now: Timestamp,
    pub(super) root: bool,
    pub(super) tty: bool,
    /// The Docker of the machine that it runs on. A container has none.
    pub(super) docker: Option<api::Release>,
    /// The answer to its question.
    pub(super) answer: Option<bool>,
    /// Its options, and its other words.
    pub(super) options: &'a Args,
    pub(super) words: Vec<&'a str>,
    pub(super) steps: Vec<Step>,
}

impl<'a> Job<'a> {
    pub(super) fn has(&self, option: &str) -> bool {
        self.options.has(option)
    }

    /// Its first option as it was typed; empty if there is none.
    pub(super) fn first_option(&self) -> &'a str {
        self.options.given.first().map_or("", |it| &it.word)
    }

    /// Takes the first word.
    pub(super) fn verb(&mut self) -> &'a str {
        if self.words.is_empty() { "" } else { self.words.remove(0) }
    }

    pub(super) fn say(&mut self, line: impl AsRef<str>) {
        self.steps.push(Step::Out([line.as_ref(), "\n"].concat().into_bytes()));
    }

    pub(super) fn warn(&mut self, line: impl Into<Complaint>) {
        self.steps.extend(Step::complaining(line.into()));
    }

    pub(super) fn fail(&mut self, status: i32, line: impl Into<Complaint>) -> Done {
        self.warn(line);
        Err(Stop::Status(status))
    }

    pub(super) fn not_modelled(&mut self, what: &str) -> Done {
        self.fail(1, api::not_modelled(format!("{} {what}", self.program)))
    }

    /// Asks whether to go on. The second run drops what the first has printed.
    pub(super) fn confirm(&mut self, question: &str, refusal: &str) -> Done {
        let Some(yes) = self.answer else {
            self.steps.push(Step::Out(question.into()));
            return Err(Stop::Asks);
        };
        self.steps.clear();
        if !yes {
            self.say(refusal);
        }
        if yes { Ok(()) } else { Err(Stop::Status(1)) }
    }

    /// The number and the text of the error that a write gets.
    pub(super) const fn barrier(&self) -> Option<(u8, &'static str)> {
        match (self.files.is_read_only(), self.root) {
            (true, _) => Some((30, "Read-only file system")),
            (_, false) => Some((13, "Permission denied")),
            _ => None,
        }
    }

    pub(super) fn text(&self, path: &str) -> String {
        String::from_utf8_lossy(&self.files.read(path).unwrap_or_default()).into_owned()
    }

    /// A value of `/etc/os-release`.
    pub(super) fn release(&self, key: &str) -> String {
        let text = self.text("/etc/os-release");
        let value = text.lines().find_map(|line| line.strip_prefix(key)?.strip_prefix('='));
        value.unwrap_or_default().trim_matches('"').to_owned()
    }

    fn added(&self) -> Vec<Installed> {
        added_to(self.files, self.family)
    }

    fn keep(&mut self, list: &[Installed]) {
        let line = |it: &Installed| {
            let by = if it.by.is_empty() { "-" } else { &it.by };
            format!("{} {by} {}", it.name, it.files.join(" ")).trim_end().to_owned() + "\n"
        };
        let file = list_file(self.family);
        write(self.files, file, &list.iter().map(line).collect::<String>());
    }

    /// The names of all installed packages, in order.
    pub(super) fn installed(&self) -> Vec<String> {
        let base = table::base(self.family).map(str::to_owned);
        let all = base.chain(self.added().into_iter().map(|it| it.name));
        all.collect::<std::collections::BTreeSet<_>>().into_iter().collect()
    }

    /// The package that a word names: `curl`, `curl=8.5.0-r0`, `curl:amd64`, `curl@edge`.
    pub(super) fn find(&self, word: &str) -> Option<Package> {
        Package::find(bare(word), Some(self.family))
    }

    /// A package's version as its distribution writes it.
    pub(super) fn version(&self, name: &str) -> String {
        let ending = if self.family == Family::Apk { "r0" } else { "1" };
        let version = match (self.docker, name) {
            (Some(release), "docker" | "docker.io" | "docker-ce") => Some(release.engine().into()),
            (Some(release), "docker-ce-cli") => Some(release.client().into()),
            _ => self.find(name).map(|it| it.version()),
        };
        version.map_or_else(|| "0".to_owned(), |it| format!("{it}-{ending}"))
    }

    pub(super) fn kilobytes(&self, names: &[String]) -> u64 {
        names.iter().filter_map(|name| self.find(name)).map(|it| it.kilobytes()).sum()
    }

    /// The words that name no package.
    pub(super) fn unknown(&self) -> Vec<&'a str> {
        self.words.iter().copied().filter(|word| self.find(word).is_none()).collect()
    }

    /// The packages that its words make necessary, each behind those it needs. `by` holds them.
    pub(super) fn plan(&self, by: &str) -> Vec<Installed> {
        let (mut seen, mut plan) = (self.installed(), Vec::new());
        for package in self.words.iter().filter_map(|word| self.find(word)) {
            self.visit(package, by, &mut seen, &mut plan);
        }
        for it in plan.iter_mut().filter(|it| self.is_named(&it.name)) {
            by.clone_into(&mut it.by);
        }
        plan
    }

    fn visit(&self, package: Package, by: &str, seen: &mut Vec<String>, plan: &mut Vec<Installed>) {
        if !seen.contains(&package.name) {
            seen.push(package.name.clone());
            package.needs(self.family).for_each(|it| self.visit(it, &package.name, seen, plan));
            plan.push(Installed { name: package.name, by: by.to_owned(), files: Vec::new() });
        }
    }

    pub(super) fn is_named(&self, name: &str) -> bool {
        self.words.iter().any(|word| bare(word) == name)
    }

    /// Installs the packages of a plan. A file that is there stays: the Python of an image is not
    /// replaced by its distribution's.
    pub(super) fn install(&mut self, plan: Vec<Installed>, by: &str) {
        let mut list = self.added();
        for it in list.iter_mut().filter(|it| by.is_empty() && self.is_named(&it.name)) {
            it.by.clear();
        }
        for mut it in plan {
            let mut after = self.files.clone();
            if self.find(&it.name).is_some_and(|package| !package.unpack(&mut after)) {
                let instead = api::note!("note.lang.not-run");
                self.warn(api::not_modelled_but(&it.name, instead));
            }
            if let Ok(root) = after.get("/") {
                self.merge("", &root, &mut it.files);
            }
            list.push(it);
        }
        self.keep(&list);
    }

    /// Copies what is new below `entry`, and notes the files.
    fn merge(&mut self, path: &str, entry: &Entry, new: &mut Vec<String>) {
        match &entry.node {
            Node::Dir(entries) if self.files.get(path).ok().as_ref() != Some(entry) => {
                let _made = self.files.mkdir_all(path, self.now);
                for (name, entry) in entries.iter() {
                    self.merge(&format!("{path}/{name}"), entry, new);
                }
            }
            Node::File(_) if !self.files.exists(path) => {
                let _put = self.files.put(path, entry.clone(), self.now);
                new.push(path.to_owned());
            }
            Node::Dir(_) | Node::File(_) => {}
        }
    }

    /// The added packages that its words name, and with `orphans` those that nothing holds then.
    pub(super) fn doomed(&self, orphans: bool) -> Vec<String> {
        let mut stays = self.added();
        let mut doomed: Vec<String> = Vec::new();
        while let Some(at) = stays.iter().position(|it| {
            let alone = || !it.by.is_empty() && stays.iter().all(|other| other.name != it.by);
            self.is_named(&it.name) || orphans && alone()
        }) {
            doomed.push(stays.remove(at).name);
        }
        doomed
    }

    pub(super) fn remove(&mut self, names: &[String]) {
        let mut list = self.added();
        for path in list.iter().filter(|it| names.contains(&it.name)).flat_map(|it| &it.files) {
            let _removed = self.files.remove_file(path, self.now);
        }
        list.retain(|it| !names.contains(&it.name));
        self.keep(&list);
    }
}

impl Installed {
    /// A package without files, which holds others (`apk add --virtual`).
    pub(super) fn holder(name: &str) -> Self {
        Self { name: name.to_owned(), ..Self::default() }
    }
}

/// The names of a plan.
pub(super) fn names(plan: &[Installed]) -> Vec<String> {
    plan.iter().map(|it| it.name.clone()).collect()
}

/// A package's name without the version, platform or repository behind it.
pub(super) fn bare(word: &str) -> &str {
    word.split(['=', '<', '>', '~', '@', ':']).next().unwrap_or_default()
}

const fn list_file(family: Family) -> &'static str {
    match family {
        Family::Apk => "/lib/apk/db/installed",
        Family::Apt => "/var/lib/dpkg/status",
        Family::Dnf => "/var/lib/rpm/Packages",
    }
}

/// The packages that were added to the distribution's own.
pub(super) fn added_to(files: &FileTree, family: Family) -> Vec<Installed> {
    let read = |line: &str| {
        let mut words = line.split(' ').map(str::to_owned);
        let (name, by) = (words.next()?, words.next().filter(|by| by != "-"));
        Some(Installed { name, by: by.unwrap_or_default(), files: words.collect() })
    };
    let list = files.read(list_file(family)).unwrap_or_default();
    String::from_utf8_lossy(&list).lines().take(4 * MAX_WORDS).filter_map(read).collect()
}
