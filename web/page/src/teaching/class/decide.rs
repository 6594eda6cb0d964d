//! The controls with which a teacher decides one grade.

use super::button;
use super::tags::{folded, tag, text};
use crate::teaching::Action;
use crate::teaching::open_class::Grade;
use crate::widgets::field;
use grading::{Cell, Report, Row, Ruling};
use locale::{Language, text};
use yew::prelude::*;

fn rule(
    name: &'static str,
    label: &str,
    cell: &Cell,
    ruling: Ruling,
    dispatch: &Callback<Action>,
) -> Html {
    button(name, label, Action::Grade(Grade::Decide(cell.decide(ruling))), dispatch)
}

/// The decision in force with its undoing, and the form for a typed grade.
pub(super) fn of_grade(
    language: Language,
    report: &Report,
    cell: &Cell,
    dispatch: &Callback<Action>,
) -> Html {
    let decision = report.shown(cell).and_then(|row| row.decision.as_ref());
    let mut line = Vec::from_iter(decision.map(|it| text("span", &format!("✎ {}", it.sentence))));
    if cell.ruling != Ruling::Automatic {
        let label = text!(language => "files.decide.undo");
        line.push(rule("undo", label, cell, Ruling::Automatic, dispatch));
    }
    let form = html! { <TypedGrade {language} cell={cell.clone()} {dispatch} /> };
    let form = folded("type", text!(language => "files.decide.type"), vec![form]);
    tag("div", &[], vec![tag("div", &[("class", "acts")], line), form])
}

pub(super) fn of_attempt(
    language: Language,
    cell: &Cell,
    row: &Row,
    dispatch: &Callback<Action>,
) -> Html {
    let mut buttons = Vec::new();
    if !row.counts {
        let (label, ruling) =
            (text!(language => "files.decide.choose"), Ruling::Chosen(row.attempt.clone()));
        buttons.push(rule("choose", label, cell, ruling, dispatch));
    }
    if !row.is_left_out {
        let (label, ruling) =
            (text!(language => "files.decide.leave-out"), cell.ruling.leaving_out(&row.attempt));
        buttons.push(rule("leave-out", label, cell, ruling, dispatch));
    }
    tag("div", &[("class", "acts")], buttons)
}

#[derive(Properties, PartialEq)]
struct Props {
    language: Language,
    cell: Cell,
    dispatch: Callback<Action>,
}

#[component]
fn TypedGrade(Props { language, cell, dispatch }: &Props) -> Html {
    let (language, cell, dispatch) = (*language, cell.clone(), dispatch.clone());
    let error = use_state(String::new);
    let set_error = error.setter();
    let onsubmit = move |event: SubmitEvent| {
        event.prevent_default();
        match Ruling::typed(&field(&event, "[name=mark]"), &field(&event, "[name=reason]")) {
            Ok(ruling) => {
                set_error.set(String::new());
                dispatch.emit(Action::Grade(Grade::Decide(cell.decide(ruling))));
            }
            Err(why) => set_error.set(why),
        }
    };
    html! {
        <form class="acts" {onsubmit}>
            <label class="field"><span>{ text!(language => "files.decide.mark") }</span>
                <input name="mark" inputmode="decimal" size="4" autocomplete="off" /></label>
            <label class="field grow"><span>{ text!(language => "files.decide.reason") }</span>
                <input name="reason" maxlength="300" autocomplete="off" /></label>
            <button class="btn" data-class="type">
                { text!(language => "files.decide.save") }</button>
            <span class="c-err" role="alert">{ &*error }</span>
        </form>
    }
}
