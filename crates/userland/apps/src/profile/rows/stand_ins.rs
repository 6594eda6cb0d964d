//! The rows of the other images whose server is a stand-in.

use crate::profile::Fact::*;
use crate::profile::Source::{self, *};
use crate::profile::Writers::{Many, One};
use crate::profile::condition::Condition::{self, *};
use crate::profile::condition::{Variable, fixed};
use crate::profile::{Fact, Profile, Second};

#[rustfmt::skip]
pub(super) static ALL: &[Profile] = &[
    GRAFANA, PROMETHEUS, ALERTMANAGER, EXPORTER, LOKI, ELASTIC, PGADMIN, JENKINS, CADDY, KUMA,
    MINIO, SQL_SERVER, NODE_RED, PHPMYADMIN, QDRANT, VAULTWARDEN,
];

pub(super) const fn writes(folder: Variable, says: &'static str) -> Fact {
    Writes { folder, says }
}

pub(super) const fn locks(folder: Variable, says: &'static str) -> Fact {
    OneWriter(folder, Second::Locked { says, tries: 1 })
}

const NOBODY: Fact = User("nobody", 65534, 65534);

const GRAFANA_RUN: Source = File("grafana/grafana", "packaging/docker/run.sh");
const GRAFANA_DATA: Variable = Variable("GF_PATHS_DATA", "/var/lib/grafana");
const GRAFANA: Profile = Profile {
    images: &["grafana/grafana", "grafana/grafana-oss", "grafana/grafana-enterprise"],
    facts: &[
        Tools(&["curl"]).by(Memory).when(Since(&[10])),
        User("grafana", 472, 0).by(Memory).when(Since(&[7, 3])),
        Folder("/var/lib/grafana", (472, 0), 0o777).by(Memory),
        writes(GRAFANA_DATA, "GF_PATHS_DATA='{folder}' is not writable.")
            .by(GRAFANA_RUN)
            .when(Since(&[5, 1])),
        Refuses(
            "ERROR: Both GF_SECURITY_ADMIN_PASSWORD and GF_SECURITY_ADMIN_PASSWORD__FILE are set \
             (but are exclusive)",
        )
        .by(GRAFANA_RUN)
        .when(Set(&["GF_SECURITY_ADMIN_PASSWORD", "GF_SECURITY_ADMIN_PASSWORD__FILE"])),
        Ipv6(true).by(Memory),
        Answers(&["/", "/login", "/api/health"]).by(Memory),
        Reads(&["GF_*"]).by(Memory),
        Variables(&["GF_SECURITY_ADMIN_*", "GF_USERS_ALLOW_*", "GF_AUTH_ANONYMOUS_*"]).by(Memory),
        Variables(&["GF_PATHS_DATA", "GF_ANALYTICS_*", "GF_LOG_LEVEL"]).by(Memory),
        Configuration(&["/etc/grafana*", "/usr/share/grafana*", "*.ini", "*.db"]).by(Memory),
        MayKeep(GRAFANA_DATA, One).by(Memory).when(All(&[
            Is(Variable("GF_DATABASE_TYPE", "sqlite3"), &["sqlite3"]),
            Not(&Any(&[Set(&["GF_DATABASE_URL"]), Set(&["GF_DATABASE_URL__FILE"])])),
        ])),
        Disposable(&["/etc/*", "/var/log*", "*/dashboards*", "*/plugins*"]).by(Memory),
        AnyWord(&["GF_SECURITY_ADMIN_*"]).by(Memory),
        EndsCleanly.by(Memory),
    ],
};

