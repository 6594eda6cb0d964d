//! The rows of the modelled data servers.

use crate::data::rabbitmq::FORMER_VARIABLES;
use crate::profile::Fact::*;
use crate::profile::Source::{self, *};
use crate::profile::Writers::One;
use crate::profile::condition::Condition::{self, *};
use crate::profile::condition::{Variable, fixed};
use crate::profile::{Capability, Profile, SecondWriter};

pub(super) const ALL: &[&Profile] =
    &[&POSTGRES, &MYSQL, &MARIADB, &MONGO, &REDIS, &RABBITMQ, &MEMCACHED];

/// These images start as root, and their entry scripts change to this user and group.
const SERVER: (u32, u32) = (999, 999);
const CHANGE_OF_USER: &[Capability] = &[Capability::SetGid, Capability::SetUid];

const POSTGRES_IMAGE: Source =
    File("docker-library/postgres", "6edb0a8c", "Dockerfile-debian.template");
const POSTGRES_ENTRY: Source = File("docker-library/postgres", "6edb0a8c", "docker-entrypoint.sh");
const POSTGRES_MANUAL: Source = File("docker-library/docs", "c4a9ba41", "postgres/content.md");
const PGDATA: Variable = Variable("PGDATA", "/var/lib/postgresql/data");
const AUTH_METHOD: Variable = Variable("POSTGRES_HOST_AUTH_METHOD", "");
const HAS_DATABASE: Condition = HasFile(PGDATA, "PG_VERSION");
/// The variant `alpine` gives its user this number, where the lab's has that of Debian.
const AS_ALPINE_POSTGRES: Condition = RunsAs(70);

/// A database has its first scripts, configuration, logs and sockets here.
const BESIDE_DATA: &[&str] =
    &["/docker-entrypoint-initdb.d*", "/etc/*", "*.conf", "/var/log*", "/var/run/*", "/run/*"];

pub(crate) static POSTGRES: Profile = Profile {
    images: &["postgres", "postgis/postgis", "pgvector/pgvector", "ankane/pgvector"],
    facts: &[
        Tools(&[]).by(POSTGRES_IMAGE),
        Folder("/var/lib/postgresql", SERVER, 0o1777).by(POSTGRES_IMAGE),
        Folder("/var/lib/postgresql/data", SERVER, 0o1777).by(POSTGRES_IMAGE).when(Before(&[18])),
        Folder("/var/run/postgresql", SERVER, 0o3777).by(POSTGRES_IMAGE),
        Needs(CHANGE_OF_USER, "error: failed switching to \"postgres\": operation not permitted")
            .by(POSTGRES_ENTRY),
        Writes { folder: PGDATA, says: "chmod: changing permissions of '{folder}': {Why}" }
            .by(POSTGRES_ENTRY),
        // The script makes up an account in temporary files, because initdb demands one.
        Writes {
            folder: Variable("TMPDIR", "/tmp"),
            says: "mktemp: failed to create file via template '{folder}/tmp.XXXXXXXXXX': {Why}",
        }
        .by(POSTGRES_ENTRY)
        .when(Not(&Any(&[HAS_DATABASE, HasAccount, AS_ALPINE_POSTGRES]))),
        Owns {
            folder: PGDATA,
            says: "initdb: error: could not change permissions of directory \"{folder}\": \
                   Operation not permitted",
        }
        .by(Report("docker-library/postgres", 917))
        .when(Not(&Any(&[HAS_DATABASE, AS_ALPINE_POSTGRES]))),
        Owns { folder: PGDATA, says: "FATAL:  data directory \"{folder}\" has wrong ownership" }
            .by(Report("docker-library/postgres", 558))
            .when(All(&[HAS_DATABASE, Not(&AS_ALPINE_POSTGRES)])),
        Writes {
            folder: fixed("/var/run/postgresql"),
            says: "FATAL:  could not create lock file \"{folder}/.s.PGSQL.5432.lock\": {Why}",
        }
        .by(Report("mattermost/docker", 125)),
        // The shell of old images writes its here-documents in /tmp (docker-library/postgres#154).
        WritesNoMore.by(POSTGRES_ENTRY).when(Since(&[14])),
        // Its lock names a process, which the server of another container cannot see.
        OneWriter(PGDATA, SecondWriter::Damages).by(Report("docker-library/postgres", 171)),
        Ipv6(true).by(POSTGRES_IMAGE),
        Reads(&["POSTGRES_*", "PG*", "DATABASE_ALREADY_EXISTS"]).by(POSTGRES_ENTRY),
        Variables(&["POSTGRES_PASSWORD*", "POSTGRES_USER*", "POSTGRES_DB*"]).by(Model),
        Variables(&["PGDATA", "PGPORT", "PGUSER", "PGPASSWORD", "PGDATABASE", "PGHOST"]).by(Model),
        // The script copies any word into `pg_hba.conf`, and the model does not judge it.
        Variables(&[AUTH_METHOD.0]).by(POSTGRES_MANUAL).when(Any(&[
            Is(AUTH_METHOD, &["", "trust", "md5"]),
            All(&[Since(&[14]), Is(AUTH_METHOD, &["scram-sha-256"])]),
        ])),
        // People share these with other services, and the script reads none of them.
        Variables(&["PGADMIN_*", "POSTGRES_HOST", "POSTGRES_PORT"]).by(POSTGRES_ENTRY),
        Options(&[
            "postgres",
            "-c",
            "-p",
            "-D",
            "--version",
            "port",
            "--port",
            "*listen_addresses",
        ])
        .by(Model),
        Options(&["*max_connections", "*shared_buffers", "*effective_cache_size", "*wal_level"])
            .by(Model),
        Options(&["work_mem", "--work_mem", "*maintenance_work_mem"]).by(Model),
        Configuration(&["*.conf", "*.conf.sample", "/etc/postgresql*", "*.key"]).by(POSTGRES_IMAGE),
        // The lab's PostGIS 18, which has no `PG_MAJOR`, still names the folder of 17.
        Keeps(PGDATA, One)
            .by(POSTGRES_IMAGE)
            .when(All(&[Not(&Word("-D")), Any(&[Before(&[18]), Set(&["PG_MAJOR"])])])),
        Database.by(POSTGRES_MANUAL),
        NoPassword.by(POSTGRES_MANUAL).when(Is(AUTH_METHOD, &["trust"])),
        Disposable(BESIDE_DATA).by(POSTGRES_MANUAL),
        AnyWord(&["POSTGRES_PASSWORD*", "POSTGRES_USER*", "POSTGRES_DB*"]).by(POSTGRES_ENTRY),
    ],
};

