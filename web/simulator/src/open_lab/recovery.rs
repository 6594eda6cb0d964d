//! Lets the history search for a recovery between the learner's keys, and shows what it offers.
//!
//! The page orders a slice of the search only while a frame asks for one and no other answer is
//! owed. None begins within seconds of a key, or before all parts of the program have come. A
//! check's trial cannot be cut, so the search enters such a step only when an offer is due.

use super::OpenLab;
use super::show::Showing;
use crate::host;
use lesson::StepView;
use lesson::playthrough::Recovery;
use lesson::script::transcript::{Action, Verb};
use wire::{FromWorker, Keep, Offer, SolutionState, Todo};

/// The real milliseconds of one slice, which is the longest that an order should wait for it.
const SLICE_MS: f64 = 6.0;
/// While the learner waits for an offer, fewer pictures are drawn between the slices.
const URGENT_SLICE_MS: f64 = 30.0;

impl OpenLab {
    /// Whether the page is to send [`wire::ToWorker::Search`]. The solutions of later steps would
    /// make the worker wait for parts of its program that have not come yet.
    pub(super) fn wants_to_search(&self) -> bool {
        self.history.is_searching()
            && !self.is_reopening()
            && !matches!(self.show, Some(Showing::Typing(_)))
            && host::is_whole()
    }

    /// Whether the learner is to be told that the search runs. It rests while a solution is typed.
    pub(super) fn is_search_awaited(&self) -> bool {
        self.history.is_search_awaited() && !matches!(self.show, Some(Showing::Typing(_)))
    }

    /// Plays one slice of the search, or of a diagnosis, which the student is looking at.
    pub(crate) fn search(&mut self) -> Option<FromWorker> {
        let start = host::milliseconds();
        if self.wants_to_diagnose() {
            return self.diagnose_until(start + SLICE_MS).then_some(FromWorker::Searching);
        }
        if !self.wants_to_search() {
            return None;
        }
        let slice_ms = if self.history.is_search_urgent() { URGENT_SLICE_MS } else { SLICE_MS };
        let is_guiding = self.history.is_trying_due_command();
        // A new highlight does not wait for the rest of the search.
        while self.history.search_on() && self.history.is_trying_due_command() == is_guiding {
            if host::milliseconds() - start > slice_ms && self.history.is_searching() {
                return Some(FromWorker::Searching);
            }
        }
        self.fleeting().is_lesson_shown = false;
        None
    }

    pub(crate) fn ask_way_back(&mut self) {
        self.history.ask_for_help();
        self.fleeting().is_lesson_shown = false;
    }

    pub(crate) fn go_back(&mut self) {
        if !self.history.go_back() {
            return;
        }
        // A reload loses the branch that was left, and would take the edited files with it.
        if !self.history.left_files().is_empty() {
            host::tell(FromWorker::Keep(Keep::Beside));
        }
        self.keep_undone();
    }

    pub(crate) fn recover_files(&mut self) {
        self.leave_past();
        self.history.recover_files();
        self.keep_clock();
    }

    /// Puts the solution that works in front of the open step's others.
    pub(super) fn fit_solution(&self, step: &mut StepView) -> SolutionState {
        match self.history.solution() {
            way if way == step.solutions.first() => SolutionState::Whole,
            Some(rest) => {
                step.solutions.insert(0, rest.clone());
                SolutionState::Rest
            }
            None => SolutionState::Fails,
        }
    }
}

pub(super) fn offer(recovery: &Recovery) -> Offer {
    let repair = recovery.repair().iter().filter_map(todo).collect();
    Offer { text: recovery.text.clone(), repair, button: recovery.button.clone() }
}

/// A repair has a verb only where no terminal works.
fn todo(action: &Action) -> Option<Todo> {
    match action {
        Action::Command { machine, text } => {
            Some(Todo::Command { machine: machine.clone(), line: text.clone() })
        }
        Action::Verb(Verb::PowerOn(machine) | Verb::Thaw(machine)) => {
            Some(Todo::Revive(machine.clone()))
        }
        Action::Verb(verb) => verb.typed(locale::Language::reader()).map(Todo::Words),
        Action::Answer { .. } => None,
    }
}
