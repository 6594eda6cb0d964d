//! The upper part of a card: its ports, its name and faults, its seat in Raft and its refusal.

use super::tile::{GAP, PADDING, SPACE};
use super::words::LARGE_LETTER;
use super::{Area, Ink, Kind, Scene, Tile, Word};
use crate::map::standing::{notes, seat_words, standing_word};
use crate::picture::{Card, Standing, shorten};
use lesson::story::Spot;
use locale::{say, text};

/// A port's tab begins so far above its card.
pub(super) const TAB_RISE: u32 = 12;
const TAB_HEIGHT: u32 = 18;
/// The room for the count of the ports that have no tab.
const MORE_PORTS: u32 = 29;

/// How much a head says.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Brevity {
    Whole,
    /// The address and a worker's role stay only where they cost no line.
    Short,
    /// The seat and the refusal have two lines each, and a seat stands for the role.
    Brief,
    /// The seat and the refusal have one line each.
    Curt,
    /// Two lines, for the name and the gravest faults.
    Least,
}

impl<'a> Scene<'a> {
    /// The tiles above a card's units, placed from the top of `inside`.
    pub(super) fn head_tiles(
        &self,
        card: &'a Card,
        inside: Area,
        brevity: Brevity,
    ) -> Vec<Tile<'a>> {
        let head =
            self.head(card, inside.w + 2 * PADDING, brevity).at(inside.x - PADDING / 2, inside.y);
        let (mut y, mut tiles) = (head.area.bottom(), vec![head]);
        let lines = match brevity {
            Brevity::Whole | Brevity::Short => 4,
            Brevity::Brief => 2,
            Brevity::Curt => 1,
            Brevity::Least => return tiles,
        };
        for tile in [self.seat(card, inside.w, lines), self.refusal(card, inside.w, lines)] {
            let Some(tile) = tile else { continue };
            let tile = tile.at(inside.x, y);
            y = tile.area.bottom() + GAP;
            tiles.push(tile);
        }
        tiles
    }

    fn head(&self, card: &Card, width: u32, brevity: Brevity) -> Tile<'a> {
        let mut empty = Tile::new(Kind::Head, width).signed();
        if Ink::Machine.width(&card.name) > empty.room() {
            empty.signs = 0;
        }
        let names: Vec<&str> = self.picture.cards.iter().map(|own| own.name.as_str()).collect();
        let name = shorten(&card.name, &names, (empty.room() * 10 / LARGE_LETTER) as usize);
        let name = [Ink::Machine.word(&name)];
        let role = [self.role(card)];
        let (notes, labels) = (notes(self.language, self.picture, card), self.labels_of(card));
        let address = [Ink::Address.word(&card.ip)];
        // "trabalhador, desligado"
        let comma = if notes.is_empty() { "" } else { "," };
        let role_first = [role[0].ink.word(&[&role[0].text, comma].concat())];
        let whole = [&name[..], &role_first, &notes, &address, &labels].concat();

        let is_beside = name[0].width() + SPACE + role_first[0].width() <= empty.room();
        let has_seat = card.standing.manages() && !self.picture.seats.is_empty();
        let is_usual = matches!(card.standing, Standing::Worker | Standing::None)
            || has_seat && matches!(brevity, Brevity::Brief | Brevity::Curt);
        let short = match (is_beside, is_usual) {
            (true, _) => [&name[..], &role_first, &notes, &labels].concat(),
            (false, true) => [&name[..], &notes, &labels].concat(),
            (false, false) => [&name[..], &notes, &role, &labels].concat(),
        };
        let lines = match brevity {
            Brevity::Whole | Brevity::Short => 8,
            Brevity::Brief if has_seat => 2,
            Brevity::Brief | Brevity::Curt => 4,
            Brevity::Least => 2,
        };
        let (whole, short) = (empty.clone().with(&whole, 8), empty.with(&short, lines));
        if brevity == Brevity::Whole || whole.area.h == short.area.h { whole } else { short }
    }

    /// While the seats are shown, they have the star.
    fn role(&self, card: &Card) -> Word {
        let ink = match card.standing {
            Standing::Leader if self.picture.seats.is_empty() => Ink::Leader,
            Standing::Leader => return Ink::Plain.word(text!(self.language => "page.manager")),
            Standing::Locked | Standing::Removed => Ink::Fault,
            Standing::None | Standing::Worker | Standing::Manager => Ink::Plain,
        };
        ink.word(standing_word(self.language, card))
    }

    fn labels_of(&self, card: &Card) -> Vec<Word> {
        if card.labels.is_empty() && self.picture.asks_labels {
            return vec![Ink::Plain.word(text!(self.language => "page.no-labels"))];
        }
        card.labels.iter().map(|label| Ink::Item.word(label)).collect()
    }

    fn seat(&self, card: &Card, width: u32, lines: u32) -> Option<Tile<'a>> {
        let seat = self.picture.seats.iter().find(|seat| seat.machine == card.machine());
        if self.picture.seats.is_empty() || seat.is_none() && !card.standing.manages() {
            return None;
        }
        let words = seat_words(self.language, self.picture, card, seat);
        Some(Tile::new(Kind::Seat(seat), width).signed().with(&words, lines))
    }

    fn refusal(&self, card: &Card, width: u32, lines: u32) -> Option<Tile<'a>> {
        let refusals = self.picture.refusals.as_ref()?;
        let (_, reason) = refusals.reasons.iter().find(|(own, _)| *own == card.machine())?;
        let tile = Tile::new(Kind::Refusal, width);
        let head =
            Ink::Fault.word(&say!(self.language => "page.refuses", service = refusals.service));
        if lines > 2 {
            let words = [head.cut(tile.room()), Ink::Plain.word(reason)];
            return Some(tile.with(&words, lines));
        }
        // A cross stands for the heading, or the constraint would read as a label of the node.
        let reason = reason.trim_start_matches("node.").trim_start_matches("labels.");
        Some(tile.signed().with(&[Ink::Plain.word(reason)], lines))
    }

    /// The tabs on a card's upper edge. Those that are called stay longest, then a subject's.
    pub(super) fn port_tiles(&self, card: &'a Card, area: Area) -> Vec<Tile<'a>> {
        let called = self.called_ports(card);
        let mut tabs = Vec::new();
        for port in &card.ports {
            let number = called.iter().find(|number| port.takes(**number));
            tabs.push(self.tab(card, Kind::Port(port), &port.label(), number));
        }
        for number in called.iter().filter(|number| card.port(**number).is_none()) {
            tabs.push(self.tab(
                card,
                Kind::ClosedPort(*number),
                &format!(":{number}"),
                Some(number),
            ));
        }
        let worth = |tab: &Tile<'_>| {
            let Kind::Port(port) = tab.kind else { return (true, true) };
            let mut subjects = self.picture.placed().filter(|(_, unit)| unit.is_subject);
            let is_called = called.iter().any(|number| port.takes(*number));
            (is_called, subjects.any(|(_, unit)| unit.family == port.family))
        };
        let width = |tabs: &[Tile<'_>]| tabs.iter().map(|tab| tab.area.w + 2).sum::<u32>();
        let mut left_out = 0;
        while width(&tabs) + if left_out > 0 { MORE_PORTS } else { 0 } > area.w + 2 {
            let least = (0..tabs.len()).rev().min_by_key(|place| worth(&tabs[*place]));
            let dropped = tabs.remove(least.unwrap_or(0));
            left_out += u32::from(matches!(dropped.kind, Kind::Port(_)));
        }
        tabs.extend(
            (left_out > 0).then(|| self.tab(card, Kind::MorePorts, &format!("+{left_out}"), None)),
        );
        let mut x = area.x + (area.w + 2).saturating_sub(width(&tabs)).min(12);
        let place = |tab: Tile<'a>| {
            let mut tab = tab.at(x, area.y - TAB_RISE - 1);
            (tab.area.y, tab.area.h) = (area.y - TAB_RISE, TAB_HEIGHT);
            x = tab.area.right() + 2;
            tab
        };
        tabs.into_iter().map(place).collect()
    }

    fn called_ports(&self, card: &Card) -> Vec<u16> {
        let mut called = Vec::new();
        for step in self.travelled() {
            if let Spot::Port { machine, port } = step.to
                && machine == card.machine()
                && !called.contains(&port)
            {
                called.push(port);
            }
        }
        called
    }

    fn tab(&self, card: &Card, kind: Kind<'a>, label: &str, called: Option<&u16>) -> Tile<'a> {
        let own = called.map(|port| Spot::Port { machine: card.machine(), port: *port });
        let steps = self.steps_to(&|spot| Some(spot) == own.as_ref());
        Tile::new(kind, 100).visited(steps).with(&[Ink::Name.word(label)], 1).snug()
    }
}
