//! The rehearsal's form: the files, what is wrong with them, the machines and the variables.

use super::{Action, State};
use crate::shared::DropTarget;
use crate::widgets::text_editor::{Mark, Syntax, TextEditor};
use crate::widgets::{chooser, prose, send, yes};
use locale::{Language, text};
use rehearsal::Source;
use web_sys::HtmlInputElement;
use wire::rehearsing::{Form, Reading};
use yew::prelude::*;

pub(super) fn form(language: Language, state: &State, dispatch: &Callback<Action>) -> Html {
    let Reading { error, warning, notes, .. } = &state.reading;
    let form = &state.form;
    html! {
        <div class="plan">
            { files(language, state, dispatch) }
            <div role="status" data-stack-problem="">
                if !error.is_empty() { <p data-level="serious">{ error }</p> }
                if !warning.is_empty() { <p data-level="unknown">{ prose::with_code(warning) }</p> }
            </div>
            { for notes.iter().map(|note| html! { <p class="c-2">{ prose::with_code(note) }</p> }) }
            { machines(language, state, dispatch) }
            { answers(language, state, dispatch) }
            <div class="acts">
                <button type="button" class="btn" data-stack-link=""
                    disabled={!form.has_stack() || form.stack.len() > 1}
                    onclick={send(dispatch, Action::Link)}>
                    { text!(language => "page.rehearsal.link") }</button>
                <button type="button" class="btn" data-clear-stack=""
                    disabled={form.files().all(|file| file.text.is_empty())}
                    onclick={send(dispatch, Action::Clear)}>
                    { text!(language => "page.rehearsal.clear") }</button>
            </div>
            <p class="c-2 small">{ text!(language => "page.rehearsal.private") }</p>
        </div>
    }
}

fn files(language: Language, state: &State, dispatch: &Callback<Action>) -> Html {
    let Source { path, text } = state.open_file();
    let entries = state.stand.report.iter().flat_map(|section| &section.entries);
    let lines = entries.filter_map(|entry| entry.line.as_ref()).filter(|(file, _)| file == path);
    let marks: Vec<_> = lines.map(|&(_, line)| Mark { line, column: None, text: None }).collect();
    let is_other = state.form.others.iter().any(|file| file.path == *path);
    let syntax = if is_other { Syntax::of(path) } else { Syntax::Yaml };
    let tab = |file: &Source| {
        html! {
            <button type="button" class="btn s mono" aria-pressed={yes(file.path == *path)}
                data-stack-file={file.path.clone()}
                onclick={send(dispatch, Action::Show(file.path.clone()))}>{ &file.path }</button>
        }
    };
    let button = |label: &str, action| {
        let onclick = send(dispatch, action);
        html! { <button type="button" class="btn s" {onclick}>{ label }</button> }
    };
    let page = dispatch.reform(Action::Page);
    let choose =
        |label, is_folder| chooser("btn s", label, is_folder, DropTarget::Rehearsal, &page);
    html! {
        <>
            if state.form.files().count() > 1 {
                <div class="acts" role="group"
                    aria-label={text!(language => "page.rehearsal.file")}>
                    { for state.form.files().map(tab) }</div>
            }
            <div class="stack-file">
                // The key gives each file an undo history of its own.
                <TextEditor key={path.clone()} {language} id="stack-file" {syntax} {marks}
                    label={path.clone()} text={text.clone()}
                    ontyped={dispatch.reform(Action::Typed)}
                    onsave={dispatch.reform(|()| Action::Start)}>
                    { choose(text!(language => "page.rehearsal.open"), false) }
                    { choose(text!(language => "page.rehearsal.folder"), true) }
                    if is_other {
                        { button(text!(language => "page.rehearsal.remove"), Action::Remove) }
                    }
                    if state.reading.other_stacks.contains(path) {
                        { button(text!(language => "page.rehearsal.as-stack"), Action::UseAsStack) }
                    }
                </TextEditor>
            </div>
        </>
    }
}

fn machines(language: Language, state: &State, dispatch: &Callback<Action>) -> Html {
    let shapes = [
        (text!(language => "page.model-server"), (1, 1)),
        (text!(language => "page.model-1-2"), (1, 3)),
        (text!(language => "page.model-3"), (3, 3)),
        (text!(language => "page.model-3-2"), (3, 5)),
    ];
    let Form { shape, lab, .. } = &state.form;
    let chosen = lab.as_ref().is_none_or(|lab| !lab.uses_nodes).then_some(*shape);
    let button = |name: &str, shape: Option<(u32, u32)>| {
        html! {
            <button type="button" class="btn s" aria-pressed={yes(shape == chosen)}
                onclick={send(dispatch, Action::Shape(shape))}>{ name }</button>
        }
    };
    html! {
        <div class="acts">
            if lab.is_some() { { button(text!(language => "page.rehearsal.lab-machines"), None) } }
            { for shapes.map(|(name, shape)| button(name, Some(shape))) }
        </div>
    }
}

/// The fields for the stack's name and variables, and the lab's offers.
fn answers(language: Language, state: &State, act: &Callback<Action>) -> Html {
    let (form, needs) = (&state.form, &state.reading.needs);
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
            <label class="field stack-name"><span>
                { text!(language => "page.rehearsal.name") }</span>
                <input autocomplete="off" autocapitalize="off" autocorrect="off"
                    placeholder={needs.name.clone()} value={form.name.clone()}
                    oninput={act.reform(move |it: InputEvent| Action::Name(field(&it).value()))} />
            </label>
            if !needs.variables.is_empty() {
                <p>{ text!(language => "page.rehearsal.variables") }</p>
                <div class="variables">{ for needs.variables.iter().map(variable) }</div>
            }
            { offer(text!(language => "page.rehearsal.external"), &needs.external,
                form.creates_external, Action::CreatesExternal) }
            { offer(text!(language => "page.rehearsal.nodes"), &needs.constraints, form.fits_nodes,
                Action::FitsNodes) }
        </>
    }
}
