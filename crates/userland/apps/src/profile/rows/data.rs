//! The rows of the modelled data servers.

use crate::profile::Fact::*;
use crate::profile::Source::{self, *};
use crate::profile::Writers::One;
use crate::profile::condition::Condition::{self, *};
use crate::profile::condition::{Variable, fixed};
use crate::profile::{Profile, Second};

pub(super) const ALL: &[&Profile] =
    &[&POSTGRES, &MYSQL, &MARIADB, &MONGO, &REDIS, &RABBITMQ, &MEMCACHED];

/// These images start as root, and their entry scripts change to this user and group.
const SERVER: (u32, u32) = (999, 999);

const POSTGRES_IMAGE: Source = File("docker-library/postgres", "Dockerfile-debian.template");
const PGDATA: Variable = Variable("PGDATA", "/var/lib/postgresql/data");

/// A database has its first scripts, configuration, logs and sockets here.
pub(super) const BESIDE_DATA: &[&str] =
    &["/docker-entrypoint-initdb.d*", "/etc/*", "*.conf", "/var/log*", "/var/run/*", "/run/*"];

pub(crate) static POSTGRES: Profile = Profile {
    images: &["postgres", "postgis/postgis", "pgvector/pgvector", "ankane/pgvector"],
    facts: &[
        Tools(&[]).by(POSTGRES_IMAGE),
        Folder("/var/lib/postgresql", SERVER, 0o1777).by(POSTGRES_IMAGE),
        Folder("/var/lib/postgresql/data", SERVER, 0o1777).by(POSTGRES_IMAGE).when(Before(&[18])),
        Folder("/var/run/postgresql", SERVER, 0o3777).by(POSTGRES_IMAGE),
        Writes { folder: PGDATA, says: "chmod: changing permissions of '{folder}': {Why}" }
            .by(Memory),
        Writes {
            folder: fixed("/var/run/postgresql"),
            says: "FATAL:  could not create lock file \"{folder}/.s.PGSQL.5432.lock\": {Why}",
        }
        .by(Memory),
        WritesNoMore.by(Memory),
        // Its lock names a process, which the server of another container cannot see.
        OneWriter(PGDATA, Second::Damages).by(Memory),
        Ipv6(true).by(POSTGRES_IMAGE),
        Reads(&["POSTGRES_*", "PG*"]).by(Memory),
        Variables(&["POSTGRES_PASSWORD*", "POSTGRES_USER*", "POSTGRES_DB*"]).by(Model),
        Variables(&["POSTGRES_HOST_AUTH_METHOD", "PGDATA", "PGPORT", "PGUSER", "PGPASSWORD"])
            .by(Model),
        Variables(&["PGDATABASE", "PGHOST"]).by(Model),
        Variables(&["PGTZ", "PG_*", "PGADMIN_*", "POSTGRES_HOST", "POSTGRES_PORT"]).by(Memory),
        // The models check only the first word of a setting's name, so the rows list the sure ones.
        Options(&["postgres", "-c", "-p", "-D", "--version", "*port", "*listen_addresses"])
            .by(Model),
        Options(&["*max_connections", "*shared_buffers", "*work_mem", "*wal_level", "*timezone"])
            .by(Memory),
        Configuration(&["*.conf", "/etc/postgresql*", "*.key"]).by(Model),
        // The lab's PostGIS 18, which has no `PG_MAJOR`, still names the folder of 17.
        Keeps(PGDATA, One)
            .by(POSTGRES_IMAGE)
            .when(All(&[Not(&Word("-D")), Any(&[Before(&[18]), Set(&["PG_MAJOR"])])])),
        Disposable(BESIDE_DATA).by(Memory),
        AnyWord(&["POSTGRES_PASSWORD*", "POSTGRES_USER*", "POSTGRES_DB*"]).by(Memory),
    ],
};

const MYSQL_IMAGE: Source = File("docker-library/mysql", "8.4/Dockerfile.oracle");
const DATADIR: Variable = Variable("--datadir", "/var/lib/mysql");
const SOCKETS: &str = "/var/run/mysqld";
#[rustfmt::skip]
const SQL_OPTIONS: &[&str] = &[
    "mysqld", "mariadbd", "--version", "--port", "--datadir", "--bind?address", "--log?bin",
    "--default?authentication?plugin", "--character?set?server", "--collation?server",
    "--max?connections", "--max?allowed?packet", "--transaction?isolation", "--binlog?format",
    "--innodb?buffer?pool?size", "--skip?name?resolve", "--server?id",
];
const OPTION_FILES: &[&str] = &["/etc/mysql*", "/etc/my.cnf*"];

