//! The daemon's side of a conversation with a registry: the first contact, TLS or not, and the
//! words for what goes wrong (moby `registry/auth.go`, `registry/endpoint_v2.go`,
//! `distribution/errors.go`). Logging in and searching need nothing more; `pull` and `push` go on.
//!
//! Each request is a connection of its own, as dockerd's are: a service of two registries answers
//! in turns.
//!
//! **Left out:** tokens (a password goes with each request), names and dates in certificates,
//! mirrors.

use crate::engine::{Engine, EngineEffect, Job, filters, wording};
use crate::registry::{FetchReply, ImageData, Question, Reference, is_public, search};
use api::{
    ApiError, Digest, ErrorKind, Filters, RegistryCall, Release, Request, Response, Timestamp,
};
use apps::distribution::MANIFEST;
use os::net::reason;
use os::tls::{Certificate, Hello, Issuer};
use os::{HttpRequest, HttpResponse, NetAnswer};
use serde_json::Value;
use sim::Streams;
use support::Rc;

/// The most results of a search.
const MAX_HITS: u32 = 100;

/// Why the daemon talks to a registry.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::engine) enum Purpose {
    Pull,
    /// The digest alone.
    Digest,
    Push,
    Login,
    /// The term is the reference's path.
    Search {
        limit: u32,
        stars: u32,
        official: Option<bool>,
    },
}

/// What a conversation waits for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::engine) enum Step {
    Ping,
    Pull(super::pull::Step),
    Push(super::push::Step),
}

/// A conversation with a registry.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Talk {
    pub(in crate::engine) call: u64,
    /// That of the engine which talks.
    pub(super) release: api::Release,
    pub(super) purpose: Purpose,
    /// With the tag whose turn it is.
    pub(in crate::engine) reference: Reference,
    auth: String,
    pub(in crate::engine) step: Step,
    tls: bool,
    /// The address of the last request, or of the upload that comes next.
    pub(super) url: String,
    /// All tags of the repository are meant.
    pub(in crate::engine) all: bool,
    /// The tags that wait for their turn, the next one last.
    pub(in crate::engine) tags: Vec<String>,
    /// A pull has brought something new.
    pub(in crate::engine) newer: bool,
    pub(in crate::engine) image: Option<Rc<ImageData>>,
    /// The digest of the image's manifest at this registry.
    pub(in crate::engine) manifest: Digest,
    /// The blobs that are still to travel, the next one last.
    pub(super) blobs: Vec<Digest>,
    /// Failed attempts to send the next blob.
    pub(super) failures: u32,
}

/// The next need of a conversation.
#[allow(clippy::large_enum_variant, reason = "it is returned once, and not stored")]
pub(in crate::engine) enum Next {
    Ask(Question),
    /// So many microseconds.
    Wait(u64),
    /// The layers of this image come, at so many microseconds each.
    Layers(Rc<ImageData>, u64),
    Done(Response),
}

/// A step's outcome; an error ends the conversation.
pub(in crate::engine) type Said = Result<Next, ApiError>;

pub(in crate::engine) fn failure(text: impl Into<api::Complaint>) -> ApiError {
    ApiError::new(500, text)
}

impl Talk {
    fn new(call: u64, purpose: Purpose, reference: Reference, auth: String, all: bool) -> Self {
        Self {
            call,
            release: api::Release::default(),
            purpose,
            reference,
            auth,
            step: Step::Ping,
            tls: true,
            url: String::new(),
            all,
            tags: Vec::new(),
            newer: false,
            image: None,
            manifest: Digest::default(),
            blobs: Vec::new(),
            failures: 0,
        }
    }

    /// The name that the client asked for.
    pub(super) fn asked_name(&self) -> String {
        if self.all { self.reference.familiar_name() } else { self.reference.familiar() }
    }

    /// Whether containerd speaks. The daemon itself still logs in, searches and lists tags.
    pub(super) fn is_by_containerd(&self) -> bool {
        let moves_image = self.purpose == Purpose::Push
            || self.purpose == Purpose::Pull && !self.reference.is_name_only();
        moves_image && self.release.has_containerd_store()
    }

    /// An error of containerd, behind the name that a pull was to resolve.
    fn resolving(&self, error: ApiError) -> ApiError {
        match self.is_by_containerd() && self.purpose == Purpose::Pull {
            true => error.within(&format!("failed to resolve reference \"{}\"", self.reference)),
            false => error,
        }
    }

