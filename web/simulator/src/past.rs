//! Coming back: undo, redo, the start of a step, any instant of the timeline, ways that were left.
//!
//! A lab's history is its acts. Points along it are whole desks, so that an instant is reached by
//! playing only what lies between it and the point before.

use super::election::Chronicle;
use super::traffic::{Traffic, Undone};
use super::{Runner, host};
use api::Timestamp;
use lesson::Player;
use lesson::coaching::file_error::FileError;
use lesson::work::{Act, Deed, Work, settled};
use share::Rc;
use shell::{Desk, DeskInput};
use wire::{Keep, Mark, MarkKind, News};

/// The most points that are kept; beyond them, every other one of the older half goes.
const POINTS: usize = 48;
/// Real milliseconds of simulating after which there is another one.
const POINT_MS: f64 = 50.0;
/// The number of left ways that stay reachable.
const OTHERS: usize = 8;

/// A point to come back to.
#[derive(Clone)]
pub(super) struct Kept {
    pub(super) desk: Desk,
    pub(super) traffic: Traffic,
    chronicle: Chronicle,
    player: Option<Player>,
    passed_at: Vec<Timestamp>,
    acts: usize,
    marks: usize,
    noted: Option<u64>,
    error: Option<Rc<FileError>>,
    /// Where the lesson's step began.
    step: Option<Rc<Kept>>,
}

/// Everything that was done from the lab's start, and where it led.
#[derive(Clone)]
pub(super) struct Way {
    acts: Vec<Act>,
    pub(super) marks: Vec<Mark>,
    points: Vec<Rc<Kept>>,
    pub(super) end: Kept,
}

impl Way {
    /// The instant that it reached.
    pub(super) fn end(&self) -> Timestamp {
        self.end.desk.now()
    }

    /// The lab as it was when time left an instant.
    pub(super) fn desk_at(&self, at: Timestamp) -> Option<Desk> {
        let mut desk = self.points.iter().rfind(|point| point.desk.now() <= at)?.desk.clone();
        let later = self.end.desk.log().inputs.iter().skip(desk.log().inputs.len());
        for logged in later.take_while(|logged| logged.at <= at) {
            desk.advance(logged.at.since_us(desk.now()));
            desk.input(logged.input.clone());
        }
        desk.advance(at.since_us(desk.now()));
        Some(desk)
    }

    /// The way's name: its first command that the other way, given by its marks, does not have.
    pub(super) fn label(&self, other: &[Mark]) -> String {
        let shared = self.marks.iter().zip(other).take_while(|(own, other)| own == other).count();
        let mut own = self.marks.iter().skip(shared);
        let first = own.clone().next();
        let command = own.find(|m| matches!(m.kind, MarkKind::Command | MarkKind::Failed));
        command.or(first).map(|mark| mark.label.clone()).unwrap_or_default()
    }
}

/// Points behind, and all that is not the present way.
#[derive(Default)]
pub(super) struct Past {
    /// In order, the first at the lab's start.
    points: Vec<Rc<Kept>>,
    /// The undone ways, the longest first.
    redo: Vec<Way>,
    /// Ways that were left, the oldest first.
    pub(super) others: Vec<Way>,
    /// While an earlier instant is shown: the way with all that came after it.
    pub(super) present: Option<Way>,
    step_start: Option<Rc<Kept>>,
    pub(super) undone: Option<Undone>,
    /// Sizes of terminals that changed meanwhile.
    sizes: Vec<DeskInput>,
    /// Real milliseconds of simulating since the last point.
    work_ms: f64,
}

impl Runner {
    pub(super) fn can_undo(&self) -> bool {
        self.past.present.is_none() && self.command_before(self.acts.len()).is_some()
    }

    /// The place of the last command before this place that undo may take back.
    fn command_before(&self, place: usize) -> Option<usize> {
        let command = self.acts.iter().take(place).rposition(|act| act.deed.runs())?;
        (settled(&self.acts[command..]) == 0).then_some(command)
    }

    pub(super) const fn can_redo(&self) -> bool {
        self.past.present.is_none() && !self.past.redo.is_empty()
    }

    /// The work with all its acts, whichever instant is shown.
    pub(super) fn whole_work(&self) -> Work {
        let mut work = self.work();
        if let Some(way) = &self.past.present {
            (work.acts, work.now, work.seen) = (way.acts.clone(), way.end().0, 0);
            work.passed = None;
        }
        work
    }

    fn here(&self) -> Kept {
        Kept {
            desk: self.desk.clone(),
            traffic: self.traffic.clone(),
            chronicle: self.chronicle.clone(),
            player: self.player.clone(),
            passed_at: self.passed_at.clone(),
            acts: self.acts.len(),
            marks: self.marks.len(),
            noted: self.noted,
            error: self.error.clone(),
            step: self.past.step_start.clone(),
        }
    }

