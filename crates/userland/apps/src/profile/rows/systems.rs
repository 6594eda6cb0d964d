//! The rows of distributions and languages, which have tools and no server.

use crate::profile::Fact::Tools;
use crate::profile::Profile;
use crate::profile::Source::{self, File};
use crate::profile::condition::Condition::{All, Before, Since};

const ALPINE: Source = File("alpinelinux/aports", "0877ba56", "scripts/mkimg.minirootfs.sh");
const BUSYBOX: Source = File("docker-library/docs", "c4a9ba41", "busybox/content.md");
const BASH: Source = File("tianon/docker-bash", "1026f2a7", "5.2/Dockerfile");
const DEBIAN_10: Source =
    File("debuerreotype/docker-debian-artifacts", "064f343b", "buster/rootfs.manifest");
const DEBIAN_12: Source =
    File("debuerreotype/docker-debian-artifacts", "329d4b79", "bookworm/rootfs.manifest");
const UBUNTU: Source =
    File("tianon/docker-brew-ubuntu-core", "626b95dc", "jammy/ubuntu-jammy-oci-amd64.manifest");
const CENTOS_7: Source = File("docker-library/repo-info", "72e4be79", "repos/centos/local/7.md");
const AMAZON: Source =
    File("docker-library/repo-info", "1f903287", "repos/amazonlinux/local/latest.md");
const ALMA: Source =
    File("AlmaLinux/container-images", "0b777a2b", "Containerfiles/9/Containerfile.default");
const BUILDPACK: Source =
    File("docker-library/buildpack-deps", "8330ca1d", "debian/bookworm/scm/Dockerfile");
const PHP: Source = File("docker-library/php", "445bf414", "8.3/bookworm/cli/Dockerfile");
const TEMURIN_21: Source =
    File("adoptium/containers", "d8d18d67", "21/jre/ubuntu/noble/Dockerfile");
const TEMURIN_25: Source =
    File("adoptium/containers", "d8d18d67", "25/jre/ubuntu/noble/Dockerfile");
const SDK_8: Source =
    File("dotnet/dotnet-docker", "3ed00b61", "src/sdk/8.0/bookworm-slim/amd64/Dockerfile");
const SDK_10: Source =
    File("dotnet/dotnet-docker", "3ed00b61", "src/sdk/10.0/noble/amd64/Dockerfile");
const RUNTIME_8: Source =
    File("dotnet/dotnet-docker", "3ed00b61", "src/runtime-deps/8.0/bookworm-slim/amd64/Dockerfile");
const RUNTIME_10: Source =
    File("dotnet/dotnet-docker", "3ed00b61", "src/runtime-deps/10.0/noble/amd64/Dockerfile");

pub(super) static ALL: &[Profile] = &[
    Profile { images: &["alpine"], facts: &[Tools(&[]).by(ALPINE)] },
    Profile { images: &["busybox"], facts: &[Tools(&[]).by(BUSYBOX)] },
    Profile { images: &["bash"], facts: &[Tools(&[]).by(BASH)] },
    Profile {
        images: &["debian"],
        facts: &[
            Tools(&[]).by(DEBIAN_12).when(Since(&[11])),
            Tools(&["ping", "ip"]).by(DEBIAN_10).when(All(&[Since(&[9]), Before(&[11])])),
        ],
    },
    Profile { images: &["ubuntu"], facts: &[Tools(&["ps", "top"]).by(UBUNTU).when(Since(&[16]))] },
    Profile {
        images: &["centos"],
        facts: &[Tools(&["curl", "ping", "ps", "top"]).by(CENTOS_7).when(Before(&[8]))],
    },
    Profile { images: &["amazonlinux"], facts: &[Tools(&["curl"]).by(AMAZON)] },
    Profile { images: &["almalinux"], facts: &[Tools(&["curl", "ping"]).by(ALMA)] },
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
    Profile { images: &["php"], facts: &[Tools(&["curl"]).by(PHP)] },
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
            Tools(&["curl", "wget"]).by(SDK_8).when(All(&[Since(&[6]), Before(&[10])])),
            Tools(&["curl", "wget", "ps", "top"]).by(SDK_10).when(Since(&[10])),
        ],
    },
    Profile {
        images: &[
            "mcr.microsoft.com/dotnet/aspnet",
            "mcr.microsoft.com/dotnet/runtime",
            "mcr.microsoft.com/dotnet/runtime-deps",
        ],
        facts: &[
            Tools(&[]).by(RUNTIME_8).when(All(&[Since(&[5]), Before(&[10])])),
            Tools(&["ps", "top"]).by(RUNTIME_10).when(Since(&[10])),
        ],
    },
];
