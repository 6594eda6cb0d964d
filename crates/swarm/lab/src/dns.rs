//! The lab's public DNS: the names that a person or a lesson has pointed at an address.
//!
//! Machines, containers, the small browser and Let's Encrypt all ask it.
//!
//! **Left out:** several addresses for one name, other records than A, and the time that a change
//! takes to spread.

use crate::Machine;
use crate::lab::Lab;

/// The most names that a lab keeps.
pub const MAX_DOMAINS: usize = 200;

/// Public services that answer with the address that a name begins or ends with.
const ECHOES: [&str; 2] = [".nip.io", ".sslip.io"];

/// Whether a text can be a name of the DNS. `*.` before it stands for all names below it.
#[must_use]
pub fn is_domain(text: &str) -> bool {
    let is_label = |label: &str| {
        (1..64).contains(&label.len())
            && label.chars().all(|c| c.is_ascii_alphanumeric() || matches!(c, '-' | '_'))
    };
    let name = text.strip_prefix("*.").unwrap_or(text);
    name.len() < 254 && name.contains('.') && name.split('.').all(is_label) && !node::is_ipv4(name)
}

/// The address in a name such as `app.192.168.0.13.nip.io`.
fn echoed(name: &str) -> Option<String> {
    let words = ECHOES.iter().find_map(|end| name.strip_suffix(end))?.split(['.', '-']);
    let words: Vec<&str> = words.collect();
    Some(words.get(words.len().checked_sub(4)?..)?.join(".")).filter(|it| node::is_ipv4(it))
}

impl Lab {
    /// The names with their addresses.
    pub fn domains(&self) -> impl Iterator<Item = (&str, &str)> {
        self.domains.iter().map(|(name, address)| (name.as_str(), address.as_str()))
    }

    /// Points a name at an address.
    pub fn set_domain(&mut self, name: &str, address: String) {
        self.domains.insert(name.to_ascii_lowercase(), address);
    }

    /// Forgets a name. Returns false if it was not there.
    pub fn remove_domain(&mut self, name: &str) -> bool {
        self.domains.remove(&name.to_ascii_lowercase()).is_some()
    }

    /// The address of a name. Its own record counts first, then the nearest `*.` above it.
    #[must_use]
    pub fn look_up(&self, name: &str) -> Option<String> {
        let name = name.trim_end_matches('.').to_ascii_lowercase();
        let above = name.match_indices('.').map(|(at, _)| format!("*{}", &name[at..]));
        let mut keys = std::iter::once(name.clone()).chain(above);
        keys.find_map(|key| self.domains.get(&key).cloned()).or_else(|| echoed(&name))
    }

    /// The address that `/etc/hosts` of the asking machine or the DNS has for a host. Any other
    /// host stays as it is.
    #[must_use]
    pub fn translated(&self, from: Option<Machine>, host: &str) -> String {
        let listed = from.and_then(|m| self.at(m)).map(|node| node.engine().by_hosts_file(host));
        let host = listed.as_deref().unwrap_or(host);
        self.look_up(host).unwrap_or_else(|| host.to_owned())
    }
}
