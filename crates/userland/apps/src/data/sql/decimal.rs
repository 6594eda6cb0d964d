//! Exact numbers of up to 38 digits. What does not fit is `None`, never a rounded number.

use std::cmp::Ordering;
use std::fmt;

/// Digits behind the point.
const MAX_PLACES: u32 = 38;

#[derive(Clone, Copy)]
pub(super) struct Decimal {
    /// The number without its point.
    pub(super) units: i128,
    pub(super) places: u32,
}

impl Decimal {
    /// Reads `12`, `-1.50`, `.5`, `5.` or `1e3`.
    pub(super) fn parse(text: &str) -> Option<Self> {
        let (digits, exponent) = text.trim().split_once(['e', 'E']).unwrap_or((text.trim(), "0"));
        let (whole, part) = digits.split_once('.').unwrap_or((digits, ""));
        let units =
            [whole, part].concat().parse().ok().filter(|_| !part.starts_with(['+', '-']))?;
        let places = i64::try_from(part.len()).ok()? - i64::from(exponent.parse::<i32>().ok()?);
        match u32::try_from(places) {
            Ok(places) => (places <= MAX_PLACES).then_some(Self { units, places }),
            Err(_) => {
                Some(Self { units: shifted(units, u32::try_from(-places).ok()?)?, places: 0 })
            }
        }
    }

    /// With so many places; a half goes away from zero. Negative places round the whole part.
    pub(super) fn round(self, places: i32) -> Option<Self> {
        let dropped = i64::from(self.places) - i64::from(places);
        let kept = u32::try_from(places).unwrap_or(0);
        let units = match u32::try_from(dropped) {
            Ok(0) | Err(_) => self.units_at(kept)?,
            Ok(dropped) => {
                let with_one_more = self.units / shifted(1, dropped - 1)?;
                let rounded = with_one_more.checked_add(5 * self.units.signum())? / 10;
                shifted(rounded, places.min(0).unsigned_abs())?
            }
        };
        (kept <= MAX_PLACES).then_some(Self { units, places: kept })
    }

    fn units_at(self, places: u32) -> Option<i128> {
        shifted(self.units, places.checked_sub(self.places)?)
    }

    pub(super) fn compare(self, other: Self) -> Option<Ordering> {
        let places = self.places.max(other.places);
        Some(self.units_at(places)?.cmp(&other.units_at(places)?))
    }

    /// `+`, `-`, `*` or `%`.
    pub(super) fn apply(self, operator: &str, other: Self) -> Option<Self> {
        if operator == "*" {
            let units = self.units.checked_mul(other.units)?;
            return Some(Self { units, places: self.places + other.places });
        }
        let places = self.places.max(other.places);
        let (one, other) = (self.units_at(places)?, other.units_at(places)?);
        let units = match operator {
            "+" => one.checked_add(other),
            "-" => one.checked_sub(other),
            _ => one.checked_rem(other),
        };
        Some(Self { units: units?, places })
    }

    /// The quotient, cut off behind so many places.
    pub(super) fn divide(self, other: Self, places: u32) -> Option<Self> {
        let units = self.units_at(places + other.places)?.checked_div(other.units)?;
        Some(Self { units, places })
    }

    /// The places that postgres gives a quotient: at least 16 digits that count.
    pub(super) fn quotient_places(self, other: Self) -> Option<u32> {
        let ((weight, first), (other_weight, other_first)) = (self.lead()?, other.lead()?);
        let weight = weight - other_weight - i64::from(first <= other_first);
        Some(u32::try_from(16 - 4 * weight).unwrap_or(0).max(self.places).max(other.places))
    }

    /// The power and the value of its first digit to the base 10000.
    fn lead(self) -> Option<(i64, u128)> {
        let groups = self.places.div_ceil(4);
        let units = self.units_at(4 * groups)?.unsigned_abs();
        let Some(power) = units.checked_ilog(10_000) else { return Some((0, 0)) };
        Some((i64::from(power) - i64::from(groups), units / 10_000_u128.pow(power)))
    }
}

fn shifted(units: i128, digits: u32) -> Option<i128> {
    units.checked_mul(10_i128.checked_pow(digits)?)
}

impl fmt::Display for Decimal {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let places = self.places as usize;
        let digits = format!("{:01$}", self.units.unsigned_abs(), places + 1);
        let (whole, part) = digits.split_at(digits.len() - places);
        let (sign, point) =
            (if self.units < 0 { "-" } else { "" }, if places > 0 { "." } else { "" });
        write!(out, "{sign}{whole}{point}{part}")
    }
}
