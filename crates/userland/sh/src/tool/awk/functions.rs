//! `awk`'s functions.

use super::value::{Number, ONE, Value, boolean, decimal, show};
use super::{Awk, Expr};
use crate::tool::escape;
use crate::tool::regex::{Regex, Syntax, after};
use std::borrow::Cow;

impl Awk {
    /// An expression between slashes, or the one that a value spells.
    pub(super) fn regex<'e>(&mut self, expr: &'e Expr) -> Option<Cow<'e, Regex>> {
        if let Expr::Regex(regex) = expr {
            return Some(Cow::Borrowed(regex));
        }
        let text = self.eval(expr).text();
        self.fuel.spend(text.len());
        let read = Regex::of(Syntax::Awk, &text, false);
        read.map(Cow::Owned).map_err(|why| self.fail(why.behind("fatal: invalid regexp: "))).ok()
    }

    /// A text cut as the field separator would cut it.
    pub(super) fn pieces(&self, text: &str, separator: &str) -> Vec<String> {
        let all: Vec<&str> = match separator.chars().count() {
            _ if text.is_empty() || !self.fuel.spend(text.len() + separator.len()) => Vec::new(),
            // a carriage return is no blank
            _ if separator == " " => {
                text.split([' ', '\t', '\n']).filter(|it| !it.is_empty()).collect()
            }
            0 => text.split_inclusive(|_| true).collect(),
            1 => text.split(separator).collect(),
            _ => match Regex::of(Syntax::Awk, separator, false) {
                Ok(regex) => self.between(text, &regex),
                Err(_) => vec![text],
            },
        };
        self.owned(all)
    }

    fn owned(&self, pieces: Vec<&str>) -> Vec<String> {
        pieces.into_iter().take_while(|_| self.fuel.spend(4)).map(str::to_owned).collect()
    }

    /// What stands between the matches.
    fn between<'t>(&self, text: &'t str, regex: &Regex) -> Vec<&'t str> {
        let (mut out, mut from, mut at) = (Vec::new(), 0, 0);
        while let Some((start, end)) =
            regex.find_at(text, at, &self.fuel).and_then(|it| *it.first()?)
        {
            if start == end {
                at = after(text, end);
                continue;
            }
            out.extend(text.get(from..start));
            (from, at) = (end, end);
        }
        out.extend(text.get(from..).filter(|_| !text.is_empty()));
        out
    }

    pub(super) fn call(&mut self, name: &str, args: &[Expr]) -> Value {
        match (name, args) {
            ("sub" | "gsub", _) => return self.substitute(name == "gsub", args),
            ("split", _) => return self.split(args),
            ("match", [text, pattern]) => return self.position(text, pattern),
            ("length", [Expr::Var(array)]) if self.arrays.contains_key(array) => {
                return Value::Number(
                    self.arrays.get(array).map_or(0, |it| it.len() as Number) * ONE,
                );
            }
            ("match", _) => self.fail(api::not_modelled(api::note!("note.awk.match"))),
            ("length", []) => return self.call(name, &[Expr::Field(Box::new(Expr::Number(0)))]),
            _ => {}
        }
        let values: Vec<Value> = args.iter().map(|a| self.eval(a)).collect();
        let text = |k: usize| values.get(k).map(Value::text).unwrap_or_default();
        let number = |k: usize| values.get(k).map(Value::number);
        match name {
            "length" => Value::Number(text(0).chars().count() as Number * ONE),
            "substr" => {
                let chars: Vec<char> = text(0).chars().collect();
                let from = number(1).unwrap_or(ONE) / ONE;
                let count = chars.len() as Number;
                let end = number(2).map_or(count + 1, |n| from + n / ONE);
                let (a, b) = (from.clamp(1, count + 1) - 1, end.clamp(1, count + 1) - 1);
                let (a, b) = (usize::try_from(a).unwrap_or(0), usize::try_from(b).unwrap_or(0));
                Value::Text(chars.get(a..b.max(a)).unwrap_or_default().iter().collect())
            }
            "index" => {
                let (whole, part) = (text(0), text(1));
                let at = whole
                    .find(&part)
                    .map(|k| whole.get(..k).map_or(0, |head| head.chars().count()) + 1);
                Value::Number(at.unwrap_or(0) as Number * ONE)
            }
            "toupper" => Value::Text(text(0).to_uppercase()),
            "tolower" => Value::Text(text(0).to_lowercase()),
            "int" => Value::Number(number(0).unwrap_or(0) / ONE * ONE),
            _ => Value::Text(self.sprintf(&values)),
        }
    }

    /// `match`
    fn position(&mut self, text: &Expr, pattern: &Expr) -> Value {
        let whole = self.eval(text).text();
        let found = self.regex(pattern).and_then(|it| it.find_at(&whole, 0, &self.fuel));
        let chars = |end| whole.get(..end).map_or(0, |head| head.chars().count()) as Number;
        let (start, length) = match found.and_then(|s| s.first().copied().flatten()) {
            Some((a, b)) => (chars(a) + 1, chars(b) - chars(a)),
            None => (0, -1),
        };
        self.set("RSTART", Value::Number(start * ONE));
        self.set("RLENGTH", Value::Number(length * ONE));
        Value::Number(start * ONE)
    }

    fn substitute(&mut self, all: bool, args: &[Expr]) -> Value {
        let [pattern, with, rest @ ..] = args else { return boolean(false) };
        let Some(regex) = self.regex(pattern) else { return boolean(false) };
        let record = Expr::Field(Box::new(Expr::Number(0)));
        let target = rest.first().unwrap_or(&record);
        let with = self.eval(with).text();
        let text = self.eval(target).text();
        let (text, done) = regex.replace(&text, (1, all), &self.fuel, &|out, group| {
            let mut chars = with.chars().peekable();
            while let Some(c) = chars.next().filter(|_| self.fuel.spend(1)) {
                match c {
                    '&' if self.fuel.copy(group(0).len()) => out.push_str(group(0)),
                    '\\' => out.push(chars.next_if(|c| "&\\".contains(*c)).unwrap_or(c)),
                    c => out.push(c),
                }
            }
        });
        if done > 0 {
            self.assign(target, Value::Text(text));
        }
        Value::Number(Number::from(done) * ONE)
    }

    fn split(&mut self, args: &[Expr]) -> Value {
        let [text, Expr::Var(array), rest @ ..] = args else { return boolean(false) };
        let text = self.eval(text).text();
        let pieces = match rest.first() {
            Some(Expr::Regex(regex)) => self.owned(self.between(&text, regex)),
            Some(expr) => {
                let separator = self.eval(expr).text();
                self.pieces(&text, &separator)
            }
            None => self.pieces(&text, &self.separator("FS")),
        };
        let n = pieces.len();
        self.clear(array);
        self.arrays.insert(array.clone(), Default::default());
        for (k, piece) in (1_u32..).zip(pieces) {
            self.store(array, k.to_string(), Value::Input(piece));
        }
        Value::Number(n as Number * ONE)
    }

    pub(super) fn sprintf(&self, values: &[Value]) -> String {
        let format = values.first().map(Value::text).unwrap_or_default();
        let mut values = values.iter().skip(1);
        let text = crate::tool::misc::printf(&format, &mut |kind, places| {
            let value = values.next();
            match kind {
                'c' if matches!(value, Some(Value::Number(_))) => {
                    Some(escape::of_byte((value.map_or(0, Value::number) / ONE) as u8).to_string())
                }
                'd' | 'i' | 'u' | 'x' | 'X' | 'o' => {
                    Some((value.map_or(0, Value::number) / ONE).to_string())
                }
                'f' | 'g' | 'e' => {
                    let number = value.map_or(0, Value::number);
                    Some(if kind == 'f' {
                        decimal(number, places.unwrap_or(6))
                    } else {
                        show(number)
                    })
                }
                _ => value.map(Value::text),
            }
        });
        self.fuel.spend(if text.is_some() { format.len() } else { usize::MAX });
        text.unwrap_or_default()
    }
}
