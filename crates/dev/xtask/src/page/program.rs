//! A compiled program of the page, with the script that wasm-bindgen makes for it.

use std::fs;

use anyhow::{Context, Result};
use wasm_bindgen_cli_support::Bindgen;

use super::marks::Mark;
use crate::common::{WASM, target_dir};

/// A program and the script that starts it in a browser.
pub struct Program {
    /// A JavaScript module, or a classic script for a worker.
    pub script: String,
    /// The program as it is to be shipped.
    pub wasm: Vec<u8>,
    /// The program as the linker wrote it.
    pub linked: Vec<u8>,
}

/// What becomes of the names of a program's functions.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Names {
    /// They go, which is quickest.
    Dropped,
    /// They stay, as Rust writes them.
    Kept,
    /// They stay, and the script checks the arguments of each call.
    ForDebugging,
}

impl Program {
    /// Gives a script to the program of a mark, which cargo has put into a profile's folder.
    pub fn bind(mark: &Mark<'_>, folder: &str, names: Names) -> Result<Self> {
        Self::bind_as(mark.get("data-bin"), mark.is_worker(), folder, names)
    }

    /// Like [`Self::bind`], for a program without a mark. It gets a classic script.
    pub fn bind_classic(name: &str, folder: &str) -> Result<Self> {
        Self::bind_as(name, true, folder, Names::Dropped)
    }

    fn bind_as(name: &str, is_classic: bool, folder: &str, names: Names) -> Result<Self> {
        let file = target_dir().join(WASM).join(folder).join(format!("{name}.wasm"));
        let linked =
            fs::read(&file).with_context(|| format!("no program at {}", file.display()))?;
        let mut bindgen = Bindgen::new();
        bindgen.input_bytes(name, linked.clone()).out_name(name).typescript(false);
        bindgen.debug(names == Names::ForDebugging);
        bindgen.demangle(names != Names::Dropped).remove_name_section(names == Names::Dropped);
        let bound = file.with_extension("bound");
        if is_classic { bindgen.no_modules(true)? } else { bindgen.web(true)? }.generate(&bound)?;
        let script = fs::read_to_string(bound.join(format!("{name}.js")))?;
        Ok(Self { script, wasm: fs::read(bound.join(format!("{name}_bg.wasm")))?, linked })
    }
}
