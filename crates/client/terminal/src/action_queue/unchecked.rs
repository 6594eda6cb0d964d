//! The note under a line that gives an image something which the lab cannot judge.

use super::Workbench;
use crate::block::listed;
use crate::session::At;
use api::{Reference, Request, ServiceId, ServiceSpec, Words};
use lab::Usage;

/// The most things that the note names for one image.
const MAX: usize = 8;

impl Workbench {
    /// Looks at a service or a container on its way to the daemon.
    #[expect(clippy::wildcard_enum_match_arm, reason = "no other request names an image to run")]
    pub(super) fn note_unchecked(&mut self, at: At, request: &Request) {
        let found = match request {
            Request::ContainerCreate { config, .. } => {
                self.unchecked(&config.image, &(&**config).into())
            }
            Request::ServiceCreate { spec, .. } => {
                self.unchecked(&spec.task.container.image, &(&**spec).into())
            }
            Request::ServiceUpdate { service, spec, .. } => self.newly_unchecked(*service, spec),
            _ => None,
        };
        let Some((name, mut things)) = found else { return };
        if things.len() > MAX {
            let more = things.split_off(MAX).len();
            things.push(format!("+{more}").into());
        }
        let now = self.now();
        if let Some((part, terminal)) = listed(&things).zip(self.terminals.get_mut(&at.terminal)) {
            terminal.note_unchecked(api::note!("note.part", name, part).into(), now);
        }
    }

    /// Like [`Self::unchecked`], without what was named when the service got it.
    fn newly_unchecked(&self, id: ServiceId, new: &ServiceSpec) -> Option<(String, Vec<Words>)> {
        let services = &self.view().swarm.as_ref()?.services;
        let old = &services.iter().find(|it| it.service.id == id)?.service.spec;
        let (name, mut things) =
            self.unchecked(&new.task.container.image, &Usage::after(old, new))?;
        if let Some((former, named)) = self.unchecked(&old.task.container.image, &(&**old).into()) {
            things.retain(|thing| former != name || !named.contains(thing));
        }
        Some((name, things))
    }

    /// The repository of an image, and what the lab cannot judge of its use.
    fn unchecked(&self, image: &str, usage: &Usage) -> Option<(String, Vec<Words>)> {
        let reference = Reference::parse(image).ok()?;
        Some((reference.familiar_name(), self.lab.unchecked(&reference, usage)))
    }
}
