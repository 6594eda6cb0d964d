//! HAProxy for HTTP: `bind`, `server`, `server-template`, `default_backend`, and `use_backend` by
//! host or path, health checks, `option forwardfor` and `option redispatch`.
//!
//! **Left out:** algorithms other than round robin, the second between two tries of a refused
//! connection, the page of statistics, and protocols other than HTTP.

mod forwardfor;
mod health;
mod servers;

use super::front::{
    HTML, Route, Rules, Turns, Upstream, are_loopback, opens_ipv6, port_of, response,
};
use crate::program::Cx;
use crate::{Input, Step};
use api::{Complaint, Timestamp};
use forwardfor::ForwardFor;
use os::connection::KeepAlive;
use os::net::{HttpRequest, HttpResponse};
use serde::{Deserialize, Serialize};
use servers::{ALERT, Reader, Servers, WARNING};
use std::collections::BTreeSet;

/// Bytes of a configuration.
const MOST_BYTES: usize = 256 << 10;

/// The default of `pool-purge-delay`, after which idle connections begin to be closed.
const PURGE_S: u32 = 5;

/// The default of `retries`.
const RETRIES: u8 = 3;

/// Stands in for a `timeout connect` that the configuration lacks.
const CONNECT_US: u64 = 5_000_000;

/// The settings of health checks that the lab reads past.
const IGNORED: [&str; 8] = [
    "http-check",
    "tcp-check",
    "external-check",
    "agent-check",
    "fastinter",
    "downinter",
    "observe",
    "allbackups",
];

const SECTIONS: [&str; 6] = ["global", "defaults", "frontend", "backend", "listen", "resolvers"];

const UNAVAILABLE: &str = "<html><body><h1>503 Service Unavailable</h1>\nNo server is available \
                           to handle this request.\n</body></html>\n";

/// The lines of a section as words, its heading first.
type Section = Vec<Vec<String>>;

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(super) struct Haproxy {
    version: String,
    sections: Vec<Section>,
    servers: Servers,
    loading: Option<Loading>,
    turns: Turns,
}

/// A configuration that waits for the addresses of its servers.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
struct Loading {
    sections: Vec<Section>,
    servers: Servers,
}

/// The words behind a keyword, for each line of a section that begins with it.
fn lines<'a>(section: &'a Section, keyword: &'a str) -> impl Iterator<Item = &'a [String]> {
    section
        .iter()
        .filter_map(move |line| line.split_first().filter(|it| it.0 == keyword))
        .map(|it| it.1)
}

fn bound(section: &Section) -> Vec<u16> {
    lines(section, "bind").filter_map(|words| port_of(words.first()?)).collect()
}

/// `path_beg /api`, `hdr(host) -i example.com`
fn holds(test: &[String], request: &HttpRequest) -> bool {
    let Some((kind, values)) = test.split_first() else { return false };
    values.iter().any(|value| match kind.as_str() {
        "path" => request.path == *value,
        "path_beg" => request.path.starts_with(value),
        "path_end" => request.path.ends_with(value),
        _ => kind.contains("(host)") && request.headers.get("Host").starts_with(value),
    })
}

fn frontend(sections: &[Section], port: u16) -> Option<&Section> {
    sections.iter().find(|section| bound(section).contains(&port))
}

/// The name of the `backend` or `listen` whose servers get a request.
fn backend_name<'a>(sections: &'a [Section], port: u16, request: &HttpRequest) -> Option<&'a str> {
    let front = frontend(sections, port)?;
    let acls = lines(front, "acl").filter_map(<[String]>::split_first);
    let met: BTreeSet<_> =
        acls.filter(|(_, test)| holds(test, request)).map(|(name, _)| name).collect();
    let applies = |rule: &&[String]| match rule {
        [_, _, brace, test @ ..] if brace == "{" => holds(test, request),
        [_, _, name, ..] => met.contains(name),
        _ => true,
    };
    let rules = lines(front, "use_backend").filter(applies);
    let rule = rules.chain(lines(front, "default_backend")).chain(lines(front, "listen")).next()?;
    rule.first().map(String::as_str)
}

