//! The rows of the apps that log into a database.

mod sources;

use self::sources::*;
use crate::profile::Fact::*;
use crate::profile::Source::{self, Model, Report};
use crate::profile::Writers::{Many, One};
use crate::profile::condition::Condition::{self, *};
use crate::profile::condition::{Variable, fixed};
use crate::profile::{Profile, Stated};

pub(super) const ALL: &[&Profile] =
    &[&WORDPRESS, &N8N, &EVOLUTION, &CHATWOOT, &TYPEBOT, &GHOST, &NEXTCLOUD, &KEYCLOAK];

/// Names or values, which may be patterns.
type List = &'static [&'static str];

pub(super) const BOOLEAN: List = &["true", "false"];
/// A number from 1 to 99999.
pub(super) const NUMBER: List = &[
    "[1-9]",
    "[1-9][0-9]",
    "[1-9][0-9][0-9]",
    "[1-9][0-9][0-9][0-9]",
    "[1-9][0-9][0-9][0-9][0-9]",
];
const NOT_EMPTY: List = &["?*"];
const URL: List = &["http://?*", "https://?*"];
const URL_IN_ANY_CASE: List = &["[Hh][Tt][Tt][Pp]://*", "[Hh][Tt][Tt][Pp][Ss]://*"];

/// A variable that is known to be harmless only with these values. With another, a note names it.
pub(super) const fn variable_with(
    name: &'static [&'static str; 1],
    values: List,
    source: Source,
) -> Stated {
    Variables(name).by(source).when(Is(Variable(name[0], ""), values))
}

/// Like [`variable_with`], for an option.
const fn option_with(name: &'static [&'static str; 1], values: List, source: Source) -> Stated {
    Options(name).by(source).when(Is(Variable(name[0], ""), values))
}

const NODE: (u32, u32) = (1000, 1000);
const WWW_DATA: (u32, u32) = (33, 33);
const APACHE_RUN: Variable = Variable("APACHE_RUN_DIR", "/var/run/apache2");
const NO_PID: &str = "({errno}){Why}: AH00099: could not create {folder}/apache2.pid";
/// The script `apache2-foreground` takes another place for that file from this variable.
const HAS_USUAL_PID: Condition = Not(&Set(&["APACHE_PID_FILE"]));

pub(crate) static WORDPRESS: Profile = Profile {
    images: &["wordpress"],
    facts: &[
        Tools(&["curl", "ps", "top"]).by(PHP_IMAGE),
        Folder("/var/www/html", WWW_DATA, 0o1777).by(PHP_IMAGE),
        Folder(APACHE_RUN.1, WWW_DATA, 0o1777).by(PHP_IMAGE),
        Writes { folder: APACHE_RUN, says: NO_PID }.by(APACHE_PID).when(HAS_USUAL_PID),
        // `PHP_INI_DIR` is a variable of the base image.
        Reads(&["WORDPRESS_*", "APACHE_*", "PHP_INI_*"]).by(WORDPRESS_ENTRY),
        // This variable holds PHP code. Of two such facts, the later one counts.
        Reads(&["*"])
            .by(WORDPRESS_CONFIG)
            .when(Is(Variable("WORDPRESS_CONFIG_EXTRA", ""), &["*getenv*", "*$_ENV*"])),
        Variables(&["*_DB_HOST*", "*_DB_USER*", "*_DB_PASSWORD*", "*_DB_NAME*"]).by(Model),
        Variables(&["WORDPRESS_DEBUG", "WORDPRESS_*_KEY*", "WORDPRESS_*_SALT*"])
            .by(WORDPRESS_CONFIG),
        Variables(&["WORDPRESS_TABLE_PREFIX"])
            .by(WORDPRESS_CONFIG)
            .when(Not(&Is(Variable("WORDPRESS_TABLE_PREFIX", ""), &["*[!A-Za-z0-9_]*"]))),
        Options(&["apache2-foreground", "php-fpm"]).by(Model),
        Configuration(&["/etc/apache2*", "/usr/local/*", "/usr/src*", "*.php", "*/.htaccess"])
            .by(WORDPRESS_IMAGE),
        Keeps(fixed("/var/www/html/wp-content"), Many).by(WORDPRESS_GUIDE).when(Not(&Word("wp"))),
        Disposable(&["/usr/local/etc/*", "/etc/apache2*", "/var/log*"]).by(PHP_IMAGE),
        AnyWord(&["WORDPRESS_*_KEY", "WORDPRESS_*_SALT"]).by(WORDPRESS_CONFIG),
    ],
};

const N8N_FOLDER: &str = "/home/node/.n8n";
const N8N_CONFIG: &str = "/home/node/.n8n/config";
const N8N_AT_HOME: Condition = Is(Variable("N8N_USER_FOLDER", "/home/node"), &["/home/node"]);

const N8N_ON_SQLITE: Condition =
    All(&[Is(Variable("DB_TYPE", "sqlite"), &["sqlite"]), Not(&Set(&["DB_TYPE_FILE"]))]);
