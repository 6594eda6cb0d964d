//! Diagnoses the services of a running lab.
//!
//! A task may fail once and its successor work, as when an app starts before its database. So a
//! copy of the lab runs ahead until its services settle. A cause that it finds is shown once the
//! lab itself has the symptom, with the lab's own evidence.

use super::explanation::Case;
use super::kind::{Explanation, Kind, QUOTED_LINES};
use super::observation::{self, Observed, Status, Watch};
use super::source::{Source, Unset, has_word};
use super::unset::{add_remark, unset_variable};
use super::{Diagnosis, FileLine};
use crate::report::cause::Cause;
use crate::report::quote;
use crate::trials::testbed::Testbed;
use api::{LocalNodeState, ServiceSpec, Timestamp, UpdateState};
use lab::request_trace::{Asked, Scheme};
use locale::say;
use terminal::sh::quote;
use terminal::{Deployment, Workbench};

/// Each repeated request costs a copy of the lab.
const MAX_REPEATED: usize = 8;

/// A program's explanation of a missing setting, such as that of PostgreSQL, fits in so many lines.
const LAST_LINES: usize = 15;

/// A copy of a lab on its way into the future.
pub struct Examination {
    testbed: Testbed,
    watch: Watch,
    /// The student's own requests that have failed.
    failed: Vec<Asked>,
}

/// The services that will not work unless somebody does something.
#[derive(Default)]
pub struct Prognosis {
    /// The instant that the copy has reached.
    pub until: Timestamp,
    troubles: Vec<Trouble>,
    /// The services that lack tasks because their programs have done their work.
    idle: Vec<String>,
}

struct Trouble {
    spec: ServiceSpec,
    status: Status,
    explanation: Explanation,
    /// The copy's whole log, which tells whether an unset variable is the cause.
    log: Vec<String>,
    /// The lab's own error and log, from the time when it first showed the symptom.
    evidence: Option<Vec<String>>,
}

fn copy_of(workbench: &Workbench) -> Testbed {
    // Requests enter at the first machine.
    let serving = workbench.view().machines.iter().filter(|machine| {
        let is_up = machine.powered && machine.daemon && !machine.frozen && machine.link.plugged;
        is_up && machine.swarm == LocalNodeState::Active
    });
    Testbed::new(workbench.scratch_copy(), serving.map(|machine| machine.name.clone()).collect())
}

/// The latest addresses that have given the student no good answer.
fn failed_requests(workbench: &Workbench) -> Vec<Asked> {
    let mut all = Vec::new();
    for trace in workbench.lab().watched_requests().rev() {
        let has_failed = trace.asked.scheme != Scheme::Tcp && trace.cause().is_some();
        if has_failed && all.len() < MAX_REPEATED && !all.contains(&trace.asked) {
            all.push(trace.asked.clone());
        }
    }
    all
}

impl Examination {
    /// `None` for a lab without a swarm that answers, or without services.
    #[must_use]
    pub fn new(workbench: &Workbench) -> Option<Self> {
        let services = &workbench.view().swarm.as_ref()?.services;
        let names = services.iter().map(|view| view.service.spec.annotations.name.clone());
        let testbed = copy_of(workbench);
        let has_work = !services.is_empty() && !testbed.machines.is_empty();
        let failed = failed_requests(workbench);
        has_work.then(|| Self { watch: Watch::new(names, workbench.now()), testbed, failed })
    }

    /// Handles one event of the copy. Returns false once it can be finished.
    pub fn advance(&mut self) -> bool {
        self.watch.advance(&mut self.testbed)
    }

    /// Sends a request to each service of the copy, and finds the causes.
    #[must_use]
    pub fn finish(self) -> Prognosis {
        let testbed = &self.testbed;
        let observed = self.watch.finish(testbed, &self.failed);
        let all: Vec<&Observed> = observed.iter().collect();
        let mut troubles: Vec<Trouble> = Vec::new();
        let case = |service| Case { testbed, all: &all, service };
        let mut found = Vec::from_iter(observed.iter().filter_map(|it| case(it).blame()));
        // Several requests may end at one service, which gets the cause that says most.
        found.sort_by_key(|(_, explanation)| explanation.kind);
        for (service, explanation) in found {
            if troubles.iter().all(|trouble| trouble.name() != service.full_name) {
                let (spec, status) = (service.spec.clone(), service.status.clone());
                let log = service.traces.log.clone();
                troubles.push(Trouble { spec, status, explanation, log, evidence: None });
            }
        }
        let idle = observed.iter().filter(|service| service.status == Status::Idle);
        Prognosis {
            idle: idle.map(|service| service.full_name.clone()).collect(),
            until: testbed.workbench.now(),
            troubles,
        }
    }
}

