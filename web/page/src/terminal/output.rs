//! What a screen reader hears of a command's output.

use crate::shared::Shared;
use locale::{Tongue, say};
use wire::{Ended, Frame};

/// A command's end is read aloud, and so is a question of the editor in the open terminal.
pub(super) fn follow(shared: &mut Shared, open: &str, before: &Frame) {
    if let Some(ended) = &shared.frame.ended {
        shared.announce(heard(shared.language, ended));
    }
    let Some(now) = shared.terminal_of(open).cloned() else { return };
    let old = before.terminals.iter().find(|(name, _)| name == open).map(|it| &it.1);
    let asks = now.status_line().filter(|line| !line.is_empty());
    if let Some(line) = asks.filter(|_| old.and_then(|old| old.status_line()) != asks) {
        shared.announce(line.replace(shell::CARET, ""));
    }
}

/// An answer of at most so many lines and bytes is read aloud.
const SHORT: (usize, usize) = (3, 300);

/// The words of a screen reader after a command: its end, its answer if short, the lab's note,
/// and its explanation.
fn heard(tongue: Tongue, Ended { line, meaning }: &Ended) -> String {
    let typed = line.line.lines().next().unwrap_or_default();
    let end = match line.exit {
        0 => say!(tongue => "page.finished-ok", line = typed),
        exit => say!(tongue => "page.finished-bad", line = typed, status = exit),
    };
    let lines = line.screen.lines().count();
    let answer = match lines <= SHORT.0 && line.screen.len() <= SHORT.1 {
        true => line.screen.trim().to_owned(),
        false => say!(tongue => "page.long-answer", count = lines),
    };
    let meaning = meaning.as_deref().unwrap_or_default();
    let answer = api::with_notes(&answer, &line.notes, &tongue.wording());
    [end, answer, meaning.replace('`', "").replace("**", "")].join(" ")
}
