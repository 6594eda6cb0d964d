//! A lab in the real worker, driven by orders as the page drives it.

use super::{eventually, start_afresh};
use crate::platform::worker;
use api::{Release, SECOND_US};
use lab::SwarmView;
use lesson::work::{Head, Work};
use std::cell::RefCell;
use std::collections::VecDeque;
use std::rc::Rc;
use terminal::{FinishedLine, WorkbenchInput};
use wire::{End, Frame, FromWorker, Keep, ToWorker};
use yew::Callback;

/// The page's end of the wire, and what it has heard.
#[derive(Default)]
pub(super) struct Lab {
    /// The last frame.
    pub(super) frame: Frame,
    /// The work with the inputs that the simulator wanted kept.
    pub(super) work: Work,
    pub(super) ended: Option<FinishedLine>,
    end: End,
    inbox: Rc<RefCell<VecDeque<Vec<u8>>>>,
}

impl Lab {
    /// A swarm of `manager1` to `manager3`, `worker1` and `worker2`.
    pub(super) async fn swarm() -> Self {
        Self::start(Work::new("", Head::free(7, (3, 5), Release::NEWEST), Vec::new(), 0, 0)).await
    }

    pub(super) async fn start(work: Work) -> Self {
        start_afresh().await;
        let mut lab = Self { work: work.clone(), ..Self::default() };
        let inbox = Rc::clone(&lab.inbox);
        let answered = Callback::from(move |bytes| inbox.borrow_mut().push_back(bytes));
        worker::listen(answered, Callback::noop());
        lab.order(ToWorker::Start { work: work.into(), foreign: false }).await;
        lab
    }

    /// Gives an order, and hears all news until it is carried out.
    pub(super) async fn order(&mut self, order: ToWorker) {
        worker::send(order.to_bytes());
        loop {
            assert!(eventually(|| !self.inbox.borrow().is_empty()).await, "no answer to {order:?}");
            let bytes = self.inbox.borrow_mut().pop_front().unwrap();
            let answer = self.end.read(&bytes);
            answer.news.into_iter().for_each(|news| self.hear(news));
            if answer.done {
                return;
            }
        }
    }

    fn hear(&mut self, news: FromWorker) {
        if let FromWorker::Frame(frame) = news {
            self.frame = *frame;
            self.ended = self.frame.ended.take().map(|ended| ended.line).or(self.ended.take());
        } else if let FromWorker::Keep(Keep::Act(act)) = news {
            self.work.inputs.push(act);
        } else if let FromWorker::Keep(Keep::Reached(now, passed, _)) = news {
            self.work.now = now;
            self.work.passed = Some(passed);
        }
    }

    /// Lets time pass until something holds, for two simulated minutes at most.
    pub(super) async fn until(&mut self, what: &str, holds: impl Fn(&Self) -> bool) {
        let begun = self.frame.now;
        while !holds(self) {
            assert!(self.frame.now.since_us(begun) < 120 * SECOND_US, "waited in vain: {what}");
            self.order(ToWorker::Advance(SECOND_US)).await;
        }
    }

    pub(super) async fn pass(&mut self, seconds: u64) {
        let end = self.frame.now.after_us(seconds * SECOND_US);
        self.until("time passes", |lab| lab.frame.now >= end).await;
    }

    pub(super) async fn types(&mut self, machine: &str, text: &str) {
        self.order(ToWorker::Input(WorkbenchInput::Text {
            machine: machine.into(),
            text: text.into(),
        }))
        .await;
    }

    /// Types a line, and waits for its end.
    pub(super) async fn run(&mut self, machine: &str, line: &str) -> FinishedLine {
        self.ended = None;
        self.types(machine, &format!("{line}\n")).await;
        self.until(line, |lab| lab.ended.is_some()).await;
        self.ended.take().unwrap()
    }

    /// The output of a line that must succeed.
    pub(super) async fn output(&mut self, machine: &str, line: &str) -> String {
        let ended = self.run(machine, line).await;
        assert_eq!(ended.exit, 0, "{line}: {}", ended.screen);
        ended.screen
    }

    pub(super) fn view(&self) -> &SwarmView {
        self.frame.view.swarm.as_ref().unwrap()
    }

    /// The machine of each task's container that really runs, in the lab's order.
    pub(super) fn placement(&self) -> Vec<&str> {
        let mut names = Vec::new();
        for machine in self.frame.view.machines.iter().filter(|machine| machine.powered) {
            for container in &machine.containers {
                if container.status == api::ContainerStatusWord::Running {
                    names.push(machine.name.as_str());
                }
            }
        }
        names
    }

    pub(super) fn leader(&self) -> Option<&str> {
        let mut machines = self.frame.view.machines.iter();
        machines.find(|machine| machine.powered && machine.leads).map(|machine| &*machine.name)
    }
}
