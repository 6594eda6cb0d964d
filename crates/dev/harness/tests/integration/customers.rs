//! Steady traffic meets what real requests meet, and leaves no mark on the lab.

#![allow(clippy::unwrap_used, reason = "what is not there is a failed test")]

use api::SECOND_US;
use lab::os::HttpRequest;
use lab::request_trace::{RequestTrace, Seen};
use lesson::work::Head;
use rehearsal::customers::{Customers, INTERVAL_US, KEPT_US};
use rehearsal::strip::{Event, EventKind, Strip, Visit};
use std::collections::BTreeMap;
use terminal::browser::Address;
use terminal::{Workbench, WorkbenchInput};

const WEB: &str = "docker service create -d --name web -p 80:5000 --replicas 3 \
                   sposigor/app-flask-teste:1";
const UPDATE: &str = "docker service update -d --image sposigor/app-flask-teste:2 web";
const START_FIRST: &str = "docker service update -d --force --update-order start-first web";
const ONE_REPLICA: &str = "docker service scale -d web=1";

fn types(workbench: &mut Workbench, machine: &str, line: &str) {
    workbench.input(WorkbenchInput::Line { machine: machine.into(), line: line.into() });
}

/// Types a line on node1, and lets the swarm carry it out.
fn after(mut workbench: Workbench, line: &str) -> Workbench {
    types(&mut workbench, "node1", line);
    workbench.advance(30 * SECOND_US);
    assert_eq!(workbench.take_lines().pop().unwrap().exit, 0, "{}", workbench.screen("node1"));
    workbench
}

fn swarm(seed: u64) -> Workbench {
    lesson::ready_workbench(&Head::free(seed, (1, 3), api::Release::NEWEST).free_lab(), seed)
}

fn customers_of(address: &str) -> Customers {
    Customers::new(Address::of(&Address::typed(address), None).unwrap())
}

fn pass(customers: &mut Customers, workbench: &mut Workbench, us: u64) {
    let until = workbench.now().after_us(us);
    while customers.step(workbench, until) {}
}

/// What a client notices. A single refusal in a race is nothing.
#[derive(Debug, PartialEq)]
enum Noticed {
    Nothing,
    /// For a while, the turns of one task are lost.
    SomeTurns,
    /// For a while, nobody is served.
    Gap,
    /// Nobody is served any longer.
    Outage,
}

fn noticed(strip: &Strip) -> Noticed {
    if strip.visits.iter().rev().take(10).all(Visit::is_lost) {
        Noticed::Outage
    } else if strip.longest_gap_us() > INTERVAL_US {
        Noticed::Gap
    } else if strip.lost() > 1 {
        Noticed::SomeTurns
    } else {
        Noticed::Nothing
    }
}

/// The right-hand column is what a client saw of a real swarm, in `tests/docker/recorded/mesh`.
#[test]
fn a_gap_opens_exactly_where_one_was_recorded() {
    use Noticed::{Gap, Nothing, Outage, SomeTurns};
    let empty = swarm(1);
    let three = after(empty.clone(), WEB);
    let one = after(three.clone(), ONE_REPLICA);
    let checked = WEB.replace("-d", "-d --health-cmd true --health-interval 20s");
    let all_at_once = "docker service update -d --force --update-parallelism 0 web";
    let drain = "docker node update --availability drain node2";
    // The lab before, the machine with its line, and the entry node.
    let rows = [
        (&empty, "node1", WEB, "node1", Gap),
        (&empty, "node1", &checked, "node1", Gap),
        (&one, "node1", "docker service scale -d web=3", "node1", Nothing),
        (&three, "node1", ONE_REPLICA, "node1", Nothing),
        (&three, "node2", "docker kill $(docker ps -q)", "node1", Nothing),
        (&three, "node2", "docker rm -f $(docker ps -q)", "node1", Nothing),
        (&three, "node1", UPDATE, "node1", Nothing),
        (&three, "node1", START_FIRST, "node1", Nothing),
        (&one, "node1", UPDATE, "node1", Gap),
        (&three, "node1", all_at_once, "node1", Gap),
        (&three, "node1", drain, "node1", Nothing),
        (&three, "node1", drain, "node2", Nothing),
        (&three, "node1", "docker service scale -d web=0", "node2", Outage),
        (&three, "node1", "docker service rm web", "node2", Outage),
        (&three, "node1", "cortar node2", "node1", SomeTurns),
        (&three, "node1", "cortar node2", "node2", Outage),
        (&three, "node1", "cortar node2; sleep 20; religar node2", "node2", Gap),
        (&three, "node2", "docker swarm leave", "node1", Nothing),
        (&three, "node2", "docker swarm leave", "node2", Outage),
    ];
    for (before, machine, line, entry, recorded) in rows {
        let (mut workbench, mut customers) = (before.clone(), customers_of(entry));
        types(&mut workbench, machine, line);
        pass(&mut customers, &mut workbench, 55 * SECOND_US);
        assert_eq!(workbench.take_lines().pop().unwrap().exit, 0, "{line}");
        assert_eq!(noticed(&customers.strip), recorded, "{line}, entering at {entry}");
    }
}

