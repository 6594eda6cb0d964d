//! `cargo xtask`: the project's commands. Every one is plain Rust and runs where cargo runs.
//!
//! Must not know any rule of Swarm: it starts programs, reads files and counts.

#![allow(clippy::print_stdout, reason = "printing is what a chore does")]
#![allow(clippy::disallowed_types, reason = "a chore is timed by a real clock")]

mod bench;
mod develop;
mod editions;
mod measure;
mod publish;
mod serve;
mod test;
mod tidy;
mod workspace;

use std::io::{Write, stdout};
use std::process::ExitCode;

use anyhow::Result;

use xtask::flags::{Xtask, XtaskCmd};
use xtask::{common, flags, languages, page, setup, texts};

fn main() -> ExitCode {
    common::exit_code(run())
}

fn run() -> Result<()> {
    match Xtask::from_env() {
        Ok(flags) => subcommand(flags.subcommand),
        Err(error) if error.is_help() => help(),
        Err(error) => error.exit(),
    }
}

fn help() -> Result<()> {
    Ok(write!(stdout(), "{}", Xtask::HELP)?)
}

fn subcommand(subcommand: XtaskCmd) -> Result<()> {
    match subcommand {
        XtaskCmd::Help(_) => help(),
        XtaskCmd::Serve(flags) => serve::command(&flags),
        XtaskCmd::Check(flags) => test::check::command(&flags),
        XtaskCmd::Test(flags) => test::command(flags),
        XtaskCmd::Parts(flags) => test::parts::command(&flags),
        XtaskCmd::Dist(_)
        | XtaskCmd::Size(_)
        | XtaskCmd::Figures(_)
        | XtaskCmd::Film(_)
        | XtaskCmd::Walk(_) => publish::pass_on(),
        XtaskCmd::Measure(flags) => measure::command(flags),
        XtaskCmd::Texts(_) => texts::command(),
        XtaskCmd::Translations(_) => languages::command(),
        XtaskCmd::Editions(flags) => editions::command(flags.add.as_deref()),
        XtaskCmd::Tidy(_) => tidy::command(),
        XtaskCmd::Bless(flags) => test::bless(flags.text),
        XtaskCmd::Bench(flags) => bench::command(&flags),
        XtaskCmd::Setup(flags) => setup::command(&flags.part),
    }
}
