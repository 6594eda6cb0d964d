//! The menu of templates, which begins a new free lab: its machines and its Docker.

use super::Action;
use crate::shared::{Intent, LabCommand, Model};
use crate::widgets::{Dropdown, send, yes};
use api::Release;
use locale::{Language, text};
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlInputElement};
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub(super) language: Language,
    pub(super) dispatch: Callback<Action>,
}

/// The menu.
#[component]
pub(super) fn Models(props: &Props) -> Html {
    let language = props.language;
    let chosen = use_state(|| Release::NEWEST);
    let docker = *chosen;
    let choice = |release: Release| {
        let chosen = chosen.clone();
        html! {
            <button type="button" aria-pressed={yes(release == docker)}
                data-choose-docker={release.name()}
                onclick={Callback::from(move |_| chosen.set(release))}>
                { "Docker " }{ release.title() }</button>
        }
    };
    let all = [
        (text!(language => "page.model-3-2"), Model::Swarm(3, 2)),
        (text!(language => "page.model-5"), Model::Swarm(5, 0)),
        (text!(language => "page.model-1-4"), Model::Swarm(1, 4)),
        (text!(language => "page.model-1-1"), Model::Swarm(1, 1)),
        (text!(language => "page.model-5-loose"), Model::Loose(5)),
        (text!(language => "page.model-1"), Model::Loose(1)),
        (text!(language => "page.model-server"), Model::Servers(1)),
    ];
    html! {
        <Dropdown class="models">
            <p>{ text!(language => "page.model-note") }</p>
            <div class="seg" role="group" aria-label={text!(language => "page.model-docker")}>
                { for Release::ALL.into_iter().rev().map(choice) }</div>
            { for all.into_iter().map(|(name, model)| html! {
                <button type="button" class="item"
                    onclick={send(&props.dispatch, begin(model, docker))}>
                    { name }</button>
            }) }
            { own_shape(props, docker) }
        </Dropdown>
    }
}

/// Any number of managers and workers.
fn own_shape(props: &Props, docker: Release) -> Html {
    let language = props.language;
    let number = |name: &'static str, value: &'static str, label: &'static str| {
        html! {
            <label class="field">
                <input type="number" min="0" max="50" {name} {value} />{ label }</label>
        }
    };
    let onsubmit = props.dispatch.reform(move |event: SubmitEvent| {
        event.prevent_default();
        let form: Element = event.target_unchecked_into();
        let read = |name: &str| {
            let field = form.query_selector(&["[name=", name, "]"].concat()).ok()??;
            field.dyn_into::<HtmlInputElement>().ok()?.value().parse().ok()
        };
        let (managers, workers) = (read("managers").unwrap_or(0), read("workers").unwrap_or(0));
        let managers = managers.min(50);
        begin(Model::of(managers, managers.saturating_add(workers).clamp(1, 50)), docker)
    });
    html! {
        <form class="shape" {onsubmit}>
            <p>{ text!(language => "page.own-shape") }</p>
            <div class="line">
                { number("managers", "3", text!(language => "page.managers")) }
                { number("workers", "4", text!(language => "page.workers")) }
                <button type="submit" class="btn s" data-create="">
                    { text!(language => "page.create") }</button>
            </div>
        </form>
    }
}

const fn begin(model: Model, docker: Release) -> Action {
    Action::Page(Intent::Labs(LabCommand::Model(model, docker)))
}
