//! The small SQL that postgres and mysql share: logins, and the way of one statement.
//!
//! There is no syntax tree. A statement is carried out while its tokens are read, and an expression
//! is read again for each row. A database is a directory and a table a file ([`table`]).
//!
//! **Left out:** joins, subqueries, views, functions and triggers, transactions, foreign keys and
//! checks, psql's variables, owners, and privileges other than mysql's for whole databases. A
//! statement that is not modelled says so. In an init file it is skipped with that notice, so that
//! the server starts. A part that is taken without its effect gets a notice.

mod change;
mod decimal;
mod define;
mod describe;
mod expr;
mod extensions;
mod password;
mod roles;
mod select;
mod settings;
mod show;
mod table;
mod value;
mod variables;
mod zones;

pub(super) use table::rows;

use super::lex::{self, Class, Token};
use super::run::{Run, among, or};
use super::wire::{self, DENIED, FAILED, NO_PASSWORD};
use super::{Kind, Server};
use os::Errno;
use os::net::{HttpRequest, HttpResponse};
use os::printed;
use os::texts::Text;
use show::Done;
use table::{Row, USERS};
use variables::Variables;

/// Bytes of a statement, a value or a table.
const SIZE_LIMIT: usize = 256 << 10;

const COLUMN_LIMIT: usize = 100;

/// Steps of one statement.
const FUEL: usize = 1_000_000;
/// Most notes of the lab about one statement.
const MAX_NOTES: usize = 16;

/// The columns of [`USERS`].
const NAME: usize = 0;
const HOST: usize = 1;
const PASSWORD: usize = 2;
/// Names of databases, or `*` for a superuser.
const GRANTS: usize = 3;

/// One statement on its way. An error is the text that the server sends.
struct Sql<'r, 'a, 'b> {
    run: &'r mut Run<'a, 'b>,
    server: &'r mut Server,
    request: &'r HttpRequest,
    is_mysql: bool,
    user: [String; 4],
    database: String,
    source: &'r str,
    tokens: Vec<Token>,
    at: usize,
    fuel: usize,
    depth: u32,
    /// What the statement has failed on, if the lab lacks that.
    lacks: Option<api::Words>,
    variables: Variables,
    reply: HttpResponse,
}

/// Where the first statement of a script begins, and where it ends if it is whole.
pub(super) fn statement(script: &str, is_mysql: bool) -> (usize, Option<usize>) {
    let kind = if is_mysql { Kind::Mysql } else { Kind::Postgres };
    let mut tokens = lex::tokens(script, kind).peekable();
    let Some(first) = tokens.peek().cloned() else { return (script.len(), None) };
    let after = |at: usize, end: &str| script[at..].find(end).map(|found| at + found + end.len());
    if ["exit", "quit", "use", "source", "delimiter", "help"].iter().any(|word| first.is(word)) {
        let line = &script[..after(first.to, "\n").unwrap_or(script.len())];
        let end = line[first.to..].find([';', '\n']).map(|found| first.to + found + 1);
        return (first.from, end);
    }
    let end =
        tokens.find(|token| token.is(";") || token.is("\\")).and_then(|last| match last.is(";") {
            true if first.is("copy") && script[..last.from].ends_with("stdin") => {
                after(last.to, "\n\\.\n")
            }
            true => Some(last.to),
            false if is_mysql && script[last.to..].starts_with(['g', 'G']) => Some(last.to + 1),
            false => after(last.to, "\n"),
        });
    (first.from, end)
}

/// Makes a data directory with these databases, and with users as name, host, password and grants.
pub(super) fn set_up(
    run: &mut Run<'_, '_>,
    directory: &str,
    databases: &[&str],
    users: &[[&str; 4]],
) -> Result<(), Errno> {
    let rows: Vec<Row> = users.iter().map(|user| table::row(user)).collect();
    run.write(&[directory, USERS].join("/"), &table::encode(&rows))?;
    for name in databases.iter().filter(|name| table::is_name(name)) {
        let path = run.path(&[directory, run.raw(printed!("databases")), name].join("/"));
        run.cx.files.mkdir_all(&path, run.cx.now)?;
    }
    Ok(())
}

