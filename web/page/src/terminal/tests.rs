//! The terminals' reducer: what follows from what.

use super::*;
use support::Rc;
use terminal::{Key, TerminalView};
use wire::ToWorker;

/// `node1`, whose terminal is open and looks so.
fn showing(view: TerminalView) -> (State, Shared) {
    let mut shared = Shared::default();
    shared.frame.terminals = Rc::new(vec![("node1".to_owned(), Rc::new(view))]);
    (State { open: "node1".into(), ..State::default() }, shared)
}

fn effects(view: TerminalView, action: Action) -> Vec<Effect> {
    let (mut state, mut shared) = showing(view);
    state.reduce(&mut shared, action)
}

#[test]
fn a_change_is_one_input_at_the_prompt_and_keys_for_a_program() {
    let edit = terminal::LineEdit { deleted: 2, ..Default::default() };
    let sent = |view| effects(view, Action::Edits(vec![Edit::Change(edit.clone())]));
    let (machine, order) =
        (|| "node1".to_owned(), |input| Effect::Workbench(ToWorker::Input(input)));
    let whole = WorkbenchInput::Edit { machine: machine(), edit: edit.clone() };
    assert_eq!(sent(TerminalView::default()), [order(whole)]);
    let key = || order(WorkbenchInput::Key { machine: machine(), key: Key::Backspace });
    assert_eq!(sent(TerminalView { raw: true, ..TerminalView::default() }), [key(), key()]);
}

#[test]
fn what_is_typed_while_the_history_is_searched_is_looked_for() {
    let prompt = vec!["(reverse-i-search)`': ".to_owned()];
    let view = TerminalView { prompt, ..TerminalView::default() };
    let key = |c| {
        Effect::Workbench(ToWorker::Input(WorkbenchInput::Key {
            machine: "node1".into(),
            key: Key::Char(c),
        }))
    };
    assert_eq!(effects(view, Action::Edits(vec![Edit::Text("ps".into())])), [key('p'), key('s')]);
}

#[test]
fn a_paste_loses_its_prompt_only_where_a_command_begins() {
    let pasted = |view| {
        let first = effects(view, Action::Edits(vec![Edit::Text("$ ls --a\n".into())])).remove(0);
        let Effect::Workbench(ToWorker::Input(WorkbenchInput::Text { text, .. })) = first else {
            panic!("{first:?}")
        };
        text
    };
    assert_eq!(pasted(TerminalView::default()), "ls --a\n");
    assert_eq!(pasted(TerminalView { raw: true, ..TerminalView::default() }), "$ ls --a\n");
    let below = TerminalView { prompt: vec!["> ".into()], ..TerminalView::default() };
    assert_eq!(pasted(below), "$ ls --a\n");
}

#[test]
fn only_the_other_terminal_that_is_shown_can_take_what_is_typed() {
    let (state, mut shared) = showing(TerminalView::default());
    let mut state = State { beside: "node2".into(), wide: true, ..state };
    state.reduce(&mut shared, Action::Take("node9".into()));
    assert_eq!((state.open.as_str(), state.beside_left), ("node1", false));
    state.reduce(&mut shared, Action::Take("node2".into()));
    assert_eq!((state.open.as_str(), state.beside.as_str()), ("node2", "node1"));
    assert!(state.beside_left, "the terminals changed their places");
}

#[test]
fn a_command_of_the_lesson_goes_into_its_machines_prompt_and_is_not_run() {
    let (mut state, mut shared) = showing(TerminalView::default());
    let effects = state.insert(&mut shared, "node1".into(), "docker ps".into());
    assert_eq!(shared.tab, Tab::Terminal);
    let insert = WorkbenchInput::Insert { machine: "node1".into(), text: "docker ps".into() };
    assert_eq!(effects, [Effect::Workbench(ToWorker::Input(insert)), Effect::Focus]);
    assert!(state.insert(&mut shared, "node9".into(), "ls".into()).is_empty());

    (state.beside, state.wide) = ("node2".into(), true);
    Rc::make_mut(&mut shared.frame.terminals).push(("node2".to_owned(), Rc::default()));
    state.insert(&mut shared, "node2".into(), "docker ps".into());
    assert_eq!((state.open.as_str(), state.beside.as_str()), ("node2", "node1"));
}

#[test]
fn a_resize_is_told_once() {
    let (mut state, mut shared) = showing(TerminalView::default());
    assert_eq!(state.reduce(&mut shared, Action::Size(90, 12)).len(), 1);
    assert!(state.reduce(&mut shared, Action::Size(90, 12)).is_empty());
}

#[test]
fn a_new_machine_takes_the_first_free_number() {
    let added = input(WorkbenchInput::AddMachine { name: "node1".into() });
    assert_eq!(effects(TerminalView::default(), Action::AddMachine), added);
}

#[test]
fn ctrl_c_ends_the_simulator_only_when_it_is_stuck_in_a_command() {
    let interrupt = |stuck, busy| {
        let (mut state, shared) = showing(TerminalView { busy, ..TerminalView::default() });
        state.reduce(&mut Shared { stuck, ..shared }, Action::Interrupt)
    };
    let typed = || input(WorkbenchInput::Interrupt { machine: "node1".into() });
    assert_eq!([interrupt(false, true), interrupt(true, false)], [typed(), typed()]);
    assert_eq!(interrupt(true, true), [Effect::Ask(Intent::Labs(LabCommand::BreakOff))]);
}
