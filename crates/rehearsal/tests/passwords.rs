//! Which values count as secrets in stacks, files and commands, and what replaces them.

use rehearsal::passwords::{Examples, Finder, Secret, is_in_variable, mask};

fn replace_in_stack(stack: &str) -> (Option<String>, Vec<Secret>) {
    Examples::default().replace_in(stack)
}

fn values(read: impl FnOnce(&mut Finder)) -> Vec<String> {
    let mut finder = Finder::default();
    read(&mut finder);
    let mut values = Vec::from_iter(finder.finish().into_iter().map(|secret| secret.value));
    values.sort();
    values.dedup();
    values
}

/// A stack whose service has these lines.
fn stack(lines: &str) -> String {
    format!("services:\n  a:\n    image: postgres:17\n    {}\n", lines.replace('\n', "\n    "))
}

#[test]
fn a_password_in_any_place_of_a_stack_is_replaced_and_nothing_else_changes() {
    for lines in [
        "command: redis-server --requirepass hunter2",
        "command: [redis-server, --requirepass, hunter2, --appendonly, 'yes']",
        "command:\n  - --requirepass\n  - \"hunter2\"",
        "command: >\n  sh -c 'redis-cli -a hunter2 ping'",
        "command: --api-token=hunter2 --port=80",
        "environment: [DB_PASSWORD=hunter2, A=b]",
        "environment: {DB_PASSWORD: hunter2, A: b}",
        "environment:\n  - \"PGPASSWORD=hunter2\" # the old one",
        "environment:\n  DB_PASSWORD: ${DB_PASSWORD:-hunter2}",
        "environment:\n  DB_PASSWORD: ${P-hunter2}",
        "environment:\n  A: ${DB_PASSWORD:-hunter2}",
        "environment:\n  SENHA_DO_BANCO: 'hunter2'\n  OTHER: hunter2",
        "environment:\n  N8N_ENCRYPTION_KEY: >-\n    hunter2",
        "environment:\n  A: &shared hunter2\n  SECRET_KEY_BASE: *shared",
        "environment:\n  DSN: Server=db;User Id=sa;Password=hunter2",
        "environment:\n  - DSN=Password=hunter2;Server=db",
        "environment:\n  URL: postgres://${U:-app}:hunter2@db:5432/app",
        "environment:\n  URL: redis://:${P:-hunter2}@cache",
        "environment:\n  URL: jdbc:mysql://db/app?password=hunter2&ssl=true",
        "environment:\n  DSN: app:hunter2@tcp(db:3306)/app",
        "environment:\n  JAVA_OPTS: -Xmx1g -Dspring.datasource.password=hunter2 -Da=b",
        "environment:\n  CONFIG: '{\"user\":\"a\",\"password\":\"hunter2\"}'",
        "environment:\n  EXTRA: |\n    define('DB_PASSWORD', 'hunter2');",
        "healthcheck:\n  test: mysqladmin ping -uroot -phunter2",
        "healthcheck:\n  test: [CMD, curl, -u, 'admin:hunter2', localhost]",
        "healthcheck:\n  test: 'curl -H \"Authorization: Bearer hunter2\" localhost'",
        "healthcheck:\n  test: [CMD-SHELL, PGPASSWORD=hunter2 psql]",
        "command: |\n  PGPASSWORD=hunter2 psql",
        "command:\n  - PGPASSWORD=hunter2 psql",
        "environment:\n  CHAVE_API: hunter2\n  CLAVEACCESO: hunter2\n  SEGREDO_JWT: hunter2",
        "environment:\n  TS_AUTHKEY: hunter2",
        "environment:\n  APP_KEYS: hunter2",
        "environment:\n  API_TOKENS: hunter2",
        "# DB_PASSWORD: hunter2",
        "# command: mysql -phunter2",
        "environment:\n  DB_PASSWORD: hunter2\n  DB_PASSWORD: ${P}",
        "environment:\n\tDB_PASSWORD: hunter2\n  [ no YAML",
    ] {
        let wanted = stack(&lines.replace("hunter2", "example_password_1"));
        assert_eq!(replace_in_stack(&stack(lines)).0, Some(wanted), "{lines}");
    }
}

