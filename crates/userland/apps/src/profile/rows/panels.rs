//! The rows of the stand-ins for programs that talk to Docker's daemon.

use super::hosted::{BOOLEAN, NUMBER, variable_with};
use super::stand_ins::{locks, writes};
use crate::profile::Fact::*;
use crate::profile::Source::{self, *};
use crate::profile::Writers::One;
use crate::profile::condition::Condition::{self, *};
use crate::profile::condition::{Variable, fixed};
use crate::profile::{Fact, Profile};
use api::ApiVersion;

pub(super) static ALL: &[Profile] = &[PORTAINER, AGENT, WATCHTOWER, CAPROVER, DOZZLE];

const fn speaks(minor: u16, says: &'static str, ends: bool) -> Fact {
    Speaks { api: ApiVersion(1, minor), is_pinned: false, says, ends }
}

const SOCKET: Condition = Exists(fixed("/var/run/docker.sock"));
const HOST: Condition = Any(&[Set(&["-H"]), Set(&["--host"])]);
const NO_DOCKER: Condition = Not(&Any(&[SOCKET, HOST, Set(&["DOCKER_HOST"])]));

const STORE: Variable = Variable("--data", "/data");

const PORTAINER_MAIN: Source = File("portainer/portainer", "2.21.4", "api/cmd/portainer/main.go");
const PORTAINER_OPTIONS: Source = File("portainer/portainer", "2.21.4", "api/cli/cli.go");
const PORTAINER_HTTP: Source = File("portainer/portainer", "2.11.1", "api/cli/cli.go");
const PORTAINER_DEFAULTS: Source = File("portainer/portainer", "2.21.4", "api/cli/defaults.go");
const PORTAINER_ROUTES: Source =
    File("portainer/portainer", "2.21.4", "api/http/handler/handler.go");
const PORTAINER_SNAPSHOT: Source = File("portainer/portainer", "2.21.4", "api/docker/snapshot.go");
const PORTAINER_STATUS: Source =
    File("portainer/portainer", "2.17.0", "api/http/handler/system/handler.go");
const PORTAINER_CLIENT: Source =
    File("portainer/portainer", "2.18.4", "api/docker/client/client.go");
/// The makers say there that only their images with the tag `alpine` have a shell.
const PORTAINER_BASE: Source = Report("portainer/portainer", 7264);

const PORTAINER: Profile = Profile {
    images: &["portainer/portainer-ce", "portainer/portainer-ee", "portainer/portainer"],
    facts: &[
        NoShell.by(PORTAINER_BASE),
        writes(STORE, "FTL failed creating file service | error=\"{why}\"").by(PORTAINER_MAIN),
        locks(STORE, "FTL failed opening store | error=timeout").by(PORTAINER_MAIN),
        Stamp(STORE, "portainer.db").by(Model),
        Refuses("FTL The database schema version does not align with the server version.")
            .by(Report("truenas/apps", 960))
            .when(All(&[Since(&[2, 19]), DataIsNewer])),
        speaks(
            37,
            "unable to create snapshot | error=\"Error response from daemon: {why}\"",
            false,
        )
        .by(PORTAINER_CLIENT)
        .when(All(&[Since(&[2]), Before(&[2, 19]), Any(&[SOCKET, HOST])])),
        // The floor of engine 29.0 refused these versions, and that of 29.7 takes them again.
        speaks(41, "Failed loading environment: {why}", false)
            .by(Report("portainer/portainer", 12950))
            .when(All(&[
                SOCKET,
                Since(&[2, 22]),
                Any(&[Before(&[2, 33, 5]), All(&[Since(&[2, 34]), Before(&[2, 36])])]),
            ])),
        Ipv6(true).by(PORTAINER_DEFAULTS),
        Answers(&["/", "/api/status"]).by(PORTAINER_ROUTES),
        Answers(&["/api/system/status"]).by(PORTAINER_STATUS).when(Since(&[2, 17])),
        Variables(&["AGENT_SECRET"]).by(PORTAINER_MAIN),
        Options(&["--data", "--tlsskipverify", "--logo"]).by(PORTAINER_OPTIONS),
        Options(&["--http-enabled"]).by(PORTAINER_HTTP).when(Since(&[2, 11, 1])),
        // Only the addresses of the makers' own stacks are known to be well formed.
        Options(&["-H"]).by(PORTAINER_OPTIONS).when(Any(&[
            Is(Variable("-H", ""), &["tcp://tasks.*:9001"]),
            All(&[SOCKET, Word("unix:///var/run/docker.sock")]),
        ])),
        Configuration(&["/data/*", "/certs*"]).by(PORTAINER_DEFAULTS),
        Keeps(STORE, One).by(PORTAINER_OPTIONS),
        Disposable(&["/certs*"]).by(PORTAINER_DEFAULTS),
        ReadsSwarm.by(PORTAINER_SNAPSHOT).when(Not(&Any(&[
            Is(Variable("-H", ""), &["tcp:*"]),
            Is(Variable("--host", ""), &["tcp:*"]),
        ]))),
        AnyWord(&["AGENT_SECRET"]).by(PORTAINER_MAIN),
    ],
};

