//! A table of docker's that is wider than the terminal. A wide terminal can fold its cells so that
//! all columns are in view, and a narrow one begins with the columns that matter. The text stays
//! Docker's.

use super::columns;
use super::lines::{note_row, text_row};
use crate::picture::pointed::speaks;
use crate::widgets::yes;
use locale::{Tongue, text};
use share::Rc;
use shell::Block;
use yew::prelude::*;

/// A terminal with fewer characters in a line has no room for all columns, even folded.
const NARROW: usize = 72;

/// A longer word may be broken, so that one image's name does not take a whole table's room.
const WORD: usize = 14;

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
    let is_narrow = props.width < NARROW;
    let shows_all =
        chosen.unwrap_or_else(|| !is_narrow && (misses(props, &sought) || hides_error(props)));
    html! {
        <>
            { match (is_narrow, shows_all) {
                (true, false) => fold(&props.block, Some((props.width, &sought))),
                (false, true) => fold(&props.block, None),
                (true, true) | (false, false) => props.rows.clone(),
            } }
            // The style sheet writes the label, which keeps it out of copied text.
            <button type="button" class="fold" aria-pressed={yes(shows_all)}
                aria-label={text!(tongue => "page.all-columns")} data-fold=""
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

/// Each table of a command's output, cell by cell. With a width and a step's words, it has only the
/// columns that [`fitting`] chooses.
fn fold(block: &Block, room: Option<(usize, &str)>) -> Html {
    let tables = block.lines.chunk_by(|_, next| columns::headers(&next.text).is_empty());
    let table = |lines: &[shell::Line]| {
        let head = lines.first().map_or("", |line| &line.text);
        let starts: Vec<usize> = columns::headers(head).iter().map(|(start, _)| *start).collect();
        let rows: Vec<_> = lines.iter().map(|line| cells(&line.text, &starts)).collect();
        let whole: Vec<&[String]> = rows.iter().flatten().map(Vec::as_slice).collect();
        let shown = room.map(|(width, sought)| fitting(&whole, width, sought));
        let row = |(line, cells): (&shell::Line, &Option<Vec<String>>)| {
            let Some(cells) = cells.as_ref().filter(|_| line.note.is_none()) else {
                let note = line.note.as_ref().map(|note| note_row(note, Tongue::reader()));
                let line = note.unwrap_or_else(|| text_row("cell", &line.text));
                return html! { <tr><td colspan="99">{ line }</td></tr> };
            };
            let is_shown = |column: &usize| shown.as_ref().is_none_or(|it| it.contains(column));
            html! { <tr>{ for (0..cells.len()).filter(is_shown).map(|it| cell(&cells[it])) }</tr> }
        };
        html! { <table class="folded">{ for lines.iter().zip(&rows).map(row) }</table> }
    };
    html! { <>{ for tables.map(table) }</> }
}

fn cell(text: &str) -> Html {
    let style = format!("min-width:{}ch", longest_word(text));
    html! { <td {style}>{ text_row("cell", text) }</td> }
}

fn longest_word(cell: &str) -> usize {
    cell.split(' ').map(|word| word.chars().count()).max().unwrap_or(0).min(WORD)
}

/// The columns of a table for a line of `width` characters: the one that names the rows, those that
/// the step speaks of, and as many telling ones as fit. The first row holds the headers.
fn fitting(rows: &[&[String]], width: usize, sought: &str) -> Vec<usize> {
    let Some((names, body)) = rows.split_first() else { return Vec::new() };
    let place = |header: &&str| names.iter().position(|name| name == header);
    let mut columns: Vec<usize> = TELLING.iter().filter_map(place).collect();
    // The others follow from the right, since ids stand on the left.
    columns.extend((0..names.len()).rev().filter(|it| !TELLING.contains(&names[*it].as_str())));
    let is_needed = |column: usize| column == columns[0] || speaks(sought, &names[column]);
    let (mut shown, mut used) = (Vec::new(), 0);
    for needed in [true, false] {
        for &column in columns.iter().filter(|column| is_needed(**column) == needed) {
            let takes = rows.iter().map(|row| longest_word(&row[column])).max().unwrap_or(0) + 1;
            let tells = body.iter().any(|row| !row[column].is_empty());
            if needed || tells && used + takes <= width {
                shown.push(column);
                used += takes;
            }
        }
    }
    shown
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
    use super::{cells, fitting};

    #[test]
    fn a_narrow_table_has_its_names_and_the_columns_that_the_step_speaks_of() {
        let rows = [
            ["ID", "HOSTNAME", "STATUS", "AVAILABILITY", "MANAGER STATUS", "ENGINE VERSION"],
            ["i1mze00xr0qlxqu38rjui2csr *", "node1", "Ready", "Active", "Reachable", "29.5.2"],
        ]
        .map(|row| row.map(str::to_owned));
        let shown = |width, sought| fitting(&[&rows[0], &rows[1]], width, sought);
        assert_eq!(shown(40, ""), [1, 4, 2, 3]);
        assert_eq!(shown(30, "A coluna ENGINE VERSION mostra"), [1, 5, 4]);
        assert_eq!(shown(5, "Copie o ID"), [1, 0]);
    }

    #[test]
    fn a_row_is_cut_by_characters_and_other_lines_stay_whole() {
        assert_eq!(cells("a…c   d e   f", &[0, 6, 12, 20]).unwrap(), ["a…c", "d e", "f", ""]);
        assert_eq!(cells("no such service", &[0, 6]), None);
        assert_eq!(cells("text", &[]), None);
    }
}
