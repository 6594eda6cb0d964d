//! Which part each function and each piece of data belongs to.

use std::collections::hash_map::Entry;
use std::collections::{HashMap, HashSet};

use anyhow::{Result, bail};
use rustc_demangle::demangle;

use super::links::{Links, Part};
use super::reach::{self, Reach};
use super::read::Module;
use super::{everyday, inside, is_gate};

/// A function of so many bytes weighs less than one that stands for it.
const SMALL: usize = 20;
/// Unless it names more bytes of data than this, as one does that returns a table.
const LIGHT: usize = 64;

/// The part of the functions that first commands do not run.
pub(super) const LAST: usize = 2;

/// The part of the rare functions that only the inside of containers needs, or a teacher.
pub(super) const INSIDE: usize = 3;

/// The parts by number: 0 starts the page, 1 answers first commands, then [`LAST`] and [`INSIDE`].
pub(super) struct Plan {
    pub(super) parts: usize,
    /// By the function's number.
    functions: Vec<usize>,
    /// By the data's number.
    pub(super) data: Vec<usize>,
    /// The part that has a stand-in for a place of the table: the first that can come upon it.
    pub(super) stand_ins: HashMap<u32, usize>,
}

impl Plan {
    /// The part of a function.
    pub(super) fn of(&self, function: u32) -> usize {
        self.functions.get(function as usize).copied().unwrap_or_default()
    }

    /// Plans the parts of `module`, which was `linked` before; nothing if it has no gate. Without a
    /// list of rare functions the second part is all that the first does not need.
    pub(super) fn new(
        linked: &Module<'_>,
        module: &Module<'_>,
        rare: Option<&HashSet<u32>>,
        why: Option<&str>,
    ) -> Result<Option<Self>> {
        let (before, gates) = (gates(linked), gates(module));
        if gates.is_empty() || before.is_empty() {
            return Ok(None);
        }
        let links = Links::listed(linked)?;
        let needed = reach::follow(&links, reach::roots(linked)?, &before);
        if let Some(why) = why {
            explain(linked, &needed, why);
        }
        let twins = data_twins(linked, module)?;
        let mut data = vec![1; module.data.len()];
        let mut roots = reach::roots(module)?;
        for (mine, theirs) in twins.iter().enumerate() {
            if needed.has(Part::Data(*theirs)) {
                data[mine] = 0;
                roots.push(Part::Data(mine));
            }
        }
        let first = reach::follow(&Links::seen(module), roots, &gates);
        let mut plan = Self { parts: 2, functions: Vec::new(), data, stand_ins: HashMap::new() };
        for function in 0..module.count() {
            let own = !first.has(Part::Function(function)) && function >= module.imported;
            plan.functions.push(usize::from(own));
        }
        if let Some(rare) = rare {
            plan.leave_for_last(linked, module, &links, &twins, rare)?;
        }
        Ok(Some(plan))
    }

    /// Moves the rare functions to the last two parts, and the data that only they read.
    fn leave_for_last(
        &mut self,
        linked: &Module<'_>,
        module: &Module<'_>,
        links: &Links,
        twins: &[usize],
        rare: &HashSet<u32>,
    ) -> Result<()> {
        self.parts = INSIDE + 1;
        let namesakes = namesakes(linked, module);
        let inside = inside::functions(linked, module, links, &namesakes, rare)?;
        let asked: HashSet<Part> = reach::roots(module)?.into_iter().collect();
        let gated = self.functions.clone();
        let mut referred: [Vec<Part>; INSIDE] = Default::default();
        for (function, name) in &module.names {
            let Some(body) = module.body(*function) else { continue };
            let part = &mut self.functions[*function as usize];
            let name = plain(name);
            let before = namesakes.get(function).map_or(&[][..], Vec::as_slice);
            let light = body.range().len() <= SMALL && data_bytes(linked, links, before) <= LIGHT;
            let stays = light || asked.contains(&Part::Function(*function));
            if !stays && rare.contains(&everyday::mark(&name)) {
                *part = if inside.contains(function) { INSIDE } else { LAST };
            }
            // wasm-bindgen's own functions read no data.
            if before.is_empty() && !name.ends_with(" shim") && !name.starts_with("__wbindgen") {
                bail!("no function {name} was linked: its data are not known");
            }
            if let Some(referred) = referred.get_mut(*part) {
                referred.extend(before.iter().flat_map(|it| links.of(*it)));
            }
        }
        let first = first_to_refer(links, referred);
        let first = |part| first.get(&part).copied().unwrap_or(INSIDE);
        for (mine, theirs) in twins.iter().enumerate() {
            self.data[mine] = first(Part::Data(*theirs));
        }
        let before: HashMap<u32, u32> = linked.places.iter().copied().collect();
        for (place, function) in &module.places {
            let refers = before.get(place).map_or(0, |it| first(Part::Function(*it)));
            let part = refers.max(gated[*function as usize]);
            if self.of(*function) >= LAST && part < self.of(*function) {
                self.stand_ins.insert(*place, part);
            }
        }
        Ok(())
    }
}

/// For each function of the module the linked ones of its name.
fn namesakes(linked: &Module<'_>, module: &Module<'_>) -> HashMap<u32, Vec<Part>> {
    let mut by_name: HashMap<String, Vec<Part>> = HashMap::new();
    for (function, name) in &linked.names {
        by_name.entry(plain(name)).or_default().push(Part::Function(*function));
    }
    let of = |name: &str| by_name.get(&plain(name)).cloned().unwrap_or_default();
    module.names.iter().map(|(function, name)| (*function, of(name))).collect()
}

/// Bytes of the data that these functions name, also through other data.
fn data_bytes(linked: &Module<'_>, links: &Links, functions: &[Part]) -> usize {
    let named = functions.iter().flat_map(|it| links.of(*it)).copied().collect();
    let bytes = |thing: &Part| match thing {
        Part::Data(number) => linked.data[*number].bytes.len(),
        Part::Function(_) => 0,
    };
    first_to_refer(links, [named]).keys().map(bytes).sum()
}

/// For each thing that the parts' functions refer to, also through data, the first such part.
fn first_to_refer<const N: usize>(links: &Links, referred: [Vec<Part>; N]) -> HashMap<Part, usize> {
    let mut first = HashMap::new();
    for (part, mut next) in referred.into_iter().enumerate() {
        while let Some(thing) = next.pop() {
            if let Entry::Vacant(free) = first.entry(thing) {
                free.insert(part);
                // A function that data name has a part of its own.
                if matches!(thing, Part::Data(_)) {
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

/// The gates' numbers.
fn gates(module: &Module<'_>) -> Vec<u32> {
    module.names.iter().filter(|(_, name)| is_gate(name)).map(|(number, _)| *number).collect()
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

fn explain(module: &Module<'_>, reach: &Reach, why: &str) {
    let names: HashMap<u32, &str> = module.names.iter().copied().collect();
    for (function, name) in &module.names {
        if name.contains(why) && reach.has(Part::Function(*function)) {
            println!("{name}");
            for from in reach.chain(Part::Function(*function)) {
                match from {
                    Part::Function(f) => println!("  <- {}", names.get(&f).unwrap_or(&"?")),
                    Part::Data(data) => println!("  <- data at {:#x}", module.data[data].at),
                }
            }
        }
    }
}
