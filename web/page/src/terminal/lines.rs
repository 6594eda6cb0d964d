//! What commands printed, row by row: generated ids can be clicked into the prompt, the headers of
//! docker's tables say what their columns mean.

use super::columns;
use super::table::{Focus, Role, Table};
use super::wide_table::WideTable;
use crate::picture::pointed::speaks;
use crate::platform::dom;
use crate::widgets::prose;
use gloo_timers::callback::Timeout;
use locale::{Language, say, text};
use support::Rc;
use terminal::{Block, Line};
use yew::prelude::*;

/// The rows of a command; those with the word `sign` are marked, as is the `focus`.
pub(super) fn lines(
    language: Language,
    block: &Rc<Block>,
    sign: Option<&str>,
    width: u32,
    focus: &Focus,
) -> Html {
    let table = block.lines.iter().any(|line| !columns::headers(&line.text).is_empty());
    let is_headed = block.lines.first().is_some_and(|line| columns::is_heading(&line.text));
    let rows = html! {
        <Rows {language} block={block.clone()} sign={sign.map(str::to_owned)} focus={focus.clone()}
            are_whole={table || is_headed} />
    };
    let wide = |line: &Line| line.text.trim_end().chars().count() > width as usize;
    html! {
        <>
            if block.dropped > 0 {
                <div class="row d">
                    { say!(language => "page.lines-dropped", count = block.dropped) }</div>
            }
            if table && block.lines.iter().any(wide) {
                <WideTable {language} block={block.clone()} {rows} width={width as usize}
                    focus={focus.clone()} />
            } else {
                { rows }
            }
        </>
    }
}

/// A note of the lab, in the reader's language.
pub(super) fn note_row(note: &api::Note, language: Language) -> Html {
    html! {
        <div class="row wrap means" data-note="" lang={language.tag()}>
            { prose::with_code(&note.worded(&language.wording())) }</div>
    }
}

/// The screen of a program that draws all of it.
pub(super) fn whole_screen(language: Language, screen: &[String]) -> Html {
    let (block, focus) = (as_block(screen), Focus::default());
    html! { <Rows {language} {block} sign={None::<String>} {focus} are_whole=true /> }
}

pub(super) fn as_block(screen: &[String]) -> Rc<Block> {
    let lines = screen.iter().map(|text| Line { text: text.clone(), ..Line::default() }).collect();
    Rc::new(Block { lines, ..Block::default() })
}

/// A longer table comes as text, and gets its many cells after [`CELLS_AFTER_MS`]. They look the
/// same, so nobody waits for them.
const CELLS_AT_ONCE: usize = 12;
const CELLS_AFTER_MS: u32 = 250;

#[derive(Properties, PartialEq)]
struct RowsProps {
    language: Language,
    block: Rc<Block>,
    sign: Option<String>,
    focus: Focus,
    /// Only a table keeps its lines whole, and is moved sideways.
    are_whole: bool,
}

#[component]
fn Rows(props: &RowsProps) -> Html {
    let has_rested = use_state_eq(|| false);
    let rest = has_rested.setter();
    use_effect_with(props.are_whole, move |are_whole| {
        let timer = are_whole.then(|| Timeout::new(CELLS_AFTER_MS, move || rest.set(true)));
        move || drop(timer)
    });
    let lines = &props.block.lines;
    if props.are_whole && (*has_rested || lines.len() <= CELLS_AT_ONCE) {
        return Table::all(lines).iter().map(|table| with_cells(props, table)).collect();
    }
    lines.iter().map(|line| plain_row(props, line)).collect()
}

fn class_of(props: &RowsProps, line: &Line) -> &'static str {
    if props.focus.has_met(line) {
        return if props.are_whole { "row whole met" } else { "row met" };
    }
    if props.are_whole && !columns::headings(&line.text).is_empty() {
        return "row whole head";
    }
    if props.sign.as_ref().is_some_and(|sign| speaks(&line.text, sign)) {
        return "row whole hl";
    }
    if line.stderr {
        return "row e";
    }
    if props.are_whole || bar_in(&line.text).is_some() { "row whole" } else { "row" }
}

/// The place at which one of Docker's progress bars begins.
pub(super) fn bar_in(line: &str) -> Option<usize> {
    line.find("[=").or_else(|| line.find("[>"))
}

