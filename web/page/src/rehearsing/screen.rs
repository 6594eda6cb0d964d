//! The screen "Testar minha stack": the form beside the report.

use super::form::form;
use super::questions::question;
use super::{Action, State};
use crate::shared::{Destination, Intent};
use crate::storage::Slot;
use crate::widgets::{prose, send};
use locale::{Language, text};
use wire::rehearsing::{Entry, Section, Stand};
use yew::prelude::*;

pub(crate) fn rehearsal(language: Language, state: &State, dispatch: &Callback<Action>) -> Html {
    let click = |what: Action| send(dispatch, what);
    let Stand { status, progress, report, .. } = &state.stand;
    let has_stack = state.form.has_stack();
    let is_done = progress.is_none() && !report.is_empty();
    let mut sections = report.iter().map(|it| section(language, it, &click));
    html! {
        <main class="screen rehearsal"><div class="column">
            <h2 tabindex="-1">{ text!(language => "page.rehearsal") }</h2>
            <p class="lead">{ text!(language => "page.rehearsal.about") }
                if state.form.files().all(|file| file.text.trim().is_empty()) {
                    <button type="button" class="btn" data-example=""
                        onclick={click(Action::Example)}>
                        { text!(language => "page.rehearsal.example") }</button>
                }
            </p>
            if let Some(asked) = &state.question { { question(language, asked, dispatch) } }
            { form(language, state, dispatch) }
            <div class="run">
                <div class="acts">
                    <button type="button" class={classes!("btn", (!is_done).then_some("p"))}
                        data-rehearse="" disabled={!has_stack || progress.is_some()}
                        onclick={click(Action::Start)}>
                        { text!(language => "page.rehearsal.start") }</button>
                    if let Some((done, all)) = progress {
                        <button type="button" class="btn" data-stop=""
                            onclick={click(Action::Stop)}>
                            { text!(language => "page.rehearsal.stop") }</button>
                        <progress aria-hidden="true" value={done.to_string()}
                            max={all.to_string()} />
                    }
                    <p role="status" tabindex="-1"
                        data-rehearsal={if is_done { "done" } else { "" }}>{ status }</p>
                    if let Some(lab) = &state.form.lab {
                        <a class="btn" data-lab-of-stack=""
                            href={Destination::Lab(Slot::from_key(&lab.slot)).address()}>
                            { text!(language => "page.rehearsal.to-lab") }</a>
                    }
                </div>
                <div class="report">
                    { sections.next().unwrap_or_default() }
                    if is_done { { takeaway(language, &state.stand, &click) } }
                    { for sections }
                </div>
            </div>
        </div></main>
    }
}

/// The download, after the fixes that it would lack.
fn takeaway(language: Language, stand: &Stand, click: Click<'_>) -> Html {
    let is_ready = stand.all_fixed.is_empty();
    let about = match is_ready {
        true => text!(language => "page.rehearsal.download.about"),
        false => text!(language => "page.rehearsal.download.unapplied"),
    };
    html! {
        <div class="takeaway">
            <p>{ about }</p>
            <div class="acts">
                if !is_ready {
                    <button type="button" class="btn p" data-cure-all=""
                        onclick={click(Action::Fix(stand.all_fixed.clone()))}>
                        { text!(language => "page.rehearsal.cure-all") }</button>
                }
                <button type="button" class={classes!("btn", is_ready.then_some("p"))}
                    data-download-stack="" onclick={click(Action::Download)}>
                    { text!(language => "page.rehearsal.download") }</button>
            </div>
        </div>
    }
}

type Click<'a> = &'a dyn Fn(Action) -> Callback<MouseEvent>;

fn section(language: Language, section: &Section, click: Click<'_>) -> Html {
    let Section { title, level, is_open, entries } = section;
    html! {
        if entries.is_empty() {
            <p data-level={level.clone()}>{ prose::sentence(title) }</p>
        } else {
            <details open={*is_open}><summary><h3>{ title }</h3></summary>
                { for entries.iter().map(|it| entry(language, it, click)) }</details>
        }
    }
}

fn entry(language: Language, entry: &Entry, click: Click<'_>) -> Html {
    let row = |row: &str| html! { <span data-sign={row.get(..1).map(String::from)}>{ row }</span> };
    html! {
        <article data-code={entry.code.clone()}>
            if !entry.title.is_empty() { <h4>{ prose::sentence(&entry.title) }</h4> }
            if let Some(trial) = entry.replay {
                <button type="button" class="btn s" data-replay=""
                    onclick={click(Action::Replay(trial))}>
                    { text!(language => "page.rehearsal.replay") }</button>
            }
            { for entry.sentences.iter().map(|it| html! { <p>{ prose::sentence(it) }</p> }) }
            if !entry.commands.is_empty() {
                <pre data-commands="">{ &entry.commands }</pre>
                <button type="button" class="btn s"
                    onclick={click(Action::Page(Intent::Copy(entry.commands.clone())))}>
                    { text!(language => "page.copy") }</button>
            }
            if let Some((diff, fixed)) = &entry.fix {
                <pre>{ for diff.lines().map(row) }</pre>
                <button type="button" class="btn s p" data-cure=""
                    onclick={click(Action::Fix(fixed.clone()))}>
                    { text!(language => "page.rehearsal.cure") }</button>
            }
        </article>
    }
}
