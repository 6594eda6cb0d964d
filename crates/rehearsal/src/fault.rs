//! The faults of a rehearsal, and the commands that cause them.

use crate::baseline::{Baseline, Service};
use crate::setup::{Declared, Setup};
use crate::stage::{SECOND, Stage};
use api::{ContainerId, TaskState};
use compose::value::{sub, words};
use lab::registry::STAND_IN;
use locale::say;
use shell::DeskInput;

/// The most crashes in a row that are tried.
const MOST_CRASHES: u64 = 21;

/// The most time that the delays of all those restarts may take.
const MOST_DELAYS_US: u64 = 900 * SECOND;

/// How long a fault waits for a task or an update before it goes on, beyond any delay.
const WAIT_US: u64 = 150 * SECOND;

/// The fault of a trial.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Fault {
    /// The number is the service's place in the baseline.
    Service(usize, Blow),
    Machine(String, Outage),
}

/// What happens to one service.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Blow {
    Kill,
    Update,
    /// `docker stop`, on which most servers exit with 0.
    Stop,
    /// The same replica is killed so many times.
    Crashes(u64),
    /// A good update is taken back, so `rollback_config` replaces tasks that run.
    Rollback,
    Release(Flaw),
}

/// What is wrong with a bad release.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Flaw {
    Missing,
    /// It exits a second after its start.
    Crashes,
    /// It runs and serves nothing. The service's own health check has to notice.
    Hangs,
    /// Its health check fails. This replaces `Hangs` where the lab cannot run the real check.
    Unhealthy,
}

/// What happens to one machine.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Outage {
    Drain,
    PowerOff,
    Reboot,
    DaemonRestart,
}

/// Which faults a run tries.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Scope {
    All,
    /// Those that can show a [basic](crate::Code::is_basic) code.
    Basic,
    /// Those of the machines, and those of the service at this place.
    Around(usize),
}

/// The faults to try. A machine that runs no task of the stacks is spared.
pub(crate) fn all(setup: &Setup, baseline: &Baseline, scope: Scope) -> Vec<Fault> {
    let is_meant = |it: &&Service| !matches!(scope, Scope::Around(at) if at != it.at);
    let services = baseline.running().filter(is_meant);
    let has_task = |machine: &&String| {
        baseline.running().flat_map(|it| &it.places).any(|it| it.1 == **machine)
    };
    let used = setup.machines.iter().filter(has_task);
    let managers = &setup.machines[..setup.plan.shape.0 as usize];
    // Without a manager that the quorum needs, no task could move.
    let is_needed = |machine: &String| managers.len() < 3 && managers.contains(machine);
    let off = |it: &String| if is_needed(it) { Outage::Reboot } else { Outage::PowerOff };

    let mut all: Vec<_> = services.clone().map(|it| Fault::Service(it.at, Blow::Kill)).collect();
    all.extend(used.clone().map(|it| Fault::Machine(it.clone(), Outage::Drain)));
    all.extend(used.clone().map(|it| Fault::Machine(it.clone(), off(it))));
    all.extend(services.clone().map(|it| Fault::Service(it.at, Blow::Update)));
    if scope == Scope::Basic {
        return all;
    }
    for service in services {
        let overlaps = service
            .spec
            .rollback
            .as_ref()
            .is_some_and(|it| it.order == api::UpdateOrder::StartFirst);
        let rollback = (overlaps && !service.data.is_empty()).then_some(Blow::Rollback);
        let own = &setup.services[service.at];
        let plays_check = own.is_modelled() && crate::excuse::knows_check(setup, baseline, service);
        let sick = match (service.has_check(), service.working_endpoint()) {
            (true, Some(_)) if plays_check || check_never_fails(own) => Some(Flaw::Hangs),
            (true, _) => Some(Flaw::Unhealthy),
            // The lab does not know whether other images bring a check of their own.
            (false, endpoint) => endpoint.filter(|_| plays_check).map(|_| Flaw::Hangs),
        };
        let releases = [Flaw::Missing, Flaw::Crashes].into_iter().chain(sick).map(Blow::Release);
        let blows = [Some(Blow::Stop), crashes(service).map(Blow::Crashes), rollback]
            .into_iter()
            .flatten()
            .chain(releases);
        all.extend(blows.map(|blow| Fault::Service(service.at, blow)));
    }
    all.extend(used.clone().map(|it| Fault::Machine(it.clone(), Outage::DaemonRestart)));
    all.extend(
        used.filter(|it| !is_needed(it)).map(|it| Fault::Machine(it.clone(), Outage::Reboot)),
    );
    all
}

