//! An input to the lab as it is stored.

use super::fault::StoredFault;
use super::key::StoredKey;
use super::supply::StoredSupply;
use serde::{Deserialize, Serialize};
use terminal::{Browse, LineEdit, WorkbenchInput};

#[derive(Serialize, Deserialize)]
pub(super) enum StoredInput {
    #[serde(rename = "Key")]
    Key {
        #[serde(rename = "machine")]
        machine: String,
        #[serde(rename = "key")]
        key: StoredKey,
    },
    #[serde(rename = "Text")]
    Text {
        #[serde(rename = "machine")]
        machine: String,
        #[serde(rename = "text")]
        text: String,
    },
    #[serde(rename = "Line")]
    Line {
        #[serde(rename = "machine")]
        machine: String,
        #[serde(rename = "line")]
        line: String,
    },
    #[serde(rename = "Insert")]
    Insert {
        #[serde(rename = "machine")]
        machine: String,
        #[serde(rename = "text")]
        text: String,
    },
    #[serde(rename = "Edit")]
    Edit {
        #[serde(rename = "machine")]
        machine: String,
        #[serde(rename = "move_before")]
        move_before: i32,
        #[serde(rename = "deleted")]
        deleted: u32,
        #[serde(rename = "text")]
        text: String,
        #[serde(rename = "move_after")]
        move_after: i32,
    },
    #[serde(rename = "Interrupt")]
    Interrupt {
        #[serde(rename = "machine")]
        machine: String,
    },
    #[serde(rename = "Eof")]
    Eof {
        #[serde(rename = "machine")]
        machine: String,
    },
    #[serde(rename = "Fault")]
    Fault(StoredFault),
    #[serde(rename = "Request")]
    Request {
        #[serde(rename = "host")]
        host: String,
        #[serde(rename = "port")]
        port: u16,
        #[serde(rename = "path")]
        path: String,
        #[serde(rename = "from")]
        from: Option<String>,
    },
    #[serde(rename = "Resize")]
    Resize {
        #[serde(rename = "machine")]
        machine: String,
        #[serde(rename = "columns")]
        columns: u32,
        #[serde(rename = "rows")]
        rows: u32,
    },
    #[serde(rename = "Tidy")]
    Tidy,
    #[serde(rename = "AddMachine")]
    AddMachine {
        #[serde(rename = "name")]
        name: String,
    },
    #[serde(rename = "PutFile")]
    PutFile {
        #[serde(rename = "machine")]
        machine: String,
        #[serde(rename = "path")]
        path: String,
        #[serde(rename = "content")]
        content: Vec<u8>,
    },
    #[serde(rename = "SaveFile")]
    SaveFile {
        #[serde(rename = "machine")]
        machine: String,
        #[serde(rename = "path")]
        path: String,
        #[serde(rename = "text")]
        text: String,
    },
    #[serde(rename = "Browse")]
    Browse(StoredBrowse),
    #[serde(rename = "Supply")]
    Supply(StoredSupply),
}

impl From<WorkbenchInput> for StoredInput {
    fn from(input: WorkbenchInput) -> Self {
        match input {
            WorkbenchInput::Key { machine, key } => Self::Key { machine, key: key.into() },
            WorkbenchInput::Text { machine, text } => Self::Text { machine, text },
            WorkbenchInput::Line { machine, line } => Self::Line { machine, line },
            WorkbenchInput::Insert { machine, text } => Self::Insert { machine, text },
            WorkbenchInput::Edit { machine, edit } => {
                let LineEdit { move_before, deleted, text, move_after } = edit;
                Self::Edit { machine, move_before, deleted, text, move_after }
            }
            WorkbenchInput::Interrupt { machine } => Self::Interrupt { machine },
            WorkbenchInput::Eof { machine } => Self::Eof { machine },
            WorkbenchInput::Fault(fault) => Self::Fault(fault.into()),
            WorkbenchInput::Request { host, port, path, from } => {
                Self::Request { host, port, path, from }
            }
            WorkbenchInput::Resize { machine, columns, rows } => {
                Self::Resize { machine, columns, rows }
            }
            WorkbenchInput::Tidy => Self::Tidy,
            WorkbenchInput::AddMachine { name } => Self::AddMachine { name },
            WorkbenchInput::PutFile { machine, path, content } => {
                Self::PutFile { machine, path, content }
            }
            WorkbenchInput::SaveFile { machine, path, text } => {
                Self::SaveFile { machine, path, text }
            }
            WorkbenchInput::Browse(browse) => Self::Browse(browse.into()),
            WorkbenchInput::Supply(supply) => Self::Supply(supply.into()),
        }
    }
}

