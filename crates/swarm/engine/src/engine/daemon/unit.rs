//! What systemd's unit `docker.service` and its drop-ins say about the daemon's start.
//!
//! systemd reads them when the machine starts and on `systemctl daemon-reload`.
//!
//! **Left out:** all but `DOCKER_MIN_API_VERSION` and dockerd's flags `-H`, `--tls` and
//! `--tlsverify`. A note names the rest.

use crate::engine::Engine;
use os::FileTree;

const FOLDER: &str = "/etc/systemd/system/docker.service.d";
/// A copy of the unit here replaces the package's.
const OWN_UNIT: &str = "/etc/systemd/system/docker.service";
/// A machine has no links, so the package's unit stands under both names of its folder.
pub(super) const PACKAGED_UNITS: [&str; 2] =
    ["/lib/systemd/system/docker.service", "/usr/lib/systemd/system/docker.service"];
/// The main lines of the package's unit.
pub(super) const PACKAGED_TEXT: &str = "[Unit]\nDescription=Docker Application Container Engine\n\
    Requires=docker.socket\n\n[Service]\nType=notify\n\
    ExecStart=/usr/bin/dockerd -H fd:// --containerd=/run/containerd/containerd.sock\n\
    ExecReload=/bin/kill -s HUP $MAINPID\nRestart=always\n\n\
    [Install]\nWantedBy=multi-user.target\n";

/// The unit as systemd has loaded it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Unit {
    /// The value of `DOCKER_MIN_API_VERSION`.
    pub(super) least_api: String,
    /// The values of `-H` in each `ExecStart`. A sound unit has exactly one `ExecStart`.
    pub(super) starts: Vec<Vec<String>>,
    /// The last `ExecStart` has `--tls` or `--tlsverify`.
    pub(super) has_tls: bool,
    /// The settings, variables and flags that have no effect here.
    pub(super) ignored: Vec<String>,
}

impl Default for Unit {
    fn default() -> Self {
        let starts = vec![vec!["fd://".into()]];
        Self { least_api: String::new(), starts, has_tls: false, ignored: Vec::new() }
    }
}

impl Engine {
    /// `systemctl daemon-reload`. A running daemon keeps what it was started with.
    pub fn load_unit(&mut self) {
        self.unit = Unit::read(&self.files);
    }

    /// Whether the files have changed since systemd read them.
    #[must_use]
    pub fn is_unit_stale(&self) -> bool {
        self.unit != Unit::read(&self.files)
    }
}

impl Unit {
    fn read(files: &FileTree) -> Self {
        let text_of = |path: &str| Some(String::from_utf8_lossy(&files.read(path).ok()?).into());
        let mut units = [OWN_UNIT].into_iter().chain(PACKAGED_UNITS).filter_map(text_of);
        let mut unit = Self::default();
        if let Some(edited) = units.find(|text: &String| text != PACKAGED_TEXT) {
            unit.starts.clear();
            unit.take_file(&edited);
        }
        for name in files.list(FOLDER).unwrap_or_default().iter().filter(|it| it.ends_with(".conf"))
        {
            unit.take_file(&text_of(&format!("{FOLDER}/{name}")).unwrap_or_default());
        }
        unit
    }

    fn take_file(&mut self, text: &str) {
        let (text, mut section) = (text.replace("\\\n", " "), "");
        for line in text.lines().map(str::trim).filter(|it| !it.starts_with(['#', ';'])) {
            match line.split_once('=') {
                Some((key, _)) if key != "ExecStart" && PACKAGED_TEXT.contains(line) => {}
                Some((key, value)) => self.take(section, key.trim(), value),
                None if line.starts_with('[') => section = line,
                None => {}
            }
        }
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
                self.has_tls = false;
                while let Some(word) = words.find(|word| word.starts_with('-')) {
                    match word.split_once('=').unwrap_or((word, "")) {
                        ("-H" | "--host", "") => hosts.extend(words.next().map(str::to_owned)),
                        ("-H" | "--host", host) => hosts.push(host.to_owned()),
                        ("--tls" | "--tlsverify", on) => self.has_tls |= on != "false",
                        ("--containerd", _) => {}
                        (flag, _) => self.ignored.push(flag.to_owned()),
                    }
                }
                self.starts.push(hosts);
            }
            _ => self.ignored.push(key.to_owned()),
        }
    }
}
