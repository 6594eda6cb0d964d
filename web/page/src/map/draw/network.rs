//! Networks: pipes between the cards, wires within a stack, and the walls of a split.

use super::Drawing;
use crate::map::choice::Choice;
use crate::map::layout::{Line, Pipe, Tile, Wire};
use crate::map::shapes::{group, path};
use crate::picture::Lane;
use yew::prelude::*;

impl Drawing<'_> {
    fn is_lit(&self, lane: &Lane) -> bool {
        let scene = &self.layout.scene;
        scene.choice.is_some_and(|choice| choice.is_on(scene.picture, lane))
    }

    pub(super) fn pipes(&self) -> Html {
        self.layout.pipes.iter().map(|pipe| self.pipe(pipe)).collect()
    }

    fn pipe(&self, pipe: &Pipe<'_>) -> Html {
        let mut parts =
            vec![path("pipe", self.layout.pipe_lines(pipe).iter().map(Line::path).collect())];
        for card in &pipe.cards {
            let class = if card.plugged { "pipe" } else { "cutting loose-end" };
            parts.push(path(class, self.layout.tie(pipe, card).path()));
        }
        html! {
            <g class={self.is_lit(pipe.lane).then_some("lit")} data-lane={pipe.lane.name.clone()}>
                { for parts }</g>
        }
    }

    fn wire_class(&self, lane: &Lane) -> &'static str {
        if self.is_lit(lane) { "wire lit" } else { "wire" }
    }

    pub(super) fn wires(&self, wires: &[Wire<'_>]) -> Html {
        let curve = |Wire { lane, from, to }: &Wire<'_>| {
            let (x, start, end) = (from.x.midpoint(to.x), from.y, to.y);
            path(
                self.wire_class(lane),
                format!("M{} {start}C{x} {start} {x} {end} {} {end}", from.x, to.x),
            )
        };
        wires.iter().map(curve).collect()
    }

    /// In a stack a network's name stands on its wire.
    pub(super) fn network(&self, lane: &Lane, tile: &Tile<'_>, is_in_stack: bool) -> Html {
        if !is_in_stack {
            let scene = &self.layout.scene;
            let class = match (self.is_lit(lane), scene.story.is_some() && scene.crosses(lane)) {
                (true, _) => "hit net lit",
                (_, true) => "hit net used",
                (false, false) => "hit net",
            };
            return self.button(class, tile, Choice::of_lane(lane));
        }
        let wire = Line::at(tile.area.x, tile.area.bottom()).across(tile.area.right());
        let name = self.button("hit clear", tile, Choice::of_lane(lane));
        group("", vec![path(self.wire_class(lane), wire.path()), name])
    }

    pub(super) fn walls(&self) -> Html {
        self.layout.walls().iter().map(|wall| path("cutting", wall.path())).collect()
    }
}