pub(super) fn serve(
    server: &mut Server,
    run: &mut Run<'_, '_>,
    request: &HttpRequest,
    source: &str,
) -> HttpResponse {
    let mut sql = Sql {
        is_mysql: run.kind == Kind::Mysql,
        run,
        server,
        request,
        user: Default::default(),
        database: request.headers.get("database").to_owned(),
        source,
        tokens: Vec::new(),
        at: 0,
        fuel: FUEL,
        depth: 0,
        lacks: None,
        variables: Variables::default(),
        reply: wire::done(String::new()),
    };
    let login = sql.log_in();
    if let Err((DENIED, why)) = &login {
        sql.log(printed!(
            "log-denied",
            why.split_once("): ").map_or(why.as_str(), |(_, words)| words)
        ));
    }
    match (login, sql.setting("client")) {
        (_, "pg_isready") if sql.has("quiet") => wire::done(String::new()),
        (_, "pg_isready") => {
            let host = or(sql.setting("host"), sql.run.raw(printed!("no-host")));
            wire::done(sql.run.text(printed!("accepting", host, sql.setting("port"))) + "\n")
        }
        (Err((status, why)), "mysqladmin" | "mysqldump") => {
            wire::error(status, why.split_once("): ").map_or(&why, |(_, words)| words))
        }
        (Err((status, why)), _) => wire::error(status, &why),
        (Ok(()), _) => sql.answer(),
    }
}

