//! The conditions of `check` and `feedback` lines, as data.
//!
//! [`crate::format::grammar`] reads them, and [`super::eval`] judges them.
//!
//! A condition has a row in `Condition::properties` of `subject.rs`, which says what it costs, in
//! which lines it may stand, how the coach treats it and whether real machines skip it. `Condition`
//! is public and exhaustive, so a new kind of check takes one of the ways in `CONTRIBUTING.md`.

use crate::checks::subject::Subject;
use crate::position::Position;
use locale::{Text, text};
use rehearsal::Code;
use serde::{Deserialize, Serialize};

/// A `check` block.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Check {
    /// The step's id (`step ID`).
    pub id: String,
    /// Where the `step` line stands.
    pub place: Position,
    /// Its lines, in order.
    pub lines: Vec<Line>,
    /// The sentence shown once the line holds.
    pub done: String,
    /// `free …`: values of the solution that a learner may choose otherwise.
    pub free: Vec<String>,
    /// `exact …`: words of the solution for which the step takes no other right way.
    pub exact: Vec<String>,
    /// `clues no`: this step hides causes, as all steps of an incident exercise do.
    pub hides_clues: bool,
}

/// One assertion.
#[derive(Clone, Debug, PartialEq)]
pub struct Line {
    /// Where it stands.
    pub place: Position,
    /// The line as written, without its message.
    pub source: String,
    /// Starts when everything above is met.
    pub then: bool,
    /// `keep`, `never`, `quiet`, `within`, `stable`.
    pub mode: Mode,
    /// The condition must go on holding while this happens in a copy of the lab.
    pub during: Option<During>,
    /// The condition must hold once this has happened in a copy of the lab.
    pub after: Option<After>,
    /// The `next` lines below a `ran` line.
    pub drill: Option<Drill>,
    /// One of these must hold.
    pub conditions: Vec<Condition>,
    /// `as "…"`: the text in the list of steps; `Some("")` hides it.
    pub label: Option<String>,
    /// `-> …`: what to tell while it is unmet.
    pub message: String,
}

impl Line {
    /// Whether the line is a `during`, an `after`, a drill or a `rehearsal`, whose result is kept.
    #[must_use]
    pub fn is_trial(&self) -> bool {
        self.during.is_some()
            || self.after.is_some()
            || self.drill.is_some()
            || matches!(self.conditions.as_slice(), [only] if only.properties().is_own_trial)
    }

    /// Whether the line is about the answer to a question.
    #[must_use]
    pub fn judges_answer(&self) -> bool {
        self.conditions.iter().any(|condition| matches!(condition.subject(), Subject::Answer(_)))
    }

    /// The object of a line `never OBJECT id changed`, which may not be removed and made anew.
    #[must_use]
    pub fn kept_object(&self) -> Option<&Object> {
        match self.conditions.as_slice() {
            [Condition::Changed(object, field)] if self.mode.never && field == "id" => Some(object),
            _ => None,
        }
    }

    /// `commands <= N` is a challenge's par and never blocks.
    #[must_use]
    pub fn is_par(&self) -> bool {
        self.conditions.iter().all(|condition| matches!(condition, Condition::Commands(_)))
    }
}

/// How time counts for a line.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Mode {
    /// Must hold from start to end.
    pub keep: bool,
    /// Must never become true.
    pub never: bool,
    /// The list shows the line only when nothing else is left to do.
    pub quiet: bool,
    /// Patience in milliseconds before the explanation speaks.
    pub within_ms: Option<u64>,
    /// Must hold unbroken for so many milliseconds.
    pub stable_ms: Option<u64>,
}

/// `during STRIKE TARGET [losing N]`
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct During {
    /// What happens.
    pub strike: Strike,
    /// The service, the machine or the command.
    pub target: Value,
    /// So many requests may be lost.
    pub losing: i64,
}

/// `after (reboot MACHINE | "COMMAND" [on MACHINE])`
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum After {
    /// The machine is switched off for half a minute.
    Reboot(Value),
    /// The command is typed on that machine, or else on the leader.
    Command(Value, Option<Value>),
}

/// What a copy of the lab goes through when the learner asks for it.
#[derive(Clone, Debug, PartialEq)]
pub struct Drill {
    /// The message of the `ran` line, which is told until the learner asks.
    pub invitation: String,
    /// The `next` lines, in order.
    pub stages: Vec<Line>,
}

/// What a service can be put through.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Strike {
    /// A service's tasks are replaced.
    Update,
    /// One of a service's containers is killed.
    Kill,
    /// A machine is drained.
    Drain,
    /// A machine is switched off.
    PowerOff,
    /// A command is typed on a manager.
    Command,
}

