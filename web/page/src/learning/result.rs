//! The end of a step: each guess beside its outcome, the sentence that stays, "Continuar".

use crate::shared::{Intent, joined};
use crate::widgets::prose::{Context, sentence};
use crate::widgets::{coloured, icon, send};
use lesson::format::markdown::Block;
use lesson::format::open::Opened;
use lesson::{CheckView, Comparison, LessonView, State, StepView};
use locale::{Language, say, text};
use terminal::Browse;
use yew::prelude::*;

/// The result of a step that the learner has not left yet.
pub(super) fn step_result(
    context: &Context,
    step: &StepView,
    lesson: &LessonView,
    can_explain: bool,
) -> Html {
    let language = context.language;
    // After an incident, the browser shows the mended site beside the account of what happened.
    let saved = site(step).filter(|_| lesson.is_mystery && !lesson.is_exam);
    let dispatch = context.dispatch.clone();
    let go_on = Callback::from(move |_| {
        saved.iter().for_each(|site| dispatch.emit(Intent::Browse(Browse::Open(site.clone()))));
        dispatch.emit(Intent::TurnPage);
    });
    let said = verdict(language, step, lesson);
    html! {
        <div class="result">
            <p class="pair">{ coloured("c-ok", "c-done", 16) }<b>{ said }</b></p>
            { learnt(context, step) }
            <div class="next-steps">
                if can_explain {
                    <button type="button" class="btn" data-explain-step="" aria-haspopup="dialog"
                        onclick={send(&context.dispatch, Intent::Explain)}>
                        { icon("play", 10) }{ text!(language => "page.explain") }</button>
                }
                <button type="button" class="btn p" data-continue="" onclick={go_on}>
                    { text!(language => "page.go-on") }</button>
            </div>
        </div>
    }
}

/// The students' edition of an exam does not know whether an answer is right.
fn verdict(language: Language, step: &StepView, lesson: &LessonView) -> &'static str {
    match lesson.is_exam {
        _ if step.skipped => text!(language => "page.exam.skipped"),
        true if !step.asks.is_empty() => text!(language => "page.exam.answered"),
        true | false => text!(language => "page.step-passed"),
    }
}

fn aim(language: Language, line: &CheckView) -> &'static str {
    match line.state == State::Met {
        true => text!(language => "page.aim-met"),
        false => text!(language => "page.aim-missed"),
    }
}

/// The result as a screen reader says it.
pub(super) fn spoken(language: Language, step: &StepView, lesson: &LessonView) -> String {
    let mut lines = vec![verdict(language, step, lesson).to_owned()];
    for Comparison { question, said, happened, .. } in &step.comparisons {
        lines.push(format!("{question} {}{happened}", text!(language => "page.happened")));
        if said == happened {
            lines.push(say!(language => "page.guessed-right"));
        } else if !said.is_empty() {
            lines.push(format!("{}{said}", text!(language => "page.you-said")));
        }
    }
    lines.push(step.done.clone());
    let aims = step.checks.iter().filter(|line| line.aim);
    lines.extend(aims.map(|line| [aim(language, line), &line.text].concat()));
    joined(lines)
}

/// The first page that a step offers to open.
fn site(step: &StepView) -> Option<String> {
    step.body.iter().find_map(|block| {
        let Block::Fence { info, text, .. } = block else { return None };
        text.lines().filter(|_| info == "open").find_map(|line| match Opened::of(line)? {
            Opened::Page(address) => Some(address.to_owned()),
            Opened::File { .. } => None,
        })
    })
}

/// Whether a guess was made, and something else happened.
pub(super) fn is_missed(guess: &Comparison) -> bool {
    !guess.said.is_empty() && guess.said != guess.happened
}

/// A guess beside its outcome.
fn compared(language: Language, guess: &Comparison) -> Html {
    let Comparison { question, said, happened, .. } = guess;
    html! {
        <div class={if is_missed(guess) { "compared" } else { "compared right" }} data-compared="">
            <p class="c-2">{ sentence(question) }</p>
            if is_missed(guess) {
                <p><b>{ text!(language => "page.you-said") }</b>{ sentence(said) }</p>
            }
            <p><b>{ text!(language => "page.happened") }</b>{ sentence(happened) }</p>
            if said == happened { <p class="c-ok">{ text!(language => "page.guessed-right") }</p> }
        </div>
    }
}

/// The comparisons and the conclusion of a passed step.
pub(super) fn learnt(context: &Context, step: &StepView) -> Html {
    let language = context.language;
    html! {
        <div class="learnt">
            { for step.comparisons.iter().map(|guess| compared(language, guess)) }
            <p>{ sentence(&step.done) }</p>
            { for step.checks.iter().filter(|line| line.aim).map(|line| html! {
                <p data-aim=""><b>{ aim(language, line) }</b>{ sentence(&line.text) }</p>
            }) }
        </div>
    }
}
