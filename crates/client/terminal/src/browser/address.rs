//! The address of a web page, as a person types it and as a page writes it.

use super::Failure;
use serde::{Deserialize, Serialize};
use std::fmt;

/// An address that begins with `http://` or `https://`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Address {
    /// It begins with `https://`.
    pub is_secure: bool,
    /// A name or an IP address.
    pub host: String,
    /// That of its scheme, unless the address names another one.
    pub port: u16,
    /// The path with its query. It begins with a slash.
    pub path: String,
}

impl Address {
    /// The whole address that a person means by a typed one, such as `node1:8080`.
    #[must_use]
    pub fn typed(text: &str) -> String {
        let text = text.trim();
        if text.contains("://") { text.to_owned() } else { format!("http://{text}") }
    }

    /// Reads an address. One that is relative needs the page on which it stands.
    pub fn of(text: &str, page: Option<&Self>) -> Result<Self, Failure> {
        let text = text.trim().split('#').next().unwrap_or_default();
        let scheme = text.split_once(':').filter(|(scheme, _)| !scheme.contains(['/', '?']));
        let (is_secure, rest) = match scheme {
            Some((scheme, rest)) if scheme.eq_ignore_ascii_case("https") => (true, rest),
            Some((scheme, rest)) if scheme.eq_ignore_ascii_case("http") => (false, rest),
            Some(_) => return Err(Failure::NoAddress),
            None => (page.is_some_and(|page| page.is_secure), text),
        };
        match (rest.strip_prefix("//"), page) {
            (Some(whole), _) => Self::whole(is_secure, whole).ok_or(Failure::NoAddress),
            (None, Some(page)) => Ok(Self { path: joined(&page.path, rest), ..page.clone() }),
            (None, None) => Err(Failure::NoAddress),
        }
    }

    fn whole(is_secure: bool, text: &str) -> Option<Self> {
        let (place, path) = text.split_at(text.find(['/', '?']).unwrap_or(text.len()));
        let (host, port) =
            place.split_once(':').unwrap_or((place, if is_secure { "443" } else { "80" }));
        let is_name = |c: char| c.is_ascii_alphanumeric() || matches!(c, '.' | '-' | '_');
        if host.is_empty() || !host.chars().all(is_name) {
            return None;
        }
        let port = port.parse().ok().filter(|port| *port > 0)?;
        Some(Self { is_secure, host: host.to_ascii_lowercase(), port, path: joined("/", path) })
    }
}

/// The path that a link leads to from a page's path.
fn joined(page: &str, link: &str) -> String {
    if link.is_empty() {
        return page.to_owned();
    }
    let (path, query) = link.split_at(link.find('?').unwrap_or(link.len()));
    let page = page.split('?').next().unwrap_or_default();
    let folder = page.rsplit_once('/').map_or("", |(folder, _)| folder);
    let whole = match path {
        "" => page.to_owned(),
        _ if path.starts_with('/') => path.to_owned(),
        _ => format!("{folder}/{path}"),
    };
    let mut plain = os::absolute("/", &whole);
    if ["/", "/.", "/.."].iter().any(|end| whole.ends_with(end)) && !plain.ends_with('/') {
        plain.push('/');
    }
    (plain + query).replace(' ', "%20").replace(char::is_control, "")
}

impl fmt::Display for Address {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { is_secure, host, port, path } = self;
        let scheme = if *is_secure { "https" } else { "http" };
        match (is_secure, port) {
            (false, 80) | (true, 443) => write!(f, "{scheme}://{host}{path}"),
            _ => write!(f, "{scheme}://{host}:{port}{path}"),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_link_is_read_from_its_page() {
        let page = Address::of(&Address::typed(" Node1:8080/a/b.html?x=1 "), None).unwrap();
        for (link, wanted) in [
            ("", Ok("http://node1:8080/a/b.html?x=1")),
            ("c.html#top", Ok("http://node1:8080/a/c.html")),
            ("../../d e/", Ok("http://node1:8080/d%20e/")),
            ("?y=a:b", Ok("http://node1:8080/a/b.html?y=a:b")),
            ("/", Ok("http://node1:8080/")),
            ("//node2", Ok("http://node2/")),
            ("HTTP://node2:81?q", Ok("http://node2:81/?q")),
            ("https://node2", Ok("https://node2/")),
            ("javascript:alert(1)", Err(Failure::NoAddress)),
            ("http://node2:99999", Err(Failure::NoAddress)),
            ("http://", Err(Failure::NoAddress)),
        ] {
            let read = Address::of(link, Some(&page)).map(|address| address.to_string());
            assert_eq!(read, wanted.map(str::to_owned), "{link}");
        }
    }
}
