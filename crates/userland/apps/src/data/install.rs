//! The programs and directories that each piece of software brings.

use crate::program::put;
use api::Timestamp;
use os::FileTree;

struct Software {
    names: &'static [&'static str],
    /// The usual one.
    version: &'static str,
    edition: &'static str,
    /// Its account, whose home is the first of its directories.
    user: &'static str,
    /// The folder of its programs.
    folder: &'static str,
    /// Programs whose files have the names of their marks.
    programs: &'static [&'static str],
    /// The other programs, as file and mark.
    renamed: &'static [(&'static str, &'static str)],
    /// The mark of its `docker-entrypoint.sh`.
    entry: Option<&'static str>,
    directories: &'static [&'static str],
}

const PLAIN: Software = Software {
    names: &[],
    version: "",
    edition: "",
    user: "",
    folder: "/usr/bin",
    programs: &[],
    renamed: &[],
    entry: None,
    directories: &[],
};

const SOFTWARE: &[Software] = &[
    Software {
        names: &["redis", "redis-server"],
        version: "7.4.1",
        user: "redis",
        folder: "/usr/local/bin",
        programs: &["redis-server", "redis-cli"],
        entry: Some("redis-entry"),
        directories: &["/data"],
        ..PLAIN
    },
    Software {
        names: &["valkey"],
        version: "8.0.1",
        edition: "valkey",
        user: "valkey",
        folder: "/usr/local/bin",
        programs: &["redis-server", "redis-cli"],
        renamed: &[("valkey-server", "redis-server"), ("valkey-cli", "redis-cli")],
        entry: Some("redis-entry"),
        directories: &["/data"],
    },
    Software { names: &["redis-cli"], version: "7.0.15", programs: &["redis-cli"], ..PLAIN },
    Software {
        names: &["postgres"],
        version: "17.2",
        user: "postgres",
        folder: "/usr/local/bin",
        programs: &[
            "postgres",
            "psql",
            "pg_isready",
            "pg_dump",
            "pg_dumpall",
            "pg_restore",
            "createdb",
            "dropdb",
            "createuser",
        ],
        entry: Some("postgres-entry"),
        directories: &[
            "/var/lib/postgresql/data",
            "/var/run/postgresql",
            "/docker-entrypoint-initdb.d",
        ],
        ..PLAIN
    },
    Software {
        names: &["psql"],
        version: "15.10",
        programs: &[
            "psql",
            "pg_isready",
            "pg_dump",
            "pg_dumpall",
            "pg_restore",
            "createdb",
            "dropdb",
            "createuser",
        ],
        ..PLAIN
    },
    Software {
        names: &["mysql"],
        version: "9.1.0",
        user: "mysql",
        programs: &["mysqld", "mysql", "mysqladmin", "mysqldump"],
        entry: Some("mysql-entry"),
        directories: &[
            "/var/lib/mysql",
            "/var/run/mysqld",
            "/etc/mysql/conf.d",
            "/docker-entrypoint-initdb.d",
        ],
        ..PLAIN
    },
    Software {
        names: &["mariadb"],
        version: "11.6.2",
        edition: "mariadb",
        user: "mysql",
        programs: &["mysqld", "mysql", "mysqladmin", "mysqldump"],
        renamed: &[
            ("mariadbd", "mysqld"),
            ("mariadb", "mysql"),
            ("mariadb-admin", "mysqladmin"),
            ("mariadb-dump", "mysqldump"),
            ("healthcheck.sh", "mysql-health"),
        ],
        entry: Some("mysql-entry"),
        directories: &[
            "/var/lib/mysql",
            "/run/mysqld",
            "/etc/mysql/conf.d",
            "/docker-entrypoint-initdb.d",
        ],
        ..PLAIN
    },
    Software {
        names: &["mysql-client"],
        version: "10.11.6",
        edition: "mariadb",
        programs: &["mysql", "mysqladmin", "mysqldump"],
        renamed: &[
            ("mariadb", "mysql"),
            ("mariadb-admin", "mysqladmin"),
            ("mariadb-dump", "mysqldump"),
        ],
        ..PLAIN
    },
    Software {
        names: &["mongo"],
        version: "8.0.4",
        user: "mongodb",
        programs: &["mongod", "mongosh", "mongo"],
        entry: Some("mongo-entry"),
        directories: &["/data/db", "/data/configdb", "/docker-entrypoint-initdb.d"],
        ..PLAIN
    },
    Software {
        names: &["rabbitmq"],
        version: "4.0.5",
        user: "rabbitmq",
        folder: "/usr/sbin",
        programs: &["rabbitmq-server", "rabbitmqctl", "rabbitmq-diagnostics", "rabbitmq-plugins"],
        entry: Some("rabbitmq-entry"),
        directories: &["/var/lib/rabbitmq", "/etc/rabbitmq"],
        ..PLAIN
    },
    Software {
        names: &["memcached"],
        version: "1.6.33",
        user: "memcache",
        folder: "/usr/local/bin",
        programs: &["memcached"],
        entry: Some("memcached-entry"),
        ..PLAIN
    },
];