impl Prognosis {
    /// For a lab that cannot be examined. It holds until something is done to the lab.
    #[must_use]
    pub const fn of_nothing() -> Self {
        Self { until: Timestamp(u64::MAX), troubles: Vec::new(), idle: Vec::new() }
    }

    /// Whether it has found a cause for a service.
    #[must_use]
    pub fn explains(&self, service: &str) -> bool {
        self.troubles.iter().any(|trouble| trouble.name() == service)
    }

    /// Whether a service is meant to have fewer tasks than replicas.
    #[must_use]
    pub fn is_idle(&self, service: &str) -> bool {
        self.idle.iter().any(|name| name == service)
    }

    /// Keeps the evidence of the causes that still hold, so that a crash loop does not hide them
    /// while it starts the next task.
    #[must_use]
    pub fn after(mut self, earlier: &Self) -> Self {
        for trouble in &mut self.troubles {
            let same = earlier.troubles.iter().find(|other| {
                other.spec == trouble.spec
                    && other.explanation.sentence == trouble.explanation.sentence
            });
            trouble.evidence = same.and_then(|other| other.evidence.clone());
        }
        self
    }

    /// Looks for the symptoms in the lab, and drops the services that have been changed since.
    /// Returns whether the diagnoses have changed.
    pub fn follow(&mut self, workbench: &Workbench) -> bool {
        let count = self.troubles.len();
        self.troubles.retain(|trouble| {
            let view =
                workbench.view().swarm.as_ref().and_then(|swarm| swarm.service(trouble.name()));
            view.is_some_and(|view| *view.service.spec == trouble.spec)
        });
        let mut has_changed = self.troubles.len() != count;
        let mut present = None;
        for trouble in self.troubles.iter_mut().filter(|trouble| trouble.evidence.is_none()) {
            trouble.evidence =
                trouble.evidence_in(present.get_or_insert_with(|| copy_of(workbench)));
            has_changed |= trouble.evidence.is_some();
        }
        has_changed
    }

    /// The causes whose symptoms the lab has shown, the gravest first.
    #[must_use]
    pub fn diagnoses(&self, workbench: &Workbench) -> Vec<Diagnosis> {
        let view = workbench.view();
        let manager = view
            .swarm
            .as_ref()
            .and_then(|swarm| view.machines.iter().find(|own| own.machine == swarm.from));
        let manager = manager.map(|machine| &machine.name);
        let is_troubled = |own: &&Deployment| self.troubles.iter().any(|it| own.has(&it.spec));
        let deployments = workbench.deployments().filter(is_troubled);
        let sources = Vec::from_iter(deployments.map(|own| Source::new(workbench, own)));
        let diagnose = |trouble: &Trouble| {
            let source = sources.iter().find(|source| describes(source, workbench, &trouble.spec));
            Some(trouble.diagnosis(trouble.evidence.clone()?, source, manager?))
        };
        let mut all = Vec::from_iter(self.troubles.iter().filter_map(diagnose));
        all.sort_by(|one, other| (one.kind, &one.subject).cmp(&(other.kind, &other.subject)));
        all
    }
}

/// Whether a service is still as a stack's files have made it.
fn describes(source: &Source<'_>, workbench: &Workbench, spec: &ServiceSpec) -> bool {
    let name = &spec.annotations.name;
    let view = workbench.view().swarm.as_ref().and_then(|swarm| swarm.service(name));
    let update = view.and_then(|view| view.service.update_status.as_ref());
    let is_rolled_back = update.is_some_and(|update| {
        use UpdateState::{RollbackCompleted, RollbackPaused, RollbackStarted};
        matches!(update.state, RollbackStarted | RollbackPaused | RollbackCompleted)
    });
    let deployment = source.deployment;
    deployment.has(spec) && !deployment.changed_services.contains(name) && !is_rolled_back
}

impl Trouble {
    fn name(&self) -> &str {
        &self.spec.annotations.name
    }

    /// Whether the program has run, so that its log is the evidence.
    const fn has_log(&self) -> bool {
        use Cause::{MissingImage, NoAddress, Rejected, Unplaced};
        !matches!(self.status, Status::Fails(Unplaced | NoAddress | MissingImage | Rejected, _))
    }

