//! A request's trace is true: it agrees with what the client got, and with the networks that exist.

#![allow(clippy::unwrap_used, clippy::panic, reason = "what is not there is a failed test")]

use api::SECOND_US;
use lab::request_trace::{
    Cause, Detail, FailureSite, MAX_WATCHED, Network, Occasion, Party, RequestTrace, Seen, Station,
};
use lab::{Fault, Lab, Machine, Origin};
use lesson::story::Story;
use lesson::work::Head;
use locale::Language;
use scenarios::outcome::Outcome;
use sim::Stream;
use terminal::{FinishedLine, Workbench, WorkbenchInput};

fn swarm(seed: u64, machines: u32) -> Workbench {
    lesson::ready_workbench(&Head::free(seed, (1, machines), api::Release::NEWEST).free_lab(), seed)
}

fn run(workbench: &mut Workbench, line: &str) -> FinishedLine {
    workbench.input(WorkbenchInput::Line { machine: "node1".into(), line: line.into() });
    while workbench.busy("node1") {
        workbench.advance(SECOND_US / 20);
    }
    workbench.take_lines().pop().unwrap()
}

fn one_of<T: Clone>(random: &mut Stream, choices: &[T]) -> T {
    choices[usize::try_from(random.range(0, choices.len() as u64)).unwrap()].clone()
}

/// A proxy on port 80, the services `s1` to `s3` on the ports after it, and the container `tool`.
fn random_cluster(seed: u64, machines: u32, random: &mut Stream) -> Workbench {
    let mut workbench = swarm(seed, machines);
    run(&mut workbench, "for n in a b; do docker network create -d overlay --attachable $n; done");
    for number in 1..=3 {
        let networks = one_of(random, &["--network a", "--network b", "--network a --network b"]);
        let mode = one_of(random, &["ingress", "ingress", "host", "host --endpoint-mode dnsrr"]);
        let (target, replicas) = (one_of(random, &[80, 80, 80, 81]), random.range(0, 4));
        let line = format!(
            "docker service create -d --name s{number} --replicas {replicas} {networks} \
             -p published=8{number},target={target},mode={mode} traefik/whoami"
        );
        assert_eq!(run(&mut workbench, &line).exit, 0, "{line}");
    }
    run(
        &mut workbench,
        "echo 'server { resolver 127.0.0.11; location / { proxy_pass http://$host; } }' \
         | docker config create rules -; docker service create -d --name proxy --network a \
         -p 80:80 --config src=rules,target=/etc/nginx/conf.d/default.conf nginx; \
         docker run -d --name tool --network a nginx; sleep 12",
    );
    workbench
}

fn random_fault(random: &mut Stream, machines: u32) -> Fault {
    let name = format!("node{}", random.range(2, u64::from(machines) + 1));
    let port = one_of(random, &[4789, 4789, 7946, 80, 81]);
    match random.range(0, 9) {
        0 => Fault::PowerOff(name),
        1 => Fault::Cut(name),
        2 => Fault::Freeze(name),
        3 => Fault::Split(vec![vec![name]]),
        4 => Fault::DaemonKill(name),
        5 => Fault::KillContainer { service: "s1".into(), slot: 1 },
        _ => Fault::Close(name, port),
    }
}

fn random_request(random: &mut Stream, machines: u32) -> String {
    let (node, service) = (random.range(1, u64::from(machines) + 1), random.range(1, 4));
    let curl = "curl -s -m 1 -w '%{http_code}'";
    match random.range(0, 6) {
        0 => format!("docker exec tool {curl} s{service}"),
        1 => format!("docker exec tool {curl} tasks.s{service}"),
        2 => format!("docker exec tool {curl} node{node}:8{service}"),
        3 => format!("{curl} -H 'Host: s{service}' node{node}"),
        _ => format!("{curl} node{node}:8{service}"),
    }
}

/// The request whose server has made the answer.
fn innermost(trace: &RequestTrace) -> &RequestTrace {
    trace.calls.last().map_or(trace, innermost)
}

