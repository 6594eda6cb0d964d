//! The page of diagnostic codes has a row for each code in the sources, and no other.
//!
//! The rows are not generated, because one code stands for up to twenty messages.

use super::page::{Page, files_below, read};
use regex::Regex;
use std::collections::BTreeSet;

const CODE: &str = "[A-Z][0-9]{3}";

/// The folders of the crates that can make a `lesson::Diagnostic`.
const FOLDERS: [&str; 4] = ["crates/teaching", "crates/runner", "web/page", "web/simulator"];

/// The text of those crates without their tests, which may name a code that is gone.
fn sources() -> String {
    let mut sources = String::new();
    for file in FOLDERS.iter().flat_map(|folder| files_below(folder, ".rs")) {
        if !file.contains("tests/") && !file.ends_with("/tests.rs") {
            sources.extend(read(&file).split("\nmod tests {").next());
        }
    }
    sources
}

#[test]
fn each_diagnostic_code_has_a_row_and_each_row_a_code() {
    let sources = sources();
    let literal = Regex::new(&format!("\"{CODE}\"")).unwrap();
    let in_code: BTreeSet<&str> =
        literal.find_iter(&sources).map(|code| code.as_str().trim_matches('"')).collect();
    let code = Regex::new(CODE).unwrap();
    for page in Page::reference("codes", "codigos") {
        let mut listed = BTreeSet::new();
        for row in page.rows().filter(|row| code.is_match(row.key)) {
            let cells = row.rest.split('|').filter(|cell| !cell.trim().is_empty());
            assert_eq!(cells.count(), 2, "{}: {} needs a meaning and advice", page.file, row.key);
            assert!(listed.insert(row.key), "{} has {} twice", page.file, row.key);
        }
        page.assert_lists(&listed, &in_code);
    }
}
