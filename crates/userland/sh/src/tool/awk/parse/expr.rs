//! `awk`'s expressions, read from text.

use super::{Parser, Read};
use crate::tool::awk::value::{ONE, parse_number};
use crate::tool::awk::{Expr, unescaped};
use crate::tool::regex::{Regex, Syntax};

/// Names that awk has and the lab lacks.
#[rustfmt::skip] // one name a line would fill a page
const LACKING: &[&str] = &[
    "function", "func", "getline", "nextfile", "do", "RS", "ENVIRON", "ARGV", "ARGC", "OFMT",
    "CONVFMT", "IGNORECASE", "system", "close", "rand", "srand", "sqrt", "exp", "log", "sin", "cos",
    "atan2", "strftime", "systime", "gensub", "asort", "asorti", "fflush",
];

impl Parser {
    pub(super) fn list(&mut self, end: &str) -> Read<Vec<Expr>> {
        let kept = (self.no_in, self.no_greater);
        (self.no_in, self.no_greater) = (false, false);
        let mut out = Vec::new();
        if !self.eat(end) {
            loop {
                out.push(self.expr()?);
                if self.eat(end) {
                    break;
                }
                self.expect(",")?;
            }
        }
        (self.no_in, self.no_greater) = kept;
        Ok(out)
    }

    pub(super) fn expr(&mut self) -> Read<Expr> {
        self.nested(Self::assignment)
    }

    fn assignment(&mut self) -> Read<Expr> {
        let left = self.conditional()?;
        if !matches!(left, Expr::Var(_) | Expr::Field(_) | Expr::Index(..)) {
            return Ok(left);
        }
        self.blanks(false);
        for operator in ["+=", "-=", "*=", "/=", "%=", "^="] {
            if self.eat(operator) {
                let right = self.expr()?;
                return Ok(Expr::Assign(operator.into(), Box::new(left), Box::new(right)));
            }
        }
        if self.starts("=") && !self.starts("==") {
            self.at += 1;
            let right = self.expr()?;
            return Ok(Expr::Assign("=".into(), Box::new(left), Box::new(right)));
        }
        Ok(left)
    }

    fn conditional(&mut self) -> Read<Expr> {
        let condition = self.level(0)?;
        if !self.eat("?") {
            return Ok(condition);
        }
        let yes = self.expr()?;
        self.expect(":")?;
        let no = self.expr()?;
        Ok(Expr::Conditional(Box::new(condition), Box::new(yes), Box::new(no)))
    }

