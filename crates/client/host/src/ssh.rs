//! `ssh`, and the login that `scp`, `rsync` and the docker client share with it.
//!
//! Where a server takes passwords, the lab types one for the person. A job of cron needs a key,
//! and a server that its machine knows.
//!
//! **Left out:** a host key that has changed; all of `~/.ssh/config` but `StrictHostKeyChecking`;
//! the agent; forwarding; servers in containers; whether an account has a password.

mod authorized;
pub(crate) mod keys;
pub(crate) mod known;
pub(crate) mod server;

use super::system::{Report, System};
use super::{Start, failed};
use crate::Program;
use crate::machine::{self, Dialled};
use authorized::Restrictions;
use keys::PrivateKey;
use lab::{HostServer, Machine, PortState};
use os::getopt::{Args, Opt, Style};
use os::options;
use os::users::Account;
use server::{RootLogin, Server};

pub(crate) const OPTIONS: &[Opt] = options! {
    "-o": Value, "-p": Value, "-l": Value, "-i": Value, "-L": Value, "-R": Value, "-D": Value,
    "-J": Value,
};
const UNPROTECTED: &str = "\
@@@@@@@@@@@@@@@@@@@@@@@@@@@@@@@@@@@@@@@@@@@@@@@@@@@@@@@@@@@
@         WARNING: UNPROTECTED PRIVATE KEY FILE!          @
@@@@@@@@@@@@@@@@@@@@@@@@@@@@@@@@@@@@@@@@@@@@@@@@@@@@@@@@@@@
";

fn usual_keys(system: &System<'_>) -> Vec<String> {
    let home = system.home();
    ["ed25519", "ecdsa", "rsa"].map(|kind| format!("{home}/.ssh/id_{kind}")).to_vec()
}

/// A login that has succeeded.
pub struct Admitted {
    pub machine: Machine,
    pub account: Account,
    restrictions: Restrictions,
}

/// The shell that `ssh` starts on the other machine.
pub struct RemoteSession {
    pub machine: Machine,
    /// The machine, as it was named.
    pub host: String,
    pub account: Account,
    pub command: Option<String>,
    /// The command that was asked for, if the key forces another.
    pub original: Option<String>,
    /// `-t` gives a command the client's terminal.
    pub has_terminal: bool,
}

impl Admitted {
    /// Checks that the server would run `program`, with which a tool such as `scp` talks.
    pub fn for_program(self, program: &str) -> Result<Self, Refusal> {
        if let Some(text) = self.account.refusal() {
            return Err(Refusal::at_once(text.to_owned()));
        }
        match self.restrictions.command.as_ref().filter(|forced| *forced != program) {
            Some(forced) => {
                Err(Refusal::noted(api::not_modelled(format!("command=\"{forced}\" + {program}"))))
            }
            None => Ok(self),
        }
    }
}

/// What a client asks for, and what it has to offer.
pub struct Login<'a> {
    user: String,
    host: &'a str,
    /// As it was typed.
    pub port: &'a str,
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
pub struct Refusal {
    pub(crate) text: String,
    after_us: u64,
    note: Option<api::Note>,
}

impl Refusal {
    const fn at_once(text: String) -> Self {
        Self { text, after_us: 0, note: None }
    }

    const fn noted(note: api::Note) -> Self {
        Self { text: String::new(), after_us: 0, note: Some(note) }
    }

