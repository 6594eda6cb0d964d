//! Redis's keys: their expiry, their room and their saving, and the commands on strings.
//!
//! **Left out:** sorted sets, streams, scripts, channels, blocking commands, and values that are
//! not UTF-8. A server holds about a megabyte.

use super::command::{self, Command, Effect, OnHash, OnKeys, OnText, Typed, Unit};
use super::lacking;
use super::stored::{Stored, WRONG_TYPE, integer, sum};
use super::value::Value;
use super::words::{line, split};
use crate::data::run::among;
use api::Complaint;
use std::collections::BTreeMap;

/// Bytes that the keys of a server may take.
const ROOM: u64 = 1 << 20;

/// Bytes that a key or an item takes besides its text.
const OVERHEAD: u64 = 48;

#[derive(Clone, Debug, Default, PartialEq)]
pub(in crate::data) struct Keys {
    /// By [`full_name`].
    entries: BTreeMap<String, Entry>,
    /// No key expires before this time, in milliseconds since 1970.
    soonest: i64,
    /// An upper bound of the bytes in use. They are recounted when it passes [`ROOM`].
    used: u64,
    changes: u64,
    /// The number of changes at the last save, and its instant.
    saved: (u64, u64),
}

#[derive(Clone, Debug, PartialEq)]
struct Entry {
    stored: Stored,
    /// Milliseconds since 1970.
    expires: Option<i64>,
}

pub(super) const fn unix_ms(now: u64) -> i64 {
    (api::EPOCH_UNIX_S * 1000 + now / 1000) as i64
}

/// A command as a line of redis's files, with its instant and its database.
pub(super) fn change<S: AsRef<str>>(now: u64, database: u8, words: &[S]) -> String {
    format!("{now} {database} {}\n", line(words))
}

/// A key with the digit of its database before it.
fn full_name(database: u8, key: &str) -> String {
    format!("{database:x}{key}")
}

impl Keys {
    pub(in crate::data) fn count(&self) -> usize {
        self.entries.len()
    }

    pub(super) const fn changes(&self) -> u64 {
        self.changes
    }

    /// The number of changes since the last save, and its instant.
    pub(super) const fn unsaved(&self) -> (u64, u64) {
        (self.changes - self.saved.0, self.saved.1)
    }

    pub(super) const fn mark_saved(&mut self, now: u64) {
        self.saved = (self.changes, now);
    }

    /// The items of a key of database 0, each on a line.
    pub(in crate::data) fn items(&self, key: &str, now: u64) -> Option<String> {
        let entry = self.entries.get(&full_name(0, key))?;
        entry.expires.is_none_or(|at| at > unix_ms(now)).then(|| entry.stored.items().join("\n"))
    }

    /// The commands that make all keys again.
    pub(super) fn dump(&self) -> String {
        let mut out = String::new();
        for (name, entry) in &self.entries {
            let (database, key) = (u8::from_str_radix(&name[..1], 16).unwrap_or(0), &name[1..]);
            let (command, items) = entry.stored.saved();
            for items in items.chunks(500) {
                out +=
                    &change(0, database, &[&[command.to_owned(), key.to_owned()], items].concat());
            }
            if let Some(at) = entry.expires {
                out += &change(0, database, &["pexpireat", key, &at.to_string()]);
            }
        }
        out
    }

    /// Takes the keys of a file in place of its own; `None` if the file is damaged.
    pub(super) fn load(&mut self, text: &str, now: u64) -> Option<()> {
        self.entries.clear();
        for line in text.lines() {
            let words = split(line)?;
            let [at, database, _, args @ ..] = words.as_slice() else { return None };
            let database = database.parse().ok().filter(|it| *it < 16)?;
            let (Command::Keys(command), effect @ (Effect::Adds | Effect::Removes)) =
                command::find(&words[2..]).ok()?
            else {
                return None;
            };
            // what had room once has it again, in whatever order it comes
            self.used = 0;
            self.run(at.parse().ok()?, database, (command, effect), args).ok()?;
        }
        self.used = ROOM;
        self.expire(unix_ms(now));
        Some(())
    }

    /// The lines of `INFO keyspace`, each with a line end before it.
    pub(super) fn overview(&mut self, now: u64) -> String {
        self.expire(unix_ms(now));
        let mut out = String::new();
        for database in 0..16 {
            let entries: Vec<_> = self.of(database).map(|(_, entry)| entry).collect();
            let (keys, expires) = (entries.len(), entries.iter().flat_map(|it| it.expires).count());
            if keys > 0 {
                out += &format!("\ndb{database}:keys={keys},expires={expires},avg_ttl=0");
            }
        }
        out
    }

    fn of(&self, database: u8) -> impl Iterator<Item = (&str, &Entry)> {
        let digit = full_name(database, "");
        self.entries.iter().filter_map(move |(name, it)| Some((name.strip_prefix(&digit)?, it)))
    }

