//! The apps that people host on their own servers. Variables and most words follow each app's
//! source and public logs. Times and sizes are estimates.

use super::row::{
    CACHE, LOGIN, Login, NEED, Need, Outcome, ROLE, Role, Software, Store, WORDS, Words, alive,
    page,
};
use crate::Reaction;
use crate::profile::condition::Condition::{All, Any, Is, Set, Since};
use crate::profile::condition::{Condition, Variable};
use crate::profile::rows::hosted as rows;
use crate::program::ends_in_order;

pub(super) const SOFTWARE: &[Software] = &[
    WORDPRESS,
    N8N,
    EVOLUTION,
    CHATWOOT,
    TYPEBOT_BUILDER,
    TYPEBOT_VIEWER,
    GHOST,
    NEXTCLOUD,
    KEYCLOAK,
];

const APACHE: &str = "[core:notice] [pid 1:tid 1] AH00094: Command line: 'apache2 -D FOREGROUND'";

const WORDPRESS: Software = Software {
    name: "wordpress",
    profile: &rows::WORDPRESS,
    programs: &["/usr/local/bin/apache2-foreground"],
    entry: None,
    megabytes: 24,
    on_signal: ends_in_order,
    roles: &[Role {
        needs: &[WORDPRESS_DB],
        ready: APACHE,
        ports: &[Variable("", "80")],
        pages: &[
            page("/", "WordPress - Installation"),
            page("/wp-admin/install.php", "WordPress - Installation"),
            page("/wp-login.php", "WordPress - Installation"),
        ],
        listing: Some("WordPress"),
        broken: (
            500,
            "<title>Database Error</title>\n<h1>Error establishing a database connection</h1>",
        ),
        ..ROLE
    }],
};

const WORDPRESS_DB: Need = Need {
    // Without these variables WordPress asks for the database in its installer.
    when: Any(&[Set(&["WORDPRESS_DB_HOST"]), Set(&["WORDPRESS_DB_PASSWORD"])]),
    store: Store::Mysql,
    login: Login {
        host: Variable("WORDPRESS_DB_HOST", "mysql"),
        user: Variable("WORDPRESS_DB_USER", "example username"),
        password: Variable("WORDPRESS_DB_PASSWORD", "example password"),
        database: Variable("WORDPRESS_DB_NAME", "wordpress"),
        ..LOGIN
    },
    statement: "SELECT 1",
    query: "SELECT post_title FROM wp_posts",
    words: &Words { frame: "", ..WORDS },
    outcome: Outcome::Breaks,
    ..NEED
};

const N8N_QUEUES: Condition = Is(Variable("EXECUTIONS_MODE", "regular"), &["queue"]);
const N8N_HEALTH: &str = r#"{"status":"ok"}"#;

const N8N_DB: Need = Need {
    when: Is(Variable("DB_TYPE", "sqlite"), &["postgresdb"]),
    login: Login {
        host: Variable("DB_POSTGRESDB_HOST", "localhost"),
        port: Variable("DB_POSTGRESDB_PORT", ""),
        user: Variable("DB_POSTGRESDB_USER", "postgres"),
        password: Variable("DB_POSTGRESDB_PASSWORD", ""),
        database: Variable("DB_POSTGRESDB_DATABASE", "n8n"),
        ..LOGIN
    },
    words: &Words { frame: "There was an error initializing DB\n{cause}", ..WORDS },
    ..NEED
};

const N8N_REDIS: Need = Need {
    login: Login {
        host: Variable("QUEUE_BULL_REDIS_HOST", "localhost"),
        port: Variable("QUEUE_BULL_REDIS_PORT", ""),
        password: Variable("QUEUE_BULL_REDIS_PASSWORD", ""),
        ..LOGIN
    },
    words: &Words {
        frame: "[Redis client] {cause}\nUnable to connect to Redis after trying to connect for \
                10s\nExiting process due to Redis connection error",
        ..WORDS
    },
    outcome: Outcome::Ends { tries: 1, seconds: 10, status: 1 },
    ..CACHE
};