impl Strike {
    /// Those that a word names.
    pub const NAMED: [(&'static str, Self); 4] = [
        ("update", Self::Update),
        ("kill", Self::Kill),
        ("drain", Self::Drain),
        ("poweroff", Self::PowerOff),
    ];
}

/// What a request is compared with.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Response {
    /// The answer's status.
    Status(i64),
    /// `refused`: nobody listens.
    Refused,
    /// `body …`: the answer's text.
    Body(Value),
    /// `data.NAME …`: that table or key, in the databases that were used for the answer.
    Data(String, Value),
}

/// `visited ADDRESS [by SERVER] [failing | RESPONSE]`: a request that the learner has sent.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Visit {
    /// The machine at which it entered, or its domain.
    pub at: Where,
    /// The port that it called.
    pub port: u16,
    /// A glob for its path. `/` stands for any path.
    pub path: String,
    /// Who answered; absent: anybody.
    pub by: Option<Server>,
    /// How it ended.
    pub end: End,
}

/// The machine of the container that answered a request.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Server {
    /// `other`: any but the one at which the request entered.
    Other,
    /// This one.
    At(Where),
}

/// How a learner's request ended.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum End {
    /// With a status below 400.
    Well,
    /// `failing`: without an answer.
    Failing,
    /// With this response.
    With(Cmp, Response),
}

/// What a `shown` condition wants the learner to have had on the screen.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum Sight {
    /// `shown "GLOB"`: a text.
    Text(Value),
    /// `shown OBJECT [~ "GLOB"]`: one of these objects, and a glob for what was printed of it.
    Object(Object, Option<Value>),
}

/// Something that can be true or false.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum Condition {
    /// `let VAR = object [at start]`
    Let {
        /// The variable.
        var: String,
        /// The object that the variable is bound to.
        object: Object,
        /// Bound once, when the step begins.
        at_start: bool,
    },
    /// `object exists`
    Exists(Object),
    /// `object count CMP N`
    Count(Object, Cmp, i64),
    /// `[every] object FIELD CMP value`
    Field {
        /// All of them, and at least one.
        every: bool,
        /// The object that has the field.
        object: Object,
        /// Which field.
        field: String,
        /// Compared how.
        cmp: Cmp,
        /// With what.
        value: Value,
    },
    /// `object FIELD changed`: it is not what it was when the line's turn came.
    Changed(Object, String),
    /// `ran "GLOB" [on WHERE] [failing]`
    Ran {
        /// Matched against the words typed and the canonical line.
        glob: Value,
        /// On which machine or role; absent: any.
        on: Option<Where>,
        /// Whether the command must have failed.
        failing: bool,
    },
    /// `output "GLOB" CMP value`
    Output {
        /// Which command.
        glob: Value,
        /// Compared how.
        cmp: Cmp,
        /// With what.
        value: Value,
    },
    /// `visited …`
    Visited(Visit),
    /// `shown …`
    Shown(Sight),
    /// `stack NAME follows MACHINE:PATH`: a deploy of that file would change nothing.
    Follows {
        /// The stack's name.
        stack: Value,
        /// The manager that has the file.
        machine: String,
        /// The file's absolute path.
        path: String,
    },
    /// `http METHOD (WHERE:PORT[/PATH] | URL) (CMP (STATUS|refused) | (body|data.NAME) CMP value)`
    Http {
        /// `GET` and the like.
        method: String,
        /// Asked of which machines.
        at: Where,
        /// Port.
        port: u16,
        /// The path, which begins with `/`.
        path: String,
        /// Compared how.
        cmp: Cmp,
        /// With what.
        wanted: Response,
    },
    /// `try "COMMAND" on WHERE CMP value`: what a command prints in a copy of the lab.
    Try {
        /// The line that is typed.
        command: Value,
        /// On which machines; one is enough, unless it is `every`.
        on: Where,
        /// Compared how.
        cmp: Cmp,
        /// With what.
        value: Value,
    },
    /// `rehearsal MACHINE:PATH without CODE, …`
    Rehearsal {
        /// The machine that has the stack file.
        machine: String,
        /// The file's absolute path.
        path: String,
        /// The findings that the file must not get.
        without: Vec<Code>,
    },
    /// `answer ID CMP value`
    Answer {
        /// Which question.
        id: String,
        /// Compared how.
        cmp: Cmp,
        /// With what.
        value: Value,
        /// `hashed "…"`: homework's student edition has only a hash of the value.
        is_hashed: bool,
    },
    /// `commands <= N`: a challenge's par.
    Commands(i64),
    /// Feedback only: `error CMP "…"` of the attempt.
    Error(Cmp, Value),
    /// Feedback only: `error is KIND` of the attempt, and a glob for the kind's value.
    ErrorIs(String, Option<String>),
    /// Feedback only: `after N attempts`.
    After(i64),
    /// Feedback only: `lost quorum`, `lost leader`, `lost {var}`, `lost service`.
    Lost(Loss),
    /// Feedback only: `asked service`, `asked "GLOB"`: what the step still waits for.
    Asked(Wanted),
}

