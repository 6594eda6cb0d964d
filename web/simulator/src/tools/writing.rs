//! What a lesson that is written in the page needs from the lab: a text to begin with, and
//! validations.

use crate::host;
use crate::open_lab::Source;
use authoring::file_import::Handed;
use authoring::identity::ID_OF_TITLE;
use authoring::skipped_file::Reason;
use authoring::validation::Validator;
use authoring::{lint, name_collision};
use gloo_timers::future::TimeoutFuture;
use lesson::Diagnostic;
use locale::text;
use std::cell::Cell;
use support::Rc;
use web_common::lessons;
use wire::files::Read;
use wire::{FromWorker, Notice, Origin, Recipe, ValidationState};

/// Brings a text to write on.
pub(crate) fn draft(origin: Origin, open: &Source) -> FromWorker {
    let found = match origin {
        Origin::Last => own_lesson(open).filter(|(_, text)| {
            !lessons::known(&open.file) && !lesson::Lesson::header(text).is_student_edition
        }),
        Origin::Lesson => own_lesson(open),
        Origin::Model => None,
    };
    let (file, text) = found.unwrap_or_else(|| {
        let id = text!("page.file.my-lesson").read();
        let follows = format!("id: {ID_OF_TITLE}  # {}\n", text!("draft.id-follows-title"));
        let text = authoring::skeleton(id, text!("page.my-lesson").read());
        let text = text.replacen(&format!("id: {id}\n"), &follows, 1);
        ([id, ".md"].concat(), text)
    });
    FromWorker::Draft(file, text)
}

/// The lesson that is open, under a name of its own: ours stay what they are.
fn own_lesson(open: &Source) -> Option<(String, String)> {
    let text = open.head.text.clone()?;
    let own = if lessons::known(&open.file) { "minha-" } else { "" };
    Some(([own, &open.file].concat(), text))
}

pub(crate) fn add_step(recipe: Recipe, text: &str) -> FromWorker {
    match recipe.add_to(text) {
        Ok((text, place)) => FromWorker::StepAdded(text, place),
        Err(reason) => FromWorker::Notice(Notice::Plain(reason)),
    }
}

/// The files that were dropped together with a page, as that page's folder.
fn dropped_folder(files: Vec<Read>) -> authoring::Folder {
    Box::new(move |path| {
        let handed = files.iter().filter(|file| !file.path.ends_with('/')).filter_map(|file| {
            let rest = file.path.strip_prefix(path)?;
            let bytes = || file.bytes.clone().map_err(|_| Reason::Unreadable);
            (rest.is_empty() || rest.starts_with('/')).then(|| Handed::new(&file.path, bytes()))
        });
        handed.collect()
    })
}

/// The validations and imports that run between orders.
#[derive(Default)]
pub(crate) struct Validations {
    /// Counts them, because only the last one goes on.
    begun: Rc<Cell<u32>>,
}

impl Validations {
    /// Says what reading a text finds.
    pub(crate) fn look(&self, file: &str, text: String) -> FromWorker {
        self.stop_proving();
        let (_, mut findings) = lint::review(file, &text, &|_| true);
        findings.extend(name_collision::warning(file, &text));
        FromWorker::Found(text, findings)
    }

    pub(crate) fn validate(&self, file: &str, text: String) {
        let taken_id = name_collision::warning(file, &text);
        self.validate_and_tell(file, &text.clone(), move |validation, mut findings| {
            findings.extend(taken_id.clone());
            host::tell(match validation {
                ValidationState::None => FromWorker::Found(text.clone(), findings),
                ValidationState::Running(..) | ValidationState::Done => {
                    FromWorker::Validation(validation, findings)
                }
            });
        });
    }

    /// Plays the lesson's solutions and wrong ways, a step at a time: the lab goes on meanwhile.
    /// `tell` hears how far that is, or [`ValidationState::None`] if the text cannot be played.
    pub(super) fn validate_and_tell(
        &self,
        file: &str,
        text: &str,
        tell: impl Fn(ValidationState, Vec<Diagnostic>) + 'static,
    ) {
        let (lesson, findings) = lint::review(file, text, &|_| true);
        if !lint::is_playable(&findings) {
            return tell(ValidationState::None, findings);
        }
        let steps = lesson.steps.len();
        let mut validator = Validator::new(file, &lesson, authoring::validation::Extent::Whole);
        let turns = self.stop_proving();
        let turn = turns.get();
        wasm_bindgen_futures::spawn_local(async move {
            let all = |validator: &Validator| lint::with_validation(&findings, validator.found());
            for step in 1.. {
                let validation = ValidationState::Running(steps.min(step), steps);
                tell(validation, all(&validator));
                TimeoutFuture::new(0).await;
                if turns.get() != turn {
                    return;
                }
                if !validator.step() {
                    break;
                }
            }
            tell(ValidationState::Done, all(&validator));
        });
    }

    /// A page of a course becomes a lesson, a piece at a time, and opens then.
    pub(crate) fn import(&self, name: String, text: &str, beside: Vec<Read>) {
        let mut importer =
            authoring::Importer::new(&name, text, dropped_folder(beside), None, None);
        let turns = self.stop_proving();
        let turn = turns.get();
        wasm_bindgen_futures::spawn_local(async move {
            while importer.step() {
                TimeoutFuture::new(0).await;
                if turns.get() != turn {
                    return;
                }
            }
            let made = importer.finish();
            if made.steps == 0 {
                host::tell(FromWorker::Notice(Notice::NoSteps { file: name, left: made.left }));
                return;
            }
            host::tell(FromWorker::Imported(name.clone(), made.text));
            host::tell(FromWorker::Notice(Notice::Imported { file: name, left: made.left }));
        });
    }

    /// Ends a validation that is under way: the text it is about has changed.
    pub(super) fn stop_proving(&self) -> Rc<Cell<u32>> {
        self.begun.set(self.begun.get() + 1);
        self.begun.clone()
    }
}
