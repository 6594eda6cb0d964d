//! A client at work: it reads statements, sends them one by one and prints the replies.
//!
//! The texts about a connection may name `{peer}`, `{port}`, `{user}` and `{database}`.
//!
//! **Left out:** transactions. Without a terminal a question for a password gets an empty one.

use super::run::{End, Run, among, or};
use super::wire::{self, DONE, FAILED, NO_PASSWORD};
use super::{Kind, Server, mongo, mysql, postgres, rabbitmq, redis, sql};
use crate::address::{Parts, Rules};
use crate::{Input, Step};
use os::connection::Connection;
use os::net::{Headers, HttpRequest, HttpResponse, NetAnswer, NetRequest};
use os::printed;
use os::texts::Text;
use sh::tty::TtyEvent;

/// Bytes of input that may wait for their turn.
pub(super) const INPUT_LIMIT: usize = 4 << 20;

/// A file may include itself.
const INCLUDE_LIMIT: u32 = 200;

#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Session {
    /// Options and login. They go to the server with each statement.
    pub(super) settings: Headers,
    /// Statements, of which the first `read` bytes were sent.
    script: String,
    read: u32,
    /// Line ends among those bytes.
    lines: u32,
    /// Bytes of a statement that was not whole at the last look.
    open: u32,
    /// Files that were put among the statements.
    included: u32,
    /// No more input will come.
    ended: bool,
    /// The start of a character whose rest has not come.
    partial: Vec<u8>,
    tty: sh::Tty,
    /// The statement that waits for its reply or for a password. An empty one only logs in.
    asked: Option<String>,
    wants_password: bool,
    logged_in: bool,
    status: i32,
    /// The beginning of its input has been looked at for the mark of an archive.
    is_sniffed: bool,
    /// All statements go to the server that the first one reached.
    connection: Option<Box<Connection>>,
}

impl Session {
    pub(super) fn start(run: &mut Run<'_, '_>) -> Result<Self, End> {
        let args = run.cx.args().to_vec();
        run.version_or_help(&args)?;
        let options = run.options(&args)?;
        let mut session = Self::default();
        for (name, value) in options.0.iter().filter(|(name, _)| !among("command file", name)) {
            session.settings.set(or(name, "word"), value);
        }
        let script = match run.kind {
            Kind::Redis => redis::open(&mut session, run, &options),
            Kind::Postgres => postgres::open(&mut session, run, &options),
            Kind::Mysql => mysql::open(&mut session, run, &options),
            Kind::Mongo => mongo::open(&mut session, run, &options),
            Kind::Rabbit | Kind::Memcached => rabbitmq::open(run, &options),
        }?;
        session.fall_back("port", run.kind.port());
        let port = session.settings.get("port");
        port.parse::<u16>().map_err(|_| run.fail(printed!("bad-port", port), 1))?;
        session.settings.set("client", run.name);
        if script.is_none() && run.cx.place.tty {
            session.settings.set("interactive", "1");
            session.asked = Some(String::new());
        }
        session.ended = script.is_some() || !run.cx.place.stdin && !run.cx.place.tty;
        session.script = script.unwrap_or_default();
        if session.has("ask-password") {
            session.ask_password(run);
        } else {
            session.go_on(run);
        }
        Ok(session)
    }

    pub(super) fn has(&self, name: &str) -> bool {
        !self.settings.get(name).is_empty()
    }

    pub(super) const fn ignores_input(&self) -> bool {
        self.ended && !self.wants_password
    }

    pub(super) fn edits_lines(&self) -> bool {
        self.wants_password || self.has("interactive")
    }

    /// Gives a setting a value, unless it has one.
    pub(super) fn fall_back(&mut self, name: &str, value: &str) {
        if !self.has(name) {
            self.settings.set(name, value);
        }
    }

    /// Takes the settings of `scheme://user:password@host:port/database`. False for other words.
    pub(super) fn take_address(&mut self, address: &str) -> bool {
        let rules = if address.starts_with("postgres") { Rules::Libpq } else { Rules::Url };
        let Some(Parts { user, password, host, port, database }) = Parts::of(address, rules) else {
            return false;
        };
        let names = ["user", "password", "host", "port", "database"];
        for (name, value) in names.into_iter().zip(&[user, password, host, port, database]) {
            if !value.is_empty() {
                self.settings.set(name, value);
            }
        }
        true
    }

