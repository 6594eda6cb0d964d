//! The hashes behind BuildKit's cache keys and image IDs.
//!
//! Students type these IDs, and saved work replays them. `sim::digest` hashes the names that serde
//! reports, so the types here spell each name out, and no other type with names is hashed.

use crate::dockerfile::{Mount, MountKind};
use crate::registry::{ImageConfig, made_up};
use api::{Digest, HealthConfig, Labels, Protocol, Timestamp};
use serde::Serialize;

/// The layers below an operation, and its working directory.
pub(super) type Base<'a> = (Option<Digest>, &'a str);

/// What a `RUN` or a `WORKDIR` follows from.
pub(super) struct Run<'a> {
    pub(super) user: &'a str,
    pub(super) command: Option<Vec<String>>,
    pub(super) env: &'a [String],
    /// Each mount, with the checksum of the files that it binds.
    pub(super) mounts: Vec<(&'a Mount, String)>,
    pub(super) network: &'a str,
}

fn hash(value: &impl Serialize) -> Digest {
    made_up(&sim::digest(value).to_string())
}

pub(super) fn image(top_layer: Option<Digest>, config: &ImageConfig, history: &[&str]) -> Digest {
    hash(&(top_layer, HashedConfig::of(config), history))
}

pub(super) fn attestation(manifest: Digest, hostname: &str, Timestamp(now): Timestamp) -> Digest {
    hash(&(manifest, hostname, now))
}

pub(super) fn index(attestation: Digest) -> Digest {
    hash(&attestation)
}

pub(super) fn local_source(hostname: &str, name: &str, path: &str) -> Digest {
    hash(&(hostname, name, path))
}

pub(super) fn cache_mount(mount: &Mount) -> Digest {
    hash(&("mount", &mount.id))
}

pub(super) fn copy(place: Base<'_>, args: &[String], sources: &str, flags: [&str; 2]) -> Digest {
    hash(&(place, args, sources, flags))
}

pub(super) fn run(place: Base<'_>, run: &Run<'_>) -> Digest {
    let mounts = run.mounts.iter().map(|(mount, bound)| (HashedMount::of(mount), bound));
    hash(&(place, run.user, &run.command, run.env, Vec::from_iter(mounts), run.network))
}

#[derive(Serialize)]
#[serde(rename = "ImageConfig")]
struct HashedConfig<'a> {
    #[serde(rename = "env")]
    env: &'a [String],
    #[serde(rename = "cmd")]
    cmd: &'a [String],
    #[serde(rename = "entrypoint")]
    entrypoint: &'a [String],
    #[serde(rename = "ports")]
    ports: Vec<(u16, HashedProtocol)>,
    #[serde(rename = "labels")]
    labels: &'a Labels,
    #[serde(rename = "working_dir")]
    working_dir: &'a str,
    #[serde(rename = "user")]
    user: &'a str,
    #[serde(rename = "stop_signal")]
    stop_signal: &'a str,
    #[serde(rename = "volumes")]
    volumes: &'a [String],
    #[serde(rename = "healthcheck")]
    healthcheck: Option<HashedHealth<'a>>,
    #[serde(rename = "shell")]
    shell: &'a [String],
    #[serde(rename = "on_build")]
    on_build: &'a [String],
}

impl<'a> HashedConfig<'a> {
    fn of(config: &'a ImageConfig) -> Self {
        let port = |(number, protocol): &(u16, Protocol)| (*number, HashedProtocol::of(*protocol));
        Self {
            env: &config.env,
            cmd: &config.cmd,
            entrypoint: &config.entrypoint,
            ports: config.ports.iter().map(port).collect(),
            labels: &config.labels,
            working_dir: &config.working_dir,
            user: &config.user,
            stop_signal: &config.stop_signal,
            volumes: &config.volumes,
            healthcheck: config.healthcheck.as_ref().map(HashedHealth::of),
            shell: &config.shell,
            on_build: &config.on_build,
        }
    }
}

#[derive(Serialize)]
enum HashedProtocol {
    #[serde(rename = "Tcp")]
    Tcp,
    #[serde(rename = "Udp")]
    Udp,
    #[serde(rename = "Sctp")]
    Sctp,
}

impl HashedProtocol {
    const fn of(protocol: Protocol) -> Self {
        match protocol {
            Protocol::Tcp => Self::Tcp,
            Protocol::Udp => Self::Udp,
            Protocol::Sctp => Self::Sctp,
        }
    }
}

#[derive(Serialize)]
#[serde(rename = "HealthConfig")]
struct HashedHealth<'a> {
    #[serde(rename = "test")]
    test: &'a [String],
    #[serde(rename = "interval_ns")]
    interval_ns: i64,
    #[serde(rename = "timeout_ns")]
    timeout_ns: i64,
    #[serde(rename = "start_period_ns")]
    start_period_ns: i64,
    #[serde(rename = "start_interval_ns")]
    start_interval_ns: i64,
    #[serde(rename = "retries")]
    retries: i64,
}

impl<'a> HashedHealth<'a> {
    fn of(health: &'a HealthConfig) -> Self {
        Self {
            test: &health.test,
            interval_ns: health.interval_ns,
            timeout_ns: health.timeout_ns,
            start_period_ns: health.start_period_ns,
            start_interval_ns: health.start_interval_ns,
            retries: health.retries,
        }
    }
}

#[derive(Serialize)]
#[serde(rename = "Mount")]
struct HashedMount<'a> {
    #[serde(rename = "kind")]
    kind: HashedMountKind,
    #[serde(rename = "from")]
    from: &'a str,
    #[serde(rename = "source")]
    source: &'a str,
    #[serde(rename = "target")]
    target: &'a str,
    #[serde(rename = "id")]
    id: &'a str,
    #[serde(rename = "env")]
    env: &'a str,
    #[serde(rename = "writable")]
    writable: bool,
    #[serde(rename = "required")]
    required: bool,
    #[serde(rename = "mode")]
    mode: Option<u32>,
    #[serde(rename = "owner")]
    owner: (u32, u32),
}

impl<'a> HashedMount<'a> {
    fn of(mount: &'a Mount) -> Self {
        Self {
            kind: HashedMountKind::of(mount.kind),
            from: &mount.from,
            source: &mount.source,
            target: &mount.target,
            id: &mount.id,
            env: &mount.env,
            writable: mount.writable,
            required: mount.required,
            mode: mount.mode,
            owner: mount.owner,
        }
    }
}

#[derive(Serialize)]
enum HashedMountKind {
    #[serde(rename = "Bind")]
    Bind,
    #[serde(rename = "Cache")]
    Cache,
    #[serde(rename = "Tmpfs")]
    Tmpfs,
    #[serde(rename = "Secret")]
    Secret,
    #[serde(rename = "Script")]
    Script,
}

impl HashedMountKind {
    const fn of(kind: MountKind) -> Self {
        match kind {
            MountKind::Bind => Self::Bind,
            MountKind::Cache => Self::Cache,
            MountKind::Tmpfs => Self::Tmpfs,
            MountKind::Secret => Self::Secret,
            MountKind::Script => Self::Script,
        }
    }
}
