//! What an expression comes to, as far as literals, variables and the source's own functions tell.

use super::Language::{C, Go, Java, Node, Php, Python, Ruby, Sharp};
use super::response::RESPONSE;
use super::scan::Kind;
use super::value::{Entries, Value, named, nth};
use super::{Read, Reader, Stop, has};

/// Marks between two values, the loosest first.
const LEVELS: [&str; 7] = [
    "|| ??",
    "&&",
    "== != < > <= >= in not instanceof as",
    "| ^ & << >>",
    "~",
    "+ -",
    "* / % // **",
];

/// Above this level nothing binds but a prefix.
const TIGHTEST: usize = LEVELS.len();

impl Reader<'_, '_> {
    /// Reads the expression at a place and moves behind it.
    pub(super) fn expression(&mut self, at: &mut usize) -> Read {
        self.deeper(&mut |this| this.choice(at))
    }

    /// Moves behind an expression, of which nothing happens.
    fn pass(&mut self, at: &mut usize) -> Result<(), Stop> {
        self.only_if(false, &mut |this| this.expression(at)).map(drop)
    }

    fn only_if(&mut self, wanted: bool, read: &mut dyn FnMut(&mut Self) -> Read) -> Read {
        let before = self.passing;
        self.passing |= !wanted;
        let value = read(self);
        self.passing = before;
        value
    }

    /// `a if c else b` and `c ? a : b`.
    fn choice(&mut self, at: &mut usize) -> Read {
        let turn = if self.language == Python { self.find(*at, "if , ; for")? } else { *at };
        let (truth, yes);
        if self.language == Python && self.at(turn) == "if" {
            let mut behind = turn + 1;
            truth = self.sum(&mut behind, 0)?.truth(Python);
            yes = self.only_if(truth == Some(true), &mut |this| this.sum(at, 0))?;
            *at = behind;
        } else {
            let value = self.sum(at, 0)?;
            if !self.eat(at, "?") {
                return Ok(value);
            }
            truth = value.truth(self.language);
            yes = if self.at(*at) == ":" {
                value
            } else {
                self.only_if(truth == Some(true), &mut |this| this.expression(at))?
            };
        }
        if !(self.eat(at, ":") || self.eat(at, "else")) {
            return Ok(Value::Unknown);
        }
        let no = self.only_if(truth == Some(false), &mut |this| this.expression(at))?;
        Ok(truth.map_or(Value::Unknown, |truth| if truth { yes } else { no }))
    }

    fn sum(&mut self, at: &mut usize, least: usize) -> Read {
        let mut left = self.deeper(&mut |this| this.chain(at))?;
        loop {
            let mark = self.word(*at);
            let level = LEVELS.iter().position(|marks| marks.split(' ').any(|own| own == mark));
            let Some(level) = level.filter(|level| *level >= least) else { return Ok(left) };
            *at += 1 + usize::from(mark == "not" && self.at(*at + 1) == "in");
            let goes_on = match mark.as_str() {
                "||" => left.truth(self.language).map(|truth| !truth),
                "&&" => left.truth(self.language),
                "??" => left.is_known().then(|| {
                    left == Value::Nothing || (self.language == Php && left == Value::Truth(false))
                }),
                _ => Some(true),
            };
            let right = self.only_if(goes_on == Some(true), &mut |this| this.sum(at, level + 1))?;
            left = match goes_on {
                None => Value::Unknown,
                Some(false) => left,
                Some(true) if level < 2 => right,
                Some(true) => self.combine(left, &mark, right)?,
            };
        }
    }

