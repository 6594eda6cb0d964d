//! Go's `text/template` as docker uses it: in the client for `--format`, in a swarm for the values
//! of services and the contents of configs. Here: parsing.
//!
//! Fields, variables, literals, pipelines, `if`, `range`, `with`, `else`, comments and trimming.
//! **Left out:** what [`unmodelled`] finds; more than 100 levels of blocks, parentheses or fields.

mod eval;
mod functions;
mod gaps;
mod printf;
mod text;
pub mod types;
mod value;

use functions::{Function, Table};
pub use gaps::unmodelled;
use serde_json::Value;
pub use text::{go_duration, parse_duration, quote, quote_char, scaled};
use types::{Type, swarm};

/// The most blocks or parentheses within each other, and the most fields behind each other.
const DEEPEST: usize = 100;

/// Go's words for an expression that is too deep, which it says at a far greater depth.
fn shallow(depth: usize, line: usize) -> Result<(), String> {
    if depth > DEEPEST {
        return Err(format!("template: :{line}: max expression depth exceeded"));
    }
    Ok(())
}

/// What a template is executed on.
pub struct Data<'a> {
    /// The dot to begin with.
    pub root: &'a Value,
    /// What Go knows of it.
    pub kind: Kind,
}

/// How missing fields are spoken of.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// The headings of a table: functions leave them alone.
    Headers,
    /// A row of a list, of this Go type.
    Row(&'static str),
    /// A Go struct of this type.
    Struct(Type),
    /// The same where a map must have the key that is asked for, with SwarmKit's functions.
    Strict(Type),
    /// Raw JSON: maps.
    Raw,
}

impl Kind {
    /// The type of the dot to begin with.
    fn of(self) -> Type {
        match self {
            Self::Headers | Self::Raw | Self::Row("") => Type::Unknown,
            Self::Row(name) => types::opaque(name),
            Self::Struct(of) | Self::Strict(of) => of,
        }
    }
}

/// A parsed template.
#[derive(Clone, Debug, PartialEq)]
pub struct Template {
    nodes: Vec<Node>,
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Node {
    Text(String),
    Print(Pipe),
    If(Pipe, Vec<Node>, Vec<Node>),
    With(Pipe, Vec<Node>, Vec<Node>),
    Range(Pipe, Vec<Node>, Vec<Node>),
    /// `{{break}}`, else `{{continue}}`.
    Leave(bool),
}

/// `$a, $b := x | f y`.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Pipe {
    pub(crate) vars: Vec<String>,
    pub(crate) assign: bool,
    pub(crate) commands: Vec<Vec<Operand>>,
}

/// One word of a command, with where it stands (line, column) for error texts.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Operand {
    pub(crate) at: (usize, usize),
    pub(crate) text: String,
    pub(crate) term: Term,
    /// `.A.B` behind a variable, a parenthesis or the dot itself.
    pub(crate) fields: Vec<String>,
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Term {
    Dot,
    Nil,
    Var(String),
    Str(String),
    Number(Value),
    Bool(bool),
    Func(Function),
    Paren(Box<Pipe>),
}

impl Template {
    /// Parses; the error is Go's, `template: :1: unclosed action`.
    ///
    /// # Errors
    /// When it is no template.
    pub fn parse(source: &str) -> Result<Self, String> {
        Self::parse_with(source, functions::OF_CLIENT_20_10)
    }

    /// Like [`Self::parse`], with the functions of client 29.
    ///
    /// # Errors
    /// When it is no template.
    pub fn parse_29(source: &str) -> Result<Self, String> {
        Self::parse_with(source, functions::OF_CLIENT_29)
    }

    fn parse_with(source: &str, functions: &'static [Table]) -> Result<Self, String> {
        let mut parser = Parser { pieces: lex(source)?, at: 0, ranges: 0, depth: 0, functions };
        let (nodes, end) = parser.list()?;
        match end {
            End::Eof => Ok(Self { nodes }),
            End::Else(line, _) => Err(format!("template: :{line}: unexpected {{{{else}}}}")),
            End::Closed(line) => Err(format!("template: :{line}: unexpected {{{{end}}}}")),
        }
    }

    /// Executes; the error is Go's.
    ///
    /// # Errors
    /// When the data do not have what the template asks for.
    pub fn execute(&self, data: &Data<'_>) -> Result<String, String> {
        eval::execute(self, data)
    }
}

/// An error of a template that has a name.
#[must_use]
pub fn named(why: &str, name: &str) -> String {
    why.replacen("template: :", &format!("template: {name}:"), 1).replacen(
        "executing \"\"",
        &format!("executing \"{name}\""),
        1,
    )
}

