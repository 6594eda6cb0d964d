//! redis-server and redis-cli, and valkey's programs of the same use.
//!
//! Keys are in memory. They reach `dump.rdb` at `SAVE`, at a save point and at a clean stop, and
//! with `appendonly` each change reaches a file at once. So a kill loses what real redis loses.
//! Both files hold commands as text. A replica asks its master for all keys twice a second.
//!
//! Two names in the configuration are the server's own notes. `:link` is the master's state that a
//! replica has copied, and `:stop` the way of a `SHUTDOWN` that is due.
//!
//! **Left out:** cluster, sentinel, users, `include`, eviction, log files. Of most
//! directives only the first word of the name is checked.

mod command;
mod keys;
mod stored;
mod value;
mod words;

pub(super) use keys::Keys;
pub(super) use words::line;

use super::run::{End, Run, all, among, or};
use super::session::{INPUT_LIMIT, Session};
use super::{Kind, Server, wire};
use crate::{Input, Step};
use api::{Complaint, SECOND_US};
use command::{Command, Effect, OnKeys, OnServer, Refusal};
use os::Errno;
use os::net::{Headers, HttpRequest, HttpResponse, NetRequest};
use os::printed;
use value::Value;

/// How often a replica asks its master, microseconds.
const SYNC_US: u64 = 500_000;

/// The append-only file is rewritten after this many changes.
const REWRITE_AFTER: u64 = 1000;

/// The directives that a server begins with.
const DEFAULTS: &[(&str, &str)] = &[
    ("port", "6379"),
    ("save", "3600 1 300 100 60 10000"),
    ("appendonly", "no"),
    ("appendfsync", "everysec"),
    ("dbfilename", "dump.rdb"),
    ("daemonize", "no"),
    ("protected-mode", "no"),
    ("cluster-enabled", "no"),
    ("databases", "16"),
    ("loglevel", "notice"),
    ("maxmemory", "0"),
    ("maxmemory-policy", "noeviction"),
    ("maxclients", "10000"),
    ("timeout", "0"),
    ("tcp-keepalive", "300"),
];

/// The options of redis-cli that the lab lacks, by their keys.
const LACKING: [&str; 12] =
    ["x", "i", "s", "eval", "cluster", "stat", "pipe", "latency", "bigkeys", "tls", "csv", "json"];

pub(super) fn start(
    server: &mut Server,
    run: &mut Run<'_, '_>,
    args: &[String],
) -> Result<(), End> {
    for (name, value) in DEFAULTS {
        server.config.set(name, value);
    }
    server.config.set("dir", &run.path("."));
    for (index, line) in configuration(run, args)?.lines().map(str::trim).enumerate() {
        let words =
            words::split(line).ok_or_else(|| "Unbalanced quotes in configuration line".into());
        if !line.is_empty()
            && !line.starts_with('#')
            && let Err(why) = words.and_then(|words| configure(&mut server.config, run, &words))
        {
            return Err(End(
                why.within(|why| run.text(printed!("bad-directive", index + 1, line, why))),
                1,
            ));
        }
    }
    if server.config.get("daemonize") == "yes" {
        run.cx.step(Step::Detach);
        run.logs = false;
    }
    let port = server.listen(run)?;
    run.log(printed!("starting"));
    run.log(if args.is_empty() { printed!("no-config") } else { printed!("config") });
    run.log(printed!("initialized", port));
    if let Ok(text) = run.read(&file(server, is_logged(server))) {
        let head = text.strip_prefix(MAGIC).and_then(|rest| rest.split_once('\n'));
        let (format, text) = head.map_or((0, &*text), |(it, rest)| (it.parse().unwrap_or(0), rest));
        if format > formats(run).1 {
            return Err(run.fail(printed!("newer-file", format), 1));
        }
        server.keys.load(text, run.cx.now.0).ok_or_else(|| run.fail(printed!("bad-file"), 1))?;
        let count = server.keys.count();
        run.log(if is_logged(server) {
            printed!("loaded-changes")
        } else {
            printed!("loaded", count)
        });
    }
    if is_logged(server) {
        save(server, run, true)
            .map_err(|why| run.fail(printed!("no-changes-file", why.text()), 1))?;
    }
    server.keys.mark_saved(run.cx.now.0);
    run.log(printed!("takes-connections"));
    if server.config.get("cluster-enabled") == "yes" {
        run.lacks("cluster-enabled", api::note!("note.data.alone"));
    }
    follow(server, run);
    Ok(())
}

