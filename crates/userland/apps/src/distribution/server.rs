//! The program `registry`: its configuration, its start, its log, and who may come in
//! (distribution 2.8.3, `registry/registry.go`, `registry/auth/htpasswd`).
//!
//! **Left out:** storage other than files, tokens, notifications, the pull-through cache, a
//! full disk.

use super::store::Store;
use super::v2::{Api, Code, Route, refusal, response, uuid, with};
use crate::passwords::{bcrypt, credentials};
use crate::program::Cx;
use api::Complaint;
use os::date::Civil;
use os::tls::Certificate;
use os::{HttpRequest, HttpResponse};
use std::collections::BTreeMap;

const USAGE: &str = "Usage:\n  registry [flags]\n  registry [command]\n\nAvailable Commands:\n  \
    garbage-collect `garbage-collect` deletes layers not referenced by any manifests\n  \
    help            Help about any command\n  \
    serve           `serve` stores and distributes Docker images\n\nFlags:\n  \
    -h, --help      help for registry\n  -v, --version   show the version and exit\n\n\
    Use \"registry [command] --help\" for more information about a command.\n";
const SERVE_FLAGS: &str = "  -h, --help   help for serve\n";
const COLLECT_FLAGS: &str = "  -m, --delete-untagged   delete manifests that are not currently \
    referenced via tag\n  -d, --dry-run           do everything except remove the blobs\n  \
    -h, --help              help for garbage-collect\n";
const NO_SECRET: &str = "No HTTP secret provided - generated random secret. This may cause \
    problems with uploads if multiple registries are behind a load-balancer. To provide a shared \
    secret, fill in http.secret in the configuration file or set the REGISTRY_HTTP_SECRET \
    environment variable.";
const TEXT: &str = "text/plain; charset=utf-8";

/// A registry.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Server {
    version: String,
    /// The values of its configuration, under the names of their variables without `REGISTRY_`.
    settings: BTreeMap<String, String>,
    instance: String,
    pub(super) port: Option<u16>,
    /// The file of its certificate; empty without TLS.
    certificate: String,
    /// The last password with the hash that it was held against, and whether they fit: bcrypt is
    /// slow on purpose, and a push asks a dozen times.
    checked: (String, bool),
}

/// The scalars of a YAML text of nested blocks, by their keys joined with `_`.
fn flatten(text: &str) -> BTreeMap<String, String> {
    let (mut all, mut above) = (BTreeMap::new(), Vec::<(usize, &str)>::new());
    for line in text.lines() {
        let bare = line.trim_start();
        let Some((key, value)) = bare.split_once(':').filter(|_| !bare.starts_with('#')) else {
            continue;
        };
        let depth = line.len() - bare.len();
        above.retain(|(other, _)| *other < depth);
        above.push((depth, key));
        let keys: Vec<&str> = above.iter().take(4).map(|(_, key)| *key).collect();
        let value = value.split(" #").next().unwrap_or_default();
        all.insert(
            keys.join("_").to_uppercase(),
            value.trim().trim_matches(['"', '\'']).to_owned(),
        );
    }
    all
}

fn log(cx: &mut Cx<'_>, level: &str, message: &str, fields: &str) {
    let time = Civil::at(cx.now).format("%FT%T.%NZ");
    cx.err(format!("time=\"{time}\" level={level} msg={message:?}{fields}\n"));
}

impl Server {
    pub(super) fn new(version: &str) -> Self {
        Self { version: version.to_owned(), ..Self::default() }
    }

    fn setting(&self, name: &str) -> &str {
        self.settings.get(name).map_or("", String::as_str)
    }

