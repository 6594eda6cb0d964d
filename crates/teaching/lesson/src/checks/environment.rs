//! What checks are evaluated on: a workbench, or real machines that a driver describes.

use crate::checks::condition::{Kind, Line, Where};
use api::{NodeRole, Timestamp};
use lab::os::HttpRequest;
use lab::os::tls::Hello;
use lab::request_trace::Cause;
use lab::{HttpOutcome, HttpReply, Lab, Origin, View};
use terminal::{Workbench, WorkbenchInput};

/// How long a copy of the lab is given to answer: longer than any connect time-out a lesson
/// waits for, as "no answer" is neither a status nor a refusal.
const HTTP_PATIENCE_US: u64 = 5_000_000;

/// The [`support::effort`] of copying a lab and of serving a page, beside that of the events.
const VISIT_EFFORT: u64 = 100;

/// All that a player asks of the machines.
pub trait Environment {
    /// Outside a lab only these count: instant, revision, and each machine's name, power, node id,
    /// role and lead.
    fn view(&self) -> &View;

    /// The present instant.
    fn now(&self) -> Timestamp {
        self.view().now
    }

    /// Where the objects are read.
    fn source(&self) -> Source<'_>;

    /// The swarm's join token for a role.
    fn token(&self, role: NodeRole) -> Option<String>;

    /// The reply to a request; absent if the request could not be made.
    fn http(&self, host: &str, page: Page<'_>) -> Option<Reply>;

    /// A count that grows at least with each fault that was no command.
    fn inputs(&self) -> usize;

    /// How many such faults came since [`Environment::inputs`] had that value.
    fn faults_after(&self, inputs: usize) -> usize;
}

impl dyn Environment + '_ {
    /// The workbench, for what only a simulator knows.
    pub(crate) fn workbench(&self) -> Option<&Workbench> {
        match self.source() {
            Source::Workbench(workbench) => Some(workbench),
            Source::Outside(_) => None,
        }
    }
}

/// Where the objects of a world are read.
#[derive(Clone, Copy)]
pub enum Source<'a> {
    /// In the simulator's own state.
    Workbench(&'a Workbench),
    /// In a driver's tables.
    Outside(&'a dyn Outside),
}

/// Machines outside this program.
pub trait Outside {
    /// All objects of a kind; absent while nobody can tell.
    fn rows(&self, kind: Kind) -> Option<&[Row]>;

    /// Whether a line counts as met without being judged. The driver must name such a line.
    fn skips(&self, line: &Line) -> bool;
}

/// What a web request asks of a host.
#[derive(Clone, Copy, Debug)]
pub struct Page<'a> {
    /// The port.
    pub port: u16,
    /// The path, which begins with `/`.
    pub path: &'a str,
    is_secure: bool,
}

impl<'a> Page<'a> {
    pub(super) const fn new(at: &Where, port: u16, path: &'a str) -> Self {
        Self { port, path, is_secure: matches!(at, Where::Site { is_secure: true, .. }) }
    }

    fn hello(self, host: &str) -> Option<Hello> {
        self.is_secure.then(|| Hello::new(host, false))
    }

    pub(super) fn request(self, host: &str) -> HttpRequest {
        HttpRequest { tls: self.hello(host), ..HttpRequest::get(host, self.port, self.path) }
    }
}

/// The result of a web request.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Reply {
    /// An answer: its status and its body.
    Answer(u16, String),
    /// A server that speaks no HTTP took the connection.
    Connected,
    /// Nobody listens.
    Refused,
    /// Any other error.
    Failed,
    /// Nothing in time.
    Silence,
}

impl Reply {
    /// What a visitor makes of a reply: an answer behind a bad certificate is none.
    pub(super) fn of(reply: &HttpReply) -> Self {
        let failure = reply.trace.as_ref().and_then(|trace| trace.failure.as_ref());
        if failure.is_some_and(|failure| failure.cause == Cause::BadTls) {
            return Self::Failed;
        }
        Self::from(&reply.outcome)
    }
}

