//! The pieces that several features draw with. They send nothing but an [`Intent`].

mod dropdown;
pub(crate) mod prose;
pub(crate) mod question;
pub(crate) mod rehearse;
pub(crate) mod student;
pub(crate) mod text_editor;

pub(crate) use dropdown::Dropdown;

use crate::platform::dom;
use crate::shared::{Destination, DropTarget, Intent, Screen};
use js_sys::Array;
use lesson::Diagnostic;
use locale::{Language, text};
use wasm_bindgen::{JsCast, JsValue};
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

/// The class with a service's colour; grey for the hue 0.
pub(crate) const fn service_class(hue: u8) -> &'static str {
    match hue {
        1 => "s1",
        2 => "s2",
        3 => "s3",
        4 => "s4",
        5 => "s5",
        6 => "s6",
        7 => "s7",
        8 => "s8",
        _ => "s0",
    }
}

/// Stands for what only a running lab can show.
pub(crate) fn to_come(language: Language) -> Html {
    html! { <p class="pop empty">{ text!(language => "page.simulator-coming") }</p> }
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

/// A callback that sends one action at each click.
pub(crate) fn send<A: Clone + 'static>(dispatch: &Callback<A>, action: A) -> Callback<MouseEvent> {
    let dispatch = dispatch.clone();
    Callback::from(move |_| dispatch.emit(action.clone()))
}

/// Sends the action that a form with one field leads to.
pub(crate) fn on_submit<A: 'static>(
    dispatch: &Callback<A>,
    action: impl Fn(String) -> A + 'static,
) -> Callback<SubmitEvent> {
    dispatch.reform(move |event: SubmitEvent| {
        event.prevent_default();
        action(field(&event, "input"))
    })
}

/// The text in a field of the form that was submitted.
pub(crate) fn field(event: &SubmitEvent, selector: &str) -> String {
    let field = event.target_unchecked_into::<Element>().query_selector(selector).ok().flatten();
    let field = field.and_then(|field| field.dyn_into::<HtmlInputElement>().ok());
    field.map(|field| field.value()).unwrap_or_default()
}

/// A button that lets a person choose files of this device, or a folder.
pub(crate) fn chooser(
    class: &'static str,
    label: &str,
    folder: bool,
    target: DropTarget,
    dispatch: &Callback<Intent>,
) -> Html {
    let name = match target {
        DropTarget::Any(_) => "any",
        DropTarget::Machine(_) => "machine",
        DropTarget::Recorder(_) => "recorder",
        DropTarget::Class => "class",
        DropTarget::OwnLessons => "own-lessons",
        DropTarget::Decisions => "decisions",
        DropTarget::Course => "course",
        DropTarget::Rehearsal => "stack",
    };
    let onchange = dispatch.reform(move |event: Event| {
        let files = chosen(&event.target_unchecked_into());
        Intent::Read(target.clone(), files)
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

/// A link to the course's home that looks like a button.
pub(crate) fn to_home(language: Language) -> Html {
    html! {
        <a class="btn" href={Destination::Screen(Screen::Home).address()}>
            { text!(language => "page.home.all") }</a>
    }
}

pub(crate) fn to_certificate(language: Language, class: &'static str) -> Html {
    html! {
        <a {class} data-certificate="" href={Destination::Screen(Screen::Certificate).address()}>
            { text!(language => "page.my-certificate") }</a>
    }
}

/// A bar for so many lessons done. The words beside it say the same.
pub(crate) fn meter(done: usize, count: usize) -> Html {
    let style = format!("width:{}%", done * 100 / count.max(1));
    html! { <div class="meter" aria-hidden="true"><i {style}></i></div> }
}

/// The mark of a lesson that was finished without a hint or a solution.
pub(crate) fn unaided(language: Language) -> Html {
    html! { <span class="pill c-ok" data-unaided="">{ text!(language => "page.unaided") }</span> }
}

/// What Safari does to work that is not downloaded. `web/shelf.js` says where it holds, and the
/// style sheet shows it there.
pub(crate) fn seven_days(language: Language) -> Html {
    html! { <p class="note w seven-days">{ text!(language => "page.seven-days") }</p> }
}

/// The click that draws an incident on call of a level.
pub(crate) fn draw_incident(dispatch: &Callback<Intent>, level: u32) -> Callback<MouseEvent> {
    dispatch.reform(move |_| Intent::DrawIncident { level, random: crate::platform::random() })
}

/// The files that were chosen in a field.
fn chosen(field: &HtmlInputElement) -> Vec<JsValue> {
    let files = field.files().map(|files| Array::from(&files).to_vec());
    // The same file may be chosen again after it was edited.
    field.set_value("");
    files.unwrap_or_default()
}

/// Switches between a lesson and its source, which is a text or a recording.
pub(crate) fn text_or_lesson(
    language: Language,
    source: locale::Text,
    text: bool,
    dispatch: &Callback<Intent>,
) -> Html {
    let side = |open: bool, name: &'static str, label: &'static str| {
        html! {
            <button type="button" aria-pressed={yes(text == open)} data-write={name}
                onclick={send(dispatch, Intent::ShowDraft(open))}>{ label
                    }</button>
        }
    };
    html! {
        <div class="seg sm" role="group" aria-label={text!(language => "page.writing")}>
            { side(true, "text", source.of(language)) }
                { side(false, "lesson", text!(language => "page.as-lesson")) }
        </div>
    }
}

/// `file:line:column: code message`, then the help.
pub(crate) fn finding(d: &Diagnostic) -> Html {
    let place = format!("{}:{}:{}", d.file, d.place.line, d.place.column);
    html! {
        <li data-finding={place.clone()}>
            <code>{ place }</code>{ " " }<b>{ d.code }</b>{ " " }{ &d.message }
            if !d.help.is_empty() { <span class="c-2">{ " — " }{ &d.help }</span> }
        </li>
    }
}
