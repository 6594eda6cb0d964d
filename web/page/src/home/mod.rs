//! The course's home: the next lesson, the revision, and the lessons of one route.

mod lists;
mod practice;
mod routes;
mod search;
mod students;
mod works;

pub(crate) use works::date;

use crate::lessons::progress::Progress;
use crate::lessons::{self, Stretch, course, own_course};
use crate::platform::texts;
use crate::shared::{Destination, DropTarget, Intent, LabCommand, Screen, WorkCommand};
use crate::storage::portfolio::Entry;
use crate::storage::rule::Summary;
use crate::storage::{Seat, Slot};
use crate::widgets::{chooser, icon, prose, send, student, to_certificate};
use lesson::work::Student;
use locale::{Language, say, text};
use support::Rc;
use web_common::lessons::Listed;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// What the storage holds, as the home lists it.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct State {
    pub(crate) works: Vec<Entry>,
    /// The steps that the teacher will count for them.
    pub(crate) ready: Progress,
    /// So many of them were done in this course's files under another title.
    pub(crate) of_other_title: usize,
    /// The slots in which a damaged work was set aside.
    pub(crate) damaged: Vec<Slot>,
    /// An attempt at each kept lesson that the course does not list.
    pub(crate) lessons: Vec<Summary>,
    /// The other students of this browser.
    pub(crate) others: Vec<(Seat, Student)>,
}

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub(crate) language: Language,
    /// The open lesson's file; empty in a free lab.
    pub(crate) file: AttrValue,
    pub(crate) title: AttrValue,
    pub(crate) lab: Destination,
    /// Something was done in the open lab.
    pub(crate) is_used: bool,
    pub(crate) progress: Rc<Progress>,
    pub(crate) kept: Rc<State>,
    /// The incidents on call that were solved without help.
    pub(crate) solved_incidents: usize,
    pub(crate) student: Student,
    pub(crate) dispatch: Callback<Intent>,
}

/// The home.
#[component]
pub(crate) fn Home(props: &Props) -> Html {
    let language = props.language;
    let sought = use_state(String::new);
    // The search finds titles at once, and the lessons' topics as soon as they have come.
    let draw_again = use_force_update();
    use_effect_with(language, move |&language| {
        wasm_bindgen_futures::spawn_local(async move {
            texts::bring_later(language).await;
            draw_again.force_update();
        });
    });
    let search = {
        let sought = sought.setter();
        Callback::from(move |event: InputEvent| {
            sought.set(event.target_unchecked_into::<HtmlInputElement>().value());
        })
    };
    let is_route_new = use_state(|| false);
    let choose = {
        let is_route_new = is_route_new.setter();
        props.dispatch.reform(move |place| {
            is_route_new.set(true);
            Intent::Route(place)
        })
    };
    let route = routes::shown(&props.progress);
    let listed = match sought.trim() {
        "" => Some(lists::all(props, route)),
        sought => lists::found(props, sought),
    };
    html! {
        <main class="screen home"><div class="column">
            { introduction(props, route, *is_route_new) }
            { practice::links(props) }
            <div class="line over">
                { routes::selector(props, route, &choose) }
                <label class="field"><span class="vh">
                    { text!(language => "page.home.search") }</span>
                    <input type="search" data-search="" oninput={search}
                        placeholder={text!(language => "page.home.search")} /></label>
            </div>
            <p role="status">{ listed.is_none().then(|| text!(language => "page.home.nothing")) }
                </p>
            { listed }
            { works::former_labs(props) }
            { foot(props) }
        </div></main>
    }
}

/// A lesson that is under way goes on, unless a route was just chosen.
fn next_lesson(props: &Props, route: usize, is_route_new: bool) -> Option<&'static Listed> {
    let progress = (*props.progress).clone().on_route(Some(route));
    if is_route_new {
        return progress.next(progress.route().and_then(|route| lessons::find(&route.first)));
    }
    let open = lessons::find(&props.file).filter(|_| props.is_used);
    let is_under_way = |lesson: &&Listed| lesson.in_sequence && !progress.is_done(lesson);
    open.filter(is_under_way).or_else(|| progress.next(open))
}

fn introduction(props: &Props, route: usize, is_route_new: bool) -> Html {
    let language = props.language;
    let button = match next_lesson(props, route, is_route_new) {
        Some(next) => go_on(props, next, route),
        None => to_certificate(language, "btn p"),
    };
    html! {
        <div class="welcome">
            <h2 tabindex="-1">{ &course().title }</h2>
            <p class="c-2 about">{ prose::sentence(&course().about) }</p>
            { students::who(props) }
            if let count @ 1.. = props.kept.of_other_title {
                <p class="acts"><span>{ say!(language => "page.works.other-title", count) }</span>
                    { works::button(props, "bring", text!("page.works.bring"),
                        WorkCommand::BringIntoCourse) }</p>
            }
            <div class="acts">{ button }
                <a class="btn" data-revise=""
                    href={Destination::Screen(Screen::Revision).address()}>
                    { text!(language => "page.home.revise") }</a></div>
        </div>
    }
}

fn go_on(props: &Props, next: &Listed, route: usize) -> Html {
    let is_open = lessons::find(&props.file) == Some(next);
    let place = if is_open { props.lab.clone() } else { Destination::lesson(next.file) };
    let label = match is_open && props.is_used || props.progress.passed(next) > 0 {
        true => say!(props.language => "page.home.go-on", title = next.title()),
        false => say!(props.language => "page.home.first", title = next.title()),
    };
    html! {
        <a class="btn p" data-go-on="" href={place.address()}
            onclick={send(&props.dispatch, Intent::Route(route))}>{ icon("play", 12) }{ label }</a>
    }
}

/// How much of the whole course is done, and how much of that cannot be handed in.
fn standing(props: &Props) -> Html {
    let all = Stretch::of_course().lessons;
    let (done, ready) = (props.progress.done_of(&all), props.kept.ready.done_of(&all));
    html! {
        <p data-course-done={done.to_string()}>
            if done > 0 {
                <b>{ say!(props.language => "page.home.done", done, count = all.len()) }</b>{ " " }
            }
            if let count @ 1.. = done.saturating_sub(ready) {
                { say!(props.language => "page.home.without-work", count) }{ " " }
            }
            if let solved @ 1.. = props.solved_incidents {
                { say!(props.language => "page.home.nights", solved) }
            }
        </p>
    }
}

/// The student's works, and the ways out of the course.
fn foot(props: &Props) -> Html {
    let language = props.language;
    let order = |order: LabCommand| send(&props.dispatch, Intent::Labs(order));
    html! {
        <>
            <h3>{ text!(language => "page.home.your-work") }</h3>
            { standing(props) }
            { student::all_works(language, &props.student, &props.dispatch) }
            { works::kept_works(props) }
            <div class="acts">
                { chooser("btn", text!(language => "page.open-file"), false,
                    DropTarget::Any(String::new()), &props.dispatch) }
                { to_certificate(language, "btn") }
                <a class="btn" data-teachers=""
                    href={Destination::Screen(Screen::Teachers).address()}>
                    { text!(language => "page.teachers") }</a>
                if props.is_used {
                    <button type="button" class="btn q" data-restart=""
                        onclick={order(LabCommand::Restart)}>
                        { say!(language => "page.home.restart", title = props.title) }</button>
                }
                if own_course::get().is_some_and(|own| own.can_leave) {
                    <button type="button" class="btn q" data-leave-course=""
                        onclick={order(LabCommand::LeaveCourse)}>
                        { text!(language => "page.home.leave") }</button>
                }
            </div>
        </>
    }
}
