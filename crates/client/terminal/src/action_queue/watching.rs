//! Which requests a person has sent and waits for. The lab keeps their traces for the map.

use super::Asker;
use crate::session::At;
use crate::workbench::{Workbench, is_unattended};
use api::Request;
use lab::request_trace::{Occasion, RequestTrace, Seen};
use lab::{CallId, Machine, RequestId};

impl Workbench {
    /// The line that a program belongs to. Jobs of cron and of the background have none.
    pub(super) fn occasion(&mut self, at: At) -> Option<Occasion> {
        let mut program = Some((at.session, at.ticket));
        while let Some((session, ticket)) = program {
            let session = self.session(at.terminal, session)?;
            if session.shell.asks_in_background(ticket) {
                return None;
            }
            program = session.parent;
        }
        if is_unattended(at.terminal) {
            return None;
        }
        let now = self.now();
        self.terminals.get_mut(&at.terminal)?.replace_cleared_block(now);
        self.last_line(at.terminal)
    }

    /// Asks a daemon for a program. If the call follows a program of a container, as those of
    /// `docker exec` and `docker run` do, that program's requests belong to the line too.
    pub(super) fn call_daemon(
        &mut self,
        at: At,
        (from, to): (Machine, Machine),
        request: Request,
    ) -> Option<CallId> {
        let follows =
            matches!(request, Request::ExecStart { .. } | Request::ContainerAttach { .. });
        let call = host::machine::call(&mut self.lab, from, to, request)?;
        if follows && let Some(occasion) = self.occasion(at) {
            self.lab.watch_call(call, occasion);
        }
        Some(call)
    }

    fn last_line(&self, terminal: Machine) -> Option<Occasion> {
        let block = self.terminals.get(&terminal)?.view.blocks.last()?.id;
        Some(Occasion::Command { terminal, block })
    }

    /// The latest request of a terminal's last line.
    #[must_use]
    pub fn last_request(&self, terminal: &str) -> Option<&RequestTrace> {
        let line = self.last_line(self.seat(terminal)?)?;
        Some(self.lab.watched_requests().rfind(|trace| trace.occasion == Some(line))?)
    }

    /// A tool of a shell no longer waits for its answer.
    pub(super) fn abandon_requests_of(&mut self, tool: At) {
        self.requests.retain(|id, asker| {
            let is_its = matches!(asker, Asker::Tool { at, .. } if *at == tool);
            if is_its {
                self.lab.abandon_request(*id);
            }
            !is_its
        });
    }

    /// A line has ended, so nobody waits any longer for what its `docker exec` has asked.
    pub(super) fn abandon_requests_in_containers(&mut self, terminal: Machine) {
        let (line, now) = (self.last_line(terminal), self.now());
        let own = self.lab.watched_requests().filter(|trace| trace.occasion == line);
        let open = own.filter(|own| own.caller.party().is_some() && own.seen(now) == Seen::Waiting);
        for id in open.map(|trace| trace.id).collect::<Vec<RequestId>>() {
            self.lab.abandon_request(id);
        }
    }
}
