//! The row of links to the free lab, the incident exercises and the rehearsal.

use super::Props;
use crate::lessons::own_course;
use crate::shared::{Destination, Screen};
use crate::widgets::draw_incident;
use locale::text;
use yew::prelude::*;

pub(super) fn links(props: &Props) -> Html {
    let language = props.language;
    let incident = |level: u32, label: &str| {
        html! {
            <button type="button" class="link" data-draw-night={level.to_string()}
                onclick={draw_incident(&props.dispatch, level)}>{ label }</button>
        }
    };
    html! {
        <p class="practice">
            <a data-free-lab="" href={Destination::FreeLab.address()}>
                { text!(language => "page.free-lab") }</a>
            if own_course::get().is_none() {
                { incident(1, text!(language => "page.night.first")) }
                { incident(2, text!(language => "page.night.harder")) }
            }
            <a data-rehearsal-door="" href={Destination::Screen(Screen::Rehearsal).address()}>
                { text!(language => "page.rehearsal") }</a>
        </p>
    }
}
