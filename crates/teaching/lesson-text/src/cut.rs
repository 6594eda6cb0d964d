//! Finds the passages of a file: all that a person reads and no machine plays.

use crate::lines::{
    At, is_choice, is_condition, is_outcome, lines, picked, split_message, strip_comment,
};
use crate::offset;
use std::ops::Range;

/// A title, a paragraph, a message, a choice, or a label of a drawing.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Passage {
    /// What it says, on one line.
    pub text: String,
    /// The line in which it begins.
    pub line: u32,
    pub(crate) range: Range<usize>,
    setting: Setting,
}

/// What stands around a passage, and so which of its signs need care.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Setting {
    Plain,
    /// The value of a header's key.
    Title,
    /// Between the quotes behind `as`.
    Label,
    Drawing,
}

impl Passage {
    /// Eight hexadecimal digits that change with its words, but not with how its lines are broken.
    #[must_use]
    pub fn key(&self) -> String {
        key(&self.text)
    }

    /// A text as it is written in this passage's place.
    pub(crate) fn written(&self, text: &str) -> String {
        let text = text.replace('\n', " ");
        match self.setting {
            Setting::Plain => text,
            Setting::Title => format!("\"{text}\""),
            Setting::Label => text.replace('"', "\\\""),
            Setting::Drawing => text.replace('&', "&amp;").replace('<', "&lt;"),
        }
    }
}

pub(crate) fn key(text: &str) -> String {
    format!("{:08x}", support::fnv32(text.bytes()))
}

/// The passages of a Markdown file or of an SVG drawing, in their order.
#[must_use]
pub fn passages(file: &str) -> Vec<Passage> {
    let mut cutter = Cutter { file, all: Vec::new(), line: 0, open: None };
    let is_drawing = ["<svg", "<?xml"].iter().any(|begin| file.trim_start().starts_with(begin));
    let placed = lines(file);
    let choices = crate::choices::of_file(&placed);
    for (number, at, line) in placed {
        cutter.line = number;
        match at {
            _ if is_drawing => cutter.drawing(line),
            At::Front => cutter.header(line),
            _ if is_choice(line) => {}
            At::Text => cutter.prose(line),
            At::Block("check") => cutter.check(line),
            At::Block("feedback") => cutter.rule(line),
            At::Block("ask") => cutter.question(line, choices.get(&number).map(|it| it.text)),
            At::Block("console" | "solution") => cutter.transcript(line),
            At::Block("text") => cutter.begin(line, Setting::Plain),
            At::Fence(_) | At::Block(_) => {}
        }
    }
    cutter.all.retain(|passage| passage.text.contains(char::is_alphabetic));
    cutter.all
}

struct Cutter<'t> {
    file: &'t str,
    all: Vec<Passage>,
    line: u32,
    /// The line that may continue the last passage, and the mark with which it must begin.
    open: Option<(u32, &'static str)>,
}

impl Cutter<'_> {
    /// Takes a part of the line as a passage of its own.
    fn begin(&mut self, part: &str, setting: Setting) {
        let part = part.trim();
        if part.is_empty() {
            return;
        }
        let start = offset(self.file, part);
        let text = match setting {
            Setting::Plain => part.to_owned(),
            Setting::Title => part.trim_matches(['"', '\'']).to_owned(),
            Setting::Label => part.replace("\\\"", "\""),
            Setting::Drawing => part.replace("&lt;", "<").replace("&amp;", "&"),
        };
        self.all.push(Passage { text, line: self.line, range: start..start + part.len(), setting });
        self.open = None;
    }

    /// Takes a part that the next line may continue behind `mark`.
    fn open(&mut self, part: &str, mark: &'static str) {
        self.begin(part, Setting::Plain);
        self.open = (!part.trim().is_empty()).then_some((self.line + 1, mark));
    }

    /// Takes a part that stood behind `mark` as more of the passage above, if that is open for it.
    fn add(&mut self, part: &str, mark: &'static str) {
        let part = part.trim();
        let goes_on = self.open == Some((self.line, mark)) && !part.is_empty();
        let Some(above) = self.all.last_mut().filter(|_| goes_on) else {
            return self.open(part, mark);
        };
        above.text = [&above.text, " ", part].concat();
        above.range.end = offset(self.file, part) + part.len();
        self.open = Some((self.line + 1, mark));
    }

    fn header(&mut self, line: &str) {
        if let Some(title) = line.strip_prefix("title:") {
            self.begin(title.split(" # ").next().unwrap_or(title), Setting::Title);
        }
    }

    fn prose(&mut self, line: &str) {
        let line = line.trim();
        let unnumbered = line.trim_start_matches(|c: char| c.is_ascii_digit());
        let item = (unnumbered.strip_prefix(". ").filter(|_| unnumbered != line))
            .or_else(|| line.strip_prefix("- "))
            .or_else(|| line.strip_prefix("* "));
        if let Some((_, summary)) = line.split_once("<summary>") {
            self.begin(summary.split("</summary>").next().unwrap_or(summary), Setting::Plain);
        } else if line.starts_with(['#', '|']) {
            self.begin(line.trim_start_matches('#'), Setting::Plain);
        } else if let Some(item) = item {
            self.open(item, "");
        } else if let Some(quoted) = line.strip_prefix('>') {
            self.add(quoted, ">");
        } else if !["<details", "</details", "<!--"].iter().any(|tag| line.starts_with(tag)) {
            self.add(line, "");
        }
    }

    fn check(&mut self, line: &str) {
        let line = line.trim();
        if let Some(done) = line.strip_prefix("done ") {
            self.add(done, "done");
        } else if let Some(message) = line.strip_prefix("->") {
            self.add(message, "->");
        } else if !line.starts_with('#') {
            let (claim, message) = split_message(line);
            let label = strip_comment(claim).trim_end().rsplit_once(" as \"");
            if let Some(label) = label.and_then(|(_, label)| label.strip_suffix('"')) {
                self.begin(label, Setting::Label);
            }
            self.open(message, "->");
        }
    }

    fn rule(&mut self, line: &str) {
        let is_first = self.open.is_none_or(|(next, _)| next != self.line);
        if is_condition(line) || is_first && line.trim_start().starts_with("or ") {
            let (condition, message) = split_message(line);
            // An arrow within a comment begins no message.
            if strip_comment(condition) == condition {
                self.open(message, "");
            }
        } else if line.starts_with([' ', '\t']) {
            self.add(line, "");
        }
    }

    fn question(&mut self, line: &str, choice: Option<&str>) {
        if line.trim_start().starts_with("- ") {
            self.begin(choice.unwrap_or_default(), Setting::Plain);
        } else if !(line.starts_with("id ")
            || line.trim() == "long"
            || picked(line).is_some()
            || is_outcome(line))
        {
            self.add(line, "");
        }
    }

    /// Takes the explanations between commands, and an answer that is a sentence.
    fn transcript(&mut self, line: &str) {
        let answer = line.strip_prefix("answer ").and_then(|rest| rest.split_once('='));
        if let Some(comment) = line.strip_prefix("# ") {
            self.begin(comment, Setting::Plain);
        } else if let Some((_, text)) = answer.filter(|(_, text)| text.trim().contains(' ')) {
            self.begin(text, Setting::Plain);
        }
    }

    fn drawing(&mut self, line: &str) {
        for element in line.split('<').filter(|it| !it.starts_with("style")) {
            self.begin(element.split_once('>').map_or("", |(_, text)| text), Setting::Drawing);
        }
    }
}
