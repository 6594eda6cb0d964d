//! What all servers with rules share: requests are routed, passed on, answered and logged.

use super::effort;
use super::page::{PAGE_US, answer};
use super::{haproxy::Haproxy, httpd::Httpd, nginx::Nginx, traefik::Traefik, whoami::Whoami};
use crate::profile::{Profile, rows};
use crate::program::{Cx, Program, ends_in_order};
use crate::routing::Routing;
use crate::{Input, Reaction};
use api::Timestamp;
use os::connection::{KeepAlive, Pool};
use os::files::{FileTree, absolute};
use os::net::{Headers, HttpOutcome, HttpRequest, HttpResponse, NetAnswer, NetRequest};
use os::tls::{Certificate, Hello};
use support::Rc;

pub(super) const HTML: &str = "text/html";
pub(super) const TEXT: &str = "text/plain; charset=utf-8";

/// A host and a port.
pub(super) type Upstream = (String, u16);

/// A server's decision about a request.
pub(super) enum Route {
    Answer(HttpResponse),
    /// The first upstream that answers gets the request, and its answer gets these headers.
    Pass(Vec<Upstream>, HttpRequest, Headers),
    /// The rules are being read: the request is routed again after the server's next input.
    Later,
}

/// Why no upstream has answered a request.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Miss {
    NoServer,
    Refused,
    NoRoute,
    Silence,
    Handshake,
}

impl Miss {
    /// The miss behind an answer that cannot be passed on.
    const fn of(answer: &NetAnswer) -> Self {
        match answer {
            NetAnswer::NoAnswer { .. } => Self::Silence,
            NetAnswer::Unreachable { .. } => Self::NoRoute,
            NetAnswer::Http { .. } => Self::Handshake,
            NetAnswer::Refused { .. }
            | NetAnswer::EmptyReply { .. }
            | NetAnswer::UnknownName { .. }
            | NetAnswer::Addresses { .. }
            | NetAnswer::Name { .. }
            | NetAnswer::Reached { .. } => Self::Refused,
        }
    }

    pub(super) const fn status(self) -> u16 {
        match self {
            Self::Handshake => 500,
            Self::Refused | Self::NoRoute => 502,
            Self::NoServer => 503,
            Self::Silence => 504,
        }
    }

    pub(super) fn page(self) -> HttpResponse {
        response(self.status(), TEXT, os::net::reason(self.status()))
    }
}

