//! `sshd`: its files, and the settings in them that decide who gets in.

use crate::system::{Change, Report, System};
use crate::{Start, done, failed, lacking, noted};

const FILE: &str = "/etc/ssh/sshd_config";
const FOLDER: &str = "/etc/ssh/sshd_config.d";

/// The other keywords of OpenSSH 9.2. They get a note, and any word beyond them is a mistake.
#[rustfmt::skip] // one name a line would fill two pages
const WITHOUT_EFFECT: &[&str] = &[
    "AddressFamily", "AllowAgentForwarding", "AllowStreamLocalForwarding",
    "AllowTcpForwarding", "AuthenticationMethods", "AuthorizedKeysCommand",
    "AuthorizedKeysCommandUser", "AuthorizedKeysFile", "AuthorizedPrincipalsCommand",
    "AuthorizedPrincipalsCommandUser", "AuthorizedPrincipalsFile", "Banner",
    "CASignatureAlgorithms", "ChallengeResponseAuthentication", "ChannelTimeout", "ChrootDirectory",
    "Ciphers", "ClientAliveCountMax", "ClientAliveInterval", "Compression", "DebianBanner",
    "DisableForwarding", "ExposeAuthInfo", "FingerprintHash",
    "ForceCommand", "GSSAPIAuthentication", "GSSAPICleanupCredentials", "GSSAPIKexAlgorithms",
    "GSSAPIKeyExchange", "GSSAPIStoreCredentialsOnRekey", "GSSAPIStrictAcceptorCheck",
    "GatewayPorts", "HostCertificate", "HostKey", "HostKeyAgent", "HostKeyAlgorithms",
    "HostbasedAcceptedAlgorithms", "HostbasedAuthentication", "HostbasedUsesNameFromPacketOnly",
    "IPQoS", "IgnoreRhosts", "IgnoreUserKnownHosts", "Include", "KbdInteractiveAuthentication",
    "KerberosAuthentication", "KerberosGetAFSToken", "KerberosOrLocalPasswd",
    "KerberosTicketCleanup", "KexAlgorithms", "ListenAddress", "LogLevel", "LogVerbose",
    "LoginGraceTime", "MACs", "MaxAuthTries", "MaxSessions", "MaxStartups", "ModuliFile",
    "PerSourceMaxStartups", "PerSourceNetBlockSize", "PermitEmptyPasswords", "PermitListen",
    "PermitOpen", "PermitTTY", "PermitTunnel", "PermitUserEnvironment", "PermitUserRC", "PidFile",
    "PrintLastLog", "Protocol", "PubkeyAcceptedAlgorithms", "PubkeyAuthOptions",
    "RekeyLimit", "RequiredRSASize", "RevokedKeys", "SecurityKeyProvider", "SetEnv",
    "StreamLocalBindMask", "StreamLocalBindUnlink", "StrictModes", "SyslogFacility", "TCPKeepAlive",
    "TrustedUserCAKeys", "UnusedConnectionTimeout", "UseDNS", "VersionAddendum", "X11DisplayOffset",
    "X11UseLocalhost", "XAuthLocation",
];

/// A machine's server.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Server {
    Stopped,
    /// The settings are those that it read when it was last started or reloaded.
    Runs {
        passwords: bool,
        keys: bool,
        root: RootLogin,
        users: UserLists,
    },
}

impl Default for Server {
    /// A rented server begins by taking root's password.
    fn default() -> Self {
        Self::Runs {
            passwords: true,
            keys: true,
            root: RootLogin::Yes,
            users: UserLists::default(),
        }
    }
}

/// The values of `PermitRootLogin`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum RootLogin {
    Yes,
    KeyOnly,
    ForcedCommandsOnly,
    No,
}

impl RootLogin {
    pub(super) const fn takes_key(self, forces_command: bool) -> bool {
        match self {
            Self::Yes | Self::KeyOnly => true,
            Self::ForcedCommandsOnly => forces_command,
            Self::No => false,
        }
    }
}

