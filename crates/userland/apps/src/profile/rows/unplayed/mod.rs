//! The rows that only say what a server keeps and reads. The lab plays none of their facts.

mod sources;

use self::sources::*;
use super::data::LONE_SQL;
use crate::profile::Fact::*;
use crate::profile::Writers::{Many, One};
use crate::profile::condition::Condition::{self, *};
use crate::profile::condition::{Variable, fixed};
use crate::profile::{Profile, Stated};

const fn row(images: &'static [&'static str], facts: &'static [Stated]) -> Profile {
    Profile { images, facts }
}

const FIRST_SCRIPTS: &str = "/docker-entrypoint-initdb.d*";
const MYSQL_ACCOUNT: &[&str] =
    &["MYSQL_ROOT_PASSWORD*", "MYSQL_PASSWORD*", "MYSQL_USER*", "MYSQL_DATABASE*"];
const POSTGRES_FOLLOWS: Condition = Any(&[
    Is(Variable("POSTGRESQL_REPLICATION_MODE", ""), &["slave"]),
    Is(Variable("POSTGRES_REPLICATION_MODE", ""), &["slave"]),
]);
/// Bitnami's image has further names for the folder of its data.
const POSTGRES_IS_MOVED: Condition = Any(&[
    Set(&["POSTGRESQL_DATA_DIR"]),
    Set(&["POSTGRES_DATA_DIR"]),
    Set(&["POSTGRESQL_VOLUME_DIR"]),
]);

const KAFKA_TOPICS: Variable = Variable("KAFKA_LOG_DIRS", "/tmp/kafka-logs");
const CONFLUENT_TOPICS: Variable = Variable("KAFKA_LOG_DIRS", "/var/lib/kafka/data");
/// Settings in variables replace the whole configuration of Apache's image.
const KAFKA_HAS_SETTINGS: Condition =
    Any(&[Set(&["KAFKA_PROCESS_ROLES"]), Set(&["KAFKA_LOG_DIRS"])]);
/// A broker may list several folders, and with a template or a command each task is its own broker.
const KAFKA_HAS_ONE_FOLDER: Condition = Not(&Any(&[
    Is(KAFKA_TOPICS, &["*,*", TEMPLATE]),
    Is(Variable("KAFKA_CFG_LOG_DIRS", ""), &["*,*", TEMPLATE]),
    Is(Variable("KAFKA_NODE_ID", ""), &[TEMPLATE]),
    Is(Variable("KAFKA_BROKER_ID", ""), &[TEMPLATE]),
    Is(Variable("KAFKA_CFG_NODE_ID", ""), &[TEMPLATE]),
    Set(&["BROKER_ID_COMMAND"]),
    Set(&["HOSTNAME_COMMAND"]),
]));
const TEMPLATE: &str = "*{{*";

const ZOO_HAS_PEERS: Condition = Set(&["ZOO_SERVERS"]);

const PASSES_SERVICES: Condition = Is(Variable("SERVICES", ""), &["1"]);
const REGISTRY_OWNS_FILES: Condition =
    Not(&Any(&[Set(&["REGISTRY_STORAGE_S3_BUCKET"]), Set(&["REGISTRY_PROXY_REMOTEURL"])]));
const METABASE_HAS_NO_URI: Condition =
    Not(&Any(&[Set(&["MB_DB_CONNECTION_URI"]), Set(&["MB_DB_CONNECTION_URI_FILE"])]));
const NOCODB_ON_SQLITE: Condition = Not(&Any(&[
    Set(&["NC_DB"]),
    Set(&["NC_DATABASE_URL"]),
    Set(&["NC_DATABASE_URL_FILE"]),
    Set(&["NC_DB_JSON"]),
    Set(&["NC_DB_JSON_FILE"]),
    Set(&["DATABASE_URL"]),
    Set(&["DATABASE_URL_FILE"]),
]));

