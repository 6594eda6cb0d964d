//! The screen "Testar minha stack": the form beside the report.

use super::form::form;
use super::{Action, State};
use crate::shared::{Intent, Place};
use crate::storage::Slot;
use crate::widgets::{prose, send};
use locale::{Tongue, text};
use wire::rehearsing::{Entry, Section, Stand};
use yew::prelude::*;

pub(crate) fn rehearsal(tongue: Tongue, state: &State, dispatch: &Callback<Action>) -> Html {
    let click = |what: Action| send(dispatch, what);
    let Stand { status, progress, report, .. } = &state.stand;
    let has_stack = state.form.has_stack();
    let is_done = progress.is_none() && !report.is_empty();
    let mut sections = report.iter().map(|it| section(tongue, it, &click));
    html! {
        <main class="screen rehearsal"><div class="column">
            <h2 tabindex="-1">{ text!(tongue => "page.rehearsal") }</h2>
            <p class="lead">{ text!(tongue => "page.rehearsal.about") }
                if state.form.files().all(|file| file.text.trim().is_empty()) {
                    <button type="button" class="btn" data-example=""
                        onclick={click(Action::Example)}>
                        { text!(tongue => "page.rehearsal.example") }</button>
                }
            </p>
            { form(tongue, state, dispatch) }
            <div class="run">
                <div class="acts">
                    <button type="button" class={classes!("btn", (!is_done).then_some("p"))}
                        data-rehearse="" disabled={!has_stack || progress.is_some()}
                        onclick={click(Action::Start)}>
                        { text!(tongue => "page.rehearsal.start") }</button>
                    if let Some((done, all)) = progress {
                        <button type="button" class="btn" data-stop=""
                            onclick={click(Action::Stop)}>
                            { text!(tongue => "page.rehearsal.stop") }</button>
                        <progress aria-hidden="true" value={done.to_string()}
                            max={all.to_string()} />
                    }
                    <p role="status" tabindex="-1"
                        data-rehearsal={if is_done { "done" } else { "" }}>{ status }</p>
                    if let Some(lab) = &state.form.lab {
                        <a class="btn" data-lab-of-stack=""
                            href={Place::Lab(Slot::from_key(&lab.slot)).address()}>
                            { text!(tongue => "page.rehearsal.to-lab") }</a>
                    }
                </div>
                <div class="report">
                    { sections.next().unwrap_or_default() }
                    if is_done { { takeaway(tongue, &state.stand, &click) } }
                    { for sections }
                </div>
            </div>
        </div></main>
    }
}

/// The download, after the cures that it would lack.
fn takeaway(tongue: Tongue, stand: &Stand, click: Click<'_>) -> Html {
    let is_ready = stand.all_cured.is_empty();
    let about = match is_ready {
        true => text!(tongue => "page.rehearsal.download.about"),
        false => text!(tongue => "page.rehearsal.download.unapplied"),
    };
    html! {
        <div class="takeaway">
            <p>{ about }</p>
            <div class="acts">
                if !is_ready {
                    <button type="button" class="btn p" data-cure-all=""
                        onclick={click(Action::Cure(stand.all_cured.clone()))}>
                        { text!(tongue => "page.rehearsal.cure-all") }</button>
                }
                <button type="button" class={classes!("btn", is_ready.then_some("p"))}
                    data-download-stack="" onclick={click(Action::Download)}>
                    { text!(tongue => "page.rehearsal.download") }</button>
            </div>
        </div>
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
            if !entry.commands.is_empty() {
                <pre data-commands="">{ &entry.commands }</pre>
                <button type="button" class="btn s"
                    onclick={click(Action::Page(Intent::Copy(entry.commands.clone())))}>
                    { text!(tongue => "page.copy") }</button>
            }
            if let Some((diff, cured)) = &entry.cure {
                <pre>{ for diff.lines().map(row) }</pre>
                <button type="button" class="btn s p" data-cure=""
                    onclick={click(Action::Cure(cured.clone()))}>
                    { text!(tongue => "page.rehearsal.cure") }</button>
            }
        </article>
    }
}
