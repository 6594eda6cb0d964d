//! The time zones that the lab knows, and times as SQL shows them.
//!
//! **Left out:** zones with summer time, and converting a stored time to another zone.

use api::Timestamp;
use os::date::Civil;

/// Names, and hours east of Greenwich.
const ZONES: [(&str, i64); 22] = [
    ("UTC", 0),
    ("Etc/UTC", 0),
    ("GMT", 0),
    ("America/Noronha", -2),
    ("America/Araguaina", -3),
    ("America/Argentina/Buenos_Aires", -3),
    ("America/Bahia", -3),
    ("America/Belem", -3),
    ("America/Fortaleza", -3),
    ("America/Maceio", -3),
    ("America/Recife", -3),
    ("America/Santarem", -3),
    ("America/Sao_Paulo", -3),
    ("Brazil/East", -3),
    ("America/Boa_Vista", -4),
    ("America/Campo_Grande", -4),
    ("America/Cuiaba", -4),
    ("America/Manaus", -4),
    ("America/Porto_Velho", -4),
    ("America/Bogota", -5),
    ("America/Eirunepe", -5),
    ("America/Rio_Branco", -5),
];

/// A zone's name in its usual case, and its hours.
pub(super) fn named(name: &str) -> Option<(&'static str, i64)> {
    ZONES.iter().copied().find(|(own, _)| own.eq_ignore_ascii_case(name))
}

/// The hours of mysql's `-03:00`.
pub(super) fn written(offset: &str) -> Option<i64> {
    let hours = offset.strip_suffix(":00").filter(|it| it.starts_with(['+', '-']))?;
    hours.parse().ok().filter(|hours| (-13..=14).contains(hours))
}

/// Date and time of day, so many hours east.
pub(super) fn local(now: Timestamp, hours: i64) -> String {
    let seconds = Civil::at(now).unix.cast_signed() + hours * 3600;
    let ((year, month, day), of_day) = (api::date(seconds / 86_400), seconds % 86_400);
    let (hour, minute, second) = (of_day / 3600, of_day / 60 % 60, of_day % 60);
    format!("{year}-{month:02}-{day:02} {hour:02}:{minute:02}:{second:02}")
}

/// A time without the `+00` at its end.
pub(super) fn without_offset(time: &str) -> &str {
    time.rsplit_once(['+', '-']).filter(|(rest, _)| rest.contains(':')).map_or(time, |it| it.0)
}
