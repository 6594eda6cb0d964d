//! `docker image build`, `docker build`: build an image from a Dockerfile.
//!
//! Docker: `cli/command/image/build.go`.

mod context;
mod ignore;

use crate::container::config;
use crate::flags::hidden;
use crate::prelude::*;
use crate::pull::Pull;
use crate::sub::Sub;
use crate::values;
use api::{BuildOptions, HostConfig, ImageWork};

static FLAGS: &[Flag] = &[
    flag("add-host", Kind::Host, "Add a custom host-to-IP mapping (host:ip)"),
    flag("build-arg", Kind::Env, "Set build-time variables"),
    flag("cache-from", Kind::Strings, "Images to consider as cache sources").noted(effect::ANY),
    flag("cgroup-parent", Kind::Str, "Optional parent cgroup for the container").noted(effect::ANY),
    flag("compress", Kind::Bool, "Compress the build context using gzip"),
    flag("cpu-period", Kind::Int, "Limit the CPU CFS (Completely Fair Scheduler) period")
        .noted(effect::LIMIT),
    flag("cpu-quota", Kind::Int, "Limit the CPU CFS (Completely Fair Scheduler) quota")
        .noted(effect::LIMIT),
    short('c', "cpu-shares", Kind::Int, "CPU shares (relative weight)").noted(effect::LIMIT),
    flag("cpuset-cpus", Kind::Str, "CPUs in which to allow execution (0-3, 0,1)")
        .noted(effect::ANY),
    flag("cpuset-mems", Kind::Str, "MEMs in which to allow execution (0-3, 0,1)")
        .noted(effect::ANY),
    flag("disable-content-trust", Kind::Bool, "Skip image verification (default true)")
        .noted(effect::TRUST),
    short('f', "file", Kind::Str, "Name of the Dockerfile (Default is 'PATH/Dockerfile')"),
    flag("force-rm", Kind::Bool, "Always remove intermediate containers"),
    flag("iidfile", Kind::Str, "Write the image ID to the file"),
    flag("isolation", Kind::Str, "Container isolation technology").noted(effect::NOT_DEFAULT),
    flag("label", Kind::Label, "Set metadata for an image"),
    short('m', "memory", Kind::Bytes, "Memory limit").noted(effect::MEMORY),
    flag(
        "memory-swap",
        Kind::Swap,
        "Swap limit equal to memory plus swap: '-1' to enable unlimited swap",
    )
    .noted(effect::MEMORY),
    flag(
        "network",
        Kind::Str,
        "Set the networking mode for the RUN instructions during build (default \"default\")",
    ),
    flag("no-cache", Kind::Bool, "Do not use cache when building the image"),
    hidden("platform", Kind::Str, "Set platform if server is multi-platform capable"),
    hidden("progress", Kind::Str, "Set type of progress output").unseen(),
    flag("pull", Kind::Bool, "Always attempt to pull a newer version of the image"),
    short('q', "quiet", Kind::Bool, "Suppress the build output and print image ID on success"),
    flag(
        "rm",
        Kind::Bool,
        "Remove intermediate containers after a successful build (default true)",
    ),
    hidden("secret", Kind::List, "Secret file to expose to the build").unseen(),
    flag("security-opt", Kind::Strings, "Security options").noted(effect::ANY),
    flag("shm-size", Kind::Bytes, "Size of /dev/shm").noted(effect::LIMIT),
    hidden("squash", Kind::Bool, "Squash newly built layers into a single new layer"),
    hidden("ssh", Kind::List, "SSH agent socket or keys to expose to the build").unseen(),
    short('t', "tag", Kind::Tag, "Name and optionally a tag in the 'name:tag' format"),
    flag("target", Kind::Str, "Set the target build stage to build."),
    flag("ulimit", Kind::Ulimit, "Ulimit options (default [])").noted(effect::ANY),
];
pub(crate) const COMMAND: Command = Command {
    path: "image build",
    usage: "[OPTIONS] PATH | URL | -",
    short: "Build an image from a Dockerfile",
    args: Args::Exactly(1),
    flags: FLAGS,
    start,
    ..COMMAND_DEFAULTS
};
pub(crate) const LEGACY: Command = Command { path: "build", aliases: &[], ..COMMAND };

pub(crate) const OF_BUILDER: Command = Command { path: "builder build", ..COMMAND };

/// What the containers of the steps get.
fn host(parsed: &Parsed) -> HostConfig {
    HostConfig {
        network_mode: parsed.str("network").to_owned(),
        extra_hosts: parsed.list("add-host"),
        log_driver: "none".to_owned(),
        ..config::limits(parsed)
    }
}

fn start(cx: &mut Cx<'_>, parsed: &Parsed) -> Flow {
    if parsed.bool("squash") {
        return fail(
            "\"--squash\" is only supported on a Docker daemon with experimental features enabled",
        );
    }
    if cx.env.vars.get("DOCKER_BUILDKIT").is_some_and(|on| values::parse_bool(on) == Ok(true)) {
        cx.err_line(api::not_modelled_but("BuildKit", "o construtor clássico constrói a imagem"));
    }
    let mut options = context::prepare(cx, parsed.arg(0), parsed.str("file"))?;
    if parsed.bool("compress") && !os::gzip::is_gzip(&options.context) {
        options.context = os::gzip::compress(&options.context);
    }
    let (quiet, size) = (parsed.bool("quiet"), units::human_size_4(options.context.len() as u64));
    let sending = format!("Sending build context to Docker daemon {size:>8}");
    if !quiet {
        cx.line(&sending);
    }
    // a name alone takes its value from the environment
    let argument = |word: String| match cx.env.vars.get(&word) {
        Some(value) => format!("{word}={value}"),
        None => word,
    };
    let options = BuildOptions {
        tags: parsed.list("tag"),
        arguments: parsed.list("build-arg").into_iter().map(argument).collect(),
        labels: objects::labels_from(&parsed.list("label")),
        target: parsed.str("target").to_owned(),
        platform: parsed.str("platform").to_owned(),
        quiet,
        no_cache: parsed.bool("no-cache"),
        pull: parsed.bool("pull"),
        remove: !parsed.changed("rm") || parsed.bool("rm"),
        force_remove: parsed.bool("force-rm"),
        host: host(parsed),
        logins: crate::logins::logins(cx.env),
        ..options
    };
    let request = Request::ImageWork(Box::new(ImageWork::Build(Box::new(options))));
    let id = match cx.end_of(|| Sub::Pull(Box::new(Pull::follow(request))))? {
        (0, id) => id,
        (code, text) if quiet => return exit(code, format!("{sending}\n{text}")),
        (code, text) => return exit(code, text),
    };
    if quiet {
        cx.line(&id);
    }
    match parsed.str("iidfile") {
        "" => Ok(()),
        file => cx.write_file(file, id.into_bytes()),
    }
}
