//! The part of Go's `text/template` that `--format` is used with: executing.

use super::functions::{Call, Function, Parameter};
use super::types::{self, Type};
use super::value::{Dot, Val, kind_word, truth};
use super::{Data, Kind, Node, Operand, Pipe, Template, Term};
use serde_json::Value;

/// The most bytes that one execution may make or write. Loops within loops and values that double
/// would otherwise fill the page's memory, or never end.
pub(crate) const MAX_BYTES: usize = 16_000_000;

/// What a command or a round of a loop counts for, beside its text.
const STEP_BYTES: usize = 64;

pub(crate) const TOO_LARGE: &str = "result is too large";

struct Eval<'a> {
    data: &'a Data<'a>,
    vars: Vec<(String, Val)>,
    out: String,
    /// A loop is being left: for good, or for its next round.
    leaving: Option<bool>,
    /// Counts towards [`MAX_BYTES`], as the output does.
    spent: usize,
}

/// Executes a template on its data.
pub(crate) fn execute(template: &Template, data: &Data<'_>) -> Result<String, String> {
    let of = data.kind.of();
    let mut eval = Eval { data, vars: Vec::new(), out: String::new(), leaving: None, spent: 0 };
    eval.nodes(&template.nodes, Dot { json: data.root, of })?;
    Ok(eval.out)
}

