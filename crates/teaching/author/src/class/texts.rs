//! The texts of lessons among a class's files, and how surely each is the teacher's.

use super::former_edition;
use super::handed::{self, base};
use super::names::Name;
use super::people::Sender;
use crate::identity::Identity;
use lesson::format::attached;
use lesson::format::edition::{self, for_students};
use lesson::format::saved::as_meant;
use lesson::work::{self, Head};
use lesson::{Lesson, Mode};
use passage::lines::{At, lines};
use std::cmp::Reverse;
use std::sync::OnceLock;

/// Where a text lies. A student is more likely to have put it in a later place.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Origin {
    /// In the course, or among the teacher's own files.
    Teacher,
    /// In an archive of the whole class, or in one without works.
    WholeClass,
    /// In an archive with some of the works.
    Archive,
    /// In the folder or the archive of one student.
    Student,
}

/// A text of a lesson, with what tells the lesson.
#[derive(Clone, Debug)]
pub(super) struct Own {
    pub(super) file: String,
    pub(super) text: String,
    pub(super) id: String,
    pub(super) title: String,
    pub(super) identity: Identity,
    pub(super) origin: Origin,
    /// The teacher has named it as the current version of its lesson.
    pub(super) is_current: bool,
    pub(super) is_packed: bool,
    mode: Mode,
    is_student_edition: bool,
    other_edition: OnceLock<String>,
    /// What students get of the text, as [`comparable`] writes it.
    played: String,
}

/// A text without what an editor or a way of sharing changes in it.
pub(super) fn comparable(text: &str) -> String {
    let (written, _) = attached::split(text);
    as_meant(written).trim().to_owned()
}

impl Own {
    /// None for other Markdown, such as a README.
    pub(super) fn read(file: &str, text: String) -> Option<Self> {
        let (Lesson { id, title, steps, mode, is_student_edition, .. }, _) =
            Lesson::read(file, &text);
        if id.is_empty() && steps.is_empty() {
            return None;
        }
        Some(Self {
            file: file.into(),
            played: comparable(&for_students(&text)),
            identity: Identity::of(&text),
            origin: Origin::Teacher,
            is_current: false,
            is_packed: false,
            text,
            id,
            title,
            mode,
            is_student_edition,
            other_edition: OnceLock::new(),
        })
    }

    pub(super) fn edition(&self) -> u64 {
        work::edition(&self.text)
    }

    pub(super) fn is_exam(&self) -> bool {
        self.mode == Mode::Exam
    }

    /// The students' edition of an exam lacks the right answers.
    pub(super) fn can_grade(&self) -> bool {
        !(self.is_exam() && self.is_student_edition)
    }

    /// Whether students get the same of both texts.
    pub(super) fn plays_as(&self, other: &Self) -> bool {
        self.played == other.played
            || self.is_other_edition_of(other)
            || other.is_other_edition_of(self)
    }

    fn is_other_edition_of(&self, teachers: &Self) -> bool {
        self.is_student_edition && self.played == comparable(teachers.other_edition())
    }

    /// What else students may have got: a practice lesson can be handed out as homework, and an
    /// earlier release made another edition of an exam or a homework.
    fn other_edition(&self) -> &str {
        self.other_edition.get_or_init(|| match self.mode {
            _ if self.is_student_edition => self.text.clone(),
            Mode::Practice => edition::in_mode(&self.text, Mode::Homework),
            Mode::Homework | Mode::Exam => former_edition::of(&self.text, self.mode),
        })
    }

    /// Whether a work that does not carry its text names this one.
    pub(super) fn is_named_by(&self, head: &Head) -> bool {
        let names = |text: &str| head.edition == Some(work::edition(text));
        head.text.is_none() && (names(&for_students(&self.text)) || names(self.other_edition()))
    }

    /// How surely this is the lesson of a work. A link gives a lesson another file's name, and a
    /// translation has the id of its source, so no single sign is enough.
    pub(super) fn fits(&self, file: &str, carried: Option<&Self>) -> u8 {
        let same = |of: fn(&Self) -> &str| u8::from(carried.is_some_and(|c| of(c) == of(self)));
        let named = u8::from(base(&self.file) == file);
        4 * same(|own| &own.id) + 2 * named + same(|own| &own.title)
    }

    /// Orders the versions of a lesson by the lines that they share with a work's text, and then by
    /// how few others they have.
    pub(super) fn likeness(&self, carried: &Self) -> impl Ord + use<> {
        let own = Vec::from_iter(self.played.lines());
        let shared = carried.played.lines().filter(|line| own.contains(line)).count();
        (self.id == carried.id, shared, Reverse(own.len()))
    }

