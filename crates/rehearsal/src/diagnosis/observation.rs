//! Watches services until each one either runs steadily or has clearly failed.

use super::endpoints::{self, Endpoint, ProbeResult};
use super::task;
use crate::report::cause::Cause;
use crate::trials::proxy;
use crate::trials::testbed::Testbed;
use api::{
    ContainerState, Note, Reference, RestartCondition, SECOND_US, ServiceMode, ServiceSpec, Task,
    TaskState, Timestamp,
};
use lab::HealthCheck;
use lab::request_trace::Asked;
use std::collections::BTreeSet;

/// How long a task must run to count as started. The lab's failing apps give up sooner.
const STEADY_US: u64 = 35 * SECOND_US;

/// How long a stack may take to start.
const START_US: u64 = 240 * SECOND_US;

/// How long a failing service may retry while its database starts.
const FAILING_US: u64 = 90 * SECOND_US;

const LOOK_INTERVAL_US: u64 = 5 * SECOND_US;

/// From this delay on, a restart policy serves as the schedule of a job.
const SCHEDULE_NS: i64 = 60_000_000_000;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Status {
    Runs,
    /// It has no task to run: it is a job that has ended, or has no replicas.
    Idle,
    /// Its tasks were still starting when the time was over.
    Slow,
    /// The text is Docker's error, or the task's state.
    Fails(Cause, String),
}

/// What a service's newest container has left behind. For a failing service, that is a container
/// that has ended.
#[derive(Default)]
pub(crate) struct Traces {
    /// Its log, and the last line of a health check that failed.
    pub(crate) log: Vec<String>,
    /// What the lab lacks for it.
    pub(crate) notes: Vec<Note>,
    /// The daemon's words, if it refuses the version of the API that the program speaks.
    pub(crate) api_refusal: Option<String>,
    /// The other hosts that it has turned to.
    pub(crate) sought: Vec<String>,
    /// The host and port of its own at which it last found nobody.
    pub(crate) refused_at_home: Option<(String, u16)>,
    /// The places of its volumes without a name in which it has written something.
    pub(crate) written: Vec<String>,
    pub(crate) state: ContainerState,
}

/// One service at the end of a [`Watch`].
pub(crate) struct Observed {
    /// Its name in the swarm.
    pub(crate) full_name: String,
    pub(crate) spec: ServiceSpec,
    pub(crate) status: Status,
    pub(crate) traces: Traces,
    /// The ports on which it has listened.
    pub(crate) listened: BTreeSet<u16>,
    pub(crate) endpoint: Option<(Endpoint, ProbeResult)>,
}

pub(crate) struct Watch {
    since: Timestamp,
    next_look: Timestamp,
    /// Each service's name, and the ports on which it has listened so far.
    services: Vec<(String, BTreeSet<u16>)>,
}

impl Watch {
    pub(crate) fn new(names: impl Iterator<Item = String>, since: Timestamp) -> Self {
        let services = names.map(|name| (name, BTreeSet::new())).collect();
        Self { since, next_look: since.after_us(LOOK_INTERVAL_US), services }
    }

    /// Handles one event of the lab. Returns false once all services have settled.
    pub(crate) fn advance(&mut self, testbed: &mut Testbed) -> bool {
        if testbed.workbench.step(self.next_look) {
            return true;
        }
        self.next_look = self.next_look.after_us(LOOK_INTERVAL_US);
        for (name, ports) in &mut self.services {
            ports.extend(endpoints::listening(testbed, name));
        }
        let waited = testbed.workbench.now().since_us(self.since);
        waited < START_US
            && self.services.iter().any(|(name, _)| !is_settled(testbed, name, waited))
    }

    /// The services in their first order, each with the answer to a request. `failed` has further
    /// requests to try.
    pub(crate) fn finish(self, testbed: &Testbed, failed: &[Asked]) -> Vec<Observed> {
        let names = Vec::from_iter(self.services.iter().map(|(name, _)| name.as_str()));
        let endpoints = endpoints::find(testbed, &names, failed);
        let mut all = Vec::new();
        for ((name, listened), endpoint) in self.services.into_iter().zip(endpoints) {
            let status = status_of(testbed, &name).unwrap_or_else(|| late_status(testbed, &name));
            all.push(Observed {
                spec: testbed.spec(&name).cloned().unwrap_or_default(),
                traces: traces(testbed, &name, status == Status::Runs).unwrap_or_default(),
                full_name: name,
                status,
                listened,
                endpoint,
            });
        }
        all
    }
}

