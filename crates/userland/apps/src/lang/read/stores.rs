//! What an app asks of other containers: redis, SQL servers and web pages.

use super::Language::{Go, Node, Php, Python};
use super::calls::Area;
use super::http::Client;
use super::value::{Entries, Value, named, nth, placed, text};
use super::{Question, Read, Reader, Stop, has};
use crate::data;
use os::net::{NetAnswer, NetRequest};

/// Commands of redis that answer with a number, and those that answer with a text.
const COUNTING: &str = "incr incrby decr del exists rpush lpush llen hset hincrby expire dbsize";
const TELLING: &str = "get set setex ping lpop rpop hget";

/// Where a server is, and how to log in.
#[derive(Default)]
pub(in super::super) struct Address {
    pub(in super::super) host: Option<String>,
    pub(in super::super) port: Option<u16>,
    user: String,
    password: String,
    database: String,
    /// Host or port are given, but not known.
    is_unknown: bool,
}

impl Address {
    /// From a URL, `HOST:PORT`, a port, or `Host=db;Password=x`.
    pub(in super::super) fn parse(text: &str) -> Self {
        let mut address = Self::default();
        address.take("", text);
        address
    }

    /// From the arguments of a call.
    pub(super) fn of(given: &Entries) -> Self {
        let mut address = Self::default();
        given.iter().for_each(|(name, value)| address.take_value(name, value));
        address
    }

    fn take_value(&mut self, name: &str, value: &Value) {
        let name = name.to_ascii_lowercase();
        match value {
            Value::Map(all) | Value::Thing(_, all) if name != "host" && name != "port" => {
                all.iter().for_each(|(name, value)| self.take_value(name, value));
            }
            Value::List(all) => all.iter().for_each(|value| self.take_value(&name, value)),
            Value::Text(text) => self.take(&name, text),
            Value::Number(port @ 1..) => self.take(&name, &port.to_string()),
            other => self.is_unknown |= !other.is_known() && has("host port url", &name),
        }
    }

    fn take(&mut self, name: &str, text: &str) {
        match name {
            "host" | "hostname" | "server" | "bind" => self.host = Some(text.to_owned()),
            "port" => self.port = text.parse().ok(),
            "user" | "username" | "uid" => text.clone_into(&mut self.user),
            "password" | "passwd" | "pwd" => text.clone_into(&mut self.password),
            "database" | "dbname" | "db" => text.clone_into(&mut self.database),
            "" | "url" | "addr" | "connectionstring" | "dsn" => {
                for part in text.split([';', ',', ' ']).take(12) {
                    match part.split_once('=').filter(|_| !part.contains("://")) {
                        Some((name, value))
                            if name.len() > 3 && !has("addr connectionstring", name) =>
                        {
                            self.take(&name.to_ascii_lowercase(), value);
                        }
                        Some(_) => {}
                        None => self.take_url(part),
                    }
                }
            }
            _ => {}
        }
    }

    fn take_url(&mut self, url: &str) {
        let rest = url.split_once("://").map_or(url, |(_, rest)| rest);
        // A slash in a password ends the host's part, as it does for every driver.
        let halves = rest.split_once('@').filter(|(login, _)| !login.contains('/'));
        let (login, rest) = halves.unwrap_or(("", rest));
        let (place, database) = rest.split_once('/').unwrap_or((rest, ""));
        let (user, password) = login.split_once(':').unwrap_or((login, ""));
        let is_port = place.parse::<u16>().is_ok();
        let (host, port) =
            place.rsplit_once(':').unwrap_or(if is_port { ("", place) } else { (place, "") });
        let database = database.split('?').next().unwrap_or("");
        let parts =
            [("host", host), ("port", port), ("user", user), ("pwd", password), ("db", database)];
        for (name, part) in parts.into_iter().filter(|(_, part)| !part.is_empty()) {
            self.take(name, part);
        }
    }
}

/// The network's answer as an entry of a journal: `+` and the text, `-` and the server's error, or
/// the name of the system's error.
pub(in super::super) fn entry(answer: &NetAnswer) -> String {
    let mut entry = match (data::reply_text(answer), answer) {
        (Some(Ok(text)), _) => format!("+{text}"),
        (Some(Err(text)), _) => format!("-{text}"),
        (None, NetAnswer::Http { response, .. }) => {
            format!("+{} {}", response.status, String::from_utf8_lossy(&response.body))
        }
        (None, NetAnswer::Reached { .. }) => "+".to_owned(),
        (None, NetAnswer::UnknownName { .. }) => "ENOTFOUND".to_owned(),
        (None, NetAnswer::Unreachable { .. }) => "EHOSTUNREACH".to_owned(),
        (None, NetAnswer::NoAnswer { .. }) => "ETIMEDOUT".to_owned(),
        (None, _) => "ECONNREFUSED".to_owned(),
    };
    entry.truncate(entry.floor_char_boundary(super::LARGEST));
    entry
}