impl Eval<'_> {
    fn nodes(&mut self, nodes: &[Node], dot: Dot<'_>) -> Result<(), String> {
        for node in nodes {
            let mark = self.vars.len();
            match node {
                Node::Text(text) => self.out += text,
                Node::Print(pipe) => {
                    let value = self.pipe(pipe, dot)?;
                    if pipe.vars.is_empty() {
                        self.out += &value.show();
                    }
                    continue;
                }
                Node::If(pipe, yes, no) => {
                    let value = self.pipe(pipe, dot)?;
                    self.nodes(if truth(&value) { yes } else { no }, dot)?;
                }
                Node::With(pipe, yes, no) => {
                    let value = self.pipe(pipe, dot)?;
                    if truth(&value) {
                        self.nodes(yes, value.dot())?;
                    } else {
                        self.nodes(no, dot)?;
                    }
                }
                Node::Range(pipe, body, other) => self.range(pipe, body, other, dot)?,
                Node::Leave(over) => self.leaving = Some(*over),
            }
            self.vars.truncate(mark);
            if self.leaving.is_some() {
                break;
            }
        }
        Ok(())
    }

    fn range(
        &mut self,
        pipe: &Pipe,
        body: &[Node],
        other: &[Node],
        dot: Dot<'_>,
    ) -> Result<(), String> {
        let bare = Pipe { vars: Vec::new(), ..pipe.clone() };
        let value = self.pipe(&bare, dot)?;
        let pairs: Vec<(Value, Value)> = match value.json {
            Value::Array(items) => {
                items.into_iter().enumerate().map(|(k, v)| (Value::from(k), v)).collect()
            }
            Value::Object(_) if value.of.is_struct() => {
                let at = pipe.commands.first().and_then(|c| c.first());
                return Err(self.error(at, &format!("range can't iterate over {}", value.show())));
            }
            Value::Object(map) => {
                let mut pairs: Vec<(String, Value)> = map.into_iter().collect();
                pairs.sort_by(|a, b| a.0.cmp(&b.0));
                pairs.into_iter().map(|(k, v)| (Value::from(k), v)).collect()
            }
            Value::Null => Vec::new(),
            Value::Bool(_) | Value::Number(_) | Value::String(_) => {
                let at = pipe.commands.first().and_then(|c| c.first());
                return Err(self.error(at, &format!("range can't iterate over {}", value.show())));
            }
        };
        if pairs.is_empty() {
            self.nodes(other, dot)?;
        }
        let mark = self.vars.len();
        for (key, json) in pairs {
            let item = Val { json, of: value.of.element() };
            match pipe.vars.as_slice() {
                [one] => self.vars.push((one.clone(), item.clone())),
                [first, second] => {
                    self.vars.push((first.clone(), Val::new(key)));
                    self.vars.push((second.clone(), item.clone()));
                }
                _ => {}
            }
            self.spend(0)?;
            self.nodes(body, item.dot())?;
            self.vars.truncate(mark);
            if self.leaving.take() == Some(true) {
                break;
            }
        }
        Ok(())
    }

    fn spend(&mut self, bytes: usize) -> Result<(), String> {
        self.spent += STEP_BYTES + bytes;
        if self.spent + self.out.len() > MAX_BYTES {
            return Err(self.error(None, TOO_LARGE));
        }
        Ok(())
    }

    fn error(&self, operand: Option<&Operand>, why: &str) -> String {
        let ((line, column), text) = match operand {
            Some(operand) => (operand.at, operand.text.as_str()),
            None => ((1, 0), ""),
        };
        format!("template: :{line}:{column}: executing \"\" at <{text}>: {why}")
    }

    fn pipe(&mut self, pipe: &Pipe, dot: Dot<'_>) -> Result<Val, String> {
        let mut value: Option<Val> = None;
        for command in &pipe.commands {
            let made = self.command(command, value, dot)?;
            let items = made.json.as_array().map_or(0, Vec::len);
            self.spend(made.json.as_str().map_or(items * STEP_BYTES, str::len))?;
            value = Some(made);
        }
        let value = value.unwrap_or_default();
        if let Some(name) = pipe.vars.first() {
            match self.vars.iter_mut().rev().find(|(var, _)| var == name) {
                Some((_, slot)) if pipe.assign => *slot = value.clone(),
                Some(_) | None => self.vars.push((name.clone(), value.clone())),
            }
        }
        Ok(value)
    }

    fn command(
        &mut self,
        command: &[Operand],
        piped: Option<Val>,
        dot: Dot<'_>,
    ) -> Result<Val, String> {
        let Some((first, rest)) = command.split_first() else { return Ok(Val::default()) };
        if first.term == Term::Nil {
            return Err(self.error(Some(first), "nil is not a command"));
        }
        let is = |function| first.term == Term::Func(function);
        let ends = if is(Function::And) { Some(false) } else { is(Function::Or).then_some(true) };
        let mut args = Vec::new();
        for operand in rest {
            let value = self.operand(operand, dot)?;
            // what is known before the last word is not looked at further
            if ends == Some(truth(&value)) {
                return Ok(value);
            }
            self.spend(value.json.as_str().map_or(0, str::len))?;
            args.push(value);
        }
        args.extend(piped);
        if let Term::Func(function) = first.term {
            self.check(function, &args, command)?;
            return Call { function, args: &args, data: self.data }.result().map_err(|why| {
                let words: Vec<&str> = command.iter().map(|word| word.text.as_str()).collect();
                let whole = Operand { text: words.join(" "), ..first.clone() };
                self.error(Some(&whole), &format!("error calling {}: {why}", first.text))
            });
        }
        let value = self.operand(first, dot)?;
        match (args.first().map(|arg| &arg.json), &value.json) {
            // `.Label "x"` of row contexts
            (Some(Value::String(key)), Value::Object(map)) => {
                Ok(Val::new(map.get(key).cloned().unwrap_or_else(|| Value::from(""))))
            }
            (Some(Value::String(label)), _) if self.data.kind == Kind::Headers => {
                // `.Label "com.example.some-thing"` is headed `some thing`
                let last = label.rsplit('.').next().unwrap_or("");
                Ok(Val::new(last.replace(['-', '_'], " ")))
            }
            (Some(_), _) => Err(self.error(
                Some(first),
                &match first.fields.last() {
                    Some(field) => format!("{field} is not a method but has arguments"),
                    None => format!("can't give argument to non-function {}", first.text),
                },
            )),
            (None, _) => Ok(value),
        }
    }

    fn operand(&mut self, operand: &Operand, dot: Dot<'_>) -> Result<Val, String> {
        let made = match &operand.term {
            Term::Dot => return self.fields(dot, 0, operand),
            Term::Var(name) if name == "$" => {
                let of = self.data.kind.of();
                return self.fields(Dot { json: self.data.root, of }, 0, operand);
            }
            Term::Var(name) => {
                let Some((_, value)) = self.vars.iter().rev().find(|(var, _)| var == name) else {
                    let line = operand.at.0;
                    return Err(format!("template: :{line}: undefined variable {name:?}"));
                };
                return self.fields(value.dot(), 0, operand);
            }
            Term::Nil => Val::default(),
            Term::Str(text) => Val::new(text.clone()),
            Term::Number(value) => Val::new(value.clone()),
            Term::Bool(b) => Val::new(*b),
            Term::Func(_) => self.command(std::slice::from_ref(operand), None, dot)?,
            Term::Paren(pipe) => self.pipe(pipe, dot)?,
        };
        self.fields(made.dot(), 0, operand)
    }

    /// What the operand's fields lead to, from that at `at` on. Only the last one's value is
    /// copied.
    fn fields(&self, dot: Dot<'_>, at: usize, operand: &Operand) -> Result<Val, String> {
        let Some(name) = operand.fields.get(at) else {
            return Ok(Val { json: dot.json.clone(), of: dot.of });
        };
        let of = dot.of.behind();
        let fail = |why: String| Err(self.error(Some(last(operand)), &why));
        if dot.json.is_null() && dot.of.is_pointer() {
            return fail(format!("nil pointer evaluating {}.{name}", dot.of.name()));
        }
        if let Some(field) = of.field(name) {
            let made = match field.key.and_then(|key| dot.json.get(key)) {
                Some(found) => {
                    return self.fields(Dot { json: found, of: field.of }, at + 1, operand);
                }
                None if field.key.is_none() => types::part(dot.json, field.of),
                None => field.of.zero(),
            };
            return self.fields(Dot { json: &made, of: field.of }, at + 1, operand);
        }
        if let Some(found) = dot.json.get(name).filter(|_| !of.is_key_alone(name)) {
            return self.fields(Dot { json: found, of: of.element() }, at + 1, operand);
        }
        let strict = matches!(self.data.kind, Kind::Strict(_));
        if strict && of.is_map() {
            return fail(format!("map has no entry for key {name:?}"));
        }
        if self.data.kind == Kind::Headers || of.is_map() || of == Type::Missing {
            return self.fields(Dot { json: &Value::Null, of: Type::Missing }, at + 1, operand);
        }
        match dot.json {
            _ if of != Type::Unknown => {
                fail(format!("can't evaluate field {name} in type {}", dot.of.name()))
            }
            Value::Object(_) => fail(format!("map has no entry for key {name:?}")),
            Value::Null => fail(format!("nil data; no entry for key {name:?}")),
            _ if self.data.kind == Kind::Raw => {
                fail(format!("can't evaluate field {name} in type interface {{}}"))
            }
            Value::Bool(_) | Value::Number(_) | Value::String(_) | Value::Array(_) => {
                fail(format!("can't evaluate field {name} in type {}", kind_word(dot.json)))
            }
        }
    }

    /// Whether a function gets as many arguments as it wants, and of the right types.
    fn check(&self, function: Function, args: &[Val], command: &[Operand]) -> Result<(), String> {
        let signature = function.signature();
        let (want, got) = (signature.parameters.len(), args.len());
        if got < want || got > want && !signature.is_variadic {
            let name = command.first().map_or("", |word| &word.text);
            let bound = if signature.is_variadic { "at least " } else { "" };
            let why = format!("wrong number of args for {name}: want {bound}{want} got {got}");
            return Err(self.error(command.first(), &why));
        }
        if self.data.kind == Kind::Headers {
            return Ok(());
        }
        for (at, (parameter, value)) in signature.parameters.iter().zip(args).enumerate() {
            if !parameter.takes(value) {
                let written = command.get(at + 1);
                let why = mismatch(*parameter, value, written);
                return Err(self.error(written.or(command.first()), &why));
            }
        }
        Ok(())
    }
}

/// Go's words for an argument of a wrong type. A constant gets other words than a computed value.
fn mismatch(parameter: Parameter, value: &Val, written: Option<&Operand>) -> String {
    let constant =
        written.filter(|word| matches!(word.term, Term::Str(_) | Term::Number(_) | Term::Bool(_)));
    let expected = parameter.type_name();
    let Some(Operand { text, .. }) = constant else {
        return format!("wrong type for value; expected {expected}; got {}", value.type_name());
    };
    match parameter {
        Parameter::Text => format!("expected string; found {text}"),
        Parameter::Integer => format!("expected integer; found {text}"),
        Parameter::List | Parameter::Any => {
            format!("can't handle {text} for arg of type {expected}")
        }
    }
}

/// The node that Go looked at last: behind a parenthesis, the last word in it.
fn last(operand: &Operand) -> &Operand {
    let Term::Paren(pipe) = &operand.term else { return operand };
    pipe.commands.last().and_then(|command| command.last()).map_or(operand, last)
}
