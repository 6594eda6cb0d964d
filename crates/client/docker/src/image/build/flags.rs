//! The flags of `docker build`: the classic builder's in 20.10, and those of buildx in 29.

use crate::buildx::{BUILDER, DEBUG};
use crate::flags::{hidden, merged};
use crate::prelude::*;
use api::Releases;

const ARRAY: Kind = Kind::Named("stringArray");

const CLASSIC: &[Flag] = &[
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

/// The hidden ones are the classic builder's, which buildx takes and ignores.
const BUILDX: &[Flag] = &[
    flag("add-host", Kind::Strings, "Add a custom host-to-IP mapping (format: \"host:ip\")"),
    flag(
        "allow",
        ARRAY,
        "Allow extra privileged entitlement (e.g., \"network.host\", \"security.insecure\", \
         \"device\")",
    )
    .noted(effect::ANY),
    flag("annotation", ARRAY, "Add annotation to the image").noted(effect::ANY),
    flag("attest", ARRAY, "Attestation parameters (format: \"type=sbom,generator=image\")"),
    flag("build-arg", ARRAY, "Set build-time variables"),
    flag("build-context", ARRAY, "Additional build contexts (e.g., name=path)"),
    BUILDER,
    flag(
        "cache-from",
        ARRAY,
        "External cache sources (e.g., \"user/app:cache\", \"type=local,src=path/to/dir\")",
    )
    .noted(effect::ANY),
    flag(
        "cache-to",
        ARRAY,
        "Cache export destinations (e.g., \"user/app:cache\", \"type=local,dest=path/to/dir\")",
    )
    .noted(effect::ANY),
    flag(
        "call",
        Kind::Str,
        "Set method for evaluating build (\"check\", \"outline\", \"targets\") (default \
         \"build\")",
    ),
    flag(
        "cgroup-parent",
        Kind::Str,
        "Set the parent cgroup for the \"RUN\" instructions during build",
    )
    .noted(effect::ANY),
    flag("check", Kind::Bool, "Shorthand for \"--call=check\""),
    hidden("compress", Kind::Bool, "").unseen(),
    hidden("cpu-period", Kind::Int, "").unseen(),
    hidden("cpu-quota", Kind::Int, "").unseen(),
    short('c', "cpu-shares", Kind::Int, "").hidden().unseen(),
    hidden("cpuset-cpus", Kind::Str, "").unseen(),
    hidden("cpuset-mems", Kind::Str, "").unseen(),
    DEBUG,
    short('f', "file", Kind::Str, "Name of the Dockerfile (default: \"PATH/Dockerfile\")"),
    hidden("force-rm", Kind::Bool, "").unseen(),
    flag("iidfile", Kind::Str, "Write the image ID to a file"),
    hidden("isolation", Kind::Str, "").unseen(),
    flag("label", ARRAY, "Set metadata for an image"),
    flag("load", Kind::Bool, "Shorthand for \"--output=type=docker\"").unseen(),
    short('m', "memory", Kind::Str, "").hidden().unseen(),
    hidden("memory-swap", Kind::Str, "").unseen(),
    flag("metadata-file", Kind::Str, "Write build result metadata to a file").noted(effect::ANY),
    flag(
        "network",
        Kind::Str,
        "Set the networking mode for the \"RUN\" instructions during build (default \"default\")",
    ),
    flag("no-cache", Kind::Bool, "Do not use cache when building the image"),
    flag("no-cache-filter", ARRAY, "Do not cache specified stages"),
    short('o', "output", ARRAY, "Output destination (format: \"type=local,dest=path\")"),
    flag("platform", ARRAY, "Set target platform for build"),
    flag(
        "policy",
        ARRAY,
        "Policy configuration (format: \"filename=path[,filename=path][,reset=true|false]\
         [,disabled=true|false][,strict=true|false][,log-level=level]\")",
    )
    .noted(effect::ANY),
    flag(
        "progress",
        Kind::Str,
        "Set type of progress output (\"auto\", \"none\",  \"plain\", \"quiet\", \"rawjson\", \
         \"tty\"). Use plain to show container output (default \"auto\")",
    ),
    flag("provenance", Kind::Str, "Shorthand for \"--attest=type=provenance\""),
    flag("pull", Kind::Bool, "Always attempt to pull all referenced images"),
    flag("push", Kind::Bool, "Shorthand for \"--output=type=registry,unpack=false\""),
    short('q', "quiet", Kind::Bool, "Suppress the build output and print image ID on success"),
    hidden("rm", Kind::Bool, "").unseen(),
    flag("sbom", Kind::Str, "Shorthand for \"--attest=type=sbom\""),
    flag(
        "secret",
        ARRAY,
        "Secret to expose to the build (format: \"id=mysecret[,src=/local/secret]\")",
    ),
    hidden("security-opt", Kind::Strings, "").unseen(),
    flag("shm-size", Kind::Bytes, "Shared memory size for build containers").noted(effect::LIMIT),
    hidden("squash", Kind::Bool, "").unseen(),
    flag(
        "ssh",
        ARRAY,
        "SSH agent socket or keys to expose to the build (format: \
         \"default|<id>[=<socket>|<key>[,<key>]]\")",
    ),
    short('t', "tag", ARRAY, "Image identifier (format: \"[registry/]repository[:tag]\")"),
    flag("target", Kind::Str, "Set the target build stage to build"),
    flag("ulimit", Kind::Ulimit, "Ulimit options (default [])").noted(effect::ANY),
];

/// Of two flags with one name the classic builder's stands first, so its note counts in both.
pub(super) static FLAGS: [Flag; CLASSIC.len() + BUILDX.len()] = merged(
    &only::<{ BUILDX.len() }>(BUILDX, Releases::since(Release::V29)),
    &only::<{ CLASSIC.len() }>(CLASSIC, Releases::until(Release::V20_10)),
);

/// The flags, which only these releases have.
const fn only<const N: usize>(flags: &[Flag], releases: Releases) -> [Flag; N] {
    let mut all = merged::<N>(flags, &[]);
    let mut rest: &mut [Flag] = &mut all;
    while let Some((flag, after)) = rest.split_first_mut() {
        flag.releases = releases;
        rest = after;
    }
    all
}