/// Whether a health check passes whatever the program does, as one that ends in `|| true`.
fn check_never_fails(service: &Declared) -> bool {
    let test = sub(&service.body, "healthcheck").map(|it| words(it, "test")).unwrap_or_default();
    let line = test.get(1..).unwrap_or_default().join(" ");
    let (before, last) = line.rsplit_once("||").unwrap_or(("", &line));
    matches!(last.trim(), "true" | "/bin/true" | "exit 0") && !before.contains("exit")
}

/// A service's `max_attempts`, if that sets a limit.
pub(crate) fn attempts(service: &Service) -> Option<u64> {
    service.spec.task.restart.as_ref()?.max_attempts.filter(|it| *it > 0)
}

fn delay_us(service: &Service) -> u64 {
    service
        .spec
        .task
        .restart
        .as_ref()
        .and_then(|it| it.delay_ns)
        .map_or(0, |ns| ns.unsigned_abs() / 1000)
}

/// How many crashes use up a service's attempts; `None` if that would take too long.
pub(crate) fn crashes(service: &Service) -> Option<u64> {
    let times = attempts(service).map_or(3, |it| it.saturating_add(1));
    (times <= MOST_CRASHES && times * delay_us(service) <= MOST_DELAYS_US).then_some(times)
}

/// The machine and the container of a service's first replica, if it has one now.
fn first_replica(stage: &Stage, service: &Service) -> Option<(String, ContainerId)> {
    let (slot, home) = service.places.first()?;
    let mut all = stage.alive(&service.whole);
    // The tasks of a global service have no slot, and each belongs to its machine.
    let (_, machine, container) =
        all.find(|it| it.0.slot == *slot && (*slot > 0 || it.1.name == *home))?;
    Some((machine.name.clone(), container))
}

/// Kills a service's first replica, and waits for the container that replaces it.
fn crash(stage: &mut Stage, service: &Service) -> Option<()> {
    let (machine, container) = first_replica(stage, service)?;
    stage.run_on(&machine, &format!("docker kill {}", container.short())).ok()?;
    let since = stage.desk.now();
    loop {
        stage.desk.advance(2 * SECOND);
        let wanted =
            stage.tasks(&service.whole).filter(|it| it.desired_state <= TaskState::Running);
        if first_replica(stage, service).is_some() {
            return Some(());
        } else if wanted.count() < service.places.len()
            || stage.desk.now().since_us(since) > WAIT_US + delay_us(service)
        {
            return None;
        }
    }
}

impl Fault {
    pub(crate) fn machine(&self) -> Option<&str> {
        if let Self::Machine(name, _) = self { Some(name) } else { None }
    }

    /// What it does to this very service.
    pub(crate) const fn blow(&self, service: &Service) -> Option<Blow> {
        match *self {
            Self::Service(at, blow) if at == service.at => Some(blow),
            Self::Service(..) | Self::Machine(..) => None,
        }
    }

    pub(crate) fn title(&self, setup: &Setup) -> String {
        match self {
            Self::Machine(machine, outage) => match outage {
                Outage::Drain => say!("rehearse.trial.drain", machine),
                Outage::PowerOff => say!("rehearse.trial.power-off", machine),
                Outage::Reboot => say!("rehearse.trial.reboot", machine),
                Outage::DaemonRestart => say!("rehearse.trial.daemon", machine),
            },
            Self::Service(at, blow) => {
                let service = &setup.services[*at].name;
                match blow {
                    Blow::Kill => say!("rehearse.trial.kill", service),
                    Blow::Update => say!("rehearse.trial.update", service),
                    Blow::Rollback => say!("rehearse.trial.rollback", service),
                    Blow::Stop => say!("rehearse.trial.stop", service),
                    Blow::Crashes(times) => say!("rehearse.trial.crashes", service, times),
                    Blow::Release(Flaw::Missing) => say!("rehearse.trial.missing", service),
                    Blow::Release(Flaw::Crashes) => say!("rehearse.trial.crashing", service),
                    Blow::Release(Flaw::Hangs | Flaw::Unhealthy) => {
                        say!("rehearse.trial.unhealthy", service)
                    }
                }
            }
        }
    }

