//! Draws the card of a stepped request.

use super::Drawing;
use super::tiles::labels;
use crate::map::layout::{Area, PacketCard};
use crate::map::shapes::{group, path, rect, shifted};
use yew::prelude::*;

impl Drawing<'_> {
    /// It stays one element from step to step, so that it glides.
    pub(super) fn packet(&self) -> Option<Html> {
        let PacketCard { area, tether, envelope, outer, inner } = self.layout.packet_card()?;
        let class =
            if envelope.is_some_and(|own| own.is_stopped) { "envelope died" } else { "envelope" };
        let whole = Area { x: 0, y: 0, ..area };
        let mut parts =
            Vec::from_iter(outer.map(|own| group(class, vec![rect("", whole, 2), labels(&own)])));
        parts.push(group("letter", vec![rect("", inner.area, 4), labels(&inner)]));
        let tether = path("tether", tether.path());
        Some(group("", vec![tether, shifted("packet", area.x, area.y, parts)]))
    }
}
