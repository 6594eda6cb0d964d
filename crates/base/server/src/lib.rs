//! A static file server: what GitHub Pages does, and no more. A file is sent compressed where a
//! `FILE.gz` stands beside it ([`pack`]).
//!
//! One thread a connection, one request a connection. Must not know what it serves.
//!
//! **Invariant:** a request never reaches a file outside the folder.

use std::fs;
use std::io::{BufRead, BufReader, Read, Write};
use std::net::{Ipv4Addr, SocketAddr, TcpListener, TcpStream};
use std::path::{Component, Path, PathBuf};
use std::thread;
use std::time::Duration;

use anyhow::{Context, Result};

/// How many ports above the wished one are tried.
const TRIES: u16 = 100;

/// A service worker that removes itself. A published page that a browser has kept under the same
/// address would otherwise go on showing.
pub const NO_SERVICE_WORKER: &str = "\
addEventListener('install', () => skipWaiting());
addEventListener('activate', (event) => event.waitUntil((async () => {
  await registration.unregister();
  for (const tab of await clients.matchAll({ type: 'window' })) tab.navigate(tab.url);
})()));
";

/// Listens on `port` or the next free one above it, for this machine alone.
///
/// # Errors
/// When a hundred ports in a row are taken.
pub fn bind(port: u16) -> Result<TcpListener> {
    bind_at(Ipv4Addr::LOCALHOST, port)
}

/// The same for all machines that reach this one.
///
/// # Errors
/// As [`bind`].
pub fn bind_for_all(port: u16) -> Result<TcpListener> {
    bind_at(Ipv4Addr::UNSPECIFIED, port)
}

fn bind_at(address: Ipv4Addr, port: u16) -> Result<TcpListener> {
    let last = port.saturating_add(TRIES);
    (port..=last)
        .find_map(|port| TcpListener::bind(SocketAddr::from((address, port))).ok())
        .with_context(|| format!("no free port from {port} to {last} on {address}"))
}

/// Answers until the process ends. The folder stands under `prefix`, which begins and ends with
/// a slash; nothing else is found.
pub fn serve(listener: &TcpListener, folder: &Path, prefix: &str) {
    serve_making(listener, folder, prefix, &|_| {});
}

/// Hears the path of each request within the folder, and may make its file before it is read.
pub type Maker<'m> = dyn Fn(&str) + Sync + 'm;

/// Like [`serve`], for a folder with files that are made when somebody asks for them.
pub fn serve_making(listener: &TcpListener, folder: &Path, prefix: &str, make: &Maker<'_>) {
    listen(listener, &in_folder(folder, prefix, make), &send);
}

/// Answers with what `content` gives for a target without its first slash. Only requests that name
/// this machine get an answer, so a website cannot read it by pointing its own name here.
pub fn serve_private(listener: &TcpListener, content: &(dyn Fn(&str) -> Option<Vec<u8>> + Sync)) {
    let respond = |Request { target, host, .. }: &Request| {
        let name = host.split(':').next().unwrap_or_default();
        let target =
            target.strip_prefix('/').filter(|_| ["localhost", "127.0.0.1"].contains(&name))?;
        let path = target.split('?').next().filter(|path| !path.is_empty()).unwrap_or("index.html");
        Some(("200 OK", mime(Path::new(path)), "", content(target)?))
    };
    listen(listener, &respond, &send);
}

/// Sends an answer: it gets what was asked for, the answer's bytes and the connection.
pub type Line = dyn Fn(&str, &[u8], &TcpStream) -> std::io::Result<()> + Sync;

/// Like [`serve`], over a line that a test may slow down or cut.
pub fn serve_over(listener: &TcpListener, folder: &Path, prefix: &str, line: &Line) {
    listen(listener, &in_folder(folder, prefix, &|_| {}), line);
}

fn send(_: &str, bytes: &[u8], mut to: &TcpStream) -> std::io::Result<()> {
    to.write_all(bytes)
}

#[derive(Default)]
struct Request {
    method: String,
    target: String,
    host: String,
    accepts_gzip: bool,
}

type Responder<'r> = dyn Fn(&Request) -> Option<Answer> + Sync + 'r;

