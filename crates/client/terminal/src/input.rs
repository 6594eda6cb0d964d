//! What a person does to a workbench, and the log of it.

use crate::browser::Browse;
use crate::offer::Supply;
use api::Timestamp;
use lab::{Fault, LabConfig};
use serde::{Deserialize, Serialize};
pub use sh::{Key, LineEdit};

/// One act of a person (or of a lesson that plays one).
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum WorkbenchInput {
    /// One key in the terminal of a machine.
    Key {
        /// The terminal's machine.
        machine: String,
        /// Which key.
        key: Key,
    },
    /// Typed or pasted text; several lines run in order.
    Text {
        /// The terminal's machine.
        machine: String,
        /// The text; `\n` is Enter.
        text: String,
    },
    /// A whole command line typed at the prompt, and Enter. What stood in the line is replaced.
    /// While a command runs it waits like any type-ahead.
    Line {
        /// The terminal's machine.
        machine: String,
        /// The line, without its end; further lines of a here-document may follow.
        line: String,
    },
    /// A command put into the prompt without running it.
    Insert {
        /// The terminal's machine.
        machine: String,
        /// Replaces what stands in the line.
        text: String,
    },
    /// One change of the line at the prompt, in place of many keys.
    Edit {
        /// The terminal's machine.
        machine: String,
        /// The change.
        edit: LineEdit,
    },
    /// Ctrl+C.
    Interrupt {
        /// The terminal's machine.
        machine: String,
    },
    /// Ctrl+D.
    Eof {
        /// The terminal's machine.
        machine: String,
    },
    /// Something breaks, or is mended.
    Fault(Fault),
    /// A request made on the map, from outside unless `from` names a machine.
    Request {
        /// Machine name or address.
        host: String,
        /// Port.
        port: u16,
        /// Path with its slash.
        path: String,
        /// The machine that asks; absent: the learner's browser.
        from: Option<String>,
    },
    /// A terminal has another size, in characters.
    Resize {
        /// The terminal's machine.
        machine: String,
        /// Width.
        columns: u32,
        /// Height.
        rows: u32,
    },
    /// All terminals as new: no scroll-back, no history, `$?` 0. What a lesson's hidden set-up
    /// typed is not the learner's.
    Tidy,
    /// One machine more.
    AddMachine {
        /// Its name.
        name: String,
    },
    /// Contents of a file of a machine (a lesson's `file` block, a dropped file).
    PutFile {
        /// Which machine.
        machine: String,
        /// Absolute path; missing directories are made.
        path: String,
        /// New contents.
        content: Vec<u8>,
    },
    /// The page's editor saves a file. A lesson sees it as it sees `nano PATH`.
    SaveFile {
        /// Which machine.
        machine: String,
        /// Absolute path; missing directories are made.
        path: String,
        /// New contents.
        text: String,
    },
    /// Something is done in the small browser.
    Browse(Browse),
    /// The lab gets what it has offered under a line.
    Supply(Supply),
}

/// An input and when it came.
#[derive(Clone, Debug, PartialEq)]
pub struct Logged {
    /// Simulated time.
    pub at: Timestamp,
    /// The input itself.
    pub input: WorkbenchInput,
}

/// Everything that made a workbench what it is: replaying it gives an equal workbench.
#[derive(Clone, Debug, PartialEq)]
pub struct InputLog {
    /// The lab at its start.
    pub config: LabConfig,
    /// In order; times never go back.
    pub inputs: Vec<Logged>,
}