    pub(super) fn resume(&mut self, run: &mut Run<'_, '_>, input: Input) {
        if let Input::Net(_, answer) = input {
            if self.hear(run, answer) {
                self.go_on(run);
            }
        } else if let (Input::Stdin(bytes), true) = (&input, self.edits_lines()) {
            for event in self.tty.input(bytes) {
                self.event(run, event);
            }
        } else if let Input::Stdin(bytes) = input {
            self.event(run, TtyEvent::Line(bytes));
        } else if input == Input::Eof {
            self.event(run, TtyEvent::Eof);
        } else if input == Input::Interrupt {
            self.event(run, TtyEvent::Interrupt);
        }
    }

    fn event(&mut self, run: &mut Run<'_, '_>, event: TtyEvent) {
        match event {
            TtyEvent::Echo(bytes) if self.wants_password && !bytes.ends_with(b"\n") => return,
            TtyEvent::Echo(bytes) => return run.cx.step(Step::Out(bytes)),
            TtyEvent::Line(line) if self.wants_password => {
                // the editor's history must not show it again
                self.tty = sh::Tty::default();
                self.wants_password = false;
                self.settings
                    .set("password", String::from_utf8_lossy(&line).trim_end_matches('\n'));
                return self.go_on(run);
            }
            TtyEvent::Line(_) if self.ended => return,
            TtyEvent::Line(bytes) => {
                self.script.drain(..std::mem::take(&mut self.read) as usize);
                self.partial.extend(bytes);
                let cut = str::from_utf8(&self.partial).err().filter(|e| e.error_len().is_none());
                let rest =
                    self.partial.split_off(cut.map_or(self.partial.len(), |e| e.valid_up_to()));
                self.script +=
                    &String::from_utf8_lossy(&std::mem::replace(&mut self.partial, rest));
                if self.script.len() > INPUT_LIMIT {
                    return run.end(&run.too_long());
                }
            }
            TtyEvent::Eof if self.wants_password => return run.cx.exit(1),
            TtyEvent::Eof if self.ended => return,
            TtyEvent::Eof => {
                self.ended = true;
                if self.has("interactive") {
                    run.cx.out(run.text(printed!("eof")) + "\n");
                }
            }
            TtyEvent::Interrupt => {
                run.cx.out("\n");
                if self.asked.is_some() || !self.has("interactive") || run.kind == Kind::Redis {
                    return run.cx.exit(if self.asked.is_some() { 130 } else { 0 });
                }
                self.script.truncate(self.read as usize);
            }
        }
        if self.asked.is_none() && !self.wants_password {
            self.go_on(run);
        }
    }

    fn ask_password(&mut self, run: &mut Run<'_, '_>) {
        self.settings.set("no-password", "1");
        let question = self.text(run, printed!("ask-password"));
        if run.cx.place.tty {
            run.cx.out(question);
            self.wants_password = true;
        } else {
            run.print(&question, true);
            self.go_on(run);
        }
    }

    fn text(&self, run: &Run<'_, '_>, text: Text) -> String {
        let [host, port, user, database] =
            ["host", "port", "user", "database"].map(|name| self.settings.get(name));
        let peer = or(host, run.raw(printed!("no-host")));
        run.text_with(
            text,
            &[("peer", peer), ("port", port), ("user", user), ("database", database)],
        )
    }

    /// Sends what waits, or else the next statement. Without one it prompts or ends.
    fn go_on(&mut self, run: &mut Run<'_, '_>) {
        loop {
            if self.asked.is_none() {
                self.asked = self.next_statement(run);
            }
            let Some(statement) = &self.asked else { return };
            let request = wire::request(run.kind, self.settings.clone(), statement);
            // a server that is being set up is no process: its socket names its directory
            let is_local = self.settings.get("host") == run.raw(printed!("local-host"));
            let Some(directory) = run.cx.read(run.raw(printed!("socket"))).filter(|_| is_local)
            else {
                let host = or(self.settings.get("host"), "127.0.0.1").to_owned();
                let request = HttpRequest { connection: self.connection.take(), ..request };
                let port = self.settings.get("port").parse().unwrap_or(0);
                run.cx.ask(NetRequest::Http { host, port, request });
                return;
            };
            let mut server = Server::default();
            server.config.set("dir", &directory);
            let response = match run.kind == Kind::Mongo {
                true => mongo::serve(&server, run, &request, statement),
                false => sql::serve(&mut server, run, &request, statement),
            };
            if !self.take(run, response) {
                return;
            }
        }
    }

