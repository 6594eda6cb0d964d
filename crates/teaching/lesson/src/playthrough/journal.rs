//! What a replay notes for a teacher: each step's lines with their errors, and its open checks.

use super::Happened;
use super::replay::Played;
use crate::explanations::failure;
use crate::player::Player;
use crate::script::transcript::Action;
use api::Timestamp;
use locale::Language;
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};
use terminal::{Finished, FinishedLine};

/// The shell's status after Ctrl+C.
const INTERRUPTED: i32 = 130;

/// What a learner did while one step was open, or after the last step.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct StepJournal {
    /// The lines that were typed, in the order of their ends.
    pub commands: Vec<TypedLine>,
    /// What was unmet when the step was skipped, or when the replay ended in it.
    pub open_checks: Vec<OpenCheck>,
}

/// A line that a learner typed, and what came of it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct TypedLine {
    /// The terminal at which it was typed.
    pub terminal: String,
    /// The line as typed.
    pub line: String,
    /// Its exit status, unless it is still running.
    pub exit: Option<i32>,
    /// The reason that it gave for its failure.
    pub error: Option<String>,
    /// Whether the lesson wanted the learner to see that error.
    pub is_expected: bool,
}

/// A check line that keeps its step from passing.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct OpenCheck {
    /// The line's place among the lines of its step.
    pub index: usize,
    /// Its sentence, or its source if the lesson hides it.
    pub text: String,
}

/// How far a player has come. A later state is greater.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
struct Reached {
    step: usize,
    lines: usize,
}

impl Reached {
    fn of(player: &Player) -> Self {
        Self { step: player.current(), lines: player.lines_reached() }
    }
}

/// The error of a command whose line may still be running.
#[derive(Debug)]
struct Complaint {
    typed: Timestamp,
    reason: String,
    has_met_check: bool,
}

/// Follows one replay.
#[derive(Debug)]
pub(super) struct Journal {
    steps: Vec<StepJournal>,
    /// The player's state before the event or input that is being noted.
    reached: Reached,
    /// The first error of each terminal's line. Later ones often only follow from it.
    complaints: BTreeMap<String, Complaint>,
}

impl Journal {
    pub(super) fn new(player: &Player) -> Self {
        Self {
            steps: vec![StepJournal::default(); player.lesson().steps.len() + 1],
            reached: Reached::of(player),
            complaints: BTreeMap::new(),
        }
    }

    /// Notes what the open step lacks, since the player forgets that when it goes on.
    pub(super) fn before_skip(&mut self, played: &Played) {
        if played.player.lesson().is_exam() {
            self.steps[played.player.current()].open_checks = open_checks(played);
        }
    }

    /// Notes an event or an input. `played` must not hold the steps that it has passed yet.
    pub(super) fn see(&mut self, happened: &Happened, played: &Played) {
        let reached = Reached::of(&played.player);
        for command in happened.commands.iter().filter(|own| own.failed() && !own.from_map) {
            self.note_failure(command, reached > self.reached);
        }
        for line in &happened.lines {
            let typed = self.ended(line);
            self.steps[step_at(line.started, played)].commands.push(typed);
        }
        self.reached = reached;
    }

    fn note_failure(&mut self, command: &Finished, has_met_check: bool) {
        if self.complaints.get(&command.terminal).is_some_and(|first| first.typed >= command.typed)
        {
            return;
        }
        let Some(reason) = failure::reason(command, Language::reader()) else { return };
        let complaint = Complaint { typed: command.typed, reason, has_met_check };
        self.complaints.insert(command.terminal.clone(), complaint);
    }

    fn ended(&mut self, line: &FinishedLine) -> TypedLine {
        let has_failed = line.exit != 0 && line.exit != INTERRUPTED;
        let complaint = self.complaints.remove(&line.terminal);
        let complaint = complaint.filter(|own| has_failed && own.typed == line.started);
        TypedLine {
            terminal: line.terminal.clone(),
            line: line.line.clone(),
            exit: Some(line.exit),
            is_expected: complaint.as_ref().is_some_and(|own| own.has_met_check),
            error: complaint.map(|own| own.reason),
        }
    }

    /// The steps as they stand, with the lines that are still running.
    pub(super) fn steps(&self, played: &Played) -> Vec<StepJournal> {
        let mut steps = self.steps.clone();
        steps[played.player.current()].open_checks = open_checks(played);
        for (step, journal) in steps.iter_mut().enumerate() {
            for typed in journal.commands.iter_mut().filter(|typed| typed.error.is_some()) {
                typed.is_expected |= follows_solution(typed, step, &played.player);
            }
        }
        let terminals = played.inputs.iter().filter_map(|act| act.input.terminal());
        for terminal in BTreeSet::from_iter(terminals) {
            let Some((line, started)) = played.workbench.running(terminal) else { continue };
            let typed =
                TypedLine { terminal: terminal.into(), line: line.into(), ..TypedLine::default() };
            steps[step_at(started, played)].commands.push(typed);
        }
        steps
    }
}

/// The step that was open at an instant. A step often passes before its command ends.
fn step_at(instant: Timestamp, played: &Played) -> usize {
    played.passed_at.partition_point(|passed| *passed <= instant)
}

/// Whether a line is part of a solution, and its failure has not kept the step from passing.
fn follows_solution(typed: &TypedLine, step: usize, player: &Player) -> bool {
    if step >= player.current() || player.failure(step).is_some() {
        return false;
    }
    let action = Action::Command { machine: typed.terminal.clone(), text: typed.line.clone() };
    let solutions = player.lesson().steps[step].solutions.iter();
    solutions.flat_map(|solution| &solution.entries).any(|entry| entry.action == action)
}

/// The unmet lines of the open step. Those that wait for others were not judged, and may hold.
fn open_checks(Played { player, workbench, .. }: &Played) -> Vec<OpenCheck> {
    let Some(step) = player.step() else { return Vec::new() };
    let shown = player.view(workbench).steps.swap_remove(player.current()).checks;
    let mut open = Vec::new();
    for index in player.open_lines() {
        let line = &step.check.lines[index];
        if player.waits_for_others(index, line) {
            continue;
        }
        let check = shown.iter().find(|check| check.line == index);
        let text = check.map_or(&line.source, |check| &check.text).clone();
        open.push(OpenCheck { index, text });
    }
    open
}
