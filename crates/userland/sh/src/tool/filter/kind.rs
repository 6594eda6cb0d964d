//! The filters, each with its settings and its memory.

use super::{Awk, Content, Grep, Sed, Shown};

/// Which filter, with its settings and memory.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) enum Kind {
    #[default]
    Cat,
    /// Not yet looked at its words.
    Named(String),
    /// `cat` with options, and `nl`.
    Shown(Shown),
    Head {
        lines: Option<u64>,
        bytes: u64,
        left: u64,
        quiet: bool,
        headed: bool,
    },
    Tail {
        lines: Option<u64>,
        bytes: u64,
        from: bool,
        /// `head -n -5`: all but those.
        others: bool,
        held: Content,
        quiet: bool,
        headed: bool,
    },
    Grep(Box<Grep>),
    Wc {
        lines: bool,
        words: bool,
        bytes: bool,
        chars: bool,
        now: [u64; 4],
        /// Files that were counted.
        rows: Vec<(String, [u64; 4])>,
    },
    Sort {
        flags: String,
        key: Option<(u32, u32)>,
        separator: Option<char>,
        held: Content,
    },
    Uniq {
        flags: String,
        last: Option<String>,
        count: u64,
    },
    Cut {
        fields: Vec<(u32, u32)>,
        chars: bool,
        delimiter: char,
        only: bool,
        out: Option<String>,
    },
    Tr {
        from: Vec<char>,
        to: Vec<char>,
        delete: bool,
        squeeze: bool,
        complement: bool,
        last: Option<char>,
    },
    Sed(Box<Sed>),
    Awk(Box<Awk>),
    Tee {
        files: Vec<String>,
        append: bool,
        held: Content,
    },
    Rev,
    Tac(Content),
    Base64 {
        decode: bool,
        held: Content,
    },
    Envsubst(Content),
}

impl Kind {
    /// Bytes that it keeps until its input ends.
    pub(super) fn held(&self) -> usize {
        match self {
            Self::Tail { held, .. }
            | Self::Sort { held, .. }
            | Self::Tee { held, .. }
            | Self::Base64 { held, .. }
            | Self::Tac(held)
            | Self::Envsubst(held) => held.len(),
            _ => 0,
        }
    }
}
