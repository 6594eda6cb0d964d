//! The stored form of saved work, in files, links and browser storage.
//!
//! | module | job |
//! |---|---|
//! | here | a file: its format number, its works and their headers |
//! | `act`, `record` | the stored types, with their conversions from and to the lab's |
//! | `input`, `key`, `fault`, `supply` | the same for what a student does to the lab |
//! | `upgrade` | what formats 1 to 6 leave unsaid |
//!
//! **Invariant:** every stored name is spelled out in this module, so the lab's types can change
//! freely. Reading accepts every format, and writing produces only [`FORMAT`].

mod fault;
mod input;
mod key;
mod metadata;
mod supply;
mod timed_input;
mod upgrade;

pub(super) use metadata::StoredRecord;
pub(super) use timed_input::StoredTimedInput;

use super::{Build, Head, TimedInput, Work, edition};
use crate::format::link::WorkError;
use api::{Legacy, Quirk, Release};
use input::StoredInput;
use serde::de::{DeserializeOwned, IgnoredAny};
use serde::{Deserialize, Serialize};
use terminal::WorkbenchInput;

/// The format that this program writes. Any new stored name or [`Quirk`] needs the next number.
pub const FORMAT: u32 = 7;

#[derive(Serialize, Deserialize)]
struct StoredFile {
    #[serde(rename = "enxame")]
    format: u32,
    #[serde(rename = "works")]
    works: Vec<StoredWork>,
}

#[derive(Serialize, Deserialize)]
pub(super) struct StoredWork {
    #[serde(rename = "enxame")]
    format: u32,
    #[serde(rename = "lesson")]
    lesson: String,
    #[serde(rename = "head")]
    head: StoredHead,
    #[serde(rename = "acts")]
    inputs: Vec<StoredTimedInput>,
    #[serde(rename = "now", default)]
    now: u64,
    #[serde(rename = "seen", default)]
    seen: u64,
    #[serde(rename = "name", default, skip_serializing_if = "Option::is_none")]
    name: Option<String>,
    #[serde(rename = "key", default, skip_serializing_if = "Option::is_none")]
    key: Option<String>,
    #[serde(rename = "record", default, skip_serializing_if = "is_default")]
    record: StoredRecord,
    #[serde(rename = "passed", default, skip_serializing_if = "Option::is_none")]
    passed: Option<u32>,
}

/// A work's header in any format. Browser storage keeps it apart from the inputs.
#[derive(Clone, Serialize, Deserialize)]
pub struct StoredHead {
    /// Only browser storage has the format here, since format 7.
    #[serde(rename = "enxame", default, skip_serializing_if = "Option::is_none")]
    format: Option<u32>,
    #[serde(rename = "seed")]
    seed: u64,
    /// See [`Head::text`].
    #[serde(rename = "text", default, skip_serializing_if = "Option::is_none")]
    pub text: Option<String>,
    /// See [`Head::edition`].
    #[serde(rename = "edition", default, skip_serializing_if = "Option::is_none")]
    pub edition: Option<u64>,
    #[serde(rename = "free", default, skip_serializing_if = "Option::is_none")]
    free: Option<(u32, u32)>,
    #[serde(rename = "are_servers", default, skip_serializing_if = "is_default")]
    are_servers: bool,
    #[serde(rename = "docker", default, skip_serializing_if = "is_default")]
    docker: StoredDocker,
    #[serde(rename = "same_random", default = "upgrade::before_the_field_existed")]
    same_random: bool,
    #[serde(rename = "plain_editors", default = "upgrade::before_the_field_existed")]
    plain_editors: bool,
    #[serde(rename = "first_names", default, skip_serializing_if = "is_default")]
    first_names: bool,
    #[serde(rename = "former_keys", default, skip_serializing_if = "is_default")]
    former_keys: bool,
    #[serde(rename = "abrupt_daemon_stop", default, skip_serializing_if = "is_default")]
    abrupt_daemon_stop: bool,
    #[serde(rename = "build", default, skip_serializing_if = "Option::is_none")]
    build: Option<StoredBuild>,
}

