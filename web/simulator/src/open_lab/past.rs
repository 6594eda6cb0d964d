//! Moves through the lab's history for the page, and has the page keep where that leads.

use super::OpenLab;
use super::traffic::Undone;
use super::watcher::BranchLog;
use api::Timestamp;
use lesson::playthrough::Branch;
use lesson::work::{UserInput, Work};
use wire::{FromWorker, Mark, MarkKind};

/// What the page needs beside the history.
#[derive(Default)]
pub(super) struct Past {
    pub(super) undone: Option<Undone>,
    /// Terminals that changed their size while the past was shown. A size belongs to the present.
    pub(super) sizes: Vec<UserInput>,
}

/// A branch's name: its first command that the other branch, given by its marks, does not have.
pub(super) fn label(branch: &Branch<BranchLog>, other: &[Mark]) -> String {
    let marks = &branch.memory().marks;
    let shared = marks.iter().zip(other).take_while(|(own, other)| own == other).count();
    let own = &marks[shared..];
    let command = own.iter().find(|mark| matches!(mark.kind, MarkKind::Command | MarkKind::Failed));
    command.or(own.first()).map(|mark| mark.label.clone()).unwrap_or_default()
}

impl OpenLab {
    pub(super) const fn is_in_past(&self) -> bool {
        self.history.present().is_some()
    }

    /// The work with all its inputs, whichever instant is shown.
    pub(crate) fn whole_work(&self) -> Work {
        let mut work = self.work();
        if let Some(present) = self.history.present() {
            work.inputs = present.inputs().to_vec();
            Timestamp(work.now) = present.workbench().now();
            work.seen = 0;
            work.passed = None;
        }
        work
    }

    /// Takes a command back, and goes to the terminal where it stands at the prompt again.
    pub(crate) fn undo(&mut self) {
        let Some(place) = self.history.undoable() else { return };
        let terminal = self.inputs()[place].input.terminal().map(str::to_owned);
        let marks = self.annals().marks.clone();
        self.history.undo();
        self.keep_undone();
        // A line that still ran has no mark yet, and one that came whole is not at the prompt.
        let command = match terminal.as_ref().and_then(|name| self.workbench().terminal(name)) {
            Some(view) if !view.line.is_empty() => Some(view.line.clone()),
            Some(_) => marks.get(self.annals().marks.len()).map(|mark| mark.label.clone()),
            None => None,
        };
        self.fleeting().undone = Some(command.unwrap_or_default());
        self.out.extend(terminal.map(FromWorker::Terminal));
    }

    pub(crate) fn back_to_step(&mut self) {
        self.leave_past();
        self.history.back_to_step();
        self.keep_undone();
    }

    /// Keeps the shorter work, and the strip of the customers who were taken back.
    pub(super) fn keep_undone(&mut self) {
        let undone = self.history.undone().first().and_then(|longest| self.undone_try(longest));
        self.past.undone = undone.or(self.past.undone.take());
        self.keep_all();
    }

    pub(crate) fn redo(&mut self) {
        if self.history.redo() {
            self.past.undone = None;
            self.keep_all();
        }
    }

    pub(crate) fn travel(&mut self, to: Timestamp) {
        self.history.travel(to);
        self.catch_up();
    }

    pub(crate) fn choose(&mut self, branch: usize) {
        if self.history.choose(branch) {
            self.past.undone = None;
            // The two branches may end at the same instant.
            self.screen.frame.others = support::Rc::default();
            self.keep_all();
            self.catch_up();
        }
    }

    /// Makes an earlier instant that is shown the present, because something new is done there.
    pub(super) fn leave_past(&mut self) {
        let Some(present) = self.history.present() else { return };
        self.past.undone = self.undone_try(present).or(self.past.undone.take());
        self.history.branch_off();
        self.keep_all();
        self.catch_up();
    }

    /// Gives the terminals the sizes that were put off. In the past they are put off again.
    pub(super) fn catch_up(&mut self) {
        for size in std::mem::take(&mut self.past.sizes) {
            self.act(size);
        }
    }
}
