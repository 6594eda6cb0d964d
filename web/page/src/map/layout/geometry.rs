//! Points, rectangles and lines, in the map's own pixels.

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Point {
    pub(crate) x: u32,
    pub(crate) y: u32,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Size {
    pub(crate) width: u32,
    pub(crate) height: u32,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Area {
    pub(crate) x: u32,
    pub(crate) y: u32,
    pub(crate) w: u32,
    pub(crate) h: u32,
}

/// A line of level and upright pieces.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Line {
    pub(crate) points: Vec<Point>,
}

pub(crate) fn to_u32(count: usize) -> u32 {
    u32::try_from(count).unwrap_or(u32::MAX)
}

impl Size {
    /// The map's own pixels in so many CSS pixels.
    pub(crate) const fn unzoomed(self, percent: u32) -> Self {
        Self { width: self.width * 100 / percent, height: self.height * 100 / percent }
    }
}

impl Area {
    pub(crate) const fn right(self) -> u32 {
        self.x + self.w
    }

    pub(crate) const fn bottom(self) -> u32 {
        self.y + self.h
    }

    pub(crate) const fn middle(self) -> u32 {
        self.x + self.w / 2
    }

    pub(crate) const fn waist(self) -> u32 {
        self.y + self.h / 2
    }

    pub(crate) const fn grown(self, by: u32) -> Self {
        let (x, y) = (self.x.saturating_sub(by), self.y.saturating_sub(by));
        Self { x, y, w: self.w + 2 * by, h: self.h + 2 * by }
    }

    /// Two areas that only touch do not overlap.
    pub(crate) const fn overlaps(self, other: Self) -> bool {
        let shares_x = self.x < other.right() && other.x < self.right();
        shares_x && self.y < other.bottom() && other.y < self.bottom()
    }

    /// The pixels that two areas have in common.
    pub(crate) fn shared_with(self, other: Self) -> u32 {
        let width = self.right().min(other.right()).saturating_sub(self.x.max(other.x));
        width * self.bottom().min(other.bottom()).saturating_sub(self.y.max(other.y))
    }

    pub(crate) fn nearest_to(self, Point { x, y }: Point) -> Point {
        Point { x: x.max(self.x).min(self.right()), y: y.max(self.y).min(self.bottom()) }
    }

    fn between(one: Point, other: Point) -> Self {
        let (w, h) = (one.x.abs_diff(other.x), one.y.abs_diff(other.y));
        Self { x: one.x.min(other.x), y: one.y.min(other.y), w, h }
    }
}

impl Line {
    pub(crate) fn at(x: u32, y: u32) -> Self {
        Self { points: vec![Point { x, y }] }
    }

    pub(crate) fn end(&self) -> Point {
        self.points.last().copied().unwrap_or_default()
    }

    /// A piece without a length would turn the head of an arrow, so it is left out.
    fn to(mut self, point: Point) -> Self {
        if self.points.last() != Some(&point) {
            self.points.push(point);
        }
        self
    }

    pub(crate) fn across(self, x: u32) -> Self {
        let point = Point { x, ..self.end() };
        self.to(point)
    }

    pub(crate) fn upright(self, y: u32) -> Self {
        let point = Point { y, ..self.end() };
        self.to(point)
    }

    pub(crate) fn reversed(mut self) -> Self {
        self.points.reverse();
        self
    }

    pub(crate) fn then(self, next: &Self) -> Self {
        next.points.iter().copied().fold(self, Self::to)
    }

    pub(crate) fn crosses(&self, area: Area) -> bool {
        self.points.windows(2).any(|piece| Area::between(piece[0], piece[1]).overlaps(area))
    }

    /// The middle of its lowest level piece.
    pub(crate) fn lowest_middle(&self) -> Point {
        let pieces = self.points.windows(2).map(|piece| Area::between(piece[0], piece[1]));
        let lowest = pieces.max_by_key(|piece| piece.y).unwrap_or_default();
        Point { x: lowest.middle(), y: lowest.y }
    }

    /// The line before and behind its last pixel that passes a test. Without one, all is behind.
    pub(crate) fn parted(&self, is_before: &dyn Fn(Point) -> bool) -> (Self, Self) {
        let nearer = |from: u32, to: u32| from + u32::from(from < to) - u32::from(from > to);
        let (mut kept, mut at) = (self.points.len(), self.end());
        while kept > 0 && !is_before(at) {
            let corner = self.points[kept - 1];
            kept -= usize::from(at == corner);
            at = Point { x: nearer(at.x, corner.x), y: nearer(at.y, corner.y) };
        }
        let (before, behind) = self.points.split_at(kept);
        let [before, behind] = [before, behind].map(|points| Self { points: points.to_vec() });
        (before.to(at), Self::at(at.x, at.y).then(&behind))
    }

    /// The line as the data of an SVG path.
    pub(crate) fn path(&self) -> String {
        let mut path = String::new();
        for Point { x, y } in &self.points {
            path += &format!("{}{x} {y}", if path.is_empty() { 'M' } else { 'L' });
        }
        path
    }
}