/// `AllowUsers`, `DenyUsers`, `AllowGroups` and `DenyGroups`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct UserLists {
    allowed_users: Vec<String>,
    denied_users: Vec<String>,
    allowed_groups: Vec<String>,
    denied_groups: Vec<String>,
}

impl UserLists {
    pub(super) fn admit(&self, files: &os::FileTree, user: &os::users::User) -> bool {
        let names_user = |list: &[String]| list.iter().any(|it| os::files::matches(it, &user.name));
        let is_own =
            |group: &String| os::users::group_id(files, group).is_some_and(|id| user.is_in(id));
        (self.allowed_users.is_empty() || names_user(&self.allowed_users))
            && (self.allowed_groups.is_empty() || self.allowed_groups.iter().any(is_own))
            && !names_user(&self.denied_users)
            && !self.denied_groups.iter().any(is_own)
    }

    /// The lines of `sshd -T`.
    fn lines(&self) -> String {
        let lists = [
            ("allowusers", &self.allowed_users),
            ("denyusers", &self.denied_users),
            ("allowgroups", &self.allowed_groups),
            ("denygroups", &self.denied_groups),
        ];
        let lines = |(key, list): (&'static str, &Vec<String>)| {
            String::from_iter(list.iter().map(|name| format!("{key} {name}\n")))
        };
        lists.map(lines).concat()
    }

    fn list(&mut self, keyword: &str) -> Option<&mut Vec<String>> {
        Some(match keyword {
            "allowusers" => &mut self.allowed_users,
            "denyusers" => &mut self.denied_users,
            "allowgroups" => &mut self.allowed_groups,
            "denygroups" => &mut self.denied_groups,
            _ => return None,
        })
    }
}

/// What the files say. Of each keyword, the first value counts.
#[derive(Default)]
pub(crate) struct Config {
    passwords: Option<bool>,
    keys: Option<bool>,
    root: Option<RootLogin>,
    users: UserLists,
    /// Every `Port` counts.
    ports: Vec<u16>,
    ignored: Vec<String>,
}

impl Config {
    pub(crate) fn server(&self) -> Server {
        Server::Runs {
            passwords: self.passwords.unwrap_or(true),
            keys: self.keys.unwrap_or(true),
            root: self.root.unwrap_or(RootLogin::KeyOnly),
            users: self.users.clone(),
        }
    }
}

/// Reads a machine's files. The error is what `sshd` prints.
pub(crate) fn read_sshd(system: &System<'_>) -> Result<Config, String> {
    let mut config = Config::default();
    read_sshd_file(system, FILE, &mut config)?;
    if config.ports.is_empty() {
        config.ports.push(22);
    }
    Ok(config)
}

