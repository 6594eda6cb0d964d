//! A box with words in it. All text on the map stands in tiles, so no text can cover another.

use super::{Area, Ink, Word, to_u32};
use crate::picture::{Lane, Port, Shelf, Unit, Volume};
use web_common::managers::Seat;

/// The height of a line of words.
pub(super) const LINE: u32 = 14;
/// The height of a tile with one line.
pub(super) const ROW: u32 = LINE + 6;
/// Between two tiles.
pub(super) const GAP: u32 = 3;
/// Between a tile's sides and its words, and between two words.
pub(super) const PADDING: u32 = 4;
pub(super) const SPACE: u32 = 5;
/// The room of a sign, or of a step's number, before the first word.
pub(crate) const SIGN: u32 = 17;
/// A proxy may have hundreds of servers, and trying to set them all would be slow.
const MAX_WORDS: usize = 24;

#[derive(Clone, Debug)]
pub(crate) enum Kind<'a> {
    Head,
    /// A manager that does not run has no seat of its own.
    Seat(Option<&'a Seat>),
    Refusal,
    /// One unit, or a fold of several.
    Units(Vec<&'a Unit>),
    /// One volume, or several with the same kind of contents.
    Volumes(Vec<&'a Volume>),
    Balancer,
    LookUp,
    Port(&'a Port),
    /// A port that a request has called in vain.
    ClosedPort(u16),
    MorePorts,
    Network(&'a Lane),
    Shelf(&'a Shelf),
    /// The count of networks or shelves that have no room.
    More,
    /// Words that stand for no thing of the cluster.
    Words,
    Client,
    Internet,
}

#[derive(Clone, Debug)]
pub(crate) struct Label {
    pub(crate) word: Word,
    pub(crate) area: Area,
}

#[derive(Clone, Debug)]
pub(crate) struct Tile<'a> {
    pub(crate) kind: Kind<'a>,
    pub(crate) area: Area,
    pub(crate) labels: Vec<Label>,
    /// The request's steps that end here.
    pub(crate) steps: Vec<usize>,
    /// It has room for so many signs or numbers before its first word.
    pub(crate) signs: u32,
}

impl<'a> Tile<'a> {
    /// An empty tile at the origin.
    pub(super) const fn new(kind: Kind<'a>, width: u32) -> Self {
        let area = Area { x: 0, y: 0, w: width, h: ROW };
        Self { kind, area, labels: Vec::new(), steps: Vec::new(), signs: 0 }
    }

    pub(super) fn signed(self) -> Self {
        Self { signs: self.signs.max(1), ..self }
    }

    /// Makes room for the numbers of steps. A narrow tile shows one at a time.
    pub(super) fn visited(self, steps: Vec<usize>) -> Self {
        let most = (self.area.w.saturating_sub(100) / SIGN).clamp(1, 3);
        Self { signs: self.signs.max(to_u32(steps.len()).min(most)), steps, ..self }
    }

    /// The width that its first line has for words.
    pub(super) const fn room(&self) -> u32 {
        self.area.w.saturating_sub(2 * PADDING + self.signs * SIGN)
    }

    /// Sets as many of the words as fit into so many lines. The first one is never left out.
    pub(super) fn with(mut self, words: &[Word], lines: u32) -> Self {
        let Some(first) = words.first() else { return self };
        let mut settings = (1..=words.len().min(MAX_WORDS)).rev().map(|kept| {
            let left_out = words[kept..].iter().filter(|word| word.ink.is_counted()).count();
            // A number would read as so many more tasks, and a story may have only some turns.
            let is_about_tasks = matches!(self.kind, Kind::Units(_) | Kind::Balancer);
            let mark = if is_about_tasks { "…".into() } else { format!("+{left_out}") };
            let count = (left_out > 0).then(|| Ink::Item.word(&mark));
            self.set(&[&words[..kept], count.as_slice()].concat())
        });
        let fitting = settings.find(|labels| height(labels) <= ROW + (lines - 1) * LINE);
        self.labels = fitting.unwrap_or_else(|| self.set(&[first.cut(self.room())]));
        self.area.h = height(&self.labels);
        self
    }

    fn set(&self, words: &[Word]) -> Vec<Label> {
        let right = self.area.w - PADDING;
        let (mut x, mut y) = (PADDING + self.signs * SIGN, (ROW - LINE) / 2);
        let mut labels: Vec<Label> = Vec::new();
        for word in words {
            let is_possible = word.ink != Ink::Address || PADDING + word.width() <= right;
            let mut next = is_possible.then(|| word.clone());
            while let Some(mut word) = next.take() {
                if x + word.width() > right && !labels.is_empty() {
                    (x, y) = (PADDING, y + LINE);
                }
                if x + word.width() > right {
                    (word, next) = word.broken(right.saturating_sub(x));
                }
                let area = Area { x, y, w: word.width(), h: LINE };
                x = area.right() + SPACE;
                labels.push(Label { word, area });
            }
        }
        labels
    }

    /// The tile without the width that its words do not need.
    pub(super) fn snug(mut self) -> Self {
        self.area.w =
            self.labels.iter().map(|label| label.area.right()).max().unwrap_or(0) + PADDING;
        self
    }

    /// The tile with more room above and below its words.
    pub(super) fn padded(self, by: u32) -> Self {
        let area = Area { h: self.area.h + 2 * by, ..self.area };
        Self { area, ..self.at(area.x, area.y + by) }
    }

    pub(super) fn at(mut self, x: u32, y: u32) -> Self {
        for Label { area, .. } in &mut self.labels {
            (area.x, area.y) = (area.x - self.area.x + x, area.y - self.area.y + y);
        }
        (self.area.x, self.area.y) = (x, y);
        self
    }

    pub(crate) fn units(&self) -> &[&'a Unit] {
        if let Kind::Units(units) = &self.kind { units } else { &[] }
    }

    /// The place of one of its signs.
    pub(crate) fn sign(&self, place: u32) -> Area {
        let y = self.labels.first().map_or(self.area.y, |label| label.area.y);
        Area { x: self.area.x + 2 + place * SIGN, y, w: SIGN - 1, h: LINE }
    }
}

fn height(labels: &[Label]) -> u32 {
    labels.last().map_or(ROW, |label| label.area.bottom() + (ROW - LINE) / 2)
}

/// The height of tiles above each other, with a gap behind each.
pub(super) fn stacked_height(tiles: &[Tile<'_>]) -> u32 {
    tiles.iter().map(|tile| tile.area.h + GAP).sum()
}
