//! What students get of `setup` and `console` blocks: commands and faults, without comments or
//! answers.

use crate::format::diagnostic::Findings;
use crate::format::grammar::Lines;
use crate::format::transcript::{command, transcript};
use crate::script::transcript::{Action, Entry};
use terminal::sh::parse::without_comments;

/// Only validation reads the expected output of a setup, which may show what is broken.
pub(super) fn setup(text: &str) -> String {
    rewritten(text, |_| &[])
}

pub(super) fn console(text: &str) -> String {
    rewritten(text, |entry| &entry.expected)
}

fn rewritten(text: &str, output: fn(&Entry) -> &[String]) -> String {
    let lines = Lines { first_line: 1, column: 0, text };
    let mut entries = transcript(&lines, &mut Findings::new("")).entries.into_iter().peekable();
    let mut out = String::new();
    for (number, line) in lines.iter() {
        // A fault with a draw, such as `@wait {n}s`, becomes an entry only once it is filled in.
        if line.starts_with('@') {
            out.extend([line, "\n"]);
        }
        let Some(entry) = entries.next_if(|entry| entry.place.line == number) else { continue };
        if let Action::Command { machine, text } = &entry.action {
            out += &(command(machine, &without_comments(text)) + "\n");
            out.extend(output(&entry).iter().flat_map(|line| [line, "\n"]));
        }
    }
    out
}
