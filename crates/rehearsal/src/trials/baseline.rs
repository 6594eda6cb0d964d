//! The baseline: the deployed stacks before any fault. It tells which services run, and how the
//! others fail.

use crate::read::data::{self, Data};
use crate::read::setup::{Declared, Setup};
use crate::report::cause::Cause;
use crate::trials::endpoints::{self, Endpoint, ProbeResult};
use crate::trials::proxy;
use crate::trials::testbed::Testbed;
use api::{
    ContainerState, Note, RestartCondition, SECOND_US, ServiceMode, ServiceSpec, Task, TaskState,
};
use std::collections::BTreeSet;

/// How long a task must run to count as started. The lab's failing apps give up sooner.
const STEADY_US: u64 = 35 * SECOND_US;

/// How long a stack may take to start.
const START_US: u64 = 240 * SECOND_US;

/// How long a failing service may retry while its database starts.
const FAILING_US: u64 = 90 * SECOND_US;

/// From this delay on, a restart policy serves as the schedule of a job.
const SCHEDULE_NS: i64 = 60_000_000_000;

/// The failed checks after which Docker calls a container unhealthy, unless the file says.
const RETRIES: i64 = 3;

/// The status of a service after its deployment.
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
    /// The places of its volumes without a name in which it has written something.
    pub(crate) written: Vec<String>,
    pub(crate) state: ContainerState,
}

/// One declared service in the lab.
pub(crate) struct Service {
    /// Its place among the services of the setup, and of the baseline.
    pub(crate) at: usize,
    /// Its name in the swarm.
    pub(crate) full_name: String,
    pub(crate) spec: ServiceSpec,
    pub(crate) status: Status,
    pub(crate) traces: Traces,
    /// Of the ports that its file or its image names, those on which it has listened.
    pub(crate) listened: BTreeSet<u16>,
    pub(crate) endpoint: Option<(Endpoint, ProbeResult)>,
    pub(crate) data: Vec<Data>,
    /// The slot and the machine of each replica that has got one, whether it runs or not.
    pub(crate) places: Vec<(u64, String)>,
}

/// A lab some time after the deployment.
pub(crate) struct Baseline {
    pub(crate) testbed: Testbed,
    pub(crate) services: Vec<Service>,
}

/// Advances the lab until each service either runs steadily or has clearly failed.
pub(crate) fn watch(setup: &Setup, mut testbed: Testbed) -> Baseline {
    let since = testbed.desk.now();
    let mut listened = vec![BTreeSet::new(); setup.services.len()];
    loop {
        testbed.desk.advance(5 * SECOND_US);
        for (ports, service) in listened.iter_mut().zip(&setup.services) {
            ports.extend(endpoints::listening(&testbed, service));
        }
        let waited = testbed.desk.now().since_us(since);
        let mut services = setup.services.iter();
        if waited >= START_US || services.all(|service| is_settled(&testbed, service, waited)) {
            break;
        }
    }
    let mut services = Vec::new();
    for (listened, endpoint) in listened.into_iter().zip(endpoints::find(setup, &testbed)) {
        let at = services.len();
        services.push(Service { endpoint, ..observe(setup, &testbed, at, listened) });
    }
    Baseline { services, testbed }
}

fn is_settled(testbed: &Testbed, service: &Declared, waited_us: u64) -> bool {
    match status_of(testbed, service) {
        None => false,
        Some(Status::Fails(cause, _)) if cause != Cause::Unplaced => waited_us >= FAILING_US,
        Some(_) => waited_us >= STEADY_US,
    }
}

/// All that the lab shows of a service without a request to it.
fn observe(setup: &Setup, testbed: &Testbed, at: usize, listened: BTreeSet<u16>) -> Service {
    let declared = &setup.services[at];
    let name = &declared.full_name;
    let status = status_of(testbed, declared).unwrap_or_else(|| late_status(testbed, name));
    let has_listened = declared.stand_in.is_none() && !listened.is_empty();
    Service {
        at,
        full_name: name.clone(),
        spec: testbed.service(name).map(|view| (*view.service.spec).clone()).unwrap_or_default(),
        traces: traces(testbed, name, status == Status::Runs).unwrap_or_default(),
        data: data::of(declared, has_listened || data::has_usual_command(declared)),
        places: places(testbed, name),
        status,
        listened,
        endpoint: None,
    }
}

