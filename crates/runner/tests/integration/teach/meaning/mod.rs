//! An imported lesson means what its page says, and the author is told of every difference.

mod beside;
mod dropped;
mod faithful;

use super::{enxame, folder, has_all, imported, input, unresolved};
use std::fs;

/// Commands that show no understanding of any page.
const BLIND: &str = "cat /nada\ncat /etc/hostname\ndocker stack ls\ndocker service ls\n\
                     docker swarm init --nada\ndocker service logs nada\n";

fn page(name: &str) -> (String, String) {
    imported(&format!("meaning-{name}"), &input(&format!("lessons/import/{name}.md")))
}

/// The commands of a lesson's solutions, with their prompts.
fn solution(lesson: &str) -> Vec<&str> {
    let blocks = lesson.split("```solution\n").skip(1).filter_map(|rest| rest.split("```").next());
    blocks.flat_map(str::lines).filter_map(|line| line.strip_prefix("root@")).collect()
}

/// The number of steps that these lines pass.
fn passed(name: &str, lesson: &str, lines: &str) -> usize {
    let folder = folder(&format!("played-{name}"));
    fs::write(folder.join("l.md"), lesson).expect("a lesson");
    let out = enxame(&folder, &["play", "l.md"], lines).out;
    let score = out.lines().last().and_then(|line| line.split(' ').next()?.parse().ok());
    score.expect(&out)
}

#[test]
fn text_pasted_after_cat_is_written_and_checked() {
    let (lesson, said) = page("colar");
    has_all(&lesson, &["cat > pilha.yml <<'FIM'\n> version", "<<'FIM'\n> abre às oito\n> FIM"]);
    has_all(&lesson, &["feira_vitrine replicas == 2/2"]);
    has_all(&said, &["I307 `cat > pilha.yml` virou"]);
    assert_eq!(passed("colar", &lesson, BLIND), 0);
    assert_eq!(passed("colar", &lesson, "echo oi | cat > pilha.yml\n"), 0);
}

#[test]
fn an_unnamed_compose_block_is_the_deployed_file_or_is_listed() {
    let (lesson, said) = unresolved("meaning-unnamed", &input("lessons/import/unnamed.md"));
    has_all(&lesson, &["```file\nnode1:/root/shop.yml\nservices:\n  shop:"]);
    assert_eq!(solution(&lesson), ["node1 $ docker stack deploy -c shop.yml fair"]);
    has_all(&said, &["p.md:5:1: I308 este bloco virou o arquivo shop.yml", "p.md:19:1: I302"]);
    has_all(&said, &["p.md:25:1: I309"]);
}

#[test]
fn a_page_that_builds_a_swarm_keeps_its_error_its_machines_and_its_ids() {
    let (lesson, said) = page("erro");
    let join = "$ docker swarm join --token {worker_token} 192.168.0.13:2377";
    let mut expected = vec![
        "node1 $ docker swarm init".to_owned(),
        "node1 $ docker swarm init --advertise-addr 192.168.0.13".to_owned(),
        "node1 $ docker info".to_owned(),
    ];
    expected.extend((2..=5).map(|number| format!("node{number} {join}")));
    expected.push("node4 $ docker swarm leave".to_owned());
    expected.push("node1 $ docker node rm node4".to_owned());
    assert_eq!(solution(&lesson), expected);
    has_all(&said, &["`docker swarm init` deve falhar", "roda em node2, node3, node4, node5"]);
    has_all(&said, &["10.9.0.4` virou", "virou `docker node rm node4`"]);
    assert_eq!(passed("erro", &lesson, BLIND), 0);
    assert_eq!(passed("erro", &lesson, "docker swarm init\n"), 1);
}

#[test]
fn commands_run_where_the_prose_says() {
    let (lesson, _) = page("maquinas");
    let expected = [
        "node2 $ docker network ls",
        "node2 $ docker node ls",
        "node3 $ docker volume create datos",
        "node3 $ docker volume ls",
        "node1 $ docker service create --name agente --mode global nginx",
    ];
    assert_eq!(solution(&lesson), expected);
    assert_eq!(passed("maquinas", &lesson, "root@node1 $ docker network ls\n"), 0);
    let elsewhere = "root@node5 $ docker network ls\nroot@node4 $ docker node ls\n";
    assert_eq!(passed("maquinas", &lesson, elsewhere), 2);
}

#[test]
fn the_authors_task_names_become_the_students() {
    let (lesson, said) = page("tasks");
    let typed = solution(&lesson);
    has_all(typed[2], &["name=echo.1.) ping -c 4 echo.2.{"]);
    has_all(typed[3], &["name=echo.2.) ping -c 4 echo.1.{"]);
    assert!(!said.contains("I304") && !lesson.contains("failing"), "{said}\n{lesson}");
}

#[test]
fn no_step_asks_for_a_failure_that_the_page_did_not_mean() {
    let (lesson, said) = page("failures");
    assert!(!lesson.contains("failing"), "{lesson}");
    has_all(&said, &["I304 `docker service ps wbe | head`", "I304 a página abre note.txt"]);
    let lines = format!("docker service create --name web nginx\n{BLIND}");
    assert_eq!(passed("failures", &lesson, &lines), 1);
}

#[test]
fn an_image_that_the_lab_lacks_is_listed_and_its_failure_is_not_required() {
    let (lesson, said) = page("missing-image");
    has_all(&said, &["I303", "não consegue iniciar as tarefas de shop: No such image"]);
    has_all(&lesson, &["ran \"docker service ps *\""]);
    assert!(!lesson.contains("rejected"), "{lesson}");
}

#[test]
fn a_node_is_known_by_its_role_or_domain_and_a_compose_file_stays_on_the_manager() {
    let (lesson, _) = page("roles");
    let expected = [
        "node1 $ docker node update --availability drain node1",
        "node1 $ docker node update --label-add zone=south node3",
        "node1 $ cat > shop.yml <<'FIM'",
        "node1 $ docker stack deploy -c shop.yml fair",
    ];
    assert_eq!(solution(&lesson), expected);
}

#[test]
fn a_command_that_works_only_until_the_leader_steps_down_is_no_step() {
    // The pause lets node2 join Raft before it leaves.
    let page = "# A\n\n```\nnode1$ docker node promote node2 && sleep 20\n\
                node2$ docker swarm leave --force\nnode1$ docker service ls\n```\n";
    let (lesson, said) = imported("meaning-quorum", page);
    assert_eq!(solution(&lesson).last(), Some(&"node2 $ docker swarm leave --force"));
    has_all(&said, &["I304 `docker service ls`"]);
}

#[test]
fn a_required_error_has_no_drawn_name_in_it() {
    let create = "```\ndocker service create -p 80:80 nginx\n```\n";
    let page = format!("# A\n\n{create}\nThe same command will fail now:\n\n{create}");
    let (lesson, _) = imported("meaning-drawn", &page);
    has_all(&lesson, &["is already in use by service '{svc.name}'"]);
}

#[test]
fn a_lesson_has_the_language_of_its_page() {
    let folder = folder("meaning-languages");
    for (name, reader, tag) in
        [("colar", "en", "pt-BR"), ("unnamed", "es", "en"), ("maquinas", "pt", "es")]
    {
        fs::write(folder.join("p.md"), input(&format!("lessons/import/{name}.md"))).unwrap();
        let ran = enxame(&folder, &["import", "p.md", "--lang", reader], "");
        has_all(&ran.out, &[&format!("\nlang: {tag}\n")]);
        has_all(&ran.err, &[&format!("lang: {tag};")]);
    }
}
