//! One typed line on a real machine, and the commands that ran in it.
//!
//! Each line has a connection of its own, because lessons pull plugs. The shell's variables, folder
//! and last status travel from line to line.

use super::hosts::Hosts;
use super::kinds;
use api::Timestamp;
use base64::Engine;
use lesson::checks::condition::{Condition, Value};
use lesson::checks::subject::Subject;
use std::collections::BTreeSet;
use terminal::Finished;
use terminal::sh::quote;

/// Stands between a line's output and the notes about it.
pub(super) const NOTES: &str = "\u{1e}notes";

/// Prints status and state, then one line for each command; all fields are in base64.
const REPORT: &str = r#"put() { for f; do base64 <"$f" | tr -d '\n'; printf ,; done; echo; }
put "$_e/exit" "$_e/state"
while read -r c; do put "$c/words" "$c/exit" "$c/out" "$c/err"; done <"$_e/order"
rm -r "$_e""#;

/// Words of the shell that would lose their effect in the pipe that notes a command.
const OWN: &str = "cd export unset set source read exit return local declare eval trap alias wait \
                   command builtin mktemp compgen for while until if case time";

/// The programs whose runs are noted: the usual ones, and those that the conditions name.
pub(super) fn programs<'a>(conditions: impl Iterator<Item = &'a Condition>) -> BTreeSet<String> {
    let named = conditions.filter_map(pattern).filter_map(|glob| glob.split([' ', '*']).next());
    let plain = |word: &&str| {
        word.starts_with(|c: char| c.is_ascii_alphabetic())
            && word.chars().all(|c| c.is_ascii_alphanumeric() || c == '-')
            && !OWN.split(' ').any(|own| own == *word)
    };
    let usual = ["docker", "curl", "wget", "systemctl", "iptables"];
    named.filter(plain).chain(usual).map(str::to_owned).collect()
}

/// The glob of a condition about commands.
pub(super) fn pattern(condition: &Condition) -> Option<&str> {
    let Subject::Command(glob) = condition.subject() else { return None };
    let (Value::Text(text) | Value::Word(text)) = glob else { return None };
    Some(text)
}

/// The script that types a line behind the state that the last one left.
pub(super) fn script(line: &str, state: &str, programs: &BTreeSet<String>, seconds: u64) -> String {
    let noted: Vec<String> =
        programs.iter().map(|name| format!("{name}() {{ _e_note {name} \"$@\"; }}")).collect();
    let shell = [include_str!("typing.sh"), &noted.join("\n"), state].join("\n");
    format!(
        "_e=$(mktemp -d) || exit\nexport _e\n: >\"$_e/order\"\n\
         timeout -s INT -k 3 {seconds} bash -c {} 2>&1\n\
         echo $? >\"$_e/exit\"\necho '{NOTES}'\n{REPORT}",
        quote(&format!("{shell}\neval -- {}", quote(line)))
    )
}

pub(super) fn words(line: &str) -> Vec<String> {
    line.split_whitespace().map(str::to_owned).collect()
}

/// A whole line as one command that has just begun.
pub(super) fn begun(machine: &str, line: &str, now: Timestamp) -> Finished {
    Finished {
        number: 0,
        notes: Vec::new(),
        machine: machine.to_owned(),
        terminal: machine.to_owned(),
        line: line.to_owned(),
        words: words(line),
        canonical: None,
        exit: 0,
        stdout: String::new(),
        stderr: String::new(),
        screen: String::new(),
        kinds: Vec::new(),
        typed: now,
        started: now,
        ended: now,
        changes_state: false,
        changed_files: false,
        from_map: false,
    }
}

/// Reads the notes about a line: its status goes into `whole`. The next state, and its commands.
pub(super) fn read(
    notes: &[String],
    whole: &mut Finished,
    hosts: &Hosts,
) -> (String, Vec<Finished>) {
    let mut notes = notes.iter();
    let [exit, state] = fields(notes.next().map_or("", String::as_str));
    whole.exit = status(&exit);
    if whole.failed() {
        whole.stderr.clone_from(&whole.screen);
    }
    whole.kinds = kinds::of(&whole.words, &whole.screen);
    let mut commands: Vec<Finished> = notes.map(|note| command(note, whole, hosts)).collect();
    if commands.is_empty() {
        commands.push(whole.clone());
    }
    (format!("{state}\n(exit {})", whole.exit), commands)
}

fn fields<const N: usize>(note: &str) -> [String; N] {
    let mut fields = note.split(',');
    std::array::from_fn(|_| {
        let bytes = base64::prelude::BASE64_STANDARD.decode(fields.next().unwrap_or_default());
        String::from_utf8_lossy(&bytes.unwrap_or_default()).into_owned()
    })
}

fn status(text: &str) -> i32 {
    text.trim().parse().unwrap_or(1)
}

fn command(note: &str, whole: &Finished, hosts: &Hosts) -> Finished {
    let [words, exit, stdout, stderr] = fields(note).map(|text| hosts.inward(&text));
    let words: Vec<String> = words.split_terminator('\0').map(str::to_owned).collect();
    let machine = |host: &str| match host {
        "localhost" | "127.0.0.1" => Some(whole.machine.clone()),
        _ => hosts.0.iter().find(|known| known.ip == host).map(|known| known.name.clone()),
    };
    let is_docker = words.first().is_some_and(|word| word == "docker");
    let canonical = docker::canonical(&words).filter(|_| is_docker).map(|line| line.to_string());
    let screen = format!("{stdout}{stderr}").trim_end().to_owned();
    Finished {
        canonical: canonical.or_else(|| terminal::finished::curl_canonical(&words, machine)),
        changes_state: is_docker && docker::changes_state(&words),
        exit: status(&exit),
        kinds: kinds::of(&words, &screen),
        screen,
        words,
        stdout,
        stderr,
        ..whole.clone()
    }
}
