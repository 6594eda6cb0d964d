//! What a program of a container asks of the network, and what it is told.
//!
//! The engine does not know who listens where beyond its own machine: the owner of the world
//! resolves, routes and answers.

use crate::connection::{Connection, KeepAlive};
use crate::tls::{Certificate, Hello};
use std::net::Ipv4Addr;

/// The one address of IPv6 that the lab has: a container's own loopback, as a URL writes it.
pub const LOOPBACK_V6: &str = "[::1]";

/// The time until "No route to host": Linux gives a neighbour up after three unanswered ARP probes.
pub const NO_ROUTE_US: u64 = 3_060_000;

/// A question to the network, asked by a program.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum NetRequest {
    /// Which addresses has this name? (`nslookup`, `getent`, and before every connection.)
    Dns {
        /// As typed.
        name: String,
    },
    /// Like [`Self::Dns`], at a server that the user has named.
    DnsAt {
        /// Name or address.
        server: String,
        /// As typed.
        name: String,
    },
    /// Which name has this address?
    Reverse {
        /// IPv4, dotted.
        addr: String,
    },
    /// One echo request.
    Ping {
        /// Name or address.
        host: String,
    },
    /// Does something listen there? (`nc -z`)
    Connect {
        /// Name or address.
        host: String,
        /// TCP port.
        port: u16,
        /// See [`HttpRequest::trace`].
        trace: Option<u64>,
    },
    /// One HTTP request.
    Http {
        /// Name or address.
        host: String,
        /// TCP port.
        port: u16,
        /// The request; `from` and `to` are filled in on the way.
        request: HttpRequest,
    },
    /// A request that a server outside of the lab makes for the program, as Let's Encrypt does.
    FromOutside {
        /// A name of the public DNS.
        host: String,
        /// TCP port.
        port: u16,
        /// The request.
        request: HttpRequest,
    },
}

/// The method of a request that is one datagram. The protocols of databases travel likewise.
const UDP: &str = "UDP";

impl NetRequest {
    /// One datagram of UDP. A closed port answers [`NetAnswer::Refused`], while an open one and a
    /// firewall both give [`NetAnswer::NoAnswer`]. [`NetAnswer::Reached`] says that it went to a
    /// container, of whose programs the lab does not know whether they take UDP.
    #[must_use]
    pub fn datagram(host: &str, port: u16) -> Self {
        let request = HttpRequest { method: UDP.to_owned(), ..HttpRequest::default() };
        Self::Http { host: host.to_owned(), port, request }
    }

    /// Marks a question that a server asks in order to answer a request.
    #[must_use]
    pub const fn caused_by(mut self, served: &HttpRequest) -> Self {
        if let Self::Connect { trace, .. } | Self::Http { request: HttpRequest { trace, .. }, .. } =
            &mut self
        {
            *trace = served.trace;
        }
        self
    }
}

/// The outcome of a [`NetRequest`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum NetAnswer {
    /// Addresses, in the order the resolver gave them, and the server asked.
    Addresses {
        /// IPv4 addresses, dotted.
        addrs: Vec<String>,
        /// The name server's address.
        server: String,
    },
    /// The full name behind an address.
    Name {
        /// The name.
        name: String,
        /// The name server's address.
        server: String,
    },
    /// An echo came back or a connection was made.
    Reached {
        /// The address it went to.
        addr: String,
        /// The address's own name, if it has one (`web.1.ID.appnet`).
        name: Option<String>,
        /// There and back, microseconds.
        took_us: u64,
    },
    /// An HTTP answer.
    Http {
        /// The address it came from.
        addr: String,
        /// The response.
        response: HttpResponse,
        /// From the first packet to the last, microseconds.
        took_us: u64,
    },
    /// No such name (`NXDOMAIN`).
    UnknownName {
        /// The name server's address.
        server: String,
    },
    /// Nothing listens there; `addr` is what the name resolved to.
    Refused {
        /// The address tried.
        addr: String,
    },
    /// Nothing came back in the program's time.
    NoAnswer {
        /// The address tried, empty if even the name server did not answer.
        addr: String,
    },
    /// "No route to host": nobody on the network answers for that address.
    Unreachable {
        /// The address tried.
        addr: String,
    },
    /// The connection was made, then closed without an answer.
    EmptyReply {
        /// The address tried.
        addr: String,
    },
}

/// HTTP headers in the order in which they are sent.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Headers(pub Vec<(String, String)>);

impl Headers {
    /// The value of a header; empty if there is none.
    #[must_use]
    pub fn get(&self, name: &str) -> &str {
        self.0.iter().find(|(own, _)| own.eq_ignore_ascii_case(name)).map_or("", |(_, value)| value)
    }

    /// Replaces or adds a header. An empty value removes it, as in curl and nginx.
    pub fn set(&mut self, name: &str, value: &str) {
        match self.0.iter_mut().find(|(own, _)| own.eq_ignore_ascii_case(name)) {
            Some(header) => value.clone_into(&mut header.1),
            None => self.0.push((name.to_owned(), value.to_owned())),
        }
        self.0.retain(|(_, value)| !value.is_empty());
    }

    /// Sets each of these headers.
    pub fn apply(&mut self, changes: &Self) {
        changes.0.iter().for_each(|(name, value)| self.set(name, value));
    }
}

/// Addresses of IPv4 that begin alike: `10.0.0.0/8`, or a single one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Range {
    first: u32,
    mask: u32,
}

