//! nginx as a program: its options, its start, and reloading.
//!
//! The names of upstreams are resolved once, at the start, unless they stand in a variable or
//! have `resolve`.
//!
//! **Left out:** the directives that `directives.txt` marks. A note names them at the start.

mod arguments;
mod config;
mod directives;
mod keepalive;
mod review;
mod route;
mod routing;
mod tls;
mod upstreams;
mod variables;

pub(super) use route::expand;

use super::front::{Miss, Route, Rules, Turns, Upstream, log_line, opens_ipv6};
use super::names::{Resolver, by_libc};
use crate::profile::condition::numbers;
use crate::profile::{access, rows};
use crate::program::{Cx, write};
use crate::routing::Routing;
use crate::{Input, Step};
use config::{Directive, Reader};
use directives::Context;
use os::FileTree;
use os::connection::KeepAlive;
use os::net::{HttpRequest, HttpResponse, NetAnswer, NetRequest};
use os::tls::{Certificate, Hello};
use route::At;
use std::collections::BTreeMap;
use upstreams::Upstreams;

const MAIN: &str = include_str!("nginx.conf");
const TYPES: &str = "types {\n    text/html  html htm;\n}\n";
const DEFAULT_SITE: (&str, &str) = ("/etc/nginx/conf.d/default.conf", include_str!("default.conf"));
const CACHE: &str = "/var/cache/nginx";
const TEMPLATES: &str = "/etc/nginx/templates";

pub(super) fn write_files(tree: &mut FileTree) {
    for (path, text) in [
        ("/usr/share/nginx/html/index.html", include_str!("welcome.html")),
        ("/etc/nginx/nginx.conf", MAIN),
        DEFAULT_SITE,
        ("/etc/nginx/mime.types", TYPES),
        ("/etc/nginx/fastcgi_params", "fastcgi_param  QUERY_STRING  $query_string;\n"),
        ("/etc/nginx/scgi_params", "scgi_param  QUERY_STRING  $query_string;\n"),
        ("/etc/nginx/uwsgi_params", "uwsgi_param  QUERY_STRING  $query_string;\n"),
    ] {
        write(tree, path, text);
    }
}

/// Whether a text is one of the image's own at its place. Those need no check, so the page need not
/// load the tables for a first container.
fn is_packaged(text: &str, within: Context) -> bool {
    let (_, site) = DEFAULT_SITE;
    within == Context::Main && text == MAIN
        || within == Context::Http && [site, TYPES].contains(&text)
}

