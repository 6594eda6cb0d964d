//! The end of a lesson: what comes next, and at the end of a unit or of the course, what the
//! learner can do now.

use super::pane::Props;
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
    let next = lessons::after(&lesson.file).map(|it| it.file.to_owned());
    let is_last = own.is_some_and(|own| course().lessons().next_back() == Some(own.file));
    let title = |file: &str| lessons::find(file).map_or("", |it| it.title());
    // Every first visit lands in the guided visit, so its end also offers the other first lessons.
    let is_other = |file: &str| {
        let is_new = |it: &Listed| Some(it) != own && props.progress.passed(it) == 0;
        lessons::is_entrance(&lesson.file) && lessons::find(file).is_some_and(is_new)
    };
    html! {
        <section class="step now" data-lesson-finished=""><div class="in">
            <h2 class="t" tabindex="-1">{ match is_last {
                true => text!(tongue => "page.end.course"),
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
                if let Some(next) = next {
                    <a class="btn p" data-next-lesson="" href={Place::lesson(&next).address()}>
                        { say!(tongue => "page.next-lesson", title = title(&next)) }</a>
                }
                if is_last {
                    <a class="btn p" data-certificate=""
                        href={Place::Screen(Screen::Certificate).address()}>
                        { text!(tongue => "page.certificate.mine") }</a>
                }
                if is_last && own_course::get().is_none() {
                    <button type="button" class="btn" data-draw-night=""
                        onclick={draw_night(&context.dispatch)}>
                        { text!(tongue => "page.night.first") }</button>
                }
                { for course().doors.iter().filter(|door| is_other(&door.file)).map(|door| html! {
                    <a class="btn" data-door={door.file.clone()}
                        href={Place::lesson(&door.file).address()}>
                        { &door.label }{ ": " }{ title(&door.file) }</a>
                }) }
            </div>
            <div class="prose">{ prose::blocks(context, &lesson.view.closing) }</div>
            <div class="acts">
                // The explanation is what a night teaches, so the next one comes behind it.
                if own.is_some_and(|own| course::is_night(own.file)) {
                    <button type="button" class="btn p" data-draw-night=""
                        onclick={draw_night(&context.dispatch)}>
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

/// What a learner can do at the end of a lesson that closes its unit, or the course.
fn outcome(props: &Props, own: &Listed, is_last: bool) -> Option<Html> {
    let tongue = props.context.tongue;
    let unit = course()
        .unit_of(own.file)
        .filter(|it| it.lessons.last().is_some_and(|it| it == own.file))?;
    let (title, outcome, files): (_, _, Vec<&str>) = match is_last {
        true => (&course().title, &course().outcome, course().lessons().collect()),
        false => (&unit.title, &unit.outcome, unit.lessons.iter().map(String::as_str).collect()),
    };
    let all = files.iter().filter_map(|file| lessons::find(file));
    let done = all.filter(|it| props.progress.is_done(it)).count();
    Some(html! {
        <div class="outcome" data-outcome="">
            <p class="pair">{ coloured("c-ok", "star", 16) }<b>{ title }</b></p>
            <p>{ say!(tongue => "page.home.done", done, lessons = files.len()) }</p>
            if !outcome.is_empty() {
                <p><b>{ text!(tongue => "page.end.now") }</b>{ " " }{ prose::sentence(outcome) }</p>
            }
        </div>
    })
}
