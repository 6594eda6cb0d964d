//! `curl` and `wget`. Texts are curl 7.88's and busybox wget's.
//!
//! A file of a sample repository comes from `raw.githubusercontent.com` without the network, and so
//! does Docker's install script.
//!
//! **Left out:** forms, uploads, proxies, a cookie jar, unix sockets, trying again.

mod failure;
mod options;
mod tls;

pub use failure::curl_failure;
use failure::{no_ipv6, wget_failure};
use os::github::{RAW_HOST, Source};

use super::super::files::MAX_INPUT;
use super::super::misc;
use super::super::{Ctx, Event, Flow};
use crate::step::{Answer, Ask};
use api::Timestamp;
use os::connection::Pool;
use os::date::Civil;
use os::net::{HttpRequest, HttpResponse, LOOPBACK_V6, NetAnswer, NetRequest, reason};
use os::tls::Hello;
use os::{FileAnswer, FileAsk};
use std::collections::VecDeque;

/// What a sample's file takes to come.
const SAMPLE_US: u64 = 200_000;

/// The most redirections that are followed.
const FOLLOWS: u8 = 20;

/// `curl` and `wget`.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Fetch {
    urls: VecDeque<String>,
    silent: bool,
    show_errors: bool,
    fail: bool,
    headers: bool,
    head: bool,
    verbose: bool,
    method: String,
    body: Option<Vec<u8>>,
    /// `-d @FILE`, until it is read.
    body_file: Option<String>,
    /// `-H` lines.
    sent: Vec<String>,
    /// Redirections that may still be followed.
    follows: u8,
    output: Option<String>,
    own_name: bool,
    /// Stands before that name (`wget -P`).
    folder: String,
    /// `-D -`: the headers go to standard output, wherever the body goes.
    dumps: bool,
    write_out: String,
    max_us: Option<u64>,
    wget: bool,
    /// The address asks for encryption.
    secure: bool,
    /// A certificate that its server signed itself is taken.
    trusts: bool,
    /// `--cacert`, until it is read.
    authorities_file: Option<String>,
    /// The text of that file.
    authorities: Option<String>,
    /// `--resolve`: hosts and ports with their addresses.
    resolved: Vec<(String, u16, String)>,
    /// `--http1.1`
    old_http: bool,
    /// Where the last answer sends its client.
    location: String,
    status: i32,
    started: Timestamp,
    host: String,
    port: u16,
    path: String,
    file: Vec<u8>,
    metered: bool,
    /// curl uses a connection again for its next address. busybox wget keeps none.
    pool: Pool,
    /// When each connection was opened, by the number that `-v` gives it.
    connections: Vec<Timestamp>,
}

impl Fetch {
    pub(super) fn resume(&mut self, ctx: &mut Ctx<'_>, event: Event) -> Flow {
        match event {
            Event::Start => {
                self.wget = ctx.name() == "wget";
                let read = if self.wget { self.wget_words(ctx) } else { self.curl_words(ctx) };
                match (read, self.body_file.as_deref()) {
                    (Some(status), _) => Flow::Exit(status),
                    (None, Some("-")) => Flow::Read,
                    (None, Some(file)) => Flow::Ask(Ask::File(FileAsk::Read(ctx.path(file)))),
                    (None, None) => self.next(ctx),
                }
            }
            Event::Stdin(bytes) => {
                let body = self.body.get_or_insert_default();
                body.extend(bytes);
                if body.len() > MAX_INPUT { ctx.fail("out of memory") } else { Flow::Read }
            }
            Event::Answer(Answer::File(answer)) if self.awaits_authorities() => {
                self.take_authorities(ctx, &answer)
            }
            Event::Answer(Answer::File(FileAnswer::Bytes(content))) => {
                self.body.get_or_insert_default().extend(content.to_vec());
                self.resume(ctx, Event::Eof)
            }
            Event::Eof => {
                self.body_file = None;
                self.next(ctx)
            }
            Event::Answer(Answer::File(_)) if self.body_file.is_some() => {
                let file = self.body_file.take().unwrap_or_default();
                ctx.complain(format!("curl: Failed to open {file}"));
                Flow::Exit(26)
            }
            Event::Answer(Answer::Net(NetAnswer::Reached { .. })) => self.timed_out(ctx, true),
            Event::Answer(Answer::Net(answer)) => self.answered(ctx, answer),
            Event::Answer(Answer::Timer) => match self.sample() {
                Some(response) => self.page(ctx, "185.199.108.133", response),
                None => self.timed_out(ctx, false),
            },
            Event::Answer(Answer::File(FileAnswer::Failed(error))) => {
                let name = self.output.clone().unwrap_or_default();
                if self.wget {
                    ctx.complain(format!("wget: can't open '{name}': {error}"));
                    return Flow::Exit(1);
                }
                ctx.complain(format!("Warning: Failed to open the file {name}: {error}"));
                self.error(ctx, 23, "Failure writing output to destination");
                self.next(ctx)
            }
            Event::Answer(_) => self.next(ctx),
            Event::Interrupt => Flow::Exit(130),
        }
    }

