//! A lesson without `seed` gives each learner another draw: tasks land on other nodes. Its ways are
//! played with many seeds, and those that pass only sometimes are reported with their odds.

use super::{Run, WRONG_MS, harm, patience, play};
use lesson::format::diagnostic::{Findings, Place};
use lesson::format::transcript::Transcript;
use lesson::player::Player;
use lesson::player::script::ready_desk;
use lesson::{Lesson, Step};
use locale::say;
use share::Rc;

/// Draws that look for luck: they find odds of one in four 99 times in 100.
const FIRST: u64 = 16;
/// Draws that measure the odds, once luck was seen.
const ALL: u64 = 40;

/// How one way fared.
#[derive(Clone, Debug, Default)]
struct Tally {
    way: Place,
    wrong: bool,
    passed: u32,
    played: u32,
    /// The line that kept the way from passing.
    line: Option<Place>,
}

impl Tally {
    fn is_luck(&self) -> bool {
        (1..self.played).contains(&self.passed)
    }
}

#[derive(Clone, Debug, Default)]
pub(super) struct Luck {
    draws: u64,
    tallies: Vec<Tally>,
}

impl Luck {
    /// Plays the lesson with one more seed. Whether another draw is needed.
    pub(super) fn draw(&mut self, lesson: &Rc<Lesson>) -> bool {
        self.draws += 1;
        let (mut desk, mut player) =
            (ready_desk(lesson, self.draws), Player::new(Rc::clone(lesson)));
        player.observe(&desk, &[]);
        while let Some(step) = lesson.steps.get(player.current()) {
            for wrong in &step.wrong {
                let run = play(&desk, &player, wrong, WRONG_MS);
                if harm(step, &run, player.current()).is_none() {
                    self.count(step, wrong, &run);
                }
            }
            let Some(solution) = step.solutions.first() else { break };
            let run = play(&desk, &player, solution, patience(step));
            self.count(step, solution, &run);
            if run.passed.is_none() {
                break;
            }
            (desk, player) = (run.desk, run.player);
        }
        self.draws < if self.tallies.iter().any(Tally::is_luck) { ALL } else { FIRST }
    }

    fn count(&mut self, step: &Step, transcript: &Transcript, run: &Run) {
        let way = transcript.entries.first().map_or(step.place, |entry| entry.place);
        if !self.tallies.iter().any(|tally| tally.way == way) {
            self.tallies.push(Tally {
                way,
                wrong: step.wrong.contains(transcript),
                ..Tally::default()
            });
        }
        for tally in self.tallies.iter_mut().filter(|tally| tally.way == way) {
            tally.played += 1;
            tally.passed += u32::from(run.passed.is_some());
            if run.passed.is_none() {
                let open = run.player.open_lines();
                tally.line = open.first().and_then(|k| Some(step.check.lines.get(*k)?.place));
            }
        }
    }

    pub(super) fn report(&self, found: &mut Findings) {
        for Tally { way, wrong, passed, played, line } in
            self.tallies.iter().filter(|t| t.is_luck())
        {
            let place = line.unwrap_or(*way);
            if *wrong {
                let message = say!("proof.lucky-wrong-way", line = way.line, passed, played);
                found.warn(place, "W213", message, say!("proof.lucky-wrong-way.help"));
            } else {
                let message = say!("proof.lucky-solution", line = way.line, passed, played);
                found.error(place, "P213", message, say!("proof.lucky-solution.help"));
            }
        }
    }
}