/// Without this, the key to the stored credentials is only in its folder.
const N8N_HAS_KEY: Condition =
    Any(&[Set(&["N8N_ENCRYPTION_KEY"]), Set(&["N8N_ENCRYPTION_KEY_FILE"])]);
/// In this mode, its schema puts the files of the executions into its folder.
const N8N_STORES_FILES: Condition =
    Is(Variable("N8N_DEFAULT_BINARY_DATA_MODE", ""), &["filesystem"]);

pub(crate) static N8N: Profile = Profile {
    images: &["n8nio/n8n", "docker.n8n.io/n8nio/n8n"],
    facts: &[
        Tools(&[]).by(N8N_BASE),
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
            text: "{\n\t\"encryptionKey\": {key}\n}\n",
            says: "Error: Mismatching encryption keys. The encryption key in the settings file \
                   /home/node/.n8n/config does not match the N8N_ENCRYPTION_KEY env var.",
        }
        .by(N8N_SETTINGS)
        .when(All(&[Since(&[1, 30]), N8N_AT_HOME])),
        Ipv6(true)
            .by(N8N_SERVER)
            .when(All(&[Since(&[1, 100]), Not(&Set(&["N8N_LISTEN_ADDRESS"]))])),
        // `NODE*` stands for its `NODES_*` and for the variables of Node.js.
        // The schema lacks `WEBHOOK_URL`, which the source of the next fact reads.
        Reads(&[
            "N8N_*",
            "DB_*",
            "QUEUE_*",
            "EXECUTIONS_*",
            "EXTERNAL_*",
            "NODE*",
            "CREDENTIALS_*",
            "WORKFLOWS_*",
            "GENERIC_TIMEZONE",
            "WEBHOOK_URL",
        ])
        .by(N8N_SCHEMA),
        Variables(&["WEBHOOK_URL"]).by(N8N_ADDRESSES),
        AnyWord(&["WEBHOOK_URL"]).by(N8N_ADDRESSES),
        Variables(&["DB_TYPE"])
            .by(Model)
            .when(Is(Variable("DB_TYPE", "sqlite"), &["sqlite", "postgresdb"])),
        Variables(&["DB_POSTGRESDB_HOST*", "DB_POSTGRESDB_PORT*", "DB_POSTGRESDB_USER*"]).by(Model),
        Variables(&["DB_POSTGRESDB_PASSWORD*", "DB_POSTGRESDB_DATABASE*"]).by(Model),
        variable_with(&["EXECUTIONS_MODE"], &["regular", "queue"], N8N_SCHEMA),
        Variables(&["QUEUE_BULL_REDIS_HOST", "QUEUE_BULL_REDIS_PORT"]).by(Model),
        Variables(&["QUEUE_BULL_REDIS_PASSWORD*", "QUEUE_HEALTH_CHECK_PORT", "N8N_PORT"]).by(Model),
        variable_with(&["QUEUE_HEALTH_CHECK_ACTIVE"], &["true"], N8N_SCHEMA),
        // The cited version takes no key from `N8N_ENCRYPTION_KEY_FILE`.
        Variables(&["N8N_ENCRYPTION_KEY"]).by(N8N_SETTINGS),
        Variables(&["N8N_HOST", "N8N_EDITOR_BASE_URL", "N8N_PROXY_HOPS"]).by(N8N_SERVER),
        variable_with(&["N8N_PROTOCOL"], &["http", "https"], N8N_SCHEMA),
        variable_with(&["NODE_ENV"], &["production"], N8N_IMAGE),
        Variables(&["N8N_SECURE_COOKIE"]).by(N8N_COOKIE),
        // These lists leave out the names with `_FILE`, because n8n ends if the file is missing.
        Variables(&["N8N_SMTP_HOST", "N8N_SMTP_PORT", "N8N_SMTP_USER", "N8N_SMTP_PASS"])
            .by(N8N_USERS),
        Variables(&["N8N_SMTP_SSL", "N8N_SMTP_STARTTLS", "N8N_SMTP_SENDER"]).by(N8N_USERS),
        Variables(&["N8N_USER_MANAGEMENT_JWT_SECRET", "N8N_USER_MANAGEMENT_JWT_*_HOURS"])
            .by(N8N_USERS),
        variable_with(&["N8N_EMAIL_MODE"], &["smtp"], N8N_SCHEMA),
        variable_with(
            &["N8N_LOG_LEVEL"],
            &["error", "warn", "info", "debug", "silent"],
            N8N_SCHEMA,
        ),
        Variables(&["N8N_METRICS", "N8N_METRICS_INCLUDE_*", "N8N_DIAGNOSTICS_ENABLED"])
            .by(N8N_SCHEMA),
        variable_with(&["N8N_RUNNERS_ENABLED"], &["true"], N8N_GUIDE),
        Variables(&["N8N_ENFORCE_SETTINGS_FILE_PERMISSIONS"]).by(N8N_SETTINGS),
        Variables(&["N8N_COMMUNITY_PACKAGES_ENABLED", "GENERIC_TIMEZONE", "EXECUTIONS_DATA_PRUNE"])
            .by(N8N_SCHEMA),
        variable_with(&["N8N_PAYLOAD_SIZE_MAX"], NUMBER, N8N_SCHEMA),
        variable_with(&["EXECUTIONS_DATA_MAX_AGE"], NUMBER, N8N_SCHEMA),
        Variables(&["N8N_BLOCK_FILE_*", "N8N_PERSONALIZATION_*", "N8N_VERSION_NOTIFICATIONS_*"])
            .by(N8N_SCHEMA),
        Variables(&["N8N_TEMPLATES_*", "N8N_HIRING_*"]).by(N8N_SCHEMA),
        Variables(&["N8N_BASIC_AUTH_*"])
            .by(N8N_SCHEMA)
            .when(Any(&[Since(&[1]), Set(&["N8N_BASIC_AUTH_USER", "N8N_BASIC_AUTH_PASSWORD"])])),
        variable_with(&["QUEUE_BULL_REDIS_DB"], &["[0-9]"], N8N_SCHEMA),
        variable_with(&["DB_POSTGRESDB_SCHEMA"], &["public"], N8N_DATABASE),
        Variables(&["DB_SQLITE_POOL_SIZE", "DB_SQLITE_VACUUM_ON_STARTUP"]).by(N8N_DATABASE),
        Options(&["start", "worker", "webhook"]).by(Model),
        option_with(&["--concurrency"], NUMBER, N8N_WORKER),
        Configuration(&[
            "/usr/local/*",
            "/home/node/.cache*",
            "/home/node/.n8n/*",
            "/docker-entrypoint.sh",
            "/etc/n8n-*",
        ])
        .by(N8N_IMAGE),
        Keeps(fixed(N8N_FOLDER), One).by(N8N_GUIDE).when(All(&[
            Since(&[1]),
            N8N_AT_HOME,
            N8N_ON_SQLITE,
        ])),
        Keeps(fixed(N8N_FOLDER), Many).by(N8N_GUIDE).when(All(&[
            Since(&[1]),
            N8N_AT_HOME,
            Not(&Any(&[N8N_ON_SQLITE, N8N_HAS_KEY])),
        ])),
        MayKeep(fixed(N8N_FOLDER), Many).by(N8N_GUIDE).when(All(&[
            N8N_AT_HOME,
            N8N_HAS_KEY,
            Not(&Any(&[N8N_ON_SQLITE, Is(Variable("EXECUTIONS_MODE", ""), &["queue"])])),
        ])),
        Disposable(&[N8N_FOLDER])
            .by(N8N_GUIDE)
            .when(All(&[N8N_HAS_KEY, Not(&Any(&[N8N_ON_SQLITE, N8N_STORES_FILES]))])),
        Disposable(&["/home/node/.cache*"]).by(N8N_SETTINGS),
        AnyWord(&["N8N_ENCRYPTION_KEY"]).by(N8N_SETTINGS),
    ],
};

