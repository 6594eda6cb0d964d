//! The sheet below the map: a request in words, or what was clicked.

use super::thing::ThingSide;
use super::{Action, Stroke, pane, request};
use crate::shared::Mode;
use crate::widgets::{icon, send};
use locale::{Tongue, text};
use yew::prelude::*;

/// The sheet, if one is open.
pub(crate) fn side_sheet(props: &pane::Props) -> Html {
    let (tongue, picture) = (props.tongue, props.picture.clone());
    let dispatch = props.dispatch.clone();
    if props.cut.is_some() {
        return html! {
            <p class="side banner" role="status">{ text!(tongue => "page.split-note") }
                { close(tongue, &dispatch, Action::Cut(Stroke::Cancel)) }</p>
        };
    }
    match (&props.picked, &props.request) {
        (Some(picked), _) => html! {
            <ThingSide {tongue} {picture} {dispatch} picked={picked.clone()}
                hides_causes={props.tools.hides_causes} shows_all_faults={props.tools.is_all}
                why={props.why.clone()} view={props.view.clone()} log={props.log.clone()} />
        },
        (None, Some(shown))
            if shown.has_sheet() && matches!(props.mode, Mode::Map | Mode::Browser) =>
        {
            request::sheet(props, shown)
        }
        (None, _) => html! {},
    }
}

pub(super) fn close(tongue: Tongue, dispatch: &Callback<Action>, action: Action) -> Html {
    html! {
        <button type="button" class="btn q s i shut" aria-label={text!(tongue => "page.close")}
            title={text!(tongue => "page.close")}
            onclick={send(dispatch, action)}>{ icon("x", 12) }</button>
    }
}
