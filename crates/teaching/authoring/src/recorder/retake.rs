//! Plays a teacher's deeds again in the lesson's own lab, without her slips and her idle time.

use super::entries::is_failure;
use super::offers;
use super::rest::{LONG_WAIT_US, Rest};
use super::tape::{Deed, Tape};
use crate::draft::changes::{self, Statement, Weight};
use crate::draft::stage::{Shown, Stage, command, settle, wait};
use crate::draft::write;
use api::SECOND_US;
use lesson::format::diagnostic::distance;
use lesson::script::transcript::{Action, Entry};
use locale::say;
use terminal::{Desk, command_line};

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

/// One deed, played again.
pub(super) struct Attempt {
    pause: Option<Entry>,
    pub(super) entry: Entry,
    pub(super) shown: Shown,
    /// The lab when the entry began.
    pub(super) before: Desk,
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
        let before = stage.desk().clone();
        let shown = stage.play(&entry);
        let is_endless = stage.desk().now().since_us(before.now()) >= ENDLESS_US;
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

/// Plays all deeds of a tape as a setup, which needs no errors and no looks.
pub(super) fn setup(stage: &mut Stage, tape: &mut Tape) -> Vec<Entry> {
    let mut entries = Vec::new();
    let mut idle_since = None;
    while let Some(deed) = tape.deeds.pop_front() {
        let Some(attempt) = repeat(stage, &deed, idle_since, &mut tape.remarks) else { continue };
        let is_dockers = attempt.shown.main_command().is_some_and(offers::is_of_docker);
        let is_look = is_dockers && !attempt.shown.changes() && !attempt.shown.screen.is_empty();
        if !attempt.has_failed() && !is_look {
            *stage = attempt.keep(&mut entries);
            tape.names.learn(stage.desk());
            idle_since = Some(deed.ended);
        }
    }
    // A setup settles by itself.
    let pause = Rest::of(stage.desk()).pause(u64::MAX);
    entries.extend(pause.filter(|pause| *pause != settle()));
    entries
}

/// Plays the first deeds of a tape as one step. It ends before a deed that undoes one of them.
pub(super) fn step(start: &Stage, tape: &mut Tape) -> Retake {
    let all = Vec::from_iter(tape.deeds.iter().map(|deed| deed.entry.clone()));
    let mut stage = start.clone();
    stage.go_on(&tape.names.lets(&write::transcript(&all)));
    let mut solution = Vec::new();
    let mut of_commands = Vec::new();
    let mut rest = Rest::of(start.desk());
    let mut idle_since = None;
    while let Some(deed) = tape.deeds.pop_front() {
        if tape.deeds.front().is_some_and(|next| is_slip(&deed, next)) {
            continue;
        }
        let Some(attempt) = repeat(&stage, &deed, idle_since, &mut tape.remarks) else { continue };
        let after = Rest::of(attempt.stage.desk());
        if changes::is_undone(start.desk(), &attempt.before, &after.desk) {
            tape.deeds.push_front(deed);
            break;
        }
        tape.names.learn(&after.desk);
        let changed = changes::between(&rest.desk, &after.desk, &mut tape.names);
        let has_effect = changed.iter().any(|change| change.weight != Weight::Optional);
        of_commands.extend(offers::of_command(&attempt, has_effect));
        stage = attempt.keep(&mut solution);
        rest = after;
        idle_since = Some(deed.ended);
    }
    if let Some(pause) = rest.pause(u64::MAX) {
        stage.play(&pause);
        solution.push(pause);
    }
    let mut statements = changes::between(start.desk(), stage.desk(), &mut tape.names);
    statements.extend(of_commands);
    Retake { solution, statements }
}

/// Whether a command has failed by a typo that the next one mends.
fn is_slip(deed: &Deed, next: &Deed) -> bool {
    let Action::Command { machine, text } = &deed.entry.action else { return false };
    let Action::Command { machine: next_machine, text: mended } = &next.entry.action else {
        return false;
    };
    // A request that fails at one address and works at the next may be what the step is about.
    deed.has_failed
        && command_line::find(text, &["curl"]).is_none()
        && !next.has_failed
        && machine == next_machine
        && distance(text, mended) <= 1 + mended.len() / 12
}

/// Plays a deed so that it ends as it did for the teacher, or remarks that it cannot be played.
fn repeat(
    stage: &Stage,
    deed: &Deed,
    idle_since: Option<u64>,
    remarks: &mut Vec<String>,
) -> Option<Attempt> {
    let idle_us = idle_since.map_or(u64::MAX, |since| deed.started.saturating_sub(since));
    let first_pause = idle_since.and_then(|_| Rest::of(stage.desk()).pause(idle_us));
    let mut attempt = Attempt::new(stage, first_pause, deed.entry.clone());
    let Action::Command { text, .. } = &deed.entry.action else { return Some(attempt) };
    if attempt.has_failed() != deed.has_failed && idle_us >= SECOND_US && !attempt.is_endless {
        // A program in a container may need time although the swarm is at rest.
        let longer = wait(idle_us.min(LONG_WAIT_US));
        attempt = Attempt::new(stage, Some(longer), deed.entry.clone());
    }
    if let Some(detached) = detached(&deed.entry).filter(|_| attempt.is_endless) {
        attempt = Attempt::new(stage, attempt.pause, detached);
    }
    let command = text.lines().next().unwrap_or_default();
    let is_stuck = attempt.is_endless || !attempt.stage.has_prompts();
    if is_stuck {
        remarks.push(say!("draft.remark.endless", command));
        return None;
    }
    if attempt.has_failed() && !deed.has_failed {
        remarks.push(say!("draft.remark.fails", command));
        return None;
    }
    if deed.has_failed && !attempt.has_failed() {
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