pub(crate) static EVOLUTION: Profile = Profile {
    images: &["atendai/evolution-api", "evoapicloud/evolution-api"],
    facts: &[
        Tools(&[]).by(EVOLUTION_IMAGE),
        Ipv6(true).by(EVOLUTION_MAIN),
        // It reads some forty families of variables, and connects to their brokers at its start.
        Reads(&["*"]).by(EVOLUTION_SETTINGS),
        Variables(&["SERVER_PORT", "DATABASE_PROVIDER", "DATABASE_CONNECTION_URI"]).by(Model),
        Variables(&["CACHE_REDIS_ENABLED", "CACHE_REDIS_URI"]).by(Model),
        Variables(&["CACHE_LOCAL_*", "CACHE_REDIS_PREFIX_KEY", "CACHE_REDIS_SAVE_INSTANCES"])
            .by(EVOLUTION_SETTINGS),
        Variables(&["SERVER_URL", "SERVER_NAME", "SERVER_DISABLE_*", "DATABASE_*_CLIENT_NAME"])
            .by(EVOLUTION_SETTINGS),
        Variables(&["AUTHENTICATION_*", "CONFIG_SESSION_*", "QRCODE_*", "DEL_*", "LANGUAGE"])
            .by(EVOLUTION_SETTINGS),
        Variables(&["WEBHOOK_*", "*_EVENTS_*", "WA_BUSINESS_*", "TYPEBOT_*", "OPENAI_*", "DIFY_*"])
            .by(EVOLUTION_SETTINGS),
        variable_with(&["RABBITMQ_ENABLED"], &["false"], EVOLUTION_SETTINGS),
        variable_with(&["SQS_ENABLED"], &["false"], EVOLUTION_SETTINGS),
        variable_with(&["S3_ENABLED"], &["false"], EVOLUTION_SETTINGS),
        Variables(&["DATABASE_SAVE_*", "DATABASE_DELETE_*"]).by(EVOLUTION_SETTINGS),
        Variables(&["SERVER_TYPE"])
            .by(EVOLUTION_SETTINGS)
            .when(Is(Variable("SERVER_TYPE", ""), &["http"])),
        Variables(&["PROVIDER_ENABLED"])
            .by(EVOLUTION_SETTINGS)
            .when(Is(Variable("PROVIDER_ENABLED", ""), &["false"])),
        Configuration(&[
            "/evolution",
            "*/.env",
            "/evolution/dist*",
            "*/prisma*",
            "/evolution/Docker*",
            "/evolution/node_modules*",
            "/evolution/*.js*",
        ])
        .by(EVOLUTION_IMAGE),
        AnyWord(&["AUTHENTICATION_API_KEY", "SERVER_URL"]).by(EVOLUTION_SETTINGS),
        // With Redis, the keys of the sessions are not in files. The image's `.env` turns it on.
        MayKeep(fixed("/evolution/instances"), Many)
            .by(EVOLUTION_KEYS)
            .when(Not(&Is(Variable("CACHE_REDIS_ENABLED", "true"), &["true"]))),
    ],
};

