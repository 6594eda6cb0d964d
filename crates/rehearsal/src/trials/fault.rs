//! The faults of a rehearsal, and the commands that cause them.

use crate::read::setup::Setup;
use crate::trials::baseline::{Baseline, Service};
use crate::trials::testbed::Testbed;
use api::{ContainerId, SECOND_US, TaskState};
use lab::registry::STAND_IN;
use locale::say;
use terminal::WorkbenchInput;

/// The most crashes in a row that are tried.
const MAX_CRASHES: u64 = 21;

/// The most time that the delays of all those restarts may take.
const MAX_DELAYS_US: u64 = 900 * SECOND_US;

/// How long a fault waits for a task or an update before it goes on, beyond any delay.
const WAIT_US: u64 = 150 * SECOND_US;

/// The fault of a trial.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Fault {
    /// The number is the service's place in the baseline.
    Service(usize, ServiceFault),
    Machine(String, Outage),
}

/// What happens to one service.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum ServiceFault {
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
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Scope {
    All,
    /// Those that can show a [basic](crate::Code::is_basic) code.
    Basic,
    /// Those of the machines, and those of the services at these places.
    Around(Vec<usize>),
}

impl Scope {
    fn includes(&self, service: &Service) -> bool {
        match self {
            Self::All | Self::Basic => true,
            Self::Around(places) => places.contains(&service.at),
        }
    }
}

/// The faults to try. A machine that runs no task of the stacks is spared.
pub(crate) fn all(setup: &Setup, baseline: &Baseline, scope: &Scope) -> Vec<Fault> {
    let services: Vec<_> = baseline.running().filter(|service| scope.includes(service)).collect();
    let homes: Vec<_> = baseline.running().flat_map(Service::machines).collect();
    let mut machines = setup.machines.clone();
    machines.retain(|machine| homes.contains(&machine.as_str()));

    let mut all = Vec::new();
    all.extend(services.iter().map(|service| Fault::Service(service.at, ServiceFault::Kill)));
    all.extend(on_each(&machines, Outage::Drain));
    for machine in &machines {
        let outage = if holds_quorum(setup, machine) { Outage::Reboot } else { Outage::PowerOff };
        all.push(Fault::Machine(machine.clone(), outage));
    }
    all.extend(services.iter().map(|service| Fault::Service(service.at, ServiceFault::Update)));
    if *scope == Scope::Basic {
        return all;
    }
    for service in services {
        let faults = further_faults(setup, baseline, service).into_iter();
        all.extend(faults.map(|fault| Fault::Service(service.at, fault)));
    }
    all.extend(on_each(&machines, Outage::DaemonRestart));
    machines.retain(|machine| !holds_quorum(setup, machine));
    all.extend(on_each(&machines, Outage::Reboot));
    if let Scope::Around(_) = scope {
        // A fix that fails mostly does so in a fault of its service, and those cost least.
        all.sort_by_key(|fault| match fault {
            Fault::Service(at, _) => *at,
            Fault::Machine(..) => usize::MAX,
        });
    }
    all
}

fn on_each(machines: &[String], outage: Outage) -> impl Iterator<Item = Fault> {
    machines.iter().map(move |machine| Fault::Machine(machine.clone(), outage))
}

/// Whether the quorum needs this machine. No task could move while it is off.
pub(crate) fn holds_quorum(setup: &Setup, machine: &str) -> bool {
    let managers = setup.managers();
    managers.len() < 3 && managers.iter().any(|manager| manager == machine)
}

/// The faults of a service beyond a kill and an update.
fn further_faults(setup: &Setup, baseline: &Baseline, service: &Service) -> Vec<ServiceFault> {
    let mut all = vec![ServiceFault::Stop];
    all.extend(crashes(service).map(ServiceFault::Crashes));
    let rollback_order = service.spec.rollback.as_ref().map(|config| config.order);
    if rollback_order == Some(api::UpdateOrder::StartFirst) && !service.data.is_empty() {
        all.push(ServiceFault::Rollback);
    }
    let own = &setup.services[service.at];
    let plays_check =
        own.is_modelled() && crate::judge::excuse::knows_check(setup, baseline, service);
    let sick = match (service.has_check(), service.working_endpoint()) {
        (true, Some(_)) if plays_check || own.check.never_fails => Some(Flaw::Hangs),
        (true, _) => Some(Flaw::Unhealthy),
        // The lab does not know whether other images bring a check of their own.
        (false, endpoint) => endpoint.filter(|_| plays_check).map(|_| Flaw::Hangs),
    };
    all.extend([Flaw::Missing, Flaw::Crashes].into_iter().chain(sick).map(ServiceFault::Release));
    all
}

/// A service's `max_attempts`, if that sets a limit.
pub(crate) fn attempts(service: &Service) -> Option<u64> {
    service.spec.task.restart.as_ref()?.max_attempts.filter(|most| *most > 0)
}

fn delay_us(service: &Service) -> u64 {
    service
        .spec
        .task
        .restart
        .as_ref()
        .and_then(|policy| policy.delay_ns)
        .map_or(0, |ns| ns.unsigned_abs() / 1000)
}

/// How many crashes use up a service's attempts; `None` if that would take too long.
pub(crate) fn crashes(service: &Service) -> Option<u64> {
    let times = attempts(service).map_or(3, |most| most.saturating_add(1));
    (times <= MAX_CRASHES && times * delay_us(service) <= MAX_DELAYS_US).then_some(times)
}

/// The machine and the container of a service's first replica, if it has one now.
fn first_replica(testbed: &Testbed, service: &Service) -> Option<(String, ContainerId)> {
    let (slot, home) = service.places.first()?;
    let mut all = testbed.alive(&service.full_name);
    // The tasks of a global service have no slot, and each belongs to its machine.
    let (_, machine, container) =
        all.find(|(task, machine, _)| task.slot == *slot && (*slot > 0 || machine.name == *home))?;
    Some((machine.name.clone(), container))
}

