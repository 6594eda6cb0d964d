//! A generator for the schedules of these tests.

/// SplitMix64.
#[derive(Clone, Debug)]
pub(crate) struct Rng(pub(crate) u64);

impl Rng {
    pub(crate) fn next(&mut self) -> u64 {
        self.0 = self.0.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let mut mixed = self.0;
        mixed = (mixed ^ (mixed >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        mixed = (mixed ^ (mixed >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        mixed ^ (mixed >> 31)
    }

    /// One of `0..n`; 0 if there is none.
    pub(crate) fn below(&mut self, n: u64) -> u64 {
        self.next() % n.max(1)
    }

    pub(crate) fn chance(&mut self, per_mille: u64) -> bool {
        self.below(1_000) < per_mille
    }

    pub(crate) fn pick<T: Clone>(&mut self, items: &[T]) -> Option<T> {
        items.get(self.below(items.len() as u64) as usize).cloned()
    }

    /// As the library wants it.
    pub(crate) fn draw(&mut self) -> impl FnMut(u32) -> u32 {
        |n| self.below(u64::from(n)) as u32
    }
}

/// The seeds to play: as many as the environment variable says, or this run's share of `usual`.
pub(crate) fn seeds(variable: &str, usual: u64) -> Vec<u64> {
    let asked = std::env::var(variable).ok().and_then(|text| text.parse().ok());
    asked.map_or_else(|| sweep::sample(100, 0..usual), |count| (0..count).collect())
}
