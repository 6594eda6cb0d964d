//! The rows of web servers and proxies.

use crate::profile::Fact::*;
use crate::profile::Source::{self, *};
use crate::profile::Writers::{Many, One};
use crate::profile::condition::Condition::{self, *};
use crate::profile::condition::{Variable, fixed};
use crate::profile::{Capability, Profile};

pub(super) const ALL: &[&Profile] =
    &[&NGINX, &UNPRIVILEGED, &HTTPD, &HAPROXY, &TRAEFIK, &WHOAMI, &PROXY_MANAGER];

/// The lab fills in nginx's templates, but only in the usual way, and runs no further script.
const START_SETTINGS: &[&str] = &["NGINX_ENVSUBST_*", "NGINX_ENTRYPOINT_*"];
const START_SCRIPTS: &[&str] = &["/docker-entrypoint.d*"];

/// nginx writes only caches and logs, and reads its configuration and certificates.
const BESIDE_PAGES: &[&str] = &["/var/cache/*", "/etc/*", "*.conf"];
/// The source shows that certificates are only read. These names for them are a custom.
const NGINX_CERTIFICATES: &[&str] = &["/certs*", "/ssl*", "*.pem", "*.crt", "*.key"];

const NGINX_1_17: Source = File("nginx/docker-nginx", "1.17.10", "mainline/buster/Dockerfile");
const NGINX_1_18: Source = File("nginx/docker-nginx", "1.18.0", "stable/buster/Dockerfile");
const NGINX_PACKAGE: Source = File("nginx/pkg-oss", "e6727633", "debian/debian/nginx.dirs");
const NGINX_START: Source =
    File("nginx/docker-nginx", "0d7f4380", "entrypoint/docker-entrypoint.sh");
const NGINX_TEMPLATES: Source =
    File("nginx/docker-nginx", "0d7f4380", "entrypoint/20-envsubst-on-templates.sh");
const NGINX_PATHS: Source = File("nginx/nginx", "3f6f7824", "src/core/ngx_file.c");
const NGINX_SETTINGS: Source = File("nginx/nginx", "3f6f7824", "conf/nginx.conf");
const NGINX_MANUAL: Source = File("docker-library/docs", "c4a9ba41", "nginx/content.md");

pub(crate) static NGINX: Profile = Profile {
    images: &["nginx"],
    facts: &[
        Tools(&["curl"]).by(NGINX_1_18).when(Since(&[1, 18])),
        Tools(&[]).by(NGINX_1_17).when(Before(&[1, 18])),
        Folder("/var/cache/nginx", (0, 0), 0o755).by(NGINX_PACKAGE),
        Needs(&[Capability::Chown], "chown(\"{folder}\", 101) failed (1: Operation not permitted)")
            .by(NGINX_PATHS),
        // The model takes what it writes and where it listens from the configuration.
        WritesNoMore.by(Model),
        Ipv6(true).by(Model),
        Reads(START_SETTINGS).by(NGINX_TEMPLATES),
        Variables(&["NGINX_ENTRYPOINT_QUIET_LOGS"]).by(NGINX_TEMPLATES),
        Options(&["*"]).by(Model),
        Configuration(START_SCRIPTS).by(Model),
        Disposable(BESIDE_PAGES).by(NGINX_MANUAL),
        Disposable(&["/var/log*"]).by(NGINX_PACKAGE),
        Disposable(NGINX_CERTIFICATES).by(NGINX_SETTINGS),
        Disposable(START_SCRIPTS).by(NGINX_START),
    ],
};

const UNPRIVILEGED_IMAGE: Source =
    File("nginx/docker-nginx-unprivileged", "e26803b6", "Dockerfile-debian.template");
const UNPRIVILEGED_TEMPLATES: Source =
    File("nginx/docker-nginx-unprivileged", "e26803b6", "entrypoint/20-envsubst-on-templates.sh");

const UNPRIVILEGED_MAIN: &str = "\
pid /tmp/nginx.pid;

events {}

