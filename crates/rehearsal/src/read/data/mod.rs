//! Where a service's data lie. The image's row, a known directory and the person's statements
//! decide what is data; of any other writable mount the rehearsal says that it does not know.

pub(crate) mod known;
mod mount;
mod role;

use crate::read::file::binds;
use crate::read::setup::Declared;
use crate::read::stated::Statement;
use compose::value::words;
use lab::os::files::parts;
use lab::{Kept, Writers};
use mount::{Mount, mounts};
use role::{Evidence, Held, Role};

/// The places of Docker's socket on a machine.
pub(crate) const SOCKETS: [&str; 4] =
    ["/var/run/docker.sock", "/run/docker.sock", "/var/run", "/run"];

/// What every machine has, and agents mount in order to watch it. Only the whole path counts.
#[rustfmt::skip]
const OF_MACHINE: [&str; 17] = [
    "/", "/proc", "/sys", "/sys/fs/cgroup", "/dev", "/dev/disk", "/etc/localtime", "/etc/timezone",
    "/etc/hostname", "/etc/machine-id", "/var/lib/docker", "/var/lib/docker/volumes",
    "/var/lib/docker/containers", "/var/log", "/usr/bin/docker", "/tmp", "/etc/ssl/certs",
];

/// The paths among those that any app may mount.
const FOR_ANY_APP: [&str; 4] = ["/etc/localtime", "/etc/timezone", "/tmp", "/etc/ssl/certs"];

/// Who else sees the files of a mount.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Reach {
    /// The files go with the container: there is no volume, or one without a name.
    Container,
    Machine,
    AllMachines,
}

/// A place where a service keeps data, or may do so.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Data {
    /// The volume's name in the swarm, or the path on the machines.
    pub(crate) source: String,
    /// Where the source is mounted.
    pub(crate) target: String,
    /// The way from the source down to the data.
    below: String,
    pub(crate) reach: Reach,
    /// `None` if nobody has said that there are data.
    pub(crate) writers: Option<Writers>,
    /// The server has data there that most people keep, and some do not.
    pub(crate) is_usually_kept: bool,
}

/// Equal values mean the same files.
#[derive(PartialEq, Eq)]
pub(crate) struct Files<'a> {
    path: Vec<&'a str>,
    machine: Option<&'a str>,
    slot: Option<u64>,
}

impl Data {
    /// Its source as the person knows it, without the lab's own folder.
    pub(crate) fn shown(&self, service: &Declared) -> String {
        if self.source.starts_with('/') {
            service.stack.relative(&self.source)
        } else {
            self.source.clone()
        }
    }

    /// Whether a template gives each task or node a source of its own, on purpose.
    pub(crate) fn is_templated(&self) -> bool {
        [".Task.", ".Node."].iter().any(|field| self.source.contains(field))
    }

    /// The files that the task of a slot gets on a machine; `None` if they are its alone.
    pub(crate) fn files<'a>(&'a self, machine: &'a str, slot: u64) -> Option<Files<'a>> {
        // The tasks of a global service all have slot 0, and each belongs to its machine.
        let is_per_machine = self.is_templated() && slot == 0;
        let is_local =
            self.reach == Reach::Machine || self.source.contains(".Node.") || is_per_machine;
        (self.reach != Reach::Container).then(|| Files {
            path: [parts(&self.source), parts(&self.below)].concat(),
            machine: is_local.then_some(machine),
            slot: self.source.contains(".Task.").then_some(slot),
        })
    }
}

/// Whether a template in a name gives another result whenever a task is replaced.
pub(crate) fn is_new_for_each_task(name: &str) -> bool {
    name.contains(".Task.ID") || name.contains(".Task.Name")
}

pub(crate) fn is_within(inner: &str, outer: &str) -> bool {
    parts(inner).starts_with(&parts(outer))
}

pub(crate) fn is_among(path: &str, paths: &[&str]) -> bool {
    paths.iter().any(|other| parts(other) == parts(path))
}

pub(crate) fn is_of_machine(path: &str) -> bool {
    is_among(path, &OF_MACHINE) || is_among(path, &SOCKETS)
}

/// Whether a service mounts what an agent needs in order to watch its machine.
pub(crate) fn watches_machine(service: &Declared) -> bool {
    binds(&service.body).any(|(path, _)| is_of_machine(path) && !is_among(path, &FOR_ANY_APP))
}

/// Whether a place in a container is named like a folder of logs.
pub(crate) fn is_for_logs(target: &str) -> bool {
    parts(target).iter().any(|name| matches!(*name, "log" | "logs"))
}

/// The bound paths that lie beside the stack file, except those that a service calls shared.
pub(crate) fn paths_beside(service: &Declared) -> Vec<String> {
    let mut paths = Vec::new();
    for mount in mounts(service) {
        let path = service.stack.relative(mount.written);
        let is_beside = mount.is_bound() && mount.written == mount.source && !path.starts_with('/');
        if is_beside && !mount.statements(service).contains(&Statement::Shared) {
            paths.push(path);
        }
    }
    paths
}

/// A volume or a folder of the person's, of which each machine has its own.
#[derive(PartialEq, Eq)]
pub(crate) struct LocalFolder {
    pub(crate) source: String,
    pub(crate) is_writable: bool,
}

/// Those that a service mounts, but for the ones that it calls shared or a cache.
pub(crate) fn local_folders(service: &Declared) -> Vec<LocalFolder> {
    let mut all = Vec::new();
    for mount in mounts(service) {
        let stated = mount.statements(service);
        let is_excepted = stated.contains(&Statement::Shared) || stated.contains(&Statement::Cache);
        let is_setting =
            mount.is_bound() && (is_of_machine(&mount.source) || seems_file(service, mount.target));
        if mount.reach == Reach::Machine && !mount.in_memory && !is_excepted && !is_setting {
            all.push(LocalFolder { is_writable: mount.is_lasting(), source: mount.source });
        }
    }
    all
}

