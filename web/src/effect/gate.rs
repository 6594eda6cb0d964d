//! Stands before the desk while the program's second part is on its way.
//!
//! What concerns the page alone is done at once. All else waits in its order and is done when the
//! second part is there; until then [`Front`] shows the lab as it begins, with what is typed in
//! its prompts. What it shows is a likeness: the desk gets every key and has the last word.
//!
//! **Invariant:** no order reaches the desk before [`Effect::Begin`].

use super::front::Front;
use super::{Runs, later_runner};
use crate::action::{Action, Effect, Order};
use crate::components::writer;
use crate::lessons;
use crate::platform::{dom, frame, rest, storage};
use crate::state::{Notice, Rest, Save, Wait};
use lesson::work::{LESSON_LINK, LINK};
use yew::Callback;

/// Behind the page's address: a lesson's name or address.
const LESSON: &str = "?licao=";
/// A free lab's machines, as lessons write them.
const CLUSTER: &str = "?cluster=";
/// The panes that a course's page wants of this one in its frame, then `&cluster=…` or `&licao=…`,
/// and `&from=` its origin (`web/embed.js`).
const EMBED: &str = "?embed=";

/// Carries effects out, now or later.
pub(crate) struct Gate {
    front: Front,
    queue: Vec<Order>,
    wait: Wait,
    runner: Option<Box<dyn Runs>>,
    dispatch: Callback<Action>,
}

impl Gate {
    /// Opens the lesson that the page's address names, the lab that was open last, or the first
    /// lesson.
    pub(crate) fn new(dispatch: Callback<Action>) -> (Self, Vec<Action>) {
        let mut gate = Self::empty(dispatch);
        let mut actions = Vec::new();
        // The runner listens to the origin that the address names, so the address is read first.
        let asked = dom::take_address(&[LINK, LESSON_LINK, LESSON, CLUSTER, EMBED]);
        let asked = asked.map(|asked| own_part(&held(asked))).unwrap_or_default();
        if rest::is_to_come() {
            actions.push(Action::Rest(Rest::Coming(0)));
        } else {
            gate.runner = Some(later_runner(gate.dispatch.clone()));
        }
        let first = || lessons::LIST.first().map(|lesson| lesson.file.to_owned());
        let file = |name: &str| [name.trim_end_matches(".md"), ".md"].concat();
        let open = || storage::setting("open").or_else(first).unwrap_or_default();
        let order = if asked.starts_with(LINK) || asked.starts_with(LESSON_LINK) {
            Order::OpenWork(asked)
        } else if let Some(shape) = asked.strip_prefix(CLUSTER) {
            Order::OpenLesson(["@", shape].concat())
        } else {
            match asked.strip_prefix(LESSON) {
                Some(address) if address.starts_with("https://") => {
                    let address = address.to_owned();
                    actions.push(Action::Notice(Notice::AskLesson { address }));
                    Order::OpenLesson(open())
                }
                name => Order::OpenLesson(name.map_or_else(open, file)),
            }
        };
        actions.extend(gate.order(order));
        if storage::storage().is_none() {
            actions.push(Action::Saved(Save::Absent));
        }
        (gate, actions)
    }

    fn empty(dispatch: Callback<Action>) -> Self {
        Self {
            front: Front::default(),
            queue: Vec::new(),
            wait: Wait::Nothing,
            runner: None,
            dispatch,
        }
    }

    /// Does what concerns the page at once, and passes orders on or keeps them; what follows comes
    /// back.
    pub(crate) fn run(&mut self, effect: Effect) -> Vec<Action> {
        match effect {
            Effect::Theme(dark) => {
                let name = if dark { "dark" } else { "light" };
                dom::set_root("data-theme", name);
                storage::set_setting("theme", name);
            }
            Effect::Language(language) => {
                dom::set_root("lang", language.tag());
                storage::set_setting("language", language.tag());
            }
            Effect::Keep(name, value) => {
                storage::set_setting(name, &value);
            }
            Effect::Download { name, text } => return download(&name, &text),
            Effect::Copy(text) => dom::copy(&text),
            Effect::TypeOver(text) => dom::type_over(writer::FIELD, &text),
            Effect::Cursor(units) => dom::put_cursor(writer::FIELD, units),
            Effect::Bring => rest::bring(self.dispatch.clone()),
            Effect::Begin => return self.begin(later_runner(self.dispatch.clone())),
            // These happen when the page is drawn.
            Effect::Focus | Effect::Reveal(_) => {}
            Effect::FreeLab => return self.order(Order::OpenLesson(storage::free_lab())),
            Effect::Desk(order) => return self.order(order),
        }
        Vec::new()
    }

