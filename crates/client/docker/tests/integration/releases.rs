//! What is asked about a command line, across the releases.

use api::Release::{V20_10, V29, V29_7};

fn words(line: &str) -> Vec<String> {
    line.split(' ').map(str::to_owned).collect()
}

#[test]
fn a_line_has_one_spelling_in_all_releases() {
    for (line, spelt) in [
        ("docker stop -t 1 web", "docker stop --time=1 web"),
        ("docker stop --time 1 web", "docker stop --time=1 web"),
        ("docker container stop --timeout 1 web", "docker stop --time=1 web"),
        ("docker restart --timeout=1 web", "docker restart --time=1 web"),
        ("docker container remove web", "docker rm web"),
        ("docker build -t app .", "docker build --tag=app ."),
        ("docker buildx build -t app .", "docker build --tag=app ."),
        ("docker builder build -t app .", "docker build --tag=app ."),
        ("docker buildx prune -f", "docker builder prune --force"),
        ("docker stack deploy -d=false st", "docker stack deploy --detach=false st"),
        ("docker service create --host db=::1 a", "docker service create --host=db:::1 a"),
    ] {
        let got = docker::canonical(&words(line)).map(|line| line.to_string());
        assert_eq!(got.as_deref(), Some(spelt), "{line}");
    }
}

#[test]
fn what_only_29_has_is_named_as_typed() {
    for (line, newer) in [
        ("docker stack deploy -c a.yml --detach=false st", Some("--detach")),
        ("docker stack deploy -qc a.yml st", Some("-q")),
        ("docker stack config -c a.yml", Some("docker stack config")),
        ("docker buildx build .", Some("docker buildx")),
        ("docker -D service ls --format json", Some("--format json")),
        ("docker inspect -f json web", Some("-f json")),
        ("docker stop --timeout 1 web", Some("--timeout")),
        ("docker container remove web", Some("docker container remove")),
        ("docker stop -t 1 web", None),
        ("docker stop --time 1 web", None),
        ("docker ps --nope", None),
        ("docker nope", None),
        ("docker run alpine ls --format json", None),
        ("systemctl stack config", None),
    ] {
        assert_eq!(docker::only_newer(&words(line), V20_10).as_deref(), newer, "{line}");
        assert_eq!(docker::only_newer(&words(line), V29), None, "{line}");
    }
}

#[test]
fn completion_offers_what_the_release_has() {
    for (line, old, new) in [
        ("docker tr", "trust", ""),
        ("docker stack c", "", "config"),
        ("docker stop --t", "--time", "--timeout"),
        ("docker stack ls --o", "--orchestrator", ""),
    ] {
        let offered = |release| docker::complete(release, &words(line)).words.join(" ");
        assert_eq!([offered(V20_10), offered(V29)], [old, new], "{line}");
    }
}

#[test]
fn the_table_says_which_releases_have_a_flag() {
    let rows = docker::commands();
    let of = |flag: &str| {
        let row = rows.iter().find(|row| row.command == "stop" && row.flag == flag);
        row.map(|row| (row.releases.since, row.releases.until))
    };
    assert_eq!(of(""), Some((V20_10, V29_7)));
    assert_eq!(of("--time"), Some((V20_10, V20_10)));
    assert_eq!(of("--timeout"), Some((V29, V29_7)));
}