    /// Does what its arguments say.
    pub(super) fn start(&mut self, cx: &mut Cx<'_>) {
        let (flags, words): (Vec<_>, Vec<_>) =
            cx.args().iter().cloned().partition(|word| word.starts_with('-'));
        let has = |short: &str, long: &str| {
            flags.iter().any(|flag| flag == short || flag.trim_end_matches("=true") == long)
        };
        let (command, usage) = match words.first().map(String::as_str) {
            Some(command @ "serve") => (command, SERVE_FLAGS),
            Some(command @ "garbage-collect") => (command, COLLECT_FLAGS),
            Some(other) if other != "help" => {
                let text = format!("Error: unknown command {other:?} for \"registry\"\n");
                return cx.fail(0, text + "Run 'registry --help' for usage.\n");
            }
            _ => {
                let version = format!("registry github.com/docker/distribution {}\n", self.version);
                cx.out(if has("-v", "--version") { &version } else { USAGE });
                return cx.exit(0);
            }
        };
        let path = words.get(1).map_or(cx.env("REGISTRY_CONFIGURATION_PATH"), String::as_str);
        let Some(text) = cx.read(path) else {
            let why = match path {
                "" => "configuration path unspecified".to_owned(),
                path => format!("open {path}: no such file or directory"),
            };
            let usage = format!("Usage:\n  registry {command} <config> [flags]\n\nFlags:\n{usage}");
            return cx.fail(1, format!("configuration error: {why}\n{usage}"));
        };
        self.settings = flatten(&text);
        for (name, value) in &cx.place.env {
            if let Some(name) = name.strip_prefix("REGISTRY_") {
                self.settings.insert(name.to_owned(), value.to_owned());
            }
        }
        if command == "serve" {
            return self.listen(cx);
        }
        let (untagged, dry) = (has("-m", "--delete-untagged"), has("-d", "--dry-run"));
        let text = self.store(cx).collect_garbage(untagged, dry);
        cx.out(text);
        cx.exit(0);
    }

