//! Follows all that happens in the lab's history, and notes what the page shows of it.
//!
//! The place of a field says what undo does with it: [`Annals`] go back with the lab, [`Fleeting`]
//! things are forgotten, and the rest stays.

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
use lesson::coaching::file_error::FileError;
use lesson::playthrough::{Cause, Witness};
use lesson::work::{Act, Deed};
use lesson::{Forecast, Happened, LabWord, Playthrough};
use rehearsal::strip::EventKind;
use support::Rc;
use terminal::{Desk, DeskInput, FinishedLine};
use wire::{Ended, Keep, Mark, MarkKind, Meaning, News};

#[derive(Default)]
pub(super) struct Watcher {
    pub(super) annals: Annals,
    pub(super) fleeting: Fleeting,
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
pub(super) struct Annals {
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
pub(super) struct Fleeting {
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

impl Witness for Watcher {
    type Memory = Annals;

    fn memory(&self) -> Annals {
        self.annals.clone()
    }

    fn recall(&mut self, annals: Annals, playthrough: &Playthrough) {
        self.annals = annals;
        self.fleeting = Fleeting { heard: playthrough.player().last_said(), ..Fleeting::default() };
        self.pass_over_requests(playthrough.desk());
    }

    fn before_act(&mut self, act: &Act, playthrough: &Playthrough) {
        host::tell(News::Keep(Keep::Act(act.clone())));
        let stirs = matches!(
            act.deed,
            Deed::Input(DeskInput::Interrupt { .. } | DeskInput::Request { .. })
        );
        if act.deed.runs() || stirs {
            self.fleeting.undone = None;
            self.pace.restart(playthrough.desk());
            self.forget_forecast();
        }
    }

    fn see(&mut self, playthrough: &Playthrough, happened: &Happened) {
        let desk = playthrough.desk();
        if let Some(act) = playthrough.acts().last().filter(|_| happened.cause == Cause::Act) {
            self.show_deed_to_demo(&act.deed, desk.now());
            self.see_deed(&act.deed, playthrough);
        }
        self.follow_demo(desk);
        self.mark_given_up_updates(desk);
        self.follow_traffic_blocks(playthrough.player());
        self.mark_commands(&happened.commands);
        self.watch_managers(desk, happened.is_repeated);
        self.annals.undiscovered.follow(desk.lab(), playthrough.player(), &happened.commands);
        self.annals.narrator.look(desk.lab(), &self.annals.chronicle, &self.annals.undiscovered);
        self.annals.narrator.follow_steps(playthrough.player(), desk.now());
        self.note_file_errors(desk, &happened.commands);
        self.fleeting.diagnoses.see_commands(&happened.commands, desk.now());
        self.see_lines(playthrough, happened);
        self.words.extend(&happened.words);
        self.fleeting.is_lesson_shown &= !happened.has_lesson_changed;
        if !happened.passed.is_empty() {
            self.forget_forecast();
        }
        if happened.is_repeated {
            self.pass_over_requests(desk);
        }
    }

    fn next_visit(&self, now: Timestamp) -> Option<Timestamp> {
        self.annals.traffic.next_customer(now.max(self.customers_from))
    }

    fn visit(&mut self, desk: &Desk) {
        if let Some(customers) = self.annals.traffic.calling() {
            customers.serve(desk);
        }
    }
}

impl Watcher {
    pub(super) fn new(file: &str) -> Self {
        Self { file: file.to_owned(), ..Self::default() }
    }

    /// Leaves out the requests so far, which a replay or a lesson's setup has made.
    fn pass_over_requests(&mut self, desk: &Desk) {
        self.fleeting.unseen = desk.lab().watched_requests().next_back().map(|last| last.id);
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

    fn see_deed(&mut self, deed: &Deed, playthrough: &Playthrough) {
        match deed {
            Deed::Input(input) => {
                self.mark(input, playthrough.desk());
                self.fleeting.diagnoses.see_input(input, playthrough.desk().now());
            }
            Deed::Answer { id, .. } => {
                let message = self.new_message(playthrough.player());
                self.fleeting.asked = message.map(|message| (id.clone(), message.number));
            }
            Deed::Traffic(switch) => self.switch_traffic(switch.clone()),
            Deed::Hint | Deed::Skip | Deed::Own(_) => {}
        }
    }

    fn add_mark(&mut self, mark: Mark) {
        Rc::make_mut(&mut self.annals.marks).push(mark);
    }

    fn mark(&mut self, input: &DeskInput, desk: &Desk) {
        let at = desk.now();
        match input {
            DeskInput::Fault(fault) => {
                let label = lesson::fault_done(fault);
                self.mark_on_strip(at, EventKind::Fault, label.clone());
                self.add_mark(Mark { at, kind: MarkKind::Fault, label });
            }
            DeskInput::Request { host, port, .. } => {
                let label = format!("{host}:{port}");
                if self.annals.marks.last().is_none_or(|m| m.label != label) {
                    self.add_mark(Mark { at, kind: MarkKind::Request, label });
                }
            }
            DeskInput::SaveFile { path, .. } => {
                self.add_mark(Mark { at, kind: MarkKind::Request, label: path.clone() });
            }
            DeskInput::Browse(_) => {
                let label = desk.page().address.clone();
                self.add_mark(Mark { at, kind: MarkKind::Request, label });
            }
            DeskInput::Key { .. }
            | DeskInput::Text { .. }
            | DeskInput::Line { .. }
            | DeskInput::Insert { .. }
            | DeskInput::Edit { .. }
            | DeskInput::Interrupt { .. }
            | DeskInput::Eof { .. }
            | DeskInput::Resize { .. }
            | DeskInput::Tidy
            | DeskInput::AddMachine { .. }
            | DeskInput::Supply(_)
            | DeskInput::PutFile { .. } => {}
        }
    }
}
