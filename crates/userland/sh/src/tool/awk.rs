//! `awk`: patterns and actions over fields, in the part of the language that one-liners use.
//!
//! Numbers are decimal with six places after the point, kept as whole numbers.
//!
//! **Left out:** user functions, `getline`, output redirection, `RS`, `do`, and the functions of
//! mathematics, time and the system. Each says so.

mod functions;
mod parse;
mod value;

use super::Ctx;
use super::escape::Escapes;
use super::fuel::Fuel;
use super::regex::Regex;
use api::Complaint;
use parse::Parser;
use std::borrow::Cow;
use std::collections::BTreeMap;
use value::{Number, ONE, Value, arithmetic, boolean};

#[derive(Clone, Debug, PartialEq)]
enum Expr {
    Number(Number),
    Text(String),
    Regex(Regex),
    Var(String),
    Field(Box<Expr>),
    Index(String, Vec<Expr>),
    In(Vec<Expr>, String),
    Not(Box<Expr>),
    Negative(Box<Expr>),
    Binary(String, Box<Expr>, Box<Expr>),
    Match {
        text: Box<Expr>,
        pattern: Box<Expr>,
        negated: bool,
    },
    Concat(Box<Expr>, Box<Expr>),
    Conditional(Box<Expr>, Box<Expr>, Box<Expr>),
    Assign(String, Box<Expr>, Box<Expr>),
    /// Step, and whether the old value counts.
    Step(Box<Expr>, Number, bool),
    Call(String, Vec<Expr>),
}

#[derive(Clone, Debug, PartialEq)]
enum Statement {
    Print(Vec<Expr>),
    Printf(Vec<Expr>),
    Expr(Expr),
    If(Expr, Vec<Statement>, Vec<Statement>),
    While(Expr, Vec<Statement>),
    For(Box<Statement>, Expr, Box<Statement>, Vec<Statement>),
    ForIn(String, String, Vec<Statement>),
    Delete(String, Vec<Expr>),
    Next,
    Exit(Option<Expr>),
    Break,
    Continue,
}

#[derive(Clone, Debug, PartialEq)]
enum Pattern {
    Begin,
    End,
    Always,
    When(Expr),
    /// The last says whether it is inside.
    Range(Expr, Expr, bool),
}

/// An `awk` under way.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Awk {
    rules: Vec<(Pattern, Vec<Statement>)>,
    vars: BTreeMap<String, Value>,
    arrays: BTreeMap<String, BTreeMap<String, Value>>,
    fields: Vec<String>,
    record: String,
    status: i32,
    pub(super) fuel: Fuel,
    /// Bytes that its arrays hold, roughly.
    stored: u64,
    /// Why it cannot go on, unless that is the lack of fuel.
    fatal: Option<Complaint>,
}

/// Bytes that all arrays hold.
const MAX_STORED: u64 = 64 << 20;
/// Fields of a record that a program makes longer.
const MAX_FIELDS: usize = 100_000;

/// What an element of an array counts towards [`MAX_STORED`].
fn stored(key: &str, value: &Value) -> u64 {
    (key.len() + value.size() + 100) as u64
}

/// The text of a string or of an assignment on the command line.
fn unescaped(text: &str) -> String {
    Escapes::Awk.resolve(text, &['\\', '"', '/'])
}

/// The value of a variable that no program has set.
fn unset(name: &str) -> &'static str {
    match name {
        "FS" | "OFS" => " ",
        "ORS" => "\n",
        "SUBSEP" => "\x1c",
        _ => "",
    }
}

/// How a block ended.
enum Ended {
    Normally,
    Next,
    Exit,
    Break,
    Continue,
}