    /// Whether this is the same file once more, in which the teacher has changed only the rules.
    /// Files of one name in two folders are two versions, such as those of two classes. So are a
    /// lesson and its corrected checks, unless it is an exam.
    fn corrects(&self, other: &Self) -> bool {
        let replaces_packed =
            other.is_packed && !self.is_packed && base(&self.file) == base(&other.file);
        let is_given_again = self.file == other.file
            || self.file == base(&other.file)
            || other.file == base(&self.file);
        let are_checks_rules = replaces_packed || self.is_exam() || other.is_exam();
        (is_given_again || replaces_packed)
            && without_rules(&self.text, are_checks_rules)
                == without_rules(&other.text, are_checks_rules)
    }

    fn origin_among(&self, works: &[Handed<'_>]) -> Origin {
        let (folder, inside) = nearest_works(handed::folder(&self.file), works);
        if let Some(student) = only_sender(&inside) {
            // In a class of one, only its name tells the student's folder from the teacher's.
            let owner = Name::new(handed::folder_name(folder.trim_end_matches(['/', '\\'])));
            if only_sender(works).is_none() || owner.resembles(&Name::new(&student.name)) {
                return Origin::Student;
            }
        }
        if !self.is_packed {
            return Origin::Teacher;
        }
        let archive = handed::archive(&self.file);
        let packed = works.iter().filter(|work| work.file.starts_with(archive)).count();
        let is_whole = packed == works.len() && only_sender(works).is_none();
        if packed == 0 || is_whole { Origin::WholeClass } else { Origin::Archive }
    }
}

/// The lines that set a student's task, without those that judge it.
fn without_rules(text: &str, are_checks_rules: bool) -> Vec<String> {
    let mut task = Vec::new();
    for (_, at, line) in lines(&comparable(text)) {
        let is_rule = match at {
            At::Front => line.starts_with("limit:") || line.starts_with("exam:"),
            At::Block(kind) => are_checks_rules && kind == "check",
            At::Text | At::Fence(_) => false,
        };
        if !is_rule {
            task.push(line.to_owned());
        }
    }
    task
}

/// Where a work lies, and whose it is.
#[derive(Clone, Copy)]
pub(super) struct Handed<'c> {
    pub(super) file: &'c str,
    pub(super) sender: &'c Sender,
}

/// This folder or the nearest one around it that holds works, and those works.
fn nearest_works<'f, 'c>(mut folder: &'f str, works: &[Handed<'c>]) -> (&'f str, Vec<Handed<'c>>) {
    while !folder.is_empty() && !works.iter().any(|work| work.file.starts_with(folder)) {
        folder = handed::folder(folder.trim_end_matches(['/', '\\']));
    }
    (folder, works.iter().filter(|work| work.file.starts_with(folder)).copied().collect())
}

fn only_sender<'c>(works: &[Handed<'c>]) -> Option<&'c Sender> {
    let first = works.first()?.sender;
    works.iter().all(|work| work.sender.person == first.person).then_some(first)
}

/// The texts that may count, each with its origin. The teacher's own come first. `current` holds
/// the editions that she has named, the latest last.
pub(super) fn ranked(given: &[Own], current: &[u64], works: &[Handed<'_>]) -> Vec<Own> {
    let mut texts: Vec<Own> = Vec::new();
    for text in given {
        let is_current = latest_named(text, given, current) == Some(text.edition());
        let origin = if is_current { Origin::Teacher } else { text.origin_among(works) };
        let place = texts.partition_point(|other| other.origin <= origin);
        texts.insert(place, Own { origin, is_current, ..text.clone() });
    }
    let mut kept: Vec<Own> = Vec::new();
    for text in texts {
        if text.is_current || !kept.iter().any(|earlier| earlier.corrects(&text)) {
            kept.push(text);
        }
    }
    kept
}

/// The edition that was named last among the versions of a text's lesson. An exam has none.
fn latest_named(text: &Own, given: &[Own], current: &[u64]) -> Option<u64> {
    let is_version = |other: &&Own| !other.is_exam() && other.identity.is_same(&text.identity);
    let versions = given.iter().filter(is_version);
    let mut latest_first = current.iter().rev().copied();
    latest_first.find(|edition| versions.clone().any(|version| version.edition() == *edition))
}