fn plain_row(props: &RowsProps, line: &Line) -> Html {
    match &line.note {
        Some(note) => note_row(note, props.language),
        None => html! {
            <>
                <div class={class_of(props, line)} lang="en">{ with_ids(&line.text) }</div>
                { copy_button(props.language, line.text.trim()) }
            </>
        },
    }
}

/// The line that joins a swarm goes to another terminal, and a finger can hardly select it.
fn copy_button(language: Language, line: &str) -> Option<Html> {
    let line = line.starts_with("docker swarm join --token ").then(|| line.to_owned())?;
    Some(html! {
        <button type="button" class="way" data-copy-line=""
            aria-label={text!(language => "page.copy-line")} onclick={move |_| dom::copy(&line)} />
    })
}

/// A table by its roles alone: the cells keep their blanks, so it looks and copies as printed.
fn with_cells(props: &RowsProps, table: &Table<'_>) -> Html {
    let grid = table.grid();
    let mut rows = Vec::new();
    for (row, (cells, line)) in grid.iter().zip(table.lines).enumerate() {
        let cell = |(column, text): (usize, &&str)| match table.role(row, column) {
            Role::ColumnHeader => header(text, column, table, props.language),
            Role::RowHeader => html! { <span role="rowheader">{ with_ids(text) }</span> },
            Role::Cell => {
                let is_named =
                    props.focus.has_met(line) && props.focus.names(table.heading(column));
                html! {
                    <span role="cell" class={if is_named { "named" } else { "" }}>
                        { with_ids(text) }</span>
                }
            }
        };
        let cells = cells.iter().enumerate().map(cell);
        rows.push(html! { <div class={class_of(props, line)} role="row">{ for cells }</div> });
    }
    html! {
        <>
            if !rows.is_empty() { <div role="table" lang="en">{ for rows }</div> }
            { for table.lines[grid.len()..].iter().map(|line| plain_row(props, line)) }
        </>
    }
}

/// Another program may mean something else by one of Docker's headers.
fn header(cell: &str, column: usize, table: &Table<'_>, language: Language) -> Html {
    if columns::headers(&table.lines[0].text).is_empty() {
        return html! { <span role="columnheader">{ cell }</span> };
    }
    let help = columns::meaning_in(cell.trim(), &table.lines[0].text, language);
    // Tab stops once at a table, and `web/keys.js` lets the arrows walk through its headers.
    let tabindex = if column == 0 { "0" } else { "-1" };
    html! {
        <span role="columnheader" class="col" {tabindex} title={help} data-help={help}>
            { cell }</span>
    }
}

/// A text whose ids are buttons.
pub(super) fn with_ids(text: &str) -> Html {
    let (mut parts, mut from) = (Vec::new(), 0);
    for (start, end) in ids(text) {
        parts.push(html! { { &text[from..start] } });
        parts.push(html! {
            <button type="button" class="id" tabindex="-1" data-id="">{ &text[start..end] }</button>
        });
        from = end;
    }
    parts.push(html! { { &text[from..] } });
    parts.into_iter().collect()
}

/// Byte ranges of swarm ids (25 or 12 characters, base 36) and container ids (12 hex digits).
fn ids(line: &str) -> Vec<(usize, usize)> {
    let mut found = Vec::new();
    let mut start = None;
    let ends = line.char_indices().chain(std::iter::once((line.len(), ' ')));
    for (at, c) in ends {
        let part = c.is_ascii_lowercase() || c.is_ascii_digit();
        match (part, start) {
            (true, None) => start = Some(at),
            (false, Some(from)) => {
                start = None;
                let word = line.get(from..at).unwrap_or_default();
                let alone = from == 0 || line.as_bytes().get(from - 1) == Some(&b' ');
                let closed = matches!(c, ' ');
                let digits = word.bytes().filter(u8::is_ascii_digit).count();
                if alone && closed && matches!(word.len(), 12 | 25) && digits > 1 {
                    found.push((from, at));
                }
            }
            _ => {}
        }
    }
    found
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn generated_ids_are_found_and_words_are_not() {
        let line = "i1mze00xr0qlxqu38rjui2csr *   node1      Ready     Active";
        assert_eq!(ids(line), [(0, 25)]);
        assert_eq!(ids("62a1654a5729   nginx   \"/docker-entry\""), [(0, 12)]);
        assert!(ids("availability unavailable disconnected").is_empty());
    }
}
