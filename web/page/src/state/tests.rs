//! The page's reducer: what follows from what.

use super::*;
use lab::HttpOutcome;
use shell::{Key, TerminalView};

fn with_terminal() -> State {
    let terminals = vec![("node1".to_owned(), Rc::new(TerminalView::default()))];
    State {
        terminal: "node1".into(),
        frame: Frame { terminals: Rc::new(terminals), ..Frame::default() },
        ..State::default()
    }
}

#[test]
fn a_chosen_speed_replaces_the_labs_own_pace() {
    let mut state = State::default();
    assert_eq!(reduce(state.clone(), Action::Tick(16)).1, [Effect::Desk(Order::Auto(16))]);
    state.speed = Speed::Times(1);
    assert_eq!(reduce(state, Action::Tick(16)).1, [Effect::Desk(Order::Advance(16_000))]);
}

#[test]
fn paused_time_stands_and_a_long_sleep_is_no_jump() {
    let state = State { paused: true, ..State::default() };
    assert!(reduce(state, Action::Tick(16)).1.is_empty());
    let effects = reduce(State::default(), Action::Tick(60_000)).1;
    assert_eq!(effects, [Effect::Desk(Order::Auto(100))]);
}

#[test]
fn choosing_a_speed_ends_a_pause() {
    let state = State { paused: true, ..State::default() };
    let (state, _) = reduce(state, Action::Speed(Speed::Times(100)));
    assert!(!state.paused);
}

#[test]
fn keys_go_to_the_open_terminal() {
    let (_, effects) = reduce(with_terminal(), Action::Edits(vec![Edit::Key(Key::Left, 3)]));
    let key = DeskInput::Key { machine: "node1".into(), key: Key::Left };
    assert_eq!(effects, [Effect::Desk(Order::Repeat(3, key))]);
}

#[test]
fn what_is_typed_while_the_history_is_searched_is_looked_for() {
    let mut state = with_terminal();
    let prompt = vec!["(reverse-i-search)`': ".to_owned()];
    let view = Rc::new(TerminalView { prompt, ..TerminalView::default() });
    state.frame.terminals = Rc::new(vec![("node1".into(), view)]);
    let key = |c| {
        Effect::Desk(Order::Input(DeskInput::Key { machine: "node1".into(), key: Key::Char(c) }))
    };
    let effects = reduce(state, Action::Edits(vec![Edit::Text("ps".into())])).1;
    assert_eq!(effects, [key('p'), key('s')]);
}

#[test]
fn a_paste_loses_its_prompt_only_where_a_command_begins() {
    let pasted = |view: TerminalView| {
        let mut state = with_terminal();
        state.frame.terminals = Rc::new(vec![("node1".into(), Rc::new(view))]);
        match reduce(state, Action::Paste("$ ls \u{2014}a\r\n".into())).1.into_iter().next() {
            Some(Effect::Desk(Order::Input(DeskInput::Text { text, .. }))) => text,
            other => panic!("{other:?}"),
        }
    };
    assert_eq!(pasted(TerminalView::default()), "ls --a\n");
    assert_eq!(pasted(TerminalView { raw: true, ..TerminalView::default() }), "$ ls --a\n");
    let below = TerminalView { prompt: vec!["> ".into()], ..TerminalView::default() };
    assert_eq!(pasted(below), "$ ls --a\n");
}

#[test]
fn only_the_other_terminal_that_is_shown_can_take_what_is_typed() {
    let state = State { beside: "node2".into(), wide: true, ..with_terminal() };
    let (state, _) = reduce(state, Action::Take("node9".into()));
    assert_eq!((state.terminal.as_str(), state.beside_left), ("node1", false));
    let (state, _) = reduce(state, Action::Take("node2".into()));
    assert_eq!((state.terminal.as_str(), state.beside.as_str()), ("node2", "node1"));
    assert!(state.beside_left, "the terminals changed their places");
}

#[test]
fn a_command_of_the_lesson_goes_into_its_machines_prompt_and_is_not_run() {
    let action = Action::Insert { machine: "node1".into(), text: "docker ps".into() };
    let (state, effects) = reduce(with_terminal(), action);
    assert_eq!(state.tab, Tab::Terminal);
    let insert = DeskInput::Insert { machine: "node1".into(), text: "docker ps".into() };
    assert_eq!(effects, [Effect::Desk(Order::Input(insert)), Effect::Focus]);
    let nowhere = Action::Insert { machine: "node9".into(), text: "ls".into() };
    assert!(reduce(with_terminal(), nowhere).1.is_empty());

    let mut state = State { beside: "node2".into(), wide: true, ..with_terminal() };
    let second = ("node2".to_owned(), Rc::new(TerminalView::default()));
    Rc::make_mut(&mut state.frame.terminals).push(second);
    let action = Action::Insert { machine: "node2".into(), text: "docker ps".into() };
    let state = reduce(state, action).0;
    assert_eq!((state.terminal.as_str(), state.beside.as_str()), ("node2", "node1"));
}

#[test]
fn a_resize_is_told_once() {
    let (state, effects) = reduce(with_terminal(), Action::TerminalSize(90, 12));
    assert_eq!(effects.len(), 1);
    assert!(reduce(state, Action::TerminalSize(90, 12)).1.is_empty());
}

#[test]
fn the_same_menu_again_closes_it() {
    let open = Action::Menu(Some(Menu::Help));
    let (state, _) = reduce(State::default(), open.clone());
    assert_eq!(state.menu, Some(Menu::Help));
    assert_eq!(reduce(state, open).0.menu, None);
}

#[test]
fn a_solution_opens_and_closes() {
    let (state, effects) = reduce(State::default(), Action::Solution("a".into()));
    assert_eq!(effects, [Effect::Reveal(Part::Solution), Effect::Desk(Order::Solution)]);
    assert_eq!(state.solved, ["a"]);
    assert!(reduce(state, Action::Solution("a".into())).0.solved.is_empty());
}

#[test]
fn a_new_machine_takes_the_first_free_number() {
    let (_, effects) = reduce(State::default(), Action::AddMachine);
    assert_eq!(
        effects,
        [Effect::Desk(Order::Input(DeskInput::AddMachine { name: "node1".into() }))]
    );
}

#[test]
fn ctrl_c_ends_the_simulator_only_when_it_is_stuck_in_a_command() {
    let interrupt = |stuck, busy| {
        let mut state = State { stuck, ..with_terminal() };
        let view = Rc::new(TerminalView { busy, ..TerminalView::default() });
        state.frame.terminals = Rc::new(vec![("node1".into(), view)]);
        reduce(state, Action::Interrupt).1.remove(0)
    };
    let typed = Effect::Desk(Order::Input(DeskInput::Interrupt { machine: "node1".into() }));
    assert_eq!([interrupt(false, true), interrupt(true, false)], [typed.clone(), typed]);
    assert_eq!(interrupt(true, true), Effect::Labs(Keeping::BreakOff));
}

#[test]
fn failures_of_a_burst_are_counted_apart() {
    let (mut state, effects) =
        reduce(State::default(), Action::Burst { host: "node1".into(), port: 80 });
    assert!(matches!(effects.first(), Some(Effect::Desk(Order::Repeat(100, _)))));
    let reply = HttpReply {
        response: None,
        outcome: HttpOutcome::Refused,
        path: Vec::new(),
        took_us: 1,
        host: "node1".into(),
        address: String::new(),
        port: 80,
        url_path: "/".into(),
    };
    state = reduce(state, Action::Replies(vec![reply.clone(), reply])).0;
    assert_eq!(state.burst.map(|b| (b.failed, b.answers.len())), Some((2, 0)));
}
