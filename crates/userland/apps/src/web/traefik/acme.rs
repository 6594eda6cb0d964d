//! Traefik's certificates from Let's Encrypt: ordered for the hosts of routers, proven by a request
//! from outside, and kept in `acme.json`.
//!
//! As the real Traefik does, a resolver tries a failed name again only when the configuration
//! changes or Traefik starts.
//!
//! **Left out:** the DNS challenge and so wildcards; rate limits and expiry.

use super::keys::{Keys, Major};
use super::log::{Level, Line};
use crate::made_up;
use crate::program::Cx;
use crate::web::front::{TEXT, response};
use os::tls::{Certificate, Hello, Intent, Issuer};
use os::{HttpRequest, HttpResponse, NetAnswer, NetRequest};
use serde_json::{Value, json};

const DIRECTORY: &str = "https://acme-v02.api.letsencrypt.org/directory";
pub(super) const PATH: &str = "/.well-known/acme-challenge/";
const PROBLEM: &str = "urn:ietf:params:acme:error";

/// Last words of names that no public DNS has.
const PRIVATE_ENDS: [&str; 10] =
    ["localhost", "local", "test", "lab", "lan", "home", "internal", "invalid", "example", "tld"];

/// Domains at which Let's Encrypt takes no e-mail address (Boulder's `policy/pa.go`).
const FORBIDDEN: [&str; 3] = ["example.com", "example.net", "example.org"];

#[derive(Clone, Debug, PartialEq)]
pub(super) struct Resolver {
    pub(super) name: String,
    /// The settings below `acme`.
    keys: Keys,
    pub(super) certificates: Vec<Certificate>,
    orders: Vec<Order>,
}

/// A certificate that is being proven, name by name.
#[derive(Clone, Debug, PartialEq)]
struct Order {
    names: Vec<String>,
    proven: usize,
    question: u64,
    /// Only the Traefik that made the order knows it.
    token: String,
    router: String,
}

impl Resolver {
    /// Opens a resolver's store. The error is the line with which Traefik skips the resolver.
    pub(super) fn open(
        cx: &mut Cx<'_>,
        major: Major,
        name: String,
        keys: Keys,
    ) -> Result<Self, Line> {
        let mut resolver = Self { name, keys, certificates: Vec::new(), orders: Vec::new() };
        let Err(why) = resolver.load(cx) else { return Ok(resolver) };
        let (name, why) = (&resolver.name, format!("unable to get ACME account: {why}"));
        let words = "is skipped from the resolvers list";
        Err(match major {
            Major::Three => {
                Line::new(Level::Error, format!("The ACME resolve {words}")).with("resolver", name)
            }
            Major::One | Major::Two => {
                Line::new(Level::Error, format!("The ACME resolver {name:?} {words} because"))
            }
        }
        .because(why))
    }

    fn storage(&self) -> &str {
        self.keys.get_or("storage", "acme.json")
    }

    fn load(&mut self, cx: &mut Cx<'_>) -> Result<(), String> {
        let (file, path) = (self.storage(), os::absolute(&cx.place.cwd, self.storage()));
        let Ok(stat) = cx.files.stat(&path) else {
            let made = cx.may_write(&path).and_then(|()| cx.files.write(&path, Vec::new(), cx.now));
            let made = made.and_then(|()| cx.files.set_mode(&path, 0o600, cx.now));
            return made.map_err(|why| format!("open {file}: {}", why.text().to_lowercase()));
        };
        if stat.mode & 0o077 != 0 {
            return Err(format!(
                "permissions {:o} for {file} are too open, please use 600",
                stat.mode & 0o777
            ));
        }
        let store = self.store(cx);
        let kept = store[&self.name]["Certificates"].as_array().into_iter().flatten();
        self.certificates =
            kept.filter_map(|it| serde_json::from_value(it["certificate"].clone()).ok()).collect();
        Ok(())
    }

    fn store(&self, cx: &Cx<'_>) -> Value {
        let read = serde_json::from_str(&cx.read(self.storage()).unwrap_or_default());
        Value::Object(read.unwrap_or_default())
    }

