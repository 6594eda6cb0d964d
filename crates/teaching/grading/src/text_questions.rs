//! The questions about the texts of a lesson.

use super::own_files::HandOut;
use super::questions::{Change, Choice, GroupWording, Interview, Member, Question, digest};
use super::report::listed;
use super::text::{Origin, Text};
use super::text_changes::Comparison;
use lesson::work::Date;
use locale::say;
use std::collections::BTreeSet;

const MINE: &str = "mine";
const EARLIER: &str = "earlier";
const NOT_MINE: &str = "not-mine";

/// What the teacher says of a text that is not among their lessons.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Ownership {
    NotMine,
    /// One of their lessons is its correction.
    Earlier,
    Mine,
}

/// Who worked in a text.
#[derive(Default)]
pub(crate) struct Users<'u> {
    pub(crate) names: BTreeSet<&'u str>,
    /// When the first of them began.
    pub(crate) since: Option<Date>,
}

impl Users<'_> {
    fn worded(&self) -> String {
        let (count, names) = (self.names.len(), listed(self.names.iter().copied()));
        match (count, self.since) {
            (0, _) => say!("class.ask.text.unused"),
            (_, None) => say!("class.ask.text.used-by", count, names),
            (_, Some(date)) => say!("class.ask.text.used-since", count, names, date = date.day()),
        }
    }
}

fn label(text: &Text) -> String {
    match text.origin {
        Origin::Course => say!("class.text.built-in", title = text.title),
        Origin::Carried => say!("class.text.carried", title = text.title),
        Origin::Teacher if text.hand_out.is_some() => say!("class.text.kept", title = text.title),
        Origin::Teacher | Origin::Submitted => {
            say!("class.text.file", title = text.title, file = text.file)
        }
    }
}

/// Asks whose a text is. `known` is the nearest of the teacher's own.
pub(crate) fn ask_ownership(
    code: String,
    text: &Text,
    known: Option<&Text>,
    users: &Users<'_>,
    interview: &mut Interview<'_>,
) -> Option<Ownership> {
    let (title, count, file) = (&text.title, users.names.len(), &text.file);
    let comparison = Comparison::new(text, known);
    let (summary, heading) = match known.map(label) {
        Some(known) => (
            say!("class.ask.text.differs", known, changes = comparison.summary()),
            say!("class.ask.text.compared", known),
        ),
        None => (comparison.summary(), say!("class.ask.text.checks")),
    };
    let is_correction = |known: &Text| {
        known.origin != Origin::Course
            && known.is_exam() == text.is_exam()
            && (!text.is_exam() || known.has_answers_for(text))
    };
    let mut choices = Vec::new();
    if known.is_some_and(is_correction) {
        choices.push(Choice::new(EARLIER, &say!("class.ask.text.earlier")));
    }
    choices.push(match text.can_grade() {
        true => Choice::new(MINE, &say!("class.ask.text.mine")),
        false => Choice::new(MINE, &say!("class.ask.text.other-exam")),
    });
    choices.push(match known {
        Some(_) => Choice::new(NOT_MINE, &say!("class.ask.text.use-mine")),
        None => Choice::new(NOT_MINE, &say!("class.ask.text.no-grade")),
    });
    let answer = interview.ask(Question {
        code,
        sentence: match text.origin {
            Origin::Submitted => say!("class.ask.text.file", file, title),
            Origin::Course | Origin::Teacher | Origin::Carried => {
                say!("class.ask.text.carried", title, count)
            }
        },
        facts: vec![users.worded(), summary],
        changes: [vec![Change::Heading(heading)], comparison.code()].concat(),
        choices,
        lessons: [text.id.clone()].into(),
        may_raise_any: true,
        ..Question::default()
    });
    Some(match answer?.as_str() {
        MINE => Ownership::Mine,
        EARLIER => Ownership::Earlier,
        _ => Ownership::NotMine,
    })
}

