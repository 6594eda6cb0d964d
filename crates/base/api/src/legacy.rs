//! Behavior of earlier Enxame releases that saved work still depends on.
//!
//! New work has none of it, whichever Docker it emulates.

use serde::{Deserialize, Serialize};

/// One earlier behavior.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Quirk {
    /// Typed IDs are those that the first release generated, with no note of what they referred to.
    FirstNames,
    /// `$RANDOM` and `/dev/urandom` ignore the seed.
    SameRandom,
    /// nano and vi have no line numbers, no two-column Tab and no automatic indentation.
    PlainEditors,
    /// vi's commands, nano's paste and Tab after `sudo` work as they did up to Enxame 1.1.
    FormerKeys,
    /// Below Docker 29.7, a stopping daemon leaves its service containers, and `systemctl stop`
    /// does not wait for it.
    AbruptDaemonStop,
}

/// The quirks of a lab. The default has none.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Legacy {
    quirks: u8,
}

impl Legacy {
    /// Adds a quirk. `clippy.toml` allows this only where saved work is read.
    #[must_use]
    pub const fn with(self, quirk: Quirk) -> Self {
        Self { quirks: self.quirks | 1 << quirk as u8 }
    }

    /// Whether the lab has this quirk.
    #[must_use]
    pub const fn has(self, quirk: Quirk) -> bool {
        self.quirks & 1 << quirk as u8 != 0
    }

    /// Whether [`Quirk::AbruptDaemonStop`] applies to this Docker.
    #[must_use]
    pub fn stops_daemon_abruptly(self, docker: crate::Release) -> bool {
        self.has(Quirk::AbruptDaemonStop) && docker < crate::Release::V29_7
    }
}
