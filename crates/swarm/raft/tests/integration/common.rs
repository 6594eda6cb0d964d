//! The seeds and draws of these tests' schedules.

use test_support::dice::Dice;

/// The dice in the form that the library wants.
pub(crate) fn draw(dice: &mut Dice) -> impl FnMut(u32) -> u32 {
    |limit| dice.below(u64::from(limit)) as u32
}

/// The seeds to play: as many as the environment variable says, or this run's share of `usual`.
pub(crate) fn seeds(variable: &str, usual: u64) -> Vec<u64> {
    let asked = std::env::var(variable).ok().and_then(|text| text.parse().ok());
    asked.map_or_else(|| test_support::sweep::sample(100, 0..usual), |count| (0..count).collect())
}
