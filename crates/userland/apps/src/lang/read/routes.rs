//! Web frameworks: where an app listens, and which routes it has.

use super::super::pages::decoded;
use super::Language::{Go, Java, Node, Python, Ruby, Sharp};
use super::calls::Area;
use super::reply::fields;
use super::stores::Address;
use super::value::{Entries, Value, named, nth, placed, text, thing};
use super::{Reader, Stop, has};
use os::absolute;
use os::net::HttpRequest;

const METHODS: &str = "GET POST PUT PATCH DELETE";

#[derive(Clone)]
pub(super) struct Route {
    /// Empty for any.
    methods: String,
    pattern: String,
    /// The router or blueprint that it belongs to.
    owner: Option<Value>,
    function: Value,
    /// The arguments of its decorator, behind those of its app.
    options: Entries,
}

/// A server that the source starts.
pub(in super::super) struct Listens {
    /// Its name among the texts.
    pub(in super::super) framework: &'static str,
    pub(in super::super) address: Address,
    pub(in super::super) debug: bool,
}

/// The named parts of a path, if it fits a route's pattern.
pub(super) fn fit(pattern: &str, path: &str) -> Option<Vec<(String, String)>> {
    let (mut parts, mut captured) = (path.trim_matches('/').split('/'), Vec::new());
    for piece in pattern.trim_matches('/').split('/') {
        let name = piece.trim_matches(['<', '>', '{', '}']).rsplit(':').next().unwrap_or("");
        if piece == "*" || piece.starts_with("<path:") {
            captured.push((name.to_owned(), parts.collect::<Vec<_>>().join("/")));
            return Some(captured);
        }
        let part = parts.next()?;
        let fits_kind = !piece.starts_with("<int:") || part.parse::<u64>().is_ok();
        if piece.starts_with(['<', '{', ':']) && !part.is_empty() && fits_kind {
            captured.push((name.to_owned(), decoded(part)));
        } else if piece != part {
            return None;
        }
    }
    parts.next().is_none().then_some(captured)
}

impl Reader<'_, '_> {
    /// Takes the request that a page of PHP is read for.
    pub(in super::super) fn asked(&mut self, request: &HttpRequest) {
        self.request = Some(request.clone());
    }

    /// Reads the route for a request. Without one, the reply has a status and no body.
    pub(in super::super) fn answer(
        &mut self,
        request: &HttpRequest,
        framework: &str,
    ) -> Result<(), Stop> {
        self.asked(request);
        if !self.layers.is_empty() {
            return self.answer_by_layers(&request.method, &request.path);
        }
        let (path, query) = request.path.split_once('?').unwrap_or((&request.path, ""));
        let method = if request.method == "HEAD" { "GET" } else { &request.method };
        let mut fitting: Vec<_> =
            self.routes.iter().filter_map(|it| Some((it, fit(&it.pattern, path)?))).collect();
        let status = if fitting.is_empty() || self.language == Node { 404 } else { 405 };
        fitting.retain(|(route, _)| route.methods.is_empty() || has(&route.methods, method));
        // Go takes the longest pattern, the others take the first
        let length = |route: &Route| if self.language == Go { route.pattern.len() } else { 0 };
        let Some((route, captured)) = fitting.into_iter().rev().max_by_key(|it| length(it.0))
        else {
            self.reply.is_unknown =
                path == "/" && (self.routes.is_empty() && self.folders.is_empty());
            self.reply.status = (!self.reply.is_unknown).then_some(status);
            return Ok(());
        };
        let (function, options) = (route.function.clone(), route.options.clone());
        let mut given = Entries::new();
        if has("python.http node express go gin java", framework) || self.language == Node {
            given = placed(&[thing("exchange"), thing("exchange"), thing("next")]);
        } else {
            let asked = fields(query).into_iter().filter(|_| self.language != Ruby);
            for (name, value) in asked.chain(captured.clone()) {
                let number = value
                    .parse()
                    .ok()
                    .filter(|_| route.pattern.contains("<int:") || framework == "uvicorn");
                given.push((name, number.map_or(Value::Text(value), Value::Number)));
            }
            given.extend(["request", "response"].map(|name| (name.to_owned(), thing("exchange"))));
        }
        self.captured = captured;
        let value = self.call(&function, given)?;
        match (&self.reply.body, &self.reply.file) {
            (None, None) if framework == "uvicorn" => self.returned_to_fastapi(value, &options),
            (None, None) => self.returned(value),
            _ => {}
        }
        Ok(())
    }

