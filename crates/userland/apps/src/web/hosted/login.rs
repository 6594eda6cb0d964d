//! An app's way into a database or a cache: the login that its variables give, and what a server
//! makes of it.

use super::row::{Need, Store};
use crate::address::{Parts, Rules};
use crate::data::{redis_request, reply_text, sql_request};
use crate::program::Cx;
use os::{NetAnswer, NetRequest};

/// Why a server did not carry a statement out.
pub(super) enum Failure {
    /// The driver cannot read the address.
    BadAddress,
    UnknownHost,
    /// The address refused, or spoke another protocol.
    Refused(String),
    Silent(String),
    NoRoute(String),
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
            (None, NetAnswer::Unreachable { addr }) => Self::NoRoute(addr.clone()),
            (None, NetAnswer::NoAnswer { addr }) => Self::Silent(addr.clone()),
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
    /// What stands in the place of the address's port is no number.
    pub(super) is_malformed: bool,
}

impl Login {
    pub(super) fn of(cx: &Cx<'_>, need: &'static Need) -> Self {
        let value = |setting| cx.situation("").value(setting);
        let url = Parts::of(&value(need.login.url), Rules::Url).unwrap_or_default();
        let either = |own: &str, other| if own.is_empty() { value(other) } else { own.to_owned() };
        let place = either(&url.host, need.login.host);
        let (host, port) = place.split_once(':').unwrap_or((&place, ""));
        let usual = match need.store {
            Store::Postgres => 5432,
            Store::Mysql => 3306,
            Store::Redis => 6379,
        };
        Self {
            need,
            host: if host.is_empty() { "localhost" } else { host }.to_owned(),
            port: either(if port.is_empty() { &url.port } else { port }, need.login.port)
                .parse()
                .unwrap_or(usual),
            user: either(&url.user, need.login.user),
            password: either(&url.password, need.login.password),
            database: either(&url.database, need.login.database),
            is_malformed: !url.port.is_empty() && url.port.parse::<u16>().is_err(),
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
            Failure::BadAddress => (words.bad_address, "", ""),
            Failure::UnknownHost => (words.unknown_host, "", ""),
            Failure::Refused(address) => (words.refused, address.as_str(), ""),
            Failure::Silent(address) => (words.silent, address.as_str(), ""),
            Failure::NoRoute(address) => (words.no_route, address.as_str(), ""),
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
