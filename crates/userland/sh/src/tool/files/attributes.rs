//! Tools that give a file its place, mode and owner: `install`, `ln`, `chmod`, `chown`.
//!
//! **Left out:** links. `ln` makes a copy, or an empty file where the target is missing; at a
//! terminal it says so.

use super::{Job, merge, new_mode};
use os::files::{Entry, Errno, absolute};
use os::getopt::Args;
use os::options;

impl Job<'_> {
    pub(super) fn ln(&mut self, words: &[String]) {
        let options = options! {
            "-s" "--symbolic", "-f" "--force", "-n" "--no-dereference",
            "-T" "--no-target-directory", "-r" "--relative", "-v" "--verbose",
        };
        let mut args = Args::new(words, options);
        if self.refuse(&args) {
            return;
        }
        if args.rest.len() == 1 {
            args.rest.push(".".into());
        }
        let Some((sources, target)) = self.sources_and_target(&args) else { return };
        let symbolic = args.has("-s");
        for source in sources {
            // `-n` replaces a link to a directory, which is a directory here
            let itself = args.has("-T") || args.has("-n") && !target.ends_with(['/', '.']);
            let to = if itself { self.path(&target) } else { self.destination(&source, &target) };
            let beside = symbolic && !args.has("-r");
            let from =
                if beside { absolute(&absolute(&to, ".."), &source) } else { self.path(&source) };
            let entry = match self.tree.get(&from) {
                Ok(entry) => entry,
                Err(_) if symbolic => Entry::file(Vec::new(), self.now),
                Err(error) => return self.error(format!("failed to access '{source}': {error}")),
            };
            let done = if from == to || self.tree.exists(&to) && !args.has("-f") {
                Err(Errno::Exist)
            } else if to.starts_with(&format!("{}/", from.trim_end_matches('/'))) {
                Err(Errno::Inval)
            } else {
                merge(self.tree, entry, &to, false, self.now)
            };
            if let Err(error) = done {
                let kind = if symbolic { "symbolic" } else { "hard" };
                return self.error(format!("failed to create {kind} link '{target}': {error}"));
            }
            self.changed = true;
        }
        if self.columns.is_some() {
            self.complain(api::not_modelled_but("ln", api::note!("note.sh.copied")));
        }
    }

    pub(super) fn install(&mut self, words: &[String]) {
        let options = options! {
            "-m" "--mode": Value, "-o" "--owner": Value, "-g" "--group": Value,
            "-t" "--target-directory": Value, "-d" "--directory", "-v" "--verbose", "-D", "-c",
            "-p", "-s", "-T",
        };
        let mut args = Args::new(words, options);
        if self.refuse(&args) {
            return;
        }

        let whose = ["-o", "-g"].map(|option| args.value(option).unwrap_or_default()).join(":");
        let own = self.tree.user().map_or((0, 0), os::users::User::ids);
        let Some(owner) = self.owner(&whose, own) else { return };
        let Some(mode) = new_mode(0, args.value("-m").unwrap_or("755")) else {
            return self.error(format!("invalid mode '{}'", args.value("-m").unwrap_or_default()));
        };
        let folder = args.value("-t").map(|dir| format!("{dir}/"));
        args.rest.extend(folder);
        let (dirs, parents) = (args.has("-d"), args.has("-D"));
        let (sources, target) = match args.rest.split_last() {
            Some(_) if dirs => (args.rest.as_slice(), ""),
            Some((target, sources @ [_, ..])) => (sources, target.as_str()),
            _ => return self.missing("missing file operand"),
        };
        for source in sources {
            let mut to = self.path(if dirs { source } else { target });
            let done = if dirs {
                self.tree.mkdir_all(&to, self.now)
            } else {
                let bytes = match self.input(source) {
                    Ok(bytes) => bytes,
                    Err(error) => return self.error(format!("cannot stat '{source}': {error}")),
                };
                let dir = if target.ends_with('/') { to } else { absolute(&to, "..") };
                let made = if parents { self.tree.mkdir_all(&dir, self.now) } else { Ok(()) };
                to = self.destination(source, target);
                made.and_then(|()| self.output(&to, bytes))
            };
            let done = done.and_then(|()| self.tree.set_mode(&to, mode, self.now));
            match done.and_then(|()| self.tree.set_owner(&to, owner, self.now)) {
                Ok(()) => self.changed = true,
                Err(error) => self.error(format!("cannot create '{to}': {error}")),
            }
        }
    }

    /// `user:group` as numbers; what is left out stays as it is.
    fn owner(&mut self, whose: &str, old: (u32, u32)) -> Option<(u32, u32)> {
        let (user, group) = whose.split_once([':', '.']).unwrap_or((whose, ""));
        // `deploy:` means that user's own group.
        let account = os::users::Account::find(self.tree, user)
            .filter(|_| whose.ends_with(':') && self.name == "chown");
        let old = (old.0, account.map_or(old.1, |account| account.user.gid));
        let id = |list, name: &str, old| {
            if name.is_empty() { Some(old) } else { self.id_of(list, name) }
        };
        let (user, group) = (id("passwd", user, old.0), id("group", group, old.1));
        if user.is_none() || group.is_none() {
            self.error(format!(
                "invalid {}: '{whose}'",
                if user.is_none() { "user" } else { "group" }
            ));
        }
        user.zip(group)
    }

    /// `chmod`, `chown` and `chgrp`.
    pub(super) fn change_attributes(&mut self, words: &[String]) {
        // `-x` is a mode here, not an option
        let is_option = |word: &&String| {
            word.strip_prefix('-').is_some_and(|it| it.starts_with(['-', 'R', 'v', 'f', 'h', 'c']))
        };
        let deep = words.iter().filter(is_option).any(|it| it.contains('R') || it == "--recursive");
        let words: Vec<&String> = words.iter().filter(|word| !is_option(word)).collect();
        let (how, paths) = match words.as_slice() {
            [] => return self.missing("missing operand"),
            [how] => return self.missing(&format!("missing operand after '{how}'")),
            [how, paths @ ..] => (how.as_str(), paths),
        };
        const KEPT: u32 = u32::MAX;
        let owner = match self.name {
            "chmod" if new_mode(0, how).is_none() => {
                return self.error(format!("invalid mode: '{how}'"));
            }
            "chmod" => Some((KEPT, KEPT)),
            "chgrp" => self.owner(&format!(":{how}"), (KEPT, KEPT)),
            _ => self.owner(how, (KEPT, KEPT)),
        };
        let Some((user, group)) = owner else { return };
        let or = |new, old| if new == KEPT { old } else { new };
        for path in paths {
            let whole = self.path(path);
            let all = match self.tree.stat(&whole) {
                Ok(_) if deep => self.walk(&whole),
                Ok(stat) => vec![(String::new(), stat)],
                Err(error) => {
                    self.error(format!("cannot access '{path}': {error}"));
                    continue;
                }
            };
            for (below, stat) in all {
                let at = format!("{whole}{below}");
                let done = match new_mode(stat.mode, how).filter(|_| self.name == "chmod") {
                    Some(mode) => self.tree.set_mode(&at, mode, self.now),
                    None => {
                        let owner = (or(user, stat.owner.0), or(group, stat.owner.1));
                        self.tree.set_owner(&at, owner, self.now)
                    }
                };
                self.changed |= done.is_ok();
                if let Err(error) = done {
                    let what = if self.name == "chmod" { "permissions" } else { "ownership" };
                    self.error(format!("changing {what} of '{path}{below}': {error}"));
                }
            }
        }
    }
}