const MYSQL_IMAGE: Source = File("docker-library/mysql", "7f30fdb0", "8.4/Dockerfile.oracle");
const MYSQL_OLD_IMAGE: Source = File("docker-library/mysql", "9ed73fdd", "8.0/Dockerfile.debian");
/// The commit of [`MYSQL_OLD_IMAGE`] moved the plain tags from Debian to Oracle Linux.
const ON_ORACLE_LINUX: Condition =
    Any(&[Since(&[8, 0, 29]), All(&[Since(&[5, 7, 38]), Before(&[8])])]);
const HAS_ROOT_PASSWORD: Condition = Any(&[
    Set(&["MYSQL_ROOT_PASSWORD"]),
    Set(&["MYSQL_ROOT_PASSWORD_FILE"]),
    Set(&["MYSQL_RANDOM_ROOT_PASSWORD"]),
    Set(&["MARIADB_ROOT_PASSWORD"]),
    Set(&["MARIADB_ROOT_PASSWORD_FILE"]),
    Set(&["MARIADB_RANDOM_ROOT_PASSWORD"]),
]);
const MYSQL_ENTRY: Source = File("docker-library/mysql", "7f30fdb0", "docker-entrypoint.sh");
const MYSQL_MANUAL: Source = File("docker-library/docs", "c4a9ba41", "mysql/content.md");
const DATADIR: Variable = Variable("--datadir", "/var/lib/mysql");
const SOCKETS: &str = "/var/run/mysqld";
/// The model judges no other option's value, and a bad one ends the real server.
const SQL_OPTIONS: &[&str] =
    &["mysqld", "mariadbd", "--version", "--port", "--datadir", "--bind?address"];
