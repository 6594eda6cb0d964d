//! `size`: what a student downloads, against the budgets.
//!
//! Each file counts as a host with gzip sends it, and the texts count in their heaviest language.

use std::fs;
use std::io::Write;
use std::path::Path;

use anyhow::{Context, Result, bail, ensure};
use course::pages;
use flate2::Compression;
use flate2::write::GzEncoder;
use locale::{Language, Part};
use xtask::{flags, languages, page, texts};

use crate::{dist, xz};

/// How far a first visit has come. Each stage needs the files of those before it too.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Stage {
    /// A person can read and type.
    Prompt,
    /// The first lesson answers a command.
    FirstLesson,
    /// Every lesson, incident and error does.
    WorstOpening,
    /// Both programs are whole.
    Whole,
}

/// The most bytes until a stage. The first budget notices when the page's program begins to call
/// the simulator's code, or deferred code.
const BUDGETS: [(Stage, usize); 3] =
    [(Stage::Prompt, 727_000), (Stage::FirstLesson, 1_472_000), (Stage::WorstOpening, 2_792_000)];

/// The beginnings of the names of the simulator's scripts.
const OF_THE_WORKER: [&str; 2] = ["worker-", "enxame-simulator-"];

impl Stage {
    const fn name(self) -> &'static str {
        match self {
            Self::Prompt => "the prompt",
            Self::FirstLesson => "the first lesson's answer",
            Self::WorstOpening => "the worst opening's answer",
            Self::Whole => "both whole programs",
        }
    }
}

#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Weight {
    stage: Stage,
    name: String,
    bytes: usize,
}

/// `cargo xtask size`
pub(crate) fn command(flags: flags::Size) -> Result<()> {
    println!("{}", hold(&flags.from.map_or_else(dist::build_scratch, Ok)?)?);
    Ok(())
}

/// Prints the table and judges it; gives the figures in one line.
pub(crate) fn hold(folder: &Path) -> Result<String> {
    let mut weights = programs(folder)?;
    weights.extend(heaviest_texts(folder)?);
    weights.sort();
    println!("{:>9}  {:<26}  file", "gzip", "needed for");
    for Weight { stage, name, bytes } in &weights {
        println!("{bytes:>9}  {:<26}  {name}", stage.name());
    }
    judge(&weights)
}

fn judge(weights: &[Weight]) -> Result<String> {
    let mut figures = String::new();
    for (stage, budget) in BUDGETS {
        let (name, bytes) = (stage.name(), bytes_until(stage, weights));
        ensure!(bytes <= budget, "{name} takes {} bytes more than its {budget}", bytes - budget);
        figures += &format!("{bytes} of {budget} bytes for {name}, ");
    }
    Ok(format!("{figures}{} for {}", bytes_until(Stage::Whole, weights), Stage::Whole.name()))
}

fn bytes_until(stage: Stage, weights: &[Weight]) -> usize {
    weights.iter().filter(|weight| weight.stage <= stage).map(|weight| weight.bytes).sum()
}

/// The document and the files that it names, and the service worker.
fn programs(folder: &Path) -> Result<Vec<Weight>> {
    let opening_chunks = dist::opening_chunks(folder)
        .with_context(|| format!("there is no published page in {}", folder.display()))?;
    let mut weights = vec![
        weigh(folder, pages::INDEX, Stage::Prompt)?,
        weigh(folder, "sw.js", Stage::WorstOpening)?,
    ];
    for entry in fs::read_dir(folder)? {
        let name = entry?.file_name().to_string_lossy().into_owned();
        if page::named(&name).is_none() {
            continue;
        }
        let stage = stage_of(&name, opening_chunks);
        if page::chunk_number(&name).is_none() && name.ends_with(".wasm") {
            check_texts(folder, &name)?;
        }
        weights.push(weigh(folder, &name, stage)?);
    }
    Ok(weights)
}

/// Unlike the simulator, the page cannot wait for a text at the moment when it says it.
fn check_texts(folder: &Path, name: &str) -> Result<()> {
    let at_hand: &[Part] =
        if name.starts_with(page::DEFERRED) { &[Part::Main, Part::Tools] } else { &[Part::Main] };
    let program = xz::unpack(&fs::read(folder.join(name))?)?;
    if let Some(key) = texts::later_key_in(&program, at_hand)? {
        bail!("{name} says {key}, which the page has not fetched by then (`locale::Part`)");
    }
    Ok(())
}

fn stage_of(name: &str, opening_chunks: usize) -> Stage {
    match page::chunk_number(name) {
        Some(0) => Stage::FirstLesson,
        Some(number) if number < opening_chunks => Stage::WorstOpening,
        Some(_) => Stage::Whole,
        None if name.starts_with(page::DEFERRED) => Stage::Whole,
        None if OF_THE_WORKER.iter().any(|begin| name.starts_with(begin)) => Stage::FirstLesson,
        None => Stage::Prompt,
    }
}

/// The texts of a start, and those that the worst opening may add: the longest lesson, and the
/// catalogue that explains its failing command.
fn heaviest_texts(folder: &Path) -> Result<Vec<Weight>> {
    let mut languages = Vec::new();
    for language in Language::ALL {
        let mut weights = vec![weigh(folder, &Part::Later.file(*language), Stage::WorstOpening)?];
        for name in languages::of_a_start(*language) {
            weights.push(weigh(folder, &name, Stage::Prompt)?);
        }
        let mut lessons = Vec::new();
        for lesson in course::listed().iter().filter(|lesson| lesson.languages.contains(language)) {
            let name = format!("lessons/{}", language.file(&lesson.file));
            lessons.push(weigh(folder, &name, Stage::WorstOpening)?);
        }
        weights.extend(lessons.into_iter().max_by_key(|lesson| lesson.bytes));
        languages.push(weights);
    }
    let heaviest = languages.into_iter().max_by_key(|texts| bytes_until(Stage::Prompt, texts));
    Ok(heaviest.unwrap_or_default())
}

fn weigh(folder: &Path, name: &str, stage: Stage) -> Result<Weight> {
    let file = fs::read(folder.join(name)).with_context(|| format!("the page has no {name}"))?;
    let mut encoder = GzEncoder::new(Vec::new(), Compression::best());
    encoder.write_all(&file)?;
    Ok(Weight { stage, name: name.to_owned(), bytes: encoder.finish()?.len() })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_budget_holds_the_files_of_its_stage_to_the_byte() {
        let files = ["boot-0.js", "simulator.0-0.wasm", "simulator.11-0.wasm"];
        let weight =
            |name: &str, bytes| Weight { stage: stage_of(name, 12), name: name.into(), bytes };
        for (name, (stage, budget)) in files.into_iter().zip(BUDGETS) {
            assert!(judge(&[weight(name, budget), weight("simulator.12-0.wasm", 1)]).is_ok());
            let error = judge(&[weight(name, budget), weight("style-0.css", 1)]).unwrap_err();
            assert!(error.to_string().starts_with(stage.name()), "{error}");
        }
    }
}
