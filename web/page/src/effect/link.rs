//! The page's end of the way to the simulator: the orders that are not carried out yet, and the
//! picture that is shown meanwhile.
//!
//! What was typed is noted in the storage until it has become an input, so a reload loses nothing.
//!
//! **Invariant:** a lab gets what a person does in it once and in its order, and only after the
//! work that was kept of it has been played.

use super::echo;
use lesson::work::UserInput;
use locale::Language;
use std::collections::VecDeque;
use support::Rc;
use terminal::{TerminalView, WorkbenchInput};
use wire::{Answer, End, Frame, FromWorker, Keep, LessonShown, ToWorker, Wait};

/// Real milliseconds without a word after which a simulator that has an order counts as stuck.
const STUCK_MS: f64 = 2000.0;

/// The way to one worker.
pub(super) struct Link {
    send: fn(Vec<u8>),
    end: End,
    /// The orders that the worker has and has not carried out, and those that it has not got yet.
    sent: VecDeque<ToWorker>,
    unsent: VecDeque<ToWorker>,
    /// While a lab is being opened: the orders that are meant for it.
    held: Option<Vec<ToWorker>>,
    /// The oldest order that was sent has become an input already.
    acted: bool,
    /// That act runs something.
    has_run: bool,
    /// Whether the worker takes orders now.
    listens: bool,
    /// The simulator's last picture.
    real: Frame,
    /// The lab that is being opened or started, as it will begin.
    preview: Frame,
    changed: bool,
    /// The lab that is being started was asked for before the simulator had come.
    early: bool,
    /// When the simulator was first found silent, and whether it has been for too long.
    silent_since: Option<f64>,
    stuck: bool,
    pause: Pause,
}

/// Keeps the search for a recovery from delaying the answer to a command.
#[derive(Clone, Copy, PartialEq)]
enum Pause {
    None,
    /// It lasts so many milliseconds from the next look at the clock.
    For(f64),
    Until(f64),
}

impl Pause {
    /// The answer to a command is drawn within this time.
    const AFTER_ENTER_MS: f64 = 400.0;
    /// A person reads a line once more before Enter.
    const WITHIN_LINE_MS: f64 = 3000.0;

    fn after(self, order: &ToWorker) -> Self {
        if order.is_routine() || is_size(order) {
            return self;
        }
        match order.input() {
            Some(_) if echo::asks(order) => Self::For(Self::AFTER_ENTER_MS),
            Some(_) => Self::For(Self::WITHIN_LINE_MS),
            // Whoever presses a button has stopped typing.
            None => Self::None,
        }
    }

    fn at(self, now_ms: f64) -> Self {
        match self {
            Self::For(ms) => Self::Until(now_ms + ms),
            Self::Until(end) if now_ms < end => self,
            Self::Until(_) | Self::None => Self::None,
        }
    }
}

const fn is_start(order: &ToWorker) -> bool {
    matches!(order, ToWorker::Start { .. })
}

const fn is_jump(order: &ToWorker) -> bool {
    matches!(order, ToWorker::Travel(_))
}

const fn is_size(order: &ToWorker) -> bool {
    matches!(order, ToWorker::Input(WorkbenchInput::Resize { .. }))
}

impl Link {
    /// A link to a worker that is still to come. No lab is open.
    pub(super) fn new(send: fn(Vec<u8>)) -> Self {
        Self {
            send,
            end: End::default(),
            sent: VecDeque::new(),
            unsent: VecDeque::from([ToWorker::Language(Language::reader())]),
            held: Some(Vec::new()),
            acted: false,
            has_run: false,
            listens: false,
            real: Frame::default(),
            preview: Frame::default(),
            changed: false,
            early: false,
            silent_since: None,
            stuck: false,
            pause: Pause::None,
        }
    }

    fn orders(&self) -> impl Iterator<Item = &ToWorker> {
        self.sent.iter().chain(&self.unsent)
    }

    /// The orders that the lab on the screen has not carried out.
    fn open(&self) -> Vec<&ToWorker> {
        if let Some(held) = &self.held {
            return held.iter().collect();
        }
        let mut open: Vec<&ToWorker> = self.orders().collect();
        open.split_off(open.iter().rposition(|order| is_start(order)).unwrap_or(0))
    }

