//! What a build asks of BuildKit beyond [`crate::BuildOptions`], and what BuildKit tells of its
//! steps and its cache.

use crate::Timestamp;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// Where a build's context comes from.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum BuildSource {
    /// A folder of the client's machine.
    Folder {
        /// Its path; empty if only a Dockerfile came on standard input.
        path: String,
        /// Bytes of its `.dockerignore`, or what is wrong with that file.
        ignore: Result<u64, crate::Complaint>,
    },
    /// An archive on standard input.
    Archive,
    /// The address of a repository.
    Git(String),
}

/// The part of a build's request that only BuildKit reads.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct BuildKitOptions {
    /// The Dockerfile, or why it could not be read.
    pub definition: Result<Vec<u8>, String>,
    /// Where the context comes from.
    pub source: BuildSource,
    /// The values of `--secret`, by id.
    pub secrets: BTreeMap<String, Vec<u8>>,
    /// The stages of `--no-cache-filter`.
    pub uncached_stages: Vec<String>,
    /// The Dockerfile is checked, and nothing is built.
    pub check: bool,
    /// The image gets an attestation of how it was built, if the store can hold one.
    pub attests: bool,
}

/// The first and the last line of an instruction, counted from 1.
pub type Lines = (u32, u32);

/// A remark on a Dockerfile's style.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct BuildWarning {
    /// The rule's name, such as `JSONArgsRecommended`.
    pub rule: String,
    /// What the rule asks for.
    pub about: String,
    /// What this instruction does against it.
    pub text: String,
    /// Where the instruction stands.
    pub lines: Lines,
}

/// How a step of a build ended.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum StepEnd {
    Done,
    Cached,
    Canceled,
    Error(String),
}

/// A piece of BuildKit's stream. Steps run one after the other, so each piece is about the step
/// that began last. What a step's program writes comes as [`crate::Item::Output`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum BuildItem {
    /// The Dockerfile is understood, and so many steps are to come before the export.
    Planned(u32),
    /// A step with this title begins.
    Begin(String),
    /// A part of the step begins or goes on.
    Part {
        /// The part's title, by which a later piece finds it again.
        name: String,
        /// Bytes so far.
        current: u64,
        /// Bytes in all; 0 if that is not known.
        total: u64,
        /// The part is over.
        done: bool,
    },
    /// The step is over.
    End(StepEnd),
    /// A remark on the Dockerfile.
    Warning(Box<BuildWarning>),
    /// The error with which the build is about to end lies in these lines.
    Blame(Lines),
}

/// What a record of the build cache holds.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum CacheKind {
    /// A layer.
    Regular,
    /// Files that a client has sent.
    Local,
    /// The folder of a `RUN --mount=type=cache`.
    Mount,
}

impl CacheKind {
    /// BuildKit's word.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Regular => "regular",
            Self::Local => "source.local",
            Self::Mount => "exec.cachemount",
        }
    }
}

/// A record of the build cache.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct CacheRecord {
    pub id: String,
    pub kind: CacheKind,
    pub description: String,
    pub size: u64,
    pub created: Timestamp,
    pub last_used: Timestamp,
    pub usage_count: u32,
    /// An image has its layer too.
    pub shared: bool,
}

/// Which records `docker builder prune` removes.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct CachePrune {
    /// Also those whose layer an image has.
    pub all: bool,
    /// The values of `--filter`.
    pub filters: crate::Filters,
    /// Bytes that may stay; 0 for none.
    pub keep_bytes: u64,
}
