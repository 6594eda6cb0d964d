//! Reads a teaching app's source: what it prints, where it listens, what its routes answer.
//!
//! One reader serves all languages. It follows literals, variables, conditions that these decide,
//! the source's own functions, and the library calls that teaching apps make. All else is
//! [`Value::Unknown`], and so is whatever is made of it: the lab then says that it does not run
//! the program.
//!
//! A reading keeps nothing but a [`Journal`] of what the world told it. To go on after a question,
//! the source is read again from its start, and the journal answers in the world's place.
//!
//! **Invariant:** a reading ends. Steps and copies cost fuel, and nesting has a limit.
//!
//! **Left out:** loops other than endless ones, classes and objects, arithmetic beyond whole
//! numbers, threads, the kinds of exceptions, errors of syntax and of types.

#![expect(clippy::wildcard_enum_match_arm, reason = "any other value is one that is not known")]

mod assignment;
mod calls;
mod express;
mod expression;
mod http;
mod imports;
mod methods;
mod reply;
mod response;
mod routes;
mod scan;
mod statement;
mod stores;
mod value;

pub(super) use imports::stem;
pub(super) use reply::Reply;
pub(super) use routes::Listens;
pub(super) use stores::{Address, entry};

use super::morgan;
use crate::program::Cx;
use os::net::{HttpRequest, NetRequest};
use scan::{Kind, Token};
use std::collections::{BTreeMap, BTreeSet};
use value::{Value, text, thing};

/// Bytes of the longest file that is read. A compiled program holds its source in its mark.
pub(super) const LONGEST: usize = 60 * 1024;

/// Bytes of the largest value.
const LARGEST: usize = 128 * 1024;

/// Steps of one reading. A teaching app takes about a thousand.
const FUEL: usize = 60_000;

/// Expressions, blocks and calls within each other.
const DEEPEST: u32 = 120;

/// Entries of a journal.
const ENTRIES: usize = 1000;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum Language {
    #[default]
    Python,
    Node,
    Php,
    Ruby,
    Go,
    Java,
    Sharp,
    C,
}

/// A source and how it was started.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Script {
    pub(super) language: Language,
    /// Of the language.
    pub(super) version: String,
    pub(super) path: String,
    /// The source, if it is not in the file `path`.
    pub(super) text: Option<String>,
    /// A server such as gunicorn imports it: it is not `__main__`.
    pub(super) imported: bool,
    pub(super) arguments: Vec<String>,
}

/// Variables as JSON, under `SCOPE NAME`.
pub(super) type Variables = BTreeMap<String, String>;

/// What a reading has done and been told, in order.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Journal {
    pub(super) entries: Vec<String>,
    /// Finished turns of an endless loop leave no entries, only the variables. The key is the
    /// number of entries before the loop, and the loop's place.
    turns: Vec<((u64, u64), Variables)>,
}

pub(super) enum Question {
    Net(Box<NetRequest>),
    /// Microseconds.
    Pause(u64),
}

/// Why a reading does not go on with the next statement.
pub(super) enum Stop {
    Return(Box<Value>),
    Break,
    Continue,
    /// An exception, as its language prints it.
    Raise(String),
    Asks(Question),
    Exit(i32),
    /// The program serves from here on, or a route has answered.
    Stays,
    /// The source is too long, too deep or not understood.
    Unreadable,
}

type Read = Result<Value, Stop>;

#[derive(Default)]
struct Scope {
    outer: Option<usize>,
    variables: BTreeMap<String, Value>,
}

