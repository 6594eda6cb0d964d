//! mysql and mariadb: their images' first start, the server's options and the clients.
//!
//! **Left out:** the server's option files, replication, authentication plugins.
//! Of a server's option only the first word of its name is checked.

use super::entry::{self, Fresh, cannot_write, variable};
use super::run::{End, Run, all, among, or};
use super::session::Session;
use super::{Server, sql};
use os::net::Headers;
use os::printed;
use sha2::{Digest, Sha256};

/// The server's options by the names of their variables; the error has the option that is unknown.
fn configuration(run: &Run<'_, '_>, args: &[String]) -> Result<Headers, String> {
    let mut config = Headers::default();
    config.set("dir", "/var/lib/mysql");
    let mut args = args.iter().peekable();
    while let Some(arg) = args.next() {
        let (name, value) = arg.split_once('=').unwrap_or((arg, ""));
        let name = match name {
            "-P" => "port".to_owned(),
            "-u" => "user".to_owned(),
            "--datadir" => "dir".to_owned(),
            "--bind-address" | "--bind_address" => "bind".to_owned(),
            _ => name.strip_prefix("--").unwrap_or_default().replace('-', "_"),
        };
        let is_gone =
            name == "default_authentication_plugin" && run.edition.is_empty() && run.since(8, 4);
        if is_gone || name != "dir" && !run.knows_setting(&name) {
            return Err(run.text(match value {
                "" => printed!("unknown-option", arg),
                _ => printed!("unknown-variable", arg, arg.trim_start_matches('-')),
            }));
        }
        let next = args.next_if(|next| value.is_empty() && !next.starts_with('-'));
        config.set(&name, next.map_or(or(value, "ON"), String::as_str));
    }
    Ok(config)
}

/// A variable by mysql's name. Mariadb's own name for it goes first.
fn setting(run: &Run<'_, '_>, name: &str) -> Result<String, End> {
    let own = ["MARIADB_", &name.replace("EMPTY", "EMPTY_ROOT")].concat();
    let own = if run.edition == "mariadb" { variable(run, &own)? } else { String::new() };
    if own.is_empty() { variable(run, &["MYSQL_", name].concat()) } else { Ok(own) }
}

pub(super) fn set_up(run: &mut Run<'_, '_>, args: &[String]) -> Result<Option<Fresh>, End> {
    run.say(printed!("entry"));
    let config = configuration(run, args);
    let config = config.map_err(|why| run.fail(printed!("bad-config", args.join(" "), why), 1))?;
    let (mut root, database) = (setting(run, "ROOT_PASSWORD")?, setting(run, "DATABASE")?);
    let (user, password) = (setting(run, "USER")?, setting(run, "PASSWORD")?);
    let is_random = !setting(run, "RANDOM_ROOT_PASSWORD")?.is_empty();
    let is_hashed =
        !run.cx.env("MARIADB_ROOT_PASSWORD_HASH").is_empty() && run.edition == "mariadb";
    let directory = config.get("dir").to_owned();
    run.say(printed!("switching"));
    if run.cx.files.is_dir(&run.path(&[&directory, "/mysql"].concat())) {
        run.say(printed!("set-up-before"));
        return Ok(None);
    } else if root.is_empty()
        && !is_random
        && !is_hashed
        && setting(run, "ALLOW_EMPTY_PASSWORD")?.is_empty()
    {
        return Err(run.fail(printed!("no-root-password"), 1));
    } else if user == "root" && run.edition != "mariadb" {
        return Err(run.fail(printed!("user-is-root"), 1));
    }
    run.say(printed!("initializing"));
    if is_hashed {
        run.lacks("MARIADB_ROOT_PASSWORD_HASH", api::note!("note.sql.random"));
    }
    if is_random || is_hashed {
        let drawn = Sha256::digest(run.text(printed!("password-seed")));
        root = drawn
            .iter()
            .map(|byte| char::from(b"aA"[usize::from(byte & 1)] + byte / 2 % 26))
            .collect();
        run.say(printed!("generated", root));
    }
    let root_host = setting(run, "ROOT_HOST")?;
    let mut users = vec![["root", "localhost", &root, "*"]];
    users.extend((root_host != "localhost").then_some(["root", "%", &root, "*"]));
    if !database.is_empty() {
        run.say(printed!("creating-database", database));
    }
    match (user.is_empty(), password.is_empty()) {
        (false, false) => {
            users.push([&user, "%", &password, &database]);
            run.say(printed!("creating-user", user));
            if !database.is_empty() {
                run.say(printed!("giving", user, database));
            }
        }
        (false, true) => run.warn(printed!("user-alone")),
        (true, _) => {}
    }
    let databases = ["information_schema", "mysql", "performance_schema", "sys", &database];
    sql::set_up(run, &directory, &databases, &users)
        .map_err(|why| cannot_write(run, &directory, why))?;
    let mut variables =
        vec![("MYSQL_ROOT_PASSWORD", root.clone()), ("MYSQL_DATABASE", database.clone())];
    if run.edition == "mariadb" {
        variables.extend([("MARIADB_ROOT_PASSWORD", root), ("MARIADB_DATABASE", database)]);
    }
    Ok(Some(Fresh { directory, variables }))
}

