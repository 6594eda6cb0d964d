//! The page's end of the way to the simulator: the orders that are not carried out yet, and the
//! picture that is shown meanwhile.
//!
//! **Invariant:** the simulator gets every order but those of time, once and in its order.

use super::echo;
use crate::state::{Frame, Wait};
use crate::wire::{End, News, Order};
use locale::Tongue;
use std::collections::VecDeque;

/// Real milliseconds without a word after which a simulator that has an order counts as stuck.
const STUCK_MS: f64 = 2000.0;

/// The way to one worker.
pub(super) struct Link {
    send: fn(Vec<u8>),
    end: End,
    /// The orders that are not carried out yet. The worker has the first `sent` of them.
    orders: VecDeque<Order>,
    sent: usize,
    /// Whether the worker takes orders now.
    listens: bool,
    /// While a lab is being opened: the orders that are meant for it.
    held: Option<Vec<Order>>,
    /// The simulator's last picture.
    real: Frame,
    /// The lab that is being opened or started, as it will begin.
    preview: Option<Frame>,
    changed: bool,
    /// A person may have chosen a terminal in the preview, because the simulator was slow to come.
    early: bool,
    /// When the simulator was first found silent, and whether it has been for too long.
    silent_since: Option<f64>,
    stuck: bool,
}

const fn is_start(order: &Order) -> bool {
    matches!(order, Order::Start { .. })
}

impl Link {
    /// A link to a worker that is still to come. No lab is open.
    pub(super) fn new(send: fn(Vec<u8>)) -> Self {
        Self {
            send,
            end: End::default(),
            orders: VecDeque::from([Order::Language(Tongue::reader())]),
            sent: 0,
            listens: false,
            held: Some(Vec::new()),
            real: Frame::default(),
            preview: None,
            changed: false,
            early: false,
            silent_since: None,
            stuck: false,
        }
    }

    /// Whether the simulator still owes the answer to something that a person did.
    pub(super) fn is_open(&self) -> bool {
        self.orders.iter().any(|order| !order.is_time())
    }

    /// Whether one of those is a command, or another thing whose result the person waits for.
    pub(super) fn is_asked(&self) -> bool {
        self.orders.iter().any(echo::asks)
    }

    /// Whether the simulator has not finished the time of the last picture.
    pub(super) fn is_behind(&self) -> bool {
        self.orders.iter().any(Order::is_time)
    }

    /// Whether the simulator has not yet come to the end of the work in the open lab.
    pub(super) fn is_starting(&self) -> bool {
        self.orders.iter().any(is_start) || self.real.playing.is_some()
    }

    /// The worker has begun or ceased to take orders.
    pub(super) fn listens(&mut self, listens: bool) {
        self.listens = listens;
        self.flush();
    }

    /// Passes an order on, now or later. Time stands still until there is a lab to pass in.
    pub(super) fn give(&mut self, order: Order) {
        if order.is_time() && (!self.listens || self.held.is_some()) {
            return;
        }
        self.changed |= !order.is_time();
        match &mut self.held {
            Some(held) if order.needs_lab() => held.push(order),
            Some(_) | None => self.orders.push_back(order),
        }
        self.flush();
    }

    /// Like [`Self::give`], but ahead of the orders that wait for the lab.
    pub(super) fn give_first(&mut self, order: Order) {
        self.orders.push_back(order);
    }

    /// A lab is being opened. It is shown as `preview`, and orders wait for it.
    pub(super) fn hold(&mut self, preview: Frame) {
        self.held.get_or_insert_default();
        (self.preview, self.changed) = (Some(preview), true);
    }

    /// Drops the orders that wait for a lab.
    pub(super) fn forget_held(&mut self) {
        self.held.iter_mut().for_each(Vec::clear);
    }

    /// The orders that waited for a lab go on, to the lab that was started last.
    pub(super) fn release(&mut self) {
        self.early = !self.listens;
        self.orders.extend(self.held.take().into_iter().flatten());
        self.changed = true;
        self.flush();
    }

    fn flush(&mut self) {
        while let Some(order) = self.orders.get(self.sent).filter(|_| self.listens) {
            (self.send)(order.to_bytes());
            self.sent += 1;
        }
    }

    /// Takes a message of the simulator, and gives back all its news but the picture.
    pub(super) fn hear(&mut self, bytes: &[u8]) -> Vec<News> {
        let mut answer = self.end.read(bytes);
        self.silent_since = None;
        let done = if answer.done { self.orders.pop_front() } else { None };
        self.sent -= usize::from(done.is_some());
        self.changed |= done.as_ref().is_some_and(|order| !order.is_time());
        let chosen = self.early && done.as_ref().is_some_and(is_start);
        let left = self.is_previewed();
        answer.news.retain_mut(|news| {
            if let News::Frame(frame) = news {
                (self.real, self.changed) = (std::mem::take(&mut **frame), true);
                return false;
            }
            let is_terminal = matches!(news, News::Terminal(_));
            !(is_terminal && (chosen || left) || left && matches!(news, News::Replies(_)))
        });
        answer.news
    }

