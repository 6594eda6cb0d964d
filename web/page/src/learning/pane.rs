//! The lesson: text, hints, questions.

use super::due::{self, Behind};
use super::{Action, diagnoses, free_lab, incident, preface, result, solution};
use crate::lessons::progress::Progress;
use crate::platform::article;
use crate::platform::dom::{self, Part};
use crate::widgets::question::Question;
use crate::widgets::{coloured, icon, prose, rehearse, send, text_or_lesson, use_size, yes};
use lesson::StepView;
use lesson::format::markdown::plain_blocks;
use locale::{say, text};
use prose::Context;
use rehearsal::diagnosis::Diagnosis;
use support::Rc;
use wire::{DuePart, LessonShown};
use yew::prelude::*;

/// A preamble of more letters pushes the first command out of a laptop's screen.
const PREAMBLE: usize = 360;

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub(crate) context: Context,
    pub(crate) lesson: Option<Rc<LessonShown>>,
    pub(crate) solved: Vec<String>,
    pub(crate) second_guesses: Vec<(String, String)>,
    pub(crate) progress: Rc<Progress>,
    /// The name of the text or the recording that a teacher is working on, one click away.
    pub(crate) source: Option<locale::Text>,
    pub(crate) forming: Option<free_lab::Forming>,
    pub(crate) stacks: Rc<Vec<wire::rehearsing::DeployedStack>>,
    pub(crate) diagnoses: Rc<Vec<Diagnosis>>,
    /// The column of a free lab is folded away.
    pub(crate) folded: bool,
    pub(crate) student: lesson::work::Student,
    pub(crate) dispatch: Callback<Action>,
}

/// Follows the due part when it changes, and when the pane's size does. The callback is for the
/// learner's own scrolling.
#[hook]
fn use_due(pane: &NodeRef, lesson: Option<&LessonShown>) -> (Option<Behind>, Callback<Event>) {
    let behind = use_state_eq(|| None);
    let [on_resize, on_change, on_scroll] = [(); 3].map(|()| behind.setter());
    use_size(pane, move |_| {
        // A keyboard that rises must leave its field in sight.
        if dom::find(".lesson :focus:read-write").is_none() {
            due::follow();
        }
        on_resize.set(due::behind());
    });
    use_effect_with(
        lesson.map(|it| (it.file.clone(), it.page, incident::due_part(it))),
        move |_| {
            due::follow();
            on_change.set(due::behind());
        },
    );
    (*behind, Callback::from(move |_| on_scroll.set(due::behind())))
}

/// The pane.
#[component]
pub(crate) fn LessonPane(props: &Props) -> Html {
    let language = props.context.language;
    let pane = use_node_ref();
    let (behind, onscroll) = use_due(&pane, props.lesson.as_deref());
    let Some(lesson) = &props.lesson else { return free(props, pane) };
    let pointer = (behind == Some(Behind::Words)).then(|| due::pointer(lesson)).flatten();
    let view = &lesson.view;
    let count = view.steps.len();
    let shown = (lesson.page + 1).min(count);
    let of = say!(language => "page.step-of", step = shown, steps = count);
    let is_long = plain_blocks(&view.intro).len() > PREAMBLE;
    html! {
        <section class="lesson" aria-label={text!(language => "page.lesson")} ref={pane}
            data-pane="lesson" data-showing={yes(lesson.showing)}
            data-incident={(view.is_mystery && lesson.step().is_some()).then_some("")}
            data-lesson={lesson.file.clone()} data-current-step={view.current.to_string()}>
            <div class="ph">
                <h2>{ text!(language => "page.lesson") }</h2>
                { either(props) }
                if count > 0 { <span class="c-3 tn small">{ of }</span> }
                <span class="prog" aria-hidden="true">
                    { for (0..count).map(|k| progress(k, view.current)) }
                </span>
            </div>
            { pointer.unwrap_or_default() }
            <div class="body" tabindex="0" role="region" aria-label={view.title.clone()} {onscroll}
                lang={lesson.lang.clone()}>
                <div class={if lesson.page == 0 { "lz" } else { "lz begun" }}>
                    <h1>{ &view.title }</h1>
                    <p class="meta">
                        if view.minutes > 0 {
                            <span>{ say!(language => "page.minutes", count = view.minutes) }</span>
                        }
                    </p>
                    if lesson.page == 0 {
                        { preface::before(language, &props.progress, &lesson.file) }
                        if lesson.file == course::ENTRANCE {
                            <div class="c-2 small" data-doors={text!(language => "page.routes")}>
                                { for preface::other_routes(props) }</div>
                        }
                    }
                    if !view.intro.is_empty() && lesson.page == 0 {
                        <div class="prose">{ prose::blocks(&props.context, &view.intro) }</div>
                    }
                </div>
                if let Some(step) = lesson.step().filter(|_| lesson.page == 0 && is_long) {
                    // It stays at the pane's foot while the preamble pushes the step out of sight.
                    <button type="button" class="begin" data-begin=""
                        data-due={(behind == Some(Behind::Preamble)).then_some("")}
                        onclick={send(&props.dispatch, Action::Reveal(Part::Step))}>
                        { icon("down", 12) }{ say!(language => "page.begin", step = step.heading) }
                    </button>
                }
                { passed(props, lesson) }
                if let Some(step) = lesson.step() {
                    { current(props, lesson, step) }
                } else if count > 0 {
                    { super::ending::ending(props, lesson) }
                } else if let Some(text) = article::text(&lesson.file) {
                    { Html::VRef(text) }
                }
                { for view.steps.iter().skip(lesson.page + 1).map(|step| {
                    later(props, step, view.is_exam)
                }) }
                if lesson.page == 0 {
                    <p class="lz c-2 small private">{ text!(language => "page.simulated") }</p>
                }
            </div>
        </section>
    }
}

