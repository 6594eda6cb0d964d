//! Where bridges get their subnets: `default-address-pools` and `bip` of `daemon.json` (moby
//! `daemon/libnetwork/ipams/defaultipam`, and `initBridgeDriver` in `daemon/daemon_unix.go`).
//!
//! **Left out:** pools of IPv6 and malformed ones, which get a note; the pools in `docker info`.

use super::{Network, cidr, ip_number, ip_text, mask, overlap};
use crate::engine::Engine;
use api::{ApiError, ErrorKind, IpamConfig, Release};
use serde_json::Value;

/// A smaller subnet has no room for a gateway and a container.
const LONGEST_MASK: u8 = 30;
/// A pool's subnets are tried one by one, so their number has a limit.
const MAX_SUBNETS: u32 = 1 << 20;

const DEFAULT_POOLS: [Pool; 2] = [
    Pool { first: u32::from_be_bytes([172, 17, 0, 0]), size: 16, count: 15 },
    Pool { first: u32::from_be_bytes([192, 168, 0, 0]), size: 20, count: 16 },
];

/// A row of subnets of one size.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Pool {
    first: u32,
    /// The length of each subnet's mask.
    size: u8,
    count: u32,
}

impl Pool {
    fn read(entry: &Value) -> Option<Self> {
        let (first, bits) = cidr(entry["base"].as_str()?)?;
        let size = u8::try_from(entry["size"].as_u64()?).ok()?;
        let count = 1_u32.checked_shl(size.checked_sub(bits)?.into())?;
        let is_usable = (1..=LONGEST_MASK).contains(&size) && count <= MAX_SUBNETS;
        is_usable.then_some(Self { first, size, count })
    }

    fn subnets(self) -> impl Iterator<Item = (u32, u8)> {
        (0..self.count).map(move |index| (self.first + (index << (32 - self.size)), self.size))
    }
}

/// What a daemon's settings say about the subnets of its bridges.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(in crate::engine) struct Addressing {
    /// Without any, the default ones count.
    pools: Vec<Pool>,
    /// The subnet and the address of `docker0`.
    bip: Option<IpamConfig>,
}

impl Addressing {
    pub(in crate::engine) fn read(pools: &Value, bip: Option<&str>, release: Release) -> Self {
        let entries = pools.as_array().into_iter().flatten();
        let mut pools = entries.map(Pool::read).collect::<Option<Vec<_>>>().unwrap_or_default();
        if release >= Release::V29 {
            pools.sort_by_key(|pool| pool.first);
        }
        Self { pools, bip: bip.and_then(read_bip) }
    }

    pub(in crate::engine) const fn has_pools(&self) -> bool {
        !self.pools.is_empty()
    }

    pub(in crate::engine) const fn has_bip(&self) -> bool {
        self.bip.is_some()
    }

    /// The first subnet of the pools that overlaps none of the `used` ones.
    fn free_range(&self, used: &[(u32, u8)]) -> Result<IpamConfig, ErrorKind> {
        let pools = if self.has_pools() { self.pools.as_slice() } else { &DEFAULT_POOLS };
        for (first, bits) in pools.iter().copied().flat_map(Pool::subnets) {
            if !overlaps_any((first, bits), used) {
                return Ok(ipam((first, bits), ip_text(first + 1)));
            }
        }
        Err(ErrorKind::NoFreePool)
    }
}

fn read_bip(text: &str) -> Option<IpamConfig> {
    let (address, _) = text.split_once('/')?;
    let range = cidr(text).filter(|(_, bits)| *bits <= LONGEST_MASK)?;
    let (first, bits) = range;
    let hosts = first + 1..first | !mask(bits);
    hosts.contains(&ip_number(address)?).then(|| ipam(range, address.to_owned()))
}

fn ipam((first, bits): (u32, u8), gateway: String) -> IpamConfig {
    IpamConfig { subnet: format!("{}/{bits}", ip_text(first)), range: String::new(), gateway }
}

fn overlaps_any(range: (u32, u8), used: &[(u32, u8)]) -> bool {
    used.iter().any(|other| overlap(range, *other))
}

impl Engine {
    /// The ranges of the machine's interfaces: nobody but the engine itself minds them.
    fn own_ranges(&self) -> impl Iterator<Item = (u32, u8)> {
        self.facts.addresses.iter().filter_map(|(interface, addr)| {
            let bits = if interface == "eth1" { 16 } else { 24 };
            ip_number(addr).map(|number| (number & mask(bits), bits))
        })
    }

    /// The subnet for a bridge that names none.
    pub(in crate::engine) fn default_range(&self) -> Result<IpamConfig, ApiError> {
        let mut used = self.used_ranges();
        used.extend(self.own_ranges());
        self.settings.addressing.free_range(&used).map_err(|kind| self.error(404, kind))
    }

    /// The subnet that a starting daemon gives its default bridge. Without `bip` there is none
    /// while `docker0` still has an address.
    pub(in crate::engine) fn range_for_default_bridge(
        &self,
        addressing: &Addressing,
    ) -> Result<Option<IpamConfig>, ErrorKind> {
        let others = self.networks.values().filter(|n| !n.is_overlay() && !n.is_predefined());
        let mut used: Vec<_> = others.flat_map(Network::ranges).collect();
        if let Some(bip) = &addressing.bip {
            if cidr(&bip.subnet).is_some_and(|range| overlaps_any(range, &used)) {
                return Err(ErrorKind::PoolOverlaps);
            }
            return Ok(Some(bip.clone()));
        }
        if self.has_docker0 {
            return Ok(None);
        }
        used.extend(self.own_ranges());
        let mut free = addressing.free_range(&used)?;
        if self.release() == Release::V20_10 {
            // That release shows no gateway that it has chosen itself.
            free.gateway.clear();
        }
        Ok(Some(free))
    }

    /// Gives the default bridge the subnet that the daemon's settings ask for.
    pub(in crate::engine) fn set_up_default_bridge(&mut self) {
        if let Ok(Some(range)) = self.range_for_default_bridge(&self.settings.addressing)
            && let Some((_, bridge)) =
                self.networks.iter_mut().find(|(_, network)| network.resource.name == "bridge")
        {
            bridge.resource.ipam = vec![range];
        }
        self.has_docker0 = true;
    }

    /// The machine's own address (CIDR) and the broadcast address on one of its bridges.
    #[must_use]
    pub fn bridge_interface(&self, network: &str) -> Option<(String, String)> {
        let config = self.find_network(network)?.resource.ipam.first()?;
        let (first, bits) = cidr(&config.subnet)?;
        let gateway = ip_number(&config.gateway).unwrap_or(first | 1);
        Some((format!("{}/{bits}", ip_text(gateway)), ip_text(first | !mask(bits))))
    }

    /// Whether the daemon runs with `default-address-pools`.
    #[must_use]
    pub const fn has_address_pools(&self) -> bool {
        self.settings.addressing.has_pools()
    }
}
