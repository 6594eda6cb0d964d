//! `enxame site --serve`: a live preview of a course's lessons for their author.
//!
//! One thread reads the files after each save, one answers the page (`web/live-preview`), and the
//! caller's validates. So a saved step is on the screen before its validation has ended.

mod answers;
mod state;

use super::page::Page;
use super::{OwnSite, Source, replace_site};
use crate::check;
use crate::destination::Replace;
use crate::report::Report;
use anyhow::{Context, Result};
use authoring::publish;
use authoring::site::Host;
use authoring::validation::Extent;
use lesson::Severity;
use locale::say;
use notify::{RecursiveMode, Watcher};
use state::{Job, Shared};
use std::io::{Write, stderr};
use std::path::{self, Path};
use std::sync::{Arc, mpsc};
use std::thread;
use std::time::Duration;

/// An editor saves in several operations, such as writing a new file and renaming it.
const SETTLE: Duration = Duration::from_millis(40);

/// Serves until the process ends.
pub(super) fn run(out: &mut impl Write, options: &OwnSite, page: Page) -> Result<bool> {
    let (page, shared) = (Arc::new(page), Arc::new(Shared::default()));
    page.read(answers::SCRIPT)?;
    let _watcher = watch(&options.course, &shared)?;
    let source = Source::of_course(&options.course)?;
    shared.update(|state| state.load(Ok(source)));

    let listener = server::bind(options.port)?;
    writeln!(stderr(), "{}", say!("enxame.site.served", address = listener.local_addr()?))?;
    let (served, state) = (Arc::clone(&page), Arc::clone(&shared));
    thread::spawn(move || {
        server::serve_private(&listener, &|target| answers::answer(&served, &state, target));
    });

    loop {
        match shared.next_job() {
            Job::Report(failure) => writeln!(stderr(), "enxame: {failure}")?,
            Job::Check { path, text } => {
                let is_wanted = || shared.lock().is_awaited(&path, &text);
                let checked = check::checked_while(&path, &text, Extent::Whole, &is_wanted);
                if !is_wanted() {
                    continue;
                }
                let mut report = Report::new(&mut *out, options.format);
                checked.print(&mut report, &path)?;
                report.end()?;
                out.flush()?;
                shared.update(|state| state.set_findings(&path, &text, checked.findings));
            }
            Job::Build(own) => {
                let written = build(options, &page, &own).map_err(|error| format!("{error:#}"));
                shared.update(|state| state.set_failure(written.err()));
            }
        }
    }
}

/// Reloads the course whenever something in its folder changes. The folder is watched, and not the
/// files, because saving by a rename replaces a file.
fn watch(course: &Path, shared: &Arc<Shared>) -> Result<impl Watcher + use<>> {
    let (sender, events) = mpsc::channel();
    let mut watcher = notify::recommended_watcher(move |event: notify::Result<notify::Event>| {
        // Reading the files is an event too.
        if !event.is_ok_and(|event| event.kind.is_access()) {
            let _ = sender.send(());
        }
    })?;
    let mut folder = path::absolute(course)?;
    if folder.is_file() {
        folder.pop();
    }
    let name = || course.display().to_string();
    watcher.watch(&folder, RecursiveMode::Recursive).with_context(name)?;
    let (course, shared) = (course.to_owned(), Arc::clone(shared));
    thread::spawn(move || {
        while events.recv().is_ok() {
            thread::sleep(SETTLE);
            events.try_iter().for_each(drop);
            let source = Source::of_course(&course).map_err(|error| format!("{error:#}"));
            shared.update(|state| state.load(source));
        }
    });
    Ok(watcher)
}

/// Writes the students' site of a course whose files have passed.
fn build(options: &OwnSite, page: &Page, own: &lesson::format::bundle::Bundle) -> Result<()> {
    let (students, found) = publish::for_students(own, &|file| page.has_lesson(file));
    if let Some(error) = found.iter().find(|finding| finding.severity == Severity::Error) {
        anyhow::bail!("{error}");
    }
    let files = page.with_course(&students, Host::Web)?;
    replace_site(&options.output, &files, Replace::of_flag(options.force))?;
    Ok(writeln!(stderr(), "{}", say!("enxame.site.written", folder = options.output.display()))?)
}
