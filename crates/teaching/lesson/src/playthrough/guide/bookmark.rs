//! The student's place among the commands of the open step's text.

use super::route::{commands, is_line};
use crate::playthrough::trail::line_reads;
use crate::playthrough::{Happened, Playthrough};
use terminal::{FinishedLine, command_line};

#[derive(Clone, Debug, Default)]
pub(in crate::playthrough) struct Bookmark {
    /// The place of the command that is due. After the last one, it is their number.
    pub(in crate::playthrough) next: usize,
    /// Whether the student has changed something in another way than by the due command.
    pub(in crate::playthrough) has_strayed: bool,
    /// The later commands that have already changed the lab, before their turn.
    early: Vec<usize>,
    /// Whether the last line was the due command with other options, or on another machine.
    is_last_similar: bool,
}

impl Bookmark {
    /// `has_advanced` says that the last move has met a check line for the first time.
    pub(in crate::playthrough) fn see(
        &mut self,
        playthrough: &Playthrough,
        happened: &Happened,
        has_advanced: bool,
    ) {
        if !happened.passed.is_empty() {
            return *self = Self::default();
        }
        // The line that has passed the last step may end only in this one.
        let begun = playthrough.passed_at().last().copied().unwrap_or_default();
        for line in happened.lines.iter().filter(|line| line.started >= begun) {
            self.take_line(line, playthrough);
        }
        // Another way to do the command's job counts once the checks show that it has worked.
        if self.is_last_similar && has_advanced {
            self.step_on();
        }
    }

    /// A command counts in its turn even if it fails, since lessons ask for errors.
    fn take_line(&mut self, typed: &FinishedLine, playthrough: &Playthrough) {
        let (player, workbench) = (playthrough.player(), playthrough.workbench());
        let Some(step) = player.step() else { return };
        let fill =
            |(machine, text)| (player.fill(machine, workbench), player.fill(text, workbench));
        let left = Vec::from_iter(commands(step).skip(self.next).map(fill));
        let is_typed = |(machine, text): &(String, String)| {
            *machine == typed.machine && is_line(text, &typed.line)
        };
        let has_failed = typed.exit != 0;
        self.is_last_similar = false;
        match left.iter().position(is_typed) {
            Some(0) => return self.step_on(),
            Some(later) if !has_failed && !line_reads(&typed.line) => {
                self.early.push(self.next + later);
            }
            Some(_) | None => {}
        }
        self.has_strayed |= !line_reads(&typed.line);
        self.is_last_similar =
            !has_failed && left.first().is_some_and(|(_, due)| name(due) == name(&typed.line));
    }

    fn step_on(&mut self) {
        self.is_last_similar = false;
        self.next += 1;
        while self.early.contains(&self.next) {
            self.next += 1;
        }
    }

    /// Goes to the command from which a copy has finished the step.
    pub(super) fn move_to(&mut self, next: usize) {
        if next != self.next {
            *self = Self { next, has_strayed: self.has_strayed, ..Self::default() };
        }
    }
}

/// The name of a line's first command, such as `docker service ps`.
fn name(line: &str) -> Option<String> {
    command_line::commands(line).first().map(|command| command_line::name(&command.words))
}
