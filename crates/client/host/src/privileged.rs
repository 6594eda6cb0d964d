//! The programs of a machine that refuse a user other than root, in their own words.

use super::{Start, failed};

const UNIT_VERBS: [&str; 8] =
    ["start", "stop", "restart", "try-restart", "reload", "reload-or-restart", "enable", "disable"];
const PACKAGE_VERBS: [&str; 6] = ["install", "remove", "purge", "upgrade", "autoremove", "-i"];
const EXPORTS_LOCKED: &str =
    "exportfs: could not open /var/lib/nfs/.etab.lock for locking: errno 13 (Permission denied)";
const LISTS_LOCKED: &str = "\
    E: Could not open lock file /var/lib/apt/lists/lock - open (13: Permission denied)\n\
    E: Unable to lock directory /var/lib/apt/lists/";
const PACKAGES_LOCKED: &str = "\
    E: Could not open lock file /var/lib/dpkg/lock-frontend - open (13: Permission denied)\n\
    E: Unable to acquire the dpkg frontend lock (/var/lib/dpkg/lock-frontend), are you root?";

/// The refusal of a command that only root may run.
pub fn refusal(name: &str, args: &[&str]) -> Option<Start> {
    let operands = Vec::from_iter(args.iter().copied().filter(|word| !word.starts_with('-')));
    let (text, status) = match (name, &operands[..]) {
        ("ufw", _) => ("ERROR: You need to be root to run this script".to_owned(), 1),
        ("sshd", _) => ("sshd: no hostkeys available -- exiting.".to_owned(), 1),
        ("dockerd", _) => ("dockerd needs to be started with root privileges.".to_owned(), 1),
        ("systemctl", [verb, unit, ..]) | ("service", [unit, verb, ..])
            if UNIT_VERBS.contains(verb) =>
        {
            let unit = unit.trim_end_matches(".service");
            (format!("Failed to {verb} {unit}.service: Access denied"), 1)
        }
        ("systemctl", ["daemon-reload" | "daemon-reexec"]) => {
            ("Failed to reload daemon: Access denied".to_owned(), 1)
        }
        ("reboot" | "poweroff" | "halt" | "shutdown", _)
        | ("systemctl", ["reboot" | "poweroff" | "halt"]) => {
            ("Failed to talk to init daemon: Access denied".to_owned(), 1)
        }
        ("hostnamectl", [_, _]) => ("Could not set static hostname: Access denied".to_owned(), 1),
        ("mount", [.., place]) => (format!("mount: {place}: must be superuser to use mount."), 32),
        ("mount", []) if args.contains(&"-a") => {
            ("mount: must be superuser to use mount.".to_owned(), 32)
        }
        ("umount", [.., place]) => (format!("umount: {place}: must be superuser to unmount."), 32),
        ("exportfs", _) => (EXPORTS_LOCKED.to_owned(), 1),
        ("apt" | "apt-get", ["update"]) => (LISTS_LOCKED.to_owned(), 100),
        ("apt" | "apt-get" | "dpkg", _) if args.iter().any(|it| PACKAGE_VERBS.contains(it)) => {
            (PACKAGES_LOCKED.to_owned(), 100)
        }
        _ => return None,
    };
    Some(failed(text + "\n", status))
}
