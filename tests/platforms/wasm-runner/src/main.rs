//! Runs a test program made for wasm, under node or in a browser: cargo's `runner` for that target.
//!
//! It is `wasm-bindgen-test-runner`, built with the project: nothing has to be installed, and its
//! release is the one that Cargo.lock names.

fn main() -> anyhow::Result<()> {
    wasm_bindgen_cli::wasm_bindgen_test_runner::run_cli_with_args(std::env::args_os())
}
