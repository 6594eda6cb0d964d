//! MongoDB: its image's first start, mongod, and the shells `mongosh` and `mongo`.
//!
//! **Left out:** replica sets, roles (every logged-in user has all rights), `mongod.conf`.

mod script;

use super::entry::{self, Fresh, cannot_write, variable};
use super::lex::{self, Class};
use super::run::{End, Run, all, or};
use super::session::Session;
use super::wire::{self, DENIED};
use super::{Kind, Server};
use os::net::{Headers, HttpRequest, HttpResponse};
use os::printed;

const DIRECTORY: &str = "/data/db";

/// Its presence shows that a data directory is in use. It has a line `database user password` for
/// each user.
const USERS: &str = "WiredTiger";

pub(super) fn set_up(run: &mut Run<'_, '_>, argv: &mut Vec<String>) -> Result<Option<Fresh>, End> {
    let user = variable(run, "MONGO_INITDB_ROOT_USERNAME")?;
    let password = variable(run, "MONGO_INITDB_ROOT_PASSWORD")?;
    let users = match (user.is_empty(), password.is_empty()) {
        (true, true) => String::new(),
        (false, false) => ["admin ", &user, " ", &password, "\n"].concat(),
        _ => return Err(run.fail(printed!("half-login"), 1)),
    };
    argv.extend((!users.is_empty()).then(|| "--auth".to_owned()));
    if !argv.iter().any(|arg| arg.starts_with("--bind_ip")) {
        argv.push("--bind_ip_all".to_owned());
    }
    let directory = argv.iter().skip_while(|arg| *arg != "--dbpath").nth(1);
    let directory = directory.map_or(DIRECTORY, String::as_str).to_owned();
    let file = [&directory, USERS].join("/");
    if run.read(&file).is_ok() {
        return Ok(None);
    }
    run.write(&file, &users).map_err(|why| cannot_write(run, &directory, why))?;
    if users.is_empty() && entry::init_files(run).is_empty() {
        return Ok(None);
    }
    let variables =
        vec![("MONGO_INITDB_DATABASE", or(run.cx.env("MONGO_INITDB_DATABASE"), "test").to_owned())];
    Ok(Some(Fresh { directory, variables }))
}

pub(super) fn start(
    server: &mut Server,
    run: &mut Run<'_, '_>,
    args: &[String],
) -> Result<(), End> {
    entry::close_socket(run);
    server.config = run.options(args)?;
    let config = &mut server.config;
    if !config.get("").is_empty() {
        return Err(run.fail(printed!("bad-argument", config.get("")), 2));
    }
    for (name, usual) in [
        ("dir", DIRECTORY),
        ("bind", if config.get("bind_ip_all").is_empty() { "localhost" } else { "" }),
    ] {
        config.set(name, or(config.get(name), usual).to_owned().as_str());
    }
    if !config.get("replSet").is_empty() {
        run.lacks("--replSet", api::note!("note.data.alone"));
    }
    let port = server.listen(run)?;
    run.log(printed!("ready", port));
    Ok(())
}

/// Where the first statement of the input begins and ends: with a line that closes its brackets.
pub(super) fn statement(input: &str, is_script: bool) -> (usize, Option<usize>) {
    let (mut depth, mut end) = (0, 0);
    for token in lex::tokens(input, Kind::Mongo) {
        if is_script || token.class == Class::Open {
            return (0, None);
        } else if depth <= 0 && end > 0 && input[end..token.from].contains('\n') {
            break;
        }
        (depth, end) = (depth + token.nesting(), token.to);
    }
    let line = input[end..].find('\n').filter(|_| depth <= 0).map(|at| end + at + 1);
    (if end == 0 { line.unwrap_or(input.len()) } else { 0 }, line)
}

/// Starts a shell. Gives the script of its arguments, if there is one.
pub(super) fn open(
    session: &mut Session,
    run: &mut Run<'_, '_>,
    options: &Headers,
) -> Result<Option<String>, End> {
    let mut scripts = all(options, "command");
    session.fall_back("prints", if scripts.is_empty() { "" } else { "1" });
    let host = session.settings.get("host").to_owned();
    session.take_address(&["://", &host].concat());
    for word in all(options, "").into_iter().chain(all(options, "file")) {
        if word.ends_with(".js") {
            scripts.push(
                run.read(&word)
                    .map_err(|_| run.fail(printed!("no-js-file", run.path(&word)), 1))?,
            );
        } else if word.contains("://") {
            session.take_address(&word);
            let source = word.split(['?', '&']).find_map(|it| it.strip_prefix("authSource="));
            let source = source.unwrap_or(or(session.settings.get("database"), "admin")).to_owned();
            session.fall_back("source", &source);
        } else {
            session.take_address(
                &[if word.contains([':', '/']) { "://" } else { ":///" }, &word].concat(),
            );
        }
    }
    // mongosh logs in at `admin` unless a database is named
    let source =
        or(session.settings.get("database"), run.raw(printed!("login-database"))).to_owned();
    let asks = session.has("user") && !session.has("password");
    let mark = |is_so| if is_so { "1" } else { "" };
    for (name, value) in [
        ("source", source.as_str()),
        ("database", "test"),
        ("host", run.raw(printed!("local-host"))),
        ("ask-password", mark(asks)),
        ("script", mark(!scripts.is_empty())),
        ("stop-code", mark(!scripts.is_empty())),
    ] {
        session.fall_back(name, value);
    }
    Ok((!scripts.is_empty()).then(|| scripts.join("\n")))
}

pub(super) fn serve(
    server: &Server,
    run: &mut Run<'_, '_>,
    request: &HttpRequest,
    source: &str,
) -> HttpResponse {
    let headers = &request.headers;
    let login = ["source", "user", "password"].map(|name| headers.get(name)).join(" ");
    let users = run.read(&[server.config.get("dir"), USERS].join("/")).unwrap_or_default();
    let is_known = users.lines().any(|line| line == login);
    if !is_known && !headers.get("user").is_empty() {
        return wire::error(DENIED, &run.text(printed!("login-failed")));
    } else if source.is_empty() && !headers.get("interactive").is_empty() {
        let greeting =
            run.text(printed!("connecting-to", headers.get("host"), headers.get("port"))) + "\n";
        return wire::done(if headers.get("quiet").is_empty() { greeting } else { String::new() });
    }
    let is_allowed = is_known || server.config.get("auth").is_empty() || users.is_empty();
    script::run(server, run, request, source, is_allowed)
}
