//! Puts the files of the course into a native release build, which people install and copy.
//!
//! Every other build holds none of them, so an edited lesson compiles nothing: tools and tests read
//! the folder when they run, and the page fetches what it needs.

mod commit;
mod sources;

use std::path::PathBuf;
use std::{env, fs, io};

fn main() -> io::Result<()> {
    println!("cargo:rustc-check-cfg=cfg(inside)");
    let is = |name: &str, value: &str| env::var(name).is_ok_and(|own| own == value);
    if is("PROFILE", "debug") || is("CARGO_CFG_TARGET_ARCH", "wasm32") {
        println!("cargo:rerun-if-changed=src/build.rs");
        return Ok(());
    }
    println!("cargo:rerun-if-changed=.");
    println!("cargo:rustc-cfg=inside");
    let folder = env::current_dir()?;
    if let Some(commit) = commit::of(&folder) {
        println!("cargo:rustc-env=ENXAME_COMMIT={commit}");
    }
    if let Some(log) = commit::git(&folder, &["rev-parse", "--git-path", "logs/HEAD"]) {
        println!("cargo:rerun-if-changed={log}");
    }
    let files = sources::list(&folder)?;
    let rows = files.iter().map(|(name, path)| format!("({name:?}, include_str!({path:?})),"));
    let out = PathBuf::from(env::var_os("OUT_DIR").unwrap_or_default());
    fs::write(out.join("inside.rs"), format!("&[{}]", rows.collect::<String>()))
}
