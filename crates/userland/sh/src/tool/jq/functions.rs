//! The operators and functions of `jq` that make one value of others.

use super::super::regex::{Regex, after};
use super::eval::{Done, Machine, Stop};
use super::json::{self, Style, kind, named, order};
use base64::Engine;
use base64::engine::general_purpose::{STANDARD, STANDARD_NO_PAD};
use serde_json::{Map, Value};
use std::borrow::Cow;
use std::ops::Range;

/// The place that a number means among so many items; a negative one counts from the end.
fn place(key: &Value, count: usize) -> Option<f64> {
    key.as_f64().map(|at| if at < 0.0 { at + count as f64 } else { at })
}

/// The items of `.[start:end]`.
fn slice(key: &Value, count: usize) -> Range<usize> {
    let edge = |name, or| place(&key[name], count).map_or(or, |at| (at as usize).min(count));
    let start = edge("start", 0);
    start..edge("end", count).max(start)
}

fn no_index(of: &Value, key: &Value) -> Stop {
    let name = key.as_str().map(|name| format!(" \"{name}\"")).unwrap_or_default();
    format!("Cannot index {} with {}{name}", kind(of).1, kind(key).1).into()
}

/// `.[key]`
pub(super) fn index<'a>(machine: &Machine, of: &'a Value, key: &Value) -> Done<Cow<'a, Value>> {
    machine.spend(key.as_str().map_or(0, |name| name.len() / 8))?;
    let found = match (of, key) {
        (Value::Null, Value::String(_) | Value::Number(_) | Value::Object(_)) => None,
        (Value::Object(map), Value::String(name)) => map.get(name),
        (Value::Array(items), Value::Number(_)) => {
            place(key, items.len()).filter(|at| *at >= 0.0).and_then(|at| items.get(at as usize))
        }
        (Value::Array(items), Value::Object(_)) => {
            let part = items.get(slice(key, items.len())).unwrap_or_default();
            let copies: Done<Vec<Value>> = part.iter().map(|item| machine.copy(item)).collect();
            return Ok(Cow::Owned(copies?.into()));
        }
        (Value::String(text), Value::Object(_)) => {
            machine.weigh(of, 0)?;
            let part = slice(key, text.chars().count());
            let part: String = text.chars().take(part.end).skip(part.start).collect();
            return Ok(Cow::Owned(part.into()));
        }
        _ => return Err(no_index(of, key)),
    };
    Ok(Cow::Borrowed(found.unwrap_or(&Value::Null)))
}

/// The value at a path, to be replaced. What is missing on the way is made.
pub(super) fn slot<'a>(
    machine: &Machine,
    of: &'a mut Value,
    path: &[Value],
) -> Done<&'a mut Value> {
    let [key, rest @ ..] = path else { return Ok(of) };
    if of.is_null() {
        *of = if key.is_string() { Map::new().into() } else { Value::Array(Vec::new()) };
    }
    let below = match (of, key) {
        (Value::Object(map), Value::String(name)) => map.entry(name).or_insert(Value::Null),
        (Value::Array(items), Value::Number(_)) => {
            let at = place(key, items.len()).filter(|at| *at >= 0.0);
            let at = at.ok_or(String::from("Out of bounds negative array index"))? as usize;
            machine.spend(at.saturating_sub(items.len()).saturating_mul(8))?;
            items.resize(items.len().max(at + 1), Value::Null);
            &mut items[at]
        }
        (_, Value::Object(_)) => {
            return Err(Stop::Lacking(api::not_modelled(api::note!("note.jq.slice")).into()));
        }
        (of, _) => return Err(no_index(of, key)),
    };
    slot(machine, below, rest)
}

