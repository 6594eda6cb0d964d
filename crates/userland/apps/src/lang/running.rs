//! A script or a server while it runs: its start, its requests and its timers.
//!
//! Each of these is a job with a journal. A job is read until it has a question, and is read
//! again when the answer has come.

use super::read::{self, has};
use super::read::{Address, Journal, Language, Listens, Question, Reader, Script, Stop, Variables};
use super::texts::{TEXTS, end_as, not_run, say, say_as};
use super::{morgan, own_address, pages};
use crate::program::Cx;
use crate::web::effort;
use crate::{Input, Reaction};
use api::Timestamp;
use os::net::{HttpOutcome, HttpRequest, HttpResponse, NetRequest};
use os::printed;

/// The servers that end in order at a signal.
const ORDERLY: &[&str] =
    &["gunicorn", "uvicorn", "serve", "http-server", "apache", "fpm", "sinatra", "aspnet"];

/// Requests that wait at once.
const JOBS: usize = 64;

/// The least pause for each step of the reading before it, microseconds: a source that never
/// rests does not hold up the lab.
const STEP_US: u64 = 50;

/// How long an interpreter waits for a pipe to bring something, microseconds.
const PIPE_US: u64 = 200_000;

/// How often nodemon looks at the files of an app that has ended, microseconds.
const WATCH_US: u64 = 2_000_000;

#[derive(Clone, Debug, PartialEq)]
#[allow(clippy::large_enum_variant, reason = "nearly every cause is a request")]
enum Cause {
    Start,
    Request(u64, HttpRequest),
    Timer(u8),
    /// A look at the files.
    Watch,
}

#[derive(Clone, Debug, PartialEq)]
struct Job {
    cause: Cause,
    journal: Journal,
    /// The number of its question to the network.
    asked: Option<u64>,
    /// The end of its pause.
    wakes: Option<Timestamp>,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Running {
    /// Without path and text there is no source, only files to serve.
    pub(super) script: Script,
    /// The server's name among the texts; empty while there is none.
    pub(super) framework: String,
    host: String,
    pub(super) takes_ipv6: bool,
    port: u16,
    /// A folder that is served at `/`.
    pub(super) root: String,
    /// Its `index.html` answers every path that has no file.
    pub(super) one_page: bool,
    pub(super) is_quiet: bool,
    pub(super) access_log: Option<morgan::Format>,
    /// The watcher that reloads a changed source: `nodemon` or `flask`.
    pub(super) watcher: String,
    /// The source comes on standard input.
    reads_input: bool,
    watched: Vec<(String, Option<Timestamp>)>,
    is_listening: bool,
    has_noted: bool,
    handles_term: bool,
    start: Journal,
    kept: Variables,
    jobs: Vec<Job>,
}

impl Job {
    fn new(cause: Cause) -> Self {
        Self { cause, journal: Journal::default(), asked: None, wakes: None }
    }

    fn after(cause: Cause, now: Timestamp, us: u64) -> Self {
        Self { wakes: Some(Timestamp(now.0.saturating_add(us))), ..Self::new(cause) }
    }
}

fn modified(cx: &Cx<'_>, path: &str) -> Option<Timestamp> {
    cx.files.stat(&super::whole(cx, path)).ok().map(|stat| stat.modified)
}

impl Running {
    pub(super) fn of_file(language: Language, version: &str, path: &str, args: &[String]) -> Self {
        let (version, path, arguments) = (version.to_owned(), path.to_owned(), args.to_vec());
        let script = Script { language, version, path, arguments, ..Script::default() };
        Self { script, ..Self::default() }
    }

    /// An empty source stands for one that was too long.
    pub(super) fn of_text(language: Language, name: &str, source: &str, args: &[String]) -> Self {
        let mut running = Self::of_file(language, "", name, args);
        running.script.text = Some(source.to_owned());
        running
    }

