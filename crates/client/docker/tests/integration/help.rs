//! Every `--help` text and usage error of a real client, byte for byte; then the grammar of pflag
//! and cobra in what no recording shows.
#![allow(
    clippy::expect_used,
    clippy::panic,
    clippy::wildcard_enum_match_arm,
    reason = "a test that cannot go on should stop"
)]

use api::{LocalNodeState, Release, Request, Response, SwarmInfo, SystemInfo};
use docker::{Env, Input, Now, Step, start};
use std::collections::BTreeMap;

fn env(tty: bool) -> Env {
    Env {
        release: Release::V20_10,
        vars: BTreeMap::new(),
        columns: if tty { 200 } else { 0 },
        stdin_tty: tty,
        stdout_tty: tty,
        stderr_tty: tty,
        host: "node1".into(),
        cwd: "/root".into(),
        order: Vec::new(),
        config: Vec::new(),
    }
}

/// (stdout, stderr, exit code); a request is answered by no daemon.
fn run(words: &[String], tty: bool) -> (String, String, Option<i32>) {
    run_in(words, env(tty))
}

fn run_in(words: &[String], env: Env) -> (String, String, Option<i32>) {
    run_at(words, env, None)
}

/// Like [`run_in`]; a daemon with this part in a swarm answers `info`, and nothing else.
fn run_at(words: &[String], env: Env, swarm: Option<&SwarmInfo>) -> (String, String, Option<i32>) {
    let mut process = start(words, env);
    let (mut out, mut err, mut code) = (String::new(), String::new(), None);
    let mut inputs = vec![Input::Start];
    while let Some(input) = inputs.pop() {
        for step in process.resume(Now(api::Timestamp(0)), input) {
            match step {
                Step::Out(bytes) => out += &String::from_utf8_lossy(&bytes),
                Step::Err(bytes) => err += &String::from_utf8_lossy(&bytes),
                Step::Exit(c) => code = Some(c),
                Step::Ask(call, Request::Info) if swarm.is_some() => {
                    let swarm = swarm.cloned().expect("a daemon");
                    let info = Box::new(SystemInfo { swarm, ..SystemInfo::default() });
                    inputs.push(Input::Answer(call, Ok(Response::Info(info))));
                }
                Step::Ask(call, _) | Step::Follow(call, _) => inputs.push(Input::NoDaemon(call)),
                Step::ReadFile(_) => {
                    inputs.push(Input::File(Err("no such file or directory".into())));
                }
                Step::Sleep(_) => inputs.push(Input::Timer),
                _ => {}
            }
        }
    }
    (out, err, code)
}

/// As a terminal shows it: tabs to the next eighth column, no trailing blanks.
fn screen(text: &str) -> String {
    let mut lines = Vec::new();
    for line in text.split('\n') {
        let mut shown = String::new();
        for c in line.chars() {
            if c == '\t' {
                let to = (shown.chars().count() / 8 + 1) * 8;
                while shown.chars().count() < to {
                    shown.push(' ');
                }
            } else {
                shown.push(c);
            }
        }
        let chars: Vec<char> = shown.trim_end().chars().collect();
        if chars.is_empty() {
            lines.push(String::new());
        }
        for row in chars.chunks(200) {
            lines.push(row.iter().collect::<String>().trim_end().to_owned());
        }
    }
    lines.join("\n").trim_end().to_owned()
}

#[test]
fn recorded_help_and_usage_errors() {
    let path = concat!(env!("CARGO_MANIFEST_DIR"), "/../../../tests/docker/recorded/h_help.jsonl");
    let text = std::fs::read_to_string(path).expect("recording");
    let (mut all, mut wrong) = (0, Vec::new());
    let mut daemon = true;
    for line in text.lines() {
        let step: serde_json::Value = serde_json::from_str(line).expect("json");
        if step["event"] == "daemon-kill" {
            daemon = false;
        }
        let Some(cmd) = step["cmd"].as_str() else { continue };
        let screen_wanted = step["screen"].as_str().expect("screen");
        if daemon && screen_wanted.contains("from daemon") {
            continue; // needs a daemon
        }
        all += 1;
        let words: Vec<String> = cmd.split(' ').map(str::to_owned).collect();
        let (out, err, code) = run(&words, true);
        let exit = step["exit"].as_i64().expect("exit");
        // the client's own build date is this model's, not Debian's
        if screen(&format!("{out}{err}")) != screen(screen_wanted)
            || code.map(i64::from) != Some(exit)
        {
            wrong.push(format!("{cmd} (screen, exit {code:?} wanted {exit})\n{out}{err}"));
        }
        if let (Some(stdout), Some(stderr)) = (step["stdout"].as_str(), step["stderr"].as_str()) {
            let (out, err, _) = run(&words, false);
            if out != stdout || err != stderr {
                wrong
                    .push(format!("{cmd} (pipe)\n--- got\n{out}{err}--- wanted\n{stdout}{stderr}"));
            }
        }
    }
    assert!(all > 250, "only {all} steps");
    assert!(
        wrong.is_empty(),
        "{} of {all} differ. Help is held against Docker 20.10's, so declare a flag that 20.10 \
         lacks with `hidden`.\n{}",
        wrong.len(),
        wrong.join("\n=====\n")
    );
}

