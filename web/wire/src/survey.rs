//! What the map needs of a lab, and its view lacks.
//!
//! The simulator takes it again when the view or the lesson has changed. It also does so once a
//! simulated second, because a proxy can read new rules without a change of the view.

use lab::{Lab, ProxyRule, Swarm, VolumeView};
use serde::{Deserialize, Serialize};

/// The swarms, the proxies' rules and the volumes of one instant.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Survey {
    /// In the order of their first machines.
    pub swarms: Vec<Swarm>,
    /// A frame has none while a lesson keeps causes back.
    pub rules: Vec<ProxyRule>,
    /// A frame lacks what a lesson leaves to the student to find.
    pub volumes: Vec<VolumeView>,
}

impl Survey {
    /// The page must not call this, or its program would hold the simulation.
    pub fn of(lab: &Lab) -> Self {
        Self { swarms: lab.swarms(), rules: lab.proxy_rules(), volumes: lab.volume_views() }
    }
}
