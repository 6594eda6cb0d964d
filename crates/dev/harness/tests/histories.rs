//! Typed histories must end each move as SwarmKit's own manager did.
//! `tests/docker/generated/README.md` describes them.

use anyhow::{Context, Result, bail, ensure};
use libtest_mimic::{Arguments, Trial};
use serde::Deserialize;
use std::collections::BTreeMap;
use std::fs;

const FILE: &str =
    concat!(env!("CARGO_MANIFEST_DIR"), "/../../../tests/docker/generated/histories.jsonl");

/// One lab may meet a chance that no run of SwarmKit met, so the majority of these seeds decides.
const SEEDS: [u64; 3] = [1, 2, 3];

/// Lists all services and tasks, with `|` between the fields.
const LOOK: &str = "node1$ s=$(docker service ls -q); [ -z \"$s\" ] || { \
    docker service inspect -f 'service|{{.Spec.Name}}\
    |{{if .UpdateStatus}}{{.UpdateStatus.State}}: {{.UpdateStatus.Message}}{{end}}\
    |{{range .Endpoint.Ports}}{{.PublishedPort}}:{{.TargetPort}}/{{.PublishMode}} {{end}}' $s; \
    docker service ps --no-trunc --format \
    'task|{{.Name}}|{{.Node}}|{{.Image}}|{{.DesiredState}}|{{.CurrentState}}|{{.Error}}' $s \
    | cat; }\n";

const ENDED: [&str; 5] = ["complete", "shutdown", "failed", "rejected", "orphaned"];

#[derive(Deserialize)]
struct History {
    name: String,
    workers: u32,
    moves: Vec<Move>,
}

#[derive(Deserialize)]
struct Move {
    line: String,
    wait: u64,
    /// For each fact, SwarmKit's outcomes with their numbers of runs.
    facts: BTreeMap<String, BTreeMap<String, u32>>,
    #[serde(default)]
    rare: BTreeMap<String, Vec<String>>,
}

/// What the tasks of one service show, without ids, node names or times.
#[derive(Default)]
struct Tasks<'t> {
    live: BTreeMap<String, u32>,
    past: BTreeMap<String, u32>,
    running: BTreeMap<&'t str, u32>,
}

impl<'t> Tasks<'t> {
    fn of(service: &str, look: &'t str) -> Self {
        let mut tasks = Self::default();
        for row in look.lines().filter(|row| row.starts_with(&format!("task|{service}."))) {
            let [_, _, node, image, desired, current, error] = Vec::from_iter(row.split('|'))[..]
            else {
                continue;
            };
            let (desired, state) = (desired.to_lowercase(), before(current, " ").to_lowercase());
            let mut row = format!("{} {desired}/{state}", before(image, "@"));
            if state == "pending" && !error.is_empty() {
                row = format!("{row} {}", error.trim_matches('"'));
            }
            if desired == "running" && state == "running" {
                *tasks.running.entry(node).or_default() += 1;
            }
            if desired != "shutdown" && desired != "remove" {
                *tasks.live.entry(row).or_default() += 1;
            } else if ENDED.contains(&state.as_str()) {
                *tasks.past.entry("ended".to_owned()).or_default() += 1;
            } else {
                *tasks.past.entry(row).or_default() += 1;
            }
        }
        tasks
    }
}

fn before<'t>(text: &'t str, mark: &str) -> &'t str {
    text.split_once(mark).map_or(text, |(head, _)| head)
}

fn or_none(text: &str) -> String {
    if text.is_empty() { "none" } else { text }.to_owned()
}

fn sorted(words: impl Iterator<Item = impl ToString>) -> String {
    let mut words = Vec::from_iter(words.map(|word| word.to_string()));
    words.sort();
    or_none(&words.join(", "))
}

fn counted(rows: &BTreeMap<String, u32>) -> String {
    or_none(&Vec::from_iter(rows.iter().map(|(row, count)| format!("{count} x {row}"))).join(", "))
}

/// The facts in the answer to a move, and in the look that follows it.
fn facts(answer: &str, look: &str) -> BTreeMap<String, String> {
    let has_failed = answer.lines().any(|line| line.starts_with("[exit "));
    let accepted = if has_failed { "no" } else { "yes" };
    let mut facts = BTreeMap::from([("accepted".to_owned(), accepted.to_owned())]);
    for row in look.lines() {
        let ["service", name, update, ports] = Vec::from_iter(row.split('|'))[..] else { continue };
        let tasks = Tasks::of(name, look);
        let own = [
            ("live", counted(&tasks.live)),
            ("past", counted(&tasks.past)),
            ("spread", sorted(tasks.running.values())),
            ("update", or_none(before(update, " due to"))),
            ("ports", sorted(ports.split_whitespace())),
        ];
        facts.extend(own.map(|(fact, value)| (format!("{name}.{fact}"), value)));
    }
    facts
}

impl History {
    fn play(&self, seed: u64) -> Result<()> {
        let mut transcript =
            format!("@lab managers=1 workers={} docker=29 seed={seed}\n", self.workers);
        for Move { line, wait, .. } in &self.moves {
            transcript += &format!("{line}\n@wait {wait}s\n{LOOK}");
        }
        let played = harness::transcript::play(&transcript)?;
        // Each part holds the output of one look, and then the next move with its answer.
        let parts = Vec::from_iter(played.split(LOOK));
        ensure!(parts.len() == self.moves.len() + 1, "the lab did not answer every move");
        for (own, pair) in self.moves.iter().zip(parts.windows(2)) {
            let (_, answer) = pair[0].rsplit_once(&own.line).context("a move is missing")?;
            let seen = facts(answer, pair[1]);
            for (fact, outcomes) in &own.facts {
                let got = seen.get(fact).with_context(|| format!("the lab has no {fact}"))?;
                let is_rare = own.rare.get(fact).is_some_and(|rare| rare.contains(got));
                if is_rare || !outcomes.contains_key(got) {
                    bail!("seed {seed}, {}\n{fact} is {got}\nSwarmKit: {outcomes:#?}", own.line);
                }
            }
        }
        Ok(())
    }

    fn check(&self) -> Result<()> {
        let [first, second, third] = SEEDS;
        match (self.play(first), self.play(second)) {
            (Ok(()), Ok(())) => Ok(()),
            (Err(error), Err(_)) => Err(error),
            (Ok(()), Err(_)) | (Err(_), Ok(())) => self.play(third),
        }
    }
}

fn main() -> Result<()> {
    let mut trials = Vec::new();
    for line in fs::read_to_string(FILE)?.lines() {
        let history: History = serde_json::from_str(line)?;
        trials.push(Trial::test(history.name.clone(), move || Ok(history.check()?)));
    }
    libtest_mimic::run(&Arguments::from_args(), test_support::sweep::named(6, trials, Trial::name))
        .exit();
}
