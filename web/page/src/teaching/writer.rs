//! A lesson being written: its text, what is found in it, and where it can come from or go.

use super::Action;
use super::draft::{Draft, Former, Write, file_name};
use crate::widgets::text_editor::{Language, TextEditor, mark};
use crate::widgets::{coloured, icon, send, text_or_lesson};
use lesson::checks::claim::Kind;
use lesson::checks::columns;
use lesson::format::FENCES;
use lesson::format::grammar::OPENERS;
use lesson::{Diagnostic, Severity};
use locale::{Text, Tongue, say, text};
use wire::{Origin, Proof, Recipe};
use yew::prelude::*;

/// The id of the field, for the cursor.
pub(crate) const FIELD: &str = "draft";

/// The pane in which a lesson is written, in the place of the one that is read.
pub(crate) fn writer_pane(tongue: Tongue, draft: &Draft, dispatch: &Callback<Action>) -> Html {
    let file = file_name(draft);
    let act = |write: Write| send(dispatch, Action::Write(write));
    let button = |label: &'static str, name: &'static str, write: Write| {
        html! {
            <button type="button" class="btn s" data-write={name} onclick={act(write)}>{ label
                }</button>
        }
    };
    html! {
        <section class="lesson writer" aria-label={text!(tongue => "page.writing")}
            data-pane="lesson">
            <div class="ph">
                <h2 class="cut-text" title={file.clone()}>{ file }</h2>
                <span class="grow"></span>
                { text_or_lesson(tongue, text!("page.as-text"), true,
                    &dispatch.reform(Action::Page)) }
                <button type="button" class="btn q s i"
                    aria-label={text!(tongue => "page.close-writer")}
                    title={text!(tongue => "page.close-writer")} data-write="close"
                        onclick={act(Write::Close)}>
                    { icon("x", 12) }</button>
            </div>
            <TextEditor {tongue} id={FIELD} label={text!(tongue => "page.lesson-text")}
                text={draft.text.clone()} language={Language::Markdown}
                marks={draft.findings.iter().map(mark).collect::<Vec<_>>()}
                ontyped={dispatch.reform(|text| Action::Write(Write::Typed(text)))}
                words={vocabulary()}
                onsave={dispatch.reform(|()| Action::Write(Write::Prove))}
                onrun={dispatch.reform(|()| Action::Write(Write::Try))}>
                <button type="button" class="btn s p" title={text!(tongue => "page.try-title")}
                    data-write="try"
                    onclick={act(Write::Try)}>{ icon("play", 12) }
                        { text!(tongue => "page.try-lesson") }</button>
                <button type="button" class="btn s" title={text!(tongue => "page.prove-title")}
                    data-write="prove"
                    onclick={act(Write::Prove)}>{ icon("ok", 12) }
                        { text!(tongue => "page.prove") }</button>
                { button(text!(tongue => "page.hand-out"), "hand-out", Write::HandOut) }
                { button(text!(tongue => "page.copy"), "copy", Write::Copy) }
                { button(text!(tongue => "page.save-lesson"), "download", Write::Download) }
            </TextEditor>
            { found(tongue, draft, dispatch) }
            <div class="acts tools from">
                { recipes(tongue, dispatch) }
                <button type="button" class="btn s" data-write="record"
                    onclick={send(dispatch, Action::RecordDraft)}>
                    { text!(tongue => "page.to-recorder") }</button>
                <span class="c-2">{ text!(tongue => "page.begin-from") }</span>
                { button(text!(tongue => "page.from-lesson"), "from-lesson",
                    Write::From(Origin::Lesson)) }
                { button(text!(tongue => "page.from-model"), "from-model",
                    Write::From(Origin::Model)) }
                { manual_link(tongue, text!("page.guide"), text!("page.guide.writing-path")) }
                { manual_link(tongue, text!("page.reference"), text!("page.reference.path")) }
                { former_drafts(tongue, &draft.former, dispatch) }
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
pub(super) fn manual_link(tongue: Tongue, label: Text, path: Text) -> Html {
    let (label, path) = (label.of(tongue), path.of(tongue));
    match course::project::link(&["blob/main/", path].concat()) {
        Some(href) => html! { <a class="btn q s" {href} target="_blank">{ label }</a> },
        None => html! { <span class="c-2 cut-text">{ label }{ ": " }<code>{ path }</code></span> },
    }
}

/// The list of ready steps. It has buttons, since the arrow keys of a `select` would add each step
/// that they pass.
fn recipes(tongue: Tongue, dispatch: &Callback<Action>) -> Html {
    let buttons = Recipe::ALL.map(|recipe| {
        let onclick = send(dispatch, Action::Write(Write::AddStep(recipe)));
        let title = recipe.title().of(tongue);
        html! { <button type="button" class="btn s" {onclick}>{ title }</button> }
    });
    html! {
        <details class="recipes"><summary>{ text!(tongue => "page.recipes") }</summary>
            <div class="acts">{ for buttons }</div></details>
    }
}

fn former_drafts(tongue: Tongue, former: &[Former], dispatch: &Callback<Action>) -> Html {
    let button = |Former { file, text, title, characters }: &Former| {
        let onclick = send(dispatch, Action::Write(Write::Text(file.clone(), text.clone())));
        html! {
            <button type="button" class="btn s" {onclick}>
                { say!(tongue => "page.former-draft", title, characters) }</button>
        }
    };
    html! {
        if !former.is_empty() {
            <details class="former-drafts">
                <summary>{ say!(tongue => "page.former-drafts", total = former.len()) }</summary>
                <div class="acts">{ for former.iter().map(button) }</div></details>
        }
    }
}

/// The sentence on how far a proof is and what it has found, with its sign.
pub(super) fn verdict(tongue: Tongue, proof: Proof, errors: usize) -> Html {
    let state = match (proof, errors) {
        (Proof::Running(step, steps), _) => {
            say!(tongue => "page.proving", step, steps)
        }
        (Proof::Done, 0) => text!(tongue => "page.proven").to_owned(),
        (Proof::None, 0) => text!(tongue => "page.no-errors").to_owned(),
        (_, errors) => say!(tongue => "page.errors", count = errors),
    };
    let (class, name) = if errors == 0 { ("c-ok", "ok") } else { ("c-err", "err") };
    html! { <>{ coloured(class, name, 14) }{ state }</> }
}

fn found(tongue: Tongue, draft: &Draft, dispatch: &Callback<Action>) -> Html {
    let errors = draft.findings.iter().filter(|d| d.severity == Severity::Error).count();
    html! {
        <div id="found" class="found" data-errors={errors.to_string()}
            data-proof={match draft.proof {
                Proof::None => "none", Proof::Running(..) => "running", Proof::Done => "done",
            }}>
            <p role="status">
                if draft.proof == Proof::Done && errors == 0 && !draft.findings.is_empty() {
                    { coloured("c-warn", "warn", 14) }
                    { say!(tongue => "page.warnings", count = draft.findings.len()) }
                } else {
                    { verdict(tongue, draft.proof, errors) }
                }
            </p>
            if draft.lost { <p class="c-err">{ text!(tongue => "page.draft-lost") }</p> }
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
