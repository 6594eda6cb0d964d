//! What the lab offers under a line that needs something from outside: stand-ins for images that it
//! does not know, and files from GitHub.

use crate::block::Block;
use crate::session::At;
use crate::workbench::Workbench;
use api::{Note, Reference, Request};
use lab::Behaviour;
use os::github::{Download, Source};
use serde::{Deserialize, Serialize};
use support::Rc;

/// The most images, and the most addresses, that one line is offered.
const MAX: usize = 64;

/// What a line lacked.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Offer {
    /// The unknown images.
    pub images: Vec<String>,
    /// The known images whose names some of those nearly have.
    pub meant: Vec<String>,
    /// The repositories and files that have not been fetched.
    pub sources: Vec<Source>,
    /// What the line needs once they are there.
    pub after: AfterOffer,
}

/// What a line needs once it lacks nothing.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum AfterOffer {
    /// Nothing, because the services start over by themselves.
    #[default]
    Wait,
    /// It must run again.
    Repeat,
}

/// An offer that was accepted. It holds all that came, so a replay fetches nothing.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Supply {
    /// These images get stand-ins.
    StandIns(Vec<String>),
    /// The lab's GitHub has these files from now on.
    Files(Box<Download>),
}

impl Offer {
    /// Whether the line lacks nothing.
    #[must_use]
    pub const fn is_empty(&self) -> bool {
        self.images.is_empty() && self.sources.is_empty()
    }

    /// The note about the images. That about a source comes from the program which asked for it.
    pub(crate) fn note(&self) -> Option<Note> {
        let meant = self.meant.join(", ");
        match &self.images[..] {
            [] => None,
            images if !meant.is_empty() => {
                Some(api::note!("note.offer.mistyped", images = images.join(", "), meant))
            }
            [image] => Some(api::note!("note.offer.image", image)),
            images => Some(api::note!("note.offer.images", images = images.join(", "))),
        }
    }

    pub(crate) fn add_source(&mut self, source: Source) {
        if self.sources.len() < MAX && !self.sources.contains(&source) {
            self.sources.push(source);
        }
        self.after = AfterOffer::Repeat;
    }

    fn add_image(&mut self, image: &String, meant: Option<String>, after: AfterOffer) {
        if self.images.len() < MAX && !self.images.contains(image) {
            self.images.push(image.clone());
            self.meant.extend(meant);
        }
        self.after = self.after.max(after);
    }
}

fn is_unknown(lab: &lab::Lab, image: &str) -> bool {
    Reference::parse(image).is_ok_and(|reference| lab.is_unknown_image(&reference))
}

impl Workbench {
    /// Looks at a service on its way to the daemon.
    pub(crate) fn offer_for_service(&mut self, at: At, request: &Request) {
        if let Some(image) = self.wanted_image(request) {
            self.offer_stand_ins(at, &[image], AfterOffer::Wait);
        }
    }

    /// The image that a request gives to a service. A rollback carries the spec that it leaves.
    fn wanted_image(&self, request: &Request) -> Option<String> {
        let (Request::ServiceCreate { spec, .. } | Request::ServiceUpdate { spec, .. }) = request
        else {
            return None;
        };
        if matches!(request, Request::ServiceUpdate { rollback, .. } if rollback == "previous") {
            let view = self.view().swarm.as_ref()?.service(&spec.annotations.name)?;
            return Some(view.service.previous_spec.as_ref()?.task.container.image.clone());
        }
        Some(spec.task.container.image.clone())
    }

    pub(crate) fn offer_stand_ins(&mut self, at: At, images: &[String], after: AfterOffer) {
        let lab = &self.lab;
        let Some(terminal) = self.terminals.get_mut(&at.terminal) else { return };
        for image in
            images.iter().filter(|image| lab.config().offers_stand_ins && is_unknown(lab, image))
        {
            let meant = Reference::parse(image).ok().and_then(|image| lab.meant_image(&image));
            terminal.annotate(lab.now(), |block| block.offer.add_image(image, meant, after));
        }
    }

    /// The images of the last line in a terminal that still lacks some.
    pub(crate) fn offered_images(&self, at: At) -> Vec<String> {
        let blocks =
            self.terminals.get(&at.terminal).map_or(&[][..], |terminal| &terminal.view.blocks);
        let last = blocks.iter().rfind(|block| !block.offer.images.is_empty());
        last.map(|block| block.offer.images.clone()).unwrap_or_default()
    }

    pub(crate) fn supply(&mut self, supply: Supply) {
        match supply {
            Supply::Files(download) => self.lab.add_download(*download),
            Supply::StandIns(images) => {
                for reference in images.iter().take(MAX).flat_map(|image| Reference::parse(image)) {
                    self.lab.add_stand_in(&reference, Behaviour::Serves);
                }
            }
        }
        self.withdraw_offers();
    }

    /// Takes from all offers what the lab has by now.
    pub(crate) fn withdraw_offers(&mut self) {
        for seat in self.terminals.keys().copied().collect::<Vec<_>>() {
            let Some(terminal) = self.terminals.get_mut(&seat) else { continue };
            for block in terminal.view.blocks.iter_mut().filter(|block| !block.offer.is_empty()) {
                let Block { offer, revision, .. } = Rc::make_mut(block);
                offer.images.retain(|image| is_unknown(&self.lab, image));
                offer.sources.retain(|source| self.lab.download_of(source).is_none());
                *revision += 1;
            }
            terminal.touch();
        }
    }
}
