//! bash's arrays, indexed and associative, and the assignments that fill variables.
//!
//! **Left out:** the order of an associative array. Its keys are sorted here; bash has them in the
//! order of their hashes.

use crate::arith;
use crate::env::{Env, Kind, Var};
use api::Complaint;
use litemap::LiteMap;
use serde::{Deserialize, Serialize};
use std::borrow::Cow;
use std::fmt;

/// The longest value, and the most that an array holds: a loop that doubles one comes to an end.
pub(crate) const LONGEST: usize = 1 << 20;
const LARGEST: u64 = 4 << 20;
/// The bytes that an element or a field costs beside its text.
pub(crate) const OVERHEAD: usize = 32;

pub(crate) fn bytes_of(words: &[String]) -> usize {
    words.iter().map(|word| OVERHEAD + word.len()).sum()
}

/// bash's words for a memory that has run out.
pub(crate) fn no_memory(bytes: impl fmt::Display) -> String {
    format!("xrealloc: cannot allocate {bytes} bytes")
}

/// The place of an element.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(crate) enum Key {
    Number(i64),
    Name(String),
}

impl fmt::Display for Key {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Number(number) => number.fmt(f),
            Self::Name(name) => name.fmt(f),
        }
    }
}

/// The elements of a variable.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Array {
    /// `declare -A`
    pub(crate) associative: bool,
    items: LiteMap<Key, String>,
    bytes: u64,
}

impl Array {
    pub(crate) fn new(associative: bool) -> Self {
        Self { associative, ..Self::default() }
    }

    /// Values numbered from 0.
    pub(crate) fn of(values: impl IntoIterator<Item = String>) -> Self {
        let mut array = Self::default();
        for (number, value) in (0..).zip(values) {
            array.put(Key::Number(number), value);
        }
        array
    }

    pub(crate) fn bytes(&self) -> usize {
        usize::try_from(self.bytes).unwrap_or(usize::MAX)
    }

    pub(crate) const fn items(&self) -> &LiteMap<Key, String> {
        &self.items
    }

    /// The element that the array's name alone stands for.
    pub(crate) fn first_key(&self) -> Key {
        if self.associative { Key::Name("0".into()) } else { Key::Number(0) }
    }

    /// The number behind the highest one.
    pub(crate) fn end(&self) -> i64 {
        match self.items.last() {
            Some((Key::Number(last), _)) => last.saturating_add(1),
            Some((Key::Name(_), _)) | None => 0,
        }
    }

    pub(crate) fn put(&mut self, key: Key, value: String) {
        self.bytes += weight(&key, &value);
        if let Some(old) = self.items.insert(key.clone(), value) {
            self.bytes -= weight(&key, &old);
        }
    }

    pub(crate) fn remove(&mut self, key: &Key) {
        if let Some(old) = self.items.remove(key) {
            self.bytes -= weight(key, &old);
        }
    }
}

fn weight(key: &Key, value: &str) -> u64 {
    let name = if let Key::Name(name) = key { name.len() } else { 0 };
    (OVERHEAD + name + value.len()) as u64
}

/// An assignment with its words expanded.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Assignment {
    pub(crate) name: String,
    pub(crate) append: bool,
    pub(crate) list: bool,
    pub(crate) values: Vec<Element>,
}

/// One value of an assignment.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Element {
    pub(crate) subscript: Option<String>,
    pub(crate) text: String,
    /// A pattern that is still to be looked up.
    pub(crate) glob: Option<String>,
}

impl Assignment {
    /// One value for `NAME` or `NAME[SUBSCRIPT]`, as a command's argument names it.
    pub(crate) fn to(target: &str, text: &str) -> Self {
        let (name, subscript) = subscripted(target);
        let subscript = subscript.map(str::to_owned);
        let values = vec![Element { subscript, text: text.to_owned(), glob: None }];
        Self { name: name.to_owned(), append: false, list: false, values }
    }
}

/// `NAME[SUBSCRIPT]` or `NAME` in its parts.
pub(crate) fn subscripted(text: &str) -> (&str, Option<&str>) {
    let parts = text.strip_suffix(']').and_then(|text| text.split_once('['));
    parts.map_or((text, None), |(name, subscript)| (name, Some(subscript)))
}

impl Var {
    /// The elements; a plain value becomes the first one.
    pub(crate) fn elements(&mut self, is_set: bool) -> &mut Array {
        let value = &mut self.value;
        self.array.get_or_insert_with(|| Box::new(Array::of(is_set.then(|| std::mem::take(value)))))
    }
}

