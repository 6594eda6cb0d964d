//! The public registries in September 2026, the day of Docker 29.7.

use super::{Day, Everyday, Gone, Instead, Lacks, Limit, Software, Versions, versions};

const OFFICIAL: &str = "docker-library/official-images up to 22 August 2026";
const APP_STORE: &str = "1Panel-dev/appstore, 24 July 2026";

pub(super) static DAY: Day = Day { added: ADDED, versions: VERSIONS, gone: GONE };

/// From Docker's docs, "Docker Hub pull usage and limits".
pub(super) const LIMIT: Limit = Limit { anonymous: 100, logged_in: 200, hours: 6 };

/// These follow [`OFFICIAL`].
pub(super) const EVERYDAY: &[Everyday] = &[
    Everyday {
        software: Software::Nginx,
        version: "1.31.4",
        on: ("debian", "13.6"),
        tags: &["latest", "1.31.4"],
    },
    Everyday {
        software: Software::Nginx,
        version: "1.31.4",
        on: ("alpine", "3.24.1"),
        tags: &["alpine", "1.31.4-alpine"],
    },
    Everyday {
        software: Software::Redis,
        version: "8.10.1",
        on: ("debian", "13.6"),
        tags: &["latest", "8.10.1"],
    },
    Everyday {
        software: Software::Redis,
        version: "7.4.11",
        on: ("debian", "12.15"),
        tags: &["7", "7.4.11"],
    },
    Everyday {
        software: Software::Alpine,
        version: "3.24.1",
        on: ("alpine", "3.24.1"),
        tags: &["latest", "3.24.1"],
    },
];

#[rustfmt::skip]
const ADDED: &[&str] = &[
    "caprover/caprover", "quay.io/minio/mc", "bitnamilegacy/minideb", "bitnamilegacy/nginx",
    "bitnamilegacy/keycloak", "bitnamilegacy/openldap", "bitnamilegacy/etcd",
    "bitnamilegacy/prometheus", "bitnamilegacy/grafana", "bitnamilegacy/mariadb-galera",
    "bitnamilegacy/wordpress", "bitnamilegacy/apache", "bitnamilegacy/moodle",
    "bitnamilegacy/phpmyadmin", "bitnamilegacy/tomcat", "bitnamilegacy/redis-sentinel",
    "bitnamilegacy/zookeeper", "bitnamilegacy/minio", "bitnamilegacy/pgbouncer",
    "bitnamilegacy/pgpool", "webdevops/php-apache",
];

