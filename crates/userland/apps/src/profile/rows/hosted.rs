//! The rows of the apps that log into a database.

use crate::profile::Fact::*;
use crate::profile::Profile;
use crate::profile::Source::{self, *};
use crate::profile::Writers::{Many, One};
use crate::profile::condition::Condition::{self, *};
use crate::profile::condition::{Variable, fixed};

pub(super) const ALL: &[&Profile] =
    &[&WORDPRESS, &N8N, &EVOLUTION, &CHATWOOT, &TYPEBOT, &GHOST, &NEXTCLOUD, &KEYCLOAK];

const NODE: (u32, u32) = (1000, 1000);
const WWW_DATA: (u32, u32) = (33, 33);
const APACHE_RUN: Variable = Variable("APACHE_RUN_DIR", "/var/run/apache2");
const NO_PID: &str = "({errno}){Why}: AH00099: could not create {folder}/apache2.pid";

pub(crate) static WORDPRESS: Profile = Profile {
    images: &["wordpress"],
    facts: &[
        Tools(&["curl", "ps", "top"]).by(Memory),
        Folder("/var/www/html", WWW_DATA, 0o1777).by(Memory),
        Folder(APACHE_RUN.1, WWW_DATA, 0o1777).by(Memory),
        Writes { folder: APACHE_RUN, says: NO_PID }.by(Memory),
        Reads(&["WORDPRESS_*", "APACHE_*"]).by(Memory),
        Variables(&["*_DB_HOST*", "*_DB_USER*", "*_DB_PASSWORD*", "*_DB_NAME*"]).by(Model),
        Variables(&["*_TABLE_PREFIX", "*_DEBUG", "*_KEY", "*_KEY_FILE", "*_SALT*"]).by(Memory),
        Options(&["apache2-foreground", "php-fpm"]).by(Model),
        Configuration(&["/etc/apache2*", "*/wp-config.php", "*/.htaccess"]).by(Memory),
        Keeps(fixed("/var/www/html/wp-content"), Many).by(Memory).when(Not(&Word("wp"))),
        Disposable(&["/usr/local/etc/*", "/etc/*", "/var/log*"]).by(Memory),
        AnyWord(&["WORDPRESS_*_KEY", "WORDPRESS_*_SALT", "WORDPRESS_TABLE_PREFIX"]).by(Memory),
    ],
};

const N8N_IMAGE: Source = File("n8n-io/n8n", "docker/images/n8n/Dockerfile");
const N8N_SETTINGS: Source =
    File("n8n-io/n8n", "packages/core/src/instance-settings/instance-settings.ts");
const N8N_FOLDER: &str = "/home/node/.n8n";
const N8N_CONFIG: &str = "/home/node/.n8n/config";
const N8N_AT_HOME: Condition = Is(Variable("N8N_USER_FOLDER", "/home/node"), &["/home/node"]);

const N8N_ON_SQLITE: Condition =
    All(&[Is(Variable("DB_TYPE", "sqlite"), &["sqlite"]), Not(&Set(&["DB_TYPE_FILE"]))]);
/// Without this, the key to the stored credentials is only in its folder.
const N8N_HAS_KEY: Condition =
    Any(&[Set(&["N8N_ENCRYPTION_KEY"]), Set(&["N8N_ENCRYPTION_KEY_FILE"])]);