    /// An interpreter without a script.
    pub(super) fn of_input(language: Language, version: &str) -> Self {
        Self { reads_input: true, ..Self::of_file(language, version, "<stdin>", &[]) }
    }

    pub(super) fn of_version(mut self, version: &str) -> Self {
        version.clone_into(&mut self.script.version);
        self
    }

    /// Makes it a server. What the address does not say is as the framework has it.
    pub(super) fn serving(mut self, framework: &str, address: &Address) -> Self {
        self.bind(framework, address);
        self
    }

    fn bind(&mut self, framework: &str, address: &Address) {
        let usual = Address::parse(pages::about(framework).0);
        framework.clone_into(&mut self.framework);
        self.host = address.host.clone().or(usual.host).unwrap_or_default();
        self.takes_ipv6 = match (framework, self.host.as_str()) {
            // Go, Java and Apache open both families for any address, and Node if it is given none.
            ("go" | "gin" | "java" | "spring" | "apache", "0.0.0.0") => true,
            ("node" | "express" | "serve" | "next", _) if address.host.is_none() => true,
            (_, host) => host.parse::<std::net::Ipv4Addr>().is_err(),
        };
        self.port = address.port.or(usual.port).unwrap_or(0);
    }

    pub(super) fn port(&self) -> Option<u16> {
        self.is_listening.then_some(self.port)
    }

    pub(super) fn signal(&self, number: i32) -> Option<Reaction> {
        let orderly = self.handles_term || ORDERLY.contains(&self.framework.as_str());
        Some(Reaction::Ends(match (number, self.script.language) {
            (28, _) if self.framework == "apache" => 0,
            (2 | 3 | 15, _) if orderly => 0,
            (2 | 15, _) if self.watcher == "nodemon" => 128 + number,
            (15, _) if !self.watcher.is_empty() => 0,
            (2, Language::Python) if self.is_listening => 0,
            (2, Language::Python) => 130,
            (2 | 15, Language::Go) => 2,
            (2 | 15, Language::Java | Language::Sharp | Language::Ruby) => 128 + number,
            _ => return None,
        }))
    }

    pub(super) fn resume(&mut self, cx: &mut Cx<'_>, input: Input) {
        match input {
            Input::Start if self.reads_input && cx.place.tty => {
                let (what, instead) =
                    (api::note!("note.lang.prompt"), api::note!("note.lang.any-key"));
                cx.complain(api::not_modelled_but(what, instead));
            }
            // without a standard input only a shell's pipe can bring a source
            Input::Start if self.reads_input && !cx.place.stdin => cx.sleep(PIPE_US),
            Input::Timer if self.reads_input && self.script.text.is_none() => cx.exit(0),
            Input::Start if self.reads_input => {}
            Input::Start => self.work(cx, Job::new(Cause::Start)),
            Input::Stdin(bytes) if self.reads_input && !cx.place.tty => {
                let source = self.script.text.get_or_insert_default();
                if source.len() + bytes.len() > read::LONGEST {
                    cx.complain(not_run("<stdin>:1"));
                    cx.exit(0);
                } else {
                    source.push_str(&String::from_utf8_lossy(&bytes));
                }
            }
            Input::Eof if self.reads_input && self.script.text.is_some() => {
                self.reads_input = false;
                self.work(cx, Job::new(Cause::Start));
            }
            Input::Stdin(_) | Input::Eof if self.reads_input => cx.exit(0),
            Input::Request(number, _, request) => self.take(cx, number, request),
            Input::Net(number, answer) => {
                if let Some(at) = self.jobs.iter().position(|job| job.asked == Some(number)) {
                    let mut job = self.jobs.remove(at);
                    job.journal.entries.push(read::entry(&answer));
                    if let Cause::Request(_, request) = &mut job.cause {
                        request.effort = effort::after(request.effort, &answer);
                    }
                    self.work(cx, job);
                }
            }
            Input::Timer => {
                let now = cx.now;
                while let Some(at) =
                    self.jobs.iter().position(|job| job.wakes.is_some_and(|it| it <= now))
                {
                    let job = self.jobs.remove(at);
                    self.work(cx, job);
                }
            }
            Input::Stdin(_)
            | Input::Eof
            | Input::Interrupt
            | Input::Signal(_)
            | Input::File(..)
            | Input::Facts(..)
            | Input::Docker(..) => return,
        }
        if let Some(next) = self.jobs.iter().filter_map(|job| job.wakes).min() {
            cx.sleep(next.0.saturating_sub(cx.now.0));
        }
    }

