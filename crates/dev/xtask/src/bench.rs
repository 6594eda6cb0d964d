//! `cargo xtask bench`: measures the simulation natively and in wasm, and writes what came out into
//! `docs/dev/figures.md`.

use std::fmt::Write;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context, Result, bail};
use serde_json::Value;
use wasm_bindgen_cli_support::Bindgen;

use crate::common::{WASM, cargo, output, root, run, say, target_dir};
use crate::{flags, setup};

const PAGE: &str = "docs/dev/figures.md";
/// Between these two lines the page is written by this program.
const MARKS: [&str; 2] = ["<!-- cargo xtask bench --write -->", "<!-- end -->"];

/// `cargo xtask bench`
pub(crate) fn command(flags: &flags::Bench) -> Result<()> {
    let names: Vec<&str> = flags.name.iter().map(String::as_str).collect();
    match (flags.write, flags.wasm) {
        (true, _) => write(&names),
        (false, true) => wasm(&names)?.iter_mut().try_for_each(run),
        (false, false) => run(&mut native(&names)),
    }
}

fn native(names: &[&str]) -> Command {
    let mut command = cargo();
    command.args(["run", "--profile=speed", "--package", "enxame-runner", "--bin", "enxame", "--"]);
    command.arg("bench").args(names);
    command
}

/// A command for each piece of the named benchmarks: memory that wasm was given is never given
/// back, so each has a process of its own.
fn wasm(names: &[&str]) -> Result<Vec<Command>> {
    if names.is_empty() {
        bail!("which benchmark? `cargo xtask bench --wasm scheduler`, for one");
    }
    let module = bench_module()?;
    let mut all = Vec::new();
    for name in names {
        let pieces = output(&mut node(&module, "pieces", name))?;
        if pieces.trim().is_empty() {
            bail!("no benchmark is called `{name}`");
        }
        all.extend(pieces.lines().map(|piece| node(&module, "measure", piece)));
    }
    Ok(all)
}

/// Measures natively and in wasm, and puts the tables into the page.
fn write(names: &[&str]) -> Result<()> {
    let mut lines = output(&mut native(names))?;
    for mut figures in wasm(names)? {
        lines += &output(&mut figures)?;
    }
    let path = root().join(PAGE);
    let page = fs::read_to_string(&path).with_context(|| PAGE)?;
    let [from, to] = MARKS;
    let (before, rest) = page.split_once(from).with_context(|| format!("{PAGE} lacks {from}"))?;
    let (_, after) = rest.split_once(to).with_context(|| format!("{PAGE} lacks {to}"))?;
    let cores = std::thread::available_parallelism().map_or(1, usize::from);
    let tables = tables(&lines)?;
    fs::write(path, format!("{before}{from}\nMeasured on {cores} cores.\n{tables}{to}{after}"))?;
    say(&format!("{PAGE} is written"));
    Ok(())
}

/// One row of a table: what was done to what, and the best run natively and in wasm.
#[derive(Default)]
struct Row {
    workload: String,
    what: String,
    native: String,
    wasm: String,
}

/// One table a benchmark.
fn tables(lines: &str) -> Result<String> {
    let mut tables: Vec<(String, Vec<Row>)> = Vec::new();
    for line in lines.lines().filter(|line| line.starts_with('{')) {
        let figure: Value = serde_json::from_str(line)?;
        let text = |key: &str| figure[key].as_str().unwrap_or_default().to_owned();
        let (bench, workload, what) = (text("bench"), text("workload"), text("what"));
        if tables.iter().all(|(name, _)| *name != bench) {
            tables.push((bench.clone(), Vec::new()));
        }
        let rows = tables.iter_mut().filter(|(name, _)| *name == bench).map(|(_, rows)| rows);
        for rows in rows {
            if rows.iter().all(|row| (&row.workload, &row.what) != (&workload, &what)) {
                let (workload, what) = (workload.clone(), what.clone());
                rows.push(Row { workload, what, ..Row::default() });
            }
            let same = |row: &&mut Row| (&row.workload, &row.what) == (&workload, &what);
            for row in rows.iter_mut().filter(same) {
                let native = text("target") == "native";
                *if native { &mut row.native } else { &mut row.wasm } = cell(&figure);
            }
        }
    }
    let mut out = String::new();
    for (bench, rows) in tables {
        write!(out, "\n### {bench}\n\n| workload | what | native | wasm |\n|---|---|---|---|\n")?;
        for Row { workload, what, native, wasm } in rows {
            writeln!(out, "| {workload} | {what} | {native} | {wasm} |")?;
        }
    }
    Ok(out)
}

/// Milliseconds, then what else the figure tells.
fn cell(figure: &Value) -> String {
    let number = |key: &str| figure[key].as_f64().unwrap_or(0.0);
    let ms = number("best_ns") / 1e6;
    let digits = if ms < 10.0 { 2 } else { 0 };
    let mut text = format!("{ms:.digits$} ms");
    for (key, unit, of) in
        [("times_real", "times real", 1.0), ("bytes", "kB", 1e3), ("peak_bytes", "MB", 1e6)]
    {
        if number(key) > 0.0 {
            text += &format!(", {:.0} {unit}", number(key) / of);
        }
    }
    text
}

/// The benchmarks built for wasm, as a module that node loads.
fn bench_module() -> Result<PathBuf> {
    setup::wasm_target()?;
    let mut build = cargo();
    build.args([
        "rustc",
        "--profile=speed",
        "--package",
        "enxame-bench",
        "--lib",
        "--target",
        WASM,
    ]);
    run(build.args(["--crate-type", "cdylib"]))?;
    let target = target_dir();
    let into = target.join("bench");
    let mut bindgen = Bindgen::new();
    bindgen.input_path(target.join(WASM).join("speed/bench.wasm"));
    bindgen.nodejs(true)?.generate(&into)?;
    Ok(into.join("bench.js"))
}

/// Calls a function of the module with one text and prints what it gives.
fn node(module: &Path, function: &str, text: &str) -> Command {
    let mut command = Command::new("node");
    let script = "console.log(require(process.argv[1])[process.argv[2]](process.argv[3]))";
    command.args(["-e", script]).arg(module).args([function, text]);
    command
}
