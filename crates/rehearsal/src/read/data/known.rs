//! Recognises a known server's data directory among the mounts of an unknown image.

use super::{is_among, is_within};
use compose::Dict;
use compose::value::{labels, maps, text};
use lab::{ImageTraits, Kept, Writers};

/// Directories that only a database or a queue has. `/data` and the like say nothing.
#[rustfmt::skip]
const DATABASES: &[&str] = &[
    "/var/lib/postgresql", "/var/lib/postgresql/data", "/var/lib/postgresql/data/pgdata",
    "/var/lib/postgresql/18/docker", "/var/lib/pgsql/data", "/home/postgres/pgdata",
    "/bitnami/postgresql", "/bitnami/postgresql/data",
    "/var/lib/mysql", "/bitnami/mysql", "/bitnami/mysql/data",
    "/bitnami/mariadb", "/bitnami/mariadb/data",
    "/data/db", "/var/lib/mongodb", "/bitnami/mongodb", "/bitnami/mongodb/data",
    "/var/opt/mssql", "/var/opt/mssql/data",
    "/var/lib/redis", "/bitnami/redis", "/bitnami/redis/data",
    "/usr/share/elasticsearch/data", "/usr/share/opensearch/data",
    "/var/lib/cassandra", "/var/lib/clickhouse", "/opt/couchdb/data",
    "/var/lib/influxdb", "/var/lib/influxdb2", "/qdrant/storage", "/meili_data",
    "/prometheus", "/victoria-metrics-data", "/var/lib/ldap", "/vault/file", "/nexus-data",
    "/var/lib/kafka/data", "/bitnami/kafka", "/bitnami/kafka/data",
    "/var/lib/zookeeper/data", "/bitnami/zookeeper", "/bitnami/rabbitmq", "/mosquitto/data",
];

/// The directories of servers whose settings decide what they keep, each with the image whose row
/// knows those settings.
const SERVERS: &[(&str, &str)] = &[
    ("/var/lib/rabbitmq", "rabbitmq"),
    ("/var/lib/rabbitmq/mnesia", "rabbitmq"),
    ("/home/node/.n8n", "n8nio/n8n"),
    ("/var/lib/grafana", "grafana/grafana"),
    ("/var/lib/ghost/content", "ghost"),
    ("/var/www/html/wp-content", "wordpress"),
    ("/var/jenkins_home", "jenkins/jenkins"),
    ("/var/lib/pgadmin", "dpage/pgadmin4"),
    ("/opt/keycloak/data", "keycloak/keycloak"),
    ("/var/opt/gitlab", "gitlab/gitlab-ce"),
    ("/var/lib/gitea", "gitea/gitea"),
    ("/var/lib/registry", "registry"),
    ("/var/lib/odoo", "odoo"),
    ("/mattermost/data", "mattermost/mattermost-team-edition"),
];

/// What the mounts of a service show of its server. `row` looks an image up with the service's
/// settings.
pub(crate) fn traits(service: &Dict, row: impl Fn(&str) -> ImageTraits) -> ImageTraits {
    let pgdata = labels(service, "environment").remove("PGDATA");
    let mut traits = ImageTraits::default();
    for target in maps(service, "volumes").map(|mount| text(mount, "target")) {
        let holds_pgdata = pgdata.as_ref().is_some_and(|place| is_within(place, target));
        if holds_pgdata || is_among(target, DATABASES) {
            let place = target.to_owned();
            traits.kept.push(Kept { place, writers: Writers::One, needs_volume: true });
        } else if let Some((_, image)) = SERVERS.iter().find(|(dir, _)| is_among(target, &[dir])) {
            let known = row(image);
            traits.needs_hostname |= known.needs_hostname;
            traits
                .kept
                .extend(known.kept.into_iter().filter(|kept| is_within(&kept.place, target)));
        }
    }
    traits
}
