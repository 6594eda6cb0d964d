//! Printed lines read as a table: its cells, the column that names its rows, and those that tell
//! most.

use super::columns;
use crate::picture::pointed::names_column;
use terminal::Line;
use yew::AttrValue;

/// A folded table has room for so many characters more than a line, since its letters are smaller.
const GAINED: usize = 2;

/// The same for a tight table, which has narrower gaps and margins, and wraps its headings.
const GAINED_IF_TIGHT: usize = 8;

/// The cells of these columns stay on one line with their marks, as in `\_ web.1`.
const MARKED: [&str; 2] = ["ID", "NAME"];

/// The columns that tell most, in this order.
const TELLING: [&str; 17] = [
    "HOSTNAME",
    "NAME",
    "NAMES",
    "VOLUME NAME",
    "REPOSITORY",
    "TAG",
    "REPLICAS",
    "CURRENT STATE",
    "ERROR",
    "NODE",
    "MANAGER STATUS",
    "STATUS",
    "AVAILABILITY",
    "DESIRED STATE",
    "IMAGE",
    "PORTS",
    "DRIVER",
];

/// So many of those can name a table's rows. Without any of them, its first column does.
const NAMING: usize = 5;

/// So many of them are worth wrapped cells. The others give way first.
const WORTH_WRAPPING: usize = 13;

/// What a step is about in one command's output.
#[derive(Clone, Default, PartialEq)]
pub(super) struct Focus {
    /// The words of the step, which may name columns.
    pub(super) words: AttrValue,
    /// The rows that have met one of its checks.
    pub(super) met: Vec<String>,
}

impl Focus {
    pub(super) fn names(&self, heading: &str) -> bool {
        names_column(&self.words, heading)
    }

    pub(super) fn has_met(&self, line: &Line) -> bool {
        self.met.iter().any(|row| row == line.text.trim_end())
    }
}

/// One table of a command's output. Its first line holds the headings.
pub(super) struct Table<'b> {
    pub(super) lines: &'b [Line],
    /// The cells of each line that keeps to the columns, with the blanks behind them.
    pub(super) rows: Vec<Option<Vec<&'b str>>>,
    columns: Vec<Column<'b>>,
    /// The place of the column that names the rows.
    naming: usize,
}

/// What a cell is to a screen reader.
#[derive(Clone, Copy)]
pub(super) enum Role {
    ColumnHeader,
    RowHeader,
    Cell,
}

struct Column<'b> {
    heading: &'b str,
    /// The characters that it takes when folded, with the gap behind it.
    width: usize,
    /// The same if no cell wraps.
    full_width: usize,
    /// The same if its heading wraps too.
    tight_width: usize,
    is_empty: bool,
}

impl<'b> Table<'b> {
    /// The tables of an output. The lines before the first heading are one without columns.
    pub(super) fn all(lines: &'b [Line]) -> Vec<Self> {
        lines.chunk_by(|_, next| columns::headings(&next.text).is_empty()).map(Self::read).collect()
    }

    fn read(lines: &'b [Line]) -> Self {
        let head = lines.first().map_or("", |line| &line.text);
        let (mut starts, mut columns) = (Vec::new(), Vec::new());
        for (start, end) in columns::headings(head) {
            let heading = head.get(start..end).unwrap_or_default();
            starts.push(start);
            let width = heading.len() + 1;
            let tight_width = heading.split(' ').map(str::len).max().unwrap_or(0) + 1;
            columns.push(Column { heading, width, full_width: width, tight_width, is_empty: true });
        }
        let rows: Vec<_> = lines.iter().map(|line| cells(&line.text, &starts)).collect();
        for row in rows.iter().skip(1).flatten() {
            for (column, text) in columns.iter_mut().zip(row) {
                let text = text.trim_end();
                column.is_empty &= text.is_empty();
                column.full_width = column.full_width.max(text.chars().count() + 1);
                for piece in unbroken(text, column.heading) {
                    column.width = column.width.max(piece.chars().count() + 1);
                    column.tight_width = column.tight_width.max(piece.chars().count() + 1);
                }
            }
        }
        let mut table = Self { lines, rows, columns, naming: 0 };
        table.naming = TELLING[..NAMING].iter().find_map(|name| table.place(name)).unwrap_or(0);
        table
    }

    pub(super) const fn column_count(&self) -> usize {
        self.columns.len()
    }

