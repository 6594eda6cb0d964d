//! The chores and their flags. The comments are the help that `cargo xtask help` prints.
//!
//! These types are public and exhaustive, so a new chore goes into `private_flags.rs`.

#![allow(missing_docs, reason = "the macro turns the comments into help, not into docs")]

use std::path::PathBuf;

xflags::xflags! {
    /// The project's chores.
    cmd xtask {
        /// Lists the chores and their flags.
        cmd help {}
        /// Builds the page, and shows it on this machine.
        cmd serve {
            /// Builds it again at every change.
            optional --dev
            /// Shows it to the other machines of the network, as small as it is published.
            optional --lan
            optional --port port: u16
            /// Opens no browser.
            optional --no-open
        }
        /// Tests what the uncommitted changes touch, or else the last commit.
        cmd check {
            /// Takes all changes since this commit instead.
            optional --since commit: String
        }
        /// Runs what CI runs: the tests of `cargo test`, lints, wasm tests and the main journeys.
        cmd test {
            /// Runs only these stages.
            repeated stage: String
            /// Leaves this stage out.
            repeated --skip stage: String
            /// Plays the sweeps whole, and all journeys in the published page and three browsers.
            optional --all
            /// Plays another sample of each sweep than the usual one, which is 0.
            optional --seed seed: usize
            /// Takes the files that have changed since this commit, as `check` does.
            optional --since commit: String
            /// Runs only this program of the stage `native`, such as rig/transcripts.
            optional --program program: String
            /// Runs only the tests, lessons or journeys with this text in their names.
            optional --only text: String
        }
        /// Writes the page as a folder for any web server.
        cmd dist {
            /// The folder, instead of dist/.
            optional --out folder: PathBuf
            /// Where the folder will be served, for search engines and the previews of links.
            optional --address url: String
            /// Writes one document that works from a disk.
            optional --single-file
            /// The one language of that document.
            optional --lang tag: String
            /// Makes that document of a page that is built already.
            optional --from page: PathBuf
        }
        /// Weighs what a student downloads, against the budget.
        cmd size {
            /// Weighs a page that is built already.
            optional --from page: PathBuf
        }
        /// Measures what the page costs in a browser: time, memory, frames.
        cmd figures {}
        /// Makes the moving pictures of the READMEs, and the docs' slides.
        cmd film {}
        /// Plays lessons in a browser, with pictures to look at.
        cmd walk {
            repeated lesson: String
            /// Plays at one size of the window only.
            optional --quick
            optional --lang tag: String
        }
        /// Lists the texts that each language lacks, and copies those of web/embed.js into it.
        cmd texts {}
        /// Adds the translated lessons to a page that Trunk builds.
        cmd translations {}
        /// Keeps in lessons/edicoes what the released lessons were made of.
        cmd editions {
            /// First lists the lessons of a new release, by the hash of its commit.
            optional --add commit: String
        }
        /// Holds dependencies and files against the project's rules.
        cmd tidy {}
        /// Rewrites the expected output of tests/docker/transcripts.
        cmd bless {
            /// Only the transcripts with this text in their names.
            optional text: String
        }
        /// Measures the simulation.
        cmd bench {
            repeated name: String
            /// Measures in wasm, under node.
            optional --wasm
            /// Measures natively and in wasm, and rewrites docs/dev/figures.md.
            optional --write
        }
        /// Installs the tools. No other chore installs a package of the system.
        cmd setup {
            /// One of: ci page wasm small-std wasm-opt browser webkit mkdocs.
            repeated part: String
        }
    }
}

impl Xtask {
    /// The list of the chores and their flags.
    pub const HELP: &str = Self::HELP_;
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn help_is_a_chore_and_names_the_others() {
        let asked = Xtask::from_vec(vec!["help".into()]).unwrap();
        assert!(matches!(asked.subcommand, XtaskCmd::Help(_)));
        assert!(Xtask::HELP.contains("xtask serve") && Xtask::HELP.contains("--single-file"));
    }
}
