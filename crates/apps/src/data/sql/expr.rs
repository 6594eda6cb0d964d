//! Expressions, evaluated while they are read.
//!
//! A value has no type: texts that look like numbers are compared as numbers.

use super::table::{Cell, Row, Table};
use super::{HOST, NAME, SIZE_LIMIT, Sql};
use crate::data::lex::{self, Class};
use std::cmp::Ordering;

const DEPTH_LIMIT: u32 = 40;

pub(super) const AGGREGATES: &str = "count sum avg min max";

/// Operators by how tightly they bind.
const OPERATORS: [&str; 5] =
    ["or", "and", "= <> != < > <= >= is not like ilike in between", "+ - ||", "* / % ::"];

/// The rows that an expression sees: one, or a group. Without any, all columns are NULL.
#[derive(Clone, Copy)]
pub(super) struct Scope<'s>(pub(super) &'s Table, pub(super) &'s [&'s Row]);

pub(super) fn number(text: &str) -> Option<f64> {
    text.trim().parse().ok().filter(|number: &f64| number.is_finite())
}

pub(super) fn with_decimals(number: f64, decimals: usize) -> String {
    let scale = 10f64.powi(decimals.min(16) as i32);
    // a half such as that of 1.005 lies just below itself as a binary number
    let rounded = (number * scale * (1.0 + f64::EPSILON)).round() / scale;
    format!("{:.*}", decimals.min(16), rounded + 0.0)
}

fn decimals(text: &str) -> usize {
    text.split_once('.').map_or(0, |(_, digits)| digits.len())
}

pub(super) fn is_true(cell: &Cell) -> bool {
    cell.as_deref().is_some_and(|text| !matches!(text, "" | "f" | "0"))
}

