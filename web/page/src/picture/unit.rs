//! What runs on a machine, or is meant to: a task, or a container that no task stands for.

use super::Address;
use super::versions::{Version, name_and_tag};
use api::{ContainerId, ContainerStatusWord, TaskId, TaskState};
use lab::request_trace::Party;
use lab::{ContainerView, MachineView};
use wire::Survey;

/// Images whose place in a stack is known by their name.
const PROXIES: [&str; 3] = ["traefik", "haproxy", "caddy"];
const STORES: [&str; 8] =
    ["postgres", "pgvector", "mysql", "mariadb", "redis", "mongo", "rabbitmq", "minio"];

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Unit {
    /// `loja_web.2`. A task of a global service has no number.
    pub(crate) name: String,
    /// The name of its service, or its own.
    pub(crate) family: String,
    /// The family without its stack, unless another family would then have the same label.
    pub(crate) label: String,
    pub(crate) slot: u64,
    /// Its service's; 0 without one.
    pub(crate) hue: u8,
    pub(crate) look: Look,
    /// Its state in the words of `docker service ps`, or else of `docker inspect`.
    pub(crate) state: &'static str,
    /// The managers' belief, where it differs from the look.
    pub(crate) belief: Option<Belief>,
    pub(crate) tier: Tier,
    pub(crate) image: String,
    /// It is absent while its service has had only one image, unless the lesson asks for it.
    pub(crate) version: Option<Version>,
    pub(crate) container: Option<ContainerId>,
    /// What has ended is on no network.
    pub(crate) networks: Vec<String>,
    pub(crate) volumes: Vec<String>,
    /// What it routes, if it is a proxy.
    pub(crate) rules: Vec<String>,
    /// It starts, stops, or has just done so in another's place.
    pub(crate) is_changing: bool,
    /// The step or the traffic is about it.
    pub(crate) is_subject: bool,
    pub(crate) task: Option<TaskFacts>,
}

/// What the managers' store has of a task.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct TaskFacts {
    pub(crate) id: TaskId,
    pub(crate) state: TaskState,
    pub(crate) desired: TaskState,
    /// Why it waits or has failed.
    pub(crate) error: String,
    /// The task of its slot that ended last before it on its node, if that one has failed.
    pub(crate) after_failure: Option<TaskId>,
    /// Its slot has failed more than once since it last ran steadily, and is tried again.
    pub(crate) is_in_crash_loop: bool,
    /// The task on the map whose place it is taking.
    pub(crate) follows: Option<TaskId>,
    pub(crate) addresses: Vec<Address>,
}

/// How a unit is drawn. Its machine decides that, and the managers only where it has no container.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Look {
    Pending,
    Preparing,
    Starting,
    /// Its container runs, and has not passed its health check yet.
    Checking,
    Running,
    Healthy,
    Unhealthy,
    Paused,
    Stopping,
    /// It is to start in the place of one that has failed.
    Restarting,
    Failed,
    #[default]
    Done,
    /// Its container has vanished, and nobody has recorded its end.
    Gone,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Belief {
    /// The managers count on a container that is gone.
    Runs,
    /// They have given up a container that runs on.
    GivenUp,
}

/// The parts of a stack, from left to right.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Tier {
    Proxy,
    #[default]
    App,
    Store,
}

impl Look {
    /// The look of a container whose processes exist.
    pub(super) fn of_living(container: &ContainerView) -> Self {
        match (container.status, container.health.as_str()) {
            (ContainerStatusWord::Paused, _) => Self::Paused,
            (_, "starting") => Self::Checking,
            (_, "unhealthy") => Self::Unhealthy,
            (_, "healthy") => Self::Healthy,
            _ => Self::Running,
        }
    }

    pub(crate) const fn serves(self) -> bool {
        matches!(self, Self::Running | Self::Healthy)
    }

    /// Whether `docker ps` says "Up".
    pub(crate) const fn is_up(self) -> bool {
        self.serves()
            || matches!(self, Self::Checking | Self::Unhealthy | Self::Paused | Self::Stopping)
    }
}

/// Whether a container's processes exist.
pub(super) fn lives(machine: &MachineView, container: &ContainerView) -> bool {
    use ContainerStatusWord::{Paused, Running};
    machine.powered && matches!(container.status, Running | Paused)
}

impl Unit {
    /// An ended container of this name.
    pub(super) fn named(name: &str, container: Option<ContainerId>) -> Self {
        let [name, family, label] = [name; 3].map(str::to_owned);
        Self { name, family, label, container, state: "exited", ..Self::default() }
    }

    /// Like [`Self::named`], for a task that no store has. Its name begins as `web.2` or `web`.
    pub(super) fn named_as_task(name: &str, container: Option<ContainerId>) -> Self {
        let mut parts = name.split('.');
        let mut unit = Self::named(parts.next().unwrap_or(name), container);
        if let Some(slot) = parts.next().and_then(|slot| slot.parse().ok()) {
            (unit.name, unit.slot) = (format!("{}.{slot}", unit.family), slot);
        }
        unit
    }

    pub(super) fn of_container(machine: &MachineView, container: &ContainerView) -> Self {
        let look = match container.status {
            _ if lives(machine, container) => Look::of_living(container),
            ContainerStatusWord::Created => Look::Pending,
            ContainerStatusWord::Restarting if machine.powered => Look::Restarting,
            ContainerStatusWord::Running
            | ContainerStatusWord::Paused
            | ContainerStatusWord::Restarting => Look::Gone,
            ContainerStatusWord::Removing
            | ContainerStatusWord::Exited
            | ContainerStatusWord::Dead => Look::Done,
        };
        let named = if container.task.is_some() { Self::named_as_task } else { Self::named };
        Self {
            look,
            state: container.status.as_str(),
            image: container.image.clone(),
            networks: if look.is_up() { container.networks.clone() } else { Vec::new() },
            ..named(container.name.trim_start_matches('/'), Some(container.id))
        }
    }

    /// Adds its rules, and finds its tier.
    pub(super) fn take_survey(&mut self, survey: &Survey) {
        for route in survey.rules.iter().filter(|own| Some(own.proxy) == self.container) {
            let targets =
                if route.targets.is_empty() { "?".into() } else { route.targets.join(" ") };
            self.rules.push(format!("{} → {targets}", route.rule));
        }
        let (image, _) = name_and_tag(&self.image);
        if PROXIES.contains(&image) {
            self.tier = Tier::Proxy;
        } else if STORES.contains(&image) {
            self.tier = Tier::Store;
        }
    }

    pub(crate) fn task_id(&self) -> Option<TaskId> {
        self.task.as_ref().map(|task| task.id)
    }

    /// Whether a request's party on its machine is this unit.
    pub(crate) fn is(&self, party: &Party) -> bool {
        match (&self.task, party.container) {
            (Some(task), _) => Some(task.id) == party.task,
            (None, Some(_)) => self.container == party.container,
            (None, None) => self.name == party.name,
        }
    }

    /// Whether it is a task that has yet to run.
    pub(crate) fn is_coming(&self) -> bool {
        self.task.as_ref().is_some_and(|task| task.state < TaskState::Running)
    }

    pub(crate) const fn is_faulty(&self) -> bool {
        use Look::{Failed, Gone, Paused, Restarting, Unhealthy};
        self.belief.is_some()
            || matches!(self.look, Unhealthy | Paused | Restarting | Failed | Gone)
    }
}
