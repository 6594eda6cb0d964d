//! The clock in the bar, with its pause and its speeds.

use super::{Action, State};
use crate::shared::{Intent, Speed};
use crate::widgets::{clock, icon, send, yes};
use locale::{Language, text};
use yew::prelude::*;

pub(crate) fn controls(
    language: Language,
    state: &State,
    seconds: u64,
    dispatch: &Callback<Action>,
) -> Html {
    let act = |action: Action| send(dispatch, action);
    let (pause, pause_icon) = if state.paused {
        (text!(language => "page.resume"), "play")
    } else {
        (text!(language => "page.pause"), "pause")
    };
    let speed = |speed: Speed, label: &'static str, name: &'static str| {
        html! {
            <button type="button" aria-pressed={yes(state.speed == speed)} aria-label={name}
                title={name} onclick={act(Action::Page(Intent::Speed(speed)))}>
                { label }</button>
        }
    };
    let time = clock(seconds);
    let (hours, rest) = time.split_at_checked(3).unwrap_or(("", &time));
    let (hours, rest) = (hours.to_owned(), rest.to_owned());
    // The clock is read by sight; a screen reader asks for it, it never announces itself.
    html! {
        <div class="tc" role="group" aria-label={text!(language => "page.time")}>
            <button type="button" class="btn i q" aria-label={pause} title={pause} data-pause=""
                aria-pressed={yes(state.paused)}
                onclick={act(Action::TogglePause)}>{ icon(pause_icon, 16) }</button>
            <button type="button" class="btn i q wide"
                aria-label={text!(language => "page.next-event")}
                title={text!(language => "page.next-event")}
                data-next-event="" onclick={act(Action::NextEvent)}>{ icon("next", 16) }</button>
            <div class="seg speed" role="group" aria-label={text!(language => "page.speed")}>
                { speed(Speed::Auto, text!(language => "page.speed-auto"),
                    text!(language => "page.speed-auto-label")) }
                { speed(Speed::Times(1), "×1", "×1") }
                { speed(Speed::Times(10), "×10", "×10") }
                { speed(Speed::Times(100), "×100", "×100") }
            </div>
            <time class="clock" role="timer" aria-live="off"
                aria-label={text!(language => "page.time")}
                data-clock={seconds.to_string()}>
                <span class="wide">{ hours }</span>{ rest }</time>
        </div>
    }
}
