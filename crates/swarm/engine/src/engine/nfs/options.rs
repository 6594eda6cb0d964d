//! The options of an NFS mount (nfs(5) and mount(8)).

/// Options that change nothing in the lab. Each may also have `no` before it.
#[rustfmt::skip] // one name a line would fill a page
const HARMLESS: &[&str] = &[
    "", "_netdev", "ac", "acdirmax", "acdirmin", "acl", "acregmax", "acregmin", "actimeo", "addr",
    "async", "atime", "auto", "bg", "clientaddr", "cto", "defaults", "dev", "diratime", "exec",
    "fail", "fg", "fsc", "intr", "local_lock", "lock", "lookupcache", "minorversion", "mountport",
    "mountproto", "mountvers", "namlen", "nconnect", "port", "proto", "rdirplus", "relatime",
    "resvport", "retry", "rsize", "sec", "sharecache", "suid", "sync", "tcp", "user", "users",
    "wsize",
];

/// The version of the protocol.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Version {
    /// It first asks rpcbind and mountd, each on a port of its own.
    Three,
    /// It needs only port 2049.
    Four,
    /// `mount` tries 4, and then 3 for a folder that 4 does not show.
    Either,
}

/// What the options of a mount come to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Options {
    /// `vers` or `nfsvers`.
    pub version: Version,
    /// `ro`
    pub is_read_only: bool,
    /// With `soft`, a program gets an error after so long a silence. Otherwise it waits for ever.
    pub soft_us: Option<u64>,
}

impl Options {
    /// Reads a list with commas. `None` if the kernel refuses it.
    #[must_use]
    pub fn read(text: &str, mut version: Version) -> Option<Self> {
        let (mut is_read_only, mut is_soft) = (false, false);
        let (mut tenths, mut resends) = (600_u16, 2_u16);
        for word in text.split(',') {
            let (name, value) = word.split_once('=').unwrap_or((word, ""));
            match (name, value) {
                ("ro" | "rw", _) => is_read_only = name == "ro",
                ("soft" | "softerr" | "hard", _) => is_soft = name != "hard",
                ("vers" | "nfsvers", "3") | ("v3", _) => version = Version::Three,
                ("vers" | "nfsvers", "4" | "4.0" | "4.1" | "4.2")
                | ("v4" | "v4.0" | "v4.1" | "v4.2", _) => version = Version::Four,
                ("timeo", _) => tenths = value.parse().ok()?,
                ("retrans", _) => resends = value.parse().ok()?,
                _ if name.starts_with("x-")
                    || HARMLESS.contains(&name.trim_start_matches("no")) => {}
                _ => return None,
            }
        }
        let soft_us = is_soft.then(|| u64::from(tenths) * 100_000 * (u64::from(resends) + 1));
        Some(Self { version, is_read_only, soft_us })
    }
}
