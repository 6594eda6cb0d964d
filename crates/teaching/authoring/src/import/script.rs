//! A page's pieces as what a lesson is made of: prose, headings, and commands with the output that
//! the page shows for them.

use super::page::{Piece, What};
use super::terminal;
use crate::page_commands::Quoted;
use crate::page_commands::programs;
use crate::page_commands::words::split;
use lesson::checks::eval::bare;
use lesson::format::diagnostic::nearest;
use lesson_text::lines::TRANSCRIPTS;

/// One thing after the other.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Item {
    /// Markdown, and the line it begins in.
    Prose(u32, String),
    /// A note about the last commands, beside them.
    Aside(u32, String),
    Heading(String),
    /// The line of a note, and its commands. They are only read.
    InNote(u32, Vec<String>),
    /// Commands typed one after the other, each with its line.
    Commands(Vec<(u32, Quoted)>),
    /// A text only to be read, with its language.
    Shown {
        line: u32,
        language: String,
        /// The block's own title; often the name of a file.
        title: String,
        text: String,
    },
}

impl Item {
    pub(super) fn prose(&self) -> Option<&str> {
        if let Self::Prose(_, text) | Self::Aside(_, text) = self { Some(text) } else { None }
    }

    pub(super) fn commands(&self) -> impl Iterator<Item = &Quoted> {
        let commands = if let Self::Commands(commands) = self { commands.as_slice() } else { &[] };
        commands.iter().map(|(_, quoted)| quoted)
    }
}

/// The prose of these items as one text.
pub(super) fn prose<'a>(items: impl Iterator<Item = &'a Item>) -> String {
    Vec::from_iter(items.filter_map(Item::prose)).join("\n\n")
}

/// Languages in which a page shows a terminal.
const TERMINAL: &[&str] = &[
    "bash",
    "sh",
    "shell",
    "zsh",
    "console",
    "terminal",
    "shell-session",
    "shellsession",
    "sh-session",
    "bash-session",
    "shell-script",
    "powershell",
    "ps1",
    "cmd",
    "text",
    "txt",
    "plain",
    "plaintext",
    "none",
    "output",
    "docker",
];

/// The items of a page, and its title. A heading at the very top goes before the front matter's.
pub(super) fn items(pieces: &[Piece], front_title: Option<String>) -> (String, Vec<Item>) {
    let has_heading = matches!(pieces.first(), Some(Piece { what: What::Heading(1, _), .. }));
    let title = front_title.filter(|_| !has_heading).unwrap_or_default();
    let mut reader = Reader { title, ..Reader::default() };
    reader.all(pieces);
    (reader.title, reader.items)
}

#[derive(Default)]
struct Reader {
    title: String,
    items: Vec<Item>,
    /// The next block is what the last command prints.
    output_follows: bool,
    /// The same tab holds a command above.
    beside: bool,
    in_tab: bool,
    /// The title of the next block.
    caption: String,
    /// The last compose file shown.
    compose: String,
}

impl Reader {
    fn all(&mut self, pieces: &[Piece]) {
        for piece in pieces {
            match &piece.what {
                What::Heading(1, text) if self.title.is_empty() => self.title.clone_from(text),
                What::Heading(_, text) => {
                    self.beside = false;
                    self.items.push(Item::Heading(text.clone()));
                }
                What::Prose(text) => self.prose(piece.line, text),
                What::Fence(language, text) => self.fence(piece.line, language, text),
                What::Title(title) => self.caption.clone_from(title),
                What::Tab(title, body) => self.tab(piece.line, title, body),
                What::Note(folded, title, body) => {
                    let text = note(*folded, title, body);
                    self.items.push(Item::Prose(piece.line, text));
                    let commands = commands_of_note(body);
                    if !commands.is_empty() {
                        self.items.push(Item::InNote(piece.line, commands));
                    }
                }
            }
        }
    }

