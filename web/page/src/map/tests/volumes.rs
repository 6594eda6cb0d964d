//! The drawn volumes are those of `docker volume ls`, and data stays on its machine.

use super::{CROWDED_PHONE, Cluster, LAPTOP, LOW_PHONE, Size, lay_out, legible};
use crate::map::layout::{Kind, Scene};
use crate::picture::Picture;
use lab::{Fault, VolumeContents};
use locale::Language;
use terminal::WorkbenchInput;

const DATABASE: &str = "docker service create -d --name db -e POSTGRES_PASSWORD=x \
    --constraint node.role==worker --mount src=pgdata,dst=/var/lib/postgresql/data postgres:17";
const PSQL: &str = "docker exec $(docker ps -qf name=db) psql -U postgres -c";

/// The names of the volumes in each card's tiles, sorted.
fn drawn(picture: &Picture, stage: Size) -> Vec<Vec<String>> {
    let layout = Scene::of(picture, Language::Portuguese).place(stage);
    let mut all = Vec::new();
    for placed in &layout.cards {
        let mut names = Vec::new();
        for tile in &placed.tiles {
            let Kind::Volumes(volumes) = &tile.kind else { continue };
            assert!(placed.area.overlaps(tile.area));
            names.extend(volumes.iter().map(|volume| volume.name.clone()));
        }
        names.sort();
        all.push(names);
    }
    all
}

/// Asks a copy of the lab. A machine that is off is switched on without its cable, so that no
/// manager gives it work.
fn listed(cluster: &Cluster, machine: &str) -> Vec<String> {
    let mut copy = cluster.clone();
    if !copy.workbench.view().machine(machine).unwrap().powered {
        copy.workbench.input(WorkbenchInput::Fault(Fault::Cut(machine.into())));
        copy.workbench.input(WorkbenchInput::Fault(Fault::PowerOn(machine.into())));
    }
    let output = (0..60).find_map(|_| {
        copy.pass(1);
        copy.ask(machine, "docker volume ls -q", 1)
    });
    let output = output.unwrap_or_else(|| panic!("{}", copy.workbench.screen(machine)));
    let mut names = Vec::from_iter(output.lines().map(str::to_owned));
    names.sort();
    names
}

fn change_something(cluster: &mut Cluster, machines: u32) {
    let (worker, number) = (2 + cluster.roll(machines - 1), cluster.roll(4));
    let ssh = format!("ssh node{worker}");
    let lines = [
        format!("desligar node{worker}"),
        format!("ligar node{worker}; docker node update --availability active node{worker}"),
        format!("docker node update --availability drain node{worker}"),
        format!("docker service scale -d cache={number} fila={number}"),
        "docker service update -d --force cache; docker service update -d --force db".to_owned(),
        format!("{ssh} docker volume create avulso-de-nome-comprido-{number}"),
        format!("{ssh} docker run -v job{number}:/d -v /unnamed alpine touch /d/a /unnamed/a"),
        format!("{ssh} 'docker container prune -f; docker volume prune -af'"),
        format!("docker volume create -o type=nfs -o o=addr=node1 -o device=:/srv nfs{number}"),
    ];
    let line = cluster.pick(&lines).clone();
    cluster.ask("node1", &line, 200);
    cluster.pass(90);
}

#[test]
fn the_drawn_volumes_agree_with_docker_volume_ls_on_each_machine() {
    for seed in test_support::sweep::sample(2, 0..60) {
        let machines = [3, 2, 6, 9][seed as usize % 4];
        let mut cluster = Cluster::of(1, machines).seeded(seed);
        cluster.run(DATABASE);
        cluster.run("docker service create -d --name cache redis");
        let per_slot = "--mount 'src=fila-{{.Task.Slot}},dst=/data'";
        cluster.run(&format!("docker service create -d --name fila {per_slot} redis"));
        for _ in 0..10 {
            change_something(&mut cluster, machines);
            let picture = cluster.picture();
            let all = Vec::from_iter(picture.cards.iter().map(|card| listed(&cluster, &card.name)));
            assert!(all.iter().any(|names| !names.is_empty()));
            for stage in [LAPTOP, CROWDED_PHONE] {
                assert_eq!(drawn(&picture, stage), all, "seed {seed}");
            }
            lay_out(&mut cluster, &picture, None);
        }
    }
}

/// The contents and the words of the only volume tile on a machine's card.
fn tile_on(picture: &Picture, machine: &str, stage: Size) -> (VolumeContents, String) {
    let layout = Scene::of(picture, Language::Portuguese).place(stage);
    legible::check(&layout);
    let placed = layout.cards.iter().find(|placed| placed.card.name == machine).unwrap();
    let mut tiles = placed.tiles.iter().filter(|tile| matches!(tile.kind, Kind::Volumes(_)));
    let (Some(tile), None) = (tiles.next(), tiles.next()) else { panic!("{placed:#?}") };
    let Kind::Volumes(volumes) = &tile.kind else { unreachable!() };
    let words = Vec::from_iter(tile.labels.iter().map(|label| label.word.text.as_str()));
    (volumes[0].contents.clone(), words.join(" "))
}

#[test]
fn after_a_database_moves_its_new_volume_looks_different_from_the_one_with_the_rows() {
    let mut cluster = Cluster::of(1, 3);
    cluster.run("docker node update --availability pause node2");
    cluster.run(DATABASE);
    cluster.pass(60);
    let new = (VolumeContents::New, "pgdata novo → db".to_owned());
    assert_eq!(tile_on(&cluster.picture(), "node3", LAPTOP), new);

    let insert = format!("{PSQL} 'create table pedidos(id int); insert into pedidos values (1)'");
    cluster.ask("node3", &insert, 5).unwrap();
    cluster.run("docker node update --availability active node2; desligar node3");
    cluster.pass(90);
    assert!(cluster.ask("node2", &format!("{PSQL} 'select 1'"), 5).is_some());
    assert_eq!(cluster.ask("node2", &format!("{PSQL} 'select * from pedidos'"), 5), None);

    let (picture, old) = (cluster.picture(), (VolumeContents::Written, "pgdata com dados".into()));
    assert_eq!(tile_on(&picture, "node2", LAPTOP), new);
    assert_eq!(tile_on(&picture, "node3", LAPTOP), old);
    assert_eq!(tile_on(&picture, "node2", LOW_PHONE).1, "pgdata novo");
    assert_eq!(tile_on(&picture, "node3", LOW_PHONE), old);
    let layout = Scene::of(&picture, Language::Portuguese).place(LAPTOP);
    let mut others = layout.all_tiles().filter(|tile| !matches!(tile.kind, Kind::Volumes(_)));
    assert!(others.all(|tile| tile.labels.iter().all(|own| !own.word.text.contains("pgdata"))));
}

#[test]
fn a_shared_volume_names_its_server() {
    let mut cluster = Cluster::of(1, 3);
    cluster.run("docker volume create -o type=nfs -o o=addr=192.168.0.14 -o device=:/srv fotos");
    assert_eq!(tile_on(&cluster.picture(), "node1", LAPTOP).1, "fotos NFS em node2");
}
