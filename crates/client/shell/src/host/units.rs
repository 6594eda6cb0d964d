//! The units that a machine runs beside Docker: `cron`, `ssh` and, once installed, `nfs-server`.

use super::cron::Cron;
use super::ssh::server::Server;
use super::systemd::told;
use super::{Start, done, failed, lacking, noted};
use crate::desk::Desk;
use crate::session::At;
use crate::world::Machine;
use serde::{Deserialize, Serialize};

/// The state of cron and sshd on one machine.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Units {
    pub(super) cron: Cron,
    pub(super) ssh: Server,
    /// `ssh-keygen` counts its keys, so that no two are alike.
    pub(super) keys_made: u32,
}

/// A unit that `systemctl` can name, other than Docker.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Unit {
    Cron,
    Ssh,
    Nfs,
}

impl Unit {
    pub(super) fn named(name: &str) -> Option<Self> {
        match name.trim_end_matches(".service") {
            "cron" => Some(Self::Cron),
            "ssh" | "sshd" => Some(Self::Ssh),
            "nfs-server" | "nfs-kernel-server" => Some(Self::Nfs),
            _ => None,
        }
    }
}

impl Desk {
    pub(super) fn units_mut(&mut self, on: Machine) -> &mut Units {
        self.units.entry(on).or_default()
    }

    /// Starts the units of a machine that has come up.
    pub(crate) fn boot_units(&mut self, on: Machine) {
        match self.read_sshd(on) {
            Ok(config) => self.run_sshd(on, &config),
            Err(_) => self.units_mut(on).ssh = Server::Stopped,
        }
        if self.nfs_of(on).server.is_some() {
            self.start_nfs_server(on);
        }
        self.mount_at_boot(on);
        self.boot_cron(on);
    }

    /// A verb of `systemctl`.
    pub(super) fn control(&mut self, at: At, on: Machine, verb: &str, unit: Unit) -> Start {
        let serves_nfs = self.nfs_of(on).server.is_some_and(|server| server.runs);
        let units = self.units_mut(on);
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
                self.count_as_change(at);
                done("")
            }
            ("reload", Unit::Ssh | Unit::Nfs) if !runs => {
                failed(format!("{name}.service is not active, cannot reload.\n"), 1)
            }
            ("start" | "restart" | "stop" | "reload", Unit::Nfs) => {
                match verb {
                    "stop" => self.set_nfs_server(on, lab::nfs::Server::default()),
                    _ => self.start_nfs_server(on),
                }
                self.count_as_change(at);
                done("")
            }
            ("start" | "restart" | "stop" | "reload", Unit::Ssh) => {
                // Only a reload tests the files before it ends the server that runs.
                if verb != "reload" {
                    units.ssh = Server::Stopped;
                }
                self.count_as_change(at);
                if verb == "stop" { done("") } else { self.start_sshd(at, on) }
            }
            _ => lacking(&format!("{verb} {name}")),
        }
    }
}
