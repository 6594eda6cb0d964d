//! The files of `-config` and `-extfile`, as far as they name a subject and its hosts.

use super::QUESTIONS;

/// The settings of a section, if the file has it. Those before the first heading have the name "".
pub(super) fn section<'a>(file: &'a str, name: &str) -> Option<Vec<(&'a str, &'a str)>> {
    let mut is_inside = name.is_empty();
    let mut settings = is_inside.then(Vec::new);
    for line in file.lines() {
        let line = line.split('#').next().unwrap_or_default().trim();
        if line.starts_with('[') {
            is_inside = line.trim_matches(['[', ']', ' ']) == name;
        }
        if is_inside {
            let setting = line.split_once('=').map(|(key, value)| (key.trim(), value.trim()));
            settings.get_or_insert_default().extend(setting);
        }
    }
    settings
}

pub(super) fn value<'a>(file: &'a str, section_name: &str, key: &str) -> Option<&'a str> {
    section(file, section_name)?.into_iter().rfind(|(own, _)| *own == key).map(|(_, value)| value)
}

/// The hosts and addresses of a section's `subjectAltName`.
pub(super) fn alt_names(file: &str, section_name: &str) -> Vec<String> {
    let list = value(file, section_name, "subjectAltName").unwrap_or_default();
    let entries = match list.strip_prefix('@') {
        Some(other) => section(file, other).unwrap_or_default(),
        None => list.split(',').filter_map(|entry| entry.trim().split_once(':')).collect(),
    };
    let hosts =
        entries.iter().filter(|(kind, _)| kind.starts_with("DNS") || kind.starts_with("IP"));
    hosts.map(|(_, host)| host.trim().to_owned()).collect()
}

/// The subject that a file gives to `req`. Only `CN` is also read under its long name.
pub(super) fn subject(file: &str) -> Vec<(String, String)> {
    let Some(name) = value(file, "req", "distinguished_name") else { return Vec::new() };
    let mut fields = Vec::new();
    for field in QUESTIONS.iter().map(|question| question.field) {
        let long: &[&str] = if field == "CN" { &["commonName_default", "commonName"] } else { &[] };
        let found = long.iter().chain([&field]).find_map(|key| value(file, name, key));
        fields.extend(found.map(|text| (field.to_owned(), text.to_owned())));
    }
    fields
}