    /// What was typed or done in that lab and is no input yet.
    pub(super) fn unkept(&self) -> Vec<WorkbenchInput> {
        let kept = self.sent.front().filter(|_| self.acted);
        let open = self.open().into_iter().filter(|order| !is_size(order));
        let unkept = open.filter(|order| kept.is_none_or(|kept| !std::ptr::eq(kept, *order)));
        unkept.filter_map(ToWorker::input).cloned().collect()
    }

    /// Whether the simulator still owes the answer to something that a person did.
    pub(super) fn is_open(&self) -> bool {
        self.orders().any(|order| !order.is_routine())
    }

    /// Whether that answer can be expected at once.
    pub(super) fn is_answering(&self) -> bool {
        self.listens && !self.stuck && self.sent.iter().any(|order| !order.is_routine())
    }

    /// Whether a command is unanswered, or another thing whose result a person waits for.
    pub(super) fn is_asked(&self) -> bool {
        self.orders().any(echo::asks)
    }

    /// Whether the simulator has not finished the time of the last picture.
    pub(super) fn is_behind(&self) -> bool {
        self.orders().any(ToWorker::is_time)
    }

    /// Whether the simulator has not yet come to the end of the work in the open lab.
    pub(super) fn is_starting(&self) -> bool {
        self.orders().any(is_start) || self.real.playing.is_some()
    }

    /// Whether the open lab would take an order without a wait.
    pub(super) fn is_ready(&self) -> bool {
        self.listens && !self.stuck && self.held.is_none() && !self.is_starting()
    }

    /// Whether the simulator is busy with this command, which is the last that became an input.
    pub(super) fn is_running(&self, command: &UserInput) -> bool {
        let Some(order) = self.sent.front().filter(|_| !self.is_starting()) else { return false };
        let is_busy = |(name, terminal): &(String, Rc<TerminalView>)| {
            terminal.busy && command.terminal() == Some(name)
        };
        let lets_time_pass =
            order.is_time() || matches!(order, ToWorker::Skip(_) | ToWorker::NextEvent);
        self.has_run || lets_time_pass && self.real.terminals.iter().any(is_busy)
    }

    /// Whether what the simulator shows is a lab that the person has left.
    fn is_previewed(&self) -> bool {
        self.held.is_some() || self.orders().any(is_start)
    }

    /// The worker has begun or ceased to take orders.
    pub(super) fn listens(&mut self, listens: bool) {
        self.listens = listens;
        self.flush();
    }

    /// Passes an order on, now or later. Time stands still until there is a lab to pass in.
    pub(super) fn give(&mut self, order: ToWorker) {
        if order.is_time() && (!self.listens || self.is_previewed()) {
            return;
        }
        self.changed |= !order.is_routine();
        self.pause = self.pause.after(&order);
        if is_jump(&order) {
            // Of the places over which a slider is dragged, only the newest is still wanted.
            self.unsent.pop_back_if(|earlier| is_jump(earlier));
        }
        match &mut self.held {
            Some(held) if order.needs_lab() => held.push(order),
            Some(_) | None => self.unsent.push_back(order),
        }
        self.flush();
    }

    /// A lab is being opened. It is shown as `preview`, and orders wait for it.
    pub(super) fn hold(&mut self, preview: Frame) {
        self.held.get_or_insert_default();
        (self.preview, self.changed) = (preview, true);
    }

    /// Puts the lesson that the simulator has read into the preview, if that is still its lab's.
    pub(super) fn show_early(&mut self, lesson: LessonShown) {
        if self.held.is_none() && !self.unsent.iter().any(is_start) {
            (self.preview.lesson, self.changed) = (Some(Rc::new(lesson)), true);
        }
    }

    /// Drops the orders that wait for a lab. A terminal tells its size only once, so that stays.
    pub(super) fn forget_held(&mut self) {
        self.held.iter_mut().for_each(|held| held.retain(is_size));
    }

