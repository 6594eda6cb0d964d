//! An app's way into a database or a cache: the login that its variables give, and what a server
//! makes of it.

use super::row::{Condition, Need, Store, Variable};
use crate::data::{redis_request, reply_text, sql_request};
use crate::program::Cx;
use os::{NetAnswer, NetRequest};

/// The value of a variable, of the file that `NAME_FILE` names, or else the usual one.
pub(super) fn value(cx: &Cx<'_>, Variable(name, usual): Variable) -> String {
    let filed = cx.read(cx.env(&format!("{name}_FILE"))).map(|text| text.trim_end().to_owned());
    let own = filed.unwrap_or_else(|| cx.env(name).to_owned());
    if own.is_empty() { usual.to_owned() } else { own }
}

/// Whether a condition holds for an app of that version.
pub(super) fn holds(cx: &Cx<'_>, version: &str, condition: &Condition) -> bool {
    match condition {
        Condition::Always => true,
        Condition::Is(variable, values) => values.contains(&value(cx, *variable).as_str()),
        Condition::Set(names) => names.iter().all(|name| !value(cx, Variable(name, "")).is_empty()),
        Condition::Since(major) => crate::major(version) >= *major,
        Condition::All(all) => all.iter().all(|it| holds(cx, version, it)),
        Condition::Any(any) => any.iter().any(|it| holds(cx, version, it)),
    }
}

/// Why a server did not carry a statement out.
pub(super) enum Failure {
    UnknownHost,
    /// The address refused, or spoke another protocol.
    Refused(String),
    Silent(String),
    /// The server's words about the user or the password.
    Denied(String),
    NoDatabase(String),
    /// The app was not installed in this database.
    NoTable,
    Other(String),
}

impl Failure {
    /// The failure that an answer means, if any.
    pub(super) fn of(answer: &NetAnswer) -> Option<Self> {
        let has = |text: &str, words: &[&str]| words.iter().any(|word| text.contains(word));
        Some(match (reply_text(answer), answer) {
            (Some(Ok(_)), _) => return None,
            (Some(Err(text)), _)
                if has(&text, &["password", "Access denied", "role \"", "NOAUTH"]) =>
            {
                Self::Denied(text)
            }
            (Some(Err(text)), _) if has(&text, &["Unknown database", "database \""]) => {
                Self::NoDatabase(text)
            }
            (Some(Err(text)), _) if has(&text, &["ERROR 1146"]) => Self::NoTable,
            (Some(Err(text)), _) => Self::Other(text),
            (None, NetAnswer::NoAnswer { addr } | NetAnswer::Unreachable { addr }) => {
                Self::Silent(addr.clone())
            }
            (
                None,
                NetAnswer::Refused { addr }
                | NetAnswer::EmptyReply { addr }
                | NetAnswer::Http { addr, .. }
                | NetAnswer::Reached { addr, .. },
            ) => Self::Refused(addr.clone()),
            (
                None,
                NetAnswer::UnknownName { .. }
                | NetAnswer::Addresses { .. }
                | NetAnswer::Name { .. },
            ) => Self::UnknownHost,
        })
    }
}

/// A need with the values of its variables.
pub(super) struct Login {
    need: &'static Need,
    host: String,
    port: u16,
    user: String,
    password: String,
    database: String,
}

impl Login {
    pub(super) fn of(cx: &Cx<'_>, need: &'static Need) -> Self {
        let split = |text, at| str::split_once(text, at).unwrap_or((text, ""));
        let url = value(cx, need.login.url);
        let rest = url.split_once("://").map_or("", |(_, rest)| split(rest, '?').0);
        let (account, rest) = rest.rsplit_once('@').unwrap_or(("", rest));
        let ((user, password), (place, database)) = (split(account, ':'), split(rest, '/'));
        let either =
            |own: &str, other| if own.is_empty() { value(cx, other) } else { decoded(own) };
        let place = either(place, need.login.host);
        let (host, port) = split(&place, ':');
        let usual = match need.store {
            Store::Postgres => 5432,
            Store::Mysql => 3306,
            Store::Redis => 6379,
        };
        Self {
            need,
            host: if host.is_empty() { "localhost" } else { host }.to_owned(),
            port: either(port, need.login.port).parse().unwrap_or(usual),
            user: either(user, need.login.user),
            password: either(password, need.login.password),
            database: either(database, need.login.database),
        }
    }

    fn send(&self, database: &str, statement: &str) -> NetRequest {
        let Self { host, port, user, password, .. } = self;
        match self.need.store {
            Store::Redis => redis_request(host, *port, password, &[statement]),
            Store::Postgres | Store::Mysql => {
                let is_mysql = self.need.store == Store::Mysql;
                sql_request(is_mysql, host, *port, [user, password, database], statement)
            }
        }
    }

    /// The statement that the app sends at its start.
    pub(super) fn first(&self) -> NetRequest {
        self.send(&self.database, self.need.statement)
    }

    /// The statement that a page sends.
    pub(super) fn query(&self) -> NetRequest {
        self.send(&self.database, self.need.query)
    }

    /// The statement that makes the app's database.
    pub(super) fn create(&self) -> NetRequest {
        let (other, quote) =
            if self.need.store == Store::Mysql { ("", '`') } else { ("postgres", '"') };
        self.send(other, &format!("CREATE DATABASE {quote}{}{quote}", self.database))
    }

    /// What the app logs about a failure. It may be nothing.
    pub(super) fn complaint(&self, failure: &Failure) -> String {
        let words = self.need.words;
        let (cause, address, error) = match failure {
            Failure::UnknownHost => (words.unknown_host, "", ""),
            Failure::Refused(address) => (words.refused, address.as_str(), ""),
            Failure::Silent(address) => (words.silent, address.as_str(), ""),
            Failure::Denied(error) => (words.denied, "", error.as_str()),
            Failure::NoDatabase(error) => (words.no_database, "", error.as_str()),
            Failure::NoTable => ("", "", ""),
            Failure::Other(error) => ("{error}", "", error.as_str()),
        };
        let values = [
            ("{cause}", cause),
            ("{host}", &self.host),
            ("{address}", if address.is_empty() { &self.host } else { address }),
            ("{port}", &self.port.to_string()),
            ("{user}", &self.user),
            ("{database}", &self.database),
            ("{error}", error),
        ];
        values.iter().fold(words.frame.to_owned(), |text, (name, value)| text.replace(name, value))
    }
}

/// A part of an address without its escapes, such as `%40` for `@`.
fn decoded(text: &str) -> String {
    let mut pieces = text.split('%');
    let mut bytes = pieces.next().unwrap_or_default().as_bytes().to_vec();
    for piece in pieces {
        match piece.get(..2).and_then(|digits| u8::from_str_radix(digits, 16).ok()) {
            Some(byte) => bytes.extend([byte].iter().chain(&piece.as_bytes()[2..])),
            None => bytes.extend([b'%'].iter().chain(piece.as_bytes())),
        }
    }
    String::from_utf8_lossy(&bytes).into_owned()
}