const AGENT_IMAGE: Source = File("portainer/agent", "2.21.4", "build/linux/Dockerfile");
const AGENT_MAIN: Source = File("portainer/agent", "2.21.4", "cmd/agent/main.go");
const AGENT_OPTIONS: Source = File("portainer/agent", "2.21.4", "os/options.go");

const AGENT: Profile = Profile {
    images: &["portainer/agent"],
    facts: &[
        NoShell.by(PORTAINER_BASE),
        Refuses(
            "FTL unable to retrieve information from Docker | error=\"Cannot connect to the Docker \
             daemon at unix:///var/run/docker.sock. Is the docker daemon running?\"",
        )
        .by(AGENT_MAIN)
        .when(NO_DOCKER),
        // Later agents negotiate (portainer/agent#499), so no floor stops them.
        Speaks {
            api: ApiVersion(1, 24),
            is_pinned: true,
            says: "FTL unable to retrieve information from Docker | error=\"{why}\"",
            ends: true,
        }
        .by(Report("portainer/portainer", 2841))
        .when(Before(&[2, 19])),
        // This version no longer reads `CAP_HOST_MANAGEMENT`.
        Variables(&["AGENT_SECRET", "CAP_HOST_MANAGEMENT"]).by(AGENT_OPTIONS),
        Configuration(&["/app*"]).by(AGENT_IMAGE),
        // An edge agent keeps its key in a folder.
        Disposable(&["*"]).by(AGENT_MAIN).when(Not(&Any(&[Set(&["EDGE"]), Word("--edge")]))),
        AnyWord(&["AGENT_SECRET"]).by(AGENT_OPTIONS),
    ],
};

const WATCHTOWER_IMAGE: Source = File("containrrr/watchtower", "v1.7.1", "dockerfiles/Dockerfile");
const WATCHTOWER_MAIN: Source = File("containrrr/watchtower", "v1.7.1", "cmd/root.go");
const WATCHTOWER_OPTIONS: Source =
    File("containrrr/watchtower", "v1.7.1", "internal/flags/flags.go");
const WATCHTOWER_LOGIN: Source = File("containrrr/watchtower", "v1.7.1", "pkg/registry/trust.go");

const WATCHTOWER: Profile = Profile {
    images: &["containrrr/watchtower"],
    facts: &[
        NoShell.by(WATCHTOWER_IMAGE),
        Refuses("level=fatal msg=\"Only schedule or interval can be defined, not both.\"")
            .by(WATCHTOWER_OPTIONS)
            .when(All(&[
                Any(&[Set(&["WATCHTOWER_SCHEDULE"]), Set(&["--schedule"]), Set(&["-s"])]),
                Any(&[
                    Not(&Is(Variable("WATCHTOWER_POLL_INTERVAL", "86400"), &["86400"])),
                    Set(&["--interval"]),
                    Set(&["-i"]),
                ]),
            ])),
        Refuses(
            "level=error msg=\"Cannot connect to the Docker daemon at unix:///var/run/docker.sock. \
             Is the docker daemon running?\"",
        )
        .by(WATCHTOWER_MAIN)
        .when(NO_DOCKER),
        speaks(25, "level=error msg=\"Error response from daemon: {why}\"", true)
            .by(Report("containrrr/watchtower", 2126))
            .when(Not(&Any(&[Set(&["--api-version"]), Set(&["-a"])]))),
        WritesNoMore.by(WATCHTOWER_MAIN),
        Variables(&["DOCKER_API_VERSION"]).by(Model),
        Variables(&["WATCHTOWER_CLEANUP", "WATCHTOWER_INCLUDE_*", "WATCHTOWER_LABEL_ENABLE"])
            .by(WATCHTOWER_OPTIONS),
        variable_with(&["WATCHTOWER_POLL_INTERVAL"], NUMBER, WATCHTOWER_OPTIONS),
        Variables(&["REPO_USER", "REPO_PASS"]).by(WATCHTOWER_LOGIN),
        Options(&["--cleanup", "--label-enable", "--debug", "--include-stopped"])
            .by(WATCHTOWER_OPTIONS),
        Configuration(&[]).by(WATCHTOWER_OPTIONS),
        Disposable(&["*"]).by(WATCHTOWER_MAIN),
    ],
};

