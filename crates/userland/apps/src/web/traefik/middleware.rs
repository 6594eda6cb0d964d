//! Traefik's middlewares: what a router does with a request before its service gets it.
//!
//! A middleware that the lab lacks never lets a request pass in silence. One that decides who may
//! pass or where to answers 501. Any other is named in the log and in a header of the answer.

use super::keys::{Keys, Major};
use super::labels::Declared;
use super::log::Line;
use super::routers::qualified;
use crate::passwords::{self, bcrypt};
use crate::program::Cx;
use crate::web::front::refused;
use crate::web::front::{TEXT, host_of, response};
use api::Complaint;
use os::net::{Headers, HttpRequest, HttpResponse, Range, reason};
use sh::Regex;

/// The most middlewares of one router, with those of its chains.
const MAX: usize = 100;

/// Middlewares that the lab lacks, and that leave a single good request as it is.
const HARMLESS: [&str; 10] = [
    "buffering",
    "circuitbreaker",
    "compress",
    "contenttype",
    "errors",
    "grpcweb",
    "inflightreq",
    "passtlsclientcert",
    "ratelimit",
    "retry",
];

/// Switches of `headers`, each with the header that it adds to an answer.
const SWITCHES: [(&str, &str, &str); 4] = [
    ("framedeny", "X-Frame-Options", "DENY"),
    ("contenttypenosniff", "X-Content-Type-Options", "nosniff"),
    ("browserxssfilter", "X-Xss-Protection", "1; mode=block"),
    ("accesscontrolallowcredentials", "Access-Control-Allow-Credentials", "true"),
];

/// Settings of `headers` whose value is that of a header of the answer.
const VALUES: [(&str, &str); 6] = [
    ("customframeoptionsvalue", "X-Frame-Options"),
    ("custombrowserxssvalue", "X-Xss-Protection"),
    ("contentsecuritypolicy", "Content-Security-Policy"),
    ("referrerpolicy", "Referrer-Policy"),
    ("permissionspolicy", "Permissions-Policy"),
    ("accesscontrolexposeheaders", "Access-Control-Expose-Headers"),
];

#[derive(Clone, Debug, PartialEq)]
pub(super) enum Middleware {
    BasicAuth {
        users: Vec<(String, String)>,
        keys: Keys,
    },
    AllowList {
        ranges: Vec<Range>,
        keys: Keys,
    },
    RedirectScheme(Keys),
    RedirectRegex(Regex, Keys),
    Headers(Keys),
    StripPrefix(Vec<String>),
    AddPrefix(String),
    ReplacePath(Option<Regex>, String),
    /// The lab lacks this kind.
    Lacking(String),
}

/// The middlewares of a router, while they are put together.
pub(super) struct Chain<'a, 'b> {
    cx: &'a Cx<'b>,
    major: Major,
    declared: &'a mut Declared,
    /// The chains that are being read.
    within: Vec<String>,
    read: usize,
    all: Vec<Middleware>,
}

impl<'a, 'b> Chain<'a, 'b> {
    pub(super) const fn new(cx: &'a Cx<'b>, major: Major, declared: &'a mut Declared) -> Self {
        Self { cx, major, declared, within: Vec::new(), read: 0, all: Vec::new() }
    }

    pub(super) fn finish(self) -> Vec<Middleware> {
        self.all
    }

