//! One text of a lesson, and how it compares with another.

use super::former_edition;
use super::own_files::{HandOut, Role};
use super::questions::digest;
use super::report::{plain, plain_label};
use super::submission_path::base;
use authoring::translation;
use lesson::checks::condition::Line;
use lesson::format::ask::Ask;
use lesson::format::attached;
use lesson::format::edition::{for_students, homework_of_release_1_4, in_mode, with_homework};
use lesson::format::saved::as_meant;
use lesson::format::skim::Skimmed;
use lesson::format::token::spans;
use lesson::work::{self, Head};
use lesson::{Lesson, Mode, Step};
use lesson_text::header::key_of;
use lesson_text::lines::{At, Placed, is_outcome, lines, split_message, strip_comment};
use std::sync::OnceLock;

/// The keys of a header that shape the lab. Draws are the indented lines.
const LAB_KEYS: [&str; 3] = ["cluster", "docker", "seed"];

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
    /// The teacher has named it as the current version.
    pub(crate) is_current: bool,
    pub(crate) hand_out: Option<HandOut>,
    mode: Mode,
    pub(crate) is_student_edition: bool,
    pub(crate) limit: Option<u32>,
    pub(crate) has_draws: bool,
    pub(crate) has_fixed_seed: bool,
    steps: OnceLock<Vec<StepOutline>>,
    played: OnceLock<String>,
    other_editions: OnceLock<Vec<String>>,
    student_rules: OnceLock<Vec<String>>,
    lab: OnceLock<Vec<String>>,
    version: OnceLock<String>,
    digest: OnceLock<String>,
}

