//! A table of docker's that is wider than the terminal. Where the edge would cut what matters, it
//! begins with the columns that matter, and a button shows them all. The text stays Docker's, no
//! word or name that fits a line is broken, and `web/keys.js` copies a row as it was printed.

use super::columns;
use super::lines::{note_row, with_ids};
use super::table::{Focus, Role, Table, unbroken};
use crate::widgets::yes;
use locale::{Language, text};
use support::Rc;
use terminal::{Block, Line};
use yew::prelude::*;

/// A terminal with fewer characters in a line has no room for all columns, even folded.
const NARROW: usize = 72;

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub(super) language: Language,
    pub(super) block: Rc<Block>,
    /// The lines as the terminal draws them.
    pub(super) rows: Html,
    /// The terminal's width in characters.
    pub(super) width: usize,
    pub(super) focus: Focus,
}

#[component]
pub(super) fn WideTable(props: &Props) -> Html {
    let language = props.language;
    let chosen = use_state_eq(|| false);
    let shows_all = *chosen;
    let tables = Table::all(&props.block.lines);
    let all = |table: &Table<'_>| Vec::from_iter(0..table.column_count());
    let is_narrow = props.width < NARROW;
    let must_choose = is_narrow || misses(props) || hides_error(props);
    let can_fold_all = !is_narrow && tables.iter().all(|it| it.fits(&all(it), props.width));
    let is_folded = if shows_all { can_fold_all || !must_choose } else { must_choose };
    let folded = |table: &Table<'_>| {
        let shown = if shows_all { all(table) } else { table.fitting(props.width, &props.focus) };
        draw(props, table, &shown)
    };
    let label = text!(language => "page.all-columns");
    html! {
        <>
            { if is_folded { tables.iter().map(folded).collect() } else { props.rows.clone() } }
            // The style sheet writes the label, which keeps it out of copied text.
            <button type="button" class="fold" aria-pressed={yes(shows_all)}
                aria-label={label} title={label} data-fold=""
                onclick={Callback::from(move |_| chosen.set(!shows_all))} />
        </>
    }
}

/// Whether a column that the step speaks of would be out of sight.
fn misses(props: &Props) -> bool {
    props.block.lines.iter().any(|line| {
        let mut beyond = columns::headers(&line.text).into_iter().filter(|it| it.1 > props.width);
        beyond.any(|(start, end)| line.text.get(start..end).is_some_and(|it| props.focus.names(it)))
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

fn draw(props: &Props, table: &Table<'_>, shown: &[usize]) -> Html {
    let row = |(number, (line, cells)): (usize, (&Line, &Option<Vec<&str>>))| {
        let class = match number {
            0 if cells.is_some() => "head",
            _ if props.focus.has_met(line) => "met",
            _ => "",
        };
        let Some(cells) = cells else {
            let note = line.note.as_ref().map(|note| note_row(note, Language::reader()));
            let line = note.unwrap_or_else(|| words(&line.text, "", props.width));
            let colspan = shown.len().max(1).to_string();
            return html! { <tr {class}><td class="cell" {colspan}>{ line }</td></tr> };
        };
        let cell = |at: usize| {
            let words = words(cells[at].trim_end(), table.heading(at), props.width);
            let class = if props.focus.names(table.heading(at)) { "cell named" } else { "cell" };
            match table.role(number, at) {
                Role::ColumnHeader => html! { <th {class} scope="col">{ words }</th> },
                Role::RowHeader => html! { <th {class} scope="row">{ words }</th> },
                Role::Cell => html! { <td {class}>{ words }</td> },
            }
        };
        html! {
            <tr {class} data-printed={line.text.clone()}>
                { for (0..cells.len()).filter(|at| shown.contains(at)).map(cell) }</tr>
        }
    };
    let rows = table.lines.iter().zip(&table.rows).enumerate();
    let role = (table.column_count() == 0).then_some("none");
    let class = if table.fits(shown, props.width) { "folded" } else { "folded tight" };
    html! { <table {class} {role} lang="en">{ for rows.map(row) }</table> }
}

/// Each piece is an element, because a browser would also break a word at its hyphens. A block in
/// a cell would be copied as a line of its own.
fn words(text: &str, heading: &str, width: usize) -> Html {
    let mut parts = Vec::new();
    for piece in unbroken(text, heading) {
        let class = if piece.chars().count() > width { "word long" } else { "word" };
        parts.push(html! { <span {class}>{ with_ids(piece) }</span> });
        parts.push(html! { " " });
    }
    parts.pop();
    parts.into_iter().collect()
}
