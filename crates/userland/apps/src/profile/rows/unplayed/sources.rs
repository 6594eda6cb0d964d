//! The files that the unplayed rows cite, in the order of the rows.

use crate::profile::Source::{self, File};

pub(super) const POSTGRES: Source = File("docker-library/docs", "c4a9ba41", "postgres/content.md");
pub(super) const BITNAMI_POSTGRES: Source = File(
    "bitnami/containers",
    "3396393a",
    "bitnami/postgresql/11/debian-10/rootfs/opt/bitnami/scripts/postgresql-env.sh",
);
pub(super) const BITNAMI_POSTGRES_MANUAL: Source =
    File("bitnami/containers", "000878e8", "bitnami/postgresql/README.md");
pub(super) const PERCONA: Source = File("docker-library/docs", "c4a9ba41", "percona/content.md");
pub(super) const PERCONA_START: Source =
    File("percona/percona-docker", "5c654083", "percona-server-8.0/ps-entry.sh");
pub(super) const MYSQL_FOLDERS: Source =
    File("mysql/mysql-docker", "405ba27e", "mysql-server/8.0/prepare-image.sh");
pub(super) const MYSQL_START: Source =
    File("mysql/mysql-docker", "405ba27e", "mysql-server/8.0/docker-entrypoint.sh");
pub(super) const BITNAMI_MYSQL: Source = File(
    "bitnami/containers",
    "f03ec0b8",
    "bitnami/mysql/8.4/debian-12/rootfs/opt/bitnami/scripts/mysql-env.sh",
);
pub(super) const BITNAMI_MARIADB: Source = File(
    "bitnami/containers",
    "0e67cfd0",
    "bitnami/mariadb/10.6/debian-11/rootfs/opt/bitnami/scripts/mariadb-env.sh",
);
pub(super) const BITNAMI_MARIADB_MANUAL: Source =
    File("bitnami/containers", "0002c6d6", "bitnami/mariadb/README.md");
pub(super) const BITNAMI_MONGO_SETTINGS: Source = File(
    "bitnami/containers",
    "c841ae8a",
    "bitnami/mongodb/8.3/debian-12/rootfs/opt/bitnami/mongodb/templates/mongodb.conf.tpl",
);
pub(super) const BITNAMI_MONGO_FOLDERS: Source = File(
    "bitnami/containers",
    "bbd1d03f",
    "bitnami/mongodb/7.0/debian-12/rootfs/opt/bitnami/scripts/mongodb/postunpack.sh",
);
pub(super) const BITNAMI_MONGO: Source = File(
    "bitnami/containers",
    "218ec721",
    "bitnami/mongodb/7.0/debian-12/rootfs/opt/bitnami/scripts/mongodb-env.sh",
);
pub(super) const BITNAMI_REDIS: Source =
    File("bitnami/containers", "000cfd00", "bitnami/redis/README.md");
pub(super) const REDIS_STACK: Source =
    File("redis-stack/redis-stack", "ac979470", "etc/scripts/entrypoint.sh");
pub(super) const BITNAMI_RABBITMQ: Source =
    File("bitnami/containers", "60673f4f", "bitnami/rabbitmq/docker-compose.yml");
pub(super) const KAFKA_IMAGE: Source = File("apache/kafka", "120d52df", "docker/jvm/Dockerfile");
pub(super) const KAFKA_DEFAULTS: Source = File(
    "apache/kafka",
    "0aaa9905",
    "server-common/src/main/java/org/apache/kafka/server/config/ServerLogConfigs.java",
);
pub(super) const KAFKA_CLUSTER: Source = File(
    "apache/kafka",
    "5c1644fc",
    "docker/examples/docker-compose-files/cluster/combined/plaintext/docker-compose.yml",
);
pub(super) const KAFKA_SETTINGS: Source =
    File("apache/kafka", "4a814a69", "docker/server.properties");
pub(super) const CONFLUENT_IMAGE: Source =
    File("confluentinc/kafka-images", "f8e3015a", "kafka/Dockerfile.ubi9");
