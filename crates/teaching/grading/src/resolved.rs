//! The owner of each work and the text that grades it, as far as the files and the teacher's
//! answers tell.

use super::Given;
use super::authorship::{Dispute, Settlement, Verdict};
use super::cell::Attempt;
use super::copied_work::{self, Compared};
use super::gradebook::Gradebook;
use super::inputs::Submission;
use super::owners::Entry;
use super::people::Roll;
use super::questions::{Interview, Question};
use super::report::{Report, listed, plain, plain_label};
use super::row::Row;
use super::sources::{Edition, Source, Sources};
use super::submission_path::base;
use super::text::{Origin, Text};
use crate::replay_cache::{Count, Job, Results};
use crate::text_versions::{Plan, TextVersions, Use};
use authoring::name_collision::Course;
use lesson::Lesson;
use lesson::format::path::from_link;
use locale::{Language, say};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

/// What a submission was done in, or how it is graded. None stands for a free lab, and an error
/// says why there is no grade.
type OfLesson<T> = Result<Option<T>, String>;

/// Whose each submission is.
#[derive(Debug)]
struct Authors {
    roll: Roll,
    verdicts: Vec<Verdict>,
    /// For each submission, the files in which other students have handed in the same work.
    like: Vec<Vec<String>>,
}

#[derive(Debug)]
pub(crate) struct Resolved {
    authors: Authors,
    /// One for each submission.
    plans: Vec<OfLesson<Plan>>,
    questions: Vec<Question>,
}

impl Authors {
    fn of(given: &Given, sources: &[OfLesson<Source>], interview: &mut Interview<'_>) -> Self {
        let mut joined = Vec::new();
        loop {
            let mut round = Interview::new(&given.decisions.answers, Vec::new());
            let found = Self::with_joined(&given.inputs.submissions, sources, &joined, &mut round);
            match found {
                Ok(authors) => {
                    interview.asked.extend(round.asked);
                    return authors;
                }
                Err(places) => {
                    // The dispute is gone in the next round, but its answer must stay changeable.
                    interview.asked.extend(round.asked.pop());
                    joined.push(places);
                }
            }
        }
    }

    /// The error has two more places that the teacher's last answer makes one student's.
    fn with_joined(
        submissions: &[Submission],
        sources: &[OfLesson<Source>],
        joined: &[[usize; 2]],
        interview: &mut Interview<'_>,
    ) -> Result<Self, [usize; 2]> {
        let entries = submissions.iter().zip(sources).map(|(submission, source)| {
            let lesson = source.as_ref().ok().map(|it| it.as_ref().map_or("", |it| &it.text.id));
            Entry::new(&submission.file, submission.work.as_ref().ok(), lesson)
        });
        let roll = Roll::of(entries.collect(), joined, interview);
        let senders = submissions.iter().zip(&roll.senders);
        let mut verdicts = Vec::from_iter(
            senders.map(|(it, sender)| Verdict::of_folder(sender, it.work.as_ref().ok())),
        );
        let undisputed = (0..submissions.len()).filter(|at| verdicts[*at] == Verdict::Undisputed);
        let groups = copied_work::groups(undisputed.filter_map(|place| {
            let (work, source) =
                (submissions[place].work.as_ref().ok()?, sources[place].as_ref().ok()?);
            Some(Compared::new(place, roll.senders[place].person?, work, &source.as_ref()?.text))
        }));
        let mut like = vec![Vec::new(); submissions.len()];
        for group in &groups {
            let settled = match Dispute::new(group, &roll.people).settle(interview) {
                Settlement::Verdicts(settled) => settled,
                Settlement::SameStudent(places) => return Err(places),
            };
            for (work, verdict) in group.iter().zip(settled) {
                let others = group.iter().filter(|other| other.person != work.person);
                let files =
                    BTreeSet::from_iter(others.map(|it| plain(&submissions[it.place].file)));
                (verdicts[work.place], like[work.place]) = (verdict, Vec::from_iter(files));
            }
        }
        Ok(Self { roll, verdicts, like })
    }
}

