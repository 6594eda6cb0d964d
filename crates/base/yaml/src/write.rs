//! A value as YAML, laid out as PyYAML does for `docker-compose`, or yaml.v3 for the plugin and
//! for `docker stack config`.
//!
//! **Left out:** PyYAML's anchors for what `extends` shares, and its folding of texts with escapes.

use super::resolve::plain;
use super::{Dialect, go, go_scalar};
use serde_json::Value;

/// PyYAML folds a text at the first blank behind this column.
const WIDTH: usize = 80;

/// Keys that the plugin writes before the others, in this order.
#[rustfmt::skip]
const FIRST: &[&str] = &[
    "name", "profiles", "services", "context", "dockerfile", "mode", "host_ip", "type", "source",
    "target", "published", "protocol", "read_only", "test", "timeout", "interval", "networks",
    "volumes", "secrets", "configs",
];

/// The text of a value with sorted keys and a last line break, as the dialect's program writes it.
#[must_use]
pub fn sorted(value: &Value, dialect: Dialect) -> String {
    Writer { text: String::new(), dialect, sorts: true }.document(value)
}

/// Like [`sorted`], but the keys of each mapping stay in their order.
#[must_use]
pub fn in_order(value: &Value, dialect: Dialect) -> String {
    Writer { text: String::new(), dialect, sorts: false }.document(value)
}

struct Writer {
    text: String,
    dialect: Dialect,
    sorts: bool,
}

impl Writer {
    fn document(mut self, value: &Value) -> String {
        self.value(value, 0, true);
        self.text + "\n"
    }

    fn line(&mut self, indent: usize) {
        self.text.push('\n');
        self.text.push_str(&" ".repeat(indent));
    }

    /// `here`: the first entry goes where the cursor is, as behind a dash.
    fn value(&mut self, value: &Value, indent: usize, mut here: bool) {
        match value {
            Value::Object(map) if !map.is_empty() => {
                // a service's own keys are in alphabetic order, but for its profiles
                let ranked = |key: &str| {
                    self.dialect != Dialect::Python
                        && (indent != 4 || matches!(key, "profiles" | "name"))
                        && indent != 2
                };
                let rank = |key: &str| FIRST.iter().position(|first| *first == key && ranked(key));
                let mut keys: Vec<&String> = map.keys().collect();
                if self.sorts {
                    keys.sort_by_cached_key(|key| (rank(key).unwrap_or(usize::MAX), *key));
                }
                for (key, value) in keys.into_iter().filter_map(|key| Some((key, map.get(key)?))) {
                    if !std::mem::take(&mut here) {
                        self.line(indent);
                    }
                    self.scalar(key, None);
                    self.text.push(':');
                    let flat = self.dialect == Dialect::Python && value.is_array();
                    self.value(value, if flat { indent } else { indent + 2 }, false);
                }
            }
            Value::Array(list) if !list.is_empty() => {
                for item in list {
                    if !std::mem::take(&mut here) {
                        self.line(indent);
                    }
                    self.text.push_str("- ");
                    self.value(item, indent + 2, true);
                }
            }
            scalar => {
                if !here {
                    self.text.push(' ');
                }
                match scalar {
                    Value::String(text) => self.scalar(text, Some(indent)),
                    Value::Number(number) if self.dialect != Dialect::Python => {
                        self.text.push_str(&go::go_number(number));
                    }
                    other => self.text.push_str(&other.to_string()),
                }
            }
        }
    }

    /// A text, quoted if it has to be. Only a value has an `indent` for further lines.
    fn scalar(&mut self, text: &str, indent: Option<usize>) {
        if self.dialect != Dialect::Python {
            return match go_scalar::write(text, indent) {
                written if self.dialect == Dialect::Plugin5 => self.of_v4(text, &written, indent),
                written => self.text.push_str(&written),
            };
        }
        let truth = plain(&text.to_lowercase(), Dialect::Stack).is_boolean();
        let other = !plain(text, Dialect::Python).is_string();
        let odd = text.contains(|c: char| c.is_control() && c != '\n')
            || text.contains(" \n")
            || text.contains("\n ");
        if truth || odd {
            return self.text.push_str(&Value::from(text).to_string());
        }
        let quoted = other || go_scalar::has_marks(text);
        let text = if quoted { format!("'{}'", text.replace('\'', "''")) } else { text.to_owned() };
        self.fold(&text, indent);
    }

    /// yaml.v4 differs from what v3 has `written` where only YAML 1.1 would misread the bare text.
    fn of_v4(&mut self, text: &str, written: &str, indent: Option<usize>) {
        let only_quoted =
            written.strip_prefix('"').and_then(|it| it.strip_suffix('"')) == Some(text);
        let is_text = plain(text, Dialect::Plugin5).is_string()
            && !text.starts_with('.')
            && !text.contains('-');
        if only_quoted && is_text {
            self.text.push_str(&format!("'{text}'"));
        } else if written.starts_with(['"', '|']) {
            self.text.push_str(written);
        } else {
            self.fold(written, indent);
        }
    }

    /// Writes a bare text or one in single quotes, and breaks its lines where they grow too long.
    fn fold(&mut self, text: &str, indent: Option<usize>) {
        let Some(indent) = indent else {
            return self.text.push_str(text);
        };
        let mut column = self.text.rsplit('\n').next().map_or(0, |line| line.chars().count());
        let (mut letters, mut before) = (text.chars().peekable(), ' ');
        while let Some(c) = letters.next() {
            let next = letters.peek().copied().unwrap_or(' ');
            let folds = c == ' ' && column > WIDTH && before != ' ' && next != ' ';
            if c == '\n' {
                self.text.push('\n');
            }
            if folds || (c == '\n' && next != '\n') {
                self.line(indent);
                column = indent;
            } else if c != '\n' {
                self.text.push(c);
                column += 1;
            }
            before = c;
        }
    }
}
