//! nginx and a request: the server, the location, and then a text, an upstream or a file.

use super::config::Directive;
use super::upstreams::{Unresolved, Upstreams, not_found};
use super::{Loaded, Wanted, log_error, prefix};
use crate::program::Cx;
use crate::web::front::{
    HTML, Route, Turns, Upstream, file, host_of, path_of, port_of, response, upstream,
};
use os::net::{HttpRequest, HttpResponse, Range, reason};
use os::tls::Hello;
use std::cell::Cell;
use std::cmp::Reverse;

/// Internal redirections of one request, as in nginx.
pub(super) const REDIRECTIONS: u32 = 10;
/// Bytes of a text with its variables filled in.
const LONGEST: usize = 256 * 1024;
/// Bytes that the variables of one request may come to, with one for each directive looked at.
const FUEL: usize = 1 << 20;

pub(super) fn ports(server: &Directive) -> Vec<u16> {
    let ports: Vec<u16> = server.all("listen").filter_map(|it| port_of(it.arg(0))).collect();
    if ports.is_empty() { vec![80] } else { ports }
}

/// The host and the path of `http://HOST/PATH`.
pub(super) fn target(url: &str) -> (&str, &str) {
    let rest = url.split_once("://").map_or(url, |(_, rest)| rest);
    rest.split_at(rest.find('/').unwrap_or(rest.len()))
}

fn is_https(url: &str) -> bool {
    url.split_once("://").is_some_and(|(scheme, _)| scheme.eq_ignore_ascii_case("https"))
}

/// The host of a URL, with its port unless that is 80.
pub(super) fn place_of(url: &str) -> String {
    let (host, _) = target(url);
    if is_https(url) && !host.contains(':') { format!("{host}:443") } else { host.to_owned() }
}

/// The names in a block that are resolved at the start.
pub(super) fn upstream_names(http: &Directive, block: &Directive, to: &mut Vec<Wanted>) {
    for directive in &block.block {
        upstream_names(http, directive, to);
        let (address, _) = target(directive.arg(0));
        let (host, _) = upstream(address);
        let quoted = match directive.name.as_str() {
            "server" if block.name == "upstream" => address,
            "proxy_pass" | "fastcgi_pass" | "uwsgi_pass" | "grpc_pass"
                if !http.all("upstream").any(|group| group.arg(0) == host) =>
            {
                &host
            }
            _ => continue,
        };
        let is_late = directive.arg(0).contains('$') || has(directive, "resolve");
        if !is_late && host != "localhost" && host != "unix" && !host.starts_with('[') {
            to.push(Wanted { quoted: quoted.to_owned(), host, at: directive.at.clone() });
        }
    }
}

/// Whether the lab gives a value to one of nginx's own variables.
pub(super) fn has_variable(name: &str) -> bool {
    At::new(&Directive::default(), 0, &HttpRequest::default(), "").variable(name).is_some()
}

/// A text with `$name` and `${name}` replaced, where the name has a value.
pub(in crate::web) fn expand(text: &str, value: &dyn Fn(&str) -> Option<String>) -> String {
    let mut pieces = text.split('$');
    let mut all = pieces.next().unwrap_or_default().to_owned();
    for piece in pieces {
        let end = piece.find(|c: char| !c.is_ascii_alphanumeric() && c != '_');
        let braced = piece.strip_prefix('{').and_then(|inner| inner.split_once('}'));
        let (name, rest) = braced.unwrap_or_else(|| piece.split_at(end.unwrap_or(piece.len())));
        match value(name).filter(|_| all.len() < LONGEST) {
            Some(value) => all.extend([value.as_str(), rest]),
            None => all.extend(["$", piece]),
        }
    }
    all
}

/// nginx's own page for a status.
pub(super) fn page(status: u16, version: &str) -> HttpResponse {
    let title = format!("{status} {}", reason(status).replace("Timeout", "Time-out"));
    let text = format!(
        "<html>\r\n<head><title>{title}</title></head>\r\n<body>\r\n<center><h1>{title}</h1>\
         </center>\r\n<hr><center>nginx/{version}</center>\r\n</body>\r\n</html>\r\n"
    );
    response(status, HTML, &text)
}

