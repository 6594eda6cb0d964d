//! The part of Go's `text/template` that `--format` is used with: executing.

use super::types::{self, Type};
use super::{Data, Kind, Node, Operand, Pipe, Template, Term};
use serde_json::Value;

/// Go's functions.
pub(crate) const FUNCTIONS: [&str; 19] = [
    "println", "print", "printf", "len", "index", "slice", "eq", "ne", "lt", "le", "gt", "ge",
    "and", "or", "not", "html", "js", "urlquery", "call",
];

/// The names of [`OWN`].
pub(crate) const OWN_NAMES: [&str; 8] =
    ["json", "split", "join", "title", "lower", "upper", "pad", "truncate"];

/// Docker's own: name, how many arguments, whether the first is a list.
const OWN: &[(&str, usize, bool)] = &[
    ("json", 1, false),
    ("split", 2, false),
    ("join", 2, true),
    ("title", 1, false),
    ("lower", 1, false),
    ("upper", 1, false),
    ("pad", 3, false),
    ("truncate", 2, false),
];

/// The most bytes that one execution may make or write. Loops within loops and values that double
/// would otherwise fill the page's memory, or never end.
const MOST_BYTES: usize = 16_000_000;

/// What a command or a round of a loop counts for, beside its text.
const STEP_BYTES: usize = 64;

const TOO_LARGE: &str = "result is too large";

/// A value with its type in Go.
#[derive(Clone, Debug, Default, PartialEq)]
struct Val {
    json: Value,
    of: Type,
}

impl Val {
    fn new(json: impl Into<Value>) -> Self {
        Self { json: json.into(), of: Type::Unknown }
    }

    fn dot(&self) -> Dot<'_> {
        Dot { json: &self.json, of: self.of }
    }

    /// Go's `%v`.
    fn show(&self) -> String {
        types::show(&self.json, self.of, false)
    }

    fn type_name(&self) -> String {
        if self.of == Type::Unknown { kind_word(&self.json).to_owned() } else { self.of.name() }
    }
}

/// The same, borrowed: the data may be large.
#[derive(Clone, Copy)]
struct Dot<'d> {
    json: &'d Value,
    of: Type,
}

struct Eval<'a> {
    data: &'a Data<'a>,
    vars: Vec<(String, Val)>,
    out: String,
    /// A loop is being left: for good, or for its next round.
    leaving: Option<bool>,
    /// Counts towards [`MOST_BYTES`], as the output does.
    spent: usize,
}

/// Executes a template on its data.
pub(crate) fn execute(template: &Template, data: &Data<'_>) -> Result<String, String> {
    let of = data.kind.of();
    let mut eval = Eval { data, vars: Vec::new(), out: String::new(), leaving: None, spent: 0 };
    eval.nodes(&template.nodes, Dot { json: data.root, of })?;
    Ok(eval.out)
}

/// Go's truth: not zero, not empty; a structure always.
fn truth(value: &Val) -> bool {
    match &value.json {
        Value::Null => false,
        _ if value.of.is_struct() => true,
        Value::Bool(b) => *b,
        Value::Number(n) => n.as_f64() != Some(0.0),
        Value::String(s) => !s.is_empty(),
        Value::Array(a) => !a.is_empty(),
        Value::Object(o) => !o.is_empty(),
    }
}

/// JSON as Go's encoder prints it, without escaping HTML.
pub(crate) fn json(value: &Value) -> String {
    value.to_string()
}

