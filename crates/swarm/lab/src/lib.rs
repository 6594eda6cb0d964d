//! The simulated cluster: its machines, the network between them, and the clock.
//!
//! | | |
//! |---|---|
//! | holds | one [`Lab`]: every machine (a [`node::Node`]), one event queue |
//! | takes | requests to a machine's daemon, requests through the mesh, faults, time |
//! | gives | answers, replies, a [`View`], a decision log, request traces |
//!
//! Everything in here is a value: clone it, save it, compare it. Nothing happens but in
//! [`Lab::step`], one event at a time, in the order of (instant, order of scheduling).
//!
//! One machine acts at a time (`node_context.rs`). What a lossy link loses is sent again as TCP
//! does, so it comes late.
//!
//! The view is kept up to date piece by piece (`build_view.rs`). Whatever `machine_view` reads
//! there, `shows` must compare, or it goes stale. The fuzzer compares the view with a fresh one.
//!
//! **Invariant:** a machine changes only by its own methods, which get a [`node::NodeContext`].

mod address_owner;
mod build_view;
pub mod call;
pub mod config;
mod container_view;
mod datagram;
pub mod decision_log;
mod dns;
mod established;
mod event;
pub mod fault;
mod faults;
mod firewall;
mod generated_names;
mod github;
mod internet;
pub mod invariants;
mod lab;
mod network;
mod nfs_transport;
mod node_context;
mod ports;
mod proxies;
mod registries;
mod request;
pub mod request_trace;
mod settling;
mod steer;
mod step;
mod swarms;
pub mod ufw;
mod view;

pub use call::{Hop, HttpOutcome, HttpReply, Origin, RequestId};
pub use config::{LabConfig, MAX_MACHINES, machine_names};
pub use container_view::VolumeView;
pub use decision_log::{TraceEvent, TraceLine};
pub use dns::{MAX_DOMAINS, is_domain};
pub use engine::apps::distribution::htpasswd_on_machine as htpasswd;
pub use engine::apps::packages;
pub use engine::apps::profile::{HealthCheck, ImageTraits, Kept, Usage, Writers};
pub use engine::apps::program;
pub use engine::apps::unknown::Behaviour;
pub use engine::apps::{Printed, TraefikVersion, Wanted};
pub use engine::dockerfile::{check as check_dockerfile, only_buildkit};
pub use engine::names::is_generated;
pub use engine::nfs;
/// The parts of a registry, for callers that bring one of their own.
pub use engine::registry;
pub use engine::{DOCKERD_PID, HostStep, HostStepKind, MachineProcess, Pace, VolumeContents};
pub use fault::{Fault, FaultError};
pub use firewall::SWARM_PORTS;
pub use generated_names::Named;
pub use lab::Lab;
/// A leader's decision and its reason.
pub use manager::{Constraint, NoRestart, Refusal, Trace as Decision, Unallocated, node_matches};
pub use node::{Answer, CallId, Hardware, Machine, MachineConfig, Note};
pub use os;
pub use ports::{HostPort, HostServer, PortState};
pub use proxies::ProxyRule;
pub use sim::first_pace;
pub use swarms::Swarm;
pub use ufw::{Ufw, UfwAction, UfwRule, Verdict};
pub use view::{
    ContainerView, LinkView, MachineView, PortView, RaftRole, RaftView, RingView, ServiceView,
    SwarmView, View,
};
