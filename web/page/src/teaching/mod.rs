//! The teachers' tools: a lesson that is being written or recorded, a course that is being made,
//! and a class that is being graded.

mod builder;
pub(crate) mod building;
mod class;
pub(crate) mod draft;
pub(crate) mod hand_out;
pub(crate) mod open_class;
mod recorder;
pub(crate) mod recording;
mod teachers;
pub(crate) mod writer;

pub(crate) use builder::builder;
pub(crate) use class::class_pane;
pub(crate) use recorder::recorder_pane;
pub(crate) use teachers::teachers;

use crate::shared::{Effect, Intent, LabCommand, Notice, Shared, and, slot_of_file};
use building::{Build, Building};
use draft::{Draft, Write};
use hand_out::Dialog;
use lesson::Lesson;
use locale::{Text, say, text};
use open_class::{Grade, OpenClass};
use recording::{Record, Recorder};
use wire::ValidationState;
use wire::hand_out::Ready;
use wire::recording::Asked;

#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct State {
    pub(crate) draft: Option<Draft>,
    /// The editor and the recorder share a pane, so only one of them is there at a time.
    pub(crate) recorder: Option<Recorder>,
    pub(crate) building: Building,
    pub(crate) class: OpenClass,
    pub(crate) dialog: Option<Dialog>,
}

#[derive(Clone, Debug)]
pub(crate) enum Action {
    /// Something happens to the lesson that is being written.
    Write(Write),
    /// Something happens to the lesson that is being recorded.
    Record(Record),
    /// The lesson that is being written goes on in the recorder.
    RecordDraft,
    /// Something happens to the course that is being made.
    Build(Build),
    /// Something happens to the class that is being graded.
    Grade(Grade),
    /// The dialog that hands a lesson out opens or closes.
    Dialog(Option<Dialog>),
    ToggleHomework,
    Page(Intent),
}

impl State {
    pub(crate) fn reduce(&mut self, shared: &mut Shared, action: Action) -> Vec<Effect> {
        let is_typing = matches!(&action, Action::Write(write) if write.continues_typing());
        let flushed = self.draft.as_mut().filter(|_| !is_typing).and_then(Draft::flush);
        flushed.into_iter().chain(self.follow(shared, action)).collect()
    }

    fn follow(&mut self, shared: &mut Shared, action: Action) -> Vec<Effect> {
        match action {
            Action::Write(Write::Text(_, text)) if Lesson::header(&text).is_student_edition => {
                shared.notices.push(Notice::plain(say!("page.hand-out.not-editable")));
                Vec::new()
            }
            Action::Write(write) => {
                let left = self.recorder.take_if(|_| matches!(write, Write::Text(..)));
                let mut effects = draft::reduce(&mut self.draft, shared, write);
                effects.extend(left.map(|_| Effect::LeaveRecorder));
                effects
            }
            Action::RecordDraft => {
                let Some(draft) = self.draft.take() else { return Vec::new() };
                self.recorder = Some(Recorder::default());
                let text = draft.with_final_id();
                vec![Effect::OpenRecording(Some(Asked::File { name: draft.file, text }))]
            }
            Action::Record(record) => {
                if matches!(record, Record::Open) {
                    self.draft = None;
                }
                recording::reduce(&mut self.recorder, shared, record)
            }
            Action::Build(build) => building::reduce(&mut self.building, shared, build),
            Action::Grade(grade) => self.class.reduce(shared, &self.building, grade),
            Action::Dialog(dialog) => {
                self.dialog = dialog;
                let mut effects = self.write_homework_tick(shared);
                // The dialog may have kept a new version while the gradebook was on the screen.
                effects.extend(self.class.reduce(shared, &self.building, Grade::Refresh));
                effects
            }
            Action::ToggleHomework => {
                let Some(Dialog::Own(own)) = &mut self.dialog else { return Vec::new() };
                own.lesson.toggle_homework();
                let keep = Effect::KeepVersions(vec![own.lesson.chosen.source.clone()]);
                and(self.write_homework_tick(shared), keep)
            }
            Action::Page(intent) => vec![Effect::Ask(intent)],
        }
    }

    /// Gives the teacher's copies of the dialog's lesson the mode that the dialog shows.
    fn write_homework_tick(&mut self, shared: &mut Shared) -> Vec<Effect> {
        let Some(Dialog::Own(own)) = &self.dialog else { return Vec::new() };
        let Ready { chosen, other: Some(other), .. } = &own.lesson else { return Vec::new() };
        let mut effects = Vec::from_iter(self.building.replace_text(&other.source, &chosen.source));
        if self.draft.as_ref().is_some_and(|draft| *draft.text == other.source) {
            effects.extend(draft::reduce(
                &mut self.draft,
                shared,
                Write::Typed(chosen.source.clone()),
            ));
        }
        effects
    }

    /// Hands out the draft or the recording, if the screen shows it or the teacher is trying it.
    pub(crate) fn hand_out(&mut self, shared: &mut Shared) -> Option<Vec<Effect>> {
        let open = shared.frame.lesson.as_ref().map(|lesson| lesson.file.as_str());
        let is_tried = |file: &str| Some(slot_of_file(file).file()) == open;
        let action = match (&self.draft, &self.recorder) {
            (Some(draft), _) if draft.open || is_tried(&draft.file) => {
                Action::Write(Write::HandOut)
            }
            (_, Some(recorder))
                if recorder.is_shown || recorder.made.iter().any(|made| is_tried(&made.file)) =>
            {
                Action::Record(Record::Ask(Asked::HandOut))
            }
            _ => return None,
        };
        Some(self.reduce(shared, action))
    }

    /// The draft, if its text stands in the lesson's place.
    pub(crate) fn open_draft(&self) -> Option<&Draft> {
        self.draft.as_ref().filter(|draft| draft.open)
    }

    /// The recorder, if it stands in the lesson's place.
    pub(crate) fn open_recorder(&self) -> Option<&Recorder> {
        self.recorder.as_ref().filter(|recorder| recorder.is_shown)
    }

    /// The name of what the teacher can go back to from the lesson that she tries.
    pub(crate) fn source(&self) -> Option<Text> {
        let recording = self.recorder.as_ref().map(|_| text!("page.as-recording"));
        recording.or(self.draft.as_ref().map(|_| text!("page.as-text")))
    }

    /// Shows that source, or the lesson.
    pub(crate) fn show_source(&mut self, shared: &mut Shared, is_shown: bool) -> Vec<Effect> {
        if is_shown && self.recorder.is_some() {
            return self.reduce(shared, Action::Record(Record::Open));
        }
        self.reduce(shared, Action::Write(Write::Open(is_shown)))
    }

    /// A recording that has started belongs to its lab. Until then, new machines may be chosen.
    pub(crate) fn leave_lab(&mut self, order: &LabCommand) {
        if let Some(recorder) = &mut self.recorder {
            let is_for_new_machines = matches!(order, LabCommand::Model(..) | LabCommand::Restart);
            recorder.is_shown &= is_for_new_machines && recorder.outline.is_none()
                || order.slot() == Some(&recording::brought_lab());
        }
    }

    /// The worker is ended, and with it a count or a validation that was under way.
    pub(crate) fn break_off(&mut self) {
        self.class = OpenClass::default();
        // The new worker gets the recording when its pane opens again.
        self.leave_lab(&LabCommand::BreakOff);
        self.draft.iter_mut().for_each(|draft| draft.validation = ValidationState::None);
    }
}
