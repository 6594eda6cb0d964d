//! One instruction: its flags and arguments, and what is wrong with them (BuildKit
//! `parser/line_parsers.go`, `instructions/parse.go`).

use super::{Document, suggest, truth};
use api::{Complaint, HealthConfig, Lines, Release};
use serde_json::Value;
use template::quote;

const MAX_ARGUMENTS: usize = 1_000;
const NAMES: &str = "ADD ARG CMD COPY ENTRYPOINT ENV EXPOSE FROM HEALTHCHECK LABEL MAINTAINER \
                     ONBUILD RUN SHELL STOPSIGNAL USER VOLUME WORKDIR";
/// Flags that need no value.
const SWITCHES: [&str; 3] = ["keep-git-dir", "link", "unpack"];
/// The flags that the classic builder of 20.10 carries out.
pub(super) const OF_THE_CLASSIC_BUILDER: [&str; 7] =
    ["chown", "from", "interval", "platform", "retries", "start-period", "timeout"];

/// An instruction as written: its words still have their quotes and variables.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Instruction {
    /// The line on which it begins; 0 for a trigger of a base image.
    pub(crate) line: u32,
    pub(crate) last_line: u32,
    /// An empty line stands among its continuation lines.
    pub(crate) has_gap: bool,
    /// The release that has read it, and whose words tell of it.
    pub(crate) release: Release,
    /// Its text, as a step shows it.
    pub(crate) text: String,
    /// In capitals.
    pub(crate) name: String,
    /// `from=build`, without the dashes.
    pub(crate) flags: Vec<String>,
    /// Names and values alternate for `ENV` and `LABEL`.
    pub(crate) args: Vec<String>,
    /// The arguments were a JSON list.
    pub(crate) listed: bool,
    pub(crate) documents: Vec<Document>,
}

/// The first word and what follows the blanks behind it.
fn first_word(text: &str) -> (&str, &str) {
    let (word, rest) = text.split_once(|c: char| c.is_ascii_whitespace()).unwrap_or((text, ""));
    (word, rest.trim_start())
}

/// The first word, which quotes hold together and which keeps them, and the rest.
fn quoted_word(text: &str, escape: char) -> (&str, &str) {
    let (mut chars, mut open) = (text.char_indices(), None);
    while let Some((at, c)) = chars.next() {
        match open {
            None if c.is_whitespace() => {
                let (word, rest) = text.split_at(at);
                return (word, rest.trim_start());
            }
            None if matches!(c, '"' | '\'') => open = Some(c),
            Some(quote) if quote == c => open = None,
            _ if c == escape && open != Some('\'') => drop(chars.next()),
            _ => {}
        }
    }
    (text, "")
}

pub(super) fn quoted_words(mut text: &str, escape: char) -> Vec<String> {
    let mut all = Vec::new();
    while !text.is_empty() {
        let (word, rest) = quoted_word(text, escape);
        all.push(word.to_owned());
        text = rest;
    }
    all
}

/// `["a", "b"]`; what follows the list does not count.
fn list(text: &str) -> Result<Option<Vec<String>>, Complaint> {
    let mut values = serde_json::Deserializer::from_str(text).into_iter();
    let Some(Ok(Value::Array(values))) = values.next() else { return Ok(None) };
    let words: Option<_> = values.iter().map(|value| Some(value.as_str()?.to_owned())).collect();
    let why = "when using JSON array syntax, arrays must be comprised of strings only";
    words.map(Some).ok_or_else(|| why.into())
}

/// `A=b C="d e"`, or one name and the rest of the line.
fn pairs(name: &str, text: &str, escape: char) -> Result<Vec<String>, Complaint> {
    let words = quoted_words(text, escape);
    if words.first().is_some_and(|first| !first.contains('=')) {
        return match first_word(text) {
            (_, "") => Err(format!("{name} must have two arguments").into()),
            (key, value) => Ok(vec![key.to_owned(), value.to_owned()]),
        };
    }
    let mut all = Vec::new();
    for word in &words {
        let (key, value) = word.split_once('=').ok_or_else(|| {
            let word = quote(word);
            format!("Syntax error - can't find = in {word}. Must be of the form: name=value")
        })?;
        all.extend([key.to_owned(), value.to_owned()]);
    }
    Ok(all)
}

