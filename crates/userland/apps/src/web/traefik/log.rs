//! Traefik's log, in the forms of version 2 and of version 3.
//!
//! **Left out:** the lines of level DEBUG, the colours of version 3, and most fields and all
//! filters of the access log.

use super::keys::{Keys, Major};
use crate::program::Cx;
use api::{Complaint, Note, Words};
use os::date::Civil;

/// A log file that has grown past so many bytes is emptied.
const MAX_KEPT: u64 = 256 << 10;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd)]
pub(super) enum Level {
    Info,
    Warning,
    #[default]
    Error,
}

/// One line, without its time.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Line {
    level: Level,
    message: String,
    /// Version 3 has this as a field. Version 2 writes it behind the message.
    error: String,
    fields: Vec<(String, String)>,
    /// What the lab lacks. No setting hides that.
    note: Option<Box<Note>>,
}

impl Line {
    pub(super) fn new(level: Level, message: impl Into<String>) -> Self {
        Self { level, message: message.into(), ..Self::default() }
    }

    /// A line that holds only an error.
    pub(super) fn error(why: impl Into<Complaint>) -> Self {
        Self::default().because(why)
    }

    /// Says that the lab lacks `what`, and what happens instead.
    pub(super) fn lacks(what: impl Into<Words>, instead: Note) -> Self {
        Self::noting(api::not_modelled_but(what, instead))
    }

    /// Says that the lab takes `what` without an effect.
    pub(super) fn ignores(what: impl Into<Words>) -> Self {
        Self::noting(api::without_effect(what))
    }

    fn noting(note: Note) -> Self {
        Self { note: Some(note.into()), ..Self::default() }
    }

    pub(super) fn because(self, why: impl Into<Complaint>) -> Self {
        let Complaint { text: error, note } = why.into().spelt_out();
        Self { error, note, ..self }
    }

    pub(super) fn with(mut self, field: &str, value: &str) -> Self {
        self.fields.push((field.to_owned(), value.to_owned()));
        self
    }

    /// The line as a version writes it.
    fn text(&self, major: Major, is_json: bool, time: &str) -> String {
        let (word, short) = match self.level {
            Level::Info => ("info", "INF"),
            Level::Warning => ("warning", "WRN"),
            Level::Error => ("error", "ERR"),
        };
        let mut fields: Vec<(&str, &str)> = self.fields.iter().map(|(k, v)| (&**k, &**v)).collect();
        let parts = [self.message.as_str(), &self.error];
        let joined = parts.into_iter().filter(|it| !it.is_empty()).collect::<Vec<_>>().join(": ");
        let (name, message) = match major {
            Major::Three => {
                fields.splice(0..0, Some(("error", &*self.error)).filter(|it| !it.1.is_empty()));
                ("message", &self.message)
            }
            Major::One | Major::Two => ("msg", &joined),
        };
        if is_json {
            let all = [("level", word)].into_iter().chain(fields);
            let all = all.chain([("time", time), (name, message)]).filter(|it| !it.1.is_empty());
            return serde_json::Value::from_iter(all).to_string();
        }
        let mut words = match major {
            Major::Three => vec![time.to_owned(), short.to_owned(), message.clone()],
            Major::One | Major::Two => {
                vec![format!("time=\"{time}\" level={word} msg={message:?}")]
            }
        };
        words.extend(fields.into_iter().map(|(key, value)| match value.contains([' ', '\n']) {
            true => format!("{key}={value:?}"),
            false => format!("{key}={value}"),
        }));
        words.retain(|word| !word.is_empty());
        words.join(" ")
    }
}

/// Where lines go, and which of them.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Log {
    major: Major,
    least: Level,
    is_json: bool,
    /// Empty for standard output.
    file: String,
}

impl Log {
    pub(super) fn new(major: Major, settings: &Keys) -> Self {
        let least = match settings.get("log.level").to_lowercase().as_str() {
            "trace" | "debug" | "info" => Level::Info,
            "warn" | "warning" => Level::Warning,
            _ => Level::Error,
        };
        let is_json = settings.get("log.format") == "json";
        Self { major, least, is_json, file: settings.get("log.filepath").to_owned() }
    }

    /// The log before the settings are read.
    pub(super) fn early(major: Major) -> Self {
        Self { major, least: Level::Info, is_json: major == Major::Three, file: String::new() }
    }

    pub(super) fn write(&self, cx: &mut Cx<'_>, line: &Line) {
        let is_only_note = line.note.is_some() && line.message.is_empty() && line.error.is_empty();
        if line.level >= self.least && !is_only_note {
            let time = Civil::at(cx.now).format("%Y-%m-%dT%H:%M:%SZ");
            append(cx, &self.file, &line.text(self.major, self.is_json, &time));
        }
        if let Some(note) = &line.note {
            cx.complain(Note::clone(note));
        }
    }

    /// Ends Traefik with an error of its start.
    pub(super) fn fail(&self, cx: &mut Cx<'_>, why: Complaint) {
        let why = why.behind("command traefik error: ");
        if self.major == Major::Three {
            self.write(cx, &Line::new(Level::Error, "Command error").because(why));
        } else {
            cx.complain(why.behind(&Civil::at(cx.now).format("%Y/%m/%d %H:%M:%S ")));
        }
        cx.exit(1);
    }
}

/// Adds a line to a file, or to standard output if the file has no name.
pub(super) fn append(cx: &mut Cx<'_>, file: &str, text: &str) {
    if file.is_empty() || file == "/dev/stdout" {
        return cx.out(format!("{text}\n"));
    }
    let path = os::absolute(&cx.place.cwd, file);
    if cx.files.stat(&path).is_ok_and(|it| it.size < MAX_KEPT) {
        let _lost = cx.files.append(&path, format!("{text}\n").as_bytes(), cx.now);
    } else {
        crate::program::write(cx.files, &path, &format!("{text}\n"));
    }
}
