//! Stack files with one weakness each, and the findings that they get.

#![allow(clippy::expect_used, reason = "a test that cannot go on should stop")]

mod causes;
mod facts;
mod files;
mod fixes;
mod judged;
mod marked;
mod masked;
mod planted;
mod spread;
mod verdicts;

use lesson::rehearse::{self, whole};
use lesson::work::UserInput;
use rehearsal::{Cause, Code, Finding, Level, Plan, Progress, Rehearsal};

fn stack(name: &str) -> String {
    input(&format!("{name}.yml"))
}

fn input(name: &str) -> String {
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/../../../tests/docker/stacks");
    std::fs::read_to_string(format!("{folder}/{name}")).expect("the file")
}

fn on(shape: (u32, u32), text: &str) -> Rehearsal {
    whole(Plan::new(text.to_owned(), shape)).expect("a file that Docker deploys")
}

/// A rehearsal before its faults, which cost far more than the deployment.
fn deployed(plan: Plan) -> Rehearsal {
    let mut rehearsal = rehearse::begin(plan).expect("a good file");
    while rehearsal.progress() == Progress::Deploying {
        rehearsal.advance().expect("a file that Docker deploys");
    }
    rehearsal
}

fn fixed(mut rehearsal: Rehearsal) -> Rehearsal {
    while rehearsal.try_fixes() {}
    rehearsal
}

/// The findings that a reader is shown, but for prices and assumptions.
fn weighty(rehearsal: &Rehearsal) -> impl Iterator<Item = &Finding> {
    rehearsal.report().findings.iter().filter(|it| it.is_open() && it.level < Level::TradeOff)
}

/// The services that got a stand-in because the lab may be to blame.
fn excused(rehearsal: &Rehearsal) -> Vec<&str> {
    let replaced = rehearsal.report().findings.iter().filter(|it| it.cause == Cause::Replaced);
    replaced.filter(|it| it.is_undecided()).map(|it| it.service.as_str()).collect()
}

fn summary(rehearsal: &Rehearsal) -> String {
    rehearsal.report().summary(Level::Serious).join("\n")
}

fn first(rehearsal: &Rehearsal, code: Code) -> &Finding {
    rehearsal.report().findings.iter().find(|it| it.code == code).expect("such a finding")
}

/// The findings from `never-starts` to `single-copy` that are not accepted, as `code:service`.
fn found(rehearsal: &Rehearsal) -> Vec<String> {
    let mut all = Vec::from_iter(&rehearsal.report().findings);
    all.retain(|it| it.accepted.is_none() && it.code <= Code::SingleCopy);
    all.sort_by_key(|it| it.code);
    all.iter().map(|it| format!("{}:{}", it.code.name(), it.service)).collect()
}

/// The findings for one service `a` on a manager with two workers.
fn of_service(keys: &str) -> Vec<String> {
    found(&on((1, 3), &format!("services:\n  a: {{{keys}}}\nvolumes: {{dados: {{}}}}\n")))
}

fn untested(rehearsal: &Rehearsal) -> String {
    let all = rehearsal.report().findings.iter().filter(|it| it.code == Code::NotTested);
    all.map(|it| format!("{}: {}\n", it.service, it.message)).collect()
}

#[test]
fn a_first_stack_shows_its_weaknesses_with_their_lines() {
    let rehearsal = on((1, 3), &stack("naive"));
    let wanted =
        ["data-left-behind:db", "update-drops-requests:site", "single-copy:site", "single-copy:db"];
    assert_eq!(found(&rehearsal), wanted);
    let line = first(&rehearsal, Code::DataLeftBehind).place.line;
    assert_eq!(stack("naive").lines().nth(line as usize - 1), Some("  db:"));
    assert!(untested(&rehearsal).contains("SENHA=exemplo"));
}

#[test]
fn a_sound_stack_has_no_finding_and_each_of_its_fixes_is_needed() {
    let sound = stack("sound");
    assert_eq!(found(&on((3, 3), &sound)), [""; 0]);
    let stale = sound.replace("lbswarm=true", "lbswarm=false");
    assert_eq!(found(&on((3, 3), &stale)), ["update-drops-requests:site"]);
    let wrong_port = sound.replace("server.port=80", "server.port=81");
    assert_eq!(found(&on((3, 3), &wrong_port)), ["no-answer:site"]);
}

#[test]
fn an_old_traefik_is_blamed_where_the_engine_refuses_it() {
    let old = stack("sound").replace("v3.6", "v3.5");
    let alone = old.split("  site:").next().expect("the proxy");
    for text in [old.as_str(), alone] {
        let rehearsal = on((3, 3), text);
        assert_eq!(found(&rehearsal), ["no-answer:traefik"]);
        assert_eq!(rehearsal.report().findings[0].place.line, 4);
    }
    let unread =
        "services: {a: {image: 'traefik:v3.5', volumes: ['/a/t.yml:/etc/traefik/traefik.yml']}}";
    assert!(untested(&on((1, 1), unread)).contains("1.24 is too old"));
    let before = Plan { docker: api::Release::V29, ..Plan::new(old, (3, 3)) };
    assert_eq!(found(&whole(before).expect("a sound file")), [""; 0]);
}

