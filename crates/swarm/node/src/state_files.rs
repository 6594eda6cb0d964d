//! A node's state as files: `/var/lib/docker/swarm`, which people copy away and back.
//!
//! The files are ordinary ones of the machine's disk. A state is too big to stand in them, so the
//! node's key, its raft log and its list of tasks hold a number, and the world keeps the state of
//! each number that a file still names. The daemon writes the files when somebody reads the folder,
//! and again when it stops. When it starts, it becomes the node whose files it finds. Like dockerd,
//! it does not read them while it runs, and so does not notice that one was removed.
//! `swarm::damage` says what a start makes of that.
//!
//! **Left out:** changes to the text of a file, other than to those numbers.

use crate::state::SwarmNode;
use crate::{Node, NodeContext, address, host_of};
use api::Timestamp;
use os::{FileAnswer, FileAsk, FileTree};
use support::Rc;

const FOLDER: &str = "/var/lib/docker/swarm";
const NUMBER: &str = "raft-dek: ";

/// A file of the folder.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Part {
    Key,
    Certificate,
    RootCertificate,
    /// dockerd's own file, with the node's addresses.
    Settings,
    /// The managers that the node knows.
    Managers,
    Tasks,
    /// Only a manager has one.
    RaftLog,
}

/// The parts that hold the state's number. The first one that is there counts.
const NUMBERED: [Part; 3] = [Part::Key, Part::RaftLog, Part::Tasks];

impl Part {
    pub(crate) fn path(self) -> String {
        let name = match self {
            Self::Key => "certificates/swarm-node.key",
            Self::Certificate => "certificates/swarm-node.crt",
            Self::RootCertificate => "certificates/swarm-root-ca.crt",
            Self::Settings => "docker-state.json",
            Self::Managers => "state.json",
            Self::Tasks => "worker/tasks.db",
            Self::RaftLog => "raft/wal-v3-encrypted/0000000000000000-0000000000000000.wal",
        };
        format!("{FOLDER}/{name}")
    }
}

/// The number of the state that a file stands for.
pub(crate) fn number_in(files: &FileTree, path: &str) -> Option<u64> {
    let text = files.read(path).ok()?;
    let text = std::str::from_utf8(&text).ok()?;
    let line = text.lines().find_map(|line| line.strip_prefix(NUMBER))?;
    u64::from_str_radix(line, 16).ok()
}

/// Whether a request may touch the state's folder, or a folder that holds it.
fn concerns(ask: &FileAsk) -> bool {
    let named = |path: &str| {
        let is_inside = |path: &str, folder: &str| {
            path.strip_prefix(folder).is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
        };
        // A word may be a pattern, or have an option or `..` before the path.
        let path = path.split(['*', '?']).next().unwrap_or(path).trim_end_matches('/');
        let path = path.find("/var/").map_or(path, |at| &path[at..]);
        is_inside(path, FOLDER) || (path.len() > 1 && FOLDER.starts_with(path))
    };
    match ask {
        FileAsk::Read(path)
        | FileAsk::Entry(path)
        | FileAsk::Write { path, .. }
        | FileAsk::Replace { path, .. }
        | FileAsk::Unpack { path, .. }
        | FileAsk::Put { path, .. }
        | FileAsk::Stat(path) => named(path),
        FileAsk::Lend(_) | FileAsk::TakeBack(_) | FileAsk::Lock(_) => false,
        FileAsk::Glob { cwd, patterns: words } | FileAsk::Tool { argv: words, cwd, .. } => {
            named(cwd) || words.iter().any(|word| named(word))
        }
    }
}

impl Node {
    /// Answers a request for the machine's files, from somebody whose clock shows `now`.
    pub fn serve_files(
        &mut self,
        cx: &mut dyn NodeContext,
        ask: &FileAsk,
        user: &os::users::User,
        now: Timestamp,
    ) -> FileAnswer {
        if concerns(ask) {
            // The files are written late, so the first look at a stopped daemon may find none. If
            // they are missing at a later look, somebody has removed them.
            let is_unwritten = !self.engine.files().exists(FOLDER)
                && self.swarm_files.is_none()
                && (self.daemon_up() || !self.swarm_files_left);
            if is_unwritten {
                self.write_state_files(cx, &[]);
            } else if self.daemon_up() {
                self.keep_state_files(cx);
            }
            self.swarm_files_left = !self.daemon_up();
        }
        self.engine.serve_own_files(ask, user, now)
    }

    /// The numbers of all states that files of this machine name.
    pub fn named_states(&self) -> impl Iterator<Item = u64> {
        let files = self.engine.files();
        let names_one = |path: &str| [".key", ".wal", ".db"].iter().any(|end| path.ends_with(end));
        let paths = files.walk("/").into_iter().filter(move |(path, _)| names_one(path));
        paths.filter_map(|(path, _)| number_in(files, &path))
    }

    /// The number of the state that the folder stands for.
    fn found_number(&self) -> Option<u64> {
        NUMBERED.into_iter().find_map(|part| number_in(self.engine.files(), &part.path()))
    }

    /// Whether the folder has a raft log that was not written together with the rest.
    pub(crate) fn has_other_log(&self) -> bool {
        let (files, log) = (self.engine.files(), Part::RaftLog.path());
        self.swarm_files.is_some()
            && files.exists(&log)
            && number_in(files, &log) != self.swarm_files
    }

    /// The files that were written for the folder's state, and that are gone.
    pub(crate) fn missing_parts(&self, cx: &dyn NodeContext) -> Vec<Part> {
        let Some(number) = self.swarm_files else { return Vec::new() };
        let written = cx.state(number).map(|state| texts(&state, number)).unwrap_or_default();
        let parts = written.into_iter().map(|(part, _)| part);
        parts.filter(|part| !self.engine.files().exists(&part.path())).collect()
    }

