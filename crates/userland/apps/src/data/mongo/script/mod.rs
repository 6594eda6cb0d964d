//! The JavaScript that people type at mongo's shell, and how the shell shows values.
//!
//! **Left out:** all but literals, calls, `==` and `?:`. The rest says that it is not modelled.

mod store;

use super::USERS;
use crate::data::lex::{self, Class, Token};
use crate::data::run::{Run, among};
use crate::data::{Kind, Server, wire};
use os::net::{HttpRequest, HttpResponse};
use os::printed;
use serde_json::{Map, Value};

/// Bytes of a script or of a collection.
const SIZE_LIMIT: usize = 256 << 10;
const DEPTH_LIMIT: u32 = 30;

/// Bytes that a script may read and print.
const FUEL: usize = 16 << 20;

/// What an expression stands for.
enum Thing {
    Data(Value),
    Database(String),
    /// With its database before it.
    Collection(String, String),
    Nothing,
}

struct Script<'r, 'a, 'b> {
    run: &'r mut Run<'a, 'b>,
    server: &'r Server,
    is_allowed: bool,
    /// The shell `mongo`, which prints JSON.
    is_old: bool,
    database: String,
    tokens: Vec<Token>,
    at: usize,
    depth: u32,
    fuel: usize,
    /// Documents that this request has inserted.
    inserted: u32,
    out: String,
    reply: HttpResponse,
}

pub(super) fn run(
    server: &Server,
    run: &mut Run<'_, '_>,
    request: &HttpRequest,
    source: &str,
    is_allowed: bool,
) -> HttpResponse {
    let has = |name| !request.headers.get(name).is_empty();
    let mut script = Script {
        run,
        server,
        is_allowed,
        is_old: request.headers.get("client") == "mongo",
        database: request.headers.get("database").to_owned(),
        tokens: Vec::new(),
        at: 0,
        depth: 0,
        fuel: FUEL,
        inserted: 0,
        out: String::new(),
        reply: wire::done(String::new()),
    };
    match script.statements(source) {
        Ok(last) if has("prints") || !has("script") => script.print(&last),
        Ok(_) => {}
        // the server of an init file starts in spite of what is not modelled
        Err(Failure::Unmodelled(what)) if server.ports.is_empty() => {
            script.reply.notes.push(api::not_modelled_but(what, api::note!("note.mongo.skipped")));
        }
        Err(Failure::Unmodelled(what)) => {
            script.reply.status = wire::FAILED;
            script.reply.notes.push(api::not_modelled(what));
        }
        Err(Failure::Thrown(why)) => {
            script.reply.status = wire::FAILED;
            script.reply.headers.set("error", &why);
        }
    }
    script.reply.headers.set("database", &script.database);
    HttpResponse { body: script.out.into_bytes(), ..script.reply }
}

fn object(fields: &[(&str, Value)]) -> Value {
    Value::Object(fields.iter().map(|(name, value)| ((*name).to_owned(), value.clone())).collect())
}

/// Why a script stops: the words that the shell prints, or what the lab lacks.
enum Failure {
    Thrown(String),
    Unmodelled(api::Words),
}

fn unmodelled(what: impl Into<api::Words>) -> Failure {
    Failure::Unmodelled(what.into())
}

fn is_true(value: &Value) -> bool {
    !(value.is_null() || *value == false || *value == 0 || *value == "")
}