impl Awk {
    /// `file` is the text that `-f` named.
    pub(crate) fn new(
        words: &[String],
        file: Option<String>,
    ) -> Result<(Self, Vec<String>), Complaint> {
        let mut vars = BTreeMap::new();
        let mut words = words.iter().peekable();
        while let Some(word) = words.next_if(|w| w.starts_with('-') && w.len() > 1) {
            let (option, glued) = word.split_at_checked(2).unwrap_or((word, ""));
            let mut value =
                || if glued.is_empty() { words.next().cloned() } else { Some(glued.to_owned()) };
            match option {
                "-F" => {
                    let separator = unescaped(&value().unwrap_or_default());
                    vars.insert("FS".to_owned(), Value::Text(separator));
                }
                "-v" => {
                    let text = value().unwrap_or_default();
                    let (name, value) = text.split_once('=').unwrap_or((&text, ""));
                    vars.insert(name.to_owned(), Value::Input(unescaped(value)));
                }
                "--" => break,
                "-f" => drop(value()),
                _ => return Err(api::not_modelled(word).behind("awk: ").into()),
            }
        }
        if vars.contains_key("RS") {
            return Err(api::not_modelled("RS").behind("awk: ").into());
        }
        let Some(program) = file.as_ref().or_else(|| words.next()) else {
            return Err("Usage: awk [-F fs][-v var=value][prog | -f progfile][file ...]".into());
        };
        let rules = Parser::new(program).program().map_err(|text| {
            let shown: String = program.chars().take(500).collect();
            text.within(|why| format!("awk: cmd. line:1: {shown}\nawk: cmd. line:1: {why}"))
        })?;
        let awk = Self {
            rules,
            vars,
            arrays: BTreeMap::new(),
            fields: Vec::new(),
            record: String::new(),
            status: 0,
            fuel: Fuel::default(),
            stored: 0,
            fatal: None,
        };
        Ok((awk, words.cloned().collect()))
    }

    /// The `BEGIN` rules. A status, if that was all.
    pub(crate) fn begin(&mut self, ctx: &mut Ctx<'_>) -> Option<i32> {
        let ended = self.all(ctx, |pattern| *pattern == Pattern::Begin);
        let more = self.rules.iter().any(|(pattern, _)| *pattern != Pattern::Begin);
        (ended || !more).then(|| self.end(ctx))
    }

    /// Carries out a word among the files, if it is `NAME=VALUE`.
    pub(crate) fn assigns(&mut self, word: &str) -> bool {
        let is_name = |name: &str| name.chars().all(super::regex::is_word) && !name.is_empty();
        let found = word.split_once('=').filter(|(name, _)| is_name(name));
        found.inspect(|(name, value)| self.set(name, Value::Input(unescaped(value)))).is_some()
    }

    /// Ends the program with an error.
    fn fail(&mut self, why: impl Into<Complaint>) {
        if !self.fuel.is_spent() {
            self.fatal = Some(why.into());
        }
        self.fuel.spend(usize::MAX);
    }

    pub(crate) fn file_begins(&mut self, name: &str) {
        let name = if name == "-" { "" } else { name };
        self.set("FILENAME", Value::Text(name.to_owned()));
        self.set("FNR", Value::Number(0));
    }

    /// True when `exit` was met.
    pub(crate) fn line(&mut self, ctx: &mut Ctx<'_>, line: &str) -> bool {
        self.fuel.add_line(line);
        for name in ["NR", "FNR"] {
            match self.vars.get_mut(name) {
                Some(Value::Number(n)) => *n = n.saturating_add(ONE),
                _ => self.set(name, Value::Number(self.get(name).number().saturating_add(ONE))),
            }
        }
        self.set_record(line.to_owned());
        let mut rules = std::mem::take(&mut self.rules);
        let mut over = false;
        for (pattern, body) in &mut rules {
            let hit = match pattern {
                Pattern::Begin | Pattern::End => false,
                Pattern::Always => true,
                Pattern::When(expr) => self.eval(expr).truth(),
                Pattern::Range(from, to, inside) => {
                    let hit = *inside || self.eval(from).truth();
                    *inside = hit && !self.eval(to).truth();
                    hit
                }
            };
            if hit {
                match self.block(ctx, body) {
                    Ended::Next => break,
                    Ended::Exit => {
                        over = true;
                        break;
                    }
                    Ended::Normally | Ended::Break | Ended::Continue => {}
                }
            }
        }
        self.rules = rules;
        over || self.fuel.is_spent()
    }

