//! Generated cases: whenever a stand-in comes, the swarm ends as if the image had been there.

use harness::conformance::Case;
use libtest_mimic::Trial;
use test_support::dice::Dice;

fn case(seed: u64) -> String {
    let mut dice = Dice::new(seed);
    let (cluster, manager, nodes) = dice.pick(&[
        ("1 manager", "node1", 1_u32),
        ("1 manager, 2 workers", "node1", 3),
        ("1 manager, 3 workers", "node1", 4),
        ("3 managers", "manager2", 3),
    ]);
    let release = dice.pick(&api::Release::ALL).name();
    let replicas = dice.pick(&[None, Some(1), Some(2), Some(5), Some(7)]);
    let mode = replicas.map_or("--mode global".to_owned(), |count| format!("--replicas {count}"));
    let policy = dice.pick(&["", "", "--restart-max-attempts 1", "--restart-condition none"]);
    let image = dice.pick(&["ana/loja", "ana/loja:1", "registro.ana.com.br/loja:1"]);
    let wait_ms = dice.pick(&[10, 100, 1_000, 5_300, 12_000, 45_000]);
    let create = format!("docker service create -d --name a -p 80:80 {mode} {policy}");
    let (line, update) = match dice.pick(&["", "", "pause", "rollback", "continue"]) {
        "" => (format!("{create} {image}"), ""),
        action => {
            let update = format!("docker service update -d --update-failure-action {action}");
            (format!("{create} nginx; sleep 5; {update} --image {image} a"), "completed")
        }
    };
    let tasks = replicas.unwrap_or(nodes);
    let (used, fewest, most) = (tasks.min(nodes), tasks / nodes, tasks.div_ceil(nodes));
    let status = "{{with .UpdateStatus}}{{.State}}{{end}}";
    let status = if update.is_empty() { "" } else { status };
    format!(
        r"cluster: {cluster}
docker: {release}
{manager}$ {line}
@wait {wait_ms}ms
{manager}$ standin {image}
@wait 45s
{manager}$ docker service ls; docker service ps a; docker service inspect -f 'update={status}' a
~ {tasks}/{tasks} +{image}
~ ^update={update}$
! Rejected|Failed|nginx.*Running
{manager}$ docker service ps a | awk '/Running/ {{print $4}}' | sort | uniq -c | xargs
~ ^([{fewest}{most}] \w+ ?){{{used}}}$
"
    )
}

pub(crate) fn trials() -> Vec<Trial> {
    test_support::sweep::sample(2, 0..60).into_iter().map(trial).collect()
}

fn trial(seed: u64) -> Trial {
    Trial::test(format!("stand-ins/{seed}"), move || {
        crate::check(&Case::parse(&case(seed))?, false)
    })
}
