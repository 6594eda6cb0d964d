//! Homework: a lesson whose students' edition has the hints and the feedback, but no solutions.
//!
//! The setting is a value of `exam`, because an older release refuses an unknown value.
//! It would only warn of an unknown key, and then show the solutions.

use crate::format::attached;
use crate::format::exam::Hidden;
use crate::format::lesson::Summary;
use crate::format::saved::as_meant;
use passage::lines::{At, lines, runs};

/// The value of `exam` in the teacher's text.
pub(super) const FULL: &str = "homework";
/// The value of `exam` in the students' edition.
pub(super) const STUDENT: &str = "homework-student";

/// Whether a text is the teacher's text of a homework.
#[must_use]
pub fn is_full(text: &str) -> bool {
    has_setting(text, FULL)
}

/// Whether a text is the students' edition of a homework.
#[must_use]
pub fn is_for_students(text: &str) -> bool {
    has_setting(text, STUDENT)
}

fn has_setting(text: &str, wanted: &str) -> bool {
    super::header::exam_value(text) == wanted
}

/// A `<details>` element that has not been closed yet.
struct Details {
    /// Where it begins in the students' edition.
    start: usize,
    has_solution: bool,
}

/// The text without its solutions, its wrong attempts and its comments.
pub(super) fn for_students(text: &str) -> String {
    let (text, trailer) = attached::split(text);
    let text = as_meant(text);
    let (mut out, mut comments) = (String::new(), Hidden::only_comments());
    let mut open: Vec<Details> = Vec::new();
    for run in runs(&lines(&text)) {
        if let Some((_, At::Fence(info), _)) = run.first()
            && (comments.is_open() || ["solution", "wrong"].contains(info))
        {
            open.iter_mut().for_each(|details| details.has_solution |= *info == "solution");
            continue;
        }
        for (_, at, line) in run {
            match at {
                At::Front if line.trim().to_ascii_lowercase().starts_with("exam") => {
                    out.extend(["exam: ", STUDENT]);
                }
                At::Text => push_prose(&mut out, &mut open, &comments.shown(line)),
                At::Front | At::Fence(_) | At::Block(_) => out.push_str(line),
            }
            out.push('\n');
        }
    }
    attached::joined(&out, &trailer)
}

/// Adds a line outside all blocks. A `<details>` that ends here is dropped if it is a solution.
fn push_prose(out: &mut String, open: &mut Vec<Details>, line: &str) {
    for piece in line.split_inclusive("</details>") {
        let starts = piece.match_indices("<details").map(|(at, _)| out.len() + at);
        open.extend(starts.map(|start| Details { start, has_solution: false }));
        out.push_str(piece);
        let Some(details) = open.pop_if(|_| piece.ends_with("</details>")) else { continue };
        let head = out[details.start..].split_once("</summary>").unwrap_or_default().0;
        let summary = Summary::of(head.split_once("<summary").unwrap_or_default().1);
        if summary.names_solution || details.has_solution && !summary.names_hint {
            out.truncate(details.start);
        }
    }
}
