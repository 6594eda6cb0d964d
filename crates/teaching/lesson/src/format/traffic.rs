//! The switch of steady traffic, which a learner or a lesson's `traffic` block sets.

use serde::{Deserialize, Serialize};
use terminal::browser::Address;

/// Whether customers keep calling, and where.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Switch {
    /// They call this address from outside.
    On(Address),
    /// Nobody calls.
    Off,
}

impl Switch {
    /// Reads a `traffic` block: `off`, or one address as a browser takes it.
    #[must_use]
    pub fn of(text: &str) -> Option<Self> {
        match text.trim() {
            "off" => Some(Self::Off),
            several if several.contains(char::is_whitespace) => None,
            address => Address::of(&Address::typed(address), None).ok().map(Self::On),
        }
    }

    /// False if the address is neither a domain, nor an IP address, nor one of these machines.
    pub(crate) fn is_among(&self, machines: &[&str]) -> bool {
        let Self::On(Address { host, .. }) = self else { return true };
        host.contains('.') || machines.contains(&host.as_str())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Lesson;

    fn lesson(first: &str, second: &str) -> Result<Lesson, Vec<crate::Diagnostic>> {
        let step = |id| format!("## {id}\n```check\nstep {id}\n```\n```solution\n```\n");
        let block = |text| format!("```traffic\n{text}\n```\n");
        let head = "---\nid: x\ncluster: 1 machine\n---\n".to_owned();
        Lesson::parse(
            "x.md",
            &[head, block(first), step("a"), step("b"), step("c"), block(second)].concat(),
        )
    }

    #[test]
    fn a_block_belongs_to_its_step_or_to_the_first_one() {
        let steps = lesson("node1:8080", "off").unwrap().steps;
        let switches = Vec::from_iter(steps.into_iter().map(|step| step.traffic));
        assert_eq!(switches, [Switch::of("http://node1:8080/"), None, Some(Switch::Off)]);
        assert!(lesson("https://loja.example/a", "192.168.0.13").is_ok());
    }

    #[test]
    fn a_block_that_nobody_could_call_is_an_error() {
        for text in ["", "on", "node9:80", "localhost:80", "node1:x", "node1:80\nnode1:81"] {
            let found = lesson(text, "off").unwrap_err();
            assert_eq!((found[0].code, found[0].place.line), ("E114", 5), "{text}");
        }
    }
}