http {
    client_body_temp_path /tmp/client_temp;
    include /etc/nginx/mime.types;
    include /etc/nginx/conf.d/*.conf;
}
";

/// The entry script adds no IPv6 to this file (nginx/docker-nginx-unprivileged#228).
const UNPRIVILEGED_SITE: &str = "\
server {
    listen 8080;
    root /usr/share/nginx/html;
}
";

static UNPRIVILEGED: Profile = Profile {
    images: &["nginxinc/nginx-unprivileged"],
    facts: &[
        Tools(&["curl"]).by(UNPRIVILEGED_IMAGE),
        User("nginx", 101, 101).by(UNPRIVILEGED_IMAGE),
        Folder("/var/cache/nginx", (101, 0), 0o775).by(UNPRIVILEGED_IMAGE),
        Folder("/etc/nginx", (101, 0), 0o775).by(UNPRIVILEGED_IMAGE),
        Folder("/etc/nginx/conf.d", (101, 0), 0o775).by(UNPRIVILEGED_IMAGE),
        Holds("/etc/nginx/nginx.conf", UNPRIVILEGED_MAIN).by(UNPRIVILEGED_IMAGE),
        Holds("/etc/nginx/conf.d/default.conf", UNPRIVILEGED_SITE).by(UNPRIVILEGED_IMAGE),
        WritesNoMore.by(Model),
        Ipv6(true).by(Model),
        Reads(START_SETTINGS).by(UNPRIVILEGED_TEMPLATES),
        Variables(&["NGINX_ENTRYPOINT_QUIET_LOGS"]).by(UNPRIVILEGED_TEMPLATES),
        Options(&["*"]).by(Model),
        Configuration(START_SCRIPTS).by(Model),
        Disposable(BESIDE_PAGES).by(NGINX_MANUAL),
        Disposable(&["/var/log*"]).by(NGINX_PACKAGE),
        Disposable(NGINX_CERTIFICATES).by(NGINX_SETTINGS),
        Disposable(START_SCRIPTS).by(UNPRIVILEGED_IMAGE),
    ],
};

const HTTPD_IMAGE: Source = File("docker-library/httpd", "9b63b37c", "2.4/Dockerfile");
const HTTPD_START: Source = File("docker-library/httpd", "9b63b37c", "2.4/httpd-foreground");
const HTTPD_PID: Source = File("apache/httpd", "008e6afc", "server/log.c");
const HTTPD_BINDING: Source = File("apache/httpd", "06e20a97", "docs/manual/bind.xml");
const HTTPD_SETTINGS: Source = File("apache/httpd", "018f123b", "docs/conf/httpd.conf.in");
const HTTPD_MANUAL: Source = File("docker-library/docs", "c4a9ba41", "httpd/content.md");

pub(crate) static HTTPD: Profile = Profile {
    images: &["httpd"],
    facts: &[
        Tools(&[]).by(HTTPD_IMAGE),
        Folder("/usr/local/apache2/logs", (0, 0), 0o755).by(HTTPD_IMAGE),
        Writes {
            folder: fixed("/usr/local/apache2/logs"),
            says: "({errno}){Why}: AH00099: could not create {folder}/httpd.pid",
        }
        .by(HTTPD_PID),
        WritesNoMore.by(HTTPD_IMAGE),
        Ipv6(true).by(HTTPD_BINDING),
        Reads(&[]).by(HTTPD_START),
        Options(&["httpd-foreground", "httpd", "-D", "-DFOREGROUND"]).by(HTTPD_START),
        Configuration(&["/usr/local/apache2/conf*", "/usr/local/apache2/modules*"])
            .by(HTTPD_SETTINGS),
        Disposable(&["/usr/local/apache2/conf*", "*.conf", "*.crt", "*.key"]).by(HTTPD_MANUAL),
        Disposable(&["/usr/local/apache2/logs*"]).by(HTTPD_START),
    ],
};

const HAPROXY_IMAGE: Source = File("docker-library/haproxy", "ec437dd2", "3.0/Dockerfile");
const HAPROXY_START: Source = File("docker-library/haproxy", "ec437dd2", "docker-entrypoint.sh");
const HAPROXY_OPTIONS: Source = File("haproxy/haproxy", "50872daa", "doc/management.txt");
const HAPROXY_SETTINGS: Source = File("haproxy/haproxy", "50872daa", "doc/configuration.txt");

/// The kinds of file that HAProxy's configuration makes it load.
const HAPROXY_LOADS: &[&str] = &["*.pem", "*.crt", "*.key", "*.lua", "*.map", "*.lst", "*.http"];

pub(crate) static HAPROXY: Profile = Profile {
    images: &["haproxy"],
    facts: &[
        Tools(&[]).by(HAPROXY_IMAGE),
        User("haproxy", 99, 99).by(HAPROXY_IMAGE).when(Since(&[2, 4])),
        Folder("/var/lib/haproxy", (99, 99), 0o755).by(HAPROXY_IMAGE),
        // The model fills in the variables that the configuration names.
        Reads(&[]).by(HAPROXY_START),
        Options(&["haproxy", "-f", "-c", "-W", "-db", "-dr"]).by(HAPROXY_OPTIONS),
        // `crt`, `errorfile` and others take a path of any name, so any other mount may matter.
        ModelledFile(Variable("-f", "/usr/local/etc/haproxy/haproxy.cfg")).by(Model),
        Disposable(HAPROXY_LOADS).by(HAPROXY_SETTINGS),
        Disposable(&["/usr/local/etc/haproxy*", "/var/lib/haproxy*"]).by(HAPROXY_IMAGE),
    ],
};

const TRAEFIK_IMAGE: Source =
    File("traefik/traefik-library-image", "69739382", "v3.2/alpine/Dockerfile");
const TRAEFIK_START: Source = File("traefik/traefik", "v3.2.3", "cmd/traefik/traefik.go");
const TRAEFIK_LISTENER: Source =
    File("traefik/traefik", "v3.2.3", "pkg/server/server_entrypoint_tcp.go");
const TRAEFIK_PLUGINS: Source = File("traefik/traefik", "v3.2.3", "pkg/plugins/plugins.go");
const TRAEFIK_DOWNLOADS: Source = File("traefik/traefik", "v3.2.3", "cmd/traefik/plugins.go");
const TRAEFIK_ACCOUNT: Source = File("traefik/traefik", "v3.2.3", "pkg/provider/acme/account.go");
/// This file reads `LEGO_*` and the proxies. `pkg/cli/loader_env.go` reads `TRAEFIK_*`, and in
/// v3.6.1 `pkg/provider/docker/shared.go` reads `DOCKER_*`.
const TRAEFIK_VARIABLES: Source =
    File("traefik/traefik", "v3.2.3", "pkg/provider/acme/provider.go");
const TRAEFIK_ACME: Source = File("traefik/traefik", "v3.2.3", "docs/content/https/acme.md");
const TRAEFIK_TLS: Source = File("traefik/traefik", "v3.2.3", "docs/content/https/tls.md");
const TRAEFIK_LOGS: Source =
    File("traefik/traefik", "v3.2.3", "docs/content/observability/logs.md");
const TRAEFIK_FILES: Source = File("traefik/traefik", "v3.2.3", "docs/content/providers/file.md");
const TRAEFIK_SWARM: Source = File("traefik/traefik", "v3.2.3", "docs/content/providers/swarm.md");
const TRAEFIK_SETTINGS: Source =
    File("traefik/traefik", "v3.2.3", "docs/content/getting-started/configuration-overview.md");

const ASKS_DNS: Condition = Set(&["--*acme.dnschallenge*"]);
const LOADS_PLUGINS: Condition = Set(&["--experimental.plugins*"]);
const ACME: Variable = Variable("--*acme.storage", "");
const REMOTE: &[&str] = &["tcp:*", "http*", "ssh:*"];
/// Behind a proxy of a manager's socket, Traefik may run on a worker.
const ASKS_ELSEWHERE: Condition = Any(&[
    Is(Variable("--providers.swarm.endpoint", ""), REMOTE),
    Is(Variable("--providers.docker.endpoint", ""), REMOTE),
    Is(Variable("TRAEFIK_PROVIDERS_SWARM_ENDPOINT", ""), REMOTE),
    Is(Variable("TRAEFIK_PROVIDERS_DOCKER_ENDPOINT", ""), REMOTE),
]);
const NAMES_DOCKER: Condition =
    Any(&[Set(&["--providers.docker*"]), Set(&["--docker*"]), Set(&["TRAEFIK_PROVIDERS_DOCKER"])]);
const NAMES_SWARM: Condition = Any(&[
    Set(&["--providers.swarm*"]),
    Set(&["TRAEFIK_PROVIDERS_SWARM"]),
    Set(&["TRAEFIK_PROVIDERS_SWARM_ENDPOINT"]),
    Is(Variable("--*docker.swarmmode", ""), &["[tT1]*"]),
    Is(Variable("TRAEFIK_PROVIDERS_DOCKER_SWARMMODE", ""), &["[tT1]*"]),
]);

pub(crate) static TRAEFIK: Profile = Profile {
    images: &["traefik", "ghcr.io/traefik/traefik", "traefik/traefik"],
    facts: &[
        Tools(&[]).by(TRAEFIK_IMAGE).when(Since(&[2])),
        // The model prints the daemon's refusal itself, each time that it asks.
        Speaks { api: api::ApiVersion(1, 24), is_pinned: false, says: "", ends: false }
            .by(Report("traefik/traefik", 12253))
            .when(Any(&[Before(&[2, 11, 31]), All(&[Since(&[3]), Before(&[3, 6, 1])])])),
        WritesNoMore.by(TRAEFIK_START).when(Not(&LOADS_PLUGINS)),
        Ipv6(true).by(TRAEFIK_LISTENER),
        Reads(&["TRAEFIK_*", "DOCKER_*", "LEGO_*", "*_PROXY", "*_proxy"])
            .by(TRAEFIK_VARIABLES)
            .when(Not(&ASKS_DNS)),
        // Each provider of DNS has variables of its own.
        Reads(&["*"]).by(TRAEFIK_ACME).when(ASKS_DNS),
        Variables(&["TRAEFIK_*", "DOCKER_API_VERSION"]).by(Model),
        Options(&["*"]).by(Model),
        Configuration(&["/plugins-local*"]).by(TRAEFIK_PLUGINS).when(Not(&LOADS_PLUGINS)),
        Configuration(&["/plugins-*"]).by(TRAEFIK_DOWNLOADS).when(LOADS_PLUGINS),
        MayKeep(ACME, One).by(TRAEFIK_ACME).when(Set(&[ACME.0])),
        Disposable(&["/var/log*", "*/log", "*/logs", "*.log"]).by(TRAEFIK_LOGS),
        Disposable(&["*.yml", "*.yaml", "*.toml"]).by(TRAEFIK_SETTINGS),
        Disposable(&["*/dynamic*"]).by(TRAEFIK_FILES),
        Disposable(&["*.cert", "*.crt", "*.key"]).by(TRAEFIK_TLS),
        // This folder may hold a store of certificates that only a configuration file names.
        Disposable(&["/etc/traefik*"]).by(TRAEFIK_SETTINGS).when(Set(&[ACME.0])),
        AnyWord(&["--*acme.email", "*_ACME_EMAIL"]).by(TRAEFIK_ACCOUNT),
        ReadsSwarm.by(TRAEFIK_SWARM).when(All(&[
            Any(&[NAMES_SWARM, Not(&Any(&[NAMES_DOCKER, Set(&["--providers.*"])]))]),
            Not(&ASKS_ELSEWHERE),
        ])),
    ],
};