fn places(testbed: &Testbed, name: &str) -> Vec<(u64, String)> {
    let wanted = testbed.tasks(name).filter(|task| task.desired_state <= TaskState::Running);
    let mut all: Vec<_> = wanted
        .filter_map(|task| Some((task.slot, testbed.machine_of(task)?.name.clone())))
        .collect();
    all.sort();
    all
}

/// The status of a service, or `None` while it is too early to tell.
fn status_of(testbed: &Testbed, service: &Declared) -> Option<Status> {
    let name = &service.full_name;
    let view = testbed.service(name)?;
    let spec = &view.service.spec;
    if let Some(why) = testbed.unplaced(name) {
        return Some(Status::Fails(Cause::Unplaced, why.into()));
    }
    if spec.mode == ServiceMode::Global && testbed.tasks(name).next().is_none() {
        return Some(Status::Fails(Cause::Unplaced, "no suitable node".to_owned()));
    }
    if spec.mode == (ServiceMode::Replicated { replicas: 0 }) {
        return Some(Status::Idle);
    }
    let now = testbed.desk.now();
    let ages = testbed.running(name).map(|(task, _)| now.since_us(task.status.timestamp));
    let steady = ages.filter(|age| *age >= STEADY_US).count();
    if steady > 0 && steady as u64 >= view.desired {
        return Some(if has_job_mode(spec) { Status::Idle } else { Status::Runs });
    }
    let ended = testbed.tasks(name).filter(|task| task.status.state > TaskState::Running);
    let failed = failure(testbed, ended.max_by_key(|task| task.status.timestamp)?);
    let is_starting = testbed.tasks(name).any(|task| {
        task.desired_state == TaskState::Running && task.status.state <= TaskState::Running
    });
    if matches!(failed, Status::Fails(Cause::Ends, _)) && is_job(service, spec) && !is_starting {
        return Some(Status::Idle);
    }
    // A task that runs after failures may be the one that stays.
    (testbed.running(name).count() == steady).then_some(failed)
}

const fn has_job_mode(spec: &ServiceSpec) -> bool {
    !matches!(spec.mode, ServiceMode::Replicated { .. } | ServiceMode::Global)
}

/// Whether the file shows that a service's program is meant to end.
fn is_job(service: &Declared, spec: &ServiceSpec) -> bool {
    if has_job_mode(spec) {
        return true;
    }
    // Nobody gives an address to a program that is meant to end.
    if !spec.endpoint.ports.is_empty() || !proxy::routers(service).is_empty() {
        return false;
    }
    let Some(policy) = &spec.task.restart else { return false };
    policy.condition != RestartCondition::Any || policy.delay_ns >= Some(SCHEDULE_NS)
}

fn failed_checks(testbed: &Testbed, task: &Task) -> i64 {
    testbed
        .state_of(task)
        .and_then(|state| state.health)
        .map_or(0, |health| health.failing_streak.into())
}

/// Why a task has ended. A server that Docker stops as unhealthy may well exit with 0, so the
/// task's own state is asked last.
fn failure(testbed: &Testbed, task: &Task) -> Status {
    let state = testbed.state_of(task).unwrap_or_default();
    let retries = task
        .spec
        .container
        .healthcheck
        .as_ref()
        .map(|check| check.retries)
        .filter(|retries| *retries > 0);
    let cause = if task.status.kind.as_ref().is_some_and(|kind| kind.is_missing_image()) {
        Cause::MissingImage
    } else if state.oom_killed {
        Cause::OutOfMemory
    } else if failed_checks(testbed, task) >= retries.unwrap_or(RETRIES) {
        return Status::Fails(Cause::Unhealthy, "unhealthy".to_owned());
    } else if task.status.state == TaskState::Complete {
        Cause::Ends
    } else if task.status.state == TaskState::Rejected || task.status.kind.is_some() {
        Cause::Rejected
    } else {
        Cause::Crashes
    };
    let words = Some(task.status.err.as_str()).filter(|error| !error.is_empty());
    Status::Fails(cause, words.unwrap_or(task.status.state.as_str()).to_owned())
}

