//! `docker version`, `docker info`, `docker system df`, and the machine's own files.

use super::unit::{PACKAGED_TEXT, PACKAGED_UNITS};
use crate::engine::{Container, Engine};
use api::{ContainerStatusWord, Digest, DiskUsage, Release, SystemInfo, Timestamp, VersionInfo};
use os::files::{Entry, FileTree};

const KERNEL_VERSION: &str = "6.18.44";

const RELEASE: &str = r#"PRETTY_NAME="Debian GNU/Linux 12 (bookworm)"
NAME="Debian GNU/Linux"
VERSION_ID="12"
VERSION="12 (bookworm)"
VERSION_CODENAME=bookworm
ID=debian
HOME_URL="https://www.debian.org/"
SUPPORT_URL="https://www.debian.org/support"
BUG_REPORT_URL="https://bugs.debian.org/"
"#;

/// Gives the kernel the name of `/etc/hostname`, as the start of a machine does.
pub(super) fn load_hostname(files: &mut FileTree) {
    if let Ok(name) = files.get("/etc/hostname") {
        let _shown = files.show(sh::Facts::HOSTNAME_FILE, &name, Timestamp(0));
    }
}

/// The process id of dockerd on every machine.
pub const DOCKERD_PID: u32 = 312;

/// A machine has no links, so the file stands under both names of its folder.
const PID_FILES: [&str; 2] = ["/run/docker.pid", "/var/run/docker.pid"];

pub(super) fn write_pid_file(files: &mut FileTree, now: Timestamp) {
    let entry = Entry::file(DOCKERD_PID.to_string().into_bytes(), now);
    for path in PID_FILES {
        let _shown = files.show(path, &entry, now);
    }
}

pub(super) fn remove_pid_file(files: &mut FileTree, now: Timestamp) {
    for path in PID_FILES {
        let _removed = files.remove_file(path, now);
    }
}

/// Where the daemon mounts the files of containers.
pub(in crate::engine) fn layers_folder(release: Release) -> &'static str {
    match release.has_containerd_store() {
        true => "/var/lib/docker/rootfs/overlayfs",
        false => "/var/lib/docker/overlay2",
    }
}

/// Debian's file without most of its comments, from a provider that lets root use a password.
const SSHD_CONFIG: &str = "Include /etc/ssh/sshd_config.d/*.conf\n\n#Port 22\n#LoginGraceTime 2m\n\
    PermitRootLogin yes\n#StrictModes yes\n#MaxAuthTries 6\n#PubkeyAuthentication yes\n\
    #PasswordAuthentication yes\n#PermitEmptyPasswords no\nKbdInteractiveAuthentication no\n\
    UsePAM yes\nX11Forwarding yes\n";

const USERS: &str = "root:x:0:0:root:/root:/bin/bash\n\
    www-data:x:33:33:www-data:/var/www:/usr/sbin/nologin\n\
    nobody:x:65534:65534:nobody:/nonexistent:/usr/sbin/nologin\n";
const SUDOERS: &str =
    "root\tALL=(ALL:ALL) ALL\n%sudo\tALL=(ALL:ALL) ALL\n@includedir /etc/sudoers.d\n";

/// The files that differ from root's usual ones, with their modes and groups.
const MODES: [(&str, u32, u32); 6] = [
    ("/etc/sudoers", 0o440, 0),
    ("/root", 0o700, 0),
    ("/tmp", 0o1777, 0),
    ("/var/lib/docker", 0o710, 0),
    ("/var/run/docker.sock", 0o660, 999),
    ("/var/tmp", 0o1777, 0),
];

