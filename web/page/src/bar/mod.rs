//! The bar: the way to the course, simulated time, undo, language, theme, help.

mod help;
pub(crate) mod loading;
pub(crate) mod notices;
mod share_menu;

use crate::lessons::{course, own_course};
use crate::platform::worker::Simulator;
use crate::shared::{Intent, Menu, Screen};
use crate::state::Action;
use crate::timeline;
use crate::widgets::{icon, languages, send, yes};
use lesson::work::Student;
use locale::{Tongue, say, text};
use wire::Wait;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub(crate) tongue: Tongue,
    pub(crate) clock: timeline::State,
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
    let act = |action: Action| send(&props.dispatch, action);
    let page = props.dispatch.reform(Action::Page);
    let ask = |intent: Intent| send(&page, intent);
    let help_open = props.menu == Some(Menu::Help);
    let share_open = props.menu == Some(Menu::Share);
    let lessons = course().lessons().count();
    let course_of = match own_course::get() {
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
            { self::loading::line(props) }
            { timeline::controls(tongue, &props.clock, props.seconds,
                &props.dispatch.reform(Action::Time)) }
            <button type="button" class="btn i q" aria-label={text!(tongue => "page.show-time")}
                title={text!(tongue => "page.show-time")}
                aria-expanded={yes(props.time)} data-show-time=""
                onclick={act(Action::Time(timeline::Action::Toggle))}>{ icon("clock", 16) }</button>
            <span class="sep wide" aria-hidden="true"></span>
            <button type="button" class="btn i q wide"
                aria-label={text!(tongue => "page.undo")}
                title={text!(tongue => "page.undo")} data-undo=""
                disabled={!props.undo} onclick={ask(Intent::Undo(1))}>{ icon("undo", 16) }</button>
            <button type="button" class="btn i q wide" aria-label={text!(tongue => "page.redo")}
                title={text!(tongue => "page.redo")}
                disabled={!props.redo} onclick={act(Action::Redo)}>{ icon("redo", 16) }</button>
            <div class="hang">
                <button type="button" class="btn i q" aria-label={text!(tongue => "page.share")}
                    title={text!(tongue => "page.share")}
                    aria-expanded={yes(share_open)} data-share=""
                    onclick={ask(Intent::Menu(Some(Menu::Share)))}>{ icon("share", 16) }</button>
                if share_open {
                    { self::share_menu::menu(tongue, &props.file, &props.student, &page) }
                }
            </div>
            <div class="seg sm wide" role="group" aria-label={text!(tongue => "page.language")}>
                { languages(tongue, &page, |tongue| tongue.short().to_ascii_uppercase()) }
            </div>
            if !props.held {
                <button type="button" class="btn i q wide" aria-pressed={yes(props.projector)}
                    aria-label={text!(tongue => "page.projector")} data-project=""
                    title={text!(tongue => "page.projector")}
                    onclick={ask(Intent::ToggleProjector)}>{ icon("screen", 16) }</button>
            }
            <button type="button" class="btn i q wide" aria-label={text!(tongue => "page.theme")}
                title={text!(tongue => "page.theme")}
                data-theme-toggle="" onclick={act(Action::ToggleTheme)}>{ icon("theme", 16)
                    }</button>
            <div class="hang">
                <button type="button" class="btn i q" aria-label={text!(tongue => "page.help")}
                    title={text!(tongue => "page.help")}
                    aria-expanded={yes(help_open)} data-help-menu=""
                    onclick={ask(Intent::Menu(Some(Menu::Help)))}>{ icon("help", 16) }</button>
                if help_open { { self::help::help(props) } }
            </div>
        </header>
    }
}

fn outside(props: &Props) -> Html {
    let tongue = props.tongue;
    html! {
        <button type="button" class="btn s" title={text!(tongue => "page.outside-title")}
            data-outside=""
            onclick={send(&props.dispatch, Action::Outside)}>
                { text!(tongue => "page.outside") }</button>
    }
}
