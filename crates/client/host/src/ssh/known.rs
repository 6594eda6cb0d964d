//! `known_hosts`: the servers that a machine's `ssh` trusts, and `ssh-keyscan`.
//!
//! The lab says `yes` for a person who meets a new server. Nobody does that for a job of cron.

use super::{Login, reach_sshd};
use crate::system::{System, make_folder};
use crate::{Start, done, failed, lacking};
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use lab::Machine;
use os::getopt::{Args, Opt};
use os::{FileAsk, options};

const SYSTEMS_HOSTS: &str = "/etc/ssh/ssh_known_hosts";
const KEYSCAN: &[Opt] = options! { "-H", "-4", "-t": Value, "-T": Value, "-p": Value };

/// The path of a file in the user's `~/.ssh`.
fn own_file(system: &System<'_>, name: &str) -> String {
    format!("{}/.ssh/{name}", system.home())
}

/// Whether an option of `ssh` lets it trust a new server without asking.
pub(super) fn trusts_strangers(option: &str) -> bool {
    let option = option.to_ascii_lowercase();
    let words: Vec<_> = option.split([' ', '\t', '=']).filter(|word| !word.is_empty()).collect();
    matches!(words[..], ["stricthostkeychecking", "no" | "off" | "accept-new"])
}

/// Whether `~/.ssh/config` has a `Host` section of this name.
pub(super) fn is_alias(system: &System<'_>, host: &str) -> bool {
    let config = system.text_of(system.machine(), &own_file(system, "config")).unwrap_or_default();
    config.lines().any(|line| {
        let mut words = line.split_whitespace();
        words.next().is_some_and(|key| key.eq_ignore_ascii_case("host"))
            && words.any(|name| name == host)
    })
}

impl Login<'_> {
    /// The server's name in the file. It is the one that was typed, so an address is another host.
    fn known_as(&self) -> String {
        match self.port {
            "22" => self.host.to_owned(),
            port => format!("[{}]:{port}", self.host),
        }
    }
}

/// Whether a login goes on with the server that it has reached. A new one is written down.
pub(super) fn trusts_host(system: &mut System<'_>, to: Machine, login: &Login<'_>) -> bool {
    let on = system.machine();
    if knows_host(system, &login.known_as()) {
        return true;
    }
    let config = system.text_of(on, &own_file(system, "config")).unwrap_or_default();
    if !(login.may_ask || login.trusts_strangers || config.lines().any(trusts_strangers)) {
        return false;
    }
    let (now, bytes) = (system.lab().now(), host_line(system, to, login).into_bytes());
    // The real client also goes on when it cannot write the file.
    let (folder, user) = (system.home() + "/.ssh", system.user().clone());
    let _made =
        system.files_mut().map(|files| files.as_user(&user, |it| make_folder(it, &folder, now)));
    let write = FileAsk::Write { path: own_file(system, "known_hosts"), bytes, append: true };
    let _written = system.serve_files(on, &write);
    true
}

fn knows_host(system: &System<'_>, name: &str) -> bool {
    let texts = [&own_file(system, "known_hosts"), SYSTEMS_HOSTS]
        .map(|path| system.text_of(system.machine(), path));
    let lines = texts.iter().flatten().flat_map(|text| text.lines());
    let lists = lines.filter_map(|line| line.split_whitespace().next());
    lists.flat_map(|names| names.split(',')).any(|known| known == name)
}

/// A server's line of `known_hosts`.
fn host_line(system: &System<'_>, server: Machine, login: &Login<'_>) -> String {
    let seed = system.lab().config().seed;
    let part = |number| support::fnv(format!("{number} {seed} Machine({})", server.0).as_bytes());
    let bytes: Vec<u8> = (0..5).map(part).flat_map(u64::to_be_bytes).take(33).collect();
    let key = STANDARD.encode(bytes);
    format!("{} ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAA{key}\n", login.known_as())
}

pub(crate) fn ssh_keyscan(system: &System<'_>, exec: &sh::Exec) -> Start {
    let args = Args::new(&exec.argv[1..], KEYSCAN);
    if args.unknown().is_some() || args.rest.is_empty() {
        return lacking(&exec.argv.join(" "));
    }
    let mut lines = String::new();
    for host in &args.rest {
        let login = Login::new(system, host, &args, &exec.cwd);
        if let Ok(server) = reach_sshd(system, &login) {
            lines += &host_line(system, server, &login);
        }
    }
    if lines.is_empty() { failed("", 1) } else { done(lines) }
}
