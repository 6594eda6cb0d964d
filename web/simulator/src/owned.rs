//! What the learner owns beside their commands: saved texts are noted in the work, and a replay
//! that has lost steps gives them back.

use super::Runner;
use lesson::Work;
use lesson::work::{Act, Deed, Owned};

impl Runner {
    pub(super) fn note_saved_texts(&mut self) {
        while let Some(file) = self.saved.pop() {
            // The text must be the one that a replay finds at this act.
            self.finish_instant();
            if let Some(text) = Owned::text_of(file, &self.desk) {
                self.act(Deed::Own(text));
            }
        }
    }

    /// Gives back what the replay of this work has lost. Whether it had lost anything.
    pub(super) fn give_back(&mut self, work: &Work) -> bool {
        let Some(player) = &self.player else { return false };
        let owed = work.owed(&self.desk, player);
        if owed.is_empty() {
            return false;
        }
        for owned in owed {
            self.perform(Act::new(&self.desk, Deed::Own(owned)));
        }
        self.page = self.current();
        true
    }
}
