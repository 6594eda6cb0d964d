//! The releases of Docker that a lab can run.
//!
//! What the code says of 29 holds for 29.7 too, unless it names that one. The client hears of the
//! release through its `Env`, and the daemon through its machine's facts.

use serde::{Deserialize, Serialize};
use std::fmt;

/// Which Docker answers in a lab. The swarm decides alike in all; flags and words differ.
///
/// The default is the release of everything that names none, such as older lessons and works.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Release {
    /// Client and engine 20.10.24, as Debian 12 ships them.
    #[default]
    #[serde(rename = "20.10")]
    V20_10,
    /// Client 29.5 with engine 28.5, Compose 5.5 and BuildKit.
    #[serde(rename = "29")]
    V29,
    /// The same client with engine 29.7 as a fresh install has it, and the registries of its day.
    #[serde(rename = "29.7")]
    V29_7,
}

impl Release {
    /// All releases, oldest first.
    pub const ALL: [Self; 3] = [Self::V20_10, Self::V29, Self::V29_7];

    /// The release of new labs and new lessons.
    pub const NEWEST: Self = Self::V29_7;

    /// The name by which people choose the release.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::V20_10 => "20.10",
            Self::V29 => "29",
            Self::V29_7 => "29.7",
        }
    }

    /// The name as the page shows it. That of 29 alone would promise an engine that it lacks.
    #[must_use]
    pub const fn title(self) -> &'static str {
        if matches!(self, Self::V29) { "29 (engine 28.5)" } else { self.name() }
    }

    /// The release with this [name](Self::name).
    #[must_use]
    pub fn named(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|release| release.name() == name)
    }

    /// Chooses between the value of 20.10 and that of the later releases.
    #[must_use]
    pub fn pick<T>(self, v20_10: T, v29: T) -> T {
        match self {
            Self::V20_10 => v20_10,
            Self::V29 | Self::V29_7 => v29,
        }
    }

    /// Whether containerd keeps the images, and not the engine's own store with overlay2.
    #[must_use]
    pub fn has_containerd_store(self) -> bool {
        self >= Self::V29_7
    }

    /// The storage driver, as `docker info` names it.
    #[must_use]
    pub fn storage_driver(self) -> &'static str {
        if self.has_containerd_store() { "overlayfs" } else { "overlay2" }
    }

    /// The client's version, as `docker -v` prints it.
    #[must_use]
    pub fn client(self) -> &'static str {
        self.pick("20.10.24+dfsg1", "29.5.2")
    }

    /// The engine's version, as `docker node ls` prints it.
    #[must_use]
    pub fn engine(self) -> &'static str {
        match self {
            Self::V20_10 => "20.10.24",
            Self::V29 => "28.5.2",
            Self::V29_7 => "29.7.2",
        }
    }

    /// The version of the API that client and engine agree on.
    #[must_use]
    pub fn api(self) -> &'static str {
        match self {
            Self::V20_10 => "1.41",
            Self::V29 => "1.51",
            Self::V29_7 => "1.54",
        }
    }
}

impl fmt::Display for Release {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name())
    }
}

/// The releases that have a flag, a command or a key.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Releases {
    /// The first release that has it.
    pub since: Release,
    /// The last release that has it.
    pub until: Release,
}

impl Releases {
    /// Every release.
    pub const ALL: Self = Self { since: Release::V20_10, until: Release::NEWEST };

    /// This release and the later ones.
    #[must_use]
    pub const fn since(since: Release) -> Self {
        Self { since, ..Self::ALL }
    }

    /// This release and the earlier ones.
    #[must_use]
    pub const fn until(until: Release) -> Self {
        Self { until, ..Self::ALL }
    }

    /// Whether this release is among them.
    #[must_use]
    pub fn has(self, release: Release) -> bool {
        (self.since..=self.until).contains(&release)
    }
}