const TSDB: Variable = Variable("--storage.tsdb.path", "/prometheus");
const SCRAPES: Variable = Variable("--config.file", "/etc/prometheus/prometheus.yml");
const PROMETHEUS: Profile = Profile {
    images: &["prom/prometheus", "quay.io/prometheus/prometheus"],
    facts: &[
        Tools(&[]).by(Memory),
        NOBODY.by(Memory).when(Since(&[2])),
        Folder("/prometheus", (65534, 65534), 0o775).by(Memory),
        Folder("/etc/prometheus", (65534, 65534), 0o755).by(Memory),
        Holds(SCRAPES.1, "global:\n  scrape_interval: 15s\n").by(Memory),
        Refuses("msg=\"Error loading config (--config.file)\" err=\"no such file or directory\"")
            .by(Memory)
            .when(All(&[Since(&[2]), Not(&Exists(SCRAPES))])),
        Refuses("msg=\"Error loading config (--config.file)\" err=\"is a directory\"")
            .by(Memory)
            .when(IsFolder(SCRAPES)),
        writes(
            TSDB,
            "err=\"open {folder}/queries.active: {why}\"\n\
             panic: Unable to create mmap-ed active query log",
        )
        .by(Report("prometheus/prometheus", 9704))
        .when(Since(&[2])),
        WritesNoMore.by(Memory),
        locks(TSDB, "opening storage failed: lock DB directory: resource temporarily unavailable")
            .by(Memory)
            .when(Not(&Word("--storage.tsdb.no-lockfile"))),
        Ipv6(true).by(Memory),
        Answers(&["/", "/-/healthy", "/-/ready", "/metrics"]).by(Memory),
        Reads(&["GO*"]).by(Memory),
        // A command replaces the image's own, so it is sound only if it names the file again.
        Options(&[SCRAPES.0, TSDB.0, "--web.console.*", "--web.enable-lifecycle"])
            .by(Memory)
            .when(Set(&[SCRAPES.0])),
        Options(&["--storage.tsdb.retention.time"]).by(Memory).when(All(&[
            Set(&[SCRAPES.0]),
            Is(Variable("--storage.tsdb.retention.time", ""), &["*[0-9][hdwy]"]),
        ])),
        MayKeep(TSDB, One).by(Memory).when(All(&[Is(TSDB, &["/*"]), Not(&Word("--agent"))])),
        Disposable(&["/etc/*", "*.yml", "*.yaml"]).by(Memory),
        EndsCleanly.by(Memory),
    ],
};

const ROUTES: Variable = Variable("--config.file", "/etc/alertmanager/alertmanager.yml");
const ALERTMANAGER: Profile = Profile {
    images: &["prom/alertmanager", "quay.io/prometheus/alertmanager"],
    facts: &[
        Tools(&[]).by(Memory),
        NOBODY.by(Memory).when(Since(&[0, 17])),
        Folder("/alertmanager", (65534, 65534), 0o755).by(Memory),
        Holds(ROUTES.1, "route:\n  receiver: web.hook\nreceivers:\n- name: web.hook\n").by(Memory),
        Refuses("msg=\"Loading configuration file failed\"")
            .by(Memory)
            .when(All(&[Since(&[0, 16]), Any(&[Not(&Exists(ROUTES)), IsFolder(ROUTES)])])),
        Ipv6(true).by(Memory),
        Answers(&["/", "/-/healthy", "/-/ready", "/metrics"]).by(Memory),
        Options(&[ROUTES.0]).by(Model),
        Options(&["--storage.path"])
            .by(Memory)
            .when(All(&[Set(&[ROUTES.0]), Word("--storage.path=/alertmanager")])),
        MayKeep(Variable("--storage.path", "/alertmanager"), One)
            .by(Memory)
            .when(Not(&Set(&["--cluster.peer"]))),
        Disposable(&["/etc/*", "*.yml", "*.yaml"]).by(Memory),
        EndsCleanly.by(Memory),
    ],
};

const EXPORTER: Profile = Profile {
    images: &["prom/node-exporter", "quay.io/prometheus/node-exporter"],
    facts: &[
        Tools(&[]).by(Memory),
        NOBODY.by(Memory),
        WritesNoMore.by(Memory),
        Ipv6(true).by(Memory),
        Answers(&["/", "/metrics"]).by(Memory),
        Reads(&["GO*"]).by(Memory),
        Options(&["--path.rootfs", "--collector.textfile.directory"]).by(Memory),
        Options(&["--path.procfs"]).by(Memory).when(Word("--path.procfs=/host/proc")),
        Options(&["--path.sysfs"]).by(Memory).when(Word("--path.sysfs=/host/sys")),
        Configuration(&[]).by(Memory),
        Disposable(&["*"]).by(Memory),
    ],
};