pub(super) fn delete(machine: &Machine, of: &mut Value, path: &[Value]) -> Done {
    match (of, path) {
        (of, []) => *of = Value::Null,
        (Value::Object(map), [Value::String(name)]) => {
            machine.spend(map.len())?;
            map.shift_remove(name);
        }
        (Value::Array(items), [key]) => {
            let one = place(key, items.len()).filter(|at| (0.0..items.len() as f64).contains(at));
            let one = one.map_or(0..0, |at| at as usize..at as usize + 1);
            let gone = if key.is_object() { slice(key, items.len()) } else { one };
            machine.spend(items.len() - gone.start)?;
            items.drain(gone);
        }
        (of, [key, rest @ ..]) => {
            if !index(machine, of, key)?.is_null() {
                delete(machine, slot(machine, of, std::slice::from_ref(key))?, rest)?;
            }
        }
    }
    Ok(())
}

/// The places of these keys in the order of the keys, equal ones together.
pub(super) fn groups(keys: &[Value]) -> Vec<Vec<usize>> {
    let mut places: Vec<usize> = (0..keys.len()).collect();
    places.sort_by(|a, b| order(&keys[*a], &keys[*b]));
    let same = |a: &usize, b: &usize| order(&keys[*a], &keys[*b]).is_eq();
    places.chunk_by(same).map(<[usize]>::to_vec).collect()
}

/// An operator, or a function with the values of its arguments.
pub(super) fn apply(machine: &Machine, name: &str, input: &Value, args: &[&Value]) -> Done<Value> {
    for arg in args {
        machine.weigh(arg, 0)?;
    }
    Ok(match (name, input, args) {
        ("{}", _, _) => {
            let mut map = Map::new();
            for [key, value] in args.as_chunks().0 {
                let no_key = || format!("Cannot use {} as object key", named(key));
                map.insert(key.as_str().ok_or_else(no_key)?.to_owned(), (*value).clone());
            }
            map.into()
        }
        ("==" | "!=" | "<" | "<=" | ">" | ">=", _, [a, b]) => {
            let sign = ['<', '=', '>'][(order(a, b) as i8 + 1) as usize];
            (name.contains(sign) != (name == "!=")).into()
        }
        ("+" | "-" | "*" | "/" | "%", _, [a, b]) => calculate(machine, name, (*a).clone(), b)?,
        ("type", _, []) => kind(input).1.into(),
        ("length", Value::Null, []) => 0.into(),
        ("length", Value::Array(items), []) => items.len().into(),
        ("length", Value::Object(map), []) => map.len().into(),
        ("has", Value::Object(map), [Value::String(key)]) => map.contains_key(key).into(),
        ("has", Value::Array(items), [Value::Number(at)]) => {
            at.as_f64().is_some_and(|at| (0.0..items.len() as f64).contains(&at)).into()
        }
        ("has", Value::Null, [_]) => false.into(),
        _ => {
            machine.weigh(input, 0)?;
            of_whole(machine, name, input, args)?
        }
    })
}

