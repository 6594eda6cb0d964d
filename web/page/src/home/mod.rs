//! The course's home: what this is, where to begin, and the units with what was done in them.

mod routes;
mod students;
mod works;

use crate::lessons::progress::Progress;
use crate::lessons::{self, course, own_course};
use crate::platform::texts;
use crate::shared::{Custody, DropTarget, Intent, Keeping, Place, Screen};
use crate::storage::portfolio::Entry;
use crate::storage::rule::Summary;
use crate::storage::{Seat, Slot};
use crate::widgets::{chooser, coloured, icon, prose, send, student};
use lesson::format::course::Unit;
use lesson::work::Student;
use locale::{Tongue, say, text};
use share::Rc;
use web_sys::HtmlInputElement;
use wire::lessons::Listed;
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
    pub(crate) tongue: Tongue,
    /// The open lesson's file; empty in a free lab.
    pub(crate) file: AttrValue,
    pub(crate) title: AttrValue,
    pub(crate) lab: Place,
    /// Something was done in the open lab.
    pub(crate) is_used: bool,
    pub(crate) progress: Rc<Progress>,
    pub(crate) kept: Rc<State>,
    /// The nights on call that were solved without help.
    pub(crate) solved_nights: usize,
    pub(crate) student: Student,
    pub(crate) dispatch: Callback<Intent>,
}

/// The home.
#[component]
pub(crate) fn Home(props: &Props) -> Html {
    let tongue = props.tongue;
    let sought = use_state(String::new);
    // The search finds titles at once, and the headings of steps as soon as they have come.
    let draw_again = use_force_update();
    use_effect_with(tongue, move |&tongue| {
        wasm_bindgen_futures::spawn_local(async move {
            texts::bring_later(tongue).await;
            draw_again.force_update();
        });
    });
    let search = {
        let sought = sought.setter();
        Callback::from(move |event: InputEvent| {
            sought.set(plain(&event.target_unchecked_into::<HtmlInputElement>().value()));
        })
    };
    let all = || course().lessons().filter_map(lessons::find);
    let (done, count) = (all().filter(|it| props.progress.is_done(it)).count(), all().count());
    let ready = all().filter(|lesson| props.kept.ready.is_done(lesson)).count();
    let mut units: Vec<Html> =
        (1..).zip(&course().units).filter_map(|it| unit(props, it, &sought)).collect();
    units.extend(errors(props, &sought));
    // Lessons outside the course are listed once somebody has worked in them.
    let is_begun = |it: &&Listed| {
        let has_place = course::is_night(it.file) || course::is_error(it.file);
        !lessons::is_in_course(it) && !has_place && props.progress.passed(it) > 0
    };
    let others = lessons::list().iter().filter(is_begun).map(|it| row(props, it, true));
    let others: Vec<Html> =
        others.chain(props.kept.lessons.iter().map(|own| kept(props, own))).collect();
    let act = |action: Intent| send(&props.dispatch, action);
    html! {
        <main class="screen home"><div class="column">
            <figure class="cover" role="img" aria-label={text!(tongue => "page.home.picture")}>
                { Html::from_html_unchecked(include_str!("cover.svg").into()) }</figure>
            <h2 tabindex="-1">{ &course().title }</h2>
            <p class="lead">{ prose::sentence(&course().about) }</p>
            { students::who(props) }
            if let count @ 1.. = props.kept.of_other_title {
                <p class="acts"><span>{ say!(tongue => "page.works.other-title", count) }</span>
                    { works::button(props, "bring", text!("page.works.bring"),
                        Custody::BringIntoCourse) }</p>
            }
            { go_on(props) }
            { routes::routes(props) }
            <div class="line over">
                <p class="grow" data-course-done={done.to_string()}>
                    <b>{ say!(tongue => "page.home.done", done, count) }</b>{ " " }
                    if let count @ 1.. = done.saturating_sub(ready) {
                        { say!(tongue => "page.home.without-work", count) }
                    }</p>
                <label class="field"><span class="vh">{ text!(tongue => "page.home.search") }</span>
                    <input type="search" data-search="" oninput={search}
                        placeholder={text!(tongue => "page.home.search")} /></label>
            </div>
            <p role="status">{ units.is_empty().then(|| text!(tongue => "page.home.nothing")) }</p>
            <div class="units">{ for units }
                if !others.is_empty() {
                    <section class="unit"><h3>{ text!(tongue => "page.home.others") }</h3>
                        <ol>{ for others }</ol></section>
                }
            </div>
            { works::former_labs(props) }
            <h3>{ text!(tongue => "page.home.your-work") }</h3>
            { student::all_works(tongue, &props.student, &props.dispatch) }
            { works::kept_works(props) }
            <div class="acts">
                { chooser("btn", text!(tongue => "page.open-file"), false,
                    DropTarget::Any(String::new()), &props.dispatch) }
                <a class="btn" data-certificate=""
                    href={Place::Screen(Screen::Certificate).address()}>
                    { text!(tongue => "page.certificate.mine") }</a>
                <a class="btn" data-teachers="" href={Place::Screen(Screen::Teachers).address()}>
                    { text!(tongue => "page.teachers") }</a>
                if own_course::get().is_some_and(|own| own.can_leave) {
                    <button type="button" class="btn q" data-leave-course=""
                        onclick={act(Intent::Labs(Keeping::LeaveCourse))}>
                        { text!(tongue => "page.home.leave") }</button>
                }
            </div>
        </div></main>
    }
}

