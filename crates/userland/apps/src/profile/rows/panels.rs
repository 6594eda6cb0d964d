//! The rows of the stand-ins for programs that talk to Docker's daemon.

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
    Speaks { api: ApiVersion(1, minor), says, ends }
}

const SOCKET: Condition = Exists(fixed("/var/run/docker.sock"));
const HOST: Condition = Any(&[Set(&["-H"]), Set(&["--host"])]);
const NO_DOCKER: Condition = Not(&Any(&[SOCKET, HOST, Set(&["DOCKER_HOST"])]));

const STORE: Variable = Variable("--data", "/data");
const PORTAINER: Profile = Profile {
    images: &["portainer/portainer-ce", "portainer/portainer-ee", "portainer/portainer"],
    facts: &[
        NoShell.by(Memory),
        writes(STORE, "FTL failed creating file service | error=\"{why}\"").by(Memory),
        locks(STORE, "FTL failed opening store | error=timeout").by(Memory),
        Stamp(STORE, "portainer.db").by(Model),
        Refuses("FTL The database schema version does not align with the server version.")
            .by(Report("truenas/apps", 960))
            .when(All(&[Since(&[2, 19]), DataIsNewer])),
        speaks(
            37,
            "unable to create snapshot | error=\"Error response from daemon: {why}\"",
            false,
        )
        .by(Memory)
        .when(All(&[Since(&[2]), Before(&[2, 19]), Any(&[SOCKET, HOST])])),
        // The floor of engine 29.0 refused these versions, and that of 29.7 takes them again.
        speaks(41, "Failed loading environment: {why}", false)
            .by(Report("portainer/portainer", 12950))
            .when(All(&[
                SOCKET,
                Since(&[2, 22]),
                Any(&[Before(&[2, 33, 5]), All(&[Since(&[2, 34]), Before(&[2, 36])])]),
            ])),
        Ipv6(true).by(Memory),
        Answers(&["/", "/api/status"]).by(Memory),
        Answers(&["/api/system/status"]).by(Memory).when(Since(&[2, 17])),
        Variables(&["AGENT_SECRET"]).by(Memory),
        Options(&["--data", "--tlsskipverify", "--http-enabled", "--logo"]).by(Memory),
        // Only the addresses of the makers' own stacks are known to be well formed.
        Options(&["-H"]).by(Memory).when(Any(&[
            Is(Variable("-H", ""), &["tcp://tasks.*:9001"]),
            All(&[SOCKET, Word("unix:///var/run/docker.sock")]),
        ])),
        Configuration(&["/data/*"]).by(Memory),
        Keeps(STORE, One).by(Memory),
        Disposable(&["/certs*"]).by(Memory),
        ReadsSwarm.by(Memory).when(Not(&Any(&[
            Is(Variable("-H", ""), &["tcp:*"]),
            Is(Variable("--host", ""), &["tcp:*"]),
        ]))),
        AnyWord(&["AGENT_SECRET"]).by(Memory),
    ],
};

const AGENT: Profile = Profile {
    images: &["portainer/agent"],
    facts: &[
        NoShell.by(Memory),
        Refuses(
            "FTL unable to retrieve information from Docker | error=\"Cannot connect to the Docker \
             daemon at unix:///var/run/docker.sock. Is the docker daemon running?\"",
        )
        .by(File("portainer/agent", "cmd/agent/main.go"))
        .when(NO_DOCKER),
        // Later agents negotiate (portainer/agent#499), so no floor stops them.
        speaks(24, "FTL unable to retrieve information from Docker | error=\"{why}\"", true)
            .by(Report("portainer/portainer", 2841))
            .when(Before(&[2, 19])),
        Variables(&["AGENT_SECRET", "CAP_HOST_MANAGEMENT"]).by(Memory),
        Configuration(&["/app*"]).by(Memory),
        Disposable(&["*"]).by(Memory),
        AnyWord(&["AGENT_SECRET"]).by(Memory),
    ],
};

const WATCHTOWER: Profile = Profile {
    images: &["containrrr/watchtower"],
    facts: &[
        NoShell.by(Memory),
        Refuses("level=fatal msg=\"Only schedule or interval can be defined, not both.\"")
            .by(Memory)
            .when(All(&[
                Any(&[Set(&["WATCHTOWER_SCHEDULE"]), Set(&["--schedule"])]),
                Any(&[
                    Not(&Is(Variable("WATCHTOWER_POLL_INTERVAL", "86400"), &["86400"])),
                    Set(&["--interval"]),
                ]),
            ])),
        Refuses(
            "level=error msg=\"Cannot connect to the Docker daemon at unix:///var/run/docker.sock. \
             Is the docker daemon running?\"",
        )
        .by(Memory)
        .when(NO_DOCKER),
        speaks(25, "level=error msg=\"Error response from daemon: {why}\"", true)
            .by(Report("containrrr/watchtower", 2126))
            .when(Not(&Any(&[Set(&["--api-version"]), Set(&["-a"])]))),
        WritesNoMore.by(Memory),
        Variables(&["DOCKER_API_VERSION", "WATCHTOWER_CLEANUP", "WATCHTOWER_INCLUDE_*"]).by(Memory),
        Variables(&["WATCHTOWER_POLL_INTERVAL", "WATCHTOWER_LABEL_ENABLE", "REPO_*"]).by(Memory),
        Options(&["--cleanup", "--label-enable", "--debug", "--include-stopped"]).by(Memory),
        Configuration(&[]).by(Memory),
        Disposable(&["*"]).by(Memory),
    ],
};

const UNEXPECTED: &str = "Error: (HTTP code 400) unexpected - {why}";
const CAPTAIN_1_8: Source = Report("caprover/caprover", 797);
const CAPTAIN_1_14: Source = Report("caprover/caprover", 2351);
const CAPROVER: Profile = Profile {
    images: &["caprover/caprover"],
    facts: &[
        Refuses("Error: connect ENOENT /var/run/docker.sock").by(Memory).when(NO_DOCKER),
        speaks(30, UNEXPECTED, true).by(CAPTAIN_1_8).when(Before(&[1, 8])),
        speaks(40, UNEXPECTED, true).by(CAPTAIN_1_8).when(All(&[Since(&[1, 8]), Before(&[1, 12])])),
        speaks(43, UNEXPECTED, true)
            .by(CAPTAIN_1_14)
            .when(All(&[Since(&[1, 12]), Before(&[1, 14, 1])])),
        speaks(44, UNEXPECTED, true).by(CAPTAIN_1_14).when(Since(&[1, 14, 1])),
        MayKeep(fixed("/captain"), One).by(Memory),
        ReadsSwarm.by(Memory),
    ],
};

const DOZZLE: Profile = Profile {
    images: &["amir20/dozzle", "ghcr.io/amir20/dozzle"],
    facts: &[
        NoShell.by(File("amir20/dozzle", "Dockerfile")),
        Refuses("Could not connect to any Docker Engine").by(Memory).when(All(&[
            NO_DOCKER,
            Not(&Any(&[Set(&["DOZZLE_REMOTE_HOST"]), Set(&["DOZZLE_REMOTE_AGENT"])])),
            Not(&Any(&[Set(&["--remote-host"]), Set(&["--remote-agent"])])),
        ])),
        Variables(&["DOZZLE_MODE", "DOZZLE_LEVEL", "DOZZLE_ENABLE_*"]).by(Memory),
        Configuration(&["/data*"]).by(Memory),
    ],
};
