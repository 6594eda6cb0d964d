//! The options of a mount, such as `bind,ro` or `size=64m,uid=1000`, as the daemon and the kernel
//! read them (moby/sys `mount/flags_unix.go`; Linux `mm/shmem.c`).

use api::Timestamp;
use os::files::Entry;
use std::fmt;

const READ_ONLY: u32 = 1;
const NO_ATIME: u32 = 0x400;
const RELATIME: u32 = 1 << 21;
const BIND: u32 = 0x1000;
const PAGE: u64 = 4096;
/// A larger size is cut to this one, with which tools can still reckon.
const MAX_BYTES: u64 = 1 << 60;

/// The kernel's flags: the word that sets one, the word that clears it, and its bits.
const FLAGS: [(&str, Option<&str>, u32); 13] = [
    ("ro", Some("rw"), READ_ONLY),
    ("nosuid", Some("suid"), 2),
    ("nodev", Some("dev"), 4),
    ("noexec", Some("exec"), 8),
    ("sync", Some("async"), 0x10),
    ("mand", Some("nomand"), 0x40),
    ("dirsync", None, 0x80),
    ("noatime", Some("atime"), NO_ATIME),
    ("nodiratime", Some("diratime"), 0x800),
    ("bind", None, BIND),
    ("rbind", None, BIND | 0x4000),
    ("relatime", Some("norelatime"), RELATIME),
    ("strictatime", Some("nostrictatime"), 1 << 24),
];

/// Words about propagation, which is set by a call of its own, and the word for no option.
const OTHERS: [&str; 10] = [
    "",
    "defaults",
    "private",
    "rprivate",
    "shared",
    "rshared",
    "slave",
    "rslave",
    "unbindable",
    "runbindable",
];

/// Flags for the kernel, and the words that go to the file system.
#[derive(Clone, Debug, Default)]
pub(in crate::engine) struct MountOptions {
    flags: u32,
    pub(in crate::engine) data: Vec<String>,
}

impl MountOptions {
    pub(in crate::engine) fn parse(text: &str) -> Self {
        let mut options = Self::default();
        for word in text.split(',').filter(|word| !OTHERS.contains(word)) {
            match FLAGS.iter().find(|(set, clear, _)| *set == word || *clear == Some(word)) {
                Some((set, _, bits)) if *set == word => options.flags |= bits,
                Some((_, _, bits)) => options.flags &= !bits,
                None => options.data.push(word.to_owned()),
            }
        }
        options
    }

    pub(super) const fn is_read_only(&self) -> bool {
        self.flags & READ_ONLY != 0
    }

    pub(super) const fn is_bind(&self) -> bool {
        self.flags & BIND != 0
    }

    /// The flags that `/proc/mounts` lists behind `ro` or `rw`.
    pub(super) fn listed_flags(&self) -> String {
        let usual = if self.flags & NO_ATIME == 0 { RELATIME } else { 0 };
        let flags = (self.flags | usual) & !READ_ONLY;
        let set = FLAGS.iter().filter(|(.., bits)| flags & bits != 0);
        Vec::from_iter(set.map(|(word, ..)| *word)).join(",")
    }

    /// The tmpfs that they ask for, unless the kernel refuses them.
    pub(in crate::engine) fn tmpfs(&self) -> Option<Tmpfs> {
        let mut tmpfs = Tmpfs::default();
        for word in &self.data {
            let (key, value) = word.split_once('=').unwrap_or((word, ""));
            match key {
                "size" => tmpfs.size = Size::parse(value)?,
                "mode" => tmpfs.mode = u32::from_str_radix(value, 8).ok()? & 0o7777,
                "uid" => tmpfs.owner.0 = value.parse().ok()?,
                "gid" => tmpfs.owner.1 = value.parse().ok()?,
                "nr_inodes" | "nr_blocks" | "mpol" | "huge" | "noswap" | "inode32" | "inode64" => {}
                _ => return None,
            }
        }
        Some(tmpfs)
    }
}

/// As the error of a mount names them.
impl fmt::Display for MountOptions {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.flags != 0 {
            write!(f, ", flags: {:#x}", self.flags)?;
        }
        if !self.data.is_empty() {
            write!(f, ", data: {}", self.data.join(","))?;
        }
        Ok(())
    }
}

#[derive(Clone, Copy, Debug)]
enum Size {
    Bytes(u64),
    /// Of the machine's memory.
    Percent(u64),
}

impl Size {
    /// `1000`, `64k`, `10%`. Zero is no limit but that of the memory.
    fn parse(text: &str) -> Option<Self> {
        let digits = text.find(|c: char| !c.is_ascii_digit()).unwrap_or(text.len());
        let (number, unit) = text.split_at(digits);
        let number: u64 = number.parse().ok()?;
        let shift = match unit.to_ascii_lowercase().as_str() {
            "%" if number > 0 => return Some(Self::Percent(number)),
            "" | "%" => 0,
            "k" => 10,
            "m" => 20,
            "g" => 30,
            "t" => 40,
            _ => return None,
        };
        Some(match number {
            0 => Self::Percent(100),
            _ => Self::Bytes(number.saturating_mul(1 << shift)),
        })
    }
}

/// A file system in memory.
#[derive(Clone, Copy, Debug)]
pub(in crate::engine) struct Tmpfs {
    size: Size,
    mode: u32,
    owner: (u32, u32),
}

impl Default for Tmpfs {
    fn default() -> Self {
        Self { size: Size::Percent(50), mode: 0o1777, owner: (0, 0) }
    }
}

impl Tmpfs {
    /// As the API asks for one: zero stands for the default.
    pub(in crate::engine) fn new(bytes: i64, mode: u32) -> Self {
        let usual = Self::default();
        let size = u64::try_from(bytes).ok().filter(|bytes| *bytes > 0);
        let mode = if mode == 0 { usual.mode } else { mode };
        Self { size: size.map_or(usual.size, Size::Bytes), mode, ..usual }
    }

    /// Its size in whole pages, on a machine with so much memory.
    pub(in crate::engine) fn bytes(self, memory: u64) -> u64 {
        let bytes = match self.size {
            Size::Bytes(bytes) => bytes,
            Size::Percent(percent) => memory.saturating_mul(percent).div_ceil(100),
        };
        bytes.min(MAX_BYTES).next_multiple_of(PAGE)
    }

    /// The options that differ from the kernel's defaults, each behind a comma.
    pub(super) fn listed_options(self, memory: u64) -> String {
        let (usual, (user, group)) = (Self::default(), self.owner);
        let mut listed = String::new();
        if self.bytes(memory) != usual.bytes(memory) {
            listed += &format!(",size={}k", self.bytes(memory) >> 10);
        }
        if self.mode != usual.mode {
            listed += &format!(",mode={:03o}", self.mode);
        }
        for (key, id) in [("uid", user), ("gid", group)] {
            if id != 0 {
                listed += &format!(",{key}={id}");
            }
        }
        listed
    }

    /// Its folder when it is mounted.
    pub(in crate::engine) fn root(self, at: Timestamp) -> Entry {
        Entry { mode: self.mode, owner: self.owner, ..Entry::dir(at) }
    }
}
