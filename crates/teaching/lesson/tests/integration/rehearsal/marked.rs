//! The files in `tests/docker/stacks/marked` get the result that their first comments name: the
//! `exit` state, the service that it `blames`, a code that it `finds`, and a pattern that
//! the report `never` has.

use super::{fixed, input, on};
use regex::Regex;
use rehearsal::{Level, Report};
use std::collections::BTreeSet;

fn mark<'a>(file: &'a str, key: &str) -> Option<&'a str> {
    file.lines().find_map(|line| line.strip_prefix("# ")?.strip_prefix(key)?.strip_prefix(": "))
}

fn printed(report: &Report) -> String {
    let mut lines = report.summary(Level::Serious);
    for entry in report.sections().into_iter().flat_map(|section| section.entries) {
        lines.extend(entry.sentences);
        lines.extend(entry.fix.map(|fix| fix.diff.clone()));
    }
    lines.join("\n")
}

#[test]
fn each_file_gives_the_result_on_its_top() {
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/../../../tests/docker/stacks/marked");
    let entries = std::fs::read_dir(folder).expect("the folder");
    let names = BTreeSet::from_iter(entries.map(|entry| entry.expect("a file").file_name()));
    for name in test_support::sweep::sample(8, names) {
        let file = input(&format!("marked/{}", name.display()));
        let machines = match mark(&file, "cluster") {
            None => 3,
            Some("1 manager") => 1,
            Some(other) => panic!("this test does not know the cluster {other}"),
        };
        let rehearsal = on((1, machines), &file);
        let findings = rehearsal.report().findings.iter();
        let serious: Vec<_> = findings.filter(|found| found.fails(Level::Serious)).collect();
        assert_eq!(mark(&file, "exit"), Some(if serious.is_empty() { "0" } else { "1" }), "{file}");
        if let Some(service) = mark(&file, "blames") {
            assert!(serious.iter().any(|found| found.service == service), "{file}");
        }
        if let Some(code) = mark(&file, "finds") {
            assert!(super::weighty(&rehearsal).any(|found| found.code.name() == code), "{file}");
        }
        if let Some(pattern) = mark(&file, "never") {
            let text = printed(fixed(rehearsal).report());
            assert!(!Regex::new(pattern).expect("a pattern").is_match(&text), "{file}{text}");
        }
    }
}
