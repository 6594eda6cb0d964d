//! Faults such as a power cut. On real machines a `--fault` command or a person causes them.

use super::link::{is_plain, local};
use super::site::Site;
use super::{given, pair};
use anyhow::{Context, Result, ensure};
use lesson::checks::condition::Kind;
use lesson::checks::environment::{Outside, Row};
use locale::{Text, say, text};
use std::io::Write;
use std::process::Stdio;
use std::sync::mpsc::Receiver;
use terminal::sh::quote;

/// Each fault under its verb, with the sentence to a person.
const FAULTS: [(&str, Text); 12] = [
    ("poweroff", text!("enxame.real.fault.poweroff")),
    ("poweron", text!("enxame.real.fault.poweron")),
    ("freeze", text!("enxame.real.fault.freeze")),
    ("thaw", text!("enxame.real.fault.thaw")),
    ("cut", text!("enxame.real.fault.cut")),
    ("heal", text!("enxame.real.fault.heal")),
    ("slow", text!("enxame.real.fault.slow")),
    ("split", text!("enxame.real.fault.split")),
    ("pullfail", text!("enxame.real.fault.pullfail")),
    ("fill", text!("enxame.real.fault.fill")),
    ("close", text!("enxame.real.fault.close")),
    ("open", text!("enxame.real.fault.open")),
];

/// Reads the value of `--fault`.
pub(super) fn option(text: &str) -> Result<(String, String), String> {
    let (names, pair) = (FAULTS.map(|(name, _)| name), pair(text)?);
    let known = names.contains(&pair.0.as_str());
    known
        .then_some(pair)
        .ok_or_else(|| say!("enxame.error.unknown-fault", faults = names.join(", ")))
}

/// A fault: its verb, and the machine and the value where it has them.
pub(super) struct Fault<'a> {
    pub(super) verb: &'a str,
    pub(super) machine: Option<String>,
    pub(super) value: String,
}

impl Fault<'_> {
    /// The fault behind a typed word of the lab, such as `desligar node2`.
    pub(super) fn typed(words: &[String]) -> Option<Self> {
        use lab::Fault::{Close, Cut, Freeze, Heal, Open, PowerOff, PowerOn, Thaw};
        let (fault, machine) = (terminal::typed_fault(words)?, words.get(1)?);
        if let Close(_, port) | Open(_, port) = &fault {
            let verb = if matches!(fault, Close(..)) { "close" } else { "open" };
            return Some(Self { verb, machine: Some(machine.clone()), value: port.to_string() });
        }
        let typed: [fn(String) -> lab::Fault; 6] = [PowerOff, PowerOn, Freeze, Thaw, Cut, Heal];
        let (_, (verb, _)) =
            typed.iter().zip(FAULTS).find(|(of, _)| of(machine.clone()) == fault)?;
        Some(Self { verb, machine: Some(machine.clone()), value: String::new() })
    }

    /// Whether these words are a fault and nothing more.
    pub(super) fn is_whole_line(words: &[String]) -> bool {
        let length = |fault: Fault<'_>| if fault.value.is_empty() { 2 } else { 3 };
        Fault::typed(words).is_some_and(|fault| words.len() == length(fault))
    }

    /// Has it done, and notes it. `keys` are the lines that the person types.
    pub(super) fn cause(&self, site: &mut Site, keys: &Receiver<String>) -> Result<()> {
        let Self { verb, machine, value } = self;
        let host = machine.as_ref().map(|name| site.hosts.find(name)).transpose()?;
        ensure!(is_plain(value), say!("enxame.real.odd-value", verb, value));
        let target = host.map_or("", |(_, host)| &host.target);
        let filled = |text: &str| text.replace("{machine}", target).replace("{value}", value);
        if let Some(line) = given(&site.options.fault, verb).map(filled) {
            let status = local(&line).stdin(Stdio::null()).stdout(std::io::stderr()).status()?;
            ensure!(status.success(), say!("enxame.real.fault-command-failed", verb, line));
        } else {
            let sentence =
                FAULTS.iter().find(|(name, _)| name == verb).map_or("", |fault| fault.1.read());
            writeln!(std::io::stderr(), "{}", filled(sentence))?;
            let confirmed = keys.recv().is_ok_and(|line| line.trim().is_empty());
            ensure!(confirmed, say!("enxame.real.not-confirmed", verb));
        }
        let Some(seen) = host.and_then(|(at, _)| site.seen.get_mut(at)) else { return Ok(()) };
        match *verb {
            "poweroff" | "poweron" => seen.off = *verb == "poweroff",
            "freeze" | "thaw" => seen.frozen = *verb == "freeze",
            "cut" | "heal" => seen.cut = *verb == "cut",
            "close" => seen.closed.extend(host::port_number(value)),
            "open" => seen.closed.retain(|port| port.to_string() != *value),
            _ => {}
        }
        Ok(())
    }
}

/// `@kill` needs no help: Docker kills the container of a task such as `web.2`.
pub(super) fn kill(site: &Site, task: &str) -> Result<()> {
    let runs = |row: &&Row| row.name == task && row.field("current").as_deref() == Some("running");
    let tasks = site.rows(Kind::Task).unwrap_or_default();
    let newest = tasks.iter().filter(runs).max_by_key(|row| row.created);
    let place = newest.and_then(|row| row.field("node").zip(row.field("container")));
    let (machine, container) = place.with_context(|| say!("enxame.real.task-not-running", task))?;
    site.hosts.find(&machine)?.1.must(&format!("docker kill {}", quote(&container)))
}
