//! What stands beside the units: a route's own lesson, the free lab, the incident exercises and the
//! rehearsal.

use super::Props;
use crate::lessons::{self, own_course};
use crate::shared::{Intent, Place, Screen};
use crate::widgets::{draw_night, send};
use locale::{say, text};
use yew::prelude::*;

pub(super) fn doors(props: &Props) -> Html {
    let tongue = props.tongue;
    html! {
        <div class="doors">
            { for lessons_outside_units(props) }
            <a class="door" data-free-lab="" href={Place::FreeLab.address()}>
                <b>{ text!(tongue => "page.free-lab") }</b>
                <span>{ text!(tongue => "page.home.free") }</span></a>
            { own_course::get().is_none().then(|| nights(props)) }
            <a class="door" data-rehearsal-door=""
                href={Place::Screen(Screen::Rehearsal).address()}>
                <b>{ text!(tongue => "page.rehearsal") }</b>
                <span>{ text!(tongue => "page.home.rehearsal") }</span></a>
        </div>
    }
}

/// Each route's first lesson that no unit lists. In our course that is the one-hour lesson.
fn lessons_outside_units(props: &Props) -> Vec<Html> {
    let about = own_course::get().is_none().then(|| text!(props.tongue => "page.home.hour"));
    let mut links = Vec::new();
    for first in lessons::course().routes.iter().filter_map(|route| lessons::find(&route.first)) {
        let Some(place) = lessons::only_route(first) else { continue };
        links.push(html! {
            <a class="door" data-door={first.file} href={Place::lesson(first.file).address()}
                onclick={send(&props.dispatch, Intent::Route(place))}>
                <b>{ first.title() }</b><span>{ about }</span></a>
        });
    }
    links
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
            <div class="acts">
                { draw(1, text!(tongue => "page.night.first")) }
                { draw(2, text!(tongue => "page.night.harder")) }
            </div>
        </div>
    }
}
