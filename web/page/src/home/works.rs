//! The lists of all that is kept. Each work can be opened, downloaded and deleted.

use super::Props;
use crate::lessons;
use crate::shared::{Custody, Intent, Keeping, Model, Place};
use crate::storage::Slot;
use crate::storage::portfolio::Entry;
use crate::storage::rule::Summary;
use crate::widgets::student::name_of;
use crate::widgets::{icon, send};
use js_sys::Date;
use locale::{Text, Tongue, say, text};
use wasm_bindgen::JsValue;
use web_sys::Element;
use yew::prelude::*;

fn is_former_lab(props: &Props, entry: &Entry) -> bool {
    let Summary { slot, note, .. } = &entry.summary;
    slot.file().is_empty() && note.standing.is_own() && props.lab != Place::Lab(slot.clone())
}

/// The free labs beside the open one, the latest first.
pub(super) fn former_labs(props: &Props) -> Html {
    let mut labs: Vec<&Entry> = Vec::new();
    for lab in props.kept.works.iter().filter(|entry| is_former_lab(props, entry)) {
        labs.insert(labs.partition_point(|other| other.changed_ms > lab.changed_ms), lab);
    }
    html! {
        if !labs.is_empty() {
            <h3>{ text!(props.tongue => "page.former-labs") }</h3>
            <ul class="former">{ for labs.into_iter().map(|lab| work(props, lab)) }</ul>
        }
    }
}

/// All other works, folded. The attempts at a lesson stand together.
pub(super) fn kept_works(props: &Props) -> Html {
    let mut works: Vec<&Entry> = Vec::new();
    for entry in props.kept.works.iter().filter(|entry| !is_former_lab(props, entry)) {
        let file = entry.summary.slot.file();
        works.insert(works.partition_point(|other| other.summary.slot.file() <= file), entry);
    }
    let mut rows: Vec<Html> = works.into_iter().map(|entry| work(props, entry)).collect();
    rows.extend(props.kept.damaged.iter().map(|slot| damaged(props, slot)));
    html! {
        if !rows.is_empty() {
            <details class="kept" data-kept-works="">
                <summary>{ say!(props.tongue => "page.works.all", count = rows.len()) }</summary>
                <p class="c-2">{ text!(props.tongue => "page.works.rule") }</p>
                <ul class="former">{ for rows }</ul>
            </details>
        }
    }
}

fn work(props: &Props, entry: &Entry) -> Html {
    let (tongue, summary) = (props.tongue, &entry.summary);
    let slot = &summary.slot;
    let name = title(tongue, summary);
    let mut buttons = Vec::new();
    if !summary.note.standing.is_own() {
        buttons.push(button(
            props,
            "mine",
            text!("page.whose.mine"),
            Custody::AskWhose(slot.clone()),
        ));
    } else if summary.is_exam && summary.is_begun && !entry.counts {
        let choose = Custody::Choose(summary.clone().into());
        buttons.push(button(props, "choose", text!("page.works.choose"), choose));
    }
    let download = Custody::Download(slot.clone());
    buttons.push(button(props, "download", text!("page.works.download"), download));
    let opener = html! {
        <button type="button" class="item"
            data-former-lab={is_former_lab(props, entry).then_some("")}
            onclick={send(&props.dispatch, Intent::Labs(Keeping::OpenSlot(slot.clone())))}>
            <span class="grow">{ &name }
                <small class="c-2">{ facts(props, entry).join(" · ") }</small>
                <code>{ &entry.command }</code></span>
        </button>
    };
    row(props, slot.key(), name, opener, buttons, Custody::Delete(summary.clone().into()))
}

fn damaged(props: &Props, slot: &Slot) -> Html {
    let name =
        say!(props.tongue => "page.works.damaged", lesson = lessons::title(props.tongue, slot));
    let download = Custody::DownloadDamaged(slot.clone());
    let buttons = vec![button(props, "download", text!("page.works.download"), download)];
    let label = html! { <span class="item">{ &name }</span> };
    row(props, slot.key() + "/aside", name, label, buttons, Custody::DeleteDamaged(slot.clone()))
}

/// Deleting takes two presses.
fn row(
    props: &Props,
    key: String,
    name: String,
    label: Html,
    buttons: Vec<Html>,
    delete: Custody,
) -> Html {
    let word = text!(props.tongue => "page.delete");
    // Another work may take this row, and must not find the second press waiting.
    let close = Callback::from(|click: MouseEvent| {
        let pressed: Element = click.target_unchecked_into();
        if let Some(details) = pressed.parent_element().filter(|_| pressed.tag_name() == "BUTTON") {
            let _ = details.remove_attribute("open");
        }
    });
    html! {
        <li key={key.clone()} data-work={key.clone()}>{ label }
            <div class="line" role="group" aria-label={name}>{ for buttons }
                <details onclick={close}>
                    <summary class="btn q s i" aria-label={word} title={word}>
                        { icon("x", 12) }</summary>
                    { button(props, "delete", text!("page.delete-for-good"), delete) }
                </details>
            </div>
        </li>
    }
}

pub(super) fn button(props: &Props, name: &'static str, label: Text, order: Custody) -> Html {
    labelled_button(props, name, label.of(props.tongue).to_owned(), order)
}

pub(super) fn labelled_button(
    props: &Props,
    name: &'static str,
    label: String,
    order: Custody,
) -> Html {
    html! {
        <button type="button" class="btn s" data-custody={name}
            onclick={send(&props.dispatch, Intent::Custody(order))}>{ label }</button>
    }
}

pub(super) fn title(tongue: Tongue, work: &Summary) -> String {
    let shape = match Model::of_head(&work.head).filter(|_| work.slot.file().is_empty()) {
        Some(Model::Swarm(managers, workers)) => say!(tongue => "page.swarm-of", managers, workers),
        Some(Model::Loose(count) | Model::Servers(count)) => {
            say!(tongue => "page.machines-of", count)
        }
        None if work.title.is_empty() => return lessons::title(tongue, &work.slot).to_owned(),
        None => return work.title.clone(),
    };
    [&shape, " · Docker ", work.head.docker.name()].concat()
}

fn facts(props: &Props, entry: &Entry) -> Vec<String> {
    let (tongue, work) = (props.tongue, &entry.summary);
    let mut facts = Vec::new();
    if work.steps > 0 {
        facts.push(say!(tongue => "page.works.steps", passed = work.passed, steps = work.steps));
    }
    if !work.note.standing.is_own() {
        facts.push(say!(tongue => "page.works.only-looked"));
    } else if entry.counts && !work.slot.file().is_empty() {
        facts.push(say!(tongue => "page.works.counts"));
    }
    if let Some(beginner) = work.record.student.as_ref().filter(|own| **own != props.student) {
        facts.push(say!(tongue => "page.works.begun-by", name = name_of(beginner)));
    }
    facts.extend(entry.changed_ms.map(|ms| date(ms, tongue)));
    facts
}

pub(crate) fn date(ms: i64, tongue: Tongue) -> String {
    let date = Date::new(&JsValue::from_f64(ms as f64));
    date.to_locale_string(tongue.tag(), &JsValue::UNDEFINED).into()
}
