//! The bar: which lesson, simulated time, undo, language, theme, help.

use super::{chooser, clock, coloured, icon, send, yes};
use crate::action::{Action, Form};
use crate::files::Aim;
use crate::lessons::{self, Listed};
use crate::progress::Progress;
use crate::state::{FreeLab, Menu, Simulator, Speed, Wait};
use locale::{Tongue, say, text};
use share::Rc;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlInputElement};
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
    pub(crate) progress: Rc<Progress>,
    pub(crate) free_labs: Rc<Vec<FreeLab>>,
    pub(crate) undo: bool,
    pub(crate) redo: bool,
    pub(crate) simulator: Simulator,
    pub(crate) stuck: bool,
    pub(crate) wait: Wait,
    pub(crate) playing: Option<u32>,
    /// Another page shows this one in a frame.
    pub(crate) held: bool,
    /// The machine whose terminal is open.
    pub(crate) machine: String,
    pub(crate) dispatch: Callback<Action>,
}

/// The bar.
#[component]
pub(crate) fn TopBar(props: &Props) -> Html {
    let tongue = props.tongue;
    let act = |action: Action| send::<MouseEvent>(&props.dispatch, action);
    let lessons_open = props.menu == Some(Menu::Lessons);
    let help_open = props.menu == Some(Menu::Help);
    let share_open = props.menu == Some(Menu::Share);
    html! {
        <header class="bar">
            <div class="brand"><h1 class="vh">{ "Enxame" }</h1>{ icon("mark", 18) }
                <span class="wide" aria-hidden="true">{ "Enxame" }</span></div>
            <span class="sep wide" aria-hidden="true"></span>
            <nav aria-label={text!(tongue => "page.lessons")}>
                <button type="button" class="btn q" aria-expanded={yes(lessons_open)}
                    data-lesson-menu="" onclick={act(Action::Menu(Some(Menu::Lessons)))}>
                    { icon("book", 16) }<span class="lbl">{ &props.title }</span>{ icon("down",
                        12) }
                </button>
                if lessons_open { { lesson_list(props) } }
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
                    { share(props) }
                }
            </div>
            <div class="seg sm wide" role="group" aria-label={text!(tongue => "page.language")}>
                { languages(props, |tongue| tongue.short().to_ascii_uppercase()) }
            </div>
            <button type="button" class="btn i q wide" aria-label={text!(tongue => "page.theme")}
                title={text!(tongue => "page.theme")}
                data-theme-toggle="" onclick={act(Action::ToggleTheme)}>{ icon("theme", 16)
                    }</button>
            <div class="hang">
                <button type="button" class="btn i q" aria-label={text!(tongue => "page.help")}
                    title={text!(tongue => "page.help")}
                    aria-expanded={yes(help_open)}
                    onclick={act(Action::Menu(Some(Menu::Help)))}>{ icon("help", 16) }</button>
                if help_open { { help(props) } }
            </div>
        </header>
    }
}

fn languages(props: &Props, label: fn(Tongue) -> String) -> Html {
    let button = |tongue: &Tongue| {
        html! {
            <button type="button" aria-pressed={yes(props.tongue == *tongue)} lang={tongue.tag()}
                onclick={send::<MouseEvent>(&props.dispatch, Action::Language(*tongue))}>
                { label(*tongue) }</button>
        }
    };
    Tongue::ALL.iter().map(button).collect()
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

fn lesson_list(props: &Props) -> Html {
    let tongue = props.tongue;
    let open = lessons::find(&props.file);
    let listed = |lesson: &&Listed| {
        lesson.in_sequence || open == Some(lesson) || props.progress.passed(lesson) > 0
    };
    let item = |lesson: &'static Listed| {
        let (file, title) = lesson.in_language(props.tongue.short());
        let untranslated = props.tongue != Tongue::default() && file == lesson.file;
        html! {
            <li>
                <button type="button" class="item"
                    aria-current={(open == Some(lesson)).then_some("true")}
                    data-open-lesson={file.clone()}
                    onclick={send::<MouseEvent>(&props.dispatch, Action::OpenLesson(file))}>
                    <span class="c-3 tn">{ lesson.number() }</span>
                    <span class="grow">{ title }</span>
                    if untranslated
                        { <span class="pill">{ text!(tongue => "page.untranslated") }</span> }
                    { how_far(props, lesson) }
                </button>
            </li>
        }
    };
    html! {
        <div class="pop menu wide-menu">
            <ol class="items">{ for lessons::LIST.iter().filter(listed).map(item) }</ol>
            <hr />
            <button type="button" class="item narrow" disabled={!props.undo}
                onclick={send::<MouseEvent>(&props.dispatch, Action::Undo(1))}>
                { icon("undo", 14) }{ text!(tongue => "page.undo") }</button>
            <button type="button" class="item" data-free-lab=""
                onclick={send::<MouseEvent>(&props.dispatch, Action::FreeLab)}>
                { text!(tongue => "page.free-lab") }</button>
            { super::former_labs::former_labs(tongue, &props.free_labs, &props.dispatch) }
            { file_items(props) }
            { super::writer::menu_item(tongue, &props.dispatch) }
            <button type="button" class="item" data-restart=""
                onclick={send::<MouseEvent>(&props.dispatch, Action::Restart)}>
                    { text!(tongue => "page.restart")
                    }</button>
        </div>
    }
}

