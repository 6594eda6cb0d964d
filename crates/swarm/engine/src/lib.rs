//! MACHINE: one machine's Docker engine and its swarm agent.
//!
//! | folder | what it is |
//! |---|---|
//! | [`engine`] | the local half of the Engine API: requests, jobs and their durations |
//! | `engine/container` | a container as data; how it is made, run, probed, stopped and listed |
//! | `engine/program` | programs in containers: `exec`, and what they ask, write and answer |
//! | `engine/image` | images: kept, pulled, pushed, committed, saved, loaded and removed |
//! | `engine/build` | the builder, classic or in BuildKit's manner |
//! | `engine/network` | networks, endpoints and published ports |
//! | `engine/volume` | volumes, mounts, and the files that a container sees through them |
//! | `engine/daemon` | start and end of dockerd, `daemon.json`, events, `info` and `df` |
//! | [`agent`] | SwarmKit's agent: session, worker, one controller per task, driving the engine |
//! | [`dockerfile`] | the reader of Dockerfiles |
//! | [`registry`] | the images of the course and what a registry answers |
//! | [`names`] | moby's generator of container names |
//!
//! **Invariant:** it knows its own machine only. Whatever lies beyond (registry, other machines,
//! managers) is an effect that goes out and an answer that comes in; time and random draws are
//! arguments.

pub mod agent;
pub mod dockerfile;
pub mod engine;
pub mod names;
pub mod registry;

pub use agent::{Agent, EndpointRecord};
pub use apps;
pub use engine::nfs;
pub use engine::{
    Asker, Bookmark, DOCKERD_PID, Engine, EngineAnswer, EngineEffect, HostStep, HostStepKind,
    MachineFacts, MachineProcess, PROGRAM_CALLS, Pace, VolumeContents, subnet,
};
pub use registry::{Catalog, FetchReply};
