//! Why a service does not work. The free lab, the rehearsal and the coach all ask here.
//!
//! | module | what it does |
//! |---|---|
//! | [`task`] | tells how one task fails |
//! | `observation`, `endpoints` | watch services until they settle, and call their ports |
//! | `trouble`, `peers` | choose one cause |
//! | `limits`, `blame` | tell whether the simulator may be to blame |
//! | `explanation`, `image`, `refusal`, `kind` | find the details, and word them for a student |
//! | `source`, `unset` | find the line of the stack file, and its unset variables |
//! | `examination` | does all that on a copy of a running lab |
//!
//! The coach uses the first row, and the rehearsal the first four.
//!
//! **Invariant:** a cause is named only if the lab has seen it. Anything else is
//! [`Kind::Unknown`], with the log.

pub(crate) mod blame;
pub(crate) mod endpoints;
mod examination;
mod explanation;
mod image;
mod kind;
pub(crate) mod limits;
pub(crate) mod observation;
pub(crate) mod peers;
mod refusal;
mod source;
pub mod task;
pub(crate) mod trouble;
mod unset;

pub use examination::{Examination, Prognosis};
pub use kind::Kind;
pub use refusal::of_refusal;

use serde::{Deserialize, Serialize};

/// Why one service does not work, or why Docker has refused a deployment. Its sentences are in the
/// reader's language, and have code between backticks.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Diagnosis {
    /// The service's name in the swarm, or the refused command.
    pub subject: String,
    /// The cause.
    pub kind: Kind,
    /// The cause in one sentence.
    pub sentence: String,
    /// Lines of Docker or of the program that show it.
    pub evidence: Vec<String>,
    /// The command that shows those lines on a real server.
    pub inspection: Option<String>,
    /// Where the cause is written.
    pub place: Option<FileLine>,
    /// What to do.
    pub advice: String,
    /// The command that does it, if one does.
    pub fix: Option<String>,
    /// The machine on which its commands are typed.
    pub machine: String,
}

/// A line of a machine's file.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct FileLine {
    /// The file.
    pub file: terminal::MachineFile,
    /// The line's number, from 1.
    pub number: u32,
    /// The line, without its indentation.
    pub text: String,
}
