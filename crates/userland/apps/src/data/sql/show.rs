//! Results as psql and mysql lay them out.

use super::Sql;
use super::table::{Row, escaped};
use crate::data::run::or;
use os::printed;

/// What a statement has led to.
pub(super) enum Done {
    Rows(Rows),
    /// Postgres's words for it, and the number of rows that mysql reports.
    Tag(String, usize),
    /// The rows of `RETURNING`, and the tag.
    Returned(Rows, String),
    Lines(String),
}

#[derive(Default)]
pub(super) struct Rows {
    pub(super) title: String,
    /// A column's name, and whether it is aligned as numbers are.
    pub(super) heads: Vec<(String, bool)>,
    pub(super) rows: Vec<Row>,
    /// Lines in place of psql's count of rows.
    pub(super) footer: Option<String>,
}

/// A wider value sticks out of its column, so that it does not widen every row.
const WIDTH_LIMIT: usize = 200;

fn width(text: &str) -> usize {
    text.split('\n').map(|line| line.chars().count()).max().unwrap_or(0).min(WIDTH_LIMIT)
}

/// A text in so many columns, with none, half or all (`halves`) of the spare ones before it.
fn padded(text: &str, columns: usize, halves: usize) -> String {
    let spare = columns.saturating_sub(width(text));
    let before = spare * halves / 2;
    [&" ".repeat(before), text, &" ".repeat(spare - before)].concat()
}

fn counted(count: usize) -> String {
    format!("{count} row{}", if count == 1 { "" } else { "s" })
}

impl Rows {
    /// Columns of texts, whose names are joined by commas.
    pub(super) fn new(title: &str, heads: &str, rows: Vec<Row>) -> Self {
        let heads = heads.split(',').map(|name| (name.to_owned(), false)).collect();
        Self { title: title.to_owned(), heads, rows, footer: None }
    }

    /// All cells as texts. The first row has the names.
    fn texts<'t>(&'t self, null: &'t str) -> Vec<Vec<&'t str>> {
        let names = self.heads.iter().map(|(name, _)| name.as_str()).collect();
        let row = |row: &'t Row| row.iter().map(|cell| cell.as_deref().unwrap_or(null)).collect();
        [names].into_iter().chain(self.rows.iter().map(row)).collect()
    }

    fn halves(&self, column: usize) -> usize {
        if self.heads[column].1 { 2 } else { 0 }
    }
}

fn widths(texts: &[Vec<&str>], columns: usize) -> Vec<usize> {
    (0..columns).map(|at| texts.iter().map(|row| width(row[at])).max().unwrap_or(0)).collect()
}

fn rule(widths: &[usize]) -> String {
    widths.iter().map(|width| "-".repeat(width + 2)).collect::<Vec<_>>().join("+")
}