impl Range {
    /// Reads a range. The error is Go's.
    pub fn read(text: &str) -> Result<Self, String> {
        let (address, bits) = text.split_once('/').unwrap_or((text, "32"));
        let bits = bits.parse().ok().filter(|bits| *bits <= 32);
        let read = address.parse::<Ipv4Addr>().ok().zip(bits);
        let (address, bits) = read.ok_or_else(|| format!("invalid CIDR address: {text}"))?;
        let mask = !u32::MAX.checked_shr(bits).unwrap_or(0);
        Ok(Self { first: address.to_bits() & mask, mask })
    }

    /// Whether an address lies in it.
    #[must_use]
    pub fn has(self, address: &str) -> bool {
        address.parse::<Ipv4Addr>().is_ok_and(|it| it.to_bits() & self.mask == self.first)
    }
}

/// One HTTP request as it reaches a container.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct HttpRequest {
    /// `GET`, `HEAD`, …
    pub method: String,
    /// Path with query.
    pub path: String,
    /// Source address as the container sees it.
    pub from: String,
    /// The container's own address that it came to.
    pub to: String,
    /// All headers, `Host` among them.
    pub headers: Headers,
    /// Body, mostly empty.
    pub body: Vec<u8>,
    /// The work that servers have done so far for the client's request that led to this one.
    pub effort: u32,
    /// What the client says if it speaks TLS.
    pub tls: Option<Hello>,
    /// The connection of an earlier request. The server sees it only if it was really used again.
    pub connection: Option<Box<Connection>>,
    /// The number of its trace, which the network fills in. A server leaves it in the requests
    /// that it makes for this one, and so they join that trace.
    pub trace: Option<u64>,
    /// Microseconds after which the client stops waiting by itself. Only the trace reads them.
    pub patience_us: Option<u64>,
    /// For a customer of steady traffic, how many customers have come the same way before.
    pub customer: Option<u64>,
    /// It is a proxy's health check. Those never end, so nobody waits for the last one.
    pub is_probe: bool,
}

impl HttpRequest {
    /// A customer's own turn among a balancer's servers. Each server gets an equal share of the
    /// customers, so the count is divided for the balancers behind it.
    pub fn take_customer_turn(&mut self, servers: usize) -> Option<usize> {
        let (before, servers) = (self.customer?, servers.max(1) as u64);
        self.customer = Some(before / servers);
        usize::try_from(before % servers).ok()
    }

    /// Whether it is a [`NetRequest::datagram`].
    #[must_use]
    pub fn is_datagram(&self) -> bool {
        self.method == UDP && self.path.is_empty()
    }

    /// Whether it came to its server's loopback.
    #[must_use]
    pub fn is_to_loopback(&self) -> bool {
        self.to.starts_with("127.")
    }

    /// Whether the client wants the connection closed after the response.
    #[must_use]
    pub fn asks_to_close(&self) -> bool {
        self.headers.get("Connection").eq_ignore_ascii_case("close")
    }

    /// A `GET` with the header `Host` alone.
    #[must_use]
    pub fn get(host: &str, port: u16, path: &str) -> Self {
        let host =
            if matches!(port, 80 | 443) { host.to_owned() } else { format!("{host}:{port}") };
        let headers = Headers(vec![("Host".to_owned(), host)]);
        Self { method: "GET".to_owned(), path: path.to_owned(), headers, ..Self::default() }
    }
}

/// An application's response.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct HttpResponse {
    /// The [`HttpRequest::effort`] when the response was made.
    pub effort: u32,
    /// HTTP status.
    pub status: u16,
    /// `Content-Type`.
    pub content_type: String,
    /// `Server`.
    pub server: String,
    /// The other headers.
    pub headers: Headers,
    /// Body.
    pub body: Vec<u8>,
    /// The certificate of a server that was asked over TLS and speaks it.
    pub certificate: Option<Certificate>,
    /// The lab's notes about this response. The terminal and the browser show them by the body.
    pub notes: Vec<api::Note>,
    /// What the server does with the connection afterwards.
    pub keep_alive: KeepAlive,
    /// The connection, if it stays open. The network fills it in.
    pub connection: Option<Box<Connection>>,
    /// The host and the port that the server could not call, since its own look-up had failed.
    /// The network takes them out for the trace.
    pub unresolved: Option<(String, u16)>,
}

/// The outcome of a request that reached a container's address.
#[derive(Clone, Debug, PartialEq, Eq)]
#[allow(clippy::large_enum_variant, reason = "nearly every outcome is an answer")]
pub enum HttpOutcome {
    /// An answer, and how long the program took for it.
    Answer {
        /// The response.
        response: HttpResponse,
        /// Microseconds of work.
        after_us: u64,
    },
    /// Nothing listens on that port in this container (or there is no such container).
    Refused,
    /// The program listens but does not speak (paused).
    NoAnswer,
    /// The program listens but does not speak HTTP: the connection is closed without an answer.
    EmptyReply,
}

/// The words behind a status code.
#[must_use]
pub const fn reason(code: u16) -> &'static str {
    match code {
        200 => "OK",
        201 => "Created",
        202 => "Accepted",
        204 => "No Content",
        301 => "Moved Permanently",
        302 => "Found",
        304 => "Not Modified",
        307 => "Temporary Redirect",
        308 => "Permanent Redirect",
        400 => "Bad Request",
        401 => "Unauthorized",
        403 => "Forbidden",
        404 => "Not Found",
        405 => "Method Not Allowed",
        500 => "Internal Server Error",
        501 => "Not Implemented",
        502 => "Bad Gateway",
        503 => "Service Unavailable",
        504 => "Gateway Timeout",
        508 => "Loop Detected",
        _ => "",
    }
}