pub(crate) static N8N: Profile = Profile {
    images: &["n8nio/n8n", "docker.n8n.io/n8nio/n8n"],
    facts: &[
        Tools(&[]).by(Memory),
        User("node", 1000, 1000).by(N8N_IMAGE).when(Since(&[1])),
        Folder("/home/node", NODE, 0o755).by(N8N_IMAGE),
        Folder(N8N_FOLDER, NODE, 0o755).by(N8N_IMAGE),
        // The two checks of the key came during 1.x, so their versions are late on purpose.
        Refuses(
            "Error: Failed to start worker because of missing encryption key. Please set the \
             `N8N_ENCRYPTION_KEY` env var when starting the worker.",
        )
        .by(N8N_SETTINGS)
        .when(All(&[
            Since(&[1, 70]),
            Word("worker"),
            N8N_AT_HOME,
            Not(&Any(&[Set(&["N8N_ENCRYPTION_KEY"]), Exists(fixed(N8N_CONFIG))])),
        ])),
        Writes { folder: fixed(N8N_FOLDER), says: "Error: {ERRNO}: {why}, open '{folder}/config'" }
            .by(N8N_SETTINGS)
            .when(N8N_AT_HOME),
        KeepsKey {
            key: Variable("N8N_ENCRYPTION_KEY", ""),
            file: N8N_CONFIG,
            says: "Error: Mismatching encryption keys. The encryption key in the settings file \
                   /home/node/.n8n/config does not match the N8N_ENCRYPTION_KEY env var.",
        }
        .by(N8N_SETTINGS)
        .when(All(&[Since(&[1, 30]), N8N_AT_HOME])),
        Ipv6(true).by(Memory).when(All(&[Since(&[1, 100]), Not(&Set(&["N8N_LISTEN_ADDRESS"]))])),
        Reads(&["N8N_*", "DB_*", "QUEUE_*", "EXECUTIONS_MODE", "NODE_OPTIONS", "EXTERNAL_*"])
            .by(Memory),
        Variables(&["DB_TYPE"])
            .by(Model)
            .when(Is(Variable("DB_TYPE", "sqlite"), &["sqlite", "postgresdb"])),
        Variables(&["DB_POSTGRESDB_HOST*", "DB_POSTGRESDB_PORT*", "DB_POSTGRESDB_USER*"]).by(Model),
        Variables(&["DB_POSTGRESDB_PASSWORD*", "DB_POSTGRESDB_DATABASE*", "EXECUTIONS_MODE"])
            .by(Model),
        Variables(&["QUEUE_BULL_REDIS_HOST", "QUEUE_BULL_REDIS_PORT"]).by(Model),
        Variables(&["QUEUE_BULL_REDIS_PASSWORD*", "QUEUE_HEALTH_CHECK_*", "N8N_PORT"]).by(Model),
        Variables(&["N8N_ENCRYPTION_KEY*"]).by(Model),
        Variables(&["N8N_HOST", "N8N_PROTOCOL", "N8N_EDITOR_BASE_URL", "N8N_PROXY_HOPS"])
            .by(Memory),
        Variables(&["N8N_SECURE_COOKIE", "N8N_BASIC_AUTH_*", "N8N_SMTP_*", "N8N_EMAIL_MODE"])
            .by(Memory),
        Variables(&["N8N_LOG_LEVEL", "N8N_METRICS*", "N8N_DIAGNOSTICS_*", "N8N_RUNNERS_ENABLED"])
            .by(Memory),
        Variables(&["N8N_ENFORCE_SETTINGS_*", "N8N_*_PACKAGES*", "N8N_PAYLOAD_SIZE_MAX"])
            .by(Memory),
        Variables(&["N8N_BLOCK_*", "N8N_PERSONALIZATION_*", "N8N_VERSION*", "N8N_TEMPLATES_*"])
            .by(Memory),
        Variables(&["N8N_USER_MANAGEMENT_*", "N8N_GIT_*", "N8N_HIRING_*", "QUEUE_BULL_REDIS_DB"])
            .by(Memory),
        Variables(&["DB_POSTGRESDB_SCHEMA", "DB_SQLITE_*"]).by(Memory),
        Options(&["start", "worker", "webhook"]).by(Model),
        Options(&["--concurrency"]).by(Memory),
        Configuration(&["/usr/local/*", "/home/node/.cache*"]).by(Memory),
        Keeps(fixed(N8N_FOLDER), One).by(Memory).when(All(&[
            Since(&[1]),
            N8N_AT_HOME,
            N8N_ON_SQLITE,
        ])),
        Keeps(fixed(N8N_FOLDER), Many).by(Memory).when(All(&[
            Since(&[1]),
            N8N_AT_HOME,
            Not(&Any(&[N8N_ON_SQLITE, N8N_HAS_KEY])),
        ])),
        MayKeep(fixed(N8N_FOLDER), Many).by(Memory).when(All(&[
            N8N_AT_HOME,
            N8N_HAS_KEY,
            Not(&Any(&[N8N_ON_SQLITE, Is(Variable("EXECUTIONS_MODE", ""), &["queue"])])),
        ])),
        Disposable(&[N8N_FOLDER]).by(Memory).when(All(&[N8N_HAS_KEY, Not(&N8N_ON_SQLITE)])),
        Disposable(&["/home/node/.cache*"]).by(Memory),
        AnyWord(&["N8N_ENCRYPTION_KEY*"]).by(Memory),
    ],
};

