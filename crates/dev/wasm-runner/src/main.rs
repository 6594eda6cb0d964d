//! Runs a test program made for wasm, under node or in a browser: cargo's `runner` for that target.
//!
//! It is `wasm-bindgen-test-runner`, built with the project: nothing has to be installed, and its
//! release is the one that Cargo.lock names.

fn main() -> anyhow::Result<()> {
    // The runner serves its working folder, and the page's tests fetch the files of a built page.
    if let Some(page) = std::env::var_os("ENXAME_PAGE") {
        std::env::set_current_dir(page)?;
    }
    wasm_bindgen_cli::wasm_bindgen_test_runner::run_cli_with_args(std::env::args_os())
}
