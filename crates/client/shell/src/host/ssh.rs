//! `ssh`, and the login that `scp`, `rsync` and the docker client share with it.
//!
//! Where a server takes passwords, the lab types one for the person. A job of cron needs a key,
//! and a server that its machine knows.
//!
//! **Left out:** a host key that has changed; all of `~/.ssh/config` but `StrictHostKeyChecking`;
//! the agent; servers in containers; the options in `authorized_keys`; the modes of key files.
//! Every user gets root's shell.

pub(super) mod keys;
pub(super) mod known;
pub(super) mod server;

use super::system::System;
use super::{Start, failed};
use crate::session::Program;
use crate::world::{self, Machine};
use keys::PrivateKey;
use os::getopt::{Args, Opt, Style};
use os::options;
use server::{RootLogin, Server};

pub(super) const OPTIONS: &[Opt] = options! { "-o": Value, "-p": Value, "-l": Value, "-i": Value };
const USUAL_KEYS: [&str; 3] = ["/root/.ssh/id_ed25519", "/root/.ssh/id_ecdsa", "/root/.ssh/id_rsa"];

/// What a client asks for, and what it has to offer.
pub(crate) struct Login<'a> {
    user: &'a str,
    host: &'a str,
    /// As it was typed.
    pub(crate) port: &'a str,
    /// The files of its private keys.
    keys: Vec<String>,
    tries_password: bool,
    /// Somebody is there to type a password or a passphrase.
    may_ask: bool,
    /// It takes a server that it has never seen, without asking.
    trusts_strangers: bool,
    timeout_us: u64,
}

/// What `ssh` prints when it does not get in, and after how long.
pub(crate) struct Refusal {
    pub(crate) text: String,
    after_us: u64,
    note: Option<api::Note>,
}

impl Refusal {
    const fn at_once(text: String) -> Self {
        Self { text, after_us: 0, note: None }
    }
}

impl From<Refusal> for Start {
    fn from(Refusal { text, after_us, note }: Refusal) -> Self {
        if let Some(note) = note {
            return super::refused(note, 255);
        }
        match after_us {
            0 => failed(text, 255),
            us => Self::Sleeps(Program::SshFails { text }, us),
        }
    }
}

impl<'a> Login<'a> {
    /// The login of `ssh [USER@]HOST` without options.
    pub(crate) fn plain(system: &System<'_>, target: &'a str) -> Self {
        let (user, host) = target.rsplit_once('@').unwrap_or(("root", target));
        let (keys, may_ask) = (USUAL_KEYS.map(str::to_owned).to_vec(), system.is_attended());
        Self {
            user,
            host,
            port: "22",
            keys,
            tries_password: true,
            may_ask,
            trusts_strangers: false,
            timeout_us: 127_000_000,
        }
    }

    /// Like [`Self::plain`], with the options of a command line.
    pub(super) fn new(system: &System<'_>, target: &'a str, args: &'a Args, cwd: &str) -> Self {
        let mut login = Self::plain(system, target);
        login.user = args.value("-l").unwrap_or(login.user);
        // `scp` has `-P` for the port, and a `-p` without a value.
        let mut ports = args.given.iter().filter(|option| matches!(&*option.name, "-p" | "-P"));
        login.port = ports.find_map(|option| option.value.as_deref()).unwrap_or(login.port);
        if args.has("-i") {
            login.keys = args.values("-i").map(|file| os::absolute(cwd, file)).collect();
        }
        for option in args.values("-o") {
            login.trusts_strangers |= known::trusts_strangers(option);
            let (name, value) = option.split_once(['=', ' ']).unwrap_or_default();
            match (&*name.to_ascii_lowercase(), &*value.to_ascii_lowercase()) {
                ("identityfile", _) => {
                    login.keys.push(os::absolute(cwd, &value.replacen("~/", "/root/", 1)));
                }
                ("port", _) => login.port = value,
                ("batchmode", "yes") => login.may_ask = false,
                ("passwordauthentication", "no") | ("preferredauthentications", "publickey") => {
                    login.tries_password = false;
                }
                ("pubkeyauthentication", "no") | ("preferredauthentications", "password") => {
                    login.keys.clear();
                }
                ("connecttimeout", seconds) => {
                    let seconds = seconds.parse::<u64>().ok().filter(|it| (1..127).contains(it));
                    login.timeout_us = seconds.map_or(login.timeout_us, |it| it * 1_000_000);
                }
                _ => {}
            }
        }
        login
    }

    fn authorized_keys(&self) -> String {
        let homes = if self.user == "root" { "" } else { "/home" };
        format!("{homes}/{}/.ssh/authorized_keys", self.user)
    }
}

