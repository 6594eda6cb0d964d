//! What must hold of every layout: nothing overlaps, leaves its room, or is lost.

use crate::map::layout::{Area, Ink, Kind, Layout, PlacedCard, Tile, captions, is_one_family};
use crate::map::standing::notes;
use crate::picture::Unit;
use lesson::story::Story;
use std::collections::BTreeMap;

pub(super) fn check(layout: &Layout<'_>) {
    let size = layout.grid.size;
    let stage = Area { x: 0, y: 0, w: size.width, h: size.height };
    assert_apart(stage, layout.all_tiles().map(|tile| tile.area));
    assert_apart(stage, layout.tiles.iter().map(|tile| tile.area).chain(layout.grid.cards.clone()));
    for tile in layout.all_tiles() {
        assert_apart(tile.area, tile.labels.iter().map(|label| label.area));
        assert_no_address_follows_a_server(tile);
    }
    for placed in &layout.cards {
        let own = placed.tiles.iter().filter(|tile| !tile.units().is_empty());
        assert_apart(placed.area, own.map(|tile| tile.area));
        assert_named_or_counted(&placed.card.units, &placed.tiles);
        assert_ports_and_faults(layout, placed);
        assert_each_volume_is_drawn(placed);
    }
    assert_named_or_counted(&layout.scene.picture.waiting, &layout.tiles);
    assert_names_differ(layout);
    assert_way_is_free(layout);
    assert_apart(stage, layout.packet_card().map(|card| card.area).into_iter());
    for pipe in &layout.pipes {
        let first = pipe.cards[0];
        assert!(pipe.cards.iter().all(|own| (own.swarm, own.part) == (first.swarm, first.part)));
    }
}

/// The step that is shown has its whole caption, and no caption covers another.
pub(super) fn check_captions(story: &Story, step: Option<usize>, room: Area) {
    let tiles = captions(story, step, room);
    assert_apart(room, tiles.iter().flat_map(|tile| &tile.labels).map(|label| label.area));
    let shown = tiles.iter().find(|tile| tile.steps.first() == step.as_ref()).unwrap();
    let lines = Vec::from_iter(shown.labels.iter().map(|label| label.word.text.trim()));
    assert!(lines.join(" ").starts_with(&story.steps[shown.steps[0]].caption), "{lines:?}");
}

#[track_caller]
fn assert_apart(room: Area, areas: impl Iterator<Item = Area>) {
    let mut earlier: Vec<Area> = Vec::new();
    for area in areas {
        let is_inside = room.x <= area.x && room.y <= area.y;
        let ends_inside = area.right() <= room.right() && area.bottom() <= room.bottom();
        assert!(is_inside && ends_inside, "{area:?} leaves {room:?}");
        assert_eq!(earlier.iter().find(|other| other.overlaps(area)), None, "covers {area:?}");
        earlier.push(area);
    }
}

pub(super) fn title<'t>(tile: &'t Tile<'_>) -> &'t str {
    &tile.labels[0].word.text
}

#[track_caller]
fn assert_named_or_counted(units: &[Unit], tiles: &[Tile<'_>]) {
    for unit in units {
        let holds = |tile: &&Tile<'_>| tile.units().iter().any(|own| std::ptr::eq(*own, unit));
        let [tile] = tiles.iter().filter(holds).collect::<Vec<_>>()[..] else {
            panic!(
                "{} is not on one tile of {:?}",
                unit.name,
                Vec::from_iter(tiles.iter().map(|tile| tile.area))
            )
        };
        let ending = match (tile.units().len(), unit.slot) {
            (1, 0) => String::new(),
            (1, slot) => format!(".{slot}"),
            (count, _) => format!(" ×{count}"),
        };
        let name = title(tile).strip_suffix(&ending);
        assert!(name.is_some_and(|name| name.chars().count() >= 2), "{}", title(tile));
        assert!(tile.units().iter().all(|other| other.is_faulty() == unit.is_faulty()));
    }
}

fn assert_each_volume_is_drawn(placed: &PlacedCard<'_>) {
    let count = |tile: &Tile<'_>| if let Kind::Volumes(own) = &tile.kind { own.len() } else { 0 };
    assert_eq!(placed.tiles.iter().map(count).sum::<usize>(), placed.card.volumes.len());
}

fn assert_no_address_follows_a_server(tile: &Tile<'_>) {
    let inks = tile.labels.iter().map(|label| label.word.ink);
    let mut behind = inks.skip_while(|ink| !matches!(ink, Ink::Turn | Ink::ChosenTurn));
    assert!(behind.all(|ink| ink != Ink::Address), "{:?}", tile.labels);
}

/// The number of things that a tile says it has left out.
fn left_out(tile: &Tile<'_>) -> usize {
    let last = &tile.labels[tile.labels.len() - 1].word.text;
    last.strip_prefix('+').map_or(0, |count| count.parse().unwrap())
}

fn assert_ports_and_faults(layout: &Layout<'_>, PlacedCard { card, tiles, .. }: &PlacedCard<'_>) {
    let mut ports = 0;
    for tile in tiles {
        if let Kind::Port(port) = tile.kind {
            assert_eq!(title(tile), port.label());
            ports += 1;
        } else if matches!(tile.kind, Kind::MorePorts) {
            ports += left_out(tile);
        }
    }
    assert_eq!(ports, card.ports.len());
    let head = &tiles[0];
    let shown = head.labels.iter().filter(|label| matches!(label.word.ink, Ink::Fault | Ink::Mark));
    let all = notes(layout.scene.language, layout.scene.picture, card);
    assert!(shown.count() + left_out(head) >= all.len(), "{all:?} in {:?}", head.labels);
}

fn assert_names_differ(layout: &Layout<'_>) {
    let mut meanings = BTreeMap::new();
    for tile in layout.all_tiles().filter(|tile| is_one_family(tile.units())) {
        let Some(Unit { family, .. }) = tile.units().first() else { continue };
        assert_eq!(*meanings.entry(title(tile)).or_insert(family), family, "{}", title(tile));
    }
}

fn assert_way_is_free(layout: &Layout<'_>) {
    let Some(story) = layout.scene.story else { return };
    for (k, step) in story.steps.iter().enumerate() {
        let route = layout.route(story, step);
        assert!(
            layout.spot(&step.to).is_some() && route.is_some() == step.from.is_some(),
            "{step:?}"
        );
        let route = route.unwrap_or_default();
        let is_due = layout.scene.step.map_or(step.fate.is_failure(), |shown| shown == k);
        assert!(!is_due || layout.number_at(k, &route).is_some(), "{step:?}");
        let line = route.travelled.then(&route.missed);
        let mut labels = layout.all_tiles().flat_map(|tile| &tile.labels);
        let crossed = labels.find(|label| line.crosses(label.area));
        assert!(crossed.is_none(), "{} crosses {crossed:?}: {}", step.title, line.path());
    }
}
