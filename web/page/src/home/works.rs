//! The lists of all that is kept. Each work can be opened, downloaded and deleted.

use super::Props;
use crate::lessons;
use crate::shared::{Destination, Intent, LabCommand, Model, WorkCommand};
use crate::storage::Slot;
use crate::storage::portfolio::Entry;
use crate::storage::rule::Summary;
use crate::widgets::student::name_of;
use crate::widgets::{icon, send};
use js_sys::Date;
use locale::{Language, Text, say, text};
use wasm_bindgen::JsValue;
use web_sys::Element;
use yew::prelude::*;

fn is_former_lab(props: &Props, entry: &Entry) -> bool {
    let Summary { slot, note, .. } = &entry.summary;
    slot.file().is_empty() && note.standing.is_own() && props.lab != Destination::Lab(slot.clone())
}

/// The free labs beside the open one, the latest first.
pub(super) fn former_labs(props: &Props) -> Html {
    let mut labs: Vec<&Entry> = Vec::new();
    for lab in props.kept.works.iter().filter(|entry| is_former_lab(props, entry)) {
        labs.insert(labs.partition_point(|other| other.changed_ms > lab.changed_ms), lab);
    }
    html! {
        if !labs.is_empty() {
            <h3>{ text!(props.language => "page.former-labs") }</h3>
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
                <summary>{ say!(props.language => "page.works.all", count = rows.len()) }</summary>
                <p class="c-2">{ text!(props.language => "page.works.rule") }</p>
                <ul class="former">{ for rows }</ul>
            </details>
        }
    }
}

fn work(props: &Props, entry: &Entry) -> Html {
    let (language, summary) = (props.language, &entry.summary);
    let slot = &summary.slot;
    let name = title(language, summary);
    let mut buttons = Vec::new();
    if !summary.note.standing.is_own() {
        buttons.push(button(
            props,
            "mine",
            text!("page.whose.mine"),
            WorkCommand::AskWhose(slot.clone()),
        ));
    } else if summary.is_exam && summary.is_begun && !entry.counts {
        let choose = WorkCommand::Choose(summary.clone().into());
        buttons.push(button(props, "choose", text!("page.works.choose"), choose));
    }
    let download = WorkCommand::Download(slot.clone());
    buttons.push(button(props, "download", text!("page.works.download"), download));
    let opener = html! {
        <button type="button" class="item"
            data-former-lab={is_former_lab(props, entry).then_some("")}
            onclick={send(&props.dispatch, Intent::Labs(LabCommand::OpenSlot(slot.clone())))}>
            <span class="grow">{ &name }
                <small class="c-2">{ facts(props, entry).join(" · ") }</small>
                <code>{ &entry.command }</code></span>
        </button>
    };
    row(props, slot.key(), name, opener, buttons, WorkCommand::Delete(summary.clone().into()))
}

fn damaged(props: &Props, slot: &Slot) -> Html {
    let name =
        say!(props.language => "page.works.damaged", lesson = lessons::title(props.language, slot));
    let download = WorkCommand::DownloadDamaged(slot.clone());
    let buttons = vec![button(props, "download", text!("page.works.download"), download)];
    let label = html! { <span class="item">{ &name }</span> };
    row(
        props,
        slot.key() + "/aside",
        name,
        label,
        buttons,
        WorkCommand::DeleteDamaged(slot.clone()),
    )
}

/// Deleting takes two presses.
fn row(
    props: &Props,
    key: String,
    name: String,
    label: Html,
    buttons: Vec<Html>,
    delete: WorkCommand,
) -> Html {
    let word = text!(props.language => "page.delete");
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

pub(super) fn button(props: &Props, name: &'static str, label: Text, order: WorkCommand) -> Html {
    labelled_button(props, name, label.of(props.language).to_owned(), order)
}

pub(super) fn labelled_button(
    props: &Props,
    name: &'static str,
    label: String,
    order: WorkCommand,
) -> Html {
    html! {
        <button type="button" class="btn s" data-custody={name}
            onclick={send(&props.dispatch, Intent::WorkCommand(order))}>{ label }</button>
    }
}

pub(super) fn title(language: Language, work: &Summary) -> String {
    let shape = match Model::of_head(&work.head).filter(|_| work.slot.file().is_empty()) {
        Some(Model::Swarm(managers, workers)) => {
            say!(language => "page.swarm-of", managers, workers)
        }
        Some(Model::Loose(count) | Model::Servers(count)) => {
            say!(language => "page.machines-of", count)
        }
        None if work.title.is_empty() => return lessons::title(language, &work.slot).to_owned(),
        None => return work.title.clone(),
    };
    [&shape, " · Docker ", work.head.docker.name()].concat()
}

fn facts(props: &Props, entry: &Entry) -> Vec<String> {
    let (language, work) = (props.language, &entry.summary);
    let mut facts = Vec::new();
    if work.steps > 0 {
        facts.push(say!(language => "page.works.steps", passed = work.passed, steps = work.steps));
    }
    if !work.note.standing.is_own() {
        facts.push(say!(language => "page.works.only-looked"));
    } else if entry.counts && !work.slot.file().is_empty() {
        facts.push(say!(language => "page.works.counts"));
    }
    if let Some(beginner) = work.record.student.as_ref().filter(|own| **own != props.student) {
        facts.push(say!(language => "page.works.begun-by", name = name_of(beginner)));
    }
    facts.extend(entry.changed_ms.map(|ms| date(ms, language)));
    facts
}

pub(crate) fn date(ms: i64, language: Language) -> String {
    let date = Date::new(&JsValue::from_f64(ms as f64));
    date.to_locale_string(language.tag(), &JsValue::UNDEFINED).into()
}