#[test]
fn a_password_of_any_spelling_is_replaced() {
    for (lines, wanted) in [
        ("environment: {A_PASSWORD: postgres}", "environment: {A_PASSWORD: #1}"),
        ("command: x --password password", "command: x --password #1"),
        ("command: mysql -uroot -proot", "command: mysql -uroot -p#1"),
        (
            "environment: {PASS: 8080}\nports: [8080:80]",
            "environment: {PASS: #1}\nports: [8080:80]",
        ),
        (
            "environment: [PASS=example, HOST=example.com]",
            "environment: [PASS=#1, HOST=example.com]",
        ),
        ("environment: [DB_USER=shop, PASS=shop]", "environment: [DB_USER=shop, PASS=#1]"),
        ("environment:\n  - PASS=two words, really", "environment:\n  - PASS=#1"),
        ("environment:\n  PASS: 'it''s-é'", "environment:\n  PASS: '#1'"),
        ("environment:\n  PASS: \"a\\\"b\"", "environment:\n  PASS: \"#1\""),
        (
            "environment: [PASS=p@$$w, 'URL=a://u:p%40%24w@h', TOKEN=other]",
            "environment: [PASS=#1, 'URL=a://u:#1@h', TOKEN=#2]",
        ),
        (
            "labels:\n  - a.basicauth.users=ana:$$apr1$$H6uskkkW$$IgXLP6ewTrSuBkTrqE8wj/",
            "labels:\n  - a.basicauth.users=ana:#1",
        ),
        ("command: run https://0123456789abcdef0123@host", "command: run https://#1@host"),
        ("environment: [ALERTS=https://hooks.example.org/T0/B0]", "environment: [ALERTS=#1]"),
        ("environment: [X=q7Zr/2LmK9+pW4vTn8]", "environment: [X=#1]"),
        ("environment: [X=http://a/9f86d081884c7d659a2f]", "environment: [X=http://a/#1]"),
        ("command: run ghp_0123456789abcdefghij", "command: run #1"),
        (
            "x-key: |\n  -----BEGIN PRIVATE KEY-----\n  MII\n  EvQ\n  -----END PRIVATE KEY-----",
            "x-key: |\n  -----BEGIN PRIVATE KEY-----\n  #1\n  -----END PRIVATE KEY-----",
        ),
    ] {
        let wanted = stack(&wanted.replace('#', "example_password_"));
        assert_eq!(replace_in_stack(&stack(lines)).0, Some(wanted), "{lines}");
    }
}

#[test]
fn a_password_that_cannot_be_replaced_is_still_reported() {
    let (replaced, secrets) = replace_in_stack(&stack("environment:\n  PASS: two\n    lines"));
    assert_eq!(replaced, None);
    assert!(secrets.iter().any(|secret| secret.value == "two lines"));
}

#[test]
fn every_test_stack_gets_a_link_without_a_question() {
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/../../tests/docker/stacks");
    let paths = std::fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path());
    for path in paths.filter(|path| path.extension().is_some_and(|ending| ending == "yml")) {
        let (replaced, secrets) = replace_in_stack(&std::fs::read_to_string(&path).unwrap());
        assert!(replaced.is_some(), "{}: {secrets:?}", path.display());
    }
}

#[test]
fn names_paths_variables_and_switches_are_no_secrets() {
    for lines in [
        "environment: ['DB_PASSWORD=${P}', DB_PASSWORD, 'TOKEN=$T', 'PASS=${P:?set it}']",
        "environment:\n  DB_PASSWORD_FILE: /a\n  DB_PASSWORD: /run/secrets/Db\n  PASS:",
        "environment:\n  ALLOW_EMPTY_PASSWORD: 'yes'\n  TOKEN_TTL: 3600\n  KEYCLOAK_ADMIN: ana",
        "environment:\n  URL: http://db:80/people/@ana\n  PUBLIC_KEY: abc",
        "secrets: [db_password, {source: api_token, target: token}]",
        "secrets:\n  - db_password\n  - api_token",
        "volumes:\n  - secret:/data\n  - ./key.pem:/key.pem:ro",
        "command: sh -c 'redis-server --requirepass \"$$(cat /run/secrets/p)\"'",
        "healthcheck:\n  test: mysqladmin ping -p$$MYSQL_ROOT_PASSWORD",
        "labels:\n  - traefik.http.services.a.loadbalancer.passHostHeader=1",
        "labels:\n  - traefik.http.routers.token.middlewares=auth",
        "environment: [MAX_TOKENS=4096, CACHE=valkey, WEBHOOK_URL=https://example.org/]",
        "environment: [BUCKET=node1-backup-2026-v2, CLASS=UsersRolesManagementService]",
        "image: nginx@sha256:9f86d081884c7d659a2feaa0c55ad015",
        "# The password comes from a secret",
    ] {
        assert_eq!(replace_in_stack(&stack(lines)), (Some(stack(lines)), vec![]), "{lines}");
    }
}

