//! Saves, loads and compares whole labs, for tests.

use serde::{Deserialize, Deserializer, Serialize, Serializer};

use crate::Lab;

impl Lab {
    /// A number that two equal runs have in common, on every platform: clock, trace and the
    /// stores of all managers.
    #[must_use]
    pub fn digest(&self) -> u64 {
        let stores: Vec<u64> = self
            .all()
            .filter_map(|machine| self.at(machine)?.manager())
            .map(|manager| manager.store.digest())
            .collect();
        sim::digest(&(self.now, self.trace.digest(), self.trace.position(), stores))
    }
}

// `remote = "Self"` gives the derived halves as functions: a loaded lab makes its view itself.
impl Serialize for Lab {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        Self::serialize(self, serializer)
    }
}

impl<'de> Deserialize<'de> for Lab {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let mut lab = Self::deserialize(deserializer)?;
        lab.index_addresses();
        lab.restore_view();
        Ok(lab)
    }
}

/// The form of a view in a save.
pub(crate) mod revision {
    use crate::View;
    use serde::{Deserialize, Deserializer, Serialize, Serializer};

    pub(crate) fn serialize<S: Serializer>(view: &View, serializer: S) -> Result<S::Ok, S::Error> {
        view.revision.serialize(serializer)
    }

    pub(crate) fn deserialize<'de, D>(deserializer: D) -> Result<View, D::Error>
    where
        D: Deserializer<'de>,
    {
        let revision = u64::deserialize(deserializer)?;
        Ok(View { revision, ..View::default() })
    }
}
