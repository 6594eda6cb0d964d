//! No fix of a generated stack file does harm. Each gets a full rehearsal here, which its own
//! verification skips, and the writers are counted from the fixed text alone.

use super::{fixed, on};
use rehearsal::Code;
use test_support::dice::Dice;

const SITES: &[&str] = &["nginx:1.27", "nginx:1.27-alpine", "httpd:2.4", "ana/loja"];

/// An image with what it needs in order to start, and its data's folder.
const STORES: &[(&str, &str)] = &[
    ("postgres:17\n    environment: [POSTGRES_PASSWORD=p]", "/var/lib/postgresql/data"),
    ("postgres:18\n    environment: [POSTGRES_PASSWORD=p]", "/var/lib/postgresql/data"),
    ("mongo:7", "/data/db"),
    ("couchdb:3\n    ports: ['5984:5984']", "/opt/couchdb/data"),
    ("ana/banco\n    ports: ['9000:9000']", "/state"),
];

const ROUTE: &str = "labels:
        - traefik.http.routers.a.rule=Host(`a.example.com`)
        - traefik.http.services.a.loadbalancer.server.port=80";

fn deploy(dice: &mut Dice) -> String {
    let lines = [
        dice.pick(&["replicas: 1 # one", "replicas: 1", "replicas: 2", "mode: global"]),
        dice.pick(&["", "placement: {constraints: [node.role == manager]}"]),
        dice.pick(&[
            "",
            "",
            "update_config: {order: start-first}",
            "update_config: {parallelism: 0, failure_action: continue}",
        ]),
        dice.pick(&["", "", "restart_policy: {condition: on-failure}", "restart_policy: *few"]),
    ];
    format!("deploy:\n      {}", lines.join("\n      "))
}

fn file(dice: &mut Dice) -> String {
    let (site, (store, folder)) = (dice.pick(SITES), dice.pick(STORES));
    let port =
        dice.pick(&["'80:80'", "'80:80'", "'80:8080'", "{target: 80, published: 80, mode: host}"]);
    let check = dice.pick(&[
        "",
        "healthcheck: {test: curl -f localhost, interval: 3s}",
        "healthcheck: {test: 'curl -f localhost:81', interval: 3s}",
    ]);
    let (route, source) =
        (dice.pick(&["", "", ROUTE]), dice.pick(&["near:", "far:", "/srv/db:", ""]));
    format!(
        "# A generated stack.
x-few: &few {{max_attempts: 2}}
volumes:
  near: # on one machine
  far: {{driver_opts: {{type: nfs, o: addr=192.0.2.1, device: ':/a'}}}}
services:
  site:
    image: {site}
    ports: [{port}]
    {check}
    {}
      {route}
  # The data.
  store:
    image: {store}
    volumes: ['{source}{folder}']
    {}
",
        deploy(dice),
        deploy(dice)
    )
}

/// How many of the ways to two writers a file's `store` has: replicas, and overlapping updates.
fn ways_to_two_writers(text: &str) -> usize {
    let (_, store) = text.split_once("  store:").expect("the second service");
    let has_volume =
        ["near:", "far:", "/srv/db:", "store-data:"].iter().any(|it| store.contains(it));
    let is_together = store.contains("constraints") || store.contains("far:");
    let ways = [
        !store.contains("replicas: 1") && !store.contains("global"),
        store.contains("start-first"),
    ];
    ways.iter().filter(|it| **it && has_volume).count() * (1 + usize::from(is_together))
}

#[test]
fn no_fix_makes_anything_worse() {
    let mut proven = 0;
    // Every run plays the first two seeds, so the range begins at a cheap pair.
    let seeds = test_support::sweep::sample(2, 2..62);
    for &seed in &seeds {
        let mut dice = Dice::new(seed);
        let (text, shape) = (file(&mut dice), dice.pick(&[(1, 1), (1, 2), (1, 3)]));
        let before = fixed(on(shape, &text));
        for (finding, fix) in
            before.report().findings.iter().filter_map(|it| Some((it, it.fix.as_ref()?)))
        {
            let (new, case) = (&fix.sources[0].text, format!("seed {seed}:\n{text}\n{}", fix.diff));
            let after = on(shape, new);
            let (was, is) = (before.report(), after.report());
            for found in &is.findings {
                let key = (&found.service, found.code);
                let is_old = was
                    .findings
                    .iter()
                    .any(|it| (&it.service, it.code) == key && it.level <= found.level);
                assert_ne!(key, (&finding.service, finding.code), "{case}");
                let is_worse = found.level < finding.level || found.code == Code::TwoWriters;
                assert!(is_old || !is_worse, "{case}\n{found:#?}");
            }
            assert!(was.answering.iter().all(|it| is.answering.contains(it)), "{case}");
            assert!(ways_to_two_writers(new) <= ways_to_two_writers(&text), "{case}");
            let kept = new.matches('#').count() - new.matches("# Enxame: ").count();
            assert_eq!(kept, text.matches('#').count(), "{case}");
            proven += 1;
        }
    }
    assert!(proven >= seeds.len() / 2, "only {proven} cures were looked at");
}