/// A request at its place in the configuration.
pub(super) struct At<'a> {
    /// From `http` to the innermost location.
    pub(super) blocks: Vec<&'a Directive>,
    request: &'a HttpRequest,
    port: u16,
    path: String,
    hostname: &'a str,
    /// What filling in variables has taken of [`FUEL`].
    spent: Cell<usize>,
}

pub(super) fn has(directive: &Directive, word: &str) -> bool {
    directive.args.iter().any(|arg| arg == word)
}

pub(super) fn server<'a>(http: &'a Directive, port: u16, host: &str) -> Option<&'a Directive> {
    let listening = || http.all("server").filter(|it| ports(it).contains(&port));
    // An exact name wins, then the longest that begins with `*`, then the longest that ends with
    // it.
    let rank = |server: &Directive| {
        let names = server.all("server_name").flat_map(|it| &it.args);
        let fitting = names.filter(|name| os::files::matches(name, host));
        fitting.map(|name| (*name == host, name.starts_with('*'), name.len())).max()
    };
    let ranked = listening().filter_map(|it| Some((rank(it)?, it)));
    let named = ranked.min_by_key(|(rank, _)| Reverse(*rank)).map(|(_, server)| server);
    named.or_else(|| default_server(http, port))
}

pub(super) fn default_server(http: &Directive, port: u16) -> Option<&Directive> {
    let is_default = |listen: &Directive| {
        has(listen, "default_server") && port_of(listen.arg(0)).unwrap_or(80) == port
    };
    let marked = http.all("server").find(|server| server.all("listen").any(is_default));
    marked.or_else(|| http.all("server").find(|server| ports(server).contains(&port)))
}

/// An exact location wins, then the longest prefix if it has `^~`, then the first pattern.
fn location<'a>(block: &'a Directive, path: &str) -> Option<&'a Directive> {
    let all = || block.all("location");
    let text = |it: &'a Directive| it.args.last().map_or("", String::as_str);
    let exact = all().find(|it| it.arg(0) == "=" && text(it) == path);
    let is_prefix = |it: &&'a Directive| it.args.len() == 1 || it.arg(0) == "^~";
    let prefixes = all().filter(is_prefix).filter(|it| path.starts_with(text(it)));
    let longest = prefixes.max_by_key(|it| text(it).len());
    let fits = |it: &&'a Directive| {
        let pattern = || sh::Regex::new(text(it), true, it.arg(0) == "~*");
        it.arg(0).starts_with('~') && pattern().is_ok_and(|pattern| pattern.is_match(path))
    };
    exact.or(longest.filter(|it| it.arg(0) == "^~")).or_else(|| all().find(fits)).or(longest)
}

impl<'a> At<'a> {
    pub(super) fn new(
        http: &'a Directive,
        port: u16,
        request: &'a HttpRequest,
        hostname: &'a str,
    ) -> Self {
        let blocks = [http].into_iter().chain(server(http, port, &host_of(request))).collect();
        let mut at =
            Self { blocks, request, port, path: String::new(), hostname, spent: Cell::new(0) };
        at.go_to(path_of(request));
        at
    }

    pub(super) fn go_to(&mut self, path: String) {
        self.blocks.truncate(2);
        while let Some(inner) = self.blocks.last().and_then(|block| location(block, &path)) {
            self.blocks.push(inner);
        }
        // a named location keeps the request's path
        if !path.starts_with('@') {
            self.path = path;
        }
    }