const N8N_MAIN: Role = Role {
    words: &["", "start"],
    needs: &[N8N_DB, Need { when: N8N_QUEUES, ..N8N_REDIS }],
    seconds: 4,
    ready: "n8n ready on ::, port {port}\nVersion: {v}",
    ports: &[Variable("N8N_PORT", "5678")],
    pages: &[
        page("/", "n8n.io - Workflow Automation"),
        alive("/healthz", N8N_HEALTH),
        page("/healthz/readiness", N8N_HEALTH),
    ],
    broken: (503, r#"{"code":503,"message":"Database is not ready!"}"#),
    ..ROLE
};

const N8N: Software = Software {
    name: "n8n",
    profile: &rows::N8N,
    programs: &["/docker-entrypoint.sh", "/usr/local/bin/n8n"],
    entry: None,
    megabytes: 250,
    on_signal: ends_in_order,
    roles: &[
        Role {
            words: &["worker"],
            needs: &[N8N_DB, N8N_REDIS],
            ready: "n8n worker is now ready\n * Version: {v}",
            ports: &[Variable("QUEUE_HEALTH_CHECK_PORT", "5678")],
            pages: &[alive("/healthz", N8N_HEALTH), page("/healthz/readiness", N8N_HEALTH)],
            ..N8N_MAIN
        },
        Role {
            words: &["webhook"],
            demands: &[(
                N8N_QUEUES,
                "Webhook processes can only run with execution mode as queue.",
            )],
            ready: "Version: {v}\nWebhook listener waiting for requests.",
            pages: &[alive("/healthz", N8N_HEALTH), page("/healthz/readiness", N8N_HEALTH)],
            ..N8N_MAIN
        },
        N8N_MAIN,
    ],
};

/// The words of Prisma, with which Evolution API and Typebot migrate their databases.
const PRISMA: Words = Words {
    frame: "Error: {cause}",
    bad_address: "P1013: The provided database string is invalid. invalid port number in database \
                  URL.",
    unknown_host: UNREACHED,
    refused: UNREACHED,
    no_route: UNREACHED,
    silent: UNREACHED,
    denied: "P1000: Authentication failed against database server at `{host}`, the provided \
             database credentials for `{user}` are not valid.",
    no_database: "P1003: Database `{database}` does not exist on the database server.",
};
const UNREACHED: &str = "P1001: Can't reach database server at `{host}:{port}`\n\n\
    Please make sure your database server is running at `{host}:{port}`.";

const EVOLUTION_PROVIDER: Variable = Variable("DATABASE_PROVIDER", "");

const EVOLUTION_DB: Need = Need {
    when: Is(EVOLUTION_PROVIDER, &["postgresql", "psql_bouncer"]),
    login: Login {
        url: Variable(
            "DATABASE_CONNECTION_URI",
            "postgresql://user:pass@postgres:5432/evolution_db",
        ),
        ..LOGIN
    },
    creates: true,
    words: &Words { frame: "Error: {cause}\nMigration failed", ..PRISMA },
    outcome: Outcome::Ends { tries: 1, seconds: 4, status: 1 },
    ..NEED
};

const EVOLUTION: Software = Software {
    name: "evolution-api",
    profile: &rows::EVOLUTION,
    programs: &["/usr/local/bin/evolution-api"],
    entry: None,
    megabytes: 150,
    on_signal: ends_in_order,
    roles: &[Role {
        demands: &[(
            Is(EVOLUTION_PROVIDER, &["postgresql", "psql_bouncer", "mysql"]),
            "Error: Database provider  invalid.",
        )],
        needs: &[
            EVOLUTION_DB,
            Need { when: Is(EVOLUTION_PROVIDER, &["mysql"]), store: Store::Mysql, ..EVOLUTION_DB },
            Need {
                when: Is(Variable("CACHE_REDIS_ENABLED", "true"), &["true"]),
                login: Login {
                    url: Variable("CACHE_REDIS_URI", "redis://localhost:6379/6"),
                    ..LOGIN
                },
                words: &Words {
                    frame: "[Evolution API]  ERROR  [Redis]  redis disconnected",
                    ..WORDS
                },
                outcome: Outcome::GoesOn,
                ..CACHE
            },
        ],
        seconds: 15,
        ready: "Migration succeeded\n[Evolution API]  LOG  [SERVER]  HTTP - ON: {port}",
        ports: &[Variable("SERVER_PORT", "8080")],
        pages: &[
            alive(
                "/",
                "{\"status\":200,\"message\":\"Welcome to the Evolution API, it is \
 working!\",\"version\":\"{v}\"}",
            ),
            alive("/manager", "Evolution Manager"),
        ],
        ..ROLE
    }],
};

const BAD_URI: &str = "bad URI (is not URI?) (URI::InvalidURIError)";

const CHATWOOT_DB: Need = Need {
    login: Login {
        url: Variable("DATABASE_URL", ""),
        host: Variable("POSTGRES_HOST", "localhost"),
        port: Variable("POSTGRES_PORT", ""),
        user: Variable("POSTGRES_USERNAME", "chatwoot_prod"),
        password: Variable("POSTGRES_PASSWORD", "chatwoot_prod"),
        database: Variable("POSTGRES_DATABASE", "chatwoot_production"),
    },
    statement: "SELECT 1",
    // Only `db:chatwoot_prepare` makes this table.
    query: "SELECT 1 FROM installation_configs",
    words: &Words {
        frame: "{cause}",
        bad_address: BAD_URI,
        unknown_host: "There is an issue connecting with your hostname: {host}. \
                       (ActiveRecord::DatabaseConnectionError)",
        refused: "connection to server at \"{address}\", port {port} failed: Connection refused \
                  (PG::ConnectionBad)",
        no_route: "connection to server at \"{address}\", port {port} failed: Host is unreachable \
                   (PG::ConnectionBad)",
        silent: "connection to server at \"{address}\", port {port} failed: Operation timed out \
                 (PG::ConnectionBad)",
        denied: "There is an issue connecting to your database with your username/password, \
                 username: {user}. (ActiveRecord::DatabaseConnectionError)",
        no_database: "We could not find your database: {database}. (ActiveRecord::NoDatabaseError)",
    },
    outcome: Outcome::Ends { tries: 1, seconds: 8, status: 1 },
    ..NEED
};

const CHATWOOT_REDIS: Need = Need {
    login: Login {
        url: Variable("REDIS_URL", "redis://127.0.0.1:6379"),
        password: Variable("REDIS_PASSWORD", ""),
        ..LOGIN
    },
    words: &Words {
        frame: "{cause} (redis://{host}:{port}) (RedisClient::CannotConnectError)",
        bad_address: BAD_URI,
        unknown_host: "getaddrinfo: Name does not resolve",
        refused: "Connection refused - connect(2) for {address}:{port}",
        no_route: "Host is unreachable - connect(2) for {address}:{port}",
        silent: "Connection timed out",
        ..WORDS
    },
    ..CACHE
};

/// Chatwoot's `docker/entrypoints/rails.sh` waits for the database's server, and no more.
const CHATWOOT_ENTRY: &str = "#!/bin/sh\n\
    echo 'Waiting for postgres to become ready....'\n\
    until [ -n \"$DATABASE_URL\" ] ||\n  \
    pg_isready -h \"${POSTGRES_HOST:-localhost}\" -p \"${POSTGRES_PORT:-5432}\"; do sleep 2; done\n\
    echo 'Database ready to accept connections.'\n\
    exec \"$@\"\n";

const CHATWOOT: Software = Software {
    name: "chatwoot",
    profile: &rows::CHATWOOT,
    programs: &["/usr/local/bin/bundle", "/usr/local/bin/rails", "/app/bin/rails"],
    entry: Some(("/app/docker/entrypoints/rails.sh", CHATWOOT_ENTRY)),
    megabytes: 300,
    on_signal: ends_in_order,
    roles: &[
        Role {
            words: &["db:chatwoot_prepare", "db:prepare", "db:migrate"],
            needs: &[
                Need {
                    creates: true,
                    statement: "CREATE TABLE IF NOT EXISTS installation_configs \
                     (name varchar(100))",
                    ..CHATWOOT_DB
                },
                Need {
                    when: Since(&[4]),
                    statement: "CREATE EXTENSION IF NOT EXISTS vector",
                    ..CHATWOOT_DB
                },
            ],
            seconds: 20,
            ready: "Loading Installation config",
            is_job: true,
            ..ROLE
        },
        Role {
            words: &["sidekiq"],
            needs: &[CHATWOOT_DB, CHATWOOT_REDIS],
            seconds: 15,
            ready: "INFO: Booted Rails application in production environment",
            ..ROLE
        },
        Role {
            words: &["s", "server"],
            needs: &[CHATWOOT_DB, Need { outcome: Outcome::Breaks, ..CHATWOOT_REDIS }],
            seconds: 15,
            ready: "* Listening on http://0.0.0.0:{port}",
            ports: &[Variable("PORT", "3000")],
            pages: &[
                page("/", "Chatwoot"),
                alive("/health", r#"{"status":"woot"}"#),
                page("/api", r#"{"version":"{v}","queue_services":"ok","data_services":"ok"}"#),
            ],
            broken: (500, "We're sorry, but something went wrong."),
            ..ROLE
        },
        Role { words: &["install", "check"], seconds: 1, is_job: true, ..ROLE },
    ],
};

const TYPEBOT_DB: Need = Need {
    login: Login { url: Variable("DATABASE_URL", ""), ..LOGIN },
    creates: true,
    words: &PRISMA,
    outcome: Outcome::Breaks,
    ..NEED
};

const TYPEBOT: Role = Role {
    needs: &[TYPEBOT_DB],
    seconds: 5,
    ready: "▲ Next.js\n- Local:        http://localhost:{port}\n✓ Ready",
    ports: &[Variable("PORT", "3000")],
    pages: &[page("/", "Typebot"), page("/signin", "Typebot"), alive("/api/healthz", "{}")],
    ..ROLE
};

const TYPEBOT_BUILDER: Software = Software {
    name: "typebot-builder",
    profile: &rows::TYPEBOT,
    programs: &["/app/builder-entrypoint.sh"],
    entry: None,
    megabytes: 150,
    on_signal: ends_in_order,
    roles: &[TYPEBOT],
};

const TYPEBOT_VIEWER: Software = Software {
    name: "typebot-viewer",
    profile: &rows::TYPEBOT,
    programs: &["/app/viewer-entrypoint.sh"],
    entry: None,
    megabytes: 100,
    on_signal: ends_in_order,
    roles: &[Role {
        needs: &[Need {
            creates: false,
            statement: "SELECT 1",
            words: &Words { frame: "", ..WORDS },
            ..TYPEBOT_DB
        }],
        ..TYPEBOT
    }],
};

const GHOST_DB: Need = Need {
    when: All(&[
        Is(Variable("NODE_ENV", "production"), &["production"]),
        Is(Variable("database__client", "mysql"), &["mysql", "mysql2"]),
        Since(&[5]),
    ]),
    store: Store::Mysql,
    login: Login {
        host: Variable("database__connection__host", "127.0.0.1"),
        port: Variable("database__connection__port", ""),
        user: Variable("database__connection__user", "root"),
        password: Variable("database__connection__password", ""),
        database: Variable("database__connection__database", "ghost"),
        ..LOGIN
    },
    creates: true,
    words: &Words {
        frame: "ERROR {cause}\nWARN Ghost is shutting down\nWARN Your site is now offline",
        unknown_host: "Invalid database host.\n\"Please double check your database config.\"",
        ..WORDS
    },
    outcome: Outcome::Ends { tries: 1, seconds: 2, status: 2 },
    ..NEED
};

const GHOST: Software = Software {
    name: "ghost",
    profile: &rows::GHOST,
    programs: &["/usr/local/bin/node"],
    entry: None,
    megabytes: 120,
    on_signal: ends_in_order,
    roles: &[Role {
        words: &["current/index.js"],
        needs: &[GHOST_DB],
        seconds: 5,
        ready: "INFO Ghost booted in 5s",
        ports: &[Variable("server__port", "2368")],
        pages: &[
            page("/", "Ghost"),
            page("/ghost", "Ghost Admin"),
            page("/ghost/api/admin/site", r#"{"site":{"title":"Ghost"}}"#),
        ],
        ..ROLE
    }],
};

/// Nextcloud touches its database at the start only if it can install itself.
const NEXTCLOUD_ADMIN: Condition = Set(&["NEXTCLOUD_ADMIN_USER", "NEXTCLOUD_ADMIN_PASSWORD"]);

const NEXTCLOUD_MYSQL: Need = Need {
    when: All(&[
        NEXTCLOUD_ADMIN,
        Set(&["MYSQL_HOST", "MYSQL_USER", "MYSQL_PASSWORD", "MYSQL_DATABASE"]),
    ]),
    store: Store::Mysql,
    login: Login {
        host: Variable("MYSQL_HOST", ""),
        user: Variable("MYSQL_USER", ""),
        password: Variable("MYSQL_PASSWORD", ""),
        database: Variable("MYSQL_DATABASE", ""),
        ..LOGIN
    },
    creates: true,
    words: &Words {
        frame: "Failed to connect to the database: An exception occurred in the driver: {cause}\n\
                Retrying install...",
        unknown_host: "getaddrinfo for {host} failed: Name or service not known",
        refused: "Connection refused",
        no_route: "No route to host",
        silent: "Connection timed out",
        ..WORDS
    },
    outcome: Outcome::Ends { tries: 11, seconds: 10, status: 1 },
    ..NEED
};

const NEXTCLOUD: Software = Software {
    name: "nextcloud",
    profile: &rows::NEXTCLOUD,
    programs: &["/usr/local/bin/apache2-foreground"],
    entry: None,
    megabytes: 48,
    on_signal: ends_in_order,
    roles: &[Role {
        needs: &[
            NEXTCLOUD_MYSQL,
            Need {
                when: All(&[
                    NEXTCLOUD_ADMIN,
                    Set(&["POSTGRES_HOST", "POSTGRES_USER", "POSTGRES_PASSWORD", "POSTGRES_DB"]),
                ]),
                store: Store::Postgres,
                login: Login {
                    host: Variable("POSTGRES_HOST", ""),
                    user: Variable("POSTGRES_USER", ""),
                    password: Variable("POSTGRES_PASSWORD", ""),
                    database: Variable("POSTGRES_DB", ""),
                    ..LOGIN
                },
                ..NEXTCLOUD_MYSQL
            },
            Need {
                when: All(&[NEXTCLOUD_ADMIN, Set(&["REDIS_HOST"])]),
                login: Login {
                    host: Variable("REDIS_HOST", ""),
                    port: Variable("REDIS_HOST_PORT", ""),
                    password: Variable("REDIS_HOST_PASSWORD", ""),
                    ..LOGIN
                },
                words: &Words { frame: "", ..WORDS },
                outcome: Outcome::Breaks,
                ..CACHE
            },
        ],
        seconds: 5,
        ready: APACHE,
        ports: &[Variable("", "80")],
        pages: &[
            page("/", "Nextcloud"),
            page("/login", "Nextcloud"),
            page(
                "/status.php",
                r#"{"maintenance":false,"versionstring":"{v}","productname":"Nextcloud"}"#,
            ),
        ],
        ..ROLE
    }],
};

const KEYCLOAK_KIND: Variable = Variable("KC_DB", "dev-file");
const KEYCLOAK_HEALTH: &str = r#"{"status":"UP","checks":[]}"#;

const KEYCLOAK_DB: Need = Need {
    when: Is(KEYCLOAK_KIND, &["postgres"]),
    login: Login {
        url: Variable("KC_DB_URL", ""),
        host: Variable("KC_DB_URL_HOST", "localhost"),
        port: Variable("KC_DB_URL_PORT", ""),
        user: Variable("KC_DB_USERNAME", "keycloak"),
        password: Variable("KC_DB_PASSWORD", ""),
        database: Variable("KC_DB_URL_DATABASE", "keycloak"),
    },
    words: &Words {
        frame: "ERROR: Failed to start server\nERROR: Failed to obtain JDBC connection\n\
         ERROR: {cause}",
        unknown_host: "The connection attempt failed.\nERROR: {host}",
        refused: "Connection to {host}:{port} refused. Check that the hostname and port are \
                  correct and that the postmaster is accepting TCP/IP connections.",
        no_route: "The connection attempt failed.\nERROR: No route to host",
        silent: "The connection attempt failed.\nERROR: Connect timed out",
        ..WORDS
    },
    outcome: Outcome::Ends { tries: 1, seconds: 10, status: 1 },
    ..NEED
};

const KEYCLOAK: Software = Software {
    name: "keycloak",
    profile: &rows::KEYCLOAK,
    programs: &["/opt/keycloak/bin/kc.sh"],
    entry: None,
    megabytes: 350,
    // Java exits with 128 plus the signal even when it ends in order, so `on-failure` restarts it.
    on_signal: |number| matches!(number, 2 | 15).then_some(Reaction::Ends(128 + number)),
    roles: &[
        Role {
            words: &["start", "start-dev"],
            needs: &[
                KEYCLOAK_DB,
                Need {
                    when: Is(KEYCLOAK_KIND, &["mysql", "mariadb"]),
                    store: Store::Mysql,
                    ..KEYCLOAK_DB
                },
            ],
            seconds: 15,
            ready: "Keycloak {v} on JVM started. Listening on: http://0.0.0.0:{port}",
            ports: &[Variable("KC_HTTP_PORT", "8080"), Variable("KC_HTTP_MANAGEMENT_PORT", "9000")],
            pages: &[
                page("/", "Keycloak"),
                page("/admin", "Keycloak Administration Console"),
                page("/health", KEYCLOAK_HEALTH),
                page("/health/ready", KEYCLOAK_HEALTH),
                alive("/health/live", KEYCLOAK_HEALTH),
            ],
            ..ROLE
        },
        Role { words: &["build"], seconds: 10, is_job: true, ..ROLE },
        Role { ready: "Usage:\n\nkc.sh [OPTIONS] [COMMAND]", is_job: true, ..ROLE },
    ],
};
