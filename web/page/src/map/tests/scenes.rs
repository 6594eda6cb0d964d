//! Single rules of the map, each on a cluster that shows it.

use super::legible::{self, title};
use super::{CROWDED_PHONE, Cluster, LAPTOP, PHONE};
use crate::map::layout::{Ink, Kind, Layout, Scene};
use crate::map::{Choice, Shown, State};
use crate::picture::{Belief, Card, Look, Picture, Standing, Unit};
use crate::shared::Shared;
use lab::Fault;
use locale::Language;
use support::Rc;
use terminal::WorkbenchInput;

const CREATE: &str = "docker service create -q";

fn on_laptop(picture: &Picture) -> Layout<'_> {
    Scene::of(picture, Language::Portuguese).place(LAPTOP)
}

fn titles<'l>(layout: &'l Layout<'_>) -> Vec<&'l str> {
    layout.cards[0].tiles.iter().filter(|tile| !tile.units().is_empty()).map(title).collect()
}

/// Machines that each have so many running units of these families.
fn made_up(machines: u32, families: &[(&str, u64)]) -> Picture {
    let mut units = Vec::new();
    for (name, count) in families {
        let (family, label) = ((*name).to_owned(), (*name).to_owned());
        let unit = Unit { family, label, look: Look::Running, ..Unit::default() };
        units.extend((1..=*count).map(|slot| Unit { slot, ..unit.clone() }));
    }
    let sound = Card { powered: true, daemon: true, plugged: true, units, ..Card::default() };
    let card =
        |number| Card { number, name: format!("servidor-{number}-de-producao"), ..sound.clone() };
    Picture { cards: (0..machines).map(card).collect(), ..Picture::default() }
}

#[test]
fn a_subject_keeps_its_names_longest_and_a_fault_stays_apart() {
    let mut picture = made_up(5, &[("api", 4), ("web", 3)]);
    for unit in &mut picture.cards[0].units {
        unit.is_subject = unit.family == "web";
    }
    assert_eq!(titles(&on_laptop(&picture)), ["api ×4", "web.1", "web.2", "web.3"]);
    picture.cards[0].units[1].look = Look::Unhealthy;
    assert_eq!(titles(&on_laptop(&picture)), ["api ×3", "api.2", "web.1", "web.2", "web.3"]);
}

#[test]
fn four_hundred_tasks_and_fifty_machines_are_all_counted() {
    for (machines, tasks) in [(1, 200), (5, 40), (16, 12), (50, 4)] {
        let picture = made_up(machines, &[("api", tasks), ("web", tasks)]);
        for stage in [LAPTOP, PHONE] {
            legible::check(&Scene::of(&picture, Language::Portuguese).place(stage));
        }
    }
}

#[test]
fn a_stack_reads_from_left_to_right_and_a_service_lights_only_its_neighbours() {
    let mut cluster = Cluster::of(1, 1);
    cluster.run("for n in frente fundo; do docker network create -d overlay $n; done");
    cluster.run(&format!("{CREATE} --name banco --network fundo -p 6379:6379 redis"));
    cluster.run(&format!("{CREATE} --name loja --network frente --network fundo nginx"));
    cluster.run(&format!("{CREATE} --name proxy --network frente -p 80:80 traefik:v3"));
    let picture = cluster.picture();
    let mut tiles = on_laptop(&picture).cards.remove(0).tiles;
    tiles.retain(|tile| matches!(tile.kind, Kind::Units(_) | Kind::Network(_)));
    tiles.sort_by_key(|tile| tile.area.x);
    assert_eq!(
        Vec::from_iter(tiles.iter().map(title)),
        ["proxy.1", "frente", "loja.1", "fundo", "banco.1"]
    );

    let proxy = Choice::Service { swarm: 0, name: "proxy".into() };
    let lit = picture.units().filter(|(card, unit)| proxy.lights(&picture, *card, unit).unwrap());
    assert_eq!(Vec::from_iter(lit.map(|(_, unit)| &unit.family)), ["loja", "proxy"]);
}

