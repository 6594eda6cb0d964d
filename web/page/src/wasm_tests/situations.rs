//! Things that happen to a request: what its trace says, and what the map draws of it.
//!
//! The lab runs in the test itself, because the page never gets a trace.

use super::mounted::{count, mount_map, see};
use super::texts_of;
use api::SECOND_US;
use gloo::utils::document;
use lab::request_trace::{Cause, FailureSite, Firewall, Leg, Network, RequestTrace, Seen, Station};
use lab::{Lab, Machine};
use lesson::story::Story;
use lesson::work::Head;
use locale::Language;
use terminal::{Workbench, WorkbenchInput};
use wasm_bindgen_test::wasm_bindgen_test;

const NETWORKS: &str =
    "docker network create -d overlay frente; docker network create -d overlay fundo";
const RULES: &str =
    "echo 'server { location / { proxy_pass http://app; } }' | docker config create regras -";
const PROXY: &str =
    "-p 80:80 --network frente --config src=regras,target=/etc/nginx/conf.d/default.conf nginx";

fn service(name: &str, node: &str, rest: &str) -> String {
    format!("docker service create -q --name {name} --constraint node.hostname=={node} {rest}")
}

/// Types lines on the manager of three nodes, and draws the request of the last one.
async fn play(lines: &[&str]) -> RequestTrace {
    super::start_afresh().await;
    let mut workbench =
        lesson::ready_workbench(&Head::free(7, (1, 3), api::Release::NEWEST).free_lab(), 7);
    for line in lines {
        run(&mut workbench, line);
    }
    let trace =
        workbench.last_request("node1").unwrap_or_else(|| panic!("{}", workbench.screen("node1")));
    let story = Story::of(workbench.lab(), trace, false, Language::Portuguese);
    assert_cards(&workbench, &story, trace).await;
    mount_map(workbench.lab(), &story, None).await;
    see("[data-flow]").await;
    assert_eq!(count(".station"), count(".stations li"), "a step is not drawn");
    trace.clone()
}

/// Each leg of a trace and of its calls, as the trace that has it and its place there.
fn legs(trace: &RequestTrace) -> Vec<(&RequestTrace, usize)> {
    let own = (0..trace.legs.len()).map(|place| (trace, place));
    own.chain(trace.calls.iter().flat_map(legs)).collect()
}

/// At each hop the card has the addresses of the trace, and those that the task has printed.
async fn assert_cards(workbench: &Workbench, story: &Story, whole: &RequestTrace) {
    let lab = workbench.lab();
    let addresses = |leg: &Leg| [leg.source.clone(), format!("{}:{}", leg.destination, leg.port)];
    let mut legs = legs(whole).into_iter();
    for (number, step) in story.steps.iter().enumerate() {
        mount_map(lab, story, Some(number)).await;
        if step.from.is_none() {
            assert_eq!(count(".packet"), 0);
            continue;
        }
        let (trace, place) = legs.next().unwrap();
        let (leg, next) = (&trace.legs[place], trace.legs.get(place + 1));
        let shown = texts_of(".letter > .b");
        assert_eq!(shown, addresses(next.unwrap_or(leg)));
        let replaced = addresses(leg).into_iter().filter(|old| !shown.contains(old));
        assert_eq!(texts_of(".letter .struck"), Vec::from_iter(replaced));
        assert_envelope(lab, trace, place);
        if next.is_none() {
            assert_printed(workbench, trace, &shown[0]);
        }
    }
    assert!(legs.next().is_none());
}

fn assert_envelope(lab: &Lab, trace: &RequestTrace, place: usize) {
    let leg = &trace.legs[place];
    let from = place.checked_sub(1).map_or(&trace.caller, |before| &trace.legs[before].to);
    let [home, goal] = [from, &leg.to].map(|station| {
        let mut machines = lab.view().machines.iter();
        &machines.find(|own| Some(own.machine) == station.machine()).unwrap().ip
    });
    let is_wrapped = home != goal && matches!(leg.network, Network::Docker(_));
    let words =
        if is_wrapped { vec!["UDP 4789".to_owned(), format!("{home} → {goal}")] } else { vec![] };
    assert_eq!(texts_of(".envelope .mn"), words);
    let is_stopped = is_wrapped && matches!(trace.cause(), Some(Cause::OverlayDropped(_)));
    assert_eq!(count(".envelope.died"), usize::from(is_stopped));
}

