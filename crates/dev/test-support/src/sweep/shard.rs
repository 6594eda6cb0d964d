//! Divides a sweep that is too long for one part of `cargo xtask test --all`.

use std::env;

/// The variable in which a test finds its shard, as `2/3`.
const SHARD: &str = "ENXAME_SHARD";

/// Every `count`th case. The shards from 1 to `count` together have each case once.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Shard {
    /// Starts at 1.
    pub number: usize,
    /// The number of shards.
    pub count: usize,
}

impl Default for Shard {
    fn default() -> Self {
        Self::WHOLE
    }
}

impl Shard {
    /// All cases.
    pub const WHOLE: Self = Self { number: 1, count: 1 };

    /// What the environment of this process asks for.
    pub(super) fn asked() -> Self {
        let Ok(text) = env::var(SHARD) else { return Self::WHOLE };
        let shard = Self::parse(&text);
        assert!(shard.is_some(), "{SHARD} is a fraction such as 2/3, not {text}");
        shard.unwrap_or_default()
    }

    fn parse(text: &str) -> Option<Self> {
        let (number, count) = text.split_once('/')?;
        let (number, count) = (number.parse().ok()?, count.parse().ok()?);
        (1..=count).contains(&number).then_some(Self { number, count })
    }

    /// The environment in which a test finds this shard.
    pub fn variable(self) -> (&'static str, String) {
        (SHARD, format!("{}/{}", self.number, self.count))
    }

    /// This shard's cases.
    pub fn select<T>(self, cases: Vec<T>) -> Vec<T> {
        cases.into_iter().skip(self.number - 1).step_by(self.count).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_shards_together_have_each_case_once() {
        for (count, cases) in [(1, 5), (3, 2), (3, 10), (4, 100)] {
            let shards = (1..=count).map(|number| Shard { number, count }.variable().1);
            let select = |text: String| Shard::parse(&text).unwrap().select((0..cases).collect());
            let mut all: Vec<u32> = shards.flat_map(select).collect();
            all.sort_unstable();
            assert_eq!(all, Vec::from_iter(0..cases));
        }
    }

    #[test]
    fn a_shard_outside_its_count_is_refused() {
        assert_eq!(["0/3", "4/3", "1/0", "2", "a/b"].map(Shard::parse), [None; 5]);
    }
}
