//! The open step's list of checks, with the button for a hint.

use super::Action;
use crate::platform::dom::Part;
use crate::widgets::{coloured, icon, prose, send, use_size};
use lesson::{CheckView, State, StepView};
use locale::{Language, say, text};
use support::Rc;
use web_sys::Element;
use wire::LessonShown;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub(super) language: Language,
    pub(super) lesson: Rc<LessonShown>,
    pub(super) dispatch: Callback<Action>,
}

#[component]
pub(super) fn Checks(props: &Props) -> Html {
    let list = use_node_ref();
    use_size(&list, show_open_line);
    let states =
        props.lesson.step().map(|step| Vec::from_iter(step.listed().map(|line| line.state)));
    use_effect_with((list.clone(), states), |(list, _)| {
        list.cast().iter().for_each(show_open_line)
    });
    let Some(step) = props.lesson.step() else { return html! {} };
    html! {
        <div class="ticks">
            <ul ref={list} tabindex="0" aria-label={text!(props.language => "page.check")}>
                { for step.listed().map(|check| tick(props, step, check)) }
                if let Some(id) = props.lesson.late_guess() { { without_guess(props, id) } }
            </ul>
            if step.hint_count > 0 { { hint_button(props, step) } }
        </div>
    }
}

/// A list that is short of room must not show only its met lines.
fn show_open_line(list: &Element) {
    let wanted = ["[data-without-guess]", "li:not([data-check-state=met])"];
    let Some(line) = wanted.iter().find_map(|css| list.query_selector(css).ok()?) else { return };
    let below = line.get_bounding_client_rect().bottom() - list.get_bounding_client_rect().bottom();
    list.scroll_by_with_x_and_y(0.0, below);
}

pub(super) fn awaits_guess(step: &StepView) -> bool {
    step.asks.iter().any(|(ask, given)| ask.guess && given.is_none())
}

/// After the last hint the button stays, and leads to those that were given.
fn hint_button(props: &Props, step: &StepView) -> Html {
    let number = step.hints.len() + 1;
    let has_more = number <= step.hint_count as usize;
    let (label, action) = match has_more {
        true => (say!(props.language => "page.hint", number), Action::Hint),
        false => (say!(props.language => "page.hints"), Action::Reveal(Part::Hint)),
    };
    html! {
        <button type="button" class="btn s" data-hint-button={has_more.then_some("")}
            onclick={send(&props.dispatch, action)}>{ icon("hint", 14) }{ label }</button>
    }
}

fn without_guess(props: &Props, id: &str) -> Html {
    let pass = Action::Answer { id: id.to_owned(), value: String::new() };
    html! {
        <li><button type="button" class="btn s" data-without-guess=""
            onclick={send(&props.dispatch, pass)}>
            { text!(props.language => "page.without-guess") }</button></li>
    }
}

pub(super) fn is_due(lesson: &LessonShown, line: usize) -> bool {
    lesson.due.iter().any(|(place, _)| *place == line)
}

/// Name, icon class, icon and spoken word of a state.
fn sign(language: Language, state: State) -> [&'static str; 4] {
    match state {
        State::Met => ["met", "c-ok", "ok", text!(language => "page.met")],
        State::Waiting => ["waiting", "c-warn", "clock", text!(language => "page.part")],
        State::Pending => ["pending", "c-3", "dash", text!(language => "page.waiting")],
        State::Broken => ["broken", "c-err", "err", text!(language => "page.broken")],
    }
}

/// The first line that waits says for all what they wait for. The order says enough while nothing
/// is met, but a student may overlook a guess and do the rest.
fn awaited<'s>(step: &'s StepView, check: &CheckView) -> Option<&'s CheckView> {
    let first = step.listed().find(|other| other.later)?;
    let has_begun = step.listed().any(|other| other.state == State::Met);
    if first.line != check.line || !has_begun && !awaits_guess(step) {
        return None;
    }
    let mut open = step.checks.iter().filter(|other| other.is_listed && other.state != State::Met);
    let above = open.clone().rfind(|other| other.line < check.line);
    above.or_else(|| open.find(|other| !other.later))
}

fn tick(props: &Props, step: &StepView, check: &CheckView) -> Html {
    let language = props.language;
    // The clock promises that waiting is enough.
    let state = match check.state {
        State::Pending | State::Waiting if is_due(&props.lesson, check.line) => State::Waiting,
        State::Pending | State::Waiting => State::Pending,
        State::Met | State::Broken => check.state,
    };
    let [name, class, shape, said] = match state {
        // It may hold already, and must not look like a line that fails.
        State::Pending if check.later => ["later", "c-3", "more", text!(language => "page.later")],
        State::Pending | State::Waiting | State::Met | State::Broken => sign(language, state),
    };
    let after =
        awaited(step, check).map(|first| say!(language => "page.after-line", line = first.text));
    html! {
        <li data-check-state={name}>
            { coloured(class, shape, 15) }
            <span>
                <span class="vh">{ said }</span>{ prose::sentence(&check.text) }
                if let Some(after) = after { <small>{ prose::sentence(&after) }</small> }
                if check.aim && state == State::Broken {
                    <small>{ text!(language => "page.aim-only") }</small>
                }
            </span>
        </li>
    }
}
