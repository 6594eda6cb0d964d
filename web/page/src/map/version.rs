//! The sign of a version: a shape, the same on a task and on the strip.

use crate::picture::versions::Version;

/// The class and the outline around a centre: a dot, a bar, a triangle and a diamond.
const SIGNS: [(&str, &str); 4] = [
    ("v0", "m-3 0a3 3 0 106 0a3 3 0 10-6 0"),
    ("v1", "m-3-5h6v10h-6z"),
    ("v2", "m0-5l4 9h-8z"),
    ("v3", "m0-6l4 6-4 6-4-6z"),
];

impl Version {
    pub(super) const fn class(&self) -> &'static str {
        let (class, _) = SIGNS[self.place % SIGNS.len()];
        class
    }

    /// Its shape around a point, as the data of an SVG path.
    pub(super) fn outline(&self, x: u32, y: u32) -> String {
        let (_, outline) = SIGNS[self.place % SIGNS.len()];
        format!("M{x} {y}{outline}")
    }
}
