//! Which of a test's many cases a run plays, and [how much](budget) a test program may simulate.
//!
//! | tier | [`each`] | [`sample`] and [`named`] |
//! |---|---|---|
//! | `cargo xtask check` | five | a tenth of their number |
//! | `cargo test` | all | a fixed number |
//! | `cargo xtask test --all` | all | all, or a [`Shard`] of them |
//!
//! **Invariant:** a tier plays every case that the tier before it plays. So `cargo test` repeats a
//! failure of `check`, and no sample can fail when `--all` passes.

pub mod budget;
mod shard;

use std::path::Path;
use std::{env, fs};

pub use shard::Shard;

// Through these variables `cargo xtask` tells a test what to play.
const TIER: &str = "ENXAME_TIER";
const SEED: &str = "ENXAME_SEED";
/// The names of changed files, without folders and endings, with blanks between them. Where it is
/// set, a run plays only the [`named`] cases of those files.
pub const CHANGED: &str = "ENXAME_CHANGED";

/// The number of cases that [`share`] plays.
const USUAL: usize = 10;
/// The number of cases that [`each`] plays in `cargo xtask check`.
const FEW: usize = 5;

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
    /// Chooses the sample. Unless somebody asks for another, it is 0 at every commit.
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
        let cases = listed(cases);
        if self.tier == Tier::Check { self.run_of(FEW, FEW, cases) } else { cases }
    }

    /// So many of many cases that are alike, such as seeds.
    ///
    /// # Panics
    /// When no case would be played, because the test would pass without seeing anything.
    pub fn sample<T>(self, count: usize, cases: impl IntoIterator<Item = T>) -> Vec<T> {
        let cases = listed(cases);
        assert!(count > 0 && !cases.is_empty(), "a sample needs at least one case");
        match self.tier {
            Tier::Check => self.run_of(count.div_ceil(10), count, cases),
            Tier::Test => self.run_of(count, count, cases),
            Tier::All => Shard::asked().select(cases),
        }
    }

    /// Like [`Self::sample`], with the usual number.
    pub fn share<T>(self, cases: impl IntoIterator<Item = T>) -> Vec<T> {
        self.sample(USUAL, cases)
    }

    /// So many cases in a row. Each seed begins `stride` cases after the one before it.
    fn run_of<T>(self, count: usize, stride: usize, mut cases: Vec<T>) -> Vec<T> {
        let first = self.seed.wrapping_mul(stride) % cases.len().max(1);
        cases.rotate_left(first);
        cases.truncate(count);
        cases
    }

    /// So many cases, and those that once failed. They are chosen by the hashes of their names, so
    /// a new case displaces one other at most.
    fn by_name<T>(self, count: usize, cases: Vec<T>, name: Name<T>, failed: &[String]) -> Vec<T> {
        let (mut chosen, mut others): (Vec<T>, Vec<T>) =
            cases.into_iter().partition(|case| failed.iter().any(|once| once == name(case)));
        others.sort_by_cached_key(|case| scattered(name(case)));
        chosen.extend(self.sample(count, others));
        chosen
    }
}

/// Gives the name of a case.
pub type Name<T> = fn(&T) -> &str;

/// A hash that is far from those of similar names. One round of FNV leaves them close.
fn scattered(name: &str) -> u64 {
    support::fnv(&support::fnv(name.as_bytes()).to_le_bytes())
}

/// Each listed case costs an event, so that a list without an end fails its budget too.
fn listed<T>(cases: impl IntoIterator<Item = T>) -> Vec<T> {
    let mut all = Vec::new();
    for case in cases {
        budget::spend(1);
        all.push(case);
    }
    all
}

/// The first cases whose names have the name of a changed file as a word.
pub fn of_changed_files<T>(most: usize, mut cases: Vec<T>, name: Name<T>, files: &str) -> Vec<T> {
    let files = Vec::from_iter(files.split_whitespace());
    cases.retain(|case| name(case).split([' ', '/', '.', ':']).any(|word| files.contains(&word)));
    cases.sort_by_cached_key(|case| scattered(name(case)));
    cases.truncate(most);
    cases
}

/// The lines of a file of the folder `tests`, without its comments.
///
/// # Panics
/// When the file is missing or empty.
#[must_use]
pub fn rows(file: &str) -> Vec<String> {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../../tests").join(file);
    let text = fs::read_to_string(path).unwrap_or_default();
    assert!(!text.is_empty(), "tests/{file} cannot be read");
    text.lines().filter(|line| !line.starts_with('#')).map(str::to_owned).collect()
}

/// Like [`Sweep::each`], as the environment asks.
pub fn each<T>(cases: impl IntoIterator<Item = T>) -> Vec<T> {
    if env::var_os(CHANGED).is_some() { Vec::new() } else { Sweep::asked().each(cases) }
}

/// Like [`Sweep::sample`], as the environment asks.
pub fn sample<T>(count: usize, cases: impl IntoIterator<Item = T>) -> Vec<T> {
    Sweep::asked().sample(count, cases)
}

/// Like [`Sweep::share`], as the environment asks.
pub fn share<T>(cases: impl IntoIterator<Item = T>) -> Vec<T> {
    Sweep::asked().share(cases)
}

/// So many of the cases that are named after their files, and those of `tests/failed-once.txt`.
pub fn named<T>(count: usize, cases: impl IntoIterator<Item = T>, name: Name<T>) -> Vec<T> {
    match env::var(CHANGED) {
        Ok(files) => of_changed_files(count, listed(cases), name, &files),
        Err(_) => Sweep::asked().by_name(count, listed(cases), name, &rows("failed-once.txt")),
    }
}

#[cfg(test)]
mod tests;
