//! Why each machine refuses a task, in words for its card.

use super::OpenLab;
use api::Task;
use lab::Refusal;
use lesson::Player;
use locale::say;
use rehearsal::diagnosis::task::waits_for_node;
use wire::{Picked, Refusals};

impl OpenLab {
    /// The refusals of a Pending task: the one that is picked, or else the oldest.
    pub(super) fn refusals(&self) -> Option<Refusals> {
        if self.player().is_some_and(Player::hides_causes) {
            return None;
        }
        let view = self.workbench().view();
        let waiting = view.swarm.as_ref()?.tasks.iter().filter(|task| waits_for_node(task));
        let task = waiting.min_by_key(|task| (!self.is_picked(task), task.meta.created_at))?;
        let mut reasons = Vec::new();
        for (node, refusal) in self.workbench().lab().refusals(task) {
            reasons.extend(view.machine_of(node).map(|own| (own.machine, words(refusal))));
        }
        Some(Refusals { service: task.service_annotations.name.clone(), reasons })
    }

    fn is_picked(&self, task: &Task) -> bool {
        match &self.screen.why_of {
            Some(Picked::Task(id)) => *id == task.id,
            Some(Picked::Service(name)) => *name == task.service_annotations.name,
            Some(Picked::Machine(_)) | None => false,
        }
    }
}

pub(super) fn words(refusal: Refusal) -> String {
    match refusal {
        Refusal::NotReady => say!("story.refusal.not-ready"),
        Refusal::Drained => say!("story.refusal.unavailable", state = "drain"),
        Refusal::Paused => say!("story.refusal.unavailable", state = "pause"),
        Refusal::Memory => say!("story.refusal.memory"),
        Refusal::Cpus => say!("story.refusal.cpus"),
        Refusal::Resource => say!("story.refusal.resource"),
        Refusal::Plugin => say!("story.refusal.plugin"),
        Refusal::Constraint(constraint) => constraint,
        Refusal::Platform => say!("story.refusal.platform"),
        Refusal::HostPort(port) => say!("story.refusal.port", port),
        Refusal::MaxReplicas(most) => say!("story.refusal.most", most),
    }
}