fn diffs(shape: (u32, u32), text: &str) -> Vec<String> {
    let rehearsal = fixed(on(shape, text));
    rehearsal.report().findings.iter().filter_map(|it| Some(it.fix.clone()?.diff)).collect()
}

#[test]
fn services_that_share_a_volume_are_tied_to_one_node() {
    let text = "x-name: &name up\nvolumes: {*name : }\nservices:
  a: {image: ana/a, volumes: ['up:/a'], x-enxame: {data: up}}
  b: {image: ana/b, volumes: ['up:/b'], x-enxame: {data: up}}\n";
    let diffs = diffs((1, 3), text);
    let is_together = diffs.iter().all(|diff| diff.contains("node.hostname == ${NODE_OF_A:?}"));
    assert!(diffs.len() == 2 && is_together, "{diffs:?}");
}

#[test]
fn a_fix_names_no_real_node() {
    for (mount, needs_folder) in [("/etc/localtime:/b:ro", false), ("./b:/b:ro", true)] {
        let service =
            format!("image: ana/a, volumes: ['up:/a', '{mount}'], x-enxame: {{data: up}}");
        let text = format!("volumes: {{up: }}\nservices: {{a: {{{service}}}}}");
        let mut plan = rehearsal::Plan::new(text, (1, 3));
        plan.take_nodes(&super::input("nodes.json")).expect("the output of docker node inspect");
        let rehearsal = fixed(super::whole(plan).expect("a good file"));
        let fix = super::first(&rehearsal, Code::DataLeftBehind).fix.as_ref().expect("a cure");
        assert!(fix.diff.contains("node.hostname == ${NODE_OF_A:?}"), "{}", fix.diff);
        assert_eq!(fix.text.contains("`b`"), needs_folder, "{}", fix.text);
    }
}

#[test]
fn the_node_of_a_backup_is_not_taken_for_that_of_the_data() {
    let text = "volumes: {up: }\nservices:
  a: {image: ana/a, volumes: ['up:/a'], x-enxame: {data: up}}
  backup:
    image: ana/b
    volumes: ['up:/b']
    deploy: {placement: {constraints: [node.role == manager]}}\n";
    let diffs = diffs((1, 2), text);
    assert!(diffs[0].contains("node.hostname == ${NODE_OF_A:?}"), "{diffs:?}");
}

#[test]
fn a_check_with_a_condition_of_its_own_is_never_replaced() {
    let with = |test: &str| {
        diffs(
            (1, 1),
            &format!(
                "services: {{a: {{image: nginx, healthcheck: {{test: '{test}', interval: 3s}}}}}}"
            ),
        )
    };
    assert!(with("wget -q localhost || exit 1")[0].contains("curl"));
    assert_eq!(with("curl -f localhost && test -f /ready"), [""; 0]);
}

#[test]
fn a_stand_in_proves_no_fix() {
    let text = "services:
  known: {image: nginx, deploy: {restart_policy: {condition: none}}}
  proxy:
    image: traefik:v2.10
    volumes: ['/a.yml:/traefik.yml:ro', '/var/run/docker.sock:/var/run/docker.sock']
    deploy: {restart_policy: {condition: none}}";
    let rehearsal = fixed(on((1, 1), text));
    let fixes = super::weighty(&rehearsal)
        .map(|found| (found.code, found.fix.as_ref().map(|fix| fix.is_proven)));
    let wanted = [
        (Code::NoAnswer, None),
        (Code::NotRestarted, Some(true)),
        (Code::NotRestarted, Some(false)),
    ];
    assert_eq!(Vec::from_iter(fixes), wanted);
}

#[test]
fn services_with_one_cause_stand_together_with_one_diff() {
    let text = "services:
  a:
    image: nginx
    restart: on-failure
  b:
    image: nginx
    deploy:
      restart_policy: {condition: on-failure, max_attempts: 2}\n";
    let rehearsal = fixed(on((1, 1), text));
    let sections = rehearsal.report().sections();
    let [entry] = sections[0].entries.as_slice() else { panic!("there are several entries") };
    assert!(entry.title.starts_with("a e b: "), "{}", entry.title);
    assert_eq!(entry.finding.place.line, 4);
    assert!(entry.sentences[0].contains("`restart`") && entry.sentences[1].contains("stack.yml:8"));
    let fix = entry.fix.expect("a cure");
    assert_eq!(fix.text, entry.finding.fix.as_ref().expect("a cure").text);
    assert_eq!(super::weighty(&on((1, 1), &fix.sources[0].text)).count(), 0, "{}", fix.diff);
}

#[test]
fn fixes_for_different_services_share_one_rehearsal() {
    let service = "{image: alpine, command: sleep 1d, \
        deploy: {restart_policy: {delay: 10m}, update_config: {failure_action: rollback}}}";
    let mut rehearsal = on((1, 1), &format!("services:\n  a: {service}\n  b: {service}\n"));
    let trials = rehearsal.report().trials.len();
    let pieces = std::iter::from_fn(|| rehearsal.try_fixes().then_some(())).count();
    let fixed = rehearsal.report().findings.iter().filter(|it| it.fix.is_some());
    assert_eq!(Vec::from_iter(fixed.map(|it| it.service.as_str())), ["a", "b"]);
    assert!(pieces <= trials + 4, "{pieces} pieces after {trials} trials");
}
