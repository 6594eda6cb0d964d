//! Rewrites questions that mark their right choices with `[x]` in the long form: an id, a value for
//! each choice, and an `answer` line in the check. The edition then hides that line like any other.

use crate::format::ask::{Ask, is_multiple};
use crate::format::lesson::{Lesson, Step};
use lesson_text::choices::{self, Mark};
use lesson_text::lines::{At, Placed, lines, runs};

/// A lesson's text with the ids and the check lines that the reader infers.
pub(super) fn with_inferred_lines(text: &str) -> String {
    let placed = lines(text);
    if choices::of_file(&placed).values().all(|choice| choice.mark != Mark::Right) {
        return text.to_owned();
    }
    let (lesson, _) = Lesson::read("", text);
    let mut out = String::new();
    for run in runs(&placed) {
        let (above, below) = additions(run, &lesson);
        let (last, rest) = run.split_last().map_or(("", run), |(last, rest)| (last.2, rest));
        out.extend(rest.iter().flat_map(|(_, _, line)| [*line, "\n"]));
        out.extend([&above, last, "\n", &below]);
    }
    out
}

/// The lines to add above and below the closing fence of a block.
fn additions(run: &[Placed<'_>], lesson: &Lesson) -> (String, String) {
    let mut added = (String::new(), String::new());
    let Some(&(opening, at, _)) = run.first() else { return added };
    if at == At::Fence("check") {
        let step = lesson.steps.iter().rfind(|step| step.place.line <= opening);
        added.0 = step.map(answer_lines).unwrap_or_default();
    }
    let begins_here = |ask: &&Ask| ask.place.line == opening;
    for step in lesson.steps.iter().filter(|_| at == At::Fence("ask")) {
        // The place of a question with an id of its own is that id's line.
        if let Some(ask) = step.asks.iter().find(begins_here) {
            added.0 = format!("id {}\n", ask.id);
        }
        if run.iter().any(|(number, ..)| *number == step.check.place.line) {
            added.1 = format!("\n```check\nstep {}\n{}```\n", step.check.id, answer_lines(step));
        }
    }
    added
}

/// The check lines of a step that stand for its marks.
fn answer_lines(step: &Step) -> String {
    let is_inferred = |line: u32| step.asks.iter().any(|ask| ask.place.line == line);
    let inferred = step.check.lines.iter().filter(|line| is_inferred(line.place.line));
    inferred.flat_map(|line| [&line.source, "\n"]).collect()
}

/// An `ask` block whose choices have values, and no `[x]`.
pub(super) fn without_marks(block: &str) -> String {
    let choices = choices::of_block((0..).zip(block.lines()));
    if choices.values().all(|choice| choice.mark != Mark::Right) {
        return block.to_owned();
    }
    let tick = if is_multiple(choices.values()) { "[ ] " } else { "" };
    let mut lines = Vec::from_iter(block.lines().map(str::to_owned));
    for (position, (number, choice)) in choices.iter().enumerate() {
        lines[*number as usize] = format!("- {tick}{}: {}", choice.value_at(position), choice.text);
    }
    lines.join("\n") + "\n"
}
