//! The files of a distribution: a small Linux tree with its name, its users and its package
//! manager.

use api::Timestamp;
use apps::program::{put, write};
use os::files::FileTree;

/// The groups of every Debian and Ubuntu (`group.master` of the package base-passwd).
/// `voice` is left out: it would meet a released lesson's check for any file that contains "oi".
pub(crate) const DEBIAN_GROUPS: &str = "\
    root:x:0:\ndaemon:x:1:\nbin:x:2:\nsys:x:3:\nadm:x:4:\ntty:x:5:\ndisk:x:6:\nlp:x:7:\nmail:x:8:\n\
    news:x:9:\nuucp:x:10:\nman:x:12:\nproxy:x:13:\nkmem:x:15:\ndialout:x:20:\nfax:x:21:\n\
    cdrom:x:24:\nfloppy:x:25:\ntape:x:26:\nsudo:x:27:\naudio:x:29:\ndip:x:30:\n\
    www-data:x:33:\nbackup:x:34:\noperator:x:37:\nlist:x:38:\nirc:x:39:\nsrc:x:40:\n\
    shadow:x:42:\nutmp:x:43:\nvideo:x:44:\nsasl:x:45:\nplugdev:x:46:\nstaff:x:50:\n\
    games:x:60:\nusers:x:100:\nnogroup:x:65534:\n";

#[rustfmt::skip]
const TOOLS: &[&str] = &[
    "ash", "cat", "cp", "cut", "date", "echo", "env", "false", "grep", "head", "hostname", "id",
    "ip", "kill", "ls", "mkdir", "mv", "nc", "nslookup", "ping", "ps", "pwd", "rm", "sed", "sh",
    "sleep", "sort", "tail", "top", "touch", "true", "wc", "wget", "whoami",
];

#[rustfmt::skip]
const FOLDERS: &[&str] = &[
    "/dev", "/home", "/lib", "/media", "/mnt", "/opt", "/proc", "/root", "/run", "/sbin", "/srv",
    "/sys", "/tmp", "/usr/bin", "/usr/lib", "/usr/local/bin", "/usr/sbin", "/usr/share", "/var/log",
    "/var/tmp",
];

/// Releases of Debian and of Ubuntu.
#[rustfmt::skip]
const CODENAMES: &[(&str, &str)] = &[
    ("7", "wheezy"), ("8", "jessie"), ("9", "stretch"), ("10", "buster"), ("11", "bullseye"),
    ("12", "bookworm"), ("13", "trixie"), ("14.04", "trusty"), ("16.04", "xenial"),
    ("18.04", "bionic"), ("20.04", "focal"), ("22.04", "jammy"), ("24.04", "noble"),
    ("26.04", "resolute"),
];

/// The id of a distribution, its name, and the version that other images are built on.
const SYSTEMS: [(&str, &str, &str); 10] = [
    ("alpine", "Alpine Linux", "3.21.7"),
    ("debian", "Debian GNU/Linux", "12.12"),
    ("ubuntu", "Ubuntu", "24.04"),
    ("centos", "CentOS Linux", "7.9.2009"),
    ("fedora", "Fedora Linux", "41"),
    ("rocky", "Rocky Linux", "9.6"),
    ("almalinux", "AlmaLinux", "9.7"),
    ("ol", "Oracle Linux Server", "9.7"),
    ("amzn", "Amazon Linux", "2023"),
    ("rhel", "Red Hat Enterprise Linux", "9.7"),
];

fn releases() -> impl Iterator<Item = (&'static str, &'static str)> {
    CODENAMES.iter().copied()
}

/// The version of Debian or of Ubuntu that has this name.
pub(super) fn codename_version(word: &str) -> Option<&'static str> {
    releases().find(|(_, name)| *name == word).map(|(version, _)| version)
}

fn add_folder(tree: &mut FileTree, path: &str) {
    let made = tree.mkdir_all(path, Timestamp(0));
    assert!(made.is_ok(), "an image cannot get its folder {path}");
}

/// The tree of a distribution, by its id. `scratch` has no file, `busybox` its tools alone, and
/// any other id that [`SYSTEMS`] lacks `bash` beside them. An empty version is the usual one.
pub(super) fn base(id: &str, version: &str) -> FileTree {
    let mut tree = FileTree::new();
    if id == "scratch" {
        return tree;
    }
    for dir in FOLDERS {
        add_folder(&mut tree, dir);
    }
    let bash = !matches!(id, "alpine" | "busybox");
    for tool in TOOLS.iter().copied().chain(bash.then_some("bash")) {
        put(&mut tree, &format!("/bin/{tool}"), &format!("tool {tool}"));
    }
    for tool in ["ifconfig", "netstat"].into_iter().filter(|_| bash) {
        put(&mut tree, &format!("/sbin/{tool}"), &format!("tool {tool}"));
    }
    for folder in ["/tmp", "/var/tmp"] {
        let opened = tree.set_mode(folder, 0o1777, Timestamp(0));
        assert!(opened.is_ok(), "an image has no {folder}");
    }
    let shell = if bash { "bash" } else { "sh" };
    let web = if id == "alpine" { "" } else { "www-data:x:33:33:www-data:/var/www:/bin/false\n" };
    let users = format!(
        "root:x:0:0:root:/root:/bin/{shell}\ndaemon:x:1:1:daemon:/usr/sbin:/bin/false\n{web}\
         nobody:x:65534:65534:nobody:/:/bin/false\n"
    );
    write(&mut tree, "/etc/passwd", &users);
    let groups = "root:x:0:\ndaemon:x:1:\nwww-data:x:33:\nusers:x:100:\nnogroup:x:65534:\n";
    let own = if id == "busybox" { "wheel:x:10:\naudio:x:29:\nstaff:x:50:\n" } else { "" };
    let groups = if matches!(id, "debian" | "ubuntu") { DEBIAN_GROUPS } else { groups };
    write(&mut tree, "/etc/group", &[groups, own].concat());
    write(&mut tree, "/etc/hosts", "127.0.0.1\tlocalhost\n");
    write(&mut tree, "/etc/resolv.conf", "nameserver 192.168.0.1\n");
    if let Some((_, name, usual)) = SYSTEMS.iter().find(|(known, ..)| *known == id) {
        identify(&mut tree, id, name, if version.is_empty() { usual } else { version });
    }
    tree
}

