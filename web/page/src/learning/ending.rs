//! The end of a lesson: what to remember, the missed guesses, the progress, and one way on.

use super::pane::Props;
use super::result::is_missed;
use crate::lessons::{self, Stretch, course};
use crate::platform::frame;
use crate::shared::{Destination, Intent, LabCommand};
use crate::storage::Slot;
use crate::widgets::question::Question;
use crate::widgets::{
    coloured, draw_incident, meter, prose, send, seven_days, student, to_certificate, to_home,
    unaided,
};
use lesson::{Ask, Comparison, StepView};
use locale::{say, text};
use web_common::lessons::Listed;
use wire::LessonShown;
use yew::prelude::*;

/// What follows a lesson.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Next {
    Lesson(&'static Listed),
    Incident { level: u32 },
    EndOfRoute,
    EndOfCourse,
    Home,
}

impl Next {
    fn after(props: &Props, own: &'static Listed) -> Self {
        let route = props.progress.route_through(own).map(lessons::along);
        let next = props.progress.after(own.file);
        if course::is_incident(own.file) {
            Self::Incident { level: own.level }
        } else if next.is_none() && course().lessons().next_back() == Some(own.file) {
            Self::EndOfCourse
        } else if route.is_some_and(|route| route.last() == Some(&own)) {
            Self::EndOfRoute
        } else {
            next.map_or(Self::Home, Self::Lesson)
        }
    }
}

/// What stands behind the last step.
pub(super) fn ending(props: &Props, lesson: &LessonShown) -> Html {
    let (context, language) = (&props.context, props.context.language);
    let own = lessons::find(&lesson.file);
    let next = own.map_or(Next::Home, |own| Next::after(props, own));
    let heading = match next {
        Next::EndOfCourse => text!(language => "page.end.course"),
        Next::EndOfRoute => text!(language => "page.end.route"),
        Next::Lesson(_) | Next::Incident { .. } | Next::Home => text!(language => "page.finished"),
    };
    let is_unaided = !lesson.foreign && own.is_some_and(|own| props.progress.is_unaided(own));
    // A lesson that came by itself has no next one, and its teacher waits for the file.
    let is_for_teacher = lesson.view.is_exam || own.is_none() && frame::can_be_shared();
    html! {
        <section class="step now ending" data-lesson-finished=""><div class="in">
            <h2 class="t" tabindex="-1">{ coloured("c-ok", "c-done", 20) }{ heading }
                { is_unaided.then(|| unaided(language)) }</h2>
            if is_for_teacher {
                <p><b>{ text!(language => "page.exam.hand-in") }</b></p>
                { student::all_works(language, &props.student, &context.dispatch) }
            }
            // The closing text would give the answers away.
            { missed_guesses(props, lesson) }
            <div class="prose">{ prose::blocks(context, &lesson.view.closing) }</div>
            { own.and_then(|own| progress(props, own, next)) }
            { (!is_for_teacher).then(|| seven_days(language)) }
            <div class="acts ways">{ way_on(props, own, next) }</div>
        </div></section>
    }
}

/// Asks the missed guesses again.
fn missed_guesses(props: &Props, lesson: &LessonShown) -> Html {
    let language = props.context.language;
    let mut missed = Vec::new();
    for step in &lesson.view.steps {
        let guesses = step.comparisons.iter().filter(|guess| is_missed(guess));
        missed.extend(guesses.filter_map(|guess| asked_again(props, step, guess)));
    }
    html! {
        if !missed.is_empty() {
            <div class="learnt" data-missed="" aria-live="polite">
                <h3>{ text!(language => "page.end.missed") }</h3>
                <p>{ text!(language => "page.end.ask-again") }</p>{ for missed }</div>
        }
    }
}

/// A guess under its step's heading. The outcome is shown once it has a new answer.
fn asked_again(props: &Props, step: &StepView, guess: &Comparison) -> Option<Html> {
    let language = props.context.language;
    let (ask, _) = step.asks.iter().find(|(ask, first)| {
        ask.question == guess.question && first.as_ref().is_some_and(|first| !first.is_empty())
    })?;
    let given = props.second_guesses.iter().rfind(|(id, _)| *id == ask.id).map(|it| it.1.clone());
    let wrong = given.as_ref().is_some_and(|given| ask.worded(given) != guess.happened);
    let remark = given.as_ref().map(|_| match wrong {
        true => {
            prose::sentence(&[" ", text!(language => "page.happened"), &guess.happened].concat())
        }
        false => prose::sentence(&[text!(language => "page.guessed-right"), &step.done].join(" ")),
    });
    Some(html! {
        <div class="compared">
            <p class="c-2 small">{ &step.heading }</p>
            <Question {language} ask={Ask { guess: false, ..ask.clone() }} {given} {wrong} {remark}
                over=false late=false is_due=false
                onanswer={super::answers_to(ask, &props.dispatch)} />
        </div>
    })
}

/// How far the learner is in the unit or on the route. Its last lesson also tells what she can do
/// now, and what she could not do alone.
fn progress(props: &Props, own: &'static Listed, next: Next) -> Option<Html> {
    let language = props.context.language;
    let Stretch { title, outcome, lessons } = match next == Next::EndOfCourse {
        true => Stretch::of_course(),
        false => props.progress.stretch(own)?,
    };
    let (done, count) = (props.progress.done_of(&lessons), lessons.len());
    let is_end = lessons.last() == Some(&own);
    let again = props.progress.worth_repeating(&lessons).filter(|_| is_end);
    Some(html! {
        <div class="outcome" data-outcome="">
            <p><b>{ title }</b></p>
            <p>{ say!(language => "page.home.done", done, count) }</p>
            { meter(done, count) }
            if is_end && !outcome.is_empty() {
                <p><b>{ text!(language => "page.end.now") }
                    </b>{ " " }{ prose::sentence(outcome) }</p>
            }
            { again.map(|lesson| repetition(props, lesson)) }
        </div>
    })
}

fn repetition(props: &Props, lesson: &Listed) -> Html {
    let anew = Intent::Labs(LabCommand::Anew(Slot::Lesson(lesson.file.to_owned())));
    html! {
        <p>{ text!(props.context.language => "page.end.again") }{ " " }
            <button type="button" class="link" data-again={lesson.file}
                onclick={send(&props.context.dispatch, anew)}>{ lesson.title() }</button></p>
    }
}

fn way_on(props: &Props, own: Option<&Listed>, next: Next) -> Html {
    let (language, dispatch) = (props.context.language, &props.context.dispatch);
    let route = own.and_then(lessons::only_route);
    match next {
        Next::Lesson(next) => html! {
            <a class="btn p" data-next-lesson="" href={Destination::lesson(next.file).address()}
                onclick={route.map(|place| send(dispatch, Intent::Route(place)))}>
                { say!(language => "page.next-lesson", title = next.title()) }</a>
        },
        Next::Incident { level } => html! {
            <button type="button" class="btn p" data-draw-night=""
                onclick={draw_incident(dispatch, level)}>
                { text!(language => "page.night.another") }</button>
        },
        Next::EndOfRoute | Next::EndOfCourse => to_certificate(language, "btn p"),
        Next::Home => to_home(language),
    }
}