/// A web server that has answered names the card's sender on its page or in its log.
fn assert_printed(workbench: &Workbench, trace: &RequestTrace, sender: &str) {
    let (Seen::Status(_), Some(party)) =
        (trace.seen(workbench.now()), trace.last_station().party())
    else {
        return;
    };
    let mut copy = workbench.clone();
    run(&mut copy, &format!("docker service logs {}", party.service.as_ref().unwrap()));
    let printed = copy.take_lines().pop().unwrap().screen + &String::from_utf8_lossy(&trace.page);
    // The voting app's log has only its votes.
    let is_silent = printed.contains("Received vote");
    assert!(
        is_silent || printed.split([' ', ':', '\n']).any(|word| word == sender),
        "{sender}: {printed}"
    );
}

fn run(workbench: &mut Workbench, line: &str) {
    workbench.input(WorkbenchInput::Line { machine: "node1".into(), line: line.into() });
    let begun = workbench.now();
    while workbench.busy("node1") {
        assert!(
            workbench.now().since_us(begun) < 120 * SECOND_US,
            "{line}: {}",
            workbench.screen("node1")
        );
        workbench.advance(SECOND_US / 2);
    }
}

/// The stations of a trace and of its calls, each with the number of its node and its network.
fn way(trace: &RequestTrace) -> Vec<String> {
    let mut way = Vec::new();
    for leg in &trace.legs {
        let name = match &leg.to {
            Station::Container(party) => &party.name,
            Station::Balancer(_) => "balancer",
            Station::Port(_) => "port",
            Station::Outside | Station::Machine(_) => panic!("{leg:?}"),
        };
        let network = match &leg.network {
            Network::Docker(name) => name,
            Network::Cable => "cable",
            Network::Host => "host",
        };
        way.push(format!("{name}@{} {network}", leg.to.machine().unwrap().0 + 1));
    }
    way.into_iter().chain(trace.calls.iter().flat_map(self::way)).collect()
}

fn failure(trace: &RequestTrace) -> (FailureSite, Cause) {
    let failure = trace.culprit().unwrap().failure.clone().unwrap();
    (failure.place, failure.cause)
}

/// Whether two things of the drawing overlap.
fn touches(one: &str, other: &str) -> bool {
    let [one, other] = [one, other].map(|selector| {
        document().query_selector(selector).unwrap().expect(selector).get_bounding_client_rect()
    });
    one.left() <= other.right()
        && other.left() <= one.right()
        && one.top() <= other.bottom()
        && other.top() <= one.bottom()
}

/// The line of the n-th hop.
fn hop(number: usize) -> String {
    format!("[data-flow] > :nth-child({number} of .flow)")
}

fn assert_answered_by(task: &str) {
    assert_eq!([count(".station.died"), count(".flow.back"), count(".client.good")], [0, 1, 1]);
    assert!(touches(".station:nth-last-child(2)", &format!("[data-task='{task}']")));
}

/// The map has one cross, at that place, and the sheet has the cause and a command.
fn assert_dies_at(place: &str, cause: &str, command: &str) {
    assert_eq!([count(".station.died"), count(".client.bad"), count(".pill.e")], [1, 1, 1]);
    assert!(touches(".station.died .flownum", place), "the cross is not at {place}");
    let caption = texts_of("[data-caption]").concat();
    assert!(caption.contains(cause) && caption.contains(command), "{caption}");
}

#[wasm_bindgen_test]
async fn a_request_that_is_served_locally_stays_in_its_card() {
    let trace = play(&[&service("web", "node2", "-p 80:80 nginx"), "curl node2"]).await;
    assert_eq!(way(&trace), ["port@2 cable", "balancer@2 host", "web.1@2 ingress"]);
    assert_answered_by("web.1");
    assert!(!touches(&hop(3), "[data-lane=ingress]"));
    assert_eq!(texts_of("[data-machine=node2] .turn.chosen"), ["web.1"]);
}

