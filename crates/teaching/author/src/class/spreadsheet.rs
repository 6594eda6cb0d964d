//! A counted class as files for a spreadsheet, and for a school's platform.

use super::report::{Report, Sheet, group};
use crate::Graded;
use locale::{Tongue, text};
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
        if Tongue::reader() == Tongue::English { Self::Point } else { Self::Comma }
    }

    fn mark(self, tenths: usize) -> String {
        format!("{}{}{}", tenths / 10, if self == Self::Comma { ',' } else { '.' }, tenths % 10)
    }
}

impl Report {
    /// A row a work. Excel knows UTF-8 only by its mark, and would take `3/7` for a date.
    #[must_use]
    pub fn csv(&self, decimal: Decimal) -> String {
        let separator = if decimal == Decimal::Comma { ";" } else { "," };
        let head = text!("class.csv-head").read().replace(';', separator);
        let mut out = format!("\u{feff}{head}\r\n");
        for row in &self.rows {
            let graded = row.graded.as_ref().ok();
            let number = |of: fn(&Graded) -> String| graded.map(of).unwrap_or_default();
            let total = self.totals.iter().find(|total| total.person == row.person);
            let cells = [
                cell(&row.name),
                cell(&row.title),
                number(|g| g.passed().to_string()),
                number(|g| g.steps.len().to_string()),
                number(|g| g.hints().to_string()),
                number(|g| g.commands.to_string()),
                number(|g| g.seconds.to_string()),
                cell(&[&row.remarks[..], &row.notes].concat().join("; ")),
                cell(&row.file),
                cell(&row.tenths().map(|it| decimal.mark(it)).unwrap_or_default()),
                cell(row.stuck_at().and_then(|at| row.headings.get(at)).map_or("", String::as_str)),
                total.map(|total| total.passed.to_string()).unwrap_or_default(),
                total.map(|total| total.steps.to_string()).unwrap_or_default(),
                cell(&row.key),
                number(|g| g.solutions().to_string()),
                number(|g| g.wrong().to_string()),
                number(|g| g.dates.map(|(begun, _)| begun.day_and_time()).unwrap_or_default()),
                number(|g| g.dates.map(|(_, last)| last.day_and_time()).unwrap_or_default()),
            ];
            out.push_str(&cells.join(separator));
            out.push_str("\r\n");
        }
        out
    }

    /// A row a learner and a column a lesson, as Moodle imports grades: commas, UTF-8 without a
    /// mark, and a decimal point. A lesson that was not begun has no grade. Learners without a key
    /// come last, for the teacher to fill in, and so do those of whom nothing could be counted.
    #[must_use]
    pub fn moodle(&self) -> String {
        let mut people = group(&self.rows, |one, other| one.person == other.person);
        for row in self.rows.iter().filter(|row| row.graded.is_err()) {
            let is_theirs =
                |it: &Sheet<'_>| it.first.person == row.person || it.first.name == row.name;
            if !people.iter().any(is_theirs) {
                people.push(Sheet { first: row, rows: Vec::new() });
            }
        }
        people.sort_by_key(|own| (own.first.key.is_empty(), own.first.name.to_lowercase()));
        let mut keys = people.iter().map(|own| &own.first.key).filter(|key| !key.is_empty());
        let by_mail = keys.any(|key| key.contains('@'));
        // Moodle's own names for these fields, which it shows when the columns are matched.
        let key = if by_mail { "Email address" } else { "ID number" };
        let title =
            |id: &String| self.rows.iter().find(|row| row.id == *id).map_or("", |row| &row.title);
        let head = [key, text!("class.moodle-name").read()].into_iter();
        let mut lines = vec![head.chain(self.lessons.iter().map(title)).map(cell).collect()];
        for Sheet { first, rows } in people {
            let mark = |id: &String| {
                let best = rows.iter().filter(|row| row.id == *id).filter_map(|row| row.tenths());
                best.max().map(|it| Decimal::Point.mark(it)).unwrap_or_default()
            };
            let who = [cell(&first.key), cell(&first.name)].into_iter();
            lines.push(who.chain(self.lessons.iter().map(mark)).collect::<Vec<_>>());
        }
        lines.iter().map(|cells| cells.join(",") + "\r\n").collect()
    }
}

/// A spreadsheet must not take a learner's name for a formula. LibreOffice parts at commas too.
fn cell(text: &str) -> String {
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
}
