//! postgres: its image's first start, the server's options, psql and the small clients.
//!
//! **Left out:** `postgresql.conf`, replication, and all of `pg_hba.conf` but the image's last
//! line. Of most settings only the name's first word is checked. The server does not refuse root.

use super::entry::{self, Fresh, cannot_write, variable};
use super::run::{End, Run, all, or};
use super::session::Session;
use super::{Server, dump, postgres_values, sql};
use os::net::Headers;
use os::printed;

fn directory(run: &Run<'_, '_>) -> String {
    or(run.cx.env("PGDATA"), "/var/lib/postgresql/data").to_owned()
}

/// The part of the version that a data directory must share: `16`, or `9.6`.
pub(super) fn major<'a>(run: &Run<'a, '_>) -> &'a str {
    let parts = if run.since(10, 0) { 0 } else { 1 };
    run.version.match_indices('.').nth(parts).map_or(run.version, |(at, _)| &run.version[..at])
}

/// From version 18 on, the places with the data or the mount of an earlier version's layout.
fn old_places(run: &Run<'_, '_>, directory: &str) -> Vec<String> {
    const HOME: &str = "/var/lib/postgresql";
    if directory != format!("{HOME}/{}/docker", major(run)) {
        return Vec::new();
    }
    let (files, old) = (&*run.cx.files, format!("{HOME}/data"));
    let others =
        files.list(HOME).unwrap_or_default().into_iter().map(|it| format!("{HOME}/{it}/docker"));
    let mut places: Vec<String> =
        [HOME.to_owned(), old.clone()].into_iter().chain(others).collect();
    places.retain(|place| files.exists(&format!("{place}/PG_VERSION")));
    if places.is_empty() && files.mount_of(&old).is_some_and(|mount| mount.place == old) {
        places.push(format!("{old} (unused mount/volume)"));
    }
    places
}

pub(super) fn set_up(run: &mut Run<'_, '_>) -> Result<Option<Fresh>, End> {
    let (password, user) = (variable(run, "POSTGRES_PASSWORD")?, variable(run, "POSTGRES_USER")?);
    let (user, database) = (or(&user, "postgres"), variable(run, "POSTGRES_DB")?);
    let (database, directory) = (or(&database, user), directory(run));
    // Bitnami's variable says "yes"
    let method = variable(run, "POSTGRES_HOST_AUTH_METHOD")?.replace("yes", "trust");
    let method = or(&method, "scram-sha-256");
    let file = |name| [directory.as_str(), name].join("/");
    if run.read(&file("PG_VERSION")).is_ok() {
        run.say(printed!("set-up-before"));
        return Ok(None);
    } else if method == "trust" {
        run.warn(printed!("trust"));
    } else if password.is_empty() {
        return Err(run.fail(printed!("no-superuser-password"), 1));
    }
    if let old @ [_, ..] = &old_places(run, &directory)[..] {
        return Err(run.fail(printed!("old-layout", old.join(" ")), 1));
    }
    if run.cx.files.list(&run.path(&directory)).is_ok_and(|names| !names.is_empty()) {
        return Err(run.fail(printed!("not-empty", directory), 1));
    }
    let databases = ["postgres", "template0", "template1", database];
    sql::set_up(run, &directory, &databases, &[[user, "%", &password, "*"]])
        .and_then(|()| {
            run.write(&file("pg_hba.conf"), &(run.text(printed!("rules", method)) + "\n"))
        })
        .and_then(|()| run.write(&file("PG_VERSION"), &[major(run), "\n"].concat()))
        .map_err(|why| cannot_write(run, &directory, why))?;
    run.say(printed!("initdb", directory));
    if database != "postgres" {
        run.say(printed!("database-made"));
    }
    let variables = vec![
        ("POSTGRES_USER", user.to_owned()),
        ("POSTGRES_DB", database.to_owned()),
        ("POSTGRES_PASSWORD", password),
    ];
    Ok(Some(Fresh { directory, variables }))
}