fn either(props: &Props) -> Html {
    let Some(source) = props.source else { return html! {} };
    text_or_lesson(props.context.language, source, false, &props.context.dispatch)
}

fn free(props: &Props, pane: NodeRef) -> Html {
    let language = props.context.language;
    html! {
        <section class="lesson" aria-label={text!(language => "page.lesson")} ref={pane}
            data-pane="lesson">
            <div class="ph"><h2>{ text!(language => "page.lesson") }</h2>{ either(props) }
                <button type="button" class="btn q s i wide folds" data-fold-lesson=""
                    aria-expanded={yes(!props.folded)}
                    aria-label={text!(language => "page.ideas")}
                    title={text!(language => "page.ideas")}
                    onclick={send(
                        &props.dispatch, Action::Fold(!props.folded))}>
                    { icon("back", 14) }</button>
            </div>
            <div class="body" tabindex="0" role="region"
                aria-label={text!(language => "page.free-lab")}>
                <div class="lz">
                    <h1>{ text!(language => "page.free-lab") }</h1>
                    if !props.diagnoses.is_empty() {
                        { diagnoses::list(&props.context, &props.diagnoses) }
                    } else if props.stacks.is_empty() {
                        { free_lab::suggestions(&props.context, props.forming.as_ref()) }
                    }
                    { rehearse::offers(&props.context, &props.stacks) }
                </div>
                <p class="lz c-2 small">{ text!(language => "page.simulated") }</p>
            </div>
        </section>
    }
}

fn progress(k: usize, current: usize) -> Html {
    let class = match k.cmp(&current) {
        std::cmp::Ordering::Less => "done",
        std::cmp::Ordering::Equal => "now",
        std::cmp::Ordering::Greater => "",
    };
    html! { <i class={class}></i> }
}

/// The steps behind: one line, and what each was opens inside.
fn passed(props: &Props, lesson: &LessonShown) -> Html {
    let language = props.context.language;
    let done = lesson.view.steps.get(..lesson.page).unwrap_or_default();
    if done.is_empty() {
        return html! {};
    }
    let title = match lesson.view.is_exam {
        true => say!(language => "page.exam.behind", count = done.len()),
        false => say!(language => "page.steps-done", count = done.len()),
    };
    html! {
        // The key closes it at each turn of the page, so the new title is in view.
        <details class="step" key={done.len()} data-steps-done={done.len().to_string()}>
            <summary>
                { coloured("c-ok", "c-done", 15) }<h2>{ title }</h2>
            </summary>
            { for done.iter().map(|step| html! {
                <div class="old" data-step={step.id.clone()} data-step-state="passed">
                    <h3 tabindex="-1">{ &step.heading }
                        if step.skipped { { " " }<span class="pill">
                            { text!(language => "page.exam.skipped") }</span> }</h3>
                    <div class="prose">{ prose::blocks(&props.context, &step.body) }</div>
                    { result::learnt(&props.context, step) }
                </div>
            }) }
        </details>
    }
}