/// The folder from which a relative `root` counts. A distribution's package has another one.
fn prefix(cx: &Cx<'_>) -> &'static str {
    if cx.env("NGINX_VERSION").is_empty() { "/usr/share/nginx" } else { "/etc/nginx" }
}

/// A name that is resolved at the start.
#[derive(Clone, Debug, Default, PartialEq)]
struct Wanted {
    host: String,
    /// What the log quotes if it is not found.
    quoted: String,
    at: String,
}

/// A configuration with the addresses of its upstreams.
#[derive(Clone, Debug, Default, PartialEq)]
struct Loaded {
    /// The block `http`.
    http: Directive,
    certificates: tls::Certificates,
    addresses: BTreeMap<String, Vec<String>>,
    /// Names that are still to be resolved; the last one is being asked.
    unknown: Vec<Wanted>,
    /// `daemon off`
    foreground: bool,
    /// The entry script has opened the image's own site to IPv6. It leaves a changed one alone.
    is_default_on_ipv6: bool,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Nginx {
    version: String,
    running: Option<Loaded>,
    loading: Option<Loaded>,
    /// The question for which `loading` waits.
    question: u64,
    resolver: Resolver,
    turns: Turns,
}

/// The value of an option, or an empty text if the option stands last.
fn option<'a>(cx: &'a Cx<'_>, name: &str) -> Option<&'a str> {
    let mut rest = cx.args().iter().skip_while(|word| *word != name);
    rest.next().map(|_| rest.next().map_or("", String::as_str))
}

fn config_path(cx: &Cx<'_>) -> String {
    os::absolute("/etc/nginx", option(cx, "-c").unwrap_or("nginx.conf"))
}

/// The image's entry script fills variables into templates of configuration files.
fn fill_templates(cx: &mut Cx<'_>) {
    for name in cx.files.list(TEMPLATES).unwrap_or_default() {
        let Some(target) = name.strip_suffix(".template") else { continue };
        let mut text = cx.read(&format!("{TEMPLATES}/{name}")).unwrap_or_default();
        let value = |name: &str| cx.place.env.iter().find(|it| it.0 == name).map(|it| it.1.clone());
        text = route::expand(&text, &value);
        write(cx.files, &format!("/etc/nginx/conf.d/{target}"), &text);
    }
}

/// Whether nginx may write its temporary files and its number where the configuration puts them.
fn check_folders(
    cx: &Cx<'_>,
    version: &str,
    main: &Directive,
    http: &Directive,
) -> Result<(), String> {
    let check = |call: &str, path: &str| {
        let words = |why| access::worded("failed ({errno}: {Why})", why);
        cx.may_write(path).map_err(|why| format!("{call} \"{path}\" {}", words(why)))
    };
    let temporary = match http.all("client_body_temp_path").next() {
        Some(own) => own.arg(0).to_owned(),
        // A distribution's package has its folders elsewhere.
        None if !cx.files.is_dir(CACHE) => return Ok(()),
        None => format!("{CACHE}/client_temp"),
    };
    check("mkdir()", &temporary)?;
    // The master gives a new folder to the workers' user, unless that is root too.
    let workers_are_root = main.all("user").any(|user| user.arg(0) == "root");
    if !workers_are_root
        && !cx.files.exists(&temporary)
        && let Some(says) = rows::web::NGINX.unmet_need(cx.situation(version))
    {
        return Err(says.replace("{folder}", &temporary));
    }
    let is_given = option(cx, "-g").is_some_and(|it| it.contains("pid "));
    let pid = main.all("pid").next().map_or("/var/run/nginx.pid", |it| it.arg(0));
    if is_given { Ok(()) } else { check("open()", pid) }
}

fn log_error(cx: &mut Cx<'_>, text: &str) {
    let date = os::date::Civil::at(cx.now).format("%Y/%m/%d %H:%M:%S");
    cx.err(format!("{date} [error] 29#29: {text}\n"));
}

impl Nginx {
    pub(super) fn new(version: String) -> Self {
        Self { version, ..Self::default() }
    }

    fn start(&mut self, cx: &mut Cx<'_>) {
        let known = |word: &str| matches!(word.get(1..2), Some(c) if "vVtTqspecg".contains(c));
        if let Some(odd) = cx.args().iter().find(|word| word.starts_with('-') && !known(word)) {
            let letter: String = odd.chars().skip(1).take(1).collect();
            return cx.fail(1, format!("nginx: invalid option: \"{letter}\"\n"));
        }
        if option(cx, "-v").or(option(cx, "-V")).is_some() {
            return cx.fail(0, format!("nginx version: nginx/{}\n", self.version));
        }
        fill_templates(cx);
        self.load(cx);
    }

    fn load(&mut self, cx: &mut Cx<'_>) {
        let mut reader = Reader::new(cx.files, numbers(&self.version));
        let read = reader.read(&config_path(cx));
        let Reader { findings, certificates, .. } = reader;
        let main = match read {
            Ok(main) => main,
            Err(why) => return self.refuse(cx, why),
        };
        findings.warn(cx, "nginx: [warn] ");
        findings.note(cx, "nginx: ");
        let http = main.all("http").next().cloned().unwrap_or_default();
        let foreground = main.all("daemon").any(|it| it.arg(0) == "off")
            || option(cx, "-g").is_some_and(|it| it.contains("daemon") && it.contains("off"));
        if let Err(why) = upstreams::check(&http, &self.version).and(check_folders(
            cx,
            &self.version,
            &main,
            &http,
        )) {
            return self.refuse(cx, why.into());
        }
        let (site, packaged) = DEFAULT_SITE;
        let is_default_on_ipv6 = cx.read(site).is_some_and(|it| it == packaged)
            && cx.may_write(site).is_ok()
            && http.all("server").any(|it| it.at.starts_with(site));
        let mut unknown = Vec::new();
        route::upstream_names(&http, &http, &mut unknown);
        unknown.reverse();
        self.go_on(
            cx,
            Loaded {
                http,
                certificates,
                addresses: BTreeMap::new(),
                unknown,
                foreground,
                is_default_on_ipv6,
            },
        );
    }

    /// Resolves the next name, or does what the configuration was read for.
    fn go_on(&mut self, cx: &mut Cx<'_>, loaded: Loaded) {
        if let Some(wanted) = loaded.unknown.last() {
            self.question = cx.ask(NetRequest::Dns { name: wanted.host.clone() });
            self.loading = Some(loaded);
        } else if option(cx, "-t").or(option(cx, "-T")).is_some() {
            let path = config_path(cx);
            let text = format!(
                "nginx: the configuration file {path} syntax is ok\nnginx: configuration file \
                 {path} test is successful\n"
            );
            cx.fail(0, text);
        } else if let Some(signal) = option(cx, "-s") {
            cx.step(Step::Signal(if matches!(signal, "stop" | "quit") { 3 } else { 1 }));
            cx.fail(0, "[notice] 30#30: signal process started\n");
        } else {
            if self.running.is_none() && loaded.foreground {
                let version = &self.version;
                cx.out(format!("nginx/{version}\nConfiguration complete; ready for start up\n"));
            } else if self.running.is_none() {
                cx.step(Step::Detach);
            }
            self.running = Some(loaded);
            self.resolver = Resolver::new();
        }
    }

    /// A running nginx keeps its old configuration.
    fn refuse(&self, cx: &mut Cx<'_>, why: api::Complaint) {
        cx.complain(why.behind("nginx: [emerg] "));
        if option(cx, "-t").is_some() {
            cx.err(format!("nginx: configuration file {} test failed\n", config_path(cx)));
        }
        if self.running.is_none() {
            cx.exit(1);
        }
    }

    fn resolved(&mut self, cx: &mut Cx<'_>, question: u64, answer: &NetAnswer) {
        self.resolver.hear(cx.now, question, answer);
        let Some(mut loaded) = self.loading.take_if(|_| question == self.question) else { return };
        let Wanted { host, quoted, at } = loaded.unknown.pop().unwrap_or_default();
        let addrs = by_libc(cx, &host, answer);
        if addrs.is_empty() {
            return self
                .refuse(cx, format!("host not found in upstream \"{quoted}\" in {at}").into());
        }
        loaded.addresses.insert(host, addrs);
        self.go_on(cx, loaded);
    }
}

impl Rules for Nginx {
    fn resume(&mut self, cx: &mut Cx<'_>, input: Input) {
        if let Input::Net(question, answer) = input {
            self.resolved(cx, question, &answer);
        } else if matches!(input, Input::Start) {
            self.start(cx);
        } else if matches!(input, Input::Signal(_)) && self.loading.is_none() {
            self.load(cx);
        }
    }

    fn ports(&self) -> Vec<u16> {
        let servers = self.running.iter().flat_map(|it| it.http.all("server"));
        let mut ports: Vec<u16> = servers.flat_map(route::ports).collect();
        ports.dedup();
        ports
    }

    fn is_loopback_only(&self, port: u16) -> bool {
        let servers = self.running.iter().flat_map(|loaded| loaded.http.all("server"));
        let listens = servers.flat_map(|server| server.all("listen"));
        super::front::are_loopback(listens.map(|listen| listen.arg(0)), port)
    }

    fn keep_alive(&self, cx: &Cx<'_>, port: u16, request: &HttpRequest) -> KeepAlive {
        let Some(Loaded { http, .. }) = &self.running else { return KeepAlive::Seconds(0) };
        keepalive::of_client(&At::new(http, port, request, &cx.place.hostname))
    }

    fn reuses_within_s(&self, cx: &Cx<'_>, port: u16, request: &HttpRequest) -> u32 {
        let Some(Loaded { http, .. }) = &self.running else { return 0 };
        let at = At::new(http, port, request, &cx.place.hostname);
        keepalive::of_upstream(&at, http, &self.version).unwrap_or(0)
    }

    fn takes_ipv6(&self, port: u16) -> bool {
        self.running.as_ref().is_some_and(|loaded| {
            let mut listens = loaded.http.all("server").flat_map(|it| it.all("listen"));
            loaded.is_default_on_ipv6 && port == 80 || listens.any(|it| opens_ipv6(it.arg(0), port))
        })
    }

    fn certificate(&self, port: u16, hello: &Hello) -> Option<Certificate> {
        let Loaded { http, certificates, .. } = self.running.as_ref()?;
        certificates.shown(http, port, hello)
    }

    fn route(&mut self, cx: &mut Cx<'_>, port: u16, request: &HttpRequest) -> Route {
        let Some(loaded) = &self.running else { return Route::Later };
        if request.tls.is_none() && tls::is_secure(&loaded.http, port) {
            return Route::Answer(tls::plain_request(&self.version));
        }
        let mut upstreams = Upstreams { loaded, resolver: &mut self.resolver };
        route::route(cx, &mut upstreams, &mut self.turns, &self.version, port, request)
    }

    fn routings(&self) -> Vec<Routing> {
        self.running.iter().flat_map(|loaded| routing::all(loaded, &self.resolver)).collect()
    }

    fn routing(&self, port: u16, request: &HttpRequest) -> Option<Routing> {
        routing::of_request(self.running.as_ref()?, &self.resolver, port, request)
    }

    fn failed(&self, cx: &mut Cx<'_>, miss: Miss, (host, port): &Upstream) -> HttpResponse {
        let why = match miss {
            Miss::Silence => "upstream timed out (110: Connection timed out)",
            Miss::NoRoute => "connect() failed (113: No route to host)",
            Miss::Refused | Miss::NoServer => "connect() failed (111: Connection refused)",
            Miss::Handshake => {
                "SSL_do_handshake() failed (SSL: error:0A00010B:SSL routines::wrong version number)"
            }
        };
        let (doing, scheme, status) = match miss == Miss::Handshake {
            true => ("SSL handshaking", "https", 502),
            false => ("connecting", "http", miss.status()),
        };
        let upstream = format!("upstream: \"{scheme}://{host}:{port}/\"");
        log_error(cx, &format!("{why} while {doing} to upstream, {upstream}"));
        route::page(status, &self.version)
    }

    fn sent(&self, cx: &mut Cx<'_>, port: u16, request: &HttpRequest, sent: &mut HttpResponse) {
        sent.server = format!("nginx/{}", self.version);
        if let Some(loaded) = &self.running {
            route::add_headers(cx, loaded, port, request, sent);
            if request.tls.is_some() && !tls::speaks_http2(&loaded.http, port, request) {
                let closes = request.asks_to_close() || sent.keep_alive == KeepAlive::Seconds(0);
                sent.headers.set("Connection", if closes { "close" } else { "keep-alive" });
            }
        }
        let told = |name| Some(request.headers.get(name)).filter(|it| !it.is_empty());
        let [agent, before] = ["User-Agent", "X-Forwarded-For"].map(|it| told(it).unwrap_or("-"));
        cx.out(format!("{} \"-\" \"{agent}\" \"{before}\"\n", log_line(cx, request, sent)));
    }
}