const IN_PRODUCTION: Condition = Is(Variable("RAILS_ENV", "production"), &["production"]);

pub(crate) static CHATWOOT: Profile = Profile {
    images: &["chatwoot/chatwoot"],
    facts: &[
        Tools(&[]).by(CHATWOOT_IMAGE),
        Refuses("Missing `secret_key_base` for 'production' environment (ArgumentError)")
            .by(Report("chatwoot/chatwoot", 299))
            .when(All(&[
                IN_PRODUCTION,
                Not(&Any(&[Word("install"), Word("check")])),
                Not(&Any(&[Set(&["SECRET_KEY_BASE"]), Exists(fixed("/app/.env"))])),
            ])),
        Ipv6(false).by(CHATWOOT_STACK).when(Is(Variable("-b", "0.0.0.0"), &["0.0.0.0"])),
        Reads(&["*"]).by(CHATWOOT_SETTINGS),
        Variables(&["POSTGRES_HOST", "POSTGRES_PORT", "POSTGRES_USERNAME", "POSTGRES_PASSWORD"])
            .by(Model),
        Variables(&["POSTGRES_DATABASE", "DATABASE_URL", "REDIS_URL", "REDIS_PASSWORD", "PORT"])
            .by(Model),
        Variables(&["SECRET_KEY_BASE"]).by(Model),
        Variables(&["RAILS_LOG_TO_STDOUT", "RAILS_INBOUND_*", "ENABLE_ACCOUNT_SIGNUP", "MAILER_*"])
            .by(CHATWOOT_SETTINGS),
        Variables(&["SMTP_*"]).by(CHATWOOT_MAILER),
        variable_with(&["RAILS_MAX_THREADS"], NUMBER, CHATWOOT_SETTINGS),
        variable_with(&["FRONTEND_URL"], URL, CHATWOOT_SETTINGS),
        variable_with(&["NODE_ENV"], &["production"], CHATWOOT_STACK),
        variable_with(&["INSTALLATION_ENV"], &["docker"], CHATWOOT_STACK),
        Variables(&["RAILS_ENV"]).by(Model).when(IN_PRODUCTION),
        Variables(&["ACTIVE_STORAGE_SERVICE"])
            .by(CHATWOOT_SETTINGS)
            .when(Is(Variable("ACTIVE_STORAGE_SERVICE", "local"), &["local"])),
        Options(&["bundle", "*rails", "*rails.sh"]).by(Model),
        option_with(&["-C"], &["config/sidekiq.yml"], CHATWOOT_STACK),
        option_with(&["-p"], &["3000"], CHATWOOT_STACK),
        option_with(&["-b"], &["0.0.0.0"], CHATWOOT_STACK),
        Configuration(&[
            "/app",
            "/app/.env",
            "/app/app*",
            "/app/bin*",
            "/app/lib*",
            "/app/config*",
            "/app/docker*",
            "/app/Gemfile*",
            "/gems*",
            "*.rb",
        ])
        .by(CHATWOOT_IMAGE),
        // A task that only prepares the database needs no volume.
        MayKeep(fixed("/app/storage"), Many)
            .by(CHATWOOT_STORAGE)
            .when(Is(Variable("ACTIVE_STORAGE_SERVICE", "local"), &["local"])),
        Disposable(&["/app/log*", "/app/tmp*"]).by(CHATWOOT_IGNORED),
        AnyWord(&["SECRET_KEY_BASE"]).by(CHATWOOT_IMAGE),
        AnyWord(&["SMTP_USERNAME", "SMTP_PASSWORD"]).by(CHATWOOT_MAILER),
    ],
};

/// The check of the variables came with 2.17, and later versions can skip it.
const TYPEBOT_CHECKS: Condition =
    All(&[Since(&[2, 17]), Not(&Is(Variable("SKIP_ENV_CHECK", ""), &["true"]))]);

