//! Chooses the command of a step's text that the page highlights.
//!
//! | module | job |
//! |---|---|
//! | `bookmark` | follows the typed lines through the text, and proposes the next command |
//! | `route` | merges the text with the solution, so that a copy can play the rest of the step |
//!
//! A copy verifies each proposal. If the step cannot be finished from there, the bookmark moves to
//! the nearest command from which it can, and which undoes no progress. If there is none, the
//! highlight is withdrawn.

mod bookmark;
mod route;

pub(super) use bookmark::Bookmark;
pub(crate) use route::{GAP, command, commands};

use super::Playthrough;
use super::recovery::loss::Loss;
use super::recovery::preparation::Preparation;
use super::recovery::probe::{End, Run, Weight};
use super::trail::Trail;
use route::{Route, Tail};
use std::collections::VecDeque;

#[derive(Default)]
pub(super) struct Guide {
    /// Whether the bookmark or the lab has changed since the last trial began.
    is_stale: bool,
    trial: Option<Box<Trial>>,
    withdrawal: Option<Withdrawal>,
}

/// No command of the text leads to the end of the step.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Withdrawal {
    /// The student had no reason to leave the text, or its next command would do harm.
    Stranded,
    /// The step leaves its work to the student, who may be on a way of their own.
    Unguided,
}

struct Trial {
    /// Brings a copy of the lab to rest. Each tail starts there.
    start: Preparation,
    /// The first one is being played.
    tails: VecDeque<Tail>,
    run: Option<Run>,
    /// The bookmark's proposal, if the student has left the text.
    strayed_at: Option<usize>,
    /// The result if no better tail is found.
    fallback: Result<usize, Withdrawal>,
}

impl Guide {
    pub(super) fn note_change(&mut self) {
        self.is_stale = true;
        self.trial = None;
    }

    /// The lab is in another step, or at another point of its history.
    pub(super) fn reset(&mut self) {
        *self = Self { is_stale: true, ..Self::default() };
    }

    pub(super) const fn is_withdrawn(&self) -> bool {
        self.withdrawal.is_some()
    }

    pub(super) fn needs_recovery(&self) -> bool {
        self.withdrawal == Some(Withdrawal::Stranded) && !self.is_stale && self.trial.is_none()
    }

    /// A drill or a rehearsal cannot be played between two keys, so its step is not verified.
    pub(super) fn has_work(&self, present: &Playthrough, trail: &Trail) -> bool {
        let Some(step) = present.player().step() else { return false };
        let is_affordable = match Weight::of_open_step(present) {
            Weight::Light => true,
            Weight::Trial => trail.bookmark.has_strayed || self.is_withdrawn(),
            Weight::Heavy => false,
        };
        (self.is_stale || self.trial.is_some())
            && is_affordable
            && !step.console.entries.is_empty()
            && !step.solutions.is_empty()
            && !trail.is_running()
    }

    /// Plays one more event on a copy. Says whether the trial has ended.
    pub(super) fn advance(&mut self, present: &Playthrough, bookmark: &mut Bookmark) -> bool {
        if std::mem::take(&mut self.is_stale) {
            self.trial = Trial::new(present, bookmark).map(Box::new);
        }
        let Some(trial) = &mut self.trial else { return true };
        let Some(result) = trial.advance(present.player().current()) else { return false };
        self.trial = None;
        self.withdrawal = result.err();
        if let Ok(next) = result {
            bookmark.move_to(next);
        }
        true
    }
}

impl Trial {
    fn new(present: &Playthrough, bookmark: &Bookmark) -> Option<Self> {
        let proposed = bookmark.next;
        let route = Route::of(present.player().step()?)?;
        let is_stranded = route.is_all_in_text() || route.may_change_at(proposed);
        Some(Self {
            start: Preparation::of_rest(present),
            tails: route.tails_around(proposed).into(),
            run: None,
            strayed_at: bookmark.has_strayed.then_some(proposed),
            fallback: Err(if is_stranded { Withdrawal::Stranded } else { Withdrawal::Unguided }),
        })
    }

    /// At the end, gives the place of the text's command from which the step passes.
    fn advance(&mut self, step: usize) -> Option<Result<usize, Withdrawal>> {
        if self.start.advance() {
            return None;
        }
        let Some(tail) = self.tails.front() else { return Some(self.fallback) };
        let run = self.run.get_or_insert_with(|| Run::new(self.start.copy.clone(), &tail.way));
        let end = run.advance();
        // A line without an end shows nothing against the text, but may be the effect of a slip.
        let is_endless = end == Some(End::Unknown) && self.strayed_at.is_none();
        let passes = run.has_passed(step) || is_endless;
        if passes {
            let Some(proposed) = self.strayed_at else { return Some(Ok(tail.next)) };
            let ticks = self.start.copy.player().ticks(self.start.copy.workbench());
            let unticks = ticks.iter().any(|(line, _)| run.opened.contains(line));
            let removes = !Loss::between(&self.start.copy, run.copy()).objects.is_empty();
            if !unticks && !removes && !run.was_refused {
                return Some(Ok(tail.next));
            }
            // The step may still ask for a removal that has not had its turn.
            if !unticks && (!removes || tail.next >= proposed) {
                self.fallback = self.fallback.or(Ok(tail.next));
            }
        }
        if passes || end.is_some() {
            self.run = None;
            self.tails.pop_front();
        }
        None
    }
}