impl Instruction {
    /// Takes a whole line apart.
    pub(crate) fn read(
        line: u32,
        text: &str,
        escape: char,
        release: Release,
    ) -> Result<Self, Complaint> {
        let (name, mut rest) = first_word(text);
        let name = name.to_ascii_uppercase();
        let (mut flags, mut args) = (Vec::new(), Vec::new());
        while let Some(flag) = rest.strip_prefix("--") {
            let (flag, after) = quoted_word(flag, '\\');
            rest = after;
            if flag.is_empty() {
                break;
            }
            flags.push(flag.replace(['"', '\''], ""));
        }
        if name == "HEALTHCHECK" && !rest.is_empty() {
            let (kind, after) = first_word(rest);
            args.push(kind.to_ascii_uppercase());
            rest = after;
        }
        let may_be_list = matches!(
            name.as_str(),
            "ADD" | "CMD" | "COPY" | "ENTRYPOINT" | "HEALTHCHECK" | "RUN" | "SHELL" | "VOLUME"
        );
        let words = if may_be_list { list(rest)? } else { None };
        let listed = words.is_some();
        args.extend(match (words, name.as_str()) {
            (Some(words), _) => words,
            (None, "ENV" | "LABEL") => pairs(&name, rest, escape)?,
            (None, "ARG") => quoted_words(rest, escape),
            (None, "ADD" | "COPY" | "EXPOSE" | "FROM" | "VOLUME") => {
                rest.split_ascii_whitespace().map(str::to_owned).collect()
            }
            (None, _) if rest.is_empty() => Vec::new(),
            (None, _) => vec![rest.to_owned()],
        });
        if args.len() + flags.len() > MAX_ARGUMENTS {
            return api::lacking(api::note!("note.build.words"));
        }
        if name == "EXPOSE" {
            args.sort();
        }
        let mut documents = Vec::new();
        if name == "ONBUILD" && !first_word(rest).0.eq_ignore_ascii_case("ONBUILD") {
            documents = Self::read(line, rest, escape, release)?.documents;
        } else if release >= Release::V29 && !listed && ["ADD", "COPY", "RUN"].contains(&&*name) {
            documents = Document::begun(rest);
        }
        let (last_line, text, has_gap) = (line, text.to_owned(), false);
        Ok(Self { line, last_line, has_gap, release, text, name, flags, args, listed, documents })
    }

    /// The instruction for a `--label`, whose words are not expanded.
    pub(crate) fn label(key: &str, value: &str) -> Self {
        let (text, args) = (format!("LABEL {key}={value}"), vec![key.to_owned(), value.to_owned()]);
        let name = "LABEL".to_owned();
        Self { line: u32::MAX, text, name, args, listed: true, ..Self::default() }
    }

    pub(crate) const fn lines(&self) -> Lines {
        (self.line, self.last_line)
    }

    /// Its name as it is written.
    pub(crate) fn keyword(&self) -> &str {
        first_word(&self.text).0
    }

    /// Whether an `ENV` or a `LABEL` has a blank in place of its `=`.
    pub(super) fn is_legacy_pair(&self) -> bool {
        !quoted_word(first_word(&self.text).1, '\\').0.contains('=')
    }

    /// All values of a flag.
    pub(crate) fn values<'i>(&'i self, name: &'i str) -> impl Iterator<Item = &'i str> {
        self.flags.iter().filter_map(move |flag| flag.strip_prefix(name)?.strip_prefix('='))
    }

    /// An argument; empty if it is not there.
    pub(crate) fn arg(&self, at: usize) -> &str {
        self.args.get(at).map_or("", String::as_str)
    }

