//! From a picture and the stage's size to tiles, words and lines. It is pure, and draws nothing.
//!
//! | module | decides |
//! |---|---|
//! | `grid` | where the machines stand |
//! | `card`, `head`, `column` | what a card has room for |
//! | `fold`, `units`, `stations` | which units share a tile, and what each tile says |
//! | `volumes` | the tiles at the foot of a card |
//! | `tray`, `pipes` | what stands below and between the cards |
//! | `route`, `packet` | the lines of a request, and its card |
//! | `slide` | the title and the captions around a map |
//!
//! The grid depends only on the stage and the number of cards. Widths are reckoned for a wide font,
//! so no browser is asked.

mod card;
mod column;
mod fold;
mod geometry;
mod grid;
mod head;
mod packet;
mod pipes;
mod route;
mod slide;
mod stations;
mod tile;
mod tray;
mod units;
mod volumes;
mod words;

pub(crate) use card::{PlacedCard, Wire};
pub(crate) use geometry::{Area, Line, Point, Size, to_u32};
pub(crate) use grid::{Grid, zoom};
pub(crate) use packet::PacketCard;
pub(crate) use pipes::Pipe;
pub(crate) use route::Route;
pub(crate) use slide::{Slide, captions, paragraph};
pub(crate) use tile::{Kind, Label, Tile};
pub(crate) use units::{common_look, is_one_family};
pub(crate) use words::{Ink, Word, letters_in, width_of};

use super::choice::Choice;
use crate::picture::{Card, Picture, shorten};
use lab::Machine;
use lesson::story::{Step, Story};
use locale::Language;

/// The heights of a roomy tile with its gap, and of a card's head and balancer together.
const ROOMY_ROW: u32 = 31;
const BESIDE_UNITS: u32 = 90;

/// All that the map is to show.
#[derive(Clone, Debug)]
pub(crate) struct Scene<'a> {
    pub(crate) language: Language,
    pub(crate) picture: &'a Picture,
    /// The request that is drawn, and the step that the learner has gone to.
    pub(crate) story: Option<&'a Story>,
    pub(crate) step: Option<usize>,
    /// The ways of the last customers, which open no balancer and fold nothing.
    pub(crate) customers: Vec<&'a Story>,
    pub(crate) choice: Option<&'a Choice>,
    /// The labels of all families, which a shortened one must differ from.
    labels: Vec<&'a str>,
    /// Even the fullest card has room for higher tiles.
    is_roomy: bool,
}

/// The whole map, placed.
#[derive(Clone, Debug)]
pub(crate) struct Layout<'a> {
    pub(crate) scene: Scene<'a>,
    pub(crate) grid: Grid,
    pub(crate) cards: Vec<PlacedCard<'a>>,
    /// The tiles outside the cards.
    pub(crate) tiles: Vec<Tile<'a>>,
    pub(crate) pipes: Vec<Pipe<'a>>,
}

impl<'a> Scene<'a> {
    /// A picture at rest.
    pub(crate) fn of(picture: &'a Picture, language: Language) -> Self {
        let mut labels = Vec::new();
        for (_, unit) in picture.units() {
            if !labels.contains(&unit.label.as_str()) {
                labels.push(&unit.label);
            }
        }
        let (story, step, customers, choice) = Default::default();
        Self { language, picture, story, step, customers, choice, labels, is_roomy: false }
    }

    pub(crate) fn place(mut self, stage: Size) -> Layout<'a> {
        let cards = &self.picture.cards;
        let grid = Grid::of(stage, cards.len());
        let rows = cards.iter().map(|card| card.units.len() + card.volumes.len());
        let fullest = to_u32(rows.max().unwrap_or(0));
        self.is_roomy = self.is_stack() || fullest * ROOMY_ROW + BESIDE_UNITS <= grid.cards[0].h;
        let placed = cards.iter().zip(&grid.cards).map(|(card, area)| self.place_card(card, *area));
        let piped = self.piped_lanes();
        Layout {
            cards: placed.collect(),
            tiles: [self.outside_tiles(&grid), self.tray_tiles(grid.tray, &piped)].concat(),
            pipes: self.pipes(&piped),
            grid,
            scene: self,
        }
    }

    /// The machines that a map which scrolls must bring into sight. The last one counts most.
    pub(crate) fn in_focus(&self) -> Vec<Machine> {
        let steps = self.steps();
        if steps.is_empty() {
            let subjects = self.picture.cards.iter().filter(|card| card.is_subject);
            return subjects.map(Card::machine).collect();
        }
        let passed = steps.iter().take(self.step.map_or(steps.len(), |step| step + 1));
        passed.filter_map(|step| step.to.machine()).collect()
    }

    /// The steps that need ports and pipes: the drawn request's, or else the customers'.
    fn travelled(&self) -> impl Iterator<Item = &'a Step> {
        let stories = if self.story.is_some() { self.story.as_slice() } else { &self.customers };
        stories.iter().flat_map(|story| &story.steps)
    }

    /// Whether the machines are so few that their cards can show a stack's parts.
    const fn is_stack(&self) -> bool {
        self.picture.cards.len() <= 2
    }

    fn lane_name(&self, name: &str, room: usize) -> String {
        let labels: Vec<String> =
            self.picture.lanes.iter().map(|lane| self.picture.lane_label(lane)).collect();
        shorten(name, &labels.iter().map(String::as_str).collect::<Vec<_>>(), room)
    }
}

impl<'a> Layout<'a> {
    pub(crate) fn card(&self, card: &Card) -> &PlacedCard<'a> {
        &self.cards[card.number as usize]
    }

    pub(crate) fn all_tiles(&self) -> impl Iterator<Item = &Tile<'a>> {
        self.cards.iter().flat_map(|card| &card.tiles).chain(&self.tiles)
    }
}
