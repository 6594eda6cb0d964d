//! Who may depend on whom: the table of the architecture, checked against `cargo metadata`.

use std::collections::BTreeSet;

use anyhow::Result;

use super::Finding;
use crate::common::{WASM, cargo, output};
use crate::workspace::{Kind, Package, Workspace};

/// Every package of ours, and all of ours it may name. A package missing here is an error.
const OURS: &[(&str, &[&str])] = &[
    ("enxame-share", &[]),
    ("enxame-sweep", &[]),
    ("enxame-dice", &[]),
    ("enxame-server", &[]),
    ("enxame-locale", &[]),
    ("enxame-template", &[]),
    ("enxame-sim", &["enxame-sweep"]),
    ("enxame-raft", &[]),
    ("enxame-api", &[]),
    ("enxame-manager", &["enxame-api", "enxame-sim", "enxame-template"]),
    ("enxame-os", &["enxame-api", "enxame-sim"]),
    ("enxame-sh", &["enxame-os", "enxame-api", "enxame-sim"]),
    ("enxame-apps", &["enxame-yaml", "enxame-sh", "enxame-os", "enxame-api"]),
    (
        "enxame-engine",
        &["enxame-apps", "enxame-sh", "enxame-os", "enxame-api", "enxame-sim", "enxame-template"],
    ),
    (
        "enxame-node",
        &[
            "enxame-manager",
            "enxame-engine",
            "enxame-os",
            "enxame-raft",
            "enxame-api",
            "enxame-sim",
        ],
    ),
    (
        "enxame-lab",
        &[
            "enxame-node",
            "enxame-manager",
            "enxame-engine",
            "enxame-os",
            "enxame-raft",
            "enxame-api",
            "enxame-sim",
        ],
    ),
    (
        "enxame-cases",
        &["enxame-lab", "enxame-node", "enxame-manager", "enxame-raft", "enxame-api", "enxame-sim"],
    ),
    ("enxame-yaml", &["enxame-api", "enxame-template"]),
    ("enxame-compose", &["enxame-yaml", "enxame-api", "enxame-template"]),
    (
        "enxame-docker",
        &["enxame-yaml", "enxame-compose", "enxame-api", "enxame-os", "enxame-template"],
    ),
    (
        "enxame-shell",
        &["enxame-docker", "enxame-compose", "enxame-lab", "enxame-sh", "enxame-os", "enxame-api"],
    ),
    ("enxame-passage", &["enxame-locale"]),
    ("enxame-course", &["enxame-passage", "enxame-locale"]),
    (
        "enxame-lesson",
        &[
            "enxame-passage",
            "enxame-os",
            "enxame-rehearsal",
            "enxame-course",
            "enxame-shell",
            "enxame-docker",
            "enxame-lab",
            "enxame-api",
            "enxame-locale",
        ],
    ),
    (
        "enxame-rehearsal",
        &[
            "enxame-shell",
            "enxame-compose",
            "enxame-yaml",
            "enxame-lab",
            "enxame-api",
            "enxame-locale",
        ],
    ),
    (
        "enxame-author",
        &[
            "enxame-passage",
            "enxame-course",
            "enxame-lesson",
            "enxame-shell",
            "enxame-docker",
            "enxame-lab",
            "enxame-api",
            "enxame-locale",
            "enxame-yaml",
        ],
    ),
    (
        "enxame-rig",
        &[
            "enxame-course",
            "enxame-rehearsal",
            "enxame-author",
            "enxame-lesson",
            "enxame-shell",
            "enxame-docker",
            "enxame-compose",
            "enxame-cases",
            "enxame-lab",
            "enxame-api",
            "enxame-sim",
            "enxame-locale",
            "enxame-bench",
        ],
    ),
    (
        "enxame-runner",
        &[
            "enxame-server",
            "enxame-passage",
            "enxame-rehearsal",
            "enxame-rig",
            "enxame-author",
            "enxame-locale",
            "enxame-course",
            "enxame-lesson",
            "enxame-shell",
            "enxame-docker",
            "enxame-lab",
            "enxame-api",
        ],
    ),
    (
        "enxame-wire",
        &[
            "enxame-rehearsal",
            "enxame-course",
            "enxame-author",
            "enxame-locale",
            "enxame-lesson",
            "enxame-shell",
            "enxame-lab",
            "enxame-api",
        ],
    ),
    (
        "enxame-simulator",
        &[
            // Only the tests can name it, since it does not compile for a browser.
            "enxame-runner",
            "enxame-docker",
            "enxame-wire",
            "enxame-passage",
            "enxame-rehearsal",
            "enxame-course",
            "enxame-author",
            "enxame-locale",
            "enxame-lesson",
            "enxame-shell",
            "enxame-lab",
            "enxame-api",
        ],
    ),
    (
        "enxame-page",
        &[
            "enxame-wire",
            "enxame-rehearsal",
            "enxame-course",
            "enxame-author",
            "enxame-locale",
            "enxame-lesson",
            "enxame-shell",
            "enxame-lab",
            "enxame-api",
        ],
    ),
    (
        "enxame-xtask",
        &["enxame-server", "enxame-sweep", "enxame-course", "enxame-passage", "enxame-locale"],
    ),
    ("enxame-publish", &["enxame-xtask", "enxame-server", "enxame-course", "enxame-locale"]),
    ("enxame-e2e", &["enxame-course", "enxame-xtask"]),
    ("enxame-same", &["enxame-shell", "enxame-cases", "enxame-lab", "enxame-sim", "enxame-api"]),
    ("enxame-unpacker", &[]),
    ("enxame-wasm-runner", &[]),
    (
        "enxame-bench",
        &["enxame-shell", "enxame-cases", "enxame-lab", "enxame-manager", "enxame-api"],
    ),
];

