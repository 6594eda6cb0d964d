//! `$(( … ))`: whole numbers, C's operators in C's order, assignments.

use super::array::Key;
use super::env::Env;
use api::Complaint;

/// Binary operators and how strongly they bind. A longer one stands before its beginning.
#[rustfmt::skip] // one operator a line would fill half a page
const OPERATORS: &[(&str, u8)] = &[
    ("||", 1), ("&&", 2), ("==", 6), ("!=", 6), ("<=", 7), (">=", 7), ("<<", 8), (">>", 8),
    ("**", 11), ("|", 3), ("^", 4), ("&", 5), ("<", 7), (">", 7), ("+", 9), ("-", 9), ("*", 10),
    ("/", 10), ("%", 10),
];

/// The operators that `=` may follow.
const ASSIGNING: &[&str] = &["", "+", "-", "*", "/", "%", "<<", ">>", "&", "|", "^"];

/// Brackets, operators and variables inside each other: each takes room on the stack.
const MAX_DEPTH: u32 = 100;
/// The bytes of variables that one expression may read: each may name the next one twice.
const MAX_READ: usize = 100_000;

/// A carriage return is no blank.
const BLANKS: [char; 3] = [' ', '\t', '\n'];

type Computed = Result<i64, Complaint>;

/// The value of an expression.
pub(crate) fn evaluate(text: &str, env: &mut Env) -> Computed {
    Parser::new(text, env, 0, &mut 0).whole()
}

/// Why an expression has no value, for a tool that has its own words for that.
pub(crate) enum Mistake {
    DivisionByZero,
    Other,
}

/// Like [`evaluate`], for an expression of numbers alone.
pub(crate) fn of_numbers(text: &str, env: &mut Env) -> Result<i64, Mistake> {
    let read = &mut 0;
    let mut parser = Parser::new(text, env, 0, read);
    parser.whole().map_err(|_| parser.mistake)
}

struct Parser<'a> {
    text: &'a str,
    at: usize,
    env: &'a mut Env,
    depth: u32,
    read: &'a mut usize,
    /// The side of `&&`, `||` or `?:` that is read now does not count, and changes nothing.
    unused: bool,
    /// What is wrong, if reading has failed.
    mistake: Mistake,
}

/// A variable, or one of its elements.
type Target<'a> = (&'a str, Option<Key>);

impl<'a> Parser<'a> {
    const fn new(text: &'a str, env: &'a mut Env, depth: u32, read: &'a mut usize) -> Self {
        Self { text, at: 0, env, depth, read, unused: false, mistake: Mistake::Other }
    }

