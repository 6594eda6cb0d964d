//! The way of a control call to the leader (SwarmKit `protobuf/plugin/raftproxy`,
//! `manager/state/raft`, `LeaderConn`).
//!
//! On the leader's own machine the call is local. Elsewhere it is passed on; while nobody is
//! known to lead, the manager looks again every second; when the connection to the leader
//! breaks, every half second; after twenty seconds the daemon gives up.

use super::texts;
use crate::calls::{About, Call, Question};
use crate::member::{Asked, Caller};
use crate::wire::{Broken, Rpc, Wire};
use crate::{Answer, CallId, Machine, Node, NodeContext, Timer, host_of};
use api::dispatch::LogLine;
use api::{
    ApiError, Code, ControlRequest, ControlResponse, Item, LogDetails, LogOptions, Request,
    Response,
};

const NO_LEADER_RETRY_US: u64 = 1_000_000;
const NEW_LEADER_RETRY_US: u64 = 500_000;
const DEADLINE_US: u64 = 20_000_000;
/// A node that wants to leave waits less (moby `daemon/cluster/utils.go`, `managerStats`).
const LEAVE_US: u64 = 5_000_000;
/// A silent stream is probed after this time (TCP's keepalive, as Go sets it).
const KEEPALIVE_US: u64 = 15_000_000;
/// A call fails at once if the manager has had no leader for more ticks than this.
const LOST_QUORUM_TICKS: u32 = 10;

impl Node {
    /// Sends a control call to the leader.
    pub(crate) fn ask_leader(
        &mut self,
        cx: &mut dyn NodeContext,
        call: CallId,
        request: ControlRequest,
    ) {
        let rpc = Rpc(cx.number());
        let about = About::Control(call, Box::new(request));
        self.questions.insert(rpc, Question { about, asked: None });
        let leaves = matches!(self.calls.get(&call),
            Some(Call::Swarm(work)) if matches!(work.request, Request::SwarmLeave { .. }));
        let patience = if leaves { LEAVE_US } else { DEADLINE_US };
        self.after(cx, patience, Timer::Deadline { rpc });
        self.route_control(cx, rpc, true);
    }

    /// Looks for a leader and passes the call on; `first` says that the call is new.
    pub(crate) fn route_control(&mut self, cx: &mut dyn NodeContext, rpc: Rpc, first: bool) {
        let Some(Question { about: About::Control(_, request), .. }) = self.questions.get(&rpc)
        else {
            return;
        };
        let (origin, request) = (self.machine, request.clone());
        let wire = Wire::Control { rpc, origin, request };
        if self.hands_over(cx) {
            return self.hold_call(cx);
        }
        let Some(manager) = self.manager().filter(|_| self.daemon_up()) else {
            let error = texts::unavailable(texts::PREPARING);
            self.control_answer(cx, rpc, Err(error));
            return;
        };
        let lost = manager.ticks_without_leader > LOST_QUORUM_TICKS;
        if manager.leads() {
            self.set_asked(rpc, origin);
            self.transmit(cx, origin, wire);
        } else if let Some(addr) = manager.leader_addr().map(str::to_owned) {
            if let Some((to, _)) = cx.look_up(host_of(&addr)) {
                self.set_asked(rpc, to);
            }
            self.send_to(cx, &addr, wire);
        } else if lost && first {
            self.control_answer(cx, rpc, Err(texts::no_leader()));
        } else {
            self.after(cx, NO_LEADER_RETRY_US, Timer::Retry { rpc });
        }
    }

    fn set_asked(&mut self, rpc: Rpc, to: Machine) {
        if let Some(question) = self.questions.get_mut(&rpc) {
            question.asked = Some(to);
        }
    }

    /// Handles a call whose receiver does not lead or is gone: the call looks for a leader again. A
    /// silent receiver cannot be told from a slow one, so such a call waits for its deadline
    /// (recording `c_failures`, right after the leader's cable is pulled).
    pub(crate) fn control_broken(
        &mut self,
        cx: &mut dyn NodeContext,
        rpc: Rpc,
        to: Machine,
        why: Broken,
    ) {
        if why == Broken::Silent {
            return;
        }
        let Some(question) = self.questions.get_mut(&rpc) else { return };
        if question.asked == Some(to) {
            question.asked = None;
            self.after(cx, NEW_LEADER_RETRY_US, Timer::Retry { rpc });
        }
    }

    /// Ends a question whose deadline has passed.
    pub(crate) fn deadline(&mut self, cx: &mut dyn NodeContext, rpc: Rpc) {
        let Some(question) = self.questions.get(&rpc) else { return };
        let About::Control(call, _) = &question.about else {
            self.join_broken(cx, rpc, Broken::Silent);
            return;
        };
        match (self.calls.get(call), question.asked) {
            (Some(Call::Swarm(work)), Some(to)) if work.learned.subscribed => {
                self.transmit(cx, to, Wire::StillThere { rpc, origin: self.machine });
            }
            (Some(Call::Swarm(work)), None) if work.learned.subscribed => self.stream_lost(cx, rpc),
            _ => self.control_answer(cx, rpc, Err(texts::deadline())),
        }
    }

    /// Answers a reader of logs that asks whether this leader still has its subscription.
    pub(crate) fn stream_probed(&mut self, cx: &mut dyn NodeContext, rpc: Rpc, origin: Machine) {
        let streams = self.manager().is_some_and(|manager| {
            manager.leads() && manager.subscriptions.values().any(|(reader, _)| *reader == rpc)
        });
        let closed = || Wire::ControlAnswer { rpc, answer: Err(stream_closed()) };
        let answer = if streams { Wire::Here { rpc } } else { closed() };
        self.transmit(cx, origin, answer);
    }

