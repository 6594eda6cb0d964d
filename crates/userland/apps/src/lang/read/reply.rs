//! What a route reads of its request, and how it makes its answer.

use super::super::pages::{decoded, escaped};
use super::Language::{Go, Node, Php, Python};
use super::calls::Area;
use super::value::{Entries, Value, named, nth, placed, text, texts, thing};
use super::{LARGEST, Read, Reader, Stop, has, response};
use os::absolute;
use os::net::Headers;

pub(super) const JSON: &str = "application/json";

/// What a route has answered so far.
#[derive(Default)]
pub(in super::super) struct Reply {
    pub(in super::super) status: Option<u16>,
    pub(in super::super) headers: Headers,
    pub(in super::super) body: Option<String>,
    /// A file that is the answer.
    pub(in super::super) file: Option<String>,
    /// Only running the route would tell the answer.
    pub(in super::super) is_unknown: bool,
    /// The route sets a cookie through its framework, which the lab does not send.
    pub(in super::super) drops_cookie: bool,
    /// The file and line to blame for that, as a note names them.
    pub(in super::super) place: Option<String>,
}

impl Reply {
    pub(super) fn add(&mut self, text: Option<String>) {
        let body = self.body.get_or_insert_default();
        match text.filter(|_| body.len() < LARGEST) {
            Some(text) => body.push_str(&text),
            None => self.is_unknown = true,
        }
    }

    pub(super) fn set_status(&mut self, status: Option<&Value>) {
        let status = status.and_then(Value::number).filter(|status| (100..600).contains(status));
        self.status = status.and_then(|status| u16::try_from(status).ok()).or(self.status);
    }

    pub(super) fn usually(&mut self, kind: &str) {
        if self.headers.get("Content-Type").is_empty() {
            self.headers.set("Content-Type", kind);
        }
    }
}

/// The fields of a query or a form.
pub(super) fn fields(text: &str) -> Vec<(String, String)> {
    let plain = |text: &str| decoded(&text.replace('+', " "));
    let pairs = text.split('&').take(100).filter_map(|pair| pair.split_once('='));
    pairs.map(|(name, value)| (plain(name), plain(value))).collect()
}

impl Reader<'_, '_> {
    /// JSON as an answer. Flask and Go's encoder sort the keys and end the line.
    pub(super) fn json_line(&mut self, value: &Value, is_line: bool) -> Option<String> {
        self.reply.usually(JSON);
        Some(value.json("", is_line || self.language == Go)? + if is_line { "\n" } else { "" })
    }

    /// A part of the request: `request.args`, `req.body`, `$_GET`.
    pub(super) fn of_request(&mut self, path: &str) -> Option<Value> {
        let request = self.request.as_ref()?;
        let owned =
            ["exchange.", "flask.request.", "request."].iter().find_map(|it| path.strip_prefix(it));
        let name =
            owned.or_else(|| (path.starts_with("$_") || path == "params").then_some(path))?;
        // the next step notices if this has taken the last fuel
        self.fuel =
            self.fuel.saturating_sub((request.path.len() + request.body.len().min(LARGEST)) / 64);
        let (place, query) = request.path.split_once('?').unwrap_or((&request.path, ""));
        let body = String::from_utf8_lossy(request.body.get(..LARGEST).unwrap_or(&request.body));
        let host = request.headers.get("Host");
        Some(match name.rsplit('.').next()?.to_ascii_lowercase().as_str() {
            "method" => text(&request.method),
            "path" => text(place),
            "url" if self.language == Node => text(&request.path),
            "headers" | "header" => texts(&request.headers.0),
            "args" | "query" | "$_get" => texts(&fields(query)),
            "params" => texts(&self.captured),
            "body" | "json" | "get_json"
                if request.headers.get("Content-Type").contains("json") =>
            {
                Value::parse(&body)
            }
            "body" | "form" | "$_post" => texts(&fields(&body)),
            "remote_addr" | "remoteaddr" | "remoteaddress" | "ip" => text(&request.from),
            "host" => text(host),
            "hostname" => text(host.split(':').next()?),
            "$_server" => {
                let parts = [
                    ("REMOTE_ADDR", request.from.as_str()),
                    ("SERVER_ADDR", &request.to),
                    ("REQUEST_URI", &request.path),
                    ("REQUEST_METHOD", &request.method),
                    ("HTTP_HOST", host),
                ];
                Value::Map(parts.map(|(name, value)| (name.to_owned(), text(value))).to_vec())
            }
            _ => return None,
        })
    }

