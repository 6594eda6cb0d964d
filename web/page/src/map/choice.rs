//! What the learner has clicked on the map, and which units that lights.

use crate::picture::{Card, Lane, Picture, Scope, Unit};
use api::TaskId;
use lab::Machine;
use wire::Picked;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Choice {
    Machine(String),
    Service {
        swarm: usize,
        name: String,
    },
    Task(TaskId),
    Network {
        scope: Scope,
        name: String,
    },
    /// A fold or a container: the units of these families on a machine, or without one.
    Units {
        machine: Option<Machine>,
        families: Vec<String>,
    },
    /// All services, networks and shelves, for those that have no room on the map.
    Inventory,
    /// The latest changes of the swarm.
    Changes,
}

impl Choice {
    pub(crate) fn of_lane(lane: &Lane) -> Self {
        Self::Network { scope: lane.scope, name: lane.name.clone() }
    }

    /// The choice of a thing that the simulator names, if the map has it.
    pub(super) fn of(picked: &Picked, picture: &Picture) -> Option<Self> {
        let choice = match picked {
            Picked::Machine(name) => Self::Machine(name.clone()),
            Picked::Service(name) => {
                Self::Service { swarm: picture.main_swarm?, name: name.clone() }
            }
            Picked::Task(id) => Self::Task(*id),
        };
        choice.exists(picture).then_some(choice)
    }

    /// What a click on a tile chooses.
    pub(crate) fn of_units(card: Option<&Card>, units: &[&Unit]) -> Self {
        if let [Unit { task: Some(task), .. }] = units {
            return Self::Task(task.id);
        }
        let mut families: Vec<String> = units.iter().map(|unit| unit.family.clone()).collect();
        families.dedup();
        Self::Units { machine: card.map(Card::machine), families }
    }

    pub(super) fn exists(&self, picture: &Picture) -> bool {
        match self {
            Self::Machine(name) => picture.cards.iter().any(|card| card.name == *name),
            Self::Service { swarm, name } => picture.service(*swarm, name).is_some(),
            Self::Network { .. } => picture.lanes.iter().any(|lane| self.is_on(picture, lane)),
            Self::Task(_) | Self::Units { .. } => {
                picture.units().any(|(card, unit)| self.holds(card, unit))
            }
            Self::Inventory | Self::Changes => true,
        }
    }

    /// The thing about which the simulator has decisions and a log. It knows only the main swarm.
    pub(super) fn picked(&self, picture: &Picture) -> Option<Picked> {
        match self {
            Self::Machine(name) => Some(Picked::Machine(name.clone())),
            Self::Service { swarm, name } => {
                (picture.main_swarm == Some(*swarm)).then(|| Picked::Service(name.clone()))
            }
            Self::Task(id) => {
                let (card, _) = picture.task(*id)?;
                card.is_none_or(|own| own.swarm == picture.main_swarm).then_some(Picked::Task(*id))
            }
            Self::Network { .. } | Self::Units { .. } | Self::Inventory | Self::Changes => None,
        }
    }

    /// Whether a unit is the chosen thing, or a part of it.
    pub(crate) fn holds(&self, card: Option<&Card>, unit: &Unit) -> bool {
        match self {
            Self::Service { swarm, name } => {
                let is_in_swarm = card.is_none_or(|card| card.swarm == Some(*swarm));
                is_in_swarm && unit.task.is_some() && unit.family == *name
            }
            Self::Task(id) => unit.task_id() == Some(*id),
            Self::Units { machine, families } => {
                card.map(Card::machine) == *machine && families.contains(&unit.family)
            }
            Self::Machine(_) | Self::Network { .. } | Self::Inventory | Self::Changes => false,
        }
    }

    /// Whether a lane is the chosen network, or one on which the chosen service can call others.
    pub(crate) fn is_on(&self, picture: &Picture, lane: &Lane) -> bool {
        match self {
            Self::Network { scope, name } => lane.scope == *scope && lane.name == *name,
            Self::Service { .. } => {
                let mut own = picture.placed().filter(|(card, unit)| self.holds(Some(card), unit));
                !lane.is_ingress && own.any(|(card, unit)| lane.has(card, unit))
            }
            Self::Machine(_)
            | Self::Task(_)
            | Self::Units { .. }
            | Self::Inventory
            | Self::Changes => false,
        }
    }

    /// Whether a unit is on the chosen network, or within the chosen service's reach. Other choices
    /// light nothing and dim nothing.
    pub(crate) fn lights(
        &self,
        picture: &Picture,
        card: Option<&Card>,
        unit: &Unit,
    ) -> Option<bool> {
        match (self, card) {
            (Self::Network { .. }, Some(card)) => {
                let mut chosen = picture.lanes.iter().filter(|lane| self.is_on(picture, lane));
                Some(chosen.any(|lane| lane.has(card, unit)))
            }
            (Self::Service { .. }, Some(card)) if !self.holds(Some(card), unit) => {
                let mut own = picture.placed().filter(|(home, own)| self.holds(Some(home), own));
                Some(own.any(|caller| picture.can_reach(caller, (card, unit))))
            }
            (Self::Network { .. } | Self::Service { .. }, _) => Some(self.holds(card, unit)),
            (
                Self::Machine(_)
                | Self::Task(_)
                | Self::Units { .. }
                | Self::Inventory
                | Self::Changes,
                _,
            ) => None,
        }
    }
}
