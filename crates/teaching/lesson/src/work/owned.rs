//! What a learner owns, whatever a replay comes to: the step reached, and the edited files.
//!
//! A corrected model may answer an old command otherwise. These inputs keep such a correction from
//! costing anybody their work.

use super::{TimedInput, UserInput, Work, seen};
use crate::Player;
use terminal::{MachineFile, Workbench, WorkbenchInput};

/// A longer text was not typed, and would only swell the work.
const MAX_BYTES: usize = 100_000;

/// A state that a replay restores if it has not come to it by itself.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Owned {
    /// A file has this text.
    Text {
        /// Which file.
        file: MachineFile,
        /// All of its text.
        text: String,
    },
    /// So many steps lie behind the learner.
    Steps(u32),
}

impl Owned {
    /// The present text of a file that nano or vi has saved. Their keys alone would make another
    /// text of a file that began otherwise.
    #[must_use]
    pub fn text_of(file: MachineFile, workbench: &Workbench) -> Option<Self> {
        let text = workbench.file_text(&file).filter(|text| text.len() <= MAX_BYTES)?;
        Some(Self::Text { file, text })
    }

    /// Brings the lab and the lesson to this state. Where they are in it, nothing happens.
    pub fn restore(self, workbench: &mut Workbench, player: Option<&mut Player>) {
        match (self, player) {
            (Self::Text { file, text }, _)
                if workbench.file_text(&file).as_ref() != Some(&text) =>
            {
                let MachineFile { machine, path } = file;
                workbench.input(WorkbenchInput::PutFile {
                    machine,
                    path,
                    content: text.into_bytes(),
                });
            }
            (Self::Steps(steps), Some(player)) => player.carry_to(steps as usize, workbench),
            (Self::Text { .. } | Self::Steps(_), _) => {}
        }
    }
}

impl Work {
    /// What the learner must get back after a replay of this work that has ended so. It is empty
    /// unless the replay has passed fewer steps than they had.
    #[must_use]
    pub fn owed(&self, workbench: &Workbench, player: &Player) -> Vec<Owned> {
        let reached = self.reached(workbench, player).min(player.lesson().steps.len());
        if reached <= player.current() {
            return Vec::new();
        }
        let mut owed = Vec::new();
        for (file, text) in self.last_saved() {
            match workbench.file_text(&file) {
                Some(present) if present == text => continue,
                // A command may have changed the file since, so that text stays beside it.
                Some(present) => {
                    let backup = MachineFile { path: format!("{}~", file.path), ..file.clone() };
                    owed.push(Owned::Text { file: backup, text: present });
                }
                None => {}
            }
            owed.push(Owned::Text { file, text: text.to_owned() });
        }
        owed.extend(u32::try_from(reached).map(Owned::Steps));
        owed
    }

    /// The number of steps that lay behind the learner when the work was kept.
    fn reached(&self, workbench: &Workbench, player: &Player) -> usize {
        // The steps of a missing edition are not those of the text that stands in for it.
        if self.head.text.as_ref().is_some_and(|text| self.head.names_another(text)) {
            return 0;
        }
        match self.passed {
            Some(passed) => passed as usize,
            // Earlier builds' links do not count their steps. Their record also has steps that were
            // undone, so it is asked only if the replay has visibly gone another way.
            None if self.seen != 0 && self.seen != seen(workbench) => {
                self.record.last_ended(player.lesson()).map_or(0, |step| step + 1)
            }
            None => 0,
        }
    }

    /// Each edited file with the text that was saved last.
    fn last_saved(&self) -> Vec<(MachineFile, &str)> {
        let mut saved = Vec::new();
        for (file, text) in self.inputs.iter().filter_map(saved_text) {
            saved.retain(|(earlier, _)| *earlier != file);
            saved.push((file, text));
        }
        saved
    }
}

fn saved_text(act: &TimedInput) -> Option<(MachineFile, &str)> {
    if let UserInput::Workbench(WorkbenchInput::SaveFile { machine, path, text }) = &act.input {
        return Some((MachineFile { machine: machine.clone(), path: path.clone() }, text));
    }
    let UserInput::Own(Owned::Text { file, text }) = &act.input else { return None };
    Some((file.clone(), text))
}

/// The number of first inputs that undo leaves alone, because the learner would lose with them the
/// steps that they were given back.
#[must_use]
pub fn settled(inputs: &[TimedInput]) -> usize {
    let given_back =
        inputs.iter().rposition(|act| matches!(act.input, UserInput::Own(Owned::Steps(_))));
    given_back.map_or(0, |place| place + 1)
}
