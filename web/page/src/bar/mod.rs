//! The bar: the way to the course, simulated time, undo, and three menus.

mod hand_in;
mod handover;
mod help;
pub(crate) mod loading;
mod more;
pub(crate) mod notices;
mod questions;
mod share_menu;
pub(crate) mod split;
mod student;

use crate::lessons::{course, own_course};
use crate::platform::offline;
use crate::platform::worker::Simulator;
use crate::shared::{Destination, Intent, Menu, Screen, Shareable, Tool, Tools};
use crate::state::Action;
use crate::timeline;
use crate::widgets::{icon, send, yes};
use lesson::work::Student;
use locale::{Language, say, text};
use wire::Wait;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub(crate) language: Language,
    pub(crate) clock: timeline::State,
    pub(crate) seconds: u64,
    /// Clock and speeds are shown.
    pub(crate) time: bool,
    pub(crate) menu: Option<Menu>,
    pub(crate) title: AttrValue,
    pub(crate) file: AttrValue,
    pub(crate) screen: Screen,
    /// The lab that is open, also behind another screen.
    pub(crate) lab: Destination,
    pub(crate) tools: Tools,
    pub(crate) projector: bool,
    pub(crate) types_anywhere: bool,
    pub(crate) undo: bool,
    pub(crate) redo: bool,
    pub(crate) simulator: Simulator,
    pub(crate) stuck: bool,
    pub(crate) wait: Wait,
    pub(crate) playing: Option<u32>,
    /// Another page shows this one in a frame.
    pub(crate) held: bool,
    pub(crate) student: Student,
    pub(crate) shows_student: bool,
    pub(crate) shareable: Shareable,
    pub(crate) dispatch: Callback<Action>,
}

/// The bar.
#[component]
pub(crate) fn TopBar(props: &Props) -> Html {
    let language = props.language;
    let lessons = course().lessons().count();
    let course_of = match own_course::get() {
        Some(_) => say!(language => "page.course-of.own", count = lessons),
        None => say!(language => "page.course-of", lessons),
    };
    html! {
        <header class="bar">
            <div class="brand"><h1 class="vh">{ "Enxame" }</h1>{ icon("mark", 18) }
                <span class="wide" aria-hidden="true">{ "Enxame" }</span></div>
            <span class="sep wide" aria-hidden="true"></span>
            <nav aria-label={text!(language => "page.lessons")}>
                <a class="btn" href={Destination::Screen(Screen::Home).address()}
                    data-lesson-menu=""
                    aria-current={(props.screen == Screen::Home).then_some("page")}>
                    { icon("book", 16) }<span>{ text!(language => "page.course") }
                        <span class="wide">{ course_of }</span></span></a>
                if props.screen == Screen::Lab {
                    <span class="lbl">{ &props.title }</span>
                } else {
                    <a class="lbl" href={props.lab.address()} data-to-lab="">{ &props.title }</a>
                }
            </nav>
            <span class="grow"></span>
            if props.shows_student {
                { student::line(language, &props.student, "wide", &props.dispatch) }
            }
            if props.held { { outside(props) } }
            { self::loading::line(props) }
            <OfflineSign />
            if props.screen != Screen::Home { { lab_controls(props) } }
            { hanging(props, Menu::Help, "help", text!(language => "page.help"), help::help) }
            { hanging(props, Menu::More, "more", text!(language => "page.more"), more::menu) }
        </header>
    }
}

/// The controls that act on the open lab.
fn lab_controls(props: &Props) -> Html {
    let (language, page) = (props.language, props.dispatch.reform(Action::Page));
    html! {
        <>
            { timeline::controls(language, &props.clock, props.seconds,
                &props.dispatch.reform(Action::Time)) }
            if props.time || props.tools.has(Tool::Clock) {
                <button type="button" class="btn i q wide" data-show-time=""
                    aria-label={text!(language => "page.show-time")}
                    title={text!(language => "page.show-time")} aria-expanded={yes(props.time)}
                    onclick={send(&page, Intent::Tool(Tool::Clock))}>{ icon("clock", 16) }</button>
            }
            if !props.held && (props.projector || props.tools.has(Tool::Projector)) {
                <button type="button" class="btn i q wide" aria-pressed={yes(props.projector)}
                    aria-label={text!(language => "page.projector")} data-project=""
                    title={text!(language => "page.projector")}
                    onclick={send(&page, Intent::Tool(Tool::Projector))}>
                    { icon("screen", 16) }</button>
            }
            <button type="button" class="btn i q wide" aria-label={text!(language => "page.undo")}
                title={text!(language => "page.undo")} data-undo="" disabled={!props.undo}
                onclick={send(&page, Intent::Undo)}>{ icon("undo", 16) }</button>
            <button type="button" class="btn i q wide" aria-label={text!(language => "page.redo")}
                title={text!(language => "page.redo")} data-redo="" disabled={!props.redo}
                onclick={send(&props.dispatch, Action::Redo)}>{ icon("redo", 16) }</button>
            { hanging(props, Menu::Share, "share", text!(language => "page.share"),
                share_menu::menu) }
        </>
    }
}

/// A component without properties is drawn once, so the sign keeps its focus while the clock runs.
#[component]
fn OfflineSign() -> Html {
    Html::VRef(offline::sign())
}

/// A button with an icon of this name, and its menu if that is open.
fn hanging(
    props: &Props,
    menu: Menu,
    name: &'static str,
    label: &'static str,
    inside: fn(&Props) -> Html,
) -> Html {
    let is_open = props.menu == Some(menu);
    html! {
        <div class="hang">
            <button type="button" class="btn i q" aria-label={label} title={label} data-menu={name}
                aria-expanded={yes(is_open)}
                onclick={send(&props.dispatch, Action::Page(Intent::Menu(Some(menu))))}>
                { icon(name, 16) }</button>
            if is_open { { inside(props) } }
        </div>
    }
}

fn outside(props: &Props) -> Html {
    let language = props.language;
    html! {
        <button type="button" class="btn s" title={text!(language => "page.outside-title")}
            data-outside=""
            onclick={send(&props.dispatch, Action::Outside)}>
                { text!(language => "page.outside") }</button>
    }
}