    pub(super) fn heading(&self, column: usize) -> &'b str {
        self.columns[column].heading
    }

    pub(super) fn place(&self, heading: &str) -> Option<usize> {
        self.columns.iter().position(|column| column.heading == heading)
    }

    pub(super) const fn role(&self, row: usize, column: usize) -> Role {
        match row {
            0 => Role::ColumnHeader,
            _ if column == self.naming => Role::RowHeader,
            _ => Role::Cell,
        }
    }

    /// The cells of the headings and of the rows below them, up to the first line that is no row.
    pub(super) fn grid(&self) -> Vec<&[&'b str]> {
        self.rows.iter().map_while(Option::as_deref).collect()
    }

    /// Whether these columns can be folded into a line of `width` characters.
    pub(super) fn fits(&self, shown: &[usize], width: usize) -> bool {
        shown.iter().map(|at| self.columns[*at].width).sum::<usize>() <= width + GAINED
    }

    /// The columns for a line of `width` characters: the one that names the rows, the errors, those
    /// that the step speaks of, and as many telling ones as fit.
    pub(super) fn fitting(&self, width: usize, focus: &Focus) -> Vec<usize> {
        let columns = &self.columns;
        let mut order: Vec<usize> = TELLING.iter().filter_map(|name| self.place(name)).collect();
        // The others follow from the right, since ids stand on the left.
        order
            .extend((0..columns.len()).rev().filter(|at| !TELLING.contains(&columns[*at].heading)));
        let (mut shown, mut folded, mut full) = (Vec::new(), 0, 0);
        for needed in [true, false] {
            for &at in &order {
                let column = &columns[at];
                let is_needed = at == order[0]
                    || column.heading == "ERROR" && self.has_text_in(at, focus)
                    || self.has_inactive_node(at)
                    || focus.names(column.heading);
                let taken = match TELLING[..WORTH_WRAPPING].contains(&column.heading) {
                    true => folded + column.width,
                    false => full + column.full_width,
                };
                let fits = taken <= width + GAINED || self.is_squeezed_in(at, &shown, width);
                if is_needed == needed && (needed || !column.is_empty && fits) {
                    shown.push(at);
                    folded += column.width;
                    full += column.full_width;
                }
            }
        }
        shown
    }

    /// Where a task runs is worth a tight table.
    fn is_squeezed_in(&self, column: usize, shown: &[usize], width: usize) -> bool {
        let taken = shown.iter().chain([&column]).map(|at| self.columns[*at].tight_width);
        self.heading(column) == "NODE" && taken.sum::<usize>() <= width + GAINED_IF_TIGHT
    }

    /// A drained node's status is `Ready`, which alone would hide why it has no task.
    fn has_inactive_node(&self, column: usize) -> bool {
        let mut cells = self.rows.iter().skip(1).flatten().map(|cells| cells[column].trim_end());
        self.heading(column) == "AVAILABILITY" && cells.any(|cell| cell != "Active")
    }

    /// Whether a column says something in a row that has met a check, or in any row if none has.
    fn has_text_in(&self, column: usize, focus: &Focus) -> bool {
        self.lines.iter().zip(&self.rows).skip(1).any(|(line, cells)| {
            cells.as_ref().is_some_and(|cells| !cells[column].trim_end().is_empty())
                && (focus.met.is_empty() || focus.has_met(line))
        })
    }
}

/// Whether an output has one table, and nothing below it.
pub(super) fn ends_in_table(lines: &[Line]) -> bool {
    let tables = Table::all(lines);
    tables.iter().filter(|table| table.column_count() > 0).count() == 1
        && tables.last().is_some_and(|table| matches!(table.rows.last(), Some(Some(_))))
}

/// The pieces of a cell between which its line may break.
pub(super) fn unbroken<'t>(text: &'t str, heading: &str) -> Vec<&'t str> {
    if text == heading || MARKED.contains(&heading) {
        return vec![text];
    }
    text.split(' ').collect()
}

