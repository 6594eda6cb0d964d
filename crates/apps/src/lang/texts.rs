//! Prints the texts of `texts.txt`, which has the format of [`os::texts`].
//!
//! A line that begins with `!` goes to standard error. So does `?WHAT` or `?WHAT | INSTEAD`, which
//! says what the lab lacks.

use super::Started;
use crate::program::Cx;
use os::printed;
use os::texts::{Text, Texts};

pub(super) const TEXTS: Texts = Texts(&[include_str!("texts.txt")]);

/// A text as the contents of a file or a page, in the variant of a program if it has one.
pub(super) fn contents(program: &str, text: Text) -> Option<String> {
    Some(text.fill(TEXTS.variant(text.key, &[program])?.lines, &|_| None))
}

/// Prints a text in the variant of a program, and gives the status that belongs to it.
pub(super) fn say_as(cx: &mut Cx<'_>, program: &str, text: Text) -> i32 {
    let Some(section) = TEXTS.variant(text.key, &[program]) else {
        cx.err(format!("{program}: {}\n", text.key));
        return 1;
    };
    let fill = |line| text.fill(line, &|_| None);
    for line in section.lines.split_inclusive('\n') {
        match line.split_at_checked(1) {
            Some(("!", line)) => cx.err(fill(line)),
            Some(("?", line)) => {
                let note = match line.trim_end().split_once(" | ") {
                    Some((what, instead)) => api::not_modelled_but(&fill(what), instead),
                    None => api::not_modelled(&fill(line.trim_end())),
                };
                cx.err(note + "\n");
            }
            _ => cx.out(fill(line)),
        }
    }
    section.status
}

pub(super) fn say(cx: &mut Cx<'_>, text: Text) {
    say_as(cx, "", text);
}

/// Prints a text in the variant of a program, and ends with its status.
pub(super) fn end_as(cx: &mut Cx<'_>, program: &str, text: Text) -> Started {
    let status = say_as(cx, program, text);
    exit(cx, status)
}

pub(super) fn end(cx: &mut Cx<'_>, text: Text) -> Started {
    end_as(cx, "", text)
}

/// Ends without a word.
pub(super) fn exit(cx: &mut Cx<'_>, status: i32) -> Started {
    cx.exit(status);
    None
}

/// Ends with the word that the lab does not have this use of the program.
pub(super) fn not_modelled(cx: &mut Cx<'_>) -> Started {
    let line = cx.argv.iter().take(3).map(String::as_str).collect::<Vec<_>>().join(" ");
    end(cx, printed!("not-modelled", line))
}
