//! The values of `$NAME`, `$@`, `${NAME[…]}`, and the operations of `${…}` on them.

use super::pattern::Search;
use super::{Builder, Expanded, Expander, OVERHEAD, substitutions};
use crate::array::{Array, Key, subscripted};
use crate::env::Kind;
use crate::syntax::{Param, ParamOp, Word};

/// What a parameter stands for.
struct Found {
    /// The variable, behind any indirection.
    name: String,
    which: Which,
    /// None if it is not set.
    values: Vec<String>,
}

#[derive(PartialEq)]
enum Which {
    /// The variable, or one of its elements.
    One(Option<Key>),
    /// `@`: in quotes, each value is a field.
    Each,
    /// `*`: in quotes, all values are one field.
    Joined,
}

fn all(sign: &str) -> Option<Which> {
    match sign {
        "@" => Some(Which::Each),
        "*" => Some(Which::Joined),
        _ => None,
    }
}

impl Expander<'_> {
    fn look_up(&mut self, name: &str, subscript: Option<&str>) -> Expanded<Found> {
        let (which, values) = match (subscript, all(subscript.unwrap_or(name))) {
            (None, Some(which)) => (which, self.env.args.clone()),
            (Some(_), Some(which)) => {
                (which, self.env.array(name).items().values().cloned().collect())
            }
            (None, None) => {
                if name == "RANDOM" {
                    self.env.draw();
                }
                (Which::One(None), Vec::from_iter(self.env.param(name)))
            }
            (Some(subscript), None) => {
                // bash complains of a subscript before the first element, and goes on
                let key = match self.env.key(name, subscript) {
                    Err(why) if subscript.parse::<i64>().is_ok() => {
                        self.remarks.push(why);
                        Key::Number(-1)
                    }
                    key => key?,
                };
                let values = Vec::from_iter(self.env.element(name, &key));
                (Which::One(Some(key)), values)
            }
        };
        Ok(Found { name: name.to_owned(), which, values })
    }

    fn find(&mut self, param: &Param) -> Expanded<Found> {
        let Param { name, indirect, .. } = param;
        let subscript = param.subscript.as_ref().map(|word| self.text(word)).transpose()?;
        let mut found = self.look_up(name, subscript.as_deref())?;
        match (&found.which, found.values.first()) {
            _ if !indirect => {}
            (Which::Each | Which::Joined, _) => {
                found.values = self.env.array(name).items().keys().map(Key::to_string).collect();
            }
            (Which::One(_), None) => {
                return Err(format!("{name}: invalid indirect expansion").into());
            }
            (Which::One(_), Some(other)) => {
                let (name, subscript) = subscripted(other);
                return self.look_up(name, subscript);
            }
        }
        Ok(found)
    }

    pub(super) fn param(&mut self, param: &Param, quoted: bool, out: &mut Builder) -> Expanded<()> {
        // loops ask for the number of elements at each turn, so that must not copy them
        if param.op == ParamOp::Length
            && param.subscript.as_ref().and_then(Word::plain).and_then(all).is_some()
        {
            let count = self.env.array(&param.name).items().len();
            return self.value(&count.to_string(), quoted, out);
        }
        let mut found = self.find(param)?;
        let is_empty = found.values.len() < 2 && found.values.iter().all(String::is_empty);
        let missing = |colon: &bool| found.values.is_empty() || *colon && is_empty;
        match &param.op {
            ParamOp::Default { colon, word } if missing(colon) => return self.word(word, out),
            ParamOp::Alternative { colon, word } if !missing(colon) => return self.word(word, out),
            ParamOp::Assign { colon, word } if missing(colon) => {
                let text = self.text(word)?;
                let key = if let Which::One(key) = &found.which { key.clone() } else { None };
                self.env.store(&found.name, key, text.clone())?;
                found.values = vec![text];
            }
            ParamOp::Error { colon, word } if missing(colon) => {
                let text = self.text(word)?;
                let text = if text.is_empty() { "parameter null or not set" } else { &text };
                return Err(format!("{}: {text}", found.name).into());
            }
            ParamOp::Default { word, .. }
            | ParamOp::Alternative { word, .. }
            | ParamOp::Assign { word, .. }
            | ParamOp::Error { word, .. } => {
                // the outputs of a word that is not used are passed by
                for _ in substitutions([word]) {
                    self.outputs.pop_front();
                }
            }
            op @ (ParamOp::Plain
            | ParamOp::Length
            | ParamOp::Prefix { .. }
            | ParamOp::Suffix { .. }
            | ParamOp::Replace { .. }
            | ParamOp::Slice { .. }
            | ParamOp::Case { .. }) => {
                self.require(&found)?;
                self.change(&mut found, op)?;
            }
        }
        self.emit(&found, quoted, out)
    }

    /// `set -u`
    fn require(&self, found: &Found) -> Expanded<()> {
        let Which::One(key) = &found.which else { return Ok(()) };
        if !self.env.nounset || !found.values.is_empty() {
            return Ok(());
        }
        let key = key.as_ref().map(|key| format!("[{key}]")).unwrap_or_default();
        let why =
            if self.env.kind == Kind::Bash { "unbound variable" } else { "parameter not set" };
        Err(format!("{}{key}: {why}", found.name).into())
    }

    /// The operations that make other values of those that are there.
    fn change(&mut self, found: &mut Found, op: &ParamOp) -> Expanded<()> {
        let is_one = matches!(found.which, Which::One(_));
        match op {
            ParamOp::Length => {
                let characters = found.values.first().map_or(0, |text| text.chars().count());
                let length = if is_one { characters } else { found.values.len() };
                (found.which, found.values) = (Which::One(None), vec![length.to_string()]);
            }
            ParamOp::Prefix { longest, word } | ParamOp::Suffix { longest, word } => {
                let mut search = Search::new(self.field(word)?.pattern());
                for value in &mut found.values {
                    *value = search.trim(value, *longest, matches!(op, ParamOp::Prefix { .. }))?;
                }
                self.made += search.cost();
            }
            ParamOp::Replace { which, pattern, with } => {
                let mut search = Search::new(self.field(pattern)?.pattern());
                let with = self.text(with)?;
                for value in &mut found.values {
                    *value = search.replace(value, &with, *which)?;
                }
                self.made += search.cost();
            }
            ParamOp::Case { upper, all } => {
                for value in &mut found.values {
                    let first = value.chars().next().map_or(0, char::len_utf8);
                    let (head, tail) = value.split_at(if *all { value.len() } else { first });
                    *value = if *upper { head.to_uppercase() } else { head.to_lowercase() } + tail;
                }
            }
            ParamOp::Slice { offset, length } => {
                let from = self.number(offset)?;
                let length = length.as_ref().map(|word| self.number(word)).transpose()?;
                found.values = if is_one {
                    found.values.iter().map(|text| substring(text, from, length)).collect()
                } else if all(&found.name).is_some() {
                    let args = std::iter::once(&self.env.name).chain(&found.values).cloned();
                    elements(&Array::of(args), from, length)?
                } else {
                    elements(&self.env.array(&found.name), from, length)?
                };
            }
            ParamOp::Plain
            | ParamOp::Default { .. }
            | ParamOp::Assign { .. }
            | ParamOp::Alternative { .. }
            | ParamOp::Error { .. } => {}
        }
        Ok(())
    }

    fn emit(&mut self, found: &Found, quoted: bool, out: &mut Builder) -> Expanded<()> {
        if out.whole || quoted && found.which != Which::Each {
            let separators = self.env.get("IFS").filter(|_| found.which == Which::Joined);
            let between: String = separators.unwrap_or(" ").chars().take(1).collect();
            return self.value(&found.values.join(&between), quoted, out);
        }
        out.hollow |= quoted && found.values.is_empty();
        for (k, value) in found.values.iter().enumerate() {
            if k > 0 {
                out.cut();
                self.count(OVERHEAD)?;
            }
            self.value(value, quoted, out)?;
        }
        Ok(())
    }
}

fn substring(value: &str, from: i64, length: Option<i64>) -> String {
    let count = i64::try_from(value.chars().count()).unwrap_or(i64::MAX);
    let start = if from < 0 { count + from } else { from };
    let length = match length {
        Some(n) if n < 0 => (count + n).saturating_sub(start),
        length => length.unwrap_or(count),
    };
    let (start, length) = (usize::try_from(start), usize::try_from(length.min(count)));
    value.chars().skip(start.unwrap_or(usize::MAX)).take(length.unwrap_or(0)).collect()
}

/// So many elements from that number on.
fn elements(array: &Array, from: i64, length: Option<i64>) -> Expanded<Vec<String>> {
    let most = match length {
        Some(n) if n < 0 => return Err(format!("{n}: substring expression < 0").into()),
        length => length.and_then(|n| usize::try_from(n).ok()).unwrap_or(usize::MAX),
    };
    let from = if from < 0 { array.end() + from } else { from };
    let items = array.items().iter().filter(|(key, _)| from >= 0 && **key >= Key::Number(from));
    Ok(items.take(most).map(|(_, value)| value.clone()).collect())
}