/// The status of a service that has neither run steadily nor clearly failed in all the time.
fn late_status(testbed: &Testbed, name: &str) -> Status {
    let ended = testbed.tasks(name).filter(|task| task.status.state > TaskState::Running);
    let fails_check = |task| {
        let last = testbed.state_of(task).and_then(|state| state.health?.log.pop());
        last.is_some_and(|(_, _, status, _)| status != 0)
    };
    match ended.max_by_key(|task| task.status.timestamp) {
        Some(task) => failure(testbed, task),
        None if testbed.tasks(name).any(fails_check) => {
            Status::Fails(Cause::Unhealthy, "starting".into())
        }
        None => Status::Slow,
    }
}

pub(crate) fn traces(testbed: &Testbed, name: &str, runs: bool) -> Option<Traces> {
    let started = testbed.tasks(name).filter(|task| task.status.container.is_some());
    let task = started.max_by_key(|task| {
        ((task.status.state > TaskState::Running) != runs, task.status.timestamp)
    })?;
    let engine = testbed.desk.lab().at(testbed.machine_of(task)?.machine)?.engine();
    let container = task.status.container.as_ref()?.id;
    let lines = engine.log_of(container);
    let state = testbed.state_of(task)?;
    let mut log: Vec<String> = lines.iter().map(|line| line.text.trim().to_owned()).collect();
    let mut notes: Vec<Note> =
        lines.iter().filter_map(|line| line.note.as_deref().cloned()).collect();
    let checked = state.health.as_ref().and_then(|health| health.log.last());
    if let Some((.., output)) = checked.filter(|(_, _, status, _)| *status != 0) {
        notes.extend(engine.probe_note_of(container).cloned());
        log.extend(output.lines().last().map(str::to_owned));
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
        written: written.map(|(place, _)| place.to_owned()).collect(),
        state,
    })
}

impl Service {
    /// The service's endpoint, if it gave a good answer before any fault.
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

    /// Whether its containers have a health check, of the file or of the image.
    pub(crate) const fn has_check(&self) -> bool {
        self.traces.state.health.is_some()
    }

    pub(crate) fn update(&self) -> api::UpdateConfig {
        self.spec.update.clone().unwrap_or_default()
    }

    /// The machine of each replica that has got one.
    pub(crate) fn machines(&self) -> impl Iterator<Item = &str> {
        self.places.iter().map(|(_, machine)| machine.as_str())
    }

    pub(crate) fn has_host_port(&self) -> bool {
        self.spec.endpoint.ports.iter().any(|port| port.publish_mode == api::PublishMode::Host)
    }

    /// Whether requests from outside reach its tasks in turn.
    pub(crate) fn is_balanced(&self) -> bool {
        let mut ports = self.spec.endpoint.ports.iter();
        ports.any(|port| port.publish_mode == api::PublishMode::Ingress)
            || self.endpoint.as_ref().is_some_and(|(endpoint, _)| endpoint.is_routed)
    }

    pub(crate) fn has_constraints(&self) -> bool {
        !self.spec.task.placement.constraints.is_empty()
    }
}

impl Baseline {
    /// The services that the faults are tried on.
    pub(crate) fn running(&self) -> impl Iterator<Item = &Service> + Clone {
        self.services.iter().filter(|service| service.status == Status::Runs)
    }

    /// The services that mount one of this service's local sources, itself among them.
    pub(crate) fn sharers(&self, service: &Service) -> impl Iterator<Item = &Service> {
        let is_own = |data: &Data| {
            data.reach == data::Reach::Machine
                && service.data.iter().any(|own| own.source == data.source)
        };
        self.services.iter().filter(move |other| other.data.iter().any(is_own))
    }

    /// Removes the services that do not run from the lab, because their restarts would hide the end
    /// of a trial.
    pub(crate) fn remove_others(&mut self) -> Result<(), String> {
        let others = self.services.iter().filter(|other| other.status != Status::Runs);
        let others: Vec<&str> = others.map(|other| other.full_name.as_str()).collect();
        if !others.is_empty() {
            self.testbed.run(&format!("docker service rm {}", others.join(" ")))?;
            self.testbed.desk.advance(15 * SECOND_US);
        }
        Ok(())
    }
}
