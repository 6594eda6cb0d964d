//! Runs a filter of `jq`. Each result goes at once to whoever takes it, so only what is built is
//! copied. Steps, copies and depth are counted: any filter ends soon.

use super::functions::{self, index, slot};
use super::json::{self, is_true};
use super::parse::{Expr, parse};
use serde_json::{Map, Value};
use std::borrow::Cow;
use std::cell::{Cell, OnceCell};

/// Steps for the input that came at once. A copied value costs [`COPY_STEPS`], and its text one
/// for eight bytes: that bounds memory too.
const MAX_STEPS: u64 = 3_000_000;
const COPY_STEPS: usize = 4;
/// Filters that run within each other, and values within each other: the stack holds them.
const MAX_CALLS: u32 = 400;
pub(super) const MAX_LEVELS: usize = 130;

/// Functions that are written in jq itself, one a line. A line is read at its first call.
const LIBRARY: &str = include_str!("library.jq");

/// Why a filter gives no more.
pub(super) enum Stop {
    /// `try` catches it.
    Error(Value),
    /// The filter that runs at this depth has enough.
    Break(u32),
    Undefined(String),
    TooMuch,
    /// `try` does not catch what the lab lacks: the filter would give a wrong answer.
    Lacking(Box<api::Note>),
}

impl From<api::Complaint> for Stop {
    fn from(why: api::Complaint) -> Self {
        why.note.map_or_else(|| why.text.into(), Self::Lacking)
    }
}

impl From<String> for Stop {
    fn from(text: String) -> Self {
        Self::Error(text.into())
    }
}

pub(super) type Done<T = ()> = Result<T, Stop>;

/// A value, and the keys that led to it from the input of `path(…)`.
#[derive(Clone, Copy)]
struct At<'a> {
    value: &'a Value,
    trail: Option<&'a Trail<'a>>,
}

/// The last key and those before it; nothing at the beginning.
struct Trail<'a>(Option<(&'a Value, &'a Trail<'a>)>);

const fn made(value: &Value) -> At<'_> {
    At { value, trail: None }
}

type Take<'a> = &'a mut dyn FnMut(At<'_>) -> Done;

/// A name, and those around it.
struct Scope<'a> {
    name: &'a str,
    meaning: Meaning<'a>,
    outer: Names<'a>,
}

type Names<'a> = Option<&'a Scope<'a>>;

enum Meaning<'a> {
    Variable(&'a Value),
    /// An argument, with the caller's names.
    Filter(&'a Expr, Names<'a>),
    /// Parameters and body.
    Function(&'a [Expr], &'a Expr),
}

pub(super) struct Machine {
    variables: Map<String, Value>,
    library: Vec<(&'static str, OnceCell<Option<Expr>>)>,
    steps: Cell<u64>,
    calls: Cell<u32>,
}

impl Machine {
    pub(super) fn new(variables: Map<String, Value>) -> Self {
        let library = LIBRARY.lines().map(|line| (line, OnceCell::new())).collect();
        Self { variables, library, steps: Cell::new(0), calls: Cell::new(0) }
    }

    pub(super) fn run(
        &self,
        e: &Expr,
        input: &Value,
        take: &mut dyn FnMut(&Value) -> Done,
    ) -> Done {
        self.eval(e, made(input), None, &mut |at| take(at.value))
    }

    pub(super) fn spent(&self) -> u64 {
        self.steps.get().min(MAX_STEPS)
    }

    pub(super) fn spend(&self, steps: usize) -> Done {
        self.steps.set(self.steps.get().saturating_add(steps as u64));
        if self.steps.get() > MAX_STEPS { Err(Stop::TooMuch) } else { Ok(()) }
    }

    /// Pays for going through a value that stands at this level.
    pub(super) fn weigh(&self, value: &Value, level: usize) -> Done {
        self.spend(if level > MAX_LEVELS { usize::MAX } else { COPY_STEPS })?;
        match value {
            Value::String(text) => self.spend(text.len() / 8),
            Value::Array(items) => items.iter().try_for_each(|item| self.weigh(item, level + 1)),
            Value::Object(map) => map.iter().try_for_each(|(key, member)| {
                self.spend(key.len() / 8)?;
                self.weigh(member, level + 1)
            }),
            _ => Ok(()),
        }
    }

