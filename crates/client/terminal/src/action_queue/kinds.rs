//! Kinds for text that has lost them on its way.
//!
//! The docker client tells the kinds of its own sentences. A pipe, a file, `ssh` or a table of
//! tasks passes on only the text. So the workbench remembers the last kinds that it has heard of,
//! and another command gets those whose sentence it repeats.

use super::Workbench;
use api::Response;
use docker::MessageKind;

/// How many different kinds are remembered.
const REMEMBERED: usize = 64;

impl Workbench {
    /// The kinds of the sentences that a text repeats from the last answers of Docker.
    #[must_use]
    pub fn kinds_in(&self, text: &str) -> Vec<MessageKind> {
        docker::repeated_in(text, &self.heard)
    }

    pub(super) fn remember(&mut self, kind: MessageKind) {
        self.heard.retain(|(_, known)| *known != kind);
        if self.heard.len() == REMEMBERED {
            self.heard.remove(0);
        }
        self.heard.push((kind.headline(self.lab.config().release), kind));
    }

    /// Remembers the errors of the tasks in a daemon's answer.
    pub(super) fn remember_tasks(&mut self, response: &Response) {
        let tasks = if let Response::Tasks(tasks) = response {
            tasks.as_slice()
        } else if let Response::Task(task, _) = response {
            std::slice::from_ref(task)
        } else {
            &[]
        };
        for kind in tasks.iter().filter_map(|task| task.status.kind.as_deref()) {
            self.remember(MessageKind::Daemon(kind.clone()));
        }
    }
}
