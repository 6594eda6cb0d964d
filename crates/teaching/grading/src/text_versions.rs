//! Decides which text grades each work, among all texts with one `id`.
//!
//! Only the teacher's texts grade. Any other needs the teacher's word, and so does the choice
//! between two of them that judge differently: a correction and next week's copy look alike.

use super::questions::{Interview, digest};
use super::sources::{Edition, Source};
use super::text::{Origin, Text};
use super::text_questions::{self, Ownership, Users, Version};
use crate::submission_path::base;
use lesson::work::Date;
use locale::say;
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

/// The one version that all editions and translations of a built-in lesson are.
const BUILT_IN: &str = "built-in";

/// What a student gets one grade for: a lesson in all its versions and translations.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(crate) struct LessonKey {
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
    /// The text that the student had.
    pub(crate) own: Arc<Text>,
    /// The text in which the work is played.
    pub(crate) text: Arc<Text>,
    /// Whether that text has the checks that the student had.
    pub(crate) has_own_checks: bool,
    pub(crate) edition: Edition,
    /// The teacher has disowned the work's own text.
    pub(crate) is_disowned: bool,
    /// An open question decides its text or its lesson.
    pub(crate) is_undecided: bool,
    /// The versions in which an unfinished work is played too: the current one, or else all others.
    pub(crate) rivals: Vec<Arc<Text>>,
    /// The code of the question that would name one of those as current.
    pub(crate) rivals_question: Option<String>,
    /// Another version of its exam is no rival only because it has another setup or other draws.
    pub(crate) has_version_with_other_lab: bool,
}

impl Plan {
    /// Until the teacher answers, a text has a column of its own, without grades.
    fn unconfirmed(text: &Arc<Text>) -> Self {
        let version = text.version().to_owned();
        Self {
            lesson: LessonKey { id: text.id.clone(), is_exam: text.is_exam(), version },
            current: text.clone(),
            own: text.clone(),
            text: text.clone(),
            has_own_checks: true,
            edition: Edition::Unchecked,
            is_disowned: false,
            is_undecided: true,
            rivals: Vec::new(),
            rivals_question: None,
            has_version_with_other_lab: false,
        }
    }

    /// Whether the teacher has said which version is current, and it is not the work's.
    pub(crate) fn has_newer_version(&self) -> bool {
        self.rivals.iter().any(|rival| Arc::ptr_eq(rival, &self.current))
            && !Arc::ptr_eq(&self.text, &self.current)
    }

    pub(crate) fn is_played(&self, is_verifying: bool) -> bool {
        self.edition != Edition::Unchecked || is_verifying && self.text.can_grade()
    }

    /// The text that lends its answers to the student edition of an earlier exam.
    pub(crate) fn answers(&self) -> Option<&Arc<Text>> {
        (!self.text.can_grade()).then_some(&self.current)
    }
}

/// A work's text, who used it, and since when.
pub(crate) struct Use<'c> {
    pub(crate) source: Source,
    pub(crate) student: &'c str,
    pub(crate) begun: Option<Date>,
}

/// The teacher's texts that can grade a work.
enum Match {
    /// Several, if exams differ only in their answers.
    Own(Vec<Arc<Text>>, Edition),
    /// These correct the work's own text.
    Earlier(Vec<Arc<Text>>),
    Disowned(Vec<Arc<Text>>),
    Unconfirmed,
}

/// The texts with one `id`.
pub(crate) struct TextVersions<'c> {
    /// Those that grade. The ones that the teacher has named as current come first.
    trusted: Vec<Arc<Text>>,
    submitted: Vec<Arc<Text>>,
    /// The built-in lesson with this id, in the languages of the works.
    built_in: Vec<Arc<Text>>,
    uses: Vec<Use<'c>>,
    /// For each text that the teacher was asked about, the answer.
    confirmed: Vec<(Arc<Text>, Option<Ownership>)>,
}