    /// The `END` rules; the exit status.
    pub(crate) fn end(&mut self, ctx: &mut Ctx<'_>) -> i32 {
        self.all(ctx, |pattern| *pattern == Pattern::End);
        if self.fuel.is_spent() {
            let why = self.fatal.take().unwrap_or_else(|| Fuel::complaint().into());
            ctx.complain(why.behind("awk: "));
            return 2;
        }
        self.status
    }

    fn all(&mut self, ctx: &mut Ctx<'_>, which: impl Fn(&Pattern) -> bool) -> bool {
        let rules = self.rules.clone();
        for (_, body) in rules.iter().filter(|(pattern, _)| which(pattern)) {
            if matches!(self.block(ctx, body), Ended::Exit) {
                return true;
            }
        }
        false
    }

    fn get(&self, name: &str) -> Value {
        match (name, self.vars.get(name)) {
            ("NF", _) => Value::Number(self.fields.len() as Number * ONE),
            (_, Some(value)) => value.clone(),
            (_, None) => match unset(name) {
                "" => Value::Input(String::new()),
                text => Value::Text(text.to_owned()),
            },
        }
    }

    /// One of the variables that say how things are cut and joined: every line asks for them.
    fn separator(&self, name: &str) -> Cow<'_, str> {
        match self.vars.get(name) {
            Some(value) => value.as_text(),
            None => Cow::Borrowed(unset(name)),
        }
    }

    fn set(&mut self, name: &str, value: Value) {
        match self.vars.get_mut(name) {
            Some(old) => *old = value,
            None => {
                self.vars.insert(name.to_owned(), value);
            }
        }
    }

    fn set_record(&mut self, line: String) {
        self.fields = self.pieces(&line, &self.separator("FS"));
        self.record = line;
    }

    fn block(&mut self, ctx: &mut Ctx<'_>, body: &[Statement]) -> Ended {
        for statement in body {
            if !self.fuel.spend(1) {
                return Ended::Exit;
            }
            match self.statement(ctx, statement) {
                Ended::Normally => {}
                other => return other,
            }
        }
        Ended::Normally
    }

    fn statement(&mut self, ctx: &mut Ctx<'_>, statement: &Statement) -> Ended {
        match statement {
            Statement::Print(list) => {
                let line =
                    if list.is_empty() { self.record.clone() } else { self.join(list, "OFS") };
                let end = self.separator("ORS");
                if self.fuel.copy(line.len() + end.len()) {
                    ctx.print(line);
                    ctx.print(end);
                }
            }
            Statement::Printf(list) => {
                let values: Vec<Value> = list.iter().map(|e| self.eval(e)).collect();
                let text = self.sprintf(&values);
                if self.fuel.copy(text.len()) {
                    ctx.print(text);
                }
            }
            Statement::Expr(expr) => {
                self.eval(expr);
            }
            Statement::If(condition, yes, no) => {
                let body = if self.eval(condition).truth() { yes } else { no };
                return self.block(ctx, body);
            }
            Statement::While(condition, body) => {
                while self.eval(condition).truth() {
                    match self.block(ctx, body) {
                        Ended::Break => break,
                        Ended::Normally | Ended::Continue => {}
                        other => return other,
                    }
                }
            }
            Statement::For(first, condition, step, body) => {
                self.statement(ctx, first);
                while self.eval(condition).truth() {
                    match self.block(ctx, body) {
                        Ended::Break => break,
                        Ended::Normally | Ended::Continue => {}
                        other => return other,
                    }
                    self.statement(ctx, step);
                }
            }
            Statement::ForIn(name, array, body) => {
                let keys: Vec<String> =
                    self.arrays.get(array).map(|a| a.keys().cloned().collect()).unwrap_or_default();
                self.fuel.copy(keys.iter().map(|key| key.len() + 16).sum());
                for key in keys {
                    self.set(name, Value::Input(key));
                    match self.block(ctx, body) {
                        Ended::Break => break,
                        Ended::Normally | Ended::Continue => {}
                        other => return other,
                    }
                }
            }
            Statement::Delete(array, keys) => {
                let key = self.key(keys);
                if keys.is_empty() {
                    self.clear(array);
                } else if let Some(old) = self.arrays.get_mut(array).and_then(|it| it.remove(&key))
                {
                    self.stored -= stored(&key, &old);
                }
            }
            Statement::Next => return Ended::Next,
            Statement::Exit(expr) => {
                if let Some(expr) = expr {
                    let code = self.eval(expr).number() / ONE;
                    self.status = i32::try_from(code & 255).unwrap_or(0);
                }
                return Ended::Exit;
            }
            Statement::Break => return Ended::Break,
            Statement::Continue => return Ended::Continue,
        }
        Ended::Normally
    }

    fn key(&mut self, keys: &[Expr]) -> String {
        self.join(keys, "SUBSEP")
    }

    /// The values with that variable between them.
    fn join(&mut self, list: &[Expr], separator: &str) -> String {
        let texts: Vec<String> = list.iter().map(|expr| self.eval(expr).text()).collect();
        self.joined(&texts, separator)
    }

    fn joined(&self, texts: &[String], separator: &str) -> String {
        let separator = self.separator(separator);
        let size = texts.iter().map(|text| text.len() + separator.len() + 4);
        let affordable = self.fuel.copy(size.fold(0, usize::saturating_add));
        if affordable { texts.join(&*separator) } else { String::new() }
    }

    fn store(&mut self, array: &str, key: String, value: Value) {
        self.fuel.spend(8);
        self.stored += stored(&key, &value);
        let old = self.arrays.entry(array.to_owned()).or_default().insert(key.clone(), value);
        self.stored -= old.map_or(0, |old| stored(&key, &old));
        if self.stored > MAX_STORED {
            self.fail(api::not_modelled(api::note!("note.awk.arrays")));
        }
    }

    fn clear(&mut self, array: &str) {
        let gone = self.arrays.remove(array).unwrap_or_default();
        self.stored -= gone.iter().map(|(key, value)| stored(key, value)).sum::<u64>();
    }

    /// Without fuel every value is false, so every loop ends.
    fn eval(&mut self, expr: &Expr) -> Value {
        if self.fuel.is_spent() {
            return boolean(false);
        }
        let value = self.value(expr);
        if self.fuel.copy(value.size()) { value } else { boolean(false) }
    }

    fn calculate(&mut self, operator: &str, left: Number, right: Number) -> Value {
        let result = arithmetic(operator, left, right);
        self.fuel.spend(if operator == "^" { 32 } else { 0 });
        Value::Number(result.map_err(|why| self.fail(why)).unwrap_or(0))
    }

    fn value(&mut self, expr: &Expr) -> Value {
        match expr {
            Expr::Number(n) => Value::Number(*n),
            Expr::Text(text) => Value::Text(text.clone()),
            Expr::Regex(regex) => boolean(regex.find_at(&self.record, 0, &self.fuel).is_some()),
            Expr::Var(name) => self.get(name),
            Expr::Field(n) => {
                let n = self.eval(n).number() / ONE;
                match usize::try_from(n) {
                    Ok(0) => Value::Input(self.record.clone()),
                    Ok(n) => Value::Input(self.fields.get(n - 1).cloned().unwrap_or_default()),
                    Err(_) => Value::Input(String::new()),
                }
            }
            Expr::Index(array, keys) => {
                let key = self.key(keys);
                let known = self.arrays.get(array).and_then(|array| array.get(&key)).cloned();
                known.unwrap_or_else(|| {
                    self.store(array, key, Value::Input(String::new()));
                    Value::Input(String::new())
                })
            }
            Expr::In(keys, array) => {
                let key = self.key(keys);
                boolean(self.arrays.get(array).is_some_and(|a| a.contains_key(&key)))
            }
            Expr::Not(inner) => boolean(!self.eval(inner).truth()),
            Expr::Negative(inner) => Value::Number(self.eval(inner).number().saturating_neg()),
            Expr::Binary(operator, left, right) => self.binary(operator, left, right),
            Expr::Match { text, pattern, negated } => {
                let text = self.eval(text).text();
                let found = self.regex(pattern).and_then(|it| it.find_at(&text, 0, &self.fuel));
                boolean(found.is_some() != *negated)
            }
            Expr::Concat(left, right) => {
                Value::Text(self.eval(left).text() + &self.eval(right).text())
            }
            Expr::Conditional(condition, yes, no) => {
                if self.eval(condition).truth() {
                    self.eval(yes)
                } else {
                    self.eval(no)
                }
            }
            Expr::Assign(operator, target, value) => {
                let right = self.eval(value);
                let value = if operator == "=" {
                    right
                } else {
                    let left = self.eval(target).number();
                    self.calculate(operator.trim_end_matches('='), left, right.number())
                };
                self.assign(target, value.clone());
                value
            }
            Expr::Step(target, step, old) => {
                let before = self.eval(target).number();
                let after = before.saturating_add(*step);
                self.assign(target, Value::Number(after));
                Value::Number(if *old { before } else { after })
            }
            Expr::Call(name, args) => self.call(name, args),
        }
    }

    fn assign(&mut self, target: &Expr, value: Value) {
        match target {
            Expr::Var(name) if name == "NF" => {
                self.resize(usize::try_from(value.number() / ONE).unwrap_or(usize::MAX));
                self.record = self.joined(&self.fields, "OFS");
            }
            Expr::Var(name) => self.set(name, value),
            Expr::Index(array, keys) => {
                let key = self.key(keys);
                self.store(array, key, value);
            }
            Expr::Field(n) => {
                let n = usize::try_from(self.eval(n).number() / ONE).unwrap_or(usize::MAX);
                if n == 0 {
                    return self.set_record(value.text());
                }
                self.resize(n.max(self.fields.len()));
                if let Some(field) = self.fields.get_mut(n - 1) {
                    *field = value.text();
                }
                self.record = self.joined(&self.fields, "OFS");
            }
            _ => {}
        }
    }

    fn resize(&mut self, fields: usize) {
        if fields > MAX_FIELDS.max(self.fields.len()) {
            return self.fail(api::not_modelled(api::note!("note.awk.field", most = MAX_FIELDS)));
        }
        self.fields.resize(fields, String::new());
    }

    fn binary(&mut self, operator: &str, left: &Expr, right: &Expr) -> Value {
        match operator {
            "&&" => return boolean(self.eval(left).truth() && self.eval(right).truth()),
            "||" => return boolean(self.eval(left).truth() || self.eval(right).truth()),
            _ => {}
        }
        let (left, right) = (self.eval(left), self.eval(right));
        let order = match (left.numeric(), right.numeric()) {
            (Some(a), Some(b)) => a.cmp(&b),
            _ => left.as_text().cmp(&right.as_text()),
        };
        match operator {
            "==" => boolean(order.is_eq()),
            "!=" => boolean(order.is_ne()),
            "<" => boolean(order.is_lt()),
            "<=" => boolean(order.is_le()),
            ">" => boolean(order.is_gt()),
            ">=" => boolean(order.is_ge()),
            _ => self.calculate(operator, left.number(), right.number()),
        }
    }
}
