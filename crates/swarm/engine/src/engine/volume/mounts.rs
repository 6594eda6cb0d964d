//! What is mounted in a new container: `--mount` and `-v`, checked as moby does
//! (`volume/mounts/linux_parser.go`).

use crate::engine::Engine;
use crate::registry::ImageData;
use api::{ApiError, ContainerConfig, HostConfig, Labels, Mount, MountKind, MountPoint, Timestamp};
use os::files::FileTree;
use sim::Streams;

/// Words of a mode; of each row one at most.
const MODES: [&[&str]; 5] = [
    &["rw", "ro"],
    &["z", "Z"],
    &["private", "rprivate", "slave", "rslave", "shared", "rshared"],
    &["nocopy"],
    &["consistent", "cached", "delegated"],
];

/// `ro,z`.
fn is_mode(mode: &str) -> bool {
    let row = |word: &str| MODES.iter().position(|row| row.contains(&word));
    let rows: Vec<Option<usize>> = mode.split(',').map(row).collect();
    mode.is_empty()
        || rows
            .iter()
            .enumerate()
            .all(|(at, row)| row.is_some() && !rows.iter().skip(at + 1).any(|other| other == row))
}

/// `--volumes-from CONTAINER[:MODE]` (moby `volume/mounts/linux_parser.go`, `ParseVolumesFrom`).
pub(in crate::engine) fn check_volumes_from(wish: &str) -> Result<(), String> {
    if wish.is_empty() {
        return Err("volumes-from specification cannot be an empty string".to_owned());
    }
    let mode = wish.split_once(':').map_or("rw", |(_, mode)| mode);
    let foreign = |word: &str| [MODES[2], MODES[3]].iter().any(|row| row.contains(&word));
    if !is_mode(mode) || mode.split(',').any(foreign) {
        return Err(format!("invalid mode: {mode}"));
    }
    Ok(())
}

/// Only one thing can be mounted at a place.
fn check_places(mounts: &[MountPoint], host: &HostConfig) -> Result<(), String> {
    for (at, mount) in mounts.iter().enumerate() {
        let place = &mount.destination;
        let earlier = mounts.iter().take(at).any(|other| other.destination == *place);
        if earlier || host.tmpfs.contains_key(place) {
            return Err(format!("Duplicate mount point: {place}"));
        }
    }
    Ok(())
}

/// A place in a container is absolute and not its root.
pub(in crate::engine) fn check_target(path: &str) -> Result<(), String> {
    if !path.starts_with('/') {
        return Err(format!("invalid mount path: '{path}' mount path must be absolute"));
    }
    if os::files::parts(path).is_empty() {
        return Err("invalid specification: destination can't be '/'".to_owned());
    }
    Ok(())
}

/// Finds mistakes of a mount before anything is made.
fn fault(mount: &Mount) -> Result<(), String> {
    check_target(&mount.target)?;
    match mount.kind {
        MountKind::Bind if mount.source.is_empty() => {
            Err("field Source must not be empty".to_owned())
        }
        MountKind::Bind if !mount.source.starts_with('/') => check_target(&mount.source),
        MountKind::Tmpfs if !mount.source.is_empty() => {
            Err("field Source must not be specified".to_owned())
        }
        MountKind::Bind | MountKind::Volume | MountKind::Tmpfs | MountKind::NamedPipe => Ok(()),
    }
}

fn of_kind(kind: MountKind, why: &str) -> String {
    let kind = match kind {
        MountKind::Bind => "bind",
        MountKind::Volume => "volume",
        MountKind::Tmpfs => "tmpfs",
        MountKind::NamedPipe => "npipe",
    };
    format!("invalid mount config for type \"{kind}\": {why}")
}

/// `--mount`; what it binds must be there.
pub(in crate::engine) fn check(mount: &Mount, files: &FileTree) -> Result<(), ApiError> {
    if mount.kind == MountKind::Volume && mount.source.is_empty() {
        // nobody looks at the places of volumes without a name
        return Ok(());
    }
    let found = fault(mount).and_then(|()| {
        let there = mount.kind != MountKind::Bind || files.exists(&mount.source);
        let why = || format!("bind source path does not exist: {}", mount.source);
        there.then_some(()).ok_or_else(why)
    });
    found.map_err(|why| ApiError::new(400, of_kind(mount.kind, &why)))
}

/// Only a bind has a propagation, and only a volume can do without a copy.
fn check_mode(kind: MountKind, mode: &str) -> Result<(), String> {
    let [_, _, propagations, copying, _] = MODES;
    let (foreign, field) = match kind == MountKind::Bind {
        true => (copying, "VolumeOptions"),
        false => (propagations, "BindOptions"),
    };
    if mode.split(',').any(|word| foreign.contains(&word)) {
        return Err(format!("field {field} must not be specified"));
    }
    Ok(())
}