    fn request(&self) -> HttpRequest {
        let mut request = HttpRequest::get(&self.host, self.port, &self.path);
        if self.head {
            "HEAD".clone_into(&mut request.method);
        } else if !self.method.is_empty() {
            request.method.clone_from(&self.method);
        } else if self.body.is_some() {
            "POST".clone_into(&mut request.method);
        }
        request.headers.set("User-Agent", if self.wget { "Wget" } else { "curl/7.88.1" });
        request.headers.set("Accept", "*/*");
        // A hello cannot name authorities, so with `--cacert` curl judges the answer itself.
        let trusts = self.trusts || self.authorities.is_some();
        request.tls = self.secure.then(|| Hello::new(&self.host, trusts));
        if let Some(body) = &self.body {
            request.body.clone_from(body);
            request.headers.set("Content-Length", &body.len().to_string());
            request.headers.set("Content-Type", "application/x-www-form-urlencoded");
        }
        for (name, value) in self.sent.iter().filter_map(|line| line.split_once(':')) {
            request.headers.set(name, value.trim());
        }
        request
    }

    /// The next address, or the end.
    fn next(&mut self, ctx: &mut Ctx<'_>) -> Flow {
        let Some(url) = self.urls.pop_front() else { return Flow::Exit(self.status) };
        let (scheme, rest) = url.split_once("://").unwrap_or(("http", &url));
        if !matches!(scheme, "http" | "https") {
            self.error(
                ctx,
                1,
                &format!("Protocol \"{scheme}\" not supported or disabled in libcurl"),
            );
            return self.next(ctx);
        }
        let at = rest.find(['/', '?', '#']).unwrap_or(rest.len());
        let (authority, path) = rest.split_at(at);
        let path = path.split('#').next().unwrap_or("");
        let path = if path.starts_with('/') { path.to_owned() } else { format!("/{path}") };
        let (user, authority) = authority.rsplit_once('@').unwrap_or(("", authority));
        if !user.is_empty() {
            self.take("user", user.to_owned());
        }
        let standard = if scheme == "https" { 443 } else { 80 };
        let (host, port) = match authority.rsplit_once(':') {
            Some((host, port)) if !port.contains(']') => match port.parse() {
                Ok(port) => (host, port),
                Err(_) => {
                    self.error(ctx, 3, "URL using bad/illegal format or missing URL");
                    return self.next(ctx);
                }
            },
            _ => (authority, standard),
        };
        if host.is_empty() {
            self.error(ctx, 3, "URL using bad/illegal format or missing URL");
            return self.next(ctx);
        }
        // Only a container has `::1`, and only a machine lacks no tool.
        if host.starts_with('[') && (host != LOOPBACK_V6 || ctx.lacks.is_empty()) {
            ctx.complain(no_ipv6(host));
            return Flow::Exit(2);
        }
        self.host = host.to_owned();
        self.port = port;
        self.secure = scheme == "https";
        self.path = path;
        self.started = ctx.now;
        if let Some(file) = self.authorities_file.as_ref().filter(|_| self.awaits_authorities()) {
            let read = FileAsk::Read(ctx.path(file));
            self.urls.push_front(url);
            return Flow::Ask(Ask::File(read));
        }
        if self.sample().is_some() {
            return Flow::Ask(Ask::Sleep(SAMPLE_US));
        }
        let host = self.connects_to(ctx);
        let connection = self.pool.take(&host, port).filter(|_| !self.wget);
        let request = HttpRequest { connection, patience_us: self.max_us, ..self.request() };
        let ask = Ask::Net(NetRequest::Http { host, port, request });
        match self.max_us {
            Some(us) => Flow::Within { ask, us },
            None => Flow::Ask(ask),
        }
    }

