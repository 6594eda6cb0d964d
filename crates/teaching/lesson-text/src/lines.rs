//! A lesson file line by line: where each line stands, without reading what it says.

/// Words a fence may carry.
pub const FENCES: [&str; 12] = [
    "console", "setup", "check", "feedback", "ask", "hint", "solution", "wrong", "file", "open",
    "traffic", "text",
];

/// The blocks that hold commands.
pub const TRANSCRIPTS: [&str; 4] = ["console", "setup", "solution", "wrong"];

/// Whether a line opens or closes the header: `---`, also as a word processor writes it.
#[must_use]
pub fn is_rule(line: &str) -> bool {
    let line = line.trim();
    line.len() >= 3 && line.chars().all(|c| matches!(c, '-' | '–' | '—' | '_'))
}

/// Where a line stands.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum At<'t> {
    /// In the front matter, its `---` too.
    Front,
    /// In the text. A `hint` block holds text too.
    Text,
    /// Opens or closes a block with that word.
    Fence(&'t str),
    /// In such a block.
    Block(&'t str),
}

/// A line with its number and where it stands.
pub type Placed<'t> = (u32, At<'t>, &'t str);

/// The lines of a file with their numbers.
#[must_use]
pub fn lines(text: &str) -> Vec<Placed<'_>> {
    let mut open: Option<(usize, &str)> = None;
    // The backticks of an open `hint` block, which may hold blocks with fewer of them.
    let mut hint: Option<usize> = None;
    let (mut front, mut first) = (false, true);
    let mut out = Vec::new();
    for (number, line) in (1..).zip(text.lines()) {
        let bare = line.trim_start().trim_start_matches('`');
        let ticks = line.trim_start().len() - bare.len();
        let word = bare.trim();
        let at = match open {
            _ if (first || front) && is_rule(line) => {
                front = first;
                At::Front
            }
            _ if front => At::Front,
            Some((opened, info)) if ticks >= opened && word.is_empty() => {
                open = None;
                At::Fence(info)
            }
            Some((_, info)) => At::Block(info),
            None if hint.is_some_and(|opened| ticks >= opened) => match word {
                "" => {
                    hint = None;
                    At::Fence("hint")
                }
                _ => At::Block("hint"),
            },
            None if ticks >= 3 && word == "hint" => {
                hint = Some(ticks);
                At::Fence(word)
            }
            None if ticks >= 3 && !word.contains('`') => {
                open = Some((ticks, word));
                At::Fence(word)
            }
            None => At::Text,
        };
        first &= line.trim().is_empty();
        out.push((number, at, line));
    }
    out
}

/// The lines in runs: a whole block with its fences, or one line outside all blocks.
pub fn runs<'a, 't>(mut rest: &'a [Placed<'t>]) -> impl Iterator<Item = &'a [Placed<'t>]> {
    std::iter::from_fn(move || {
        let ((_, first, _), others) = rest.split_first()?;
        let length = match first {
            At::Fence(_) => {
                others.iter().position(|line| line.1 == *first).map_or(rest.len(), |at| at + 2)
            }
            At::Front | At::Text | At::Block(_) => 1,
        };
        rest.split_off(..length)
    })
}

/// Splits at the first `->` outside quotes.
#[must_use]
pub fn split_message(text: &str) -> (&str, &str) {
    let mut quoted = false;
    let mut escaped = false;
    for (at, c) in text.char_indices() {
        match c {
            _ if escaped => escaped = false,
            '\\' if quoted => escaped = true,
            '"' => quoted = !quoted,
            '-' if !quoted => {
                if let Some(message) = text.get(at..).and_then(|t| t.strip_prefix("->")) {
                    return (text.get(..at).unwrap_or(text), message);
                }
            }
            _ => {}
        }
    }
    (text, "")
}

/// Cuts a comment: a `#` outside quotes at the start or after a blank.
#[must_use]
pub fn strip_comment(text: &str) -> &str {
    let mut quoted = false;
    let mut before = ' ';
    for (at, c) in text.char_indices() {
        match c {
            '"' if before != '\\' => quoted = !quoted,
            '#' if !quoted && before.is_whitespace() => return text.get(..at).unwrap_or(text),
            _ => {}
        }
        before = c;
    }
    text
}

/// The number of a question's line `pick N`.
#[must_use]
pub fn picked(line: &str) -> Option<usize> {
    line.trim().strip_prefix("pick ")?.parse().ok()
}

/// Whether a line of an `ask` block is an indented `when` line.
#[must_use]
pub fn is_outcome(line: &str) -> bool {
    line.starts_with([' ', '\t']) && line.trim_start().starts_with("when ")
}

/// Whether a line gives its block only to those who drew some value: `if defeito == rede`.
#[must_use]
pub fn is_choice(line: &str) -> bool {
    matches!(line.split_whitespace().collect::<Vec<_>>()[..], ["if", _, "==" | "!=", _])
}

/// Whether a line of a `feedback` block holds conditions: it begins with `when` or with `or`.
#[must_use]
pub fn is_condition(line: &str) -> bool {
    line.starts_with("when ") || line.starts_with("or ")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_line_knows_where_it_stands() {
        let text = "---\nid: x\n---\n# T\n````text\n```ask\n````\n```ask\nid a\n```\n---\n";
        let at: Vec<At<'_>> = lines(text).into_iter().map(|(_, at, _)| at).collect();
        let (front, fence) = (At::Front, At::Fence("text"));
        assert_eq!(at[..4], [front, front, front, At::Text]);
        assert_eq!(at[4..7], [fence, At::Block("text"), fence]);
        assert_eq!(at[7..], [At::Fence("ask"), At::Block("ask"), At::Fence("ask"), At::Text]);
    }

    #[test]
    fn a_hint_holds_text_and_blocks_and_is_one_run() {
        let all = lines("````hint\nVeja.\n```console\nls\n```\n````\nFim.\n");
        assert_eq!([all[1].1, all[3].1], [At::Text, At::Block("console")]);
        assert_eq!(runs(&all).map(<[_]>::len).collect::<Vec<_>>(), [6, 1]);
    }
}