#[test]
fn help_and_usage_errors_of_29() {
    let path =
        concat!(env!("CARGO_MANIFEST_DIR"), "/../../../tests/docker/cli-golden/help-29.jsonl");
    let text = std::fs::read_to_string(path).expect("golden");
    let (mut wrong, mut typed) = (Vec::new(), Vec::new());
    for line in text.lines() {
        let step: serde_json::Value = serde_json::from_str(line).expect("json");
        let field = |name: &str| step[name].as_str().expect("a text");
        let words = compose::syntax::shell_words(field("cmd")).expect("words");
        let swarm = match field("daemon") {
            "none" => None,
            "inactive" => Some(SwarmInfo::default()),
            _manager => Some(SwarmInfo {
                local_node_state: LocalNodeState::Active,
                control_available: true,
                ..SwarmInfo::default()
            }),
        };
        let env = Env { release: Release::V29, ..env(false) };
        let (out, err, code) = run_at(&words, env, swarm.as_ref());
        let (stdout, stderr) = (field("stdout"), field("stderr"));
        if out != stdout || err != stderr || code.map(i64::from) != step["exit"].as_i64() {
            let (got, wanted) = (format!("{out}{err}"), format!("{stdout}{stderr}"));
            let only = |these: &str, not: &str| -> Vec<String> {
                let lines = these.lines().filter(|line| not.lines().all(|other| other != *line));
                lines.map(str::to_owned).collect()
            };
            wrong.push(format!(
                "{} (exit {code:?})\n--- only got\n{}\n--- only wanted\n{}",
                field("cmd"),
                only(&got, &wanted).join("\n"),
                only(&wanted, &got).join("\n")
            ));
        }
        typed.push(field("cmd").to_owned());
    }
    assert!(wrong.is_empty(), "{} differ:\n{}", wrong.len(), wrong.join("\n=====\n"));
    // the help of buildx has its own tests, and of some commands the lab knows only the name
    let apart = ["build", "image build", "bake", "checkpoint", "completion", "volume update"];
    let mut paths = docker::paths_of(Release::V29);
    paths.retain(|path| !apart.iter().any(|start| path.starts_with(start)));
    paths.retain(|path| !typed.contains(&format!("docker {path} --help")));
    assert!(paths.is_empty(), "no real help of {paths:?}");
}

const NO_DAEMON: &str = "Cannot connect to the Docker daemon at unix:///var/run/docker.sock. Is";
const ENDPOINT: &str = "unable to resolve docker endpoint:";

