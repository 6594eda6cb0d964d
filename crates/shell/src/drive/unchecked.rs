//! The note under a line that gives an image something which the lab cannot judge.

use super::Desk;
use crate::block::listed;
use crate::session::At;
use api::{Reference, Request, ServiceSpec, Words};
use lab::Usage;

/// The most things that the note names for one image.
const MOST: usize = 8;

impl Desk {
    /// Looks at a service or a container on its way to the daemon.
    pub(super) fn note_unchecked(&mut self, at: At, request: &Request) {
        let of_service =
            |spec: &ServiceSpec| self.unchecked(&spec.task.container.image, &spec.into());
        let found = match request {
            Request::ContainerCreate { config, .. } => {
                self.unchecked(&config.image, &(&**config).into())
            }
            Request::ServiceCreate { spec, .. } => of_service(spec),
            Request::ServiceUpdate { service, spec, .. } => {
                of_service(spec).map(|(image, mut new)| {
                    // What the service had before was named when it got it.
                    let mut services = self.view().swarm.iter().flat_map(|it| &it.services);
                    let old = services.find(|it| it.service.id == *service);
                    let (_, old) =
                        old.and_then(|it| of_service(&it.service.spec)).unwrap_or_default();
                    new.retain(|thing| !old.contains(thing));
                    (image, new)
                })
            }
            _ => None,
        };
        let Some((name, mut things)) = found else { return };
        if things.len() > MOST {
            let more = things.split_off(MOST).len();
            things.push(format!("+{more}").into());
        }
        let now = self.now();
        if let Some((part, terminal)) = listed(&things).zip(self.terminals.get_mut(&at.terminal)) {
            terminal.note_unchecked(api::note!("note.part", name, part).into(), now);
        }
    }

    /// The repository of an image, and what the lab cannot judge of its use.
    fn unchecked(&self, image: &str, usage: &Usage) -> Option<(String, Vec<Words>)> {
        let reference = Reference::parse(image).ok().filter(|_| *usage != Usage::default())?;
        Some((reference.familiar_name(), self.lab.unchecked(&reference, usage)))
    }
}
