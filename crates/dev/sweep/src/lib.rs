//! Which of a test's many cases a run plays.
//!
//! | tier | [`each`] | [`share`] |
//! |---|---|---|
//! | `cargo xtask check` | a tenth | a hundredth |
//! | `cargo xtask test`, and plain `cargo test` | all | a tenth |
//! | `cargo xtask test --all` | all | all |
//!
//! **Invariant:** with one seed, a tier plays every case that the tier before it plays. So `test`
//! repeats a failure of `check`, and no share can fail when `--all` passes.

use std::env;

// Through these variables `cargo xtask` tells a test what to play.
const TIER: &str = "ENXAME_TIER";
const SEED: &str = "ENXAME_SEED";

/// How much is tested.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Tier {
    /// What one runs after an edit.
    Check,
    /// What CI runs.
    #[default]
    Test,
    /// Everything.
    All,
}

impl Tier {
    const fn name(self) -> &'static str {
        match self {
            Self::Check => "check",
            Self::Test => "test",
            Self::All => "all",
        }
    }
}

/// A run's tier, and the seed that chooses its cases.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Sweep {
    /// How much is tested.
    pub tier: Tier,
    /// The last digit chooses a tenth, and the digit before it a tenth of that.
    pub seed: usize,
}

impl Sweep {
    /// What the environment of this process asks for.
    ///
    /// # Panics
    /// When a variable has a wrong value, because the test would otherwise play other cases.
    #[must_use]
    pub fn asked() -> Self {
        let tier = env::var(TIER).map_or(Some(Tier::default()), |name| {
            [Tier::Check, Tier::Test, Tier::All].into_iter().find(|tier| tier.name() == name)
        });
        let seed = env::var(SEED).map_or(Some(0), |seed| seed.parse().ok());
        assert!(tier.and(seed).is_some(), "{TIER} is check, test or all, and {SEED} is a number");
        Self { tier: tier.unwrap_or_default(), seed: seed.unwrap_or_default() }
    }

    /// The environment in which a test finds this sweep.
    #[must_use]
    pub fn variables(self) -> [(&'static str, String); 2] {
        [(TIER, self.tier.name().to_owned()), (SEED, self.seed.to_string())]
    }

    /// The cases to play of those that every `test` must see, such as the lessons.
    pub fn each<T>(self, cases: impl IntoIterator<Item = T>) -> Vec<T> {
        let cases = Vec::from_iter(cases);
        if self.tier == Tier::Check { tenth(cases, self.seed) } else { cases }
    }

    /// The cases to play of many alike, such as seeds.
    pub fn share<T>(self, cases: impl IntoIterator<Item = T>) -> Vec<T> {
        let cases = Vec::from_iter(cases);
        match self.tier {
            Tier::Check => tenth(tenth(cases, self.seed), self.seed / 10),
            Tier::Test => tenth(cases, self.seed),
            Tier::All => cases,
        }
    }
}

/// Every tenth case, and one of fewer than ten.
fn tenth<T>(cases: Vec<T>, seed: usize) -> Vec<T> {
    let first = seed % cases.len().clamp(1, 10);
    cases.into_iter().skip(first).step_by(10).collect()
}

/// Like [`Sweep::each`], as the environment asks.
pub fn each<T>(cases: impl IntoIterator<Item = T>) -> Vec<T> {
    Sweep::asked().each(cases)
}

/// Like [`Sweep::share`], as the environment asks.
pub fn share<T>(cases: impl IntoIterator<Item = T>) -> Vec<T> {
    Sweep::asked().share(cases)
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::collections::BTreeSet;

    #[test]
    fn the_tiers_are_nested_and_ten_seeds_play_every_case() {
        for count in [1, 6, 10, 23, 1_000] {
            let mut played = BTreeSet::new();
            for seed in 37..47 {
                let [check, test, all] = [Tier::Check, Tier::Test, Tier::All]
                    .map(|tier| BTreeSet::from_iter(Sweep { tier, seed }.share(0..count)));
                assert!(!check.is_empty() && check.is_subset(&test), "{count} {seed}");
                assert!(test.len() <= count / 10 + 1 && check.len() <= count / 100 + 1);
                assert_eq!(all.len(), count);
                assert_eq!(Sweep { tier: Tier::Test, seed }.each(0..count).len(), count);
                played.extend(test);
            }
            assert_eq!(played.len(), count);
        }
    }
}
