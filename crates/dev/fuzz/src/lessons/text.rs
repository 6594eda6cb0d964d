//! The lessons themselves: one that holds everything, damaged in one to a dozen places.

use lesson::format::grammar::{FOLLOWERS, OPENERS};
use scenarios::seeded::Draws;
use serde_json::Value;
use std::sync::LazyLock;

/// A lesson with every block and every form of a line.
pub(super) const BASE: &str = include_str!("base.md");

/// What strangers write, at most so many bytes of each.
static HOSTILE: LazyLock<Vec<String>> = LazyLock::new(|| {
    let strings = include_str!("strings.jsonl").lines();
    let text = |line| {
        let value: Value = serde_json::from_str(line).ok()?;
        let text = value.get("text")?.as_str()?.to_owned();
        let times = value.get("times").and_then(Value::as_u64).unwrap_or(1);
        let most = MAX_HOSTILE / text.len().max(1) + 1;
        Some(text.repeat(usize::try_from(times).unwrap_or(1).min(most)))
    };
    strings.filter_map(text).collect()
});
const MAX_HOSTILE: usize = 20_000;

/// A word of the format, or something that is none.
fn any_word(draws: &mut Draws) -> &'static str {
    pick(draws, &[&OPENERS, FOLLOWERS.as_slice(), WORDS].concat())
}

/// Words of the format that neither begin nor follow a condition, and what is no word of it.
const WORDS: &[&str] = &[
    "svc",
    "=",
    "==",
    "!=",
    "<=",
    ">",
    "~",
    "exists",
    "count",
    "\"x\"",
    "->",
    "\"docker *\"",
    "GET",
    "every:8080",
    "node1:80",
    "refused",
    "p0",
    "start",
    "any",
    "leader",
    "{svc}",
    "{svc.name:4}",
    "{t.node}",
    "{object}",
    "{count}",
    "{worker_token}",
    "{x",
    "}",
    "[",
    "]",
    ",",
    "node",
    "service",
    "task",
    "container",
    "network",
    "volume",
    "secret",
    "config",
    "stack",
    "swarm",
    "image",
    "file",
    "machine",
    "name",
    "replicas",
    ".Spec.Mode",
    "label.x",
    "current",
    "desired",
    "running",
    "quorum",
    "ok",
    "attempts",
    "when",
    "20s",
    "0s",
    "24h",
    "99999999999999s",
    "0",
    "-1",
    "3/3",
    "9223372036854775807",
    "18446744073709551616",
    "#",
    "\"",
    "\\",
    "é",
    "\u{202e}",
];

/// Lines that mean something somewhere.
const LINES: &[&str] = &[
    "---",
    "```",
    "````",
    "```check",
    "```feedback",
    "```ask",
    "```solution",
    "```setup",
    "```wrong",
    "```file",
    "```console",
    "```check x",
    "## Passo",
    "# Título",
    "</details>",
    "- a: b",
    "- [ ] a",
    "<details markdown><summary>Dica 2</summary>",
    "<details><summary>Solução</summary>",
    "> a",
    "    recuado",
    "| a | b |",
    "|---|",
    "id p0",
    "step ver",
    "cluster: 50 machines",
    "seed: livre",
    "cluster: 3 managers, 2 workers as node",
    "translates: base.md@0",
    "when lost service",
    "@settle",
    "@wait 1h",
    "@poweroff node1",
    "@kill web.1",
    "@split node1|node2",
    "@ctrl-c",
    "@slow node1 9s",
    "@freeze {t.node}",
    "answer p0 = {svc.name}",
    "root@node1 $ yes",
    "root@node9 $ ls",
    "> mais",
    "root@{t.node} $ docker rm -f $(docker ps -q)",
    "root@node1 $ cat <<E",
    "...",
    "[..]",
    "# dica",
    "root@node1 $ docker service scale -d web=300",
    "root@node1 $ docker swarm leave --force",
];

/// The lesson of a seed.
#[must_use]
pub fn lesson(seed: u64) -> String {
    let mut draws = Draws(seed);
    let mut lines: Vec<String> = BASE.lines().map(str::to_owned).collect();
    for _ in 0..=draws.below(4) * draws.below(4) {
        damage(&mut draws, &mut lines);
    }
    let end = if draws.below(20) == 0 { "\r\n" } else { "\n" };
    let mut bytes = (lines.join(end) + end).into_bytes();
    for _ in 0..draws.below(3) * draws.below(4) {
        let at = index(&mut draws, bytes.len());
        let byte = u8::try_from(draws.below(256)).unwrap_or(0);
        match draws.below(3) {
            0 => bytes.insert(at, byte),
            1 if at < bytes.len() => drop(bytes.remove(at)),
            _ => {
                if let Some(old) = bytes.get_mut(at) {
                    *old = byte;
                }
            }
        }
    }
    if draws.below(100) == 0 {
        bytes.truncate(index(&mut draws, bytes.len()));
    }
    String::from_utf8_lossy(&bytes).into_owned()
}

fn index(draws: &mut Draws, below: usize) -> usize {
    let below = u64::try_from(below).unwrap_or(u64::MAX);
    usize::try_from(draws.below(below)).unwrap_or(0)
}

fn pick<'a>(draws: &mut Draws, list: &[&'a str]) -> &'a str {
    list.get(index(draws, list.len())).copied().unwrap_or_default()
}

/// One slip, or one input of malice.
fn damage(draws: &mut Draws, lines: &mut Vec<String>) {
    let (at, to) = (index(draws, lines.len()), index(draws, lines.len()));
    match draws.below(10) {
        0 if at < lines.len() => drop(lines.remove(at)),
        1 => lines.insert(to, lines.get(at).cloned().unwrap_or_default()),
        2 if at.max(to) < lines.len() => lines.swap(at, to),
        3 => {
            // a piece, as a whole block is when two lessons become one
            let piece: Vec<String> = lines.iter().skip(at).take(30).cloned().collect();
            lines.splice(to..to, piece);
        }
        4 => lines.insert(at, pick(draws, LINES).to_owned()),
        5 => {
            let words: Vec<&str> = (0..=draws.below(9)).map(|_| any_word(draws)).collect();
            lines.insert(at, words.join(" "));
        }
        6 => {
            let hostile = HOSTILE.get(index(draws, HOSTILE.len())).cloned().unwrap_or_default();
            if let Some(line) = lines.get_mut(at) {
                let cut = line.char_indices().nth(to % 40).map_or(line.len(), |(cut, _)| cut);
                line.insert_str(cut, &hostile);
            }
        }
        _ => {
            let Some(line) = lines.get_mut(at) else { return };
            let mut words: Vec<&str> = line.split(' ').collect();
            let word = index(draws, words.len());
            if let Some(old) = words.get_mut(word) {
                *old = any_word(draws);
            }
            *line = words.join(" ");
        }
    }
}