fn assert_agrees_with_client(trace: &RequestTrace, seen: Seen, line: &FinishedLine) {
    let got = match line.exit {
        0 => Seen::Status(line.screen[line.screen.len() - 3..].parse().unwrap()),
        6 => Seen::UnknownName,
        7 => Seen::Refused,
        28 => Seen::Silence,
        52 => Seen::Closed,
        _ => panic!("{line:?}"),
    };
    assert_eq!(seen, got, "{line:?} {trace:#?}");
    assert_eq!(trace.cause().is_some(), got.is_failure(), "{trace:#?}");
    if got != Seen::Status(200) {
        return;
    }
    let last = innermost(trace).legs.last().unwrap();
    for printed in [
        format!("Hostname: {}", last.to.party().unwrap().container.unwrap().short()),
        format!("IP: {}\n", last.destination),
        format!("RemoteAddr: {}:", last.source),
    ] {
        assert!(line.screen.contains(&printed), "{printed} {line:?} {trace:#?}");
    }
}

/// Whether a container has an address on a network. One that is gone had its task's.
fn has_address(lab: &Lab, party: &Party, network: &str, address: &str) -> bool {
    let engine = lab.at(party.machine).unwrap().engine();
    let own = party.container.map(|id| engine.addresses_of(id)).unwrap_or_default();
    let swarm = lab.view().swarm.as_ref().unwrap();
    let overlay = swarm.networks.iter().find(|own| own.spec.annotations.name == network);
    let tasks = swarm.tasks.iter().filter(|task| Some(task.id) == party.task);
    let mut attachments = tasks.flat_map(|task| &task.networks);
    own.contains(&(network.to_owned(), address.to_owned()))
        || network == "docker_gwbridge" && engine.on_bridge(address) == party.container
        || attachments
            .any(|attached| overlay.is_some_and(|own| own.id == attached.network) && own.is_empty())
}

/// Whether a station is on one of Docker's networks, and a container with that address.
fn is_on(lab: &Lab, station: &Station, network: &str, address: &str) -> bool {
    let mut networks = lab.at(station.machine().unwrap()).unwrap().engine().networks();
    match station {
        Station::Container(party) => has_address(lab, party, network, address),
        Station::Balancer(_) => networks.any(|own| own.name == network),
        Station::Port(_) | Station::Machine(_) | Station::Outside => {
            networks.any(|own| own.name == network && own.driver == "bridge")
        }
    }
}

/// A task may start or end while a request waits, so the labs before and after it both count.
fn assert_hops_have_networks(labs: [&Lab; 2], trace: &RequestTrace) {
    let mut from = &trace.caller;
    for leg in &trace.legs {
        let holds = match &leg.network {
            Network::Cable => matches!(leg.to, Station::Port(_)),
            Network::Host => from.machine() == leg.to.machine(),
            Network::Docker(name) => labs.iter().any(|lab| {
                is_on(lab, from, name, &leg.source) && is_on(lab, &leg.to, name, &leg.destination)
            }),
        };
        assert!(holds, "{from:?} {leg:?}");
        if let Station::Balancer(balancer) = from {
            assert!(balancer.turns.iter().any(|turn| turn.task == leg.to.party().unwrap().task));
            assert_eq!(balancer.address, leg.source);
        }
        from = &leg.to;
    }
    for call in &trace.calls {
        assert_eq!(call.caller, *from);
        assert_hops_have_networks(labs, call);
    }
}

