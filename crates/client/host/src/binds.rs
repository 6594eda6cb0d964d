//! Notices when a program replaces a path that a running container has mounted.
//!
//! A real mount holds on to the file that it found, and the lab's follows the path.

use api::{Note, note};
use lab::{Lab, Machine};
use os::files::Node;
use os::{FileAsk, FileTree};

/// The tools that take a file away from its name. Others, such as `cp`, write into it.
const REPLACING_TOOLS: [&str; 6] = ["mv", "rm", "rmdir", "tar", "install", "dos2unix"];

/// Whether a question takes the files that it changes away from their names.
pub fn replaces(ask: &FileAsk) -> bool {
    matches!(ask, FileAsk::Put { .. } | FileAsk::Replace { .. })
        || ask.tool().is_some_and(|tool| REPLACING_TOOLS.contains(&tool))
}

/// A machine's files before such a question.
pub struct Snapshot {
    machine: Machine,
    files: FileTree,
}

impl Snapshot {
    pub fn of(lab: &Lab, machine: Machine) -> Option<Self> {
        lab.at(machine)?.engine().bound_paths().next()?;
        Some(Self { machine, files: lab.files(machine)?.clone() })
    }

    /// The note about the first mounted path that has been replaced since.
    pub fn note(&self, lab: &Lab) -> Option<Note> {
        let engine = lab.at(self.machine)?.engine();
        let path = engine.bound_paths().find(|path| self.is_replaced(path, engine.files()))?;
        Some(api::not_modelled_but(note!("note.bind.replaced", path), note!("note.bind.keeps-old")))
    }

    fn is_replaced(&self, path: &str, now: &FileTree) -> bool {
        let Ok(old) = self.files.get(path) else { return false };
        match old.node {
            Node::Dir(_) => !now.is_dir(path),
            Node::File(_) => !now.get(path).is_ok_and(|new| new.node == old.node),
        }
    }
}
