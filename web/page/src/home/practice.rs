//! The fold with what stands beside the lessons: the free lab, the rehearsal and the nights.

use super::Props;
use crate::lessons::{self, own_course};
use crate::shared::{Place, Screen};
use crate::widgets::draw_night;
use locale::{say, text};
use yew::prelude::*;

pub(super) fn doors(props: &Props) -> Html {
    let tongue = props.tongue;
    let (free, rehearsal) = (text!(tongue => "page.free-lab"), text!(tongue => "page.rehearsal"));
    let has_nights = own_course::get().is_none();
    let mut names = vec![free, rehearsal];
    names.extend(has_nights.then(|| text!(tongue => "page.night")));
    html! {
        <details class="tucked">
            <summary>{ names.join(" · ") }</summary>
            <div class="doors">
                <a class="door" data-free-lab="" href={Place::FreeLab.address()}>
                    <b>{ free }</b><span>{ text!(tongue => "page.home.free") }</span></a>
                <a class="door" data-rehearsal-door=""
                    href={Place::Screen(Screen::Rehearsal).address()}>
                    <b>{ rehearsal }</b><span>{ text!(tongue => "page.home.rehearsal") }</span></a>
                { has_nights.then(|| nights(props)) }
            </div>
        </details>
    }
}

/// The nights have no order: the next one is drawn.
fn nights(props: &Props) -> Html {
    let (tongue, solved) = (props.tongue, props.solved_nights);
    let all = lessons::list().iter().filter(|lesson| course::is_night(lesson.file)).count();
    let draw = |level: u32, label: &str| {
        html! {
            <button type="button" class="btn" data-draw-night={level.to_string()}
                onclick={draw_night(&props.dispatch, level)}>{ label }</button>
        }
    };
    html! {
        <div class="door">
            <b>{ text!(tongue => "page.night") }</b>
            <span>{ text!(tongue => "page.home.night") }</span>
            <span class="small tn">{ say!(tongue => "page.home.nights", solved, all) }</span>
            { draw(1, text!(tongue => "page.night.first")) }
            { draw(2, text!(tongue => "page.night.harder")) }
        </div>
    }
}
