//! The screen "Testar minha stack": the file, what it asks for, and the report.

use super::{Action, State};
use crate::shared::DropTarget;
use crate::widgets::text_editor::{Language, Mark, TextEditor};
use crate::widgets::{chooser, prose, send, yes};
use locale::{Tongue, text};
use web_sys::HtmlInputElement;
use wire::rehearsing::{Entry, Section, Stand};
use yew::prelude::*;

pub(crate) fn rehearsal(tongue: Tongue, state: &State, dispatch: &Callback<Action>) -> Html {
    let click = |what: Action| send(dispatch, what);
    let Stand { status, progress, report, .. } = &state.stand;
    let lines = report.iter().flat_map(|it| &it.entries).filter_map(|it| it.line);
    let marks: Vec<Mark> = lines.map(|line| Mark { line, column: None, text: None }).collect();
    let is_disabled = state.form.text.trim().is_empty() || progress.is_some();
    let is_done = progress.is_none() && !report.is_empty();
    let shapes = [
        (text!(tongue => "page.model-server"), (1, 1)),
        (text!(tongue => "page.model-1-2"), (1, 3)),
        (text!(tongue => "page.model-3"), (3, 3)),
        (text!(tongue => "page.model-3-2"), (3, 5)),
    ];
    let shape = |(name, shape): (&str, (u32, u32))| {
        html! {
            <button type="button" class="btn s" aria-pressed={yes(shape == state.form.shape)}
                onclick={click(Action::Shape(shape))}>{ name }</button>
        }
    };
    html! {
        <main class="screen rehearsal"><div class="column">
            <h2 tabindex="-1">{ text!(tongue => "page.rehearsal") }</h2>
            <p class="lead">{ text!(tongue => "page.rehearsal.about") }</p>
            <div class="plan">
                <div class="stack-file">
                    <TextEditor {tongue} id="stack-file" language={Language::Yaml} {marks}
                        label={text!(tongue => "page.rehearsal.file")}
                        text={state.form.text.clone()} ontyped={dispatch.reform(Action::Text)}
                        onsave={dispatch.reform(|()| Action::Start)}>
                        { chooser("btn s", text!(tongue => "page.rehearsal.open"), false,
                            DropTarget::Rehearsal, &dispatch.reform(Action::Page)) }
                    </TextEditor>
                </div>
                <div class="acts">{ for shapes.map(shape) }</div>
                { answers(tongue, state, dispatch) }
                <div class="acts">
                    <button type="button" class="btn p" data-rehearse="" disabled={is_disabled}
                        onclick={click(Action::Start)}>
                        { text!(tongue => "page.rehearsal.start") }</button>
                    <button type="button" class="btn" data-stack-link="" disabled={is_disabled}
                        onclick={click(Action::Link)}>
                        { text!(tongue => "page.rehearsal.link") }</button>
                    <button type="button" class="btn" data-clear-stack=""
                        disabled={state.form.text.is_empty()} onclick={click(Action::Clear)}>
                        { text!(tongue => "page.rehearsal.clear") }</button>
                    if let Some((done, all)) = progress {
                        <button type="button" class="btn" data-stop=""
                            onclick={click(Action::Stop)}>
                            { text!(tongue => "page.rehearsal.stop") }</button>
                        <progress aria-hidden="true" value={done.to_string()}
                            max={all.to_string()} />
                    }
                </div>
                <p role="status" data-rehearsal={if is_done { "done" } else { "" }}>{ status }</p>
            </div>
            <div class="report">{ for report.iter().map(|it| section(tongue, it, &click)) }</div>
        </div></main>
    }
}

/// The fields for the file's variables, and the lab's offers.
fn answers(tongue: Tongue, state: &State, act: &Callback<Action>) -> Html {
    let State { form, needs, .. } = state;
    let field = |event: &Event| event.target_unchecked_into::<HtmlInputElement>();
    let variable = |(name, made_up): &(String, String)| {
        let (own, given) = (name.clone(), form.variables.iter().find(|it| it.0 == *name));
        let oninput = act
            .reform(move |event: InputEvent| Action::Variable(own.clone(), field(&event).value()));
        html! {
            <label class="field"><span>{ name }</span>
                <input autocomplete="off" autocapitalize="off" autocorrect="off"
                    placeholder={made_up.clone()}
                    value={given.map(|it| it.1.clone()).unwrap_or_default()} {oninput} />
            </label>
        }
    };
    let offer = |words: &str, things: &[String], checked: bool, answer: fn(bool) -> Action| {
        let onchange = act.reform(move |event: Event| answer(field(&event).checked()));
        html! {
            if !things.is_empty() {
                <label class="offer"><input type="checkbox" {checked} {onchange} />
                    <span>{ words }{ " " }<code>{ things.join(", ") }</code></span></label>
            }
        }
    };
    html! {
        <>
            if !needs.variables.is_empty() {
                <p>{ text!(tongue => "page.rehearsal.variables") }</p>
                <div class="variables">{ for needs.variables.iter().map(variable) }</div>
            }
            { offer(text!(tongue => "page.rehearsal.external"), &needs.external,
                form.creates_external, Action::CreatesExternal) }
            { offer(text!(tongue => "page.rehearsal.nodes"), &needs.constraints, form.fits_nodes,
                Action::FitsNodes) }
        </>
    }
}

type Click<'a> = &'a dyn Fn(Action) -> Callback<MouseEvent>;

fn section(tongue: Tongue, section: &Section, click: Click<'_>) -> Html {
    let Section { title, level, is_open, entries } = section;
    html! {
        if entries.is_empty() {
            <p data-level={level.clone()}>{ prose::sentence(title) }</p>
        } else {
            <details open={*is_open}><summary><h3>{ title }</h3></summary>
                { for entries.iter().map(|it| entry(tongue, it, click)) }</details>
        }
    }
}

fn entry(tongue: Tongue, entry: &Entry, click: Click<'_>) -> Html {
    let row = |row: &str| html! { <span data-sign={row.get(..1).map(String::from)}>{ row }</span> };
    html! {
        <article data-code={entry.code.clone()}>
            if !entry.title.is_empty() { <h4>{ prose::sentence(&entry.title) }</h4> }
            if let Some(trial) = entry.replay {
                <button type="button" class="btn s" data-replay=""
                    onclick={click(Action::Replay(trial))}>
                    { text!(tongue => "page.rehearsal.replay") }</button>
            }
            { for entry.sentences.iter().map(|it| html! { <p>{ prose::sentence(it) }</p> }) }
            if let Some((diff, cured)) = &entry.cure {
                <pre>{ for diff.lines().map(row) }</pre>
                <button type="button" class="btn s p" data-cure=""
                    onclick={click(Action::Cure(cured.clone()))}>
                    { text!(tongue => "page.rehearsal.cure") }</button>
            }
        </article>
    }
}
