//! The scheduler alone on a made-up swarm, for benchmarks.
//!
//! Nodes and tasks are shaped like those of SwarmKit's own benchmark
//! (`manager/scheduler/scheduler_test.go`, `benchScheduler`). The workload has no clock: the
//! benchmark that runs it measures.

use api::{
    Labels, Meta, Network, NetworkAttachment, NetworkId, NetworkSpec, NodeId, Object, Service,
    ServiceId, TaskId, TaskSpec,
};
use manager::testing::{self, Scheduling};
use sim::Stream;
use support::Rc;

/// How large the swarm is and what waits in it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Workload {
    /// Nodes, all ready; every third has the network plugin.
    pub nodes: u64,
    /// Tasks that wait for a node.
    pub tasks: u64,
    /// Services that the tasks belong to in turn; 0: tasks of no service, placed one by one.
    pub services: u64,
    /// The tasks need the network plugin.
    pub constrained: bool,
}

impl Workload {
    /// Writes the nodes and tasks, and lets the scheduler look at them.
    #[must_use]
    pub fn scheduling(&self) -> Scheduling {
        let mut ids = Stream::new(1, "ids");
        let mut bytes = || {
            let mut bytes = [0; 17];
            ids.fill(&mut bytes);
            bytes
        };
        let mut objects = Vec::new();
        let network = NetworkId::from_random(bytes());
        objects.push(Object::Network(Rc::new(plugin_network(network))));
        for at in 0..self.nodes {
            let plugged = at % 3 == 0;
            objects.push(Object::Node(Rc::new(testing::node(
                NodeId::from_random(bytes()),
                at,
                plugged,
            ))));
        }
        let services: Vec<Rc<Service>> = (0..self.services)
            .map(|at| Rc::new(testing::service(ServiceId::from_random(bytes()), at)))
            .collect();
        objects.extend(services.iter().cloned().map(Object::Service));
        let spec = Rc::new(TaskSpec::default());
        let networks: Rc<Vec<NetworkAttachment>> = Rc::new(if self.constrained {
            vec![NetworkAttachment { network, addresses: Vec::new(), aliases: Vec::new() }]
        } else {
            Vec::new()
        });
        for (slot, service) in (0..self.tasks).zip(turns(&services)) {
            let mut task = testing::task(TaskId::from_random(bytes()), service, &spec);
            task.slot = slot + 1;
            task.networks = Rc::clone(&networks);
            objects.push(Object::Task(Rc::new(task)));
        }
        Scheduling::new(objects)
    }
}

/// Nothing for ever, or the services in turn for ever.
fn turns(services: &[Rc<Service>]) -> impl Iterator<Item = Option<&Rc<Service>>> {
    let none = services.is_empty().then_some(None).into_iter();
    none.chain(services.iter().map(Some)).cycle()
}

fn plugin_network(id: NetworkId) -> Network {
    let spec = NetworkSpec { driver: "network".to_owned(), ..NetworkSpec::default() };
    Network {
        id,
        meta: Meta::default(),
        spec,
        ipam: Vec::new(),
        driver_state: Labels::new(),
        predefined: false,
    }
}