pub(super) const CONFLUENT_START: Source =
    File("confluentinc/kafka-images", "f8e3015a", "kafka/include/etc/confluent/docker/configure");
pub(super) const BITNAMI_KAFKA: Source = File(
    "bitnami/containers",
    "b3477708",
    "bitnami/kafka/4.0/debian-12/rootfs/opt/bitnami/scripts/kafka-env.sh",
);
pub(super) const WURSTMEISTER: Source =
    File("wurstmeister/kafka-docker", "901c0848", "start-kafka.sh");
pub(super) const COUCHDB_IMAGE: Source =
    File("apache/couchdb-docker", "4c82ee09", "3.4.2/Dockerfile");
pub(super) const COUCHDB: Source = File("docker-library/docs", "c4a9ba41", "couchdb/content.md");
pub(super) const COUCHDB_START: Source =
    File("apache/couchdb-docker", "4c82ee09", "3.4.2/docker-entrypoint.sh");
pub(super) const INFLUXDB: Source = File("docker-library/docs", "c4a9ba41", "influxdb/content.md");
pub(super) const CASSANDRA: Source = File("docker-library/cassandra", "7b9da8f4", "5.0/Dockerfile");
pub(super) const NEO4J: Source = File("docker-library/docs", "c4a9ba41", "neo4j/content.md");
pub(super) const NEO4J_START: Source =
    File("neo4j/docker-neo4j", "9df98ef9", "docker-image-src/3.5/coredb/docker-entrypoint.sh");
pub(super) const CLICKHOUSE_IMAGE: Source =
    File("ClickHouse/ClickHouse", "0077b8c3", "docker/server/Dockerfile.alpine");
pub(super) const CLICKHOUSE: Source =
    File("docker-library/docs", "c4a9ba41", "clickhouse/content.md");
pub(super) const OPENSEARCH: Source = File(
    "opensearch-project/opensearch-build",
    "06c57b83",
    "docker/release/dockercomposefiles/docker-compose-2.x.yml",
);
pub(super) const MEILISEARCH: Source = File("meilisearch/meilisearch", "5cb2f2e9", "Dockerfile");
pub(super) const ZOOKEEPER: Source =
    File("docker-library/docs", "c4a9ba41", "zookeeper/content.md");
pub(super) const ZOOKEEPER_IMAGE: Source =
    File("31z4/zookeeper-docker", "ec1050af", "3.9.2/Dockerfile");
pub(super) const CONFLUENT_ZOOKEEPER_IMAGE: Source =
    File("confluentinc/kafka-images", "1f75c4c8", "zookeeper/Dockerfile.ubi8");
pub(super) const CONFLUENT_ZOOKEEPER_SETTINGS: Source = File(
    "confluentinc/kafka-images",
    "1f75c4c8",
    "zookeeper/include/etc/confluent/docker/zookeeper.properties.template",
);
pub(super) const BITNAMI_ZOOKEEPER: Source = File(
    "bitnami/containers",
    "2d4af38a",
    "bitnami/zookeeper/3.9/debian-12/rootfs/opt/bitnami/scripts/zookeeper-env.sh",
);
pub(super) const WURSTMEISTER_ZOOKEEPER: Source =
    File("wurstmeister/zookeeper-docker", "7cda54f9", "Dockerfile");
pub(super) const MOSQUITTO_IMAGE: Source =
    File("eclipse/mosquitto", "1b0df163", "docker/2.0-openssl/Dockerfile");
pub(super) const MOSQUITTO: Source =
    File("docker-library/docs", "c4a9ba41", "eclipse-mosquitto/content.md");
pub(super) const VAULT: Source = File("hashicorp/docker-vault", "ed323958", "0.X/Dockerfile");
pub(super) const OPENLDAP: Source = File("osixia/docker-openldap", "635034a7", "README.md");
pub(super) const VICTORIA_METRICS: Source =
    File("VictoriaMetrics/VictoriaMetrics", "0bee03e7", "docs/victoriametrics/Quick-Start.md");