impl<'r> Sql<'r, '_, '_> {
    fn setting(&self, name: &str) -> &'r str {
        self.request.headers.get(name)
    }

    fn has(&self, setting: &str) -> bool {
        !self.setting(setting).is_empty()
    }

    /// Whether a client of an init file is at work, without a server.
    fn is_set_up(&self) -> bool {
        self.server.ports.is_empty()
    }

    fn log(&mut self, text: Text) {
        if !self.is_set_up() {
            self.run.log(text);
        }
    }

    fn log_in(&mut self) -> Result<(), (u16, String)> {
        let (name, password) = (self.setting("user"), self.setting("password"));
        let is_local = self.is_set_up() || wire::is_local(self.request);
        let is_socket = is_local && !self.has("host");
        let users = self.users();
        let with_host = |host| users.iter().find(|user| user[NAME] == name && user[HOST] == host);
        let user = with_host("localhost").filter(|_| is_socket).or_else(|| with_host("%"));
        let is_right = user.is_some_and(|user| roles::is_password(&user[PASSWORD], password));
        let denied = |text| Err((DENIED, self.run.text(text)));
        if self.is_mysql {
            let from = if is_socket { "localhost" } else { &self.request.from };
            // A session outlives a change of its password.
            let is_logged_in = user.is_some() && self.has("logged-in");
            if self.setting("client") == "mysql-health" && is_local {
                return Ok(());
            } else if !is_right && !is_logged_in {
                return denied(printed!(
                    "wrong-password",
                    name,
                    from,
                    if password.is_empty() { "NO" } else { "YES" }
                ));
            }
        } else {
            let rules = self.run.read(&self.file("pg_hba.conf")).unwrap_or_default();
            let is_trusted = is_local || rules.lines().any(|rule| rule == "host all all all trust");
            if !is_trusted && password.is_empty() {
                return Err((NO_PASSWORD, self.run.text(printed!("no-password"))));
            } else if !is_trusted && !is_right {
                return denied(printed!("password-failed", name));
            } else if user.is_none() {
                return denied(printed!("no-login", name));
            }
            self.database = or(&self.database, name).to_owned();
        }
        self.user = user.cloned().unwrap_or_default();
        let database = self.database.clone();
        if database.is_empty() {
            Ok(())
        } else {
            self.enter(&database).map_err(|why| (DENIED, why))
        }
    }

    fn may_use(&self, database: &str) -> bool {
        let grants = &self.user[GRANTS];
        !self.is_mysql || grants == "*" || among(grants, database) || database.ends_with("_schema")
    }

    fn check_use(&self, database: &str) -> Result<(), String> {
        if self.may_use(database) {
            return Ok(());
        }
        Err(self.run.text(printed!("no-access", self.user[NAME], self.user[HOST], database)))
    }

    /// Checks that a database exists and that this user may use it.
    fn check_database(&self, database: &str) -> Result<(), String> {
        self.check_use(database)?;
        let exists = self.databases().iter().any(|own| own == database);
        if exists { Ok(()) } else { Err(self.run.text(printed!("no-database", database))) }
    }

    /// Makes a database the current one.
    fn enter(&mut self, database: &str) -> Result<(), String> {
        self.check_database(database)?;
        database.clone_into(&mut self.database);
        self.reply.headers.set("database", database);
        Ok(())
    }

    fn answer(mut self) -> HttpResponse {
        self.reply.headers.set("sign", if self.user[GRANTS] == "*" { "#" } else { ">" });
        if self.is_mysql {
            self.reply.headers.set("logged-in", "1");
        }
        let is_vertical = self.source.ends_with("\\G");
        for end in ["\\G", "\\g", "\n;"] {
            self.source = self.source.trim_end_matches(end);
        }
        self.variables =
            Variables::read(&self.request.headers).unwrap_or_else(|| self.first_variables());
        match (self.carry_out(), self.lacks.take()) {
            (Ok(done), _) => self.reply.body = self.show(done, is_vertical).into_bytes(),
            (Err(_), Some(what)) if self.is_set_up() => {
                let skipped = api::note!("note.sql.skipped", line = self.setting("line"));
                self.note(api::not_modelled_but(what, skipped));
            }
            (Err(why), lacks) => {
                self.reply.notes.extend(lacks.map(api::not_modelled));
                self.log(printed!(
                    "log-error",
                    why.lines().next().unwrap_or_default(),
                    self.source
                ));
                let (file, line) = (self.setting("path"), self.setting("line"));
                let why = match self.setting("client") {
                    "mysql" if !self.has("interactive") => {
                        why.replacen(':', &[" at line ", line, ":"].concat(), 1)
                    }
                    "psql" if !file.is_empty() => format!("psql:{file}:{line}: {why}"),
                    _ => why,
                };
                self.reply.status = FAILED;
                self.reply.headers.set("error", &why);
            }
        }
        self.variables.write(&mut self.reply.headers);
        self.reply
    }

    fn carry_out(&mut self) -> Result<Done, String> {
        if self.source.len() > SIZE_LIMIT {
            return Err(self.unmodelled(api::note!("note.sql.long")));
        } else if let Some(command) = self.source.strip_prefix('\\') {
            return self.client_command(command);
        }
        let tokens = lex::tokens(self.source, self.run.kind);
        self.tokens = tokens.take_while(|token| !token.is(";")).collect();
        if let Some(open) = self.tokens.iter().position(|token| token.class == Class::Open) {
            return Err(self.fail_at(open, printed!("open-quote", self.near(open))));
        }
        let Some(verb) = self.tokens.first().map(|token| token.text.to_lowercase()) else {
            let greets = self.has("interactive") && !self.has("quiet");
            let greeting =
                greets.then(|| self.run.text(printed!("greeting", self.server.requests + 7)));
            return Ok(Done::Lines(greeting.unwrap_or_default()));
        };
        self.at = 1;
        let done = match verb.as_str() {
            "select" => Done::Rows(self.select()?),
            "insert" => self.insert()?,
            "update" => self.update()?,
            "delete" | "truncate" => self.delete()?,
            "create" => self.create()?,
            "drop" => self.drop()?,
            "alter" if self.is_mysql && self.eat("user") => self.alter_accounts()?,
            "alter" => self.alter()?,
            "grant" => self.grant()?,
            "show" => Done::Rows(self.show_command()?),
            "copy" if !self.is_mysql => self.copy()?,
            "describe" | "desc" if self.is_mysql => Done::Rows(self.describe()?),
            "use" if self.is_mysql => {
                let name = self.name()?;
                self.enter(&name)?;
                Done::Lines(
                    if self.has("interactive") { "Database changed" } else { "" }.to_owned(),
                )
            }
            "set" if self.is_mysql && self.eat("password") => self.set_password()?,
            "set" => self.set()?,
            "reset" if !self.is_mysql => self.reset()?,
            "begin" | "start" if verb == "begin" || self.is("transaction") => {
                let tag = if verb == "begin" { "BEGIN" } else { "START TRANSACTION" };
                self.note(api::not_modelled_but(tag, api::note!("note.sql.at-once")));
                self.skip_rest(tag)
            }
            "commit" => self.skip_rest("COMMIT"),
            "flush" | "unlock" if self.is_mysql && !self.tokens.iter().any(|it| it.is("lock")) => {
                self.skip_rest("")
            }
            // Dumps lock each table that they fill, and nobody else could see that.
            "lock" if self.is_mysql && self.tokens.last().is_some_and(|it| it.is("write")) => {
                self.skip_rest("")
            }
            "lock" => self.skip_with_notice("LOCK TABLE"),
            "flush" | "comment" => self.skip_with_notice(&verb.to_uppercase()),
            "analyze" | "vacuum" if !self.is_mysql => {
                while self.is_among("( full freeze verbose analyze") && self.skip() {}
                if self.at < self.tokens.len() {
                    self.named_table()?;
                }
                self.skip_rest(&verb.to_uppercase())
            }
            _ if among(self.run.raw(printed!("other-verbs")), &verb) => {
                return Err(self.stuck_at(0));
            }
            _ => return Err(self.fail_at(0, printed!("syntax", self.near(0)))),
        };
        self.expect_end().map(|()| done)
    }

    fn expect_end(&mut self) -> Result<(), String> {
        if self.at < self.tokens.len() { Err(self.stuck()) } else { Ok(()) }
    }

    /// Takes a statement whose effect the lab lacks, and says so.
    fn skip_with_notice(&mut self, tag: &str) -> Done {
        self.at = self.tokens.len().min(3);
        self.no_effect(self.source_from(0));
        self.skip_rest(tag)
    }

    /// Takes a statement whose effect nobody can see in the lab.
    fn skip_rest(&mut self, tag: &str) -> Done {
        self.at = self.tokens.len();
        Done::Tag(tag.to_owned(), 0)
    }

    fn is(&self, word: &str) -> bool {
        self.tokens.get(self.at).is_some_and(|token| token.is(word))
    }

    fn is_among(&self, words: &str) -> bool {
        words.split(' ').any(|word| self.is(word))
    }

    /// Reads these words if they all come next.
    fn eat(&mut self, words: &str) -> bool {
        let mut next = self.tokens.iter().skip(self.at);
        let fits = words.split(' ').all(|word| next.next().is_some_and(|token| token.is(word)));
        self.at += if fits { words.split(' ').count() } else { 0 };
        fits
    }

    fn expect(&mut self, words: &str) -> Result<(), String> {
        if self.eat(words) { Ok(()) } else { Err(self.stuck()) }
    }

    /// Reads the next token, and with a bracket all up to its partner. False at the end.
    fn skip(&mut self) -> bool {
        let mut depth = 0;
        while let Some(token) = self.tokens.get(self.at) {
            (depth, self.at) = (depth + token.nesting(), self.at + 1);
            if depth <= 0 {
                return true;
            }
        }
        false
    }

    /// Reads a name or a text. Postgres folds a plain name to lower case.
    fn name(&mut self) -> Result<String, String> {
        let name = match self.tokens.get(self.at).map(|token| (token.class, &token.text)) {
            Some((Class::Word, word)) if !self.is_mysql => word.to_lowercase(),
            Some((Class::Word | Class::Name | Class::Text, name)) => name.clone(),
            _ => return Err(self.stuck()),
        };
        self.at += 1;
        Ok(name)
    }

    /// The source of the tokens from that one to the present one.
    fn source_from(&self, first: usize) -> &'r str {
        let tokens = self.tokens.get(first..self.at).unwrap_or_default();
        let ends = tokens.first().zip(tokens.last());
        ends.and_then(|(first, last)| self.source.get(first.from..last.to)).unwrap_or_default()
    }

    /// What a syntax error quotes: postgres the token, mysql all from there on.
    fn near(&self, at: usize) -> &'r str {
        let text = |token: &Token| {
            self.source.get(token.from..if self.is_mysql { self.source.len() } else { token.to })
        };
        self.tokens.get(at).and_then(text).unwrap_or_default().trim_end_matches(';')
    }

    fn fail(&self, text: Text) -> String {
        self.run.text(printed!("error", self.run.text(text)))
    }

    /// An error about one token, at which psql points.
    fn fail_at(&self, at: usize, text: Text) -> String {
        let offset =
            self.tokens.get(at).map_or(self.source.trim_end_matches(';').len(), |it| it.from);
        let Some(before) = self.source.get(..offset).filter(|_| !self.is_mysql) else {
            return self.fail(text);
        };
        let start = before.rfind('\n').map_or(0, |end| end + 1);
        let lead = format!("LINE {}: ", before.matches('\n').count() + 1);
        let line = self.source[start..].lines().next().unwrap_or_default();
        let indent = " ".repeat(lead.len() + before[start..].chars().count());
        [&self.fail(text), "\n", &lead, line, "\n", &indent, "^"].concat()
    }

    /// The error for a token that fits no rule of ours, which may well be good SQL.
    fn stuck(&mut self) -> String {
        self.stuck_at(self.at)
    }

    fn stuck_at(&mut self, at: usize) -> String {
        match self.tokens.get(at) {
            Some(token) => {
                self.unmodelled(api::note!("note.data.near", language = "SQL", token = &token.text))
            }
            None if self.source.ends_with(';') && !self.is_mysql => {
                self.fail_at(at, printed!("syntax", ";"))
            }
            None => self.fail_at(at, printed!("early-end", "")),
        }
    }

    fn unmodelled(&mut self, what: impl Into<api::Words>) -> String {
        let plain = api::not_modelled(self.lacks.insert(what.into()).clone()).plain();
        self.fail(printed!("not-supported", plain))
    }

    /// A notice of postgres, unless the session wants none.
    fn notice(&mut self, text: Text) {
        if !self.is_mysql
            && self.variable("client_min_messages").is_ok_and(|it| !among("warning error", &it))
        {
            self.remark(&self.run.text(text));
        }
    }

    fn no_effect(&mut self, what: impl Into<api::Words>) {
        self.note(api::without_effect(what));
    }

    /// Adds a note of the lab, once, to the reply.
    fn note(&mut self, note: api::Note) {
        if !self.reply.notes.contains(&note) && self.reply.notes.len() < MAX_NOTES {
            self.reply.notes.push(note);
        }
    }

    /// Adds a line, once, to what the client prints before the result.
    fn remark(&mut self, text: &str) {
        let (line, before) =
            (self.run.text(printed!("remark", text)), self.reply.headers.get("error"));
        if !before.contains(&line) && before.len() < SIZE_LIMIT {
            let all = [before, &line].join("\n");
            self.reply.headers.set("error", all.trim_start());
        }
    }
}
