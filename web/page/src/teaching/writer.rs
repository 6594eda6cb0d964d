//! A lesson being written: its text, what is found in it, and where it can come from or go.

use super::Action;
use super::draft::{Draft, Former, Write, file_name};
use crate::widgets::text_editor::{Syntax, TextEditor, mark};
use crate::widgets::{coloured, icon, send, text_or_lesson};
use lesson::checks::columns;
use lesson::checks::condition::Kind;
use lesson::format::FENCES;
use lesson::format::grammar::OPENERS;
use lesson::{Diagnostic, Severity};
use locale::{Language, Text, say, text};
use wire::{Origin, Recipe, ValidationState};
use yew::prelude::*;

/// The id of the field, for the cursor.
pub(crate) const FIELD: &str = "draft";

/// The pane in which a lesson is written, in the place of the one that is read.
pub(crate) fn writer_pane(language: Language, draft: &Draft, dispatch: &Callback<Action>) -> Html {
    let file = file_name(draft);
    let act = |write: Write| send(dispatch, Action::Write(write));
    let button = |label: &'static str, name: &'static str, write: Write| {
        html! {
            <button type="button" class="btn s" data-write={name} onclick={act(write)}>{ label
                }</button>
        }
    };
    html! {
        <section class="lesson writer" aria-label={text!(language => "page.writing")}
            data-pane="lesson">
            <div class="ph">
                <h2 class="cut-text" title={file.clone()}>{ file }</h2>
                <span class="grow"></span>
                { text_or_lesson(language, text!("page.as-text"), true,
                    &dispatch.reform(Action::Page)) }
                <button type="button" class="btn q s i"
                    aria-label={text!(language => "page.close-writer")}
                    title={text!(language => "page.close-writer")} data-write="close"
                        onclick={act(Write::Close)}>
                    { icon("x", 12) }</button>
            </div>
            <TextEditor {language} id={FIELD} label={text!(language => "page.lesson-text")}
                text={draft.text.clone()} syntax={Syntax::Markdown}
                marks={draft.findings.iter().map(mark).collect::<Vec<_>>()}
                ontyped={dispatch.reform(|text| Action::Write(Write::Typed(text)))}
                words={vocabulary()}
                onsave={dispatch.reform(|()| Action::Write(Write::Validate))}
                onrun={dispatch.reform(|()| Action::Write(Write::Try))}>
                <button type="button" class="btn s p" title={text!(language => "page.try-title")}
                    data-write="try"
                    onclick={act(Write::Try)}>{ icon("play", 12) }
                        { text!(language => "page.try-lesson") }</button>
                <button type="button" class="btn s" title={text!(language => "page.prove-title")}
                    data-write="prove"
                    onclick={act(Write::Validate)}>{ icon("ok", 12) }
                        { text!(language => "page.prove") }</button>
                { button(text!(language => "page.hand-out"), "hand-out", Write::HandOut) }
                { button(text!(language => "page.copy"), "copy", Write::Copy) }
                { button(text!(language => "page.save-lesson"), "download", Write::Download) }
            </TextEditor>
            { found(language, draft, dispatch) }
            <div class="acts tools from">
                { recipes(language, dispatch) }
                <button type="button" class="btn s" data-write="record"
                    onclick={send(dispatch, Action::RecordDraft)}>
                    { text!(language => "page.to-recorder") }</button>
                <span class="c-2">{ text!(language => "page.begin-from") }</span>
                { button(text!(language => "page.from-lesson"), "from-lesson",
                    Write::From(Origin::Lesson)) }
                { button(text!(language => "page.from-model"), "from-model",
                    Write::From(Origin::Model)) }
                { manual_link(language, text!("page.guide"), text!("page.guide.writing-path")) }
                { manual_link(language, text!("page.reference"), text!("page.reference.path")) }
                { former_drafts(language, &draft.former, dispatch) }
            </div>
        </section>
    }
}

/// The parser's tables, for completion: blocks, openers, and each subject with its columns.
fn vocabulary() -> String {
    let mut lists = ["blocks ", &FENCES.join(" "), "\nopeners ", &OPENERS.join(" ")].concat();
    for (subject, kind) in Kind::ALL {
        lists.extend(["\n", subject]);
        for column in columns::names(kind).chain(columns::prefixes(kind)) {
            lists.extend([" ", column]);
        }
    }
    lists
}