impl Resolved {
    pub(crate) fn new(given: &Given, course: Course<'_>) -> Self {
        let (submissions, texts) = (&given.inputs.submissions, given.texts());
        let mut library = Sources::new(course, &texts);
        let sources = Vec::from_iter(submissions.iter().map(|it| source_of(it, &mut library)));
        let mut interview = Interview::new(&given.decisions.answers, Vec::new());
        let authors = Authors::of(given, &sources, &mut interview);

        let mut plans = Vec::from_iter(sources.iter().map(|it| it.clone().map(|_| None)));
        let mut families: BTreeMap<&str, Vec<(usize, &Source)>> = BTreeMap::new();
        for (place, source) in sources.iter().enumerate() {
            if let Ok(Some(source)) = source {
                families.entry(&source.text.id).or_default().push((place, source));
            }
        }
        for (id, works) in families {
            let used =
                BTreeMap::from_iter(works.iter().map(|(_, it)| (it.text.digest(), &it.text)));
            let built_in = used.values().filter_map(|text| library.built_in(text)).collect();
            let known = texts.iter().filter(|text| text.id == id).cloned().collect();
            let uses = works.iter().map(|(place, source)| Use {
                source: (*source).clone(),
                student: &authors.roll.senders[*place].name,
                begun: submissions[*place].work.as_ref().ok().and_then(|work| work.record.begun),
            });
            let decided = TextVersions::new(known, built_in, uses.collect()).decide(&mut interview);
            for ((place, _), plan) in works.iter().zip(decided) {
                plans[*place] = plan.map(Some);
            }
        }
        let mut resolved = Self { authors, plans, questions: Vec::new() };
        resolved.ask_about_draws(submissions, &mut interview);
        Self { questions: interview.asked, ..resolved }
    }

    fn ask_about_draws(&mut self, submissions: &[Submission], interview: &mut Interview<'_>) {
        let Authors { roll, verdicts, .. } = &mut self.authors;
        for (place, verdict) in verdicts.iter_mut().enumerate() {
            if let (Verdict::Undisputed, Ok(work), Ok(Some(plan)), Some(person)) =
                (&verdict, &submissions[place].work, &self.plans[place], roll.senders[place].person)
            {
                *verdict = Verdict::of_draw(work, &plan.text, &roll.people[person], interview);
            }
        }
    }