/// A file of keys begins so, and goes on with the number of its format.
const MAGIC: &str = "REDIS";

/// The format that a server writes, and the newest that it reads. These are `RDB_VERSION` in
/// `src/rdb.h` of redis/redis at 5.0.0 to 7.4.0, and of valkey-io/valkey at 005af7b7.
///
/// **Left out:** the formats of Redis before 5 and since 8.6, and of Valkey since 9. The real 7.2
/// refuses format 12, but the lab's first day has 7.2 as `redis:7` and 7.4 as `redis:7-alpine`.
fn formats(run: &Run<'_, '_>) -> (u32, u32) {
    match crate::major(run.version) {
        _ if run.edition == "valkey" => (11, 11),
        ..7 => (9, 9),
        _ if !run.since(7, 2) => (10, 10),
        _ => (11 + u32::from(run.since(7, 4)), 12),
    }
}

/// The config file with the options behind it, as redis reads them.
fn configuration(run: &Run<'_, '_>, args: &[String]) -> Result<String, End> {
    if args.iter().any(|arg| arg == "--sentinel") {
        return Err(run.lacking("--sentinel", 1));
    }
    let (mut text, options) = match args.split_first() {
        Some((file, options)) if !file.starts_with('-') => {
            let path = run.path(file);
            (
                run.read(&path)
                    .map_err(|why| run.fail(printed!("no-config-file", path, why.text()), 1))?,
                options,
            )
        }
        _ => (String::new(), args),
    };
    text.push('\n');
    for (index, arg) in options.iter().enumerate() {
        match arg.strip_prefix("--") {
            Some(name) => text.extend([if index == 0 { "" } else { "\n" }, name, " "]),
            None => text.extend([&words::quoted(arg), " "]),
        }
    }
    Ok(text)
}

/// Takes one directive. Its default shows which kind of value it wants.
fn configure(config: &mut Headers, run: &Run<'_, '_>, words: &[String]) -> Result<(), Complaint> {
    let name = words.first().map(|name| name.to_lowercase()).unwrap_or_default();
    let name = if name == "slaveof" { "replicaof" } else { &name };
    let (values, value) =
        (words.len().saturating_sub(1), words.get(1..).unwrap_or_default().join(" "));
    let is_number = |text: &str| text.parse::<i64>().is_ok();
    let default = DEFAULTS.iter().find(|(own, _)| *own == name).map(|(_, value)| *value);
    let unit = value.trim_start_matches(|c: char| c.is_ascii_digit());
    let why = match (name, default.unwrap_or_default()) {
        _ if !run.knows_setting(name) || name.contains('=') || name == "replica" => {
            "Bad directive or wrong number of arguments"
        }
        ("save", _) if value.is_empty() => "",
        ("save", _) => {
            let is_good = value.split(' ').count() % 2 == 0 && value.split(' ').all(is_number);
            if is_good { "" } else { "Invalid save parameters" }
        }
        ("replicaof", _) if value.split(' ').count() != 2 => "wrong number of arguments",
        _ if values == 0 => "wrong number of arguments",
        ("requirepass" | "dir", _) if values > 1 => "wrong number of arguments",
        ("dir", _) if !run.cx.files.is_dir(&run.path(&value)) => Errno::NoEnt.text(),
        ("maxmemory", _) if unit == value || !among("b k kb m mb g gb", or(unit, "b")) => {
            "argument must be a memory value"
        }
        ("maxmemory", _) => "",
        ("loglevel", _) if !among("debug verbose notice warning nothing", &value) => {
            "argument(s) must be one of the following: debug, verbose, notice, warning, nothing"
        }
        (_, "yes" | "no") if !among("yes no", &value) => "argument must be 'yes' or 'no'",
        (_, default) if is_number(default) && !is_number(&value) => {
            "argument couldn't be parsed into an integer"
        }
        ("port", _) if value.parse::<u16>().is_err() => {
            "argument must be between 0 and 65535 inclusive"
        }
        _ if config.0.len() > 500 => return api::lacking(api::note!("note.redis.directives")),
        _ => "",
    };
    if !why.is_empty() {
        return Err(why.into());
    }
    config.set(name, if name == "replicaof" && among("no", &words[1]) { "" } else { &value });
    Ok(())
}

