//! Redis's keys and the commands on them: strings, counters, expiry, lists, hashes and sets.
//!
//! A set keeps the order in which its members came, as a small one does in redis 7.2.
//!
//! **Left out:** sorted sets, streams, scripts, channels, blocking commands, and values that are
//! not UTF-8. A server holds about a megabyte.

use super::value::Value;
use super::words::{line, split};
use crate::data::run::among;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// Bytes that the keys of a server may take.
const ROOM: u64 = 1 << 20;

/// Bytes that a key or an item takes besides its text.
const OVERHEAD: u64 = 48;

/// `name:N`: a command has N words, its name among them. `+` allows more, `*` more in pairs, and
/// `!` marks those that write.
const COMMANDS: &str = "ping:1+ echo:2 time:1 lastsave:1 save:1 bgsave:1+ shutdown:1+ info:1+ \
role:1 sync:1+ replicaof:3 slaveof:3 config:2+ auth:2 select:2 get:2 set:3+! setnx:3! setex:4! \
getset:3! getdel:2! mget:2+ mset:3*! append:3! strlen:2 incr:2! decr:2! incrby:3! decrby:3! \
del:2+! unlink:2+! exists:2+ type:2 rename:3! keys:2 scan:2+ dbsize:1 flushdb:1+! flushall:1+! \
expire:3! pexpire:3! expireat:3! pexpireat:3! persist:2! ttl:2 pttl:2 lpush:3+! rpush:3+! \
lpop:2+! rpop:2+! llen:2 lrange:4 lindex:3 ltrim:4! hset:4*! hmset:4*! hget:3 hmget:3+ \
hgetall:2 hdel:3+! hexists:3 hkeys:2 hvals:2 hlen:2 hincrby:4! sadd:3+! srem:3+! smembers:2 \
sismember:3 scard:2 publish:3";

const NO_INTEGER: &str = "ERR value is not an integer or out of range";

#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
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

#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
struct Entry {
    /// As `TYPE` names it.
    kind: String,
    /// The one text of a string, or items. A hash has fields and values in turn.
    items: Vec<String>,
    /// Milliseconds since 1970.
    expires: Option<i64>,
}

/// Checks a command's name and its number of words. Tells whether it writes.
pub(super) fn check(name: &str, words: &[String]) -> Result<bool, String> {
    let rule = COMMANDS.split(' ').find_map(|it| it.strip_prefix(name)?.strip_prefix(':'));
    let Some(rule) = rule else {
        let args: String = words.iter().skip(1).map(|word| ["'", word, "' "].concat()).collect();
        return Err(format!(
            "ERR unknown command '{}', with args beginning with: {args}",
            words[0]
        ));
    };
    match words.len().checked_sub(usize::from(rule.as_bytes()[0] - b'0')) {
        Some(1000..) => Err(["ERR ", &api::not_modelled("mais de 1000 argumentos")].concat()),
        Some(more) if more == 0 || rule.contains('+') || rule.contains('*') && more % 2 == 0 => {
            Ok(rule.ends_with('!'))
        }
        _ => Err(format!("ERR wrong number of arguments for '{name}' command")),
    }
}

