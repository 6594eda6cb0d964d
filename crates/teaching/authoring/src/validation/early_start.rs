//! Checks that a step still passes for a student who starts it while the previous step only waits
//! for the lab to settle.
//!
//! She is trapped if the earlier step then passes, and hers stays open although she waits, looks
//! again and repeats the whole solution. If her inputs undo the earlier step, she is not: its list
//! truly says what is missing.

mod dependence;

use super::run::Solved;
use dependence::Dependence;
use lesson::checks::condition::{Condition, Line};
use lesson::format::diagnostic::Findings;
use lesson::player::Player;
use lesson::script::transcript::{Action, Entry, Transcript, Verb};
use lesson::script::{Next, Script};
use lesson::{Playthrough, Step};
use locale::say;
use terminal::{FinishedLine, command_line};

/// The verbs of `docker service` that wait for the tasks unless they get `-d`.
const WAITING_COMMANDS: [&str; 4] = [
    "docker service create",
    "docker service update",
    "docker service scale",
    "docker service rollback",
];

/// A step that is still open although its student has nothing more to do for it.
#[derive(Clone, Debug)]
pub(super) struct Unsettled {
    lab: Playthrough,
    /// The step's last command, if that must still be typed with `-d`.
    detached: Option<Script>,
}

impl Unsettled {
    /// The first such point of a solution. Nothing is played to find it.
    pub(super) fn of(solved: &Solved<'_>) -> Option<Self> {
        let step = solved.before(0).player().current();
        let last_change = solved.run.seen.changes.last().copied();
        for entry in last_change.map_or(0, |last| last + 1)..=solved.way.entries.len() {
            let lab = solved.before(entry);
            if only_waits(lab.player(), step) {
                return Some(Self { lab: lab.clone(), detached: None });
            }
        }
        let last = last_change?;
        if solved.before(last + 1).player().current() == step {
            return None;
        }
        let detached = detached(solved.way.entries.get(last)?)?;
        Some(Self { lab: solved.before(last).clone(), detached: Some(detached) })
    }

    /// Plays the solution of the next step from here, and warns if that traps the student.
    pub(super) fn hurry_into(self, step: &Step, solved: &Solved<'_>, found: &mut Findings) {
        let Some(earlier) = self.lab.player().step() else { return };
        let dependent = Dependence::of_lines(earlier, step);
        if dependent.is_empty() || solved.run.seen.changes.is_empty() {
            return;
        }
        let message = say!("proof.haste", step = step.check.id, earlier = earlier.check.id);
        let Some(index) = self.student(step, solved).and_then(Student::trap) else { return };
        // Any other line says something of the lab that is false, and that she can make true.
        let Some(dependence) = dependent.get(&index) else { return };
        found.warn(step.check.lines[index].place, "W222", message, dependence.fix(solved));
    }

    fn student<'a>(self, step: &'a Step, solved: &'a Solved<'a>) -> Option<Student<'a>> {
        let index = solved.before(0).player().current();
        let mut lab = self.lab.without_advice();
        if let Some(mut command) = self.detached {
            lab.play(&mut command);
        }
        only_waits(lab.player(), index - 1).then_some(Student { lab, step, index, solved })
    }
}

/// The same command with `-d`, if it is one that waits for a service.
fn detached(entry: &Entry) -> Option<Script> {
    let Action::Command { machine, text } = &entry.action else { return None };
    let command = command_line::find(text, &WAITING_COMMANDS)?;
    Some(Script::command(machine, &command_line::with_option(text, &command, "-d")))
}

/// Whether a step is open, and time alone could meet its open lines.
fn only_waits(player: &Player, step: usize) -> bool {
    player.current() == step && !open_lines(player).any(needs_student)
}

fn open_lines(player: &Player) -> impl Iterator<Item = &Line> {
    player.open_lines().into_iter().filter_map(|index| player.step()?.check.lines.get(index))
}

fn needs_student(line: &Line) -> bool {
    line.judges_answer() || line.conditions.iter().all(Condition::stays_met)
}