    pub(super) fn copy(&self, value: &Value) -> Done<Value> {
        self.weigh(value, 0).map(|()| value.clone())
    }

    fn collect(&self, e: &Expr, input: &Value, names: Names<'_>) -> Done<Vec<Value>> {
        let mut all = Vec::new();
        self.eval(e, made(input), names, &mut |at| self.copy(at.value).map(|it| all.push(it)))?;
        Ok(all)
    }

    fn eval(&self, e: &Expr, at: At<'_>, names: Names<'_>, take: Take<'_>) -> Done {
        self.spend(if self.calls.get() > MAX_CALLS { usize::MAX } else { 1 })?;
        self.calls.set(self.calls.get() + 1);
        let done = match e {
            Expr::Value(value) => take(made(value)),
            Expr::Call(name, args) => self.form(name, args, at, names, take),
        };
        self.calls.set(self.calls.get() - 1);
        done
    }

    /// The forms that pass values on. What holds values is elsewhere: this frame is on the stack
    /// once for each filter that runs.
    fn form(
        &self,
        name: &str,
        args: &[Expr],
        at: At<'_>,
        names: Names<'_>,
        take: Take<'_>,
    ) -> Done {
        let here = |e: &Expr, take: Take<'_>| self.eval(e, at, names, take);
        match (name, args) {
            (".", []) => take(at),
            ("empty", []) => Ok(()),
            ("|", [a, b]) => here(a, &mut |x| self.eval(b, x, names, take)),
            (",", all) => all.iter().try_for_each(|e| here(e, take)),
            (".[k]", [of, key]) => here(key, &mut |key| {
                here(of, &mut |of| below(of, key.value, &*index(self, of.value, key.value)?, take))
            }),
            (".[]", [of]) => here(of, &mut |of| self.each(of, take)),
            ("if", [test, yes, no]) => {
                here(test, &mut |x| here(if is_true(x.value) { yes } else { no }, take))
            }
            ("and" | "or", [a, b]) => here(a, &mut |x| {
                let mut truth = |x: At<'_>| take(made(&is_true(x.value).into()));
                if is_true(x.value) == (name == "or") { truth(x) } else { here(b, &mut truth) }
            }),
            ("as", [source, Expr::Call(name, _), body]) => here(source, &mut |x| {
                let scope = Scope { name, meaning: Meaning::Variable(x.value), outer: names };
                self.eval(body, at, Some(&scope), take)
            }),
            ("def", [Expr::Call(name, parameters), body, rest]) => {
                let meaning = Meaning::Function(parameters, body);
                self.eval(rest, at, Some(&Scope { name, meaning, outer: names }), take)
            }
            ("//" | "try" | "limit", [a, b]) => self.guarded(name, [a, b], at, names, take),
            _ => self.call(name, args, at, names, take),
        }
    }

    fn each(&self, of: At<'_>, take: Take<'_>) -> Done {
        let mut give = |key: Value, member: &Value| {
            self.spend(1 + key.as_str().map_or(0, |key| key.len() / 8))?;
            below(of, &key, member, take)
        };
        match of.value {
            Value::Array(all) => all.iter().enumerate().try_for_each(|(k, it)| give(k.into(), it)),
            Value::Object(map) => map.iter().try_for_each(|(k, it)| give(k.as_str().into(), it)),
            other => {
                self.weigh(other, 0)?;
                Err(format!("Cannot iterate over {}", json::named(other)).into())
            }
        }
    }

