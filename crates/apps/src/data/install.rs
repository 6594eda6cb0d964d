//! The programs and directories that each piece of software brings.

use super::run::or;
use crate::program::put;
use api::Timestamp;
use os::FileTree;

/// A line has: names; usual version; edition; user; directory of programs; programs; directories.
/// A program is `file` or `file=mark`.
const SOFTWARE: &str = "\
redis redis-server;7.4.1;;redis;/usr/local/bin;redis-server redis-cli entry=redis-entry;/data
valkey;8.0.1;valkey;valkey;/usr/local/bin;valkey-server=redis-server valkey-cli=redis-cli \
redis-server redis-cli entry=redis-entry;/data
redis-cli;7.0.15;;;/usr/bin;redis-cli;
postgres;17.2;;postgres;/usr/local/bin;postgres psql pg_isready pg_dump createdb dropdb createuser \
entry=postgres-entry;/var/lib/postgresql/data /var/run/postgresql /docker-entrypoint-initdb.d
psql;15.10;;;/usr/bin;psql pg_isready pg_dump createdb dropdb createuser;
mysql;9.1.0;;mysql;/usr/bin;mysqld mysql mysqladmin mysqldump entry=mysql-entry;/var/lib/mysql \
/var/run/mysqld /etc/mysql/conf.d /docker-entrypoint-initdb.d
mariadb;11.6.2;mariadb;mysql;/usr/bin;mariadbd=mysqld mariadb=mysql mariadb-admin=mysqladmin \
mariadb-dump=mysqldump mysqld mysql mysqladmin mysqldump healthcheck.sh=mysql-health \
entry=mysql-entry;/var/lib/mysql /run/mysqld /etc/mysql/conf.d /docker-entrypoint-initdb.d
mysql-client;10.11.6;mariadb;;/usr/bin;mariadb=mysql mariadb-admin=mysqladmin \
mariadb-dump=mysqldump mysql mysqladmin mysqldump;
mongo;8.0.4;;mongodb;/usr/bin;mongod mongosh mongo entry=mongo-entry;/data/db /data/configdb \
/docker-entrypoint-initdb.d
rabbitmq;4.0.5;;rabbitmq;/usr/sbin;rabbitmq-server rabbitmqctl rabbitmq-diagnostics \
rabbitmq-plugins entry=rabbitmq-entry;/var/lib/rabbitmq /etc/rabbitmq
memcached;1.6.33;;memcache;/usr/local/bin;memcached entry=memcached-entry;";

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
    let mut rows = SOFTWARE.lines().map(|line| line.split(';').collect::<Vec<_>>());
    let row = rows.find(|row| row[0].split(' ').any(|name| name == software));
    let Some(&[_, usual, edition, user, bin, programs, directories]) = row.as_deref() else {
        return false;
    };
    let is_managed = version.contains("management");
    let version = whole(version, usual);
    let major: u32 = version.split('.').next().and_then(|it| it.parse().ok()).unwrap_or(0);
    let edition = match (software, major) {
        ("mysql", ..8) | ("redis", ..7) | ("mongo", ..5) => "old",
        ("rabbitmq", _) if is_managed => "management",
        _ => edition,
    };
    let at = Timestamp(0);
    for program in programs.split(' ') {
        let (file, mark) = program.split_once('=').unwrap_or((program, program));
        let path = match (software, file, major) {
            ("redis-server", "entry", _)
            | ("mariadb", "mysqld" | "mysql" | "mysqladmin" | "mysqldump", 11..)
            | (_, "mongo", 6..)
            | (_, "mongosh", ..5) => continue,
            (_, "entry", _) => "/usr/local/bin/docker-entrypoint.sh".to_owned(),
            (_, "healthcheck.sh", _) => ["/usr/local/bin", file].join("/"),
            (_, "mysqld" | "mariadbd", _) => ["/usr/sbin", file].join("/"),
            _ => [bin, file].join("/"),
        };
        put(tree, &path, ["data", mark, &version, edition].join(" ").trim_end());
    }
    // a tree that cannot be written has told so at the programs
    for directory in directories.split_whitespace() {
        let _made = tree.mkdir_all(directory, at);
    }
    let known = |tree: &FileTree| {
        let users = tree.read("/etc/passwd").unwrap_or_default();
        String::from_utf8_lossy(&users).lines().any(|line| line.split(':').next() == Some(user))
    };
    if !user.is_empty() && !known(tree) {
        let home = or(directories.split(' ').next().unwrap_or_default(), "/");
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
