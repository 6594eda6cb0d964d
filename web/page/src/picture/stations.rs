//! The stations of a request, as places on the map.

use lab::{Hop, HttpReply};

/// Where a reply went: by the places of the cards on the map.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Stations {
    /// The machine that was asked.
    pub(crate) entry: Option<usize>,
    /// The service, if the request went through the mesh.
    pub(crate) service: Option<api::ServiceId>,
    /// The machine that answered.
    pub(crate) end: Option<usize>,
    /// The task that answered.
    pub(crate) task: Option<api::TaskId>,
}

/// The stations of a reply.
pub(crate) fn stations(reply: &HttpReply) -> Stations {
    let mut found = Stations::default();
    for hop in &reply.path {
        match hop {
            Hop::From(_) => {}
            Hop::Port { machine, .. } => found.entry = Some(machine.0 as usize),
            Hop::Ingress { service, .. } => found.service = Some(*service),
            Hop::Task { machine, task, .. } => {
                found.end = Some(machine.0 as usize);
                found.task = Some(*task);
            }
            Hop::Container { machine, .. } => found.end = Some(machine.0 as usize),
        }
    }
    found
}
