//! The program in four parts, so that a student on a phone has a prompt, and then an answer,
//! before the whole simulator has come.
//!
//! The compiler links one module. Functions named `later_…` are **gates**: what is reached from
//! the module's exports without passing one is the first part, and what is left the second. The
//! page calls no gate before it has brought the second part in (`web/src/platform/rest.rs`). The
//! third part has the functions of both that first commands do not run ([`everyday`]), and the
//! fourth those of them that only builds, Compose, the programs of images and teachers need. A call
//! of a function that is not there yet brings the missing parts in and goes on (`web/boot.js`).
//!
//! Which data the first part needs is read from the module as the linker wrote it, with its list
//! of references ([`FLAGS`]); which functions, from the module as it is after all that is done
//! with it later. The linker is asked for one data segment a symbol, which nothing after it may
//! join or cut, and for function places that no ordinary number looks like. The second part's data
//! are those that its functions refer to under the same names in the linked module: nothing after
//! the linker may put one function into another.
//!
//! `wasm_split_cli_support` 0.2.4 makes a first part of 304,402 bytes gzip at the same gates, where
//! this makes one of 261,991 without a third part, and 9 % more of all. It shares functions
//! through the table, cannot stand before code that is not ours ([`LATE`]) and keeps the linker's
//! order.
//!
//! **Left out:** WebAssembly that neither the compiler nor wasm-bindgen
//! writes (an error says what).

#![expect(
    clippy::wildcard_enum_match_arm,
    reason = "WebAssembly's hundreds of instructions and sections are not listed for the few meant"
)]

pub(crate) mod everyday;
mod inside;
mod links;
mod plan;
mod reach;
mod read;
#[cfg(test)]
mod tests;
mod write;

use std::collections::{HashMap, HashSet};

use anyhow::{Context, Result};

use plan::Plan;
use read::Module;
use write::Writer;

/// The compiler's flags for a program that can be split well.
pub(crate) const FLAGS: [&str; 5] = [
    // LLVM puts a function with one caller into that caller, up to a fixed cost. Rare code then
    // travels with everyday code. Ten times the usual costs keep large functions apart.
    "-Cllvm-args=-inline-instr-cost=50",
    "-Cllvm-args=-inline-call-penalty=250",
    "-Clink-arg=--no-merge-data-segments",
    "-Clink-arg=--table-base=40000",
    "-Clink-arg=--emit-relocs",
];

/// How a gate's name begins, after its path.
const GATE: &str = "later_";

/// Gates in code that is not ours. The names of HTML's characters weigh 23 kB compressed: the page
/// reads no text with `&` before the rest is there (`web/src/effect/front.rs`).
const LATE: [&str; 1] = ["scan_entity"];

/// Splits a program, given as it was linked and as it is to be shipped, both with their names.
/// `rare` has the marks of the last two parts' functions. With `why`, prints for each function of
/// the first part with that in its name what leads to it: what to ask when that part grows. A
/// program without gates stays whole.
///
/// # Errors
/// A module has something that cannot be split, or the data are not the ones that were linked.
pub(crate) fn split(
    linked: &[u8],
    wasm: &[u8],
    rare: Option<&HashSet<u32>>,
    why: Option<&str>,
) -> Result<Option<Vec<Vec<u8>>>> {
    let linked = Module::read(linked)?;
    let module = Module::read(wasm)?;
    let Some(plan) = Plan::new(&linked, &module, rare, why)? else { return Ok(None) };
    let order = alike_together(&module);
    Writer::new(&module, &plan, &order)?.parts().map(Some)
}

/// The functions that the page can reach without passing a gate, by their numbers among the
/// program's own.
pub(crate) fn first(linked: &[u8], wasm: &[u8]) -> Result<HashSet<u32>> {
    let module = Module::read(wasm)?;
    let plan = Plan::new(&Module::read(linked)?, &module, None, None)?;
    let plan = plan.context("the program has no gates")?;
    let own = module.imported..module.count();
    Ok(own.filter(|f| plan.of(*f) == 0).map(|f| f - module.imported).collect())
}

/// A module's own functions, sorted by trait and name. gzip finds repetition within 32 kB only, and
/// the copies of one generic function are alike: side by side they make the download 3 % smaller.
fn alike_together(module: &Module<'_>) -> Vec<u32> {
    let of_trait = |name: &'_ str| {
        let after = name.split_once(" as ").map_or("", |(_, after)| after);
        after.split('>').next().unwrap_or_default().to_owned()
    };
    let names: HashMap<u32, &str> = module.names.iter().copied().collect();
    let mut order: Vec<u32> = (module.imported..module.count()).collect();
    order.sort_by_cached_key(|function| {
        let name = names.get(function).copied().unwrap_or_default();
        (of_trait(name), name)
    });
    order
}

/// `path::Type::later_name`: as the linker has it or as wasm-bindgen does, in plain letters; a
/// hash may follow.
fn is_gate(name: &str) -> bool {
    let hash = |part: &str| part.len() == 17 && part.starts_with('h');
    let name = format!("{:#}", rustc_demangle::demangle(name));
    name.rsplit("::")
        .find(|part| !hash(part))
        .is_some_and(|part| part.starts_with(GATE) || LATE.contains(&part))
}
