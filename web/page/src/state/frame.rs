//! What the lab tells the page: its state after something happened, answers, how far a lesson is.

use super::typing::resize;
use super::{Effect, Order, Part, and, close_request, set};
use crate::picture::{self, Picture};
use crate::progress::Progress;
use crate::state::{Burst, Ended, Frame, Shown, State};
use crate::{editing, lessons, room};
use lab::{HttpOutcome, HttpReply};
use locale::{Tongue, say, text};
use share::Rc;

pub(super) fn take_frame(state: &mut State, frame: Frame) -> Vec<Effect> {
    if state.frame.view.revision != frame.view.revision
        || !Rc::ptr_eq(&state.frame.view, &frame.view)
        || state.frame.images != frame.images
    {
        state.hues = picture::hues(&state.hues, &frame.view);
        let picture =
            Picture::of(&frame.view, &state.hues, frame.shows()).with_images(&frame.images);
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
    if state.picked.as_ref().is_some_and(|picked| !state.picture.has(picked)) {
        state.picked = None;
        effects.push(Effect::Desk(Order::Why(None)));
    }
    // Who types in the past begins a way of their own, and its time runs.
    state.paused &= frame.past || !state.frame.past;
    let progress = frame.lesson.as_ref().and_then(|lesson| state.progress.with(lesson));
    let before = std::mem::replace(&mut state.frame, frame);
    follow_terminal(state, &before);
    effects.extend(super::steps::note_night(state));
    effects.extend(editing::settle(state));
    // Another lab was asked for, and here it is.
    let arrives = state.terminal.is_empty();
    choose_terminals(state, &before);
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
        let ends = old.file == new.file && !old.view.steps.is_empty() && new.step().is_none();
        return [Part::Title]
            .into_iter()
            .chain(ends.then_some(Part::End))
            .map(Effect::Reveal)
            .collect();
    }
    let ends = old.view.current == old.page && new.view.current > new.page;
    ends.then_some(Effect::Reveal(Part::Result)).into_iter().collect()
}

/// The open terminal gets room for a long answer, and what its editor asks is read aloud.
fn follow_terminal(state: &mut State, before: &Frame) {
    let Some(now) = state.terminal_of(&state.terminal).cloned() else { return };
    let old = before.terminals.iter().find(|(name, _)| *name == state.terminal).map(|it| &it.1);
    if old.is_some_and(|old| old.blocks.last() != now.blocks.last()) {
        // While a command runs its room only grows, so that nothing moves to and fro.
        let runs = if now.busy { state.long } else { 0 };
        state.long = room::long_output(&now).max(runs);
    }
    let asks = now.status_line().filter(|line| !line.is_empty());
    if let Some(line) = asks.filter(|_| old.and_then(|old| old.status_line()) != asks) {
        state.summary = line.replace(shell::CARET, "");
    }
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
    let answer = locale::lab_notes(tongue, &answer).into_owned();
    [end, answer, meaning.replace('`', "").replace("**", "")].join(" ")
}

pub(super) fn take_passed(state: &mut State, lessons: Vec<(String, usize)>) -> Vec<Effect> {
    let further = |progress: Progress, (file, passed): (String, usize)| {
        let found = lessons::find(&file);
        found
            .and_then(|lesson| progress.with_steps(lesson, lesson.worth(&file, passed)))
            .unwrap_or(progress)
    };
    let progress = lessons.into_iter().fold((*state.progress).clone(), further);
    advance(state, progress)
}

/// The course was taken further.
fn advance(state: &mut State, progress: Progress) -> Vec<Effect> {
    let kept = Effect::Keep("progress", progress.to_text());
    and(set(&mut state.progress, Rc::new(progress)), kept)
}

/// The open terminal, and the one beside it, are two of those that there are. A new step puts its
/// second machine beside the open one.
fn choose_terminals(state: &mut State, before: &Frame) {
    let of_step = |frame: &Frame| frame.lesson.as_ref().map(|it| it.machines.clone());
    let (used, names) = (of_step(&state.frame), || state.frame.terminals.iter().map(|it| &it.0));
    let exists = |machine: &&String| names().any(|name| name == *machine);
    let best = || used.iter().flatten().filter(exists).chain(names());
    if !exists(&&state.terminal) {
        state.terminal = best().next().cloned().unwrap_or_default();
    }
    if state.beside == state.terminal || !exists(&&state.beside) || used != of_step(before) {
        state.beside = best().find(|name| **name != state.terminal).cloned().unwrap_or_default();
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
        // The page that `curl` prints takes no room from the map, which draws that request's way.
        state.long = 0;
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
