//! A lesson that is being written in the page: its text, and what is found in it.
//!
//! **Invariant:** nothing here plays a lesson or touches the browser.

use crate::shared::{Effect, Intent, LabCommand, Screen, Shared, Tab, and, set};
use crate::storage::drafts;
use crate::widgets::text_editor::offset;
use authoring::identity::with_id_of_title;
use lesson::{Diagnostic, Lesson, Position};
use support::Rc;
use wire::{Origin, Recipe, ToWorker, ValidationState};
use yew::AttrValue;

/// A lesson being written.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Draft {
    pub(crate) file: String,
    pub(crate) text: AttrValue,
    /// The text is shown; else the lesson as a learner sees it.
    pub(crate) open: bool,
    /// Findings of the reader, then those of the validation.
    pub(crate) findings: Rc<Vec<Diagnostic>>,
    pub(crate) validation: ValidationState,
    /// The text has changed since it was stored and read, which waits for a pause in the typing.
    is_pending: bool,
    /// The browser has no room for it.
    pub(crate) lost: bool,
    /// The drafts that were replaced, the latest first.
    pub(crate) former: Vec<Former>,
}

/// A replaced draft, which the teacher can open again.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Former {
    pub(crate) file: String,
    pub(crate) text: AttrValue,
    pub(crate) title: String,
    pub(crate) characters: usize,
}

impl Former {
    pub(crate) fn of(drafts::Draft { file, text }: drafts::Draft) -> Self {
        let title = Some(Lesson::header(&text).title).filter(|title| !title.is_empty());
        let title = title.unwrap_or_else(|| file.clone());
        Self { file, title, characters: text.chars().count(), text: text.into() }
    }
}

impl Draft {
    /// The text as it leaves the editor. A new lesson's id follows its title until then.
    pub(super) fn with_final_id(&self) -> String {
        with_id_of_title(&self.text).unwrap_or_else(|| self.text.to_string())
    }

    /// Has a pending text stored and read.
    pub(super) fn flush(&mut self) -> Option<Effect> {
        let is_pending = std::mem::take(&mut self.is_pending);
        is_pending.then(|| Effect::Look(self.file.clone(), self.text.to_string()))
    }

    fn change(&mut self, text: String) -> Vec<Effect> {
        (self.text, self.validation, self.is_pending) = (text.into(), ValidationState::None, true);
        Vec::from_iter(self.flush())
    }
}

/// The changes of a draft.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Write {
    /// A text is wanted.
    From(Origin),
    /// A text came, with the file it belongs to.
    Text(String, AttrValue),
    /// The author changed the text.
    Typed(String),
    /// The author has stopped typing for a moment, or is leaving the page.
    Paused,
    /// A recipe's step is wanted.
    AddStep(Recipe),
    /// The text with that step, and its place.
    StepAdded(String, Position),
    /// The findings for this text.
    Found(AttrValue, Rc<Vec<Diagnostic>>),
    /// Whether the browser has kept the text.
    Kept(bool),
    Former(Vec<Former>),
    /// Show the text, or the lesson.
    Open(bool),
    /// Play it in the lab.
    Try,
    /// Play all its solutions and wrong ways.
    Validate,
    /// How far that is, and what it found so far.
    Validation(ValidationState, Rc<Vec<Diagnostic>>),
    /// The cursor goes to a place.
    Go(Position),
    Copy,
    Download,
    HandOut,
    /// Away with the editor. The text stays kept.
    Close,
}

impl Write {
    /// Whether a pending text can stay so. Anything else may use the stored draft, or close it.
    pub(super) const fn continues_typing(&self) -> bool {
        matches!(self, Self::Typed(_) | Self::Found(..) | Self::Kept(_) | Self::Former(_))
    }
}

