//! Which functions run in the course's openings, and which part each one therefore belongs to.
//!
//! A copy of the simulator that notes each function as it runs plays the openings under node
//! (`rehearse.js`, `web/simulator/src/openings.rs`).

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;
use std::process::Command;

use anyhow::{Context, Result, ensure};
use wasm_encoder::reencode::Reencode;
use wasm_encoder::{CodeSection, MemArg};
use wasmparser::{FunctionBody, Parser};

use super::read::{Coded, Module, Unsplit};
use crate::common::output;

/// Bytes of code in the first part: about four seconds at 1.6 Mbit/s, once they are compressed.
const FIRST: usize = 1_800_000;
/// Bytes of code in each later part. A command that needs a part waits for all of it.
const LATER: usize = 400_000;

/// The functions that ran in one opening, by their numbers among the program's own.
type Ran = BTreeSet<u32>;

/// Whether an opening comes only later than a first answer, and what ran in it.
pub(crate) type Opening = (bool, Ran);

/// Plays the openings. `folder` takes the files for it, and `page` holds lessons and texts.
pub(crate) fn rehearse(
    wasm: &[u8],
    script: &str,
    folder: &Path,
    page: &Path,
) -> Result<Vec<Opening>> {
    let module = Module::read(wasm)?;
    // The notes stand at the far end of the stack, which lies below all data.
    let room = module.data.first().map_or(0, |data| data.at) / 8;
    ensure!(module.count() < room, "the program's stack has no room for the notes");
    let mut noting = wasm_encoder::Module::new();
    Noting(0).parse_core_module(&mut noting, Parser::new(0), wasm)?;
    fs::create_dir_all(folder)?;
    fs::write(folder.join("noting.wasm"), noting.finish())?;
    fs::write(folder.join("bindings.js"), script)?;
    fs::write(folder.join("rehearse.cjs"), include_str!("rehearse.js"))?;
    let mut node = Command::new("node");
    node.arg(folder.join("rehearse.cjs")).arg(page).arg(module.bodies.len().to_string());
    serde_json::from_str(&output(&mut node)?).context("the rehearsal printed no lists")
}

/// The part of each function, given their sizes. The first opening comes whole with the first part.
/// Behind it come the other first answers, then the later openings, and last what never ran. Among
/// equals, the next one is always the one that needs the fewest further bytes. Without any opening
/// the program stays whole.
pub(super) fn parts(sizes: &[usize], openings: &[Opening], by_name: &[u32]) -> Vec<usize> {
    if openings.is_empty() {
        return vec![0; sizes.len()];
    }
    let mut parts: Vec<Option<usize>> = vec![None; sizes.len()];
    let never_ran = by_name.iter().map(|function| Ran::from([*function]));
    let mut left: Vec<&Opening> = openings.iter().collect();
    let (mut part, mut room) = (0, FIRST);
    let mut add = |functions: &Ran, parts: &mut [Option<usize>], bytes: usize| {
        if bytes > room && parts.iter().any(Option::is_some) {
            (part, room) = (part + 1, LATER);
        }
        room = room.saturating_sub(bytes);
        for function in functions {
            parts[*function as usize].get_or_insert(part);
        }
    };
    let further = |functions: &Ran, parts: &[Option<usize>]| -> usize {
        let new = functions.iter().map(|it| *it as usize).filter(|it| parts[*it].is_none());
        new.map(|function| sizes[function]).sum()
    };
    let mut next = Some(0);
    while let Some((_, opening)) = next.map(|place| left.remove(place)) {
        let bytes = further(opening, &parts);
        add(opening, &mut parts, bytes);
        next = (0..left.len()).min_by_key(|at| (left[*at].0, further(&left[*at].1, &parts)));
    }
    for function in never_ran {
        let bytes = further(&function, &parts);
        add(&function, &mut parts, bytes);
    }
    parts.into_iter().map(Option::unwrap_or_default).collect()
}

/// Writes a program in which each function first sets the byte at its own number.
struct Noting(i32);

impl Reencode for Noting {
    type Error = Unsplit;

    fn parse_function_body(&mut self, code: &mut CodeSection, body: FunctionBody<'_>) -> Coded<()> {
        let mut function = self.new_function_with_parsed_locals(&body)?;
        let note = MemArg { offset: 0, align: 0, memory_index: 0 };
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn cheap_openings_come_first_and_what_never_ran_comes_last() {
        let sizes = [FIRST - 10, LATER, 10, LATER / 2, LATER / 2];
        let openings = [Ran::from([0]), Ran::from([0, 1]), Ran::from([0, 2])].map(|it| (false, it));
        assert_eq!(parts(&sizes, &openings, &[4, 3, 2, 1, 0]), [0, 1, 0, 2, 2]);
    }

    #[test]
    fn a_first_answer_comes_before_a_cheaper_opening_that_can_wait() {
        let openings = [(false, Ran::from([0])), (true, Ran::from([1])), (false, Ran::from([2]))];
        assert_eq!(parts(&[FIRST - 10, 1, 10], &openings, &[0, 1, 2]), [0, 1, 0]);
    }

    #[test]
    fn the_first_opening_is_whole_in_the_first_part_however_large() {
        let openings = [(false, Ran::from([0, 1])), (false, Ran::from([2]))];
        assert_eq!(parts(&[FIRST, FIRST, 1], &openings, &[0, 1, 2]), [0, 0, 1]);
    }
}
