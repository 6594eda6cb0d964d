//! The free lab's diagnosis, with a planted fault as its oracle.
//!
//! Each fault is a second Compose file, laid over a stack that works.

use super::{input, stack};
use api::SECOND_US;
use lesson::Lesson;
use rehearsal::diagnosis::Kind::{self, *};
use rehearsal::diagnosis::{Diagnosis, Examination, of_refusal};
use rehearsal::{Level, Plan, Source, Verdict};
use terminal::{Supply, Workbench, WorkbenchInput};

/// Stacks that work, each with the service that gets the faults.
const STACKS: [(&str, &str); 16] = [
    ("naive", "site"),
    ("sound", "site"),
    ("judged/sound", "site"),
    ("judged/one-server", "db"),
    ("judged/cure-lbswarm", "shop"),
    ("judged/redirect-called-404", "old"),
    ("judged/guessed-data", "site"),
    ("judged/global-database", "db"),
    ("judged/cure-pin-two-replicas", "db"),
    ("judged/cure-start-first-on-data", "documents"),
    ("judged/cure-loosens-traefik", "site"),
    ("judged/restart-policies", "clean-exit"),
    ("marked/reader-on-another-node", "site"),
    ("marked/two-caches-under-one-name", "sessoes"),
    ("marked/cure-against-the-missing-volume", "medidas"),
    ("facts/cache-that-evicts", "cache"),
];

/// What the stacks and the faults expect of the swarm.
const SETUP: &str = "export SENHA=s3gredo; docker network create -d overlay edge";
const PRIVATE_IMAGE: &str = "docker pull -q nginx; docker tag nginx ana/privada:1; \
    echo token | docker login -u ana --password-stdin; docker push -q ana/privada:1";

struct Fault<'a> {
    kind: Kind,
    line: &'a str,
    file: &'a str,
}

fn faults(text: &str) -> Vec<Fault<'_>> {
    let read = |section| {
        let (heading, file) = str::split_once(section, '\n')?;
        let (kind, line) = heading.split_once(' ')?;
        Some(Fault { kind: serde_json::from_value(kind.into()).ok()?, line, file })
    };
    text.split("\n== ").skip(1).map(|section| read(section).expect(section)).collect()
}

fn put(workbench: &mut Workbench, name: &str, text: &str) {
    let (machine, path) = ("node1".to_owned(), format!("/root/{name}"));
    workbench.input(WorkbenchInput::PutFile { machine, path, content: text.into() });
}

fn run(workbench: &mut Workbench, line: &str) {
    workbench.input(WorkbenchInput::Line { machine: "node1".to_owned(), line: line.to_owned() });
    while workbench.busy("node1") {
        workbench.advance(SECOND_US / 10);
    }
}

/// The files for nginx that the faults name, each with its text.
fn configurations() -> impl Iterator<Item = (String, String)> {
    let routes =
        [("/", "alvo:80"), ("/", "alvo:8081"), ("/", "localhost:3000"), ("/api/", "alvo:81")];
    routes.into_iter().map(|(path, server)| {
        let text =
            format!("server {{\n  location {path} {{\n    proxy_pass http://{server};\n  }}\n}}\n");
        (format!("{}.conf", server.replace(':', "-")), text)
    })
}

fn lab(release: api::Release, text: &str) -> Workbench {
    let mut workbench = lesson::ready_workbench(&Lesson { release, ..Lesson::free(1, 3) }, 1);
    put(&mut workbench, "stack.yml", &format!("version: '3.8'\n{text}"));
    put(&mut workbench, ".env", "IN_ENV_FILE=s3gredo\n");
    for (name, text) in configurations() {
        put(&mut workbench, &name, &text);
    }
    // The student accepts the stand-ins that the lab offers.
    let images = text.lines().filter_map(|line| line.trim().strip_prefix("image: "));
    let is_unknown = |image: &&str| {
        api::Reference::parse(image).is_ok_and(|image| workbench.lab().is_unknown_image(&image))
    };
    let unknown = images.filter(is_unknown).map(str::to_owned).collect();
    workbench.input(WorkbenchInput::Supply(Supply::StandIns(unknown)));
    run(&mut workbench, SETUP);
    workbench
}

/// What the left pane shows within two minutes of a deployment.
fn diagnoses(workbench: &mut Workbench) -> Vec<Diagnosis> {
    if let Some(refused) = workbench.refused_deployment() {
        return of_refusal(workbench, refused).into_iter().collect();
    }
    let mut examination = Examination::new(workbench).expect("a swarm with services");
    while examination.advance() {}
    let mut prognosis = examination.finish();
    let services = workbench.view().swarm.iter().flat_map(|swarm| &swarm.services);
    let names = services.map(|view| view.service.spec.annotations.name.as_str());
    let count = names.filter(|name| prognosis.explains(name)).count();
    for _ in 0..120 {
        if prognosis.diagnoses(workbench).len() == count {
            break;
        }
        workbench.advance(SECOND_US);
        prognosis.follow(workbench);
    }
    prognosis.diagnoses(workbench)
}

#[test]
fn a_working_stack_gets_no_complaint() {
    for (name, ..) in test_support::sweep::sample(4, STACKS) {
        let mut workbench = lab(api::Release::NEWEST, &stack(name));
        run(&mut workbench, "docker stack deploy -c stack.yml loja");
        assert_eq!(diagnoses(&mut workbench), [], "{name}");
    }
}