const EVOLUTION_KEYS: Source =
    File("EvolutionAPI/evolution-api", "src/utils/use-multi-file-auth-state-prisma.ts");

pub(crate) static EVOLUTION: Profile = Profile {
    images: &["atendai/evolution-api", "evoapicloud/evolution-api"],
    facts: &[
        Tools(&[]).by(File("EvolutionAPI/evolution-api", "Dockerfile")),
        Ipv6(true).by(Memory),
        // Its many other variables concern WhatsApp and integrations, which come after the start.
        Reads(&["SERVER_*", "DATABASE_*", "CACHE_*", "PROVIDER_ENABLED", "NODE_OPTIONS"])
            .by(Memory),
        Variables(&["SERVER_PORT", "DATABASE_PROVIDER", "DATABASE_CONNECTION_*", "CACHE_*"])
            .by(Model),
        Variables(&["SERVER_URL", "SERVER_NAME", "SERVER_DISABLE_*", "DATABASE_ENABLED"])
            .by(Memory),
        Variables(&["DATABASE_SAVE_*", "DATABASE_DELETE_*"]).by(Memory),
        Variables(&["SERVER_TYPE"]).by(Memory).when(Is(Variable("SERVER_TYPE", ""), &["http"])),
        Variables(&["PROVIDER_ENABLED"])
            .by(Memory)
            .when(Is(Variable("PROVIDER_ENABLED", ""), &["false"])),
        Configuration(&["/evolution", "*/.env", "/evolution/dist*", "*/prisma*"]).by(Memory),
        // With Redis, the keys of the sessions are not in files.
        MayKeep(fixed("/evolution/instances"), Many)
            .by(EVOLUTION_KEYS)
            .when(Not(&Is(Variable("CACHE_REDIS_ENABLED", ""), &["true"]))),
    ],
};

const IN_PRODUCTION: Condition = Is(Variable("RAILS_ENV", "production"), &["production"]);

pub(crate) static CHATWOOT: Profile = Profile {
    images: &["chatwoot/chatwoot"],
    facts: &[
        Tools(&[]).by(File("chatwoot/chatwoot", "docker/Dockerfile")),
        Refuses("Missing `secret_key_base` for 'production' environment (ArgumentError)")
            .by(Report("chatwoot/chatwoot", 299))
            .when(All(&[
                IN_PRODUCTION,
                Not(&Any(&[Word("install"), Word("check")])),
                Not(&Any(&[Set(&["SECRET_KEY_BASE"]), Exists(fixed("/app/.env"))])),
            ])),
        Ipv6(false).by(Memory).when(Is(Variable("-b", "0.0.0.0"), &["0.0.0.0"])),
        Reads(&[
            "POSTGRES_*",
            "REDIS_*",
            "RAILS_*",
            "ACTIVE_*",
            "DATABASE_URL",
            "SECRET_KEY_BASE",
            "PORT",
        ])
        .by(Memory),
        Variables(&["POSTGRES_*", "DATABASE_URL", "REDIS_URL", "REDIS_PASSWORD", "PORT"]).by(Model),
        Variables(&["SECRET_KEY_BASE"]).by(Model),
        Variables(&["RAILS_LOG_*", "RAILS_MAX_THREADS", "RAILS_INBOUND_*", "REDIS_OPENSSL_*"])
            .by(Memory),
        Variables(&["RAILS_ENV"]).by(Model).when(IN_PRODUCTION),
        Variables(&["ACTIVE_STORAGE_SERVICE"])
            .by(Memory)
            .when(Is(Variable("ACTIVE_STORAGE_SERVICE", "local"), &["local"])),
        Options(&["bundle", "*rails", "*rails.sh"]).by(Model),
        Options(&["-C"]).by(Memory),
        Options(&["-p"]).by(Model).when(Is(Variable("-p", ""), &["3000"])),
        Options(&["-b"]).by(Model).when(Is(Variable("-b", ""), &["0.0.0.0"])),
        Configuration(&["/app", "/app/.env", "/app/config*", "*.rb"]).by(Memory),
        // A task that only prepares the database needs no volume.
        MayKeep(fixed("/app/storage"), Many)
            .by(File("chatwoot/chatwoot", "config/storage.yml"))
            .when(Is(Variable("ACTIVE_STORAGE_SERVICE", "local"), &["local"])),
        Disposable(&["/app/log*", "/app/tmp*"]).by(Memory),
        AnyWord(&["SECRET_KEY_BASE"]).by(Memory),
    ],
};