    fn expire(&mut self, now_ms: i64) {
        if now_ms >= self.soonest {
            self.entries.retain(|_, entry| entry.expires.is_none_or(|at| at > now_ms));
            self.soonest =
                self.entries.values().flat_map(|it| it.expires).min().unwrap_or(i64::MAX);
        }
    }

    fn make_room(&mut self, args: &[String]) -> Result<(), Complaint> {
        let size =
            |texts: &[String]| texts.iter().map(|it| it.len() as u64 + OVERHEAD).sum::<u64>();
        if self.used + size(args) > ROOM {
            let sizes =
                self.entries.iter().map(|(name, it)| name.len() as u64 + size(it.stored.items()));
            self.used = sizes.sum();
        }
        if self.used + size(args) > ROOM {
            return Err(lacking("OOM", api::note!("note.redis.keys")));
        }
        self.used += size(args);
        Ok(())
    }

    /// Carries out a command that [`command::find`] has found, with the words behind its name.
    pub(super) fn run(
        &mut self,
        now: u64,
        database: u8,
        (command, effect): (OnKeys, Effect),
        args: &[String],
    ) -> Result<Value, Complaint> {
        let now = unix_ms(now);
        self.expire(now);
        if effect == Effect::Adds {
            self.make_room(args)?;
        }
        let items = self.entries.values().flat_map(|it| it.stored.items());
        let repeats = matches!(command, OnKeys::MGet | OnKeys::Typed(Typed::Hash(OnHash::MGet)));
        if repeats
            && items.map(String::len).max().unwrap_or(0) as u64 * args.len() as u64 > 16 * ROOM
        {
            return Err(lacking("ERR", api::note!("note.redis.reply")));
        }
        let key = full_name(database, args.first().map_or("", String::as_str));
        let value = self.carry_out(now, database, command, &key, args)?;
        self.changes += u64::from(effect != Effect::Reads);
        if let Some(at) = self.entries.get(&key).and_then(|entry| entry.expires) {
            self.soonest = self.soonest.min(at);
        }
        Ok(value)
    }

    fn put(&mut self, key: &str, text: String, expires: Option<i64>) {
        self.entries.insert(key.to_owned(), Entry { stored: Stored::Text(text), expires });
    }

    /// The string under a key, if the key exists.
    fn text(&self, key: &str) -> Result<Option<&String>, String> {
        let entry = self.entries.get(key);
        entry.map(|it| it.stored.text().ok_or_else(|| WRONG_TYPE.to_owned())).transpose()
    }

    fn carry_out(
        &mut self,
        now: i64,
        database: u8,
        command: OnKeys,
        key: &str,
        args: &[String],
    ) -> Result<Value, String> {
        let keys = args.iter().map(|key| full_name(database, key));
        let entries = &mut self.entries;
        Ok(match command {
            OnKeys::Set => self.set(now, key, &args[1], &args[2..])?,
            OnKeys::SetEx => {
                let expires = deadline(now, &args[1], Unit::Seconds, "setex")?;
                self.put(key, args[2].clone(), Some(expires));
                Value::ok()
            }
            OnKeys::SetNx if entries.contains_key(key) => Value::Number(0),
            OnKeys::SetNx => {
                self.put(key, args[1].clone(), None);
                Value::Number(1)
            }
            OnKeys::MSet => {
                for [key, text] in args.as_chunks().0 {
                    self.put(&full_name(database, key), text.clone(), None);
                }
                Value::ok()
            }
            OnKeys::MGet => {
                let text = |key| entries.get(&key)?.stored.text();
                Value::List(keys.map(text).map(Value::maybe).collect())
            }
            OnKeys::Del => Value::count(keys.filter(|key| entries.remove(key).is_some()).count()),
            OnKeys::Exists => Value::count(keys.filter(|key| entries.contains_key(key)).count()),
            OnKeys::Type => {
                Value::Status(entries.get(key).map_or("none", |it| it.stored.kind()).to_owned())
            }
            OnKeys::Rename => {
                let entry = entries.remove(key).ok_or("ERR no such key")?;
                entries.insert(full_name(database, &args[1]), entry);
                Value::ok()
            }
            OnKeys::Keys => self.names(database, &args[0], None),
            OnKeys::Scan => {
                let option = |name| {
                    args[1..]
                        .as_chunks()
                        .0
                        .iter()
                        .find(|[own, _]| among(name, own))
                        .map(|[_, value]| value.as_str())
                };
                let found = self.names(database, option("match").unwrap_or("*"), option("type"));
                Value::List(vec![Value::Text("0".into()), found])
            }
            OnKeys::DbSize => Value::count(self.of(database).count()),
            OnKeys::FlushDb | OnKeys::FlushAll => {
                entries.retain(|own, _| command == OnKeys::FlushDb && own[..1] != key[..1]);
                Value::ok()
            }
            OnKeys::Expire(unit) | OnKeys::ExpireAt(unit) => {
                let from = if command == OnKeys::Expire(unit) { now } else { 0 };
                let at = integer(&args[1])?.saturating_mul(unit as i64).saturating_add(from);
                Value::Number(entries.get_mut(key).map(|it| it.expires = Some(at)).is_some().into())
            }
            OnKeys::Persist => Value::Number(
                entries.get_mut(key).and_then(|it| it.expires.take()).is_some().into(),
            ),
            OnKeys::Ttl(unit) => Value::Number(match entries.get(key).map(|entry| entry.expires) {
                None => -2,
                Some(None) => -1,
                Some(Some(at)) => (at - now + unit as i64 / 2) / unit as i64,
            }),
            OnKeys::Text(command) => self.on_text(command, key, &args[1..])?,
            OnKeys::Typed(command) => {
                let new = || Entry { stored: Stored::empty(command), expires: None };
                let stored = &mut entries.entry(key.to_owned()).or_insert_with(new).stored;
                let result = stored.run(command, &args[1..]);
                if stored.items().is_empty() {
                    entries.remove(key);
                }
                result?
            }
        })
    }