const LOKI_IMAGE: Source = File("grafana/loki", "cmd/loki/Dockerfile");
const LOKI_FILE: Variable = Variable("-config.file", "/etc/loki/local-config.yaml");
const LOKI: Profile = Profile {
    images: &["grafana/loki"],
    facts: &[
        Tools(&[]).by(LOKI_IMAGE).when(Before(&[3, 5, 8])),
        NoShell.by(Report("grafana/loki", 20149)).when(Since(&[3, 6])),
        User("loki", 10001, 10001).by(LOKI_IMAGE).when(Since(&[2])),
        Folder("/loki", (10001, 10001), 0o755).by(LOKI_IMAGE),
        Holds(LOKI_FILE.1, "auth_enabled: false\ncommon:\n  path_prefix: /loki\n").by(Memory),
        Refuses("failed parsing config: is a directory").by(Memory).when(IsFolder(LOKI_FILE)),
        Refuses("failed parsing config: does not exist, set config.file for custom config path")
            .by(Memory)
            .when(Not(&Any(&[Exists(LOKI_FILE), Set(&["--config.file"])]))),
        Ipv6(true).by(Memory),
        // Another configuration may put its files elsewhere.
        writes(fixed("/loki"), "mkdir {folder}/rules: {why}")
            .by(Report("grafana/loki", 9753))
            .when(Not(&Any(&[Set(&[LOKI_FILE.0]), Set(&["--config.file"]), IsMounted(LOKI_FILE)]))),
        Answers(&["/ready", "/metrics"]).by(Memory),
        Options(&[LOKI_FILE.0]).by(Model),
        // Another configuration file may name an object store.
        MayKeep(fixed("/loki"), One).by(Memory).when(All(&[
            Is(LOKI_FILE, &[LOKI_FILE.1]),
            Not(&Any(&[Set(&["--config.file"]), Set(&["-target"])])),
        ])),
        Disposable(&["/etc/*", "*.yml", "*.yaml"]).by(Memory),
        EndsCleanly.by(Memory),
    ],
};

const INDICES: Variable = Variable("path.data", "/usr/share/elasticsearch/data");
const SECURITY: &str = "xpack.security.enabled";
const IS_OPEN: Condition =
    Any(&[Is(Variable(SECURITY, ""), &["false"]), All(&[Before(&[8]), Not(&Set(&[SECURITY]))])]);
/// Any other node must pass the bootstrap checks, which the lab does not make.
const IS_SINGLE: Condition = Is(Variable("discovery.type", ""), &["single-node"]);
const ELASTIC: Profile = Profile {
    images: &["elasticsearch", "docker.elastic.co/elasticsearch/elasticsearch"],
    facts: &[
        Tools(&["curl", "nc", "ps", "top"]).by(Memory).when(Since(&[7])),
        // Earlier images start as root and change their user later, which no fact can say.
        User("elasticsearch", 1000, 0).by(Memory).when(Since(&[8])),
        Folder(INDICES.1, (1000, 0), 0o775).by(Memory),
        writes(INDICES, "failed to obtain node locks, tried [{folder}]")
            .by(Memory)
            .when(Since(&[8])),
        locks(INDICES, "failed to obtain node locks, tried [{folder}]")
            .by(Memory)
            .when(All(&[Since(&[5]), Not(&Set(&["node.max_local_storage_nodes"]))])),
        Answers(&["/", "/_cluster/health*", "/_cat/health*"]).by(Memory).when(IS_OPEN),
        Variables(&["discovery.type", SECURITY, "cluster.name", "node.name", "ELASTIC_PASSWORD"])
            .by(Memory)
            .when(IS_SINGLE),
        Keeps(INDICES, One).by(Memory).when(IS_SINGLE),
        Disposable(&["/usr/share/elasticsearch/config*", "*/logs"]).by(Memory),
        AnyWord(&["ELASTIC_PASSWORD*"]).by(Memory),
    ],
};

