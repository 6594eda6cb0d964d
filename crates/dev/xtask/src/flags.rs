//! The commands and their flags. The comments are the help that `cargo xtask help` prints.

use std::path::PathBuf;

xflags::xflags! {
    /// Development tasks for Enxame.
    cmd xtask {
        /// Lists the commands and their flags.
        cmd help {}
        /// Builds the page and serves it locally.
        cmd serve {
            /// Rebuilds on every change.
            optional --dev
            /// Serves the published build to the local network.
            optional --lan
            optional --port port: u16
            /// Does not open a browser.
            optional --no-open
        }
        /// Tests what the uncommitted changes affect, or else the last commit.
        cmd check {
            /// Uses all changes since this commit instead.
            optional --since commit: String
        }
        /// Runs what CI runs: `cargo test`, lints, wasm tests and the main end-to-end tests.
        cmd test {
            /// Runs only these stages.
            repeated stage: String
            /// Skips this stage.
            repeated --skip stage: String
            /// Runs every case, and all end-to-end tests on the published build.
            optional --all
            /// Runs only this part of --all.
            repeated --part part: String
            /// Skips the parts that have passed on the same files.
            optional --resume
            /// Tests this published build instead of making one.
            optional --page folder: PathBuf
            /// Selects another sample of each large suite. The default is 0.
            optional --seed seed: usize
            /// Uses the files changed since this commit, as `check` does.
            optional --since commit: String
            /// Runs only this test binary of the `native` stage, such as harness/transcripts.
            optional --program program: String
            /// Runs only the tests or lessons whose names contain this text.
            optional --only text: String
        }
        /// Lists the parts of `test --all`.
        cmd parts {
            /// Prints them for a workflow.
            optional --json
        }
        /// Builds the page as a static site for any web server.
        cmd dist {
            /// The output directory. The default is dist/.
            optional --out folder: PathBuf
            /// The site's public URL, for search engines and link previews.
            optional --address url: String
            /// Writes a single HTML file that works without a server.
            optional --single-file
            /// Includes only this language in that file.
            optional --lang tag: String
            /// Makes that file from an existing build.
            optional --from page: PathBuf
        }
        /// Checks the download size against its budget.
        cmd size {
            /// Checks an existing build.
            optional --from page: PathBuf
        }
        /// Measures the page's load time, memory and frame rate in a browser.
        cmd figures {}
        /// Regenerates the README animations and the slides in the docs.
        cmd film {}
        /// Runs lessons in a browser and saves screenshots.
        cmd walk {
            repeated lesson: String
            /// Uses only one window size.
            optional --quick
            optional --lang tag: String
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
            /// Checks only the menus and dialogs, on the development build.
            optional --menus
            /// Checks an existing build.
            optional --from page: PathBuf
        }
        /// Lists missing translations, and updates the messages in web/embed.js.
        cmd texts {}
        /// Adds the translated lessons to a Trunk build.
        cmd translations {}
        /// Archives the released versions of the lessons in lessons/edicoes.
        cmd editions {
            /// First registers a new release, by its commit hash.
            optional --add commit: String
        }
        /// Checks dependencies, files and links against the project's rules.
        cmd tidy {}
        /// Rewrites the expected output of tests/docker/transcripts.
        cmd bless {
            /// Only transcripts whose names contain this text.
            optional text: String
        }
        /// Benchmarks the simulation, or with `features` the commands of `enxame`.
        cmd bench {
            repeated name: String
            /// Runs in wasm, under Node.
            optional --wasm
        }
        /// Installs the tools. No other command installs system packages.
        cmd setup {
            /// One of: ci page wasm small-std wasm-opt browser webkit mkdocs office.
            repeated part: String
        }
    }
}

impl Xtask {
    /// The list of the commands and their flags.
    pub const HELP: &str = Self::HELP_;
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn help_is_a_subcommand_and_names_the_others() {
        let asked = Xtask::from_vec(vec!["help".into()]).unwrap();
        assert!(matches!(asked.subcommand, XtaskCmd::Help(_)));
        assert!(Xtask::HELP.contains("xtask serve") && Xtask::HELP.contains("--single-file"));
    }
}