    /// The directives of a name in the innermost block that has any.
    pub(super) fn inherited(&self, name: &'a str) -> Vec<&'a Directive> {
        let mut found = self.blocks.iter().rev().map(|block| block.all(name).collect::<Vec<_>>());
        found.find(|all| !all.is_empty()).unwrap_or_default()
    }

    pub(super) fn own(&self, name: &'a str) -> Option<&'a Directive> {
        self.blocks.last()?.all(name).next()
    }

    /// The part of the path behind the location's prefix.
    fn rest(&self) -> &str {
        let prefix = self.blocks.last().and_then(|it| it.args.last()).map_or("", String::as_str);
        self.path.strip_prefix(prefix).unwrap_or_default()
    }

    const fn scheme(&self) -> &'static str {
        if self.request.tls.is_some() { "https" } else { "http" }
    }

    fn variable(&self, name: &str) -> Option<String> {
        let HttpRequest { headers, from, to, method, path, .. } = self.request;
        let forwarded = headers.get("X-Forwarded-For");
        let query = path.split_once('?').map_or("", |(_, query)| query);
        Some(match name {
            "host" => host_of(self.request),
            "server_name" => {
                self.inherited("server_name").first().map_or("", |names| names.arg(0)).to_owned()
            }
            "server_port" => self.port.to_string(),
            "args" | "query_string" => query.to_owned(),
            "is_args" => if query.is_empty() { "" } else { "?" }.to_owned(),
            "hostname" => self.hostname.to_owned(),
            "uri" => self.path.clone(),
            "request_uri" => path.clone(),
            "request_method" => method.clone(),
            "scheme" => self.scheme().to_owned(),
            "https" => if self.request.tls.is_some() { "on" } else { "" }.to_owned(),
            "server_addr" => to.clone(),
            "proxy_add_x_forwarded_for" if !forwarded.is_empty() => format!("{forwarded}, {from}"),
            "remote_addr" | "proxy_add_x_forwarded_for" => from.clone(),
            _ => headers.get(&name.strip_prefix("http_")?.replace('_', "-")).to_owned(),
        })
    }

    pub(super) fn expand(&self, text: &str) -> String {
        let directives = self.blocks.iter().map(|block| block.block.len()).sum();
        expand(text, &|name| {
            self.spend(directives)?;
            let plain = |name: &str| {
                self.spend(1 + self.request.headers.0.len())?;
                self.variable(name).filter(|value| self.spend(value.len()).is_some())
            };
            let mut set = self.blocks.iter().rev().flat_map(|block| block.all("set"));
            match set.find(|it| it.arg(0).get(1..) == Some(name)) {
                Some(set) => self.spend(set.arg(1).len()).map(|()| expand(set.arg(1), &plain)),
                None => plain(name).or(Some(String::new())),
            }
        })
    }

    fn spend(&self, amount: usize) -> Option<()> {
        self.spent.set(self.spent.get().saturating_add(amount));
        (self.spent.get() <= FUEL).then_some(())
    }

    /// The answer to a request whose variables were too much to fill in.
    fn refusal(&self) -> Option<HttpResponse> {
        let why = || api::not_modelled(api::note!("note.web.variables"));
        (self.spent.get() > FUEL).then(|| crate::web::front::refused(500, why()))
    }

    /// The file that a path names.
    fn place(&self, cx: &Cx<'_>, path: &str) -> String {
        let place = match self.own("alias").filter(|_| path.starts_with(&self.path)) {
            Some(alias) => [alias.arg(0), self.rest()].concat(),
            None => {
                [self.inherited("root").first().map_or("html", |root| root.arg(0)), path].concat()
            }
        };
        if place.starts_with('/') { place } else { format!("{}/{place}", prefix(cx)) }
    }

    /// The first `allow` or `deny` that names the client decides, in the innermost block with any.
    fn is_denied(&self) -> bool {
        let is_rule = |rule: &&Directive| rule.name == "allow" || rule.name == "deny";
        let Some(block) =
            self.blocks.iter().rfind(|block| block.block.iter().any(|own| is_rule(&own)))
        else {
            return false;
        };
        for rule in block.block.iter().filter(is_rule) {
            let clients = rule.arg(0);
            if clients == "all"
                || Range::read(clients).is_ok_and(|range| range.has(&self.request.from))
            {
                return rule.name == "deny";
            }
        }
        false
    }

    fn returned(&self, directive: &Directive, version: &str) -> HttpResponse {
        let text = self.expand(directive.args.last().map_or("", String::as_str));
        let status = directive.arg(0).parse().unwrap_or(302);
        if (301..=308).contains(&status) {
            return moved(status, &text, version);
        }
        let kind = self.inherited("default_type").first().map_or("text/plain", |it| it.arg(0));
        match directive.args.len() {
            1 if status >= 400 => page(status, version),
            1 => response(status, kind, ""),
            _ => response(status, kind, &text),
        }
    }

    /// nginx trusts every upstream, and names the host that it wants only if it is told to.
    fn hello(&self, place: &str) -> Hello {
        let tells_name = self.inherited("proxy_ssl_server_name").iter().any(|own| has(own, "on"));
        let given = self.inherited("proxy_ssl_name").first().map(|name| self.expand(name.arg(0)));
        let (name, _) = upstream(given.as_deref().unwrap_or(place));
        Hello::new(if tells_name { &name } else { "" }, true)
    }

    fn passed(
        &self,
        cx: &mut Cx<'_>,
        url: &str,
        upstreams: &mut Upstreams<'_>,
        turns: &mut Turns,
    ) -> Result<Route, Unresolved> {
        let expanded = self.expand(url);
        let (host, path) = target(&expanded);
        let mut request = self.request.clone();
        if url.contains('$') && !path.is_empty() {
            path.clone_into(&mut request.path);
        } else if !path.is_empty() {
            let query = request.path.find('?').and_then(|at| request.path.get(at..));
            request.path = [path, self.rest(), query.unwrap_or_default()].concat();
        }
        request.tls = is_https(&expanded).then(|| self.hello(host));
        request.headers.set("Host", host);
        for header in self.inherited("proxy_set_header") {
            request.headers.set(header.arg(0), &self.expand(header.arg(1)));
        }
        let http = &upstreams.loaded.http;
        let all = if let Some(group) = http.all("upstream").find(|group| group.arg(0) == host) {
            of_group(cx, group, upstreams, turns, &mut request)?
        } else {
            let resolver = self.inherited("resolver").pop();
            turns.order(host, upstreams.of_host(cx, &place_of(&expanded), resolver)?, &mut request)
        };
        Ok(Route::Pass(all, request, os::net::Headers::default()))
    }

    fn served(&self, cx: &Cx<'_>, path: &str, version: &str) -> HttpResponse {
        let place = self.place(cx, path);
        if let Some(found) = file(cx.files, &place) {
            let reads = matches!(self.request.method.as_str(), "GET" | "HEAD");
            return if reads { found } else { page(405, version) };
        }
        if !cx.files.is_dir(&place) {
            return page(404, version);
        }
        if !path.ends_with('/') {
            let folder = format!("{}://{}{path}/", self.scheme(), host_of(self.request));
            return moved(301, &folder, version);
        }
        let index = self.inherited("index");
        let given = index.iter().flat_map(|index| &index.args).map(String::as_str);
        let mut names = given.chain(index.is_empty().then_some("index.html"));
        let found = names.find_map(|name| file(cx.files, &format!("{place}/{name}")));
        found.unwrap_or_else(|| page(403, version))
    }
}

/// The servers of an `upstream`, in the order in which a request tries them.
fn of_group(
    cx: &mut Cx<'_>,
    group: &Directive,
    upstreams: &mut Upstreams<'_>,
    turns: &mut Turns,
    request: &mut HttpRequest,
) -> Result<Vec<Upstream>, Unresolved> {
    let (mut usual, mut backups) = (Vec::new(), Vec::new());
    let mut is_complete = true;
    for server in group.all("server").filter(|server| !has(server, "down")) {
        let weight = server.args.iter().find_map(|arg| arg.strip_prefix("weight=")?.parse().ok());
        match upstreams.of_server(cx, group, server) {
            None => is_complete = false,
            Some(found) if has(server, "backup") => backups.extend(found),
            Some(found) => usual.extend(found.into_iter().map(|one| (one, weight.unwrap_or(1)))),
        }
    }
    if !is_complete {
        return Err(Unresolved::Asking);
    }
    let round = usual.iter().map(|(_, weight): &(_, u16)| usize::from(*weight)).sum();
    let mut all = by_weight(usual, turns.take(group.arg(0), round, request));
    all.append(&mut backups);
    if all.is_empty() {
        return Err(Unresolved::Failed("no live upstreams while connecting to upstream".into()));
    }
    Ok(all)
}

/// Like [`Turns::order`], with weights. nginx spreads the turns: weights of 3 and 1 give A A B A.
fn by_weight(mut weighted: Vec<(Upstream, u16)>, turn: usize) -> Vec<Upstream> {
    let total: i64 = weighted.iter().map(|(_, weight)| i64::from(*weight)).sum();
    let (mut credits, mut first) = (vec![0; weighted.len()], 0);
    for _ in 0..=turn {
        credits.iter_mut().zip(&weighted).for_each(|(credit, it)| *credit += i64::from(it.1));
        let Some((at, credit)) = credits.iter_mut().enumerate().min_by_key(|it| -*it.1) else {
            break;
        };
        (first, *credit) = (at, *credit - total);
    }
    weighted.rotate_left(first);
    weighted.into_iter().map(|(upstream, _)| upstream).collect()
}

fn moved(status: u16, to: &str, version: &str) -> HttpResponse {
    let mut response = page(status, version);
    response.headers.set("Location", to);
    response
}

pub(super) fn route(
    cx: &mut Cx<'_>,
    upstreams: &mut Upstreams<'_>,
    turns: &mut Turns,
    version: &str,
    port: u16,
    request: &HttpRequest,
) -> Route {
    let mut at = At::new(&upstreams.loaded.http, port, request, &cx.place.hostname);
    let route = follow(cx, &mut at, upstreams, turns, version);
    at.refusal().map_or(route, Route::Answer)
}

fn follow(
    cx: &mut Cx<'_>,
    at: &mut At<'_>,
    upstreams: &mut Upstreams<'_>,
    turns: &mut Turns,
    version: &str,
) -> Route {
    for _ in 0..REDIRECTIONS {
        if let Some(directive) = at.blocks.iter().find_map(|block| block.all("return").next()) {
            return Route::Answer(at.returned(directive, version));
        }
        if at.is_denied() {
            log_error(cx, "access forbidden by rule");
            return Route::Answer(page(403, version));
        }
        if let Some(directive) = at.own("proxy_pass") {
            return match at.passed(cx, directive.arg(0), upstreams, turns) {
                Ok(route) => route,
                Err(Unresolved::Asking) => Route::Later,
                Err(Unresolved::Unknown((host, port))) => {
                    log_error(cx, &not_found(&host));
                    Route::Answer(HttpResponse {
                        unresolved: Some((host, port)),
                        ..page(502, version)
                    })
                }
                Err(Unresolved::Failed(why)) => {
                    log_error(cx, &why);
                    Route::Answer(page(502, version))
                }
            };
        }
        let Some((last, tries)) = at.own("try_files").and_then(|it| it.args.split_last()) else {
            return Route::Answer(at.served(cx, &at.path, version));
        };
        for name in tries {
            let path = at.expand(name);
            if cx.files.stat(&at.place(cx, &path)).is_ok_and(|it| it.dir == name.ends_with('/')) {
                let path = if name == "$uri/" { &at.path } else { &path };
                return Route::Answer(at.served(cx, path, version));
            }
        }
        if let Some(status) = last.strip_prefix('=') {
            return Route::Answer(page(status.parse().unwrap_or(404), version));
        }
        at.go_to(at.expand(last.split('?').next().unwrap_or_default()));
    }
    Route::Answer(page(500, version))
}

/// `add_header`
pub(super) fn add_headers(
    cx: &Cx<'_>,
    loaded: &Loaded,
    port: u16,
    request: &HttpRequest,
    sent: &mut HttpResponse,
) {
    let at = At::new(&loaded.http, port, request, &cx.place.hostname);
    for header in at.inherited("add_header") {
        let value = at.expand(header.arg(1));
        if header.arg(0).eq_ignore_ascii_case("Content-Type") {
            sent.content_type = value;
        } else if sent.status < 400 || header.arg(2) == "always" {
            sent.headers.set(header.arg(0), &value);
        }
    }
    if let Some(refusal) = at.refusal() {
        *sent = HttpResponse { effort: sent.effort, ..refusal };
    }
}
