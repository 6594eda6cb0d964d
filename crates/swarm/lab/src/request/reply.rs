//! The answer to a request, and the connection that may stay open after it.

use super::arrive::{status_of, why_refused};
use super::{ReplyTo, Target, WebRequest, party_of};
use crate::event::Event;
use crate::lab::Lab;
use crate::request_trace::{Cause, Failure, FailureSite, RequestTrace, Scheme, Seen};
use crate::{HttpOutcome, HttpReply, Machine, RequestId};
use api::{ContainerId, ContainerStatusWord, Timestamp};
use node::Node;
use os::connection::{Connection, KeepAlive};
use os::{HttpResponse, NetAnswer};
use support::Rc;

/// An answer travels back for so long.
const RETURN_US: u64 = 600;
/// IPVS forgets a connection that is idle for so many seconds (moby/moby#37466).
const BALANCER_IDLE_S: u32 = 900;
/// The bytes of an answer that a trace keeps.
const PAGE_BYTES: usize = 1024;

impl Lab {
    /// A container on `node`, which acts, answers a request.
    pub(crate) fn served(
        &mut self,
        node: &Node,
        id: RequestId,
        container: ContainerId,
        outcome: os::HttpOutcome,
    ) {
        match outcome {
            os::HttpOutcome::Answer { mut response, after_us } => {
                if let Some((host, port)) = response.unresolved.take() {
                    self.trace_unmade_call(node, container, id, &host, port);
                }
                if matches!(response.status, 502 | 503) {
                    self.trace_lack_of_choice(node, container, id);
                }
                if let Some(trace) = self.traces.get_mut(id) {
                    trace.failure.take_if(|failure| failure.cause == Cause::Paused);
                }
                let done = HttpOutcome::Ok {
                    status: response.status,
                    body: response.body.clone(),
                    container,
                    machine: node.machine(),
                    task: party_of(node, container).task,
                };
                if let Some(request) = self.requests.get_mut(&id) {
                    request.response = Some(response);
                }
                self.back(id, done, after_us + RETURN_US);
            }
            os::HttpOutcome::Refused => {
                let target = self.requests.get(&id).map(|request| &request.target);
                let cause = match target {
                    Some(Target::Container { port, .. }) => why_refused(node, container, *port),
                    Some(Target::Port(..) | Target::Back(_)) | None => Cause::HungUp,
                };
                self.refuse(id, cause);
            }
            os::HttpOutcome::EmptyReply => self.back(id, HttpOutcome::Empty, RETURN_US),
            os::HttpOutcome::NoAnswer => self.wait_out(id),
        }
    }

    /// Whether the server has left a connection open. A machine that lost its power closed nothing.
    pub(crate) fn lasts(&self, connection: &Connection, acting: Option<&Node>) -> bool {
        if let KeepAlive::Seconds(seconds) = connection.keep_alive
            && connection.is_idle_for(seconds, self.now)
        {
            return false;
        }
        let Some(node) = self.at(Machine(connection.machine)).or(acting) else { return false };
        let is_same_run = |server: api::ContainerSummary| {
            matches!(
                server.state.status,
                ContainerStatusWord::Running | ContainerStatusWord::Paused
            ) && server.state.started_at <= Some(connection.idle_since)
        };
        !node.is_powered() || node.engine().summary(connection.server).is_some_and(is_same_run)
    }

    /// The end of a request is there. An answer whose program died meanwhile is none.
    pub(crate) fn request_event(&mut self, id: RequestId) {
        let Some(mut request) = self.requests.remove(&id) else { return };
        let Target::Back(mut outcome) = request.target.clone() else { return };
        if let HttpOutcome::Ok { container, machine, .. } = outcome {
            let node = self.at(machine).filter(|node| node.is_powered());
            if node.and_then(|node| status_of(node, container))
                == Some(ContainerStatusWord::Running)
            {
                request.leave_open(machine, container, self.now);
            } else {
                self.traces.fail(id, FailureSite::AtStation, Cause::ContainerGone);
                outcome = HttpOutcome::Empty;
            }
        }
        if matches!(outcome, HttpOutcome::Empty | HttpOutcome::Refused)
            && let Some(second) = request.second_try.take_if(|second| self.is_on(second.balancer))
        {
            return self.try_again(id, *second);
        }
        let trace = self.end_trace(id, &request, &outcome);
        let took_us = self.now.since_us(request.since);
        match request.reply_to {
            ReplyTo::Lab => {
                let reply = HttpReply {
                    outcome,
                    path: request.path,
                    trace,
                    took_us,
                    host: request.host,
                    address: request.address,
                    port: request.port,
                    url_path: request.http.path,
                    response: request.response,
                };
                self.replies.push((id, reply));
            }
            ReplyTo::Daemon { machine, ticket } => {
                let reply = self.catalog.with_image(net_answer(&request, outcome, took_us));
                self.after(0, Event::Registry { machine, ticket, reply: Box::new(reply) });
            }
            ReplyTo::Program { machine, ticket } => {
                let answer = net_answer(&request, outcome, took_us);
                let now = self.now;
                self.act(machine, |node, _| node.hear_network(ticket, answer, now));
                self.drain(machine);
            }
        }
    }

