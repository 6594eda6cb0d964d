//! A node's state as files: `/var/lib/docker/swarm`, which people copy away and back.
//!
//! The files are ordinary ones of the machine's disk. A state is too big to stand in them, so the
//! node's key file holds a number, and the world keeps the state of each number that a file still
//! names. The daemon writes the files when somebody reads the folder, and again when it stops. When
//! it starts, it becomes the node whose files it finds. Like dockerd, it does not read them while
//! it runs.
//!
//! **Left out:** damage to the folder. Only the key file is read, so missing other files go
//! unnoticed.

use crate::state::SwarmNode;
use crate::{Node, World, address, host_of};
use api::Timestamp;
use os::{FileAnswer, FileAsk, FileTree};
use share::Rc;

const FOLDER: &str = "/var/lib/docker/swarm";
const KEY: &str = "certificates/swarm-node.key";
const NUMBER: &str = "raft-dek: ";

/// The number of the state that a folder stands for.
fn number_in(files: &FileTree, key: &str) -> Option<u64> {
    let text = files.read(key).ok()?;
    let text = std::str::from_utf8(&text).ok()?;
    let line = text.lines().find_map(|line| line.strip_prefix(NUMBER))?;
    u64::from_str_radix(line, 16).ok()
}

fn number(files: &FileTree) -> Option<u64> {
    number_in(files, &format!("{FOLDER}/{KEY}"))
}

/// Whether a request may touch the state's folder, or a folder that holds it.
fn concerns(ask: &FileAsk) -> bool {
    let named = |path: &str| {
        let path = path.trim_end_matches('/');
        path.contains("/docker") || (path.len() > 1 && FOLDER.starts_with(path))
    };
    match ask {
        FileAsk::Read(path)
        | FileAsk::Entry(path)
        | FileAsk::Write { path, .. }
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
    pub fn serve_files(&mut self, cx: &mut dyn World, ask: &FileAsk, now: Timestamp) -> FileAnswer {
        if concerns(ask) {
            let files = self.engine.files();
            let current = self.daemon_up() && number(files) == self.swarm_files;
            // The files are written late, so the first look at a stopped daemon may find none. If
            // they are missing at a later look, somebody has removed them.
            if current || !(files.exists(FOLDER) || self.swarm_files_left) {
                self.write_state_files(cx);
            }
            self.swarm_files_left = !self.daemon_up();
        }
        self.engine.serve_own_files(ask, now)
    }

    /// The numbers of all states that files of this machine name.
    pub fn named_states(&self) -> impl Iterator<Item = u64> {
        let files = self.engine.files();
        let keys = files.walk("/").into_iter().filter(|(path, _)| path.ends_with(".key"));
        keys.filter_map(|(path, _)| number_in(files, &path))
    }

    /// Rewrites the state files at shutdown, if they exist and are still this node's.
    pub(crate) fn keep_state_files(&mut self, cx: &mut dyn World) {
        let files = self.engine.files();
        if files.exists(FOLDER) && number(files) == self.swarm_files {
            self.write_state_files(cx);
        }
    }

    /// Empties the folder of a daemon that has no node (moby `clearPersistentState`).
    pub(crate) fn clear_state_files(&mut self, cx: &mut dyn World) {
        self.swarm_files = None;
        if self.engine.files().exists(FOLDER) {
            self.write_state_files(cx);
        }
    }

    /// Makes the daemon forget its node, whose files stay for the next start.
    pub(crate) fn leave_state_on_disk(&mut self, cx: &mut dyn World) {
        self.write_state_files(cx);
        self.swarm = None;
        self.swarm_files = None;
    }

    /// Whether the folder holds a state that needs an unlock key.
    pub(crate) fn finds_locked_state(&self, cx: &dyn World) -> bool {
        let state = number(self.engine.files()).and_then(|number| cx.state(number));
        state.is_some_and(|state| state.state == api::LocalNodeState::Locked)
    }

    /// Whether a daemon that starts now is a node of a swarm.
    pub(crate) fn finds_swarm(&self) -> bool {
        let found = number(self.engine.files());
        if found == self.swarm_files { self.swarm.is_some() } else { found.is_some() }
    }

    /// Makes a starting daemon the node whose state files it finds.
    pub(crate) fn read_state_files(&mut self, cx: &dyn World) {
        self.swarm_files_left = false;
        let found = number(self.engine.files());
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

    fn write_state_files(&mut self, cx: &mut dyn World) {
        let now = cx.now();
        let state = self.swarm.clone().and_then(SwarmNode::at_rest).map(Rc::new);
        self.swarm_files = state.as_ref().map(|state| cx.keep_state(Rc::clone(state)));
        let files = self.engine.files_mut();
        let _gone = files.remove_all(FOLDER, now);
        let _made = files.mkdir_all(FOLDER, now);
        let Some((number, state)) = self.swarm_files.zip(state) else { return };
        for (name, text) in texts(&state, number) {
            // The daemon's own files are written even when the disk is full.
            let file = os::files::Entry::file(text.into_bytes(), now);
            let _written = files.show(&format!("{FOLDER}/{name}"), &file, now);
        }
    }
}

/// Names and contents of the files.
fn texts(node: &SwarmNode, number: u64) -> Vec<(&'static str, String)> {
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
    let mut texts = vec![
        (KEY, pem(label, format!("kek-version: {version}\n{NUMBER}{number:016x}"))),
        ("certificates/swarm-node.crt", pem("CERTIFICATE", id)),
        ("certificates/swarm-root-ca.crt", pem("CERTIFICATE", root)),
        (
            "docker-state.json",
            format!(
                r#"{{"LocalAddr":"{}","ListenAddr":"{}:{}","AdvertiseAddr":"{}"}}"#,
                host_of(&node.addr),
                node.listen_host,
                node.listen_port,
                node.addr
            ),
        ),
        ("state.json", format!("[{}]", managers.join(","))),
        ("worker/tasks.db", String::new()),
    ];
    if node.manager.is_some() {
        texts.push(("raft/wal-v3-encrypted/0000000000000000-0000000000000000.wal", String::new()));
    }
    texts
}
