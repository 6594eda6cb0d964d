//! The page's live region, from which a screen reader says what the features announce.

use gloo::timers::callback::Timeout;
use yew::prelude::*;

/// A paragraph comes so long after the drawing that it tells of. Orca drops events in a flood, such
/// as that of a new step with another terminal.
const DELAY_MS: u32 = 300;

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    /// The last paragraphs, each with its running number.
    pub(super) spoken: Vec<(usize, String)>,
}

#[component]
pub(super) fn Voice(props: &Props) -> Html {
    let due = use_state(Vec::<(usize, String)>::new);
    let release = due.setter();
    use_effect_with(props.spoken.clone(), |spoken| {
        let spoken = spoken.clone();
        Timeout::new(DELAY_MS, move || release.set(spoken)).forget();
    });
    html! {
        <div class="vh" aria-live="polite" data-spoken="">
            { for due.iter().map(|(number, paragraph)| html! {
                <p key={*number}>{ paragraph }</p>
            }) }
        </div>
    }
}
