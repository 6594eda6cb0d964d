//! What the page is drawn with. Components read the state and send actions; they keep nothing
//! but what the browser keeps itself (scroll, focus, a field's selection).

pub(crate) mod browser;
pub(crate) mod builder;
pub(crate) mod certificate;
pub(crate) mod class;
pub(crate) mod coach;
mod editor_screen;
mod ending;
pub(crate) mod files_pane;
mod former_labs;
mod free_lab;
pub(crate) mod gate;
mod help;
pub(crate) mod home;
mod keys;
mod legend;
pub(crate) mod lesson_pane;
mod lines;
pub(crate) mod loading;
pub(crate) mod map;
pub(crate) mod map_flow;
mod map_marks;
mod map_pointer;
mod map_shapes;
mod map_shelves;
pub(crate) mod map_svg;
pub(crate) mod map_tasks;
mod models;
pub(crate) mod notices;
mod preface;
pub(crate) mod prompt;
pub(crate) mod prose;
pub(crate) mod question;
pub(crate) mod raft;
mod raft_ring;
pub(crate) mod rehearsal;
pub(crate) mod request;
mod result;
mod share_menu;
pub(crate) mod side;
mod sight;
mod solution;
pub(crate) mod split;
mod standing;
pub(crate) mod table;
pub(crate) mod teachers;
pub(crate) mod terminal;
pub(crate) mod terminals;
mod text_editor;
pub(crate) mod thing;
pub(crate) mod timeline;
mod timeline_track;
pub(crate) mod topbar;
mod trouble;
mod wide_table;
pub(crate) mod writer;

use crate::action::Action;
use crate::files::{Aim, Files};
use crate::platform::{self, dom};
use locale::{Tongue, text};
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlInputElement};
use yew::prelude::*;

/// An icon of the sprite in `index.html`.
pub(crate) fn icon(name: &str, size: u32) -> Html {
    coloured("", name, size)
}

/// An icon with a class.
pub(crate) fn coloured(class: &str, name: &str, size: u32) -> Html {
    let size = size.to_string();
    html! {
        <svg class={["ic ", class].concat()} width={size.clone()} height={size} aria-hidden="true">
            <use href={["#i-", name].concat()} />
        </svg>
    }
}

/// The shape of the machine with this hue.
pub(crate) const fn machine_shape(hue: u8) -> &'static str {
    match hue {
        1 => "m-hex",
        2 => "m-cir",
        3 => "m-sqr",
        4 => "m-tri",
        5 => "m-dia",
        _ => "m-pen",
    }
}

/// Colour and shape of a machine.
pub(crate) fn machine_icon(hue: u8, size: u32) -> Html {
    coloured(machine_class(hue), machine_shape(hue), size)
}

/// The class with a machine's colour.
pub(crate) const fn machine_class(hue: u8) -> &'static str {
    match hue {
        1 => "m1",
        2 => "m2",
        3 => "m3",
        4 => "m4",
        5 => "m5",
        _ => "m6",
    }
}

/// The class with a service's colour; grey for the hue 0, which no service has.
pub(crate) const fn service_class(hue: u8) -> &'static str {
    match hue {
        1 => "s1",
        2 => "s2",
        3 => "s3",
        4 => "s4",
        5 => "s5",
        6 => "s6",
        _ => "s0",
    }
}

/// Stands for what only a running lab can show.
pub(crate) fn to_come(tongue: Tongue) -> Html {
    html! { <p class="pop empty">{ text!(tongue => "page.simulator-coming") }</p> }
}

/// Looks at an element at first and whenever its size changes, while the component lives.
#[hook]
pub(crate) fn use_size(node: &NodeRef, look: impl FnMut(&Element) + 'static) {
    let node = node.clone();
    use_effect_with((), move |()| {
        let observer = node.cast::<Element>().map(|element| {
            let (measured, mut look) = (element.clone(), look);
            dom::on_resize(&element, move || look(&measured))
        });
        move || drop(observer)
    });
}

/// A callback that sends one action whenever it is called.
pub(crate) fn send<E: 'static>(dispatch: &Callback<Action>, action: Action) -> Callback<E> {
    let dispatch = dispatch.clone();
    Callback::from(move |_| dispatch.emit(action.clone()))
}

/// Sends the action that a form with one field leads to.
fn on_submit(
    dispatch: &Callback<Action>,
    action: impl Fn(String) -> Action + 'static,
) -> Callback<SubmitEvent> {
    dispatch.reform(move |event: SubmitEvent| {
        event.prevent_default();
        action(field(&event, "input"))
    })
}

/// The text in a field of the form that was submitted.
fn field(event: &SubmitEvent, selector: &str) -> String {
    let field = event.target_unchecked_into::<Element>().query_selector(selector).ok().flatten();
    let field = field.and_then(|field| field.dyn_into::<HtmlInputElement>().ok());
    field.map(|field| field.value()).unwrap_or_default()
}

/// Sends actions that are meant for the terminal of one machine, also when another one was open as
/// the page was drawn last.
fn send_to(dispatch: &Callback<Action>, machine: &AttrValue, active: bool) -> Callback<Action> {
    if active {
        return dispatch.clone();
    }
    let (dispatch, machine) = (dispatch.clone(), machine.to_string());
    Callback::from(move |action| {
        dispatch.emit(Action::Take(machine.clone()));
        dispatch.emit(action);
    })
}

/// A button that lets a person choose files of this device, or a folder.
fn chooser(
    class: &'static str,
    label: &str,
    folder: bool,
    aim: Aim,
    dispatch: &Callback<Action>,
) -> Html {
    let name = match aim {
        Aim::Any(_) => "any",
        Aim::Machine(_) => "machine",
        Aim::Class => "class",
        Aim::Course => "course",
        Aim::Rehearsal => "stack",
    };
    let onchange = dispatch.reform(move |event: Event| {
        let files = platform::drop::chosen(&event.target_unchecked_into());
        Action::Files(Files::Handed(aim.clone(), files))
    });
    html! {
        <label {class}>{ label }
            <input type="file" class="vh" multiple=true webkitdirectory={folder}
                data-open-file={name} {onchange} /></label>
    }
}

/// `true` and `false` for ARIA.
pub(crate) const fn yes(value: bool) -> &'static str {
    if value { "true" } else { "false" }
}

/// Simulated time as `00:04:12`.
pub(crate) fn clock(seconds: u64) -> String {
    let two = |n: u64| format!("{n:02}");
    [two(seconds / 3600), two(seconds / 60 % 60), two(seconds % 60)].join(":")
}

/// The click that draws a night on call.
fn draw_night(dispatch: &Callback<Action>) -> Callback<MouseEvent> {
    dispatch.reform(|_| Action::DrawNight(crate::platform::random()))
}
