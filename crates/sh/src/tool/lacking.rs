//! Options of the real tools that the lab's tools lack, and what is said of them.
//!
//! An option that would change the result ends the tool. One that would only ask or tell more gets
//! a note, and the tool goes on.

use super::files::Args;
use super::{Ctx, Flow};

/// The letters of one tool's options.
struct Lacks {
    tool: &'static str,
    /// Those that take a value, whether the lab has them or not.
    valued: &'static str,
    noted: &'static str,
    refused: &'static str,
    /// All long options that the lab has, where the tool does not check them itself.
    long: Option<&'static [&'static str]>,
}

const fn lacks(tool: &'static str, valued: &'static str, refused: &'static str) -> Lacks {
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
    lacks("base64", "w", "").noted("i").long(&["decode", "wrap"]),
    lacks("basename", "s", "asz").long(&[]),
    lacks("chgrp", "", "").noted("vc").long(&["recursive", "no-dereference"]),
    lacks("chmod", "", "").noted("vc").long(&["recursive"]),
    lacks("chown", "", "").noted("vc").long(&["recursive", "no-dereference"]),
    lacks("cp", "tS", "btTulsSxLPH").noted("i"),
    lacks("cut", "dfcb", "z").long(&["fields", "delimiter", "output-delimiter", "only-delimited"]),
    lacks("du", "dtBX", "0BStX").long(&[
        "summarize",
        "human-readable",
        "max-depth",
        "all",
        "total",
    ]),
    lacks("grep", "efmABCdD", "bdDTzZ"),
    lacks("gzip", "S", "lrSN").noted("v"),
    lacks("head", "nc", "z"),
    lacks("install", "mogt", "bC").noted("v"),
    lacks("ln", "t", "bit").noted("v"),
    lacks("ls", "ITw", "bBcCfgGiIkLmnNopQTuUvwxXZ"),
    lacks("mktemp", "p", "").long(&["directory", "dry-run", "quiet"]),
    lacks("mv", "tS", "btTuS").noted("i"),
    lacks("netstat", "", "rigsMc").long(&[]),
    lacks("nl", "bdfhilnsvw", "dfhilnpsvw").long(&[]),
    lacks("nproc", "", "").long(&["all"]),
    lacks("ping", "ciWwsIt", "").noted("sItfDwaA"),
    lacks("ps", "opuUC", "").noted("opC"),
    lacks("realpath", "", "z").long(&["canonicalize"]),
    lacks("rev", "", "0").long(&[]),
    lacks("rm", "", "").noted("iI"),
    lacks("rmdir", "", "").noted("v").long(&["parents", "ignore-fail-on-non-empty"]),
    lacks("sort", "ktoST", "cCdgiMmoz"),
    lacks("ss", "", "sxmoe").long(&["tcp", "udp", "listening", "numeric"]),
    lacks("stat", "c", "ft").long(&["format"]),
    lacks("tac", "s", "brs").long(&[]),
    lacks("tail", "ncs", "zs"),
    lacks("touch", "dtr", "").noted("dtr").long(&["no-create"]),
    lacks("tr", "", "t").long(&["delete", "squeeze-repeats", "complement"]),
    lacks("tree", "LIPo", "fFghiIoPpsuDJX").long(&[]),
    lacks("uniq", "fsw", "fswDz"),
    lacks("uptime", "", "ps").long(&[]),
    lacks("wc", "", "L"),
    lacks("wget", "OPTtHdAUio", "irmp").noted("So"),
];

/// Looks at the words of a tool that starts. `Some` if it must not go on.
pub(super) fn check(ctx: &mut Ctx<'_>) -> Option<Flow> {
    let lacks = TABLE.iter().find(|it| it.tool == ctx.name())?;
    let (args, values) = Args::new(ctx.words.get(1..)?, lacks.valued);
    let given = |letter: &char| args.has(*letter, "") || values.iter().any(|it| it.0 == *letter);
    let refused = lacks.refused.chars().find(given).map(|letter| format!("-{letter}"));
    if let Some(option) = refused.or_else(|| args.other_long(lacks.long?)) {
        ctx.fail(api::not_modelled(&option));
        return Some(Flow::Exit(2));
    }
    for letter in lacks.noted.chars().filter(given) {
        ctx.complain(api::without_effect(&format!("{} -{letter}", lacks.tool)));
    }
    None
}