    pub(super) fn combine(&mut self, left: Value, mark: &str, right: Value) -> Read {
        use Value::{List, Map, Number, Text, Thing, Truth, Unknown};
        let (language, left, right) = (self.language, self.dated(left)?, self.dated(right)?);
        let joined = || Some(Text(left.show(language)? + &right.show(language)?));
        let value = match (&left, mark, &right) {
            _ if self.passing => None,
            (_, "as", _) => Some(left.clone()),
            (Thing(path, _), "<<", _) if path.ends_with("cout") => {
                self.print(right.show(C), false)?;
                Some(left.clone())
            }
            (_, "~", _) | (Text(_), "+", Text(_)) => joined(),
            (Text(_), "+", _) | (_, "+", Text(_)) if matches!(language, Node | Java | Sharp) => {
                joined()
            }
            (Text(pattern), "%", List(values)) => self.percent(pattern, values),
            (Text(pattern), "%", _) => self.percent(pattern, std::slice::from_ref(&right)),
            (Text(piece), "*", Number(times @ 0..=200)) if piece.len() < 200 => {
                usize::try_from(*times).ok().map(|times| Text(piece.repeat(times)))
            }
            (Number(a), _, Number(b)) => match mark {
                "+" => a.checked_add(*b).map(Number),
                "-" => a.checked_sub(*b).map(Number),
                "*" => a.checked_mul(*b).map(Number),
                "%" if *a >= 0 && *b > 0 => Some(Number(a % b)),
                "==" | "!=" | "<" | ">" | "<=" | ">=" => {
                    let sign = if a < b {
                        '<'
                    } else if a > b {
                        '>'
                    } else {
                        '='
                    };
                    Some(Truth(if mark == "!=" { a != b } else { mark.contains(sign) }))
                }
                _ => None,
            },
            // these languages have two kinds of equality
            (Text(_), "==" | "!=", Number(_)) | (Number(_), "==" | "!=", Text(_))
                if matches!(language, Node | Php) =>
            {
                None
            }
            (_, "==" | "!=", _) if left.is_known() && right.is_known() => {
                Some(Truth((left == right) == (mark == "==")))
            }
            (Text(part), "in" | "not", Text(whole)) => {
                Some(Truth(whole.contains(part) == (mark == "in")))
            }
            (Text(key), "in" | "not", Map(map)) => {
                Some(Truth(named(map, key).is_some() == (mark == "in")))
            }
            _ => None,
        };
        self.weigh(value.unwrap_or(Unknown))
    }

    /// A value with the members, calls and indexes behind it.
    fn chain(&mut self, at: &mut usize) -> Read {
        let mut variable = self.is_word(*at).then(|| self.word(*at));
        let mut value = self.single(at)?;
        loop {
            let (here, variable) = (*at, variable.take());
            value = match self.at(here) {
                "." if self.is_word(here + 1) => {
                    let name = self.word(here + 1);
                    *at += 2;
                    if self.at(*at) == "(" {
                        let arguments = self.entries(at)?;
                        self.method(value, &name, arguments, variable.as_deref())?
                    } else if self.language == Ruby {
                        self.method(value, &name, Vec::new(), None)?
                    } else {
                        self.member(&value, &name)
                    }
                }
                "(" => {
                    let arguments = self.entries(at)?;
                    self.call(&value, arguments)?
                }
                "[" => {
                    let key = self.entries(at)?;
                    self.index(&value, nth(&key, 0).unwrap_or(&Value::Unknown))?
                }
                "#" => {
                    *at += 1;
                    self.collection(at)?
                }
                "++" | "--" => {
                    *at += 1;
                    self.count(variable.as_deref(), here)?;
                    value
                }
                _ => return Ok(value),
            };
            value = self.weigh(value)?;
        }
    }

    /// `++` or `--` at a place; the variable's new value.
    fn count(&mut self, variable: Option<&str>, mark: usize) -> Read {
        let Some(name) = variable else { return self.skip(mark, mark) };
        let old = self.get(name)?;
        let old = old.number().map_or(Value::Unknown, Value::Number);
        let new =
            self.combine(old, if self.at(mark) == "++" { "+" } else { "-" }, Value::Number(1))?;
        self.set(name, new.clone(), false);
        Ok(new)
    }

