//! The rows of distributions and languages, which have tools and no server.

use crate::profile::Fact::Tools;
use crate::profile::Profile;
use crate::profile::Source::{self, File, Memory};
use crate::profile::condition::Condition::{All, Before, Since};

const BUILDPACK: Source = File("docker-library/buildpack-deps", "debian/bookworm/curl/Dockerfile");
const TEMURIN_21: Source = File("adoptium/containers", "21/jre/ubuntu/noble/Dockerfile");
const TEMURIN_25: Source = File("adoptium/containers", "25/jre/ubuntu/noble/Dockerfile");
const SDK: Source = File("dotnet/dotnet-docker", "src/sdk/8.0/bookworm-slim/amd64/Dockerfile");

pub(super) static ALL: &[Profile] = &[
    Profile { images: &["alpine", "busybox", "bash"], facts: &[Tools(&[]).by(Memory)] },
    Profile {
        images: &["debian"],
        facts: &[
            Tools(&[]).by(Memory).when(Since(&[11])),
            Tools(&["ping", "ip"]).by(Memory).when(All(&[Since(&[9]), Before(&[11])])),
        ],
    },
    Profile { images: &["ubuntu"], facts: &[Tools(&["ps", "top"]).by(Memory).when(Since(&[16]))] },
    Profile {
        images: &["centos"],
        facts: &[
            Tools(&["curl", "ping", "ps", "top"]).by(Memory).when(Before(&[8])),
            Tools(&["curl", "ping", "ip", "ps", "top"]).by(Memory).when(Since(&[8])),
        ],
    },
    Profile {
        images: &[
            "fedora",
            "amazonlinux",
            "redhat/ubi8",
            "redhat/ubi9",
            "registry.access.redhat.com/ubi8",
            "registry.access.redhat.com/ubi8/ubi",
            "registry.access.redhat.com/ubi8/ubi-minimal",
            "registry.access.redhat.com/ubi9",
            "registry.access.redhat.com/ubi9/ubi",
            "registry.access.redhat.com/ubi9/ubi-minimal",
        ],
        facts: &[Tools(&["curl"]).by(Memory)],
    },
    Profile {
        images: &["rockylinux", "rockylinux/rockylinux", "almalinux"],
        facts: &[Tools(&["curl", "ping"]).by(Memory)],
    },
    // These are built on the layer `scm` of buildpack-deps, which adds procps to the layer `curl`.
    Profile {
        images: &[
            "buildpack-deps",
            "python",
            "node",
            "ruby",
            "golang",
            "gcc",
            "rust",
            "pypy",
            "perl",
            "erlang",
            "elixir",
        ],
        facts: &[Tools(&["curl", "wget", "ps", "top"]).by(BUILDPACK)],
    },
    // Only the variant `apache` has procps, but a row cannot tell it from the others.
    Profile { images: &["php"], facts: &[Tools(&["curl"]).by(Memory)] },
    Profile {
        images: &["eclipse-temurin"],
        facts: &[
            Tools(&["curl", "wget", "ps", "top"]).by(TEMURIN_21).when(Before(&[22])),
            Tools(&["ps", "top"]).by(TEMURIN_25).when(Since(&[25])),
        ],
    },
    // The images of .NET are Ubuntu's since version 10, and Ubuntu has procps.
    Profile {
        images: &["mcr.microsoft.com/dotnet/sdk"],
        facts: &[
            Tools(&["curl", "wget"]).by(SDK).when(All(&[Since(&[6]), Before(&[10])])),
            Tools(&["curl", "wget", "ps", "top"]).by(Memory).when(Since(&[10])),
        ],
    },
    Profile {
        images: &[
            "mcr.microsoft.com/dotnet/aspnet",
            "mcr.microsoft.com/dotnet/runtime",
            "mcr.microsoft.com/dotnet/runtime-deps",
        ],
        facts: &[
            Tools(&[]).by(Memory).when(All(&[Since(&[5]), Before(&[10])])),
            Tools(&["ps", "top"]).by(Memory).when(Since(&[10])),
        ],
    },
];
