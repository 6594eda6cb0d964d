//! Each word of a check, from both sides, and what the validation says of a check that is too lax.

#![allow(clippy::unwrap_used, reason = "a lesson that cannot be read is a failed test")]

use authoring::validation;
use lesson::script::transcript::Action;
use lesson::{Lesson, Player, ready_workbench};
use support::Rc;
use terminal::{Browse, WorkbenchInput};

fn lesson(setup: &str, check: &str, solution: &str) -> Lesson {
    let typed = |lines: &str| -> String {
        let prompt = |line: &str| {
            if line.starts_with(['@', '#']) || line.starts_with("answer") {
                ""
            } else {
                "root@node1 $ "
            }
        };
        lines.lines().map(|line| [prompt(line), line, "\n"].concat()).collect()
    };
    let (setup, solution) = (typed(setup), typed(solution));
    let text = format!(
        "---\nid: x\ntitle: X\nseed: 1\ndocker: 29\ncluster: 1 manager, 1 worker\n---\n\
         ```setup\n{setup}```\n## A\n```check\nstep a\n{check}\n```\n```solution\n{solution}```\n"
    );
    Lesson::parse("x.md", &text).unwrap()
}

/// Asserts that only the first way passes a check.
#[track_caller]
fn only_first(setup: &str, check: &str, ways: &[&str]) {
    let workbench = ready_workbench(&lesson(setup, check, "ls"), 1);
    for (k, way) in ways.iter().enumerate() {
        let lesson = Rc::new(lesson(setup, check, way));
        let mut player = Player::new(Rc::clone(&lesson));
        player.observe(&workbench, &[]);
        let run = validation::play(&workbench, &player, &lesson.steps[0].solutions[0], 30_000);
        assert_eq!(run.passed.is_some(), k == 0, "{check}\n{way}");
    }
}

