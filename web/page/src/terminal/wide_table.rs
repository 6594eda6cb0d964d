//! A table of docker's that is wider than the terminal. A wide terminal can fold its cells so that
//! all columns are in view, and a narrow one begins with the columns that matter. The text stays
//! Docker's, and no word, name or heading is broken.

use super::columns;
use super::lines::{note_row, text_row};
use crate::picture::pointed::speaks;
use crate::widgets::yes;
use locale::{Tongue, text};
use share::Rc;
use shell::{Block, Line};
use yew::prelude::*;

/// A terminal with fewer characters in a line has no room for all columns, even folded.
const NARROW: usize = 72;

/// A folded table has room for so many characters more than a line, since its letters are smaller.
const GAINED: usize = 2;

/// The cells of these columns stay on one line with their marks, as in `\_ web.1`.
const MARKED: [&str; 2] = ["ID", "NAME"];

/// The columns that tell most, in this order. The first of them that a table has names its rows.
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

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub(super) tongue: Tongue,
    pub(super) block: Rc<Block>,
    /// The lines as the terminal draws them.
    pub(super) rows: Html,
    /// The terminal's width in characters.
    pub(super) width: usize,
    /// The words of the step, which may name columns.
    pub(super) sought: AttrValue,
}

#[component]
pub(super) fn WideTable(props: &Props) -> Html {
    let tongue = props.tongue;
    // A table that is being read stays as it is when the next step speaks of other columns.
    let sought = use_state(|| props.sought.clone());
    let chosen = use_state(|| None);
    let tables = props.block.lines.chunk_by(|_, next| columns::headers(&next.text).is_empty());
    let tables: Vec<Table<'_>> = tables.map(Table::read).collect();
    let must_fold = misses(props, &sought) || hides_error(props);
    let is_narrow =
        props.width < NARROW || must_fold && !tables.iter().all(|table| table.fits(props.width));
    let shows_all = chosen.unwrap_or(must_fold && !is_narrow);
    let folded = |table: &Table<'_>| match is_narrow {
        true => table.draw(&table.fitting(props.width, &sought)),
        false => table.draw(&Vec::from_iter(0..table.columns.len())),
    };
    let label = text!(tongue => "page.all-columns");
    html! {
        <>
            { match (is_narrow, shows_all) {
                (true, false) | (false, true) => tables.iter().map(folded).collect(),
                (true, true) | (false, false) => props.rows.clone(),
            } }
            // The style sheet writes the label, which keeps it out of copied text.
            <button type="button" class="fold" aria-pressed={yes(shows_all)}
                aria-label={label} title={label} data-fold=""
                onclick={Callback::from(move |_| chosen.set(Some(!shows_all)))} />
        </>
    }
}

/// Whether a column that the step speaks of would be out of sight.
fn misses(props: &Props, sought: &str) -> bool {
    props.block.lines.iter().any(|line| {
        let mut beyond = columns::headers(&line.text).into_iter().filter(|it| it.1 > props.width);
        beyond.any(|(start, end)| line.text.get(start..end).is_some_and(|it| speaks(sought, it)))
    })
}

/// Whether a task's error would be cut by the terminal's edge.
fn hides_error(props: &Props) -> bool {
    let Some((head, rows)) = props.block.lines.split_first() else { return false };
    let mut headers = columns::headers(&head.text).into_iter();
    let error = headers.find(|(start, end)| head.text.get(*start..*end) == Some("ERROR"));
    let Some((start, _)) = error else { return false };
    rows.iter().any(|row| {
        let has_error = row.text.chars().nth(start).is_some_and(|first| first != ' ');
        has_error && row.text.trim_end().chars().count() > props.width
    })
}

/// One table of a command's output. Its first line holds the headings.
struct Table<'b> {
    lines: &'b [Line],
    /// The cells of each line that keeps to the columns.
    rows: Vec<Option<Vec<String>>>,
    columns: Vec<Column<'b>>,
}

