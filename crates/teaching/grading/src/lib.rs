//! A [`Report`] is a function of the teacher's files, the students' files and the teacher's
//! [`Decisions`]. The caller reads the files and drives the replays, so the page can answer between
//! two of their events.
//!
//! Texts and students are compared exactly. Where that leaves a doubt, the teacher gets a
//! [`Question`], and the grades that it could change wait for the answer.

mod activity;
mod archives;
mod authorship;
mod cell;
mod certificate;
mod certificate_code;
mod copied_work;
mod decisions;
mod difficult_steps;
mod former_edition;
pub(crate) mod grade;
mod gradebook;
mod identity;
mod idle_time;
mod inputs;
mod keys;
mod limit;
mod moodle;
mod names;
mod own_files;
mod owners;
mod people;
mod pile;
mod questions;
mod remarks;
mod replay;
mod replay_cache;
mod report;
mod resolved;
mod row;
mod sources;
mod spreadsheet;
mod submission_path;
mod text;
mod text_changes;
mod text_questions;
mod text_versions;

pub use activity::{Trail, TrailLine, TrailStep};
pub use certificate_code::Verification;
pub use decisions::{Anchor, Decision, Decisions, Ruling};
pub use difficult_steps::DifficultStep;
pub use grade::{Graded, Remark, StepGrade};
pub use identity::{is_same_student, may_be_same_student};
pub use inputs::is_work;
pub use moodle::{Maximum, MoodleSheet};
pub use own_files::{HandOut, OwnFile, Role};
pub use questions::{Answers, Change, Choice, Question};
pub use replay_cache::{Replayed, Task};
pub use report::{Cell, Column, InputFile, Report, Sheet, StudentRow};
pub use row::{Decided, DecisionKind, Row};
pub use sources::Edition;
pub use spreadsheet::{Decimal, Line};
pub use submission_path::{has_ending, is_visible, may_hold_work};

use authoring::name_collision::Course;
use inputs::Inputs;
use locale::Language;
use own_files::OwnFiles;
use replay_cache::{Job, Results, Running};
use resolved::Resolved;

/// All that a report depends on.
#[derive(Debug, Default)]
struct Given {
    own: OwnFiles,
    inputs: Inputs,
    decisions: Decisions,
    /// The code of a certificate that is to be verified.
    certificate: Option<String>,
}

/// A class that is being graded. Only its replays outlast a change.
#[derive(Debug, Default)]
pub struct Class {
    given: Given,
    /// None after a change.
    resolved: Option<Resolved>,
    results: Results,
    /// The replays that are still to be made. The last one comes next.
    queue: Vec<Job>,
    running: Option<(Job, Running)>,
}

impl Class {
    /// Takes a file among the submissions, or an archive of such files. A lesson among them grades
    /// only once the teacher has confirmed it.
    pub fn add(&mut self, file: &str, bytes: Result<&[u8], &str>) {
        self.change().inputs.add_within(0, file, bytes);
    }

    /// Replaces the teacher's lessons and course. Later files are the newer ones.
    pub fn set_own_files(&mut self, files: Vec<OwnFile>) {
        self.change().own = OwnFiles::of(files);
    }

    /// Replaces the teacher's decisions. Those that fit nothing in this class change nothing.
    pub fn set_decisions(&mut self, decisions: Decisions) {
        self.change().decisions = decisions;
    }

    /// Answers a [`Question`].
    pub fn answer(&mut self, code: &str, choice: &str) {
        self.change().decisions.answers.insert(code.to_owned(), choice.to_owned());
    }

    /// Has the report verify the code of a certificate.
    pub fn set_certificate(&mut self, code: Option<String>) {
        self.change().certificate = code;
    }

    fn change(&mut self) -> &mut Given {
        (self.resolved, self.running) = (None, None);
        self.queue.clear();
        &mut self.given
    }

    /// The built-in files that grading asks for: that of each work, and ours with the id of any
    /// work's text. Each comes in its own language and in the reader's.
    pub fn lessons(&self) -> impl Iterator<Item = String> + use<> {
        let mut files = std::collections::BTreeSet::new();
        for work in self.given.inputs.submissions.iter().filter_map(|it| it.work.as_ref().ok()) {
            files.insert(work.file_in_its_language());
            files.extend(work.head.text.as_deref().and_then(sources::our_file));
        }
        files.into_iter().flat_map(|file| {
            let (original, _) = Language::of_file(&file);
            [file, Language::reader().file(&original)]
        })
    }

    /// The replays that are made, and those that are known to be needed.
    #[must_use]
    pub fn progress(&self) -> (usize, usize) {
        let left = self.queue.len() + usize::from(self.running.is_some());
        (self.results.len(), self.results.len() + left)
    }

    /// Whether nobody has handed in anything.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        !self.given.inputs.has_submissions()
    }

    fn missing_jobs(&mut self, course: Course<'_>) -> Vec<Job> {
        let resolved = self.resolved.get_or_insert_with(|| {
            self.given.inputs.refuse_folders_without_work();
            Resolved::new(&self.given, course)
        });
        resolved.missing_jobs(&self.given, &self.results)
    }

    fn work_of(&self, job: &Job) -> lesson::Work {
        self.given.inputs.submissions[job.place].work.clone().unwrap_or_default()
    }

    /// Plays one event of one lab, and says whether there is more to play.
    pub fn step(&mut self, course: Course<'_>) -> bool {
        if let Some((job, running)) = &mut self.running {
            if let Some(result) = running.step() {
                self.results.insert(job.key.clone(), result);
                self.running = None;
            }
            return true;
        }
        if self.queue.is_empty() {
            self.queue = self.missing_jobs(course);
        }
        let Some(job) = self.queue.pop() else { return false };
        match Running::new(&job, self.work_of(&job)) {
            Ok(running) => self.running = Some((job, running)),
            Err(why) => _ = self.results.insert(job.key, Err(why)),
        }
        true
    }

    /// Makes the missing replays in the caller's way, which may use many threads.
    pub fn replay_by(&mut self, course: Course<'_>, run_all: impl Fn(Vec<Task>) -> Vec<Replayed>) {
        loop {
            let jobs = self.missing_jobs(course);
            if jobs.is_empty() {
                return;
            }
            let task = |job: Job| Task { work: self.work_of(&job).to_text(), job };
            let replayed = run_all(jobs.into_iter().map(task).collect());
            self.results.extend(replayed.into_iter().map(|it| (it.key, it.result)));
        }
    }

    /// Makes the replays that are still missing, and grades the class.
    pub fn report(&mut self, course: Course<'_>) -> Report {
        while self.step(course) {}
        let report = |resolved: &Resolved| resolved.report(&self.given, &self.results, course);
        self.resolved.as_ref().map(report).unwrap_or_default()
    }
}