impl Sql<'_, '_, '_> {
    pub(super) fn show(&self, done: Done, is_vertical: bool) -> String {
        let is_talking = self.has("interactive") && !self.has("silent");
        let line = |text: String| if text.is_empty() { text } else { text + "\n" };
        match done {
            Done::Lines(text) => line(text),
            Done::Rows(rows) | Done::Returned(rows, _) if !self.has("client") => {
                rows.texts("").iter().skip(1).map(|row| row.join("\t") + "\n").collect()
            }
            Done::Rows(rows) if self.is_mysql => {
                let count = rows.rows.len();
                let table =
                    if count == 0 { String::new() } else { self.as_mysql(&rows, is_vertical) };
                let summary =
                    if count == 0 { "Empty set".to_owned() } else { counted(count) + " in set" };
                if is_talking {
                    table + &self.run.text(printed!("took", summary)) + "\n\n"
                } else {
                    table
                }
            }
            Done::Rows(rows) => self.as_psql(&rows),
            Done::Returned(rows, tag) => self.as_psql(&rows) + &self.show(Done::Tag(tag, 0), false),
            Done::Tag(tag, count) if self.is_mysql && is_talking => {
                let details = match tag.get(..6) {
                    Some("UPDATE") => self.run.text(printed!("matched", count)),
                    Some("INSERT") if count > 1 => self.run.text(printed!("records", count)),
                    _ => String::new(),
                };
                let summary = self
                    .run
                    .text(printed!("took", format!("Query OK, {} affected", counted(count))));
                summary + "\n" + &line(details) + "\n"
            }
            Done::Tag(..) if self.is_mysql || self.has("quiet") => String::new(),
            Done::Tag(tag, _) => line(tag),
        }
    }

    fn as_mysql(&self, rows: &Rows, is_vertical: bool) -> String {
        let (all, mut out) = (rows.texts("NULL"), String::new());
        let is_headless =
            self.has("skip-column-names") || self.has("silent") && !self.has("terminal");
        let texts = &all[usize::from(is_headless)..];
        if is_vertical || self.has("vertical") {
            let (stars, widest) =
                ("*".repeat(27), all[0].iter().map(|it| width(it)).max().unwrap_or(0));
            for (index, row) in all.iter().enumerate().skip(1) {
                out += &format!("{stars} {index}. row {stars}\n");
                for (name, text) in all[0].iter().zip(row) {
                    out.extend([&padded(name, widest, 2), ": ", text, "\n"]);
                }
            }
        } else if self.has("table")
            || self.has("terminal") && !self.has("batch") && !self.has("silent")
        {
            let widths = widths(texts, rows.heads.len());
            let rule = ["+", &rule(&widths), "+\n"].concat();
            for (index, row) in texts.iter().enumerate() {
                let is_head = index == 0 && !is_headless;
                out += if index == 0 { &rule } else { "" };
                for (at, text) in row.iter().enumerate() {
                    out.extend([
                        "| ",
                        &padded(text, widths[at], if is_head { 0 } else { rows.halves(at) }),
                        " ",
                    ]);
                }
                out.extend(["|\n", if is_head { &rule } else { "" }]);
            }
            out += &rule;
        } else {
            for row in texts {
                out +=
                    &(row.iter().map(|text| escaped(text)).collect::<Vec<_>>().join("\t") + "\n");
            }
        }
        out
    }

    fn as_psql(&self, rows: &Rows) -> String {
        let (texts, mut out) = (rows.texts(""), String::new());
        let is_bare = self.has("tuples-only");
        let count = format!("({})\n", counted(rows.rows.len()));
        let footer = if is_bare { "" } else { rows.footer.as_ref().unwrap_or(&count) };
        let has_title = !is_bare && !rows.title.is_empty();
        if self.has("no-align") || self.has("csv") {
            let between =
                or(self.setting("field-separator"), if self.has("csv") { "," } else { "|" });
            out.extend(has_title.then(|| rows.title.clone() + "\n"));
            out.extend(texts[usize::from(is_bare)..].iter().map(|row| row.join(between) + "\n"));
            return out + if self.has("csv") { "" } else { footer };
        }
        let widths = widths(&texts, rows.heads.len());
        if self.setting("expanded") == "1" && !rows.rows.is_empty() {
            return expanded(&texts) + "\n";
        } else if !is_bare {
            let rule = rule(&widths);
            out.extend(
                has_title.then(|| padded(&rows.title, rule.len(), 1).trim_end().to_owned() + "\n"),
            );
            let names = texts[0].iter().zip(&widths).map(|(name, width)| padded(name, *width, 1));
            out.extend([" ", &names.collect::<Vec<_>>().join(" | "), " \n", &rule, "\n"]);
        }
        for row in &texts[1..] {
            let mut cells: Vec<_> = row.iter().map(|text| text.split('\n').peekable()).collect();
            // a value of several lines has a + at the end of all but its last
            while out.len() < 4 << 20 && cells.iter_mut().any(|lines| lines.peek().is_some()) {
                for (at, lines) in cells.iter_mut().enumerate() {
                    let (text, goes_on) =
                        (lines.next().unwrap_or_default(), lines.peek().is_some());
                    let is_last = at + 1 == widths.len();
                    let columns =
                        if is_last && !goes_on && rows.halves(at) == 0 { 0 } else { widths[at] };
                    let mark = if goes_on {
                        "+"
                    } else if is_last {
                        ""
                    } else {
                        " "
                    };
                    out.extend([
                        " ",
                        &padded(text, columns, rows.halves(at)),
                        mark,
                        if is_last { "\n" } else { "|" },
                    ]);
                }
            }
        }
        out + footer + "\n"
    }
}

/// psql's records, a field on each line.
fn expanded(texts: &[Vec<&str>]) -> String {
    let widest = |rows: &[Vec<&str>]| rows.iter().flatten().map(|it| width(it)).max().unwrap_or(0);
    let (names, values, mut out) = (widest(&texts[..1]), widest(&texts[1..]), String::new());
    let rule = ["-".repeat(names + 1), "-".repeat(values + 1)].join("+");
    for (index, row) in texts.iter().enumerate().skip(1) {
        let label = format!("-[ RECORD {index} ]");
        out.extend([&label, rule.get(label.len()..).unwrap_or_default(), "\n"]);
        for (name, text) in texts[0].iter().zip(row) {
            out.extend([&padded(name, names, 0), " | ", text, "\n"]);
        }
    }
    out
}