#[test]
fn passwords_are_found_in_commands() {
    for line in [
        "docker run -e POSTGRES_PASSWORD=hunter2 postgres",
        "docker service update --env-add=DB_PASS=hunter2 db",
        "export API_KEY='hunter2'",
        "PGPASSWORD=hunter2 psql -h db",
        "docker login -u ana -p hunter2",
        "docker login --password hunter2 -u ana",
        "echo hunter2 | docker login -u ana --password-stdin",
        "printf '%s\\n' hunter2 | sudo docker secret create a -",
        "docker secret create a - <<< hunter2",
        "docker secret create a - <<EOF\nhunter2\nEOF",
        "echo -n hunter2 > a.txt; docker secret create a ./a.txt",
        "echo hunter2 > a; cat a | docker secret create a -",
        "echo hunter2 | tee db_password.txt",
        "cat > s.yml <<EOF\ndb:\n  environment:\n    POSTGRES_PASSWORD: hunter2\nEOF",
        "echo DB_PASSWORD=hunter2 >> .env",
        "for n in 1 2; do ssh node$n 'docker exec db mysql -phunter2'; done",
        "psql -c \"ALTER USER a PASSWORD 'hunter2'\"",
        "mysql -e \"CREATE USER a IDENTIFIED BY 'hunter2'\"",
        "git clone https://ana:hunter2@example.com/a.git",
        "echo $(htpasswd -nbB ana hunter2)",
        "docker run -e DB_PASSWORD=hunter2 'unfinished",
        "ls # password: hunter2",
    ] {
        assert_eq!(values(|finder| finder.command(line)), ["hunter2"], "{line}");
    }
    for line in [
        "docker service create --name mongo -p 27017:27017 --secret db_password mongo",
        "docker service update --secret-add source=a,target=password --secret-rm old db",
        "openssl rand -hex 16 | docker secret create password -",
        "docker run -e DB_PASSWORD=$pass1 -e TOKEN=\"$(cat t)\" -p 80:80 nginx",
        "docker exec -it db mysql -uroot -p shop",
        "cat /run/secrets/password /etc/passwd; docker swarm join-token worker; mkdir -p a",
    ] {
        assert_eq!(values(|finder| finder.command(line)), [""; 0], "{line}");
    }
}

#[test]
fn passwords_are_found_in_files() {
    for (path, contents) in [
        ("/root/.env", "A=b\r\nDB_PASSWORD=hunter2\r\n"),
        ("/root/secrets/db_password.txt", "hunter2\n"),
        ("redis.conf", "port 6379\nrequirepass hunter2\n"),
        ("app.ini", "[db]\npassword = hunter2\n"),
        ("app.py", "connect(host='db', password='hunter2')\n"),
        ("config.json", "{\"auths\": {\"hub\": {\"auth\": \"hunter2\"}}}"),
        ("settings.xml", "<server><password>hunter2</password></server>"),
        ("Dockerfile", "FROM nginx\nENV API_TOKEN hunter2\n"),
        ("backup.sh", "#!/bin/sh\nmysqldump -phunter2 shop > shop.sql\n"),
        ("id", "-----BEGIN OPENSSH PRIVATE KEY-----\nhunter2\n-----END OPENSSH PRIVATE KEY-----\n"),
    ] {
        assert_eq!(values(|finder| finder.file(path, contents)), ["hunter2"], "{path}");
    }
    let of_stack = values(|finder| {
        finder.file("/root/a.txt", "hunter2");
        finder.file("/root/index.html", "hello");
        finder.file("/root/nginx.conf", "location / {\n  proxy_pass http://app;\n}");
        finder.file("/root/stack.yml", "secrets:\n  db: {file: ./a.txt}\n");
    });
    assert_eq!(of_stack, ["hunter2"]);
}

#[test]
fn a_variable_holds_a_password_by_its_name_or_its_address() {
    assert!(is_in_variable("SENHA", "a") && is_in_variable("URI", "postgres://u:p@db/x"));
    assert!(!is_in_variable("DB_PASSWORD_FILE", "a") && !is_in_variable("URL", "http://db:80/x"));
}

#[test]
fn a_report_shows_asterisks_for_secrets() {
    let mut finder = Finder::default();
    finder.command("export TOKEN=hunter2");
    assert_eq!(mask("$ echo x$TOKEN\nxhunter2", &finder.finish()), "$ echo x$TOKEN\nx***");
}

#[test]
fn odd_and_long_lines_are_read_without_a_panic() {
    let pieces = ["é", "pass", "=", ": ", "\"", "'", "${", "}", "://", "@", ":$", " ", "\n", "-p"];
    for mut number in 0..pieces.len().pow(3) {
        let mut text = String::new();
        for _ in 0..3 {
            text.push_str(pieces[number % pieces.len()]);
            number /= pieces.len();
        }
        let (replaced, secrets) = replace_in_stack(&format!("pass{text}é"));
        assert!(replaced.is_some() || !secrets.is_empty());
    }
    for piece in ["pass=", "pass=\"", "pass ", "by ", "a://", "pass: ${", "mysql -p "] {
        let long = piece.repeat(5_000) + " TOKEN=hunter2";
        assert!(!values(|finder| finder.text(&long)).is_empty(), "{piece}");
    }
}
