//! Express: a request passes the handlers of an app and its routers in their order, while each
//! one calls `next`.
//!
//! **Left out:** the middlewares of libraries, which let every request pass. What a handler does
//! behind its call of `next` happens before the next handler, and not after it. Static files are
//! served before any handler, and all apps of a source count as one.

use super::super::morgan::Format;
use super::super::texts::not_run;
use super::routes::fit;
use super::value::{Entries, Value, named, nth, placed, text, thing};
use super::{Reader, Stop};

/// Routers within one another.
const DEEPEST: usize = 8;

/// Express knows a handler of errors by the number of its parameters.
const ERROR_PARAMETERS: usize = 4;

#[derive(Clone, PartialEq)]
enum Takes {
    /// `use` takes every method, and every path below its own.
    Below,
    AnyMethod,
    Method(String),
}

/// A function or a router, with the requests that it takes.
#[derive(Clone)]
pub(super) struct Layer {
    /// The router that it belongs to, or `None` for the app.
    owner: Option<Value>,
    takes: Takes,
    pattern: String,
    handler: Value,
}

/// How far a request has come.
enum Progress {
    Open,
    /// Only the handlers of errors get the request now.
    Failed {
        error: Value,
        printed: String,
    },
    Ended,
}

/// What a layer sees of a request's path.
struct Fit {
    captured: Vec<(String, String)>,
    path: String,
}

impl Layer {
    fn fit(&self, method: &str, path: &str) -> Option<Fit> {
        match &self.takes {
            Takes::Method(own) if own != method && (own != "GET" || method != "HEAD") => None,
            Takes::Method(_) | Takes::AnyMethod => {
                Some(Fit { captured: fit(&self.pattern, path)?, path: path.to_owned() })
            }
            Takes::Below => {
                let mut captured = fit(&format!("{}/*", self.pattern.trim_matches('/')), path)?;
                let (_, rest) = captured.pop()?;
                Some(Fit { captured, path: format!("/{rest}") })
            }
        }
    }
}

fn router_of(value: &Value) -> Option<&Value> {
    if let Value::Thing(_, held) = value { named(held, "#") } else { None }
}

/// The items of a list, or else the value itself.
fn items(value: &Value) -> &[Value] {
    if let Value::List(items) = value { items } else { std::slice::from_ref(value) }
}

impl Reader<'_, '_> {
    /// Takes a call such as `app.use(…)` or `router.get(…)`. False if it has added no handler.
    pub(super) fn add_layers(
        &mut self,
        name: &str,
        held: &Entries,
        given: &Entries,
    ) -> Result<bool, Stop> {
        let takes = match name {
            "use" => Takes::Below,
            "all" => Takes::AnyMethod,
            "get" | "post" | "put" | "patch" | "delete" | "options" => {
                Takes::Method(name.to_ascii_uppercase())
            }
            _ => return Ok(false),
        };
        let Some(first) = nth(given, 0) else { return Ok(false) };
        let paths = items(named(held, "route").unwrap_or(first));
        let mut patterns: Vec<&str> = paths.iter().filter_map(Value::as_text).collect();
        let values: Vec<&Value> = given.iter().flat_map(|(_, value)| items(value)).collect();
        self.has_unread_layers |= values.contains(&&Value::Unknown);
        if patterns.is_empty() && takes == Takes::Below && *first != Value::Unknown {
            patterns.push("/");
        }
        for value in &values {
            if let Value::Thing(library, arguments) = value
                && library == "morgan"
            {
                let is_for_all =
                    takes == Takes::Below && patterns == ["/"] && named(held, "#").is_none();
                self.add_logger(arguments, is_for_all)?;
            }
        }
        let before = self.layers.len();
        for handler in
            values.into_iter().filter(|own| own.is_function() || router_of(own).is_some())
        {
            for pattern in &patterns {
                self.spend(1 + pattern.len() / 64)?;
                self.layers.push(Layer {
                    owner: named(held, "#").cloned(),
                    takes: takes.clone(),
                    pattern: (*pattern).to_owned(),
                    handler: handler.clone(),
                });
            }
        }
        Ok(self.layers.len() > before)
    }

