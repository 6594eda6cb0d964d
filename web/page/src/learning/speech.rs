//! What a screen reader hears of the lesson and its coach.
//!
//! The panes have no live regions, because Orca says a region with marked words several times and
//! in pieces. Their news goes into the page's one region as plain text.

use super::checks::is_due;
use super::{coach, result};
use crate::shared::{Screen, Shared};
use lesson::format::markdown::plain_blocks;
use lesson::{State, StepView};
use locale::{Language, say, text};
use wire::{Frame, LessonShown};

/// Says what the new frame shows and `before` did not.
pub(super) fn follow(shared: &mut Shared, before: &Frame) {
    let (language, frame) = (shared.language, &shared.frame);
    let is_same = (&frame.lesson, &frame.undone, &frame.hang)
        == (&before.lesson, &before.undone, &before.hang);
    if is_same || shared.screen != Screen::Lab {
        return;
    }
    let mut news = remarks(language, frame);
    if place(frame) == place(before) {
        let known = remarks(language, before);
        news.retain(|remark| !known.contains(remark));
    } else if let Some(lesson) = &frame.lesson {
        news.insert(0, opening(language, lesson));
    }
    for sentence in news {
        say(shared, &sentence);
    }
}

/// Says a sentence without the marks of its code.
fn say(shared: &mut Shared, sentence: &str) {
    if !sentence.is_empty() {
        shared.announce(sentence.replace('`', ""));
    }
}

/// The lesson's file and its open page. A preview has no steps, and so no page.
fn place(frame: &Frame) -> Option<(&str, usize)> {
    let lesson = frame.lesson.as_ref().filter(|lesson| !lesson.view.steps.is_empty())?;
    Some((&lesson.file, lesson.page))
}

/// The text of a step that opens. The cursor stays at the prompt, so nothing else would read it.
/// Behind the last step the ending's heading takes the focus.
fn opening(language: Language, lesson: &LessonShown) -> String {
    let Some(step) = lesson.step() else { return String::new() };
    let text = format!("{}. {}", step.heading, plain_blocks(&step.body));
    if lesson.page > 0 {
        return text;
    }
    let way = text!(language => "page.to-lesson");
    format!("{}. {way}. {} {text}", lesson.view.title, plain_blocks(&lesson.view.intro))
}

/// All that comes and goes while a step is open.
fn remarks(language: Language, frame: &Frame) -> Vec<String> {
    let mut all = Vec::from_iter(frame.undone.iter().map(|line| coach::undone(language, line)));
    all.extend(frame.hang.clone());
    let Some(lesson) = &frame.lesson else { return all };
    let open = lesson.step().filter(|step| !step.passed);
    all.extend(open.into_iter().flat_map(|step| verdicts(language, lesson, step)));
    all.push(plain_blocks(&lesson.message));
    if let Some(step) = open {
        all.extend(step.hints.iter().map(|hint| plain_blocks(hint)));
        let mut asks = step.asks.iter();
        let awaited = asks.find(|(ask, given)| given.is_none() || step.wrong.contains(&ask.id));
        all.extend(
            awaited.map(|(ask, _)| [text!(language => "page.waiting"), &ask.question].concat()),
        );
    } else if let Some(step) = lesson.step() {
        all.push(result::spoken(language, step, &lesson.view));
    }
    all.extend(lesson.has_way_back.then(|| say!(language => "page.ask-way-back")));
    all.extend(lesson.offer.as_ref().map(|offer| offer.text.clone()));
    all
}

/// The lines that are met, are broken or only need time, and the answers that are not accepted.
fn verdicts(language: Language, lesson: &LessonShown, step: &StepView) -> Vec<String> {
    let mut all = Vec::new();
    for line in step.listed() {
        match line.state {
            State::Met => all.push([text!(language => "page.met"), &line.text].concat()),
            State::Broken => all.push([text!(language => "page.broken"), &line.text].concat()),
            State::Pending | State::Waiting if is_due(lesson, line.line) => {
                all.push(format!("{}. {}", line.text, text!(language => "page.lead.wait")));
            }
            State::Pending | State::Waiting => {}
        }
    }
    for (ask, given) in &step.asks {
        let Some(given) = given.as_ref().filter(|_| step.wrong.contains(&ask.id)) else { continue };
        let answered = say!(language => "page.answered", answer = ask.worded(given));
        all.push(format!("{answered}. {}", text!(language => "page.not-yet")));
    }
    all
}
