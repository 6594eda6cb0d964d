//! A lesson that is being recorded: what its pane shows. The simulator holds the recording itself.

use crate::platform::dom::Part;
use crate::shared::{Effect, Shared, Tab};
use crate::storage::Slot;
use wire::ToWorker;
use wire::recording::{Asked, Change, LAB_FILE, Made, Outline, Overview, Told};

#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Recorder {
    /// The pane stands in the lesson's place. It yields while the teacher is in another lab.
    pub(crate) is_shown: bool,
    /// Absent while the teacher prepares the lab.
    pub(crate) outline: Option<Outline>,
    /// Counts the outlines that the simulator has sent, since each needs fields of its own.
    pub(crate) revision: u32,
    pub(crate) overview: Overview,
    /// The titles of the other recordings.
    pub(crate) others: Vec<String>,
    /// The step that the last change has moved or made, and that is brought into view.
    pub(crate) current: Option<usize>,
    /// The step whose sentences are fields.
    pub(crate) rewording: Option<usize>,
    /// How many typed changes the simulator has not handed back for keeping yet.
    pub(crate) unanswered: u32,
    pub(crate) is_proving: bool,
    /// The simulator has not answered yet, and its answer would overwrite an edit.
    pub(crate) is_busy: bool,
    /// Why the last thing that she asked for was not done.
    pub(crate) refusal: Option<String>,
    /// The lesson, until the outline changes.
    pub(crate) made: Option<Made>,
    /// The browser has no room for the recording.
    pub(crate) is_unkept: bool,
}

/// The changes of a recorder.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Record {
    /// The pane opens, and with it the lab of the recording.
    Open,
    /// The recorder is to be one click from the open lesson.
    Offer,
    Ask(Asked),
    Reword(Option<usize>),
    Heard(Told),
    /// Whether the browser has kept the recording.
    Kept(bool),
    /// The pane closes. The recording stays kept.
    Close,
}

/// The slot of a lab that the solutions have brought to a step. It is neither listed nor handed in.
pub(crate) fn brought_lab() -> Slot {
    Slot::Beside { file: LAB_FILE.to_owned(), id: "0-0".to_owned() }
}

pub(super) fn reduce(
    open: &mut Option<Recorder>,
    shared: &mut Shared,
    record: Record,
) -> Vec<Effect> {
    match (record, open) {
        (Record::Open, open) => {
            open.get_or_insert_default();
            shared.tab = Tab::Lesson;
            return vec![Effect::OpenRecording(None)];
        }
        (Record::Offer, open) => *open = Some(Recorder::default()),
        (Record::Reword(step), Some(recorder)) => recorder.rewording = step,
        (Record::Ask(asked), Some(recorder)) => return recorder.ask(asked),
        (Record::Heard(told), Some(recorder)) => return recorder.hear(told),
        (Record::Kept(is_kept), Some(recorder)) => recorder.is_unkept = !is_kept,
        (Record::Close, open) => {
            *open = None;
            return vec![Effect::LeaveRecorder];
        }
        (_, None) => {}
    }
    Vec::new()
}

impl Recorder {
    /// Whether some step checks something, so that there is a lesson.
    pub(crate) fn has_steps(&self) -> bool {
        let mut steps = self.outline.iter().flat_map(|outline| &outline.steps);
        steps.any(|step| step.ticked().count() > 0)
    }

    fn ask(&mut self, asked: Asked) -> Vec<Effect> {
        // She may hand the lesson out while she tries it.
        self.is_shown |= asked != Asked::HandOut;
        self.refusal = None;
        self.is_proving = false;
        self.current = None;
        if !matches!(asked, Asked::Open(_) | Asked::Download | Asked::HandOut) {
            self.made = None;
        }
        let is_typed = matches!(&asked, Asked::Change(change) if change.is_typed());
        self.is_busy |= !is_typed;
        self.unanswered += u32::from(is_typed);
        if let Asked::Change(change) = &asked {
            self.foresee(change);
        }
        let lab = (asked == Asked::Start).then_some(Effect::KeepRecordedLab);
        lab.into_iter().chain([Effect::Workbench(ToWorker::Record(asked))]).collect()
    }

    /// Shows what is known of a change before the simulator has answered.
    fn foresee(&mut self, change: &Change) {
        let Some(outline) = &mut self.outline else { return };
        match change {
            Change::Edit(edit) => outline.edit(edit.clone()),
            Change::Reword { step, offer, sentence } => {
                if let Some(offer) =
                    outline.steps.get_mut(*step).and_then(|own| own.offers.get_mut(*offer))
                {
                    offer.sentence.clone_from(sentence);
                }
            }
            Change::HideCauses(is_hidden) => self.overview.hides_causes = *is_hidden,
            Change::GiveFiles { step, are_given } => {
                if let Some(seen) = self.overview.steps.get_mut(*step) {
                    seen.gives_files = *are_given;
                }
            }
            Change::EndStep => self.current = self.overview.next,
            Change::Move { to, .. } => self.current = Some(*to),
            Change::ReopenStep
            | Change::Free { .. }
            | Change::Redo(_)
            | Change::Insert(_)
            | Change::Remove(_)
            | Change::Restore(_) => {}
        }
    }

    fn hear(&mut self, told: Told) -> Vec<Effect> {
        match told {
            Told::Overview(overview) => {
                self.overview = overview;
                self.unanswered = self.unanswered.saturating_sub(1);
                return Vec::new();
            }
            Told::Outline { outline, others, is_proving } => {
                let has_ended = self.outline.is_some() && outline.is_none();
                // Another tab may have gone on with the recording.
                if self.outline != outline {
                    (self.outline, self.made, self.rewording) = (outline, None, None);
                    self.revision += 1;
                }
                (self.others, self.is_proving) = (others, is_proving);
                if has_ended {
                    // The next recording needs a free lab.
                    return vec![Effect::OpenRecording(None)];
                }
            }
            Told::Refused(reason) => self.refusal = Some(reason),
            Told::Made(made) if self.is_proving => {
                (self.made, self.is_proving, self.current) = (Some(made), false, None);
            }
            // A validation that an edit has overtaken is void, and the effects take the other
            // three.
            Told::Made(_) | Told::Keep(_) | Told::Lab(_) | Told::Unopened { .. } => {
                return Vec::new();
            }
        }
        self.is_busy = false;
        vec![Effect::Reveal(Part::Recorded)]
    }
}
