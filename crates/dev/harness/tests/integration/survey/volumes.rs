//! A volume counts as written only after its program's initialisation.

use super::{run, swarm};
use lab::VolumeContents::{self, New, Shared, Unknown, Written};
use terminal::Workbench;

const POSTGRES: &str = "-v vol:/var/lib/postgresql/data -e POSTGRES_PASSWORD=x";
const CREATE_TABLE: &str = "docker exec it psql -U postgres -c 'create table t(id int)'";

#[track_caller]
fn assert_after(workbench: &mut Workbench, line: &str, expected: VolumeContents) {
    run(workbench, &format!("{line}; sleep 15"));
    let volumes = workbench.lab().volume_views();
    let found = volumes.iter().find(|volume| volume.name == "vol").map(|volume| &volume.contents);
    assert_eq!(found, Some(&expected), "{line}\n{}", workbench.screen("node1"));
}

#[test]
fn every_volume_is_listed_with_its_containers() {
    let mut workbench = swarm(1, 1);
    run(
        &mut workbench,
        "docker run -d -v /unnamed -v /tmp:/bound nginx; docker volume create idle",
    );
    run(&mut workbench, "docker run -d -v kept:/one -v kept:/two nginx");
    let [newer, older] = [0, 1].map(|place| workbench.view().machines[0].containers[place].id);
    let volumes = workbench.lab().volume_views();
    let listed = Vec::from_iter(volumes.iter().map(|own| (own.name.len(), &own.containers[..])));
    assert_eq!(listed, [(64, &[older][..]), (4, &[]), (4, &[newer])]);
}

#[test]
fn a_server_has_a_new_volume_until_somebody_stores_something() {
    for (server, read, write) in [
        (&*format!("{POSTGRES} postgres:17"), "psql -U postgres -c 'select 1'", CREATE_TABLE),
        (
            &format!("{POSTGRES} postgres:17 sh -c 'sleep 2; docker-entrypoint.sh postgres'"),
            "pg_isready",
            CREATE_TABLE,
        ),
        (
            "-v vol:/var/lib/mysql -e MYSQL_ROOT_PASSWORD=x mysql:8",
            "mysql -px -e 'show databases'",
            "docker exec it mysql -px -e 'create database loja'",
        ),
        (
            "-v vol:/data/db mongo:7",
            "mongosh --eval 'db.t.find()'",
            "docker exec it mongosh --eval 'db.t.insertOne({a: 1})'",
        ),
        (
            "-v vol:/data redis",
            "redis-cli save",
            "docker exec it redis-cli set a 1; docker stop it",
        ),
        (
            "-v vol:/data redis --appendonly yes",
            "redis-cli get a",
            "docker exec it redis-cli set a 1",
        ),
        (
            "-v vol:/usr/share/nginx/html -v inner:/usr/share/nginx/html/img nginx",
            "cat /usr/share/nginx/html/index.html",
            "echo oi > a; docker cp a it:/usr/share/nginx/html/index.html",
        ),
        ("-v vol:/d alpine sleep 1d", "ls /d", "touch /var/lib/docker/volumes/vol/_data/a"),
    ] {
        let mut workbench = swarm(1, 1);
        assert_after(&mut workbench, &format!("docker run -d --name it {server}"), New);
        assert_after(&mut workbench, &format!("docker exec it {read}; docker restart it"), New);
        assert_after(&mut workbench, write, Written);
        assert_after(&mut workbench, "docker restart it", Written);
    }
}

#[test]
fn init_files_and_a_refused_start_leave_a_volume_new() {
    let mut workbench = swarm(1, 1);
    run(
        &mut workbench,
        "mkdir init; echo 'create table a(id int); insert into a values (1);' > init/a.sql",
    );
    let init = "-v /root/init:/docker-entrypoint-initdb.d";
    assert_after(
        &mut workbench,
        &format!("docker run -d --name it {POSTGRES} {init} postgres:17"),
        New,
    );
    assert_after(
        &mut workbench,
        "docker exec it psql -U postgres -c 'insert into a values (2)'",
        Written,
    );
    let empty = "docker rm -f it; docker run -v vol:/d alpine sh -c 'rm -r /d/*'";
    assert_after(&mut workbench, empty, New);
    assert_after(&mut workbench, &format!("docker run {POSTGRES} postgres:17 -c nada=1"), New);
}

#[test]
fn a_server_does_not_take_the_files_of_others_for_its_own() {
    let mut workbench = swarm(1, 1);
    assert_after(&mut workbench, "docker run -v vol:/d alpine touch /d/a", Written);
    assert_after(&mut workbench, "docker run -d -v vol:/usr/share/nginx/html nginx", Written);

    let mut workbench = swarm(1, 1);
    let late = "docker run -d --name it -v vol:/d nginx sh -c 'sleep 20; nginx -g \"daemon off;\"'";
    assert_after(&mut workbench, late, New);
    assert_after(&mut workbench, "docker exec it touch /d/a", Written);
}

#[test]
fn nothing_is_claimed_of_files_that_the_lab_does_not_model() {
    for line in [
        "docker run -d --name it -v vol:/d rabbitmq:3",
        "docker run -d --name it -v vol:/d grafana/grafana",
        "docker run -d --name it -v vol:/d empresa/api:1",
    ] {
        let mut workbench = swarm(1, 1);
        run(&mut workbench, "substituir empresa/api:1");
        assert_after(&mut workbench, line, Unknown);
        assert_after(&mut workbench, "docker run -v vol:/d alpine touch /d/a", Written);
    }
    let bound = "docker volume create -o type=none -o o=bind -o device=/root vol";
    assert_after(&mut swarm(1, 1), bound, Unknown);
    let remote = "docker volume create -o type=nfs -o o=addr=10.0.0.9 -o device=:/srv vol";
    assert_after(&mut swarm(1, 1), remote, Shared("10.0.0.9".into()));
}
