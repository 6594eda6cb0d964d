//! A stack among its other files, and the steps that deploy it on a real swarm.

use super::deployed;
use lesson::rehearse;
use rehearsal::{Plan, Rehearsal, Source, folder};

fn sources(files: &[(&str, &str)]) -> Vec<Source> {
    files.iter().map(|(path, text)| Source { path: (*path).into(), text: (*text).into() }).collect()
}

fn plan(stack: &str, files: &[(&str, &str)]) -> Plan {
    let mut plan = Plan { fits_nodes: true, ..Plan::new(stack.to_owned(), (1, 1)) };
    plan.take_folder(&sources(files)).expect("good files");
    plan
}

fn begun(stack: &str, files: &[(&str, &str)]) -> Rehearsal {
    rehearse::begin(plan(stack, files)).expect("good files")
}

fn commands(rehearsal: &Rehearsal) -> Vec<String> {
    rehearsal.steps().into_iter().flat_map(|step| step.commands).collect()
}

#[test]
fn the_stack_is_told_from_the_other_files() {
    let stack = "services: {a: {image: nginx}}";
    let others = [
        (".env", "A=1"),
        ("kong.yml", "services:\n  - name: a"),
        ("traefik.yml", "http:\n  services: {}"),
        ("README.md", "# Use\n```\nservices:\n```"),
    ];
    assert_eq!(folder::main_stack(&sources(&others)), None);
    for stacks in [
        &[("a.yml", stack)][..],
        &[("compose.yml", stack), ("docker-stack.yml", stack)],
        &[("compose.override.yml", stack), ("compose.yml", stack)],
        &[("broken.yml", "services:\n  a: [")],
    ] {
        let all = sources(&[&others, stacks].concat());
        assert_eq!(folder::main_stack(&all), Some(all.len() - 1), "{stacks:?}");
    }
    assert_eq!(folder::beside("shop/deploy/stack.yml", "shop/conf/a.conf"), "../conf/a.conf");
}

#[test]
fn a_missing_file_is_named_and_a_given_one_is_found_by_name_or_in_its_folder() {
    let site = "server { listen 8080; location / { return 200; } }";
    let whole = format!("events {{}} http {{ {site} }}");
    for (keys, missing, given) in [
        ("volumes: ['./conf/a.conf:/etc/nginx/nginx.conf']", "conf/a.conf", ("a.conf", &*whole)),
        ("volumes: ['/srv/a.conf:/etc/nginx/nginx.conf']", "/srv/a.conf", ("a.conf", &whole)),
        ("volumes: ['./sites:/etc/nginx/conf.d']", "sites", ("sites/a.conf", site)),
        ("configs: [{source: c, target: /etc/nginx/nginx.conf}]", "c.conf", ("c.conf", &whole)),
    ] {
        let stack = format!(
            "services: {{proxy: {{image: nginx, ports: ['80:8080'], {keys}}}}}\n\
             configs: {{c: {{file: ./c.conf}}}}"
        );
        let verdict = super::summary(&deployed(plan(&stack, &[])));
        assert!(verdict.contains(&format!("decidir: forneça `{missing}`.")), "{verdict}");
        let complete = deployed(plan(&stack, &[given]));
        assert!(super::excused(&complete).is_empty(), "{keys}");
        assert_eq!(complete.report().answering, ["proxy"], "{keys}");
    }
}

#[test]
fn the_commands_are_those_that_the_stack_needs() {
    let deploy = "docker stack deploy -c stack.yml ensaio";
    let private = "docker stack deploy -c stack.yml --with-registry-auth ensaio";
    let external = "networks: {a: {external: true, name: edge}, \
                    b: {external: true, name: '${N:-n}'}}\n\
                    secrets: {key: {external: true}}";
    for (service, rest, wanted) in [
        ("image: 'nginx:${TAG:-1.28}'", "", &[deploy][..]),
        ("image: 'acme.com:5000/api:2'", "", &["docker login acme.com:5000", private]),
        ("image: nginx, volumes: ['${PWD}/a:/a']", "", &[deploy]),
        ("image: ana/api", "", &["docker login", private]),
        ("image: '${HUB:-acme.com}/api'", "", &[private]),
        ("image: 'nginx:${TAG}'", "", &["export TAG=''", &format!(": \"${{TAG:?}}\" && {deploy}")]),
        (
            "image: nginx, deploy: {placement: {constraints: ['node.labels.disk == a (b)']}}",
            "",
            &["docker node update --label-add 'disk=a (b)' NOME_DO_NO", deploy],
        ),
        (
            "image: nginx, networks: [a, b], secrets: [key]",
            external,
            &[
                "docker network create --driver overlay edge",
                "docker secret create key ARQUIVO",
                deploy,
            ],
        ),
    ] {
        let stack = format!("services: {{a: {{{service}}}}}\n{rest}");
        assert_eq!(commands(&begun(&stack, &[])), wanted, "{service}");
    }
}