const IS_UNICODE: Condition = All(&[
    Is(Variable("--character-set-server", ""), &["utf8mb4"]),
    Is(Variable("--collation-server", "utf8mb4_unicode_ci"), &["utf8mb4_unicode_ci"]),
]);
const CANNOT_BECOME_MYSQL: &str = "error: failed switching to \"mysql\": operation not permitted";
const OPTION_FILES: &[&str] = &["/etc/mysql*", "/etc/my.cnf*", "*/.my.cnf"];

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
        Tools(&["curl"]).by(MYSQL_IMAGE).when(ON_ORACLE_LINUX),
        Tools(&[]).by(MYSQL_OLD_IMAGE).when(Not(&ON_ORACLE_LINUX)),
        Folder(DATADIR.1, SERVER, 0o1777).by(MYSQL_IMAGE),
        Folder(SOCKETS, SERVER, 0o1777).by(MYSQL_IMAGE),
        // Percona's images share the model, and have neither this script nor this variable.
        Needs(CHANGE_OF_USER, CANNOT_BECOME_MYSQL).by(MYSQL_ENTRY).when(Set(&["MYSQL_VERSION"])),
        Writes {
            folder: DATADIR,
            says: "mysqld: Can't create/write to file '{folder}/is_writable' (OS errno {errno} - \
                   {Why})",
        }
        .by(Report("docker-library/mysql", 219)),
        Writes {
            folder: Variable("--tmpdir", "/tmp"),
            says: "mysqld: Can't create/write to file '{folder}/ibXXXXXX' (OS errno {errno} - \
                   {Why})",
        }
        .by(Report("docker-library/mysql", 97))
        .when(Not(&Set(&["TMPDIR"]))),
        Writes {
            folder: fixed(SOCKETS),
            says: "[ERROR] [MY-010273] [Server] Could not create unix socket lock file \
                   {folder}/mysqld.sock.lock.",
        }
        .by(Report("containerd/nerdctl", 157))
        .when(Not(&Set(&["--socket"]))),
        OneWriter(
            DATADIR,
            SecondWriter::Locked {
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
        .by(Report("markshust/docker-magento", 170))
        .when(All(&[OF_MARIADB, DataSince(&[10, 3])])),
        Refuses(
            "[ERROR] [FATAL] InnoDB: Table flags are 0 in the data dictionary but the flags in \
             file ./ibdata1 are 0x4800!",
        )
        .by(Report("prisma/prisma1", 4120))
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
        .by(Report("docker/getting-started-todo-app", 63))
        .when(Any(&[
            All(&[Since(&[8, 4]), DataBefore(&[8])]),
            All(&[Since(&[26]), DataBefore(&[9, 7])]),
            All(&[Since(&[9]), DataBefore(&[8, 4])]),
        ])),
        Ipv6(true).by(Report("docker-library/official-images", 2456)),
        // The server itself reads the others, in mysql-server's `my_init.cc` and `mf_tempdir.cc`.
        Reads(&["MYSQL_*", "TMPDIR", "UMASK", "UMASK_DIR", "HOME"]).by(MYSQL_ENTRY),
        Variables(&["MYSQL_DATABASE*", "MYSQL_USER*"]).by(Model),
        // The script puts the passwords between apostrophes in its SQL, and escapes nothing.
        Variables(&["MYSQL_ROOT_*"])
            .by(MYSQL_ENTRY)
            .when(Not(&Is(Variable("MYSQL_ROOT_PASSWORD", ""), &["*'*"]))),
        Variables(&["MYSQL_PASSWORD*"])
            .by(MYSQL_ENTRY)
            .when(Not(&Is(Variable("MYSQL_PASSWORD", ""), &["*'*"]))),
        Variables(&["MYSQL_ALLOW_EMPTY_PASSWORD", "MYSQL_RANDOM_ROOT_PASSWORD", "MYSQL_PWD"])
            .by(Model),
        Variables(&["MYSQL_INITDB_SKIP_TZINFO", "MYSQL_PORT", "MYSQL_DB"]).by(MYSQL_ENTRY),
        Options(SQL_OPTIONS).by(Model),
        Options(&["--default?authentication?plugin"]).by(Model).when(Since(&[8, 4])),
        Options(&["--character-set-server", "--collation-server"])
            .by(MYSQL_MANUAL)
            .when(IS_UNICODE),
        Configuration(OPTION_FILES).by(MYSQL_IMAGE),
        Database.by(MYSQL_ENTRY),
        NoPassword
            .by(MYSQL_ENTRY)
            .when(All(&[Set(&["MYSQL_ALLOW_EMPTY_PASSWORD"]), Not(&HAS_ROOT_PASSWORD)])),
        Keeps(DATADIR, One).by(MYSQL_IMAGE).when(LONE_SQL),
        Disposable(BESIDE_DATA).by(MYSQL_MANUAL),
        AnyWord(&["MYSQL_ROOT_PASSWORD*", "MYSQL_PASSWORD*", "MYSQL_USER*", "MYSQL_DATABASE*"])
            .by(MYSQL_ENTRY),
    ],
};

