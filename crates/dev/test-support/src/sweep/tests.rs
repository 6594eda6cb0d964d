//! The cases that each tier plays, and the end of a sweep that has none.

use super::*;
use std::collections::BTreeSet;
use std::process::Command;

#[test]
fn the_tiers_are_nested_and_a_sample_does_not_grow_with_its_list() {
    for count in [1, 6, 23, 200] {
        let mut played = BTreeSet::new();
        for seed in 37..47 {
            let [check, test, all] = [Tier::Check, Tier::Test, Tier::All]
                .map(|tier| BTreeSet::from_iter(Sweep { tier, seed }.sample(20, 0..count)));
            assert!(check.is_subset(&test), "{count} {seed}");
            assert_eq!([check.len(), test.len(), all.len()], [2, 20, 200].map(|n| count.min(n)));
            assert_eq!(Sweep { tier: Tier::Test, seed }.each(0..count).len(), count);
            played.extend(test);
        }
        assert_eq!(played.len(), count, "ten seeds in a row play 200 different cases");
    }
}

#[test]
#[should_panic(expected = "at least one case")]
fn a_sample_of_none_is_refused() {
    Sweep::default().sample(0, 0..5);
}

#[test]
#[should_panic(expected = "at least one case")]
fn a_sample_of_an_empty_list_is_refused() {
    Sweep::default().sample(5, 0..0);
}

fn names(count: usize) -> Vec<String> {
    (0..count).map(|number| format!("lesson-{}/draw {}", number / 10, number % 10)).collect()
}

#[test]
fn a_case_that_failed_is_always_played_and_a_new_one_displaces_one_at_most() {
    let plain = Sweep::default().by_name(5, names(90), String::as_str, &[]);
    let failed = Vec::from_iter(names(90).into_iter().find(|name| !plain.contains(name)));
    let with_failed = Sweep::default().by_name(5, names(90), String::as_str, &failed);
    assert_eq!(with_failed, [failed, plain.clone()].concat());
    let grown = Sweep::default().by_name(5, names(91), String::as_str, &[]);
    assert!(grown.iter().filter(|name| plain.contains(name)).count() >= 4);
}

#[test]
fn a_changed_file_gets_its_own_cases_up_to_the_limit() {
    let own = of_changed_files(99, names(200), String::as_str, "lesson-1 other");
    assert!(own.len() == 10 && own.iter().all(|name| name.starts_with("lesson-1/")));
    assert_eq!(of_changed_files(3, names(200), String::as_str, "lesson-1").len(), 3);
    assert_eq!(of_changed_files(3, names(200), String::as_str, "lesson"), [""; 0]);
}

/// The budget ends the whole process, so this test runs itself in another one.
#[test]
fn an_endless_sweep_fails_its_budget() {
    if env::var_os(budget::OWNER).is_some() {
        sample(3, std::iter::repeat(()));
    }
    let program = env::current_exe().unwrap();
    let stranger = program.with_file_name("endless-0");
    let mut again = Command::new(program);
    again.arg("an_endless_sweep").env(budget::OWNER, stranger).env_remove(TIER);
    let ended = again.output().unwrap();
    let said = String::from_utf8_lossy(&ended.stderr);
    assert!(
        !ended.status.success() && said.contains("test-support/endless is over its budget"),
        "{said}"
    );
}
