//! Runs one fuzzer. The exit code is 1 if a seed fails.

use clap::Parser;
use fuzz::command::{self, Command};
use std::process::ExitCode;

fn main() -> anyhow::Result<ExitCode> {
    let has_passed = command::run(&mut std::io::stdout(), Command::parse())?;
    Ok(if has_passed { ExitCode::SUCCESS } else { ExitCode::FAILURE })
}