/// MySQL and MariaDB share it, so that each knows the other's data.
const UPGRADE_INFO: &str = "mysql_upgrade_info";

/// MariaDB counts from 10, and MySQL went from 9 to 26.
const OF_MARIADB: Condition = All(&[DataSince(&[10]), DataBefore(&[26])]);

/// The server is no member of a Galera cluster or a replication group.
pub(super) const LONE_SQL: Condition =
    Not(&Any(&[Set(&["--wsrep*"]), Set(&["--*group?replication*"])]));

pub(crate) static MYSQL: Profile = Profile {
    images: &["mysql"],
    facts: &[
        Tools(&["curl"]).by(MYSQL_IMAGE).when(Since(&[5, 7])),
        Tools(&[]).by(Memory).when(Before(&[5, 7])),
        Folder(DATADIR.1, SERVER, 0o1777).by(MYSQL_IMAGE),
        Folder(SOCKETS, SERVER, 0o1777).by(MYSQL_IMAGE),
        Writes {
            folder: DATADIR,
            says: "mysqld: Can't create/write to file '{folder}/is_writable' (OS errno {errno} - \
                   {Why})",
        }
        .by(Memory),
        Writes {
            folder: Variable("--tmpdir", "/tmp"),
            says: "mysqld: Can't create/write to file '{folder}/ibXXXXXX' (OS errno {errno} - \
                   {Why})",
        }
        .by(Memory)
        .when(Not(&Set(&["TMPDIR"]))),
        Writes {
            folder: fixed(SOCKETS),
            says: "[ERROR] [MY-010273] [Server] Could not create unix socket lock file \
                   {folder}/mysqld.sock.lock.",
        }
        .by(Memory)
        .when(Not(&Set(&["--socket"]))),
        WritesNoMore.by(Memory),
        OneWriter(
            DATADIR,
            Second::Locked {
                says: "[ERROR] [MY-012574] [InnoDB] Unable to lock ./ibdata1 error: 11",
                tries: 100,
            },
        )
        .by(Report("sclorg/mysql-container", 182)),
        Stamp(DATADIR, UPGRADE_INFO).by(Model),
        Refuses(
            "[ERROR] [InnoDB] Unsupported redo log format. The redo log was created with MariaDB \
             {made}.",
        )
        .by(Memory)
        .when(All(&[OF_MARIADB, DataSince(&[10, 3])])),
        Refuses(
            "[ERROR] [FATAL] InnoDB: Table flags are 0 in the data dictionary but the flags in \
             file ./ibdata1 are 0x4800!",
        )
        .by(Memory)
        .when(All(&[Before(&[8]), DataSince(&[8]), Not(&OF_MARIADB)])),
        Refuses(
            "[ERROR] [MY-014061] [InnoDB] Invalid MySQL server downgrade: Cannot downgrade from \
             {made-id} to {id}.",
        )
        .by(Report("shyim/shopware-docker", 185))
        .when(All(&[Since(&[8]), DataIsNewer, Not(&OF_MARIADB)])),
        Refuses(
            "[ERROR] [MY-014060] [Server] Invalid MySQL server upgrade: Cannot upgrade from \
             {made-id} to {id}. Upgrade to next major version is only allowed from the last LTS \
             release, which version {made-id} is not.",
        )
        .by(Memory)
        .when(Any(&[
            All(&[Since(&[8, 4]), DataBefore(&[8])]),
            All(&[Since(&[26]), DataBefore(&[9, 7])]),
            All(&[Since(&[9]), DataBefore(&[8, 4])]),
        ])),
        Ipv6(true).by(Memory),
        Reads(&["MYSQL_*", "TMPDIR"]).by(Memory),
        Variables(&["MYSQL_ROOT_*", "MYSQL_DATABASE*", "MYSQL_USER*", "MYSQL_PASSWORD*"]).by(Model),
        Variables(&["MYSQL_ALLOW_EMPTY_PASSWORD", "MYSQL_RANDOM_ROOT_PASSWORD", "MYSQL_PWD"])
            .by(Model),
        Variables(&["MYSQL_INITDB_SKIP_TZINFO", "MYSQL_PORT", "MYSQL_DB"]).by(Memory),
        Options(SQL_OPTIONS).by(Memory),
        Configuration(OPTION_FILES).by(MYSQL_IMAGE),
        Keeps(DATADIR, One).by(MYSQL_IMAGE).when(LONE_SQL),
        Disposable(BESIDE_DATA).by(Memory),
        AnyWord(&["MYSQL_ROOT_PASSWORD*", "MYSQL_PASSWORD*", "MYSQL_USER*", "MYSQL_DATABASE*"])
            .by(Memory),
    ],
};