fn is_settled(testbed: &Testbed, name: &str, waited_us: u64) -> bool {
    match status_of(testbed, name) {
        None => false,
        Some(Status::Fails(cause, _)) if cause != Cause::Unplaced => waited_us >= FAILING_US,
        Some(_) => waited_us >= STEADY_US,
    }
}

/// The status of a service, or `None` while it is too early to tell.
fn status_of(testbed: &Testbed, name: &str) -> Option<Status> {
    let view = testbed.service(name)?;
    let spec = &view.service.spec;
    if let Some(waiting) = waiting_task(testbed, name) {
        return failure(testbed, waiting);
    }
    if is_wanted_nowhere(testbed, spec) {
        return Some(Status::Fails(Cause::Unplaced, "no suitable node".to_owned()));
    }
    if spec.mode == (ServiceMode::Replicated { replicas: 0 }) {
        return Some(Status::Idle);
    }
    let steady = testbed.running(name).filter(|(task, _)| is_steady(testbed, task)).count();
    let failed = newest_failure(testbed, name).and_then(|task| failure(testbed, task));
    // The tasks of the former version go on running when an update pauses.
    if steady > 0 && steady as u64 >= view.desired && failed.is_none() {
        return Some(if has_job_mode(spec) { Status::Idle } else { Status::Runs });
    }
    let is_starting = testbed.tasks(name).any(|task| {
        task.desired_state <= TaskState::Complete
            && task.desired_state >= TaskState::Running
            && task.status.state <= TaskState::Running
    });
    let has_done_its_work = match &failed {
        Some(Status::Fails(cause, _)) => *cause == Cause::Ends && is_meant_to_end(spec),
        _ => view.completed > 0,
    };
    if has_done_its_work && !is_starting {
        return Some(Status::Idle);
    }
    // A task that runs after failures may be the one that stays.
    failed.filter(|_| testbed.running(name).count() == steady)
}

/// A global service gets no task at all on a node that it rules out.
pub(super) fn is_wanted_nowhere(testbed: &Testbed, spec: &ServiceSpec) -> bool {
    spec.mode == ServiceMode::Global && testbed.eligible(&spec.task.placement).is_empty()
}

fn is_steady(testbed: &Testbed, task: &Task) -> bool {
    task.status.state == TaskState::Running
        && testbed.workbench.now().since_us(task.status.timestamp) >= STEADY_US
}

/// A task for which the swarm has no node or no address.
pub(super) fn waiting_task<'a>(testbed: &'a Testbed, name: &'a str) -> Option<&'a Task> {
    let now = testbed.workbench.now();
    testbed.tasks(name).find(|task| task::waits_for_node(task) || task::lacks_address(task, now))
}

/// The last task of the service's present version that ended badly, and has not been made good.
pub(super) fn newest_failure<'a>(testbed: &'a Testbed, name: &'a str) -> Option<&'a Task> {
    let version = &testbed.spec(name)?.task;
    let own = || testbed.tasks(name).filter(|task| task.spec == *version);
    // For a global service, the node is the slot.
    let slot = |task: &Task| (task.slot, task.node_id.filter(|_| task.slot == 0));
    let is_good = |task: &&Task| {
        is_steady(testbed, task)
            || task.status.state == TaskState::Complete && !task::has_ended_badly(task)
    };
    let good_slots = BTreeSet::from_iter(own().filter(is_good).map(slot));
    let failed = own().filter(|task| task::has_ended_badly(task));
    failed.filter(|task| !good_slots.contains(&slot(task))).max_by_key(|task| task.status.timestamp)
}

const fn has_job_mode(spec: &ServiceSpec) -> bool {
    !matches!(spec.mode, ServiceMode::Replicated { .. } | ServiceMode::Global)
}

/// Whether the settings of a service that is no job show that its program is meant to end.
fn is_meant_to_end(spec: &ServiceSpec) -> bool {
    // Nobody gives an address to a program that is meant to end.
    if !spec.endpoint.ports.is_empty() || !proxy::RouterLabels::of(spec).routers().is_empty() {
        return false;
    }
    let Some(policy) = &spec.task.restart else { return false };
    policy.condition != RestartCondition::Any || policy.delay_ns >= Some(SCHEDULE_NS)
}