    /// Writes the store. A line tells why the certificates stay in memory alone.
    fn save(&self, cx: &mut Cx<'_>) -> Option<Line> {
        let kept = self
            .certificates
            .iter()
            .map(|it| json!({"domain": {"main": it.subject()}, "certificate": it}));
        let mut store = self.store(cx);
        let account = json!({"Email": self.keys.get("email")});
        store[&self.name] = json!({"Account": account, "Certificates": kept.collect::<Value>()});
        let path = os::absolute(&cx.place.cwd, self.storage());
        let bytes = format!("{store:#}").into_bytes();
        let why = cx.may_write(&path).and_then(|()| cx.files.write(&path, bytes, cx.now)).err()?;
        Some(Line::new(Level::Error, format!("open {}: {}", self.storage(), why.go_text())))
    }

    /// Orders a certificate for those names that have none. A line tells why that cannot be.
    pub(super) fn order(
        &mut self,
        cx: &mut Cx<'_>,
        router: &str,
        mut names: Vec<String>,
    ) -> Option<Line> {
        names.retain(|name| {
            let is_ordered = self.orders.iter().any(|order| order.names.contains(name));
            !is_ordered && !self.certificates.iter().any(|it| it.covers(name))
        });
        if names.is_empty() {
            return None;
        }
        let token = made_up(&format!("{} {} {names:?}", cx.place.hostname, cx.now.0)).to_string();
        let order = Order {
            names,
            proven: 0,
            question: 0,
            token: token[..43].to_owned(),
            router: router.to_owned(),
        };
        // A store that holds certificates also holds an account, which is not registered again.
        if let Some(why) =
            bad_contact(self.keys.get("email")).filter(|_| self.certificates.is_empty())
        {
            let server = self.keys.get_or("caserver", DIRECTORY).trim_end_matches("/directory");
            let why = format!(
                "cannot get ACME client acme: error: 400 :: POST :: {server}/acme/new-acct :: \
                 {PROBLEM}:invalidContact :: Error validating contact(s) :: {why}"
            );
            return Some(self.failure(&order, &why));
        } else if self.keys.has("dnschallenge") {
            return Some(Line::lacks("dnsChallenge", api::note!("note.traefik.challenge")));
        } else if !self.keys.has("httpchallenge") && !self.keys.has("tlschallenge") {
            let why = "cannot get ACME client ACME challenge not specified, \
                       please select TLS or HTTP or DNS Challenge";
            return Some(self.failure(&order, why));
        }
        if let Some(name) =
            order.names.iter().find(|name| has_invalid_character(name.trim_start_matches("*.")))
        {
            return Some(self.refusal(&order, &rejected(name, "contains an invalid character")));
        }
        self.prove(cx, order);
        None
    }

    /// Asks Let's Encrypt to call the next name of an order.
    fn prove(&mut self, cx: &mut Cx<'_>, mut order: Order) {
        let host = order.names[order.proven].clone();
        let mut request = HttpRequest::get(&host, 80, &format!("{PATH}{}", order.token));
        let mut port = 80;
        if self.keys.has("tlschallenge") {
            (port, request.tls) =
                (443, Some(Hello { name: host.clone(), intent: Intent::Challenge }));
        }
        order.question = cx.ask(NetRequest::FromOutside { host, port, request });
        self.orders.push(order);
    }

    /// The answer to a request of Let's Encrypt at an entry point, if this resolver answers there.
    pub(super) fn challenge(&self, entry: &str, request: &HttpRequest) -> Option<HttpResponse> {
        let token = request.path.strip_prefix(PATH)?;
        let is_here = match &request.tls {
            Some(hello) => hello.intent == Intent::Challenge,
            None => self.keys.get("httpchallenge.entrypoint") == entry,
        };
        let is_own = self.orders.iter().any(|order| order.token == token);
        is_here.then(|| if is_own { response(200, TEXT, token) } else { response(404, "", "") })
    }

    /// Takes what Let's Encrypt got from its call. A line tells why an order has failed.
    pub(super) fn heard(
        &mut self,
        cx: &mut Cx<'_>,
        number: u64,
        answer: &NetAnswer,
    ) -> Option<Line> {
        let at = self.orders.iter().position(|order| order.question == number)?;
        let mut order = self.orders.remove(at);
        if let Some(why) = self.problem(&order, answer) {
            return Some(self.refusal(&order, &why));
        }
        order.proven += 1;
        if order.proven < order.names.len() {
            self.prove(cx, order);
            return None;
        }
        let is_staging = self.keys.get("caserver").contains("staging");
        let issuer = if is_staging { Issuer::Staging } else { Issuer::LetsEncrypt };
        self.certificates.push(Certificate { names: order.names, issuer });
        self.save(cx)
    }