    /// The forms that stop a filter or catch its error. An error of the taker is not the filter's.
    fn guarded(
        &self,
        name: &str,
        [a, b]: [&Expr; 2],
        at: At<'_>,
        names: Names<'_>,
        take: Take<'_>,
    ) -> Done {
        let (body, most) = match name {
            "limit" => (b, self.collect(a, at.value, names)?.first().and_then(Value::as_f64)),
            _ => (a, None),
        };
        let (depth, mut given, mut taken) = (self.calls.get(), 0.0, Ok(()));
        let done = self.eval(body, at, names, &mut |x| {
            if name == "//" && !is_true(x.value) {
                return Ok(());
            }
            given += 1.0;
            taken = take(x);
            let enough = taken.is_err() || most.is_some_and(|most| given >= most);
            if enough { Err(Stop::Break(depth)) } else { Ok(()) }
        });
        match (done, name) {
            (Err(Stop::Break(to)), _) if to == depth => taken,
            (Err(Stop::Error(why)), "try") => self.eval(b, made(&why), names, take),
            (Ok(()), "//") if given == 0.0 => self.eval(b, at, names, take),
            (done, _) => done,
        }
    }

    /// A name: the filter's own, the library's, or one of the program.
    fn call(
        &self,
        name: &str,
        args: &[Expr],
        at: At<'_>,
        names: Names<'_>,
        take: Take<'_>,
    ) -> Done {
        for scope in std::iter::successors(names, |scope| scope.outer) {
            match scope.meaning {
                _ if scope.name != name => {}
                Meaning::Variable(value) => return take(made(value)),
                Meaning::Filter(e, names) if args.is_empty() => {
                    return self.eval(e, at, names, take);
                }
                Meaning::Function(parameters, body) if parameters.len() == args.len() => {
                    return self.apply((parameters, body, Some(scope)), args, at, names, take);
                }
                _ => {}
            }
        }
        if let Some(value) = self.variables.get(name) {
            return take(made(value));
        }
        match self.library(name, args.len()) {
            Some((parameters, body)) => self.apply((parameters, body, None), args, at, names, take),
            None => self.build(name, args, at.value, names, take),
        }
    }

    /// Parameters and body of a function of the library.
    fn library(&self, name: &str, count: usize) -> Option<(&[Expr], &Expr)> {
        self.library.iter().find_map(|(line, read)| {
            line.get(4..)?.strip_prefix(name).filter(|rest| rest.starts_with([':', '(']))?;
            let read = read.get_or_init(|| parse(&format!("{line} .")).ok());
            let Some(Expr::Call(_, parts)) = read else { return None };
            let [Expr::Call(_, parameters), body, _] = parts.as_slice() else { return None };
            (parameters.len() == count).then_some((parameters.as_slice(), body))
        })
    }

    /// Binds a function's parameters one after the other, then runs its body.
    fn apply(
        &self,
        (parameters, body, outer): (&[Expr], &Expr, Names<'_>),
        args: &[Expr],
        at: At<'_>,
        callers: Names<'_>,
        take: Take<'_>,
    ) -> Done {
        let ([Expr::Call(name, _), parameters @ ..], [arg, args @ ..]) = (parameters, args) else {
            return self.eval(body, at, outer, take);
        };
        self.spend(if self.calls.get() > MAX_CALLS { usize::MAX } else { 1 })?;
        self.calls.set(self.calls.get() + 1);
        let mut bind = |meaning: Meaning<'_>| {
            let scope = Scope { name, meaning, outer };
            self.apply((parameters, body, Some(&scope)), args, at, callers, take)
        };
        let done = if name.starts_with('$') {
            self.eval(arg, at, callers, &mut |x| bind(Meaning::Variable(x.value)))
        } else {
            bind(Meaning::Filter(arg, callers))
        };
        self.calls.set(self.calls.get() - 1);
        done
    }

