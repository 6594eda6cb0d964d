//! The chores that only this program knows, and their flags. A new chore goes here.
//!
//! The library's `XtaskCmd` is public and exhaustive, so a variant more would break its callers.

#![allow(unreachable_pub, reason = "the macro makes every item `pub`")]

use std::path::PathBuf;

xflags::xflags! {
    cmd xtask {
        /// Fails on breaking changes to the public Rust API since the last release.
        cmd public-items {
            /// Only these packages, such as enxame-share.
            repeated package: String
            /// Compares with this commit instead.
            optional --since commit: String
        }
        /// Checks the layout of the map and panes at each lesson step, in several window sizes.
        cmd measure {
            repeated lesson: String
            /// Runs only every Nth lesson.
            optional --every count: usize
            /// Skips this many lessons first, to split the work between processes.
            optional --skip count: usize
            /// Saves screenshots of this many steps in target/measure.
            optional --pictures count: usize
            /// Selects other steps for the screenshots.
            optional --seed seed: usize
            /// Checks an existing build.
            optional --from page: PathBuf
        }
    }
}

/// The names of these chores.
pub(crate) const CHORES: [&str; 2] = ["public-items", "measure"];

/// The help of these chores, which continues that of the library's.
pub(crate) fn help() -> &'static str {
    let (_, chores) = Xtask::HELP_.split_once("SUBCOMMANDS:").unwrap_or_default();
    assert!(!chores.is_empty(), "xflags has changed the form of its help");
    chores
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_list_has_the_chores_of_the_help() {
        let helped = help().lines().filter_map(|line| line.strip_prefix("xtask "));
        assert_eq!(Vec::from_iter(helped), CHORES);
    }
}
