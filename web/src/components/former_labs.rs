//! The list of the free labs that are kept beside the open one.

use super::{icon, send};
use crate::action::{Action, Model};
use crate::state::FreeLab;
use crate::text::{Words, fill};
use js_sys::Date;
use wasm_bindgen::JsValue;
use yew::prelude::*;

/// Rows for the menu of lessons.
pub(super) fn former_labs(words: &Words, labs: &[FreeLab], dispatch: &Callback<Action>) -> Html {
    let w = words.more();
    let row = |lab: &FreeLab| {
        let shape = match lab.model {
            Model::Swarm(managers, workers) => {
                fill(w.swarm_of, &[&managers.to_string(), &workers.to_string()])
            }
            Model::Loose(machines) => fill(w.machines_of, &[&machines.to_string()]),
        };
        html! {
            <li key={lab.slot.clone()}>
                <button type="button" class="item" data-former-lab=""
                    onclick={send::<MouseEvent>(dispatch, Action::OpenLesson(lab.slot.clone()))}>
                    <span class="grow">{ shape }<code>{ &lab.command }</code></span>
                    <small class="c-3 tn">{ lab.changed_ms.map(|ms| date(ms, words)) }</small>
                </button>
                <details>
                    <summary class="btn q s i" aria-label={w.delete} title={w.delete}>
                        { icon("x", 12) }</summary>
                    <button type="button" class="btn s" data-delete-lab=""
                        onclick={send::<MouseEvent>(dispatch, Action::DeleteLab(lab.slot.clone()))}>
                        { w.delete_for_good }</button>
                </details>
            </li>
        }
    };
    html! {
        if !labs.is_empty() {
            <ul class="former" aria-label={w.former_labs}>{ for labs.iter().map(row) }</ul>
        }
    }
}

fn date(ms: u64, words: &Words) -> String {
    let date = Date::new(&JsValue::from_f64(ms as f64));
    date.to_locale_string(words.tongue().tag(), &JsValue::UNDEFINED).into()
}