/// JSON with `<`, `>` and `&` escaped, as `json.Marshal` does.
pub(crate) fn json_html(value: &Value) -> String {
    value.to_string().replace('<', "\\u003c").replace('>', "\\u003e").replace('&', "\\u0026")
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
        if self.spent + self.out.len() > MOST_BYTES {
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
        let is = |name: &str| matches!(&first.term, Term::Func(own) if own == name);
        let ends = if is("and") { Some(false) } else { is("or").then_some(true) };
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
        if let Term::Func(name) = &first.term {
            self.check(name, &args, command)?;
            return self.call(name, &args).map_err(|why| {
                let words: Vec<&str> = command.iter().map(|word| word.text.as_str()).collect();
                let whole = Operand { text: words.join(" "), ..first.clone() };
                self.error(Some(&whole), &format!("error calling {name}: {why}"))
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

    /// Whether docker's own functions get what they want.
    fn check(&self, name: &str, args: &[Val], command: &[Operand]) -> Result<(), String> {
        let strict = matches!(self.data.kind, Kind::Strict(_));
        let Some((_, want, list)) = OWN.iter().find(|(own, ..)| *own == name && !strict) else {
            return Ok(());
        };
        if args.len() != *want {
            let why = format!("wrong number of args for {name}: want {want} got {}", args.len());
            return Err(self.error(command.first(), &why));
        }
        let kind = if *list { "[]string" } else { "string" };
        match args.first() {
            Some(value) if *list && (value.json.is_array() || value.of.is_list()) => Ok(()),
            Some(value) if !list && value.json.is_string() => Ok(()),
            Some(value) if name != "json" && self.data.kind != Kind::Headers => {
                let got = value.type_name();
                let why = format!("wrong type for value; expected {kind}; got {got}");
                Err(self.error(command.get(1).or(command.first()), &why))
            }
            _ => Ok(()),
        }
    }

    fn call(&self, name: &str, args: &[Val]) -> Result<Val, String> {
        let nothing = Val::default();
        let first = args.first().unwrap_or(&nothing);
        if self.data.kind == Kind::Headers && name != "pad" && OWN.iter().any(|own| own.0 == name) {
            // docker's functions leave headings alone
            return Ok(first.clone());
        }
        let text = |k: usize| args.get(k).map(Val::show).unwrap_or_default();
        let size = |k: usize| {
            let given = args.get(k).and_then(|value| value.json.as_i64()).unwrap_or(0);
            usize::try_from(given).unwrap_or(0)
        };
        let order = || compare(&first.json, args.get(1).map_or(&Value::Null, |arg| &arg.json));
        let rest = args.get(1..).unwrap_or(&[]);
        Ok(Val::new(match name {
            "join" if matches!(self.data.kind, Kind::Strict(_)) => {
                let words: Vec<String> = rest.iter().map(Val::show).collect();
                Value::from(words.join(&text(0)))
            }
            "env" | "secret" | "config" => {
                let asked = text(0);
                let found = self.data.root.get(name).and_then(|all| all.get(&asked));
                match found {
                    Some(found) => found.clone(),
                    None if name == "env" => Value::from(""),
                    None => return Err(format!("{name} target {asked} not found")),
                }
            }
            "json" => Value::from(self.json(&first.json)),
            "split" => text(0).split(&text(1)).map(Value::from).collect::<Vec<Value>>().into(),
            "join" => {
                let items = first.json.as_array().map(Vec::as_slice).unwrap_or_default();
                let parts: Vec<String> =
                    items.iter().map(|item| types::show(item, Type::Str, false)).collect();
                if parts.len().saturating_mul(text(1).len()) > MOST_BYTES {
                    return Err(TOO_LARGE.to_owned());
                }
                Value::from(parts.join(&text(1)))
            }
            "title" => Value::from(title(&text(0))),
            "lower" => Value::from(text(0).to_lowercase()),
            "upper" => Value::from(text(0).to_uppercase()),
            "pad" if size(1).max(size(2)) > MOST_BYTES => return Err(TOO_LARGE.to_owned()),
            "pad" => {
                let (left, right) = (" ".repeat(size(1)), " ".repeat(size(2)));
                let body = text(0);
                Value::from(if body.is_empty() { body } else { format!("{left}{body}{right}") })
            }
            "truncate" => Value::from(text(0).chars().take(size(1)).collect::<String>()),
            "print" => Value::from(args.iter().map(Val::show).collect::<String>()),
            "println" => {
                let words: Vec<String> = args.iter().map(Val::show).collect();
                Value::from(words.join(" ") + "\n")
            }
            "printf" => Value::from(printf(&text(0), rest)),
            "len" => match &first.json {
                Value::Array(a) => Value::from(a.len()),
                Value::Object(o) => Value::from(o.len()),
                Value::String(s) if first.of == Type::Bytes => {
                    Value::from(types::unbase64(s).len())
                }
                Value::String(s) => Value::from(s.len()),
                Value::Null => Value::from(0),
                Value::Bool(_) | Value::Number(_) => {
                    return Err(format!("len of type {}", first.type_name()));
                }
            },
            "html" | "js" | "urlquery" => {
                Value::from(escaped(name, &args.iter().map(Val::show).collect::<String>()))
            }
            "call" => return Err(format!("non-function of type {}", first.type_name())),
            "index" => return index(first, rest),
            "slice" => {
                let (text, length) = (text(0), text(0).len());
                let end = args.get(2).map_or(length, |_| size(2));
                let odd = if size(1) > length { size(1) } else { end };
                let part = text.get(size(1)..end);
                Value::from(part.ok_or_else(|| format!("index out of range: {odd}"))?)
            }
            "eq" | "ne" | "lt" | "le" | "gt" | "ge"
                if args.iter().any(|arg| !comparable(arg, first)) =>
            {
                return Err("incompatible types for comparison".to_owned());
            }
            "eq" => Value::from(rest.iter().any(|value| value.json == first.json)),
            "ne" => Value::from(!rest.iter().any(|value| value.json == first.json)),
            "lt" => Value::from(order().is_lt()),
            "le" => Value::from(order().is_le()),
            "gt" => Value::from(order().is_gt()),
            "ge" => Value::from(order().is_ge()),
            "and" | "or" => return Ok(args.last().cloned().unwrap_or_default()),
            _ => Value::from(!truth(first)),
        }))
    }

    fn json(&self, value: &Value) -> String {
        match (self.data.kind, value) {
            (Kind::Row(_), Value::Object(map)) if value == self.data.root => {
                let mut shown = map.clone();
                shown.shift_remove("Label");
                json_html(&Value::Object(shown))
            }
            _ => json(value),
        }
    }
}

fn index(of: &Val, keys: &[Val]) -> Result<Val, String> {
    let mut value = of.clone();
    for key in keys {
        let place = |kind: &str, length: usize| match (key.json.as_i64(), &key.json) {
            (Some(at), _) => match usize::try_from(at) {
                Ok(at) if at < length => Ok(at),
                // Go looks for the end, and reflect for the place
                Ok(at) if at == length => Err(format!("reflect: {kind} index out of range")),
                Ok(_) | Err(_) => Err(format!("index out of range: {at}")),
            },
            (None, Value::Null) => Err("cannot index slice/array with nil".to_owned()),
            (None, _) => Err(format!("cannot index slice/array with type {}", key.type_name())),
        };
        let of = value.of.element();
        let json = match (&value.json, &key.json) {
            (Value::Object(_), Value::String(_)) if value.of.is_by_port() => {
                return Err("value has type string; should be nat.Port".to_owned());
            }
            (Value::Object(map), Value::String(key)) => {
                map.get(key).cloned().unwrap_or_else(|| of.zero())
            }
            (Value::Object(_), _) => {
                return Err(format!("value has type {}; should be string", key.type_name()));
            }
            (Value::Array(items), _) => {
                items.get(place("slice", items.len())?).cloned().unwrap_or_default()
            }
            (Value::String(text), _) => text
                .as_bytes()
                .get(place("string", text.len())?)
                .copied()
                .map_or(Value::Null, Value::from),
            (Value::Null, _) if value.of.is_map() => of.zero(),
            (Value::Null, _) if value.of.is_list() => place("slice", 0)?.into(),
            (Value::Null, _) => return Err("index of untyped nil".to_owned()),
            _ => return Err(format!("can't index item of type {}", value.type_name())),
        };
        value = Val { json, of };
    }
    Ok(value)
}

/// Go compares no pointers with what they point to, and no texts with numbers.
fn comparable(a: &Val, b: &Val) -> bool {
    let same = std::mem::discriminant(&a.json) == std::mem::discriminant(&b.json)
        && a.json.is_f64() == b.json.is_f64();
    a.json.is_null() || b.json.is_null() || same && a.of.is_pointer() == b.of.is_pointer()
}

fn compare(a: &Value, b: &Value) -> std::cmp::Ordering {
    if let (true, Some(a), Some(b)) = (a.is_f64(), a.as_f64(), b.as_f64()) {
        return a.total_cmp(&b);
    }
    match (a.as_i64(), b.as_i64()) {
        (Some(a), Some(b)) => a.cmp(&b),
        _ => a.as_str().cmp(&b.as_str()),
    }
}

/// The node that Go looked at last: behind a parenthesis, the last word in it.
fn last(operand: &Operand) -> &Operand {
    let Term::Paren(pipe) = &operand.term else { return operand };
    pipe.commands.last().and_then(|command| command.last()).map_or(operand, last)
}

/// What the functions for pages and addresses make of a text.
fn escaped(function: &str, text: &str) -> String {
    let mut out = String::new();
    for c in text.chars() {
        let code = u32::from(c);
        match (function, c) {
            ("html", '"' | '\'' | '&' | '<' | '>') => {
                let name = match c {
                    '&' => "amp",
                    '<' => "lt",
                    '>' => "gt",
                    '"' => "#34",
                    _ => "#39",
                };
                out += &format!("&{name};");
            }
            ("js", '\'' | '"' | '\\') => out.extend(['\\', c]),
            ("js", '<' | '>' | '&' | '=') => out += &format!("\\u{code:04X}"),
            ("js", c) if c.is_control() => out += &format!("\\u{code:04X}"),
            ("urlquery", ' ') => out.push('+'),
            ("urlquery", c) if !c.is_ascii_alphanumeric() && !"-_.~".contains(c) => {
                let mut bytes = [0; 4];
                let bytes = c.encode_utf8(&mut bytes).bytes();
                out.extend(bytes.map(|byte| format!("%{byte:02X}")));
            }
            _ => out.push(c),
        }
    }
    out
}

/// Go's `strings.Title`: every word's first letter upper.
fn title(text: &str) -> String {
    let mut out = String::new();
    let mut start = true;
    for c in text.chars() {
        if start {
            out.extend(c.to_uppercase())
        } else {
            out.push(c)
        }
        start = !(c.is_alphanumeric() || c == '_' || c == '\'');
    }
    out
}

/// `%s`, `%d`, `%v`, `%q`, `%t`, `%x`, `%%`, with width and `-`.
fn printf(format: &str, args: &[Val]) -> String {
    let mut out = String::new();
    let mut args = args.iter();
    let mut chars = format.chars().peekable();
    while let Some(c) = chars.next() {
        if c != '%' {
            out.push(c);
            continue;
        }
        let mut spec = String::new();
        while let Some(c) = chars.peek().filter(|c| c.is_ascii_digit() || matches!(c, '-' | '.')) {
            spec.push(*c);
            chars.next();
        }
        let Some(verb) = chars.next() else {
            out += "%!(NOVERB)";
            break;
        };
        if verb == '%' {
            out.push('%');
            continue;
        }
        let Some(value) = args.next() else {
            out += &format!("%!{verb}(MISSING)");
            continue;
        };
        let (width, precision) = spec.split_once('.').unwrap_or((&spec, ""));
        // a pointer to a number or a truth is printed as one
        let inside = value.of.is_pointer() && !value.of.behind().is_struct();
        let shown = types::show(&value.json, value.of, inside);
        let body = match (verb, &value.json) {
            ('s', Value::String(text)) if value.of == Type::Bytes => {
                String::from_utf8_lossy(&types::unbase64(text)).into_owned()
            }
            ('s' | 'v', Value::String(text)) if !precision.is_empty() => {
                text.chars().take(precision.parse().unwrap_or(0)).collect()
            }
            ('q', Value::String(text)) => crate::quote(text),
            ('x', Value::Number(n)) => format!("{:x}", n.as_i64().unwrap_or(0)),
            ('d', Value::Number(n)) => n.to_string(),
            ('d', Value::String(_) | Value::Bool(_)) | ('s', Value::Number(_) | Value::Bool(_))
                if !matches!(value.of.behind(), Type::Duration | Type::Time) =>
            {
                format!("%!{verb}({}={shown})", value.type_name())
            }
            _ => shown,
        };
        let left = width.starts_with('-');
        let zero = width.starts_with('0');
        // Rust's formatter takes no greater width.
        let width = usize::from(width.trim_start_matches('-').parse::<u16>().unwrap_or(0));
        out += &match (left, zero) {
            (true, _) => format!("{body:<width$}"),
            (false, true) => format!("{body:0>width$}"),
            (false, false) => format!("{body:>width$}"),
        };
    }
    out
}

fn kind_word(value: &Value) -> &'static str {
    match value {
        Value::Null => "<nil>",
        Value::Bool(_) => "bool",
        Value::Number(n) if n.is_f64() => "float64",
        Value::Number(_) => "int",
        Value::String(_) => "string",
        Value::Array(_) => "[]interface {}",
        Value::Object(_) => "map[string]interface {}",
    }
}
