//! The tiles of a machine's volumes, which stand at the foot of its card.

use super::{Area, Ink, Kind, Scene, Tile, letters_in};
use crate::map::standing::contents_words;
use crate::picture::{Card, Volume, shorten};
use locale::text;
use std::mem::discriminant;

const BADGE: u32 = 13;
/// The badges begin behind the balancer's socket.
const FIRST_BADGE: u32 = 29;

/// How much room a card gives to its volumes.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Form {
    /// Each named volume has a tile. Unnamed ones with the same kind of contents share one.
    Named,
    /// All volumes with the same kind of contents share a line.
    Counted,
    /// Each kind of contents is a sign on the card's lower edge.
    Badges,
}

fn groups(card: &Card, form: Form) -> Vec<Vec<&Volume>> {
    let is_folded = |volume: &Volume| form != Form::Named || volume.is_unnamed();
    let mut groups: Vec<Vec<&Volume>> = Vec::new();
    for volume in &card.volumes {
        let is_alike = |other: &Volume| {
            discriminant(&other.contents) == discriminant(&volume.contents) && is_folded(other)
        };
        match groups.iter_mut().find(|group| is_folded(volume) && is_alike(group[0])) {
            Some(group) => group.push(volume),
            None => groups.push(vec![volume]),
        }
    }
    groups
}

pub(super) fn badges(card: &Card, area: Area) -> impl Iterator<Item = Tile<'_>> {
    (0..).zip(groups(card, Form::Badges)).map(move |(place, group)| {
        let (x, y) = (area.x + FIRST_BADGE + place * BADGE, area.bottom() - 7);
        Tile { area: Area { x, y, w: BADGE, h: 14 }, ..Tile::new(Kind::Volumes(group), BADGE) }
    })
}

impl<'a> Scene<'a> {
    pub(super) fn volume_tiles(&self, card: &'a Card, form: Form, width: u32) -> Vec<Tile<'a>> {
        if form == Form::Badges {
            return Vec::new();
        }
        let names = Vec::from_iter(card.volumes.iter().map(|volume| volume.name.as_str()));
        let lines = if form == Form::Named { 2 } else { 1 };
        let tile = |group| self.volume_tile(group, &names, width, lines);
        groups(card, form).into_iter().map(tile).collect()
    }

    /// A fold says only what is true of all its volumes.
    fn volume_tile(
        &self,
        group: Vec<&'a Volume>,
        names: &[&str],
        width: u32,
        lines: u32,
    ) -> Tile<'a> {
        let (language, first) = (self.language, group[0]);
        let name = match &group[..] {
            _ if group.iter().all(|own| own.is_unnamed()) => {
                text!(language => "page.volume.unnamed")
            }
            [only] => &only.name,
            _ => "volumes",
        };
        let ending = if group.len() > 1 { format!(" ×{}", group.len()) } else { String::new() };
        let is_uniform = group.iter().all(|own| own.contents == first.contents);
        let contents = contents_words(language, &first.contents).filter(|_| is_uniform);
        let users = (group.len() == 1 && !first.users.is_empty()).then(|| first.users.join(", "));
        let tile = Tile::new(Kind::Volumes(group), width).signed();
        let room = letters_in(tile.room()).saturating_sub(ending.chars().count());
        let mut words = vec![Ink::Name.word(&(shorten(name, names, room) + &ending))];
        words.extend(contents.map(|contents| Ink::Plain.word(&contents)));
        let plain = tile.clone().with(&words, lines);
        // The users are worth no further line.
        words.extend(users.map(|users| Ink::Plain.word(&["→ ", &users].concat())));
        let whole = tile.with(&words, 1);
        if whole.labels.len() == words.len() { whole } else { plain }
    }
}
