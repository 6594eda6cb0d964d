//! The tables that translate the lab's notes know the lab's wording.

use locale::{Tongue, lab_notes};

#[test]
fn a_note_has_no_portuguese_left_in_another_language() {
    let note = api::without_effect("sysctl");
    for tongue in [Tongue::English, Tongue::Spanish] {
        let shown = lab_notes(tongue, &note);
        assert!(shown.starts_with("sysctl: ") && !shown.contains(['ã', '(']), "{shown}");
    }
}
