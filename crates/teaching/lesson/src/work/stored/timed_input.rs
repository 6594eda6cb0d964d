//! An input with its time, as it is stored.

use super::input::StoredInput;
use super::is_default;
use crate::Switch;
use crate::work::{Bindings, Owned, TimedInput, UserInput};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use terminal::MachineFile;
use terminal::browser::Address;

#[derive(Serialize, Deserialize)]
pub(in crate::work) struct StoredTimedInput {
    #[serde(rename = "t")]
    pub(super) at: u64,
    #[serde(rename = "d")]
    input: StoredUserInput,
    #[serde(rename = "s", default, skip_serializing_if = "Option::is_none")]
    bindings: Option<StoredBindings>,
    #[serde(rename = "c", default, skip_serializing_if = "is_default")]
    continues: bool,
}

#[derive(Serialize, Deserialize)]
struct StoredBindings {
    #[serde(rename = "q", default, skip_serializing_if = "is_default")]
    quiet: bool,
    #[serde(rename = "m", default, skip_serializing_if = "BTreeMap::is_empty")]
    meant: BTreeMap<String, String>,
}

#[derive(Serialize, Deserialize)]
enum StoredUserInput {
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

impl From<TimedInput> for StoredTimedInput {
    fn from(TimedInput { at, input, bindings, continues }: TimedInput) -> Self {
        let bindings = bindings.map(|Bindings { quiet, meant }| StoredBindings { quiet, meant });
        Self { at, input: input.into(), bindings, continues }
    }
}

impl From<StoredTimedInput> for TimedInput {
    fn from(StoredTimedInput { at, input, bindings, continues }: StoredTimedInput) -> Self {
        let bindings = bindings.map(|StoredBindings { quiet, meant }| Bindings { quiet, meant });
        Self { at, input: input.into(), bindings, continues }
    }
}

impl From<UserInput> for StoredUserInput {
    fn from(input: UserInput) -> Self {
        match input {
            UserInput::Workbench(input) => Self::Input(input.into()),
            UserInput::Answer { id, value } => Self::Answer { id, value },
            UserInput::Hint => Self::Hint,
            UserInput::Skip => Self::Skip,
            UserInput::Own(Owned::Text { file: MachineFile { machine, path }, text }) => {
                Self::Own(StoredOwned::Text { file: StoredPath { machine, path }, text })
            }
            UserInput::Own(Owned::Steps(steps)) => Self::Own(StoredOwned::Steps(steps)),
            UserInput::Traffic(Switch::On(Address { is_secure, host, port, path })) => {
                Self::Traffic(StoredTraffic::On { is_secure, host, port, path })
            }
            UserInput::Traffic(Switch::Off) => Self::Traffic(StoredTraffic::Off),
        }
    }
}

impl From<StoredUserInput> for UserInput {
    fn from(stored: StoredUserInput) -> Self {
        match stored {
            StoredUserInput::Input(input) => Self::Workbench(input.into()),
            StoredUserInput::Answer { id, value } => Self::Answer { id, value },
            StoredUserInput::Hint => Self::Hint,
            StoredUserInput::Skip => Self::Skip,
            StoredUserInput::Own(StoredOwned::Text {
                file: StoredPath { machine, path },
                text,
            }) => Self::Own(Owned::Text { file: MachineFile { machine, path }, text }),
            StoredUserInput::Own(StoredOwned::Steps(steps)) => Self::Own(Owned::Steps(steps)),
            StoredUserInput::Traffic(StoredTraffic::On { is_secure, host, port, path }) => {
                Self::Traffic(Switch::On(Address { is_secure, host, port, path }))
            }
            StoredUserInput::Traffic(StoredTraffic::Off) => Self::Traffic(Switch::Off),
        }
    }
}
