//! The page's live regions, from which a screen reader says what the features announce.
//!
//! VoiceOver reads a whole region whenever it changes, so no region ever holds two paragraphs.

use crate::shared::SPOKEN;
use gloo_timers::callback::Timeout;
use yew::prelude::*;

/// A paragraph comes so long after the drawing that it tells of. Orca drops events in a flood, such
/// as that of a new step with another terminal.
const DELAY_MS: u32 = 300;

/// It stays until every screen reader has fetched it, and then nobody meets it while browsing.
const STAY_MS: u32 = 2000;

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    /// The last paragraphs, each with its running number.
    pub(super) spoken: Vec<(usize, String)>,
}

#[component]
pub(super) fn Voice(props: &Props) -> Html {
    // The paragraphs with a number from `first` to before `end` are in the page.
    let (first, end) = (use_state_eq(|| 0), use_state_eq(|| 0));
    let count = props.spoken.last().map_or(0, |(number, _)| number + 1);
    let moves = [(end.setter(), DELAY_MS), (first.setter(), DELAY_MS + STAY_MS)];
    use_effect_with(count, move |_| {
        for (bound, ms) in moves {
            Timeout::new(ms, move || bound.set(count)).forget();
        }
    });
    let due = || props.spoken.iter().filter(|(number, _)| (*first..*end).contains(number));
    let region = |place| {
        let said = due().find(|(number, _)| number % SPOKEN == place);
        html! {
            <div aria-live="polite">
                { for said.map(|(number, text)| html! { <p key={*number}>{ text }</p> }) }</div>
        }
    };
    html! { <div class="vh" data-spoken="">{ for (0..SPOKEN).map(region) }</div> }
}