    fn order(&mut self, mut order: Order) -> Vec<Action> {
        if let Order::OpenLesson(slot) = &mut order {
            *slot = lessons::place(std::mem::take(slot));
        }
        match &mut self.runner {
            Some(runner) => runner.run(order),
            // time stands still
            None if order.is_time() => Vec::new(),
            None => self.wait(order),
        }
    }

    fn wait(&mut self, order: Order) -> Vec<Action> {
        let before = self.wait;
        let mut actions = Vec::new();
        match &order {
            Order::OpenLesson(file) if lessons::beside(file) && !lessons::may_be_former(file) => {
                // It comes back as a text that was read, and waits then.
                lessons::bring(file, self.front.is_empty(), &self.dispatch);
                return Vec::new();
            }
            Order::OpenLesson(file) => {
                let kept = storage::is_kept(file).then(|| storage::passed(file));
                actions =
                    self.another(kept.is_some(), |f| f.open(file, lessons::embedded(file), kept));
            }
            Order::ReadLesson { name, text } => {
                let kept = lessons::known(name) && storage::is_kept(name);
                let kept = kept.then(|| storage::passed(name));
                actions = self.another(kept.is_some(), |f| f.open(name, Some(text), kept));
            }
            Order::Restart => actions = self.another(false, Front::restart),
            Order::Model(model) => actions = self.another(false, |f| f.free(*model)),
            Order::Input(input) => {
                let asked = self.front.input(input, 1);
                self.asked(asked);
            }
            Order::Repeat(times, input) => {
                let asked = self.front.input(input, *times);
                self.asked(asked);
            }
            Order::NextEvent
            | Order::StepStart
            | Order::Answer { .. }
            | Order::Hint
            | Order::ShowMe
            | Order::Undo(_)
            | Order::Redo
            | Order::Travel(_)
            | Order::Choose(_)
            | Order::FetchLesson(_)
            | Order::Files(_)
            | Order::Outside
            | Order::Quote(..)
            | Order::Share(_) => self.asked(true),
            Order::OpenWork(_) => actions = self.another(true, |f| f.open("", None, Some(0))),
            Order::Why(_)
            | Order::KeepHere
            | Order::NewEdition
            | Order::StopHere
            | Order::TakeBack
            | Order::Pieces(..)
            | Order::Reopen(..)
            | Order::DeleteLab(_)
            | Order::Draft(_)
            | Order::Look(..)
            | Order::Prove(..)
            | Order::Advance(_)
            | Order::Auto(_)
            | Order::Skip(_)
            | Order::TurnPage
            | Order::Follow(_) => {}
        }
        self.queue.push(order);
        if self.wait != before {
            actions.push(Action::Wait(self.wait));
        }
        actions.extend(self.front.publish());
        actions
    }

    fn another(&mut self, kept: bool, open: impl FnOnce(&mut Front) -> Vec<Action>) -> Vec<Action> {
        self.wait = if kept { Wait::Work } else { Wait::Nothing };
        open(&mut self.front)
    }

    /// Someone wants to see what comes of it.
    fn asked(&mut self, asked: bool) {
        if asked {
            self.wait = self.wait.max(Wait::Asked);
        }
    }

    /// The second part is there: everything that waited is done, in its order.
    fn begin(&mut self, mut runner: Box<dyn Runs>) -> Vec<Action> {
        let queue = std::mem::take(&mut self.queue);
        let mut actions: Vec<Action> = queue.into_iter().flat_map(|e| runner.run(e)).collect();
        // Which terminal a lesson begins in was said before, and another may have been opened.
        actions.retain(|action| !matches!(action, Action::Terminal(_)));
        self.runner = Some(runner);
        self.front = Front::default();
        actions
    }
}

/// The request of a page around this one, in the form of an address.
fn held(asked: String) -> String {
    let Some(wanted) = asked.strip_prefix(EMBED) else { return asked };
    let mut lab = String::new();
    for (k, part) in wanted.split('&').enumerate() {
        match part.strip_prefix("from=") {
            Some(origin) => dom::set_root(frame::FROM, origin),
            None if k == 0 => dom::set_root(frame::PANES, part),
            None => lab = ["?", part].concat(),
        }
    }
    lab
}

/// What other sites put behind an address that they pass on, as far as it could belong to an
/// address of a lesson.
const FOREIGN: [&str; 6] = ["fbclid=", "gclid=", "utm_", "igsh", "mc_", "ref="];