/// Things that can be lost.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Loss {
    /// The majority of managers.
    Quorum,
    /// The leader.
    Leader,
    /// A bound object.
    Object(String),
    /// Any object of that kind that an earlier step bound and this one needs.
    Needed(Kind),
}

/// The conditions that a step still waits for.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Wanted {
    /// The first line that is not met is about such an object; a service's tasks count as it.
    Kind(Kind),
    /// A line that is not met is written like this.
    Line(String),
}

/// Objects by kind and selector.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Object {
    /// `service`, `task`, …
    pub kind: Kind,
    /// By name (or id), by conditions, or the only one (`swarm`).
    pub select: Select,
}

/// Which objects of a kind.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum Select {
    /// All (only `swarm`, which is one).
    All,
    /// By name, id or a bound variable.
    Name(Value),
    /// By conditions, all of them.
    Where(Vec<(String, Cmp, Value)>),
}

/// Kinds of object.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Kind {
    Node,
    Service,
    Task,
    Container,
    Network,
    Volume,
    Secret,
    Config,
    Stack,
    Swarm,
    Image,
    File,
    Machine,
}

impl Kind {
    /// All kinds with the word that names them.
    pub const ALL: [(&'static str, Self); 13] = [
        ("node", Self::Node),
        ("service", Self::Service),
        ("task", Self::Task),
        ("container", Self::Container),
        ("network", Self::Network),
        ("volume", Self::Volume),
        ("secret", Self::Secret),
        ("config", Self::Config),
        ("stack", Self::Stack),
        ("swarm", Self::Swarm),
        ("image", Self::Image),
        ("file", Self::File),
        ("machine", Self::Machine),
    ];

    /// The word that names it.
    #[must_use]
    pub fn word(self) -> &'static str {
        Self::ALL.iter().find(|(_, k)| *k == self).map_or("", |(w, _)| w)
    }

    /// What a sentence calls it.
    #[must_use]
    pub const fn name(self) -> Text {
        match self {
            Self::Node => text!("kind.node"),
            Self::Service => text!("kind.service"),
            Self::Task => text!("kind.task"),
            Self::Container => text!("kind.container"),
            Self::Network => text!("kind.network"),
            Self::Volume => text!("kind.volume"),
            Self::Secret => text!("kind.secret"),
            Self::Config => text!("kind.config"),
            Self::Stack => text!("kind.stack"),
            Self::Swarm => text!("kind.swarm"),
            Self::Image => text!("kind.image"),
            Self::File => text!("kind.file"),
            Self::Machine => text!("kind.machine"),
        }
    }

    /// Whether paths of `docker inspect` may be asked of it.
    #[must_use]
    pub(crate) const fn is_inspected(self) -> bool {
        matches!(self, Self::Node | Self::Service | Self::Task | Self::Secret | Self::Config)
    }
}

/// Comparisons.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Cmp {
    Eq,
    Ne,
    Lt,
    Le,
    Gt,
    Ge,
    /// `~`: a glob over the whole value.
    Glob,
}

impl Cmp {
    /// The sign.
    #[must_use]
    pub const fn sign(self) -> &'static str {
        match self {
            Self::Eq => "==",
            Self::Ne => "!=",
            Self::Lt => "<",
            Self::Le => "<=",
            Self::Gt => ">",
            Self::Ge => ">=",
            Self::Glob => "~",
        }
    }
}

/// A value as written; references are filled in when it is used.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Value {
    /// A bare word.
    Word(String),
    /// In quotes; may hold references.
    Text(String),
    /// `{var.field:len}`
    Ref(Reference),
}

/// A reference to a bound object.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Reference {
    /// Its variable.
    pub var: String,
    /// One of its fields; absent: the object itself.
    pub field: Option<String>,
    /// Only so many first characters.
    pub take: Option<u32>,
}

/// On or at which machines.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Where {
    /// A machine by name.
    Machine(String),
    /// A bound object's node.
    Ref(Reference),
    /// The leader.
    Leader,
    /// A manager.
    Manager,
    /// A worker.
    Worker,
    /// Any machine.
    Any,
    /// Each machine that is on and, if a swarm exists, in it.
    Every,
    /// In `http` alone: wherever the lab's DNS leads a visitor.
    Site {
        /// The domain.
        host: String,
        /// Whether the visitor speaks TLS, and refuses a certificate that has a flaw.
        is_secure: bool,
    },
}

/// A `when` rule of a `feedback` block.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Rule {
    /// Where it stands.
    pub place: Position,
    /// All must hold.
    pub when: Vec<Condition>,
    /// The message, as Markdown.
    pub text: String,
}
