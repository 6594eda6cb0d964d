//! What a proxy and the lab have to say about a configuration that is not refused.

use crate::program::Cx;

/// Warnings, and settings of one note. A longer list would only fill the log.
const MAX: usize = 40;

#[derive(Default)]
pub(super) struct Findings {
    /// The proxy's own lines.
    warnings: Vec<String>,
    without_effect: Vec<String>,
    unchecked: Vec<String>,
}

fn add(list: &mut Vec<String>, text: &str) {
    if list.len() < MAX && !list.iter().any(|listed| listed == text) {
        list.push(text.to_owned());
    }
}

impl Findings {
    pub(super) fn warning(&mut self, line: &str) {
        add(&mut self.warnings, line);
    }

    /// Names a valid setting that can change an answer, and that the lab reads past.
    pub(super) fn without_effect(&mut self, setting: &str) {
        add(&mut self.without_effect, setting);
    }

    /// Names a setting that the real proxy may refuse.
    pub(super) fn unchecked(&mut self, setting: &str) {
        add(&mut self.unchecked, setting);
    }

    /// Names a name server other than Docker's, which the lab asks in any case.
    pub(super) fn name_server(&mut self, keyword: &str, address: &str) {
        if !matches!(address, "127.0.0.11" | "127.0.0.11:53") {
            self.unchecked(&format!("{keyword} {address}"));
        }
    }

    /// Names an address to listen on that the container may lack, or that is not one port.
    pub(super) fn listener(&mut self, keyword: &str, address: &str) {
        let (host, port) = address.rsplit_once(':').unwrap_or(("", address));
        let is_own = matches!(host, "" | "*" | "0.0.0.0" | "::" | "[::]" | "[::1]" | "localhost")
            || host.starts_with("127.");
        if !is_own || port.parse::<u16>().is_err() {
            self.unchecked(&format!("{keyword} {address}"));
        }
    }

    pub(super) fn warn(&self, cx: &mut Cx<'_>, prefix: &str) {
        for line in &self.warnings {
            cx.err(format!("{prefix}{line}\n"));
        }
    }

    /// Gives one note for the settings of each kind.
    pub(super) fn note(&self, cx: &mut Cx<'_>, prefix: &str) {
        if !self.without_effect.is_empty() {
            cx.complain(api::without_effect(self.without_effect.join(", ")).behind(prefix));
        }
        if !self.unchecked.is_empty() {
            let things = self.unchecked.join(", ");
            cx.complain(api::note!("note.unchecked", things).behind(prefix));
        }
    }
}