    /// Brings the state files up to date, if they exist and are still this node's.
    pub(crate) fn keep_state_files(&mut self, cx: &mut dyn NodeContext) {
        let is_own = self.found_number() == self.swarm_files && !self.has_other_log();
        if is_own && self.engine.files().exists(FOLDER) {
            let missing = self.missing_parts(cx);
            self.write_state_files(cx, &missing);
        }
    }

    /// Makes the folder whole again, as a node does that could start from what it found.
    pub(crate) fn complete_state_files(&mut self, cx: &mut dyn NodeContext) {
        if self.has_other_log() || !self.missing_parts(cx).is_empty() {
            self.write_state_files(cx, &[]);
        }
    }

    /// Empties the folder of a daemon that has no node (moby `clearPersistentState`).
    pub(crate) fn clear_state_files(&mut self, cx: &mut dyn NodeContext) {
        self.swarm_files = None;
        if self.engine.files().exists(FOLDER) {
            self.write_state_files(cx, &[]);
        }
    }

    /// Makes the daemon forget its node, whose files stay for the next start.
    pub(crate) fn leave_state_on_disk(&mut self, cx: &mut dyn NodeContext) {
        let missing = self.missing_parts(cx);
        self.write_state_files(cx, &missing);
        self.swarm = None;
        self.swarm_files = None;
    }

    /// Whether the folder holds a state that needs an unlock key.
    pub(crate) fn finds_locked_state(&self, cx: &dyn NodeContext) -> bool {
        let state = self.found_number().and_then(|number| cx.state(number));
        state.is_some_and(|state| state.state == api::LocalNodeState::Locked)
    }

    /// Whether a daemon that starts now is a node of a swarm.
    pub(crate) fn finds_swarm(&self) -> bool {
        let found = self.found_number();
        if found == self.swarm_files { self.swarm.is_some() } else { found.is_some() }
    }

    /// Makes a starting daemon the node whose state files it finds.
    pub(crate) fn read_state_files(&mut self, cx: &dyn NodeContext) {
        self.swarm_files_left = false;
        let found = self.found_number();
        if found != self.swarm_files {
            self.swarm_files = found;
            let state = found.and_then(|number| cx.state(number));
            self.swarm = state.map(|state| SwarmNode::clone(&state));
            if let Some(swarm) = &mut self.swarm
                && !address::is_own(&self.config, host_of(&swarm.addr))
            {
                // The saved agent would describe the hardware of another machine.
                swarm.agent = None;
            }
        }
    }

    /// Writes the state's files again, except those in `missing`, which somebody has removed.
    fn write_state_files(&mut self, cx: &mut dyn NodeContext, missing: &[Part]) {
        let now = cx.now();
        let state = self.swarm.clone().and_then(SwarmNode::at_rest).map(Rc::new);
        self.swarm_files = state.as_ref().map(|state| cx.keep_state(Rc::clone(state)));
        let files = self.engine.files_mut();
        let _gone = files.remove_all(FOLDER, now);
        let _made = files.mkdir_all(FOLDER, now);
        let Some((number, state)) = self.swarm_files.zip(state) else { return };
        for (part, text) in texts(&state, number) {
            if !missing.contains(&part) {
                // The daemon's own files are written even when the disk is full.
                let file = os::files::Entry::file(text.into_bytes(), now);
                let _written = files.show(&part.path(), &file, now);
            }
        }
    }
}

/// The files of a node, with their contents.
fn texts(node: &SwarmNode, number: u64) -> Vec<(Part, String)> {
    let pem = |what: &str, body: String| {
        format!("-----BEGIN {what}-----\n{body}\n-----END {what}-----\n")
    };
    let managers = node.managers.iter();
    let managers: Vec<String> = managers
        .map(|(id, addr)| format!("{{\"node_id\":\"{id}\",\"addr\":\"{addr}\"}}"))
        .collect();
    let about = node.certificate.as_ref();
    let root =
        about.map(|certificate| certificate.tls.trust_root.digest.to_string()).unwrap_or_default();
    let id = about.map(|certificate| certificate.node.to_string()).unwrap_or_default();
    let is_locked = node.state == api::LocalNodeState::Locked;
    let label = if is_locked { "ENCRYPTED PRIVATE KEY" } else { "PRIVATE KEY" };
    let version = node.manager.as_ref().map_or(0, |manager| manager.key_version);
    let numbered = format!("{NUMBER}{number:016x}\n");
    let mut texts = vec![
        (Part::Key, pem(label, format!("kek-version: {version}\n{NUMBER}{number:016x}"))),
        (Part::Certificate, pem("CERTIFICATE", id)),
        (Part::RootCertificate, pem("CERTIFICATE", root)),
        (
            Part::Settings,
            format!(
                r#"{{"LocalAddr":"{}","ListenAddr":"{}:{}","AdvertiseAddr":"{}"}}"#,
                host_of(&node.addr),
                node.listen_host,
                node.listen_port,
                node.addr
            ),
        ),
        (Part::Managers, format!("[{}]", managers.join(","))),
        (Part::Tasks, numbered.clone()),
    ];
    if node.manager.is_some() {
        texts.push((Part::RaftLog, numbered));
    }
    texts
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_paths_in_or_above_the_state_folder_concern_it() {
        let reads = |path: &str| concerns(&FileAsk::Read(path.to_owned()));
        for path in ["/var/lib/docker/swarm/state.json", "/var/lib/docker/", "/var/lib/docker/s*"] {
            assert!(reads(path), "{path}");
        }
        for path in ["/root/docker-compose.yml", "/etc/docker/daemon.json", "/var/lib/docker/image"]
        {
            assert!(!reads(path), "{path}");
        }
    }
}
