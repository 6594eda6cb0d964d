//! The lab is a value: the same inputs lead to it again.

use terminal::{InputLog, Workbench};

/// The inputs of `workbench`, given to the workbench as it was at the start, lead to the same
/// workbench.
///
/// # Errors
/// If they do not.
pub(super) fn replays(start: &Workbench, workbench: &Workbench) -> Result<(), String> {
    let mut again = start.clone();
    let known = start.log().inputs.len();
    let InputLog { inputs, .. } = workbench.log();
    for logged in inputs.iter().skip(known) {
        again.advance(logged.at.since_us(again.now()));
        again.input(logged.input.clone());
    }
    again.advance(workbench.now().since_us(again.now()));
    if again == *workbench {
        Ok(())
    } else {
        Err("the same inputs lead to another desk".to_owned())
    }
}