pub(crate) static TYPEBOT: Profile = Profile {
    images: &["baptistearno/typebot-builder", "baptistearno/typebot-viewer"],
    facts: &[
        // The file that was read is of version 2, and later images are built in another way.
        Tools(&[]).by(TYPEBOT_2_IMAGE).when(Before(&[3])),
        Refuses("Invalid environment variables: { DATABASE_URL: [ 'Required' ] }")
            .by(TYPEBOT_DEMANDS)
            .when(All(&[TYPEBOT_CHECKS, Not(&Set(&["DATABASE_URL"]))])),
        Refuses("Invalid environment variables: { ENCRYPTION_SECRET: [ 'Required' ] }")
            .by(TYPEBOT_DEMANDS)
            .when(All(&[TYPEBOT_CHECKS, Not(&Set(&["ENCRYPTION_SECRET"]))])),
        Refuses(
            "Invalid environment variables: { ENCRYPTION_SECRET: [ 'String must contain exactly \
             32 character(s)' ] }",
        )
        .by(TYPEBOT_DEMANDS)
        .when(All(&[
            TYPEBOT_CHECKS,
            Not(&Is(Variable("ENCRYPTION_SECRET", ""), &["????????????????????????????????"])),
        ])),
        Refuses("Invalid environment variables: { NEXTAUTH_URL: [ 'Required' ] }")
            .by(TYPEBOT_DEMANDS)
            .when(All(&[TYPEBOT_CHECKS, Not(&Set(&["NEXTAUTH_URL"]))])),
        Refuses("Invalid environment variables: { NEXT_PUBLIC_VIEWER_URL: [ 'Required' ] }")
            .by(TYPEBOT_DEMANDS)
            .when(All(&[TYPEBOT_CHECKS, Not(&Set(&["NEXT_PUBLIC_VIEWER_URL"]))])),
        Reads(&["*"]).by(TYPEBOT_SETTINGS),
        Variables(&["DATABASE_URL", "PORT"]).by(Model),
        Variables(&["ENCRYPTION_SECRET"]).by(Model).when(TYPEBOT_CHECKS),
        // Typebot checks each of its variables, and ends on a value of another form.
        variable_with(&["NEXTAUTH_URL"], URL, TYPEBOT_SETTINGS),
        variable_with(&["NEXT_PUBLIC_VIEWER_URL"], NOT_EMPTY, TYPEBOT_SETTINGS),
        variable_with(&["NEXT_PUBLIC_SMTP_FROM"], NOT_EMPTY, TYPEBOT_SETTINGS),
        variable_with(&["ADMIN_EMAIL"], NOT_EMPTY, TYPEBOT_SETTINGS),
        variable_with(&["DISABLE_SIGNUP"], BOOLEAN, TYPEBOT_SETTINGS),
        variable_with(
            &["DEFAULT_WORKSPACE_PLAN"],
            &["FREE", "STARTER", "PRO", "LIFETIME", "UNLIMITED"],
            TYPEBOT_SETTINGS,
        ),
        Variables(&["SMTP_HOST", "SMTP_USERNAME", "SMTP_PASSWORD"])
            .by(TYPEBOT_SETTINGS)
            .when(Set(&["SMTP_HOST", "SMTP_USERNAME", "SMTP_PASSWORD"])),
        Variables(&["S3_ENDPOINT", "S3_BUCKET", "S3_ACCESS_KEY", "S3_SECRET_KEY"])
            .by(TYPEBOT_SETTINGS)
            .when(Set(&["S3_ENDPOINT", "S3_BUCKET", "S3_ACCESS_KEY", "S3_SECRET_KEY"])),
        variable_with(&["SMTP_PORT"], NUMBER, TYPEBOT_SETTINGS),
        variable_with(&["S3_PORT"], NUMBER, TYPEBOT_SETTINGS),
        variable_with(&["SMTP_SECURE"], BOOLEAN, TYPEBOT_SETTINGS),
        variable_with(&["SMTP_AUTH_DISABLED"], BOOLEAN, TYPEBOT_SETTINGS),
        variable_with(&["S3_SSL"], BOOLEAN, TYPEBOT_SETTINGS),
        Variables(&["NODE_OPTIONS"])
            .by(TYPEBOT_EXAMPLE)
            .when(Is(Variable("NODE_OPTIONS", ""), &["--no-node-snapshot"])),
        Configuration(&["/app*"]).by(TYPEBOT_IMAGE),
    ],
};

const GHOST_CONTENT: Variable = Variable("paths__contentPath", "/var/lib/ghost/content");

/// SQLite is the default of the images before 5, and of the mode for development.
const GHOST_ON_SQLITE: Condition = All(&[
    Is(Variable("database__client", "sqlite3"), &["sqlite*"]),
    Any(&[
        Set(&["database__client"]),
        Before(&[5]),
        All(&[
            Is(Variable("NODE_ENV", ""), &["development"]),
            Set(&["database__connection__filename"]),
        ]),
    ]),
]);

