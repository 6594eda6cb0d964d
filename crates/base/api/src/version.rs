//! Versions of the daemon's API, and which of them the engine of each release serves.

use crate::Release;
use serde::{Deserialize, Serialize};
use std::fmt;
use std::ops::RangeInclusive;

/// A version of the daemon's API: `ApiVersion(1, 24)` is 1.24.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct ApiVersion(pub u16, pub u16);

impl ApiVersion {
    /// The variable that makes Docker's client library speak one version instead of negotiating.
    pub const VARIABLE: &str = "DOCKER_API_VERSION";

    /// Reads `1.24` or `v1.24`.
    #[must_use]
    pub fn parse(text: &str) -> Option<Self> {
        let (major, minor) = text.strip_prefix('v').unwrap_or(text).split_once('.')?;
        Some(Self(major.parse().ok()?, minor.parse().ok()?))
    }
}

impl fmt::Display for ApiVersion {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}.{}", self.0, self.1)
    }
}

impl Release {
    /// The versions that its engine serves unless its settings move the floor.
    #[must_use]
    pub const fn served_apis(self) -> RangeInclusive<ApiVersion> {
        match self {
            Self::V20_10 => ApiVersion(1, 12)..=ApiVersion(1, 41),
            Self::V29 => ApiVersion(1, 24)..=ApiVersion(1, 51),
            Self::V29_7 => ApiVersion(1, 40)..=ApiVersion(1, 55),
        }
    }
}
