//! The rows that only say what a server keeps and reads. The lab plays none of their facts.

use super::data::{BESIDE_DATA, LONE_SQL};
use super::web::BESIDE_PAGES;
use crate::profile::Fact::*;
use crate::profile::Source::{self, *};
use crate::profile::Writers::{Many, One};
use crate::profile::condition::Condition::{self, *};
use crate::profile::condition::{Variable, fixed};
use crate::profile::{Profile, Stated};

const fn row(images: &'static [&'static str], facts: &'static [Stated]) -> Profile {
    Profile { images, facts }
}

const INFLUX_IMAGE: Source = File("influxdata/influxdata-docker", "influxdb/2.7/Dockerfile");
const REGISTRY_OWNS_FILES: Condition =
    Not(&Any(&[Set(&["REGISTRY_STORAGE_S3_BUCKET"]), Set(&["REGISTRY_PROXY_REMOTEURL"])]));
const METABASE_HAS_NO_URI: Condition =
    Not(&Any(&[Set(&["MB_DB_CONNECTION_URI"]), Set(&["MB_DB_CONNECTION_URI_FILE"])]));
const NOCODB_ON_SQLITE: Condition = Not(&Any(&[
    Set(&["NC_DB"]),
    Set(&["NC_DB_JSON"]),
    Set(&["NC_DB_JSON_FILE"]),
    Set(&["DATABASE_URL"]),
    Set(&["DATABASE_URL_FILE"]),
]));

