//! `size`: what a student downloads, raw and compressed, against the budget.
//!
//! The first load is the page itself (document, style, scripts, its program, one language) and the
//! first lesson, in the heaviest language: with it a person can read and type. The simulator
//! follows by itself, and its first part answers the first commands. The other lessons come when
//! they are opened.

use std::fs;
use std::io::Write;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result, bail};
use flate2::Compression;
use flate2::write::GzEncoder;
use locale::Tongue;
use xtask::{flags, offline, page, texts};

use crate::dist;

/// The first load compressed with gzip, in bytes. The page is one program that is never cut, and
/// this budget is what notices when it begins to call the simulator's code.
const BUDGET: usize = 630_000;

/// The first load and the simulator's first part: they take about 7 s at 1.6 Mbit/s.
const ANSWER: usize = 1_516_000;

/// The beginnings of the names of what the worker needs to begin.
const FOR_ANSWER: [&str; 4] = ["worker-", "enxame-simulator-", "simulator.0-", "lessons/comum."];

/// What the browser asks for when the page is there, to keep and to install it.
const OFFLINE: [&str; 4] = ["embed.js", "icon.svg", "manifest.webmanifest", "sw.js"];

struct Weight {
    name: String,
    raw: usize,
    gzip: usize,
    brotli: usize,
    when: When,
}

/// When a file is fetched.
#[derive(Clone, Copy, PartialEq, Eq)]
enum When {
    First,
    /// By itself, as soon as there is something to see; the first command waits for it.
    Answer,
    /// By itself behind that.
    Next,
    Asked,
}

/// `cargo xtask size`
pub(crate) fn command(flags: flags::Size) -> Result<()> {
    println!("{}", hold(&flags.from.map_or_else(dist::build_scratch, Ok)?)?);
    Ok(())
}

/// Prints the table and judges it; gives the figures in one line.
pub(crate) fn hold(folder: &Path) -> Result<String> {
    let [first, answer, next] = report(folder)?;
    let held = [("first load", first, BUDGET), ("first answer", first + answer, ANSWER)];
    for (what, bytes, limit) in held {
        if bytes > limit {
            bail!("the {what} is {} bytes over its {limit}", bytes - limit);
        }
    }
    Ok(format!(
        "{first} bytes gzip of {BUDGET}, {} for an answer, {} with the whole simulator",
        first + answer,
        first + answer + next
    ))
}

/// Prints the table and gives back the first load, what an answer needs beside it, and the
/// files that follow.
fn report(folder: &Path) -> Result<[usize; 3]> {
    let mut files = Vec::new();
    walk(folder, folder, &mut files)?;
    files.sort();
    let spoken = heaviest_language(folder)?;
    // The other lessons are many, and nobody waits for them.
    files.retain(|(name, _)| spoken.contains(name) || !name.starts_with("lessons/"));
    files.retain(|(name, _)| !page::is_lesson_page(name));
    let mut weights = Vec::new();
    for (name, path) in files {
        let bytes = fs::read(&path).with_context(|| format!("cannot read {}", path.display()))?;
        let when = match name.as_str() {
            page::ONE_FILE | offline::SITE => When::Asked,
            own if page::LATER.contains(&own) || own.starts_with("scorm") => When::Asked,
            own if own.starts_with("texts/") && !spoken.contains(&name) => When::Asked,
            own if FOR_ANSWER.iter().any(|begin| own.starts_with(begin)) => When::Answer,
            own if own.starts_with(page::PART) || OFFLINE.contains(&own) => When::Next,
            _ => When::First,
        };
        if when == When::First
            && name.ends_with(".wasm")
            && let Some(key) = texts::later_key_in(&bytes)?
        {
            bail!("the page says {key}, which only the simulator fetches (`locale::comes_later`)");
        }
        let (gzip, brotli) = (gzip(&bytes)?, brotli(&bytes)?);
        weights.push(Weight { name, raw: bytes.len(), gzip, brotli, when });
    }
    if !weights.iter().any(|weight| weight.name.ends_with(".wasm")) {
        bail!("there is no page in {}", folder.display());
    }
    print(&weights);
    let sum = |when| weights.iter().filter(|w| w.when == when).map(|w| w.gzip).sum::<usize>();
    Ok([When::First, When::Answer, When::Next].map(sum))
}

/// The files that the page and its worker fetch of the language in which they weigh most.
fn heaviest_language(folder: &Path) -> Result<Vec<String>> {
    let mut heaviest = (0, Vec::new());
    for tongue in Tongue::ALL {
        let texts = ["texts/", tongue.short(), ".txt"].concat();
        let lessons = ["curso.md", "comum.md", course::ENTRANCE]
            .map(|it| format!("lessons/{}", tongue.file(it)));
        let names = [&[texts], lessons.as_slice()].concat();
        let bytes = names.iter().map(|name| gzip(&fs::read(folder.join(name))?));
        heaviest = heaviest.max((bytes.sum::<Result<usize>>()?, names));
    }
    Ok(heaviest.1)
}

fn print(weights: &[Weight]) {
    println!("{:>9} {:>9} {:>9}  file (* = first load, + = follows)", "raw", "gzip", "brotli");
    for weight in weights {
        let mark = match weight.when {
            When::First => "*",
            When::Answer | When::Next => "+",
            When::Asked => " ",
        };
        println!("{:>9} {:>9} {:>9} {mark}{}", weight.raw, weight.gzip, weight.brotli, weight.name);
    }
    for (what, only_first) in [("first load", true), ("all but the other lessons", false)] {
        let counted = || weights.iter().filter(|w| w.when == When::First || !only_first);
        let raw: usize = counted().map(|w| w.raw).sum();
        let gzip: usize = counted().map(|w| w.gzip).sum();
        let brotli: usize = counted().map(|w| w.brotli).sum();
        println!("{raw:>9} {gzip:>9} {brotli:>9}  {what}");
    }
}

fn walk(top: &Path, dir: &Path, files: &mut Vec<(String, PathBuf)>) -> Result<()> {
    for entry in fs::read_dir(dir).with_context(|| format!("no folder {}", dir.display()))? {
        let path = entry?.path();
        let name = path.strip_prefix(top)?.to_string_lossy().replace('\\', "/");
        if path.is_dir() {
            walk(top, &path, files)?;
        } else if !name.starts_with('.') {
            files.push((name, path));
        }
    }
    Ok(())
}

fn gzip(bytes: &[u8]) -> Result<usize> {
    let mut encoder = GzEncoder::new(Vec::new(), Compression::best());
    encoder.write_all(bytes)?;
    Ok(encoder.finish()?.len())
}

fn brotli(bytes: &[u8]) -> Result<usize> {
    let mut out = Vec::new();
    // Level 9: what servers use for files they compress ahead; 11 takes a minute here.
    let params = brotli::enc::BrotliEncoderParams {
        quality: 9,
        ..brotli::enc::BrotliEncoderParams::default()
    };
    brotli::BrotliCompress(&mut &bytes[..], &mut out, &params)?;
    Ok(out.len())
}
