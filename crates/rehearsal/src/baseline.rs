//! The baseline: the deployed stacks before any fault. It tells which services run, and how the
//! others fail.

use crate::cause::Cause;
use crate::data::{self, Data};
use crate::endpoints::{self, Endpoint, ProbeResult};
use crate::setup::{Declared, Setup};
use crate::stage::{SECOND, Stage};
use crate::{ports, proxy};
use api::{ContainerState, Note, RestartCondition, ServiceMode, ServiceSpec, Task, TaskState};
use std::collections::BTreeSet;

/// How long a task must run to count as started. The lab's failing apps give up sooner.
const STEADY_US: u64 = 35 * SECOND;

/// How long a stack may take to start.
const START_US: u64 = 240 * SECOND;

/// How long a failing service may retry while its database starts.
const FAILING_US: u64 = 90 * SECOND;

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
    pub(crate) whole: String,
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
    pub(crate) stage: Stage,
    pub(crate) services: Vec<Service>,
}

/// Advances the lab until each service either runs steadily or has clearly failed.
pub(crate) fn watch(setup: &Setup, mut stage: Stage) -> Baseline {
    let since = stage.desk.now();
    let mut listened = vec![BTreeSet::new(); setup.services.len()];
    loop {
        stage.desk.advance(5 * SECOND);
        for (ports, service) in listened.iter_mut().zip(&setup.services) {
            ports.extend(ports::listening(&stage, service));
        }
        let waited = stage.desk.now().since_us(since);
        let is_settled = |service| match status_of(&stage, service) {
            Some(Status::Fails(Cause::Unplaced, _)) => waited >= STEADY_US,
            Some(Status::Fails(..)) => waited >= FAILING_US,
            other => other.is_some() && waited >= STEADY_US,
        };
        if waited >= START_US || setup.services.iter().all(is_settled) {
            break;
        }
    }
    let seen = setup.services.iter().zip(listened).zip(endpoints::find(setup, &stage));
    let services = seen.enumerate().map(|(at, ((declared, listened), endpoint))| {
        let whole = declared.whole.clone();
        let status = status_of(&stage, declared).unwrap_or_else(|| late_status(&stage, &whole));
        let serves = data::has_usual_command(declared)
            || declared.stand_in.is_none() && !listened.is_empty();
        Service {
            at,
            spec: stage.service(&whole).map(|it| (*it.service.spec).clone()).unwrap_or_default(),
            traces: traces(&stage, &whole, status == Status::Runs).unwrap_or_default(),
            data: data::of(declared, serves),
            places: places(&stage, &whole),
            status,
            listened,
            endpoint,
            whole,
        }
    });
    Baseline { services: services.collect(), stage }
}

fn places(stage: &Stage, name: &str) -> Vec<(u64, String)> {
    let wanted = stage.tasks(name).filter(|it| it.desired_state <= TaskState::Running);
    let mut all: Vec<_> =
        wanted.filter_map(|it| Some((it.slot, stage.machine_of(it)?.name.clone()))).collect();
    all.sort();
    all
}

/// The status of a service, or `None` while it is too early to tell.
fn status_of(stage: &Stage, service: &Declared) -> Option<Status> {
    let name = &service.whole;
    let (view, now) = (stage.service(name)?, stage.desk.now());
    let spec = &view.service.spec;
    let steady = stage
        .running(name)
        .filter(|(task, _)| now.since_us(task.status.timestamp) >= STEADY_US)
        .count();
    let last = stage
        .tasks(name)
        .filter(|it| it.status.state > TaskState::Running)
        .max_by_key(|it| it.status.timestamp);
    let is_lasting = matches!(spec.mode, ServiceMode::Replicated { .. } | ServiceMode::Global);
    // Nobody gives an address to a program that is meant to end.
    let has_address = !spec.endpoint.ports.is_empty() || !proxy::routers(service).is_empty();
    let is_job = !is_lasting
        || !has_address
            && spec.task.restart.as_ref().is_some_and(|it| {
                it.condition != RestartCondition::Any
                    || it.delay_ns.is_some_and(|ns| ns >= 60_000_000_000)
            });
    let is_starting = stage
        .tasks(name)
        .any(|it| it.desired_state == TaskState::Running && it.status.state <= TaskState::Running);
    match last.map(|task| failure(stage, task)) {
        _ if let Some(why) = stage.unplaced(name) => {
            Some(Status::Fails(Cause::Unplaced, why.into()))
        }
        _ if spec.mode == ServiceMode::Global && stage.tasks(name).next().is_none() => {
            Some(Status::Fails(Cause::Unplaced, "no suitable node".to_owned()))
        }
        _ if spec.mode == (ServiceMode::Replicated { replicas: 0 }) => Some(Status::Idle),
        _ if steady > 0 && steady as u64 >= view.desired => {
            Some(if is_lasting { Status::Runs } else { Status::Idle })
        }
        Some(Status::Fails(Cause::Ends, _)) if is_job && !is_starting => Some(Status::Idle),
        // A task that runs after failures may be the one that stays.
        _ if stage.running(name).count() > steady => None,
        failed => failed,
    }
}

