//! A page of MkDocs Material in pieces: tabs, notes, fences and the prose between them. Knows the
//! dialect, not what is done with it.

/// A piece of a page, with the line it begins in.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Piece {
    pub(super) line: u32,
    pub(super) what: What,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum What {
    /// Markdown without anything of MkDocs in it.
    Prose(String),
    Heading(usize, String),
    /// A fenced block: its language in small letters, its text.
    Fence(String, String),
    /// The `title="…"` of the block that follows.
    Title(String),
    /// A tab: its title and what it holds.
    Tab(String, Vec<Piece>),
    /// `!!!` or `???`: whether it is folded, its title, what it holds.
    Note(bool, String, Vec<Piece>),
}

/// Reads a page (without its front matter, which MkDocs does not show either).
pub(super) fn read(text: &str) -> Vec<Piece> {
    let lines: Vec<(u32, String)> = (1..)
        .zip(text.lines().map(|line| line.replace('\t', "    ").replace('\u{a0}', " ")))
        .collect();
    let ends = lines.iter().skip(1).position(|(_, line)| line == "---");
    let front = lines.first().is_some_and(|(_, line)| line == "---");
    let body = ends.filter(|_| front).map_or(0, |end| end + 2);
    pieces(lines.get(body..).unwrap_or_default())
}

fn pieces(lines: &[(u32, String)]) -> Vec<Piece> {
    let mut out = Vec::new();
    let (mut at, mut list) = (0_usize, List::default());
    while let Some((line, text)) = lines.get(at) {
        let rest = lines.get(at + 1..).unwrap_or_default();
        let above = at.checked_sub(1).and_then(|at| lines.get(at)).map_or("", |(_, l)| l.trim());
        let apart = above.is_empty() || above.starts_with('#') || above.ends_with(':');
        list.follow(text, above.is_empty());
        let (what, used) = if let Some(fence) = fence(text, rest) {
            out.extend(title(text).map(|title| Piece { line: *line, what: What::Title(title) }));
            fence
        } else if let Some(used) = comment(text, rest) {
            at += used;
            continue;
        } else if let Some(block) = paragraph(text, rest).filter(|_| apart) {
            block
        } else if let Some((sign, title)) = opening(text) {
            let (body, used) = indented(rest);
            let body = pieces(&body);
            let what = match sign {
                "===" => What::Tab(title, body),
                sign => What::Note(sign.starts_with('?'), title, body),
            };
            (what, used)
        } else if let Some(quotation) = quotation(&lines[at..], above) {
            quotation
        } else if let Some(heading) = heading(text) {
            (heading, 0)
        } else {
            if !text.trim_start().starts_with("{:") {
                prose(*line, &plain(unindented(text, list.lost)), &mut out);
            }
            at += 1;
            continue;
        };
        // The text of a block begins one line below its fence, also where the page has none.
        let is_unfenced = matches!(what, What::Fence(..)) && fence(text, &[]).is_none();
        out.push(Piece { line: line - u32::from(is_unfenced), what });
        list.lost = list.margin();
        at += 1 + used;
    }
    out.retain(|piece| !matches!(&piece.what, What::Prose(text) if text.trim().is_empty()));
    out
}

/// The open items of nested lists.
#[derive(Default)]
struct List {
    /// The column at which the text of each item begins.
    margins: Vec<usize>,
    /// The margin of the item that a block has interrupted. In the lesson that block ends the list,
    /// so the rest of the item would be read as code if it kept its indentation.
    lost: usize,
}

impl List {
    fn margin(&self) -> usize {
        self.margins.last().copied().unwrap_or(0)
    }

    fn follow(&mut self, line: &str, is_after_blank: bool) {
        let item = item_margin(line);
        if item.is_some() || is_after_blank && !line.trim().is_empty() {
            let indent = line.len() - line.trim_start().len();
            self.margins.retain(|margin| *margin <= indent);
            self.lost = self.lost.min(self.margin());
            self.margins.extend(item);
        }
    }
}