    /// A flag's value; empty if it is not there.
    pub(crate) fn flag(&self, name: &str) -> &str {
        let mut flags = self.flags.iter();
        flags.find_map(|flag| flag.strip_prefix(name)?.strip_prefix('=')).unwrap_or_default()
    }

    /// The name that `FROM … AS` gives its stage, in small letters.
    pub(crate) fn stage(&self) -> String {
        self.arg(2).to_ascii_lowercase()
    }

    /// Refuses what is wrong whatever the variables hold.
    pub(crate) fn check(&self) -> Result<(), Complaint> {
        let (name, count) = (self.name.as_str(), self.args.len());
        let today = self.release >= Release::V29;
        let needs = |what: &str| Err(format!("{name} requires {what}").into());
        let flags: &[&str] = match name {
            "ADD" | "COPY" if count < 2 => {
                return needs(
                    "at least two arguments, but only one was provided. Destination could not be \
                     determined",
                );
            }
            "MAINTAINER" | "STOPSIGNAL" | "USER" | "WORKDIR" if count != 1 => {
                return needs("exactly one argument");
            }
            "ARG" | "ENV" | "EXPOSE" | "HEALTHCHECK" | "LABEL" | "ONBUILD" | "SHELL" | "VOLUME"
                if count == 0 =>
            {
                return needs("at least one argument");
            }
            "FROM" if count != 1 && !(count == 3 && self.arg(1).eq_ignore_ascii_case("as")) => {
                return needs("either one or three arguments");
            }
            "SHELL" if !self.listed => return needs("the arguments to be in JSON form"),
            "ARG" | "STOPSIGNAL" => return self.check_words(),
            "ADD" if today => {
                &["checksum", "chmod", "chown", "exclude", "keep-git-dir", "link", "unpack"]
            }
            "COPY" if today => &["chmod", "chown", "exclude", "from", "link"],
            "HEALTHCHECK" if today => {
                &["interval", "retries", "start-interval", "start-period", "timeout"]
            }
            "ADD" => &["chmod", "chown"],
            "COPY" => &["chmod", "chown", "from"],
            "FROM" => &["platform"],
            "HEALTHCHECK" => &["interval", "retries", "start-period", "timeout"],
            "RUN" => &["mount", "network"],
            "CMD" | "ENTRYPOINT" | "ENV" | "EXPOSE" | "LABEL" | "MAINTAINER" | "ONBUILD"
            | "SHELL" | "USER" | "VOLUME" | "WORKDIR" => &[],
            _ if today => {
                let (word, hint) = (self.keyword(), suggest(name, NAMES.split(' '), ""));
                let hint = if word == word.to_lowercase() { hint.to_lowercase() } else { hint };
                return Err(format!("unknown instruction: {word}{hint}").into());
            }
            _ => return Err(format!("unknown instruction: {name}").into()),
        };
        self.check_flags(flags)?;
        self.check_words()
    }

    fn check_flags(&self, known: &[&str]) -> Result<(), Complaint> {
        let (release, mut seen) = (self.release, Vec::new());
        for flag in &self.flags {
            let (key, value) = flag.split_once('=').unzip();
            let key = key.unwrap_or(flag);
            if !known.contains(&key) {
                let hint = suggest(key, known.iter().copied(), "");
                let today = format!("unknown flag: --{key}{hint}");
                return Err(release.pick(format!("Unknown flag: {key}").into(), today.into()));
            }
            let why = match value {
                _ if seen.contains(&key) && !matches!(key, "mount" | "exclude") => {
                    release.pick("Duplicate flag specified: ", "duplicate flag specified: --")
                }
                None if !SWITCHES.contains(&key) => {
                    release.pick("Missing a value on flag: ", "missing a value on flag: --")
                }
                Some(value) if SWITCHES.contains(&key) && truth(value).is_none() => {
                    return Err(
                        format!("expecting boolean value for flag --{key}, not: {value}").into()
                    );
                }
                Some(_) | None => {
                    seen.push(key);
                    continue;
                }
            };
            return Err(format!("{why}{key}").into());
        }
        match self.flag("network") {
            "" | "default" | "host" | "none" => Ok(()),
            other => {
                release.pick(Ok(()), Err(format!("invalid network mode {}", quote(other)).into()))
            }
        }
    }

