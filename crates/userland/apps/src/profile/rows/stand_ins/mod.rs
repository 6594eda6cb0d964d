//! The rows of the other images whose server is a stand-in.

mod sources;

use self::sources::*;
use crate::profile::Fact::*;
use crate::profile::Source::{Model, Report};
use crate::profile::Writers::{Many, One};
use crate::profile::condition::Condition::{self, *};
use crate::profile::condition::{Variable, fixed};
use crate::profile::{Fact, Profile, SecondWriter};

#[rustfmt::skip]
pub(super) static ALL: &[Profile] = &[
    GRAFANA, PROMETHEUS, ALERTMANAGER, EXPORTER, LOKI, ELASTIC, PGADMIN, JENKINS, CADDY, KUMA,
    MINIO, SQL_SERVER, NODE_RED, PHPMYADMIN, QDRANT, VAULTWARDEN,
];

pub(super) const fn writes(folder: Variable, says: &'static str) -> Fact {
    Writes { folder, says }
}

pub(super) const fn locks(folder: Variable, says: &'static str) -> Fact {
    OneWriter(folder, SecondWriter::Locked { says, tries: 1 })
}

const NOBODY: Fact = User("nobody", 65534, 65534);

const GRAFANA_DATA: Variable = Variable("GF_PATHS_DATA", "/var/lib/grafana");
const GRAFANA_FILE: Variable = Variable("GF_DATABASE_PATH", "");
const GRAFANA: Profile = Profile {
    images: &["grafana/grafana", "grafana/grafana-oss", "grafana/grafana-enterprise"],
    facts: &[
        Tools(&["curl"]).by(GRAFANA_IMAGE).when(Since(&[10])),
        User("grafana", 472, 0).by(GRAFANA_IMAGE).when(Since(&[7, 3])),
        Folder("/var/lib/grafana", (472, 0), 0o777).by(GRAFANA_IMAGE),
        writes(GRAFANA_DATA, "GF_PATHS_DATA='{folder}' is not writable.")
            .by(GRAFANA_RUN)
            .when(Since(&[5, 1])),
        Refuses(
            "ERROR: Both GF_SECURITY_ADMIN_PASSWORD and GF_SECURITY_ADMIN_PASSWORD__FILE are set \
             (but are exclusive)",
        )
        .by(GRAFANA_RUN)
        .when(Set(&["GF_SECURITY_ADMIN_PASSWORD", "GF_SECURITY_ADMIN_PASSWORD__FILE"])),
        Refuses(
            "ERROR: Both GF_SECURITY_ADMIN_USER and GF_SECURITY_ADMIN_USER__FILE are set \
             (but are exclusive)",
        )
        .by(GRAFANA_RUN)
        .when(Set(&["GF_SECURITY_ADMIN_USER", "GF_SECURITY_ADMIN_USER__FILE"])),
        Ipv6(true).by(GRAFANA_SERVER),
        Answers(&["/", "/login"]).by(GRAFANA_ROUTES),
        Answers(&["/api/health"]).by(GRAFANA_SERVER),
        Reads(&["GF_*"]).by(GRAFANA_SETTINGS),
        // The server ends if a value names a file that it cannot read.
        Variables(&["GF_SECURITY_ADMIN_*"]).by(GRAFANA_VALUES).when(Not(&Any(&[
            Is(Variable("GF_SECURITY_ADMIN_USER", ""), &["*$__file{*"]),
            Is(Variable("GF_SECURITY_ADMIN_PASSWORD", ""), &["*$__file{*"]),
        ]))),
        Variables(&["GF_USERS_ALLOW_*", "GF_AUTH_ANONYMOUS_*"]).by(GRAFANA_SETTINGS),
        Variables(&["GF_ANALYTICS_*"]).by(GRAFANA_SETTINGS),
        Variables(&["GF_LOG_LEVEL"]).by(GRAFANA_LOG),
        Variables(&["GF_PATHS_DATA"]).by(Model),
        Configuration(&[
            "/etc/grafana*",
            "/usr/share/grafana*",
            "/var/lib/grafana/*",
            "/run.sh",
            "*.ini",
            "*.db",
        ])
        .by(GRAFANA_IMAGE),
        MayKeep(GRAFANA_DATA, One).by(GRAFANA_MANUAL).when(All(&[
            Is(Variable("GF_DATABASE_TYPE", "sqlite3"), &["sqlite3"]),
            Not(&Any(&[Set(&["GF_DATABASE_URL"]), Set(&["GF_DATABASE_URL__FILE"])])),
            Not(&Set(&["GF_DATABASE_TYPE__FILE"])),
            Any(&[Not(&Is(GRAFANA_FILE, &["/*"])), Is(GRAFANA_FILE, &["/var/lib/grafana/*"])]),
        ])),
        Disposable(&["/etc/*", "/var/log*", "*/plugins*"]).by(GRAFANA_IMAGE),
        Disposable(&["*/dashboards*"]).by(GRAFANA_DASHBOARDS),
        AnyWord(&["GF_SECURITY_ADMIN_*"]).by(GRAFANA_SETTINGS),
        EndsCleanly.by(GRAFANA_MAIN),
    ],
};