    /// The user whose login goes with the requests.
    pub(super) fn user(&self) -> Option<String> {
        if self.auth.is_empty() {
            return None;
        }
        let mut request = HttpRequest::default();
        request.headers.set("Authorization", &format!("Basic {}", self.auth));
        apps::credentials(&request).map(|(user, _)| user)
    }

    /// The host and, if it is named, the port to which requests go.
    fn endpoint(&self) -> &str {
        match self.reference.host.as_str() {
            "docker.io" => "registry-1.docker.io",
            other => other,
        }
    }

    /// A request about the repository.
    pub(in crate::engine) fn ask(&mut self, step: Step, method: &str, below: &str) -> Next {
        let path = format!("/v2/{}/{below}", self.reference.path);
        self.send(step, method, path, Vec::new())
    }

    pub(in crate::engine) fn send(
        &mut self,
        step: Step,
        method: &str,
        path: String,
        body: Vec<u8>,
    ) -> Next {
        let (scheme, usual) = if self.tls { ("https", 443) } else { ("http", 80) };
        self.url = format!("{scheme}://{}{path}", self.endpoint());
        self.step = step;
        let method = method.to_owned();
        let mut request = HttpRequest { method, path, body, ..HttpRequest::default() };
        request.headers.set("Host", self.endpoint());
        request.headers.set("User-Agent", &wording::user_agent(self.release));
        request.headers.set("Accept", MANIFEST);
        // The daemon judges the certificate itself, because its settings may make it trust one.
        request.tls = self
            .tls
            .then(|| Hello::new(self.endpoint().split(':').next().unwrap_or_default(), true));
        // a password does not go to a server that has not been seen yet
        if !self.auth.is_empty() && (step != Step::Ping || self.purpose == Purpose::Login) {
            request.headers.set("Authorization", &format!("Basic {}", self.auth));
        }
        let named = &self.reference.host;
        let (host, port) = match named.split_once(':') {
            Some((host, port)) => (host, port.parse().unwrap_or(0)),
            None => (named.as_str(), usual),
        };
        let image = self.image.clone().filter(|_| step == Step::Push(super::push::Step::Manifest));
        if let Some(image) = image.as_ref().filter(|_| self.is_by_containerd()) {
            request.headers.set("Docker-Content-Digest", &format!("sha256:{}", image.id));
        }
        Next::Ask(Question::Web { host: host.to_owned(), port, request, image })
    }

    fn ping(&mut self) -> Next {
        self.send(Step::Ping, "GET", "/v2/".to_owned(), Vec::new())
    }

    /// The answer, or Go's words for the lack of one.
    pub(in crate::engine) fn response(
        &self,
        verb: &str,
        answer: NetAnswer,
    ) -> Result<HttpResponse, ApiError> {
        let usual = if self.tls { "443" } else { "80" };
        let (host, port) = self.endpoint().split_once(':').unwrap_or((self.endpoint(), usual));
        let why = match answer {
            NetAnswer::Http { response, .. } => return Ok(response),
            NetAnswer::UnknownName { server } => {
                let why = format!("dial tcp: lookup {host} on {server}:53: no such host");
                let note = note_on_cloud(host).map(Box::new);
                return Err(ApiError { note, ..self.unreached(verb, &self.url, why) });
            }
            NetAnswer::Refused { .. } if port.parse::<u16>().is_err() => {
                format!("dial tcp: address {port}: invalid port")
            }
            NetAnswer::Refused { addr } => {
                format!("dial tcp {addr}:{port}: connect: connection refused")
            }
            NetAnswer::Unreachable { addr } => {
                format!("dial tcp {addr}:{port}: connect: no route to host")
            }
            NetAnswer::NoAnswer { .. } => "context deadline exceeded".to_owned(),
            NetAnswer::EmptyReply { .. }
            | NetAnswer::Addresses { .. }
            | NetAnswer::Name { .. }
            | NetAnswer::Reached { .. } => "EOF".to_owned(),
        };
        Err(self.unreached(verb, &self.url, why))
    }

    fn unreached(&self, verb: &str, url: &str, why: String) -> ApiError {
        if self.is_by_containerd() {
            // containerd sends no ping, so its first request fails.
            let below = match self.blobs.last() {
                Some(blob) => format!("blobs/sha256:{blob}"),
                None => self.manifest_path(),
            };
            let scheme = if self.tls { "https" } else { "http" };
            let url = format!("{scheme}://{}/v2/{}/{below}", self.endpoint(), self.reference.path);
            let kind = ErrorKind::RegistryUnreached { verb: "Head".to_owned(), url, why };
            let error = ApiError::of(500, kind, self.release);
            return self.resolving(error.within("failed to do request"));
        }
        let kind = ErrorKind::RegistryUnreached { verb: verb.to_owned(), url: url.to_owned(), why };
        ApiError::of(500, kind, self.release)
    }