const WHOAMI_IMAGE: Source = File("traefik/whoami", "8951300b", "Dockerfile");
const WHOAMI_SERVER: Source = File("traefik/whoami", "8951300b", "app.go");

/// The real server ends on a bad certificate, and the model reads none.
const WHOAMI_HAS_TLS: Condition = Set(&["-*cert"]);

static WHOAMI: Profile = Profile {
    images: &["traefik/whoami", "containous/whoami", "emilevauge/whoami"],
    facts: &[
        NoShell.by(WHOAMI_IMAGE),
        WritesNoMore.by(WHOAMI_SERVER),
        Ipv6(true).by(WHOAMI_SERVER),
        Reads(&["WHOAMI_*"]).by(WHOAMI_SERVER),
        Variables(&["WHOAMI_NAME", "WHOAMI_PORT_NUMBER"]).by(Model),
        Options(&["*"]).by(Model).when(Not(&WHOAMI_HAS_TLS)),
        Configuration(&[]).by(WHOAMI_SERVER).when(Not(&WHOAMI_HAS_TLS)),
        Disposable(&["*"]).by(WHOAMI_SERVER),
    ],
};

const PROXY_MANAGER_START: Source = File(
    "NginxProxyManager/nginx-proxy-manager",
    "v2.11.0",
    "docker/rootfs/etc/s6-overlay/s6-rc.d/prepare/20-paths.sh",
);
const PROXY_MANAGER_SETTINGS: Source =
    File("NginxProxyManager/nginx-proxy-manager", "a62c2a6d", "backend/lib/config.js");

