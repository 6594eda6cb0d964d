//! Judges a `during` line: a copy of the lab goes through a fault or an update under requests.

use crate::checks::condition::{Cmp, Condition, During, Line, Response, Strike, Where};
use crate::checks::environment::Page;
use crate::checks::eval::CheckContext;
use crate::checks::trial::Tried;
use lab::{Fault, HttpReply, RequestId};
use rehearsal::traffic::{Address, End, SLOW_US, TICK_US, Traffic, Watch};
use terminal::{Workbench, WorkbenchInput};

/// A proxy takes up to 15 s to read the labels that a learner has just deployed.
pub(super) const PROXY_US: u64 = 16_000_000;

/// The request of an `http` condition.
#[derive(Clone, Copy)]
pub(super) struct Request<'a> {
    pub(super) scene: &'a CheckContext<'a>,
    pub(super) page: Page<'a>,
    pub(super) cmp: Cmp,
    pub(super) wanted: &'a Response,
}

impl Address for Request<'_> {
    fn send(&self, workbench: &mut Workbench, machine: &str) -> RequestId {
        workbench.probe(machine, self.page.port, self.page.request(machine))
    }

    fn is_good(&self, reply: &HttpReply) -> bool {
        self.scene.fits(&super::environment::Reply::of(reply), self.cmp, self.wanted)
    }
}

/// Runs the trial of a line; none if it cannot begin.
pub(super) fn run(line: &Line, scene: &CheckContext<'_>) -> Option<Tried> {
    let [Condition::Http { at, port, path, cmp, wanted, .. }] = line.conditions.as_slice() else {
        return None;
    };
    let During { strike, target, .. } = line.during.as_ref()?;
    let (target, mut workbench) = (scene.value(target)?, scene.world.workbench()?.clone());
    // The result must not depend on what the terminals and the swarm are in the middle of.
    workbench.input(WorkbenchInput::Tidy);
    if until_over::<Request<'_>>(&mut workbench, &mut [], None) == End::CutShort {
        return Some(Tried::Endless);
    }
    if matches!(at, Where::Site { .. }) {
        workbench.advance(PROXY_US);
    }
    let every_us = match strike {
        Strike::Update | Strike::Command => TICK_US,
        Strike::Kill => SLOW_US / 2,
        Strike::Drain | Strike::PowerOff => SLOW_US,
    };
    // A load balancer would leave out the machine that is switched off.
    let is_named = matches!(at, Where::Machine(_) | Where::Ref(_) | Where::Site { .. });
    let is_up = |machine: &&str| is_named || *strike != Strike::PowerOff || *machine != target;
    let count = if *at == Where::Every { usize::MAX } else { 1 };
    let request = Request { scene, page: Page::new(at, *port, path), cmp: *cmp, wanted };
    let machines = scene.asked(at).into_iter().filter(is_up).take(count);
    let mut all: Vec<_> =
        machines.map(|it| Traffic::new(request, it.to_owned(), every_us)).collect();
    let input = input(*strike, target, &workbench).filter(|_| !all.is_empty())?;
    let typist = if let WorkbenchInput::Line { machine, .. } = &input {
        Some(machine.clone())
    } else {
        None
    };
    let _earlier = workbench.take_lines();
    workbench.input(input);
    let end = until_over(&mut workbench, &mut all, typist.as_deref());
    let (lost, sent) = all.iter().fold((0, 0), |sum, it| (sum.0 + it.lost, sum.1 + it.sent));
    match end {
        _ if workbench.take_lines().iter().any(|line| line.exit != 0) => None,
        End::CutShort if lost == 0 => Some(Tried::Endless),
        End::CutShort | End::AtRest => Some(Tried::Lost(lost, sent)),
    }
}

/// The input that begins a trial; none if the lab lacks its target.
fn input(strike: Strike, target: String, workbench: &Workbench) -> Option<WorkbenchInput> {
    let view = workbench.view();
    let typed = |line| Some(WorkbenchInput::Line { machine: typist(workbench)?, line });
    match strike {
        Strike::Update => typed(format!("docker service update -d --force {target}")),
        Strike::Drain => typed(format!("docker node update --availability drain {target}")),
        Strike::Command => typed(target),
        Strike::Kill => {
            view.swarm.as_ref()?.service(&target)?;
            Some(WorkbenchInput::Fault(Fault::KillContainer { service: target, slot: 0 }))
        }
        Strike::PowerOff => {
            view.machine(&target).map(|_| WorkbenchInput::Fault(Fault::PowerOff(target.clone())))
        }
    }
}

/// The machine on which a trial types: the leader, or else the first that is on.
pub(super) fn typist(workbench: &Workbench) -> Option<String> {
    let on = workbench.view().machines.iter().filter(|it| it.powered);
    on.min_by_key(|it| !it.leads).map(|it| it.name.clone())
}

fn until_over<A: Address>(
    workbench: &mut Workbench,
    all: &mut [Traffic<A>],
    typist: Option<&str>,
) -> End {
    let mut watch = Watch::default();
    loop {
        all.iter_mut().for_each(|traffic| traffic.send(workbench));
        workbench.advance(TICK_US);
        let (replies, now) = (workbench.take_replies(), workbench.now());
        all.iter_mut().for_each(|traffic| traffic.hear(&replies, now));
        let swarm = workbench.view().swarm.as_deref();
        let elects = swarm.is_some_and(|swarm| swarm.has_quorum() && swarm.leader.is_none());
        let is_typing = typist.is_some_and(|machine| workbench.busy(machine));
        let is_at_rest = !elects && !is_typing && workbench.lab().swarm_quiet();
        if let Some(end) = watch.tick(is_at_rest, all.iter().map(|it| it.good_us(now)).min()) {
            return end;
        }
    }
}
