//! `docker image push`, `docker push`: push an image or a repository to a registry.
//!
//! Docker: `cli/command/image/push.go`.

use crate::flags::hidden;
use crate::prelude::*;
use crate::pull::Pull;
use crate::sub::Sub;
use api::{Reference, RegistryCall};

static FLAGS: &[Flag] = &[
    short('a', "all-tags", Kind::Bool, "Push all tagged images in the repository"),
    flag("disable-content-trust", Kind::Bool, "Skip image signing (default true)")
        .noted(effect::TRUST)
        .until(Release::V20_10),
    hidden("disable-content-trust", Kind::Bool, "").unseen().since(Release::V29),
    flag(
        "platform",
        Kind::Str,
        "Push a platform-specific manifest as a single-platform image to the registry.\n\
         Image index won't be pushed, meaning that other manifests, including attestations \
         won't be preserved.\n'os[/arch[/variant]]': \
         Explicit platform (eg. linux/amd64)",
    )
    .noted(effect::PLATFORM)
    .since(Release::V29),
    short('q', "quiet", Kind::Bool, "Suppress verbose output"),
];
pub(crate) const COMMAND: Command = Command {
    path: "image push",
    usage: "[OPTIONS] NAME[:TAG]",
    short: "Push an image or a repository to a registry",
    args: Args::Exactly(1),
    flags: FLAGS,
    start,
    ..COMMAND_DEFAULTS
};
pub(crate) const LEGACY: Command = Command { path: "push", aliases: &[], ..COMMAND };

fn start(cx: &mut Cx<'_>, parsed: &Parsed) -> Flow {
    if !parsed.str("platform").is_empty() {
        let only = "Using --platform pushes only the specified platform manifest of a \
                    multi-platform image index.\n\
                    Other components, like attestations, will not be included.\n\
                    To push the complete multi-platform image, remove the --platform flag.\n";
        cx.out(local::info(cx.env.stdout_tty, only));
    }
    let (all_tags, quiet) = (parsed.bool("all-tags"), parsed.bool("quiet"));
    let mut name = Reference::parse_as(cx.release(), parsed.arg(0)).or_else(fail)?;
    if all_tags && !name.is_name_only() {
        return fail("tag can't be used with --all-tags/-a");
    }
    if name.digest.is_some() {
        return fail("cannot push a digest reference");
    }
    if name.is_name_only() && !all_tags {
        name = name.with_default_tag();
        if !quiet {
            cx.line("Using default tag: latest");
        }
    }
    let image = name.to_string();
    let auth = crate::logins::for_image(cx.env, &image);
    let request = Request::Registry(Box::new(RegistryCall::Push { image, all_tags, auth }));
    let (code, text) = cx.end_of(|| Sub::Pull(Box::new(Pull::follow(request).quiet(quiet))))?;
    if code != 0 {
        // the daemon has begun its stream before anything can fail
        return fail(
            text.map(|text| text.trim_start_matches(crate::message::FROM_DAEMON).to_owned()),
        );
    }
    if quiet {
        cx.line(name.to_string());
    }
    Ok(())
}
