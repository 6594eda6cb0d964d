//! The bar: the way to the course, simulated time, undo, language, theme, help.

use super::{clock, icon, send, yes};
use crate::action::Action;
use crate::lessons::course;
use crate::state::{Menu, Screen, Simulator, Speed, Wait};
use lesson::work::Student;
use locale::{Tongue, say, text};
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub(crate) tongue: Tongue,
    pub(crate) paused: bool,
    pub(crate) speed: Speed,
    pub(crate) seconds: u64,
    /// Clock and speeds are shown.
    pub(crate) time: bool,
    pub(crate) menu: Option<Menu>,
    pub(crate) title: AttrValue,
    pub(crate) file: AttrValue,
    pub(crate) screen: Screen,
    pub(crate) projector: bool,
    pub(crate) undo: bool,
    pub(crate) redo: bool,
    pub(crate) simulator: Simulator,
    pub(crate) stuck: bool,
    pub(crate) wait: Wait,
    pub(crate) playing: Option<u32>,
    /// Another page shows this one in a frame.
    pub(crate) held: bool,
    pub(crate) student: Student,
    pub(crate) dispatch: Callback<Action>,
}

/// The bar.
#[component]
pub(crate) fn TopBar(props: &Props) -> Html {
    let tongue = props.tongue;
    let act = |action: Action| send::<MouseEvent>(&props.dispatch, action);
    let help_open = props.menu == Some(Menu::Help);
    let share_open = props.menu == Some(Menu::Share);
    let lessons = course().lessons().count();
    let course_of = match crate::own_course::get() {
        Some(_) => say!(tongue => "page.course-of.own", count = lessons),
        None => say!(tongue => "page.course-of", lessons),
    };
    html! {
        <header class="bar">
            <div class="brand"><h1 class="vh">{ "Enxame" }</h1>{ icon("mark", 18) }
                <span class="wide" aria-hidden="true">{ "Enxame" }</span></div>
            <span class="sep wide" aria-hidden="true"></span>
            <nav aria-label={text!(tongue => "page.lessons")}>
                <button type="button" class="btn" aria-expanded={yes(props.screen != Screen::Lab)}
                    data-lesson-menu="" onclick={act(Action::ToggleHome)}>
                    { icon("book", 16) }<span>{ text!(tongue => "page.course") }
                        <span class="wide">{ course_of }</span></span>
                </button>
                <span class="lbl">{ &props.title }</span>
            </nav>
            <span class="grow"></span>
            if props.held { { outside(props) } }
            { super::loading::line(props) }
            { time_control(props) }
            <button type="button" class="btn i q" aria-label={text!(tongue => "page.show-time")}
                title={text!(tongue => "page.show-time")}
                aria-expanded={yes(props.time)} data-show-time=""
                onclick={act(Action::ToggleTime)}>{ icon("clock", 16) }</button>
            <span class="sep wide" aria-hidden="true"></span>
            <button type="button" class="btn i q wide"
                aria-label={text!(tongue => "page.undo")}
                title={text!(tongue => "page.undo")} data-undo=""
                disabled={!props.undo} onclick={act(Action::Undo(1))}>{ icon("undo", 16) }</button>
            <button type="button" class="btn i q wide" aria-label={text!(tongue => "page.redo")}
                title={text!(tongue => "page.redo")}
                disabled={!props.redo} onclick={act(Action::Redo)}>{ icon("redo", 16) }</button>
            <div class="hang">
                <button type="button" class="btn i q" aria-label={text!(tongue => "page.share")}
                    title={text!(tongue => "page.share")}
                    aria-expanded={yes(share_open)} data-share=""
                    onclick={act(Action::Menu(Some(Menu::Share)))}>{ icon("share", 16) }</button>
                if share_open {
                    { super::share_menu::menu(tongue, &props.file, &props.student,
                        &props.dispatch) }
                }
            </div>
            <div class="seg sm wide" role="group" aria-label={text!(tongue => "page.language")}>
                { languages(tongue, &props.dispatch, |tongue| tongue.short().to_ascii_uppercase()) }
            </div>
            if !props.held {
                <button type="button" class="btn i q wide" aria-pressed={yes(props.projector)}
                    aria-label={text!(tongue => "page.projector")} data-project=""
                    title={text!(tongue => "page.projector")}
                    onclick={act(Action::ToggleProjector)}>{ icon("screen", 16) }</button>
            }
            <button type="button" class="btn i q wide" aria-label={text!(tongue => "page.theme")}
                title={text!(tongue => "page.theme")}
                data-theme-toggle="" onclick={act(Action::ToggleTheme)}>{ icon("theme", 16)
                    }</button>
            <div class="hang">
                <button type="button" class="btn i q" aria-label={text!(tongue => "page.help")}
                    title={text!(tongue => "page.help")}
                    aria-expanded={yes(help_open)} data-help-menu=""
                    onclick={act(Action::Menu(Some(Menu::Help)))}>{ icon("help", 16) }</button>
                if help_open { { super::help::help(props) } }
            </div>
        </header>
    }
}

