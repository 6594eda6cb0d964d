//! The logs of several containers on one terminal, and their events.
//!
//! A container that starts meanwhile, for the first time or again, is followed from its start.

use super::{LABEL, Run, inspect, of_project};
use crate::format::units;
use crate::process::{Call, Input};
use crate::sub::{Io, answer_of};
use api::{ContainerStatusWord as Status, Event, Item, LogOptions, Request, Response, Timestamp};
use compose::project::Program::{self, Standalone};
use compose::value::python;
use serde::{Deserialize, Serialize};
use serde_json::json;
use std::collections::BTreeSet;

/// One container's stream.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
struct Tail {
    name: String,
    /// What stands before its lines.
    short: String,
    since: Option<Timestamp>,
    call: Option<Call>,
    /// The stream has ended, and the call asks how.
    ended: bool,
}

#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub(super) struct Watch {
    program: Program,
    project: String,
    services: Vec<String>,
    pub(super) options: LogOptions,
    /// The width of the name before each line; `None` prints no name.
    width: Option<u32>,
    stamps: bool,
    /// The first container that ends also ends the watch, with its status.
    pub(super) aborts: bool,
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
        let width = u32::try_from(width.unwrap_or(0).min(200)).ok();
        Watch {
            program: self.voice.program,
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
    pub(super) fn add(&mut self, name: &str, since: Option<Timestamp>) {
        let short =
            name.strip_prefix(&format!("{}_", self.project)).filter(|_| self.program == Standalone);
        let short = short.unwrap_or(name).to_owned();
        self.tails.push(Tail { name: name.to_owned(), short, since, call: None, ended: false });
    }

    pub(super) fn start(&mut self, io: &mut Io<'_>) {
        if self.options.follow {
            let filters = of_project(&self.project);
            self.listening = Some(io.follow(Request::Events { since: None, until: None, filters }));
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
        let expects = self.events.is_some() || !self.restarting.is_empty();
        self.tails.is_empty() && !(expects && self.listening.is_some())
    }

    /// Gives a container's status if that ends the watch.
    pub(super) fn resume(&mut self, input: &Input, io: &mut Io<'_>) -> Option<i32> {
        match input {
            Input::Item(_, Item::Event(event)) => self.hear(event, io),
            Input::Item(call, Item::Log(line)) => self.show(*call, line.at, &line.text, io),
            Input::Item(call, Item::Output { bytes, .. }) => {
                for line in String::from_utf8_lossy(bytes).lines() {
                    self.show(*call, io.now, line, io);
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
        let name = self.tails.remove(at).name;
        let Ok(Response::Container(container)) = answer else { return None };
        let state = &container.summary.state;
        io.out(format!("{name} exited with code {}\n", state.exit_code));
        if state.status == Status::Restarting {
            self.restarting.insert(name);
        }
        self.aborts.then_some(state.exit_code)
    }

    fn show(&self, call: Call, at: Timestamp, text: &str, io: &mut Io<'_>) {
        let Some(tail) = self.tails.iter().find(|tail| tail.call == Some(call)) else { return };
        let prefix = self.width.map(|width| format!("{:1$} | ", tail.short, width as usize));
        let time = if self.stamps { units::rfc3339_nano(at) + " " } else { String::new() };
        io.out(format!("{}{time}{text}\n", prefix.unwrap_or_default()));
    }

    fn hear(&mut self, event: &Event, io: &mut Io<'_>) {
        let get = |key: &str| event.attributes.get(key).map_or("", String::as_str);
        let (name, service) = (get("name"), get("com.docker.compose.service"));
        let ours = self.services.iter().any(|own| own == service);
        if !ours || event.kind != "container" || get("com.docker.compose.oneoff") == "True" {
            return;
        }
        if let Some(json) = self.events {
            return io.out(told(event, service, json) + "\n");
        }
        if matches!(event.action.as_str(), "start" | "stop" | "destroy") {
            self.restarting.remove(name);
        }
        if event.action == "start" {
            self.add(name, Some(event.at));
            self.open(io);
        }
    }
}

/// An event as `events` prints it.
fn told(event: &Event, service: &str, json: bool) -> String {
    let time = units::rfc3339_nano(event.at);
    let time = time.get(..26).unwrap_or(&time);
    let Event { action, actor_id: id, .. } = event;
    let own = event.attributes.iter().filter(|(key, _)| !key.starts_with(LABEL));
    if json {
        let own: compose::Dict = own.map(|(k, v)| (k.clone(), v.as_str().into())).collect();
        let event = json!({
            "time": time, "type": "container", "action": action, "id": id, "service": service,
            "attributes": own,
        });
        return python(&event, '"');
    }
    let own: Vec<String> = own.map(|(key, value)| format!("{key}={value}")).collect();
    format!("{} container {action} {id} ({})", time.replace('T', " "), own.join(", "))
}
