//! Replays a teacher's work, and lists what she did behind a mark.

use super::entries;
use crate::draft::names::Names;
use crate::draft::sandbox::{command, entry};
use crate::draft::write;
use crate::recorder::settling::Rest;
use lesson::playthrough::replay::{Replay, ReplayError};
use lesson::script::transcript::{Action, Entry, Verb};
use lesson::work::{self, TimedInput};
use lesson::{Happened, Lesson, Next, Playthrough, Switch, Work};
use locale::say;
use serde::{Deserialize, Serialize};
use std::collections::VecDeque;
use terminal::{Browse, Finished, FinishedLine, MachineFile, Supply, Workbench, WorkbenchInput};

/// The time that the last commands of a work get to end by themselves.
const PATIENCE_US: u64 = 60_000_000;
/// The time that a command gets to end after Ctrl+C or Ctrl+D.
const MOMENT_US: u64 = 1_000_000;

/// A place in a work. An instant would not do, since the lab's clock may stand between two acts.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Mark {
    /// The seed of the work's lab.
    lab: u64,
    /// How many inputs that [count](counts) lie before it.
    #[serde(rename = "acts")]
    inputs: usize,
    /// The instant of the last of those.
    last_at: Option<u64>,
}

/// Whether an input does something. Keys and the sizes of terminals come and go with an undo.
fn counts(act: &TimedInput) -> bool {
    use WorkbenchInput::{PutFile, Request, Supply};
    act.input.runs()
        || matches!(
            act.input,
            work::UserInput::Workbench(Request { .. } | PutFile { .. } | Supply(_))
        )
}

fn instants(inputs: &[TimedInput]) -> Vec<u64> {
    inputs.iter().filter(|act| counts(act)).map(|act| act.at).collect()
}

impl Mark {
    pub(super) const fn beginning_of(work: &Work) -> Self {
        Self { lab: work.head.seed, inputs: 0, last_at: None }
    }

    pub(super) fn end_of(work: &Work) -> Self {
        let instants = instants(&work.inputs);
        Self { lab: work.head.seed, inputs: instants.len(), last_at: instants.last().copied() }
    }

    /// A seed for a work in which this mark is not.
    pub(super) const fn next_lab(self) -> u64 {
        self.lab.wrapping_add(1)
    }

    pub(super) fn is_in(self, work: &Work) -> bool {
        let instants = instants(&work.inputs);
        let before = instants.get(..self.inputs);
        self.lab == work.head.seed && before.is_some_and(|own| own.last() == self.last_at.as_ref())
    }
}

/// Something that the teacher did.
#[derive(Clone, Debug)]
pub(super) struct RecordedInput {
    pub(super) entry: Entry,
    pub(super) started: u64,
    pub(super) ended: u64,
    pub(super) has_failed: bool,
}

/// The part of a work behind a mark.
pub(super) struct Tape {
    /// In the order of their beginnings, and without generated names.
    pub(super) inputs: VecDeque<RecordedInput>,
    /// The machine, the path and the text of each file that was brought from outside.
    pub(super) dropped_files: Vec<(String, String, String)>,
    /// The text of a `traffic` block, if the traffic was switched.
    pub(super) traffic: Option<String>,
    /// What the lesson will lack.
    pub(super) remarks: Vec<String>,
    pub(super) names: Names,
    /// The teacher's lab at the mark, at rest.
    pub(super) before: Workbench,
    /// The teacher's lab at the end, at rest.
    pub(super) after: Workbench,
}

/// Follows a replay.
struct Listener {
    tape: Tape,
    /// Where the lesson starts.
    start: Mark,
    /// Where the tape starts.
    from: Mark,
    /// How many inputs that count have been played.
    inputs: usize,
    /// The instant of the first one behind `from`.
    first_at: Option<u64>,
    /// The commands that have ended inside a container whose prompt is still open.
    inside: Vec<Finished>,
}