const MARIADB_IMAGE: Source = File("MariaDB/mariadb-docker", "11.4/Dockerfile");

pub(crate) static MARIADB: Profile = Profile {
    images: &["mariadb"],
    facts: &[
        // Ubuntu brings procps, and the server's package depends on iproute2.
        Tools(&["ps", "top", "ip"]).by(Memory),
        Folder(DATADIR.1, SERVER, 0o755).by(MARIADB_IMAGE),
        Folder(SOCKETS, SERVER, 0o1777).by(MARIADB_IMAGE),
        Writes {
            folder: DATADIR,
            says: "[ERROR] mariadbd: Can't create/write to file '{folder}/aria_log_control' \
                   (Errcode: {errno} \"{Why}\")",
        }
        .by(Memory),
        Writes {
            folder: Variable("--tmpdir", "/tmp"),
            says: "[ERROR] mariadbd: Can't create/write to file '{folder}/ibXXXXXX' (Errcode: \
                   {errno} \"{Why}\")",
        }
        .by(Memory)
        .when(Not(&Set(&["TMPDIR"]))),
        Writes {
            folder: fixed(SOCKETS),
            says: "[ERROR] Can't start server : Bind on unix socket: {Why}",
        }
        .by(Memory)
        .when(Not(&Set(&["--socket"]))),
        WritesNoMore.by(Memory),
        OneWriter(
            DATADIR,
            Second::Locked {
                says: "[ERROR] mariadbd: Can't lock aria control file \
                       '{folder}/aria_log_control' for exclusive use, error: 11.",
                tries: 30,
            },
        )
        .by(Memory),
        Stamp(DATADIR, UPGRADE_INFO).by(Model),
        Refuses("[ERROR] InnoDB: MySQL-8.0 tablespace in ./ibdata1")
            .by(Memory)
            .when(All(&[DataSince(&[8]), Not(&OF_MARIADB)])),
        // Other downgrades often work, because only these versions changed the log's format.
        Refuses(
            "[ERROR] InnoDB: Unsupported redo log format. The redo log was created with MariaDB \
             {made}.",
        )
        .by(Memory)
        .when(Any(&[
            All(&[Before(&[10, 8]), DataSince(&[10, 8])]),
            All(&[Before(&[10, 5]), DataSince(&[10, 5])]),
        ])),
        Ipv6(true).by(Memory),
        Reads(&["MARIADB_*", "MYSQL_*", "TMPDIR"]).by(Memory),
        Variables(&["*_ROOT_*", "*_DATABASE*", "*_ALLOW_EMPTY_PASSWORD", "MYSQL_USER*"]).by(Model),
        Variables(&["MYSQL_PASSWORD*", "MARIADB_USER*", "MARIADB_PASSWORD"]).by(Model),
        Variables(&["MARIADB_PASSWORD_FILE", "MYSQL_PWD"]).by(Model),
        Variables(&["*_INITDB_SKIP_TZINFO", "MARIADB_*UPGRADE*", "MYSQL_PORT", "MYSQL_DB"])
            .by(Memory),
        Options(SQL_OPTIONS).by(Memory),
        Configuration(OPTION_FILES).by(MARIADB_IMAGE),
        Keeps(DATADIR, One).by(Memory).when(LONE_SQL),
        Disposable(BESIDE_DATA).by(Memory),
        AnyWord(&["MYSQL_ROOT_PASSWORD*", "MYSQL_PASSWORD*", "MYSQL_USER*", "MYSQL_DATABASE*"])
            .by(Memory),
        AnyWord(&["MARIADB_ROOT_PASSWORD", "MARIADB_ROOT_PASSWORD_FILE", "MARIADB_USER*"])
            .by(Memory),
        AnyWord(&["MARIADB_PASSWORD", "MARIADB_PASSWORD_FILE", "MARIADB_DATABASE*"]).by(Memory),
    ],
};

const MONGO_IMAGE: Source = File("docker-library/mongo", "8.0/Dockerfile");
const DBPATH: Variable = Variable("--dbpath", "/data/db");

