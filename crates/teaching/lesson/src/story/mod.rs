//! A request's trace as a learner is told it: numbered steps, each with its place and its caption.
//!
//! The map, the line on a phone and `enxame play` all show a [`Story`], and none reads the trace.
//!
//! **Invariant:** a story that must keep a cause back does not contain it.

mod cause;
mod narration;
mod packet;
mod page;
mod relay;

use lab::request_trace::Relay;
pub use packet::{Envelope, Header, Packet};

use lab::request_trace::{Asked, Cause, Occasion, Party, RequestTrace, Scheme, Seen, Station};
use lab::{Lab, Machine, RequestId};
use locale::{Language, say, text};
use narration::Narrator;
use serde::{Deserialize, Serialize};
use terminal::WorkbenchInput;

/// One request, in the reader's language.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Story {
    /// The request's number.
    pub id: RequestId,
    /// What the learner did to send it.
    pub occasion: Option<Occasion>,
    /// What was asked for.
    pub asked: Asked,
    /// The machine on which the client runs; none for the learner's own computer.
    pub client_at: Option<Machine>,
    /// The client's name on the map.
    pub client: String,
    /// What the client has seen.
    pub seen: Seen,
    /// [`Self::seen`] in a word or two.
    pub result: String,
    /// The whole way in a sentence, or the cause of the failure.
    pub summary: String,
    /// The command that shows that cause on a real server.
    pub check_command: Option<CheckCommand>,
    /// The stations, in order.
    pub steps: Vec<Step>,
    /// The container that the request was meant for, if it could not even set out to it.
    pub missed: Option<Party>,
    /// Who has answered the requests of the same occasion, up to this one.
    pub tally: Vec<Count>,
    /// That tally in words; empty for a single request.
    pub totals: String,
    /// The beginning of the answer, where no terminal or browser shows it.
    pub page: String,
    /// [`Self::again`] has a request.
    can_repeat: bool,
    relays: Vec<Relay>,
    /// One for each step that travels.
    packets: Vec<Packet>,
    ends_at_split: bool,
}

/// A command, and where to type it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct CheckCommand {
    /// The machine's name.
    pub machine: String,
    /// The command.
    pub line: String,
}

/// The way from one spot to the next, and what happens there.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Step {
    /// Where it begins. A step that does not travel has no such spot.
    pub from: Option<Spot>,
    /// Where it ends.
    pub to: Spot,
    /// The overlay or bridge that carries it.
    pub network: Option<String>,
    /// How it ends.
    pub fate: Fate,
    /// An answer has come back this way.
    pub is_answered: bool,
    /// The station in a few words.
    pub title: String,
    /// What happens, in a sentence or two.
    pub caption: String,
    /// The packet's source and destination, for the eye.
    pub packet: String,
}

/// How a step ends.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Fate {
    /// The request reaches the spot.
    Arrives,
    /// It reaches the spot, and fails there.
    Dies,
    /// It is lost before the spot, at the edge of this machine.
    Lost(Machine),
    /// The answer goes back to the client, the way that the request came.
    Returns,
    /// The client gets no answer.
    Ends,
}

/// A place on the map.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Spot {
    /// The client.
    Client,
    /// A host beyond the lab.
    Internet,
    /// A machine's port.
    Port { machine: Machine, port: u16 },
    /// A name and its first address, as a machine's resolver gave it now or before.
    Name { machine: Machine, name: String, address: Option<String>, is_asked: bool },
    /// A node's balancer, with the address that it sends from.
    Balancer { machine: Machine, address: String, turns: Vec<Turn> },
    /// A task or container, with its address on the network of the step.
    Container { party: Party, address: String },
}

/// One task in a balancer's ring.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Turn {
    /// `web.2`
    pub name: String,
    /// `.2`, or the machine of a global task.
    pub label: String,
    /// The request goes to it.
    pub is_chosen: bool,
}

/// How many requests a container has answered well.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Count {
    /// The container.
    pub party: Party,
    /// Its answers.
    pub answers: u32,
}

impl Fate {
    /// Whether the request fails in this step.
    #[must_use]
    pub const fn is_failure(self) -> bool {
        matches!(self, Self::Dies | Self::Lost(_))
    }
}

impl Spot {
    /// The task or container, if it is one.
    #[must_use]
    pub const fn party(&self) -> Option<&Party> {
        if let Self::Container { party, .. } = self { Some(party) } else { None }
    }

    /// The machine on whose card it is.
    #[must_use]
    pub const fn machine(&self) -> Option<Machine> {
        match self {
            Self::Client | Self::Internet => None,
            Self::Port { machine, .. }
            | Self::Name { machine, .. }
            | Self::Balancer { machine, .. }
            | Self::Container { party: Party { machine, .. }, .. } => Some(*machine),
        }
    }
}

