//! A table of docker's that is wider than the terminal. One click folds its cells so that all
//! columns are in view; the text stays Docker's.

use super::columns;
use super::lines::text_row;
use crate::widgets::yes;
use locale::{Tongue, text};
use share::Rc;
use shell::Block;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub(super) tongue: Tongue,
    pub(super) block: Rc<Block>,
    /// The lines as the terminal draws them.
    pub(super) rows: Html,
    /// The table begins folded.
    pub(super) folded: bool,
}

#[component]
pub(super) fn WideTable(props: &Props) -> Html {
    let tongue = props.tongue;
    let folded = use_state(|| props.folded);
    let on = *folded;
    html! {
        <>
            { if on { fold(&props.block) } else { props.rows.clone() } }
            // The style sheet writes the label, which keeps it out of copied text.
            <button type="button" class="fold" aria-pressed={yes(on)}
                aria-label={text!(tongue => "page.all-columns")}
                data-fold="" onclick={Callback::from(move |_| folded.set(!on))} />
        </>
    }
}

/// Each table of a command's output, cell by cell.
fn fold(block: &Block) -> Html {
    let tables = block.lines.chunk_by(|_, next| columns::headers(&next.text).is_empty());
    let table = |lines: &[shell::Line]| {
        let head = lines.first().map_or("", |line| &line.text);
        let starts: Vec<usize> = columns::headers(head).iter().map(|(start, _)| *start).collect();
        let names = cells(head, &starts).unwrap_or_default();
        let row = |line: &shell::Line| match cells(&line.text, &starts) {
            Some(cells) => html! {
                <tr>{ for cells.iter().zip(&names).map(|(cell, name)| html! {
                    <td data-column={name.clone()}>{ text_row("cell", cell) }</td>
                }) }</tr>
            },
            None => html! { <tr><td colspan="99">{ text_row("cell", &line.text) }</td></tr> },
        };
        html! { <table class="folded">{ for lines.iter().map(row) }</table> }
    };
    html! { <>{ for tables.map(table) }</> }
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
    use super::cells;

    #[test]
    fn a_row_is_cut_by_characters_and_other_lines_stay_whole() {
        assert_eq!(cells("a…c   d e   f", &[0, 6, 12, 20]).unwrap(), ["a…c", "d e", "f", ""]);
        assert_eq!(cells("no such service", &[0, 6]), None);
        assert_eq!(cells("text", &[]), None);
    }
}