const VERSIONS: &[Versions] = &[
    versions(&["alpine"], &["3.24.1"], OFFICIAL),
    versions(&["busybox"], &["1.38.0"], OFFICIAL),
    versions(&["ubuntu"], &["26.04", "26.10"], OFFICIAL)
        .and(&[("rolling", "26.04"), ("devel", "26.10")]),
    versions(&["debian"], &["13.6", "12.15"], OFFICIAL).and(&[("oldstable", "12.15")]),
    versions(&["almalinux"], &["10.2", "9.8"], OFFICIAL),
    versions(&["nginx"], &["1.31.4"], OFFICIAL).and(&[("stable", "1.30.4")]),
    versions(&["httpd"], &["2.4.68"], OFFICIAL),
    versions(
        &["traefik", "ghcr.io/traefik/traefik", "traefik/traefik"],
        &["3.7.11", "2.11.55"],
        OFFICIAL,
    ),
    versions(&["haproxy"], &["3.4.3"], OFFICIAL).and(&[("lts", "3.4.3")]),
    versions(&["tomcat"], &["11.0.25", "10.1.59", "9.0.121"], OFFICIAL),
    versions(&["registry"], &["3.1.1"], OFFICIAL),
    versions(
        &["redis"],
        &["8.10.1", "8.8.2", "8.6.6", "8.4.6", "8.2.9", "7.4.11", "7.2.16", "6.2.24"],
        OFFICIAL,
    ),
    versions(&["postgres"], &["18.6", "17.11", "16.15", "15.19", "14.24", "13.23"], OFFICIAL),
    versions(&["mysql"], &["26.7.0", "8.4.11", "8.0.46"], OFFICIAL).and(&[("lts", "9.7.2")]),
    versions(&["mariadb"], &["12.3.2", "10.11.18", "10.6.28"], OFFICIAL).and(&[("lts", "12.3.2")]),
    // The source no longer names `latest` and `8`, so they stay with its last 8.2.
    versions(&["mongo"], &["8.2.12", "8.3.8", "8.0.29", "7.0.40"], OFFICIAL),
    versions(&["memcached"], &["1.6.45"], OFFICIAL),
    versions(&["rabbitmq"], &["4.3.5", "4.0.9"], OFFICIAL),
    versions(
        &["elasticsearch", "docker.elastic.co/elasticsearch/elasticsearch"],
        &["9.5.2", "9.4.5", "8.19.20"],
        OFFICIAL,
    ),
    versions(
        &["kibana", "docker.elastic.co/kibana/kibana"],
        &["9.5.2", "9.4.5", "8.19.20"],
        OFFICIAL,
    ),
    versions(
        &["logstash", "docker.elastic.co/logstash/logstash"],
        &["9.5.2", "9.4.5", "8.19.20"],
        OFFICIAL,
    ),
    versions(&["influxdb"], &["2.9.1"], OFFICIAL),
    versions(&["python"], &["3.14.7", "3.13.15", "3.12.14", "3.11.16", "3.10.21"], OFFICIAL),
    versions(&["node"], &["26.7.0", "24.19.0"], OFFICIAL),
    versions(&["golang"], &["1.27.0", "1.26.7"], OFFICIAL),
    versions(&["gradle"], &["9.7.1"], OFFICIAL),
    versions(&["gcc"], &["16.2.0"], OFFICIAL),
    versions(&["rust"], &["1.98.0"], OFFICIAL),
    versions(&["perl"], &["5.44.0"], OFFICIAL),
    versions(&["groovy"], &["5.1.0"], OFFICIAL),
    versions(&["dart"], &["3.13.1"], OFFICIAL),
    versions(&["docker"], &["29.7.2"], OFFICIAL),
    versions(&["wordpress"], &["7.1.0", "7.0.4", "6.9.4", "6.8.3"], OFFICIAL),
    versions(&["drupal"], &["11.4.5"], OFFICIAL),
    versions(&["nextcloud"], &["34.0.3", "33.0.8", "32.0.14"], OFFICIAL),
    versions(&["matomo"], &["5.13.0"], OFFICIAL),
    versions(&["espocrm"], &["10.0.6"], OFFICIAL),
    versions(&["phpmyadmin", "phpmyadmin/phpmyadmin"], &["5.2.3"], OFFICIAL),
    versions(&["adminer"], &["6.0.1", "4.17.1"], OFFICIAL),
    versions(&["ghost"], &["6.59.0"], OFFICIAL),
    versions(
        &["portainer/portainer-ce", "portainer/portainer-ee", "portainer/agent"],
        &["2.45.0"],
        "public stack files of autumn 2026; `latest` is `lts` (portainer/portainer#11206)",
    ),
    versions(
        &["n8nio/n8n", "docker.n8n.io/n8nio/n8n"],
        &["2.38.5", "2.39.5"],
        "n8n-io/n8n#38561, #38764",
    )
    .and(&[("next", "2.39.5")]),
    versions(&["traefik/whoami"], &["1.11.0"], "gogolivan/docker-swarm-stacks"),
    Versions {
        variants: &["alpine"],
        ..versions(
            &["amir20/dozzle", "ghcr.io/amir20/dozzle"],
            &["10.7.3"],
            "xfallme/homelab-swarm",
        )
    },
    // The weekly version is that of the row.
    versions(&["jenkins/jenkins"], &["2.580", "2.568.1"], APP_STORE).and(&[("lts", "2.568.1")]),
    versions(&["prom/prometheus", "quay.io/prometheus/prometheus"], &["3.13.1"], APP_STORE),
    versions(&["prom/node-exporter", "quay.io/prometheus/node-exporter"], &["1.12.1"], APP_STORE),
    versions(&["grafana/grafana", "grafana/grafana-enterprise"], &["13.1.1", "12.4.6"], APP_STORE),
    versions(&["keycloak/keycloak", "quay.io/keycloak/keycloak"], &["26.7.0"], APP_STORE),
    // Its `latest` has stayed with version 1 (louislam/uptime-kuma#6803).
    versions(&["louislam/uptime-kuma"], &["1.23.17", "2.4.0"], APP_STORE),
    versions(&["valkey/valkey"], &["9.0.5", "8.1.9"], APP_STORE),
    versions(&["jc21/nginx-proxy-manager"], &["2.15.1"], APP_STORE),
    versions(&["cloudflare/cloudflared"], &["2026.7.3"], APP_STORE),
    versions(&["dpage/pgadmin4"], &["9.16"], APP_STORE),
    versions(&["emqx/emqx"], &["6.2.2"], APP_STORE),
    versions(&["hashicorp/consul"], &["2.0.2"], APP_STORE),
    versions(&["getmeili/meilisearch"], &["1.50.0"], APP_STORE),
    versions(&["gitlab/gitlab-ce", "gitlab/gitlab-ee"], &["19.2.0"], APP_STORE),
    versions(&["ollama/ollama"], &["0.32.3"], APP_STORE),
    versions(&["homeassistant/home-assistant"], &["2026.7.4"], APP_STORE),
];

