//! Keeps the lesson that is being written, and has the simulator read it.

use super::{Effects, download, write};
use crate::shared::Notice;
use crate::state::Action;
use crate::storage::drafts::{self, Draft, Written};
use crate::teaching::draft::{Former, Write};
use gloo::events::EventListener;
use gloo::utils::window;
use gloo_timers::callback::Timeout;
use lesson::Lesson;
use locale::say;
use wire::{Origin, ToWorker};

const PAUSE_MS: u32 = 400;

/// The wait for a pause in the typing. Dropping it cancels it.
pub(super) struct Pause {
    _timer: Timeout,
    _leaving: [EventListener; 2],
}

impl Effects {
    pub(super) fn await_pause(&mut self) {
        let paused = self.dispatch.reform(|()| write(Write::Paused));
        // A phone may end a hidden page without any further event.
        let leaving = ["visibilitychange", "pagehide"].map(|event| {
            let paused = paused.clone();
            EventListener::new(&window(), event, move |_| paused.emit(()))
        });
        let timer = Timeout::new(PAUSE_MS, move || paused.emit(()));
        self.pause = Some(Pause { _timer: timer, _leaving: leaving });
    }

    pub(super) fn open_draft(&mut self, origin: Origin) {
        // Earlier releases opened a student edition as a draft.
        let is_wanted = |draft: &Draft| {
            origin == Origin::Last && !Lesson::header(&draft.text).is_student_edition
        };
        match drafts::current().filter(is_wanted) {
            Some(Draft { file, text }) => self.out.push(write(Write::Text(file, text.into()))),
            None => self.link.give(ToWorker::Draft(origin)),
        }
    }

    pub(super) fn edit_draft(&mut self, draft: Draft) {
        let written = self.drafts.edit(draft.clone());
        self.show_draft(draft, written);
    }

    pub(super) fn replace_draft(&mut self, draft: Draft) {
        let written = self.drafts.replace(draft.clone());
        self.show_draft(draft, written);
    }

    fn show_draft(&mut self, draft: Draft, written: Written) {
        self.out.push(write(Write::Kept(written.is_kept)));
        if written.has_replaced {
            let former = drafts::former().into_iter().map(Former::of).collect();
            self.out.push(write(Write::Former(former)));
        }
        for Draft { file, text } in written.unkept {
            self.out.extend(download(&file, text));
            self.out.push(Action::Notice(Notice::OnlyInFile(say!("page.draft-downloaded", file))));
        }
        self.link.give(ToWorker::Look(draft.file, draft.text));
    }
}
