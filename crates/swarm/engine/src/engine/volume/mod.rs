//! Volumes of the `local` driver.

pub(super) mod contents;
mod devices;
mod mount_options;
pub(super) mod mount_table;
pub(super) mod mounts;
mod root_dir;
mod view;

use super::{Container, Engine};
use api::{
    ApiError, ContainerId, Filters, Labels, MountPoint, Noun, Release, Response, Timestamp,
    VolumeResource,
};
use os::files::{FileTree, Node};
use sim::Streams;
use view::Source;

/// The label by which 29 marks a volume whose name nobody chose.
const ANONYMOUS: &str = "com.docker.volume.anonymous";

/// A volume with its files.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Volume {
    pub(crate) resource: VolumeResource,
    pub(crate) files: FileTree,
    /// Made for a container, with a name nobody chose.
    pub(crate) anonymous: bool,
    /// Its files when a program had last initialised it.
    initial: FileTree,
    /// A program whose files the lab does not model could write to it.
    may_lack_files: bool,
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
        (options, mut labels): (Labels, Labels),
        now: Timestamp,
        rng: &mut Streams,
    ) -> Result<VolumeResource, ApiError> {
        let known = self.volumes.get(name).filter(|_| matches!(driver, "" | "local"));
        if let Some(resource) = known.map(|volume| volume.resource.clone()) {
            // The daemon reports a request for a volume that exists too, but 29 not a container's.
            if self.release().pick(true, !for_container) {
                self.volume_event(now, name, "create");
            }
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
        if anonymous && self.release() >= Release::V29 {
            labels.insert(ANONYMOUS.to_owned(), String::new());
        }
        let resource = VolumeResource {
            mountpoint: format!("/var/lib/docker/volumes/{name}/_data"),
            name: name.clone(),
            driver: "local".to_owned(),
            created: now,
            for_container,
            labels,
            options,
        };
        let volume = Volume {
            resource: resource.clone(),
            files: FileTree::new(),
            anonymous,
            initial: FileTree::new(),
            may_lack_files: false,
        };
        self.volumes.insert(name.clone(), volume);
        self.volume_event(now, &name, "create");
        Ok(resource)
    }

    /// An empty volume gets what the image has at its place, and is mounted for that (moby
    /// `create_unix.go`, `populateVolumes`).
    pub(super) fn fill_volume(
        &mut self,
        mount: &MountPoint,
        image: &FileTree,
    ) -> Result<(), String> {
        let (Ok(found), Some(volume)) =
            (image.get(&mount.destination), self.volumes.get(&mount.name))
        else {
            return Ok(());
        };
        self.check_device(volume)?;
        // A share is filled once its server has answered.
        if self.nfs_wish(&mount.name).is_some() {
            return Ok(());
        }
        let (source, _, writable) = self.volume_source(&mount.name);
        let (files, place) = match (&source, self.volumes.get_mut(&mount.name)) {
            (Source::Machine(path), _) => (&mut self.files, path.as_str()),
            (_, Some(volume)) => (&mut volume.files, "/"),
            (_, None) => return Ok(()),
        };
        let is_empty = files.list(place).is_ok_and(|names| names.is_empty());
        if matches!(found.node, Node::Dir(_)) && is_empty && writable {
            let at = found.modified;
            let _put = files.put(place, found, at);
            self.mark_initialised(std::slice::from_ref(&mount.name));
        }
        Ok(())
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

    pub(super) fn users(&self, volume: &str) -> Vec<ContainerId> {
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
            return Err(ApiError::not_found(Noun::Volume, name));
        }
        let users = self.users(name);
        if !users.is_empty() {
            let ids: Vec<String> = users.iter().map(ToString::to_string).collect();
            return Err(ApiError::new(
                409,
                format!("remove {name}: volume is in use - [{}]", ids.join(", ")),
            ));
        }
        // A volume that was made with options may keep its files elsewhere.
        let local = self.volumes.remove(name).filter(|it| it.resource.options.is_empty());
        self.free_space(local.map_or(0, |volume| size(&volume.files)));
        self.volume_event(now, name, "destroy");
        Ok(Response::Done)
    }

    pub(super) fn volume_prune(
        &mut self,
        filters: &Filters,
        now: Timestamp,
    ) -> Result<Response, ApiError> {
        let keys = self.release().pick(&["label", "label!"][..], &["all", "label", "label!"]);
        super::filters::check_keys(self.release(), filters, keys)?;
        // 29 keeps named volumes unless all are asked for.
        let all = match filters.get("all").and_then(|values| values.first()).map(String::as_str) {
            None => self.release().pick(true, false),
            Some("1" | "t" | "T" | "true" | "True" | "TRUE") => true,
            Some("0" | "f" | "F" | "false" | "False" | "FALSE") => false,
            Some(odd) => {
                let why = format!("strconv.ParseBool: parsing {odd:?}: invalid syntax");
                return Err(ApiError::new(400, format!("invalid filter 'all': {why}")));
            }
        };
        let gone: Vec<(String, u64)> = self
            .volumes
            .values()
            .filter(|volume| all || volume.resource.labels.contains_key(ANONYMOUS))
            // one made with options may be a place elsewhere: it is not touched
            .filter(|volume| volume.resource.options.is_empty())
            .filter(|volume| super::filters::has_labels(filters, &volume.resource.labels))
            .filter(|volume| self.users(&volume.resource.name).is_empty())
            .map(|volume| (volume.resource.name.clone(), size(&volume.files)))
            .collect();
        let mut reclaimed = 0;
        for (name, bytes) in &gone {
            reclaimed += bytes;
            self.volumes.remove(name);
            self.volume_event(now, name, "destroy");
        }
        self.free_space(reclaimed);
        self.prune_event(now, "volume", reclaimed);
        let deleted = gone.into_iter().map(|(name, _)| name).collect();
        Ok(Response::Pruned { deleted, reclaimed })
    }

    pub(super) fn volume_list(&self, filters: &Filters) -> Result<Vec<VolumeResource>, ApiError> {
        super::filters::check_keys(
            self.release(),
            filters,
            &["dangling", "driver", "label", "name"],
        )?;
        super::filters::check_truth(
            self.release(),
            filters,
            "dangling",
            &["true", "1", "false", "0"],
        )?;
        let has = |key: &str, test: &dyn Fn(&str) -> bool| {
            filters.get(key).is_none_or(|values| values.iter().any(|value| test(value)))
        };
        let found = self.volumes.values().map(|volume| &volume.resource).filter(|resource| {
            has("name", &|v| super::filters::matches(v, &resource.name))
                && has("driver", &|v| resource.driver == v)
                && has("dangling", &|v| {
                    matches!(v, "true" | "1") == self.users(&resource.name).is_empty()
                })
                && super::filters::has_labels(filters, &resource.labels)
        });
        Ok(found.cloned().collect())
    }

    pub(super) fn volume_inspect(&self, name: &str) -> Result<Response, ApiError> {
        match self.volumes.get(name) {
            Some(volume) => Ok(Response::Volume(Box::new(volume.resource.clone()))),
            None => Err(ApiError::not_found(Noun::Volume, name)),
        }
    }

    /// Volumes that were made for that container alone go with it. Gives the bytes that they held.
    pub(super) fn remove_anonymous(&mut self, container: &Container, now: Timestamp) -> u64 {
        let mut freed = 0;
        for mount in &container.mounts {
            let anonymous = self.volumes.get(&mount.name).is_some_and(|v| v.anonymous);
            if anonymous && self.users(&mount.name).is_empty() {
                freed += self.volumes.remove(&mount.name).map_or(0, |it| size(&it.files));
                self.volume_event(now, &mount.name, "destroy");
            }
        }
        freed
    }

    /// Where a container has volumes that were made for it alone, and the bytes in each.
    pub fn anonymous_mounts(&self, id: ContainerId) -> impl Iterator<Item = (&str, u64)> {
        self.containers.get(&id).into_iter().flat_map(|it| &it.mounts).filter_map(|mount| {
            let volume = self.volumes.get(&mount.name).filter(|volume| volume.anonymous)?;
            Some((mount.destination.as_str(), size(&volume.files)))
        })
    }

    /// (volume, bytes, containers using it) for `system df`.
    pub(super) fn volume_usage(&self) -> Vec<(VolumeResource, u64, u32)> {
        let row = |volume: &Volume| {
            let users = u32::try_from(self.users(&volume.resource.name).len()).unwrap_or(u32::MAX);
            (volume.resource.clone(), size(&volume.files), users)
        };
        self.volumes.values().map(row).collect()
    }
}

fn size(files: &FileTree) -> u64 {
    files.walk("").iter().filter(|(_, stat)| !stat.dir).map(|(_, stat)| stat.size).sum()
}

/// Checks the options of the `local` driver (`volume/local`).
fn check_options(options: &Labels) -> Result<(), String> {
    for (option, value) in options {
        let wants: &[&str] = match option.as_str() {
            "device" => &["type"],
            "type" => &["device"],
            "o" => &["device", "type"],
            "size" if !value.starts_with(|c: char| c.is_ascii_digit()) => {
                return Err(format!("invalid size: '{value}'"));
            }
            "size" => return Err("quota size requested but no quota support".to_owned()),
            _ => return Err(format!("invalid option: {option:?}")),
        };
        if let Some(missing) = wants.iter().find(|name| !options.contains_key(**name)) {
            return Err(format!("missing required option: {missing:?}"));
        }
    }
    Ok(())
}