#[derive(Clone, Copy, Default, PartialEq, Serialize, Deserialize)]
enum StoredDocker {
    #[default]
    #[serde(rename = "20.10")]
    V20_10,
    #[serde(rename = "29")]
    V29,
    #[serde(rename = "29.7")]
    V29_7,
}

#[derive(Clone, Serialize, Deserialize)]
struct StoredBuild {
    #[serde(rename = "version")]
    version: String,
    #[serde(rename = "commit")]
    commit: Option<String>,
}

/// What every format has, so that a newer one is refused for the right reason.
#[derive(Deserialize)]
struct Envelope {
    #[serde(rename = "enxame")]
    format: Option<u32>,
    #[serde(rename = "works")]
    works: Option<IgnoredAny>,
}

fn is_default<T: Default + PartialEq>(value: &T) -> bool {
    *value == T::default()
}

fn write(value: &impl Serialize) -> String {
    // Strings, numbers and lists: there is nothing that JSON could refuse.
    serde_json::to_string(value).unwrap_or_default()
}

fn read<T: DeserializeOwned>(text: &str) -> Result<T, WorkError> {
    serde_json::from_str(text).map_err(|error| match error.is_eof() {
        true => WorkError::CutShort(error.to_string()),
        false => WorkError::Damaged(error.to_string()),
    })
}

const fn refuse_newer(format: Option<u32>) -> Result<(), WorkError> {
    match format {
        Some(format) if format > FORMAT => Err(WorkError::Newer(format)),
        Some(_) | None => Ok(()),
    }
}

fn converted<T, U: From<T>>(all: Vec<T>) -> Vec<U> {
    all.into_iter().map(U::from).collect()
}

pub(super) fn work_to_text(work: Work) -> String {
    write(&StoredWork::from(work))
}

/// Works as the text of one file.
#[must_use]
pub fn all_to_text(works: Vec<Work>) -> String {
    write(&StoredFile { format: FORMAT, works: converted(works) })
}

/// The works of a file, which may also hold one alone.
///
/// # Errors
/// See [`WorkError`].
pub fn all_from_text(text: &str) -> Result<Vec<Work>, WorkError> {
    // Some editors put a byte-order mark before a text.
    let text = text.trim_start_matches('\u{feff}');
    let envelope: Envelope = read(text)?;
    refuse_newer(envelope.format)?;
    let works = match envelope.works {
        Some(_) => read::<StoredFile>(text)?.works,
        None => vec![read(text)?],
    };
    works.into_iter().map(Work::try_from).collect()
}

/// The inputs that browser storage holds until they have become acts.
#[must_use]
pub fn inputs_to_text(inputs: &[WorkbenchInput]) -> String {
    write(&converted::<_, StoredInput>(inputs.to_vec()))
}

/// Reads what [`inputs_to_text`] has written.
///
/// # Errors
/// See [`WorkError`].
pub fn inputs_from_text(text: &str) -> Result<Vec<WorkbenchInput>, WorkError> {
    read::<Vec<StoredInput>>(text).map(converted)
}

impl From<Work> for StoredWork {
    fn from(work: Work) -> Self {
        Self {
            format: FORMAT,
            lesson: work.lesson,
            head: StoredHead { format: None, ..work.head.into() },
            inputs: converted(work.inputs),
            now: work.now,
            seen: work.seen,
            name: work.name,
            key: work.key,
            record: work.record.into(),
            passed: work.passed,
        }
    }
}

impl TryFrom<StoredWork> for Work {
    type Error = WorkError;

