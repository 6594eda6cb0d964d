//! The capabilities without which root cannot start a server, and when a container lacks them.
//!
//! **Left out:** what the other capabilities allow.

/// A right that root has in a container, unless it is dropped.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Capability {
    /// Root may give a file to another user.
    Chown,
    /// Root may change its group.
    SetGid,
    /// Root may change its user.
    SetUid,
}

const NAMES: [(Capability, &str); 3] =
    [(Capability::Chown, "CHOWN"), (Capability::SetGid, "SETGID"), (Capability::SetUid, "SETUID")];

impl Capability {
    /// The capabilities that a container lacks.
    #[must_use]
    pub fn lacking_in(host: &api::HostConfig) -> Vec<Self> {
        if host.privileged { Vec::new() } else { Self::lacking(&host.cap_add, &host.cap_drop) }
    }

    pub(super) fn lacking(added: &[String], dropped: &[String]) -> Vec<Self> {
        let lacking = NAMES.iter().filter(|(_, name)| is_lacking(name, added, dropped));
        lacking.map(|(capability, _)| *capability).collect()
    }
}

/// This follows `TweakCapabilities` in moby's `oci/caps/utils.go`.
fn is_lacking(name: &str, added: &[String], dropped: &[String]) -> bool {
    if names(added, "ALL") {
        return names(dropped, name);
    }
    if names(added, name) {
        return false;
    }
    names(dropped, "ALL") || names(dropped, name)
}

fn names(list: &[String], name: &str) -> bool {
    list.iter().any(|written| written.to_ascii_uppercase().trim_start_matches("CAP_") == name)
}