const PGADMIN_ENTRY: Source = File("pgadmin-org/pgadmin4", "pkg/docker/entrypoint.sh");
const PGADMIN_DATA: Variable = fixed("/var/lib/pgadmin");
const EMAIL: Variable = Variable("PGADMIN_DEFAULT_EMAIL", "");
const HAS_NO_USER: Condition =
    Not(&Any(&[DataSince(&[0]), Set(&["PGADMIN_CONFIG_CONFIG_DATABASE_URI"])]));
const PGADMIN: Profile = Profile {
    images: &["dpage/pgadmin4"],
    facts: &[
        Tools(&[]).by(Memory),
        User("pgadmin", 5050, 0).by(Memory).when(Since(&[4, 16])),
        Folder(PGADMIN_DATA.1, (5050, 0), 0o775).by(Memory),
        Stamp(PGADMIN_DATA, "pgadmin4.db").by(Model),
        Refuses(
            "You need to define the PGADMIN_DEFAULT_EMAIL and PGADMIN_DEFAULT_PASSWORD or \
             PGADMIN_DEFAULT_PASSWORD_FILE environment variables.",
        )
        .by(PGADMIN_ENTRY)
        .when(All(&[HAS_NO_USER, Not(&Set(&[EMAIL.0, "PGADMIN_DEFAULT_PASSWORD"]))])),
        Refuses("PGADMIN_DEFAULT_EMAIL does not appear to be a valid email address.")
            .by(Memory)
            .when(All(&[HAS_NO_USER, Since(&[6]), Not(&Is(EMAIL, &["?*@?*.?*"]))])),
        writes(PGADMIN_DATA, "[Errno {errno}] {Why}: '{folder}/sessions'").by(Memory),
        Ipv6(true).by(Memory).when(Not(&Set(&["PGADMIN_LISTEN_ADDRESS"]))),
        Answers(&["/", "/login", "/misc/ping"]).by(Memory),
        Variables(&["PGADMIN_DEFAULT_PASSWORD*", "PGADMIN_DISABLE_POSTFIX"]).by(Memory),
        // Whether it takes a reserved domain depends on its version and its settings.
        Variables(&[EMAIL.0])
            .by(Memory)
            .when(All(&[Is(EMAIL, &["*@*.*"]), Not(&Is(EMAIL, &["*.local*", "*.test"]))])),
        MayKeep(PGADMIN_DATA, One)
            .by(Memory)
            .when(Not(&Set(&["PGADMIN_CONFIG_CONFIG_DATABASE_URI"]))),
        Disposable(&["/pgadmin4/*", "/certs*"]).by(Memory),
        AnyWord(&["PGADMIN_DEFAULT_PASSWORD*"]).by(Memory),
    ],
};

const JENKINS_HOME: Variable = fixed("/var/jenkins_home");
const JENKINS: Profile = Profile {
    images: &["jenkins/jenkins"],
    facts: &[
        Tools(&["curl", "ps", "top"]).by(Memory).when(Since(&[2, 400])),
        User("jenkins", 1000, 1000).by(Memory),
        Folder(JENKINS_HOME.1, (1000, 1000), 0o755).by(Memory),
        writes(
            JENKINS_HOME,
            "Can not write to {folder}/copy_reference_file.log. Wrong volume permissions?",
        )
        .by(File("jenkinsci/docker", "jenkins.sh")),
        OneWriter(JENKINS_HOME, Second::Damages).by(Memory),
        Answers(&["/login"]).by(Memory),
        Configuration(&["/var/jenkins_home/*", "/usr/share/jenkins*"]).by(Memory),
        Keeps(JENKINS_HOME, One).by(Memory).when(Not(&Set(&["CASC_JENKINS_CONFIG"]))),
        MayKeep(JENKINS_HOME, One).by(Memory).when(Set(&["CASC_JENKINS_CONFIG"])),
    ],
};

