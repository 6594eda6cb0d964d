//! A fault or its repair as it is stored.

use lab::Fault;
use serde::{Deserialize, Serialize};

#[derive(Serialize, Deserialize)]
pub(super) enum StoredFault {
    #[serde(rename = "PowerOff")]
    PowerOff(String),
    #[serde(rename = "PowerOn")]
    PowerOn(String),
    #[serde(rename = "Freeze")]
    Freeze(String),
    #[serde(rename = "Thaw")]
    Thaw(String),
    #[serde(rename = "Cut")]
    Cut(String),
    #[serde(rename = "Heal")]
    Heal(String),
    #[serde(rename = "Slow")]
    Slow(String, u64),
    #[serde(rename = "Split")]
    Split(Vec<Vec<String>>),
    #[serde(rename = "Unsplit")]
    Unsplit,
    #[serde(rename = "DaemonStop")]
    DaemonStop(String),
    #[serde(rename = "DaemonStart")]
    DaemonStart(String),
    #[serde(rename = "DaemonKill")]
    DaemonKill(String),
    #[serde(rename = "KillContainer")]
    KillContainer {
        #[serde(rename = "service")]
        service: String,
        #[serde(rename = "slot")]
        slot: u64,
    },
    #[serde(rename = "PullFail")]
    PullFail(String),
    #[serde(rename = "PullWork")]
    PullWork(String),
    #[serde(rename = "RegistryOff")]
    RegistryOff,
    #[serde(rename = "RegistryOn")]
    RegistryOn,
    #[serde(rename = "Fill")]
    Fill(String),
    #[serde(rename = "Empty")]
    Empty(String),
    #[serde(rename = "Close")]
    Close(String, u16),
    #[serde(rename = "Open")]
    Open(String, u16),
}

impl From<Fault> for StoredFault {
    fn from(fault: Fault) -> Self {
        match fault {
            Fault::PowerOff(machine) => Self::PowerOff(machine),
            Fault::PowerOn(machine) => Self::PowerOn(machine),
            Fault::Freeze(machine) => Self::Freeze(machine),
            Fault::Thaw(machine) => Self::Thaw(machine),
            Fault::Cut(machine) => Self::Cut(machine),
            Fault::Heal(machine) => Self::Heal(machine),
            Fault::Slow(machine, ms) => Self::Slow(machine, ms),
            Fault::Split(groups) => Self::Split(groups),
            Fault::Unsplit => Self::Unsplit,
            Fault::DaemonStop(machine) => Self::DaemonStop(machine),
            Fault::DaemonStart(machine) => Self::DaemonStart(machine),
            Fault::DaemonKill(machine) => Self::DaemonKill(machine),
            Fault::KillContainer { service, slot } => Self::KillContainer { service, slot },
            Fault::PullFail(image) => Self::PullFail(image),
            Fault::PullWork(image) => Self::PullWork(image),
            Fault::RegistryOff => Self::RegistryOff,
            Fault::RegistryOn => Self::RegistryOn,
            Fault::Fill(machine) => Self::Fill(machine),
            Fault::Empty(machine) => Self::Empty(machine),
            Fault::Close(machine, port) => Self::Close(machine, port),
            Fault::Open(machine, port) => Self::Open(machine, port),
        }
    }
}

impl From<StoredFault> for Fault {
    fn from(stored: StoredFault) -> Self {
        match stored {
            StoredFault::PowerOff(machine) => Self::PowerOff(machine),
            StoredFault::PowerOn(machine) => Self::PowerOn(machine),
            StoredFault::Freeze(machine) => Self::Freeze(machine),
            StoredFault::Thaw(machine) => Self::Thaw(machine),
            StoredFault::Cut(machine) => Self::Cut(machine),
            StoredFault::Heal(machine) => Self::Heal(machine),
            StoredFault::Slow(machine, ms) => Self::Slow(machine, ms),
            StoredFault::Split(groups) => Self::Split(groups),
            StoredFault::Unsplit => Self::Unsplit,
            StoredFault::DaemonStop(machine) => Self::DaemonStop(machine),
            StoredFault::DaemonStart(machine) => Self::DaemonStart(machine),
            StoredFault::DaemonKill(machine) => Self::DaemonKill(machine),
            StoredFault::KillContainer { service, slot } => Self::KillContainer { service, slot },
            StoredFault::PullFail(image) => Self::PullFail(image),
            StoredFault::PullWork(image) => Self::PullWork(image),
            StoredFault::RegistryOff => Self::RegistryOff,
            StoredFault::RegistryOn => Self::RegistryOn,
            StoredFault::Fill(machine) => Self::Fill(machine),
            StoredFault::Empty(machine) => Self::Empty(machine),
            StoredFault::Close(machine, port) => Self::Close(machine, port),
            StoredFault::Open(machine, port) => Self::Open(machine, port),
        }
    }
}
