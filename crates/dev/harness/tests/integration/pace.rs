//! Works of format 1 are played again by the clock, so a changed duration must be declared.

use terminal::{Workbench, WorkbenchInput};

/// Lines that meet the durations of engine, builder, registry, programs, raft and agents, each with
/// the microseconds that it took in the first release.
const HISTORY: &[(&str, u64)] = &[
    ("docker pull nginx", 995_917),
    ("docker volume create data", 16_318),
    ("docker network create local", 73_728),
    ("docker run -d --name web --network local nginx", 334_033),
    ("docker exec web hostname", 34_415),
    ("docker pause web", 1_000),
    ("docker stats --no-stream", 1_001_000),
    ("docker unpause web", 1_000),
    ("docker stop web", 53_192),
    ("docker rm web", 32_688),
    ("docker run --restart on-failure:3 alpine false", 467_100),
    ("docker run -d --name slow alpine sleep 100", 305_688),
    ("docker stop slow", 10_080_107),
    ("printf 'FROM alpine\\nRUN apk add curl\\n' | docker build -t own -", 558_605),
    ("echo 'services: {db: {image: redis}}' > compose.yml", 1_000),
    ("docker-compose up -d", 1_818_088),
    ("docker swarm init --advertise-addr eth0", 101_000),
    (
        "docker -H ssh://node2 swarm join --token $(docker swarm join-token -q manager) node1",
        102_402,
    ),
    (
        "docker -H ssh://node3 swarm join --token $(docker swarm join-token -q manager) node1",
        100_073,
    ),
    ("docker network create -d overlay wide", 1_662),
    ("docker service create --name app --network wide --replicas 3 -p 80:80 nginx", 7_339_675),
    ("curl node2", 4_200),
    ("docker service update --force app", 17_053_644),
    ("docker node demote node3; sleep 5", 5_002_665),
    ("docker -H ssh://node3 swarm leave --force", 601_702),
    ("docker service scale app=4", 26_797_715),
    ("systemctl restart docker", 9_601_000),
];

#[test]
fn durations_are_those_of_the_first_release() {
    assert!(lab::first_pace(), "FIRST_PACE is false, so this test has done its work: delete it");
    let mut workbench = Workbench::new(lab::LabConfig::with_names(1, ["node1", "node2", "node3"]));
    let mut changed = Vec::new();
    for (line, before) in HISTORY {
        let start = workbench.now().0;
        workbench
            .input(WorkbenchInput::Line { machine: "node1".to_owned(), line: (*line).to_owned() });
        while workbench.busy("node1") && workbench.step(api::Timestamp(start + 600_000_000)) {}
        let exit = workbench.take_lines().last().map(|line| line.exit);
        assert_eq!(exit, Some(i32::from(line.ends_with("false"))), "{line}");
        let took = workbench.now().0 - start;
        if took != *before {
            changed.push(format!("{line}: {took} µs, not {before}"));
        }
    }
    assert!(
        changed.is_empty(),
        "A duration of the lab has changed. If that is meant, set FIRST_PACE in \
         crates/base/sim/src/former.rs to false and delete this test; do not change its \
         numbers. Works of form 1 then wait for their commands to end.\n{}",
        changed.join("\n")
    );
}
