//! How a machine is set up.

use serde::{Deserialize, Serialize};

/// One machine to set up.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct MachineConfig {
    /// Host name.
    pub name: String,
    /// Address of eth0 in 192.168.0.0/24.
    pub ip: String,
    /// Further interfaces: (`eth1`, `172.18.0.13`); not routed between machines.
    pub extra_ips: Vec<(String, String)>,
    /// What its tasks can reserve.
    pub hardware: Hardware,
}

/// The size of a machine. The default is that of the recorded ones.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Hardware {
    /// The number of its processors.
    pub cpus: u32,
    /// Its memory.
    pub memory_bytes: u64,
}

impl Default for Hardware {
    fn default() -> Self {
        Self { cpus: 2, memory_bytes: 25_276_502_016 }
    }
}

impl MachineConfig {
    /// The `k`-th machine (from 0) of a lab under `name`: eth0 192.168.0.(13+k),
    /// eth1 172.18.0.(13+k) as on Play with Docker.
    #[must_use]
    pub fn numbered(name: impl Into<String>, k: u32) -> Self {
        let last = 13 + k;
        Self {
            name: name.into(),
            ip: format!("192.168.0.{last}"),
            extra_ips: vec![("eth1".into(), format!("172.18.0.{last}"))],
            hardware: Hardware::default(),
        }
    }
}
