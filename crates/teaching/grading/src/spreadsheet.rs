//! A counted class as a file for a spreadsheet.

use super::{Report, Row};
use crate::Graded;
use locale::{Language, text};
use serde::{Deserialize, Serialize};

/// The decimal sign of a sheet. It also decides the separator, because Excel parts cells at `;`
/// where the comma is the decimal sign.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Decimal {
    /// `7,5`, as in Brazil and Spain.
    Comma,
    /// `7.5`, as in Mexico and in English.
    Point,
}

impl Decimal {
    /// The usual one of the reader's language.
    #[must_use]
    pub fn usual() -> Self {
        if Language::reader() == Language::English { Self::Point } else { Self::Comma }
    }

    pub(crate) fn mark(self, tenths: usize) -> String {
        format!("{}{}{}", tenths / 10, if self == Self::Comma { ',' } else { '.' }, tenths % 10)
    }
}

impl Report {
    /// A row for each student and lesson, and one for each file without a grade. Excel knows UTF-8
    /// only by its mark, and would take `3/7` for a date.
    #[must_use]
    pub fn csv(&self, decimal: Decimal) -> String {
        let separator = if decimal == Decimal::Comma { ";" } else { "," };
        let head = text!("class.csv-head").read().replace(';', separator);
        let mut out = format!("\u{feff}{head}\r\n");
        for Line { row, title, remarks, total } in self.lines() {
            let graded = row.graded.as_ref().ok();
            let number = |of: fn(&Graded) -> String| graded.map(of).unwrap_or_default();
            let withheld =
                row.graded.as_ref().err().filter(|_| row.is_withheld).map(String::as_str);
            let notes = row.notes.iter().map(String::as_str);
            let said = Vec::from_iter(withheld.into_iter().chain(remarks).chain(notes));
            let cells = [
                cell(&row.name),
                cell(title),
                number(|g| g.passed().to_string()),
                number(|g| g.steps.len().to_string()),
                number(|g| g.hints().to_string()),
                number(|g| g.commands.to_string()),
                number(|g| g.seconds.to_string()),
                cell(&said.join("; ")),
                cell(&row.file),
                cell(&row.tenths().map(|it| decimal.mark(it)).unwrap_or_default()),
                cell(row.stuck_at().and_then(|at| row.headings.get(at)).map_or("", String::as_str)),
                total.map(|(passed, _)| passed.to_string()).unwrap_or_default(),
                total.map(|(_, steps)| steps.to_string()).unwrap_or_default(),
                id_cell(&row.key),
                number(|g| g.solutions().to_string()),
                number(|g| g.wrong().to_string()),
                number(|g| g.dates.map(|(begun, _)| begun.day_and_time()).unwrap_or_default()),
                number(|g| g.dates.map(|(_, last)| last.day_and_time()).unwrap_or_default()),
                cell(row.decision.as_ref().map_or("", |decision| &decision.sentence)),
            ];
            out.push_str(&cells.join(separator));
            out.push_str("\r\n");
        }
        out
    }

    /// The gradebook as a list: each student's lessons, and then what has no grade.
    #[must_use]
    pub fn lines(&self) -> Vec<Line<'_>> {
        let mut lines = Vec::new();
        for student in &self.students {
            let before = lines.len();
            for (lesson, cell) in self.lessons.iter().zip(&student.cells) {
                let Some(row) = self.shown(cell) else { continue };
                let remarks = cell.remarks.iter().map(String::as_str).collect();
                lines.push(Line { row, title: &lesson.title, remarks, total: student.total });
            }
            let ungraded = student.ungraded.iter().map(|place| &self.rows[*place]);
            lines.extend(ungraded.clone().filter(|row| !row.is_free_lab()).map(Line::of));
            // A free lab has no grade, but it may be all that shows that a student is there.
            if lines.len() == before {
                lines.extend(ungraded.take(1).map(Line::of));
            }
        }
        lines.extend(self.strays().map(Line::of));
        lines
    }

    /// The files that hold no work, and that are no student's.
    pub fn strays(&self) -> impl Iterator<Item = &Row> {
        self.rows.iter().filter(|row| row.person.is_none())
    }
}

/// One student's grade in one lesson, or a file without a grade.
#[derive(Debug)]
pub struct Line<'r> {
    /// The attempt that counts.
    pub row: &'r Row,
    /// The lesson's column.
    pub title: &'r str,
    /// Those of all attempts.
    pub remarks: Vec<&'r str>,
    total: Option<(usize, usize)>,
}

impl<'r> Line<'r> {
    /// The line of one attempt or file.
    #[must_use]
    pub fn of(row: &'r Row) -> Self {
        Self {
            row,
            title: &row.title,
            remarks: row.remarks.iter().map(String::as_str).collect(),
            total: None,
        }
    }
}

/// Excel drops the zeros of `0012345`, rounds a long number, and reads `2026-01` as a date. It
/// keeps them only in a formula that gives a text, which is safe for these few signs.
fn id_cell(id: &str) -> String {
    const LONGEST_NUMBER: usize = 11;
    let is_numeric = id.starts_with(|sign: char| sign.is_ascii_digit())
        && id.chars().all(|sign| sign.is_ascii_digit() || "-./eE".contains(sign));
    let is_plain = !id.starts_with('0') && id.len() <= LONGEST_NUMBER && id.parse::<u64>().is_ok();
    if is_numeric && !is_plain { format!("\"=\"\"{id}\"\"\"") } else { cell(id) }
}

/// A spreadsheet must not take a learner's name for a formula. LibreOffice parts at commas too.
pub(crate) fn cell(text: &str) -> String {
    let formula = text.starts_with(['=', '+', '-', '@', '\t', '\r']);
    let text = [if formula { "'" } else { "" }, text].concat();
    if text.contains(['"', ';', ',', '\n', '\r']) {
        return ["\"", &text.replace('"', "\"\""), "\""].concat();
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn cells_are_only_text() {
        assert_eq!(cell("Ana"), "Ana");
        assert_eq!(cell("Sá, \"Bia\""), "\"Sá, \"\"Bia\"\"\"");
        assert_eq!(cell("a;b"), "\"a;b\"");
        assert_eq!(cell("=1+1"), "'=1+1");
    }

    #[test]
    fn an_id_that_excel_would_change_is_a_text() {
        for id in ["0012345", "202600012345", "2026-01", "12e3"] {
            assert_eq!(id_cell(id), format!("\"=\"\"{id}\"\"\""));
        }
        assert_eq!(["2026", "a@b.br", "1\")+A1"].map(id_cell), ["2026", "a@b.br", "\"1\"\")+A1\""]);
    }
}