impl Reader<'_, '_> {
    pub(super) fn store(
        &mut self,
        (path, name): (&str, &str),
        held: &Entries,
        given: &Entries,
    ) -> Area {
        let small = path.to_ascii_lowercase();
        let is = |libraries: &str| libraries.split(' ').any(|library| small.contains(library));
        let (callback, given) = match given.split_last() {
            Some(((_, last), before)) if last.is_function() => (Some(last), before.to_vec()),
            _ => (None, given.clone()),
        };
        let asked = if path == "wait-port" {
            self.wait_for(&given).map(Some)
        } else if let Some(client) = Client::called(path) {
            let page = self.page(client, held, &given)?;
            return callback
                .map_or(Ok(page.clone()), |it| self.call(it, placed(&[page])))
                .map(Some);
        } else if is("edis connectionmultiplexer") && path != name {
            self.redis(name, held, &given)
        } else if is("mysql psycopg npgsql") || path.starts_with("pg.") {
            self.sql((is("mysql"), name), held, &given, callback.is_some())
        } else {
            Ok(None)
        };
        match (asked, callback) {
            (Ok(Some(value)), Some(then)) => {
                self.call(then, placed(&[Value::Nothing, value])).map(Some)
            }
            (Err(Stop::Raise(why)), Some(then)) => self.call(then, placed(&[text(&why)])).map(Some),
            (asked, _) => asked,
        }
    }

    /// Asks a server. A failure is an exception in the words of that kind of library.
    pub(super) fn server(
        &mut self,
        kind: &str,
        (host, port): (&str, u16),
        request: NetRequest,
    ) -> Result<String, Stop> {
        let entry = self.ask(Question::Net(Box::new(request)))?;
        if let Some(answer) = entry.strip_prefix('+') {
            return Ok(answer.to_owned());
        }
        let (number, why) = match entry.as_str() {
            "ENOTFOUND" => (-2, "Name or service not known"),
            "ETIMEDOUT" => (110, "Connection timed out"),
            "EHOSTUNREACH" => (113, "No route to host"),
            _ => (111, "Connection refused"),
        };
        Err(Stop::Raise(match (entry.strip_prefix('-'), self.language) {
            (Some(error), Node) => format!("Error: {error}"),
            (Some(error), _) => format!("{kind}: {error}"),
            (None, Node) if number < 0 => format!("Error: getaddrinfo {entry} {host}"),
            (None, Node) => format!("Error: connect {entry} {host}:{port}"),
            (None, Go) if number < 0 => format!("dial tcp: lookup {host}: no such host"),
            (None, Go) => format!("dial tcp {host}:{port}: connect: {}", why.to_ascii_lowercase()),
            (None, _) => format!("{kind}: Error {number} connecting to {host}:{port}. {why}."),
        }))
    }

    fn redis(&mut self, name: &str, held: &Entries, given: &Entries) -> Area {
        let name = name.to_ascii_lowercase();
        let command = match name.as_str() {
            "delete" => "del",
            "stringincrement" => "incr",
            "stringget" => "get",
            "listleftpop" => "lpop",
            "incr" if self.language == Python && given.len() == 2 => "incrby",
            "connect" if self.language == Node => return Ok(Some(Value::Nothing)),
            other if has(COUNTING, other) || has(TELLING, other) => other,
            _ => return Ok(None),
        };
        // Go's calls have a context first, and `Set` has a time last
        let skipped =
            usize::from(self.language == Go && nth(given, 0).is_some_and(|it| !it.is_known()));
        let values = given.iter().filter(|it| it.0.is_empty()).skip(skipped);
        let values = values.take(if command == "set" { 2 } else { 8 });
        let words: Option<Vec<_>> = values.map(|(_, value)| value.show(self.language)).collect();
        let address = Address::of(held);
        let Some(words) = words.filter(|_| !address.is_unknown) else {
            return self.skip(self.here, self.here).map(Some);
        };
        let capitals = command.to_ascii_uppercase();
        let words: Vec<&str> = [&capitals].into_iter().chain(&words).map(String::as_str).collect();
        let to = (address.host.as_deref().unwrap_or("localhost"), address.port.unwrap_or(6379));
        let request = data::redis_request(to.0, to.1, &address.password, &words);
        let kind = if self.language == Python {
            "redis.exceptions.ConnectionError"
        } else {
            "RedisException"
        };
        let answer = self.server(kind, to, request)?;
        Ok(Some(match answer.as_str() {
            _ if has(COUNTING, command) => {
                text(&answer).number().map_or(Value::Unknown, Value::Number)
            }
            "OK" | "PONG" if matches!(self.language, Python | Php) => Value::Truth(true),
            "" => Value::Nothing,
            _ => text(&answer),
        }))
    }

