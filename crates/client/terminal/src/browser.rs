//! The learner's small browser: its page, its way back and its cookies.
//!
//! It stands outside the cluster, and every request that it makes is one of the lab. It is part of
//! the workbench, so undo, a reload and a link bring its page back.
//!
//! **Invariant:** it asks only the lab's machines.
//!
//! **Left out:** a cache, and the attributes of cookies.

mod address;
mod parts;

pub use address::Address;

use crate::action_queue::Asker;
use crate::workbench::Workbench;
use api::Timestamp;
use lab::request_trace::{Occasion, RequestTrace, Station};
use lab::{HttpOutcome, HttpReply, Origin, RequestId};
use os::connection::Pool;
pub use os::tls::Flaw;
use os::tls::Hello;
use os::{HttpRequest, HttpResponse};
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};
use support::Rc;

/// The most redirections that one visit follows.
const REDIRECTIONS: u32 = 10;
/// The most pages that "back" leads to.
const BEHIND: usize = 20;
/// The most bytes of a page, or of one of its parts, that are kept.
const MAX: usize = 512 * 1024;

/// Chromium keeps an idle connection for so many seconds (`kUsedIdleSocketTimeout`).
const IDLE_S: u32 = 300;

/// What a person does in the browser.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Browse {
    /// An address is typed, or a port is clicked.
    Open(String),
    /// A link of the page is followed, or a form is sent by GET. The address may be relative.
    Follow(String),
    /// A form is sent by POST.
    Post {
        /// Its action, which may be relative.
        to: String,
        /// Its fields, encoded as in an address.
        form: String,
    },
    /// The page is asked for again.
    Reload,
    /// The page before this one is asked for again.
    Back,
    /// The certificate of the page's host is taken in spite of its flaw.
    Trust,
    /// The page is asked for again, on a new connection.
    Reconnect,
}

/// What the browser shows.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Page {
    /// The text of the address line.
    pub address: String,
    /// There is a page before this one.
    pub has_back: bool,
    /// An answer is still to come. Until then the content is that of the page before.
    pub loading: bool,
    /// The page came on a kept connection, from one of several tasks that a balancer has.
    pub stays_with_task: bool,
    /// What came.
    pub content: Content,
}

/// The content of a page.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum Content {
    /// Nothing has come yet.
    #[default]
    Blank,
    /// A server has answered.
    Document {
        /// The status of the answer.
        status: u16,
        /// The document.
        file: File,
        /// The style sheets and pictures that it names and that the lab has.
        parts: Vec<File>,
    },
    /// There is no document.
    Failed(Failure),
}

/// Something that a server has sent.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct File {
    /// Its address, as the document writes it; empty for the document itself.
    pub name: String,
    /// Its media type, without parameters.
    pub kind: String,
    /// Its content.
    pub bytes: Vec<u8>,
    /// What the lab says about it.
    pub notes: Vec<api::Note>,
}

/// Why there is no document.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Failure {
    /// The text is no address of a web page.
    NoAddress,
    /// The address names no machine of the lab.
    Outside,
    /// The address begins with `https`, and the server speaks no TLS.
    NoTls,
    /// The server's certificate has a flaw.
    Certificate(Flaw),
    /// Nothing listens on the port.
    Refused,
    /// The time was over before an answer came.
    NoAnswer,
    /// The connection ended without an answer.
    Empty,
    /// The redirections do not end.
    Loops,
    /// The answer is larger than the browser keeps.
    TooLarge,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Browser {
    page: Rc<Page>,
    at: Option<Address>,
    behind: Vec<Address>,
    /// By host, and then by name.
    cookies: BTreeMap<String, BTreeMap<String, String>>,
    /// Hosts whose certificates the person has accepted.
    trusted: BTreeSet<String>,
    /// The requests of the present visit that have no answer yet.
    awaited: Vec<(RequestId, Awaited)>,
    /// The connections on which documents came.
    pool: Pool,
}

#[derive(Clone, Debug, PartialEq)]
enum Awaited {
    /// The document, after so many redirections.
    Document(u32),
    /// A part, by its address in the document.
    Part(String),
}

