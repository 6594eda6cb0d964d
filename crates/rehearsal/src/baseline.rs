//! The baseline: a deployed stack before any fault. It tells which services run, and what data each
//! keeps on its node.

use crate::endpoints::{self, Endpoint, ProbeResult};
use crate::file::{Reason, Stack, is_file_like, is_system};
use crate::stage::{SECOND, Stage};
use api::{MountKind, Note, RestartCondition, ServiceMode, Task, TaskState};
use compose::Dict;
use compose::value::text;
use locale::say;

/// How long a task must run to count as started. The lab's failing apps give up sooner.
const STEADY_US: u64 = 35 * SECOND;

/// How long a stack may take to start.
const START_US: u64 = 240 * SECOND;

/// How long a failing service may retry while its database starts.
const FAILING_US: u64 = 90 * SECOND;

/// Words in the paths of folders that several machines share.
const SHARED: [&str; 8] = ["nfs", "gluster", "ceph", "cifs", "smb", "efs", "shared", "/nas"];

/// The status of a service after its deployment.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum ServiceStatus {
    Runs,
    /// It has no task to run: it is a job that has ended, or has no replicas.
    Idle,
    /// No node accepts one of its tasks. The text is Docker's reason.
    Unplaced(String),
    /// Its tasks end or never become healthy. The text is Docker's error, or the task's state.
    Fails(String),
}

/// Data that a task keeps on its node.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum LocalData {
    Volume(String),
    Folder(String),
    /// A folder of the container whose files lie in an anonymous volume.
    Unnamed(String),
}

/// One service of the file in the lab.
pub(crate) struct Service {
    /// Its name in the file.
    pub(crate) name: String,
    /// Its name in the swarm.
    pub(crate) whole: String,
    pub(crate) status: ServiceStatus,
    /// A node could not pull its image.
    pub(crate) is_unpulled: bool,
    /// The log of its newest container.
    pub(crate) log: Vec<String>,
    /// What the lab lacks for that container.
    pub(crate) notes: Vec<Note>,
    /// The daemon's words, if it refuses the version of the API that the program speaks.
    pub(crate) api_refusal: Option<String>,
    pub(crate) endpoint: Option<(Endpoint, ProbeResult)>,
    pub(crate) local_data: Vec<LocalData>,
    /// Sentences about mounts that may or may not lose data.
    pub(crate) doubts: Vec<String>,
}

/// A lab some time after the deployment.
pub(crate) struct Baseline {
    pub(crate) stage: Stage,
    pub(crate) services: Vec<Service>,
}

/// Advances the lab until each service either runs steadily or has clearly failed.
pub(crate) fn watch(stack: &Stack, mut stage: Stage) -> Baseline {
    let since = stage.desk.now();
    loop {
        stage.desk.advance(5 * SECOND);
        let waited = stage.desk.now().since_us(since);
        let is_settled = |(name, _): (&String, _)| match status_of(&stage, &stack.whole(name)) {
            Some(ServiceStatus::Fails(_)) => waited >= FAILING_US,
            other => other.is_some() && waited >= STEADY_US,
        };
        if waited >= START_US || stack.services().all(is_settled) {
            break;
        }
    }
    let mut endpoints = endpoints::find(stack, &stage);
    let service = |(name, _): (&String, _)| {
        let whole = stack.whole(name);
        let endpoint = endpoints.iter().position(|it| it.0 == *name).map(|at| endpoints.remove(at));
        let (local_data, doubts) = local_data_of(stack, &stage, &whole);
        let (log, notes) = log(&stage, &whole);
        let is_unpulled = stage
            .tasks(&whole)
            .any(|task| task.status.kind.as_ref().is_some_and(|it| it.is_missing_image()));
        Service {
            name: name.clone(),
            is_unpulled,
            status: status_of(&stage, &whole)
                .unwrap_or_else(|| ServiceStatus::Fails(last_state(&stage, &whole))),
            log,
            notes,
            api_refusal: api_refusal(&stage, &whole),
            endpoint: endpoint.map(|(_, endpoint, probe)| (endpoint, probe)),
            whole,
            local_data,
            doubts,
        }
    };
    let services = stack.services().map(service).collect();
    Baseline { stage, services }
}

/// The status of a service, or `None` while it is too early to tell.
fn status_of(stage: &Stage, name: &str) -> Option<ServiceStatus> {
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
    let is_job = !is_lasting
        || spec.task.restart.as_ref().is_some_and(|it| {
            it.condition != RestartCondition::Any
                || it.delay_ns.is_some_and(|ns| ns >= 60_000_000_000)
        });
    let is_starting = stage
        .tasks(name)
        .any(|it| it.desired_state == TaskState::Running && it.status.state <= TaskState::Running);
    match last {
        _ if let Some(why) = stage.unplaced(name) => Some(ServiceStatus::Unplaced(why.to_owned())),
        _ if spec.mode == ServiceMode::Global && stage.tasks(name).next().is_none() => {
            Some(ServiceStatus::Unplaced("no suitable node".to_owned()))
        }
        _ if spec.mode == (ServiceMode::Replicated { replicas: 0 }) => Some(ServiceStatus::Idle),
        _ if steady > 0 && steady as u64 >= view.desired => {
            Some(if is_lasting { ServiceStatus::Runs } else { ServiceStatus::Idle })
        }
        Some(task) if task.status.state == TaskState::Complete && is_job && !is_starting => {
            Some(ServiceStatus::Idle)
        }
        // A task that runs after failures may be the one that stays.
        Some(_)
            if stage
                .running(name)
                .any(|(task, _)| now.since_us(task.status.timestamp) < STEADY_US) =>
        {
            None
        }
        Some(task) => Some(ServiceStatus::Fails(end_of(task))),
        None => None,
    }
}

