//! Keeps the diagnoses of the lab's services up to date.
//!
//! All the work is done in the slices of [`wire::ToWorker::Search`], so no command's output waits
//! for it. The lab is examined again only after something was done to it, so an idle lab costs
//! nothing.

use super::OpenLab;
use crate::host;
use api::{SECOND_US, ServiceId, Timestamp, Version};
use lab::SwarmView;
use lab::request_trace::Asked;
use lesson::explanations::file_error::FileError;
use rehearsal::diagnosis::{Diagnosis, Examination, FileLine, Prognosis, of_refusal, task};
use support::Rc;
use terminal::{Finished, MachineFile, Workbench, WorkbenchInput};
use wire::Picked;

/// Tasks that start without a fault are left alone for so long, since a copy repeats their work.
const START_US: u64 = 30 * SECOND_US;

#[derive(Default)]
pub(super) struct Diagnoses {
    /// The version of each service when the lab was last looked at.
    versions: Vec<(ServiceId, Option<Version>)>,
    /// When something was done that the prognosis and the examination do not know.
    outdated_at: Option<Timestamp>,
    /// The address of the student's latest request that has failed.
    last_failed: Option<Asked>,
    examination: Option<Examination>,
    prognosis: Prognosis,
    needs_wording: bool,
    shown: Rc<Vec<Diagnosis>>,
}

impl Diagnoses {
    fn outdate(&mut self, now: Timestamp) {
        self.outdated_at.get_or_insert(now);
        self.needs_wording = true;
    }

    /// What is typed counts when its command ends.
    pub(super) fn see_input(&mut self, input: &WorkbenchInput, now: Timestamp) {
        use WorkbenchInput::{AddMachine, Fault, PutFile, SaveFile, Supply};
        if let Fault(_) | Supply(_) | PutFile { .. } | SaveFile { .. } | AddMachine { .. } = input {
            self.outdate(now);
        }
    }

    /// Any program but Docker's queries may change what a service does.
    pub(super) fn see_commands(&mut self, commands: &[Finished], now: Timestamp) {
        let is_query = |own: &Finished| {
            !own.changes_state && own.words.first().is_some_and(|word| word == "docker")
        };
        if !commands.iter().all(is_query) {
            self.outdate(now);
        }
    }

    fn follow(&mut self, workbench: &Workbench) {
        let services = workbench.view().swarm.iter().flat_map(|swarm| &swarm.services);
        let versions = Vec::from_iter(services.map(|it| (it.service.id, it.service.spec_version)));
        if versions != self.versions {
            (self.versions, self.examination) = (versions, None);
            self.outdate(workbench.now());
        }
        // A request from the map or the browser is no command, and may fail much later.
        let mut failed = workbench.lab().watched_requests().filter(|it| it.cause().is_some());
        let asked = failed.next_back().map(|trace| &trace.asked);
        if asked != self.last_failed.as_ref() {
            self.last_failed = asked.cloned();
            self.outdate(workbench.now());
        }
        // Cron, or a program that fails late, needs no input.
        let is_foreseen = |name| self.prognosis.explains(name) || self.prognosis.is_idle(name);
        if self.examination.is_none()
            && workbench.now() > self.prognosis.until
            && !failing_services(workbench).all(is_foreseen)
        {
            self.outdate(workbench.now());
        }
        self.needs_wording |= self.prognosis.follow(workbench);
    }

    fn has_work(&self, workbench: &Workbench) -> bool {
        let may_have_words = !self.versions.is_empty()
            || !self.shown.is_empty()
            || workbench.refused_deployment().is_some();
        may_have_words
            && (self.needs_wording
                || self.examination.is_some()
                || self.is_examination_due(workbench))
    }

    fn is_examination_due(&self, workbench: &Workbench) -> bool {
        self.outdated_at.is_some_and(|since| {
            short_services(workbench).next().is_none()
                || failing_services(workbench).next().is_some()
                || workbench.now().since_us(since) >= START_US
        })
    }

