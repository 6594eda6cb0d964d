//! What Go's templates have and the lab's lack. A caller looks for it first, so that a right
//! template never gets an error that blames its writer.

use crate::{Piece, Token, lex, printf};

/// The usual methods of Go's times, durations and addresses.
const METHODS: &[&str] = &[
    "Add",
    "AddDate",
    "After",
    "Before",
    "Bits",
    "Day",
    "Equal",
    "Format",
    "Hour",
    "Hours",
    "Is4",
    "Is6",
    "IsValid",
    "IsZero",
    "Local",
    "Milliseconds",
    "Minute",
    "Minutes",
    "Month",
    "Nanoseconds",
    "Round",
    "Second",
    "Seconds",
    "String",
    "Sub",
    "Truncate",
    "UTC",
    "Unix",
    "UnixMilli",
    "UnixNano",
    "Weekday",
    "Year",
];

/// The first words of a template that the lab cannot execute as Go does.
#[must_use]
pub fn unmodelled(source: &str) -> Option<String> {
    lex(source).ok()?.iter().find_map(|piece| match piece {
        Piece::Action(_, tokens) => in_action(tokens),
        Piece::Text(_) => None,
    })
}

fn in_action(tokens: &[Token]) -> Option<String> {
    let mut previous = "";
    for Token { text, .. } in tokens {
        let is_number = text.starts_with(|first: char| first.is_ascii_digit());
        let is_method = text.strip_prefix('.').is_some_and(|name| METHODS.contains(&name));
        let gap = match (previous, text.as_str()) {
            ("", "define" | "template" | "block") => Some(text.clone()),
            ("else", "with") => Some("else with".to_owned()),
            ("range", _) if is_number => Some(format!("range {text}")),
            ("printf", _) => printf::unmodelled(text).map(|verb| format!("printf {verb}")),
            // A label may have any name.
            (".Labels", _) => None,
            _ => (is_method || is_number && text.ends_with('i')).then(|| text.clone()),
        };
        if gap.is_some() {
            return gap;
        }
        previous = text;
    }
    None
}
