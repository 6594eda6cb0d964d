//! Complaints about a command line, and about a daemon that does not answer.

use crate::command::{Args, Command};
use crate::help::join;
use api::Release;

/// What `-h` gets before the help.
pub(crate) fn short_help(release: Release) -> &'static str {
    release.pick(
        "Flag shorthand -h has been deprecated, please use --help",
        "Flag shorthand -h has been deprecated, use --help",
    )
}

/// The lines with which 29 ends a complaint about `docker PATH`.
fn footer(verb: &str, path: &str, usage: &str) -> String {
    let docker = join("docker", path);
    let usage = join(&docker, usage);
    format!("\n\nUsage:  {usage}\n\n{verb} '{docker} --help' for more information")
}

/// A complaint about a flag. 20.10 follows it with `help`, if the word has commands below it.
pub(crate) fn bad_flag(release: Release, why: &str, path: &str, usage: &str, help: &str) -> String {
    let gap = if help.is_empty() { "" } else { "\n\n" };
    release.pick(
        format!("{why}\nSee '{} --help'.{gap}{help}", join("docker", path)),
        format!("{why}{}", footer("Run", path, usage)),
    )
}

/// A first word that is no command.
pub(crate) fn no_command(release: Release, word: &str) -> String {
    release.pick(
        format!("docker: '{word}' is not a docker command.\nSee 'docker --help'"),
        format!(
            "docker: unknown command: docker {word}\n\nRun 'docker --help' for more information"
        ),
    )
}

/// A word that is no command of its group. 20.10 only shows the group's `help`.
pub(crate) fn not_of_group(
    release: Release,
    word: &str,
    path: &str,
    usage: &str,
    help: &str,
) -> String {
    release.pick(
        format!("\n{}", help.trim_end()),
        format!("docker: unknown command: docker {path} {word}{}", footer("Run", path, usage)),
    )
}

/// A complaint with the command's usage and summary below it.
pub(crate) fn with_summary(command: &Command, why: &str) -> String {
    let Command { path, usage, short, .. } = command;
    let usage = join(path, usage);
    format!("{why}\nSee 'docker {path} --help'.\n\nUsage:  docker {usage}\n\n{short}")
}

/// A wrong number of arguments.
pub(crate) fn arity(release: Release, command: &Command) -> String {
    let count = |n: usize| format!("{n} argument{}", if n == 1 { "" } else { "s" });
    let why = match command.args {
        Args::None => "accepts no arguments".to_owned(),
        Args::Exactly(n) => format!("requires {}{}", release.pick("exactly ", ""), count(n)),
        Args::AtLeast(n) => format!("requires at least {}", count(n)),
        Args::AtMost(n) => format!("requires at most {}", count(n)),
        Args::Between(low, high) => format!("requires at least {low} and at most {}", count(high)),
    };
    let verb = if matches!(command.args, Args::AtLeast(_)) { "See" } else { "Run" };
    let path = command.path;
    release.pick(
        with_summary(command, &format!("\"docker {path}\" {why}.")),
        format!("docker: 'docker {path}' {why}{}", footer(verb, path, command.usage)),
    )
}