    pub(super) fn is_loopback_only(&self) -> bool {
        self.host.starts_with("127.") || self.host == "localhost"
    }

    fn take(&mut self, cx: &mut Cx<'_>, number: u64, request: HttpRequest) {
        if self.jobs.len() >= JOBS {
            return cx.reply(number, HttpOutcome::Refused);
        }
        if self.framework == "fpm"
            || !has("GET HEAD POST PUT PATCH DELETE OPTIONS", &request.method)
        {
            return cx.reply(number, HttpOutcome::EmptyReply);
        }
        // a watcher looks when somebody asks: a lab at rest has no timers
        self.reload(cx);
        if self.is_listening {
            self.work(cx, Job::new(Cause::Request(number, request)));
        } else {
            cx.reply(number, HttpOutcome::Refused);
        }
    }

    /// Restarts the app if a source has changed.
    fn reload(&mut self, cx: &mut Cx<'_>) -> bool {
        let changed = self.watched.iter().find(|(path, then)| modified(cx, path) != *then);
        let Some((path, _)) = changed.filter(|_| !self.watcher.is_empty()) else { return false };
        let script = self.script.path.trim_start_matches(&format!("{}/", cx.place.cwd));
        say_as(cx, &self.watcher, printed!("reloads", path, script));
        self.drop_jobs(cx);
        self.kept.clear();
        if self.watcher == "nodemon" {
            self.is_listening = false;
            self.framework.clear();
        }
        self.work(cx, Job::new(Cause::Start));
        true
    }

    /// Reads the source for a job.
    fn work(&mut self, cx: &mut Cx<'_>, mut job: Job) {
        let (mut script, mut start) = (self.script.clone(), self.start.clone());
        let has_source = !script.path.is_empty();
        match &job.cause {
            Cause::Watch if self.reload(cx) => return,
            Cause::Watch => return self.jobs.push(Job::after(Cause::Watch, cx.now, WATCH_US)),
            Cause::Request(number, request) if !has_source => {
                match pages::php_page(cx, self, request) {
                    Some(page) => script.path = page,
                    None => {
                        let page = pages::of_root(cx, self, request);
                        return self.respond(cx, (*number, request), page);
                    }
                }
                start = std::mem::take(&mut job.journal);
            }
            Cause::Start if !has_source => return self.listen(cx),
            Cause::Start => start = std::mem::take(&mut job.journal),
            Cause::Request(..) | Cause::Timer(_) => {}
        }
        let mut reader = Reader::new(cx, &script, start);
        if let (Cause::Request(_, request), false) = (&job.cause, has_source) {
            reader.asked(request);
        }
        let mut result = reader.start();
        let timers = reader.timers();
        if has_source && job.cause != Cause::Start {
            let scopes = reader.go_on(std::mem::take(&mut job.journal), &self.kept);
            result = match &job.cause {
                Cause::Request(number, request) => {
                    if let Some(file) = pages::of_folders(reader.cx, &reader.folders, request) {
                        return self.respond(cx, (*number, request), file);
                    }
                    reader.answer(request, &self.framework)
                }
                Cause::Timer(timer) => reader.ring(usize::from(*timer)),
                Cause::Start | Cause::Watch => Ok(()),
            };
            if !matches!(result, Err(Stop::Asks(_))) {
                self.kept = reader.variables(scopes);
            }
        }
        if job.cause == Cause::Start {
            self.started(&mut reader, &result);
        }
        self.settle(&mut reader, job, result, timers);
    }

