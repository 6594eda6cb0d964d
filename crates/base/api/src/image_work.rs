//! Requests that make images of files, and files of images.

use crate::{HostConfig, Labels};
use serde::{Deserialize, Serialize};

/// A build, or work with an archive.
///
/// A stream that fails after its beginning ends with [`crate::Response::Exit`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum ImageWork {
    /// *Stream* of [`crate::Item::Output`] and [`crate::Item::Pull`], or for BuildKit
    /// [`crate::Item::Build`]; then the image's id.
    Build(Box<BuildOptions>),
    /// Answered with the records that are gone.
    PruneCache(crate::CachePrune),
    /// Answered with the archive's bytes.
    Save { images: Vec<String> },
    /// *Stream* of [`crate::Item::Pull`].
    Load { archive: Vec<u8>, quiet: bool },
    /// Answered with the archive's bytes.
    Export { container: String },
    /// Answered with the image's id. The archive is empty if `source` is an address.
    Import {
        source: String,
        archive: Vec<u8>,
        reference: String,
        message: String,
        changes: Vec<String>,
    },
}

/// What `docker build` asks for.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct BuildOptions {
    /// A tar archive, which may be gzipped.
    pub context: Vec<u8>,
    /// Its path in the context.
    pub dockerfile: String,
    /// Files that are in the context for the builder alone: no `COPY` sees them.
    pub ignored: Vec<String>,
    pub tags: Vec<String>,
    /// `NAME=value`, or a name that has no value.
    pub arguments: Vec<String>,
    pub labels: Labels,
    pub target: String,
    pub platform: String,
    /// The output comes only with a failure, in front of its text.
    pub quiet: bool,
    pub no_cache: bool,
    pub pull: bool,
    pub remove: bool,
    pub force_remove: bool,
    /// For the containers of its steps.
    pub host: HostConfig,
    /// The client's credentials, by registry.
    pub logins: Labels,
    /// Absent for the classic builder.
    pub buildkit: Option<crate::BuildKitOptions>,
}

/// Whether a source is an address to download.
#[must_use]
pub fn is_url(source: &str) -> bool {
    source.starts_with("http://") || source.starts_with("https://")
}

/// Why an address is not downloaded. No name outside the lab is known.
#[must_use]
pub fn no_download(url: &str) -> crate::Complaint {
    let host = url.split(['/', ':']).nth(3).unwrap_or_default();
    let why: crate::Complaint = match host.contains('.') && host.contains(char::is_alphabetic) {
        true => format!("dial tcp: lookup {host} on 192.168.0.1:53: no such host").into(),
        false => crate::not_modelled_but(
            crate::note!("note.build.download"),
            crate::note!("note.use", tool = "curl"),
        )
        .into(),
    };
    why.within(|why| format!("Get \"{url}\": {why}"))
}