/// What another version of an exam must know of a step.
#[derive(Debug)]
struct StepOutline {
    id: String,
    judges_answer: bool,
    asks: Vec<Ask>,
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
            is_current: false,
            hand_out: None,
            mode: header.mode,
            is_student_edition: header.is_student_edition,
            limit: header.limit,
            has_draws: !header.draws.is_empty(),
            has_fixed_seed: header.seed.is_some(),
            text,
            steps: OnceLock::new(),
            played: OnceLock::new(),
            other_editions: OnceLock::new(),
            student_rules: OnceLock::new(),
            lab: OnceLock::new(),
            version: OnceLock::new(),
            digest: OnceLock::new(),
        }
    }

    pub(crate) fn with_role(mut self, role: Role) -> Self {
        match role {
            Role::Plain => {}
            Role::Current => self.is_current = true,
            Role::Translation(original) => self.original = Some(base(&original).to_owned()),
            Role::HandedOut(hand_out) => self.hand_out = Some(hand_out),
        }
        self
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

    /// What else students may have got: a lesson can be handed out for practice or as homework, and
    /// earlier releases made other editions of an exam or a homework.
    fn other_editions(&self) -> &[String] {
        let text = &self.text;
        self.other_editions.get_or_init(|| match self.mode {
            _ if self.is_student_edition => vec![text.clone()],
            Mode::Practice => vec![in_mode(text, Mode::Homework), homework_of_release_1_4(text)],
            Mode::Homework => vec![
                homework_of_release_1_4(text),
                former_edition::of(text, self.mode),
                with_homework(text, false),
            ],
            Mode::Exam => vec![former_edition::of(text, self.mode)],
        })
    }

    /// Whether a student who got this text has the `carried` one.
    pub(crate) fn is_source_of(&self, carried: &Self) -> bool {
        self.text == carried.text
            || self.played() == carried.played()
            || (carried.is_student_edition || self.mode == Mode::Homework)
                && self.other_editions().iter().any(|other| comparable(other) == carried.played())
    }

    /// Whether a work that does not carry its text names this one.
    pub(crate) fn is_named_by(&self, head: &Head) -> bool {
        let names = |text: &str| head.edition == Some(work::edition(text));
        names(&for_students(&self.text)) || self.other_editions().iter().any(|other| names(other))
    }

    /// The text as an edition has it, so that a hashed answer equals its plain one.
    pub(crate) fn without_answers(&self) -> String {
        in_mode(&self.text, if self.is_exam() { Mode::Exam } else { Mode::Homework })
    }

    fn student_rules(&self) -> &[String] {
        self.student_rules.get_or_init(|| rules(&self.without_answers()))
    }

    /// Whether both differ at most in prose, help and time limit, as far as a student can see.
    pub(crate) fn has_rules_of(&self, other: &Self) -> bool {
        (&self.title, self.is_exam()) == (&other.title, other.is_exam())
            && self.student_rules() == other.student_rules()
            && !self.has_moved_choice_of(other)
    }

    /// Whether a choice has another value here, as when marked choices were reordered. The saved
    /// answers would then mean other choices.
    fn has_moved_choice_of(&self, other: &Self) -> bool {
        let [own, others] = [self, other].map(|it| it.steps().iter().flat_map(|step| &step.asks));
        own.into_iter().any(|ask| {
            let same = others.clone().filter(|other| other.id == ask.id);
            same.flat_map(|other| &other.choices).any(|(value, text)| {
                ask.choices.iter().any(|choice| choice.1 == *text && choice.0 != *value)
            })
        })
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

    /// Whether both prepare the same lab, and draw the same values for each student.
    pub(crate) fn has_lab_of(&self, other: &Self) -> bool {
        self.lab() == other.lab()
    }

    fn lab(&self) -> &[String] {
        self.lab.get_or_init(|| {
            let text = self.without_answers();
            let prepares = |(_, at, line): &Placed<'_>| prepares_lab(*at, line);
            let lab = lines(&text).into_iter().filter(prepares);
            lab.map(|(_, _, line)| line.trim_end().to_owned()).filter(|it| !it.is_empty()).collect()
        })
    }

    fn steps(&self) -> &[StepOutline] {
        let outline = |step: Step| StepOutline {
            judges_answer: step.check.lines.iter().any(Line::judges_answer),
            id: step.check.id,
            asks: step.asks,
        };
        self.steps.get_or_init(|| {
            self.lesson().into_iter().flat_map(|it| it.steps).map(outline).collect()
        })
    }

    /// The place of a step of another version. One that has got another id keeps its place.
    pub(crate) fn place_of_step(&self, other: &Self, place: usize) -> Option<usize> {
        let (id, steps) = (&other.steps().get(place)?.id, self.steps());
        let is_renamed = || {
            steps.len() == other.steps().len()
                && other.steps().iter().all(|step| step.id != steps[place].id)
        };
        steps.iter().position(|step| step.id == *id).or_else(|| is_renamed().then_some(place))
    }

    /// Whether this exam has an answer for each question of an earlier one's student edition.
    pub(crate) fn has_answers_for(&self, earlier: &Self) -> bool {
        let is_answered = |asked: &StepOutline| {
            self.steps().iter().any(|own| own.id == asked.id && own.judges_answer)
        };
        self.has_lab_of(earlier)
            && !self.has_moved_choice_of(earlier)
            && earlier.steps().iter().filter(|step| step.judges_answer).all(is_answered)
    }
}

pub(crate) fn prepares_lab(at: At<'_>, line: &str) -> bool {
    match at {
        At::Front => LAB_KEYS.contains(&&*key_of(line)) || line.starts_with([' ', '\t']),
        At::Block(name) => ["setup", "file"].contains(&name),
        At::Text | At::Fence(_) => false,
    }
}

/// What a line says about the lab, or about whether a step passes.
pub(crate) fn rule((_, at, line): Placed<'_>) -> Option<String> {
    match at {
        _ if prepares_lab(at, line) => Some(line.to_owned()),
        At::Front if key_of(line) == "clues" => Some(line.to_owned()),
        At::Block("check") => check_rule(line.trim()),
        At::Block("ask") => question_rule(line),
        At::Front | At::Text | At::Fence(_) | At::Block(_) => None,
    }
}

fn rules(text: &str) -> Vec<String> {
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