/// Writes a piece of software into a tree; false if it is not of this family.
///
/// The images of `redis`, `valkey`, `postgres`, `mysql`, `mariadb`, `mongo`, `rabbitmq` and
/// `memcached` have the entry point `docker-entrypoint.sh`, which comes with the software. Their
/// commands are `redis-server`, `valkey-server`, `postgres`, `mysqld`, `mariadbd`, `mongod`,
/// `rabbitmq-server` and `memcached`. Redis keeps its keys in its working directory, `/data`.
///
/// `redis-server`, `redis-cli`, `psql` and `mysql-client` are packages, without an entry point. A
/// version may be short or empty. That of rabbitmq may end in `-management`.
pub(crate) fn install(software: &str, version: &str, tree: &mut FileTree) -> bool {
    let Some(row) = SOFTWARE.iter().find(|row| row.names.contains(&software)) else {
        return false;
    };
    let Software { user, directories, .. } = *row;
    let is_managed = version.contains("management");
    let version = whole(version, row.version);
    let major = crate::major(&version);
    let edition = match (software, major) {
        ("mysql", ..8) | ("redis", ..7) | ("mongo", ..5) => "old",
        ("rabbitmq", _) if is_managed => "management",
        _ => row.edition,
    };
    let at = Timestamp(0);
    let programs =
        row.programs.iter().map(|name| (*name, *name)).chain(row.renamed.iter().copied());
    for (file, mark) in programs.chain(row.entry.map(|mark| ("entry", mark))) {
        let path = match (software, file, major) {
            ("redis-server", "entry", _)
            | ("mariadb", "mysqld" | "mysql" | "mysqladmin" | "mysqldump", 11..)
            | (_, "mongo", 6..)
            | (_, "mongosh", ..5) => continue,
            (_, "entry", _) => "/usr/local/bin/docker-entrypoint.sh".to_owned(),
            (_, "healthcheck.sh", _) => ["/usr/local/bin", file].join("/"),
            (_, "mysqld" | "mariadbd", _) => ["/usr/sbin", file].join("/"),
            _ => [row.folder, file].join("/"),
        };
        put(tree, &path, ["data", mark, &version, edition].join(" ").trim_end());
    }
    // a tree that cannot be written has told so at the programs
    let is_kept =
        |directory: &&&str| software != "postgres" || major < 18 || !directory.ends_with("/data");
    for directory in directories.iter().filter(is_kept) {
        let _made = tree.mkdir_all(directory, at);
    }
    let known = |tree: &FileTree| {
        let users = tree.read("/etc/passwd").unwrap_or_default();
        String::from_utf8_lossy(&users).lines().any(|line| line.split(':').next() == Some(user))
    };
    if !user.is_empty() && !known(tree) {
        let home = directories.first().copied().unwrap_or("/");
        let home = home.strip_suffix("/data").filter(|home| !home.is_empty()).unwrap_or(home);
        for (file, rest) in [("/etc/passwd", ["999::", home, ":/bin/sh"]), ("/etc/group", [""; 3])]
        {
            let line = [user, ":x:999:", &rest.concat(), "\n"].concat();
            let _added = tree.append(file, line.as_bytes(), at);
        }
    }
    true
}

/// A version with as many parts as the usual one, which it is if it begins alike.
fn whole(version: &str, usual: &str) -> String {
    let number =
        version.split(|c: char| !c.is_ascii_digit() && c != '.').next().unwrap_or_default();
    if number.is_empty() || usual.strip_prefix(number).is_some_and(|rest| rest.starts_with('.')) {
        return usual.to_owned();
    }
    let missing = usual.split('.').count().saturating_sub(number.split('.').count());
    number.to_owned() + &".0".repeat(missing)
}