const TSDB: Variable = Variable("--storage.tsdb.path", "/prometheus");
const RETENTION: Variable = Variable("--storage.tsdb.retention.time", "");
const SCRAPES: Variable = Variable("--config.file", "/etc/prometheus/prometheus.yml");
/// An agent has no database, and writes its log of samples in a folder of its own.
const IS_AGENT: Condition = Any(&[
    Word("--agent"),
    All(&[Before(&[3]), Is(Variable("--enable-feature", ""), &["*agent*"])]),
]);
const WRITES_AT_TSDB: Condition = Not(&Set(&["--storage.agent.path"]));
const PROMETHEUS: Profile = Profile {
    images: &["prom/prometheus", "quay.io/prometheus/prometheus"],
    facts: &[
        Tools(&[]).by(PROMETHEUS_IMAGE),
        NOBODY.by(PROMETHEUS_IMAGE).when(Since(&[2])),
        Folder("/prometheus", (65534, 65534), 0o775).by(PROMETHEUS_IMAGE_3_3).when(Since(&[3, 3])),
        Folder("/prometheus", (65534, 65534), 0o755)
            .by(PROMETHEUS_IMAGE)
            .when(All(&[Since(&[2]), Before(&[3, 3])])),
        Folder("/etc/prometheus", (65534, 65534), 0o755).by(PROMETHEUS_IMAGE).when(Since(&[2])),
        Holds(SCRAPES.1, "global:\n  scrape_interval: 15s\n").by(PROMETHEUS_EXAMPLE),
        Refuses("msg=\"Error loading config (--config.file)\" err=\"no such file or directory\"")
            .by(PROMETHEUS_MAIN)
            .when(All(&[Since(&[2]), Not(&Exists(SCRAPES))])),
        Refuses("msg=\"Error loading config (--config.file)\" err=\"is a directory\"")
            .by(PROMETHEUS_MAIN)
            .when(IsFolder(SCRAPES)),
        writes(
            TSDB,
            "err=\"open {folder}/queries.active: {why}\"\n\
             panic: Unable to create mmap-ed active query log",
        )
        .by(PROMETHEUS_QUERIES)
        .when(All(&[Since(&[2]), WRITES_AT_TSDB])),
        WritesNoMore.by(PROMETHEUS_MAIN).when(All(&[Since(&[2]), WRITES_AT_TSDB])),
        locks(TSDB, "opening storage failed: lock DB directory: resource temporarily unavailable")
            .by(PROMETHEUS_LOCK)
            .when(All(&[WRITES_AT_TSDB, Not(&Word("--storage.tsdb.no-lockfile"))])),
        Ipv6(true).by(PROMETHEUS_WEB),
        Answers(&["/", "/-/healthy", "/-/ready", "/metrics"]).by(PROMETHEUS_WEB),
        Reads(&["GO*", "DEBUG"]).by(PROMETHEUS_MAIN),
        // A command replaces the image's own, so it is sound only if it names the file again.
        Options(&[SCRAPES.0, TSDB.0, "--web.console.templates", "--web.console.libraries"])
            .by(PROMETHEUS_MAIN)
            .when(Set(&[SCRAPES.0])),
        Options(&["--web.enable-lifecycle"])
            .by(PROMETHEUS_MAIN)
            .when(All(&[Set(&[SCRAPES.0]), Word("--web.enable-lifecycle")])),
        Options(&["--storage.tsdb.retention.time"]).by(PROMETHEUS_MAIN).when(All(&[
            Set(&[SCRAPES.0]),
            Since(&[2, 7]),
            Is(RETENTION, &["*[0-9][hdwy]"]),
            Not(&Is(RETENTION, &["*[!0-9]?*"])),
        ])),
        MayKeep(TSDB, One).by(PROMETHEUS_MANUAL).when(All(&[Is(TSDB, &["/*"]), Not(&IS_AGENT)])),
        Disposable(&["/etc/*", "*.yml", "*.yaml"]).by(PROMETHEUS_MANUAL),
        EndsCleanly.by(PROMETHEUS_MAIN),
    ],
};