/// What is typed, how the answer begins (variables stand before the command), its status.
const GRAMMAR: &[(&str, &str, i32)] = &[
    // flags before the command are docker's own, after it they are the command's
    ("docker -H tcp://node2 ps", "Cannot connect to the Docker daemon at tcp://node2:2375. Is", 1),
    ("docker -Htcp://b:1 ps", "Cannot connect to the Docker daemon at tcp://b:1. Is", 1),
    ("docker --host=node2:99 ps", "Cannot connect to the Docker daemon at tcp://node2:99. Is", 1),
    ("docker -DH unix:///x ps", "Cannot connect to the Docker daemon at unix:///x. Is", 1),
    ("docker ps -H tcp://node2", "unknown shorthand flag: 'H' in -H\nSee 'docker ps --help'.", 125),
    ("DOCKER_HOST=tcp://c docker ps", "Cannot connect to the Docker daemon at tcp://c:2375.", 1),
    (
        "DOCKER_HOST=tcp://c docker -H tcp://d ps",
        "Cannot connect to the Docker daemon at tcp://d",
        1,
    ),
    ("docker -H a -H b ps", "unable to resolve docker endpoint: Please specify only one -H\n", 1),
    (
        "docker -H foo://bar ps",
        "unable to resolve docker endpoint: Invalid bind address format: f",
        1,
    ),
    ("docker --context default ps", NO_DAEMON, 1),
    ("docker -c x ps", "unable to resolve docker endpoint: context \"x\" does not exist\n", 1),
    ("DOCKER_CONTEXT=x docker ps", "unable to resolve docker endpoint: context \"x\" does", 1),
    (
        "docker -c x -H y ps",
        "Conflicting options: either specify --host or --context, not both\n",
        1,
    ),
    ("docker -l nope ps", "Unable to parse logging level: nope\n", 1),
    ("docker -l debug ps", NO_DAEMON, 1),
    ("docker --tlsverify ps", ENDPOINT, 1),
    ("docker -D --log-level=info ps", NO_DAEMON, 1),
    // a word that is no command: first its flags are looked at
    ("docker buildx ps", "docker: 'buildx' is not a docker command.\nSee 'docker --help'\n", 1),
    (
        "docker buildx up -d",
        "unknown shorthand flag: 'd' in -d\nSee 'docker --help'.\n\nUsage:",
        125,
    ),
    ("docker buildx --file x", "unknown flag: --file\nSee 'docker --help'.\n\nUsage:", 125),
    ("docker help nope", "unknown help topic: nope\n", 1),
    ("docker help service nope", "unknown help topic: nope\n", 1),
    ("docker help service ls", "\nUsage:  docker service ls [OPTIONS]", 0),
    // help asked for above the command is the command's
    ("docker --help service ls", "\nUsage:  docker service ls [OPTIONS]", 0),
    ("docker service --help ls", "\nUsage:  docker service ls [OPTIONS]", 0),
    ("docker service ls --help foo", "\nUsage:  docker service ls [OPTIONS]", 0),
    ("docker service ls --help=false", NO_DAEMON, 1),
    (
        "docker service ls --help=x",
        "invalid argument \"x\" for \"--help\" flag: strconv.ParseBool:",
        125,
    ),
    (
        "docker service ls -h",
        "Flag shorthand -h has been deprecated, please use --help\n\nUsage:",
        0,
    ),
    ("docker --version ps", NO_DAEMON, 1),
    ("docker -v nope", "Docker version 20.10.24", 0),
    // other names
    ("docker service list", NO_DAEMON, 1),
    ("docker container ps", NO_DAEMON, 1),
    ("docker stack up", "\"docker stack deploy\" requires exactly 1 argument.", 1),
    ("docker stack --orchestrator swarm ls", NO_DAEMON, 1),
    ("docker stack --nope ls", "unknown flag: --nope\nSee 'docker stack --help'.\n\nUsage:", 125),
    ("docker stack --nope=1 ls", "unknown flag: --nope\n", 1),
    // pflag
    ("docker ps -aq", NO_DAEMON, 1),
    ("docker ps -aqx", "unknown shorthand flag: 'x' in -x\nSee 'docker ps --help'.\n", 125),
    ("docker ps -xaq", "unknown shorthand flag: 'x' in -xaq\nSee 'docker ps --help'.\n", 125),
    ("docker ps -é", "unknown shorthand flag: 'Ã' in -é\nSee 'docker ps --help'.\n", 125),
    ("docker ps -a=false -q=1", NO_DAEMON, 1),
    (
        "docker ps -a=maybe",
        "invalid argument \"maybe\" for \"-a, --all\" flag: strconv.ParseBool:",
        125,
    ),
    ("docker ps --all false", "\"docker ps\" accepts no arguments.", 1),
    ("docker ps -n", "flag needs an argument: 'n' in -n\nSee 'docker ps --help'.\n", 125),
    ("docker ps -an", "flag needs an argument: 'n' in -n\nSee 'docker ps --help'.\n", 125),
    ("docker ps -n3", NO_DAEMON, 1),
    ("docker ps -n=3", NO_DAEMON, 1),
    (
        "docker ps -n x",
        "invalid argument \"x\" for \"-n, --last\" flag: strconv.ParseInt: parsing",
        125,
    ),
    ("docker ps --last", "flag needs an argument: --last\nSee 'docker ps --help'.\n", 125),
    ("docker ps --la 3", "unknown flag: --la\nSee 'docker ps --help'.\n", 125),
    ("docker ps ---all", "bad flag syntax: ---all\nSee 'docker ps --help'.\n", 125),
    ("docker ps --=all", "bad flag syntax: --=all\nSee 'docker ps --help'.\n", 125),
    ("docker ps --", NO_DAEMON, 1),
    ("docker rm -- -f", NO_DAEMON, 1),
    ("docker rm c1 -f", NO_DAEMON, 1),
    // behind the image everything is the container's
    ("docker run -d nginx -Z", "docker: Cannot connect to the Docker daemon", 125),
    ("docker run -dp80:80 --name=x nginx", "docker: Cannot connect to the Docker daemon", 125),
    (
        "docker run --net own --net-alias a --dns-opt b nginx",
        "docker: Cannot connect to the D",
        125,
    ),
    ("docker run -Z nginx", "unknown shorthand flag: 'Z' in -Z\nSee 'docker run --help'.\n", 125),
    ("docker run -it", "\"docker run\" requires at least 1 argument.\nSee 'docker run --help'.", 1),
    ("docker run -h", "flag needs an argument: 'h' in -h\nSee 'docker run --help'.\n", 125),
    ("docker --help run", "\"docker run\" requires at least 1 argument.", 1),
    ("docker service create --name a nginx -Z", NO_DAEMON, 1),
];

#[test]
fn grammar() {
    let mut wrong = Vec::new();
    for (line, begins, status) in GRAMMAR {
        let mut words: Vec<String> = line.split(' ').map(str::to_owned).collect();
        let mut env = env(false);
        while let Some((name, value)) = words[0].split_once('=') {
            env.vars.insert(name.to_owned(), value.to_owned());
            words.remove(0);
        }
        let (out, err, code) = run_in(&words, env);
        let text = format!("{out}{err}");
        if !text.starts_with(begins) || code != Some(*status) {
            wrong.push(format!("{line}\n--- wanted {status}\n{begins}\n--- got {code:?}\n{text}"));
        }
    }
    assert!(wrong.is_empty(), "{} differ:\n{}", wrong.len(), wrong.join("\n=====\n"));
}
