//! Help below the lesson: the step's ticks, the one message that counts, the way on.

use super::checks::{Checks, awaits_guess};
use super::recovery::recovery;
use super::{Action, due, incident, result};
use crate::platform::dom::Part;
use crate::widgets::prose::{self, Context};
use crate::widgets::question::Question;
use crate::widgets::{icon, send, use_size};
use lesson::format::markdown::Block;
use lesson::{State, StepView};
use locale::{Language, say, text};
use support::Rc;
use wire::{DuePart, LessonShown};
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub(crate) context: Context,
    pub(crate) lesson: Option<Rc<LessonShown>>,
    /// The lab's clock.
    pub(crate) seconds: u64,
    /// The file editor, nano or vi is open.
    pub(crate) edits: bool,
    /// The student has asked for the step's text, which the editor otherwise keeps folded.
    pub(crate) is_asked_for: bool,
    pub(crate) can_explain: bool,
    pub(crate) is_small: bool,
    /// The progress in percent, while saved work is being replayed.
    pub(crate) replayed: Option<u32>,
    pub(crate) hang: Option<String>,
    pub(crate) undone: Option<String>,
    pub(crate) dispatch: Callback<Action>,
}

/// The foot of the lesson's column. A narrow screen shows it with each of its panes.
#[component]
pub(crate) fn Coach(props: &Props) -> Html {
    let (context, language) = (&props.context, props.context.language);
    let step = props.lesson.as_ref().and_then(|lesson| lesson.step());
    let (passed, open) = (step.filter(|step| step.passed), step.filter(|step| !step.passed));
    let view = props.lesson.as_ref().map(|lesson| &lesson.view);
    let coach = use_node_ref();
    use_size(&coach, |_| due::follow_in_instruction());
    // A message takes its room from the instruction.
    use_effect_with((props.lesson.clone(), props.edits, props.is_asked_for), |_| {
        due::follow_in_instruction();
    });
    if let Some(percent) = props.replayed {
        return html! {
            <section class="coach" aria-label={text!(language => "page.check")} ref={coach}>
                <p class="note" data-replaying="">
                    { text!(language => "page.playing") }{ format!(" {percent} %") }</p></section>
        };
    }
    html! {
        // It may scroll, which a keyboard can do only with the focus.
        <section class="coach" tabindex="0" aria-label={text!(language => "page.check")}
            ref={coach}>
            if let Some((step, lesson)) = open.zip(props.lesson.as_ref()) {
                { instruction(props, lesson, step) }
                <Checks key={lesson.page} {language} lesson={lesson.clone()}
                    dispatch={&props.dispatch} />
                { countdown(language, lesson, props.seconds, &props.dispatch) }
            }
            <div data-message="">
                { passed.zip(view).map(|(step, view)| {
                    result::step_result(context, step, view, props.can_explain)
                }) }
                if let Some(text) = message(props) { <div class="note w prose">{ text }</div> }
            </div>
            { props.lesson.as_ref().map(|lesson| recovery(context, lesson, &props.dispatch)) }
        </section>
    }
}

/// What the step asks for now. Only a phone shows it, where the lesson is in another tab.
fn instruction(props: &Props, lesson: &LessonShown, step: &StepView) -> Html {
    let context = &props.context;
    let snippet = step.body.iter().position(is_snippet).filter(|_| props.edits);
    let content = match props.edits {
        // The editor needs the text from the words that lead to the first snippet on.
        true => {
            let context = Context { held: awaits_guess(step), ..context.clone() };
            prose::blocks(&context, &step.body[snippet.unwrap_or(0).saturating_sub(1)..])
        }
        // Until its question is due, an incident's instruction is its story.
        false if incident::due_part(lesson) != lesson.due_part => {
            prose::blocks(context, &step.body)
        }
        false => lesson.instruction.iter().map(|it| prose::block(context, it, Some(0))).collect(),
    };
    let is_open = props.is_asked_for || !props.edits || snippet.is_some();
    html! {
        // The key forgets whether she has folded it by hand.
        <details class="instruction" open={is_open} data-snippet={snippet.map(|_| "")}
            key={format!("{} {}", lesson.page, props.is_asked_for)} lang={lesson.lang.clone()}>
            <summary>{ &step.heading }</summary>
            <div class="prose" tabindex="0">{ content }{ due_question(props, lesson, step) }</div>
        </details>
    }
}

fn due_question(props: &Props, lesson: &LessonShown, step: &StepView) -> Option<Html> {
    let DuePart::Question(place) = incident::due_part(lesson)? else { return None };
    let (ask, given) = step.asks.get(place)?;
    if ask.guess && props.is_small {
        return Some(html! {
            <Question key={ask.id.clone()} language={props.context.language} ask={ask.clone()}
                given={given.clone()} over=false wrong=false late={lesson.late_guess().is_some()}
                is_due=true onanswer={super::answers_to(ask, &props.dispatch)} />
        });
    }
    Some(html! {
        <p data-due="">{ prose::sentence(&ask.question) }{ " " }
            <button type="button" class="link"
                onclick={send(&props.dispatch, Action::Reveal(Part::Question(place)))}>
                { text!(props.context.language => "page.answer-in-lesson") }</button></p>
    })
}

fn is_snippet(block: &Block) -> bool {
    matches!(block, Block::Fence { info, .. } if info != "console" && info != "open")
}

fn message(props: &Props) -> Option<Html> {
    if let Some(line) = &props.undone {
        return Some(prose::sentence(&undone(props.context.language, line)));
    }
    let lesson = props.lesson.as_ref().filter(|it| !it.message.is_empty() && it.asked.is_none());
    let said = lesson.map(|lesson| prose::blocks(&props.context, &lesson.message));
    said.or_else(|| props.hang.as_ref().map(|why| prose::sentence(why)))
}

pub(super) fn undone(language: Language, command: &str) -> String {
    match command.lines().next() {
        Some(line) => say!(language => "page.undone-line", line),
        None => say!(language => "page.undone"),
    }
}

/// The wait that the open step needs. Several lines may only need time to pass, and one countdown
/// runs until the last of them.
pub(crate) fn countdown(
    language: Language,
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
            <small class="tn" data-seconds-left={left.clone()}>
                { say!(language => "page.seconds-left", seconds = left) }</small>
            <button type="button" class="btn s" data-skip-time=""
                onclick={send(dispatch, Action::Skip(at))}>
                { icon("next", 12) }{ text!(language => "page.skip-time") }</button>
        </div>
    }
}