const ROUTES: Variable = Variable("--config.file", "/etc/alertmanager/alertmanager.yml");
const SILENCES: Variable = Variable("--storage.path", "/alertmanager");
const ALERTMANAGER: Profile = Profile {
    images: &["prom/alertmanager", "quay.io/prometheus/alertmanager"],
    facts: &[
        Tools(&[]).by(ALERTS_IMAGE),
        NOBODY.by(ALERTS_IMAGE).when(Since(&[0, 16])),
        Folder("/alertmanager", (65534, 65534), 0o775).by(ALERTS_IMAGE).when(Since(&[0, 29])),
        Folder("/alertmanager", (65534, 65534), 0o755).by(ALERTS_IMAGE_0_28).when(Before(&[0, 29])),
        Holds(ROUTES.1, "route:\n  receiver: web.hook\nreceivers:\n- name: web.hook\n")
            .by(ALERTS_EXAMPLE),
        Refuses("msg=\"Loading configuration file failed\"")
            .by(ALERTS_LOADER)
            .when(All(&[Since(&[0, 16]), Any(&[Not(&Exists(ROUTES)), IsFolder(ROUTES)])])),
        Ipv6(true).by(ALERTS_MAIN),
        Answers(&["/"]).by(ALERTS_PAGE),
        Answers(&["/-/healthy", "/-/ready", "/metrics"]).by(ALERTS_SERVER),
        Options(&[ROUTES.0]).by(Model),
        Options(&["--storage.path"])
            .by(ALERTS_IMAGE)
            .when(All(&[Set(&[ROUTES.0]), Word("--storage.path=/alertmanager")])),
        MayKeep(SILENCES, One)
            .by(ALERTS_MAIN)
            .when(All(&[Is(SILENCES, &["/*"]), Not(&Set(&["--cluster.peer"]))])),
        Disposable(&["/etc/*", "*.yml", "*.yaml"]).by(ALERTS_IMAGE),
        EndsCleanly.by(ALERTS_MAIN),
    ],
};

const EXPORTER: Profile = Profile {
    images: &["prom/node-exporter", "quay.io/prometheus/node-exporter"],
    facts: &[
        Tools(&[]).by(EXPORTER_IMAGE),
        NOBODY.by(EXPORTER_IMAGE).when(Since(&[0, 15])),
        WritesNoMore.by(EXPORTER_MAIN),
        Ipv6(true).by(EXPORTER_MAIN),
        Answers(&["/", "/metrics"]).by(EXPORTER_MAIN),
        Reads(&["GO*"]).by(EXPORTER_MAIN).when(Not(&Set(&["--collector.supervisord"]))),
        // `--path.procfs` and `--path.sysfs` end the server unless they name a mounted folder.
        Options(&["--path.rootfs"]).by(EXPORTER_PATHS).when(Since(&[0, 17])),
        Options(&["--collector.textfile.directory"]).by(EXPORTER_TEXTS),
        Configuration(&[]).by(EXPORTER_MAIN).when(Not(&Set(&["--web.config*"]))),
        Disposable(&["*"]).by(EXPORTER_MANUAL),
    ],
};