const TYPEBOT_DEMANDS: Source = Report("baptisteArno/typebot.io", 969);

pub(crate) static TYPEBOT: Profile = Profile {
    images: &["baptistearno/typebot-builder", "baptistearno/typebot-viewer"],
    facts: &[
        // The file that was read is of version 2, and later images are built in another way.
        Tools(&[]).by(File("baptisteArno/typebot.io", "Dockerfile")).when(Before(&[3])),
        Refuses("Invalid environment variables: { DATABASE_URL: [ 'Required' ] }")
            .by(TYPEBOT_DEMANDS)
            .when(Not(&Set(&["DATABASE_URL"]))),
        Refuses("Invalid environment variables: { ENCRYPTION_SECRET: [ 'Required' ] }")
            .by(TYPEBOT_DEMANDS)
            .when(Not(&Set(&["ENCRYPTION_SECRET"]))),
        Refuses(
            "Invalid environment variables: { ENCRYPTION_SECRET: [ 'String must contain exactly \
             32 character(s)' ] }",
        )
        .by(Report("baptisteArno/typebot.io", 516))
        .when(Not(&Is(Variable("ENCRYPTION_SECRET", ""), &["????????????????????????????????"]))),
        Refuses("Invalid environment variables: { NEXTAUTH_URL: [ 'Required' ] }")
            .by(TYPEBOT_DEMANDS)
            .when(All(&[Since(&[2, 18]), Not(&Set(&["NEXTAUTH_URL"]))])),
        Refuses("Invalid environment variables: { NEXT_PUBLIC_VIEWER_URL: [ 'Required' ] }")
            .by(TYPEBOT_DEMANDS)
            .when(Not(&Set(&["NEXT_PUBLIC_VIEWER_URL"]))),
        Reads(&["*"]).by(Memory),
        Variables(&["DATABASE_URL", "ENCRYPTION_SECRET", "PORT"]).by(Model),
        Variables(&["NEXTAUTH_URL"]).by(Memory).when(Is(Variable("NEXTAUTH_URL", ""), &["http*"])),
        Variables(&["NEXT_PUBLIC_*", "NEXTAUTH_URL_INTERNAL", "ADMIN_EMAIL", "DISABLE_SIGNUP"])
            .by(Memory),
        Variables(&["DEFAULT_WORKSPACE_PLAN", "SMTP_*", "S3_*", "GOOGLE_*", "GITHUB_*", "DEBUG"])
            .by(Memory),
        Variables(&["NODE_OPTIONS"])
            .by(Memory)
            .when(Is(Variable("NODE_OPTIONS", ""), &["--no-node-snapshot"])),
        Configuration(&["/app*"]).by(Memory),
    ],
};

const GHOST_IMAGE: Source = File("docker-library/ghost", "5/debian/Dockerfile");
const GHOST_CONTENT: Variable = Variable("paths__contentPath", "/var/lib/ghost/content");

const GHOST_ON_SQLITE: Condition = Is(Variable("database__client", ""), &["sqlite*"]);

pub(crate) static GHOST: Profile = Profile {
    images: &["ghost"],
    facts: &[
        Tools(&[]).by(GHOST_IMAGE),
        Folder(GHOST_CONTENT.1, NODE, 0o1777).by(GHOST_IMAGE),
        Writes {
            folder: GHOST_CONTENT,
            says: "mkdir: cannot create directory '{folder}/themes': {Why}",
        }
        .by(Memory),
        Refuses("Error: URL in config must be provided with protocol")
            .by(Memory)
            .when(All(&[Since(&[2]), Not(&Is(Variable("url", "http://"), &["http*://*"]))])),
        Ipv6(true).by(GHOST_IMAGE).when(All(&[Since(&[5, 22]), Not(&Set(&["server__host"]))])),
        Reads(&["*__*", "url", "NODE_*", "GHOST_CONTENT"]).by(Memory),
        Variables(&["url", "NODE_ENV", "server__port", "database__client", "database__*__host"])
            .by(Model),
        Variables(&["database__*__port", "database__*__user", "database__*__password"]).by(Model),
        Variables(&["database__*__database"]).by(Model),
        Variables(&["mail__*", "privacy__*", "security__*", "database__*__filename"]).by(Memory),
        Options(&["node"]).by(Model),
        Configuration(&["/var/lib/ghost/config.*", "/var/lib/ghost/current*"]).by(GHOST_IMAGE),
        Keeps(GHOST_CONTENT, One).by(Memory).when(GHOST_ON_SQLITE),
        Keeps(GHOST_CONTENT, Many)
            .by(Memory)
            .when(Not(&Any(&[GHOST_ON_SQLITE, Set(&["storage__active"])]))),
        Disposable(&["/var/lib/ghost/config.*"]).by(Memory),
    ],
};

