//! `option forwardfor`: HAProxy passes the client's address to the server in a header.

use os::net::{Headers, HttpRequest, Range};

const UNKNOWN: &str =
    "'option forwardfor' only supports optional values: 'except', 'header' and 'if-none'.";

pub(super) struct ForwardFor {
    header: String,
    except: Option<Range>,
    if_none: bool,
}

impl ForwardFor {
    /// Reads the words behind the option's name.
    pub(super) fn read(words: &[String]) -> Result<Self, &'static str> {
        let mut option = Self { header: "X-Forwarded-For".into(), except: None, if_none: false };
        let mut words = words.iter();
        while let Some(word) = words.next() {
            match word.as_str() {
                "if-none" => option.if_none = true,
                "header" => option.header.clone_from(words.next().ok_or(UNKNOWN)?),
                "except" => option.except = Range::read(words.next().ok_or(UNKNOWN)?).ok(),
                _ => return Err(UNKNOWN),
            }
        }
        Ok(option)
    }

    /// Adds a line of its own. One that the client has sent stays before it.
    pub(super) fn apply(self, request: &mut HttpRequest) {
        let is_excepted = self.except.is_some_and(|range| range.has(&request.from));
        if is_excepted || self.if_none && !request.headers.get(&self.header).is_empty() {
            return;
        }
        let Headers(lines) = &mut request.headers;
        lines.push((self.header, request.from.clone()));
    }
}