const LOKI_FILE: Variable = Variable("-config.file", "/etc/loki/local-config.yaml");
const LOKI: Profile = Profile {
    images: &["grafana/loki"],
    facts: &[
        Tools(&[]).by(LOKI_IMAGE_3_5).when(Before(&[3, 5, 8])),
        NoShell.by(LOKI_IMAGE).when(Since(&[3, 6])),
        User("loki", 10001, 10001).by(LOKI_IMAGE).when(Since(&[2])),
        Folder("/loki", (10001, 10001), 0o755).by(LOKI_IMAGE),
        Holds(LOKI_FILE.1, "auth_enabled: false\ncommon:\n  path_prefix: /loki\n").by(LOKI_EXAMPLE),
        Refuses("failed parsing config: is a directory").by(LOKI_LOADER).when(IsFolder(LOKI_FILE)),
        Refuses("failed parsing config: does not exist, set config.file for custom config path")
            .by(LOKI_LOADER)
            .when(Not(&Any(&[
                Exists(LOKI_FILE),
                Set(&["--config.file"]),
                Is(LOKI_FILE, &["*,*"]),
            ]))),
        Ipv6(true).by(LOKI_SERVER),
        // Another configuration may put its files elsewhere.
        writes(fixed("/loki"), "mkdir {folder}/rules: {why}")
            .by(Report("grafana/loki", 9753))
            .when(Not(&Any(&[Set(&[LOKI_FILE.0]), Set(&["--config.file"]), IsMounted(LOKI_FILE)]))),
        Answers(&["/ready"]).by(LOKI_MAIN),
        Answers(&["/metrics"]).by(LOKI_SERVER),
        Options(&[LOKI_FILE.0]).by(Model),
        // Another configuration file may name an object store.
        MayKeep(fixed("/loki"), One).by(LOKI_EXAMPLE).when(All(&[
            Is(LOKI_FILE, &[LOKI_FILE.1]),
            Not(&Any(&[Set(&["--config.file"]), Set(&["-target"])])),
        ])),
        Disposable(&["/etc/*", "*.yml", "*.yaml"]).by(LOKI_IMAGE),
        EndsCleanly.by(LOKI_MAIN),
    ],
};

const INDICES: Variable = Variable("path.data", "/usr/share/elasticsearch/data");
const SECURITY: &str = "xpack.security.enabled";
const IS_OPEN: Condition =
    Any(&[Is(Variable(SECURITY, ""), &["false"]), All(&[Before(&[8]), Not(&Set(&[SECURITY]))])]);
/// Any other node must pass the bootstrap checks, which the lab does not make.
const IS_SINGLE: Condition = Is(Variable("discovery.type", ""), &["single-node"]);
/// The setting may list several folders, and it has two further spellings.
const INDICES_ARE_KNOWN: Condition = Not(&Any(&[
    Is(INDICES, &["*,*", "[!/]*"]),
    Set(&["ES_SETTING_PATH_DATA"]),
    Set(&["-Epath.data"]),
]));
const ELASTIC: Profile = Profile {
    images: &["elasticsearch", "docker.elastic.co/elasticsearch/elasticsearch"],
    facts: &[
        Tools(&["curl", "nc", "ps", "top"]).by(ELASTIC_IMAGE).when(Since(&[7])),
        // Earlier images start as root and change their user later, which no fact can say.
        User("elasticsearch", 1000, 0).by(ELASTIC_IMAGE).when(Since(&[8])),
        Folder(INDICES.1, (1000, 0), 0o775).by(ELASTIC_IMAGE),
        writes(INDICES, "failed to obtain node locks, tried [{folder}]")
            .by(ELASTIC_LOCK)
            .when(All(&[Since(&[8]), INDICES_ARE_KNOWN])),
        locks(INDICES, "failed to obtain node locks, tried [{folder}]").by(ELASTIC_LOCK).when(All(
            &[Since(&[5]), INDICES_ARE_KNOWN, Not(&Set(&["node.max_local_storage_nodes"]))],
        )),
        Answers(&["/"]).by(ELASTIC_MANUAL).when(IS_OPEN),
        Answers(&["/_cluster/health*"]).by(ELASTIC_HEALTH).when(IS_OPEN),
        Answers(&["/_cat/health*"]).by(ELASTIC_CAT).when(IS_OPEN),
        Variables(&["discovery.type"]).by(ELASTIC_LOCAL).when(IS_SINGLE),
        Variables(&[SECURITY])
            .by(ELASTIC_LOCAL)
            .when(All(&[IS_SINGLE, Is(Variable(SECURITY, ""), &["true", "false"])])),
        Variables(&["cluster.name"])
            .by(ELASTIC_NAME)
            .when(All(&[IS_SINGLE, Not(&Is(Variable("cluster.name", ""), &["", "*:*"]))])),
        Variables(&["node.name"]).by(ELASTIC_EXAMPLE).when(IS_SINGLE),
        Variables(&["ELASTIC_PASSWORD"]).by(ELASTIC_ENTRY).when(IS_SINGLE),
        Keeps(INDICES, One).by(ELASTIC_MANUAL).when(All(&[IS_SINGLE, INDICES_ARE_KNOWN])),
        Disposable(&["*.yml", "*.properties", "*/jvm.options*", "*/logs"]).by(ELASTIC_MANUAL),
        // Since 8, a secured server writes its certificates and keys among its settings.
        Disposable(&["/usr/share/elasticsearch/config*"])
            .by(ELASTIC_MANUAL)
            .when(Any(&[Before(&[8]), IS_OPEN])),
        AnyWord(&["ELASTIC_PASSWORD"]).by(ELASTIC_ENTRY),
    ],
};

