//! The replays that grade a work. Each is made once, however often the teacher's answers change.

use super::grade::{Graded, Remark};
use super::sources::Edition;
use super::text::Text;
use crate::replay::{Outcome, WorkReplay};
use crate::text_versions::Plan;
use lesson::format::exam;
use lesson::player::Failure;
use lesson::work::{UserInput, Work};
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
    /// See [`Plan::answers`].
    answers: Option<Arc<Text>>,
}

/// All that a replay depends on.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct JobKey {
    work: String,
    text: String,
    answers: String,
    /// Whether the student had these checks.
    is_own_text: bool,
    /// For other checks, the step that each skip of an exam meant.
    skips: Option<Vec<Option<usize>>>,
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
            Some(text) => lesson_of(text, job.answers.as_deref(), work.head.seed)?,
            None => work.head.free_lab(),
        };
        if !job.key.is_own_text {
            // The student could not know that a step was about to pass, and may have left at once.
            let patience_ms = lesson.steps.iter().map(Step::patience_ms).max().unwrap_or(0);
            work.now = work.now.saturating_add(patience_ms.saturating_mul(1000));
        }
        let JobKey { is_own_text, skips, .. } = &job.key;
        let recount = WorkReplay::new(&work, &lesson, *is_own_text, skips.as_deref())
            .map_err(|error| error.to_string())?;
        Ok(Self { work, recount })
    }

    /// Plays one event or one input, and gives the result after the last one.
    pub(crate) fn step(&mut self) -> Option<Result<Outcome, String>> {
        self.recount.step(&self.work).map_err(|error| error.to_string()).transpose()
    }
}

fn lesson_of(text: &Text, answers: Option<&Text>, seed: u64) -> Result<Lesson, String> {
    let lesson = text.lesson().ok_or_else(|| say!("class.bad-lesson", file = text.file))?;
    if !lesson.is_exam() {
        return Ok(lesson);
    }
    let mut exam = exam::keyed(&text.file, &text.text, seed);
    for keyed in
        answers.map(|it| lesson_of(it, None, seed)).transpose()?.iter().flat_map(|it| &it.steps)
    {
        if let Some(step) = exam.steps.iter_mut().find(|step| step.check.id == keyed.check.id)
            && !step.key.is_empty()
        {
            step.key.clone_from(&keyed.key);
        }
    }
    Ok(exam)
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

/// A work with the text that grades it.
pub(crate) struct Count<'c> {
    pub(crate) place: usize,
    pub(crate) work: &'c Work,
    /// A digest of the work.
    pub(crate) digest: &'c str,
    /// None for a free lab.
    pub(crate) plan: Option<&'c Plan>,
}

impl Count<'_> {
    fn job(&self, text: Option<&Arc<Text>>, answers: Option<&Arc<Text>>, is_own_text: bool) -> Job {
        let digest = |text: Option<&Arc<Text>>| text.map_or("", |text| text.digest()).to_owned();
        let key = JobKey {
            work: self.digest.to_owned(),
            text: digest(text),
            answers: digest(answers),
            is_own_text,
            skips: None,
        };
        Job { place: self.place, key, text: text.cloned(), answers: answers.cloned() }
    }

    /// The replay with the checks that the student had, as far as those are at hand.
    fn own_job(&self) -> Job {
        match self.plan {
            None => self.job(None, None, true),
            Some(plan) if !plan.has_own_checks => self.job(Some(&plan.own), None, true),
            Some(plan) => {
                self.job(Some(&plan.text), plan.answers(), plan.edition != Edition::Missing)
            }
        }
    }

    /// The replay with other checks. None while the one that tells what each skip meant is missing.
    fn job_in(&self, text: &Arc<Text>, results: &Results) -> Option<Job> {
        let mut job = self.job(Some(text), None, false);
        if self.work.inputs.iter().all(|act| act.input != UserInput::Skip) {
            return Some(job);
        }
        let own_job = self.own_job();
        if let (Ok(own), Some(own_text)) = (results.get(&own_job.key)?, &own_job.text) {
            let steps = own.graded.steps.iter().enumerate();
            let skipped = steps.filter(|(_, step)| step.failure == Some(Failure::Skipped));
            job.key.skips = Some(skipped.map(|(at, _)| text.place_of_step(own_text, at)).collect());
        }
        Some(job)
    }

    /// The replay in the text that counts, or else the one that must come before it.
    fn first_job(&self, results: &Results) -> Job {
        let other = self.plan.filter(|plan| !plan.has_own_checks);
        other.and_then(|plan| self.job_in(&plan.text, results)).unwrap_or_else(|| self.own_job())
    }

    fn rival_jobs(&self, counted: &Graded, results: &Results) -> Vec<Job> {
        let can_gain = counted.passed() < counted.steps.len();
        let rivals = self.plan.iter().filter(|_| can_gain).flat_map(|plan| &plan.rivals);
        rivals.filter_map(|text| self.job_in(text, results)).collect()
    }

    /// The replays that are needed, as far as the finished ones tell. A text that the teacher has
    /// not confirmed is played only to verify a certificate.
    pub(crate) fn jobs(&self, results: &Results, is_verifying: bool) -> Vec<Job> {
        if self.plan.is_some_and(|plan| !plan.is_played(is_verifying)) {
            return Vec::new();
        }
        let first = self.first_job(results);
        let counted = results.get(&first.key).and_then(|result| result.as_ref().ok());
        let rivals = counted.map(|it| self.rival_jobs(&it.graded, results)).unwrap_or_default();
        [first].into_iter().chain(rivals).collect()
    }

    /// The outcome that counts, once all [`Self::jobs`] are done.
    pub(crate) fn outcome(
        &self,
        results: &Results,
        is_verifying: bool,
    ) -> Result<(Outcome, Comparison), String> {
        let result = |job: &Job| results.get(&job.key).cloned();
        let first = self.jobs(results, is_verifying).first().and_then(result);
        let mut outcome = first.unwrap_or_else(|| Err(say!("class.withheld")))?;
        let mut comparison = Comparison::default();
        let Some(plan) = self.plan else { return Ok((outcome, comparison)) };
        if !plan.has_own_checks {
            // Only the work's own text can tell whether a replay shows what the student saw.
            let evades_exam = plan.text.is_exam() && !plan.own.is_exam();
            outcome.graded.remarks = Vec::from_iter(evades_exam.then_some(Remark::NoExam));
        }
        let rivals = self.rival_jobs(&outcome.graded, results);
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
        best.graded.remarks = outcome.graded.remarks;
        Ok((best, comparison))
    }
}
