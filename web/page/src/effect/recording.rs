//! Keeps the lessons that are being recorded, and finds the way back to the open one's lab.

use super::Effects;
use crate::platform::{dom, frame, texts};
use crate::shared::{Intent, LabCommand, Model, Screen};
use crate::state::Action;
use crate::storage::{self, Slot};
use crate::teaching::recording::{Record, brought_lab};
use crate::{lessons, teaching};
use api::Release;
use lesson::Work;
use locale::Language;
use wire::recording::Asked;

/// The setting that holds the recordings, as the simulator writes them.
const RECORDING: &str = "recording";
/// The setting that holds the slot of the open one's lab.
const LAB: &str = "recording-lab";
/// The setting that is not empty from when the recorder opens until it is closed.
const IS_OPEN: &str = "recorder";

pub(super) const fn record(record: Record) -> Action {
    Action::Teach(teaching::Action::Record(record))
}

/// The first line of the kept text is the open recording.
fn lab_of(kept: &str) -> Option<Slot> {
    kept.lines().next().filter(|open| !open.is_empty())?;
    storage::rescued_setting(LAB).as_deref().map(Slot::from_key)
}

fn kept() -> String {
    storage::rescued_setting(RECORDING).unwrap_or_default()
}

impl Effects {
    /// A new recording needs a free lab, since the coach of an open lesson would speak into it.
    pub(super) fn open_recording(&mut self, then: Option<Asked>) {
        storage::set_or_rescue_setting(IS_OPEN, "yes");
        let kept = kept();
        let open = self.slot();
        self.out.push(match lab_of(&kept).filter(|lab| *lab == open || storage::is_kept(lab)) {
            Some(lab) if lab != open => Action::labs(LabCommand::Open(lab)),
            None if !open.file().is_empty() => {
                Action::labs(LabCommand::Model(Model::Swarm(3, 2), Release::NEWEST))
            }
            Some(_) | None => Action::Page(Intent::Screen(Screen::Lab)),
        });
        let dispatch = self.dispatch.clone();
        wasm_bindgen_futures::spawn_local(async move {
            texts::bring_later(Language::reader()).await;
            for asked in [Asked::Open(kept)].into_iter().chain(then) {
                dispatch.emit(record(Record::Ask(asked)));
            }
        });
    }

    /// After a reload the recorder opens in its lab, and is one click from a lesson that is tried.
    pub(super) fn return_to_recorder(&self) -> Option<Action> {
        if !is_recorder_open() || frame::is_held() {
            return None;
        }
        let open = self.slot();
        let is_free = matches!(open, Slot::FirstFree | Slot::Free(_));
        let kept = kept();
        // A full storage may have refused the lab too.
        let is_rescued = storage::setting(RECORDING).unwrap_or_default() != kept;
        if lab_of(&kept).map_or(is_free, |lab| lab == open || is_rescued && !storage::is_kept(&lab))
        {
            return Some(record(Record::Open));
        }
        matches!(open, Slot::Lesson(file) if !lessons::known(&file)).then(|| record(Record::Offer))
    }

    pub(super) fn keep_recording(&mut self, text: &str) {
        let is_kept = storage::set_or_rescue_setting(RECORDING, text);
        // `web/shelf.js` asks before such a page is left.
        dom::set_root("data-recording", if is_kept { "kept" } else { "unkept" });
        self.out.push(record(Record::Kept(is_kept)));
    }

    pub(super) fn keep_recorded_lab(&self) {
        storage::set_or_rescue_setting(LAB, &self.slot().key());
    }

    pub(super) fn open_recorded_lab(&mut self, work: Work) {
        storage::set_or_rescue_setting(LAB, &brought_lab().key());
        storage::set_unsaved(&brought_lab(), &Vec::new());
        self.brought = Some((brought_lab(), work));
        self.out.push(Action::labs(LabCommand::Open(brought_lab())));
    }
}

pub(super) fn leave_recorder() {
    storage::set_or_rescue_setting(IS_OPEN, "");
}

pub(super) fn is_recorder_open() -> bool {
    storage::rescued_setting(IS_OPEN).is_some_and(|open| !open.is_empty())
}
