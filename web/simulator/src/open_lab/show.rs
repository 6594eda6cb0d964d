//! "Mostre-me": a step's solution, typed before the learner's eyes. What it does are acts
//! like the learner's own, kept and undone with them; whoever does something meanwhile takes over.

use super::OpenLab;
use api::Timestamp;
use lesson::script::{Next, Script};
use lesson::work::UserInput;
use terminal::{Key, WorkbenchInput};
use wire::{FromWorker, ToWorker};

/// A line stands in the prompt so long before Enter: time to read it.
const READ_US: u64 = 1_500_000;

#[derive(Debug)]
pub(super) enum Showing {
    /// A copy of the lab is still trying the solution of this step.
    Trying(usize),
    Typing(Show),
}

/// A solution being shown.
#[derive(Debug)]
pub(super) struct Show {
    script: Script,
    /// The step it belongs to.
    step: usize,
    /// The machine whose prompt holds a line, and when Enter follows.
    enter: Option<(String, Timestamp)>,
}

impl OpenLab {
    /// Begins or ends it. It counts as help: all hints are open then.
    pub(crate) fn show_me(&mut self) {
        self.fleeting().is_lesson_shown = false;
        if self.show.take().is_some() {
            return;
        }
        let Some(player) = self.player() else { return };
        let Some(step) = player.step() else { return };
        if step.solutions.is_empty() {
            return;
        }
        let closed = step.hints.len().saturating_sub(player.hints_open(&step.check.id) as usize);
        for _ in 0..closed {
            self.act(UserInput::Hint);
        }
        self.note_solution();
        self.show = Some(Showing::Trying(self.current()));
        self.show_on();
    }

    /// Time went by: the next thing may be due.
    pub(super) fn show_on(&mut self) {
        match self.show.take() {
            Some(Showing::Trying(step)) => self.begin_typing(step),
            Some(Showing::Typing(show)) => self.type_on(show),
            None => {}
        }
    }

    /// Waits for the search, and then types the solution unless that is known to fail.
    fn begin_typing(&mut self, step: usize) {
        if self.wants_to_search() && self.history.is_trying_solution() {
            self.show = Some(Showing::Trying(step));
            return;
        }
        self.fleeting().is_lesson_shown = false;
        if let Some(solution) = self.history.solution().filter(|_| step == self.current()) {
            self.type_on(Show { script: Script::new(solution), step, enter: None });
        }
    }

    fn is_guess(&self, id: &str) -> bool {
        self.player().is_some_and(|player| player.guesses(id))
    }

    /// A guess is the learner's own: the solution makes none, and keeps one that was made.
    fn pass_over(&mut self, id: String) {
        if self.player().is_some_and(|player| !player.answers().contains_key(&id)) {
            self.act(UserInput::Answer { id, value: String::new() });
        }
    }

    fn type_on(&mut self, mut show: Show) {
        while self.watcher().page == show.step {
            if let Some((machine, due)) = &show.enter {
                if self.workbench().now() < *due {
                    self.show = Some(Showing::Typing(show));
                    return;
                }
                let enter = WorkbenchInput::Key { machine: machine.clone(), key: Key::Enter };
                show.enter = None;
                self.act(UserInput::Workbench(enter));
            }
            match show.script.next(self.workbench(), self.player()) {
                Next::Input(WorkbenchInput::Line { machine, line }) if !line.contains('\n') => {
                    self.out.push(FromWorker::Terminal(machine.clone()));
                    let due = Timestamp(self.workbench().now().0 + READ_US);
                    show.enter = Some((machine.clone(), due));
                    self.act(UserInput::Workbench(WorkbenchInput::Insert { machine, text: line }));
                }
                Next::Input(input) => self.act(UserInput::Workbench(input)),
                // The step has passed, so this answer would only replace the student's own.
                Next::Answer { .. } if self.current() > show.step => {}
                Next::Answer { id, .. } if self.is_guess(&id) => self.pass_over(id),
                Next::Answer { id, value } => self.act(UserInput::Answer { id, value }),
                Next::Event => {
                    self.show = Some(Showing::Typing(show));
                    return;
                }
                Next::Done => break,
            }
        }
        self.fleeting().is_lesson_shown = false;
    }
}

/// Whether the learner does something of their own.
pub(super) fn takes_over(order: &ToWorker) -> bool {
    let size = matches!(order, ToWorker::Input(WorkbenchInput::Resize { .. }));
    let own = matches!(
        order,
        ToWorker::Input(_)
            | ToWorker::ConfirmedPaste(_)
            | ToWorker::Answer { .. }
            | ToWorker::SkipStep
            | ToWorker::StepStart
            | ToWorker::GoBack
            | ToWorker::AskWayBack
            | ToWorker::RecoverFiles
            | ToWorker::Undo
            | ToWorker::Redo
            | ToWorker::Travel(_)
            | ToWorker::Choose(_)
    );
    own && !size
}