const PGADMIN_DATA: Variable = fixed("/var/lib/pgadmin");
const EMAIL: Variable = Variable("PGADMIN_DEFAULT_EMAIL", "");
const PGADMIN_PASSWORDS: &[&str] = &["PGADMIN_DEFAULT_PASSWORD", "PGADMIN_DEFAULT_PASSWORD_FILE"];
const HAS_NO_USER: Condition =
    Not(&Any(&[DataSince(&[0]), Set(&["PGADMIN_CONFIG_CONFIG_DATABASE_URI"])]));
const PGADMIN: Profile = Profile {
    images: &["dpage/pgadmin4"],
    facts: &[
        Tools(&[]).by(PGADMIN_IMAGE),
        User("pgadmin", 5050, 0).by(PGADMIN_IMAGE).when(Since(&[6, 8])),
        User("pgadmin", 5050, 5050)
            .by(PGADMIN_IMAGE_4)
            .when(All(&[Since(&[4, 16]), Before(&[6, 8])])),
        Folder(PGADMIN_DATA.1, (5050, 0), 0o775).by(PGADMIN_IMAGE).when(Since(&[6, 8])),
        Folder(PGADMIN_DATA.1, (5050, 5050), 0o755)
            .by(PGADMIN_IMAGE_4)
            .when(All(&[Since(&[4, 16]), Before(&[6, 8])])),
        Stamp(PGADMIN_DATA, "pgadmin4.db").by(Model),
        Refuses(
            "You need to define the PGADMIN_DEFAULT_EMAIL and PGADMIN_DEFAULT_PASSWORD or \
             PGADMIN_DEFAULT_PASSWORD_FILE environment variables.",
        )
        .by(PGADMIN_ENTRY)
        .when(All(&[HAS_NO_USER, Not(&Set(&[EMAIL.0, "PGADMIN_DEFAULT_PASSWORD"]))])),
        Refuses("PGADMIN_DEFAULT_EMAIL does not appear to be a valid email address.")
            .by(PGADMIN_ENTRY)
            .when(All(&[
                HAS_NO_USER,
                Since(&[6]),
                Not(&Is(EMAIL, &["?*@?*.?*"])),
                Not(&Is(Variable("PGADMIN_CONFIG_GLOBALLY_DELIVERABLE", ""), &["False"])),
            ])),
        writes(PGADMIN_DATA, "[Errno {errno}] {Why}: '{folder}/sessions'")
            .by(PGADMIN_FOLDERS)
            .when(Not(&Any(&[
                Set(&["PGADMIN_CONFIG_DATA_DIR"]),
                Set(&["PGADMIN_CONFIG_SESSION_DB_PATH"]),
            ]))),
        Ipv6(true).by(PGADMIN_ENTRY).when(Not(&Set(&["PGADMIN_LISTEN_ADDRESS"]))),
        Answers(&["/"]).by(PGADMIN_ROOT),
        Answers(&["/login"]).by(PGADMIN_LOGIN),
        Answers(&["/misc/ping"]).by(PGADMIN_PING),
        Variables(&["PGADMIN_DISABLE_POSTFIX"]).by(PGADMIN_ENTRY),
        Variables(PGADMIN_PASSWORDS)
            .by(PGADMIN_ENTRY)
            .when(All(&[Since(&[6, 11]), Not(&Set(PGADMIN_PASSWORDS))])),
        Variables(&["PGADMIN_DEFAULT_PASSWORD"]).by(PGADMIN_ENTRY_6).when(Before(&[6, 11])),
        // Whether it takes a reserved domain depends on its version and its settings.
        Variables(&[EMAIL.0]).by(PGADMIN_DOMAINS).when(All(&[
            Is(EMAIL, &["*@*.*"]),
            Not(&Is(EMAIL, &["*.local*", "*.test", "*.arpa", "*.invalid", "*.onion"])),
            Not(&Is(EMAIL, &["*[ \",]*", "*@*[@_]*", "*..*"])),
        ])),
        MayKeep(PGADMIN_DATA, One).by(PGADMIN_MANUAL).when(Not(&Any(&[
            Set(&["PGADMIN_CONFIG_CONFIG_DATABASE_URI"]),
            Set(&["PGADMIN_CONFIG_CONFIG_DATABASE_URI_FILE"]),
            Set(&["PGADMIN_CONFIG_DATA_DIR"]),
            Set(&["PGADMIN_CONFIG_SQLITE_PATH"]),
        ]))),
        Disposable(&["/pgadmin4/*", "/certs*"]).by(PGADMIN_MANUAL),
        AnyWord(&["PGADMIN_DEFAULT_PASSWORD"]).by(PGADMIN_ENTRY),
    ],
};

