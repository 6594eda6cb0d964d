//! One fault on a copy of the baseline, under steady requests, until the swarm has settled again.

use crate::baseline::{Baseline, Service};
use crate::endpoints::Endpoint;
use crate::proxy::PROXY;
use crate::stage::{Replay, Stage};
use crate::traffic::{End, SLOW_US, TICK_US, Traffic, Watch};
use api::{TaskId, UpdateState};
use shell::DeskInput;

/// The fault of a trial. A number is the index of a service in the baseline.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Fault {
    Kill(usize),
    Update(usize),
    Drain(String),
    PowerOff(String),
    /// Replaces `PowerOff` for a manager that the quorum needs: without it, no task could move.
    Reboot(String),
}

/// What one service went through.
pub(crate) struct Seen {
    pub(crate) traffic: Option<Traffic<Endpoint>>,
    /// The time in which none of its tasks ran.
    pub(crate) away_us: u64,
    /// Two of its tasks ran on one machine at once.
    pub(crate) has_doubled: bool,
}

/// A trial that is over.
pub(crate) struct Trial {
    pub(crate) fault: Fault,
    pub(crate) stage: Stage,
    /// One for each service of the baseline.
    pub(crate) seen: Vec<Seen>,
    /// The swarm had not come to rest when the time was over.
    pub(crate) is_cut_short: bool,
}

/// The faults to try. A machine that runs no task of the stack is spared.
pub(crate) fn faults(baseline: &Baseline) -> Vec<Fault> {
    let stage = &baseline.stage;
    let has_task = |machine: &&String| {
        baseline.services.iter().any(|it| stage.running(&it.whole).any(|(_, on)| on == *machine))
    };
    let managers = stage.swarm().map_or(0, |swarm| swarm.members as usize);
    let off = |machine: &String| match managers < 3 && stage.machines[..managers].contains(machine)
    {
        true => Fault::Reboot(machine.clone()),
        false => Fault::PowerOff(machine.clone()),
    };
    let (used, services) = (stage.machines.iter().filter(has_task), 0..baseline.services.len());
    let kills = services.clone().map(Fault::Kill);
    kills
        .chain(used.clone().cloned().map(Fault::Drain))
        .chain(used.map(off))
        .chain(services.map(Fault::Update))
        .collect()
}

impl Fault {
    pub(crate) fn machine(&self) -> Option<&str> {
        match self {
            Self::Drain(name) | Self::PowerOff(name) | Self::Reboot(name) => Some(name),
            Self::Kill(_) | Self::Update(_) => None,
        }
    }

    pub(crate) const fn service(&self) -> Option<usize> {
        if let Self::Kill(at) | Self::Update(at) = self { Some(*at) } else { None }
    }

    /// Causes the fault and types the command `then`, without waiting for either to end.
    fn strike(&self, baseline: &Baseline, stage: &mut Stage, then: &str) {
        let command = match self {
            Self::Update(at) => {
                format!("docker service update -d --force {}", baseline.services[*at].whole)
            }
            Self::Drain(machine) => format!("docker node update --availability drain {machine}"),
            Self::Kill(at) => {
                let service = baseline.services[*at].whole.clone();
                stage.act(DeskInput::Fault(lab::Fault::KillContainer { service, slot: 0 }));
                String::new()
            }
            Self::Reboot(machine) => {
                stage.enter(machine, "reboot");
                String::new()
            }
            Self::PowerOff(machine) => {
                stage.act(DeskInput::Fault(lab::Fault::PowerOff(machine.clone())));
                String::new()
            }
        };
        let line = [command.as_str(), then]
            .into_iter()
            .filter(|it| !it.is_empty())
            .collect::<Vec<_>>()
            .join("; ");
        let typist =
            if command.is_empty() { self.spared(stage) } else { stage.machines[0].clone() };
        if !line.is_empty() && stage.desk.view().machine(&typist).is_some_and(|it| it.powered) {
            stage.enter(&typist, &line);
        }
    }

    /// A machine that the fault spares, if there is one.
    fn spared(&self, stage: &Stage) -> String {
        let other = stage.machines.iter().find(|it| Some(it.as_str()) != self.machine());
        other.unwrap_or(&stage.machines[0]).clone()
    }

    /// The endpoint of a service and the machine at which requests enter, as a load balancer would
    /// choose it. There is none if the fault hits the lab's own proxy, which says nothing about
    /// the person's.
    fn way_in<'a>(&self, stage: &Stage, service: &'a Service) -> Option<(&'a Endpoint, String)> {
        let endpoint = service.working_endpoint()?;
        let mut publishers = stage.running(&endpoint.publisher).map(|(_, machine)| machine);
        if endpoint.publisher == PROXY && self.machine() == Some(&stage.machines[0]) {
            return None;
        }
        let machine = match &endpoint.only_at {
            Some(own) => {
                publishers.find(|it| Some(*it) != self.machine()).unwrap_or(own).to_owned()
            }
            None => self.spared(stage),
        };
        Some((endpoint, machine))
    }
}

