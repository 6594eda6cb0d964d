//! A quick share of `enxame-fuzz reader`, for each reader.

use clap::ValueEnum;
use fuzz::readers::Reader;

const SEEDS: u64 = 300;
const FAILED_ONCE: [u64; 1] = [36];

#[test]
fn no_text_breaks_a_reader() {
    for reader in Reader::value_variants() {
        let seeds = test_support::sweep::sample(30, 1..=SEEDS).into_iter().chain(FAILED_ONCE);
        let report = reader.run(&reader.workbench(), seeds, &Default::default());
        assert_eq!(report.failures, [""; 0], "{reader:?}");
    }
}

/// The page's programs have a stack of 1 MB.
#[test]
fn yaml_that_is_too_deep_is_refused_within_the_pages_stack() {
    let thread = std::thread::Builder::new().stack_size(1 << 20).spawn(|| {
        let mut workbench = fuzz::lines::workbench();
        let deep = ["{a: ".repeat(300), "}".repeat(300)].concat();
        let line = format!("echo '{deep}' | docker stack config -c -");
        fuzz::lines::type_line(&mut workbench, &line).status
    });
    assert_eq!(thread.unwrap().join().unwrap(), Some(1));
}