const JENKINS_HOME: Variable = Variable("JENKINS_HOME", "/var/jenkins_home");
const JENKINS: Profile = Profile {
    images: &["jenkins/jenkins"],
    facts: &[
        Tools(&["curl", "ps", "top"]).by(JENKINS_IMAGE).when(Since(&[2, 400])),
        User("jenkins", 1000, 1000).by(JENKINS_IMAGE),
        Folder(JENKINS_HOME.1, (1000, 1000), 0o755).by(JENKINS_IMAGE),
        // The image fixes the place of this log, so it does not move with the home.
        writes(
            fixed(JENKINS_HOME.1),
            "Can not write to {folder}/copy_reference_file.log. Wrong volume permissions?",
        )
        .by(JENKINS_ENTRY)
        .when(Not(&Set(&["COPY_REFERENCE_FILE_LOG"]))),
        OneWriter(JENKINS_HOME, SecondWriter::Damages).by(JENKINS_TWICE),
        Answers(&["/login"]).by(JENKINS_CHART),
        Configuration(&[
            "/var/jenkins_home/*",
            "/usr/share/jenkins*",
            "/usr/local/bin",
            "/usr/local/bin/jenkins*",
            "/opt",
            "/opt/java*",
        ])
        .by(JENKINS_IMAGE)
        .when(Is(JENKINS_HOME, &[JENKINS_HOME.1])),
        Keeps(JENKINS_HOME, One).by(JENKINS_MANUAL).when(Not(&Set(&["CASC_JENKINS_CONFIG"]))),
        MayKeep(JENKINS_HOME, One).by(JENKINS_AS_CODE).when(Set(&["CASC_JENKINS_CONFIG"])),
    ],
};

const CADDYFILE: Variable = Variable("--config", "/etc/caddy/Caddyfile");
const CADDY: Profile = Profile {
    images: &["caddy"],
    facts: &[
        Tools(&["curl"]).by(CADDY_IMAGE).when(Since(&[2, 11])),
        Tools(&[]).by(CADDY_IMAGE_2_9).when(Before(&[2, 10])),
        Holds(CADDYFILE.1, ":80 {\n\troot * /usr/share/caddy\n\tfile_server\n}\n")
            .by(CADDY_EXAMPLE),
        Refuses("Error: reading config from file: no such file or directory")
            .by(CADDY_MAIN)
            .when(All(&[Is(Variable("--config", ""), &["/*"]), Not(&Exists(CADDYFILE))])),
        Refuses("Error: reading config from file: is a directory")
            .by(CADDY_MAIN)
            .when(All(&[Set(&["--config"]), IsFolder(CADDYFILE)])),
        Options(&["caddy", "--config"]).by(Model),
        // Other files matter only if the configuration names them, and that is then noted itself.
        Configuration(&["/etc/caddy*", "*Caddyfile*", "*.json"])
            .by(CADDY_MAIN)
            .when(Is(CADDYFILE, &["/etc/caddy/*"])),
        // `AppDataDir` in its `storage.go` reads this variable.
        MayKeep(Variable("XDG_DATA_HOME", "/data"), Many).by(CADDY_MANUAL),
        Disposable(&["/etc/*"]).by(CADDY_MANUAL),
        // A server that resumes starts with the configuration that it has saved there.
        Disposable(&["/config*"])
            .by(CADDY_MANUAL)
            .when(Not(&Any(&[Set(&["--resume"]), Word("-r")]))),
        Disposable(&["/var/log*"]).by(CADDY_LOGS),
        EndsCleanly.by(CADDY_EXIT),
    ],
};

