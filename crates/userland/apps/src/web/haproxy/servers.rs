//! HAProxy's servers, their addresses and their health. Rules and words are those of 2.6.12.
//!
//! A server gets its address at the start, by the methods of `init-addr`. It keeps that address
//! unless it has `resolvers`.
//!
//! **Left out:** the times of `hold`, SRV records, and the file of states that `last` reads.

use super::config::{Config, Line, Section};
use super::health::{Check, Health, LEAST_INTER_US, Outcome, httpchk};
use crate::program::Cx;
use crate::routing::Destination;
use crate::web::front::Upstream;
use crate::web::names::{Resolver, by_libc, is_address};
use api::{Complaint, Timestamp};
use os::net::{NetAnswer, NetRequest};

const MAX_SERVERS: usize = 1_000;
const MAX_CHECKED: usize = 200;
/// The time after which a server with `resolvers` asks for its name again.
const RESOLVE_US: u64 = 1_000_000;
/// A check waits so long for its server's name.
const LOOK_UP_US: u64 = 10_000;

/// A server without a port is asked at the one that the client has used.
pub(super) const SAME_PORT: u16 = 0;

pub(super) const ALERT: &str = "[ALERT]    (1) : config : ";
pub(super) const WARNING: &str = "[WARNING]  (1) : config : ";

/// A method of `init-addr`.
#[derive(Clone, Debug, PartialEq)]
enum Method {
    Last,
    Libc,
    None,
    Fixed(String),
}

impl Method {
    fn named(word: &str) -> Result<Self, String> {
        match word {
            "last" => Ok(Self::Last),
            "libc" => Ok(Self::Libc),
            "none" => Ok(Self::None),
            _ if is_address(word) || word.contains(':') => Ok(Self::Fixed(word.to_owned())),
            _ => Err(format!(
                "'init-addr' : unknown init-addr method '{word}', supported methods are 'libc', \
                 'last', 'none'.."
            )),
        }
    }
}

/// The options of `server` and `default-server` that the lab obeys.
#[derive(Clone, Debug, Default, PartialEq)]
struct Options {
    init_addr: Vec<Method>,
    resolvers: Option<String>,
    is_backup: bool,
    check: Check,
}

impl Options {
    fn read(&mut self, server: &str, words: &[String]) -> Result<(), String> {
        for (at, option) in words.iter().enumerate() {
            self.is_backup |= option == "backup";
            self.check.read(server, option, words.get(at + 1).map(String::as_str))?;
        }
        for (option, value) in words.iter().zip(words.iter().skip(1)) {
            if option == "init-addr" {
                self.init_addr = value.split(',').map(Method::named).collect::<Result<_, _>>()?;
            } else if option == "resolvers" {
                self.resolvers = Some(value.clone());
            }
        }
        Ok(())
    }

    fn methods(&self) -> &[Method] {
        match (self.init_addr.as_slice(), &self.resolvers) {
            ([], Some(_)) => &[Method::Libc, Method::None],
            ([], None) => &[Method::Libc],
            (given, _) => given,
        }
    }
}

#[derive(Clone, Debug, PartialEq)]
struct Server {
    proxy: String,
    name: String,
    /// The file and the line.
    at: String,
    host: String,
    port: u16,
    options: Options,
    /// The question of the start, while it has no answer.
    question: Option<u64>,
    address: Option<String>,
    health: Health,
}

impl Server {
    const fn is_usable(&self) -> bool {
        self.address.is_some() && self.health.is_up
    }

    /// Whether its host is a name, and not an address, a socket or an SRV record.
    fn has_name(&self) -> bool {
        let host = &self.host;
        host.starts_with(char::is_alphanumeric)
            && !host.contains('@')
            && host.parse::<std::net::IpAddr>().is_err()
    }

    fn says(&self, text: &str) -> String {
        format!("[{}] : 'server {}/{}' : {text}", self.at, self.proxy, self.name)
    }