#[wasm_bindgen_test]
async fn a_request_that_another_node_serves_crosses_the_lane() {
    let trace = play(&[&service("web", "node2", "-p 80:80 traefik/whoami"), "curl node3"]).await;
    assert_eq!(way(&trace), ["port@3 cable", "balancer@3 host", "web.1@2 ingress"]);
    assert_answered_by("web.1");
    assert!(touches(&hop(3), "[data-lane=ingress]"));
    assert_eq!([count(".balancer"), count(".balancer.used")], [3, 1]);

    // The addresses that the task prints are on the map.
    let (page, last) = (String::from_utf8_lossy(&trace.page), &trace.legs[2]);
    for (address, place) in [
        (&last.source, "[data-machine=node3] .balancer.used"),
        (&last.destination, "[data-task='web.1']"),
    ] {
        assert!(page.contains(address) && texts_of(place)[0].contains(address), "{address}");
    }
}

#[wasm_bindgen_test]
async fn host_mode_passes_no_balancer() {
    let web = service("web", "node2", "-p mode=host,published=80,target=80 nginx");
    let trace = play(&[&service("outro", "node1", "-p 81:80 nginx"), &web, "curl node2"]).await;
    assert_eq!(way(&trace), ["port@2 cable", "web.1@2 bridge"]);
    assert_eq!(trace.legs[1].source, trace.legs[0].source);
    assert_answered_by("web.1");
    assert_eq!([count(".balancer"), count(".balancer.used")], [3, 0]);
}

#[wasm_bindgen_test]
async fn a_chain_leads_from_the_proxy_to_the_app_and_its_database() {
    let trace = play(&[
        NETWORKS,
        RULES,
        &service("redis", "node3", "--network fundo redis"),
        &service(
            "app",
            "node2",
            "--network frente --network fundo dockersamples/examplevotingapp_vote",
        ),
        &service("proxy", "node1", PROXY),
        "curl -d vote=a node3",
    ])
    .await;
    assert_eq!(
        way(&trace)[2..],
        [
            "proxy.1@1 ingress",
            "balancer@1 frente",
            "app.1@2 frente",
            "balancer@2 fundo",
            "redis.1@3 fundo"
        ]
    );
    assert_answered_by("redis.1");
    assert!(touches(&hop(5), "[data-lane=frente]") && touches(&hop(7), "[data-lane=fundo]"));
    let vip = &trace.calls[0].calls[0].resolved[0];
    assert!(texts_of(".look-up text").join(" ").contains(&format!("redis → {vip}")));
}

#[wasm_bindgen_test]
async fn a_request_to_a_node_that_is_off_dies_before_its_port() {
    let web = service("web", "node2", "-p 80:80 nginx");
    let trace = play(&[&web, "curl node3", "desligar node3", "curl -m 3 node3"]).await;
    assert_eq!(failure(&trace), (FailureSite::OnTheWay, Cause::MachineOff(Machine(2))));
    assert_dies_at("[data-host=node3]", "node3 está desligado", "ping");
    assert_eq!(texts_of("[data-result]"), ["sem resposta"]);
    assert_eq!(count(".flow.back, .balancer.used"), 0);
}

#[wasm_bindgen_test]
async fn a_service_without_replicas_is_refused_at_the_port() {
    let web = service("web", "node2", "-p 80:80 nginx");
    let trace = play(&[&web, "docker service scale web=0", "curl node3"]).await;
    assert_eq!(failure(&trace), (FailureSite::AtStation, Cause::NoTasks("web".into())));
    assert_dies_at("[data-host=node3]", "sem nenhuma tarefa", "docker service ls");
}

#[wasm_bindgen_test]
async fn a_wrong_target_port_is_refused_by_the_task() {
    let trace = play(&[&service("web", "node2", "-p 80:81 nginx"), "curl node3"]).await;
    assert_eq!(failure(&trace), (FailureSite::AtStation, Cause::NotListening(vec![80])));
    assert_dies_at("[data-task='web.1']", "porta 81 de web.1", "netstat");
}

