//! What a rehearsal has found, as data.

pub(crate) mod cause;
pub(crate) mod diff;
pub(crate) mod mask;
pub mod outages;
pub mod outline;
pub(crate) mod quote;
pub(crate) mod steps;
pub(crate) mod told;
pub(crate) mod verdict;

use crate::read::plan::Source;
use cause::Cause;
use locale::{say, text};
use mask::Mask;
use serde::{Deserialize, Serialize};
use std::fmt;

/// The kind of a finding. Scripts and lessons name it, so its meaning never changes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Code {
    /// A service does not come to run, or does not stay so.
    NeverStarts,
    /// A service runs, and its address gives no answer or an error.
    NoAnswer,
    /// A new task does not find the data of the one before it.
    DataLeftBehind,
    /// Two servers that each need to be alone work on the same files.
    TwoWriters,
    /// A task that has died is not replaced.
    NotRestarted,
    /// An update does not come to its end.
    UpdateStuck,
    /// Requests are lost during an update.
    UpdateDropsRequests,
    /// A task has no other node to go to.
    CannotMove,
    /// A service has one task, so it is away while that is replaced.
    SingleCopy,
    /// The lab had to make something up or to leave it out.
    NotTested,
    /// The replicas of a service each keep data of their own.
    SplitData,
    /// A server's data lie in no volume that a new task would find.
    NoVolume,
    /// A program that asks about the swarm runs on a worker.
    NeedsManager,
    /// A task that exits with 0 is not replaced.
    StaysStopped,
    /// A task is no longer replaced after several crashes.
    GivesUp,
    /// The answers do not come back after a fault.
    StaysDown,
    /// A release that does not work replaces every good task.
    BadRelease,
    /// The swarm has one machine.
    OneServer,
    /// A database's port, or one that is meant for one address, is open on all.
    ExposedPort,
    /// The swarm has too few managers to lose one.
    OneManager,
}

impl Code {
    /// All kinds.
    pub const ALL: [Self; 20] = [
        Self::NeverStarts,
        Self::NoAnswer,
        Self::DataLeftBehind,
        Self::TwoWriters,
        Self::NotRestarted,
        Self::UpdateStuck,
        Self::UpdateDropsRequests,
        Self::CannotMove,
        Self::SingleCopy,
        Self::NotTested,
        Self::SplitData,
        Self::NoVolume,
        Self::NeedsManager,
        Self::StaysStopped,
        Self::GivesUp,
        Self::StaysDown,
        Self::BadRelease,
        Self::OneServer,
        Self::ExposedPort,
        Self::OneManager,
    ];

    /// Its name in JSON and on the command line.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::NeverStarts => "never-starts",
            Self::NoAnswer => "no-answer",
            Self::DataLeftBehind => "data-left-behind",
            Self::TwoWriters => "two-writers",
            Self::NotRestarted => "not-restarted",
            Self::UpdateStuck => "update-stuck",
            Self::UpdateDropsRequests => "update-drops-requests",
            Self::CannotMove => "cannot-move",
            Self::SingleCopy => "single-copy",
            Self::NotTested => "not-tested",
            Self::SplitData => "split-data",
            Self::NoVolume => "no-volume",
            Self::NeedsManager => "needs-manager",
            Self::StaysStopped => "stays-stopped",
            Self::GivesUp => "gives-up",
            Self::StaysDown => "stays-down",
            Self::BadRelease => "bad-release",
            Self::OneServer => "one-server",
            Self::ExposedPort => "exposed-port",
            Self::OneManager => "one-manager",
        }
    }

    /// The kind with this [name](Self::name).
    ///
    /// # Errors
    /// A sentence that lists all names.
    pub fn named(name: &str) -> Result<Self, String> {
        let found = Self::ALL.into_iter().find(|code| code.name() == name);
        found.ok_or_else(|| {
            say!("enxame.error.no-code", codes = Self::ALL.map(Self::name).join(", "))
        })
    }

    /// Whether one kill, one update and the loss of each machine are enough to find it.
    pub(crate) fn is_basic(self) -> bool {
        self < Self::NotTested
    }

    /// A few words for it.
    #[must_use]
    pub fn title(self) -> &'static str {
        match self {
            Self::NeverStarts => text!("rehearse.code.never-starts"),
            Self::NoAnswer => text!("rehearse.code.no-answer"),
            Self::DataLeftBehind => text!("rehearse.code.data-left-behind"),
            Self::TwoWriters => text!("rehearse.code.two-writers"),
            Self::NotRestarted => text!("rehearse.code.not-restarted"),
            Self::UpdateStuck => text!("rehearse.code.update-stuck"),
            Self::UpdateDropsRequests => text!("rehearse.code.update-drops-requests"),
            Self::CannotMove => text!("rehearse.code.cannot-move"),
            Self::SingleCopy => text!("rehearse.code.single-copy"),
            Self::NotTested => text!("rehearse.code.not-tested"),
            Self::SplitData => text!("rehearse.code.split-data"),
            Self::NoVolume => text!("rehearse.code.no-volume"),
            Self::NeedsManager => text!("rehearse.code.needs-manager"),
            Self::StaysStopped => text!("rehearse.code.stays-stopped"),
            Self::GivesUp => text!("rehearse.code.gives-up"),
            Self::StaysDown => text!("rehearse.code.stays-down"),
            Self::BadRelease => text!("rehearse.code.bad-release"),
            Self::OneServer => text!("rehearse.code.one-server"),
            Self::ExposedPort => text!("rehearse.code.exposed-port"),
            Self::OneManager => text!("rehearse.code.one-manager"),
        }
        .read()
    }
}