    /// `Saída:` at its end says what the next block is.
    fn prose(&mut self, line: u32, text: &str) {
        let text = text.trim_matches('\n');
        let (before, last) = text.rsplit_once('\n').unwrap_or(("", text));
        let words = bare(last).to_lowercase();
        let ends = |word: &&str| words.trim().trim_end_matches(':').ends_with(word);
        let says = ["saida", "output", "salida"].iter().any(ends) && words.trim().len() < 24;
        let text = if says { before } else { text };
        self.output_follows = says;
        if !text.trim().is_empty() {
            let item = if self.beside { Item::Aside } else { Item::Prose };
            self.items.push(item(line, text.to_owned()));
        }
    }

    fn tab(&mut self, line: u32, title: &str, body: &[Piece]) {
        let word = bare(title).to_lowercase();
        if matches!(word.trim(), "saida" | "output" | "resultado") {
            self.output_follows = true;
        } else if !matches!(word.trim(), "execute" | "comando")
            && word.parse::<u32>().is_err()
            && !word.starts_with("docker ")
        {
            self.items.push(Item::Prose(line, format!("**{}**", title.trim())));
        }
        self.in_tab = true;
        self.all(body);
        self.in_tab = false;
        (self.output_follows, self.beside) = (false, false);
    }

    fn fence(&mut self, line: u32, language: &str, text: &str) {
        let follows = std::mem::take(&mut self.output_follows);
        let title = std::mem::take(&mut self.caption);
        let compose = is_compose(text);
        // Play with Docker: `.term2` is the terminal of node2
        let term = language.strip_prefix("term").filter(|n| n.parse::<u8>().is_ok());
        let terminal = language.is_empty() || term.is_some() || TERMINAL.contains(&language);
        let mut commands =
            terminal::commands(text, term.is_some() || ["bash", "sh", "shell"].contains(&language));
        let is_pasted = text.starts_with("#!")
            && self.last_command().is_some_and(|last| edited(&last.run).is_some());
        let file = is_pasted
            || is_file(&title)
            || compose && !text.contains("cat ") && !text.contains("<<");
        let is_transcript = terminal || nearest(language, TRANSCRIPTS).is_some();
        if is_transcript && !follows && !file && !commands.is_empty() {
            for (at, quoted) in &mut commands {
                *at += line + 1;
                if let Some(number) = term.filter(|_| quoted.machine.is_empty()) {
                    quoted.machine = format!("node{number}");
                }
                if quoted.shows.lines().any(|line| line == "services:") {
                    self.compose.clone_from(&quoted.shows);
                }
                quoted.compose.clone_from(&self.compose);
            }
            self.beside = self.in_tab;
            self.items.push(Item::Commands(commands));
            return;
        }
        if compose {
            text.clone_into(&mut self.compose);
        }
        if let Some(last) = self.last_command().filter(|last| last.shows.is_empty()) {
            if edited(&last.run).is_some() {
                text.clone_into(&mut last.shows);
                return;
            }
            if follows
                || terminal && !file
                || programs::commands(&last.run)
                    .first()
                    .is_some_and(|it| it.program() == "cat" && it.writes.is_empty())
            {
                text.clone_into(&mut last.shows);
                if follows {
                    return;
                }
                last.is_output_in_prose = true;
                let beside = matches!(self.items.last(), Some(Item::Commands(_)));
                let item = if beside { Item::Aside } else { Item::Prose };
                self.items.push(item(line, crate::draft::write::fence("text", text)));
                return;
            }
        }
        let language = if terminal { "text" } else { language }.to_owned();
        self.items.push(Item::Shown { line, language, title, text: text.to_owned() });
    }

    /// The command above, if only prose stands between.
    fn last_command(&mut self) -> Option<&mut Quoted> {
        let mut items = self.items.iter_mut().rev();
        let last =
            items.find(|item| item.prose().is_none() && !matches!(item, Item::InNote(..)))?;
        let Item::Commands(commands) = last else { return None };
        commands.last_mut().map(|(_, quoted)| quoted)
    }
}