    /// Keeps a point before something changes the lab.
    pub(super) fn remember(&mut self) {
        if self.past.points.last().is_none_or(|p| p.acts != self.acts.len()) {
            self.keep_point();
        }
    }

    /// Time passed, and simulating it took so many real milliseconds: keeps a point now and then,
    /// so that no instant is far from one.
    pub(super) fn worked(&mut self, ms: f64) {
        self.past.work_ms += ms;
        if self.past.work_ms > POINT_MS {
            self.keep_point();
        }
    }

    fn keep_point(&mut self) {
        self.past.work_ms = 0.0;
        let points = &mut self.past.points;
        if points.len() >= POINTS {
            let mut place = 0;
            points.retain(|_| {
                place += 1;
                place % 2 == 1 || place > POINTS / 2
            });
        }
        let here = Rc::new(self.here());
        self.past.points.push(here);
    }

    /// The lab's start: there is nothing before it.
    pub(super) fn starts_here(&mut self) {
        self.past = Past::default();
        self.step_begins();
        self.remember();
    }

    /// The lab as it began.
    pub(super) fn first_desk(&self) -> Option<Desk> {
        self.past.points.first().map(|point| point.desk.clone())
    }

    /// A step of the lesson begins here.
    pub(super) fn step_begins(&mut self) {
        self.past.step_start = Some(Rc::new(self.here()));
    }

    pub(super) fn whole(&self) -> Way {
        Way {
            acts: self.acts.clone(),
            marks: self.marks.clone(),
            points: self.past.points.clone(),
            end: self.here(),
        }
    }

    /// Takes commands back, and goes to the terminal where the last of them stands at the prompt
    /// again.
    pub(super) fn take_back(&mut self, commands: u32) {
        let ran = self.acts.iter().rev().filter(|act| act.deed.runs());
        let terminal = ran.take(commands as usize).last().and_then(|act| match &act.deed {
            Deed::Input(
                DeskInput::Key { machine, .. }
                | DeskInput::Text { machine, .. }
                | DeskInput::Line { machine, .. },
            ) => Some(machine.clone()),
            Deed::Input(_)
            | Deed::Answer { .. }
            | Deed::Hint
            | Deed::Skip
            | Deed::Own(_)
            | Deed::Traffic(_) => None,
        });
        let (acts, marks) = (self.acts.len(), self.marks.clone());
        self.undo(commands);
        // A line that still ran has no mark yet: it stands at the prompt again.
        let typed = terminal.as_ref().and_then(|name| self.desk.terminal(name)).map(|t| &t.line);
        let marked = marks.get(self.marks.len()).map(|mark| &mark.label);
        let undone = typed.filter(|line| !line.is_empty()).or(marked.filter(|_| typed.is_some()));
        self.undone = (self.acts.len() < acts).then(|| undone.cloned().unwrap_or_default());
        self.out.extend(terminal.map(News::Terminal));
    }

    /// Takes back the last commands, so many of them.
    fn undo(&mut self, commands: u32) {
        if self.past.present.is_some() {
            return;
        }
        let mut to = self.acts.len();
        for _ in 0..commands {
            to = self.command_before(to).unwrap_or(to);
        }
        let Some(at) = self.acts.get(to).map(|act| act.at) else { return };
        let way = self.whole();
        self.go(&way, to, at);
        self.set_aside(way);
        self.rewritten();
    }

    /// Keeps a way that was taken back, for redo and for the strip of its customers.
    fn set_aside(&mut self, way: Way) {
        let longest = self.past.redo.first().unwrap_or(&way);
        self.past.undone = self.undone_try(longest).or(self.past.undone.take());
        self.past.redo.push(way);
    }

    pub(super) fn redo(&mut self) {
        if self.past.present.is_none()
            && let Some(way) = self.past.redo.pop()
        {
            self.past.undone = None;
            self.settle(way);
            self.rewritten();
        }
    }

    pub(super) fn back_to_step(&mut self) {
        let Some(kept) = self.past.step_start.clone() else { return };
        self.branch();
        let way = self.whole();
        self.back_to(&kept, &way);
        self.set_aside(way);
        self.past.step_start = Some(kept);
        if let Some(player) = &mut self.player {
            player.restart_step(&self.desk);
        }
        self.rewritten();
    }

    /// Shows the lab as it was at an instant; at or after the end: as it is.
    pub(super) fn travel(&mut self, to: Timestamp) {
        let way = self.past.present.take().unwrap_or_else(|| self.whole());
        if to >= way.end() {
            self.settle(way);
            self.catch_up();
            return;
        }
        let acts = way.acts.partition_point(|act| act.at <= to.0);
        self.go(&way, acts, to.0);
        self.past.present = Some(way);
    }

