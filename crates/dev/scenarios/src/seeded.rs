//! The swarm in which a seed of the fuzzer begins. A transcript gets it with `@lab fuzz=SEED`.

use crate::selftest;
use api::{ClusterSpec, Release};
use terminal::Workbench;

pub struct SeededSwarm {
    pub workbench: Workbench,
    pub managers: u32,
    pub spec: ClusterSpec,
    /// The seed's generator, behind the draws that made the swarm.
    pub draws: Draws,
}

impl SeededSwarm {
    pub fn new(release: Release, seed: u64) -> Self {
        let mut draws = Draws(seed);
        let managers = *draws.pick(&[1, 3, 3, 3, 5, 5]);
        let mut spec = ClusterSpec::default();
        if draws.below(3) == 0 {
            // Members that were away then find the log cut off, and get a snapshot.
            spec.snapshot_interval = 5 + draws.below(30);
            spec.log_entries_for_slow_followers = draws.below(8);
        }
        let mut workbench = Workbench::new(lab::LabConfig { release, ..selftest::config(seed) });
        selftest::form(workbench.lab_mut(), managers, spec.clone());
        Self { workbench, managers, spec, draws }
    }
}

/// Draws of the fuzzer's own: SplitMix64.
#[derive(Clone, Debug)]
pub struct Draws(pub u64);

impl Draws {
    /// One of `0..below`.
    pub const fn below(&mut self, below: u64) -> u64 {
        self.0 = self.0.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let mut mixed = self.0;
        mixed = (mixed ^ (mixed >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        mixed = (mixed ^ (mixed >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        (mixed ^ (mixed >> 31)) % if below == 0 { 1 } else { below }
    }

    pub const fn pick<'l, T>(&mut self, list: &'l [T]) -> &'l T {
        &list[self.below(list.len() as u64) as usize]
    }

    /// Replaces up to four places of a text with a crumb, a random byte or nothing.
    pub fn damage(&mut self, bytes: &mut Vec<u8>, crumbs: &[&str]) {
        for _ in 0..=self.below(4) {
            let at = self.below(bytes.len() as u64) as usize;
            let end = (at + self.below(3).pow(3) as usize).min(bytes.len());
            let crumb = match self.below(8) {
                0 => vec![self.below(256) as u8],
                1 => Vec::new(),
                _ => self.pick(crumbs).bytes().collect(),
            };
            bytes.splice(at..end, crumb);
        }
    }
}