    /// Tries the methods in their order, once the C library has answered. False if none will do.
    fn initialize(&mut self, cx: &mut Cx<'_>) -> bool {
        let forced = cx.args().iter().any(|word| word == "-dr").then_some(&Method::None);
        let mut failure = None;
        for method in self.options.methods().iter().chain(forced) {
            let (address, remedy) = match method {
                Method::Last => continue,
                Method::Libc if self.address.is_some() => return true,
                Method::Libc => {
                    failure = Some(format!("could not resolve address '{}'", self.host));
                    continue;
                }
                Method::None => (None, "disabling server"),
                Method::Fixed(address) => (Some(address), "falling back to configured address"),
            };
            if let Some(failure) = failure {
                cx.err(format!("{WARNING}{}, {remedy}.\n", self.says(&failure)));
            }
            self.address = address.cloned();
            return true;
        }
        let unasked = || format!("no method found to resolve address '{}'", self.host);
        cx.err(format!("{ALERT}{}.\n", self.says(&failure.unwrap_or_else(unasked))));
        false
    }
}

/// The host and the port of a server. HAProxy reads past anything behind the port's digits.
fn place_of(address: &str) -> Upstream {
    let address = address.trim_start_matches("ipv4@");
    let (host, port) = address.rsplit_once(':').unwrap_or((address, ""));
    let digits = port.split(|letter: char| !letter.is_ascii_digit()).next().unwrap_or_default();
    (host.to_owned(), digits.parse().unwrap_or(SAME_PORT))
}

/// Reads the servers of a configuration, line by line.
#[derive(Default)]
pub(super) struct Reader {
    /// The name of the `backend` or `listen` that is being read.
    proxy: Option<String>,
    defaults: Options,
    /// The defaults, with the proxy's own `default-server` lines so far.
    inherited: Options,
    resolvers: Vec<String>,
    servers: Vec<Server>,
}

impl Reader {
    pub(super) fn line(&mut self, line: &Line) -> Result<(), Complaint> {
        let (at, keyword, rest) = (&line.at(), &line.keyword, line.args.as_slice());
        match (keyword.as_str(), rest) {
            ("defaults", _) => {
                self.proxy = None;
                self.defaults = Options::default();
            }
            ("backend" | "listen", _) => {
                self.proxy = Some(rest.first().cloned().unwrap_or_default());
                self.inherited = self.defaults.clone();
            }
            ("frontend", _) => self.proxy = None,
            ("resolvers", [name, ..]) => self.resolvers.push(name.clone()),
            ("default-server", _) => {
                self.options().read(keyword, rest).map_err(|why| format!("[{at}] : {why}"))?;
            }
            ("option", [name, words @ ..]) if name == "httpchk" => self.check_by_http(words),
            ("server", [name, address, options @ ..]) if self.proxy.is_some() => {
                self.add(at, name.clone(), address, options)?;
            }
            ("server-template", [prefix, range, address, options @ ..]) if self.proxy.is_some() => {
                let (first, last) = range.split_once('-').unwrap_or(("1", range));
                let numbers = first.parse().unwrap_or(1_u32)..=last.parse().unwrap_or(1);
                for number in numbers {
                    self.add(at, format!("{prefix}{number}"), address, options)?;
                }
            }
            _ => {}
        }
        Ok(())
    }

    /// The options that the next servers inherit.
    const fn options(&mut self) -> &mut Options {
        if self.proxy.is_some() { &mut self.inherited } else { &mut self.defaults }
    }

    /// `option httpchk` also holds for the proxy's servers that stand above it.
    fn check_by_http(&mut self, words: &[String]) {
        self.options().check.request = Some(httpchk(words));
        for server in self.servers.iter_mut().filter(|own| Some(&own.proxy) == self.proxy.as_ref())
        {
            server.options.check.request = Some(httpchk(words));
        }
    }