/// The file that a command opens in an editor, or fills from the keyboard with `cat >`.
pub(super) fn edited(command: &str) -> Option<&str> {
    let command = command.trim_start_matches("sudo ");
    if let Some(path) = command.strip_prefix("cat").and_then(|it| it.trim().strip_prefix('>')) {
        let path = path.trim_start_matches('>').trim();
        return (!path.contains([' ', '<'])).then_some(path);
    }
    let words = split(command);
    let [editor, .., path] = words.as_slice() else { return None };
    ["vi", "vim", "nano", "code", "gedit", "emacs"].contains(editor).then_some(*path)
}

pub(super) fn is_compose(text: &str) -> bool {
    text.lines().any(|line| line.trim() == "services:")
}

/// Whether a word is the name of a file that a page may show.
pub(super) fn is_file(word: &str) -> bool {
    let ends = [
        "yml", "yaml", "conf", "cfg", "txt", "html", "env", "sh", "json", "toml", "ini", "py",
        "js", "php", "sql",
    ];
    let known = word.rsplit_once('.').is_some_and(|(_, end)| ends.contains(&end));
    !word.contains(' ') && (known || word.ends_with("Dockerfile"))
}

fn commands_of_note(body: &[Piece]) -> Vec<String> {
    let of_item = |item: Item| match item {
        Item::InNote(_, commands) => commands,
        Item::Commands(commands) => commands.into_iter().map(|(_, quoted)| quoted.run).collect(),
        Item::Prose(..) | Item::Aside(..) | Item::Heading(_) | Item::Shown { .. } => Vec::new(),
    };
    items(body, None).1.into_iter().flat_map(of_item).collect()
}

/// A folded note is one here too; an open one is a quotation.
fn note(folded: bool, title: &str, body: &[Piece]) -> String {
    let body = reading(body);
    if folded {
        return format!("<details markdown><summary>{title}</summary>\n\n{body}\n\n</details>");
    }
    let quoted: Vec<String> = body.lines().map(|line| format!("> {line}")).collect();
    let title = if title.is_empty() { String::new() } else { format!("> **{title}**\n>\n") };
    title + &quoted.join("\n")
}

/// Pieces as plain Markdown.
fn reading(pieces: &[Piece]) -> String {
    let text = |piece: &Piece| match &piece.what {
        What::Prose(text) => text.trim_matches('\n').to_owned(),
        What::Title(text) => format!("**{text}**"),
        What::Heading(_, text) => format!("#### {text}"),
        What::Fence(_, text) => crate::draft::write::fence("text", text).trim_end().to_owned(),
        What::Tab(title, body) => format!("**{title}**\n\n{}", reading(body)),
        What::Note(folded, title, body) => note(*folded, title, body),
    };
    pieces.iter().map(text).collect::<Vec<_>>().join("\n\n")
}

#[cfg(test)]
mod tests {
    use super::super::page;
    use super::*;

    #[test]
    fn commands_find_their_output() {
        let page = "# T\n\n=== \"1\"\n\n    Rode:\n\n    ```bash\n    docker ps\n    ```\n\n    E \
            a saída:\n\n    ```bash\n    CONTAINER\n    ```\n\n\
                    === \"Execute\"\n\
                    \n    ```bash\n    # nada\n    $ echo a \\\n    b\n    ls\n    ```\n\n\
                    === \"Saída\"\n\n    ```\n    f\n    ```\n";
        let (title, items) = items(&page::read(page), None);
        assert_eq!(title, "T");
        let commands: Vec<(Vec<String>, Option<String>)> = items
            .into_iter()
            .filter_map(|item| {
                let Item::Commands(commands) = item else { return None };
                let output = commands.last().map(|(_, last)| last.shows.clone());
                Some((commands.into_iter().map(|(_, quoted)| quoted.run).collect(), output))
            })
            .collect();
        let lines = |lines: &[&str]| lines.iter().map(ToString::to_string).collect::<Vec<_>>();
        assert_eq!(commands[0], (lines(&["docker ps"]), Some("CONTAINER".into())));
        assert_eq!(commands[1], (lines(&["echo a \\\nb", "ls"]), Some("f".into())));
    }
}