pub(super) struct Reader<'a, 'b> {
    pub(super) cx: &'a mut Cx<'b>,
    pub(super) journal: Journal,
    script: &'a Script,
    language: Language,
    /// The next entry of the journal.
    cursor: usize,
    fuel: usize,
    depth: u32,
    tokens: Vec<Token>,
    scopes: Vec<Scope>,
    scope: usize,
    /// Variables that were set.
    changed: BTreeSet<(usize, String)>,
    /// The files that were read: path, first token and scope.
    modules: Vec<(String, usize, usize)>,
    /// The first token of the statement that is being read.
    here: usize,
    /// An expression is passed over: nothing of it happens.
    passing: bool,
    pauses: u32,
    /// The rows of the last SQL statement.
    rows: Vec<Value>,
    routes: Vec<routes::Route>,
    /// Express has these in place of routes.
    layers: Vec<express::Layer>,
    /// Express was given a path or a handler of which the reader could make nothing.
    has_unread_layers: bool,
    /// The argument with which the present handler has called `next`.
    passed_on: Option<Value>,
    /// Routes that wait for the function below their decorator.
    decorated: Vec<routes::Route>,
    /// The first token of which the reader could make nothing.
    unread: Option<usize>,
    /// The statement in which the reply became unknown.
    reply_lost_at: Option<usize>,
    /// Functions of `setInterval` and `setTimeout`: microseconds, whether again, the function.
    timers: Vec<(u64, bool, Value)>,
    request: Option<HttpRequest>,
    /// Parts of the request's path that the route has names for.
    captured: Vec<(String, String)>,
    pub(super) reply: Reply,
    /// Beginnings of paths, and the folders that are served there.
    pub(super) folders: Vec<(String, String)>,
    pub(super) listens: Option<Listens>,
    /// The source has a handler for SIGTERM.
    pub(super) handles_term: bool,
    /// The format in which the app logs its requests.
    pub(super) access_log: Option<morgan::Format>,
}

/// The text of a file that is short enough to be read.
pub(super) fn source(cx: &Cx<'_>, path: &str) -> Option<String> {
    let content = cx.files.content(&os::absolute(&cx.place.cwd, path)).ok()?;
    (content.len() <= LONGEST).then(|| String::from_utf8_lossy(&content.to_vec()).into_owned())
}

impl<'a, 'b> Reader<'a, 'b> {
    pub(super) fn new(cx: &'a mut Cx<'b>, script: &'a Script, journal: Journal) -> Self {
        Self {
            cx,
            journal,
            script,
            language: script.language,
            cursor: 0,
            fuel: FUEL,
            depth: 0,
            tokens: Vec::new(),
            scopes: Vec::new(),
            scope: 0,
            changed: BTreeSet::new(),
            modules: Vec::new(),
            here: 0,
            passing: false,
            pauses: 0,
            rows: Vec::new(),
            routes: Vec::new(),
            layers: Vec::new(),
            has_unread_layers: false,
            passed_on: None,
            decorated: Vec::new(),
            unread: None,
            reply_lost_at: None,
            timers: Vec::new(),
            request: None,
            captured: Vec::new(),
            reply: Reply::default(),
            folders: Vec::new(),
            listens: None,
            handles_term: false,
            access_log: None,
        }
    }

    /// Reads the source from its first line, and its function `main` where the language has one.
    pub(super) fn start(&mut self) -> Result<(), Stop> {
        let script = self.script;
        self.module(&script.path, script.text.as_deref())?;
        self.scope = 0;
        if matches!(self.language, Language::Go | Language::Java | Language::Sharp | Language::C) {
            let main = self.get(if self.language == Language::Sharp { "Main" } else { "main" })?;
            if main.is_function()
                && let Value::Number(status @ 1..=255) = self.call(&main, Vec::new())?
            {
                return Err(Stop::Exit(i32::try_from(status).unwrap_or(1)));
            }
        }
        Ok(())
    }

    /// Goes on behind the start with another journal, and with what earlier routes and timers
    /// have left in the variables. The number of scopes whose variables last.
    pub(super) fn go_on(&mut self, journal: Journal, kept: &Variables) -> usize {
        (self.journal, self.cursor, self.scope) = (journal, 0, 0);
        self.changed.clear();
        self.restore(kept);
        self.scopes.len()
    }

    /// Pause and repetition of each timer.
    pub(super) fn timers(&self) -> Vec<(u64, bool)> {
        self.timers.iter().map(|(us, again, _)| (*us, *again)).collect()
    }

    pub(super) fn ring(&mut self, timer: usize) -> Result<(), Stop> {
        let function = self.timers.get(timer).map_or(Value::Unknown, |timer| timer.2.clone());
        self.call(&function, Vec::new()).map(drop)
    }