    fn add(
        &mut self,
        at: &str,
        name: String,
        address: &str,
        words: &[String],
    ) -> Result<(), Complaint> {
        if self.servers.len() == MAX_SERVERS {
            return api::lacking(api::note!("note.web.servers"));
        }
        let (host, port) = place_of(address);
        let mut server = Server {
            proxy: self.proxy.clone().unwrap_or_default(),
            name,
            at: at.to_owned(),
            address: Some(host.clone()),
            host,
            port,
            options: self.inherited.clone(),
            question: None,
            health: Health::new(Timestamp::default()),
        };
        server.options.read(&server.name, words).map_err(|why| server.says(&why))?;
        self.servers.push(server);
        Ok(())
    }

    /// Ends the reading, and asks for the name of each server.
    pub(super) fn finish(mut self, cx: &mut Cx<'_>, config: &Config) -> Result<Servers, Complaint> {
        let mut checks = self.servers.iter().map(|own| &own.options.check).filter(|own| own.is_on);
        if checks.clone().count() > MAX_CHECKED || checks.any(|own| own.inter_us < LEAST_INTER_US) {
            return api::lacking(api::note!("note.web.checks"));
        }
        for Server { proxy, name, options, .. } in &self.servers {
            let Some(wanted) = &options.resolvers else { continue };
            if wanted != "default" && !self.resolvers.contains(wanted) {
                let why = format!("unable to find required resolvers '{wanted}'");
                let proxy = config.backend(proxy).map(Section::title).unwrap_or_default();
                return Err(format!("{proxy}, server '{name}': {why}").into());
            }
        }
        for server in self.servers.iter_mut().filter(|server| server.has_name()) {
            server.question = Some(cx.ask(NetRequest::Dns { name: server.host.clone() }));
        }
        Ok(Servers { all: self.servers, resolver: Resolver::new() })
    }
}

/// The servers of all proxies of a configuration.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Servers {
    all: Vec<Server>,
    resolver: Resolver,
}

impl Servers {
    pub(super) const fn new() -> Self {
        Self { all: Vec::new(), resolver: Resolver::new() }
    }

    /// Keeps an answer, if the question was one of theirs.
    pub(super) fn hear(&mut self, cx: &mut Cx<'_>, question: u64, answer: &NetAnswer) {
        if let Some(at) = self.all.iter().position(|own| own.health.question == Some(question)) {
            return self.end_check(cx, at, Outcome::of(answer));
        }
        self.resolver.hear(cx.now, question, answer);
        if let Some(server) = self.all.iter_mut().find(|server| server.question == Some(question)) {
            server.question = None;
            server.address = by_libc(cx, &server.host, answer).into_iter().next();
        }
    }

    pub(super) fn are_answered(&self) -> bool {
        self.all.iter().all(|server| server.question.is_none())
    }

    /// Gives each server its first address, and logs all that get none.
    pub(super) fn initialize(&mut self, cx: &mut Cx<'_>) -> Result<(), Complaint> {
        let mut may_start = true;
        for server in self.all.iter_mut().filter(|server| server.has_name()) {
            may_start &= server.initialize(cx);
        }
        // The first checks are spread over one interval.
        let count = self.checked().count() as u64;
        for (place, server) in (0..).zip(self.all.iter_mut().filter(|own| own.options.check.is_on))
        {
            server.health.due = cx.now.after_us(server.options.check.inter_us * place / count);
        }
        if may_start { Ok(()) } else { Err("Failed to initialize server(s) addr.".into()) }
    }

    fn checked(&self) -> impl Iterator<Item = &Server> {
        self.all.iter().filter(|server| server.options.check.is_on)
    }

    pub(super) fn next_check(&self) -> Option<Timestamp> {
        self.checked().map(|server| server.health.due).min()
    }

    /// Begins the checks that are due, and gives up those that have waited in vain.
    pub(super) fn run_checks(&mut self, cx: &mut Cx<'_>) {
        for at in 0..self.all.len() {
            let Some(Server { options, health, proxy, .. }) = self.all.get(at) else { return };
            if !options.check.is_on || health.due > cx.now {
                continue;
            }
            if health.question.is_some() {
                self.end_check(cx, at, Outcome::Timeout);
            } else {
                self.begin_check(cx, at, &proxy.clone());
            }
        }
    }

