//! The student edition of an exam or a homework, which every link, file, package and printout uses.
//!
//! It is written from what the parsers read, so whatever they skip cannot reach it. What they read
//! as prose may still be hidden in the teacher's editor, so [`review`] must pass before a hand-out.
//! Draws keep their names, because each student fills them in.

mod answers;
mod checks;
mod commands;
mod marks;
mod prose;
mod review;

pub use review::{LEAK, LEFT_OUT, review};

use crate::Position;
use crate::format::attached;
use crate::format::blocks::{fence_word, is_fence};
use crate::format::draw::{self, Draw};
use crate::format::header::KEYS;
use crate::format::lesson::Lesson;
use crate::format::markdown::{Block, plain, source_blocks, write};
use crate::format::saved::as_meant;
use crate::format::summary::Summary;
use lesson_text::header::{Entry, Header, Mode};

/// The text that a student plays and hands in.
#[must_use]
pub fn for_students(text: &str) -> String {
    let header = Lesson::header(text);
    if header.is_teachers_only() { in_mode(text, header.mode) } else { text.to_owned() }
}

/// The student edition of a teacher's text, as if its header had this mode.
#[must_use]
pub fn in_mode(whole: &str, mode: Mode) -> String {
    write_edition(whole, mode, Version::Current)
}

/// The homework that release 1.4 handed out. Submitted work names that text by its hash, so grading
/// must reproduce it to the byte.
#[must_use]
pub fn homework_of_release_1_4(whole: &str) -> String {
    write_edition(whole, Mode::Homework, Version::Release1_4)
}

/// A teacher's text with or without the header line `exam: homework`. Nothing else changes.
#[must_use]
pub fn with_homework(text: &str, is_homework: bool) -> String {
    let Ok(header) = Header::read(&as_meant(text)) else { return text.to_owned() };
    let is_mode =
        |number| header.keys.iter().any(|entry| entry.key == "exam" && entry.line == number);
    let mut out = String::new();
    for (line, number) in
        text.split_inclusive('\n').zip(1..).filter(|(_, number)| !is_mode(*number))
    {
        out += line;
        if is_homework && number == header.top {
            out.extend(["exam: homework", if line.ends_with("\r\n") { "\r\n" } else { "\n" }]);
        }
    }
    out
}

fn write_edition(whole: &str, mode: Mode, version: Version) -> String {
    let (text, trailer) = attached::split(whole);
    let text = marks::with_inferred_lines(&as_meant(text));
    let header = Header::read(&text).ok().filter(|_| mode != Mode::Practice);
    let Some(header) = header else { return whole.to_owned() };
    let body = Edition::new(&header, mode, version).markdown(&text[header.end..]);
    // A hint's figure or term would tell what the hint said.
    attached::joined(&[front_matter(&header, mode), body].join("\n"), &trailer)
}

fn front_matter(header: &Header, mode: Mode) -> String {
    let mut out = "---\n".to_owned();
    let is_copied = |key: &str| KEYS.contains(&key) && !["exam", "draw"].contains(&key);
    for entry in header.keys.iter().filter(|entry| is_copied(&entry.key)) {
        out += &format!("{}: {}\n", entry.key, entry.value());
    }
    if !header.draws.is_empty() {
        out += "draw:\n";
    }
    for entry in &header.draws {
        out += &format!("  {}: {}\n", entry.key, entry.value());
    }
    out + &format!("exam: {}\n---\n", mode.student_value())
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Version {
    Current,
    /// It kept folded sections, patterns and the messages that follow an answer.
    Release1_4,
}

struct Edition {
    mode: Mode,
    version: Version,
    draws: Vec<DrawName>,
}

struct DrawName {
    /// The name between braces.
    reference: String,
    /// A draw of one value can be read in the header.
    varies: bool,
}

impl Edition {
    fn new(header: &Header, mode: Mode, version: Version) -> Self {
        let name = |entry: &Entry| DrawName {
            reference: format!("{{{}}}", entry.key),
            varies: Draw::read(&entry.key, entry.value(), Position::default())
                .is_ok_and(|draw| draw.count() > 1),
        };
        Self { mode, version, draws: header.draws.iter().map(name).collect() }
    }

    fn markdown(&self, text: &str) -> String {
        write::text(&self.blocks(source_blocks(text)), plain)
    }

    fn blocks(&self, blocks: Vec<Block>) -> Vec<Block> {
        blocks.into_iter().flat_map(|block| self.block(block)).collect()
    }

    fn block(&self, block: Block) -> Vec<Block> {
        match block {
            Block::Fence { info, text, at } => {
                let info = fence_word(&info).replace('`', "");
                Vec::from_iter(self.fence(&info, &text).map(|text| Block::Fence { info, text, at }))
            }
            Block::Details { .. } if self.mode == Mode::Exam => Vec::new(),
            Block::Details { summary, mut body, .. } if !self.keeps_folded(&summary, &body) => {
                body.retain(|block| is_fence(block, &["feedback"]));
                self.blocks(body)
            }
            Block::Details { summary, body, at } => {
                vec![Block::Details { summary, body: self.blocks(body), at }]
            }
            Block::List(first, items) => {
                vec![Block::List(first, items.into_iter().map(|it| self.blocks(it)).collect())]
            }
            Block::Quote(inner) => vec![Block::Quote(self.blocks(inner))],
            Block::Paragraph(line) if plain(&line).is_empty() => Vec::new(),
            Block::Heading(..) | Block::Paragraph(_) | Block::Table(..) | Block::Rule => {
                vec![block]
            }
        }
    }

    fn keeps_folded(&self, summary: &str, body: &[Block]) -> bool {
        let summary = Summary::of(summary);
        let is_plain_text =
            !summary.names_solution && !body.iter().any(|block| is_fence(block, &["solution"]));
        summary.is_hint() || self.version == Version::Release1_4 && is_plain_text
    }

    /// What students get of a fenced block, if they get it at all.
    fn fence(&self, word: &str, text: &str) -> Option<String> {
        let first = text.split_inclusive('\n').next().unwrap_or_default();
        let has_condition = !self.draws.is_empty() && draw::is_condition(first);
        let (condition, text) = text.split_at(if has_condition { first.len() } else { 0 });
        let kept = match word {
            "solution" | "wrong" => return None,
            "hint" | "feedback" if self.mode == Mode::Exam => return None,
            "hint" => self.markdown(text),
            "feedback" => self.feedback(text),
            "check" => self.check(text),
            "ask" => self.ask(&marks::without_marks(text)),
            "setup" => commands::setup(text),
            "console" => commands::console(text),
            _ => text.to_owned(),
        };
        Some([condition, &kept].concat())
    }
}
