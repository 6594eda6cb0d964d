//! The images' entry scripts: what they demand, what they set up, and that they do it once.

use super::Containers;

const ENTRY: &str = "docker-entrypoint.sh";

#[test]
fn a_first_start_needs_its_variables() {
    // software, command, environment, and the words with which it fails
    for (software, command, env, failure) in [
        ("postgres", "postgres", "", Some("superuser password is not specified")),
        ("postgres", "postgres", "POSTGRES_HOST_AUTH_METHOD=trust", None),
        ("postgres", "postgres", "POSTGRES_PASSWORD_FILE=/secret", None),
        ("postgres", "postgres", "POSTGRES_PASSWORD_FILE=/none", Some("No such file")),
        (
            "postgres",
            "postgres",
            "POSTGRES_PASSWORD=a POSTGRES_PASSWORD_FILE=/secret",
            Some("exclusive"),
        ),
        ("mysql", "mysqld", "", Some("password option is not specified")),
        ("mysql", "mysqld", "MYSQL_ALLOW_EMPTY_PASSWORD=1", None),
        ("mysql", "mysqld", "MYSQL_ROOT_PASSWORD=a MYSQL_USER=root", Some("a regular user")),
        ("mysql", "mysqld", "MARIADB_ROOT_PASSWORD=a", Some("password option is not specified")),
        ("mariadb", "mariadbd", "MARIADB_ROOT_PASSWORD=a", None),
        ("mongo", "mongod", "MONGO_INITDB_ROOT_USERNAME=a", Some("both must be specified")),
        ("mongo", "mongod", "", None),
    ] {
        let mut world = Containers::default();
        world.add("db", software, env).write("db", "/secret", "pw\n");
        let server = world.start("db", &[ENTRY, command]);
        let server = &world.processes[server];
        assert_eq!(server.status, failure.map(|_| 1), "{software} {env}: {}", server.output);
        assert!(server.output.contains(failure.unwrap_or_default()), "{}", server.output);
    }
}

#[test]
fn options_alone_are_those_of_the_server() {
    for (software, words, ports) in [
        ("redis", &["--port", "7000"][..], &[7000][..]),
        ("memcached", &["-p7000"], &[7000]),
        ("postgres", &["-c", "port=7000"], &[7000]),
        ("postgres", &["sleep", "9"], &[]),
    ] {
        let mut world = Containers::default();
        world.add("db", software, "POSTGRES_PASSWORD=pw");
        let server = world.start("db", &[&[ENTRY], words].concat());
        let server = &world.processes[server];
        assert_eq!((server.status, &server.app.ports()[..]), (None, ports), "{words:?}");
    }
}

#[test]
fn init_files_run_in_order_and_once() {
    let mut world = Containers::default();
    world.add("db", "postgres", "POSTGRES_PASSWORD=pw POSTGRES_USER=ana");
    for (name, text) in [
        ("2.sh", "psql -U \"$POSTGRES_USER\" -c 'insert into t values (2)'"),
        ("1.sql", "create table t (n int); insert into t values (1);"),
        ("3.txt", "insert into t values (3);"),
    ] {
        world.write("db", &format!("/docker-entrypoint-initdb.d/{name}"), text);
    }
    for expected in ["ignoring /docker-entrypoint-initdb.d/3.txt", "Skipping initialization"] {
        let server = world.start("db", &[ENTRY, "postgres"]);
        assert!(world.processes[server].output.contains(expected), "{expected}");
        world.wait(3);
        assert_eq!(world.run("db", "psql -U ana -Atc 'select n from t'"), "1\n2");
        world.stop(server);
    }
}

#[test]
fn a_failing_init_file_ends_the_container() {
    let mut world = Containers::default();
    world.add("db", "postgres", "POSTGRES_PASSWORD=pw");
    world.write("db", "/docker-entrypoint-initdb.d/1.sql", "insert into missing values (1);");
    let server = world.start("db", &[ENTRY, "postgres"]);
    assert_eq!(world.processes[server].status, Some(3));
}