    fn next_statement(&mut self, run: &mut Run<'_, '_>) -> Option<String> {
        if run.kind == Kind::Postgres && !self.is_sniffed {
            // An archive is read whole before its first statement is sent.
            (self.ended || run.name != "pg_restore").then_some(())?;
            self.is_sniffed = !self.script.is_empty();
            match super::dump::statements(run, &self.settings, &self.script) {
                Ok(sql) => self.script = sql.unwrap_or_else(|| self.script.clone()),
                Err(end) => {
                    run.end(&end);
                    return None;
                }
            }
        }
        loop {
            let rest = self.script.get(self.read as usize..).unwrap_or_default();
            // a look at each new line of a long statement would take quadratic time
            if !self.ended && !self.has("interactive") && self.open > 4096 {
                (rest.len() >= 2 * self.open as usize).then_some(())?;
            }
            self.open = 0;
            let whole = match run.kind {
                Kind::Postgres | Kind::Mysql => sql::statement(rest, run.kind == Kind::Mysql),
                Kind::Mongo => mongo::statement(rest, self.has("script")),
                Kind::Redis | Kind::Rabbit | Kind::Memcached => {
                    (0, rest.find('\n').map(|at| at + 1))
                }
            };
            let (from, Some(to)) = (whole.0, whole.1.or(self.ended.then_some(rest.len()))) else {
                self.open = rest.len() as u32;
                if self.has("interactive") {
                    run.cx.out(self.prompt(run, whole.0 < rest.len()));
                }
                return None;
            };
            let count = |text: &str| text.matches('\n').count() as u32;
            let statement = rest[from..to].trim().to_owned();
            // psql names a statement's last line, mysql its first
            let named =
                if run.kind == Kind::Postgres { rest[..to].trim_end() } else { &rest[..from] };
            self.settings.set("line", &(self.lines + count(named) + 1).to_string());
            self.lines += count(&rest[..to]);
            self.read += to as u32;
            let word = statement.trim_end_matches([';', '(', ')']);
            if among(run.raw(printed!("exits")), word) {
                self.script.truncate(self.read as usize);
                self.ended = true;
                if self.has("interactive") {
                    run.say(printed!("bye"));
                }
            } else if let Some((verb, file)) = word.split_once(' ')
                && among(run.raw(printed!("includes")), verb)
            {
                match run.read(file.trim()) {
                    Ok(text) => self.script.insert_str(self.read as usize, &(text + "\n;\n")),
                    Err(why) => run.warn(printed!("no-script", file, why.text())),
                }
                self.included += 1;
                if self.script.len() > INPUT_LIMIT || self.included > INCLUDE_LIMIT {
                    run.end(&run.too_long());
                    return None;
                }
            } else if !statement.trim_end_matches(';').is_empty() {
                return Some(statement);
            } else if to == 0 && (self.logged_in || self.has("interactive")) {
                run.cx.exit(self.status);
                return None;
            } else if to == 0 {
                return Some(String::new());
            }
        }
    }

    fn prompt(&self, run: &Run<'_, '_>, is_continued: bool) -> String {
        let database = self.settings.get("database");
        let sign = self.settings.get("sign");
        let prompt = match (self.logged_in, is_continued) {
            (false, _) => printed!("prompt-alone", sign),
            (true, true) => printed!("prompt-more", sign),
            (true, false) if matches!(database, "" | "0") => printed!("prompt-none", sign),
            (true, false) => printed!("prompt", sign),
        };
        self.text(run, prompt) + " "
    }

