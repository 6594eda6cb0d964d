//! What the engine 29.7 with containerd's store has otherwise in the JSON that `inspect` shows.
//!
//! Each function takes the JSON that `inspect_29` makes, and changes it. This engine answers with
//! the client's own structures, so the fields that those lack are gone.
//!
//! **Left out:** an image's `Identity`. The sizes of manifests are estimates.

use super::inspect_29::{edit, place, remove};
use api::{ContainerInspect, Digest, ImageInspect, NetworkResource};
use serde_json::{Map, Value, json};
use std::net::Ipv4Addr;
use template::types::{engine_29, written};

/// The bytes of an index, and of a manifest without layers and of each layer in it.
const INDEX_BYTES: usize = 855;
const MANIFEST_BYTES: (usize, usize) = (290, 190);

/// The platform of every image of the lab.
pub(crate) fn platform() -> Value {
    json!({ "architecture": "amd64", "os": "linux" })
}

fn descriptor(kind: &str, digest: Digest, size: usize) -> Value {
    let kind = format!("application/vnd.oci.image.{kind}.v1+json");
    json!({ "mediaType": kind, "digest": format!("sha256:{digest}"), "size": size })
}

fn manifest(digest: Digest, layers: usize) -> Value {
    descriptor("manifest", digest, MANIFEST_BYTES.0 + MANIFEST_BYTES.1 * layers)
}

pub(crate) fn container(json: &Value, container: &ContainerInspect) -> Value {
    let mut json = written(json, engine_29::CONTAINER);
    json["Driver"] = "overlayfs".into();
    edit(&mut json, "", |all| {
        remove(all, &["GraphDriver"]);
        let storage = json!({ "RootFS": { "Snapshot": { "Name": "overlayfs" } } });
        place(all, "Storage", "HostConfig", Some(storage));
    });
    if let Some(Value::Array(masked)) = json.pointer_mut("/HostConfig/MaskedPaths") {
        masked.sort_by(|one, other| one.as_str().cmp(&other.as_str()));
    }
    json["ImageManifestDescriptor"] = manifest(container.image_manifest, container.layers.len());
    json["ImageManifestDescriptor"]["platform"] = platform();
    json
}

pub(crate) fn image(json: &Value, image: &ImageInspect) -> Value {
    let (mut json, id) = (written(json, engine_29::IMAGE), image.summary.id);
    edit(&mut json, "", |all| remove(all, &["GraphDriver"]));
    if let Some(content) = image.summary.content {
        json["Size"] = content.size.into();
        json["Descriptor"] = match content.manifest == id {
            true => manifest(id, image.layers.len()),
            false => descriptor("index", id, INDEX_BYTES),
        };
    }
    if let Some(parent) = image.parent {
        // The daemon adds this field by way of a map, which Go writes in the order of its keys.
        json["Parent"] = format!("sha256:{parent}").into();
        json.sort_all_objects();
    }
    json
}

fn address(text: &str) -> Option<u64> {
    Some(text.split('/').next()?.parse::<Ipv4Addr>().ok()?.to_bits().into())
}

fn addresses(subnet: &str) -> Option<std::ops::Range<u64>> {
    let size = (1_u64 << 32) >> subnet.split_once('/')?.1.parse::<u8>().ok()?.min(32);
    let first = address(subnet)? / size * size;
    Some(first..first + size)
}

pub(crate) fn network(json: &Value, network: &NetworkResource) -> Value {
    let own = network.containers.values().map(|(_, endpoint)| endpoint.ip_address.clone());
    let given = network.allocated.clone().unwrap_or_else(|| own.collect());
    let status = |config: &api::IpamConfig| {
        let subnet = addresses(&config.subnet)?;
        let pool = addresses(&config.range).unwrap_or(subnet.clone());
        let gateway = address(&config.gateway).unwrap_or(pool.start.max(subnet.start + 1));
        let used = given.iter().filter_map(|it| address(it)).filter(|it| subnet.contains(it));
        let used: std::collections::BTreeSet<u64> =
            used.chain([subnet.start, gateway, subnet.end - 1]).collect();
        let free = pool.end - pool.start - used.range(pool).count() as u64;
        let counts = json!({ "IPsInUse": used.len(), "DynamicIPsAvailable": free });
        Some((config.subnet.clone(), counts))
    };
    let subnets: Map<String, Value> = network.ipam.iter().filter_map(status).collect();
    let mut json = written(json, engine_29::NETWORK);
    json["Status"]["IPAM"] =
        if subnets.is_empty() { json!({}) } else { json!({ "Subnets": subnets }) };
    json
}
