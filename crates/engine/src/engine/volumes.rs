//! Volumes of the `local` driver, and the files that a container sees.

use super::{Container, Engine, TaskFile};
use api::{
    ApiError, ContainerId, Filters, Labels, MountPoint, Response, Timestamp, VolumeResource,
};
use serde::{Deserialize, Serialize};
use sh::files::{Entry, Errno, FileTree, Node, absolute};
use sim::Streams;

/// A volume with its files.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) struct Volume {
    pub(crate) resource: VolumeResource,
    pub(crate) files: FileTree,
    /// Made for a container, with a name nobody chose.
    pub(crate) anonymous: bool,
}

impl Engine {
    /// By name; made if it is not there. Without a name it gets 64 hex digits.
    pub(super) fn mount_volume(
        &mut self,
        name: &str,
        driver: &str,
        options: Labels,
        labels: Labels,
        now: Timestamp,
        rng: &mut Streams,
    ) -> Result<MountPoint, ApiError> {
        let made = self
            .make_volume(true, name, driver, (options, labels), now, rng)
            // no missing image: the client would pull it
            .map_err(|error| ApiError { status: 400, ..error })?;
        Ok(MountPoint {
            kind: "volume".to_owned(),
            name: made.name.clone(),
            source: made.mountpoint,
            driver: made.driver,
            rw: true,
            ..MountPoint::default()
        })
    }

    fn make_volume(
        &mut self,
        for_container: bool,
        name: &str,
        driver: &str,
        (options, labels): (Labels, Labels),
        now: Timestamp,
        rng: &mut Streams,
    ) -> Result<VolumeResource, ApiError> {
        let known = self.volumes.get(name).filter(|_| matches!(driver, "" | "local"));
        if let Some(resource) = known.map(|volume| volume.resource.clone()) {
            // The daemon reports each request for a volume, also for one that exists.
            self.volume_event(now, name, "create");
            return Ok(resource);
        }
        let anonymous = name.is_empty();
        let name = if anonymous { self.new_id(rng).to_string() } else { name.to_owned() };
        if !matches!(driver, "" | "local") {
            let why = format!(
                "create {name}: error looking up volume plugin {driver}: plugin \"{driver}\" not \
                 found"
            );
            return Err(ApiError::new(404, why));
        }
        if name.len() == 1 {
            let why = "volume name is too short, names should be at least two alphanumeric \
                       characters";
            return Err(ApiError::new(400, format!("create {name}: {why}")));
        }
        let good = |c: char| c.is_ascii_alphanumeric() || matches!(c, '_' | '.' | '-');
        if !name.starts_with(|c: char| c.is_ascii_alphanumeric()) || !name.chars().all(good) {
            return Err(ApiError::new(
                400,
                format!(
                    "create {name}: \"{name}\" includes invalid characters for a local volume \
                     name, only \"[a-zA-Z0-9][a-zA-Z0-9_.-]\" are allowed. If you intended to \
                     pass a host directory, use absolute path"
                ),
            ));
        }
        check_options(&options)
            .map_err(|why| ApiError::new(400, format!("create {name}: {why}")))?;
        let resource = VolumeResource {
            mountpoint: format!("/var/lib/docker/volumes/{name}/_data"),
            name: name.clone(),
            driver: "local".to_owned(),
            created: now,
            for_container,
            labels,
            options,
        };
        let volume = Volume { resource: resource.clone(), files: FileTree::new(), anonymous };
        self.volumes.insert(name.clone(), volume);
        self.volume_event(now, &name, "create");
        Ok(resource)
    }

    /// An empty volume gets what the image has at its place (moby `create_unix.go`,
    /// `populateVolumes`).
    pub(super) fn fill_volume(&mut self, mount: &MountPoint, image: &FileTree) {
        let Ok(found) = image.get(&mount.destination) else { return };
        let Some(volume) = self.volumes.get_mut(&mount.name) else { return };
        if matches!(found.node, Node::Dir(_))
            && volume.files.list("/").is_ok_and(|names| names.is_empty())
        {
            let _put = volume.files.put("/", found, Timestamp(0));
        }
    }

    /// A container's volumes are mounted or let go.
    pub(super) fn tell_mounts(&mut self, id: ContainerId, action: &str, now: Timestamp) {
        let mounts = self.containers.get(&id).map(|c| c.mounts.clone()).unwrap_or_default();
        for mount in mounts.iter().filter(|mount| mount.kind == "volume") {
            let mut attributes = Labels::new();
            attributes.insert("container".to_owned(), id.to_string());
            if action == "mount" {
                attributes.insert("destination".to_owned(), mount.destination.clone());
                attributes.insert("propagation".to_owned(), mount.propagation.clone());
                attributes.insert("read/write".to_owned(), mount.rw.to_string());
            }
            self.volume_event_with(now, &mount.name, action, attributes);
        }
    }

