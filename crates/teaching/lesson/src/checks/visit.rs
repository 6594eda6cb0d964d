//! Judges `visited`: where a learner's request entered, who answered it, and how it ended.

use crate::checks::condition::{End, Server, Visit, Where};
use crate::checks::environment::{Environment, Reply};
use crate::checks::eval::{CheckContext, glob};
use lab::request_trace::{Cause, RequestTrace, Scheme, Seen, Station};
use lab::{Machine, RequestId};
use terminal::{Finished, Workbench};

/// The exit status of a `curl` whose connection was refused.
const CURL_REFUSED: i32 = 7;

/// A request that a learner has sent, and that has ended.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Sent {
    /// The machine whose port it called.
    entry: Option<String>,
    /// The host in its address.
    host: String,
    is_secure: bool,
    port: u16,
    path: String,
    /// The machine of the container that answered.
    server: Option<String>,
    reply: Reply,
}

/// Tells which of a lab's watched requests have ended since it was last asked.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Requests {
    ended: Vec<RequestId>,
}

impl Requests {
    /// Begins behind the requests that have ended already, such as those of a setup.
    pub(crate) fn from_now(world: &dyn Environment) -> Self {
        let ended = world.workbench().into_iter().flat_map(ended);
        Self { ended: ended.map(|trace| trace.id).collect() }
    }

    /// The requests that came to their end with a command.
    pub(crate) fn take(&mut self, world: &dyn Environment, command: &Finished) -> Vec<Sent> {
        let Some(workbench) = world.workbench() else {
            return Vec::from_iter(Sent::of_curl(command));
        };
        let new = ended(workbench).filter(|trace| !self.ended.contains(&trace.id));
        let sent = new.map(|trace| Sent::of_trace(trace, workbench, command)).collect();
        *self = Self::from_now(world);
        sent
    }
}

fn ended(workbench: &Workbench) -> impl Iterator<Item = &RequestTrace> {
    let watched = workbench.lab().watched_requests().map(support::Rc::as_ref);
    watched.filter(|trace| trace.seen(workbench.now()) != Seen::Waiting)
}

fn name_of(machine: Machine, workbench: &Workbench) -> Option<String> {
    let view = workbench.view().machines.iter().find(|view| view.machine == machine)?;
    Some(view.name.clone())
}

fn reply_of(trace: &RequestTrace, workbench: &Workbench, command: &Finished) -> Reply {
    if trace.failure.as_ref().is_some_and(|failure| failure.cause == Cause::BadTls) {
        return Reply::Failed;
    }
    match trace.seen(workbench.now()) {
        Seen::Status(status) => {
            // A trace keeps only the beginning of a long page.
            let is_printed =
                !trace.page.is_empty() && command.stdout.as_bytes().starts_with(&trace.page);
            let page = if is_printed { command.stdout.as_bytes() } else { &trace.page };
            Reply::Answer(status, String::from_utf8_lossy(page).into_owned())
        }
        Seen::Accepted | Seen::Rejected => Reply::Connected,
        Seen::Refused => Reply::Refused,
        Seen::Waiting | Seen::Silence => Reply::Silence,
        Seen::BadTls | Seen::Closed | Seen::UnknownName => Reply::Failed,
    }
}

impl Sent {
    fn of_trace(trace: &RequestTrace, workbench: &Workbench, command: &Finished) -> Self {
        let port = trace.legs.iter().map(|leg| &leg.to).find(|to| matches!(to, Station::Port(_)));
        let server = trace.last_station().party().filter(|_| !trace.legs.is_empty());
        Self {
            entry: port.and_then(Station::machine).and_then(|machine| name_of(machine, workbench)),
            host: trace.asked.host.to_ascii_lowercase(),
            is_secure: trace.asked.scheme == Scheme::Https,
            port: trace.asked.port,
            path: trace.asked.path.clone(),
            server: server.and_then(|party| name_of(party.machine, workbench)),
            reply: reply_of(trace, workbench, command),
        }
    }

    /// Real machines give no trace, so there only `curl` and `wget` count, by their exit status.
    fn of_curl(command: &Finished) -> Option<Self> {
        let address = command.canonical.as_deref()?.strip_prefix("curl http://")?;
        let (authority, path) = address.split_at(address.find('/')?);
        let (host, port) = authority.split_once(':')?;
        Some(Self {
            entry: Some(host.to_owned()),
            host: host.to_owned(),
            is_secure: false,
            port: port.parse().ok()?,
            path: path.to_owned(),
            server: None,
            reply: match command.exit {
                0 => Reply::Answer(200, command.stdout.clone()),
                CURL_REFUSED => Reply::Refused,
                _ => Reply::Failed,
            },
        })
    }
}

impl CheckContext<'_> {
    /// Whether one of the scene's commands has sent such a request.
    pub(crate) fn has_visited(&self, visit: &Visit) -> bool {
        self.done.iter().flat_map(|done| &done.sent).any(|sent| {
            self.is_addressed(sent, visit)
                && visit.by.as_ref().is_none_or(|by| self.is_served(sent, by))
                && self.has_ended(sent, &visit.end)
        })
    }

    pub(crate) fn is_addressed(&self, sent: &Sent, visit: &Visit) -> bool {
        let is_place = if let Where::Site { host, is_secure } = &visit.at {
            host.eq_ignore_ascii_case(&sent.host) && *is_secure == sent.is_secure
        } else {
            self.is_machine(sent.entry.as_deref(), &visit.at)
        };
        is_place && sent.port == visit.port && (visit.path == "/" || glob(&visit.path, &sent.path))
    }

    fn is_served(&self, sent: &Sent, by: &Server) -> bool {
        match by {
            Server::Other => sent.server.is_some() && sent.server != sent.entry,
            Server::At(at) => self.is_machine(sent.server.as_deref(), at),
        }
    }

    fn has_ended(&self, sent: &Sent, end: &End) -> bool {
        match end {
            End::Well => matches!(sent.reply, Reply::Answer(..400, _) | Reply::Connected),
            End::Failing => matches!(sent.reply, Reply::Refused | Reply::Failed | Reply::Silence),
            End::With(cmp, wanted) => self.fits(&sent.reply, *cmp, wanted),
        }
    }

    /// Unlike in `http`, `any` also takes a machine that is off or outside the swarm.
    fn is_machine(&self, name: Option<&str>, at: &Where) -> bool {
        name.is_some_and(|name| *at == Where::Any || self.asked(at).contains(&name))
    }
}
