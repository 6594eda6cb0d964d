//! Plays one way through a step. A solution is played once, and the ways that are derived from it
//! branch off where they first differ.

use super::cause::Ended;
use super::needed::Alone;
use api::Timestamp;
use lesson::format::diagnostic::Place;
use lesson::format::transcript::{Entry, Transcript};
use lesson::player::script::{Next, Script, step};
use lesson::player::{Message, Player};
use shell::{Desk, DeskInput, Finished, is_fault};
use std::collections::BTreeSet;

/// The result of a transcript that was played at a desk.
#[derive(Clone, Debug, PartialEq)]
pub struct Run {
    /// The desk afterwards.
    pub desk: Desk,
    /// The player afterwards.
    pub player: Player,
    /// The commands that ended, with the references of their expected output filled in.
    pub(super) ended: Vec<Ended>,
    /// The player's messages meanwhile.
    pub messages: Vec<Message>,
    /// When the step was passed.
    pub passed: Option<Timestamp>,
    /// The line that does not end.
    pub endless: Option<Place>,
    /// When each entry was begun.
    pub(super) begun: Vec<Timestamp>,
    /// The entries that changed something, by their number.
    pub(super) changes: BTreeSet<usize>,
    /// Lines that were all that kept the step from passing.
    pub(super) alone: Alone,
}

impl Run {
    fn at(desk: &Desk, player: &Player) -> Self {
        Self {
            desk: desk.clone(),
            player: player.clone(),
            ended: Vec::new(),
            messages: Vec::new(),
            passed: None,
            endless: None,
            begun: Vec::new(),
            changes: BTreeSet::new(),
            alone: Alone::default(),
        }
    }

    /// The step was passed, and only then came an entry that changed something.
    pub(crate) fn is_early(&self) -> bool {
        let begun = |entry: &usize| self.begun.get(*entry);
        self.passed.is_some_and(|passed| self.changes.iter().filter_map(begun).any(|b| *b > passed))
    }
}

/// Plays `transcript`; with `patience_ms`, waits so long after it for the step to pass.
#[must_use]
pub fn play(desk: &Desk, player: &Player, transcript: &Transcript, patience_ms: u64) -> Run {
    play_on(Run::at(desk, player), Script::new(transcript), player, patience_ms, &mut |_, _| {})
}

/// A solution that was played, with the points at which another way can leave it.
pub(super) struct Solved<'s> {
    pub(super) way: &'s Transcript,
    pub(super) run: Run,
    /// The player at the step's beginning.
    start: &'s Player,
    /// One before each entry, and one after the last.
    forks: Vec<Fork>,
}

struct Fork {
    run: Run,
    script: Script,
}

impl<'s> Solved<'s> {
    pub(super) fn new(
        desk: &Desk,
        start: &'s Player,
        way: &'s Transcript,
        patience_ms: u64,
    ) -> Self {
        let mut forks = Vec::new();
        let mut keep = |run: &Run, script: &Script| {
            forks.push(Fork { run: run.clone(), script: script.clone() });
        };
        let run = play_on(Run::at(desk, start), Script::new(way), start, patience_ms, &mut keep);
        Self { way, run, start, forks }
    }

    /// The run as it was before an entry.
    pub(super) fn before(&self, entry: usize) -> &Run {
        self.forks.get(entry).map_or(&self.run, |fork| &fork.run)
    }

    /// Like [`play`] from the step's beginning, for a way that may begin with entries of this one.
    pub(super) fn branch(&self, way: &Transcript, patience_ms: u64) -> Run {
        let pairs = self.way.entries.iter().zip(&way.entries);
        let shared =
            pairs.take_while(|(own, other)| own.place == other.place && own.action == other.action);
        let at = shared.count().min(self.forks.len() - 1);
        let Fork { run, script } = &self.forks[at];
        play_on(run.clone(), script.branch(way, at), self.start, patience_ms, &mut |_, _| {})
    }
}

/// Plays a script to its end. `between` sees the run before each entry, and after the last.
fn play_on(
    mut run: Run,
    mut script: Script,
    start: &Player,
    patience_ms: u64,
    between: &mut dyn FnMut(&Run, &Script),
) -> Run {
    let said = start.last_said();
    let before = start.current();
    loop {
        let next = script.next(&run.desk, Some(&run.player));
        if script.position() > run.begun.len() || next == Next::Done {
            between(&run, &script);
        }
        run.begun.resize(script.position(), run.desk.now());
        match next {
            Next::Input(input) => {
                if matches!(input, DeskInput::Fault(_)) {
                    run.changes.extend(script.position().checked_sub(1));
                }
                run.desk.input(input);
                observe(&mut run, &script, before);
            }
            Next::Answer { id, value } => {
                run.player.answer(&id, &value, &run.desk);
                judge(&mut run, before);
            }
            Next::Event => {
                step(&mut run.desk);
                observe(&mut run, &script, before);
            }
            Next::Done => break,
        }
    }
    run.endless = script.endless();
    let until = Timestamp(run.desk.now().0 + patience_ms * 1000);
    while run.player.current() == before && run.desk.now() < until {
        step(&mut run.desk);
        observe(&mut run, &script, before);
    }
    run.messages = run.player.said_after(said).to_vec();
    run
}

fn observe(run: &mut Run, script: &Script, before: usize) {
    let finished = run.desk.take_finished();
    for line in run.desk.take_lines() {
        let Some(entry) = script.command_of(&line.line) else { continue };
        let expected = entry.expected.iter().map(|text| run.player.fill(text, &run.desk)).collect();
        let entry = Entry { expected, ..entry.clone() };
        run.ended.push(Ended::new(entry, line, finished.last().cloned(), &run.desk));
    }
    let changing = |f: &&Finished| f.changes_state || f.changed_files || is_fault(&f.words);
    for command in finished.iter().filter(changing) {
        // it may end long after the next entry was begun
        run.changes.extend(run.begun.iter().rposition(|begun| *begun <= command.started));
    }
    if run.player.observe(&run.desk, &finished) {
        judge(run, before);
    }
    let _ = (run.desk.take_events(), run.desk.take_replies());
}

/// Whether the step is passed now, and what alone keeps it from that.
fn judge(run: &mut Run, before: usize) {
    if run.player.current() == before {
        run.alone.note(&run.player);
    } else {
        run.passed.get_or_insert(run.desk.now());
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_branch_ends_like_the_same_way_from_the_start() {
        let (file, text) = course::lesson("visita-guiada").unwrap();
        let lesson = lesson::Lesson::parse(file, text).unwrap();
        let desk = lesson::ready_desk(&lesson, 1);
        let mut player = Player::new(lesson.clone().into());
        player.observe(&desk, &[]);
        let solutions = lesson.steps.iter().flat_map(|step| &step.solutions[0].entries);
        let whole = Transcript { entries: solutions.cloned().collect() };
        let solved = Solved::new(&desk, &player, &whole, 5_000);
        for left_out in 0..whole.entries.len() {
            let mut way = whole.clone();
            way.entries.remove(left_out);
            assert!(solved.branch(&way, 5_000) == play(&desk, &player, &way, 5_000), "{left_out}");
        }
        assert!(solved.branch(&whole, 5_000) == solved.run);
    }
}
