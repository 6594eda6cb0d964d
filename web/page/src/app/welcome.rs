//! Asks who is there when a new tab opens in a browser that has a student's name.
//!
//! The app starts only after the answer, so it reads nobody's work and leaves the address alone.

use super::{App, language};
use crate::effect::address;
use crate::platform::frame;
use crate::storage::Seat;
use crate::widgets::send;
use crate::widgets::student::i_am;
use locale::{say, text};
use yew::prelude::*;

#[derive(Clone, Copy)]
enum Answer {
    Returning(Seat),
    /// Nobody else uses this browser.
    Owner(Seat),
    Newcomer,
}

#[derive(Clone, Copy, PartialEq)]
enum Stage {
    Asking,
    /// The storage is too full for another student.
    Refused,
    Answered,
}

/// The root component.
#[component]
pub(crate) fn Welcome() -> Html {
    // An exam's entrance has its own form, which shows no earlier student's name.
    let is_left_to_exam = || address::names_exam() && take_seat(Answer::Newcomer);
    let must_ask = || frame::can_be_shared() && Seat::must_ask() && !is_left_to_exam();
    let stage = use_state(|| if must_ask() { Stage::Asking } else { Stage::Answered });
    if *stage == Stage::Answered {
        return html! { <App /> };
    }
    let (language, setter) = (language(), stage.setter());
    let dispatch = Callback::from(move |answer| {
        setter.set(if take_seat(answer) { Stage::Answered } else { Stage::Refused });
    });
    let button = |name: &'static str, label: String, answer: Answer| {
        html! {
            <button type="button" class="btn" data-who={name} onclick={send(&dispatch, answer)}>
                { label }</button>
        }
    };
    let (occupied, mut buttons) = (Seat::occupied(), Vec::new());
    for (seat, student) in &occupied {
        buttons.push(button(
            "return",
            i_am(language, student, &occupied),
            Answer::Returning(*seat),
        ));
    }
    if let [(seat, student)] = occupied.as_slice() {
        let label = say!(language => "page.student.owner", name = student.name);
        buttons.push(button("owner", label, Answer::Owner(*seat)));
    }
    buttons.push(button("new", say!(language => "page.student.new"), Answer::Newcomer));
    html! {
        <main class="screen who-is-there"><div class="column">
            <h1 class="vh">{ "Enxame" }</h1>
            <h2>{ text!(language => "page.student.who") }</h2>
            <p class="lead">{ text!(language => "page.student.who.about") }</p>
            <div class="acts">{ for buttons }</div>
            if *stage == Stage::Refused {
                <p role="alert" class="c-err">{ text!(language => "page.student.no-room") }</p>
            }
        </div></main>
    }
}

/// Whether the storage had room for the answer.
fn take_seat(answer: Answer) -> bool {
    match answer {
        Answer::Returning(seat) => seat.take(),
        Answer::Owner(seat) => {
            seat.claim_device();
            seat.take()
        }
        Answer::Newcomer => Seat::unused().take(),
    }
}