/// A Debian machine's files, as far as a terminal looks at them.
pub(in crate::engine) fn machine_files(release: Release, hostname: &str) -> FileTree {
    let at = Timestamp(0);
    let mut tree = FileTree::new();
    for dir in [
        "/bin",
        "/boot",
        "/dev",
        "/etc/apt/keyrings",
        "/etc/apt/sources.list.d",
        "/etc/cron.d",
        "/etc/cron.daily",
        "/etc/docker",
        "/etc/ssh/sshd_config.d",
        "/etc/sudoers.d",
        "/etc/systemd/system",
        "/home",
        "/lib/systemd/system",
        "/media",
        "/mnt",
        "/opt",
        "/proc",
        "/root",
        "/run",
        "/sbin",
        "/srv",
        "/sys",
        "/tmp",
        "/usr/bin",
        "/usr/lib/systemd/system",
        "/usr/local/bin",
        "/usr/share/keyrings",
        "/var/lib/docker/containers",
        "/var/lib/docker/image",
        "/var/lib/docker/network",
        layers_folder(release),
        "/var/lib/docker/volumes",
        "/var/log",
        "/var/run",
        "/var/tmp",
    ] {
        let made = tree.mkdir_all(dir, at);
        assert!(made.is_ok(), "a machine cannot get its folder {dir}");
    }
    for (path, text) in [
        ("/etc/passwd", USERS),
        ("/etc/sudoers", SUDOERS),
        ("/etc/group", &format!("{}docker:x:999:\n", crate::registry::DEBIAN_GROUPS)),
        ("/etc/hosts", "127.0.0.1\tlocalhost\n::1\tlocalhost ip6-localhost ip6-loopback\n"),
        ("/etc/hostname", &format!("{hostname}\n")),
        ("/etc/os-release", RELEASE),
        ("/etc/issue", "Debian GNU/Linux 12 \\n \\l\n\n"),
        ("/etc/ssh/sshd_config", SSHD_CONFIG),
        ("/etc/resolv.conf", "nameserver 192.168.0.1\n"),
        // Many stack files mount these three into their containers.
        ("/etc/timezone", "Etc/UTC\n"),
        ("/etc/localtime", "TZif2\nUTC0\n"),
        ("/var/run/docker.sock", ""),
        (PACKAGED_UNITS[0], PACKAGED_TEXT),
        (PACKAGED_UNITS[1], PACKAGED_TEXT),
    ] {
        let written = tree.write(path, text.into(), at);
        assert!(written.is_ok(), "a machine cannot get its file {path}");
    }
    for (path, mode, group) in MODES {
        let set = tree.set_mode(path, mode, at).and_then(|()| tree.set_owner(path, (0, group), at));
        assert!(set.is_ok(), "a machine's {path} cannot get its mode");
    }
    load_hostname(&mut tree);
    write_pid_file(&mut tree, at);
    tree
}

impl Engine {
    /// The server's part of `docker version`.
    #[must_use]
    pub fn version(&self) -> VersionInfo {
        let component = |name: &str, version: &str, commit: &str| {
            (name.to_owned(), version.to_owned(), commit.to_owned())
        };
        let of = |old: &str, new: &str| self.release().pick(old, new).to_owned();
        let older = VersionInfo {
            version: self.release().engine().to_owned(),
            api_version: self.release().api().to_owned(),
            min_api_version: self.least_api().to_string(),
            go_version: of("go1.19.8", "go1.27.1"),
            git_commit: of("5d6db84", "3ef3c07"),
            build_time: of("Thu May  7 21:09:36 2026", "Tue Sep 15 11:02:57 2026"),
            built_at: of(
                "2026-05-07T21:09:36.000000000+00:00",
                "2026-09-15T11:02:57.000000000+00:00",
            ),
            kernel_version: KERNEL_VERSION.to_owned(),
            os: "linux".to_owned(),
            arch: "amd64".to_owned(),
            experimental: false,
            components: vec![
                component(
                    "containerd",
                    &of("1.6.20~ds1", "2.1.9"),
                    &of("1.6.20~ds1-1+deb12u3", ""),
                ),
                component("runc", "1.1.5+ds1", "1.1.5+ds1-1+deb12u1"),
                component("docker-init", "0.19.0", ""),
            ],
        };
        match self.release() {
            Release::V20_10 | Release::V29 => older,
            Release::V29_7 => VersionInfo {
                api_version: self.release().served_apis().end().to_string(),
                go_version: "go1.26.5".to_owned(),
                git_commit: "6a43e3d".to_owned(),
                build_time: "Wed Aug  5 18:24:27 2026".to_owned(),
                built_at: "2026-08-05T18:24:27.000000000+00:00".to_owned(),
                ..older
            },
        }
    }