fn end_of(task: &Task) -> String {
    if task.status.err.is_empty() {
        task.status.state.as_str().to_owned()
    } else {
        task.status.err.clone()
    }
}

/// The error or state of the last task of a service that never ran steadily.
fn last_state(stage: &Stage, name: &str) -> String {
    let last = stage
        .tasks(name)
        .max_by_key(|it| (it.status.state > TaskState::Running, it.status.timestamp));
    last.map(end_of).unwrap_or_default()
}

/// The lines that a service's container has written, with those of its last health check, and the
/// lab's notes among them. For a failing service, they come from a container that has ended.
pub(crate) fn log(stage: &Stage, name: &str) -> (Vec<String>, Vec<Note>) {
    let runs = status_of(stage, name) == Some(ServiceStatus::Runs);
    let started = stage.tasks(name).filter(|it| it.status.container.is_some());
    let task = started
        .max_by_key(|it| ((it.status.state > TaskState::Running) != runs, it.status.timestamp));
    let found = task.and_then(|task| {
        let machine = stage.desk.view().machine_of(task.node_id?)?.machine;
        Some((stage.desk.lab().at(machine)?.engine(), task.status.container.as_ref()?.id))
    });
    let Some((engine, container)) = found else { return Default::default() };
    let log = engine.log_of(container);
    let mut lines: Vec<String> = log.iter().map(|line| line.text.trim().to_owned()).collect();
    let mut notes: Vec<Note> = log.iter().filter_map(|it| it.note.as_deref().cloned()).collect();
    let health = engine.summary(container).and_then(|it| it.state.health);
    let failed = health.and_then(|mut it| it.log.pop()).filter(|(_, _, status, _)| *status != 0);
    notes.extend(failed.as_ref().and(engine.probe_note_of(container)).cloned());
    lines.extend(failed.and_then(|(.., output)| output.lines().last().map(str::to_owned)));
    lines.retain(|line| !line.is_empty());
    notes.retain(|note| note.lacks().is_some());
    notes.dedup();
    (lines, notes)
}

fn api_refusal(stage: &Stage, name: &str) -> Option<String> {
    stage.tasks(name).find_map(|task| {
        let machine = stage.desk.view().machine_of(task.node_id?)?.machine;
        let container = task.status.container.as_ref()?.id;
        Some(stage.desk.lab().at(machine)?.engine().api_refusal_of(container)?.message)
    })
}

