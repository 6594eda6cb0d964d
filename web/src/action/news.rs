//! What the lab tells the page: its state after something happened, answers, how far a lesson is.

use super::typing::resize;
use super::{Effect, Order, Part, and, close_request, set};
use crate::lessons;
use crate::picture::{self, Picture};
use crate::progress::Progress;
use crate::state::{Burst, Ended, Frame, Picked, Shown, State};
use lab::{HttpOutcome, HttpReply};
use locale::{Tongue, say, text};
use share::Rc;

pub(super) fn take_frame(state: &mut State, frame: Frame) -> Vec<Effect> {
    if state.frame.view.revision != frame.view.revision
        || !Rc::ptr_eq(&state.frame.view, &frame.view)
    {
        state.hues = picture::hues(&state.hues, &frame.view);
        let picture = Picture::of(&frame.view, &state.hues, frame.shows());
        if *state.picture != picture {
            state.picture = Rc::new(picture);
        }
    }
    let mut effects = follow_step(state, &frame);
    if let Some(ended) = &frame.ended {
        state.summary = heard(state.language, ended);
        if state.request.as_ref().is_some_and(|shown| shown.is_stale(&state.picture)) {
            close_request(state);
        }
    }
    if matches!(state.picked, Some(Picked::Task(id)) if state.picture.task(id).is_none()) {
        state.picked = None;
        effects.push(Effect::Desk(Order::Why(None)));
    }
    // Who types in the past begins a way of their own, and its time runs.
    state.paused &= frame.past || !state.frame.past;
    let progress = frame.lesson.as_ref().and_then(|lesson| state.progress.with(lesson));
    state.frame = frame;
    // Another lab was asked for, and here it is.
    let arrives = state.terminal.is_empty();
    choose_terminals(state);
    effects.extend(resize(state));
    // Who writes a lesson goes on writing.
    let writes = state.draft.as_ref().is_some_and(|draft| draft.open);
    if arrives && !state.terminal.is_empty() && !writes {
        effects.push(Effect::Focus);
    }
    if let Some(progress) = progress {
        effects.extend(advance(state, progress));
    }
    effects
}

/// A new step begins at its title, and a step that ends shows its result.
fn follow_step(state: &mut State, frame: &Frame) -> Vec<Effect> {
    let (Some(old), Some(new)) = (&state.frame.lesson, &frame.lesson) else { return Vec::new() };
    if (&old.file, old.page) != (&new.file, new.page) {
        state.summary = new
            .step()
            .map_or(text!(state.language => "page.finished"), |step| &step.heading)
            .to_owned();
        return vec![Effect::Reveal(Part::Title)];
    }
    let ends = old.view.current == old.page && new.view.current > new.page;
    ends.then_some(Effect::Reveal(Part::Result)).into_iter().collect()
}

/// An answer of at most so many lines and bytes is read aloud.
const SHORT: (usize, usize) = (3, 300);

/// The words of a screen reader after a command: its end, its answer if short, the lab's note,
/// and its explanation.
fn heard(tongue: Tongue, Ended { line, meaning }: &Ended) -> String {
    let typed = line.line.lines().next().unwrap_or_default();
    let end = match line.exit {
        0 => say!(tongue => "page.finished-ok", line = typed),
        exit => say!(tongue => "page.finished-bad", line = typed, status = exit),
    };
    let lines = line.screen.lines().count();
    let answer = match lines <= SHORT.0 && line.screen.len() <= SHORT.1 {
        true => line.screen.trim().to_owned(),
        false => say!(tongue => "page.long-answer", count = lines),
    };
    let meaning = meaning.as_deref().unwrap_or_default();
    let answer = match &line.note {
        Some(note) => [answer.as_str(), note].join(" "),
        None => answer,
    };
    [end, answer, meaning.replace('`', "").replace("**", "")].join(" ")
}

pub(super) fn take_passed(state: &mut State, lessons: Vec<(String, usize)>) -> Vec<Effect> {
    let further = |progress: Progress, (file, passed): (String, usize)| {
        let found = lessons::find(&file);
        found.and_then(|lesson| progress.with_steps(lesson, passed)).unwrap_or(progress)
    };
    let progress = lessons.into_iter().fold((*state.progress).clone(), further);
    advance(state, progress)
}

/// The course was taken further.
fn advance(state: &mut State, progress: Progress) -> Vec<Effect> {
    let kept = Effect::Keep("progress", progress.to_text());
    and(set(&mut state.progress, Rc::new(progress)), kept)
}

/// The open terminal, and the one beside it, are two of those that there are.
fn choose_terminals(state: &mut State) {
    let names = || state.frame.terminals.iter().map(|(name, _)| name);
    if !names().any(|name| *name == state.terminal) {
        let of_step = state.frame.lesson.as_ref().and_then(|lesson| lesson.machine.clone());
        let of_step = of_step.filter(|machine| names().any(|name| name == machine));
        state.terminal = of_step.or_else(|| names().next().cloned()).unwrap_or_default();
    }
    if state.beside == state.terminal || !names().any(|name| *name == state.beside) {
        state.beside = names().find(|name| **name != state.terminal).cloned().unwrap_or_default();
    }
}

/// The answering task as a label: `.1 node3`, or the container's short id.
fn label(state: &State, reply: &HttpReply) -> Option<(String, u8)> {
    let HttpOutcome::Ok { machine, task, container, .. } = &reply.outcome else { return None };
    let card = state.picture.cards.get(machine.0 as usize);
    let on = card.map_or("", |c| c.name.as_str());
    let found = task.and_then(|id| state.picture.task(id)).map(|(_, t)| (t.short.clone(), t.hue));
    let (who, hue) = found.unwrap_or_else(|| (container.short(), 0));
    Some((format!("{who} {on}"), hue))
}

pub(super) fn take_replies(state: &mut State, replies: Vec<HttpReply>) -> Vec<Effect> {
    for reply in replies {
        let who = label(state, &reply);
        if let Some(burst) = &mut state.burst
            && burst.host == reply.host
            && burst.port == reply.port
            && burst.seen() < burst.sent
        {
            count(burst, who);
        } else {
            state.burst.take_if(|burst| burst.seen() >= burst.sent);
        }
        let (host, port, picture) = (reply.host.clone(), reply.port, state.picture.clone());
        state.request = Some(Shown { host, port, reply: Some(Rc::new(reply)), picture });
    }
    Vec::new()
}

fn count(burst: &mut Burst, who: Option<(String, u8)>) {
    let Some((label, hue)) = who else {
        burst.failed += 1;
        return;
    };
    match burst.answers.iter_mut().find(|a| a.0 == label) {
        Some(answer) => answer.2 += 1,
        None => burst.answers.push((label, hue, 1)),
    }
}