/// What `docker` gets when a real shell runs the deploy command beside an `.env`.
#[cfg(unix)]
fn run_in_shell(rehearsal: &Rehearsal, env: &str, folder: &str) -> String {
    let folder = std::path::Path::new(env!("CARGO_TARGET_TMPDIR")).join(folder);
    std::fs::create_dir_all(&folder).expect("a folder");
    std::fs::write(folder.join(".env"), env).expect("a file");
    let deploy = commands(rehearsal).pop().expect("a command");
    let script = format!("docker() {{ printenv PW; printf '[%s]' \"$@\"; }}; {deploy}");
    let mut shell = std::process::Command::new("sh");
    let ran = shell.args(["-c", &script]).current_dir(folder).output().expect("a shell");
    String::from_utf8_lossy(&ran.stdout).into_owned()
}

#[test]
#[cfg(unix)]
fn a_real_shell_gives_docker_the_rehearsed_value_or_the_line_is_named() {
    let stack = "services: {a: {image: nginx, environment: ['A=${PW}']}}";
    for (env, is_safe) in [
        ("PW=p4ss#!*é", true),
        ("export PW='a $b & \"c\"' # note", true),
        ("# a\n\nX=1\nPW=\"a ${X} (b)\"", true),
        ("PW=a&b", false),
        ("PW=a b", false),
        ("PW = a", false),
        ("PW=\"a`b`\"", false),
        ("PW=a$$b", false),
        ("PW=ab\r\n", false),
    ] {
        let rehearsal = begun(stack, &[(".env", env)]);
        let wanted = &rehearsal.plan().variables["PW"];
        let got = run_in_shell(&rehearsal, env, "env-values");
        assert_eq!(got.starts_with(&format!("{wanted}\n[stack]")), is_safe, "{env}: {got}");
        // The steps are to copy the files and to deploy, and between them any repair.
        assert_eq!(rehearsal.steps().len(), if is_safe { 2 } else { 3 }, "{env}");
    }
}

#[test]
#[cfg(unix)]
fn the_deploy_command_quotes_its_files_and_waits_for_each_variable() {
    let stack = "services: {a: {image: 'nginx:${TAG}', environment: ['A=${PW}']}}";
    let mut plan = plan(stack, &[(".env", "PW=a")]);
    plan.stacks[0].sources[0].path = "it's $(echo).yml".to_owned();
    let rehearsal = rehearse::begin(plan).expect("good files");
    assert_eq!(commands(&rehearsal)[0], "TAG=''");
    assert_eq!(run_in_shell(&rehearsal, "PW=a\nTAG=''", "env-required"), "");
    let ran = run_in_shell(&rehearsal, "PW=a\nTAG=1", "env-required");
    assert_eq!(ran, "a\n[stack][deploy][-c][it's $(echo).yml][ensaio]");
}

#[test]
fn only_files_without_secrets_and_within_the_folder_are_shared() {
    let stack = "services:
  a:
    image: nginx
    env_file: app.txt
    volumes: [./conf:/conf, ../up.conf:/up.conf, ./pin.txt:/run/secrets/pin]
secrets: {key: {file: conf/key.txt}}";
    let files = [
        (".env", "A=1"),
        ("app.txt", "B=1"),
        ("../up.conf", "up"),
        ("pin.txt", "1234"),
        ("conf/key.txt", "abc"),
        ("conf/.env", "C=1"),
        ("conf/app.yml", "password: hunter2"),
        ("conf/site.conf", "server {}"),
    ];
    let shared = begun(stack, &files).shareable_files();
    assert_eq!(Vec::from_iter(shared.iter().map(|it| &it.path)), ["stack.yml", "conf/site.conf"]);
}
