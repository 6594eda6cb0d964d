//! The files that the rows of the stand-ins cite, in the order of the rows.

use crate::profile::Source::{self, File, Report};

pub(super) const GRAFANA_IMAGE: Source = File("grafana/grafana", "9af98dc8", "Dockerfile");
pub(super) const GRAFANA_RUN: Source =
    File("grafana/grafana", "07754534", "packaging/docker/run.sh");
pub(super) const GRAFANA_SERVER: Source =
    File("grafana/grafana", "003959c7", "pkg/api/http_server.go");
pub(super) const GRAFANA_ROUTES: Source = File("grafana/grafana", "002d6e95", "pkg/api/api.go");
pub(super) const GRAFANA_SETTINGS: Source =
    File("grafana/grafana", "002060fd", "pkg/setting/setting.go");
pub(super) const GRAFANA_VALUES: Source =
    File("grafana/grafana", "03d9862a", "pkg/setting/expanders.go");
pub(super) const GRAFANA_MANUAL: Source =
    File("grafana/grafana", "002060fd", "docs/sources/setup-grafana/configure-grafana/_index.md");
pub(super) const GRAFANA_LOG: Source = File("grafana/grafana", "027229b1", "pkg/infra/log/log.go");
pub(super) const GRAFANA_MAIN: Source =
    File("grafana/grafana", "01455620", "pkg/cmd/grafana-server/commands/cli.go");
pub(super) const GRAFANA_DASHBOARDS: Source =
    File("grafana/grafana", "3c6bc263", "conf/provisioning/dashboards/sample.yaml");

pub(super) const PROMETHEUS_IMAGE_3_3: Source =
    File("prometheus/prometheus", "v3.3.0", "Dockerfile");
pub(super) const PROMETHEUS_IMAGE: Source = File("prometheus/prometheus", "v3.0.1", "Dockerfile");
pub(super) const PROMETHEUS_EXAMPLE: Source =
    File("prometheus/prometheus", "v3.0.1", "documentation/examples/prometheus.yml");
pub(super) const PROMETHEUS_MAIN: Source =
    File("prometheus/prometheus", "v3.0.1", "cmd/prometheus/main.go");
pub(super) const PROMETHEUS_QUERIES: Source =
    File("prometheus/prometheus", "v3.0.1", "promql/query_logger.go");
pub(super) const PROMETHEUS_LOCK: Source =
    File("prometheus/prometheus", "v3.0.1", "tsdb/tsdbutil/dir_locker.go");
pub(super) const PROMETHEUS_WEB: Source = File("prometheus/prometheus", "v3.0.1", "web/web.go");
pub(super) const PROMETHEUS_MANUAL: Source =
    File("prometheus/prometheus", "v3.0.1", "docs/installation.md");

pub(super) const ALERTS_IMAGE_0_28: Source =
    File("prometheus/alertmanager", "v0.28.1", "Dockerfile");
pub(super) const ALERTS_IMAGE: Source = File("prometheus/alertmanager", "v0.32.0", "Dockerfile");
pub(super) const ALERTS_EXAMPLE: Source =
    File("prometheus/alertmanager", "v0.32.0", "examples/ha/alertmanager.yml");
pub(super) const ALERTS_LOADER: Source =
    File("prometheus/alertmanager", "v0.32.0", "config/coordinator.go");
pub(super) const ALERTS_MAIN: Source =
    File("prometheus/alertmanager", "v0.32.0", "cmd/alertmanager/main.go");
pub(super) const ALERTS_SERVER: Source =
    File("prometheus/alertmanager", "v0.32.0", "httpserver/httpserver.go");
pub(super) const ALERTS_PAGE: Source = File("prometheus/alertmanager", "v0.32.0", "ui/web.go");

pub(super) const EXPORTER_IMAGE: Source = File("prometheus/node_exporter", "v1.8.2", "Dockerfile");
pub(super) const EXPORTER_MAIN: Source =
    File("prometheus/node_exporter", "v1.8.2", "node_exporter.go");
pub(super) const EXPORTER_PATHS: Source =
    File("prometheus/node_exporter", "v1.8.2", "collector/paths.go");
pub(super) const EXPORTER_TEXTS: Source =
    File("prometheus/node_exporter", "v1.8.2", "collector/textfile.go");
pub(super) const EXPORTER_MANUAL: Source = File("prometheus/node_exporter", "v1.8.2", "README.md");

pub(super) const LOKI_IMAGE_3_5: Source = File("grafana/loki", "v3.5.7", "cmd/loki/Dockerfile");
pub(super) const LOKI_IMAGE: Source = File("grafana/loki", "v3.6.3", "cmd/loki/Dockerfile");
pub(super) const LOKI_EXAMPLE: Source =
    File("grafana/loki", "v3.6.3", "cmd/loki/loki-docker-config.yaml");
pub(super) const LOKI_LOADER: Source = File("grafana/loki", "v3.6.3", "pkg/util/cfg/files.go");
pub(super) const LOKI_MAIN: Source = File("grafana/loki", "v3.6.3", "pkg/loki/loki.go");
pub(super) const LOKI_SERVER: Source =
    File("grafana/loki", "v3.6.3", "vendor/github.com/grafana/dskit/server/server.go");

