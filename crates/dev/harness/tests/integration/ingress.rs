//! Generated cases: the name of the ingress network changes nothing but that name.

use anyhow::Result;
use test_support::dice::Dice;

/// The names have one length, so that tables keep their widths. They sort before and after `loja`.
const USUAL: &str = "ingress";
const OTHERS: [&str; 2] = ["entrada", "recinto"];
const MOVES: usize = 12;

const CREATIONS: [&str; 4] = ["-p 81:80", "-p 81:80 --network loja", "--network loja", "-p 80"];
/// `$A` is the container of the service `a`, and `$B` the address of a task of `b` on ingress.
const LINES: [&str; 12] = [
    "docker exec $A curl -sSI -m 2 b | head -1",
    "docker exec $A curl -sSI -m 2 $B | head -1",
    "docker exec $A curl -sSI -m 2 b.NAME | head -1",
    "docker exec $A nslookup tasks.b",
    "docker exec $A nslookup $B",
    "docker exec $A ping -c 1 $B",
    "docker exec $A nc -zv -w 2 $B 80",
    "docker exec $A cat /etc/hosts",
    "curl -sSI -m 2 node2:82 | head -1",
    "docker network inspect -f '{{.Ingress}} {{len .Containers}} {{len .Peers}}' NAME",
    "docker service update -q --network-add NAME a",
    "echo y | docker network rm NAME",
];

/// A transcript that replaces the ingress network. `NAME` stands for the new network's name.
fn history(seed: u64) -> String {
    let mut dice = Dice::new(seed);
    let release = dice.pick(&api::Release::ALL.map(api::Release::name));
    let first = dice.pick(&CREATIONS);
    let second = dice.pick(&["", "--network loja"]);
    let role = dice.pick(&["manager", "worker"]);
    let mut text = format!(
        "@lab managers=1 workers=1 seed={seed} docker={release}
node1$ echo y | docker network rm ingress > /dev/null; sleep 5
node1$ docker network create -d overlay --ingress NAME; docker network create -d overlay loja
node1$ create() {{ docker service create -q \"$@\" nginx:alpine; }}
node1$ create --name a {first} --constraint node.role==manager
node1$ create --name b -p 82:80 {second} --constraint node.role=={role}
node1$ A=$(docker ps -qf name=^a); task=$(docker service ps -q b)
node1$ B=$(docker inspect $task | grep -o '10.0.[0-9.]*/24' | sed -n 2p | cut -d/ -f1); echo at $B
"
    );
    for _ in 0..MOVES {
        text += &format!("node1$ {}\n", dice.pick(&LINES));
    }
    text
}

#[test]
fn renaming_the_ingress_network_changes_nothing_but_its_name() -> Result<()> {
    for seed in test_support::sweep::sample(3, 0..60) {
        let history = history(seed);
        let usual = harness::transcript::play(&history.replace("NAME", USUAL))?;
        assert!(usual.contains("\nat 10.0."), "seed {seed} has no task on ingress:\n{usual}");
        for name in OTHERS {
            let renamed = harness::transcript::play(&history.replace("NAME", name))?;
            assert_eq!(renamed.replace(name, USUAL), usual, "seed {seed}, {name}");
        }
    }
    Ok(())
}
