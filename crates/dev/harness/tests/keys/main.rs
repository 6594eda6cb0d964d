//! Keys at the prompt and in the editors, in new work and in that of earlier releases.

#![allow(clippy::unwrap_used, reason = "a test says what went wrong by failing")]

mod earlier;
mod editors;
mod recall;

use lab::LabConfig;
use terminal::{Desk, DeskInput, TerminalView};

const MACHINE: &str = "node1";

fn desk() -> Desk {
    Desk::new(LabConfig::with_names(7, [MACHINE]))
}

fn press(desk: &mut Desk, keys: &str) {
    for key in harness::transcript::keys(keys) {
        desk.input(DeskInput::Key { machine: MACHINE.into(), key });
    }
}

fn view(desk: &Desk) -> &TerminalView {
    desk.terminal(MACHINE).unwrap()
}