fn read_sshd_file(system: &System<'_>, file: &str, config: &mut Config) -> Result<(), String> {
    let on = system.machine();
    let text = system.text_of(on, file).ok_or(format!("{file}: No such file or directory\n"))?;
    let ended = |why| format!("{file}{why}\n{file}: terminating, 1 bad configuration options\n");
    for (number, line) in (1..).zip(text.lines()) {
        let mut words = line.split([' ', '\t', '=', '"']).filter(|it| !it.is_empty());
        let Some(key) = words.next().filter(|it| !it.starts_with('#')) else { continue };
        let Some(value) = words.next() else {
            return Err(ended(format!(" line {number}: no argument after keyword \"{key}\"")));
        };
        if let Some(list) = config.users.list(&key.to_ascii_lowercase()) {
            for pattern in [value].into_iter().chain(words).take_while(|it| !it.starts_with('#')) {
                let (name, host) = pattern.split_once('@').unwrap_or((pattern, ""));
                list.push(name.to_owned());
                config.ignored.extend((!host.is_empty()).then(|| format!("{key} …@{host}")));
            }
            continue;
        }
        match (&*key.to_ascii_lowercase(), &*value.to_ascii_lowercase()) {
            ("include", pattern) if file == FILE && pattern == format!("{FOLDER}/*.conf") => {
                let names = system.lab().files(on).and_then(|files| files.list(FOLDER).ok());
                for name in names.iter().flatten().filter(|name| name.ends_with(".conf")) {
                    read_sshd_file(system, &format!("{FOLDER}/{name}"), config)?;
                }
            }
            ("passwordauthentication", it @ ("yes" | "no")) => {
                config.passwords = config.passwords.or(Some(it == "yes"));
            }
            ("pubkeyauthentication", it @ ("yes" | "no")) => {
                config.keys = config.keys.or(Some(it == "yes"));
            }
            ("permitrootlogin", "yes") => config.root = config.root.or(Some(RootLogin::Yes)),
            ("permitrootlogin", "prohibit-password" | "without-password") => {
                config.root = config.root.or(Some(RootLogin::KeyOnly));
            }
            ("permitrootlogin", "forced-commands-only") => {
                config.root = config.root.or(Some(RootLogin::ForcedCommandsOnly));
            }
            ("permitrootlogin", "no") => {
                config.root = config.root.or(Some(RootLogin::No));
            }
            ("passwordauthentication" | "pubkeyauthentication" | "permitrootlogin", _) => {
                return Err(format!("{file} line {number}: unsupported option \"{value}\".\n"));
            }
            // Debian's own file has these lines, and they change nothing that the lab shows.
            ("usepam" | "x11forwarding" | "printmotd" | "acceptenv" | "subsystem", _)
            | ("kbdinteractiveauthentication" | "challengeresponseauthentication", "no") => {}
            ("port", number_of_port) => {
                let bad = || format!("{file} line {number}: Badly formatted port number.\n");
                config.ports.push(crate::port_number(number_of_port).ok_or_else(bad)?);
            }
            ("match", _) => {
                config.ignored.push("Match".to_owned());
                break;
            }
            _ => {
                let known = WITHOUT_EFFECT.iter().find(|it| it.eq_ignore_ascii_case(key));
                let bad = || ended(format!(": line {number}: Bad configuration option: {key}"));
                config.ignored.push(known.copied().ok_or_else(bad)?.to_owned());
            }
        }
    }
    Ok(())
}

pub(crate) fn run_sshd(system: &mut System<'_>, config: &Config) {
    system.units_mut().ssh = config.server();
    system.change(Change::SetSshdPorts(config.ports.clone()));
}

/// Gives the server the settings of its files, unless they have a mistake.
pub(crate) fn start_sshd(system: &mut System<'_>) -> Start {
    let Ok(config) = read_sshd(system) else {
        return failed(crate::failed_job("ssh"), 1);
    };
    let engine = system.lab().at(system.machine()).map(|node| node.engine());
    let is_taken = |port: &u16| engine.is_some_and(|engine| engine.is_taken_for_sshd(*port));
    let taken = config.ports.iter().copied().find(is_taken);
    run_sshd(system, &config);
    system.report(Report::Ignored(config.ignored));
    match taken {
        Some(port) => noted(api::note!("note.port.taken", port)),
        None => done(""),
    }
}

/// `sshd -t` tests the files, and `sshd -T` also prints the settings that the lab has.
pub(crate) fn sshd(system: &mut System<'_>, args: &[&str]) -> Start {
    let config = match (args, read_sshd(system)) {
        (["-t" | "-T"], Ok(config)) => config,
        (["-t" | "-T"], Err(why)) => return failed(why, 255),
        _ => return lacking(["sshd ", &args.join(" ")].concat().trim_end()),
    };
    let server = config.server();
    system.report(Report::Ignored(config.ignored));
    let (["-T"], Server::Runs { passwords, keys, root, users }) = (args, server) else {
        return done("");
    };
    let [passwords, keys] = [passwords, keys].map(|it| if it { "yes" } else { "no" });
    let root = match root {
        RootLogin::Yes => "yes",
        RootLogin::KeyOnly => "without-password",
        RootLogin::ForcedCommandsOnly => "forced-commands-only",
        RootLogin::No => "no",
    };
    let ports: String = config.ports.iter().map(|port| format!("port {port}\n")).collect();
    done(format!(
        "{ports}permitrootlogin {root}\npubkeyauthentication {keys}\n\
         passwordauthentication {passwords}\nkbdinteractiveauthentication no\n{}",
        users.lines()
    ))
}
