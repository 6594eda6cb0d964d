//! The variables that stack files use, and the values that the lab makes up for them.

use crate::read::env_file::is_name;
use compose::Dict;
use compose::stack::{Mention, mentions};
use serde_json::Value;
use std::collections::BTreeSet;

/// A name with one of these words is no folder, although it may have `ROOT` in it.
const NEVER_PATHS: [&str; 3] = ["PASS", "SECRET", "TOKEN"];

/// The port of the first variable. Each further variable gets another.
const FIRST_PORT: usize = 8000;

/// The variables of some files.
#[derive(Default)]
pub(crate) struct Variables {
    /// All that the files fill in or pass on to a service.
    pub(crate) used: BTreeSet<String>,
    /// Those without a default, each with a made-up value, in the order of the files.
    pub(crate) open: Vec<(String, String)>,
}

impl Variables {
    pub(crate) fn of(files: &[Dict]) -> Self {
        let mut all = Self::default();
        for (key, value) in files.iter().flatten() {
            all.add_within(key, value);
        }
        for name in files.iter().flat_map(passed_in) {
            // Where the files also fill it in, they may give it a default, which must stay.
            if all.used.insert(name.to_owned()) {
                all.make_up(name, by_name(name));
            }
        }
        all
    }

    /// `key` is the nearest one above the value.
    fn add_within(&mut self, key: &str, value: &Value) {
        match value {
            Value::Object(fields) => {
                fields.iter().for_each(|(key, field)| self.add_within(key, field))
            }
            Value::Array(items) => items.iter().for_each(|item| self.add_within(key, item)),
            Value::String(text) => mentions(text).for_each(|mention| self.add(key, &mention)),
            Value::Null | Value::Bool(_) | Value::Number(_) => {}
        }
    }

    fn add(&mut self, key: &str, mention: &Mention<'_>) {
        self.used.insert(mention.name.to_owned());
        if needs_value(mention) && self.open.iter().all(|(name, _)| name != mention.name) {
            self.make_up(
                mention.name,
                by_place(key, mention).unwrap_or_else(|| by_name(mention.name)),
            );
        }
    }

    fn make_up(&mut self, name: &str, kind: Kind) {
        let word = name.to_lowercase().replace('_', "-");
        let value = match kind {
            Kind::Fixed(value) => value.to_owned(),
            Kind::Name => word,
            Kind::Port => (FIRST_PORT + self.open.len()).to_string(),
            Kind::Domain => format!("{word}.exemplo.com.br"),
            Kind::Folder => format!("/srv/{word}"),
        };
        self.open.push((name.to_owned(), value));
    }
}

/// The variables that a text names without a default. Each line is read as a value of its own.
pub(crate) fn open_in(text: &str) -> impl Iterator<Item = &str> {
    text.lines().flat_map(mentions).filter(needs_value).map(|mention| mention.name)
}

fn needs_value(mention: &Mention<'_>) -> bool {
    // Names in lower case are mostly a hash with single dollar signs, which Docker empties.
    let is_meant = mention.is_braced || !mention.name.contains(char::is_lowercase);
    is_meant && !mention.has_default()
}

/// The names that stand without a value under `environment` in a file.
fn passed_in(file: &Dict) -> Vec<&str> {
    let mut names = Vec::new();
    for (_, service) in compose::value::entries(file, "services") {
        let Some(written) = service.get("environment") else { continue };
        names.extend(written.as_array().into_iter().flatten().filter_map(|entry| entry.as_str()));
        let mapped = written.as_object().into_iter().flatten();
        names.extend(mapped.filter(|(_, value)| value.is_null()).map(|(name, _)| name.as_str()));
    }
    names.retain(|name| can_be_exported(name));
    names
}

/// Whether the lab's shell can have this variable, and still deploy.
fn can_be_exported(name: &str) -> bool {
    is_name(name) && !name.starts_with("DOCKER_") && !matches!(name, "PATH" | "HOME")
}

/// The kind of value that a variable seems to hold.
#[derive(Clone, Copy)]
enum Kind {
    Fixed(&'static str),
    /// A word that no other variable gets.
    Name,
    Port,
    Domain,
    Folder,
}

/// The kind that a variable's place asks for, if that place takes only one.
fn by_place(key: &str, mention: &Mention<'_>) -> Option<Kind> {
    let Mention { name, before, after, .. } = *mention;
    if key == "image" {
        let is_tag = before.ends_with(':') || has_word(name, &["TAG", "VERSION"]);
        return Some(if is_tag { Kind::Fixed("latest") } else { Kind::Name });
    }
    // Two variables for host names must not come to mean one node.
    if before.to_ascii_lowercase().contains("node.hostname") {
        return Some(Kind::Name);
    }
    if before.ends_with("Host(`") {
        return Some(Kind::Domain);
    }
    if !before.is_empty() {
        return None;
    }
    match key {
        "replicas"
        | "max_replicas_per_node"
        | "parallelism"
        | "cpus"
        | "max_attempts"
        | "retries" => Some(Kind::Fixed("1")),
        "memory" => Some(Kind::Fixed("1G")),
        "mode" => Some(Kind::Fixed("replicated")),
        "published" | "target" => Some(Kind::Port),
        "volumes" | "env_file" | "source" | "device" | "file" if after.starts_with('/') => {
            Some(Kind::Folder)
        }
        _ => None,
    }
}

fn by_name(name: &str) -> Kind {
    let is_secret = NEVER_PATHS.iter().any(|word| name.to_uppercase().contains(word));
    if has_word(name, &["PORT"]) {
        Kind::Port
    } else if has_word(name, &["UID", "GID", "PUID", "PGID"]) {
        Kind::Fixed("1000")
    } else if has_word(name, &["EMAIL", "MAIL"]) {
        Kind::Fixed("eu@exemplo.com.br")
    } else if has_word(name, &["DOMAIN", "DOMINIO", "FQDN"]) {
        Kind::Domain
    } else if has_word(name, &["DIR", "PATH", "ROOT", "FOLDER", "PWD", "HOME"]) && !is_secret {
        Kind::Folder
    } else if has_word(name, &["TZ", "TIMEZONE"]) {
        Kind::Fixed("UTC")
    } else {
        Kind::Fixed("exemplo")
    }
}

fn has_word(name: &str, words: &[&str]) -> bool {
    name.to_uppercase().split('_').any(|word| words.contains(&word))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_variables_without_a_default_get_a_value_that_fits() {
        for (service, wanted) in [
            ("image: nginx:${TAG} # ${OLD}", "TAG=latest"),
            (
                "volumes: ['${DATA}/a:/a', '${MAIL_DIR:?}/b:/b']",
                "DATA=/srv/data MAIL_DIR=/srv/mail-dir",
            ),
            ("command: A=${B:-1} $$C ${D:?say} $E a:$apr1$x", "D=exemplo E=exemplo"),
            ("command: 'echo #1 $WEB_PORT $DB_PORT'", "WEB_PORT=8000 DB_PORT=8001"),
            ("deploy: {replicas: '${N}'}", "N=1"),
            ("labels: {'${KEY}': a}", ""),
            ("environment: [TZ, LEVEL, 'A=${LEVEL:-info}']", "TZ=UTC"),
        ] {
            let text = format!("services:\n  a:\n    {service}\n");
            let file = compose::stack::parse(text.as_bytes(), api::Release::NEWEST).unwrap();
            let open = Variables::of(&[file]).open.into_iter();
            let made_up: Vec<_> = open.map(|(name, value)| format!("{name}={value}")).collect();
            assert_eq!(made_up.join(" "), wanted, "{service}");
        }
    }
}
