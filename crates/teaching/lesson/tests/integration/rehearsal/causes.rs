//! Each cause from both sides: a file that has it, and a like one that must not.

use super::{on, weighty};
use lesson::rehearse::whole;
use rehearsal::Cause::{self, *};
use rehearsal::{Level, Plan, Rehearsal};

fn file(services: &str) -> String {
    let rest = "volumes: {dados: }\nnetworks: {back: }\nsecrets: {key: {external: true}}";
    format!("services: {{{services}}}\n{rest}\n")
}

fn causes(rehearsal: &Rehearsal) -> Vec<Cause> {
    weighty(rehearsal).map(|it| it.cause).collect()
}

/// Fills each case into the `@` of the services, and compares the causes of what is found.
fn check(shape: (u32, u32), services: &str, cases: &[(&str, &[Cause])]) {
    for (case, wanted) in cases {
        let rehearsal = on(shape, &file(&services.replace('@', case)));
        assert_eq!(causes(&rehearsal), *wanted, "{case}: {:#?}", rehearsal.report().findings);
    }
}

#[test]
fn what_an_unknown_image_keeps_is_asked_and_can_be_stated() {
    let app = "a: {image: ana/postgres-loja, volumes: ['dados:/cache'], x-enxame: {@}}";
    check(
        (1, 2),
        app,
        &[
            ("", &[UnknownMoves]),
            ("data: [dados]", &[Moves]),
            ("cache: /cache", &[]),
            ("data: [dados], shared: [dados]", &[]),
            ("data: [dados], accept: {data-left-behind: it is a copy}", &[]),
        ],
    );
    let overlapping =
        app.replace("x-enxame", "deploy: {update_config: {order: start-first}}, x-enxame");
    check((1, 1), &overlapping, &[("one-writer: [dados]", &[Overlaps]), ("data: [dados]", &[])]);
    for mistake in ["cach: [dados]", "cache: [dado]", "accept: {single-copy: }", "accept: {a: b}"] {
        let refusal = whole(Plan::new(file(&app.replace('@', mistake)), (1, 1))).err();
        assert!(refusal.is_some_and(|it| it.starts_with("stack.yml:1: ")), "{mistake}");
    }
    let stated = Plan::new(file(&app.replace('@', "cache: [dados]")), (1, 2));
    let exercise = whole(Plan { is_exercise: true, ..stated }).expect("a good file");
    assert_eq!(causes(&exercise), [UnknownMoves]);
}

#[test]
fn a_row_says_where_a_server_keeps_its_data() {
    check(
        (1, 2),
        "a: {image: 'postgres:17', environment: [POSTGRES_PASSWORD=p], @}",
        &[
            ("volumes: ['/mnt/nfs/db:/var/lib/postgresql/data']", &[Moves]),
            ("volumes: ['/mnt/db:/var/lib/postgresql/data'], x-enxame: {shared: [/mnt]}", &[]),
            ("volumes: ['dados:/var/lib/postgresql']", &[Unmounted]),
            ("command: sleep 1d", &[]),
        ],
    );
    let twins = "a: {image: redis, volumes: ['dados:/data']}, b: {image: redis, volumes: ['@']}";
    check((1, 1), twins, &[("dados:/data", &[SharesFiles]), ("/srv/b:/data", &[])]);
}

#[test]
fn what_is_made_up_excuses_only_what_it_could_have_caused() {
    let pair = "db: {image: 'postgres:17', environment: ['POSTGRES_PASSWORD=${P}'], \
                     volumes: ['dados:/var/lib/postgresql/data']}, \
                app: {image: n8nio/n8n, environment: [DB_TYPE=postgresdb, N8N_ENCRYPTION_KEY=k, \
                      DB_POSTGRESDB_DATABASE=postgres, 'DB_POSTGRESDB_PASSWORD=${P}', @}";
    check(
        (1, 1),
        pair,
        &[
            ("DB_POSTGRESDB_HOST=db]", &[]),
            ("DB_POSTGRESDB_HOST=bd]", &[Unreached]),
            ("DB_POSTGRESDB_HOST=db], networks: [back]", &[Unreached]),
            ("DB_POSTGRESDB_HOST=db, DB_POSTGRESDB_USER=nobody]", &[Crashes]),
            ("DB_POSTGRESDB_HOST=db, 'DB_POSTGRESDB_USER=${U}']", &[]),
            ("'DB_POSTGRESDB_HOST=${H}']", &[]),
            ("DB_POSTGRESDB_HOST=db.example.com]", &[]),
        ],
    );
    check(
        (1, 1),
        "a: {image: 'postgres:17', volumes: ['dados:/var/lib/postgresql/data'], @}",
        &[
            ("secrets: [key], environment: ['TZ=${TZ}', 'POSTGRES_DB=${DB}']", &[Crashes]),
            ("env_file: db.env", &[]),
            ("environment: [POSTGRES_PASSWORD]", &[]),
        ],
    );
}

