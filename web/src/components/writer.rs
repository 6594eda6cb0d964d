//! A lesson being written: its text, what is found in it, and where it can come from or go.

use super::{coloured, icon, send, yes};
use crate::action::Action;
use crate::draft::{Draft, Origin, Proof, Write, marked};
use crate::text::{More, Words, fill};
use lesson::{Diagnostic, Severity};
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

/// The id of the field, for the cursor and for texts that are typed over it.
pub(crate) const FIELD: &str = "draft";

/// The pane in which a lesson is written, in the place of the one that is read.
pub(crate) fn writer_pane(
    w: &'static Words,
    draft: &Draft,
    here: bool,
    dispatch: &Callback<Action>,
) -> Html {
    let m = w.more();
    let act = |write: Write| send::<MouseEvent>(dispatch, Action::Write(write));
    let button = |label: &'static str, name: &'static str, write: Write| {
        html! {
            <button type="button" class="btn s" data-write={name} onclick={act(write)}>{ label
                }</button>
        }
    };
    html! {
        <section class="lesson writer" role={here.then_some("main")} aria-label={m.writing}
            data-pane="lesson">
            <div class="ph">
                <h2 class="cut-text" title={draft.file.clone()}>{ &draft.file }</h2>
                <span class="grow"></span>
                { text_or_lesson(w, true, dispatch) }
                <button type="button" class="btn q s i" aria-label={m.close_writer}
                    title={m.close_writer} data-write="close" onclick={act(Write::Close)}>
                    { icon("x", 12) }</button>
            </div>
            <div class="acts tools">
                <button type="button" class="btn s p" title={m.try_title} data-write="try"
                    onclick={act(Write::Try)}>{ icon("play", 12) }{ m.try_lesson }</button>
                <button type="button" class="btn s" title={m.prove_title} data-write="prove"
                    onclick={act(Write::Prove)}>{ icon("ok", 12) }{ m.prove }</button>
                { button(m.copy, "copy", Write::Copy) }
                { button(m.save_lesson, "download", Write::Download) }
            </div>
            <div class="draft">
                <div class="sheet">
                    <pre aria-hidden="true">{ for marked(&draft.text, &draft.findings).into_iter()
                        .map(|(text, mark)| match mark {
                            true => html! { <mark>{ text.to_owned() }</mark> },
                            false => html! { { text.to_owned() } },
                        }) }{ "\n" }</pre>
                    <textarea id={FIELD} spellcheck="true" autocapitalize="off" lang="pt-BR"
                        aria-label={m.lesson_text} aria-describedby="found"
                        defaultvalue={draft.text.to_string()} oninput={typed(dispatch)}
                        onkeydown={keys(dispatch)} />
                </div>
            </div>
            { found(m, draft, dispatch) }
            <div class="acts tools from">
                <span class="c-2">{ m.begin_from }</span>
                { button(m.from_work, "from-work", Write::From(Origin::Work)) }
                { button(m.from_lesson, "from-lesson", Write::From(Origin::Lesson)) }
                { button(m.from_model, "from-model", Write::From(Origin::Model)) }
            </div>
        </section>
    }
}

/// The menu's way into the editor.
pub(crate) fn menu_item(w: &'static Words, dispatch: &Callback<Action>) -> Html {
    let write = Action::Write(Write::From(Origin::Last));
    html! {
        <button type="button" class="item" data-write="open"
            onclick={send::<MouseEvent>(dispatch, write)}>{ w.more().write }</button>
    }
}

/// Text or lesson: two ways to see what is written.
pub(crate) fn text_or_lesson(w: &'static Words, text: bool, dispatch: &Callback<Action>) -> Html {
    let m = w.more();
    let side = |open: bool, name: &'static str, label: &'static str| {
        html! {
            <button type="button" aria-pressed={yes(text == open)} data-write={name}
                onclick={send::<MouseEvent>(dispatch, Action::Write(Write::Open(open)))}>{ label
                    }</button>
        }
    };
    html! {
        <div class="seg sm" role="group" aria-label={m.writing}>
            { side(true, "text", m.as_text) }{ side(false, "lesson", m.as_lesson) }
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

fn found(m: &'static More, draft: &Draft, dispatch: &Callback<Action>) -> Html {
    let errors = draft.findings.iter().filter(|d| d.severity == Severity::Error).count();
    let state = match (draft.proof, errors) {
        (Proof::Running(step, steps), _) => {
            fill(m.proving, &[&step.to_string(), &steps.to_string()])
        }
        (Proof::Done, 0) => m.proven.to_owned(),
        (Proof::None, 0) => m.no_errors.to_owned(),
        (_, 1) => m.one_error.to_owned(),
        (_, errors) => fill(m.errors, &[&errors.to_string()]),
    };
    let (class, name) = if errors == 0 { ("c-ok", "ok") } else { ("c-err", "err") };
    html! {
        <div id="found" class="found" data-errors={errors.to_string()}
            data-proof={match draft.proof {
                Proof::None => "none", Proof::Running(..) => "running", Proof::Done => "done",
            }}>
            <p role="status">{ coloured(class, name, 14) }{ state }</p>
            if draft.lost { <p class="c-err">{ m.draft_lost }</p> }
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