#[test]
fn the_port_of_a_killed_daemon_answers_until_the_daemon_starts_again() {
    let three = after(swarm(1), WEB);
    for (entry, at_the_start) in [("node1", Noticed::Nothing), ("node2", Noticed::Gap)] {
        let (mut workbench, mut customers) = (three.clone(), customers_of(entry));
        workbench.input(WorkbenchInput::Fault(lab::Fault::DaemonKill("node2".into())));
        pass(&mut customers, &mut workbench, 30 * SECOND_US);
        assert_eq!(noticed(&customers.strip), Noticed::Nothing, "{entry}");
        workbench.input(WorkbenchInput::Fault(lab::Fault::DaemonStart("node2".into())));
        pass(&mut customers, &mut workbench, 40 * SECOND_US);
        assert_eq!(noticed(&customers.strip), at_the_start, "{entry}");
    }
}

/// The tag that answers an ordinary request, sent in the lab itself.
fn real_answer(workbench: &mut Workbench) -> Option<String> {
    let id = workbench.probe("node1", 80, HttpRequest::get("node1", 80, "/"));
    workbench.advance(INTERVAL_US);
    let (_, reply) = workbench.take_replies().into_iter().find(|(own, _)| *own == id)?;
    let page = String::from_utf8(reply.response?.body).unwrap();
    Some(page.strip_prefix("Hello, v")?.split(' ').next()?.to_owned())
}

#[test]
fn each_mark_is_what_a_real_request_of_that_instant_gets() {
    for seed in 1..=4 {
        let mut workbench = after(swarm(seed), &WEB.replace("--replicas 3", ""));
        let line = format!("{UPDATE}; sleep 25; desligar node1");
        types(&mut workbench, "node1", &line);
        let (mut twin, mut customers) = (workbench.clone(), customers_of("node1"));
        pass(&mut customers, &mut workbench, 30 * SECOND_US);
        for Visit { at, answer, .. } in &customers.strip.visits {
            twin.advance(at.since_us(twin.now()));
            let tag = answer.as_ref().and_then(|version| version.image.rsplit(':').next());
            assert_eq!(tag, real_answer(&mut twin).as_deref(), "seed {seed} at {at:?}");
        }
        assert!((20..50).contains(&customers.strip.lost()), "{}", customers.strip.lost());
    }
}

#[test]
fn customers_change_nothing_and_the_pieces_of_time_do_not_change_them() {
    let mut alone = after(swarm(2), WEB);
    types(&mut alone, "node1", &format!("{UPDATE}; for i in 1 2 3; do curl node1; sleep 1; done"));
    let [mut at_once, mut in_pieces] = [alone.clone(), alone.clone()];
    let [mut first, mut second] = ["node1"; 2].map(customers_of);
    alone.advance(20 * SECOND_US);
    pass(&mut first, &mut at_once, 20 * SECOND_US);
    (0..160).for_each(|_| pass(&mut second, &mut in_pieces, SECOND_US / 8));
    assert!(at_once == alone && in_pieces == alone);
    assert_eq!((first.strip.visits.len(), &first.strip), (40, &second.strip));
}

