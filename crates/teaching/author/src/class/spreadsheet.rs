//! A counted class as a file for a spreadsheet.

use super::report::Report;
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

    pub(super) fn mark(self, tenths: usize) -> String {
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
}

/// A spreadsheet must not take a learner's name for a formula. LibreOffice parts at commas too.
pub(super) fn cell(text: &str) -> String {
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
