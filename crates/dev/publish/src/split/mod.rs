//! Cuts the two programs into chunks, so that a student on a slow line has a first answer before
//! all of them has come.
//!
//! The simulator's first chunk holds what runs until a first answer ([`profile`]). A call of a
//! function that has not come yet makes the worker wait for its chunk (`web/worker.js`), so a wrong
//! guess costs time and nothing else. The page cannot wait, so its cut is exact ([`deferred`]).
//!
//! Data travel with the first chunk whose functions refer to them. That is read from the module as
//! the linker wrote it, with its list of references and one data segment a symbol
//! ([`LINKER_FLAGS`]). Functions are found there by name, so nothing after the linker may put one
//! function into another, nor join or cut data.
//!
//! **Left out:** WebAssembly that neither the compiler nor wasm-bindgen writes (an error says
//! what).

#![expect(
    clippy::wildcard_enum_match_arm,
    reason = "WebAssembly's hundreds of instructions and sections are not listed for the few meant"
)]

mod deferred;
mod links;
mod plan;
pub(crate) mod profile;
mod read;
#[cfg(test)]
mod tests;
mod write;

use std::collections::HashMap;

use anyhow::Result;

use plan::Plan;
use read::Module;
use write::Writer;

/// LLVM puts a function with one caller into that caller, up to a fixed cost. Rare code then
/// travels with everyday code. Ten times the usual costs keep large functions apart.
pub(crate) const COMPILER_FLAGS: [&str; 2] =
    ["-Cllvm-args=-inline-instr-cost=50", "-Cllvm-args=-inline-call-penalty=250"];

/// The linker's flags for a program that is to be cut.
pub(crate) const LINKER_FLAGS: [&str; 2] =
    ["-Clink-arg=--no-merge-data-segments", "-Clink-arg=--emit-relocs"];

/// A program in chunks.
pub(crate) struct Split {
    pub(crate) modules: Vec<Vec<u8>>,
    /// How many of them the worst opening needs for its first answer.
    pub(crate) for_openings: usize,
}

/// Cuts the simulator into its chunks. The program is given as it was linked and as it is to be
/// shipped, both with their names.
///
/// # Errors
/// A module has something that cannot be split, or the data are not the ones that were linked.
pub(crate) fn split(linked: &[u8], wasm: &[u8], openings: &[profile::Opening]) -> Result<Split> {
    let module = Module::read(wasm)?;
    let sizes: Vec<usize> = module.bodies.iter().map(|body| body.range().len()).collect();
    // The functions of one module stand together, so a rare command needs few chunks.
    let by_name = sorted(&module, |name| name.trim_start_matches('<'));
    let by_name: Vec<u32> = by_name.iter().map(|function| function - module.imported).collect();
    let wanted = profile::chunks(&sizes, openings, &by_name);
    let modules = cut(&Module::read(linked)?, &module, &wanted)?;
    Ok(Split { modules, for_openings: profile::chunks_for_first_answers(&wanted, openings) })
}

/// Like [`split`], for the page's program. Gives its first chunk and its deferred one.
pub(crate) fn split_deferred(linked: &[u8], wasm: &[u8]) -> Result<Vec<Vec<u8>>> {
    let (linked, module) = (Module::read(linked)?, Module::read(wasm)?);
    cut(&linked, &module, &deferred::chunks(&linked, &module, deferred::ENTRY)?)
}

/// The modules of a program whose own functions are wanted in these chunks.
fn cut(linked: &Module<'_>, module: &Module<'_>, wanted: &[usize]) -> Result<Vec<Vec<u8>>> {
    // The copies of one generic function are alike, and pack better side by side.
    let order = sorted(module, |name| {
        let of_trait = name.split_once(" as ").map_or("", |(_, after)| after);
        of_trait.split('>').next().unwrap_or_default()
    });
    Writer::new(module, &Plan::new(linked, module, wanted)?, &order)?.chunks()
}

/// A module's own functions, sorted by a piece of their names and then by the whole.
fn sorted(module: &Module<'_>, piece: fn(&str) -> &str) -> Vec<u32> {
    let names: HashMap<u32, &str> = module.names.iter().copied().collect();
    let mut order: Vec<u32> = (module.imported..module.count()).collect();
    order.sort_by_cached_key(|function| {
        let name = names.get(function).copied().unwrap_or_default();
        (piece(name), name)
    });
    order
}
