//! The missed questions, each with its step's text.

use super::marks::Outcome;
use super::{Action, Answer, State, to_read};
use crate::shared::{Destination, Intent};
use crate::widgets::question::Question;
use crate::widgets::{prose, send};
use lesson::revision::Card;
use locale::{Language, say, text};
use yew::prelude::*;

/// The sentence above the list, and the list.
pub(super) fn list(
    context: &prose::Context,
    state: &State,
    dispatch: &Callback<Action>,
) -> (String, Html) {
    let status = match state.notes.cards.len() {
        0 => say!(context.language => "page.revision.none"),
        count => say!(context.language => "page.revision.count", count),
    };
    let mut cards = Vec::new();
    for (place, (card, answer)) in state.notes.cards.iter().zip(&state.answers).enumerate() {
        let onanswer = dispatch.reform(move |value| Action::Answer {
            card: place,
            value,
            today: web_common::browser::now().day_number(),
        });
        cards.push(question(context, card, answer.as_ref(), onanswer));
    }
    (status, html! { <ol class="cards">{ for cards }</ol> })
}

fn question(
    context: &prose::Context,
    card: &Card,
    answer: Option<&Answer>,
    onanswer: Callback<String>,
) -> Html {
    let language = context.language;
    let (above, below) = card.context.split_at(card.ask.after.min(card.context.len()));
    let show_step = Intent::ShowStep { file: card.file.clone(), step: card.step };
    html! {
        <li data-card={card.ask.id.clone()}>
            <p class="c-2 small">{ &card.title }</p>
            <h3>{ &card.heading }</h3>
            { to_read(context, above) }
            <Question {language} ask={card.ask.clone()} given={answer.map(|it| it.value.clone())}
                over={answer.is_some()} wrong=false late=false is_due=false {onanswer} />
            <div role="status">{ answer.map(|answer| remark(language, card, answer.outcome)) }</div>
            if !below.is_empty() {
                <details><summary>{ text!(language => "page.revision.rest") }</summary>
                    { to_read(context, below) }</details>
            }
            <a data-to-step="" href={Destination::lesson(&card.file).address()}
                onclick={send(&context.dispatch, show_step)}>
                { text!(language => "page.revision.to-step") }</a>
        </li>
    }
}

fn remark(language: Language, card: &Card, outcome: Outcome) -> Html {
    let verdict = match outcome {
        Outcome::Wrong => {
            say!(language => "page.revision.wrong", answer = card.ask.worded(&card.right))
        }
        Outcome::TooSoon => say!(language => "page.revision.too-soon"),
        Outcome::Learned => say!(language => "page.revision.learned"),
    };
    html! {
        <div class={if outcome == Outcome::Wrong { "note prose e" } else { "note prose right" }}>
            <p>{ prose::sentence(&verdict) }</p><p>{ prose::sentence(&card.explanation) }</p></div>
    }
}