pub(super) const REGISTRY_SETTINGS: Source =
    File("distribution/distribution", "0d6b721d", "docs/content/about/configuration.md");
pub(super) const REGISTRY: Source =
    File("distribution/distribution", "0d6b721d", "docs/content/about/deploying.md");
pub(super) const GITEA: Source = File("go-gitea/gitea", "00d39b64", "Dockerfile");
pub(super) const GITEA_ROOTLESS: Source = File("go-gitea/gitea", "023ef493", "Dockerfile.rootless");
pub(super) const GOGS: Source = File("gogs/gogs", "02c45093", "Dockerfile");
pub(super) const MINECRAFT: Source =
    File("itzg/docker-minecraft-server", "3f910f69", "docs/data-directory.md");
pub(super) const GITLAB: Source =
    File("gitlabhq/gitlabhq", "07a95245", "doc/install/docker/installation.md");
pub(super) const NEXUS: Source = File("sonatype/docker-nexus3", "7b38e1c8", "README.md");
pub(super) const JENKINS: Source = File("jenkinsci/docker", "ab3f5e0a", "README.md");
pub(super) const CERTBOT: Source = File("certbot/certbot", "0692ef0d", "tools/docker/Dockerfile");
pub(super) const OPENRESTY: Source = File("openresty/docker-openresty", "db093957", "README.md");
pub(super) const BITNAMI_NGINX: Source =
    File("bitnami/containers", "00117429", "bitnami/nginx/README.md");
pub(super) const METABASE: Source =
    File("metabase/metabase", "00355548", "bin/docker/run_metabase.sh");
pub(super) const NOCODB: Source = File("nocodb/nocodb", "00b58be8", "packages/nocodb/Dockerfile");
pub(super) const NOCODB_SETTINGS: Source =
    File("nocodb/nocodb", "02e20a26", "packages/nocodb/src/utils/nc-config/helpers.ts");
pub(super) const OPEN_WEBUI: Source =
    File("open-webui/open-webui", "00843237", "backend/open_webui/env.py");
pub(super) const ODOO: Source = File("docker-library/docs", "c4a9ba41", "odoo/content.md");
pub(super) const REDMINE: Source = File("docker-library/docs", "c4a9ba41", "redmine/content.md");
pub(super) const BITNAMI_WORDPRESS: Source =
    File("bitnami/containers", "1224bb30", "bitnami/wordpress/docker-compose.yml");
pub(super) const JOOMLA: Source =
    File("joomla-docker/docker-joomla", "562e0feb", "Dockerfile.template");
pub(super) const MATOMO: Source = File("docker-library/docs", "c4a9ba41", "matomo/content.md");
pub(super) const MAUTIC_4: Source = File("mautic/docker-mautic", "ecd3849f", "apache/Dockerfile");
pub(super) const MAUTIC: Source = File("mautic/docker-mautic", "b9443fe8", "apache/Dockerfile");
pub(super) const PRESTASHOP: Source =
    File("PrestaShop/docker", "8438a4bd", "base/config_files/docker_run.sh");
pub(super) const MATTERMOST: Source =
    File("mattermost/mattermost", "00faf884", "server/build/Dockerfile");
pub(super) const PAPERLESS: Source =
    File("paperless-ngx/paperless-ngx", "0f5882c8", "docker/compose/docker-compose.sqlite.yml");
pub(super) const PIHOLE: Source = File("pi-hole/docker-pi-hole", "dd91b484", "README.md");
pub(super) const ADGUARD: Source = File("AdguardTeam/AdGuardHome", "27015e9b", "docker/Dockerfile");
pub(super) const HOME_ASSISTANT: Source =
    File("home-assistant/core", "15b5610d", "rootfs/etc/services.d/home-assistant/run");
pub(super) const JELLYFIN: Source =
    File("jellyfin/jellyfin-packaging", "0198983e", "docker/Dockerfile");
pub(super) const PLEX: Source = File("plexinc/pms-docker", "1cef65e9", "README.md");
pub(super) const LINUXSERVER: Source =
    File("linuxserver/docker-documentation", "002af3ee", "docs/general/running-our-containers.md");
