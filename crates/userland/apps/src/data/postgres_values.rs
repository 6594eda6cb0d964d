//! The values that PostgreSQL refuses for its most used settings.
//!
//! The ranges and the texts are those that PostgreSQL 15 printed.
//!
//! **Left out:** octal and hexadecimal numbers, and settings that contradict each other.

use super::run::{End, Run};
use os::printed;

/// A setting whose value is a number.
struct Quantity {
    name: &'static str,
    /// What the number counts, if the setting is an amount of memory.
    unit: Option<Unit>,
    least: i64,
    most: i64,
}

#[derive(Clone, Copy)]
struct Unit {
    name: &'static str,
    bytes: i64,
}

const PAGE: Unit = Unit { name: "8kB", bytes: 8 << 10 };
const KILOBYTE: Unit = Unit { name: "kB", bytes: 1 << 10 };
const MEGABYTE: Unit = Unit { name: "MB", bytes: 1 << 20 };
const WRITTEN_UNITS: [Unit; 5] = [
    Unit { name: "B", bytes: 1 },
    KILOBYTE,
    MEGABYTE,
    Unit { name: "GB", bytes: 1 << 30 },
    Unit { name: "TB", bytes: 1 << 40 },
];

const LARGEST: i64 = i32::MAX as i64;
const QUANTITIES: &[Quantity] = &[
    Quantity { name: "max_connections", unit: None, least: 1, most: 262_143 },
    Quantity { name: "shared_buffers", unit: Some(PAGE), least: 16, most: LARGEST / 2 },
    Quantity { name: "effective_cache_size", unit: Some(PAGE), least: 1, most: LARGEST },
    Quantity { name: "work_mem", unit: Some(KILOBYTE), least: 64, most: LARGEST },
    Quantity { name: "maintenance_work_mem", unit: Some(KILOBYTE), least: 1024, most: LARGEST },
    Quantity { name: "min_wal_size", unit: Some(MEGABYTE), least: 2, most: LARGEST },
    Quantity { name: "max_wal_size", unit: Some(MEGABYTE), least: 2, most: LARGEST },
];

const WAL_LEVELS: [&str; 5] = ["minimal", "replica", "logical", "archive", "hot_standby"];

/// Ends the server on a value that the real one refuses.
pub(super) fn check(run: &Run<'_, '_>, name: &str, value: &str) -> Result<(), End> {
    if name == "wal_level" && !WAL_LEVELS.iter().any(|level| level.eq_ignore_ascii_case(value)) {
        return Err(run.fail(printed!("invalid-setting", name, value), 1));
    }
    let Some(quantity) = QUANTITIES.iter().find(|quantity| quantity.name == name) else {
        return Ok(());
    };
    let Some(count) = quantity.count(value) else {
        return Err(run.fail(printed!("invalid-setting", name, value), 1));
    };
    if (quantity.least..=quantity.most).contains(&count) {
        return Ok(());
    }
    let amount = quantity.unit.map_or(count.to_string(), |unit| format!("{count} {}", unit.name));
    let range = format!("{} .. {}", quantity.least, quantity.most);
    Err(run.fail(printed!("setting-out-of-range", amount, name, range), 1))
}

impl Quantity {
    /// A value in the setting's own unit, or `None` if it cannot be read.
    fn count(&self, value: &str) -> Option<i64> {
        let value = value.trim();
        let digits = value.trim_end_matches(|letter: char| letter.is_ascii_alphabetic());
        let number: f64 = digits.trim_end().parse().ok()?;
        let suffix = &value[digits.len()..];
        if suffix.is_empty() {
            return Some(number.round() as i64);
        }
        let written = WRITTEN_UNITS.iter().find(|unit| unit.name == suffix)?;
        Some((number * written.bytes as f64 / self.unit?.bytes as f64).round() as i64)
    }
}
