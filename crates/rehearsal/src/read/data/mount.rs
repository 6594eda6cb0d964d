//! A service's mounts: those of its file, those of its image, and the places that lack one.

use super::{Reach, is_among, is_new_for_each_task, is_within};
use crate::read::setup::Declared;
use crate::read::stated::Statement;
use compose::Dict;
use compose::value::{flag, maps, text};
use serde_json::Value;

/// A mount of a service, or a volume that its image declares.
pub(super) struct Mount<'a> {
    /// The source as the file names it.
    pub(super) written: &'a str,
    /// The volume's name in the swarm, or the path on the machines.
    pub(super) source: String,
    pub(super) target: &'a str,
    pub(super) reach: Reach,
    /// It cannot be written, or lies in memory.
    pub(super) keeps_nothing: bool,
    pub(super) in_memory: bool,
}

impl<'a> Mount<'a> {
    const fn none_at(target: &'a str) -> Self {
        Self {
            written: "",
            source: String::new(),
            target,
            reach: Reach::Container,
            keeps_nothing: false,
            in_memory: false,
        }
    }

    fn of(service: &Declared, mount: &'a Dict) -> Self {
        let written = text(mount, "source");
        let volume = service.stack.project.volumes.get(written).unwrap_or(&Value::Null);
        let (source, reach) = if written.is_empty() {
            (String::new(), Reach::Container)
        } else if text(mount, "type") == "bind" {
            (written.to_owned(), Reach::Machine)
        } else {
            source_of_volume(service, written, volume)
        };
        let in_memory = text(mount, "type") == "tmpfs" || volume["driver_opts"]["type"] == "tmpfs";
        let keeps_nothing = in_memory || flag(mount, "read_only");
        Self { written, source, target: text(mount, "target"), reach, keeps_nothing, in_memory }
    }

    /// Whether what a task writes there outlasts its container.
    pub(super) fn is_lasting(&self) -> bool {
        self.reach != Reach::Container && !self.keeps_nothing
    }

    pub(super) fn is_bound(&self) -> bool {
        self.source.starts_with('/')
    }

    /// Whether its source is a file that the person has given.
    pub(super) fn is_given(&self, service: &Declared) -> bool {
        !self.written.is_empty() && service.stack.file(self.written).is_some()
    }

    /// Whether a statement means this mount. A folder of the machines includes all below it.
    pub(super) fn is_called(&self, service: &Declared, name: &str) -> bool {
        let path = compose::absolute(&service.stack.folder, name);
        let lies_below = self.is_bound() && is_within(&self.source, &path);
        name == self.written || name == self.source || is_among(&path, &[self.target]) || lies_below
    }

    /// What the person has stated about it.
    pub(super) fn statements(&self, service: &Declared) -> Vec<Statement> {
        let own = service.stated.mounts.iter().filter(|(_, name)| self.is_called(service, name));
        own.map(|(statement, _)| *statement).collect()
    }
}

fn source_of_volume(service: &Declared, key: &str, volume: &Value) -> (String, Reach) {
    let name = service.stack.object_name(key, volume);
    if is_new_for_each_task(&name) {
        return (name, Reach::Container);
    }
    let device = volume["driver_opts"]["device"].as_str();
    if !service.stack.shared_volumes().iter().any(|shared| *shared == key) {
        return (device.map_or(name, str::to_owned), Reach::Machine);
    }
    // Two names may stand for one export.
    let mut options = volume["driver_opts"]["o"].as_str().unwrap_or_default().split(',');
    let server = options.find_map(|option| option.strip_prefix("addr=")).unwrap_or_default();
    (device.map_or(name, |device| [server, device].concat()), Reach::AllMachines)
}

/// The file's mounts, then the image's volumes, then the kept places that lie in neither.
pub(super) fn mounts(service: &Declared) -> Vec<Mount<'_>> {
    let mut all: Vec<_> =
        maps(&service.body, "volumes").map(|mount| Mount::of(service, mount)).collect();
    let declared = service.image.iter().flat_map(|image| &image.config.volumes);
    for place in declared.chain(&service.traits.volumes) {
        if !all.iter().any(|mount| is_among(place, &[mount.target])) {
            all.push(Mount::none_at(place));
        }
    }
    let mut places: Vec<_> = service.traits.kept.iter().map(|kept| &kept.place).collect();
    for (statement, name) in &service.stated.mounts {
        let is_data = matches!(statement, Statement::Data | Statement::OneWriter);
        let is_mounted = all.iter().any(|mount| mount.is_called(service, name));
        if is_data && name.starts_with('/') && !is_mounted {
            places.push(name);
        }
    }
    for place in places {
        if !all.iter().any(|mount| is_within(place, mount.target)) {
            all.push(Mount::none_at(place));
        }
    }
    all
}
