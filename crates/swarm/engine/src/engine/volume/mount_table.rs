//! A container's `/proc/mounts`, with the rows that a real engine 28.5 shows.
//!
//! **Left out:** the layers of the root, control groups, the masked paths of `/proc` and `/sys`,
//! and the options of a volume other than its size.

use super::mount_options::Tmpfs;
use super::view::tmpfs_options;
use crate::engine::Engine;
use crate::engine::container::MADE_BY_THE_ENGINE;
use api::{ContainerId, HostConfig, MountKind};
use os::{Medium, Mount, absolute};

/// The paths at which programs read the table.
pub(in crate::engine) const PATHS: [&str; 4] =
    ["/proc/mounts", "/proc/self/mounts", "/proc/1/mounts", "/etc/mtab"];

/// The disk that `df` names too.
const DISK: &str = "/dev/sda1";
const PLAIN: &str = "relatime";
const GUARDED: &str = "nosuid,nodev,noexec,relatime";

fn row(device: &str, place: &str, kind: &str, writable: bool, options: &str) -> String {
    let access = if writable { "rw" } else { "ro" };
    format!("{device} {} {kind} {access},{options} 0 0\n", place.replace(' ', "\\040"))
}

impl Engine {
    pub(in crate::engine) fn mount_table(&self, id: ContainerId) -> Option<String> {
        let container = self.container(id)?;
        let host = &container.config.host;
        let of_terminals = "nosuid,noexec,relatime,gid=5,mode=620,ptmxmode=666";
        let mut rows = vec![
            row("overlay", "/", "overlay", !host.read_only, PLAIN),
            row("proc", "/proc", "proc", true, GUARDED),
            row("tmpfs", "/dev", "tmpfs", true, "nosuid,size=65536k,mode=755"),
            row("devpts", "/dev/pts", "devpts", true, of_terminals),
            row("sysfs", "/sys", "sysfs", host.privileged, GUARDED),
            row("mqueue", "/dev/mqueue", "mqueue", true, GUARDED),
        ];
        let mut mounts = self.view_of(id)?.mounts;
        mounts.retain(|mount| container.secrets.iter().all(|file| file.path != mount.place));
        rows.extend(mounts.iter().map(|mount| self.row_of(mount, host)));
        for path in MADE_BY_THE_ENGINE.into_iter().rev() {
            if mounts.iter().all(|mount| mount.place != path) {
                rows.push(row(DISK, path, "ext4", !host.read_only, PLAIN));
            }
        }
        // Configs lie in memory too.
        for file in &container.secrets {
            rows.push(row("tmpfs", &file.path, "tmpfs", false, PLAIN));
        }
        Some(rows.concat())
    }

    fn row_of(&self, mount: &Mount, host: &HostConfig) -> String {
        let (device, kind, options) = match (mount.medium, &mount.share) {
            (Medium::Disk, Some(share)) => (share.as_str(), "nfs4", PLAIN.to_owned()),
            (Medium::Disk, None) => (DISK, "ext4", PLAIN.to_owned()),
            (Medium::Shm(bytes), _) => ("shm", "tmpfs", format!("{GUARDED},size={}k", bytes >> 10)),
            (Medium::Tmpfs(bytes), _) => {
                let of_volume = format!("{PLAIN},size={}k", bytes >> 10);
                ("tmpfs", "tmpfs", self.options_of_tmpfs(&mount.place, host).unwrap_or(of_volume))
            }
        };
        row(device, &mount.place, kind, mount.writable, &options)
    }

    /// The options of the tmpfs that `--tmpfs` or `--mount` has put at a place.
    fn options_of_tmpfs(&self, place: &str, host: &HostConfig) -> Option<String> {
        let memory = self.facts.memory_bytes;
        if let Some((_, text)) = host.tmpfs.iter().find(|(own, _)| absolute("/", own) == place) {
            let options = tmpfs_options(text);
            return Some(options.listed_flags() + &options.tmpfs()?.listed_options(memory));
        }
        let mut asked = host.mounts.iter().filter(|mount| mount.kind == MountKind::Tmpfs);
        let asked = asked.find(|mount| absolute("/", &mount.target) == place)?;
        let tmpfs = Tmpfs::new(asked.tmpfs_size_bytes, asked.tmpfs_mode);
        Some(GUARDED.to_owned() + &tmpfs.listed_options(memory))
    }
}
