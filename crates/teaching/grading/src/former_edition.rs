//! The student editions that releases up to 1.3 made. Submitted work carries or names these texts,
//! so grading must recognise them to the byte. Nothing is handed out this way.

use lesson::Mode;
use lesson::checks::condition::Kind;
use lesson::format::attached;
use lesson::format::hidden::Hidden;
use lesson::format::saved::as_meant;
use lesson::format::summary::Summary;
use lesson::format::token::spans;
use lesson_text::lines::{At, is_outcome, lines, runs, split_message, strip_comment};

pub(crate) fn of(text: &str, mode: Mode) -> String {
    match mode {
        Mode::Practice => text.to_owned(),
        Mode::Homework => homework(text),
        Mode::Exam => exam(text),
    }
}

/// An exam without solutions, wrong ways, hints, feedback, messages, comments and right answers.
fn exam(text: &str) -> String {
    let (text, trailer) = attached::split(text);
    let text = as_meant(text);
    let mut out = String::new();
    let mut hidden = Hidden::default();
    for run in runs(&lines(&text)) {
        if let Some((_, At::Fence(info), _)) = run.first()
            && (hidden.is_open() || ["solution", "wrong", "hint", "feedback"].contains(info))
        {
            continue;
        }
        for (_, at, line) in run {
            let bare = line.trim_start();
            let kept = match at {
                At::Front if bare.starts_with('#') => None,
                At::Front if line.to_ascii_lowercase().starts_with("exam:") => {
                    Some("exam: student".to_owned())
                }
                At::Front => line.split("  # ").next().map(str::to_owned),
                At::Text => Some(hidden.shown(line)).filter(|rest| {
                    !rest.trim().is_empty() || bare.is_empty() && !out.ends_with("\n\n")
                }),
                At::Block("check") => check_line(bare),
                At::Block("ask") if is_outcome(line) => None,
                At::Block("setup" | "console") if line.starts_with("# ") => None,
                At::Fence(_) | At::Block(_) => Some((*line).to_owned()),
            };
            out.extend(kept.map(|line| line + "\n"));
        }
    }
    // A hint's figure or term would tell what the hint said.
    attached::joined(&out, &trailer)
}

/// What students get of a line of a `check` block. A line about an answer takes any answer.
fn check_line(line: &str) -> Option<String> {
    let source = strip_comment(split_message(line).0).trim_end();
    if source.is_empty() || source.starts_with("done ") {
        return None;
    }
    let words = Vec::from_iter(spans(source).into_iter().map(|span| &source[span]));
    let is_kind = |word: &&str| Kind::ALL.iter().any(|it| it.0 == *word);
    let asked = words.windows(3).enumerate().find_map(|(k, three)| {
        let ["answer", id, "==" | "!=" | "<" | "<=" | ">" | ">=" | "~"] = three else {
            return None;
        };
        let is_name = k.checked_sub(1).and_then(|k| words.get(k)).is_some_and(is_kind);
        (!is_name && !id.starts_with(['{', '"'])).then_some(id)
    });
    let Some(id) = asked else { return Some(source.to_owned()) };
    let then = if source.starts_with("then ") { "then " } else { "" };
    let label = source.rfind(" as \"").and_then(|at| source.get(at..)).unwrap_or("");
    Some(format!("{then}answer {id} ~ \"*\"{label}"))
}

/// A `<details>` element that has not been closed yet.
struct Details {
    /// Where it begins in the students' edition.
    start: usize,
    has_solution: bool,
}

/// The text without its solutions, its wrong attempts and its comments.
fn homework(text: &str) -> String {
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
                    out.push_str("exam: homework-student");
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
