//! The files and reports that the hosted rows cite, in the order of the rows.

use crate::profile::Source::{self, File, Report};

/// The base of WordPress and Nextcloud. Its `apache2` brings `procps`, with `ps` and `top`.
pub(super) const PHP_IMAGE: Source =
    File("docker-library/php", "445bf414", "Dockerfile-linux.template");
pub(super) const APACHE_PID: Source = Report("docker-library/php", 743);
pub(super) const WORDPRESS_IMAGE: Source =
    File("docker-library/wordpress", "bf223d1c", "Dockerfile.template");
pub(super) const WORDPRESS_ENTRY: Source =
    File("docker-library/wordpress", "bf223d1c", "docker-entrypoint.sh");
pub(super) const WORDPRESS_CONFIG: Source =
    File("docker-library/wordpress", "bf223d1c", "wp-config-docker.php");
pub(super) const WORDPRESS_GUIDE: Source =
    File("docker-library/docs", "c4a9ba41", "wordpress/content.md");

pub(super) const N8N_BASE: Source =
    File("n8n-io/n8n", "02257339", "docker/images/n8n-base/Dockerfile");
pub(super) const N8N_IMAGE: Source = File("n8n-io/n8n", "003abfdc", "docker/images/n8n/Dockerfile");
pub(super) const N8N_SETTINGS: Source =
    File("n8n-io/n8n", "04163886", "packages/core/src/instance-settings/instance-settings.ts");
pub(super) const N8N_SCHEMA: Source =
    File("n8n-io/n8n", "00a22469", "packages/cli/src/config/schema.ts");
pub(super) const N8N_WORKER: Source =
    File("n8n-io/n8n", "00019674", "packages/cli/src/commands/worker.ts");
pub(super) const N8N_SERVER: Source =
    File("n8n-io/n8n", "01796045", "packages/@n8n/config/src/index.ts");
pub(super) const N8N_ADDRESSES: Source =
    File("n8n-io/n8n", "237e2881", "packages/cli/src/services/url.service.ts");
pub(super) const N8N_COOKIE: Source =
    File("n8n-io/n8n", "0a0bb4e3", "packages/@n8n/config/src/configs/auth.config.ts");
pub(super) const N8N_USERS: Source =
    File("n8n-io/n8n", "0082e51a", "packages/@n8n/config/src/configs/user-management.config.ts");
pub(super) const N8N_DATABASE: Source =
    File("n8n-io/n8n", "00a67983", "packages/@n8n/config/src/configs/database.config.ts");
pub(super) const N8N_GUIDE: Source =
    File("n8n-io/n8n-docs", "01b884c6", "docs/hosting/installation/docker.md");

pub(super) const EVOLUTION_IMAGE: Source =
    File("EvolutionAPI/evolution-api", "3454bec7", "Dockerfile");
pub(super) const EVOLUTION_MAIN: Source =
    File("EvolutionAPI/evolution-api", "3454bec7", "src/main.ts");
pub(super) const EVOLUTION_SETTINGS: Source =
    File("EvolutionAPI/evolution-api", "3454bec7", "src/config/env.config.ts");
pub(super) const EVOLUTION_KEYS: Source =
    File("EvolutionAPI/evolution-api", "3454bec7", "src/utils/use-multi-file-auth-state-prisma.ts");

pub(super) const CHATWOOT_IMAGE: Source =
    File("chatwoot/chatwoot", "02cf698f", "docker/Dockerfile");
pub(super) const CHATWOOT_SETTINGS: Source = File("chatwoot/chatwoot", "33c38c8e", ".env.example");
pub(super) const CHATWOOT_MAILER: Source =
    File("chatwoot/chatwoot", "2360b6c5", "config/initializers/mailer.rb");
pub(super) const CHATWOOT_STACK: Source =
    File("chatwoot/chatwoot", "02149493", "docker-compose.production.yaml");
pub(super) const CHATWOOT_IGNORED: Source = File("chatwoot/chatwoot", "00e7b4ed", ".gitignore");
pub(super) const CHATWOOT_STORAGE: Source =
    File("chatwoot/chatwoot", "0ce0960b", "config/storage.yml");

