//! The result of a redis command, and how redis-cli shows it.

use super::words::quoted;

pub(super) enum Value {
    Nil,
    Number(i64),
    Status(String),
    Text(String),
    /// Lines that are shown as they are.
    Plain(String),
    List(Vec<Value>),
}

impl Value {
    pub(super) fn ok() -> Self {
        Self::Status("OK".to_owned())
    }

    pub(super) fn count(count: usize) -> Self {
        Self::Number(count as i64)
    }

    pub(super) fn maybe(text: Option<&String>) -> Self {
        text.cloned().map_or(Self::Nil, Self::Text)
    }

    pub(super) fn texts(texts: impl IntoIterator<Item = impl Into<String>>) -> Self {
        Self::List(texts.into_iter().map(|text| Self::Text(text.into())).collect())
    }

    /// As redis-cli shows it: at a terminal, or raw.
    pub(super) fn show(&self, is_pretty: bool) -> String {
        let text = match (self, is_pretty) {
            (Self::Plain(text), _) => return text.clone(),
            (Self::Nil, true) => "(nil)".to_owned(),
            (Self::Nil, false) => String::new(),
            (Self::Number(number), true) => format!("(integer) {number}"),
            (Self::Number(number), false) => number.to_string(),
            (Self::Text(text), true) => quoted(text),
            (Self::Status(text), _) | (Self::Text(text), false) => text.clone(),
            (Self::List(items), _) if items.is_empty() => {
                if is_pretty { "(empty array)" } else { "" }.to_owned()
            }
            (Self::List(items), false) => return items.iter().map(|it| it.show(false)).collect(),
            (Self::List(items), true) => {
                let (mut out, width) = (String::new(), items.len().to_string().len());
                for (index, item) in items.iter().enumerate() {
                    let mut lead = format!("{:width$}) ", index + 1);
                    for line in item.show(true).lines() {
                        out.extend([&lead, line, "\n"]);
                        lead = " ".repeat(width + 2);
                    }
                }
                return out;
            }
        };
        text + "\n"
    }
}