/// It is neither a member of a cluster nor a client.
const LONE_MONGO: Condition = Not(&Any(&[
    Set(&["--replSet"]),
    Set(&["--configsvr"]),
    Set(&["--configdb"]),
    Set(&["--host"]),
    Set(&["--uri"]),
    Word("mongosh"),
    Word("mongo"),
]));
/// A configuration file may name another folder.
const MONGO_FILE: Condition = Any(&[Set(&["--config"]), Set(&["-f"])]);

pub(crate) static MONGO: Profile = Profile {
    images: &["mongo"],
    facts: &[
        Tools(&["ps", "top"]).by(MONGO_IMAGE),
        Folder(DBPATH.1, SERVER, 0o755).by(MONGO_IMAGE),
        Folder("/data/configdb", SERVER, 0o755).by(MONGO_IMAGE),
        Refuses(
            "BadValue: security.keyFile is required when authorization is enabled with replica \
             sets",
        )
        .by(Memory)
        .when(All(&[
            Since(&[5]),
            Set(&["--replSet"]),
            Any(&[Word("--auth"), Set(&["MONGO_INITDB_ROOT_USERNAME"])]),
            Not(&Any(&[Set(&["--keyFile"]), Set(&["--clusterAuthMode"])])),
            Not(&Any(&[Set(&["--config"]), Word("-f")])),
        ])),
        Refuses("Read security file failed: permissions on the key file are too open")
            .by(Memory)
            .when(IsOpenToOthers(Variable("--keyFile", ""))),
        Writes {
            folder: DBPATH,
            says: "IllegalOperation: Attempted to create a lock file on a read-only directory: \
                   {folder}",
        }
        .by(Memory),
        OneWriter(
            DBPATH,
            Second::Locked {
                says: "DBPathInUse: Unable to lock the lock file: {folder}/mongod.lock (Resource \
                       temporarily unavailable). Another mongod instance is already running on \
                       the {folder} directory",
                tries: 1,
            },
        )
        .by(Memory),
        Stamp(DBPATH, "WiredTiger.turtle").by(Model),
        // A server opens the data of its own series and of the major one before it.
        Refuses(
            "Wrong mongod version: UPGRADE PROBLEM: Found an invalid featureCompatibilityVersion \
             document",
        )
        .by(Memory)
        .when(Any(&[
            DataIsNewer,
            All(&[Since(&[8, 2]), DataBefore(&[8])]),
            All(&[Since(&[8]), DataBefore(&[7])]),
            All(&[Since(&[7]), DataBefore(&[6])]),
            All(&[Since(&[6]), DataBefore(&[5])]),
            All(&[Since(&[5]), DataBefore(&[4, 4])]),
            All(&[Since(&[4, 4]), DataBefore(&[4, 1])]),
            All(&[Since(&[4, 2]), DataBefore(&[4])]),
        ])),
        Ipv6(false).by(Memory).when(Not(&Word("--ipv6"))),
        Reads(&["MONGO_INITDB_*"]).by(Memory),
        Variables(&["MONGO_INITDB_*"]).by(Model),
        Options(&[
            "mongod",
            "--port",
            "--dbpath",
            "--bind_ip*",
            "--*auth",
            "--replSet",
            "--version",
        ])
        .by(Model),
        Options(&["--quiet", "--oplogSize", "--wiredTigerCacheSizeGB"]).by(Memory),
        Configuration(&["/etc/mongo*", "*.conf", "*key*", "*.pem"]).by(Memory),
        Keeps(DBPATH, One).by(MONGO_IMAGE).when(All(&[LONE_MONGO, Not(&MONGO_FILE)])),
        Disposable(BESIDE_DATA).by(Memory),
        Disposable(&["/data/configdb"]).by(Memory).when(All(&[LONE_MONGO, Not(&MONGO_FILE)])),
        AnyWord(&["MONGO_INITDB_ROOT_*", "MONGO_INITDB_DATABASE"]).by(Memory),
    ],
};

const DUMPS: Variable = Variable("--dir", "/data");
const APPENDS: Condition = Is(Variable("--appendonly", ""), &["yes"]);
/// An empty `--save` switches the snapshots off.
const NEVER_SAVES: Condition = All(&[Word("--save"), Not(&Set(&["--save"])), Not(&APPENDS)]);
const LONE_REDIS: Condition = All(&[
    Is(Variable("--dir", "/data"), &["/*"]),
    Not(&Any(&[
        Set(&["--replicaof"]),
        Set(&["--slaveof"]),
        Set(&["--sentinel"]),
        Is(Variable("--cluster-enabled", ""), &["yes"]),
        Word("redis-sentinel"),
        Word("valkey-sentinel"),
        Word("redis-cli"),
    ])),
]);

