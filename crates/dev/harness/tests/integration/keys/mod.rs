//! Keys at the prompt and in the editors, in new work and in that of earlier releases.

#![allow(clippy::unwrap_used, reason = "a test says what went wrong by failing")]

mod earlier;
mod editors;
mod recall;

use lab::LabConfig;
use terminal::{TerminalView, Workbench, WorkbenchInput};

const MACHINE: &str = "node1";

fn workbench() -> Workbench {
    Workbench::new(LabConfig::with_names(7, [MACHINE]))
}

fn press(workbench: &mut Workbench, keys: &str) {
    for key in harness::transcript::keys(keys) {
        workbench.input(WorkbenchInput::Key { machine: MACHINE.into(), key });
    }
}

fn view(workbench: &Workbench) -> &TerminalView {
    workbench.terminal(MACHINE).unwrap()
}