fn in_folder(
    folder: &Path,
    prefix: &str,
    make: &Maker<'_>,
) -> impl Fn(&Request) -> Option<Answer> + Sync {
    move |request| {
        let rest = request.target.strip_prefix(prefix)?;
        make(rest);
        let path = file(folder, rest)?;
        let body = fs::read(&path).ok();
        match request.accepts_gzip.then(|| fs::read(small(&path)).ok()).flatten() {
            Some(body) => Some(("200 OK", mime(&path), "Content-Encoding: gzip\r\n", body)),
            None => Some(("200 OK", mime(&path), "", body?)),
        }
    }
}

fn listen(listener: &TcpListener, respond: &Responder<'_>, line: &Line) {
    thread::scope(|scope| {
        for stream in listener.incoming().flatten() {
            // A browser that goes away in the middle is nothing to report.
            scope.spawn(move || drop(answer(&stream, respond, line)));
        }
    });
}

fn read_request(stream: &TcpStream) -> std::io::Result<Request> {
    stream.set_read_timeout(Some(Duration::from_secs(30)))?;
    let mut reader = BufReader::new(stream.take(64 * 1024));
    let mut first = String::new();
    reader.read_line(&mut first)?;
    let mut words = first.split_whitespace().map(str::to_owned);
    let (method, target) = (words.next().unwrap_or_default(), words.next().unwrap_or_default());
    let mut request = Request { method, target, ..Request::default() };
    let mut header = String::new();
    while reader.read_line(&mut header)? > 2 {
        match std::mem::take(&mut header).to_ascii_lowercase().split_once(':') {
            Some(("accept-encoding", value)) => request.accepts_gzip |= value.contains("gzip"),
            Some(("host", value)) => value.trim().clone_into(&mut request.host),
            _ => {}
        }
    }
    Ok(request)
}

fn answer(stream: &TcpStream, respond: &Responder<'_>, line: &Line) -> std::io::Result<()> {
    let request = read_request(stream)?;
    let Request { method, target, .. } = &request;
    let (status, kind, encoding, body) = match method.as_str() {
        "GET" | "HEAD" => respond(&request).unwrap_or_else(not_found),
        _ => ("405 Method Not Allowed", TEXT, "", b"only GET and HEAD\n".to_vec()),
    };
    let mut out = Vec::new();
    write!(
        out,
        "HTTP/1.1 {status}\r\nContent-Type: {kind}\r\nContent-Length: {}\r\n{encoding}\
         Cache-Control: no-cache\r\nX-Content-Type-Options: nosniff\r\nConnection: close\r\n\r\n",
        body.len()
    )?;
    if method != "HEAD" {
        out.write_all(&body)?;
    }
    line(target, &out, stream)
}

const TEXT: &str = "text/plain; charset=utf-8";

