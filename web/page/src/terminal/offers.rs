//! The buttons under a line that lacks images or files.

use super::Action;
use crate::widgets::send;
use locale::{Language, say};
use terminal::Block;
use wire::Offered;
use yew::prelude::*;

/// One button for all stand-ins, and one for each address, so that nothing is fetched unnamed.
pub(super) fn offers(language: Language, block: &Block, dispatch: &Callback<Action>) -> Html {
    let mut all = Vec::new();
    if !block.offer.images.is_empty() {
        all.push((
            say!(language => "page.offer.stand-ins", count = block.offer.images.len()),
            Offered::StandIns,
        ));
    }
    for source in &block.offer.sources {
        all.push((
            say!(language => "page.offer.fetch", address = source.address()),
            Offered::Files(source.clone()),
        ));
    }
    let button = |(label, what): (String, Offered)| {
        html! {
            <button type="button" class="way offer" data-offer="" aria-label={label}
                onclick={send(dispatch, Action::Accept(block.id, what))} />
        }
    };
    all.into_iter().map(button).collect()
}
