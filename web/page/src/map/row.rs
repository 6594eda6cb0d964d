//! The machines in one row, for a phone that shows its terminal.

use super::layout::Ink;
use super::standing::{notes, standing_word};
use crate::picture::{Card, Look, Picture, Unit};
use crate::widgets::service_class;
use locale::Language;
use yew::prelude::*;

/// A machine with more units shows their number.
const MAX_SQUARES: usize = 5;

/// Each machine with its name, its role or its gravest trouble, and a square for each unit.
pub(crate) fn machines_in_a_row(language: Language, picture: &Picture) -> Html {
    let machine = |card: &Card| {
        let notes = notes(language, picture, card);
        let (class, word) = match notes.first() {
            Some(note) if note.ink == Ink::Fault => ("c-err", note.text.as_str()),
            Some(note) => ("c-warn", note.text.as_str()),
            None => ("c-2", standing_word(language, card)),
        };
        html! {
            <span data-glanced={card.name.clone()}>
                <b>{ &card.name }</b><span {class}>{ word.to_owned() }</span>
                <span class="squares">{ for squares(card) }</span>
            </span>
        }
    };
    html! { <span class="machines">{ for picture.cards.iter().map(machine) }</span> }
}

/// What has ended is left out, so that a filled square always means a container that serves.
fn squares(card: &Card) -> Vec<Html> {
    let has_ended = |unit: &Unit| matches!(unit.look, Look::Failed | Look::Done | Look::Gone);
    let mut squares = Vec::new();
    for unit in card.units.iter().filter(|unit| !has_ended(unit)) {
        squares.push(html! {
            <i class={service_class(unit.hue)} data-serves={unit.look.serves().then_some("")} />
        });
    }
    if squares.len() > MAX_SQUARES {
        let count = Html::from(format!("×{}", squares.len()));
        squares.truncate(MAX_SQUARES / 2);
        squares.push(count);
    }
    squares
}