impl<'c> TextVersions<'c> {
    pub(crate) fn new(given: Vec<Arc<Text>>, built_in: Vec<Arc<Text>>, uses: Vec<Use<'c>>) -> Self {
        let (mut trusted, submitted): (Vec<_>, _) =
            given.into_iter().partition(|text| text.origin == Origin::Teacher);
        trusted.sort_by_cached_key(|it| (!it.is_current, it.digest().to_owned(), it.file.clone()));
        Self { trusted, submitted, built_in, uses, confirmed: Vec::new() }
    }

    /// The plans of the works, in the order of their uses.
    pub(crate) fn decide(mut self, interview: &mut Interview<'_>) -> Vec<Result<Plan, String>> {
        let submitted = std::mem::take(&mut self.submitted);
        self.confirm(submitted, interview);
        self.confirm(self.uses.iter().map(|it| it.source.text.clone()).collect(), interview);
        let matches =
            Vec::from_iter(self.uses.iter().map(|it| self.matched(&it.source, interview)));
        let [practice, exams] =
            [false, true].map(|is_exam| self.versions(is_exam, &matches, interview));
        let plan =
            |(found, used): (Match, &Use<'_>)| self.plan(found, &used.source, [&practice, &exams]);
        matches.into_iter().zip(&self.uses).map(plan).collect()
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
            if (text.digest(), &text.file) < (first.digest(), &first.file) {
                *first = text;
            }
        }
        let answers = Vec::from_iter(unknown.into_iter().map(|(code, text)| {
            let (known, users) = (self.stand_ins(&text).into_iter().next(), self.users_of(&text));
            let answer =
                text_questions::ask_ownership(code, &text, known.as_deref(), &users, interview);
            (text, answer)
        }));
        for (text, ownership) in answers {
            if ownership == Some(Ownership::Mine) && text.can_grade() {
                self.trusted.push(text.clone());
            }
            self.confirmed.push((text, ownership));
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
    fn verdict_on(&self, text: &Text) -> Option<Option<Ownership>> {
        let asked = self
            .confirmed
            .iter()
            .filter(|(asked, _)| asked.is_source_of(text) || asked.has_rules_of(text));
        asked.map(|(_, ownership)| *ownership).min()
    }

    fn users_of(&self, text: &Text) -> Users<'c> {
        let uses = Vec::from_iter(self.uses.iter().filter(|it| text.has_rules_of(&it.source.text)));
        Users {
            names: uses.iter().map(|it| it.student).collect(),
            since: uses.iter().filter_map(|it| it.begun).min_by_key(|date| date.ms),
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

    fn matched(&self, source: &Source, interview: &mut Interview<'_>) -> Match {
        let own = &source.text;
        let (texts, edition) = self.graders_of(own);
        if !texts.is_empty() {
            let edition = if edition == Edition::Same { source.edition } else { edition };
            return Match::Own(texts, edition);
        }
        match self.verdict_on(own) {
            Some(None) => Match::Unconfirmed,
            Some(Some(Ownership::NotMine)) => Match::Disowned(self.stand_ins(own)),
            Some(Some(Ownership::Earlier)) => Match::Earlier(self.stand_ins(own)),
            // Only the student edition of an exam cannot grade by itself.
            Some(Some(Ownership::Mine)) | None => {
                match text_questions::ask_for_answers(own, &self.users_of(own), interview) {
                    true => Match::Unconfirmed,
                    false => Match::Disowned(Vec::new()),
                }
            }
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

    /// Sorts the exams, or the other texts, into lessons.
    fn versions(
        &self,
        is_exam: bool,
        matches: &[Match],
        interview: &mut Interview<'_>,
    ) -> Versions {
        let used = matches.iter().flat_map(|found| match found {
            Match::Own(texts, _) | Match::Earlier(texts) | Match::Disowned(texts) => {
                texts.as_slice()
            }
            Match::Unconfirmed => &[],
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
            Versions { keys, texts, current: alone, is_open: false, rivals_question: None };
        if versions.keys.len() < 2 || used == 0 {
            return versions;
        }
        let named = self.trusted.iter().filter(|text| text.is_current);
        let named = BTreeSet::from_iter(named.filter_map(|it| versions.place(self.version_of(it))));
        if let [current] = Vec::from_iter(named)[..] {
            versions.current.fill(current);
            return versions;
        }
        match text_questions::ask_for_current(&self.described(&versions), interview) {
            Some(current) => versions.current = current,
            None if used > 1 => versions.is_open = true,
            None => {
                versions.rivals_question = interview.asked.last_mut().map(|question| {
                    question.is_optional = true;
                    question.code.clone()
                });
            }
        }
        versions
    }

    fn described<'v>(&'v self, versions: &'v Versions) -> Vec<Version<'v>> {
        let describe = |(key, text): (&'v String, &'v Arc<Text>)| {
            let copies = self.trusted.iter().filter(|copy| self.version_of(copy) == key);
            let hand_out = copies.filter_map(|copy| copy.hand_out).max_by_key(|it| it.number);
            Version { key, text, hand_out, users: self.users_of(text) }
        };
        versions.keys.iter().zip(&versions.texts).map(describe).collect()
    }

    fn plan(
        &self,
        found: Match,
        source: &Source,
        versions: [&Versions; 2],
    ) -> Result<Plan, String> {
        let own = &source.text;
        let (texts, edition) = match &found {
            Match::Own(texts, edition) => (texts, *edition),
            Match::Earlier(texts) => (texts, Edition::Same),
            Match::Disowned(texts) => (texts, Edition::Changed),
            Match::Unconfirmed => return Ok(Plan::unconfirmed(own)),
        };
        let first = texts.first().ok_or_else(|| say!("class.disowned", title = own.title))?;
        let versions = versions[usize::from(first.is_exam())];
        let places =
            BTreeSet::from_iter(texts.iter().filter_map(|it| versions.place(self.version_of(it))));
        let lessons = BTreeSet::from_iter(places.iter().map(|place| versions.current[*place]));
        let ambiguous = || say!("class.ambiguous-text", title = own.title);
        let lesson = lessons.first().filter(|_| lessons.len() == 1 || versions.is_open);
        let &lesson = lesson.ok_or_else(ambiguous)?;
        let (current, is_current) = (&versions.texts[lesson], places.contains(&lesson));
        let is_disowned = matches!(found, Match::Disowned(_));
        let (text, has_own_checks, mut rivals) = match found {
            Match::Earlier(_) => (own, true, vec![current.clone()]),
            Match::Own(..) if places.len() == 1 => {
                (first, true, versions.rivals_of(lesson, is_current))
            }
            Match::Own(..) => (current, is_current, Vec::new()),
            Match::Disowned(_) | Match::Unconfirmed => {
                (if is_current && places.len() == 1 { first } else { current }, false, Vec::new())
            }
        };
        let lacks_answers = !text.can_grade() && !current.has_answers_for(text);
        let lacks_lab = text.is_exam() && !is_disowned && !has_own_checks && !text.has_lab_of(own);
        if !versions.is_open && (lacks_answers || lacks_lab) {
            return Err(ambiguous());
        }
        let has_other_lab = |rival: &mut Arc<Text>| text.is_exam() && !rival.has_lab_of(text);
        let has_version_with_other_lab = rivals.extract_if(.., has_other_lab).count() > 0;
        Ok(Plan {
            lesson: LessonKey {
                id: own.id.clone(),
                is_exam: text.is_exam(),
                version: versions.keys[lesson].clone(),
            },
            current: current.clone(),
            own: own.clone(),
            text: text.clone(),
            has_own_checks,
            edition,
            is_disowned,
            is_undecided: versions.is_open,
            rivals,
            rivals_question: versions.rivals_question.clone(),
            has_version_with_other_lab,
        })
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
    /// The class used one, and this open question asks whether another is its correction.
    rivals_question: Option<String>,
}

impl Versions {
    fn place(&self, key: &str) -> Option<usize> {
        self.keys.iter().position(|own| own == key)
    }

    /// The rivals of a work in the lesson whose current version has this place.
    fn rivals_of(&self, lesson: usize, is_current: bool) -> Vec<Arc<Text>> {
        let is_rival = |place: &usize| match self.rivals_question {
            Some(_) => *place != lesson,
            None => *place == lesson && !is_current,
        };
        (0..self.texts.len()).filter(is_rival).map(|place| self.texts[place].clone()).collect()
    }
}
