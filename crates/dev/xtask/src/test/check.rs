//! `check`: the tests that an edit can have broken, with a small share of their sweeps.
//!
//! It runs no lint and builds no published page, so it compiles the edit once.

use std::collections::BTreeSet;
use std::path::Path;

use anyhow::Result;
use test_support::sweep::{Sweep, Tier};

use super::programs::{self, Program};
use super::{Run, changed, chosen, lessons, scripts, wasm};
use crate::common::{root, say};
use crate::flags;
use crate::workspace::{Kind, Package, Workspace};

/// Files outside of any package, by the beginning of their paths, and the packages that read them
/// in their tests. A file that has no row here, and lies in no package, may concern them all.
const READERS: [(&str, &[&str]); 9] = [
    ("tests/docker/", &["enxame-harness", "enxame-docker", "enxame-scenarios", "enxame-lesson"]),
    ("tests/hostile/", &["enxame-harness"]),
    ("tests/lessons/", &["enxame-harness", "enxame-runner"]),
    ("tests/page/", &[]),
    ("docs/", &["enxame-runner"]),
    ("web/", &["enxame-xtask"]),
    ("index.html", &["enxame-xtask"]),
    (".github/", &[]),
    (".ci/", &[]),
];

/// What some changed files touch.
#[derive(Debug, Default, PartialEq)]
struct Touched {
    /// The packages whose tests run.
    packages: BTreeSet<String>,
    /// The lessons that were edited in some language, by their names without an ending.
    lessons: BTreeSet<String>,
    /// Code of the page itself, which only a browser runs.
    page: bool,
    /// A script that node's tests run, or one of those tests.
    scripts: bool,
}

/// `cargo xtask check`
pub(crate) fn command(flags: &flags::Check) -> Result<()> {
    let workspace = Workspace::ask()?;
    let files = changed::files(flags.since.as_deref())?;
    let touched = touched(&workspace, &files);
    say(&format!("{} changed files touch {:?}", files.len(), touched.packages));
    let sweep = Sweep { tier: Tier::Check, seed: 0 };
    let run = Run { sweep, since: flags.since.clone(), ..Run::default() };
    let mut rows = run.stages(&chosen(&[], Tier::Check));
    if !touched.packages.is_empty() {
        let packages = workspace.packages.iter().filter(|it| touched.packages.contains(&it.name));
        let folders: Vec<_> = packages.map(|package| root().join(package.folder())).collect();
        let wanted = |program: &Program| folders.contains(&program.folder);
        rows.push(run.stage("native", "their tests", || programs::test(&run, &wanted)));
    }
    if !touched.lessons.is_empty() {
        let edited = |name: &str| touched.lessons.contains(name);
        rows.push(run.stage("lessons", "the edited ones", || lessons::named(&run, &edited)));
    }
    rows.push(run.stage("changed", "the cases of changed files", || changed::test(&run)));
    if touched.scripts {
        rows.push(run.stage("scripts", "scripts beside the page", || scripts::test(&run)));
    }
    if touched.page {
        rows.push(run.stage("browser", "wasm tests in Chromium", || wasm::browser(&run)));
    }
    run.end(&rows);
    Ok(())
}

fn touched(workspace: &Workspace, files: &[String]) -> Touched {
    let mut touched = Touched::default();
    let mut edited = BTreeSet::new();
    for file in files {
        let path = Path::new(file);
        let has_ending = |endings: &[&str]| endings.iter().any(|ending| file.ends_with(ending));
        touched.page |= path.starts_with("web") || file == "index.html";
        touched.scripts |= has_ending(&[".js", ".ts", "tsconfig.json"]);
        let name = path.file_stem().unwrap_or_default().to_string_lossy();
        if path.starts_with("lessons") && root().join(format!("lessons/{name}.md")).is_file() {
            touched.lessons.insert(name.into_owned());
        }
        let owners = workspace.packages.iter().filter(|it| path.starts_with(it.folder()));
        let owner = owners.max_by_key(|package| package.folder().components().count());
        match (owner, READERS.iter().find(|(start, _)| file.starts_with(start))) {
            (Some(package), _) => drop(edited.insert(package.name.as_str())),
            (None, Some((_, readers))) => {
                touched.packages.extend(readers.iter().map(|name| (*name).to_owned()));
            }
            (None, None) if has_ending(&[".md"]) => {}
            (None, None) => edited.extend(workspace.packages.iter().map(|it| it.name.as_str())),
        }
    }
    touched.packages.extend(dependents(workspace, edited).into_iter().map(str::to_owned));
    touched
}

/// Some packages, and all whose code or tests are built on them.
fn dependents<'w>(workspace: &'w Workspace, mut built: BTreeSet<&'w str>) -> BTreeSet<&'w str> {
    let names = |package: &Package, built: &BTreeSet<&str>, for_tests: bool| {
        let mut used = package.dependencies.iter();
        used.any(|it| (it.kind == Some(Kind::Dev)) == for_tests && built.contains(&*it.name))
    };
    let mut packages = workspace.packages.iter();
    while let Some(next) =
        packages.find(|it| !built.contains(&*it.name) && names(it, &built, false))
    {
        built.insert(&next.name);
        packages = workspace.packages.iter();
    }
    let tested = workspace.packages.iter().filter(|package| names(package, &built, true));
    tested.map(|package| package.name.as_str()).chain(built.iter().copied()).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_edit_touches_what_is_built_on_it_and_nothing_below() {
        let workspace = Workspace::ask().unwrap();
        let of = |file: &str| touched(&workspace, &[file.to_owned()]);
        let has = |touched: &Touched, name: &str| touched.packages.contains(name);

        let client = of("crates/client/docker/src/lib.rs");
        assert!(
            ["docker", "terminal", "harness"]
                .iter()
                .all(|it| has(&client, &format!("enxame-{it}")))
        );
        assert!(!has(&client, "enxame-raft") && !client.page && client.lessons.is_empty());

        let words = of("lessons/en/jobs.txt");
        assert_eq!(Vec::from_iter(&words.lessons), ["jobs"]);
        assert!(has(&words, "enxame-runner") && !has(&words, "enxame-docker"));

        let script = of("web/embed.js");
        assert!(script.page && script.scripts && !has(&script, "enxame-harness"));
        assert!(has(&of("tests/docker/transcripts/a.txt"), "enxame-harness"));
        assert_eq!(of("Cargo.lock").packages.len(), workspace.packages.len());
        assert_eq!(of("CONTRIBUTING.md"), Touched::default());
    }
}
