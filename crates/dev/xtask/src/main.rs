//! `cargo xtask`: the project's chores. Every one is plain Rust and runs where cargo runs.
//!
//! Must not know any rule of Swarm: it starts programs, reads files and counts.

#![allow(clippy::print_stdout, reason = "printing is what a chore does")]
#![allow(clippy::disallowed_types, reason = "a chore is timed by a real clock")]

mod bench;
mod common;
mod develop;
mod editions;
mod figures;
mod flags;
mod languages;
mod offline;
mod one_file;
mod page;
mod serve;
mod setup;
mod size;
mod split;
mod test;
mod texts;
mod tidy;
mod workspace;

use std::process::ExitCode;

use anyhow::Result;

use flags::{Xtask, XtaskCmd};

fn main() -> ExitCode {
    match chore(Xtask::from_env_or_exit().subcommand) {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            common::say(&format!("{error:#}"));
            ExitCode::FAILURE
        }
    }
}

fn chore(chore: XtaskCmd) -> Result<()> {
    match chore {
        XtaskCmd::Serve(flags) => serve::command(&flags),
        XtaskCmd::Check(flags) => test::check::command(&flags),
        XtaskCmd::Test(flags) => test::command(flags),
        XtaskCmd::Dist(flags) => page::command(flags),
        XtaskCmd::Size(_) => size::command(),
        XtaskCmd::Figures(_) => figures::figures(),
        XtaskCmd::Film(_) => figures::film(),
        XtaskCmd::Walk(flags) => figures::walk(&flags),
        XtaskCmd::Texts(_) => texts::command(),
        XtaskCmd::Translations(_) => languages::command(),
        XtaskCmd::Editions(flags) => editions::command(flags.add.as_deref()),
        XtaskCmd::Tidy(_) => tidy::command(),
        XtaskCmd::Bless(flags) => test::bless(flags.text),
        XtaskCmd::Bench(flags) => bench::command(&flags),
        XtaskCmd::Setup(flags) => setup::command(&flags.part),
    }
}