    /// The host to connect to. curl itself knows that all names below `localhost` are local.
    fn connects_to(&self, ctx: &Ctx<'_>) -> String {
        let is_it = |(host, port, _): &&(String, u16, String)| {
            *port == self.port && (host == "*" || host.eq_ignore_ascii_case(&self.host))
        };
        match self.resolved.iter().find(is_it) {
            Some((.., address)) => address.clone(),
            None if !self.wget && self.host.ends_with(".localhost") => "localhost".to_owned(),
            None if self.wget && self.host == "localhost" && ctx.env.wget_prefers_ipv6 => {
                LOOPBACK_V6.to_owned()
            }
            None => self.host.clone(),
        }
    }

    /// The answer of a host that installs Docker, or that for `/OWNER/NAME/BRANCH/FILE` of a sample
    /// repository.
    fn sample(&self) -> Option<HttpResponse> {
        let content_type = "text/plain; charset=utf-8".to_owned();
        if self.host != RAW_HOST {
            let body = os::samples::installer(&self.host)?.into_bytes();
            return Some(HttpResponse {
                status: 200,
                content_type,
                body,
                notes: vec![api::note!("note.host.has-docker")],
                ..HttpResponse::default()
            });
        }
        let source = Source::of_request(&self.host, &self.path)?;
        let body = os::samples::repository(&format!("https://github.com/{}", source.repository))?
            .read(&source.file?)
            .ok()?;
        Some(HttpResponse { status: 200, content_type, body, ..HttpResponse::default() })
    }

    fn error(&mut self, ctx: &mut Ctx<'_>, code: i32, text: &str) {
        self.status = code;
        if !self.silent || self.show_errors {
            ctx.complain(format!("curl: ({code}) {text}"));
        }
    }

    fn timed_out(&mut self, ctx: &mut Ctx<'_>, is_connected: bool) -> Flow {
        let ms = ctx.now.since_us(self.started) / 1000 + 1;
        if self.wget {
            ctx.complain("wget: download timed out");
            self.status = 1;
        } else {
            self.meter(ctx, 0);
            let text = if is_connected {
                format!("Operation timed out after {ms} milliseconds with 0 bytes received")
            } else {
                format!("Connection timed out after {ms} milliseconds")
            };
            self.error(ctx, 28, &text);
        }
        self.written(ctx, 0, 0);
        self.next(ctx)
    }

    fn answered(&mut self, ctx: &mut Ctx<'_>, answer: NetAnswer) -> Flow {
        let (host, port) = (self.host.clone(), self.port);
        let ms = ctx.now.since_us(self.started) / 1000;
        let failure = curl_failure(&answer, (&host, port), self.request().tls.as_ref(), ms)
            .or_else(|| self.verify(ctx, &answer));
        if let (NetAnswer::Refused { .. }, Some(source)) =
            (&answer, Source::of_request(&host, &self.path))
            && source.file.is_some()
        {
            ctx.complain(api::Note::not_fetched(&source.address()));
        }
        match (answer, failure) {
            (NetAnswer::Http { addr, response, .. }, None) => {
                self.pool.keep(&response);
                return self.page(ctx, &addr, response);
            }
            (_, None) => {}
            (answer, Some(_)) if self.wget => ctx.complain(wget_failure(&answer, &host)),
            (answer, Some((code, why))) => {
                if let NetAnswer::Refused { addr } | NetAnswer::Unreachable { addr } = &answer
                    && self.verbose
                    && let Some(error) = super::connect_error(&answer)
                {
                    ctx.complain(format!(
                        "*   Trying {addr}:{port}...\n\
                         * connect to {addr} port {port} failed: {error}\n\
                         * {why}\n\
                         * Closing connection 0"
                    ));
                }
                if !matches!(answer, NetAnswer::UnknownName { .. }) {
                    self.meter(ctx, 0);
                }
                self.error(ctx, code, &why);
            }
        }
        if self.wget {
            self.status = 1;
        }
        self.written(ctx, 0, 0);
        self.next(ctx)
    }

