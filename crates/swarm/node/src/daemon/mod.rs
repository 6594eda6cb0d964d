//! What dockerd does itself with a request, before and after the engine and the leader
//! (moby `daemon/cluster`, `api/server/router`).
//!
//! | | |
//! |---|---|
//! | runs on | every machine with a living daemon |
//! | moby | `daemon/cluster`, `daemon/cluster/convert`, `api/server/router/network` |
//! | `texts` | its words |
//! | `resolve`, `filter` | references, `--filter` |
//! | `steps`, `control` | one swarm call after the other, the way to the leader |
//!
//! A request for the swarm is a [`SwarmCall`]: data that says what was learned so far, and a
//! function from that to the next step. Nothing waits.
//!
//! **Invariant:** the store is never read here; everything comes from the leader's answers.

mod control;
pub(crate) mod filter;
mod info;
mod networks;
pub(crate) mod resolve;
mod steps;
pub(crate) use info::REMOTES;
pub use steps::service_status;
pub(crate) mod texts;

use crate::calls::Call;
use crate::state::{Stopped, SwarmNode};
use crate::{Answer, CallId, Node, NodeContext};
use api::{
    ApiError, Config, ControlRequest, LocalNodeState, Network, Request, Response, Secret, Service,
    Task, Timestamp,
};
use engine::{EngineAnswer, EngineEffect};
use support::Rc;

/// Everything that a swarm call has learned so far.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Learned {
    pub(crate) nodes: Option<Vec<Rc<api::Node>>>,
    pub(crate) services: Option<Vec<Rc<Service>>>,
    pub(crate) tasks: Option<Vec<Rc<Task>>>,
    pub(crate) networks: Option<Vec<Rc<Network>>>,
    pub(crate) secrets: Option<Vec<Rc<Secret>>>,
    pub(crate) configs: Option<Vec<Rc<Config>>>,
    pub(crate) cluster: Option<Rc<api::Cluster>>,
    pub(crate) unlock_key: Option<String>,
    /// The engine's own half of the answer.
    pub(crate) local: Option<Result<Box<Response>, ApiError>>,
    /// The registry's answer about the image.
    pub(crate) digest: Option<Result<Box<Response>, ApiError>>,
    /// The engine's next answer comes from the registry, and belongs into `digest`.
    pub(crate) asks_registry: bool,
    /// Set when the write is done. It holds the new object's id, if the write made one.
    pub(crate) done: Option<String>,
    /// For a prune: whether each of the swarm's unused networks could be removed, in their order.
    pub(crate) removed: Vec<bool>,
    pub(crate) subscribed: bool,
    /// The leader's refusal, kept for requests that can go on without its answer.
    pub(crate) refused: Option<ApiError>,
}

/// A request for the swarm under way.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct SwarmCall {
    pub(crate) request: Request,
    pub(crate) learned: Learned,
    /// A name drawn for a service without one.
    pub(crate) name: Option<String>,
}

/// What a swarm call needs next.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Next {
    /// Ask the leader.
    Ask(ControlRequest),
    /// Ask the engine.
    Local(Request),
    /// Ask the registry, through the engine.
    Registry(Request),
    /// Log lines follow; the end comes with the last one.
    Stream,
    /// The call is over, with this answer.
    Answer(Result<Response, ApiError>),
}