pub(super) const TYPEBOT_DEMANDS: Source =
    File("baptisteArno/typebot.io", "v2.17.0", "packages/env/env.ts");
pub(super) const TYPEBOT_2_IMAGE: Source =
    File("baptisteArno/typebot.io", "fa191fde", "Dockerfile");
pub(super) const TYPEBOT_IMAGE: Source = File("baptisteArno/typebot.io", "830ba713", "Dockerfile");
pub(super) const TYPEBOT_SETTINGS: Source =
    File("baptisteArno/typebot.io", "830ba713", "packages/env/src/index.ts");
pub(super) const TYPEBOT_EXAMPLE: Source =
    File("baptisteArno/typebot.io", "830ba713", ".env.example");

pub(super) const GHOST_IMAGE: Source =
    File("docker-library/ghost", "fdba3d80", "5/debian/Dockerfile");
pub(super) const GHOST_4_IMAGE: Source =
    File("docker-library/ghost", "e1fa09b8", "4/debian/Dockerfile");
pub(super) const GHOST_ENTRY: Source =
    File("docker-library/ghost", "fdba3d80", "5/debian/docker-entrypoint.sh");
pub(super) const GHOST_GUIDE: Source = File("docker-library/docs", "00475079", "ghost/content.md");
pub(super) const GHOST_LOADER: Source =
    File("TryGhost/Ghost", "048089b4", "ghost/core/core/shared/config/loader.js");
pub(super) const GHOST_CHECKS: Source =
    File("TryGhost/Ghost", "02877a2c", "ghost/core/core/shared/config/utils.js");
pub(super) const GHOST_MAILER: Source =
    File("TryGhost/Ghost", "0214c771", "ghost/core/core/server/services/mail/GhostMailer.js");

pub(super) const NEXTCLOUD_IMAGE: Source =
    File("nextcloud/docker", "4de1eed6", "Dockerfile-debian.template");
pub(super) const NEXTCLOUD_ENTRY: Source =
    File("nextcloud/docker", "4de1eed6", "docker-entrypoint.sh");
pub(super) const NEXTCLOUD_MAIL: Source =
    File("nextcloud/docker", "4de1eed6", ".config/smtp.config.php");
pub(super) const NEXTCLOUD_GUIDE: Source = File("nextcloud/docker", "4de1eed6", "README.md");

pub(super) const KEYCLOAK_IMAGE: Source =
    File("keycloak/keycloak", "0463815b", "quarkus/container/Dockerfile");
pub(super) const KEYCLOAK_GUIDE: Source =
    File("keycloak/keycloak", "0202f5aa", "docs/guides/server/containers.adoc");
pub(super) const KEYCLOAK_SETTINGS: Source =
    File("keycloak/keycloak", "01a8d4fa", "docs/guides/server/configuration.adoc");
pub(super) const KEYCLOAK_FOLDERS: Source =
    File("keycloak/keycloak", "04511c25", "docs/guides/server/directory-structure.adoc");
pub(super) const KEYCLOAK_HTTP: Source = File(
    "keycloak/keycloak",
    "008e27bd",
    "quarkus/runtime/src/main/java/org/keycloak/quarkus/runtime/configuration/mappers/\
     HttpPropertyMappers.java",
);
pub(super) const KEYCLOAK_HOSTNAME: Source = File(
    "keycloak/keycloak",
    "110a6242",
    "services/src/main/java/org/keycloak/url/HostnameV2ProviderFactory.java",
);
pub(super) const KEYCLOAK_PROXY: Source = File(
    "keycloak/keycloak",
    "1fac0fe3",
    "quarkus/config-api/src/main/java/org/keycloak/config/ProxyOptions.java",
);
pub(super) const KEYCLOAK_ADMIN: Source = File(
    "keycloak/keycloak",
    "1796d79a",
    "quarkus/config-api/src/main/java/org/keycloak/config/BootstrapAdminOptions.java",
);
pub(super) const KEYCLOAK_DATABASE: Source = File(
    "keycloak/keycloak",
    "08d51f8a",
    "quarkus/config-api/src/main/java/org/keycloak/config/database/Database.java",
);
pub(super) const KEYCLOAK_CURL: Source = Report("keycloak/keycloak", 17438);
