//! Carries out the commands of vi's normal mode.

use super::command::{self, Command, Operator, Side};
use super::motion::{Motion, Span, Text};
use super::{Asked, NORMAL, Nano, Vi};
use std::ops::Range;

/// `p` makes no text longer than this, since a few keys with counts could fill the memory.
const MAX_CHARS: usize = 1 << 20;

/// What one command leaves for later ones.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Memory {
    /// What was deleted or yanked last.
    yanked: Vec<char>,
    is_lines: bool,
    /// The column to which `j` and `k` come back behind a shorter line.
    pub(super) column: Option<u32>,
}

impl Nano {
    /// Runs the command that these keys make, or waits for the rest of it.
    pub(super) fn normal(&mut self, keys: Vec<char>) -> (Vi, Asked) {
        let (command, count) = command::read(&keys);
        let times = count.unwrap_or(1);
        let text = self.flat();
        let at = self.cursor_in(&text);
        self.changes.begin_command();
        let mut next = NORMAL;
        match command {
            Command::Move(motion) => self.go(motion, count),
            Command::Operate(operator, motion) => next = self.operate(at, operator, motion, count),
            Command::Replace(_) if at + times > text.line_end(at) => {}
            Command::Replace(letter) => {
                self.replace(at..at + times, &[letter].repeat(times));
                self.place(at + times - 1);
            }
            Command::Put(side) if self.has_room(&text, times) => self.put(at, side, times),
            Command::Insert(motion) => {
                self.place(motion.and_then(|motion| text.target(at, motion, None)).unwrap_or(at));
                next = Vi::Insert;
            }
            Command::OpenLine(side) => {
                self.open_line(at, side);
                next = Vi::Insert;
            }
            Command::Undo => {
                (0..times).for_each(|_| self.undo_command());
                self.memory.column = None;
            }
            Command::Colon => next = Vi::Command(String::new()),
            Command::Search => next = Vi::Search(String::new()),
            Command::SearchAgain => return (next, self.search()),
            Command::Leave(words) => return (next, self.command(words)),
            Command::Unfinished => next = Vi::Normal(keys),
            Command::Put(_) | Command::Lacking => next = Vi::Lacking(keys.iter().collect()),
        }
        (next, Asked::Draw)
    }

    fn flat(&self) -> Text {
        Text { chars: (self.lines.join("\n") + "\n").chars().collect() }
    }

    fn cursor_in(&self, text: &Text) -> usize {
        text.down(0, self.row as usize) + self.column as usize
    }

    /// Puts the cursor at a place of the flat text.
    fn place(&mut self, at: usize) {
        (self.row, self.column) = (0, u32::try_from(at).unwrap_or(u32::MAX));
        while self.column > self.width() && self.row + 1 < self.count() {
            self.column -= self.width() + 1;
            self.row += 1;
        }
        self.clamp();
        self.memory.column = None;
    }

    /// Changes a range of the flat text, so that it can be taken back.
    fn replace(&mut self, range: Range<usize>, new: &[char]) {
        let Text { chars } = self.flat();
        let text: String =
            [&chars[..range.start], new, &chars[range.end..]].concat().iter().collect();
        let lines = text.strip_suffix('\n').unwrap_or(&text).split('\n');
        self.set_lines(lines.map(str::to_owned).collect());
        self.place(range.start);
    }

    pub(super) fn go(&mut self, motion: Motion, count: Option<usize>) {
        let text = self.flat();
        let at = self.cursor_in(&text);
        let Some(target) = text.target(at, motion, count) else { return };
        let column = self.memory.column.unwrap_or(self.column);
        self.place(target);
        match motion {
            Motion::Up | Motion::Down => (self.column, self.memory.column) = (column, Some(column)),
            Motion::LineEnd => self.memory.column = Some(u32::MAX),
            _ => {}
        }
    }

    fn operate(
        &mut self,
        at: usize,
        operator: Operator,
        motion: Motion,
        count: Option<usize>,
    ) -> Vi {
        let text = self.flat();
        let motion = match (operator, motion) {
            (Operator::Change, Motion::NextWord(word)) if !text.is_blank(at) => {
                Motion::RestOfWord(word)
            }
            _ => motion,
        };
        let Some(Span { mut range, mut is_lines }) = text.span(at, motion, count) else {
            return NORMAL;
        };
        is_lines |= operator == Operator::Delete && text.empties_lines(&range);
        let stays = operator == Operator::Yank && motion == Motion::ThisLine;
        self.place(if stays { at } else { range.start });
        if is_lines {
            range = text.line_start(range.start)..text.line_end(range.end) + 1;
        }
        if !range.is_empty() || operator == Operator::Yank {
            self.memory.yanked = text.chars[range.clone()].to_vec();
            self.memory.is_lines = is_lines;
        }
        match operator {
            Operator::Yank => {}
            Operator::Change if is_lines => {
                self.replace(text.first_letter(range.start)..range.end - 1, &[]);
            }
            Operator::Delete if is_lines => {
                self.replace(range, &[]);
                self.go(Motion::FirstLetter, None);
            }
            Operator::Change | Operator::Delete => self.replace(range, &[]),
        }
        if operator == Operator::Change { Vi::Insert } else { NORMAL }
    }

    const fn has_room(&self, text: &Text, times: usize) -> bool {
        self.memory.yanked.len().saturating_mul(times) <= MAX_CHARS.saturating_sub(text.end())
    }

    fn put(&mut self, at: usize, side: Side, times: usize) {
        let (text, new) = (self.flat(), self.memory.yanked.repeat(times));
        if new.is_empty() {
            self.message = "E353: Nothing in register \"".to_owned();
            return;
        }
        let to = match side {
            _ if self.memory.is_lines => beside_line(&text, at, side),
            Side::Before => at,
            Side::Behind => text.line_end(at).min(at + 1),
        };
        self.replace(to..to, &new);
        if self.memory.is_lines {
            self.go(Motion::FirstLetter, None);
        } else if !new.contains(&'\n') {
            self.place(to + new.len() - 1);
        }
    }

    fn open_line(&mut self, at: usize, side: Side) {
        let text = self.flat();
        let indentation = &text.chars[text.line_start(at)..text.first_letter(at)];
        let to = beside_line(&text, at, side);
        self.replace(to..to, &[indentation, &['\n']].concat());
        self.place(to + indentation.len());
    }
}

/// Where a line above or below the cursor's begins.
fn beside_line(text: &Text, at: usize, side: Side) -> usize {
    match side {
        Side::Before => text.line_start(at),
        Side::Behind => text.line_end(at) + 1,
    }
}