pub(crate) static REDIS: Profile = Profile {
    images: &["redis", "valkey/valkey"],
    facts: &[
        Tools(&[]).by(Memory),
        Folder("/data", SERVER, 0o755).by(Memory),
        WritesNoMore.by(Memory),
        OneWriter(Variable("--dir", "/data"), Second::Damages).by(Memory),
        Reads(&["VALKEY_EXTRA_FLAGS", "REDISCLI_AUTH"]).by(Memory),
        Variables(&["REDISCLI_AUTH"]).by(Model),
        Options(&["*-server", "*.conf", "--port", "--bind", "--dir", "--save", "--append*"])
            .by(Model),
        Options(&["--requirepass", "--masterauth", "--replicaof", "--slaveof", "--maxmemory*"])
            .by(Model),
        Options(&["--loglevel", "--protected-mode", "--daemonize", "--databases", "--version"])
            .by(Model),
        Configuration(&["*.conf", "*/redis", "*.acl", "*.so", "*.key"]).by(Memory),
        Keeps(DUMPS, One).by(Memory).when(All(&[LONE_REDIS, APPENDS])),
        MayKeep(DUMPS, One).by(Memory).when(All(&[LONE_REDIS, Not(&Any(&[APPENDS, NEVER_SAVES]))])),
        Disposable(&["/data"]).by(Memory).when(LONE_REDIS),
        Disposable(&["/usr/local/etc/*", "/etc/*", "*.conf", "/var/log*"]).by(Memory),
        AnyWord(&["REDISCLI_AUTH"]).by(Memory),
    ],
};

pub(crate) static RABBITMQ: Profile = Profile {
    images: &["rabbitmq"],
    facts: &[
        Tools(&["ps", "top"]).by(Memory),
        Folder("/var/lib/rabbitmq", SERVER, 0o1777).by(Memory),
        Refuses(
            "error: RABBITMQ_VM_MEMORY_HIGH_WATERMARK is set but deprecated\nerror: deprecated \
             environment variables detected",
        )
        .by(Memory)
        .when(All(&[Since(&[3, 9]), Set(&["RABBITMQ_VM_MEMORY_HIGH_WATERMARK"])])),
        Writes {
            folder: fixed("/var/lib/rabbitmq"),
            says: "Failed to create cookie file '{folder}/.erlang.cookie': {why}",
        }
        .by(Memory),
        Refuses("Cookie file /var/lib/rabbitmq/.erlang.cookie must be accessible by owner only")
            .by(Report("docker-library/rabbitmq", 171))
            .when(All(&[
                IsOpenToOthers(fixed("/var/lib/rabbitmq/.erlang.cookie")),
                Not(&Set(&["RABBITMQ_ERLANG_COOKIE"])),
            ])),
        Reads(&["RABBITMQ_*"]).by(Memory),
        Variables(&["RABBITMQ_DEFAULT_USER*", "RABBITMQ_DEFAULT_PASS*"]).by(Model),
        Variables(&["RABBITMQ_DEFAULT_VHOST", "RABBITMQ_ERLANG_COOKIE"]).by(Memory),
        Options(&["rabbitmq-server"]).by(Model),
        Configuration(&["/etc/rabbitmq*", "*.erlang.cookie"]).by(Memory),
        // Long node names are the only sign of a cluster outside its configuration file.
        MayKeep(Variable("RABBITMQ_MNESIA_BASE", "/var/lib/rabbitmq/mnesia"), One)
            .by(Memory)
            .when(Not(&Set(&["RABBITMQ_USE_LONGNAME"]))),
        Disposable(BESIDE_DATA).by(Memory),
        AnyWord(&["RABBITMQ_DEFAULT_USER", "RABBITMQ_DEFAULT_PASS", "RABBITMQ_DEFAULT_VHOST"])
            .by(Memory),
        KeepsByHostname.by(Memory).when(Not(&Is(Variable("RABBITMQ_NODENAME", ""), &["*@*"]))),
        AnyWord(&["RABBITMQ_ERLANG_COOKIE"]).by(Memory),
    ],
};

static MEMCACHED: Profile = Profile {
    images: &["memcached"],
    facts: &[
        Tools(&[]).by(Memory),
        WritesNoMore.by(Memory),
        Ipv6(true).by(Memory),
        Reads(&[]).by(Memory),
        Options(&["*"]).by(Model),
        Configuration(&[]).by(Memory),
    ],
};
