//! BuildKit's cache: what steps have made, kept apart from the images.
//!
//! **Left out:** the daemon collects no garbage by itself.

use crate::engine::Engine;
use crate::registry::{Layer, made_up};
use api::{CacheKind, CachePrune, CacheRecord, Complaint, Digest, Response, Timestamp};
use litemap::LiteMap;
use os::files::FileTree;
use std::collections::BTreeSet;

/// What the daemon can choose records by.
const FILTERS: [&str; 4] = ["id", "type", "until", "unused-for"];
/// What the real one can also choose them by. No record fits any other key.
const NOT_MODELLED: [&str; 8] =
    ["description", "immutable", "inuse", "mutable", "parent", "parents", "private", "shared"];

/// Something that a build has made or fetched.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Record {
    /// What a later build asks for. Of several records with one key, the newest counts.
    key: Digest,
    pub(super) told: CacheRecord,
    pub(super) layer: Option<Layer>,
    /// The chain of the layer below it.
    below: Option<Digest>,
    /// The files with this layer on top, or those of a cache mount.
    pub(super) files: FileTree,
}

impl Record {
    /// A record without a layer. It is told from all others by `name`.
    pub(super) fn new(key: Digest, name: Digest, kind: CacheKind, description: String) -> Self {
        let letter = |byte: &u8| char::from_digit(u32::from(*byte) % 36, 36);
        let told = CacheRecord {
            id: name.0.iter().take(25).filter_map(letter).collect(),
            kind,
            description,
            size: 0,
            created: Timestamp(0),
            last_used: Timestamp(0),
            usage_count: 1,
            shared: false,
        };
        Self { key, told, layer: None, below: None, files: FileTree::new() }
    }

    /// The record of a layer that lies on `below`.
    pub(super) fn of_layer(key: Digest, layer: Layer, below: Option<Digest>, what: String) -> Self {
        let name = made_up(&format!("record {}", layer.chain));
        let mut record = Self::new(key, name, CacheKind::Regular, what);
        record.told.size = layer.size;
        Self { layer: Some(layer), below, ..record }
    }
}

/// The records by key and time.
#[derive(Clone, Debug, Default, PartialEq)]
pub(in crate::engine) struct Cache {
    records: LiteMap<Digest, Vec<Record>>,
}

impl Cache {
    fn all(&self) -> impl Iterator<Item = &Record> {
        self.records.values().flatten()
    }

    pub(super) fn has(&self, key: Digest) -> bool {
        self.records.contains_key(&key)
    }

    /// The newest record with that key, which counts as used.
    pub(super) fn find(&mut self, key: Digest, now: Timestamp) -> Option<&mut Record> {
        let record = self.records.get_mut(&key)?.last_mut()?;
        record.told.last_used = now;
        record.told.usage_count = record.told.usage_count.saturating_add(1);
        Some(record)
    }

    /// Keeps a record; one with the same id gives way.
    pub(super) fn keep(&mut self, mut record: Record, now: Timestamp) {
        (record.told.created, record.told.last_used) = (now, now);
        let mut same = self.records.remove(&record.key).unwrap_or_default();
        same.retain(|other| other.told.id != record.told.id);
        let key = record.key;
        same.push(record);
        self.records.insert(key, same);
    }

    /// Drops the records with that key.
    pub(super) fn forget(&mut self, key: Digest) {
        self.records.remove(&key);
    }

    /// Whether a record keeps that layer on the disk.
    pub(in crate::engine) fn has_layer(&self, chain: Digest) -> bool {
        self.all().any(|record| record.layer.as_ref().is_some_and(|layer| layer.chain == chain))
    }
}

impl Engine {
    /// The records with the layers that they lie on, those that were used longest ago first.
    fn cache_by_use(&self) -> Vec<(CacheRecord, Option<Digest>, Option<Digest>)> {
        let layers = self.images.values().flat_map(|image| &image.data.layers);
        let of_images: BTreeSet<Digest> = layers.map(|layer| layer.chain).collect();
        let row = |record: &Record| {
            let chain = record.layer.as_ref().map(|layer| layer.chain);
            let shared = chain.is_some_and(|chain| of_images.contains(&chain));
            (CacheRecord { shared, ..record.told.clone() }, chain, record.below)
        };
        let mut all: Vec<_> = self.build_cache.all().map(row).collect();
        all.sort_by_key(|(record, ..)| record.last_used);
        all
    }

    /// The cache as `docker system df` lists it.
    pub(in crate::engine) fn cache_records(&self) -> Vec<CacheRecord> {
        self.cache_by_use().into_iter().map(|(record, ..)| record).collect()
    }

    /// Removes records, each after those that lie on it.
    pub(in crate::engine) fn prune_cache(
        &mut self,
        wish: &CachePrune,
        now: Timestamp,
    ) -> Result<Response, Complaint> {
        if let Some(key) = wish.filters.keys().find(|key| NOT_MODELLED.contains(&key.as_str())) {
            return api::lacking(format!("--filter {key}"));
        }
        let values = |key: &str| wish.filters.get(key).into_iter().flatten();
        let mut unused_us = 0;
        for text in values("until").chain(values("unused-for")) {
            unused_us = u64::try_from(template::parse_duration(text)? / 1_000).unwrap_or(0);
        }
        let chosen = |record: &CacheRecord| {
            (wish.all || !record.shared)
                && wish.filters.keys().all(|key| FILTERS.contains(&key.as_str()))
                && now.0.saturating_sub(record.last_used.0) >= unused_us
                && values("id").all(|id| record.id.contains(id.as_str()))
                && values("type").all(|kind| kind == record.kind.as_str())
        };
        let (mut left, mut gone) = (self.cache_by_use(), Vec::new());
        let mut size: u64 = left.iter().filter(|it| !it.0.shared).map(|it| it.0.size).sum();
        loop {
            let carrying: BTreeSet<Digest> = left.iter().filter_map(|it| it.2).collect();
            let before = gone.len();
            left.retain(|(record, chain, _)| {
                let stays = !chosen(record)
                    || chain.is_some_and(|chain| carrying.contains(&chain))
                    || (wish.keep_bytes > 0 && size < wish.keep_bytes);
                if !stays {
                    size -= if record.shared { 0 } else { record.size };
                    gone.push(record.clone());
                }
                stays
            });
            if gone.len() == before {
                break;
            }
        }
        let ids: BTreeSet<&str> = gone.iter().map(|record| record.id.as_str()).collect();
        for (_, same) in &mut self.build_cache.records {
            same.retain(|record| !ids.contains(record.told.id.as_str()));
        }
        self.build_cache.records.retain(|_, same| !same.is_empty());
        // An image still holds the layer of a shared record.
        self.free_space(gone.iter().filter(|it| !it.shared).map(|it| it.size).sum());
        Ok(Response::BuildCache(gone))
    }
}
