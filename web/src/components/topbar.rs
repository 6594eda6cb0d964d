//! The bar: which lesson, simulated time, undo, language, theme, help.

use super::{chooser, clock, coloured, icon, send, yes};
use crate::action::{Action, Form};
use crate::files::Aim;
use crate::lessons::{self, Listed};
use crate::progress::Progress;
use crate::state::{FreeLab, Menu, Simulator, Speed, Wait};
use crate::text::{Words, fill};
use locale::Tongue;
use share::Rc;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlInputElement};
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub(crate) words: &'static Words,
    pub(crate) language: Tongue,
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
    let w = props.words;
    let act = |action: Action| send::<MouseEvent>(&props.dispatch, action);
    let lessons_open = props.menu == Some(Menu::Lessons);
    let help_open = props.menu == Some(Menu::Help);
    let share_open = props.menu == Some(Menu::Share);
    html! {
        <header class="bar">
            <div class="brand"><h1 class="vh">{ "Enxame" }</h1>{ icon("mark", 18) }
                <span class="wide" aria-hidden="true">{ "Enxame" }</span></div>
            <span class="sep wide" aria-hidden="true"></span>
            <nav aria-label={w.lessons}>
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
            <button type="button" class="btn i q" aria-label={w.show_time} title={w.show_time}
                aria-expanded={yes(props.time)} data-show-time=""
                onclick={act(Action::ToggleTime)}>{ icon("clock", 16) }</button>
            <span class="sep wide" aria-hidden="true"></span>
            <button type="button" class="btn i q \
                wide" aria-label={w.undo} title={w.undo} data-undo=""
                disabled={!props.undo} onclick={act(Action::Undo(1))}>{ icon("undo", 16) }</button>
            <button type="button" class="btn i q wide" aria-label={w.redo} title={w.redo}
                disabled={!props.redo} onclick={act(Action::Redo)}>{ icon("redo", 16) }</button>
            <div class="hang">
                <button type="button" class="btn i q" aria-label={w.share} title={w.share}
                    aria-expanded={yes(share_open)} data-share=""
                    onclick={act(Action::Menu(Some(Menu::Share)))}>{ icon("share", 16) }</button>
                if share_open {
                    { share(props) }
                }
            </div>
            <div class="seg sm wide" role="group" aria-label={w.language}>
                { languages(props, |tongue| tongue.short().to_ascii_uppercase()) }
            </div>
            <button type="button" class="btn i q wide" aria-label={w.theme} title={w.theme}
                data-theme-toggle="" onclick={act(Action::ToggleTheme)}>{ icon("theme", 16)
                    }</button>
            <div class="hang">
                <button type="button" class="btn i q" aria-label={w.help} title={w.help}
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
            <button type="button" aria-pressed={yes(props.language == *tongue)} lang={tongue.tag()}
                onclick={send::<MouseEvent>(&props.dispatch, Action::Language(*tongue))}>
                { label(*tongue) }</button>
        }
    };
    Tongue::ALL.iter().map(button).collect()
}

fn time_control(props: &Props) -> Html {
    let w = props.words;
    let act = |action: Action| send::<MouseEvent>(&props.dispatch, action);
    let (pause, pause_icon) = if props.paused { (w.resume, "play") } else { (w.pause, "pause") };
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
        <div class="tc" role="group" aria-label={w.time}>
            <button type="button" class="btn i q" aria-label={pause} title={pause} data-pause=""
                aria-pressed={yes(props.paused)}
                onclick={act(Action::TogglePause)}>{ icon(pause_icon, 16) }</button>
            <button type="button" class="btn i q \
                wide" aria-label={w.next_event} title={w.next_event}
                data-next-event="" onclick={act(Action::NextEvent)}>{ icon("next", 16) }</button>
            <div class="seg speed" role="group" aria-label={w.speed}>
                { speed(Speed::Auto, w.speed_auto, w.speed_auto_label) }
                { speed(Speed::Times(1), "×1", "×1") }
                { speed(Speed::Times(10), "×10", "×10") }
                { speed(Speed::Times(100), "×100", "×100") }
            </div>
            <time class="clock" role="timer" aria-live="off" aria-label={w.time}
                data-clock={props.seconds.to_string()}>
                <span class="wide">{ hours }</span>{ rest }</time>
        </div>
    }
}