#[rustfmt::skip]
pub(super) static ALL: &[Profile] = &[
    row(&["timescale/timescaledb"], &[
        MayKeep(Variable("PGDATA", "/var/lib/postgresql/data"), One).by(Memory),
        Disposable(BESIDE_DATA).by(Memory),
        AnyWord(&["POSTGRES_PASSWORD*", "POSTGRES_USER*", "POSTGRES_DB*"]).by(Memory),
    ]),
    row(&["bitnami/postgresql", "bitnamilegacy/postgresql"], &[
        Keeps(Variable("POSTGRESQL_DATA_DIR", "/bitnami/postgresql/data"), One).by(Memory)
            .when(Not(&Set(&["POSTGRESQL_MASTER_HOST"]))),
        Disposable(BESIDE_DATA).by(Memory),
        AnyWord(&["POSTGRES_PASSWORD*", "POSTGRES_USER*", "POSTGRES_DB*"]).by(Memory),
        AnyWord(&["POSTGRESQL_PASSWORD*", "POSTGRESQL_USERNAME", "POSTGRESQL_DATABASE"]).by(Memory),
    ]),
    row(&["percona", "percona/percona-server", "mysql/mysql-server"], &[
        Keeps(Variable("--datadir", "/var/lib/mysql"), One).by(Memory).when(LONE_SQL),
        Disposable(BESIDE_DATA).by(Memory),
        AnyWord(&["MYSQL_ROOT_PASSWORD*", "MYSQL_PASSWORD*", "MYSQL_USER*", "MYSQL_DATABASE*"])
            .by(Memory),
    ]),
    row(&["bitnami/mysql", "bitnamilegacy/mysql"], &[
        Keeps(fixed("/bitnami/mysql/data"), One).by(Memory).when(Not(&Set(&["MYSQL_MASTER_HOST"]))),
        Disposable(BESIDE_DATA).by(Memory),
        AnyWord(&["MYSQL_ROOT_PASSWORD*", "MYSQL_PASSWORD*", "MYSQL_USER*", "MYSQL_DATABASE*"])
            .by(Memory),
    ]),
    row(&["bitnami/mariadb", "bitnamilegacy/mariadb"], &[
        Keeps(fixed("/bitnami/mariadb/data"), One).by(Memory)
            .when(Not(&Set(&["MARIADB_MASTER_HOST"]))),
        Disposable(BESIDE_DATA).by(Memory),
        AnyWord(&["MARIADB_ROOT_PASSWORD", "MARIADB_ROOT_PASSWORD_FILE", "MARIADB_USER*"])
            .by(Memory),
        AnyWord(&["MARIADB_PASSWORD", "MARIADB_PASSWORD_FILE", "MARIADB_DATABASE*"]).by(Memory),
    ]),
    row(&["bitnami/mongodb", "bitnamilegacy/mongodb"], &[
        Keeps(fixed("/bitnami/mongodb/data/db"), One).by(Memory)
            .when(Not(&Set(&["MONGODB_REPLICA_SET_MODE"]))),
        Disposable(BESIDE_DATA).by(Memory),
        AnyWord(&["MONGODB_ROOT_PASSWORD*", "MONGODB_PASSWORD*", "MONGODB_USERNAME"]).by(Memory),
    ]),
    row(&["bitnami/redis", "bitnamilegacy/redis"], &[
        MayKeep(fixed("/bitnami/redis/data"), One).by(Memory)
            .when(Not(&Set(&["REDIS_REPLICATION_MODE"]))),
        AnyWord(&["REDIS_PASSWORD*"]).by(Memory),
    ]),
    row(&["redis/redis-stack", "redis/redis-stack-server"], &[
        MayKeep(fixed("/data"), One).by(Memory),
    ]),
    row(&["bitnami/rabbitmq", "bitnamilegacy/rabbitmq"], &[
        MayKeep(fixed("/bitnami/rabbitmq/mnesia"), One).by(Memory)
            .when(Not(&Set(&["RABBITMQ_NODE_TYPE"]))),
    ]),
    row(&["couchdb", "apache/couchdb"], &[
        Volume("/opt/couchdb/data").by(Memory),
        Keeps(fixed("/opt/couchdb/data"), One).by(Memory)
            .when(All(&[Since(&[2]), Not(&Any(&[Set(&["NODENAME"]), Set(&["ERL_FLAGS"])]))])),
        Disposable(&["/opt/couchdb/etc*", "/opt/couchdb/log*"]).by(Memory),
        AnyWord(&["COUCHDB_USER", "COUCHDB_PASSWORD", "COUCHDB_SECRET"]).by(Memory),
    ]),
    row(&["influxdb"], &[
        Keeps(fixed("/var/lib/influxdb"), One).by(Memory)
            .when(All(&[Before(&[2]), Not(&Set(&["INFLUXDB_DATA_DIR"]))])),
        Keeps(fixed("/var/lib/influxdb2"), One).by(INFLUX_IMAGE)
            .when(All(&[Since(&[2]), Before(&[3]), Not(&Set(&["INFLUXD_ENGINE_PATH"]))])),
        Disposable(BESIDE_DATA).by(Memory),
    ]),
    row(&["cassandra"], &[
        Volume("/var/lib/cassandra").by(Memory),
        Keeps(fixed("/var/lib/cassandra"), One).by(Memory)
            .when(Not(&Set(&["CASSANDRA_SEEDS"]))),
        Disposable(BESIDE_DATA).by(Memory),
    ]),
    row(&["neo4j"], &[
        Keeps(fixed("/data"), One).by(Memory).when(Not(&Set(&["NEO4J_ACCEPT_LICENSE_AGREEMENT"]))),
        Disposable(&["/logs", "/conf", "/plugins"]).by(Memory),
    ]),
    row(&["clickhouse", "clickhouse/clickhouse-server", "yandex/clickhouse-server"], &[
        Volume("/var/lib/clickhouse").by(Memory),
        Keeps(fixed("/var/lib/clickhouse"), One).by(Memory),
        Disposable(BESIDE_DATA).by(Memory),
        AnyWord(&["CLICKHOUSE_USER", "CLICKHOUSE_PASSWORD*", "CLICKHOUSE_DB"]).by(Memory),
    ]),
    row(&["opensearchproject/opensearch"], &[
        Keeps(Variable("path.data", "/usr/share/opensearch/data"), One).by(Memory)
            .when(Is(Variable("discovery.type", ""), &["single-node"])),
    ]),
    row(&["getmeili/meilisearch"], &[MayKeep(fixed("/meili_data"), One).by(Memory)]),
    row(&["zookeeper"], &[
        MayKeep(fixed("/data"), One).by(Memory).when(Not(&Set(&["ZOO_SERVERS"]))),
        MayKeep(fixed("/datalog"), One).by(Memory).when(Not(&Set(&["ZOO_SERVERS"]))),
    ]),
    row(&["eclipse-mosquitto"], &[
        Volume("/mosquitto/data").by(Memory),
        MayKeep(fixed("/mosquitto/data"), One).by(Memory),
        Disposable(&["/mosquitto/config*", "/mosquitto/log*"]).by(Memory),
    ]),
    row(&["vault", "hashicorp/vault"], &[
        Volume("/vault/file").by(Memory),
        MayKeep(fixed("/vault/file"), One).by(Memory),
        Disposable(&["/vault/config*", "/vault/logs"]).by(Memory),
    ]),
    row(&["osixia/openldap"], &[
        MayKeep(fixed("/var/lib/ldap"), One).by(Memory)
            .when(Not(&Set(&["LDAP_REPLICATION_HOSTS"]))),
    ]),
    row(&["victoriametrics/victoria-metrics"], &[
        MayKeep(Variable("-*storagedatapath", "/victoria-metrics-data"), One).by(Memory),
    ]),
    row(&["registry"], &[
        // Docker's own tutorial runs it without a volume, and a mirror is only a cache.
        MayKeep(Variable("REGISTRY_STORAGE_FILESYSTEM_ROOTDIRECTORY", "/var/lib/registry"), Many)
            .by(Memory)
            .when(REGISTRY_OWNS_FILES),
        Disposable(&["/certs*", "/auth*", "/etc/*"]).by(Memory),
    ]),
    row(&["gitea/gitea", "docker.gitea.com/gitea", "codeberg.org/forgejo/forgejo"], &[
        // The variant `rootless` uses the second folder, and no condition can tell it apart.
        MayKeep(fixed("/data"), One).by(Memory),
        MayKeep(fixed("/var/lib/gitea"), One).by(File("go-gitea/gitea", "Dockerfile.rootless")),
    ]),
    row(&["gogs/gogs", "itzg/minecraft-server"], &[Keeps(fixed("/data"), One).by(Memory)]),
    row(&["gitlab/gitlab-ce", "gitlab/gitlab-ee"], &[
        Keeps(fixed("/var/opt/gitlab"), One).by(Memory),
        MayKeep(fixed("/etc/gitlab"), Many).by(Memory),
        Disposable(&["/var/log*"]).by(Memory),
    ]),
    row(&["sonatype/nexus3"], &[Keeps(fixed("/nexus-data"), One).by(Memory)]),
    row(&["jenkins", "jenkinsci/jenkins", "jenkinsci/blueocean"], &[
        MayKeep(fixed("/var/jenkins_home"), One).by(Memory),
    ]),
    row(&["jc21/nginx-proxy-manager"], &[
        Keeps(fixed("/data"), One).by(Memory)
            .when(Not(&Any(&[Set(&["DB_MYSQL_HOST"]), Set(&["DB_POSTGRES_HOST"])]))),
        Keeps(fixed("/data"), Many).by(Memory)
            .when(Any(&[Set(&["DB_MYSQL_HOST"]), Set(&["DB_POSTGRES_HOST"])])),
        MayKeep(fixed("/etc/letsencrypt"), Many).by(Memory),
    ]),
    row(&["certbot/certbot"], &[MayKeep(fixed("/etc/letsencrypt"), Many).by(Memory)]),
    row(&["openresty/openresty", "bitnami/nginx", "bitnamilegacy/nginx"], &[
        Disposable(BESIDE_PAGES).by(Memory),
    ]),
    row(&["metabase/metabase"], &[
        Keeps(Variable("MB_DB_FILE", "/metabase.db"), One)
            .by(File("metabase/metabase", "bin/docker/run_metabase.sh"))
            .when(All(&[Is(Variable("MB_DB_TYPE", "h2"), &["h2"]), METABASE_HAS_NO_URI])),
    ]),
    row(&["nocodb/nocodb"], &[
        Keeps(Variable("NC_TOOL_DIR", "/usr/app/data"), One)
            .by(File("nocodb/nocodb", "packages/nocodb/Dockerfile"))
            .when(NOCODB_ON_SQLITE),
    ]),
    row(&["ghcr.io/open-webui/open-webui"], &[
        Keeps(Variable("DATA_DIR", "/app/backend/data"), One).by(Memory)
            .when(Not(&Set(&["DATABASE_URL"]))),
    ]),
    row(&["odoo"], &[
        MayKeep(fixed("/var/lib/odoo"), Many).by(Memory),
        Disposable(&["/etc/*", "/mnt/extra-addons*"]).by(Memory),
    ]),
    row(&["redmine"], &[Keeps(fixed("/usr/src/redmine/files"), Many).by(Memory)]),
    row(&["bitnami/wordpress", "bitnamilegacy/wordpress"], &[
        Keeps(fixed("/bitnami/wordpress"), Many).by(Memory),
    ]),
    row(&["joomla", "matomo", "mautic/mautic", "prestashop/prestashop"], &[
        MayKeep(fixed("/var/www/html"), Many).by(Memory),
        Disposable(&["/usr/local/etc/*", "/etc/*", "/var/log*"]).by(Memory),
    ]),
    row(&["mattermost/mattermost-team-edition", "mattermost/mattermost-enterprise-edition"], &[
        Volume("/mattermost/data").by(Memory),
        MayKeep(fixed("/mattermost/data"), Many).by(Memory)
            .when(Is(Variable("MM_FILESETTINGS_DRIVERNAME", "local"), &["local"])),
        Disposable(&["/mattermost/logs"]).by(Memory),
    ]),
    row(&["paperlessngx/paperless-ngx", "ghcr.io/paperless-ngx/paperless-ngx"], &[
        Keeps(Variable("PAPERLESS_MEDIA_ROOT", "/usr/src/paperless/media"), Many).by(Memory),
        Keeps(Variable("PAPERLESS_DATA_DIR", "/usr/src/paperless/data"), One).by(Memory)
            .when(Not(&Set(&["PAPERLESS_DBHOST"]))),
    ]),
    row(&["pihole/pihole"], &[MayKeep(fixed("/etc/pihole"), One).by(Memory)]),
    row(&["adguard/adguardhome"], &[
        MayKeep(fixed("/opt/adguardhome/work"), One).by(Memory),
        MayKeep(fixed("/opt/adguardhome/conf"), Many).by(Memory),
    ]),
    row(&[
        "homeassistant/home-assistant", "ghcr.io/home-assistant/home-assistant",
        "jellyfin/jellyfin", "plexinc/pms-docker", "linuxserver/jellyfin",
        "lscr.io/linuxserver/jellyfin", "linuxserver/plex", "lscr.io/linuxserver/plex",
        "linuxserver/heimdall", "lscr.io/linuxserver/heimdall", "linuxserver/sonarr",
        "lscr.io/linuxserver/sonarr", "linuxserver/radarr", "lscr.io/linuxserver/radarr",
        "linuxserver/lidarr", "lscr.io/linuxserver/lidarr", "linuxserver/bazarr",
        "lscr.io/linuxserver/bazarr", "linuxserver/prowlarr", "lscr.io/linuxserver/prowlarr",
        "linuxserver/qbittorrent", "lscr.io/linuxserver/qbittorrent", "linuxserver/transmission",
        "lscr.io/linuxserver/transmission", "linuxserver/syncthing",
        "lscr.io/linuxserver/syncthing",
    ], &[
        Keeps(fixed("/config"), One).by(Memory),
        Disposable(&["/cache", "/transcode"]).by(Memory),
    ]),
    row(&["stefanprodan/swarmprom-prometheus"], &[MayKeep(fixed("/prometheus"), One).by(Memory)]),
    row(&["stefanprodan/swarmprom-grafana"], &[MayKeep(fixed("/var/lib/grafana"), One).by(Memory)]),
    row(&["swarmpit/swarmpit"], &[ReadsSwarm.by(File("swarmpit/swarmpit", "docker-compose.yml"))]),
    row(&[
        "dockersamples/visualizer", "bretfisher/visualizer", "manomarks/visualizer",
        "alexellis2/visualizer-arm", "containrrr/shepherd", "mazzolino/shepherd",
        "crazymax/swarm-cronjob", "ghcr.io/crazy-max/swarm-cronjob",
        "dockerflow/docker-flow-swarm-listener", "vfarcic/docker-flow-swarm-listener",
    ], &[
        ReadsSwarm.by(Memory),
        Disposable(&["*"]).by(Memory),
    ]),
    row(&[
        "tecnativa/docker-socket-proxy", "ghcr.io/tecnativa/docker-socket-proxy",
        "linuxserver/socket-proxy", "lscr.io/linuxserver/socket-proxy",
    ], &[
        ReadsSwarm.by(Memory).when(Is(Variable("SERVICES", ""), &["1"])),
        Disposable(&["*"]).by(Memory),
    ]),
    row(&[
        "stefanprodan/swarmprom-node-exporter", "basi/node-exporter", "prom/blackbox-exporter",
        "prom/mysqld-exporter", "prom/snmp-exporter", "prometheuscommunity/postgres-exporter",
        "quay.io/prometheuscommunity/postgres-exporter", "wrouesnel/postgres_exporter",
        "oliver006/redis_exporter", "nginx/nginx-prometheus-exporter", "google/cadvisor",
        "ghcr.io/google/cadvisor", "gcr.io/cadvisor/cadvisor", "gcr.io/google-containers/cadvisor",
        "gcr.io/google_containers/cadvisor", "zcube/cadvisor", "grafana/promtail", "grafana/alloy",
        "grafana/agent", "telegraf", "fluent/fluent-bit", "cr.fluentbit.io/fluent/fluent-bit",
        "gliderlabs/logspout", "bekt/logspout-logstash", "docker.elastic.co/beats/filebeat",
        "docker.elastic.co/beats/metricbeat", "elastic/filebeat", "elastic/metricbeat",
        "datadog/agent", "zabbix/zabbix-agent", "zabbix/zabbix-agent2",
        "otel/opentelemetry-collector", "otel/opentelemetry-collector-contrib", "swarmpit/agent",
        "willfarrell/autoheal",
    ], &[
        // Exporters and agents read their machine, and keep at most their place in its logs.
        Disposable(&["*"]).by(Memory),
    ]),
];