const GONE: &[Gone] = &[
    Gone {
        names: &[
            "bitnami/etcd",
            "bitnami/kafka",
            "bitnami/pgbouncer",
            "bitnami/rabbitmq",
            "bitnami/zookeeper",
        ],
        lacks: Lacks::EveryTag,
        instead: Instead::Under("bitnamilegacy"),
        source: "bitnami/containers#85621, #87981, #88031, vms#1851; docker/hub-feedback#2500",
    },
    Gone {
        names: &[
            "bitnami/keycloak",
            "bitnami/minio",
            "bitnami/moodle",
            "bitnami/mysql",
            "bitnami/openldap",
            "bitnami/pgpool",
        ],
        lacks: Lacks::EveryTag,
        instead: Instead::Under("bitnamilegacy"),
        // MySQL's report shows only that a version is gone, and not that `latest` is.
        source: "bitnami/charts#36502, #36530; bitnami/containers#86822, #87862, #90492; \
                 peak/s5cmd#840",
    },
    Gone {
        names: &["bitnami"],
        lacks: Lacks::Versions,
        instead: Instead::Under("bitnamilegacy"),
        source: "bitnami/containers#96169",
    },
    Gone {
        names: &["minio"],
        lacks: Lacks::Repository,
        instead: Instead::Under("quay.io/minio"),
        source: "makeplane/plane#9829",
    },
    Gone {
        names: &["atendai/evolution-api"],
        lacks: Lacks::Repository,
        instead: Instead::Under("evoapicloud"),
        source: "the refusal is quoted in eight public guides to Evolution API",
    },
    Gone {
        names: &["library/openjdk"],
        lacks: Lacks::ShortTags,
        instead: Instead::Image("eclipse-temurin"),
        source: "docker-library/official-images#20210",
    },
    Gone {
        names: &["library/java"],
        lacks: Lacks::EveryTag,
        instead: Instead::Image("eclipse-temurin"),
        source: "jpetazzo/minimage#1, Zo3i/frpMgr#51",
    },
    Gone {
        names: &["library/centos"],
        lacks: Lacks::Latest,
        instead: Instead::Version,
        source: "CentOS/sig-cloud-instance-images#203",
    },
    Gone {
        names: &[
            "library/elasticsearch",
            "library/kibana",
            "library/logstash",
            "library/oraclelinux",
            "library/rockylinux",
        ],
        lacks: Lacks::Latest,
        instead: Instead::Version,
        source: OFFICIAL,
    },
    Gone {
        names: &["docker.elastic.co"],
        lacks: Lacks::Latest,
        instead: Instead::Version,
        source: "elastic/elasticsearch-docker#23, #68",
    },
    Gone {
        names: &["library/consul", "library/vault"],
        lacks: Lacks::Latest,
        instead: Instead::Under("hashicorp"),
        source: "hashicorp/consul#17916, PrivadoID/issuer-node#447",
    },
    Gone {
        names: &["library/jenkins"],
        lacks: Lacks::Latest,
        instead: Instead::Under("jenkins"),
        source: "jenkinsci/docker#1064",
    },
    Gone {
        names: &["jboss/keycloak"],
        lacks: Lacks::Repository,
        instead: Instead::Under("quay.io/keycloak"),
        source: "fastapi-keycloak/fastapi-keycloak#12",
    },
    Gone {
        names: &["microsoft/dotnet"],
        lacks: Lacks::Repository,
        instead: Instead::Image("mcr.microsoft.com/dotnet/sdk"),
        source: "appsecco/dvcsharp-api#11, koderover/zadig#262",
    },
];
