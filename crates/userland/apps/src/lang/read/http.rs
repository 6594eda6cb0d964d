//! The libraries with which an app asks for a web page.
//!
//! **Left out:** other methods than `GET`, HTTPS, and a request's own headers and parameters.

use super::stores::Address;
use super::value::{Entries, Value, named, nth, text};
use super::{Read, Reader, Stop};
use os::net::{HttpRequest, NetRequest};

/// What a library does with a response whose status is an error.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Client {
    Returns,
    Raises,
}

#[rustfmt::skip] // one name a line would fill a page
const RETURNING: &[&str] = &[
    "fetch", "global.fetch", "globalThis.fetch", "node-fetch", "cross-fetch", "cross-fetch.fetch",
    "isomorphic-fetch", "undici.fetch", "http.get", "http.Get", "http.DefaultClient.Get",
    "requests.get", "requests.Session.get", "requests.session.get",
    "httpx.get", "httpx.Client.get", "httpx.AsyncClient.get",
];

const RAISING: &[&str] =
    &["urllib.request.urlopen", "axios", "axios.get", "axios.request", "axios.create.get"];

impl Client {
    /// The client that these names lead to. A module of Node is also its own `default`.
    pub(super) fn called(path: &str) -> Option<Self> {
        let path = path.replace(".default", "");
        if RAISING.contains(&path.as_str()) {
            return Some(Self::Raises);
        }
        RETURNING.contains(&path.as_str()).then_some(Self::Returns)
    }
}

/// A named argument of Python, or a field of JavaScript's object of options.
fn option<'a>(arguments: &'a Entries, name: &str) -> Option<&'a Value> {
    match arguments.last() {
        Some((key, Value::Map(options))) if key.is_empty() => named(options, name),
        _ => named(arguments, name),
    }
}

/// The address that a call asks for, unless it has another method than `GET`.
fn url_to_get(held: &Entries, given: &Entries) -> Option<String> {
    if let Some(method) = option(given, "method")
        && !method.as_text()?.eq_ignore_ascii_case("GET")
    {
        return None;
    }
    let url = option(given, "url").or(nth(given, 0))?.as_text()?;
    if url.contains("://") {
        return Some(url.to_owned());
    }
    let base = option(held, "baseURL").or(option(held, "base_url"))?.as_text()?;
    Some(format!("{}/{}", base.trim_end_matches('/'), url.trim_start_matches('/')))
}

impl Reader<'_, '_> {
    /// The answer to a `GET`, with the names that the libraries have for its parts.
    pub(super) fn page(&mut self, client: Client, held: &Entries, given: &Entries) -> Read {
        let url = url_to_get(held, given);
        let Some(rest) = url.as_ref().and_then(|url| url.strip_prefix("http://")) else {
            return self.skip(self.here, self.here);
        };
        let (place, path) = rest.split_at(rest.find('/').unwrap_or(rest.len()));
        let address = Address::parse(place);
        let (host, port) = (address.host.unwrap_or_default(), address.port.unwrap_or(80));
        let request = HttpRequest::get(&host, port, if path.is_empty() { "/" } else { path });
        let request = NetRequest::Http { host: host.clone(), port, request };
        let answer = self.server("ConnectionError", (&host, port), request)?;
        let (status, body) = answer.split_once(' ').unwrap_or_default();
        let status = status.parse().unwrap_or(0);
        if status >= 400 && client == Client::Raises {
            return Err(Stop::Raise(format!("HTTPError: HTTP Error {status}")));
        }
        let json = Value::parse(body);
        let parts = [
            ("status status_code statusCode StatusCode getcode", Value::Number(status)),
            ("ok", Value::Truth(status < 400)),
            ("text read", text(body)),
            ("json data", if json.is_known() { json } else { text(body) }),
            ("raise_for_status", Value::Nothing),
        ];
        let mut all = Entries::new();
        for (names, value) in parts {
            all.extend(names.split(' ').map(|name| (name.to_owned(), value.clone())));
        }
        Ok(Value::Map(all))
    }
}
