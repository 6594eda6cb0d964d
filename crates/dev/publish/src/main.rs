//! The commands that need the published page: `dist`, `size`, `figures`, `film` and `walk`.
//!
//! `cargo xtask` passes them on to this program, so that a plain `serve` waits for no splitter and
//! no compressor to compile.

#![allow(clippy::print_stdout, reason = "printing is what a chore does")]
#![allow(clippy::disallowed_types, reason = "nothing here is simulated")]

mod articles;
mod dist;
mod figures;
mod imports;
mod one_file;
mod recipe;
mod size;
mod slim;
mod split;
mod xz;

use std::process::ExitCode;

use anyhow::{Result, bail};
use xtask::flags::{Xtask, XtaskCmd};

fn main() -> ExitCode {
    xtask::common::exit_code(subcommand(Xtask::from_env_or_exit().subcommand))
}

#[expect(clippy::wildcard_enum_match_arm, reason = "all other chores are those of `xtask`")]
fn subcommand(subcommand: XtaskCmd) -> Result<()> {
    match subcommand {
        XtaskCmd::Dist(flags) => dist::command(flags),
        XtaskCmd::Size(flags) => size::command(flags),
        XtaskCmd::Figures(_) => figures::figures(),
        XtaskCmd::Film(_) => figures::film(),
        XtaskCmd::Walk(flags) => figures::walk(&flags),
        _ => bail!("`cargo xtask` does this chore itself"),
    }
}
