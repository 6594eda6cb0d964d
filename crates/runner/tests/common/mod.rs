//! How a test starts the program `enxame`.

use std::process::Command;

/// The program, whose events count against the budget of this test.
pub(crate) fn program() -> Command {
    let mut program = Command::new(env!("CARGO_BIN_EXE_enxame"));
    program.envs(sweep::budget::shared());
    program
}
