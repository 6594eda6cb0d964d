//! Mistakes in the outline of a lesson file: a block that stays open, a fence under another name, a
//! heading that begins no step. One of them brings many other findings, so it is reported alone.

use crate::Position;
use crate::format::diagnostic::{Findings, nearest};
use lesson_text::lines::{At, FENCES, Placed as Line, TRANSCRIPTS, lines};
use locale::say;

/// The line of a mistake, the mistake, and its fix.
type Cause = (u32, String, String);

/// Reports the mistake, if the outline has one.
pub fn look(text: &str, found: &mut Findings) {
    let lines = lines(text);
    let looks = [fences, comments, details, names, solutions, headings];
    if let Some((line, message, help)) = looks.iter().find_map(|look| look(&lines)) {
        found.error(Position::of(line), "E010", message, help);
    }
}

fn cause(line: u32, message: String, help: String) -> Option<Cause> {
    Some((line, message, help))
}

fn fences(lines: &[Line<'_>]) -> Option<Cause> {
    let mut open: Option<(u32, bool)> = None;
    for (number, at, line) in lines {
        let line = line.trim();
        let word = line.trim_start_matches(['`', '´', '\'', '‘', '’', '\\']);
        let marked = line.len() >= word.len() + 2;
        let ours = marked && FENCES.contains(&word);
        match (at, open) {
            (At::Fence(_), _) => open = open.xor(Some((*number, line.starts_with("````")))),
            (At::Text, _) if ours => {
                return cause(
                    *number,
                    say!("finding.outline.bad-opening"),
                    say!("finding.outline.bad-opening.help", block = word),
                );
            }
            (At::Block(info), Some((_, false))) if marked && word.is_empty() && *info != "file" => {
                return cause(
                    *number,
                    say!("finding.outline.bad-closing"),
                    say!("finding.outline.bad-closing.help"),
                );
            }
            (At::Block(""), Some((from, false))) if ours => {
                let help = say!("finding.outline.stray-fence.help");
                return cause(from, say!("finding.outline.stray-fence"), help);
            }
            (At::Block("hint"), Some((_, false))) if ours && word == "console" => {
                let help = say!("finding.outline.block-in-hint.help");
                return cause(*number, say!("finding.outline.block-in-hint"), help);
            }
            (At::Block(info), Some((from, long)))
                if !["file", "markdown"].contains(info)
                    && (!long || FENCES.contains(info) && *info != "text")
                    && (ours || line == "</details>") =>
            {
                let ticks = if long { "````" } else { "```" };
                let help = say!("finding.outline.open-block.help", ticks, line = number);
                return cause(from, say!("finding.outline.open-block"), help);
            }
            (At::Block("file"), Some((from, false))) if ours => {
                return cause(
                    from,
                    say!("finding.outline.open-block"),
                    say!("finding.outline.open-file.help"),
                );
            }
            _ => {}
        }
    }
    None
}

fn text<'a>(lines: &'a [Line<'a>]) -> impl Iterator<Item = (u32, &'a str)> {
    lines.iter().filter(|line| line.1 == At::Text).map(|line| (line.0, line.2.trim()))
}

fn comments(lines: &[Line<'_>]) -> Option<Cause> {
    let closed = lines.iter().rfind(|line| line.2.contains("-->")).map_or(0, |line| line.0);
    let (open, _) = text(lines).find(|(at, line)| *at > closed && line.starts_with("<!--"))?;
    cause(open, say!("finding.outline.open-comment"), say!("finding.outline.open-comment.help"))
}

fn details(lines: &[Line<'_>]) -> Option<Cause> {
    let mut open = Vec::new();
    let count = |tag| text(lines).filter(|(_, line)| line.contains(tag)).count();
    let unbalanced = count("<details") > count("</details>");
    for (number, line) in text(lines) {
        if line.starts_with("## ") && !open.is_empty() {
            break;
        }
        if ["<details>", "<details/>", "</detail>"].contains(&line)
            && !open.is_empty()
            && unbalanced
        {
            return cause(
                number,
                say!("finding.outline.bad-details-end"),
                say!("finding.outline.bad-details-end.help"),
            );
        }
        if line.starts_with("<details") {
            open.push(number);
        }
        if line.contains("</details>") {
            open.pop();
        }
    }
    cause(
        *open.first()?,
        say!("finding.outline.open-details"),
        say!("finding.outline.open-details.help"),
    )
}

/// A block of ours under another name. Notion and other editors rename languages they do not know.
fn names(lines: &[Line<'_>]) -> Option<Cause> {
    lines.windows(2).find_map(|pair| {
        let [(number, At::Fence(info), _), (_, At::Block(_), first)] = pair else { return None };
        let word = info.split([' ', ':', '{']).next()?;
        let begins = [
            ("step ", "check"),
            ("when ", "feedback"),
            ("node1:/", "file"),
            ("manager1:/", "file"),
        ];
        let by_content = begins.iter().find(|row| first.starts_with(row.0)).map(|row| row.1);
        let meant = match by_content {
            Some("check") if word == "wrong" => return None,
            Some(meant) if TRANSCRIPTS.contains(&word) => meant,
            _ if FENCES.contains(&word) => return None,
            _ => by_content.or_else(|| nearest(word, FENCES).filter(|meant| *meant != "text"))?,
        };
        let message = say!("finding.outline.renamed-block", name = info, meant);
        cause(*number, message, say!("finding.outline.renamed-block.help", meant))
    })
}

/// Commands under «Solução», in a block that is not played.
fn solutions(lines: &[Line<'_>]) -> Option<Cause> {
    let mut parts = lines.split(|line| line.2.contains("<summary>Solu")).skip(1);
    parts.find_map(|part| {
        let inside = part.iter().take_while(|line| !line.2.contains("</details>"));
        let mut fences = inside.filter(|line| matches!(line.1, At::Fence(_)));
        let (first, ..) = fences.clone().next()?;
        let played = fences.any(|line| matches!(line.1, At::Fence("solution" | "console")));
        cause(
            *first,
            say!("finding.outline.unplayed-solution"),
            say!("finding.outline.unplayed-solution.help"),
        )
        .filter(|_| !played)
    })
}

/// A line that looks like a step's title, above a `check` block that has no `##` of its own.
fn headings(lines: &[Line<'_>]) -> Option<Cause> {
    let (mut titled, mut like, mut before) = (false, None, (At::Front, ""));
    for (number, at, line) in lines {
        let line = line.trim();
        let underlines =
            |signs| line.starts_with(signs) && before.0 == At::Text && !before.1.is_empty();
        let numbered =
            line.trim_start_matches(['#', ' ']).starts_with(|c: char| c.is_ascii_digit());
        match at {
            At::Text if line.starts_with("## ") || line.starts_with("##\t") || underlines("--") => {
                titled = true
            }
            At::Text if underlines("==") => like = Some(number - 1),
            At::Text if line.starts_with("##") || line.starts_with('#') && numbered => {
                like = Some(*number)
            }
            At::Text if line.starts_with("**") && line.ends_with("**") => {
                like = like.or(Some(*number))
            }
            At::Fence("check") if line.ends_with("check") => {
                if let Some(like) = like.filter(|_| !titled) {
                    let help = say!("finding.outline.bad-heading.help");
                    return cause(like, say!("finding.outline.bad-heading"), help);
                }
                (titled, like) = (false, None);
            }
            At::Front | At::Text | At::Fence(_) | At::Block(_) => {}
        }
        before = (*at, line);
    }
    None
}