/// Anyone may name it, as anyone may name `std`.
const COMMON: &str = "enxame-share";

/// Any tests may name these.
const FOR_TESTS: [&str; 2] = ["enxame-sweep", DICE];

/// It is not published, so it is named without a version.
const DICE: &str = "enxame-dice";

/// What is simulated: its outcome depends on inputs and seeds alone.
const SIMULATION: &[&str] = &[
    "enxame-share",
    "enxame-template",
    "enxame-sim",
    "enxame-raft",
    "enxame-api",
    "enxame-manager",
    "enxame-os",
    "enxame-sh",
    "enxame-apps",
    "enxame-engine",
    "enxame-node",
    "enxame-lab",
    "enxame-docker",
    "enxame-shell",
    "enxame-lesson",
    "enxame-rehearsal",
    "enxame-author",
];

/// Packages of others that only some of ours may name outside of tests, and why.
const RESERVED: [(&[&str], &[&str], &str); 7] = [
    (&["rand", "rand_pcg", "rand_core"], &["enxame-sim"], "streams come from `sim`"),
    (&["yew", "gloo", "web-sys"], &["enxame-page"], "only a page has a document"),
    (
        &["gloo-timers", "js-sys", "wasm-bindgen", "wasm-bindgen-futures"],
        &[
            "enxame-page",
            "enxame-simulator",
            "enxame-wire",
            "enxame-unpacker",
            "enxame-bench",
            "enxame-lesson",
        ],
        "only the page's programs may touch a browser; a benchmark asks it for the time, and \
         `lesson` for Unicode normalization",
    ),
    (&["pulldown-cmark"], &["enxame-lesson"], "only lessons are Markdown"),
    (
        &["anyhow"],
        &[
            "enxame-runner",
            "enxame-rig",
            "enxame-xtask",
            "enxame-publish",
            "enxame-e2e",
            "enxame-server",
            "enxame-wasm-runner",
        ],
        "a library's errors are types",
    ),
    (
        &["clap", "libtest-mimic"],
        &["enxame-runner", "enxame-rig"],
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
    tree.args(SIMULATION.iter().flat_map(|name| ["--package", name]));
    carried(&output(&mut tree)?, &mut findings);
    Ok(findings)
}

/// The dependencies that one of our packages names.
fn direct(Package { name, dependencies, .. }: &Package, findings: &mut Vec<Finding>) {
    let Some((_, allowed)) = OURS.iter().find(|(ours, _)| ours == name) else {
        let text = "is not in the table of packages (crates/dev/xtask/src/tidy/dependencies.rs)";
        findings.push(Finding::error(name, text));
        return;
    };
    for dependency in dependencies {
        let other = dependency.name.as_str();
        let for_tests = dependency.kind == Some(Kind::Dev);
        let is_free = other == name || other == COMMON || (for_tests && FOR_TESTS.contains(&other));
        if other.starts_with("enxame-") && !is_free && !allowed.contains(&other) {
            let text = format!("must not know {other}; it may know: {}", allowed.join(" "));
            findings.push(Finding::error(name, text));
        }
        if other.starts_with("enxame-") && other != DICE && !dependency.req.starts_with('=') {
            let text = format!("must name the exact version of {other}, for `cargo package`");
            findings.push(Finding::error(name, text));
        }
        for (theirs, users, why) in RESERVED {
            if theirs.contains(&other) && !users.contains(&name.as_str()) && !for_tests {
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
            ("enxame-lab", "enxame-sweep", "must not know enxame-sweep"),
            ("enxame-api", "getrandom", "carries getrandom"),
            ("enxame-lab", "rand", "must not name rand"),
            ("enxame-new", "serde", "not in the table"),
        ] {
            let said = said(name, &[other]);
            assert!(said.len() == 1 && said[0].contains(words), "{said:?}");
        }
    }
}