/// How grave a finding is, or that the rehearsal cannot tell. The order is that of the report.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Level {
    /// It loses data, exposes a port, or stays down until a person acts.
    Serious,
    /// It interrupts the service for a while.
    Interruption,
    /// It is serious or harmless, depending on something that the lab does not know.
    Unknown,
    /// It is the price of a choice, such as one machine.
    TradeOff,
    /// It is no fault, but something that was made up or left out.
    Untested,
}

impl Level {
    /// The levels at which a run can be told to fail.
    pub const THRESHOLDS: [Self; 3] = [Self::Serious, Self::Interruption, Self::TradeOff];

    /// Its name in JSON and on the command line.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Serious => "serious",
            Self::Interruption => "interruption",
            Self::Unknown => "unknown",
            Self::TradeOff => "trade-off",
            Self::Untested => "not-tested",
        }
    }
}

/// A line of a stack file.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Location {
    /// The file's [`Source::path`].
    pub file: String,
    /// It counts from 1.
    pub line: u32,
}

impl fmt::Display for Location {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}:{}", self.file, self.line)
    }
}

/// Findings that a person has decided to live with: all of a kind, or those of one service.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Accept {
    /// Their kind.
    pub code: Code,
    /// Their service.
    pub service: Option<String>,
    /// The person's reason; empty on a command line.
    pub reason: String,
}

/// One thing that a rehearsal has seen, or could not see.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Finding {
    /// The service by its name in the file; empty for the whole stack.
    pub service: String,
    /// Its kind.
    pub code: Code,
    /// Why it happened.
    pub cause: Cause,
    /// How grave it is.
    pub level: Level,
    /// What happened.
    pub message: String,
    /// The line that it is about, or that of the key below which something is missing.
    pub place: Location,
    /// The place of the trial that shows it among the report's trials.
    pub trial: Option<usize>,
    /// What the person must supply before there can be a verdict, as a part of a sentence.
    pub request: Option<String>,
    /// The reason for which it is accepted.
    pub accepted: Option<String>,
    /// It follows from another finding, so a report leaves it out. Lessons still see its code.
    pub is_implied: bool,
    /// A change that has made it go away in another rehearsal.
    pub fix: Option<Fix>,
}

/// A change of the files that has passed another rehearsal.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Fix {
    /// What changes, and what to look out for.
    pub text: String,
    /// The change as a unified diff, in which only harmless values are shown.
    pub diff: String,
    /// The files that change, with their new texts.
    pub sources: Vec<Source>,
    /// It is false if a stand-in ran in that rehearsal, which then shows only what the swarm does.
    pub is_proven: bool,
    /// The parts of `text`, so that a joint fix says each once.
    pub(crate) sentences: Vec<String>,
    /// The comments that it adds to the files.
    pub(crate) reminders: Vec<Reminder>,
}

/// What a person must do about a service's data before deploying a fix.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Reminder {
    /// The service's name in the file.
    pub(crate) service: String,
    pub(crate) text: String,
}

/// The fixes of several services' findings as one change, which has passed a rehearsal of its own.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct JointFix {
    /// The places of those findings in the report.
    pub findings: Vec<usize>,
    /// The change.
    pub fix: Fix,
}

impl Fix {
    pub(crate) fn masked(self, mask: &Mask) -> Self {
        Self { text: mask.sentence(&self.text), ..self }
    }

    /// Its text, after the words that say how far it was tested.
    #[must_use]
    pub fn advice(&self) -> String {
        let text = &self.text;
        if self.is_proven { say!("rehearse.proven", text) } else { say!("rehearse.unproven", text) }
    }
}

/// One trial, as it went.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Tried {
    /// What was done.
    pub title: String,
    /// What followed, a sentence for each service that noticed it.
    pub outcome: Vec<String>,
}

impl Tried {
    pub(crate) fn masked(self, mask: &Mask) -> Self {
        Self { outcome: self.outcome.iter().map(|line| mask.sentence(line)).collect(), ..self }
    }
}

