//! A volume on the card of its machine. It stays there, whatever becomes of its users.

use super::Picture;
use lab::{VolumeContents, VolumeView};

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Volume {
    pub(crate) name: String,
    /// A server that is one of the lab's machines has that machine's name.
    pub(crate) contents: VolumeContents,
    /// The labels of the services and containers that run on it.
    pub(crate) users: Vec<String>,
}

impl Volume {
    pub(crate) fn is_unnamed(&self) -> bool {
        api::is_anonymous_volume(&self.name)
    }

    /// The name, or the beginning of one that Docker has made up.
    pub(crate) fn short_name(&self) -> &str {
        self.name.get(..12).filter(|_| self.is_unnamed()).unwrap_or(&self.name)
    }
}

impl Picture {
    pub(super) fn take_volumes(&mut self, views: &[VolumeView]) {
        for view in views {
            let mut contents = view.contents.clone();
            if let VolumeContents::Shared(server) = &mut contents
                && let Some(card) = self.cards.iter().find(|card| card.ip == *server)
            {
                server.clone_from(&card.name);
            }
            let Some(card) = self.cards.get_mut(view.machine.0 as usize) else { continue };
            let mut volume = Volume { name: view.name.clone(), contents, users: Vec::new() };
            for unit in &mut card.units {
                if !unit.container.is_some_and(|own| view.containers.contains(&own)) {
                    continue;
                }
                unit.volumes.push(volume.short_name().to_owned());
                if unit.look.is_up() && !volume.users.contains(&unit.label) {
                    volume.users.push(unit.label.clone());
                }
            }
            card.volumes.push(volume);
        }
    }
}
