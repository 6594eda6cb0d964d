//! Values with their types: numbers as written, arithmetic, order, and what columns make of them.
//!
//! **Left out:** NaN and infinity, exact numbers of more than 38 digits, and mysql's hexadecimal
//! texts. All types but those of numbers are texts.

use super::Sql;
use super::decimal::Decimal;
use super::table::{Cell, Column};
use super::zones::without_offset;
use crate::data::run::among;
use os::printed;
use std::cmp::Ordering;

/// The result of an operation has the later type of its operands.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Type {
    Text,
    Integer,
    BigInt,
    Decimal,
    /// A float of four bytes.
    Real,
    Double,
}

#[derive(Clone)]
pub(super) struct Value {
    pub(super) cell: Cell,
    pub(super) kind: Type,
    /// Before 9.6, mysql goes on with more places of a quotient than it shows.
    finer: Option<Decimal>,
}

impl Type {
    pub(super) const fn of(self, cell: Cell) -> Value {
        Value { cell, kind: self, finer: None }
    }
}

impl Value {
    pub(super) fn is_true(&self) -> bool {
        self.cell
            .as_deref()
            .is_some_and(|text| !matches!(text, "" | "f") && float(text) != Some(0.0))
    }

    fn float(&self) -> Option<f64> {
        let number = float(&self.finer.map(|it| it.to_string()).or_else(|| self.cell.clone())?)?;
        Some(if self.kind == Type::Real { f64::from(number as f32) } else { number })
    }

    fn decimal(&self) -> Option<Decimal> {
        Decimal::parse(self.cell.as_deref()?)
    }

    fn finest(&self) -> Option<Decimal> {
        self.finer.or_else(|| self.decimal())
    }
}

fn float(text: &str) -> Option<f64> {
    text.trim().parse().ok().filter(|number: &f64| number.is_finite())
}

/// The meaning of a word for yes or no.
pub(super) fn switch(word: &str) -> Option<bool> {
    let is_on = among("t true y yes on 1", word);
    (is_on || among("f false n no off 0", word)).then_some(is_on)
}

