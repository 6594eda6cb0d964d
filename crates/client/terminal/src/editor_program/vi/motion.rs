//! Where vi's motions lead, and what an operator takes with them.

use std::ops::Range;

/// A file as one row of characters, in which every line has its line feed.
pub(super) struct Text {
    pub(super) chars: Vec<char>,
}

/// A key that moves the cursor, and that may follow `d`, `c` or `y`.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Motion {
    Left,
    Right,
    Up,
    Down,
    LineStart,
    /// In a line of blanks this is the last one.
    FirstLetter,
    BehindIndentation,
    LineEnd,
    /// The doubled operator of `dd`.
    ThisLine,
    NextLine,
    FirstLine,
    LastLine,
    NextWord(Word),
    WordBack(Word),
    WordEnd(Word),
    /// `cw` leaves the blanks behind its word.
    RestOfWord(Word),
    Find(char),
    Till(char),
}

/// What ends a word.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Word {
    ToSign,
    ToBlank,
}

#[derive(PartialEq, Eq)]
enum Class {
    Blank,
    Letter,
    Sign,
}

/// The characters that an operator works on.
pub(super) struct Span {
    pub(super) range: Range<usize>,
    /// The operator takes each line that the range touches, with either end.
    pub(super) is_lines: bool,
}

impl Motion {
    pub(super) const fn of(keys: &[char]) -> Option<Self> {
        Some(match keys {
            ['h'] => Self::Left,
            ['l' | ' '] => Self::Right,
            ['k'] => Self::Up,
            ['j'] => Self::Down,
            ['0'] => Self::LineStart,
            ['^'] => Self::FirstLetter,
            ['$'] => Self::LineEnd,
            ['_'] => Self::ThisLine,
            ['+'] => Self::NextLine,
            ['g', 'g'] => Self::FirstLine,
            ['G'] => Self::LastLine,
            ['w'] => Self::NextWord(Word::ToSign),
            ['W'] => Self::NextWord(Word::ToBlank),
            ['b'] => Self::WordBack(Word::ToSign),
            ['B'] => Self::WordBack(Word::ToBlank),
            ['e'] => Self::WordEnd(Word::ToSign),
            ['E'] => Self::WordEnd(Word::ToBlank),
            ['f', sought] => Self::Find(*sought),
            ['t', sought] => Self::Till(*sought),
            _ => return None,
        })
    }
}

impl Text {
    /// The place of the last line feed.
    pub(super) const fn end(&self) -> usize {
        self.chars.len() - 1
    }

    pub(super) fn line_start(&self, mut at: usize) -> usize {
        while at > 0 && self.chars[at - 1] != '\n' {
            at -= 1;
        }
        at
    }

    pub(super) fn line_end(&self, mut at: usize) -> usize {
        while self.chars[at] != '\n' {
            at += 1;
        }
        at
    }

    fn behind_blanks(&self, mut at: usize) -> usize {
        while matches!(self.chars[at], ' ' | '\t') {
            at += 1;
        }
        at
    }

    pub(super) fn first_letter(&self, at: usize) -> usize {
        self.behind_blanks(self.line_start(at))
    }

    /// The start of the line that is so many further down, or else of the last one.
    pub(super) fn down(&self, mut at: usize, lines: usize) -> usize {
        for _ in 0..lines {
            at = self.end().min(self.line_end(at) + 1);
        }
        self.line_start(at)
    }

    fn up(&self, mut at: usize, lines: usize) -> usize {
        for _ in 0..lines {
            at = self.line_start(at).saturating_sub(1);
        }
        self.line_start(at)
    }

    fn class(&self, at: usize, word: Word) -> Class {
        match self.chars[at] {
            ' ' | '\t' | '\n' => Class::Blank,
            c if word == Word::ToBlank || c == '_' || c.is_alphanumeric() => Class::Letter,
            _ => Class::Sign,
        }
    }

    pub(super) fn is_blank(&self, at: usize) -> bool {
        self.class(at, Word::ToBlank) == Class::Blank
    }

    /// An empty line counts as a word.
    fn starts_word(&self, at: usize, word: Word) -> bool {
        if self.is_blank(at) {
            return self.chars[at - 1..=at] == ['\n'; 2];
        }
        self.class(at - 1, word) != self.class(at, word)
    }