fn failure(testbed: &Testbed, task: &Task) -> Option<Status> {
    let cause = task::fault(testbed.workbench.lab(), task)?;
    let words = match task.status.err.as_str() {
        _ if cause == Cause::Unhealthy => "unhealthy",
        "" => task.status.state.as_str(),
        error => error,
    };
    Some(Status::Fails(cause, words.to_owned()))
}

/// The status of a service that has neither run steadily nor clearly failed in all the time.
fn late_status(testbed: &Testbed, name: &str) -> Status {
    if let Some(status) = newest_failure(testbed, name).and_then(|task| failure(testbed, task)) {
        let is_scheduled = testbed.spec(name).is_some_and(is_meant_to_end);
        let has_ended = matches!(status, Status::Fails(Cause::Ends, _));
        return if has_ended && is_scheduled { Status::Idle } else { status };
    }
    if fails_first_checks(testbed, name) {
        return Status::Fails(Cause::Unhealthy, "starting".into());
    }
    Status::Slow
}

/// Whether a health check keeps a task from becoming `Running`.
pub(super) fn fails_first_checks(testbed: &Testbed, name: &str) -> bool {
    let mut starting = testbed.tasks(name).filter(|task| task.status.state == TaskState::Starting);
    starting.any(|task| task::failed_probe(testbed.workbench.lab(), task).is_some())
}

pub(crate) fn traces(testbed: &Testbed, name: &str, runs: bool) -> Option<Traces> {
    let version = &testbed.spec(name)?.task;
    let started = testbed.tasks(name).filter(|task| task.status.container.is_some());
    let task = started
        .filter(|task| runs || task.spec == *version)
        .max_by_key(|task| (task::has_ended_badly(task) != runs, task.status.timestamp))?;
    let lab = testbed.workbench.lab();
    let engine = lab.at(testbed.machine_of(task)?.machine)?.engine();
    let container = task.status.container.as_ref()?.id;
    let lines = engine.log_of(container);
    let mut log: Vec<String> = lines.iter().map(|line| line.text.trim().to_owned()).collect();
    let mut notes: Vec<Note> =
        lines.iter().filter_map(|line| line.note.as_deref().cloned()).collect();
    if let Some(probe) = task::failed_probe(lab, task) {
        notes.extend(engine.probe_note_of(container).cloned());
        log.extend(probe.output);
    }
    log.retain(|line| !line.is_empty());
    // The image's origin tells of a stand-in already.
    let program = api::note!("note.stand-in.program").into();
    notes.retain(|note| note.lacks().is_some_and(|lacking| *lacking != program));
    notes.dedup();
    let written = engine.anonymous_mounts(container).filter(|(_, bytes)| *bytes > 0);
    Some(Traces {
        log,
        notes,
        api_refusal: engine.api_refusal_of(container).map(|refusal| refusal.message),
        sought: engine.sought_by(container).to_vec(),
        refused_at_home: engine.refused_at_home(container).cloned(),
        written: written.map(|(place, _)| place.to_owned()).collect(),
        state: task::container_state(lab, task)?,
    })
}

pub(super) fn health_check(spec: &ServiceSpec) -> HealthCheck {
    let check = spec.task.container.healthcheck.as_ref();
    check.map(|check| HealthCheck::parse(&check.test)).unwrap_or_default()
}

pub(super) fn reference(spec: &ServiceSpec) -> Option<Reference> {
    Reference::parse(&spec.task.container.image).ok()
}

impl Observed {
    /// The service's endpoint, if it gave a good answer.
    pub(crate) fn working_endpoint(&self) -> Option<&Endpoint> {
        self.endpoint
            .as_ref()
            .filter(|(_, probe)| *probe == ProbeResult::Answered)
            .map(|(endpoint, _)| endpoint)
    }

    /// Whether the service runs, but its endpoint gives no good answer.
    pub(crate) fn answers_badly(&self) -> bool {
        let is_bad = |(_, probe): &(Endpoint, ProbeResult)| {
            *probe > ProbeResult::NoHttp && *probe != ProbeResult::Moved
        };
        self.status == Status::Runs && self.endpoint.as_ref().is_some_and(is_bad)
    }

    pub(crate) fn works(&self) -> bool {
        self.status == Status::Runs && !self.answers_badly()
    }
}
