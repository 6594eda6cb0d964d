//! The starts of a daemon that failed, as systemd remembers them.

use api::Timestamp;

/// So many failures are kept.
const MAX: usize = 50;

/// A start is known by the instant at which it was asked for.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Starts {
    pub(crate) last: Timestamp,
    failed: Vec<(Timestamp, String)>,
}

impl Starts {
    pub(crate) fn fail(&mut self, why: String) {
        self.failed.insert(0, (self.last, why));
        self.failed.truncate(MAX);
    }

    /// dockerd's last words in that start, if it failed.
    #[must_use]
    pub fn failure(&self, start: Timestamp) -> Option<&str> {
        self.failed.iter().find(|(at, _)| *at == start).map(|(_, why)| why.as_str())
    }

    /// Like [`Self::failure`], for the last start.
    #[must_use]
    pub fn last_failure(&self) -> Option<&str> {
        self.failure(self.last)
    }
}

impl crate::Node {
    /// How the starts of its daemon went.
    #[must_use]
    pub const fn starts(&self) -> &Starts {
        &self.starts
    }
}
