//! Help beside the terminal: the step's ticks, the one message that counts, the way on.

use super::{Action, result};
use crate::widgets::prose::{self, Context};
use crate::widgets::{coloured, icon, send};
use api::Timestamp;
use lesson::{CheckView, State, StepView};
use locale::{Tongue, say, text};
use share::Rc;
use wire::LessonShown;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub(crate) context: Context,
    pub(crate) lesson: Option<Rc<LessonShown>>,
    /// The lab's clock.
    pub(crate) seconds: u64,
    pub(crate) hang: Option<String>,
    pub(crate) undone: Option<String>,
    pub(crate) dispatch: Callback<Action>,
}

/// The strip above the terminals. A narrow screen shows it below the lesson and the map too.
#[component]
pub(crate) fn Coach(props: &Props) -> Html {
    let (context, tongue) = (&props.context, props.context.tongue);
    let step = props.lesson.as_ref().and_then(|lesson| lesson.step());
    let (passed, open) = (step.filter(|step| step.passed), step.filter(|step| !step.passed));
    // A tick that is green from the start gives outcomes away.
    let shown = |check: &&CheckView| !check.guard || check.state == State::Broken;
    // Several lines may only need time to pass. One countdown runs until the last of them.
    let is_open = |line| {
        open.is_some_and(|it| it.checks.iter().any(|c| c.line == line && c.state != State::Met))
    };
    let due = props.lesson.iter().flat_map(|lesson| &lesson.due).filter(|(line, _)| is_open(*line));
    let due = due.map(|(_, at)| *at).max();
    let view = props.lesson.as_ref().map(|lesson| &lesson.view);
    html! {
        <div class={if passed.is_some() { "coach passed" } else { "coach" }}>
            if let Some((step, lesson)) = open.zip(props.lesson.as_ref()) {
                { instruction(context, lesson, step) }
                <ul class="ticks" aria-label={text!(tongue => "page.check")}>
                    { for step.checks.iter().filter(shown).map(|check| tick(props, step, check)) }
                    { for due.map(|at| countdown(props, at)) }
                    if let Some(id) = lesson.late_guess() { { without_guess(props, id) } }
                </ul>
            }
            <div role="status" data-message="">
                { passed.zip(view).map(|(step, view)| result::step_result(context, step, view)) }
                if let Some(text) = message(props) { <div class="note w prose">{ text }</div> }
            </div>
        </div>
    }
}

/// What the step asks for now. Only a phone shows it, where the lesson is in another tab.
fn instruction(context: &Context, lesson: &LessonShown, step: &StepView) -> Html {
    let held = step.asks.iter().any(|(ask, given)| ask.guess && given.is_none());
    html! {
        <details class="instruction" open=true key={step.id.clone()} lang={lesson.lang.clone()}>
            <summary>{ &step.heading }</summary>
            <div class="prose" tabindex="0">
                { prose::blocks(&Context { held, ..context.clone() }, &lesson.instruction) }</div>
        </details>
    }
}

fn without_guess(props: &Props, id: &str) -> Html {
    let pass = Action::Answer { id: id.to_owned(), value: String::new() };
    html! {
        <li class="on"><button type="button" class="btn s" data-without-guess=""
            onclick={send(&props.dispatch, pass)}>
            { text!(props.context.tongue => "page.without-guess") }</button></li>
    }
}

fn message(props: &Props) -> Option<Html> {
    let tongue = props.context.tongue;
    if let Some(line) = &props.undone {
        let line = line.lines().next();
        return Some(prose::sentence(&line.map_or(
            text!(tongue => "page.undone").into(),
            |l| say!(tongue => "page.undone-line", line = l),
        )));
    }
    let lesson = props.lesson.as_ref().filter(|it| !it.message.is_empty() && it.asked.is_none());
    let said = lesson.map(|lesson| prose::blocks(&props.context, &lesson.message));
    said.or_else(|| props.hang.as_ref().map(|why| prose::sentence(why)))
}

/// Name, icon class, icon and spoken word of a state.
fn sign(tongue: Tongue, state: State) -> [&'static str; 4] {
    match state {
        State::Met => ["met", "c-ok", "c-done", text!(tongue => "page.met")],
        State::Waiting => ["waiting", "c-warn", "c-part", text!(tongue => "page.part")],
        State::Pending => ["pending", "c-3", "c-todo", text!(tongue => "page.waiting")],
        State::Broken => ["broken", "c-err", "err", text!(tongue => "page.broken")],
    }
}

fn tick(props: &Props, step: &StepView, check: &CheckView) -> Html {
    let tongue = props.context.tongue;
    let is_due = props.lesson.iter().flat_map(|it| &it.due).any(|(line, _)| *line == check.line);
    // The half circle promises that waiting is enough.
    let state = match check.state {
        State::Pending | State::Waiting if is_due => State::Waiting,
        State::Pending | State::Waiting => State::Pending,
        State::Met | State::Broken => check.state,
    };
    let [name, class, shape, said] = sign(tongue, state);
    let mut open = step.checks.iter().filter(|other| other.state != State::Met);
    let before = check.later.then(|| {
        let above = open.clone().rfind(|other| other.line < check.line);
        above.or_else(|| open.find(|other| !other.later))
    });
    html! {
        <li data-check-state={name}>
            { coloured(class, shape, 15) }
            <span>
                <span class="vh">{ said }</span>{ prose::sentence(&check.text) }
                if let Some(before) = before.flatten() {
                    <small>{ prose::sentence(&say!(tongue => "page.after-line", line =
                        before.text)) }</small>
                }
                if check.aim && state == State::Broken {
                    <small>{ text!(tongue => "page.aim-only") }</small>
                }
            </span>
        </li>
    }
}

fn countdown(props: &Props, at: Timestamp) -> Html {
    let tongue = props.context.tongue;
    let left = (at.0 / 1_000_000).saturating_sub(props.seconds).max(1).to_string();
    html! {
        <li class="on">
            <small class="tn" data-due={left.clone()}>
                { say!(tongue => "page.seconds-left", seconds = left) }</small>
            <button type="button" class="btn s" data-skip-time=""
                onclick={send(&props.dispatch, Action::Skip(at))}>
                { icon("next", 12) }{ text!(tongue => "page.skip-time") }</button>
        </li>
    }
}