#[test]
fn a_directive_without_effect_excuses_only_what_it_could_have_caused() {
    let site = "events {} http { server { listen 80; root /pages; \
                location /php { fastcgi_pass 127.0.0.1:9000; } } }";
    let stream = "stream { server { listen 8080; return a; } }";
    for (keys, further, is_excused) in [
        ("read_only: true, cap_drop: [ALL]", "", false),
        ("ports: ['80:8080']", "", false),
        ("ports: ['80:8080']", stream, true),
        ("ports: ['80:8080']", "include /pages/*.conf;", true),
    ] {
        let mounts = "['./nginx.conf:/etc/nginx/nginx.conf:ro', './pages:/pages:ro']";
        let service = format!("a: {{image: nginx, volumes: {mounts}, {keys}}}");
        let mut plan = Plan::new(file(&service), (1, 1));
        plan.stacks[0].files.insert("nginx.conf".into(), format!("{site}\n{further}"));
        let rehearsal = whole(plan).expect("a good file");
        let report = rehearsal.report();
        let fails = report.findings.iter().any(|finding| finding.fails(Level::Serious));
        assert_eq!(super::excused(&rehearsal) == ["a"], is_excused, "{keys} {further}");
        assert_eq!(fails, !is_excused, "{keys} {further}");
    }
}

#[test]
fn a_bad_release_tries_the_settings_of_an_update() {
    check(
        (1, 1),
        "a: {image: ana/fila, deploy: {replicas: 2, update_config: {@}}}",
        &[
            ("failure_action: rollback", &[]),
            ("delay: 10s", &[]),
            ("", &[LateHalt]),
            ("parallelism: 2", &[Unguarded]),
            ("failure_action: rollback, max_failure_ratio: 1", &[Unguarded]),
            ("failure_action: rollback, parallelism: 2, monitor: 1ms", &[Unguarded]),
        ],
    );
    let site = "a: {image: nginx, ports: ['80:80'], healthcheck: {test: '@', interval: 2s}, \
                deploy: {update_config: {order: start-first, failure_action: rollback}}}";
    check((1, 1), site, &[("curl -f localhost", &[]), ("exit 0", &[Unwatched])]);
    check((1, 1), &site.replace("start-first", "stop-first"), &[("exit 0", &[])]);
    check(
        (1, 1),
        &site.replace("nginx", "ana/loja"),
        &[
            ("probe || exit 1", &[]),
            ("probe || exit 0", &[Unwatched]),
            ("is-broken && exit 1 || exit 0", &[]),
        ],
    );
}

#[test]
fn a_restart_policy_is_judged_by_what_the_program_is() {
    check(
        (1, 1),
        "a: {image: nginx, deploy: {restart_policy: {@}}}",
        &[
            ("max_attempts: 10", &[Attempts]),
            ("max_attempts: 3, window: 2m", &[]),
            ("delay: 2m", &[LongDelay]),
            ("delay: 3m, max_attempts: 2", &[Attempts, LongDelay]),
        ],
    );
    let job =
        on((1, 1), &file("a: {image: ana/migra, deploy: {restart_policy: {condition: none}}}"));
    assert_eq!(Vec::from_iter(weighty(&job).map(|it| it.level)), [Level::Unknown]);
}

#[test]
fn a_port_of_one_machine_needs_its_task_to_stay() {
    let site = "a: {image: nginx, ports: [{target: 80, published: 80, mode: host}], deploy: {@}}";
    let pinned = "placement: {constraints: [node.role == manager]}";
    check((1, 2), site, &[("", &[PortMoves]), (pinned, &[])]);
}

