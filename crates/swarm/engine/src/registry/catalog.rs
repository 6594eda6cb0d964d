//! The repositories of the lab's registry.

use super::pushed::Pushed;
use super::{FetchReply, ImageData, Reference, hub};
use api::Release;
use apps::unknown::Behaviour;
use std::collections::BTreeMap;
use support::Rc;

/// Microseconds that a layer takes unless the world says otherwise.
pub(crate) const LAYER_US: u64 = 900_000;

/// Repositories by full path, each with its tags.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Catalog {
    repositories: BTreeMap<String, BTreeMap<String, Rc<ImageData>>>,
    /// Also what only `images.txt` names, as on the day of this release.
    hub: Option<Release>,
    layer_us: u64,
    /// The repositories whose missing images have a stand-in.
    stand_ins: BTreeMap<String, hub::StandIns>,
    pub(super) pushed: Pushed,
}

/// [`hub::find`], with or without its cache.
type Finder = fn(Release, &Reference) -> hub::cache::Found;

impl Catalog {
    /// Docker Hub as far as a course needs it, on the day of a release.
    #[must_use]
    pub fn hub(release: Release) -> Self {
        let mut all = Self::of([]).and_hub(release);
        for (names, image) in hub::recorded() {
            all.add(&names, image);
        }
        for (path, tags, image) in hub::moved_on(release) {
            let image = Rc::new(image);
            tags.iter().for_each(|tag| all.tag(path, tag, &image));
        }
        all
    }

    /// The same registry, in which Docker Hub answers for all other images.
    #[must_use]
    pub const fn and_hub(mut self, release: Release) -> Self {
        self.hub = Some(release);
        self
    }

    /// A registry with these images alone, each under its names (`library/nginx:latest`).
    #[must_use]
    pub fn of(images: impl IntoIterator<Item = (Vec<String>, ImageData)>) -> Self {
        let (repositories, stand_ins, pushed) = Default::default();
        let mut all = Self { repositories, hub: None, layer_us: LAYER_US, stand_ins, pushed };
        for (names, image) in images {
            all.add(&names, image);
        }
        all
    }

    fn add(&mut self, names: &[impl AsRef<str>], image: ImageData) {
        let image = Rc::new(image);
        for name in names {
            if let Some((path, tag)) = name.as_ref().rsplit_once(':') {
                self.tag(path, tag, &image);
            }
        }
    }

    fn tag(&mut self, path: &str, tag: &str, image: &Rc<ImageData>) {
        let tags = self.repositories.entry(path.to_owned()).or_default();
        tags.insert(tag.to_owned(), Rc::clone(image));
    }

    /// From now on a repository has a stand-in for each image that it lacks.
    /// The one of this tag behaves as told.
    pub fn add_stand_in(&mut self, reference: &Reference, behaviour: Behaviour) {
        let tag = reference.tag.as_deref().unwrap_or("latest");
        self.stand_ins
            .entry(reference.familiar_name())
            .or_default()
            .tags
            .insert(tag.to_owned(), behaviour);
    }

    /// Lets every layer take so many microseconds from now on.
    pub const fn set_layer_us(&mut self, us: u64) {
        self.layer_us = us;
    }

    /// The recorded images of a repository, by their tags.
    fn recorded(&self, reference: &Reference) -> Option<&BTreeMap<String, Rc<ImageData>>> {
        self.repositories.get(&reference.path).filter(|_| reference.host == "docker.io")
    }

    /// The tags that `pull --all-tags` gets: the recorded ones, or else `latest`.
    pub(super) fn tags(&self, reference: &Reference) -> Option<Vec<String>> {
        let recorded = self.recorded(reference).map(|tags| tags.keys().cloned().collect());
        let known = || self.fetch(reference) != FetchReply::Denied;
        recorded.or_else(|| known().then(|| vec!["latest".to_owned()]))
    }