fn last_server(trace: &RequestTrace) -> &str {
    let own = || trace.last_station().party().unwrap().name.as_str();
    trace.calls.last().map_or_else(own, last_server)
}

#[test]
fn customers_take_turns_of_their_own_behind_every_proxy() {
    let site = "docker network create -d overlay a; docker service create -d --network a \
        --name web --replicas 3 -l 'traefik.http.routers.w.rule=PathPrefix(`/`)' \
        -l traefik.http.services.w.loadbalancer.server.port=80 traefik/whoami";
    let proxies = "printf 'server { listen 80; location /vip { proxy_pass http://web; } \
        location / { proxy_pass http://tasks.web; } }' | docker config create n -; \
        printf 'listen w\\n bind :80\\n server-template s 3 tasks.web:80 resolvers default\\n' \
        | docker config create h -; make='docker service create -d --network a --replicas 3'; \
        $make -p 81:80 --config src=n,target=/etc/nginx/conf.d/default.conf nginx; \
        $make -p 82:80 --config src=h,target=/usr/local/etc/haproxy/haproxy.cfg haproxy; \
        $make -p 83:80 --constraint node.role==manager \
        --mount type=bind,src=/var/run/docker.sock,dst=/var/run/docker.sock \
        traefik --providers.swarm --providers.swarm.network=a --entrypoints.w.address=:80";
    let mut workbench = after(after(swarm(3), site), proxies);
    for address in ["node1:81/vip", "node1:81", "node1:82", "node1:83"] {
        let (mut customers, mut answers) = (customers_of(address), BTreeMap::new());
        for _ in 0..9 {
            pass(&mut customers, &mut workbench, INTERVAL_US);
            let trace = customers.latest.as_ref().unwrap();
            assert_eq!(trace.seen(workbench.now()), Seen::Status(200), "{address}");
            *answers.entry(last_server(trace).to_owned()).or_insert(0) += 1;
        }
        assert!(answers.values().eq(&[3; 3]), "{address}: {answers:?}");
        let version = customers.strip.visits[0].answer.as_ref().unwrap();
        assert_eq!(version.service.as_deref(), Some("web"), "{address}");
    }
    // A proxy's error page counts as a loss: a 502, a 503 or Traefik's 404.
    let mut workbench = after(workbench, "docker service rm web");
    for address in ["node1:81", "node1:82", "node1:83"] {
        let mut customers = customers_of(address);
        pass(&mut customers, &mut workbench, 2 * SECOND_US);
        assert_eq!(customers.strip.lost(), 4, "{address}");
    }
}

#[test]
fn a_second_try_gets_a_strip_of_its_own_and_old_customers_are_forgotten() {
    let mut workbench = after(swarm(4), &WEB.replace("--replicas 3", ""));
    let mut customers = customers_of("node1");
    pass(&mut customers, &mut workbench, 5 * SECOND_US);
    for line in [UPDATE, "docker service update -d --update-order start-first web", START_FIRST] {
        customers.strip.note(Event {
            at: workbench.now(),
            kind: EventKind::Command,
            label: line.into(),
        });
        types(&mut workbench, "node1", line);
        pass(&mut customers, &mut workbench, 40 * SECOND_US);
    }
    let (former, latest) = customers.strip.tries();
    let former = former.unwrap();
    assert_eq!((noticed(&former), noticed(&latest)), (Noticed::Gap, Noticed::Nothing));
    assert_eq!([former.visits, latest.visits].concat(), customers.strip.visits);

    pass(&mut customers, &mut workbench, KEPT_US);
    let Strip { visits, events, .. } = &customers.strip;
    assert_eq!((visits.len() as u64 * INTERVAL_US, events.len()), (KEPT_US, 0));
}