/// Expands a text for a task (SwarmKit `template/expander.go`). A `payload`, the contents of a
/// config or a secret, may also ask for variables, secrets and configs, which `root` has under
/// `env`, `secret` and `config`.
///
/// # Errors
/// When the text is no template, or asks for what is not there.
pub fn expand(text: &str, root: &Value, payload: bool) -> Result<String, String> {
    if !text.contains("{{") {
        return Ok(text.to_owned());
    }
    let (functions, of) = match payload {
        true => (functions::OF_PAYLOAD, Type::Pointer(&swarm::PAYLOAD_CONTEXT)),
        false => (functions::OF_SPEC, Type::Pointer(&swarm::CONTEXT)),
    };
    let done = Template::parse_with(text, functions)
        .and_then(|template| template.execute(&Data { root, kind: Kind::Strict(of) }));
    done.map_err(|why| named(&why, "expansion"))
}

/// Text or an action's tokens.
#[derive(Clone, Debug)]
enum Piece {
    Text(String),
    Action(usize, Vec<Token>),
}

#[derive(Clone, Debug, PartialEq)]
struct Token {
    at: (usize, usize),
    text: String,
    /// Blank before it: `a .B` is two operands, `a.B` one.
    spaced: bool,
}

fn lex(source: &str) -> Result<Vec<Piece>, String> {
    let mut pieces = Vec::new();
    let mut rest = source;
    let mut offset = 0;
    while let Some(open) = rest.find("{{") {
        let (text, tail) = rest.split_at(open);
        let inner_at = offset + open + 2;
        let inner = tail.get(2..).unwrap_or("");
        let Some(close) = find_close(inner) else {
            // what is wrong inside is said first
            tokens(source, inner_at, inner)?;
            return Err(format!("template: :{}: unclosed action", line_of(source, inner_at)));
        };
        let mut action = inner.get(..close).unwrap_or("");
        let mut text = text.to_owned();
        let mut start = inner_at;
        if let Some(trimmed) =
            action.strip_prefix('-').filter(|t| t.starts_with(char::is_whitespace))
        {
            text.truncate(text.trim_end().len());
            action = trimmed;
            start += 1;
        }
        let mut after = inner.get(close + 2..).unwrap_or("");
        let mut skipped = 0;
        if let Some(trimmed) = action.strip_suffix('-').filter(|t| t.ends_with(char::is_whitespace))
        {
            action = trimmed;
            skipped = after.len() - after.trim_start().len();
            after = after.trim_start();
        }
        if !text.is_empty() {
            pieces.push(Piece::Text(text));
        }
        if !action.trim_start().starts_with("/*") {
            let line = line_of(source, inner_at);
            pieces.push(Piece::Action(line, tokens(source, start, action)?));
        }
        offset = inner_at + close + 2 + skipped;
        rest = after;
    }
    if !rest.is_empty() {
        pieces.push(Piece::Text(rest.to_owned()));
    }
    Ok(pieces)
}

/// Where `}}` closes an action, not looking inside strings.
fn find_close(text: &str) -> Option<usize> {
    let mut quote = None;
    let mut escaped = false;
    for (at, c) in text.char_indices() {
        match quote {
            Some(_) if escaped => escaped = false,
            Some('"') if c == '\\' => escaped = true,
            Some(q) if c == q => quote = None,
            Some(_) => {}
            None if matches!(c, '"' | '`' | '\'') => quote = Some(c),
            None if text.get(at..).is_some_and(|t| t.starts_with("}}")) => return Some(at),
            None => {}
        }
    }
    None
}

fn line_of(source: &str, offset: usize) -> usize {
    1 + source.get(..offset).unwrap_or("").matches('\n').count()
}