impl Script<'_, '_, '_> {
    fn eat(&mut self, text: &str) -> bool {
        let fits = self.tokens.get(self.at).is_some_and(|token| token.is(text));
        self.at += usize::from(fits);
        fits
    }

    fn stuck(&self) -> Failure {
        match self.tokens.get(self.at) {
            Some(token) => unmodelled(api::note!(
                "note.data.near",
                language = "JavaScript",
                token = &token.text
            )),
            None => Failure::Thrown("SyntaxError: Unexpected end of input".to_owned()),
        }
    }

    fn word(&mut self) -> Result<String, Failure> {
        let token =
            self.tokens.get(self.at).filter(|it| !matches!(it.class, Class::Sign | Class::Open));
        let word = token.ok_or_else(|| self.stuck())?.text.clone();
        self.at += 1;
        Ok(word)
    }

    fn statements(&mut self, source: &str) -> Result<Thing, Failure> {
        if source.len() > SIZE_LIMIT {
            return Err(unmodelled(api::note!("note.sh.script", most = "256 kB")));
        }
        self.tokens = lex::tokens(source, Kind::Mongo).collect();
        let mut last = Thing::Nothing;
        while self.at < self.tokens.len() && self.reply.headers.get("exit").is_empty() {
            if !self.eat(";") {
                last = self.statement()?;
            }
        }
        Ok(last)
    }

    fn statement(&mut self) -> Result<Thing, Failure> {
        let text = |text: String| Ok(Thing::Data(text.into()));
        if !self.tokens.get(self.at + 1).is_some_and(|next| next.is("(")) && self.eat("use") {
            self.database = self.word()?;
            while self.eat("-") {
                self.database = [self.database.clone(), self.word()?].join("-");
            }
            return text(["switched to db ", &self.database].concat());
        } else if self.eat("show") {
            let what = self.word()?;
            if among("collections tables", &what) {
                return text(self.list(&self.database.clone(), "listCollections")?.join("\n"));
            } else if !among("dbs databases", &what) {
                return Err(unmodelled(["show ", &what].concat()));
            }
            let mut names = ["admin", "config", "local"].map(str::to_owned).to_vec();
            for name in self.list("", "listDatabases")? {
                if let (Err(at), false) = (names.binary_search(&name), name.starts_with(USERS)) {
                    names.insert(at, name);
                }
            }
            let width = names.iter().map(String::len).max().unwrap_or(0);
            let size = if self.is_old { "0.000GB" } else { "40.00 KiB" };
            return text(
                names
                    .iter()
                    .map(|it| format!("{it:width$}  {size}"))
                    .collect::<Vec<_>>()
                    .join("\n"),
            );
        }
        let is_assigned = self.tokens[self.at].is("db")
            && self.tokens.get(self.at + 1).is_some_and(|it| it.is("="));
        self.at += if is_assigned { 2 } else { 0 };
        let thing = self.expression()?;
        if let (true, Thing::Database(name)) = (is_assigned, &thing) {
            self.database.clone_from(name);
        }
        Ok(thing)
    }

    fn value(&mut self) -> Result<Value, Failure> {
        Ok(if let Thing::Data(value) = self.expression()? { value } else { Value::Null })
    }

    fn after_colon(&mut self) -> Result<Value, Failure> {
        if self.eat(":") { self.value() } else { Err(self.stuck()) }
    }

    fn expression(&mut self) -> Result<Thing, Failure> {
        self.depth += 1;
        if self.depth > DEPTH_LIMIT {
            return Err(unmodelled(api::note!("note.mongo.nested")));
        }
        let mut thing = self.operand()?;
        if let Thing::Data(value) = &mut thing {
            let is_equal = self.eat("==");
            if is_equal || self.eat("!=") {
                self.eat("=");
                let is_same = matches!(self.operand()?, Thing::Data(other) if other == *value);
                *value = (is_same == is_equal).into();
            }
            if self.eat("?") {
                let (one, other) = (self.value()?, self.after_colon()?);
                *value = if is_true(value) { one } else { other };
            }
        }
        self.depth -= 1;
        Ok(thing)
    }

    /// Reads values up to a closing bracket.
    fn values(&mut self, end: &str) -> Result<Vec<Value>, Failure> {
        let mut values = Vec::new();
        while !self.eat(end) {
            values.push(self.value()?);
            self.eat(",");
        }
        Ok(values)
    }

    fn operand(&mut self) -> Result<Thing, Failure> {
        let mut thing = self.atom()?;
        while self.eat(".") {
            let name = self.word()?;
            thing = match (thing, self.eat("(")) {
                (thing, true) => {
                    let args = self.values(")")?;
                    self.call(thing, &name, &args)?
                }
                (Thing::Database(database), false) => Thing::Collection(database, name),
                (Thing::Data(value), false) => {
                    value.get(&name).cloned().map_or(Thing::Nothing, Thing::Data)
                }
                _ => return Err(unmodelled(&name)),
            };
        }
        Ok(thing)
    }

    fn atom(&mut self) -> Result<Thing, Failure> {
        if self.eat("[") {
            return Ok(Thing::Data(self.values("]")?.into()));
        } else if self.eat("{") {
            let mut fields = Map::new();
            while !self.eat("}") {
                let name = self.word()?;
                fields.insert(name, self.after_colon()?);
                self.eat(",");
            }
            return Ok(Thing::Data(fields.into()));
        }
        let sign = if self.eat("-") { "-" } else { "" };
        self.eat("new");
        let word = self.word()?;
        if self.tokens[self.at - 1].class == Class::Text {
            return Ok(Thing::Data(word.into()));
        } else if let Ok(value) = serde_json::from_str::<Value>(&[sign, &word].concat()) {
            // JavaScript has one kind of number: `1e3` and `1000.0` are 1000.
            return Ok(Thing::Data(match value.as_f64() {
                Some(number) if number.abs() >= 9e15 => return Err(unmodelled(&word)),
                Some(number) if number.fract() == 0.0 => (number as i64).into(),
                _ => value,
            }));
        } else if word == "db" {
            return Ok(Thing::Database(self.database.clone()));
        } else if !among("print printjson quit exit use ObjectId Date ISODate", &word)
            || !self.eat("(")
        {
            self.at -= 1;
            return Err(self.stuck());
        }
        let first = self.values(")")?.into_iter().next().unwrap_or_default();
        let text = first.as_str().unwrap_or_default();
        match word.as_str() {
            "quit" | "exit" => {
                self.reply.headers.set("exit", &first.as_u64().unwrap_or(0).to_string())
            }
            "use" => text.clone_into(&mut self.database),
            "ObjectId" => return Ok(Thing::Data(object(&[("$ObjectId", first)]))),
            "Date" | "ISODate" => {
                let date =
                    if text.is_empty() { self.run.text(printed!("date")).into() } else { first };
                return Ok(Thing::Data(object(&[("$ISODate", date)])));
            }
            _ => self.print(&Thing::Data(first)),
        }
        Ok(Thing::Nothing)
    }

    fn call(&mut self, thing: Thing, name: &str, args: &[Value]) -> Result<Thing, Failure> {
        let first = args.first().unwrap_or(&Value::Null);
        let text = first.as_str().unwrap_or_default();
        let value = match (thing, name) {
            (Thing::Database(_), "getSiblingDB") => return Ok(Thing::Database(text.to_owned())),
            (Thing::Database(own), "getCollection") => {
                return Ok(Thing::Collection(own, text.to_owned()));
            }
            (Thing::Database(own), "runCommand" | "adminCommand") => {
                let field = first.as_object().and_then(|fields| fields.keys().next());
                self.command(&own, field.map_or(text, String::as_str), &Value::Null)?
            }
            (Thing::Database(own), _) => self.command(&own, name, first)?,
            (Thing::Collection(database, own), _) => {
                self.on_collection(&database, &own, name, args)?
            }
            (Thing::Data(value), "pretty" | "toArray") => value,
            (Thing::Data(Value::Array(items)), "count") => items.len().into(),
            (Thing::Data(Value::Array(items)), "limit") => {
                items.into_iter().take(first.as_u64().unwrap_or(0) as usize).collect()
            }
            _ => return Err(unmodelled([name, "()"].concat())),
        };
        Ok(Thing::Data(value))
    }

    fn print(&mut self, thing: &Thing) {
        let text = match thing {
            Thing::Nothing => return,
            Thing::Database(text) | Thing::Data(Value::String(text)) => text.clone(),
            Thing::Collection(database, name) => [database.as_str(), name].join("."),
            // a cursor without documents
            Thing::Data(Value::Array(items)) if items.is_empty() => String::new(),
            Thing::Data(Value::Array(items)) if self.is_old && items[0].is_object() => {
                items.iter().map(|item| self.shown(item, 0)).collect::<Vec<_>>().join("\n")
            }
            Thing::Data(value) => self.shown(value, 0),
        };
        self.out.extend([&text, "\n"]);
    }

    /// A value as the shell shows it. mongosh breaks what does not fit on a line.
    fn shown(&self, value: &Value, indent: usize) -> String {
        let quote = if self.is_old { "\"" } else { "'" };
        let (brackets, parts): (_, Vec<String>) = if let Some((kind, text)) = typed(value) {
            return [kind, "(", quote, text, quote, ")"].concat();
        } else if let Some(text) = value.as_str() {
            return [quote, text, quote].concat();
        } else if let Some(items) = value.as_array() {
            (["[", "]"], items.iter().map(|item| self.shown(item, indent + 2)).collect())
        } else if let Some(fields) = value.as_object() {
            let field = |(name, value): (&String, &Value)| {
                let is_plain = !self.is_old && !name.starts_with(|c: char| c.is_ascii_digit());
                let (quote, colon) =
                    (if is_plain { "" } else { quote }, if self.is_old { " : " } else { ": " });
                [quote, name, quote, colon, &self.shown(value, indent + 2)].concat()
            };
            (["{", "}"], fields.iter().map(field).collect())
        } else {
            return value.to_string();
        };
        let line = parts.join(", ");
        if self.is_old || line.len() + indent <= 64 && !line.contains('\n') {
            return [brackets[0], &line, brackets[1]].join(if line.is_empty() { "" } else { " " });
        }
        let (outer, inner) =
            (["\n", &" ".repeat(indent)].concat(), ["\n", &" ".repeat(indent + 2)].concat());
        [brackets[0], &inner, &parts.join(&[",", &inner].concat()), &outer, brackets[1]].concat()
    }
}

/// The kind and the text of an `ObjectId` or a date.
fn typed(value: &Value) -> Option<(&'static str, &str)> {
    ["$ObjectId", "$ISODate"]
        .into_iter()
        .find_map(|kind| Some((&kind[1..], value.get(kind)?.as_str()?)))
}
