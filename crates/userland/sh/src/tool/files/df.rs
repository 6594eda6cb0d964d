//! `df`, in the layout of coreutils or, on Alpine, in that of busybox.
//!
//! **Left out:** the rows of `/dev`, `/proc`, `/sys` and of the engine's files in `/etc`; inodes;
//! the room of logs, of the build cache, and of volumes and containers that the tree does not hold.

use super::Job;
use super::ls::human;
use crate::Disk;
use api::Complaint;
use os::getopt::Args;
use os::options;
use os::{Medium, Mount};

const DISK_BYTES: u64 = 10 << 30;
/// The part of the disk that holds what no tree of the lab has.
const SYSTEM_BYTES: u64 = 2 << 30;
/// Images never fill the lab's disk, so a disk that takes writes shows 99 % at most.
const MAX_BYTES: u64 = DISK_BYTES / 100 * 99;

/// One file system.
struct Row<'a> {
    device: &'a str,
    kind: &'a str,
    /// Never zero.
    size: u64,
    used: u64,
    place: &'a str,
}

/// `256.0M`: busybox always writes one decimal, and rounds to the nearest.
fn busybox_human(bytes: u64) -> String {
    let units = [("T", 40), ("G", 30), ("M", 20), ("K", 10)];
    let Some((letter, shift)) = units.into_iter().find(|(_, shift)| bytes >> shift > 0) else {
        return bytes.to_string();
    };
    let tenths = (bytes.saturating_mul(20) >> shift).div_ceil(2);
    format!("{}.{}{letter}", tenths / 10, tenths % 10)
}

/// The names of the columns for `--output`, in the order of a line's cells.
const FIELDS: [&str; 7] = ["source", "fstype", "size", "used", "avail", "pcent", "target"];
const LEAST_WIDTHS: [usize; 7] = [14, 4, 5, 5, 5, 4, 0];
const OTHER_FIELDS: [&str; 5] = ["itotal", "iused", "iavail", "ipcent", "file"];

/// The columns that coreutils shows, as places in [`FIELDS`].
fn chosen_columns(args: &Args) -> Result<Vec<usize>, Complaint> {
    if !args.has("--output") {
        let is_shown = |column: &usize| FIELDS[*column] != "fstype" || args.has("-T");
        return Ok((0..FIELDS.len()).filter(is_shown).collect());
    }
    let refusal = |why: String| Err(format!("{why}\nTry 'df --help' for more information.").into());
    if let Some(other) = ["-T", "-P"].into_iter().find(|option| args.has(option)) {
        return refusal(format!("options {other} and --output are mutually exclusive"));
    }
    let lists = args.given.iter().filter(|option| option.is("--output"));
    let mut columns = Vec::new();
    for name in lists.flat_map(|option| option.text().split(',')) {
        match FIELDS.iter().position(|field| *field == name) {
            Some(column) if !columns.contains(&column) => columns.push(column),
            Some(_) => {
                return refusal(format!("option --output: field ‘{name}’ used more than once"));
            }
            None if name.is_empty() || OTHER_FIELDS.contains(&name) => {
                let instead = api::note!("note.available", names = FIELDS.join(","));
                return Err(api::not_modelled_but(format!("--output={name}"), instead).into());
            }
            None => return refusal(format!("option --output: field ‘{name}’ unknown")),
        }
    }
    Ok(columns)
}

/// Each column is as wide as its widest cell, and at least as wide as coreutils wants it.
fn coreutils_table(lines: &[[String; 7]], columns: &[usize]) -> String {
    let mut widths = LEAST_WIDTHS;
    for line in lines {
        for (width, cell) in widths.iter_mut().zip(line) {
            *width = cell.len().max(*width);
        }
    }
    let mut table = String::new();
    for line in lines {
        let mut text = String::new();
        for &column in columns {
            let (cell, width) = (&line[column], widths[column]);
            text += &match FIELDS[column] {
                "source" | "fstype" | "target" => format!("{cell:<width$} "),
                _ => format!("{cell:>width$} "),
            };
        }
        table.extend([text.trim_end(), "\n"]);
    }
    table
}

fn busybox_table(lines: &[[String; 7]], typed: bool) -> String {
    let line = |[device, kind, size, used, free, percent, place]: &[String; 7]| {
        let kind = if typed { format!("{kind:<10} ") } else { String::new() };
        format!("{device:<20} {kind}{size:>9} {used:>9} {free:>9} {percent:>4} {place}\n")
    };
    lines.iter().map(line).collect()
}

