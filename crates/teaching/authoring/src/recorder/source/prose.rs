//! The text that a student reads in a part of a file. Hidden blocks may cut it into pieces, and the
//! teacher edits them as one.

use super::{Line, Role};
use std::ops::Range;

const BETWEEN_PIECES: &str = "\n\n";

/// The stretches of prose, without the empty lines around each.
pub(super) fn pieces(part: &[Line]) -> Vec<Range<usize>> {
    let mut all: Vec<Range<usize>> = Vec::new();
    let mut is_open = false;
    for (at, line) in part.iter().enumerate() {
        if line.role != Role::Prose {
            is_open = false;
        } else if !line.meant.trim().is_empty() {
            let start = all.pop_if(|_| is_open).map_or(at, |piece| piece.start);
            all.push(start..at + 1);
            is_open = true;
        }
    }
    all
}

fn text_of(piece: &[Line]) -> String {
    Vec::from_iter(piece.iter().map(|line| line.saved.trim_end_matches(['\r', '\n']))).join("\n")
}

pub(super) fn read(part: &[Line]) -> String {
    Vec::from_iter(pieces(part).into_iter().map(|piece| text_of(&part[piece]))).join(BETWEEN_PIECES)
}

/// Gives a part another text. The pieces before and behind the change keep their places.
pub(super) fn write(part: &mut [Line], text: &str, line_end: &str) {
    if read(part) == text {
        return;
    }
    let all = pieces(part);
    let mut changed = all.as_slice();
    let mut text = text.trim_matches('\n');
    while let [first, _, ..] = changed
        && let Some(rest) = text.strip_prefix(&(text_of(&part[first.clone()]) + BETWEEN_PIECES))
    {
        (text, changed) = (rest, &changed[1..]);
    }
    while let [.., _, last] = changed
        && let Some(rest) =
            text.strip_suffix(&[BETWEEN_PIECES, &text_of(&part[last.clone()])].concat())
    {
        (text, changed) = (rest, &changed[..changed.len() - 1]);
    }
    for at in changed.iter().cloned().flatten() {
        part[at].saved.clear();
    }
    if let Some(first) = changed.first() {
        return part[first.start].set(&format!("{text}\n"), line_end);
    }
    let is_above = |line: &Line| matches!(line.role, Role::Header | Role::Title | Role::Heading);
    match (part.iter().rposition(is_above), part) {
        (Some(above), part) => part[above].add_below(&format!("\n{text}\n"), line_end),
        (None, [first, ..]) => first.add_above(&format!("{text}\n\n"), line_end),
        (None, []) => {}
    }
}
