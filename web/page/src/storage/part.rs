//! The items in which one lab is stored. Their names end the storage's keys, and never change.

use std::fmt;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Part {
    /// The lab's beginning. A slot without it is empty.
    Head,
    /// The claim of the page that writes the lab.
    Page,
    Record,
    Note,
    About,
    /// The instant reached and the steps passed.
    Now,
    /// The number of the last piece of inputs.
    Last,
    Piece(usize),
    /// The editor's texts that differ from their files.
    Unsaved,
    /// Inputs that have not become acts yet.
    Unkept,
    /// The text of a damaged work.
    Aside,
    /// Set while the lab is starting.
    Replaying,
}

impl Part {
    /// All that goes with a lab, besides its head and its pieces.
    pub(super) const DETAILS: [Self; 8] = [
        Self::Now,
        Self::About,
        Self::Last,
        Self::Unsaved,
        Self::Unkept,
        Self::Record,
        Self::Note,
        Self::Replaying,
    ];
}

impl fmt::Display for Part {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Piece(number) => return number.fmt(f),
            Self::Head => "head",
            Self::Page => "page",
            Self::Record => "record",
            Self::Note => "note",
            Self::About => "about",
            Self::Now => "now",
            Self::Last => "last",
            Self::Unsaved => "unsaved",
            Self::Unkept => "unkept",
            Self::Aside => "aside",
            Self::Replaying => "replaying",
        })
    }
}
