//! The choices of an `ask` block.
//!
//! In a block with an `[x]`, a choice needs no value. In any other block, the value is all that
//! stands before the first colon.

use crate::lines::{At, Placed, runs};
use std::collections::BTreeMap;

/// The box before a choice.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mark {
    None,
    /// `[ ]`
    Empty,
    /// `[x]`
    Right,
}

/// A line of an `ask` block that begins with `- `.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Choice<'t> {
    pub mark: Mark,
    /// `None` if the choice is known only by its position.
    pub value: Option<&'t str>,
    pub text: &'t str,
}

/// The mark of a choice's line, and the rest of that line.
fn split_mark(line: &str) -> Option<(Mark, &str)> {
    let choice = line.trim_start().strip_prefix("- ")?;
    let marks = [("[ ] ", Mark::Empty), ("[x] ", Mark::Right), ("[X] ", Mark::Right)];
    let marked = marks.iter().find_map(|(sign, mark)| Some((*mark, choice.strip_prefix(sign)?)));
    Some(marked.unwrap_or((Mark::None, choice)))
}

/// A sentence may have a colon too, so only a lowercase word counts as a value.
fn starts_with_value(choice: &str) -> bool {
    let is_in_value = |c: char| c.is_lowercase() || c.is_ascii_digit() || "-_{}".contains(c);
    let value = choice.split_once(": ").map_or("", |(value, _)| value);
    !value.is_empty() && value.chars().all(is_in_value)
}

/// The choices among the numbered lines of one block.
pub fn of_block<'t>(block: impl Iterator<Item = (u32, &'t str)>) -> BTreeMap<u32, Choice<'t>> {
    let all = Vec::from_iter(block.filter_map(|(number, line)| Some((number, split_mark(line)?))));
    let is_marked = all.iter().any(|(_, (mark, _))| *mark == Mark::Right);
    let has_values = !is_marked || all.iter().all(|(_, (_, rest))| starts_with_value(rest));
    let choice = |(number, (mark, rest)): (u32, (Mark, &'t str))| {
        if !has_values {
            return Some((number, Choice { mark, value: None, text: rest.trim() }));
        }
        let (value, text) = rest.split_once(':')?;
        Some((number, Choice { mark, value: Some(value.trim()), text: text.trim() }))
    };
    all.into_iter().filter_map(choice).collect()
}

/// The choices of all `ask` blocks of a file, by their lines.
#[must_use]
pub fn of_file<'t>(lines: &[Placed<'t>]) -> BTreeMap<u32, Choice<'t>> {
    let of_run = |run: &[Placed<'t>]| {
        let inside = run.iter().filter(|(_, at, _)| *at == At::Block("ask"));
        of_block(inside.map(|(number, _, line)| (*number, *line)))
    };
    runs(lines).flat_map(of_run).collect()
}

impl Choice<'_> {
    /// Its own value, or else a letter for its position, which rewording does not change.
    #[must_use]
    pub fn value_at(&self, position: usize) -> String {
        match (self.value, ('a'..='z').nth(position)) {
            (Some(value), _) => value.to_owned(),
            (None, Some(letter)) => letter.to_string(),
            (None, None) => format!("z{position}"),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(block: &str) -> Vec<String> {
        let choices = of_block((1..).zip(block.lines())).into_values().enumerate();
        choices.map(|(at, choice)| format!("{}={}", choice.value_at(at), choice.text)).collect()
    }

    #[test]
    fn a_marked_block_has_values_only_if_every_choice_starts_with_one() {
        assert_eq!(read("Q?\n- [ ] no: No.\n- [x] yes: Yes."), ["no=No.", "yes=Yes."]);
        assert_eq!(read("- [ ] no: No.\n- [x] Yes."), ["a=no: No.", "b=Yes."]);
        assert_eq!(read("- [X] nginx:1\n- Note: none"), ["a=nginx:1", "b=Note: none"]);
    }

    #[test]
    fn a_block_without_a_mark_splits_at_the_first_colon() {
        assert_eq!(read("- [ ] Node 1:a: b\n- no colon"), ["Node 1=a: b"]);
    }
}