impl File {
    fn of(name: String, response: &HttpResponse) -> Self {
        let kind = response.content_type.split(';').next().unwrap_or_default();
        let (bytes, notes) = (response.body.clone(), response.notes.clone());
        Self { name, kind: kind.trim().to_ascii_lowercase(), bytes, notes }
    }
}

fn stays_with_task(trace: &RequestTrace) -> bool {
    let has_choice = |station: &Station| matches!(station, Station::Balancer(own) if own.tasks > 1);
    trace.is_reused && trace.legs.iter().any(|leg| has_choice(&leg.to))
}

impl Workbench {
    /// What the small browser shows.
    #[must_use]
    pub const fn page(&self) -> &Rc<Page> {
        &self.browser.page
    }

    pub(crate) fn browse(&mut self, browse: Browse) {
        let browser = &mut self.browser;
        let (text, form) = match browse {
            Browse::Reload => return browser.at.clone().map_or((), |to| self.visit(to, None, 0)),
            Browse::Back => return browser.behind.pop().map_or((), |to| self.visit(to, None, 0)),
            Browse::Trust => {
                browser.trusted.extend(browser.at.as_ref().map(|at| at.host.clone()));
                return self.browse(Browse::Reload);
            }
            Browse::Reconnect => {
                browser.pool = Pool::default();
                return self.browse(Browse::Reload);
            }
            Browse::Open(text) => (Address::typed(&text), None),
            Browse::Follow(to) => (to, None),
            Browse::Post { to, form } => (to, Some(form)),
        };
        let to = Address::of(&text, browser.at.as_ref());
        if browser.at.as_ref() != to.as_ref().ok() {
            browser.behind.extend(browser.at.take());
            browser.behind.drain(..browser.behind.len().saturating_sub(BEHIND));
        }
        match to {
            Ok(to) => self.visit(to, form, 0),
            Err(failure) => self.show(text, Content::Failed(failure)),
        }
    }

    fn visit(&mut self, to: Address, form: Option<String>, redirections: u32) {
        self.browser.at = Some(to.clone());
        if !self.is_of_the_lab(&to) {
            return self.show(to.to_string(), Content::Failed(Failure::Outside));
        }
        self.show(to.to_string(), self.browser.page.content.clone());
        let mut request = self.request_for(&to, "text/html,*/*;q=0.8");
        if let Some(form) = form {
            "POST".clone_into(&mut request.method);
            request.headers.set("Content-Type", "application/x-www-form-urlencoded");
            request.body = form.into_bytes();
        }
        self.fetch(&to, request, Awaited::Document(redirections));
    }

    fn is_of_the_lab(&self, to: &Address) -> bool {
        self.lab.resolve(&to.host).is_some() || self.lab.look_up(&to.host).is_some()
    }

    fn hello(&self, to: &Address) -> Option<Hello> {
        to.is_secure.then(|| Hello::new(&to.host, self.browser.trusted.contains(&to.host)))
    }

    /// Another page is shown, and nothing is awaited for the one before it.
    fn show(&mut self, address: String, content: Content) {
        let has_back = !self.browser.behind.is_empty();
        self.browser.awaited.clear();
        self.browser.page = Rc::new(Page { address, has_back, content, ..Page::default() });
    }

    fn request_for(&self, to: &Address, accept: &str) -> HttpRequest {
        let mut request = HttpRequest::get(&to.host, to.port, &to.path);
        request.tls = self.hello(to);
        request.headers.set("User-Agent", "Mozilla/5.0 (Enxame)");
        request.headers.set("Accept", accept);
        if let Some(cookies) = self.browser.cookies.get(&to.host) {
            let all: Vec<_> = cookies.iter().map(|(name, it)| format!("{name}={it}")).collect();
            request.headers.set("Cookie", &all.join("; "));
        }
        request
    }