fn is_logged(server: &Server) -> bool {
    server.config.get("appendonly") == "yes"
}

fn file(server: &Server, of_changes: bool) -> String {
    let name = server.config.get("dbfilename");
    let name = if of_changes { "appendonlydir/appendonly.aof.1.incr.aof" } else { name };
    [server.config.get("dir"), name].join("/")
}

fn save(server: &mut Server, run: &mut Run<'_, '_>, of_changes: bool) -> Result<(), Errno> {
    run.cx.may_write(server.config.get("dir"))?;
    let text = format!("{MAGIC}{:04}\n{}", formats(run).0, server.keys.dump());
    run.write(&file(server, of_changes), &text)?;
    if !of_changes {
        server.keys.mark_saved(run.cx.now.0);
    }
    Ok(())
}

/// Writes `dump.rdb` and logs how that went.
fn snapshot(server: &mut Server, run: &mut Run<'_, '_>) -> Result<(), Errno> {
    let saved = save(server, run, false);
    match saved {
        Ok(()) => run.log(printed!("saved")),
        Err(why) => run.log(printed!("not-saved", server.config.get("dir"), why.text())),
    }
    saved
}

/// The instant of the next save point, with the changes so far.
fn save_point(server: &Server) -> Option<u64> {
    let numbers: Vec<u64> = server.config.get("save").split(' ').flat_map(str::parse).collect();
    let (changes, at) = server.keys.unsaved();
    let due = numbers.as_chunks().0.iter().filter(|&&[_, needed]| changes >= needed.max(1));
    due.map(|[seconds, _]| at.saturating_add(seconds.saturating_mul(SECOND_US))).min()
}

/// Begins to follow the master of its configuration, if there is one.
fn follow(server: &mut Server, run: &mut Run<'_, '_>) {
    server.config.set(":link", "");
    if let Some((host, port)) = server.config.get("replicaof").split_once(' ') {
        run.log(printed!("connecting", host, port));
        run.cx.sleep(0);
    }
}

pub(super) fn resume(server: &mut Server, run: &mut Run<'_, '_>, input: &Input) {
    let master = server.config.get("replicaof").to_owned();
    if let Input::Signal(number) = input {
        run.log(printed!("signal", if *number == 2 { "SIGINT" } else { "SIGTERM" }));
        stop(server, run, !server.config.get("save").is_empty());
    } else if let (Input::Timer, how @ ("save" | "nosave")) = (input, server.config.get(":stop")) {
        let saves = how == "save";
        server.config.set(":stop", "");
        stop(server, run, saves);
    } else if *input == Input::Timer {
        if save_point(server).is_some_and(|at| at <= run.cx.now.0) {
            // the log has the failure, and the next change tries again
            let _logged = snapshot(server, run);
        }
        if let Some((host, port)) = master.split_once(' ') {
            let mut headers = Headers::default();
            headers.set("password", server.config.get("masterauth"));
            let request =
                wire::request(Kind::Redis, headers, &line(&["sync", server.config.get(":link")]));
            let port = port.parse().unwrap_or(0);
            run.cx.ask(NetRequest::Http { host: host.to_owned(), port, request });
        }
    } else if let (Input::Net(_, answer), false) = (input, master.is_empty()) {
        let reply = wire::reply_text(answer).and_then(Result::ok).unwrap_or_default();
        let (state, dump) = reply.split_once('\n').unwrap_or((&reply, ""));
        let known = server.config.get(":link");
        if state.is_empty() != known.is_empty() {
            run.log(if state.is_empty() { printed!("master-lost") } else { printed!("synced") });
        }
        if !state.is_empty() && state != known {
            server.keys.load(dump, run.cx.now.0);
            if is_logged(server)
                && let Err(why) = save(server, run, true)
            {
                run.log(printed!("no-changes-file", why.text()));
            }
        }
        server.config.set(":link", state);
        run.cx.sleep(SYNC_US);
    }
}

