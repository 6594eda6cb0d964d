//! Output in the words of a screen reader. A short answer is said whole, and a long one by its size
//! and the lines that matter. All of it can be read in the log.

use super::news;
use crate::shared::joined;
use crate::terminal::table::{Focus, Table};
use locale::{Language, say};
use terminal::Line;

/// An answer with more lines or rows is a long one, and so is one with more bytes.
const MAX_LINES: usize = 8;
const MAX_BYTES: usize = 500;
/// A line of a long answer is cut after so many letters.
const LINE_LETTERS: usize = 240;
/// A table is said with the columns that a terminal of this width would begin with.
const TABLE_WIDTH: usize = 48;
/// The student has just typed the command, so its beginning is enough to name it.
const MAX_COMMAND_LETTERS: usize = 40;
const MAX_CHOICES: usize = 20;

pub(super) fn end(language: Language, command: &str, status: i32) -> String {
    let line = shortened(command.lines().next().unwrap_or_default());
    match status {
        0 => say!(language => "page.finished-ok", line),
        _ => say!(language => "page.finished-bad", line, status),
    }
}

fn shortened(line: &str) -> String {
    let Some((end, _)) = line.char_indices().nth(MAX_COMMAND_LETTERS) else { return line.into() };
    [&line[..line[..end].rfind(' ').unwrap_or(end)], "…"].concat()
}

pub(super) fn choices(language: Language, choices: &[String]) -> String {
    let names = choices[..choices.len().min(MAX_CHOICES)].join(", ");
    say!(language => "page.heard.choices", count = choices.len(), names)
}

/// What has come to a screen that is drawn again and again, or else what has left it.
pub(super) fn redrawn(language: Language, before: &[Line], now: &[Line]) -> String {
    let come = answer(language, &news::missing_from(before, now));
    let lines = answer(language, &news::missing_from(now, before));
    if come.is_empty() && !lines.is_empty() {
        say!(language => "page.heard.gone", lines)
    } else {
        come
    }
}

/// Lines of output, with the lab's notes behind them.
pub(super) fn answer(language: Language, lines: &[Line]) -> String {
    let tables = Table::all(lines);
    let mut parts = Vec::new();
    // A loop prints its table again and again, and the last one counts.
    let skipped = if tables.len() > 3 { tables.len() - 1 } else { 0 };
    if skipped > 0 {
        parts.push(say!(language => "page.long-answer", count = lines.len()));
    }
    for table in &tables[skipped..] {
        parts.extend(rows(language, table));
        parts.push(text(language, &table.lines[table.grid().len()..]));
    }
    for note in lines.iter().filter_map(|line| line.note.as_ref()) {
        let note = note.worded(&language.wording());
        if !parts.contains(&note) {
            parts.push(note);
        }
    }
    joined(parts)
}

/// Of a long table, the first row with an error matters, or else its first row.
fn rows(language: Language, table: &Table<'_>) -> Option<String> {
    let grid = table.grid();
    let (headings, rows) = grid.split_first()?;
    if rows.is_empty() {
        let has_more = table.lines.len() > 1;
        let headings = plain(&table.lines[0].text);
        return Some(if has_more { headings } else { say!(language => "page.heard.no-rows") });
    }
    let mut shown = table.fitting(TABLE_WIDTH, &Focus::default());
    // The ports are wide on a screen, but quickly said.
    let ports = table.place("PORTS").filter(|at| !shown.contains(at));
    shown.extend(ports.filter(|at| rows.iter().any(|row| !row[*at].trim().is_empty())));
    shown[1..].sort_unstable();
    let told = |cells: &&[&str]| {
        let filled = shown.iter().map(|at| plain(cells[*at])).filter(|cell| !cell.is_empty());
        filled.collect::<Vec<_>>().join(", ")
    };
    let size = say!(language => "page.heard.table", count = rows.len(), columns = told(headings));
    if rows.len() <= MAX_LINES {
        return Some(joined([size, joined(rows.iter().map(told))]));
    }
    let errors = table.place("ERROR");
    let failed = rows.iter().find(|row| errors.is_some_and(|at| !row[at].trim().is_empty()));
    let line = told(failed.unwrap_or(&rows[0]));
    Some(joined([size, say!(language => "page.heard.among", line)]))
}

/// Of a long text, the first error or else the first line matters, and so does the last line.
fn text(language: Language, lines: &[Line]) -> String {
    let filled = Vec::from_iter(lines.iter().filter(|line| !is_blank(&line.text)));
    if filled.len() <= MAX_LINES {
        let whole = joined(filled.iter().map(|line| plain(&line.text)));
        if whole.len() <= MAX_BYTES {
            return whole;
        }
    }
    let mut worded = filled.iter().filter(|line| line.text.contains(char::is_alphanumeric));
    let last = worded.next_back();
    let first = worded.clone().find(|line| line.stderr).or_else(|| worded.next());
    let cut = |line: &&Line| plain(&line.text).chars().take(LINE_LETTERS).collect();
    let line = joined(first.into_iter().chain(last).map(cut));
    let size = say!(language => "page.long-answer", count = filled.len());
    joined([size, say!(language => "page.heard.among", line)])
}

/// Docker prints a progress row such as "3/5:" before its task has a state.
fn is_blank(line: &str) -> bool {
    let slot = line.trim().strip_suffix(':').and_then(|slot| slot.split_once('/'));
    let is_slot = slot.is_some_and(|(slot, all)| news::is_number(slot) && news::is_number(all));
    is_slot || line.trim().is_empty()
}

fn plain(line: &str) -> String {
    news::words(line).collect::<Vec<_>>().join(" ")
}
