//! The files in `tests/docker/stacks/facts`, whose verdicts rest on one fact about an image.

use super::{first, fixed, on, stack, weighty};
use rehearsal::{Code, Level};

/// The services that have a serious finding on one machine.
fn blamed(text: &str) -> Vec<String> {
    let rehearsal = on((1, 1), text);
    let serious = weighty(&rehearsal).filter(|finding| finding.level == Level::Serious);
    serious.map(|finding| finding.service.clone()).collect()
}

#[test]
fn a_server_that_cannot_start_is_blamed_until_its_mistake_is_mended() {
    for (name, service, mistake, mended) in [
        ("mode-of-a-viewer", "logs", "MODE: agent", "MODE: server"),
        ("no-capabilities", "site", "- ALL", "- NET_RAW"),
        ("old-variable-of-a-broker", "queue", "SSL_VERIFY", "DEFAULT_VHOST"),
        ("owner-of-the-data", "db", "1000:1000", "postgres"),
        ("unit-of-a-setting", "db", "=1G", "=1GB"),
    ] {
        let text = stack(&format!("facts/{name}"));
        assert_eq!(blamed(&text), [service], "{name}");
        assert_eq!(blamed(&text.replace(mistake, mended)), [""; 0], "{name}");
    }
}

#[test]
fn a_redis_needs_no_volume_if_it_may_evict_any_key() {
    let text = stack("facts/cache-that-evicts");
    assert_eq!(weighty(&on((1, 1), &text)).count(), 0);
    assert_eq!(blamed(&text.replace("allkeys-lfu", "volatile-lfu")), ["cache"]);
}

#[test]
fn the_only_member_of_a_replica_set_needs_a_volume() {
    assert_eq!(blamed("services: {db: {image: 'mongo:8', command: --replSet rs0}}"), ["db"]);
}

#[test]
fn the_members_of_a_replica_set_are_not_cut_down_to_one() {
    let text = "services: {db: {image: 'mongo:8', command: --replSet rs0, deploy: {replicas: 2}}}";
    let rehearsal = fixed(on((1, 1), text));
    assert!(first(&rehearsal, Code::DataLeftBehind).fix.is_none());
}

#[test]
fn a_zookeeper_needs_volumes_for_its_snapshots_and_for_its_log() {
    let keeping = |mounts: &str| {
        let service = format!("{{image: confluentinc/cp-zookeeper, volumes: [{mounts}]}}");
        blamed(&format!("services: {{zoo: {service}}}\nvolumes: {{data: , log: }}"))
    };
    assert_eq!(keeping("'data:/var/lib/zookeeper/data'"), ["zoo"]);
    assert_eq!(keeping("'data:/var/lib/zookeeper/data', 'log:/var/lib/zookeeper/log'"), [""; 0]);
}

#[test]
fn a_fix_mounts_no_volume_that_the_server_could_not_write() {
    for (folder, is_fixed) in [("/var/lib/kafka/data/topics", true), ("/tmp/topics", false)] {
        let service =
            format!("{{image: confluentinc/cp-kafka, environment: [KAFKA_LOG_DIRS={folder}]}}");
        let rehearsal = fixed(on((1, 1), &format!("services: {{queue: {service}}}")));
        let fix = first(&rehearsal, Code::NoVolume).fix.as_ref();
        assert_eq!(fix.is_some(), is_fixed, "{folder}");
        assert!(fix.is_none_or(|fix| !fix.is_proven), "a page stands in for Kafka");
    }
}

#[test]
fn the_unprivileged_nginx_answers_a_check_only_by_ipv4() {
    let text = "services: {site: {image: 'nginxinc/nginx-unprivileged:alpine', \
                healthcheck: {test: 'wget -qO- localhost:8080', interval: 5s}}}";
    assert_eq!(blamed(text), ["site"]);
    assert_eq!(blamed(&text.replace("localhost", "127.0.0.1")), [""; 0]);
}

#[test]
fn an_old_agent_of_portainer_ignores_the_chosen_version_of_the_api() {
    let text = "services: {a: {image: 'portainer/agent:2.18.4', \
                environment: [DOCKER_API_VERSION=1.44], \
                volumes: ['/var/run/docker.sock:/var/run/docker.sock']}}";
    assert_eq!(blamed(text), ["a"]);
    assert_eq!(blamed(&text.replace("2.18.4", "2.21.4")), [""; 0]);
}