const CADDY_IMAGE: Source = File("caddyserver/caddy-docker", "2.11/alpine/Dockerfile");
const CADDYFILE: Variable = Variable("--config", "/etc/caddy/Caddyfile");
const CADDY: Profile = Profile {
    images: &["caddy"],
    facts: &[
        Tools(&["curl"]).by(CADDY_IMAGE).when(Since(&[2, 11])),
        Tools(&[]).by(Memory).when(Before(&[2, 10])),
        Holds(CADDYFILE.1, ":80 {\n\troot * /usr/share/caddy\n\tfile_server\n}\n").by(Memory),
        Refuses("Error: reading config from file: no such file or directory")
            .by(Memory)
            .when(All(&[Is(Variable("--config", ""), &["/*"]), Not(&Exists(CADDYFILE))])),
        Refuses("Error: reading config from file: is a directory")
            .by(Memory)
            .when(All(&[Set(&["--config"]), IsFolder(CADDYFILE)])),
        Options(&["caddy", "--config"]).by(Model),
        Configuration(&["/etc/caddy*", "*Caddyfile*", "*.json"]).by(Memory),
        MayKeep(fixed("/data"), Many).by(Memory),
        Disposable(&["/config*", "/etc/*", "/var/log*"]).by(Memory),
        EndsCleanly.by(Memory),
    ],
};

const KUMA: Profile = Profile {
    images: &["louislam/uptime-kuma"],
    facts: &[
        Tools(&["curl", "ping"]).by(Memory).when(All(&[Since(&[1, 23]), Before(&[2])])),
        writes(Variable("DATA_DIR", "/app/data"), "Error: {ERRNO}: {why}, mkdir '{folder}/upload'")
            .by(Memory),
        Ipv6(true).by(Memory),
        Answers(&["/"]).by(Memory),
        Configuration(&["/app*"]).by(Memory),
        Keeps(Variable("DATA_DIR", "/app/data"), One)
            .by(Memory)
            .when(Is(Variable("UPTIME_KUMA_DB_TYPE", "sqlite"), &["sqlite"])),
        EndsCleanly.by(Memory),
    ],
};

const ROOT_KEYS: &[&str] = &["MINIO_ROOT_USER", "MINIO_ROOT_PASSWORD"];
/// Its tools came and went between releases that the lab does not tell apart.
const MINIO: Profile = Profile {
    images: &["minio/minio", "quay.io/minio/minio"],
    facts: &[
        Refuses(
            "FATAL Unable to validate credentials inherited from the shell environment: Invalid \
             credentials\nHINT: MINIO_ROOT_USER length should be at least 3, and \
             MINIO_ROOT_PASSWORD length at least 8 characters",
        )
        .by(Memory)
        .when(All(&[
            Set(ROOT_KEYS),
            Not(&All(&[
                Is(Variable("MINIO_ROOT_USER", ""), &["???*"]),
                Is(Variable("MINIO_ROOT_PASSWORD", ""), &["????????*"]),
            ])),
        ])),
        Folder("/data", (0, 0), 0o755).by(Memory),
        writes(fixed("/data"), "FATAL Unable to initialize backend: file access denied")
            .by(Memory)
            .when(Word("/data")),
        Answers(&["/minio/health/live", "/minio/health/ready"]).by(Memory),
        Variables(ROOT_KEYS).by(Model).when(Set(ROOT_KEYS)),
        Options(&["server"]).by(Memory).when(Word("/data")),
        Options(&["--console-address"]).by(Memory).when(Word(":9001")),
        // A distributed server names addresses instead of this folder.
        Keeps(fixed("/data"), One).by(Memory).when(Word("/data")),
        AnyWord(&["MINIO_ROOT_USER"]).by(Memory),
        EndsCleanly.by(Memory),
    ],
};

