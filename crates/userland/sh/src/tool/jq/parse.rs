//! Reads a filter of `jq`. Operators and keywords become calls under their own spelling.

use api::Complaint;
use serde_json::Value;

/// Bytes of a filter, and brackets within brackets: both bound the depth of what is read.
const MAX_BYTES: usize = 4_096;
const MAX_DEPTH: u32 = 60;

#[derive(Clone)]
pub(super) enum Expr {
    Value(Value),
    /// A function, a `$variable`, an operator or a keyword, with its arguments.
    Call(String, Vec<Expr>),
}

type Parsed = Result<Expr, Complaint>;

/// Operators from the loosest to the tightest. Longer ones stand before their beginnings.
const LEVELS: [&str; 9] =
    ["|", ",", "//", "|= += -= *= /= %= //= =", "or", "and", "== != <= >= < >", "+ -", "* / %"];
/// The level of a value in `{key: value}`, which a comma ends.
const MEMBER: usize = 2;

fn call(name: &str, args: Vec<Expr>) -> Expr {
    Expr::Call(name.to_owned(), args)
}

fn named(name: &str) -> Expr {
    call(name, Vec::new())
}

fn string(text: &str) -> Expr {
    Expr::Value(text.into())
}

pub(super) fn parse(text: &str) -> Parsed {
    if text.len() > MAX_BYTES {
        return api::lacking(api::note!("note.sh.script", most = format!("{MAX_BYTES} bytes")));
    }
    let mut parser = Parser { rest: text, depth: 0 };
    let filter = if parser.peek().is_empty() { named(".") } else { parser.level(0)? };
    if parser.peek().is_empty() { Ok(filter) } else { Err(parser.unexpected().into()) }
}

struct Parser<'a> {
    rest: &'a str,
    depth: u32,
}

const fn is_word(c: char) -> bool {
    c.is_ascii_alphanumeric() || c == '_'
}

