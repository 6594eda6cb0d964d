//! The demonstration that opens the first lesson: customers call the site, the student powers off
//! a machine, and the swarm replaces its task.
//!
//! It only watches the lesson's own lab, in which the fault is an ordinary input. Any other change
//! ends it, because its sentences might no longer be true.

use super::OpenLab;
use super::watcher::Watcher;
use api::{NodeRole, SECOND_US, Task, TaskState, Timestamp};
use lab::{Fault, MachineView, SwarmView};
use lesson::Switch;
use lesson::work::UserInput;
use support::Rc;
use terminal::browser::Address;
use terminal::{Workbench, WorkbenchInput};
use wire::DemoStage;

/// Customers stop after so long without news, so that an abandoned page becomes idle.
const TRAFFIC_US: u64 = 30 * SECOND_US;

#[derive(Clone)]
pub(super) struct Demo {
    pub(super) shown: wire::Demo,
    /// The task on the machine that is to be powered off.
    task: Rc<Task>,
    address: Address,
    /// When the customers began, the machine lost its power, or the site recovered.
    since: Timestamp,
}

impl Demo {
    /// The machine to power off is a worker, so no election distracts. The customers enter at a
    /// machine with a task, because the lesson will ask what a machine without one does.
    fn of(workbench: &Workbench) -> Option<Self> {
        let (machines, swarm) = (&workbench.view().machines, workbench.view().swarm.as_ref()?);
        let task_on = |machine: &MachineView| {
            swarm.tasks.iter().find(|task| is_running(task) && task.node_id == machine.node_id)
        };
        let with_task = |role| {
            let mut all = machines.iter().filter(move |machine| machine.role == Some(role));
            all.find_map(|machine| Some((machine, task_on(machine)?)))
        };
        let ((entry, _), (worker, task)) =
            (with_task(NodeRole::Manager)?, with_task(NodeRole::Worker)?);
        let (host, port) = (entry.name.clone(), entry.ports.first()?.port);
        let copies = swarm.tasks.iter().filter(|task| is_running(task)).count();
        Some(Self {
            shown: wire::Demo { machine: worker.name.clone(), copies, stage: DemoStage::Calm },
            task: task.clone(),
            address: Address { is_secure: false, host, port, path: "/".into() },
            since: workbench.now(),
        })
    }

    fn replacement<'a>(&self, swarm: &'a SwarmView) -> Option<&'a Rc<Task>> {
        let old = &self.task;
        swarm.tasks.iter().find(|task| {
            (task.service_id, task.slot) == (old.service_id, old.slot) && task.id != old.id
        })
    }

    /// The stage that the swarm has reached since the fault, once it has placed a replacement.
    fn stage_of_repair(&self, workbench: &Workbench) -> Option<DemoStage> {
        let task = self.replacement(workbench.view().swarm.as_ref()?)?;
        if is_running(task) {
            let seconds = workbench.now().since_us(self.since) / SECOND_US;
            return Some(DemoStage::Recovered { seconds });
        }
        let node = task.node_id?;
        let machine = workbench.view().machines.iter().find(|own| own.node_id == Some(node))?;
        Some(DemoStage::Moving { to: machine.name.clone() })
    }
}

fn is_running(task: &Task) -> bool {
    task.status.state == TaskState::Running
}

impl OpenLab {
    pub(crate) fn demo(&self) -> Option<wire::Demo> {
        self.annals().demo.as_ref().map(|demo| demo.shown.clone())
    }
}

impl Watcher {
    pub(super) fn start_demo(&mut self, workbench: &Workbench) {
        self.annals.demo = Demo::of(workbench);
        self.resume_demo_traffic(workbench.now());
    }

    /// Gives the customers their full time again. A repair that is under way has them anyway.
    pub(super) fn resume_demo_traffic(&mut self, now: Timestamp) {
        let demo = self.annals.demo.as_mut();
        let Some(demo) = demo.filter(|demo| !demo.shown.stage.is_repairing()) else { return };
        demo.since = now;
        let address = demo.address.clone();
        self.switch_traffic(Switch::On(address));
    }

    pub(super) fn show_input_to_demo(&mut self, input: &UserInput, now: Timestamp) {
        let Some(Demo { shown, .. }) = &self.annals.demo else { return };
        let is_its_fault = shown.stage == DemoStage::Calm
            && matches!(input, UserInput::Workbench(WorkbenchInput::Fault(Fault::PowerOff(machine)))
                if *machine == shown.machine);
        if is_its_fault {
            self.resume_demo_traffic(now);
            self.annals.demo.iter_mut().for_each(|demo| demo.shown.stage = DemoStage::Failing);
        } else if takes_over(input) {
            self.annals.demo = None;
            self.annals.traffic.clear();
        }
    }

    pub(super) fn follow_demo(&mut self, workbench: &Workbench) {
        let Some(demo) = &mut self.annals.demo else { return };
        if demo.shown.stage.is_repairing() {
            let Some(stage) = demo.stage_of_repair(workbench) else { return };
            if !stage.is_repairing() {
                demo.since = workbench.now();
            }
            demo.shown.stage = stage;
        } else if self.annals.traffic.is_on && workbench.now().since_us(demo.since) >= TRAFFIC_US {
            self.switch_traffic(Switch::Off);
        }
    }
}

/// Whether the student now works in the lab. Typing, hints and answers change nothing in it.
fn takes_over(input: &UserInput) -> bool {
    matches!(input, UserInput::Traffic(_) | UserInput::Workbench(WorkbenchInput::Request { .. }))
        || matches!(input, UserInput::Workbench(_)) && input.runs()
}
