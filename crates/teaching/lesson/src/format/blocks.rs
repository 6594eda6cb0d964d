//! Reads the blocks of a lesson's sections into its steps.

use crate::Position;
use crate::checks::condition::Rule;
use crate::format::ask::Ask;
use crate::format::attached::Attached;
use crate::format::diagnostic::{Findings, did_you_mean};
use crate::format::grammar::{Lines, check_block, feedback_block};
use crate::format::lesson::{Lesson, Step, UNRESOLVED};
use crate::format::markdown::{Block, blocks_within, sections};
use crate::format::marked;
use crate::format::open::Opened;
use crate::format::scope::{self, Scope, Scoped};
use crate::format::summary::Summary;
use crate::format::traffic::Switch;
use crate::format::transcript::transcript;
use crate::script::transcript::Transcript;
use lesson_text::lines::FENCES;
use locale::say;

pub(super) struct Source<'a> {
    text: &'a str,
    /// Byte offset of the body in the file.
    offset: usize,
    /// Where each line ends.
    ends: Vec<usize>,
    pub(super) attached: Attached,
}

impl<'a> Source<'a> {
    pub(super) fn new(text: &'a str, offset: usize, attached: Attached) -> Self {
        let ends = text.match_indices('\n').map(|(at, _)| at).collect();
        Self { text, offset, ends, attached }
    }

    /// The byte of the body at which the next line begins.
    fn next_line(&self, at: usize) -> usize {
        let end = self.ends.iter().find(|end| **end >= self.offset + at);
        end.map_or(at, |end| end + 1 - self.offset)
    }

    pub(super) fn place(&self, at: usize) -> Position {
        let at = self.offset + at;
        let line = self.ends.partition_point(|end| *end < at);
        let begin = line.checked_sub(1).and_then(|k| self.ends.get(k)).map_or(0, |end| end + 1);
        let column = self.text.get(begin..at).map_or(0, |before| before.chars().count());
        Position { line: to_u32(line + 1), column: to_u32(column + 1) }
    }
}

fn to_u32(n: usize) -> u32 {
    u32::try_from(n).unwrap_or(u32::MAX)
}

/// The rules of a file that holds nothing else, beside text.
pub(crate) fn feedback_of(text: &str, found: &mut Findings) -> Vec<Rule> {
    let source = Source::new(text, 0, Attached::default());
    let mut rules = Vec::new();
    for block in sections(text, &source.attached).1.into_iter().flat_map(|section| section.blocks) {
        let Block::Fence { info, text, at } = block else { continue };
        let place = source.place(at);
        if info == "feedback" {
            rules.extend(feedback_block(&lines_at(place, &text), found));
        } else {
            let help = say!("finding.block.only-feedback.help");
            found.error(place, "E120", say!("finding.block.only-feedback"), help);
        }
    }
    rules
}

/// Sorts one block of a section into its step.
pub(super) fn take(
    block: Block,
    step: &mut Step,
    lesson: &mut Lesson,
    scoped: &mut Vec<(Scope, Scoped)>,
    source: &Source<'_>,
    found: &mut Findings,
) {
    match block {
        Block::Fence { info, text, at } if info == "hint" => {
            hints(blocks_within(&text, source.next_line(at), &source.attached), step, source);
        }
        Block::Fence { info, text, at } if info == "feedback" => {
            for (scope, lines) in scope::parts(&lines_at(source.place(at), &text)) {
                let rules = feedback_block(&lines, found);
                match scope {
                    Some(scope) => scoped.push((scope, Scoped::Rules(rules))),
                    None => step.feedback.extend(rules),
                }
            }
        }
        // In any other `wrong` block, such a line is what a command prints.
        Block::Fence { info, text, at } if info == "wrong" && text.starts_with("step ") => {
            for (scope, lines) in scope::parts(&lines_at(source.place(at), &text)) {
                scoped.extend(scope.map(|scope| (scope, Scoped::Wrong(transcript(&lines, found)))));
            }
        }
        Block::Fence { info, text, at } => fence(info, text, at, step, lesson, source, found),
        Block::Details { summary, body, at } => {
            let Summary { names_solution: solves, names_hint } = Summary::of(&summary);
            let has_solution = body.iter().any(|block| is_fence(block, &["solution"]));
            let mut shown = Vec::new();
            for inner in body {
                if solves && !has_solution {
                    step.solutions.extend(console(&inner, source));
                } else if !solves {
                    step.hinted.extend(console(&inner, source).unwrap_or_default().entries);
                }
                if is_fence(&inner, &["solution", "wrong", "feedback"]) {
                    take(inner, step, lesson, scoped, source, found);
                } else {
                    shown.push(inner);
                }
            }
            if names_hint {
                step.hints.push(shown);
            } else if !solves && !has_solution {
                step.body.push(Block::Details { summary, body: shown, at });
            }
        }
        other @ (Block::Heading(..)
        | Block::Paragraph(_)
        | Block::List(..)
        | Block::Quote(_)
        | Block::Table(..)
        | Block::Rule) => step.body.push(other),
    }
}

/// Takes the text of a `hint` block. One that is only a numbered list is a hint for each item.
fn hints(blocks: Vec<Block>, step: &mut Step, source: &Source<'_>) {
    let hints = match blocks.as_slice() {
        [Block::List(Some(_), items)] => items.clone(),
        _ => vec![blocks],
    };
    let clicked = hints.iter().flatten().filter_map(|block| console(block, source));
    step.hinted.extend(clicked.flat_map(|way| way.entries));
    step.hints.extend(hints);
}

