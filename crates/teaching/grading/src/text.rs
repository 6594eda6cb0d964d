//! One text of a lesson, and how it compares with another.

use super::former_edition;
use super::questions::{Change, digest};
use super::report::{plain, plain_label};
use authoring::translation;
use lesson::format::attached;
use lesson::format::edition::{for_students, in_mode};
use lesson::format::saved::as_meant;
use lesson::format::skim::Skimmed;
use lesson::format::token::spans;
use lesson::work::{self, Head};
use lesson::{Lesson, Mode};
use lesson_text::header::key_of;
use lesson_text::lines::{At, is_outcome, lines, split_message, strip_comment};
use similar::{Algorithm, ChangeTag};
use std::sync::OnceLock;

/// The keys of a header that shape the lab or the grade. Draws are the indented lines.
const RULE_KEYS: [&str; 4] = ["cluster", "docker", "seed", "clues"];

/// Where a text comes from. Only the first two grade without the teacher's word.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Origin {
    /// An edition of a built-in lesson.
    Course,
    Teacher,
    /// A file among the submissions.
    Submitted,
    /// The copy inside a work.
    Carried,
}

#[derive(Debug)]
pub(crate) struct Text {
    pub(crate) file: String,
    pub(crate) text: String,
    pub(crate) origin: Origin,
    pub(crate) id: String,
    pub(crate) title: String,
    /// The file of its original, if it is a translation.
    pub(crate) original: Option<String>,
    mode: Mode,
    is_student_edition: bool,
    pub(crate) limit: Option<u32>,
    pub(crate) has_draws: bool,
    played: OnceLock<String>,
    other_edition: OnceLock<String>,
    student_rules: OnceLock<Vec<String>>,
    version: OnceLock<String>,
    digest: OnceLock<String>,
}

/// A text without what an editor or a way of sharing changes in it.
pub(crate) fn comparable(text: &str) -> String {
    let (written, _) = attached::split(text);
    as_meant(written).trim().to_owned()
}

impl Text {
    pub(crate) fn new(file: &str, text: String, origin: Origin) -> Self {
        let header = Skimmed::of(&text).header;
        Self {
            file: plain(file),
            origin,
            id: header.id,
            title: plain_label(&header.title),
            original: translation::source_of(&text).map(|(file, ..)| file.to_owned()),
            mode: header.mode,
            is_student_edition: header.is_student_edition,
            limit: header.limit,
            has_draws: !header.draws.is_empty(),
            text,
            played: OnceLock::new(),
            other_edition: OnceLock::new(),
            student_rules: OnceLock::new(),
            version: OnceLock::new(),
            digest: OnceLock::new(),
        }
    }

    pub(crate) fn digest(&self) -> &str {
        self.digest.get_or_init(|| digest([self.text.as_str()]))
    }

    pub(crate) fn is_exam(&self) -> bool {
        self.mode == Mode::Exam
    }

    /// The student edition of an exam lacks the right answers.
    pub(crate) fn can_grade(&self) -> bool {
        !(self.is_exam() && self.is_student_edition)
    }

    pub(crate) fn lesson(&self) -> Option<Lesson> {
        Lesson::parse(&self.file, &self.text).ok()
    }

    fn played(&self) -> &str {
        self.played.get_or_init(|| comparable(&for_students(&self.text)))
    }

    /// What else students may have got: a practice lesson can be handed out as homework, and an
    /// earlier release made another edition of an exam or a homework.
    fn other_edition(&self) -> &str {
        self.other_edition.get_or_init(|| match self.mode {
            _ if self.is_student_edition => self.text.clone(),
            Mode::Practice => in_mode(&self.text, Mode::Homework),
            Mode::Homework | Mode::Exam => former_edition::of(&self.text, self.mode),
        })
    }

    /// Whether a student who got this text has the `carried` one.
    pub(crate) fn is_source_of(&self, carried: &Self) -> bool {
        self.text == carried.text
            || self.played() == carried.played()
            || carried.is_student_edition && carried.played() == comparable(self.other_edition())
    }