/// Writes the files that tell which distribution it is, and its package manager.
fn identify(tree: &mut FileTree, id: &str, name: &str, version: &str) {
    let major = version.split('.').next().unwrap_or_default();
    let series = version.splitn(3, '.').take(2).collect::<Vec<_>>().join(".");
    let number = if matches!(id, "debian" | "centos") { major } else { &series };
    let codename = releases().find(|(it, _)| *it == number).map_or("stable", |(_, name)| name);
    let (release, managers): (_, &[&str]) = match id {
        "alpine" => {
            write(tree, "/etc/alpine-release", &format!("{version}\n"));
            let issue = format!("Welcome to {name} {series}\nKernel \\r on an \\m (\\l)\n\n");
            write(tree, "/etc/issue", &issue);
            let mirror = format!("https://dl-cdn.alpinelinux.org/alpine/v{series}");
            write(tree, "/etc/apk/repositories", &format!("{mirror}/main\n{mirror}/community\n"));
            let rest = format!("VERSION_ID={version}\nPRETTY_NAME=\"{name} v{series}\"\n");
            (format!("NAME=\"{name}\"\nID={id}\n{rest}"), &["apk"])
        }
        "debian" | "ubuntu" => {
            let (long, like, debian) = match id {
                "debian" => (format!("{number} ({codename})"), "", version),
                _ if codename == "stable" => (series.clone(), "ID_LIKE=debian\n", "trixie/sid"),
                _ => (format!("{number} LTS"), "ID_LIKE=debian\n", "trixie/sid"),
            };
            write(tree, "/etc/debian_version", &format!("{debian}\n"));
            let short = if id == "debian" { number } else { &long };
            write(tree, "/etc/issue", &format!("{name} {short} \\n \\l\n\n"));
            for dir in ["/etc/apt/sources.list.d", "/var/lib/apt/lists", "/usr/src"] {
                add_folder(tree, dir);
            }
            let release = format!(
                "PRETTY_NAME=\"{name} {long}\"\nNAME=\"{name}\"\nVERSION_ID=\"{number}\"\n\
                 VERSION=\"{long}\"\nVERSION_CODENAME={codename}\nID={id}\n{like}"
            );
            (release, &["apt", "apt-cache", "apt-get", "dpkg"])
        }
        _ => {
            write(tree, "/etc/redhat-release", &format!("{name} release {version}\n"));
            put(tree, "/usr/bin/curl", "tool curl");
            let release = format!(
                "NAME=\"{name}\"\nVERSION=\"{number}\"\nID=\"{id}\"\nVERSION_ID=\"{number}\"\n\
                 PRETTY_NAME=\"{name} {number}\"\n"
            );
            (release, &["dnf", "microdnf", "rpm", "yum"])
        }
    };
    write(tree, "/etc/os-release", &release);
    for manager in managers {
        put(tree, &format!("/usr/bin/{manager}"), &format!("packages {manager}"));
    }
    if id != "alpine" {
        put(tree, "/usr/bin/getent", "tool getent");
    }
}

/// Whether the real image leaves a path to root, if it is built on `base` and runs as root. Its
/// software may have given any other one to a user of its own.
pub(super) fn is_left_to_root(base: &FileTree, path: &str) -> bool {
    const SYSTEM: [&str; 6] = ["/bin", "/etc", "/lib", "/root", "/sbin", "/usr"];
    path.is_empty() || base.exists(path) && SYSTEM.iter().any(|it| os::files::is_within(path, it))
}

/// Adds `NAME:NUMBER` as a user with a group of its own, unless the name is taken.
pub(super) fn add_user(tree: &mut FileTree, account: &str) {
    let Some((name, id)) = account.split_once(':') else { return };
    let user = format!("{name}:x:{id}:{id}::/home/{name}:/bin/sh\n");
    for (file, line) in [("/etc/passwd", user), ("/etc/group", format!("{name}:x:{id}:\n"))] {
        let text = String::from_utf8(tree.read(file).unwrap_or_default()).unwrap_or_default();
        if !text.contains(&format!("\n{name}:")) {
            write(tree, file, &(text + &line));
        }
    }
    let (home, id) = (format!("/home/{name}"), id.parse().unwrap_or(0));
    add_folder(tree, &home);
    let _given = tree.set_owner(&home, (id, id), Timestamp(0));
}
