//! `awk`'s values: numbers in millionths, texts, and what came from input.

use api::Complaint;
use std::borrow::Cow;

/// Millionths.
pub(super) type Number = i128;
pub(super) const ONE: Number = 1_000_000;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Value {
    Number(Number),
    Text(String),
    /// From input: compares as a number if it looks like one.
    Input(String),
}

pub(super) fn parse_number(text: &str) -> Option<(Number, usize)> {
    let start = text.len() - text.trim_start().len();
    let rest = text.get(start..)?;
    let sign_len = usize::from(rest.starts_with(['-', '+']));
    let digits = rest.get(sign_len..)?;
    let whole: String = digits.chars().take_while(char::is_ascii_digit).collect();
    let after = digits.get(whole.len()..)?;
    let fraction: String = match after.strip_prefix('.') {
        Some(rest) => rest.chars().take_while(char::is_ascii_digit).collect(),
        None => String::new(),
    };
    if whole.is_empty() && fraction.is_empty() {
        return None;
    }
    let micros: String = fraction.chars().chain("000000".chars()).take(6).collect();
    let mut value = (whole.clone() + &micros).parse().unwrap_or(Number::MAX);
    let point = usize::from(after.starts_with('.'));
    let mut used = start + sign_len + whole.len() + point + fraction.len();
    if let Some(rest) = text.get(used..).and_then(|rest| rest.strip_prefix(['e', 'E'])) {
        let sign = usize::from(rest.starts_with(['-', '+']));
        let length = sign + rest.bytes().skip(sign).take_while(u8::is_ascii_digit).count();
        if let Some(Ok(exponent)) = rest.get(..length).map(str::parse::<i8>) {
            let factor = 10_i128.saturating_pow(exponent.unsigned_abs().into());
            value = if exponent < 0 { value / factor } else { value.saturating_mul(factor) };
            used += 1 + length;
        }
    }
    Some((if rest.starts_with('-') { -value } else { value }, used))
}

pub(super) fn show(value: Number) -> String {
    let sign = if value < 0 { "-" } else { "" };
    let (whole, micros) = (value.saturating_abs() / ONE, value.saturating_abs() % ONE);
    if micros == 0 {
        return format!("{sign}{whole}");
    }
    // %.6g: six digits that count
    let places = 6_usize.saturating_sub(if whole == 0 { 0 } else { whole.to_string().len() });
    let text = decimal(value.saturating_abs(), places);
    let text = if places == 0 { &text } else { text.trim_end_matches('0').trim_end_matches('.') };
    format!("{sign}{text}")
}

/// With so many places after the point, rounded.
pub(super) fn decimal(value: Number, places: usize) -> String {
    let places = places.min(6);
    let factor = 10_i128.pow(u32::try_from(6 - places).unwrap_or(0));
    let sign = if value < 0 { "-" } else { "" };
    let units = value.saturating_abs().saturating_add(factor / 2) / factor;
    if places == 0 {
        return format!("{sign}{units}");
    }
    let per_one = 10_i128.pow(u32::try_from(places).unwrap_or(0));
    format!("{sign}{}.{:0places$}", units / per_one, units % per_one)
}

impl Value {
    pub(super) fn number(&self) -> Number {
        match self {
            Self::Number(n) => *n,
            Self::Text(text) | Self::Input(text) => parse_number(text).map_or(0, |(n, _)| n),
        }
    }

    /// Bytes of its text, if it is one.
    pub(super) const fn size(&self) -> usize {
        match self {
            Self::Number(_) => 0,
            Self::Text(text) | Self::Input(text) => text.len(),
        }
    }

    pub(super) fn as_text(&self) -> Cow<'_, str> {
        match self {
            Self::Number(n) => show(*n).into(),
            Self::Text(text) | Self::Input(text) => text.into(),
        }
    }

    pub(super) fn text(&self) -> String {
        self.as_text().into_owned()
    }

    pub(super) fn numeric(&self) -> Option<Number> {
        match self {
            Self::Number(n) => Some(*n),
            Self::Text(_) => None,
            Self::Input(text) => {
                let (n, used) = parse_number(text)?;
                text.get(used..).is_some_and(|t| t.trim().is_empty()).then_some(n)
            }
        }
    }

    pub(super) fn truth(&self) -> bool {
        match self.numeric() {
            Some(n) => n != 0,
            None => !self.text().is_empty(),
        }
    }
}

pub(super) fn boolean(value: bool) -> Value {
    Value::Number(if value { ONE } else { 0 })
}

/// The error is the reason why the program ends.
pub(super) fn arithmetic(operator: &str, left: Number, right: Number) -> Result<Number, Complaint> {
    let times = |a: Number, b: Number| Some(a.checked_mul(b)? / ONE);
    let over = |a: Number, b: Number| a.checked_mul(ONE)?.checked_div(b);
    let result = match operator {
        "/" | "%" if right == 0 => return Err("fatal: division by zero attempted".into()),
        "+" => left.checked_add(right),
        "-" => left.checked_sub(right),
        "*" => times(left, right),
        "/" => over(left, right),
        "%" => left.checked_rem(right),
        _ if right % ONE != 0 || right.unsigned_abs() > 1_000 * ONE.unsigned_abs() => {
            return api::lacking(format!("^{}", show(right)));
        }
        _ => {
            let power = (0..right.abs() / ONE).try_fold(ONE, |power, _| times(power, left));
            if right < 0 { power.and_then(|power| over(ONE, power)) } else { power }
        }
    };
    result.ok_or_else(|| api::not_modelled(api::note!("note.awk.number")).into())
}
