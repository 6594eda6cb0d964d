//! The latest changes of the swarm, as typed facts. Similar ones are gathered into one.

use api::{
    Availability, Node, NodeRole, SECOND_US, Task, TaskId, TaskState, Timestamp, UpdateState,
};
use lab::Machine;
use support::Rc;

/// Changes that are no further apart are gathered.
const GATHERED_US: u64 = 30 * SECOND_US;
/// One command may make several changes in this time.
const TOGETHER_US: u64 = 3 * SECOND_US;
const MAX_KEPT: usize = 12;
/// A task that has ended so many times in one change is in a crash loop.
const LOOP_ROUNDS: u32 = 3;

/// What has happened. Where tasks have changed too, it is their cause.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Event {
    SwarmCreated,
    /// No manager was running, and one has now read the swarm's state from its disk.
    Loaded,
    Joined(NodeRole),
    Left,
    NodeRemoved,
    Down,
    Ready,
    Availability(Availability),
    Role(NodeRole),
    /// A node no longer meets the constraints of a task that it has.
    Unfit,
    Managers {
        members: u32,
        quorum: u32,
    },
    MajorityLost {
        up: usize,
        members: usize,
    },
    MajorityBack,
    Elected,
    Replicas(u64),
    Global,
    Job,
    Update(UpdateState),
    /// A service has lost constraints, and nothing else of its tasks has changed.
    Unconstrained,
    ServiceRemoved,
    Failed,
    Completed,
    /// A task that was waiting has found a node.
    Freed,
    Outage,
    Restored,
    /// A task has started on a new volume of this machine, and an older volume stayed behind.
    NewVolume(Machine),
}

impl Event {
    pub(super) const fn is_of_nodes(self) -> bool {
        matches!(
            self,
            Self::SwarmCreated
                | Self::Joined(_)
                | Self::Left
                | Self::NodeRemoved
                | Self::Down
                | Self::Ready
                | Self::Availability(_)
                | Self::Role(_)
                | Self::Unfit
                | Self::Elected
        )
    }

    /// The map's line about Raft shows these.
    pub(super) const fn is_of_an_election(self) -> bool {
        matches!(self, Self::MajorityLost { .. } | Self::MajorityBack | Self::Elected)
    }

    /// Whether it may happen in the middle of another change without ending that one.
    const fn is_incidental(self) -> bool {
        matches!(
            self,
            Self::Failed
                | Self::Completed
                | Self::Freed
                | Self::Outage
                | Self::Restored
                | Self::NewVolume(_)
        )
    }
}

/// Why the scheduler has preferred a node. A tie is left to «Por quê?».
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Reason {
    OnlySuitable,
    FewestTasks,
    FewestOfService,
}

#[derive(Clone, Debug)]
pub(crate) enum Fate {
    /// The scheduler has not looked at it yet.
    Undecided,
    Waiting,
    Placed(Rc<Node>, Option<Reason>),
    /// It is an old task, and no other takes its place.
    Stopped,
}

#[derive(Clone, Debug)]
pub(crate) struct Move {
    pub(crate) task: Rc<Task>,
    pub(crate) fate: Fate,
}

impl Move {
    pub(super) const fn is_waiting(&self) -> bool {
        matches!(self.fate, Fate::Waiting)
    }

    /// Whether the service no longer has the task's slot.
    pub(super) fn is_removed(&self) -> bool {
        matches!(self.fate, Fate::Stopped) && self.task.desired_state == TaskState::Remove
    }
}

/// A volume that a task no longer has.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct OldVolume {
    pub(super) machine: Machine,
    pub(super) name: String,
    /// Without this, the lab does not know what the volume holds.
    pub(super) has_data: bool,
}

#[derive(Clone, Debug)]
pub(crate) struct Change {
    pub(crate) event: Event,
    /// The nodes or the services to which it has happened.
    pub(crate) names: Vec<String>,
    pub(crate) moves: Vec<Move>,
    /// The task that ended last, for [`Event::Failed`] and [`Event::Completed`].
    pub(crate) ended: Option<Rc<Task>>,
    /// For [`Event::NewVolume`].
    pub(super) old_volumes: Vec<OldVolume>,
    /// When it began, or last had news that a screen reader should hear.
    pub(crate) since: Timestamp,
    pub(super) touched: Timestamp,
    /// How often the task that has ended most often was replaced again.
    repeats: u32,
}

impl Change {
    pub(crate) const fn is_loop(&self) -> bool {
        self.repeats + 1 >= LOOP_ROUNDS
    }