pub(super) fn start(
    server: &mut Server,
    run: &mut Run<'_, '_>,
    args: &[String],
) -> Result<(), End> {
    entry::close_socket(run);
    server.config = configuration(run, args).map_err(|why| End(why.into(), 1))?;
    if !run.cx.files.is_dir(&run.path(&[server.config.get("dir"), "mysql"].join("/"))) {
        return Err(run.fail(printed!("not-initialized"), 1));
    }
    let port = server.listen(run)?;
    run.log(printed!("ready", port));
    Ok(())
}

/// Starts a client. Gives the statements of its arguments, if there are any.
pub(super) fn open(
    session: &mut Session,
    run: &mut Run<'_, '_>,
    options: &Headers,
) -> Result<Option<String>, End> {
    if session.has("password") {
        run.warn(printed!("password-warning"));
    } else if !all(options, "password").is_empty()
        && !run.cx.args().iter().any(|it| it == "--password=")
    {
        session.settings.set("ask-password", "1");
    }
    for file in [options.get("defaults-file"), "/root/.my.cnf"] {
        for line in run.read(file).unwrap_or_default().lines() {
            if let Some((name, value)) = line.split_once('=')
                && among("user password host port", name.trim())
            {
                session.fall_back(name.trim(), value.trim().trim_matches(['"', '\'']));
            }
        }
    }
    session.fall_back("password", run.cx.env("MYSQL_PWD"));
    session.fall_back("host", run.cx.env("MYSQL_HOST"));
    session.fall_back("user", &run.cx.place.user);
    session.fall_back("stop-code", if session.has("force") { "" } else { "1" });
    session.fall_back("terminal", if run.cx.place.tty { "1" } else { "" });
    if session.settings.get("host") == "localhost" && !among("tcp", options.get("protocol")) {
        session.settings.set("host", "");
        session.settings.set("port", "");
    }
    let words = all(options, "");
    let script = match (run.name, words.as_slice()) {
        ("mysql", _) => {
            session.fall_back("database", options.get(""));
            return Ok(Some(all(options, "command").join(" ")).filter(|script| !script.is_empty()));
        }
        ("mysql-health", _) if options.0.is_empty() => {
            return Err(run.fail(printed!("no-words"), 1));
        }
        ("mysql-health", _) => String::new(),
        ("mysqldump", _) if session.has("all-databases") => "\\dump *".to_owned(),
        (_, []) => return Err(run.fail(printed!("no-words"), 1)),
        ("mysqldump", _) if session.has("databases") => {
            ["\\dump ", &words.join("\n\\dump ")].concat()
        }
        ("mysqldump", _) => ["\\dump ", &words.join(" ")].concat(),
        (_, [verb, password]) if verb == "password" => {
            run.warn(printed!("plain-password"));
            session.settings.set("new-password", password);
            "\\password".to_owned()
        }
        (_, [verb, name]) if among("create drop", verb) => format!("{verb} DATABASE `{name}`"),
        (_, [verb, ..]) if among("ping status version shutdown", verb) => ["\\", verb].concat(),
        (_, [verb, ..]) => {
            return Err(run.lacking(verb, 1));
        }
    };
    Ok(Some(script))
}