    fn count<'c>(
        &'c self,
        place: usize,
        submission: &'c Submission,
    ) -> Result<Count<'c>, &'c String> {
        let (work, plan) = (submission.work.as_ref()?, self.plans[place].as_ref()?.as_ref());
        Ok(Count { place, work, digest: &submission.digest, plan })
    }

    pub(crate) fn missing_jobs(&self, given: &Given, results: &Results) -> Vec<Job> {
        let submissions = given.inputs.submissions.iter().enumerate();
        let counts = submissions.filter_map(|(place, it)| self.count(place, it).ok());
        let mut seen = BTreeSet::new();
        let jobs = counts.flat_map(|count| count.jobs(results, given.certificate.is_some()));
        jobs.filter(|job| !results.contains_key(&job.key) && seen.insert(job.key.clone())).collect()
    }

    pub(crate) fn report(&self, given: &Given, results: &Results, course: Course<'_>) -> Report {
        let places = 0..given.inputs.submissions.len();
        let mut attempts = Vec::from_iter(places.map(|place| self.attempt(place, given, results)));
        translate(&mut attempts, course);
        self.remark_on_equal_files(&given.inputs.submissions, &mut attempts);
        self.remark_on_equal_keys(&mut attempts);
        let (people, questions, order) =
            (&self.authors.roll.people, self.questions.clone(), given.order());
        let order = Vec::from_iter(order.iter().map(String::as_str));
        let mut report = Gradebook::report(attempts, people, questions, &given.decisions, &order);

        report.files =
            given.inputs.account(&report.rows).chain(given.own.account.clone()).collect();
        report.files.sort_by(|one, other| one.path.cmp(&other.path));
        report.files.dedup();
        report.remarks.clone_from(&given.own.remarks);
        if let Some((sentence, needs_review)) = given.inputs.other_files() {
            if needs_review { &mut report.remarks } else { &mut report.notes }.push(sentence);
        }
        report.course = given.own.courses.last().map(|course| plain_label(&course.title));
        report.verification = given.certificate.as_deref().map(|code| report.verify(code));
        report
    }

    fn attempt<'c>(&'c self, place: usize, given: &'c Given, results: &Results) -> Attempt<'c> {
        let submission = &given.inputs.submissions[place];
        let (file, work) = (&submission.file, submission.work.as_ref().ok());
        let sender = &self.authors.roll.senders[place];
        let count = self.count(place, submission);
        let (mut row, possible_tenths) = match &count {
            Ok(count) => Row::counted(file, sender, count, results, given.certificate.is_some()),
            Err(why) => (Row::ungraded(file, sender, work, (*why).clone()), None),
        };
        row.attempt.clone_from(&submission.attempt);
        row.like.clone_from(&self.authors.like[place]);
        let (plan, verdict) =
            (count.ok().and_then(|it| it.plan), self.authors.verdicts[place].clone());
        Attempt { row, work, plan, verdict, possible_tenths }
    }

    /// A classmate may have handed in a student's file as it was. Only Moodle knows who sent one.
    fn remark_on_equal_files(&self, submissions: &[Submission], attempts: &mut [Attempt<'_>]) {
        let senders = &self.authors.roll.senders;
        let mut equal: BTreeMap<_, Vec<usize>> = BTreeMap::new();
        for (place, submission) in submissions.iter().enumerate().filter(|(_, it)| it.work.is_ok())
        {
            equal.entry((senders[place].person, &submission.file_digest)).or_default().push(place);
        }
        for places in equal.into_values() {
            let files = BTreeSet::from_iter(places.iter().map(|at| submissions[*at].file.as_str()));
            if files.len() > 1 && places.iter().any(|place| !senders[*place].is_in_folder) {
                let remark = say!("class.remark.same-file", files = listed(files));
                places.iter().for_each(|place| attempts[*place].row.remarks.push(remark.clone()));
            }
        }
    }

    fn remark_on_equal_keys(&self, attempts: &mut [Attempt<'_>]) {
        let people = &self.authors.roll.people;
        let mut owners: BTreeMap<String, Vec<usize>> = BTreeMap::new();
        for (number, person) in people.iter().enumerate().filter(|(_, it)| !it.is_undecided) {
            for key in &person.keys {
                owners.entry(key.to_lowercase()).or_default().push(number);
            }
        }
        for Attempt { row, .. } in attempts {
            let Some(owners) = owners.get(&row.key.to_lowercase()) else { continue };
            if owners.len() > 1 && row.person.is_some_and(|person| owners.contains(&person)) {
                let others = owners.iter().filter(|owner| Some(**owner) != row.person);
                let names = listed(others.map(|owner| people[*owner].label.as_str()));
                row.remarks.push(say!("class.remark.same-key", key = row.key, names));
            }
        }
    }
}

impl Given {
    /// The teacher's texts, the newest first, and then those among the submissions.
    fn texts(&self) -> Vec<Arc<Text>> {
        self.own.texts.iter().rev().chain(&self.inputs.texts).cloned().collect()
    }

    /// The ids of the lessons that a course lists. A built-in one is named after its file.
    fn order(&self) -> Vec<String> {
        let texts = self.texts();
        let id = |link: &str| {
            let file = from_link(link);
            let own = texts.iter().find(|text| base(&text.file) == base(&file));
            let ours = || course::successor(base(&file).trim_end_matches(".md")).to_owned();
            own.map_or_else(ours, |text| text.id.clone())
        };
        let courses = self.own.courses.iter().rev().chain(self.inputs.courses.values());
        courses.flat_map(lesson::Course::lessons).map(id).collect()
    }
}

fn source_of(submission: &Submission, library: &mut Sources<'_>) -> OfLesson<Source> {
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
