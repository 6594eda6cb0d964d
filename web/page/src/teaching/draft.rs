//! A lesson that is being written in the page: its text, and what is found in it.
//!
//! **Invariant:** nothing here plays a lesson or touches the browser.

use crate::action::{Effect, Keeping, another_lab};
use crate::state::State;
use crate::wire::Order;
use lesson::{Diagnostic, Lesson, Place};
use serde::{Deserialize, Serialize};
use share::Rc;
use yew::AttrValue;

/// A lesson being written.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Draft {
    pub(crate) file: String,
    pub(crate) text: AttrValue,
    /// The text is shown; else the lesson as a learner sees it.
    pub(crate) open: bool,
    /// Findings of the reader, then those of the proof.
    pub(crate) findings: Rc<Vec<Diagnostic>>,
    pub(crate) proof: Proof,
    /// The browser has no room for it.
    pub(crate) lost: bool,
}

/// How far the proof of this text is.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum Proof {
    /// Not asked for since the text changed.
    #[default]
    None,
    /// The step that is being played, of so many.
    Running(usize, usize),
    /// Played to the end.
    Done,
}

/// Where a text comes from.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum Origin {
    /// The last draft; else the open lesson, unless it is the course's; else a first one to change.
    Last,
    /// The lesson that is open.
    Lesson,
    /// The work in the lab.
    Work,
    /// A first lesson to change.
    Model,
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
    /// The findings for this text.
    Found(AttrValue, Rc<Vec<Diagnostic>>),
    /// Whether the browser has kept the text.
    Kept(bool),
    /// Show the text, or the lesson.
    Open(bool),
    /// Play it in the lab.
    Try,
    /// Play all its solutions and wrong ways.
    Prove,
    /// How far that is, and what it found so far.
    Proof(Proof, Rc<Vec<Diagnostic>>),
    /// The cursor goes to a place.
    Go(Place),
    Copy,
    Download,
    /// Away with the editor. The text stays kept.
    Close,
}

/// The effects for the page.
pub(crate) fn follow(state: &mut State, write: Write) -> Vec<Effect> {
    if let Write::From(origin) = write {
        state.menu = None;
        return vec![Effect::Draft(origin)];
    }
    if let Write::Text(file, text) = write {
        state.tab = crate::state::Tab::Lesson;
        state.screen = crate::state::Screen::Lab;
        // The editor's undo brings back the text that stood there.
        let draft = Draft { file, text, open: true, ..Draft::default() };
        let look = Effect::Look(draft.file.clone(), draft.text.to_string());
        state.draft = Some(draft);
        return vec![look];
    }
    let Some(draft) = &mut state.draft else { return Vec::new() };
    match write {
        Write::Typed(text) => {
            draft.text = text.into();
            draft.proof = Proof::None;
            vec![Effect::Look(draft.file.clone(), draft.text.to_string())]
        }
        Write::Kept(kept) => {
            draft.lost = !kept;
            Vec::new()
        }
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
            let (name, text) = (draft.file.clone(), draft.text.to_string());
            another_lab(state, Keeping::ReadLesson { name, text })
        }
        Write::Prove => {
            vec![Effect::Desk(Order::Prove(draft.file.clone(), draft.text.to_string()))]
        }
        Write::Proof(proof, findings) => {
            draft.proof = proof;
            draft.findings = findings;
            Vec::new()
        }
        Write::Go(place) => vec![Effect::Cursor(offset(&draft.text, place))],
        Write::Copy => vec![Effect::Copy(draft.text.to_string())],
        Write::Download => {
            vec![Effect::Download { name: file_name(draft), text: draft.text.to_string() }]
        }
        Write::Close => {
            state.draft = None;
            Vec::new()
        }
        Write::From(_) | Write::Text(..) => Vec::new(),
    }
}

/// A lesson's file is named after its `id`. The browser replaces signs that no name may have.
fn file_name(draft: &Draft) -> String {
    let (lesson, _) = Lesson::read(&draft.file, &draft.text);
    if lesson.id.is_empty() { draft.file.clone() } else { [&lesson.id, ".md"].concat() }
}

/// UTF-16 units before a place: the browser's fields count those.
pub(crate) fn offset(text: &str, place: Place) -> u32 {
    let lines = text.split_inclusive('\n');
    let line = usize::try_from(place.line.max(1) - 1).unwrap_or(usize::MAX);
    let column = usize::try_from(place.column.max(1) - 1).unwrap_or(usize::MAX);
    let mut before = 0;
    for (k, text) in lines.enumerate() {
        if k == line {
            let to = text.trim_end_matches('\n').chars().take(column);
            return before + to.map(units).sum::<u32>();
        }
        before += text.chars().map(units).sum::<u32>();
    }
    before
}

fn units(c: char) -> u32 {
    u32::try_from(c.len_utf16()).unwrap_or(1)
}

#[cfg(test)]
mod tests {
    use super::*;
    use lesson::Severity;

    fn at(line: u32, column: u32) -> Diagnostic {
        Diagnostic {
            file: "x.md".into(),
            place: Place { line, column },
            severity: Severity::Error,
            code: "E000",
            message: String::new(),
            help: String::new(),
        }
    }

    #[test]
    fn a_draft_is_saved_under_its_id_and_tried_at_its_own_machine() {
        let mut state = State { terminal: "node2".into(), ..State::default() };
        let text = author::skeleton("redes", "Redes");
        follow(&mut state, Write::Text("minha-licao.md".into(), text.clone().into()));
        let saved = follow(&mut state, Write::Download);
        assert_eq!(saved, [Effect::Download { name: "redes.md".into(), text }]);
        follow(&mut state, Write::Try);
        assert_eq!(state.terminal, "", "the next frame chooses the step's machine");
    }

    #[test]
    fn a_place_is_an_offset_of_the_field() {
        let text = "é😀\nabc";
        assert_eq!(offset(text, Place { line: 1, column: 3 }), 3);
        assert_eq!(offset(text, Place { line: 2, column: 2 }), 5);
        assert_eq!(offset(text, Place { line: 9, column: 1 }), 7);
        assert_eq!(offset(text, Place { line: 1, column: 99 }), 3);
    }

    #[test]
    fn the_findings_of_an_older_text_are_dropped() {
        let mut state = State::default();
        let first = Write::Text("a.md".into(), "um".into());
        assert!(matches!(follow(&mut state, first)[..], [Effect::Look(..)]));
        follow(&mut state, Write::Typed("dois".into()));
        let late = Write::Found("um".into(), Rc::new(vec![at(1, 1)]));
        follow(&mut state, late);
        assert!(state.draft.is_some_and(|draft| draft.findings.is_empty()));
    }
}
