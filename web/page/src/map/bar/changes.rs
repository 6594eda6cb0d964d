//! The swarm's changes in words: the newest as the caption, and all of them in a panel.

use crate::map::pane::Props;
use crate::map::{Action, Choice};
use crate::picture::Picture;
use crate::widgets::{clock, icon, send, yes};
use api::{SECOND_US, Timestamp};
use locale::{Language, say, text};
use wire::{Narration, Prominence};
use yew::prelude::*;

/// The words that precede every statement which no longer holds.
pub(super) fn past_mark(language: Language, at: Timestamp) -> Html {
    let words = say!(language => "page.earlier", time = clock(at.0 / SECOND_US));
    html! { <b class="bygone" data-past-mark="">{ words }{ " " }</b> }
}

/// A change's text, with its time if it is past.
pub(crate) fn change_text(language: Language, change: &Narration) -> Html {
    html! { <>{ change.is_past.then(|| past_mark(language, change.since)) }{ &change.text }</> }
}

/// A click opens «Por quê?» of its subject, while that exists.
fn sentence(
    change: &Narration,
    picture: &Picture,
    dispatch: &Callback<Action>,
    text: Html,
) -> Html {
    let choice = change.subject.as_ref().and_then(|subject| Choice::of(subject, picture));
    html! {
        <button type="button" class={classes!("narration", change.is_past.then_some("c-2"))}
            disabled={choice.is_none()} title={text!("page.narration").read()}
            onclick={send(dispatch, Action::Choose(choice.clone()))}>{ text }</button>
    }
}

fn listed(all: &[Narration]) -> impl Iterator<Item = &Narration> {
    all.iter().filter(|change| change.prominence != Prominence::Spoken)
}

pub(super) fn caption(props: &Props) -> Option<Html> {
    let Props { language, picture, dispatch, narration, .. } = props;
    let (change, label) = (Narration::caption(narration)?, text!(*language => "page.changes"));
    Some(html! {
        <div class="newest" data-narration="">
            { sentence(change, picture, dispatch, change_text(*language, change)) }
            if listed(narration).count() > 1 {
                <button type="button" class="btn q s i" data-changes="" aria-label={label}
                    title={label} aria-expanded={yes(props.choice == Some(Choice::Changes))}
                    onclick={send(dispatch, Action::Choose(Some(Choice::Changes)))}>
                    { icon("hist", 14) }</button>
            }
        </div>
    })
}

/// The panel's section, the newest change first.
pub(in crate::map) fn list(
    language: Language,
    narration: &[Narration],
    picture: &Picture,
    dispatch: &Callback<Action>,
) -> Html {
    let mut rows: Vec<&Narration> = Vec::new();
    for change in listed(narration) {
        rows.insert(rows.partition_point(|row| row.since > change.since), change);
    }
    html! {
        <section tabindex="0" data-picked-changes="">
            <h3>{ text!(language => "page.changes") }</h3>
            <ol class="changes">{ for rows.into_iter().map(|change| html! {
                <li>{ sentence(change, picture, dispatch, change_text(language, change)) }</li>
            }) }</ol>
        </section>
    }
}