    fn volume_event(&mut self, now: Timestamp, name: &str, action: &str) {
        self.volume_event_with(now, name, action, Labels::new());
    }

    fn volume_event_with(
        &mut self,
        now: Timestamp,
        name: &str,
        action: &str,
        mut attributes: Labels,
    ) {
        attributes.insert("driver".to_owned(), "local".to_owned());
        self.changed();
        self.event(now, "volume", action, name, attributes);
    }

    pub(super) fn volume_create(
        &mut self,
        name: &str,
        driver: &str,
        options: Labels,
        labels: Labels,
        now: Timestamp,
        rng: &mut Streams,
    ) -> Result<Response, ApiError> {
        let made = self.make_volume(false, name, driver, (options, labels), now, rng)?;
        Ok(Response::Volume(Box::new(made)))
    }

    fn users(&self, volume: &str) -> Vec<ContainerId> {
        let uses = |c: &&Container| c.mounts.iter().any(|mount| mount.name == volume);
        self.containers.values().filter(uses).map(|c| c.id).collect()
    }

    pub(super) fn volume_remove(
        &mut self,
        name: &str,
        force: bool,
        now: Timestamp,
    ) -> Result<Response, ApiError> {
        if !self.volumes.contains_key(name) {
            if force {
                return Ok(Response::Done);
            }
            return Err(ApiError::new(404, format!("get {name}: no such volume")));
        }
        let users = self.users(name);
        if !users.is_empty() {
            let ids: Vec<String> = users.iter().map(ToString::to_string).collect();
            return Err(ApiError::new(
                409,
                format!("remove {name}: volume is in use - [{}]", ids.join(", ")),
            ));
        }
        self.volumes.remove(name);
        self.volume_event(now, name, "destroy");
        Ok(Response::Done)
    }

    pub(super) fn volume_prune(
        &mut self,
        filters: &Filters,
        now: Timestamp,
    ) -> Result<Response, ApiError> {
        super::lists::check_keys(filters, &["label", "label!"])?;
        let gone: Vec<(String, u64)> = self
            .volumes
            .values()
            // one made with options may be a place elsewhere: it is not touched
            .filter(|volume| volume.resource.options.is_empty())
            .filter(|volume| super::lists::has_labels(filters, &volume.resource.labels))
            .filter(|volume| self.users(&volume.resource.name).is_empty())
            .map(|volume| (volume.resource.name.clone(), size(&volume.files)))
            .collect();
        let mut reclaimed = 0;
        for (name, bytes) in &gone {
            reclaimed += bytes;
            self.volumes.remove(name);
            self.volume_event(now, name, "destroy");
        }
        self.prune_event(now, "volume", reclaimed);
        let deleted = gone.into_iter().map(|(name, _)| name).collect();
        Ok(Response::Pruned { deleted, reclaimed })
    }

    pub(super) fn volume_list(&self, filters: &Filters) -> Result<Vec<VolumeResource>, ApiError> {
        super::lists::check_keys(filters, &["dangling", "driver", "label", "name"])?;
        super::lists::check_truth(filters, "dangling", &["true", "1", "false", "0"])?;
        let has = |key: &str, test: &dyn Fn(&str) -> bool| {
            filters.get(key).is_none_or(|values| values.iter().any(|value| test(value)))
        };
        let found = self.volumes.values().map(|volume| &volume.resource).filter(|resource| {
            has("name", &|v| super::lists::matches(v, &resource.name))
                && has("driver", &|v| resource.driver == v)
                && has("dangling", &|v| {
                    matches!(v, "true" | "1") == self.users(&resource.name).is_empty()
                })
                && super::lists::has_labels(filters, &resource.labels)
        });
        Ok(found.cloned().collect())
    }

    #[inline(never)]
    pub(super) fn volume_inspect(&self, name: &str) -> Result<Response, ApiError> {
        match self.volumes.get(name) {
            Some(volume) => Ok(Response::Volume(Box::new(volume.resource.clone()))),
            None => Err(ApiError::new(404, format!("get {name}: no such volume"))),
        }
    }

    /// Volumes that were made for that container alone go with it.
    pub(super) fn remove_anonymous(&mut self, container: &Container, now: Timestamp) {
        for mount in &container.mounts {
            let anonymous = self.volumes.get(&mount.name).is_some_and(|v| v.anonymous);
            if anonymous && self.users(&mount.name).is_empty() {
                self.volumes.remove(&mount.name);
                self.volume_event(now, &mount.name, "destroy");
            }
        }
    }

    /// (volume, bytes, containers using it) for `system df`.
    pub(super) fn volume_usage(&self) -> Vec<(VolumeResource, u64, u32)> {
        let row = |volume: &Volume| {
            let users = u32::try_from(self.users(&volume.resource.name).len()).unwrap_or(u32::MAX);
            (volume.resource.clone(), size(&volume.files), users)
        };
        self.volumes.values().map(row).collect()
    }

