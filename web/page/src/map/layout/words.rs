//! The words on the map and their widths. Letters have one size, so only words can give way.

use super::to_u32;
use crate::picture::squeeze;

/// The widths of monospaced letters in tenths of a pixel: the usual one, a machine's, a title's.
const LETTER: u32 = 67;
pub(super) const LARGE_LETTER: u32 = 73;
const TITLE_LETTER: u32 = 85;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Word {
    pub(crate) ink: Ink,
    pub(crate) text: String,
}

/// What a word is, which decides how it is drawn.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Ink {
    /// A slide's title.
    Title,
    Machine,
    Name,
    Plain,
    /// One of a list, such as a label, a rule or an image.
    Item,
    /// A part of an address would be another address, so it stands whole or not at all.
    Address,
    /// An address that has been replaced.
    Struck,
    Fault,
    /// Something out of the ordinary that is no fault.
    Mark,
    Leader,
    /// An image, with its place among those of its service.
    Version(usize),
    Tally,
    Turn,
    ChosenTurn,
    DownTurn,
    Network,
}

impl Ink {
    pub(crate) fn word(self, text: &str) -> Word {
        Word { ink: self, text: text.to_owned() }
    }

    /// The room before its letters, for a sign or a frame.
    pub(crate) const fn lead(self) -> u32 {
        match self {
            Self::Leader | Self::Version(_) | Self::Network => 14,
            Self::Mark | Self::Tally | Self::Turn | Self::ChosenTurn | Self::DownTurn => 2,
            Self::Title
            | Self::Struck
            | Self::Machine
            | Self::Name
            | Self::Plain
            | Self::Item
            | Self::Address
            | Self::Fault => 0,
        }
    }

    pub(crate) const fn is_framed(self) -> bool {
        use Ink::{ChosenTurn, DownTurn, Mark, Tally, Turn, Version};
        matches!(self, Version(_) | Mark | Tally | Turn | ChosenTurn | DownTurn)
    }

    /// Whether a reader must be told that such words were left out.
    pub(super) const fn is_counted(self) -> bool {
        use Ink::{DownTurn, Fault, Item, Mark, Network, Turn};
        matches!(self, Item | Fault | Mark | Turn | DownTurn | Network)
    }

    pub(super) fn width(self, text: &str) -> u32 {
        let tenths = if matches!(self, Self::Plain | Self::Fault | Self::Mark | Self::Leader) {
            text.chars().map(sans_letter).sum()
        } else if self == Self::Title {
            to_u32(text.chars().count()) * TITLE_LETTER
        } else {
            to_u32(text.chars().count()) * if self == Self::Machine { LARGE_LETTER } else { LETTER }
        };
        self.lead() + tenths.div_ceil(10) + if self.is_framed() { 2 } else { 0 }
    }
}

/// A letter's width in tenths of a pixel. It follows DejaVu Sans, which is a wide font.
const fn sans_letter(letter: char) -> u32 {
    match letter {
        ' ' | 'i' | 'í' | 'j' | 'l' | '.' | ',' | ':' => 35,
        'f' | 'r' | 't' | '(' | ')' | '-' => 45,
        'm' | 'M' | 'W' | '…' => 108,
        'w' | 'A'..='Z' | '+' | '=' | '→' => 88,
        _ => 69,
    }
}

impl Word {
    pub(crate) fn width(&self) -> u32 {
        self.ink.width(&self.text)
    }

    /// The beginning that fits into a width, and the rest behind a space or a comma.
    pub(super) fn broken(&self, width: u32) -> (Self, Option<Self>) {
        let mut breaks = self.text.rmatch_indices([' ', ',']).map(|(at, _)| at + 1);
        let fits = |at: &usize| self.ink.width(self.text[..*at].trim_end()) <= width;
        let first_word = self.text.find(' ').map(|at| at + 1);
        let Some(at) = breaks.find(fits).or(first_word) else { return (self.cut(width), None) };
        let (head, rest) = self.text.split_at(at);
        (self.ink.word(head.trim_end()).cut(width), Some(self.ink.word(rest)))
    }

    pub(super) fn cut(&self, width: u32) -> Self {
        let mut room = self.text.chars().count().min(width as usize / 3);
        while room > 1 && self.ink.width(&squeeze(&self.text, room)) > width {
            room -= 1;
        }
        self.ink.word(&squeeze(&self.text, room))
    }
}

/// The width of a text in monospaced letters.
pub(crate) fn width_of(text: &str) -> u32 {
    Ink::Name.width(text)
}

/// The monospaced letters that fit into a width.
pub(crate) const fn letters_in(width: u32) -> usize {
    (width * 10 / LETTER) as usize
}
