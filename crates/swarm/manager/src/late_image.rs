//! Takes back what a swarm went through only because the lab lacked an image.
//!
//! SwarmKit has nothing like it: on a real swarm the image would have been there from the start.

use crate::orchestrator::loops::Loops;
use crate::scheduler::Scheduler;
use crate::store::Draft;
use api::{Platform, Service, TaskState};
use support::Rc;

/// An image that no node could pull until now.
#[derive(Clone, Debug, PartialEq)]
pub struct LateImage {
    name: String,
    resolved: String,
    platforms: Vec<Platform>,
}

impl LateImage {
    /// `name` is the image as specs have it. The rest is what a client would have written into
    /// them after asking the registry.
    #[must_use]
    pub const fn new(name: String, resolved: String, platforms: Vec<Platform>) -> Self {
        Self { name, resolved, platforms }
    }

    /// Lets each service that asked for the image start over.
    pub(crate) fn arrive(
        &self,
        draft: &mut Draft<'_>,
        loops: &mut Loops,
        scheduler: &mut Scheduler,
    ) {
        for current in Vec::from_iter(draft.services().cloned()) {
            let undone = loops.before_rollback(&current).filter(|service| self.is_of(service));
            let wanted = undone.unwrap_or(current);
            self.remove_tasks(draft, &wanted);
            if self.is_of(&wanted) {
                draft.update_service(wanted.id, |service| self.restore(service, &wanted));
                scheduler.forget_failures(wanted.id);
                loops.start_over(draft, wanted.id);
            }
        }
    }

    fn is_of(&self, service: &Service) -> bool {
        service.spec.task.container.image == self.name
    }

    /// If the service has gone on to another image, its live tasks are left to that update.
    fn remove_tasks(&self, draft: &mut Draft<'_>, service: &Service) {
        for task in Vec::from_iter(draft.tasks_of_service(service.id).cloned()) {
            let is_history = task.desired_state > TaskState::Complete;
            if task.spec.container.image == self.name && (is_history || self.is_of(service)) {
                draft.remove_task(task.id);
            }
        }
    }

    /// The spec gets the digest too, or the next `stack deploy` would replace every task.
    fn restore(&self, service: &mut Service, wanted: &Service) {
        *service = Service { endpoint: service.endpoint.take(), ..wanted.clone() };
        let task = Rc::make_mut(&mut service.spec).task_mut();
        task.container.image.clone_from(&self.resolved);
        task.placement.platforms.clone_from(&self.platforms);
    }
}