/// The machine whose `sshd` answers a login.
fn reach_sshd(system: &System<'_>, login: &Login<'_>) -> Result<Machine, Refusal> {
    let on = system.machine();
    let host = login.host;
    let Some(port) = crate::port_number(login.port) else {
        return Err(Refusal::at_once(format!("Bad port '{}'\n", login.port)));
    };
    let routed = || system.lab().route(Some(on), &system.lab().translated(Some(on), host));
    let is_own = matches!(host, "localhost" | "127.0.0.1");
    let Some(to) = (if is_own { Some(on) } else { routed() }) else {
        if known::is_alias(system, host) {
            let note = api::not_modelled(format!("Host {host} (~/.ssh/config)"));
            return Err(Refusal { note: Some(note), ..Refusal::at_once(String::new()) });
        }
        let text = format!("ssh: Could not resolve hostname {host}: Name or service not known\n");
        return Err(Refusal::at_once(text));
    };
    let unreached = |why, after_us| {
        Err(Refusal {
            text: format!("ssh: connect to host {host} port {port}: {why}\n"),
            after_us,
            note: None,
        })
    };
    if world::round_trip_us(system.lab(), on, to).is_none() {
        // Nothing answers ARP on the same network, and the kernel gives up after three seconds.
        return unreached("No route to host", 3_000_000);
    }
    let listens = system.lab().sshd_ports(to).contains(&port);
    if !listens && system.lab().is_open(Some(on), to, port, api::Protocol::Tcp) {
        let note = api::not_modelled_but(
            format!("ssh -p {port}"),
            api::note!("note.use", tool = "`docker exec`"),
        );
        return Err(Refusal { note: Some(note), ..Refusal::at_once(String::new()) });
    }
    if system.lab().drops(on, to, port) {
        return unreached("Connection timed out", login.timeout_us);
    }
    if !listens || sshd_of(system, to) == Server::Stopped {
        return unreached("Connection refused", 0);
    }
    Ok(to)
}

fn sshd_of(system: &System<'_>, machine: Machine) -> Server {
    system.units(machine).map(|units| units.ssh).unwrap_or_default()
}

/// The machine that a login gets into.
pub(crate) fn log_in(system: &mut System<'_>, login: &Login<'_>) -> Result<Machine, Refusal> {
    let Login { user, host, .. } = *login;
    let to = reach_sshd(system, login)?;
    let is_trusted = known::trusts_host(system, to, login);
    let (Server::Runs { passwords, keys, root }, true) = (sshd_of(system, to), is_trusted) else {
        return Err(Refusal::at_once("Host key verification failed.\n".to_owned()));
    };
    let allowed = if user == "root" { root } else { RootLogin::Yes };
    if passwords && allowed == RootLogin::Yes && login.tries_password && login.may_ask
        || keys && allowed != RootLogin::No && has_key(system, to, login)
    {
        return Ok(to);
    }
    let methods = [keys.then_some("publickey"), passwords.then_some("password")];
    let methods = methods.into_iter().flatten().collect::<Vec<_>>().join(",");
    Err(Refusal::at_once(format!("{user}@{host}: Permission denied ({methods}).\n")))
}

fn has_key(system: &System<'_>, to: Machine, login: &Login<'_>) -> bool {
    let known = system.text_of(to, &login.authorized_keys()).unwrap_or_default();
    let lines = || known.lines().filter(|line| !line.trim_start().starts_with('#'));
    let keys = login
        .keys
        .iter()
        .filter_map(|file| PrivateKey::read(&system.text_of(system.machine(), file)?));
    keys.filter(|key| login.may_ask || !key.has_passphrase)
        .any(|key| lines().any(|line| line.contains(&key.public)))
}

pub(super) fn ssh(system: &mut System<'_>, exec: &sh::Exec) -> Start {
    let mut args = Args::read(&exec.argv[1..], OPTIONS, Style::Posix);
    let Some((target, rest)) = args.rest.split_first() else {
        return failed("usage: ssh destination [command [argument ...]]\n", 255);
    };
    // Options may also stand between the destination and the command.
    let behind = Args::read(rest, OPTIONS, Style::Posix);
    args.given.extend(behind.given);
    let login = Login::new(system, target, &args, &exec.cwd);
    let machine = match log_in(system, &login) {
        Ok(machine) => machine,
        Err(refusal) => return refusal.into(),
    };
    let command = (!behind.rest.is_empty()).then(|| behind.rest.join(" "));
    // Without a terminal, the other side's shell reads its commands from standard input.
    let has_terminal = exec.inherits_stdin && system.is_attended();
    let command = command.or_else(|| (!has_terminal).then(|| "bash".to_owned()));
    Start::LogsIn { machine, host: login.host.to_owned(), command }
}