pub(crate) fn run(baseline: &Baseline, fault: &Fault) -> Trial {
    let mut stage = baseline.stage.clone();
    let seen = |(at, service)| {
        let every_us = if *fault == Fault::Update(at) {
            TICK_US
        } else if fault.service() == Some(at) {
            SLOW_US / 2
        } else {
            SLOW_US
        };
        let way = fault.way_in(&stage, service);
        Seen {
            traffic: way
                .map(|(endpoint, machine)| Traffic::new(endpoint.clone(), machine, every_us)),
            away_us: 0,
            has_doubled: false,
        }
    };
    let mut seen: Vec<Seen> = baseline.services.iter().enumerate().map(seen).collect();
    fault.strike(baseline, &mut stage, "");
    let mut watch = Watch::default();
    let mut looked = (u64::MAX, Vec::new(), false);
    let is_cut_short = loop {
        for traffic in seen.iter_mut().filter_map(|it| it.traffic.as_mut()) {
            traffic.send(&mut stage.desk);
        }
        stage.desk.advance(TICK_US);
        let (replies, now) = (stage.desk.take_replies(), stage.desk.now());
        // The tasks are counted again only when the view has changed.
        let revision = stage.desk.view().revision;
        if looked.0 != revision || !looked.2 {
            let counts = baseline.services.iter().map(|it| count(&stage, it)).collect();
            looked = (revision, counts, stage.desk.lab().swarm_quiet());
        }
        for (seen, (running, is_doubled)) in seen.iter_mut().zip(&looked.1) {
            seen.traffic.iter_mut().for_each(|traffic| traffic.hear(&replies, now));
            seen.away_us += if *running == 0 { TICK_US } else { 0 };
            seen.has_doubled |= is_doubled;
        }
        let is_off = matches!(fault, Fault::Reboot(_))
            && stage.desk.view().machines.iter().any(|it| !it.powered || !it.daemon);
        let has_leader = stage.swarm().is_some_and(|swarm| swarm.leader.is_some());
        let is_at_rest = !is_off && has_leader && (looked.2 || is_stuck(baseline, &stage, fault));
        let good_us =
            seen.iter().filter_map(|it| it.traffic.as_ref()).map(|it| it.good_us(now)).min();
        if let Some(end) = watch.tick(is_at_rest, good_us) {
            break end == End::CutShort;
        }
    };
    Trial { fault: fault.clone(), stage, seen, is_cut_short }
}

/// How many tasks of a service run, and whether two of them share a machine.
fn count(stage: &Stage, service: &Service) -> (usize, bool) {
    let mut machines: Vec<&str> =
        stage.running(&service.whole).map(|(_, machine)| machine).collect();
    let all = machines.len();
    machines.sort_unstable();
    machines.dedup();
    (all, machines.len() < all)
}

/// Whether an update waits for a task that no node takes, which it would do for ever.
fn is_stuck(baseline: &Baseline, stage: &Stage, fault: &Fault) -> bool {
    let Fault::Update(at) = fault else { return false };
    let name = &baseline.services[*at].whole;
    let is_leaving = |task: &api::Task| {
        task.desired_state > api::TaskState::Running && task.status.state <= api::TaskState::Running
    };
    stage.unplaced(name).is_some() && !stage.tasks(name).any(is_leaving)
}

impl Trial {
    /// The state of a service's update, if that has not come to a good end.
    pub(crate) fn open_update(&self, service: &Service) -> Option<UpdateState> {
        let status = self.stage.service(&service.whole)?.service.update_status.as_ref()?;
        Some(status.state).filter(|state| *state != UpdateState::Completed)
    }

    /// The machines of a replaced task and of its replacement. A task that moved to another
    /// machine is preferred.
    pub(crate) fn replaced<'a>(
        &'a self,
        baseline: &'a Baseline,
        service: &Service,
    ) -> Option<(&'a str, &'a str)> {
        let before: Vec<(TaskId, u64, &str)> =
            baseline.stage.running(&service.whole).map(|(it, on)| (it.id, it.slot, on)).collect();
        let new = self
            .stage
            .running(&service.whole)
            .filter(|(task, _)| before.iter().all(|it| it.0 != task.id));
        let pairs = new.filter_map(|(task, to)| {
            // The tasks of a global service have no slot, and each belongs to its machine.
            let (.., from) =
                before.iter().find(|it| it.1 == task.slot && (task.slot > 0 || it.2 == to))?;
            Some((*from, to))
        });
        pairs.min_by_key(|(from, to)| from == to)
    }
}

/// The lab at the instant of the fault, with a terminal that sends requests to an affected service.
pub(crate) fn replay(baseline: &Baseline, fault: &Fault) -> Replay {
    let mut stage = baseline.stage.clone();
    let is_hit = |(at, service): &(usize, &Service)| {
        fault.service() == Some(*at)
            || stage.running(&service.whole).any(|(_, on)| Some(on) == fault.machine())
    };
    // A proxy's own endpoint answers 404, which would look like a fault.
    let routed =
        || baseline.services.iter().filter_map(Service::working_endpoint).filter(|it| it.is_routed);
    let is_app =
        |(_, service): &(usize, &Service)| routed().all(|it| it.publisher != service.whole);
    let apps = baseline.services.iter().enumerate().filter(is_app);
    let (hit, others): (Vec<_>, Vec<_>) = apps.partition(is_hit);
    let way = hit.into_iter().chain(others).find_map(|(_, service)| fault.way_in(&stage, service));
    let requests = way.map(|(endpoint, machine)| {
        format!("for i in $(seq 60); do {}; sleep 1; done", endpoint.curl(&stage, &machine))
    });
    fault.strike(baseline, &mut stage, &requests.unwrap_or_default());
    stage.replay()
}