    fn rest(&self) -> &'a str {
        self.text.get(self.at..).unwrap_or("")
    }

    fn blanks(&mut self) {
        let rest = self.rest();
        self.at += rest.len() - rest.trim_start_matches(BLANKS).len();
    }

    fn eat(&mut self, what: &str) -> bool {
        let found = self.rest().starts_with(what);
        if found {
            self.at += what.len();
            self.blanks();
        }
        found
    }

    fn error(&self) -> String {
        let token = self.rest();
        format!("{}: syntax error in expression (error token is \"{token}\")", self.text)
    }

    fn no_operand(&self) -> Complaint {
        let (text, rest) = (self.text, self.rest());
        if self.env.kind == crate::Kind::Dash {
            return format!("arithmetic expression: expecting primary: \"{text}\"").into();
        }
        format!("{text}: syntax error: operand expected (error token is \"{rest}\")").into()
    }

    fn name(&mut self) -> Option<&'a str> {
        let rest = self.rest();
        let end = rest.find(|c: char| !c.is_ascii_alphanumeric() && c != '_').unwrap_or(rest.len());
        let name = rest.get(..end)?;
        if name.is_empty() || name.starts_with(|c: char| c.is_ascii_digit()) {
            return None;
        }
        self.at += end;
        Some(name)
    }

    fn whole(&mut self) -> Computed {
        self.blanks();
        if self.rest().is_empty() {
            return Ok(0);
        }
        let value = self.list()?;
        if self.rest().is_empty() { Ok(value) } else { Err(self.error().into()) }
    }

    fn list(&mut self) -> Computed {
        let mut value = self.conditional()?;
        while self.eat(",") {
            value = self.conditional()?;
        }
        Ok(value)
    }

    /// Reads an operand one level further down; `used` says whether its value counts.
    fn inner(&mut self, used: bool, read: impl FnOnce(&mut Self) -> Computed) -> Computed {
        if self.depth >= MAX_DEPTH {
            return api::lacking(crate::parse::deeper_than(MAX_DEPTH));
        }
        let before = (self.depth, self.unused);
        (self.depth, self.unused) = (self.depth + 1, self.unused || !used);
        let value = read(self);
        (self.depth, self.unused) = before;
        value
    }

    fn target(&mut self) -> Result<Option<Target<'a>>, Complaint> {
        let Some(name) = self.name() else { return Ok(None) };
        let key = if self.env.kind != crate::Kind::Bash || !self.eat("[") {
            None
        } else if self.env.array(name).associative {
            let key = self.rest().split(']').next().unwrap_or_default();
            self.at += key.len();
            Some(Key::Name(key.trim_matches('\'').to_owned()))
        } else {
            let number = self.inner(true, Self::list)?;
            Some(self.env.numbered(name, if self.unused { 0 } else { number })?)
        };
        if key.is_some() && !self.eat("]") {
            return Err(self.error().into());
        }
        self.blanks();
        Ok(Some((name, key)))
    }

    /// The text of a variable is an expression itself.
    fn variable(&mut self, (name, key): &Target<'_>) -> Computed {
        if *name == "RANDOM" && self.env.seeded && !self.unused {
            self.env.draw();
        }
        let text = match key {
            _ if self.unused => None,
            Some(key) => self.env.element(name, key),
            None => self.env.param(name),
        };
        let text = text.unwrap_or_default();
        if let (Ok(number), false) = (text.parse(), text.starts_with('0')) {
            return Ok(number);
        }
        *self.read += text.len();
        if self.depth >= MAX_DEPTH || *self.read > MAX_READ {
            let why = "expression recursion level exceeded";
            return Err(format!("{name}: {why} (error token is \"{name}\")").into());
        }
        let (env, read, depth) = (&mut *self.env, &mut *self.read, self.depth + 1);
        Parser::new(&text, env, depth, read).whole()
    }

    fn store(&mut self, (name, key): Target<'_>, value: i64) -> Computed {
        if !self.unused {
            self.env.store(name, key, value.to_string())?;
        }
        Ok(value)
    }

    fn conditional(&mut self) -> Computed {
        let condition = self.binary(0)?;
        if !self.eat("?") {
            return Ok(condition);
        }
        let yes = self.inner(condition != 0, Self::list)?;
        if !self.eat(":") {
            return Err(self.error().into());
        }
        let no = self.inner(condition == 0, Self::conditional)?;
        Ok(if condition != 0 { yes } else { no })
    }

    /// Operands and the operators between them that bind more strongly than `above`.
    fn binary(&mut self, above: u8) -> Computed {
        let mut left = self.unary()?;
        loop {
            let rest = self.rest();
            let next = OPERATORS.iter().find(|(operator, _)| rest.starts_with(operator));
            let Some(&(operator, strength)) = next.filter(|(_, strength)| *strength > above) else {
                return Ok(left);
            };
            if operator == "**" && self.env.kind == crate::Kind::Dash {
                return Err(self.no_operand());
            }
            self.eat(operator);
            let decided = operator == "&&" && left == 0 || operator == "||" && left != 0;
            // only powers bind to the right
            let above = strength - u8::from(operator == "**");
            let right = self.inner(!decided, |parser| parser.binary(above))?;
            left = self.apply(operator, left, right)?;
        }
    }

    fn unary(&mut self) -> Computed {
        let start = self.at;
        if let Some(step) = self.step() {
            if let Some(target) = self.target()? {
                let value = self.variable(&target)?.wrapping_add(step);
                return self.store(target, value);
            }
            self.at = start;
        }
        if let Some(sign) = ["-", "+", "!", "~"].into_iter().find(|sign| self.eat(sign)) {
            let value = self.inner(true, Self::unary)?;
            return Ok(match sign {
                "-" => value.wrapping_neg(),
                "!" => i64::from(value == 0),
                "~" => !value,
                _ => value,
            });
        }
        if self.eat("(") {
            let value = self.inner(true, Self::list)?;
            return if self.eat(")") { Ok(value) } else { Err(self.error().into()) };
        }
        match self.target()? {
            Some(target) => self.named(target),
            None => self.number(),
        }
    }

    /// `++` or `--`, which dash reads as two signs.
    fn step(&mut self) -> Option<i64> {
        if self.env.kind == crate::Kind::Dash {
            return None;
        }
        [("++", 1), ("--", -1)].into_iter().find(|(sign, _)| self.eat(sign)).map(|(_, step)| step)
    }

    /// A variable with what may follow it: an assignment, `++` or `--`.
    fn named(&mut self, target: Target<'_>) -> Computed {
        let rest = self.rest();
        let assigns = |operator: &&&str| {
            let behind = rest.strip_prefix(**operator);
            behind.is_some_and(|it| it.starts_with('=') && !it.starts_with("=="))
        };
        let Some(operator) = ASSIGNING.iter().find(assigns) else {
            let value = self.variable(&target)?;
            if let Some(step) = self.step() {
                self.store(target, value.wrapping_add(step))?;
            }
            return Ok(value);
        };
        self.at += operator.len();
        self.eat("=");
        let left = if operator.is_empty() { None } else { Some(self.variable(&target)?) };
        let right = self.inner(true, Self::conditional)?;
        let value = left.map_or(Ok(right), |left| self.apply(operator, left, right))?;
        self.store(target, value)
    }

    fn number(&mut self) -> Computed {
        let rest = self.rest();
        let end = rest.find(|c: char| !c.is_ascii_alphanumeric() && c != '#').unwrap_or(rest.len());
        let word = rest.get(..end).unwrap_or("");
        if word.is_empty() {
            return Err(self.no_operand());
        }
        let wrong = |why: &str| format!("{word}: {why} (error token is \"{word}\")");
        let (base, digits) = match (word.split_once('#'), word.split_at_checked(2)) {
            (Some((base, digits)), _) => (base.parse().unwrap_or(0), digits),
            (None, Some(("0x" | "0X", digits))) => (16, digits),
            (None, _) => (if word.starts_with('0') { 8 } else { 10 }, word),
        };
        match base {
            2..=36 => {}
            37..=64 => return api::lacking(word),
            _ => return Err(wrong("invalid arithmetic base").into()),
        }
        let mut value = 0_i64;
        for c in digits.chars() {
            let digit = c.to_digit(base).ok_or_else(|| wrong("value too great for base"))?;
            value = value.wrapping_mul(base.into()).wrapping_add(digit.into());
        }
        self.at += end;
        self.blanks();
        Ok(value)
    }

    fn apply(&mut self, operator: &str, left: i64, right: i64) -> Computed {
        if self.unused {
            return Ok(0);
        }
        if matches!(operator, "/" | "%") && right == 0 {
            self.mistake = Mistake::DivisionByZero;
            return Err(format!("{}: division by 0 (error token is \"{right}\")", self.text).into());
        }
        let shift = u32::try_from(right & 63).unwrap_or(0);
        Ok(match operator {
            "||" => i64::from(left != 0 || right != 0),
            "&&" => i64::from(left != 0 && right != 0),
            "|" => left | right,
            "^" => left ^ right,
            "&" => left & right,
            "==" => i64::from(left == right),
            "!=" => i64::from(left != right),
            "<=" => i64::from(left <= right),
            ">=" => i64::from(left >= right),
            "<" => i64::from(left < right),
            ">" => i64::from(left > right),
            "<<" => left.wrapping_shl(shift),
            ">>" => left.wrapping_shr(shift),
            "**" => match u32::try_from(right) {
                Ok(exponent) => left.wrapping_pow(exponent),
                Err(_) => return Err(format!("{}: exponent less than 0", self.text).into()),
            },
            "+" => left.wrapping_add(right),
            "-" => left.wrapping_sub(right),
            "*" => left.wrapping_mul(right),
            "/" => left.wrapping_div(right),
            _ => left.wrapping_rem(right),
        })
    }
}
