//! How a file looks, and which files there are.

use std::fs;
use std::path::Path;
use std::process::Command;

use anyhow::Result;

use super::Finding;
use crate::common::{output, root};
use crate::texts::is_native;

/// Everything that may lie in the topmost folder.
const TOP: [&str; 22] = [
    ".cargo",
    ".ci",
    ".gitattributes",
    ".github",
    ".gitignore",
    "ARCHITECTURE.md",
    "CONTRIBUTING.md",
    "Cargo.lock",
    "Cargo.toml",
    "LICENSE-APACHE",
    "LICENSE-MIT",
    "README.md",
    "Trunk.toml",
    "clippy.toml",
    "crates",
    "docs",
    "index.html",
    "lessons",
    "rust-toolchain.toml",
    "rustfmt.toml",
    "tests",
    "web",
];

const COLUMNS: usize = 100;
const LINES_WARNED: usize = 500;
const LINES_REFUSED: usize = 700;

/// What finished code does not say. Written in pieces, since this file is checked as well.
const UNFINISHED: [(&str, &str); 3] = [
    (concat!("todo", "!("), "is unfinished"),
    (concat!("unimplemented", "!("), "is unfinished"),
    (concat!("#[", "ignore"), "a test that is not run proves nothing"),
];

/// The one file that words "not modelled", and pieces by which another wording shows.
const WORDING: (&str, [&str; 2]) = (
    "crates/base/api/src/unmodelled.rs",
    [concat!("não ", "modela"), concat!("modelled in", " this lab")],
);

/// The call that lets a lesson's player look at its machines.
const OBSERVE: &str = ".observe(";
/// Where that call may stand: in the one loop that plays a workbench, and for real machines.
const OBSERVERS: [&str; 2] =
    ["crates/teaching/lesson/src/playthrough/", "crates/runner/src/real/class.rs"];

/// All rules.
pub(super) fn check() -> Result<Vec<Finding>> {
    let root = root();
    let names = listed(&root)?;
    let mut findings = Vec::new();
    top(&names, &mut findings);
    let places = machine_places(&root);
    for name in &names {
        // Read as text or not at all: pictures have no lines.
        let Ok(text) = fs::read_to_string(root.join(name)) else { continue };
        for (number, line) in text.lines().enumerate() {
            if let Some(place) = places.iter().find(|place| line.contains(place.as_str())) {
                let at = format!("{name}:{}", number + 1);
                let said = format!("names a folder of one machine ({place}): use a relative path");
                findings.push(Finding::error(at, said));
            }
        }
        if name.ends_with(".rs") {
            rust(name, &text, &mut findings);
            observers(name, &text, &mut findings);
            includes(name, &text, &names, &mut findings);
        }
        if name.contains("/src/") && name != WORDING.0 {
            wording(name, &text, &mut findings);
            native_texts(name, &text, &mut findings);
        }
        if name == ".cargo/config.toml" {
            cargo_config(name, &text, &mut findings);
        }
    }
    Ok(findings)
}

/// The files of the checkout: those that git tracks or would add. Without git, all files count.
pub(crate) fn listed(root: &Path) -> Result<Vec<String>> {
    let mut git = Command::new("git");
    git.current_dir(root);
    git.args(["ls-files", "--cached", "--others", "--exclude-standard", "-z"]);
    let mut names: Vec<String> = match output(&mut git) {
        Ok(text) => text.split('\0').filter(|name| !name.is_empty()).map(str::to_owned).collect(),
        Err(_) => {
            let mut names = Vec::new();
            walk(root, root, &mut names)?;
            names
        }
    };
    names.retain(|name| root.join(name).is_file());
    names.sort();
    names.dedup();
    Ok(names)
}

fn walk(root: &Path, dir: &Path, names: &mut Vec<String>) -> Result<()> {
    for entry in fs::read_dir(dir)? {
        let path = entry?.path();
        let name = path.strip_prefix(root)?.to_string_lossy().replace('\\', "/");
        if name == ".git" || name == "dist" || name.starts_with("target") {
            continue;
        }
        if path.is_dir() {
            walk(root, &path, names)?;
        } else {
            names.push(name);
        }
    }
    Ok(())
}

