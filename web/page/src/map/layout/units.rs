//! The words on the tile of a unit or a fold, the most important first.

use super::fold::{Group, Rank, look_alike};
use super::stations::turns;
use super::tile::PADDING;
use super::{Ink, Kind, Scene, Tile, Word, letters_in};
use crate::map::choice::Choice;
use crate::map::standing::{belief_words, state_word};
use crate::picture::{Card, Look, Unit, shorten};
use lab::request_trace::{Backend, Party};
use lesson::story::Spot;
use locale::text;

/// How much a tile says beside its name.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Detail {
    /// Like `Rich`, in a higher tile.
    Roomy,
    /// Also its rules, and in a stack its networks.
    Rich,
    Plain,
    Terse,
    /// Even a station has one line.
    Scant,
    /// There is no tile for a balancer or a look-up.
    Bare,
}

/// Where tiles are to stand.
#[derive(Clone, Copy)]
pub(super) struct Setting<'a> {
    /// It is absent for tasks that wait for a node.
    pub(super) card: Option<&'a Card>,
    pub(super) width: u32,
    pub(super) detail: Detail,
    /// Wires show the networks, so no words need to.
    pub(super) is_wired: bool,
}

impl Detail {
    pub(super) const fn lines(self, rank: Rank) -> u32 {
        match (self, rank) {
            (Self::Roomy | Self::Rich, _) => 6,
            (Self::Plain, Rank::Station) => 4,
            (Self::Plain, Rank::Subject) | (Self::Terse, Rank::Station) => 2,
            (Self::Plain | Self::Terse | Self::Scant | Self::Bare, _) => 1,
        }
    }
}

/// Whether a party is one of these units of a card.
fn is_among(party: &Party, card: Option<&Card>, units: &[&Unit]) -> bool {
    card.is_some_and(|card| card.machine() == party.machine)
        && units.iter().any(|unit| unit.is(party))
}

impl<'a> Scene<'a> {
    /// A unit alone in its group.
    pub(super) fn group(&self, card: Option<&Card>, unit: &'a Unit) -> Group<'a> {
        let passed = self.steps().iter().filter_map(|step| step.to.party());
        let mut parties = passed.chain(self.story.and_then(|story| story.missed.as_ref()));
        let is_chosen =
            matches!(self.choice, Some(Choice::Task(id)) if unit.task_id() == Some(*id));
        let is_lit = self.choice.and_then(|choice| choice.lights(self.picture, card, unit));
        let rank = if is_chosen || parties.any(|party| is_among(party, card, &[unit])) {
            Rank::Station
        } else if is_lit.unwrap_or(unit.is_subject || unit.is_changing || unit.is_faulty()) {
            Rank::Subject
        } else {
            Rank::Other
        };
        Group { units: vec![unit], rank }
    }

    pub(super) fn group_tile(&self, group: &Group<'a>, setting: Setting<'a>) -> Tile<'a> {
        let (units, Setting { card, width, detail, .. }) = (&group.units[..], setting);
        let is_here = |party: &Party| is_among(party, card, units);
        let steps = self.steps_to(&|spot| spot.party().is_some_and(is_here));
        let mut tile = Tile::new(Kind::Units(units.to_vec()), width).visited(steps);
        if common_look(units).is_some_and(|look| look != Look::Running || units[0].belief.is_some())
        {
            tile = tile.signed();
        }
        let mut words = vec![self.title(units, letters_in(tile.room()))];
        self.add_state(units, &mut words);
        self.add_request(&tile, detail, &is_here, &mut words);
        if detail <= Detail::Rich && is_one_family(units) {
            self.add_belongings(units[0], setting, &mut words);
        }
        let tile = tile.with(&words, detail.lines(group.rank));
        if detail == Detail::Roomy { tile.padded(4) } else { tile }
    }

    /// `web.2`, `web ×4`, `api, web ×5`, or a count of tasks, containers or faults.
    fn title(&self, units: &[&Unit], room: usize) -> Word {
        let first = units[0];
        let ending = match (units.len(), first.slot) {
            (1, 0) => String::new(),
            (1, slot) => format!(".{slot}"),
            (count, _) => format!(" ×{count}"),
        };
        let room = room.saturating_sub(ending.chars().count());
        let mut labels = self.labels.clone();
        labels.retain(|label| units.iter().any(|unit| unit.label == *label));
        let listed = labels.join(", ");
        let name = if is_one_family(units) {
            &first.label
        } else if listed.chars().count() <= room {
            &listed
        } else if first.is_faulty() {
            text!(self.language => "page.fold.faults")
        } else if units.iter().all(|unit| unit.task.is_some()) {
            text!(self.language => "page.fold.tasks")
        } else {
            text!(self.language => "page.fold.containers")
        };
        Ink::Name.word(&(shorten(name, &self.labels, room) + &ending))
    }