/// Kills a service's first replica, and waits for the container that replaces it.
fn crash(testbed: &mut Testbed, service: &Service) -> Option<()> {
    let (machine, container) = first_replica(testbed, service)?;
    testbed.run_on(&machine, &format!("docker kill {}", container.short())).ok()?;
    let since = testbed.workbench.now();
    loop {
        testbed.workbench.advance(2 * SECOND_US);
        let wanted = testbed
            .tasks(&service.full_name)
            .filter(|task| task.desired_state <= TaskState::Running);
        if first_replica(testbed, service).is_some() {
            return Some(());
        } else if wanted.count() < service.places.len()
            || testbed.workbench.now().since_us(since) > WAIT_US + delay_us(service)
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
    pub(crate) const fn on_service(&self, service: &Service) -> Option<ServiceFault> {
        match *self {
            Self::Service(at, fault) if at == service.at => Some(fault),
            Self::Service(..) | Self::Machine(..) => None,
        }
    }

    /// Whether it strikes this service, or a machine on which it runs.
    pub(crate) fn hits(&self, service: &Service) -> bool {
        self.on_service(service).is_some()
            || service.machines().any(|home| Some(home) == self.machine())
    }

    pub(crate) fn title(&self, setup: &Setup) -> String {
        match self {
            Self::Machine(machine, outage) => match outage {
                Outage::Drain => say!("rehearse.trial.drain", machine),
                Outage::PowerOff => say!("rehearse.trial.power-off", machine),
                Outage::Reboot => say!("rehearse.trial.reboot", machine),
                Outage::DaemonRestart => say!("rehearse.trial.daemon", machine),
            },
            Self::Service(at, fault) => {
                let service = &setup.services[*at].name;
                match fault {
                    ServiceFault::Kill => say!("rehearse.trial.kill", service),
                    ServiceFault::Update => say!("rehearse.trial.update", service),
                    ServiceFault::Rollback => say!("rehearse.trial.rollback", service),
                    ServiceFault::Stop => say!("rehearse.trial.stop", service),
                    ServiceFault::Crashes(times) => say!("rehearse.trial.crashes", service, times),
                    ServiceFault::Release(Flaw::Missing) => say!("rehearse.trial.missing", service),
                    ServiceFault::Release(Flaw::Crashes) => {
                        say!("rehearse.trial.crashing", service)
                    }
                    ServiceFault::Release(Flaw::Hangs | Flaw::Unhealthy) => {
                        say!("rehearse.trial.unhealthy", service)
                    }
                }
            }
        }
    }

    /// Causes the fault and types the command `then`, without waiting for either to end.
    pub(crate) fn strike(&self, baseline: &Baseline, testbed: &mut Testbed, then: &str) {
        let typed = match self {
            Self::Service(at, fault) => fault.begin(&baseline.services[*at], testbed),
            Self::Machine(machine, outage) => outage.begin(machine, testbed),
        };
        let (typist, command) = typed.unwrap_or_else(|| (self.spared(testbed), String::new()));
        let parts: Vec<&str> =
            [&command, then].into_iter().filter(|part| !part.is_empty()).collect();
        if !parts.is_empty()
            && testbed.workbench.view().machine(&typist).is_some_and(|view| view.powered)
        {
            testbed.enter(&typist, &parts.join("; "));
        }
    }

    /// A machine that the fault spares, if there is one.
    pub(crate) fn spared(&self, testbed: &Testbed) -> String {
        let other =
            testbed.machines.iter().find(|machine| Some(machine.as_str()) != self.machine());
        other.unwrap_or(&testbed.machines[0]).clone()
    }
}

impl ServiceFault {
    /// Does what needs no terminal, and returns the machine and the line that are left to type.
    fn begin(self, service: &Service, testbed: &mut Testbed) -> Option<(String, String)> {
        let full_name = &service.full_name;
        let on_replica = |testbed: &Testbed, verb: &str| {
            let (machine, container) = first_replica(testbed, service)?;
            Some((machine, format!("docker {verb} {}", container.short())))
        };
        let options = match self {
            Self::Kill => {
                let fault = lab::Fault::KillContainer { service: full_name.clone(), slot: 0 };
                testbed.act(WorkbenchInput::Fault(fault));
                return None;
            }
            Self::Stop => return on_replica(testbed, "stop"),
            Self::Crashes(times) => {
                (1..times).try_for_each(|_| crash(testbed, service))?;
                return on_replica(testbed, "kill");
            }
            Self::Rollback => {
                testbed.run(&format!("docker service update -d --force {full_name}")).ok()?;
                let since = testbed.workbench.now();
                while !testbed.workbench.lab().swarm_quiet()
                    && testbed.workbench.now().since_us(since) < WAIT_US
                {
                    testbed.workbench.advance(SECOND_US);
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
        Some((
            testbed.machines[0].clone(),
            format!("docker service update -d {options} {full_name}"),
        ))
    }
}

impl Outage {
    /// Like [`ServiceFault::begin`].
    fn begin(self, machine: &str, testbed: &mut Testbed) -> Option<(String, String)> {
        match self {
            Self::Drain => {
                let line = format!("docker node update --availability drain {machine}");
                return Some((testbed.machines[0].clone(), line));
            }
            Self::PowerOff => {
                testbed.act(WorkbenchInput::Fault(lab::Fault::PowerOff(machine.into())))
            }
            Self::Reboot => testbed.enter(machine, "reboot"),
            Self::DaemonRestart => testbed.enter(machine, "systemctl restart docker"),
        }
        None
    }
}