/// Names the settings that have no effect: in HAProxy itself, and only in the lab.
fn warn_of_idle_settings(cx: &mut Cx<'_>, sections: &[Section]) {
    let mut defaults = None;
    for section in sections {
        let Some((kind, name)) = section.first().and_then(|head| head.split_first()) else {
            continue;
        };
        if kind == "defaults" {
            defaults = Some(section);
        }
        let both = defaults.into_iter().chain([section]);
        let mode = both.clone().flat_map(|own| lines(own, "mode")).last();
        let forwards =
            both.flat_map(|own| lines(own, "option")).flatten().any(|word| word == "forwardfor");
        let is_proxy = matches!(kind.as_str(), "frontend" | "backend" | "listen");
        if is_proxy && forwards && mode.is_none_or(|mode| mode != ["http"]) {
            let (kind, name) = (if kind == "listen" { "proxy" } else { kind }, name.join(" "));
            cx.err(format!(
                "{WARNING}'option forwardfor' ignored for {kind} '{name}' as it requires HTTP \
                 mode.\n"
            ));
        }
    }
    for ignored in IGNORED {
        if sections.iter().flatten().flatten().any(|word| word == ignored) {
            cx.step(Step::Note(api::without_effect(ignored)));
        }
    }
}

impl Haproxy {
    /// The lines with a keyword that hold for a request, without that keyword: those of the
    /// defaults, of its frontend and of its backend, in this order.
    fn settings<'a>(
        &'a self,
        keyword: &'a str,
        port: u16,
        request: &HttpRequest,
    ) -> Vec<&'a [String]> {
        let name = backend_name(&self.sections, port, request).unwrap_or_default();
        let all = self.sections.iter();
        let defaults = all.clone().filter(|section| lines(section, "defaults").next().is_some());
        let backend = all.filter(|section| lines(section, "backend").any(|own| own == [name]));
        let sections = defaults.chain(frontend(&self.sections, port)).chain(backend);
        sections.flat_map(|section| lines(section, keyword)).collect()
    }

    /// The words behind the last line that begins with these two, such as `timeout connect`.
    fn setting<'a>(
        &'a self,
        [keyword, name]: [&'a str; 2],
        port: u16,
        request: &HttpRequest,
    ) -> Option<&'a [String]> {
        let mut all =
            self.settings(keyword, port, request).into_iter().filter_map(<[_]>::split_first);
        all.rfind(|(first, _)| *first == name).map(|(_, rest)| rest)
    }

    fn has_option(&self, name: &str, port: u16, request: &HttpRequest) -> bool {
        self.setting(["option", name], port, request).is_some()
    }

    /// How often a connection is tried in all.
    fn tries(&self, port: u16, request: &HttpRequest) -> u8 {
        let retries = self.settings("retries", port, request).pop().and_then(<[_]>::first);
        retries.and_then(|count| count.parse().ok()).unwrap_or(RETRIES).saturating_add(1)
    }

    /// Whether a second try goes to another server.
    fn redispatches(&self, port: u16, request: &HttpRequest) -> bool {
        self.setting(["option", "redispatch"], port, request).is_some_and(|every| every != ["0"])
    }

    fn forward_for(&self, port: u16, request: &HttpRequest) -> Option<ForwardFor> {
        self.settings("mode", port, request).pop().filter(|mode| *mode == ["http"])?;
        ForwardFor::read(self.setting(["option", "forwardfor"], port, request)?).ok()
    }

    pub(super) fn new(version: String) -> Self {
        Self {
            version,
            sections: Vec::new(),
            servers: Servers::new(),
            loading: None,
            turns: Turns::default(),
        }
    }

    fn load(&mut self, cx: &mut Cx<'_>) -> Result<(), Complaint> {
        let path = cx.args().iter().skip_while(|word| *word != "-f").nth(1);
        let path = path.ok_or("No configuration file specified")?;
        let text = cx.read(path).ok_or_else(|| {
            format!("Cannot open configuration file/directory {path} : No such file or directory")
        })?;
        if text.len() > MOST_BYTES {
            return api::lacking(api::note!("note.web.config"));
        }
        let mut sections: Vec<Section> = Vec::new();
        let mut reader = Reader::default();
        for (number, line) in (1..).zip(text.lines()) {
            let line = line.split('#').next().unwrap_or_default();
            let words: Vec<String> = line.split_whitespace().map(str::to_owned).collect();
            let Some(first) = words.first() else { continue };
            if SECTIONS.contains(&first.as_str()) {
                sections.push(Vec::new());
            }
            reader.line(cx, &format!("{path}:{number}"), &words)?;
            if let [keyword, name, rest @ ..] = words.as_slice()
                && [keyword, name] == ["option", "forwardfor"]
            {
                ForwardFor::read(rest)
                    .map_err(|why| format!("parsing [{path}:{number}] : {why}"))?;
            }
            let outside =
                || format!("parsing [{path}:{number}]: unknown keyword '{first}' out of section.");
            sections.last_mut().ok_or_else(outside)?.push(words);
        }
        if sections.iter().all(|section| bound(section).is_empty()) {
            return Err("No enabled listener found (check for 'bind' directives) ! Exiting.".into());
        }
        warn_of_idle_settings(cx, &sections);
        self.loading = Some(Loading { sections, servers: reader.finish(cx)? });
        Ok(())
    }

    /// Reads the configuration at the start or at a signal, and uses it once its names are known.
    fn configure(&mut self, cx: &mut Cx<'_>, input: &Input) -> Result<(), Complaint> {
        if let Input::Net(question, answer) = input {
            self.servers.hear(cx, *question, answer);
            if let Some(loading) = &mut self.loading {
                loading.servers.hear(cx, *question, answer);
            }
        } else if matches!(input, Input::Start | Input::Signal(_)) {
            self.load(cx)?;
        }
        let answered = self.loading.take_if(|loading| loading.servers.are_answered());
        let Some(Loading { sections, mut servers }) = answered else { return Ok(()) };
        servers.initialize(cx)?;
        if cx.args().iter().any(|word| word == "-c") {
            cx.fail(0, "Configuration file is valid\n");
            return Ok(());
        }
        self.sections = sections;
        self.servers = servers;
        cx.err("[NOTICE]   (1) : Loading success.\n");
        Ok(())
    }
}

