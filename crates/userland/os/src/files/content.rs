//! What a file holds: bytes in pieces, which copies share.
//!
//! A lab is copied over and over, as each point to come back to is a whole lab. A file that grows
//! between two such points would be copied whole for each of them; here only its last piece is.

use serde::ser::SerializeSeq;
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use support::Rc;

/// Bytes of a whole piece.
const PIECE: usize = 16 * 1024;

/// Bytes that grow at their end. They are serialized as one sequence.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Content {
    /// Of [`PIECE`] bytes each; the last may be shorter and is never empty.
    pieces: Vec<Rc<Vec<u8>>>,
}

impl Content {
    /// Number of bytes.
    #[must_use]
    pub fn len(&self) -> usize {
        self.pieces.last().map_or(0, |last| (self.pieces.len() - 1) * PIECE + last.len())
    }

    /// Whether there is no byte.
    #[must_use]
    pub const fn is_empty(&self) -> bool {
        self.pieces.is_empty()
    }

    /// Adds bytes at the end.
    pub fn extend(&mut self, mut bytes: &[u8]) {
        while !bytes.is_empty() {
            let mut last = self.pieces.pop_if(|last| last.len() < PIECE).unwrap_or_default();
            let room = PIECE - last.len();
            let (now, later) = bytes.split_at(room.min(bytes.len()));
            let piece = Rc::make_mut(&mut last);
            if now.len() == room {
                piece.reserve_exact(room);
            }
            piece.extend_from_slice(now);
            bytes = later;
            // a large file made for practice is mostly zeros: one piece, many times
            let same = self.pieces.last().filter(|before| **before == last).cloned();
            self.pieces.push(same.unwrap_or(last));
        }
    }

    /// The bytes from one place on, at most so many.
    #[must_use]
    pub fn part(&self, from: usize, most: usize) -> Vec<u8> {
        let (mut skip, mut part) = (from % PIECE, Vec::new());
        for piece in self.pieces.iter().skip(from / PIECE) {
            let bytes = piece.get(skip..).unwrap_or_default();
            part.extend_from_slice(bytes.get(..most - part.len()).unwrap_or(bytes));
            if part.len() == most {
                break;
            }
            skip = 0;
        }
        part
    }

    /// The place of the first such byte from one place on.
    #[must_use]
    pub fn find(&self, byte: u8, from: usize) -> Option<usize> {
        let mut skip = from % PIECE;
        self.pieces.iter().enumerate().skip(from / PIECE).find_map(|(k, piece)| {
            let skipped = std::mem::take(&mut skip);
            let found = piece.iter().skip(skipped).position(|b| *b == byte)?;
            Some(k * PIECE + skipped + found)
        })
    }

    /// Forgets whole pieces before a place. Where the place is then.
    pub fn forget(&mut self, before: usize) -> usize {
        if before >= self.len() {
            self.pieces.clear();
            return 0;
        }
        self.pieces.drain(..before / PIECE);
        before % PIECE
    }

    /// All bytes in one piece.
    #[must_use]
    pub fn to_vec(&self) -> Vec<u8> {
        self.part(0, self.len())
    }
}

impl From<Vec<u8>> for Content {
    fn from(bytes: Vec<u8>) -> Self {
        let mut content = Self::default();
        if bytes.is_empty() || bytes.len() > PIECE {
            content.extend(&bytes);
        } else {
            content.pieces.push(Rc::new(bytes));
        }
        content
    }
}

impl Serialize for Content {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let mut all = serializer.serialize_seq(Some(self.len()))?;
        let mut bytes = self.pieces.iter().flat_map(|piece| piece.iter());
        bytes.try_for_each(|byte| all.serialize_element(byte))?;
        all.end()
    }
}

impl<'de> Deserialize<'de> for Content {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        Vec::deserialize(deserializer).map(Self::from)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::collections::BTreeMap;

    /// Bytes of which no two pieces are alike.
    fn some(len: usize) -> Vec<u8> {
        (0..len).map(|k| u8::try_from((k + k / 251) % 256).unwrap()).collect()
    }

    #[test]
    fn it_holds_what_was_added() {
        for step in [1000, PIECE - 1, PIECE, PIECE + 1, 3 * PIECE] {
            let (all, mut grown) = (some(5 * PIECE + 7), Content::default());
            all.chunks(step).for_each(|bytes| grown.extend(bytes));
            assert!(grown == Content::from(all.clone()) && grown.to_vec() == all, "{step}");
            assert_eq!(grown.len(), all.len());
            for from in [0, 5, PIECE, 2 * PIECE - 3, all.len()] {
                let part = all[from..].iter().take(PIECE + 9).copied().collect::<Vec<_>>();
                assert_eq!(grown.part(from, PIECE + 9), part);
            }
        }
    }

    #[test]
    fn it_is_read_from_its_front() {
        let all = some(3 * PIECE + 7);
        let content = Content::from(all.clone());
        for from in [0, 5, PIECE, 2 * PIECE - 3, all.len() - 1, all.len()] {
            let found = all[from..].iter().position(|byte| *byte == 9).map(|at| from + at);
            assert_eq!(content.find(9, from), found);
            let mut rest = content.clone();
            let at = rest.forget(from);
            assert!(at < PIECE && rest.part(at, all.len()) == all[from..], "{from}");
        }
    }

    #[test]
    fn it_is_saved_as_its_bytes() {
        let bytes = some(PIECE + 3);
        let text = serde_json::to_string(&Content::from(bytes.clone())).unwrap();
        assert_eq!(text, serde_json::to_string(&bytes).unwrap());
        assert_eq!(serde_json::from_str::<Content>(&text).unwrap().to_vec(), bytes);
        assert_eq!(sim::digest(&Content::from(bytes.clone())), sim::digest(&bytes));
    }

    /// Bytes that a row of copies takes.
    fn taken(copies: &[Content]) -> usize {
        let pieces = copies.iter().flat_map(|copy| &copy.pieces);
        let known: BTreeMap<_, _> = pieces.map(|piece| (piece.as_ptr(), piece.len())).collect();
        known.values().sum()
    }

    #[test]
    fn copies_made_while_it_grows_share_what_was_there() {
        let (all, mut grown, mut copies) = (some(64 * PIECE), Content::default(), Vec::new());
        for bytes in all.chunks(3000) {
            grown.extend(bytes);
            copies.push(grown.clone());
        }
        let ends = copies.len() * PIECE;
        assert!(taken(&copies) < all.len() + ends, "{}", taken(&copies));
        let mut zeros = Content::default();
        (0..64).for_each(|_| zeros.extend(&[0; PIECE]));
        assert_eq!((zeros.len(), taken(&[zeros])), (64 * PIECE, PIECE));
    }
}