    /// Takes a morgan that logs every request in a named format. Any other gets a note in the log.
    fn add_logger(&mut self, arguments: &Entries, is_for_all: bool) -> Result<(), Stop> {
        let follows_route =
            self.layers.iter().any(|layer| layer.owner.is_none() && layer.takes != Takes::Below);
        if let [(_, Value::Text(name))] = arguments.as_slice()
            && let Some(format) = Format::named(name)
            && is_for_all
            && !follows_route
        {
            self.access_log = Some(format);
            return Ok(());
        }
        let (file, line) = self.place();
        self.once(&mut |cx| {
            cx.complain(not_run(&format!("{file}:{line}")));
            String::new()
        })?;
        Ok(())
    }

    pub(super) fn answer_by_layers(&mut self, method: &str, url: &str) -> Result<(), Stop> {
        match self.walk(None, method, url, 0)? {
            Progress::Failed { printed, .. } => return Err(Stop::Raise(printed)),
            _ if self.has_answered() => {}
            Progress::Open => self.reply.status = Some(404),
            Progress::Ended => self.reply.is_unknown = true,
        }
        self.reply.is_unknown |= self.has_unread_layers && self.reply.status == Some(404);
        Ok(())
    }

    const fn has_answered(&self) -> bool {
        self.reply.body.is_some() || self.reply.file.is_some()
    }

    /// Hands a request to the layers of one router.
    fn walk(
        &mut self,
        router: Option<&Value>,
        method: &str,
        url: &str,
        depth: usize,
    ) -> Result<Progress, Stop> {
        if depth > DEEPEST {
            return Err(Stop::Unreadable);
        }
        self.spend(self.layers.len())?;
        let (path, query) = url.split_at(url.find('?').unwrap_or(url.len()));
        let own = self.layers.iter().filter(|layer| layer.owner.as_ref() == router);
        let mut progress = Progress::Open;
        for layer in own.cloned().collect::<Vec<_>>() {
            let Some(Fit { captured, path }) = layer.fit(method, path) else { continue };
            let url = path + query;
            self.captured = captured;
            if let Some(request) = &mut self.request {
                request.path.clone_from(&url);
            }
            let handles_errors = self.parameters(&layer.handler) == ERROR_PARAMETERS;
            progress = match (progress, router_of(&layer.handler)) {
                (Progress::Open, Some(inner)) => self.walk(Some(inner), method, &url, depth + 1)?,
                (Progress::Open, None) if !handles_errors => self.handle(&layer.handler, None)?,
                (Progress::Failed { error, .. }, None) if handles_errors => {
                    self.handle(&layer.handler, Some(error))?
                }
                (unchanged, _) => unchanged,
            };
        }
        Ok(progress)
    }

    fn handle(&mut self, handler: &Value, error: Option<Value>) -> Result<Progress, Stop> {
        let usual = [thing("exchange"), thing("exchange"), thing("next")];
        let arguments: Vec<Value> = error.into_iter().chain(usual).collect();
        let result = self.call(handler, placed(&arguments));
        let passed_on = self.passed_on.take();
        if let Err(Stop::Raise(printed)) = result {
            return Ok(Progress::Failed { error: Value::Unknown, printed });
        }
        result?;
        match passed_on {
            _ if self.has_answered() => Ok(Progress::Ended),
            None => Ok(Progress::Ended),
            Some(Value::Nothing) => Ok(Progress::Open),
            // These two words skip handlers, and the error of a library may carry a status.
            Some(value)
                if !value.is_known() || value == text("route") || value == text("router") =>
            {
                Err(Stop::Unreadable)
            }
            Some(error) => Ok(Progress::Failed {
                printed: error.show(self.language).unwrap_or_default(),
                error,
            }),
        }
    }

    fn parameters(&self, handler: &Value) -> usize {
        let Value::Function(open, ..) = *handler else { return 0 };
        let (mut at, mut count) = (open + 1, 1);
        while at + 2 < self.behind(open) {
            count += usize::from(self.at(at) == ",");
            at = self.behind(at);
        }
        count
    }
}