#[test]
fn real_nodes_decide_what_fits() {
    let nodes = &super::input("nodes.json");
    let plan = |deploy: &str| {
        Plan::new(file(&format!("a: {{image: nginx, deploy: {{{deploy}}}}}")), (1, 3))
    };
    let rule = |rule: &str| format!("placement: {{constraints: [{rule}]}}");
    let cpus = |count: u32| format!("resources: {{reservations: {{cpus: '{count}'}}}}");
    for (deploy, home) in [
        (cpus(4), Some("Pi.lan")),
        (cpus(9), None),
        (rule("node.platform.arch == aarch64"), Some("Pi.lan")),
        (rule("node.labels.disk == ssd"), Some("vps-1")),
        (rule("engine.labels.zone == home"), Some("Pi.lan")),
        (rule("node.id == 8t1xq0m3a5c7e9g2i4k6n8p0r"), Some("vps-1")),
        (rule("node.hostname == old"), None),
    ] {
        let mut real = plan(&deploy);
        real.take_nodes(nodes).expect("the output of docker node inspect");
        assert_eq!((real.shape, real.docker), ((1, 3), api::Release::V29));
        let rehearsal = whole(real).expect("a good file");
        assert_eq!(causes(&rehearsal) == [Unplaced], home.is_none(), "{deploy}");
        assert!(home.is_none_or(|it| rehearsal.report().trials[0].outcome[0].contains(it)));
        let fitted = whole(Plan { fits_nodes: true, ..plan(&deploy) }).expect("a good file");
        assert_eq!(causes(&fitted), [], "{deploy}");
    }
    for bad in [
        "",
        "[]",
        "ID HOSTNAME",
        "[{}]",
        &nodes.replace("Pi.lan", "old"),
        &nodes.replace("Pi.lan", "a b"),
    ] {
        assert!(plan("").take_nodes(bad).is_err(), "{bad}");
    }
}

#[test]
fn only_a_known_program_is_said_to_exit_cleanly() {
    let server =
        "a: {image: @, ports: ['80:80'], deploy: {restart_policy: {condition: on-failure}}}";
    check((1, 1), server, &[("nginx", &[CleanExit]), ("ana/loja", &[UnknownExit])]);
    let java = "keycloak/keycloak, command: start-dev, volumes: ['dados:/opt/keycloak/data']";
    check((1, 1), &server.replace("80:80", "80:8080"), &[(java, &[])]);
}

#[test]
fn data_that_most_people_keep_are_asked_about() {
    check(
        (1, 1),
        "a: {image: @}",
        &[
            ("grafana/grafana", &[UnknownLoss]),
            ("grafana/grafana, x-enxame: {cache: [/var/lib/grafana]}", &[]),
            ("redis", &[]),
            ("redis, volumes: ['dados:/data']", &[]),
            ("redis, volumes: ['dados:/var/lib/redis']", &[UnknownLoss]),
            ("eclipse-mosquitto, volumes: ['dados:/mosquitto/data']", &[]),
            ("eclipse-mosquitto, volumes: ['dados:/mosquitto']", &[UnknownLoss]),
            ("couchdb, volumes: ['dados:/opt/couchdb']", &[Unmounted]),
        ],
    );
    check(
        (1, 1),
        "a: {image: rabbitmq, volumes: ['dados:/var/lib/rabbitmq'], @}",
        &[
            ("", &[Renamed]),
            ("hostname: fila, healthcheck: {test: gosu rabbitmq true, interval: 2s}", &[]),
            (
                "hostname: fila, healthcheck: {test: curl -f localhost:5672, interval: 2s}",
                &[Unhealthy],
            ),
        ],
    );
}

#[test]
fn replicas_on_one_node_go_down_together() {
    let site = "a: {image: nginx, deploy: {replicas: 2, update_config: {delay: 5s}, \
                placement: {constraints: [node.role == @]}}}";
    check((1, 3), site, &[("manager", &[OneNode]), ("worker", &[])]);
}

#[test]
fn a_made_up_address_for_certificates_excuses_no_traefik() {
    let proxy =
        "a: {image: traefik, command: ['--certificatesResolvers.a.acme.email=${EMAIL}', @]}";
    check((1, 1), proxy, &[("--providers.docker.swarmmode", &[Crashes]), ("--ping", &[])]);
}

#[test]
fn an_app_that_the_lab_plays_in_part_is_still_judged_by_its_check() {
    let app = "a: {image: n8nio/n8n, volumes: ['dados:/home/node/.n8n'], \
               healthcheck: {test: '@', interval: 10s}}";
    check(
        (1, 1),
        app,
        &[
            ("wget -qO- 127.0.0.1:80/healthz", &[WrongCheckPort]),
            ("curl -f 127.0.0.1:5678/healthz", &[Unhealthy]),
            ("wget -qO- 127.0.0.1:5678/rest/settings", &[]),
        ],
    );
}

