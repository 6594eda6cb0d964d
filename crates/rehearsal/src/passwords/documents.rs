//! Walks a parsed YAML or JSON document, such as a stack file.

use super::{Finder, names};
use serde_json::Value;
use yaml::Dialect;

/// A setting whose name ends in one of these words identifies something that a stack needs.
const IDENTIFYING: &str = "IMAGE USER USERNAME DB DATABASE NAME";

impl Finder {
    /// Returns false if the text is no document.
    pub(super) fn document(&mut self, text: &str) -> bool {
        let Ok(top) = yaml::read(text.as_bytes(), Dialect::Stack, "") else { return false };
        // A command such as `curl -H "Accept: x"` also reads as a mapping.
        if !top.keys().all(|key| key.chars().all(names::is_name_char)) {
            return false;
        }
        for (_, secret) in compose::value::entries(&top, "secrets") {
            let path = secret.get("file").and_then(Value::as_str);
            self.secret_files.extend(path.map(|path| names::file_name(path).to_owned()));
        }
        top.iter().for_each(|(key, value)| self.field(key, value));
        // Users often keep a former command in a comment.
        let comments = text.lines().filter_map(|line| line.trim_start().strip_prefix('#'));
        comments.for_each(|comment| self.text(comment.trim_start()));
        true
    }

    fn field(&mut self, key: &str, value: &Value) {
        self.identifiers.insert(key.to_owned());
        match value {
            Value::Object(fields) => fields.iter().for_each(|(key, field)| self.field(key, field)),
            Value::Array(items) => self.list(key, items),
            Value::String(text) => {
                self.note_identifiers(key, text);
                self.setting(key, text);
            }
            Value::Number(number) => self.setting(key, &number.to_string()),
            Value::Bool(_) | Value::Null => {}
        }
    }

    /// A list may be the arguments of a command.
    fn list(&mut self, key: &str, items: &[Value]) {
        let mut arguments = Vec::new();
        for item in items {
            match item {
                Value::String(text) => arguments.push(text.clone()),
                Value::Number(number) => arguments.push(number.to_string()),
                Value::Object(_) | Value::Array(_) => self.field(key, item),
                Value::Bool(_) | Value::Null => {}
            }
        }
        for (name, value) in arguments.iter().filter_map(|entry| entry.split_once('=')) {
            self.note_identifiers(name, value);
        }
        self.arguments(&arguments, names::is_in("command entrypoint test", key));
    }

    fn note_identifiers(&mut self, name: &str, value: &str) {
        if names::words(name).last().is_some_and(|word| names::is_in(IDENTIFYING, word)) {
            self.identifiers.extend(value.split(['/', ':']).map(str::to_owned));
        }
    }
}