pub(super) const ELASTIC_IMAGE: Source =
    File("elastic/dockerfiles", "v9.2.4", "elasticsearch/Dockerfile");
pub(super) const ELASTIC_ENTRY: Source =
    File("elastic/dockerfiles", "v9.2.4", "elasticsearch/bin/docker-entrypoint.sh");
pub(super) const ELASTIC_LOCAL: Source = File("elastic/start-local", "82c8b8dc", "start-local.sh");
pub(super) const ELASTIC_MANUAL: Source =
    File("elastic/elasticsearch", "0050493f", "docs/reference/setup/install/docker.asciidoc");
pub(super) const ELASTIC_EXAMPLE: Source =
    File("elastic/elasticsearch", "44675c42", "docs/reference/setup/install/docker-compose.yml");
pub(super) const ELASTIC_LOCK: Source = File(
    "elastic/elasticsearch",
    "00666f4a",
    "server/src/main/java/org/elasticsearch/env/NodeEnvironment.java",
);
pub(super) const ELASTIC_NAME: Source = File(
    "elastic/elasticsearch",
    "007f5112",
    "server/src/main/java/org/elasticsearch/cluster/ClusterName.java",
);
pub(super) const ELASTIC_HEALTH: Source = File(
    "elastic/elasticsearch",
    "1152740d",
    "rest-api-spec/src/main/resources/rest-api-spec/api/cluster.health.json",
);
pub(super) const ELASTIC_CAT: Source = File(
    "elastic/elasticsearch",
    "09209071",
    "rest-api-spec/src/main/resources/rest-api-spec/api/cat.health.json",
);

pub(super) const PGADMIN_IMAGE_4: Source = File("pgadmin-org/pgadmin4", "REL-4_16", "Dockerfile");
pub(super) const PGADMIN_IMAGE: Source = File("pgadmin-org/pgadmin4", "REL-9_11", "Dockerfile");
pub(super) const PGADMIN_ENTRY_6: Source =
    File("pgadmin-org/pgadmin4", "REL-6_10", "pkg/docker/entrypoint.sh");
pub(super) const PGADMIN_ENTRY: Source =
    File("pgadmin-org/pgadmin4", "REL-9_11", "pkg/docker/entrypoint.sh");
pub(super) const PGADMIN_FOLDERS: Source =
    File("pgadmin-org/pgadmin4", "REL-9_11", "web/pgadmin/setup/data_directory.py");
pub(super) const PGADMIN_ROOT: Source =
    File("pgadmin-org/pgadmin4", "REL-9_11", "web/pgadmin/redirects/__init__.py");
pub(super) const PGADMIN_LOGIN: Source = File(
    "pgadmin-org/pgadmin4",
    "REL-9_11",
    "web/regression/python_test_utils/csrf_test_client.py",
);
pub(super) const PGADMIN_PING: Source =
    File("pgadmin-org/pgadmin4", "REL-9_11", "web/pgadmin/misc/__init__.py");
pub(super) const PGADMIN_MANUAL: Source =
    File("pgadmin-org/pgadmin4", "REL-9_11", "docs/en_US/container_deployment.rst");
pub(super) const PGADMIN_DOMAINS: Source =
    File("JoshData/python-email-validator", "b73d010b", "email_validator/__init__.py");

pub(super) const JENKINS_IMAGE: Source = File("jenkinsci/docker", "2.578", "debian/Dockerfile");
pub(super) const JENKINS_ENTRY: Source = File("jenkinsci/docker", "2.578", "jenkins.sh");
pub(super) const JENKINS_MANUAL: Source = File("jenkinsci/docker", "2.578", "README.md");
pub(super) const JENKINS_TWICE: Source = File(
    "jenkinsci/jenkins",
    "08264c14",
    "core/src/main/java/hudson/util/DoubleLaunchChecker.java",
);
pub(super) const JENKINS_CHART: Source =
    File("jenkinsci/helm-charts", "22055414", "charts/jenkins/values.yaml");
pub(super) const JENKINS_AS_CODE: Source =
    File("jenkinsci/configuration-as-code-plugin", "58646eb6", "README.md");

pub(super) const CADDY_IMAGE: Source =
    File("caddyserver/caddy-docker", "62d13264", "2.11/alpine/Dockerfile");
pub(super) const CADDY_IMAGE_2_9: Source =
    File("caddyserver/caddy-docker", "bcbe8e41", "2.9/alpine/Dockerfile");
pub(super) const CADDY_EXAMPLE: Source = File("caddyserver/dist", "33ae08ff", "config/Caddyfile");
pub(super) const CADDY_MAIN: Source = File("caddyserver/caddy", "v2.11.4", "cmd/main.go");
pub(super) const CADDY_EXIT: Source = File("caddyserver/caddy", "v2.11.4", "caddy.go");
pub(super) const CADDY_LOGS: Source = File(
    "caddyserver/caddy",
    "v2.11.4",
    "caddytest/integration/caddyfile_adapt/import_args_snippet.caddyfiletest",
);
pub(super) const CADDY_MANUAL: Source = File("docker-library/docs", "c4a9ba41", "caddy/content.md");

