//! An app's answers: files, its framework's pages for errors, and the line in its log.

use super::command_line;
use super::read::{Address, Language, Reader, Reply, Script};
use super::running::Running;
use super::texts::{contents, say_as};
use crate::program::Cx;
use crate::web::front::{file, log_line, path_of, response};
use crate::web::page::answer;
use os::connection::KeepAlive;
use os::date::Civil;
use os::net::{HttpOutcome, HttpRequest, HttpResponse, reason};
use os::{options, printed};

const HTML: &str = "text/html; charset=utf-8";

/// Work for one page, microseconds.
pub(super) const PAGE_US: u64 = 2_000;

/// Frameworks, each with its usual address and its header `Server`.
const SERVERS: &[(&str, &str, &str)] = &[
    ("flask", "127.0.0.1:5000", "Werkzeug/3.1.3 Python/VERSION"),
    ("gunicorn", "127.0.0.1:8000", "gunicorn"),
    ("uvicorn", "127.0.0.1:8000", "uvicorn"),
    ("django", "127.0.0.1:8000", "WSGIServer/0.2 CPython/VERSION"),
    ("http.server", "0.0.0.0:8000", "SimpleHTTP/0.6 Python/VERSION"),
    ("python.http", "0.0.0.0:8000", "BaseHTTP/0.6 Python/VERSION"),
    ("python", "0.0.0.0:8080", ""),
    ("node", "0.0.0.0:3000", ""),
    ("express", "0.0.0.0:3000", ""),
    ("fastify", "localhost:3000", ""),
    ("serve", "0.0.0.0:3000", ""),
    ("http-server", "0.0.0.0:8080", ""),
    ("vite", "localhost:5173", ""),
    ("react-scripts", "0.0.0.0:3000", ""),
    ("next", "0.0.0.0:3000", ""),
    ("streamlit", "0.0.0.0:8501", ""),
    ("apache", "0.0.0.0:80", "Apache/2.4.62 (Debian)"),
    ("php", "localhost:8000", ""),
    ("fpm", "0.0.0.0:9000", ""),
    ("sinatra", "localhost:4567", ""),
    ("go", "0.0.0.0:8080", ""),
    ("gin", "0.0.0.0:8080", ""),
    ("java", "0.0.0.0:8080", ""),
    ("spring", "0.0.0.0:8080", ""),
    ("aspnet", "[::]:8080", "Kestrel"),
];

/// A framework's usual address, and its header `Server`.
pub(super) fn about(framework: &str) -> (&'static str, &'static str) {
    let row = SERVERS.iter().find(|row| row.0 == framework);
    row.map_or(("", ""), |row| (row.1, row.2))
}

/// What a framework does with an idle connection by default.
fn keep_alive(framework: &str) -> KeepAlive {
    match framework {
        // Werkzeug's `serving.py`, gunicorn's `workers/sync.py`, and HTTP/1.0 in `http.server`.
        "flask" | "gunicorn" | "http.server" | "python.http" => KeepAlive::Seconds(0),
        // uvicorn's `timeout_keep_alive`, node's `keepAliveTimeout`, Debian's `apache2.conf`.
        "uvicorn" | "node" | "express" | "apache" => KeepAlive::Seconds(5),
        _ => KeepAlive::Unlimited,
    }
}

/// The address of a server that takes it from its environment or its settings.
pub(super) fn configured(
    reader: &Reader<'_, '_>,
    framework: &str,
    mut address: Address,
    script: &Script,
) -> Address {
    let env = |name| Some(reader.cx.env(name).to_owned()).filter(|value| !value.is_empty());
    let options = options! { "-o": Value, "-p": Value, "--urls": Value };
    let words = command_line(&script.arguments, options);
    let given = |names| words.value(names).map(str::to_owned);
    let told = match framework {
        "aspnet" => given("--urls")
            .or_else(|| env("ASPNETCORE_URLS"))
            .or_else(|| env("ASPNETCORE_HTTP_PORTS"))
            .or_else(|| (1..8).contains(&super::numbers(&script.version).0).then(|| "80".into())),
        "spring" => {
            given("--server.port").or_else(|| env("SERVER_PORT")).or_else(|| reader.setting("port"))
        }
        "sinatra" => {
            let is_open =
                env("APP_ENV").or_else(|| env("RACK_ENV")).is_some_and(|it| it == "production");
            address.host = given("-o").or_else(|| reader.setting("bind"));
            address.host = address.host.or_else(|| is_open.then(|| "0.0.0.0".to_owned()));
            given("-p").or_else(|| reader.setting("port")).or_else(|| env("PORT"))
        }
        "flask" | "uvicorn" => None,
        _ => env("PORT"),
    };
    if let Some(told) = told.filter(|_| address.port.is_none()) {
        let told = Address::parse(&told.replace(['+', '*'], "[::]"));
        (address.host, address.port) = (told.host.or(address.host), told.port);
    }
    address
}

/// A text of a URL without its `%20`.
pub(super) fn decoded(text: &str) -> String {
    let mut pieces = text.split('%');
    let mut bytes = pieces.next().unwrap_or_default().as_bytes().to_vec();
    for piece in pieces {
        let byte = piece.get(..2).and_then(|digits| u8::from_str_radix(digits, 16).ok());
        bytes.push(byte.unwrap_or(b'%'));
        bytes.extend(piece.bytes().skip(byte.map_or(0, |_| 2)));
    }
    String::from_utf8_lossy(&bytes).into_owned()
}

pub(super) fn escaped(text: &str) -> String {
    text.replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;")
}