    /// The file or directory that is mounted at a place of the container, if it is there.
    fn mounted(&self, mount: &MountPoint) -> Option<Entry> {
        match mount.kind.as_str() {
            "bind" => self.files.get(&mount.source).ok(),
            "volume" => self.volumes.get(&mount.name)?.files.get("/").ok(),
            _ => None,
        }
    }

    /// The files as the container's programs see them: its own with what is mounted in them.
    pub(super) fn view_of(&self, id: ContainerId) -> Option<FileTree> {
        let container = self.containers.get(&id)?;
        let mut view = container.own_files();
        let mounts = &container.mounts;
        let tmpfs = container.config.host.tmpfs.keys().map(|place| (place, true, true));
        let others = mounts.iter().map(|it| (&it.destination, it.rw, it.kind == "tmpfs"));
        for (place, writable, in_memory) in tmpfs.chain(others) {
            view.mounts.push(sh::Mount { place: absolute("/", place), writable, in_memory });
        }
        let at = Timestamp(0);
        for mount in mounts {
            let Some(entry) = self.mounted(mount) else {
                continue;
            };
            let _shown = view.show(&absolute("/", &mount.destination), &entry, at);
        }
        Some(view)
    }

    /// Lets something change the container's files. What changed below a mount goes to where it
    /// comes from; below one that is read-only the whole change is dropped and told as an error.
    pub(super) fn change_view<R>(
        &mut self,
        id: ContainerId,
        change: impl FnOnce(&mut FileTree) -> R,
    ) -> Result<R, Errno> {
        let mut view = self.view_of(id).ok_or(Errno::NoEnt)?;
        let before = view.clone();
        // what is written below a bind mount must fit on the machine too
        let mut mounts = self.containers.get(&id).into_iter().flat_map(|it| &it.mounts);
        let binds = mounts.any(|mount| mount.kind == "bind" && mount.rw);
        let result = view.on_disk_of(binds.then_some(&self.files), change);
        if view == before {
            return Ok(result);
        }
        let container = self.containers.get_mut(&id).ok_or(Errno::NoEnt)?;
        // a task's secrets and configs are mounts of one file each
        for TaskFile { path, .. } in &container.secrets {
            match view.get(path) {
                Ok(new) if before.get(path).is_ok_and(|old| old != new) => {
                    return Err(Errno::ReadOnly);
                }
                Err(_) if before.exists(path) => return Err(Errno::Busy),
                Ok(_) | Err(_) => {}
            }
        }
        let mounts = container.mounts.clone();
        let own = container.own_files();
        let read_only = view.is_read_only();
        view.set_read_only(false);
        let (at, kept) = (Timestamp(0), (self.files.clone(), self.volumes.clone()));
        for mount in &mounts {
            let target = absolute("/", &mount.destination);
            let (Ok(old), Ok(new)) = (before.get(&target), view.get(&target)) else {
                continue;
            };
            if old != new {
                let written =
                    if mount.rw { self.write_back(mount, new) } else { Err(Errno::ReadOnly) };
                // half of a move between two mounts would lose the file
                written.inspect_err(|_| (self.files, self.volumes) = kept.clone())?;
            }
            let below = own.get(&target).unwrap_or_else(|_| Entry::dir(at));
            if mount.kind != "tmpfs" {
                view.show(&target, &below, at)?;
            }
        }
        view.set_read_only(read_only);
        view.mounts.clear();
        if let Some(container) = self.containers.get_mut(&id) {
            container.files = Some(view);
        }
        self.changed();
        Ok(result)
    }

    fn write_back(&mut self, mount: &MountPoint, entry: Entry) -> Result<(), Errno> {
        let at = entry.modified;
        match mount.kind.as_str() {
            "bind" => self.files.put(&mount.source, entry, at),
            "volume" => {
                let volume = self.volumes.get_mut(&mount.name).ok_or(Errno::NoEnt)?;
                volume.files.put("/", entry, at)
            }
            _ => Ok(()),
        }
    }
}

fn size(files: &FileTree) -> u64 {
    files.walk("").iter().filter(|(_, stat)| !stat.dir).map(|(_, stat)| stat.size).sum()
}

/// Checks the options of the `local` driver (`volume/local`).
fn check_options(options: &Labels) -> Result<(), String> {
    for option in options.keys() {
        let wants: &[&str] = match option.as_str() {
            "device" => &["type"],
            "type" => &["device"],
            "o" => &["device", "type"],
            "size" => return Err("quota size requested but no quota support".to_owned()),
            _ => return Err(format!("invalid option: {option:?}")),
        };
        if let Some(missing) = wants.iter().find(|name| !options.contains_key(**name)) {
            return Err(format!("missing required option: {missing:?}"));
        }
    }
    Ok(())
}