pub(crate) static NEXTCLOUD: Profile = Profile {
    images: &["nextcloud"],
    facts: &[
        Tools(&["curl", "ps", "top"]).by(Memory),
        Folder("/var/www/html", WWW_DATA, 0o1777).by(Memory),
        Folder(APACHE_RUN.1, WWW_DATA, 0o1777).by(Memory),
        Writes {
            folder: fixed("/var/www/html"),
            says: "/entrypoint.sh: cannot create {folder}/nextcloud-init-sync.lock: {Why}",
        }
        .by(Memory)
        .when(Since(&[25])),
        Writes { folder: APACHE_RUN, says: NO_PID }.by(Memory),
        Stamp(fixed("/var/www/html"), "version.php").by(Model),
        Refuses(
            "Can't start Nextcloud because the version of the data ({made}) is higher than the \
             docker image version ({v}) and downgrading is not supported.",
        )
        .by(Memory)
        .when(DataIsNewer),
        Refuses("Can't start Nextcloud because upgrading from {made} to {v} is not supported.")
            .by(Memory)
            .when(DataSkipsMajor),
        Reads(&["NEXTCLOUD_*", "MYSQL_*", "POSTGRES_*", "REDIS_*", "OBJECTSTORE_*", "APACHE_*"])
            .by(Memory),
        Variables(&["NEXTCLOUD_ADMIN_*", "MYSQL_*", "POSTGRES_*", "REDIS_HOST*"]).by(Model),
        Variables(&["NEXTCLOUD_TRUSTED_*", "APACHE_DISABLE_REWRITE_IP", "APACHE_BODY_LIMIT"])
            .by(Memory),
        Options(&["apache2-foreground", "php-fpm", "/cron.sh"]).by(Model),
        Configuration(&["/etc/apache2*", "*config.php", "/docker-entrypoint-hooks.d*"]).by(Memory),
        Keeps(Variable("NEXTCLOUD_DATA_DIR", "/var/www/html/data"), Many)
            .by(Memory)
            .when(Not(&Any(&[Set(&["OBJECTSTORE_S3_BUCKET"]), Set(&["OBJECTSTORE_SWIFT_URL"])]))),
        MayKeep(fixed("/var/www/html/config"), Many).by(Memory),
        Disposable(&["/usr/local/etc/*", "/etc/*", "/var/log*"]).by(Memory),
        AnyWord(&["NEXTCLOUD_ADMIN_*"]).by(Memory),
    ],
};

const KEYCLOAK_IMAGE: Source = File("keycloak/keycloak", "quarkus/container/Dockerfile");

/// The lab reads no file of Keycloak's, so it refuses only a start in production that has none.
const BARE_START: Condition = All(&[
    Word("start"),
    Not(&Exists(fixed("/opt/keycloak/conf"))),
    Not(&Any(&[Set(&["--config-file"]), Set(&["-cf"]), Set(&["KC_CONFIG_FILE"])])),
]);

const HAS_LISTENER: Condition = Any(&[
    Is(Variable("KC_HTTP_ENABLED", ""), &["true", "True", "TRUE"]),
    Is(Variable("--http-enabled", ""), &["true"]),
    Set(&["KC_HTTPS_CERTIFICATE_FILE"]),
    Set(&["--https-certificate-file"]),
    Set(&["KC_HTTPS_KEY_STORE_FILE"]),
    Set(&["--https-key-store-file"]),
    All(&[Before(&[26]), Any(&[Set(&["KC_PROXY"]), Set(&["--proxy"])])]),
]);

