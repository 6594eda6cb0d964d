//! Data servers with their clients: redis, postgres, mysql, mongo, rabbitmq and memcached.
//!
//! A client sends each statement as a request of its own, with its settings as headers. The
//! server lays the result out as that client would, so one [`session`] serves all clients. What a
//! program prints stands in a text file beside its module ([`run`] reads those).
//!
//! **Left out:** the real protocols, TLS, and the seconds that a first start takes: a server
//! listens at once, except for PostgreSQL's own clients ([`first_start`]). Start-up logs are
//! shorter than the real ones. A rare option of a client is refused as unknown. Each module names
//! the rest.

mod dump;
mod entry;
mod first_start;
mod install;
mod lex;
mod memcached;
mod mongo;
mod mysql;
mod options;
mod postgres;
mod postgres_values;
pub(crate) mod rabbitmq;
mod redis;
mod run;
mod session;
mod sql;
mod wire;

pub(super) use install::install;
pub(crate) use wire::{redis_request, reply_text, sql_request};

use super::profile::{Profile, rows};
use super::program::{Cx, Program, first_word};
use super::{Input, Reaction, Stage, Wanted};
use api::Timestamp;
use os::net::{Headers, HttpOutcome, HttpRequest};
use os::printed;
use os::texts::Texts;
use run::{End, Run};
use session::Session;
use std::collections::BTreeMap;

/// How long a server takes to find out that it cannot start, microseconds.
const FAILS_AFTER_US: u64 = 500_000;

/// Work for one request, microseconds.
const REQUEST_US: u64 = 300;

/// The software that a program belongs to.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Kind {
    Redis,
    Postgres,
    Mysql,
    Mongo,
    Rabbit,
    Memcached,
}

impl Kind {
    fn of(program: &str) -> Self {
        match program.split('-').next().unwrap_or_default() {
            "redis" => Self::Redis,
            "mysql" | "mysqld" | "mysqladmin" | "mysqldump" => Self::Mysql,
            "mongo" | "mongod" | "mongosh" => Self::Mongo,
            "rabbitmq" | "rabbitmqctl" => Self::Rabbit,
            "memcached" => Self::Memcached,
            _ => Self::Postgres,
        }
    }

    /// The mark of its server.
    const fn server(self) -> &'static str {
        match self {
            Self::Redis => "redis-server",
            Self::Postgres => "postgres",
            Self::Mysql => "mysqld",
            Self::Mongo => "mongod",
            Self::Rabbit => "rabbitmq-server",
            Self::Memcached => "memcached",
        }
    }

    /// The usual port of its server. That of RabbitMQ is the one of its command line tools.
    const fn port(self) -> &'static str {
        match self {
            Self::Redis => "6379",
            Self::Postgres => "5432",
            Self::Mysql => "3306",
            Self::Mongo => "27017",
            Self::Rabbit => "25672",
            Self::Memcached => "11211",
        }
    }

    /// The exit code of a client that gets no connection.
    const fn unreached(self) -> i32 {
        match self {
            Self::Postgres => 2,
            Self::Rabbit => 69,
            Self::Redis | Self::Mysql | Self::Mongo | Self::Memcached => 1,
        }
    }

    const fn texts(self) -> Texts {
        const SHARED: &str = include_str!("texts.txt");
        match self {
            Self::Redis => Texts(&[include_str!("redis/texts.txt"), SHARED]),
            Self::Postgres => Texts(&[include_str!("postgres.txt"), SHARED]),
            Self::Mysql => Texts(&[include_str!("mysql.txt"), SHARED]),
            Self::Mongo => Texts(&[include_str!("mongo/texts.txt"), SHARED]),
            Self::Rabbit => Texts(&[include_str!("rabbitmq.txt"), SHARED]),
            Self::Memcached => Texts(&[include_str!("memcached.txt"), SHARED]),
        }
    }

    /// The method of requests in its protocol.
    const fn method(self) -> &'static str {
        match self {
            Self::Redis => "REDIS",
            Self::Postgres => "POSTGRES",
            Self::Mysql => "MYSQL",
            Self::Mongo => "MONGO",
            Self::Rabbit => "RABBIT",
            Self::Memcached => "MEMCACHED",
        }
    }
}

/// A running program of this family.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Data {
    name: String,
    /// The version, and behind it an edition such as `mariadb` if there is one.
    about: String,
    role: Role,
}

#[derive(Clone, Debug, PartialEq)]
enum Role {
    New,
    /// A server that will end with these words and this code.
    Failing(api::Complaint, i32),
    Server(Box<Server>),
    Client(Box<Session>),
}