    fn try_from(mut stored: StoredWork) -> Result<Self, WorkError> {
        refuse_newer(Some(stored.format))?;
        if !stored.inputs.is_sorted_by_key(|act| act.at) {
            return Err(WorkError::Damaged("times go back".into()));
        }
        for name in [&mut stored.name, &mut stored.key].into_iter().flatten() {
            // It reaches a teacher's terminal.
            name.retain(|letter| !letter.is_control());
        }
        let earlier_fingerprint = (stored.format < FORMAT).then(|| edition(&write(&stored)));
        let (head, inputs) = upgrade::upgraded(stored.format, stored.head, stored.inputs);
        Ok(Self {
            lesson: stored.lesson,
            head,
            inputs,
            now: stored.now,
            seen: stored.seen,
            name: stored.name,
            key: stored.key,
            record: stored.record.into(),
            passed: stored.passed,
            earlier_fingerprint,
        })
    }
}

impl StoredHead {
    /// Reads a header from browser storage.
    ///
    /// # Errors
    /// See [`WorkError`].
    pub fn from_text(text: &str) -> Result<Self, WorkError> {
        refuse_newer(read::<Envelope>(text)?.format)?;
        read(text)
    }

    /// The text for browser storage, still in the format in which it was read.
    #[must_use]
    pub fn to_text(&self) -> String {
        write(self)
    }

    /// Whether an earlier format has written it.
    #[must_use]
    pub fn is_outdated(&self) -> bool {
        self.format != Some(FORMAT)
    }

    /// The header and the inputs of a work whose acts are in these JSON lists. The upgrade looks at
    /// the inputs, so the header is fit for a replay only if all of them are given.
    ///
    /// # Errors
    /// See [`WorkError`].
    pub fn with_inputs(self, lists: &[String]) -> Result<(Head, Vec<TimedInput>), WorkError> {
        let mut inputs = Vec::new();
        for list in lists {
            inputs.extend(read::<Vec<StoredTimedInput>>(list)?);
        }
        Ok(upgrade::upgraded(self.format.unwrap_or(upgrade::LAST_UNNAMED_FORMAT), self, inputs))
    }

    #[expect(clippy::disallowed_methods, reason = "only saved work has quirks")]
    fn legacy(&self) -> Legacy {
        let quirks = [
            (self.first_names, Quirk::FirstNames),
            (self.same_random, Quirk::SameRandom),
            (self.plain_editors, Quirk::PlainEditors),
            (self.former_keys, Quirk::FormerKeys),
            (self.abrupt_daemon_stop, Quirk::AbruptDaemonStop),
        ];
        let present = quirks.into_iter().filter(|(is_present, _)| *is_present);
        present.fold(Legacy::default(), |legacy, (_, quirk)| legacy.with(quirk))
    }

    /// The header must have the newest format.
    fn into_head(self) -> Head {
        Head {
            legacy: self.legacy(),
            seed: self.seed,
            text: self.text,
            edition: self.edition,
            free: self.free,
            are_servers: self.are_servers,
            docker: match self.docker {
                StoredDocker::V20_10 => Release::V20_10,
                StoredDocker::V29 => Release::V29,
                StoredDocker::V29_7 => Release::V29_7,
            },
            build: self.build.map(|StoredBuild { version, commit }| Build { version, commit }),
        }
    }
}

impl From<Head> for StoredHead {
    fn from(head: Head) -> Self {
        Self {
            format: Some(FORMAT),
            seed: head.seed,
            text: head.text,
            edition: head.edition,
            free: head.free,
            are_servers: head.are_servers,
            docker: match head.docker {
                Release::V20_10 => StoredDocker::V20_10,
                Release::V29 => StoredDocker::V29,
                Release::V29_7 => StoredDocker::V29_7,
            },
            same_random: head.legacy.has(Quirk::SameRandom),
            plain_editors: head.legacy.has(Quirk::PlainEditors),
            first_names: head.legacy.has(Quirk::FirstNames),
            former_keys: head.legacy.has(Quirk::FormerKeys),
            abrupt_daemon_stop: head.legacy.has(Quirk::AbruptDaemonStop),
            build: head.build.map(|Build { version, commit }| StoredBuild { version, commit }),
        }
    }
}
