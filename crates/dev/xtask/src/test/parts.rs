//! The parts of `test --all`. Each runs by itself, so that a workflow can run them side by side,
//! and should take at most 20 minutes on two cores after the build.
//!
//! **Invariant:** the parts together run every stage of `--all`, and every case of each.

use std::io::{Write, stdout};

use anyhow::{Context, Result};
use serde_json::json;
use test_support::sweep::Shard;

use crate::flags;

/// Some stages, or a share of one.
pub(super) struct Part {
    pub(super) name: &'static str,
    pub(super) about: &'static str,
    pub(super) stages: &'static [&'static str],
    /// Its programs of the stage `native`. With none, it has all that no other part names.
    programs: &'static [&'static str],
    /// Its share of those programs' sweeps, or of the journeys.
    pub(super) shard: Shard,
}

impl Part {
    const fn of(name: &'static str, about: &'static str, stages: &'static [&'static str]) -> Self {
        Self { name, about, stages, programs: &[], shard: Shard::WHOLE }
    }

    const fn native(
        name: &'static str,
        about: &'static str,
        programs: &'static [&'static str],
    ) -> Self {
        Self { programs, ..Self::of(name, about, &["native"]) }
    }

    const fn shard(self, number: usize, count: usize) -> Self {
        Self { shard: Shard { number, count }, ..self }
    }

    const fn program(name: &'static str, number: usize) -> Self {
        let about = "a share of `enxame`: grading, recovery and verdicts";
        Self::native(name, about, &["runner/integration"]).shard(number, 3)
    }

    const fn chromium(name: &'static str, number: usize) -> Self {
        Self::of(name, "a share of the end-to-end tests, in Chromium", &["journeys"])
            .shard(number, 4)
    }

    pub(super) fn named(name: &str) -> Result<&'static Self> {
        let part = PARTS.iter().find(|part| part.name == name);
        part.with_context(|| format!("no part `{name}`; `cargo xtask parts` lists them"))
    }

    pub(super) fn has_program(&self, name: &str) -> bool {
        match self.programs {
            [] => PARTS.iter().all(|other| !other.programs.contains(&name)),
            own => own.contains(&name),
        }
    }

    fn opens_published_page(&self) -> bool {
        self.stages.iter().any(|stage| ["journeys", "firefox", "webkit"].contains(stage))
    }
}

pub(super) const PARTS: &[Part] = &[
    Part::of(
        "checks",
        "lints, formatting, JavaScript tests and wasm tests",
        &["tidy", "format", "scripts", "browser", "node", "lint", "lint-wasm"],
    ),
    Part::native("units", "the native tests that no other part has", &[]),
    Part::native("fuzzers", "the seeds of the fuzzers", &["fuzz/integration"]),
    Part::native(
        "docker",
        "transcripts, recordings, conformance cases and saved work",
        &[
            "harness/conformance",
            "harness/histories",
            "harness/integration",
            "harness/kept",
            "harness/recorded",
            "harness/transcripts",
        ],
    ),
    Part::native(
        "course",
        "every lesson, draw, translation, mutation and attempt",
        &["runner/attempts", "runner/lessons", "runner/messages", "runner/mutations"],
    ),
    Part::program("program-1", 1),
    Part::program("program-2", 2),
    Part::program("program-3", 3),
    Part::native(
        "teaching",
        "the coach, the recorder and the rehearsal",
        &["authoring", "authoring/integration", "lesson/integration"],
    ),
    Part::native(
        "web",
        "the page's storage and map, and the worker, without a browser",
        &["page/enxame_web", "simulator/enxame_simulator"],
    ),
    Part::of("page", "the published page builds, within its download budget", &["page", "size"]),
    Part::chromium("chromium-1", 1),
    Part::chromium("chromium-2", 2),
    Part::chromium("chromium-3", 3),
    Part::chromium("chromium-4", 4),
    Part::of("firefox", "some end-to-end tests, in Firefox", &["firefox"]),
    Part::of("webkit", "some end-to-end tests, in WebKit", &["webkit"]),
];

/// `cargo xtask parts`
pub(crate) fn command(flags: &flags::Parts) -> Result<()> {
    if flags.json {
        let row =
            |part: &Part| json!({ "name": part.name, "opens_page": part.opens_published_page() });
        return Ok(writeln!(stdout(), "{}", json!(Vec::from_iter(PARTS.iter().map(row))))?);
    }
    PARTS.iter().try_for_each(|part| Ok(writeln!(stdout(), "{:<12} {}", part.name, part.about)?))
}

#[cfg(test)]
mod tests {
    use super::super::{STAGES, Tier, chosen};
    use super::*;

    /// Whether some parts have each case of a sweep exactly once.
    fn cover_once(parts: &[&Part]) -> bool {
        let cases = Vec::from_iter(0..60);
        let mut played = Vec::from_iter(parts.iter().flat_map(|it| it.shard.select(cases.clone())));
        played.sort_unstable();
        played == cases
    }

    #[test]
    fn the_parts_have_each_case_of_each_stage_once() {
        for stage in chosen(&[], Tier::All) {
            let parts = Vec::from_iter(PARTS.iter().filter(|it| it.stages.contains(&stage.name)));
            // The first of these tests nothing, and the second only what `native` has.
            if ["tools", "changed"].contains(&stage.name) {
                continue;
            }
            if stage.name != "native" {
                assert!(cover_once(&parts), "{}", stage.name);
                continue;
            }
            for program in parts.iter().flat_map(|part| part.programs).chain(&["a/new_program"]) {
                let own = parts.iter().copied().filter(|part| part.has_program(program));
                assert!(cover_once(&Vec::from_iter(own)), "{program}");
            }
        }
        let mut named = PARTS.iter().flat_map(|part| part.stages);
        assert!(named.all(|name| STAGES.iter().any(|stage| stage.name == *name)));
    }
}