/// The column behind the marker, if the line begins a list item.
fn item_margin(line: &str) -> Option<usize> {
    let text = line.trim_start();
    let after_number = text.trim_start_matches(|c: char| c.is_ascii_digit());
    let signs: &[char] = if after_number == text { &['-', '*', '+'] } else { &['.', ')'] };
    let rest = after_number.strip_prefix(signs)?.strip_prefix(' ')?;
    Some(line.len() - rest.trim_start().len())
}

fn unindented(line: &str, indent: usize) -> &str {
    let blanks = line.len() - line.trim_start_matches(' ').len();
    &line[blanks.min(indent)..]
}

/// A quotation with a block in it is a note without a title.
fn quotation(lines: &[(u32, String)], above: &str) -> Option<(What, usize)> {
    if above.starts_with('>') {
        return None;
    }
    let inside = |(number, line): &(u32, String)| {
        Some((*number, unindented(line.trim_start().strip_prefix('>')?, 1).to_owned()))
    };
    let body = Vec::from_iter(lines.iter().map_while(inside));
    let has_block = body.iter().any(|(_, line)| fence(line, &[]).is_some());
    has_block.then(|| (What::Note(false, String::new(), pieces(&body)), body.len() - 1))
}

/// A line of prose joins the lines before it.
fn prose(line: u32, text: &str, out: &mut Vec<Piece>) {
    // lines that only part the page: a lesson has steps
    let rule = text.trim();
    let rule = rule.len() >= 3 && ["-", "*", "_"].iter().any(|c| rule.replace(c, "").is_empty());
    let text = if rule { "" } else { text };
    match out.last_mut() {
        Some(Piece { what: What::Prose(before), .. }) => {
            before.push('\n');
            before.push_str(text);
        }
        _ if text.is_empty() => {}
        _ => out.push(Piece { line, what: What::Prose(text.to_owned()) }),
    }
}

/// A fence, wherever it is indented to, and the lines it takes.
fn fence(first: &str, rest: &[(u32, String)]) -> Option<(What, usize)> {
    let text = first[item_margin(first).unwrap_or(0)..].trim_start();
    let sign = text.chars().next().filter(|c| matches!(c, '`' | '~'))?;
    let marks = text.chars().take_while(|c| *c == sign).count();
    if marks < 3 || text.trim_start_matches(sign).contains("```") {
        return None;
    }
    let indent = first.len() - text.len();
    let info = text.trim_start_matches(sign).trim();
    let closes = |line: &str| {
        let line = line.trim();
        line.len() >= marks && line.chars().all(|c| c == sign)
    };
    let end = rest.iter().position(|(_, line)| closes(line)).unwrap_or(rest.len());
    let body = Vec::from_iter(rest.iter().take(end).map(|(_, line)| unindented(line, indent)));
    let language = info.trim_start_matches(['{', ' ', '.']).split([' ', '{', '}', ',', ':']).next();
    let language = language.filter(|word| !word.contains('=')).unwrap_or_default().to_lowercase();
    Some((What::Fence(language, body.join("\n")), end + 1))
}

fn title(fence: &str) -> Option<String> {
    let (_, rest) = ["title=", "filename=", ":"].iter().find_map(|key| fence.split_once(key))?;
    rest.split(['"', '\'', '}']).find(|part| !part.is_empty()).map(|title| title.trim().to_owned())
}

/// The number of lines of an HTML comment: no reader sees the blocks in it.
fn comment(first: &str, rest: &[(u32, String)]) -> Option<usize> {
    first.trim_start().strip_prefix("<!--")?;
    if first.contains("-->") {
        return first.trim_end().ends_with("-->").then_some(1);
    }
    rest.iter().position(|(_, line)| line.contains("-->")).map(|end| end + 2)
}

