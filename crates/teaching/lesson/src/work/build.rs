//! The build of Enxame in which a work was begun.

use course::project;
use serde::{Deserialize, Serialize};
use std::fmt;

/// A build of the page or of `enxame`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Build {
    /// Its version, such as `1.0.0`.
    pub version: String,
    /// The beginning of its commit's hash, if it was built from git.
    pub commit: Option<String>,
}

impl Build {
    /// The build that is running.
    #[must_use]
    pub fn this() -> Self {
        Self { version: project::VERSION.to_owned(), commit: project::commit() }
    }
}

impl fmt::Display for Build {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.commit {
            Some(commit) => write!(out, "{} ({commit})", self.version),
            None => out.write_str(&self.version),
        }
    }
}
