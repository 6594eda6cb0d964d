//! Where a service's data lie. The image's row and the person's statements decide what is data;
//! of any other writable mount the rehearsal says that it does not know.

use crate::setup::Declared;
use crate::stated::Statement;
use compose::Dict;
use compose::value::{flag, maps, text, words};
use lab::Writers;
use lab::os::files::parts;
use serde_json::Value;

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
        let is_local = self.reach == Reach::Machine
            || self.source.contains(".Node.")
            || self.is_templated() && slot == 0;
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
    paths.iter().any(|it| parts(it) == parts(path))
}

pub(crate) fn is_of_machine(path: &str) -> bool {
    is_among(path, &OF_MACHINE) || is_among(path, &SOCKETS)
}

/// Whether the lab makes up a file, and not a folder, for what is bound at a place of a container.
pub(crate) fn seems_file(service: &Declared, target: &str) -> bool {
    match service.image.as_ref().filter(|it| it.files.exists(target)) {
        Some(image) => !image.files.is_dir(target),
        None => {
            let name = target.rsplit('/').next().unwrap_or_default().trim_start_matches('.');
            name.rsplit_once('.').is_some_and(|(_, ending)| ending.len() > 1)
        }
    }
}

/// A mount of a service, or a volume that its image declares.
struct Mount<'a> {
    /// The source as the file names it.
    written: &'a str,
    data: Data,
    /// It cannot be written, or lies in memory.
    keeps_nothing: bool,
}

impl<'a> Mount<'a> {
    fn none_at(target: &str) -> Self {
        let (source, below) = Default::default();
        let data = Data {
            source,
            target: target.into(),
            below,
            reach: Reach::Container,
            writers: None,
            is_usually_kept: false,
        };
        Self { written: "", data, keeps_nothing: false }
    }

    fn of(service: &Declared, mount: &'a Dict) -> Self {
        let (stack, written) = (&service.stack, text(mount, "source"));
        let volume = stack.project.volumes.get(written).unwrap_or(&Value::Null);
        let option = |key: &str| volume["driver_opts"][key].as_str();
        let name = stack.object_name(written, volume);
        let is_far = stack.shared_volumes().iter().any(|it| *it == written);
        let (source, reach) = match (text(mount, "type"), option("device")) {
            _ if written.is_empty() => (String::new(), Reach::Container),
            ("bind", _) => (written.to_owned(), Reach::Machine),
            _ if is_new_for_each_task(&name) => (name, Reach::Container),
            // Two names may stand for one export.
            (_, Some(device)) if is_far => {
                let mut options = option("o").unwrap_or_default().split(',');
                let server = options.find_map(|it| it.strip_prefix("addr=")).unwrap_or_default();
                ([server, device].concat(), Reach::AllMachines)
            }
            _ if is_far => (name, Reach::AllMachines),
            (_, Some(device)) => (device.to_owned(), Reach::Machine),
            (_, None) => (name, Reach::Machine),
        };
        let in_memory = text(mount, "type") == "tmpfs" || option("type") == Some("tmpfs");
        let data = Data { source, reach, ..Self::none_at(text(mount, "target")).data };
        Self { written, data, keeps_nothing: in_memory || flag(mount, "read_only") }
    }

    /// Whether a statement means this mount. A folder of the machines includes all below it.
    fn is_called(&self, service: &Declared, name: &str) -> bool {
        let Data { source, target, .. } = &self.data;
        let path = compose::absolute(&service.stack.folder, name);
        name == self.written
            || name == source
            || is_among(&path, &[target])
            || source.starts_with('/') && is_within(source, &path)
    }

    fn is_stated(&self, service: &Declared, statement: Statement) -> bool {
        service.stated.mounts.iter().any(|it| it.0 == statement && self.is_called(service, &it.1))
    }
}

/// The file's mounts, then the image's volumes, then the kept places that lie in neither.
fn mounts(service: &Declared) -> Vec<Mount<'_>> {
    let mut all: Vec<_> = maps(&service.body, "volumes").map(|it| Mount::of(service, it)).collect();
    let declared = service.image.iter().flat_map(|it| &it.config.volumes);
    for place in declared.chain(&service.nature.volumes) {
        if !all.iter().any(|it| is_among(place, &[&it.data.target])) {
            all.push(Mount::none_at(place));
        }
    }
    let stated = service.stated.mounts.iter().filter(|(statement, name)| {
        matches!(statement, Statement::Data | Statement::OneWriter)
            && name.starts_with('/')
            && !all.iter().any(|it| it.is_called(service, name))
    });
    let kept = service.nature.kept.iter().map(|it| &it.place);
    for place in Vec::from_iter(kept.chain(stated.map(|it| &it.1))) {
        if !all.iter().any(|it| is_within(place, &it.data.target)) {
            all.push(Mount::none_at(place));
        }
    }
    all
}