/// The hasty student in her own lab.
#[derive(Clone)]
struct Student<'a> {
    lab: Playthrough,
    /// The step that she does too soon, and its place in the lesson.
    step: &'a Step,
    index: usize,
    /// That step as a patient student did it.
    solved: &'a Solved<'a>,
}

impl Student<'_> {
    /// The line of the step that she cannot meet.
    fn trap(mut self) -> Option<usize> {
        if !self.hurry() {
            return None;
        }
        self.wait_for(self.index - 1);
        if !self.has_begun() {
            return None;
        }
        self.wait_for(self.index);
        let mut repeating = self.clone();
        if open_lines(self.lab.player()).any(needs_student) {
            self.repeat(&self.without_changes());
        }
        if self.has_passed() {
            return None;
        }
        repeating.repeat(self.solved.way);
        if repeating.has_passed() {
            return None;
        }
        let player = self.lab.player();
        let mut open = player.open_lines().into_iter();
        open.find(|index| !player.waits_for_others(*index, &self.step.check.lines[*index]))
    }

    fn has_begun(&self) -> bool {
        self.lab.player().current() >= self.index
    }

    fn has_passed(&self) -> bool {
        self.lab.player().current() > self.index
    }

    /// Plays the solution without the pauses before its first change. The result says whether the
    /// step can still be a trap: she was ahead of it, and none of her changes was refused.
    fn hurry(&mut self) -> bool {
        let Some(&first_change) = self.solved.run.seen.changes.first() else { return false };
        let mut way = self.solved.way.clone();
        for entry in way.entries.iter_mut().take(first_change) {
            if let Action::Verb(pause @ (Verb::Wait { .. } | Verb::Settle)) = &mut entry.action {
                *pause = Verb::Wait { ms: 0 };
            }
        }
        let mut script = Script::new(&way);
        loop {
            if self.has_passed() || self.has_begun() && script.position() <= first_change {
                return false;
            }
            // The step's variables are not bound yet, so she means the patient student's objects.
            let named_by =
                if self.has_begun() { &self.lab } else { self.solved.before(script.position()) };
            let next = script.next(self.lab.workbench(), Some(named_by.player()));
            let Some(happened) = self.lab.follow(next) else { return script.endless().is_none() };
            if happened.lines.iter().any(|line| self.is_refused(line, &script)) {
                return false;
            }
        }
    }

    /// Whether a line has failed that made a change for the patient student.
    fn is_refused(&self, line: &FinishedLine, script: &Script) -> bool {
        let Some(entry) = script.command_of(&line.line) else { return false };
        let Solved { way, run, .. } = self.solved;
        let is_change = run.seen.changes.iter().any(|at| way.entries[*at].place == entry.place);
        let usual = run.seen.ended.iter().find(|ended| ended.entry.place == entry.place);
        is_change && line.exit != 0 && usual.is_some_and(|ended| ended.line.exit == 0)
    }

    /// Waits while a step is open, unless the lab is at rest and all that is missing is up to her.
    fn wait_for(&mut self, step: usize) {
        let patience_ms = self.lab.player().step().map_or(0, Step::patience_ms);
        let until = self.lab.now().after_us(patience_ms * 1000);
        while self.lab.player().current() == step && self.lab.now() < until {
            if open_lines(self.lab.player()).all(needs_student)
                && self.lab.workbench().lab().quiet()
            {
                return;
            }
            self.lab.follow(Next::Event);
        }
    }

    fn repeat(&mut self, way: &Transcript) {
        let mut script = Script::new(way);
        while !self.has_passed() {
            let next = script.next(self.lab.workbench(), Some(self.lab.player()));
            if self.lab.follow(next).is_none() {
                return self.wait_for(self.index);
            }
        }
    }

    /// The looks, requests, answers and pauses of the solution.
    fn without_changes(&self) -> Transcript {
        let entries = self.solved.way.entries.iter().enumerate();
        let kept = entries.filter(|(at, _)| !self.solved.run.seen.changes.contains(at));
        Transcript { entries: kept.map(|(_, entry)| entry.clone()).collect() }
    }
}
