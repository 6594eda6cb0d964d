//! What must be told and stays until it is dismissed: never a window over the page.

use super::{clock, coloured, icon, send};
use crate::action::{Action, Form, Reopen};
use crate::draft::{Origin, Write};
use crate::files::{FOR_MACHINE, Told};
use crate::rehearsing::Rehearse;
use crate::state::{Notice, Simulator};
use crate::{lessons, platform};
use api::Timestamp;
use lesson::Diagnostic;
use locale::{Tongue, say, text};
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub(crate) tongue: Tongue,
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
    let tongue = props.tongue;
    let time = |at: Timestamp| clock(at.0 / 1_000_000);
    html! {
        <div class="notices" role="status">
            if props.dropping { <p class="banner">{ icon("book", 16) }
                { text!(props.tongue => "page.lesson-drop") }</p> }
            { super::loading::failed(props.tongue, &props.simulator, &props.dispatch) }
            if let Some(at) = props.past {
                <div class="banner" data-past-notice="">
                    { coloured("c-2", "hist", 16) }
                    <div class="grow say-what">{ say!(tongue => "page.past", time = time(at)) }
                        { button(props, text!(tongue => "page.present"), Action::Present) }</div>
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
    let tongue = props.tongue;
    let say = |text: String| html! { <span>{ text }</span> };
    let kept_at = |text: &'static str, slot: &str| {
        let open = button(props, text!(tongue => "page.open"), Action::OpenLesson(slot.to_owned()));
        html! { <><span>{ text }</span>{ open }</> }
    };
    let inside = match notice {
        Notice::Corrupt { text } => html! {
            <>
                <span>{ text!(tongue => "page.corrupt") }</span>
                { button(props, text!(tongue => "page.download-aside"),
                    Action::Download { name: text!("page.file.copy").read(), text: text.clone() }) }
            </>
        },
        Notice::LessonErrors { file, text, findings } => html! {
            <div>
                <p>{ say!(tongue => "page.lesson-errors", file) }</p>
                <ul class="findings">{ for findings.iter().map(finding) }</ul>
                { button(props, text!(tongue => "page.mend-here"),
                    Action::Write(Write::Text(file.clone(),
                    text.clone().into()))) }
            </div>
        },
        Notice::Imported { file, left } => html! {
            <div data-imported="">
                <p>{ say!(tongue => "page.imported", file) }{ " " }
                    if !left.is_empty() { { text!(tongue => "page.imported-left") } }</p>
                <ul class="findings">{ for left.iter().map(finding) }</ul>
                { button(props, text!(tongue => "page.see-text"),
                    Action::Write(Write::From(Origin::Lesson))) }
            </div>
        },
        Notice::NoSteps { file, left } => html! {
            <div data-no-steps="">
                <p>{ say!(tongue => "page.no-steps", file) }</p>
                <ul class="findings">{ for left.iter().map(finding) }</ul>
            </div>
        },
        Notice::LessonFetch { file, reason } => {
            say(say!(tongue => "page.lesson-fetch", file, reason))
        }
        Notice::NotMarkdown { file } => say(say!(tongue => "page.not-md", file)),
        Notice::BadWork { newer: true } => say(text!(tongue => "page.newer-work").to_owned()),
        Notice::BadWork { newer: false } => say(text!(tongue => "page.bad-work").to_owned()),
        Notice::BadCourse => say(text!(tongue => "page.bad-course").to_owned()),
        Notice::UnknownDocker { docker } => say(say!(tongue => "page.unknown-docker", docker)),
        Notice::UnknownLesson { file } => say(say!(tongue => "page.unknown-lesson", file)),
        Notice::NewEdition => html! {
            <>
                <span>{ text!(tongue => "page.new-edition") }</span>
                { button(props, text!(tongue => "page.begin-new-edition"), Action::NewEdition) }
            </>
        },
        Notice::Files(told) => say(about_files(tongue, told)),
        Notice::OtherEnd => say(text!(tongue => "page.other-end").to_owned()),
        Notice::Elsewhere { address, reason } => {
            say(say!(tongue => "page.lesson-elsewhere", address, reason))
        }
        Notice::AskLesson { address } => html! {
            <>
                <span>{ say!(tongue => "page.ask-lesson", host = host(address)) }</span>
                { button(props, text!(tongue => "page.open"),
                    Action::FetchLesson(address.clone())) }
            </>
        },
        Notice::AskStack { address } => html! {
            <>
                <span data-ask-stack="">
                    { say!(tongue => "page.ask-stack", host = host(address)) }
                </span>
                { button(props, text!(tongue => "page.open"),
                    Action::Rehearse(Rehearse::Fetch(address.clone()))) }
            </>
        },
        Notice::Trial(trial) => html! {
            <>
                <span data-trial="">{ say!(tongue => "page.rehearsal.showing", trial) }</span>
                { button(props, text!(tongue => "page.rehearsal.back"),
                    Action::Screen(crate::state::Screen::Rehearsal)) }
            </>
        },
        Notice::SecretLink { address } => html! {
            <>
                <span data-secret-link="">{ text!(tongue => "page.secret-link") }</span>
                { button(props, text!(tongue => "page.secret-link.anyway"),
                    Action::Notice(Notice::Link { address: address.clone() })) }
            </>
        },
        Notice::Works { kept, lost, beside } => works(props, *kept, *lost, beside),
        Notice::Unread { slot } => html! {
            <>
                <span data-unread="">
                    { say!(tongue => "page.unread", lessons = titles(tongue, &[slot])) }</span>
                { button(props, text!(tongue => "page.begin-beside"),
                    Action::OpenLesson([slot, "@", BESIDE].concat())) }
            </>
        },
        Notice::Missing { slots } => html! {
            <span data-missing="">
                { say!(tongue => "page.missing", lessons = titles(tongue, slots)) }</span>
        },
        Notice::Aside { slot } => kept_at(text!(tongue => "page.aside"), slot),
        Notice::Beside { slot } => kept_at(text!(tongue => "page.beside"), slot),
        Notice::Former { slot } => kept_at(text!(tongue => "page.former-lab"), slot),
        Notice::NeverEnded { slot } => html! {
            <>
                <span data-never-ended="">
                    { say!(tongue => "page.never-ended", lesson = titles(tongue, &[slot])) }</span>
                { button(props, text!(tongue => "page.without-last"),
                    Action::Reopen(slot.clone(), Reopen::WithoutLast)) }
                { button(props, text!(tongue => "page.open-whole"),
                    Action::Reopen(slot.clone(), Reopen::Whole)) }
            </>
        },
        Notice::Link { address } => link(props, address),
        Notice::Plain(text) => say(text.clone()),
    };
    let (class, sign) = if matches!(
        notice,
        Notice::Files(Told::Put(..)) | Notice::Former { .. } | Notice::Trial(_)
    ) {
        ("c-ok", "ok")
    } else {
        ("c-warn", if matches!(notice, Notice::Link { .. }) { "share" } else { "warn" })
    };
    html! {
        <div class="banner" data-notice="">
            { coloured(class, sign, 16) }
            <div class="grow say-what">{ inside }</div>
            if !matches!(notice, Notice::NeverEnded { .. }) {
                <button type="button" class="btn q s i" aria-label={text!(tongue => "page.dismiss")}
                    title={text!(tongue => "page.dismiss")}
                    onclick={send::<MouseEvent>(&props.dispatch, Action::Dismiss(k))}>
                    { icon("x", 12) }</button>
            }
        </div>
    }
}