const KUMA_DATA: Variable = Variable("DATA_DIR", "/app/data");
const KUMA: Profile = Profile {
    images: &["louislam/uptime-kuma"],
    facts: &[
        Tools(&["curl", "ping"]).by(KUMA_BASE).when(All(&[Since(&[1, 23]), Before(&[2])])),
        writes(KUMA_DATA, "Error: {ERRNO}: {why}, mkdir '{folder}/upload'")
            .by(KUMA_DATABASE)
            .when(Not(&Set(&["--data-dir"]))),
        Ipv6(true).by(KUMA_SETTINGS).when(Not(&Any(&[
            Set(&["--host"]),
            Set(&["UPTIME_KUMA_HOST"]),
            Set(&["HOST"]),
        ]))),
        Answers(&["/"]).by(KUMA_SERVER),
        Configuration(&["/app*"]).by(KUMA_IMAGE),
        Keeps(KUMA_DATA, One).by(KUMA_DATABASE).when(All(&[
            Is(KUMA_DATA, &["/*"]),
            Not(&Set(&["--data-dir"])),
            Any(&[Before(&[2]), Is(Variable("UPTIME_KUMA_DB_TYPE", "sqlite"), &["sqlite"])]),
        ])),
        EndsCleanly.by(KUMA_SERVER),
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
        .by(MINIO_ERRORS)
        .when(All(&[
            Set(ROOT_KEYS),
            Not(&All(&[
                Is(Variable("MINIO_ROOT_USER", ""), &["???*"]),
                Is(Variable("MINIO_ROOT_PASSWORD", ""), &["????????*"]),
            ])),
        ])),
        Folder("/data", (0, 0), 0o755).by(MINIO_IMAGE),
        writes(fixed("/data"), "FATAL Unable to initialize backend: file access denied")
            .by(MINIO_STORAGE)
            .when(Word("/data")),
        Answers(&["/minio/health/live", "/minio/health/ready"]).by(MINIO_HEALTH),
        Variables(ROOT_KEYS).by(Model).when(Set(ROOT_KEYS)),
        Options(&["server"]).by(MINIO_MANUAL).when(Word("/data")),
        Options(&["--console-address"]).by(MINIO_MANUAL).when(Word(":9001")),
        // A distributed server names addresses instead of this folder.
        Keeps(fixed("/data"), One).by(MINIO_MANUAL).when(Word("/data")),
        AnyWord(&["MINIO_ROOT_USER"])
            .by(MINIO_KEYS)
            .when(Is(Variable("MINIO_ROOT_USER", ""), &["???*"])),
        EndsCleanly.by(MINIO_SIGNALS),
    ],
};

const MSSQL: Variable = fixed("/var/opt/mssql");
const SQL_SERVER: Profile = Profile {
    images: &["mcr.microsoft.com/mssql/server"],
    facts: &[
        // The group was root's until CU11 of 2022, which the lab does not tell apart.
        User("mssql", 10001, 10001).by(MSSQL_RIGHTS).when(Since(&[2019])),
        Folder(MSSQL.1, (0, 10001), 0o770).by(MSSQL_RIGHTS),
        writes(MSSQL, "sqlservr: Error: The system directory [/.system] could not be created.")
            .by(MSSQL_RIGHTS),
        Refuses("The SQL Server End-User License Agreement (EULA) must be accepted")
            .by(MSSQL_LICENCE)
            .when(Not(&Any(&[
                Set(&["ACCEPT_EULA"]),
                Word("--accept-eula"),
                Exists(fixed("/var/opt/mssql/mssql.conf")),
            ]))),
        locks(MSSQL, "sqlservr: Another instance of the application is already running.")
            .by(MSSQL_LOCK),
        Variables(&["ACCEPT_EULA"]).by(MSSQL_VARIABLES),
        Variables(&["MSSQL_AGENT_ENABLED"])
            .by(MSSQL_CHART)
            .when(Is(Variable("MSSQL_AGENT_ENABLED", ""), &["true", "false"])),
        Keeps(Variable("MSSQL_DATA_DIR", "/var/opt/mssql/data"), One).by(MSSQL_MANUAL),
    ],
};