/// Asks for the file of an exam, and says whether its grades still wait for it.
pub(crate) fn ask_for_answers(
    exam: &Text,
    users: &Users<'_>,
    interview: &mut Interview<'_>,
) -> bool {
    let question = Question {
        code: digest([NOT_MINE, exam.version()]),
        sentence: say!("class.ask.missing-exam", title = exam.title),
        facts: vec![say!("class.ask.missing-exam.how"), users.worded()],
        choices: vec![Choice::new(NOT_MINE, &say!("class.ask.missing-exam.not-mine"))],
        lessons: [exam.id.clone()].into(),
        may_raise_any: true,
        ..Question::default()
    };
    interview.ask(question).is_none()
}

/// One of several texts with one `id` that judge differently.
pub(crate) struct Version<'v> {
    pub(crate) key: &'v str,
    pub(crate) text: &'v Text,
    pub(crate) hand_out: Option<HandOut>,
    pub(crate) users: Users<'v>,
}

impl Version<'_> {
    fn date(&self) -> Option<Date> {
        self.hand_out.and_then(|it| it.date).or(self.users.since)
    }
}

fn is_numbered(versions: &[Version<'_>]) -> bool {
    versions.iter().all(|version| version.hand_out.is_some())
}

/// The places of the versions, the oldest first. Those without a date come last.
fn in_order(versions: &[Version<'_>]) -> Vec<usize> {
    let are_numbered = is_numbered(versions);
    let mut places = Vec::from_iter(0..versions.len());
    places.sort_by_key(|place| {
        let version = &versions[*place];
        let date = version.date().filter(|_| !are_numbered).map_or(i64::MAX, |date| date.ms);
        let number = version.hand_out.map_or(u32::MAX, |it| it.number);
        (date, version.users.names.is_empty() && !are_numbered, number, &version.text.file)
    });
    places
}

/// Asks how versions belong together, and gives for each the place of its lesson's current one.
pub(crate) fn ask_for_current(
    versions: &[Version<'_>],
    interview: &mut Interview<'_>,
) -> Option<Vec<usize>> {
    let order = in_order(versions);
    let mut question = Question::default();
    let mut labels = vec![String::new(); versions.len()];
    let (mut number, mut previous) = (0, None::<(u32, &Text)>);
    for &place in &order {
        let Version { key, text, hand_out, users } = &versions[place];
        // The page has shown its own numbers when it handed the texts out.
        number = hand_out.map_or(0, |it| it.number).max(number + 1);
        let version = say!("class.ask.version.numbered", number, text = label(text));
        let mut fact = vec![say!("class.ask.version.fact", version)];
        let date = hand_out.and_then(|it| it.date).map(Date::day_and_time);
        fact.extend(date.map(|date| say!("class.ask.version.handed-out", date)));
        fact.push(users.worded());
        if !is_numbered(versions) && versions[place].date().is_none() {
            fact.push(say!("class.ask.version.undated"));
        }
        if let Some((other, earlier)) = previous.replace((number, text)) {
            let comparison = Comparison::new(text, Some(earlier));
            fact.push(say!("class.ask.version.differs", other, changes = comparison.summary()));
            if text.is_exam() && !text.has_lab_of(earlier) {
                fact.push(say!("class.ask.version.other-lab"));
            }
            question.changes.push(Change::Heading(say!(
                "class.ask.version.compared",
                number,
                other
            )));
            question.changes.extend(comparison.code());
        }
        question.facts.push(fact.join(" "));
        question.choices.insert(0, Choice::new(key, &say!("class.ask.version.current", version)));
        labels[place] = version;
    }
    let (_, newest) = previous?;
    question.sentence = say!("class.ask.version", count = versions.len(), title = newest.title);
    question.facts.push(say!("class.ask.version.effect"));
    question.lessons.insert(newest.id.clone());
    let member = |(it, label): (&Version<'_>, String)| Member { key: it.key.to_owned(), label };
    let members = Vec::from_iter(versions.iter().zip(labels).map(member));
    let wording = GroupWording {
        separate: say!("class.ask.version.separate"),
        member: |version| say!("class.ask.version.member", version),
        alone: say!("class.ask.version.alone"),
        joins: |version| say!("class.ask.version.joins", version),
    };
    interview.group(question, &members, &wording)
}
