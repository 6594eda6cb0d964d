//! How the published files are made: as small as they can be, and both programs in chunks.
//!
//! The compiler is told to leave this machine's folders out of a program, so the same source gives
//! the same page anywhere.

use std::cell::Cell;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::{env, fs};

use anyhow::{Result, bail};
use xtask::common::{WASM, cargo, find, root, run, say, target_dir};
use xtask::page::{Chunks, Mark, Names, Program, Recipe};
use xtask::setup::{self, PageTools};

use crate::{imports, slim, split, xz};

/// The recipe of the published page.
pub(crate) struct Published {
    tools: PageTools,
    unpacker: xz::Starter,
    /// How many of the simulator's chunks the worst opening needs, once it has been cut.
    pub(crate) opening_chunks: Cell<usize>,
}

impl Published {
    pub(crate) fn new() -> Result<Self> {
        let tools = setup::page()?;
        let unpacker = xz::Starter::of(&unpacker(&tools)?)?;
        Ok(Self { tools, unpacker, opening_chunks: Cell::new(1) })
    }

    fn compile(&self, index: &Path, mark: &Mark<'_>, profile: &str) -> Result<()> {
        let mut compile = compiler(&self.tools, mark.get("data-bin"), profile);
        compile.arg("--manifest-path").arg(index.with_file_name("").join(mark.get("href")));
        run(compile.arg("--").args(split::LINKER_FLAGS))
    }
}

/// The command that compiles one program for a browser.
fn compiler(tools: &PageTools, program: &str, profile: &str) -> Command {
    let mut compile = cargo();
    compile.args(["rustc", "--target", WASM, "--profile", profile, "--bin", program]);
    if tools.small_std.is_some() {
        // The one place where a stable compiler is asked for what is not stable yet.
        compile.env("RUSTC_BOOTSTRAP", "1");
    }
    let flags = flags(&cargo_home(), &root(), tools.small_std.as_deref());
    // Cargo cuts its other variables at spaces, which folders may have in their names.
    compile.env("CARGO_ENCODED_RUSTFLAGS", flags.join("\x1f"));
    compile
}

/// Builds `web/unpacker`. It has no mark in the document, since Trunk's page needs none.
fn unpacker(tools: &PageTools) -> Result<Program> {
    const NAME: &str = "enxame-unpacker";
    run(compiler(tools, NAME, "web").args(["--package", NAME]))?;
    Program::bind_classic(NAME, "web")
}

impl Recipe for Published {
    fn program(&self, index: &Path, mark: &Mark<'_>) -> Result<Program> {
        let profile = mark.get("data-cargo-profile-release");
        self.compile(index, mark, profile)?;
        let mut program = Program::bind(mark, profile, Names::Kept)?;
        let file = target_dir().join("shrunk.wasm");
        fs::write(&file, &program.wasm)?;
        shrink(&self.tools, &file, mark)?;
        program.wasm = imports::numbered(&fs::read(&file)?, &mut program.script)?;
        Ok(program)
    }

    fn script(&self, source: &str) -> String {
        slim::lines(&self.unpacker.put_into(source))
    }

    fn style(&self, source: &str) -> String {
        slim::style(source)
    }

    fn page_chunks(&self, program: &Program) -> Result<Chunks> {
        let modules = packed(&split::split_deferred(&program.linked, &program.wasm)?)?;
        Ok(Chunks { script: waiting(&self.script(&program.script), "deferred")?, modules })
    }

    fn simulator_chunks(&self, simulator: &Program, page: &Path) -> Result<Chunks> {
        let openings = if find("node").is_some() {
            let folder = target_dir().join("openings");
            split::profile::play_openings(&simulator.wasm, &simulator.script, &folder, page)?
        } else {
            say("no node: the first answer will wait for the whole simulator");
            Vec::new()
        };
        let chunks = split::split(&simulator.linked, &simulator.wasm, &openings)?;
        self.opening_chunks.set(chunks.for_openings);
        let script = waiting(&slim::lines(&simulator.script), "host")?;
        Ok(Chunks { script, modules: packed(&chunks.modules)? })
    }
}

fn packed(modules: &[Vec<u8>]) -> Result<Vec<Vec<u8>>> {
    modules.iter().map(|module| xz::pack(module)).collect()
}

/// A program's script, which also gives its first chunk a way to wait for the later ones: the
/// `wait` of the global object `host`.
fn waiting(script: &str, host: &str) -> Result<String> {
    const IMPORTS: &str = "const imports = __wbg_get_imports();";
    if !script.contains(IMPORTS) {
        bail!("wasm-bindgen's script has another form: no {IMPORTS}");
    }
    Ok(script.replace(IMPORTS, &format!("{IMPORTS}\nimports.wait = {host}.wait;")))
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
