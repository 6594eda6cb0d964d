//! Keeps the messages about damage. One stands again when a newer message has gone.

use super::reason::has_own_words;
use super::{Coach, Ground};
use crate::checks::environment::Environment;
use crate::player::Message;
use crate::player::judge::Judge;

/// A message about a loss, or about a broken `keep` or `never` line.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Warning {
    pub(super) message: Message,
    pub(super) damage: Ground,
}

impl Coach {
    /// Keeps the newest message if it is about damage.
    pub(super) fn keep_warning(&mut self, judge: &Judge) {
        let Some((ground, message)) = self.ground.as_ref().zip(self.messages.last()) else {
            return;
        };
        let Some(damage) = damage(ground, judge) else { return };
        self.warnings.retain(|older| older.damage != damage);
        self.warnings.push(Warning { message: message.clone(), damage });
    }

    /// Forgets the warnings whose damage is mended, and says whether there were any.
    pub(super) fn drop_mended_warnings(&mut self, judge: &Judge, world: &dyn Environment) -> bool {
        let count = self.warnings.len();
        self.warnings.retain(|warning| !warning.damage.is_mended(judge, world));
        self.warnings.len() < count
    }
}

fn damage(ground: &Ground, judge: &Judge) -> Option<Ground> {
    if ground.is_loss() {
        return Some(ground.clone());
    }
    // A rule's words may cease to be true before the line is mended, so the line speaks for it.
    let (line, _) = judge.broken_lines().find(|(index, line)| {
        ground.line == Some(*index) || ground.is_of_rule && has_own_words(line)
    })?;
    Some(Ground::of_line(line))
}