    /// The forms and functions that make new values.
    fn build(
        &self,
        name: &str,
        args: &[Expr],
        input: &Value,
        names: Names<'_>,
        take: Take<'_>,
    ) -> Done {
        let mut give = |value: &Value| take(made(value));
        match (name, args) {
            ("[]", [items]) => give(&self.collect(items, input, names)?.into()),
            ("path", [e]) => {
                self.paths(e, input, names)?.into_iter().try_for_each(|p| give(&p.into()))
            }
            ("|=", [place, new]) => give(&self.update(place, new, input, names)?),
            ("reduce" | "foreach", [source, Expr::Call(variable, _), first, next, shown @ ..]) => {
                let mut state = self.collect(first, input, names)?.pop().unwrap_or_default();
                self.eval(source, made(input), names, &mut |x| {
                    let meaning = Meaning::Variable(x.value);
                    let scope = Scope { name: variable, meaning, outer: names };
                    state = self.collect(next, &state, Some(&scope))?.pop().unwrap_or_default();
                    match shown {
                        _ if name == "reduce" => Ok(()),
                        [] => give(&state),
                        [e, ..] => self.eval(e, made(&state), Some(&scope), &mut |x| give(x.value)),
                    }
                })?;
                if name == "reduce" { give(&state) } else { Ok(()) }
            }
            _ => {
                let mut all = Vec::new();
                for arg in args {
                    all.push(self.collect(arg, input, names)?);
                }
                let count = all.iter().fold(1_usize, |count, one| count.saturating_mul(one.len()));
                (0..count).try_for_each(|turn| {
                    self.spend(1 + args.len())?;
                    match (name, choice(&all, turn, name == "{}").as_slice()) {
                        ("range", [from, to]) => {
                            let (mut n, to) = from
                                .as_f64()
                                .zip(to.as_f64())
                                .ok_or_else(|| String::from("Range bounds must be numeric"))?;
                            while n < to {
                                self.spend(1)?;
                                give(&n.into())?;
                                n += 1.0;
                            }
                            Ok(())
                        }
                        (_, chosen) => give(&functions::apply(self, name, input, chosen)?),
                    }
                })
            }
        }
    }

    fn paths(&self, e: &Expr, value: &Value, names: Names<'_>) -> Done<Vec<Vec<Value>>> {
        let mut all = Vec::new();
        self.eval(e, At { value, trail: Some(&Trail(None)) }, names, &mut |at| {
            let Some(mut trail) = at.trail else {
                self.weigh(at.value, 0)?;
                let shown = json::show(at.value, &json::Style::default());
                return Err(format!("Invalid path expression with result {shown}").into());
            };
            let mut path = Vec::new();
            while let Some((key, before)) = trail.0 {
                path.insert(0, self.copy(key)?);
                trail = before;
            }
            all.push(path);
            self.spend(COPY_STEPS)
        })?;
        Ok(all)
    }

    /// `place |= new`. A place for which `new` gives nothing is deleted.
    fn update(&self, place: &Expr, new: &Expr, input: &Value, names: Names<'_>) -> Done<Value> {
        let (mut whole, mut gone) = (self.copy(input)?, Vec::new());
        for path in self.paths(place, input, names)? {
            let mut old = Cow::Borrowed(&whole);
            for key in &path {
                old = match old {
                    Cow::Borrowed(of) => index(self, of, key)?,
                    Cow::Owned(of) => Cow::Owned(index(self, &of, key)?.into_owned()),
                };
            }
            match self.collect(new, &old, names)?.into_iter().next() {
                Some(value) => {
                    self.weigh(&value, path.len())?;
                    *slot(self, &mut whole, &path)? = value;
                }
                None => gone.push(Value::Array(path)),
            }
        }
        // from the back, so that no item moves before its turn
        for group in functions::groups(&gone).into_iter().rev() {
            let path = group.first().and_then(|k| gone.get(*k)?.as_array());
            functions::delete(self, &mut whole, path.map_or(&[], Vec::as_slice))?;
        }
        Ok(whole)
    }
}

fn below(of: At<'_>, key: &Value, value: &Value, take: Take<'_>) -> Done {
    let trail = of.trail.map(|before| Trail(Some((key, before))));
    take(At { value, trail: trail.as_ref() })
}

/// One value of each argument. From turn to turn the first one changes fastest, or the last.
fn choice(all: &[Vec<Value>], mut turn: usize, last_fastest: bool) -> Vec<&Value> {
    let mut order: Vec<&Vec<Value>> = all.iter().collect();
    if last_fastest {
        order.reverse();
    }
    let mut chosen = Vec::new();
    for values in order {
        chosen.extend(values.get(turn % values.len()));
        turn /= values.len();
    }
    if last_fastest {
        chosen.reverse();
    }
    chosen
}
