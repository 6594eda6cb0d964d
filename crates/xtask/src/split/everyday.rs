//! The functions that first commands do not run: a list that `cargo xtask everyday` writes.
//!
//! For it the program notes each function that runs, in a memory of its own. The list holds marks
//! in place of names, which would fill 300 kB. A function that is new since the list was written is
//! not in it and comes early, so that a change rarely makes a first command wait for the last part.
//! `cargo xtask size` tells when too many have come together.

use std::collections::{BTreeSet, HashMap, HashSet};

use anyhow::{Context, Result};
use sha2::{Digest, Sha256};
use wasm_encoder::reencode::{self, Reencode};
use wasm_encoder::{CodeSection, ExportKind, ExportSection, MemArg, MemorySection, MemoryType};
use wasmparser::{ExportSectionReader, FunctionBody, MemorySectionReader, Parser};

use super::plan::plain;
use super::read::{Coded, Module, Unsplit};

/// The export that holds a byte for each function: whether it ran.
const RAN: &str = "ran";

/// The library's functions for texts, lists and numbers.
const BASIC: [&str; 7] = [
    "core::slice::",
    "core::str::",
    "core::num::",
    "alloc::slice::",
    "alloc::str::",
    "str>",
    "alloc::vec::Vec<char>",
];

/// The functions that copy and drop a message on its way. The page copies the lab to look ahead,
/// and any kind of message can be on its way at that moment.
const MESSAGES: [&str; 2] = [
    "<lab::event::Event as core::clone::Clone>::clone",
    "core::ptr::drop_in_place::<lab::event::Event>",
];

/// The mark of a function: six digits of a fingerprint of its name.
pub(super) fn mark(plain: &str) -> u32 {
    // The compiler numbers its copies of a function.
    let plain = plain.trim_end_matches(char::is_numeric).trim_end_matches('.');
    // A closure's number changes with its neighbours.
    let name: String =
        plain.split("{closure#").map(|piece| piece.trim_start_matches(char::is_numeric)).collect();
    Sha256::digest(name).iter().take(3).fold(0, |mark, byte| mark << 8 | u32::from(*byte))
}

/// Reads a list.
pub(crate) fn read(list: &str) -> HashSet<u32> {
    let marks = list.lines().filter(|line| !line.starts_with('#')).flat_map(str::split_whitespace);
    marks.filter_map(|mark| u32::from_str_radix(mark, 16).ok()).collect()
}

/// The list of the functions that did not run, when these did, by their numbers among the program's
/// own.
pub(crate) fn list(wasm: &[u8], ran: &HashSet<u32>) -> Result<String> {
    let module = Module::read(wasm)?;
    let names: HashMap<u32, &str> = module.names.iter().copied().collect();
    let is_basic = |function: u32| {
        let name = names.get(&function).map(|name| plain(name)).unwrap_or_default();
        let name = name.trim_start_matches(['<', '[', '&']);
        BASIC.iter().any(|path| name.starts_with(path))
    };
    let named = |wanted: &str| {
        let found = module.names.iter().find(|(_, name)| plain(name) == wanted);
        found.map(|(function, _)| *function).with_context(|| format!("no function {wanted}"))
    };
    let messages = MESSAGES.into_iter().map(named).collect::<Result<_>>()?;
    let ran = ran.iter().map(|number| number + module.imported).collect();
    // Which basic functions are called depends on what a lesson holds, and on the moment.
    let ran = &with_called(&module, ran, is_basic) | &with_called(&module, messages, |_| true);
    let own = module.names.iter().filter(|(function, _)| *function >= module.imported);
    let (used, rare): (Vec<_>, Vec<_>) = own.partition(|(function, _)| ran.contains(function));
    let marks = |of: Vec<&(u32, &str)>| -> BTreeSet<u32> {
        of.into_iter().map(|(_, name)| mark(&plain(name))).collect()
    };
    let marks: Vec<u32> = marks(rare).difference(&marks(used)).copied().collect();
    let line = |marks: &[u32]| -> String {
        marks.iter().map(|mark| format!("{mark:06x}")).collect::<Vec<_>>().join(" ")
    };
    let lines: Vec<String> = marks.chunks(16).map(line).collect();
    Ok(format!(
        "# Functions of the page that first commands do not run: `cargo xtask everyday`.\n{}\n",
        lines.join("\n")
    ))
}

/// These functions, and all that they call by way of `wanted` ones.
fn with_called(
    module: &Module<'_>,
    mut functions: HashSet<u32>,
    wanted: impl Fn(u32) -> bool,
) -> HashSet<u32> {
    let mut next: Vec<u32> = functions.iter().copied().collect();
    while let Some(function) = next.pop() {
        let called = module.used(function).into_iter().flat_map(|uses| &uses.functions);
        next.extend(called.copied().filter(|it| wanted(*it) && functions.insert(*it)));
    }
    functions
}

/// The program with a note at the beginning of each function.
pub(crate) fn noting(wasm: &[u8]) -> Result<Vec<u8>> {
    let mut out = wasm_encoder::Module::new();
    Noting(0).parse_core_module(&mut out, Parser::new(0), wasm)?;
    Ok(out.finish())
}

/// How many functions were written.
struct Noting(i32);

impl Reencode for Noting {
    type Error = Unsplit;

    fn parse_memory_section(
        &mut self,
        memories: &mut MemorySection,
        section: MemorySectionReader<'_>,
    ) -> Coded<()> {
        reencode::utils::parse_memory_section(self, memories, section)?;
        memories.memory(MemoryType {
            minimum: 1,
            maximum: Some(1),
            memory64: false,
            shared: false,
            page_size_log2: None,
        });
        Ok(())
    }

    fn parse_export_section(
        &mut self,
        exports: &mut ExportSection,
        section: ExportSectionReader<'_>,
    ) -> Coded<()> {
        reencode::utils::parse_export_section(self, exports, section)?;
        exports.export(RAN, ExportKind::Memory, 1);
        Ok(())
    }

    fn parse_function_body(&mut self, code: &mut CodeSection, body: FunctionBody<'_>) -> Coded<()> {
        let mut function = self.new_function_with_parsed_locals(&body)?;
        let note = MemArg { offset: 0, align: 0, memory_index: 1 };
        function.instructions().i32_const(self.0).i32_const(1).i32_store8(note);
        self.0 += 1;
        let mut operators = body.get_operators_reader()?;
        while !operators.eof() {
            function.instruction(&self.instruction(operators.read()?)?);
        }
        code.function(&function);
        Ok(())
    }
}
