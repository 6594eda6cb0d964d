//! Which lines are news. A bar that grows, a countdown and a clock are only redrawn.

use crate::terminal::columns;
use crate::terminal::lines::bar_in;
use terminal::{Block, Line};

/// The units in which Docker gives an age or a countdown.
const UNITS: [&str; 4] = ["second", "minute", "hour", "day"];
/// The words that may stand in the place of an amount.
const VAGUE: [&str; 7] = ["a", "an", "about", "About", "less", "Less", "than"];

/// The lines and notes that a block has gained or rewritten. With `has_echo`, the line that stood
/// last holds what the student has typed behind it.
pub(super) fn printed(before: &Block, now: &Block, has_echo: bool) -> Vec<Line> {
    let gone = now.dropped.saturating_sub(before.dropped) as usize;
    let old_lines = before.lines.get(gone..).unwrap_or_default();
    let mut news = Vec::new();
    for (at, line) in now.lines.iter().enumerate() {
        let is_echo = has_echo && at + 1 == old_lines.len();
        if old_lines.get(at).is_none_or(|old| !is_echo && !is_same(old, line)) {
            news.push(line.clone());
        }
    }
    let old_notes = before.notes_below();
    for note in now.notes_below().into_iter().filter(|note| !old_notes.contains(note)) {
        news.push(Line { note: Some(note.into()), ..Line::default() });
    }
    news
}

/// The lines of a screen that `other` has nowhere, below the headings of their table.
pub(super) fn missing_from(other: &[Line], screen: &[Line]) -> Vec<Line> {
    let known: Vec<_> = other.iter().map(|line| gist(&line.text)).collect();
    let (mut news, mut headings) = (Vec::new(), None);
    for line in screen {
        if !known.contains(&gist(&line.text)) {
            news.extend(headings.take());
            news.push(line.clone());
        } else if !columns::headings(&line.text).is_empty() {
            headings = Some(line.clone());
        }
    }
    news
}

fn is_same(old: &Line, new: &Line) -> bool {
    old == new || old.note == new.note && gist(&old.text) == gist(&new.text)
}

/// The words of a line before its progress bar.
pub(super) fn words(line: &str) -> impl Iterator<Item = &str> {
    line[..bar_in(line).unwrap_or(line.len())].split_whitespace()
}

/// Those words without the ones that change by themselves.
fn gist(line: &str) -> Vec<&str> {
    let mut kept: Vec<&str> = Vec::new();
    for word in words(line) {
        if UNITS.contains(&word.trim_end_matches('s')) {
            while kept.pop_if(|last| is_number(last) || VAGUE.contains(last)).is_some() {}
        } else if !is_gauge(word) {
            kept.push(word);
        }
    }
    kept
}

pub(super) fn is_number(word: &str) -> bool {
    word.bytes().all(|byte| byte.is_ascii_digit() || byte == b'.') && !word.is_empty()
}

/// A stopwatch, a share, a size, the time of day, or the dots of a spinner.
fn is_gauge(word: &str) -> bool {
    let amount = word.strip_suffix(['s', '%', 'B']).unwrap_or_default();
    is_number(amount.trim_end_matches(['k', 'K', 'M', 'G', 'i']))
        || word.split(':').map(is_number).eq([true; 3])
        || word.starts_with(|first| ('\u{2800}'..='\u{28ff}').contains(&first))
}

#[cfg(test)]
mod tests {
    use super::gist;

    #[test]
    fn time_that_passes_is_no_news_and_a_state_or_a_count_is() {
        for (old, new, is_news) in [
            ("Running less than a second ago", "Running  about a minute ago", false),
            ("verify: Waiting 5 seconds to verify", "verify: Waiting 4 seconds to verify", false),
            ("a1: Downloading [=>  ] 1MB/9MB", "a1: Downloading [===>] 8MB/9MB", false),
            ("Every 2.0s: date 10:00:01", "Every 2.0s: date 10:00:03", false),
            ("web 0.12% 3.1MiB", "web 0.40% 3.2MiB", false),
            ("1/3: preparing [==>  ]", "1/3: running   [====>]", true),
            ("web replicated 2/3", "web replicated 3/3", true),
            ("web *:80->80/tcp", "web *:81->80/tcp", true),
            ("Running 5 seconds ago", "Failed 5 seconds ago", true),
        ] {
            assert_eq!(gist(old) != gist(new), is_news, "{old} | {new}");
        }
    }
}