    /// Notes what the caller gets, and the failures that lie in the answer itself.
    fn end_trace(
        &mut self,
        id: RequestId,
        request: &WebRequest,
        outcome: &HttpOutcome,
    ) -> Option<Rc<RequestTrace>> {
        let trace = self.traces.get_mut(id)?;
        let seen = request.seen(outcome);
        trace.has_no_route =
            *outcome == HttpOutcome::Unreachable && trace.seen(self.now) == Seen::Waiting;
        let cause = match seen {
            Seen::Status(500..) if *outcome == HttpOutcome::Outside => {
                Self::outside(&request.host).map(|_| Cause::LeavesTheLab)
            }
            Seen::Status(status @ 500..) => Some(Cause::ServerError(status)),
            Seen::Rejected => Some(Cause::Rejected),
            Seen::BadTls => Some(Cause::BadTls),
            Seen::Closed => Some(Cause::HungUp),
            Seen::Status(_)
            | Seen::Accepted
            | Seen::Waiting
            | Seen::Refused
            | Seen::Silence
            | Seen::UnknownName => None,
        };
        if let Some(cause) = cause {
            trace.failure.get_or_insert(Failure { place: FailureSite::AtStation, cause });
        }
        if let Some(response) = request.response.as_ref().filter(|_| trace.occasion.is_some()) {
            trace.page = response.body.iter().copied().take(PAGE_BYTES).collect();
            trace.notes.clone_from(&response.notes);
        }
        self.traces.end(id, seen, self.now)
    }
}

impl WebRequest {
    /// Hands the connection to the client with the response, unless one of the two closes it.
    fn leave_open(&mut self, machine: Machine, server: ContainerId, now: Timestamp) {
        let Some(response) = &mut self.response else { return };
        if let Some(used) = &self.http.connection
            && used.balanced_to.is_some()
            && used.keep_alive != KeepAlive::Probed
            && used.is_idle_for(BALANCER_IDLE_S, now)
        {
            let (what, really) = (api::note!("note.net.idle"), api::note!("note.net.idle-really"));
            response.notes.push(api::not_modelled_but(what, really));
        }
        let closes = self.http.asks_to_close()
            || response.keep_alive == KeepAlive::Seconds(0)
            || response.headers.get("Connection").eq_ignore_ascii_case("close");
        let connection = Connection {
            host: self.host.clone(),
            port: self.port,
            address: self.address.clone(),
            machine: machine.0,
            server,
            balanced_to: self.balanced_to,
            opened: self.http.connection.as_ref().map_or(self.since, |used| used.opened),
            idle_since: now,
            keep_alive: response.keep_alive,
            is_session: false,
        };
        response.connection = (!closes).then(|| Box::new(connection));
    }

    fn seen(&self, outcome: &HttpOutcome) -> Seen {
        match outcome {
            HttpOutcome::Empty | HttpOutcome::Outside if self.connect_only => Seen::Accepted,
            HttpOutcome::Ok { .. } | HttpOutcome::Outside => {
                self.response.as_ref().map_or(Seen::Closed, |response| self.seen_in(response))
            }
            HttpOutcome::Empty => Seen::Closed,
            HttpOutcome::Refused => Seen::Refused,
            HttpOutcome::NoAnswer | HttpOutcome::Unreachable => Seen::Silence,
            HttpOutcome::UnknownHost => Seen::UnknownName,
        }
    }

    fn seen_in(&self, response: &HttpResponse) -> Seen {
        let certificate = response.certificate.as_ref();
        if self.http.tls.as_ref().is_some_and(|hello| !hello.accepts(certificate)) {
            return Seen::BadTls;
        }
        match self.scheme() {
            Scheme::Http | Scheme::Https => Seen::Status(response.status),
            // A database signs its answers with the name of its protocol.
            Scheme::Tcp if response.server != self.http.method => Seen::Closed,
            Scheme::Tcp if response.status == 200 => Seen::Accepted,
            Scheme::Tcp => Seen::Rejected,
        }
    }
}

fn net_answer(request: &WebRequest, outcome: HttpOutcome, took_us: u64) -> NetAnswer {
    let addr = request.address.clone();
    match outcome {
        HttpOutcome::Ok { status, body, .. } => {
            let response = request.response.clone().unwrap_or_else(|| HttpResponse {
                status,
                body,
                ..HttpResponse::default()
            });
            NetAnswer::Http { addr, response, took_us }
        }
        HttpOutcome::Empty | HttpOutcome::Outside if request.connect_only => {
            NetAnswer::Reached { addr, name: None, took_us }
        }
        HttpOutcome::Outside => NetAnswer::Http {
            addr,
            response: request.response.clone().unwrap_or_default(),
            took_us,
        },
        HttpOutcome::Empty => NetAnswer::EmptyReply { addr },
        HttpOutcome::Refused => NetAnswer::Refused { addr },
        HttpOutcome::NoAnswer => NetAnswer::NoAnswer { addr },
        HttpOutcome::Unreachable => NetAnswer::Unreachable { addr },
        HttpOutcome::UnknownHost => NetAnswer::UnknownName { server: "192.168.0.1".into() },
    }
}
