//! Methods of texts, lists and maps, and the ways to fill a text's holes.

use super::value::{Entries, Value, named, nth, placed, text};
use super::{LARGEST, Read, Reader, has};

/// Methods that give their value back, as far as the reader is concerned.
const SAME: &str = "encode decode getBytes Result Val read text catch finally to_dict freeze";

impl Reader<'_, '_> {
    pub(super) fn call(&mut self, callee: &Value, given: Entries) -> Read {
        match callee {
            _ if self.passing => Ok(Value::Unknown),
            Value::Function(parameters, body, scope) => {
                self.apply([*parameters, *body, *scope], &given)
            }
            Value::Thing(path, held) => self.library(path, held, given),
            _ => Ok(Value::Unknown),
        }
    }

    /// `of.name(given)`; `variable` is the one that holds `of`.
    pub(super) fn method(
        &mut self,
        of: Value,
        name: &str,
        given: Entries,
        variable: Option<&str>,
    ) -> Read {
        use Value::{List, Map, Nothing, Number, Text, Thing, Truth, Unknown};
        let (language, first) = (self.language, nth(&given, 0).cloned().unwrap_or(Nothing));
        let own = self.member(&of, name);
        Ok(match (&of, name, &first) {
            _ if self.passing => Unknown,
            (_, "then", _) => self.call(&first, placed(&[of]))?,
            (Thing(path, held), ..) => self.library(&format!("{path}.{name}"), held, given)?,
            (Map(_), ..) if own.is_function() || matches!(own, Thing(..)) => {
                self.call(&own, given)?
            }
            (Map(map), "get" | "Get" | "fetch", Text(key)) => {
                let header =
                    || map.iter().find(|it| it.0.eq_ignore_ascii_case(key)).map(|it| &it.1);
                let found = named(map, key).or_else(header).or_else(|| nth(&given, 1));
                let missing = if name == "Get" { text("") } else { Nothing };
                found.or_else(|| named(&given, "default")).cloned().unwrap_or(missing)
            }
            (Map(map), "ListenAndServe", _) => self.library(name, &Vec::new(), map.clone())?,
            (Map(map), ..) if given.is_empty() && named(map, name).is_some() => own,
            _ if has(SAME, name) => of,
            (_, "Err", _) if of.is_known() => Nothing,
            (_, "toString" | "ToString" | "to_s", Nothing | Text(_)) => {
                of.show(language).map_or(Unknown, Text)
            }
            (_, "to_i", _) => of.number().map_or(Unknown, Number),
            (Text(all), "strip" | "rstrip" | "trim" | "Trim" | "chomp", Nothing) => {
                text(if has("rstrip chomp", name) { all.trim_end() } else { all.trim() })
            }
            (Text(all), "readline", _) => text(all.split_inclusive('\n').next().unwrap_or("")),
            (Text(all), "upper" | "toUpperCase", _) if all.is_ascii() => {
                Text(all.to_ascii_uppercase())
            }
            (Text(all), "lower" | "toLowerCase", _) if all.is_ascii() => {
                Text(all.to_ascii_lowercase())
            }
            (Text(all), "startswith" | "startsWith", Text(part)) => Truth(all.starts_with(part)),
            (Text(all), "includes", Text(part)) => Truth(all.contains(part)),
            (Text(_), "equals", Text(_)) => Truth(of == first),
            (Text(_), "length" | "close", _) => own,
            (Text(pattern), "format", _) => self.braces(pattern, &given).unwrap_or(Unknown),
            (Text(gap), "join", List(list)) | (List(list), "join", Text(gap)) => {
                let parts: Option<Vec<_>> = list.iter().map(|it| it.show(language)).collect();
                let parts = parts.filter(|parts| parts.len() * gap.len() < LARGEST);
                parts.map_or(Unknown, |parts| Text(parts.join(gap)))
            }
            (List(list), "concat", List(more)) => List([list.as_slice(), more].concat()),
            (List(list), "map" | "filter", _) => {
                let mut made = Vec::new();
                for item in list {
                    let value = self.call(&first, placed(std::slice::from_ref(item)))?;
                    match value.truth(language) {
                        _ if name == "map" => made.push(value),
                        Some(keeps) => made.extend(keeps.then(|| item.clone())),
                        None => return Ok(Unknown),
                    }
                }
                List(made)
            }
            (List(_) | Map(_), ..) => {
                // any other method may change them
                let grown = match of {
                    List(mut list) if has("push append", name) => {
                        list.push(first);
                        self.weigh(List(list))?
                    }
                    _ => Unknown,
                };
                if let Some(variable) = variable {
                    self.set(variable, grown, false);
                }
                Unknown
            }
            (Unknown, "listen", _) => self.library(name, &Vec::new(), given)?,
            _ => Unknown,
        })
    }

    /// Fills `%s`, `%d` and `%v`.
    pub(super) fn percent(&self, pattern: &str, values: &[Value]) -> Option<Value> {
        let (mut made, mut rest, mut values) = (String::new(), pattern, values.iter());
        while let Some((before, behind)) = rest.split_once('%') {
            let (letter, behind) = behind.split_at_checked(1)?;
            let filled = match letter {
                "%" => "%".to_owned(),
                "n" => "\n".to_owned(),
                "s" | "d" | "i" | "v" => values.next()?.show(self.language)?,
                "q" => values.next()?.json("", false)?,
                _ => return None,
            };
            made.extend([before, &filled]);
            rest = behind;
        }
        values.next().is_none().then(|| Value::Text(made + rest))
    }

    /// Fills `{}`, `{0}` and `{name}`.
    pub(super) fn braces(&self, pattern: &str, given: &Entries) -> Option<Value> {
        let (mut made, mut rest, mut next) = (String::new(), pattern, 0..);
        while let Some((before, behind)) = rest.split_once('{') {
            made.push_str(&before.replace("}}", "}"));
            if let Some(behind) = behind.strip_prefix('{') {
                made.push('{');
                rest = behind;
                continue;
            }
            let (name, behind) = behind.split_once('}').filter(|_| made.len() < LARGEST)?;
            let place = if name.is_empty() { next.next() } else { name.parse().ok() };
            let given = given.get(..100).unwrap_or(given);
            let value = place.map_or_else(|| named(given, name), |place| nth(given, place))?;
            made.push_str(&value.show(self.language)?);
            rest = behind;
        }
        Some(Value::Text(made + &rest.replace("}}", "}")))
    }
}
