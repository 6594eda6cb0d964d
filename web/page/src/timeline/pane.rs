//! The foot of the page: commands and events along simulated time, and how the work is kept.

use super::Action;
use super::track::marked_track;
use crate::shared::{Intent, Keeping, Menu};
use crate::storage::Save;
use crate::widgets::{icon, send, yes};
use api::Timestamp;
use locale::{Tongue, text};
use support::Rc;
use wire::{Form, Mark};
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub(crate) tongue: Tongue,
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
    let tongue = props.tongue;
    let alarm = (props.save != Save::Kept).then_some("alarm");
    html! {
        <footer class={classes!("time", alarm, props.is_asked_for.then_some("asked"))}
            aria-label={text!(tongue => "page.timeline")}>
            <h2 class="wide">{ text!(tongue => "page.timeline") }</h2>
            { marked_track(props) }
            { kept(props) }
        </footer>
    }
}

fn kept(props: &Props) -> Html {
    let tongue = props.tongue;
    let (class, icon_name, text) = match props.save {
        Save::Kept => ("st ok", "disk", text!(tongue => "page.saved")),
        Save::Absent => ("st bad", "warn", text!(tongue => "page.not-saved")),
        Save::Full => ("st bad", "warn", text!(tongue => "page.storage-full")),
        Save::Elsewhere => ("st bad", "warn", text!(tongue => "page.kept-elsewhere")),
    };
    let way_out = match props.save {
        Save::Kept => None,
        Save::Absent | Save::Full => {
            Some((text!(tongue => "page.download-work"), Intent::Share(Form::File)))
        }
        Save::Elsewhere => {
            Some((text!(tongue => "page.keep-here"), Intent::Labs(Keeping::KeepHere)))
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
