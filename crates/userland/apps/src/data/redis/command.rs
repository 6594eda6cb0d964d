//! The table of redis's commands.
//!
//! A new command is a variant and a row of [`COMMANDS`]. A new kind of key is also a variant of
//! [`Typed`] and of [`Stored`](super::stored::Stored): the compiler then names its check and its
//! saving.

use Effect::{Adds, Reads, Removes};
use Words::{AtLeast, Exactly, Pairs};

/// Words of one command.
const MAX_WORDS: usize = 1000;

/// A command, by what it works on.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Command {
    Server(OnServer),
    Keys(OnKeys),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum OnServer {
    Auth,
    BgSave,
    Config,
    Echo,
    Info,
    LastSave,
    Ping,
    Publish,
    ReplicaOf,
    Role,
    Save,
    Select,
    Shutdown,
    Sync,
    Time,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum OnKeys {
    DbSize,
    Del,
    Exists,
    Expire(Unit),
    ExpireAt(Unit),
    FlushAll,
    FlushDb,
    Keys,
    MGet,
    MSet,
    Persist,
    Rename,
    Scan,
    Set,
    SetEx,
    SetNx,
    Ttl(Unit),
    Type,
    /// A command that wants a string, or no key.
    Text(OnText),
    Typed(Typed),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum OnText {
    Append,
    Decrease,
    Get,
    GetDel,
    GetSet,
    Increase,
    Length,
}

/// A command for one kind of collection. A key that does not exist is an empty one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Typed {
    List(OnList),
    Hash(OnHash),
    Set(OnSet),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum OnList {
    Index,
    Length,
    PopLeft,
    PopRight,
    PushLeft,
    PushRight,
    Range,
    Trim,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum OnHash {
    Del,
    Exists,
    Fields,
    Get,
    GetAll,
    Increase,
    Length,
    MGet,
    MSet,
    Set,
    Values,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum OnSet {
    Add,
    Has,
    Length,
    Members,
    Remove,
}

/// A unit of time, as its number of milliseconds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Unit {
    Seconds = 1000,
    Milliseconds = 1,
}

/// How many words a command has, its name among them.
#[derive(Clone, Copy)]
enum Words {
    Exactly(usize),
    AtLeast(usize),
    /// So many, and more in pairs.
    Pairs(usize),
}

/// What a command does to the keys.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Effect {
    Reads,
    /// It writes, and needs room.
    Adds,
    /// It writes, also when the server is full.
    Removes,
}

/// Why words are no command.
#[derive(Debug, PartialEq, Eq)]
pub(super) enum Refusal {
    Unknown,
    WrongNumber,
    TooMany,
}

const fn server(command: OnServer) -> Command {
    Command::Server(command)
}

const fn keys(command: OnKeys) -> Command {
    Command::Keys(command)
}

const fn string(command: OnText) -> Command {
    keys(OnKeys::Text(command))
}

const fn list(command: OnList) -> Command {
    keys(OnKeys::Typed(Typed::List(command)))
}

const fn hash(command: OnHash) -> Command {
    keys(OnKeys::Typed(Typed::Hash(command)))
}

const fn set(command: OnSet) -> Command {
    keys(OnKeys::Typed(Typed::Set(command)))
}

const COMMANDS: &[(&str, Words, Effect, Command)] = &[
    ("ping", AtLeast(1), Reads, server(OnServer::Ping)),
    ("echo", Exactly(2), Reads, server(OnServer::Echo)),
    ("time", Exactly(1), Reads, server(OnServer::Time)),
    ("lastsave", Exactly(1), Reads, server(OnServer::LastSave)),
    ("save", Exactly(1), Reads, server(OnServer::Save)),
    ("bgsave", AtLeast(1), Reads, server(OnServer::BgSave)),
    ("shutdown", AtLeast(1), Reads, server(OnServer::Shutdown)),
    ("info", AtLeast(1), Reads, server(OnServer::Info)),
    ("role", Exactly(1), Reads, server(OnServer::Role)),
    ("sync", AtLeast(1), Reads, server(OnServer::Sync)),
    ("replicaof", Exactly(3), Reads, server(OnServer::ReplicaOf)),
    ("slaveof", Exactly(3), Reads, server(OnServer::ReplicaOf)),
    ("config", AtLeast(2), Reads, server(OnServer::Config)),
    ("auth", AtLeast(2), Reads, server(OnServer::Auth)),
    ("select", Exactly(2), Reads, server(OnServer::Select)),
    ("get", Exactly(2), Reads, string(OnText::Get)),
    ("set", AtLeast(3), Adds, keys(OnKeys::Set)),
    ("setnx", Exactly(3), Adds, keys(OnKeys::SetNx)),
    ("setex", Exactly(4), Adds, keys(OnKeys::SetEx)),
    ("getset", Exactly(3), Adds, string(OnText::GetSet)),
    ("getdel", Exactly(2), Removes, string(OnText::GetDel)),
    ("mget", AtLeast(2), Reads, keys(OnKeys::MGet)),
    ("mset", Pairs(3), Adds, keys(OnKeys::MSet)),
    ("append", Exactly(3), Adds, string(OnText::Append)),
    ("strlen", Exactly(2), Reads, string(OnText::Length)),
    ("incr", Exactly(2), Adds, string(OnText::Increase)),
    ("decr", Exactly(2), Adds, string(OnText::Decrease)),
    ("incrby", Exactly(3), Adds, string(OnText::Increase)),
    ("decrby", Exactly(3), Adds, string(OnText::Decrease)),
    ("del", AtLeast(2), Removes, keys(OnKeys::Del)),
    ("unlink", AtLeast(2), Removes, keys(OnKeys::Del)),
    ("exists", AtLeast(2), Reads, keys(OnKeys::Exists)),
    ("type", Exactly(2), Reads, keys(OnKeys::Type)),
    ("rename", Exactly(3), Adds, keys(OnKeys::Rename)),
    ("keys", Exactly(2), Reads, keys(OnKeys::Keys)),
    ("scan", AtLeast(2), Reads, keys(OnKeys::Scan)),
    ("dbsize", Exactly(1), Reads, keys(OnKeys::DbSize)),
    ("flushdb", AtLeast(1), Removes, keys(OnKeys::FlushDb)),
    ("flushall", AtLeast(1), Removes, keys(OnKeys::FlushAll)),
    ("expire", Exactly(3), Adds, keys(OnKeys::Expire(Unit::Seconds))),
    ("pexpire", Exactly(3), Adds, keys(OnKeys::Expire(Unit::Milliseconds))),
    ("expireat", Exactly(3), Adds, keys(OnKeys::ExpireAt(Unit::Seconds))),
    ("pexpireat", Exactly(3), Adds, keys(OnKeys::ExpireAt(Unit::Milliseconds))),
    ("persist", Exactly(2), Adds, keys(OnKeys::Persist)),
    ("ttl", Exactly(2), Reads, keys(OnKeys::Ttl(Unit::Seconds))),
    ("pttl", Exactly(2), Reads, keys(OnKeys::Ttl(Unit::Milliseconds))),
    ("lpush", AtLeast(3), Adds, list(OnList::PushLeft)),
    ("rpush", AtLeast(3), Adds, list(OnList::PushRight)),
    ("lpop", AtLeast(2), Removes, list(OnList::PopLeft)),
    ("rpop", AtLeast(2), Removes, list(OnList::PopRight)),
    ("llen", Exactly(2), Reads, list(OnList::Length)),
    ("lrange", Exactly(4), Reads, list(OnList::Range)),
    ("lindex", Exactly(3), Reads, list(OnList::Index)),
    ("ltrim", Exactly(4), Removes, list(OnList::Trim)),
    ("hset", Pairs(4), Adds, hash(OnHash::Set)),
    ("hmset", Pairs(4), Adds, hash(OnHash::MSet)),
    ("hget", Exactly(3), Reads, hash(OnHash::Get)),
    ("hmget", AtLeast(3), Reads, hash(OnHash::MGet)),
    ("hgetall", Exactly(2), Reads, hash(OnHash::GetAll)),
    ("hdel", AtLeast(3), Removes, hash(OnHash::Del)),
    ("hexists", Exactly(3), Reads, hash(OnHash::Exists)),
    ("hkeys", Exactly(2), Reads, hash(OnHash::Fields)),
    ("hvals", Exactly(2), Reads, hash(OnHash::Values)),
    ("hlen", Exactly(2), Reads, hash(OnHash::Length)),
    ("hincrby", Exactly(4), Adds, hash(OnHash::Increase)),
    ("sadd", AtLeast(3), Adds, set(OnSet::Add)),
    ("srem", AtLeast(3), Removes, set(OnSet::Remove)),
    ("smembers", Exactly(2), Reads, set(OnSet::Members)),
    ("sismember", Exactly(3), Reads, set(OnSet::Has)),
    ("scard", Exactly(2), Reads, set(OnSet::Length)),
    ("publish", Exactly(3), Reads, server(OnServer::Publish)),
];

/// The command that these words are. The first word is its name, in any case.
pub(super) fn find(words: &[String]) -> Result<(Command, Effect), Refusal> {
    let name = words.first().ok_or(Refusal::Unknown)?;
    let row = COMMANDS.iter().find(|row| row.0.eq_ignore_ascii_case(name));
    let (_, wanted, effect, command) = *row.ok_or(Refusal::Unknown)?;
    let (Exactly(least) | AtLeast(least) | Pairs(least)) = wanted;
    match (wanted, words.len().checked_sub(least)) {
        (_, Some(MAX_WORDS..)) => Err(Refusal::TooMany),
        (_, Some(0)) | (AtLeast(_), Some(_)) => Ok((command, effect)),
        (Pairs(_), Some(more)) if more % 2 == 0 => Ok((command, effect)),
        (Exactly(_) | AtLeast(_) | Pairs(_), _) => Err(Refusal::WrongNumber),
    }
}