/// A button for each language that the page holds.
fn languages(spoken: Tongue, dispatch: &Callback<Action>, label: fn(Tongue) -> String) -> Html {
    let button = |tongue: &Tongue| {
        html! {
            <button type="button" aria-pressed={yes(spoken == *tongue)} lang={tongue.tag()}
                onclick={send::<MouseEvent>(dispatch, Action::Language(*tongue))}>
                { label(*tongue) }</button>
        }
    };
    // A one-file edition may hold a single language.
    let offered = crate::platform::dom::root("data-languages").unwrap_or_default();
    let is_offered = |tongue: &&Tongue| offered.split(' ').any(|tag| tag == tongue.tag());
    Tongue::ALL.iter().filter(is_offered).map(button).collect()
}

/// The same by their names, for a screen whose bar has no room for them.
pub(super) fn narrow_languages(tongue: Tongue, dispatch: &Callback<Action>) -> Html {
    html! {
        <div class="seg narrow" role="group" aria-label={text!(tongue => "page.language")}>
            { languages(tongue, dispatch, |tongue| tongue.name().to_owned()) }
        </div>
    }
}

fn time_control(props: &Props) -> Html {
    let tongue = props.tongue;
    let act = |action: Action| send::<MouseEvent>(&props.dispatch, action);
    let (pause, pause_icon) = if props.paused {
        (text!(tongue => "page.resume"), "play")
    } else {
        (text!(tongue => "page.pause"), "pause")
    };
    let speed = |speed: Speed, label: &'static str, name: &'static str| {
        html! {
            <button type="button" aria-pressed={yes(props.speed == speed)} aria-label={name}
                title={name} onclick={act(Action::Speed(speed))}>{ label }</button>
        }
    };
    let time = clock(props.seconds);
    let (hours, rest) = time.split_at_checked(3).unwrap_or(("", &time));
    let (hours, rest) = (hours.to_owned(), rest.to_owned());
    // The clock is read by sight; a screen reader asks for it, it never announces itself.
    html! {
        <div class="tc" role="group" aria-label={text!(tongue => "page.time")}>
            <button type="button" class="btn i q" aria-label={pause} title={pause} data-pause=""
                aria-pressed={yes(props.paused)}
                onclick={act(Action::TogglePause)}>{ icon(pause_icon, 16) }</button>
            <button type="button" class="btn i q wide"
                aria-label={text!(tongue => "page.next-event")}
                title={text!(tongue => "page.next-event")}
                data-next-event="" onclick={act(Action::NextEvent)}>{ icon("next", 16) }</button>
            <div class="seg speed" role="group" aria-label={text!(tongue => "page.speed")}>
                { speed(Speed::Auto, text!(tongue => "page.speed-auto"),
                    text!(tongue => "page.speed-auto-label")) }
                if props.speed == Speed::Messages {
                    { speed(Speed::Messages, text!(tongue => "page.speed-slow"),
                        text!(tongue => "page.speed-slow")) }
                }
                { speed(Speed::Times(1), "×1", "×1") }
                { speed(Speed::Times(10), "×10", "×10") }
                { speed(Speed::Times(100), "×100", "×100") }
            </div>
            <time class="clock" role="timer" aria-live="off"
                aria-label={text!(tongue => "page.time")}
                data-clock={props.seconds.to_string()}>
                <span class="wide">{ hours }</span>{ rest }</time>
        </div>
    }
}

fn outside(props: &Props) -> Html {
    let tongue = props.tongue;
    html! {
        <button type="button" class="btn s" title={text!(tongue => "page.outside-title")}
            data-outside=""
            onclick={send::<MouseEvent>(&props.dispatch, Action::Outside)}>
                { text!(tongue => "page.outside") }</button>
    }
}
