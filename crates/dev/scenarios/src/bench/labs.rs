//! Whole labs: one at rest, and one that grows.

use crate::bench::{Clock, Figure, time};
use api::SECOND_US;
use lab::{Fault, LabConfig, MachineConfig};
use terminal::{Workbench, WorkbenchInput};

const HOUR_US: u64 = 3_600 * SECOND_US;

/// Sizes of `scale`: machines.
const SCALES: [u32; 4] = [100, 300, 1_000, 3_000];

pub(super) fn names() -> impl Iterator<Item = (&'static str, String)> {
    let five = "5-machines-3-managers-20-tasks".to_owned();
    let scales = SCALES.into_iter().map(|n| ("scale", format!("{n}-machines")));
    [("idle", five)].into_iter().chain(scales)
}

pub(super) fn run(bench: &str, workload: &str, clock: Clock<'_>) -> Vec<Figure> {
    match bench {
        "idle" => idle(workload, clock),
        _ => match SCALES.into_iter().find(|n| workload == format!("{n}-machines")) {
            Some(machines) => scale(machines, workload, clock),
            None => Vec::new(),
        },
    }
}

/// A lab of so many machines in one swarm; the first ones are managers.
pub(super) fn swarm(machines: u32, managers: u32) -> Workbench {
    let machine = |k: u32| MachineConfig {
        name: format!("node{}", k + 1),
        ip: format!("172.20.{}.{}", k / 200, 13 + k % 200),
        extra_ips: Vec::new(),
        hardware: lab::Hardware::default(),
    };
    let all = (0..machines).map(machine).collect();
    let mut workbench =
        Workbench::new(LabConfig { seed: 1, machines: all, ..LabConfig::default() });
    workbench.advance(5 * SECOND_US);
    line(&mut workbench, "node1", "docker swarm init --advertise-addr 172.20.0.13");
    workbench.advance(5 * SECOND_US);
    for role in ["manager", "worker"] {
        line(&mut workbench, "node1", &format!("docker swarm join-token -q {role}"));
        workbench.advance(SECOND_US);
        let token = workbench.take_finished().pop().map(|done| done.screen).unwrap_or_default();
        let those = if role == "manager" { 1..managers } else { managers..machines };
        for k in those {
            let join = format!("docker swarm join --token {} 172.20.0.13:2377", token.trim());
            line(&mut workbench, &format!("node{}", k + 1), &join);
            // members join raft one at a time
            if role == "manager" {
                workbench.advance(5 * SECOND_US);
            }
        }
        until_quiet(&mut workbench, 120);
    }
    workbench
}

pub(super) fn line(workbench: &mut Workbench, machine: &str, line: &str) {
    workbench.input(WorkbenchInput::Line { machine: machine.to_owned(), line: line.to_owned() });
}

/// Lets so many seconds pass at most, until every prompt is back.
pub(super) fn until_quiet(workbench: &mut Workbench, seconds: u64) {
    for _ in 0..seconds {
        workbench.advance(SECOND_US);
        if !workbench.any_busy() {
            break;
        }
    }
}

fn running(workbench: &Workbench) -> usize {
    let swarm = workbench.view().swarm.as_ref();
    swarm.map_or(0, |swarm| {
        let tasks = swarm.tasks.iter();
        tasks.filter(|task| task.status.state == api::TaskState::Running).count()
    })
}

fn until_running(workbench: &mut Workbench, tasks: usize) {
    for _ in 0..600 {
        if running(workbench) >= tasks {
            break;
        }
        workbench.advance(SECOND_US);
    }
}

fn small_lab() -> Workbench {
    let mut workbench = swarm(5, 3);
    line(
        &mut workbench,
        "node1",
        "docker service create -d --name web --replicas 20 -p 80:80 nginx",
    );
    until_running(&mut workbench, 20);
    workbench.advance(60 * SECOND_US);
    workbench
}

fn idle(workload: &str, clock: Clock<'_>) -> Vec<Figure> {
    let workbench = small_lab();
    let runs = (0..5)
        .map(|_| {
            let mut workbench = workbench.clone();
            time(clock, || workbench.advance(HOUR_US)).0
        })
        .collect();
    let mut figure = Figure::new("idle", workload, "an hour", runs);
    figure.times_real = Some(HOUR_US * 1_000 / figure.best_ns.max(1));
    vec![figure]
}

fn scale(machines: u32, workload: &str, clock: Clock<'_>) -> Vec<Figure> {
    let tasks = machines * 10;
    let wanted = usize::try_from(tasks).unwrap_or(0);
    let mut figures = Vec::new();
    let mut tell = |what: &str, took: u64| {
        figures.push(Figure::new("scale", workload, what, vec![took]));
    };
    let (took, mut workbench) = time(clock, || swarm(machines, 7));
    tell("join", took);
    let (took, ()) = time(clock, || {
        let create = format!("docker service create -d --name web --replicas {tasks} nginx");
        line(&mut workbench, "node1", &create);
        until_running(&mut workbench, wanted);
    });
    tell("create and converge", took);
    let (took, ()) = time(clock, || {
        for k in 0..machines / 10 {
            let node = format!("node{}", machines - k);
            line(
                &mut workbench,
                "node1",
                &format!("docker node update --availability drain {node}"),
            );
        }
        until_quiet(&mut workbench, 600);
        until_running(&mut workbench, wanted);
    });
    tell("drain a tenth and converge", took);
    let (took, ()) = time(clock, || {
        workbench.input(WorkbenchInput::Fault(Fault::PowerOff("node1".to_owned())));
        workbench.advance(60 * SECOND_US);
        until_running(&mut workbench, wanted);
    });
    tell("fail the leader and converge", took);
    // a frame: the world moves a little, and what may be seen of it follows
    let runs = (0..100).map(|_| time(clock, || workbench.advance(16_000)).0).collect();
    figures.push(Figure::new("scale", workload, "frame of 16 ms", runs));
    if running(&workbench) < wanted {
        figures.clear(); // no figure at all is better than one of less work
    }
    figures
}