    fn page(&mut self, ctx: &mut Ctx<'_>, addr: &str, response: HttpResponse) -> Flow {
        let code = response.status;
        ctx.notes.extend(response.notes.iter().cloned());
        if self.wget && code >= 400 {
            ctx.complain(format!("wget: server returned error: HTTP/1.1 {code} {}", reason(code)));
            self.status = 1;
            return self.next(ctx);
        }
        let head = self.head_of(ctx, &response);
        if self.dumps {
            ctx.print(&head);
        }
        if self.verbose {
            self.tell_connection(ctx, addr, &response);
            self.tell_headers(ctx, self.protocol(&response), &head);
        }
        self.location = match response.headers.get("Location") {
            place if place.starts_with('/') => self.url(place),
            place => place.to_owned(),
        };
        if code / 100 == 3 && self.follows > 0 && !self.location.is_empty() {
            self.follows -= 1;
            if self.head || self.headers {
                ctx.print(head);
            }
            if matches!(code, 301..=303) {
                self.body = None;
            }
            self.urls.push_front(std::mem::take(&mut self.location));
            return self.next(ctx);
        }
        let size = response.body.len() as u64;
        let mut out = Vec::new();
        if self.fail && code >= 400 {
            self.error(ctx, 22, &format!("The requested URL returned error: {code}"));
        } else {
            if self.head || self.headers {
                out.extend(head.as_bytes());
            }
            if !self.head {
                out.extend(&response.body);
            }
        }
        if self.own_name {
            let name = self.path.trim_end_matches('/').rsplit('/').next().unwrap_or("");
            let name = if name.is_empty() { "index.html" } else { name };
            self.output = Some(format!("{}{name}", self.folder));
        }
        let target = self.output.clone().filter(|o| o != "-");
        if target.is_some() || !ctx.stdout_tty {
            self.meter(ctx, size);
        }
        match target.as_deref() {
            None => ctx.out.extend(out),
            Some("/dev/null") => {
                self.written(ctx, code, size);
                return self.next(ctx);
            }
            Some(path) => {
                if self.wget && !self.silent {
                    ctx.complain(format!(
                        "Connecting to {} ({addr}:{})\nsaving to '{path}'\n'{path}' saved",
                        self.host, self.port
                    ));
                }
                self.written(ctx, code, size);
                ctx.changed = true;
                let path = ctx.path(path);
                return Flow::Ask(Ask::File(FileAsk::Write { path, bytes: out, append: false }));
            }
        }
        self.written(ctx, code, size);
        self.next(ctx)
    }

    /// The address of a path on the present server.
    fn url(&self, path: &str) -> String {
        let (scheme, usual) = if self.secure { ("https", 443) } else { ("http", 80) };
        let port = if self.port == usual { String::new() } else { format!(":{}", self.port) };
        format!("{scheme}://{}{port}{path}", self.host)
    }

