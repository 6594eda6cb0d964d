//! What an author writes who guesses at the format, answered with the whole line to write instead.
//!
//! These looks read lines and need no sound lesson. So one round tells of all guesses, even of
//! those that the reader of lessons would come to only after the others are mended.

mod conditions;
pub(crate) mod faults;
mod machines;
mod questions;

use crate::draft::write;
use lesson::format::diagnostic::{Code, Diagnostic, Findings, Severity};
use lesson::{Lesson, Position};
use lesson_text::lines::{At, lines, runs};
use locale::say;

/// A line of the lesson's file.
#[derive(Clone, Copy)]
struct Row<'t> {
    number: u32,
    text: &'t str,
}

/// A fenced block.
struct Block<'t> {
    name: &'t str,
    /// The line of its opening fence.
    opening: u32,
    rows: Vec<Row<'t>>,
}

fn blocks(text: &str) -> Vec<Block<'_>> {
    let mut blocks = Vec::new();
    for run in runs(&lines(text)) {
        let Some(&(opening, At::Fence(name), _)) = run.first() else { continue };
        let inside = run.iter().filter(|(_, at, _)| *at == At::Block(name));
        let rows = inside.map(|&(number, _, text)| Row { number, text }).collect();
        blocks.push(Block { name, opening, rows });
    }
    blocks
}

/// The rows of the blocks that have one of these names.
fn rows<'t>(blocks: &[Block<'t>], names: &[&str]) -> Vec<Row<'t>> {
    let named = blocks.iter().filter(|block| names.contains(&block.name));
    named.flat_map(|block| &block.rows).copied().collect()
}

/// The findings of a review, which get better fixes, and those that are added to them.
struct Review {
    earlier: Vec<Diagnostic>,
    added: Findings,
}

impl Review {
    fn finding(&mut self, line: u32, codes: &[Code]) -> Option<&mut Diagnostic> {
        let mut all = self.earlier.iter_mut();
        all.find(|found| found.place.line == line && codes.contains(&found.code))
    }

    /// Gives the fix to the line's finding of this code, or else to a new error.
    fn tell(&mut self, line: u32, code: Code, message: String, help: String) {
        match self.finding(line, &[code]) {
            Some(found) => found.help = help,
            None => self.added.error(Position::of(line), code, message, help),
        }
    }
}

/// The fix that puts another line in the place of the finding's.
pub(crate) fn replace_by(text: &str) -> String {
    say!("advice.line.replace", text = text.trim())
}

/// The findings of a review with the lines that fix them. A sound lesson gets no error.
pub(super) fn answered(
    file: &str,
    text: &str,
    lesson: &Lesson,
    found: Vec<Diagnostic>,
) -> Vec<Diagnostic> {
    // A mistake in the outline is reported alone, because the blocks are not what they seem.
    if lesson.steps.is_empty() || found.iter().any(|found| found.code == "E010") {
        return found;
    }
    let has_errors = found.iter().any(|found| found.severity == Severity::Error);
    let blocks = blocks(text);
    let mut review = Review { earlier: found, added: Findings::new(file) };
    if has_errors {
        let machines = machines::look(text, lesson, &blocks, &mut review);
        conditions::look(&blocks, &machines, &mut review);
        faults::look(&blocks, &machines, &mut review);
        step_ids(&blocks, &mut review);
    }
    questions::look(lesson, &blocks, &mut review);
    let mut all = review.earlier;
    for new in review.added.finish() {
        let later = all.iter().position(|found| found.place > new.place);
        all.insert(later.unwrap_or(all.len()), new);
    }
    all
}

/// A step's id with accents, capitals or spaces.
fn step_ids(blocks: &[Block<'_>], review: &mut Review) {
    for row in rows(blocks, &["check"]) {
        let Some(found) = review.finding(row.number, &["E107"]) else { continue };
        let id = write::id(row.text.trim_start().trim_start_matches("step "));
        if !id.is_empty() {
            found.help = format!("{}; {}", found.help, replace_by(&format!("step {id}")));
        }
    }
}
