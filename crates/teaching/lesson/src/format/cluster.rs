//! Reads which machines a lab has, with or without a lesson.

use crate::script::setup::Cluster;

use crate::Lesson;
use lab::{MAX_MACHINES, machine_names};
use locale::say;

impl Lesson {
    /// A lab without a lesson: managers, and machines in all.
    #[must_use]
    pub fn free(managers: u32, machines: u32) -> Self {
        Self { cluster: Cluster::free(managers, machines), ..Self::default() }
    }
}

impl Cluster {
    /// `N managers, M workers [as node]`, `N machines` or `N servers`.
    #[must_use]
    pub fn parse(text: &str) -> Option<Self> {
        Self::read(text).ok()
    }

    /// The same, with the fix for a text that names no cluster.
    pub(crate) fn read(text: &str) -> Result<Self, String> {
        let form = || say!("finding.header.bad-cluster.form");
        let (text, as_node) = match text.trim().strip_suffix("as node") {
            Some(rest) => (rest.trim(), true),
            None => (text.trim(), false),
        };
        let (mut managers, mut workers, mut machines) = (0_u32, 0_u32, 0_u32);
        let text = text.to_ascii_lowercase();
        let mut are_servers = false;
        let mut words = text.split([',', ' ', '\t']).filter(|w| !["", "e", "and", "+"].contains(w));
        while let Some(number) = words.next() {
            let count = match words.next().ok_or_else(form)?.trim_end_matches('s') {
                "manager" | "gerente" => &mut managers,
                "worker" | "trabalhador" | "trabalhadore" => &mut workers,
                "machine" | "máquina" | "maquina" => &mut machines,
                "server" | "servidor" | "servidore" => {
                    are_servers = true;
                    &mut machines
                }
                _ => return Err(form()),
            };
            *count = count.saturating_add(number.parse().map_err(|_| form())?);
        }
        let total = managers.saturating_add(workers).saturating_add(machines);
        if total > MAX_MACHINES {
            return Err(say!("finding.header.bad-cluster.too-large", most = MAX_MACHINES));
        }
        if total == 0 || (machines > 0 && total > machines) {
            return Err(form());
        }
        if machines == 0 && managers == 0 {
            return Err(say!("finding.header.bad-cluster.no-manager", workers));
        }
        let names = machine_names(if as_node { 0 } else { managers }, total);
        Ok(Self { machines: names, managers, are_servers })
    }
}