fn stop(server: &mut Server, run: &mut Run<'_, '_>, saves: bool) {
    run.log(printed!("stopping"));
    if saves {
        run.log(printed!("saving"));
        if snapshot(server, run).is_err() {
            return run.log(printed!("cannot-stop"));
        }
    }
    run.log(printed!("stopped"));
    run.cx.exit(0);
}

pub(super) fn serve(
    server: &mut Server,
    run: &mut Run<'_, '_>,
    request: &HttpRequest,
    text: &str,
) -> HttpResponse {
    let headers = &request.headers;
    let mut response = wire::done(String::new());
    let Some(words) = words::split(text) else {
        return wire::done("Invalid argument(s)\n".to_owned());
    };
    let (password, wanted) = (headers.get("password"), server.config.get("requirepass"));
    if let (Err(why), "") = (log_in(run, wanted, password), headers.get("told"))
        && !password.is_empty()
    {
        response.headers.set("error", &["AUTH failed: ", &why].concat());
        response.headers.set("told", "1");
    }
    if words.is_empty() {
        return response;
    }
    let database = headers.get("database").parse().ok().filter(|it| *it < 16).unwrap_or(0);
    let is_exposed = wanted.is_empty() && server.config.get("protected-mode") == "yes";
    let is_stranger = !wanted.is_empty() && password != wanted;
    let result = match command::find(&words) {
        _ if is_exposed && !wire::is_local(request) => Err(run.text(printed!("protected")).into()),
        Err(why) => Err(refusal(run, &why, &words)),
        Ok((command, _)) if is_stranger && command != Command::Server(OnServer::Auth) => {
            Err("NOAUTH Authentication required.".into())
        }
        Ok((Command::Server(command), _)) => {
            on_server(server, run, command, &words, &mut response.headers)
        }
        Ok((Command::Keys(command), effect)) => {
            on_keys(server, run, database, (command, effect), &words)
        }
    };
    let is_pretty = !headers.get("no-raw").is_empty();
    response.body = match result {
        Ok(value) => value.show(is_pretty),
        Err(Complaint { text: why, note }) => {
            response.status = wire::FAILED;
            response.notes.extend(note.map(|note| *note));
            if headers.get("client").is_empty() || !headers.get("stop-code").is_empty() {
                response.headers.set("error", &why);
                return response;
            }
            if is_pretty { ["(error) ", &why, "\n"].concat() } else { why + "\n\n" }
        }
    }
    .into_bytes();
    response
}

/// The error for something that the lab lacks. Programs get it too, so it has a text of its own.
fn lacking(code: &str, what: impl Into<api::Words>) -> Complaint {
    Complaint::from(api::not_modelled(what)).within(|why| [code, " ", why].concat())
}

fn log_in(run: &Run<'_, '_>, wanted: &str, given: &str) -> Result<(), String> {
    match wanted {
        "" => Err(run.text(printed!("no-password"))),
        _ if given == wanted => Ok(()),
        _ => Err(run.text(printed!("wrong-pair"))),
    }
}

fn refusal(run: &Run<'_, '_>, why: &Refusal, words: &[String]) -> Complaint {
    let name = words[0].to_lowercase();
    match why {
        Refusal::Unknown if among(run.raw(printed!("other-commands")), &name) => {
            lacking("ERR", name.to_uppercase())
        }
        Refusal::Unknown => {
            let args: String = words[1..].iter().map(|word| ["'", word, "' "].concat()).collect();
            format!("ERR unknown command '{}', with args beginning with: {args}", words[0]).into()
        }
        Refusal::WrongNumber => {
            format!("ERR wrong number of arguments for '{name}' command").into()
        }
        Refusal::TooMany => lacking("ERR", api::note!("note.redis.arguments")),
    }
}