    /// Lets time pass in the past: what was done then is done again, up to the present.
    pub(super) fn relive(&mut self, us: u64) {
        let until = self.desk.now().0 + us;
        while let Some(act) = self.past.present.as_ref().and_then(|w| w.acts.get(self.acts.len())) {
            if act.at > until {
                break;
            }
            let act = act.clone();
            self.again(act);
        }
        self.pass(until);
        if self.past.present.as_ref().is_some_and(|way| self.desk.now() >= way.end()) {
            self.travel(self.desk.now());
        }
    }

    /// Something new is done: what lay ahead of here becomes a way of its own.
    pub(super) fn branch(&mut self) {
        let undone = std::mem::take(&mut self.past.redo).into_iter().next();
        let was_past = self.past.present.is_some();
        let left: Vec<Way> = undone.into_iter().chain(self.past.present.take()).collect();
        if left.is_empty() {
            return;
        }
        if let Some(undone) = left.last().filter(|_| was_past).and_then(|way| self.undone_try(way))
        {
            self.past.undone = Some(undone);
        }
        self.past.others.extend(left);
        let over = self.past.others.len().saturating_sub(OTHERS);
        self.past.others.drain(..over);
        self.ways_changed = true;
        if was_past {
            self.rewritten();
            self.catch_up();
        }
    }

    /// Goes over to a way that was left; the one shown is left instead.
    pub(super) fn choose(&mut self, way: usize) {
        if way >= self.past.others.len() {
            return;
        }
        let chosen = self.past.others.remove(way);
        let left = self.past.present.take().unwrap_or_else(|| self.whole());
        let undone = std::mem::take(&mut self.past.redo).into_iter().next();
        self.past.others.extend(undone);
        self.past.others.push(left);
        self.ways_changed = true;
        self.past.undone = None;
        self.settle(chosen);
        self.rewritten();
        self.catch_up();
    }

    /// Lives through the lab's whole history once more, and is then where it was.
    pub(super) fn live_again(&mut self) {
        let way = self.whole();
        let Some(first) = way.points.first() else { return };
        self.back_to(first, &way);
        way.acts.iter().for_each(|act| self.again(act.clone()));
        self.pass(way.end().0);
        self.settle(way);
    }

    /// A terminal's size belongs to the present.
    pub(super) fn put_off_size(&mut self, input: DeskInput) {
        self.past.sizes.push(input);
    }

    fn catch_up(&mut self) {
        for size in std::mem::take(&mut self.past.sizes) {
            self.act(Deed::Input(size));
        }
    }

    /// To the instant at which so many acts of a way were done.
    fn go(&mut self, way: &Way, acts: usize, at: u64) {
        let before = |p: &&Rc<Kept>| p.acts <= acts && p.desk.now().0 <= at;
        let Some(point) = way.points.iter().rev().find(before) else { return };
        self.back_to(point, way);
        for act in way.acts.get(point.acts..acts).unwrap_or_default() {
            self.again(act.clone());
        }
        self.pass(at);
        self.ended = None;
    }

    /// An act that was done before.
    pub(super) fn again(&mut self, act: Act) {
        self.pass(act.at);
        let replaying = std::mem::replace(&mut self.replaying, true);
        self.perform(act);
        self.replaying = replaying;
    }

    /// Simulated time goes on to an instant, however long that takes.
    fn pass(&mut self, to: u64) {
        let replaying = std::mem::replace(&mut self.replaying, true);
        self.advance(to.saturating_sub(self.desk.now().0));
        self.replaying = replaying;
    }

    fn back_to(&mut self, kept: &Kept, way: &Way) {
        self.acts = way.acts.get(..kept.acts).unwrap_or_default().to_vec();
        self.marks = way.marks.get(..kept.marks).unwrap_or_default().to_vec();
        let before = |p: &&Rc<Kept>| p.acts <= kept.acts && p.desk.now() <= kept.desk.now();
        self.past.points = way.points.iter().filter(before).cloned().collect();
        self.put(kept);
    }

    fn settle(&mut self, way: Way) {
        self.put(&way.end);
        (self.acts, self.marks, self.past.points) = (way.acts, way.marks, way.points);
    }

    fn put(&mut self, kept: &Kept) {
        self.desk = kept.desk.clone();
        self.traffic = kept.traffic.clone();
        self.chronicle = kept.chronicle.clone();
        self.pass_over_requests();
        self.player.clone_from(&kept.player);
        self.passed_at.clone_from(&kept.passed_at);
        self.past.step_start.clone_from(&kept.step);
        self.lesson_changed = true;
        self.ended = None;
        (self.undone, self.unmeant, self.asked) = (None, None, None);
        (self.noted, self.error) = (kept.noted, kept.error.clone());
        self.heard = self.player.as_ref().and_then(|it| Some(it.messages().last()?.number));
        self.forget_forecast();
        // Another way may have come to the same revision.
        self.shown.view = Rc::default();
    }

    /// Has the page keep these acts and no others.
    pub(super) fn rewritten(&mut self) {
        host::tell(News::Keep(Keep::Acts(self.acts.clone())));
        self.keep_clock();
    }
}
