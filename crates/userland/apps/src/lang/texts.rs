//! Prints the texts of `texts.txt`, which has the format of [`os::texts`].
//!
//! A line that begins with `!` goes to standard error.

use super::Started;
use crate::program::Cx;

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
    refuse(cx, api::not_modelled(line))
}

/// Fails with a note of the lab.
pub(super) fn refuse(cx: &mut Cx<'_>, note: api::Note) -> Started {
    cx.complain(note);
    exit(cx, 1)
}

/// The note about a step of a build that the lab leaves out.
pub(super) fn skipped(step: impl Into<api::Words>) -> api::Note {
    api::not_modelled_but(step, api::note!("note.lang.skipped"))
}

/// The note about a line of a program that the lab cannot read.
pub(super) fn not_run(place: &str) -> api::Note {
    api::not_modelled_but(place, api::note!("note.lang.simple"))
}

/// Ends well, with the note of [`skipped`].
pub(super) fn pass_over(cx: &mut Cx<'_>, step: impl Into<api::Words>) -> Started {
    cx.complain(skipped(step));
    exit(cx, 0)
}

/// Fails as a package manager does that finds no such library. With `sign` and a version behind its
/// name, the lab would take it.
pub(super) fn lacks_library(
    cx: &mut Cx<'_>,
    text: Text,
    name: &str,
    sign: Option<&str>,
) -> Started {
    let status = say_as(cx, "", text);
    let instead = match sign {
        Some(sign) => api::note!("note.lang.versioned", sign),
        None => api::note!("note.lang.common"),
    };
    cx.complain(api::not_modelled_but(name, instead));
    exit(cx, status)
}

/// The note about a library that is installed by its name alone.
pub(super) fn unknown_library(name: &str) -> api::Note {
    api::not_modelled_but(name, api::note!("note.lang.recorded"))
}