    /// The engine's part of `docker info`; the swarm's part is the daemon's.
    #[must_use]
    pub fn info(&self) -> SystemInfo {
        let count = |test: &dyn Fn(&Container) -> bool| {
            u32::try_from(self.containers.values().filter(|c| test(c)).count()).unwrap_or(u32::MAX)
        };
        let running = count(&|c| c.state.status == ContainerStatusWord::Running);
        let paused = count(&|c| c.state.status == ContainerStatusWord::Paused);
        let all = count(&|_| true);
        let mut insecure_registries = self.settings.insecure();
        if self.release() >= Release::V29 {
            // the loopback of IPv6 stands before that of IPv4, which is the last
            insecure_registries
                .insert(insecure_registries.len().saturating_sub(1), "::1/128".to_owned());
        }
        let unencrypted = self.api_listeners().iter().filter(|api| !api.has_tls);
        SystemInfo {
            open_apis: unencrypted.map(|api| format!("{}:{}", api.address, api.port)).collect(),
            id: self.engine_id(),
            containers: all,
            containers_running: running,
            containers_paused: paused,
            containers_stopped: all - running - paused,
            images: u32::try_from(self.images.len()).unwrap_or(u32::MAX),
            server_version: self.release().engine().to_owned(),
            name: self.hostname(),
            cpus: self.facts.cpus,
            memory_bytes: self.facts.memory_bytes,
            kernel_version: KERNEL_VERSION.to_owned(),
            operating_system: "Debian GNU/Linux 12 (bookworm)".to_owned(),
            labels: self.settings.labels.clone(),
            generic_resources: self.generic_resources(),
            insecure_registries,
            mirrors: self.settings.mirrors.clone(),
            swarm: api::SwarmInfo::default(),
        }
    }

    /// The name that the kernel has now. Draws and ids keep to the machine's first name.
    pub(crate) fn hostname(&self) -> String {
        let bytes = self.files.read(sh::Facts::HOSTNAME_FILE).unwrap_or_default();
        let name = String::from_utf8_lossy(&bytes).trim().to_owned();
        if sh::Facts::is_hostname(&name) { name } else { self.facts.hostname.clone() }
    }

    /// The labels of `daemon.json`, for the node's description.
    pub(crate) fn labels(&self) -> api::Labels {
        let pairs = self.settings.labels.iter().filter_map(|label| label.split_once('='));
        pairs.map(|(key, value)| (key.to_owned(), value.to_owned())).collect()
    }

    /// The generic resources of `daemon.json`, for the node's description.
    pub(crate) fn generic_resources(&self) -> Vec<api::GenericResource> {
        self.settings.generic_resources.clone()
    }

    /// The address that the machine's `/etc/hosts` has for a name; else the name.
    #[must_use]
    pub fn by_hosts_file(&self, name: &str) -> String {
        let hosts = self.files.read("/etc/hosts").unwrap_or_default();
        let found = str::from_utf8(&hosts).unwrap_or_default().lines().find_map(|line| {
            let mut words = line.split('#').next()?.split_whitespace();
            words.next().filter(|first| first.contains('.') && words.any(|word| word == name))
        });
        found.unwrap_or(name).to_owned()
    }

    /// Twelve groups of four letters of base 32 in 20.10, a UUID in 29; one for each machine.
    fn engine_id(&self) -> String {
        const LETTERS: &[u8] = b"ABCDEFGHIJKLMNOPQRSTUVWXYZ234567";
        let mut text = String::new();
        let Digest(one) = crate::registry::made_up(&format!("{} engine", self.facts.hostname));
        let Digest(two) = crate::registry::made_up(&format!("{} engine id", self.facts.hostname));
        if self.release() >= Release::V29 {
            let mut bytes = one.iter();
            let groups = [4, 2, 2, 2, 6].map(|length| {
                bytes.by_ref().take(length).map(|byte| format!("{byte:02x}")).collect::<String>()
            });
            return groups.join("-");
        }
        for (k, byte) in one.iter().chain(&two).take(48).enumerate() {
            if k > 0 && k % 4 == 0 {
                text.push(':');
            }
            let letter = LETTERS.get(usize::from(byte & 31)).copied().unwrap_or(b'A');
            text.push(char::from(letter));
        }
        text
    }

    pub(in crate::engine) fn disk_usage(&self) -> DiskUsage {
        let mut images = self.image_list(false, &api::Filters::new()).unwrap_or_default();
        for image in &mut images {
            image.shared_size = self.shared_size(image.id);
        }
        DiskUsage {
            images,
            containers: self.newest_first().map(Container::summary).collect(),
            volumes: self.volume_usage(),
            layers_size: self.layers_size(),
            build_cache: self.cache_records(),
        }
    }
}
