//! An editor's twin takes the same keys as version 1.1 did, until the two come to different texts.

use super::{Asked, Nano};
use crate::former_keys::Keys;
use sh::Key;

impl Nano {
    /// This new editor with the present keys, and as it was for its twin.
    pub(crate) fn with_present_keys(self) -> Self {
        Self { keys: Keys::Present, twin: Some(Box::new(self.clone())), ..self }
    }

    /// Takes a key, and passes it on to the twin.
    pub(crate) fn key(&mut self, key: Key) -> Asked {
        let asked = self.own_key(key);
        if let Some(twin) = &mut self.twin
            && (twin.own_key(key) != asked || twin.lines != self.lines)
        {
            self.twin = None;
        }
        asked
    }

    /// Whether the twin has gone another way by the end of these keys.
    pub(crate) fn parts_from_former(&self, keys: &[Key]) -> bool {
        let mut trial = self.clone();
        for key in keys {
            let has_ended = match trial.key(*key) {
                Asked::Draw => false,
                Asked::Save(..) => trial.saved(Ok(())),
                Asked::Quit => true,
            };
            if has_ended {
                break;
            }
        }
        trial.twin.is_none()
    }
}
