//! In seeded histories, the narrator's facts agree with `docker service ps` and `docker node ls`.

use super::{IDLE_STEP, Page, lab};
use crate::open_lab::narrator::condition::holds;
use crate::open_lab::narrator::journal::{Change, Event, Fate, Move, Reason};
use api::{Availability, NodeRole, SECOND_US};
use terminal::WorkbenchInput;

const WORKERS: [&str; 3] = ["node2", "node3", "node4"];
const JOIN: &str = "docker swarm join --token $(docker swarm join-token -q worker) node1:2377";
const INPUTS: usize = 14;
/// Longer than a node takes to be found Down, and than changes are gathered.
const SETTLE_S: u64 = 80;

/// A row of `docker service ps`.
#[derive(Debug)]
struct TaskRow {
    id: String,
    name: String,
    node: String,
    is_wanted: bool,
    state: String,
}

/// A row of `docker node ls`.
#[derive(Debug)]
struct NodeRow {
    id: String,
    name: String,
    status: String,
    availability: String,
    is_manager: bool,
}

#[derive(Debug, Default)]
struct Listing {
    tasks: Vec<TaskRow>,
    nodes: Vec<NodeRow>,
}

impl Listing {
    /// Asks Docker on a copy of the lab. It is empty if no manager answers.
    fn of(page: &Page) -> Self {
        let mut workbench = page.worker.lab.workbench().clone();
        let Some(leader) = workbench.view().swarm.as_ref().and_then(|swarm| swarm.leader) else {
            return Self::default();
        };
        let machine = workbench.view().machines[leader.0 as usize].name.clone();
        let line = "docker node ls --format \
             'N|{{.ID}}|{{.Hostname}}|{{.Status}}|{{.Availability}}|{{.ManagerStatus}}'; \
             docker service ps --format \
             'T|{{.ID}}|{{.Name}}|{{.Node}}|{{.DesiredState}}|{{.CurrentState}}' \
             $(docker service ls -q)";
        workbench.input(WorkbenchInput::Line { machine: machine.clone(), line: line.into() });
        let deadline = workbench.now().after_us(SECOND_US);
        while workbench.busy(&machine) && workbench.step(deadline) {}
        let mut listing = Self::default();
        for line in workbench.screen(&machine).lines() {
            match Vec::from_iter(line.split('|').map(|cell| cell.trim().to_owned())).as_slice() {
                [kind, id, name, status, availability, manager] if kind == "N" => {
                    listing.nodes.push(NodeRow {
                        id: id.clone(),
                        name: name.clone(),
                        status: status.clone(),
                        availability: availability.clone(),
                        is_manager: !manager.is_empty(),
                    });
                }
                [kind, id, name, node, desired, state] if kind == "T" => {
                    listing.tasks.push(TaskRow {
                        id: id.clone(),
                        name: name.clone(),
                        node: node.clone(),
                        is_wanted: desired == "Running" || desired == "Ready",
                        state: state.split(' ').next().unwrap().to_owned(),
                    });
                }
                _ => {}
            }
        }
        listing
    }

    fn task(&self, id: api::TaskId) -> Option<&TaskRow> {
        self.tasks.iter().find(|row| row.id == id.short())
    }

    fn node(&self, name: &str) -> &NodeRow {
        self.nodes.iter().find(|row| row.name == name).unwrap()
    }

    fn wanted_of(&self, service: &str) -> impl Iterator<Item = &TaskRow> {
        self.tasks.iter().filter(move |row| row.is_wanted && row.name.starts_with(service))
    }
}

fn draw_line(seed: u64, act: usize) -> String {
    let mut drawn = support::fnv(format!("{seed} {act} line").as_bytes()) >> 24;
    let mut below = |bound: u64| {
        let value = drawn % bound;
        drawn /= bound;
        usize::try_from(value).unwrap()
    };
    let (node, service) = (WORKERS[below(3)], ["web", "api"][below(2)]);
    match below(16) {
        0 | 1 => format!("docker service scale -d {service}={}", below(6)),
        2 => format!("docker node update --availability drain {node}"),
        3 => format!("docker node update --availability pause {node}"),
        4 | 5 => format!("ligar {node}; docker node update --availability active {node}"),
        6 => format!("desligar {node}"),
        7 => "docker kill $(docker ps -q | head -n 1)".to_owned(),
        8 => format!("docker service update -d --force {service}"),
        9 => format!("docker service update -d --constraint-add node.labels.a==1 {service}"),
        10 => format!("docker node update --label-add a=1 {node}"),
        11 => format!("docker node update --label-rm a {node}"),
        12 => format!("docker service rollback -d {service}"),
        // The other machines are switched off at times, which would cost a manager the quorum.
        13 => "docker node promote node5".to_owned(),
        14 => "docker node demote node5".to_owned(),
        _ => format!(
            "docker node demote node5; sleep 10; ssh node5 docker swarm leave; sleep 30; \
             docker node rm node5; ssh node5 {JOIN}"
        ),
    }
}

