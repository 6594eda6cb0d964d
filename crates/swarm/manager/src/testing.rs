//! A narrow door to the leader's parts by themselves, for test players and benchmarks
//! (`scenarios`).

pub use crate::leader::Parts;
pub use crate::orchestrator::is_job;
pub use crate::orchestrator::loops::Enabled;

use crate::Store;
use crate::controlapi;
use crate::leader::MAX_CHANGES;
use crate::scheduler::{NodeSet, Scheduler, Waiting, constraint};
use crate::store::{Draft, Queued};
use api::{
    Annotations, ApiError, Availability, Meta, Node, NodeDescription, NodeId, NodeRole, NodeSpec,
    NodeState, NodeStatus, Object, Placement, Service, ServiceId, ServiceSpec, StoreAction, Task,
    TaskId, TaskSpec, TaskState, TaskStatus, Timestamp, Version,
};
use sim::Streams;
use support::Rc;

/// Finds the mistake in the specification of a new service.
///
/// # Errors
/// The control API's.
pub fn validate_service(spec: &ServiceSpec) -> Result<(), ApiError> {
    controlapi::validate_service(spec, None)
}

/// Constraints as (key, whether it must be equal, value).
///
/// # Errors
/// SwarmKit's texts.
pub fn parse_constraints(written: &[String]) -> Result<Vec<(String, bool, String)>, String> {
    let parsed = constraint::parse(written)?;
    Ok(parsed.into_iter().map(|one| (one.key, one.equal, one.value)).collect())
}

/// Whether a node meets all constraints of a placement.
#[must_use]
pub fn node_matches(placement: &Placement, node: &Node) -> bool {
    constraint::node_matches(placement, node)
}

/// A store with tasks that wait, and a scheduler that has seen them.
#[derive(Debug)]
pub struct Scheduling {
    store: Store,
    /// The leader's own copy, as it has one for as long as it leads.
    view: Store,
    queued: Queued,
    scheduler: Scheduler,
    rng: Streams,
    waiting: Waiting,
    nodes: NodeSet,
}

/// No time passes.
const NOW: Timestamp = Timestamp(0);

impl Scheduling {
    /// Writes the objects and lets the scheduler look at them.
    #[must_use]
    pub fn new(objects: Vec<Object>) -> Self {
        let actions: Vec<StoreAction> = objects.into_iter().map(StoreAction::Create).collect();
        let (mut store, mut view) = (Store::new(), Store::new());
        store.apply(Version(1), NOW, &actions);
        view.apply(Version(1), NOW, &actions);
        let mut scheduler = Scheduler::elected(&store, NOW);
        scheduler.look(&view);
        let waiting = scheduler.clone().take_waiting(&store);
        Self {
            nodes: NodeSet::new(&store),
            store,
            view,
            queued: Queued::default(),
            scheduler,
            rng: Streams::new(1),
            waiting,
        }
    }

    /// Decides where all tasks go, without writing it down; how many have a node. Once only:
    /// the nodes are full of them then.
    pub fn place(&mut self) -> usize {
        let me = NodeId::LOWEST;
        let mut draft = Draft::new(&mut self.view, &mut self.queued, NOW, me, &mut self.rng);
        self.scheduler.decide(&mut draft, &mut self.nodes, &self.waiting)
    }

    /// A whole pass: places all tasks, writes it into the leader's view, and from there in
    /// transactions into the store; how many changes those told of.
    pub fn tick(&mut self) -> usize {
        let me = NodeId::LOWEST;
        let mut draft = Draft::new(&mut self.view, &mut self.queued, NOW, me, &mut self.rng);
        self.scheduler.run(&mut draft);
        let actions = self.queued.actions.make_contiguous();
        let mut events = 0;
        for (index, transaction) in (2..).zip(actions.chunks(MAX_CHANGES)) {
            events += self.store.apply(Version(index), NOW, transaction).len();
        }
        events
    }
}

/// A made-up node that is ready; `plugged`: it has the network plugin.
#[must_use]
pub fn node(id: NodeId, at: u64, plugged: bool) -> Node {
    let plugins = plugged.then(|| ("Network".to_owned(), "network".to_owned()));
    Node {
        id,
        meta: Meta::default(),
        spec: NodeSpec { availability: Availability::Active, ..NodeSpec::default() },
        description: Some(NodeDescription {
            hostname: format!("node{at}"),
            plugins: plugins.into_iter().collect(),
            ..NodeDescription::default()
        }),
        status: NodeStatus { state: NodeState::Ready, ..NodeStatus::default() },
        manager_status: None,
        role: NodeRole::Worker,
        attachments: Vec::new(),
        certificate: api::Issuance::Issued,
    }
}

/// A made-up service.
#[must_use]
pub fn service(id: ServiceId, at: u64) -> Service {
    let annotations = Annotations { name: format!("service{at}"), ..Annotations::default() };
    let spec = ServiceSpec { annotations: annotations.into(), ..ServiceSpec::default() };
    Service {
        id,
        meta: Meta::default(),
        spec: Rc::new(spec),
        spec_version: Some(Version(1)),
        previous_spec: None,
        previous_spec_version: None,
        endpoint: None,
        update_status: None,
        job_status: None,
    }
}

/// A made-up task that waits for a node.
#[must_use]
pub fn task(id: TaskId, service: Option<&Rc<Service>>, spec: &Rc<TaskSpec>) -> Task {
    Task {
        id,
        meta: Meta::default(),
        spec: Rc::clone(spec),
        spec_version: service.and_then(|service| service.spec_version),
        service_id: service.map(|service| service.id),
        slot: 0,
        node_id: None,
        annotations: Rc::default(),
        service_annotations: service
            .map_or_else(Rc::default, |service| Rc::clone(&service.spec.annotations)),
        status: TaskStatus { state: TaskState::Pending, ..TaskStatus::default() },
        desired_state: TaskState::Running,
        networks: Rc::default(),
        endpoint: None,
        ports: Rc::default(),
        virtual_ips: Rc::default(),
        log_driver: None,
        assigned_generic_resources: Vec::new(),
        job_iteration: None,
    }
}
