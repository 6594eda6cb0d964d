//! Which chunk each function and each piece of data belongs to.

use std::collections::HashMap;
use std::collections::hash_map::Entry;

use anyhow::{Result, bail};
use rustc_demangle::demangle;
use wasmparser::ExternalKind;

use super::links::{Links, Symbol};
use super::read::Module;

/// A function of so many bytes weighs less than one that stands for it.
const SMALL: usize = 20;
/// Unless it names more bytes of data than this, as one does that returns a table.
const LIGHT: usize = 64;

/// The chunks by number. They are brought in that order.
pub(super) struct Plan {
    pub(super) chunks: usize,
    /// By the function's number.
    functions: Vec<usize>,
    /// By the data's number.
    pub(super) data: Vec<usize>,
    /// The chunk that has a stand-in for a place of the table: the first that can come upon it.
    pub(super) stand_ins: HashMap<u32, usize>,
}

impl Plan {
    /// The chunk of a function.
    pub(super) fn of(&self, function: u32) -> usize {
        self.functions.get(function as usize).copied().unwrap_or_default()
    }

    /// Plans the chunks of `module`, which was `linked` before. `wanted` has a chunk for each of
    /// its own functions; exported and very small ones go into the first chunk all the same.
    pub(super) fn new(linked: &Module<'_>, module: &Module<'_>, wanted: &[usize]) -> Result<Self> {
        let links = Links::listed(linked)?;
        let namesakes = namesakes(linked, module);
        let exported = exported(module)?;
        let chunks = wanted.iter().max().map_or(1, |last| last + 1);
        let mut functions = vec![0; module.count() as usize];
        let mut referred = vec![Vec::new(); chunks];
        // wasm-bindgen gives the exported functions other names.
        let linked_exports = self::exported(linked)?.into_iter().map(Symbol::Function);
        referred[0].extend(linked_exports.flat_map(|it| links.of(it)));
        for (function, name) in module.names.iter().filter(|(it, _)| !exported.contains(it)) {
            let Some(body) = module.body(*function) else { continue };
            let before = namesakes.get(function).map_or(&[][..], Vec::as_slice);
            // wasm-bindgen's own functions read no data.
            if before.is_empty() && !name.ends_with(" shim") && !name.starts_with("__wbindgen") {
                bail!("no function {name} was linked: its data are not known");
            }
            let light = body.range().len() <= SMALL && data_bytes(linked, &links, before) <= LIGHT;
            let chunk = &mut functions[*function as usize];
            if !light {
                *chunk = wanted[(function - module.imported) as usize];
            }
            referred[*chunk].extend(before.iter().flat_map(|it| links.of(*it)));
        }
        let first = first_to_refer(&links, referred);
        let first = |thing| first.get(&thing).copied().unwrap_or(chunks - 1);
        let data = data_twins(linked, module)?.into_iter().map(Symbol::Data).map(first).collect();
        let before: HashMap<u32, u32> = linked.places.iter().copied().collect();
        let mut stand_ins = HashMap::new();
        for (place, function) in &module.places {
            let refers = before.get(place).map_or(0, |it| first(Symbol::Function(*it)));
            if refers < functions[*function as usize] {
                stand_ins.insert(*place, refers);
            }
        }
        Ok(Self { chunks, functions, data, stand_ins })
    }
}

/// The functions that the program's script calls.
pub(super) fn exported(module: &Module<'_>) -> Result<Vec<u32>> {
    let exports = module.exports.clone().into_iter().collect::<Result<Vec<_>, _>>()?;
    let functions = exports.iter().filter(|export| export.kind == ExternalKind::Func);
    Ok(functions.map(|export| export.index).chain(module.start).collect())
}

/// For each function of the module the linked ones of its name.
fn namesakes(linked: &Module<'_>, module: &Module<'_>) -> HashMap<u32, Vec<Symbol>> {
    let mut by_name: HashMap<String, Vec<Symbol>> = HashMap::new();
    for (function, name) in &linked.names {
        by_name.entry(plain(name)).or_default().push(Symbol::Function(*function));
    }
    let of = |name: &str| by_name.get(&plain(name)).cloned().unwrap_or_default();
    module.names.iter().map(|(function, name)| (*function, of(name))).collect()
}

/// Bytes of the data that these functions name, also through other data.
fn data_bytes(linked: &Module<'_>, links: &Links, functions: &[Symbol]) -> usize {
    let named = functions.iter().flat_map(|it| links.of(*it)).copied().collect();
    let bytes = |thing: &Symbol| match thing {
        Symbol::Data(number) => linked.data[*number].bytes.len(),
        Symbol::Function(_) => 0,
    };
    first_to_refer(links, vec![named]).keys().map(bytes).sum()
}

/// For each thing that the chunks' functions refer to, also through data, the first such chunk.
fn first_to_refer(links: &Links, referred: Vec<Vec<Symbol>>) -> HashMap<Symbol, usize> {
    let mut first = HashMap::new();
    for (chunk, mut next) in referred.into_iter().enumerate() {
        while let Some(thing) = next.pop() {
            if let Entry::Vacant(free) = first.entry(thing) {
                free.insert(chunk);
                // A function that data name has a chunk of its own.
                if matches!(thing, Symbol::Data(_)) {
                    next.extend(links.of(thing));
                }
            }
        }
    }
    first
}

/// A function's name without the numbers that differ from build to build.
pub(super) fn plain(name: &str) -> String {
    let name = demangle(name).to_string();
    // wasm-bindgen counts functions of one name.
    let counted = name.strip_suffix(']').and_then(|name| name.rsplit_once('['));
    let counted = counted.filter(|(_, count)| count.len() < 5 && count.parse::<u16>().is_ok());
    let name = counted.map_or(name.as_str(), |(name, _)| name);
    let mut pieces = name.split('[');
    let mut text = pieces.next().unwrap_or_default().to_owned();
    for piece in pieces {
        match piece.split_once(']') {
            Some((hash, rest)) if hash.len() > 8 && hash.bytes().all(|b| b.is_ascii_hexdigit()) => {
                text += rest;
            }
            _ => {
                text.push('[');
                text += piece;
            }
        }
    }
    text
}

/// For each piece of the module's data the linked one that stood there.
fn data_twins(linked: &Module<'_>, module: &Module<'_>) -> Result<Vec<usize>> {
    let known: HashMap<u32, usize> =
        linked.data.iter().enumerate().map(|(k, data)| (data.at, k)).collect();
    let mut twins = Vec::new();
    for data in &module.data {
        match known.get(&data.at) {
            Some(twin) if linked.data[*twin].bytes == data.bytes => twins.push(*twin),
            _ => bail!(
                "other data were linked at {:#x}: this is not the program that ships",
                data.at
            ),
        }
    }
    Ok(twins)
}