    /// Takes the network's answer. False if the session does not go on now.
    fn hear(&mut self, run: &mut Run<'_, '_>, answer: NetAnswer) -> bool {
        if let NetAnswer::Http { addr, response, .. } = &answer
            && response.server == run.kind.method()
            && response.status == wire::NOT_LISTENING
        {
            return self.hear(run, NetAnswer::Refused { addr: addr.clone() });
        }
        let why = match answer {
            NetAnswer::Http { addr, response, .. } if response.server == run.kind.method() => {
                self.connection.clone_from(&response.connection);
                if let Some(connection) = &mut self.connection {
                    connection.is_session = true;
                }
                self.settings.set("reached", &addr);
                return self.take(run, response);
            }
            NetAnswer::Refused { .. } if !self.has("host") => printed!("no-socket", self.shown("")),
            NetAnswer::Refused { addr } => printed!("refused", self.shown(&addr)),
            NetAnswer::UnknownName { .. } => printed!("unknown-host", self.shown("")),
            NetAnswer::Unreachable { addr } => printed!("no-route", self.shown(&addr)),
            NetAnswer::NoAnswer { addr } => {
                printed!("timeout", self.shown(&addr))
            }
            NetAnswer::EmptyReply { addr }
            | NetAnswer::Http { addr, .. }
            | NetAnswer::Reached { addr, .. } => printed!("lost", self.shown(&addr)),
            NetAnswer::Addresses { .. } | NetAnswer::Name { .. } => return false,
        };
        let is_probe = run.name == "pg_isready";
        let text = self.text(run, if is_probe { printed!("no-response") } else { why });
        if !(is_probe && self.has("quiet")) {
            run.print(&text, !is_probe);
        }
        (self.asked, self.logged_in) = (None, false);
        let stays = run.kind == Kind::Redis && self.has("interactive");
        if !stays {
            run.cx.exit(run.kind.unreached());
        }
        stays
    }

    /// A host as psql shows it: with its address, if it is a name.
    fn shown(&self, addr: &str) -> String {
        let host = self.settings.get("host");
        if host == addr { format!("\"{host}\"") } else { format!("\"{host}\" ({addr})") }
    }

    /// Takes a server's reply. False if the session does not go on now.
    fn take(&mut self, run: &mut Run<'_, '_>, response: HttpResponse) -> bool {
        let HttpResponse { status, headers, body, notes, .. } = response;
        if status == NO_PASSWORD && !self.has("no-password") {
            self.ask_password(run);
            return false;
        }
        let error = headers.get("error");
        if status != DONE && status != FAILED {
            let place = self.shown(self.settings.get("reached"));
            let lead = if self.has("host") {
                printed!("denied", place)
            } else {
                printed!("denied-socket", place)
            };
            let text = self.text(run, lead) + error + run.raw(printed!("denied-end"));
            run.print(&text, true);
            // a server that refuses a login is alive
            let is_ping = run.name == "mysqladmin" && self.asked.as_deref() == Some("\\ping");
            run.cx.exit(if is_ping { 0 } else { run.kind.unreached() });
            return false;
        }
        (self.asked, self.logged_in) = (None, true);
        run.print(error, true);
        match self.settings.get("output") {
            _ if run.name == "pg_restore" => {}
            "" => run.cx.out(String::from_utf8_lossy(&body)),
            file => {
                if let Err(why) = run.cx.files.write(&run.path(file), body, run.cx.now) {
                    run.end(&run.fail(printed!("no-output", file, why.text()), 1));
                    return false;
                }
            }
        }
        notes.into_iter().for_each(|note| run.cx.complain(note));
        for (name, value) in headers.0.iter().filter(|(name, _)| !among("error address", name)) {
            self.settings.set(name, value);
        }
        if let Ok(code) = self.settings.get("exit").parse() {
            run.cx.exit(code);
            return false;
        }
        if !self.has("interactive") {
            let code = |name| self.settings.get(name).parse().ok().filter(|_| status == FAILED);
            let has_failed = run.name == "pg_restore" && (status == FAILED || self.status != 0);
            self.status = code("error-code").unwrap_or(has_failed.into());
            if let Some(code) = code("stop-code") {
                run.cx.exit(code);
                return false;
            }
        }
        true
    }
}
