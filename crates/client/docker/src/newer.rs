//! What a command line has that only a later Docker knows.

use crate::canonical::first_command;
use crate::command::{GLOBAL_FLAGS, State, find_group, find_in};
use crate::flags::{self, Flag};
use api::Release;

/// The first command or flag of a line typed at `release` that only a later release has, named as
/// it was typed: `docker stack config`, `docker buildx`, `--detach`, `-d`, `--format json`. Lines
/// of Compose and of commands that the lab does not carry out give none.
#[must_use]
pub fn only_newer(argv: &[String], release: Release) -> Option<String> {
    let (_, words) = argv.split_first().filter(|(program, _)| *program == "docker")?;
    let global = flags::parse(release, GLOBAL_FLAGS, words, false).ok()?;
    let words: Vec<&str> = global.args.iter().map(String::as_str).collect();
    let first = words.get(..1)?;
    if find_group(Release::NEWEST, first).is_some() && find_group(release, first).is_none() {
        return Some(format!("docker {}", first.join(" ")));
    }
    let (length, newest) = first_command(Release::NEWEST, &words)?;
    if newest.state != State::Modelled {
        return None;
    }
    let path = words.get(..length)?;
    let Some(own) = find_in(release, path) else {
        return Some(format!("docker {}", path.join(" ")));
    };
    let rest = global.args.get(length..)?;
    let parsed = flags::parse(Release::NEWEST, newest.flags, rest, newest.interspersed).ok()?;
    parsed.typed.iter().zip(&parsed.values).find_map(|((flag, by_short), (_, value))| {
        let short = flag.short.filter(|_| *by_short);
        let name = short.map_or_else(|| format!("--{}", flag.long), |short| format!("-{short}"));
        let same = |old: &Flag| if *by_short { old.short == short } else { old.long == flag.long };
        if !own.flags.iter().any(|old| old.releases.has(release) && same(old)) {
            return Some(name);
        }
        let json = flag.long == "format" && value == "json" && release < Release::V29;
        json.then(|| format!("{name} json"))
    })
}
