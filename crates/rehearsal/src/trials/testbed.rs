//! A lab in which things are typed, with the inputs that lead to it.

use api::{ContainerId, ContainerStatusWord, SECOND_US, Task, TaskState, Timestamp};
use lab::{MachineView, ServiceView, SwarmView};
use std::collections::BTreeMap;
use terminal::{Workbench, WorkbenchInput};

/// How long a typed command may run.
const LINE_US: u64 = 120 * SECOND_US;

/// The way from a rehearsal's empty swarm to one of its labs.
#[derive(Clone, Debug)]
pub struct Replay {
    /// Each input comes after all events of its instant.
    pub inputs: Vec<(Timestamp, WorkbenchInput)>,
    /// The instant that the lab has reached.
    pub now: Timestamp,
}

/// A task whose container runs, with its machine and that container.
pub(crate) type Alive<'t> = (&'t Task, &'t MachineView, ContainerId);

#[derive(Clone)]
pub(crate) struct Testbed {
    pub(crate) workbench: Workbench,
    inputs: Vec<(Timestamp, WorkbenchInput)>,
    /// The machines, managers first.
    pub(crate) machines: Vec<String>,
}

impl Testbed {
    pub(crate) const fn new(workbench: Workbench, machines: Vec<String>) -> Self {
        Self { workbench, inputs: Vec::new(), machines }
    }

    pub(crate) fn act(&mut self, input: WorkbenchInput) {
        self.workbench.advance(0);
        self.inputs.push((self.workbench.now(), input.clone()));
        self.workbench.input(input);
    }

    pub(crate) fn put(&mut self, machine: &str, path: &str, text: &str) {
        let machine = machine.to_owned();
        let path = path.to_owned();
        self.act(WorkbenchInput::PutFile { machine, path, content: text.as_bytes().to_vec() });
    }

    /// Types a line, and does not wait for it.
    pub(crate) fn enter(&mut self, machine: &str, line: &str) {
        self.act(WorkbenchInput::Line { machine: machine.to_owned(), line: line.to_owned() });
    }

    /// Types a line and waits for its end. The error is what a line that failed has printed.
    pub(crate) fn run_on(&mut self, machine: &str, line: &str) -> Result<(), String> {
        self.enter(machine, line);
        let since = self.workbench.now();
        while self.workbench.busy(machine) && self.workbench.now().since_us(since) < LINE_US {
            self.workbench.advance(SECOND_US / 10);
        }
        let _forgotten = (self.workbench.take_finished(), self.workbench.take_events());
        match self.workbench.take_lines().pop() {
            Some(line) if line.exit == 0 => Ok(()),
            _ => {
                let screen = self.workbench.screen(machine);
                let notes = self.workbench.notes(machine);
                Err(api::with_notes(screen.trim(), &notes, &locale::Language::reader().wording()))
            }
        }
    }

    /// Like [`Testbed::run_on`], on the first manager.
    pub(crate) fn run(&mut self, line: &str) -> Result<(), String> {
        self.run_on(&self.machines[0].clone(), line)
    }

    pub(crate) fn replay(&self) -> Replay {
        Replay { inputs: self.inputs.clone(), now: self.workbench.now() }
    }

    pub(crate) fn swarm(&self) -> Option<&SwarmView> {
        self.workbench.view().swarm.as_deref()
    }

    pub(crate) fn service(&self, name: &str) -> Option<&ServiceView> {
        self.swarm()?.service(name)
    }

    pub(crate) fn spec(&self, name: &str) -> Option<&api::ServiceSpec> {
        Some(&self.service(name)?.service.spec)
    }

    /// All tasks of a service that the swarm remembers.
    pub(crate) fn tasks(&self, service: &str) -> impl Iterator<Item = &Task> {
        let all = self.swarm().into_iter().flat_map(|swarm| &swarm.tasks);
        all.map(|task| &**task).filter(move |task| task.service_annotations.name == service)
    }

    pub(crate) fn machine_of(&self, task: &Task) -> Option<&MachineView> {
        self.workbench.view().machine_of(task.node_id?)
    }

    /// The machines to which the scheduler may give a task with these constraints.
    pub(crate) fn eligible(&self, placement: &api::Placement) -> Vec<&str> {
        let mut names = Vec::new();
        for node in self.swarm().into_iter().flat_map(|swarm| &swarm.nodes) {
            if node.spec.availability == api::Availability::Active
                && lab::node_matches(placement, node)
            {
                names.extend(
                    self.workbench.view().machine_of(node.id).map(|view| view.name.as_str()),
                );
            }
        }
        names.sort_unstable();
        names
    }

    /// The tasks of a service whose containers run, whatever the swarm says of them.
    pub(crate) fn alive(&self, service: &str) -> impl Iterator<Item = Alive<'_>> {
        self.tasks(service).filter_map(|task| self.if_alive(task))
    }

    /// Like [`Self::alive`], for all services in one pass.
    pub(crate) fn alive_by_service(&self) -> BTreeMap<&str, Vec<Alive<'_>>> {
        let mut all = BTreeMap::<_, Vec<_>>::new();
        for task in self.swarm().into_iter().flat_map(|swarm| &swarm.tasks) {
            all.entry(task.service_annotations.name.as_str())
                .or_default()
                .extend(self.if_alive(task));
        }
        all
    }

    fn if_alive<'t>(&'t self, task: &'t Task) -> Option<Alive<'t>> {
        let machine = self.machine_of(task).filter(|machine| machine.powered)?;
        let own = machine.containers.iter().find(|container| container.task == Some(task.id))?;
        (own.status == ContainerStatusWord::Running).then_some((task, machine, own.id))
    }

    /// The tasks of a service that serve: the swarm says so, and their containers really run.
    pub(crate) fn running(&self, service: &str) -> impl Iterator<Item = (&Task, &str)> {
        let serving =
            self.alive(service).filter(|(task, ..)| task.status.state == TaskState::Running);
        serving.map(|(task, machine, _)| (task, machine.name.as_str()))
    }

    /// Whether one of a service's containers listens on a port.
    pub(crate) fn listens(&self, service: &str, port: u16) -> bool {
        self.alive(service).any(|(_, machine, container)| {
            let node = self.workbench.lab().at(machine.machine);
            node.is_some_and(|node| node.engine().listens(container, port))
        })
    }

    /// Docker's words for a task of a service that no node takes.
    pub(crate) fn unplaced(&self, service: &str) -> Option<&str> {
        let waiting = self.tasks(service).find(|task| crate::diagnosis::task::waits_for_node(task));
        waiting.map(|task| task.status.err.as_str())
    }
}