    /// The keys that fit a pattern, and are of that kind if one is named.
    fn names(&self, database: u8, pattern: &str, kind: Option<&str>) -> Value {
        let of_kind = self
            .of(database)
            .filter(|(_, it)| kind.is_none_or(|kind| among(it.stored.kind(), kind)));
        Value::texts(of_kind.map(|(name, _)| name).filter(|name| os::files::matches(pattern, name)))
    }

    fn on_text(&mut self, command: OnText, key: &str, args: &[String]) -> Result<Value, String> {
        let old = self.text(key)?.cloned();
        let expires = self.entries.get(key).and_then(|entry| entry.expires);
        Ok(match command {
            OnText::Get => Value::maybe(old.as_ref()),
            OnText::GetDel => {
                self.entries.remove(key);
                Value::maybe(old.as_ref())
            }
            OnText::GetSet => {
                self.put(key, args[0].clone(), None);
                Value::maybe(old.as_ref())
            }
            OnText::Length => Value::count(old.unwrap_or_default().len()),
            OnText::Append => {
                let new = old.unwrap_or_default() + &args[0];
                let length = Value::count(new.len());
                self.put(key, new, expires);
                length
            }
            OnText::Increase | OnText::Decrease => {
                let step = args.first().map_or(Ok(1), |step| integer(step))?;
                let step = if command == OnText::Increase { step } else { step.saturating_neg() };
                let new = sum(integer(old.as_deref().unwrap_or("0"))?, step)?;
                self.put(key, new.to_string(), expires);
                Value::Number(new)
            }
        })
    }

    fn set(
        &mut self,
        now: i64,
        key: &str,
        text: &str,
        options: &[String],
    ) -> Result<Value, String> {
        const SYNTAX: &str = "ERR syntax error";
        let old = self.entries.get(key);
        let (mut options, mut must_exist, mut expires, mut before) =
            (options.iter(), None, None, None);
        while let Some(option) = options.next() {
            let mut time =
                |from, unit| deadline(from, options.next().ok_or(SYNTAX)?, unit, "set").map(Some);
            match (option.to_lowercase().as_str(), must_exist, expires) {
                ("nx", None | Some(false), _) => must_exist = Some(false),
                ("xx", None | Some(true), _) => must_exist = Some(true),
                ("get", ..) => before = Some(Value::maybe(self.text(key)?)),
                ("keepttl", _, None) => expires = Some(old.and_then(|entry| entry.expires)),
                ("ex", _, None) => expires = Some(time(now, Unit::Seconds)?),
                ("px", _, None) => expires = Some(time(now, Unit::Milliseconds)?),
                ("exat", _, None) => expires = Some(time(0, Unit::Seconds)?),
                ("pxat", _, None) => expires = Some(time(0, Unit::Milliseconds)?),
                _ => return Err(SYNTAX.to_owned()),
            }
        }
        let is_wanted = must_exist.is_none_or(|must| must == old.is_some());
        if is_wanted {
            self.put(key, text.to_owned(), expires.flatten());
        }
        Ok(before.unwrap_or(if is_wanted { Value::ok() } else { Value::Nil }))
    }
}

/// The instant that lies a positive `time` behind `from`, in milliseconds since 1970.
fn deadline(from: i64, time: &str, unit: Unit, command: &str) -> Result<i64, String> {
    let time = integer(time)?.checked_mul(unit as i64).filter(|time| *time > 0);
    let at = time.and_then(|time| time.checked_add(from));
    at.ok_or_else(|| format!("ERR invalid expire time in '{command}' command"))
}