pub(crate) static GHOST: Profile = Profile {
    images: &["ghost"],
    facts: &[
        Tools(&[]).by(GHOST_IMAGE),
        Folder(GHOST_CONTENT.1, NODE, 0o1777).by(GHOST_IMAGE),
        Writes {
            folder: Variable("GHOST_CONTENT", GHOST_CONTENT.1),
            says: "mkdir: cannot create directory '{folder}/themes': {Why}",
        }
        .by(GHOST_ENTRY),
        Refuses("Error: URL in config must be provided with protocol")
            .by(GHOST_CHECKS)
            .when(All(&[Since(&[2]), Not(&Is(Variable("url", "http://"), URL_IN_ANY_CASE))])),
        Ipv6(true).by(GHOST_IMAGE).when(All(&[Since(&[5, 22]), Not(&Set(&["server__host"]))])),
        Reads(&["*"]).by(GHOST_LOADER),
        Variables(&["url", "server__port", "database__*__host"]).by(Model),
        Variables(&["database__*__port", "database__*__user", "database__*__database"]).by(Model),
        // Ghost parses its variables, so a password of digits becomes a number.
        variable_with(&["database__connection__password"], &["*[!0-9]*"], GHOST_LOADER),
        variable_with(&["database__client"], &["mysql", "sqlite3"], GHOST_CHECKS),
        Variables(&["database__client"])
            .by(GHOST_CHECKS)
            .when(All(&[Since(&[5]), Is(Variable("database__client", ""), &["mysql2"])])),
        variable_with(&["NODE_ENV"], &["production", "development"], GHOST_IMAGE),
        Variables(&["mail__from", "mail__options__*"]).by(GHOST_MAILER),
        variable_with(
            &["database__connection__filename"],
            &["/var/lib/ghost/content/data/*"],
            GHOST_GUIDE,
        ),
        Options(&["node"]).by(Model),
        Configuration(&[
            "/var/lib/ghost/config.*",
            "/var/lib/ghost/current*",
            "/var/lib/ghost/content.orig*",
            "/usr/local/*",
        ])
        .by(GHOST_IMAGE),
        Keeps(GHOST_CONTENT, One).by(GHOST_4_IMAGE).when(All(&[Before(&[5]), GHOST_ON_SQLITE])),
        Keeps(GHOST_CONTENT, One).by(GHOST_GUIDE).when(All(&[Since(&[5]), GHOST_ON_SQLITE])),
        Keeps(GHOST_CONTENT, Many)
            .by(GHOST_GUIDE)
            .when(Not(&Any(&[GHOST_ON_SQLITE, Set(&["storage__active"])]))),
        Disposable(&["/var/lib/ghost/config.*"]).by(GHOST_LOADER),
    ],
};

/// The entry script ends on a variable that is given beside its `_FILE`.
const NEXTCLOUD_HAS_BOTH: Condition = Any(&[
    Set(&["NEXTCLOUD_ADMIN_USER", "NEXTCLOUD_ADMIN_USER_FILE"]),
    Set(&["NEXTCLOUD_ADMIN_PASSWORD", "NEXTCLOUD_ADMIN_PASSWORD_FILE"]),
    Set(&["MYSQL_DATABASE", "MYSQL_DATABASE_FILE"]),
    Set(&["MYSQL_USER", "MYSQL_USER_FILE"]),
    Set(&["MYSQL_PASSWORD", "MYSQL_PASSWORD_FILE"]),
    Set(&["POSTGRES_DB", "POSTGRES_DB_FILE"]),
    Set(&["POSTGRES_USER", "POSTGRES_USER_FILE"]),
    Set(&["POSTGRES_PASSWORD", "POSTGRES_PASSWORD_FILE"]),
]);

