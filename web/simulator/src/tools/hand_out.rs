//! Makes what students get of a lesson, and lets only a valid one be handed out.

use crate::host;
use crate::open_lab::playable;
use authoring::identity::with_id_of_title;
use authoring::lint::review_edition;
use authoring::readiness::Readiness;
use gloo_timers::future::TimeoutFuture;
use lesson::format::edition::{for_students, with_homework};
use lesson::{Diagnostic, Lesson, Mode, Severity, work};
use std::cell::RefCell;
use std::collections::BTreeSet;
use wire::FromWorker;
use wire::hand_out::{Edition, HandOut, Ready};

thread_local! {
    /// The texts that have passed, since a teacher often hands one out in several ways.
    static VALID: RefCell<BTreeSet<String>> = RefCell::default();
}

/// The lab holds only the student edition, which cannot be validated without its source.
#[derive(Default)]
pub(crate) struct LastOpened {
    teachers_text: String,
}

impl LastOpened {
    /// Gives the text in which a lesson is played, or else its errors.
    pub(crate) fn check(&mut self, file: &str, text: String) -> Vec<FromWorker> {
        let edition = for_students(&text);
        let Err(of_edition) = playable(file, &edition) else {
            if edition != text {
                self.teachers_text.clone_from(&text);
            }
            return vec![FromWorker::Checked(text, Some(edition))];
        };
        // The teacher must get the lines of the text that is edited.
        let notice = playable(file, &text).err().unwrap_or(of_edition);
        vec![FromWorker::Notice(notice), FromWorker::Checked(text, None)]
    }

    pub(crate) fn hand_out(&self, text: &str) {
        let is_source = for_students(&self.teachers_text) == text;
        hand_out(text, if is_source { &self.teachers_text } else { text });
    }
}

/// Offers `text` to a class if `source`, the teacher's text of it, is valid.
pub(super) fn hand_out(text: &str, source: &str) {
    let text = with_id_of_title(text).unwrap_or_else(|| text.to_owned());
    let (file, source) = (format!("{}.md", Lesson::header(&text).id), source.to_owned());
    host::tell(FromWorker::HandOut(HandOut::Validating));
    wasm_bindgen_futures::spawn_local(async move {
        let errors = errors(&file, &source).await;
        host::tell(FromWorker::HandOut(match errors.is_empty() {
            true => HandOut::Ready(Box::new(ready(&file, text, &source))),
            false => HandOut::Refused(errors),
        }));
    });
}

/// Validates a lesson, while the lab goes on between its steps.
pub(super) async fn errors(file: &str, text: &str) -> Vec<Diagnostic> {
    if VALID.with_borrow(|valid| valid.contains(text)) {
        return Vec::new();
    }
    let mut validation = Readiness::new(file, text);
    while validation.step() {
        TimeoutFuture::new(0).await;
    }
    let mut errors = validation.findings();
    errors.retain(|finding| finding.severity == Severity::Error);
    if errors.is_empty() {
        VALID.with_borrow_mut(|valid| valid.insert(text.to_owned()));
    }
    errors
}

/// `source` differs from `text` if that is a student edition already.
fn ready(file: &str, text: String, source: &str) -> Ready {
    let (lesson, _) = Lesson::read(file, &text);
    let can_change = lesson.mode != Mode::Exam && !lesson.is_student_edition;
    let other = can_change.then(|| with_homework(&text, lesson.mode == Mode::Practice));
    Ready {
        other: other.map(|other| edition(file, other.clone(), &other)),
        chosen: edition(file, text, source),
        id: lesson.id,
        title: lesson.title,
    }
}

fn edition(file: &str, source: String, reviewed: &str) -> Edition {
    let (lesson, _) = Lesson::read(file, reviewed);
    let findings = match lesson.is_teachers_only() {
        true => review_edition(file, reviewed, &lesson, lesson.mode),
        false => Vec::new(),
    };
    let text = for_students(&source);
    Edition { mode: lesson.mode, link: work::lesson_to_link(&text), source, text, findings }
}