    fn fetch(&mut self, to: &Address, mut request: HttpRequest, awaited: Awaited) {
        let is_document = matches!(awaited, Awaited::Document(_));
        // The parts of a page share the connection of its document, which stays in the pool.
        let pool =
            if is_document { &mut self.browser.pool } else { &mut self.browser.pool.clone() };
        let idle = pool.take(&to.host, to.port);
        request.connection = idle.filter(|idle| !idle.is_idle_for(IDLE_S, self.now()));
        let id = self.lab.request_with(Origin::Outside, &to.host, to.port, request);
        if is_document {
            self.lab.watch_request(id, Occasion::Browser(self.now()));
        }
        self.requests.insert(id, Asker::Browser { at: self.now() });
        self.browser.awaited.push((id, awaited));
        Rc::make_mut(&mut self.browser.page).loading = true;
    }

    /// Takes the reply to one of the browser's requests. Returns true for a document.
    pub(crate) fn browsed(&mut self, id: RequestId, reply: &HttpReply, at: Timestamp) -> bool {
        let awaited = &mut self.browser.awaited;
        let Some(place) = awaited.iter().position(|(own, _)| *own == id) else { return false };
        let response = match reply.outcome {
            HttpOutcome::Ok { .. } => reply.response.as_ref().ok_or(Failure::Empty),
            HttpOutcome::Empty => Err(Failure::Empty),
            HttpOutcome::Refused => Err(Failure::Refused),
            HttpOutcome::NoAnswer | HttpOutcome::Unreachable => Err(Failure::NoAnswer),
            HttpOutcome::UnknownHost | HttpOutcome::Outside => Err(Failure::Outside),
        };
        let fits = |response: &&HttpResponse| response.body.len() <= MAX;
        let response = response.and_then(|it| Some(it).filter(fits).ok_or(Failure::TooLarge));
        match awaited.remove(place).1 {
            Awaited::Document(redirections) => {
                let hello = self.browser.at.as_ref().and_then(|to| self.hello(to));
                self.map_request(reply, hello.as_ref(), at, None);
                let failure = response.and_then(|it| self.take_document(it, redirections)).err();
                if let Some(failure) = failure {
                    self.show(self.browser.page.address.clone(), Content::Failed(failure));
                }
                Rc::make_mut(&mut self.browser.page).stays_with_task =
                    failure.is_none() && reply.trace.as_deref().is_some_and(stays_with_task);
                true
            }
            Awaited::Part(name) => {
                let page = Rc::make_mut(&mut self.browser.page);
                page.loading = !awaited.is_empty();
                if let (Content::Document { parts, .. }, Ok(sent)) = (&mut page.content, response) {
                    parts.extend((sent.status == 200).then(|| File::of(name, sent)));
                }
                false
            }
        }
    }

    fn take_document(&mut self, sent: &HttpResponse, redirections: u32) -> Result<(), Failure> {
        let at = self.browser.at.clone().ok_or(Failure::NoAddress)?;
        if self.hello(&at).is_some_and(|hello| !hello.accepts(sent.certificate.as_ref())) {
            let flaw = sent.certificate.as_ref().and_then(|it| it.flaw(&at.host));
            return Err(flaw.map_or(Failure::NoTls, Failure::Certificate));
        }
        self.browser.pool.keep(sent);
        let cookie = sent.headers.get("Set-Cookie").split(';').next().unwrap_or_default();
        if let Some((name, value)) = cookie.split_once('=') {
            let of_host = self.browser.cookies.entry(at.host.clone()).or_default();
            of_host.insert(name.trim().to_owned(), value.to_owned());
        }
        let location = sent.headers.get("Location");
        if (300..400).contains(&sent.status) && !location.is_empty() {
            if redirections == REDIRECTIONS {
                return Err(Failure::Loops);
            }
            self.visit(Address::of(location, Some(&at))?, None, redirections + 1);
            return Ok(());
        }
        let file = File::of(String::new(), sent);
        let is_html = file.kind == "text/html";
        let named = if is_html { parts::named(&file.bytes) } else { Vec::new() };
        let content = Content::Document { status: sent.status, file, parts: Vec::new() };
        self.show(at.to_string(), content);
        for name in named {
            let to = Address::of(&name, Some(&at)).ok();
            if let Some(to) = to.filter(|to| self.is_of_the_lab(to)) {
                self.fetch(&to, self.request_for(&to, "*/*"), Awaited::Part(name));
            }
        }
        Ok(())
    }
}