#[wasm_bindgen_test]
async fn an_app_on_its_loopback_refuses_the_mesh() {
    let web = service("web", "node2", "-p 80:8000 python python -m http.server -b 127.0.0.1");
    let trace = play(&[&web, "curl node3"]).await;
    assert_eq!(failure(&trace), (FailureSite::AtStation, Cause::LoopbackOnly));
    assert_dies_at("[data-task='web.1']", "só escuta em 127.0.0.1", "netstat");
}

#[wasm_bindgen_test]
async fn with_4789_closed_a_request_dies_on_the_lane() {
    let web = service("web", "node2", "-p 80:80 nginx");
    let trace = play(&[&web, "fechar node2 4789", "curl -m 3 node3"]).await;
    let rule = Firewall { machine: Machine(1), port: 4789, is_ufw: false };
    assert_eq!(failure(&trace), (FailureSite::OnTheWay, Cause::OverlayDropped(rule)));
    assert_dies_at("[data-lane=ingress]", "4789/udp", "tcpdump");
    assert!(!touches(&hop(3), "[data-task='web.1'] .tk"));
}

#[wasm_bindgen_test]
async fn without_a_common_network_a_request_has_no_lane() {
    let trace = play(&[
        NETWORKS,
        &service("api", "node3", "--network fundo nginx"),
        &service("web", "node1", "--network frente nginx:alpine"),
        "docker exec $(docker ps -q) wget -qO- http://api",
    ])
    .await;
    let (FailureSite::LookUp, Cause::NoCommonNetwork(other)) = failure(&trace) else {
        panic!("{trace:?}")
    };
    assert_eq!(other.name, "api.1");
    assert_dies_at("[data-machine=node1]", "não têm uma rede em comum", "{{.Networks}}");
    assert!(count(".flow") == 0 && touches(".unreached", "[data-task='api.1']"));
}

#[wasm_bindgen_test]
async fn a_firewall_drops_a_request_before_the_port() {
    let web = service("web", "node2", "-p 80:80 nginx");
    let trace = play(&[&web, "fechar node3 80", "curl -m 3 node3"]).await;
    let rule = Firewall { machine: Machine(2), port: 80, is_ufw: false };
    assert_eq!(failure(&trace), (FailureSite::OnTheWay, Cause::Dropped(rule)));
    assert_dies_at("[data-host=node3]", "firewall", "nc -zv");
}

#[wasm_bindgen_test]
async fn a_502_is_a_failure_behind_the_proxy() {
    let app = service("app", "node2", "--network frente traefik/whoami --port 3000");
    let trace =
        play(&[NETWORKS, RULES, &app, &service("proxy", "node1", PROXY), "curl node3"]).await;
    assert_eq!(trace.seen(api::Timestamp(0)), Seen::Status(502));
    assert_eq!(failure(&trace), (FailureSite::AtStation, Cause::NotListening(vec![3000])));
    assert_dies_at("[data-task='app.1']", "proxy.1 (node1) respondeu 502", "netstat");
    assert_eq!(count(".flow.back"), 1);
}

#[wasm_bindgen_test]
async fn a_server_waits_for_its_shared_folder() {
    let export = "apt-get install -y nfs-kernel-server; mkdir /site; touch /site/index.html; \
        echo '/site *(ro)' > /etc/exports; exportfs -a";
    let mount = "-p 80:80 --mount dst=/usr/share/nginx/html,volume-opt=type=nfs,\
        volume-opt=o=addr=192.168.0.13,volume-opt=device=:/site nginx";
    let web = service("web", "node2", mount);
    let trace = play(&[export, &web, "systemctl stop nfs-server", "curl -m 3 node3"]).await;
    assert_eq!(
        failure(&trace),
        (FailureSite::AtStation, Cause::SilentShare("192.168.0.13".into()))
    );
    assert_dies_at("[data-task='web.1']", "servidor NFS", "2049");
}
