//! The replays that grade a work. Each is made once, however often the teacher's answers change.

use super::grade::{Graded, Remark};
use super::keys::KeyKind;
use super::names::{Closeness, Name};
use super::owners::Signature;
use super::people::Sender;
use super::sources::Edition;
use super::text::Text;
use crate::replay::{Outcome, WorkReplay};
use crate::text_versions::Plan;
use lesson::format::exam;
use lesson::work::{Student, Work};
use lesson::{Lesson, Step};
use locale::say;
use std::collections::BTreeMap;
use std::sync::Arc;

/// One work in one text.
#[derive(Clone, Debug)]
pub(crate) struct Job {
    /// The work's place in the class.
    pub(crate) place: usize,
    pub(crate) key: JobKey,
    /// None for a free lab.
    text: Option<Arc<Text>>,
}

/// All that a replay depends on.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct JobKey {
    work: String,
    text: String,
    /// The seed that draws an exam.
    seed: u64,
    /// Whether the student had these checks.
    is_own_text: bool,
}

/// The finished replays.
pub(crate) type Results = BTreeMap<JobKey, Result<Outcome, String>>;

/// A replay under way.
#[derive(Debug)]
pub(crate) struct Running {
    work: Work,
    recount: WorkReplay,
}

impl Running {
    pub(crate) fn new(job: &Job, mut work: Work) -> Result<Self, String> {
        let lesson = match &job.text {
            Some(text) => lesson_of(text, job.key.seed)?,
            None => work.head.free_lab(),
        };
        if !job.key.is_own_text {
            // The student could not know that a step was about to pass, and may have left at once.
            let patience_ms = lesson.steps.iter().map(Step::patience_ms).max().unwrap_or(0);
            work.now = work.now.saturating_add(patience_ms.saturating_mul(1000));
        }
        let recount =
            WorkReplay::new(&work, &lesson, job.key.is_own_text).map_err(|it| it.to_string())?;
        Ok(Self { work, recount })
    }

    /// Plays one event or one input, and gives the result after the last one.
    pub(crate) fn step(&mut self) -> Option<Result<Outcome, String>> {
        self.recount.step(&self.work).map_err(|error| error.to_string()).transpose()
    }
}

fn lesson_of(text: &Text, seed: u64) -> Result<Lesson, String> {
    let lesson = text.lesson().ok_or_else(|| say!("class.bad-lesson", file = text.file))?;
    Ok(if lesson.is_exam() { exam::keyed(&text.file, &text.text, seed) } else { lesson })
}

/// A replay that another thread can make.
#[derive(Debug)]
pub struct Task {
    pub(crate) job: Job,
    /// A work has shared values and cannot leave its thread, so it travels as its file's text.
    pub(crate) work: String,
}

/// What a [`Task`] gives.
#[derive(Debug)]
pub struct Replayed {
    pub(crate) key: JobKey,
    pub(crate) result: Result<Outcome, String>,
}

impl Task {
    /// Plays the work to its end.
    #[must_use]
    pub fn run(self) -> Replayed {
        let play = || {
            let work = Work::from_text(&self.work).map_err(|error| error.to_string())?;
            let mut running = Running::new(&self.job, work)?;
            loop {
                if let Some(result) = running.step() {
                    return result;
                }
            }
        };
        Replayed { result: play(), key: self.job.key }
    }
}

/// What the teacher's other versions mean for one work.
#[derive(Clone, Debug, Default)]
pub(crate) struct Comparison {
    /// The work counts in the current version. In its own it passes so many of so many steps.
    pub(crate) own: Option<(usize, usize)>,
    /// The best mark in tenths that a version would give if it were named as current.
    pub(crate) possible_tenths: Option<usize>,
}

/// A work with all that is decided about it.
pub(crate) struct Count<'c> {
    pub(crate) place: usize,
    pub(crate) work: &'c Work,
    /// A digest of the work.
    pub(crate) digest: &'c str,
    pub(crate) sender: &'c Sender,
    /// None for a free lab.
    pub(crate) plan: Option<&'c Plan>,
}