fn about_files(tongue: Tongue, told: &Told) -> String {
    match told {
        Told::Put(machine, paths) => say!(tongue => "files.put", machine, paths),
        Told::NotPut(machine, path) => say!(tongue => "files.not-put", machine, path),
        Told::OneLesson(file) => say!(tongue => "files.one-lesson", file),
        Told::TooLarge(file) => say!(tongue => "files.too-large", kb = FOR_MACHINE / 1000, file),
        Told::Empty => text!(tongue => "files.no-file").to_owned(),
        Told::TooMany => say!(tongue => "files.too-many", count = platform::files::MOST),
        Told::Nothing => text!(tongue => "files.nothing").to_owned(),
    }
}

/// Behind a lesson's name: where it begins once more, beside work that cannot be read.
const BESIDE: &str = "novo";

/// Titles of the works in these places, as the list of lessons names them.
fn titles(tongue: Tongue, slots: &[impl AsRef<str>]) -> String {
    let title = |slot: &str| match lessons::find(slot) {
        Some(lesson) => lesson.title().to_owned(),
        None if lessons::file_of(slot).is_empty() => text!(tongue => "page.free-lab").to_owned(),
        None => lessons::file_of(slot).to_owned(),
    };
    slots.iter().map(|slot| title(slot.as_ref())).collect::<Vec<_>>().join("; ")
}

fn works(props: &Props, kept: usize, lost: usize, beside: &[(String, String)]) -> Html {
    let tongue = props.tongue;
    let open = |(slot, title): &(String, String)| {
        let open = send::<MouseEvent>(&props.dispatch, Action::OpenLesson(slot.clone()));
        html! { <button type="button" class="btn s" onclick={open}>{ title.clone() }</button> }
    };
    html! {
        <div data-works={kept.to_string()}>
            <p>{ say!(tongue => "page.works-kept", count = kept) }</p>
            if lost > 0 { <p>{ say!(tongue => "page.works-lost", count = lost) }</p> }
            if !beside.is_empty() {
                <p>{ text!(tongue => "page.works-beside") }</p>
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
    let tongue = props.tongue;
    let long = address.len() > SHORT;
    let as_file = || button(props, text!(tongue => "page.share-file"), Action::Share(Form::File));
    if address.starts_with("file:") {
        return html! { <><span>{ text!(tongue => "page.link-from-disk") }</span>{ as_file() }</> };
    }
    if address.len() > LONG {
        return html! { <><span>{ text!(tongue => "page.link-too-long") }</span>{ as_file() }</> };
    }
    html! {
        <>
            <label class="field grow"><span>{ text!(tongue => "page.link") }</span>
                <input readonly=true value={address.to_owned()} data-link="" /></label>
            { button(props, text!(tongue => "page.copy"), Action::Copy(address.to_owned())) }
            if long {
                <span>{ say!(tongue => "page.link-long", count = address.len()) }</span>
                    { as_file() }
            }
        </>
    }
}

/// `file:line:column: code message`, then the help.
pub(super) fn finding(d: &Diagnostic) -> Html {
    let place = format!("{}:{}:{}", d.file, d.place.line, d.place.column);
    html! {
        <li data-finding={place.clone()}>
            <code>{ place }</code>{ " " }<b>{ d.code }</b>{ " " }{ &d.message }
            if !d.help.is_empty() { <span class="c-2">{ " — " }{ &d.help }</span> }
        </li>
    }
}