impl Story {
    /// Tells a trace. With `hides_causes`, a request without a good answer shows only what its
    /// client saw, and any other leaves out the calls that failed and what its proxies know.
    #[must_use]
    pub fn of(lab: &Lab, trace: &RequestTrace, hides_causes: bool, language: Language) -> Self {
        let trace = &cause::with_stranded_legs(trace.clone());
        let mut teller =
            Narrator { view: lab.view(), now: lab.now(), hides_causes, is_spread: false, language };
        teller.is_spread = teller.spreads(trace);
        let seen = trace.seen(lab.now());
        let is_told = teller.may_tell(trace);
        let culprit = trace.culprit().filter(|_| is_told);
        let is_earlier =
            |other: &&RequestTrace| other.occasion == trace.occasion && other.id <= trace.id;
        let round: Vec<_> = lab.watched_requests().map(AsRef::as_ref).filter(is_earlier).collect();
        let mut tally = Vec::new();
        for request in round.iter().filter(|_| round.len() > 1) {
            teller.count(request, &mut tally);
        }
        tally.sort_by(|one, other| one.party.name.cmp(&other.party.name));
        let mut steps = if is_told { teller.steps(trace) } else { Vec::new() };
        let packets = teller.packets(lab, trace);
        teller.explain_envelope(&mut steps, &packets);
        let is_clicked = matches!(trace.occasion, Some(Occasion::Map(_)));
        Self {
            id: trace.id,
            occasion: trace.occasion,
            asked: trace.asked.clone(),
            client_at: trace.caller.machine(),
            client: teller.client(&trace.caller),
            seen,
            result: result(trace, seen, language),
            summary: teller.summary(trace),
            check_command: culprit.and_then(|culprit| teller.check_command(culprit)),
            steps,
            packets,
            missed: culprit.and_then(cause::missed),
            totals: if round.len() > 1 { teller.totals(&round) } else { String::new() },
            tally,
            page: if is_clicked { page::excerpt(trace, language) } else { String::new() },
            can_repeat: trace.asked.is_plain && !matches!(trace.caller, Station::Container(_)),
            relays: teller.relays(trace),
            ends_at_split: matches!(culprit.and_then(RequestTrace::cause), Some(Cause::Split(_))),
        }
    }

    /// The packet of a step, if that step travels.
    #[must_use]
    pub fn packet(&self, step: usize) -> Option<&Packet> {
        self.steps.get(step)?.from.as_ref()?;
        self.packets.get(self.steps[..step].iter().filter(|earlier| earlier.from.is_some()).count())
    }

    /// The proxies that the request has passed, in its order, as they were then.
    #[must_use]
    pub fn relays(&self) -> &[Relay] {
        &self.relays
    }

    /// Whether the step with [`Fate::Lost`] was lost to a split of the network.
    #[must_use]
    pub const fn ends_at_split(&self) -> bool {
        self.ends_at_split
    }

    /// The address as a person writes it.
    #[must_use]
    pub fn address(&self) -> String {
        address(&self.asked)
    }

    /// The input that sends the same request from the same place, if there is one.
    #[must_use]
    pub fn again(&self, view: &lab::View) -> Option<WorkbenchInput> {
        let Asked { host, port, path, .. } = self.asked.clone();
        let client = view.machines.iter().find(|own| Some(own.machine) == self.client_at);
        let from = client.map(|machine| machine.name.clone());
        self.can_repeat.then_some(WorkbenchInput::Request { host, port, path, from })
    }

    /// The story as lines of text.
    #[must_use]
    pub fn lines(&self, language: Language) -> Vec<String> {
        let mut lines = vec![format!("{} → {}: {}", self.client, self.address(), self.result)];
        for (number, step) in (1..).zip(&self.steps) {
            let sign = if step.fate.is_failure() { " ×" } else { "" };
            let line = format!("{number}.{sign} {} {}", step.caption, step.packet);
            lines.push(line.trim_end().to_owned());
        }
        if self.steps.is_empty() {
            lines.push(self.summary.clone());
        }
        if let Some(CheckCommand { machine, line }) = &self.check_command {
            lines.push(format!("{} {line}", say!(language => "page.way.proof", machine)));
        }
        lines.extend(Some(self.totals.clone()).filter(|totals| !totals.is_empty()));
        lines
    }
}

fn address(Asked { scheme, host, port, path, .. }: &Asked) -> String {
    let path = if path == "/" { "" } else { path };
    match (scheme, port) {
        (Scheme::Https, 443) => format!("https://{host}{path}"),
        (Scheme::Https, _) => format!("https://{host}:{port}{path}"),
        (Scheme::Http | Scheme::Tcp, _) => format!("{host}:{port}{path}"),
    }
}

fn result(trace: &RequestTrace, seen: Seen, language: Language) -> String {
    let words = match seen {
        Seen::Status(status) => return status.to_string(),
        Seen::Waiting => text!(language => "story.seen.waiting"),
        Seen::Accepted => "OK",
        Seen::Rejected => text!(language => "story.seen.rejected"),
        Seen::BadTls => text!(language => "story.seen.bad-tls"),
        Seen::Refused => text!(language => "story.seen.refused"),
        Seen::Closed => text!(language => "story.seen.closed"),
        Seen::Silence if trace.has_no_route => text!(language => "story.seen.no-route"),
        Seen::Silence => text!(language => "story.seen.silence"),
        Seen::UnknownName => text!(language => "story.seen.unknown-name"),
    };
    words.to_owned()
}
