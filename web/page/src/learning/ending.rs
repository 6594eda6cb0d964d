//! The end of a lesson: what comes next, and at the end of a unit, a route or the course, what the
//! learner can do now.

use super::pane::Props;
use super::preface::other_routes;
use crate::lessons::{self, course, own_course};
use crate::shared::{Intent, Keeping, Place, Screen};
use crate::widgets::{coloured, draw_night, prose, send, seven_days, student, to_home};
use locale::{say, text};
use wire::LessonShown;
use wire::lessons::Listed;
use yew::prelude::*;

/// What stands behind the last step.
pub(super) fn ending(props: &Props, lesson: &LessonShown) -> Html {
    let (context, tongue) = (&props.context, props.context.tongue);
    let act = |action: Intent| send(&context.dispatch, action);
    let own = lessons::find(&lesson.file);
    let next = props.progress.after(&lesson.file).map(|it| it.file.to_owned());
    let is_last =
        next.is_none() && own.is_some_and(|own| course().lessons().next_back() == Some(own.file));
    let route = own.and_then(|own| props.progress.route_through(own));
    let ends_route = route.is_some_and(|route| lessons::along(route).last().copied() == own);
    let title = |file: &str| lessons::find(file).map_or("", |it| it.title());
    html! {
        <section class="step now" data-lesson-finished=""><div class="in">
            <h2 class="t" tabindex="-1">{ match is_last {
                true => text!(tongue => "page.end.course"),
                false if ends_route => text!(tongue => "page.end.route"),
                false => text!(tongue => "page.finished"),
            } }</h2>
            if lesson.view.is_exam {
                <p><b>{ text!(tongue => "page.exam.hand-in") }</b></p>
                { student::all_works(tongue, &props.student, &context.dispatch) }
            } else {
                { seven_days(tongue) }
            }
            { own.and_then(|own| outcome(props, own, is_last)) }
            <div class="acts ways">
                if let Some(next) = next.filter(|_| !ends_route) {
                    <a class="btn p" data-next-lesson="" href={Place::lesson(&next).address()}>
                        { say!(tongue => "page.next-lesson", title = title(&next)) }</a>
                }
                if is_last || ends_route {
                    <a class="btn p" data-certificate=""
                        href={Place::Screen(Screen::Certificate).address()}>
                        { text!(tongue => "page.certificate.mine") }</a>
                }
                if is_last && own_course::get().is_none() {
                    <button type="button" class="btn" data-draw-night=""
                        onclick={draw_night(&context.dispatch, 1)}>
                        { text!(tongue => "page.night.first") }</button>
                }
                { for other_routes(props, &lesson.file, Some("btn")) }
            </div>
            <div class="prose">{ prose::blocks(context, &lesson.view.closing) }</div>
            <div class="acts">
                // The explanation is what a night teaches, so the next one comes behind it.
                if let Some(night) = own.filter(|own| course::is_night(own.file)) {
                    <button type="button" class="btn p" data-draw-night=""
                        onclick={draw_night(&context.dispatch, night.level)}>
                        { text!(tongue => "page.night.another") }</button>
                }
                { to_home(tongue) }
                <button type="button" class="btn q"
                    onclick={act(Intent::Labs(Keeping::Restart))}>
                    { text!(tongue => "page.restart") }</button>
            </div>
        </div></section>
    }
}

/// How far the learner is on their route. Without a route, a lesson that closes its unit or the
/// course tells what they can do now.
fn outcome(props: &Props, own: &Listed, is_last: bool) -> Option<Html> {
    let tongue = props.context.tongue;
    let (title, outcome, files): (_, &str, Vec<&str>) = match props.progress.route_through(own) {
        Some(route) => (&route.label, "", course().along(route)),
        None if is_last => (&course().title, &course().outcome, course().lessons().collect()),
        None => {
            let unit = course().unit_of(own.file)?;
            unit.lessons.last().filter(|last| *last == own.file)?;
            (&unit.title, &unit.outcome, unit.lessons.iter().map(String::as_str).collect())
        }
    };
    let done = props.progress.done_of(&lessons::all_of(&files));
    Some(html! {
        <div class="outcome" data-outcome="">
            <p class="pair">{ coloured("c-ok", "star", 16) }<b>{ title }</b></p>
            <p>{ say!(tongue => "page.home.done", done, count = files.len()) }</p>
            if !outcome.is_empty() {
                <p><b>{ text!(tongue => "page.end.now") }</b>{ " " }{ prose::sentence(outcome) }</p>
            }
        </div>
    })
}
