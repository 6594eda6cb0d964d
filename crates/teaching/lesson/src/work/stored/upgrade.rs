//! Upgrades formats 1 to 6. Each format only added names, so what remains is to work out the quirks
//! of the release that wrote the work. Format 7 names them in its header.

use super::{StoredHead, StoredTimedInput, converted};
use crate::work::{Head, TimedInput};

/// Up to this format, headers name neither their format nor all of their quirks.
pub(super) const LAST_UNNAMED_FORMAT: u32 = 6;

/// Format 6 put this among the names of an input that Enxame 1.1 would have replayed differently.
const NEW_KEYS_MARK: &str = "<keys>";

/// The quirks that have a field from the release that ended them are present where it is missing.
pub(super) const fn before_the_field_existed() -> bool {
    true
}

pub(super) fn upgraded(
    format: u32,
    mut head: StoredHead,
    inputs: Vec<StoredTimedInput>,
) -> (Head, Vec<TimedInput>) {
    let mut inputs: Vec<TimedInput> = converted(inputs);
    if format > LAST_UNNAMED_FORMAT {
        return (head.into_head(), inputs);
    }
    let mut has_new_keys = false;
    for bindings in inputs.iter_mut().filter_map(|act| act.bindings.as_mut()) {
        has_new_keys |= bindings.meant.remove(NEW_KEYS_MARK).is_some();
    }
    // A release that downloaded work of format 1 without replaying it gave it a later number.
    head.first_names = inputs.iter().any(|act| act.bindings.is_none() && act.input.runs());
    head.former_keys = !has_new_keys && was_begun_before_1_2(&head);
    head.abrupt_daemon_stop = true;
    (head.into_head(), inputs)
}

/// The earliest releases named no build.
fn was_begun_before_1_2(head: &StoredHead) -> bool {
    let is_early = |version: &str| version.starts_with("1.0.") || version.starts_with("1.1.");
    head.build.as_ref().is_none_or(|build| is_early(&build.version))
}