/// A request is lost on its way only by a fault that was really made.
fn assert_loss_has_fault(trace: &RequestTrace, faults: &[Fault]) {
    let failure = trace.culprit().and_then(|culprit| culprit.failure.as_ref());
    let Some(failure) = failure.filter(|failure| failure.place == FailureSite::OnTheWay) else {
        return;
    };
    let name = |Machine(number)| format!("node{}", number + 1);
    let explains = |fault: &Fault| match (&failure.cause, fault) {
        (Cause::MachineOff(machine), Fault::PowerOff(own))
        | (Cause::MachineFrozen(machine), Fault::Freeze(own))
        | (Cause::Unplugged(machine), Fault::Cut(own)) => name(*machine) == *own,
        (Cause::Dropped(rule) | Cause::OverlayDropped(rule), Fault::Close(own, port)) => {
            name(rule.machine) == *own && rule.port == *port
        }
        (Cause::Split(_), Fault::Split(_)) => true,
        _ => false,
    };
    assert!(faults.iter().any(explains), "{failure:?} {faults:?}");
}

#[test]
fn traces_are_true_in_random_clusters_under_faults() {
    let mut causes = Vec::new();
    for seed in test_support::sweep::sample(8, 0..120) {
        let random = &mut Stream::new(seed, "traces");
        let machines = one_of(random, &[2, 3, 4]);
        let (mut workbench, mut faults) = (random_cluster(seed, machines, random), Vec::new());
        for turn in 1..=40 {
            if turn % 11 == 0 {
                let fault = random_fault(random, machines);
                workbench.input(WorkbenchInput::Fault(fault.clone()));
                faults.push(fault);
            }
            let before = workbench.lab().clone();
            let line = run(&mut workbench, &random_request(random, machines));
            let trace =
                workbench.last_request("node1").unwrap_or_else(|| panic!("{seed}: {line:?}"));
            assert_agrees_with_client(trace, trace.seen(workbench.now()), &line);
            assert_hops_have_networks([&before, workbench.lab()], trace);
            assert_loss_has_fault(trace, &faults);
            let kind =
                trace.cause().map(std::mem::discriminant).filter(|kind| !causes.contains(kind));
            causes.extend(kind);

            let [open, secret] = [false, true]
                .map(|hides| Story::of(workbench.lab(), trace, hides, Language::English));
            let has_failed = open.seen.is_failure();
            assert_eq!(
                open.steps.iter().any(|step| step.fate.is_failure()),
                has_failed,
                "{open:#?}"
            );
            assert_eq!(secret.steps.is_empty(), has_failed);
            assert!(secret.check_command.is_none() && secret.missed.is_none());
        }
    }
    assert!(causes.len() >= 3, "the clusters fail in only {} ways", causes.len());
}

#[test]
fn watching_changes_no_outcome_and_keeps_a_bounded_number() {
    let mut plain = random_cluster(1, 3, &mut Stream::new(1, "traces")).lab().clone();
    let mut watched = plain.clone();
    for port in (80..84).cycle().take(MAX_WATCHED + 20) {
        plain.request(Origin::Outside, "node2", port, "/");
        let id = watched.request(Origin::Outside, "node2", port, "/");
        watched.watch_request(id, Occasion::Map(watched.now()));
    }
    let ends = [&mut plain, &mut watched].map(|lab| {
        lab.run_until(api::Timestamp(lab.now().0 + 11 * SECOND_US));
        let replies =
            lab.take_replies().into_iter().map(|(_, reply)| (reply.outcome, reply.took_us));
        replies.collect::<Vec<_>>()
    });
    assert_eq!(ends[0], ends[1]);
    assert!(Outcome::of(&plain) == Outcome::of(&watched));
    assert_eq!([plain, watched].map(|lab| lab.watched_requests().count()), [0, MAX_WATCHED]);
}

#[test]
fn nothing_in_the_background_is_watched() {
    let mut workbench = swarm(1, 2);
    for line in [
        "docker run -d --name web -p 80:80 nginx",
        "docker run -d --name tool --health-cmd 'curl node1/health' --health-interval 20s nginx",
        "docker run -d nginx sh -c 'while sleep 20; do curl node1/loop; done'",
        "echo '* * * * * curl node1/cron; docker exec tool curl node1/exec' | crontab -",
        "(sleep 5; curl -s node1/job; docker exec tool curl -s node1/inner) &",
        "sleep 65",
    ] {
        run(&mut workbench, line);
    }
    let log = run(&mut workbench, "docker logs web").screen;
    for path in ["/health", "/loop", "/cron", "/exec", "/job", "/inner"] {
        assert!(log.contains(path), "{path}: {log}");
    }
    assert_eq!(workbench.lab().watched_requests().count(), 0);
    run(&mut workbench, "ssh node2 curl node1; docker run --rm alpine wget -qO- node1");
    assert_eq!(workbench.lab().watched_requests().count(), 2);
}

