//! The programs that a real machine or base image has, whether the lab can run them or not.
//!
//! A line of a list in `base/` has a folder, and then programs that lie in it. The lists are read
//! only for a name that the lab does not know otherwise, so a first command does not load them.
//!
//! **Left out:** the differences between versions; what other distributions have beside GNU's
//! tools.

use os::FileTree;

const BUSYBOX: &str = include_str!("base/busybox.txt");
const ALPINE: &str = include_str!("base/alpine.txt");
const MUSL: &str = include_str!("base/musl.txt");
const GNU: &str = include_str!("base/gnu.txt");
const DEBIAN: &str = include_str!("base/debian.txt");
const PROCPS: &str = include_str!("base/procps.txt");
const MACHINE: &str = include_str!("base/machine.txt");

/// The system on which a shell runs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Base {
    /// The image `busybox`.
    BusyBox,
    /// Alpine, whose BusyBox has fewer applets.
    Alpine,
    /// An image of Debian.
    Debian,
    /// Ubuntu, or Debian with the package of `ps`.
    DebianWithProcps,
    /// Any other distribution.
    Gnu,
    /// A Debian server with Docker.
    Machine,
}

impl Base {
    /// The base of an image's files. An image without a shell has none.
    #[must_use]
    pub fn of_image(files: &FileTree) -> Option<Self> {
        if !files.exists("/bin/sh") {
            return None;
        }
        Some(if files.exists("/etc/alpine-release") {
            Self::Alpine
        } else if !files.exists("/bin/bash") {
            Self::BusyBox
        } else if !files.exists("/etc/debian_version") {
            Self::Gnu
        } else if files.exists("/bin/ps") || files.exists("/usr/bin/ps") {
            Self::DebianWithProcps
        } else {
            Self::Debian
        })
    }

    /// The folder and the name of each of its programs.
    #[must_use]
    pub fn programs(self) -> Vec<(&'static str, &'static str)> {
        let lists: &[&str] = match self {
            Self::BusyBox => &[BUSYBOX],
            Self::Alpine => &[ALPINE, MUSL],
            Self::Debian => &[GNU, DEBIAN],
            Self::DebianWithProcps => &[GNU, DEBIAN, PROCPS],
            Self::Gnu => &[GNU],
            Self::Machine => &[GNU, DEBIAN, PROCPS, MACHINE],
        };
        let mut programs = Vec::new();
        for line in lists.iter().flat_map(|list| list.lines()).filter(|line| line.starts_with('/'))
        {
            let (folder, names) = line.split_once(' ').unwrap_or_default();
            programs.extend(names.split(' ').map(|name| (folder, name)));
        }
        programs
    }

    /// Whether the real system has a program of that name.
    #[must_use]
    pub fn has(self, name: &str) -> bool {
        self.folder_of(name).is_some()
    }

    pub(crate) fn folder_of(self, name: &str) -> Option<&'static str> {
        self.programs().into_iter().find(|(_, own)| *own == name).map(|(folder, _)| folder)
    }
}