struct Column<'b> {
    heading: &'b str,
    /// The characters that it takes when folded, with the gap behind it.
    width: usize,
    is_empty: bool,
}

impl<'b> Table<'b> {
    fn read(lines: &'b [Line]) -> Self {
        let head = lines.first().map_or("", |line| &line.text);
        let (mut starts, mut columns) = (Vec::new(), Vec::new());
        for (start, end) in columns::headers(head) {
            let heading = head.get(start..end).unwrap_or_default();
            starts.push(start);
            columns.push(Column { heading, width: heading.len() + 1, is_empty: true });
        }
        let rows: Vec<_> = lines.iter().map(|line| cells(&line.text, &starts)).collect();
        for row in rows.iter().skip(1).flatten() {
            for (column, text) in columns.iter_mut().zip(row) {
                column.is_empty &= text.is_empty();
                for piece in unbroken(text, column.heading) {
                    column.width = column.width.max(piece.chars().count() + 1);
                }
            }
        }
        Self { lines, rows, columns }
    }

    /// Whether all columns can be folded into a line of `width` characters.
    fn fits(&self, width: usize) -> bool {
        self.columns.iter().map(|column| column.width).sum::<usize>() <= width + GAINED
    }

    /// The columns for a line of `width` characters: the one that names the rows, the errors, those
    /// that the step speaks of, and as many telling ones as fit.
    fn fitting(&self, width: usize, sought: &str) -> Vec<usize> {
        let columns = &self.columns;
        let place = |heading: &&str| columns.iter().position(|column| column.heading == *heading);
        let mut order: Vec<usize> = TELLING.iter().filter_map(place).collect();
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

    fn draw(&self, shown: &[usize]) -> Html {
        let row = |(line, cells): (&Line, &Option<Vec<String>>)| {
            let Some(cells) = cells.as_ref().filter(|_| line.note.is_none()) else {
                let note = line.note.as_ref().map(|note| note_row(note, Tongue::reader()));
                let line = note.unwrap_or_else(|| cell(&line.text, ""));
                return html! { <tr><td colspan="99">{ line }</td></tr> };
            };
            let places = (0..cells.len()).filter(|at| shown.contains(at));
            html! { <tr>{ for places.map(|at| html! {
                <td>{ cell(&cells[at], self.columns[at].heading) }</td>
            }) }</tr> }
        };
        html! { <table class="folded">{ for self.lines.iter().zip(&self.rows).map(row) }</table> }
    }
}

/// Each piece is an element, because a browser would also break a word at its hyphens.
fn cell(text: &str, heading: &str) -> Html {
    let mut parts = Vec::new();
    for piece in unbroken(text, heading) {
        parts.push(text_row("word", piece));
        parts.push(html! { " " });
    }
    parts.pop();
    html! { <div class="cell">{ for parts }</div> }
}

/// The pieces of a cell between which its line may break.
fn unbroken<'t>(text: &'t str, heading: &str) -> Vec<&'t str> {
    if text == heading || MARKED.contains(&heading) {
        return vec![text];
    }
    text.split(' ').collect()
}

/// A line cut at the characters where columns start; nothing if a cut would go through a word.
fn cells(line: &str, starts: &[usize]) -> Option<Vec<String>> {
    let mut rest: Vec<char> = line.chars().collect();
    let mut cells = Vec::new();
    for start in starts.iter().rev() {
        let cell: String = rest.split_off((*start).min(rest.len())).into_iter().collect();
        if !cell.is_empty() && rest.last().is_some_and(|before| *before != ' ') {
            return None;
        }
        cells.insert(0, cell.trim_end().to_owned());
    }
    (!cells.is_empty()).then_some(cells)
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
        assert_eq!(cells("a…c   d e   f", &[0, 6, 12, 20]).unwrap(), ["a…c", "d e", "f", ""]);
        assert_eq!(cells("no such service", &[0, 6]), None);
        assert_eq!(cells("text", &[]), None);
    }
}