/// What a server has in memory. All but redis keep their data in files alone.
#[derive(Clone, Debug, Default, PartialEq)]
struct Server {
    ports: Vec<u16>,
    config: Headers,
    since: Timestamp,
    requests: u64,
    keys: redis::Keys,
    /// When each database was last used from outside the server's container.
    used: BTreeMap<String, Timestamp>,
}

impl Data {
    /// The program that a mark names.
    pub(super) fn new(name: &str, about: &str) -> Option<Self> {
        Some(Self { name: name.to_owned(), about: about.to_owned(), role: Role::New })
    }
}

impl Program for Data {
    fn resume(&mut self, cx: &mut Cx<'_>, input: Input) {
        let run = &mut Run::new(cx, &self.name, &self.about);
        match (&mut self.role, input) {
            (Role::New, Input::Start) => self.role = start(run),
            (Role::Failing(text, code), Input::Timer) => run.end(&End(text.clone(), *code)),
            (Role::Server(server), input) => server.resume(run, &input),
            (Role::Client(session), input) => session.resume(run, input),
            (Role::New | Role::Failing(..), _) => {}
        }
    }

    fn profile(&self, cx: &Cx<'_>) -> Option<(&'static Profile, String)> {
        let (kind, (version, edition)) = (Kind::of(&self.name), first_word(&self.about));
        let starts_server = |first: &String| {
            first.starts_with('-') || [kind.server(), "mariadbd"].contains(&first.as_str())
        };
        let serves = self.name == kind.server()
            || self.name.ends_with("-entry") && cx.args().first().is_some_and(starts_server);
        let only_asks = cx.args().iter().any(|it| ["--version", "-V", "--help"].contains(&&**it));
        // Bitnami's images have other users and folders than those of the rows.
        if !serves || only_asks || !cx.env("BITNAMI_APP_NAME").is_empty() {
            return None;
        }
        let row = match kind {
            Kind::Postgres => &rows::data::POSTGRES,
            Kind::Mysql if edition == "mariadb" => &rows::data::MARIADB,
            Kind::Mysql => &rows::data::MYSQL,
            Kind::Mongo => &rows::data::MONGO,
            Kind::Rabbit => &rows::data::RABBITMQ,
            // These two start without writing anything.
            Kind::Redis | Kind::Memcached => return None,
        };
        Some((row, version.to_owned()))
    }

    fn ports(&self) -> Vec<u16> {
        if let Role::Server(server) = &self.role { server.ports.clone() } else { Vec::new() }
    }

    fn stage(&self) -> Stage {
        match (&self.role, Kind::of(&self.name)) {
            (Role::New | Role::Client(_), _) => Stage::Starting,
            (Role::Failing(..), _) => Stage::Blank,
            (Role::Server(server), Kind::Redis) if server.keys.count() == 0 => Stage::Blank,
            (Role::Server(_), _) => Stage::Serving,
        }
    }

    fn omits_files(&self) -> bool {
        Kind::of(&self.name) == Kind::Rabbit
    }

    fn is_loopback_only(&self, _: u16) -> bool {
        let Role::Server(server) = &self.role else { return false };
        let is_loopback = |address: &str| {
            address == "localhost" || address.starts_with("127.") || address.ends_with("::1")
        };
        server.config.get("bind").split([' ', ',']).all(is_loopback)
    }

    /// The figures are estimates of the least in which each server starts with its usual settings.
    fn megabytes(&self) -> u32 {
        match (&self.role, Kind::of(&self.name), first_word(&self.about).1) {
            (Role::New | Role::Failing(..) | Role::Client(_), ..)
            | (_, Kind::Redis | Kind::Memcached, _) => 0,
            (_, Kind::Postgres, _) => 18,
            (_, Kind::Mysql, "mariadb") | (_, Kind::Mongo | Kind::Rabbit, _) => 70,
            (_, Kind::Mysql, "old") => 170,
            (_, Kind::Mysql, _) => 350,
        }
    }

    fn data(&self, files: &os::FileTree, wanted: Wanted<'_>) -> Option<String> {
        let Role::Server(server) = &self.role else { return None };
        let counts = |database: &str| {
            let used = server.used.get(database);
            wanted.used_since.is_none_or(|since| used.is_some_and(|at| *at >= since))
        };
        let directory = server.config.get("dir");
        match Kind::of(&self.name) {
            Kind::Redis => server.keys.items(wanted.name, wanted.now.0).filter(|_| counts("")),
            Kind::Postgres => sql::rows(files, &format!("{directory}/base"), wanted.name, &counts),
            Kind::Mysql => sql::rows(files, directory, wanted.name, &counts),
            Kind::Mongo | Kind::Rabbit | Kind::Memcached => None,
        }
    }