impl Sql<'_, '_, '_> {
    /// Orders two values. NULL is the greatest in postgres and the least in mysql.
    pub(super) fn compare(&self, one: &Cell, other: &Cell) -> Ordering {
        let (Some(one), Some(other)) = (one, other) else {
            let order = one.is_some().cmp(&other.is_some());
            return if self.is_mysql { order } else { order.reverse() };
        };
        match number(one).zip(number(other)) {
            Some((one, other)) => one.total_cmp(&other),
            None if self.is_mysql => one.to_lowercase().cmp(&other.to_lowercase()),
            None => one.to_lowercase().cmp(&other.to_lowercase()).then(other.cmp(one)),
        }
    }

    pub(super) fn truth(&self, is_true: bool) -> Cell {
        Some(if self.is_mysql { ["0", "1"] } else { ["f", "t"] }[usize::from(is_true)].to_owned())
    }

    /// Counts work against the statement's fuel.
    pub(super) fn burn(&mut self, steps: usize) -> Result<(), String> {
        self.fuel = self.fuel.saturating_sub(steps);
        if self.fuel == 0 { Err(self.unmodelled("comando tão demorado")) } else { Ok(()) }
    }

    pub(super) fn expr(&mut self, scope: Scope<'_>) -> Result<Cell, String> {
        self.operation(scope, 0)
    }

    /// The value of an expression that a table keeps as text.
    pub(super) fn stored(&mut self, source: &str) -> Result<Cell, String> {
        let tokens = lex::tokens(source, self.run.kind).collect();
        let outer = (std::mem::replace(&mut self.tokens, tokens), std::mem::take(&mut self.at));
        let value = self.expr(Scope(&Table::default(), &[]));
        (self.tokens, self.at) = outer;
        value
    }

    /// Reads expressions up to a closing bracket.
    fn list(&mut self, scope: Scope<'_>) -> Result<Vec<Cell>, String> {
        let mut values = Vec::new();
        while !self.eat(")") {
            if !values.is_empty() {
                self.expect(",")?;
            }
            values.push(self.expr(scope)?);
        }
        Ok(values)
    }

    fn operation(&mut self, scope: Scope<'_>, least: usize) -> Result<Cell, String> {
        self.depth += 1;
        if self.depth > DEPTH_LIMIT {
            return Err(self.unmodelled("tantas expressões aninhadas"));
        }
        let mut left = self.operand(scope)?;
        loop {
            let length = left.as_ref().map_or(0, String::len);
            self.burn(if length > SIZE_LIMIT { self.fuel } else { 1 + length / 16 })?;
            let level = OPERATORS.iter().position(|operators| self.is_among(operators));
            let Some(level) = level.filter(|level| *level >= least) else { break };
            let is_negated = self.eat("not");
            let operator =
                self.tokens.get(self.at).map(|it| it.text.to_lowercase()).unwrap_or_default();
            self.at += 1;
            left = self.apply(scope, left, &operator, level)?;
            if is_negated {
                left = self.negated(&left);
            }
        }
        self.depth -= 1;
        Ok(left)
    }

    fn negated(&self, value: &Cell) -> Cell {
        value.as_ref().and(self.truth(!is_true(value)))
    }

    fn apply(
        &mut self,
        scope: Scope<'_>,
        left: Cell,
        operator: &str,
        level: usize,
    ) -> Result<Cell, String> {
        match operator {
            "::" => return self.name().map(|_| left),
            "is" => {
                let is_negated = self.eat("not");
                self.expect("null")?;
                return Ok(self.truth(left.is_none() != is_negated));
            }
            "in" => {
                self.expect("(")?;
                let is_in =
                    self.list(scope)?.iter().any(|value| self.compare(&left, value).is_eq());
                return Ok(left.and(self.truth(is_in)));
            }
            _ => {}
        }
        let right = self.operation(scope, level + 1)?;
        let order = self.compare(&left, &right);
        let is_so = match operator {
            "or" => return Ok(self.truth(is_true(&left) || is_true(&right))),
            "and" => return Ok(self.truth(is_true(&left) && is_true(&right))),
            "between" => {
                self.expect("and")?;
                let most = self.operation(scope, level + 1)?;
                order.is_ge() && self.compare(&left, &most).is_le()
            }
            "=" => order.is_eq(),
            "<>" | "!=" => order.is_ne(),
            "<" => order.is_lt(),
            ">" => order.is_gt(),
            "<=" => order.is_le(),
            ">=" => order.is_ge(),
            "like" | "ilike" => {
                let (text, pattern) = left.as_deref().zip(right.as_deref()).unwrap_or_default();
                self.burn(text.len().saturating_mul(pattern.len()) / 64)?;
                is_like(text, pattern, self.is_mysql || operator == "ilike")
            }
            "||" => return Ok(left.zip(right).map(|(left, right)| left + &right)),
            "+" | "-" | "*" | "/" | "%" => return self.calculate(&left, operator, &right),
            _ => return Err(self.stuck()),
        };
        Ok(left.and(right).and(self.truth(is_so)))
    }

    fn calculate(&mut self, left: &Cell, operator: &str, right: &Cell) -> Result<Cell, String> {
        let (Some(left), Some(right)) = (left, right) else { return Ok(None) };
        let Some((one, other)) = number(left).zip(number(right)) else {
            return Err(self.unmodelled("conta com textos ou datas"));
        };
        let most = decimals(left).max(decimals(right));
        let (value, places) = match operator {
            "+" => (one + other, most),
            "-" => (one - other, most),
            "*" => (one * other, decimals(left) + decimals(right)),
            _ if other == 0.0 && self.is_mysql => return Ok(None),
            _ if other == 0.0 => return Err(self.fail("zero", &[])),
            "%" => (one % other, most),
            _ if self.is_mysql => (one / other, decimals(left) + 4),
            _ if most == 0 => ((one / other).trunc(), 0),
            _ => (one / other, 16),
        };
        Ok(Some(with_decimals(value, places)))
    }

    fn operand(&mut self, scope: Scope<'_>) -> Result<Cell, String> {
        let at = self.at;
        if let Some(token) =
            self.tokens.get(at).filter(|it| matches!(it.class, Class::Text | Class::Number))
        {
            self.at += 1;
            return Ok(Some(token.text.clone()));
        } else if self.is_among("select case exists interval cast distinct") {
            return Err(self.stuck());
        } else if self.eat("(") {
            let value = self.expr(scope)?;
            return self.expect(")").map(|()| value);
        } else if self.eat("not") {
            let value = self.operation(scope, 2)?;
            return Ok(self.negated(&value));
        } else if self.eat("-") {
            let value = self.operation(scope, OPERATORS.len())?;
            return self.calculate(&Some("0".to_owned()), "-", &value);
        } else if self.eat("@@") {
            self.eat("global .");
            let name = self.name()?;
            return self.variable(&name).map(Some);
        }
        let mut name = self.name()?;
        if self.eat(".") {
            name = self.name()?;
        }
        if self.eat("(") {
            return self.call(scope, &name.to_lowercase());
        } else if let Some(index) = scope.0.column(&name) {
            return Ok(scope.1.first().and_then(|row| row.get(index)?.clone()));
        }
        match name.to_lowercase().as_str() {
            "null" => Ok(None),
            word @ ("true" | "false") => Ok(self.truth(word == "true")),
            word if word.starts_with("current_") || word == "user" => self.function(word, &[]),
            _ => Err(self.fail_at(at, "no-column", &[&name])),
        }
    }

    /// Reads the arguments of a function and calls it.
    fn call(&mut self, scope: Scope<'_>, name: &str) -> Result<Cell, String> {
        if !AGGREGATES.split(' ').any(|own| own == name) {
            let args = self.list(scope)?;
            return self.function(name, &args);
        } else if name == "count" && self.eat("* )") {
            return Ok(Some(scope.1.len().to_string()));
        }
        let (start, mut count, mut result) = (self.at, 0, None);
        for row in scope.1 {
            self.at = start;
            let value = self.expr(Scope(scope.0, &[row]))?;
            count += u32::from(value.is_some());
            result = match (name, self.compare(&value, &result)) {
                _ if value.is_none() => result,
                _ if result.is_none() => value,
                ("sum" | "avg", _) => self.calculate(&result, "+", &value)?,
                ("min", Ordering::Less) | ("max", Ordering::Greater) => value,
                _ => result,
            };
        }
        self.at = start;
        self.expr(Scope(scope.0, &[]))?;
        self.expect(")")?;
        match name {
            "count" => Ok(Some(count.to_string())),
            "avg" => self.calculate(&result, "/", &Some(format!("{count}.0"))),
            _ => Ok(result),
        }
    }

    fn function(&mut self, name: &str, args: &[Cell]) -> Result<Cell, String> {
        let first = args.first().and_then(Option::as_deref);
        Ok(match name {
            "version" => Some(self.run.text("sql-version", &[])),
            "now" | "current_timestamp" => Some(self.run.text("now", &[])),
            "current_date" | "curdate" => Some(self.run.fill("{%F}", &[])),
            "user" | "current_user" if self.is_mysql => Some(self.user[NAME..=HOST].join("@")),
            "user" | "current_user" => Some(self.user[NAME].clone()),
            "database" | "current_database" => {
                Some(self.database.clone()).filter(|it| !it.is_empty())
            }
            "inet_server_addr" => Some(self.request.to.clone()).filter(|_| self.has("host")),
            "pg_is_in_recovery" => self.truth(false),
            "upper" => first.map(str::to_uppercase),
            "lower" => first.map(str::to_lowercase),
            "length" | "char_length" => first.map(|text| text.chars().count().to_string()),
            "concat" => Some(args.iter().flatten().map(String::as_str).collect()),
            "coalesce" | "ifnull" => args.iter().flatten().next().cloned(),
            "round" => {
                let places = args.get(1).and_then(|it| it.as_ref()?.parse().ok()).unwrap_or(0);
                first.and_then(number).map(|number| with_decimals(number, places))
            }
            _ => return Err(self.unmodelled(&[name, "()"].concat())),
        })
    }
}

pub(super) fn is_like(text: &str, pattern: &str, any_case: bool) -> bool {
    let pattern = pattern.replace('[', "[[]").replace('*', "[*]").replace('?', "[?]");
    let pattern = pattern.replace('%', "*").replace('_', "?");
    match any_case {
        true => sh::files::matches(&pattern.to_lowercase(), &text.to_lowercase()),
        false => sh::files::matches(&pattern, text),
    }
}