fn tokens(source: &str, start: usize, action: &str) -> Result<Vec<Token>, String> {
    let mut tokens: Vec<Token> = Vec::new();
    let place = |at: usize| {
        let head = source.get(..start + at).unwrap_or("");
        let column = head.len() - head.rfind('\n').map_or(0, |k| k + 1);
        (line_of(source, start + at), column)
    };
    let mut spaced = true;
    let mut at = 0;
    while let Some(c) = action.get(at..).and_then(|t| t.chars().next()) {
        if c.is_whitespace() {
            spaced = true;
            at += c.len_utf8();
            continue;
        }
        let rest = action.get(at..).unwrap_or("");
        let len = token_len(rest, c).ok_or_else(|| {
            let line = place(at).0;
            match c {
                '"' | '`' => format!("template: :{line}: unterminated quoted string"),
                '\'' => format!("template: :{line}: unterminated character constant"),
                c => {
                    let place = if tokens.is_empty() { "command" } else { "operand" };
                    format!("template: :{line}: unexpected \"{c}\" in {place}")
                }
            }
        })?;
        // a name ends at a blank or a sign that may follow one (`atTerminator`)
        let next = rest.get(len..).and_then(|tail| tail.chars().next());
        let name = c.is_alphabetic() || matches!(c, '.' | '$' | '_') && len > 1;
        if let Some(odd) = next.filter(|n| name && !n.is_whitespace() && !".,|:)(".contains(*n)) {
            let (line, code) = (place(at).0, u32::from(odd));
            return Err(format!("template: :{line}: bad character U+{code:04X} '{odd}'"));
        }
        let text = rest.get(..len).unwrap_or("").to_owned();
        tokens.push(Token { at: place(at), text, spaced });
        spaced = false;
        at += len;
    }
    Ok(tokens)
}

fn token_len(rest: &str, first: char) -> Option<usize> {
    let word = |from: usize| {
        let tail = rest.get(from..).unwrap_or("");
        from + tail.find(|c: char| !c.is_alphanumeric() && c != '_').unwrap_or(tail.len())
    };
    let digits = rest.trim_start_matches(['-', '+', '.']);
    match first {
        '0'..='9' | '-' | '+' | '.' if digits.starts_with(|c: char| c.is_ascii_digit()) => {
            let exponent = !digits.starts_with("0x");
            let mut before = first;
            let ends = |c: char| {
                let signed = exponent && matches!(before, 'e' | 'E') && matches!(c, '-' | '+');
                before = c;
                !(signed || c.is_alphanumeric() || matches!(c, '_' | '.'))
            };
            let from = rest.len() - digits.len();
            Some(from + digits.find(ends).unwrap_or(digits.len()))
        }
        '.' | '$' => Some(word(1)),
        '|' | '(' | ')' | ',' => Some(1),
        '=' => Some(1),
        ':' if rest.starts_with(":=") => Some(2),
        '"' | '\'' => {
            let mut escaped = false;
            for (at, c) in rest.char_indices().skip(1) {
                match c {
                    _ if escaped => escaped = false,
                    '\\' => escaped = true,
                    c if c == first => return Some(at + 1),
                    _ => {}
                }
            }
            None
        }
        '`' => rest.get(1..)?.find('`').map(|at| at + 2),
        '-' | '+' if rest.len() > 1 => Some(word(1)),
        c if c.is_alphanumeric() || c == '_' => Some(word(0)),
        _ => None,
    }
}

struct Parser {
    pieces: Vec<Piece>,
    at: usize,
    /// How many `range` are open.
    ranges: u32,
    /// How many blocks of any kind are open.
    depth: usize,
    functions: &'static [Table],
}

enum End {
    Eof,
    Else(usize, Vec<Token>),
    Closed(usize),
}

impl Parser {
    fn list(&mut self) -> Result<(Vec<Node>, End), String> {
        let mut nodes = Vec::new();
        while let Some(piece) = self.pieces.get(self.at).cloned() {
            self.at += 1;
            let (line, tokens) = match piece {
                Piece::Text(text) => {
                    nodes.push(Node::Text(text));
                    continue;
                }
                Piece::Action(line, tokens) => (line, tokens),
            };
            let word = tokens.first().map_or("", |token| token.text.as_str());
            let rest = tokens.get(1..).unwrap_or(&[]);
            match word {
                "end" => return Ok((nodes, End::Closed(line))),
                "else" => return Ok((nodes, End::Else(line, rest.to_vec()))),
                "if" | "with" | "range" => nodes.push(self.control(word, line, rest)?),
                "break" | "continue" if rest.is_empty() => {
                    if self.ranges == 0 {
                        return Err(format!(
                            "template: :{line}: {{{{{word}}}}} outside {{{{range}}}}"
                        ));
                    }
                    nodes.push(Node::Leave(word == "break"));
                }
                "" => return Err(format!("template: :{line}: missing value for command")),
                _ => nodes.push(Node::Print(self.pipe(&tokens, line, "command")?)),
            }
        }
        Ok((nodes, End::Eof))
    }

