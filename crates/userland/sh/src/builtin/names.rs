//! The builtins of the real shells: bash 5.2, dash 0.5.12 and the ash of BusyBox 1.35.

use crate::env::Kind;

#[rustfmt::skip] // one name a line would fill a page
const OF_ALL: &[&str] = &[
    ".", ":", "[", "alias", "bg", "break", "cd", "command", "continue", "echo", "eval", "exec",
    "exit", "export", "false", "fg", "getopts", "hash", "jobs", "kill", "local", "printf", "pwd",
    "read", "readonly", "return", "set", "shift", "test", "times", "trap", "true", "type", "ulimit",
    "umask", "unalias", "unset", "wait",
];
#[rustfmt::skip] // likewise
const OF_BASH: &[&str] = &[
    "bind", "builtin", "caller", "compgen", "complete", "compopt", "declare", "dirs", "disown",
    "enable", "fc", "help", "history", "let", "logout", "mapfile", "popd", "pushd", "readarray",
    "shopt", "source", "suspend", "typeset",
];
const OF_ASH: &[&str] = &["[[", "chdir", "help", "history", "let", "source"];
const OF_DASH: &[&str] = &["chdir"];

/// Whether the real shell has that builtin. The lab's may lack it.
pub(crate) fn is_builtin(kind: Kind, name: &str) -> bool {
    let own = match kind {
        Kind::Bash => OF_BASH,
        Kind::Ash => OF_ASH,
        Kind::Dash => OF_DASH,
    };
    OF_ALL.contains(&name) || own.contains(&name)
}