    /// The text, for a program that quotes it. The lab's note is reported apart.
    pub fn into_text(self, system: &mut System<'_>) -> String {
        self.note.into_iter().for_each(|note| system.report(Report::Note(note)));
        self.text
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
    pub fn plain(system: &System<'_>, target: &'a str) -> Self {
        let (user, host) = target.rsplit_once('@').unwrap_or(("", target));
        let user = if user.is_empty() { &system.user().name } else { user }.to_owned();
        let (keys, may_ask) = (usual_keys(system), system.is_attended());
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
    pub(crate) fn new(system: &System<'_>, target: &'a str, args: &'a Args, cwd: &str) -> Self {
        let mut login = Self::plain(system, target);
        login.user = args.value("-l").map_or(login.user, str::to_owned);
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
                    login
                        .keys
                        .push(os::absolute(cwd, &value.replacen("~/", &(system.home() + "/"), 1)));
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
}

/// The machine whose `sshd` answers a login.
fn reach_sshd(system: &System<'_>, login: &Login<'_>) -> Result<Machine, Refusal> {
    let on = system.machine();
    let host = login.host;
    let Some(port) = crate::port_number(login.port) else {
        return Err(Refusal::at_once(format!("Bad port '{}'\n", login.port)));
    };
    let unreached = |why, after_us| {
        let text = format!("ssh: connect to host {host} port {port}: {why}\n");
        Err(Refusal { text, after_us, note: None })
    };
    let (to, state) = match machine::dial(system.lab(), on, host, port) {
        Dialled::UnknownName if known::is_alias(system, host) => {
            return Err(Refusal::noted(api::not_modelled(format!("Host {host} (~/.ssh/config)"))));
        }
        Dialled::UnknownName => {
            let text =
                format!("ssh: Could not resolve hostname {host}: Name or service not known\n");
            return Err(Refusal::at_once(text));
        }
        // Nothing answers ARP on the same network, and the kernel gives up after three seconds.
        Dialled::NoRoute(_) => return unreached("No route to host", 3_000_000),
        Dialled::Reached { machine, state, .. } => (machine, state),
    };
    match state {
        PortState::Host(HostServer::Ssh) if sshd_of(system, to) != Server::Stopped => Ok(to),
        PortState::Host(HostServer::Ssh) | PortState::Refused => unreached("Connection refused", 0),
        PortState::Dropped => unreached("Connection timed out", login.timeout_us),
        PortState::Host(_) | PortState::Container => Err(Refusal::noted(api::not_modelled_but(
            format!("ssh -p {port}"),
            api::note!("note.use", tool = "`docker exec`"),
        ))),
    }
}

fn sshd_of(system: &System<'_>, machine: Machine) -> Server {
    system.units(machine).map(|units| units.ssh.clone()).unwrap_or_default()
}

/// Tries the client's keys, and then a password.
pub fn log_in(system: &mut System<'_>, login: &Login<'_>) -> Result<Admitted, Refusal> {
    let Login { user, host, .. } = login;
    let machine = reach_sshd(system, login)?;
    let is_trusted = known::trusts_host(system, machine, login);
    let (Server::Runs { passwords, keys, root, users }, true) =
        (sshd_of(system, machine), is_trusted)
    else {
        return Err(Refusal::at_once("Host key verification failed.\n".to_owned()));
    };
    let offered = usable_keys(system, login);
    let methods = [keys.then_some("publickey"), passwords.then_some("password")];
    let methods = methods.into_iter().flatten().collect::<Vec<_>>().join(",");
    let denied = || Refusal::at_once(format!("{user}@{host}: Permission denied ({methods}).\n"));
    let files = system.lab().files(machine).ok_or_else(denied)?;
    let account =
        Account::find(files, user).filter(|it| users.admit(files, &it.user)).ok_or_else(denied)?;
    let allowed = if account.user.is_root() { root } else { RootLogin::Yes };
    let from = machine::address_of(system.lab(), system.machine());
    let by_key = offered.iter().find_map(|key| authorized::admit(files, &account, key, &from));
    if let Some(restrictions) = by_key.filter(|it| keys && allowed.takes_key(it.command.is_some()))
    {
        return match &restrictions.unsupported {
            Some(option) => {
                Err(Refusal::noted(api::not_modelled(format!("{option} (authorized_keys)"))))
            }
            None => Ok(Admitted { machine, account, restrictions }),
        };
    }
    if !(passwords && allowed == RootLogin::Yes && login.tries_password && login.may_ask) {
        return Err(denied());
    }
    if !account.user.is_root() {
        system.report(Report::Note(api::note!("note.sh.password")));
    }
    Ok(Admitted { machine, account, restrictions: Restrictions::default() })
}

/// The public halves of the keys that the client can use. It warns of one that others may read.
fn usable_keys(system: &mut System<'_>, login: &Login<'_>) -> Vec<String> {
    let (on, mut usable) = (system.machine(), Vec::new());
    for file in &login.keys {
        let Some(stat) = system.lab().files(on).and_then(|files| files.stat(file).ok()) else {
            continue;
        };
        let user = system.user();
        if !user.may_read(&stat) {
            system.report(Report::Stderr(format!("Load key \"{file}\": Permission denied\n")));
        } else if stat.owner.0 == user.uid && stat.mode & 0o077 != 0 {
            system.report(Report::Stderr(format!(
                "{UNPROTECTED}Permissions {:04o} for '{file}' are too open.\nIt is required that \
                 your private key files are NOT accessible by others.\nThis private key will be \
                 ignored.\nLoad key \"{file}\": bad permissions\n",
                stat.mode
            )));
        } else {
            let key = system.text_of(on, file).and_then(|text| PrivateKey::read(&text));
            usable
                .extend(key.filter(|key| login.may_ask || !key.has_passphrase).map(|it| it.public));
        }
    }
    usable
}

pub(crate) fn ssh(system: &mut System<'_>, exec: &sh::Exec) -> Start {
    let mut args = Args::read(&exec.argv[1..], OPTIONS, Style::Posix);
    let Some((target, rest)) = args.rest.split_first() else {
        return failed("usage: ssh destination [command [argument ...]]\n", 255);
    };
    // Options may also stand between the destination and the command.
    let behind = Args::read(rest, OPTIONS, Style::Posix);
    args.given.extend(behind.given);
    if let Some(option) = ["-L", "-R", "-D", "-J"].into_iter().find(|option| args.has(option)) {
        return Refusal::noted(api::not_modelled(format!("ssh {option}"))).into();
    }
    let login = Login::new(system, target, &args, &exec.cwd);
    let Admitted { machine, account, restrictions } = match log_in(system, &login) {
        Ok(admitted) => admitted,
        Err(refusal) => return refusal.into(),
    };
    if let Some(text) = account.refusal() {
        return super::systemd::told(text, 1);
    }
    let asked = (!behind.rest.is_empty()).then(|| behind.rest.join(" "));
    let wants_terminal =
        exec.inherits_stdin && system.is_attended() && (asked.is_none() || args.has_letter('t'));
    if wants_terminal && restrictions.denies_terminal {
        return failed("PTY allocation request failed on channel 0\n", 255);
    }
    let (command, original) = match restrictions.command {
        Some(forced) => (Some(forced), asked),
        // Without a terminal, the other side's shell reads its commands from standard input.
        None => (asked.or_else(|| (!wants_terminal).then(|| "bash".to_owned())), None),
    };
    let (host, has_terminal) = (login.host.to_owned(), wants_terminal && command.is_some());
    Start::LogsIn(Box::new(RemoteSession {
        machine,
        host,
        account,
        command,
        original,
        has_terminal,
    }))
}
