//! What people push to Docker Hub and the other public registries, and who may have it.
//!
//! Any user name is let in with any password. A user writes to the repositories that begin with
//! their name. A repository is private, for its owner alone, if its name has `priv` in it
//! (`ana/loja-privada`): the lab has no web site on which to say so.

use super::{Catalog, FetchReply, ImageData, Reference};
use api::{Digest, Timestamp};
use apps::distribution::{Api, Code, Route, Store, digest, refusal, repository, tag_list};
use os::{FileTree, HttpRequest, HttpResponse, NetAnswer};
use std::collections::BTreeMap;
use support::Rc;

/// All that has been pushed.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Pushed {
    /// The storage of the public registries, each in a folder of its name.
    files: FileTree,
    /// The images that went to any registry, by their ids. A registry's files hold the id, so all
    /// machines that pull an image share its files.
    images: BTreeMap<Digest, Rc<ImageData>>,
}

impl Pushed {
    /// Whether somebody has pushed to that repository of a public registry.
    pub(super) fn has(&self, host: &str, name: &str) -> bool {
        self.files.exists(&format!("{}/_manifests", repository(&format!("/{host}"), name)))
    }
}

impl Catalog {
    /// An image goes to a registry.
    pub fn keep(&mut self, image: Rc<ImageData>) {
        self.pushed.images.insert(image.id, image);
    }

    /// The answer to a daemon's web request, with the image whose configuration it holds.
    #[must_use]
    pub fn with_image(&self, answer: NetAnswer) -> FetchReply {
        let mut image = None;
        if let NetAnswer::Http { response, .. } = &answer {
            let id = digest(response.headers.get("Docker-Content-Digest"));
            image = id.and_then(|id| self.pushed.images.get(&id)).cloned();
        }
        FetchReply::Web { answer, image }
    }

    /// A public registry's answer to a daemon's web request.
    pub fn serve(&mut self, host: &str, request: &HttpRequest, now: Timestamp) -> FetchReply {
        let response = self.allowed(host, request, now);
        let response = response.unwrap_or_else(|| refusal(Code::Denied, Some(host.into())));
        self.with_image(NetAnswer::Http { addr: String::new(), response, took_us: 0 })
    }

    fn allowed(&mut self, host: &str, ask: &HttpRequest, now: Timestamp) -> Option<HttpResponse> {
        let route = Route::of(&ask.path)?;
        let (owner, name) = route.name.split_once('/').unwrap_or(("", route.name));
        let owns = apps::credentials(ask).is_some_and(|(user, _)| user.eq_ignore_ascii_case(owner));
        let reads = matches!(ask.method.as_str(), "GET" | "HEAD");
        if !(owns && owner != "library" || reads && !name.contains("priv")) {
            return None;
        }
        if route.lists_tags() && !self.pushed.has(host, route.name) {
            let reference = Reference::parse(&format!("{host}/{}", route.name)).ok()?;
            return Some(tag_list(route.name, self.tags(&reference)?));
        }
        let root = format!("/{host}");
        let mut store = Store { files: &mut self.pushed.files, root: &root, now };
        // the layers of the lab's own images are in no file
        let from = route.parameter("from");
        if let Some(blob) = digest(&route.parameter("mount"))
            && !store.repositories().contains(&from)
        {
            store.put(&store.layer(route.name, blob), blob, &[]).ok()?;
            return Some(HttpResponse { status: 201, ..HttpResponse::default() });
        }
        Some(Api { store, deletes: false, secret: host }.answer(&route, ask))
    }
}