/// The part in which servers differ.
pub(super) trait Rules {
    /// Takes its start, signals, and the answers to its own questions.
    fn resume(&mut self, cx: &mut Cx<'_>, input: Input);

    fn ports(&self) -> Vec<u16>;

    /// See [`Program::takes_ipv6`].
    fn takes_ipv6(&self, _port: u16) -> bool {
        true
    }

    /// See [`Program::is_loopback_only`].
    fn is_loopback_only(&self, _port: u16) -> bool {
        false
    }

    /// What it does with a client's idle connection.
    fn keep_alive(&self, _cx: &Cx<'_>, _port: u16, _request: &HttpRequest) -> KeepAlive {
        KeepAlive::Unlimited
    }

    /// The seconds for which a connection to an upstream may have been idle, to be used for this
    /// request. With 0, the request gets a new one.
    fn reuses_within_s(&self, _cx: &Cx<'_>, _port: u16, _request: &HttpRequest) -> u32 {
        0
    }

    /// The certificate that it shows to a client, if it speaks TLS.
    fn certificate(&self, _port: u16, _hello: &Hello) -> Option<Certificate> {
        None
    }

    fn route(&mut self, cx: &mut Cx<'_>, port: u16, request: &HttpRequest) -> Route;

    /// See [`Program::routings`].
    fn routings(&self) -> Vec<Routing> {
        Vec::new()
    }

    /// See [`Program::routing`].
    fn routing(&self, _port: u16, _request: &HttpRequest) -> Option<Routing> {
        None
    }

    /// The page for a request that no upstream answered.
    fn failed(&self, _cx: &mut Cx<'_>, miss: Miss, _upstream: &Upstream) -> HttpResponse {
        miss.page()
    }

    /// Logs an answer, and adds the server's own headers.
    fn sent(&self, _cx: &mut Cx<'_>, _port: u16, _to: &HttpRequest, _sent: &mut HttpResponse) {}

    /// Microseconds for which it waits for an upstream.
    fn patience_us(&self, _port: u16, _request: &HttpRequest) -> u64 {
        60_000_000
    }

    /// Requests that may be open at once, so that a proxy that passes to itself comes to an end.
    fn connections(&self) -> usize {
        32
    }

    /// When it wants an [`Input::Timer`].
    fn wakes(&self) -> Option<Timestamp> {
        None
    }
}

#[derive(Clone, Debug, PartialEq)]
enum Server {
    Nginx(Nginx),
    Httpd(Httpd),
    Haproxy(Haproxy),
    Traefik(Traefik),
    Whoami(Whoami),
}

/// A request that has no answer yet.
#[derive(Clone, Debug, PartialEq)]
struct Open {
    number: u64,
    port: u16,
    request: HttpRequest,
    passed: Option<Passed>,
    /// Headers that the answer gets.
    added: Headers,
}

#[derive(Clone, Debug, PartialEq)]
struct Passed {
    question: u64,
    until: Timestamp,
    /// The one that is asked, then those that are left.
    upstreams: Vec<Upstream>,
    request: HttpRequest,
}

/// A running server with rules.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Front {
    server: Server,
    open: Vec<Open>,
    /// Its idle connections to upstreams.
    pool: Pool,
    /// When its timer rings.
    alarm: Option<Timestamp>,
}

impl Front {
    pub(super) fn new(name: &str, version: &str) -> Option<Rc<Self>> {
        let version = version.to_owned();
        let server = match name {
            "nginx" => Server::Nginx(Nginx::new(version)),
            "httpd" => Server::Httpd(Httpd { version }),
            "haproxy" => Server::Haproxy(Haproxy::new(version)),
            "traefik" => Server::Traefik(Traefik::new(&version)),
            "whoami" => Server::Whoami(Whoami::default()),
            _ => return None,
        };
        Some(Rc::new(Self { server, open: Vec::new(), pool: Pool::default(), alarm: None }))
    }

    fn rules(&self) -> &dyn Rules {
        match &self.server {
            Server::Nginx(it) => it,
            Server::Httpd(it) => it,
            Server::Haproxy(it) => it,
            Server::Traefik(it) => it,
            Server::Whoami(it) => it,
        }
    }

    fn rules_mut(&mut self) -> &mut dyn Rules {
        match &mut self.server {
            Server::Nginx(it) => it,
            Server::Httpd(it) => it,
            Server::Haproxy(it) => it,
            Server::Traefik(it) => it,
            Server::Whoami(it) => it,
        }
    }

    fn route(&mut self, cx: &mut Cx<'_>, open: Open) {
        if self.open.len() >= self.rules().connections() {
            return cx.reply(open.number, HttpOutcome::EmptyReply);
        }
        match self.rules_mut().route(cx, open.port, &open.request) {
            Route::Answer(response) => self.send(cx, &open, response),
            Route::Pass(upstreams, request, added) => {
                self.pass(cx, Open { added, ..open }, upstreams, request)
            }
            Route::Later => self.open.push(open),
        }
    }

    fn pass(
        &mut self,
        cx: &mut Cx<'_>,
        open: Open,
        upstreams: Vec<Upstream>,
        mut sent: HttpRequest,
    ) {
        if let Some(refusal) = effort::refusal(&open.request) {
            return self.send(cx, &open, refusal);
        }
        sent.effort = open.request.effort;
        let Some((host, port)) = upstreams.first().cloned() else {
            let response = self.rules().failed(cx, Miss::NoServer, &Upstream::default());
            return self.send(cx, &open, response);
        };
        let within_s = self.rules().reuses_within_s(cx, open.port, &open.request);
        let idle = self.pool.take(&host, port);
        sent.connection = idle.filter(|idle| !idle.is_idle_for(within_s, cx.now));
        let patience_us = self.rules().patience_us(open.port, &open.request);
        sent.patience_us = Some(patience_us);
        if open.request.asks_to_close() {
            // That header is about the client's own connection.
            sent.headers.set("Connection", "");
        }
        let question = cx.ask(NetRequest::Http { host, port, request: sent.clone() });
        let until = Timestamp(cx.now.0 + patience_us);
        let passed = Some(Passed { question, until, upstreams, request: sent });
        self.open.push(Open { passed, ..open });
    }

    /// An upstream has answered, or will not.
    fn came_back(&mut self, cx: &mut Cx<'_>, at: usize, answer: NetAnswer) {
        let mut open = self.open.remove(at);
        let Some(Passed { mut upstreams, request, .. }) = open.passed.take() else { return };
        let upstream = upstreams.remove(0);
        open.request.effort = effort::after(open.request.effort, &answer);
        if let NetAnswer::Http { response, .. } = &answer
            && request.tls.as_ref().is_none_or(|hello| hello.accepts(response.certificate.as_ref()))
        {
            self.pool.keep(response);
            let mut response = response.clone();
            // That header is about the upstream's own connection.
            response.headers.set("Connection", "");
            return self.send(cx, &open, response);
        }
        let response = self.rules().failed(cx, Miss::of(&answer), &upstream);
        // trying all after an empty reply would multiply a loop
        if upstreams.is_empty() || matches!(answer, NetAnswer::EmptyReply { .. }) {
            self.send(cx, &open, response);
        } else {
            self.pass(cx, open, upstreams, request);
        }
    }

    fn send(&self, cx: &mut Cx<'_>, open: &Open, mut response: HttpResponse) {
        response.effort = open.request.effort;
        response.connection = None;
        response.keep_alive = self.rules().keep_alive(cx, open.port, &open.request);
        response.headers.apply(&open.added);
        response.certificate = self.certificate(open.port, &open.request);
        self.rules().sent(cx, open.port, &open.request, &mut response);
        cx.reply(open.number, answer(&open.request, response, PAGE_US));
    }

    fn certificate(&self, port: u16, request: &HttpRequest) -> Option<Certificate> {
        self.rules().certificate(port, request.tls.as_ref()?)
    }

    /// Sets the timer, unless it rings early enough as it is.
    fn set_alarm(&mut self, cx: &mut Cx<'_>) {
        let now = cx.now;
        let until =
            |open: &Open| open.passed.as_ref().map_or(Timestamp(now.0 + 1_000_000), |it| it.until);
        let wanted = self.open.iter().map(until).chain(self.rules().wakes()).min();
        if let Some(at) = wanted.filter(|at| self.alarm.is_none_or(|alarm| *at < alarm)) {
            self.alarm = Some(at);
            cx.sleep(at.since_us(now));
        }
    }

    fn find(&self, wanted: &dyn Fn(&Passed) -> bool) -> Option<usize> {
        self.open.iter().position(|open| open.passed.as_ref().is_some_and(wanted))
    }
}

impl Program for Front {
    fn resume(&mut self, cx: &mut Cx<'_>, input: Input) {
        let now = cx.now;
        self.alarm.take_if(|_| input == Input::Timer);
        if let Input::Request(number, port, mut request) = input {
            if let Some(outcome) = hung_up(&request, self.certificate(port, &request)) {
                return cx.reply(number, outcome);
            }
            request.effort = request.effort.saturating_add(effort::LEAST);
            self.route(cx, Open { number, port, request, passed: None, added: Headers::default() });
        } else if let Input::Net(number, answer) = &input
            && let Some(at) = self.find(&|passed| passed.question == *number)
        {
            self.came_back(cx, at, answer.clone());
        } else {
            self.rules_mut().resume(cx, input);
            let waiting: Vec<Open> = self.open.extract_if(.., |it| it.passed.is_none()).collect();
            waiting.into_iter().for_each(|open| self.route(cx, open));
        }
        while let Some(at) = self.find(&|passed| passed.until <= now) {
            self.came_back(cx, at, NetAnswer::NoAnswer { addr: String::new() });
        }
        self.set_alarm(cx);
    }

    fn ports(&self) -> Vec<u16> {
        self.rules().ports()
    }

    fn profile(&self, cx: &Cx<'_>) -> Option<(&'static Profile, String)> {
        let Server::Httpd(Httpd { version }) = &self.server else { return None };
        // A distribution's package has other folders than the image.
        let is_image = cx.argv.first().is_some_and(|name| name.ends_with("httpd-foreground"));
        is_image.then(|| (&rows::web::HTTPD, version.clone()))
    }

    fn is_loopback_only(&self, port: u16) -> bool {
        self.rules().is_loopback_only(port)
    }

    fn takes_ipv6(&self, port: u16) -> bool {
        self.rules().takes_ipv6(port)
    }

    fn routings(&self) -> Vec<Routing> {
        self.rules().routings()
    }

    fn routing(&self, port: u16, request: &HttpRequest) -> Option<Routing> {
        self.rules().routing(port, request)
    }

    fn megabytes(&self) -> u32 {
        if matches!(self.server, Server::Traefik(_)) { 16 } else { 0 }
    }

    fn signal(&self, number: i32) -> Option<Reaction> {
        match (&self.server, number) {
            (Server::Nginx(_) | Server::Haproxy(_), 1) => Some(Reaction::Catches),
            // the stop signals of their images
            (Server::Httpd(_), 28) | (Server::Haproxy(_), 10) => Some(Reaction::Ends(0)),
            _ => ends_in_order(number),
        }
    }

    fn command_lines(&self, argv: &[String]) -> Vec<String> {
        match &self.server {
            Server::Nginx(_) => {
                let master = format!("nginx: master process {}", argv.join(" "));
                vec![master, "nginx: worker process".to_owned()]
            }
            Server::Httpd(_) | Server::Haproxy(_) | Server::Traefik(_) | Server::Whoami(_) => {
                vec![argv.join(" ")]
            }
        }
    }
}

/// The end of a connection whose client does not get past the handshake of TLS.
pub(crate) fn hung_up(
    request: &HttpRequest,
    certificate: Option<Certificate>,
) -> Option<HttpOutcome> {
    request.tls.as_ref().filter(|hello| !hello.accepts(certificate.as_ref()))?;
    let response = HttpResponse { status: 400, certificate, ..HttpResponse::default() };
    Some(HttpOutcome::Answer { response, after_us: PAGE_US })
}

pub(crate) fn response(status: u16, kind: &str, body: &str) -> HttpResponse {
    let (content_type, body) = (kind.to_owned(), body.as_bytes().to_vec());
    HttpResponse { status, content_type, body, ..HttpResponse::default() }
}

/// The answer to a request that needs something which the lab lacks.
pub(crate) fn refused(status: u16, note: api::Note) -> HttpResponse {
    let plain = response(status, TEXT, &(note.plain() + "\n"));
    HttpResponse { notes: vec![note], ..plain }
}

/// A request's path without its query; `..` cannot lead above `/`.
pub(crate) fn path_of(request: &HttpRequest) -> String {
    let path = request.path.split('?').next().unwrap_or_default();
    let clean = absolute("/", &path.replace("%20", " "));
    if path.ends_with('/') && clean != "/" { clean + "/" } else { clean }
}

/// The host that a request names, without its port.
pub(super) fn host_of(request: &HttpRequest) -> String {
    request.headers.get("Host").split(':').next().unwrap_or_default().to_ascii_lowercase()
}

/// `HOST[:PORT]`
pub(super) fn upstream(text: &str) -> Upstream {
    let (host, port) = text.split_once(':').unwrap_or((text, "80"));
    (host.to_owned(), port.parse().unwrap_or(80))
}

/// The port of `80`, `:80`, `*:80` or `0.0.0.0:80/tcp`.
pub(super) fn port_of(address: &str) -> Option<u16> {
    address.rsplit(':').next()?.split('/').next()?.parse().ok()
}

/// Requests so far, by the name of their group of upstreams.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Turns {
    taken: std::collections::BTreeMap<String, u64>,
}

impl Turns {
    /// A request's turn in a round of that length.
    pub(super) fn take(&mut self, group: &str, round: usize, request: &mut HttpRequest) -> usize {
        if let Some(turn) = request.take_customer_turn(round) {
            return turn;
        }
        let taken = self.taken.entry(group.to_owned()).or_default();
        *taken += 1;
        usize::try_from(*taken - 1).unwrap_or(0) % round.max(1)
    }

