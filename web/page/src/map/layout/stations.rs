//! The tiles that exist only for a request: its client, and the balancers and look-ups on its way.

use super::fold::Rank;
use super::grid::{Grid, MARGIN};
use super::tile::SPACE;
use super::units::{Detail, Setting};
use super::{Ink, Kind, Scene, Tile, Word};
use crate::picture::Tier;
use lesson::story::{Fate, Spot, Step, Turn};
use locale::text;

/// The width that is kept for the internet's tile, beside the client's.
const INTERNET: u32 = 90;

/// The turns of a balancer or a proxy. If one line cannot hold them, the chosen one comes first.
pub(super) fn turns(mut words: Vec<Word>, width: u32) -> Vec<Word> {
    if words.iter().map(|word| word.width() + SPACE).sum::<u32>() + SPACE > width {
        let chosen = words.iter().position(|word| word.ink == Ink::ChosenTurn);
        words = words.iter().cycle().skip(chosen.unwrap_or(0)).take(words.len()).cloned().collect();
    }
    words
}

impl<'a> Scene<'a> {
    pub(super) fn steps(&self) -> &'a [Step] {
        self.story.map_or(&[], |story| &story.steps)
    }

    /// The steps that end at some spots. One that is lost on a network has not come so far.
    pub(super) fn steps_to(&self, is_here: &dyn Fn(&Spot) -> bool) -> Vec<usize> {
        let is_lost = |step: &Step| matches!(step.fate, Fate::Lost(_)) && step.to.party().is_some();
        let ends_here = |step: &Step| is_here(&step.to) && !is_lost(step);
        (0..self.steps().len()).filter(|k| ends_here(&self.steps()[*k])).collect()
    }

    /// Of several steps to one tile it shows the last that the learner has stepped to, or else the
    /// one that fails, or else the first.
    pub(super) fn shown_step(&self, steps: &[usize]) -> Option<usize> {
        let is_due = |k: &&usize| match self.step {
            Some(current) => **k <= current,
            None => self.steps()[**k].fate.is_failure(),
        };
        steps.iter().rfind(is_due).or(steps.first()).copied()
    }

    pub(super) fn shown_spot(&self, steps: &[usize]) -> Option<&'a Spot> {
        Some(&self.steps()[self.shown_step(steps)?].to)
    }

    /// The tier of the unit that has sent a step. What comes in by a port has none.
    fn calling_tier(&self, step: usize) -> Option<Tier> {
        // A look-up does not travel, so the step behind it or before it names its caller.
        let (before, behind) = self.steps().split_at(step);
        let party = match behind.iter().take(2).find_map(|step| step.from.as_ref()) {
            Some(from) => from.party()?,
            None => before.iter().rev().find_map(|step| step.to.party())?,
        };
        Some(self.picture.card(party.machine)?.unit(party)?.tier)
    }

    /// The look-up and the balancer below a column, for the calls of the tiers that it `holds`.
    pub(super) fn way_tiles(
        &self,
        setting: Setting<'a>,
        holds: &dyn Fn(Option<Tier>) -> bool,
    ) -> Vec<Tile<'a>> {
        let machine = setting.card.map(|card| card.machine());
        let mut steps = self.steps_to(&|spot| spot.machine() == machine);
        steps.retain(|k| setting.detail != Detail::Bare && holds(self.calling_tier(*k)));
        let (mut look_ups, mut passages) = (steps.clone(), steps);
        look_ups.retain(|k| matches!(self.steps()[*k].to, Spot::Name { .. }));
        passages.retain(|k| matches!(self.steps()[*k].to, Spot::Balancer { .. }));

        let (lines, mut tiles) = (setting.detail.lines(Rank::Station).min(3), Vec::new());
        if let Some(Spot::Name { name, address, is_asked, .. }) = self.shown_spot(&look_ups) {
            let words = [
                Ink::Item.word(&format!("{} {name}", if *is_asked { "DNS" } else { "VIP" })),
                Ink::Address.word(&format!("→ {}", address.as_deref().unwrap_or("?"))),
            ];
            tiles
                .push(Tile::new(Kind::LookUp, setting.width).visited(look_ups).with(&words, lines));
        }
        if let Some(Spot::Balancer { address, turns, .. }) = self.shown_spot(&passages) {
            let tile = Tile::new(Kind::Balancer, setting.width).visited(passages);
            let words = self.balancer_words(&tile, address, turns, lines);
            tiles.push(tile.with(&words, lines));
        }
        tiles
    }

    fn balancer_words(
        &self,
        tile: &Tile<'_>,
        address: &str,
        ring: &[Turn],
        lines: u32,
    ) -> Vec<Word> {
        let name = Ink::Plain.word(text!(self.language => "page.way.balancer"));
        let address = Ink::Address.word(address);
        let turn = |turn: &Turn| {
            let whole = Ink::ChosenTurn.word(&turn.name);
            match turn.is_chosen {
                true if whole.width() <= tile.area.w / 2 => whole,
                true => Ink::ChosenTurn.word(&turn.label),
                false => Ink::Turn.word(&turn.label),
            }
        };
        let ring = ring.iter().map(turn).collect();
        if lines == 1 || name.width().min(address.width()) > tile.room() {
            return turns(ring, tile.room());
        }
        // In two lines, its address and its choice say more than its name.
        let is_cramped =
            name.width() + if lines < 3 { SPACE + address.width() } else { 0 } > tile.room();
        let head = if is_cramped && address.width() <= tile.room() {
            vec![address]
        } else {
            vec![name, address]
        };
        [head, turns(ring, tile.area.w)].concat()
    }

    /// The client stands above its machine if that is in the first row, or else in the corner.
    pub(super) fn outside_tiles(&self, grid: &Grid) -> Vec<Tile<'a>> {
        let Some(story) = self.story.or(self.customers.last().copied()) else { return Vec::new() };
        let (mut tiles, mut right) = (Vec::new(), grid.size.width - MARGIN);
        if self.travelled().any(|step| step.to == Spot::Internet) {
            let steps = self.steps_to(&|spot| *spot == Spot::Internet);
            let tile = Tile::new(Kind::Internet, INTERNET - MARGIN).visited(steps);
            right -= INTERNET;
            tiles.push(tile.with(&[Ink::Plain.word("internet")], 1).at(right + MARGIN, 1));
        }
        let steps = self.steps_to(&|spot| *spot == Spot::Client);
        let client = Tile::new(Kind::Client, right - MARGIN).visited(steps).signed();
        let result = Ink::Name.word(&story.result);
        let room = client.room().saturating_sub(result.width() + SPACE);
        let words = match self.story {
            Some(_) => vec![Ink::Plain.word(&story.client).cut(room), result],
            None => vec![Ink::Plain.word(text!(self.language => "page.traffic.customers"))],
        };
        let client = client.with(&words, 1).snug();
        let home = story.client_at.and_then(|machine| self.picture.card(machine));
        let home = home.map(|card| card.number as usize).filter(|place| *place < grid.columns);
        let x = grid.cards[home.unwrap_or(0)].x.min(right - client.area.w);
        tiles.push(client.at(x, 1));
        tiles
    }
}