fn top(names: &[String], findings: &mut Vec<Finding>) {
    let mut tops: Vec<&str> = names.iter().filter_map(|name| name.split('/').next()).collect();
    tops.dedup();
    for name in tops.into_iter().filter(|name| !TOP.contains(name)) {
        findings.push(Finding::error(name, "does not belong in the topmost folder"));
    }
}

/// Folders that exist on one machine only, so no file may name them. Short ones, like `/app`, may
/// stand in a lesson and are left out.
fn machine_places(root: &Path) -> Vec<String> {
    let root = root.display().to_string();
    let mut places =
        vec![concat!("/Use", "rs/").to_owned(), concat!("/home/run", "ner/").to_owned()];
    if root.matches(['/', '\\']).count() >= 2 {
        places.push(root);
    }
    places
}

fn rust(name: &str, text: &str, findings: &mut Vec<Finding>) {
    let count = text.lines().count();
    if count > LINES_REFUSED {
        findings.push(Finding::error(name, format!("{count} lines: split it by what it is about")));
    } else if count > LINES_WARNED {
        findings.push(Finding::warning(name, format!("{count} lines, meant are {LINES_WARNED}")));
    }
    let first = text.lines().find(|line| !line.trim().is_empty());
    if !first.is_some_and(|line| line.starts_with("//!")) {
        findings.push(Finding::error(name, "does not begin with `//!`: say what it is for"));
    }
    for (number, line) in text.lines().enumerate() {
        let at = || format!("{name}:{}", number + 1);
        let columns = line.chars().count();
        if columns > COLUMNS {
            findings.push(Finding::error(at(), format!("{columns} columns, at most {COLUMNS}")));
        }
        for (word, why) in UNFINISHED {
            if line.contains(word) {
                findings.push(Finding::error(at(), format!("`{word}`: {why}")));
            }
        }
    }
}

fn wording(name: &str, text: &str, findings: &mut Vec<Finding>) {
    for (number, line) in text.lines().enumerate() {
        if WORDING.1.iter().any(|piece| line.contains(piece)) {
            let at = format!("{name}:{}", number + 1);
            findings
                .push(Finding::error(at, "says \"not modelled\" itself: call api::not_modelled"));
        }
    }
}

/// A second loop around a player could judge the same acts otherwise than a replay does.
fn observers(name: &str, text: &str, findings: &mut Vec<Finding>) {
    let is_test = name.split('/').any(|part| ["tests", "tests.rs", "wasm_tests"].contains(&part));
    if is_test || OBSERVERS.iter().any(|allowed| name.starts_with(allowed)) {
        return;
    }
    let code = text.split_once("mod tests {").map_or(text, |(code, _)| code);
    for (at, _) in code.match_indices(OBSERVE) {
        let (before, _) = code.split_at(at);
        if before.trim_end().ends_with("player") {
            let place = format!("{name}:{}", before.lines().count());
            findings.push(Finding::error(place, "drives a player itself: use a `Playthrough`"));
        }
    }
}

/// `cargo package` takes files of the package's own folder only.
fn includes(name: &str, text: &str, names: &[String], findings: &mut Vec<Finding>) {
    let folders = names.iter().filter_map(|other| other.strip_suffix("Cargo.toml"));
    let within = folders.filter_map(|folder| name.strip_prefix(folder)).min_by_key(|s| s.len());
    let depth = within.unwrap_or(name).matches('/').count();
    for rest in text.split("include_").skip(1) {
        let rest = rest.strip_prefix("str!(").or_else(|| rest.strip_prefix("bytes!("));
        let path = rest.and_then(|rest| rest.trim_start().strip_prefix('"')?.split('"').next());
        if let Some(path) = path.filter(|path| path.matches("../").count() > depth) {
            let said = format!("includes {path}, which lies outside of its package");
            findings.push(Finding::error(name, said));
        }
    }
}

/// Other programs look for the built ones in `target/release`.
fn cargo_config(name: &str, text: &str, findings: &mut Vec<Finding>) {
    for (number, line) in text.lines().enumerate() {
        let key = line.split('=').next().unwrap_or("").trim();
        if ["target-dir", "build-dir", "target"].contains(&key) {
            let at = format!("{name}:{}", number + 1);
            findings.push(Finding::error(at, "moves the built programs out of target/release"));
        }
    }
}

