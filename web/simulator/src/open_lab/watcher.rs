//! Follows all that happens in the lab's history, and notes what the page shows of it.
//!
//! The place of a field says what undo does with it: [`BranchLog`] go back with the lab,
//! [`Transient`] things are forgotten, and the rest stays.

use super::demo::Demo;
use super::diagnoses::Diagnoses;
use super::election::Chronicle;
use super::narrator::Narrator;
use super::pace::Pace;
use super::traffic::Traffic;
use super::volumes::Undiscovered;
use crate::host;
use api::Timestamp;
use lab::RequestId;
use lesson::explanations::file_error::FileError;
use lesson::playthrough::{Cause, Observer};
use lesson::work::{TimedInput, UserInput};
use lesson::{Forecast, Happened, LabWord, Playthrough};
use rehearsal::strip::EventKind;
use support::Rc;
use terminal::{FinishedLine, Workbench, WorkbenchInput};
use wire::{Ended, FromWorker, Keep, Mark, MarkKind, Meaning};

#[derive(Default)]
pub(super) struct Watcher {
    pub(super) annals: BranchLog,
    pub(super) fleeting: Transient,
    /// The lesson's file, to which the page of an error must not link.
    pub(super) file: String,
    /// The furthest step that the learner has turned to.
    pub(super) page: usize,
    pub(super) meanings: Rc<Vec<Meaning>>,
    pub(super) pace: Pace,
    /// Earlier customers would be forgotten by the end of the work that is being reopened.
    pub(super) customers_from: Timestamp,
    /// The lab words of which the page has not been told.
    pub(super) words: Vec<LabWord>,
}

/// What has been noted along one branch.
#[derive(Clone, Default)]
pub(super) struct BranchLog {
    pub(super) marks: Rc<Vec<Mark>>,
    /// All lines that have ended, for finding the passwords that were typed into them.
    pub(super) runs: Rc<Vec<Rc<FinishedLine>>>,
    pub(super) traffic: Traffic,
    pub(super) demo: Option<Demo>,
    pub(super) chronicle: Chronicle,
    pub(super) narrator: Narrator,
    pub(super) undiscovered: Undiscovered,
    /// The number of the coach's message that a note in the terminal stands for.
    pub(super) noted: Option<u64>,
    pub(super) error: Option<Rc<FileError>>,
}

/// What holds only until the lab jumps to another point of its history.
#[derive(Default)]
pub(super) struct Transient {
    /// The line that has ended since the last frame.
    pub(super) ended: Option<Ended>,
    /// The command that was just taken back; empty for an answer or a fault.
    pub(super) undone: Option<String>,
    /// The number of the coach's last message when a line last ended or a question was answered.
    pub(super) heard: u64,
    /// The question that a message is about, and the message's number.
    pub(super) asked: Option<(String, u64)>,
    /// The number of a message that was said before its step was shown.
    pub(super) unmeant: Option<u64>,
    /// The page has not seen the cluster that this request and those before it met.
    pub(super) unseen: Option<RequestId>,
    pub(super) forecast: Option<Forecast>,
    pub(super) diagnoses: Diagnoses,
    /// Time hurries to this instant.
    pub(super) skip: Option<Timestamp>,
    /// The revision of the last frame's view. Another branch may come to the same number.
    pub(super) shown_revision: Option<u64>,
    /// Whether the last frame has the lesson as it is.
    pub(super) is_lesson_shown: bool,
    /// Whether the last frame has all marks of the traffic.
    pub(super) is_traffic_shown: bool,
}

impl Observer for Watcher {
    type Memory = BranchLog;

    fn memory(&self) -> BranchLog {
        self.annals.clone()
    }

    fn recall(&mut self, annals: BranchLog, playthrough: &Playthrough) {
        self.annals = annals;
        self.fleeting =
            Transient { heard: playthrough.player().last_said(), ..Transient::default() };
        self.pass_over_requests(playthrough.workbench());
    }

    fn before_act(&mut self, act: &TimedInput, playthrough: &Playthrough) {
        host::tell(FromWorker::Keep(Keep::Act(act.clone())));
        let stirs = matches!(
            act.input,
            UserInput::Workbench(WorkbenchInput::Interrupt { .. } | WorkbenchInput::Request { .. })
        );
        if act.input.runs() || stirs {
            self.fleeting.undone = None;
            self.pace.restart(playthrough.workbench());
            self.forget_forecast();
        }
    }

