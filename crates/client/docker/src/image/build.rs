//! `docker image build`, `docker build`: build an image from a Dockerfile.
//!
//! Docker: `cli/command/image/build.go`. In 29 the plugin buildx does the work (`buildkit`), unless
//! `DOCKER_BUILDKIT=0` asks for the classic builder.

mod buildkit;
mod context;
mod display;
mod flags;
mod ignore;
mod progress;

pub(crate) use buildkit::refuse;
pub(crate) use progress::Progress;

use crate::container::config;
use crate::prelude::*;
use crate::pull::Pull;
use crate::sub::Sub;
use crate::values;
use api::{BuildOptions, HostConfig, ImageWork};

pub(crate) const COMMAND: Command = Command {
    path: "image build",
    usage: "[OPTIONS] PATH | URL | -",
    short: "Build an image from a Dockerfile",
    args: Args::Exactly(1),
    flags: &flags::FLAGS,
    start,
    ..COMMAND_DEFAULTS
};
pub(crate) const LEGACY: Command = Command { path: "build", aliases: &[], ..COMMAND };

pub(crate) const OF_BUILDER: Command = Command { path: "builder build", ..COMMAND };
pub(crate) const OF_BUILDX: Command = Command {
    path: "buildx build",
    aliases: &["b"],
    releases: crate::buildx::OWN.releases,
    ..COMMAND
};

/// The options with what both builders read of the flags.
fn completed(cx: &Cx<'_>, parsed: &Parsed, options: BuildOptions) -> BuildOptions {
    // a name alone takes its value from the environment
    let argument = |word: String| match cx.env.vars.get(&word) {
        Some(value) => format!("{word}={value}"),
        None => word,
    };
    let network_mode = parsed.str("network").to_owned();
    BuildOptions {
        tags: parsed.list("tag"),
        arguments: parsed.list("build-arg").into_iter().map(argument).collect(),
        labels: objects::labels_from(&parsed.list("label")),
        target: parsed.str("target").to_owned(),
        platform: parsed.str("platform").to_owned(),
        no_cache: parsed.bool("no-cache"),
        pull: parsed.bool("pull"),
        host: HostConfig { network_mode, log_driver: "none".to_owned(), ..options.host },
        logins: crate::logins::logins(cx.env),
        ..options
    }
}

fn write_id(cx: &mut Cx<'_>, parsed: &Parsed, id: String) -> Flow {
    match parsed.str("iidfile") {
        "" => Ok(()),
        file => cx.write_file(file, id.into_bytes()),
    }
}

fn start(cx: &mut Cx<'_>, parsed: &Parsed) -> Flow {
    if crate::buildx::answers(cx) {
        return buildkit::start(cx, parsed);
    }
    if parsed.bool("squash") {
        return fail(
            "\"--squash\" is only supported on a Docker daemon with experimental features enabled",
        );
    }
    if cx.env.vars.get("DOCKER_BUILDKIT").is_some_and(|on| values::parse_bool(on) == Ok(true)) {
        cx.complain(api::not_modelled_but("BuildKit", api::note!("note.build.classic")).into());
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
    let options = BuildOptions {
        quiet,
        remove: !parsed.changed("rm") || parsed.bool("rm"),
        force_remove: parsed.bool("force-rm"),
        host: HostConfig { extra_hosts: parsed.list("add-host"), ..config::limits(parsed) },
        ..options
    };
    let options = completed(cx, parsed, options);
    let request = Request::ImageWork(Box::new(ImageWork::Build(Box::new(options))));
    let id = match cx.end_of(|| Sub::Pull(Box::new(Pull::follow(request))))? {
        (0, id) => id.text,
        (code, text) if quiet => return exit(code, text.after(&format!("{sending}\n"))),
        (code, text) => return exit(code, text),
    };
    if quiet {
        cx.line(&id);
    }
    write_id(cx, parsed, id)
}
