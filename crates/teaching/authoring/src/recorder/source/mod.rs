//! A lesson file that was opened in the recorder, as lines that each have a role.
//!
//! **Invariant:** the lines, put together again, are the file byte for byte. `rewrite` changes only
//! the lines that an edit concerns.

mod prose;
mod rewrite;
mod scopes;

use super::{Offer, Outline, OutlineStep};
use lesson::format::attached;
use lesson::format::markdown::Block;
use lesson::format::saved::as_meant;
use lesson::script::transcript::Transcript;
use lesson::{Lesson, Step};
use lesson_text::lines::{
    At, Placed, is_choice, is_rule, lines, runs, split_message, strip_comment,
};
use std::ops::Range;

pub(super) struct Source {
    pub(super) lesson: Lesson,
    /// All that stands before the first step.
    head: Vec<Line>,
    /// One for each step of the lesson.
    sections: Vec<Vec<Line>>,
    /// The comment that carries figures and terms.
    attachments: String,
    line_end: &'static str,
}

#[derive(Clone)]
struct Line {
    number: u32,
    /// The line as it is saved, with its end. An edit may put several lines here, or none.
    saved: String,
    /// The line as the parser reads it.
    meant: String,
    role: Role,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Role {
    Header,
    /// The `#` heading.
    Title,
    Heading,
    /// Text that the student reads, with the blocks that are shown in it.
    Prose,
    /// Such text behind the last step.
    Closing,
    /// A line of a `check` block that makes a condition.
    Condition,
    /// A message or a `next` line, which belongs to the condition above it.
    Sequel,
    /// Any other line of a `check` block.
    Check,
    /// A line of the step's solution with this index.
    Solution(usize),
    Traffic,
    /// A `setup` or a `file` block, which counts for the whole lesson wherever it stands.
    Preparation,
    /// A `feedback` or a `wrong` block that names its steps.
    Scoped,
    /// A hint, a rule, a comment or anything else that only travels with its step.
    Other,
}

impl Source {
    pub(super) fn read(text: &str) -> Self {
        let (lesson, _) = Lesson::read("", text);
        let (own, _) = attached::split(text);
        let mut head = classified(own, &lesson);
        let title = head.iter().position(|line| line.role == Role::Title);
        let mut sections = Vec::new();
        for step in lesson.steps.iter().rev() {
            let mut start = head.partition_point(|line| line.number < step.place.line);
            if step.heading.is_empty() {
                start = title.map_or(start, |title| start.max(title + 1).min(head.len()));
            }
            sections.insert(0, head.split_off(start));
        }
        if let Some((section, step)) = sections.last_mut().zip(lesson.steps.last()) {
            mark_closing(section, step);
        }
        let has_returns = head.first().is_some_and(|line| line.saved.ends_with("\r\n"));
        let line_end = if has_returns { "\r\n" } else { "\n" };
        Self { lesson, head, sections, attachments: text[own.len()..].to_owned(), line_end }
    }

    /// The lines of a step as they were opened.
    pub(super) fn section(&self, origin: Option<usize>) -> String {
        origin.map(|origin| joined(&self.sections[origin])).unwrap_or_default()
    }

    /// What the teacher sees of the file before her first edit.
    pub(super) fn outline(&self) -> Outline {
        let mut steps = Vec::new();
        for (section, view) in self.sections.iter().zip(self.lesson.view().steps) {
            let checked = &self.lesson.steps[steps.len()].check.lines;
            let mut offers = Vec::new();
            for line in section.iter().filter(|line| line.is_offered()) {
                let CheckLine { condition, label, .. } = CheckLine::of(&line.meant);
                let mut shown = view.checks.iter();
                let shown = shown.find(|check| checked[check.line].place.line == line.number);
                let sentence = label.or(shown.map(|check| check.text.clone())).unwrap_or_default();
                offers.push(Offer {
                    condition: condition.into(),
                    sentence,
                    rule: None,
                    is_ticked: true,
                });
            }
            let heading = find(section, Role::Heading).map(|line| Heading::of(&line.meant).words);
            let heading = heading.unwrap_or_default().to_owned();
            let text = prose::read(section);
            steps.push(OutlineStep { heading, text, offers, ..OutlineStep::default() });
        }
        let title = self.lesson.title.clone();
        Outline { title, intro: prose::read(&self.head), remarks: Vec::new(), steps }
    }
}

fn joined(part: &[Line]) -> String {
    part.iter().map(|line| line.saved.as_str()).collect()
}

fn find(part: &[Line], role: Role) -> Option<&Line> {
    part.iter().find(|line| line.role == role)
}

impl Line {
    /// A hidden `let` only gives an object a name, so it is nothing to tick.
    fn is_offered(&self) -> bool {
        if self.role != Role::Condition {
            return false;
        }
        let line = CheckLine::of(&self.meant);
        !line.condition.starts_with("let ") || line.label.is_none_or(|label| !label.is_empty())
    }

