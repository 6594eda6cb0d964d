//! `journalctl -u docker`: when the daemon started and stopped, and why it does not start.
//! `journalctl -u cron` has the jobs that ran.
//!
//! **Left out:** all else that a daemon logs, and other units. The journal says so at its end.

use super::units::Unit;
use super::{Start, lacking};
use crate::desk::Desk;
use crate::world::{self, DOCKERD_PID, Fault, Machine};
use api::Timestamp;
use lab::TraceEvent;
use os::date::Civil;
use os::getopt::{Args, Opt};
use os::options;

const OPTIONS: &[Opt] = options! {
    "-u" "--unit": Value, "-n" "--lines": Value, "-S" "--since": Value, "-U" "--until": Value,
    "-p" "--priority": Value, "-o" "--output": Value, "-x", "-e", "-f" "--follow", "-b", "-l",
    "--no-pager",
};
const UNIT: &str = "docker.service - Docker Application Container Engine.";

impl Desk {
    pub(super) fn journalctl(&self, on: Machine, argv: &[String]) -> Start {
        let args = Args::new(&argv[1..], OPTIONS);
        let value = |name| args.given.iter().find(|it| it.is(name)).map(|it| it.text());
        let (mut lines, notes) = match value("-u").filter(|_| args.unknown().is_none()) {
            Some("docker" | "docker.service") => {
                let (what, instead) =
                    (api::note!("note.host.journal"), api::note!("note.host.events"));
                (self.journal(on), vec![api::not_modelled_but(what, instead)])
            }
            Some(unit) if Unit::named(unit) == Some(Unit::Cron) => {
                let notes = self.units.get(&on).map(|it| it.cron.notes.clone());
                (self.cron_journal(on), notes.unwrap_or_default())
            }
            _ => return lacking(&argv.join(" ")),
        };
        let most = value("-n").and_then(|it| it.parse().ok()).unwrap_or(usize::MAX);
        lines.drain(..lines.len().saturating_sub(most));
        let host = world::name_of(&self.lab, on);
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

    fn journal(&self, on: Machine) -> Vec<(Timestamp, String)> {
        let host = world::name_of(&self.lab, on);
        let daemon = |text: &str| format!("dockerd[{DOCKERD_PID}]: {text}");
        let started = |at| {
            [
                daemon("level=info msg=\"API listen on /run/docker.sock\""),
                format!("systemd[1]: Started {UNIT}"),
            ]
            .map(|line| (at, line))
        };
        let mut lines = started(Timestamp(0)).to_vec();
        for (at, line) in self.lab.trace().iter() {
            let (at, TraceEvent::Fault(fault)) = (Timestamp(at.0), &line.what) else { continue };
            if [Fault::DaemonStart, Fault::PowerOn]
                .iter()
                .any(|start| start(host.clone()) == *fault)
            {
                let failure = self.lab.at(on).and_then(|node| node.starts().failure(at));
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
}
