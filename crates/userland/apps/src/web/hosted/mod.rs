//! Apps that need a database or a cache, such as n8n and WordPress. One mechanism plays them all:
//! it logs into what the app's row of the `table` needs, fails as the row says, and then serves
//! the row's few pages. A page that reads the database asks it again for each request.
//! WordPress lists the titles in `wp_posts`, and offers its installer where that table is missing.
//!
//! **Left out:** what the apps do; their own files and SQLite; options on the command line in place
//! of variables; a configuration that an installation has written; n8n's end when Redis goes away
//! later.

mod login;
mod row;
mod table;

use super::front::{HTML, hung_up, path_of, response};
use super::page::{PAGE_US, answer, list_page, stand_in_page};
use crate::profile::Profile;
use crate::program::{Cx, Program, first_word, put, write};
use crate::{Input, Reaction};
use api::{SECOND_US, Timestamp};
use login::{Failure, Login};
use os::{FileTree, HttpRequest, HttpResponse, NetAnswer};
use row::{Need, Outcome, Role, Software};
use table::SOFTWARE;

/// An app gives a silent server so long.
const PATIENCE_US: u64 = 20 * SECOND_US;

/// Writes an app into an image. Returns false if the table does not have it.
pub(super) fn install(name: &str, version: &str, tree: &mut FileTree) -> bool {
    let Some(software) = SOFTWARE.iter().find(|it| it.name == name) else { return false };
    software
        .programs
        .iter()
        .for_each(|path| put(tree, path, &format!("web hosted {name} {version}")));
    if let Some((path, script)) = software.entry {
        crate::install("psql", "", tree);
        write(tree, path, script);
        let _set = tree.set_mode(path, 0o755, Timestamp(0));
    }
    true
}

/// A running app.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Hosted {
    /// Its place in the table, and that of its role.
    software: u8,
    role: u8,
    version: String,
    stage: Startup,
    ports: Vec<u16>,
    /// Requests whose pages wait for a server.
    open: Vec<Open>,
}

#[derive(Clone, Debug, PartialEq)]
enum Startup {
    /// It waits for the server of a need. The timer ends its patience.
    Asking {
        attempt: Attempt,
        question: u64,
        is_creating: bool,
    },
    /// It pauses after a failure.
    Failed(Attempt),
    /// It has what it needs. The timer ends its start.
    Starting,
    Serving,
}

#[derive(Clone, Copy, Debug, Default, PartialEq)]
struct Attempt {
    /// The place of the need among those of the role.
    need: u8,
    failures: u32,
    has_created: bool,
}

#[derive(Clone, Debug, PartialEq)]
struct Open {
    number: u64,
    request: HttpRequest,
    need: u8,
    question: u64,
}

impl Hosted {
    pub(super) fn new(about: &str) -> Option<Self> {
        let (name, version) = first_word(about);
        let software = SOFTWARE.iter().position(|it| it.name == name)?.try_into().ok()?;
        let (version, stage) = (version.to_owned(), Startup::Starting);
        Some(Self { software, role: 0, version, stage, ports: Vec::new(), open: Vec::new() })
    }

