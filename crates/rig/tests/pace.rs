//! Works of form 1 are played again by the clock, so a changed duration must be declared.

use shell::{Desk, DeskInput};

/// Lines that meet the durations of engine, builder, registry, programs, raft and agents, each with
/// the microseconds that it took in the first release.
const HISTORY: &[(&str, u64)] = &[
    ("docker pull nginx", 0),
    ("docker volume create data", 0),
    ("docker network create local", 0),
    ("docker run -d --name web --network local nginx", 0),
    ("docker exec web hostname", 0),
    ("docker pause web", 0),
    ("docker stats --no-stream", 0),
    ("docker unpause web", 0),
    ("docker stop web", 0),
    ("docker rm web", 0),
    ("docker run --restart on-failure:3 alpine false", 0),
    ("docker run -d --name slow alpine sleep 100", 0),
    ("docker stop slow", 0),
    ("printf 'FROM alpine\\nRUN apk add curl\\n' | docker build -t own -", 0),
    ("echo 'services: {db: {image: redis}}' > compose.yml", 0),
    ("docker-compose up -d", 0),
    ("docker swarm init --advertise-addr eth0", 0),
    ("docker -H node2 swarm join --token $(docker swarm join-token -q manager) node1", 0),
    ("docker -H node3 swarm join --token $(docker swarm join-token -q manager) node1", 0),
    ("docker network create -d overlay wide", 0),
    ("docker service create --name app --network wide --replicas 3 -p 80:80 nginx", 0),
    ("curl node2", 0),
    ("docker service update --force app", 0),
    ("docker node demote node3", 0),
    ("docker -H node3 swarm leave", 0),
    ("docker service scale app=4", 0),
    ("systemctl restart docker", 0),
];

#[test]
fn durations_are_those_of_the_first_release() {
    assert!(lab::first_pace(), "FIRST_PACE is false, so this test has done its work: delete it");
    let mut desk = Desk::new(lab::LabConfig::with_names(1, ["node1", "node2", "node3"]));
    let mut changed = Vec::new();
    for (line, before) in HISTORY {
        let start = desk.now().0;
        desk.input(DeskInput::Line { machine: "node1".to_owned(), line: (*line).to_owned() });
        while desk.busy("node1") && desk.step(api::Timestamp(start + 600_000_000)) {}
        let exit = desk.take_lines().last().map(|line| line.exit);
        assert_eq!(exit, Some(i32::from(line.ends_with("false"))), "{line}");
        let took = desk.now().0 - start;
        if took != *before {
            changed.push(format!("{line}: {took} µs, not {before}"));
        }
    }
    assert!(
        changed.is_empty(),
        "A duration of the lab has changed. If that is meant, set FIRST_PACE in \
         crates/engine/src/engine/timing.rs to false and delete this test; do not change its \
         numbers. Works of form 1 then wait for their commands to end.\n{}",
        changed.join("\n")
    );
}