#[expect(clippy::wildcard_enum_match_arm, reason = "any other event fails the test")]
fn check_event(change: &Change, name: &str, before: &Listing, now: &Listing) -> bool {
    match change.event {
        // A machine that leaves is Down, removed and back in the list within one line.
        Event::Left | Event::Down | Event::NodeRemoved if name == "node5" => {
            before.node(name).id != now.node(name).id
        }
        Event::Joined(role) => {
            let is_new = before.node(name).id != now.node(name).id;
            is_new && now.node(name).is_manager == (role == NodeRole::Manager)
        }
        Event::Managers { members, .. } => {
            now.nodes.iter().filter(|node| node.is_manager).count() == members as usize
        }
        Event::Unconstrained => now.wanted_of(name).count() == before.wanted_of(name).count(),
        Event::Down => now.node(name).status == "Down" && before.node(name).status == "Ready",
        Event::Ready => now.node(name).status == "Ready" && before.node(name).status == "Down",
        Event::Availability(Availability::Drain) => now.node(name).availability == "Drain",
        Event::Availability(Availability::Pause) => now.node(name).availability == "Pause",
        Event::Availability(Availability::Active) => now.node(name).availability == "Active",
        Event::Role(role) => now.node(name).is_manager == (role == NodeRole::Manager),
        Event::Replicas(replicas) => now.wanted_of(name).count() as u64 == replicas,
        Event::Failed => {
            let ended = change.ended.as_ref().and_then(|task| now.task(task.id));
            ended.is_some_and(|row| row.state == "Failed")
        }
        Event::Outage => now.wanted_of(name).all(|row| row.state != "Running"),
        Event::Restored => now.wanted_of(name).any(|row| row.state == "Running"),
        Event::Unfit => before.tasks.iter().any(|row| {
            row.is_wanted
                && row.node == name
                && now.tasks.iter().all(|own| own.id != row.id || !own.is_wanted)
        }),
        Event::Freed => before.wanted_of(name).any(|row| row.state == "Pending"),
        Event::Global | Event::Update(_) => now.wanted_of(name).all(|row| row.state != "Failed"),
        other => panic!("no command here leads to {other:?}"),
    }
}

fn check_move(moved: &Move, event: Event, now: &Listing) {
    let row = now.task(moved.task.id);
    let agrees = match &moved.fate {
        Fate::Placed(node, _) => {
            let name = &node.description.as_ref().unwrap().hostname;
            row.is_some_and(|row| row.node == *name)
        }
        Fate::Waiting => row.is_some_and(|row| row.state == "Pending"),
        Fate::Stopped => row.is_none_or(|row| !row.is_wanted),
        Fate::Undecided => false,
    };
    assert!(agrees, "{event:?}: {moved:?} is listed as {row:?}");
}

/// Counts the tasks on the nodes that could have taken the only task that has moved.
fn check_reason(moved: &Move, now: &Listing) {
    let Fate::Placed(_, Some(reason)) = moved.fate else { return };
    if !moved.task.spec.placement.constraints.is_empty() {
        return;
    }
    let placed = now.task(moved.task.id).unwrap();
    let count = |node: &str, service: &str| {
        now.wanted_of(service).filter(|row| row.node == node && row.id != placed.id).count()
    };
    let others = Vec::from_iter(now.nodes.iter().filter(|node| {
        node.status == "Ready" && node.availability == "Active" && node.name != placed.node
    }));
    let has_more =
        |node: &&NodeRow, service| count(&node.name, service) > count(&placed.node, service);
    let agrees = match reason {
        Reason::OnlySuitable => others.is_empty(),
        Reason::FewestTasks => others.iter().all(|node| has_more(node, "")),
        Reason::FewestOfService => {
            others.iter().all(|node| has_more(node, &moved.task.service_annotations.name))
        }
    };
    assert!(agrees, "{reason:?} for {placed:?} in {now:#?}");
}