    fn software(&self) -> &'static Software {
        &SOFTWARE[usize::from(self.software)]
    }

    fn role(&self) -> &'static Role {
        &self.software().roles[usize::from(self.role)]
    }

    fn need(&self, at: u8) -> &'static Need {
        &self.role().needs[usize::from(at)]
    }

    /// The first need from that place on that the variables switch on.
    fn next_need(&self, cx: &Cx<'_>, from: u8, wanted: fn(&Need) -> bool) -> Option<u8> {
        let mut needs = (0..).zip(self.role().needs).skip(from.into());
        needs
            .find(|(_, need)| wanted(need) && cx.situation(&self.version).holds(&need.when))
            .map(|(at, _)| at)
    }

    fn start(&mut self, cx: &mut Cx<'_>) {
        let args = cx.args();
        let is_said = |word: &&str| match *word {
            "" => args.iter().all(|arg| arg.starts_with('-') && arg != "--version"),
            word => args.iter().any(|arg| arg == word),
        };
        let mut roles = (0..).zip(self.software().roles);
        let Some((at, role)) = roles.find(|(_, role)| role.words.iter().any(is_said)) else {
            cx.complain(api::not_modelled(cx.argv.join(" ")));
            return cx.exit(1);
        };
        self.role = at;
        match role.demands.iter().find(|(demand, _)| !cx.situation(&self.version).holds(demand)) {
            Some((_, complaint)) => cx.fail(1, format!("{complaint}\n")),
            None => self.go_on(cx, 0),
        }
    }

    /// Turns to the needs from that place on, or else begins the last part of its start.
    fn go_on(&mut self, cx: &mut Cx<'_>, from: u8) {
        match self.next_need(cx, from, |_| true) {
            Some(need) => self.ask(cx, Attempt { need, ..Attempt::default() }, false),
            None => {
                self.stage = Startup::Starting;
                cx.sleep(self.role().seconds * SECOND_US);
            }
        }
    }

    fn ask(&mut self, cx: &mut Cx<'_>, attempt: Attempt, is_creating: bool) {
        let login = Login::of(cx, self.need(attempt.need));
        if login.is_malformed {
            return self.heard(cx, attempt, Some(Failure::BadAddress));
        }
        cx.sleep(PATIENCE_US);
        let question = cx.ask(if is_creating { login.create() } else { login.first() });
        self.stage = Startup::Asking { attempt, question, is_creating };
    }

    /// Takes the answer to a statement of its start.
    fn heard(&mut self, cx: &mut Cx<'_>, attempt: Attempt, failure: Option<Failure>) {
        let need = self.need(attempt.need);
        let failure = match failure {
            None => return self.go_on(cx, attempt.need + 1),
            Some(Failure::NoDatabase(_)) if need.creates && !attempt.has_created => {
                return self.ask(cx, Attempt { has_created: true, ..attempt }, true);
            }
            Some(failure) => failure,
        };
        let complaint = Login::of(cx, need).complaint(&failure);
        if !complaint.is_empty() {
            cx.err(complaint + "\n");
        }
        match need.outcome {
            Outcome::Ends { seconds, .. } => {
                self.stage = Startup::Failed(Attempt { failures: attempt.failures + 1, ..attempt });
                cx.sleep(seconds * SECOND_US);
            }
            Outcome::Breaks | Outcome::GoesOn => self.go_on(cx, attempt.need + 1),
        }
    }

    fn ring(&mut self, cx: &mut Cx<'_>) {
        match self.stage {
            Startup::Asking { attempt, .. } => {
                self.heard(cx, attempt, Some(Failure::Silent(String::new())))
            }
            Startup::Failed(attempt) => match self.need(attempt.need).outcome {
                Outcome::Ends { tries, status, .. } if attempt.failures >= tries => cx.exit(status),
                Outcome::Ends { .. } | Outcome::Breaks | Outcome::GoesOn => {
                    self.ask(cx, attempt, false)
                }
            },
            Startup::Starting => self.begin_to_serve(cx),
            Startup::Serving => {}
        }
    }

    fn begin_to_serve(&mut self, cx: &mut Cx<'_>) {
        let role = self.role();
        self.ports = role
            .ports
            .iter()
            .filter_map(|port| cx.situation("").value(*port).parse().ok())
            .collect();
        let port = self.ports.first().map(u16::to_string).unwrap_or_default();
        for line in role.ready.replace("{v}", &self.version).replace("{port}", &port).lines() {
            cx.out(format!("{line}\n"));
        }
        if role.is_job {
            return cx.exit(0);
        }
        cx.complain(self.remark());
        self.stage = Startup::Serving;
    }

    /// What page and log say about the lab's part in this app.
    fn remark(&self) -> api::Note {
        let what = api::note!("note.stand-in.app", name = self.software().name);
        api::not_modelled_but(what, api::note!("note.stand-in.checks"))
    }

    /// Goes on with a request, whose page has the needs before that place behind it.
    fn serve(&mut self, cx: &mut Cx<'_>, number: u64, request: HttpRequest, from: u8) {
        let path = path_of(&request);
        let page = self
            .role()
            .pages
            .iter()
            .find(|it| it.path.trim_end_matches('/') == path.trim_end_matches('/'));
        let is_read = |need: &Need| !matches!(need.outcome, Outcome::GoesOn);
        let need = self.next_need(cx, from, is_read).filter(|_| page.is_some_and(|it| it.reads));
        let sent = match (need, page) {
            (Some(need), _) => {
                let question = cx.ask(Login::of(cx, self.need(need)).query().caused_by(&request));
                return self.open.push(Open { number, request, need, question });
            }
            (None, Some(page)) if page.body.starts_with('{') => self.page(200, page.body),
            (None, Some(page)) => stand_in_page(&request, page.body, self.remark()),
            (None, None) => {
                let body = format!("Cannot GET {}\n", super::html::escaped(&path));
                os::HttpResponse { notes: vec![self.remark()], ..response(404, HTML, &body) }
            }
        };
        cx.reply(number, answer(&request, sent, PAGE_US));
    }

    fn page(&self, status: u16, body: &str) -> HttpResponse {
        let kind = if body.starts_with('{') { "application/json" } else { HTML };
        response(status, kind, &(body.replace("{v}", &self.version) + "\n"))
    }

    fn hear(&mut self, cx: &mut Cx<'_>, number: u64, heard: &NetAnswer) {
        if let Startup::Asking { attempt, question, is_creating } = self.stage
            && question == number
        {
            match is_creating {
                true => self.ask(cx, attempt, false),
                false => self.heard(cx, attempt, Failure::of(heard)),
            }
        } else if let Some(at) = self.open.iter().position(|open| open.question == number) {
            let Open { number, request, need, .. } = self.open.remove(at);
            let listing = self.role().listing.filter(|_| path_of(&request) == "/");
            if let (Some(title), Some(Ok(rows))) = (listing, crate::data::reply_text(heard)) {
                return cx.reply(number, answer(&request, list_page(title, &rows), PAGE_US));
            }
            match Failure::of(heard) {
                None | Some(Failure::NoTable) => return self.serve(cx, number, request, need + 1),
                Some(Failure::Other(error)) => cx.err(error + "\n"),
                Some(_) => {}
            }
            let (status, body) = self.role().broken;
            cx.reply(number, answer(&request, self.page(status, body), PAGE_US));
        }
    }
}

impl Program for Hosted {
    #[expect(clippy::wildcard_enum_match_arm, reason = "it asked for nothing else")]
    fn resume(&mut self, cx: &mut Cx<'_>, input: Input) {
        match input {
            Input::Start => self.start(cx),
            Input::Timer => self.ring(cx),
            Input::Net(number, answer) => self.hear(cx, number, &answer),
            Input::Request(number, _, request) => match hung_up(&request, None) {
                Some(outcome) => cx.reply(number, outcome),
                None => self.serve(cx, number, request, 0),
            },
            _ => {}
        }
    }

    fn profile(&self, _: &Cx<'_>) -> Option<(&'static Profile, String)> {
        Some((self.software().profile, self.version.clone()))
    }

    fn ports(&self) -> Vec<u16> {
        self.ports.clone()
    }

    fn megabytes(&self) -> u32 {
        self.software().megabytes
    }

    fn signal(&self, number: i32) -> Option<Reaction> {
        (self.software().on_signal)(number)
    }
}