pub(super) fn start(
    server: &mut Server,
    run: &mut Run<'_, '_>,
    args: &[String],
) -> Result<(), End> {
    entry::close_socket(run);
    server.config.set("dir", &directory(run));
    server.config.set("port", run.cx.env("PGPORT"));
    let options = run.options(args)?;
    for (name, value) in &options.0 {
        let (name, value) = match name.as_str() {
            "" => return Err(run.fail(printed!("bad-argument", value), 1)),
            "c" => value
                .split_once('=')
                .ok_or_else(|| run.fail(printed!("no-setting-value", "-c ", value), 1))?,
            _ if value.is_empty() => {
                return Err(run.fail(printed!("no-setting-value", "--", name), 1));
            }
            _ => (name.as_str(), value.as_str()),
        };
        if name.len() > 1 && name != "dir" && !name.contains('.') && !run.knows_setting(name) {
            return Err(run.fail(printed!("no-setting", name), 1));
        }
        let name = name.replace('-', "_");
        postgres_values::check(run, &name, value)?;
        server.config.set(&name, value);
    }
    let directory = server.config.get("dir");
    let made_by = run.read(&[directory, "PG_VERSION"].join("/"));
    let made_by = made_by.map_err(|_| run.fail(printed!("no-data", directory), 2))?;
    if made_by.trim() != major(run) {
        return Err(run.fail(printed!("other-version", made_by.trim()), 1));
    }
    let addresses = server.config.get("listen_addresses").to_owned();
    server.config.set("bind", &addresses);
    let port = server.listen(run)?;
    run.log(printed!("ready", port));
    Ok(())
}

/// Whether a variable of psql's `-v` makes it end at the first error.
fn stops_at_errors(variable: &str) -> bool {
    let value = variable.strip_prefix("ON_ERROR_STOP=").map(str::to_ascii_lowercase);
    matches!(value.as_deref(), Some("" | "1" | "on" | "true" | "yes"))
}

/// Starts a client. Gives the statements of its arguments, if there are any.
pub(super) fn open(
    session: &mut Session,
    run: &mut Run<'_, '_>,
    options: &Headers,
) -> Result<Option<String>, End> {
    let words = all(options, "");
    let word = |at: usize| words.get(at).map_or("", String::as_str);
    let is_maker = matches!(run.name, "createdb" | "dropdb" | "createuser" | "pg_dumpall");
    if !is_maker && run.name != "pg_restore" {
        session.fall_back("database", word(0));
        session.fall_back("user", word(1));
    }
    let database = session.settings.get("database").to_owned();
    if database.contains("://") {
        session.settings.set("database", "");
        session.take_address(&database);
    }
    for name in ["host", "port", "user", "password", "database"] {
        session.fall_back(name, run.cx.env(&["PG", &name.to_uppercase()].concat()));
    }
    session.fall_back("user", &run.cx.place.user);
    if session.settings.get("host").starts_with('/') {
        session.settings.set("host", "");
    }
    if all(options, "set").iter().any(|variable| stops_at_errors(variable)) {
        session.settings.set("stop-code", "3");
    }
    let mut script = match run.name {
        "psql" if session.has("list") => "\\l".to_owned(),
        "psql" => String::new(),
        "pg_restore" => return dump::open_restore(session, run, word(0)),
        "pg_dump" | "pg_dumpall" => dump::open(session, run, options)?,
        _ => run.text(printed!("statement", word(0))),
    };
    if is_maker || session.has("list") {
        session.fall_back("database", "postgres");
    }
    if run.name != "psql" {
        session.settings.set("stop-code", "1");
        session.fall_back("quiet", if is_maker { "1" } else { "" });
        return Ok(Some(script));
    }
    for (name, value) in &options.0 {
        if name == "command" {
            session.settings.set("error-code", "1");
            let is_open = sql::statement(&[value, "\n"].concat(), false).1.is_none();
            script.extend([
                value.as_str(),
                if is_open || !value.contains('\\') { "\n;\n" } else { "\n" },
            ]);
        } else if name == "file" && value != "-" {
            session.settings.set("path", value);
            script += &run
                .read(value)
                .map_err(|why| run.fail(printed!("no-script", value, why.text()), 1))?;
            script += "\n;\n";
        }
    }
    Ok(Some(script).filter(|script| !script.is_empty()))
}