    /// `@app.route("/")` and `@GetMapping("/")`.
    pub(super) fn decorator(&mut self, at: &mut usize) -> Result<(), Stop> {
        let owner = self.get(&self.word(*at + 1))?;
        *at += 2;
        while self.at(*at) == "." {
            *at += 2;
        }
        let name = self.at(*at - 1).to_ascii_uppercase();
        let given = if self.at(*at) == "(" { self.entries(at)? } else { Entries::new() };
        let listed = named(&given, "methods").cloned().unwrap_or(Value::List(vec![text("GET")]));
        let methods = match name.trim_end_matches("MAPPING") {
            "ROUTE" => self.method(listed, "join", placed(&[text(" ")]), None)?.show(Python),
            "REQUEST" => Some(String::new()),
            method => has(METHODS, method).then(|| method.to_owned()),
        };
        let pattern =
            nth(&given, 0).or_else(|| named(&given, "value")).or_else(|| named(&given, "path"));
        if let Some(methods) = methods {
            let held = if let Value::Thing(_, held) = &owner { held.as_slice() } else { &[] };
            let route = self.route(methods, pattern.and_then(Value::as_text).unwrap_or(""), held);
            let is_option =
                |name: &str| has("status_code response_class default_response_class", name);
            let options =
                held.iter().chain(&given).filter(|it| is_option(&it.0)).cloned().collect();
            self.decorated.push(Route { options, ..route });
        }
        Ok(())
    }

    fn route(&self, methods: String, pattern: &str, held: &[(String, Value)]) -> Route {
        let of_class = self.holder("@prefix").map(|(_, prefix)| prefix);
        let prefix = named(held, "url_prefix").or_else(|| named(held, "prefix")).or(of_class);
        let prefix = prefix.and_then(Value::as_text).unwrap_or("").trim_end_matches('/');
        let pattern = format!("{prefix}/{}", pattern.trim_start_matches('/'));
        let owner = named(held, "#").cloned();
        Route { methods, pattern, owner, function: Value::Unknown, options: Entries::new() }
    }

    /// A mapping above a class is the beginning of the paths of its methods.
    pub(super) fn mapped_class(&mut self) {
        let prefix = self.decorated.pop().map(|route| route.pattern).unwrap_or_default();
        let before = self.holder("@prefix").and_then(|(_, prefix)| prefix.show(Java));
        let before = before.as_deref().unwrap_or("").trim_end_matches('/');
        self.set("@prefix", text(prefix.strip_prefix(before).unwrap_or("")), true);
    }

    /// Notes the routes that lead to a function: those of its decorators, or by its name.
    pub(super) fn routes_to(&mut self, name: &str, function: &Value) {
        let method = name.strip_prefix("do_").filter(|method| has(METHODS, method));
        if method.is_some() || (name == "handle" && self.language == Java) {
            self.decorated.push(self.route(method.unwrap_or("").to_owned(), "*", &[]));
        }
        for route in std::mem::take(&mut self.decorated) {
            self.routes.push(Route { function: function.clone(), ..route });
        }
    }

    pub(super) fn web(
        &mut self,
        (path, name): (&str, &str),
        held: &Entries,
        given: &Entries,
    ) -> Area {
        let first = nth(given, 0).unwrap_or(&Value::Nothing);
        let last = given.last().map_or(&Value::Nothing, |(_, value)| value);
        let word = first.as_text().unwrap_or("");
        let own = |more: Entries| Value::Thing(path.to_owned(), [held.clone(), more].concat());
        if path.starts_with("exchange.") || path.starts_with("flask.request.") {
            return self.exchange(name, given).map(Some);
        }
        if self.request.is_some() {
            if path == "next" && !self.layers.is_empty() {
                self.passed_on = Some(first.clone());
                return Ok(Some(Value::Nothing));
            }
            return self.replying(name, given);
        }
        if path == "express.route" || path == "express.Router.route" {
            return Ok(Some(own(vec![("route".to_owned(), first.clone())])));
        }
        let is_static = matches!(last, Value::Thing(kind, _) if kind == "express.static");
        if path.starts_with("express.") && self.add_layers(name, held, given)? && !is_static {
            return Ok(Some(own(Entries::new())));
        }
        let method = name.to_ascii_uppercase();
        let method = method.trim_start_matches("MAP");
        let is_prefix = has("HandleFunc createContext", name);
        if last.is_function()
            && (has(METHODS, method) || is_prefix || name == "all")
            && word.rsplit(' ').next().is_some_and(|pattern| pattern.starts_with(['/', '*']))
        {
            let (methods, pattern) = word
                .split_once(' ')
                .unwrap_or((if has(METHODS, method) { method } else { "" }, word));
            let mut route = self.route(methods.to_owned(), pattern, held);
            if is_prefix && pattern.ends_with('/') {
                route.pattern.push('*');
            }
            self.routes.push(Route { function: last.clone(), ..route });
            return Ok(Some(own(Entries::new())));
        }
        let prefix = named(given, "url_prefix").or_else(|| named(given, "prefix"));
        let prefix = prefix.and_then(Value::as_text).unwrap_or(word).trim_end_matches('/');
        match (name, last) {
            ("createServer" | "use", Value::Function(..))
                if name != "use" || path.starts_with("koa") =>
            {
                self.routes
                    .push(Route { function: last.clone(), ..self.route(String::new(), "*", &[]) });
            }
            ("Router" | "Blueprint" | "APIRouter", _) => {
                let number = Value::Number(i64::try_from(self.spent()).unwrap_or(0));
                return Ok(Some(own([given.clone(), vec![("#".to_owned(), number)]].concat())));
            }
            ("Flask", _) => {
                self.folders.push(("/static".to_owned(), format!("{}/static", self.folder())));
                self.set_in(0, "@templates", text(&format!("{}/templates", self.folder())));
            }
            ("use" | "Handle", Value::Thing(kind, within))
                if has("express.static http.FileServer", kind) =>
            {
                // Go's `http.Dir` stands around the name
                let folder = match nth(within, 0) {
                    Some(Value::Thing(_, inner)) => nth(inner, 0),
                    other => other,
                };
                let folder = folder.and_then(Value::as_text).unwrap_or(".");
                self.folders.push((prefix.to_owned(), absolute(&self.cx.place.cwd, folder)));
            }
            ("use" | "register_blueprint" | "include_router", _) => {
                let router = given.iter().find_map(|(_, it)| {
                    if let Value::Thing(_, held) = it { named(held, "#") } else { None }
                });
                self.spend(self.routes.len() * (1 + prefix.len() / 64))?;
                for route in self
                    .routes
                    .iter_mut()
                    .filter(|it| router.is_some() && it.owner.as_ref() == router)
                {
                    route.pattern.insert_str(0, prefix);
                }
            }
            ("set", _) if self.language == Ruby && path == name => {
                self.set_in(0, &format!("@{word}"), last.clone());
            }
            _ => return self.listening((path, name), held, given),
        }
        Ok(Some(own(Entries::new())))
    }

