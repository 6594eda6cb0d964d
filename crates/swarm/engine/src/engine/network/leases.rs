//! The addresses that containers hold. The list follows the engine's changes to its containers, so
//! that a start does not read the addresses of all the others.

use super::ip_number;
use crate::engine::{Bookmark, Engine};
use api::ContainerId;
use std::collections::BTreeMap;

#[derive(Clone, Debug, Default)]
pub(in crate::engine) struct Leases {
    /// The changes up to this one are in the list.
    read: Option<Bookmark>,
    /// The networks' ids, each with the container's address there.
    of_container: BTreeMap<ContainerId, Vec<(String, u32)>>,
    /// How many containers hold each address of a network.
    of_network: BTreeMap<String, BTreeMap<u32, u32>>,
}

impl Leases {
    /// The addresses that are held on a network, in rising order.
    pub(super) fn on(&self, network: &str) -> impl Iterator<Item = u32> {
        self.of_network.get(network).into_iter().flat_map(BTreeMap::keys).copied()
    }

    fn replace(&mut self, container: ContainerId, held: Vec<(String, u32)>) {
        for (network, address) in self.of_container.remove(&container).unwrap_or_default() {
            let holders = self.of_network.entry(network).or_default();
            if let Some(count @ 2..) = holders.remove(&address) {
                holders.insert(address, count - 1);
            }
        }
        for (network, address) in &held {
            *self.of_network.entry(network.clone()).or_default().entry(*address).or_default() += 1;
        }
        if !held.is_empty() {
            self.of_container.insert(container, held);
        }
    }
}

impl Engine {
    /// Brings the leases up to the present.
    pub(super) fn renew_leases(&mut self) {
        let changed = self.leases.read.and_then(|read| self.changed_since(read));
        let changed = changed.unwrap_or_else(|| {
            *self.leases = Leases::default();
            self.containers.keys().copied().collect()
        });
        for id in changed {
            let endpoints =
                self.containers.get(&id).into_iter().flat_map(|own| own.endpoints.values());
            let held = endpoints.filter_map(|endpoint| {
                Some((endpoint.network_id.clone(), ip_number(&endpoint.ip_address)?))
            });
            self.leases.replace(id, held.collect());
        }
        self.leases.read = Some(self.bookmark());
    }
}