impl Env {
    /// A variable as an array; a plain value is one of one element.
    pub(crate) fn array(&self, name: &str) -> Cow<'_, Array> {
        if let Some(array) = self.vars.get(name).and_then(|var| var.array.as_deref()) {
            return Cow::Borrowed(array);
        }
        Cow::Owned(Array::of(
            self.own_array(name).unwrap_or_else(|| Vec::from_iter(self.param(name))),
        ))
    }

    /// The arrays that bash keeps itself.
    pub(crate) fn own_array(&self, name: &str) -> Option<Vec<String>> {
        let calls = self.calls.iter().rev();
        Some(match name {
            _ if self.kind != Kind::Bash => return None,
            "PIPESTATUS" => self.pipe_status.iter().map(i32::to_string).collect(),
            "BASH_SOURCE" => calls.map(|call| call.file.clone()).collect(),
            "FUNCNAME" if self.calls.iter().all(|call| call.function.is_none()) => Vec::new(),
            "FUNCNAME" => {
                calls.map(|call| call.function.as_deref().unwrap_or("main").into()).collect()
            }
            "BASH_VERSINFO" => ["5", "1", "4"].map(str::to_owned).into(),
            _ => return None,
        })
    }

    /// The key that a subscript means in an array. Negative numbers count from the end.
    pub(crate) fn key(&mut self, name: &str, subscript: &str) -> Result<Key, Complaint> {
        if self.array(name).associative {
            return Ok(Key::Name(subscript.to_owned()));
        }
        let number = arith::evaluate(subscript, self)?;
        self.numbered(name, number)
    }

    pub(crate) fn numbered(&self, name: &str, number: i64) -> Result<Key, Complaint> {
        let from_start = if number < 0 { self.array(name).end() + number } else { number };
        if from_start < 0 {
            return Err(format!("{name}: bad array subscript").into());
        }
        Ok(Key::Number(from_start))
    }

    pub(crate) fn element(&self, name: &str, key: &Key) -> Option<String> {
        self.array(name).items.get(key).cloned()
    }

    /// The value of `NAME` or `NAME[SUBSCRIPT]`.
    pub(crate) fn named(&mut self, text: &str) -> Result<Option<String>, Complaint> {
        Ok(match subscripted(text) {
            (name, None) => self.param(name),
            (name, Some("@" | "*")) => self.array(name).items.values().next().cloned(),
            (name, Some(subscript)) => {
                let key = self.key(name, subscript)?;
                self.element(name, &key)
            }
        })
    }

    /// Gives a variable, or one of its elements, a value as it is.
    pub(crate) fn store(
        &mut self,
        name: &str,
        key: Option<Key>,
        value: String,
    ) -> Result<(), Complaint> {
        let is_set = self.writable(name)?;
        if value.len() > LONGEST {
            return Err(no_memory(value.len()).into());
        }
        let Some(key) = key else {
            self.set(name, value);
            return Ok(());
        };
        let array = self.vars.entry(name.to_owned()).or_default().elements(is_set);
        if array.bytes > LARGEST {
            return Err(no_memory(array.bytes).into());
        }
        array.put(key, value);
        Ok(())
    }

    /// Whether a variable that may be changed is there already.
    fn writable(&self, name: &str) -> Result<bool, Complaint> {
        match self.vars.get(name) {
            Some(var) if var.read_only => Err(format!("{name}: readonly variable").into()),
            var => Ok(var.is_some()),
        }
    }

    /// Makes a variable an array without elements, of the kind that it has.
    pub(crate) fn empty(&mut self, name: &str) -> Result<(), Complaint> {
        self.writable(name)?;
        let array = self.vars.entry(name.to_owned()).or_default().elements(false);
        *array = Array::new(array.associative);
        Ok(())
    }

    pub(crate) fn assign(&mut self, assignment: Assignment) -> Result<(), Complaint> {
        let Assignment { name, append, list, values } = assignment;
        if list && !append {
            self.empty(&name)?;
        }
        let in_pairs = list && self.array(&name).associative;
        let mut next = if list { self.array(&name).end() } else { 0 };
        let mut values = values.into_iter();
        while let Some(Element { subscript, mut text, .. }) = values.next() {
            let key = match subscript {
                Some(subscript) => Some(self.key(&name, &subscript)?),
                // without subscripts, keys and values of an associative array take turns
                None if in_pairs => {
                    let value = values.next().map(|it| it.text).unwrap_or_default();
                    Some(Key::Name(std::mem::replace(&mut text, value)))
                }
                None => list.then_some(Key::Number(next)),
            };
            if let Some(Key::Number(number)) = key {
                next = number.saturating_add(1);
            }
            let old = match &key {
                _ if list || !append => None,
                Some(key) => self.element(&name, key),
                None => self.param(&name),
            };
            let old = old.unwrap_or_default();
            let value = if self.vars.get(&name).is_some_and(|var| var.integer) {
                arith::evaluate(&old, self)?.wrapping_add(arith::evaluate(&text, self)?).to_string()
            } else {
                old + &text
            };
            self.store(&name, key, value)?;
        }
        Ok(())
    }
}