const MARIADB_IMAGE: Source = File("MariaDB/mariadb-docker", "1b6429ba", "11.4/Dockerfile");
const MARIADB_ENTRY: Source = File("MariaDB/mariadb-docker", "1b6429ba", "docker-entrypoint.sh");
const MARIADB_PACKAGE: Source = File("MariaDB/server", "00f957f9", "debian/control");
const MARIADB_READ_ONLY: Source = Report("MariaDB/mariadb-docker", 348);

pub(crate) static MARIADB: Profile = Profile {
    images: &["mariadb"],
    facts: &[
        // Ubuntu brings procps, and the server's package depends on iproute2.
        Tools(&["ps", "top", "ip"]).by(MARIADB_PACKAGE),
        Folder(DATADIR.1, SERVER, 0o755).by(MARIADB_IMAGE),
        Folder(SOCKETS, SERVER, 0o1777).by(MARIADB_IMAGE),
        Needs(CHANGE_OF_USER, CANNOT_BECOME_MYSQL).by(MARIADB_ENTRY),
        Writes {
            folder: DATADIR,
            says: "[ERROR] mariadbd: Can't create/write to file '{folder}/aria_log_control' \
                   (Errcode: {errno} \"{Why}\")",
        }
        .by(Report("MariaDB/mariadb-docker", 658)),
        Writes {
            folder: Variable("--tmpdir", "/tmp"),
            says: "[ERROR] mariadbd: Can't create/write to file '{folder}/ibXXXXXX' (Errcode: \
                   {errno} \"{Why}\")",
        }
        .by(Report("dockhippie/mariadb", 34))
        .when(Not(&Set(&["TMPDIR"]))),
        Writes {
            folder: fixed(SOCKETS),
            says: "[ERROR] Can't start server : Bind on unix socket: {Why}",
        }
        .by(MARIADB_READ_ONLY)
        .when(Not(&Set(&["--socket"]))),
        WritesNoMore.by(MARIADB_READ_ONLY),
        OneWriter(
            DATADIR,
            SecondWriter::Locked {
                says: "[ERROR] mariadbd: Can't lock aria control file \
                       '{folder}/aria_log_control' for exclusive use, error: 11.",
                tries: 30,
            },
        )
        .by(Report("BookStackApp/BookStack", 3446)),
        Stamp(DATADIR, UPGRADE_INFO).by(Model),
        Refuses("[ERROR] InnoDB: MySQL-8.0 tablespace in ./ibdata1")
            .by(Report("MariaDB/server", 2324))
            .when(All(&[DataSince(&[8]), Not(&OF_MARIADB)])),
        // Other downgrades often work, because only these versions changed the log's format.
        Refuses(
            "[ERROR] InnoDB: Unsupported redo log format. The redo log was created with MariaDB \
             {made}.",
        )
        .by(Report("linuxserver/docker-mariadb", 128))
        .when(Any(&[
            All(&[Before(&[10, 8]), DataSince(&[10, 8])]),
            All(&[Before(&[10, 5]), DataSince(&[10, 5])]),
        ])),
        Ipv6(true).by(Report("appwrite/appwrite", 3157)),
        // The server itself reads the last three, in MariaDB/server's `mysys/my_init.c`.
        Reads(&["MARIADB_*", "MYSQL_*", "TMPDIR", "UMASK", "UMASK_DIR", "HOME"]).by(MARIADB_ENTRY),
        // The script refuses a hash beside any other setting of root's password.
        Variables(&["*_ROOT_*"]).by(MARIADB_ENTRY).when(Not(&Set(&["MARIADB_ROOT_PASSWORD_HASH"]))),
        Variables(&["*_DATABASE*", "*_ALLOW_EMPTY_PASSWORD", "MYSQL_USER*"]).by(Model),
        Variables(&["MYSQL_PASSWORD*", "MARIADB_USER*", "MARIADB_PASSWORD"]).by(Model),
        Variables(&["MARIADB_PASSWORD_FILE", "MYSQL_PWD"]).by(Model),
        Variables(&["*_INITDB_SKIP_TZINFO", "MARIADB_*UPGRADE*", "MYSQL_PORT", "MYSQL_DB"])
            .by(MARIADB_ENTRY),
        Options(SQL_OPTIONS).by(Model),
        Configuration(OPTION_FILES).by(MARIADB_IMAGE),
        Database.by(MARIADB_ENTRY),
        NoPassword.by(MARIADB_ENTRY).when(All(&[
            Any(&[
                Set(&["MYSQL_ALLOW_EMPTY_PASSWORD"]),
                Set(&["MARIADB_ALLOW_EMPTY_ROOT_PASSWORD"]),
            ]),
            Not(&HAS_ROOT_PASSWORD),
        ])),
        Keeps(DATADIR, One).by(MARIADB_IMAGE).when(LONE_SQL),
        Disposable(BESIDE_DATA).by(MARIADB_IMAGE),
        AnyWord(&["MYSQL_ROOT_PASSWORD*", "MYSQL_PASSWORD*", "MYSQL_USER*", "MYSQL_DATABASE*"])
            .by(MARIADB_ENTRY),
        AnyWord(&["MARIADB_ROOT_PASSWORD", "MARIADB_ROOT_PASSWORD_FILE", "MARIADB_USER*"])
            .by(MARIADB_ENTRY),
        AnyWord(&["MARIADB_PASSWORD", "MARIADB_PASSWORD_FILE", "MARIADB_DATABASE*"])
            .by(MARIADB_ENTRY),
    ],
};