/// Status, kind, the header of a compressed body, body.
type Answer = (&'static str, &'static str, &'static str, Vec<u8>);

fn not_found() -> Answer {
    ("404 Not Found", TEXT, "", b"not found\n".to_vec())
}

fn small(path: &Path) -> PathBuf {
    let mut name = path.as_os_str().to_owned();
    name.push(".gz");
    name.into()
}

/// Puts a compressed copy beside each file of a folder.
///
/// # Errors
/// When a file cannot be read or written.
#[cfg(feature = "pack")]
pub fn pack(folder: &Path) -> Result<()> {
    use flate2::Compression;
    use flate2::write::GzEncoder;

    for entry in fs::read_dir(folder)? {
        let path = entry?.path();
        if path.is_dir() {
            pack(&path)?;
        } else if path.extension().is_none_or(|end| end != "gz") {
            let mut out = GzEncoder::new(fs::File::create(small(&path))?, Compression::best());
            out.write_all(&fs::read(&path)?)?;
            out.finish()?;
        }
    }
    Ok(())
}

/// The file a request means.
fn file(folder: &Path, target: &str) -> Option<PathBuf> {
    let path = target.split(['?', '#']).next().unwrap_or("/");
    let path = percent_encoding::percent_decode_str(path).decode_utf8().ok()?;
    let path = PathBuf::from(path.trim_start_matches('/'));
    if !path.components().all(|part| matches!(part, Component::Normal(_))) {
        return None;
    }
    let full = folder.join(path);
    Some(if full.is_dir() { full.join("index.html") } else { full })
}

/// A browser refuses to compile a program while it streams in unless its kind is right.
fn mime(path: &Path) -> &'static str {
    match path.extension().and_then(|ext| ext.to_str()).unwrap_or("") {
        "html" => "text/html; charset=utf-8",
        "js" | "mjs" => "text/javascript; charset=utf-8",
        "css" => "text/css; charset=utf-8",
        "wasm" => "application/wasm",
        "json" => "application/json",
        "webmanifest" => "application/manifest+json",
        "svg" => "image/svg+xml",
        "png" => "image/png",
        "ico" => "image/x-icon",
        "woff2" => "font/woff2",
        "md" => "text/markdown; charset=utf-8",
        "txt" => TEXT,
        _ => "application/octet-stream",
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_request_stays_inside_the_folder() {
        let folder = Path::new("site");
        assert_eq!(file(folder, "/../secret"), None);
        assert_eq!(file(folder, "/a/%2e%2e/%2e%2e/secret"), None);
        assert_eq!(file(folder, "/a%2"), Some(folder.join("a%2")));
        assert_eq!(file(folder, "/a%20b.md?x=1"), Some(folder.join("a b.md")));
        assert_eq!(file(folder, "//etc/passwd"), Some(folder.join("etc/passwd")));
    }

    #[test]
    fn a_private_server_answers_only_requests_that_name_this_machine() {
        let listener = bind(0).unwrap();
        let address = listener.local_addr().unwrap();
        assert!(address.ip().is_loopback());
        thread::spawn(move || serve_private(&listener, &|target| Some(target.into())));
        let ask = |host: &str| {
            let (mut stream, mut answer) = (TcpStream::connect(address).unwrap(), String::new());
            write!(stream, "GET /a.js HTTP/1.1\r\nHost: {host}\r\n\r\n").unwrap();
            stream.read_to_string(&mut answer).unwrap();
            answer
        };
        assert!(ask("localhost:8080").ends_with("\r\n\r\na.js"));
        assert!(ask("localhost.example.org:8080").starts_with("HTTP/1.1 404"));
    }

    #[test]
    fn a_file_is_served_with_its_kind_and_a_missing_one_is_not_found() {
        let folder = std::env::temp_dir().join(format!("enxame-server-{}", std::process::id()));
        fs::create_dir_all(&folder).unwrap();
        let listener = bind(20_000).unwrap();
        let port = listener.local_addr().unwrap().port();
        let served = folder.clone();
        thread::spawn(move || {
            serve_making(&listener, &served, "/sub/", &|path| {
                if path == "a.wasm" {
                    fs::write(served.join(path), b"\0asm").unwrap();
                }
            });
        });
        let ask = |path: &str| {
            let mut stream = TcpStream::connect((Ipv4Addr::LOCALHOST, port)).unwrap();
            write!(stream, "GET {path} HTTP/1.1\r\nHost: x\r\n\r\n").unwrap();
            let mut bytes = Vec::new();
            stream.read_to_end(&mut bytes).unwrap();
            String::from_utf8_lossy(&bytes).into_owned()
        };
        let found = ask("/sub/a.wasm");
        assert!(found.starts_with("HTTP/1.1 200 OK"), "{found}");
        assert!(found.contains("Content-Type: application/wasm\r\n"), "{found}");
        assert!(found.ends_with("\r\n\r\n\0asm"), "{found}");
        pack(&folder).unwrap();
        assert!(ask("/sub/a.wasm").ends_with("\r\n\r\n\0asm"), "nobody asked for it packed");
        let packed = ask("/sub/a.wasm HTTP/1.1\r\nAccept-Encoding: br, gzip\r\nX:");
        assert!(packed.contains("Content-Encoding: gzip\r\n"), "{packed}");
        assert!(ask("/sub/b").starts_with("HTTP/1.1 404"));
        assert!(ask("/a.wasm").starts_with("HTTP/1.1 404"));
        fs::remove_dir_all(&folder).unwrap();
    }
}
