//! The commands of a step's text, with all that its solution does between them: waits, answers,
//! and the work that the text describes in words.

use crate::format::lesson::Step;
use crate::playthrough::recovery::probe::{may_change, tail};
use crate::script::transcript::{Action, Entry, Transcript};
use terminal::command_line;

/// What a command of the text has in the place of a word that the student must find.
pub(crate) const GAP: &str = "___";

pub(super) struct Route {
    whole: Transcript,
    /// The place in `whole` of each command of the text.
    commands: Vec<usize>,
}

/// The rest of a route.
pub(super) struct Tail {
    /// The place among the text's commands of the first one that it has.
    pub(super) next: usize,
    pub(super) way: Transcript,
}

/// The machine and the line of each command in a step's text.
pub(crate) fn commands(step: &Step) -> impl Iterator<Item = (&str, &str)> {
    step.console.entries.iter().filter_map(command)
}

pub(crate) fn command(entry: &Entry) -> Option<(&str, &str)> {
    let Action::Command { machine, text } = &entry.action else { return None };
    Some((machine, text))
}

/// Whether a line is a command of the text, with its gap filled.
pub(super) fn is_line(shown: &str, line: &str) -> bool {
    match shown.split_once(GAP) {
        Some((start, _)) => line.starts_with(start) && !line.contains(GAP),
        None => command_line::is_same(shown, line),
    }
}

impl Route {
    pub(super) fn of(step: &Step) -> Option<Self> {
        let mut solution = step.solutions.first()?.entries.as_slice();
        let mut route = Self { whole: Transcript::default(), commands: Vec::new() };
        for shown in &step.console.entries {
            let Some((machine, text)) = command(shown) else { continue };
            let is_it = |entry: &Entry| {
                command(entry).is_some_and(|(own, line)| own == machine && is_line(text, line))
            };
            match solution.iter().position(is_it) {
                Some(place) => {
                    route.whole.entries.extend_from_slice(&solution[..=place]);
                    solution = &solution[place + 1..];
                }
                None => route.whole.entries.push(shown.clone()),
            }
            route.commands.push(route.whole.entries.len() - 1);
        }
        route.whole.entries.extend_from_slice(solution);
        Some(route)
    }

    /// Whether the text has every command that changes something.
    pub(super) fn is_all_in_text(&self) -> bool {
        !(0..self.whole.entries.len()).any(|place| self.is_own_work(place))
    }

    fn is_own_work(&self, place: usize) -> bool {
        !self.commands.contains(&place) && may_change(&self.whole.entries[place])
    }

    pub(super) fn may_change_at(&self, command: usize) -> bool {
        self.commands.get(command).is_some_and(|place| may_change(&self.whole.entries[*place]))
    }

    /// The tails that begin with a command of the text, then with the earlier ones, and then with
    /// the later ones.
    pub(super) fn tails_around(&self, command: usize) -> Vec<Tail> {
        let count = self.commands.len();
        let order = (0..=command.min(count)).rev().chain(command + 1..=count);
        order.flat_map(|next| self.tails_at(next, command)).collect()
    }

    /// The student may have done any part of the work that precedes a command. The text's commands
    /// may also do the solution's work in other words, which must then not be done twice. No
    /// highlight can ask for that work again, so repeated commands must do without it.
    fn tails_at(&self, next: usize, due: usize) -> Vec<Tail> {
        let first = next.checked_sub(1).map_or(0, |before| self.commands[before] + 1);
        let end = self.whole.entries.len();
        let last = self.commands.get(next).copied().unwrap_or(end);
        let starts = (first..=last).filter(|start| *start == first || self.is_own_work(start - 1));
        let repeated = self.commands.iter().take(due).skip(next).last().copied().unwrap_or(0);
        let starts = starts.filter(|start| !(*start..repeated).any(|it| self.is_own_work(it)));
        let mut ways = Vec::from_iter(starts.map(|start| tail(&self.whole, start)));
        if (last..end).any(|place| self.is_own_work(place)) {
            let kept = (0..end).filter(|place| *place < last || !self.is_own_work(*place));
            let entries = kept.map(|place| self.whole.entries[place].clone()).collect();
            ways.push(tail(&Transcript { entries }, last));
        }
        ways.into_iter().map(|way| Tail { next, way }).collect()
    }
}
