//! What each kind of condition is about, and what follows from that for the player and for
//! validations.
//!
//! Code that treats conditions by groups asks here and does not list their kinds. All answers come
//! from `Condition::properties`, where a new kind of condition must get its row.

use super::columns::is_only_in_lab;
use super::condition::{
    Condition, End, Kind, Object, Response, Select, Sight, Value, Visit, Where,
};

/// What a condition is about.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Subject<'a> {
    /// Objects as they are now.
    Object(&'a Object),
    /// The commands that ended and fit this pattern.
    Command(&'a Value),
    /// The learner's own requests to this port, whichever program sent them.
    Visit(u16),
    /// What the commands that ended have shown, whichever they were.
    Sight,
    /// The error of the attempt just made.
    Error,
    /// A request to this port, made in a copy of the lab.
    Request(u16),
    /// What a copy of the lab goes through for seconds or minutes: a command, or a rehearsal.
    Trial,
    /// The answer to the question with this id.
    Answer(&'a str),
    /// Something that the swarm had and has lost.
    Loss,
    /// The learner's way through the step: commands used, attempts made, lines still open.
    Progress,
}

/// What it takes to judge a condition, the least first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Cost {
    /// A look at the lab.
    Look,
    /// One request in a copy of it.
    Request,
    /// A longer time in a copy of it.
    Trial,
}

/// How a condition is treated. A field without a comment is explained at the method of its name.
#[derive(Clone, Copy)]
pub(crate) struct Properties<'a> {
    subject: Subject<'a>,
    /// The objects that the condition selects, even if they are not its subject.
    selected: Option<&'a Object>,
    /// The column that the condition reads beside those of its selector.
    column: Option<&'a str>,
    cost: Cost,
    stays_met: bool,
    is_slow: bool,
    is_told_last: bool,
    explains_refusal: bool,
    outlasts_attempt: bool,
    depends_on_cluster: bool,
    /// Real machines cannot show whether the condition holds, whichever columns it reads.
    needs_workbench: bool,
    /// The condition needs nothing of the step's past, so `after` and `next` can ask it of a copy.
    pub(crate) is_of_state: bool,
    /// The condition is a request whose reply decides, so `during` and `next keep` can repeat it.
    pub(crate) is_judged_by_reply: bool,
    /// The condition stands alone in its line, which is then a trial whose result is kept.
    pub(crate) is_own_trial: bool,
    /// The condition asks what a command did or showed, without naming the command.
    pub(crate) is_of_any_command: bool,
    /// The coach judges the condition out of turn, rather than tell the message of a line that
    /// holds.
    pub(crate) is_judged_before_told: bool,
    /// The condition only gives a name to what is there, so the learner has nothing to do for it.
    pub(crate) only_names: bool,
}

impl<'a> Properties<'a> {
    /// The row of a condition that gets no special treatment.
    const fn plain(subject: Subject<'a>) -> Self {
        Self {
            subject,
            selected: None,
            column: None,
            cost: Cost::Look,
            stays_met: false,
            is_slow: false,
            is_told_last: false,
            explains_refusal: false,
            outlasts_attempt: false,
            depends_on_cluster: false,
            needs_workbench: false,
            is_of_state: false,
            is_judged_by_reply: false,
            is_own_trial: false,
            is_of_any_command: false,
            is_judged_before_told: false,
            only_names: false,
        }
    }

    /// What the conditions about objects share.
    const fn of_object(object: &'a Object) -> Self {
        Self {
            selected: Some(object),
            outlasts_attempt: true,
            depends_on_cluster: true,
            ..Self::plain(Subject::Object(object))
        }
    }

    /// What the conditions about the learner's commands and requests share.
    const fn of_action(subject: Subject<'a>) -> Self {
        Self { stays_met: true, explains_refusal: true, ..Self::plain(subject) }
    }

    /// What the conditions share that are asked of another lab than the learner's.
    const fn of_copy(subject: Subject<'a>, cost: Cost) -> Self {
        Self { cost, is_told_last: true, depends_on_cluster: true, ..Self::plain(subject) }
    }

    /// What the conditions share for which that lab runs for seconds or minutes.
    const fn of_trial() -> Self {
        Self { needs_workbench: true, ..Self::of_copy(Subject::Trial, Cost::Trial) }
    }
}

