//! The decoder's complaints in 20.10 and in 29, side by side.

use api::{Complaint, Release};

/// What the decoder finds wrong with a value.
pub(super) enum Fault {
    /// The value's own parser refuses it, in these words.
    Said(Complaint),
    /// This number is below 0.
    Negative(String),
    /// A number stands for a text: Go's name of its type, and the number.
    NoText(&'static str, String),
    /// A value of this type of Go stands for a mapping.
    NoMap(&'static str),
}

impl Fault {
    pub(super) fn said(why: String) -> Self {
        Self::Said(why.into())
    }
}

/// Faults, each with the decoder's name for its place.
pub(super) type Faults = Vec<(String, Fault)>;

fn line(release: Release, place: &str, fault: &Fault) -> String {
    let (old, new) = match fault {
        Fault::Said(why) => (format!("error decoding '{place}': {}", why.plain()), why.plain()),
        Fault::Negative(number) => {
            let bits =
                if place.starts_with("Deploy") || place.starts_with("Health") { 64 } else { 32 };
            (
                format!("cannot parse '{place}', {number} overflows uint"),
                format!("cannot parse value as 'uint{bits}': {number} overflows uint"),
            )
        }
        Fault::NoText(kind, number) => {
            let why = format!("expected type 'string', got unconvertible type '{kind}'");
            (format!("'{place}' {why}, value: '{number}'"), why)
        }
        Fault::NoMap(kind) => (
            format!("'{place}' expected a map, got '{kind}'"),
            format!("expected a map or struct, got \"{kind}\""),
        ),
    };
    release.pick(format!("* {old}"), format!("'{place}' {new}"))
}

/// Fails with all the faults, if there are any.
pub(super) fn report(release: Release, faults: &Faults) -> Result<(), Complaint> {
    if faults.is_empty() {
        return Ok(());
    }
    let mut lines: Vec<String> =
        faults.iter().map(|(place, fault)| line(release, place, fault)).collect();
    let title = match release {
        Release::V20_10 => {
            lines.sort();
            format!("{} error(s) decoding", lines.len())
        }
        Release::V29 | Release::V29_7 => {
            // A service's fields are decoded in the order of their names; so is the table of forms.
            lines.sort_by_key(|line| line.split(['.', '[', ' ']).next().map(str::to_lowercase));
            "decoding failed due to the following error(s)".to_owned()
        }
    };
    let note = faults
        .iter()
        .find_map(|(_, fault)| if let Fault::Said(why) = fault { why.note.clone() } else { None });
    Err(Complaint { text: format!("{title}:\n\n{}", lines.join("\n")), note })
}