    fn store<'a>(&'a self, cx: &'a mut Cx<'_>) -> Store<'a> {
        let root = match self.setting("STORAGE_FILESYSTEM_ROOTDIRECTORY") {
            "" => "/var/lib/registry",
            root => root,
        };
        Store { files: cx.files, root, now: cx.now }
    }

    fn listen(&mut self, cx: &mut Cx<'_>) {
        self.instance = uuid(&format!("{} {}", cx.place.hostname, cx.now.0));
        let Self { instance, version, .. } = &*self;
        let fields = format!(
            " go.version=go1.20.8 instance.id={instance} service=registry version={version}"
        );
        if self.setting("HTTP_SECRET").is_empty() {
            log(cx, "warning", NO_SECRET, &fields);
            self.settings.insert("HTTP_SECRET".to_owned(), self.instance.clone());
        }
        log(cx, "info", "redis not configured", &fields);
        log(cx, "info", &format!("Starting upload purge in {}m0s", cx.now.0 % 60), &fields);
        if !self.setting("STORAGE_CACHE_BLOBDESCRIPTOR").is_empty() {
            log(cx, "info", "using inmemory blob descriptor cache", &fields);
        }
        let lacks = |key: &&str| self.setting(&format!("AUTH_HTPASSWD_{key}")).is_empty();
        let lacking: Vec<&str> = ["REALM", "PATH"].into_iter().filter(lacks).collect();
        if let Some(key) = lacking.first()
            && (lacking.len() == 1 || self.setting("AUTH") == "htpasswd")
        {
            let why =
                format!("{:?} must be set for htpasswd access controller", key.to_lowercase());
            return cx
                .fail(2, format!("panic: unable to configure authorization (htpasswd): {why}\n"));
        }
        let users = self.setting("AUTH_HTPASSWD_PATH");
        if !users.is_empty() && !cx.files.exists(users) {
            let made = super::v2::sha256(self.instance.as_bytes());
            let line = format!("docker:{}", bcrypt::hash(&made.short(), 5, &made.0[16..]));
            crate::program::write(cx.files, users, &line);
            let fields = format!(" go.version=go1.20.8 password={} user=docker", made.short());
            log(cx, "warning", "htpasswd is missing, provisioning with default user", &fields);
        }
        match self.bind(cx) {
            Ok(place) => log(cx, "info", &format!("listening on {place}"), &fields),
            Err(why) => {
                log(cx, "fatal", &why, "");
                cx.exit(1);
            }
        }
    }

    /// Takes port and certificate. Where it listens then.
    fn bind(&mut self, cx: &Cx<'_>) -> Result<String, String> {
        let address = self.setting("HTTP_ADDR");
        let refused = |why| format!("listen tcp: address {address}: {why}");
        let (_, port) =
            address.rsplit_once(':').ok_or_else(|| refused("missing port in address"))?;
        let port = port.parse().map_err(|_| refused("invalid port"))?;
        let mut place = format!("[::]:{port}");
        if !self.setting("HTTP_TLS_CERTIFICATE").is_empty() {
            let pem = |what: &str| {
                let path = self.setting(&format!("HTTP_TLS_{}", what.to_uppercase()));
                match cx.read(path) {
                    Some(text) if text.contains("-----BEGIN ") => Ok(text),
                    Some(_) => Err(format!("tls: failed to find any PEM data in {what} input")),
                    None => Err(format!("open {path}: no such file or directory")),
                }
            };
            let (certificate, _key) = (pem("certificate")?, pem("key")?);
            self.certificate = certificate;
            place += ", tls";
        }
        self.port = Some(port);
        Ok(place)
    }

    /// Answers a request and writes it into the log.
    pub(super) fn serve(&mut self, cx: &mut Cx<'_>, request: &HttpRequest) -> HttpResponse {
        if request.tls.is_none() != self.certificate.is_empty() {
            let body = b"Client sent an HTTP request to an HTTPS server.\n".to_vec();
            return HttpResponse { status: 400, body, ..HttpResponse::default() };
        }
        let HttpRequest { method, path, from, headers, .. } = request;
        let agent = headers.get("User-Agent");
        let answer = match (Route::of(path), path.as_str()) {
            (Some(route), _) => {
                let fields = format!(
                    " go.version=go1.20.8 http.request.host={:?} http.request.id={} \
                     http.request.method={method} http.request.remoteaddr={from:?} \
                     http.request.uri={path:?} http.request.useragent={agent:?}",
                    headers.get("Host"),
                    uuid(&format!("{} {}", self.instance, cx.now.0)),
                );
                let answer = self.answer(cx, &route, request, &fields);
                let nosniff = self.setting("HTTP_HEADERS_X-CONTENT-TYPE-OPTIONS");
                with(answer, "X-Content-Type-Options", nosniff.trim_matches(['[', ']']))
            }
            (None, "/") => HttpResponse { status: 200, ..HttpResponse::default() },
            (None, "/v2") => {
                let page = "<a href=\"/v2/\">Moved Permanently</a>.\n\n";
                with(response(301, "text/html; charset=utf-8", page), "Location", "/v2/")
            }
            (None, _) => response(404, TEXT, "404 page not found\n"),
        };
        let time = Civil::at(cx.now).format("%d/%b/%Y:%T %z");
        let (status, size) = (answer.status, answer.body.len());
        cx.out(format!(
            "{from} - - [{time}] \"{method} {path} HTTP/1.1\" {status} {size} \"\" \"{agent}\"\n"
        ));
        let certificate = request.tls.as_ref().map(|_| Certificate::of_file(&self.certificate));
        HttpResponse { certificate, ..answer }
    }

    fn answer(
        &mut self,
        cx: &mut Cx<'_>,
        route: &Route<'_>,
        request: &HttpRequest,
        fields: &str,
    ) -> HttpResponse {
        if let Err(why) = self.admit(cx, request) {
            let realm = format!("realm=\"{}\"", self.setting("AUTH_HTPASSWD_REALM"));
            let challenge =
                format!("basic authentication challenge for {}", realm.replace('=', " "));
            log(
                cx,
                "warning",
                &format!("error authorizing context: {challenge}: {}", why.plain()),
                fields,
            );
            why.note.into_iter().for_each(|note| cx.complain(*note));
            let refused = refusal(Code::Unauthorized, Some(route.scope(&request.method)));
            return with(refused, "Www-Authenticate", &format!("Basic {realm}"));
        }
        let deletes = self.setting("STORAGE_DELETE_ENABLED").eq_ignore_ascii_case("true");
        let mut api = Api { store: self.store(cx), deletes, secret: self.setting("HTTP_SECRET") };
        let answer = api.answer(route, request);
        let (status, size) = (answer.status, answer.body.len());
        let fields = format!("{fields} http.response.status={status} http.response.written={size}");
        match status {
            ..400 => log(cx, "info", "response completed", &fields),
            _ => log(cx, "error", "response completed with error", &fields),
        }
        answer
    }

    /// The file of users is read for each request: a new user needs no restart.
    fn admit(&mut self, cx: &Cx<'_>, request: &HttpRequest) -> Result<(), Complaint> {
        let path = self.setting("AUTH_HTPASSWD_PATH");
        if path.is_empty() {
            return Ok(());
        }
        let (user, password) = credentials(request).ok_or("invalid authorization credential")?;
        let users = cx.read(path).unwrap_or_default();
        let hashed = users.lines().find_map(|line| line.trim().strip_prefix(&format!("{user}:")));
        let hashed = hashed.unwrap_or_default();
        if bcrypt::cost(hashed) > Some(bcrypt::HIGHEST_COST) {
            return Err(bcrypt::too_costly().into());
        }
        let pair = format!("{hashed} {password}");
        if self.checked.0 != pair {
            self.checked = (pair, bcrypt::verify(&password, hashed));
        }
        if self.checked.1 { Ok(()) } else { Err("authentication failure".into()) }
    }
}
