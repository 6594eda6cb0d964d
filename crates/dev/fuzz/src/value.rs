//! The lab is a value: what was saved loads to the same workbench, and the inputs lead to it again.

use crate::snapshot;
use terminal::{InputLog, Workbench};

/// A save of this workbench loads to an equal one, and the two save to the same bytes.
///
/// # Errors
/// What is not the same.
pub(super) fn saves(workbench: &Workbench) -> Result<(), String> {
    let saved = snapshot::save(workbench).map_err(|e| format!("the desk is not saved: {e}"))?;
    let loaded = snapshot::load(&saved).map_err(|e| format!("the save is not loaded: {e}"))?;
    if loaded != *workbench {
        return Err("what was saved loads to another desk".to_owned());
    }
    let again = snapshot::save(&loaded).map_err(|e| format!("the desk is not saved: {e}"))?;
    if again != saved {
        return Err("what was loaded saves to other bytes".to_owned());
    }
    Ok(())
}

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
