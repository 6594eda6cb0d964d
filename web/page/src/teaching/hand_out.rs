//! The one dialog in which a lesson or an exam is handed to a class.

use super::Action;
use crate::shared::Intent;
use crate::widgets::{finding, icon, send};
use lesson::{Diagnostic, Lesson, Mode};
use locale::{Language, say, text};
use web_sys::HtmlDialogElement;
use wire::hand_out::{Edition, Ready};
use yew::prelude::*;

/// Learning platforms and e-mail pass on links of this length; chats often do not.
const MAX_SAFE_LINK: usize = 2000;

/// What the dialog shows.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Dialog {
    Validating,
    Refused(Vec<Diagnostic>),
    /// One of our lessons, which every page has.
    Ours {
        title: String,
        address: String,
    },
    Own(Box<Own>),
}

/// A teacher's lesson that is ready for a class.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Own {
    pub(crate) lesson: Ready,
    /// The page's address, to which a link is added.
    pub(crate) base: String,
    /// The other title under which its `id` was handed out before.
    pub(crate) former_title: Option<String>,
    /// The number under which this browser keeps the text for grading, if it does.
    pub(crate) version: Option<u32>,
    /// The files of the texts that have made room for it.
    pub(crate) evicted: Vec<String>,
}

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub(crate) language: Language,
    pub(crate) dialog: Dialog,
    pub(crate) dispatch: Callback<Action>,
}

/// The browser keeps the focus inside the dialog, and closes it on Escape.
#[component]
pub(crate) fn HandOutDialog(Props { language, dialog, dispatch }: &Props) -> Html {
    let (language, node) = (*language, use_node_ref());
    use_effect_with(node.clone(), |node| {
        if let Some(element) = node.cast::<HtmlDialogElement>() {
            let _ = element.show_modal();
        }
    });
    let close = text!(language => "page.hand-out.close");
    let titled = |title: &str| say!(language => "page.hand-out.title", title);
    let (title, content) = match dialog {
        Dialog::Validating => {
            (text!(language => "page.hand-out.validating").into(), Html::default())
        }
        Dialog::Refused(errors) => {
            (say!(language => "page.hand-out.refused"), refused(language, errors))
        }
        Dialog::Ours { title, address } => (titled(title), ours(language, address, dispatch)),
        Dialog::Own(it) => (titled(&it.lesson.title), own(language, it, dispatch)),
    };
    html! {
        <dialog ref={node} class="pop hand-out" aria-labelledby="hand-out-title"
            onclose={dispatch.reform(|_| Action::Dialog(None))}>
            <form method="dialog" class="line">
                <h2 id="hand-out-title" class="grow" aria-live="polite">{ title }</h2>
                <button class="btn q i" aria-label={close} title={close} data-close="">
                    { icon("x", 14) }</button>
            </form>
            { content }
        </dialog>
    }
}

fn refused(language: Language, errors: &[Diagnostic]) -> Html {
    html! {
        <>
            <p>{ text!(language => "page.hand-out.refused.about") }</p>
            <ul class="findings" data-refused="">
                { for errors.iter().map(|error| html! { <li>{ error.to_string() }</li> }) }</ul>
        </>
    }
}

fn ours(language: Language, address: &str, dispatch: &Callback<Action>) -> Html {
    html! {
        <>
            { readable(language, Mode::Practice) }
            if address.starts_with("file:") {
                <p>{ text!(language => "page.hand-out.ours-from-disk") }</p>
            } else {
                { students_link(language, address, dispatch) }
            }
            { afterwards(language) }
        </>
    }
}

fn own(language: Language, own: &Own, dispatch: &Callback<Action>) -> Html {
    let Ready { id, chosen: edition, other, .. } = &own.lesson;
    html! {
        <>
            if let Some(title) = &own.former_title {
                <p data-former-title="">
                    <b>{ say!(language => "page.hand-out.former-title", id, title) }</b></p>
            }
            if other.is_some() {
                <label class="line">
                    <input type="checkbox" data-homework="" checked={edition.mode == Mode::Homework}
                        onchange={dispatch.reform(|_| Action::ToggleHomework)} />
                    { text!(language => "page.hand-out.as-homework") }</label>
            }
            if edition.is_refused() {
                { refused(language, &edition.findings) }
            } else {
                { offer(language, own, id, dispatch) }
            }
        </>
    }
}

fn offer(language: Language, own: &Own, id: &str, dispatch: &Callback<Action>) -> Html {
    let edition = &own.lesson.chosen;
    html! {
        <>
            { readable(language, edition.mode) }
            if !edition.findings.is_empty() {
                <ul class="findings" data-left-out="">
                    { for edition.findings.iter().map(finding) }</ul>
            }
            { students_text(language, id, &edition.text) }
            if own.base.starts_with("file:") {
                <p>{ text!(language => "page.hand-out.from-disk") }</p>
            } else {
                { students_link(language, &[own.base.as_str(), &edition.link].concat(), dispatch) }
            }
            { students_file(language, id, edition, dispatch) }
            { afterwards(language) }
            { for_grading(language, own, edition, dispatch) }
        </>
    }
}