/// A command about the server or the connection. The client keeps what is put into `settings`.
fn on_server(
    server: &mut Server,
    run: &mut Run<'_, '_>,
    command: OnServer,
    words: &[String],
    settings: &mut Headers,
) -> Result<Value, Complaint> {
    let (now, args) = (run.cx.now.0, &words[1..]);
    let first = args.first().map(|word| word.to_lowercase()).unwrap_or_default();
    Ok(match command {
        OnServer::Auth => {
            let given = match args {
                [given] => given,
                [user, given] if user == "default" => given,
                [_, _] => return Err(run.text(printed!("wrong-pair")).into()),
                _ => return Err("ERR syntax error".into()),
            };
            log_in(run, server.config.get("requirepass"), given)?;
            settings.set("password", given);
            Value::ok()
        }
        OnServer::Select => {
            (0..16)
                .contains(&stored::integer(&first)?)
                .then_some(())
                .ok_or("ERR DB index is out of range")?;
            settings.set("database", &first);
            Value::ok()
        }
        OnServer::Ping if args.is_empty() => Value::Status("PONG".to_owned()),
        OnServer::Ping | OnServer::Echo => Value::Text(args[0].clone()),
        OnServer::Publish => Value::Number(0),
        OnServer::Time => Value::texts(
            [api::EPOCH_UNIX_S + now / SECOND_US, now % SECOND_US].map(|it| it.to_string()),
        ),
        OnServer::LastSave => Value::Number(keys::unix_ms(server.keys.unsaved().1) / 1000),
        OnServer::Save | OnServer::BgSave => {
            snapshot(server, run).map_err(|_| "ERR")?;
            let status = if command == OnServer::Save { "OK" } else { "Background saving started" };
            Value::Status(status.to_owned())
        }
        OnServer::Shutdown => {
            let saves =
                first == "save" || first != "nosave" && !server.config.get("save").is_empty();
            // the reply leaves first
            server.config.set(":stop", if saves { "save" } else { "nosave" });
            run.cx.sleep(1);
            Value::Plain(String::new())
        }
        OnServer::Info => Value::Plain(info(server, run, &first)),
        OnServer::Role => match server.config.get("replicaof") {
            "" => Value::List(vec![
                Value::Text("master".into()),
                Value::Number(0),
                Value::List(Vec::new()),
            ]),
            master => Value::texts(["slave"].into_iter().chain(master.split(' '))),
        },
        OnServer::Sync => {
            let state = format!("{}-{}", server.since.0, server.keys.changes());
            let dump = if state == first { String::new() } else { server.keys.dump() };
            Value::Plain([state, dump].join("\n"))
        }
        OnServer::ReplicaOf => {
            configure(&mut server.config, run, words)
                .map_err(|why| why.within(|why| ["ERR ", why].concat()))?;
            follow(server, run);
            Value::ok()
        }
        OnServer::Config => match (first.as_str(), args) {
            ("get", [_, pattern]) => config_get(&server.config, pattern),
            ("set", [_, name, _]) => {
                configure(&mut server.config, run, &args[1..]).map_err(|why| {
                    why.within(|why| {
                        run.text(match run.knows_setting(name) {
                            true => printed!("bad-value", name, why),
                            false => printed!("no-setting", name),
                        })
                    })
                })?;
                if is_logged(server) {
                    save(server, run, true).map_err(|why| ["ERR ", why.text()].concat())?;
                }
                Value::ok()
            }
            _ => return Err(lacking("ERR", words.join(" "))),
        },
    })
}