/// A link to a page of the manual. A build that does not know its address names the file instead.
pub(super) fn manual_link(language: Language, label: Text, path: Text) -> Html {
    let (label, path) = (label.of(language), path.of(language));
    match course::project::link(&["blob/main/", path].concat()) {
        Some(href) => html! { <a class="btn q s" {href} target="_blank">{ label }</a> },
        None => html! { <span class="c-2 cut-text">{ label }{ ": " }<code>{ path }</code></span> },
    }
}

/// The list of ready steps. It has buttons, since the arrow keys of a `select` would add each step
/// that they pass.
fn recipes(language: Language, dispatch: &Callback<Action>) -> Html {
    let buttons = Recipe::ALL.map(|recipe| {
        let onclick = send(dispatch, Action::Write(Write::AddStep(recipe)));
        let title = recipe.title().of(language);
        html! { <button type="button" class="btn s" {onclick}>{ title }</button> }
    });
    html! {
        <details class="recipes"><summary>{ text!(language => "page.recipes") }</summary>
            <div class="acts">{ for buttons }</div></details>
    }
}

fn former_drafts(language: Language, former: &[Former], dispatch: &Callback<Action>) -> Html {
    let button = |Former { file, text, title, characters }: &Former| {
        let onclick = send(dispatch, Action::Write(Write::Text(file.clone(), text.clone())));
        html! {
            <button type="button" class="btn s" {onclick}>
                { say!(language => "page.former-draft", title, characters) }</button>
        }
    };
    html! {
        if !former.is_empty() {
            <details class="former-drafts">
                <summary>{ say!(language => "page.former-drafts", total = former.len()) }</summary>
                <div class="acts">{ for former.iter().map(button) }</div></details>
        }
    }
}

/// The sentence on how far a validation is and what it has found, with its sign.
pub(super) fn verdict(language: Language, validation: ValidationState, errors: usize) -> Html {
    let state = match (validation, errors) {
        (ValidationState::Running(step, steps), _) => {
            say!(language => "page.proving", step, steps)
        }
        (ValidationState::Done, 0) => text!(language => "page.proven").to_owned(),
        (ValidationState::None, 0) => text!(language => "page.no-errors").to_owned(),
        (_, errors) => say!(language => "page.errors", count = errors),
    };
    let (class, name) = if errors == 0 { ("c-ok", "ok") } else { ("c-err", "err") };
    html! { <>{ coloured(class, name, 14) }{ state }</> }
}

fn found(language: Language, draft: &Draft, dispatch: &Callback<Action>) -> Html {
    let errors = draft.findings.iter().filter(|d| d.severity == Severity::Error).count();
    html! {
        <div id="found" class="found" data-errors={errors.to_string()}
            data-proof={match draft.validation {
                ValidationState::None => "none", ValidationState::Running(..) => "running",
                    ValidationState::Done => "done",
            }}>
            <p role="status">
                if draft.validation == ValidationState::Done && errors == 0
                    && !draft.findings.is_empty() {
                    { coloured("c-warn", "warn", 14) }
                    { say!(language => "page.warnings", count = draft.findings.len()) }
                } else {
                    { verdict(language, draft.validation, errors) }
                }
            </p>
            if draft.lost { <p class="c-err">{ text!(language => "page.draft-lost") }</p> }
            <ul>{ for draft.findings.iter().map(|d| finding(d, dispatch)) }</ul>
        </div>
    }
}

/// A finding; a click puts the cursor there.
fn finding(d: &Diagnostic, dispatch: &Callback<Action>) -> Html {
    let place = format!("{}:{}", d.place.line, d.place.column);
    let go = send(dispatch, Action::Write(Write::Go(d.place)));
    let class = if d.severity == Severity::Error { "c-err" } else { "c-warn" };
    html! {
        <li data-finding={place.clone()}>
            <button type="button" class="link mono" onclick={go}>{ place }</button>{ " " }
            <b {class}>{ d.code }</b>{ " " }<span class="as-is">{ &d.message }</span>
            if !d.help.is_empty() { <span class="c-2">{ " — " }{ &d.help }</span> }
        </li>
    }
}