impl Tape {
    pub(super) fn play(
        work: &Work,
        lesson: &Lesson,
        start: Mark,
        from: Mark,
    ) -> Result<Self, ReplayError> {
        let mut replay = Replay::new(work, lesson)?;
        let mut tape = Self {
            inputs: VecDeque::new(),
            dropped_files: Vec::new(),
            traffic: None,
            remarks: Vec::new(),
            names: Names::default(),
            before: replay.played.start.clone(),
            after: replay.played.start.clone(),
        };
        tape.names.typed(&write::transcript(&replay.played.player.lesson().setup.entries));
        let mut listener =
            Listener { tape, start, from, inputs: 0, first_at: None, inside: Vec::new() };
        while replay.step(&mut |workbench, act| listener.before_act(workbench, act))? {
            let saved = replay.saved().to_vec();
            let played = &mut replay.played;
            for act in played.inputs.drain(..) {
                listener.after_act(&played.workbench, &act);
            }
            listener.note_saved(&played.workbench, &saved);
            listener.note_ended(&played.workbench, &played.finished, &played.lines);
            played.lines.clear();
        }
        Ok(listener.finish(Playthrough::trial(replay.played.workbench, replay.played.player)))
    }
}

impl Listener {
    fn before_act(&mut self, workbench: &Workbench, act: &TimedInput) {
        if !counts(act) {
            return;
        }
        self.learn(workbench);
        if self.inputs == self.from.inputs {
            self.first_at = Some(act.at);
            self.tape.before = Rest::of(workbench).workbench;
        }
        self.inputs += 1;
    }

    fn learn(&mut self, workbench: &Workbench) {
        let names = &mut self.tape.names;
        for machine in &workbench.view().machines {
            if let Some((line, _)) = workbench.running(&machine.name) {
                names.typed(line);
            }
        }
        // A setup has no variables, and its seed gives every student the same names.
        if self.inputs <= self.start.inputs {
            for view in workbench.view().swarm.iter().flat_map(|swarm| &swarm.services) {
                names.typed(&view.service.spec.annotations.name);
            }
        }
        names.learn(workbench);
    }

    fn after_act(&mut self, workbench: &Workbench, act: &TimedInput) {
        if let work::UserInput::Workbench(input) = &act.input
            && let Some(entry) = self.entry_of(workbench, input)
        {
            self.add(entry, act.at, act.at, false);
        }
        // Traffic that was switched on during the preparation begins with the first step.
        if let work::UserInput::Traffic(switch) = &act.input
            && (self.inputs >= self.from.inputs || self.from == self.start)
        {
            self.tape.traffic = Some(match switch {
                Switch::On(address) => address.to_string(),
                Switch::Off => "off".to_owned(),
            });
        }
    }

    /// The entry for an input of the page. Lines and requests are noted when they end.
    fn entry_of(&mut self, workbench: &Workbench, input: &WorkbenchInput) -> Option<Entry> {
        match input {
            WorkbenchInput::Fault(fault) => {
                let found = entries::of_fault(fault);
                if found.is_none() {
                    self.leave_out(&lesson::fault_done(fault));
                }
                return found;
            }
            WorkbenchInput::SaveFile { machine, path, text } => {
                self.tape.names.typed(text);
                return Some(entries::of_file(machine, path, text));
            }
            WorkbenchInput::AddMachine { name } => {
                return Some(entry(Action::Verb(Verb::Add(name.clone()))));
            }
            WorkbenchInput::Supply(Supply::StandIns(images)) => {
                let line = format!("substituir {}", images.join(" "));
                return Some(command(entries::working_machine(workbench), &line));
            }
            WorkbenchInput::PutFile { machine, path, content } if self.first_at.is_some() => {
                let Ok(text) = std::str::from_utf8(content) else {
                    self.tape.before.input(input.clone());
                    self.leave_out(path);
                    return None;
                };
                self.tape.dropped_files.push((machine.clone(), path.clone(), text.to_owned()));
                if self.inputs > self.start.inputs {
                    // The step may ask for this very file, so it counts as written there.
                    self.tape.names.typed(text);
                    return Some(entries::of_file(machine, path, &text.replace("\r\n", "\n")));
                }
                // The lesson gives the file to the student, so it is no change of the setup.
                self.tape.before.input(input.clone());
            }
            WorkbenchInput::Browse(Browse::Post { to, .. }) => {
                self.leave_out(&format!("POST {to}"))
            }
            WorkbenchInput::Browse(_)
            | WorkbenchInput::Request { .. }
            | WorkbenchInput::Key { .. }
            | WorkbenchInput::Text { .. }
            | WorkbenchInput::Line { .. }
            | WorkbenchInput::Insert { .. }
            | WorkbenchInput::Edit { .. }
            | WorkbenchInput::Interrupt { .. }
            | WorkbenchInput::Eof { .. }
            | WorkbenchInput::Resize { .. }
            | WorkbenchInput::Tidy
            | WorkbenchInput::Supply(Supply::Files(_))
            | WorkbenchInput::PutFile { .. } => {}
        }
        None
    }