const HAS_HOSTNAME: Condition = Any(&[
    Set(&["KC_HOSTNAME"]),
    Set(&["--hostname"]),
    Is(Variable("KC_HOSTNAME_STRICT", ""), &["false", "False", "FALSE"]),
    Is(Variable("--hostname-strict", ""), &["false"]),
    All(&[Before(&[26]), Any(&[Set(&["KC_HOSTNAME_URL"]), Set(&["--hostname-url"])])]),
]);

pub(crate) static KEYCLOAK: Profile = Profile {
    images: &["quay.io/keycloak/keycloak", "keycloak/keycloak"],
    facts: &[
        Tools(&[]).by(KEYCLOAK_IMAGE).when(Since(&[21])),
        Tools(&["curl"]).by(Memory).when(Before(&[21])),
        User("keycloak", 1000, 0).by(KEYCLOAK_IMAGE),
        Folder("/opt/keycloak", (1000, 0), 0o775).by(KEYCLOAK_IMAGE),
        Folder("/opt/keycloak/data", (1000, 0), 0o775).by(KEYCLOAK_IMAGE),
        Refuses(
            "Key material not provided to setup HTTPS. Please configure your keys/certificates \
             or start the server in development mode.",
        )
        .by(Report("keycloak/keycloak", 33605))
        .when(All(&[BARE_START, Not(&HAS_LISTENER)])),
        Refuses(
            "ERROR: hostname is not configured; either configure hostname, or set \
             hostname-strict to false",
        )
        .by(Memory)
        .when(All(&[BARE_START, Not(&HAS_HOSTNAME)])),
        // Only the built-in database needs this folder, and a built image may name another.
        Writes {
            folder: fixed("/opt/keycloak/data/h2"),
            says: "ERROR: Failed to obtain JDBC connection\nERROR: Error while creating file \
                   \"{folder}\"",
        }
        .by(Memory)
        .when(All(&[
            Word("start-dev"),
            Not(&Exists(fixed("/opt/keycloak/conf"))),
            Not(&Any(&[Set(&["KC_DB"]), Set(&["--db"])])),
        ])),
        Reads(&["KC_*", "JAVA_*", "QUARKUS_*"]).by(Memory),
        Variables(&["KC_DB"])
            .by(Model)
            .when(Is(Variable("KC_DB", ""), &["postgres", "mysql", "mariadb", "dev-*"])),
        Variables(&["KC_DB_URL", "KC_DB_URL_HOST", "KC_DB_URL_PORT", "KC_DB_URL_DATABASE"])
            .by(Model),
        Variables(&["KC_DB_USERNAME", "KC_DB_PASSWORD", "KC_HTTP_*PORT", "KC_HTTP_ENABLED"])
            .by(Model),
        Variables(&["KC_HOSTNAME", "KC_HOSTNAME_STRICT*"]).by(Model),
        Variables(&["KC_BOOTSTRAP_ADMIN_*", "KC_HEALTH_ENABLED", "KC_METRICS_ENABLED"]).by(Memory),
        Variables(&["KC_PROXY", "KC_PROXY_HEADERS", "KC_LOG_LEVEL"]).by(Memory),
        Options(&["start", "start-dev", "build", "--http-enabled", "--hostname"]).by(Model),
        Options(&["--hostname-strict"]).by(Model),
        Options(&["--proxy-headers", "--health-enabled", "--import-realm"]).by(Memory),
        Configuration(&["/opt/keycloak", "*/conf*", "*/providers*", "*/data/import*"]).by(Memory),
        MayKeep(fixed("/opt/keycloak/data/h2"), One).by(Memory).when(All(&[
            Is(Variable("KC_DB", "dev-file"), &["dev-file"]),
            Is(Variable("--db", "dev-file"), &["dev-file"]),
            Not(&Any(&[Set(&["KC_DB_URL"]), Set(&["--optimized"])])),
        ])),
        Disposable(&["*/conf*", "*/themes*", "*/providers*", "*/data/import*"]).by(Memory),
        AnyWord(&["KC_BOOTSTRAP_ADMIN_USERNAME", "KC_BOOTSTRAP_ADMIN_PASSWORD"]).by(Memory),
    ],
};