impl<'a> Parser<'a> {
    /// The next token; of a string only its quote. Empty at the end.
    fn peek(&mut self) -> &'a str {
        self.rest = self.rest.trim_start();
        while self.rest.starts_with('#') {
            self.rest = self.rest.split_once('\n').map_or("", |(_, rest)| rest.trim_start());
        }
        let rest = self.rest;
        let mut chars = rest.chars();
        let (first, second) = (chars.next().unwrap_or(' '), chars.next().unwrap_or(' '));
        let behind = |skip: usize, goes_on: &dyn Fn(char) -> bool| {
            skip + rest.chars().skip(skip).take_while(|c| goes_on(*c)).count()
        };
        let length = if first.is_ascii_digit() || first == '.' && second.is_ascii_digit() {
            let plain = behind(0, &|c| c.is_ascii_digit() || c == '.');
            match rest.as_bytes().get(plain) {
                Some(b'e' | b'E') => behind(plain + 2, &|c| c.is_ascii_digit()),
                _ => plain,
            }
        } else if is_word(first) || "$@.".contains(first) && is_word(second) {
            behind(1, &is_word)
        } else if rest.starts_with("//=") {
            3
        } else if second == '=' && "|+-*/%=!<>".contains(first)
            || first == second && "/.".contains(first)
        {
            2
        } else {
            first.len_utf8()
        };
        rest.get(..length).unwrap_or(rest)
    }

    fn next(&mut self) -> &'a str {
        let token = self.peek();
        self.rest = self.rest.get(token.len()..).unwrap_or_default();
        token
    }

    fn eat(&mut self, token: &str) -> bool {
        self.peek() == token && !self.next().is_empty()
    }

    fn expect(&mut self, token: &str) -> Result<(), Complaint> {
        if self.eat(token) { Ok(()) } else { Err(self.unexpected().into()) }
    }

    fn unexpected(&mut self) -> String {
        let token = match self.peek() {
            "" => "$end".to_owned(),
            token => format!("'{token}'"),
        };
        format!("syntax error, unexpected {token} (Unix shell quoting issues?)")
    }

    /// A whole filter, and the token that closes it.
    fn until(&mut self, end: &str) -> Parsed {
        let inside = self.level(0)?;
        self.expect(end).map(|()| inside)
    }

    /// Operands joined by operators of this level or tighter ones.
    fn level(&mut self, least: usize) -> Parsed {
        self.depth += 1;
        if self.depth > MAX_DEPTH {
            return api::lacking(api::note!("note.sh.deep", most = MAX_DEPTH));
        }
        let mut left = self.operand()?;
        loop {
            let token = self.peek();
            let found = LEVELS.iter().position(|all| all.split(' ').any(|one| one == token));
            let Some(level) = found.filter(|level| *level >= least) else { break };
            self.next();
            left = join(token, left, self.level(level + 1)?);
        }
        self.depth -= 1;
        Ok(left)
    }

    fn operand(&mut self) -> Parsed {
        if self.eat("def") {
            let name = self.next();
            let head = call(name, self.arguments()?);
            self.expect(":")?;
            return Ok(call("def", vec![head, self.until(";")?, self.level(0)?]));
        }
        let term = self.term()?;
        if !self.eat("as") {
            return Ok(term);
        }
        let variable = self.variable()?;
        self.expect("|")?;
        Ok(call("as", vec![term, variable, self.level(0)?]))
    }

    fn variable(&mut self) -> Parsed {
        if self.peek().starts_with('$') {
            Ok(named(self.next()))
        } else {
            Err(self.unexpected().into())
        }
    }

    /// `(a; b)`, or nothing.
    fn arguments(&mut self) -> Result<Vec<Expr>, Complaint> {
        let mut args = Vec::new();
        while self.eat(if args.is_empty() { "(" } else { ";" }) {
            args.push(self.level(0)?);
        }
        if !args.is_empty() {
            self.expect(")")?;
        }
        Ok(args)
    }

    /// A value with its `.name`, `[…]` and `?`.
    fn term(&mut self) -> Parsed {
        let mut term = self.primary()?;
        loop {
            let token = self.peek();
            let (name, key) = match token {
                "?" => ("try", self.expect("?").map(|()| named("empty"))?),
                "[" => {
                    term = self.brackets(term)?;
                    continue;
                }
                "." => {
                    self.next();
                    if self.peek() == "[" {
                        continue;
                    }
                    self.expect("\"")?;
                    (".[k]", self.string("@text")?)
                }
                _ if is_field(token) => (".[k]", string(self.next().trim_start_matches('.'))),
                _ => return Ok(term),
            };
            term = call(name, vec![term, key]);
        }
    }

    fn brackets(&mut self, term: Expr) -> Parsed {
        self.next();
        if self.eat("]") {
            return Ok(call(".[]", vec![term]));
        }
        let from = if self.peek() == ":" { Expr::Value(Value::Null) } else { self.level(0)? };
        if !self.eat(":") {
            return self.expect("]").map(|()| call(".[k]", vec![term, from]));
        }
        let to = if self.eat("]") { Expr::Value(Value::Null) } else { self.until("]")? };
        // a slice is a key too, so that it can be part of a path
        Ok(call(".[k]", vec![term, call("{}", vec![string("start"), from, string("end"), to])]))
    }

    fn primary(&mut self) -> Parsed {
        const NO_NAMES: &str = "then elif else end as and or catch def label import include";
        if is_field(self.peek()) {
            return Ok(named("."));
        }
        let before = self.rest;
        Ok(match self.next() {
            "." if self.rest.starts_with('"') => {
                self.rest = before;
                named(".")
            }
            "." => named("."),
            ".." => named("recurse"),
            "(" => self.until(")")?,
            "[" if self.eat("]") => Expr::Value(Value::Array(Vec::new())),
            "[" => call("[]", vec![self.until("]")?]),
            "{" => self.object()?,
            "\"" => self.string("@text")?,
            "-" => call("-", vec![Expr::Value(0.into()), self.level(LEVELS.len())?]),
            "null" => Expr::Value(Value::Null),
            word @ ("true" | "false") => Expr::Value((word == "true").into()),
            "if" => self.branches()?,
            "try" => {
                let body = self.level(LEVELS.len())?;
                let catch =
                    if self.eat("catch") { self.level(LEVELS.len())? } else { named("empty") };
                call("try", vec![body, catch])
            }
            word @ ("reduce" | "foreach") => {
                // `term` alone counts no depth
                self.depth += 1;
                if self.depth > MAX_DEPTH {
                    return Err(self.unexpected().into());
                }
                let source = self.term()?;
                self.depth -= 1;
                self.expect("as")?;
                call(word, [vec![source, self.variable()?], self.arguments()?].concat())
            }
            format if format.starts_with('@') && self.eat("\"") => self.string(format)?,
            token => match token.parse::<f64>() {
                Ok(number) if !token.starts_with(char::is_alphabetic) => Expr::Value(number.into()),
                _ if token.ends_with(is_word) && !NO_NAMES.split(' ').any(|no| no == token) => {
                    call(token, self.arguments()?)
                }
                _ => {
                    self.rest = before;
                    return Err(self.unexpected().into());
                }
            },
        })
    }

    /// What follows `if`: conditions and their branches in turn, then the last branch.
    fn branches(&mut self) -> Parsed {
        let mut arms = vec![(self.until("then")?, self.level(0)?)];
        while self.eat("elif") {
            arms.push((self.until("then")?, self.level(0)?));
        }
        let last = if self.eat("else") { self.level(0)? } else { named(".") };
        self.expect("end")?;
        Ok(arms.into_iter().rfold(last, |other, (test, then)| call("if", vec![test, then, other])))
    }

    /// What follows `{`: keys and values in turn.
    fn object(&mut self) -> Parsed {
        let mut members = Vec::new();
        while !self.eat("}") {
            let token = self.peek();
            let key = if self.eat("(") {
                self.until(")")?
            } else if self.eat("\"") {
                self.string("@text")?
            } else if token.trim_start_matches('$').starts_with(is_word) {
                string(self.next().trim_start_matches('$'))
            } else {
                return Err(self.unexpected().into());
            };
            let value = if self.eat(":") {
                let mut value = self.level(MEMBER)?;
                while self.eat("|") {
                    value = join("|", value, self.level(MEMBER)?);
                }
                value
            } else if token.starts_with('$') {
                named(token)
            } else if let Expr::Value(_) = key {
                call(".[k]", vec![named("."), key.clone()])
            } else {
                return Err(self.unexpected().into());
            };
            members.extend([key, value]);
            if self.peek() != "}" {
                self.expect(",")?;
            }
        }
        Ok(call("{}", members))
    }

    /// What follows an opening quote. `format` is applied to each `\(…)`.
    fn string(&mut self, format: &str) -> Parsed {
        let mut whole: Option<Expr> = None;
        loop {
            let mut escaped = false;
            let end = self.rest.find(|c| {
                let ends = c == if escaped { '(' } else { '"' };
                escaped = c == '\\' && !escaped;
                ends
            });
            let (text, rest) = self.rest.split_at(end.unwrap_or(self.rest.len()));
            self.rest = rest;
            let goes_on = self.eat("(");
            if !goes_on {
                self.expect("\"")?;
            }
            let text = text.get(..text.len() - usize::from(goes_on)).unwrap_or_default();
            let text = text.replace('\n', "\\n").replace('\t', "\\t");
            let piece = super::json::one(&format!("\"{text}\"")).map_err(|_| "Invalid escape")?;
            let front = match whole {
                Some(front) => join("+", front, Expr::Value(piece)),
                None => Expr::Value(piece),
            };
            if !goes_on {
                return Ok(front);
            }
            whole = Some(join("+", front, join("|", self.until(")")?, named(format))));
        }
    }
}

fn is_field(token: &str) -> bool {
    token.strip_prefix('.').is_some_and(|name| name.starts_with(|c| is_word(c) && c > '9'))
}

fn join(operator: &str, left: Expr, right: Expr) -> Expr {
    match (operator, left) {
        (",", Expr::Call(name, mut items)) if name == "," => {
            items.push(right);
            Expr::Call(name, items)
        }
        // `a += b` is `b as $= | a |= . + $=`: the right side sees the whole input
        ("=" | "+=" | "-=" | "*=" | "/=" | "%=" | "//=", left) => {
            let new = match operator.trim_end_matches('=') {
                "" => named("$="),
                operator => call(operator, vec![named("."), named("$=")]),
            };
            call("as", vec![right, named("$="), call("|=", vec![left, new])])
        }
        (_, left) => call(operator, vec![left, right]),
    }
}
