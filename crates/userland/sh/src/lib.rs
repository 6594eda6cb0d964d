//! SHELL LANGUAGE: `sh`, `bash` and the small tools as resumable programs over a place.
//!
//! | module | what it is |
//! |---|---|
//! | [`syntax`], [`parse`] | the language: words, quotes, pipes, lists, loops, here-documents |
//! | `expand`, `braces`, `arith`, `array` | from words to fields |
//! | [`step`] | what a shell is given ([`Input`]) and what it asks for ([`Step`]) |
//! | [`shell`] | threads, pipes, jobs; `frames`, `run` and `builtin` are its parts |
//! | `dash` | the commands that Debian's `sh` refuses |
//! | `base` | the programs that real systems have ([`Base`]) |
//! | `tool` | the small tools: `cat`, `grep`, `curl`, `ip` … |
//! | [`file_access`] | files: the one question a host answers with its own tree |
//! | [`edit`] | a line editor with readline's keys |
//! | [`tty`] | a terminal's line discipline and that editor, for `exec -it … sh` |
//!
//! A job is a stack of frames per thread, nothing waits in recursion: a shell with everything it
//! runs is plain data. Members of a pipeline run side by side over bounded byte queues; a reader
//! that ends gives its writer a broken pipe. Containers and terminals run the same one; a
//! program it does not know it asks of its host ([`Step::Exec`]).
//!
//! **Invariant:** it never sees a machine, a clock or a network: only answers. It knows no Docker.
//!
//! **Left out:** process groups and Ctrl+Z, `select`, `coproc`, `;&`, extended patterns, `<>`,
//! descriptors above 2.

mod arith;
mod array;
mod base;
mod braces;
mod builtin;
mod dash;
pub mod edit;
pub mod env;
mod expand;
pub mod file_access;
mod frames;
mod jobs;
pub mod parse;
mod pipe;
mod run;
pub mod shell;
pub mod step;
pub mod syntax;
mod system_files;
mod terminals;
mod thread;
mod tool;
pub mod tty;

pub use base::Base;
pub use edit::{Edited, Editor, Key, LineEdit};
pub use env::{Env, Kind};
pub use file_access::{Disk, note_on_reading, serve, serve_user, unknown_owner};
pub use parse::{Call, Outline, ParseError, parse};
pub use shell::{CROWDED_US, Mode, Options, Shell, invoked};
pub use step::{
    Answer, Ask, Child, Exec, FOREVER, Facts, Input, Interface, Listener, Ran, Step, Ticket,
};
pub use syntax::quote;
pub use terminals::Terminals;
pub use tool::files::new_mode;
pub use tool::misc::duration_us;
pub use tool::net::fetch::curl_failure;
pub use tool::regex::Regex;
pub use tty::Tty;

/// Names of the shell's tools and built-in commands, in order, for completion.
#[must_use]
pub fn names() -> Vec<&'static str> {
    let mut names: Vec<&str> = builtin::NAMES.iter().chain(tool::NAMES).copied().collect();
    names.sort_unstable();
    names.dedup();
    names
}

/// Whether the shell can stand in for the program of that name ([`Mode::Program`]).
#[must_use]
pub fn is_tool(name: &str) -> bool {
    tool::Tool::find(name).is_some() || matches!(name, "nohup" | "stty" | "timeout")
}