    /// Handles the leader's answer that a silent stream still lives.
    pub(crate) fn stream_lives(&self, cx: &mut dyn NodeContext, rpc: Rpc) {
        if self.questions.contains_key(&rpc) {
            self.after(cx, KEEPALIVE_US, Timer::Deadline { rpc });
        }
    }

    /// Ends a stream whose other end is gone.
    pub(crate) fn stream_lost(&mut self, cx: &mut dyn NodeContext, rpc: Rpc) {
        self.control_answer(cx, rpc, Err(ungrabbed(&stream_closed())));
    }

    /// Handles the leader's answer to a call of this daemon.
    pub(crate) fn control_answer(
        &mut self,
        cx: &mut dyn NodeContext,
        rpc: Rpc,
        answer: Result<Box<ControlResponse>, ApiError>,
    ) {
        let Some(Question { about: About::Control(call, _), .. }) = self.questions.get(&rpc) else {
            return;
        };
        let call = *call;
        let subscribed = matches!(answer.as_deref(), Ok(ControlResponse::Subscribed(_)));
        if !subscribed {
            self.questions.remove(&rpc);
        }
        let Some(Call::Swarm(work)) = self.calls.get_mut(&call) else { return };
        let prunes = matches!(work.request, Request::NetworkPrune { .. });
        let learned = &mut work.learned;
        match answer.map(|a| *a) {
            result if prunes && learned.networks.is_some() => learned.removed.push(result.is_ok()),
            Ok(response) => take(learned, response),
            Err(error) => learned.refused = Some(error),
        }
        self.go_on(cx, call);
    }

    /// Passes the log lines of a subscription on to the client.
    pub(crate) fn logs_arrive(
        &mut self,
        cx: &mut dyn NodeContext,
        rpc: Rpc,
        lines: Vec<LogLine>,
        end: Option<Result<(), ApiError>>,
    ) {
        let Some(Question { about: About::Control(call, _), .. }) = self.questions.get(&rpc) else {
            return;
        };
        let call = *call;
        if let Some(Call::Swarm(work)) = self.calls.get(&call)
            && let Request::ServiceLogs { options, .. } = &work.request
        {
            for mut line in lines {
                line.text = self.text_for_reader(&line, options);
                cx.answer(call, Answer::Item(Item::Log(line)));
            }
        }
        if let Some(end) = end {
            self.questions.remove(&rpc);
            let answer = end.map(|()| Response::Done).map_err(|error| ungrabbed(&error));
            self.finish(cx, call, answer);
        }
    }

    /// An agent's line without its details, or with them and the ids of its task.
    fn text_for_reader(&self, line: &LogLine, options: &LogOptions) -> String {
        let (mut details, text) = LogDetails::split(&line.text);
        if !options.details {
            return text.to_owned();
        }
        if let Some(task) = line.task.and_then(|id| self.manager()?.store.task(id)) {
            details.add_context(task);
        }
        format!("{details} {text}")
    }

    /// Handles a control call that arrives at this manager.
    pub(crate) fn control_arrives(
        &mut self,
        cx: &mut dyn NodeContext,
        rpc: Rpc,
        origin: Machine,
        request: ControlRequest,
    ) {
        let manager = self.swarm.as_mut().and_then(|swarm| swarm.manager.as_mut());
        if let Some(manager) = manager
            && manager.leads()
        {
            if manager.lacks_ca_key && matches!(request, ControlRequest::UpdateCluster { .. }) {
                let answer = Err(texts::no_ca_key());
                return self.transmit(cx, origin, Wire::ControlAnswer { rpc, answer });
            }
            let members = manager.members();
            manager.callers.insert(rpc, Caller { machine: origin, asked: Asked::Control });
            if let Some(leader) = &mut manager.leader {
                let (store, now) = (&manager.store, cx.now());
                leader.handle_control(rpc.0, request, store, &members, now, &mut self.rng);
            }
        } else {
            self.transmit(cx, origin, Wire::NotLeader { rpc });
        }
    }
}

/// The error with which a stream of logs ends early (moby `httputils.WriteLogStream`).
fn ungrabbed(error: &ApiError) -> ApiError {
    ApiError::in_stream(format!("Error grabbing logs: {}\n", error.message))
}

fn stream_closed() -> ApiError {
    ApiError::rpc(Code::Unavailable, "transport is closing")
}

fn take(learned: &mut super::Learned, response: ControlResponse) {
    match response {
        ControlResponse::Done => learned.done = Some(String::new()),
        ControlResponse::Cluster(cluster) => {
            learned.cluster = Some(cluster);
            learned.done = Some(String::new());
        }
        ControlResponse::UnlockKey(key) => learned.unlock_key = Some(key),
        ControlResponse::Nodes(list) => learned.nodes = Some(list),
        ControlResponse::Node(one) => learned.done = Some(one.id.to_string()),
        ControlResponse::Services(list) => learned.services = Some(list),
        ControlResponse::Service(one) => learned.done = Some(one.id.to_string()),
        ControlResponse::Tasks(list) => learned.tasks = Some(list),
        ControlResponse::Task(one) => learned.done = Some(one.id.to_string()),
        ControlResponse::Networks(list) => learned.networks = Some(list),
        ControlResponse::Network(one) => learned.done = Some(one.id.to_string()),
        ControlResponse::Secrets(list) => learned.secrets = Some(list),
        ControlResponse::Secret(one) => learned.done = Some(one.id.to_string()),
        ControlResponse::Configs(list) => learned.configs = Some(list),
        ControlResponse::Config(one) => learned.done = Some(one.id.to_string()),
        ControlResponse::Subscribed(_) => learned.subscribed = true,
    }
}
