//! Which functions run in the course's openings, and which chunk each one therefore belongs to.
//!
//! A copy of the simulator that notes each function as it runs plays the openings under node
//! (`openings.js`, `web/simulator/src/openings.rs`).

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;
use std::process::Command;

use anyhow::{Context, Result, ensure};
use wasm_encoder::reencode::Reencode;
use wasm_encoder::{CodeSection, MemArg};
use wasmparser::{FunctionBody, Parser};

use super::read::{Coded, Module, Unsplit};
use xtask::common::output;

/// Bytes of code that the starts of other lessons may add to the second opening in its chunk.
const SPARE: usize = 50_000;
/// Bytes of code in a chunk that first commands need. A command waits for all of its chunk.
const SMALL: usize = 320_000;
/// Bytes of code in each other chunk. A larger chunk packs better.
const LARGE: usize = 500_000;

/// How soon somebody needs what an opening runs: for any answer in some lab, for the answer to some
/// first command, or later. The simulator's `Need` has the same numbers.
const START: u8 = 0;
const COMMAND: u8 = 1;

/// The functions that ran in one opening, by their numbers among the program's own.
type Ran = BTreeSet<u32>;

/// How soon an opening is needed, and what ran in it.
pub(crate) type Opening = (u8, Ran);

/// Plays the openings. `folder` takes the files for it, and `page` holds lessons and texts.
pub(crate) fn play_openings(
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
    fs::write(folder.join("openings.cjs"), include_str!("openings.js"))?;
    let mut node = Command::new("node");
    node.arg(folder.join("openings.cjs")).arg(page).arg(module.bodies.len().to_string());
    serde_json::from_str(&output(&mut node)?).context("the openings printed no lists")
}

/// The chunk of each function, given their sizes. The first chunk has only the first opening.
/// Without any opening the program stays whole.
pub(super) fn chunks(sizes: &[usize], openings: &[Opening], by_name: &[u32]) -> Vec<usize> {
    let [(_, first), (_, second), others @ ..] = openings else { return vec![0; sizes.len()] };
    let mut chunks = later_chunks(sizes, &(first | second), others, by_name);
    for function in first {
        chunks[*function as usize] = 0;
    }
    chunks
}

/// The second chunk has the functions of `entrance`, and the starts that fit beside them. Behind it
/// come the other starts and the first commands, then the later openings, and last what never ran.
/// Among equals, the next one is always the one that needs the fewest further bytes.
fn later_chunks(
    sizes: &[usize],
    entrance: &Ran,
    others: &[Opening],
    by_name: &[u32],
) -> Vec<usize> {
    let mut chunks = vec![1; sizes.len()];
    let bytes = |ran: &Ran| ran.iter().map(|it| sizes[*it as usize]).sum::<usize>();
    let mut left: Vec<Opening> = others.iter().map(|(need, ran)| (*need, ran - entrance)).collect();
    let ran: Ran = left.iter().flat_map(|(_, ran)| ran).chain(entrance).copied().collect();
    let mut never_ran = by_name.iter().filter(|function| !ran.contains(function));
    let (mut chunk, mut room) = (1, SPARE);
    loop {
        let rank = |at: &usize| {
            let (need, bytes) = (left[*at].0, bytes(&left[*at].1));
            (if chunk == 1 && bytes <= room { need } else { need.max(COMMAND) }, bytes)
        };
        let next = (0..left.len()).min_by_key(rank).map(|at| left.remove(at));
        let next = next.or_else(|| Some((u8::MAX, Ran::from([*never_ran.next()?]))));
        let Some((need, new)) = next else { return chunks };
        if bytes(&new) > room || chunk == 1 && need != START && !new.is_empty() {
            (chunk, room) = (chunk + 1, if need <= COMMAND { SMALL } else { LARGE });
        }
        room = room.saturating_sub(bytes(&new));
        for function in &new {
            chunks[*function as usize] = chunk;
            left.iter_mut().for_each(|(_, ran)| _ = ran.remove(function));
        }
    }
}

/// How many chunks hold all that runs before a first answer, given the chunk of each function.
pub(super) fn chunks_for_first_answers(chunks: &[usize], openings: &[Opening]) -> usize {
    let early = openings.iter().filter(|(need, _)| *need <= COMMAND).flat_map(|(_, ran)| ran);
    early.map(|function| chunks[*function as usize] + 1).max().unwrap_or(1)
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
        let sizes = [10 * LARGE, SMALL, SPARE, LARGE / 2, LARGE / 2, 1];
        let openings = [[5, 5], [0, 5], [0, 1], [0, 2]].map(|it| (START, Ran::from(it)));
        assert_eq!(chunks(&sizes, &openings, &[5, 4, 3, 2, 1, 0]), [1, 2, 1, 3, 3, 0]);
    }

    #[test]
    fn a_command_comes_behind_a_light_start_and_before_a_heavy_one_and_what_can_wait() {
        let needs = [START, START, COMMAND + 1, START, COMMAND, START];
        let openings: Vec<_> = needs.into_iter().zip((0..).map(|it| Ran::from([it]))).collect();
        let found = chunks(&[9, 9, 1, SMALL, 2, 9], &openings, &[0, 1, 2, 3, 4, 5]);
        assert_eq!(found, [0, 1, 4, 3, 2, 1]);
        assert_eq!(chunks_for_first_answers(&found, &openings), 4);
    }
}
