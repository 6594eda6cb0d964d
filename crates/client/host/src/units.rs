//! The units that a machine runs beside Docker: `cron`, `ssh` and, once installed, `nfs-server`.

use super::cron::Cron;
use super::nfs::mount::mount_at_boot;
use super::nfs::{nfs_of, start_nfs_server};
use super::ssh::server::{Server, read_sshd, run_sshd, start_sshd};
use super::system::{Change, Report, System};
use super::systemd::told;
use super::{Start, done, failed, lacking, noted};

/// The state of cron and sshd on one machine.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Units {
    pub cron: Cron,
    pub(crate) ssh: Server,
    /// `ssh-keygen` counts its keys, so that no two are alike.
    pub(crate) keys_made: u32,
}

/// A unit that `systemctl` can name, other than Docker.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Unit {
    Cron,
    Ssh,
    Nfs,
}

impl Unit {
    pub(crate) fn named(name: &str) -> Option<Self> {
        match name.trim_end_matches(".service") {
            "cron" => Some(Self::Cron),
            "ssh" | "sshd" => Some(Self::Ssh),
            "nfs-server" | "nfs-kernel-server" => Some(Self::Nfs),
            _ => None,
        }
    }
}

/// Starts the units of a machine that has come up.
pub fn boot_units(system: &mut System<'_>) {
    match read_sshd(system) {
        Ok(config) => run_sshd(system, &config),
        Err(_) => system.units_mut().ssh = Server::Stopped,
    }
    if nfs_of(system).server.is_some() {
        start_nfs_server(system);
    }
    mount_at_boot(system);
    system.units_mut().cron.is_stopped = false;
}

/// A verb of `systemctl`.
pub(crate) fn control(system: &mut System<'_>, verb: &str, unit: Unit) -> Start {
    let serves_nfs = nfs_of(system).server.is_some_and(|server| server.runs);
    let units = system.units_mut();
    let (name, about, runs) = match unit {
        Unit::Cron => {
            ("cron", "Regular background program processing daemon", !units.cron.is_stopped)
        }
        Unit::Nfs => ("nfs-server", "NFS server and services", serves_nfs),
        Unit::Ssh => ("ssh", "OpenBSD Secure Shell server", units.ssh != Server::Stopped),
    };
    let (mark, state, detail, status) =
        if runs { ("●", "active", "running", 0) } else { ("○", "inactive", "dead", 3) };
    match (verb, unit) {
        ("is-active", _) => told(&format!("{state}\n"), status),
        ("status", _) => {
            let out = format!(
                "{mark} {name}.service - {about}\n     Loaded: loaded \
                 (/lib/systemd/system/{name}.service; enabled; preset: enabled)\n     \
                 Active: {state} ({detail})\n"
            );
            told(&out, status)
        }
        ("is-enabled", _) => done("enabled\n"),
        ("enable", _) => done(""),
        ("disable", _) => noted(api::without_effect(format!("disable {name}"))),
        ("start", _) if runs => done(""),
        ("start" | "restart" | "stop", Unit::Cron) => {
            units.cron.is_stopped = verb == "stop";
            system.report(Report::Changed);
            done("")
        }
        ("reload", Unit::Ssh | Unit::Nfs) if !runs => {
            failed(format!("{name}.service is not active, cannot reload.\n"), 1)
        }
        ("start" | "restart" | "stop" | "reload", Unit::Nfs) => {
            match verb {
                "stop" => system.change(Change::SetNfsServer(lab::nfs::Server::default())),
                _ => start_nfs_server(system),
            }
            system.report(Report::Changed);
            done("")
        }
        ("start" | "restart" | "stop" | "reload", Unit::Ssh) => {
            // Only a reload tests the files before it ends the server that runs.
            if verb != "reload" {
                units.ssh = Server::Stopped;
                system.change(Change::SetSshdPorts(Vec::new()));
            }
            system.report(Report::Changed);
            if verb == "stop" { done("") } else { start_sshd(system) }
        }
        _ => lacking(&format!("{verb} {name}")),
    }
}
