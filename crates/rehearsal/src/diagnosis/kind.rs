//! The causes that a student is told, each with its place in a stack file and its advice.

use crate::report::cause::{CHECK, CONSTRAINTS, Keys, LABELS, MEMORY, VOLUMES};
use locale::{Text, text};
use serde::{Deserialize, Serialize};

/// The cause of a [`Diagnosis`](super::Diagnosis). A list shows the causes in this order, so one
/// that follows from another comes after it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Kind {
    Refused,
    MissingSecret,
    MissingConfig,
    MissingNetwork,
    ChangedContents,
    NoLeader,
    UnsetVariable,
    Constraint,
    Reservation,
    HostPort,
    NoNode,
    NoAddress,
    MistypedImage,
    MissingImage,
    LocalImage,
    MissingLogin,
    PullFails,
    MissingPath,
    Rejected,
    OldApi,
    OutOfMemory,
    WrongCheckPort,
    MissingCheckProgram,
    Unhealthy,
    Crashes,
    Ends,
    WrongPort,
    LoopbackOnly,
    NoCommonNetwork,
    UnknownHost,
    CallsItself,
    WrongUpstreamPort,
    DatabaseRefuses,
    WrongPortLabel,
    MisplacedLabels,
    WrongProxyNetwork,
    ProxyOnWorker,
    NotRouted,
    UnknownImage,
    NotModelled,
    WaitsForPeer,
    Unknown,
}

impl Kind {
    /// Whether the simulator is the cause or may be, so that the student has nothing to correct.
    #[must_use]
    pub const fn is_lab_limit(self) -> bool {
        matches!(self, Self::UnknownImage | Self::NotModelled)
    }

    /// The keys below a service at which the cause is written, and what to do about it.
    #[rustfmt::skip]
    pub(super) const fn row(self) -> (Keys, Text) {
        match self {
            Self::Refused | Self::MissingSecret | Self::MissingConfig | Self::MissingNetwork
            | Self::ChangedContents | Self::UnsetVariable => (&[], text!("diagnose.advice.repeat")),
            Self::NoLeader => (&[], text!("diagnose.advice.no-leader")),
            Self::Constraint => (CONSTRAINTS, text!("diagnose.advice.constraint")),
            Self::Reservation => (RESERVATIONS, text!("diagnose.advice.reservation")),
            Self::HostPort => (&["ports"], text!("diagnose.advice.host-port")),
            Self::NoNode => (&["deploy"], text!("diagnose.advice.no-node")),
            Self::NoAddress => (&["networks"], text!("diagnose.advice.no-address")),
            Self::MistypedImage => (&["image"], text!("diagnose.advice.mistyped-image")),
            Self::MissingImage => (&["image"], text!("diagnose.advice.missing-image")),
            Self::LocalImage => (&["image"], text!("diagnose.advice.local-image")),
            Self::MissingLogin => (&["image"], text!("diagnose.advice.missing-login")),
            Self::PullFails => (&["image"], text!("diagnose.advice.pull-fails")),
            Self::MissingPath => (VOLUMES, text!("diagnose.advice.missing-path")),
            Self::Rejected => (&[], text!("diagnose.advice.rejected")),
            Self::OldApi => (&["image"], text!("diagnose.advice.old-api")),
            Self::OutOfMemory => (MEMORY, text!("diagnose.advice.out-of-memory")),
            Self::WrongCheckPort => (CHECK, text!("diagnose.advice.wrong-check-port")),
            Self::MissingCheckProgram => (CHECK, text!("diagnose.advice.missing-check-program")),
            Self::Unhealthy => (CHECK, text!("diagnose.advice.unhealthy")),
            Self::Crashes => (&[], text!("diagnose.advice.crashes")),
            Self::Ends => (&["command"], text!("diagnose.advice.ends")),
            Self::WrongPort => (&["ports"], text!("diagnose.advice.wrong-port")),
            Self::LoopbackOnly => (&[], text!("diagnose.advice.loopback-only")),
            Self::NoCommonNetwork => (&["networks"], text!("diagnose.advice.no-common-network")),
            Self::UnknownHost => (&[], text!("diagnose.advice.unknown-host")),
            Self::CallsItself => (&[], text!("diagnose.advice.calls-itself")),
            Self::WrongUpstreamPort => (&[], text!("diagnose.advice.wrong-upstream-port")),
            Self::DatabaseRefuses => (&["environment"], text!("diagnose.advice.database-refuses")),
            Self::WrongPortLabel => (LABELS, text!("diagnose.advice.wrong-port-label")),
            Self::MisplacedLabels => (&["labels"], text!("diagnose.advice.misplaced-labels")),
            Self::WrongProxyNetwork => (&["networks"], text!("diagnose.advice.proxy-network")),
            Self::ProxyOnWorker => (&[], text!("diagnose.advice.proxy-on-worker")),
            Self::NotRouted => (LABELS, text!("diagnose.advice.not-routed")),
            Self::UnknownImage => (&["image"], text!("diagnose.advice.unknown-image")),
            Self::NotModelled => (&[], text!("diagnose.advice.not-modelled")),
            Self::WaitsForPeer => (&[], text!("diagnose.advice.waits-for-peer")),
            Self::Unknown => (&[], text!("diagnose.advice.unknown")),
        }
    }

    /// The advice, after a step that names something of the student's.
    pub(super) fn advice_after(self, first_step: &str) -> String {
        let (_, advice) = self.row();
        format!("{first_step} {advice}")
    }
}

pub(super) const QUOTED_LINES: usize = 3;

const RESERVATIONS: Keys = &["deploy", "resources", "reservations"];

/// A cause that has been found, before its line and its evidence are looked up.
pub(super) struct Explanation {
    pub(super) kind: Kind,
    pub(super) sentence: String,
    /// The wrong value, by which its line is found.
    pub(super) value: Option<String>,
    /// What the lab has found out beside the service's own error and log.
    pub(super) evidence: Vec<String>,
}

impl Explanation {
    pub(super) const fn new(kind: Kind, sentence: String) -> Self {
        Self { kind, sentence, value: None, evidence: Vec::new() }
    }

    pub(super) fn about(self, value: impl ToString) -> Self {
        Self { value: Some(value.to_string()), ..self }
    }

    pub(super) fn shown_by(self, evidence: String) -> Self {
        Self { evidence: vec![evidence], ..self }
    }
}