const DATABASE: &str =
    "environment: [POSTGRES_PASSWORD=p], volumes: ['dados:/var/lib/postgresql/data'";

#[test]
fn a_made_up_tag_is_an_excuse_and_an_unread_folder_is_none() {
    check(
        (1, 1),
        &format!("a: {{{DATABASE}@}}"),
        &[
            ("], image: 'postgres:${V}'", &[InventedValue]),
            ("], image: 'postgres:18', env_file: a.env", &[UnknownLoss]),
            (
                ", '/srv/b:/backups', './a:/docker-entrypoint-initdb.d'], image: 'postgres:18'",
                &[Crashes],
            ),
        ],
    );
    let site = "a: {image: nginx, volumes: ['./a:@:ro'], \
                healthcheck: {test: 'curl -f localhost:81', interval: 3s}}";
    check(
        (1, 1),
        site,
        &[("/usr/share/nginx/html", &[WrongCheckPort]), ("/etc/nginx/conf.d", &[])],
    );
}

#[test]
fn no_name_hides_lost_data_or_a_second_writer() {
    let server = format!("image: 'mirror.example.com/library/postgres:17', {DATABASE}]");
    let export = "{driver_opts: {type: nfs, o: addr=192.0.2.1, device: ':/a'}}";
    let twin = format!("}}, b: {{{}", server.replace("dados", "outro"));
    for (machines, more, volume, wanted) in [
        (1, "", "{name: 'a-{{.Task.Slot}}'}", None),
        (1, "", "{name: 'a-{{.Task.ID}}'}", Some(Unmounted)),
        (1, "deploy: {replicas: 2}", "{name: 'a-{{.Node.ID}}'}", Some(SharesFiles)),
        (1, "deploy: {rollback_config: {order: start-first}}", "{}", Some(RollbackOverlaps)),
        (2, "", "{driver_opts: {type: ext4, device: /dev/sdb1}}", Some(Moves)),
        (2, &twin, export, Some(SharesFiles)),
    ] {
        let text = format!(
            "services: {{a: {{{server}, {more}}}}}\nvolumes: {{dados: {volume}, outro: {export}}}"
        );
        assert_eq!(causes(&on((1, machines), &text)).first(), wanted.as_ref(), "{text}");
    }
    check(
        (1, 2),
        "a: {@}",
        &[
            (
                "image: redis, command: --appendonly yes, volumes: ['/a.acl:/data/a.acl:ro']",
                &[Unmounted],
            ),
            ("image: ana/loja, x-enxame: {data: [/app/uploads]}", &[Unmounted]),
            ("image: ana/loja, volumes: ['/srv/app.db:/app/app.db']", &[UnknownMoves]),
        ],
    );
}

#[test]
fn a_made_up_value_excuses_only_the_option_that_has_it() {
    let proxy = "a: {image: traefik, command: ['--api.insecure=${OPEN}', @]}";
    check((1, 1), proxy, &[("--providers.docker.swarmmode", &[Crashes]), ("--ping", &[])]);
}

#[test]
fn the_first_line_names_each_service_that_was_replaced() {
    for (key, request) in
        [("env_file: a.env", "forneça `a.env`"), ("command: '${START}'", "banco, que falhou aqui")]
    {
        let services = format!(
            "banco: {{image: 'postgres:17', {key}, volumes: ['dados:/var/lib/postgresql/data']}}, \
             loja: {{image: ana/loja}}"
        );
        let verdict = super::summary(&on((1, 1), &file(&services)));
        assert!(verdict.starts_with("Inconclusivo") && verdict.contains(request), "{verdict}");
        assert!(verdict.contains("loja") && !verdict.contains("Nada a corrigir"), "{verdict}");
    }
}

#[test]
fn a_failure_names_what_docker_reads_otherwise_than_it_looks() {
    let service = "a: {image: nginx, read_only: true, tmpfs: [/run], env_file: a.env}";
    let mut plan = Plan::new(file(service), (1, 1));
    plan.read_files(|_, _| Some("# OLD=1 # gone\nPLAIN=a#b\nMODE=fast # note\n".to_owned()));
    let rehearsal = whole(plan).expect("a good file");
    let message = &rehearsal.report().findings[0].message;
    assert!(message.contains("`tmpfs`") && message.contains("`MODE`"), "{message}");
}