#[test]
fn a_split_ends_pipe_and_request_and_the_task_behind_it_runs_on() {
    let mut cluster = Cluster::of(1, 3);
    cluster.run(&format!("{CREATE} --name web --constraint node.hostname==node3 -p 80:80 nginx"));
    cluster.workbench.input(WorkbenchInput::Fault(Fault::Split(vec![vec!["node3".into()]])));
    for host in ["node1", "node3"] {
        cluster.run(&format!("! curl -m 1 {host}"));
        let (picture, story) = (cluster.picture(), cluster.story());
        let mut scene = Scene::of(&picture, Language::Portuguese);
        scene.story = Some(&story);
        let layout = scene.place(LAPTOP);
        let lost = story.steps.iter().find(|step| step.fate.is_failure()).unwrap();
        let end = layout.route(&story, lost).unwrap().travelled.end();
        assert!(end.x.abs_diff(layout.walls()[0].end().x) <= 1, "{host}: {end:?}");
        assert_eq!(Vec::from_iter(layout.pipes.iter().map(|pipe| pipe.cards.len())), [2, 1]);
    }
    cluster.pass(40);
    let picture = cluster.picture();
    let isolated = &picture.cards[2].units[0];
    assert_eq!((isolated.look, isolated.belief), (Look::Running, Some(Belief::GivenUp)));
}

#[test]
fn a_manager_that_was_removed_while_off_is_no_manager() {
    let mut cluster = Cluster::of(3, 3);
    let name = cluster.picture().cards.remove(2).name;
    cluster.run(&format!("desligar {name}; docker node demote {name}; sleep 5"));
    assert_eq!(cluster.picture().cards[2].standing, Standing::Worker);
    cluster.run(&format!("docker node rm -f {name}"));
    assert_eq!(cluster.picture().cards[2].standing, Standing::Removed);
}

#[test]
fn two_swarms_have_two_meshes() {
    let mut cluster = Cluster::of(1, 2);
    let line = "docker swarm leave; docker swarm init --advertise-addr eth0; sleep 2";
    cluster.ask("node2", line, 30).unwrap();
    let picture = cluster.picture();
    assert!(picture.cards.iter().all(|card| card.standing == Standing::Leader));
    let pipes = on_laptop(&picture).pipes;
    let names = pipes.iter().map(|pipe| picture.lane_label(pipe.lane));
    assert_eq!(Vec::from_iter(names), ["ingress (swarm 1)", "ingress (swarm 2)"]);
}

fn last_request(cluster: &Cluster) -> Shown {
    let mut shared = Shared { picture: Rc::new(cluster.picture()), ..Shared::default() };
    shared.frame.requests = Rc::new(vec![Rc::new(cluster.story())]);
    let mut state = State::default();
    state.take_requests(&shared);
    state.request.unwrap()
}

#[test]
fn a_refused_request_is_past_once_its_service_is_gone() {
    for end in ["rm web", "update -d --publish-rm 80 web"] {
        let mut cluster = Cluster::of(1, 1);
        cluster.run(&format!("{CREATE} --name web --replicas 0 -p 80:80 nginx; ! curl node1"));
        let shown = last_request(&cluster);
        cluster.pass(5);
        assert!(!shown.is_stale(&cluster.picture()));
        cluster.run(&format!("docker service {end}; sleep 1"));
        assert!(shown.is_stale(&cluster.picture()), "{end}");
    }
}

#[test]
fn a_task_of_a_node_that_has_left_waits_for_no_node() {
    let mut cluster = Cluster::of(1, 2);
    cluster.ask("node2", "docker swarm leave", 30).unwrap();
    cluster.run(&format!("{CREATE} -d --name web --replicas 2 nginx; sleep 1"));
    assert!(cluster.ask("node1", "docker service ps web", 1).unwrap().contains("Assigned"));
    assert_eq!(cluster.picture().waiting, []);
}

#[test]
fn a_request_is_past_once_its_own_service_has_other_tasks() {
    let mut cluster = Cluster::of(1, 1);
    cluster.run(&format!("{CREATE} --name web -p 80:80 nginx; curl node1"));
    let shown = last_request(&cluster);
    cluster.run(&format!("{CREATE} --name dns -p 53:53/udp nginx"));
    assert!(!shown.is_stale(&cluster.picture()));
    assert_eq!(cluster.picture().cards[0].ports[0].label(), ":53/udp");
    cluster.run("docker service scale web=2");
    assert!(shown.is_stale(&cluster.picture()));
}

