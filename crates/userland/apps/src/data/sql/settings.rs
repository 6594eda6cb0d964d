//! The settings that a session can change: their usual values, and the values that they take.

use super::value::switch;
use super::zones;
use crate::data::run::among;
use Faithful::{Always, With};

/// The values of a setting.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Form {
    Text,
    /// A text that is shown in capitals.
    Capitals,
    Switch,
    /// A whole number, with these units and their sizes. Without a unit the first is meant.
    Amount(&'static [(&'static str, u64)]),
    OneOf(&'static [&'static str]),
    Zone,
}

/// The values with which the lab behaves as a real server does.
#[derive(Clone, Copy)]
pub(super) enum Faithful {
    Always,
    /// Those that have this word.
    With(&'static str),
}

pub(super) struct Setting {
    pub(super) name: &'static str,
    pub(super) usual: &'static str,
    pub(super) form: Form,
    pub(super) faithful: Faithful,
}

const fn setting(
    name: &'static str,
    usual: &'static str,
    form: Form,
    faithful: Faithful,
) -> Setting {
    Setting { name, usual, form, faithful }
}

const NUMBER: Form = Form::Amount(&[("", 1)]);
const TIME: Form =
    Form::Amount(&[("ms", 1), ("s", 1000), ("min", 60_000), ("h", 3_600_000), ("d", 86_400_000)]);
const MEMORY: Form = Form::Amount(&[("kB", 1), ("MB", 1 << 10), ("GB", 1 << 20)]);
const LEVEL: Form = Form::OneOf(&[
    "debug5", "debug4", "debug3", "debug2", "debug1", "log", "notice", "warning", "error",
]);

pub(super) const POSTGRES: &[Setting] = &[
    setting("application_name", "psql", Form::Text, Always),
    setting("check_function_bodies", "on", Form::Switch, Always),
    setting("client_encoding", "UTF8", Form::Capitals, With("UTF")),
    setting("client_min_messages", "notice", LEVEL, Always),
    setting("DateStyle", "ISO, MDY", Form::Capitals, With("ISO")),
    setting("default_table_access_method", "heap", Form::Text, With("heap")),
    setting("default_tablespace", "", Form::Text, Always),
    setting("default_transaction_isolation", "read committed", Form::Text, Always),
    setting("default_transaction_read_only", "off", Form::Switch, With("off")),
    setting("idle_in_transaction_session_timeout", "0", TIME, Always),
    setting("lock_timeout", "0", TIME, Always),
    setting("maintenance_work_mem", "64MB", MEMORY, Always),
    setting("row_security", "on", Form::Switch, Always),
    setting("search_path", "\"$user\", public", Form::Text, With("public")),
    setting("standard_conforming_strings", "on", Form::Switch, With("on")),
    setting("statement_timeout", "0", TIME, Always),
    setting("TimeZone", "Etc/UTC", Form::Zone, Always),
    setting("transaction_timeout", "0", TIME, Always),
    setting("work_mem", "4MB", MEMORY, Always),
    setting("xmloption", "content", Form::OneOf(&["content", "document"]), Always),
];

pub(super) const MYSQL: &[Setting] = &[
    setting("autocommit", "ON", Form::Switch, With("ON")),
    setting("character_set_client", "utf8mb4", Form::Text, With("utf8")),
    setting("character_set_connection", "utf8mb4", Form::Text, With("utf8")),
    setting("character_set_results", "utf8mb4", Form::Text, With("utf8")),
    setting("character_set_server", "utf8mb4", Form::Text, With("utf8")),
    setting("foreign_key_checks", "ON", Form::Switch, Always),
    setting("sql_log_bin", "ON", Form::Switch, Always),
    setting("sql_notes", "ON", Form::Switch, Always),
    setting("sql_safe_updates", "OFF", Form::Switch, With("OFF")),
    setting("time_zone", "SYSTEM", Form::Zone, Always),
    setting("unique_checks", "ON", Form::Switch, Always),
    setting("wait_timeout", "28800", NUMBER, Always),
];

impl Form {
    /// A value as the server shows it; `None` if it is none of this form.
    pub(super) fn shown(self, value: &str, is_mysql: bool) -> Option<String> {
        Some(match self {
            Self::Text => value.to_owned(),
            Self::Capitals => value.to_uppercase(),
            Self::Switch => {
                let words = if is_mysql { ["OFF", "ON"] } else { ["off", "on"] };
                words[usize::from(switch(value)?)].to_owned()
            }
            Self::Amount(units) => {
                let (digits, unit) =
                    value.split_at(value.bytes().take_while(u8::is_ascii_digit).count());
                let (_, size) = units.iter().find(|it| unit.is_empty() || it.0 == unit.trim())?;
                let amount = digits.parse::<u64>().ok()?.checked_mul(*size)?;
                match units.iter().rfind(|(_, size)| amount > 0 && amount.is_multiple_of(*size)) {
                    Some((unit, size)) => format!("{}{unit}", amount / size),
                    None => "0".to_owned(),
                }
            }
            Self::OneOf(words) => (*words.iter().find(|word| among(word, value))?).to_owned(),
            Self::Zone => zones::named(value).map_or(value, |(name, _)| name).to_owned(),
        })
    }
}