const MSSQL_RIGHTS: Source = Report("microsoft/mssql-docker", 869);
const MSSQL: Variable = fixed("/var/opt/mssql");
const SQL_SERVER: Profile = Profile {
    images: &["mcr.microsoft.com/mssql/server"],
    facts: &[
        User("mssql", 10001, 10001).by(MSSQL_RIGHTS).when(Since(&[2019])),
        Folder(MSSQL.1, (0, 10001), 0o770).by(MSSQL_RIGHTS),
        writes(MSSQL, "sqlservr: Error: The system directory [/.system] could not be created.")
            .by(MSSQL_RIGHTS),
        Refuses("The SQL Server End-User License Agreement (EULA) must be accepted")
            .by(Memory)
            .when(Not(&Any(&[
                Set(&["ACCEPT_EULA"]),
                Word("--accept-eula"),
                Exists(fixed("/var/opt/mssql/mssql.conf")),
            ]))),
        locks(MSSQL, "sqlservr: Another instance of the application is already running.")
            .by(Memory),
        Variables(&["ACCEPT_EULA", "MSSQL_AGENT_ENABLED"]).by(Memory),
        Keeps(Variable("MSSQL_DATA_DIR", "/var/opt/mssql/data"), One).by(Memory),
    ],
};

const NODE_RED_IMAGE: Source = File("node-red/node-red-docker", ".docker/Dockerfile.alpine");
const NODE_RED: Profile = Profile {
    images: &["nodered/node-red"],
    facts: &[
        Tools(&["curl"]).by(NODE_RED_IMAGE),
        User("node-red", 1000, 1000).by(NODE_RED_IMAGE),
        Folder("/data", (1000, 1000), 0o755).by(NODE_RED_IMAGE),
        writes(fixed("/data"), "Error: {ERRNO}: {why}, copyfile '{folder}/settings.js'").by(Memory),
        Ipv6(false).by(Memory).when(Not(&Exists(fixed("/data/settings.js")))),
        Answers(&["/"]).by(NODE_RED_IMAGE),
        Keeps(fixed("/data"), One).by(Memory),
        EndsCleanly.by(Memory),
    ],
};

const PHPMYADMIN: Profile = Profile {
    images: &["phpmyadmin", "phpmyadmin/phpmyadmin"],
    facts: &[
        Tools(&["curl", "ps", "top"]).by(Memory),
        Answers(&["/"]).by(Memory),
        Variables(&["PMA_HOST", "PMA_PORT", "PMA_USER", "PMA_PASSWORD"]).by(Memory),
        Variables(&["PMA_ARBITRARY", "MYSQL_ROOT_PASSWORD", "UPLOAD_LIMIT"]).by(Memory),
        Disposable(&["/sessions", "/etc/*"]).by(Memory),
    ],
};

const QDRANT: Profile = Profile {
    images: &["qdrant/qdrant"],
    facts: &[
        Tools(&[]).by(File("qdrant/qdrant", "Dockerfile")),
        Answers(&["/", "/healthz", "/livez", "/readyz"]).by(Memory),
        Variables(&["QDRANT__SERVICE__API_KEY"]).by(Memory),
        Keeps(fixed("/qdrant/storage"), One).by(Memory).when(Not(&Any(&[
            Set(&["QDRANT__CLUSTER__ENABLED"]),
            Set(&["QDRANT__STORAGE__STORAGE_PATH"]),
        ]))),
        AnyWord(&["QDRANT__SERVICE__API_KEY"]).by(Memory),
    ],
};

const VAULT: Variable = Variable("DATA_FOLDER", "/data");
const VAULTWARDEN: Profile = Profile {
    images: &["vaultwarden/server"],
    facts: &[
        Tools(&["curl"]).by(Memory),
        Refuses("[vaultwarden][ERROR] No persistent volume!")
            .by(Report("Qballjos/portainer_templates", 64))
            .when(Not(&Any(&[
                IsMounted(VAULT),
                Set(&["DATA_FOLDER"]),
                Set(&["I_REALLY_WANT_VOLATILE_STORAGE"]),
            ]))),
        writes(VAULT, "[vaultwarden][ERROR] Error creating private key: {Why}").by(Memory),
        Answers(&["/", "/alive"]).by(Memory),
        Keeps(VAULT, One)
            .by(Memory)
            .when(Not(&Any(&[Set(&["DATABASE_URL"]), Set(&["DATABASE_URL_FILE"])]))),
        MayKeep(VAULT, Many)
            .by(Memory)
            .when(Any(&[Set(&["DATABASE_URL"]), Set(&["DATABASE_URL_FILE"])])),
        AnyWord(&["ADMIN_TOKEN"]).by(Memory),
    ],
};
