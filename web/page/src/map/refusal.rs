//! A card's reason for refusing the task that waits for a node.

use super::layout::{Layout, fit};
use super::shapes::{rect, text};
use crate::picture::Card;
use locale::{Tongue, say};
use yew::prelude::*;

pub(super) fn refusal(tongue: Tongue, layout: &Layout<'_>, card: &Card) -> Option<Html> {
    let (refusals, area) = (layout.picture.refusals.as_ref()?, layout.refusal(card)?);
    let (_, reason) = refusals.reasons.iter().find(|(machine, _)| *machine == card.machine())?;
    let head = say!(tongue => "page.refuses", service = refusals.service);
    // These letters are narrower than the monospaced ones by which `fit` measures.
    let room = area.w * 9 / 8;
    Some(html! {
        <g class="refusal">
            <title>{ format!("{head} {reason}") }</title>
            { rect("", area, 5) }
            if !layout.compact { { text("t10 sb", area.x + 4, area.y + 12, &fit(&head, room)) } }
            { text("t10", area.x + 4, area.bottom() - 5, &fit(reason, room)) }
        </g>
    })
}