impl Job<'_> {
    pub(super) fn df(&mut self, words: &[String], disk: Disk) {
        let options = options! {
            "-a" "--all", "-h" "--human-readable", "-l" "--local", "-P" "--portability",
            "-T" "--print-type", "-k", "-m", "--output": Attached,
        };
        let args = Args::new(words, options);
        if let Some(option) = args.unknown() {
            return self.error(api::not_modelled(&option.word));
        }
        let busybox = self.tree.exists("/etc/alpine-release");
        if busybox && args.has("--output") {
            return self.error("unrecognized option: output");
        }
        let columns = match chosen_columns(&args) {
            Ok(columns) => columns,
            Err(why) => return self.error(why),
        };
        let mut mounts: Vec<Option<Mount>> = Vec::new();
        for path in &args.rest {
            match self.tree.stat(&self.path(path)) {
                Ok(_) => mounts.push(self.tree.mount_of(&self.path(path)).cloned()),
                Err(_) if busybox => self.error(format!("{path}: can't find mount point")),
                Err(why) => self.error(format!("{path}: {why}")),
            }
        }
        if args.rest.is_empty() {
            mounts.push(None);
            mounts.extend(self.tree.mounts.iter().cloned().map(Some));
        } else if mounts.is_empty() && !busybox {
            return;
        }
        let short = args.has("-h");
        let (unit, blocks) =
            if args.has("-m") { (1 << 20, "1M-blocks") } else { (1 << 10, "1K-blocks") };
        let amount = |bytes: u64| match (short, busybox) {
            (true, true) => busybox_human(bytes),
            (true, false) => human(bytes),
            (false, true) => (bytes.saturating_add(unit / 2) / unit).to_string(),
            (false, false) => bytes.div_ceil(unit).to_string(),
        };
        let (size, free) = match short {
            true => ("Size", if busybox { "Available" } else { "Avail" }),
            false => (blocks, if args.has("--output") { "Avail" } else { "Available" }),
        };
        let header = ["Filesystem", "Type", size, "Used", free, "Use%", "Mounted on"];
        let mut lines = vec![header.map(str::to_owned)];
        for Row { device, kind, size, used, place } in self.file_systems(&mounts, disk) {
            let [all, taken, free] = [size, used, size.saturating_sub(used)].map(amount);
            // busybox rounds to the nearest, and coreutils upwards.
            let rounding = if busybox { size / 2 } else { size - 1 };
            let percent = format!("{}%", (used * 100).saturating_add(rounding) / size);
            lines.push([device.into(), kind.into(), all, taken, free, percent, place.into()]);
        }
        self.out += &match busybox {
            true => busybox_table(&lines, args.has("-T")),
            false => coreutils_table(&lines, &columns),
        };
    }

    /// The file systems of these mounts; `None` is the root.
    fn file_systems<'m>(&self, mounts: &'m [Option<Mount>], disk: Disk) -> Vec<Row<'m>> {
        let on_disk =
            |path: &str| self.tree.mount_of(path).is_none_or(|it| it.medium == Medium::Disk);
        let files = self.tree.walk("").into_iter().filter(|(path, _)| on_disk(path));
        let file_bytes: u64 = files.map(|(_, it)| it.size.next_multiple_of(4096)).sum();
        let counted = (SYSTEM_BYTES + file_bytes).saturating_add(disk.image_bytes);
        let used = if disk.full { DISK_BYTES } else { counted.min(MAX_BYTES) };
        let disk = |device, kind, place| Row { device, kind, size: DISK_BYTES, used, place };
        let row = |mount: &'m Option<Mount>| {
            let Some(mount) = mount else { return disk("overlay", "overlay", "/") };
            let (device, size) = match mount.medium {
                Medium::Disk if let Some(share) = &mount.share => {
                    return disk(share, "nfs4", &mount.place);
                }
                Medium::Disk => return disk("/dev/sda1", "ext4", &mount.place),
                Medium::Tmpfs(size) => ("tmpfs", size),
                Medium::Shm(size) => ("shm", size),
            };
            Row { device, kind: "tmpfs", size, used: mount.used(self.tree), place: &mount.place }
        };
        mounts.iter().map(row).collect()
    }
}