    /// Adds a middleware by its whole name. The error is Traefik's.
    pub(super) fn add(&mut self, name: &str) -> Result<(), Complaint> {
        let missing = || format!("middleware {name:?} does not exist");
        let all = self.declared.middlewares.get(name).ok_or_else(missing)?.clone();
        self.read += 1;
        if self.read > MAX {
            return api::lacking(api::note!("note.traefik.middlewares", most = MAX));
        } else if self.within.iter().any(|outer| outer == name) {
            let word = if self.major == Major::Three { "middleware:" } else { "" };
            let way = self.within.iter().map(String::as_str).chain([name]);
            let way = way.map(|it| format!("{word}{it}")).collect::<Vec<_>>().join("->");
            return Err(format!(
                "could not instantiate middleware {name}: recursion detected in {way}"
            )
            .into());
        }
        let [kind] = all.heads()[..] else {
            return Err(
                "cannot create middleware: multi-types middleware not supported, consider \
                        declaring two different pieces of middleware instead"
                    .into(),
            );
        };
        let keys = all.below(kind);
        if kind == "chain" {
            self.within.push(name.to_owned());
            keys.list("middlewares").iter().try_for_each(|it| self.add(&qualified(it, name)))?;
            self.within.pop();
            return Ok(());
        }
        let made = self.make(kind, keys)?;
        if let Middleware::Lacking(_) = made {
            let instead = match HARMLESS.contains(&kind) {
                true => api::note!("note.traefik.passes"),
                false => api::note!("note.traefik.refuses"),
            };
            self.declared.say(Line::lacks(
                api::note!("note.traefik.middleware", kind = format!("{kind} ({name})")),
                instead,
            ));
        }
        self.all.push(made);
        Ok(())
    }

    fn make(&self, kind: &str, keys: Keys) -> Result<Middleware, Complaint> {
        let regex =
            || Regex::perl(keys.get("regex")).map_err(|why| why.behind("error parsing regexp: "));
        Ok(match kind {
            "basicauth" => Middleware::BasicAuth { users: self.users(&keys)?, keys },
            "ipallowlist" | "ipwhitelist" if keys.has("ipstrategy.excludedips") => {
                Middleware::Lacking(format!("{kind}.ipstrategy.excludedips"))
            }
            "ipallowlist" | "ipwhitelist" => Middleware::AllowList { ranges: ranges(&keys)?, keys },
            "redirectscheme" if keys.get("scheme").is_empty() => {
                return Err("you must provide a target scheme".into());
            }
            "redirectscheme" => Middleware::RedirectScheme(keys),
            "redirectregex" => Middleware::RedirectRegex(regex()?, keys),
            "headers" if keys.has("allowedhosts") => {
                Middleware::Lacking("headers.allowedhosts".into())
            }
            "headers" => Middleware::Headers(keys),
            "stripprefix" => Middleware::StripPrefix(keys.list("prefixes")),
            "addprefix" => Middleware::AddPrefix(keys.get("prefix").to_owned()),
            "replacepath" => Middleware::ReplacePath(None, keys.get("path").to_owned()),
            "replacepathregex" => {
                Middleware::ReplacePath(Some(regex()?), keys.get("replacement").into())
            }
            _ => Middleware::Lacking(kind.to_owned()),
        })
    }

    fn users(&self, keys: &Keys) -> Result<Vec<(String, String)>, Complaint> {
        let mut lines = keys.list("users");
        if let Some(path) = keys.0.get("usersfile") {
            let text =
                self.cx.read(path).ok_or(format!("open {path}: no such file or directory"))?;
            let used =
                text.lines().map(str::trim).filter(|it| !it.is_empty() && !it.starts_with('#'));
            lines.extend(used.map(str::to_owned));
        }
        let user = |line: &String| match line.split(':').collect::<Vec<_>>()[..] {
            [name, hashed] => Ok((name.to_owned(), hashed.to_owned())),
            _ => Err(format!("error parsing BasicUser: {line}").into()),
        };
        lines.iter().map(user).collect()
    }
}

fn ranges(keys: &Keys) -> Result<Vec<Range>, String> {
    let all = keys.list("sourcerange");
    if all.is_empty() {
        return Err("sourceRange is empty, IPAllowLister not created".to_owned());
    }
    // No client of the lab has an address of IPv6.
    let ranges = all.iter().filter(|it| !it.contains(':')).map(|it| Range::read(it));
    ranges.collect::<Result<_, _>>().map_err(|why| {
        format!("cannot parse CIDRs [{}]: parsing CIDR trusted IPs <nil>: {why}", all.join(" "))
    })
}

