//! What stands beside the units: a route's own lesson, the free lab, the incident exercises and the
//! rehearsal.

use super::Props;
use crate::lessons::{self, own_course};
use crate::shared::{Destination, Intent, Screen};
use crate::widgets::{draw_incident, send};
use locale::{say, text};
use yew::prelude::*;

pub(super) fn doors(props: &Props) -> Html {
    let language = props.language;
    html! {
        <div class="doors">
            { for lessons_outside_units(props) }
            <a class="door" data-free-lab="" href={Destination::FreeLab.address()}>
                <b>{ text!(language => "page.free-lab") }</b>
                <span>{ text!(language => "page.home.free") }</span></a>
            { own_course::get().is_none().then(|| incidents(props)) }
            <a class="door" data-rehearsal-door=""
                href={Destination::Screen(Screen::Rehearsal).address()}>
                <b>{ text!(language => "page.rehearsal") }</b>
                <span>{ text!(language => "page.home.rehearsal") }</span></a>
        </div>
    }
}

/// Each route's first lesson that no unit lists. In our course that is the one-hour lesson.
fn lessons_outside_units(props: &Props) -> Vec<Html> {
    let about = own_course::get().is_none().then(|| text!(props.language => "page.home.hour"));
    let mut links = Vec::new();
    for first in lessons::course().routes.iter().filter_map(|route| lessons::find(&route.first)) {
        let Some(place) = lessons::only_route(first) else { continue };
        links.push(html! {
            <a class="door" data-door={first.file} href={Destination::lesson(first.file).address()}
                onclick={send(&props.dispatch, Intent::Route(place))}>
                <b>{ first.title() }</b><span>{ about }</span></a>
        });
    }
    links
}

/// The incidents have no order: the next one is drawn.
fn incidents(props: &Props) -> Html {
    let (language, solved) = (props.language, props.solved_incidents);
    let all = lessons::list().iter().filter(|lesson| course::is_incident(lesson.file)).count();
    let draw = |level: u32, label: &str| {
        html! {
            <button type="button" class="btn" data-draw-night={level.to_string()}
                onclick={draw_incident(&props.dispatch, level)}>{ label }</button>
        }
    };
    html! {
        <div class="door">
            <b>{ text!(language => "page.night") }</b>
            <span>{ text!(language => "page.home.night") }</span>
            <span class="small tn">{ say!(language => "page.home.nights", solved, all) }</span>
            <div class="acts">
                { draw(1, text!(language => "page.night.first")) }
                { draw(2, text!(language => "page.night.harder")) }
            </div>
        </div>
    }
}
