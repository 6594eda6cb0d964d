//! What the simulator is busy with: a calm line in the bar, and a strip if it did not come.

use crate::platform::worker::Simulator;
use crate::shared::LabCommand;
use crate::state::Action;
use crate::widgets::{coloured, send};
use locale::{Language, say, text};
use wire::Wait;
use yew::prelude::*;

/// The value of `data-simulator` on the page's root, for the style sheet.
pub(crate) const fn name(simulator: &Simulator, wait: Wait) -> &'static str {
    match (simulator, wait) {
        (Simulator::Here, _) => "here",
        (Simulator::Coming(_), Wait::Work) => "work",
        (Simulator::Coming(_) | Simulator::Waiting, _) => "coming",
        (Simulator::Failed(_) | Simulator::Gone, _) => "failed",
    }
}

/// The line in the bar. Only its sentence is spoken, not every percent.
pub(super) fn line(props: &super::Props) -> Html {
    let language = props.language;
    let (text, percent) = match (&props.simulator, props.wait) {
        (Simulator::Here, _) if props.stuck => (text!(language => "page.stuck"), None),
        (Simulator::Here, _) if props.playing.is_some() => {
            (text!(language => "page.playing"), props.playing)
        }
        (Simulator::Here | Simulator::Failed(_) | Simulator::Gone, _) => ("", None),
        (Simulator::Waiting, _) => (text!(language => "page.simulator-asked"), None),
        (Simulator::Coming(percent), Wait::Nothing) => {
            (text!(language => "page.simulator-coming"), Some(*percent))
        }
        (Simulator::Coming(percent), Wait::Asked) => {
            (text!(language => "page.simulator-asked"), Some(*percent))
        }
        (Simulator::Coming(percent), Wait::Work) => {
            (text!(language => "page.simulator-work"), Some(*percent))
        }
    };
    let is_late = props.simulator == Simulator::Waiting || props.wait != Wait::Nothing;
    let is_awaited = props.stuck || is_late && props.simulator != Simulator::Here;
    html! {
        <div class={if text.is_empty() { "loading off" } else { "loading" }}
            data-awaited={is_awaited.then_some("")}>
            <span class="say" role="status" data-simulator-status="">{ text }</span>
            if let Some(percent) = percent {
                <span class="tn" aria-hidden="true">{ format!("{percent} %") }</span>
            } else if props.simulator == Simulator::Waiting {
                <span class="tn" aria-hidden="true">{ "…" }</span>
            }
            if props.stuck {
                <button type="button" class="btn s" data-break-off=""
                    onclick={send(&props.dispatch, Action::labs(LabCommand::BreakOff))}>
                    { text!(language => "page.break-off") }</button>
            } else if props.playing.is_some() {
                <button type="button" class="btn s" data-stop-playing=""
                    onclick={send(&props.dispatch, Action::StopHere)}>
                    { text!(language => "page.stop-here") }</button>
            }
        </div>
    }
}

/// The strip among the notices, while a part of the simulator does not come.
pub(super) fn failed(
    language: Language,
    simulator: &Simulator,
    dispatch: &Callback<Action>,
) -> Html {
    let inside = match simulator {
        Simulator::Here | Simulator::Coming(_) | Simulator::Waiting => return html! {},
        Simulator::Failed(reason) => {
            html! { <span>{ say!(language => "page.simulator-failed", reason) }</span> }
        }
        Simulator::Gone => html! {
            <>
                <span>{ text!(language => "page.simulator-gone") }</span>
                <button type="button" class="btn s" data-reload=""
                    onclick={send(dispatch, Action::Reload)}>
                        { text!(language => "page.reload") }</button>
            </>
        },
    };
    html! {
        <div class="banner" data-simulator-failed="">
            { coloured("c-warn", "offline", 16) }
            <div class="grow say-what">{ inside }</div>
        </div>
    }
}