impl Rules for Haproxy {
    fn resume(&mut self, cx: &mut Cx<'_>, input: Input) {
        if cx.args().iter().any(|word| word == "-v") {
            cx.out(format!("HAProxy version {}\n", self.version));
            return cx.exit(0);
        }
        let configured = self.configure(cx, &input);
        self.servers.run_checks(cx);
        let Err(why) = configured else { return };
        cx.complain(why.behind(ALERT));
        // A running HAProxy keeps its old configuration.
        if self.sections.is_empty() {
            cx.exit(1);
        }
    }

    fn takes_ipv6(&self, port: u16) -> bool {
        let mut binds = self.sections.iter().flat_map(|it| lines(it, "bind")).flatten();
        binds.any(|address| opens_ipv6(address, port))
    }

    fn is_loopback_only(&self, port: u16) -> bool {
        let binds = self.sections.iter().flat_map(|section| lines(section, "bind"));
        are_loopback(binds.filter_map(<[String]>::first).map(String::as_str), port)
    }

    fn keep_alive(&self, _: &Cx<'_>, port: u16, request: &HttpRequest) -> KeepAlive {
        let closes = self.has_option("httpclose", port, request);
        if closes { KeepAlive::Seconds(0) } else { KeepAlive::Unlimited }
    }

    fn reuses_within_s(&self, _: &Cx<'_>, port: u16, request: &HttpRequest) -> u32 {
        let closing = ["httpclose", "http-server-close"];
        if closing.iter().any(|name| self.has_option(name, port, request)) {
            return 0;
        }
        if request.connection.is_some() {
            return u32::MAX;
        }
        let reuse = self.settings("http-reuse", port, request).pop();
        if reuse.is_some_and(|mode| mode == ["always"]) { PURGE_S } else { 0 }
    }

    fn ports(&self) -> Vec<u16> {
        self.sections.iter().flat_map(bound).collect()
    }

    fn route(&mut self, cx: &mut Cx<'_>, port: u16, request: &HttpRequest) -> Route {
        let name = backend_name(&self.sections, port, request).unwrap_or_default();
        let Some(servers) = self.servers.of_proxy(cx, name) else { return Route::Later };
        let mut passed = request.clone();
        let mut servers = self.turns.order(name, servers, &mut passed);
        let tried = if self.redispatches(port, request) { self.tries(port, request) } else { 1 };
        servers.truncate(usize::from(tried));
        if let Some(option) = self.forward_for(port, request) {
            option.apply(&mut passed);
        }
        Route::Pass(servers, passed, os::net::Headers::default())
    }

    fn failed(&self, _: &mut Cx<'_>, _: u16, _: &Upstream) -> HttpResponse {
        response(503, HTML, UNAVAILABLE)
    }

    fn patience_us(&self, port: u16, request: &HttpRequest) -> u64 {
        let timeout = self.setting(["timeout", "connect"], port, request).and_then(<[_]>::first);
        let each_us = timeout.and_then(|time| health::time_us(time).ok()).filter(|us| *us > 0);
        let tries = if self.redispatches(port, request) { 1 } else { self.tries(port, request) };
        each_us.unwrap_or(CONNECT_US) * u64::from(tries)
    }

    fn wakes(&self) -> Option<Timestamp> {
        self.servers.next_check()
    }
}