/// A later step's text would describe a lab that is not there yet. Only an exam, whose steps can be
/// skipped, lets the student read ahead.
fn later(props: &Props, step: &StepView, is_exam: bool) -> Html {
    if !is_exam {
        return html! {
            <div class="step" key={step.id.clone()} data-step={step.id.clone()}
                data-step-state="later">
                <div class="ahead">{ coloured("c-3", "dash", 15) }<h2>{ &step.heading }</h2></div>
            </div>
        };
    }
    html! {
        <details class="step" key={step.id.clone()} data-step={step.id.clone()}
            data-step-state="later">
            <summary>{ coloured("c-3", "dash", 15) }<h2>{ &step.heading }</h2></summary>
            <div class="old"><div class="prose">{ prose::blocks(&props.context, &step.body)
                }</div></div>
        </details>
    }
}

fn current(props: &Props, lesson: &LessonShown, step: &StepView) -> Html {
    html! {
        <section class="step now" aria-current="step" key={step.id.clone()}
            data-step={step.id.clone()}
            data-step-state={if step.passed { "passed" } else { "current" }}><div class="in">
            <h2 class="t" tabindex="-1">{ &step.heading }</h2>
            { told(props, lesson, step) }
            if !step.passed { { help(props, lesson, step) } }
        </div></section>
    }
}

/// The hints that were given, the solution, and the buttons below the step.
fn help(props: &Props, lesson: &LessonShown, step: &StepView) -> Html {
    let (context, language) = (&props.context, props.context.language);
    let solved = props.solved.contains(&step.id);
    let act = |action: Action| send(&props.dispatch, action);
    html! {
        <>
            <div>{ for step.hints.iter().map(|hint| html! {
                <div class="note prose" data-hint="">{ prose::blocks(context, hint) }</div>
            }) }</div>
            if solved && !lesson.solution.is_empty() {
                { solution::solution(context, lesson, &props.dispatch) }
            }
            <div class="acts">
                if !lesson.solution.is_empty() {
                    <button type="button" class="btn s q" aria-pressed={yes(solved)}
                        data-solution-button=""
                        onclick={act(Action::Solution(step.id.clone()))}>
                            { text!(language => "page.solution") }</button>
                }
                if lesson.view.is_exam {
                    <button type="button" class="btn s" data-skip-step=""
                        onclick={act(Action::SkipStep)}>
                        { text!(language => "page.exam.skip") }</button>
                }
                <button type="button" class="btn s q" data-step-start=""
                    onclick={act(Action::StepStart)}>{ icon("start", 14) }
                        { text!(language => "page.back-to-step")
                        }</button>
            </div>
            if lesson.student.is_some() || lesson.deadline.is_some() {
                <p class="acts c-2 small">
                    { lesson.student.as_ref().map(|name| say!(language => "page.exam.of", name)) }
                    { " " }
                    { lesson.deadline.as_ref().map(|time|
                        say!(language => "page.exam.until", time)) }
                </p>
            }
        </>
    }
}

/// The text of a step, with each question where its author wrote it. The commands below a guess
/// wait for it.
fn told(props: &Props, lesson: &LessonShown, step: &StepView) -> Html {
    let text = |context: &Context, from: usize, to: usize| {
        let mut blocks = Vec::new();
        for (at, block) in step.body.iter().enumerate().take(to).skip(from) {
            let due = match lesson.due_part {
                Some(DuePart::Command { block, place }) if block == at => Some(place),
                Some(DuePart::Command { .. } | DuePart::Question(_)) | None => None,
            };
            blocks.push(prose::block(context, block, due));
        }
        html! { if !blocks.is_empty() { <div class="prose">{ for blocks }</div> } }
    };
    let mut context = props.context.clone();
    let mut at = 0;
    let mut parts = Vec::new();
    for (place, (ask, given)) in step.asks.iter().enumerate() {
        let to = ask.after.clamp(at, step.body.len().max(at));
        parts.push(text(&context, at, to));
        parts.push(html! {
            <Question key={ask.id.clone()} language={props.context.language} ask={ask.clone()}
                given={given.clone()} over={step.passed} wrong={step.wrong.contains(&ask.id)}
                late={lesson.late_guess().is_some()}
                is_due={incident::due_part(lesson) == Some(DuePart::Question(place))}
                is_withheld={incident::withholds_choices(lesson, place)}
                remark={(lesson.asked.as_ref() == Some(&ask.id))
                    .then(|| prose::blocks(&props.context, &lesson.message))}
                onanswer={super::answers_to(ask, &props.dispatch)} />
        });
        context.held |= ask.guess && given.is_none() && !step.passed;
        at = to;
    }
    html! { <>{ for parts }{ text(&context, at, step.body.len()) }</> }
}
