//! A lesson of three steps, and a stand-in for the simulator that reports what is done in it.

use crate::storage::{Found, Journal, Open, Seat, Slot, device};
use api::SECOND_US;
use lesson::Work;
use lesson::work::{Bindings, Date, Head, TimedInput, UserInput};
use std::pin::pin;
use std::task::{Context, Poll, Waker};
use terminal::{Key, WorkbenchInput};

pub(super) const STEPS: u32 = 3;

/// The result of work that the browser in memory never makes wait.
pub(super) fn at_once<T>(work: impl Future<Output = T>) -> T {
    match pin!(work).poll(&mut Context::from_waker(Waker::noop())) {
        Poll::Ready(result) => result,
        Poll::Pending => unreachable!("the browser in memory answers at once"),
    }
}

fn solution(step: u32) -> String {
    format!("docker network create -d overlay n{step}")
}

/// The text of a lesson after so many corrections of a word.
pub(super) fn text(file: &str, corrections: u32) -> String {
    let id = file.trim_end_matches(".md");
    let mut text = format!("---\nid: {id}\ntitle: {id}\ncluster: 1 manager\n---\nV{corrections}\n");
    for step in 0..STEPS {
        text += &format!(
            "## {id}: P{step}\nCrie.\n```check\nstep p{step}\nnetwork n{step} exists\n```\n\
             ```solution\nroot@node1 $ {}\n```\n",
            solution(step)
        );
    }
    text
}

fn line(line: String) -> UserInput {
    UserInput::Workbench(WorkbenchInput::Line { machine: "node1".into(), line })
}

/// The steps that a replay of these inputs passes by an instant. A command takes some time.
pub(super) fn proved(inputs: &[TimedInput], now: u64) -> u32 {
    let end = now.max(inputs.last().map_or(0, |act| act.at));
    let mut passed = 0;
    for act in inputs.iter().filter(|act| act.input.runs() && act.at < end) {
        passed += u32::from(passed < STEPS && act.input == line(solution(passed)));
    }
    passed
}

pub(super) fn new_work(file: &str, text: String, seed: u64) -> Work {
    let head = Head { seed, text: Some(text), ..Head::default() };
    Work::new(file, head, Vec::new(), 30 * SECOND_US, 0)
}

/// The work of another device, in which the first step was done.
pub(super) fn with_first_step(mut work: Work) -> Work {
    let bindings = Some(Bindings::default());
    work.inputs.push(TimedInput {
        at: work.now,
        input: line(solution(0)),
        bindings,
        continues: false,
    });
    (work.now, work.passed) = (work.now + 2 * SECOND_US, Some(1));
    work
}

/// A kept work after its replay.
pub(super) fn open(seat: Seat, slot: &Slot) -> Open {
    let mut journal = Journal::at(seat, slot);
    let Found::Lab(work) = journal.load(&at_once(journal.pieces())) else {
        unreachable!("{:?} is damaged", journal.slot)
    };
    let mut open = Open::kept(journal, *work);
    open.work.now = open.work.now.max(open.work.inputs.last().map_or(0, |act| act.at));
    wait(&mut open);
    open
}

pub(super) fn wait(open: &mut Open) {
    let now = open.work.now + 2 * SECOND_US;
    open.keep_reached(now, proved(&open.work.inputs, now), String::new());
}

fn act(open: &mut Open, input: UserInput) {
    let bindings = input.runs().then(Bindings::default);
    open.keep_act(TimedInput { at: open.work.now, input, bindings, continues: false });
}

/// Presses keys that change nothing, so that the work grows beyond one piece.
pub(super) fn fidget(open: &mut Open, keys: u64) {
    for _ in 0..keys {
        act(
            open,
            UserInput::Workbench(WorkbenchInput::Key {
                machine: "node1".into(),
                key: Key::Backspace,
            }),
        );
    }
}

pub(super) fn run(open: &mut Open, command: &str) {
    act(open, line(command.to_owned()));
    let mut record = open.work.record.clone();
    record.note_date(Date { ms: device::now_ms(), zone: 0 });
    open.keep_record(record);
    wait(open);
}

pub(super) fn solve(open: &mut Open, steps: u32) {
    for _ in 0..steps {
        run(open, &solution(open.work.passed.unwrap_or(0)));
    }
}

/// Goes to other acts, as undo and redo do.
pub(super) fn turn_to(open: &mut Open, inputs: Vec<TimedInput>, now: u64) {
    let passed = proved(&inputs, now);
    open.keep_inputs(inputs, now, passed);
}

pub(super) fn undo(open: &mut Open) {
    if let Some(last) = open.work.inputs.iter().rposition(|act| act.input.runs()) {
        turn_to(open, open.work.inputs[..last].to_vec(), open.work.inputs[last].at);
    }
}