    fn single(&mut self, at: &mut usize) -> Read {
        let here = *at;
        let Some(token) = self.tokens.get(here).filter(|_| !self.ends(here)) else {
            return Ok(Value::Unknown);
        };
        let (kind, word, behind) = (token.kind, token.text.clone(), token.end + 1);
        *at = behind;
        if self.at(behind) == "=>" && kind != Kind::Text && !matches!(self.language, Php | Ruby) {
            *at += 1;
            return self.function(here, at);
        }
        Ok(match (kind, word.as_str()) {
            (Kind::Text, _) => {
                let mut whole = word;
                while let Some(next) = self.tokens.get(*at).filter(|it| it.kind == Kind::Text) {
                    whole.push_str(&next.text);
                    *at += 1;
                }
                self.weigh(Value::Text(whole))?
            }
            (Kind::Number, _) => match word.parse() {
                Ok(number) => Value::Number(number),
                Err(_) if word.contains('.') => Value::Decimal(word),
                Err(_) => Value::Unknown,
            },
            (_, "true" | "True") => Value::Truth(true),
            (_, "false" | "False") => Value::Truth(false),
            (_, "None" | "nil" | "null" | "NULL" | "undefined") => Value::Nothing,
            (_, "function") => {
                let parameters = self.find(behind, "( ;")?;
                *at = self.body(parameters)?;
                self.function(parameters, at)?
            }
            (_, "!" | "not") => {
                let value = self.sum(at, if word == "!" { TIGHTEST } else { 2 })?;
                value.truth(self.language).map_or(Value::Unknown, |truth| Value::Truth(!truth))
            }
            (_, "-" | "+") => {
                let number = self.sum(at, TIGHTEST)?.number();
                self.combine(Value::Number(0), &word, number.map_or(Value::Unknown, Value::Number))?
            }
            (_, "++" | "--") if self.is_word(behind) => {
                *at += 1;
                let name = self.word(behind);
                self.count(Some(&name), here)?
            }
            (_, "new" | "await" | "async" | "&") => self.sum(at, TIGHTEST)?,
            (_, "*") if self.language == Go => self.sum(at, TIGHTEST)?,
            // Go's `[]byte(…)` and `map[string]int{…}`
            (_, "[") if self.language == Go => self.sum(at, TIGHTEST)?,
            (_, "map") if self.language == Go => self.sum(at, TIGHTEST)?,
            (_, "(") => {
                *at = here;
                let mut entries = self.entries(at)?;
                match entries.pop() {
                    Some((name, only)) if entries.is_empty() && name.is_empty() => only,
                    last if self.language == Python && named(&entries, "").is_some() => {
                        Value::List(entries.into_iter().chain(last).map(|it| it.1).collect())
                    }
                    _ => Value::Unknown,
                }
            }
            (_, "[" | "{") => {
                *at = here;
                self.collection(at)?
            }
            (Kind::Word, _) => self.get(&word)?,
            (Kind::Mark, _) => {
                self.sum(at, TIGHTEST)?;
                Value::Unknown
            }
        })
    }

    /// A function whose body begins at `at`.
    fn function(&mut self, parameters: usize, at: &mut usize) -> Read {
        let body = *at;
        if self.at(body) == "{" {
            *at = self.behind(body);
        } else {
            self.pass(at)?;
        }
        Ok(Value::Function(parameters, body, self.scope))
    }

    fn collection(&mut self, at: &mut usize) -> Read {
        let is_map = self.at(*at) == "{";
        let entries = self.entries(at)?;
        let unnamed = entries.iter().filter(|(name, _)| name.is_empty()).count();
        Ok(if unnamed == 0 && (is_map || !entries.is_empty()) {
            Value::Map(entries)
        } else if unnamed == entries.len() && (!is_map || self.language == Go) {
            Value::List(entries.into_iter().map(|(_, value)| value).collect())
        } else {
            Value::Unknown
        })
    }

