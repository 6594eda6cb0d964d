//! The rules. Each is a pure function from observations to a cause or a [`Ruling`], and the table
//! of its cases stands below it. No rule sees a lab, a file or a log.

pub(crate) mod answer;
pub(crate) mod data;
pub(crate) mod outage;
pub(crate) mod restart;
pub(crate) mod update;

use crate::report::cause::Cause;
use crate::report::{Code, Level};

/// A finding without its words.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Ruling {
    pub(crate) cause: Cause,
    pub(crate) code: Code,
    pub(crate) level: Level,
}

impl From<Cause> for Ruling {
    fn from(cause: Cause) -> Self {
        let (code, level, _) = cause.row();
        Self { cause, code, level }
    }
}

impl Cause {
    /// Its ruling with another level than the usual one.
    pub(crate) fn at_level(self, level: Level) -> Ruling {
        Ruling { level, ..self.into() }
    }

    /// Its ruling with another code than the usual one.
    pub(crate) fn with_code(self, code: Code) -> Ruling {
        Ruling { code, ..self.into() }
    }

    /// Its ruling where the real server may well behave otherwise.
    pub(crate) const fn in_doubt(self) -> Ruling {
        Ruling { cause: self, code: Code::NotTested, level: Level::Unknown }
    }
}
