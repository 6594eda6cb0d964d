//! A lesson file line by line: where each line stands, without reading what it says.

/// Words a fence may carry.
pub const FENCES: [&str; 10] =
    ["console", "setup", "check", "feedback", "ask", "solution", "wrong", "file", "open", "text"];

/// The blocks that hold commands.
pub(crate) const TRANSCRIPTS: [&str; 4] = ["console", "setup", "solution", "wrong"];

/// Whether a line opens or closes the header: `---`, also as a word processor writes it.
pub(crate) fn is_rule(line: &str) -> bool {
    let line = line.trim();
    line.len() >= 3 && line.chars().all(|c| matches!(c, '-' | '–' | '—' | '_'))
}

/// Where a line stands.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum At<'t> {
    /// In the front matter, its `---` too.
    Front,
    /// In the text.
    Text,
    /// Opens or closes a block with that word.
    Fence(&'t str),
    /// In such a block.
    Block(&'t str),
}

/// The lines of a file with their numbers.
pub fn lines(text: &str) -> Vec<(u32, At<'_>, &str)> {
    let mut open: Option<(usize, &str)> = None;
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
}
