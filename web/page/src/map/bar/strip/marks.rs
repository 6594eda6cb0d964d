//! Draws a strip: a sign for each answer, a cross for each loss, and a flag for the latest event.

use super::cells::{self, Cell};
use super::{Row, is_from};
use crate::map::Action;
use crate::map::layout::{Area, letters_in, to_u32, width_of};
use crate::map::shapes::{path, rect, text};
use crate::picture::squeeze;
use crate::picture::versions::Version;
use crate::widgets::send;
use rehearsal::strip::{Event, EventKind};
use yew::prelude::*;

/// The distance from one mark to the next.
const PITCH: u32 = 8;
/// The marks stand below the flag's words.
const TOP: u32 = 14;
const BAND: u32 = 18;
pub(super) const HEIGHT: u32 = TOP + BAND;

impl Row<'_> {
    pub(super) fn marks(&self) -> Html {
        let (mut placed, mut x) = (Vec::new(), 1);
        for cell in cells::cells(self.strip, (self.width / PITCH) as usize) {
            let w = to_u32(cells::width(cell)) * PITCH;
            placed.push((cell, Area { x, y: TOP, w, h: BAND }));
            x += w;
        }
        let signs = self.images.iter().map(|image| self.signs(image, &placed));
        let others = placed.iter().filter_map(|(cell, area)| self.loss_or_fold(cell, *area));
        signs.chain(others).chain(self.flag(&placed, x)).collect()
    }

    /// All answers of one version are one path, which is cheap to draw again.
    fn signs(&self, image: &str, placed: &[(Cell<'_>, Area)]) -> Html {
        let version = Version::of(image, self.images);
        let own = placed.iter().filter(|(cell, _)| matches!(cell, [only] if is_from(only, image)));
        path(version.class(), own.map(|(_, at)| version.outline(at.middle(), at.waist())).collect())
    }

    /// A fold shows only whether it has a loss. The counts stand above the strip.
    fn loss_or_fold(&self, cell: Cell<'_>, area: Area) -> Option<Html> {
        let (x, y) = (area.middle(), area.waist());
        let Some(lost) = cell.iter().find(|visit| visit.is_lost()) else {
            return (cell.len() > 1).then(|| text("mid", x, y + 1, "…"));
        };
        let crosses = if cell.len() > 1 { vec![x - PITCH, x, x + PITCH] } else { vec![x] };
        let cross = |x| format!("M{x} {y}m-3-4l6 8m0-8l-6 8");
        Some(html! {
            <g class="loss hit"
                onclick={send(&self.props.dispatch, Action::Customer(self.of, lost.at))}>
                { rect("", area, 0) }
                { path("", crosses.into_iter().map(cross).collect()) }
            </g>
        })
    }

    /// `end` is the place behind the last customer.
    fn flag(&self, placed: &[(Cell<'_>, Area)], end: u32) -> Option<Html> {
        let Event { at, kind, label } = self.strip.events.last()?;
        let next = placed.iter().find(|(cell, _)| cell.last().is_some_and(|own| own.at >= *at));
        let x = next.map_or(end, |(_, area)| area.x);
        let class = match kind {
            EventKind::Command => "flag",
            EventKind::Fault => "flag c-err",
            EventKind::Swarm => "flag c-3",
        };
        let words = squeeze(label.trim_start_matches("docker "), letters_in(self.width - 4));
        // A flag near the right edge has its words on the left.
        let left = x.min(self.width.saturating_sub(width_of(&words) + 4));
        Some(html! {
            <g {class}><title>{ label }</title>
                { path("", format!("M{x} {}V{}", if left < x { TOP } else { 2 }, TOP + BAND)) }
                { text("mn", left + 3, 11, &words) }
            </g>
        })
    }
}