const MONGO_IMAGE: Source = File("docker-library/mongo", "2c69a57b", "8.0/Dockerfile");
const MONGO_ENTRY: Source = File("docker-library/mongo", "2c69a57b", "docker-entrypoint.sh");
const MONGO_MANUAL: Source = File("docker-library/docs", "c4a9ba41", "mongo/content.md");
const MONGO_LOCK: Source =
    File("mongodb/mongo", "06755cd5", "src/mongo/db/storage/storage_engine_lock_file_posix.cpp");
const MONGO_REPLICATION: Source = File("mongodb/mongo", "0046cdad", "src/mongo/db/repl/README.md");
const DBPATH: Variable = Variable("--dbpath", "/data/db");

/// The program is no client, and neither routes nor configures shards.
const HOLDS_DOCUMENTS: Condition = Not(&Any(&[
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
        Needs(CHANGE_OF_USER, "error: failed switching to \"mongodb\": operation not permitted")
            .by(MONGO_ENTRY),
        Refuses(
            "BadValue: security.keyFile is required when authorization is enabled with replica \
             sets",
        )
        .by(Report("docker-library/mongo", 504))
        .when(All(&[
            Since(&[5]),
            Set(&["--replSet"]),
            Any(&[Word("--auth"), Set(&["MONGO_INITDB_ROOT_USERNAME"])]),
            Not(&Any(&[Set(&["--keyFile"]), Set(&["--clusterAuthMode"])])),
            Not(&Any(&[Set(&["--config"]), Word("-f")])),
        ])),
        Refuses("Read security file failed: permissions on the key file are too open")
            .by(Report("labring/FastGPT", 834))
            .when(IsOpenToOthers(Variable("--keyFile", ""))),
        // The server does not make its folder. A real mount may hold one that the lab's lacks.
        Refuses(
            "NonExistentPath: Data directory not found. Create the missing directory or specify \
             another path",
        )
        .by(MONGO_LOCK)
        .when(All(&[
            Set(&["--dbpath"]),
            Not(&Any(&[Exists(DBPATH), IsMounted(DBPATH), Is(DBPATH, &["/dev/shm"])])),
        ])),
        Writes {
            folder: DBPATH,
            says: "IllegalOperation: Attempted to create a lock file on a read-only directory: \
                   {folder}",
        }
        .by(MONGO_LOCK),
        OneWriter(
            DBPATH,
            SecondWriter::Locked {
                says: "DBPathInUse: Unable to lock the lock file: {folder}/mongod.lock (Resource \
                       temporarily unavailable). Another mongod instance is already running on \
                       the {folder} directory",
                tries: 1,
            },
        )
        .by(MONGO_LOCK),
        Stamp(DBPATH, "WiredTiger.turtle").by(Model),
        // A server opens the data of its own series and of the major one before it.
        Refuses(
            "Wrong mongod version: UPGRADE PROBLEM: Found an invalid featureCompatibilityVersion \
             document",
        )
        .by(Report("mongodb/mongodb-kubernetes-operator", 1478))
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
        Ipv6(false).by(Report("docker-library/mongo", 691)).when(Not(&Word("--ipv6"))),
        Reads(&["MONGO_INITDB_*", "TMPDIR"]).by(MONGO_ENTRY),
        Variables(&["MONGO_INITDB_*"]).by(Model),
        Options(&["mongod", "--port", "--dbpath", "--bind_ip*", "--*auth"]).by(Model),
        Options(&["--replSet", "--quiet", "--version"]).by(Model),
        Configuration(&["/etc/mongo*", "*.conf", "*key*", "*.pem"]).by(MONGO_ENTRY),
        Database.by(MONGO_MANUAL),
        NoPassword.by(MONGO_MANUAL).when(Not(&Any(&[
            Word("--auth"),
            Set(&["MONGO_INITDB_ROOT_USERNAME"]),
            Set(&["MONGO_INITDB_ROOT_USERNAME_FILE"]),
        ]))),
        Keeps(DBPATH, One).by(MONGO_IMAGE).when(All(&[HOLDS_DOCUMENTS, Not(&MONGO_FILE)])),
        Clusters.by(MONGO_REPLICATION).when(Set(&["--replSet"])),
        Disposable(BESIDE_DATA).by(MONGO_MANUAL),
        Disposable(&["/data/configdb"])
            .by(MONGO_MANUAL)
            .when(All(&[HOLDS_DOCUMENTS, Not(&MONGO_FILE)])),
        AnyWord(&["MONGO_INITDB_ROOT_*", "MONGO_INITDB_DATABASE"]).by(MONGO_ENTRY),
    ],
};

const REDIS_IMAGE: Source = File("redis/docker-library-redis", "e5650da9", "7.4/debian/Dockerfile");
const REDIS_ENTRY: Source = File("redis/docker-library-redis", "e5650da9", "docker-entrypoint.sh");
const REDIS_MANUAL: Source = File("docker-library/docs", "c4a9ba41", "redis/content.md");
const REDIS_SETTINGS: Source = File("redis/redis", "4f8cdc2a", "redis.conf");
const REDIS_DUMP: Source = File("redis/redis", "4f8cdc2a", "src/rdb.c");
const REDIS_CLIENT: Source = File("redis/redis", "4f8cdc2a", "src/redis-cli.c");
const VALKEY_ENTRY: Source = File("valkey-io/valkey-container", "ae6141ea", "docker-entrypoint.sh");
/// Valkey and Redis Stack share the model, and have other scripts.
const IS_REDIS: Condition = Set(&["REDIS_VERSION"]);
const DUMPS: Variable = Variable("--dir", "/data");
const APPENDS: Condition = Is(Variable("--appendonly", ""), &["yes"]);
/// An empty `--save` switches the snapshots off.
const NEVER_SAVES: Condition = All(&[Word("--save"), Not(&Set(&["--save"])), Not(&APPENDS)]);
const POLICY: Variable = Variable("--maxmemory-policy", "");
/// A server that may evict any key is a cache, whatever it saves.
const EVICTS: Condition = Is(POLICY, &["allkeys-lru", "allkeys-lfu", "allkeys-random"]);
const SPARES_KEYS: Condition =
    Is(POLICY, &["noeviction", "volatile-lru", "volatile-lfu", "volatile-random", "volatile-ttl"]);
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
        Tools(&[]).by(REDIS_IMAGE),
        Folder("/data", SERVER, 0o755).by(REDIS_IMAGE),
        // From 8 on the script stays root instead.
        Needs(CHANGE_OF_USER, "error: failed switching to \"redis\": operation not permitted")
            .by(REDIS_ENTRY)
            .when(All(&[Before(&[8]), IS_REDIS])),
        Needs(CHANGE_OF_USER, "setpriv: setresuid failed: Operation not permitted")
            .by(VALKEY_ENTRY)
            .when(Exists(fixed("/usr/local/bin/valkey-server"))),
        WritesNoMore.by(REDIS_SETTINGS),
        // Each server renames its own dump over the other's, without a lock.
        OneWriter(DUMPS, SecondWriter::Damages).by(REDIS_DUMP),
        Reads(&["SKIP_DROP_PRIVS", "SKIP_FIX_PERMS", "REDISCLI_AUTH"])
            .by(REDIS_MANUAL)
            .when(IS_REDIS),
        Reads(&["VALKEY_EXTRA_FLAGS", "REDISCLI_AUTH"]).by(VALKEY_ENTRY).when(Not(&IS_REDIS)),
        Variables(&["REDISCLI_AUTH"]).by(Model),
        Options(&["*-server", "*.conf", "--port", "--bind", "--dir", "--save", "--appendonly"])
            .by(Model),
        Options(&["--appendfsync"])
            .by(REDIS_SETTINGS)
            .when(Is(Variable("--appendfsync", ""), &["always", "everysec", "no"])),
        Options(&["--requirepass", "--masterauth", "--replicaof", "--slaveof", "--maxmemory"])
            .by(Model),
        Options(&["--maxmemory-policy"]).by(REDIS_SETTINGS).when(All(&[
            Any(&[EVICTS, SPARES_KEYS]),
            Any(&[Since(&[4]), Not(&Is(POLICY, &["*-lfu"]))]),
        ])),
        Options(&["--loglevel", "--protected-mode", "--daemonize", "--databases", "--version"])
            .by(Model),
        Configuration(&["*.conf", "*/redis", "*.acl", "*.so", "*.key", "*.crt", "*.dh"])
            .by(REDIS_SETTINGS),
        Keeps(DUMPS, One).by(REDIS_SETTINGS).when(All(&[LONE_REDIS, APPENDS, Not(&EVICTS)])),
        MayKeep(DUMPS, One)
            .by(REDIS_SETTINGS)
            .when(All(&[LONE_REDIS, Not(&Any(&[APPENDS, NEVER_SAVES, EVICTS]))])),
        Database.by(REDIS_MANUAL),
        NoPassword.by(REDIS_MANUAL).when(Not(&Any(&[
            Set(&["--requirepass"]),
            Set(&["--user"]),
            Set(&["VALKEY_EXTRA_FLAGS"]),
            Is(Variable("--protected-mode", ""), &["yes"]),
        ]))),
        HoldsKeys.by(REDIS_SETTINGS).when(LONE_REDIS),
        Disposable(&["/data"]).by(REDIS_SETTINGS).when(LONE_REDIS),
        Disposable(&["/usr/local/etc/*", "/etc/*", "*.conf", "/var/log*"]).by(REDIS_MANUAL),
        AnyWord(&["REDISCLI_AUTH"]).by(REDIS_CLIENT),
    ],
};