impl From<StoredInput> for WorkbenchInput {
    fn from(stored: StoredInput) -> Self {
        match stored {
            StoredInput::Key { machine, key } => Self::Key { machine, key: key.into() },
            StoredInput::Text { machine, text } => Self::Text { machine, text },
            StoredInput::Line { machine, line } => Self::Line { machine, line },
            StoredInput::Insert { machine, text } => Self::Insert { machine, text },
            StoredInput::Edit { machine, move_before, deleted, text, move_after } => {
                Self::Edit { machine, edit: LineEdit { move_before, deleted, text, move_after } }
            }
            StoredInput::Interrupt { machine } => Self::Interrupt { machine },
            StoredInput::Eof { machine } => Self::Eof { machine },
            StoredInput::Fault(fault) => Self::Fault(fault.into()),
            StoredInput::Request { host, port, path, from } => {
                Self::Request { host, port, path, from }
            }
            StoredInput::Resize { machine, columns, rows } => {
                Self::Resize { machine, columns, rows }
            }
            StoredInput::Tidy => Self::Tidy,
            StoredInput::AddMachine { name } => Self::AddMachine { name },
            StoredInput::PutFile { machine, path, content } => {
                Self::PutFile { machine, path, content }
            }
            StoredInput::SaveFile { machine, path, text } => Self::SaveFile { machine, path, text },
            StoredInput::Browse(browse) => Self::Browse(browse.into()),
            StoredInput::Supply(supply) => Self::Supply(supply.into()),
        }
    }
}

#[derive(Serialize, Deserialize)]
pub(super) enum StoredBrowse {
    #[serde(rename = "Open")]
    Open(String),
    #[serde(rename = "Follow")]
    Follow(String),
    #[serde(rename = "Post")]
    Post {
        #[serde(rename = "to")]
        to: String,
        #[serde(rename = "form")]
        form: String,
    },
    #[serde(rename = "Reload")]
    Reload,
    #[serde(rename = "Back")]
    Back,
    #[serde(rename = "Trust")]
    Trust,
    #[serde(rename = "Reconnect")]
    Reconnect,
}

impl From<Browse> for StoredBrowse {
    fn from(browse: Browse) -> Self {
        match browse {
            Browse::Open(address) => Self::Open(address),
            Browse::Follow(address) => Self::Follow(address),
            Browse::Post { to, form } => Self::Post { to, form },
            Browse::Reload => Self::Reload,
            Browse::Back => Self::Back,
            Browse::Trust => Self::Trust,
            Browse::Reconnect => Self::Reconnect,
        }
    }
}

impl From<StoredBrowse> for Browse {
    fn from(stored: StoredBrowse) -> Self {
        match stored {
            StoredBrowse::Open(address) => Self::Open(address),
            StoredBrowse::Follow(address) => Self::Follow(address),
            StoredBrowse::Post { to, form } => Self::Post { to, form },
            StoredBrowse::Reload => Self::Reload,
            StoredBrowse::Back => Self::Back,
            StoredBrowse::Trust => Self::Trust,
            StoredBrowse::Reconnect => Self::Reconnect,
        }
    }
}
