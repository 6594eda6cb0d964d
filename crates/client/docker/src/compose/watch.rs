//! The logs of several containers on one terminal, and their events.
//!
//! A container that starts meanwhile, for the first time or again, is followed from its start.

use super::{LABEL, Run, Voice, inspect, of_project};
use crate::format::units;
use crate::process::{Call, Input};
use crate::sub::{Io, answer_of};
use api::{ContainerStatusWord as Status, Event, Item, LogOptions, Request, Response, Timestamp};
use compose::project::Program::Standalone;
use compose::value::python;
use serde_json::json;
use std::collections::BTreeSet;

/// One container's stream.
#[derive(Clone, Debug, PartialEq)]
struct Tail {
    name: String,
    /// What stands before its lines.
    short: String,
    since: Option<Timestamp>,
    call: Option<Call>,
    /// The stream has ended, and the call asks how.
    ended: bool,
}

/// Which container ends an attached `up`.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum Abort {
    FirstExit,
    FirstFailure,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Watch {
    voice: Voice,
    project: String,
    services: Vec<String>,
    pub(super) options: LogOptions,
    /// The width of the name before each line; `None` prints no name.
    width: Option<u32>,
    stamps: bool,
    /// A container that ends also ends the watch, with its status.
    pub(super) aborts: Option<Abort>,
    /// Containers that did not run when the watch began. 5.5 waits for them to start and end.
    pub(super) resting: BTreeSet<String>,
    /// The times between which events are wanted.
    pub(super) span: (Option<Timestamp>, Option<Timestamp>),
    /// Events are shown in place of logs: as JSON, or as lines.
    pub(super) events: Option<bool>,
    listening: Option<Call>,
    tails: Vec<Tail>,
    /// Containers that have ended and will start again.
    restarting: BTreeSet<String>,
}

impl Run<'_> {
    /// Follows these services. `names` are those of their containers.
    pub(super) fn watch(&self, services: Vec<String>, names: &[&str]) -> Watch {
        let own = self.project.services.iter().map(|service| service.name.len() + 3).max();
        let width = self.voice.pick(own, names.iter().map(|name| name.len() + 1).max());
        // 5.5 widens the column whenever a longer name speaks.
        let width = u32::try_from(self.voice.release.pick(width, None).unwrap_or(0).min(200)).ok();
        Watch {
            voice: self.voice,
            project: self.project.name.clone(),
            services,
            options: LogOptions {
                stdout: true,
                stderr: true,
                follow: true,
                ..LogOptions::default()
            },
            width: width.filter(|_| !self.flags.bool("no-log-prefix")),
            stamps: self.flags.bool("timestamps"),
            ..Watch::default()
        }
    }
}