/// Commands without a fence: a paragraph of their own, indented or not.
fn paragraph(first: &str, rest: &[(u32, String)]) -> Option<(What, usize)> {
    let code = first.trim().strip_prefix('`').and_then(|line| line.strip_suffix('`'));
    let first = code.unwrap_or(first);
    if first.contains('`') || !super::terminal::stands_alone(first) {
        return None;
    }
    let more = rest.iter().map(|(_, line)| line.as_str());
    let more =
        more.take_while(|line| code.is_none() && !line.trim().is_empty() && !line.contains("```"));
    let lines: Vec<&str> = [first].into_iter().chain(more).collect();
    Some((What::Fence("sh".into(), lines.join("\n")), lines.len() - 1))
}

/// `=== "Title"`, `!!! note "Title"`, `??? note`.
fn opening(line: &str) -> Option<(&'static str, String)> {
    let sign = ["===", "!!!", "???"].into_iter().find(|sign| line.starts_with(*sign))?;
    let rest = line.trim_start_matches(['=', '!', '?', '+']).trim();
    let title = match rest.split_once('"') {
        Some((_, title)) => title.trim_end_matches('"').to_owned(),
        // a line of `===` under a title makes it a heading
        None if sign == "===" => return None,
        None => rest.split_whitespace().next().unwrap_or("Nota").to_owned(),
    };
    Some((sign, title))
}

/// The indented lines that follow, without four blanks, and how many they are.
fn indented(lines: &[(u32, String)]) -> (Vec<(u32, String)>, usize) {
    let inside = |line: &str| line.trim().is_empty() || line.starts_with("    ");
    let count = lines.iter().take_while(|(_, line)| inside(line)).count();
    let cut = |(number, line): &(u32, String)| (*number, line.get(4..).unwrap_or("").to_owned());
    (lines.iter().take(count).map(cut).collect(), count)
}

fn heading(line: &str) -> Option<What> {
    let level = line.chars().take_while(|c| *c == '#').count();
    let text = line.get(level..)?.strip_prefix(' ')?;
    let text = plain(text.trim().trim_end_matches('#'));
    // `## Title { #anchor }`
    let text = text.split(" {").next().unwrap_or_default().trim().to_owned();
    (1..=6).contains(&level).then_some(What::Heading(level, text))
}

/// Without the attribute lists behind links and pictures.
fn plain(line: &str) -> String {
    let mut out = String::new();
    let mut rest = line;
    while let Some(at) = rest.find("){") {
        let (before, after) = rest.split_at(at + 1);
        out.push_str(before);
        rest = after.split_once('}').map_or("", |(_, tail)| tail);
    }
    out + rest
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_dialect_is_taken_apart() {
        let page = "---\na: b\n---\n# Título\n\nVeja [a](https://a.b){:target=\"_blank\"} e\n\
                    ![x](https://c.d/e.png){ loading=lazy }.\n\n----\n\n=== \"Execute\"\n\
                    \n    ```bash\n    ls -l\n    ```\n\n\
                    \x20   + nota\n\n=== \"Saida\"\n\n    ```bash\n      a\n    ```\n\n\
                    ??? note \"Mais\"\n\n    Texto.\n\n!!! tip\n    Já.\n";
        let found = read(page);
        let what: Vec<&What> = found.iter().map(|piece| &piece.what).collect();
        assert_eq!(what.len(), 6, "{what:#?}");
        assert_eq!((found[0].line, what[0]), (4, &What::Heading(1, "Título".into())));
        let What::Prose(prose) = what[1] else { panic!("{what:?}") };
        assert_eq!(prose.trim(), "Veja [a](https://a.b) e\n![x](https://c.d/e.png).");
        let What::Tab(title, body) = what[2] else { panic!("{what:?}") };
        assert_eq!((title.as_str(), body.len()), ("Execute", 2));
        assert_eq!(
            (body[0].line, &body[0].what),
            (13, &What::Fence("bash".into(), "ls -l".into()))
        );
        let What::Tab(_, body) = what[3] else { panic!("{what:?}") };
        assert_eq!(body[0].what, What::Fence("bash".into(), "  a".into()));
        assert!(matches!(what[4], What::Note(true, title, _) if title == "Mais"));
        assert!(matches!(what[5], What::Note(false, title, _) if title == "tip"));
    }
}