impl Node {
    /// Takes a client's request. Answers go to [`NodeContext::answer`].
    #[expect(clippy::wildcard_enum_match_arm, reason = "what is not the swarm's is the engine's")]
    pub fn call(&mut self, cx: &mut dyn NodeContext, call: CallId, request: Request) {
        if self.waits_for_unlock(call, &request) {
            return;
        }
        match &request {
            Request::SwarmInit(init) => {
                self.calls.insert(call, Call::Entering);
                self.swarm_init(cx, call, init);
            }
            Request::SwarmJoin(join) => {
                self.calls.insert(call, Call::Entering);
                self.swarm_join(cx, call, join);
            }
            Request::SwarmLeave { force } if *force || !self.is_active_manager() => {
                self.calls.insert(call, Call::Entering);
                self.swarm_leave(cx, call, *force);
            }
            Request::SwarmUnlock { key } => {
                self.calls.insert(call, Call::Entering);
                self.swarm_unlock(cx, call, key);
            }
            _ if steps::concerns_swarm(&request, self.is_active_manager()) => {
                let name = self.name_for(&request);
                let refused = self.may_answer(&request).err().filter(|_| !self.hands_over(cx));
                let work = SwarmCall { request, learned: Learned::default(), name };
                self.calls.insert(call, Call::Swarm(Box::new(work)));
                match refused {
                    Some(error) => self.finish(cx, call, Err(error)),
                    None => self.go_on(cx, call),
                }
            }
            _ => {
                self.calls.insert(call, Call::Engine);
                self.engine.handle(call.0, request, cx.now(), &mut self.rng);
            }
        }
    }

    /// Whether a client's request is open.
    #[must_use]
    pub fn has_call(&self, call: CallId) -> bool {
        self.calls.contains_key(&call)
    }

    /// Whether work for the swarm is under way that will end by itself: a call, a join, a renewal
    /// or a leave. Streams of logs and the engine's own requests do not count.
    #[must_use]
    pub fn is_busy(&self) -> bool {
        let waits = |call: &Call| match call {
            Call::Entering => true,
            Call::Swarm(work) => !work.learned.subscribed,
            Call::Engine => false,
        };
        let moves = |swarm: &SwarmNode| {
            swarm.entering.is_some() || swarm.renewing.is_some() || swarm.leaving.is_some()
        };
        self.calls.values().any(waits) || self.powered && self.swarm.as_ref().is_some_and(moves)
    }

    /// Sends input to the program behind an attached stream.
    pub fn send_input(&mut self, call: CallId, bytes: Vec<u8>, now: Timestamp) {
        self.engine.send_input(call.0, bytes, now, &mut self.rng);
    }

    /// Cancels a call; its client gets no further answer.
    pub fn cancel(&mut self, call: CallId, now: Timestamp) {
        match self.calls.remove(&call) {
            Some(Call::Engine) => self.engine.cancel(call.0, now),
            Some(Call::Swarm(_)) => {
                self.questions.retain(|_, question| question.about.call() != Some(call));
                self.engine.cancel(call.0, now);
            }
            Some(Call::Entering) | None => {}
        }
    }

    /// Gives a call its last answer, unless it was cancelled.
    pub(crate) fn finish(
        &mut self,
        cx: &mut dyn NodeContext,
        call: CallId,
        result: Result<Response, ApiError>,
    ) {
        match (self.calls.remove(&call), call.0 & engine::PROGRAM_CALLS) {
            (None, _) => {}
            (Some(_), 0) => cx.answer(call, Answer::Done(result)),
            (Some(_), _) => self.engine.handle_docker(call.0, result, cx.now(), &mut self.rng),
        }
    }

    /// Drops all open requests and questions, because the daemon has died.
    pub(crate) fn forget_calls(&mut self, cx: &mut dyn NodeContext) {
        self.questions.clear();
        for (call, _) in std::mem::take(&mut self.calls) {
            cx.answer(call, Answer::NoDaemon);
        }
    }

    /// Whether the node's manager runs, with or without a leader (moby
    /// `nodeState.IsActiveManager`).
    pub(crate) fn is_active_manager(&self) -> bool {
        self.swarm.as_ref().is_some_and(|swarm| {
            !matches!(swarm.state, LocalNodeState::Locked | LocalNodeState::Error)
                && swarm.manager.as_ref().is_some_and(|manager| manager.raft.is_some())
        })
    }

    /// Draws a name for `docker service create` without `--name`, once for the whole call.
    fn name_for(&mut self, request: &Request) -> Option<String> {
        let Request::ServiceCreate { spec, .. } = request else { return None };
        if !spec.annotations.name.is_empty() {
            return None;
        }
        let draw = |stream: &mut sim::Stream| engine::names::random_name(0, stream);
        Some(self.rng.name("service-name", sim::Use::Shown, draw, Clone::clone))
    }

