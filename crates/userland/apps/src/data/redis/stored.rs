//! What a key of redis holds, and the commands on lists, hashes and sets.
//!
//! A hash and a set keep the order in which their items came, as small ones do in redis 7.2.

use super::command::{OnHash, OnList, OnSet, Typed};
use super::value::Value;

pub(super) const WRONG_TYPE: &str =
    "WRONGTYPE Operation against a key holding the wrong kind of value";

#[derive(Clone, Debug, PartialEq)]
pub(super) enum Stored {
    Text(String),
    List(Vec<String>),
    /// Fields with their values.
    Hash(Vec<[String; 2]>),
    Set(Vec<String>),
}

impl Stored {
    /// What a command finds under a key that does not exist.
    pub(super) const fn empty(command: Typed) -> Self {
        match command {
            Typed::List(_) => Self::List(Vec::new()),
            Typed::Hash(_) => Self::Hash(Vec::new()),
            Typed::Set(_) => Self::Set(Vec::new()),
        }
    }

    /// Its kind, as `TYPE` names it.
    pub(super) const fn kind(&self) -> &'static str {
        match self {
            Self::Text(_) => "string",
            Self::List(_) => "list",
            Self::Hash(_) => "hash",
            Self::Set(_) => "set",
        }
    }

    /// The command that makes it again, and that command's words behind the key.
    pub(super) fn saved(&self) -> (&'static str, &[String]) {
        match self {
            Self::Text(text) => ("set", std::slice::from_ref(text)),
            Self::List(items) => ("rpush", items),
            Self::Hash(pairs) => ("hset", pairs.as_flattened()),
            Self::Set(members) => ("sadd", members),
        }
    }

    /// All texts in it.
    pub(super) fn items(&self) -> &[String] {
        self.saved().1
    }

    pub(super) const fn text(&self) -> Option<&String> {
        if let Self::Text(text) = self { Some(text) } else { None }
    }

    /// Carries out a command, with the words behind its key.
    pub(super) fn run(&mut self, command: Typed, args: &[String]) -> Result<Value, String> {
        match (command, self) {
            (Typed::List(command), Self::List(items)) => on_list(command, items, args),
            (Typed::Hash(command), Self::Hash(pairs)) => on_hash(command, pairs, args),
            (Typed::Set(command), Self::Set(members)) => Ok(on_set(command, members, args)),
            (Typed::List(_) | Typed::Hash(_) | Typed::Set(_), _) => Err(WRONG_TYPE.to_owned()),
        }
    }
}

/// A number as redis writes it: without a plus, and without zeros before it.
pub(super) fn integer(text: &str) -> Result<i64, String> {
    let number = text.parse().ok().filter(|number: &i64| number.to_string() == text);
    number.ok_or_else(|| "ERR value is not an integer or out of range".to_owned())
}

pub(super) fn sum(number: i64, step: i64) -> Result<i64, String> {
    number.checked_add(step).ok_or_else(|| "ERR increment or decrement would overflow".to_owned())
}

/// The items from one index to another. Negative ones count from the end.
fn range(length: usize, from: &str, to: &str) -> Result<std::ops::Range<usize>, String> {
    let length = length as i64;
    let place = |text| integer(text).map(|at| if at < 0 { at + length } else { at });
    let from = place(from)?.clamp(0, length);
    Ok(from as usize..place(to)?.saturating_add(1).clamp(from, length) as usize)
}

fn on_list(command: OnList, items: &mut Vec<String>, args: &[String]) -> Result<Value, String> {
    let length = items.len();
    Ok(match command {
        OnList::PushLeft => {
            items.splice(..0, args.iter().rev().cloned());
            Value::count(items.len())
        }
        OnList::PushRight => {
            items.extend_from_slice(args);
            Value::count(items.len())
        }
        OnList::PopLeft | OnList::PopRight => {
            let count = args.first().map_or(Ok(1), |count| integer(count)).ok();
            let count = count.filter(|count| *count >= 0);
            let count = count.ok_or("ERR value is out of range, must be positive")?;
            let count = count.min(length as i64) as usize;
            let taken: Vec<String> = match command == OnList::PopLeft {
                true => items.drain(..count).collect(),
                false => items.drain(length - count..).rev().collect(),
            };
            let is_list = length > 0 && !args.is_empty();
            if is_list { Value::texts(taken) } else { Value::maybe(taken.first()) }
        }
        OnList::Length => Value::count(length),
        OnList::Range => Value::texts(&items[range(length, &args[0], &args[1])?]),
        OnList::Index => Value::maybe(items[range(length, &args[0], &args[0])?].first()),
        OnList::Trim => {
            *items = items[range(length, &args[0], &args[1])?].to_vec();
            Value::ok()
        }
    })
}

fn on_hash(
    command: OnHash,
    pairs: &mut Vec<[String; 2]>,
    args: &[String],
) -> Result<Value, String> {
    let before = pairs.len();
    let get = |name: &String| pairs.iter().find(|[field, _]| field == name).map(|[_, value]| value);
    let put = |pairs: &mut Vec<[String; 2]>, pair: [String; 2]| match pairs
        .iter_mut()
        .find(|[field, _]| *field == pair[0])
    {
        Some(old) => *old = pair,
        None => pairs.push(pair),
    };
    Ok(match command {
        OnHash::Set | OnHash::MSet => {
            args.as_chunks().0.iter().for_each(|pair| put(pairs, pair.clone()));
            if command == OnHash::Set { Value::count(pairs.len() - before) } else { Value::ok() }
        }
        OnHash::Increase => {
            let step = integer(&args[1])?;
            let old = get(&args[0]).map_or(Ok(0), |text| integer(text));
            let new = sum(old.map_err(|_| "ERR hash value is not an integer")?, step)?;
            put(pairs, [args[0].clone(), new.to_string()]);
            Value::Number(new)
        }
        OnHash::Del => {
            pairs.retain(|[field, _]| !args.contains(field));
            Value::count(before - pairs.len())
        }
        OnHash::Get => Value::maybe(get(&args[0])),
        OnHash::MGet => Value::List(args.iter().map(get).map(Value::maybe).collect()),
        OnHash::GetAll => Value::texts(pairs.as_flattened()),
        OnHash::Exists => Value::Number(get(&args[0]).is_some().into()),
        OnHash::Fields => Value::texts(pairs.iter().map(|[field, _]| field)),
        OnHash::Values => Value::texts(pairs.iter().map(|[_, value]| value)),
        OnHash::Length => Value::count(before),
    })
}

fn on_set(command: OnSet, members: &mut Vec<String>, args: &[String]) -> Value {
    let before = members.len();
    match command {
        OnSet::Add => {
            for member in args {
                if !members.contains(member) {
                    members.push(member.clone());
                }
            }
            Value::count(members.len() - before)
        }
        OnSet::Remove => {
            members.retain(|member| !args.contains(member));
            Value::count(before - members.len())
        }
        OnSet::Has => Value::Number(members.contains(&args[0]).into()),
        OnSet::Length => Value::count(before),
        OnSet::Members => Value::texts(&*members),
    }
}
