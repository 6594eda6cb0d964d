//! Which terminal is open, and what is typed, pasted or put there.

use super::{Effect, Order, and, input};
use crate::edit::{Edit, straight};
use crate::lessons;
use crate::paste;
use crate::state::{State, Tab};
use share::Rc;
use shell::{DeskInput, Key, TerminalView};

pub(super) fn open_terminal(state: &mut State, machine: String) -> Vec<Effect> {
    if state.is_split() && machine == state.beside {
        state.beside_left = !state.beside_left;
    }
    if machine != state.terminal {
        state.long = 0;
        let before = std::mem::replace(&mut state.terminal, machine);
        let is_needed = state.frame.lesson.as_ref().is_some_and(|it| it.machines.contains(&before));
        if state.beside == state.terminal || is_needed {
            state.beside = before;
        }
    }
    and(resize(state), Effect::Focus)
}

/// Both terminals stay where they stand; another one is the open one.
pub(super) fn take(state: &mut State, machine: &str) -> Vec<Effect> {
    if machine != state.beside || machine == state.terminal {
        return Vec::new();
    }
    and_resize(state, |state| {
        std::mem::swap(&mut state.terminal, &mut state.beside);
        state.beside_left = !state.beside_left;
    })
}

/// Tells the terminals that are shown their size, once.
pub(super) fn resize(state: &mut State) -> Vec<Effect> {
    let (columns, rows) = state.terminal_size;
    let beside = Some(&state.beside).filter(|_| state.is_split());
    let shown = [Some(&state.terminal), beside].into_iter().flatten().cloned();
    let mut effects = Vec::new();
    for machine in shown.collect::<Vec<_>>() {
        let told = state.told.get(&machine) == Some(&(columns, rows));
        if columns > 0 && !told && state.terminal_of(&machine).is_some() {
            state.told.insert(machine.clone(), (columns, rows));
            effects.push(Effect::Desk(Order::Input(DeskInput::Resize { machine, columns, rows })));
        }
    }
    effects
}

pub(super) fn and_resize(state: &mut State, change: impl FnOnce(&mut State)) -> Vec<Effect> {
    change(state);
    resize(state)
}

pub(super) fn add(state: &State, text: String) -> Vec<Effect> {
    and(edit(state, Edit::Text(text)), Effect::Focus)
}

/// A paste as it is meant. What a program or a here-document reads may look like a prompt.
pub(super) fn pasted(state: &State, text: &str) -> String {
    let text = text.replace("\r\n", "\n");
    let begins = |view: &Rc<TerminalView>| {
        !view.raw && view.line.is_empty() && view.prompt.last().is_none_or(|mark| mark != "> ")
    };
    if state.terminal_of(&state.terminal).is_some_and(begins) {
        paste::commands(&text)
    } else {
        straight(&text)
    }
}

/// A command for the prompt of the machine it names, not run.
pub(super) fn insert(state: &mut State, machine: String, text: String) -> Vec<Effect> {
    if !state.frame.terminals.iter().any(|(name, _)| *name == machine) {
        return Vec::new();
    }
    state.tab = Tab::Terminal;
    let mut effects = input(DeskInput::Insert { machine: machine.clone(), text });
    effects.extend(open_terminal(state, machine));
    effects
}

/// An edit of the prompt's field. Of two hyphens a keyboard may turn only the first into a dash,
/// which stands for both.
pub(super) fn typed(state: &mut State, change: Edit) -> Vec<Effect> {
    let is = |wanted: &str| matches!(&change, Edit::Text(text) if text == wanted);
    if std::mem::replace(&mut state.dash, is("--")) && is("-") {
        // The field holds the third hyphen until its line is drawn again.
        return [change, Edit::Key(Key::Backspace, 1)]
            .into_iter()
            .flat_map(|e| edit(state, e))
            .collect();
    }
    let is_word =
        matches!(&change, Edit::Text(text) if text.starts_with(|c: char| c.is_ascii_alphabetic()));
    let clear = (is_word && is_offered(state)).then_some(Edit::Key(Key::Ctrl('u'), 1));
    clear.into_iter().chain([change]).flat_map(|change| edit(state, change)).collect()
}

/// Whether the lesson's first command waits untouched at the prompt. A beginner often types it all
/// the same, and the typed line then takes its place.
fn is_offered(state: &State) -> bool {
    let fresh = |view: &&Rc<TerminalView>| {
        view.blocks.is_empty() && view.cursor as usize == view.line.len()
    };
    let Some(view) = state.terminal_of(&state.terminal).filter(fresh) else { return false };
    let lesson = state.frame.lesson.as_ref().filter(|lesson| lessons::is_entrance(&lesson.file));
    let first = lesson.and_then(|lesson| lessons::first_command_in(&lesson.step()?.body));
    first.is_some_and(|(_, line)| line == view.line)
}

fn edit(state: &State, edit: Edit) -> Vec<Effect> {
    let machine = state.terminal.clone();
    let searches = state.terminal_of(&machine).is_some_and(|view| view.searches());
    match edit {
        Edit::Key(key, 1) => input(DeskInput::Key { machine, key }),
        Edit::Key(key, times) => {
            vec![Effect::Desk(Order::Repeat(times, DeskInput::Key { machine, key }))]
        }
        // A text goes into the line; a key is looked for.
        Edit::Text(text) if searches => {
            let key = |c| if c == '\n' { Key::Enter } else { Key::Char(c) };
            let press = |c| DeskInput::Key { machine: machine.clone(), key: key(c) };
            text.chars().map(|c| Effect::Desk(Order::Input(press(c)))).collect()
        }
        Edit::Text(text) => input(DeskInput::Text { machine, text }),
    }
}
