//! Options of the real tools that the lab's tools lack, and what is said of them.
//!
//! An option that would change the result ends the tool. One that would only ask or tell more gets
//! a note, and the tool goes on.

use super::{Ctx, Flow};
use os::getopt::{Args, Opt};
use os::options;

/// The letters of one tool's options.
struct Lacks {
    tool: &'static str,
    /// The options that take a value, whether the lab has them or not.
    valued: &'static [Opt],
    noted: &'static str,
    refused: &'static str,
    /// All long options that the lab has, where the tool does not check them itself.
    long: Option<&'static [&'static str]>,
}

const fn lacks(tool: &'static str, valued: &'static [Opt], refused: &'static str) -> Lacks {
    Lacks { tool, valued, noted: "", refused, long: None }
}

impl Lacks {
    const fn noted(self, noted: &'static str) -> Self {
        Self { noted, ..self }
    }

    const fn long(self, long: &'static [&'static str]) -> Self {
        Self { long: Some(long), ..self }
    }
}

const TABLE: &[Lacks] = &[
    lacks("base64", options! { "-w": Value }, "").noted("i").long(&["decode", "wrap"]),
    lacks("basename", options! { "-s": Value }, "asz").long(&[]),
    lacks("chgrp", &[], "").noted("vc").long(&["recursive", "no-dereference"]),
    lacks("chmod", &[], "").noted("vc").long(&["recursive"]),
    lacks("chown", &[], "").noted("vc").long(&["recursive", "no-dereference"]),
    lacks("cp", options! { "-t": Value, "-S": Value }, "btTulsSxLPH").noted("i"),
    lacks("cut", options! {
        "-d": Value, "-f": Value, "-c": Value, "-b": Value,
    }, "z").long(&["fields", "delimiter", "output-delimiter", "only-delimited"]),
    lacks("du", options! {
        "-d": Value, "-t": Value, "-B": Value, "-X": Value,
    }, "0BStX").long(&[
        "summarize",
        "human-readable",
        "max-depth",
        "all",
        "total",
    ]),
    lacks("grep", options! {
        "-e": Value, "-f": Value, "-m": Value, "-A": Value, "-B": Value, "-C": Value, "-d": Value,
        "-D": Value,
    }, "bdDTzZ"),
    lacks("gzip", options! { "-S": Value }, "lrSN").noted("v"),
    lacks("head", options! { "-n": Value, "-c": Value }, "z"),
    lacks("install", options! {
        "-m": Value, "-o": Value, "-g": Value, "-t": Value,
    }, "bC").noted("v"),
    lacks("ln", options! { "-t": Value }, "bit").noted("v"),
    lacks("ls", options! { "-I": Value, "-T": Value, "-w": Value }, "bBcCfgGiIkLmnNopQTuUvwxXZ"),
    lacks("mktemp", options! { "-p": Value }, "").long(&["directory", "dry-run", "quiet"]),
    lacks("mv", options! { "-t": Value, "-S": Value }, "btTuS").noted("i"),
    lacks("netstat", &[], "rigsMc").long(&[]),
    lacks("nl", options! {
        "-b": Value, "-d": Value, "-f": Value, "-h": Value, "-i": Value, "-l": Value, "-n": Value,
        "-s": Value, "-v": Value, "-w": Value,
    }, "dfhilnpsvw").long(&[]),
    lacks("nproc", &[], "").long(&["all"]),
    lacks("ping", options! {
        "-c": Value, "-i": Value, "-W": Value, "-w": Value, "-s": Value, "-I": Value, "-t": Value,
    }, "").noted("sItfDwaA"),
    lacks("ps", options! {
        "-o": Value, "-p": Value, "-u": Value, "-U": Value, "-C": Value,
    }, "").noted("opC"),
    lacks("realpath", &[], "z").long(&["canonicalize"]),
    lacks("rev", &[], "0").long(&[]),
    lacks("rm", &[], "").noted("iI"),
    lacks("rmdir", &[], "").noted("v").long(&["parents", "ignore-fail-on-non-empty"]),
    lacks("sort", options! {
        "-k": Value, "-t": Value, "-o": Value, "-S": Value, "-T": Value,
    }, "cCdgiMmoz"),
    lacks("ss", &[], "sxmoe").long(&["tcp", "udp", "listening", "numeric"]),
    lacks("stat", options! { "-c": Value }, "ft").long(&["format"]),
    lacks("tac", options! { "-s": Value }, "brs").long(&[]),
    lacks("tail", options! { "-n": Value, "-c": Value, "-s": Value }, "zs"),
    lacks("touch", options! { "-d": Value, "-t": Value, "-r": Value }, "")
        .noted("dtr")
        .long(&["no-create"]),
    lacks("tr", &[], "t").long(&["delete", "squeeze-repeats", "complement"]),
    lacks("tree", options! {
        "-L": Value, "-I": Value, "-P": Value, "-o": Value,
    }, "fFghiIoPpsuDJX").long(&[]),
    lacks("uniq", options! { "-f": Value, "-s": Value, "-w": Value }, "fswDz"),
    lacks("uptime", &[], "ps").long(&[]),
    lacks("wc", &[], "L"),
    lacks("wget", options! {
        "-O": Value, "-P": Value, "-T": Value, "-t": Value, "-H": Value, "-d": Value, "-A": Value,
        "-U": Value, "-i": Value, "-o": Value,
    }, "irmp").noted("So"),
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
        ctx.complain(api::without_effect(&format!("{} -{letter}", lacks.tool)));
    }
    None
}
