//! A sweep of the seeds of `enxame-fuzz swarm`.

#![allow(clippy::panic, reason = "a failed seed is a failed test")]

use api::Release;
use rayon::prelude::*;

fn assert_healed(release: Release, seeds: Vec<u64>) {
    seeds.into_par_iter().for_each(|seed| {
        if let Err(story) = fuzz::run_as(release, seed, false) {
            let docker = release.name();
            panic!("`enxame-fuzz swarm --docker {docker} --from {seed} --seeds 1` fails: {story}");
        }
    });
}

#[test]
fn after_random_faults_all_is_healed() {
    assert_healed(Release::NEWEST, test_support::sweep::sample(13, 1..=1_000));
}

#[test]
fn the_seeds_with_topics_that_failed_pass() {
    // A peer left unheard; a manager lost power while it left; a stopping task was wanted again;
    // gossip reached a node that had left.
    assert_healed(Release::NEWEST, vec![1_981, 1_267, 1_663, 4_815]);
}

#[test]
fn the_older_releases_heal_too() {
    assert_healed(Release::V20_10, test_support::sweep::sample(2, 1..=1_000));
    assert_healed(Release::V29, test_support::sweep::sample(2, 1..=100));
}