impl Condition {
    /// The table of all kinds of condition. The player asks at each event, so nothing here
    /// allocates.
    pub(crate) const fn properties(&self) -> Properties<'_> {
        match self {
            Self::Let { object, at_start, .. } => {
                Properties { only_names: *at_start, ..Properties::of_object(object) }
            }
            Self::Exists(object) | Self::Count(object, ..) => {
                Properties { is_of_state: true, ..Properties::of_object(object) }
            }
            Self::Field { object, field, .. } => Properties {
                column: Some(field.as_str()),
                is_of_state: true,
                ..Properties::of_object(object)
            },
            Self::Changed(object, field) => {
                Properties { column: Some(field.as_str()), ..Properties::of_object(object) }
            }
            Self::Ran { glob, .. } | Self::Output { glob, .. } => {
                Properties::of_action(Subject::Command(glob))
            }
            Self::Visited(visit) => Properties {
                needs_workbench: needs_trace(visit),
                is_of_any_command: true,
                ..Properties::of_action(Subject::Visit(visit.port))
            },
            Self::Shown(Sight::Text(_)) => {
                Properties { is_of_any_command: true, ..Properties::of_action(Subject::Sight) }
            }
            Self::Shown(Sight::Object(object, _)) => Properties {
                selected: Some(object),
                is_of_any_command: true,
                ..Properties::of_action(Subject::Sight)
            },
            Self::Http { at, port, wanted, .. } => {
                let is_site = matches!(at, Where::Site { .. });
                Properties {
                    is_slow: is_site,
                    needs_workbench: is_site
                        || matches!(wanted, Response::Body(_) | Response::Data(..)),
                    is_of_state: true,
                    is_judged_by_reply: !matches!(wanted, Response::Data(..)),
                    is_judged_before_told: true,
                    ..Properties::of_copy(Subject::Request(*port), Cost::Request)
                }
            }
            Self::Try { .. } => {
                Properties { is_slow: true, is_of_state: true, ..Properties::of_trial() }
            }
            Self::Follows { .. } => Properties {
                is_slow: true,
                is_of_state: true,
                is_judged_before_told: true,
                ..Properties::of_trial()
            },
            Self::Rehearsal { .. } => Properties { is_own_trial: true, ..Properties::of_trial() },
            Self::Answer { id, .. } => {
                Properties { is_told_last: true, ..Properties::plain(Subject::Answer(id.as_str())) }
            }
            Self::Error(..) | Self::ErrorIs(..) => {
                Properties { explains_refusal: true, ..Properties::plain(Subject::Error) }
            }
            Self::Lost(_) => {
                Properties { outlasts_attempt: true, ..Properties::plain(Subject::Loss) }
            }
            Self::Commands(_) | Self::After(_) | Self::Asked(_) => {
                Properties::plain(Subject::Progress)
            }
        }
    }

    /// What the condition is about.
    #[must_use]
    pub fn subject(&self) -> Subject<'_> {
        self.properties().subject
    }

    /// The objects that the condition is about, if it is about any.
    #[must_use]
    pub fn object(&self) -> Option<&Object> {
        let Subject::Object(object) = self.subject() else { return None };
        Some(object)
    }

    /// The kind of [`object`](Self::object).
    #[must_use]
    pub fn kind(&self) -> Option<Kind> {
        self.object().map(|object| object.kind)
    }

    /// The columns that the condition reads of its objects.
    pub fn columns(&self) -> impl Iterator<Item = &str> {
        self.object().into_iter().flat_map(selector_columns).chain(self.properties().column)
    }

    /// The variable that a `let` binds, with its object.
    #[must_use]
    pub fn binding(&self) -> Option<(&str, &Object)> {
        let Self::Let { var, object, .. } = self else { return None };
        Some((var, object))
    }

    /// Whether a line that was met stays met, whatever happens later.
    #[must_use]
    pub fn stays_met(&self) -> bool {
        self.properties().stays_met
    }

    /// What it costs to judge the condition. A line waits until the cheaper ones hold.
    #[must_use]
    pub fn cost(&self) -> Cost {
        self.properties().cost
    }

    /// Whether the condition takes so long that it is not judged at each change of the lab: a
    /// command, or a request through a proxy.
    #[must_use]
    pub const fn is_slow(&self) -> bool {
        self.properties().is_slow
    }

    /// Whether the coach speaks of other open lines before a line with this condition alone.
    #[must_use]
    pub(crate) fn is_told_last(&self) -> bool {
        self.properties().is_told_last
    }

    /// Whether a rule with this condition can explain why a command was refused.
    #[must_use]
    pub(crate) fn explains_refusal(&self) -> bool {
        self.properties().explains_refusal
    }

    /// Whether a rule's message stands for as long as this condition holds, through later attempts.
    #[must_use]
    pub(crate) fn outlasts_attempt(&self) -> bool {
        self.properties().outlasts_attempt
    }

    /// Whether a fault, or a task that does not start, can be why a check line does not hold.
    #[must_use]
    pub fn depends_on_cluster(&self) -> bool {
        self.properties().depends_on_cluster
    }

    /// Whether only a workbench can show that the condition holds, and real machines cannot.
    #[must_use]
    pub fn needs_workbench(&self) -> bool {
        let Properties { needs_workbench, selected, column, .. } = self.properties();
        let Some(object) = selected else { return needs_workbench };
        let mut columns = selector_columns(object).chain(column);
        needs_workbench || columns.any(|column| is_only_in_lab(object.kind, column))
    }
}

fn selector_columns(object: &Object) -> impl Iterator<Item = &str> {
    let conditions = match &object.select {
        Select::Where(all) => all.as_slice(),
        Select::All | Select::Name(_) => &[],
    };
    conditions.iter().map(|(column, ..)| column.as_str())
}

/// On real machines only a `curl`'s address, exit status and output are known of a request.
const fn needs_trace(visit: &Visit) -> bool {
    visit.by.is_some()
        || matches!(visit.at, Where::Site { .. })
        || matches!(visit.end, End::With(_, Response::Status(_)))
}