/// An address' end without what was put behind it. No name of a lesson and no cluster has an `&`.
fn own_part(asked: &str) -> String {
    let mut parts = asked.split('&');
    let first = parts.next().unwrap_or_default();
    if !first.contains("://") {
        return first.to_owned();
    }
    let own = parts.filter(|part| !FOREIGN.iter().any(|name| part.starts_with(name)));
    own.fold(first.to_owned(), |address, part| [&address, "&", part].concat())
}

/// Offers a text as a file.
pub(super) fn download(name: &str, text: &str) -> Vec<Action> {
    match dom::download(name, text) {
        Ok(()) => Vec::new(),
        Err(_) => vec![Action::Notice(Notice::Plain(name.to_owned()))],
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::state::Frame;
    use share::Rc;
    use shell::{DeskInput, Key};
    use std::cell::RefCell;

    /// Remembers what it was asked to do.
    struct Diary(Rc<RefCell<Vec<Order>>>);

    impl Runs for Diary {
        fn run(&mut self, order: Order) -> Vec<Action> {
            self.0.borrow_mut().push(order);
            vec![Action::Terminal("node2".into()), Action::Hint]
        }
    }

    fn gate() -> Gate {
        let mut gate = Gate::empty(Callback::noop());
        let text = lessons::embedded(lessons::LIST[0].file).unwrap().to_owned();
        gate.order(Order::ReadLesson { name: "minha.md".into(), text });
        gate
    }

    fn key(key: Key) -> Order {
        Order::Input(DeskInput::Key { machine: "node1".into(), key })
    }

    fn text(text: &str) -> Order {
        Order::Input(DeskInput::Text { machine: "node1".into(), text: text.into() })
    }

    fn frame(actions: &[Action]) -> Option<&Frame> {
        actions.iter().rev().find_map(|a| {
            let Action::Frame(frame) = a else { return None };
            Some(frame.as_ref())
        })
    }

    #[test]
    fn what_is_typed_is_seen_at_once_and_everything_happens_later_in_its_order() {
        let mut gate = gate();
        let asked = [text("docker psx"), key(Key::Backspace), key(Key::Enter), Order::Hint];
        let mut seen = Vec::new();
        for order in &asked {
            seen.extend(gate.order(order.clone()));
        }
        let terminal = &frame(&seen).unwrap().terminals[0].1;
        assert_eq!(terminal.blocks[0].command, "docker ps");
        assert!(terminal.busy && terminal.line.is_empty());
        assert!(gate.order(Order::Advance(16_000)).is_empty(), "time does not stand still");

        let done = Rc::new(RefCell::new(Vec::new()));
        let actions = gate.begin(Box::new(Diary(done.clone())));
        assert!(matches!(done.borrow()[0], Order::ReadLesson { .. }));
        assert_eq!(done.borrow()[1..], asked);
        assert!(!actions.iter().any(|a| matches!(a, Action::Terminal(_))));
        assert!(actions.iter().any(|a| matches!(a, Action::Hint)));

        assert_eq!(gate.order(Order::Advance(16_000)).len(), 2);
        gate.order(key(Key::Tab));
        assert_eq!(done.borrow()[5..], [Order::Advance(16_000), key(Key::Tab)]);
    }

    #[test]
    fn only_what_cannot_be_seen_yet_is_said_to_wait() {
        let waits = |order: Order| {
            let actions = gate().order(order);
            actions.iter().any(|a| matches!(a, Action::Wait(Wait::Asked)))
        };
        assert!(!waits(text("docker")));
        assert!(!waits(key(Key::Left)));
        assert!(!waits(Order::Why(None)));
        assert!(waits(text("docker ps\n")));
        assert!(waits(key(Key::Enter)));
        assert!(waits(key(Key::Tab)));
        assert!(waits(Order::Hint));
        assert!(waits(Order::Undo(1)));
        assert!(waits(Order::Answer { id: "quantas".into(), value: "1".into() }));
        assert!(waits(Order::Input(DeskInput::Fault(lab::Fault::RegistryOff))));
    }

    #[test]
    fn what_other_sites_put_behind_an_address_is_left_out() {
        assert_eq!(own_part("?licao=18-overlay&fbclid=x&a=b"), "?licao=18-overlay");
        assert_eq!(own_part("?cluster=2 machines"), "?cluster=2 machines");
        let file = "?licao=https://a.b/c.md?x=1&y=2";
        assert_eq!(own_part(&[file, "&utm_source=chat"].concat()), file);
    }
}
