//! The student edition of an exam or a homework, which every link, file, package and printout uses.
//!
//! It is written from what the parsers read, so whatever they skip cannot reach it. Draws keep
//! their names, because each student fills them in.

mod checks;
mod commands;

use crate::format::attached;
use crate::format::blocks::{fence_word, is_fence};
use crate::format::draw;
use crate::format::header::KEYS;
use crate::format::lesson::Lesson;
use crate::format::markdown::{Block, plain, source_blocks, write};
use crate::format::saved::as_meant;
use crate::format::summary::Summary;
use lesson_text::header::{Header, Mode};

/// The text that a student plays and hands in.
#[must_use]
pub fn for_students(text: &str) -> String {
    let header = Lesson::header(text);
    if header.is_teachers_only() { in_mode(text, header.mode) } else { text.to_owned() }
}

/// The student edition of a teacher's text, as if its header had this mode.
#[must_use]
pub fn in_mode(whole: &str, mode: Mode) -> String {
    let (text, trailer) = attached::split(whole);
    let text = as_meant(text);
    let header = Header::read(&text).ok().filter(|_| mode != Mode::Practice);
    let Some(header) = header else { return whole.to_owned() };
    let edition = Edition { mode, draws: header.draws.iter().map(|it| it.key.as_str()).collect() };
    let body = edition.markdown(&text[header.end..]);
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

struct Edition<'t> {
    mode: Mode,
    /// The names of the lesson's draws.
    draws: Vec<&'t str>,
}

impl Edition<'_> {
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
            Block::Details { summary, mut body, .. } if is_solution(&summary, &body) => {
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
            "ask" => self.ask(text),
            "setup" => commands::setup(text),
            "console" => commands::console(text),
            _ => text.to_owned(),
        };
        Some([condition, &kept].concat())
    }
}

fn is_solution(summary: &str, body: &[Block]) -> bool {
    let Summary { names_solution, names_hint } = Summary::of(summary);
    names_solution || !names_hint && body.iter().any(|block| is_fence(block, &["solution"]))
}
