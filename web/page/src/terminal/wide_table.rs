//! A table of docker's that is wider than the terminal. A wide terminal can fold its cells so that
//! all columns are in view, and a narrow one begins with the columns that matter. The text stays
//! Docker's, and no word, name or heading is broken.

use super::columns;
use super::lines::{note_row, with_ids};
use super::table::{Role, Table, unbroken};
use crate::picture::pointed::speaks;
use crate::widgets::yes;
use locale::{Tongue, text};
use share::Rc;
use shell::{Block, Line};
use yew::prelude::*;

/// A terminal with fewer characters in a line has no room for all columns, even folded.
const NARROW: usize = 72;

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
    let tables = Table::all(&props.block.lines);
    let must_fold = misses(props, &sought) || hides_error(props);
    let is_narrow =
        props.width < NARROW || must_fold && !tables.iter().all(|table| table.fits(props.width));
    let shows_all = chosen.unwrap_or(must_fold && !is_narrow);
    let folded = |table: &Table<'_>| match is_narrow {
        true => draw(table, &table.fitting(props.width, &sought)),
        false => draw(table, &Vec::from_iter(0..table.column_count())),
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

fn draw(table: &Table<'_>, shown: &[usize]) -> Html {
    let row = |(number, (line, cells)): (usize, (&Line, &Option<Vec<&str>>))| {
        let Some(cells) = cells else {
            let note = line.note.as_ref().map(|note| note_row(note, Tongue::reader()));
            let line = note.unwrap_or_else(|| words(&line.text, ""));
            let colspan = shown.len().max(1).to_string();
            return html! { <tr><td class="cell" {colspan}>{ line }</td></tr> };
        };
        let cell = |at: usize| {
            let words = words(cells[at].trim_end(), table.heading(at));
            match table.role(number, at) {
                Role::ColumnHeader => html! { <th class="cell" scope="col">{ words }</th> },
                Role::RowHeader => html! { <th class="cell" scope="row">{ words }</th> },
                Role::Cell => html! { <td class="cell">{ words }</td> },
            }
        };
        html! { <tr>{ for (0..cells.len()).filter(|at| shown.contains(at)).map(cell) }</tr> }
    };
    let rows = table.lines.iter().zip(&table.rows).enumerate();
    let role = (table.column_count() == 0).then_some("none");
    html! { <table class="folded" {role}>{ for rows.map(row) }</table> }
}

/// Each piece is an element, because a browser would also break a word at its hyphens. A block in
/// a cell would be copied as a line of its own.
fn words(text: &str, heading: &str) -> Html {
    let mut parts = Vec::new();
    for piece in unbroken(text, heading) {
        parts.push(html! { <span class="word">{ with_ids(piece) }</span> });
        parts.push(html! { " " });
    }
    parts.pop();
    parts.into_iter().collect()
}