/// What the students can read.
fn readable(language: Language, mode: Mode) -> Html {
    let sentence = match mode {
        Mode::Practice => text!("page.hand-out.reads.practice"),
        Mode::Homework => text!("page.hand-out.reads.homework"),
        Mode::Exam => text!("page.hand-out.reads.exam"),
    };
    html! { <p data-readable="" aria-live="polite"><b>{ sentence.of(language) }</b></p> }
}

/// Exactly what students get of a lesson, folded under its name and its mode.
pub(super) fn students_text(language: Language, name: &str, text: &str) -> Html {
    let summary = match Lesson::header(text).mode {
        Mode::Practice => say!(language => "page.hand-out.text.practice", name),
        Mode::Homework => say!(language => "page.hand-out.text.homework", name),
        Mode::Exam => say!(language => "page.hand-out.text.exam", name),
    };
    html! {
        <details class="exact-text" data-students-text="">
            <summary>{ summary }</summary><pre tabindex="0">{ text }</pre></details>
    }
}

fn students_link(language: Language, address: &str, dispatch: &Callback<Action>) -> Html {
    html! {
        <>
            <p>{ text!(language => "page.hand-out.about") }</p>
            { link(language, text!(language => "page.hand-out.link"), address, dispatch) }
        </>
    }
}

fn afterwards(language: Language) -> Html {
    html! {
        <>
            <h3>{ text!(language => "page.hand-out.then") }</h3>
            <p>{ text!(language => "page.hand-out.grading") }</p>
        </>
    }
}

/// A link for a class, with the buttons that copy and try it.
pub(super) fn link(
    language: Language,
    label: &'static str,
    address: &str,
    dispatch: &Callback<Action>,
) -> Html {
    let copy = Action::Page(Intent::Copy(address.to_owned()));
    html! {
        <>
            <div class="acts">
                <label class="field grow"><span>{ label }</span>
                    <input readonly=true value={address.to_owned()} data-link="" /></label>
                <button type="button" class="btn p" onclick={send(dispatch, copy)}>
                    { text!(language => "page.copy") }</button>
                <a class="btn" href={address.to_owned()} target="_blank">
                    { text!(language => "page.build.look") }</a>
            </div>
            if address.len() > MAX_SAFE_LINK {
                <p class="c-2">{ say!(language => "page.link-long", count = address.len()) }</p>
            }
        </>
    }
}

fn students_file(
    language: Language,
    id: &str,
    edition: &Edition,
    dispatch: &Callback<Action>,
) -> Html {
    let name = match edition.mode {
        Mode::Practice => format!("{id}.md"),
        Mode::Homework | Mode::Exam => say!(language => "page.hand-out.students-file", id),
    };
    let download = Action::Page(Intent::Download { name, text: edition.text.clone() });
    html! {
        <div class="acts">
            <button type="button" class="btn" data-hand-out="file"
                onclick={send(dispatch, download)}>
                { text!(language => "page.hand-out.file") }</button>
            <span class="c-2">{ text!(language => "page.hand-out.file.about") }</span>
        </div>
    }
}

/// What the teacher needs later, to grade the lesson.
fn for_grading(
    language: Language,
    own: &Own,
    edition: &Edition,
    dispatch: &Callback<Action>,
) -> Html {
    let sentence = match own.version {
        _ if edition.mode == Mode::Exam => say!(language => "page.hand-out.exam"),
        Some(number @ 2..) if own.former_title.is_none() => {
            say!(language => "page.hand-out.corrected", number)
        }
        Some(_) => say!(language => "page.hand-out.kept"),
        None => say!(language => "page.hand-out.unkept"),
    };
    let (name, text) = (format!("{}.md", own.lesson.id), edition.source.clone());
    let download = (text != edition.text).then_some(Action::Page(Intent::Download { name, text }));
    html! {
        <>
            <p>{ sentence }</p>
            if edition.mode == Mode::Homework && download.is_some() {
                <p>{ text!(language => "page.hand-out.homework-line") }</p>
            }
            if edition.mode == Mode::Exam {
                <p>{ text!(language => "page.hand-out.shared-computers") }</p>
            }
            if !own.evicted.is_empty() {
                <p><b>{ say!(language => "page.hand-out.evicted",
                    files = own.evicted.join(", ")) }</b></p>
            }
            if let Some(download) = download {
                <div class="acts"><button type="button" class="btn" data-own-copy=""
                    onclick={send(dispatch, download)}>
                    { text!(language => "page.hand-out.own-file") }</button></div>
            }
        </>
    }
}
