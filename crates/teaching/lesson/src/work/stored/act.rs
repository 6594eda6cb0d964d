//! An act as it is stored.

use super::input::StoredInput;
use super::is_default;
use crate::Switch;
use crate::work::{Act, Deed, Owned, Sense};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use terminal::MachineFile;
use terminal::browser::Address;

#[derive(Serialize, Deserialize)]
pub(in crate::work) struct StoredAct {
    #[serde(rename = "t")]
    pub(super) at: u64,
    #[serde(rename = "d")]
    deed: StoredDeed,
    #[serde(rename = "s", default, skip_serializing_if = "Option::is_none")]
    sense: Option<StoredSense>,
    #[serde(rename = "c", default, skip_serializing_if = "is_default")]
    continues: bool,
}

#[derive(Serialize, Deserialize)]
struct StoredSense {
    #[serde(rename = "q", default, skip_serializing_if = "is_default")]
    quiet: bool,
    #[serde(rename = "m", default, skip_serializing_if = "BTreeMap::is_empty")]
    meant: BTreeMap<String, String>,
}

#[derive(Serialize, Deserialize)]
enum StoredDeed {
    #[serde(rename = "i")]
    Input(StoredInput),
    #[serde(rename = "a")]
    Answer {
        #[serde(rename = "id")]
        id: String,
        #[serde(rename = "value")]
        value: String,
    },
    #[serde(rename = "h")]
    Hint,
    #[serde(rename = "k")]
    Skip,
    #[serde(rename = "o")]
    Own(StoredOwned),
    #[serde(rename = "t")]
    Traffic(StoredTraffic),
}

#[derive(Serialize, Deserialize)]
enum StoredOwned {
    #[serde(rename = "text")]
    Text {
        #[serde(rename = "file")]
        file: StoredPath,
        #[serde(rename = "text")]
        text: String,
    },
    #[serde(rename = "steps")]
    Steps(u32),
}

#[derive(Serialize, Deserialize)]
struct StoredPath {
    #[serde(rename = "machine")]
    machine: String,
    #[serde(rename = "path")]
    path: String,
}

#[derive(Serialize, Deserialize)]
enum StoredTraffic {
    #[serde(rename = "On")]
    On {
        #[serde(rename = "is_secure")]
        is_secure: bool,
        #[serde(rename = "host")]
        host: String,
        #[serde(rename = "port")]
        port: u16,
        #[serde(rename = "path")]
        path: String,
    },
    #[serde(rename = "Off")]
    Off,
}

impl From<Act> for StoredAct {
    fn from(Act { at, deed, sense, continues }: Act) -> Self {
        let sense = sense.map(|Sense { quiet, meant }| StoredSense { quiet, meant });
        Self { at, deed: deed.into(), sense, continues }
    }
}

impl From<StoredAct> for Act {
    fn from(StoredAct { at, deed, sense, continues }: StoredAct) -> Self {
        let sense = sense.map(|StoredSense { quiet, meant }| Sense { quiet, meant });
        Self { at, deed: deed.into(), sense, continues }
    }
}

impl From<Deed> for StoredDeed {
    fn from(deed: Deed) -> Self {
        match deed {
            Deed::Input(input) => Self::Input(input.into()),
            Deed::Answer { id, value } => Self::Answer { id, value },
            Deed::Hint => Self::Hint,
            Deed::Skip => Self::Skip,
            Deed::Own(Owned::Text { file: MachineFile { machine, path }, text }) => {
                Self::Own(StoredOwned::Text { file: StoredPath { machine, path }, text })
            }
            Deed::Own(Owned::Steps(steps)) => Self::Own(StoredOwned::Steps(steps)),
            Deed::Traffic(Switch::On(Address { is_secure, host, port, path })) => {
                Self::Traffic(StoredTraffic::On { is_secure, host, port, path })
            }
            Deed::Traffic(Switch::Off) => Self::Traffic(StoredTraffic::Off),
        }
    }
}

impl From<StoredDeed> for Deed {
    fn from(stored: StoredDeed) -> Self {
        match stored {
            StoredDeed::Input(input) => Self::Input(input.into()),
            StoredDeed::Answer { id, value } => Self::Answer { id, value },
            StoredDeed::Hint => Self::Hint,
            StoredDeed::Skip => Self::Skip,
            StoredDeed::Own(StoredOwned::Text { file: StoredPath { machine, path }, text }) => {
                Self::Own(Owned::Text { file: MachineFile { machine, path }, text })
            }
            StoredDeed::Own(StoredOwned::Steps(steps)) => Self::Own(Owned::Steps(steps)),
            StoredDeed::Traffic(StoredTraffic::On { is_secure, host, port, path }) => {
                Self::Traffic(Switch::On(Address { is_secure, host, port, path }))
            }
            StoredDeed::Traffic(StoredTraffic::Off) => Self::Traffic(Switch::Off),
        }
    }
}
