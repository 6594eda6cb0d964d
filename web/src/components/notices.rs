//! What must be told and stays until it is dismissed: never a window over the page.

use super::{clock, coloured, icon, send};
use crate::action::{Action, Form, Reopen};
use crate::draft::{Origin, Write};
use crate::files::{FOR_MACHINE, Told};
use crate::state::{Notice, Simulator};
use crate::text::{Words, fill};
use crate::{lessons, platform};
use api::Timestamp;
use lesson::Diagnostic;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub(crate) words: &'static Words,
    pub(crate) notices: Vec<Notice>,
    pub(crate) dropping: bool,
    /// The earlier instant that the page shows.
    pub(crate) past: Option<Timestamp>,
    pub(crate) simulator: Simulator,
    pub(crate) dispatch: Callback<Action>,
}

/// The strips under the bar.
#[component]
pub(crate) fn Notices(props: &Props) -> Html {
    let w = props.words.more();
    let time = |at: Timestamp| clock(at.0 / 1_000_000);
    html! {
        <div class="notices" role="status">
            if props.dropping { <p class="banner">{ icon("book", 16) }{ props.words.lesson_drop }</p> }
            { super::loading::failed(props.words, &props.simulator, &props.dispatch) }
            if let Some(at) = props.past {
                <div class="banner" data-past-notice="">
                    { coloured("c-2", "hist", 16) }
                    <div class="grow say-what">{ fill(w.past, &[&time(at)]) }
                        { button(props, w.present, Action::Present) }</div>
                </div>
            }
            { for props.notices.iter().enumerate().map(|(k, n)| notice(props, k, n)) }
        </div>
    }
}

fn button(props: &Props, label: &'static str, action: Action) -> Html {
    html! {
        <button type="button" class="btn s" data-do=""
            onclick={send::<MouseEvent>(&props.dispatch, action)}>{ label }</button>
    }
}

fn notice(props: &Props, k: usize, notice: &Notice) -> Html {
    let (w, more) = (props.words, props.words.more());
    let say = |text: String| html! { <span>{ text }</span> };
    let kept_at = |text: &'static str, slot: &str| {
        let open = button(props, more.open, Action::OpenLesson(slot.to_owned()));
        html! { <><span>{ text }</span>{ open }</> }
    };
    let inside = match notice {
        Notice::Corrupt { text } => html! {
            <>
                <span>{ w.corrupt }</span>
                { button(props, w.download_aside,
                    Action::Download { name: "enxame-copia.txt", text: text.clone() }) }
            </>
        },
        Notice::LessonErrors { file, text, findings } => html! {
            <div>
                <p>{ fill(w.lesson_errors, &[file]) }</p>
                <ul class="findings">{ for findings.iter().map(finding) }</ul>
                { button(props, more.mend_here, Action::Write(Write::Text(file.clone(),
                    text.clone().into()))) }
            </div>
        },
        Notice::Imported { file, left } => html! {
            <div data-imported="">
                <p>{ fill(more.imported, &[file]) }{ " " }
                    if !left.is_empty() { { more.imported_left } }</p>
                <ul class="findings">{ for left.iter().map(finding) }</ul>
                { button(props, more.see_text, Action::Write(Write::From(Origin::Lesson))) }
            </div>
        },
        Notice::NoSteps { file, left } => html! {
            <div data-no-steps="">
                <p>{ fill(more.no_steps, &[file]) }</p>
                <ul class="findings">{ for left.iter().map(finding) }</ul>
            </div>
        },
        Notice::LessonFetch { file, reason } => say(fill(w.lesson_fetch, &[file, reason])),
        Notice::NotMarkdown { file } => say(fill(w.not_md, &[file])),
        Notice::BadWork { newer: true } => say(more.newer_work.to_owned()),
        Notice::BadWork { newer: false } => say(more.bad_work.to_owned()),
        Notice::UnknownLesson { file } => say(fill(more.unknown_lesson, &[file])),
        Notice::NewEdition => html! {
            <>
                <span>{ more.new_edition }</span>
                { button(props, more.begin_new_edition, Action::NewEdition) }
            </>
        },
        Notice::Files(told) => say(about_files(w, told)),
        Notice::OtherEnd => say(more.other_end.to_owned()),
        Notice::Elsewhere { address, reason } => {
            say(fill(more.lesson_elsewhere, &[address, reason]))
        }
        Notice::AskLesson { address } => html! {
            <>
                <span>{ fill(more.ask_lesson, &[host(address)]) }</span>
                { button(props, more.open, Action::FetchLesson(address.clone())) }
            </>
        },
        Notice::Works { kept, lost, beside } => works(props, *kept, *lost, beside),
        Notice::Unread { slot } => html! {
            <>
                <span data-unread="">{ fill(more.unread, &[&titles(w, &[slot])]) }</span>
                { button(props, more.begin_beside,
                    Action::OpenLesson([slot, "@", BESIDE].concat())) }
            </>
        },
        Notice::Missing { slots } => html! {
            <span data-missing="">{ fill(more.missing, &[&titles(w, slots)]) }</span>
        },
        Notice::Aside { slot } => kept_at(more.aside, slot),
        Notice::Beside { slot } => kept_at(more.beside, slot),
        Notice::Former { slot } => kept_at(more.former_lab, slot),
        Notice::NeverEnded { slot } => html! {
            <>
                <span data-never-ended="">{ fill(more.never_ended, &[&titles(w, &[slot])]) }</span>
                { button(props, more.without_last,
                    Action::Reopen(slot.clone(), Reopen::WithoutLast)) }
                { button(props, more.open_whole, Action::Reopen(slot.clone(), Reopen::Whole)) }
            </>
        },
        Notice::Link { address } => link(props, address),
        Notice::Plain(text) => say(text.clone()),
    };
    let (class, sign) = if matches!(notice, Notice::Files(Told::Put(..)) | Notice::Former { .. }) {
        ("c-ok", "ok")
    } else {
        ("c-warn", if matches!(notice, Notice::Link { .. }) { "share" } else { "warn" })
    };
    html! {
        <div class="banner" data-notice="">
            { coloured(class, sign, 16) }
            <div class="grow say-what">{ inside }</div>
            if !matches!(notice, Notice::NeverEnded { .. }) {
                <button type="button" class="btn q s i" aria-label={w.dismiss} title={w.dismiss}
                    onclick={send::<MouseEvent>(&props.dispatch, Action::Dismiss(k))}>
                    { icon("x", 12) }</button>
            }
        </div>
    }
}

