//! Chooses the ids of objects that the recorder set up without showing them.
//!
//! Ids are random. Later commands name such objects by prefixes, and the answers tell how many ids
//! matched: "service 0 is ambiguous (2 matches found)". The set-up's draws are steered so that as
//! many match in the lab. The answer to an ambiguous prefix still comes from the engine.

use crate::replay::recording::{Recording, Step, unbase64};
use regex::Regex;
use std::collections::{BTreeMap, BTreeSet, VecDeque};

/// What the recording reveals about the ids of one kind of object (`service`, `container`, …).
#[derive(Clone, Debug, Default)]
struct Kind {
    /// Each object's id or the prefix of it, by the object's name.
    named: BTreeMap<String, String>,
    /// Shown ids whose object's name is unknown.
    loose: VecDeque<String>,
    /// The number of objects that each ambiguous prefix matched.
    counts: BTreeMap<String, usize>,
    /// The prefixes that were typed. No other id may begin with one of them.
    typed: BTreeSet<String>,
}

/// The longest name that an id may begin with by chance.
const NAME: usize = 5;

/// The ids, process numbers and keys that the replay has yet to draw.
pub(crate) struct Ids {
    kinds: BTreeMap<String, Kind>,
    /// The process number of each container on the recorder's host, by the container's name.
    pids: BTreeMap<String, u32>,
    /// The draws for each root certificate's public key, after the time at which it was first
    /// shown.
    keys: Vec<(u64, Vec<u64>)>,
    made: u64,
}

