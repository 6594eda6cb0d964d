//! A program of the page: compiled, given its script, made small.
//!
//! The compiler is told to leave this machine's folders out of a published program, so the same
//! source gives the same page anywhere.

use std::env;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context, Result};
use wasm_bindgen_cli_support::Bindgen;

use super::Edition;
use super::marks::Mark;
use crate::common::{WASM, cargo, root, run, target_dir};
use crate::setup::{self, PageTools};
use crate::split;

/// A program and the script that starts it in a browser.
pub(super) struct Program {
    /// A JavaScript module, or a classic script for a worker.
    pub(super) script: String,
    /// The program as it is to be shipped, with its names.
    pub(super) wasm: Vec<u8>,
    /// The program as the linker wrote it.
    pub(super) linked: Vec<u8>,
}

/// Builds the program that a mark names.
pub(super) fn build(
    tools: &PageTools,
    page: &Path,
    mark: &Mark<'_>,
    edition: Edition,
) -> Result<Program> {
    let manifest = page.with_file_name("").join(mark.get("href"));
    let name = mark.get("data-bin");
    let is_published = edition == Edition::Published;
    let profile = if is_published { mark.get("data-cargo-profile-release") } else { "dev" };
    let mut compile = cargo();
    compile.args(["rustc", "--target", WASM, "--profile", profile, "--bin", name]);
    compile.arg("--manifest-path").arg(manifest);
    if is_published {
        if tools.small_std.is_some() {
            // The one place where a stable compiler is asked for what is not stable yet.
            compile.env("RUSTC_BOOTSTRAP", "1");
        }
        let flags = flags(&cargo_home(), &root(), tools.small_std.as_deref());
        // Cargo cuts its other variables at spaces, which folders may have in their names.
        compile.env("CARGO_ENCODED_RUSTFLAGS", flags.join("\x1f"));
    }
    let is_worker = mark.get("data-type") == "worker";
    if is_worker && is_published {
        compile.arg("--").args(split::LINKER_FLAGS);
    }
    run(&mut compile)?;
    let folder = if is_published { profile } else { "debug" };
    let linked = target_dir().join(WASM).join(folder).join(format!("{name}.wasm"));
    let linked =
        fs::read(&linked).with_context(|| format!("no program at {}", linked.display()))?;

    let bound = target_dir().join("bound").join(name);
    let (mut bindgen, debug) = (Bindgen::new(), edition == Edition::Debug);
    bindgen.input_bytes(name, linked.clone()).out_name(name).typescript(false).debug(debug);
    if is_worker { bindgen.no_modules(true)? } else { bindgen.web(true)? }.generate(&bound)?;
    let mut script = fs::read_to_string(bound.join(format!("{name}.js")))?;
    let wasm = bound.join(format!("{name}_bg.wasm"));
    if is_published {
        shrink(tools, &wasm, mark)?;
        fs::write(&wasm, super::imports::numbered(fs::read(&wasm)?, &mut script)?)?;
    }
    Ok(Program { script, wasm: fs::read(&wasm)?, linked })
}

/// Runs `wasm-opt` over a program with the options that the page gives.
fn shrink(tools: &PageTools, wasm: &Path, mark: &Mark<'_>) -> Result<()> {
    let Some(tool) = &tools.wasm_opt else { return Ok(()) };
    let mut command = Command::new(tool);
    command.args(mark.get("data-wasm-opt-params").split_whitespace());
    command.arg(format!("-O{}", mark.get("data-wasm-opt")));
    // Each round finds the twins among the callers of the last round's twins.
    command.args(["--duplicate-function-elimination"; 6]);
    run(command.arg(wasm).arg("--output").arg(wasm))
}

/// The compiler's flags. Names of folders in the program's messages become short ones.
fn flags(cargo_home: &Path, root: &Path, small_std: Option<&Path>) -> Vec<String> {
    let to_short = |from: &Path, to: &str| format!("--remap-path-prefix={}={to}", from.display());
    let mut flags = vec![to_short(cargo_home, "cargo"), to_short(root, "enxame")];
    flags.extend(split::COMPILER_FLAGS.map(str::to_owned));
    if let Some(std) = small_std {
        flags.push(format!("--sysroot={}", std.display()));
        flags.extend(setup::SMALL.map(str::to_owned));
    }
    flags
}

fn cargo_home() -> PathBuf {
    env::var_os("CARGO_HOME")
        .map(PathBuf::from)
        .or_else(|| env::home_dir().map(|home| home.join(".cargo")))
        .unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_folder_with_spaces_stays_one_word_for_the_compiler() {
        let [home, root, std] =
            ["/ana/.cargo", "/ana/Área de Trabalho/o lab", "/Ana Silva/std"].map(Path::new);
        let flags = flags(home, root, Some(std));
        assert_eq!(flags[1], "--remap-path-prefix=/ana/Área de Trabalho/o lab=enxame");
        assert!(flags.contains(&"--sysroot=/Ana Silva/std".to_owned()), "{flags:?}");
        assert!(flags.iter().all(|flag| flag.starts_with('-')), "{flags:?}");
    }
}