    /// The variables of the first scopes that were set to data.
    pub(super) fn variables(&self, scopes: usize) -> Variables {
        let mut all = Variables::new();
        for (scope, name) in self.changed.iter().filter(|(scope, _)| *scope < scopes) {
            let value = self.scopes.get(*scope).and_then(|scope| scope.variables.get(name));
            if let Some(value) =
                value.filter(|it| !matches!(it, Value::Thing(..) | Value::Function(..)))
            {
                all.insert(format!("{scope} {name}"), value.json("", false).unwrap_or_default());
            }
        }
        all
    }

    fn restore(&mut self, variables: &Variables) {
        for (key, json) in variables {
            let (scope, name) = key.split_once(' ').unwrap_or_default();
            self.set_in(scope.parse().unwrap_or(0), name, Value::parse(json));
        }
    }

    /// Steps that the reading has taken.
    pub(super) fn spent(&self) -> u64 {
        (FUEL - self.fuel) as u64
    }

    /// Whether the reading has been through a turn of an endless loop.
    pub(super) const fn loops(&self) -> bool {
        !self.journal.turns.is_empty()
    }

    pub(super) fn files(&self) -> Vec<String> {
        self.modules.iter().map(|(path, ..)| path.clone()).collect()
    }

    /// File and line of the statement that was read last.
    pub(super) fn place(&self) -> (String, String) {
        self.place_of(self.here)
    }

    /// File and line of the first thing that was not read.
    pub(super) fn unread(&self) -> Option<(String, String)> {
        self.unread.map(|token| self.place_of(token))
    }

    /// File and line of the statement that an unknown reply comes from.
    pub(super) fn place_of_reply(&self) -> String {
        let in_page = self.unread.filter(|_| self.language == Language::Php);
        let (file, line) = self.place_of(self.reply_lost_at.or(in_page).unwrap_or(self.here));
        format!("{file}:{line}")
    }

    fn place_of(&self, token: usize) -> (String, String) {
        let file = self.modules.iter().rfind(|module| module.1 <= token);
        let line = self.tokens.get(token).map_or(1, |token| token.line);
        (file.map_or(&self.script.path, |module| &module.0).clone(), line.to_string())
    }