fn lesson_list(props: &Props) -> Html {
    let w = props.words;
    let open = lessons::find(&props.file);
    let listed = |lesson: &&Listed| {
        lesson.in_sequence || open == Some(lesson) || props.progress.passed(lesson) > 0
    };
    let item = |lesson: &'static Listed| {
        let (file, title) = lesson.in_language(props.language.short());
        let untranslated = props.language != Tongue::Portuguese && file == lesson.file;
        html! {
            <li>
                <button type="button" class="item"
                    aria-current={(open == Some(lesson)).then_some("true")}
                    data-open-lesson={file.clone()}
                    onclick={send::<MouseEvent>(&props.dispatch, Action::OpenLesson(file))}>
                    <span class="c-3 tn">{ lesson.number() }</span>
                    <span class="grow">{ title }</span>
                    if untranslated { <span class="pill">{ w.untranslated }</span> }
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
                { icon("undo", 14) }{ w.undo }</button>
            <button type="button" class="item" data-free-lab=""
                onclick={send::<MouseEvent>(&props.dispatch, Action::FreeLab)}>
                { w.free_lab }</button>
            { super::former_labs::former_labs(w, &props.free_labs, &props.dispatch) }
            { file_items(props) }
            { super::writer::menu_item(w, &props.dispatch) }
            <button type="button" class="item" data-restart=""
                onclick={send::<MouseEvent>(&props.dispatch, Action::Restart)}>{ w.restart
                    }</button>
        </div>
    }
}

/// Files of this device: a lesson or a work to open, files for a machine, the works of a class.
fn file_items(props: &Props) -> Html {
    let w = props.words.files();
    let item = |label: &str, folder, aim| chooser("item", label, folder, aim, &props.dispatch);
    let to_machine = |label, folder| {
        item(&fill(label, &[&props.machine]), folder, Aim::Machine(props.machine.clone()))
    };
    html! {
        <>
            { item(props.words.more().open_file, false, Aim::Any(String::new())) }
            { to_machine(w.send, false) }
            { to_machine(w.send_folder, true) }
            <button type="button" class="item" data-class="open"
                onclick={send::<MouseEvent>(&props.dispatch, Action::ShowClass(true))}>
                { w.grade }</button>
        </>
    }
}

/// Done, begun, or what is better done before.
fn how_far(props: &Props, lesson: &Listed) -> Html {
    let w = props.words;
    let passed = props.progress.passed(lesson);
    if props.progress.is_done(lesson) {
        return html! { <><span class="vh">{ w.met }</span>{ coloured("c-ok", "c-done", 15) }</> };
    }
    if passed > 0 {
        let of = fill(w.step_of, &[&passed.to_string(), &lesson.steps.to_string()]);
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
    html! { <small class="c-3 tn">{ fill(w.after_lessons, &[&before.join(", ")]) }</small> }
}

fn outside(props: &Props) -> Html {
    let w = props.words.more();
    html! {
        <button type="button" class="btn s" title={w.outside_title} data-outside=""
            onclick={send::<MouseEvent>(&props.dispatch, Action::Outside)}>{ w.outside }</button>
    }
}

/// Ways to take the work along. The map's picture is made by `web/picture.js`, from what is drawn.
fn share(props: &Props) -> Html {
    let w = props.words.more();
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
            <p>{ w.share_note }</p>
            <p class="offline c-ok">{ props.words.offline }</p>
            { item(Form::Link, w.share_link) }
            if own && !props.file.is_empty() { { item(Form::Lesson, w.share_lesson) } }
            { item(Form::File, w.share_file) }
            { item(Form::Script, w.share_script) }
            <button type="button" class="item" data-picture="svg">{ w.share_svg }</button>
            <button type="button" class="item" data-picture="png">{ w.share_png }</button>
            <hr />
            <form onsubmit={all} data-all-works="">
                <p>{ w.all_note }</p>
                <p data-how-long="">{ w.how_long }<span class="loose">{ w.loose }</span></p>
                <label class="field grow"><span>{ w.your_name }</span>
                    <input name="name" autocomplete="name" /></label>
                <button type="submit" class="btn s">{ w.all_download }</button>
            </form>
        </div>
    }
}

fn help(props: &Props) -> Html {
    let w = props.words;
    let keys = [
        ("Tab", w.help_tab),
        ("Ctrl+C", w.help_interrupt),
        ("↑ ↓", w.help_history),
        ("Ctrl+R", w.help_search),
        ("Ctrl+Backspace", w.help_words),
        ("Ctrl+Z", w.help_undo),
        ("Ctrl+L", w.help_clear),
        ("F2", w.more().help_lesson),
        ("F4", w.more().help_columns),
    ];
    let row = |(key, text): (&'static str, &'static str)| {
        html! { <><dt><kbd>{ key }</kbd></dt><dd>{ text }</dd></> }
    };
    html! {
        <div class="pop menu help" role="region" aria-label={w.help}>
            <h3>{ w.help_title }</h3>
            <dl>{ for keys.into_iter().map(row) }</dl>
            <p>{ w.help_words_lab }</p>
            <button type="button" class="btn s narrow"
                onclick={send::<MouseEvent>(&props.dispatch, Action::ToggleTheme)}>
                { icon("theme", 14) }{ w.theme }</button>
            <div class="seg narrow" role="group" aria-label={w.language}>
                { languages(props, |tongue| Words::of(tongue).own_name.to_owned()) }
            </div>
        </div>
    }
}
