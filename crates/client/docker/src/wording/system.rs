//! What `docker version` and `docker info` tell of a release's programs.

use api::Release;

/// The newest version of the API that the client of 29 speaks; engine 28.5 speaks an older one.
pub(crate) const NEWEST_API: &str = "1.54";

/// The facts of a release that no machine changes.
pub(crate) struct Facts {
    pub(crate) commit: &'static str,
    pub(crate) go: &'static str,
    pub(crate) built: &'static str,
    /// The version of the API that the client would like to speak.
    pub(crate) api: &'static str,
    /// The client's plugins: name, description and version.
    pub(crate) plugins: &'static [(&'static str, &'static str, &'static str)],
    pub(crate) log_drivers: &'static str,
    pub(crate) runtimes: &'static str,
    pub(crate) containerd: &'static str,
    pub(crate) seccomp: &'static str,
}

const OF_29: Facts = Facts {
    commit: "79eb04c",
    go: "go1.26.3",
    built: "Wed May 20 14:33:30 2026",
    api: NEWEST_API,
    plugins: &[("buildx", "Docker Buildx", "v0.34.1"), ("compose", "Docker Compose", "v5.5.1")],
    log_drivers: "awslogs fluentd gelf journald json-file local splunk syslog",
    runtimes: "io.containerd.runc.v2 runc",
    containerd: "",
    seccomp: "builtin",
};

/// A release's facts.
pub(crate) const fn facts(release: Release) -> &'static Facts {
    match release {
        Release::V20_10 => &Facts {
            commit: "297e128",
            go: "go1.19.8",
            built: "Thu May  7 21:09:36 2026",
            api: "1.41",
            plugins: &[],
            log_drivers: "awslogs fluentd gcplogs gelf journald json-file local logentries splunk \
                          syslog",
            runtimes: "io.containerd.runc.v2 io.containerd.runtime.v1.linux runc",
            containerd: "1.6.20~ds1-1+deb12u3",
            seccomp: "default",
        },
        Release::V29 => &OF_29,
        Release::V29_7 => &Facts {
            log_drivers: "awslogs fluentd gcplogs gelf journald json-file local splunk syslog",
            ..OF_29
        },
    }
}

/// An error of a template over the version or the information, with the release's names of Go's
/// types.
pub(crate) fn with_types(release: Release, why: String) -> String {
    let newer = why
        .replace("type system.info", "type system.dockerInfo")
        .replace("type *types.Version", "type *system.serverVersion");
    release.pick(why, newer)
}
