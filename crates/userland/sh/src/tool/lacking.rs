//! Options of the real tools that the lab's tools lack, and what is said of them.
//!
//! An option that would change the result ends the tool. One that would only ask or tell more gets
//! a note, and the tool goes on.
//!
//! When a tool gains an option, take its letter out of the tool's row here, and add its long name
//! if the row has a list `long`.

use super::{Ctx, Flow};
use os::getopt::{Args, Opt};
use os::options;

/// The options of one tool. Those that it lacks are lists of letters.
struct Lacks {
    tool: &'static str,
    /// The options that take a value, whether the lab has them or not.
    valued: &'static [Opt],
    noted: &'static str,
    refused: &'static str,
    /// All long options that the lab has, where the tool does not check them itself.
    long: Option<&'static [&'static str]>,
}

const fn lacks(tool: &'static str, refused: &'static str) -> Lacks {
    Lacks { tool, valued: &[], noted: "", refused, long: None }
}

impl Lacks {
    const fn valued(self, valued: &'static [Opt]) -> Self {
        Self { valued, ..self }
    }

    const fn noted(self, noted: &'static str) -> Self {
        Self { noted, ..self }
    }

    const fn long(self, long: &'static [&'static str]) -> Self {
        Self { long: Some(long), ..self }
    }
}

const TABLE: &[Lacks] = &[
    lacks("base64", "").noted("i").long(&["decode", "wrap"]).valued(options! { "-w": Value }),
    lacks("basename", "asz").long(&[]).valued(options! { "-s": Value }),
    lacks("chgrp", "").noted("vc").long(&["recursive", "no-dereference"]),
    lacks("chmod", "").noted("vc").long(&["recursive"]),
    lacks("chown", "").noted("vc").long(&["recursive", "no-dereference"]),
    lacks("cp", "btTulsSxLPH").noted("i").valued(options! { "-t": Value, "-S": Value }),
    lacks("cut", "z")
        .long(&["fields", "delimiter", "output-delimiter", "only-delimited"])
        .valued(options! { "-d": Value, "-f": Value, "-c": Value, "-b": Value }),
    lacks("du", "0BStX")
        .long(&["summarize", "human-readable", "max-depth", "all", "total"])
        .valued(options! { "-d": Value, "-t": Value, "-B": Value, "-X": Value }),
    lacks("grep", "bdDTzZ").valued(options! {
        "-e": Value, "-f": Value, "-m": Value, "-A": Value, "-B": Value, "-C": Value,
        "-d": Value, "-D": Value,
    }),
    lacks("gzip", "lrSN").noted("v").valued(options! { "-S": Value }),
    lacks("head", "z").valued(options! { "-n": Value, "-c": Value }),
    lacks("install", "bC")
        .noted("v")
        .valued(options! { "-m": Value, "-o": Value, "-g": Value, "-t": Value }),
    lacks("ln", "bit").noted("v").valued(options! { "-t": Value }),
    lacks("ls", "bBcCfgGiIkLmnNopQTuUvwxXZ")
        .valued(options! { "-I": Value, "-T": Value, "-w": Value }),
    lacks("mktemp", "").long(&["directory", "dry-run", "quiet"]).valued(options! { "-p": Value }),
    lacks("mv", "btTuS").noted("i").valued(options! { "-t": Value, "-S": Value }),
    lacks("netstat", "rigsMc").long(&[]),
    lacks("nl", "dfhilnpsvw").long(&[]).valued(options! {
        "-b": Value, "-d": Value, "-f": Value, "-h": Value, "-i": Value, "-l": Value,
        "-n": Value, "-s": Value, "-v": Value, "-w": Value,
    }),
    lacks("nproc", "").long(&["all"]),
    lacks("ping", "").noted("sItfDwaA").valued(options! {
        "-c": Value, "-i": Value, "-W": Value, "-w": Value, "-s": Value, "-I": Value,
        "-t": Value,
    }),
    lacks("ps", "").noted("opC").valued(options! {
        "-o": Value, "-p": Value, "-u": Value, "-U": Value, "-C": Value,
    }),
    lacks("realpath", "z").long(&["canonicalize"]),
    lacks("rev", "0").long(&[]),
    lacks("rm", "").noted("iI"),
    lacks("rmdir", "").noted("v").long(&["parents", "ignore-fail-on-non-empty"]),
    lacks("sort", "cCdgiMmoz").valued(options! {
        "-k": Value, "-t": Value, "-o": Value, "-S": Value, "-T": Value,
    }),
    lacks("ss", "sxmoe").long(&["tcp", "udp", "listening", "numeric"]),
    lacks("stat", "ft").long(&["format"]).valued(options! { "-c": Value }),
    lacks("tac", "brs").long(&[]).valued(options! { "-s": Value }),
    lacks("tail", "zs").valued(options! { "-n": Value, "-c": Value, "-s": Value }),
    lacks("touch", "")
        .noted("dtr")
        .long(&["no-create"])
        .valued(options! { "-d": Value, "-t": Value, "-r": Value }),
    lacks("tr", "t").long(&["delete", "squeeze-repeats", "complement"]),
    lacks("tree", "fFghiIoPpsuDJX")
        .long(&[])
        .valued(options! { "-L": Value, "-I": Value, "-P": Value, "-o": Value }),
    lacks("uniq", "fswDz").valued(options! { "-f": Value, "-s": Value, "-w": Value }),
    lacks("uptime", "ps").long(&[]),
    lacks("wc", "L"),
    lacks("wget", "irmp").noted("So").valued(options! {
        "-O": Value, "-P": Value, "-T": Value, "-t": Value, "-H": Value, "-d": Value,
        "-A": Value, "-U": Value, "-i": Value, "-o": Value,
    }),
];

/// Looks at the words of a tool that starts. `Some` if it must not go on.
pub(super) fn check(ctx: &mut Ctx<'_>) -> Option<Flow> {
    let lacks = TABLE.iter().find(|it| it.tool == ctx.name())?;
    let args = Args::new(ctx.words.get(1..)?, lacks.valued);
    let given = |letter: &char| args.has_letter(*letter);
    let other_long = |long: &[&str]| {
        let mut names = args.given.iter().map(|it| &it.name);
        names.find(|name| name.strip_prefix("--").is_some_and(|it| !long.contains(&it))).cloned()
    };
    let refused = lacks.refused.chars().find(given).map(|letter| format!("-{letter}"));
    if let Some(option) = refused.or_else(|| other_long(lacks.long?)) {
        ctx.fail(api::not_modelled(&option));
        return Some(Flow::Exit(2));
    }
    for letter in lacks.noted.chars().filter(given) {
        ctx.complain(api::without_effect(format!("{} -{letter}", lacks.tool)));
    }
    None
}