    fn control(&mut self, word: &str, line: usize, tokens: &[Token]) -> Result<Node, String> {
        let unexpected = || format!("template: :{line}: unexpected EOF");
        let pipe = self.pipe(tokens, line, word)?;
        self.depth += 1;
        shallow(self.depth, line)?;
        let inside = u32::from(word == "range");
        self.ranges += inside;
        let (body, end) = self.list()?;
        self.ranges -= inside;
        let mut other = Vec::new();
        match end {
            End::Closed(_) => {}
            End::Else(line, rest) => match rest.split_first() {
                // {{else if x}} … {{end}} is an if inside the else with the same end
                Some((token, rest)) if token.text == "if" => {
                    other.push(self.control("if", line, rest)?);
                }
                Some(_) | None => {
                    let (nodes, end) = self.list()?;
                    other = nodes;
                    if !matches!(end, End::Closed(_)) {
                        return Err(unexpected());
                    }
                }
            },
            End::Eof => return Err(unexpected()),
        }
        self.depth -= 1;
        Ok(match word {
            "if" => Node::If(pipe, body, other),
            "with" => Node::With(pipe, body, other),
            _ => Node::Range(pipe, body, other),
        })
    }

    fn pipe(&self, tokens: &[Token], line: usize, context: &str) -> Result<Pipe, String> {
        let mut cursor = Cursor { tokens, at: 0, line, depth: 0, functions: self.functions };
        let pipe = cursor.pipe(context)?;
        match cursor.peek() {
            None => Ok(pipe),
            Some(token) => {
                let context =
                    if matches!(token.text.as_str(), "," | "=") { "operand" } else { context };
                Err(format!("template: :{line}: unexpected {:?} in {context}", token.text))
            }
        }
    }
}

struct Cursor<'a> {
    tokens: &'a [Token],
    at: usize,
    line: usize,
    /// How many parentheses are open.
    depth: usize,
    functions: &'static [Table],
}

impl Cursor<'_> {
    fn peek(&self) -> Option<&Token> {
        self.tokens.get(self.at)
    }

    fn pipe(&mut self, context: &str) -> Result<Pipe, String> {
        let mut pipe = Pipe { vars: Vec::new(), assign: false, commands: Vec::new() };
        let mark = self.at;
        while let Some(token) = self.peek().filter(|t| t.text.starts_with('$')) {
            pipe.vars.push(token.text.clone());
            self.at += 1;
            match self.peek().map(|t| t.text.as_str()) {
                Some(",") => self.at += 1,
                Some(":=") => {
                    self.at += 1;
                    break;
                }
                Some("=") => {
                    pipe.assign = true;
                    self.at += 1;
                    break;
                }
                Some(_) | None => {
                    pipe.vars.clear();
                    self.at = mark;
                    break;
                }
            }
        }
        loop {
            let command = self.command()?;
            if command.is_empty() {
                return Err(format!("template: :{}: missing value for {context}", self.line));
            }
            pipe.commands.push(command);
            match self.peek().map(|t| t.text.as_str()) {
                Some("|") => self.at += 1,
                Some(_) | None => return Ok(pipe),
            }
        }
    }

    fn command(&mut self) -> Result<Vec<Operand>, String> {
        let mut operands: Vec<Operand> = Vec::new();
        while let Some(token) = self.peek().cloned() {
            if matches!(token.text.as_str(), "|" | ")" | "," | ":=" | "=") {
                break;
            }
            self.at += 1;
            operands.push(self.operand(token)?);
        }
        Ok(operands)
    }

    fn operand(&mut self, token: Token) -> Result<Operand, String> {
        let mut operand =
            Operand { at: token.at, text: token.text.clone(), term: Term::Dot, fields: Vec::new() };
        let (line, start) = (self.line, self.at.saturating_sub(1));
        match token.text.chars().next() {
            Some('.') if token.text.as_bytes().get(1).is_some_and(u8::is_ascii_digit) => {
                operand.term = Term::Number(number(&token.text).unwrap_or_default());
            }
            Some('.') if token.text.len() > 1 => {
                operand.fields.push(token.text.get(1..).unwrap_or("").to_owned());
            }
            Some('.') => {}
            Some('$') => operand.term = Term::Var(token.text.clone()),
            Some('"') => {
                let text = unquote(&token.text)
                    .ok_or_else(|| format!("template: :{line}: invalid syntax"))?;
                operand.term = Term::Str(text);
            }
            Some('`') => {
                operand.term = Term::Str(token.text.trim_matches('`').to_owned());
            }
            Some('(') => {
                self.depth += 1;
                shallow(self.depth, line)?;
                let inner = self.pipe("parenthesized pipeline")?;
                self.depth -= 1;
                match self.peek() {
                    Some(close) if close.text == ")" => self.at += 1,
                    Some(_) | None => {
                        return Err(format!("template: :{line}: unclosed left paren"));
                    }
                }
                let words = self.tokens.get(start..self.at).unwrap_or_default().iter();
                operand.text = words
                    .map(|t| if t.spaced { format!(" {}", t.text) } else { t.text.clone() })
                    .collect::<String>()
                    .trim_start()
                    .to_owned();
                operand.term = Term::Paren(Box::new(inner));
            }
            Some(c) if c.is_ascii_digit() || matches!(c, '-' | '+' | '\'') => {
                operand.term = Term::Number(number(&token.text).ok_or_else(|| {
                    format!("template: :{line}: bad number syntax: {:?}", token.text)
                })?);
            }
            Some(_) => {
                operand.term = match token.text.as_str() {
                    "true" => Term::Bool(true),
                    "false" => Term::Bool(false),
                    "nil" => Term::Nil,
                    name => Term::Func(Function::named(name, self.functions).ok_or_else(|| {
                        format!("template: :{line}: function {name:?} not defined")
                    })?),
                }
            }
            None => return Err(format!("template: :{line}: missing value for command")),
        }
        let mut first = true;
        while let Some(next) = self.peek().filter(|t| !t.spaced && t.text.len() > 1) {
            let Some(field) = next.text.strip_prefix('.') else { break };
            if first {
                operand.at = next.at;
                first = false;
            }
            operand.fields.push(field.to_owned());
            shallow(operand.fields.len(), line)?;
            operand.text += &next.text.clone();
            self.at += 1;
        }
        Ok(operand)
    }
}