pub(crate) static NEXTCLOUD: Profile = Profile {
    images: &["nextcloud"],
    facts: &[
        Tools(&["curl", "ps", "top"]).by(PHP_IMAGE),
        Folder("/var/www/html", (33, 0), 0o1777).by(NEXTCLOUD_IMAGE),
        Folder(APACHE_RUN.1, WWW_DATA, 0o1777).by(PHP_IMAGE),
        Writes {
            folder: fixed("/var/www/html"),
            says: "/entrypoint.sh: cannot create {folder}/nextcloud-init-sync.lock: {Why}",
        }
        .by(NEXTCLOUD_ENTRY)
        .when(Since(&[25])),
        Writes { folder: APACHE_RUN, says: NO_PID }.by(APACHE_PID).when(HAS_USUAL_PID),
        Stamp(fixed("/var/www/html"), "version.php").by(Model),
        Refuses(
            "Can't start Nextcloud because the version of the data ({made}) is higher than the \
             docker image version ({v}) and downgrading is not supported.",
        )
        .by(NEXTCLOUD_ENTRY)
        .when(DataIsNewer),
        Refuses("Can't start Nextcloud because upgrading from {made} to {v} is not supported.")
            .by(NEXTCLOUD_ENTRY)
            .when(DataSkipsMajor),
        // A dozen families of variables set up Nextcloud, PHP and Apache.
        Reads(&["*"]).by(NEXTCLOUD_GUIDE),
        Variables(&["NEXTCLOUD_ADMIN_*", "MYSQL_*", "POSTGRES_*"])
            .by(Model)
            .when(Not(&NEXTCLOUD_HAS_BOTH)),
        // For these two, the entry script writes in folders of root.
        Variables(&["REDIS_HOST*"]).by(NEXTCLOUD_ENTRY).when(All(&[
            RunsAs(0),
            Not(&Set(&["REDIS_HOST_PASSWORD", "REDIS_HOST_PASSWORD_FILE"])),
        ])),
        Variables(&["APACHE_DISABLE_REWRITE_IP"]).by(NEXTCLOUD_ENTRY).when(RunsAs(0)),
        Variables(&["NEXTCLOUD_TRUSTED_DOMAINS"]).by(NEXTCLOUD_ENTRY),
        Variables(&["SMTP_*", "MAIL_*"]).by(NEXTCLOUD_MAIL),
        variable_with(&["OVERWRITEPROTOCOL"], &["http", "https"], NEXTCLOUD_GUIDE),
        Variables(&["APACHE_BODY_LIMIT"])
            .by(NEXTCLOUD_GUIDE)
            .when(Not(&Is(Variable("APACHE_BODY_LIMIT", ""), &["*[!0-9]*"]))),
        Options(&["apache2-foreground", "php-fpm", "/cron.sh"]).by(Model),
        Configuration(&[
            "/etc/apache2*",
            "/usr/local/*",
            "/usr/src*",
            "/var/www/html/config*",
            "*.php",
            "*/.htaccess",
            "/entrypoint.sh",
            "/cron.sh",
            "/upgrade.exclude",
            "/docker-entrypoint-hooks.d*",
        ])
        .by(NEXTCLOUD_IMAGE),
        Keeps(Variable("NEXTCLOUD_DATA_DIR", "/var/www/html/data"), Many)
            .by(NEXTCLOUD_GUIDE)
            .when(Not(&Any(&[Set(&["OBJECTSTORE_S3_BUCKET"]), Set(&["OBJECTSTORE_SWIFT_URL"])]))),
        MayKeep(fixed("/var/www/html/config"), Many).by(NEXTCLOUD_GUIDE),
        Disposable(&["/usr/local/etc/*", "/etc/apache2*", "/var/log*"]).by(PHP_IMAGE),
        AnyWord(&["NEXTCLOUD_ADMIN_USER", "NEXTCLOUD_ADMIN_PASSWORD"]).by(NEXTCLOUD_ENTRY),
    ],
};

/// The lab reads no file of Keycloak's, so it refuses only a start in production that has none.
const BARE_START: Condition = All(&[
    Word("start"),
    Not(&Exists(fixed("/opt/keycloak/conf"))),
    Not(&Any(&[Set(&["--config-file"]), Set(&["-cf"]), Set(&["KC_CONFIG_FILE"])])),
    Not(&Any(&[Set(&["--config-keystore"]), Set(&["KC_CONFIG_KEYSTORE"])])),
]);

/// Only this mode of a proxy turns HTTP on.
const EDGE: List = &["edge", "Edge", "EDGE"];
/// Keycloak ends on a host name with a port or a path, unless it is a whole URL.
const NO_PLAIN_HOST: List = &["*[!A-Za-z0-9.-]*"];

const HAS_LISTENER: Condition = Any(&[
    Is(Variable("KC_HTTP_ENABLED", ""), &["true", "True", "TRUE"]),
    Is(Variable("--http-enabled", ""), &["true"]),
    Set(&["KC_HTTPS_CERTIFICATE_FILE"]),
    Set(&["--https-certificate-file"]),
    Set(&["KC_HTTPS_KEY_STORE_FILE"]),
    Set(&["--https-key-store-file"]),
    All(&[
        Before(&[26]),
        Any(&[Is(Variable("KC_PROXY", ""), EDGE), Is(Variable("--proxy", ""), EDGE)]),
    ]),
]);

const HAS_HOSTNAME: Condition = Any(&[
    Set(&["KC_HOSTNAME"]),
    Set(&["--hostname"]),
    Is(Variable("KC_HOSTNAME_STRICT", ""), &["false", "False", "FALSE"]),
    Is(Variable("--hostname-strict", ""), &["false"]),
    All(&[Before(&[26]), Any(&[Set(&["KC_HOSTNAME_URL"]), Set(&["--hostname-url"])])]),
]);

const HAS_DATABASE_URL: Condition = Any(&[Set(&["KC_DB_URL"]), Set(&["--db-url"])]);

