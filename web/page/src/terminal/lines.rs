//! What commands printed, row by row: generated ids can be clicked into the prompt, the headers of
//! docker's tables say what their columns mean.

use super::columns;
use super::wide_table::WideTable;
use crate::picture::pointed::speaks;
use locale::{Tongue, say};
use share::Rc;
use shell::Block;
use yew::prelude::*;

/// The rows of a command; those with the word `sign` are marked. The lesson's words in `sought`
/// may name columns of a table.
pub(super) fn lines(
    tongue: Tongue,
    block: &Rc<Block>,
    sign: Option<&str>,
    width: u32,
    sought: &AttrValue,
) -> Html {
    let heads: Vec<_> = block.lines.iter().map(|line| columns::headers(&line.text)).collect();
    // Only a table keeps its lines whole, and is moved sideways.
    let table = heads.iter().any(|heads| !heads.is_empty());
    let is_headed = block.lines.first().is_some_and(|line| columns::is_heading(&line.text));
    // A table's header is its first row, or comes again while a command repaints.
    let row = |(line, heads): (&shell::Line, &Vec<_>)| {
        // and docker's bars, which are as wide as a table
        let whole = table || is_headed || line.text.contains("[=") || line.text.contains("[>");
        let class = match (line.stderr, whole) {
            _ if sign.is_some_and(|sign| speaks(&line.text, sign)) => "row whole hl",
            (true, _) => "row e",
            (false, true) => "row whole",
            (false, false) => "row",
        };
        match (&line.note, heads.as_slice()) {
            (Some(note), _) => note_row(note, tongue),
            (None, []) => text_row(class, &line.text),
            (None, heads) => header_row(&line.text, heads, tongue),
        }
    };
    let rows = html! { <>{ for block.lines.iter().zip(&heads).map(row) }</> };
    let wide = |line: &shell::Line| line.text.trim_end().chars().count() > width as usize;
    html! {
        <>
            if block.dropped > 0 {
                <div class="row d">
                    { say!(tongue => "page.lines-dropped", count = block.dropped) }</div>
            }
            if table && block.lines.iter().any(wide) {
                <WideTable {tongue} block={block.clone()} {rows} width={width as usize} {sought} />
            } else {
                { rows }
            }
        </>
    }
}

/// A note of the lab, in the reader's language.
pub(super) fn note_row(note: &api::Note, tongue: Tongue) -> Html {
    html! { <div class="row wrap means" data-note="">{ note.worded(&tongue.wording()) }</div> }
}

/// The screen of a program that draws all of it.
pub(super) fn whole_screen(screen: &[String]) -> Html {
    html! { <>{ for screen.iter().map(|line| text_row("row whole", line)) }</> }
}

fn header_row(line: &str, headers: &[(usize, usize)], tongue: Tongue) -> Html {
    let word = |(start, end): &(usize, usize)| line.get(*start..*end).unwrap_or_default();
    let first = headers.first().map(word).unwrap_or_default();
    let parts = pieces(line, headers, |header| {
        let help = columns::meaning(header, first, tongue);
        html! { <span class="col" tabindex="-1" title={help} data-help={help}>{ header }</span> }
    });
    html! { <div class="row whole">{ for parts }</div> }
}

/// A line in pieces: those at `places` drawn by `draw`, the others as they are.
fn pieces(line: &str, places: &[(usize, usize)], draw: impl Fn(&str) -> Html) -> Vec<Html> {
    let mut parts = Vec::new();
    let mut from = 0;
    for (start, end) in places {
        parts.push(html! { { line.get(from..*start).unwrap_or_default() } });
        parts.push(draw(line.get(*start..*end).unwrap_or_default()));
        from = *end;
    }
    parts.push(html! { { line.get(from..).unwrap_or_default() } });
    parts
}

pub(super) fn text_row(class: &'static str, line: &str) -> Html {
    match ids(line).as_slice() {
        [] => html! { <div class={class}>{ line }</div> },
        found => {
            let parts = pieces(line, found, |id| {
                html! { <button type="button" class="id" tabindex="-1" data-id="">{ id }</button> }
            });
            html! { <div class={class}>{ for parts }</div> }
        }
    }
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