pub(super) fn is_fence(block: &Block, kinds: &[&str]) -> bool {
    matches!(block, Block::Fence { info, .. } if kinds.contains(&info.as_str()))
}

fn fence(
    info: String,
    text: String,
    at: usize,
    step: &mut Step,
    lesson: &mut Lesson,
    source: &Source<'_>,
    found: &mut Findings,
) {
    let place = source.place(at);
    let lines = lines_at(place, &text);
    let word = fence_word(&info);
    if word != info && FENCES.contains(&word) {
        let at = Position { column: place.column + 3 + to_u32(word.chars().count()), ..place };
        let message = say!("finding.block.text-after-name", block = word);
        found.error(at, "E008", message, say!("finding.block.text-after-name.help"));
    }
    match word {
        "check" if step.check.id.is_empty() => {
            step.check = check_block(&lines, found);
            step.before_check = step.body.len();
        }
        "check" => found.error(
            place,
            "E009",
            say!("finding.step.two-checks"),
            say!("finding.step.two-checks.help"),
        ),
        "setup" => lesson.setup.entries.extend(transcript(&lines, found).entries),
        "solution" => step.solutions.push(transcript(&lines, found)),
        "wrong" => step.wrong.push(transcript(&lines, found)),
        "ask" => {
            let mut ask = Ask::read(&lines, found);
            if ask.id.is_empty() {
                ask.place = place;
            }
            if ask.id.is_empty() && ask.marked.is_none() {
                found.error(
                    place,
                    "E113",
                    say!("finding.block.ask-without-id"),
                    say!("finding.block.ask-without-id.help"),
                );
            }
            step.asks.push(Ask { after: step.body.len(), ..ask });
        }
        "file" => match file(&text) {
            Some(file) => {
                lesson.files.push(file);
                lesson.file_lines.push(lines.first_line);
            }
            None => found.error(
                Position { line: place.line + u32::from(!text.is_empty()), ..place },
                "E114",
                say!("finding.block.file-without-path"),
                say!("finding.block.file-without-path.help"),
            ),
        },
        "open" => {
            let all = (lines.first_line..).zip(text.lines()).filter(|it| !it.1.trim().is_empty());
            for (line, _) in all.filter(|(_, line)| Opened::of(line).is_none()) {
                let help = say!("finding.block.bad-open.help");
                found.error(
                    Position { line, ..place },
                    "E114",
                    say!("finding.block.bad-open"),
                    help,
                );
            }
            step.body.push(Block::Fence { info, text, at });
        }
        "traffic" => {
            step.traffic = Switch::of(&text).filter(|switch| switch.is_among(&lesson.machines()));
            if step.traffic.is_none() {
                let help = say!("finding.block.bad-traffic.help");
                found.error(place, "E114", say!("finding.block.bad-traffic"), help);
            }
        }
        "console" => {
            step.console.entries.extend(transcript(&lines, found).entries);
            step.body.push(Block::Fence { info, text, at });
        }
        UNRESOLVED => {
            let command = text.lines().next().unwrap_or_default();
            let help = say!("finding.block.unresolved.help");
            found.error(place, "E129", say!("finding.block.unresolved", command), help);
        }
        _ if FENCES.contains(&word) => step.body.push(Block::Fence { info, text, at }),
        _ => {
            let help = did_you_mean(word, FENCES);
            if !help.is_empty() {
                let at = Position { column: place.column + 3, ..place };
                found.warn(at, "W401", say!("finding.block.unknown", block = word), help);
            }
            step.body.push(Block::Fence { info, text, at });
        }
    }
}

/// The word of a fence's info string that says what the block is.
pub(super) fn fence_word(info: &str) -> &str {
    info.split([' ', ':', '{']).next().unwrap_or("")
}

/// The lines of a fence that begins at a place.
const fn lines_at(place: Position, text: &str) -> Lines<'_> {
    Lines { first_line: place.line + 1, column: place.column - 1, text }
}

fn file(text: &str) -> Option<(String, String, String)> {
    let (first, content) = text.split_once('\n').unwrap_or((text, ""));
    let (machine, path) = first.trim().split_once(':')?;
    path.starts_with('/').then(|| (machine.to_owned(), path.to_owned(), content.to_owned()))
}

/// Files a step.
pub(super) fn finish(mut step: Step, lesson: &mut Lesson, found: &mut Findings) {
    marked::complete_check(&mut step, lesson.steps.len() + 1, found);
    if step.check.id.is_empty() {
        if step.heading.is_empty() && step.body.is_empty() {
            return;
        }
        let message = say!("finding.step.no-check", step = step.heading);
        found.error(step.place, "E115", message, say!("finding.step.no-check.help"));
        return;
    }
    if step.solutions.is_empty() && !lesson.is_student_edition {
        // Students see an exam's `console` blocks.
        let has_console = !step.console.entries.is_empty() && !lesson.is_exam();
        if !has_console && !marked::checks_only_marks(&step) {
            let message = say!("finding.step.no-solution", step = step.check.id);
            let help = say!("finding.step.no-solution.help");
            found.error(step.place, "E116", message, help);
        } else {
            step.solutions.push(step.console.clone());
        }
    }
    for solution in &mut step.solutions {
        marked::complete_solution(solution, &step.asks);
    }
    for ask in &mut step.asks {
        ask.guess = !lesson.is_exam() && ask.is_guess_in(&step.check);
    }
    lesson.steps.push(step);
}

fn console(block: &Block, source: &Source<'_>) -> Option<Transcript> {
    let Block::Fence { info, text, at } = block else { return None };
    let lines = lines_at(source.place(*at), text);
    (info == "console").then(|| transcript(&lines, &mut Findings::new("")))
}
