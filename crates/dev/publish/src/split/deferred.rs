//! Which functions of the page's program are deferred: those that can be reached only through its
//! entry to deferred code.
//!
//! A function whose address is taken counts as reached, so the first chunk never needs the second
//! one in any other way.

use std::collections::{HashMap, HashSet};
use std::hash::Hash;

use anyhow::{Result, ensure};

use super::links::{Links, Symbol};
use super::plan::{exported, plain};
use super::read::Module;

/// The beginning of the name of each instance of that entry.
pub(super) const ENTRY: &str = "enxame_web::platform::deferred::run";

/// The chunk of each of the module's own functions.
pub(super) fn chunks(linked: &Module<'_>, module: &Module<'_>, entry: &str) -> Result<Vec<usize>> {
    let entries = functions_named(module, entry);
    ensure!(!entries.is_empty(), "the page's program has no function {entry}");
    let mut roots = exported(module)?;
    roots.extend(addressed(linked, module, entry)?);
    let first = reached(roots, |function| {
        let called = module.used(function).into_iter().flat_map(|uses| &uses.functions);
        called.copied().filter(|called| !entries.contains(called)).collect()
    });
    Ok((module.imported..module.count()).map(|it| usize::from(!first.contains(&it))).collect())
}

/// The module's functions that the first chunk may call through the table. Only the linked module
/// tells which numbers are addresses.
fn addressed(linked: &Module<'_>, module: &Module<'_>, entry: &str) -> Result<Vec<u32>> {
    let (links, entries) = (Links::listed(linked)?, functions_named(linked, entry));
    let is_entry = |chunk: &Symbol| matches!(chunk, Symbol::Function(it) if entries.contains(it));
    let roots = exported(linked)?.into_iter().map(Symbol::Function).collect();
    let first = reached(roots, |chunk| {
        links.of(chunk).iter().copied().filter(|it| !is_entry(it)).collect()
    });
    let before: HashMap<u32, u32> = linked.places.iter().copied().collect();
    let is_first =
        |place| before.get(place).is_none_or(|it| first.contains(&Symbol::Function(*it)));
    Ok(module.places.iter().filter(|(place, _)| is_first(place)).map(|(_, it)| *it).collect())
}

fn functions_named(module: &Module<'_>, beginning: &str) -> HashSet<u32> {
    let named = module.names.iter().filter(|(_, name)| plain(name).starts_with(beginning));
    named.map(|(function, _)| *function).collect()
}

fn reached<T: Copy + Eq + Hash>(mut open: Vec<T>, next: impl Fn(T) -> Vec<T>) -> HashSet<T> {
    let mut all = HashSet::new();
    while let Some(node) = open.pop() {
        if all.insert(node) {
            open.extend(next(node));
        }
    }
    all
}