const NODE_RED: Profile = Profile {
    images: &["nodered/node-red"],
    facts: &[
        Tools(&["curl"]).by(NODE_RED_IMAGE),
        User("node-red", 1000, 1000).by(NODE_RED_IMAGE),
        Folder("/data", (1000, 0), 0o775).by(NODE_RED_IMAGE),
        writes(fixed("/data"), "Error: {ERRNO}: {why}, copyfile '{folder}/settings.js'")
            .by(NODE_RED_MAIN),
        Ipv6(false).by(NODE_RED_MAIN).when(Not(&Exists(fixed("/data/settings.js")))),
        Answers(&["/"]).by(NODE_RED_CHECK),
        Keeps(fixed("/data"), One).by(NODE_RED_MANUAL),
    ],
};

const PHPMYADMIN: Profile = Profile {
    images: &["phpmyadmin", "phpmyadmin/phpmyadmin"],
    facts: &[
        // Debian's `apache2` depends on `procps`.
        Tools(&["curl", "ps", "top"]).by(PMA_BASE),
        Answers(&["/"]).by(PMA_MANUAL),
        Variables(&["PMA_HOST", "PMA_PORT", "PMA_USER", "PMA_PASSWORD", "PMA_ARBITRARY"])
            .by(PMA_SETTINGS),
        Variables(&["MYSQL_ROOT_PASSWORD"]).by(PMA_ENTRY),
        Variables(&["UPLOAD_LIMIT"]).by(PMA_IMAGE),
        Disposable(&["/sessions", "/etc/*"]).by(PMA_MANUAL),
    ],
};

const QDRANT: Profile = Profile {
    images: &["qdrant/qdrant"],
    facts: &[
        Tools(&[]).by(QDRANT_IMAGE),
        Answers(&["/"]).by(QDRANT_SERVER),
        Answers(&["/healthz", "/livez", "/readyz"]).by(QDRANT_HEALTH).when(Since(&[1, 5])),
        Variables(&["QDRANT__SERVICE__API_KEY"]).by(QDRANT_SETTINGS),
        Keeps(fixed("/qdrant/storage"), One).by(QDRANT_DEFAULTS).when(Not(&Any(&[
            Not(&Is(Variable("QDRANT__CLUSTER__ENABLED", "false"), &["false"])),
            Set(&["QDRANT__STORAGE__STORAGE_PATH"]),
        ]))),
        AnyWord(&["QDRANT__SERVICE__API_KEY"]).by(QDRANT_SETTINGS),
    ],
};

const VAULT: Variable = Variable("DATA_FOLDER", "/data");
const VAULT_IS_LOCAL: Condition = Not(&Is(VAULT, &["s3://*"]));
/// The address of the database may also name a file of SQLite in the usual folder.
const VAULT_HAS_DATABASE: Condition = Any(&[
    Not(&Any(&[Set(&["DATABASE_URL"]), Set(&["DATABASE_URL_FILE"])])),
    Is(Variable("DATABASE_URL", ""), &["data/*", "./data/*", "/data/*", "sqlite:*/data/*"]),
]);
const VAULTWARDEN: Profile = Profile {
    images: &["vaultwarden/server"],
    facts: &[
        Tools(&["curl"]).by(VAULT_IMAGE),
        Refuses("[vaultwarden][ERROR] No persistent volume!").by(VAULT_MAIN).when(Not(&Any(&[
            Before(&[1, 25, 1]),
            IsMounted(VAULT),
            Set(&["DATA_FOLDER"]),
            Set(&["I_REALLY_WANT_VOLATILE_STORAGE"]),
        ]))),
        writes(VAULT, "[vaultwarden][ERROR] Error creating private key: {Why}")
            .by(VAULT_MAIN)
            .when(VAULT_IS_LOCAL),
        Answers(&["/", "/alive"]).by(VAULT_WEB),
        Keeps(VAULT, One).by(VAULT_SETTINGS).when(All(&[VAULT_IS_LOCAL, VAULT_HAS_DATABASE])),
        MayKeep(VAULT, Many)
            .by(VAULT_SETTINGS)
            .when(All(&[VAULT_IS_LOCAL, Not(&VAULT_HAS_DATABASE)])),
        // A token that begins like a hash ends the server unless it is a whole one.
        AnyWord(&["ADMIN_TOKEN"])
            .by(VAULT_SETTINGS)
            .when(Not(&Is(Variable("ADMIN_TOKEN", ""), &["$argon2*"]))),
    ],
};
