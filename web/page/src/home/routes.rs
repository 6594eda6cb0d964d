//! The ways in: the course's routes, the nights on call, and the labs without a lesson.

use super::{Props, lessons_done, row, tally};
use crate::lessons::{self, course, own_course};
use crate::shared::{Intent, Place, Screen};
use crate::widgets::{draw_night, prose, send};
use lesson::format::course::Route;
use locale::{say, text};
use yew::prelude::*;

pub(super) fn routes(props: &Props) -> Html {
    let tongue = props.tongue;
    let routes = course().routes.iter().enumerate().filter_map(|it| route(props, it));
    html! {<>
        <div class="doors routes">
            { for routes.chain(own_course::get().is_none().then(|| nights(props))) }</div>
        <div class="doors">
            <a class="door" data-free-lab="" href={Place::FreeLab.address()}>
                <b>{ text!(tongue => "page.free-lab") }</b>
                <span>{ text!(tongue => "page.home.free") }</span></a>
            <a class="door" data-rehearsal-door=""
                href={Place::Screen(Screen::Rehearsal).address()}>
                <b>{ text!(tongue => "page.rehearsal") }</b>
                <span>{ text!(tongue => "page.home.rehearsal") }</span></a>
        </div>
    </>}
}

fn card(title: &str, about: &str, is_chosen: bool, rest: Html) -> Html {
    html! {
        <section class="route" aria-current={is_chosen.then_some("true")}>
            <h3>{ title }</h3><p class="c-2">{ prose::sentence(about) }</p>{ rest }</section>
    }
}

/// A learner takes a route by opening a lesson from its card.
fn route(props: &Props, (place, route): (usize, &Route)) -> Option<Html> {
    let (tongue, all) = (props.tongue, lessons::along(route));
    let (first, is_chosen) = (*all.first()?, props.progress.route() == Some(route));
    let next = props
        .progress
        .next_of(&all, None)
        .filter(|_| is_chosen || props.progress.route().is_none());
    // Somebody who comes from another route has skipped lessons of this one.
    let next = next.or(props.progress.next_of(&all, Some(first)));
    let take = send(&props.dispatch, Intent::Route(place));
    let rest = html! {<>
        { lessons_done(props, &all) }
        if let Some(next) = next {
            <a class="btn" data-door={first.file} onclick={&take}
                href={Place::lesson(next.file).address()}>
                if next == first {
                    { text!(tongue => "page.home.begin") }
                } else {
                    { say!(tongue => "page.next-lesson", title = next.title()) }
                }</a>
        }
        if !route.further.is_empty() {
            <details><summary>{ text!(tongue => "page.home.route") }</summary>
                <ol onclick={take}>{ for all.iter().map(|it| row(props, it, false)) }</ol></details>
        }
    </>};
    Some(card(&route.label, &route.about, is_chosen, rest))
}

/// The nights have no order: the next one is drawn.
fn nights(props: &Props) -> Html {
    let (tongue, solved) = (props.tongue, props.solved_nights);
    let all: Vec<_> = lessons::list().iter().filter(|it| course::is_night(it.file)).collect();
    let draw = |level: u32, label: &str| {
        html! {
            <button type="button" class="btn" data-draw-night={level.to_string()}
                onclick={draw_night(&props.dispatch, level)}>{ label }</button>
        }
    };
    let rest = [
        tally(tongue, &say!(tongue => "page.home.nights", solved, all = all.len()), solved, &all),
        draw(1, text!(tongue => "page.night.first")),
        draw(2, text!(tongue => "page.night.harder")),
    ];
    let (title, about) = (text!(tongue => "page.night"), text!(tongue => "page.home.night"));
    card(title, about, false, rest.into_iter().collect())
}