/// The functions that go through their whole input, which is paid for.
fn of_whole(machine: &Machine, name: &str, input: &Value, args: &[&Value]) -> Done<Value> {
    let wrong = |why: &str| Err(format!("{} {why}", named(input)).into());
    Ok(match (name, input, args) {
        ("error", _, []) => return Err(Stop::Error(input.clone())),
        ("_named", _, []) => named(input).into(),
        ("length", Value::String(text), []) => text.chars().count().into(),
        ("length" | "floor", Value::Number(number), []) => {
            number.as_f64().map(if name == "floor" { f64::floor } else { f64::abs }).into()
        }
        ("length", _, []) => return wrong("has no length"),
        ("floor", _, []) => return wrong("number required"),
        ("keys", Value::Object(map), []) => {
            json::keys(map).into_iter().map(String::as_str).collect()
        }
        ("keys_unsorted", Value::Object(map), []) => map.keys().map(String::as_str).collect(),
        ("keys" | "keys_unsorted", Value::Array(items), []) => (0..items.len()).collect(),
        ("keys" | "keys_unsorted", _, []) => return wrong("has no keys"),
        ("has", _, [key]) => {
            let (of, key) = (kind(input).1, kind(key).1);
            return Err(format!("Cannot check whether {of} has a {key} key").into());
        }
        ("add", Value::Array(_) | Value::Object(_), []) => {
            let members = input.as_object().into_iter().flat_map(Map::values);
            let mut all = input.as_array().into_iter().flatten().chain(members);
            all.try_fold(Value::Null, |sum, one| calculate(machine, "+", sum, one))?
        }
        ("add", _, []) => return Err(format!("Cannot iterate over {}", named(input)).into()),
        ("_groups", Value::Array(items), [Value::Array(keys)]) if items.len() == keys.len() => {
            let group = |places: Vec<usize>| -> Value {
                places.into_iter().map(|at| items[at].clone()).collect()
            };
            groups(keys).into_iter().map(group).collect()
        }
        ("_groups", _, [_]) => return wrong("cannot be sorted, as it is not an array"),
        ("contains", _, [part]) if kind(input).1 != kind(part).1 => {
            return wrong(&format!("and {} cannot have their containment checked", named(part)));
        }
        ("contains", _, [part]) => contains(machine, input, part)?.into(),
        ("startswith", Value::String(text), [Value::String(part)]) => text.starts_with(part).into(),
        ("endswith", Value::String(text), [Value::String(part)]) => text.ends_with(part).into(),
        ("startswith" | "endswith", _, [_]) => {
            return Err(format!("{name}() requires string inputs").into());
        }
        ("ascii_downcase", Value::String(text), []) => text.to_ascii_lowercase().into(),
        ("ascii_upcase", Value::String(text), []) => text.to_ascii_uppercase().into(),
        ("tonumber", Value::Number(_), []) => input.clone(),
        ("tonumber", Value::String(text), []) => match text.trim().parse::<f64>() {
            Ok(number) => number.into(),
            Err(_) => return json::one(text).map_err(Stop::from).and(wrong("is not a number")),
        },
        ("tonumber", _, []) => return wrong("cannot be parsed as a number"),
        ("fromjson", Value::String(text), []) => json::one(text)?,
        ("ascii_downcase" | "ascii_upcase" | "fromjson", _, []) => return wrong("is not a string"),
        ("tostring" | "@text", _, []) => json::text(input).into(),
        ("tojson" | "@json", _, []) => json::show(input, &Style::default()).into(),
        ("@base64", _, []) => STANDARD.encode(json::text(input)).into(),
        ("@base64d", _, []) => {
            match STANDARD_NO_PAD.decode(json::text(input).trim_end_matches('=')) {
                Ok(bytes) => String::from_utf8_lossy(&bytes).as_ref().into(),
                Err(_) => return wrong("is not valid base64 data"),
            }
        }
        ("@uri", _, []) => super::super::net::percent_encoded(&json::text(input)).into(),
        ("_pieces", Value::String(text), [Value::String(pattern), flags]) => {
            let ignore_case = flags.as_str().is_some_and(|flags| flags.contains('i'));
            pieces(
                machine,
                text,
                &Regex::of(crate::tool::regex::Syntax::Perl, pattern, ignore_case)?,
            )?
            .into()
        }
        ("_pieces", _, [_, _]) => return wrong("cannot be matched, as it is not a string"),
        _ if name.starts_with('$') => return Err(Stop::Undefined(name.to_owned())),
        _ => return Err(Stop::Undefined(format!("{name}/{}", args.len()))),
    })
}

