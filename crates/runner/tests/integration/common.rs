//! How a test starts the program `enxame`.

use std::process::Command;

/// The program, whose events count against the budget of this test.
///
/// It speaks Portuguese unless the test asks otherwise. No variable sets the system's language on
/// Windows and macOS, so a test cannot rely on that one.
pub(crate) fn program() -> Command {
    let mut program = Command::new(env!("CARGO_BIN_EXE_enxame"));
    program.envs(test_support::sweep::budget::shared()).env("ENXAME_LANG", "pt");
    program
}
