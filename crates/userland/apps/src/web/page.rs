//! Servers that have one page, and workers that have none. Those that stand for a larger program
//! say so in their page and in their log.

use super::front::{HTML, hung_up, response};
use super::html::{document, escaped, is_wanted};
use crate::profile::Profile;
use crate::program::{Cx, Program, ends_in_order, first_word};
use crate::{Input, Reaction};
use os::date::Civil;
use os::net::{HttpOutcome, HttpRequest, HttpResponse};
use os::tls::Certificate;

/// Work for one page, microseconds.
pub(super) const PAGE_US: u64 = 2_000;

/// Words in the paths that health checks ask for.
const CHECKS: [&str; 6] = ["health", "ping", "ready", "status", "login", "metrics"];

/// Words that make a server check a running one and end.
const SELF_CHECKS: [&str; 3] = ["health", "healthcheck", "health-check"];

pub(super) const OWN_PAGE: &str = "host={host} from={from} to={to}";

const FLASK_WARNING: &str = "WARNING: This is a development server. Do not use it in a production \
    deployment. Use a production WSGI server instead.\n * Running on all addresses (0.0.0.0)\n \
    * Running on http://127.0.0.1:5000\nPress CTRL+C to quit\n";

/// Ports on which a stand-in speaks TLS, with a certificate of its own.
const TLS_PORTS: [u16; 3] = [443, 8443, 9443];

/// How much of its image's program a server is.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
enum Part {
    /// The real program does no more.
    #[default]
    Whole,
    /// It stands for a program with these ports.
    StandIn,
    /// It stands for a program of which nothing is known, so it listens on every port.
    Unknown,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Page {
    ports: Vec<u16>,
    log: String,
    page: String,
    /// Flask's development server logs requests, and of the signals it handles only Ctrl+C.
    pub(super) flask: bool,
    part: Part,
    /// The repository and the version of an image that has a profile.
    known: Option<(String, String)>,
}

impl Page {
    pub(super) fn new(name: &str, about: &str) -> Option<Self> {
        if name == "known" {
            let (repository, rest) = first_word(about);
            let (version, rest) = first_word(rest);
            let known = Some((repository.to_owned(), version.to_owned()));
            return Some(Self { known, ..Self::new("one-page", rest)? });
        }
        let mut parts = about.splitn(3, '|');
        let (ports, log, page) = match name {
            "any" => ("", "", "<title>{host}</title>".to_owned()),
            "page" | "one-page" => (parts.next()?, parts.next()?, parts.next()?.to_owned()),
            "worker" => ("", about, String::new()),
            "flask" => {
                let log = " * Serving Flask app 'app'\n * Debug mode: off";
                ("5000", log, format!("{about} {OWN_PAGE}"))
            }
            "visualizer" if about.is_empty() => {
                let log = "> node server.js\nrequest.uri=http://localhost/...";
                ("8080", log, format!("Visualizer {OWN_PAGE}"))
            }
            "visualizer" => ("8080", "", about.to_owned()),
            _ => return None,
        };
        let ports = ports.split(' ').filter_map(|port| port.parse().ok()).collect();
        let part = match name {
            "one-page" => Part::StandIn,
            "any" => Part::Unknown,
            _ => Part::Whole,
        };
        Some(Self { ports, log: log.to_owned(), page, flask: name == "flask", part, known: None })
    }

    /// The page of the stand-in for an image.
    pub(super) fn of_unknown(image: &str) -> Self {
        let page = format!("<title>Stand-in for {image} on {{host}}</title>");
        Self { page, part: Part::Unknown, ..Self::default() }
    }

    pub(super) fn answer(&self, cx: &mut Cx<'_>, request: &HttpRequest) -> HttpOutcome {
        let path = request.path.split('?').next().unwrap_or("/");
        let check = !self.flask && CHECKS.iter().any(|word| path.contains(word))
            || self
                .profile(cx)
                .is_some_and(|(row, version)| row.answers(cx.situation(&version), path));
        answer(request, self.response(cx, request, check || has_page(path)), PAGE_US)
    }

    fn stand_in_response(&self, cx: &Cx<'_>, request: &HttpRequest, found: bool) -> HttpResponse {
        let (page, note) = (fill(&self.page, cx, request), self.remark());
        let title = page.strip_prefix("<title>").and_then(|it| it.strip_suffix("</title>"));
        let remark = note.plain();
        let sent = match (found, title, page.strip_suffix('}')) {
            (false, ..) => response(404, HTML, &format!("{NOT_FOUND}{remark}\n")),
            (true, Some(title), _) => return stand_in_page(request, title, note),
            (true, None, Some(open)) => {
                response(200, "application/json", &format!("{open},\"enxame\":\"{remark}\"}}\n"))
            }
            (true, None, None) => response(200, HTML, &format!("{page}\n<p>{remark}</p>\n")),
        };
        HttpResponse { notes: vec![note], ..sent }
    }

    /// Whether a health check has started the image's own program, as in `/dozzle healthcheck`.
    fn is_check(&self, cx: &Cx<'_>) -> bool {
        let asks = |word: &String| SELF_CHECKS.contains(&word.trim_start_matches('-'));
        self.part == Part::StandIn && !cx.place.pid_one && cx.args().iter().any(asks)
    }

    fn remark(&self) -> api::Note {
        let instead = match (self.part, self.ports.is_empty()) {
            (Part::Unknown, _) => api::note!("note.stand-in.any-port"),
            (_, true) => api::note!("note.stand-in.runs"),
            (_, false) => api::note!("note.stand-in.one-page"),
        };
        api::not_modelled_but(api::note!("note.stand-in.program"), instead)
    }