    fn see(&mut self, playthrough: &Playthrough, happened: &Happened) {
        let workbench = playthrough.workbench();
        if let Some(act) = playthrough.inputs().last().filter(|_| happened.cause == Cause::Act) {
            self.show_input_to_demo(&act.input, workbench.now());
            self.see_input(&act.input, playthrough);
        }
        self.follow_demo(workbench);
        self.mark_given_up_updates(workbench);
        self.follow_traffic_blocks(playthrough.player());
        self.mark_commands(&happened.commands);
        self.watch_managers(workbench, happened.is_repeated);
        self.annals.undiscovered.follow(workbench.lab(), playthrough.player(), &happened.commands);
        self.annals.narrator.look(
            workbench.lab(),
            &self.annals.chronicle,
            &self.annals.undiscovered,
        );
        self.annals.narrator.follow_steps(playthrough.player(), workbench.lab());
        self.note_file_errors(workbench, &happened.commands);
        self.fleeting.diagnoses.see_commands(&happened.commands, workbench.now());
        self.see_lines(playthrough, happened);
        self.words.extend(&happened.words);
        self.fleeting.is_lesson_shown &= !happened.has_lesson_changed;
        if !happened.passed.is_empty() {
            self.forget_forecast();
        }
        if happened.is_repeated {
            self.pass_over_requests(workbench);
        }
    }

    fn next_visit(&self, now: Timestamp) -> Option<Timestamp> {
        self.annals.traffic.next_customer(now.max(self.customers_from))
    }

    fn visit(&mut self, workbench: &Workbench) {
        if let Some(customers) = self.annals.traffic.calling() {
            customers.serve(workbench);
        }
    }
}

impl Watcher {
    pub(super) fn new(file: &str) -> Self {
        Self { file: file.to_owned(), ..Self::default() }
    }

    /// Leaves out the requests so far, which a replay or a lesson's setup has made.
    fn pass_over_requests(&mut self, workbench: &Workbench) {
        self.fleeting.unseen = workbench.lab().watched_requests().next_back().map(|last| last.id);
    }

    /// The lab has another future than the one that was looked at.
    fn forget_forecast(&mut self) {
        let fleeting = &mut self.fleeting;
        fleeting.is_lesson_shown &= fleeting.forecast.take().is_none_or(|old| old.met().is_empty());
        fleeting.skip = None;
    }

    fn see_lines(&mut self, playthrough: &Playthrough, happened: &Happened) {
        for line in &happened.lines {
            let kind = if line.exit == 0 { MarkKind::Command } else { MarkKind::Failed };
            let meaning = self.explain(line, playthrough, happened);
            self.add_mark(Mark { at: line.started, kind, label: line.line.clone() });
            Rc::make_mut(&mut self.annals.runs).push(Rc::new(line.clone()));
            if !happened.is_repeated {
                self.fleeting.ended = Some(Ended { line: line.clone(), meaning });
            }
        }
    }

    fn see_input(&mut self, input: &UserInput, playthrough: &Playthrough) {
        match input {
            UserInput::Workbench(input) => {
                self.mark(input, playthrough.workbench());
                self.fleeting.diagnoses.see_input(input, playthrough.workbench().now());
            }
            UserInput::Answer { id, .. } => {
                let message = self.new_message(playthrough.player());
                self.fleeting.asked = message.map(|message| (id.clone(), message.number));
            }
            UserInput::Traffic(switch) => self.switch_traffic(switch.clone()),
            UserInput::Hint | UserInput::Skip | UserInput::Own(_) => {}
        }
    }

    fn add_mark(&mut self, mark: Mark) {
        Rc::make_mut(&mut self.annals.marks).push(mark);
    }

    fn mark(&mut self, input: &WorkbenchInput, workbench: &Workbench) {
        let at = workbench.now();
        match input {
            WorkbenchInput::Fault(fault) => {
                let label = lesson::fault_done(fault);
                self.mark_on_strip(at, EventKind::Fault, label.clone());
                self.add_mark(Mark { at, kind: MarkKind::Fault, label });
            }
            WorkbenchInput::Request { host, port, .. } => {
                let label = format!("{host}:{port}");
                if self.annals.marks.last().is_none_or(|m| m.label != label) {
                    self.add_mark(Mark { at, kind: MarkKind::Request, label });
                }
            }
            WorkbenchInput::SaveFile { path, .. } => {
                self.add_mark(Mark { at, kind: MarkKind::Request, label: path.clone() });
            }
            WorkbenchInput::Browse(_) => {
                let label = workbench.page().address.clone();
                self.add_mark(Mark { at, kind: MarkKind::Request, label });
            }
            WorkbenchInput::Key { .. }
            | WorkbenchInput::Text { .. }
            | WorkbenchInput::Line { .. }
            | WorkbenchInput::Insert { .. }
            | WorkbenchInput::Edit { .. }
            | WorkbenchInput::Interrupt { .. }
            | WorkbenchInput::Eof { .. }
            | WorkbenchInput::Resize { .. }
            | WorkbenchInput::Tidy
            | WorkbenchInput::AddMachine { .. }
            | WorkbenchInput::Supply(_)
            | WorkbenchInput::PutFile { .. } => {}
        }
    }
}
