//! The one dialog in which a lesson or an exam is handed to a class.

use super::Action;
use crate::shared::Intent;
use crate::widgets::{icon, send};
use locale::{Tongue, say, text};
use web_sys::HtmlDialogElement;
use yew::prelude::*;

/// Learning platforms and e-mail pass on links of this length; chats often do not.
const MAX_SAFE_LINK: usize = 2000;

/// What the dialog offers.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Dialog {
    pub(crate) title: String,
    pub(crate) address: String,
    /// None for one of our lessons, which every page has.
    pub(crate) files: Option<Files>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Files {
    pub(crate) id: String,
    pub(crate) for_students: String,
    /// The teacher's text of an exam or a homework, with its solutions, if the page has it.
    pub(crate) own: Option<String>,
    pub(crate) is_exam: bool,
    /// The number under which this browser keeps the text for grading, if it does.
    pub(crate) version: Option<u32>,
}

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub(crate) tongue: Tongue,
    pub(crate) dialog: Dialog,
    pub(crate) dispatch: Callback<Action>,
}

/// The browser keeps the focus inside the dialog, and closes it on Escape.
#[component]
pub(crate) fn HandOutDialog(Props { tongue, dialog, dispatch }: &Props) -> Html {
    let (tongue, node) = (*tongue, use_node_ref());
    use_effect_with(node.clone(), |node| {
        if let Some(element) = node.cast::<HtmlDialogElement>() {
            let _ = element.show_modal();
        }
    });
    let close = text!(tongue => "page.hand-out.close");
    let is_from_disk = dialog.address.starts_with("file:");
    html! {
        <dialog ref={node} class="pop hand-out" aria-labelledby="hand-out-title"
            onclose={dispatch.reform(|_| Action::Dialog(None))}>
            <form method="dialog" class="line">
                <h2 id="hand-out-title" class="grow">
                    { say!(tongue => "page.hand-out.title", title = dialog.title) }</h2>
                <button class="btn q i" aria-label={close} title={close} data-close="">
                    { icon("x", 14) }</button>
            </form>
            if is_from_disk && dialog.files.is_none() {
                <p>{ text!(tongue => "page.hand-out.ours-from-disk") }</p>
            } else if is_from_disk {
                <p>{ text!(tongue => "page.hand-out.from-disk") }</p>
            } else {
                <p>{ text!(tongue => "page.hand-out.about") }</p>
                { link(tongue, text!(tongue => "page.hand-out.link"), &dialog.address, dispatch) }
            }
            { dialog.files.as_ref().map(|own| files(tongue, own, dispatch)) }
            <h3>{ text!(tongue => "page.hand-out.then") }</h3>
            <p>{ text!(tongue => "page.hand-out.grading") }</p>
            { dialog.files.as_ref().map(|own| for_grading(tongue, own, dispatch)) }
        </dialog>
    }
}

/// A link for a class, with the buttons that copy and try it.
pub(super) fn link(
    tongue: Tongue,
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
                    { text!(tongue => "page.copy") }</button>
                <a class="btn" href={address.to_owned()} target="_blank">
                    { text!(tongue => "page.build.look") }</a>
            </div>
            if address.len() > MAX_SAFE_LINK {
                <p class="c-2">{ say!(tongue => "page.link-long", count = address.len()) }</p>
            }
        </>
    }
}

fn files(tongue: Tongue, files: &Files, dispatch: &Callback<Action>) -> Html {
    let name = match files.is_exam || files.own.is_some() {
        true => say!(tongue => "page.hand-out.students-file", id = files.id),
        false => format!("{}.md", files.id),
    };
    let download = Action::Page(Intent::Download { name, text: files.for_students.clone() });
    html! {
        <div class="acts">
            <button type="button" class="btn" data-hand-out="file"
                onclick={send(dispatch, download)}>
                { text!(tongue => "page.hand-out.file") }</button>
            <span class="c-2">{ text!(tongue => "page.hand-out.file.about") }</span>
        </div>
    }
}

/// What the teacher needs later, to grade the lesson.
fn for_grading(tongue: Tongue, files: &Files, dispatch: &Callback<Action>) -> Html {
    let sentence = match files.version {
        _ if files.is_exam => say!(tongue => "page.hand-out.exam"),
        Some(1) => say!(tongue => "page.hand-out.kept"),
        Some(number) => say!(tongue => "page.hand-out.corrected", number),
        None => say!(tongue => "page.hand-out.unkept"),
    };
    let name = format!("{}.md", files.id);
    let download = files.own.clone().map(|text| Action::Page(Intent::Download { name, text }));
    html! {
        <>
            <p>{ sentence }</p>
            if let Some(download) = download {
                <div class="acts"><button type="button" class="btn" data-own-copy=""
                    onclick={send(dispatch, download)}>
                    { text!(tongue => "page.hand-out.own-file") }</button></div>
            }
        </>
    }
}
