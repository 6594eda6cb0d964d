//! A command that changes the cluster becomes a step, or leaves an error in the lesson.

use super::{page, passed, solution};
use crate::teach::{enxame, folder, good, has_all, imported, input, unresolved};
use std::fs;

const NETWORK: &str = "# A\n\n```sh\ndocker network create -d overlay a\n```\n\n";

#[test]
fn a_reboot_is_a_step_that_only_a_restart_of_that_machine_passes() {
    let (lesson, _) = page("reboot");
    assert_eq!(solution(&lesson)[1], "node3 $ sudo reboot");
    let passed_with = |line: &str| {
        let create = "docker service create --name web --replicas 5 nginx";
        passed("reboot", &lesson, &format!("{create}\n{line}\nroot@node1 $ sleep 30\n"))
    };
    assert_eq!(passed_with("root@node3 $ systemctl reboot"), 2);
    assert_eq!(passed_with("root@node3 $ poweroff"), 1);
    assert_eq!(passed_with("root@node2 $ reboot"), 1);
    has_all(&lesson, &["\n\nEach machine now has one task.\n"]);
}

#[test]
fn a_machine_goes_off_where_the_page_says_and_then_takes_no_command() {
    let page = "# A\n\n```\nnode2$ poweroff\nnode2$ docker ps\n```\n\n\
                ```\nssh node3\nshutdown -h now\n```\n\n```\nssh node4 reboot\n```\n";
    let (lesson, said) = imported("power", page);
    let typed = ["node2 $ poweroff", "node3 $ shutdown -h now", "node1 $ ssh node4 reboot"];
    assert_eq!(solution(&lesson), typed);
    has_all(&lesson, &["node2 power == off", "node3 power == off", "node4 power == off"]);
    has_all(&said, &["p.md:5:1: I304 o comando rodaria no node2, que está desligado"]);
}

#[test]
fn docker_stops_on_the_machine_that_the_page_has_entered() {
    let (lesson, _) = imported("stopped", "```\nssh node2\nsudo systemctl stop docker\n```\n");
    assert_eq!(solution(&lesson), ["node2 $ sudo systemctl stop docker"]);
    has_all(&lesson, &["machine node2 docker == stopped"]);
}

#[test]
fn a_dropped_change_fails_validation_until_the_teacher_resolves_it() {
    let page = format!("{NETWORK}```sh\ndocker stack deploy -c x.yml x\ndocker stack rm x\n```\n");
    let (lesson, said) = unresolved("resolved", &page);
    has_all(&said, &["p.md:8:1: I309", "p.md:9:1: I309 `docker stack rm x`"]);
    assert_eq!(solution(&lesson), ["node1 $ docker network create -d overlay a"]);

    let folder = folder("resolved-by-hand");
    fs::write(folder.join("l.md"), &lesson).unwrap();
    let line = 1 + lesson.lines().position(|line| line == "```unresolved").unwrap();
    let checked = enxame(&folder, &["check", "l.md"], "");
    has_all(&checked.out, &[&format!("l.md:{line}:1: E129"), "docker stack deploy -c x.yml x"]);
    assert_ne!(enxame(&folder, &["export", "l.md", "--students"], "").status, 0);
    fs::write(folder.join("l.md"), lesson.replace("```unresolved", "```text")).unwrap();
    good(&folder, &["check", "--quick", "l.md"], "");
}

#[test]
fn a_missing_file_is_not_the_failure_that_the_text_announces() {
    let deploy = "```sh\ndocker stack deploy -c broken.yml x\n```\n";
    let (lesson, _) = unresolved("announced", &format!("{NETWORK}This will fail:\n\n{deploy}"));
    assert!(!lesson.contains("failing"), "{lesson}");
}

#[test]
fn only_commands_that_may_change_the_cluster_are_unresolved() {
    let changing = [
        "docker service update --no-such-flag 1 web",
        "docker node rm <node id> --nope",
        "docker rm -f nothing",
        "docker network rm nothing; docker volume create data",
        "for s in b c; do docker service rm $s; done",
        "./deploy.sh",
        "docker-machine stop worker1",
        "sudo reboot",
    ];
    let harmless =
        ["docker stack services x", "docker service ls --nope", "cat nothing", "docker-machine ls"];
    let blocks = changing.iter().chain(&harmless).map(|line| format!("```sh\n{line}\n```\n\n"));
    let elsewhere = "> ```sh\n> docker network rm a\n> ```\n\n```fish\ndocker swarm leave\n```\n";
    let page = [NETWORK, &String::from_iter(blocks), elsewhere].concat();
    let (lesson, said) = unresolved("kinds", &page);
    let left = lesson.split("```unresolved\n").skip(1).filter_map(|rest| rest.lines().next());
    let expected = [&changing[..], &["docker network rm a", "docker swarm leave"]].concat();
    assert_eq!(Vec::from_iter(left), expected, "{said}");
    assert_eq!(said.matches(" I304 ").count(), harmless.len(), "{said}");
}

#[test]
fn a_file_follows_its_command_to_the_machine_of_the_container() {
    let page = input("lessons/import/copy.md") + "\n```\n$ curl -s 127.0.0.1\noi\n```\n";
    let (lesson, said) = imported("copy", &page);
    has_all(&lesson, &["docker cp pagina.html $(", "curl -s 127.0.0.1\noi\n"]);
    assert!(!said.contains("I303"), "{said}");
}

#[test]
fn every_flag_of_an_update_and_the_rollback_itself_are_checked() {
    let (lesson, _) = page("update");
    let checks = Vec::from_iter(lesson.split("```check\n").filter_map(|it| it.split("```").next()));
    let flags = ["image == nginx:1.25", "Delay == 5s", "Parallelism == 2", "Action == rollback"];
    has_all(checks[2], &flags);
    has_all(checks[4], &["service web update == rollback_completed"]);
}

#[test]
fn a_block_of_the_page_never_becomes_a_block_of_the_lesson() {
    let names = ["solution", "file", "consol", "setup", "check", "hint", "ask", "unresolved"];
    let blocks = String::from_iter(names.map(|name| format!("```{name}\nIt depends.\n```\n\n")));
    let page =
        format!("# A\n\n{blocks}## One\n\n```setup\ndocker volume create data\n```\n\n{blocks}");
    let (lesson, _) = imported("fences", &page);
    assert_eq!(lesson.matches("```text\nIt depends.\n```").count(), 2 * names.len(), "{lesson}");
    assert_eq!(solution(&lesson), ["node1 $ docker volume create data"]);
}

#[test]
fn text_keeps_only_the_indentation_that_it_has_within_its_list_item() {
    let page = "# A\n\n- One\n\n    1. ```sh\n       docker volume create data\n       ```\n\n\
                \x20      Inner.\n\n           code\n\n    2. Two\n\n       More.\n";
    let (lesson, _) = imported("lists", page);
    has_all(&lesson, &["\nInner.\n\n    code\n\n  2. Two\n\n     More.\n"]);
}