const CERTIFICATES: Variable = fixed("/etc/letsencrypt");
/// A host without a user leaves the server on SQLite, as does one without a database's name.
const NAMES_DATABASE: Condition = Any(&[
    All(&[
        Set(&["DB_MYSQL_HOST"]),
        Any(&[
            Set(&["DB_MYSQL_USER", "DB_MYSQL_NAME"]),
            Set(&["DB_MYSQL_USER__FILE"]),
            Set(&["DB_MYSQL_NAME__FILE"]),
        ]),
    ]),
    All(&[
        Set(&["DB_POSTGRES_HOST"]),
        Any(&[
            Set(&["DB_POSTGRES_USER", "DB_POSTGRES_NAME"]),
            Set(&["DB_POSTGRES_USER__FILE"]),
            Set(&["DB_POSTGRES_NAME__FILE"]),
        ]),
    ]),
]);

static PROXY_MANAGER: Profile = Profile {
    images: &["jc21/nginx-proxy-manager"],
    facts: &[
        // Earlier images declare a volume there, so the folder always exists.
        Refuses("ERROR: /etc/letsencrypt is not mounted! Check your docker configuration.")
            .by(PROXY_MANAGER_START)
            .when(All(&[
                Since(&[2, 11]),
                Not(&Any(&[IsMounted(CERTIFICATES), Exists(CERTIFICATES)])),
            ])),
        Keeps(fixed("/data"), One).by(PROXY_MANAGER_SETTINGS).when(Not(&NAMES_DATABASE)),
        Keeps(fixed("/data"), Many).by(PROXY_MANAGER_START).when(NAMES_DATABASE),
        Keeps(CERTIFICATES, Many).by(PROXY_MANAGER_START),
    ],
};