    /// Refuses a request about the swarm unless this node is an active manager.
    fn may_answer(&self, request: &Request) -> Result<(), ApiError> {
        if steps::works_without_manager(request) {
            return Ok(());
        }
        let Some(swarm) = &self.swarm else { return Err(texts::unavailable(texts::NO_SWARM)) };
        match swarm.stopped {
            Some(Stopped::ByInit) => return Err(texts::connection_closing()),
            Some(Stopped::CannotStart) => return Err(texts::unavailable(texts::NO_SWARM)),
            Some(Stopped::Untrusted) => return Err(texts::no_leader()),
            None => {}
        }
        let refused = match (swarm.state, &swarm.manager) {
            (LocalNodeState::Locked, _) => texts::LOCKED,
            (LocalNodeState::Error, _) => texts::NO_SWARM,
            (_, None) => texts::WORKER,
            (_, Some(manager)) if manager.removed => texts::WORKER,
            (_, Some(manager)) if manager.raft.is_none() => texts::PREPARING,
            (_, Some(_)) => return Ok(()),
        };
        Err(texts::unavailable(refused))
    }

    /// Takes the next step of a swarm call.
    pub(crate) fn go_on(&mut self, cx: &mut dyn NodeContext, call: CallId) {
        let Some(Call::Swarm(work)) = self.calls.get(&call) else { return };
        match steps::next(self.engine.release(), work, self.is_active_manager(), self.node_id()) {
            Next::Ask(request) => self.ask_leader(cx, call, request),
            Next::Local(request) => {
                self.engine.handle(call.0, request, cx.now(), &mut self.rng);
            }
            Next::Registry(request) => {
                if let Some(learned) = self.learned(call) {
                    learned.asks_registry = true;
                }
                self.engine.handle(call.0, request, cx.now(), &mut self.rng);
            }
            Next::Stream => {}
            Next::Answer(result) => {
                let result = result.map(|response| self.fill_in(cx, call, response));
                self.finish(cx, call, result);
            }
        }
    }

    fn learned(&mut self, call: CallId) -> Option<&mut Learned> {
        match self.calls.get_mut(&call) {
            Some(Call::Swarm(work)) => Some(&mut work.learned),
            Some(Call::Engine | Call::Entering) | None => None,
        }
    }

    /// Passes an answer of the engine to the client, or to the swarm call that asked.
    pub(crate) fn engine_answer(
        &mut self,
        cx: &mut dyn NodeContext,
        call: CallId,
        answer: EngineAnswer,
    ) {
        match (self.calls.get_mut(&call), answer) {
            (Some(Call::Engine | Call::Swarm(_)), EngineAnswer::Item(item)) => {
                cx.answer(call, Answer::Item(item));
            }
            (Some(Call::Engine), EngineAnswer::Done(result)) => {
                let release = self.engine.release();
                let asks_cluster = release.pick(false, self.is_active_manager());
                let told = |error| {
                    if asks_cluster { texts::no_cluster_volume(release, error) } else { error }
                };
                self.finish(cx, call, result.map_err(told));
            }
            (Some(Call::Swarm(work)), EngineAnswer::Done(result)) => {
                let Learned { asks_registry, digest, local, .. } = &mut work.learned;
                *if std::mem::take(asks_registry) { digest } else { local } =
                    Some(result.map(Box::new));
                self.go_on(cx, call);
            }
            (Some(Call::Entering) | None, _) => {}
        }
    }

    /// Carries out an effect of the engine that reaches beyond the engine.
    pub(crate) fn engine_effect(&mut self, cx: &mut dyn NodeContext, effect: EngineEffect) {
        match effect {
            EngineEffect::Fetch { ticket, question } => cx.fetch(self, ticket, question),
            EngineEffect::Net { asker, request } => cx.ask_network(self, asker, request),
            EngineEffect::Served { ticket, container, outcome } => {
                cx.served(self, ticket, container, outcome);
            }
            EngineEffect::Docker { call, request } => self.call(cx, CallId(call), *request),
            EngineEffect::PortsChanged => {}
        }
    }
}
