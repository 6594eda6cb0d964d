//! The response objects of Flask and FastAPI, and what a route's returned value makes of the reply.
//!
//! **Left out:** cookies, streams, and the models that FastAPI checks a value against.

use super::Language::{Java, Python, Sharp};
use super::Reader;
use super::reply::JSON;
use super::value::{Entries, Value, named, nth, text};

/// The path of a response object. Its entries have the names of the object's members.
pub(super) const RESPONSE: &str = "reply";

/// FastAPI's classes whose body is a text, with its type.
const TEXT_CLASSES: [(&str, &str); 3] =
    [("HTMLResponse", "text/html"), ("PlainTextResponse", "text/plain"), ("Response", "")];

fn entry(name: &str, value: Value) -> (String, Value) {
    (name.to_owned(), value)
}

/// The object that a class or a function of that name makes of its arguments.
pub(super) fn made(name: &str, given: &Entries) -> Option<Value> {
    let argument = |names: &[&str], place| {
        names.iter().find_map(|name| named(given, name)).or_else(|| nth(given, place)).cloned()
    };
    let json = |value: &Value| value.json("", false).map_or(Value::Unknown, Value::Text);
    let first = argument(&["content", "response", "url", "location", "path"], 0);
    let mut status = argument(&["status_code", "status", "code"], 1);
    let mut headers = argument(&["headers"], 2).unwrap_or(Value::Map(Vec::new()));
    let mut held = match name {
        "JSONResponse" | "ORJSONResponse" => {
            vec![
                entry("data", json(&first.unwrap_or(Value::Nothing))),
                entry("mimetype", text(JSON)),
            ]
        }
        "HTTPException" => {
            status = argument(&["status_code"], 0);
            let number = status.as_ref()?.number().and_then(|it| u16::try_from(it).ok());
            let usual = || number.map_or(Value::Unknown, |it| text(os::net::reason(it)));
            let detail = entry("detail", argument(&["detail"], 1).unwrap_or_else(usual));
            vec![entry("data", json(&Value::Map(vec![detail]))), entry("mimetype", text(JSON))]
        }
        "RedirectResponse" | "redirect" => {
            headers.put("Location", first?);
            status.get_or_insert(Value::Number(if name == "redirect" { 302 } else { 307 }));
            vec![entry("data", text(""))]
        }
        "FileResponse" => vec![entry("file", first?)],
        "make_response" => vec![entry("returned", first.unwrap_or_else(|| text("")))],
        _ => {
            let (_, kind) = TEXT_CLASSES.iter().find(|(class, _)| *class == name)?;
            let body = first.filter(|it| *it != Value::Nothing).unwrap_or_else(|| text(""));
            vec![entry("data", body), entry("mimetype", text(kind))]
        }
    };
    held.extend(argument(&["media_type", "mimetype"], 3).map(|kind| entry("mimetype", kind)));
    held.extend(named(given, "content_type").map(|kind| entry("content_type", kind.clone())));
    held.extend(status.map(|status| entry("status_code", status)));
    held.push(entry("headers", headers));
    Some(Value::Thing(RESPONSE.to_owned(), held))
}

/// Flask's `jsonify`, of a text that is JSON already.
pub(super) fn of_json(line: Value) -> Value {
    let headers = entry("headers", Value::Map(Vec::new()));
    let held = vec![entry("data", line), entry("mimetype", text(JSON)), headers];
    Value::Thing(RESPONSE.to_owned(), held)
}

impl Reader<'_, '_> {
    /// Makes the reply of what a route of FastAPI returns. `options` are those of its decorator.
    pub(super) fn returned_to_fastapi(&mut self, value: Value, options: &Entries) {
        if matches!(&value, Value::Thing(path, _) if path == RESPONSE) {
            self.reply.status = None;
            return self.returned(value);
        }
        let class = named(options, "response_class");
        let class = match class.or_else(|| named(options, "default_response_class")) {
            Some(Value::Thing(path, _)) => path.rsplit('.').next().unwrap_or(path),
            Some(_) => "",
            None => "JSONResponse",
        };
        let status = self.reply.status.map(|status| Value::Number(status.into()));
        let status = status.or_else(|| named(options, "status_code").cloned());
        let mut given = vec![entry("content", value)];
        given.extend(status.map(|status| entry("status_code", status)));
        self.returned(made(class, &given).unwrap_or(Value::Unknown));
        if matches!(self.reply.status, Some(204 | 304)) {
            self.reply.body = Some(String::new());
        }
    }

    /// Makes the reply of the value that a route returns.
    pub(super) fn returned(&mut self, value: Value) {
        match value {
            Value::List(parts) if self.language == Python && is_tuple(&parts) => {
                self.returned(parts[0].clone());
                for part in &parts[1..] {
                    match part {
                        Value::Map(_) => self.set_headers(part),
                        status => self.returned_status(status),
                    }
                }
            }
            Value::Thing(path, held) if path == RESPONSE => self.returned_object(&held),
            Value::Text(text) => {
                if matches!(self.language, Java | Sharp) {
                    self.reply.usually("text/plain; charset=utf-8");
                }
                self.reply.add(Some(text));
            }
            Value::Nothing if self.reply.status.is_some() => self.reply.add(Some(String::new())),
            Value::Nothing => self.reply.add(None),
            other => {
                let line = self.json_line(&other, self.language == Python);
                self.reply.add(line);
            }
        }
    }

    fn returned_object(&mut self, held: &Entries) {
        let word = |name| named(held, name).and_then(Value::as_text);
        if let Some(inner) = named(held, "returned") {
            self.returned(inner.clone());
        } else if let Some(file) = word("file") {
            self.reply.file = Some(os::absolute(&self.cx.place.cwd, file));
        } else {
            self.reply.add(word("data").map(str::to_owned));
        }
        if let Some(kind) = word("content_type") {
            self.reply.headers.set("Content-Type", kind);
        } else if let Some(kind) = word("mimetype") {
            let lacks_charset = kind.starts_with("text/") && !kind.contains("charset");
            let charset = if lacks_charset { "; charset=utf-8" } else { "" };
            self.reply.headers.set("Content-Type", &[kind, charset].concat());
        }
        if let Some(status) = named(held, "status").or_else(|| named(held, "status_code")) {
            self.returned_status(status);
        }
        self.set_headers(named(held, "headers").unwrap_or(&Value::Nothing));
    }

    fn returned_status(&mut self, status: &Value) {
        // Flask also takes `"404 NOT FOUND"`.
        let first_word = status.as_text().and_then(|it| it.split(' ').next()).map(text);
        let status = first_word.as_ref().unwrap_or(status);
        self.reply.is_unknown |= status.number().is_none();
        self.reply.set_status(Some(status));
    }
}

/// Whether a list is Flask's body with a status or headers. The reader takes tuples for lists.
fn is_tuple(parts: &[Value]) -> bool {
    match parts {
        [_, Value::Number(100..600), ..] | [Value::Text(_), Value::Map(_)] => true,
        [Value::Thing(path, _), _, ..] => path == RESPONSE,
        _ => false,
    }
}