impl From<&HttpOutcome> for Reply {
    fn from(outcome: &HttpOutcome) -> Self {
        match outcome {
            HttpOutcome::Ok { status, body, .. } => {
                Self::Answer(*status, String::from_utf8_lossy(body).into_owned())
            }
            HttpOutcome::Refused => Self::Refused,
            HttpOutcome::NoAnswer
            | HttpOutcome::Empty
            | HttpOutcome::Outside
            | HttpOutcome::UnknownHost
            | HttpOutcome::Unreachable => Self::Failed,
        }
    }
}

/// An object outside the simulator.
#[derive(Clone, Debug, Default)]
pub struct Row {
    /// Its id.
    pub id: String,
    /// Its name.
    pub name: String,
    /// When it was made; `let` takes the newest.
    pub created: Timestamp,
    /// A task's slot.
    pub slot: u64,
    /// Its other columns with their values.
    pub columns: Vec<(String, String)>,
    /// The object as `docker inspect` prints it.
    pub inspected: serde_json::Value,
}

impl Row {
    /// An object without further columns.
    #[must_use]
    pub fn new(id: String, name: &str) -> Self {
        Self { id, name: name.to_owned(), ..Self::default() }
    }

    /// The same with one more column.
    #[must_use]
    pub fn with(self, column: &str, value: impl Into<String>) -> Self {
        self.with_some(column, Some(value.into()))
    }

    /// The same with one more column, if there is a value for it.
    #[must_use]
    pub fn with_some(mut self, column: &str, value: Option<String>) -> Self {
        self.columns.extend(value.map(|value| (column.to_owned(), value)));
        self
    }

    /// The value in one of [`Row::columns`], or at a path of `docker inspect`.
    #[must_use]
    pub fn field(&self, field: &str) -> Option<String> {
        if field.starts_with('.') {
            return docker::inspected_at(&self.inspected, field);
        }
        self.columns.iter().find(|(name, _)| name == field).map(|(_, value)| value.clone())
    }
}

/// Makes a request from outside, and lets the lab run until the reply.
fn visit(lab: &mut Lab, host: &str, page: Page<'_>) -> Reply {
    support::effort::spend(VISIT_EFFORT);
    let id = lab.request_with(Origin::Outside, host, page.port, page.request(host));
    let until = Timestamp(lab.now().0 + HTTP_PATIENCE_US);
    loop {
        if let Some((_, reply)) = lab.take_replies().into_iter().find(|(r, _)| *r == id) {
            return Reply::of(&reply);
        }
        if !lab.step(until) {
            return Reply::Silence;
        }
    }
}

/// A table or a key in the databases that a site uses to answer a request without an error.
pub(super) fn data_behind(
    workbench: &Workbench,
    host: &str,
    page: Page<'_>,
    name: &str,
) -> Option<String> {
    let mut lab = workbench.lab().scratch_copy();
    let is_well = matches!(visit(&mut lab, host, page), Reply::Answer(..400, _));
    super::databases::held(&lab, &|_| is_well, name, Some(workbench.now()))
}

impl Environment for Workbench {
    fn view(&self) -> &View {
        self.lab().view()
    }

    fn now(&self) -> Timestamp {
        self.lab().now()
    }

    fn source(&self) -> Source<'_> {
        Source::Workbench(self)
    }

    fn token(&self, role: NodeRole) -> Option<String> {
        let cluster = self.view().swarm.as_ref()?.cluster.as_ref()?;
        Some(match role {
            NodeRole::Worker => cluster.worker_token.clone(),
            NodeRole::Manager => cluster.manager_token.clone(),
        })
    }

    /// Asks a copy of the lab, so that no counter moves.
    fn http(&self, host: &str, page: Page<'_>) -> Option<Reply> {
        Some(visit(&mut self.lab().scratch_copy(), host, page))
    }

    fn inputs(&self) -> usize {
        self.log().inputs.len()
    }

    fn faults_after(&self, inputs: usize) -> usize {
        let new = self.log().inputs.iter().skip(inputs);
        new.filter(|logged| matches!(logged.input, WorkbenchInput::Fault(_))).count()
    }
}