pub(super) fn reduce(open: &mut Option<Draft>, shared: &mut Shared, write: Write) -> Vec<Effect> {
    if let Write::From(origin) = write {
        shared.menu = None;
        return vec![Effect::Draft(origin)];
    }
    if let Write::Text(file, text) = write {
        shared.tab = Tab::Lesson;
        shared.screen = Screen::Lab;
        let replace = Effect::ReplaceDraft(file.clone(), text.to_string());
        *open = Some(Draft { file, text, open: true, ..Draft::default() });
        return vec![replace];
    }
    let Some(draft) = open else { return Vec::new() };
    if matches!(write, Write::Copy | Write::Download | Write::HandOut)
        && let Some(text) = with_id_of_title(&draft.text)
    {
        let mut effects = draft.change(text);
        effects.extend(reduce(open, shared, write));
        return effects;
    }
    match write {
        // The validation of the former text must stop at once.
        Write::Typed(text) if draft.validation != ValidationState::None => draft.change(text),
        Write::Typed(text) => {
            (draft.text, draft.is_pending) = (text.into(), true);
            vec![Effect::AwaitPause]
        }
        Write::AddStep(recipe) => {
            vec![Effect::Workbench(ToWorker::AddStep(recipe, draft.text.to_string()))]
        }
        Write::StepAdded(text, place) => {
            let cursor = Effect::Cursor(offset(&text, place));
            and(draft.change(text), cursor)
        }
        Write::Kept(kept) => {
            draft.lost = !kept;
            Vec::new()
        }
        Write::Former(former) => set(&mut draft.former, former),
        Write::Found(text, findings) => {
            // A later text has been asked about meanwhile.
            if text == draft.text {
                draft.findings = findings;
            }
            Vec::new()
        }
        Write::Open(open) => {
            draft.open = open;
            Vec::new()
        }
        Write::Try => {
            draft.open = false;
            vec![Effect::Ask(Intent::Labs(LabCommand::tried(&draft.file, draft.text.to_string())))]
        }
        Write::Validate => {
            vec![Effect::Workbench(ToWorker::Validate(draft.file.clone(), draft.text.to_string()))]
        }
        Write::Validation(validation, findings) => {
            draft.validation = validation;
            draft.findings = findings;
            Vec::new()
        }
        Write::Go(place) => vec![Effect::Cursor(offset(&draft.text, place))],
        Write::Copy => vec![Effect::Copy(draft.text.to_string())],
        Write::Download => {
            vec![Effect::Download { name: file_name(draft), text: draft.text.to_string() }]
        }
        Write::HandOut => vec![Effect::Workbench(ToWorker::HandOut(draft.text.to_string()))],
        Write::Close => {
            *open = None;
            Vec::new()
        }
        Write::From(_) | Write::Text(..) | Write::Paused => Vec::new(),
    }
}

/// A lesson's file is named after its `id`. The browser replaces signs that no name may have.
pub(super) fn file_name(draft: &Draft) -> String {
    let lesson = Lesson::header(&draft.with_final_id());
    if lesson.id.is_empty() { draft.file.clone() } else { [&lesson.id, ".md"].concat() }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::teaching::{Action, State};
    use lesson::Severity;

    fn at(line: u32, column: u32) -> Diagnostic {
        Diagnostic {
            file: "x.md".into(),
            place: Position { line, column },
            severity: Severity::Error,
            code: "E000",
            message: String::new(),
            help: String::new(),
        }
    }

    #[test]
    fn the_findings_of_an_older_text_are_dropped() {
        let (mut draft, mut shared) = (None, Shared::default());
        let first = Write::Text("a.md".into(), "um".into());
        assert!(matches!(reduce(&mut draft, &mut shared, first)[..], [Effect::ReplaceDraft(..)]));
        reduce(&mut draft, &mut shared, Write::Typed("dois".into()));
        let late = Write::Found("um".into(), Rc::new(vec![at(1, 1)]));
        reduce(&mut draft, &mut shared, late);
        assert!(draft.is_some_and(|draft| draft.findings.is_empty()));
    }

    #[test]
    fn typing_is_stored_once_at_a_pause_or_before_any_other_action() {
        for next in
            [Write::Paused, Write::Close, Write::Validate, Write::Text("b".into(), "".into())]
        {
            let (mut state, mut shared) = (State::default(), Shared::default());
            let mut send = |write| state.reduce(&mut shared, Action::Write(write));
            send(Write::Text("a.md".into(), "".into()));
            for text in ["u", "um"] {
                assert_eq!(send(Write::Typed(text.into())), [Effect::AwaitPause]);
            }
            assert_eq!(send(next)[0], Effect::Look("a.md".into(), "um".into()));
            assert_eq!(send(Write::Paused), []);
        }
    }
}