const RABBITMQ_IMAGE: Source =
    File("docker-library/rabbitmq", "9193c1de", "Dockerfile-ubuntu.template");
const RABBITMQ_ENTRY: Source = File("docker-library/rabbitmq", "9193c1de", "docker-entrypoint.sh");
const RABBITMQ_MANUAL: Source = File("docker-library/docs", "c4a9ba41", "rabbitmq/content.md");
const RABBITMQ_PLACES: Source = File("rabbitmq/rabbitmq-website", "29cb9ecf", "docs/relocate.md");
const RABBITMQ_COOKIE: Source = File(
    "rabbitmq/rabbitmq-server",
    "30f780bb",
    "deps/rabbitmq_prelaunch/src/rabbit_prelaunch_dist.erl",
);
const RABBITMQ_ENVIRONMENT: Source =
    File("rabbitmq/rabbitmq-server", "019cc01e", "deps/rabbit_common/src/rabbit_env.erl");
/// The server also reads its variables without their prefix, and Erlang reads its own.
#[rustfmt::skip]
const RABBITMQ_READS: &[&str] = &[
    "RABBITMQ_*", "ERL_*", "SYS_PREFIX", "HOME", "NODENAME", "USE_LONGNAME", "NODE_IP_ADDRESS",
    "NODE_PORT", "DIST_PORT", "*CONFIG_FILE*", "CONF_ENV_FILE", "MNESIA_*", "QUORUM_DIR",
    "*PLUGINS*", "FEATURE_FLAGS*", "LOG", "LOGS", "LOG_BASE", "UPGRADE_LOG", "PID_FILE", "DBG",
];