    fn leave_out(&mut self, what: &str) {
        if self.first_at.is_some() {
            self.tape.remarks.push(say!("draft.remark.left-out", what));
        }
    }

    fn note(&mut self, workbench: &Workbench, happened: &Happened) {
        self.note_saved(workbench, &happened.saved);
        self.note_ended(workbench, &happened.commands, &happened.lines);
    }

    fn note_saved(&mut self, workbench: &Workbench, files: &[MachineFile]) {
        let api::Timestamp(now) = workbench.now();
        for file in files {
            let text = workbench.file_text(file).unwrap_or_default();
            self.tape.names.typed(&text);
            self.add(entries::of_file(&file.machine, &file.path, &text), now, now, false);
        }
    }

    fn note_ended(&mut self, workbench: &Workbench, commands: &[Finished], lines: &[FinishedLine]) {
        let api::Timestamp(now) = workbench.now();
        for finished in commands {
            let api::Timestamp(started) = finished.started;
            if let Some(request) = entries::of_request(finished, workbench) {
                self.add(request, started, now, finished.failed());
            } else if entries::is_inside_container(finished) {
                self.inside.push(finished.clone());
            }
        }
        for line in lines {
            self.tape.names.typed(&line.line);
            let inside = self.inside.extract_if(.., |command| command.terminal == line.terminal);
            let inside = Vec::from_iter(inside.map(|command| command.line));
            if let Some(typed) = entries::of_line(line, &inside) {
                let api::Timestamp(started) = line.started;
                self.add(typed, started, now, entries::is_failure(line.exit));
            }
        }
    }

    fn add(&mut self, mut entry: Entry, started: u64, ended: u64, has_failed: bool) {
        if let Action::Command { machine, text } = &mut entry.action {
            let (plain_machine, plain_text) = self.tape.names.plain(machine, text);
            *text = plain_text;
            // A setup has no variable for the machine of a task.
            if self.inputs > self.start.inputs {
                *machine = plain_machine;
            }
            self.tape.names.end_step();
        }
        // A command that still ran at the mark lies before it.
        if self.first_at.is_some_and(|first| first <= started) {
            self.tape.inputs.push_back(RecordedInput { entry, started, ended, has_failed });
        }
    }

    /// Lets the commands that still run come to their end, since they belong to this tape.
    fn finish(mut self, mut later: Playthrough) -> Tape {
        let until = later.now().after_us(PATIENCE_US);
        while !later.workbench().quiet() && later.now() < until {
            let happened = later.follow(Next::Event).unwrap_or_default();
            self.note(later.workbench(), &happened);
        }
        let mut happened = Happened::default();
        for machine in later.workbench().view().machines.clone() {
            let machine = machine.name.clone();
            if later.workbench().terminal(&machine).is_some_and(|terminal| terminal.raw) {
                happened
                    .append(later.act(work::UserInput::Workbench(WorkbenchInput::Eof { machine })));
            } else if later.workbench().busy(&machine) {
                happened.append(
                    later.act(work::UserInput::Workbench(WorkbenchInput::Interrupt { machine })),
                );
            }
        }
        happened.append(later.wait(MOMENT_US));
        self.note(later.workbench(), &happened);
        self.learn(later.workbench());
        if self.first_at.is_some() {
            self.tape.after = Rest::of(later.workbench()).workbench;
        }
        self.tape.inputs.make_contiguous().sort_by_key(|input| input.started);
        self.tape
    }
}
