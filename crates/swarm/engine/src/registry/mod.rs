//! The images that a registry has, and its answers to an engine.
//!
//! The catalog is plain data: names, tags, digests, layers, configuration. Whoever owns the world
//! keeps one and answers the engine's [`crate::EngineEffect::Fetch`] with it, for the public
//! registries; an engine whose cable is cut gets no answer from it, so this module knows nothing of
//! faults. Any other registry is a program in a container, and is asked over the network.
//!
//! **Left out:** manifests of several platforms.

mod catalog;
mod hub;
mod image;
mod limit;
mod pushed;

pub use api::Reference;
pub use catalog::Catalog;
pub(crate) use catalog::LAYER_US;
pub(crate) use hub::{DEBIAN_GROUPS, search};
pub use hub::{STAND_IN, has_host as is_public, meant as meant_image};
pub use image::*;
pub use limit::{Download, Pulls};

use os::{HttpRequest, NetAnswer};
use support::Rc;

/// An engine's question to a registry.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Question {
    /// An image of a public registry.
    Image(Reference),
    /// One request of the registry's API, answered by [`FetchReply::Web`].
    Web {
        /// Name or address.
        host: String,
        /// TCP port.
        port: u16,
        /// The request.
        request: HttpRequest,
        /// The image whose manifest it sends, for [`Catalog::keep`].
        image: Option<Rc<ImageData>>,
    },
}

/// A registry's answer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum FetchReply {
    /// The manifest; layers can be had at so many microseconds each.
    Found {
        /// The image.
        image: Rc<ImageData>,
        /// Microseconds for one layer of the largest size (smaller ones are not quicker:
        /// the registry, not the size, takes the time).
        layer_us: u64,
    },
    /// Somebody has pushed that repository: the registry's API tells of it.
    Pushed,
    /// The outcome of a web request.
    Web {
        /// The network's answer.
        answer: NetAnswer,
        /// The image, if the answer is the blob of its configuration.
        image: Option<Rc<ImageData>>,
    },
    /// No such repository, or not for everybody.
    Denied,
    /// The repository is there, the tag or digest is not.
    NoManifest,
    /// The real registry refuses the image too.
    Gone {
        /// It refuses as with [`Self::Denied`], and otherwise as with [`Self::NoManifest`].
        is_denied: bool,
        /// What the lab says about it.
        note: api::Note,
    },
    /// Docker Hub's limit on pulls is reached.
    TooManyPulls,
    /// Nobody answers under that host; the text of the failed dial, without `Get "URL": `.
    Unreachable {
        /// `dial tcp: lookup registry-1.docker.io on 192.168.0.1:53: no such host`
        reason: String,
    },
}
