//! Tells whether a command did what a pattern names, or only had the pattern's words in its line.

use crate::checks::eval::{glob, typed};
use terminal::Finished;

/// Programs that only print their own words.
const ECHOES: [&str; 2] = ["echo", "printf"];

/// Programs that run the command among their words somewhere else.
const CARRIERS: [&str; 3] = ["docker", "docker-compose", "ssh"];

/// Options with which a program tells about itself or its work, and does nothing.
const IDLE: [&str; 3] = ["--help", "--version", "--dry-run"];

/// Whether a command fits a pattern and was carried out. `wanted` is what the check looks for in
/// its output: a check that names the help, there or in the pattern, is met by the help.
pub(crate) fn is_deed(command: &Finished, pattern: &str, wanted: &str) -> bool {
    let named = format!("{pattern} {wanted}").to_lowercase();
    let is_named = |option: &str| {
        named.contains(option.trim_start_matches('-'))
            || option == "--help" && (named.contains("usage") || pattern.contains(" -h"))
    };
    typed(command, pattern)
        && !is_quoted(&command.words, pattern)
        && idle_option(&command.words).is_none_or(is_named)
}

/// Whether a refusal fits what is wanted only because it repeats the words that were typed.
pub(crate) fn repeats_itself(command: &Finished, wanted: &str) -> bool {
    let has_text = wanted.chars().any(char::is_alphanumeric);
    command.failed() && has_text && glob(&wanted.to_lowercase(), &command.text().to_lowercase())
}

/// Whether a pattern that begins with `*` fits only the arguments of another program.
fn is_quoted(words: &[String], pattern: &str) -> bool {
    let (Some(rest), Some(program)) = (pattern.strip_prefix('*'), words.first()) else {
        return false;
    };
    let program = program.rsplit('/').next().unwrap_or(program);
    match rest.split_once(' ').map(|(first, _)| first).filter(|first| host::is_program(first)) {
        Some(meant) if meant == program => false,
        Some(meant) if CARRIERS.contains(&program) => {
            let mut inner = words.iter().flat_map(|word| word.split(' '));
            inner.find(|word| *word == meant || ECHOES.contains(word)).is_some_and(|it| it != meant)
        }
        Some(_) => true,
        None => ECHOES.contains(&program),
    }
}

/// The option that kept a command from doing its work.
fn idle_option(words: &[String]) -> Option<&'static str> {
    if docker::asks_help(words) {
        return Some("--help");
    }
    let is_given = |option: &&str| words.iter().any(|word| word == option);
    // The other options may belong to the command that a carrier runs.
    let is_carrier = words.first().is_some_and(|program| CARRIERS.contains(&program.as_str()));
    IDLE.into_iter().filter(|option| !is_carrier || *option == "--dry-run").find(is_given)
}