/// What a service keeps on its node, and the doubts about its other mounts.
fn local_data_of(stack: &Stack, stage: &Stage, name: &str) -> (Vec<LocalData>, Vec<String>) {
    let (mut local_data, mut doubts) = (Vec::new(), Vec::new());
    let Some((task, machine)) = stage.running(name).next() else { return (local_data, doubts) };
    let far: Vec<String> = stack.shared_volumes().into_iter().map(|it| stack.whole(it)).collect();
    for mount in
        task.spec.container.mounts.iter().filter(|it| !it.read_only && !it.source.is_empty())
    {
        let option = |key: &str| mount.volume_driver_options.get(key).map_or("", String::as_str);
        let folder = if mount.kind == MountKind::Bind { &mount.source } else { option("device") };
        if far.contains(&mount.source)
            || option("type") == "tmpfs"
            || is_system(folder)
            || is_file_like(folder)
        {
            continue;
        } else if SHARED.iter().any(|word| folder.to_lowercase().contains(word)) {
            doubts.push(say!("rehearse.seems-shared", folder));
        } else if folder.is_empty() {
            local_data.push(LocalData::Volume(mount.source.clone()));
        } else {
            local_data.push(LocalData::Folder(folder.to_owned()));
        }
    }
    let lab = stage.desk.lab();
    let engine = lab.machine(machine).and_then(|it| lab.at(it)).map(|node| node.engine());
    let container = engine.zip(task.status.container.as_ref());
    for (folder, bytes) in container.into_iter().flat_map(|(on, it)| on.anonymous_mounts(it.id)) {
        match bytes {
            // The real program may write where the lab's does not.
            0 => doubts.push(say!("rehearse.empty-volume", folder)),
            _ => local_data.push(LocalData::Unnamed(folder.to_owned())),
        }
    }
    (local_data, doubts)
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
        let is_bad = |(_, probe): &(Endpoint, ProbeResult)| *probe > ProbeResult::NoHttp;
        self.status == ServiceStatus::Runs && self.endpoint.as_ref().is_some_and(is_bad)
    }

    /// The end of its log.
    pub(crate) fn last_words(&self) -> String {
        let own: Vec<&str> = self.log.iter().map(String::as_str).collect();
        let errors = own.iter().rposition(|line| line.to_lowercase().starts_with("error"));
        let from = errors.unwrap_or(own.len().saturating_sub(2));
        own[from..]
            .iter()
            .take(2)
            .copied()
            .collect::<Vec<_>>()
            .join(" ")
            .chars()
            .take(300)
            .collect()
    }

    /// Whether the lab may be to blame for the service's failure: it made something up, it lacks a
    /// program, or it lacks a server of another stack.
    fn is_excused(&self, stack: &Stack, service: &Dict) -> bool {
        let ServiceStatus::Fails(state) = &self.status else {
            return self.is_excused_while_running(stack, service);
        };
        let said = format!("{state} {}", self.log.join(" "));
        let lacks_program =
            ["not found", "no such file"].iter().any(|it| said.to_lowercase().contains(it));
        !self.is_unpulled
            && (!self.notes.is_empty()
                || stack.is_guessed(&self.name, service)
                || lacks_program && text(service, "image").contains('/')
                || self.waits_for_others(stack, service, &said))
    }

    fn is_excused_while_running(&self, stack: &Stack, service: &Dict) -> bool {
        let program = api::note!("note.stand-in.program").into();
        let is_one_page = self.notes.iter().any(|note| note.lacks() == Some(&program));
        // A router that the proxy refuses is the fault of its labels, whatever runs behind it.
        let is_reached = self.endpoint.as_ref().is_some_and(|(_, probe)| {
            matches!(probe, ProbeResult::Error(_) | ProbeResult::Refused)
        });
        is_reached
            && (is_one_page
                || stack.is_guessed(&self.name, service)
                || self.waits_for_others(stack, service, &self.log.join(" ")))
    }

    /// Whether the service needs a database that is a stand-in, or that may be outside of the file.
    fn waits_for_others(&self, stack: &Stack, service: &Dict, said: &str) -> bool {
        let environment = compose::value::labels(service, "environment");
        let is_address = |(key, value): &(&String, &String)| {
            key.to_uppercase().contains("HOST") || value.contains("://")
        };
        let is_about_data = |(key, _): &(&String, &String)| {
            ["DB", "DATABASE", "POSTGRES", "MYSQL", "REDIS"]
                .iter()
                .any(|it| key.to_uppercase().contains(it))
        };
        let host = |(_, value): (&String, &'_ String)| {
            let place = value
                .rsplit(['@'])
                .next()
                .unwrap_or_default()
                .rsplit("://")
                .next()
                .unwrap_or_default();
            place.split([':', '/']).next().unwrap_or_default().to_owned()
        };
        let is_refusal = ["password", "Access denied", "does not exist", "P1000"]
            .iter()
            .any(|it| said.contains(it));
        let is_other = |host: String| match stack
            .services()
            .find(|(name, _)| **name == host || stack.whole(name) == host)
        {
            Some((name, _)) => stack.stand_ins.contains_key(name),
            None => {
                !matches!(&*host, "" | "localhost" | "127.0.0.1")
                    && (host.contains('.') || stack.looks_outside(service))
            }
        };
        !is_refusal
            && environment.iter().filter(is_address).filter(is_about_data).map(host).any(is_other)
    }
}

impl Baseline {
    /// The services that fail for a reason that may be the lab's, and so get a stand-in.
    pub(crate) fn doubtful(&self, stack: &Stack) -> Vec<(String, Reason)> {
        let doubt = |(own, (_, service)): (&Service, (_, &Dict))| {
            let state = match &own.status {
                ServiceStatus::Fails(state) => state.as_str(),
                ServiceStatus::Runs if own.answers_badly() => "",
                ServiceStatus::Runs | ServiceStatus::Idle | ServiceStatus::Unplaced(_) => {
                    return None;
                }
            };
            let said =
                Some(own.last_words()).filter(|it| !it.is_empty()).unwrap_or(state.to_owned());
            let is_new = !stack.stand_ins.contains_key(&own.name);
            (is_new && own.api_refusal.is_none() && own.is_excused(stack, service))
                .then(|| (own.name.clone(), Reason::Doubt(said)))
        };
        self.services.iter().zip(stack.services()).filter_map(doubt).collect()
    }

    /// Removes the services that do not run, because their restarts would hide the end of a trial.
    pub(crate) fn with_running_services_only(mut self) -> Self {
        let (running, others): (Vec<_>, Vec<_>) =
            self.services.into_iter().partition(|it| it.status == ServiceStatus::Runs);
        let others: Vec<String> = others.into_iter().map(|it| it.whole).collect();
        if !others.is_empty() {
            let removed = self.stage.run(&format!("docker service rm {}", others.join(" ")));
            assert!(removed.is_ok(), "the services of a stack can be removed: {removed:?}");
            self.stage.desk.advance(15 * SECOND);
        }
        Self { services: running, ..self }
    }
}
