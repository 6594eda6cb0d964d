//! The rules about where tasks, images and files lie, each from both sides. Most need only the
//! deployment, which costs far less than the faults.

use super::{fixed, on, weighty};
use rehearsal::Cause::{self, *};
use rehearsal::Level::{self, Serious, Unknown};
use rehearsal::{Plan, Rehearsal, Source};

fn file(services: &str) -> String {
    format!("services: {{{services}}}\nvolumes: {{up: }}\n")
}

fn deployed(services: &str) -> Rehearsal {
    super::deployed(Plan { fits_nodes: true, ..Plan::new(file(services), (1, 3)) })
}

fn level_of(cause: Cause, rehearsal: &Rehearsal) -> Option<Level> {
    weighty(rehearsal).find(|found| found.cause == cause).map(|found| found.level)
}

/// Fills each case into the `@` of the services, and compares the level of one cause.
fn check(cause: Cause, services: &str, cases: &[(&str, Option<Level>)]) {
    for (case, wanted) in cases {
        let services = services.replace('@', case);
        assert_eq!(level_of(cause, &deployed(&services)), *wanted, "{services}");
    }
}

#[test]
fn an_image_without_an_owner_runs_only_where_it_was_built() {
    let on_manager = "api, build: ., deploy: {placement: {constraints: [node.role != worker]}}";
    check(
        MissingImage,
        "a: {image: @}",
        &[
            ("'api:${TAG}', build: ., deploy: {mode: global}", Some(Serious)),
            ("api", Some(Unknown)),
            ("ana/api, build: .", None),
            ("'${IMAGE}', build: .", None),
            (on_manager, None),
        ],
    );
}

#[test]
fn a_path_beside_the_file_is_a_question_where_a_task_may_run_elsewhere() {
    let on_manager =
        "['./site:/site:ro'], deploy: {placement: {constraints: [node.role != worker]}}";
    check(
        Rejected,
        "a: {image: nginx, volumes: @}",
        &[
            ("['./site:/usr/share/nginx/html:ro'], deploy: {mode: global}", Some(Unknown)),
            ("['./a.txt:/a.txt:ro']", Some(Unknown)),
            ("['./site:/site:ro'], x-enxame: {shared: ./site}", None),
            ("['/etc/localtime:/etc/localtime:ro', 'up:/site:ro']", None),
            (on_manager, None),
        ],
    );
}

#[test]
fn a_global_service_splits_its_data_as_replicas_do() {
    for mode in ["replicas: 2", "mode: global"] {
        check(
            Splits,
            &format!("a: {{image: @, deploy: {{{mode}}}}}"),
            &[
                ("ana/a, volumes: ['up:/catalogs']", Some(Serious)),
                ("ana/a, volumes: ['up:/app/logs']", Some(Unknown)),
                ("ana/a, volumes: ['up:/state', '/proc:/host:ro']", Some(Unknown)),
                ("memcached", Some(Unknown)),
                ("redis, command: --maxmemory-policy allkeys-lru", Some(Unknown)),
                ("redis, command: sleep 1d", None),
            ],
        );
    }
}

#[test]
fn a_global_service_of_one_node_has_nowhere_to_go() {
    let text = file("a: {image: nginx, deploy: {mode: global}}");
    assert_eq!(super::found(&on((1, 1), &text)), ["cannot-move:a", "single-copy:a"]);
}

#[test]
fn a_reader_needs_the_machine_of_its_writer() {
    let pair = "a: {image: ana/a, volumes: ['up:/out'], \
                    deploy: {placement: {constraints: [node.hostname == node2]}}}, \
                b: {image: ana/b, volumes: ['up:/in:ro'], @}";
    check(
        Splits,
        pair,
        &[
            ("deploy: {placement: {constraints: [node.hostname == node2]}}", None),
            ("deploy: {mode: global}", None),
            ("deploy: {mode: global}, ports: ['80:80']", Some(Serious)),
            ("deploy: {mode: global}, ports: ['80:80'], x-enxame: {shared: [up]}", None),
        ],
    );
}

#[test]
fn fitted_nodes_are_as_many_as_needed_and_ignore_case() {
    let placed = "a: {image: nginx, deploy: {replicas: 2, placement: {constraints: @}}}";
    check(
        Unplaced,
        placed,
        &[
            ("[node.role == Worker, node.labels.zone == a]", None),
            ("[Node.Labels.Zone==A, NODE.HOSTNAME == Node3, Engine.Labels.os == x]", None),
            ("[node.labels.zone == a, node.role != MANAGER], max_replicas_per_node: 1", None),
            ("[node.hostname == vps], max_replicas_per_node: 1", Some(Unknown)),
            ("[node.role == boss]", Some(Serious)),
        ],
    );
}