/// `-v`: `SOURCE:TARGET[:MODE]`, or `TARGET` alone for a volume without a name.
fn parse_bind(bind: &str) -> Result<(Mount, &str), String> {
    let invalid = format!("invalid volume specification: '{bind}'");
    let words: Vec<&str> = bind.split(':').collect();
    let (source, target, mode) = match words.as_slice() {
        [target] => ("", *target, ""),
        ["", ..] => return Err(invalid),
        [source, target] if !is_mode(target) => (*source, *target, ""),
        [source, target, mode] => (*source, *target, *mode),
        _ => return Err(invalid),
    };
    if !is_mode(mode) {
        return Err(format!("invalid mode: {mode}"));
    }
    let mount = Mount {
        kind: if source.starts_with('/') { MountKind::Bind } else { MountKind::Volume },
        source: source.to_owned(),
        target: target.to_owned(),
        read_only: mode.split(',').any(|word| word == "ro"),
        ..Mount::default()
    };
    fault(&mount)
        .and_then(|()| check_mode(mount.kind, mode))
        .map_err(|why| format!("{invalid}: {}", of_kind(mount.kind, &why)))?;
    Ok((mount, mode))
}

impl Engine {
    /// Volumes and binds of a new container; volumes that do not exist are made.
    pub(in crate::engine) fn make_mounts(
        &mut self,
        config: &ContainerConfig,
        image: &ImageData,
        now: Timestamp,
        rng: &mut Streams,
    ) -> Result<Vec<MountPoint>, ApiError> {
        let mut mounts = self.mounts_of_others(&config.host)?;
        let inherited = mounts.len();
        let mut filled = Vec::new();
        let driver = config.host.volume_driver.as_str();
        for bind in &config.host.binds {
            let point = self.mount_bind(bind, driver, now, rng)?;
            filled.push(!point.mode.split(',').any(|word| word == "nocopy"));
            mounts.push(point);
        }
        for mount in &config.host.mounts {
            let mut point = match mount.kind {
                MountKind::Bind | MountKind::NamedPipe => MountPoint {
                    kind: "bind".to_owned(),
                    source: mount.source.clone(),
                    propagation: "rprivate".to_owned(),
                    ..MountPoint::default()
                },
                MountKind::Tmpfs => {
                    MountPoint { kind: "tmpfs".to_owned(), ..MountPoint::default() }
                }
                MountKind::Volume => self.mount_volume(
                    &mount.source,
                    &mount.volume_driver,
                    mount.volume_driver_options.clone(),
                    mount.volume_labels.clone(),
                    now,
                    rng,
                )?,
            };
            point.destination.clone_from(&mount.target);
            point.rw = !mount.read_only;
            if mount.kind == MountKind::Volume && !mount.source.is_empty() {
                point.mode = "z".to_owned();
            }
            filled.push(!mount.volume_no_copy);
            mounts.push(point);
        }
        let own = mounts.split_off(inherited);
        check_places(&own, &config.host).map_err(|why| ApiError::new(400, why))?;
        // what is named here takes the place of what comes from others
        mounts.retain(|mount| !own.iter().any(|other| other.destination == mount.destination));
        let inherited = mounts.len();
        mounts.extend(own);
        for target in &image.config.volumes {
            if !mounts.iter().any(|mount| mount.destination == *target) {
                let none = Labels::new;
                let mut point = self.mount_volume("", "", none(), none(), now, rng)?;
                point.destination.clone_from(target);
                filled.push(true);
                mounts.push(point);
            }
        }
        let own = mounts.iter().skip(inherited).zip(filled);
        for (mount, _) in own.filter(|(mount, fill)| *fill && mount.kind == "volume") {
            self.fill_volume(mount, &image.files).map_err(|why| ApiError::new(500, why))?;
        }
        Ok(mounts)
    }

    /// `--volumes-from` (moby `daemon/volumes.go`, `registerMountPoints`).
    fn mounts_of_others(&self, host: &HostConfig) -> Result<Vec<MountPoint>, ApiError> {
        let mut mounts: Vec<MountPoint> = Vec::new();
        for wish in &host.volumes_from {
            let (name, mode) = wish.split_once(':').unwrap_or((wish, "rw"));
            let id = self.find(name).map_err(|error| ApiError { status: 400, ..error })?;
            for mount in self.container(id).into_iter().flat_map(|other| &other.mounts) {
                mounts.retain(|known| known.destination != mount.destination);
                let rw = mount.rw && !mode.split(',').any(|word| word == "ro");
                mounts.push(MountPoint { rw, mode: String::new(), ..mount.clone() });
            }
        }
        Ok(mounts)
    }

    fn mount_bind(
        &mut self,
        bind: &str,
        driver: &str,
        now: Timestamp,
        rng: &mut Streams,
    ) -> Result<MountPoint, ApiError> {
        let (mount, mode) = parse_bind(bind).map_err(|why| ApiError::new(400, why))?;
        let mut point = if mount.kind == MountKind::Bind {
            if !self.files.exists(&mount.source) {
                self.files
                    .mkdir_all(&mount.source, now)
                    .map_err(|error| ApiError::new(500, error.go_text()))?;
            }
            MountPoint {
                kind: "bind".to_owned(),
                source: mount.source,
                propagation: "rprivate".to_owned(),
                ..MountPoint::default()
            }
        } else {
            self.mount_volume(&mount.source, driver, Labels::new(), Labels::new(), now, rng)?
        };
        point.destination = mount.target;
        point.mode = if mode.is_empty() && point.kind == "volume" { "z" } else { mode }.to_owned();
        point.rw = !mount.read_only;
        Ok(point)
    }
}
