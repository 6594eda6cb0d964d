//! Log broker: brings readers of logs together with the agents that have them.
//!
//! | | |
//! |---|---|
//! | runs on | the leader; subscriptions end with it |
//! | watches | tasks of followed services |
//! | writes | nothing |
//! | SwarmKit | `manager/logbroker` |
//!
//! **Left out:** that a reader has gone is not told to the agents; what they send then is dropped.

use crate::Store;
use crate::dispatcher::Dispatcher;
use crate::store::StoreEvent;
use api::dispatch::{LogLine, ToAgent};
use api::{ApiError, Code, LogOptions, NodeId, ServiceId, Task, TaskId, TaskState};
use litemap::LiteMap;
use std::collections::{BTreeMap, BTreeSet};

/// Subscriptions and lines on their way.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct LogBroker {
    next: u64,
    open: LiteMap<u64, Subscription>,
    lines: Vec<Published>,
}

/// Lines of a subscription and, with the last ones, how it ended.
pub(crate) type Published = (u64, Vec<LogLine>, Option<Result<(), ApiError>>);

#[derive(Clone, Debug, PartialEq)]
struct Subscription {
    services: BTreeSet<ServiceId>,
    tasks: BTreeSet<TaskId>,
    options: LogOptions,
    /// Tasks that a node was asked for.
    asked: BTreeMap<NodeId, BTreeSet<TaskId>>,
    done: BTreeSet<NodeId>,
    /// Why some logs cannot be had.
    missing: Vec<String>,
}

impl LogBroker {
    /// Opens a subscription and asks the nodes that have the logs.
    pub(crate) fn subscribe(
        &mut self,
        services: Vec<ServiceId>,
        tasks: Vec<TaskId>,
        options: LogOptions,
        store: &Store,
        dispatcher: &mut Dispatcher,
    ) -> u64 {
        self.next += 1;
        let id = self.next;
        let mut subscription = Subscription {
            services: services.into_iter().collect(),
            tasks: tasks.into_iter().collect(),
            options,
            asked: BTreeMap::new(),
            done: BTreeSet::new(),
            missing: Vec::new(),
        };
        let mut nodes: BTreeSet<NodeId> = BTreeSet::new();
        let mut pending = Vec::new();
        let wanted: Vec<_> = store.tasks().filter(|task| subscription.wants(task)).collect();
        for task in wanted {
            match task.node_id {
                Some(_) => nodes.extend(subscription.ask(task)),
                None => pending.push(format!("task {} has not been scheduled", task.id)),
            }
        }
        for node in nodes {
            let tasks = subscription.asked.get(&node).into_iter().flatten().copied().collect();
            subscription.send(id, node, tasks, dispatcher);
        }
        subscription.missing.extend(pending);
        if subscription.is_done() {
            self.lines.push((id, Vec::new(), Some(subscription.end())));
        } else {
            self.open.insert(id, subscription);
        }
        id
    }

    /// The reader went away.
    pub(crate) fn unsubscribe(&mut self, id: u64, dispatcher: &mut Dispatcher) {
        let Some(subscription) = self.open.remove(&id) else { return };
        for node in subscription.asked.keys() {
            // a node without a session has nothing to stop
            let _ = dispatcher.send(*node, subscription.message(id, Vec::new(), false));
        }
    }

    /// New tasks of a followed service are followed as well.
    pub(crate) fn on_event(&mut self, event: &StoreEvent, dispatcher: &mut Dispatcher) {
        let Some(task) = event.task() else { return };
        if event.is_removal() {
            return;
        }
        for (id, subscription) in &mut self.open {
            if subscription.options.follow
                && subscription.wants(task)
                && let Some(node) = subscription.ask(task)
            {
                subscription.send(*id, node, vec![task.id], dispatcher);
            }
        }
    }

    /// Lines of an agent.
    pub(crate) fn publish(&mut self, node: NodeId, id: u64, lines: Vec<LogLine>, done: bool) {
        let Some(subscription) = self.open.get_mut(&id) else { return };
        if done {
            subscription.done.insert(node);
        }
        let end = subscription.is_done().then(|| subscription.end());
        if end.is_some() {
            self.open.remove(&id);
        }
        self.lines.push((id, lines, end));
    }

    /// A node's session has ended, and with it what it was publishing (SwarmKit
    /// `manager/logbroker`, `nodeDisconnected`): nobody waits for its lines any more.
    pub(crate) fn node_gone(&mut self, node: NodeId) {
        let mut asked = Vec::new();
        for (id, subscription) in &mut self.open {
            if subscription.asked.contains_key(&node) && !subscription.done.contains(&node) {
                subscription.missing.push(format!("node {node} disconnected unexpectedly"));
                asked.push(*id);
            }
        }
        for id in asked {
            self.publish(node, id, Vec::new(), true);
        }
    }

    pub(crate) fn take_lines(&mut self) -> Vec<Published> {
        std::mem::take(&mut self.lines)
    }
}

impl Subscription {
    /// A reader that does not follow hears also why a task that it names has no logs.
    fn wants(&self, task: &Task) -> bool {
        let named = self.tasks.contains(&task.id);
        let first = if self.options.follow { TaskState::Assigned } else { TaskState::Running };
        let served = task.service_id.is_some_and(|service| self.services.contains(&service));
        named && !self.options.follow || (named || served) && task.status.state >= first
    }

    /// Notes that the task's node has to be asked; `None` if it was.
    fn ask(&mut self, task: &Task) -> Option<NodeId> {
        let node = task.node_id?;
        self.asked.entry(node).or_default().insert(task.id).then_some(node)
    }

    /// Whether a reader that does not follow has everything: every node said so.
    fn is_done(&self) -> bool {
        !self.options.follow && self.asked.keys().all(|node| self.done.contains(node))
    }

    /// What a reader hears when it has everything that could be had.
    fn end(&self) -> Result<(), ApiError> {
        if self.missing.is_empty() {
            return Ok(());
        }
        let text = "warning: incomplete log stream. some logs could not be retrieved for the \
                    following reasons: ";
        Err(ApiError::rpc(Code::Unknown, format!("{text}{}", self.missing.join(", "))))
    }

    fn message(&self, subscription: u64, tasks: Vec<TaskId>, open: bool) -> ToAgent {
        ToAgent::Subscribe {
            subscription,
            tasks,
            follow: self.options.follow,
            tail: self.options.tail,
            since: self.options.since,
            open,
        }
    }

    fn send(&mut self, id: u64, node: NodeId, tasks: Vec<TaskId>, dispatcher: &mut Dispatcher) {
        if !dispatcher.send(node, self.message(id, tasks, true)) {
            self.missing.push(format!("node {node} is not available"));
            self.done.insert(node);
        }
    }
}
