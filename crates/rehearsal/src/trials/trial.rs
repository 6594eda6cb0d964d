//! One fault on a copy of the baseline, under steady requests, until the swarm has settled again.

use crate::diagnosis::endpoints::Endpoint;
use crate::trials::baseline::{Baseline, Service};
use crate::trials::budget::Budget;
use crate::trials::fault::{Fault, Outage, ServiceFault};
use crate::trials::proxy::PROXY;
use crate::trials::testbed::{Alive, Replay, Testbed};
use crate::trials::traffic::{End, PATIENCE_US, SLOW_US, TICK_US, Traffic, Watch};
use api::{SECOND_US, TaskId, TaskState, UpdateState};

/// What one running service went through.
pub(crate) struct Seen<'a> {
    pub(crate) service: &'a Service,
    pub(crate) traffic: Option<Traffic<Endpoint>>,
    /// How many of its tasks serve at the end.
    pub(crate) running: usize,
    /// The time in which none of them did.
    pub(crate) away_us: u64,
    /// Those of its data that two of its containers had at once, by their places in its list.
    pub(crate) doubled: Vec<usize>,
}

/// A trial that is over.
pub(crate) struct Trial<'a> {
    pub(crate) baseline: &'a Baseline,
    pub(crate) fault: &'a Fault,
    pub(crate) testbed: Testbed,
    pub(crate) seen: Vec<Seen<'a>>,
    /// The swarm had not come to rest when the time was over.
    pub(crate) is_cut_short: bool,
}

/// The endpoint of a service and the machine at which requests enter, as a load balancer would
/// choose it. There is none if the fault hits the lab's own proxy, which says nothing about the
/// person's.
fn way_in<'a>(
    fault: &Fault,
    testbed: &Testbed,
    service: &'a Service,
) -> Option<(&'a Endpoint, String)> {
    let endpoint = service.working_endpoint()?;
    let mut publishers = testbed.running(&endpoint.publisher).map(|(_, machine)| machine);
    let machine =
        match (&endpoint.only_at, publishers.find(|machine| Some(*machine) != fault.machine())) {
            (_, None) if endpoint.publisher == PROXY => return None,
            (Some(own), spared) => spared.unwrap_or(own).to_owned(),
            (None, _) => fault.spared(testbed),
        };
    Some((endpoint, machine))
}

impl<'a> Seen<'a> {
    fn new(fault: &Fault, testbed: &Testbed, service: &'a Service) -> Self {
        let every_us = match (fault.on_service(service), fault) {
            (Some(ServiceFault::Update), _) => Some(TICK_US),
            (Some(ServiceFault::Kill), _) => Some(SLOW_US / 2),
            // A kill and an update have shown what the others notice of that service.
            (
                None,
                Fault::Service(
                    _,
                    ServiceFault::Stop | ServiceFault::Crashes(_) | ServiceFault::Release(_),
                ),
            ) => None,
            _ => Some(SLOW_US),
        };
        let way = way_in(fault, testbed, service).zip(every_us);
        let traffic =
            way.map(|((endpoint, machine), us)| Traffic::new(endpoint.clone(), machine, us));
        Self { service, traffic, running: 0, away_us: 0, doubled: Vec::new() }
    }

    fn count(&mut self, alive: &[Alive<'_>]) {
        self.running =
            alive.iter().filter(|(task, ..)| task.status.state == TaskState::Running).count();
        for (at, data) in self.service.data.iter().enumerate().filter(|_| alive.len() > 1) {
            let files: Vec<_> = alive
                .iter()
                .filter_map(|(task, machine, _)| data.files(&machine.name, task.slot))
                .collect();
            if (1..files.len()).any(|k| files[..k].contains(&files[k]))
                && !self.doubled.contains(&at)
            {
                self.doubled.push(at);
            }
        }
    }
}

impl<'a> Trial<'a> {
    pub(crate) fn run(baseline: &'a Baseline, fault: &'a Fault) -> Result<Self, String> {
        let mut testbed = baseline.testbed.clone();
        let budget = Budget::start(&testbed);
        let seen = baseline.running().map(|service| Seen::new(fault, &testbed, service)).collect();
        fault.strike(baseline, &mut testbed, "");
        let mut trial = Self { baseline, fault, testbed, seen, is_cut_short: false };
        let mut watch = Watch::default();
        let mut revision = None;
        let mut is_at_rest = false;
        loop {
            let Self { testbed, seen, .. } = &mut trial;
            for traffic in seen.iter_mut().filter_map(|seen| seen.traffic.as_mut()) {
                traffic.send(&mut testbed.workbench);
            }
            testbed.workbench.advance(TICK_US);
            budget.check(testbed)?;
            let replies = testbed.workbench.take_replies();
            let now = testbed.workbench.now();
            let has_changed = revision.replace(testbed.workbench.view().revision) != revision;
            let alive = has_changed.then(|| testbed.alive_by_service());
            for seen in seen.iter_mut() {
                if let Some(alive) = &alive {
                    seen.count(
                        alive.get(seen.service.full_name.as_str()).map_or(&[], Vec::as_slice),
                    );
                }
                seen.traffic.iter_mut().for_each(|traffic| traffic.hear(&replies, now));
                seen.away_us += if seen.running == 0 { TICK_US } else { 0 };
            }
            // Nobody needs to wait for the answers of a service that has no task.
            let awaited = seen
                .iter()
                .filter(|seen| seen.running > 0)
                .filter_map(|seen| seen.traffic.as_ref());
            let good_us = awaited.map(|traffic| traffic.good_us(now)).min();
            if has_changed || !is_at_rest {
                is_at_rest = trial.is_at_rest();
            }
            if let Some(end) = watch.tick(is_at_rest, good_us) {
                return Ok(Self { is_cut_short: end == End::CutShort, ..trial });
            }
        }
    }

