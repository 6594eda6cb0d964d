//! The editor of a text: a machine's file, or a lesson. It is a plain field, so mouse, touch and
//! input methods work. `web/editor.js` adds numbers, colours, indentation and undo when it has
//! come.

use super::icon;
use crate::platform::{dom, later};
use lesson::{Diagnostic, Position};
use locale::{Language, say, text};
use serde::Serialize;
use web_sys::{Element, HtmlTextAreaElement};
use yew::prelude::*;

/// The syntax that a text is coloured by.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Syntax {
    Yaml,
    Dockerfile,
    Markdown,
    Plain,
}

impl Syntax {
    /// The language of a file, by its name.
    pub(crate) fn of(path: &str) -> Self {
        let name = path.rsplit('/').next().unwrap_or(path).to_ascii_lowercase();
        match name.rsplit('.').next() {
            Some("yml" | "yaml") => Self::Yaml,
            Some("md") => Self::Markdown,
            _ if name.contains("dockerfile") => Self::Dockerfile,
            _ => Self::Plain,
        }
    }

    const fn name(self) -> &'static str {
        match self {
            Self::Yaml => "yaml",
            Self::Dockerfile => "dockerfile",
            Self::Markdown => "markdown",
            Self::Plain => "plain",
        }
    }
}

/// The straight quote that a curly one stands for.
pub(crate) const fn straight_quote(character: char) -> Option<char> {
    match character {
        '\u{201c}' | '\u{201d}' => Some('"'),
        '\u{2018}' | '\u{2019}' => Some('\''),
        _ => None,
    }
}

/// Something that is wrong at a line.
#[derive(Clone, PartialEq, Serialize)]
pub(crate) struct Mark {
    pub(crate) line: u32,
    /// The word that begins here is underlined.
    pub(crate) column: Option<u32>,
    /// This stands at the line's end.
    pub(crate) text: Option<String>,
}

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub(crate) language: Language,
    /// The field's id.
    pub(crate) id: &'static str,
    pub(crate) label: AttrValue,
    pub(crate) text: AttrValue,
    pub(crate) syntax: Syntax,
    pub(crate) marks: Vec<Mark>,
    pub(crate) ontyped: Callback<String>,
    /// Ctrl+S, which must not open the browser's own window for saving the page.
    pub(crate) onsave: Callback<()>,
    /// Ctrl+Enter.
    #[prop_or_default]
    pub(crate) onrun: Callback<()>,
    /// The words that `web/editor.js` completes: a line for each list, which begins with its name.
    #[prop_or_default]
    pub(crate) words: AttrValue,
    /// The buttons before the editor's own.
    pub(crate) children: Html,
}

/// The editor.
#[component]
pub(crate) fn TextEditor(props: &Props) -> Html {
    let language = props.language;
    let (root, field) = (use_node_ref(), use_node_ref());
    // The texts that were typed and have not come back yet. On a slow device the page is drawn
    // again only after several keys, and an older text must not replace the newer one.
    let typed = use_mut_ref(Vec::<String>::new);
    {
        let (root, field, typed) = (root.clone(), field.clone(), typed.clone());
        use_effect_with((props.text.clone(), props.marks.clone()), move |(text, _)| {
            let Some(field) = field.cast::<HtmlTextAreaElement>() else { return };
            let mut typed = typed.borrow_mut();
            match typed.iter().position(|own| own == text.as_str()) {
                Some(place) => drop(typed.drain(..=place)),
                None if field.value() == text.as_str() => {}
                None => {
                    typed.clear();
                    field.set_value(text);
                }
            }
            root.cast::<Element>().iter().for_each(later::paint);
        });
    }
    let oninput = props.ontyped.reform(move |event: InputEvent| {
        let text = event.target_unchecked_into::<HtmlTextAreaElement>().value();
        typed.borrow_mut().push(text.clone());
        text
    });
    let (save, run) = (props.onsave.clone(), props.onrun.clone());
    let onkeydown = Callback::from(move |event: KeyboardEvent| {
        let chord = (event.ctrl_key() || event.meta_key()).then(|| event.key().to_lowercase());
        match chord.as_deref() {
            Some("s") => save.emit(()),
            Some("enter") => run.emit(()),
            _ => return,
        }
        event.prevent_default();
    });
    // A voice passes over blanks, and in YAML their number matters. Each change of it is said.
    let indentation = use_state_eq(|| None);
    let note = indentation.setter();
    let onkeyup = move |event: KeyboardEvent| {
        let field: HtmlTextAreaElement = event.target_unchecked_into();
        let (cursor, _) = dom::selection(&field);
        note.set(Some(indentation_at(&field.value(), cursor)));
    };
    let tool = |name: &'static str, label: &'static str| {
        html! {
            <button type="button" class="btn q s i" data-tool={name} aria-label={label}
                title={label}>{ icon(name, 14) }</button>
        }
    };
    let is_prose = props.syntax == Syntax::Markdown;
    html! {
        <div class="editor" ref={root} data-language={props.syntax.name()}
            data-words={props.words.clone()} data-marks={serde_json::to_string(&props.marks).ok()}>
            <div class="acts tools">
                { props.children.clone() }
                <span class="own">
                    { tool("outdent", text!(language => "page.editor.outdent")) }
                    { tool("indent", text!(language => "page.editor.indent")) }
                    { tool("undo", text!(language => "page.editor.undo")) }
                    { tool("redo", text!(language => "page.editor.redo")) }
                </span>
            </div>
            <div class="draft"><div class="sheet">
                <div class="paper" aria-hidden="true"></div>
                <textarea id={props.id} ref={field} spellcheck={super::yes(is_prose)}
                    autocapitalize="off" autocorrect="off" autocomplete="off"
                    aria-label={props.label.clone()}
                    aria-description={text!(language => "page.editor.keys")}
                    {oninput} {onkeydown} {onkeyup} />
            </div></div>
            <div class="acts completions" aria-live="polite"></div>
            <div class="vh" aria-live="polite">
                if let Some(blanks) = *indentation {
                    <p key={blanks}>{ say!(language => "page.heard.indented", blanks, line = "") }
                        </p>
                }
            </div>
        </div>
    }
}

/// The blanks that begin the line of a cursor, which counts UTF-16 units.
fn indentation_at(text: &str, cursor: u32) -> usize {
    let before = text.encode_utf16().take(cursor as usize);
    let row = before.filter(|unit| *unit == u16::from(b'\n')).count();
    let line = text.split('\n').nth(row).unwrap_or_default();
    line.len() - line.trim_start_matches(' ').len()
}

/// The mark for a finding of the reader.
pub(crate) fn mark(finding: &Diagnostic) -> Mark {
    Mark { line: finding.place.line, column: Some(finding.place.column), text: None }
}

/// UTF-16 units before a place: the browser's fields count those.
pub(crate) fn offset(text: &str, place: Position) -> u32 {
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

    #[test]
    fn the_indentation_is_that_of_the_cursors_line() {
        let blanks = [3, 4, 7, 8].map(|cursor| indentation_at("é😀\n  a\n    ", cursor));
        assert_eq!(blanks, [0, 2, 2, 4]);
    }

    #[test]
    fn a_place_is_an_offset_of_the_field() {
        let text = "é😀\nabc";
        assert_eq!(offset(text, Position { line: 1, column: 3 }), 3);
        assert_eq!(offset(text, Position { line: 2, column: 2 }), 5);
        assert_eq!(offset(text, Position { line: 9, column: 1 }), 7);
        assert_eq!(offset(text, Position { line: 1, column: 99 }), 3);
    }
}