    fn is_fence(&self) -> bool {
        self.meant.trim_start().starts_with("```")
    }
}

fn classified(text: &str, lesson: &Lesson) -> Vec<Line> {
    let meant = as_meant(text).replace("\n~~~", "\n```");
    let placed = lines(&meant);
    let mut saved = text.split_inclusive('\n');
    let mut all: Vec<Line> = Vec::new();
    let mut open_details = 0_usize;
    for run in runs(&placed) {
        let Some(&(number, at, first)) = run.first() else { continue };
        if at == At::Text && first.trim_start().starts_with("<details") {
            let is_hidden = open_details > 0 || !is_shown(&placed[all.len()..], lesson);
            open_details += usize::from(is_hidden);
        }
        let is_heading = |step: &Step| step.place.line == number && !step.heading.is_empty();
        let is_below_heading = all.last().is_some_and(|line| line.role == Role::Heading);
        let role = match at {
            At::Front => Role::Header,
            At::Fence(word) | At::Block(word) => block_role(word, run, open_details > 0, lesson),
            At::Text if lesson.steps.iter().any(is_heading) => Role::Heading,
            At::Text if open_details > 0 || is_below_heading && is_rule(first) => Role::Other,
            At::Text if first.starts_with("<!--") && first.ends_with("-->") => Role::Other,
            At::Text if first.starts_with("# ") && find(&all, Role::Title).is_none() => Role::Title,
            At::Text => Role::Prose,
        };
        if at == At::Text {
            open_details = open_details.saturating_sub(first.matches("</details>").count());
        }
        for &(number, at, line) in run {
            let is_in_check = role == Role::Check && at == At::Block("check");
            let role = if is_in_check { check_role(line) } else { role };
            let saved = saved.next().unwrap_or_default().to_owned();
            all.push(Line { number, saved, meant: line.to_owned(), role });
        }
    }
    all
}

/// Whether the `<details>` that these lines begin with belongs to the text, unlike a hint.
fn is_shown(lines: &[Placed<'_>], lesson: &Lesson) -> bool {
    let Some((.., line)) = lines.iter().find(|(.., line)| line.contains("<summary")) else {
        return true;
    };
    let of_steps = lesson.steps.iter().flat_map(|step| &step.body);
    let mut shown = lesson.intro.iter().chain(of_steps).chain(&lesson.closing);
    shown.any(|block| matches!(block, Block::Details { summary, .. } if line.contains(summary)))
}

fn block_role(word: &str, run: &[Placed<'_>], is_in_details: bool, lesson: &Lesson) -> Role {
    let names_steps = |(_, _, line): &Placed<'_>| line.starts_with("step ");
    match word {
        "check" => Role::Check,
        "setup" | "file" => Role::Preparation,
        "traffic" => Role::Traffic,
        "feedback" if run.iter().any(names_steps) => Role::Scoped,
        "wrong" if run.get(1).is_some_and(names_steps) => Role::Scoped,
        "feedback" | "wrong" | "hint" => Role::Other,
        _ if word == "solution" || is_in_details => {
            solution_index(run, lesson).map_or(Role::Other, Role::Solution)
        }
        _ => Role::Prose,
    }
}

fn solution_index(run: &[Placed<'_>], lesson: &Lesson) -> Option<usize> {
    let is_this_block = |way: &Transcript| {
        let first = way.entries.first().map(|entry| entry.place.line);
        run.iter().any(|(number, ..)| Some(*number) == first)
    };
    lesson.steps.iter().find_map(|step| step.solutions.iter().position(is_this_block))
}

fn check_role(line: &str) -> Role {
    let line = line.trim();
    let begins_with = |words: &[&str]| words.iter().any(|word| line.starts_with(word));
    if line.is_empty()
        || is_choice(line)
        || begins_with(&[
            "#",
            "step ",
            "done ",
            "free ",
            "exact ",
            lesson::format::grammar::NO_CLUES,
        ])
    {
        return Role::Check;
    }
    if begins_with(&["->", "next "]) { Role::Sequel } else { Role::Condition }
}

/// The closing text begins behind the last step's check and the last block that it shows.
fn mark_closing(section: &mut [Line], step: &Step) {
    let later = step.body.iter().skip(step.before_check);
    let blocks = later.filter(|block| matches!(block, Block::Fence { .. })).count();
    let Some(check) = section.iter().rposition(|line| line.role == Role::Check) else { return };
    let is_shown_fence =
        |at: &usize| section[*at].role == Role::Prose && section[*at].meant.starts_with("```");
    let fences = (check..section.len()).filter(is_shown_fence).take(2 * blocks);
    let start = fences.last().unwrap_or(check) + 1;
    for Range { start: from, end } in prose::pieces(&section[start..]) {
        section[start + from..start + end].iter_mut().for_each(|line| line.role = Role::Closing);
    }
}

/// The parts of `CLAIM as "LABEL" -> MESSAGE`.
struct CheckLine<'t> {
    indent: &'t str,
    condition: &'t str,
    label: Option<String>,
    /// The comment and the message, with the blank before them.
    rest: &'t str,
}

impl<'t> CheckLine<'t> {
    fn of(line: &'t str) -> Self {
        let (indent, line) = line.split_at(line.len() - line.trim_start().len());
        let (before_message, _) = split_message(line);
        let (own, rest) = line.split_at(strip_comment(before_message).trim_end().len());
        match own.strip_suffix('"').and_then(|open| open.rsplit_once(" as \"")) {
            Some((condition, label)) => {
                let label = label.replace("\\\"", "\"").replace("\\\\", "\\");
                Self { indent, condition: condition.trim_end(), label: Some(label), rest }
            }
            None => Self { indent, condition: own, label: None, rest },
        }
    }
}

/// The parts of `## 2. WORDS`.
struct Heading<'t> {
    marks: &'t str,
    number: Option<usize>,
    words: &'t str,
}

impl<'t> Heading<'t> {
    fn of(line: &'t str) -> Self {
        let (marks, rest) = line.split_at(line.len() - line.trim_start_matches(['#', ' ']).len());
        match rest.split_once(". ").map(|(number, words)| (number.parse(), words)) {
            Some((Ok(number), words)) => Self { marks, number: Some(number), words: words.trim() },
            Some((Err(_), _)) | None => Self { marks, number: None, words: rest.trim() },
        }
    }

    fn written(&self) -> String {
        let number = self.number.map(|number| format!("{number}. ")).unwrap_or_default();
        format!("{}{number}{}\n", self.marks, self.words)
    }
}
