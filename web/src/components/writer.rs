//! A lesson being written: its text, what is found in it, and where it can come from or go.

use super::{coloured, icon, send, yes};
use crate::action::Action;
use crate::draft::{Draft, Origin, Proof, Write, marked};
use lesson::{Diagnostic, Severity};
use locale::{Tongue, say, text};
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

/// The id of the field, for the cursor and for texts that are typed over it.
pub(crate) const FIELD: &str = "draft";

/// The pane in which a lesson is written, in the place of the one that is read.
pub(crate) fn writer_pane(
    tongue: Tongue,
    draft: &Draft,
    here: bool,
    dispatch: &Callback<Action>,
) -> Html {
    let act = |write: Write| send::<MouseEvent>(dispatch, Action::Write(write));
    let button = |label: &'static str, name: &'static str, write: Write| {
        html! {
            <button type="button" class="btn s" data-write={name} onclick={act(write)}>{ label
                }</button>
        }
    };
    html! {
        <section class="lesson writer" role={here.then_some("main")}
            aria-label={text!(tongue => "page.writing")}
            data-pane="lesson">
            <div class="ph">
                <h2 class="cut-text" title={draft.file.clone()}>{ &draft.file }</h2>
                <span class="grow"></span>
                { text_or_lesson(tongue, true, dispatch) }
                <button type="button" class="btn q s i"
                    aria-label={text!(tongue => "page.close-writer")}
                    title={text!(tongue => "page.close-writer")} data-write="close"
                        onclick={act(Write::Close)}>
                    { icon("x", 12) }</button>
            </div>
            <div class="acts tools">
                <button type="button" class="btn s p" title={text!(tongue => "page.try-title")}
                    data-write="try"
                    onclick={act(Write::Try)}>{ icon("play", 12) }
                        { text!(tongue => "page.try-lesson") }</button>
                <button type="button" class="btn s" title={text!(tongue => "page.prove-title")}
                    data-write="prove"
                    onclick={act(Write::Prove)}>{ icon("ok", 12) }
                        { text!(tongue => "page.prove") }</button>
                { button(text!(tongue => "page.copy"), "copy", Write::Copy) }
                { button(text!(tongue => "page.save-lesson"), "download", Write::Download) }
            </div>
            <div class="draft">
                <div class="sheet">
                    <pre aria-hidden="true">{ for marked(&draft.text, &draft.findings).into_iter()
                        .map(|(text, mark)| match mark {
                            true => html! { <mark>{ text.to_owned() }</mark> },
                            false => html! { { text.to_owned() } },
                        }) }{ "\n" }</pre>
                    <textarea id={FIELD} spellcheck="true" autocapitalize="off" lang="pt-BR"
                        aria-label={text!(tongue => "page.lesson-text")} aria-describedby="found"
                        defaultvalue={draft.text.to_string()} oninput={typed(dispatch)}
                        onkeydown={keys(dispatch)} />
                </div>
            </div>
            { found(tongue, draft, dispatch) }
            <div class="acts tools from">
                <span class="c-2">{ text!(tongue => "page.begin-from") }</span>
                { button(text!(tongue => "page.from-work"), "from-work",
                    Write::From(Origin::Work)) }
                { button(text!(tongue => "page.from-lesson"), "from-lesson",
                    Write::From(Origin::Lesson)) }
                { button(text!(tongue => "page.from-model"), "from-model",
                    Write::From(Origin::Model)) }
            </div>
        </section>
    }
}

/// The menu's way into the editor.
pub(crate) fn menu_item(tongue: Tongue, dispatch: &Callback<Action>) -> Html {
    let write = Action::Write(Write::From(Origin::Last));
    html! {
        <button type="button" class="item" data-write="open"
            onclick={send::<MouseEvent>(dispatch, write)}>{ text!(tongue => "page.write") }</button>
    }
}

/// Text or lesson: two ways to see what is written.
pub(crate) fn text_or_lesson(tongue: Tongue, text: bool, dispatch: &Callback<Action>) -> Html {
    let side = |open: bool, name: &'static str, label: &'static str| {
        html! {
            <button type="button" aria-pressed={yes(text == open)} data-write={name}
                onclick={send::<MouseEvent>(dispatch, Action::Write(Write::Open(open)))}>{ label
                    }</button>
        }
    };
    html! {
        <div class="seg sm" role="group" aria-label={text!(tongue => "page.writing")}>
            { side(true, "text", text!(tongue => "page.as-text")) }
                { side(false, "lesson", text!(tongue => "page.as-lesson")) }
        </div>
    }
}

fn typed(dispatch: &Callback<Action>) -> Callback<InputEvent> {
    dispatch.reform(|event: InputEvent| {
        let field: HtmlTextAreaElement = event.target_unchecked_into();
        Action::Write(Write::Typed(field.value()))
    })
}

/// Ctrl+S proves, Ctrl+Enter plays: what a hand does by itself in an editor must not open the
/// browser's own window for saving the page.
fn keys(dispatch: &Callback<Action>) -> Callback<KeyboardEvent> {
    let dispatch = dispatch.clone();
    Callback::from(move |event: KeyboardEvent| {
        if !event.ctrl_key() && !event.meta_key() {
            return;
        }
        let write = match event.key().as_str() {
            "s" => Write::Prove,
            "Enter" => Write::Try,
            _ => return,
        };
        event.prevent_default();
        dispatch.emit(Action::Write(write));
    })
}

fn found(tongue: Tongue, draft: &Draft, dispatch: &Callback<Action>) -> Html {
    let errors = draft.findings.iter().filter(|d| d.severity == Severity::Error).count();
    let state = match (draft.proof, errors) {
        (Proof::Running(step, steps), _) => {
            say!(tongue => "page.proving", step, steps)
        }
        (Proof::Done, 0) => text!(tongue => "page.proven").to_owned(),
        (Proof::None, 0) => text!(tongue => "page.no-errors").to_owned(),
        (_, errors) => say!(tongue => "page.errors", count = errors),
    };
    let (class, name) = if errors == 0 { ("c-ok", "ok") } else { ("c-err", "err") };
    html! {
        <div id="found" class="found" data-errors={errors.to_string()}
            data-proof={match draft.proof {
                Proof::None => "none", Proof::Running(..) => "running", Proof::Done => "done",
            }}>
            <p role="status">{ coloured(class, name, 14) }{ state }</p>
            if draft.lost { <p class="c-err">{ text!(tongue => "page.draft-lost") }</p> }
            <ul>{ for draft.findings.iter().map(|d| finding(d, dispatch)) }</ul>
        </div>
    }
}

/// A finding; a click puts the cursor there.
fn finding(d: &Diagnostic, dispatch: &Callback<Action>) -> Html {
    let place = format!("{}:{}", d.place.line, d.place.column);
    let go = send::<MouseEvent>(dispatch, Action::Write(Write::Go(d.place)));
    let class = if d.severity == Severity::Error { "c-err" } else { "c-warn" };
    html! {
        <li data-finding={place.clone()}>
            <button type="button" class="link mono" onclick={go}>{ place }</button>{ " " }
            <b {class}>{ d.code }</b>{ " " }<span class="as-is">{ &d.message }</span>
            if !d.help.is_empty() { <span class="c-2">{ " — " }{ &d.help }</span> }
        </li>
    }
}