fn calculate(machine: &Machine, operator: &str, mut a: Value, b: &Value) -> Done<Value> {
    let wrong = |a: &Value, why: &str| {
        let deeds = ["added", "subtracted", "multiplied", "divided", "divided (remainder)"];
        let deed = "+-*/%".find(operator).and_then(|at| deeds.get(at)).unwrap_or(&"");
        Err(format!("{} and {} cannot be {deed}{why}", named(a), named(b)).into())
    };
    if let (Some(x), Some(y)) = (a.as_f64(), b.as_f64()) {
        return Ok(Value::from(match operator {
            "+" => x + y,
            "-" => x - y,
            "*" => x * y,
            "/" if y != 0.0 => x / y,
            "%" if y as i64 != 0 => (x as i64).wrapping_rem(y as i64) as f64,
            _ => return wrong(&a, " because the divisor is zero"),
        }));
    }
    match (operator, &mut a, b) {
        ("+", Value::Null, _) => return Ok(b.clone()),
        ("+", _, Value::Null) => {}
        ("+", Value::String(x), Value::String(y)) => x.push_str(y),
        ("+", Value::Array(x), Value::Array(y)) => x.extend(y.iter().cloned()),
        ("-", Value::Array(x), Value::Array(y)) => {
            x.iter().try_for_each(|_| machine.weigh(b, 0))?;
            x.retain(|item| y.iter().all(|gone| order(item, gone).is_ne()));
        }
        ("+" | "*", Value::Object(x), Value::Object(y)) => {
            for (key, new) in y {
                let old = x.entry(key).or_insert(Value::Null);
                let merges = operator == "*" && old.is_object() && new.is_object();
                *old = if merges { calculate(machine, "*", old.take(), new)? } else { new.clone() };
            }
        }
        ("*", Value::String(x), Value::Number(times)) => {
            let times = times.as_f64().unwrap_or(0.0) as usize;
            machine.spend(x.len().saturating_mul(times) / 8)?;
            return Ok((times > 0).then(|| x.repeat(times)).into());
        }
        ("/", Value::String(x), Value::String(y)) => {
            machine.spend(x.matches(y.as_str()).count() * 4)?;
            let parts = x.split(y.as_str());
            // nothing stands around the letters of a text, or in an empty one
            let edge = |part: &&str| part.is_empty() && (y.is_empty() || x.is_empty());
            return Ok(parts.filter(|part| !edge(part)).collect());
        }
        _ => return wrong(&a, ""),
    }
    Ok(a)
}

fn contains(machine: &Machine, whole: &Value, part: &Value) -> Done<bool> {
    machine.spend(
        1 + [whole, part].map(|it| it.as_str().map_or(0, str::len)).iter().sum::<usize>() / 8,
    )?;
    match (whole, part) {
        (Value::String(text), Value::String(part)) => return Ok(text.contains(part.as_str())),
        (Value::Object(map), Value::Object(parts)) => {
            for (key, part) in parts {
                if !map.get(key).map_or(Ok(false), |member| contains(machine, member, part))? {
                    return Ok(false);
                }
            }
        }
        (Value::Array(items), Value::Array(parts)) => {
            for part in parts {
                let mut tried = items.iter().map(|item| contains(machine, item, part));
                if !tried.find(|found| !matches!(found, Ok(false))).unwrap_or(Ok(false))? {
                    return Ok(false);
                }
            }
        }
        _ => return Ok(order(whole, part).is_eq()),
    }
    Ok(true)
}

/// A text cut at the edges of each match: what stands before it, the match, and so on to the rest.
fn pieces(machine: &Machine, text: &str, regex: &Regex) -> Done<Vec<Value>> {
    let piece = |from, to| Value::from(text.get(from..to).unwrap_or_default());
    let (mut all, mut done, mut from) = (Vec::new(), 0, 0);
    while from == 0 || from < text.len() {
        let fuel = crate::tool::fuel::Fuel::default();
        let spans = regex.find_at(text, from, &fuel);
        machine.spend(8 + fuel.used() + (text.len() - from) / 64)?;
        let Some((start, end)) = spans.and_then(|spans| *spans.first()?) else { break };
        all.extend([piece(done, start), piece(start, end)]);
        (done, from) = (end, if start == end { after(text, end) } else { end });
    }
    all.push(piece(done, text.len()));
    Ok(all)
}