/// A text in small letters and without accents, as people type when they search.
fn plain(text: &str) -> String {
    let bare = |c: char| {
        let families = ["aáàâã", "eéê", "ií", "oóôõ", "uúü", "cç", "nñ"];
        families.iter().find(|it| it.contains(c)).and_then(|it| it.chars().next()).unwrap_or(c)
    };
    text.trim().to_lowercase().chars().map(bare).collect()
}

/// The way back to the open lab, and on to the lesson that is next.
fn go_on(props: &Props) -> Html {
    let tongue = props.tongue;
    let act = |action: Intent| send(&props.dispatch, action);
    let here = lessons::find(&props.file);
    let next = props.progress.next(here);
    let is_new =
        !props.is_used && lessons::list().iter().all(|own| props.progress.passed(own) == 0);
    // A teacher's course begins at its home, with a free lab behind it that nobody has asked for.
    let is_unasked =
        own_course::get().is_some() && props.lab == Place::Lab(Slot::FirstFree) && !props.is_used;
    let back = say!(tongue => "page.home.back", title = props.title);
    html! {
        <div class="acts">
            if let Some(next) = next {
                <a class="btn p" data-go-on="" href={match here == Some(next) {
                    true => props.lab.address(),
                    false => Place::lesson(next.file).address(),
                }}>
                    { icon("play", 12) }
                    if is_new {
                        { say!(tongue => "page.home.first", title = next.title()) }
                    } else {
                        { say!(tongue => "page.home.go-on", title = next.title()) }
                    }
                </a>
            }
            if !is_unasked && (next.is_none() || next != here) {
                <a class="btn" data-back="" href={props.lab.address()}>{ back }</a>
            }
            if props.is_used {
                <button type="button" class="btn q" data-restart=""
                    onclick={act(Intent::Labs(Keeping::Restart))}>
                    { say!(tongue => "page.home.restart", title = props.title) }</button>
            }
        </div>
    }
}

/// How many of some lessons are done and how long they all take, in words and as a bar.
fn tally(tongue: Tongue, said: &str, done: usize, all: &[&Listed]) -> Html {
    let minutes: u32 = all.iter().map(|it| it.minutes).sum();
    let time = say!(tongue => "page.home.time", hours = minutes / 60,
        minutes = format!("{:02}", minutes % 60));
    html! {<>
        <p class="c-2 small tn">{ said }{ (minutes > 0).then_some(time) }</p>
        <div class="meter" aria-hidden="true">
            <i style={format!("width:{}%", done * 100 / all.len().max(1))}></i></div>
    </>}
}

/// The [`tally`] of a unit or a route.
fn lessons_done(props: &Props, all: &[&Listed]) -> Html {
    let done = props.progress.done_of(all);
    tally(props.tongue, &say!(props.tongue => "page.home.unit", done, count = all.len()), done, all)
}

/// Whether a lesson, or the heading of its list, has all the words of the search.
fn is_sought(lesson: &Listed, heading: &str, sought: &str) -> bool {
    let text = plain(&[lesson.file, lesson.title(), lesson.topics(), heading].join(" "));
    sought.split(' ').all(|word| text.contains(word))
}