    fn level(&mut self, level: u32) -> Read<Expr> {
        let operators: &[&str] = match level {
            0 => &["||"],
            1 => &["&&"],
            2 => &["~", "!~"],
            3 => &["<=", ">=", "==", "!=", "<", ">"],
            4 => return self.concat(),
            5 => &["+", "-"],
            6 => &["*", "/", "%"],
            _ => return self.unary(),
        };
        let mut left = self.level(level + 1)?;
        'next: loop {
            self.blanks(false);
            if level == 2 && !self.no_in && self.word("in") {
                let array = self.name().ok_or("syntax error")?;
                self.count_operator()?;
                left = Expr::In(vec![left], array);
                continue;
            }
            for operator in operators {
                if *operator == ">" && self.no_greater {
                    continue;
                }
                let assigns = level >= 5 && self.peek(1) == Some('=');
                let steps = level == 5 && (self.starts("++") || self.starts("--"));
                if !assigns && !steps && self.eat(operator) {
                    self.count_operator()?;
                    self.blanks(true);
                    let right = self.level(level + 1)?;
                    left = match *operator {
                        "~" | "!~" => Expr::Match {
                            text: Box::new(left),
                            pattern: Box::new(right),
                            negated: *operator == "!~",
                        },
                        _ => Expr::Binary((*operator).into(), Box::new(left), Box::new(right)),
                    };
                    continue 'next;
                }
            }
            return Ok(left);
        }
    }

    /// Texts that stand side by side.
    fn concat(&mut self) -> Read<Expr> {
        let mut left = self.level(5)?;
        loop {
            self.blanks(false);
            let starts = match self.peek(0) {
                Some(c) if c.is_ascii_alphanumeric() || matches!(c, '_' | '"' | '$' | '(') => {
                    !self.starts("in ")
                }
                _ => false,
            };
            if !starts {
                return Ok(left);
            }
            self.count_operator()?;
            let right = self.level(5)?;
            left = Expr::Concat(Box::new(left), Box::new(right));
        }
    }

    fn unary(&mut self) -> Read<Expr> {
        self.blanks(false);
        for (sign, step) in [("++", ONE), ("--", -ONE)] {
            if self.eat(sign) {
                let target = self.nested(Self::unary)?;
                return Ok(Expr::Step(Box::new(target), step, false));
            }
        }
        if self.starts("!") && !self.starts("!~") && !self.starts("!=") {
            self.at += 1;
            return Ok(Expr::Not(Box::new(self.nested(Self::unary)?)));
        }
        if self.eat("-") {
            return Ok(Expr::Negative(Box::new(self.nested(Self::unary)?)));
        }
        if self.eat("+") {
            return self.nested(Self::unary);
        }
        let mut base = self.primary()?;
        for (sign, step) in [("++", ONE), ("--", -ONE)] {
            if matches!(base, Expr::Var(_) | Expr::Field(_) | Expr::Index(..)) && self.starts(sign)
            {
                self.at += 2;
                base = Expr::Step(Box::new(base), step, true);
            }
        }
        if self.eat("^") || self.eat("**") {
            let exponent = self.nested(Self::unary)?;
            return Ok(Expr::Binary("^".into(), Box::new(base), Box::new(exponent)));
        }
        Ok(base)
    }

    fn primary(&mut self) -> Read<Expr> {
        self.blanks(false);
        match self.peek(0) {
            Some('$') => {
                self.at += 1;
                let n = if self.peek(0) == Some('+') {
                    self.nested(Self::unary)?
                } else {
                    self.nested(Self::primary)?
                };
                Ok(Expr::Field(Box::new(n)))
            }
            Some('"') => {
                self.at += 1;
                Ok(Expr::Text(self.string()?))
            }
            Some('/') => {
                self.at += 1;
                let mut text = String::new();
                loop {
                    let c = self.peek(0).ok_or("unterminated regexp")?;
                    self.at += 1;
                    match c {
                        '/' => break,
                        '\\' if self.peek(0) == Some('/') => {
                            text.push('/');
                            self.at += 1;
                        }
                        '\\' if self.peek(0) == Some('\\') => {
                            text.push_str("\\\\");
                            self.at += 1;
                        }
                        c => text.push(c),
                    }
                }
                Ok(Expr::Regex(Regex::of(Syntax::Awk, &text, false)?))
            }
            Some('(') => {
                self.at += 1;
                let mut list = self.list(")")?;
                if list.len() > 1 && self.word("in") {
                    let array = self.name().ok_or("syntax error")?;
                    return Ok(Expr::In(list, array));
                }
                // a parenthesised value is no target of an assignment
                list.pop().filter(|_| list.is_empty()).ok_or_else(|| "syntax error".into())
            }
            Some(c) if c.is_ascii_digit() || c == '.' => {
                let rest: String = self.chars.iter().skip(self.at).take(60).collect();
                let (value, used) = parse_number(&rest).ok_or("syntax error")?;
                self.at += used;
                Ok(Expr::Number(value))
            }
            _ => {
                let name = self.name().ok_or("syntax error")?;
                const FUNCTIONS: &[&str] = &[
                    "length", "substr", "index", "match", "toupper", "tolower", "int", "sprintf",
                    "sub", "gsub", "split",
                ];
                if LACKING.contains(&name.as_str()) {
                    return api::lacking(&name);
                }
                if FUNCTIONS.contains(&name.as_str()) {
                    let args = if self.peek(0) == Some('(') {
                        self.at += 1;
                        self.list(")")?
                    } else {
                        Vec::new()
                    };
                    return Ok(Expr::Call(name, args));
                }
                if self.peek(0) == Some('[') {
                    self.at += 1;
                    return Ok(Expr::Index(name, self.list("]")?));
                }
                if self.peek(0) == Some('(') {
                    return Err(format!("function `{name}' not defined").into());
                }
                Ok(Expr::Var(name))
            }
        }
    }

    fn string(&mut self) -> Read<String> {
        let mut out = String::new();
        loop {
            let c = self.peek(0).ok_or("unterminated string")?;
            self.at += 1;
            match c {
                '"' => return Ok(unescaped(&out)),
                '\\' => {
                    out.extend([c, self.peek(0).ok_or("unterminated string")?]);
                    self.at += 1;
                }
                c => out.push(c),
            }
        }
    }
}
