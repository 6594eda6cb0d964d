//! The borders between the panes. A pointer drags them, and a double click puts them back. The
//! arrow keys and the buttons of a menu move them in steps.

use crate::platform::dom;
use crate::state::{Action, Border, Panes};
use crate::widgets::send;
use locale::{Language, say, text};
use web_sys::Element;
use yew::prelude::*;

/// How far one step moves a border, CSS pixels.
const STEP: i32 = 24;

impl Border {
    fn label(self, language: Language) -> &'static str {
        match self {
            Self::Lesson => text!(language => "page.resize-lesson"),
            Self::Terminals => text!(language => "page.resize-terminals"),
        }
    }

    /// Moves the border to a point of the window.
    fn to(self, x: i32, y: i32) -> Action {
        let height = gloo::utils::document_element().client_height();
        let size = if self == Self::Lesson { x } else { height - y };
        Action::Border(self, size.max(1).unsigned_abs())
    }

    /// Moves it by so many steps to the right or upwards.
    fn by(self, steps: i32) -> Option<Action> {
        let css = if self == Self::Lesson { ".split.v" } else { ".split.h" };
        let border = dom::find(css)?.get_bounding_client_rect();
        let middle = |from: f64, size: f64| (from + size / 2.0) as i32;
        let (x, y) = (middle(border.left(), border.width()), middle(border.top(), border.height()));
        Some(self.to(x + steps * STEP, y - steps * STEP))
    }
}

/// Both borders.
pub(crate) fn splits(language: Language, panes: Panes, dispatch: &Callback<Action>) -> Html {
    html! {
        <section class="splits" aria-label={text!(language => "page.sizes")}>
            { split(language, Border::Lesson, panes.lesson, dispatch) }
            { split(language, Border::Terminals, panes.terminals, dispatch) }
        </section>
    }
}

/// A menu's row that moves a border, for those who cannot drag it (WCAG 2.5.7 and 2.5.8).
pub(crate) fn steppers(language: Language, border: Border, dispatch: &Callback<Action>) -> Html {
    let size = border.label(language);
    let button = |sign: &'static str, label: String, steps: i32| {
        html! {
            <button type="button" class="btn" aria-label={label}
                onclick={send_some(dispatch, move |_: MouseEvent| border.by(steps))}>
                { sign }
            </button>
        }
    };
    html! {
        <div class="item wide" data-resize=""><span class="grow">{ size }</span>
            { button("−", say!(language => "page.resize-less", size), -2) }
            { button("+", say!(language => "page.resize-more", size), 2) }</div>
    }
}

fn split(language: Language, border: Border, size: u32, dispatch: &Callback<Action>) -> Html {
    let (class, orientation, keys) = match border {
        Border::Lesson => ("split v", "vertical", ["ArrowLeft", "ArrowRight"]),
        Border::Terminals => ("split h", "horizontal", ["ArrowDown", "ArrowUp"]),
    };
    let hold = Callback::from(|event: PointerEvent| {
        let border: Element = event.target_unchecked_into();
        // Without it the border is lost when the pointer is faster; nothing worse happens.
        let _ = border.set_pointer_capture(event.pointer_id());
    });
    let drag = send_some(dispatch, move |event: PointerEvent| {
        (event.buttons() == 1).then(|| border.to(event.client_x(), event.client_y()))
    });
    let press = send_some(dispatch, move |event: KeyboardEvent| {
        let grows = keys.iter().position(|key| *key == event.key())? == 1;
        event.prevent_default();
        border.by(if grows { 1 } else { -1 })
    });
    let label = border.label(language);
    html! {
        <div {class} role="separator" tabindex="0" aria-label={label} title={label}
            aria-orientation={orientation} aria-valuenow={size.to_string()}
            onpointerdown={hold} onpointermove={drag}
            onpointerup={dispatch.reform(|_| Action::Type)}
            onkeydown={press} ondblclick={send(dispatch, Action::Border(border, 0))}></div>
    }
}

/// Sends the action that an event leads to, if any.
fn send_some<E: 'static>(
    dispatch: &Callback<Action>,
    action: impl Fn(E) -> Option<Action> + 'static,
) -> Callback<E> {
    let dispatch = dispatch.clone();
    Callback::from(move |event| action(event).into_iter().for_each(|it| dispatch.emit(it)))
}
