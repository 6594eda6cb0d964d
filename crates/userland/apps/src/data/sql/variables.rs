//! `SET` and `RESET`, for a session, a database, a role or a server, and the values they leave.
//!
//! A client keeps its session's values and sends them with each statement. A value whose effect
//! the lab lacks is kept and shown, and a notice says so.
//!
//! **Left out:** `SET LOCAL`, `ALTER SYSTEM`, `SET PERSIST`, and the usual values of rare settings.

use super::expr::Scope;
use super::settings::{self, Faithful, Form, Setting};
use super::show::Done;
use super::table::{Table, decode, encode, row, texts};
use super::value::{Type, Value};
use super::{GRANTS, NAME, Sql, zones};
use crate::data::lex::Class;
use crate::data::run::{among, or};
use os::net::Headers;
use os::printed;
use std::collections::BTreeMap;

/// The file of `ALTER … SET`. A row has database, role, name and value; an empty one means all.
const STORED: &str = "settings.rows";

/// Bytes of the values of one session, and number of those of a server.
const MAX_BYTES: usize = 16 << 10;
const MAX_GLOBAL: usize = 200;

/// Values by their names in lower case.
type Values = BTreeMap<String, String>;

#[derive(Default)]
pub(super) struct Variables {
    /// What database and role gave the session at its start.
    given: Values,
    /// What the session has set. The value of mysql's `@name` is a literal.
    own: Values,
}

fn encoded(values: &Values) -> String {
    // A header cannot be empty.
    encode(&values.iter().map(|(name, value)| row(&[name, value])).collect::<Vec<_>>()) + "\n"
}

fn decoded(text: &str) -> Values {
    text.lines()
        .filter(|line| !line.is_empty())
        .map(|line| texts::<2>(decode(line)).into())
        .collect()
}

impl Variables {
    /// Those that a client has sent; `None` with its first statement.
    pub(super) fn read(headers: &Headers) -> Option<Self> {
        let (given, own) = (headers.get("given-variables"), headers.get("own-variables"));
        (!own.is_empty()).then(|| Self { given: decoded(given), own: decoded(own) })
    }

    pub(super) fn write(&self, headers: &mut Headers) {
        headers.set("given-variables", &encoded(&self.given));
        headers.set("own-variables", &encoded(&self.own));
    }
}

