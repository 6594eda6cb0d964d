//! Streams of log lines: `docker logs` and `docker service logs`.
//!
//! **Left out:** Docker rounds the instant of `--since 5s` and `--until 0s` down to a whole second.

use crate::format::units;
use crate::message::Message;
use crate::objects::{Names, node_name};
use crate::process::{Call, Input};
use crate::script::{Got, NO_DAEMON, error_text};
use crate::sub::{Io, answer_of};
use api::{ApiError, Item, LogDetails, Request, Response, Task, dispatch::LogLine};
use std::collections::{BTreeMap, VecDeque};
use support::Rc;

/// A stream of lines under way.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Logs {
    pub(crate) request: Request,
    /// The text for a 404.
    pub(crate) missing: Message,
    /// Put the time before each line.
    pub(crate) timestamps: bool,
    /// The program wrote to a terminal, which puts a carriage return before each line's end.
    pub(crate) tty: bool,
    /// The prefixes of tasks' lines; absent: none.
    pub(crate) prefixes: Option<Prefixes>,
    pub(crate) call: Option<Call>,
}

/// Whose lines they are. A task that is made while its service is followed is asked for when its
/// first line comes (docker/cli `service/logs.go`, `taskFormatter`).
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Prefixes {
    style: Style,
    names: Names,
    /// By task id.
    known: BTreeMap<String, String>,
    /// Lines that wait for the name before them.
    held: VecDeque<LogLine>,
    asked: Option<Call>,
    /// The new task, while its node is asked for.
    task: Option<Rc<Task>>,
    /// How the stream ended, while lines still wait.
    end: Option<Got>,
}

/// How a prefix is written.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Style {
    pub(crate) no_resolve: bool,
    pub(crate) no_task_ids: bool,
    pub(crate) no_trunc: bool,
    /// The lines begin with their details, which go behind the bar.
    pub(crate) details: bool,
    /// Digits of the service's highest slot.
    pub(crate) width: u32,
}

impl Prefixes {
    /// Those of tasks whose nodes and services have these names.
    pub(crate) fn of(tasks: &[Rc<Task>], names: Names, style: Style) -> Self {
        let mut prefixes = Self { style, names, ..Self::default() };
        for task in tasks {
            prefixes.learn(task);
        }
        prefixes
    }

    /// `web.1.q1w2e3r4t5y6@node1` with blanks so that the bars of all slots line up. A global
    /// service's tasks have slot 0 here, not the node's id as in tables.
    fn learn(&mut self, task: &Task) {
        let service = task.service_id.map(|id| id.to_string()).unwrap_or_default();
        let node = task.node_id.map(|id| id.to_string()).unwrap_or_default();
        let mut text = self.names.service(&service).to_owned();
        text += &format!(".{}", task.slot);
        if !self.style.no_task_ids {
            let id = if self.style.no_trunc { task.id.as_str() } else { task.id.short() };
            text += &format!(".{id}");
        }
        text += &format!("@{}", self.names.node(&node));
        let digits = task.slot.to_string().len();
        text.extend((digits..self.style.width as usize).map(|_| ' '));
        self.known.insert(task.id.to_string(), text);
    }

    /// An answer about a new task, or about its node.
    fn hear(&mut self, answer: Result<Response, ApiError>, io: &mut Io<'_>) {
        let task = match (answer, self.task.take()) {
            (Ok(Response::Task(task, _)), None) => task,
            (Ok(Response::Node(node)), Some(task)) => {
                self.names.nodes.insert(node.id.to_string(), node_name(&node));
                return self.learn(&task);
            }
            (_, Some(task)) => return self.learn(&task),
            // it is gone already
            (_, None) => {
                let task = self.held.front().and_then(|line| line.task);
                self.known.insert(task.map(|id| id.to_string()).unwrap_or_default(), String::new());
                return;
            }
        };
        match task.node_id.map(|id| id.to_string()) {
            Some(node) if !self.style.no_resolve && !self.names.nodes.contains_key(&node) => {
                self.asked = Some(io.ask(Request::NodeInspect { node }));
                self.task = Some(task);
            }
            _ => self.learn(&task),
        }
    }
}

impl Logs {
    pub(crate) fn start(&mut self, io: &mut Io<'_>) -> Option<Got> {
        self.call = Some(io.follow(self.request.clone()));
        None
    }

    pub(crate) fn open_calls(&self) -> Vec<Call> {
        let asked = self.prefixes.as_ref().and_then(|prefixes| prefixes.asked);
        self.call.into_iter().chain(asked).collect()
    }