    /// The code of a registry's refusal, if it has one, and the daemon's error for it.
    pub(super) fn refusal(&self, response: &HttpResponse) -> (String, ApiError) {
        let status = response.status;
        if self.is_by_containerd() && (status >= 500 || status == 401 && !self.auth.is_empty()) {
            let (url, why) = (&self.url, reason(status));
            let text = format!("unexpected status from HEAD request to {url}: {status} {why}");
            return (String::new(), self.resolving(failure(text)).within("unknown"));
        }
        if status >= 500 {
            let text = format!("received unexpected HTTP status: {status} {}", reason(status));
            return (String::new(), failure(text));
        }
        if status == 401 && self.auth.is_empty() {
            let url = (self.purpose != Purpose::Push).then(|| self.url.clone());
            let error = ApiError::of(500, ErrorKind::NoCredentials { url }, self.release);
            return ("UNAUTHORIZED".to_owned(), self.resolving(error));
        }
        let body: Value = serde_json::from_slice(&response.body).unwrap_or_default();
        let error = &body["errors"][0];
        let Some(code) = error["code"].as_str() else {
            let page: String = String::from_utf8_lossy(&response.body).chars().take(999).collect();
            let kind = ErrorKind::NoRegistry { status, page };
            return ("UNSUPPORTED".to_owned(), ApiError::of(500, kind, self.release));
        };
        if code == "DENIED" && self.purpose == Purpose::Push {
            return (code.to_owned(), ApiError::of(500, ErrorKind::PushDenied, self.release));
        }
        let mut text = code.to_lowercase().replace('_', " ");
        if let (Some(message), Some(_)) = (error["message"].as_str(), error.get("detail")) {
            text += &format!(": {message}");
        }
        (code.to_owned(), failure(text))
    }
}

/// The purpose of a search with these filters (moby `daemon/images/image_search.go`).
fn search_for(release: Release, limit: i64, filters: &Filters) -> Result<Purpose, ApiError> {
    filters::check_keys(release, filters, &["is-automated", "is-official", "stars"])?;
    let truth = |key: &str| {
        filters::check_truth(release, filters, key, &["true", "false"])?;
        Ok(filters.get(key).map(|values| values.contains("true")))
    };
    let (automated, official) = (truth("is-automated")?, truth("is-official")?);
    // no image of the lab is built automatically
    let mut stars = if automated == Some(true) { u32::MAX } else { 0 };
    for text in filters.get("stars").into_iter().flatten() {
        let invalid =
            |_| ApiError::of(400, ErrorKind::InvalidFilter(format!("stars={text}")), release);
        stars = stars.max(text.parse().map_err(invalid)?);
    }
    match u32::try_from(limit) {
        Ok(limit @ 1..=MAX_HITS) => Ok(Purpose::Search { limit, stars, official }),
        _ => Err(ApiError::of(500, ErrorKind::SearchLimit { limit, most: MAX_HITS }, release)),
    }
}

/// The conversation that a request asks for.
#[expect(clippy::wildcard_enum_match_arm, reason = "only requests for a registry come here")]
fn talk_for(release: Release, call: u64, request: Request) -> Result<Talk, ApiError> {
    let at = |host: &str, path: &str| Reference {
        host: host.to_owned(),
        path: path.to_owned(),
        tag: None,
        digest: None,
    };
    let (purpose, image, auth, all) = match request {
        Request::ImagePull { image, all_tags, auth } => (Purpose::Pull, image, auth, all_tags),
        Request::DistributionInspect { image, auth } => (Purpose::Digest, image, auth, false),
        Request::Registry(asked) => match *asked {
            RegistryCall::Push { image, all_tags, auth } => (Purpose::Push, image, auth, all_tags),
            RegistryCall::Login { host, auth } => {
                return Ok(Talk::new(call, Purpose::Login, at(&host, ""), auth, false));
            }
            RegistryCall::Search { term, limit, filters } => {
                if term.contains("://") {
                    let text = "Invalid repository name (ex: \"registry.domain.tld/myrepos\")";
                    return Err(ApiError::new(400, text));
                }
                let (host, term) = api::split_host(&term);
                let purpose = search_for(release, limit, &filters)?;
                return Ok(Talk::new(call, purpose, at(host, term), String::new(), false));
            }
        },
        _ => return Err(ApiError::new(501, "not a request for a registry")),
    };
    let reference = Reference::parse(&image).map_err(|text| ApiError::new(400, text))?;
    let reference = if all { reference } else { reference.with_default_tag() };
    Ok(Talk::new(call, purpose, reference, auth, all))
}

