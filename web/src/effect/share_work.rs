//! The work to take along: as a link, a file, a script; and a work that came from elsewhere.

use super::works::slot_beside;
use super::{Runner, gate};
use crate::action::{Action, Form};
use crate::lessons;
use crate::platform::dom;
use crate::platform::storage;
use crate::state::Notice;
use lesson::Work;
use lesson::work::{self, LESSON_LINK, WorkError};

impl Runner {
    pub(super) fn work(&self) -> Work {
        let (now, seen) = (self.desk.now().0, work::seen(&self.desk));
        Work::new(&self.file, self.head.clone(), self.acts.clone(), now, seen)
    }

    pub(super) fn share(&mut self, form: Form) {
        self.finish_instant();
        match form {
            Form::All(name) => self.offer_all(name),
            Form::File => self.offer("enxame-trabalho.json", &self.work().to_text()),
            Form::Script => {
                let title = self.player.as_ref().map_or("Enxame", |p| &p.lesson().title);
                self.offer("enxame.sh", &work::script(title, &self.lines()));
            }
            Form::Link => self.offer_link(&self.link()),
            Form::Lesson => {
                let text = self.head.text.clone().unwrap_or_default();
                self.offer_link(&work::lesson_to_link(&text));
            }
        }
    }

    /// The end of an address that holds the work. The page that opens it has our lessons.
    fn link(&self) -> String {
        let work = self.work();
        let work = if lessons::known(&self.file) { work.without_text() } else { work };
        work.to_link()
    }

    /// The same lab in a tab of its own: in a frame there may be no storage.
    pub(super) fn outside(&mut self) {
        self.finish_instant();
        dom::open_tab(&format!("{}{}", dom::address(), self.link()));
    }

    fn offer_link(&mut self, end: &str) {
        let address = [&dom::address(), end].concat();
        self.out.push(Action::Notice(Notice::Link { address }));
    }

    fn offer(&mut self, name: &str, text: &str) {
        self.out.extend(gate::download(name, text));
    }

    /// All lines that were typed, with what they showed: told by a copy that lives it again.
    fn lines(&self) -> Vec<shell::FinishedLine> {
        let Some(mut desk) = self.first_desk() else { return Vec::new() };
        let mut lines = Vec::new();
        for act in &self.acts {
            desk.advance(act.at.saturating_sub(desk.now().0));
            if let work::Deed::Input(input) = &act.deed {
                desk.input(input.clone());
            }
            lines.extend(desk.take_lines());
        }
        desk.advance(self.desk.now().0.saturating_sub(desk.now().0));
        lines.extend(desk.take_lines());
        lines
    }

    /// Opens a work from a link or a file, beside what is kept here of the same lesson.
    pub(super) fn open_work(&mut self, text: &str) {
        if text.starts_with(LESSON_LINK) {
            self.open_linked_lesson(text);
            return;
        }
        let read = if text.trim_start_matches('\u{feff}').trim_start().starts_with('{') {
            work::all_from_text(text)
        } else {
            Work::from_link(text).map(|work| vec![work])
        };
        let read = match read {
            Ok(works) => match <[Work; 1]>::try_from(works) {
                Ok([work]) => Ok(work),
                Err(works) => return self.keep_all(works),
            },
            Err(error) => Err(error),
        };
        match read {
            Ok(work)
                if work.head.text.is_none()
                    && !(work.lesson.is_empty() || lessons::known(&work.lesson)) =>
            {
                self.out.push(Action::Notice(Notice::UnknownLesson { file: work.lesson }));
                self.open_something();
            }
            Ok(work) => {
                let slot = slot_beside(&work);
                // Opened before: whoever went on with it there finds that.
                if !storage::is_kept(&slot) {
                    self.brought = Some((slot.clone(), work));
                }
                self.open(&slot);
            }
            Err(error) => self.bad_work(&error),
        }
    }

    fn bad_work(&mut self, error: &WorkError) {
        let newer = matches!(error, WorkError::Newer(_));
        self.out.push(Action::Notice(Notice::BadWork { newer }));
        self.open_something();
    }

    /// The same link leads to the same lab: a learner who follows it again finds the work there.
    fn open_linked_lesson(&mut self, link: &str) {
        match work::lesson_from_link(link) {
            Ok(text) => {
                let slot = format!("aula-{:x}.md", storage::digest(&text));
                if storage::is_kept(&slot) {
                    self.open(&slot);
                } else {
                    self.read(&slot, text);
                }
            }
            Err(error) => self.bad_work(&error),
        }
    }

    /// With nothing open, the free lab.
    pub(super) fn open_something(&mut self) {
        if self.desk.view().machines.is_empty() {
            self.open(&storage::free_lab());
        }
    }
}
