//! Expressions, evaluated while they are read.

use super::table::{Column, Row, Table};
use super::value::{Type, Value};
use super::{HOST, NAME, SIZE_LIMIT, Sql};
use crate::data::lex::{self, Class};
use os::printed;
use std::cmp::Ordering;

const DEPTH_LIMIT: u32 = 40;

pub(super) const AGGREGATES: &str = "count sum avg min max";

/// Operators by how tightly they bind.
const OPERATORS: [&str; 5] =
    ["or", "and", "= <> != < > <= >= is not like ilike in between", "+ - ||", "* / %"];

/// The rows that an expression sees: one, or a group. Without any, all columns are NULL.
#[derive(Clone, Copy)]
pub(super) struct Scope<'s>(pub(super) &'s Table, pub(super) &'s [&'s Row]);

impl Sql<'_, '_, '_> {
    /// Counts work against the statement's fuel.
    pub(super) fn burn(&mut self, steps: usize) -> Result<(), String> {
        self.fuel = self.fuel.saturating_sub(steps);
        if self.fuel == 0 { Err(self.unmodelled(api::note!("note.sql.slow"))) } else { Ok(()) }
    }

    pub(super) fn expr(&mut self, scope: Scope<'_>) -> Result<Value, String> {
        self.operation(scope, 0)
    }

    /// The value of an expression that a table keeps as text.
    pub(super) fn stored(&mut self, source: &str) -> Result<Value, String> {
        let tokens = lex::tokens(source, self.run.kind).collect();
        let outer = (std::mem::replace(&mut self.tokens, tokens), std::mem::take(&mut self.at));
        let value = self.expr(Scope(&Table::default(), &[]));
        (self.tokens, self.at) = outer;
        value
    }

    /// Reads expressions up to a closing bracket.
    fn list(&mut self, scope: Scope<'_>) -> Result<Vec<Value>, String> {
        let mut values = Vec::new();
        while !self.eat(")") {
            if !values.is_empty() {
                self.expect(",")?;
            }
            values.push(self.expr(scope)?);
        }
        Ok(values)
    }

    fn operation(&mut self, scope: Scope<'_>, least: usize) -> Result<Value, String> {
        self.depth += 1;
        if self.depth > DEPTH_LIMIT {
            return Err(self.unmodelled(api::note!("note.sql.nested")));
        }
        let (start, mut left) = (self.at, self.operand(scope)?);
        while !self.is_mysql && self.eat("::") {
            self.burn(left.cell.as_ref().map_or(1, |text| 1 + text.len() / 16))?;
            left = self.cast(left, start)?;
        }
        loop {
            let length = left.cell.as_ref().map_or(0, String::len);
            self.burn(if length > SIZE_LIMIT { self.fuel } else { 1 + length / 16 })?;
            let level = OPERATORS.iter().position(|operators| self.is_among(operators));
            let Some(level) = level.filter(|level| *level >= least) else { break };
            let is_negated = self.eat("not");
            let operator =
                self.tokens.get(self.at).map(|it| it.text.to_lowercase()).unwrap_or_default();
            self.at += 1;
            left = self.apply(scope, &left, &operator, level)?;
            if is_negated {
                left = self.negated(&left);
            }
        }
        self.depth -= 1;
        Ok(left)
    }

    fn negated(&self, value: &Value) -> Value {
        self.truth(known(value).map(|it| !it))
    }

    fn apply(
        &mut self,
        scope: Scope<'_>,
        left: &Value,
        operator: &str,
        level: usize,
    ) -> Result<Value, String> {
        match operator {
            "is" => {
                let is_negated = self.eat("not");
                self.expect("null")?;
                return Ok(self.truth(Some(left.cell.is_none() != is_negated)));
            }
            "in" => {
                self.expect("(")?;
                let list = self.list(scope)?;
                let is_in = list.iter().any(|value| self.compare(left, value).is_eq());
                let is_sure = is_in || list.iter().all(|value| value.cell.is_some());
                return Ok(self.truth((is_sure && left.cell.is_some()).then_some(is_in)));
            }
            // For mysql this is an `OR`.
            "||" if self.is_mysql => return Err(self.stuck_at(self.at - 1)),
            _ => {}
        }
        let right = self.operation(scope, level + 1)?;
        let (order, texts) =
            (self.compare(left, &right), left.cell.as_deref().zip(right.cell.as_deref()));
        let is_so = match operator {
            "or" | "and" => {
                let decides = Some(operator == "or");
                if known(left) == decides || known(&right) == decides {
                    return Ok(self.truth(decides));
                }
                operator == "and"
            }
            "between" => {
                self.expect("and")?;
                let most = self.operation(scope, level + 1)?;
                order.is_ge() && self.compare(left, &most).is_le()
            }
            "=" => order.is_eq(),
            "<>" | "!=" => order.is_ne(),
            "<" => order.is_lt(),
            ">" => order.is_gt(),
            "<=" => order.is_le(),
            ">=" => order.is_ge(),
            "like" | "ilike" => {
                let (text, pattern) = texts.unwrap_or_default();
                self.burn(text.len().saturating_mul(pattern.len()) / 64)?;
                is_like(text, pattern, self.is_mysql || operator == "ilike")
            }
            "||" => return Ok(Type::Text.of(texts.map(|(left, right)| [left, right].concat()))),
            "+" | "-" | "*" | "/" | "%" => return self.calculate(left, operator, &right),
            _ => return Err(self.stuck()),
        };
        Ok(self.truth(texts.map(|_| is_so)))
    }

    /// Reads the type behind `::`, and gives it to the value that began at the token `at`.
    fn cast(&mut self, mut value: Value, at: usize) -> Result<Value, String> {
        let start = self.at;
        if self.is_among("time interval") {
            return Err(self.stuck());
        }
        self.name()?;
        while self.is_among("precision varying with without time zone (") && self.skip() {}
        let words = self.tokens[start..self.at].iter().map(|token| token.text.as_str());
        let column = Column {
            kind: self.type_name(&words.collect::<Vec<_>>().join(" ")),
            ..Column::default()
        };
        if let (true, Some(most)) = (column.kind.contains("char"), column.sizes().first()) {
            value.cell = value.cell.map(|text| text.chars().take((*most).into()).collect());
        }
        Ok(self.type_of(&column).of(self.fitted(value, &column, at)?))
    }

    fn operand(&mut self, scope: Scope<'_>) -> Result<Value, String> {
        let at = self.at;
        let is_before_text = self.tokens.get(at + 1).is_some_and(|it| it.class == Class::Text);
        if let Some(token) =
            self.tokens.get(at).filter(|it| matches!(it.class, Class::Text | Class::Number))
        {
            self.at += 1;
            return match token.class == Class::Text {
                true => Ok(Type::Text.of(Some(token.text.clone()))),
                false => self.number(&token.text).ok_or_else(|| self.stuck_at(at)),
            };
        } else if self.is_among("select case exists interval cast distinct")
            || is_before_text && self.is_among("x b e n date time timestamp")
        {
            return Err(self.stuck());
        } else if self.eat("(") {
            let value = self.expr(scope)?;
            return self.expect(")").map(|()| value);
        } else if self.eat("not") {
            let value = self.operation(scope, 2)?;
            return Ok(self.negated(&value));
        } else if self.eat("+") {
            return self.operation(scope, OPERATORS.len());
        } else if self.eat("-") {
            let value = self.operation(scope, OPERATORS.len())?;
            return self.calculate(&value.kind.of(Some("-1".to_owned())), "*", &value);
        } else if self.is_mysql && self.is_among("@ @@") {
            return self.read_variable();
        }
        let mut name = self.name()?;
        if self.eat(".") {
            name = self.name()?;
        }
        if self.eat("(") {
            return self.call(scope, &name.to_lowercase());
        } else if let Some(index) = scope.0.column(&name) {
            let cell = scope.1.first().and_then(|row| row.get(index)?.clone());
            return Ok(self.type_of(&scope.0.columns[index]).of(cell));
        }
        match name.to_lowercase().as_str() {
            "null" => Ok(Type::Text.of(None)),
            word @ ("true" | "false") => Ok(self.truth(Some(word == "true"))),
            word if word.starts_with("current_") || word == "user" => self.function(word, &[]),
            _ => Err(self.fail_at(at, printed!("no-column", name))),
        }
    }

    /// Reads the arguments of a function and calls it.
    fn call(&mut self, scope: Scope<'_>, name: &str) -> Result<Value, String> {
        let counted = |count: usize| Type::BigInt.of(Some(count.to_string()));
        if !AGGREGATES.split(' ').any(|own| own == name) {
            let args = self.list(scope)?;
            return self.function(name, &args);
        } else if name == "count" && self.eat("* )") {
            return Ok(counted(scope.1.len()));
        }
        let (start, mut count) = (self.at, 0);
        let mut result = self.expr(Scope(scope.0, &[]))?.kind.of(None);
        for row in scope.1 {
            self.at = start;
            let mut value = self.expr(Scope(scope.0, &[row]))?;
            // A sum has room for more than its column.
            value.kind = match (name, value.kind) {
                ("sum", Type::Integer) => Type::BigInt,
                ("sum" | "avg", Type::Integer | Type::BigInt) => Type::Decimal,
                (_, kind) => kind,
            };
            count += usize::from(value.cell.is_some());
            result = match (name, self.compare(&value, &result)) {
                _ if value.cell.is_none() => result,
                _ if result.cell.is_none() => value,
                ("sum" | "avg", _) => self.calculate(&result, "+", &value)?,
                ("min", Ordering::Less) | ("max", Ordering::Greater) => value,
                _ => result,
            };
        }
        self.expect(")")?;
        match name {
            "count" => Ok(counted(count)),
            "avg" => self.calculate(&result, "/", &counted(count)),
            _ => Ok(result),
        }
    }

    fn function(&mut self, name: &str, args: &[Value]) -> Result<Value, String> {
        let text = |at: usize| args.get(at).and_then(|it| it.cell.as_deref());
        let first = text(0);
        Ok(Type::Text.of(match name {
            "version" => Some(self.run.text(printed!("sql-version"))),
            "now" | "current_timestamp" => Some(self.now()),
            "current_date" | "curdate" => self.now().split(' ').next().map(str::to_owned),
            "user" | "current_user" if self.is_mysql => Some(self.user[NAME..=HOST].join("@")),
            "user" | "current_user" => Some(self.user[NAME].clone()),
            "database" | "current_database" => {
                Some(self.database.clone()).filter(|it| !it.is_empty())
            }
            "inet_server_addr" => self.has("host").then(|| self.request.to.clone()),
            "pg_is_in_recovery" => return Ok(self.truth(Some(false))),
            "current_setting" if let (Some(name), 1) = (first, args.len()) => {
                Some(self.variable(name)?)
            }
            "set_config"
                if let (Some(name), Some(value), Some("f")) = (first, text(1), text(2)) =>
            {
                self.set_variable(&name.to_lowercase(), Some(value))?;
                Some(self.variable(name)?)
            }
            "upper" => first.map(str::to_uppercase),
            "lower" => first.map(str::to_lowercase),
            "length" | "char_length" => {
                let counts_bytes = self.is_mysql && name == "length";
                let length =
                    first.map(|it| if counts_bytes { it.len() } else { it.chars().count() });
                return Ok(length
                    .and_then(|it| self.number(&it.to_string()))
                    .unwrap_or(Type::Integer.of(None)));
            }
            "concat" if self.is_mysql => args.iter().map(|it| it.cell.as_deref()).collect(),
            "concat" => Some(args.iter().filter_map(|it| it.cell.as_deref()).collect()),
            "coalesce" | "ifnull" => {
                let found = args.iter().find(|it| it.cell.is_some());
                let kind = args
                    .iter()
                    .map(|it| it.kind)
                    .max()
                    .filter(|_| found.is_none_or(|it| it.kind != Type::Text));
                return Ok(kind.unwrap_or(Type::Text).of(found.and_then(|it| it.cell.clone())));
            }
            "round"
                if let (Some(value), Ok(places)) =
                    (args.first(), text(1).unwrap_or("0").parse()) =>
            {
                return self.round(value, places);
            }
            _ => return Err(self.unmodelled([name, "()"].concat())),
        }))
    }
}

/// Whether a value is true, unless it is NULL.
fn known(value: &Value) -> Option<bool> {
    value.cell.as_ref().map(|_| value.is_true())
}

pub(super) fn is_like(text: &str, pattern: &str, any_case: bool) -> bool {
    let pattern = pattern.replace('[', "[[]").replace('*', "[*]").replace('?', "[?]");
    let pattern = pattern.replace('%', "*").replace('_', "?");
    match any_case {
        true => os::files::matches(&pattern.to_lowercase(), &text.to_lowercase()),
        false => os::files::matches(&pattern, text),
    }
}
