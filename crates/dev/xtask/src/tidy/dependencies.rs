//! Who may depend on whom: the table of the architecture, checked against `cargo metadata`.

use std::collections::BTreeSet;

use anyhow::Result;

use super::Finding;
use crate::common::{WASM, cargo, output};
use crate::workspace::{Kind, Package, Workspace};

/// Every package of ours, and all of ours it may name. A package missing here is an error.
const OURS: &[(&str, &[&str])] = &[
    ("support", &[]),
    ("test-support", &[]),
    ("server", &[]),
    ("locale", &[]),
    ("template", &[]),
    ("sim", &["test-support"]),
    ("raft", &[]),
    ("api", &[]),
    ("manager", &["api", "sim", "template"]),
    ("os", &["api", "sim"]),
    ("sh", &["os", "api", "sim"]),
    ("apps", &["yaml", "sh", "os", "api"]),
    ("engine", &["apps", "sh", "os", "api", "sim", "template"]),
    ("node", &["manager", "engine", "os", "raft", "api", "sim"]),
    ("lab", &["node", "manager", "engine", "os", "raft", "api", "sim"]),
    ("scenarios", &["terminal", "lab", "node", "manager", "raft", "api", "sim"]),
    ("yaml", &["api", "template"]),
    ("compose", &["yaml", "api", "template"]),
    ("docker", &["yaml", "compose", "api", "os", "template"]),
    ("host", &["lab", "sh", "os", "api"]),
    ("terminal", &["host", "docker", "compose", "lab", "sh", "os", "api"]),
    ("lesson-text", &["locale"]),
    ("course", &["lesson-text", "locale"]),
    (
        "lesson",
        &[
            "host",
            "lesson-text",
            "os",
            "yaml",
            "rehearsal",
            "course",
            "terminal",
            "docker",
            "lab",
            "api",
            "locale",
        ],
    ),
    ("rehearsal", &["terminal", "compose", "yaml", "lab", "api", "locale"]),
    (
        "authoring",
        &[
            "rehearsal",
            "host",
            "lesson-text",
            "course",
            "lesson",
            "terminal",
            "docker",
            "lab",
            "api",
            "locale",
            "yaml",
        ],
    ),
    (
        "grading",
        &["authoring", "lesson-text", "course", "lesson", "terminal", "lab", "api", "locale"],
    ),
    (
        "harness",
        &[
            "authoring",
            "course",
            "rehearsal",
            "lesson",
            "terminal",
            "docker",
            "scenarios",
            "lab",
            "api",
            "sim",
            "locale",
        ],
    ),
    (
        "fuzz",
        &[
            "harness",
            "scenarios",
            "authoring",
            "lesson",
            "terminal",
            "docker",
            "compose",
            "lab",
            "api",
            "sim",
            "locale",
            "host",
        ],
    ),
    (
        "runner",
        &[
            "grading",
            "server",
            "lesson-text",
            "rehearsal",
            "harness",
            "authoring",
            "locale",
            "course",
            "lesson",
            "terminal",
            "docker",
            "lab",
            "api",
            "host",
        ],
    ),
    ("wire", &["grading", "rehearsal", "authoring", "locale", "lesson", "terminal", "lab", "api"]),
    ("web-common", &["wire", "authoring", "course", "lesson", "terminal", "lab", "api", "locale"]),
    // Only its tests can name `runner`, which does not compile for a browser.
    (
        "simulator",
        &[
            "web-common",
            "grading",
            "runner",
            "docker",
            "wire",
            "lesson-text",
            "rehearsal",
            "course",
            "authoring",
            "locale",
            "lesson",
            "terminal",
            "lab",
            "api",
        ],
    ),
    (
        "page",
        &[
            "web-common",
            "grading",
            "wire",
            "rehearsal",
            "course",
            "authoring",
            "locale",
            "lesson",
            "terminal",
            "lab",
            "api",
        ],
    ),
    ("xtask", &["server", "test-support", "course", "lesson-text", "locale"]),
    ("publish", &["xtask", "server", "course", "locale"]),
    ("e2e", &["course", "xtask"]),
    ("unpacker", &[]),
    ("wasm-runner", &[]),
];

/// Anyone may name it, as anyone may name `std`.
const COMMON: &str = "support";

/// Any tests may name it.
const FOR_TESTS: &str = "test-support";

/// The tables leave this out of the names of our packages.
const PREFIX: &str = "enxame-";

/// What is simulated: its outcome depends on inputs and seeds alone.
const SIMULATION: &[&str] = &[
    "support",
    "template",
    "sim",
    "raft",
    "api",
    "manager",
    "os",
    "sh",
    "apps",
    "engine",
    "node",
    "lab",
    "docker",
    "host",
    "terminal",
    "lesson",
    "rehearsal",
    "authoring",
    "grading",
];

