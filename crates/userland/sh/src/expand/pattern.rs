//! Cutting and replacing what a pattern matches: `${x#…}`, `${x%…}` and `${x/…/…}`.

use super::Expanded;
use crate::syntax::Matches;

/// The characters that one operation may compare and write.
const MAX_WORK: usize = 20_000_000;

/// A pattern, and the work that it has caused.
pub(super) struct Search {
    pattern: String,
    /// What every match begins and ends with.
    head: String,
    tail: String,
    /// No match is longer, in bytes.
    longest: usize,
    work: usize,
}

impl Search {
    pub(super) fn new(pattern: String) -> Self {
        let special = ['*', '?', '[', ']'];
        let head = pattern.split(special).next().unwrap_or_default().to_owned();
        let tail = pattern.rsplit(special).next().unwrap_or_default().to_owned();
        let longest = if pattern.contains('*') { usize::MAX } else { 4 * pattern.len() };
        Self { pattern, head, tail, longest, work: 0 }
    }

    /// The work so far, in the bytes of an expansion that takes as long.
    pub(super) const fn cost(&self) -> usize {
        self.work / 8
    }

    fn spend(&mut self, work: usize) -> Expanded<()> {
        self.work = self.work.saturating_add(work);
        if self.work > MAX_WORK {
            return api::lacking(api::note!("note.sh.long-text"));
        }
        Ok(())
    }

    /// The length of the match at one end of a text.
    fn length(&mut self, text: &str, longest: bool, front: bool) -> Expanded<Option<usize>> {
        if !if front { text.starts_with(&self.head) } else { text.ends_with(&self.tail) } {
            return Ok(None);
        }
        let most = text.len().min(self.longest);
        for step in 0..=most {
            let length = if longest { most - step } else { step };
            let piece = if front { text.get(..length) } else { text.get(text.len() - length..) };
            let piece = piece.filter(|it| it.starts_with(&self.head) && it.ends_with(&self.tail));
            self.spend(piece.map_or(1, |piece| piece.len() + self.pattern.len()))?;
            if piece.is_some_and(|piece| os::files::matches(&self.pattern, piece)) {
                return Ok(Some(length));
            }
        }
        Ok(None)
    }

    pub(super) fn trim(&mut self, text: &str, longest: bool, front: bool) -> Expanded<String> {
        let gone = self.length(text, longest, front)?.unwrap_or(0);
        let kept = if front { text.get(gone..) } else { text.get(..text.len() - gone) };
        Ok(kept.unwrap_or(text).to_owned())
    }

    pub(super) fn replace(&mut self, text: &str, with: &str, which: Matches) -> Expanded<String> {
        if let Matches::AtStart | Matches::AtEnd = which {
            let front = which == Matches::AtStart;
            let Some(length) = self.length(text, true, front)? else { return Ok(text.to_owned()) };
            self.spend(with.len())?;
            let (head, tail) = text.split_at(if front { length } else { text.len() - length });
            return Ok(if front { [with, tail] } else { [head, with] }.concat());
        }
        let (mut out, mut rest) = (String::new(), text);
        while let Some(c) = rest.chars().next() {
            let found = self.length(rest, true, true)?.filter(|length| *length > 0);
            let (head, tail) = rest.split_at(found.unwrap_or(c.len_utf8()));
            let written = if found.is_some() { with } else { head };
            self.spend(written.len())?;
            out.push_str(written);
            rest = tail;
            if found.is_some() && which == Matches::First {
                break;
            }
        }
        Ok(out + rest)
    }
}