pub(super) const SWARMPROM: Source =
    File("stefanprodan/swarmprom", "28957ff5", "docker-compose.yml");
pub(super) const SWARMPIT: Source = File("swarmpit/swarmpit", "03d3bc5c", "docker-compose.yml");
pub(super) const VISUALIZER: Source =
    File("dockersamples/docker-swarm-visualizer", "82bd6635", "README.md");
pub(super) const SHEPHERD: Source = File("containrrr/shepherd", "ee48ca15", "README.md");
pub(super) const CRONJOB: Source =
    File("crazy-max/swarm-cronjob", "72d78d60", "docs/install/docker.md");
pub(super) const SWARM_LISTENER: Source =
    File("docker-flow/docker-flow-swarm-listener", "0d75f255", "stack.yml");
pub(super) const TECNATIVA_PROXY: Source =
    File("Tecnativa/docker-socket-proxy", "a6fbf383", "haproxy.cfg");
pub(super) const LINUXSERVER_PROXY: Source =
    File("linuxserver/docker-documentation", "002af3ee", "docs/images/docker-socket-proxy.md");
pub(super) const BLACKBOX_EXPORTER: Source =
    File("prometheus/blackbox_exporter", "e39d7d41", "README.md");
pub(super) const MYSQL_EXPORTER: Source =
    File("prometheus/mysqld_exporter", "55c0976b", "README.md");
pub(super) const SNMP_EXPORTER: Source = File("prometheus/snmp_exporter", "1d54f359", "main.go");
pub(super) const POSTGRES_EXPORTER: Source =
    File("prometheus-community/postgres_exporter", "dbb1987e", "README.md");
pub(super) const REDIS_EXPORTER: Source = File("oliver006/redis_exporter", "cd5941f1", "README.md");
pub(super) const NGINX_EXPORTER: Source =
    File("nginx/nginx-prometheus-exporter", "9956da70", "README.md");
pub(super) const CADVISOR: Source = File("google/cadvisor", "05055128", "README.md");
pub(super) const PROMTAIL: Source =
    File("grafana/loki", "1d397605", "clients/cmd/promtail/promtail-docker-config.yaml");
pub(super) const ALLOY: Source =
    File("grafana/alloy", "022b1b72", "docs/sources/set-up/install/docker.md");
pub(super) const GRAFANA_AGENT: Source =
    File("grafana/agent", "05e47d76", "docs/sources/static/set-up/install/install-agent-docker.md");
pub(super) const BASI_EXPORTER: Source = File("bvis/docker-node-exporter", "7ec98691", "README.md");
pub(super) const TELEGRAF: Source = File("docker-library/docs", "c4a9ba41", "telegraf/content.md");
pub(super) const FLUENT_BIT: Source =
    File("fluent/fluent-bit-docs", "f92ae080", "pipeline/inputs/tail.md");
pub(super) const LOGSPOUT: Source = File("gliderlabs/logspout", "818dd826", "README.md");
pub(super) const FILEBEAT: Source =
    File("elastic/beats", "0083ca2e", "deploy/kubernetes/filebeat/filebeat-daemonset.yaml");
pub(super) const METRICBEAT: Source =
    File("elastic/beats", "0073692d", "metricbeat/docs/running-on-docker.asciidoc");
pub(super) const DATADOG: Source =
    File("DataDog/datadog-agent", "00d1e65f", "Dockerfiles/agent/README.md");
pub(super) const ZABBIX: Source =
    File("zabbix/zabbix-docker", "0012616d", "Dockerfiles/agent2/README.md");
pub(super) const OPENTELEMETRY: Source = File(
    "open-telemetry/opentelemetry-collector-releases",
    "08b16071",
    "distributions/otelcol/Dockerfile",
);
pub(super) const SWARMPIT_AGENT: Source = File("swarmpit/agent", "4f821b28", "README.md");
pub(super) const AUTOHEAL: Source = File("willfarrell/docker-autoheal", "afb2c8bb", "README.md");