    /// Does what a job's reading has ended with. `timers` are those that the start has set.
    fn settle(
        &mut self,
        reader: &mut Reader<'_, '_>,
        mut job: Job,
        mut result: Result<(), Stop>,
        timers: Vec<(u64, bool)>,
    ) {
        let least_us = reader.spent() * STEP_US;
        let (file, line) = reader.place();
        let has_source = !self.script.path.is_empty();
        if let Cause::Request(number, request) = &mut job.cause {
            let spent = u32::try_from(reader.spent()).unwrap_or(u32::MAX);
            request.effort = request.effort.saturating_add(spent.max(effort::LEAST));
            if let Err(Stop::Asks(Question::Net(question))) = &mut result
                && let NetRequest::Http { request: onward, .. } = &mut **question
            {
                onward.effort = request.effort;
                if let Some(refusal) = effort::refusal(request) {
                    return self.respond(reader.cx, (*number, request), refusal);
                }
            }
        }
        match (result, &job.cause) {
            (Err(Stop::Asks(question)), _) => {
                (job.journal, job.asked, job.wakes) =
                    (std::mem::take(&mut reader.journal), None, None);
                match question {
                    Question::Net(mut onward) => {
                        if let Cause::Request(_, served) = &job.cause {
                            *onward = onward.caused_by(served);
                        }
                        job.asked = Some(reader.cx.ask(*onward));
                    }
                    Question::Pause(us) => {
                        job.journal.entries.push(String::new());
                        job.wakes =
                            Some(Timestamp(reader.cx.now.0.saturating_add(us.max(least_us))));
                    }
                }
                self.jobs.push(job);
            }
            (Err(Stop::Exit(status)), _) if has_source => {
                self.jobs.push(job);
                self.finish(reader.cx, status);
            }
            (result, Cause::Request(number, request)) => {
                let path = reader.files().into_iter().next().unwrap_or_default();
                let mut reply = std::mem::take(&mut reader.reply);
                reply.is_unknown |= matches!(result, Err(Stop::Unreadable));
                // any call of a page of PHP may print
                reply.is_unknown |= !has_source && reader.unread().is_some();
                reply.place = Some(reader.place_of_reply());
                if let Err(Stop::Raise(error)) = result {
                    self.complain(reader.cx, [&file, &line, &error]);
                    reply = read::Reply { status: Some(500), ..read::Reply::default() };
                }
                let cookie =
                    reply.drops_cookie.then(|| api::without_effect(api::note!("note.lang.cookie")));
                let mut response = pages::of_reply(reader.cx, self, (request, &path), reply);
                response.notes.extend(cookie);
                self.respond(reader.cx, (*number, request), response);
            }
            (Err(Stop::Raise(error)), _) => {
                self.complain(reader.cx, [&file, &line, &error]);
                if TEXTS.variant("fails", &[&self.framework]).is_none() || self.is_listening {
                    self.finish(
                        reader.cx,
                        if self.script.language == Language::Go { 2 } else { 1 },
                    );
                } else {
                    end_as(reader.cx, &self.framework, printed!("fails"));
                }
            }
            (result, cause) => {
                let stays = matches!(result, Err(Stop::Stays));
                // a timer that sets a timer is taken for one that repeats
                let sets_another = reader.timers().len() > timers.len();
                for (place, (us, again)) in (0..).zip(timers) {
                    let repeats =
                        *cause == Cause::Timer(place) && (again || sets_another) && !stays;
                    if *cause == Cause::Start || repeats {
                        self.jobs.push(Job::after(
                            Cause::Timer(place),
                            reader.cx.now,
                            us.max(least_us),
                        ));
                    }
                }
                if self.jobs.is_empty() && !self.is_listening && !(stays && *cause == Cause::Start)
                {
                    self.finish(reader.cx, i32::from(matches!(result, Err(Stop::Unreadable))));
                }
            }
        }
    }