pub(super) fn integer(text: &str) -> Result<i64, String> {
    text.parse().map_err(|_| NO_INTEGER.to_owned())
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

/// The items from one index to another. Negative ones count from the end.
fn range(length: usize, from: &str, to: &str) -> Result<std::ops::Range<usize>, String> {
    let length = length as i64;
    let place = |text| integer(text).map(|at| if at < 0 { at + length } else { at });
    let from = place(from)?.clamp(0, length);
    Ok(from as usize..place(to)?.saturating_add(1).clamp(from, length) as usize)
}

fn add(text: &mut String, step: i64) -> Result<Value, String> {
    let sum =
        integer(text)?.checked_add(step).ok_or("ERR increment or decrement would overflow")?;
    *text = sum.to_string();
    Ok(Value::Number(sum))
}

impl Keys {
    pub(super) fn count(&self) -> usize {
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

    /// The commands that make all keys again.
    pub(super) fn dump(&self) -> String {
        let mut out = String::new();
        for (name, entry) in &self.entries {
            let (database, key) = (u8::from_str_radix(&name[..1], 16).unwrap_or(0), &name[1..]);
            let command = match entry.kind.as_str() {
                "string" => "set",
                "list" => "rpush",
                "hash" => "hset",
                _ => "sadd",
            };
            for items in entry.items.chunks(500) {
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
            let [at, database, name, args @ ..] = words.as_slice() else { return None };
            let (name, database) =
                (name.to_lowercase(), database.parse().ok().filter(|it| *it < 16)?);
            check(&name, &words[2..]).ok().filter(|writes| *writes)?;
            // what had room once has it again, in whatever order it comes
            self.used = 0;
            self.run(at.parse().ok()?, database, &name, args).ok()?;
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

    fn make_room(&mut self, args: &[String]) -> Result<(), String> {
        let size =
            |texts: &[String]| texts.iter().map(|it| it.len() as u64 + OVERHEAD).sum::<u64>();
        if self.used + size(args) > ROOM {
            let sizes = self.entries.iter().map(|(name, it)| name.len() as u64 + size(&it.items));
            self.used = sizes.sum();
        }
        if self.used + size(args) > ROOM {
            return Err(["OOM ", &api::not_modelled("mais de 1 MB de chaves")].concat());
        }
        self.used += size(args);
        Ok(())
    }

    /// Carries out a command that has passed [`check`].
    pub(super) fn run(
        &mut self,
        now: u64,
        database: u8,
        name: &str,
        args: &[String],
    ) -> Result<Value, String> {
        let now = unix_ms(now);
        self.expire(now);
        let rule = COMMANDS.split(' ').find(|it| it.split(':').next() == Some(name));
        let writes = rule.is_some_and(|rule| rule.ends_with('!'));
        if writes && !among("del unlink flushdb flushall lpop rpop ltrim hdel srem", name) {
            self.make_room(args)?;
        }
        let longest = || self.entries.values().flat_map(|it| &it.items).map(String::len).max();
        if name.ends_with("mget") && (longest().unwrap_or(0) * args.len()) as u64 > 16 * ROOM {
            return Err(["ERR ", &api::not_modelled("resposta de mais de 16 MB")].concat());
        }
        let key = full_name(database, args.first().map_or("", String::as_str));
        let value = self.on_any(now, database, name, &key, args)?;
        self.changes += u64::from(writes);
        if let Some(at) = self.entries.get(&key).and_then(|entry| entry.expires) {
            self.soonest = self.soonest.min(at);
        }
        Ok(value)
    }

    fn put(&mut self, key: String, text: &str, expires: Option<i64>) {
        let (kind, items) = ("string".to_owned(), vec![text.to_owned()]);
        self.entries.insert(key, Entry { kind, items, expires });
    }

    /// Commands that take keys of any kind.
    fn on_any(
        &mut self,
        now: i64,
        database: u8,
        name: &str,
        key: &str,
        args: &[String],
    ) -> Result<Value, String> {
        let keys = args.iter().map(|key| full_name(database, key));
        let entries = &mut self.entries;
        Ok(match name {
            "set" => return self.set(now, key, &args[1], &args[2..]),
            "setex" => return self.set(now, key, &args[2], &["ex".to_owned(), args[1].clone()]),
            "setnx" => {
                let done = self.set(now, key, &args[1], &["nx".to_owned()])?;
                Value::count(usize::from(matches!(done, Value::Status(_))))
            }
            "mset" => {
                for pair in args.chunks_exact(2) {
                    self.put(full_name(database, &pair[0]), &pair[1], None);
                }
                Value::ok()
            }
            "mget" => {
                let text = |key| entries.get(&key).filter(|it| it.kind == "string")?.items.first();
                Value::List(keys.map(|key| Value::maybe(text(key))).collect())
            }
            "del" | "unlink" => {
                Value::count(keys.filter(|key| entries.remove(key).is_some()).count())
            }
            "exists" => Value::count(keys.filter(|key| entries.contains_key(key)).count()),
            "type" => Value::Status(entries.get(key).map_or("none", |it| &it.kind).to_owned()),
            "rename" => {
                let entry = entries.remove(key).ok_or("ERR no such key")?;
                entries.insert(full_name(database, &args[1]), entry);
                Value::ok()
            }
            "keys" | "scan" => {
                let after_match = args.windows(2).find(|pair| among("match", &pair[0]));
                let pattern =
                    if name == "keys" { &args[0] } else { after_match.map_or("*", |it| &it[1]) };
                let names = self.of(database).map(|(name, _)| name);
                let found = Value::texts(names.filter(|name| os::files::matches(pattern, name)));
                if name == "keys" {
                    found
                } else {
                    Value::List(vec![Value::Text("0".into()), found])
                }
            }
            "dbsize" => Value::count(self.of(database).count()),
            "flushdb" | "flushall" => {
                entries.retain(|own, _| name == "flushdb" && own[..1] != key[..1]);
                Value::ok()
            }
            "expire" | "pexpire" | "expireat" | "pexpireat" => {
                let time =
                    integer(&args[1])?.saturating_mul(if name.starts_with('p') { 1 } else { 1000 });
                let at = time.saturating_add(if name.ends_with("at") { 0 } else { now });
                Value::count(
                    entries.get_mut(key).map(|entry| entry.expires = Some(at)).iter().len(),
                )
            }
            "persist" => {
                Value::count(entries.get_mut(key).and_then(|it| it.expires.take()).iter().len())
            }
            "ttl" | "pttl" => Value::Number(match entries.get(key).map(|entry| entry.expires) {
                None => -2,
                Some(None) => -1,
                Some(Some(at)) if name == "ttl" => (at - now + 500) / 1000,
                Some(Some(at)) => at - now,
            }),
            "publish" => Value::Number(0),
            _ => {
                let kind = match name.as_bytes()[0] {
                    b'l' | b'r' => "list",
                    b'h' => "hash",
                    b's' if name != "strlen" => "set",
                    _ => "string",
                };
                let new = || Entry { kind: kind.to_owned(), ..Entry::default() };
                let entry = entries.entry(key.to_owned()).or_insert_with(new);
                let result = match entry.kind == kind {
                    true => entry.run(name, args.get(1..).unwrap_or_default()),
                    false => {
                        Err("WRONGTYPE Operation against a key holding the wrong kind of value"
                            .into())
                    }
                };
                if entry.items.is_empty() {
                    entries.remove(key);
                }
                return result;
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
        let old = self.entries.get(key);
        let (mut options, mut expires, mut is_wanted) = (options.iter(), None, true);
        let mut before = None;
        while let Some(option) = options.next() {
            match option.to_lowercase().as_str() {
                "nx" => is_wanted &= old.is_none(),
                "xx" => is_wanted &= old.is_some(),
                "get" => before = Some(Value::maybe(old.and_then(|entry| entry.items.first()))),
                "keepttl" => expires = old.and_then(|entry| entry.expires),
                unit @ ("ex" | "px") => {
                    let time = integer(options.next().ok_or("ERR syntax error")?)?;
                    let time = time.checked_mul(if unit == "ex" { 1000 } else { 1 });
                    let at = time.filter(|time| *time > 0).and_then(|time| time.checked_add(now));
                    expires = Some(at.ok_or("ERR invalid expire time in 'set' command")?);
                }
                _ => return Err("ERR syntax error".to_owned()),
            }
        }
        if is_wanted {
            self.put(key.to_owned(), text, expires);
        }
        Ok(before.unwrap_or(if is_wanted { Value::ok() } else { Value::Nil }))
    }
}

impl Entry {
    /// Commands for one kind of key, with the words behind the key. A new key has no items.
    fn run(&mut self, name: &str, args: &[String]) -> Result<Value, String> {
        let items = &mut self.items;
        let before = items.len();
        let field = |items: &[String], name: &String| {
            items.iter().step_by(2).position(|own| own == name).map(|at| at * 2 + 1)
        };
        Ok(match name {
            "get" => Value::maybe(items.first()),
            "getdel" | "getset" => {
                self.expires = None;
                Value::maybe(std::mem::replace(items, args.to_vec()).first())
            }
            "append" | "strlen" => {
                if name == "append" {
                    *items = vec![items.concat() + &args[0]];
                }
                Value::count(items.concat().len())
            }
            "incr" | "decr" | "incrby" | "decrby" => {
                let step = args.first().map_or(Ok(1), |step| integer(step))?;
                items.resize(1, "0".to_owned());
                add(
                    &mut items[0],
                    if name.starts_with('d') { step.saturating_neg() } else { step },
                )?
            }
            "lpush" | "rpush" | "llen" | "scard" => {
                items.extend_from_slice(args);
                if name == "lpush" {
                    items[before..].reverse();
                    items.rotate_right(args.len());
                }
                Value::count(items.len())
            }
            "lpop" | "rpop" => {
                let count = args.first().map_or(Ok(1), |count| integer(count))?;
                let count = count.clamp(0, before as i64) as usize;
                let taken: Vec<String> = match name {
                    "lpop" => items.drain(..count).collect(),
                    _ => items.drain(before - count..).rev().collect(),
                };
                let is_list = before > 0 && !args.is_empty();
                if is_list { Value::texts(taken) } else { Value::maybe(taken.first()) }
            }
            "lrange" => Value::texts(&items[range(before, &args[0], &args[1])?]),
            "lindex" => Value::maybe(items[range(before, &args[0], &args[0])?].first()),
            "ltrim" => {
                *items = items[range(before, &args[0], &args[1])?].to_vec();
                Value::ok()
            }
            "hset" | "hmset" => {
                for pair in args.chunks_exact(2) {
                    match field(items, &pair[0]) {
                        Some(at) => items[at].clone_from(&pair[1]),
                        None => items.extend_from_slice(pair),
                    }
                }
                if name == "hset" { Value::count((items.len() - before) / 2) } else { Value::ok() }
            }
            "hget" | "hmget" => {
                let text = |name| Value::maybe(field(items, name).and_then(|at| items.get(at)));
                if name == "hget" {
                    text(&args[0])
                } else {
                    Value::List(args.iter().map(text).collect())
                }
            }
            "hdel" => {
                for name in args {
                    if let Some(at) = field(items, name) {
                        items.drain(at - 1..=at);
                    }
                }
                Value::count((before - items.len()) / 2)
            }
            "hexists" => Value::count(field(items, &args[0]).iter().len()),
            "hkeys" | "hvals" => {
                Value::texts(items.iter().skip(usize::from(name == "hvals")).step_by(2))
            }
            "hlen" => Value::count(before / 2),
            "hincrby" => {
                let step = integer(&args[1])?;
                let at = field(items, &args[0]).unwrap_or_else(|| {
                    items.extend([args[0].clone(), "0".to_owned()]);
                    before + 1
                });
                add(&mut items[at], step)?
            }
            "sadd" | "srem" => {
                for member in args {
                    match (items.iter().position(|own| own == member), name) {
                        (None, "sadd") => items.push(member.clone()),
                        (Some(at), "srem") => drop(items.remove(at)),
                        _ => {}
                    }
                }
                Value::count(items.len().abs_diff(before))
            }
            "sismember" => Value::count(usize::from(items.contains(&args[0]))),
            _ => Value::texts(items.iter()),
        })
    }
}