impl Sql<'_, '_, '_> {
    fn stored_settings(&self) -> Vec<[String; 4]> {
        let text = self.run.read(&self.file(STORED)).unwrap_or_default();
        text.lines().map(|line| texts(decode(line))).collect()
    }

    /// The variables of a new session. A role's value goes before that of a database.
    pub(super) fn first_variables(&self) -> Variables {
        let (mut given, stored) = (Values::new(), self.stored_settings());
        let (database, role) = (self.database.as_str(), self.user[NAME].as_str());
        for place in [["", ""], [database, ""], ["", role], [database, role]] {
            let here = stored.iter().filter(|it| it[..2] == place);
            given.extend(here.map(|[_, _, name, value]| (name.clone(), value.clone())));
        }
        Variables { given, own: Values::new() }
    }

    fn settings(&self) -> &'static [Setting] {
        if self.is_mysql { settings::MYSQL } else { settings::POSTGRES }
    }

    pub(super) fn session_setting(&self, name: &str) -> Option<&'static Setting> {
        self.settings().iter().find(|it| it.name.eq_ignore_ascii_case(name))
    }

    /// The settings that only a whole server has, with their usual values.
    fn of_server(&self) -> Values {
        let folder = self.server.config.get("dir");
        let values: &[(&str, &str)] = match self.is_mysql {
            true => &[
                ("datadir", &format!("{folder}/")),
                ("hostname", &self.run.cx.place.hostname),
                ("max_connections", "151"),
                ("port", "3306"),
                ("server_id", "1"),
                ("version", &self.run.text(printed!("sql-version"))),
                ("version_comment", &self.run.text(printed!("comment"))),
            ],
            false => &[
                ("server_version", self.run.version),
                ("data_directory", folder),
                ("listen_addresses", "*"),
                ("max_connections", "100"),
                ("port", "5432"),
                ("shared_buffers", "128MB"),
                ("wal_level", "replica"),
            ],
        };
        values.iter().map(|(name, value)| ((*name).to_owned(), (*value).to_owned())).collect()
    }

    fn global(&self, name: &str) -> Option<String> {
        let (config, setting) = (&self.server.config, self.session_setting(name));
        let own = match name {
            "timezone" => or(config.get(name), self.run.cx.env("TZ")),
            "time_zone" => or(config.get(name), config.get("default_time_zone")),
            _ => config.get(name),
        };
        match (own, setting) {
            ("", Some(setting)) => Some(setting.usual.to_owned()),
            ("", None) => self.of_server().remove(name),
            (_, Some(setting)) => setting.form.shown(own, self.is_mysql),
            (_, None) => Some(own.to_owned()),
        }
    }

    fn value_of(&self, name: &str, is_global: bool) -> Option<String> {
        let Variables { given, own } = &self.variables;
        let of_session = own.get(name).or_else(|| given.get(name)).filter(|_| !is_global);
        of_session.cloned().or_else(|| self.global(name))
    }

    fn no_value(&mut self, name: &str) -> String {
        if self.run.knows_setting(name) || name == "all" {
            return self.unmodelled(name);
        }
        self.fail(printed!("no-variable", name))
    }

    /// A setting's value in this session.
    pub(super) fn variable(&mut self, name: &str) -> Result<String, String> {
        let name = name.to_lowercase();
        self.value_of(&name, false).ok_or_else(|| self.no_value(&name))
    }

    /// Names and values for `SHOW VARIABLES`.
    pub(super) fn all_variables(&self, is_global: bool) -> Values {
        let mut all = self.of_server();
        let set = self.variables.own.keys().chain(self.server.config.0.iter().map(|it| &it.0));
        let set =
            set.map(String::as_str).filter(|name| self.run.knows_setting(name) && *name != "bind");
        for name in self.settings().iter().map(|it| it.name).chain(set) {
            all.insert(name.to_owned(), String::new());
        }
        let valued = |name: String| self.value_of(&name, is_global).map(|value| (name, value));
        all.into_keys().filter_map(valued).collect()
    }

    /// The hours of the session's time zone. For a zone that the lab lacks, a notice and UTC.
    pub(super) fn zone_hours(&mut self) -> i64 {
        let zone = self.value_of(if self.is_mysql { "time_zone" } else { "timezone" }, false);
        let zone = zone.filter(|zone| !among("system", zone));
        let zone = zone.unwrap_or_else(|| or(self.run.cx.env("TZ"), "UTC").to_owned());
        self.hours_of(&zone)
    }

    fn hours_of(&mut self, zone: &str) -> i64 {
        let written = zones::written(zone).filter(|_| self.is_mysql);
        written.or_else(|| zones::named(zone).map(|(_, hours)| hours)).unwrap_or_else(|| {
            self.note(api::not_modelled_but(
                api::note!("note.sql.zone", zone),
                api::note!("note.sql.utc"),
            ));
            0
        })
    }

    pub(super) fn now(&mut self) -> String {
        let hours = self.zone_hours();
        self.run.text(printed!(
            "local-time",
            zones::local(self.run.cx.now, hours),
            format!("{hours:+03}")
        ))
    }

    /// Checks a value for a setting, and gives it as it is shown.
    fn checked(&mut self, name: &str, value: &str) -> Result<String, String> {
        let Some(setting) = self.session_setting(name) else {
            if !name.contains('.') {
                self.no_effect(name);
            }
            return Ok(value.to_owned());
        };
        let Some(shown) = setting.form.shown(value, self.is_mysql) else {
            let mut why = self.fail(match setting.form == Form::Switch {
                true => printed!("no-switch", setting.name, value),
                false => printed!("bad-value", setting.name, value),
            });
            if let Form::OneOf(words) = setting.form {
                why += &format!("\nHINT:  Available values: {}.", words.join(", "));
            }
            return Err(why);
        };
        if setting.form == Form::Zone && !among("system", value) {
            self.hours_of(value);
        } else if matches!(setting.faithful, Faithful::With(word) if !shown.contains(word)) {
            self.no_effect(format!("{name} = '{value}'"));
        }
        Ok(shown)
    }

    /// Checks that a setting exists, and that a session can change it.
    fn check_name(&self, name: &str, is_global: bool) -> Result<(), String> {
        let why = match self.of_server().contains_key(name) {
            true if !self.is_mysql && name == "server_version" => printed!("constant", name),
            true if !self.is_mysql => printed!("needs-restart", name),
            true if !among("max_connections server_id", name) => printed!("constant", name),
            true if !is_global => printed!("only-global", name),
            true => return Ok(()),
            false if self.session_setting(name).is_some() || name.contains('.') => return Ok(()),
            false if self.run.knows_setting(name) && name != "bind" => return Ok(()),
            false => printed!("no-variable", name),
        };
        Err(self.fail(why))
    }

    fn keep(&mut self, name: &str, value: String) -> Result<(), String> {
        if encoded(&self.variables.own).len() + name.len() + value.len() > MAX_BYTES {
            return Err(self.unmodelled(api::note!("note.sql.variables")));
        }
        self.variables.own.insert(name.to_owned(), value);
        Ok(())
    }

    /// Gives a setting a value for this session, or with `None` its first one again.
    pub(super) fn set_variable(&mut self, name: &str, value: Option<&str>) -> Result<(), String> {
        self.check_name(name, false)?;
        let Some(value) = value else {
            self.variables.own.remove(name);
            // A setting of somebody's own stays known.
            let stays = name.contains('.') && !self.variables.given.contains_key(name);
            return if stays { self.keep(name, String::new()) } else { Ok(()) };
        };
        let value = self.checked(name, value)?;
        self.keep(name, value)
    }

    /// Reads the name of a setting of postgres.
    pub(super) fn setting_name(&mut self) -> Result<String, String> {
        let mut name = if self.eat("time zone") { "timezone".to_owned() } else { self.name()? };
        while self.eat(".") {
            name.extend([".", &self.name()?]);
        }
        Ok(name.to_lowercase())
    }

    /// Reads `name TO a, b` of postgres. The value is `None` for `DEFAULT`.
    fn assignment(&mut self) -> Result<(String, Option<String>), String> {
        let (is_zone, name) = (self.is("time"), self.setting_name()?);
        if !is_zone && !self.eat("to") {
            self.expect("=")?;
        }
        let mut parts = Vec::new();
        if !(self.eat("default") || is_zone && self.eat("local")) {
            while parts.is_empty() || self.eat(",") {
                let start = self.at;
                self.eat("-");
                let is_number =
                    self.tokens.get(self.at).is_some_and(|it| it.class == Class::Number);
                if is_number && name != "timezone" {
                    self.at += 1;
                    parts.push(self.source_from(start).to_owned());
                    continue;
                }
                let word = self.name()?;
                let is_plain = word.chars().all(|c| matches!(c, 'a'..='z' | '0'..='9' | '_'));
                let is_quoted = name == "search_path" && (word.is_empty() || !is_plain);
                parts.push(if is_quoted { format!("\"{word}\"") } else { word });
            }
        }
        self.expect_end()?;
        Ok((name, (!parts.is_empty()).then(|| parts.join(", "))))
    }

    pub(super) fn set(&mut self) -> Result<Done, String> {
        let forms = "transaction role constraints authorization characteristics schema character";
        let mut first =
            self.tokens.iter().skip(1).skip_while(|it| it.is("session") || it.is("global"));
        let is_other = first.next().is_some_and(|it| among(forms, &it.text));
        if is_other || !self.is_mysql && self.is("local") {
            return Ok(self.skip_with_notice("SET"));
        } else if self.is_mysql {
            self.set_in_mysql()?;
            while self.eat(",") {
                self.set_in_mysql()?;
            }
        } else if self.eat("names") {
            let value = self.name()?;
            self.set_variable("client_encoding", Some(&value))?;
        } else {
            self.eat("session");
            let (name, value) = self.assignment()?;
            self.set_variable(&name, value.as_deref())?;
        }
        Ok(Done::Tag("SET".to_owned(), 0))
    }

    pub(super) fn reset(&mut self) -> Result<Done, String> {
        match self.setting_name()?.as_str() {
            "all" => self.variables.own.clear(),
            "role" => {}
            name => self.set_variable(name, None)?,
        }
        Ok(Done::Tag("RESET".to_owned(), 0))
    }

    /// Reads `SET …` or `RESET …` behind `ALTER DATABASE` or `ALTER ROLE`.
    pub(super) fn set_for(&mut self, database: &str, role: &str) -> Result<(), String> {
        let (name, value) = match self.eat("reset") {
            true => (self.setting_name()?, None),
            false => self.expect("set").and_then(|()| self.assignment())?,
        };
        let mut stored = self.stored_settings();
        stored.retain(|it| it[..2] != [database, role] || it[2] != name && name != "all");
        if let Some(value) = value {
            self.check_name(&name, false)?;
            let value = self.checked(&name, &value)?;
            stored.push([database.to_owned(), role.to_owned(), name, value]);
        }
        self.store_settings(stored)
    }

    /// Drops what was set for a database or a role that is gone.
    pub(super) fn forget_settings(
        &mut self,
        is_gone: &dyn Fn(&str, &str) -> bool,
    ) -> Result<(), String> {
        let mut stored = self.stored_settings();
        let gone = stored.extract_if(.., |it| is_gone(&it[0], &it[1])).count();
        if gone == 0 { Ok(()) } else { self.store_settings(stored) }
    }

    fn store_settings(&mut self, stored: Vec<[String; 4]>) -> Result<(), String> {
        let rows: Vec<_> = stored.into_iter().map(|it| it.map(Some).to_vec()).collect();
        self.store(&self.file(STORED), &encode(&rows), rows.len())
    }

    /// Reads `@name`, `@@name`, `@@global.name` or `GLOBAL name`. Tells whether it is global.
    fn mysql_name(&mut self) -> Result<(String, bool), String> {
        if self.eat("@") {
            return Ok((format!("@{}", self.name()?.to_lowercase()), false));
        }
        self.eat("@@");
        let is_global = self.eat("global");
        if is_global || self.eat("session") || self.eat("local") {
            self.eat(".");
        }
        Ok((self.name()?.to_lowercase(), is_global))
    }

    /// Reads a variable in an expression of mysql.
    pub(super) fn read_variable(&mut self) -> Result<Value, String> {
        let (name, is_global) = self.mysql_name()?;
        if name.starts_with('@') {
            let literal = self.variables.own.get(&name).cloned();
            return self.stored(literal.as_deref().unwrap_or("null"));
        }
        let value = self.value_of(&name, is_global).ok_or_else(|| self.no_value(&name))?;
        Ok(match value.as_str() {
            "ON" | "OFF" => self.truth(Some(value == "ON")),
            _ if value.parse::<u64>().is_ok() => Type::BigInt.of(Some(value)),
            _ => Type::Text.of(Some(value)),
        })
    }

    fn set_in_mysql(&mut self) -> Result<(), String> {
        if self.eat("names") {
            let value = self.name()?;
            if self.eat("collate") {
                self.name()?;
            }
            let mut names = ["client", "connection", "results"].into_iter();
            let value = self.checked("character_set_client", &value)?;
            return names
                .try_for_each(|it| self.keep(&format!("character_set_{it}"), value.clone()));
        } else if self.is_among("persist persist_only") {
            return Err(self.stuck());
        }
        let (name, is_global) = self.mysql_name()?;
        self.eat(":");
        self.expect("=")?;
        let is_word = self.tokens.get(self.at).is_some_and(|it| it.class == Class::Word)
            && self.tokens.get(self.at + 1).is_none_or(|next| next.is(","));
        if name.starts_with('@') {
            let value = self.expr(Scope(&Table::default(), &[]))?;
            let literal = self.literal(&value.cell, value.kind != Type::Text);
            return self.keep(&name, literal);
        }
        let value = match is_word {
            true if self.eat("default") => None,
            true => Some(self.name()?),
            false => self.expr(Scope(&Table::default(), &[]))?.cell,
        };
        if is_global {
            self.set_global(&name, value.as_deref())
        } else {
            self.set_variable(&name, value.as_deref())
        }
    }

    fn set_global(&mut self, name: &str, value: Option<&str>) -> Result<(), String> {
        self.check_name(name, true)?;
        if self.user[GRANTS] != "*" {
            return Err(self.fail(printed!("not-super")));
        } else if self.server.config.0.len() > MAX_GLOBAL {
            return Err(self.unmodelled(api::note!("note.sql.globals")));
        }
        let value = match value {
            Some(value) if self.of_server().contains_key(name) => {
                value.parse::<u32>().map_err(|_| self.fail(printed!("bad-type", name)))?.to_string()
            }
            Some(value) => self.checked(name, value)?,
            None => String::new(),
        };
        // The session that sets it keeps the value with which it began.
        if let Some(before) = self.session_setting(name).and_then(|_| self.value_of(name, false)) {
            self.keep(name, before)?;
        }
        self.server.config.set(name, &value);
        Ok(())
    }
}