const UNEXPECTED: &str = "Error: (HTTP code 400) unexpected - {why}";
const CAPTAIN_1_8: Source = Report("caprover/caprover", 797);
const CAPTAIN_1_14: Source = Report("caprover/caprover", 2351);

const CAPTAIN_CLIENT: Source = File("caprover/caprover", "v1.15.3", "src/docker/DockerApi.ts");
const CAPTAIN_CONSTANTS: Source =
    File("caprover/caprover", "v1.15.3", "src/utils/CaptainConstants.ts");

/// An address with a port replaces the socket.
const CAPTAIN_ON_SOCKET: Condition = Not(&Is(Variable("CAPTAIN_DOCKER_API", ""), &["*:*"]));

const CAPROVER: Profile = Profile {
    images: &["caprover/caprover"],
    facts: &[
        Refuses("Error: connect ENOENT /var/run/docker.sock")
            .by(CAPTAIN_CLIENT)
            .when(All(&[CAPTAIN_ON_SOCKET, NO_DOCKER])),
        speaks(30, UNEXPECTED, true)
            .by(CAPTAIN_1_8)
            .when(All(&[CAPTAIN_ON_SOCKET, Before(&[1, 8])])),
        speaks(40, UNEXPECTED, true).by(CAPTAIN_1_8).when(All(&[
            CAPTAIN_ON_SOCKET,
            Since(&[1, 8]),
            Before(&[1, 12]),
        ])),
        speaks(43, UNEXPECTED, true).by(CAPTAIN_1_14).when(All(&[
            CAPTAIN_ON_SOCKET,
            Since(&[1, 12]),
            Before(&[1, 14, 1]),
        ])),
        speaks(44, UNEXPECTED, true)
            .by(CAPTAIN_1_14)
            .when(All(&[CAPTAIN_ON_SOCKET, Since(&[1, 14, 1])])),
        MayKeep(Variable("CAPTAIN_BASE_DIRECTORY", "/captain"), One).by(CAPTAIN_CONSTANTS),
        ReadsSwarm.by(CAPTAIN_CLIENT).when(CAPTAIN_ON_SOCKET),
    ],
};

const DOZZLE_IMAGE: Source = File("amir20/dozzle", "v8.14.12", "Dockerfile");
const DOZZLE_MAIN: Source = File("amir20/dozzle", "v8.14.12", "main.go");
const DOZZLE_OPTIONS: Source = File("amir20/dozzle", "v8.14.12", "internal/support/cli/args.go");
const DOZZLE_LEVELS: Source = File("amir20/dozzle", "v8.14.12", "docs/guide/debugging.md");

/// Dozzle runs such a command before it looks at its mode.
const DOZZLE_HAS_COMMAND: Condition =
    Any(&[Word("agent"), Word("agent-test"), Word("generate"), Word("healthcheck")]);

const DOZZLE: Profile = Profile {
    images: &["amir20/dozzle", "ghcr.io/amir20/dozzle"],
    facts: &[
        NoShell.by(DOZZLE_IMAGE),
        Refuses("Invalid mode").by(DOZZLE_MAIN).when(All(&[
            Since(&[8]),
            Not(&Any(&[DOZZLE_HAS_COMMAND, Set(&["--mode"])])),
            Not(&Is(Variable("DOZZLE_MODE", "server"), &["server", "swarm", "k8s"])),
        ])),
        Refuses("Could not connect to any Docker Engine").by(DOZZLE_MAIN).when(All(&[
            NO_DOCKER,
            Not(&Any(&[Word("generate"), Word("agent-test")])),
            Not(&Any(&[Set(&["DOZZLE_REMOTE_HOST"]), Set(&["DOZZLE_REMOTE_AGENT"])])),
            Not(&Any(&[Set(&["--remote-host"]), Set(&["--remote-agent"])])),
        ])),
        variable_with(&["DOZZLE_MODE"], &["server", "swarm"], DOZZLE_MAIN),
        variable_with(&["DOZZLE_LEVEL"], &["info", "debug", "trace"], DOZZLE_LEVELS),
        variable_with(&["DOZZLE_ENABLE_ACTIONS"], BOOLEAN, DOZZLE_OPTIONS),
        variable_with(&["DOZZLE_ENABLE_SHELL"], BOOLEAN, DOZZLE_OPTIONS),
        // Its options name `dozzle_cert.pem` and `dozzle_key.pem`, and a bad pair ends it.
        Configuration(&["/data*", "/dozzle_*.pem"]).by(DOZZLE_MAIN),
    ],
};