    /// A fold says only what is true of all its units.
    fn add_state(&self, units: &[&Unit], words: &mut Vec<Word>) {
        let (language, first) = (self.language, units[0]);
        let has_one_version =
            is_one_family(units) && units.iter().all(|own| own.version == first.version);
        if let Some(version) = first.version.as_ref().filter(|_| has_one_version) {
            words.push(Ink::Version(version.place).word(&version.label));
        }
        let state = state_word(language, first);
        if !first.look.serves() && units.iter().all(|unit| state_word(language, unit) == state) {
            words.push(Ink::Plain.word(state));
        }
        if units.iter().all(|unit| unit.belief == first.belief) {
            words.extend(first.belief.map(|belief| Ink::Mark.word(belief_words(language, belief))));
        }
        if let ([_], Some(task)) = (units, &first.task)
            && task.after_failure.is_some()
            && first.look != Look::Failed
        {
            words.push(Ink::Plain.word(text!(language => "page.after-failure")));
        }
    }

    /// Adds the answers that a tile has given, the address that was called, and a proxy's choice.
    fn add_request(
        &self,
        tile: &Tile<'_>,
        detail: Detail,
        is_here: &dyn Fn(&Party) -> bool,
        words: &mut Vec<Word>,
    ) {
        let Some(story) = self.story else { return };
        let own = story.tally.iter().filter(|count| is_here(&count.party));
        let answers: u32 = own.map(|count| count.answers).sum();
        words.extend((answers > 0).then(|| Ink::Tally.word(&format!("{answers}×"))));
        if tile.units().len() > 1 {
            return;
        }
        let relay = story.relays().iter().find(|relay| is_here(&relay.proxy));
        // Behind its servers a proxy's address would read as theirs, so a terse tile leaves it out.
        if let Some(Spot::Container { address, .. }) = self.shown_spot(&tile.steps)
            && !address.is_empty()
            && (relay.is_none() || detail <= Detail::Plain)
        {
            words.push(Ink::Address.word(address));
        }
        if let Some(relay) = relay {
            words.push(Ink::Item.word(&relay.rule));
            words.extend(turns(
                relay.backends.iter().map(|own| self.backend(own, tile)).collect(),
                tile.area.w,
            ));
        }
    }

    /// A proxy's server, under the label that its own tile has.
    fn backend(&self, backend: &Backend, proxy: &Tile<'_>) -> Word {
        let own = self.picture.placed().find(|(_, unit)| unit.name == backend.label);
        let room = letters_in(proxy.room());
        let label =
            own.map_or_else(|| backend.label.clone(), |(_, unit)| self.title(&[unit], room).text);
        match (backend.is_chosen, backend.is_down) {
            (true, _) => Ink::ChosenTurn.word(&label),
            (_, true) => Ink::DownTurn.word(&format!("{label} DOWN")),
            (false, false) => Ink::Turn.word(&label),
        }
    }

    fn add_belongings(&self, unit: &Unit, setting: Setting<'_>, words: &mut Vec<Word>) {
        let Some(card) = setting.card.filter(|_| unit.look.is_up()) else { return };
        // A container has no colour that would tell which ports are its own.
        let ports = card.ports.iter().filter(|port| unit.hue == 0 && port.family == unit.family);
        // Behind the container's address, a machine's port would read as the container's port.
        if words.iter().all(|word| word.ink != Ink::Address) {
            words.extend(ports.map(|port| Ink::Address.word(&port.label())));
        }
        let mut relays = self.story.into_iter().flat_map(|story| story.relays());
        let is_relaying = relays.any(|relay| is_among(&relay.proxy, Some(card), &[unit]));
        if !is_relaying {
            words.extend(unit.rules.iter().map(|rule| Ink::Item.word(rule)));
        }
        if self.is_stack() && !setting.is_wired {
            let lanes = self.picture.lanes.iter().filter(|lane| !lane.is_ingress);
            let room = letters_in(setting.width - 2 * PADDING - Ink::Network.lead());
            for lane in lanes.filter(|lane| lane.has(card, unit)) {
                words.push(Ink::Network.word(&self.lane_name(&lane.name, room)));
            }
        }
    }
}

pub(crate) fn is_one_family(units: &[&Unit]) -> bool {
    units.iter().all(|unit| unit.family == units[0].family)
}

/// The look of a tile. Faults of several kinds look failed, and other mixtures have no look.
pub(crate) fn common_look(units: &[&Unit]) -> Option<Look> {
    let first = units.first()?;
    if !units.iter().all(|unit| look_alike(first, unit)) {
        return first.is_faulty().then_some(Look::Failed);
    }
    Some(if units.iter().all(|unit| unit.look == first.look) { first.look } else { Look::Running })
}
