//! What a slide needs beside the map: its title, and on a projector its few buttons.

use super::bar::{close, request, strip};
use super::pane::Props;
use super::{Action, player};
use crate::picture::squeeze;
use locale::text;
use wire::Frame;
use yew::prelude::*;

/// No slide has room for more letters of a command.
const LONGEST_COMMAND: usize = 200;

/// The last command of any terminal. An exam's commands are its answers, so it has only its name.
pub(super) fn title(frame: &Frame) -> String {
    let lesson = frame.lesson.as_ref().map(|lesson| &lesson.view);
    let commands = frame.terminals.iter().filter_map(|(machine, terminal)| {
        Some((machine, terminal.blocks.iter().rfind(|block| !block.command.is_empty())?))
    });
    match commands.max_by_key(|(_, block)| block.started) {
        Some((machine, block)) if !lesson.is_some_and(|lesson| lesson.is_exam) => {
            let line = block.command.lines().next().unwrap_or_default();
            format!("{machine} $ {}", squeeze(line, LONGEST_COMMAND))
        }
        Some(_) | None => lesson.map_or("Enxame", |lesson| &lesson.title).to_owned(),
    }
}

pub(super) fn tools(props: &Props) -> Html {
    let (language, dispatch) = (props.language, &props.dispatch);
    let switch = match (&props.traffic, &props.request) {
        (Some(traffic), _) => Some(strip::switch(props, &traffic.latest.address, traffic.is_on)),
        (None, Some(shown)) => {
            request::address(props, &shown.story).map(|own| strip::switch(props, &own, false))
        }
        (None, None) => None,
    };
    html! {
        <div class="slide-tools">
            <h2 class="vh">{ text!(language => "page.map") }</h2>
            if let Some(shown) = &props.request {
                { request::stepper(language, shown, dispatch) }
                { close(language, dispatch, Action::CloseRequest) }
            } else if props.can_explain {
                { player::button(language, dispatch) }
            }
            { switch }
        </div>
    }
}