fn config_get(config: &Headers, pattern: &str) -> Value {
    let empty = ["requirepass", "save", "masterauth", "replicaof"];
    let empty = empty.into_iter().filter(|name| config.get(name).is_empty());
    let names = config.0.iter().map(|(name, _)| name.as_str()).chain(empty);
    let names = names.filter(|name| !name.starts_with(':') && os::files::matches(pattern, name));
    Value::texts(names.flat_map(|name| [name, config.get(name)]))
}

/// A command about keys, and the saving of what it changes.
fn on_keys(
    server: &mut Server,
    run: &mut Run<'_, '_>,
    database: u8,
    command: (OnKeys, Effect),
    words: &[String],
) -> Result<Value, Complaint> {
    let (now, writes) = (run.cx.now.0, command.1 != Effect::Reads);
    if writes && !server.config.get("replicaof").is_empty() {
        return Err("READONLY You can't write against a read only replica.".into());
    }
    let value = server.keys.run(now, database, command, &words[1..])?;
    if writes && is_logged(server) {
        let (path, change) = (run.path(&file(server, true)), keys::change(now, database, words));
        let written = match server.keys.changes() % REWRITE_AFTER {
            0 => save(server, run, true),
            _ => run.cx.files.append(&path, change.as_bytes(), run.cx.now),
        };
        written.map_err(|why| ["MISCONF Errors writing to the AOF file: ", why.text()].concat())?;
    }
    if let (true, Some(at)) = (writes, save_point(server)) {
        run.cx.sleep(at.saturating_sub(now));
    }
    Ok(value)
}

fn info(server: &mut Server, run: &Run<'_, '_>, section: &str) -> String {
    let config = &server.config;
    let role = match config.get("replicaof").split_once(' ') {
        Some((host, port)) => run.text(printed!(
            "replica",
            host,
            port,
            if config.get(":link").is_empty() { "down" } else { "up" }
        )),
        None => "master".to_owned(),
    };
    let seconds = run.cx.now.since_us(server.since) / SECOND_US;
    let numbers = [seconds, server.keys.unsaved().0, is_logged(server).into(), server.requests];
    let [seconds, unsaved, logged, requests] = numbers.map(|number| number.to_string());
    let keys = server.keys.overview(run.cx.now.0);
    let text = run.text(printed!(
        "info",
        config.get("port"),
        seconds,
        unsaved,
        logged,
        requests,
        role,
        keys
    ));
    let is_wanted = |part: &&str| {
        among("all default everything", or(section, "all"))
            || among(part.lines().next().unwrap_or_default(), section)
    };
    let parts = text.split("\n\n").filter(is_wanted).map(|part| [part, "\n"].concat());
    parts.collect::<Vec<_>>().join("\n").replace('\n', "\r\n")
}

/// Starts redis-cli. Gives the command of its arguments, if there is one.
pub(super) fn open(
    session: &mut Session,
    run: &mut Run<'_, '_>,
    options: &Headers,
) -> Result<Option<String>, End> {
    session.take_address(options.get("uri"));
    if !session.has("password") && options.get("uri").contains('@') {
        // a single word before the @ is the password
        let password = session.settings.get("user").to_owned();
        session.settings.set("password", &password);
    }
    if session.has("password") && !session.has("no-auth-warning") {
        run.warn(printed!("password-warning"));
    }
    session.fall_back("password", run.cx.env("REDISCLI_AUTH"));
    session.fall_back("host", "127.0.0.1");
    if run.cx.place.tty && !session.has("raw") {
        session.settings.set("no-raw", "1");
    }
    if let Some((name, _)) = options.0.iter().find(|(name, _)| LACKING.contains(&name.as_str())) {
        return Err(run.lacking(api::note!("note.option", name), 1));
    }
    let words = all(options, "");
    if session.has("scan") {
        return Ok(Some(line(&["keys", or(options.get("pattern"), "*")])));
    }
    let command = line(&words) + "\n";
    let times: usize = options.get("repeat").parse().unwrap_or(1);
    if times.saturating_mul(command.len()) > INPUT_LIMIT {
        return Err(run.too_long());
    }
    Ok((!words.is_empty()).then(|| command.repeat(times)))
}