    fn signal(&self, number: i32) -> Option<Reaction> {
        match (&self.role, number) {
            (Role::Server(_), 2 | 3 | 15) => Some(Reaction::Catches),
            (Role::Client(_), 2) => Some(Reaction::Interrupted),
            _ => None,
        }
    }

    fn ignores_input(&self) -> bool {
        matches!(&self.role, Role::Client(session) if session.ignores_input())
    }

    fn edits_lines(&self) -> bool {
        matches!(&self.role, Role::Client(session) if session.edits_lines())
    }
}

fn start(run: &mut Run<'_, '_>) -> Role {
    let is_entry = run.name.ends_with("-entry");
    let is_server = run.name == run.kind.server();
    let started = if is_entry {
        entry::start(run).map(|()| Role::New)
    } else if is_server {
        Server::start(run).map(|server| Role::Server(Box::new(server)))
    } else {
        Session::start(run).map(|session| Role::Client(Box::new(session)))
    };
    match started {
        Ok(role) => role,
        Err(End(text, code)) if code != 0 && (is_entry || is_server) => {
            run.cx.sleep(FAILS_AFTER_US);
            Role::Failing(text, code)
        }
        Err(end) => {
            run.end(&end);
            Role::New
        }
    }
}

impl Server {
    fn start(run: &mut Run<'_, '_>) -> Result<Self, End> {
        let args = run.cx.args().to_vec();
        run.version_or_help(&args)?;
        let mut server = Self { since: run.cx.now, ..Self::default() };
        match run.kind {
            Kind::Redis => redis::start(&mut server, run, &args),
            Kind::Postgres => postgres::start(&mut server, run, &args),
            Kind::Mysql => mysql::start(&mut server, run, &args),
            Kind::Mongo => mongo::start(&mut server, run, &args),
            Kind::Rabbit => rabbitmq::start(&mut server, run),
            Kind::Memcached => memcached::start(&mut server, run, &args),
        }?;
        Ok(server)
    }

    /// Listens on the port of its configuration, or on the usual one. Gives that port.
    fn listen(&mut self, run: &Run<'_, '_>) -> Result<String, End> {
        let port = run::or(self.config.get("port"), run.kind.port()).to_owned();
        self.ports.push(port.parse().map_err(|_| run.fail(printed!("bad-port", port), 1))?);
        self.config.set("port", &port);
        Ok(port)
    }

    fn resume(&mut self, run: &mut Run<'_, '_>, input: &Input) {
        run.logs = self.config.get("daemonize") != "yes";
        if let Input::Request(number, port, request) = input {
            self.requests += 1;
            let outcome = self.answer(run, *port, request);
            run.cx.reply(*number, outcome);
        } else if run.kind == Kind::Redis {
            redis::resume(self, run, input);
        } else if let Input::Signal(_) | Input::Timer = input {
            // these servers set a timer only to stop after a client's wish
            run.log(printed!("stopped"));
            run.cx.exit(0);
        }
    }

    fn answer(&mut self, run: &mut Run<'_, '_>, port: u16, request: &HttpRequest) -> HttpOutcome {
        if let Some(mut response) = first_start::refusal(self, run, request) {
            response.server.clone_from(&request.method);
            return HttpOutcome::Answer { response, after_us: REQUEST_US };
        }
        let text = String::from_utf8_lossy(&request.body);
        let mut response = match (run.kind, request.method == run.kind.method()) {
            (Kind::Redis, true) => redis::serve(self, run, request, &text),
            (Kind::Postgres | Kind::Mysql, true) => sql::serve(self, run, request, &text),
            (Kind::Mongo, true) => mongo::serve(self, run, request, &text),
            (Kind::Mongo, false) => {
                wire::page(200, "text/plain", run.text(printed!("page")) + "\n")
            }
            (Kind::Rabbit, true) => rabbitmq::serve(self, run, request, &text),
            (Kind::Rabbit, false) if port == rabbitmq::MANAGEMENT => rabbitmq::page(run, request),
            _ => {
                run.log(printed!("stranger"));
                return HttpOutcome::EmptyReply;
            }
        };
        if request.method == run.kind.method() {
            let is_in = !matches!(response.status, wire::DENIED | wire::NO_PASSWORD);
            if is_in && !wire::is_local(request) {
                let named = request.headers.get("database");
                let database = if run.kind == Kind::Redis { "" } else { named };
                self.used.insert(database.to_owned(), run.cx.now);
            }
            response.server.clone_from(&request.method);
            if run.kind == Kind::Redis {
                // Its `tcp-keepalive` is 300 seconds.
                response.keep_alive = os::connection::KeepAlive::Probed;
            }
        }
        HttpOutcome::Answer { response, after_us: REQUEST_US }
    }
}