/// Files of this device: a lesson or a work to open, files for a machine, the works of a class.
fn file_items(props: &Props) -> Html {
    let tongue = props.tongue;
    let item = |label: &str, folder, aim| chooser("item", label, folder, aim, &props.dispatch);
    let to_machine =
        |label: String, folder| item(&label, folder, Aim::Machine(props.machine.clone()));
    html! {
        <>
            { item(text!(props.tongue => "page.open-file"), false, Aim::Any(String::new())) }
            { to_machine(say!(tongue => "files.send", machine = props.machine), false) }
            { to_machine(say!(tongue => "files.send-folder", machine = props.machine), true) }
            <button type="button" class="item" data-class="open"
                onclick={send::<MouseEvent>(&props.dispatch, Action::ShowClass(true))}>
                { text!(tongue => "files.grade") }</button>
        </>
    }
}

/// Done, begun, or what is better done before.
fn how_far(props: &Props, lesson: &Listed) -> Html {
    let tongue = props.tongue;
    let passed = props.progress.passed(lesson);
    if props.progress.is_done(lesson) {
        return html! { <><span class="vh">{ text!(tongue => "page.met") }</span>
        { coloured("c-ok", "c-done", 15) }</> };
    }
    if passed > 0 {
        let of = say!(tongue => "page.step-of", step = passed, steps = lesson.steps);
        return html! { <small class="tn" title={of}>{ passed }{ "/" }{ lesson.steps }</small> };
    }
    let before: Vec<&str> = props
        .progress
        .missing(lesson)
        .iter()
        .filter_map(|k| lessons::LIST.get(*k))
        .map(Listed::number)
        .collect();
    if before.is_empty() {
        return html! {};
    }
    html! { <small class="c-3 tn">
    { say!(tongue => "page.after-lessons", lessons = before.join(", ")) }</small> }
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

/// Ways to take the work along. The map's picture is made by `web/picture.js`, from what is drawn.
fn share(props: &Props) -> Html {
    let tongue = props.tongue;
    let own = !lessons::known(&props.file);
    let item = |form: Form, label: &'static str| {
        html! {
            <button type="button" class="item" data-share-as={label}
                onclick={send::<MouseEvent>(&props.dispatch, Action::Share(form))}>{ label
                    }</button>
        }
    };
    let all = props.dispatch.reform(|event: SubmitEvent| {
        event.prevent_default();
        let form = event.target_dyn_into::<Element>();
        let field = form.and_then(|form| form.query_selector("input").ok().flatten());
        let field = field.and_then(|field| field.dyn_into::<HtmlInputElement>().ok());
        Action::Share(Form::All(field.map(|field| field.value()).unwrap_or_default()))
    });
    html! {
        <div class="pop menu">
            <p>{ text!(tongue => "page.share-note") }</p>
            <p class="offline c-ok">{ text!(props.tongue => "page.offline") }</p>
            { item(Form::Link, text!(tongue => "page.share-link")) }
            if own && !props.file.is_empty()
                { { item(Form::Lesson, text!(tongue => "page.share-lesson")) } }
            { item(Form::File, text!(tongue => "page.share-file")) }
            { item(Form::Script, text!(tongue => "page.share-script")) }
            <button type="button" class="item" data-picture="svg">
                { text!(tongue => "page.share-svg") }</button>
            <button type="button" class="item" data-picture="png">
                { text!(tongue => "page.share-png") }</button>
            <hr />
            <form onsubmit={all} data-all-works="">
                <p>{ text!(tongue => "page.all-note") }</p>
                <p data-how-long="">{ text!(tongue => "page.how-long") }<span class="loose">
                    { text!(tongue => "page.loose") }</span></p>
                <label class="field grow"><span>{ text!(tongue => "page.your-name") }</span>
                    <input name="name" autocomplete="name" /></label>
                <button type="submit" class="btn s">
                    { text!(tongue => "page.all-download") }</button>
            </form>
        </div>
    }
}

fn help(props: &Props) -> Html {
    let tongue = props.tongue;
    let keys = [
        ("Tab", text!(tongue => "page.help-tab")),
        ("Ctrl+C", text!(tongue => "page.help-interrupt")),
        ("↑ ↓", text!(tongue => "page.help-history")),
        ("Ctrl+R", text!(tongue => "page.help-search")),
        ("Ctrl+Backspace", text!(tongue => "page.help-words")),
        ("Ctrl+Z", text!(tongue => "page.help-undo")),
        ("Ctrl+L", text!(tongue => "page.help-clear")),
        ("F2", text!(tongue => "page.help-lesson")),
        ("F4", text!(tongue => "page.help-columns")),
    ];
    let row = |(key, text): (&'static str, &'static str)| {
        html! { <><dt><kbd>{ key }</kbd></dt><dd>{ text }</dd></> }
    };
    html! {
        <div class="pop menu help" role="region" aria-label={text!(tongue => "page.help")}>
            <h3>{ text!(tongue => "page.help-title") }</h3>
            <dl>{ for keys.into_iter().map(row) }</dl>
            <p>{ text!(tongue => "page.help-words-lab") }</p>
            <button type="button" class="btn s narrow"
                onclick={send::<MouseEvent>(&props.dispatch, Action::ToggleTheme)}>
                { icon("theme", 14) }{ text!(tongue => "page.theme") }</button>
            <div class="seg narrow" role="group" aria-label={text!(tongue => "page.language")}>
                { languages(props, |tongue| tongue.name().to_owned()) }
            </div>
        </div>
    }
}