/// The answer to a request that needs something which the lab lacks.
pub(super) fn lacking(what: impl Into<api::Words>) -> HttpResponse {
    refused(501, api::not_modelled(what))
}

/// A request on its way through middlewares.
pub(super) struct Passage {
    pub(super) major: Major,
    pub(super) request: HttpRequest,
    /// Headers that its answer gets. An empty one is taken away.
    pub(super) added: Headers,
}

impl Passage {
    /// Lets a middleware work. An error is its answer, and ends the way.
    pub(super) fn pass(&mut self, middleware: &Middleware) -> Result<(), Box<HttpResponse>> {
        let path = self.request.path.clone();
        let (bare, query) = path.split_at(path.find('?').unwrap_or(path.len()));
        match middleware {
            Middleware::BasicAuth { users, keys } => return self.basic_auth(users, keys),
            Middleware::AllowList { ranges, keys } => {
                if !ranges.iter().any(|range| range.has(self.client(keys))) {
                    return Err(self.plain(keys.get("rejectstatuscode").parse().unwrap_or(403)));
                }
            }
            Middleware::RedirectScheme(keys) => {
                let place = self.with_scheme(keys.get("scheme"), keys.get("port"));
                return self.redirect(&place, keys.is("permanent", false));
            }
            Middleware::RedirectRegex(regex, keys) => {
                if let Some(place) = regex.replaced(&self.url(), keys.get("replacement")) {
                    return self.redirect(&place, keys.is("permanent", false));
                }
            }
            Middleware::Headers(keys) => return self.headers(keys),
            Middleware::StripPrefix(prefixes) => {
                if let Some((prefix, rest)) =
                    prefixes.iter().find_map(|it| Some((it, bare.strip_prefix(it)?)))
                {
                    self.request.path =
                        format!("/{}{query}", rest.strip_prefix('/').unwrap_or(rest));
                    self.request.headers.set("X-Forwarded-Prefix", prefix);
                }
            }
            Middleware::AddPrefix(prefix) => self.request.path.insert_str(0, prefix),
            Middleware::ReplacePath(regex, new) => {
                let new = regex.as_ref().map_or(Some(new.clone()), |it| it.replaced(bare, new));
                if let Some(new) = new {
                    self.request.path = new + query;
                    self.request.headers.set("X-Replaced-Path", bare);
                }
            }
            Middleware::Lacking(kind) if HARMLESS.contains(&kind.as_str()) => {
                self.added.0.push((format!("X-Enxame-{kind}"), api::not_modelled(kind).plain()));
            }
            Middleware::Lacking(kind) => {
                return Err(Box::new(lacking(api::note!("note.traefik.middleware", kind))));
            }
        }
        Ok(())
    }

    /// An answer that holds the words of its status. Version 3 names no type for it.
    fn plain(&self, status: u16) -> Box<HttpResponse> {
        Box::new(response(
            status,
            if self.major == Major::Three { "" } else { TEXT },
            reason(status),
        ))
    }

    fn client(&self, keys: &Keys) -> &str {
        match keys.get("ipstrategy.depth").parse::<usize>() {
            Ok(depth @ 1..) => {
                let mut senders = self.request.headers.get("X-Forwarded-For").rsplit(',');
                senders.nth(depth - 1).unwrap_or_default().trim()
            }
            _ => &self.request.from,
        }
    }

