//! Printed lines read as a table: its cells, the column that names its rows, and those that tell
//! most.

use super::columns;
use crate::picture::pointed::speaks;
use shell::Line;

/// A folded table has room for so many characters more than a line, since its letters are smaller.
const GAINED: usize = 2;

/// The cells of these columns stay on one line with their marks, as in `\_ web.1`.
const MARKED: [&str; 2] = ["ID", "NAME"];

/// The columns that tell most, in this order.
const TELLING: [&str; 16] = [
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
    "IMAGE",
    "PORTS",
    "DRIVER",
];

/// So many of those can name a table's rows. Without any of them, its first column does.
const NAMING: usize = 5;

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
            columns.push(Column { heading, width: heading.len() + 1, is_empty: true });
        }
        let rows: Vec<_> = lines.iter().map(|line| cells(&line.text, &starts)).collect();
        for row in rows.iter().skip(1).flatten() {
            for (column, text) in columns.iter_mut().zip(row) {
                let text = text.trim_end();
                column.is_empty &= text.is_empty();
                for piece in unbroken(text, column.heading) {
                    column.width = column.width.max(piece.chars().count() + 1);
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

    /// Whether all columns can be folded into a line of `width` characters.
    pub(super) fn fits(&self, width: usize) -> bool {
        self.columns.iter().map(|column| column.width).sum::<usize>() <= width + GAINED
    }

    /// The columns for a line of `width` characters: the one that names the rows, the errors, those
    /// that the step speaks of, and as many telling ones as fit.
    pub(super) fn fitting(&self, width: usize, sought: &str) -> Vec<usize> {
        let columns = &self.columns;
        let mut order: Vec<usize> = TELLING.iter().filter_map(|name| self.place(name)).collect();
        // The others follow from the right, since ids stand on the left.
        order
            .extend((0..columns.len()).rev().filter(|at| !TELLING.contains(&columns[*at].heading)));
        let (mut shown, mut used) = (Vec::new(), 0);
        for needed in [true, false] {
            for &at in &order {
                let column = &columns[at];
                let has_errors = column.heading == "ERROR" && !column.is_empty;
                let is_needed = at == order[0] || has_errors || speaks(sought, column.heading);
                let has_room = used + column.width <= width + GAINED;
                if is_needed == needed && (needed || !column.is_empty && has_room) {
                    shown.push(at);
                    used += column.width;
                }
            }
        }
        shown
    }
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

    #[test]
    fn a_narrow_table_has_its_names_and_the_columns_that_the_step_speaks_of() {
        let lines = printed(&[
            ["ID", "HOSTNAME", "STATUS", "AVAILABILITY", "MANAGER STATUS", "ENGINE VERSION"],
            ["i1mze00xr0qlxqu38rjui2csr *", "node1", "Ready", "Active", "Reachable", "29.5.2"],
        ]);
        let table = Table::read(&lines);
        assert_eq!(table.fitting(42, ""), [1, 4, 2, 3]);
        assert_eq!(table.fitting(42, "A coluna ENGINE VERSION mostra"), [1, 5, 4]);
        assert_eq!(table.fitting(5, "Copie o ID"), [1, 0]);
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
                let shown = table.fitting(width, "");
                let used: usize = shown.iter().map(|at| longest[*at] + 1).sum();
                assert!(shown.starts_with(&[1, 4]), "{length} {width}");
                assert!(shown.len() == 2 || used <= width + GAINED, "{length} {width}");
                assert_eq!(table.fits(width), shown.len() == 5, "{length} {width}");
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
