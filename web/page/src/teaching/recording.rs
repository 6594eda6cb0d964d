//! A lesson that is being recorded: what its pane shows. The simulator holds the recording itself.

use crate::platform::dom::Part;
use crate::shared::{Effect, Shared, Tab};
use wire::Order;
use wire::recording::{Asked, Made, Outline, Told};

#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Recorder {
    /// The pane stands in the lesson's place. It yields while the teacher is in another lab.
    pub(crate) is_shown: bool,
    /// Absent while the teacher prepares the lab.
    pub(crate) outline: Option<Outline>,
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
    Ask(Asked),
    Heard(Told),
    /// Whether the browser has kept the recording.
    Kept(bool),
    /// The finished lesson is wanted as a file.
    Download,
    /// The finished lesson is wanted as a link.
    Share,
    /// The pane closes. The recording stays kept.
    Close,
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
            return vec![Effect::OpenRecording];
        }
        (Record::Ask(asked), Some(recorder)) => return recorder.ask(asked),
        (Record::Heard(told), Some(recorder)) => return recorder.hear(told),
        (Record::Kept(is_kept), Some(recorder)) => recorder.is_unkept = !is_kept,
        (Record::Download, Some(Recorder { made: Some(made), .. })) => {
            return vec![Effect::Download { name: made.file.clone(), text: made.text.clone() }];
        }
        (Record::Share, Some(Recorder { made: Some(made), .. })) => {
            return vec![Effect::OfferLink(made.link.clone())];
        }
        (Record::Close, open) => *open = None,
        (_, None) | (Record::Download | Record::Share, Some(_)) => {}
    }
    Vec::new()
}

impl Recorder {
    fn ask(&mut self, asked: Asked) -> Vec<Effect> {
        self.is_shown = true;
        self.refusal = None;
        if !matches!(asked, Asked::Open(_)) {
            self.made = None;
        }
        match (&asked, &mut self.outline) {
            (Asked::Edit(edit), Some(outline)) => outline.edit(edit.clone()),
            _ => self.is_busy = true,
        }
        let lab = (asked == Asked::Start).then_some(Effect::KeepRecordedLab);
        lab.into_iter().chain([Effect::Desk(Order::Record(asked))]).collect()
    }

    fn hear(&mut self, told: Told) -> Vec<Effect> {
        match told {
            Told::Keep(text) => return vec![Effect::KeepRecording(text)],
            Told::Outline(outline) => {
                // Another tab may have gone on with the recording.
                self.made.take_if(|_| self.outline != outline);
                self.outline = outline;
            }
            Told::Refused(reason) => self.refusal = Some(reason),
            Told::Made(made) => self.made = Some(made),
        }
        self.is_busy = false;
        vec![Effect::Reveal(Part::Recorded)]
    }
}