    fn basic_auth(
        &mut self,
        users: &[(String, String)],
        keys: &Keys,
    ) -> Result<(), Box<HttpResponse>> {
        let (user, password) = passwords::credentials(&self.request).unwrap_or_default();
        let hashed = users.iter().find(|(name, _)| *name == user).map_or("", |(_, hashed)| hashed);
        if bcrypt::cost(hashed) > Some(bcrypt::HIGHEST_COST) {
            return Err(Box::new(refused(501, bcrypt::too_costly())));
        } else if !passwords::verify(&password, hashed) {
            let mut refusal = response(401, "text/plain", "401 Unauthorized\n");
            let realm = format!("Basic realm={:?}", keys.get_or("realm", "traefik"));
            refusal.headers.set("Www-Authenticate", &realm);
            return Err(Box::new(refusal));
        }
        if keys.is("removeheader", false) {
            self.request.headers.set("Authorization", "");
        }
        if keys.has("headerfield") {
            self.request.headers.set(keys.get("headerfield"), &user);
        }
        Ok(())
    }

    fn url(&self) -> String {
        let HttpRequest { headers, path, .. } = &self.request;
        format!("{}://{}{path}", headers.get("X-Forwarded-Proto"), headers.get("Host"))
    }

    /// The request's address with another scheme and port.
    fn with_scheme(&self, scheme: &str, port: &str) -> String {
        let is_usual = matches!((scheme, port), (_, "") | ("https", "443") | ("http", "80"));
        let port = if is_usual { String::new() } else { format!(":{port}") };
        format!("{scheme}://{}{port}{}", host_of(&self.request), self.request.path)
    }

    /// Sends the client to another address, unless it is there already.
    fn redirect(&self, place: &str, is_permanent: bool) -> Result<(), Box<HttpResponse>> {
        if place == self.url() {
            return Ok(());
        }
        let mut moved = self.plain(match (self.request.method == "GET", is_permanent) {
            (true, true) => 301,
            (true, false) => 302,
            (false, true) => 308,
            (false, false) => 307,
        });
        moved.headers.set("Location", place);
        Err(moved)
    }

    fn headers(&mut self, keys: &Keys) -> Result<(), Box<HttpResponse>> {
        let is_secure = self.request.headers.get("X-Forwarded-Proto") == "https";
        if keys.is("sslredirect", false) && !is_secure && self.major != Major::Three {
            return self.redirect(&self.with_scheme("https", ""), true);
        }
        for (name, value) in keys.below("customrequestheaders").0 {
            self.request.headers.set(&name, &value);
        }
        let mut add =
            |name: &str, value: &str| self.added.0.push((name.to_owned(), value.to_owned()));
        SWITCHES
            .iter()
            .filter(|it| keys.is(it.0, false))
            .for_each(|(_, name, value)| add(name, value));
        VALUES.iter().filter(|it| keys.has(it.0)).for_each(|(key, name)| add(name, keys.get(key)));
        if keys.has("stsseconds") && (is_secure || keys.is("forcestsheader", false)) {
            let more =
                [("stsincludesubdomains", "; includeSubDomains"), ("stspreload", "; preload")];
            let more: String =
                more.iter().filter(|it| keys.is(it.0, false)).map(|it| it.1).collect();
            add("Strict-Transport-Security", &format!("max-age={}{more}", keys.get("stsseconds")));
        }
        let asked = |name| self.request.headers.get(name);
        let origins = keys.list("accesscontrolalloworiginlist");
        if let Some(origin) = origins.iter().find(|it| *it == "*" || *it == asked("Origin")) {
            add("Access-Control-Allow-Origin", origin);
        }
        keys.below("customresponseheaders").0.iter().for_each(|(name, value)| add(name, value));
        let has_cors = keys.0.keys().any(|key| key.starts_with("accesscontrol"));
        let is_preflight =
            !asked("Origin").is_empty() && !asked("Access-Control-Request-Method").is_empty();
        if has_cors && is_preflight && self.request.method == "OPTIONS" {
            add("Access-Control-Allow-Methods", keys.get("accesscontrolallowmethods"));
            add("Access-Control-Allow-Headers", keys.get("accesscontrolallowheaders"));
            return Err(Box::new(response(200, "", "")));
        }
        Ok(())
    }
}
