//! Asks the daemons what they hold. One `curl` at Docker's API brings what would take a dozen runs
//! of the client, and a lesson looks every second.

use super::hosts::{Host, Hosts};
use super::link::Job;
use anyhow::Result;
use serde_json::Value;
use std::collections::BTreeMap;
use std::collections::BTreeSet;
use terminal::sh::quote;

/// The questions for every daemon. A manager without a leader hangs at the last two.
const LOCAL: [&str; 5] = ["containers/json?all=1", "images/json", "volumes", "info", "networks"];
/// The questions for one manager.
const SWARM: [&str; 7] =
    ["nodes", "tasks", "services?status=true", "networks", "secrets", "configs", "swarm"];

/// Answers by the first word of their question.
pub(super) type Answers = BTreeMap<&'static str, Value>;

/// The known state of one machine.
#[derive(Default)]
pub(super) struct Seen {
    /// The last answer to each question.
    pub(super) answers: Answers,
    /// The questions that the last look got an answer to.
    pub(super) fresh: Vec<&'static str>,
    pub(super) files: Vec<String>,
    /// Whether its daemon runs; absent when the machine did not answer.
    pub(super) daemon: Option<bool>,
    pub(super) off: bool,
    pub(super) cut: bool,
    pub(super) frozen: bool,
    pub(super) closed: BTreeSet<u16>,
}

impl Seen {
    /// A value of `docker info`.
    pub(super) fn info(&self, pointer: &str) -> String {
        self.answers.get("info").map(|info| text(info, pointer)).unwrap_or_default()
    }

    pub(super) fn role(&self) -> Option<api::NodeRole> {
        if self.info("/Swarm/ControlAvailable") == "true" || self.state() == "locked" {
            return Some(api::NodeRole::Manager);
        }
        (!self.info("/Swarm/NodeID").is_empty()).then_some(api::NodeRole::Worker)
    }

    pub(super) fn state(&self) -> String {
        self.info("/Swarm/LocalNodeState")
    }

    /// Whether a fault explains its silence.
    pub(super) const fn faulty(&self) -> bool {
        self.off || self.cut || self.frozen
    }

    pub(super) fn stopped(&self) -> bool {
        self.off || self.daemon == Some(false)
    }

    /// Whether the machine can take part in raft.
    pub(super) fn votes(&self) -> bool {
        !self.faulty() && !self.stopped() && self.info("/Swarm/ControlAvailable") == "true"
    }
}

/// Looks at all machines at once. `folders` are searched for files.
pub(super) fn machines(hosts: &Hosts, seen: &mut [Seen], folders: &[String]) {
    let find = folders.iter().map(|folder| format!("find {folder} -xdev 2>/dev/null"));
    let find = find.collect::<Vec<_>>().join("\n");
    let start = |(host, seen): (&Host, &Seen)| {
        let script = format!("{}\necho \"curl $?\"\n{find}", questions(host, &LOCAL));
        (!seen.off && !seen.frozen).then(|| host.start(&script, if seen.cut { 5 } else { 20 }))
    };
    let jobs: Vec<Option<Result<Job>>> = hosts.0.iter().zip(&*seen).map(start).collect();
    for (job, seen) in jobs.into_iter().zip(seen) {
        seen.fresh.clear();
        seen.daemon = None;
        let Some(Ok(lines)) = job.map(|job| job?.output()) else { continue };
        let answers = answers(hosts, &lines, &LOCAL);
        // 7 is curl's status for "nobody listens".
        seen.daemon = Some(!lines.iter().any(|line| line == "curl 7"));
        seen.fresh = answers.keys().copied().collect();
        seen.answers.extend(answers);
        let files = lines.iter().filter(|line| line.starts_with('/'));
        seen.files = files.map(|path| hosts.inward(path)).collect();
        seen.files.sort();
        seen.files.dedup();
    }
}

/// The swarm's objects, from the first manager that tells them all.
pub(super) fn swarm(hosts: &Hosts, seen: &[Seen]) -> Option<Answers> {
    let able = |seen: &Seen| {
        seen.votes() && seen.fresh.contains(&"info") && seen.info("/Swarm/Error").is_empty()
    };
    hosts.0.iter().zip(seen).filter(|(_, seen)| able(seen)).find_map(|(host, _)| {
        let answers = answers(hosts, &host.run(&questions(host, &SWARM), 20).ok()?, &SWARM);
        (answers.len() == SWARM.len()).then_some(answers)
    })
}

fn questions(host: &Host, paths: &[&str]) -> String {
    let urls: Vec<String> = paths.iter().map(|path| format!("'http://localhost/{path}'")).collect();
    format!(
        "curl -s -m 3 --fail-early --noproxy '*' -w '\\nstatus %{{http_code}}\\n' \
         --unix-socket {} {}",
        quote(&host.socket),
        urls.join(" ")
    )
}

fn answers(hosts: &Hosts, lines: &[String], paths: &[&'static str]) -> Answers {
    let parts = lines.split_inclusive(|line| line.starts_with("status "));
    let read = |(path, part): (&&'static str, &[String])| {
        let (_, body) = part.split_last().filter(|(status, _)| *status == "status 200")?;
        let body = body.iter().rfind(|line| !line.is_empty())?;
        Some((path.split(['/', '?']).next()?, serde_json::from_str(&hosts.inward(body)).ok()?))
    };
    paths.iter().zip(parts).filter_map(read).collect()
}

/// The objects of one answer.
pub(super) fn objects<'a>(answers: &'a Answers, question: &str) -> &'a [Value] {
    let pointer = if question == "volumes" { "/Volumes" } else { "" };
    answers.get(question).map_or(&[], |answer| list(answer, pointer))
}

/// The list at a JSON pointer; empty if there is none.
pub(super) fn list<'a>(value: &'a Value, pointer: &str) -> &'a [Value] {
    value.pointer(pointer).and_then(Value::as_array).map_or(&[], Vec::as_slice)
}

/// The value at a JSON pointer as text; empty if there is none.
pub(super) fn text(value: &Value, pointer: &str) -> String {
    let value = value.pointer(pointer).filter(|value| !value.is_null());
    value.map(|v| v.as_str().map_or_else(|| v.to_string(), str::to_owned)).unwrap_or_default()
}
