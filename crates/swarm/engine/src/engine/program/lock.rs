//! The lock that a database holds on its folder, against the other containers of its machine.

use crate::engine::{Container, Engine, Key};
use api::ContainerId;
use os::{Errno, FileAnswer};

impl Engine {
    /// Gives a program the lock of a folder of its container. It goes when the program ends.
    pub(super) fn lock(&mut self, key: &Key, id: ContainerId, folder: &str) -> FileAnswer {
        let Some(path) = self.machine_path(id, folder) else { return FileAnswer::Done };
        let holds = |other: &Container| {
            other.process.as_ref().is_some_and(|it| it.lock.as_ref() == Some(&path))
        };
        if self.containers.values().any(|other| other.id != id && holds(other)) {
            return FileAnswer::Failed(Errno::Busy);
        }
        if let Some(process) = self.process_mut(key) {
            process.lock = Some(path);
        }
        FileAnswer::Done
    }
}
