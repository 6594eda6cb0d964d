//! The structure of the crate `lesson`: which of its modules may import which.

use super::layers::Layers;

pub(super) const LAYERS: Layers = Layers {
    folder: "crates/teaching/lesson/src/",
    declared_in: file!(),
    modules: &[
        &["position", "story"],
        &["script"],
        &["checks"],
        &["format"],
        &["explanations"],
        &["player"],
        &["work"],
        &["playthrough"],
        &["rehearse", "revision"],
    ],
};

#[cfg(test)]
mod tests {
    use super::*;
    use crate::tidy::paths::Source;

    const ROOT: &str = "pub use format::lesson::Lesson;\npub use player::{Player, State as Met};";

    fn said(file: &str, text: &str) -> Vec<String> {
        let files = [("lib.rs", ROOT), (file, text)];
        let findings = LAYERS.findings(&files.map(|(file, text)| Source::read(file, text)));
        findings.into_iter().map(|finding| finding.text).collect()
    }

    #[test]
    fn lower_layers_may_be_imported_by_any_name() {
        for (file, text) in [
            ("work/replay.rs", "use crate::{Lesson as Read, Met, player::{self, Player}};"),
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
            "pub use crate::player::Player;",
        ] {
            let refusal = "`format` must not import `player`, which is in no lower layer";
            assert_eq!(said("format/ask.rs", text), [refusal], "{text}");
        }
    }
}
