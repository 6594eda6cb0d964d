//! A quick share of `enxame-fuzz works`.

use api::Release;

const SEEDS: u64 = 150;
/// Seeds that once failed: keys for a container on a frozen machine, and for one that has ended.
const FAILED: [u64; 2] = [545, 9177];

#[test]
fn a_lab_comes_back_from_its_link_its_file_and_a_reload() {
    for seed in test_support::sweep::sample(12, 1..=SEEDS) {
        assert_eq!(fuzz::works::run(seed), Ok(()), "seed {seed}");
    }
}

#[test]
fn a_lab_of_20_10_comes_back_too() {
    for seed in test_support::sweep::sample(4, 1..=SEEDS).into_iter().chain(FAILED) {
        assert_eq!(fuzz::works::run_as(Release::V20_10, seed), Ok(()), "seed {seed}");
    }
}