    /// The same upstreams, beginning with the one whose turn it is.
    pub(super) fn order<T>(
        &mut self,
        group: &str,
        mut upstreams: Vec<T>,
        request: &mut HttpRequest,
    ) -> Vec<T> {
        let first = self.take(group, upstreams.len(), request);
        upstreams.rotate_left(first);
        upstreams
    }
}

/// A file as a response, with the type that its name tells.
pub(crate) fn file(files: &FileTree, path: &str) -> Option<HttpResponse> {
    let kind = match path.rsplit('.').next() {
        Some("html" | "htm") => HTML,
        Some("txt") => "text/plain",
        Some("css") => "text/css",
        Some("js") => "application/javascript",
        Some("json") => "application/json",
        Some("png") => "image/png",
        Some("svg") => "image/svg+xml",
        _ => "application/octet-stream",
    };
    Some(HttpResponse { body: files.read(path).ok()?, ..response(200, kind, "") })
}

/// A line of the Common Log Format, without its end.
pub(crate) fn log_line(cx: &Cx<'_>, request: &HttpRequest, sent: &HttpResponse) -> String {
    let date = os::date::Civil::at(cx.now).format("%d/%b/%Y:%H:%M:%S +0000");
    let HttpRequest { method, path, from, .. } = request;
    format!("{from} - - [{date}] \"{method} {path} HTTP/1.1\" {} {}", sent.status, sent.body.len())
}

/// Whether an address to listen on, such as `[::]:80`, opens that port to IPv6.
pub(super) fn opens_ipv6(address: &str, port: u16) -> bool {
    address.contains("::") && port_of(address) == Some(port)
}

/// Whether all of these addresses to listen on that have the port are of the loopback.
pub(super) fn are_loopback<'a>(addresses: impl Iterator<Item = &'a str>, port: u16) -> bool {
    let mut of_port = addresses.filter(|address| port_of(address) == Some(port)).peekable();
    let is_loopback =
        |address: &str| ["127.", "localhost:", "[::1]:"].iter().any(|own| address.starts_with(own));
    of_port.peek().is_some() && of_port.all(is_loopback)
}
