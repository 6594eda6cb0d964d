//! The end of a step: each guess beside its outcome, the sentence that stays, "Continuar".

use crate::shared::Intent;
use crate::widgets::prose::{Context, sentence};
use crate::widgets::{coloured, send};
use lesson::{Comparison, State, StepView};
use locale::text;
use yew::prelude::*;

/// The result of a step that the learner has not left yet.
pub(super) fn step_result(context: &Context, step: &StepView, is_exam: bool) -> Html {
    let tongue = context.tongue;
    // The students' edition of an exam does not know whether an answer is right.
    let said = match is_exam {
        _ if step.skipped => text!(tongue => "page.exam.skipped"),
        true if !step.asks.is_empty() => text!(tongue => "page.exam.answered"),
        true | false => text!(tongue => "page.step-passed"),
    };
    html! {
        <div class="result">
            <p class="pair">{ coloured("c-ok", "c-done", 16) }<b>{ said }</b></p>
            { learnt(context, step) }
            <button type="button" class="btn p" data-continue=""
                onclick={send(&context.dispatch, Intent::TurnPage)}>
                { text!(tongue => "page.go-on") }</button>
        </div>
    }
}

/// The comparisons and the conclusion of a passed step.
pub(super) fn learnt(context: &Context, step: &StepView) -> Html {
    let tongue = context.tongue;
    let compared = |c: &Comparison| {
        let right = c.said == c.happened;
        let class = if right || c.said.is_empty() { "compared right" } else { "compared" };
        html! {
            <div {class} data-compared="">
                <p class="c-2">{ sentence(&c.question) }</p>
                if !c.said.is_empty()
                    { <p><b>{ text!(tongue => "page.you-said") }</b>{ sentence(&c.said) }</p> }
                <p><b>{ text!(tongue => "page.happened") }</b>{ sentence(&c.happened) }</p>
                if right { <p class="c-ok">{ text!(tongue => "page.guessed-right") }</p> }
            </div>
        }
    };
    html! {
        <div class="learnt">
            { for step.comparisons.iter().map(compared) }
            <p>{ sentence(&step.done) }</p>
            { for step.checks.iter().filter(|line| line.aim).map(|line| html! {
                <p data-aim=""><b>{ match line.state == State::Met {
                    true => text!(tongue => "page.aim-met"),
                    false => text!(tongue => "page.aim-missed"),
                } }</b>{ sentence(&line.text) }</p>
            }) }
        </div>
    }
}
