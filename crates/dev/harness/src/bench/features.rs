//! The benchmark `features`: each command of `enxame` as a process, on a usual and a tenfold input.

use super::inputs::{self, Files};
use anyhow::{Context, Result, ensure};
use scenarios::bench::{Figure, Piece};
use std::fs::{self, File};
use std::path::Path;
use std::process::{Command, Stdio};
use std::time::Instant;

pub(super) const NAME: &str = "features";
const RUNS: usize = 3;

struct Feature {
    name: &'static str,
    /// What the size counts.
    unit: &'static str,
    usual_size: usize,
    input: fn(usize) -> Files,
    arguments: &'static [&'static str],
    exit_code: i32,
}

impl Feature {
    const fn new(
        name: &'static str,
        (usual_size, unit): (usize, &'static str),
        input: fn(usize) -> Files,
        arguments: &'static [&'static str],
    ) -> Self {
        Self { name, unit, usual_size, input, arguments, exit_code: 0 }
    }

    /// The command has something to report, such as students with the same commands.
    const fn with_findings(self) -> Self {
        Self { exit_code: 1, ..self }
    }
}

const GRADE: &[&str] = &["grade", "class", "--lessons", "lessons"];
const RESUME: &[&str] = &["play", "lesson.md", "--save", "work.json"];

const FEATURES: [Feature; 12] = [
    Feature::new("rehearse", (3, "services"), inputs::stack, &["rehearse", "stack.yml"])
        .with_findings(),
    Feature::new(
        "findings",
        (3, "services"),
        inputs::stack,
        &["rehearse", "stack.yml", "--no-cures"],
    )
    .with_findings(),
    Feature::new("grade", (30, "students"), inputs::class, GRADE).with_findings(),
    Feature::new("versions", (2, "versions"), inputs::versions, GRADE).with_findings(),
    Feature::new("check", (6, "steps"), inputs::lesson, &["check", "lesson.md"]),
    Feature::new("check-quick", (6, "steps"), inputs::lesson, &["check", "--quick", "lesson.md"]),
    Feature::new("export", (6, "steps"), inputs::lesson, &["export", "lesson.md", "--html"]),
    Feature::new("import", (6, "sections"), inputs::page, &["import", "page.md"]),
    Feature::new("play", (30, "steps"), inputs::session, &["play", "lesson.md"]),
    Feature::new("resume", (30, "steps"), inputs::finished_work, RESUME),
    Feature::new("record", (9, "commands"), inputs::free_work, &["record", "work.json"]),
    Feature::new("large-lab", (200, "tasks"), inputs::large_lab, RESUME),
];

/// The pieces that `features` or `features/NAME` asks for.
pub(super) fn pieces(name: &str) -> Vec<Piece> {
    let is_asked = |it: &&Feature| name == NAME || name.split_once('/') == Some((NAME, it.name));
    let piece = |it: &Feature| Piece { bench: NAME, workload: it.name.to_owned() };
    FEATURES.iter().filter(is_asked).map(piece).collect()
}

pub(super) fn run(name: &str) -> Result<Vec<Figure>> {
    let feature = FEATURES.iter().find(|it| it.name == name).context("no such feature")?;
    let size = feature.usual_size;
    Ok(Figure::compared(measure(feature, size)?, measure(feature, 10 * size)?))
}

fn measure(feature: &Feature, size: usize) -> Result<Figure> {
    let folder = std::env::temp_dir().join(format!("enxame-bench-{}", std::process::id()));
    let files = (feature.input)(size);
    let mut runs = Vec::new();
    for _ in 0..RUNS {
        // A command may change its input, so each run gets a new copy.
        write(&folder, &files)?;
        let took = time(feature, &folder);
        fs::remove_dir_all(&folder)?;
        runs.push(took?);
    }
    Ok(Figure::new(NAME, feature.name, &format!("{size} {}", feature.unit), runs))
}

fn write(folder: &Path, files: &Files) -> Result<()> {
    for (name, text) in files {
        let path = folder.join(name);
        fs::create_dir_all(path.with_file_name(""))?;
        fs::write(path, text)?;
    }
    Ok(())
}

/// The nanoseconds of one run.
fn time(feature: &Feature, folder: &Path) -> Result<u64> {
    let typed = File::open(folder.join(inputs::TYPED)).map_or_else(|_| Stdio::null(), Stdio::from);
    let mut command = Command::new(std::env::current_exe()?);
    command.args(feature.arguments).current_dir(folder).stdin(typed);
    let start = Instant::now();
    let output = command.output()?;
    let took = start.elapsed();
    let (name, said) = (feature.name, String::from_utf8_lossy(&output.stderr));
    ensure!(output.status.code() == Some(feature.exit_code), "{name}: {}\n{said}", output.status);
    Ok(u64::try_from(took.as_nanos())?)
}
