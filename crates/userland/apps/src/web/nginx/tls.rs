//! nginx's ports with `ssl`, and the certificates of their servers. Messages are those of 1.22.1.
//!
//! **Left out:** versions and ciphers, certificates of clients, and variables in a file's name.

use super::config::Directive;
use super::route::{self, has, ports};
use crate::web::findings::Findings;
use crate::web::front::{HTML, host_of, port_of, response};
use os::pem::{Label, public_key};
use os::tls::{Certificate, Hello};
use os::{FileTree, HttpRequest, HttpResponse};
use std::collections::{BTreeMap, BTreeSet};

/// A longer file is no certificate, and is not read.
const MAX_BYTES: usize = 64 * 1024;

/// The certificates as they were when the configuration was read, by the names of their files.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Certificates {
    by_file: BTreeMap<String, Certificate>,
}

/// The ports with an option. One server's `listen` sets it for all servers of its port.
fn ports_with(http: &Directive, option: &str) -> BTreeSet<u16> {
    let listens = http.all("server").flat_map(|server| server.all("listen"));
    listens
        .filter(|listen| has(listen, option))
        .filter_map(|listen| port_of(listen.arg(0)))
        .collect()
}

pub(super) fn is_secure(http: &Directive, port: u16) -> bool {
    ports_with(http, "ssl").contains(&port)
}

fn setting<'a>(http: &'a Directive, server: &'a Directive, name: &'a str) -> Option<&'a str> {
    server.all(name).chain(http.all(name)).next().map(|directive| directive.arg(0))
}

pub(super) fn speaks_http2(http: &Directive, port: u16, request: &HttpRequest) -> bool {
    let server = route::server(http, port, &host_of(request));
    ports_with(http, "http2").contains(&port)
        || server.and_then(|server| setting(http, server, "http2")) == Some("on")
}

/// The answer to plain HTTP at a port with `ssl`.
pub(super) fn plain_request(version: &str) -> HttpResponse {
    let why = "The plain HTTP request was sent to HTTPS port";
    let text = format!(
        "<html>\r\n<head><title>400 {why}</title></head>\r\n<body>\r\n\
         <center><h1>400 Bad Request</h1></center>\r\n<center>{why}</center>\r\n\
         <hr><center>nginx/{version}</center>\r\n</body>\r\n</html>\r\n"
    );
    response(400, HTML, &text)
}

impl Certificates {
    /// Reads the certificates of the servers that speak TLS. Relative names count from `folder`.
    pub(super) fn load(
        http: &Directive,
        files: &FileTree,
        folder: &str,
        findings: &mut Findings,
    ) -> Result<Self, String> {
        let secure = ports_with(http, "ssl");
        let mut pairs = BTreeSet::new();
        for server in http.all("server") {
            let Some(port) = ports(server).into_iter().find(|port| secure.contains(port)) else {
                continue;
            };
            match setting(http, server, "ssl_certificate") {
                Some(file) => pairs.extend([(file, setting(http, server, "ssl_certificate_key"))]),
                None => check_without_certificate(http, server, port)?,
            }
        }
        let mut by_file = BTreeMap::new();
        for (file, key) in pairs {
            let Some(key) = key else {
                return Err(format!(
                    "no \"ssl_certificate_key\" is defined for certificate \"{file}\""
                ));
            };
            let certificate =
                read_pair(files, &os::absolute(folder, file), &os::absolute(folder, key))?;
            if certificate.claims().is_none() {
                findings.unchecked(&format!("ssl_certificate {file}"));
            }
            by_file.insert(file.to_owned(), certificate);
        }
        Ok(Self { by_file })
    }

    /// The certificate of the server that a client names, or else that of the port's default one.
    pub(super) fn shown(&self, http: &Directive, port: u16, hello: &Hello) -> Option<Certificate> {
        if !is_secure(http, port) {
            return None;
        }
        let servers = [route::server(http, port, &hello.name), route::default_server(http, port)];
        let file =
            servers.into_iter().find_map(|server| setting(http, server?, "ssl_certificate"))?;
        self.by_file.get(file).cloned()
    }
}

/// Only the default server of a port needs a certificate.
fn check_without_certificate(
    http: &Directive,
    server: &Directive,
    port: u16,
) -> Result<(), String> {
    let rejects = setting(http, server, "ssl_reject_handshake") == Some("on");
    if rejects || route::default_server(http, port) != Some(server) {
        return Ok(());
    }
    server.refuse("no \"ssl_certificate\" is defined for the \"listen ... ssl\" directive")
}

fn text_of(files: &FileTree, path: &str) -> String {
    let content = files.content(path).ok().filter(|content| content.len() <= MAX_BYTES);
    String::from_utf8_lossy(&content.map(|content| content.to_vec()).unwrap_or_default())
        .into_owned()
}

/// Reads a certificate and holds its key against it. A file that the lab cannot read passes, since
/// it may be a real certificate, or stand in for one in a rehearsal.
fn read_pair(files: &FileTree, path: &str, key_path: &str) -> Result<Certificate, String> {
    let text = text_of(files, path);
    let holds = |label: Label| label.contents(&text).next().is_some();
    if !holds(Label::Certificate) && (holds(Label::Key) || holds(Label::Request)) {
        return Err(format!(
            "cannot load certificate \"{path}\": PEM_read_bio_X509_AUX() failed (SSL: \
             error:0480006C:PEM routines::no start line:Expecting: TRUSTED CERTIFICATE)"
        ));
    }
    let certificate = Certificate::of_file(&text);
    let Some(claims) = certificate.claims() else { return Ok(certificate) };
    match public_key(&text_of(files, key_path)) {
        Some(key) if key == claims.subject.key => Ok(certificate),
        Some(_) => Err(format!(
            "SSL_CTX_use_PrivateKey(\"{key_path}\") failed (SSL: error:05800074:x509 certificate \
             routines::key values mismatch)"
        )),
        None => Err(format!(
            "cannot load certificate key \"{key_path}\": PEM_read_bio_PrivateKey() failed (SSL: \
             error:1E08010C:DECODER routines::unsupported:No supported data to decode. Input \
             type: PEM)"
        )),
    }
}