    fn sql(
        &mut self,
        (mysql, name): (bool, &str),
        held: &Entries,
        given: &Entries,
        calls_back: bool,
    ) -> Area {
        let first = nth(given, 0).cloned().unwrap_or(Value::Unknown);
        let connects = name == "connect" && (self.language == Python || calls_back);
        let statement = match name {
            "CreateCommand" => {
                let held = [held.clone(), vec![("sql".to_owned(), first)]].concat();
                return Ok(Some(Value::Thing("npgsql".to_owned(), held)));
            }
            "fetchall" => return Ok(Some(Value::List(std::mem::take(&mut self.rows)))),
            "fetchone" if self.rows.is_empty() => return Ok(Some(Value::Nothing)),
            "fetchone" => return Ok(Some(self.rows.remove(0))),
            "ExecuteNonQuery" => named(held, "sql").and_then(Value::as_text).map(str::to_owned),
            "query" | "execute" => first.as_text().and_then(|sql| with_values(sql, nth(given, 1))),
            _ if connects => Some("SELECT 1".to_owned()),
            _ => return Ok(None),
        };
        let address = Address::of(&if connects {
            [held.clone(), given.clone()].concat()
        } else {
            held.clone()
        });
        let Some(statement) = statement.filter(|_| !address.is_unknown) else {
            self.rows = vec![Value::Unknown];
            return self.skip(self.here, self.here).map(Some);
        };
        let port = address.port.unwrap_or(if mysql { 3306 } else { 5432 });
        let to = (address.host.as_deref().unwrap_or("localhost"), port);
        let database =
            if address.database.is_empty() && !mysql { &address.user } else { &address.database };
        let login = [address.user.as_str(), &address.password, database];
        let answer = self.server(
            "OperationalError",
            to,
            data::sql_request(mysql, to.0, port, login, &statement),
        )?;
        if connects {
            return Ok(calls_back.then_some(Value::Nothing));
        }
        // the answer has no names of columns: they are those of the statement
        let small = statement.to_ascii_lowercase();
        let listed =
            small.trim_start().trim_start_matches("select").split(" from ").next().unwrap_or("");
        let names: Vec<_> =
            listed.split(',').map(|it| it.trim().rsplit(' ').next().unwrap_or("")).collect();
        let cell = |cell: &str| cell.parse().map_or_else(|_| text(cell), Value::Number);
        let row = |line: &str| match self.language {
            Node if names.contains(&"*") => Value::Unknown,
            Node => {
                let names =
                    names.iter().map(|name| name.split('(').next().unwrap_or("").to_owned());
                Value::Map(names.zip(line.split('\t').map(cell)).collect())
            }
            _ => Value::List(line.split('\t').map(cell).collect()),
        };
        self.rows = answer.lines().take(2000).map(row).collect();
        let rows = self.weigh(Value::List(self.rows.clone()))?;
        Ok(Some(match mysql {
            true if calls_back => rows,
            true => Value::List(vec![rows]),
            false => Value::Map(vec![("rows".to_owned(), rows)]),
        }))
    }

    /// Node's library `wait-port`.
    fn wait_for(&mut self, given: &Entries) -> Read {
        let address = Address::of(given);
        let (host, port) =
            (address.host.as_deref().unwrap_or("localhost"), address.port.unwrap_or(0));
        let timeout = nth(given, 0).and_then(|options| self.member(options, "timeout").number());
        self.print(Some(format!("Waiting for {host}:{port}.\n")), false)?;
        for _ in 0..timeout.map_or(300, |ms| ms / 1000).min(300) {
            let request = NetRequest::Connect { host: host.to_owned(), port, trace: None };
            if self.ask(Question::Net(Box::new(request)))? == "+" {
                return self.print(Some("Connected!\n".to_owned()), false);
            }
            self.pause(1_000_000)?;
        }
        self.print(Some("Timeout\n".to_owned()), false)
    }
}

/// A statement with values in the place of `?`, `%s` or `$1`.
fn with_values(sql: &str, values: Option<&Value>) -> Option<String> {
    let Some(values) = values else { return Some(sql.to_owned()) };
    let Value::List(values) = values else { return None };
    let (mut made, mut rest) = (String::new(), sql);
    for (place, value) in values.iter().enumerate().take(50) {
        let holes = ["?".to_owned(), "%s".to_owned(), format!("${}", place + 1)];
        let (before, behind) = holes.iter().find_map(|hole| rest.split_once(hole.as_str()))?;
        let quoted = value.as_text().map(|text| format!("'{}'", text.replace('\'', "''")));
        made.extend([before, &quoted.or_else(|| value.json("", false))?]);
        rest = behind;
    }
    Some(made + rest)
}
