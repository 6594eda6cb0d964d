//! Decides which text grades each work, among all texts with one `id`.
//!
//! Only the teacher's texts grade. Any other needs the teacher's word, and so does the choice
//! between two of them that judge differently: a correction and next week's copy look alike.

use super::questions::{Change, Choice, GroupWording, Interview, Member, Question, digest};
use super::sources::{Edition, Source};
use super::text::{Origin, Text};
use crate::submission_path::base;
use locale::say;
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

/// The one version that all editions and translations of a built-in lesson are.
const BUILT_IN: &str = "built-in";

const MINE: &str = "mine";
const NOT_MINE: &str = "not-mine";

/// What a student gets one grade for: a lesson in all its versions and translations.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(crate) struct LessonKey {
    /// Empty for a free lab.
    pub(crate) id: String,
    /// A version for practice has hints and solutions, so it cannot stand for the exam.
    pub(crate) is_exam: bool,
    /// Its current version.
    version: String,
}

impl LessonKey {
    pub(crate) fn is_built_in(&self) -> bool {
        self.version == BUILT_IN
    }
}

/// How one work is graded.
#[derive(Clone, Debug)]
pub(crate) struct Plan {
    pub(crate) lesson: LessonKey,
    /// The current version, which names the lesson's column.
    pub(crate) current: Arc<Text>,
    /// The text in which the work is played.
    pub(crate) text: Arc<Text>,
    pub(crate) edition: Edition,
    /// The teacher has disowned the work's own text.
    pub(crate) is_disowned: bool,
    /// Its own text is no exam, so the student had the coach's help.
    pub(crate) evades_exam: bool,
    /// An open question decides its text or its lesson.
    pub(crate) is_undecided: bool,
    /// The versions in which an unfinished work is played too: the current one, or else all others.
    pub(crate) rivals: Vec<Arc<Text>>,
}

impl Plan {
    /// Whether the teacher has said which version is current, and it is not the work's.
    pub(crate) fn has_newer_version(&self) -> bool {
        self.rivals.iter().any(|rival| Arc::ptr_eq(rival, &self.current))
            && !Arc::ptr_eq(&self.text, &self.current)
    }
}

/// A work's text, and who used it.
pub(crate) struct Use<'c> {
    pub(crate) source: Source,
    pub(crate) student: &'c str,
}

/// The teacher's texts that can grade a work.
enum Match {
    /// Several, if exams differ only in their answers.
    Own(Vec<Arc<Text>>, Edition),
    Disowned(Vec<Arc<Text>>),
    Unconfirmed,
    LacksAnswers,
}

/// The texts with one `id`.
pub(crate) struct TextVersions<'c> {
    /// Those that grade. The ones that the teacher has named as current come first.
    trusted: Vec<Arc<Text>>,
    submitted: Vec<Arc<Text>>,
    /// The built-in lesson with this id, in the languages of the works.
    built_in: Vec<Arc<Text>>,
    uses: Vec<Use<'c>>,
    named_current: Vec<Arc<Text>>,
    /// For each text that the teacher was asked about, the answer.
    confirmed: Vec<(Arc<Text>, Option<bool>)>,
}

/// The plans of a family's works, in the order of their uses.
pub(crate) struct Decision {
    pub(crate) plans: Vec<Result<Plan, String>>,
    /// The questions that matter only if a rival version gives somebody a better grade.
    pub(crate) optional: Vec<String>,
}

impl<'c> TextVersions<'c> {
    pub(crate) fn new(
        given: Vec<Arc<Text>>,
        built_in: Vec<Arc<Text>>,
        uses: Vec<Use<'c>>,
        is_current: impl Fn(&Text) -> bool,
    ) -> Self {
        let (mut trusted, submitted): (Vec<_>, _) =
            given.into_iter().partition(|text| text.origin == Origin::Teacher);
        trusted.sort_by_cached_key(|text| (!is_current(text), text.digest().to_owned()));
        let named_current = trusted.iter().filter(|text| is_current(text)).cloned().collect();
        Self { trusted, submitted, built_in, uses, named_current, confirmed: Vec::new() }
    }

