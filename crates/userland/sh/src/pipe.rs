//! A queue of bytes, bounded between two programs.

use os::Content;

/// Linux's pipe size.
pub(crate) const CAPACITY: usize = 65_536;

/// Bytes written and not yet read.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Pipe {
    bytes: Content,
    /// Bytes at the front that are read already: a loop takes line after line.
    read: u32,
    /// Never full: the reader takes it when the writer has ended (`$( )`).
    unbounded: bool,
}

impl Pipe {
    pub(crate) fn unbounded() -> Self {
        Self { unbounded: true, ..Self::default() }
    }

    pub(crate) fn filled(bytes: impl Into<Content>) -> Self {
        Self { bytes: bytes.into(), ..Self::default() }
    }

    pub(crate) fn len(&self) -> usize {
        self.bytes.len() - self.read as usize
    }

    pub(crate) const fn is_empty(&self) -> bool {
        self.bytes.is_empty()
    }

    pub(crate) fn is_full(&self) -> bool {
        !self.unbounded && self.len() >= CAPACITY
    }

    pub(crate) const fn is_unbounded(&self) -> bool {
        self.unbounded
    }

    pub(crate) fn has_line(&self) -> bool {
        self.bytes.find(b'\n', self.read as usize).is_some()
    }

    /// Takes what fits of `from`.
    pub(crate) fn write(&mut self, from: &mut Self) {
        let room = if self.unbounded { usize::MAX } else { CAPACITY.saturating_sub(self.len()) };
        self.bytes.extend(&from.take(room));
    }

    /// Takes everything, room or not.
    pub(crate) fn force(&mut self, bytes: &[u8]) {
        self.bytes.extend(bytes);
    }

    /// The next bytes, at most so many, which stay.
    pub(crate) fn peek(&self, most: usize) -> Vec<u8> {
        self.bytes.part(self.read as usize, most)
    }

    /// The next bytes, at most so many.
    pub(crate) fn take(&mut self, most: usize) -> Vec<u8> {
        let taken = self.peek(most);
        let read = self.bytes.forget(self.read as usize + taken.len());
        self.read = u32::try_from(read).unwrap_or(u32::MAX);
        taken
    }

    /// Everything there.
    pub(crate) fn read(&mut self) -> Vec<u8> {
        self.take(usize::MAX)
    }

    /// Up to and with the first line's end, or everything if `all` and there is none.
    pub(crate) fn read_line(&mut self, all: bool) -> Option<Vec<u8>> {
        let read = self.read as usize;
        match self.bytes.find(b'\n', read) {
            Some(end) => Some(self.take(end + 1 - read)),
            None if all && !self.is_empty() => Some(self.read()),
            None => None,
        }
    }
}