/// Whether the lab makes up a file, and not a folder, for what is bound at a place of a container.
pub(crate) fn seems_file(service: &Declared, target: &str) -> bool {
    match service.image.as_ref().filter(|image| image.files.exists(target)) {
        Some(image) => !image.files.is_dir(target),
        None => {
            let name = target.rsplit('/').next().unwrap_or_default().trim_start_matches('.');
            name.rsplit_once('.').is_some_and(|(_, ending)| ending.len() > 1)
        }
    }
}

/// A name in a service's statements that fits none of its mounts.
pub(crate) fn misstated(service: &Declared) -> Option<&str> {
    let mounts = mounts(service);
    let mut names = service.stated.mounts.iter().map(|(_, name)| name.as_str());
    names.find(|name| !mounts.iter().any(|mount| mount.is_called(service, name)))
}

/// Whether a service starts its image's own server. A database's image also runs its backups.
pub(crate) fn has_usual_command(service: &Declared) -> bool {
    let (entrypoint, command) =
        (words(&service.body, "entrypoint"), words(&service.body, "command"));
    is_usual(service.image.as_deref(), &entrypoint, &command)
}

/// Whether an entry point and a command start an image's own program.
pub(crate) fn is_usual(
    image: Option<&lab::registry::ImageData>,
    entrypoint: &[String],
    command: &[String],
) -> bool {
    let usual = image.and_then(|image| image.config.cmd.first());
    let is_own = |word: &String| word.starts_with('-') || Some(word) == usual;
    entrypoint.is_empty() && command.first().is_none_or(is_own)
}

/// The places where a service keeps data or may do so. `serves` says that its image's server runs.
pub(crate) fn of(service: &Declared, serves: bool) -> Vec<Data> {
    // A known directory holds data whichever program has mounted it.
    let serves = serves || service.is_known_by_mounts;
    let layout = Layout { service, mounts: mounts(service), serves };
    layout.mounts.iter().filter_map(|mount| layout.data_in(mount)).collect()
}

/// How a service's mounts lie around the places in which its server keeps data.
struct Layout<'a> {
    service: &'a Declared,
    mounts: Vec<Mount<'a>>,
    serves: bool,
}

impl Layout<'_> {
    fn data_in(&self, mount: &Mount<'_>) -> Option<Data> {
        let evidence = self.evidence(mount);
        let is_shared = mount.is_lasting() && evidence.stated.contains(&Statement::Shared);
        let mut data = Data {
            source: mount.source.clone(),
            target: mount.target.to_owned(),
            below: String::new(),
            reach: if is_shared { Reach::AllMachines } else { mount.reach },
            writers: None,
            is_usually_kept: false,
        };
        match role::of(&evidence) {
            Role::NothingToLose => return None,
            Role::Unknown => {}
            Role::UsuallyKept => data.is_usually_kept = true,
            Role::Data(writers) => data.writers = Some(writers),
            Role::Home(writers) => {
                let place = parts(&self.held_by(mount)?.place);
                data.below = place.get(parts(mount.target).len()..).unwrap_or_default().join("/");
                data.writers = Some(writers);
            }
        }
        Some(data)
    }

    fn evidence(&self, mount: &Mount<'_>) -> Evidence {
        let service = self.service;
        let around = service.traits.kept.iter().find(|kept| is_within(mount.target, &kept.place));
        Evidence {
            stated: mount.statements(service),
            keeps_nothing: mount.keeps_nothing,
            is_lasting: mount.is_lasting(),
            serves: self.serves,
            is_given: mount.is_given(service),
            is_of_machine: mount.is_bound() && is_of_machine(&mount.source),
            is_disposable: service.traits.is_disposable(mount.target),
            held: self.held_by(mount).map(|kept| self.held(kept)),
            part_of: around.filter(|_| !seems_file(service, mount.target)).map(|kept| kept.writers),
        }
    }

    fn held(&self, kept: &Kept) -> Held {
        let traits = &self.service.traits;
        Held {
            writers: kept.writers,
            needs_volume: kept.needs_volume,
            is_disposable: traits.is_disposable(&kept.place),
            has_mounted_part: self
                .lasting()
                .any(|mount| is_within(mount.target, &kept.place) && !mount.is_given(self.service)),
            other_data_are_kept: self.lasting().any(|mount| self.held_by(mount).is_some()),
            has_stray_volume: self
                .lasting()
                .any(|mount| !mount.is_bound() && !traits.is_disposable(mount.target)),
        }
    }

    fn lasting(&self) -> impl Iterator<Item = &Mount<'_>> {
        self.mounts.iter().filter(|mount| mount.is_lasting())
    }

    /// The server's data that end up in this mount.
    fn held_by(&self, mount: &Mount<'_>) -> Option<&Kept> {
        self.service.traits.kept.iter().find(|kept| self.holder(&kept.place) == Some(mount.target))
    }

    /// The target of the mount that gets what is written at a place.
    fn holder(&self, place: &str) -> Option<&str> {
        let around = self.mounts.iter().filter(|mount| is_within(place, mount.target));
        let nearest = around.max_by_key(|mount| parts(mount.target).len())?;
        if nearest.is_lasting() || !self.service.is_version_open {
            return Some(nearest.target);
        }
        // Another version may keep its data just where the file mounts a volume.
        let meant = self.lasting().find(|mount| is_within(mount.target, nearest.target));
        Some(meant.unwrap_or(nearest).target)
    }
}