/// A name in a service's statements that fits none of its mounts.
pub(crate) fn misstated(service: &Declared) -> Option<&str> {
    let mounts = mounts(service);
    let mut names = service.stated.mounts.iter().map(|it| it.1.as_str());
    names.find(|name| !mounts.iter().any(|it| it.is_called(service, name)))
}

/// Whether a service starts its image's own server. A database's image also runs its backups.
pub(crate) fn has_usual_command(service: &Declared) -> bool {
    let usual = service.image.as_ref().and_then(|it| it.config.cmd.first());
    let is_usual = |word: &String| word.starts_with('-') || Some(word) == usual;
    words(&service.body, "entrypoint").is_empty()
        && words(&service.body, "command").first().is_none_or(is_usual)
}

/// The places where a service keeps data or may do so. `serves` says that its image's server runs.
pub(crate) fn of(service: &Declared, serves: bool) -> Vec<Data> {
    let mounts = mounts(service);
    let is_named = |it: &Mount<'_>| it.data.reach != Reach::Container && !it.keeps_nothing;
    let holder = |place: &str| {
        let around = mounts.iter().filter(|it| is_within(place, &it.data.target));
        let nearest = around.max_by_key(|it| parts(&it.data.target).len())?;
        // Another version may keep its data just where the file mounts a volume.
        let mut within = mounts
            .iter()
            .filter(|it| is_named(it) && is_within(&it.data.target, &nearest.data.target));
        let meant = within.next().filter(|_| service.is_version_open && !is_named(nearest));
        Some(&meant.unwrap_or(nearest).data.target)
    };
    let holds = |mount: &Mount<'_>| {
        service.nature.kept.iter().any(|it| holder(&it.place) == Some(&mount.data.target))
    };
    let keeps_some = mounts.iter().any(|it| is_named(it) && holds(it));
    // A volume that holds nothing known may have been meant for the data.
    let has_stray = mounts.iter().any(|it| {
        is_named(it)
            && !it.data.source.starts_with('/')
            && !service.nature.is_disposable(&it.data.target)
    });
    let judged = |mount: &Mount<'_>| {
        let (mut data, is_stated) = (mount.data.clone(), |what| mount.is_stated(service, what));
        let target = &mount.data.target;
        let kept = || service.nature.kept.iter();
        let held = kept().find(|it| holder(&it.place) == Some(target));
        let is_given = !mount.written.is_empty() && service.stack.file(mount.written).is_some();
        let around = kept().find(|it| is_within(target, &it.place) && !seems_file(service, target));
        data.writers = match (held, around) {
            _ if mount.keeps_nothing || is_stated(Statement::Cache) => return None,
            _ if is_stated(Statement::OneWriter) => Some(Writers::One),
            (Some(kept), _) if is_named(mount) && serves => {
                data.below =
                    parts(&kept.place).get(parts(target).len()..).unwrap_or_default().join("/");
                Some(kept.writers)
            }
            _ if is_stated(Statement::Data) => Some(Writers::Many),
            // A mount of one part, such as the uploads, means that the rest may be lost.
            (Some(kept), _) => {
                let is_part = |it: &Mount<'_>| {
                    kept.writers == Writers::Many
                        && is_named(it)
                        && is_within(&it.data.target, &kept.place)
                        && service.stack.file(it.written).is_none()
                };
                let is_lost = serves && !mounts.iter().any(is_part);
                data.is_usually_kept = is_lost
                    && !keeps_some
                    && (has_stray || !service.nature.is_disposable(&kept.place));
                (is_lost && kept.needs_volume).then_some(kept.writers)
            }
            _ if is_given || serves && service.nature.is_disposable(target) => return None,
            _ if data.source.starts_with('/') && is_of_machine(&data.source) => return None,
            (None, Some(kept)) if is_named(mount) && serves => Some(kept.writers),
            (None, _) => None,
        };
        if is_named(mount) && is_stated(Statement::Shared) {
            data.reach = Reach::AllMachines;
        }
        Some(data)
    };
    mounts.iter().filter_map(judged).collect()
}