    /// Takes over what a reading of the start has found.
    fn started(&mut self, reader: &mut Reader<'_, '_>, result: &Result<(), Stop>) {
        self.start = reader.journal.clone();
        self.handles_term = reader.handles_term;
        self.access_log = reader.access_log;
        self.watched =
            reader.files().into_iter().map(|it| (it.clone(), modified(reader.cx, &it))).collect();
        let waits = matches!(result, Err(Stop::Asks(_)));
        if self.is_listening || matches!(result, Err(Stop::Raise(_) | Stop::Exit(_))) {
            return;
        }
        if let Some(Listens { framework, address, debug }) = reader.listens.take() {
            let address = pages::configured(reader, framework, address, &self.script);
            self.bind(framework, &address);
            if debug {
                "flask".clone_into(&mut self.watcher);
            }
            return self.listen(reader.cx);
        }
        if !self.framework.is_empty() {
            if !waits {
                self.listen(reader.cx);
            }
            return;
        }
        let unread = matches!(result, Err(Stop::Unreadable)).then(|| reader.place());
        if let Some((file, line)) = reader.unread().or(unread).filter(|_| !waits || reader.loops())
            && !std::mem::replace(&mut self.has_noted, true)
        {
            reader.cx.complain(not_run(&format!("{file}:{line}")));
        }
    }

    fn listen(&mut self, cx: &mut Cx<'_>) {
        self.is_listening = true;
        let (port, own) = (self.port, own_address(cx));
        let date = os::date::Civil::at(cx.now).format("%F %T");
        let debug = if self.watcher == "flask" { "on" } else { "off" };
        let (host, module, version) =
            (&self.host, read::stem(&self.script.path), &self.script.version);
        let place = match host.as_str() {
            "0.0.0.0" => printed!("is-open", host, port, module, debug, own),
            _ => printed!("is-inner", host, port),
        };
        say_as(
            cx,
            &self.framework,
            printed!("starts", host, port, module, debug, own, date, version),
        );
        if self.framework == "fpm" {
            cx.complain(api::not_modelled_but("FastCGI", api::note!("note.lang.apache")));
        }
        say_as(cx, &self.framework, place);
        if debug == "on" {
            say_as(cx, &self.framework, printed!("debugs"));
        }
    }

    /// Prints an exception: file, line and text.
    fn complain(&self, cx: &mut Cx<'_>, [file, line, error]: [&str; 3]) {
        let text = match self.script.language {
            Language::Python => printed!("python-raises", file, line, error),
            Language::Node => printed!("node-raises", file, line, error),
            Language::Php
            | Language::Ruby
            | Language::Go
            | Language::Java
            | Language::Sharp
            | Language::C => printed!("raises", file, line, error),
        };
        say(cx, text);
    }

    /// Closes the connections of the requests that wait.
    fn drop_jobs(&mut self, cx: &mut Cx<'_>) {
        for job in std::mem::take(&mut self.jobs) {
            if let Cause::Request(number, _) = job.cause {
                cx.reply(number, HttpOutcome::EmptyReply);
            }
        }
    }

    fn finish(&mut self, cx: &mut Cx<'_>, status: i32) {
        self.is_listening = false;
        self.drop_jobs(cx);
        if self.watcher == "nodemon" {
            say(
                cx,
                if status == 0 { printed!("nodemon-waits") } else { printed!("nodemon-crashed") },
            );
            self.jobs.push(Job::after(Cause::Watch, cx.now, WATCH_US));
        } else {
            cx.exit(status);
        }
    }

    fn respond(
        &self,
        cx: &mut Cx<'_>,
        (number, request): (u64, &HttpRequest),
        response: HttpResponse,
    ) {
        let response = HttpResponse { effort: request.effort, ..response };
        let outcome = pages::finished(cx, self, request, response);
        cx.reply(number, outcome);
    }
}
