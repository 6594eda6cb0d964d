//! The stand-ins of one repository. Each tag is an image of its own, so that an update shows.

use super::make::blank;
use super::tag::{seal, unseal};
use super::{STAND_IN, find};
use crate::registry::{ImageData, Reference};
use api::{Digest, Release};
use apps::unknown::{self, Behaviour};
use std::collections::BTreeMap;

/// The tags that somebody has named. All others serve.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(in crate::registry) struct StandIns {
    pub(in crate::registry) tags: BTreeMap<String, Behaviour>,
}

/// A tag that is made to fail gets new digests, like one that was pushed again. So the tasks that
/// are pinned to the former image go on serving.
fn empty_image(repository: &str, tag: &str, behaviour: Behaviour) -> ImageData {
    if behaviour == Behaviour::Fails {
        return blank(&format!("{repository}:{tag} fails"), 0);
    }
    let image = blank(&format!("{repository}:{tag}"), 0);
    ImageData { manifest: seal(repository, tag).unwrap_or(image.manifest), ..image }
}

impl StandIns {
    /// The image that a tag or a digest names.
    pub(in crate::registry) fn image(&self, reference: &Reference) -> ImageData {
        let repository = reference.familiar_name();
        let named = reference.tag.as_deref().unwrap_or("latest");
        let pinned = reference.digest.and_then(|digest| self.pinned(&repository, digest));
        let (tag, behaviour) = pinned.unwrap_or_else(|| {
            (named.to_owned(), self.tags.get(named).copied().unwrap_or(Behaviour::Serves))
        });
        let general =
            Reference::parse(STAND_IN).ok().and_then(|own| find(Release::default(), &own)?);
        let mut image = general.unwrap_or_default();
        unknown::install(&mut image.files, &format!("{repository}:{tag}"), behaviour);
        let ImageData { id, manifest, .. } = empty_image(&repository, &tag, behaviour);
        ImageData { id, manifest: reference.digest.unwrap_or(manifest), ..image }
    }

    fn pinned(&self, repository: &str, digest: Digest) -> Option<(String, Behaviour)> {
        for tag in self.tags.keys() {
            for behaviour in [Behaviour::Serves, Behaviour::Fails] {
                if empty_image(repository, tag, behaviour).manifest == digest {
                    return Some((tag.clone(), behaviour));
                }
            }
        }
        Some((unseal(repository, digest)?, Behaviour::Serves))
    }
}