impl Sql<'_, '_, '_> {
    pub(super) fn type_of(&self, column: &Column) -> Type {
        let is = |word| column.kind.starts_with(word);
        match column.is_integer() {
            true if self.is_mysql || is("bigint") => Type::BigInt,
            true => Type::Integer,
            false if !column.is_number() => Type::Text,
            false if is("numeric") || is("decimal") || column.kind.contains(',') => Type::Decimal,
            false if is(if self.is_mysql { "float" } else { "real" }) => Type::Real,
            false => Type::Double,
        }
    }

    pub(super) fn truth(&self, is_true: Option<bool>) -> Value {
        let (kind, words) =
            if self.is_mysql { (Type::BigInt, ["0", "1"]) } else { (Type::Text, ["f", "t"]) };
        kind.of(is_true.map(|it| words[usize::from(it)].to_owned()))
    }

    /// The number that a text writes; `None` if it writes none that the lab has.
    pub(super) fn number(&self, text: &str) -> Option<Value> {
        let has_new_forms = !self.is_mysql && self.run.since(16, 0);
        let is_grouped =
            text.split('_').skip(1).all(|it| it.starts_with(|c: char| c.is_ascii_hexdigit()));
        let mut text = text.trim().to_lowercase();
        if has_new_forms && is_grouped {
            text.retain(|c| c != '_');
            for (prefix, base) in [("0x", 16), ("0o", 8), ("0b", 2)] {
                if let Some(digits) = text.strip_prefix(prefix) {
                    text = i128::from_str_radix(digits, base).ok()?.to_string();
                }
            }
        }
        if self.is_mysql && text.contains('e') {
            return self.of_float(float(&text)?, Type::Double);
        }
        let number = Decimal::parse(&text)?;
        let kind = match (i32::try_from(number.units), i64::try_from(number.units)) {
            _ if text.contains(['.', 'e']) => Type::Decimal,
            (Ok(_), _) if !self.is_mysql => Type::Integer,
            (_, Ok(_)) => Type::BigInt,
            (_, Err(_)) => Type::Decimal,
        };
        Some(kind.of(Some(number.to_string())))
    }

    /// A float with the fewest digits that tell it from its neighbours.
    fn of_float(&self, number: f64, kind: Type) -> Option<Value> {
        let (text, digits) = match kind == Type::Real {
            true if self.is_mysql => (format!("{:e}", float(&format!("{number:.5e}"))?), 15),
            true => (format!("{:e}", number as f32), 6),
            false => (format!("{number:e}"), 15),
        };
        let (lead, exponent) = text.split_once('e')?;
        let exponent: i32 = exponent.parse().ok()?;
        let text = match (-4..digits).contains(&exponent) {
            true if number == 0.0 => lead.to_owned(),
            true => Decimal::parse(&text)?.to_string(),
            false if !self.is_mysql => format!("{lead}e{exponent:+03}"),
            false if (-15..0).contains(&exponent) => Decimal::parse(&text)?.to_string(),
            false => text,
        };
        Some(kind.of(Some(text)))
    }

    /// Orders two values. NULL is the greatest in postgres and the least in mysql.
    pub(super) fn compare(&self, left: &Value, right: &Value) -> Ordering {
        let (Some(one), Some(other)) = (&left.cell, &right.cell) else {
            let order = left.cell.is_some().cmp(&right.cell.is_some());
            return if self.is_mysql { order } else { order.reverse() };
        };
        let kind = left.kind.max(right.kind);
        let exactly = || left.decimal()?.compare(right.decimal()?).filter(|_| kind < Type::Real);
        let nearly = || left.float()?.partial_cmp(&right.float()?);
        match (kind != Type::Text).then(|| exactly().or_else(nearly)).flatten() {
            Some(order) => order,
            None if self.is_mysql => one.to_lowercase().cmp(&other.to_lowercase()),
            None => one.to_lowercase().cmp(&other.to_lowercase()).then(other.cmp(one)),
        }
    }

    /// A value for arithmetic: a text is the number that it writes.
    fn as_number(&mut self, value: &Value) -> Result<Value, String> {
        let (Some(text), Type::Text) = (&value.cell, value.kind) else { return Ok(value.clone()) };
        let number =
            self.number(text).ok_or_else(|| self.unmodelled(api::note!("note.sql.arithmetic")))?;
        Ok(if self.is_mysql { Type::Double.of(number.cell) } else { number })
    }

    fn too_fine(&mut self) -> String {
        self.unmodelled(api::note!("note.sql.number"))
    }

    pub(super) fn calculate(
        &mut self,
        left: &Value,
        operator: &str,
        right: &Value,
    ) -> Result<Value, String> {
        let kind = left.kind.max(right.kind);
        if left.cell.is_none() || right.cell.is_none() {
            return Ok(kind.of(None));
        }
        let (left, right) = (self.as_number(left)?, self.as_number(right)?);
        let kind = left.kind.max(right.kind);
        if matches!(operator, "/" | "%") && right.float() == Some(0.0) {
            return if self.is_mysql {
                Ok(kind.of(None))
            } else {
                Err(self.fail(printed!("zero")))
            };
        }
        let result = match kind >= Type::Real {
            true => self.calculate_floats(&left, operator, &right),
            false => self.calculate_exactly(&left, operator, &right),
        };
        let result = result.ok_or_else(|| self.too_fine())?;
        let text = result.cell.as_deref().unwrap_or_default();
        match result.kind {
            Type::Integer if text.parse::<i32>().is_err() => {
                Err(self.fail(printed!("range", "integer", "")))
            }
            Type::BigInt if text.parse::<i64>().is_err() && self.is_mysql => Err(self.too_fine()),
            Type::BigInt if text.parse::<i64>().is_err() => {
                Err(self.fail(printed!("range", "bigint", "")))
            }
            Type::Text
            | Type::Integer
            | Type::BigInt
            | Type::Decimal
            | Type::Real
            | Type::Double => Ok(result),
        }
    }

    fn calculate_floats(&self, left: &Value, operator: &str, right: &Value) -> Option<Value> {
        let (one, other) = (left.float()?, right.float()?);
        let number = match operator {
            "+" => one + other,
            "-" => one - other,
            "*" => one * other,
            "/" => one / other,
            _ => self.is_mysql.then_some(one % other)?,
        };
        let stays_real = !self.is_mysql && left.kind == right.kind;
        self.of_float(number, if stays_real { left.kind } else { Type::Double })
    }

    fn calculate_exactly(&self, left: &Value, operator: &str, right: &Value) -> Option<Value> {
        let (one, other, kind) = (left.decimal()?, right.decimal()?, left.kind.max(right.kind));
        let (finer, places, kind) = if operator != "/" {
            let places = one.apply(operator, other)?.places;
            (left.finest()?.apply(operator, right.finest()?)?, places, kind)
        } else if self.is_mysql {
            let (top, below) = (left.finest()?, right.finest()?);
            // Mysql computes with groups of nine digits.
            let groups = top.places.div_ceil(9) + below.places.div_ceil(9);
            let inner = 9 * groups.max((top.places + below.places + 4).div_ceil(9));
            (top.divide(below, inner)?, one.places + 4, Type::Decimal)
        } else if kind == Type::Decimal {
            let places = one.quotient_places(other)?;
            (one.divide(other, places + 1)?, places, kind)
        } else {
            (one.divide(other, 0)?, 0, kind)
        };
        let shown = finer.round(i32::try_from(places).ok()?)?.to_string();
        let is_kept = self.is_mysql && !(self.run.edition.is_empty() && self.run.since(9, 6));
        Some(Value { finer: is_kept.then_some(finer), ..kind.of(Some(shown)) })
    }

    /// `round()`. Half of a float goes to the even neighbour.
    pub(super) fn round(&mut self, value: &Value, places: i32) -> Result<Value, String> {
        let value = self.as_number(value)?;
        let rounded = match value.float() {
            None => return Ok(value),
            Some(_) if value.kind >= Type::Real && places != 0 && !self.is_mysql => {
                return Err(self.fail(printed!(
                    "no-round",
                    if value.kind == Type::Real { "real" } else { "double precision" }
                )));
            }
            Some(number) if value.kind >= Type::Real => {
                let scale = 10_f64.powi(places);
                self.of_float((number * scale).round_ties_even() / scale, Type::Double)
            }
            Some(_) => {
                // Since version 8, mysql adds no places.
                let most = value.decimal().filter(|_| self.is_mysql && self.run.edition.is_empty());
                let places = most.map_or(places, |it| places.min(it.places.cast_signed()));
                let is_whole = self.is_mysql && value.kind == Type::BigInt;
                let (kind, places) =
                    if is_whole { (value.kind, places.min(0)) } else { (Type::Decimal, places) };
                value
                    .finest()
                    .and_then(|it| it.round(places))
                    .map(|it| kind.of(Some(it.to_string())))
            }
        };
        rounded.ok_or_else(|| self.too_fine())
    }

    /// A value as a column of that type holds it. An error points at the token `at`.
    pub(super) fn fitted(
        &mut self,
        value: Value,
        column: &Column,
        at: usize,
    ) -> Result<Cell, String> {
        let Some(text) = &value.cell else { return Ok(None) };
        let kind = column.kind.as_str();
        if column.is_number() {
            return self.fitted_number(&value, column, at);
        } else if kind.contains("char")
            && column.sizes().first().is_some_and(|most| text.chars().count() > usize::from(*most))
        {
            return Err(self.fail(printed!("too-long-value", kind, column.name)));
        }
        Ok(match kind {
            "boolean" => {
                let is_on = switch(text).or((value.kind == Type::Integer).then_some(true));
                let wrong = || self.fail_at(at, printed!("no-number", text, kind, column.name));
                self.truth(Some(is_on.ok_or_else(wrong)?)).cell
            }
            "date" => text.split(' ').next().map(str::to_owned),
            "timestamp without time zone" => Some(without_offset(text).to_owned()),
            _ => value.cell,
        })
    }

    fn fitted_number(&mut self, given: &Value, column: &Column, at: usize) -> Result<Cell, String> {
        let (text, kind) = (given.cell.as_deref().unwrap_or_default(), self.type_of(column));
        let word = match column.is_integer() {
            true if self.is_mysql => "integer",
            false if self.is_mysql => "decimal",
            true | false => column.kind.split('(').next().unwrap_or_default(),
        };
        let value = if given.kind == Type::Text { self.number(text) } else { Some(given.clone()) };
        let needs_digits = given.kind == Type::Text && column.is_integer() && !self.is_mysql;
        let value = match value {
            Some(value) if !(needs_digits && text.contains(['.', 'e', 'E'])) => value,
            None if text.trim().parse::<f64>().is_ok() || among("t f", text) => {
                return Err(self.unmodelled(api::note!("note.sql.cast", text, word)));
            }
            _ => return Err(self.fail_at(at, printed!("no-number", text, word, column.name))),
        };
        if kind >= Type::Real {
            let number = value.float().and_then(|number| self.of_float(number, kind));
            return number.map(|it| it.cell).ok_or_else(|| self.too_fine());
        }
        let (digits, places) = match *column.sizes().as_slice() {
            _ if column.is_integer() => (38, 0),
            [digits, places] => (digits, places),
            [digits] => (digits, 0),
            _ if self.is_mysql => (10, 0),
            _ => {
                return value
                    .decimal()
                    .map(|it| Some(it.to_string()))
                    .ok_or_else(|| self.too_fine());
            }
        };
        let value = if column.is_integer() { self.round(&value, 0)? } else { value };
        let number = value.finest().and_then(|it| it.round(places.into()));
        let number = number.ok_or_else(|| self.too_fine())?;
        if column.is_integer() && !column.range().contains(&number.units) {
            return Err(match needs_digits {
                true => self.fail_at(at, printed!("text-range", word, column.name, text)),
                false => self.fail(printed!("range", word, column.name)),
            });
        } else if number.units.unsigned_abs().checked_ilog10() >= Some(digits.into()) {
            let sizes = [digits, places, digits.saturating_sub(places)].map(|it| it.to_string());
            let bound = if digits == places { "1".to_owned() } else { format!("10^{}", sizes[2]) };
            return Err(self.fail(printed!("overflow", bound, column.name, sizes[0], sizes[1])));
        }
        Ok(Some(number.to_string()))
    }
}