/// The page's catalogues lack the texts of the native program, so no other crate may say one.
fn native_texts(name: &str, text: &str, findings: &mut Vec<Finding>) {
    if name.starts_with("crates/runner/") {
        return;
    }
    let calls = ["say", "text"].map(|name| format!("{name}!("));
    let arguments = calls.iter().flat_map(|call| text.split(call.as_str()).skip(1));
    for key in arguments.filter_map(|rest| rest.split('"').nth(1)).filter(|key| is_native(key)) {
        findings.push(Finding::error(name, format!("says {key}, which the page does not have")));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn said(name: &str, text: &str) -> Vec<String> {
        let mut findings = Vec::new();
        rust(name, text, &mut findings);
        findings.into_iter().map(|f| format!("{} {}", f.place, f.text)).collect()
    }

    #[test]
    fn a_plain_file_passes() {
        assert_eq!(said("a.rs", "//! What it is for.\nfn a() {}\n"), Vec::<String>::new());
    }

    #[test]
    fn each_rule_is_found_at_its_line() {
        let long = "x".repeat(COLUMNS + 1);
        let text = format!("//! Doc.\n{long}\n{}\n", UNFINISHED.map(|(word, _)| word).join("\n"));
        let places: Vec<_> = said("a.rs", &text)
            .iter()
            .filter_map(|line| line.split(' ').next().map(str::to_owned))
            .collect();
        assert_eq!(places, ["a.rs:2", "a.rs:3", "a.rs:4", "a.rs:5"]);
        assert_eq!(said("a.rs", "fn a() {}\n").len(), 1);
        assert_eq!(said("a.rs", &format!("//! Doc.\n{}", "\n".repeat(LINES_REFUSED))).len(), 1);
    }

    #[test]
    fn only_one_file_words_what_is_not_modelled() {
        let mut findings = Vec::new();
        wording("a.rs", &format!("api::not_modelled(what)\n\"{}\"", WORDING.1[0]), &mut findings);
        assert_eq!(findings.iter().map(|f| f.place.as_str()).collect::<Vec<_>>(), ["a.rs:2"]);
    }

    #[test]
    fn only_a_playthrough_real_machines_and_tests_let_a_player_observe() {
        let call = "self.player.observe(&desk, &[]);";
        for (name, text, refused) in [
            ("crates/teaching/lesson/src/playthrough/mod.rs", call, 0),
            ("crates/runner/src/real/class.rs", call, 0),
            ("crates/runner/tests/integration/notes.rs", call, 0),
            ("a/src/tests.rs", call, 0),
            ("a/src/b.rs", "mod tests {\n    player.observe(&desk, &[]);", 0),
            ("a/src/b.rs", "chronicle.observe(lab);", 0),
            ("crates/runner/src/real/validation.rs", call, 1),
            ("a/src/b.rs", "player\n    .observe(&desk, &[]);\nmod tests {", 1),
        ] {
            let mut findings = Vec::new();
            observers(name, text, &mut findings);
            assert_eq!(findings.len(), refused, "{name}: {text}");
        }
    }

    #[test]
    fn only_the_native_program_says_its_texts() {
        let count = |name, key| {
            let mut findings = Vec::new();
            native_texts(name, &format!("{}!({key:?})", "say"), &mut findings);
            findings.len()
        };
        assert_eq!(count("web/page/src/a.rs", "enxame.help.grade"), 1);
        assert_eq!(count("web/page/src/a.rs", "page.copy"), 0);
        assert_eq!(count("crates/runner/src/a.rs", "enxame.help.grade"), 0);
    }

    #[test]
    fn a_package_holds_what_it_includes() {
        let names = ["Cargo.toml", "crates/a/Cargo.toml"].map(str::to_owned);
        let said = |path: &str| {
            let mut findings = Vec::new();
            let text = format!("const A: &str = include_{}!(\n    \"{path}\");", "str");
            includes("crates/a/src/b.rs", &text, &names, &mut findings);
            findings.len()
        };
        assert_eq!((said("b.txt"), said("../tests/b.txt"), said("../../b.txt")), (0, 0, 1));
    }

    #[test]
    fn only_the_known_lie_on_top() {
        let mut findings = Vec::new();
        let names = ["Cargo.toml", "crates/a.rs", "notes.txt", "web/b.rs"].map(str::to_owned);
        top(&names, &mut findings);
        let places: Vec<_> = findings.iter().map(|f| f.place.as_str()).collect();
        assert_eq!(places, ["notes.txt"]);
    }
}