    pub(super) fn is_about(&self, name: &str) -> bool {
        self.names.iter().any(|own| own == name)
    }

    /// Whether it is an outage that another change has caused, and that says less than that one.
    pub(super) fn is_outage_of(&self, cause: &Self) -> bool {
        let is_affected = |moved: &Move| self.is_about(&moved.task.service_annotations.name);
        self.event == Event::Outage
            && self.since.before_us(TOGETHER_US) <= cause.touched
            && cause.moves.iter().any(is_affected)
    }

    /// Whether it is good news that would make a student overlook a volume which stayed behind.
    pub(super) fn distracts_from(&self, warning: &Self) -> bool {
        use UpdateState::{Completed, RollbackCompleted};
        let is_related = self.since.before_us(GATHERED_US) <= warning.touched
            || self.names.iter().any(|name| warning.is_about(name));
        matches!(self.event, Event::Restored | Event::Update(Completed | RollbackCompleted))
            && matches!(warning.event, Event::NewVolume(_))
            && is_related
    }

    /// Adds a task. It replaces an earlier one of its slot, so a crash loop takes no more room.
    pub(super) fn add(&mut self, new: Move) {
        let may_repeat = matches!(self.event, Event::Failed | Event::Completed);
        let is_earlier = |own: &Move| may_repeat && shares_slot(&own.task, &new.task);
        let Some(place) = self.moves.iter().position(is_earlier) else {
            return self.moves.push(new);
        };
        self.moves[place] = new;
        if place == 0 {
            self.repeats += 1;
            if self.repeats + 1 == LOOP_ROUNDS {
                self.since = self.touched;
            }
        }
    }
}

/// A global service has one slot on each node.
pub(super) fn shares_slot(one: &Task, other: &Task) -> bool {
    (one.slot, one.service_id) == (other.slot, other.service_id)
        && (one.slot != 0 || one.node_id == other.node_id)
}

#[derive(Clone, Default)]
pub(super) struct Journal {
    pub(super) now: Timestamp,
    /// The oldest first.
    changes: Rc<Vec<Change>>,
}

impl Journal {
    pub(super) fn changes(&self) -> &[Change] {
        &self.changes
    }

    /// The change that has this event of a node or a service. It is a recent one if possible.
    pub(super) fn add(&mut self, event: Event, name: &str) -> &mut Change {
        let (now, recent) = (self.now, self.recent(event, name));
        let changes = Rc::make_mut(&mut self.changes);
        if recent.is_none() {
            changes.drain(..(changes.len() + 1).saturating_sub(MAX_KEPT));
            changes.push(Change {
                event,
                names: Vec::new(),
                moves: Vec::new(),
                ended: None,
                old_volumes: Vec::new(),
                since: now,
                touched: now,
                repeats: 0,
            });
        }
        let place = recent.unwrap_or(changes.len() - 1);
        let change = &mut changes[place];
        change.touched = now;
        if !change.is_about(name) {
            change.names.push(name.to_owned());
        }
        change
    }

    fn recent(&self, event: Event, name: &str) -> Option<usize> {
        for (place, change) in self.changes.iter().enumerate().rev() {
            let is_recent = self.now.since_us(change.touched) <= GATHERED_US;
            // A screen reader has heard the change already, and would miss another name in it.
            let is_unheard = self.now.since_us(change.since) < wire::Narration::SETTLES_US;
            if change.event == event && is_recent && (is_unheard || change.is_about(name)) {
                return Some(place);
            }
            if change.is_about(name) && !change.event.is_incidental() {
                return None;
            }
        }
        None
    }

    /// Takes back what was said of a name, since it is no longer so.
    pub(super) fn retract(&mut self, event: Event, name: &str) {
        let changes = Rc::make_mut(&mut self.changes);
        for change in changes.iter_mut().filter(|change| change.event == event) {
            change.names.retain(|own| own != name);
        }
        changes.retain(|change| !change.names.is_empty());
    }

    /// Whether a service's tasks keep ending now.
    pub(super) fn has_loop(&self, service: &str) -> bool {
        let is_loop =
            |event| self.recent(event, service).is_some_and(|place| self.changes[place].is_loop());
        is_loop(Event::Failed) || is_loop(Event::Completed)
    }

    /// The change that has a task, and the task's place among its moves.
    pub(super) fn find(&mut self, task: TaskId) -> Option<(&mut Change, usize)> {
        for change in Rc::make_mut(&mut self.changes).iter_mut().rev() {
            if let Some(place) = change.moves.iter().position(|own| own.task.id == task) {
                return Some((change, place));
            }
        }
        None
    }
}