pub(super) const KUMA_BASE: Source =
    File("louislam/uptime-kuma", "1.23.16", "docker/debian-base.dockerfile");
pub(super) const KUMA_IMAGE: Source = File("louislam/uptime-kuma", "2.0.2", "docker/dockerfile");
pub(super) const KUMA_DATABASE: Source =
    File("louislam/uptime-kuma", "2.0.2", "server/database.js");
pub(super) const KUMA_SETTINGS: Source = File("louislam/uptime-kuma", "2.0.2", "server/config.js");
pub(super) const KUMA_SERVER: Source = File("louislam/uptime-kuma", "2.0.2", "server/server.js");

const MINIO_TAG: &str = "RELEASE.2025-09-07T16-13-09Z";
pub(super) const MINIO_IMAGE: Source = File("minio/minio", MINIO_TAG, "Dockerfile.release");
pub(super) const MINIO_ERRORS: Source = File("minio/minio", MINIO_TAG, "internal/config/errors.go");
pub(super) const MINIO_KEYS: Source =
    File("minio/minio", MINIO_TAG, "internal/auth/credentials.go");
pub(super) const MINIO_STORAGE: Source =
    File("minio/minio", MINIO_TAG, "cmd/storage-rest-server.go");
pub(super) const MINIO_HEALTH: Source = File("minio/minio", MINIO_TAG, "cmd/healthcheck-router.go");
pub(super) const MINIO_SIGNALS: Source = File("minio/minio", MINIO_TAG, "cmd/signals.go");
pub(super) const MINIO_MANUAL: Source = File("minio/minio", MINIO_TAG, "docs/docker/README.md");

pub(super) const MSSQL_VARIABLES: Source = File(
    "MicrosoftDocs/sql-docs",
    "01c14e75",
    "docs/linux/sql-server-linux-configure-environment-variables.md",
);
pub(super) const MSSQL_MANUAL: Source = File(
    "MicrosoftDocs/sql-docs",
    "05521304",
    "docs/linux/sql-server-linux-docker-container-configure.md",
);
pub(super) const MSSQL_LOCK: Source =
    File("nightshaddow13/virtual-leaders-guide", "aa2e7c90", "docs/agents/testing.md");
pub(super) const MSSQL_CHART: Source =
    File("microsoft/mssql-docker", "d7e572d6", "linux/sample-helm-chart/readme.md");
pub(super) const MSSQL_LICENCE: Source = Report("microsoft/mssql-docker", 199);
pub(super) const MSSQL_RIGHTS: Source = Report("microsoft/mssql-docker", 869);

pub(super) const NODE_RED_IMAGE: Source =
    File("node-red/node-red-docker", "v4.1.2", ".docker/Dockerfile.alpine");
pub(super) const NODE_RED_CHECK: Source =
    File("node-red/node-red-docker", "v4.1.2", "docker-custom/healthcheck.js");
pub(super) const NODE_RED_MANUAL: Source = File("node-red/node-red-docker", "v4.1.2", "README.md");
pub(super) const NODE_RED_MAIN: Source =
    File("node-red/node-red", "4.1.2", "packages/node_modules/node-red/red.js");

pub(super) const PMA_BASE: Source =
    File("docker-library/php", "445bf414", "8.3/trixie/apache/Dockerfile");
pub(super) const PMA_IMAGE: Source = File("phpmyadmin/docker", "5.2.3", "apache/Dockerfile");
pub(super) const PMA_ENTRY: Source =
    File("phpmyadmin/docker", "5.2.3", "apache/docker-entrypoint.sh");
pub(super) const PMA_SETTINGS: Source = File("phpmyadmin/docker", "5.2.3", "apache/config.inc.php");
pub(super) const PMA_MANUAL: Source = File("phpmyadmin/docker", "5.2.3", "README.md");

pub(super) const QDRANT_IMAGE: Source = File("qdrant/qdrant", "v1.16.3", "Dockerfile");
pub(super) const QDRANT_SERVER: Source = File("qdrant/qdrant", "v1.16.3", "src/actix/mod.rs");
pub(super) const QDRANT_HEALTH: Source =
    File("qdrant/qdrant", "v1.5.0", "src/actix/api/service_api.rs");
pub(super) const QDRANT_SETTINGS: Source = File("qdrant/qdrant", "v1.16.3", "src/settings.rs");
pub(super) const QDRANT_DEFAULTS: Source = File("qdrant/qdrant", "v1.16.3", "config/config.yaml");

pub(super) const VAULT_IMAGE: Source =
    File("dani-garcia/vaultwarden", "1.37.2", "docker/Dockerfile.debian");
pub(super) const VAULT_MAIN: Source = File("dani-garcia/vaultwarden", "1.37.2", "src/main.rs");
pub(super) const VAULT_WEB: Source = File("dani-garcia/vaultwarden", "1.37.2", "src/api/web.rs");
pub(super) const VAULT_SETTINGS: Source =
    File("dani-garcia/vaultwarden", "1.37.2", "src/config.rs");