/// A line cut at the characters where columns start. It is no row if a cut would go through a word,
/// or if it ends in the first column.
fn cells<'l>(line: &'l str, starts: &[usize]) -> Option<Vec<&'l str>> {
    let (mut cells, mut rest, mut from) = (Vec::new(), line, 0);
    for &start in starts.get(1..)? {
        let cut = rest.char_indices().nth(start - from).map_or(rest.len(), |(at, _)| at);
        let (cell, behind) = rest.split_at(cut);
        let is_sound = if behind.is_empty() { !cells.is_empty() } else { cell.ends_with(' ') };
        if !is_sound {
            return None;
        }
        cells.push(cell);
        (rest, from) = (behind, start);
    }
    cells.push(rest);
    Some(cells)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The rows as Docker prints them.
    fn printed<const N: usize>(rows: &[[&str; N]]) -> Vec<Line> {
        let line = |row: &[&str; N]| Line {
            text: row.map(|cell| format!("{cell:120}")).concat(),
            ..Line::default()
        };
        rows.iter().map(line).collect()
    }

    fn about(words: &'static str) -> Focus {
        Focus { words: words.into(), met: Vec::new() }
    }

    fn tasks() -> Vec<Line> {
        let (image, error) = ("sposigor/app-flask-teste:1", "\"task: non-zero exit (137)\"");
        let (name, old) = ("mystifying_rubin.1", " \\_ mystifying_rubin.1");
        printed(&[
            ["ID", "NAME", "IMAGE", "NODE", "DESIRED STATE", "CURRENT STATE", "ERROR", "PORTS"],
            ["wt8718qqnb9j", name, image, "node4", "Running", "Running 12 seconds ago", "", ""],
            ["xsezf6z3wgsa", old, image, "node3", "Shutdown", "Failed 2 minutes ago", error, ""],
        ])
    }

    #[test]
    fn ids_images_and_empty_columns_give_way_before_a_cell_wraps() {
        let lines = tasks();
        let table = Table::read(&lines);
        // Unwrapped, the name, the error, the two states and the node take 94 characters.
        assert_eq!(table.fitting(100, &about("")), [1, 6, 5, 3, 4]);
        assert_eq!(table.fitting(140, &about("")), [1, 6, 5, 3, 4, 2, 0]);
    }

    #[test]
    fn the_error_of_another_row_gives_way_to_the_columns_of_the_step() {
        let lines = tasks();
        let table = Table::read(&lines);
        let mut focus = about("nas colunas NODE e CURRENT STATE:");
        for (row, wanted) in [(1, &[1, 5, 3][..]), (2, &[1, 5, 6, 3])] {
            focus.met = vec![lines[row].text.trim_end().to_owned()];
            assert_eq!(table.fitting(38, &focus), wanted);
        }
    }

    #[test]
    fn a_failed_task_keeps_its_node_on_a_narrow_phone() {
        let lines = tasks();
        let (table, focus) = (Table::read(&lines), about("na coluna CURRENT STATE:"));
        assert_eq!(table.fitting(38, &focus), [1, 5, 6, 3]);
        assert_eq!(table.fitting(33, &focus), [1, 5, 6], "NODE would push ERROR out of sight");
    }

    #[test]
    fn a_narrow_table_has_its_names_and_the_columns_that_the_step_speaks_of() {
        let lines = printed(&[
            ["ID", "HOSTNAME", "STATUS", "AVAILABILITY", "MANAGER STATUS", "ENGINE VERSION"],
            ["i1mze00xr0qlxqu38rjui2csr *", "node1", "Ready", "Active", "Reachable", "29.5.2"],
        ]);
        let table = Table::read(&lines);
        assert_eq!(table.fitting(42, &about("")), [1, 4, 2, 3]);
        assert_eq!(table.fitting(42, &about("A coluna ENGINE VERSION mostra")), [1, 5, 4]);
        assert_eq!(table.fitting(5, &about("Copie o ID")), [1, 0]);
    }

    #[test]
    fn names_of_any_length_stay_whole_and_only_needed_columns_leave_the_terminal() {
        let headings = ["ID", "NAME", "IMAGE", "CURRENT STATE", "ERROR"];
        for length in 1..90 {
            let word = |step: usize| "loja-api/".repeat(10)[..=length * step % 89].to_owned();
            let (id, name, image) = (word(7) + " *", format!(" \\_ {}", word(1)), word(13));
            let error = format!("No such image: {}", word(5));
            let lines = printed(&[headings, [&id, &name, &image, "Failed 1 second ago", &error]]);
            let table = Table::read(&lines);
            let longest = [id.len(), name.len(), image.len().max(5), 13, word(5).len().max(6)];
            for (heading, text) in headings.iter().zip([&id, &name, &image, "CURRENT STATE"]) {
                assert_eq!(unbroken(text, heading), [text]);
            }
            for width in 20..240 {
                let shown = table.fitting(width, &about(""));
                let used: usize = shown.iter().map(|at| longest[*at] + 1).sum();
                assert!(shown.starts_with(&[1, 4]), "{length} {width}");
                assert!(shown.len() == 2 || used <= width + GAINED, "{length} {width}");
                let all = longest.iter().sum::<usize>() + 5;
                assert_eq!(table.fits(&[0, 1, 2, 3, 4], width), all <= width + GAINED);
                // "Failed 1 second ago" and "No such image: " are this much wider unwrapped.
                assert!(shown.len() == 5 || all + 6 + 15 > width + GAINED, "{length} {width}");
            }
        }
    }

    #[test]
    fn a_row_is_cut_by_characters_and_other_lines_stay_whole() {
        assert_eq!(cells("a…c   d e   f", &[0, 6, 12, 20]).unwrap(), ["a…c   ", "d e   ", "f", ""]);
        assert_eq!(cells("no such service", &[0, 6]), None);
        assert_eq!(cells("text", &[]), None);
        assert_eq!(cells("text", &[0, 6]), None);
    }
}
