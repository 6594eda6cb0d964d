//! Help below the lesson: the step's ticks, the one message that counts, the way on.

use super::way_back::way_back;
use super::{Action, result};
use crate::widgets::prose::{self, Context};
use crate::widgets::{coloured, icon, send};
use lesson::format::markdown::Block;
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
    /// The editor of files is open.
    pub(crate) edits: bool,
    pub(crate) hang: Option<String>,
    pub(crate) undone: Option<String>,
    pub(crate) dispatch: Callback<Action>,
}

/// The foot of the lesson's column. A narrow screen shows it with each of its panes.
#[component]
pub(crate) fn Coach(props: &Props) -> Html {
    let (context, tongue) = (&props.context, props.context.tongue);
    let step = props.lesson.as_ref().and_then(|lesson| lesson.step());
    let (passed, open) = (step.filter(|step| step.passed), step.filter(|step| !step.passed));
    // A tick that is green from the start gives outcomes away.
    let shown = |check: &&CheckView| !check.guard || check.state == State::Broken;
    let view = props.lesson.as_ref().map(|lesson| &lesson.view);
    html! {
        // It may scroll, which a keyboard can do only with the focus.
        <aside class="coach" tabindex="0" aria-label={text!(tongue => "page.check")}>
            if let Some((step, lesson)) = open.zip(props.lesson.as_ref()) {
                { instruction(props, lesson, step) }
                <ul class="ticks">
                    { for step.checks.iter().filter(shown).map(|check| tick(props, step, check)) }
                    if let Some(id) = lesson.late_guess() { { without_guess(props, id) } }
                </ul>
                { countdown(tongue, lesson, props.seconds, &props.dispatch) }
            }
            <div role="status" data-message="">
                { passed.zip(view).map(|(step, view)| result::step_result(context, step, view)) }
                if let Some(text) = message(props) { <div class="note w prose">{ text }</div> }
            </div>
            { props.lesson.as_ref().map(|lesson| way_back(context, lesson, &props.dispatch)) }
        </aside>
    }
}

/// What the step asks for now. Only a phone shows it, where the lesson is in another tab.
fn instruction(props: &Props, lesson: &LessonShown, step: &StepView) -> Html {
    let blocks = if props.edits { about_file(&step.body) } else { &lesson.instruction };
    let held = awaits_guess(step);
    // Questions are no blocks of the text, and its last words may lead to one.
    let open = step.asks.iter().find(|(_, given)| given.is_none());
    let question = open.filter(|_| blocks.is_empty() || blocks.last() == step.body.last());
    html! {
        <details class="instruction" open=true key={step.id.clone()} lang={lesson.lang.clone()}>
            <summary>{ &step.heading }</summary>
            <div class="prose" tabindex="0">
                { prose::blocks(&Context { held, ..props.context.clone() }, blocks) }
                if let Some((ask, _)) = question {
                    <p>{ prose::sentence(&ask.question) }{ " " }
                        <i>{ text!(props.context.tongue => "page.answer-in-lesson") }</i></p>
                }
            </div>
        </details>
    }
}

/// The part of a step's text that an editor needs beside it: from the words that lead to its first
/// snippet on, or else all of it.
fn about_file(body: &[Block]) -> &[Block] {
    let is_snippet = |block: &Block| {
        let Block::Fence { info, .. } = block else { return false };
        info != "console" && info != "open"
    };
    &body[body.iter().position(is_snippet).unwrap_or(0).saturating_sub(1)..]
}

fn awaits_guess(step: &StepView) -> bool {
    step.asks.iter().any(|(ask, given)| ask.guess && given.is_none())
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
    // The list shows the order. Only a guess is worth a word, since a learner may overlook it and
    // do the rest, and the first line that waits says it for all.
    let is_first = step.checks.iter().find(|it| it.later).is_some_and(|it| it.line == check.line);
    let before = before.flatten().filter(|_| is_first && awaits_guess(step));
    html! {
        <li data-check-state={name}>
            { coloured(class, shape, 15) }
            <span>
                <span class="vh">{ said }</span>{ prose::sentence(&check.text) }
                if let Some(before) = before {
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

/// The wait that the open step needs. Several lines may only need time to pass, and one countdown
/// runs until the last of them.
pub(crate) fn countdown(
    tongue: Tongue,
    lesson: &LessonShown,
    seconds: u64,
    dispatch: &Callback<Action>,
) -> Html {
    let checks = lesson.step().filter(|step| !step.passed).map_or(&[][..], |step| &step.checks);
    let is_open = |line| checks.iter().any(|it| it.line == line && it.state != State::Met);
    let due = lesson.due.iter().filter(|(line, _)| is_open(*line)).map(|(_, at)| *at).max();
    let Some(at) = due else { return html! {} };
    let left = (at.0 / 1_000_000).saturating_sub(seconds).max(1).to_string();
    html! {
        <div class="due">
            <small class="tn" data-due={left.clone()}>
                { say!(tongue => "page.seconds-left", seconds = left) }</small>
            <button type="button" class="btn s" data-skip-time=""
                onclick={send(dispatch, Action::Skip(at))}>
                { icon("next", 12) }{ text!(tongue => "page.skip-time") }</button>
        </div>
    }
}