    fn ends_word(&self, at: usize, word: Word) -> bool {
        !self.is_blank(at) && self.class(at, word) != self.class(at + 1, word)
    }

    /// Where a motion leads, unless it fails.
    pub(super) fn target(&self, at: usize, motion: Motion, count: Option<usize>) -> Option<usize> {
        let (start, end) = (self.line_start(at), self.line_end(at));
        let times = count.unwrap_or(1);
        let skipped = times - 1;
        Some(match motion {
            Motion::Up if start == 0 => return None,
            Motion::WordBack(_) if at == 0 => return None,
            Motion::Down | Motion::NextLine if end == self.end() => return None,
            Motion::LineEnd | Motion::ThisLine if times > 1 && end == self.end() => return None,
            Motion::Left => start.max(at.saturating_sub(times)),
            Motion::Right => end.min(at + times),
            Motion::Up => self.in_column(self.up(at, times), at - start),
            Motion::Down => self.in_column(self.down(at, times), at - start),
            Motion::LineStart => start,
            Motion::FirstLetter => self.first_letter(at).min(end.saturating_sub(1)).max(start),
            Motion::BehindIndentation => self.first_letter(at),
            Motion::LineEnd => self.line_end(self.down(at, skipped)),
            Motion::ThisLine => self.first_letter(self.down(at, skipped)),
            Motion::NextLine => self.first_letter(self.down(at, times)),
            Motion::LastLine if count.is_none() => self.first_letter(self.end()),
            Motion::FirstLine | Motion::LastLine => self.first_letter(self.down(0, skipped)),
            Motion::NextWord(word) => self.next_word(at, word, times),
            Motion::WordBack(word) => {
                (1..at).rev().filter(|at| self.starts_word(*at, word)).nth(skipped).unwrap_or(0)
            }
            Motion::WordEnd(word) => self.word_end(at + 1, word, skipped),
            Motion::RestOfWord(word) => self.word_end(at, word, skipped),
            Motion::Find(sought) => {
                (at + 1..end).filter(|at| self.chars[*at] == sought).nth(skipped)?
            }
            Motion::Till(sought) => self.target(at, Motion::Find(sought), count)? - 1,
        })
    }

    fn in_column(&self, start: usize, column: usize) -> usize {
        self.line_end(start).min(start + column)
    }

    fn next_word(&self, mut at: usize, word: Word, mut times: usize) -> usize {
        while times > 0 && at < self.end() {
            at += 1;
            times -= usize::from(self.starts_word(at, word));
        }
        at
    }

    fn word_end(&self, from: usize, word: Word, skipped: usize) -> usize {
        (from..self.end()).filter(|at| self.ends_word(*at, word)).nth(skipped).unwrap_or(self.end())
    }

    /// What lies between the cursor and the target of a motion.
    pub(super) fn span(&self, at: usize, motion: Motion, count: Option<usize>) -> Option<Span> {
        let target = self.target(at, motion, count)?;
        let (start, end) = (at.min(target), at.max(target));
        Some(match motion {
            Motion::Up
            | Motion::Down
            | Motion::ThisLine
            | Motion::NextLine
            | Motion::FirstLine
            | Motion::LastLine => Span { range: start..end, is_lines: true },
            Motion::LineEnd
            | Motion::WordEnd(_)
            | Motion::RestOfWord(_)
            | Motion::Find(_)
            | Motion::Till(_) => {
                Span { range: start..self.line_end(end).min(end + 1), is_lines: false }
            }
            Motion::NextWord(word) => {
                // The last word of a line does not take the next line's indentation along.
                let last = self.next_word(at, word, count.unwrap_or(1) - 1);
                self.span_before(start, end.min(self.line_end(last).max(last + 1)))
            }
            _ => self.span_before(start, end),
        })
    }

    /// A span that ends at the start of a later line leaves that line alone.
    fn span_before(&self, start: usize, end: usize) -> Span {
        if start < end && self.line_start(end) == end {
            return Span { range: start..end - 1, is_lines: start <= self.first_letter(start) };
        }
        Span { range: start..end, is_lines: false }
    }

    /// Whether a range covers several lines, and leaves only blanks of them.
    pub(super) fn empties_lines(&self, range: &Range<usize>) -> bool {
        self.line_end(range.start) < range.end
            && range.start <= self.first_letter(range.start)
            && self.chars[self.behind_blanks(range.end)] == '\n'
    }
}