    fn begin_check(&mut self, cx: &mut Cx<'_>, at: usize, proxy: &str) {
        let is_resolved = self.follow_names(cx, proxy);
        let Some(Server { options, health, address, port, .. }) = self.all.get_mut(at) else {
            return;
        };
        match address {
            _ if !is_resolved => health.due = cx.now.after_us(LOOK_UP_US),
            Some(address) => health.begin(cx, &options.check, address.clone(), *port),
            None => *health = Health::new(cx.now.after_us(options.check.inter_us)),
        }
    }

    fn end_check(&mut self, cx: &mut Cx<'_>, at: usize, outcome: Outcome) {
        let Some(server) = self.all.get_mut(at) else { return };
        let Some(reason) = server.health.end(cx.now, &server.options.check, outcome) else {
            return;
        };
        let Server { proxy, name, health, .. } = server.clone();
        let (state, sessions) = match health.is_up {
            true => ("UP", "online. 0 sessions requeued, 0 total in queue"),
            false => ("DOWN", "left. 0 sessions active, 0 requeued, 0 remaining in queue"),
        };
        let [active, backup] = self.usable(&proxy).map(|servers| servers.len());
        cx.err(format!(
            "[WARNING]  (8) : Server {proxy}/{name} is {state}, reason: {reason}. \
             {active} active and {backup} backup servers {sessions}.\n"
        ));
        if active + backup == 0 {
            cx.err(format!("[ALERT]    (8) : backend '{proxy}' has no server available!\n"));
        }
    }

    /// A proxy's active servers that are up, and then its backups.
    fn usable(&self, proxy: &str) -> [Vec<Upstream>; 2] {
        let (mut active, mut backups) = (Vec::new(), Vec::new());
        for server in self.all.iter().filter(|own| own.proxy == proxy && own.is_usable()) {
            let list = if server.options.is_backup { &mut backups } else { &mut active };
            list.extend(server.address.clone().map(|address| (address, server.port)));
        }
        [active, backups]
    }

    /// All servers of a proxy, for a client that has come to that port.
    pub(super) fn destinations(&self, proxy: &str, port: u16) -> Vec<Destination> {
        let destination = |server: &Server| Destination {
            name: Some(server.name.clone()),
            host: server.host.clone(),
            address: server.address.clone(),
            port: if server.port == SAME_PORT { port } else { server.port },
            is_down: !server.health.is_up,
        };
        self.all.iter().filter(|server| server.proxy == proxy).map(destination).collect()
    }

    /// The servers that take a proxy's requests. `None` means that a name is being asked.
    pub(super) fn of_proxy(&mut self, cx: &mut Cx<'_>, proxy: &str) -> Option<Vec<Upstream>> {
        if !self.follow_names(cx, proxy) {
            return None;
        }
        let [active, mut backups] = self.usable(proxy);
        backups.truncate(1);
        Some(if active.is_empty() { backups } else { active })
    }

    /// Renews the addresses of the servers with `resolvers`. False while a name is being asked.
    fn follow_names(&mut self, cx: &mut Cx<'_>, proxy: &str) -> bool {
        let mut upstreams = Vec::new();
        let mut is_complete = true;
        for server in self.all.iter_mut().filter(|server| server.proxy == proxy) {
            if server.options.resolvers.is_some() && server.has_name() {
                let Some(mut free) = self.resolver.look_up(cx, &server.host, RESOLVE_US) else {
                    is_complete = false;
                    continue;
                };
                // The servers of a template share out the addresses, and each keeps its own.
                free.retain(|address| !upstreams.contains(&(address.clone(), server.port)));
                let kept = server.address.take().filter(|address| free.contains(address));
                server.address = kept.or_else(|| free.pop());
            }
            upstreams.extend(server.address.clone().map(|address| (address, server.port)));
        }
        is_complete
    }
}
