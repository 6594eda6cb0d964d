//! The programs on the first page of a tutorial, which prepare a machine. The lab's machines are
//! prepared, so these programs let the tutorial go on, or say what to do instead.

use super::system::System;
use super::{Start, done, lacking, noted, refused, script};
use crate::machine;

/// Their names.
pub const NAMES: &[&str] = &[
    "add-apt-repository",
    "apt-key",
    "docker-machine",
    "gpg",
    "htpasswd",
    "lsb_release",
    "multipass",
    "newgrp",
    "pulumi",
    "sysctl",
    "terraform",
    "tofu",
    "vagrant",
];

/// What a program that the lab lacks says here, if real machines have it.
pub fn advice(name: &str) -> Start {
    let is_installed = sh::Base::Machine.has(name);
    let instead = match name {
        "yum" | "dnf" | "apk" | "snap" | "amazon-linux-extras" | "chkconfig" => {
            api::note!("note.host.debian")
        }
        "iptables" | "nft" | "firewall-cmd" => api::note!("note.host.firewall"),
        "code" | "gedit" | "emacs" => api::note!("note.host.edit"),
        "python" | "python3" | "pip" | "pip3" | "node" | "npm" | "go" | "java" | "mvn" => {
            api::note!("note.host.run")
        }
        "help" => api::note!("note.host.help"),
        "gluster" | "sshfs" => api::note!("note.host.share"),
        "fdisk" | "cfdisk" | "sfdisk" | "parted" | "lsblk" | "blkid" | "mkfs" | "mkfs.ext4"
        | "mkfs.xfs" => api::note!("note.host.disks"),
        _ if is_installed => return lacking(name),
        _ => return Start::NotFound,
    };
    refused(api::not_modelled_but(name, instead), if is_installed { 1 } else { 127 })
}

/// `gpg --dearmor -o FILE` only passes a key on to where `apt` would look for it.
const DEARMOR: &str = "out=/dev/stdout; while [ $# -gt 0 ]; do \
    case $1 in -o|--output) out=$2;; esac; shift; done; cat > \"$out\"";

/// `htpasswd` asks for the password that its command line lacks.
const ASK_PASSWORD: &str = "read -rsp 'New password: ' one; echo >&2; \
    read -rsp 'Re-type new password: ' other; echo >&2; \
    [ \"$one\" = \"$other\" ] || { echo 'htpasswd: password verification error' >&2; exit 3; }; \
    htpasswd -b \"$@\" \"$one\"";
const READ_PASSWORD: &str = "read -r one; htpasswd -b \"$@\" \"$one\"";

/// Starts one of [`NAMES`].
pub(crate) fn prepare(system: &mut System<'_>, exec: &sh::Exec, args: &[&str]) -> Start {
    let (name, line) = (exec.argv[0].as_str(), exec.argv.join(" "));
    let has_letter = |letter| args.iter().any(|it| it.starts_with('-') && it.contains(letter));
    match name {
        "vagrant" | "multipass" | "docker-machine" | "terraform" | "tofu" | "pulumi" => {
            machines_are_there(system, name, args)
        }
        "gpg" if args.contains(&"--dearmor") => script(DEARMOR, args),
        "htpasswd" if args.is_empty() || has_letter('b') || has_letter('D') => {
            htpasswd(system, exec)
        }
        "htpasswd" if has_letter('i') => script(READ_PASSWORD, args),
        "htpasswd" => script(ASK_PASSWORD, args),
        "lsb_release" => lsb_release(args),
        "sysctl" if !args.iter().any(|it| it.contains('=') || matches!(*it, "-p" | "--system")) => {
            lacking(&line)
        }
        "gpg" => lacking(&line),
        _ => noted(api::without_effect(name)),
    }
}

/// The answer to a program that makes or enters virtual machines.
fn machines_are_there(system: &System<'_>, name: &str, args: &[&str]) -> Start {
    let machines: Vec<&str> = system.lab().machines().map(|(_, name)| name).collect();
    // A copy names its machine as in `node1:/tmp`.
    let hosts = args.iter().skip(1).filter(|word| !word.starts_with('-'));
    let mut hosts = hosts.filter_map(|word| word.split(':').next());
    let found = match args.first() {
        Some(&"scp" | &"transfer" | &"upload") => hosts.find(|host| machines.contains(host)),
        _ => hosts.next().and_then(|host| machine_for(system.lab(), host)),
    };
    let other = match found {
        Some(machine) => api::Words::Typed(machine.to_owned()),
        None => api::note!("note.host.some-machine").into(),
    };
    let instead = match args.first().copied().unwrap_or_default() {
        "ssh" | "shell" | "exec" | "env" => {
            api::note!("note.host.enter", other)
        }
        "ip" | "info" => api::note!("note.host.address", other),
        "halt" | "stop" | "kill" | "suspend" => {
            api::note!("note.host.power", other)
        }
        "scp" | "transfer" | "upload" => api::note!("note.host.copy", other),
        _ => api::note!("note.host.exist", machines = machines.join(", ")),
    };
    refused(api::not_modelled_but(name, instead), 1)
}

/// The lab's machine for a tutorial's: the one of its name, or else of its role and number.
fn machine_for<'a>(lab: &'a lab::Lab, host: &str) -> Option<&'a str> {
    let view = lab.view();
    let has_role =
        ["manag", "master", "gerente", "work", "trab"].iter().any(|it| host.contains(it));
    let is_first = has_role && !host.ends_with(|c: char| c.is_ascii_digit());
    let same = view.machines.iter().find(|machine| machine.name == host);
    let first = view.machines_like(host).first().filter(|_| is_first);
    Some(&same.or_else(|| view.numbered_like(host)).or(first)?.name)
}

fn htpasswd(system: &mut System<'_>, exec: &sh::Exec) -> Start {
    let (now, host) = (system.lab().now(), machine::name_of(system.lab(), system.machine()));
    let Some(files) = system.files_mut() else { return Start::NotFound };
    Start::Done(lab::htpasswd(&exec.argv, host, exec.cwd.clone(), files, now))
}

fn lsb_release(args: &[&str]) -> Start {
    let letters =
        args.concat().replace("--short", "s").replace("--codename", "c").replace("--release", "r");
    let facts = [
        ('i', "Distributor ID", "Debian"),
        ('d', "Description", "Debian GNU/Linux 12 (bookworm)"),
        ('r', "Release", "12"),
        ('c', "Codename", "bookworm"),
    ];
    let asked = facts.into_iter().filter(|(letter, ..)| letters.contains([*letter, 'a']));
    let line = |(_, name, value)| match letters.contains('s') {
        true => format!("{value}\n"),
        false => format!("{name}:\t{value}\n"),
    };
    done(asked.map(line).collect::<String>())
}
