//! What the live preview knows of a course's files, and what it has to do next.

use crate::publish::Source;
use authoring::preview::changed_step;
use lesson::format::bundle::Bundle;
use lesson::{Diagnostic, Severity};
use serde::Serialize;
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::sync::{Condvar, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

/// The state, with a signal for its changes.
#[derive(Default)]
pub(super) struct Shared {
    state: Mutex<State>,
    changed: Condvar,
}

#[derive(Default)]
pub(super) struct State {
    /// It grows with each change of this state.
    pub(super) revision: u64,
    /// It grows with each save that changes the course or one of its lessons.
    pub(super) save: u64,
    pub(super) own: Bundle,
    /// The course's file, and then its lessons.
    files: Vec<File>,
    /// The last text of each lesson, even of one that a save has removed for a moment.
    texts: BTreeMap<String, String>,
    pub(super) focus: Option<Focus>,
    /// Why the files cannot be read, or the site cannot be written.
    pub(super) failure: Option<String>,
    is_failure_reported: bool,
    is_built: bool,
}

struct File {
    path: PathBuf,
    text: String,
    /// `None` until the text is validated.
    findings: Option<Vec<Diagnostic>>,
}

/// The step that was edited last.
#[derive(Clone, Serialize)]
pub(super) struct Focus {
    file: String,
    step: usize,
    /// The [`State::save`] that has changed it.
    save: u64,
}

pub(super) enum Job {
    Report(String),
    Check { path: PathBuf, text: String },
    Build(Bundle),
}

impl Shared {
    pub(super) fn lock(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }

    pub(super) fn update(&self, change: impl FnOnce(&mut State)) {
        let mut state = self.lock();
        change(&mut state);
        state.revision += 1;
        self.changed.notify_all();
    }

    /// The state once it has another revision, or after this time.
    pub(super) fn after(&self, revision: Option<u64>, time: Duration) -> MutexGuard<'_, State> {
        let is_same = |state: &mut State| Some(state.revision) == revision;
        let waited = self.changed.wait_timeout_while(self.lock(), time, is_same);
        waited.unwrap_or_else(PoisonError::into_inner).0
    }

    pub(super) fn next_job(&self) -> Job {
        let mut state = self.lock();
        loop {
            if let Some(job) = state.take_job() {
                return job;
            }
            state = self.changed.wait(state).unwrap_or_else(PoisonError::into_inner);
        }
    }
}

impl State {
    /// Takes the files as they are now.
    pub(super) fn load(&mut self, source: Result<Source, String>) {
        let source = match source {
            Ok(source) if source.own == self.own && self.failure.is_none() => return,
            Ok(source) => source,
            Err(failure) => return self.set_failure(Some(failure)),
        };
        self.save += 1;
        // The first lesson wins if several have changed, as they all have at the start.
        for (file, text) in source.own.lessons.iter().rev() {
            self.follow_edit(file, text);
        }
        let mut earlier = std::mem::take(&mut self.files);
        // A course's findings depend on its lessons, so it is always validated again.
        earlier.drain(..earlier.len().min(1));
        let lessons = source.own.lessons.iter().map(|(_, text)| text);
        for (path, text) in
            source.paths.into_iter().zip([&source.own.course].into_iter().chain(lessons))
        {
            let same = earlier.iter_mut().find(|old| old.path == path && old.text == *text);
            let findings = same.and_then(|old| old.findings.take());
            self.files.push(File { path, text: text.clone(), findings });
        }
        (self.own, self.failure, self.is_built) = (source.own, None, false);
    }

    fn follow_edit(&mut self, file: &str, text: &str) {
        let step = match self.texts.insert(file.to_owned(), text.to_owned()) {
            Some(old) if old == text => return,
            Some(old) => changed_step(&old, text),
            None => None,
        };
        let present = self.focus.as_ref().filter(|focus| focus.file == file).map(|it| it.step);
        let step = step.or(present).unwrap_or(0);
        self.focus = Some(Focus { file: file.to_owned(), step, save: self.save });
    }

    pub(super) fn set_failure(&mut self, failure: Option<String>) {
        self.is_failure_reported &= failure == self.failure;
        self.failure = failure;
    }

    /// Whether this text is still the file's, and lacks its findings.
    pub(super) fn is_awaited(&self, path: &Path, text: &str) -> bool {
        self.next_file().is_some_and(|file| file.path == path && file.text == text)
    }

    pub(super) fn set_findings(&mut self, path: &Path, text: &str, findings: Vec<Diagnostic>) {
        if let Some(file) = self.files.iter_mut().find(|it| it.path == path && it.text == text) {
            file.findings = Some(findings);
        }
    }

    pub(super) fn findings(&self) -> impl Iterator<Item = &Diagnostic> {
        self.files.iter().flat_map(|file| file.findings.iter().flatten())
    }

    pub(super) fn is_validating(&self) -> bool {
        self.next_file().is_some()
    }

    /// The file to validate now: the lesson that was edited last comes first.
    fn next_file(&self) -> Option<&File> {
        let is_edited =
            |file: &File| self.focus.as_ref().is_some_and(|it| file.path.ends_with(&it.file));
        self.files.iter().filter(|file| file.findings.is_none()).min_by_key(|file| !is_edited(file))
    }

    fn take_job(&mut self) -> Option<Job> {
        if let Some(failure) = &self.failure {
            let is_new = !std::mem::replace(&mut self.is_failure_reported, true);
            return is_new.then(|| Job::Report(failure.clone()));
        }
        if let Some(File { path, text, .. }) = self.next_file() {
            return Some(Job::Check { path: path.clone(), text: text.clone() });
        }
        if self.is_built || self.findings().any(|finding| finding.severity == Severity::Error) {
            return None;
        }
        self.is_built = true;
        Some(Job::Build(self.own.clone()))
    }
}