    /// A public registry's answer to a pull of `reference`.
    #[must_use]
    pub fn fetch(&self, reference: &Reference) -> FetchReply {
        self.answer(reference, |release, it| Some(hub::find(release, it)?.map(Rc::new)))
    }

    /// Like [`Self::fetch`], for an image that is only read. It may come from a cache, so no lab
    /// may store it: an image's layers depend on which directories are shared.
    #[must_use]
    pub fn peek(&self, reference: &Reference) -> FetchReply {
        self.answer(reference, hub::cache::find)
    }

    fn answer(&self, reference: &Reference, find: Finder) -> FetchReply {
        if self.pushed.has(&reference.host, &reference.path) {
            return FetchReply::Pushed;
        }
        let wanted = reference.tag.as_deref().unwrap_or("latest");
        let fits = |tag: &str, image: &ImageData| match reference.digest {
            Some(digest) => image.manifest == digest,
            None => tag == wanted,
        };
        match self.recorded(reference).into_iter().flatten().find(|(tag, image)| fits(tag, image)) {
            Some((_, image)) => {
                FetchReply::Found { image: Rc::clone(image), layer_us: self.layer_us }
            }
            None => self.look_up(reference, find),
        }
    }

    /// The answer for an image that needs the tables.
    fn look_up(&self, reference: &Reference, find: Finder) -> FetchReply {
        if let Some(gone) = self.hub.and_then(|release| hub::Gone::of(release, reference)) {
            let is_denied = gone.lacks == hub::Lacks::Repository;
            return FetchReply::Gone { is_denied, note: gone.note(reference) };
        }
        let tags = self.recorded(reference);
        let image = match tags.and_then(|tags| tags.get(&hub::full_tag(self.hub?, reference)?)) {
            Some(image) => Rc::clone(image),
            None => match (self.hub.and_then(|release| find(release, reference)), tags) {
                (Some(Some(image)), _) => image,
                _ if let Some(stand_ins) = self.stand_ins.get(&reference.familiar_name()) => {
                    Rc::new(stand_ins.image(reference))
                }
                (None, None) => return FetchReply::Denied,
                (Some(None), _) | (None, Some(_)) => return FetchReply::NoManifest,
            },
        };
        FetchReply::Found { image, layer_us: self.layer_us }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn get(name: &str) -> FetchReply {
        Catalog::hub(Release::V20_10).fetch(&Reference::parse(name).unwrap().with_default_tag())
    }

    fn image(name: &str) -> Rc<ImageData> {
        let FetchReply::Found { image, .. } = get(name) else {
            panic!("no image {name}");
        };
        image
    }

    #[test]
    fn recorded_digests_are_whole() {
        let nginx = image("nginx");
        assert_eq!(nginx.id.short(), "bbf34e1d1448");
        assert_eq!(nginx, image("nginx:1.25"));
        assert_eq!(nginx.size(), 187_000_000);
        let text = format!("nginx@sha256:{}", nginx.manifest);
        assert_eq!(nginx, image(&text));
        let flask = image("sposigor/app-flask-teste:1");
        let blobs: Vec<String> = flask.layers.iter().map(|l| l.blob.short()).collect();
        assert_eq!(blobs, ["b9851150b955", "2ca6aa051888", "1cd38598febf"]);
    }

    #[test]
    fn no_two_images_share_a_digest() {
        let catalog = Catalog::hub(Release::NEWEST);
        let mut seen = BTreeMap::new();
        for (path, tags) in &catalog.repositories {
            for image in tags.values() {
                let before = seen.insert(image.manifest, image.id);
                assert!(before.is_none_or(|id| id == image.id), "{path}");
            }
        }
    }

    #[test]
    fn what_is_not_there_is_refused_in_two_ways() {
        assert_eq!(get("nosuch"), FetchReply::Denied);
        assert_eq!(get("nginx:nope"), FetchReply::NoManifest);
    }
}