    /// What stands between the brackets at a place.
    pub(super) fn entries(&mut self, at: &mut usize) -> Result<Entries, Stop> {
        let (open, mut entries) = (*at, Vec::new());
        let (braces, mut here) = (self.at(open) == "{", open + 1);
        *at = self.behind(open);
        while here + 1 < *at && !self.passing {
            if has(", ; async", self.at(here)) {
                here += 1;
                continue;
            }
            let word = self.tokens.get(here).map(|it| it.text.clone()).unwrap_or_default();
            let body = self.behind(here + 1);
            if braces && self.language == Node && self.at(here + 1) == "(" && self.at(body) == "{" {
                entries.push((word, Value::Function(here + 1, body, self.scope)));
                here = self.behind(body);
                continue;
            }
            let name = match self.at(here + 1) {
                ":" if self.language == Python && braces && self.is_word(here) => {
                    self.get(&word)?.show(Python).unwrap_or_default()
                }
                ":" if self.language == Go && self.is_word(here) => self.field_name(&word)?,
                ":" if braces || self.language != Python => word.clone(),
                "=>" if matches!(self.language, Php | Ruby) => word.clone(),
                "=" => word.clone(),
                _ => String::new(),
            };
            here += if name.is_empty() { 0 } else { 2 };
            let short = braces && name.is_empty() && self.is_word(here) && self.language != Go;
            let first = here;
            let mut value = self.expression(&mut here)?;
            let name = if short && here == first + 1 { word } else { name };
            if !self.ends(here) {
                (value, here) = (Value::Unknown, self.find(here, ",")?);
            }
            entries.push((name, value));
        }
        Ok(entries)
    }

    /// The name that a field of Go has in JSON.
    fn field_name(&mut self, field: &str) -> Result<String, Stop> {
        self.spend(self.tokens.len() / 64)?;
        let tagged = self.tokens.windows(3).find_map(|row| {
            let tag = row[2].text.strip_prefix("json:\"").filter(|_| row[0].text == field)?;
            tag.split(['"', ',']).next()
        });
        Ok(tagged.unwrap_or(field).to_owned())
    }

    pub(super) fn member(&mut self, of: &Value, name: &str) -> Value {
        let size = |size: usize| i64::try_from(size).map_or(Value::Unknown, Value::Number);
        match (of, name) {
            (Value::Map(map), _) => {
                // headers have any case
                let header = || map.iter().find(|it| it.0.to_lowercase() == name).map(|it| &it.1);
                let missing = if self.language == Node { Value::Nothing } else { Value::Unknown };
                named(map, name).or_else(header).cloned().unwrap_or(missing)
            }
            (Value::Text(text), "length" | "Length") => size(text.chars().count()),
            (Value::List(list), "length" | "Length") => size(list.len()),
            (Value::Thing(path, held), _) if path == RESPONSE => {
                named(held, name).cloned().unwrap_or(Value::Unknown)
            }
            (Value::Thing(path, held), _) => {
                let path = format!("{path}.{name}");
                self.fact(&path).unwrap_or_else(|| Value::Thing(path, held.clone()))
            }
            _ => Value::Unknown,
        }
    }

    pub(super) fn index(&mut self, of: &Value, key: &Value) -> Read {
        Ok(match (of, key) {
            (Value::Map(map), Value::Text(key)) => match named(map, key) {
                Some(value) => value.clone(),
                None if self.language == Python => {
                    return Err(Stop::Raise(format!("KeyError: '{key}'")));
                }
                None if self.language == Node => self.member(of, key),
                None => Value::Nothing,
            },
            (Value::Map(_), Value::Number(place)) => self.member(of, &place.to_string()),
            (Value::List(list), Value::Number(place)) => {
                let found = usize::try_from(*place).ok().and_then(|place| list.get(place));
                let missing = if self.language == Node { Value::Nothing } else { Value::Unknown };
                found.cloned().unwrap_or(missing)
            }
            _ => Value::Unknown,
        })
    }
}
