//! The owner of each work and the text that grades it, as far as the files and the teacher's
//! answers tell.

use super::gradebook::{Attempt, Gradebook};
use super::inputs::{Inputs, Submission};
use super::owners::Entry;
use super::people::Roll;
use super::questions::{Answers, Interview, Question};
use super::report::{Report, plain};
use super::row::Row;
use super::sources::{Edition, Source, Sources};
use super::text::Origin;
use crate::copied_work::{self, Likeness};
use crate::replay_cache::{Count, Job, Results};
use crate::text_versions::{Plan, TextVersions, Use};
use authoring::name_collision::Course;
use lesson::Lesson;
use locale::Language;
use std::collections::{BTreeMap, BTreeSet};

/// How a submission is graded: not at all and why, as a free lab, or in a lesson.
type Planned = Result<Option<Plan>, String>;

#[derive(Debug)]
pub(crate) struct Resolved {
    roll: Roll,
    /// One for each submission.
    plans: Vec<Planned>,
    questions: Vec<Question>,
    /// The codes of the questions that matter only if they could raise a grade.
    optional: Vec<String>,
}

impl Resolved {
    /// `current` names the files that the teacher has called current.
    pub(crate) fn new(
        inputs: &Inputs,
        answers: &Answers,
        current: &[String],
        course: Course<'_>,
    ) -> Self {
        let mut library = Sources::new(course, &inputs.texts);
        let sources =
            Vec::from_iter(inputs.submissions.iter().map(|it| source_of(it, &mut library)));
        let mut interview = Interview::new(answers);
        let entries = inputs.submissions.iter().zip(&sources).map(|(submission, source)| {
            let lesson = source.as_ref().ok().map(|it| it.as_ref().map_or("", |it| &it.text.id));
            Entry::new(&submission.file, submission.work.as_ref().ok(), lesson)
        });
        let roll = Roll::of(entries.collect(), &mut interview);

        let mut plans: Vec<Planned> = sources.iter().map(|it| it.clone().map(|_| None)).collect();
        let mut families: BTreeMap<&str, Vec<(usize, &Source)>> = BTreeMap::new();
        for (place, source) in sources.iter().enumerate() {
            if let Ok(Some(source)) = source {
                families.entry(&source.text.id).or_default().push((place, source));
            }
        }
        let mut optional = Vec::new();
        for (id, works) in families {
            let texts =
                BTreeMap::from_iter(works.iter().map(|(_, it)| (it.text.digest(), &it.text)));
            let built_in = texts.values().filter_map(|text| library.built_in(text)).collect();
            let given = inputs.texts.iter().filter(|text| text.id == id).cloned().collect();
            let used = |(place, source): &(usize, &Source)| Use {
                source: (*source).clone(),
                student: &roll.senders[*place].name,
            };
            let uses = works.iter().map(used).collect();
            let family =
                TextVersions::new(given, built_in, uses, |text| current.contains(&text.file));
            let decision = family.decide(&mut interview);
            for ((place, _), plan) in works.iter().zip(decision.plans) {
                plans[*place] = plan.map(Some);
            }
            optional.extend(decision.optional);
        }
        Self { roll, plans, questions: interview.asked, optional }
    }

    fn count<'c>(
        &'c self,
        place: usize,
        submission: &'c Submission,
    ) -> Result<Count<'c>, &'c String> {
        let (work, plan) = (submission.work.as_ref()?, self.plans[place].as_ref()?.as_ref());
        Ok(Count {
            place,
            work,
            digest: &submission.digest,
            sender: &self.roll.senders[place],
            plan,
        })
    }

    pub(crate) fn missing_jobs(&self, inputs: &Inputs, results: &Results) -> Vec<Job> {
        let counts =
            inputs.submissions.iter().enumerate().filter_map(|(at, it)| self.count(at, it).ok());
        let mut seen = BTreeSet::new();
        let jobs = counts.flat_map(|count| count.jobs(results));
        jobs.filter(|job| !results.contains_key(&job.key) && seen.insert(job.key.clone())).collect()
    }

    pub(crate) fn report(&self, inputs: &Inputs, results: &Results, course: Course<'_>) -> Report {
        let all = inputs.submissions.iter().enumerate();
        let mut attempts = Vec::from_iter(all.map(|(place, it)| self.attempt(place, it, results)));
        translate(&mut attempts, course);
        let works = inputs.submissions.iter().zip(&attempts);
        let likes = copied_work::find(
            works.filter_map(|(it, attempt)| Some((it.work.as_ref().ok()?, &attempt.row))),
        );
        let places = inputs.submissions.iter().enumerate().filter(|(_, it)| it.work.is_ok());
        for ((place, submission), mut like) in places.zip(likes) {
            like.extend(
                self.duplicates(place, submission, inputs).map(|file| (Likeness::File, file)),
            );
            attempts[place].row.like = like;
        }
        let gradebook = Gradebook {
            attempts,
            people: &self.roll.people,
            questions: self.questions.clone(),
            optional: &self.optional,
            order: &inputs.order,
        };
        let report = gradebook.report();
        Report { files: inputs.account(&report.rows), ..report }
    }

    fn attempt<'c>(
        &'c self,
        place: usize,
        submission: &'c Submission,
        results: &Results,
    ) -> Attempt<'c> {
        let Submission { file, work, .. } = submission;
        match self.count(place, submission) {
            Ok(count) => {
                let (row, possible_tenths) = Row::counted(file, &count, results);
                Attempt { row, plan: count.plan, possible_tenths }
            }
            Err(why) => {
                let row =
                    Row::ungraded(file, &self.roll.senders[place], work.as_ref().ok(), why.clone());
                Attempt { row, plan: None, possible_tenths: None }
            }
        }
    }

    /// The other files of this student with the same content. Only Moodle knows who sent a file.
    fn duplicates<'c>(
        &'c self,
        place: usize,
        own: &'c Submission,
        inputs: &'c Inputs,
    ) -> impl Iterator<Item = String> {
        let sender = &self.roll.senders[place];
        let others =
            inputs.submissions.iter().zip(&self.roll.senders).filter(move |(other, theirs)| {
                other.file_digest == own.file_digest
                    && other.file != own.file
                    && theirs.person == sender.person
                    && !(theirs.is_in_folder && sender.is_in_folder)
            });
        others.map(|(other, _)| plain(&other.file))
    }
}

/// None for a free lab.
fn source_of(submission: &Submission, library: &mut Sources<'_>) -> Result<Option<Source>, String> {
    let work = submission.work.as_ref().map_err(String::clone)?;
    (!work.lesson.is_empty()).then(|| library.of(work)).transpose()
}

/// Shows today's built-in lessons in the reader's language, whichever the students used.
fn translate(attempts: &mut [Attempt<'_>], course: Course<'_>) {
    let mut lessons: BTreeMap<String, Option<Lesson>> = BTreeMap::new();
    for Attempt { row, plan, .. } in attempts {
        let is_todays =
            |plan: &&Plan| plan.text.origin == Origin::Course && plan.edition != Edition::Former;
        let Some(plan) = plan.filter(is_todays).filter(|_| row.source.is_none()) else { continue };
        let readers = Language::reader().file(&Language::of_file(&plan.text.file).0);
        if readers == plan.text.file || row.graded.is_err() {
            continue;
        }
        let read = |file: &String| Lesson::parse(file, &course(file)?).ok();
        if let Some(shown) = lessons.entry(readers).or_insert_with_key(read) {
            row.translate(shown);
        }
    }
}