impl Ids {
    /// Collects the ids of a whole recording.
    ///
    /// # Errors
    /// If one of the regular expressions does not compile.
    pub(crate) fn new(recording: &Recording) -> Result<Self, regex::Error> {
        let counted = [
            Regex::new(concat!(
                r"(?P<kind>service|secret|config|network) (?P<id>[0-9a-z]+) ",
                r"is ambiguous \((?P<n>\d+) matches found",
            ))?,
            Regex::new(concat!(
                r"(?P<n>\d+) matches found based on ID prefix: ",
                r"(?P<kind>network) (?P<id>[0-9a-z]+) is ambiguous",
            ))?,
        ];
        let several = Regex::new(r"Multiple IDs found with provided prefix: ([0-9a-f]+)")?;
        let inspected = Regex::new(r#""Pid": (\d+),(?s:.)*?"Name": "/([^"]+)""#)?;
        let mut kinds: BTreeMap<String, Kind> = BTreeMap::new();
        let key = Regex::new(concat!(
            r#"(?:"CertIssuerPublicKey": "|Issuer Public Key:\s+)"#,
            r"([A-Za-z0-9+/]{122}==)",
        ))?;
        let mut pids = BTreeMap::new();
        let mut keys: Vec<(u64, Vec<u64>)> = Vec::new();
        for (_, step) in recording.commands() {
            for found in key.captures_iter(&step.screen) {
                let draws = key_draws(&found[1]);
                if keys.iter().all(|(_, known)| *known != draws) {
                    keys.push((step.t, draws));
                }
            }
            for found in inspected.captures_iter(&step.screen) {
                if let Ok(pid) = found[1].parse() {
                    pids.entry(found[2].to_owned()).or_insert(pid);
                }
            }
            for found in counted.iter().flat_map(|r| r.captures_iter(&step.screen)) {
                let part = |name: &str| found.name(name).map_or("", |m| m.as_str()).to_owned();
                let kind = kinds.entry(part("kind")).or_default();
                kind.counts.insert(part("id"), part("n").parse().unwrap_or(2));
                kind.typed.insert(part("id"));
            }
            for found in several.captures_iter(&step.screen) {
                let id = found.get(1).map_or("", |m| m.as_str()).to_owned();
                let kind = kinds.entry("container".to_owned()).or_default();
                kind.typed.insert(id.clone());
                kind.counts.insert(id, 2);
            }
            shown(&mut kinds, step);
        }
        // An id with a name need not be drawn again as a loose one. A kind without typed prefixes
        // needs no steering.
        for kind in kinds.values_mut() {
            let named: Vec<String> = kind.named.values().cloned().collect();
            kind.loose.retain(|id| !named.iter().any(|known| id.starts_with(known)));
        }
        kinds.retain(|_, kind| !kind.typed.is_empty());
        keys.sort();
        Ok(Self { kinds, pids, keys, made: 0 })
    }

    /// The process number of the container that a command makes, if the recording shows it.
    #[must_use]
    pub(crate) fn pid_for(&self, command: &str) -> Option<u32> {
        let (kind, name) = made(command)?;
        self.pids.get(&name).copied().filter(|pid| kind == "container" && *pid > 0)
    }

    /// The draws for the root certificate's key of a swarm that is made at the time `t`.
    #[must_use]
    pub(crate) fn key_from(&self, t: u64) -> Option<&[u64]> {
        self.keys.iter().find(|(shown, _)| *shown >= t).map(|(_, draws)| draws.as_slice())
    }

    /// The kind of object that a command of a set-up makes, if its ids are to be steered.
    #[must_use]
    pub(crate) fn kind_of(&self, command: &str) -> Option<&str> {
        let (kind, _) = made(command)?;
        self.kinds.get_key_value(kind).map(|(kind, _)| kind.as_str())
    }

    /// Notes the `ids` that exist before the set-up, and plans the further ids that each ambiguous
    /// prefix needs.
    pub(crate) fn there_are(&mut self, kind: &str, ids: &[&str]) {
        let Some(kind) = self.kinds.get_mut(kind) else { return };
        for (prefix, n) in std::mem::take(&mut kind.counts) {
            let known = kind.named.values().chain(&kind.loose).filter(|id| id.starts_with(&prefix));
            let there = ids.iter().filter(|id| id.starts_with(&prefix));
            let left = n.saturating_sub(known.count() + there.count());
            kind.loose.extend(std::iter::repeat_n(prefix, left));
        }
    }

    /// The draws for `count` arbitrary swarm ids. The yardstick recognises an id by a digit among
    /// its first twelve characters, so each has one. None begins with a chosen name, which a
    /// command may type.
    pub(crate) fn any(&mut self, count: usize, names: &BTreeSet<String>) -> Vec<u64> {
        let unlucky = |id: &str| {
            !id.bytes().take(12).any(|b| b.is_ascii_digit())
                || (2..=NAME).any(|k| id.get(..k).is_some_and(|start| names.contains(start)))
        };
        let mut draws = Vec::new();
        for _ in 0..count {
            let mut id = filled("", false, &mut self.made);
            while unlucky(&id) {
                id = filled("", false, &mut self.made);
            }
            draws.extend(swarm_draws(&id));
        }
        draws
    }

    /// A new id for a machine's built-in network, if its present id matches a typed prefix.
    pub(crate) fn instead_of(&mut self, network: &str) -> Option<String> {
        let typed = &self.kinds.get("network")?.typed;
        let fits = |id: &str| typed.iter().any(|prefix| id.starts_with(prefix));
        if !fits(network) {
            return None;
        }
        (0..64).map(|_| filled("", true, &mut self.made)).find(|id| !fits(id))
    }

    /// The draws that give the object made by a command its id.
    pub(crate) fn draws_for(&mut self, command: &str) -> Vec<u64> {
        let Some((word, name)) = made(command) else { return Vec::new() };
        let Some(kind) = self.kinds.get_mut(word) else { return Vec::new() };
        let hex = word == "container";
        let wish = kind.named.remove(&name).or_else(|| kind.loose.pop_front());
        let id = match wish {
            Some(wish) => filled(&wish, hex, &mut self.made),
            None => loop {
                let id = filled("", hex, &mut self.made);
                if !kind.typed.iter().any(|prefix| id.starts_with(prefix)) {
                    break id;
                }
            },
        };
        if hex { hex_draws(&id) } else { swarm_draws(&id) }
    }
}

/// The draws for the id of a container that a command made, if its output ends with that id.
pub(crate) fn container_shown(step: &Step) -> Option<Vec<u64>> {
    let makes = ["docker run ", "docker create ", "docker container "];
    let id = step.screen.lines().last().filter(|id| {
        step.exit == 0 && id.len() == 64 && id.bytes().all(|b| b.is_ascii_hexdigit())
    })?;
    makes.iter().any(|words| step.cmd.starts_with(words)).then(|| hex_draws(id))
}

/// The draws for the id of a swarm object that a command made and printed.
pub(crate) fn swarm_object_shown(step: &Step) -> Option<Vec<u64>> {
    let id = step.screen.lines().find(|line| is_swarm_id(line))?;
    let makes = made(&step.cmd).is_some_and(|(kind, _)| kind != "container");
    (makes || step.cmd.contains("docker network create")).then(|| swarm_draws(id))
}

fn is_swarm_id(word: &str) -> bool {
    word.len() == 25 && word.bytes().all(|b| b.is_ascii_lowercase() || b.is_ascii_digit())
}

/// Notes the ids and names that a step shows.
fn shown(kinds: &mut BTreeMap<String, Kind>, step: &Step) {
    let words: Vec<&str> = step.cmd.split_whitespace().collect();
    let Some(["docker", word @ ("service" | "secret" | "config" | "network"), verb]) =
        words.get(..3)
    else {
        return;
    };
    let kind = kinds.entry((*word).to_owned()).or_default();
    let id = step.screen.trim();
    if let ("inspect", true, Some(typed)) = (*verb, is_swarm_id(id), words.last())
        && typed.len() < 25
        && id.starts_with(typed)
    {
        kind.typed.insert((*typed).to_owned());
        kind.loose.push_back(id.to_owned());
    }
    if *verb == "ls" {
        for row in step.screen.lines().skip(1) {
            let mut cells = row.split_whitespace();
            if let (Some(id), Some(name)) = (cells.next(), cells.next()) {
                kind.named.entry(name.to_owned()).or_insert_with(|| id.to_owned());
            }
        }
    }
}

/// The kind and the name of the object that a command makes.
fn made(command: &str) -> Option<(&'static str, String)> {
    let start = command.find("docker ")?;
    let words: Vec<&str> = command.get(start..)?.split_whitespace().collect();
    let named = |flag: &str| {
        let after = words.iter().position(|w| *w == flag).and_then(|at| words.get(at + 1));
        after.map(|w| (*w).to_owned()).unwrap_or_default()
    };
    match *words.get(1..3)? {
        ["create" | "run", _] => Some(("container", named("--name"))),
        ["service", "create"] => Some(("service", named("--name"))),
        ["network", "create"] if words.contains(&"overlay") => {
            Some(("network", words.last().map(|w| (*w).to_owned()).unwrap_or_default()))
        }
        [kind @ ("secret" | "config"), "create"] => {
            let name = words.iter().skip(3).find(|w| !w.starts_with('-'));
            let kind = if kind == "secret" { "secret" } else { "config" };
            Some((kind, name.map(|w| (*w).to_owned()).unwrap_or_default()))
        }
        _ => None,
    }
}

/// Completes `start` to a whole id.
fn filled(start: &str, hex: bool, made: &mut u64) -> String {
    let (length, base) = if hex { (64, 16) } else { (25, 36) };
    let mut id = start.to_owned();
    while id.len() < length {
        // Any sequence that looks random will do.
        *made =
            made.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        let digit = u32::try_from((*made >> 33) % base).unwrap_or(0);
        id.push(char::from_digit(digit, 36).unwrap_or('0'));
    }
    id
}

/// The draws for the 64 bytes of the curve point at the end of a public key.
fn key_draws(key: &str) -> Vec<u64> {
    let bytes = unbase64(key);
    let point = bytes.len().checked_sub(64).and_then(|at| bytes.get(at..)).unwrap_or_default();
    point.as_chunks().0.iter().copied().map(u64::from_be_bytes).collect()
}

/// The draws for the 32 bytes of an engine's id.
pub(crate) fn hex_draws(id: &str) -> Vec<u64> {
    let words = (0..4).map(|k| u64::from_str_radix(id.get(16 * k..16 * k + 16).unwrap_or(""), 16));
    words.map(Result::unwrap_or_default).collect()
}

/// The draws for a swarm id. SwarmKit writes 17 random bytes in base 36, and takes the 25 digits
/// behind the first (`identity/randomid.go`).
pub(crate) fn swarm_draws(id: &str) -> Vec<u64> {
    let bytes = ["2", "1"].iter().find_map(|first| number(&format!("{first}{id}0")));
    let Some(bytes) = bytes else { return Vec::new() };
    let mut padded = [0; 24];
    for (to, from) in padded.iter_mut().zip(bytes) {
        *to = from;
    }
    padded.as_chunks().0.iter().copied().map(u64::from_be_bytes).collect()
}

/// Reads a number in base 36, if it fills 17 bytes and has its highest bit set.
fn number(digits: &str) -> Option<[u8; 17]> {
    api::from_base36::<17>(digits).filter(|bytes| bytes.first().is_some_and(|first| *first >= 0x80))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_draws_give_the_id() {
        for id in
            ["lwdtdfma1hazlzukhjir8cn31", "0y6wc8re782n0000000000000", "zzzz00000000000000000000z"]
        {
            let bytes: Vec<u8> = swarm_draws(id).iter().flat_map(|w| w.to_be_bytes()).collect();
            let made = api::NodeId::from_random(bytes[..17].try_into().unwrap());
            assert_eq!(made.as_str(), id);
        }
    }

    #[test]
    fn what_a_command_makes() {
        let of = |command: &str| made(command).map(|(kind, name)| format!("{kind} {name}"));
        assert_eq!(of("echo 0 | docker secret create q0 -").as_deref(), Some("secret q0"));
        assert_eq!(of("docker create alpine true").as_deref(), Some("container "));
        let line = "docker service create -d --replicas 0 --name s0 nginx";
        assert_eq!(of(line).as_deref(), Some("service s0"));
        assert_eq!(of("docker network create -d overlay n0").as_deref(), Some("network n0"));
        assert_eq!(of("docker network create br"), None);
    }
}