    /// `None` while the lab does not show the symptom.
    fn evidence_in(&self, present: &Testbed) -> Option<Vec<String>> {
        let name = self.name();
        let view = present.service(name)?;
        let failed = observation::waiting_task(present, name)
            .or_else(|| observation::newest_failure(present, name));
        let fault = failed.and_then(|task| super::task::fault(present.workbench.lab(), task));
        let is_shown = match &self.status {
            Status::Fails(..) if observation::is_wanted_nowhere(present, &self.spec) => true,
            Status::Fails(Cause::Unhealthy, _)
                if observation::fails_first_checks(present, name) =>
            {
                true
            }
            Status::Fails(cause, _) => fault == Some(*cause),
            Status::Slow => (present.running(name).count() as u64) < view.desired,
            Status::Runs | Status::Idle => view.running >= view.desired,
        };
        if !is_shown {
            return None;
        }
        if !self.explanation.evidence.is_empty() {
            return Some(self.explanation.evidence.clone());
        }
        let runs = self.status == Status::Runs;
        let traces = observation::traces(present, name, runs).filter(|_| self.has_log());
        // A server that fails at the lab's request has not logged that here.
        let is_telling = !runs || self.explanation.kind == Kind::Unknown;
        let is_unhealthy = matches!(self.status, Status::Fails(Cause::Unhealthy, _));
        let log = traces
            .filter(|_| is_telling)
            .map(|it| quote::last_lines(&it.log, is_unhealthy, QUOTED_LINES));
        let error = failed.filter(|_| !runs).map(|task| task.status.err.clone());
        let error = Vec::from_iter(error.filter(|error| !error.is_empty()));
        Some(log.filter(|log| !log.is_empty()).unwrap_or(error))
    }

    fn diagnosis(
        &self,
        evidence: Vec<String>,
        source: Option<&Source<'_>>,
        manager: &str,
    ) -> Diagnosis {
        let Explanation { kind, sentence, value, .. } = &self.explanation;
        let (name, (_, advice)) = (self.name(), kind.row());
        // Neither a failed check nor a slow start shows in the log.
        let is_silent = matches!(self.status, Status::Fails(Cause::Unhealthy, _) | Status::Slow);
        let inspection =
            if self.has_log() && !is_silent { "logs --tail 20" } else { "ps --no-trunc" };
        let stand_in = value.as_ref().filter(|_| *kind == Kind::UnknownImage);
        let plain = Diagnosis {
            subject: name.to_owned(),
            kind: *kind,
            sentence: sentence.clone(),
            evidence,
            inspection: Some(format!("docker service {inspection} {name}")),
            place: None,
            advice: advice.to_string(),
            fix: stand_in.map(|image| say!("diagnose.stand-in-command", image = quote(image))),
            machine: manager.to_owned(),
        };
        let Some(source) = source else { return plain };
        let key = name.strip_prefix(&format!("{}_", source.deployment.stack)).unwrap_or(name);
        let mut unset = source.unset(&["services", key]);
        let mut found = match unset.iter().find(|unset| self.is_caused_by(unset)) {
            Some(cause) => unset_variable(source, cause, &unset, plain),
            None => {
                let mut found = Diagnosis { place: self.place(source, key), ..plain };
                unset.retain(|unset| self.has_log() && unset.setting.is_some());
                add_remark(&mut found, &unset);
                found
            }
        };
        if source.is_edited(&self.spec) {
            found.advice = format!("{} {}", say!("diagnose.advice.edited"), found.advice);
        }
        found
    }

    /// Whether the variable stands in the wrong value, or the log's end names its setting.
    fn is_caused_by(&self, unset: &Unset<'_>) -> bool {
        let Explanation { kind, value, .. } = &self.explanation;
        let (keys, _) = kind.row();
        let below_service = unset.scalar.keys.get(2..).unwrap_or_default();
        // These texts are one value. Any other may have the variable beside the wrong word.
        let is_whole = matches!(keys, ["image" | "volumes"]) || *kind == Kind::Constraint;
        let depends = |value: &String| {
            has_word(&unset.scalar.value, value)
                && (is_whole || !has_word(&unset.value_if_set, value))
        };
        let is_wrong_value = !kind.is_lab_limit()
            && below_service.starts_with(keys)
            && value.as_ref().is_some_and(depends);
        let has_crashed = matches!(self.status, Status::Fails(Cause::Crashes, _));
        let mut last_words = self.log.iter().rev().take(LAST_LINES);
        is_wrong_value
            || has_crashed
                && unset.setting.is_some_and(|name| last_words.any(|line| has_word(line, name)))
    }

    fn place(&self, source: &Source<'_>, service: &str) -> Option<FileLine> {
        let Explanation { kind, value, .. } = &self.explanation;
        let (below, _) = kind.row();
        let keys = [&["services", service], below].concat();
        let of_value = value.as_ref().and_then(|value| {
            let in_mounted =
                || source.line_in_mounted(&self.spec, value).filter(|_| below.is_empty());
            in_mounted().or_else(|| source.line_with(&keys, value))
        });
        let is_in_file = !matches!(kind, Kind::NoLeader | Kind::WaitsForPeer | Kind::NotModelled);
        let of_key = || source.line_of_key(&keys).or_else(|| source.line_of_key(&keys[..2]));
        of_value.or_else(of_key).filter(|_| is_in_file)
    }
}