fn failed_checks(stage: &Stage, task: &Task) -> i64 {
    stage.state_of(task).and_then(|it| it.health).map_or(0, |it| it.failing_streak.into())
}

/// Why a task has ended. A server that Docker stops as unhealthy may well exit with 0, so the
/// task's own state is asked last.
fn failure(stage: &Stage, task: &Task) -> Status {
    let state = stage.state_of(task).unwrap_or_default();
    let retries =
        task.spec.container.healthcheck.as_ref().map(|it| it.retries).filter(|it| *it > 0);
    let cause = if task.status.kind.as_ref().is_some_and(|it| it.is_missing_image()) {
        Cause::MissingImage
    } else if state.oom_killed {
        Cause::OutOfMemory
    } else if failed_checks(stage, task) >= retries.unwrap_or(RETRIES) {
        return Status::Fails(Cause::Unhealthy, "unhealthy".to_owned());
    } else if task.status.state == TaskState::Complete {
        Cause::Ends
    } else if task.status.state == TaskState::Rejected || task.status.kind.is_some() {
        Cause::Rejected
    } else {
        Cause::Crashes
    };
    let words = Some(task.status.err.as_str()).filter(|it| !it.is_empty());
    Status::Fails(cause, words.unwrap_or(task.status.state.as_str()).to_owned())
}

/// The status of a service that has neither run steadily nor clearly failed in all the time.
fn late_status(stage: &Stage, name: &str) -> Status {
    let ended = stage.tasks(name).filter(|it| it.status.state > TaskState::Running);
    let fails_check = |task| {
        let last = stage.state_of(task).and_then(|it| it.health?.log.pop());
        last.is_some_and(|(_, _, status, _)| status != 0)
    };
    match ended.max_by_key(|it| it.status.timestamp) {
        Some(task) => failure(stage, task),
        None if stage.tasks(name).any(fails_check) => {
            Status::Fails(Cause::Unhealthy, "starting".into())
        }
        None => Status::Slow,
    }
}

pub(crate) fn traces(stage: &Stage, name: &str, runs: bool) -> Option<Traces> {
    let started = stage.tasks(name).filter(|it| it.status.container.is_some());
    let task = started
        .max_by_key(|it| ((it.status.state > TaskState::Running) != runs, it.status.timestamp))?;
    let engine = stage.desk.lab().at(stage.machine_of(task)?.machine)?.engine();
    let container = task.status.container.as_ref()?.id;
    let (lines, state) = (engine.log_of(container), stage.state_of(task)?);
    let mut log: Vec<String> = lines.iter().map(|line| line.text.trim().to_owned()).collect();
    let mut notes: Vec<Note> = lines.iter().filter_map(|it| it.note.as_deref().cloned()).collect();
    let checked = state.health.as_ref().and_then(|it| it.log.last());
    if let Some((.., output)) = checked.filter(|(_, _, status, _)| *status != 0) {
        notes.extend(engine.probe_note_of(container).cloned());
        log.extend(output.lines().last().map(str::to_owned));
    }
    log.retain(|line| !line.is_empty());
    // The image's origin tells of a stand-in already.
    let program = api::note!("note.stand-in.program").into();
    notes.retain(|note| note.lacks().is_some_and(|it| *it != program));
    notes.dedup();
    let written = engine.anonymous_mounts(container).filter(|(_, bytes)| *bytes > 0);
    Some(Traces {
        log,
        notes,
        api_refusal: engine.api_refusal_of(container).map(|it| it.message),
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

    /// The end of its log, for the report to quote.
    pub(crate) fn last_words(&self) -> String {
        let log = &self.traces.log;
        let from = match self.status {
            Status::Fails(Cause::Unhealthy, _) => log.len().saturating_sub(1),
            Status::Fails(..) | Status::Runs | Status::Idle | Status::Slow => {
                let error = log.iter().rposition(|line| line.to_lowercase().starts_with("error"));
                error.unwrap_or(log.len().saturating_sub(2))
            }
        };
        log[from..log.len().min(from + 2)].join(" ").chars().take(300).collect()
    }
}

impl Baseline {
    /// The services that the faults are tried on.
    pub(crate) fn running(&self) -> impl Iterator<Item = &Service> + Clone {
        self.services.iter().filter(|it| it.status == Status::Runs)
    }

    /// The services that mount one of this service's local sources, itself among them.
    pub(crate) fn sharers(&self, service: &Service) -> impl Iterator<Item = &Service> {
        let is_own = |data: &Data| {
            data.reach == data::Reach::Machine
                && service.data.iter().any(|it| it.source == data.source)
        };
        self.services.iter().filter(move |it| it.data.iter().any(is_own))
    }

    /// Removes the services that do not run from the lab, because their restarts would hide the end
    /// of a trial.
    pub(crate) fn remove_others(&mut self) -> Result<(), String> {
        let others = self.services.iter().filter(|it| it.status != Status::Runs);
        let others: Vec<&str> = others.map(|it| it.whole.as_str()).collect();
        if !others.is_empty() {
            self.stage.run(&format!("docker service rm {}", others.join(" ")))?;
            self.stage.desk.advance(15 * SECOND);
        }
        Ok(())
    }
}