    fn work(&mut self, workbench: &Workbench, error: Option<&FileError>) {
        if std::mem::take(&mut self.needs_wording) {
            let refusal = workbench.refused_deployment().and_then(|own| of_refusal(workbench, own));
            let refusal = refusal.map(|own| with_error_line(own, error));
            let all = refusal.into_iter().chain(self.prognosis.diagnoses(workbench)).collect();
            self.shown = super::publish::shared(Some(&self.shown), all);
        } else if let Some(examination) = &mut self.examination {
            if !examination.advance() {
                self.conclude(workbench);
            }
        } else {
            (self.outdated_at, self.examination) = (None, Examination::new(workbench));
            if self.examination.is_none() {
                self.conclude(workbench);
            }
        }
    }

    fn conclude(&mut self, workbench: &Workbench) {
        let found = self.examination.take().map(Examination::finish);
        self.prognosis = found.unwrap_or_else(Prognosis::of_nothing).after(&self.prognosis);
        self.prognosis.follow(workbench);
        self.needs_wording = true;
    }
}

fn short_services(workbench: &Workbench) -> impl Iterator<Item = (&SwarmView, &api::Service)> {
    let swarms = workbench.view().swarm.iter();
    swarms.flat_map(|swarm| {
        let short = swarm.services.iter().filter(|own| own.running + own.completed < own.desired);
        short.map(|view| (&**swarm, &*view.service))
    })
}

/// The names of the services that lack a task, and have one with a fault.
fn failing_services(workbench: &Workbench) -> impl Iterator<Item = &str> {
    let has_fault = |(swarm, service): &(&SwarmView, &api::Service)| {
        let mut own = swarm.tasks.iter().filter(|own| own.service_id == Some(service.id));
        own.any(|own| task::waits_for_node(own) || task::has_ended_badly(own))
    };
    short_services(workbench).filter(has_fault).map(|(_, service)| &*service.spec.annotations.name)
}

/// Gives a refusal the line that the editor marks.
fn with_error_line(refusal: Diagnosis, error: Option<&FileError>) -> Diagnosis {
    let of_error = error.filter(|error| refusal.evidence.contains(&error.message));
    let line = of_error.and_then(|FileError { machine, path, line, text, .. }| {
        let file = MachineFile { machine: machine.clone(), path: path.clone() };
        let text = text.lines().nth(*line as usize - 1)?.trim().to_owned();
        Some(FileLine { file, number: *line, text })
    });
    Diagnosis { place: refusal.place.clone().or(line), ..refusal }
}

impl OpenLab {
    /// A lesson shows a diagnosis only in the panel of a service or a task, and only where it
    /// hides no causes.
    fn shows_diagnoses(&self) -> bool {
        let is_picked = matches!(self.screen.why_of, Some(Picked::Service(_) | Picked::Task(_)));
        !self.is_reopening() && self.player().is_none_or(|own| is_picked && !own.hides_causes())
    }

    /// The diagnoses for the next frame.
    pub(super) fn diagnoses(&mut self) -> Rc<Vec<Diagnosis>> {
        if !self.shows_diagnoses() {
            return super::publish::shared(Some(&self.screen.frame.diagnoses), Vec::new());
        }
        let (watcher, playthrough) = self.history.witness_mut();
        watcher.fleeting.diagnoses.follow(playthrough.workbench());
        watcher.fleeting.diagnoses.shown.clone()
    }

    pub(super) fn wants_to_diagnose(&self) -> bool {
        self.shows_diagnoses()
            && self.watcher().fleeting.diagnoses.has_work(self.workbench())
            && host::is_whole()
    }

    /// Works until this real instant. Returns whether more is left, and no frame is due.
    pub(super) fn diagnose_until(&mut self, end_ms: f64) -> bool {
        let (watcher, playthrough) = self.history.witness_mut();
        let (diagnoses, workbench) = (&mut watcher.fleeting.diagnoses, playthrough.workbench());
        while diagnoses.has_work(workbench) {
            diagnoses.work(workbench, watcher.annals.error.as_deref());
            if host::milliseconds() > end_ms {
                break;
            }
        }
        diagnoses.has_work(workbench) && Rc::ptr_eq(&diagnoses.shown, &self.screen.frame.diagnoses)
    }
}