impl Engine {
    /// Begins the conversation that a request asks for.
    pub(in crate::engine) fn pull_call(
        &mut self,
        call: u64,
        request: Request,
    ) -> Option<Result<Response, ApiError>> {
        let begun = talk_for(self.release(), call, request).and_then(|talk| {
            let mut talk = Talk { release: self.release(), ..talk };
            if talk.purpose == Purpose::Push {
                self.find_tags(&mut talk)?;
            }
            let reads = matches!(talk.purpose, Purpose::Pull | Purpose::Digest);
            let known = reads && !talk.all && is_public(&talk.reference.host);
            let next = if known { talk.ask_image() } else { talk.ping() };
            if let Next::Ask(question) = next {
                self.ask_registry(talk, question);
            }
            Ok(())
        });
        begun.err().map(Err)
    }

    fn ask_registry(&mut self, talk: Talk, question: Question) {
        let ticket = self.ticket();
        self.registry_tickets.insert(ticket, talk);
        self.effects.push(EngineEffect::Fetch { ticket, question });
    }

    /// An image came from that repository, or went to it.
    pub(super) fn visit(&mut self, repository: String) {
        self.visited.retain(|other| *other != repository);
        self.visited.push(repository);
    }

    /// A pull or push leaves one event, behind its last tag.
    pub(super) fn tag_done(&mut self, talk: &Talk, action: &str, now: Timestamp) {
        if talk.tags.is_empty() {
            self.image_event(now, action, &talk.asked_name(), &talk.reference.familiar_name());
        }
    }

    /// Does what a conversation needs next.
    pub(super) fn talk_on(&mut self, talk: Talk, said: Said, now: Timestamp, rng: &mut Streams) {
        match said {
            Ok(Next::Ask(question)) => self.ask_registry(talk, question),
            Ok(Next::Wait(us)) => {
                let ticket = self.ticket();
                self.registry_tickets.insert(ticket, talk);
                self.after(now, us, Job::Pull { pull: ticket });
            }
            Ok(Next::Layers(image, us)) if self.takes_base(talk.call, &image, us) => {}
            Ok(Next::Layers(image, layer_us)) => self.begin_pull(talk, image, layer_us, now, rng),
            Ok(Next::Done(response)) => self.done(talk.call, Ok(response)),
            Err(error) => self.done(talk.call, Err(error)),
        }
    }

    /// The registry's answer to a [`EngineEffect::Fetch`].
    pub fn handle_registry(
        &mut self,
        ticket: u64,
        reply: FetchReply,
        now: Timestamp,
        rng: &mut Streams,
    ) {
        let Some(mut talk) = self.registry_tickets.remove(&ticket) else { return };
        let said = match reply {
            FetchReply::Found { image, layer_us } => Ok(talk.found(image, layer_us)),
            FetchReply::Pushed => Ok(talk.ask_manifest()),
            FetchReply::Denied => Err(talk.denied()),
            FetchReply::NoManifest => Err(talk.no_manifest()),
            FetchReply::TooManyPulls => Err(talk.too_many_pulls()),
            FetchReply::Gone { is_denied, note } => {
                // An item reaches the client also where the error becomes a service's warning.
                self.item(talk.call, api::Item::Note(note));
                Err(if is_denied { talk.denied() } else { talk.no_manifest() })
            }
            FetchReply::Unreachable { reason } => {
                Err(talk.unreached("Get", &format!("https://{}/v2/", talk.endpoint()), reason))
            }
            FetchReply::Web { answer, image } => self.hear_web(&mut talk, answer, image, now),
        };
        self.talk_on(talk, said, now, rng);
    }

    fn hear_web(
        &mut self,
        talk: &mut Talk,
        answer: NetAnswer,
        image: Option<Rc<ImageData>>,
        now: Timestamp,
    ) -> Said {
        match talk.step {
            Step::Ping => self.pinged(talk, answer),
            Step::Pull(step) => self.pull_hears(talk, step, answer, image),
            Step::Push(step) => self.push_hears(talk, step, answer, now),
        }
    }

