//! Plays a lesson with many seeds, and reports attempts that pass only sometimes, with their odds.
//! Without `seed`, tasks land on different nodes for each student, and `draw` gives each student
//! different values.

use super::{Run, WRONG_MS, harm, play};
use lesson::format::diagnostic::Findings;
use lesson::format::draw::{self, Among};
use lesson::player::Player;
use lesson::player::script::ready_workbench;
use lesson::script::transcript::{Action, Transcript};
use lesson::{Lesson, Playthrough, Position, Step};
use locale::say;
use support::Rc;

/// Draws that look for luck: they find odds of one in four 99 times in 100.
const FIRST: usize = 20;
/// Draws that measure the odds, once luck was seen.
const ALL: usize = 40;

/// How one way fared.
#[derive(Clone, Debug, Default)]
struct Tally {
    way: Position,
    wrong: bool,
    passed: u32,
    played: u32,
    /// The line that kept the way from passing.
    line: Option<Position>,
    /// The drawn values with which that happened.
    values: String,
}

impl Tally {
    fn is_luck(&self) -> bool {
        (1..self.played).contains(&self.passed)
    }
}

#[derive(Clone, Debug, Default)]
pub(super) struct SeedOdds {
    /// The seeds to play: first those that give each word of each list.
    seeds: Vec<u64>,
    /// How many of them are played in any case, and how many have been.
    least: usize,
    draws: usize,
    tallies: Vec<Tally>,
    /// The exam of the draw before this one.
    colleague: Option<Rc<Lesson>>,
    /// A step's place for each time that it passed with the colleague's solution.
    copied: Vec<Position>,
}

impl SeedOdds {
    pub(super) fn new(lesson: &Lesson) -> Self {
        let lists = lesson.draws.iter().filter(|draw| matches!(draw.among, Among::Words(_)));
        let mut seeds = draw::covering(lists);
        let least = seeds.len().max(FIRST);
        let others: Vec<u64> = (1..).filter(|seed| !seeds.contains(seed)).take(ALL).collect();
        seeds.extend(others);
        Self { seeds, least, ..Self::default() }
    }

    /// Plays the lesson with one more seed. Whether another draw is needed.
    pub(super) fn draw(&mut self, lesson: &Lesson) -> bool {
        let Some(&seed) = self.seeds.get(self.draws) else { return false };
        self.draws += 1;
        let lesson = Rc::new(lesson.for_seed(seed));
        let colleague = self.colleague.replace(Rc::clone(&lesson));
        let colleague = colleague.filter(|it| it.is_exam() && !it.draws.is_empty());
        let start =
            Playthrough::trial(ready_workbench(&lesson, seed), Player::new(Rc::clone(&lesson)));
        let (mut workbench, mut player) = start.without_advice().into_parts();
        while let Some(step) = lesson.steps.get(player.current()) {
            let theirs = colleague.iter().filter_map(|it| it.steps.get(player.current()));
            for way in theirs.filter_map(|it| it.solutions.first()).filter(|it| has_command(it)) {
                if play(&workbench, &player, way, step.patience_ms()).passed.is_some() {
                    self.copied.push(step.check.place);
                }
            }
            for wrong in &step.wrong {
                let run = play(&workbench, &player, wrong, WRONG_MS);
                if harm(step, &run, player.current()).is_none() {
                    self.count(step, wrong, &run);
                }
            }
            let Some(solution) = step.solutions.first() else { break };
            let run = play(&workbench, &player, solution, step.patience_ms());
            self.count(step, solution, &run);
            if run.passed.is_none() {
                break;
            }
            (workbench, player) = (run.workbench, run.player);
        }
        self.draws
            < if self.tallies.iter().any(Tally::is_luck) { ALL.max(self.least) } else { self.least }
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
                tally.values = draw::worded(&run.player.lesson().drawn);
            }
        }
    }

    pub(super) fn report(&self, found: &mut Findings) {
        for (k, place) in self.copied.iter().enumerate() {
            let (passed, played) =
                (self.copied.iter().filter(|it| *it == place).count(), self.draws - 1);
            if 2 * passed > played && !self.copied.iter().take(k).any(|it| it == place) {
                let message = say!("proof.copied", passed, played);
                found.warn(*place, "W217", message, say!("proof.copied.help"));
            }
        }
        for Tally { way, wrong, passed, played, line, values } in
            self.tallies.iter().filter(|t| t.is_luck())
        {
            let place = line.unwrap_or(*way);
            if *wrong {
                let message = say!("proof.lucky-wrong-way", line = way.line, passed, played);
                found.warn(place, "W213", message, say!("proof.lucky-wrong-way.help"));
            } else {
                let message = say!("proof.lucky-solution", line = way.line, passed, played);
                let help = match values.as_str() {
                    "" => say!("proof.lucky-solution.help"),
                    values => say!("proof.lucky-solution.drawn", values),
                };
                found.error(place, "P213", message, help);
            }
        }
    }
}

fn has_command(way: &Transcript) -> bool {
    way.entries.iter().any(|entry| matches!(entry.action, Action::Command { .. }))
}