pub(crate) static RABBITMQ: Profile = Profile {
    images: &["rabbitmq"],
    facts: &[
        Tools(&["ps", "top"]).by(RABBITMQ_IMAGE),
        Folder("/var/lib/rabbitmq", SERVER, 0o1777).by(RABBITMQ_IMAGE),
        Needs(CHANGE_OF_USER, "error: failed switching to \"rabbitmq\": operation not permitted")
            .by(RABBITMQ_ENTRY),
        Writes {
            folder: fixed("/var/lib/rabbitmq"),
            says: "Failed to create cookie file '{folder}/.erlang.cookie': {why}",
        }
        .by(Report("docker-library/rabbitmq", 571)),
        Refuses("Cookie file /var/lib/rabbitmq/.erlang.cookie must be accessible by owner only")
            .by(Report("docker-library/rabbitmq", 171))
            .when(All(&[
                IsOpenToOthers(fixed("/var/lib/rabbitmq/.erlang.cookie")),
                // Only the script before 3.9 mends the file. Erlang reads it before the variable.
                Any(&[Since(&[3, 9]), Not(&Set(&["RABBITMQ_ERLANG_COOKIE"]))]),
            ])),
        Reads(RABBITMQ_READS).by(RABBITMQ_ENVIRONMENT),
        Variables(&["RABBITMQ_DEFAULT_USER*", "RABBITMQ_DEFAULT_PASS*"]).by(Model),
        Variables(&["RABBITMQ_DEFAULT_VHOST"]).by(RABBITMQ_MANUAL),
        Variables(&["RABBITMQ_ERLANG_COOKIE"]).by(RABBITMQ_COOKIE),
        Variables(FORMER_VARIABLES).by(Model).when(Since(&[3, 9])),
        Options(&["rabbitmq-server"]).by(Model),
        Configuration(&["/etc/rabbitmq*", "*.erlang.cookie", "*/plugins*"]).by(RABBITMQ_PLACES),
        // Long node names are the only sign of a cluster outside its configuration file.
        MayKeep(Variable("RABBITMQ_MNESIA_BASE", "/var/lib/rabbitmq/mnesia"), One)
            .by(RABBITMQ_PLACES)
            .when(Not(&Any(&[
                Set(&["RABBITMQ_USE_LONGNAME"]),
                Set(&["RABBITMQ_MNESIA_DIR"]),
                Set(&["USE_LONGNAME"]),
                Set(&["MNESIA_DIR"]),
                Set(&["MNESIA_BASE"]),
            ]))),
        Disposable(&["/etc/*", "*.conf", "/var/log*"]).by(RABBITMQ_PLACES),
        AnyWord(&["RABBITMQ_DEFAULT_USER", "RABBITMQ_DEFAULT_PASS", "RABBITMQ_DEFAULT_VHOST"])
            .by(RABBITMQ_MANUAL),
        KeepsByHostname.by(RABBITMQ_MANUAL).when(Not(&Any(&[
            Is(Variable("RABBITMQ_NODENAME", ""), &["*@*"]),
            Is(Variable("NODENAME", ""), &["*@*"]),
        ]))),
        AnyWord(&["RABBITMQ_ERLANG_COOKIE"]).by(RABBITMQ_COOKIE),
    ],
};

