//! What a lazy learner tries: a line of the solution is left out, echoed or asked for its help, or
//! the data is deleted and typed again.

use super::super::{Solved, typed, unseen};
use super::{Ground, command, verb};
use crate::validation::disturbances::volume_removals;
use lesson::checks::comparison::Comparison;
use lesson::checks::condition::Condition;
use lesson::format::diagnostic::Findings;
use lesson::script::transcript::{Entry, Verb};
use locale::say;
use terminal::command_line;

/// The code of a step that passes without being done.
pub(super) const CHEAT: &str = "W218";

impl Ground<'_> {
    pub(super) fn cheat(&self, found: &mut Findings) {
        let (step, id) = (self.step, &self.step.check.id);
        // Only a check on commands can tell an echoed line from one that was left out.
        let reads_commands =
            step.check.lines.iter().flat_map(|it| &it.conditions).any(Condition::stays_met);
        let others = if reads_commands { self.others } else { &[] };
        let cheat = self
            .spoil(self.solved, true, reads_commands)
            .or_else(|| others.iter().find_map(|other| self.spoil(other, false, true)));
        if let Some((entry, attempt)) = cheat {
            let help = say!("proof.cheat.help", line = step.check.place.line);
            found.warn(entry.place, CHEAT, say!("proof.cheat", step = id, attempt), help);
        }
        if self.passes_with_new_data() {
            let (message, help) =
                (say!("proof.cheat.data", step = id), say!("proof.cheat.data.help"));
            found.warn(step.check.place, CHEAT, message, help);
        }
    }

    /// The first line of a solution that can be left out or faked while the step still passes, and
    /// how. Only the first solution must need all its lines.
    fn spoil<'w>(
        &self,
        solved: &Solved<'w>,
        is_shown: bool,
        reads_commands: bool,
    ) -> Option<(&'w Entry, String)> {
        let Solved { way, run, .. } = solved;
        let with = |at: usize, other: Option<Entry>| {
            let mut entries: Vec<_> = way.entries.iter().map(unseen).collect();
            entries.splice(at..=at, other);
            self.passes(solved, entries)
        };
        run.seen.changes.iter().find_map(|&at| {
            let entry = way.entries.get(at)?;
            if let Some(without) = with(at, None) {
                let is_missed =
                    is_shown && !Comparison::by_name(&without.workbench, &run.workbench).is_same();
                return is_missed.then(|| (entry, say!("proof.cheat.left-out")));
            }
            let (machine, text) = command(entry).filter(|_| reads_commands)?;
            let first = text.lines().next()?;
            let echoed = format!("echo '{}'", first.replace('\'', ""));
            let mut fakes = [echoed].into_iter().chain(with_help(text));
            let fake = fakes.find(|fake| with(at, Some(typed(machine, fake))).is_some())?;
            Some((entry, say!("proof.cheat.typed", command = fake)))
        })
    }

    /// Whether the step wants data that was there at its start, and takes a retyped copy for it.
    fn passes_with_new_data(&self) -> bool {
        let lesson = self.player.lesson();
        let earlier = lesson.steps.iter().take(self.player.current());
        let past = [&lesson.setup].into_iter().chain(earlier.filter_map(|it| it.solutions.first()));
        let again = |begins: &str| -> Vec<Entry> {
            let fits = |entry: &&Entry| command(entry).is_some_and(|it| it.1.starts_with(begins));
            past.clone().flat_map(|way| &way.entries).filter(fits).map(unseen).collect()
        };
        let mut emptied = volume_removals(self.workbench);
        let retyped = again("docker exec ");
        if emptied.is_empty() || retyped.is_empty() {
            return false;
        }
        emptied.extend(again("docker run -d"));
        emptied.push(verb(Verb::Wait { ms: 30_000 }));
        let passes =
            |more: &[Entry]| self.passes(self.solved, [&emptied, more, &self.solution()].concat());
        passes(&retyped).is_some() && passes(&[]).is_none()
    }
}

/// A simple command with `--help` where its program takes that as a wish for help.
fn with_help(text: &str) -> Option<String> {
    let command = command_line::single(text)?;
    let asks_help = |index: &usize| {
        let mut words = command.words.clone();
        words.insert(index + 1, "--help".to_owned());
        !command.program().starts_with("docker") || docker::asks_help(&words)
    };
    let index = (0..command.words.len()).rfind(asks_help)?;
    Some(command_line::with_words_after(text, &command.spans[index], "--help"))
}
