//! What dash, the `sh` of Debian and Ubuntu, refuses of the shell's own commands. Its syntax is
//! told apart where each construct is read. All words are those of a real dash 0.5.12.
//!
//! **Left out:** what a syntax error was "expecting"; that `time` is no keyword.

use crate::builtin::names::is_builtin;
use crate::env::{Env, Kind};
use crate::frames::unwind;
use crate::thread::{Run, Thread};
use crate::tool::Flow;
use os::getopt::Args;
use os::options;

/// The status behind each error of dash itself.
pub(crate) const FAILED: i32 = 2;

/// The letters that `set` takes.
const SET_LETTERS: &str = "abCEefIilmnopsuVvx";
/// The names that `set -o` takes.
#[rustfmt::skip] // likewise
const SET_NAMES: &[&str] = &[
    "allexport", "debug", "emacs", "errexit", "ignoreeof", "interactive", "monitor", "noclobber",
    "noexec", "noglob", "nolog", "notify", "nounset", "privileged", "stdin", "verbose", "vi",
    "xtrace",
];

/// Ends a command that bash would run and dash does not. `None` for every other one.
pub(crate) fn refuse(thread: &mut Thread, run: &mut Run) -> Option<Flow> {
    let (name, args) = run.words.split_first()?;
    let prefix = thread.env.prefix();
    if name == "[[" || is_builtin(Kind::Bash, name) && !is_builtin(Kind::Dash, name) {
        run.complain(format!("{prefix}{name}: not found"));
        return Some(Flow::Exit(127));
    }
    let first = args.first().map_or("", String::as_str);
    let has_option = first.starts_with('-') && !matches!(first, "-" | "--");
    let why = match name.as_str() {
        "set" => refusal_of_set(&thread.env, args)?,
        "read" => refusal_of_read(args)?,
        "local" if has_option => format!("{first}: bad variable name"),
        "export" | "readonly" | "printf" if has_option && first != "-p" => {
            format!("Illegal option -{}", first.chars().nth(1)?)
        }
        _ => return None,
    };
    // POSIX calls the others special: an error of theirs ends the script.
    if !matches!(name.as_str(), "read" | "printf") {
        unwind(thread, FAILED);
    }
    run.complain(format!("{prefix}{name}: {why}"));
    Some(Flow::Exit(FAILED))
}

fn refusal_of_set(env: &Env, args: &[String]) -> Option<String> {
    let mut words = args.iter();
    loop {
        let letters = words.next().filter(|word| *word != "--")?.strip_prefix(['-', '+'])?;
        if let Some(letter) = letters.chars().find(|letter| !SET_LETTERS.contains(*letter)) {
            return Some(format!("Illegal option -{letter}"));
        }
        if !letters.contains('o') {
            continue;
        }
        let name = words.next()?.as_str();
        let is_known = SET_NAMES.contains(&name) || name == "pipefail" && env.dash_has_pipefail;
        if !is_known {
            return Some(format!("Illegal option -o {name}"));
        }
    }
}

fn refusal_of_read(args: &[String]) -> Option<String> {
    let args = Args::new(args, options! { "-r", "-p": Value });
    match args.unknown() {
        Some(option) => Some(format!("Illegal option {}", option.name)),
        None => args.rest.is_empty().then(|| "arg count".to_owned()),
    }
}