/// All that a rehearsal has found.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Report {
    /// The gravest first.
    pub findings: Vec<Finding>,
    /// One change for each cause that several services have.
    pub joint_fixes: Vec<JointFix>,
    /// The deployment, and then each fault.
    pub trials: Vec<Tried>,
    /// The longest outage of each service, by the kind of fault.
    pub outages: outages::Outages,
    /// The services that gave a good answer from outside before any fault.
    pub answering: Vec<String>,
    /// The stack files that change when all fixes are applied. They have passed together.
    pub all_fixed: Vec<Source>,
    /// What is accepted and was not found.
    pub unmatched: Vec<Accept>,
}

impl Accept {
    /// A finding about the whole stack can be accepted beside any service.
    fn fits(&self, finding: &Finding) -> bool {
        let is_own = |service: &String| {
            *service == finding.service || finding.service.is_empty() && !self.reason.is_empty()
        };
        self.code == finding.code && self.service.as_ref().is_none_or(is_own)
    }
}

impl Finding {
    /// Whether it counts for the verdict.
    #[must_use]
    pub const fn is_open(&self) -> bool {
        self.accepted.is_none() && !self.is_implied
    }

    /// Whether it fails a run with this threshold.
    #[must_use]
    pub fn fails(&self, threshold: Level) -> bool {
        self.is_open() && self.level <= threshold && self.level != Level::Unknown
    }

    /// Whether it is an assumption or a question that could change the verdict.
    #[must_use]
    pub fn is_undecided(&self) -> bool {
        self.is_open() && (self.request.is_some() || self.level == Level::Unknown)
    }

    /// Whether it is undecided, or tells of a service that was not tried whole.
    #[must_use]
    pub fn leaves_doubt(&self) -> bool {
        let is_gap = matches!(self.cause, Cause::Replaced | Cause::LeftOut | Cause::CutShort);
        self.is_undecided() || self.is_open() && is_gap
    }

    pub(crate) fn is_like(&self, other: &Self) -> bool {
        if self.service != other.service || self.code != other.code {
            return false;
        }
        let is_same_question = self.level == Level::Unknown && self.cause == other.cause;
        self.code != Code::NotTested || self.message == other.message || is_same_question
    }

    /// Whether both say the same, of whichever service.
    pub(crate) fn has_same_ruling(&self, other: &Self) -> bool {
        self.cause == other.cause && self.code == other.code && self.level == other.level
    }

    /// Whether the other finding tells nothing that this one does not.
    pub(crate) fn implies(&self, other: &Self) -> bool {
        match (self.code, other.code) {
            (Code::OneServer, Code::CannotMove | Code::SingleCopy) => true,
            (Code::SingleCopy, _) => {
                self.service == other.service && other.cause == Cause::OnlyTask
            }
            (Code::SplitData, Code::DataLeftBehind | Code::BadRelease)
            | (Code::TwoWriters, Code::UpdateStuck | Code::UpdateDropsRequests)
            | (Code::NotRestarted, Code::StaysStopped | Code::GivesUp)
            | (Code::StaysStopped, Code::GivesUp)
            | (Code::UpdateStuck, Code::BadRelease) => {
                self.service == other.service
                    && self.level <= other.level
                    && self.accepted.is_none()
            }
            _ => false,
        }
    }
}

impl Report {
    /// Adds a finding. Of each kind a service keeps the first of its gravest.
    pub(crate) fn add(&mut self, finding: Finding) {
        self.findings.retain(|own| !own.is_like(&finding) || own.level <= finding.level);
        if !self.findings.iter().any(|own| own.is_like(&finding)) {
            let rank = |finding: &Finding| (finding.level, finding.cause);
            let place = self.findings.partition_point(|own| rank(own) <= rank(&finding));
            self.findings.insert(place, finding);
        }
    }

    /// The change for the finding at this place, which may fix others like it too.
    #[must_use]
    pub fn fix_of(&self, at: usize) -> Option<&Fix> {
        let joint = self.joint_fixes.iter().find(|joint| joint.findings.contains(&at));
        joint.map(|joint| &joint.fix).or(self.findings[at].fix.as_ref())
    }

    /// Whether an earlier finding has the same change as the one at this place.
    pub(crate) fn repeats_fix(&self, at: usize) -> bool {
        let Some(fix) = &self.findings[at].fix else { return false };
        let mut earlier = self.findings[..at].iter().filter_map(|finding| finding.fix.as_ref());
        earlier.any(|other| other.diff == fix.diff)
    }

    /// Marks what is accepted, and what follows from something else.
    pub(crate) fn close(&mut self, accepted: impl Iterator<Item = Accept>) {
        for accept in accepted {
            let mut fitting =
                self.findings.iter_mut().filter(|finding| accept.fits(finding)).peekable();
            self.unmatched.extend(fitting.peek().is_none().then(|| accept.clone()));
            fitting.for_each(|finding| finding.accepted = Some(accept.reason.clone()));
        }
        for at in 0..self.findings.len() {
            let is_implied =
                self.findings.iter().any(|finding| finding.implies(&self.findings[at]));
            self.findings[at].is_implied |= is_implied;
        }
    }
}
