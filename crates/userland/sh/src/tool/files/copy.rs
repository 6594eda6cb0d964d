//! `cp` and `mv`.

use super::Job;
use api::Timestamp;
use os::files::{Errno, FileTree, Node, absolute};
use os::getopt::Args;
use os::options;

impl Job<'_> {
    /// Where something goes when it is put at `to`: into it, if it is a directory.
    pub(super) fn destination(&self, from: &str, to: &str) -> String {
        let whole = self.path(to);
        match (self.tree.is_dir(&whole), os::files::parts(&self.path(from)).last()) {
            (true, Some(name)) => absolute(&whole, name),
            _ => whole,
        }
    }

    /// A destination as the user would write it.
    fn shown(&self, target: &str, to: &str) -> String {
        let below = to.strip_prefix(self.path(target).trim_end_matches('/')).unwrap_or_default();
        [target.trim_end_matches('/'), below].concat()
    }

    pub(super) fn sources_and_target(&mut self, args: &Args) -> Option<(Vec<String>, String)> {
        match args.rest.as_slice() {
            [] => self.missing("missing file operand"),
            [one] => {
                self.missing(&format!("missing destination file operand after '{one}'"));
            }
            [sources @ .., target] => {
                if sources.len() > 1 && !self.tree.is_dir(&self.path(target)) {
                    self.error(format!("target '{target}' is not a directory"));
                    return None;
                }
                return Some((sources.to_vec(), target.clone()));
            }
        }
        None
    }

    pub(super) fn cp(&mut self, words: &[String]) {
        let options = options! {
            "-r" "-R" "--recursive", "-a" "--archive", "-f" "--force", "-v" "--verbose",
            "-n" "--no-clobber", "-p", "-i", "-d",
        };
        let args = Args::new(words, options);
        if self.refuse(&args) {
            return;
        }
        let recursive = args.has("-r") || args.has("-a");
        let Some((sources, target)) = self.sources_and_target(&args) else { return };
        for source in sources {
            // `cp -r dir/. to` copies what is in dir
            let contents = source.ends_with("/.") && self.tree.is_dir(&self.path(&target));
            let from = self.path(&source);
            let to = if contents { self.path(&target) } else { self.destination(&source, &target) };
            let entry = match self.tree.get(&from) {
                Ok(entry) => entry,
                Err(error) => {
                    self.error(format!("cannot stat '{source}': {error}"));
                    continue;
                }
            };
            let is_dir = matches!(entry.node, Node::Dir(_));
            if is_dir && !recursive {
                self.error(format!("-r not specified; omitting directory '{source}'"));
                continue;
            }
            if is_dir && (to == from || to.starts_with(&format!("{from}/"))) {
                self.error(format!(
                    "cannot copy a directory, '{source}', into itself, '{}'",
                    target
                ));
                continue;
            }
            if !self.can_walk(&from) {
                continue;
            }
            if from == to {
                self.error(format!("'{source}' and '{target}' are the same file"));
                continue;
            }
            let keeps = args.has("-n");
            let entry =
                if args.has("-a") || args.has("-p") { entry } else { entry.owned_by((0, 0)) };
            if let Err(error) = merge(self.tree, entry, &to, keeps, self.now) {
                let shown = self.shown(&target, &to);
                self.error(format!(
                    "cannot create {} '{shown}': {error}",
                    if is_dir { "directory" } else { "regular file" }
                ));
                continue;
            }
            self.changed = true;
            if args.has("-v") {
                self.out.push_str(&format!("'{source}' -> '{}'\n", self.shown(&target, &to)));
            }
        }
    }

    pub(super) fn mv(&mut self, words: &[String]) {
        let args = Args::new(words, options! { "-f" "--force", "-v" "--verbose", "-n", "-i" });
        if self.refuse(&args) {
            return;
        }
        let Some((sources, target)) = self.sources_and_target(&args) else { return };
        for source in sources {
            let from = self.path(&source);
            if let Err(error) = self.tree.stat(&from) {
                self.error(format!("cannot stat '{source}': {error}"));
                continue;
            }
            let to = self.destination(&source, &target);
            if args.has("-n") && self.tree.exists(&to) {
                continue;
            }
            match self.tree.rename(&from, &to, self.now) {
                Ok(()) if args.has("-v") => {
                    self.changed = true;
                    self.out += &format!("renamed '{source}' -> '{}'\n", self.shown(&target, &to));
                }
                Ok(()) => self.changed = true,
                Err(Errno::Inval) => self.error(format!(
                    "cannot move '{source}' to a subdirectory of itself, '{target}'"
                )),
                Err(error) => self.error(format!("cannot move '{source}' to '{target}': {error}")),
            }
        }
    }
}

/// Puts a copy at `to`; directories are merged into existing ones. `keeps` spares files.
pub(super) fn merge(
    tree: &mut FileTree,
    mut entry: os::files::Entry,
    to: &str,
    keeps: bool,
    now: Timestamp,
) -> Result<(), Errno> {
    entry.modified = now;
    match &entry.node {
        Node::Dir(children) if tree.is_dir(to) => {
            for (name, child) in children.iter() {
                merge(tree, child.clone(), &absolute(to, name), keeps, now)?;
            }
            Ok(())
        }
        Node::File(_) if keeps && tree.exists(to) => Ok(()),
        Node::Dir(_) if tree.exists(to) => Err(Errno::Exist),
        Node::File(_) if tree.is_dir(to) => Err(Errno::IsDir),
        Node::File(_) if tree.user().is_some() => tree.overwrite(to, entry, now),
        Node::Dir(_) | Node::File(_) => tree.put(to, entry, now),
    }
}
