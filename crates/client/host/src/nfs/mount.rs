//! `mount`, `umount` and `/etc/fstab`, for NFS alone.

use super::{nfs_of, resolves};
use crate::system::{Change, Report, System};
use crate::{Program, Start, complaining, done, failed, lacking};
use api::{Complaint, Timestamp, note};
use lab::nfs::{Mounter, Options, Progress, RETRY_US, Trouble, Version, Wish};
use lab::{Machine, Printed};
use os::files::is_within;
use os::getopt::Args;
use os::options;

/// The status of a mount that fails.
const FAILED: i32 = 32;
/// The most lines of `/etc/fstab` that are read.
const MAX_LINES: usize = 100;
/// The lab says what a command waits for after so long.
const EXPLAINED_US: u64 = 6 * RETRY_US;

/// A line of `/etc/fstab`, or the same from a command line.
struct Line {
    device: String,
    place: String,
    kind: String,
    options: String,
}

/// `mount` while it waits for servers.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Mounting {
    pub on: Machine,
    /// The next one comes last.
    wishes: Vec<Wish>,
    since: Timestamp,
    status: i32,
}

/// How far `mount` has come, and what it prints now.
pub enum Attempt {
    Waits(Printed, Mounting),
    Ended(Printed),
}

fn failure(wish: &Wish, trouble: Trouble) -> Complaint {
    let (device, why) = (wish.device(), trouble.text());
    let text = match trouble {
        Trouble::Nested => return api::not_modelled(note!("note.nfs.nested")).into(),
        Trouble::Denied => format!("access denied by server while mounting {device}"),
        Trouble::Missing => format!("mounting {device} failed, reason given by server: {why}"),
        Trouble::NoRoute | Trouble::Refused | Trouble::TimedOut => why,
    };
    format!("mount.nfs: {text}").into()
}

fn listed(wish: &Wish) -> String {
    let Options { version, is_read_only, soft_us } = wish.options;
    let (kind, version) = if version == Version::Three { ("nfs", "3") } else { ("nfs4", "4.2") };
    let access = if is_read_only { "ro" } else { "rw" };
    let patience = if soft_us.is_some() { "soft" } else { "hard" };
    let options = format!("{access},relatime,vers={version},{patience},proto=tcp,sec=sys");
    format!("{} on {} type {kind} ({options})\n", wish.device(), wish.place)
}

/// The note for a command that has waited just long enough for a server.
pub fn note_on_waiting(server: &str, waited_us: u64) -> Option<api::Note> {
    (EXPLAINED_US..EXPLAINED_US + RETRY_US)
        .contains(&waited_us)
        .then(|| note!("note.nfs.waits", server))
}

impl Line {
    fn is_automatic(&self) -> bool {
        self.kind != "swap" && self.options.split(',').all(|option| option != "noauto")
    }
}

fn fstab(system: &System<'_>) -> Vec<Line> {
    let mut lines = Vec::new();
    for line in
        system.text_of(system.machine(), "/etc/fstab").unwrap_or_default().lines().take(MAX_LINES)
    {
        let mut words = line.split_whitespace().map(str::to_owned);
        let [device, place, kind, options] =
            std::array::from_fn(|_| words.next().unwrap_or_default());
        if !device.is_empty() && !device.starts_with('#') {
            lines.push(Line { device, place: os::absolute("/", &place), kind, options });
        }
    }
    lines
}

/// Checks all that needs no server.
fn wish_of(system: &System<'_>, line: &Line, by: Mounter) -> Result<Wish, Complaint> {
    let Line { device, place, kind, options } = line;
    let usual = match kind.as_str() {
        "nfs4" => Version::Four,
        "nfs" => Version::Either,
        "" | "auto" if device.contains(':') => Version::Either,
        _ => {
            return Err(
                api::not_modelled_but(format!("mount {device}"), note!("note.host.share")).into()
            );
        }
    };
    let nfs = nfs_of(system);
    if !nfs.has_client {
        let text = format!(
            "mount: {place}: bad option; for several filesystems (e.g. nfs, cifs) you might \
             need a /sbin/mount.<type> helper program.\n       dmesg(1) may have more \
             information after failed mount system call."
        );
        return Err(text.into());
    }
    if system.lab().at(system.machine()).and_then(|node| node.engine().folder(place)).is_none() {
        return Err(format!("mount.nfs: mount point {place} does not exist").into());
    }
    let (host, path) =
        device.split_once(':').ok_or("mount.nfs: remote share not in 'host:dir' format")?;
    if !resolves(system, host) {
        let why = "Name or service not known";
        return Err(format!("mount.nfs: Failed to resolve server {host}: {why}").into());
    }
    if options.split(',').any(|option| option == "remount") {
        return api::lacking("remount");
    }
    let options = Options::read(options, usual)
        .ok_or("mount.nfs: an incorrect mount option was specified")?;
    let wish = Wish {
        host: host.to_owned(),
        path: os::absolute("/", path),
        place: place.clone(),
        options,
        by,
    };
    let covers = |other: &Wish| match other.place == *place {
        true => other.device() != wish.device(),
        false => is_within(place, &other.place) || is_within(&other.place, place),
    };
    if nfs.mounted().any(|mount| covers(&mount.wish)) {
        return Err(failure(&wish, Trouble::Nested));
    }
    Ok(wish)
}