impl Count<'_> {
    fn job(&self, text: Option<&Arc<Text>>, seed: u64, is_own_text: bool) -> Job {
        let (work, named) =
            (self.digest.to_owned(), text.map_or("", |text| text.digest()).to_owned());
        Job {
            place: self.place,
            key: JobKey { work, text: named, seed, is_own_text },
            text: text.cloned(),
        }
    }

    /// The replay in the text that counts, and that in the work's own draw if it is another's.
    fn first_jobs(&self) -> (Job, Option<Job>) {
        let own_seed = self.work.head.seed;
        let Some(plan) = self.plan else { return (self.job(None, own_seed, true), None) };
        let is_drawn = plan.text.is_exam() && plan.text.has_draws;
        let seed =
            if is_drawn { due_seed(self.work, self.sender, &plan.text.id) } else { own_seed };
        let has_own_checks = !plan.is_disowned && plan.edition != Edition::Missing;
        let in_own_draw =
            (seed != own_seed).then(|| self.job(Some(&plan.text), own_seed, has_own_checks));
        (self.job(Some(&plan.text), seed, has_own_checks && seed == own_seed), in_own_draw)
    }

    fn rival_jobs(&self, counted: &Graded) -> Vec<Job> {
        let can_gain = counted.passed() < counted.steps.len();
        let rivals = self.plan.iter().filter(|_| can_gain).flat_map(|plan| &plan.rivals);
        rivals.map(|text| self.job(Some(text), self.work.head.seed, false)).collect()
    }

    /// The replays that are needed, as far as the finished ones tell.
    pub(crate) fn jobs(&self, results: &Results) -> Vec<Job> {
        if self.plan.is_some_and(|plan| plan.edition == Edition::Unchecked) {
            return Vec::new();
        }
        let (first, in_own_draw) = self.first_jobs();
        let counted = results.get(&first.key).and_then(|result| result.as_ref().ok());
        let rivals = counted.map(|outcome| self.rival_jobs(&outcome.graded)).unwrap_or_default();
        [first].into_iter().chain(in_own_draw).chain(rivals).collect()
    }

    /// The outcome that counts, once all [`Self::jobs`] are done.
    pub(crate) fn outcome(&self, results: &Results) -> Result<(Outcome, Comparison), String> {
        let result = |job: &Job| results.get(&job.key).cloned();
        let (first, in_own_draw) = self.first_jobs();
        let mut outcome = result(&first).unwrap_or_else(|| Err(say!("class.withheld")))?;
        let mut comparison = Comparison::default();
        let Some(plan) = self.plan else { return Ok((outcome, comparison)) };
        if in_own_draw.is_some() || plan.is_disowned {
            let own =
                in_own_draw.as_ref().and_then(result).and_then(Result::ok).map(|it| it.graded);
            let other_draw =
                in_own_draw.map(|_| Remark::OtherDraw(own.as_ref().map_or(0, Graded::passed)));
            let remarks = other_draw.into_iter().chain(plan.evades_exam.then_some(Remark::NoExam));
            merge_remarks(
                &mut outcome.graded,
                remarks.collect(),
                own.filter(|_| !plan.is_disowned),
            );
        }
        let rivals = self.rival_jobs(&outcome.graded);
        let rivals = rivals.iter().filter_map(|job| result(job)?.ok());
        let best = rivals.max_by_key(|rival| rival.graded.tenths());
        let Some(mut best) = best.filter(|it| it.graded.tenths() > outcome.graded.tenths()) else {
            return Ok((outcome, comparison));
        };
        if !plan.has_newer_version() {
            comparison.possible_tenths = best.graded.tenths();
            return Ok((outcome, comparison));
        }
        comparison.own = Some((outcome.graded.passed(), outcome.graded.steps.len()));
        merge_remarks(&mut best.graded, Vec::new(), Some(outcome.graded));
        Ok((best, comparison))
    }
}

/// Only the work's own text can tell whether a replay shows what the student saw.
fn merge_remarks(graded: &mut Graded, mut remarks: Vec<Remark>, own: Option<Graded>) {
    remarks.extend(own.into_iter().flat_map(|own| own.remarks).filter(Remark::is_about_replay));
    remarks.extend(graded.remarks.drain(..).filter(|remark| !remark.is_about_replay()));
    graded.remarks = remarks;
}

/// The seed that the sender's exam should have. A student may have begun the exam with a name and
/// no id.
fn due_seed(work: &Work, sender: &Sender, id: &str) -> u64 {
    if sender.signature == Signature::Classmates {
        return exam::seed_of(id, Student::new(&sender.name, &sender.key).identity());
    }
    let beginner = work.record.student.as_ref().filter(|student| has_signed(student, work));
    let identities = [work.key.as_deref(), work.name.as_deref(), beginner.map(Student::identity)];
    let seeds = identities.into_iter().flatten().map(|who| exam::seed_of(id, who));
    seeds.min_by_key(|seed| *seed != work.head.seed).unwrap_or_else(|| exam::seed_of(id, ""))
}

/// Whether a work is signed by this student, perhaps with a fuller name or another kind of key.
fn has_signed(student: &Student, work: &Work) -> bool {
    let signed = Name::new(work.name.as_deref().unwrap_or_default());
    let kind = work.key.as_deref().and_then(KeyKind::of);
    Name::new(&student.name).closeness(&signed) >= Closeness::Shortened
        && (kind.is_none() || kind != KeyKind::of(&student.key))
}