#[rustfmt::skip]
pub(super) static ALL: &[Profile] = &[
    row(&["timescale/timescaledb"], &[
        // The image is built on that of PostgreSQL.
        MayKeep(Variable("PGDATA", "/var/lib/postgresql/data"), One).by(POSTGRES),
        Disposable(&[FIRST_SCRIPTS, "/etc/postgresql*", "*.conf"]).by(POSTGRES),
        AnyWord(&["POSTGRES_PASSWORD*", "POSTGRES_USER*", "POSTGRES_DB*"]).by(POSTGRES),
    ]),
    row(&["bitnami/postgresql", "bitnamilegacy/postgresql"], &[
        Keeps(Variable("POSTGRESQL_DATA_DIR", ""), One).by(BITNAMI_POSTGRES)
            .when(All(&[Not(&POSTGRES_FOLLOWS), Set(&["POSTGRESQL_DATA_DIR"])])),
        Keeps(Variable("PGDATA", "/bitnami/postgresql/data"), One).by(BITNAMI_POSTGRES)
            .when(Not(&Any(&[POSTGRES_FOLLOWS, POSTGRES_IS_MOVED]))),
        // A replica without a volume copies its master's data again.
        MayKeep(Variable("POSTGRESQL_DATA_DIR", ""), One).by(BITNAMI_POSTGRES)
            .when(All(&[POSTGRES_FOLLOWS, Set(&["POSTGRESQL_DATA_DIR"])])),
        MayKeep(Variable("PGDATA", "/bitnami/postgresql/data"), One).by(BITNAMI_POSTGRES)
            .when(All(&[POSTGRES_FOLLOWS, Not(&POSTGRES_IS_MOVED)])),
        Clusters.by(BITNAMI_POSTGRES_MANUAL).when(POSTGRES_FOLLOWS),
        Disposable(&[FIRST_SCRIPTS, "*.conf", "/opt/bitnami/postgresql/logs"]).by(BITNAMI_POSTGRES),
        AnyWord(&["POSTGRES_PASSWORD", "POSTGRES_PASSWORD_FILE", "POSTGRES_USER", "POSTGRES_DB"])
            .by(BITNAMI_POSTGRES_MANUAL),
        AnyWord(&["POSTGRESQL_PASSWORD", "POSTGRESQL_PASSWORD_FILE"]).by(BITNAMI_POSTGRES_MANUAL),
        AnyWord(&["POSTGRESQL_USERNAME", "POSTGRESQL_DATABASE"]).by(BITNAMI_POSTGRES_MANUAL),
    ]),
    row(&["percona", "percona/percona-server"], &[
        Keeps(Variable("--datadir", "/var/lib/mysql"), One).by(PERCONA).when(LONE_SQL),
        Disposable(&[FIRST_SCRIPTS, "/etc/my.cnf*"]).by(PERCONA),
        AnyWord(MYSQL_ACCOUNT).by(PERCONA_START),
    ]),
    row(&["mysql/mysql-server"], &[
        Keeps(Variable("--datadir", "/var/lib/mysql"), One).by(MYSQL_FOLDERS).when(LONE_SQL),
        Disposable(&[FIRST_SCRIPTS]).by(MYSQL_START),
        AnyWord(MYSQL_ACCOUNT).by(MYSQL_START),
    ]),
    row(&["bitnami/mysql", "bitnamilegacy/mysql"], &[
        Keeps(fixed("/bitnami/mysql/data"), One).by(BITNAMI_MYSQL)
            .when(Not(&Set(&["MYSQL_MASTER_HOST"]))),
        MayKeep(fixed("/bitnami/mysql/data"), One).by(BITNAMI_MYSQL)
            .when(Set(&["MYSQL_MASTER_HOST"])),
        Clusters.by(BITNAMI_MYSQL).when(Set(&["MYSQL_MASTER_HOST"])),
        Disposable(&["/opt/bitnami/mysql/conf*", "/opt/bitnami/mysql/logs"]).by(BITNAMI_MYSQL),
        AnyWord(MYSQL_ACCOUNT).by(BITNAMI_MYSQL),
    ]),
    row(&["bitnami/mariadb", "bitnamilegacy/mariadb"], &[
        Keeps(fixed("/bitnami/mariadb/data"), One).by(BITNAMI_MARIADB)
            .when(Not(&Set(&["MARIADB_MASTER_HOST"]))),
        MayKeep(fixed("/bitnami/mariadb/data"), One).by(BITNAMI_MARIADB)
            .when(Set(&["MARIADB_MASTER_HOST"])),
        Clusters.by(BITNAMI_MARIADB).when(Set(&["MARIADB_MASTER_HOST"])),
        Disposable(&[FIRST_SCRIPTS]).by(BITNAMI_MARIADB_MANUAL),
        AnyWord(&["MARIADB_ROOT_PASSWORD", "MARIADB_ROOT_PASSWORD_FILE", "MARIADB_USER*"])
            .by(BITNAMI_MARIADB_MANUAL),
        AnyWord(&["MARIADB_PASSWORD", "MARIADB_PASSWORD_FILE", "MARIADB_DATABASE*"])
            .by(BITNAMI_MARIADB_MANUAL),
    ]),
    row(&["bitnami/mongodb", "bitnamilegacy/mongodb"], &[
        WritableVolume("/bitnami/mongodb/data").by(BITNAMI_MONGO_FOLDERS),
        Keeps(fixed("/bitnami/mongodb/data/db"), One).by(BITNAMI_MONGO_SETTINGS)
            .when(Is(Variable("MONGODB_REPLICA_SET_MODE", "primary"), &["primary"])),
        Disposable(&[FIRST_SCRIPTS, "*.conf", "/opt/bitnami/mongodb/logs"]).by(BITNAMI_MONGO),
        AnyWord(&["MONGODB_ROOT_PASSWORD*", "MONGODB_PASSWORD*", "MONGODB_USERNAME"])
            .by(BITNAMI_MONGO),
    ]),
    row(&["bitnami/redis", "bitnamilegacy/redis"], &[
        MayKeep(fixed("/bitnami/redis/data"), One).by(BITNAMI_REDIS)
            .when(Not(&Set(&["REDIS_REPLICATION_MODE"]))),
        AnyWord(&["REDIS_PASSWORD*"]).by(BITNAMI_REDIS),
    ]),
    row(&["redis/redis-stack", "redis/redis-stack-server"], &[
        MayKeep(Variable("REDIS_DATA_DIR", "/data"), One).by(REDIS_STACK),
    ]),
    row(&["bitnami/rabbitmq", "bitnamilegacy/rabbitmq"], &[
        MayKeep(fixed("/bitnami/rabbitmq/mnesia"), One).by(BITNAMI_RABBITMQ)
            .when(Not(&Set(&["RABBITMQ_NODE_TYPE"]))),
    ]),
    row(&["apache/kafka"], &[
        Clusters.by(KAFKA_CLUSTER),
        WritableVolume("/var/lib/kafka/data").by(KAFKA_IMAGE),
        Volume("/var/lib/kafka/data").by(KAFKA_IMAGE)
            .when(Is(KAFKA_TOPICS, &["/var/lib/kafka/data*"])),
        Keeps(KAFKA_TOPICS, One).by(KAFKA_DEFAULTS)
            .when(All(&[KAFKA_HAS_SETTINGS, KAFKA_HAS_ONE_FOLDER, Not(&Set(&["KAFKA_LOG_DIR"]))])),
        // A mounted configuration may name another folder than the image's own does.
        MayKeep(fixed("/tmp/kraft-combined-logs"), One).by(KAFKA_SETTINGS)
            .when(Not(&KAFKA_HAS_SETTINGS)),
    ]),
    row(&["confluentinc/cp-kafka", "confluentinc/cp-server"], &[
        Clusters.by(KAFKA_CLUSTER),
        WritableVolume("/var/lib/kafka/data").by(CONFLUENT_IMAGE),
        Volume("/var/lib/kafka/data").by(CONFLUENT_IMAGE)
            .when(Is(CONFLUENT_TOPICS, &["/var/lib/kafka/data*"])),
        Keeps(CONFLUENT_TOPICS, One).by(CONFLUENT_START).when(KAFKA_HAS_ONE_FOLDER),
    ]),
    row(&["bitnami/kafka", "bitnamilegacy/kafka"], &[
        Clusters.by(KAFKA_CLUSTER),
        Keeps(Variable("KAFKA_CFG_LOG_DIRS", "/bitnami/kafka/data"), One).by(BITNAMI_KAFKA)
            .when(KAFKA_HAS_ONE_FOLDER),
    ]),
    row(&["wurstmeister/kafka"], &[
        Clusters.by(KAFKA_CLUSTER),
        Keeps(Variable("KAFKA_LOG_DIRS", "/kafka"), One).by(WURSTMEISTER)
            .when(KAFKA_HAS_ONE_FOLDER),
        KeepsByHostname.by(WURSTMEISTER).when(Not(&Set(&["KAFKA_LOG_DIRS"]))),
    ]),
    row(&["couchdb", "apache/couchdb"], &[
        Volume("/opt/couchdb/data").by(COUCHDB_IMAGE),
        Keeps(fixed("/opt/couchdb/data"), One).by(COUCHDB)
            .when(All(&[Since(&[2]), Not(&Any(&[Set(&["NODENAME"]), Set(&["ERL_FLAGS"])]))])),
        // The server writes the settings that are changed while it runs into `etc/local.d`.
        Disposable(&["/opt/couchdb/etc/vm.args", "/opt/couchdb/log*"]).by(COUCHDB),
        AnyWord(&["COUCHDB_USER", "COUCHDB_PASSWORD", "COUCHDB_SECRET"]).by(COUCHDB_START),
    ]),
    row(&["influxdb"], &[
        Keeps(fixed("/var/lib/influxdb"), One).by(INFLUXDB)
            .when(All(&[Before(&[2]), Not(&Set(&["INFLUXDB_DATA_DIR"]))])),
        Keeps(fixed("/var/lib/influxdb2"), One).by(INFLUXDB)
            .when(All(&[Since(&[2]), Before(&[3]), Not(&Set(&["INFLUXD_ENGINE_PATH"]))])),
        Disposable(&["/etc/influxdb*"]).by(INFLUXDB),
    ]),
    row(&["cassandra"], &[
        Volume("/var/lib/cassandra").by(CASSANDRA),
        Keeps(fixed("/var/lib/cassandra"), One).by(CASSANDRA).when(Not(&Set(&["CASSANDRA_SEEDS"]))),
        Disposable(&["/etc/cassandra*", "/var/log/cassandra*"]).by(CASSANDRA),
    ]),
    row(&["neo4j"], &[
        Keeps(fixed("/data"), One).by(NEO4J).when(Not(&Set(&["NEO4J_ACCEPT_LICENSE_AGREEMENT"]))),
        Disposable(&["/logs", "/conf", "/plugins"]).by(NEO4J_START),
    ]),
    row(&["clickhouse", "clickhouse/clickhouse-server", "yandex/clickhouse-server"], &[
        Volume("/var/lib/clickhouse").by(CLICKHOUSE_IMAGE),
        Keeps(fixed("/var/lib/clickhouse"), One).by(CLICKHOUSE),
        Disposable(&[FIRST_SCRIPTS, "/etc/clickhouse-server*", "/var/log/clickhouse-server*"])
            .by(CLICKHOUSE),
        AnyWord(&["CLICKHOUSE_USER", "CLICKHOUSE_PASSWORD*", "CLICKHOUSE_DB"]).by(CLICKHOUSE),
    ]),
    row(&["opensearchproject/opensearch"], &[
        Keeps(Variable("path.data", "/usr/share/opensearch/data"), One).by(OPENSEARCH)
            .when(Is(Variable("discovery.type", ""), &["single-node"])),
    ]),
    row(&["getmeili/meilisearch"], &[
        MayKeep(fixed("/meili_data"), One).by(MEILISEARCH)
            .when(Not(&Any(&[Set(&["MEILI_DB_PATH"]), Set(&["--db-path"])]))),
    ]),
    // A broker that has kept its data refuses a ZooKeeper that has lost the cluster's ID
    // (wurstmeister/kafka-docker#672).
    row(&["zookeeper"], &[
        Clusters.by(ZOOKEEPER).when(ZOO_HAS_PEERS),
        Keeps(Variable("ZOO_DATA_DIR", "/data"), One).by(ZOOKEEPER_IMAGE),
        Keeps(Variable("ZOO_DATA_LOG_DIR", "/datalog"), One).by(ZOOKEEPER_IMAGE),
        Disposable(&["/logs"]).by(ZOOKEEPER),
    ]),
    row(&["confluentinc/cp-zookeeper"], &[
        Clusters.by(CONFLUENT_ZOOKEEPER_SETTINGS).when(Set(&["ZOOKEEPER_SERVERS"])),
        Volume("/var/lib/zookeeper/data").by(CONFLUENT_ZOOKEEPER_IMAGE),
        Volume("/var/lib/zookeeper/log").by(CONFLUENT_ZOOKEEPER_IMAGE),
        Keeps(fixed("/var/lib/zookeeper/data"), One).by(CONFLUENT_ZOOKEEPER_SETTINGS),
        Keeps(fixed("/var/lib/zookeeper/log"), One).by(CONFLUENT_ZOOKEEPER_SETTINGS),
    ]),
    row(&["bitnami/zookeeper", "bitnamilegacy/zookeeper"], &[
        Clusters.by(BITNAMI_ZOOKEEPER).when(ZOO_HAS_PEERS),
        Keeps(fixed("/bitnami/zookeeper/data"), One).by(BITNAMI_ZOOKEEPER),
        Keeps(Variable("ZOO_DATA_LOG_DIR", ""), One).by(BITNAMI_ZOOKEEPER)
            .when(Set(&["ZOO_DATA_LOG_DIR"])),
    ]),
    row(&["wurstmeister/zookeeper"], &[
        // The folder is named after the version, and the tag `latest` has stayed at 3.4.13.
        Volume("/opt/zookeeper-3.4.13/data").by(WURSTMEISTER_ZOOKEEPER).when(Since(&[3, 4, 13])),
        Keeps(fixed("/opt/zookeeper-3.4.13/data"), One).by(WURSTMEISTER_ZOOKEEPER)
            .when(Since(&[3, 4, 13])),
        Keeps(fixed("/opt/zookeeper-3.4.6/data"), One).by(WURSTMEISTER_ZOOKEEPER)
            .when(All(&[Since(&[3, 4, 6]), Before(&[3, 4, 7])])),
    ]),
    row(&["eclipse-mosquitto"], &[
        Volume("/mosquitto/data").by(MOSQUITTO_IMAGE),
        MayKeep(fixed("/mosquitto/data"), One).by(MOSQUITTO),
        Disposable(&["/mosquitto/config*", "/mosquitto/log*"]).by(MOSQUITTO),
    ]),
    row(&["vault", "hashicorp/vault"], &[
        Volume("/vault/file").by(VAULT),
        MayKeep(fixed("/vault/file"), One).by(VAULT),
        Disposable(&["/vault/config*", "/vault/logs"]).by(VAULT),
    ]),
    row(&["osixia/openldap"], &[
        MayKeep(fixed("/etc/ldap/slapd.d"), One).by(OPENLDAP)
            .when(Not(&Set(&["LDAP_REPLICATION_HOSTS"]))),
        MayKeep(fixed("/var/lib/ldap"), One).by(OPENLDAP)
            .when(Not(&Set(&["LDAP_REPLICATION_HOSTS"]))),
    ]),
    row(&["victoriametrics/victoria-metrics"], &[
        MayKeep(Variable("-*storagedatapath", "/victoria-metrics-data"), One).by(VICTORIA_METRICS),
    ]),
    row(&["registry"], &[
        // Docker's own tutorial runs it without a volume, and a mirror is only a cache.
        MayKeep(Variable("REGISTRY_STORAGE_FILESYSTEM_ROOTDIRECTORY", "/var/lib/registry"), Many)
            .by(REGISTRY_SETTINGS).when(REGISTRY_OWNS_FILES),
        Disposable(&["/etc/*"]).by(REGISTRY_SETTINGS),
        Disposable(&["/certs*", "/auth*"]).by(REGISTRY),
    ]),
    row(&["gitea/gitea", "docker.gitea.com/gitea", "codeberg.org/forgejo/forgejo"], &[
        // The variant `rootless` uses the second folder, and no condition can tell it apart.
        MayKeep(fixed("/data"), One).by(GITEA),
        MayKeep(fixed("/var/lib/gitea"), One).by(GITEA_ROOTLESS),
    ]),
    row(&["gogs/gogs"], &[Keeps(fixed("/data"), One).by(GOGS)]),
    row(&["itzg/minecraft-server"], &[Keeps(fixed("/data"), One).by(MINECRAFT)]),
    row(&["gitlab/gitlab-ce", "gitlab/gitlab-ee"], &[
        Keeps(fixed("/var/opt/gitlab"), One).by(GITLAB),
        MayKeep(fixed("/etc/gitlab"), Many).by(GITLAB),
        Disposable(&["/var/log*"]).by(GITLAB),
    ]),
    row(&["sonatype/nexus3"], &[Keeps(fixed("/nexus-data"), One).by(NEXUS)]),
    row(&["jenkins", "jenkinsci/jenkins", "jenkinsci/blueocean"], &[
        MayKeep(fixed("/var/jenkins_home"), One).by(JENKINS),
    ]),
    row(&["certbot/certbot"], &[MayKeep(fixed("/etc/letsencrypt"), Many).by(CERTBOT)]),
    row(&["openresty/openresty"], &[
        Disposable(&["/etc/nginx*", "*.conf", "/usr/local/openresty/nginx/logs"]).by(OPENRESTY),
    ]),
    row(&["bitnami/nginx", "bitnamilegacy/nginx"], &[
        Disposable(&["/opt/bitnami/nginx/conf*", "/opt/bitnami/nginx/logs", "/certs*"])
            .by(BITNAMI_NGINX),
    ]),
    row(&["metabase/metabase"], &[
        Keeps(Variable("MB_DB_FILE", "/metabase.db"), One).by(METABASE)
            .when(All(&[Is(Variable("MB_DB_TYPE", "h2"), &["h2"]), METABASE_HAS_NO_URI])),
    ]),
    row(&["nocodb/nocodb"], &[
        Keeps(Variable("NC_TOOL_DIR", "/usr/app/data"), One).by(NOCODB)
            .when(All(&[NOCODB_ON_SQLITE, Not(&Set(&["NC_APP_DATA_DIR"]))])),
        Keeps(Variable("NC_APP_DATA_DIR", ""), One).by(NOCODB_SETTINGS)
            .when(All(&[NOCODB_ON_SQLITE, Set(&["NC_APP_DATA_DIR"])])),
    ]),
    row(&["ghcr.io/open-webui/open-webui"], &[
        Keeps(Variable("DATA_DIR", "/app/backend/data"), One).by(OPEN_WEBUI)
            .when(Not(&Set(&["DATABASE_URL"]))),
    ]),
    row(&["odoo"], &[
        MayKeep(fixed("/var/lib/odoo"), Many).by(ODOO),
        Disposable(&["/etc/odoo*", "/mnt/extra-addons*"]).by(ODOO),
    ]),
    row(&["redmine"], &[Keeps(fixed("/usr/src/redmine/files"), Many).by(REDMINE)]),
    row(&["bitnami/wordpress", "bitnamilegacy/wordpress"], &[
        Keeps(fixed("/bitnami/wordpress"), Many).by(BITNAMI_WORDPRESS),
    ]),
    row(&["joomla"], &[MayKeep(fixed("/var/www/html"), Many).by(JOOMLA)]),
    row(&["matomo"], &[MayKeep(fixed("/var/www/html"), Many).by(MATOMO)]),
    row(&["mautic/mautic"], &[
        MayKeep(fixed("/var/www/html"), Many).by(MAUTIC_4).when(Before(&[5])),
        Volume("/var/www/html/config").by(MAUTIC).when(Since(&[5])),
        MayKeep(fixed("/var/www/html/config"), Many).by(MAUTIC).when(Since(&[5])),
        MayKeep(fixed("/var/www/html/docroot/media"), Many).by(MAUTIC).when(Since(&[5])),
        Disposable(&["/var/www/html/var/logs"]).by(MAUTIC),
    ]),
    row(&["prestashop/prestashop"], &[MayKeep(fixed("/var/www/html"), Many).by(PRESTASHOP)]),
    row(&["mattermost/mattermost-team-edition", "mattermost/mattermost-enterprise-edition"], &[
        Volume("/mattermost/data").by(MATTERMOST),
        MayKeep(fixed("/mattermost/data"), Many).by(MATTERMOST)
            .when(Is(Variable("MM_FILESETTINGS_DRIVERNAME", "local"), &["local"])),
        Disposable(&["/mattermost/logs"]).by(MATTERMOST),
    ]),
    row(&["paperlessngx/paperless-ngx", "ghcr.io/paperless-ngx/paperless-ngx"], &[
        Keeps(Variable("PAPERLESS_MEDIA_ROOT", "/usr/src/paperless/media"), Many).by(PAPERLESS),
        Keeps(Variable("PAPERLESS_DATA_DIR", "/usr/src/paperless/data"), One).by(PAPERLESS)
            .when(Not(&Set(&["PAPERLESS_DBHOST"]))),
    ]),
    row(&["pihole/pihole"], &[MayKeep(fixed("/etc/pihole"), One).by(PIHOLE)]),
    row(&["adguard/adguardhome"], &[
        MayKeep(fixed("/opt/adguardhome/work"), One).by(ADGUARD),
        MayKeep(fixed("/opt/adguardhome/conf"), Many).by(ADGUARD),
    ]),
    row(&["homeassistant/home-assistant", "ghcr.io/home-assistant/home-assistant"], &[
        Keeps(fixed("/config"), One).by(HOME_ASSISTANT),
    ]),
    row(&["jellyfin/jellyfin"], &[
        Keeps(Variable("JELLYFIN_DATA_DIR", "/config"), One).by(JELLYFIN),
        Disposable(&["/cache"]).by(JELLYFIN),
    ]),
    row(&["plexinc/pms-docker"], &[
        Keeps(fixed("/config"), One).by(PLEX),
        Disposable(&["/transcode"]).by(PLEX),
    ]),
    row(&[
        "linuxserver/jellyfin", "lscr.io/linuxserver/jellyfin", "linuxserver/plex",
        "lscr.io/linuxserver/plex", "linuxserver/heimdall", "lscr.io/linuxserver/heimdall",
        "linuxserver/sonarr", "lscr.io/linuxserver/sonarr", "linuxserver/radarr",
        "lscr.io/linuxserver/radarr", "linuxserver/lidarr", "lscr.io/linuxserver/lidarr",
        "linuxserver/bazarr", "lscr.io/linuxserver/bazarr", "linuxserver/prowlarr",
        "lscr.io/linuxserver/prowlarr", "linuxserver/qbittorrent",
        "lscr.io/linuxserver/qbittorrent", "linuxserver/transmission",
        "lscr.io/linuxserver/transmission", "linuxserver/syncthing",
        "lscr.io/linuxserver/syncthing",
    ], &[
        Keeps(fixed("/config"), One).by(LINUXSERVER),
    ]),
    row(&["stefanprodan/swarmprom-prometheus"], &[
        MayKeep(fixed("/prometheus"), One).by(SWARMPROM),
    ]),
    row(&["stefanprodan/swarmprom-grafana"], &[
        MayKeep(fixed("/var/lib/grafana"), One).by(SWARMPROM),
    ]),
    row(&["stefanprodan/swarmprom-node-exporter"], &[Disposable(&["*"]).by(SWARMPROM)]),
    row(&["swarmpit/swarmpit"], &[ReadsSwarm.by(SWARMPIT)]),
    row(&[
        "dockersamples/visualizer", "bretfisher/visualizer", "manomarks/visualizer",
        "alexellis2/visualizer-arm",
    ], &[
        ReadsSwarm.by(VISUALIZER),
        Disposable(&["*"]).by(VISUALIZER),
    ]),
    row(&["containrrr/shepherd", "mazzolino/shepherd"], &[
        ReadsSwarm.by(SHEPHERD),
        Disposable(&["*"]).by(SHEPHERD),
    ]),
    row(&["crazymax/swarm-cronjob", "ghcr.io/crazy-max/swarm-cronjob"], &[
        ReadsSwarm.by(CRONJOB),
        Disposable(&["*"]).by(CRONJOB),
    ]),
    row(&["dockerflow/docker-flow-swarm-listener", "vfarcic/docker-flow-swarm-listener"], &[
        ReadsSwarm.by(SWARM_LISTENER),
        Disposable(&["*"]).by(SWARM_LISTENER),
    ]),
    row(&["tecnativa/docker-socket-proxy", "ghcr.io/tecnativa/docker-socket-proxy"], &[
        ReadsSwarm.by(TECNATIVA_PROXY).when(PASSES_SERVICES),
        Disposable(&["*"]).by(TECNATIVA_PROXY),
    ]),
    row(&["linuxserver/socket-proxy", "lscr.io/linuxserver/socket-proxy"], &[
        ReadsSwarm.by(LINUXSERVER_PROXY).when(PASSES_SERVICES),
        Disposable(&["*"]).by(LINUXSERVER_PROXY),
    ]),
    // Exporters and agents read their machine, and keep at most a buffer or a place in its logs.
    row(&["prom/blackbox-exporter"], &[Disposable(&["*"]).by(BLACKBOX_EXPORTER)]),
    row(&["prom/mysqld-exporter"], &[Disposable(&["*"]).by(MYSQL_EXPORTER)]),
    row(&["prom/snmp-exporter"], &[Disposable(&["*"]).by(SNMP_EXPORTER)]),
    row(&[
        "prometheuscommunity/postgres-exporter", "quay.io/prometheuscommunity/postgres-exporter",
        "wrouesnel/postgres_exporter",
    ], &[
        Disposable(&["*"]).by(POSTGRES_EXPORTER),
    ]),
    row(&["oliver006/redis_exporter"], &[Disposable(&["*"]).by(REDIS_EXPORTER)]),
    row(&["nginx/nginx-prometheus-exporter"], &[Disposable(&["*"]).by(NGINX_EXPORTER)]),
    row(&[
        "google/cadvisor", "ghcr.io/google/cadvisor", "gcr.io/cadvisor/cadvisor",
        "gcr.io/google-containers/cadvisor", "gcr.io/google_containers/cadvisor", "zcube/cadvisor",
    ], &[
        Disposable(&["*"]).by(CADVISOR),
    ]),
    row(&["grafana/promtail"], &[Disposable(&["*"]).by(PROMTAIL)]),
    row(&["grafana/alloy"], &[Disposable(&["*"]).by(ALLOY)]),
    row(&["grafana/agent"], &[Disposable(&["*"]).by(GRAFANA_AGENT)]),
    row(&["basi/node-exporter"], &[Disposable(&["*"]).by(BASI_EXPORTER)]),
    row(&["telegraf"], &[Disposable(&["*"]).by(TELEGRAF)]),
    row(&["fluent/fluent-bit", "cr.fluentbit.io/fluent/fluent-bit"], &[
        Disposable(&["*"]).by(FLUENT_BIT),
    ]),
    row(&["gliderlabs/logspout", "bekt/logspout-logstash"], &[
        // The routes that it is given while it runs lie in `/mnt/routes`.
        Disposable(&["/var/run/*", "/etc/*"]).by(LOGSPOUT),
    ]),
    row(&["docker.elastic.co/beats/filebeat", "elastic/filebeat"], &[
        Disposable(&["*"]).by(FILEBEAT),
    ]),
    row(&["docker.elastic.co/beats/metricbeat", "elastic/metricbeat"], &[
        Disposable(&["*"]).by(METRICBEAT),
    ]),
    row(&["datadog/agent"], &[Disposable(&["*"]).by(DATADOG)]),
    row(&["zabbix/zabbix-agent", "zabbix/zabbix-agent2"], &[
        Disposable(&["*"]).by(ZABBIX),
    ]),
    row(&["otel/opentelemetry-collector", "otel/opentelemetry-collector-contrib"], &[
        Disposable(&["/etc/*"]).by(OPENTELEMETRY),
    ]),
    row(&["swarmpit/agent"], &[Disposable(&["*"]).by(SWARMPIT_AGENT)]),
    row(&["willfarrell/autoheal"], &[Disposable(&["*"]).by(AUTOHEAL)]),
];