#[test]
fn a_published_port_never_follows_a_containers_address() {
    let mut cluster = Cluster::of(1, 1);
    cluster.run("docker run -d --name web -p 8080:80 nginx; sleep 2; curl node1:8080");
    let (picture, story) = (cluster.picture(), cluster.story());
    for (story, address) in [(None, ":8080"), (Some(&story), "172.17.0.2")] {
        let mut scene = Scene::of(&picture, Language::Portuguese);
        scene.story = story;
        let layout = scene.place(LAPTOP);
        let tile = layout.all_tiles().find(|tile| !tile.units().is_empty()).unwrap();
        let words = tile.labels.iter().map(|label| &label.word.text);
        assert_eq!(Vec::from_iter(words), ["web", address]);
    }
}

#[test]
fn a_sound_task_does_not_wear_the_failure_of_its_successor() {
    let mut cluster = Cluster::of(1, 1);
    cluster.run(&format!("{CREATE} --name web --update-order start-first nginx"));
    cluster.run("docker service update -d --image nginx:nenhuma --restart-condition none web");
    cluster.pass(30);
    let units = cluster.picture().cards.remove(0).units;
    let facts = units.iter().map(|unit| (unit.look, unit.task.as_ref().unwrap().after_failure));
    assert_eq!(Vec::from_iter(facts), [(Look::Running, None), (Look::Failed, None)]);
}

#[test]
fn a_proxy_keeps_its_address_beside_its_name_and_a_request_counts_once() {
    let mut cluster = Cluster::of(1, 1);
    cluster.run(
        "echo 'server { location / { proxy_pass http://app; } }' > /tmp/cfg; \
         docker network create rede; docker run -d --name app --network rede nginx; \
         docker run -d --name proxy --network rede -p 80:80 \
         -v /tmp/cfg:/etc/nginx/conf.d/default.conf nginx; sleep 3",
    );
    cluster.run("curl node1:81; curl node1; curl node1");
    let (picture, story) = (cluster.picture(), cluster.story());
    assert_eq!(story.totals, "Últimas 3 requisições: app (node1) ×2, 1 falha.");
    let mut scene = Scene::of(&picture, Language::Portuguese);
    scene.story = Some(&story);
    let layout = scene.place(LAPTOP);
    legible::check(&layout);
    let proxy = layout.all_tiles().find(|tile| title(tile) == "proxy").unwrap();
    assert_eq!(proxy.labels[2].word.ink, Ink::Address);
}

#[test]
fn a_request_takes_the_sight_from_the_machine_of_the_step() {
    let mut cluster = Cluster::of(1, 3);
    cluster.run(&format!("{CREATE} --name web --constraint node.hostname==node3 -p 80:80 nginx"));
    cluster.run("curl node2");
    let (mut picture, story) = (cluster.picture(), cluster.story());
    picture.cards[0].is_subject = true;
    let moments = [(None, None), (Some(&story), Some(0)), (Some(&story), None)];
    for (card, moment) in picture.cards.iter().zip(moments) {
        let mut scene = Scene::of(&picture, Language::Portuguese);
        (scene.story, scene.step) = moment;
        assert_eq!(scene.in_focus().pop(), Some(card.machine()));
    }
}

#[test]
fn a_manager_that_is_cut_off_keeps_its_seat_on_a_low_phone() {
    let mut cluster = Cluster::of(3, 5);
    cluster.workbench.input(WorkbenchInput::Fault(Fault::Cut("manager1".into())));
    cluster.pass(60);
    let picture = cluster.picture();
    let layout = Scene::of(&picture, Language::Portuguese).place(CROWDED_PHONE);
    assert_eq!(layout.all_tiles().filter(|tile| matches!(tile.kind, Kind::Seat(_))).count(), 3);
}

#[test]
fn one_failure_is_no_crash_loop_and_a_repaired_service_has_none() {
    let mut cluster = Cluster::of(1, 1);
    cluster.run(&format!("{CREATE} --name site nginx"));
    cluster.run("docker kill $(docker ps -q)");
    assert!(!cluster.picture().has_crash_loop());
    cluster.run(&format!("{CREATE} -d --name cai alpine false"));
    cluster.pass(20);
    assert!(cluster.picture().has_crash_loop());
    cluster.run("docker service update -d --args 'sleep 1d' cai");
    cluster.pass(60);
    assert!(!cluster.picture().has_crash_loop());
}