#[test]
fn the_label_of_a_fix_fits_those_that_the_service_has() {
    let with = |label: &str| stack("sound").replace("traefik.swarm.lbswarm=true", label);
    let fix = |text: &str| {
        let rehearsal = fixed(on((3, 3), text));
        rehearsal.report().findings[0].fix.clone().expect("a cure").diff
    };
    let cases = [
        (with("a=b"), "traefik.swarm.lbswarm=true"),
        (with("traefik.docker.network=a"), "traefik.docker.lbswarm=true"),
        (with("a=b") + "      endpoint_mode: dnsrr\n", "dnsrr"),
    ];
    for (text, wanted) in test_support::sweep::sample(1, cases) {
        assert!(fix(&text).contains(wanted), "{wanted}");
    }
    let beside = |label: &str| with(&format!("traefik.docker.network=a\n        - {label}=true"));
    assert_eq!(found(&on((3, 3), &beside("traefik.docker.lbswarm"))), [""; 0]);
    assert_eq!(found(&on((3, 3), &beside("traefik.swarm.lbswarm"))), ["no-answer:site"]);
}

#[test]
fn a_folder_that_the_rehearsal_makes_up_stops_nobody() {
    let with = |mode: &str| {
        let app = format!("{{image: n8nio/n8n, volumes: ['/srv/n8n:/home/node/.n8n:{mode}']}}");
        on((1, 1), &format!("services: {{app: {app}}}"))
    };
    let writable = with("rw");
    assert!(weighty(&writable).next().is_none() && !untested(&writable).contains("EACCES"));
    assert!(first(&with("ro"), Code::NeverStarts).message.contains("EROFS"));
}

#[test]
fn an_image_that_is_gone_gets_no_stand_in() {
    for (image, fix) in [
        ("bitnami/redis:7.2", "bitnamilegacy/redis"),
        ("minio/minio", "quay.io/minio/minio"),
        ("elasticsearch:99", "tag"),
    ] {
        let rehearsal = on((1, 1), &format!("services:\n  a: {{image: '{image}'}}\n"));
        assert_eq!(found(&rehearsal), ["never-starts:a"], "{image}");
        let said = rehearsal.report().sections()[0].entries[0].sentences.concat();
        assert!(said.contains(fix), "{said}");
    }
}

#[test]
fn a_service_that_never_starts_is_told_from_one_that_the_lab_cannot_run() {
    for keys in [
        "image: 'nginx:99'",
        "image: alpine",
        "image: postgres:17",
        "image: postgres, environment: [POSTGRES_PASSWORD=p], \
         volumes: ['dados:/var/lib/postgresql/data']",
        "image: n8nio/n8n, environment: [DB_TYPE=postgresdb]",
        "image: nginx, healthcheck: {test: 'false', interval: 2s}",
        "image: nginx, deploy: {placement: {constraints: [node.labels.ssd == true]}}",
        "image: mysql, environment: [MYSQL_ROOT_PASSWORD=p], \
         deploy: {resources: {limits: {memory: 64M}}}",
    ] {
        assert_eq!(of_service(keys), ["never-starts:a"], "{keys}");
    }
    let rehearsal =
        on((1, 3), "services:\n  a: {image: ana/loja, command: npm start, deploy: {replicas: 2}}");
    assert_eq!(found(&rehearsal), [""; 0]);
    assert!(untested(&rehearsal).contains("ana/loja"));
    assert_eq!(
        of_service("image: alpine, command: 'true', deploy: {restart_policy: {condition: none}}"),
        [""; 0]
    );
}

#[test]
fn data_stay_behind_unless_the_service_is_tied_to_them() {
    let database = "image: postgres:17, environment: [POSTGRES_PASSWORD=p]";
    let (volume, pin) = (
        "volumes: ['dados:/var/lib/postgresql/data']",
        "placement: {constraints: [node.hostname == node2]}",
    );
    for (more, wanted) in [
        (volume.to_owned(), &["data-left-behind:a", "single-copy:a"][..]),
        (format!("{volume}, deploy: {{{pin}}}"), &["cannot-move:a", "single-copy:a"]),
        (format!("deploy: {{{pin}}}"), &["data-left-behind:a", "cannot-move:a", "single-copy:a"]),
        (
            format!("{volume}, deploy: {{{pin}, update_config: {{order: start-first}}}}"),
            &["two-writers:a", "cannot-move:a", "single-copy:a"],
        ),
    ] {
        assert_eq!(of_service(&format!("{database}, {more}")), wanted, "{more}");
    }
    assert_eq!(
        of_service("image: nginx, volumes: ['dados:/cache'], deploy: {mode: global}"),
        [""; 0]
    );
    assert!(untested(&on((1, 3), "services: {a: {image: redis}}")).contains("`/data`"));
}