    /// Causes the fault and types the command `then`, without waiting for either to end.
    pub(crate) fn strike(&self, baseline: &Baseline, stage: &mut Stage, then: &str) {
        let typed = match self {
            Self::Service(at, blow) => blow.begin(&baseline.services[*at], stage),
            Self::Machine(machine, outage) => outage.begin(machine, stage),
        };
        let (typist, command) = typed.unwrap_or_else(|| (self.spared(stage), String::new()));
        let parts: Vec<&str> = [&command, then].into_iter().filter(|it| !it.is_empty()).collect();
        if !parts.is_empty() && stage.desk.view().machine(&typist).is_some_and(|it| it.powered) {
            stage.enter(&typist, &parts.join("; "));
        }
    }

    /// A machine that the fault spares, if there is one.
    pub(crate) fn spared(&self, stage: &Stage) -> String {
        let other = stage.machines.iter().find(|it| Some(it.as_str()) != self.machine());
        other.unwrap_or(&stage.machines[0]).clone()
    }
}

impl Blow {
    /// Does what needs no terminal, and returns the machine and the line that are left to type.
    fn begin(self, service: &Service, stage: &mut Stage) -> Option<(String, String)> {
        let whole = &service.whole;
        let on_replica = |stage: &Stage, verb: &str| {
            let (machine, container) = first_replica(stage, service)?;
            Some((machine, format!("docker {verb} {}", container.short())))
        };
        let options = match self {
            Self::Kill => {
                let fault = lab::Fault::KillContainer { service: whole.clone(), slot: 0 };
                stage.act(DeskInput::Fault(fault));
                return None;
            }
            Self::Stop => return on_replica(stage, "stop"),
            Self::Crashes(times) => {
                (1..times).try_for_each(|_| crash(stage, service))?;
                return on_replica(stage, "kill");
            }
            Self::Rollback => {
                stage.run(&format!("docker service update -d --force {whole}")).ok()?;
                let since = stage.desk.now();
                while !stage.desk.lab().swarm_quiet() && stage.desk.now().since_us(since) < WAIT_US
                {
                    stage.desk.advance(SECOND);
                }
                "--rollback"
            }
            Self::Update => "--force",
            Self::Release(Flaw::Missing) => &format!("--image {STAND_IN}:missing"),
            // The check of a stand-in would pass in that second.
            Self::Release(Flaw::Crashes) if service.has_check() => {
                "--entrypoint \"sh -c 'sleep 1; exit 1'\" --health-cmd false"
            }
            Self::Release(Flaw::Crashes) => "--entrypoint \"sh -c 'sleep 1; exit 1'\"",
            Self::Release(Flaw::Hangs) => "--entrypoint \"sh -c 'sleep 1d'\"",
            Self::Release(Flaw::Unhealthy) => "--health-cmd false",
        };
        Some((stage.machines[0].clone(), format!("docker service update -d {options} {whole}")))
    }
}

impl Outage {
    /// Like [`Blow::begin`].
    fn begin(self, machine: &str, stage: &mut Stage) -> Option<(String, String)> {
        match self {
            Self::Drain => {
                let line = format!("docker node update --availability drain {machine}");
                return Some((stage.machines[0].clone(), line));
            }
            Self::PowerOff => stage.act(DeskInput::Fault(lab::Fault::PowerOff(machine.into()))),
            Self::Reboot => stage.enter(machine, "reboot"),
            Self::DaemonRestart => stage.enter(machine, "systemctl restart docker"),
        }
        None
    }
}