#[test]
fn a_planted_fault_is_named_at_its_line_and_nothing_else_is_blamed() {
    let (mut count, mut unexplained, mut wrong) = (0, Vec::new(), Vec::new());
    for (number, fault) in faults(&input("faults.txt")).iter().enumerate() {
        let mut stacks = STACKS;
        stacks.rotate_left(number % STACKS.len());
        for (name, service) in test_support::sweep::sample(1, stacks) {
            let release = api::Release::ALL[(number + count) % api::Release::ALL.len()];
            let mut text = stack(name);
            if fault.kind == Unhealthy {
                // Docker would join the words of both checks.
                text = text.replace("healthcheck:", "x-healthcheck:");
            }
            let mut workbench = lab(release, &text);
            let planted = fault.file.replace('@', service);
            put(&mut workbench, "fault.yml", &format!("version: '3.8'\n{planted}"));
            if fault.kind == MissingLogin {
                run(&mut workbench, PRIVATE_IMAGE);
            }
            run(&mut workbench, "docker stack deploy -c stack.yml -c fault.yml loja");
            let mut found = diagnoses(&mut workbench);
            found.retain(|own| own.kind != WaitsForPeer);
            let line = fault.line.replace('@', service);
            let report = format!("{:?} in {name}, {release:?}: {found:#?}", fault.kind);
            count += 1;
            match &found[..] {
                [own]
                    if own.kind == fault.kind
                        && own.place.as_ref().is_some_and(|place| place.text.contains(&line)) => {}
                [own] if matches!(own.kind, Unknown | NotModelled) => unexplained.push(report),
                _ => wrong.push(report),
            }
        }
    }
    println!("{count} faults, {} unexplained:\n{}", unexplained.len(), unexplained.join("\n"));
    assert!(wrong.is_empty(), "{} wrong:\n{}", wrong.len(), wrong.join("\n"));
    assert!(unexplained.len() * 10 <= count);
}

fn deploy(workbench: &mut Workbench, name: &str, text: &str) {
    put(workbench, &format!("{name}.yml"), text);
    run(workbench, &format!("docker stack deploy -c {name}.yml {name}"));
}

const BLOG: &str = "{image: wordpress, ports: ['80:80'], environment: [WORDPRESS_DB_HOST=db]}";

#[test]
fn another_stacks_service_is_not_taken_for_a_missing_one() {
    let mut workbench = lab(api::Release::NEWEST, "");
    deploy(&mut workbench, "a", "services: {db: {image: nginx}}");
    deploy(&mut workbench, "e", &format!("services: {{blog: {BLOG}}}"));
    let found = diagnoses(&mut workbench);
    assert!(matches!(&found[..], [own] if own.kind == UnknownHost), "{found:#?}");

    let far = "db: {image: nginx, networks: [longe]}}\nnetworks: {longe: }";
    deploy(&mut workbench, "e", &format!("services: {{blog: {BLOG}, {far}"));
    let found = diagnoses(&mut workbench);
    assert!(matches!(&found[..], [own] if own.sentence.contains("e_db")), "{found:#?}");
}

#[test]
fn a_failed_request_of_the_student_is_examined() {
    let mut workbench = lab(api::Release::NEWEST, "");
    let web = "{image: nginx, ports: ['80:80'], \
               configs: [{source: p, target: /etc/nginx/conf.d/default.conf}]}";
    let text = format!(
        "services: {{alvo: {{image: nginx}}, web: {web}}}\nconfigs: {{p: {{file: alvo-81.conf}}}}"
    );
    deploy(&mut workbench, "a", &text);
    workbench.advance(40 * SECOND_US);
    assert_eq!(diagnoses(&mut workbench), []);
    run(&mut workbench, "curl node1/api/produtos");
    let found = diagnoses(&mut workbench);
    assert!(matches!(&found[..], [own] if own.kind == WrongUpstreamPort), "{found:#?}");
}

#[test]
fn a_fault_behind_a_proxy_shows_the_log_of_the_service_that_has_it() {
    let text = input("faults.txt");
    let fault = faults(&text).into_iter().rfind(|it| it.kind == CallsItself).expect("a fault");
    let mut workbench = lab(api::Release::NEWEST, "");
    deploy(&mut workbench, "a", fault.file);
    let found = diagnoses(&mut workbench);
    let [own] = &found[..] else { panic!("{found:#?}") };
    assert_eq!(own.inspection.as_deref(), Some("docker service logs --tail 20 a_alvo"));
    assert!(!own.evidence.concat().contains("docker-entrypoint"), "{own:#?}");
}

#[test]
fn no_planted_fault_passes_a_rehearsal() {
    let text = input("faults.txt");
    // These files are right on a server that has what they name, and the report lists that.
    let of_server =
        [UnknownImage, MissingLogin, MissingSecret, MissingConfig, MissingNetwork, MissingPath];
    let judged = faults(&text).into_iter().filter(|fault| !of_server.contains(&fault.kind));
    for fault in test_support::sweep::sample(3, judged) {
        let mut plan = Plan::new("services: {site: {image: nginx}}".to_owned(), (1, 3));
        let planted = Source { path: "fault.yml".into(), text: fault.file.replace('@', "site") };
        plan.stacks[0].sources.push(planted);
        plan.read_files(|_, path| configurations().find(|(name, _)| name == path).map(|it| it.1));
        let verdict = lesson::rehearse::whole(plan).map(|it| it.report().verdict(Level::Serious));
        assert_ne!(verdict, Ok(Verdict::Passed), "{}", fault.file);
    }
}
