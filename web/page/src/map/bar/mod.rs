//! The bar below the stage. Its height is fixed, and it has one caption and the strip.

pub(super) mod changes;
mod demo;
mod raft_line;
pub(super) mod request;
pub(super) mod strip;

use super::pane::Props;
use super::{Action, Stroke};
use crate::picture::{Belief, Picture};
use crate::shared::Mode;
use crate::widgets::{icon, send};
use locale::{Language, text};
use strip::Strips;
use yew::prelude::*;

/// The strips get the `still` properties, so that a heartbeat does not draw them again.
pub(super) fn bar(props: &Props, still: Props) -> Html {
    let is_free = props.mode == Mode::Map && props.request.is_none() && props.cut.is_none();
    if let Some(demo) = props.demo.as_ref().filter(|_| is_free) {
        return demo::view(props, demo, still);
    }
    let caption = caption(props);
    let has_room = caption.is_none();
    let caption = caption.or_else(|| {
        Some(html! { <div class="caption narrated">{ changes::caption(props)? }</div> })
    });
    let hint = (props.traffic.is_none() && props.mode == Mode::Map).then(|| {
        html! { <p class="caption c-3">{ text!(props.language => "page.map-hint") }</p> }
    });
    html! {
        <div class="stagebar">
            { caption.or(hint).unwrap_or_default() }
            if props.traffic.is_some() { <Strips map={still} {has_room} /> }
        </div>
    }
}

fn caption(props: &Props) -> Option<Html> {
    if props.cut.is_some() {
        return Some(html! {
            <p class="caption" role="status">{ text!(props.language => "page.split-note") }
                { close(props.language, &props.dispatch, Action::Cut(Stroke::Cancel)) }</p>
        });
    }
    let request =
        props.request.as_ref().filter(|_| matches!(props.mode, Mode::Map | Mode::Browser));
    if let Some(shown) = request {
        return Some(request::sheet(props, shown));
    }
    let mut lines = Vec::from_iter(raft_line::view(props));
    for (kind, sentence) in remarks(props.language, &props.picture) {
        lines.push(html! { <p data-about={kind}>{ sentence }</p> });
    }
    if lines.is_empty() {
        return None;
    }
    lines.extend(changes::caption(props));
    Some(html! { <div class="caption" tabindex="0">{ for lines }</div> })
}

/// What the bar says of Raft and of the managers' beliefs, as plain sentences.
pub(super) fn news(props: &Props) -> Vec<String> {
    let raft = raft_line::of(props).map(|line| format!("{}. {}", line.quorum, line.caption));
    let remarks = remarks(props.language, &props.picture).into_iter();
    raft.into_iter().chain(remarks.map(|(_, sentence)| sentence + ".")).collect()
}

/// Says where the managers are wrong about the cluster, and who waits for an address.
fn remarks(language: Language, picture: &Picture) -> Vec<(&'static str, String)> {
    let believed = |belief| {
        let units = picture.placed().filter(|(_, unit)| unit.belief == Some(belief));
        units.map(|(_, unit)| unit.name.as_str()).collect::<Vec<_>>()
    };
    let machines = picture.cards.iter().filter(|card| picture.is_ghost(card));
    let ghosts = machines.map(|card| card.name.as_str()).chain(believed(Belief::Runs)).collect();
    let stuck = picture.services.iter().filter(|service| service.lacks_address);
    let mut remarks = Vec::new();
    for (kind, words, names) in [
        ("ghosts", text!(language => "page.believed-up"), ghosts),
        ("given-up", text!(language => "page.given-up"), believed(Belief::GivenUp)),
        (
            "addresses",
            text!(language => "page.no-address"),
            stuck.map(|own| own.name.as_str()).collect(),
        ),
    ] {
        if !names.is_empty() {
            remarks.push((kind, format!("{words} {}", names.join(", "))));
        }
    }
    remarks
}

pub(super) fn close(language: Language, dispatch: &Callback<Action>, action: Action) -> Html {
    close_button(language, send(dispatch, action))
}

pub(super) fn close_button(language: Language, onclick: Callback<MouseEvent>) -> Html {
    html! {
        <button type="button" class="btn q s i shut" aria-label={text!(language => "page.close")}
            title={text!(language => "page.close")} {onclick}>{ icon("x", 12) }</button>
    }
}
