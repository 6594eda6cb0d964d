//! What the drop-ins of systemd's unit `docker.service` change of the daemon's start.
//!
//! systemd reads them when the machine starts and on `systemctl daemon-reload`.
//!
//! **Left out:** all but `DOCKER_MIN_API_VERSION` and dockerd's flag `-H`. A note names the rest.

use crate::engine::Engine;
use os::FileTree;
use serde::{Deserialize, Serialize};

const FOLDER: &str = "/etc/systemd/system/docker.service.d";

/// The unit as systemd has loaded it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Unit {
    /// The value of `DOCKER_MIN_API_VERSION`.
    pub(super) least_api: String,
    /// The values of `-H` in each `ExecStart`. A sound unit has exactly one `ExecStart`.
    pub(super) starts: Vec<Vec<String>>,
    /// The settings, variables and flags that have no effect here.
    pub(super) ignored: Vec<String>,
}

impl Default for Unit {
    fn default() -> Self {
        Self { least_api: String::new(), starts: vec![vec!["fd://".into()]], ignored: Vec::new() }
    }
}

impl Engine {
    /// `systemctl daemon-reload`. A running daemon keeps what it was started with.
    pub fn load_unit(&mut self) {
        self.unit = Unit::read(&self.files);
    }

    /// Whether the drop-ins have changed since systemd read them.
    #[must_use]
    pub fn is_unit_stale(&self) -> bool {
        self.unit != Unit::read(&self.files)
    }
}

impl Unit {
    fn read(files: &FileTree) -> Self {
        let mut unit = Self::default();
        for name in files.list(FOLDER).unwrap_or_default().iter().filter(|it| it.ends_with(".conf"))
        {
            let bytes = files.read(&format!("{FOLDER}/{name}")).unwrap_or_default();
            let (text, mut section) = (String::from_utf8_lossy(&bytes).replace("\\\n", " "), "");
            for line in text.lines().map(str::trim).filter(|it| !it.starts_with(['#', ';'])) {
                match line.split_once('=') {
                    Some((key, value)) => unit.take(section, key.trim(), value),
                    None if line.starts_with('[') => section = line,
                    None => {}
                }
            }
        }
        unit
    }

    fn take(&mut self, section: &str, key: &str, value: &str) {
        let value = value.replace(['"', '\''], "");
        let mut words = value.split_whitespace();
        match (section, key) {
            ("[Service]", "Environment") if value.is_empty() => self.least_api.clear(),
            ("[Service]", "Environment") => {
                for (name, value) in words.filter_map(|word| word.split_once('=')) {
                    match name {
                        "DOCKER_MIN_API_VERSION" => self.least_api = value.to_owned(),
                        _ => self.ignored.push(name.to_owned()),
                    }
                }
            }
            ("[Service]", "ExecStart") if value.is_empty() => self.starts.clear(),
            ("[Service]", "ExecStart") => {
                let mut hosts = Vec::new();
                while let Some(word) = words.find(|word| word.starts_with('-')) {
                    match word.split_once('=').unwrap_or((word, "")) {
                        ("-H" | "--host", "") => hosts.extend(words.next().map(str::to_owned)),
                        ("-H" | "--host", host) => hosts.push(host.to_owned()),
                        ("--containerd", _) => {}
                        (flag, _) => self.ignored.push(flag.to_owned()),
                    }
                }
                let others = hosts.iter().filter(|host| *host != "fd://");
                self.ignored.extend(others.map(|host| format!("-H {host}")));
                self.starts.push(hosts);
            }
            _ => self.ignored.push(key.to_owned()),
        }
    }
}
