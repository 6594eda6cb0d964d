//! The list of the free labs that are kept beside the open one.

use super::FreeLab;
use crate::shared::{Intent, Keeping, Model, Place};
use crate::widgets::{icon, send};
use js_sys::Date;
use locale::{Tongue, say, text};
use wasm_bindgen::JsValue;
use yew::prelude::*;

/// Rows for the course's home.
pub(super) fn former_labs(tongue: Tongue, labs: &[FreeLab], dispatch: &Callback<Intent>) -> Html {
    let act = |order| send(dispatch, Intent::Labs(order));
    let row = |lab: &FreeLab| {
        let shape = match lab.model {
            Model::Swarm(managers, workers) => {
                say!(tongue => "page.swarm-of", managers, workers)
            }
            Model::Loose(machines) | Model::Servers(machines) => {
                say!(tongue => "page.machines-of", count = machines)
            }
        };
        html! {
            <li key={lab.slot.key()}>
                <a class="item" data-former-lab="" href={Place::Lab(lab.slot.clone()).address()}>
                    <span class="grow">{ shape }{ " · Docker " }{ lab.docker.name() }
                        <code>{ &lab.command }</code></span>
                    <small class="c-3 tn">{ lab.changed_ms.map(|ms| date(ms, tongue)) }</small>
                </a>
                <details>
                    <summary class="btn q s i" aria-label={text!(tongue => "page.delete")}
                        title={text!(tongue => "page.delete")}>
                        { icon("x", 12) }</summary>
                    <button type="button" class="btn s" data-delete-lab=""
                        onclick={act(Keeping::DeleteLab(lab.slot.clone()))}>
                        { text!(tongue => "page.delete-for-good") }</button>
                </details>
            </li>
        }
    };
    html! {
        if !labs.is_empty() {
            <ul class="former" aria-label={text!(tongue => "page.former-labs")}>
                { for labs.iter().map(row) }</ul>
        }
    }
}

fn date(ms: u64, tongue: Tongue) -> String {
    let date = Date::new(&JsValue::from_f64(ms as f64));
    date.to_locale_string(tongue.tag(), &JsValue::UNDEFINED).into()
}