    fn is_at_rest(&self) -> bool {
        let has_leader = self.testbed.swarm().is_some_and(|swarm| swarm.leader.is_some());
        if !has_leader || self.testbed.workbench.any_busy() {
            return false;
        }
        let is_quiet = self.testbed.workbench.lab().swarm_quiet();
        match *self.fault {
            Fault::Service(at, ServiceFault::Update | ServiceFault::Rollback) => {
                is_quiet || self.is_stuck(at)
            }
            Fault::Service(at, ServiceFault::Release(_)) => {
                is_quiet || self.is_stuck(at) || self.keeps_release(at)
            }
            Fault::Machine(_, Outage::Reboot | Outage::DaemonRestart) => {
                is_quiet && self.machines_are_back()
            }
            Fault::Service(..) | Fault::Machine(..) => is_quiet,
        }
    }

    /// Whether a bad release has come to stay. Its tasks are then restarted for ever.
    fn keeps_release(&self, at: usize) -> bool {
        let has_ended = matches!(
            self.update_state(&self.baseline.services[at]),
            Some(UpdateState::Paused | UpdateState::Completed | UpdateState::RollbackPaused)
        );
        has_ended && !self.has_leaving(at)
    }

    /// Until a machine's agent is back, the swarm believes in the tasks that ran there.
    fn machines_are_back(&self) -> bool {
        let mut machines = self.testbed.workbench.view().machines.iter();
        machines.all(|machine| machine.powered && machine.daemon)
            && self.seen.iter().all(|seen| self.believed_running(seen.service) == seen.running)
    }

    fn believed_running(&self, service: &Service) -> usize {
        let tasks = self.testbed.tasks(&service.full_name);
        tasks.filter(|task| task.status.state == TaskState::Running).count()
    }

    fn has_leaving(&self, at: usize) -> bool {
        let mut tasks = self.testbed.tasks(&self.baseline.services[at].full_name);
        tasks.any(|task| {
            task.desired_state > TaskState::Running && task.status.state == TaskState::Running
        })
    }

    /// Whether an update waits for a task that no node takes, which it would do for ever.
    fn is_stuck(&self, at: usize) -> bool {
        self.testbed.unplaced(&self.baseline.services[at].full_name).is_some()
            && !self.has_leaving(at)
    }

    pub(crate) fn update_state(&self, service: &Service) -> Option<UpdateState> {
        Some(self.testbed.service(&service.full_name)?.service.update_status.as_ref()?.state)
    }

    /// Whether a service still loses requests at the end.
    pub(crate) fn is_silent(&self, seen: &Seen<'_>) -> bool {
        let now = self.testbed.workbench.now();
        seen.traffic.as_ref().is_some_and(|traffic| {
            traffic.lost > 0 && traffic.good_us(now) <= PATIENCE_US + SECOND_US
        })
    }

    /// The machines of a replaced task and of its replacement. A task that moved to another
    /// machine is preferred.
    pub(crate) fn replaced(&self, service: &Service) -> Option<(&str, &str)> {
        let before: Vec<(TaskId, u64, &str)> = self
            .baseline
            .testbed
            .running(&service.full_name)
            .map(|(task, on)| (task.id, task.slot, on))
            .collect();
        let new = self
            .testbed
            .running(&service.full_name)
            .filter(|(task, _)| before.iter().all(|(id, ..)| *id != task.id));
        let pairs = new.filter_map(|(task, to)| {
            // The tasks of a global service have no slot, and each belongs to its machine.
            let (.., from) = before
                .iter()
                .find(|(_, slot, from)| *slot == task.slot && (task.slot > 0 || *from == to))?;
            Some((*from, to))
        });
        pairs.min_by_key(|(from, to)| from == to)
    }
}

/// The lab at the instant of the fault, with a terminal that sends requests to an affected service.
pub(crate) fn replay(baseline: &Baseline, fault: &Fault) -> Replay {
    let mut testbed = baseline.testbed.clone();
    // A proxy's own endpoint answers 404, which would look like a fault.
    let routed = || {
        baseline
            .running()
            .filter_map(|service| service.working_endpoint())
            .filter(|endpoint| endpoint.is_routed)
    };
    let apps = baseline
        .running()
        .filter(|service| routed().all(|endpoint| endpoint.publisher != service.full_name));
    let (hit, others): (Vec<_>, Vec<_>) = apps.partition(|service| fault.hits(service));
    let way = hit.into_iter().chain(others).find_map(|service| way_in(fault, &testbed, service));
    let requests = way.map(|(endpoint, machine)| {
        format!("for i in $(seq 60); do {}; sleep 1; done", endpoint.curl(&testbed, &machine))
    });
    fault.strike(baseline, &mut testbed, &requests.unwrap_or_default());
    testbed.replay()
}