    pub(crate) fn resume(&mut self, input: &Input, io: &mut Io<'_>) -> Option<Got> {
        match input {
            Input::Item(call, Item::Log(line)) if Some(*call) == self.call => {
                match &mut self.prefixes {
                    Some(prefixes) => {
                        prefixes.held.push_back(line.clone());
                        self.show_held(io);
                    }
                    None => self.show("", line, io),
                }
                return None;
            }
            Input::Item(call, Item::Output { stderr, bytes }) if Some(*call) == self.call => {
                if *stderr {
                    io.err(bytes)
                } else {
                    io.out(bytes)
                }
                return None;
            }
            _ => {}
        }
        let (call, answer) = answer_of(input)?;
        if let Some(prefixes) = self.prefixes.as_mut().filter(|p| p.asked == Some(call)) {
            prefixes.asked = None;
            prefixes.hear(answer, io);
            self.show_held(io);
            return self.prefixes.as_mut().filter(|p| p.held.is_empty())?.end.take();
        }
        if Some(call) != self.call {
            return None;
        }
        self.call = None;
        let end = match answer {
            Ok(_) => Got::End(0, Message::default()),
            Err(error) if error.status != NO_DAEMON && error.is_not_found() => {
                Got::End(1, self.missing.clone())
            }
            Err(error) => Got::End(1, error_text(&error)),
        };
        match self.prefixes.as_mut().filter(|prefixes| !prefixes.held.is_empty()) {
            Some(prefixes) => {
                prefixes.end = Some(end);
                None
            }
            None => Some(end),
        }
    }

    /// Shows what waits, up to a task that is not known yet.
    fn show_held(&mut self, io: &mut Io<'_>) {
        while let Some(prefixes) = self.prefixes.as_mut().filter(|p| p.asked.is_none()) {
            let Some(mut line) = prefixes.held.pop_front() else { return };
            let task = line.task.map(|id| id.to_string()).unwrap_or_default();
            if let Some(prefix) = prefixes.known.get(&task) {
                let details =
                    if prefixes.style.details { take_details(&mut line) } else { String::new() };
                let prefix = format!("{prefix}    | {details}");
                self.show(&prefix, &line, io);
            } else {
                prefixes.held.push_front(line);
                prefixes.asked = Some(io.ask(Request::TaskInspect { task }));
            }
        }
    }

    fn show(&self, prefix: &str, line: &LogLine, io: &mut Io<'_>) {
        let time = if self.timestamps { units::rfc3339_nano(line.at) + " " } else { String::new() };
        if let Some(note) = line.note.clone() {
            return io.steps.push(crate::Step::Note(note.behind(&(time + prefix))));
        }
        let end = if self.tty { "\r\n" } else { "\n" };
        let text = format!("{time}{prefix}{}{end}", line.text);
        if line.stderr { io.err(text) } else { io.out(text) }
    }
}

/// Takes the details off a task's line, and words those that its prefix does not tell already.
fn take_details(line: &mut LogLine) -> String {
    let (details, text) = LogDetails::split(&line.text);
    line.text = text.to_owned();
    let mut pairs: Vec<String> =
        details.without_context().map(|(key, value)| format!("{key}={value}")).collect();
    pairs.sort();
    pairs.join(",") + " "
}

/// `--since`/`--until`: a date, Unix seconds, or a duration before now.
pub(crate) fn instant(text: &str, now: api::Timestamp) -> Result<api::Timestamp, String> {
    let failed =
        || format!("failed to parse value as time or duration: {}", crate::values::quote(text));
    // `0` is the year 1970, not a duration
    if let (Ok(ns), false) = (crate::values::parse_duration(text), text == "0") {
        let us = u64::try_from(ns / 1000).unwrap_or(0);
        return Ok(api::Timestamp(now.0.saturating_sub(us)));
    }
    let (seconds, micros) = match text.split_once('.').unwrap_or((text, "")) {
        (whole, decimals) if whole.parse::<i64>().is_ok() => {
            let six: String = decimals.chars().chain("000000".chars()).take(6).collect();
            (whole.parse::<i64>().map_err(|_| failed())?, six.parse().map_err(|_| failed())?)
        }
        _ => units::parse_date(text).ok_or_else(failed)?,
    };
    let epoch = i64::try_from(api::EPOCH_UNIX_S).unwrap_or(0);
    let seconds = u64::try_from(seconds - epoch).unwrap_or(0);
    Ok(api::Timestamp(seconds * 1_000_000 + micros))
}

/// The options of a log command; the error is docker's.
pub(crate) fn options(
    parsed: &crate::flags::Parsed,
    now: api::Timestamp,
) -> Result<api::LogOptions, String> {
    let at = |flag: &str| match parsed.get(flag).filter(|text| !text.is_empty()) {
        None => Ok(None),
        Some(text) => {
            instant(text, now).map(Some).map_err(|why| format!("invalid value for {flag:?}: {why}"))
        }
    };
    let tail = match parsed.get("tail") {
        None | Some("all" | "") => None,
        Some(text) => text.parse().ok(),
    };
    Ok(api::LogOptions {
        stdout: true,
        stderr: true,
        follow: parsed.bool("follow"),
        tail,
        since: at("since")?,
        until: at("until")?,
        details: parsed.bool("details"),
    })
}
