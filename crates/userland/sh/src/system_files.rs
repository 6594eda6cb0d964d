//! The notes about files that the kernel and the daemons of a real machine keep, and the lab lacks.

use api::Note;
use os::files::{FileAsk, FileTree, is_within};

/// The lab has few files of these folders, or none.
const FOLDERS: [&str; 5] =
    ["/proc", "/sys", "/run/docker", "/var/run/docker", "/var/lib/docker/containers"];

/// What each container has in `/dev`, beside `fd` and `shm`. The tools read and write most of
/// these, but no tree holds them.
#[rustfmt::skip]
const DEVICES: [&str; 12] = [
    "full", "mqueue", "null", "ptmx", "pts", "random", "stderr", "stdin", "stdout", "tty",
    "urandom", "zero",
];

fn is_device(path: &str) -> bool {
    let Some(name) = path.strip_prefix("/dev/") else { return false };
    DEVICES.iter().any(|device| is_within(name, device))
}

pub(crate) fn note_about(path: &str) -> Option<Note> {
    let folder = match path == "/dev" || is_device(path) {
        true => "/dev",
        false => FOLDERS.into_iter().find(|folder| is_within(path, folder))?,
    };
    Some(api::not_modelled_but(path, api::note!("note.sh.system-files", folder)))
}

/// The note that is due if the one file of a question turns out to be missing.
pub(crate) fn note_if_missing(ask: &FileAsk) -> Option<Note> {
    let (FileAsk::Read(path) | FileAsk::Stat(path) | FileAsk::Write { path, .. }) = ask else {
        return None;
    };
    note_about(path)
}

/// The note about the first such file that a tool has missed, or folder that it has listed.
pub(crate) fn note_of_tool(tree: &FileTree, ask: &FileAsk) -> Option<Note> {
    let FileAsk::Tool { argv, .. } = ask else { return None };
    let name = ask.tool()?;
    let is_test = matches!(name, "test" | "[" | "[[");
    if is_test && !argv.iter().any(|word| tests_a_file(word)) {
        return None;
    }
    let lists = matches!(name, "ls" | "ll" | "find" | "tree");
    let opens_devices = !is_test && !lists && name != "stat";
    for path in ask.paths() {
        let is_missed = !(tree.exists(&path) || opens_devices && is_device(&path));
        if (is_missed || lists && tree.is_dir(&path))
            && let Some(note) = note_about(&path)
        {
            return Some(note);
        }
    }
    None
}

fn tests_a_file(operator: &str) -> bool {
    matches!(operator, "-e" | "-f" | "-d" | "-c" | "-r" | "-w" | "-x" | "-s" | "-L")
}
