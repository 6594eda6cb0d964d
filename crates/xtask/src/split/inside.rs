//! The functions that only builds, Compose, the programs of images and the teachers' tools reach.
//!
//! Rare functions of [`MODULES`] are **doors** ([`is_door`]). A function is inside when every way
//! to it leads through a door.

use std::collections::{HashMap, HashSet};

use anyhow::Result;

use super::everyday;
use super::links::{Links, Part};
use super::plan::plain;
use super::reach::{self, Reach};
use super::read::Module;

/// The modules that have doors.
const MODULES: &[&str] = &[
    "apps::data::",
    "apps::distribution::",
    "apps::lang::",
    "apps::packages::",
    "apps::web::haproxy::",
    "apps::web::traefik::",
    "compose::yaml::pyyaml::",
    "docker::image::build::",
    "docker::compose::",
    "engine::dockerfile::",
    "engine::engine::image::archive::",
    "engine::engine::build::",
    "engine::engine::image::push::",
    "engine::engine::image::talk::",
    "engine::registry::hub::make::",
    "engine::registry::hub::row::",
    "engine::registry::hub::tag::",
    "engine::registry::pushed::",
    "enxame_web::components::class::",
    "enxame_web::components::writer::",
    "author::advice::",
    "author::class::",
    "author::draft::",
    "author::foreign::",
    "author::import::",
    "author::proof::",
    "os::gzip::",
    "os::samples::",
    "os::tar::",
    "sh::tool::files::archive::",
    "sh::tool::files::compare::",
    "sh::tool::files::git::",
    "sh::tool::jq::",
];

/// Functions that copy or drop a value are no doors. The page copies the whole lab to look ahead,
/// at moments that depend on the device's speed, and every lab has fields of those modules' types.
const COPY_OR_DROP: [&str; 2] = [" as core::clone::Clone>", " as core::ops::drop::Drop>"];

/// A closure is no door, nor is a library's function for one of those types: the compiler shares
/// such a function with equal ones from anywhere.
fn is_door(name: &str, rare: &HashSet<u32>) -> bool {
    let path = name.trim_start_matches('<');
    MODULES.iter().any(|module| path.starts_with(module))
        && !name.contains("{closure")
        && !COPY_OR_DROP.iter().any(|it| name.contains(it))
        && rare.contains(&everyday::mark(name))
}

/// The functions of `module` that are inside. `before` gives, for each function of `module`, the
/// functions of the same name in `linked`.
pub(super) fn functions(
    linked: &Module<'_>,
    module: &Module<'_>,
    links: &Links,
    before: &HashMap<u32, Vec<Part>>,
    rare: &HashSet<u32>,
) -> Result<HashSet<u32>> {
    let doors = linked.names.iter().filter(|(_, name)| is_door(&plain(name), rare));
    let doors: Vec<u32> = doors.map(|(function, _)| *function).collect();
    let outside = reach::follow(links, reach::roots(linked)?, &doors);
    let behind = reach::follow(links, doors.into_iter().map(Part::Function).collect(), &[]);
    let namesakes = |function: &u32| before.get(function).map_or(&[][..], Vec::as_slice);
    let reached = |function: &u32, from: &Reach| namesakes(function).iter().any(|it| from.has(*it));
    let (outer, others): (Vec<u32>, Vec<u32>) =
        before.keys().partition(|function| reached(function, &outside));
    let mut inside: HashSet<u32> = others.into_iter().filter(|f| reached(f, &behind)).collect();

    // wasm-opt merges equal functions and keeps any one of their names. An inside function can thus
    // have replaced an outside one, in a call or in the table. It is then needed outside too.
    let called = |function: u32| module.used(function).into_iter().flat_map(|uses| &uses.functions);
    let mut merged = Vec::new();
    for caller in outer {
        let had = |function: &u32| {
            let mut referred = namesakes(&caller).iter().flat_map(|it| links.of(*it));
            referred.any(|it| namesakes(function).contains(it))
        };
        merged.extend(called(caller).filter(|it| inside.contains(it) && !had(it)));
    }
    let places: HashMap<u32, u32> = linked.places.iter().copied().collect();
    for (place, function) in &module.places {
        if places.get(place).is_some_and(|it| outside.has(Part::Function(*it))) {
            merged.push(*function);
        }
    }
    while let Some(function) = merged.pop() {
        if inside.remove(&function) {
            merged.extend(called(function));
        }
    }
    Ok(inside)
}
