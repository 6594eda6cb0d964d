//! The foot of the page: commands and events along simulated time, and how the work is kept.

use super::Action;
use super::track::marked_track;
use crate::shared::{Intent, LabCommand, Menu};
use crate::storage::Save;
use crate::widgets::{icon, send, yes};
use api::Timestamp;
use locale::{Language, text};
use support::Rc;
use wire::{Form, Mark};
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub(crate) language: Language,
    pub(crate) marks: Rc<Vec<Mark>>,
    /// The instant shown.
    pub(crate) now: Timestamp,
    /// How far history goes.
    pub(crate) end: Timestamp,
    pub(crate) past: bool,
    /// Ways that were left: where each ended, its first own command.
    pub(crate) others: Rc<Vec<(Timestamp, String)>>,
    pub(crate) menu: Option<Menu>,
    pub(crate) is_asked_for: bool,
    pub(crate) save: Save,
    pub(crate) dispatch: Callback<Action>,
}

/// The strip.
#[component]
pub(crate) fn Timeline(props: &Props) -> Html {
    let language = props.language;
    let alarm = (props.save != Save::Kept).then_some("alarm");
    html! {
        <footer class={classes!("time", alarm, props.is_asked_for.then_some("asked"))}
            aria-label={text!(language => "page.timeline")}>
            <h2 class="wide">{ text!(language => "page.timeline") }</h2>
            { marked_track(props) }
            { kept(props) }
        </footer>
    }
}

fn kept(props: &Props) -> Html {
    let language = props.language;
    let (class, icon_name, text) = match props.save {
        Save::Kept => ("st ok", "disk", text!(language => "page.saved")),
        Save::Absent => ("st bad", "warn", text!(language => "page.not-saved")),
        Save::Full => ("st bad", "warn", text!(language => "page.storage-full")),
        Save::Elsewhere => ("st bad", "warn", text!(language => "page.kept-elsewhere")),
    };
    let way_out = match props.save {
        Save::Kept => None,
        Save::Absent | Save::Full => {
            Some((text!(language => "page.download-work"), Intent::Share(Form::File)))
        }
        Save::Elsewhere => {
            Some((text!(language => "page.keep-here"), Intent::Labs(LabCommand::KeepHere)))
        }
    };
    html! {
        <>
            <span class={class} data-saved={yes(props.save == Save::Kept)}>
                { icon(icon_name, 14) }<span>{ text }</span></span>
            if let Some((label, action)) = way_out {
                <button type="button" class="btn s" data-way-out=""
                    onclick={send(&props.dispatch, Action::Page(action))}>{ label }</button>
            }
        </>
    }
}