    fn check_words(&self) -> Result<(), Complaint> {
        let name = self.name.as_str();
        let blank = || Err(format!("{name} names can not be blank").into());
        match name {
            "ARG" if self.args.iter().any(|word| word.starts_with('=')) => blank(),
            "ENV" | "LABEL" if self.args.iter().step_by(2).any(String::is_empty) => blank(),
            "VOLUME" if self.args.iter().any(|place| place.trim().is_empty()) => {
                Err("VOLUME specified can not be an empty string".into())
            }
            "HEALTHCHECK" => self.health().map(drop),
            "FROM" if self.args.len() == 3 && !is_stage_name(self.arg(2)) => Err(format!(
                "invalid name for build stage: {}, name can't start with a number or contain \
                 symbols",
                quote(self.arg(2))
            )
            .into()),
            "ONBUILD" => match first_word(self.arg(0)).0.to_ascii_uppercase().as_str() {
                "ONBUILD" => Err("Chaining ONBUILD via `ONBUILD ONBUILD` isn't allowed".into()),
                trigger @ ("FROM" | "MAINTAINER") => {
                    Err(format!("{trigger} isn't allowed as an ONBUILD trigger").into())
                }
                _ => Ok(()),
            },
            _ => Ok(()),
        }
    }

    /// The check that a `HEALTHCHECK` describes.
    pub(super) fn health(&self) -> Result<HealthConfig, Complaint> {
        let mut test = self.args.clone();
        match (test.as_mut_slice(), self.arg(0)) {
            ([_], "NONE") => return Ok(HealthConfig { test, ..HealthConfig::default() }),
            (_, "NONE") => return Err("HEALTHCHECK NONE takes no arguments".into()),
            ([_], "CMD") => return Err("Missing command after HEALTHCHECK CMD".into()),
            ([kind, ..], "CMD") if !self.listed => "CMD-SHELL".clone_into(kind),
            (_, "CMD") => {}
            (_, other) => {
                return Err(
                    format!("Unknown type {} in HEALTHCHECK (try CMD)", quote(other)).into()
                );
            }
        }
        let time = |name: &str| match self.flag(name) {
            "" => Ok(0),
            text => match template::parse_duration(text)? {
                0 if self.release >= Release::V29 => Ok(0),
                ..1_000_000 => Err(format!("Interval \"{name}\" cannot be less than 1ms")),
                ns => Ok(ns),
            },
        };
        let (interval_ns, timeout_ns) = (time("interval")?, time("timeout")?);
        let start_period_ns = time("start-period")?;
        let retries = match (self.flag("retries"), self.flag("retries").parse::<i32>()) {
            ("", _) => 0,
            (_, Ok(count @ 1..)) => count.into(),
            (_, Ok(0)) if self.release >= Release::V29 => 0,
            (_, Ok(count)) if self.release >= Release::V29 => {
                return Err(format!("--retries cannot be negative ({count})").into());
            }
            (_, Ok(count)) => {
                return Err(format!("--retries must be at least 1 (not {count})").into());
            }
            (text, Err(_)) => {
                return Err(
                    format!("strconv.ParseInt: parsing {}: invalid syntax", quote(text)).into()
                );
            }
        };
        let start_interval_ns = time("start-interval")?;
        Ok(HealthConfig {
            test,
            interval_ns,
            timeout_ns,
            start_period_ns,
            start_interval_ns,
            retries,
        })
    }
}

fn is_stage_name(name: &str) -> bool {
    name.starts_with(|c: char| c.is_ascii_alphabetic())
        && name.chars().all(|c| c.is_ascii_alphanumeric() || matches!(c, '-' | '_' | '.'))
}