pub(crate) static KEYCLOAK: Profile = Profile {
    images: &["quay.io/keycloak/keycloak", "keycloak/keycloak"],
    facts: &[
        Tools(&[]).by(KEYCLOAK_IMAGE).when(Since(&[21])),
        Tools(&["curl"]).by(KEYCLOAK_CURL).when(Before(&[21])),
        User("keycloak", 1000, 0).by(KEYCLOAK_IMAGE),
        Folder("/opt/keycloak", (1000, 0), 0o775).by(KEYCLOAK_IMAGE),
        Folder("/opt/keycloak/data", (1000, 0), 0o775).by(KEYCLOAK_IMAGE),
        Refuses(
            "Key material not provided to setup HTTPS. Please configure your keys/certificates \
             or start the server in development mode.",
        )
        .by(KEYCLOAK_HTTP)
        .when(All(&[BARE_START, Not(&HAS_LISTENER)])),
        Refuses(
            "ERROR: hostname is not configured; either configure hostname, or set \
             hostname-strict to false",
        )
        .by(KEYCLOAK_HOSTNAME)
        .when(All(&[BARE_START, Not(&HAS_HOSTNAME)])),
        // Only the built-in database needs this folder, and a built image may name another.
        Writes {
            folder: fixed("/opt/keycloak/data/h2"),
            says: "ERROR: Failed to obtain JDBC connection\nERROR: Error while creating file \
                   \"{folder}\"",
        }
        .by(KEYCLOAK_DATABASE)
        .when(All(&[
            Word("start-dev"),
            Not(&Exists(fixed("/opt/keycloak/conf"))),
            Not(&Any(&[Set(&["KC_DB"]), Set(&["--db"]), HAS_DATABASE_URL])),
        ])),
        // Its file of settings may name any variable.
        Reads(&["*"]).by(KEYCLOAK_SETTINGS),
        Variables(&["KC_DB"]).by(Model).when(Is(
            Variable("KC_DB", ""),
            &["postgres", "mysql", "mariadb", "dev-file", "dev-mem"],
        )),
        Variables(&["KC_DB_URL", "KC_DB_URL_HOST", "KC_DB_URL_PORT", "KC_DB_URL_DATABASE"])
            .by(Model),
        Variables(&["KC_DB_USERNAME", "KC_DB_PASSWORD", "KC_HTTP_*PORT"]).by(Model),
        variable_with(&["KC_HTTP_ENABLED"], BOOLEAN, KEYCLOAK_HTTP),
        variable_with(&["KC_HOSTNAME_STRICT"], BOOLEAN, KEYCLOAK_HOSTNAME),
        Variables(&["KC_HOSTNAME"]).by(KEYCLOAK_HOSTNAME).when(Any(&[
            Is(Variable("KC_HOSTNAME", ""), URL),
            Not(&Is(Variable("KC_HOSTNAME", ""), NO_PLAIN_HOST)),
        ])),
        Variables(&["KC_BOOTSTRAP_ADMIN_USERNAME", "KC_BOOTSTRAP_ADMIN_PASSWORD"])
            .by(KEYCLOAK_ADMIN)
            .when(Set(&["KC_BOOTSTRAP_ADMIN_PASSWORD"])),
        Variables(&["KEYCLOAK_ADMIN", "KEYCLOAK_ADMIN_PASSWORD"])
            .by(KEYCLOAK_GUIDE)
            .when(Set(&["KEYCLOAK_ADMIN_PASSWORD"])),
        variable_with(&["KC_HEALTH_ENABLED"], BOOLEAN, KEYCLOAK_GUIDE),
        variable_with(&["KC_METRICS_ENABLED"], BOOLEAN, KEYCLOAK_GUIDE),
        variable_with(&["KC_PROXY_HEADERS"], &["forwarded", "xforwarded"], KEYCLOAK_PROXY),
        Options(&["start", "start-dev", "build"]).by(Model),
        option_with(&["--http-enabled"], BOOLEAN, KEYCLOAK_HTTP),
        option_with(&["--hostname-strict"], BOOLEAN, KEYCLOAK_HOSTNAME),
        Options(&["--hostname"]).by(KEYCLOAK_HOSTNAME).when(Any(&[
            Is(Variable("--hostname", ""), URL),
            Not(&Is(Variable("--hostname", ""), NO_PLAIN_HOST)),
        ])),
        option_with(&["--proxy-headers"], &["forwarded", "xforwarded"], KEYCLOAK_PROXY),
        option_with(&["--health-enabled"], BOOLEAN, KEYCLOAK_GUIDE),
        Options(&["--import-realm"]).by(KEYCLOAK_GUIDE),
        Configuration(&[
            "/opt/keycloak",
            "/opt/keycloak/bin*",
            "/opt/keycloak/lib*",
            "*/conf*",
            "*/providers*",
            "*/data/import*",
        ])
        .by(KEYCLOAK_FOLDERS),
        MayKeep(fixed("/opt/keycloak/data/h2"), One).by(KEYCLOAK_DATABASE).when(All(&[
            Is(Variable("KC_DB", "dev-file"), &["dev-file"]),
            Is(Variable("--db", "dev-file"), &["dev-file"]),
            Not(&Any(&[HAS_DATABASE_URL, Set(&["--optimized"])])),
        ])),
        Disposable(&["/opt/keycloak/conf*", "/opt/keycloak/themes*", "/opt/keycloak/providers*"])
            .by(KEYCLOAK_FOLDERS),
        Disposable(&["/opt/keycloak/data/import*"]).by(KEYCLOAK_GUIDE),
        AnyWord(&["KC_BOOTSTRAP_ADMIN_USERNAME", "KC_BOOTSTRAP_ADMIN_PASSWORD"]).by(KEYCLOAK_ADMIN),
        AnyWord(&["KEYCLOAK_ADMIN", "KEYCLOAK_ADMIN_PASSWORD"]).by(KEYCLOAK_GUIDE),
    ],
};
