//! What follows from a command's output: the room that it gets, and what a screen reader hears.

use crate::shared::Shared;
use locale::{Tongue, say};
use shell::TerminalView;
use wire::{Ended, Frame};

/// The lines of output that the terminal holds in its usual height.
const USUAL: usize = 12;

/// The terminal grows by so many lines at a time, so that it does not creep with a running command.
const STEP: usize = 8;

/// The lines that nano and vi get.
pub(crate) const EDITOR: u32 = 40;

/// The lines that a terminal's last command needs, or 0 if the usual height holds them.
fn long_output(view: &TerminalView) -> u32 {
    let lines = view.blocks.last().map_or(0, |block| block.lines.len());
    let needed = if lines > USUAL { lines.next_multiple_of(STEP) } else { 0 };
    u32::try_from(needed).map_or(EDITOR, |needed| needed.min(EDITOR))
}

/// The open terminal gets room for a long answer, and a command's end or an editor's question is
/// read aloud.
pub(super) fn follow(shared: &mut Shared, open: &str, before: &Frame) {
    if let Some(ended) = &shared.frame.ended {
        shared.summary = heard(shared.language, ended);
    }
    let Some(now) = shared.terminal_of(open).cloned() else { return };
    let old = before.terminals.iter().find(|(name, _)| name == open).map(|it| &it.1);
    if old.is_some_and(|old| old.blocks.last() != now.blocks.last()) {
        // While a command runs its room only grows, so that nothing moves to and fro.
        let runs = if now.busy { shared.long } else { 0 };
        shared.long = long_output(&now).max(runs);
    }
    let asks = now.status_line().filter(|line| !line.is_empty());
    if let Some(line) = asks.filter(|_| old.and_then(|old| old.status_line()) != asks) {
        shared.summary = line.replace(shell::CARET, "");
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
