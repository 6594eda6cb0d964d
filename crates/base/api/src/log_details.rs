//! The attributes that stand before a log line whose reader asked for details.
//!
//! Docker's API writes them into the line, as `KEY=VALUE,KEY=VALUE TEXT` with the escapes of a URL.

use crate::{Labels, Task};
use std::fmt::{self, Write};

const NODE: &str = "com.docker.swarm.node.id";
const SERVICE: &str = "com.docker.swarm.service.id";
const TASK: &str = "com.docker.swarm.task.id";

/// The attributes of one line. They are displayed as the API writes them.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LogDetails {
    attributes: Labels,
}

impl LogDetails {
    /// The details that consist of these attributes.
    #[must_use]
    pub const fn new(attributes: Labels) -> Self {
        Self { attributes }
    }

    /// Splits a line into its details and the text that its program wrote.
    #[must_use]
    pub fn split(line: &str) -> (Self, &str) {
        let (written, text) = line.split_once(' ').unwrap_or(("", line));
        let mut attributes = Labels::new();
        for (key, value) in written.split(',').filter_map(|pair| pair.split_once('=')) {
            attributes.insert(unescaped(key), unescaped(value));
        }
        (Self { attributes }, text)
    }

    /// Adds the ids of the task that wrote the line, of its service and of its node.
    pub fn add_context(&mut self, task: &Task) {
        self.attributes.insert(TASK.to_owned(), task.id.to_string());
        if let (Some(service), Some(node)) = (task.service_id, task.node_id) {
            self.attributes.insert(SERVICE.to_owned(), service.to_string());
            self.attributes.insert(NODE.to_owned(), node.to_string());
        }
    }

    /// The keys and values of all attributes but those ids.
    pub fn without_context(&self) -> impl Iterator<Item = (&String, &String)> {
        self.attributes.iter().filter(|(key, _)| ![NODE, SERVICE, TASK].contains(&key.as_str()))
    }
}

impl fmt::Display for LogDetails {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (index, (key, value)) in self.attributes.iter().enumerate() {
            if index > 0 {
                out.write_char(',')?;
            }
            write_escaped(out, key)?;
            out.write_char('=')?;
            write_escaped(out, value)?;
        }
        Ok(())
    }
}

/// Writes a text as Go's `url.QueryEscape` does.
fn write_escaped(out: &mut fmt::Formatter<'_>, text: &str) -> fmt::Result {
    for byte in text.bytes() {
        if byte.is_ascii_alphanumeric() || b"-_.~".contains(&byte) {
            out.write_char(byte.into())?;
        } else if byte == b' ' {
            out.write_char('+')?;
        } else {
            write!(out, "%{byte:02X}")?;
        }
    }
    Ok(())
}

fn unescaped(text: &str) -> String {
    let text = text.replace('+', " ");
    let mut pieces = text.split('%');
    let mut bytes = pieces.next().unwrap_or_default().as_bytes().to_vec();
    for (digits, rest) in pieces.filter_map(|piece| piece.split_at_checked(2)) {
        bytes.extend(u8::from_str_radix(digits, 16));
        bytes.extend(rest.bytes());
    }
    String::from_utf8_lossy(&bytes).into_owned()
}