    /// Passes these orders on, and behind them those that waited for a lab.
    pub(super) fn release(&mut self, first: Vec<ToWorker>) {
        self.early = !self.listens;
        self.unsent.extend(first.into_iter().chain(self.held.take().into_iter().flatten()));
        self.changed = true;
        self.flush();
    }

    /// Sends what may be sent. What is meant for a lab waits until the work in it has been played,
    /// and a jump until the one before it has ended.
    fn flush(&mut self) {
        while self.listens && !self.sent.iter().any(is_start) {
            if self.unsent.front().is_some_and(is_jump) && self.sent.iter().any(is_jump) {
                return;
            }
            let mut next = Some(0);
            if self.real.playing.is_some() {
                if let Some(start) = self.unsent.iter().position(is_start) {
                    // The person has left the lab that is being played, with all that waited for
                    // it.
                    let left: Vec<ToWorker> = self.unsent.drain(..start).collect();
                    let others = left.into_iter().rev().filter(|order| !order.needs_lab());
                    others.for_each(|order| self.unsent.push_front(order));
                }
                next = self.unsent.iter().position(ToWorker::passes_a_replay);
            }
            let Some(order) = next.and_then(|next| self.unsent.remove(next)) else { return };
            (self.send)(order.to_bytes());
            self.sent.push_back(order);
        }
    }

    /// Takes a message of the simulator, and gives back all its news but the picture.
    pub(super) fn hear(&mut self, bytes: &[u8]) -> Vec<FromWorker> {
        self.early &= self.is_previewed();
        let Answer { done, mut news } = self.end.read(bytes);
        let done = if done { self.sent.pop_front() } else { None };
        let acted = news.iter().any(|news| matches!(news, FromWorker::Keep(Keep::Act(_))));
        self.acted = done.is_none() && (self.acted || acted);
        let runs = |it: &_| matches!(it, FromWorker::Keep(Keep::Act(act)) if act.input.runs());
        self.has_run = done.is_none() && (self.has_run || news.iter().any(runs));
        self.silent_since = None;
        self.changed |= done.as_ref().is_some_and(|order| !order.is_routine());
        // Work that was played ends in the terminal where it was done, unless the person has begun
        // to use another one.
        let started = done.as_ref().is_some_and(is_start);
        let in_use = self.unsent.iter().any(|order| !is_size(order) && !order.is_routine());
        let chosen = (started || self.real.playing.is_some()) && in_use;
        let left = self.is_previewed();
        news.retain_mut(|news| {
            if let FromWorker::Frame(frame) = news {
                (self.real, self.changed) = (std::mem::take(&mut **frame), true);
                return false;
            }
            if let FromWorker::Played(percent) = *news {
                self.changed |= self.real.playing.replace(percent) != Some(percent);
                return false;
            }
            let is_terminal = matches!(news, FromWorker::Terminal(_));
            !(is_terminal && (chosen || left))
        });
        self.flush();
        news
    }

    /// Whether the last message found a lab in its preview, waiting for a slow simulator.
    pub(super) const fn was_early(&self) -> bool {
        self.early
    }

    /// Lets the simulator search for a recovery, if it wants to and owes nobody an answer.
    pub(super) fn let_search(&mut self) {
        let is_free = self.listens && !self.is_previewed() && self.orders().all(ToWorker::is_time);
        if self.real.is_searching && is_free && self.pause == Pause::None {
            self.give(ToWorker::Search);
        }
    }

    /// The picture to draw, if it has changed: the last one, with what was typed since.
    pub(super) fn publish(&mut self) -> Option<Frame> {
        if !std::mem::take(&mut self.changed) {
            return None;
        }
        let ended = self.real.ended.take();
        let mut frame = match self.is_previewed() {
            true => self.preview.clone(),
            false => Frame { ended, customer: self.real.customer.take(), ..self.real.clone() },
        };
        let open = self.open();
        echo::apply(&mut frame, &open);
        if !self.listens && open.into_iter().any(echo::asks) {
            frame.wait = frame.wait.max(Wait::Asked);
        }
        Some(frame)
    }