#[test]
fn a_command_counts_when_it_did_its_work() {
    let fakes = ["echo ufw enable", "true ufw enable", "docker run alpine echo ufw enable"];
    only_first("", r#"ran "*ufw *enable*""#, &[&["sudo ufw --force enable"], &fakes[..]].concat());
    let ways = ["docker node ls | head -1", "docker node ls --help", "docker --help node ls"];
    only_first("", r#"ran "docker node ls*""#, &ways);
    only_first(
        "",
        r#"output "*" ~ "*node2*""#,
        &["docker node ls | cat", "echo node2", "cat node2"],
    );
}

#[test]
fn a_check_may_name_an_echo_a_help_or_a_refusal() {
    only_first("", r#"ran "echo *""#, &["echo oi", "ls"]);
    only_first("", r#"output "docker run *" ~ "*oi*""#, &["docker run alpine echo oi", "echo oi"]);
    only_first("", r#"ran "docker swarm*--help""#, &["docker swarm --help", "docker swarm"]);
    only_first("", r#"output "docker *" ~ "*Usage*""#, &["docker ps --help", "docker ps"]);
    only_first(
        "",
        r#"output "docker rm *" ~ "*No such container*""#,
        &["docker rm x", "docker ps"],
    );
}

#[test]
fn the_browser_counts_like_curl() {
    for (address, passes) in [("http://node1:81/", true), ("http://node1:82/", false)] {
        let lesson = lesson("", r#"output "curl *:81*" ~ "*Failed to connect*""#, "ls");
        let mut workbench = ready_workbench(&lesson, 1);
        let mut player = Player::new(Rc::new(lesson));
        workbench.input(WorkbenchInput::Browse(Browse::Open(address.to_owned())));
        workbench.advance(1_000_000);
        let finished = workbench.take_finished();
        player.observe(&workbench, &finished);
        assert_eq!(player.finished(), passes, "{address}");
    }
}

const REDIS: &str = "docker run -d --name banco -v dados:/data redis:7\n@wait 2s\n\
                     docker exec banco redis-cli set paes 80";
const AGAIN: &str = "docker run -d --name banco -v dados:/data redis:7.4";
const HAS_DATA: &str = "container[name == banco, image ~ \"*7.4\"] data.paes == 80";

#[test]
fn data_is_looked_for_in_the_server_and_its_volume_must_be_the_first() {
    let check = format!("let v = volume dados at start\nvolume {{v}} exists\n{HAS_DATA}");
    let kept = format!("docker stop banco; docker rm banco\n{AGAIN}");
    let empty = "docker rm -f banco; docker run -d --name banco redis:7.4";
    let retyped = format!(
        "docker rm -f banco; docker volume rm dados\n{AGAIN}\n\
         docker exec banco redis-cli set paes 80"
    );
    only_first(REDIS, &check, &[&kept, empty, &retyped]);
}

#[test]
fn a_site_has_the_data_of_the_database_that_it_uses() {
    let setup = "docker network create n\n\
        docker run -d --name db --network n -e MARIADB_ROOT_PASSWORD=a mariadb:11.4\n@wait 3s\n\
        docker exec db mariadb -pa -e \"create database a; create database b; \
        create table a.wp_posts (ID int, post_title text); \
        insert into a.wp_posts values (1, 'broa')\"";
    let blog = |name| {
        format!(
            "docker run -d -p 80:80 --network n -e WORDPRESS_DB_HOST=db -e WORDPRESS_DB_USER=root \
             -e WORDPRESS_DB_PASSWORD=a -e WORDPRESS_DB_NAME={name} wordpress:6\n@wait 5s\nls"
        )
    };
    let ways = [&*blog("a"), &blog("b"), "docker run -d -p 80:80 nginx"];
    only_first(setup, r#"http GET node1:80 data.wp_posts == "1|broa""#, &ways);
    only_first(setup, r#"http GET node1:80 body ~ "*<li>broa*""#, &ways[..2]);
}

#[test]
fn an_image_was_built_here_and_one_without_a_tag_has_none() {
    let setup = "echo broa > a; printf 'FROM alpine\\nCOPY a /\\n' > Dockerfile";
    let committed = "docker create --name cc alpine; docker cp a cc:/; docker commit cc p:1";
    let ways = ["docker build -t p:1 .", committed, "echo x > a; docker build -t p:1 ."];
    only_first(setup, r#"image[name == "p:1", built == yes] file./a == broa"#, &ways);
    let twice = "docker build -t p .; echo x > a; docker build -t p .";
    let check = "image[built == yes, tag != latest] exists";
    only_first(setup, check, &["docker build -t p:1 .", twice]);
}

#[test]
fn a_port_is_open_to_some_and_not_to_others() {
    let check = "machine[name == node1, open-to.7946 == node2, open-to.7946 != outside] exists";
    let own = "ufw allow from 192.168.0.0/24 to any port 7946; ufw --force enable";
    only_first("", check, &[own, "ufw --force enable", "ufw allow 7946; ufw --force enable"]);
    let check = "ran \"ls\"\nmachine node1 open-to.22 == node2";
    only_first("", check, &["ls", "@cut node2\nls", "@poweroff node2\nls"]);
}

#[test]
fn a_stranger_reaches_a_published_port_and_one_in_the_hosts_network() {
    let check = "machine[name == node1, open ~ \"*6379*\"] count == 0\nran \"ls\"";
    let run = |options| format!("docker run -d {options} redis; sleep 5; ls");
    only_first("", check, &[&run(""), &run("-p 6379:6379"), &run("--network host")]);
}

#[test]
fn a_token_and_the_ca_have_changed() {
    let rotate = |role| format!("docker swarm join-token --rotate {role}");
    only_first("", "swarm worker-token changed", &[&rotate("worker"), &rotate("manager")]);
    only_first("", "swarm ca changed", &["docker swarm ca --rotate", "docker swarm ca"]);
}

#[test]
fn two_versions_never_answer_together() {
    let setup = "docker service create --name w --replicas 3 nginx:1.25";
    let check = "never service w versions > 1\nservice w update == completed";
    let update = |at_once| {
        format!("docker service update --update-parallelism {at_once} --image nginx:1.26 w")
    };
    only_first(setup, check, &[&update(3), &update(1)]);
}

#[test]
fn no_request_has_failed_since_the_step_began() {
    let setup = "docker service create --name w -p 80:80 nginx";
    let check = "never http GET node1:80 != 200\nservice w replicas == 2/2";
    let gap = "docker service scale w=0; docker service scale w=2";
    only_first(setup, check, &["docker service scale w=2", gap]);
}

#[test]
fn a_password_is_readable_nowhere_and_a_comment_is_no_code() {
    let create = "docker service create -d --name w --secret senha_v1";
    let ways = [
        &*format!("{create} nginx"),
        &format!("{create} -e URL=x://a:senha@b nginx"),
        &format!("echo '# senha' > a.yml; {create} nginx"),
    ];
    only_first("printf senha | docker secret create senha_v1 -", "service w exposed == no", &ways);
    let ways = ["echo 'a: \"b #c\" # d' > f", "echo 'a: b #c' > f", "echo '# a: \"b #c\"' > f"];
    only_first("", r##"file /root/f code ~ "*#c?""##, &ways);
}

#[test]
fn a_fix_must_outlast_a_command_and_a_reboot() {
    let check = "container web state == running\nafter reboot node1 container web state == running";
    let ways =
        ["docker run -d --name web --restart always nginx", "docker run -d --name web nginx"];
    only_first("", check, &ways);
    let check = "file /root/s exists\nafter \"sh s\" on node1 volume vv exists";
    only_first("", check, &["echo docker volume create vv > s", "echo ls > s", "echo false > s"]);
}

const WEB: &str =
    "docker service create --name web -p 80:80 --constraint node.hostname==node2 nginx";

#[test]
fn a_visit_counts_by_where_it_entered_and_who_answered() {
    let ways = ["wget -q 192.168.0.13", "curl node2", "curl node1:81", "echo curl node1"];
    only_first(WEB, "visited any:80 by other", &ways);
    only_first(WEB, "visited node1:80 == 404", &["curl localhost/x", "curl node1", "curl node2/x"]);
    only_first(WEB, "visited node2:81 failing", &["curl NODE2:81", "curl node2", "curl nada:81"]);
    // A request of the setup, or of the time before a `then`, is not the learner's.
    let check = "volume vv exists\nthen visited any:80";
    let ways = ["docker volume create vv; curl node1", "curl node1; docker volume create vv; ls"];
    only_first(&format!("{WEB}; curl node1"), check, &ways);
}

#[test]
fn an_object_is_shown_by_any_command_that_lists_it_as_it_is() {
    let ways = ["docker node ps node2", "docker node ps node1", "docker service ls", "echo web.1"];
    only_first(WEB, "shown task[service == web]", &ways);
    let drain = "docker node update --availability drain node2";
    let ways =
        [&*format!("{drain}; docker node inspect node2"), &format!("docker node ls; {drain}")];
    only_first("", "shown node[availability == drain]", &ways);
    let ways = ["docker node ls", "docker node ls --format '{{.Hostname}}'"];
    only_first("", r#"shown node node1 ~ "*leader*""#, &ways);
    only_first("echo broa > a", r#"shown "*broa*""#, &["grep broa a", "echo broa", "cat broa"]);
}

#[test]
fn a_service_is_pinned_only_if_one_node_fits_its_constraints() {
    let pin = |rule| format!("docker service create -d --name w --constraint {rule} nginx");
    let ways = [&*pin("node.role==worker"), &pin("node.labels.a!=b"), &pin("node.role==manager")];
    only_first("", "service w fits == node2", &ways);
}

const STACK: &str = "echo 'services: {w: {image: \"nginx:1.25\"}}' > s.yml\n\
                     docker stack deploy -c s.yml s\n@wait 5s";
const EDIT: &str = "sed -i s/1.25/1.26/ s.yml; docker stack deploy -c s.yml s";

#[test]
fn a_stack_follows_its_file_only_if_a_deploy_would_change_nothing() {
    let check = "service s_w image == nginx:1.26\nstack s follows node1:/root/s.yml";
    let update = "docker service update -d --image nginx:1.26 s_w";
    only_first(STACK, check, &[EDIT, update, &format!("echo '}}' > s.yml; {update}")]);
}

/// The lines that the validation proposes for a step with this text. The step must get no other
/// finding.
fn proposed(setup: &str, text: &str, check: &str, solution: &str) -> Vec<String> {
    let mut lesson = lesson(setup, check, solution);
    lesson.steps[0].heading = text.to_owned();
    let found = validation::try_tricks("x.md", &lesson, 1);
    assert!(found.iter().all(|found| found.code == "W220"), "{found:?}");
    found.iter().map(|found| found.help.split(['«', '»']).nth(1).unwrap().to_owned()).collect()
}

/// Asserts what the validation proposes, and that those lines or a `free` line satisfy it.
#[track_caller]
fn assert_proposes([setup, text, check, solution]: [&str; 4], lines: &[&str], free: &str) {
    assert_eq!(proposed(setup, text, check, solution), lines);
    for fix in [lines.join("\n"), format!("free {free}")] {
        assert_eq!(proposed(setup, text, &format!("{check}\n{fix}"), solution), [""; 0], "{fix}");
    }
}

#[test]
fn the_validation_proposes_a_line_for_each_named_value_that_may_differ() {
    let create = "docker service create -d --name w --replicas 2 --update-delay 5s nginx:1.25";
    let lines = ["service w image == nginx:1.25", "service w .Spec.UpdateConfig.Delay == 5s"];
    let step = ["", "nginx:1.25, 5s", "service w exists", create];
    assert_proposes(step, &lines, "nginx:1.25, 5s, --update-delay");
    let step = ["", "broa", "secret senha exists", "printf broa | docker secret create senha -"];
    assert_proposes(step, &["secret senha content == broa"], "broa");
    let step = ["", "node1", "volume vv exists", "docker volume create vv"];
    assert_proposes(step, &["volume[name == vv, node == node1] exists"], "node1");
}

#[test]
fn the_validation_tries_a_stack_that_is_made_anew_or_changed_without_its_file() {
    let lines = ["stack s follows node1:/root/s.yml", "never service s_w id changed"];
    assert_proposes([STACK, "s", "service s_w image == nginx:1.26", EDIT], &lines, "s, s.yml");
}

#[test]
fn the_validation_warns_of_a_step_that_refuses_another_spelling() {
    let redis = format!("{REDIS}; docker service create -d --name w nginx");
    for (check, solution, word) in [
        ("ran \"docker service scale *\"", "docker service scale -d w=2", "scale"),
        ("ran \"docker service ps w\"", "docker service ps w", "names"),
        ("ran \"docker ps -a\"", "docker ps -a", "flags"),
        ("ran \"*redis-cli get paes\"", "docker exec banco redis-cli get paes", "case"),
    ] {
        assert_eq!(codes(&lesson(&redis, check, solution)), ["W221"], "{check}");
        assert!(codes(&lesson(&redis, &format!("{check}\nexact {word}"), solution)).is_empty());
    }
    assert!(codes(&lesson(&redis, "shown task[service == w]", "docker service ps w")).is_empty());
}

#[test]
fn a_incident_asks_for_its_hidden_cause_once_the_site_is_back() {
    let text = course::text("plantao-fila-casa-cheia.md").unwrap();
    let incident = Rc::new(Lesson::parse("", text).unwrap());
    let (workbench, mut player) =
        (ready_workbench(&incident, 1), Player::new(Rc::clone(&incident)));
    player.observe(&workbench, &[]);
    assert_eq!(player.view(&workbench).steps[0].asks.len(), 1);
    let mut fix = incident.steps[0].solutions[0].clone();
    fix.entries.retain(|entry| !matches!(entry.action, Action::Answer { .. }));
    let run = validation::play(&workbench, &player, &fix, 30_000);
    assert_eq!(run.player.view(&run.workbench).steps[0].asks.len(), 2);
}

fn codes(lesson: &Lesson) -> Vec<&'static str> {
    validation::try_tricks("x.md", lesson, 1).iter().map(|found| found.code).collect()
}

#[test]
fn the_validation_warns_of_a_line_that_can_be_left_out() {
    let solution = "docker volume create aa\ndocker volume create bb";
    assert_eq!(codes(&lesson("", "volume bb exists", solution)), ["W218"]);
    assert!(codes(&lesson("", "volume aa exists\nvolume bb exists", solution)).is_empty());
    let needless = "docker pull nginx\ndocker run -d --name web nginx";
    assert!(codes(&lesson("", "container web exists", needless)).is_empty());
}

#[test]
fn the_validation_warns_of_data_that_can_be_typed_again() {
    let solution = format!("docker stop banco; docker rm banco; {AGAIN}");
    assert_eq!(codes(&lesson(REDIS, HAS_DATA, &solution)), ["W218"]);
    let check = format!("let v = volume dados at start\nvolume {{v}} exists\n{HAS_DATA}");
    assert!(codes(&lesson(REDIS, &check, &solution)).is_empty());
}

#[test]
fn the_validation_warns_of_a_mystery_that_a_rollback_solves() {
    let setup = format!("{STACK}\n{EDIT}");
    let solution = "sed -i s/1.26/1.25/ s.yml; docker stack deploy -c s.yml s";
    let mystery = |check: &str| Lesson { is_mystery: true, ..lesson(&setup, check, solution) };
    let condition = r#"service s_w image == "nginx:1.25""#;
    assert_eq!(codes(&mystery(condition)), ["W218", "W220"]);
    let check = format!("{condition}\nafter \"docker stack deploy -c s.yml s\" {condition}");
    assert!(codes(&mystery(&check)).is_empty());
}

#[test]
fn the_validation_warns_of_a_check_that_stops_whoever_builds_twice() {
    let (setup, solution) =
        ("echo FROM alpine > Dockerfile; echo RUN date >> Dockerfile", "docker build -t p:1 .\nls");
    let check = "ran \"ls\"\nimage[built == yes] count == 1";
    assert_eq!(codes(&lesson(setup, check, solution)), ["W219"]);
    assert!(codes(&lesson(setup, "ran \"ls\"\nimage p:1 built == yes", solution)).is_empty());
}

#[test]
fn each_draw_of_a_incident_offers_the_cause_among_other_choices_and_marks_a_wrong_guess() {
    let incident = Lesson::parse("", course::text("plantao-blog-vai-e-volta.md").unwrap()).unwrap();
    let choices = |seed| incident.for_seed(seed).steps.remove(0).asks.remove(0).choices;
    let all: std::collections::BTreeSet<_> = (1..=20).map(choices).collect();
    assert!(all.len() > 15);
    assert!(all.iter().all(|it| it.len() == 4 && it.iter().any(|choice| choice.0 == "memory")));
    let workbench = ready_workbench(&incident, 1);
    let never = incident.steps[0].check.lines.len() - 1;
    for (guess, is_marked) in [("memory", false), ("host", true)] {
        let mut player = Player::new(Rc::new(incident.clone()));
        player.observe(&workbench, &[]);
        player.answer("causa", guess, &workbench);
        let run = validation::play(&workbench, &player, &incident.steps[0].solutions[0], 60_000);
        assert_eq!((run.passed.is_some(), run.player.harmed(0, never)), (true, is_marked));
    }
}

#[test]
fn a_incident_calls_a_rollback_first_aid_and_goes_on() {
    let text = course::text("plantao-fila-antes-de-abrir.md").unwrap();
    let incident = Rc::new(Lesson::parse("", text).unwrap());
    let (workbench, mut player) = (ready_workbench(&incident, 1), Player::new(incident));
    player.observe(&workbench, &[]);
    let way = "for s in $(docker service ls -q); do docker service rollback -d $s; done";
    let way = lesson("", "swarm exists", way).steps.remove(0).solutions.remove(0);
    let run = validation::play(&workbench, &player, &way, 30_000);
    assert!(run.passed.is_none());
    assert!(run.messages.last().unwrap().text.contains("primeiro socorro"), "{:?}", run.messages);
}