    /// A method of the request or of the response: frameworks hand both to a route.
    pub(super) fn exchange(&mut self, name: &str, given: &Entries) -> Read {
        let first = nth(given, 0).unwrap_or(&Value::Nothing);
        let last = given.last().map_or(&Value::Nothing, |(_, value)| value);
        match name {
            "status"
            | "statusCode"
            | "status_code"
            | "code"
            | "WriteHeader"
            | "writeHead"
            | "send_response"
            | "sendResponseHeaders" => {
                self.reply.set_status(Some(first));
                self.set_headers(last);
            }
            "sendStatus" => {
                self.reply.set_status(Some(first));
                self.reply.add(self.reply.status.map(|it| os::net::reason(it).to_owned()));
            }
            "setHeader" | "set" | "Set" | "header" | "send_header" if given.len() == 2 => {
                let name = first.as_text().unwrap_or("").to_owned();
                self.set_headers(&Value::Map(vec![(name, last.clone())]));
            }
            "end" if given.is_empty() => self.reply.add(Some(String::new())),
            "json" | "JSON" | "Encode" | "send" | "body" | "end" | "write" | "Write" | "String"
            | "WriteAsync"
                if !given.is_empty() =>
            {
                if name == "String" && given.len() > 2 {
                    let values: Vec<_> = given.iter().skip(2).map(|it| it.1.clone()).collect();
                    let text = nth(given, 1).and_then(|it| self.percent(it.as_text()?, &values));
                    return self
                        .exchange(name, &placed(&[first.clone(), text.unwrap_or(Value::Unknown)]));
                }
                if has("JSON String", name) {
                    self.reply.set_status(Some(first));
                }
                let is_json =
                    has("json JSON Encode", name) || matches!(last, Value::Map(_) | Value::List(_));
                let line = if is_json {
                    self.json_line(last, name == "Encode")
                } else {
                    last.show(self.language)
                };
                self.reply.add(line);
            }
            "sendFile" => {
                let root = self.member(last, "root");
                let root = absolute(&self.cx.place.cwd, root.as_text().unwrap_or("."));
                self.reply.file = first.as_text().map(|file| absolute(&root, file));
                self.reply.is_unknown |= self.reply.file.is_none();
            }
            "render" => {
                let name = first.as_text().unwrap_or("").trim_end_matches(".ejs");
                let variables = if let Value::Map(all) = last { all.as_slice() } else { &[] };
                let page = self.template(&format!("views/{name}.ejs"), ["<%=", "%>"], variables)?;
                self.reply.add(page.and_then(|page| page.show(Node)));
            }
            "redirect" => {
                self.set_headers(&Value::Map(vec![("Location".to_owned(), last.clone())]));
                self.reply.status = Some(302);
                self.reply.set_status(Some(first));
                self.reply.add(Some(String::new()));
            }
            "get" | "header" => {
                let headers = self.of_request("exchange.headers").unwrap_or(Value::Unknown);
                return self.method(headers, "get", given.clone(), None);
            }
            // `response.headers[name] = value` hands over the request's headers with that one.
            "headers" if let (Value::Map(all), Some(request)) = (first, &self.request) => {
                let is_new = |it: &&(String, Value)| it.1 != text(request.headers.get(&it.0));
                self.set_headers(&Value::Map(all.iter().filter(is_new).cloned().collect()));
            }
            "type" | "contentType" => match first.as_text().unwrap_or("") {
                "html" | "text/html" => self.reply.usually("text/html; charset=utf-8"),
                "text" | "txt" | "text/plain" => self.reply.usually("text/plain; charset=utf-8"),
                "json" => self.reply.usually(JSON),
                kind if kind.contains('/') => self.reply.usually(kind),
                _ => self.reply.is_unknown = true,
            },
            "Header" | "getResponseBody" | "close" | "end_headers" => {}
            _ => return Ok(self.of_request(&format!("exchange.{name}")).unwrap_or(Value::Unknown)),
        }
        Ok(thing("exchange"))
    }

    pub(super) fn set_headers(&mut self, headers: &Value) {
        let Value::Map(headers) = headers else { return };
        for (name, value) in
            headers.iter().filter(|it| !it.0.eq_ignore_ascii_case("Content-Length"))
        {
            if let Some(value) =
                value.show(self.language).filter(|_| self.reply.headers.0.len() < 30)
            {
                self.reply.headers.set(name, &value);
            }
        }
    }

    /// A template with the holes filled whose values are known. Its other tags stay as they are.
    fn template(
        &mut self,
        path: &str,
        [open, close]: [&str; 2],
        variables: &[(String, Value)],
    ) -> Area {
        let Some(page) = self.file(path)? else { return Ok(None) };
        let Some(mut rest) = page.as_text() else { return Ok(Some(Value::Unknown)) };
        let mut made = String::new();
        while let Some((before, (hole, behind))) =
            rest.split_once(open).and_then(|(a, b)| Some((a, b.split_once(close)?)))
        {
            let value = self.hole(hole.trim(), variables)?.show(self.language);
            let escaped = value.map(|text| escaped(&text));
            made.extend([before, &escaped.unwrap_or_else(|| [open, hole, close].concat())]);
            rest = behind;
        }
        Ok(Some(Value::Text(made + rest)))
    }

    /// Functions with which a route makes its answer.
    pub(super) fn replying(&mut self, name: &str, given: &Entries) -> Area {
        let first = nth(given, 0).unwrap_or(&Value::Nothing);
        let word = first.as_text().unwrap_or("");
        Ok(Some(match name {
            "jsonify" => {
                let whole =
                    if *first == Value::Nothing { &Value::Map(given.clone()) } else { first };
                response::of_json(
                    whole.json("", true).map_or(Value::Unknown, |it| text(&(it + "\n"))),
                )
            }
            "render_template" => {
                let folder =
                    self.scopes.first().and_then(|it| it.variables.get("@templates")?.show(Python));
                let path = format!("{}/{word}", folder.unwrap_or_default());
                let missing = Stop::Raise(format!("jinja2.exceptions.TemplateNotFound: {word}"));
                return self.template(&path, ["{{", "}}"], given)?.ok_or(missing).map(Some);
            }
            "url_for" if word == "static" => {
                let file = named(given, "filename").and_then(Value::as_text);
                return Ok(file.map(|file| text(&format!("/static/{file}"))));
            }
            "redirect" if self.language != Python => self.exchange(name, given)?,
            "abort" | "http_response_code" => {
                self.reply.set_status(Some(first));
                return if name == "abort" { Err(Stop::Stays) } else { Ok(Some(Value::Nothing)) };
            }
            "header" if self.language == Php => {
                let (name, value) = word.split_once(": ").unwrap_or_default();
                return self.exchange("set", &placed(&[text(name), text(value)])).map(Some);
            }
            "NewEncoder" => first.clone(),
            _ => return Ok(response::made(name, given)),
        }))
    }
}
