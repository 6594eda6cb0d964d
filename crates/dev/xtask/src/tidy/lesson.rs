//! The structure of the crate `lesson`: which of its modules may import which.
//!
//! A `pub use` that keeps a released path alive may point against that order, but nothing inside
//! the crate may import through it.

use super::layers::Layers;

pub(super) const LAYERS: Layers = Layers {
    folder: "crates/teaching/lesson/src/",
    declared_in: file!(),
    keeps_public_paths: true,
    modules: &[
        &["place", "story"],
        &["script"],
        &["checks"],
        &["format"],
        &["player"],
        &["work"],
        &["playthrough"],
        &["rehearse"],
    ],
};

#[cfg(test)]
mod tests {
    use super::*;
    use crate::tidy::paths::Source;

    const ROOT: &str = "pub use format::lesson::Lesson;\npub use player::{Player, State as Met};";
    const WORK: &str = "pub use crate::playthrough::replay::{Played, replay};";

    fn said(file: &str, text: &str) -> Vec<String> {
        let files = [("lib.rs", ROOT), ("work/mod.rs", WORK), (file, text)];
        let findings = LAYERS.findings(&files.map(|(file, text)| Source::read(file, text)));
        findings.into_iter().map(|finding| finding.text).collect()
    }

    #[test]
    fn lower_layers_may_be_imported_by_any_name() {
        for (file, text) in [
            ("work/again.rs", "use crate::{Lesson as Read, Met, player::{self, Player}};"),
            ("format/cluster.rs", "use crate::Lesson;"),
            ("format/grammar/rules.rs", "use super::super::token;\npub(super) fn work() {}"),
            ("work/tests.rs", "use super::*;\nfn a(work: Work) {}"),
            ("rehearse.rs", "use crate::playthrough::replay::Played;\nfn a(played: Played) {}"),
        ] {
            assert_eq!(said(file, text), [""; 0], "{text}");
        }
    }

    #[test]
    fn a_higher_layer_is_refused_by_any_name() {
        for text in [
            "use crate::Player;",
            "use crate::{format::{a, b}, Lesson, Met};",
            "use super::super::Player;",
            "use super::{token, super::player};",
            "fn a() { B { ..crate::Player::new() } }",
            "pub(crate) use crate::player::Player;",
        ] {
            let refusal = "`format` must not import `player`, which is in no lower layer";
            assert_eq!(said("format/ask.rs", text), [refusal], "{text}");
        }
    }

    #[test]
    fn nothing_imports_through_a_path_that_is_only_kept_alive() {
        for (file, text) in [
            ("work/again.rs", "use super::{Act, Played};"),
            ("work/tests.rs", "use super::*;\nfn a(played: Played) {}"),
            ("work/mod.rs", "fn a(played: Played) {}"),
            ("rehearse.rs", "use crate::work::Played;"),
            ("rehearse.rs", "use crate::work;\nfn a(played: work::Played) {}"),
            ("lib.rs", "pub use work::Played;"),
        ] {
            let said = said(file, text);
            assert!(said.len() == 1 && said[0].starts_with("`work::Played` is kept"), "{text}");
        }
    }
}
