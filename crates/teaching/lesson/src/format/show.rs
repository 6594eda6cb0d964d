//! Parts of the page that a lesson asks for with `show:` in its header.

use serde::{Deserialize, Serialize};

/// A part that is shown from the lesson's start. Otherwise it appears when there is a need.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Show {
    /// Overlay networks with their members.
    Networks,
    /// Labels of nodes.
    Labels,
    /// The tag of each task's image.
    Versions,
    /// Secrets with the services that use them.
    Secrets,
    /// Configs with the services that use them.
    Configs,
    /// Unnamed volumes, beside the named ones.
    Volumes,
    /// The line about the managers' majority.
    Raft,
    /// Clock, speeds and timeline.
    Time,
}

impl Show {
    /// All parts with the word that names them.
    pub(crate) const ALL: [(&'static str, Self); 8] = [
        ("networks", Self::Networks),
        ("labels", Self::Labels),
        ("versions", Self::Versions),
        ("secrets", Self::Secrets),
        ("configs", Self::Configs),
        ("volumes", Self::Volumes),
        ("raft", Self::Raft),
        ("time", Self::Time),
    ];
}
