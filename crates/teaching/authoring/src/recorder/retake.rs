//! Plays a teacher's inputs again in the lesson's own lab, without her slips and her idle time.

use super::entries::is_failure;
use super::offers;
use super::tape::{RecordedInput, Tape};
use crate::draft::changes::{self, Statement, Weight};
use crate::draft::sandbox::{Shown, Stage, command, settle, wait};
use crate::draft::write;
use crate::recorder::settling::{LONG_WAIT_US, Rest};
use api::SECOND_US;
use lesson::format::diagnostic::distance;
use lesson::script::transcript::{Action, Entry};
use locale::say;
use terminal::{Workbench, command_line};

/// A transcript breaks off a command that has run for so long.
const ENDLESS_US: u64 = 120 * SECOND_US;

/// The commands that wait for their service for ever, unless they get `--detach`.
const WAITING: [&str; 4] = [
    "docker service create",
    "docker service update",
    "docker service scale",
    "docker service rollback",
];

/// One step, played again.
pub(super) struct Retake {
    pub(super) solution: Vec<Entry>,
    /// What the step may have made true.
    pub(super) statements: Vec<Statement>,
}

/// One input, played again.
pub(super) struct Attempt {
    pause: Option<Entry>,
    pub(super) entry: Entry,
    pub(super) shown: Shown,
    /// The lab when the entry began.
    pub(super) before: Workbench,
    /// The lab when the entry had ended.
    pub(super) stage: Stage,
    is_endless: bool,
}

impl Attempt {
    fn new(stage: &Stage, pause: Option<Entry>, entry: Entry) -> Self {
        let mut stage = stage.clone();
        if let Some(pause) = &pause {
            stage.play(pause);
        }
        let before = stage.workbench().clone();
        let shown = stage.play(&entry);
        let is_endless = stage.workbench().now().since_us(before.now()) >= ENDLESS_US;
        Self { pause, entry, shown, before, stage, is_endless }
    }

    pub(super) fn has_failed(&self) -> bool {
        is_failure(self.shown.exit)
    }

    /// Adds the attempt to a transcript, and gives the lab behind it.
    fn keep(self, entries: &mut Vec<Entry>) -> Stage {
        entries.extend(self.pause);
        entries.push(self.entry);
        self.stage
    }
}

/// Plays all inputs of a tape as a setup, which needs no errors and no looks.
pub(super) fn setup(stage: &mut Stage, tape: &mut Tape) -> Vec<Entry> {
    let mut entries = Vec::new();
    let mut idle_since = None;
    while let Some(input) = tape.inputs.pop_front() {
        let Some(attempt) = repeat(stage, &input, idle_since, &mut tape.remarks) else { continue };
        let is_dockers = attempt.shown.main_command().is_some_and(offers::is_of_docker);
        let is_look = is_dockers && !attempt.shown.changes() && !attempt.shown.screen.is_empty();
        if !attempt.has_failed() && !is_look {
            *stage = attempt.keep(&mut entries);
            tape.names.learn(stage.workbench());
            idle_since = Some(input.ended);
        }
    }
    // A setup settles by itself.
    let pause = Rest::of(stage.workbench()).pause(u64::MAX);
    entries.extend(pause.filter(|pause| *pause != settle()));
    entries
}

/// Plays the first inputs of a tape as one step. It ends before an input that undoes one of them.
pub(super) fn step(start: &Stage, tape: &mut Tape) -> Retake {
    let all = Vec::from_iter(tape.inputs.iter().map(|input| input.entry.clone()));
    let mut stage = start.clone();
    stage.go_on(&tape.names.lets(&write::transcript(&all)));
    let mut solution = Vec::new();
    let mut of_commands = Vec::new();
    let mut rest = Rest::of(start.workbench());
    let mut idle_since = None;
    while let Some(input) = tape.inputs.pop_front() {
        if tape.inputs.front().is_some_and(|next| is_slip(&input, next)) {
            continue;
        }
        let Some(attempt) = repeat(&stage, &input, idle_since, &mut tape.remarks) else { continue };
        let after = Rest::of(attempt.stage.workbench());
        if changes::is_undone(start.workbench(), &attempt.before, &after.workbench) {
            tape.inputs.push_front(input);
            break;
        }
        tape.names.learn(&after.workbench);
        let changed = changes::between(&rest.workbench, &after.workbench, &mut tape.names);
        let has_effect = changed.iter().any(|change| change.weight != Weight::Optional);
        of_commands.extend(offers::of_command(&attempt, has_effect));
        stage = attempt.keep(&mut solution);
        rest = after;
        idle_since = Some(input.ended);
    }
    if let Some(pause) = rest.pause(u64::MAX) {
        stage.play(&pause);
        solution.push(pause);
    }
    let mut statements = changes::between(start.workbench(), stage.workbench(), &mut tape.names);
    statements.extend(of_commands);
    Retake { solution, statements }
}

/// Whether a command has failed by a typo that the next one mends.
fn is_slip(input: &RecordedInput, next: &RecordedInput) -> bool {
    let Action::Command { machine, text } = &input.entry.action else { return false };
    let Action::Command { machine: next_machine, text: mended } = &next.entry.action else {
        return false;
    };
    // A request that fails at one address and works at the next may be what the step is about.
    input.has_failed
        && command_line::find(text, &["curl"]).is_none()
        && !next.has_failed
        && machine == next_machine
        && distance(text, mended) <= 1 + mended.len() / 12
}

/// Plays an input so that it ends as it did for the teacher, or remarks that it cannot be played.
fn repeat(
    stage: &Stage,
    input: &RecordedInput,
    idle_since: Option<u64>,
    remarks: &mut Vec<String>,
) -> Option<Attempt> {
    let idle_us = idle_since.map_or(u64::MAX, |since| input.started.saturating_sub(since));
    let first_pause = idle_since.and_then(|_| Rest::of(stage.workbench()).pause(idle_us));
    let mut attempt = Attempt::new(stage, first_pause, input.entry.clone());
    let Action::Command { text, .. } = &input.entry.action else { return Some(attempt) };
    if attempt.has_failed() != input.has_failed && idle_us >= SECOND_US && !attempt.is_endless {
        // A program in a container may need time although the swarm is at rest.
        let longer = wait(idle_us.min(LONG_WAIT_US));
        attempt = Attempt::new(stage, Some(longer), input.entry.clone());
    }
    if let Some(detached) = detached(&input.entry).filter(|_| attempt.is_endless) {
        attempt = Attempt::new(stage, attempt.pause, detached);
    }
    let command = text.lines().next().unwrap_or_default();
    let is_stuck = attempt.is_endless || !attempt.stage.has_prompts();
    if is_stuck {
        remarks.push(say!("draft.remark.endless", command));
        return None;
    }
    if attempt.has_failed() && !input.has_failed {
        remarks.push(say!("draft.remark.fails", command));
        return None;
    }
    if input.has_failed && !attempt.has_failed() {
        remarks.push(say!("draft.remark.works", command));
    }
    Some(attempt)
}

/// The same command, if it is one that can be told not to wait for its service.
fn detached(entry: &Entry) -> Option<Entry> {
    let Action::Command { machine, text } = &entry.action else { return None };
    let text = command_line::with_option(text, &command_line::find(text, &WAITING)?, "--detach");
    Some(command(machine, &text))
}