    /// Whether what the simulator shows is a lab that the person has left.
    fn is_previewed(&self) -> bool {
        self.held.is_some() || self.orders.iter().any(is_start)
    }

    /// The picture to draw, if it has changed: the last one, with what was typed since.
    pub(super) fn publish(&mut self) -> Option<Frame> {
        if !std::mem::take(&mut self.changed) {
            return None;
        }
        let ended = self.real.ended.take();
        let mut frame = match &self.preview {
            Some(preview) if self.is_previewed() => preview.clone(),
            Some(_) | None => Frame { ended, ..self.real.clone() },
        };
        let begin = self.orders.iter().rposition(is_start).unwrap_or(0);
        let open: Vec<&Order> = match &self.held {
            Some(held) => held.iter().collect(),
            None => self.orders.range(begin..).collect(),
        };
        echo::apply(&mut frame, &open);
        if !self.listens && open.into_iter().any(echo::asks) {
            frame.wait = frame.wait.max(Wait::Asked);
        }
        Some(frame)
    }

    /// Looks at the clock. Says whether the simulator is stuck, when that has changed.
    pub(super) fn watch(&mut self, now_ms: f64) -> Option<bool> {
        let silent = self.listens && self.sent > 0;
        self.silent_since = silent.then(|| self.silent_since.unwrap_or(now_ms));
        let stuck = self.silent_since.is_some_and(|since| now_ms - since > STUCK_MS);
        (std::mem::replace(&mut self.stuck, stuck) != stuck).then_some(stuck)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::wire::Answer;
    use lesson::Work;
    use share::Rc;
    use shell::{DeskInput, TerminalView};
    use std::cell::RefCell;

    thread_local! {
        static SENT: RefCell<Vec<Order>> = RefCell::default();
    }

    fn lab(machine: &str) -> Frame {
        let terminal = Rc::new(TerminalView::fresh(machine, "10.0.0.1"));
        Frame { terminals: Rc::new(vec![(machine.into(), terminal)]), ..Frame::default() }
    }

    fn start() -> Order {
        Order::Start { work: Work::default(), foreign: false }
    }

    fn typed(text: &str) -> Order {
        Order::Input(DeskInput::Text { machine: "node1".into(), text: text.into() })
    }

    /// A link whose lab with `node1` is started, and whose worker has not come.
    fn link() -> Link {
        let mut link =
            Link::new(|bytes| SENT.with_borrow_mut(|s| s.push(Order::from_bytes(&bytes))));
        link.hold(lab("node1"));
        link.give_first(start());
        link.release();
        link
    }

    fn answer(link: &mut Link, simulator: &mut End, news: Vec<News>) -> Vec<News> {
        link.hear(&simulator.write(&Answer { done: true, news }))
    }

    #[test]
    fn what_is_typed_is_seen_at_once_and_everything_happens_later_in_its_order() {
        let mut link = link();
        link.give(typed("ls"));
        assert_eq!(link.publish().unwrap().wait, Wait::Nothing);
        link.give(Order::Auto(16));
        link.give(Order::Hint);
        let frame = link.publish().unwrap();
        assert_eq!((frame.terminals[0].1.line.as_str(), frame.wait), ("ls", Wait::Asked));
        assert!(SENT.take().is_empty());
        link.listens(true);
        assert_eq!(SENT.take()[1..], [start(), typed("ls"), Order::Hint]);
    }

    #[test]
    fn a_picture_of_the_lab_that_was_left_is_not_shown() {
        let (mut link, mut simulator) = (link(), End::default());
        link.listens(true);
        link.hold(lab("node2"));
        link.give(typed("for the second lab"));
        answer(&mut link, &mut simulator, Vec::new());
        let late = vec![News::Frame(Box::new(lab("node1"))), News::Terminal("node1".into())];
        assert!(answer(&mut link, &mut simulator, late).is_empty());
        assert_eq!(link.publish().unwrap().terminals[0].0, "node2");
        link.give_first(start());
        link.release();
        assert_eq!(SENT.take()[2..], [start(), typed("for the second lab")]);
        answer(&mut link, &mut simulator, vec![News::Frame(Box::new(lab("real")))]);
        assert_eq!(link.publish().unwrap().terminals[0].0, "real");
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
}