/// Packages of others that only some of ours may name outside of tests, and why.
const RESERVED: [(&[&str], &[&str], &str); 7] = [
    (&["rand", "rand_pcg", "rand_core"], &["sim"], "streams come from `sim`"),
    (&["yew", "gloo", "web-sys"], &["page"], "only a page has a document"),
    (
        &["gloo-timers", "js-sys", "wasm-bindgen", "wasm-bindgen-futures"],
        &["page", "simulator", "web-common", "unpacker", "scenarios", "lesson"],
        "only the page's programs may touch a browser; a benchmark asks it for the time, and \
         `lesson` for Unicode normalization",
    ),
    (&["pulldown-cmark"], &["lesson"], "only lessons are Markdown"),
    (
        &["anyhow"],
        &["runner", "harness", "fuzz", "xtask", "publish", "e2e", "server", "wasm-runner"],
        "a library's errors are types",
    ),
    (
        &["clap", "libtest-mimic"],
        &["runner", "harness", "fuzz"],
        "only the native program has flags",
    ),
    (&["raft"], &[], "raft-rs is an oracle for tests, too heavy to ship"),
];

/// Packages that draw on chance, time or threads.
const IMPURE: [&str; 3] = ["getrandom", "rayon", "tokio"];

/// All rules.
pub(super) fn check() -> Result<Vec<Finding>> {
    let mut findings = Vec::new();
    for package in &Workspace::ask()?.packages {
        direct(package, &mut findings);
        if package.description.is_none() {
            findings.push(Finding::error(&package.name, "needs a description in its Cargo.toml"));
        }
    }
    let mut tree = cargo();
    tree.args(["tree", "--target", WASM, "--edges=normal", "--prefix=none"]);
    tree.args(SIMULATION.iter().flat_map(|name| ["--package".to_owned(), [PREFIX, name].concat()]));
    carried(&output(&mut tree)?, &mut findings);
    Ok(findings)
}

/// The dependencies that one of our packages names.
fn direct(Package { name, dependencies, .. }: &Package, findings: &mut Vec<Finding>) {
    let own = name.trim_start_matches(PREFIX);
    let Some((_, allowed)) = OURS.iter().find(|(ours, _)| *ours == own) else {
        let text = "is not in the table of packages (crates/dev/xtask/src/tidy/dependencies.rs)";
        findings.push(Finding::error(name, text));
        return;
    };
    for dependency in dependencies {
        let other = dependency.name.as_str();
        let for_tests = dependency.kind == Some(Kind::Dev);
        let ours = other.strip_prefix(PREFIX);
        let is_free = |ours| ours == own || ours == COMMON || (for_tests && ours == FOR_TESTS);
        if ours.is_some_and(|ours| !is_free(ours) && !allowed.contains(&ours)) {
            let text = format!("must not know {other}; it may know: {}", allowed.join(" "));
            findings.push(Finding::error(name, text));
        }
        if ours.is_some() && !dependency.req.starts_with('=') {
            let text = format!("must name the exact version of {other}, for `cargo package`");
            findings.push(Finding::error(name, text));
        }
        for (theirs, users, why) in RESERVED {
            if theirs.contains(&other) && !users.contains(&own) && !for_tests {
                findings.push(Finding::error(name, format!("must not name {other}: {why}")));
            }
        }
    }
}

/// What the simulation carries along, however far down. `tree` has one package a line.
fn carried(tree: &str, findings: &mut Vec<Finding>) {
    let names: BTreeSet<&str> = tree.lines().filter_map(|line| line.split(' ').next()).collect();
    for impure in IMPURE.iter().filter(|impure| names.contains(*impure)) {
        let text = format!(
            "carries {impure}, but must depend on inputs and seeds only; \
             `cargo tree --workspace --invert {impure}` shows the way"
        );
        findings.push(Finding::error("the simulation", text));
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::workspace::Dependency;

    /// The findings for a package whose code names these others.
    fn said(name: &str, others: &[&str]) -> Vec<String> {
        let named = |name: &&str| Dependency { name: (*name).into(), req: "=1".into(), kind: None };
        let dependencies = others.iter().map(named).collect();
        let mut findings = Vec::new();
        direct(
            &Package {
                name: name.into(),
                description: None,
                manifest_path: "".into(),
                dependencies,
            },
            &mut findings,
        );
        carried(&others.join(" v1.0.0\n"), &mut findings);
        findings.into_iter().map(|finding| finding.text).collect()
    }

    #[test]
    fn the_table_is_kept() {
        assert_eq!(said("enxame-lab", &["enxame-sim", "serde"]), [""; 0]);
        assert_eq!(said("enxame-sim", &["rand"]), [""; 0]);
    }

    #[test]
    fn each_rule_is_found() {
        for (name, other, words) in [
            ("enxame-sim", "enxame-lab", "must not know enxame-lab"),
            ("enxame-lab", "enxame-test-support", "must not know enxame-test-support"),
            ("enxame-api", "getrandom", "carries getrandom"),
            ("enxame-lab", "rand", "must not name rand"),
            ("enxame-new", "serde", "not in the table"),
        ] {
            let said = said(name, &[other]);
            assert!(said.len() == 1 && said[0].contains(words), "{said:?}");
        }
    }
}
