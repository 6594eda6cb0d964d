//! A quick share of `enxame fuzz-reader`, for each reader.

use clap::ValueEnum;
use rig::fuzz::readers::Reader;

const SEEDS: u64 = 300;

#[test]
fn no_text_breaks_a_reader() {
    for reader in Reader::value_variants() {
        let report = reader.run(&reader.desk(), sweep::sample(30, 1..=SEEDS), &Default::default());
        assert_eq!(report.failures, [""; 0], "{reader:?}");
    }
}