#[test]
fn an_app_is_excused_only_if_its_database_is() {
    let blog = "blog: {image: wordpress, ports: ['80:80'], environment: [WORDPRESS_DB_HOST=db], \
                volumes: ['./themes:/var/www/html/wp-content/themes']}";
    for (keys, excused) in [("", 0), ("env_file: db.env", 2)] {
        let rehearsal = deployed(&format!("{blog}, db: {{image: mysql, {keys}}}"));
        assert_eq!(super::excused(&rehearsal).len(), excused, "{keys}");
    }
}

#[test]
fn a_fix_that_fails_beside_a_graver_one_is_withdrawn() {
    // The fix of either service ties it to the manager, which has room for only one large task.
    for (cpus, wanted) in [("0.5", 2), ("1.5", 1)] {
        let service = format!(
            "{{image: dockersamples/visualizer, \
             volumes: ['/var/run/docker.sock:/var/run/docker.sock'], \
             deploy: {{resources: {{reservations: {{cpus: '{cpus}'}}}}}}}}"
        );
        let rehearsal = fixed(on((1, 3), &file(&format!("a: {service}, b: {service}"))));
        let fixes = weighty(&rehearsal).filter(|found| found.fix.is_some());
        assert_eq!(fixes.count(), wanted, "{cpus}");
    }
}

#[test]
fn a_port_for_one_address_is_exposed() {
    let with_ports = |ports: &str| format!("services: {{a: {{image: redis, ports: [{ports}]}}}}");
    for (ports, overlay, wanted) in [
        ("'127.0.0.1:6379:6379'", "", Some(Serious)),
        ("'[::1]:6379:6379'", "", Some(Serious)),
        ("80, '10.0.0.5:7000-7001:7000-7001/udp'", "", Some(Serious)),
        ("'${BIND:-127.0.0.1}::6379'", "", Some(Serious)),
        ("'0.0.0.0:6379:6379', '[::]:81:81', '82:82'", "", None),
        ("'127.0.0.1:6379:6379'", "'81:81'", Some(Serious)),
        ("'127.0.0.1:6379:6379'", "{published: 6379, target: 6379}", None),
    ] {
        let mut plan = Plan::new(with_ports(ports), (1, 1));
        plan.stacks[0].sources.push(Source { path: "b.yml".into(), text: with_ports(overlay) });
        assert_eq!(level_of(IgnoredAddress, &super::deployed(plan)), wanted, "{ports} {overlay}");
    }
    let old_file = format!("version: '3'\n{}", with_ports("'127.0.0.1:6379:6379'"));
    let plan = Plan { docker: api::Release::V20_10, ..Plan::new(old_file, (1, 1)) };
    assert_eq!(level_of(IgnoredAddress, &super::deployed(plan)), Some(Serious));
}

#[test]
fn the_report_repeats_the_warning_about_ignored_keys() {
    let assumed = super::untested(&deployed("a: {image: nginx, network_mode: none}"));
    assert!(assumed.contains("Ignoring unsupported options: network_mode"), "{assumed}");
}

#[test]
fn a_known_directory_in_an_unknown_image_takes_one_writer() {
    let twins = "a: {image: ana/db, deploy: {replicas: 2, \
                 placement: {constraints: [node.role == manager]}}, volumes: @}";
    check(
        SharesFiles,
        twins,
        &[
            ("['up:/var/lib/mysql/'], command: mysqld", Some(Serious)),
            ("['up:/pg'], environment: [PGDATA=/pg/data]", Some(Serious)),
            ("['up:/home/node/.n8n']", Some(Serious)),
            ("['up:/home/node/.n8n'], environment: [DB_TYPE=postgresdb]", None),
            ("['up:/var/lib/mysql:ro']", None),
            ("['up:/data']", None),
        ],
    );
    let server = "image: ana/db, volumes: ['up:/data/db'], \
                  deploy: {placement: {constraints: [node.role == manager]}}";
    let pair = format!("a: {{{server}}}, b: {{{server}, @}}");
    check(SharesFiles, &pair, &[("", Some(Serious)), ("command: backup.sh", None)]);
}
