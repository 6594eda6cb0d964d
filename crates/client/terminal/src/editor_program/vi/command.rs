//! Reads the keys of vi's normal mode as a command.

use super::motion::Motion;

/// A higher count is taken as this one.
const MAX_TIMES: usize = 99_999;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Operator {
    Delete,
    Change,
    Yank,
}

/// On which side of the cursor something goes.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Side {
    Before,
    Behind,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Command {
    Move(Motion),
    Operate(Operator, Motion),
    Replace(char),
    Put(Side),
    /// Typing begins where the motion leads.
    Insert(Option<Motion>),
    OpenLine(Side),
    Undo,
    Colon,
    Search,
    SearchAgain,
    /// A short way to type this behind the colon.
    Leave(&'static str),
    /// More keys must follow.
    Unfinished,
    Lacking,
}

/// The command, and its count if one was typed.
pub(super) fn read(keys: &[char]) -> (Command, Option<usize>) {
    let (count, keys) = split_count(keys);
    let operator = match keys.first() {
        Some('d') => Operator::Delete,
        Some('c') => Operator::Change,
        Some('y') => Operator::Yank,
        _ => return (without_operator(keys, count), count),
    };
    let (inner, rest) = split_count(&keys[1..]);
    let command = match movement(rest) {
        Command::Move(motion) => Command::Operate(operator, motion),
        _ if rest == &keys[..1] => Command::Operate(operator, Motion::ThisLine),
        other => other,
    };
    let Some(inner) = inner else { return (command, count) };
    (command, Some(inner.saturating_mul(count.unwrap_or(1)).min(MAX_TIMES)))
}

fn split_count(mut keys: &[char]) -> (Option<usize>, &[char]) {
    let mut count = None;
    while let [first, rest @ ..] = keys
        && let Some(digit) = first.to_digit(10)
        && (digit > 0 || count.is_some())
    {
        count = Some(MAX_TIMES.min(count.unwrap_or(0) * 10 + digit as usize));
        keys = rest;
    }
    (count, keys)
}

fn movement(keys: &[char]) -> Command {
    match keys {
        [] | ['g' | 'f' | 't'] => Command::Unfinished,
        _ => Motion::of(keys).map_or(Command::Lacking, Command::Move),
    }
}

fn without_operator(keys: &[char], count: Option<usize>) -> Command {
    match keys {
        ['x'] => Command::Operate(Operator::Delete, Motion::Right),
        ['X'] => Command::Operate(Operator::Delete, Motion::Left),
        ['D'] => Command::Operate(Operator::Delete, Motion::LineEnd),
        ['s'] => Command::Operate(Operator::Change, Motion::Right),
        ['S'] => Command::Operate(Operator::Change, Motion::ThisLine),
        ['C'] => Command::Operate(Operator::Change, Motion::LineEnd),
        ['Y'] => Command::Operate(Operator::Yank, Motion::ThisLine),
        ['r' | 'Z'] => Command::Unfinished,
        ['r', letter] => Command::Replace(*letter),
        ['p'] => Command::Put(Side::Behind),
        ['P'] => Command::Put(Side::Before),
        ['u'] => Command::Undo,
        // The commands below take no count here.
        _ if count.is_some() => movement(keys),
        ['i'] => Command::Insert(None),
        ['a'] => Command::Insert(Some(Motion::Right)),
        ['I'] => Command::Insert(Some(Motion::BehindIndentation)),
        ['A'] => Command::Insert(Some(Motion::LineEnd)),
        ['o'] => Command::OpenLine(Side::Behind),
        ['O'] => Command::OpenLine(Side::Before),
        [':'] => Command::Colon,
        ['/'] => Command::Search,
        ['n'] => Command::SearchAgain,
        ['Z', 'Z'] => Command::Leave("wq"),
        ['Z', 'Q'] => Command::Leave("q!"),
        _ => movement(keys),
    }
}