    /// Whether a work that does not carry its text names this one.
    pub(crate) fn is_named_by(&self, head: &Head) -> bool {
        let names = |text: &str| head.edition == Some(work::edition(text));
        names(&for_students(&self.text)) || names(self.other_edition())
    }

    /// The rules as an edition has them, so that a hashed answer equals its plain one.
    fn student_rules(&self) -> &[String] {
        let mode = if self.is_exam() { Mode::Exam } else { Mode::Homework };
        self.student_rules.get_or_init(|| rules(&in_mode(&self.text, mode)))
    }

    /// Whether both differ at most in prose, help and time limit, as far as a student can see.
    pub(crate) fn has_rules_of(&self, other: &Self) -> bool {
        (&self.title, self.is_exam()) == (&other.title, other.is_exam())
            && self.student_rules() == other.student_rules()
    }

    /// Equal for texts that give every work the same grade, under the same title.
    pub(crate) fn version(&self) -> &str {
        self.version.get_or_init(|| {
            let with_answers = self.is_exam().then(|| rules(&in_mode(&self.text, Mode::Homework)));
            let rules = with_answers.as_deref().unwrap_or_else(|| self.student_rules());
            let kind = if self.is_exam() { "exam" } else { "" };
            digest([&*self.id, &self.title, kind].into_iter().chain(rules.iter().map(|it| &**it)))
        })
    }

    /// The rules that this text has and `other` lacks, and the reverse. Without it, all are new.
    pub(crate) fn changes_from(&self, other: Option<&Self>) -> Vec<Change> {
        let is_whole = |text: &Self| !text.is_student_edition;
        let has_answers = is_whole(self) && other.is_none_or(is_whole);
        let shown = |text: &Self| {
            let mut lines = match has_answers {
                true => rules(&comparable(&text.text)),
                false => text.student_rules().to_vec(),
            };
            lines.insert(0, format!("title: {}", text.title));
            lines.extend(text.limit.map(|minutes| format!("limit: {minutes}")));
            lines.extend(text.is_exam().then(|| "exam: yes".to_owned()));
            Vec::from_iter(lines.iter().map(|line| plain(line.trim_end())))
        };
        let (theirs, own) = (other.map(shown).unwrap_or_default(), shown(self));
        let edits = similar::capture_diff_slices(Algorithm::Myers, &theirs, &own);
        let lines = edits.iter().flat_map(|edit| edit.iter_changes(&theirs, &own));
        lines
            .filter_map(|line| match line.tag() {
                ChangeTag::Insert => Some(Change::Added(line.value())),
                ChangeTag::Delete => Some(Change::Removed(line.value())),
                ChangeTag::Equal => None,
            })
            .collect()
    }
}

/// The lines that prepare the lab or decide whether a step passes.
fn rules(text: &str) -> Vec<String> {
    let rule = |(_, at, line): (u32, At<'_>, &str)| match at {
        At::Front if RULE_KEYS.contains(&&*key_of(line)) || line.starts_with([' ', '\t']) => {
            Some(line.to_owned())
        }
        At::Block("setup" | "file") => Some(line.to_owned()),
        At::Block("check") => check_rule(line.trim()),
        At::Block("ask") => question_rule(line),
        At::Front | At::Text | At::Fence(_) | At::Block(_) => None,
    };
    lines(text).into_iter().filter_map(rule).collect()
}

/// A line of a check without its label and its message.
fn check_rule(line: &str) -> Option<String> {
    let mut conditions = strip_comment(split_message(line).0).trim_end();
    if let [.., word, label] = &spans(conditions)[..]
        && &conditions[word.clone()] == "as"
        && conditions[label.clone()].starts_with('"')
    {
        conditions = conditions[..word.start].trim_end();
    }
    (!conditions.is_empty() && !conditions.starts_with("done ")).then(|| conditions.to_owned())
}

/// A question's id, or the value of a choice.
fn question_rule(line: &str) -> Option<String> {
    let line = Some(line).filter(|line| !is_outcome(line))?.trim();
    if line.starts_with("- ") {
        return line.split(':').next().map(str::to_owned);
    }
    (line.starts_with("id ") || line.starts_with("pick ")).then(|| line.to_owned())
}
