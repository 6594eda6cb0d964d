//! `cargo xtask bench`: runs benchmarks in an optimised build, natively or in wasm.

use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Result, bail};
use wasm_bindgen_cli_support::Bindgen;

use crate::common::{WASM, cargo, output, run, target_dir};
use crate::{flags, setup};

/// `cargo xtask bench`
pub(crate) fn command(flags: &flags::Bench) -> Result<()> {
    let names: Vec<&str> = flags.name.iter().map(String::as_str).collect();
    if flags.wasm { wasm(&names)?.iter_mut().try_for_each(run) } else { run(&mut native(&names)) }
}

fn native(names: &[&str]) -> Command {
    let mut command = cargo();
    command.args(["run", "--profile=speed", "--package", "enxame-runner", "--bin", "enxame", "--"]);
    // Users have the allocator's own settings, not those of `.cargo/config.toml`.
    command.arg("bench").args(names).env("GLIBC_TUNABLES", "");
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

/// The benchmarks built for wasm, as a module that node loads.
fn bench_module() -> Result<PathBuf> {
    setup::wasm_target()?;
    let mut build = cargo();
    build.args([
        "rustc",
        "--profile=speed",
        "--package",
        "enxame-scenarios",
        "--lib",
        "--target",
        WASM,
    ]);
    run(build.args(["--crate-type", "cdylib"]))?;
    let target = target_dir();
    let into = target.join("bench");
    let mut bindgen = Bindgen::new();
    bindgen.input_path(target.join(WASM).join("speed/scenarios.wasm"));
    bindgen.nodejs(true)?.generate(&into)?;
    Ok(into.join("scenarios.js"))
}

/// Calls a function of the module with one text and prints what it gives.
fn node(module: &Path, function: &str, text: &str) -> Command {
    let mut command = Command::new("node");
    let script = "console.log(require(process.argv[1])[process.argv[2]](process.argv[3]))";
    command.args(["-e", script]).arg(module).args([function, text]);
    command
}
