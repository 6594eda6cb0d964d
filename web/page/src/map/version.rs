//! The sign of a version: a shape and a colour, the same on a task and on the strip.

use super::layout::{Area, width_of};
use super::shapes::{path, rect, text};
use crate::picture::versions::Version;
use yew::prelude::*;

/// The class and the outline around a centre: a dot, a bar, a triangle and a diamond.
const SIGNS: [(&str, &str); 4] = [
    ("v0", "m-3 0a3 3 0 106 0a3 3 0 10-6 0"),
    ("v1", "m-3-6h6v12h-6z"),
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

    pub(super) fn tag_width(&self) -> u32 {
        width_of(&self.label) + 18
    }

    /// The tag at the end of a task's box.
    pub(super) fn tag(&self, task: Area) -> Html {
        let w = self.tag_width();
        let area = Area { x: task.right() - w - 2, y: task.y + 2, w, h: task.h - 4 };
        html! {
            <g class={["tag ", self.class()].concat()} data-version={self.label.clone()}>
                { rect("", area, 3) }
                { path("", self.outline(area.x + 7, area.waist())) }
                { text("mn t11 b", area.x + 14, area.waist() + 4, &self.label) }
            </g>
        }
    }
}