    /// HTTP/2 forbids the header `Connection`, so a server that sends it does not speak that.
    fn protocol(&self, response: &HttpResponse) -> &'static str {
        let is_offered = self.secure && response.headers.get("Connection").is_empty();
        if is_offered && !self.old_http && !self.wget { "HTTP/2" } else { "HTTP/1.1" }
    }

    /// The status line and the headers of an answer, with the empty line behind them.
    fn head_of(&self, ctx: &Ctx<'_>, response: &HttpResponse) -> String {
        let (code, protocol) = (response.status, self.protocol(response));
        let is_new = protocol == "HTTP/2";
        let date = Civil::at(ctx.now).format("%a, %d %b %Y %H:%M:%S GMT");
        let length = response.body.len().to_string();
        let has_length = !response.headers.get("Content-Length").is_empty();
        let first = [
            ("Server", &response.server),
            ("Date", &date),
            ("Content-Type", &response.content_type),
        ];
        let others = response.headers.0.iter().map(|(name, value)| (name.as_str(), value));
        let all = first
            .into_iter()
            .chain(others)
            .chain((!has_length).then_some(("Content-Length", &length)));
        let mut head = format!("{protocol} {code} {}\r\n", if is_new { "" } else { reason(code) });
        for (name, value) in all.filter(|(_, value)| !value.is_empty()) {
            let name = if is_new { name.to_lowercase() } else { name.to_owned() };
            head += &format!("{name}: {value}\r\n");
        }
        head + "\r\n"
    }

    fn tell_connection(&mut self, ctx: &mut Ctx<'_>, addr: &str, response: &HttpResponse) {
        let (host, port) = (&self.host, self.port);
        let opened = response.connection.as_ref().map_or(self.started, |kept| kept.opened);
        if let Some(number) = self.connections.iter().position(|earlier| *earlier == opened) {
            return ctx
                .complain(format!("* Re-using existing connection #{number} with host {host}"));
        }
        let number = self.connections.len();
        self.connections.push(opened);
        ctx.complain(format!("*   Trying {addr}:{port}..."));
        ctx.complain(format!("* Connected to {host} ({addr}) port {port} (#{number})"));
        if let Some(certificate) = &response.certificate {
            self.tell_certificate(ctx, certificate);
        }
    }

    fn tell_headers(&self, ctx: &mut Ctx<'_>, protocol: &str, head: &str) {
        let request = self.request();
        ctx.complain(format!("> {} {} {protocol}", request.method, self.path));
        for (name, value) in &request.headers.0 {
            ctx.complain(format!("> {name}: {value}"));
        }
        ctx.complain("> ");
        for line in head.trim_end_matches("\r\n").split("\r\n") {
            ctx.complain(format!("< {line}"));
        }
        ctx.complain("< ");
    }

    /// The table that curl shows while its output does not go to the terminal.
    fn meter(&mut self, ctx: &mut Ctx<'_>, size: u64) {
        if self.silent || self.wget || ctx.stdout_tty && self.output.is_none() {
            return;
        }
        if !self.metered {
            ctx.complain(
                "  % Total    % Received % Xferd  Average Speed   Time    Time     Time  \
                    Current\n                                 Dload  Upload   Total   Spent    \
                    Left  Speed",
            );
        }
        self.metered = true;
        let us = ctx.now.since_us(self.started).max(1);
        let speed = size * 1_000_000 / us;
        let percent = if size > 0 { 100 } else { 0 };
        ctx.complain(format!(
            "{percent:>3} {size:>5}  {percent:>3} {size:>5}    0     0  {speed:>5}      0 \
                --:--:-- --:--:-- --:--:-- {speed:>5}"
        ));
    }

    /// `-w`
    fn written(&mut self, ctx: &mut Ctx<'_>, code: u16, size: u64) {
        if self.write_out.is_empty() {
            return;
        }
        let us = ctx.now.since_us(self.started);
        let seconds = format!("{}.{:06}", us / 1_000_000, us % 1_000_000);
        let url = self.url(&self.path);
        let text = misc::unescape(&self.write_out).0;
        let text = text
            .replace("%{http_code}", &format!("{code:03}"))
            .replace("%{response_code}", &format!("{code:03}"))
            .replace("%{size_download}", &size.to_string())
            .replace("%{time_total}", &seconds)
            .replace("%{time_connect}", &seconds)
            .replace("%{exitcode}", &self.status.to_string())
            .replace("%{url}", &url)
            .replace("%{url_effective}", &url)
            .replace("%{redirect_url}", &std::mem::take(&mut self.location))
            .replace("%{remote_ip}", &self.host)
            .replace("%%", "%");
        ctx.print(text);
    }
}
