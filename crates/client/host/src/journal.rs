//! `journalctl -u docker`: when the daemon started and stopped, why it does not start, and what
//! its allocator could not give. `journalctl -u cron` has the jobs that ran.
//!
//! **Left out:** all else that a daemon logs, and other units. The journal says so at its end.

use super::cron::cron_journal;
use super::system::System;
use super::units::Unit;
use super::{Start, lacking};
use crate::machine::{self, DOCKERD_PID};
use api::{ErrorKind, Release, Timestamp};
use lab::{Decision, Fault, Note, TraceEvent, TraceLine, Unallocated};
use os::date::Civil;
use os::getopt::{Args, Opt};
use os::options;

const OPTIONS: &[Opt] = options! {
    "-u" "--unit": Value, "-n" "--lines": Value, "-S" "--since": Value, "-U" "--until": Value,
    "-p" "--priority": Value, "-o" "--output": Value, "-x", "-e", "-f" "--follow", "-b", "-l",
    "--no-pager",
};
const UNIT: &str = "docker.service - Docker Application Container Engine.";

/// The daemon's words for a line of the trace in which the allocator found nothing free
/// (SwarmKit `manager/allocator/network.go`).
fn allocation_failure(line: &TraceLine, release: Release) -> Option<String> {
    let TraceEvent::Node(Note::Manager(Decision::NotAllocated { object, err, .. })) = &line.what
    else {
        return None;
    };
    let of_network = |id, why: &str| {
        let error = format!("failed allocating pools and gateway IP for network {id}: {why}");
        (format!("Failed allocation for network {id}"), error)
    };
    let (message, error) = match object {
        Unallocated::Network(id) => of_network(id, err),
        Unallocated::Overlapping(id) => of_network(id, &ErrorKind::PoolOverlaps.worded(release)),
        Unallocated::Node(id) => {
            (format!("Failed to allocate network resources for node {id}"), err.clone())
        }
        Unallocated::Service(id) => (format!("Failed allocation for service {id}"), err.clone()),
        Unallocated::Task(task, network) => (
            "task allocation failure".to_owned(),
            format!("failed to allocate network IP for task {task} network {network}: {err}"),
        ),
    };
    Some(format!("level=error msg=\"{message}\" error=\"{error}\" module=node"))
}

pub(crate) fn journalctl(system: &System<'_>, argv: &[String]) -> Start {
    let on = system.machine();
    let args = Args::new(&argv[1..], OPTIONS);
    let value = |name| args.given.iter().find(|it| it.is(name)).map(|it| it.text());
    let (mut lines, notes) = match value("-u").filter(|_| args.unknown().is_none()) {
        Some("docker" | "docker.service") => (journal(system), vec![journal_note(system)]),
        Some(unit) if Unit::named(unit) == Some(Unit::Cron) => {
            let notes = system.units(on).map(|it| it.cron.notes.clone());
            (cron_journal(system), notes.unwrap_or_default())
        }
        _ => return lacking(&argv.join(" ")),
    };
    let most = value("-n").and_then(|it| it.parse().ok()).unwrap_or(usize::MAX);
    lines.drain(..lines.len().saturating_sub(most));
    let host = machine::name_of(system.lab(), on);
    let dated = |(at, line): &(Timestamp, String)| {
        format!("{} {host} {line}\n", Civil::at(*at).format("%b %d %T"))
    };
    let out = if lines.is_empty() {
        "-- No entries --\n".into()
    } else {
        lines.iter().map(dated).collect()
    };
    Start::Done(lab::Printed { out, notes, ..lab::Printed::default() })
}

/// The note on what the journal lacks. Its usual advice would mislead after a failure of the
/// allocator, which neither events nor tasks show.
fn journal_note(system: &System<'_>) -> api::Note {
    let what = api::note!("note.host.journal");
    let release = system.lab().view().release;
    let mut newest = system.lab().trace().iter().rev().map(|(_, line)| line);
    let failure = newest.find(|line| allocation_failure(line, release).is_some());
    let instead = match failure.and_then(|line| line.machine) {
        Some(leader) if leader == system.machine() => return api::not_modelled(what),
        Some(leader) => {
            api::note!("note.host.allocator", machine = machine::name_of(system.lab(), leader))
        }
        None => api::note!("note.host.events"),
    };
    api::not_modelled_but(what, instead)
}

fn journal(system: &System<'_>) -> Vec<(Timestamp, String)> {
    let on = system.machine();
    let host = machine::name_of(system.lab(), on);
    let daemon = |text: &str| format!("dockerd[{DOCKERD_PID}]: {text}");
    let started = |at| {
        [
            daemon("level=info msg=\"API listen on /run/docker.sock\""),
            format!("systemd[1]: Started {UNIT}"),
        ]
        .map(|line| (at, line))
    };
    let mut lines = started(Timestamp(0)).to_vec();
    for (at, line) in system.lab().trace().iter() {
        let at = Timestamp(at.0);
        if line.machine == Some(on)
            && let Some(failure) = allocation_failure(line, system.lab().view().release)
        {
            lines.push((at, daemon(&failure)));
        }
        let TraceEvent::Fault(fault) = &line.what else { continue };
        if [Fault::DaemonStart, Fault::PowerOn].iter().any(|start| start(host.clone()) == *fault) {
            let failure = system.lab().at(on).and_then(|node| node.starts().failure(at));
            lines.extend(failure.map_or_else(
                || started(at),
                |why| {
                    [daemon(why), format!("systemd[1]: Failed to start {UNIT}")]
                        .map(|line| (at, line))
                },
            ));
        } else if *fault == Fault::DaemonStop(host.clone()) {
            lines.push((at, format!("systemd[1]: Stopped {UNIT}")));
        } else if *fault == Fault::DaemonKill(host.clone()) {
            lines.push((
                at,
                "systemd[1]: docker.service: Main process exited, code=killed, status=9/KILL"
                    .to_owned(),
            ));
        }
    }
    lines
}
