//! The recovery from a dead end: a repair to type, or a button that goes back.

use super::{Action, solution};
use crate::widgets::prose::{self, Context};
use crate::widgets::{icon, send};
use locale::say;
use wire::{LessonShown, Offer};
use yew::prelude::*;

/// The offer or its button, or else the button for the files that the last recovery has taken away.
pub(super) fn recovery(
    context: &Context,
    lesson: &LessonShown,
    dispatch: &Callback<Action>,
) -> Html {
    let files = &lesson.left_files;
    html! {
        <div>
            if let Some(offer) = &lesson.offer {
                { offered(context, offer, dispatch) }
            } else if lesson.has_way_back {
                <div class="way-back">
                    <button type="button" class="btn s" data-ask-way-back=""
                        onclick={send(dispatch, Action::AskWayBack)}>
                        { icon("undo", 14) }{ say!(context.language => "page.ask-way-back") }
                    </button>
                </div>
            } else if !files.is_empty() && lesson.step().is_some() {
                <div class="way-back">
                    <button type="button" class="btn s" data-recover-files=""
                        title={files.join("\n")}
                        onclick={send(dispatch, Action::RecoverFiles)}>
                        { say!(context.language => "page.recover-files", count = files.len()) }
                    </button>
                </div>
            }
        </div>
    }
}

fn offered(context: &Context, offer: &Offer, dispatch: &Callback<Action>) -> Html {
    html! {
        // A learner on another right way can fold it.
        <details class="way-back prose" open=true data-way-back="">
            <summary>{ prose::sentence(&offer.text) }</summary>
            { for offer.repair.iter().map(|part| solution::todo(context, part)) }
            if offer.repair.is_empty() {
                <button type="button" class="btn s" data-go-back=""
                    onclick={send(dispatch, Action::GoBack)}>
                    { icon("undo", 14) }<span>{ prose::sentence(&offer.button) }</span>
                </button>
            }
        </details>
    }
}
