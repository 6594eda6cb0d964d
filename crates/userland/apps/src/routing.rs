//! What a proxy tells an onlooker about its configuration. Asking changes nothing in it.

/// One rule of a proxy, with the servers that get its requests.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Routing {
    /// The rule's short form, such as `example.com/api` or `:80`.
    pub rule: String,
    /// The servers, in the order of their turns.
    pub servers: Vec<Destination>,
}

/// A server behind a proxy.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Destination {
    /// The proxy's own name for it, if it has one.
    pub name: Option<String>,
    /// The host as the configuration has it.
    pub host: String,
    /// What the proxy connects to. A name that is not resolved yet has none.
    pub address: Option<String>,
    /// The port that the proxy connects to.
    pub port: u16,
    /// The proxy has taken it out of its turns.
    pub is_down: bool,
}

impl Destination {
    pub(crate) fn new(host: &str, address: Option<String>, port: u16) -> Self {
        Self { name: None, host: host.to_owned(), address, port, is_down: false }
    }
}

/// A rule by its host and its path, or by its port if it names neither.
pub(crate) fn short_rule(host: Option<&str>, path: Option<&str>, port: u16) -> String {
    match (host, path.filter(|path| *path != "/")) {
        (None, None) => format!(":{port}"),
        (Some(only), None) | (None, Some(only)) => only.to_owned(),
        (Some(host), Some(path)) if path.starts_with('/') => format!("{host}{path}"),
        (Some(host), Some(pattern)) => format!("{host} {pattern}"),
    }
}
