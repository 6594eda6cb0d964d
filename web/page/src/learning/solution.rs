//! A step's solution: to read, to take to a prompt line by line, or to be shown.

use super::Action;
use crate::widgets::prose::{self, Context};
use crate::widgets::{icon, send, yes};
use locale::{say, text};
use wire::{LessonShown, SolutionState, Todo};
use yew::prelude::*;

/// The solution, and the button that types it.
pub(super) fn solution(
    context: &Context,
    lesson: &LessonShown,
    dispatch: &Callback<Action>,
) -> Html {
    let language = context.language;
    let act = send(dispatch, Action::ShowMe);
    let showing = lesson.showing;
    let remark = match lesson.solution_state {
        SolutionState::Whole => None,
        SolutionState::Rest => Some(text!(language => "page.solution-rest")),
        SolutionState::Fails => Some(text!(language => "page.solution-fails")),
    };
    html! {
        <div class="note" data-solution="">
            if let Some(remark) = remark { <p><b>{ remark }</b></p> }
            { for lesson.solution.iter().map(|part| todo(context, part)) }
            <button type="button" class="btn s" aria-pressed={yes(showing)} data-show-me=""
                disabled={lesson.solution_state == SolutionState::Fails && !showing}
                title={text!(language => "page.show-me-title")} onclick={act}>
                { icon(if showing { "pause" } else { "play" }, 14) }
                { if showing {
                    text!(language => "page.show-stop")
                } else {
                    text!(language => "page.show-me")
                } }</button>
        </div>
    }
}

pub(super) fn todo(context: &Context, part: &Todo) -> Html {
    let language = context.language;
    let say = |text: String| html! { <p>{ prose::sentence(&text) }</p> };
    match part {
        Todo::Command { machine, line } => prose::command(context, machine, line),
        Todo::Answer(text) => say(say!(language => "page.the-answer", answer = text)),
        Todo::Words(text) => say(say!(language => "page.in-a-terminal", words = text)),
        Todo::Revive(machine) => say(say!(language => "page.revive-on-map", machine)),
        Todo::Kill(task) => say(say!(language => "page.kill-on-map", task)),
        Todo::AddMachine => say(text!(language => "page.press-add").to_owned()),
        Todo::Interrupt => say(text!(language => "page.press-interrupt").to_owned()),
        Todo::Wait(seconds) => say(say!(language => "page.wait-seconds", count = seconds)),
    }
}