/// Go's constants: `0x1F`, `0b11`, `017`, `1_000`, `1.5`, `1e3`, `'a'`.
fn number(text: &str) -> Option<Value> {
    if text.starts_with('\'') {
        return unquote(text)?.chars().next().map(|c| Value::from(u32::from(c)));
    }
    let plain = text.replace('_', "");
    let digits = plain.trim_start_matches(['-', '+']);
    let (radix, digits) = match digits.get(..2).map(str::to_ascii_lowercase).as_deref() {
        Some("0x") => (16, digits.get(2..)?),
        Some("0b") => (2, digits.get(2..)?),
        Some("0o") => (8, digits.get(2..)?),
        Some(_) if digits.starts_with('0') && digits.bytes().all(|b| b.is_ascii_digit()) => {
            (8, digits)
        }
        Some(_) | None => (10, digits),
    };
    let sign = if text.starts_with('-') { -1 } else { 1 };
    match i64::from_str_radix(digits, radix) {
        Ok(value) => Some(Value::from(sign * value)),
        Err(_) if radix == 10 => float(&plain).map(Value::from),
        Err(_) => None,
    }
}

/// A finite decimal number, with or without digits on both sides of its point.
#[must_use]
pub fn float(text: &str) -> Option<f64> {
    text.parse().ok().filter(|number: &f64| number.is_finite())
}

/// The text of a quoted constant, unless it has an escape that Go does not know.
fn unquote(text: &str) -> Option<String> {
    let mut bytes = Vec::new();
    let mut rest = text.get(1..text.len().checked_sub(1)?)?;
    while let Some((plain, escape)) = rest.split_once('\\') {
        bytes.extend(plain.bytes());
        rest = unescape(escape, &mut bytes)?;
    }
    bytes.extend(rest.bytes());
    Some(String::from_utf8_lossy(&bytes).into_owned())
}

/// Adds what the text behind a backslash stands for, and returns what follows the escape.
fn unescape<'t>(text: &'t str, bytes: &mut Vec<u8>) -> Option<&'t str> {
    let (letter, rest) = text.split_at_checked(1)?;
    if let Some(at) = "abfnrtv\\\"'".find(letter) {
        bytes.extend(b"\x07\x08\x0c\n\r\t\x0b\\\"'".get(at));
        return Some(rest);
    }
    let ((digits, rest), radix) = match letter {
        "x" => (rest.split_at_checked(2)?, 16),
        "u" => (rest.split_at_checked(4)?, 16),
        "U" => (rest.split_at_checked(8)?, 16),
        _ => (text.split_at_checked(3)?, 8),
    };
    let code = u32::from_str_radix(digits, radix).ok()?;
    match letter {
        "u" | "U" => bytes.extend(char::from_u32(code)?.to_string().bytes()),
        _ => bytes.push(code.try_into().ok()?),
    }
    Some(rest)
}