    /// Whether `/etc/docker/certs.d` has that certificate, or its signer, for a registry.
    fn trusts(&self, host: &str, certificate: &Certificate) -> bool {
        let Issuer::Itself(_) = &certificate.issuer else {
            return certificate.flaw(host.split(':').next().unwrap_or_default()).is_none();
        };
        let folder = format!("/etc/docker/certs.d/{host}");
        let names = self.files.list(&folder).unwrap_or_default();
        let mut names = names.iter().filter(|name| name.ends_with(".crt"));
        names.any(|name| {
            let bytes = self.files.read(&format!("{folder}/{name}"));
            bytes.is_ok_and(|bytes| certificate.is_trusted_by(&String::from_utf8_lossy(&bytes)))
        })
    }

    /// TLS is tried first. Only an insecure registry may do without, or with any certificate.
    fn pinged(&mut self, talk: &mut Talk, answer: NetAnswer) -> Said {
        let host = talk.reference.host.clone();
        let (addr, certificate) = match &answer {
            NetAnswer::Http { addr, response, .. } => (&**addr, response.certificate.as_ref()),
            NetAnswer::Refused { addr }
            | NetAnswer::NoAnswer { addr }
            | NetAnswer::Unreachable { addr }
            | NetAnswer::EmptyReply { addr }
            | NetAnswer::Reached { addr, .. } => (&**addr, None),
            NetAnswer::UnknownName { .. }
            | NetAnswer::Addresses { .. }
            | NetAnswer::Name { .. } => ("", None),
        };
        let (public, insecure) = (is_public(&host), self.settings.is_insecure(&host, addr));
        // containerd does without TLS only where a server has answered.
        let falls_back = !talk.is_by_containerd() || matches!(answer, NetAnswer::Http { .. });
        let unsafe_because = match certificate {
            _ if public || !talk.tls => None,
            None if insecure && falls_back => {
                talk.tls = false;
                return Ok(talk.ping());
            }
            None => Some("http: server gave HTTP response to HTTPS client".to_owned()),
            Some(it) if insecure || self.trusts(&host, it) => None,
            Some(_) => Some(ErrorKind::UntrustedCertificate.worded(talk.release)),
        };
        let status = talk.response("Get", answer)?.status;
        if let Some(why) = unsafe_because {
            return Err(talk.unreached("Get", &talk.url, why));
        }
        match talk.purpose {
            Purpose::Pull if talk.all => Ok(talk.ask_tags()),
            Purpose::Pull | Purpose::Digest => Ok(talk.ask_manifest()),
            Purpose::Push => self.push_next_tag(talk),
            Purpose::Login if status == 200 => Ok(Next::Done(Response::Done)),
            Purpose::Login => {
                let (url, why) = (&talk.url, reason(status));
                let text = format!("login attempt to {url} failed with status: {status} {why}");
                Err(ApiError::new(status, text))
            }
            Purpose::Search { limit, stars, official } if host == "docker.io" => {
                let hits =
                    search(talk.release, &talk.reference.path).into_iter().take(limit as usize);
                let hits = hits.filter(|hit| hit.stars >= stars);
                let hits = hits.filter(|hit| official.is_none_or(|wanted| wanted == hit.official));
                let rows = hits.map(|hit| (hit.name, hit.description, hit.stars, hit.official));
                Ok(Next::Done(Response::Search(rows.collect())))
            }
            Purpose::Search { .. } if talk.release >= Release::V29_7 => {
                Err(failure("unexpected status code 404"))
            }
            Purpose::Search { .. } => Err(failure("Unexpected status code 404")),
        }
    }
}

/// The domains of registries that exist, and that the lab lacks.
const CLOUDS: [&str; 11] = [
    "amazonaws.com",
    "azurecr.io",
    "ecr.aws",
    "gcr.io",
    "gitlab.com",
    "icr.io",
    "jfrog.io",
    "ocir.io",
    "pkg.dev",
    "registry.digitalocean.com",
    "registry.heroku.com",
];

/// Without this note, "no such host" would send a person looking for a typo.
fn note_on_cloud(host: &str) -> Option<api::Note> {
    let is_in = |domain: &str| host == domain || host.ends_with(&format!(".{domain}"));
    let instead = api::note!("note.image.cloud");
    CLOUDS.into_iter().any(is_in).then(|| api::not_modelled_but(host, instead))
}
