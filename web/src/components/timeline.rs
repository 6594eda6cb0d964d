//! The foot of the page: commands and events along simulated time, and how the work is kept.

use super::timeline_track::marked_track;
use super::{icon, send};
use crate::action::{Action, Form};
use crate::state::{Mark, Menu, Save};
use crate::text::Words;
use api::Timestamp;
use share::Rc;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub(crate) words: &'static Words,
    pub(crate) marks: Rc<Vec<Mark>>,
    /// The instant shown.
    pub(crate) now: Timestamp,
    /// How far history goes.
    pub(crate) end: Timestamp,
    pub(crate) past: bool,
    /// Ways that were left: where each ended, its first own command.
    pub(crate) others: Rc<Vec<(Timestamp, String)>>,
    pub(crate) menu: Option<Menu>,
    pub(crate) save: Save,
    pub(crate) dispatch: Callback<Action>,
}

/// The strip.
#[component]
pub(crate) fn Timeline(props: &Props) -> Html {
    let w = props.words;
    html! {
        <footer class={if props.save == Save::Kept { "time" } else { "time alarm" }}
            aria-label={w.timeline}>
            <h2 class="wide">{ w.timeline }</h2>
            { marked_track(props) }
            { kept(props) }
        </footer>
    }
}

fn kept(props: &Props) -> Html {
    let w = props.words;
    let (class, icon_name, text) = match props.save {
        Save::Kept => ("st ok", "disk", w.saved),
        Save::Absent => ("st bad", "warn", w.not_saved),
        Save::Full => ("st bad", "warn", w.storage_full),
        Save::Elsewhere => ("st bad", "warn", w.kept_elsewhere),
    };
    let way_out = match props.save {
        Save::Kept => None,
        Save::Absent | Save::Full => Some((w.download_work, Action::Share(Form::File))),
        Save::Elsewhere => Some((w.keep_here, Action::KeepHere)),
    };
    html! {
        <>
            <span class={class} data-saved={super::yes(props.save == Save::Kept)}>
                { icon(icon_name, 14) }<span>{ text }</span></span>
            // boot.js says when, and the style shows it
            <span class="st ok offline">{ icon("offline", 14) }<span>{ w.offline }</span></span>
            if let Some((label, action)) = way_out {
                <button type="button" class="btn s" data-way-out=""
                    onclick={send::<MouseEvent>(&props.dispatch, action)}>{ label }</button>
            }
        </>
    }
}