    /// Looks at the clock, and lets an idle simulator search. Says whether the simulator is stuck,
    /// when that has changed.
    pub(super) fn watch(&mut self, now_ms: f64) -> Option<bool> {
        self.pause = self.pause.at(now_ms);
        self.let_search();
        // A search ends by itself.
        let silent =
            self.listens && self.sent.front().is_some_and(|order| *order != ToWorker::Search);
        self.silent_since = silent.then(|| self.silent_since.unwrap_or(now_ms));
        let stuck = self.silent_since.is_some_and(|since| now_ms - since > STUCK_MS);
        (std::mem::replace(&mut self.stuck, stuck) != stuck).then_some(stuck)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use lesson::Work;
    use lesson::work::TimedInput;
    use std::cell::RefCell;

    thread_local! {
        static SENT: RefCell<Vec<ToWorker>> = RefCell::default();
    }

    fn lab(machine: &str) -> Frame {
        let terminal = Rc::new(TerminalView::fresh(machine, "10.0.0.1"));
        Frame { terminals: Rc::new(vec![(machine.into(), terminal)]), ..Frame::default() }
    }

    fn start() -> ToWorker {
        ToWorker::Start { work: Work::default().into(), foreign: false }
    }

    fn typed(text: &str) -> ToWorker {
        ToWorker::Input(WorkbenchInput::Text { machine: "node1".into(), text: text.into() })
    }

    /// A link whose lab with `node1` is started, and whose worker has not come.
    fn link() -> Link {
        let mut link =
            Link::new(|bytes| SENT.with_borrow_mut(|s| s.push(ToWorker::from_bytes(&bytes))));
        link.hold(lab("node1"));
        link.release(vec![start()]);
        link
    }

    fn answer(link: &mut Link, simulator: &mut End, news: Vec<FromWorker>) -> Vec<FromWorker> {
        link.hear(&simulator.write(&Answer { done: true, news }))
    }

    #[test]
    fn what_is_typed_is_seen_at_once_and_everything_happens_later_in_its_order() {
        let mut link = link();
        link.give(typed("ls"));
        assert_eq!(link.publish().unwrap().wait, Wait::Nothing);
        link.give(ToWorker::Auto(16));
        link.give(ToWorker::Hint);
        let frame = link.publish().unwrap();
        assert_eq!((frame.terminals[0].1.line.as_str(), frame.wait), ("ls", Wait::Asked));
        assert!(SENT.take().is_empty());
        link.listens(true);
        let mut simulator = End::default();
        (0..2).for_each(|_| drop(answer(&mut link, &mut simulator, Vec::new())));
        assert_eq!(SENT.take()[1..], [start(), typed("ls"), ToWorker::Hint]);
    }

    #[test]
    fn what_is_typed_waits_for_the_end_of_a_replay_and_is_unkept_until_it_is_an_act() {
        let (mut link, mut simulator) = (link(), End::default());
        let played = |playing| vec![FromWorker::Frame(Box::new(Frame { playing, ..lab("node1") }))];
        link.listens(true);
        link.give(typed("ls"));
        answer(&mut link, &mut simulator, Vec::new());
        answer(&mut link, &mut simulator, played(Some(40)));
        link.give(ToWorker::Auto(16));
        assert_eq!(SENT.take()[2..], [ToWorker::Auto(16)]);
        answer(&mut link, &mut simulator, vec![FromWorker::Played(70)]);
        let frame = link.publish().unwrap();
        assert_eq!((frame.terminals[0].1.line.as_str(), frame.playing), ("ls", Some(70)));
        link.give(ToWorker::Auto(16));
        assert_eq!(SENT.take(), [ToWorker::Auto(16)]);
        answer(&mut link, &mut simulator, played(None));
        assert_eq!(SENT.take(), [typed("ls")]);

        let input = UserInput::Workbench(link.unkept().remove(0));
        let act = TimedInput { at: 0, input, bindings: None, continues: false };
        link.hear(
            &simulator.write(&Answer { done: false, news: vec![FromWorker::Keep(Keep::Act(act))] }),
        );
        assert_eq!(link.unkept(), []);
    }

    #[test]
    fn a_command_runs_while_it_is_entered_or_keeps_its_terminal_busy() {
        let enter = typed("sleep 9\n");
        let input = UserInput::Workbench(enter.input().unwrap().clone());
        let act = TimedInput { at: 0, input: input.clone(), bindings: None, continues: false };
        for (order, is_act, busy, is_running) in [
            (enter.clone(), true, false, true),
            (enter, false, false, false),
            (ToWorker::Auto(16), false, true, true),
            (ToWorker::Auto(16), false, false, false),
            (ToWorker::Travel(api::Timestamp(1)), false, true, false),
            (ToWorker::Language(Language::English), false, true, false),
        ] {
            let mut link = link();
            link.listens(true);
            link.sent.clear();
            let terminal = Rc::new(TerminalView { busy, ..TerminalView::fresh("node1", "") });
            link.real.terminals = Rc::new(vec![("node1".into(), terminal)]);
            link.give(order.clone());
            let news = Vec::from_iter(is_act.then(|| FromWorker::Keep(Keep::Act(act.clone()))));
            link.hear(&End::default().write(&Answer { done: false, news }));
            assert_eq!(link.is_running(&input), is_running, "{order:?}");
        }
    }

    #[test]
    fn a_picture_of_the_lab_that_was_left_is_not_shown() {
        let (mut link, mut simulator) = (link(), End::default());
        link.listens(true);
        link.hold(lab("node2"));
        link.give(typed("for the second lab"));
        answer(&mut link, &mut simulator, Vec::new());
        let late =
            vec![FromWorker::Frame(Box::new(lab("node1"))), FromWorker::Terminal("node1".into())];
        assert!(answer(&mut link, &mut simulator, late).is_empty());
        assert_eq!(link.publish().unwrap().terminals[0].0, "node2");
        link.release(vec![start()]);
        answer(&mut link, &mut simulator, vec![FromWorker::Frame(Box::new(lab("real")))]);
        assert_eq!(SENT.take()[2..], [start(), typed("for the second lab")]);
        assert_eq!(link.publish().unwrap().terminals[0].0, "real");
    }

    #[test]
    fn a_dragged_slider_sends_its_newest_place_and_passes_no_key() {
        let (mut link, mut simulator) = (link(), End::default());
        link.listens(true);
        link.sent.clear();
        SENT.take();
        let jump = |second| ToWorker::Travel(api::Timestamp(second));
        for order in [jump(1), jump(2), jump(3), typed("l"), jump(4), jump(5)] {
            link.give(order);
        }
        while link.is_open() {
            answer(&mut link, &mut simulator, Vec::new());
        }
        assert_eq!(SENT.take(), [jump(1), jump(3), typed("l"), jump(5)]);
    }

    #[test]
    fn only_a_long_silence_over_an_order_is_being_stuck() {
        let (mut link, mut simulator) = (link(), End::default());
        assert_eq!((link.watch(0.0), link.watch(9000.0)), (None, None), "it has not come yet");
        link.listens(true);
        assert_eq!((link.watch(9000.0), link.watch(12_000.0)), (None, Some(true)));
        answer(&mut link, &mut simulator, Vec::new());
        assert_eq!(link.watch(12_010.0), Some(false));
    }

    #[test]
    fn a_search_waits_for_a_line_that_is_being_typed_and_not_for_a_hint() {
        for (order, now_ms, may_search) in [
            (typed("ls"), 1000.0, false),
            (typed("ls"), 4000.0, true),
            (typed("ls\n"), 100.0, false),
            (typed("ls\n"), 1000.0, true),
            (ToWorker::Hint, 0.0, true),
        ] {
            let mut link = link();
            link.listens(true);
            link.sent.clear();
            link.real.is_searching = true;
            link.give(order);
            link.watch(0.0);
            assert!(!SENT.take().contains(&ToWorker::Search));
            link.sent.clear();
            link.watch(now_ms);
            assert_eq!(SENT.take() == [ToWorker::Search], may_search, "{now_ms}");
        }
    }
}