    /// Let's Encrypt's objection to the answer at a name, if it has one.
    fn problem(&self, order: &Order, answer: &NetAnswer) -> Option<String> {
        let name = &order.names[order.proven];
        let (is_tls, url) =
            (self.keys.has("tlschallenge"), format!("http://{name}{PATH}{}", order.token));
        let lost = |addr: &str, why: &str| {
            let fetching = if is_tls { String::new() } else { format!("Fetching {url}: ") };
            (400, "connection", format!("{addr}: {fetching}{why}"))
        };
        let (status, kind, why) = match answer {
            NetAnswer::Http { response, .. } if response.body == order.token.as_bytes() => {
                return None;
            }
            NetAnswer::Http { addr, .. } if is_tls => {
                let why = "Cannot negotiate ALPN protocol \"acme-tls/1\" for tls-alpn-01 challenge";
                (403, "unauthorized", format!("{addr}: {why}"))
            }
            NetAnswer::Http { addr, response, .. } => (
                403,
                "unauthorized",
                format!("{addr}: Invalid response from {url}: {}", response.status),
            ),
            NetAnswer::Refused { addr } => lost(addr, "Connection refused"),
            NetAnswer::EmptyReply { addr } => lost(addr, "Error getting validation data"),
            NetAnswer::NoAnswer { addr } | NetAnswer::Unreachable { addr } => {
                lost(addr, "Timeout during connect (likely firewall problem)")
            }
            NetAnswer::UnknownName { .. }
            | NetAnswer::Addresses { .. }
            | NetAnswer::Name { .. }
            | NetAnswer::Reached { .. } => match rejection(name) {
                Some(why) => return Some(rejected(name, why)),
                None => (
                    400,
                    "dns",
                    format!(
                        "DNS problem: NXDOMAIN looking up A for {name} - \
                         check that a DNS record exists for this domain"
                    ),
                ),
            },
        };
        Some(format!(
            "error: one or more domains had a problem:\n\
             [{name}] acme: error: {status} :: {PROBLEM}:{kind} :: {why}\n"
        ))
    }

    /// The line for an order to which Let's Encrypt objects.
    fn refusal(&self, order: &Order, why: &str) -> Line {
        let names = order.names.join(" ");
        self.failure(
            order,
            &format!("unable to generate a certificate for the domains [{names}]: {why}"),
        )
    }

    fn failure(&self, order: &Order, why: &str) -> Line {
        Line::new(Level::Error, "Unable to obtain ACME certificate for domains")
            .because(why)
            .with("acmeCA", self.keys.get_or("caserver", DIRECTORY))
            .with("domains", &format!("{:?}", order.names).replace(' ', ""))
            .with("providerName", &format!("{}.acme", self.name))
            .with("routerName", &order.router)
    }
}

/// Let's Encrypt's objection to an account's e-mail address. An account may have none.
fn bad_contact(email: &str) -> Option<String> {
    let is_part = |part: &str| !part.is_empty() && !part.contains(['@', ' ', ',', '"', '[', ']']);
    let parts = email.split_once('@').filter(|(user, domain)| is_part(user) && is_part(domain));
    let Some(domain) = parts.map(|(_, domain)| domain.to_lowercase()) else {
        return (!email.is_empty()).then(|| "unable to parse email address".to_owned());
    };
    let why = if !email.is_ascii() {
        "contains non-ASCII characters".to_owned()
    } else if FORBIDDEN.contains(&domain.as_str()) {
        format!("has forbidden domain {domain:?}")
    } else if has_invalid_character(&domain) {
        "has invalid domain: Domain name contains an invalid character".to_owned()
    } else {
        format!("has invalid domain: Domain name {}", rejection(&domain)?)
    };
    Some(format!("contact email {why}"))
}

/// Letters beyond ASCII pass, since a client sends them as Punycode.
fn has_invalid_character(name: &str) -> bool {
    name.contains(|c: char| !c.is_alphanumeric() && !".-".contains(c))
}

/// Let's Encrypt's words for a name that it does not even try.
fn rejected(name: &str, why: &str) -> String {
    format!(
        "acme: error: 400 :: {PROBLEM}:rejectedIdentifier :: Invalid identifiers requested :: \
         Cannot issue for {name:?}: Domain name {why}"
    )
}

/// What is wrong with a name that can be in no public DNS.
fn rejection(name: &str) -> Option<&'static str> {
    match name.rsplit_once('.') {
        None => Some("needs at least one dot"),
        Some((_, end)) => {
            PRIVATE_ENDS.contains(&end).then_some("does not end with a valid public suffix (TLD)")
        }
    }
}
