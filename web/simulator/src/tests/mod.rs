//! Native tests that give the worker orders, as the page does.

mod agreement;
mod course_page;
mod demo;
mod diagnoses;
mod hour;
mod large_input;
mod links;
mod marked_rows;
mod narration;
mod orders;
mod own_stack;
mod recovery;
mod results;
mod survey;

use crate::host;
use crate::worker::Worker;
use api::SECOND_US;
use lesson::work::Head;
use lesson::{LabWord, Work};
use terminal::{Key, WorkbenchInput};
use wire::{Frame, FromWorker, Keep, ToWorker};

/// The page's side: it keeps what it is told to keep, and passes typed lab words back as orders.
#[derive(Default)]
struct Page {
    worker: Worker,
    /// The work that a reload would find in the storage.
    stored: Work,
    frame: Frame,
}

/// A lesson of the course in which nothing is done yet.
fn begun(file: &str, seed: u64) -> Work {
    let head = Head { seed, text: course::text(file).map(str::to_owned), ..Head::default() };
    Work::new(file, head.in_this_build(), Vec::new(), 0, 0)
}

impl Page {
    fn of(work: &Work) -> Self {
        let mut page = Self::default();
        page.open(work);
        page
    }

    fn open(&mut self, work: &Work) {
        self.stored = work.clone();
        self.stored.seen = 0;
        self.give(ToWorker::Start { work: work.clone().into(), foreign: false });
        while self.frame.playing.is_some() {
            self.give(ToWorker::Auto(16));
        }
    }

    fn give(&mut self, order: ToWorker) -> Vec<FromWorker> {
        let answer = self.worker.run(order);
        let all = [host::take_told(), answer].concat();
        let mut words = Vec::new();
        for news in &all {
            if let FromWorker::Keep(change) = news {
                self.keep(change.clone());
            } else if let FromWorker::Frame(frame) = news {
                self.frame.clone_from(frame);
            } else if let FromWorker::Word { word, .. } = news {
                words.push(*word);
            }
        }
        for (word, order) in [(LabWord::Undo, ToWorker::Undo), (LabWord::Redo, ToWorker::Redo)] {
            if words.contains(&word) {
                self.give(order);
            }
        }
        all
    }

    fn keep(&mut self, change: Keep) {
        match change {
            Keep::Act(act) => self.stored.inputs.push(act),
            Keep::Inputs { inputs, .. } => self.stored.inputs = inputs,
            Keep::Reached(now, passed, _) => {
                self.stored.now = now;
                self.stored.passed = Some(passed);
            }
            Keep::Record(record) => self.stored.record = record,
            Keep::Beside => {}
        }
    }

    /// Types a line over what stands at the prompt.
    fn enter(&mut self, machine: &str, line: &str) -> Vec<FromWorker> {
        self.give(ToWorker::Input(WorkbenchInput::Insert {
            machine: machine.into(),
            text: line.into(),
        }));
        self.give(ToWorker::Input(WorkbenchInput::Key { machine: machine.into(), key: Key::Enter }))
    }

    fn wait(&mut self, seconds: u64) {
        let until = self.worker.lab.workbench().now().after_us(seconds * SECOND_US);
        while self.worker.lab.workbench().now() < until {
            self.give(ToWorker::Advance(until.since_us(self.worker.lab.workbench().now())));
        }
    }
}