/// Asks for the mounts of a machine that has come up.
pub(crate) fn mount_at_boot(system: &mut System<'_>) {
    for line in fstab(system).iter().filter(|line| line.is_automatic()) {
        if let Ok(wish) = wish_of(system, line, Mounter::Boot) {
            system.mount(&wish);
        }
    }
}

pub(crate) fn mount(system: &mut System<'_>, exec: &sh::Exec) -> Start {
    let on = system.machine();
    let options =
        options! { "-t" "--types": Value, "-o" "--options": Value, "-a" "--all", "-v", "-l" };
    let args = Args::new(&exec.argv[1..], options);
    let options = Vec::from_iter(args.values("-o")).join(",");
    let mut lines = fstab(system);
    match &args.rest[..] {
        _ if args.unknown().is_some() => return lacking(&exec.argv.join(" ")),
        [] if args.has("-a") => lines.retain(Line::is_automatic),
        [] => {
            let root =
                if args.has("-t") { "" } else { "overlay on / type overlay (rw,relatime)\n" };
            return done(
                root.to_owned()
                    + &String::from_iter(nfs_of(system).mounted().map(|mount| listed(&mount.wish))),
            );
        }
        [one] if options.is_empty() => {
            lines.retain(|line| line.device == *one || line.place == os::absolute(&exec.cwd, one));
            if lines.is_empty() {
                return failed(format!("mount: {one}: can't find in /etc/fstab.\n"), 1);
            }
        }
        [device, place] => {
            let kind = args.value("-t").unwrap_or_default().to_owned();
            lines = vec![Line {
                device: device.clone(),
                place: os::absolute(&exec.cwd, place),
                kind,
                options,
            }];
        }
        _ => return lacking(&exec.argv.join(" ")),
    }
    let wishes = lines.iter().rev().map(|line| wish_of(system, line, Mounter::Command));
    let wishes = match wishes.collect() {
        Ok(wishes) => wishes,
        Err(why) => return complaining(why, FAILED),
    };
    system.report(Report::Changed);
    Start::Sleeps(Program::Mount(Mounting { on, wishes, since: system.lab().now(), status: 0 }), 0)
}

/// Mounts until a server keeps the command waiting.
pub fn go_on_mounting(system: &mut System<'_>, mut mounting: Mounting) -> Attempt {
    let now = system.lab().now();
    let mut said = Printed::default();
    while let Some(wish) = mounting.wishes.last() {
        // A server that is there answers between the first look and the second.
        let mut look = || system.mount(wish);
        match look().filter(|progress| *progress != Progress::Waits).or_else(look) {
            Some(Progress::Mounted) => said.notes.extend(note_on_containers(system, &wish.place)),
            Some(Progress::Failed(trouble)) => {
                said.complain(failure(wish, trouble));
                mounting.status = FAILED;
            }
            Some(Progress::Waits) | None => {
                said.notes.extend(note_on_waiting(&wish.host, now.since_us(mounting.since)));
                return Attempt::Waits(said, mounting);
            }
        }
        mounting.wishes.pop();
    }
    Attempt::Ended(Printed { status: mounting.status, ..said })
}

/// A real container keeps the folder that it has started with.
fn note_on_containers(system: &System<'_>, folder: &str) -> Option<api::Note> {
    system
        .lab()
        .at(system.machine())?
        .engine()
        .is_used_by_containers(folder)
        .then(|| note!("note.nfs.containers", folder))
}

pub(crate) fn umount(system: &mut System<'_>, exec: &sh::Exec) -> Start {
    let args = Args::new(&exec.argv[1..], options! { "-f" "--force", "-l" "--lazy", "-v" });
    let ([word], None) = (&args.rest[..], args.unknown()) else {
        return lacking(&exec.argv.join(" "));
    };
    let (nfs, path) = (nfs_of(system), os::absolute(&exec.cwd, word));
    let mut wishes = nfs.mounted().map(|mount| &mount.wish);
    let Some(Wish { place, .. }) = wishes.find(|wish| wish.place == path || wish.device() == *word)
    else {
        let exists = system
            .lab()
            .at(system.machine())
            .is_some_and(|node| node.engine().folder(&path).is_some());
        let why = if exists { "not mounted" } else { "no mount point specified" };
        return failed(format!("umount: {word}: {why}.\n"), FAILED);
    };
    if is_within(&exec.cwd, place) && !args.has("-l") {
        return failed(format!("umount.nfs4: {place}: device is busy\n"), 16);
    }
    system.change(Change::Unmount(place));
    system.report(Report::Changed);
    Start::Done(Printed {
        notes: Vec::from_iter(note_on_containers(system, place)),
        ..Printed::default()
    })
}