#[test]
fn policies_that_leave_a_task_dead_or_an_update_waiting_are_found() {
    let dead = "image: nginx, deploy: {replicas: 2, restart_policy: {condition: none}}";
    assert_eq!(of_service(dead), ["not-restarted:a"]);
    let waiting = "image: nginx, ports: [{target: 80, published: 80, mode: host}], \
                   deploy: {mode: global, update_config: {order: start-first}}";
    assert_eq!(of_service(waiting), ["update-stuck:a"]);
}

#[test]
fn an_app_of_a_larger_server_gets_a_proxy_and_says_what_it_lacked() {
    let text = "services:
  n8n:
    image: n8nio/n8n
    environment: [DB_TYPE=postgresdb, DB_POSTGRESDB_HOST=postgres]
    networks: [publica]
    deploy:
      placement: {constraints: [node.hostname == vps]}
      labels:
        - traefik.http.routers.n.rule=Host(`n8n.padaria.com.br`)
        - traefik.http.routers.n.entrypoints=websecure
        - traefik.http.routers.n.tls.certresolver=le
        - traefik.http.routers.n.middlewares=senha@file
        - traefik.http.services.n.loadbalancer.server.port=5678
networks: {publica: {external: true}}";
    let plan = Plan { fits_nodes: true, ..Plan::new(text.to_owned(), (1, 1)) };
    let needs = plan.needs().expect("a good file");
    assert_eq!(
        (needs.external, needs.constraints),
        (vec!["publica".into()], vec!["node.hostname == vps".into()])
    );
    let rehearsal = whole(plan.clone()).expect("a good file");
    assert_eq!(
        found(&rehearsal),
        ["update-drops-requests:n8n", "cannot-move:n8n", "single-copy:n8n"]
    );
    assert!(untested(&rehearsal).contains("ENOTFOUND postgres"));
    assert!(rehearsal.report().trials[0].outcome[0].ends_with("https://n8n.padaria.com.br/"));
    let refusal = whole(Plan { creates_external: false, ..plan }).err().unwrap_or_default();
    assert!(refusal.contains("declared as external"), "{refusal}");
}

#[test]
fn a_replay_shows_what_its_finding_says() {
    let rehearsal = on((1, 3), &stack("naive"));
    let finding = first(&rehearsal, Code::DataLeftBehind);
    let (_, work) =
        rehearse::work(&rehearsal, finding.trial.expect("a trial")).expect("its replay");
    let (mut workbench, _) = work.prepare(&work.head.free_lab());
    for act in &work.inputs {
        workbench.advance(act.at - workbench.now().0);
        if let UserInput::Workbench(input) = &act.input {
            workbench.input(input.clone());
        }
    }
    workbench.advance(70_000_000);
    let machines = workbench
        .view()
        .machines
        .iter()
        .filter(|it| it.volumes.iter().any(|name| name == "ensaio_dados"));
    let names: Vec<&str> = machines.map(|it| it.name.as_str()).collect();
    assert!(
        names.len() == 2 && names.iter().all(|name| finding.message.contains(name)),
        "{names:?}"
    );
    let statuses = workbench.screen("node1");
    assert!(statuses.contains("500 ") && statuses.trim_end().ends_with("200"), "{statuses}");
}

#[test]
fn a_traefik_that_does_not_read_the_swarm_is_named() {
    for (old, new, is_named) in
        [("providers.swarm", "providers.docker", true), ("server.port", "server.prot", false)]
    {
        let rehearsal = on((1, 1), &stack("sound").replace(old, new));
        let message = &first(&rehearsal, Code::NoAnswer).message;
        assert_eq!(message.contains("`providers.swarm`"), is_named, "{message}");
    }
}

#[test]
fn a_refusal_names_the_line_that_pasting_has_damaged() {
    let file = "# a\u{a0}site\nservices:\n  a:\n    image: nginx\n    ports: ['80:80']\n";
    let refusal = |text: String| Plan::new(text, (1, 1)).needs().expect_err("a refusal");
    for (text, line, named) in [
        (file.replace("    ports", "  \u{a0} ports"), 5, "U+00A0"),
        (file.replace("  ", "\u{a0}\u{a0}"), 3, "U+00A0"),
        (file.replace("image", "\u{200b}image"), 4, "U+200B"),
        (file.replace("'80:80'", "“80:80”"), 5, "“"),
        (file.replace("    image", "\timage"), 4, "tabulação"),
        (format!("```yaml\n{file}```\n"), 1, "Markdown"),
        (format!("{file}```\n"), 6, "Markdown"),
    ] {
        let refusal = refusal(text);
        let last = refusal.lines().last().expect("a line");
        assert!(last.starts_with(&format!("stack.yml:{line}: ")) && last.contains(named), "{last}");
    }
    let unrelated = refusal(file.replace("image", "imagem"));
    assert!(!unrelated.contains("U+00A0"), "{unrelated}");
}