/// The pages of errors that are sought. A whole message that was pasted finds its page too.
fn errors(props: &Props, sought: &str) -> Option<Html> {
    let (heading, pasted) = (text!(props.tongue => "page.home.errors"), course::error_page(sought));
    let is_found = |it: &&Listed| pasted == Some(it.file) || is_sought(it, heading, sought);
    let rows: Vec<_> = lessons::errors().filter(is_found).map(|it| row(props, it, true)).collect();
    (!rows.is_empty()).then(|| {
        html! {
            <section class="unit" key="errors"><h3>{ heading }</h3><ol>{ for rows }</ol></section>
        }
    })
}

/// A unit with those of its lessons that are sought; none if there is no such lesson.
fn unit(props: &Props, (number, unit): (u32, &Unit), sought: &str) -> Option<Html> {
    let all = || unit.lessons.iter().filter_map(|file| lessons::find(file));
    let found = all().filter(|it| is_sought(it, &unit.title, sought));
    let rows: Vec<Html> = found.map(|it| row(props, it, true)).collect();
    (!rows.is_empty()).then(|| {
        html! {
            <section class="unit" key={number}>
                <h3>{ number }{ ". " }{ &unit.title }</h3>
                { lessons_done(props, &all().collect::<Vec<_>>()) }
                <ol>{ for rows }</ol>
            </section>
        }
    })
}

/// A lesson outside the course, with the steps of the attempt that counts.
fn kept(props: &Props, attempt: &Summary) -> Html {
    let slot = Slot::Lesson(attempt.slot.file().to_owned());
    let counts = |entry: &&Entry| entry.counts && entry.summary.is_same_lesson(attempt);
    let best = props.kept.works.iter().find(counts).map_or(attempt, |entry| &entry.summary);
    let steps =
        (best.passed > 0 && best.steps > 0).then(|| format!("{}/{}", best.passed, best.steps));
    html! {
        <li key={slot.key()}><a class="item" data-open-lesson={slot.key()}
            href={Place::Lab(slot.clone()).address()}>
            { coloured("c-3", "book", 15) }
            <span class="grow">{ works::title(props.tongue, attempt) }</span>
            <small class="c-3 tn">{ steps }</small></a></li>
    }
}

/// A lesson in a list. A route repeats rows of the units, and only theirs name the lesson's file.
fn row(props: &Props, lesson: &'static Listed, is_named: bool) -> Html {
    let tongue = props.tongue;
    let untranslated = lesson.nearest(tongue) != tongue && lessons::known(lesson.file);
    let passed = props.progress.passed(lesson);
    let (class, sign, said) = match passed {
        _ if props.progress.is_done(lesson) => ("c-ok", "c-done", text!(tongue => "page.met")),
        0 => ("c-3", "c-todo", ""),
        _ => ("c-warn", "c-part", text!(tongue => "page.part")),
    };
    // A tick outlasts its work, and must not promise a grade then.
    let lack = match props.kept.ready.passed(lesson) {
        ready if ready >= passed => None,
        0 => Some(say!(tongue => "page.home.no-work")),
        ready => Some(say!(tongue => "page.home.less-work", ready, steps = lesson.steps)),
    };
    let part = (1..lesson.steps).contains(&passed).then(|| format!("{passed}/{}", lesson.steps));
    let minutes = (lesson.minutes > 0).then(|| format!("{} min", lesson.minutes));
    let facts: Vec<String> = part.into_iter().chain(minutes).collect();
    html! {
        <li key={lesson.file}><a class="item" data-open-lesson={is_named.then_some(lesson.file)}
            aria-current={(lessons::find(&props.file) == Some(lesson)).then_some("true")}
            href={Place::lesson(lesson.file).address()}>
            { coloured(class, sign, 15) }<span class="vh">{ said }</span>
            <span class="grow">{ lesson.title() }
                if let Some(lack) = lack { <small class="c-warn" data-lack="">{ lack }</small> }
            </span>
            if untranslated { <span class="pill">{ text!(tongue => "page.untranslated") }</span> }
            <small class="c-3 tn">{ facts.join(" · ") }</small>
        </a></li>
    }
}