fn about_files(w: &Words, told: &Told) -> String {
    let w = w.files();
    match told {
        Told::Put(machine, paths) => fill(w.put, &[machine, paths]),
        Told::NotPut(machine, path) => fill(w.not_put, &[machine, path]),
        Told::OneLesson(file) => fill(w.one_lesson, &[file]),
        Told::TooLarge(file) => fill(w.too_large, &[&(FOR_MACHINE / 1000).to_string(), file]),
        Told::Empty => w.no_file.to_owned(),
        Told::TooMany => fill(w.too_many, &[&platform::files::MOST.to_string()]),
        Told::Nothing => w.nothing.to_owned(),
    }
}

/// Behind a lesson's name: where it begins once more, beside work that cannot be read.
const BESIDE: &str = "novo";

/// Titles of the works in these places, as the list of lessons names them.
fn titles(w: &Words, slots: &[impl AsRef<str>]) -> String {
    let title = |slot: &str| match lessons::find(slot) {
        Some(lesson) => lesson.title.to_owned(),
        None if lessons::file_of(slot).is_empty() => w.free_lab.to_owned(),
        None => lessons::file_of(slot).to_owned(),
    };
    slots.iter().map(|slot| title(slot.as_ref())).collect::<Vec<_>>().join("; ")
}

fn works(props: &Props, kept: usize, lost: usize, beside: &[(String, String)]) -> Html {
    let w = props.words.more();
    let open = |(slot, title): &(String, String)| {
        let open = send::<MouseEvent>(&props.dispatch, Action::OpenLesson(slot.clone()));
        html! { <button type="button" class="btn s" onclick={open}>{ title.clone() }</button> }
    };
    html! {
        <div data-works={kept.to_string()}>
            <p>{ fill(w.works_kept, &[&kept.to_string()]) }</p>
            if lost > 0 { <p>{ fill(w.works_lost, &[&lost.to_string()]) }</p> }
            if !beside.is_empty() {
                <p>{ w.works_beside }</p>
                { for beside.iter().map(open) }
            }
        </div>
    }
}

/// The machine that an address names.
fn host(address: &str) -> &str {
    address.split('/').nth(2).unwrap_or(address)
}

/// Links that chats and mails pass on whole.
const SHORT: usize = 2000;
/// Above this nothing passes them on.
const LONG: usize = 6000;

fn link(props: &Props, address: &str) -> Html {
    let w = props.words.more();
    let long = address.len() > SHORT;
    let as_file = || button(props, w.share_file, Action::Share(Form::File));
    if address.starts_with("file:") {
        return html! { <><span>{ w.link_from_disk }</span>{ as_file() }</> };
    }
    if address.len() > LONG {
        return html! { <><span>{ w.link_too_long }</span>{ as_file() }</> };
    }
    html! {
        <>
            <label class="field grow"><span>{ w.link }</span>
                <input readonly=true value={address.to_owned()} data-link="" /></label>
            { button(props, w.copy, Action::Copy(address.to_owned())) }
            if long {
                <span>{ fill(w.link_long, &[&address.len().to_string()]) }</span>{ as_file() }
            }
        </>
    }
}

/// `file:line:column: code message`, then the help.
fn finding(d: &Diagnostic) -> Html {
    let place = format!("{}:{}:{}", d.file, d.place.line, d.place.column);
    html! {
        <li data-finding={place.clone()}>
            <code>{ place }</code>{ " " }<b>{ d.code }</b>{ " " }{ &d.message }
            if !d.help.is_empty() { <span class="c-2">{ " — " }{ &d.help }</span> }
        </li>
    }
}