    fn listening(&mut self, (path, name): (&str, &str), held: &Entries, given: &Entries) -> Area {
        let small = path.to_ascii_lowercase();
        let framework = match (self.language, name) {
            (Node, "listen") if small.contains("fastify") => "fastify",
            (Node, "listen") if small.contains("express") || !self.folders.is_empty() => "express",
            (Node, "listen") => "node",
            (Python, "run") if small.contains("flask") => "flask",
            (Python, "run") if small.contains("uvicorn") => "uvicorn",
            (Python, "run" | "serve" | "run_app") if named(given, "port").is_some() => "python",
            (Python, "serve_forever") => "python.http",
            (Go, "Run") if small.starts_with("gin.") => "gin",
            (Go, "ListenAndServe" | "Start" | "Listen") if !small.starts_with("net.") => "go",
            (Java, "run") if small.starts_with("springapplication") => "spring",
            (Java, "start") if small.starts_with("httpserver") => "java",
            (Sharp, "Run" | "RunAsync") if small.contains("builder") => "aspnet",
            (Ruby, "require") if nth(given, 0) == Some(&text("sinatra")) => {
                if self.file(&format!("{}/sinatra/version", super::super::scripts::GEMS))?.is_none()
                {
                    return Err(Stop::Raise(
                        "cannot load such file -- sinatra (LoadError)".to_owned(),
                    ));
                }
                "sinatra"
            }
            _ => return Ok(None),
        };
        let mut told =
            if has("python.http java", framework) { held.clone() } else { given.clone() };
        if has("uvicorn python spring sinatra", framework) {
            told.retain(|(name, _)| !name.is_empty());
        }
        if framework == "uvicorn"
            && let Some((module, _)) = nth(given, 0).and_then(|app| app.as_text()?.split_once(':'))
        {
            self.python_module(module)?;
        }
        if held.iter().any(|(_, it)| *it == thing("http.server.SimpleHTTPRequestHandler")) {
            self.folders.push((String::new(), self.cx.place.cwd.clone()));
        }
        told.retain(|(_, it)| !matches!(it, Value::Thing(kind, _) if !kind.contains("InetSocket")));
        let debug = named(given, "debug") == Some(&Value::Truth(true));
        self.listens.get_or_insert(Listens { framework, address: Address::of(&told), debug });
        if !matches!(self.language, Node | Ruby) && framework != "java" {
            return Err(Stop::Stays);
        }
        if let Some((_, then)) = given.last().filter(|(_, it)| it.is_function()) {
            self.call(then, Entries::new())?;
        }
        Ok(Some(Value::Thing(path.to_owned(), Entries::new())))
    }

    /// A setting of Sinatra or of Spring: `set :port, 80`, `server.port=80`.
    pub(in super::super) fn setting(&self, name: &str) -> Option<String> {
        let variables = &self.scopes.first()?.variables;
        let value =
            variables.get(&format!("@{name}")).or_else(|| variables.get(&format!("${name}")));
        value?.show(self.language)
    }
}
