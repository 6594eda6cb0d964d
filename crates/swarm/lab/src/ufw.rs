//! A machine's own firewall, as `ufw` sets it. It judges what comes in for the machine's own
//! programs. Ports that Docker publishes never reach it, because Docker's rules come first.
//!
//! **Left out:** what goes out or is routed; IPv6; the answer of a rule that rejects, which drops
//! here; connections that stood before a rule, which the real one spares.

use api::Protocol;
use os::net::Range;
use serde::{Deserialize, Serialize};

/// The state of a machine's `ufw`.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Ufw {
    /// It was enabled.
    pub is_active: bool,
    /// What no rule names may come in.
    pub allows_others: bool,
    /// The first rule that fits decides.
    pub rules: Vec<UfwRule>,
}

/// A rule for what comes in.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct UfwRule {
    /// What it does.
    pub action: UfwAction,
    /// First and last port of each range. Without any, it holds for all ports.
    pub ports: Vec<(u16, u16)>,
    /// Without one, it holds for TCP and UDP.
    pub protocol: Option<Protocol>,
    /// The senders, as typed and as a range. Without them, it holds for all.
    pub from: Option<(String, Range)>,
    /// The name of the application that stands for its ports, if one does.
    pub profile: String,
    /// What the person wrote about it.
    pub comment: String,
}

/// What a rule does.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum UfwAction {
    /// Lets it in.
    Allow,
    /// Lets it in, unless a sender comes too often. Nobody does in the lab.
    Limit,
    /// Drops it.
    Deny,
    /// Refuses it.
    Reject,
}

impl Ufw {
    /// Whether it drops what an address sends to a port.
    #[must_use]
    pub fn drops(&self, from: &str, port: u16, protocol: Protocol) -> bool {
        let fits = |rule: &&UfwRule| {
            let has_port = rule.ports.iter().any(|(first, last)| (*first..=*last).contains(&port));
            (rule.ports.is_empty() || has_port)
                && rule.protocol.is_none_or(|own| own == protocol)
                && rule.from.as_ref().is_none_or(|(_, range)| range.has(from))
        };
        let allows = |rule: &UfwRule| matches!(rule.action, UfwAction::Allow | UfwAction::Limit);
        self.is_active && !self.rules.iter().find(fits).map_or(self.allows_others, allows)
    }
}
