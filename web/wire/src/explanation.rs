//! What the player shows: something that happened in the lab, as a few still scenes.

use api::Timestamp;
use lab::Machine;
use serde::{Deserialize, Serialize};

/// All that the player offers at one time.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Playlist {
    /// The oldest first.
    pub explanations: Vec<Explanation>,
    /// The place of the one that opens.
    pub first: usize,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Explanation {
    pub title: String,
    pub scenes: Vec<Scene>,
}

impl Explanation {
    pub const MIN_SCENES: usize = 3;
    pub const MAX_SCENES: usize = 6;
}

/// One idea. The sentence and the picture are both true of the lab at that instant.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Scene {
    /// The scenes of a request have none.
    pub at: Option<Timestamp>,
    pub sentence: String,
    /// They keep their places in all scenes of an explanation.
    pub actors: Vec<Actor>,
    pub arrows: Vec<Arrow>,
}

/// A machine, a client, or the tasks that have no node.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Actor {
    pub machine: Option<Machine>,
    pub name: String,
    /// Its role, or what is wrong with it.
    pub state: String,
    pub detail: String,
    pub tone: Tone,
    pub chips: Vec<Chip>,
}

/// A task, a container or a part of a machine.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Chip {
    pub name: String,
    pub state: String,
    pub tone: Tone,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum Tone {
    #[default]
    Plain,
    Leader,
    Running,
    /// A task that runs and is new in this explanation, or the station that a request has reached.
    New,
    /// A candidate, or a task that does not run yet.
    Waiting,
    Stopped,
    Fault,
}

/// A message between two actors, given by their places.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Arrow {
    pub from: usize,
    pub to: usize,
    pub label: String,
    pub is_lost: bool,
}
