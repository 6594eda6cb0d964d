//! A machine's own firewall, as `ufw` sets it. It judges what comes in for the machine's own
//! programs. Ports that Docker publishes never reach it, because Docker's rules come first.
//!
//! **Left out:** what goes out or is routed; IPv6.

use api::Protocol;
use os::net::Range;

/// The state of a machine's `ufw`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Ufw {
    /// It was enabled.
    pub is_active: bool,
    /// What happens to a packet that no rule names.
    pub policy: Verdict,
    /// The first rule that fits decides.
    pub rules: Vec<UfwRule>,
}

/// A rule for what comes in.
#[derive(Clone, Debug, PartialEq, Eq)]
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
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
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

/// What a firewall does with the first packet of a connection.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Verdict {
    /// It passes.
    Accept,
    /// The sender hears nothing.
    #[default]
    Drop,
    /// The sender is refused at once.
    Reject,
}

impl UfwAction {
    /// Its effect on a packet.
    #[must_use]
    pub const fn verdict(self) -> Verdict {
        match self {
            Self::Allow | Self::Limit => Verdict::Accept,
            Self::Deny => Verdict::Drop,
            Self::Reject => Verdict::Reject,
        }
    }
}

impl Ufw {
    /// What it does with a new connection from an address to a port.
    #[must_use]
    pub fn verdict(&self, from: &str, port: u16, protocol: Protocol) -> Verdict {
        if !self.is_active {
            return Verdict::Accept;
        }
        let fits = |rule: &&UfwRule| {
            let has_port = rule.ports.iter().any(|(first, last)| (*first..=*last).contains(&port));
            (rule.ports.is_empty() || has_port)
                && rule.protocol.is_none_or(|own| own == protocol)
                && rule.from.as_ref().is_none_or(|(_, range)| range.has(from))
        };
        self.rules.iter().find(fits).map_or(self.policy, |rule| rule.action.verdict())
    }
}