/// The file for a request among folders, each of which is served at a beginning of paths.
pub(super) fn of_folders(
    cx: &Cx<'_>,
    folders: &[(String, String)],
    request: &HttpRequest,
) -> Option<HttpResponse> {
    let path = path_of(request);
    folders.iter().filter(|_| matches!(&*request.method, "GET" | "HEAD")).find_map(
        |(prefix, folder)| {
            let below =
                path.strip_prefix(prefix.as_str()).filter(|below| below.starts_with('/'))?;
            let index = || file(cx.files, &format!("{folder}{below}/index.html"));
            file(cx.files, &format!("{folder}{below}")).or_else(index)
        },
    )
}

/// The script that a server of PHP reads for a request.
pub(super) fn php_page(cx: &Cx<'_>, server: &Running, request: &HttpRequest) -> Option<String> {
    let path = format!("{}{}", server.root, path_of(request));
    let path = if path.ends_with(".php") { path } else { os::absolute(&path, "index.php") };
    (server.script.language == Language::Php && cx.files.exists(&path)).then_some(path)
}

/// The answer of a server that has no source.
pub(super) fn of_root(cx: &Cx<'_>, server: &Running, request: &HttpRequest) -> HttpResponse {
    if server.root.is_empty() {
        let reply = Reply { is_unknown: true, ..Reply::default() };
        return of_reply(cx, server, (request, &cx.argv.join(" ")), reply);
    }
    let found = of_folders(cx, &[(String::new(), server.root.clone())], request);
    let index = || file(cx.files, &format!("{}/index.html", server.root));
    let path = path_of(request);
    let folder = os::absolute("/", &format!("{}{path}", server.root));
    match (found.or_else(|| index().filter(|_| server.one_page)), cx.files.list(&folder)) {
        (Some(found), _) => found,
        (None, Ok(_)) if server.framework == "apache" => of_status(server, request, 403),
        (None, Ok(names)) if server.script.language != Language::Php => {
            let item = |name: &String| {
                let slash = if cx.files.is_dir(&format!("{folder}/{name}")) { "/" } else { "" };
                format!("<li><a href=\"{0}{slash}\">{0}{slash}</a></li>\n", escaped(name))
            };
            let items: String = names.iter().map(item).collect();
            response(
                200,
                HTML,
                &contents("", printed!("listing", escaped(&path), items)).unwrap_or_default(),
            )
        }
        (None, _) => of_status(server, request, 404),
    }
}

/// The answer that a reading of the source at `path` has found.
pub(super) fn of_reply(
    cx: &Cx<'_>,
    server: &Running,
    (request, path): (&HttpRequest, &str),
    mut reply: Reply,
) -> HttpResponse {
    if reply.is_unknown {
        let asked = escaped(&path_of(request));
        let route = api::note!("note.lang.route");
        let why = match reply.place {
            Some(place) => api::not_modelled_but(route, api::note!("note.lang.depends-on", place)),
            None => api::not_modelled(route),
        };
        let page = contents(
            "",
            printed!("page", escaped(path), cx.place.hostname, request.method, asked, why.plain()),
        );
        return HttpResponse { notes: vec![why], ..response(200, HTML, &page.unwrap_or_default()) };
    }
    let status = reply.status.unwrap_or(200);
    match (reply.file, reply.body) {
        (Some(path), _) => match file(cx.files, &path) {
            Some(found) => HttpResponse { status, ..found },
            None => of_status(server, request, 404),
        },
        (None, None) if status >= 400 => of_status(server, request, status),
        (None, body) => {
            let usual = match server.framework.as_str() {
                "go" => "text/plain; charset=utf-8",
                "uvicorn" => "",
                _ => HTML,
            };
            let kind = reply.headers.get("Content-Type").to_owned();
            reply.headers.set("Content-Type", "");
            let kind = if kind.is_empty() { usual } else { &kind };
            HttpResponse {
                headers: reply.headers,
                ..response(status, kind, &body.unwrap_or_default())
            }
        }
    }
}

/// The framework's own page for an error.
fn of_status(server: &Running, request: &HttpRequest, status: u16) -> HttpResponse {
    let (framework, method, path) =
        (&server.framework, &request.method, escaped(&path_of(request)));
    let own = match status {
        404 => contents(framework, printed!("not-found", status, reason(status), method, path)),
        500 => contents(framework, printed!("server-error")),
        _ => None,
    };
    let usual = || contents(framework, printed!("error", status, reason(status), method, path));
    let page = own.or_else(usual).unwrap_or_default();
    if page.starts_with('{') {
        response(status, "application/json", page.trim_end())
    } else {
        response(
            status,
            if page.starts_with('<') { HTML } else { "text/plain; charset=utf-8" },
            &page,
        )
    }
}

/// Signs a response and writes its line into the log.
pub(super) fn finished(
    cx: &mut Cx<'_>,
    server: &Running,
    request: &HttpRequest,
    mut response: HttpResponse,
) -> HttpOutcome {
    response.server = about(&server.framework).1.replace("VERSION", &server.script.version);
    response.keep_alive = keep_alive(&server.framework);
    if !server.is_quiet {
        let (status, date) = (response.status, Civil::at(cx.now).format("%d/%b/%Y %T"));
        let line = printed!(
            "logs",
            request.from,
            request.method,
            request.path,
            status,
            reason(response.status),
            date,
            log_line(cx, request, &response),
            request.headers.get("User-Agent")
        );
        say_as(cx, &server.framework, line);
    }
    if let Some(format) = server.access_log {
        let line = format.line(cx, server, request, &response);
        cx.out(line + "\n");
    }
    answer(request, response, PAGE_US)
}