    /// The page, or a 404 if it was not `found`. Flask logs the request.
    pub(super) fn response(
        &self,
        cx: &mut Cx<'_>,
        request: &HttpRequest,
        found: bool,
    ) -> HttpResponse {
        if self.part != Part::Whole {
            return self.stand_in_response(cx, request, found || self.part == Part::Unknown);
        }
        let (status, body) = if found {
            let line = fill(&self.page, cx, request) + "\n";
            let drawn = is_wanted(request).then(|| drawn(&line)).flatten();
            (200, drawn.map_or_else(|| line.into_bytes(), |page| page.body))
        } else {
            (404, NOT_FOUND.into())
        };
        if self.flask {
            let HttpRequest { method, path, from, .. } = request;
            let date = Civil::at(cx.now).format("%d/%b/%Y %H:%M:%S");
            cx.err(format!("{from} - - [{date}] \"{method} {path} HTTP/1.1\" {status} -\n"));
        }
        HttpResponse {
            status,
            content_type: "text/html; charset=utf-8".to_owned(),
            server: if self.flask { "Werkzeug/2.3.6 Python/3.11.4" } else { "" }.to_owned(),
            body,
            ..HttpResponse::default()
        }
    }
}

const CARD: &str = "\
    body{background:#eef3f6;color:#14202a}\
    main{max-width:30rem;margin:2rem auto;padding:1rem 1.5rem;border-radius:8px;background:#fff}\
    p{overflow-wrap:anywhere}";

/// The page that a browser gets in place of a greeting. Any other line is a page already.
fn drawn(line: &str) -> Option<HttpResponse> {
    let (greeting, facts) = line.split_once(" host=")?;
    let (title, facts) = (escaped(greeting), escaped(facts.trim_end()));
    Some(document(&title, CARD, &format!("<h1>{title}</h1><p><code>host={facts}</code></p>")))
}

/// The page of a stand-in: a title, with the lab's note beside it.
pub(super) fn stand_in_page(request: &HttpRequest, title: &str, note: api::Note) -> HttpResponse {
    let (title, remark) = (escaped(title), note.plain());
    let page = match is_wanted(request) {
        true => document(&title, CARD, &format!("<h1>{title}</h1>")),
        false => response(200, HTML, &format!("<title>{title}</title>\n<p>{remark}</p>\n")),
    };
    HttpResponse { notes: vec![note], ..page }
}

/// A page that lists the lines of a text.
pub(super) fn list_page(title: &str, lines: &str) -> HttpResponse {
    let item = |line| ["<li>", &escaped(line), "</li>\n"].concat();
    let items: String = lines.lines().map(item).collect();
    document(title, CARD, &format!("<h1>{title}</h1>\n<ul>\n{items}</ul>"))
}

pub(super) const NOT_FOUND: &str =
    "<html><head><title>404 Not Found</title></head><body><h1>404 Not Found</h1></body></html>\n";

pub(super) fn has_page(path: &str) -> bool {
    matches!(path, "" | "/" | "/index.html")
}

/// A page with `{host}`, `{from}`, `{to}` and `{$VARIABLE}` filled in.
pub(super) fn fill(page: &str, cx: &Cx<'_>, request: &HttpRequest) -> String {
    let mut page = page.replace("{host}", &cx.place.hostname);
    if let Some((name, _)) = page.split_once("{$").and_then(|(_, rest)| rest.split_once('}')) {
        page = page.replace(&format!("{{${name}}}"), cx.env(name));
    }
    page.replace("{from}", &request.from).replace("{to}", &request.to)
}

/// A response as the outcome of its request.
pub(crate) fn answer(request: &HttpRequest, mut response: HttpResponse, us: u64) -> HttpOutcome {
    if request.method == "HEAD" && !response.body.is_empty() {
        response.headers.set("Content-Length", &response.body.len().to_string());
        response.body.clear();
    }
    HttpOutcome::Answer { response, after_us: us }
}

impl Program for Page {
    fn resume(&mut self, cx: &mut Cx<'_>, input: Input) {
        if let Input::Request(number, port, request) = &input {
            let speaks_tls =
                request.tls.is_some() && self.part != Part::Whole && TLS_PORTS.contains(port);
            let certificate = speaks_tls.then(|| Certificate::self_signed("localhost"));
            let mut outcome =
                hung_up(request, certificate.clone()).unwrap_or_else(|| self.answer(cx, request));
            if let HttpOutcome::Answer { response, .. } = &mut outcome {
                response.certificate = certificate;
            }
            cx.reply(*number, outcome);
        } else if self.is_check(cx) {
            cx.exit(0);
        } else if matches!(input, Input::Start) {
            if !self.log.is_empty() {
                cx.out(format!("{}\n", self.log));
            }
            if self.part != Part::Whole {
                cx.complain(self.remark());
            }
            if self.flask {
                cx.err(FLASK_WARNING);
            }
        }
    }

    fn profile(&self, cx: &Cx<'_>) -> Option<(&'static Profile, String)> {
        let (repository, version) = self.known.as_ref().filter(|_| !self.is_check(cx))?;
        Some((Profile::of(repository)?, version.clone()))
    }

    fn takes_ipv6(&self, _: u16) -> bool {
        !self.flask
    }

    fn ports(&self) -> Vec<u16> {
        self.ports.clone()
    }

    fn listens(&self, port: u16) -> bool {
        self.part == Part::Unknown || self.ports.contains(&port)
    }

    fn signal(&self, number: i32) -> Option<Reaction> {
        const SIGINT: i32 = 2;
        if self.flask && number != SIGINT {
            return None;
        }
        ends_in_order(number).filter(|_| self.part == Part::Unknown || !self.ports.is_empty())
    }
}