    /// Does something in the world, unless an earlier reading has done it. What came of it.
    fn once(&mut self, deed: &mut dyn FnMut(&mut Cx<'_>) -> String) -> Result<String, Stop> {
        if self.cursor >= ENTRIES {
            return Err(Stop::Unreadable);
        }
        if self.cursor >= self.journal.entries.len() {
            self.journal.entries.push(deed(self.cx));
        }
        let entry = self.journal.entries.get(self.cursor).cloned().unwrap_or_default();
        self.cursor += 1;
        self.spend(entry.len() / 64)?;
        Ok(entry)
    }

    /// The answer to a question, if an earlier reading has asked it.
    fn ask(&mut self, question: Question) -> Result<String, Stop> {
        if self.cursor >= self.journal.entries.len() {
            return Err(Stop::Asks(question));
        }
        self.once(&mut |_| String::new())
    }

    fn pause(&mut self, us: u64) -> Read {
        self.pauses += 1;
        self.ask(Question::Pause(us)).map(|_| Value::Nothing)
    }

    /// The text of a file as it was when it was first read; `Unknown` if it is too long.
    fn file(&mut self, path: &str) -> Result<Option<Value>, Stop> {
        let entry = self.once(&mut |cx| match source(cx, path) {
            Some(text) => format!("+{text}"),
            None if cx.files.content(&os::absolute(&cx.place.cwd, path)).is_ok() => "?".to_owned(),
            None => String::new(),
        })?;
        Ok((!entry.is_empty()).then(|| entry.strip_prefix('+').map_or(Value::Unknown, text)))
    }

    fn spend(&mut self, steps: usize) -> Result<(), Stop> {
        self.fuel = self.fuel.saturating_sub(steps + 1);
        if self.fuel == 0 { Err(Stop::Unreadable) } else { Ok(()) }
    }

    /// Pays for a value that was made.
    fn weigh(&mut self, value: Value) -> Read {
        let weight = value.weight(0);
        self.spend(weight.min(LARGEST) / 64)?;
        Ok(if weight > LARGEST { Value::Unknown } else { value })
    }

    fn deeper(&mut self, read: &mut dyn FnMut(&mut Self) -> Read) -> Read {
        self.spend(0)?;
        if self.depth >= DEEPEST {
            return Err(Stop::Unreadable);
        }
        self.depth += 1;
        let value = read(self);
        self.depth -= 1;
        value
    }

    /// The word or mark at a place. Literals have none that could be taken for one.
    fn at(&self, place: usize) -> &str {
        let literal = |token: &Token| matches!(token.kind, Kind::Text | Kind::Number);
        self.tokens.get(place).map_or("", |token| if literal(token) { "\"" } else { &token.text })
    }

    fn word(&self, place: usize) -> String {
        self.at(place).to_owned()
    }

    fn is_word(&self, place: usize) -> bool {
        self.tokens.get(place).is_some_and(|token| token.kind == Kind::Word)
    }

    /// Whether an expression ends before that place.
    fn ends(&self, place: usize) -> bool {
        matches!(self.at(place), "" | ";" | "," | ")" | "]" | "}")
    }

    /// The place behind a token, or behind the brackets that it opens.
    fn behind(&self, place: usize) -> usize {
        self.tokens.get(place).map_or(place, |token| token.end) + 1
    }

    fn eat(&self, at: &mut usize, mark: &str) -> bool {
        let found = self.at(*at) == mark;
        *at += usize::from(found);
        found
    }

    /// The next of these marks within the same brackets, or else the closing bracket.
    fn find(&mut self, mut at: usize, marks: &str) -> Result<usize, Stop> {
        loop {
            let here = self.at(at);
            if matches!(here, "" | ")" | "]" | "}") || has(marks, here) {
                return Ok(at);
            }
            self.spend(0)?;
            at = self.behind(at);
        }
    }

    /// Whether one of these marks comes before any of the others.
    fn comes(&mut self, from: usize, marks: &str, others: &str) -> Result<bool, Stop> {
        let found = self.find(from, &format!("{marks} {others}"))?;
        Ok(has(marks, self.at(found)))
    }

    /// The next brace that opens a block.
    fn body(&mut self, from: usize) -> Result<usize, Stop> {
        let mut at = self.find(from, "{")?;
        while at > from && self.at(at) == "{" && self.at(at - 1) == "#" {
            at = self.find(self.behind(at), "{")?;
        }
        Ok(at)
    }

    fn open_scope(&mut self, outer: Option<usize>) -> usize {
        let outer = outer.filter(|outer| *outer < self.scopes.len());
        self.scopes.push(Scope { outer, variables: BTreeMap::new() });
        std::mem::replace(&mut self.scope, self.scopes.len() - 1)
    }

    /// The nearest scope that has the variable, and its value.
    fn holder(&self, name: &str) -> Option<(usize, &Value)> {
        let mut at = self.scope;
        loop {
            let scope = self.scopes.get(at)?;
            match scope.variables.get(name) {
                Some(value) => return Some((at, value)),
                None => at = scope.outer?,
            }
        }
    }

    fn get(&mut self, name: &str) -> Read {
        let value = match self.holder(name) {
            Some((_, value)) => value.clone(),
            // a name that the source has not defined is taken for a library's
            None => self.fact(name).unwrap_or_else(|| thing(name)),
        };
        self.weigh(value)
    }

    /// Sets the nearest variable of that name, or else a new one.
    fn set(&mut self, name: &str, value: Value, is_new: bool) {
        let scope = self.holder(name).filter(|_| !is_new).map_or(self.scope, |(scope, _)| scope);
        self.set_in(scope, name, value);
    }

    fn set_in(&mut self, at: usize, name: &str, value: Value) {
        if let Some(scope) = self.scopes.get_mut(at).filter(|_| !self.passing) {
            scope.variables.insert(name.to_owned(), value);
            self.changed.insert((at, name.to_owned()));
        }
    }
}

/// Whether a word is among these words.
pub(super) fn has(words: &str, word: &str) -> bool {
    let mut all = words.as_bytes().split(|byte| matches!(byte, b' ' | b'\n'));
    all.any(|own| own == word.as_bytes()) && !word.is_empty()
}