impl Watch {
    /// A container's name before its lines. Only the plugin 2.21 keeps the project's name in it.
    pub(super) fn short<'a>(&self, name: &'a str) -> &'a str {
        let project = format!("{}{}", self.project, self.voice.pick('_', '-'));
        let short = name.strip_prefix(&project);
        short.filter(|_| self.voice.is(Standalone) || self.voice.is_5()).unwrap_or(name)
    }

    pub(super) fn follows(&self, service: &str) -> bool {
        self.services.iter().any(|own| own == service)
    }

    pub(super) fn add(&mut self, name: &str, since: Option<Timestamp>) {
        let short = self.short(name).to_owned();
        self.tails.push(Tail { name: name.to_owned(), short, since, call: None, ended: false });
    }

    pub(super) fn start(&mut self, io: &mut Io<'_>) {
        if self.options.follow {
            let (filters, (since, until)) = (of_project(&self.project), self.span);
            self.listening = Some(io.follow(Request::Events { since, until, filters }));
        }
        self.open(io);
    }

    fn open(&mut self, io: &mut Io<'_>) {
        for tail in self.tails.iter_mut().filter(|tail| tail.call.is_none()) {
            let options = LogOptions { since: tail.since, ..self.options.clone() };
            let request = Request::ContainerLogs { container: tail.name.clone(), options };
            tail.call = Some(io.follow(request));
        }
    }

    pub(super) fn open_calls(&self) -> Vec<Call> {
        self.tails.iter().filter_map(|tail| tail.call).chain(self.listening).collect()
    }

    pub(super) fn is_over(&self) -> bool {
        let expects =
            self.events.is_some() || !self.restarting.is_empty() || !self.resting.is_empty();
        self.tails.is_empty() && !(expects && self.listening.is_some())
    }

    /// Gives a container's status if that ends the watch.
    pub(super) fn resume(&mut self, input: &Input, io: &mut Io<'_>) -> Option<i32> {
        match input {
            Input::Item(_, Item::Event(event)) => self.hear(event, io),
            Input::Item(call, Item::Log(line)) => {
                match (self.prefix(*call, line.at), line.note.clone()) {
                    (Some(prefix), Some(note)) => {
                        io.steps.push(crate::Step::Note(note.behind(&prefix)))
                    }
                    (Some(prefix), None) => io.out(format!("{prefix}{}\n", line.text)),
                    (None, _) => {}
                }
            }
            Input::Item(call, Item::Output { bytes, .. }) => {
                for line in String::from_utf8_lossy(bytes).lines() {
                    if let Some(prefix) = self.prefix(*call, io.now) {
                        io.out(format!("{prefix}{line}\n"));
                    }
                }
            }
            _ => {}
        }
        let (call, answer) = answer_of(input)?;
        self.listening = self.listening.filter(|listening| *listening != call);
        let at = self.tails.iter().position(|tail| tail.call == Some(call))?;
        if let Some(tail) = self.tails.get_mut(at).filter(|tail| !tail.ended && self.options.follow)
        {
            (tail.ended, tail.call) = (true, Some(io.ask(inspect(&tail.name))));
            return None;
        }
        let Tail { name, short, .. } = self.tails.remove(at);
        let Ok(Response::Container(container)) = answer else { return None };
        if self.resting.contains(&name) {
            return None;
        }
        let state = &container.summary.state;
        let (code, again) = (state.exit_code, state.status == Status::Restarting);
        let (told, more) = self
            .voice
            .release
            .pick((&name, ""), (&short, if again { " (restarting)" } else { "" }));
        io.out(format!("{told} exited with code {code}{more}\n"));
        if again {
            self.restarting.insert(name);
        }
        self.aborts.filter(|abort| *abort == Abort::FirstExit || code != 0).map(|_| code)
    }

    /// What stands before a line of a log, unless nobody follows that log any more.
    fn prefix(&mut self, call: Call, at: Timestamp) -> Option<String> {
        let tail = self.tails.iter().find(|tail| tail.call == Some(call))?;
        if let Some(width) = self.width.as_mut().filter(|_| self.voice.is_5()) {
            *width = u32::try_from(tail.short.len().min(200) + 1).unwrap_or(0).max(*width);
        }
        let prefix = self.width.map(|width| format!("{:1$} | ", tail.short, width as usize));
        let time = if self.stamps { units::rfc3339_nano(at) + " " } else { String::new() };
        Some(prefix.unwrap_or_default() + &time)
    }

    fn hear(&mut self, event: &Event, io: &mut Io<'_>) {
        let get = |key: &str| event.attributes.get(key).map_or("", String::as_str);
        let (name, service) = (get("name"), get("com.docker.compose.service"));
        if !self.follows(service)
            || event.kind != "container"
            || get("com.docker.compose.oneoff") == "True"
        {
            return;
        }
        if let Some(json) = self.events {
            let end = if self.voice.is_5() && !json { "\n\n" } else { "\n" };
            return io.out(told(event, service, json, self.voice) + end);
        }
        if matches!(event.action.as_str(), "start" | "stop" | "destroy") {
            self.restarting.remove(name);
            self.resting.remove(name);
        }
        if event.action == "start" {
            self.add(name, Some(event.at));
            self.open(io);
        }
    }
}

/// An event as `events` prints it.
fn told(event: &Event, service: &str, json: bool, voice: Voice) -> String {
    let time = units::rfc3339_nano(event.at);
    let time = time.get(..26).unwrap_or(&time);
    let Event { action, actor_id: id, .. } = event;
    let own = event.attributes.iter().filter(|(key, _)| !key.starts_with(LABEL));
    if json {
        let own: compose::Dict = own.map(|(k, v)| (k.clone(), v.as_str().into())).collect();
        let mut event = json!({
            "time": time, "type": "container", "action": action, "id": id, "service": service,
            "attributes": own,
        });
        if voice.is_5() {
            event.sort_all_objects();
            return event.to_string();
        }
        return python(&event, '"');
    }
    let own: Vec<String> = own.map(|(key, value)| format!("{key}={value}")).collect();
    format!("{} container {action} {id} ({})", time.replace('T', " "), own.join(", "))
}