/// Whether Docker lists what a change says in the present tense. Absent for one that says nothing
/// which these lists could contradict.
#[expect(clippy::wildcard_enum_match_arm, reason = "the other events are told in the past tense")]
fn is_listed(event: Event, name: &str, now: &Listing) -> Option<bool> {
    let any_node = |is_so: &dyn Fn(&NodeRow) -> bool| {
        now.nodes.iter().any(|row| row.name == name && is_so(row))
    };
    let tasks = format!("{name}.");
    let runs = now.wanted_of(&tasks).any(|row| row.state == "Running");
    Some(match event {
        Event::Loaded => now.nodes.iter().any(|row| row.status == "Unknown"),
        Event::Down => any_node(&|row| row.status == "Down"),
        Event::Ready => any_node(&|row| row.status != "Down"),
        Event::Availability(own) => any_node(&|row| row.availability == format!("{own:?}")),
        Event::Joined(role) | Event::Role(role) => {
            any_node(&|row| row.is_manager == (role == NodeRole::Manager))
        }
        Event::NodeRemoved => !any_node(&|_| true),
        Event::Managers { members, .. } => {
            now.nodes.iter().filter(|node| node.is_manager).count() == members as usize
        }
        Event::Replicas(0) | Event::ServiceRemoved | Event::Outage => !runs,
        Event::Replicas(replicas) => now.wanted_of(&tasks).count() as u64 == replicas,
        Event::Restored => runs,
        _ => return None,
    })
}

/// Checks every change that is shown as present, however old it is. Gives their number.
pub(in crate::tests) fn check_present(page: &Page, scene: &str) -> usize {
    let (lab, now) = (&page.worker.lab, Listing::of(page));
    if now.nodes.is_empty() {
        return 0;
    }
    let present =
        Vec::from_iter(lab.changes().iter().filter(|own| holds(own, lab.workbench().lab())));
    for change in &present {
        for name in &change.names {
            let listed = is_listed(change.event, name, &now);
            assert_ne!(listed, Some(false), "{scene}: {:?} of {name}\n{now:#?}", change.event);
        }
        // A sentence says nothing of a task that the scheduler has yet to look at.
        for moved in change.moves.iter().filter(|own| !matches!(own.fate, Fate::Undecided)) {
            check_move(moved, change.event, &now);
            let is_wanted = now.task(moved.task.id).is_some_and(|row| row.is_wanted);
            assert_eq!(is_wanted, !matches!(moved.fate, Fate::Stopped), "{scene}: {moved:?}");
        }
    }
    let is_pending = now.tasks.iter().any(|row| row.is_wanted && row.state == "Pending");
    assert!(page.frame.refusals.is_none() || is_pending, "{scene}: refusals without a task");
    for narration in page.frame.narration.iter().filter(|own| !own.is_past) {
        let Some((_, reason)) = narration.text.split_once("Pending: ") else { continue };
        for node in now.nodes.iter().filter(|node| reason.contains(&node.name)) {
            let agrees = reason.contains(&format!("em {}", node.availability.to_lowercase()))
                || reason.contains("Ready") && node.status != "Ready";
            assert!(agrees, "{scene}: {reason} {node:?}");
        }
    }
    present.len()
}

fn play(seed: u64) -> usize {
    let mut page = lab("cluster: 1 manager, 4 workers", IDLE_STEP, seed);
    let mut line = "docker service create -d --name web --replicas 3 nginx; \
        docker service create -d --name api nginx; \
        docker service create -d --name agente --mode global nginx"
        .to_owned();
    let (mut before, mut checked) = (Listing::of(&page), 0);
    for act in 0..INPUTS {
        let start = page.worker.lab.workbench().now();
        page.enter("node1", &line);
        page.wait(SETTLE_S);
        let now = Listing::of(&page);
        assert!(check_present(&page, &format!("seed {seed}, {line}")) > 0);
        let changes = page.worker.lab.changes().iter().filter(|change| change.since >= start);
        let changes = Vec::from_iter(changes);
        for change in &changes {
            for name in &change.names {
                let agrees = check_event(change, name, &before, &now);
                assert!(agrees, "seed {seed}, {line}: {:?} of {name}\n{now:#?}", change.event);
            }
            change.moves.iter().for_each(|moved| check_move(moved, change.event, &now));
            checked += change.moves.len();
        }
        let moves = Vec::from_iter(changes.iter().flat_map(|change| &change.moves));
        if let [only] = moves[..] {
            check_reason(only, &now);
        }
        for row in now.tasks.iter().filter(|row| row.is_wanted) {
            let has_stayed =
                before.tasks.iter().any(|old| (&old.id, &old.node) == (&row.id, &row.node));
            let is_told = moves.iter().any(|moved| moved.task.id.short() == row.id);
            assert!(has_stayed || is_told, "seed {seed}, {line}: nothing tells of {row:?}");
        }
        (before, line) = (now, draw_line(seed, act));
    }
    checked
}

#[test]
fn every_sentence_agrees_with_docker_and_every_moved_task_has_one() {
    let seeds = test_support::sweep::sample(1, 0..60);
    let checked: usize = seeds.into_iter().map(play).sum();
    assert!(checked > INPUTS, "only {checked} tasks moved");
}
