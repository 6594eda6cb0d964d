//! The screen "Ensaiar a stack": the file, what it asks for, and the report.

use super::{Action, State};
use crate::shared::Aim;
use crate::widgets::text_editor::{Language, Mark, TextEditor};
use crate::widgets::{chooser, prose, send, yes};
use locale::{Tongue, say, text};
use web_sys::HtmlInputElement;
use wire::rehearsing::{Entry, Section, Stand};
use yew::prelude::*;

pub(crate) fn rehearsal(tongue: Tongue, state: &State, dispatch: &Callback<Action>) -> Html {
    let click = |what: Action| send(dispatch, what);
    let sections: &[Section] = if let Stand::Done(all) = &state.stand { all } else { &[] };
    let cures = sections.iter().flat_map(|it| &it.entries).flat_map(|it| &it.cures);
    let marks: Vec<Mark> =
        cures.map(|(line, _)| Mark { line: *line, column: None, text: None }).collect();
    let status = match &state.stand {
        Stand::Waiting => String::new(),
        Stand::Refused(why) => why.clone(),
        Stand::Running(_, 0) => say!(tongue => "page.rehearsal.deploying"),
        Stand::Running(done, all) => say!(tongue => "page.rehearsal.running", done, all),
        Stand::Done(_) => say!(tongue => "page.rehearsal.done"),
    };
    let is_idle = state.plan.text.trim().is_empty() || matches!(state.stand, Stand::Running(..));
    let shapes = [
        (text!(tongue => "page.model-server"), (1, 1)),
        (text!(tongue => "page.model-1-2"), (1, 3)),
        (text!(tongue => "page.model-3"), (3, 3)),
        (text!(tongue => "page.model-3-2"), (3, 5)),
    ];
    let shape = |(name, shape): (&str, (u32, u32))| {
        html! {
            <button type="button" class="btn s" aria-pressed={yes(shape == state.plan.shape)}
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
                        text={state.plan.text.clone()} ontyped={dispatch.reform(Action::Text)}
                        onsave={dispatch.reform(|()| Action::Start)}>
                        { chooser("btn s", text!(tongue => "page.rehearsal.open"), false,
                            Aim::Rehearsal, &dispatch.reform(Action::Page)) }
                    </TextEditor>
                </div>
                <div class="acts">{ for shapes.map(shape) }</div>
                { answers(tongue, state, dispatch) }
                <div class="acts">
                    <button type="button" class="btn p" data-rehearse="" disabled={is_idle}
                        onclick={click(Action::Start)}>
                        { text!(tongue => "page.rehearsal.start") }</button>
                    <button type="button" class="btn" data-stack-link="" disabled={is_idle}
                        onclick={click(Action::Link)}>
                        { text!(tongue => "page.rehearsal.link") }</button>
                </div>
                <p role="status" data-rehearsal={if sections.is_empty() { "" } else { "done" }}>
                    { status }</p>
            </div>
            <div class="report">
                { for sections.iter().map(|section| html! {
                    <section><h3>{ &section.title }</h3>
                        { for section.entries.iter().map(|it| entry(tongue, it, &click)) }</section>
                }) }
            </div>
        </div></main>
    }
}

/// The fields for the file's variables, and the lab's offers.
fn answers(tongue: Tongue, state: &State, act: &Callback<Action>) -> Html {
    let State { plan, needs, .. } = state;
    let field = |event: &Event| event.target_unchecked_into::<HtmlInputElement>();
    let variable = |(name, made_up): &(String, String)| {
        let own = name.clone();
        let oninput = act
            .reform(move |event: InputEvent| Action::Variable(own.clone(), field(&event).value()));
        html! {
            <label class="field"><span>{ name }</span>
                <input autocomplete="off" autocapitalize="off" placeholder={made_up.clone()}
                    value={plan.variables.get(name).cloned().unwrap_or_default()} {oninput} />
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
                plan.creates_external, Action::CreatesExternal) }
            { offer(text!(tongue => "page.rehearsal.nodes"), &needs.constraints, plan.fits_nodes,
                Action::FitsNodes) }
        </>
    }
}

fn entry(tongue: Tongue, entry: &Entry, click: &dyn Fn(Action) -> Callback<MouseEvent>) -> Html {
    let cure = |(line, text): &(u32, String)| {
        html! {
            <p class="cure"><b>{ say!(tongue => "page.rehearsal.line", line) }</b>{ " " }
                { prose::sentence(text) }</p>
        }
    };
    html! {
        <article data-code={entry.code.clone()}>
            if !entry.title.is_empty() { <h4>{ &entry.title }</h4> }
            if let Some(trial) = entry.replay {
                <button type="button" class="btn s" data-replay=""
                    onclick={click(Action::Replay(trial))}>
                    { text!(tongue => "page.rehearsal.replay") }</button>
            }
            { for entry.sentences.iter().map(|it| html! { <p>{ prose::sentence(it) }</p> }) }
            { for entry.cures.iter().map(cure) }
        </article>
    }
}