const MEMCACHED_IMAGE: Source = File("docker-library/memcached", "53ac0ecb", "1/debian/Dockerfile");
const MEMCACHED_MAIN: Source = File("memcached/memcached", "2d51e364", "memcached.c");

static MEMCACHED: Profile = Profile {
    images: &["memcached"],
    facts: &[
        Tools(&[]).by(MEMCACHED_IMAGE),
        Database.by(MEMCACHED_MAIN),
        NoPassword.by(MEMCACHED_MAIN).when(Not(&Any(&[Word("-S"), Word("--enable-sasl")]))),
        HoldsKeys.by(MEMCACHED_MAIN),
        WritesNoMore.by(MEMCACHED_MAIN),
        Ipv6(true).by(MEMCACHED_MAIN),
        // It reads the last two in `sasl_defs.c`.
        Reads(&["MEMCACHED_PORT_FILENAME", "MEMCACHED_SASL_PWDB", "SASL_CONF_PATH"])
            .by(MEMCACHED_MAIN),
        // The model judges no other option's value, and a bad one ends the real server.
        Options(&["memcached", "-p", "--port", "-l", "--listen", "-d", "--daemon"]).by(Model),
        Options(&["-v", "-vv", "-vvv", "--verbose", "--version"]).by(MEMCACHED_MAIN),
        // Its memory must hold two items of the largest size.
        Options(&["-m", "--memory-limit"]).by(MEMCACHED_MAIN).when(All(&[
            Is(Variable("-m", "64"), &["[1-9][0-9]*"]),
            Is(Variable("--memory-limit", "64"), &["[1-9][0-9]*"]),
        ])),
        Configuration(&[]).by(MEMCACHED_MAIN),
    ],
};