#[test]
fn a_line_that_has_cleared_the_screen_still_has_its_requests() {
    let mut workbench = swarm(1, 1);
    run(&mut workbench, "docker run -d --name web -p 80:80 nginx");
    for request in ["curl node1", "curl -so /dev/null node1", "docker exec web curl -s node1"] {
        run(&mut workbench, &format!("clear; {request}"));
        assert!(workbench.last_request("node1").is_some(), "{request}");
    }
    run(&mut workbench, "clear");
    assert!(workbench.terminal("node1").unwrap().blocks.is_empty());
    assert!(workbench.last_request("node1").is_none());
}

#[test]
fn a_compose_project_is_traced_over_its_bridge() {
    let mut workbench = swarm(1, 1);
    run(
        &mut workbench,
        "echo 'services: {redis: {image: redis}, vote: {ports: [\"80:80\"], \
         image: dockersamples/examplevotingapp_vote}}' > compose.yml; \
         docker compose -p loja up -d; sleep 3; curl -d vote=a localhost",
    );
    let trace = workbench.last_request("node1").unwrap();
    assert_hops_have_networks([workbench.lab(); 2], trace);
    let [leg] = trace.calls[0].legs.as_slice() else { panic!("{trace:#?}") };
    assert_eq!(leg.network, Network::Docker("loja_default".into()));
    assert_eq!(leg.to.party().unwrap().name, "loja-redis-1");
}

#[test]
fn a_name_that_nginx_cannot_resolve_has_its_cause() {
    let mut workbench = random_cluster(1, 2, &mut Stream::new(1, "traces"));
    run(&mut workbench, "docker service create -q --name apart --network b traefik/whoami");
    run(&mut workbench, "curl -H 'Host: apart' node1");
    let trace = workbench.last_request("node1").unwrap();
    assert_eq!(trace.seen(workbench.now()), Seen::Status(502));
    assert!(
        matches!(trace.cause(), Some(Cause::NoCommonNetwork(party)) if party.name == "apart.1")
    );
}

#[test]
fn the_trace_says_why_a_request_dies_on_or_outside_the_ingress_network() {
    let mut workbench = swarm(1, 2);
    run(&mut workbench, "echo y | docker network rm ingress; sleep 5");
    run(&mut workbench, "docker network create -d overlay --ingress portaria");
    let create = "docker service create -q --constraint node.role==manager";
    run(&mut workbench, &format!("for n in 1 2; do {create} --name s$n -p 8$n:80 nginx; done"));
    run(&mut workbench, "one=$(docker ps -qf name=s1); two=$(docker ps -qf name=s2)");
    let address = "$(docker inspect -f '{{.NetworkSettings.Networks.portaria.IPAddress}}' $two)";
    let to_task = format!("docker exec $one curl -s -m 1 {address}");
    let ingress = || "portaria".to_owned();
    for (line, exit, detail) in [
        (to_task.as_str(), 28, Detail::OverIngress(ingress())),
        ("curl -s node2:81", 7, Detail::OutsideIngress(ingress())),
    ] {
        assert_eq!(run(&mut workbench, line).exit, exit, "{line}");
        let trace = workbench.last_request("node1").unwrap();
        assert_eq!(trace.detail, Some(detail), "{trace:#?}");
        let story = Story::of(workbench.lab(), trace, false, Language::English);
        assert!(format!("{story:?}").contains("the network portaria"), "{story:#?}");
    }
}