    pub(crate) fn decide(mut self, interview: &mut Interview<'_>) -> Decision {
        let submitted = std::mem::take(&mut self.submitted);
        self.confirm(submitted, interview);
        self.confirm(self.uses.iter().map(|it| it.source.text.clone()).collect(), interview);
        let matches = Vec::from_iter(self.uses.iter().map(|it| self.matched(&it.source)));
        let mut optional = Vec::new();
        let [practice, exams] =
            [false, true].map(|is_exam| self.versions(is_exam, &matches, interview, &mut optional));
        let plan =
            |(found, used): (Match, &Use<'_>)| self.plan(found, &used.source, [&practice, &exams]);
        Decision { plans: matches.into_iter().zip(&self.uses).map(plan).collect(), optional }
    }

    /// The texts that give the grades of `text`: its sources, or else those with its rules.
    fn graders_of(&self, text: &Arc<Text>) -> (Vec<Arc<Text>>, Edition) {
        type Fits = fn(&Text, &Text) -> bool;
        let such = |all: &[Arc<Text>], fits: Fits| {
            Vec::from_iter(all.iter().filter(|own| fits(own, text)).cloned())
        };
        let searches: [(&[Arc<Text>], Fits, Edition); 4] = [
            (&self.trusted, Text::is_source_of, Edition::Same),
            (&self.trusted, Text::has_rules_of, Edition::Changed),
            (std::slice::from_ref(text), |own, _| own.origin == Origin::Course, Edition::Same),
            (&self.built_in, Text::has_rules_of, Edition::Changed),
        ];
        let mut found = searches.into_iter().map(|(all, fits, edition)| (such(all, fits), edition));
        found.find(|(texts, _)| !texts.is_empty()).unwrap_or((Vec::new(), Edition::Unchecked))
    }

    /// Asks about each of these texts that nothing known accounts for.
    fn confirm(&mut self, texts: Vec<Arc<Text>>, interview: &mut Interview<'_>) {
        let mut unknown: BTreeMap<String, Arc<Text>> = BTreeMap::new();
        let mut seen = BTreeSet::new();
        for text in texts.into_iter().filter(|text| seen.insert(text.digest().to_owned())) {
            if self.is_accounted_for(&text) {
                continue;
            }
            let code = digest([text.version(), &format!("{:?}", text.limit)]);
            let first = unknown.entry(code).or_insert_with(|| text.clone());
            if text.digest() < first.digest() {
                *first = text;
            }
        }
        let answers = Vec::from_iter(unknown.into_iter().map(|(code, text)| {
            let answer = interview.ask(self.question_about(code, &text));
            (text, answer.map(|answer| answer == MINE))
        }));
        for (text, is_mine) in answers {
            if is_mine == Some(true) && text.can_grade() {
                self.trusted.push(text.clone());
            }
            self.confirmed.push((text, is_mine));
        }
    }

    fn is_accounted_for(&self, text: &Arc<Text>) -> bool {
        if text.origin == Origin::Submitted {
            // A file of an exam also brings answers, which its student edition does not show.
            return self
                .trusted
                .iter()
                .chain(&self.built_in)
                .any(|own| own.version() == text.version());
        }
        let is_only_exam = !text.can_grade() && self.trusted.is_empty() && self.built_in.is_empty();
        is_only_exam || !self.graders_of(text).0.is_empty() || self.verdict_on(text).is_some()
    }

    /// What the teacher has said of a text with these rules. The inner none is an open question.
    fn verdict_on(&self, text: &Text) -> Option<Option<bool>> {
        let asked = self
            .confirmed
            .iter()
            .filter(|(asked, _)| asked.is_source_of(text) || asked.has_rules_of(text));
        asked.map(|(_, is_mine)| *is_mine).min()
    }

    fn question_about(&self, code: String, text: &Text) -> Question {
        let users = self.uses.iter().filter(|it| text.has_rules_of(&it.source.text));
        let students = Vec::from_iter(BTreeSet::from_iter(users.map(|it| it.student)));
        let (title, count, file) = (&text.title, students.len(), &text.file);
        let compared = self.stand_ins(text).into_iter().next();
        let heading = match &compared {
            Some(own) => say!("class.ask.text.compared", file = self.label(own)),
            None => say!("class.ask.text.checks"),
        };
        let mine = match text.can_grade() {
            true => say!("class.ask.text.mine"),
            false => say!("class.ask.text.other-exam"),
        };
        let not_mine = match compared {
            Some(_) => say!("class.ask.text.use-mine"),
            None => say!("class.ask.text.no-grade"),
        };
        Question {
            code,
            sentence: match text.origin {
                Origin::Submitted => say!("class.ask.text.file", file, title),
                Origin::Course | Origin::Teacher | Origin::Carried => {
                    say!("class.ask.text.carried", title, count)
                }
            },
            facts: vec![match count {
                0 => say!("class.ask.text.unused"),
                _ => say!("class.ask.text.used-by", count, names = students.join("; ")),
            }],
            changes: [vec![Change::Heading(heading)], text.changes_from(compared.as_deref())]
                .concat(),
            choices: vec![Choice::new(MINE, &mine), Choice::new(NOT_MINE, &not_mine)],
            lessons: [text.id.clone()].into(),
            may_raise_any: true,
            ..Question::default()
        }
    }

    /// The texts that may grade the work of a text which is not the teacher's.
    fn stand_ins(&self, text: &Text) -> Vec<Arc<Text>> {
        let mut all = if self.trusted.is_empty() { &self.built_in } else { &self.trusted }.clone();
        let is_same_kind = |own: &Arc<Text>| own.is_exam() == text.is_exam();
        let has_title = |own: &Arc<Text>| own.title == text.title;
        for is_nearer in [&is_same_kind as &dyn Fn(&Arc<Text>) -> bool, &has_title] {
            if all.iter().any(is_nearer) {
                all.retain(is_nearer);
            }
        }
        all
    }

    fn matched(&self, source: &Source) -> Match {
        let (texts, edition) = self.graders_of(&source.text);
        if !texts.is_empty() {
            let edition = if edition == Edition::Same { source.edition } else { edition };
            return Match::Own(texts, edition);
        }
        match self.verdict_on(&source.text) {
            Some(None) => Match::Unconfirmed,
            Some(Some(false)) => Match::Disowned(self.stand_ins(&source.text)),
            Some(Some(true)) | None => Match::LacksAnswers,
        }
    }

    /// A translation is its original's version, and a copy with a built-in lesson's rules is that.
    fn version_of<'t>(&'t self, text: &'t Text) -> &'t str {
        let is_original = |own: &&Arc<Text>| text.original.as_deref() == Some(base(&own.file));
        let text = self.trusted.iter().find(is_original).map_or(text, |original| original);
        let is_ours = text.origin == Origin::Course
            || self.built_in.iter().any(|ours| ours.version() == text.version());
        if is_ours { BUILT_IN } else { text.version() }
    }

    fn label(&self, text: &Text) -> String {
        match text.origin {
            Origin::Course => say!("class.text.built-in", title = text.title),
            Origin::Carried => say!("class.text.carried", title = text.title),
            Origin::Teacher | Origin::Submitted => {
                say!("class.text.file", title = text.title, file = text.file)
            }
        }
    }

    /// Sorts the exams, or the other texts, into lessons.
    fn versions(
        &self,
        is_exam: bool,
        matches: &[Match],
        interview: &mut Interview<'_>,
        optional: &mut Vec<String>,
    ) -> Versions {
        let used = matches.iter().flat_map(|found| match found {
            Match::Own(texts, _) | Match::Disowned(texts) => texts.as_slice(),
            Match::Unconfirmed | Match::LacksAnswers => &[],
        });
        let used = Vec::from_iter(used.filter(|text| text.is_exam() == is_exam));
        let mut originals_first = Vec::from_iter(&self.trusted);
        originals_first.sort_by_key(|text| text.original.is_some());
        let mut texts: BTreeMap<&str, Arc<Text>> = BTreeMap::new();
        for text in
            originals_first.into_iter().chain(used.clone()).filter(|it| it.is_exam() == is_exam)
        {
            texts.entry(self.version_of(text)).or_insert_with(|| text.clone());
        }
        let used = BTreeSet::from_iter(used.iter().map(|text| self.version_of(text))).len();
        let (keys, texts): (Vec<String>, Vec<_>) =
            texts.into_iter().map(|(key, text)| (key.to_owned(), text)).unzip();
        let alone = Vec::from_iter(0..keys.len());
        let mut versions =
            Versions { keys, texts, current: alone, is_open: false, has_rivals: false };
        // An exam counts only in its own version, so an unused one changes nothing.
        if versions.keys.len() < 2 || used < if is_exam { 2 } else { 1 } {
            return versions;
        }
        let named = self.named_current.iter().map(|text| self.version_of(text));
        let named = BTreeSet::from_iter(named.filter_map(|key| versions.place(key)));
        if let [current] = Vec::from_iter(named)[..] {
            versions.current.fill(current);
            return versions;
        }
        match self.ask_for_current(&versions, interview) {
            Some(current) => versions.current = current,
            None if used > 1 => versions.is_open = true,
            None => {
                versions.has_rivals = true;
                optional.extend(interview.asked.last().map(|question| question.code.clone()));
            }
        }
        versions
    }

    fn ask_for_current(
        &self,
        versions: &Versions,
        interview: &mut Interview<'_>,
    ) -> Option<Vec<usize>> {
        let (mut members, mut question) = (Vec::new(), Question::default());
        let first = &versions.texts[0];
        for (place, (key, text)) in versions.keys.iter().zip(&versions.texts).enumerate() {
            // A number would be confused with the version in the name of a file.
            let letter = ('A'..='Z').nth(place).map_or_else(|| place.to_string(), String::from);
            let label = say!("class.ask.version.lettered", letter, text = self.label(text));
            let users = self.uses.iter().filter(|it| text.has_rules_of(&it.source.text));
            let count = BTreeSet::from_iter(users.map(|it| it.student)).len();
            question.facts.push(say!("class.ask.version.users", text = label, count));
            question
                .choices
                .push(Choice::new(key, &say!("class.ask.version.current", text = label)));
            if place > 0 {
                question.changes.push(Change::Heading(say!("class.ask.version.compared", letter)));
                question.changes.extend(text.changes_from(Some(first)));
            }
            members.push(Member { key: key.clone(), label });
        }
        question.sentence = say!("class.ask.version", count = members.len(), id = first.id);
        question.lessons.insert(first.id.clone());
        let wording = GroupWording {
            separate: say!("class.ask.version.separate"),
            member: |text| say!("class.ask.version.member", text),
            alone: say!("class.ask.version.alone"),
            joins: |text| say!("class.ask.version.joins", text),
        };
        interview.group(question, &members, &wording)
    }

    fn plan(
        &self,
        found: Match,
        source: &Source,
        versions: [&Versions; 2],
    ) -> Result<Plan, String> {
        let own = &source.text;
        let (texts, edition, is_disowned) = match found {
            Match::Own(texts, edition) => (texts, edition, false),
            Match::Disowned(texts) => (texts, Edition::Changed, true),
            Match::Unconfirmed => return Ok(unconfirmed(own)),
            Match::LacksAnswers => return Err(say!("class.no-exam-text", title = own.title)),
        };
        let first = texts.first().ok_or_else(|| say!("class.disowned", title = own.title))?;
        let versions = versions[usize::from(first.is_exam())];
        let places =
            BTreeSet::from_iter(texts.iter().filter_map(|it| versions.place(self.version_of(it))));
        let lessons = BTreeSet::from_iter(places.iter().map(|place| versions.current[*place]));
        let Some(&lesson) = lessons.first().filter(|_| lessons.len() == 1 || versions.is_open)
        else {
            return Err(say!("class.ambiguous-text", title = own.title));
        };
        let current = &versions.texts[lesson];
        let is_own_version = places.len() == 1 && !is_disowned;
        let is_current = places.len() > 1 || places.contains(&lesson);
        let text = if is_own_version || is_current && places.len() == 1 { first } else { current };
        let rivals = match versions.has_rivals {
            _ if text.is_exam() || !is_own_version => Vec::new(),
            true => (0..)
                .zip(&versions.texts)
                .filter(|it| it.0 != lesson)
                .map(|it| it.1.clone())
                .collect(),
            false => Vec::from_iter((!is_current).then(|| current.clone())),
        };
        Ok(Plan {
            lesson: LessonKey {
                id: own.id.clone(),
                is_exam: text.is_exam(),
                version: versions.keys[lesson].clone(),
            },
            current: current.clone(),
            text: text.clone(),
            edition,
            is_disowned,
            evades_exam: text.is_exam() && !own.is_exam(),
            is_undecided: versions.is_open,
            rivals,
        })
    }
}

/// Until the teacher answers, the text has a column of its own, without grades.
fn unconfirmed(text: &Arc<Text>) -> Plan {
    let version = text.version().to_owned();
    Plan {
        lesson: LessonKey { id: text.id.clone(), is_exam: text.is_exam(), version },
        current: text.clone(),
        text: text.clone(),
        edition: Edition::Unchecked,
        is_disowned: false,
        evades_exam: false,
        is_undecided: true,
        rivals: Vec::new(),
    }
}

/// The versions of a family's exams, or of its other texts.
struct Versions {
    keys: Vec<String>,
    texts: Vec<Arc<Text>>,
    /// For each version, the place of its lesson's current one.
    current: Vec<usize>,
    /// The class used several, and the teacher has not said how they belong together.
    is_open: bool,
    /// The class used one, and any of the others may be its correction.
    has_rivals: bool,
}

impl Versions {
    fn place(&self, key: &str) -> Option<usize> {
        self.keys.iter().position(|own| own == key)
    }
}
