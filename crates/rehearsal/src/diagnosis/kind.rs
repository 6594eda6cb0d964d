//! The causes that a student is told, each with its place in a stack file and its advice.

use crate::report::cause::{CHECK, CONSTRAINTS, Keys, LABELS, MEMORY, VOLUMES};
use locale::{Text, text};
use serde::{Deserialize, Serialize};

/// The cause of a [`Diagnosis`](super::Diagnosis). A list shows the causes in this order, so one
/// that follows from another comes after it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[allow(missing_docs, reason = "the texts of `diagnosis.*` describe each")]
pub enum Kind {
    Refused,
    MissingSecret,
    MissingConfig,
    MissingNetwork,
    NoLeader,
    UnsetVariable,
    Constraint,
    Reservation,
    HostPort,
    NoNode,
    NoAddress,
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
            | Self::UnsetVariable => (&[], text!("diagnosis.advice.repeat")),
            Self::NoLeader => (&[], text!("diagnosis.advice.no-leader")),
            Self::Constraint => (CONSTRAINTS, text!("diagnosis.advice.constraint")),
            Self::Reservation => (RESERVATIONS, text!("diagnosis.advice.reservation")),
            Self::HostPort => (&["ports"], text!("diagnosis.advice.host-port")),
            Self::NoNode => (&["deploy"], text!("diagnosis.advice.no-node")),
            Self::NoAddress => (&["networks"], text!("diagnosis.advice.no-address")),
            Self::MissingImage => (&["image"], text!("diagnosis.advice.missing-image")),
            Self::LocalImage => (&["image"], text!("diagnosis.advice.local-image")),
            Self::MissingLogin => (&["image"], text!("diagnosis.advice.missing-login")),
            Self::PullFails => (&["image"], text!("diagnosis.advice.pull-fails")),
            Self::MissingPath => (VOLUMES, text!("diagnosis.advice.missing-path")),
            Self::Rejected => (&[], text!("diagnosis.advice.rejected")),
            Self::OldApi => (&["image"], text!("diagnosis.advice.old-api")),
            Self::OutOfMemory => (MEMORY, text!("diagnosis.advice.out-of-memory")),
            Self::WrongCheckPort => (CHECK, text!("diagnosis.advice.wrong-check-port")),
            Self::MissingCheckProgram => (CHECK, text!("diagnosis.advice.missing-check-program")),
            Self::Unhealthy => (CHECK, text!("diagnosis.advice.unhealthy")),
            Self::Crashes => (&[], text!("diagnosis.advice.crashes")),
            Self::Ends => (&["command"], text!("diagnosis.advice.ends")),
            Self::WrongPort => (&["ports"], text!("diagnosis.advice.wrong-port")),
            Self::LoopbackOnly => (&[], text!("diagnosis.advice.loopback-only")),
            Self::NoCommonNetwork => (&["networks"], text!("diagnosis.advice.no-common-network")),
            Self::UnknownHost => (&[], text!("diagnosis.advice.unknown-host")),
            Self::CallsItself => (&[], text!("diagnosis.advice.calls-itself")),
            Self::WrongUpstreamPort => (&[], text!("diagnosis.advice.wrong-upstream-port")),
            Self::DatabaseRefuses => (&["environment"], text!("diagnosis.advice.database-refuses")),
            Self::WrongPortLabel => (LABELS, text!("diagnosis.advice.wrong-port-label")),
            Self::MisplacedLabels => (&["labels"], text!("diagnosis.advice.misplaced-labels")),
            Self::WrongProxyNetwork => (&["networks"], text!("diagnosis.advice.proxy-network")),
            Self::ProxyOnWorker => (&[], text!("diagnosis.advice.proxy-on-worker")),
            Self::NotRouted => (LABELS, text!("diagnosis.advice.not-routed")),
            Self::UnknownImage => (&["image"], text!("diagnosis.advice.unknown-image")),
            Self::NotModelled => (&[], text!("diagnosis.advice.not-modelled")),
            Self::WaitsForPeer => (&[], text!("diagnosis.advice.waits-for-peer")),
            Self::Unknown => (&[], text!("diagnosis.advice.unknown")),
        }
    }

    /// The advice, after a step that names something of the student's.
    pub(super) fn advice_after(self, first_step: &str) -> String {
        let (_, advice) = self.row();
        format!("{first_step} {advice}")
    }
}

const RESERVATIONS: Keys = &["deploy", "resources", "reservations"];

/// A cause that has been found, before its line and its evidence are looked up.
pub(super) struct Explanation {
    pub(super) kind: Kind,
    pub(super) sentence: String,
    /// The wrong value, by which its line is found.
    pub(super) value: Option<String>,
    /// What the lab has found out beside the service's own error and log.
    pub(super) evidence: Option<String>,
}

impl Explanation {
    pub(super) const fn new(kind: Kind, sentence: String) -> Self {
        Self { kind, sentence, value: None, evidence: None }
    }

    pub(super) fn about(self, value: impl ToString) -> Self {
        Self { value: Some(value.to_string()), ..self }
    }

    pub(super) fn shown_by(self, evidence: String) -> Self {
        Self { evidence: Some(evidence), ..self }
    }
}
